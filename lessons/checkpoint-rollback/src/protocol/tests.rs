//! Known answers for the three algorithms.

use super::*;
use engine::sim::{Effects, Input, Latency, Lie, LinkSettings, NodeFault, Payload, Random, World, WorldConfig};

fn pay(amount: u8, from: u8, to: u8) -> Input {
    at(from, Request::Pay(Transfer { amount, from, to }))
}

fn at(id: u8, request: Request) -> Input {
    Input::Request(NodeId(id.into()), Payload::of(&request))
}

/// The keeper's line after these acts, with their times in milliseconds.
fn line(bank: Bank, acts: &[(u64, Input)]) -> Vec<Part> {
    let keeper = bank.keeper();
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(30)));
    let mut world = World::new(Bank { gap: Micros::from_s(60), ..bank }, WorldConfig { seed: 1, link });
    // Nothing is cut, so this act only makes the run last for two seconds.
    let end = (2_000, Input::HealAll);
    for (ms, act) in acts.iter().chain(&[end]) {
        let at = Micros::from_ms(*ms);
        world.run_until(at, &mut ());
        world.apply(act, at, &mut ());
    }
    world.slots()[keeper.index()].disk.line.clone()
}

/// The two examples are test cases of Princeton's COS 418, assignment 2.
#[test]
fn snapshots_record_the_known_balances_and_channels() {
    // `caught` lists the expected payments in transit, as sender, receiver and amount.
    let check = |opening: &[u32], acts: &[(u64, Input)], balances: &[u32], caught: &[(u16, u16, u32)]| {
        for colours in [false, true] {
            let mut bank = Bank { colours, ..Bank::new(Mode::Snapshots, opening.len() as u16) };
            bank.opening[..opening.len()].copy_from_slice(opening);
            let line = line(bank, acts);
            assert_eq!(line.iter().map(|part| part.state.balance).collect::<Vec<_>>(), balances);
            let found = line.iter().flat_map(|part| &part.caught);
            assert_eq!(found.map(|it| (it.from.0, it.to.0, it.amount)).collect::<Vec<_>>(), caught);
        }
    };
    let start = || (0, at(1, Request::Snapshot(1)));
    check(&[1, 0], &[(0, pay(1, 0, 1)), start()], &[0, 0], &[(0, 1, 1)]);
    let acts = [(0, pay(3, 0, 1)), (0, pay(2, 1, 2)), start(), (10, pay(2, 0, 1)), (50, pay(1, 1, 2))];
    check(&[10, 3, 0], &acts, &[5, 1, 2], &[(0, 1, 3), (0, 1, 2)]);
}

#[test]
fn a_zigzag_rolls_back_to_the_start_unless_checkpoints_are_forced() {
    // `expect` has each process's checkpoint index and balance on the recovery line.
    let check = |forces, victim, expect: [(u32, u32); 2]| {
        let fault = |fault| Input::node(NodeId(victim), fault);
        let acts = [
            (0, pay(1, 0, 1)),
            (100, at(1, Request::Checkpoint(1))),
            (200, pay(2, 1, 0)),
            (300, at(0, Request::Checkpoint(0))),
            (400, pay(4, 0, 1)),
            (500, fault(NodeFault::Crash)),
            (600, fault(NodeFault::Restart)),
        ];
        let line = line(Bank { forces, ..Bank::new(Mode::Checkpoints, 2) }, &acts);
        assert_eq!([0, 1].map(|id| (line[id].state.index, line[id].state.balance)), expect);
    };
    let (independent, forced) = (false, true);
    check(independent, 0, [(0, 10), (0, 10)]);
    check(independent, 1, [(0, 10), (0, 10)]);
    check(forced, 0, [(2, 11), (2, 9)]);
    check(forced, 1, [(2, 7), (2, 9)]);
}

fn change(txn: Lsn, account: u8, before: i32, after: i32) -> Change {
    Change { txn, account, before, after }
}

/// Transaction 1 has committed. Transaction 2 has not, but its page is on disk.
fn crashed_disk() -> Disk {
    let log = [
        Entry::Update(change(1, 0, 100, 90)),
        Entry::Update(change(2, 2, 100, 50)),
        Entry::Update(change(1, 1, 100, 110)),
        Entry::Commit(1, NodeId(1), 1, Transfer { amount: 10, from: 0, to: 1 }),
    ];
    // For each page: its last applied record, and the balance of its first account.
    let pages = [(1, 90), (2, 50), (0, 100)].map(|(lsn, first)| Page { lsn, values: [first, 100] });
    Disk { log: (1..).zip(log).collect(), pages, ..Disk::default() }
}

/// Restarts the database for a number of steps. Returns the records that redo applied.
fn redone(disk: &mut Disk, steps: u32) -> Vec<Lsn> {
    let (bank, mut random, mut effects) = (Bank::new(Mode::Wal, 0), Random::stream(1, 1), Effects::new());
    let sound_disk = Lie(0);
    let cx = &mut Cx::new(NodeId(0), 0, sound_disk, &mut random, &mut effects);
    let is_first_boot = false;
    let mut db = bank.boot_database(disk, is_first_boot, cx);
    for _ in 0..steps {
        bank.on_recovery_step(&mut db, disk, cx);
    }
    let applied = |note| match note {
        Note::Redone(lsn, Some(_)) => Some(lsn),
        _ => None,
    };
    effects.notes.into_iter().filter_map(applied).collect()
}

#[test]
fn recovery_compensates_a_loser_once_wherever_it_is_interrupted() {
    // Steps 1 to 4 read the four records, of which only record 3 is missing from its page. Step 5 undoes transaction 2,
    // and logs that as record 5, which a second recovery must redo too. Nine steps finish any of these recoveries.
    for steps in 0..8 {
        let mut disk = crashed_disk();
        redone(&mut disk, steps);
        assert_eq!(redone(&mut disk, 9), if steps < 5 { vec![3] } else { vec![3, 5] });
        assert_eq!(disk.log_from(5), [(5, Entry::Clr(change(2, 2, 50, 100), 0)), (6, Entry::End(2))]);
        assert_eq!(disk.recovered(), [90, 110, 100, 100, 100, 100]);
    }
}

#[test]
fn a_torn_flush_keeps_a_prefix_of_its_records() {
    let torn = Bank::new(Mode::Wal, 0).torn(&Disk::default(), &crashed_disk());
    assert_eq!((torn.flushed(), torn.recovered()), (2, [DEPOSIT; ACCOUNTS]));
}
