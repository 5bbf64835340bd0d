//! Tests that the page's table of logs shows what is really on the disks.
//!
//! A `Session` hides its `World`. So the main test replays a random run's script in a second world, step by step,
//! and compares the session's table with that world. The table also lists *overwritten* entries, each of which its
//! node must once have held.

use engine::i18n::Lang;
use engine::sim::{Input, LinkChange, LinkTo, Micros, NodeFault, NodeId, Random, World};
use kit::session::{Lesson, LogReader, LogTable, Params, Session};
use kit::{NOBODY, register};
use lesson_paxos::protocol::{Decree, Paxos};
use lesson_paxos::{ENTRY, PaxosLesson};
use std::collections::{BTreeMap, BTreeSet};

// The values of the setting "mode".
const ONE_VALUE: i64 = 0;
const MANY_VALUES: i64 = 1;

fn open(settings: &[(&'static str, i64)], seed: u64) -> Box<Session> {
    let params = Params::defaults(ENTRY.params).with_each(ENTRY.params, settings);
    let mut run = (ENTRY.open)(params.expect("they are allowed"), seed).expect("it opens");
    run.set_questions(false);
    run
}

fn label(decree: Decree) -> String {
    match decree {
        Decree::Command { command, .. } => register::short(command),
        _ => NOBODY.to_owned(),
    }
}

/// The table chooses its first column itself.
const AUTOMATIC_START: Option<u64> = None;
const COLUMNS: u64 = 8;

fn assert_shows(table: &LogTable, world: &World<Paxos>) {
    assert!(table.rows.iter().map(|row| row.node).eq(world.protocol().machine_ids()));
    for row in &table.rows {
        let (disk, mut real) = (&world.slots()[row.node.index()].disk, BTreeMap::new());
        // Each instance maps to (value, ballot, is chosen). A value that is known to be chosen hides a different vote,
        // and a ballot is shown only if the machine voted for the value shown.
        for (instance, decree) in disk.ledger.iter() {
            real.insert(*instance, (*decree, String::new(), true));
        }
        for (instance, vote) in disk.votes.iter() {
            let (decree, ballot, _) = real.entry(*instance).or_insert((vote.decree, String::new(), false));
            if *decree == vote.decree {
                *ballot = vote.ballot.to_string();
            }
        }
        assert_eq!(row.last_index, real.last_key_value().map_or(0, |(instance, _)| *instance));
        let real = real.range(table.columns.clone());
        let real = real.map(|(instance, (decree, ballot, is_chosen))| (*instance, label(*decree), ballot, *is_chosen));
        let shown = row.cells.iter().map(|it| (it.index, it.value.clone(), &it.term, it.is_committed));
        assert_eq!(shown.collect::<Vec<_>>(), real.collect::<Vec<_>>());
    }
}

/// A run with lost messages, partitions and crashes. With odd seeds, the roles are on separate machines.
fn random_run(seed: u64) -> Box<Session> {
    let settings = [
        ("mode", MANY_VALUES),
        ("nodes", [3, 5, 7][seed as usize % 3]),
        ("layout", seed as i64 % 2),
        ("clients", 3),
        ("write_every_ms", 100),
    ];
    let (mut run, mut random) = (open(&settings, seed), Random::stream(seed, 0));
    let paxos = PaxosLesson::protocol(run.params());
    let loss = Input::Link(LinkTo::All, LinkChange::Loss(100_000));
    run.inject(loss).expect("it is in range");
    for round in 1..=12 {
        run.advance(Micros::from_ms(450 * round), u32::MAX);
        let (some, others) = paxos.machine_ids().partition(|_| random.below(2) == 0);
        let fault = [NodeFault::Crash, NodeFault::Restart][random.below(2) as usize];
        for input in [Input::HealAll, Input::Partition(vec![some, others]), Input::node(NodeId(0), fault)] {
            // A machine may be down already, or a group empty.
            let _ = run.inject(input);
        }
    }
    run
}

#[test]
fn the_table_shows_the_real_logs_at_every_step_of_random_runs() {
    let (mut overwritten, mut gaps) = (0, 0);
    for seed in 0..6 {
        let mut run = random_run(seed);
        let (script, mut reader) = (run.script(), LogReader::default());
        let mut world = World::new(PaxosLesson::protocol(run.params()), PaxosLesson::config(run.params(), seed));
        let mut votes_cast = BTreeSet::new();
        for step in 0..run.status().step {
            match script.at_step(step) {
                Some(entry) => world.apply(&entry.input, entry.at, &mut Vec::new()),
                None => assert!(world.step(&mut Vec::new())),
            }
            run.seek(step + 1);
            let table = reader.read(&run, AUTOMATIC_START, COLUMNS, Lang::En).expect("it has logs");
            assert_shows(&table, &world);
            for (id, slot) in world.ids().zip(world.slots()) {
                votes_cast.extend(slot.disk.votes.iter().map(|(instance, it)| (id, *instance, it.ballot)));
            }
            for (id, old) in &table.overwritten {
                let mut own = votes_cast.iter().filter(|(voter, instance, _)| (*voter, *instance) == (*id, old.index));
                assert!(own.any(|(.., ballot)| ballot.to_string() == old.term), "seed {seed}: it never had {old:?}");
                assert_ne!(table.rows[id.index()].cell(old.index), Some(old));
            }
            overwritten += table.overwritten.len();
            let pairs = table.rows.iter().flat_map(|row| row.cells.windows(2));
            gaps += pairs.filter(|it| it[0].index + 1 < it[1].index).count();
        }
    }
    assert!(overwritten > 0 && gaps > 0, "{overwritten}, {gaps}");
}

#[test]
fn only_many_values_have_a_table_and_it_is_closed_at_first() {
    let is_open = |mode| LogReader::about(&open(&[("mode", mode)], 1)).map(|(_, is_open)| is_open);
    assert_eq!([ONE_VALUE, MANY_VALUES].map(is_open), [None, Some(false)]);
}
