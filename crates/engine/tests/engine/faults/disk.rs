//! What disks do to writes.

use super::*;
use crate::gossip::{Ask, Bench, ask};
use netsplit_engine::sim::{DiskFault, Power, Writes};

fn disk_fault(bench: &mut Bench, at_ms: u64, fault: DiskFault) -> RecordId {
    act(bench, at_ms, Input::node(A, NodeFault::Disk(fault)))
}

fn write(bench: &mut Bench, at_ms: u64, value: u32) {
    act(bench, at_ms, ask(A, &Ask::Write(value)));
}

fn written(bench: &Bench) -> u32 {
    bench.world.slot(A).expect("it exists").disk.written
}

/// Whether writes were lost or torn, with the fault that is to blame.
fn spoiled(bench: &Bench) -> Vec<(bool, Option<RecordId>)> {
    let one = |record: &Record<Gossip>| match record.what {
        What::Spoiled { node: A, torn } => Some((torn, record.blame)),
        _ => None,
    };
    bench.trace.iter().filter_map(one).collect()
}

fn restart_after_crash(bench: &mut Bench, at_ms: u64) {
    act(bench, at_ms, Input::node(A, NodeFault::Crash));
    act(bench, at_ms + 1, Input::node(A, NodeFault::Restart));
}

#[test]
fn a_disk_that_lies_loses_what_it_cached_in_a_crash() {
    let mut bench = idle_nodes(2);
    write(&mut bench, 1, 7);
    disk_fault(&mut bench, 2, DiskFault::Lies);
    write(&mut bench, 3, 8);
    assert_eq!(written(&bench), 8, "the node sees what it wrote");
    restart_after_crash(&mut bench, 4);
    assert_eq!(written(&bench), 7);
    write(&mut bench, 6, 9);
    restart_after_crash(&mut bench, 7);
    assert_eq!(written(&bench), 7, "it goes on lying");
    write(&mut bench, 9, 10);
    disk_fault(&mut bench, 10, DiskFault::Sound);
    restart_after_crash(&mut bench, 11);
    assert_eq!(written(&bench), 10, "what was cached is written");
    assert_eq!(spoiled(&bench), []);
}

#[test]
fn a_disk_that_loses_a_write_loses_only_the_next() {
    let mut bench = idle_nodes(2);
    write(&mut bench, 1, 7);
    let fault = disk_fault(&mut bench, 2, DiskFault::Loses);
    send_number(&mut bench, 3, B, A, 4);
    bench.run_until(ms(50));
    assert_eq!(spoiled(&bench), [], "nothing was written");
    write(&mut bench, 51, 8);
    assert_eq!((written(&bench), spoiled(&bench)), (7, vec![(false, Some(fault))]));
    let slot = bench.world.slot(A).expect("it exists");
    assert_eq!((slot.power, &slot.writes), (Power::Up, &Writes::Durable));
    write(&mut bench, 52, 9);
    restart_after_crash(&mut bench, 53);
    assert_eq!(written(&bench), 9);
}

#[test]
fn a_torn_write_crashes_its_node_and_leaves_what_was_there() {
    let mut bench = idle_nodes(2);
    write(&mut bench, 1, 7);
    let fault = disk_fault(&mut bench, 2, DiskFault::Tears);
    write(&mut bench, 3, 8);
    assert_eq!((written(&bench), spoiled(&bench)), (7, vec![(true, Some(fault))]));
    let slot = bench.world.slot(A).expect("it exists");
    assert!(matches!(slot.power, Power::Down(_)) && slot.node.is_none());
    act(&mut bench, 4, Input::node(A, NodeFault::Restart));
    write(&mut bench, 5, 9);
    assert_eq!(written(&bench), 9, "only one write was torn");
}

#[test]
fn a_wiped_disk_that_lies_is_empty_after_the_next_crash() {
    let mut bench = idle_nodes(2);
    write(&mut bench, 1, 7);
    disk_fault(&mut bench, 2, DiskFault::Lies);
    act(&mut bench, 3, Input::node(A, NodeFault::Crash));
    act(&mut bench, 4, Input::node(A, NodeFault::RestartWiped));
    restart_after_crash(&mut bench, 5);
    assert_eq!(written(&bench), 0);
}

#[test]
fn a_second_lie_does_not_flush_the_cache() {
    let mut bench = idle_nodes(2);
    write(&mut bench, 1, 7);
    disk_fault(&mut bench, 2, DiskFault::Lies);
    write(&mut bench, 3, 8);
    disk_fault(&mut bench, 4, DiskFault::Lies);
    restart_after_crash(&mut bench, 5);
    assert_eq!(written(&bench), 7);
}
