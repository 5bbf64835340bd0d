//! Placement while racks are down, and the verdicts when an assumption is broken.
//!
//! Data nodes are numbered rack by rack, by default three to a rack: `3..6` is the second rack.

use engine::checks::{Verdict, Watch};
use engine::explore::drive;
use engine::sim::{Input, Micros, NodeFault, NodeId, World};
use kit::session::{Claims, Lesson, Params};
use kit::{Setting, ask, given, notes};
use lesson_hdfs::HdfsLesson as This;
use lesson_hdfs::protocol::{Hdfs, Message, Note, Order, Request};
use testkit::ids;

struct Played {
    world: World<Hdfs>,
    watches: Vec<Watch<Hdfs>>,
    /// The source and the target of each ordered copy.
    copies: Vec<(NodeId, NodeId)>,
    /// The number of copies that the name node has ordered.
    ordered: usize,
}

fn params(settings: &[Setting]) -> Params {
    let defaults = Params::defaults(This::PARAMS);
    defaults.with_each(This::PARAMS, settings).unwrap()
}

/// Runs for four seconds, with acts at times in milliseconds.
fn play(settings: &[Setting], seed: u64, acts: &[Vec<(u64, Input)>]) -> Played {
    let params = params(settings);
    let mut world = World::new(This::protocol(&params), This::config(&params, seed));
    let (mut watches, mut records) = (This::properties(&params), Vec::new());
    let timed = |(ms, input)| (Micros::from_ms(ms), input);
    let acts: Vec<_> = acts.concat().into_iter().map(timed).collect();
    drive(&mut world, &mut watches, &acts, Micros::from_s(4), &mut records);
    let mut copies = Vec::new();
    for (source, message) in kit::sent(&records) {
        if let Message::Orders(_, orders) = message {
            copies.extend(orders.iter().filter_map(|order| match order {
                Order::Copy(_, target) => Some((source, *target)),
                _ => None,
            }));
        }
    }
    let ordered = notes(&records).filter(|(_, note)| matches!(note, Note::Copying(..)));
    Played { ordered: ordered.count(), world, watches, copies }
}

impl Played {
    /// The racks of a block's replicas.
    fn racks(&self, block: u16) -> Vec<u16> {
        let (hdfs, slots) = (self.world.protocol(), self.world.slots());
        let file = &slots[hdfs.name_node().index()].disk.files[usize::from(block)];
        let holds = |id: NodeId| file.matches(slots[id.index()].disk.replica(block));
        let holders = hdfs.data_nodes().only(&holds);
        holders.map(|id| hdfs.rack(id)).collect()
    }

    /// The properties that promise nothing for this run, because one of their assumptions is broken.
    fn unclaimed(&self) -> Vec<&'static str> {
        ids(&self.watches, |it| matches!(it, Verdict::Unclaimed(..)))
    }

    fn is_healed(&self) -> bool {
        ids(&self.watches, |it| matches!(it, Verdict::Witnessed(..))).contains(&"healed")
    }
}

fn faults_at_ms(ms: u64, nodes: impl IntoIterator<Item = u16>, fault: NodeFault) -> Vec<(u64, Input)> {
    let act = |id| (ms, Input::node(NodeId(id), fault));
    nodes.into_iter().map(act).collect()
}

/// A write at 1.5 s by the client with this node id. Clients follow the data nodes and the name node.
fn put(client: u16) -> Vec<(u64, Input)> {
    vec![(1_500, ask(NodeId(client), &Request::Put))]
}

// The nodes that follow the nine data nodes of the default cluster.
const NAME_NODE: u16 = 9;
const CLIENT: u16 = 10;
/// With `TWO_RACKS`, the client follows six data nodes and the name node.
const TWO_RACKS_CLIENT: u16 = 7;

const TWO_RACKS: &[Setting] = given!["racks" = 2, "recheck_s" = 5, "files" = 0];

#[test]
fn the_last_rack_takes_all_replicas_until_a_second_returns() {
    // The second rack never registers, or is declared dead.
    for ms in [0, 100] {
        let down = faults_at_ms(ms, 3..6, NodeFault::Crash);
        let alone = play(TWO_RACKS, 1, &[down.clone(), put(TWO_RACKS_CLIENT)]);
        assert_eq!((alone.racks(0), alone.ordered), (vec![0, 0, 0], 0));
        assert_eq!(alone.unclaimed(), ["healed"]);
        let old = play(given![TWO_RACKS; "edition" = "1"], 1, &[down.clone(), put(TWO_RACKS_CLIENT)]);
        assert_eq!(old.racks(0), [0, 0]);
        assert!(!old.is_healed());
        let back = faults_at_ms(2_500, 3..6, NodeFault::Restart);
        let both = play(TWO_RACKS, 1, &[down, put(TWO_RACKS_CLIENT), back]);
        assert_eq!(both.racks(0), [0, 0, 1]);
        assert!(both.is_healed() && both.unclaimed().is_empty());
    }
}

#[test]
fn the_last_rack_restores_the_replicas_of_a_dead_one() {
    let down = faults_at_ms(400, 3..6, NodeFault::Crash);
    let run = play(given![TWO_RACKS; "files" = 6], 1, &[down]);
    for block in 0..6 {
        assert!(run.racks(block).starts_with(&[0, 0, 0]));
    }
    assert_eq!(run.ordered, 9);
}

#[test]
fn a_decommissioned_rack_does_not_count() {
    let settings = given![TWO_RACKS; "per_rack" = 2, "decommissioned" = 2, "replication" = 2];
    assert_eq!(play(settings, 1, &[put(5)]).racks(0), [1, 1]);
}

#[test]
fn a_third_replica_is_copied_within_the_rack_of_its_source() {
    let mut racks = Vec::new();
    for seed in 0..20 {
        let more = vec![(400, ask(NodeId(CLIENT), &Request::SetRep(0, 3)))];
        let run = play(given!["replication" = 2, "files" = 1], seed, &[more]);
        let (source, target) = run.copies[0];
        assert_eq!(source.0 / 3, target.0 / 3);
        kit::add_once(&mut racks, target.0 / 3);
    }
    assert_eq!(racks.len(), 2);
}

#[test]
fn a_rack_that_loses_its_disks_is_refilled() {
    let acts = [NodeFault::Crash, NodeFault::RestartWiped].map(|fault| faults_at_ms(400, 0..3, fault));
    let run = play(&[], 1, &acts);
    assert!((0..8).all(|block| run.racks(block).len() == 3));
    assert!(run.is_healed() && run.unclaimed().is_empty());
}

#[test]
fn healing_is_not_claimed_for_a_file_without_a_running_holder() {
    let down = faults_at_ms(400, [0], NodeFault::Crash);
    let run = play(given!["replication" = 1], 1, &[down]);
    assert_eq!(run.unclaimed(), ["healed"]);
}

#[test]
fn nothing_about_files_is_claimed_without_the_journal() {
    let after = |restart| {
        let acts = [NodeFault::Crash, restart].map(|fault| faults_at_ms(400, [NAME_NODE], fault));
        play(&[], 1, &acts).unclaimed()
    };
    assert!(after(NodeFault::Restart).is_empty());
    assert_eq!(
        after(NodeFault::RestartWiped),
        ["never-delete-last", "reads-true", "acked-kept", "spread", "healed", "no-excess"]
    );
}

#[test]
fn random_plans_take_each_rack_down() {
    let plans = testkit::plans::<This>(&params(&[]), &[], &[]);
    for rack in [0..3, 3..6, 6..9] {
        let crashes: Vec<_> = rack.map(|id| Input::node(NodeId(id), NodeFault::Crash)).collect();
        assert!(plans.iter().any(|acts| acts.iter().map(|act| &act.input).eq(&crashes)));
    }
}
