//! Tests that the page's table of logs shows what is really on the disks.
//!
//! A `Session` hides its `World`. So the main test replays a random run's script in a second world, step by step,
//! and compares the session's table with that world. The table also lists *overwritten* entries, each of which its
//! node must once have held.

use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random, World};
use kit::scene::Tint;
use kit::session::{Lesson, LogReader, LogTable, Params, Session};
use lesson_raft::protocol::Raft;
use lesson_raft::{ENTRY, RaftLesson};

fn open(settings: &[(&'static str, i64)], seed: u64) -> Box<Session> {
    let params = Params::defaults(ENTRY.params).with_each(ENTRY.params, settings);
    let mut run = (ENTRY.open)(params.expect("they are allowed"), seed).expect("it opens");
    run.set_questions(false);
    run
}

/// The table chooses its first column itself.
const AUTOMATIC_START: Option<u64> = None;
const COLUMNS: u64 = 8;
const LEADER_ROLE: u8 = 0;

/// The colour that a term must have. Terms cycle through the palette in this order.
fn term_tint(term: u64) -> Tint {
    let tints = [5, 1, 2, 3, 4, 7, 6];
    Tint(tints[term as usize % tints.len()])
}

fn assert_shows(table: &LogTable, world: &World<Raft>) {
    assert_eq!(table.rows.len(), world.protocol().server_ids().count());
    let server = |id| world.node(id)?.server();
    for row in &table.rows {
        let (log, node_index) = (&world.slots()[row.node.index()].disk.log, row.node.index());
        let committed = server(row.node).map_or(0, |it| it.commit_index);
        let real = log.numbered().filter(|(index, _)| table.columns.contains(index));
        let real = real.map(|(index, it)| (index, it.term.to_string(), term_tint(it.term), index <= committed));
        let shown = row.cells.iter().map(|it| (it.index, it.term.clone(), it.tint, it.is_committed));
        assert_eq!(shown.collect::<Vec<_>>(), real.collect::<Vec<_>>());
        for cell in &row.cells {
            if let Some(lesson_raft::protocol::Command::Put { key, value }) = log.get(cell.index).map(|it| it.command) {
                assert_eq!(cell.value, format!("{key}={value}"));
            }
        }
        assert_eq!((row.last_index, row.snapshot.as_ref().map_or(0, |it| it.index)), (log.last_index(), log.covered()));
        let leader = world.player(LEADER_ROLE).filter(|id| *id != row.node).and_then(server);
        assert_eq!(
            row.next_index.zip(row.match_index),
            leader.map(|it| (it.next_index[node_index], it.match_index[node_index]))
        );
    }
}

/// A run with partitions, and with crashes of S1. Odd seeds take snapshots.
fn random_run(seed: u64) -> Box<Session> {
    let server_count = [3, 5, 9][seed as usize % 3];
    let snapshot_after = if seed % 2 == 1 { 9 } else { 0 };
    let settings =
        [("nodes", server_count), ("clients", 3), ("write_every_ms", 100), ("snapshot_after", snapshot_after)];
    let (mut run, mut random) = (open(&settings, seed), Random::stream(seed, 0));
    for round in 1..=12 {
        run.advance(Micros::from_ms(450 * round), u32::MAX);
        let servers = (0..server_count as u16).map(NodeId);
        let (some, others) = servers.partition(|_| random.below(2) == 0);
        let fault = [NodeFault::Crash, NodeFault::Restart][random.below(2) as usize];
        for input in [Input::Partition(vec![some, others]), Input::node(NodeId(0), fault)] {
            // A server may be down already, or a group empty.
            let _ = run.inject(input);
        }
    }
    run
}

#[test]
fn the_table_shows_the_real_logs_at_every_step_of_random_runs() {
    let (mut overwritten_count, mut snapshots) = (0, 0);
    for seed in 0..6 {
        let mut run = random_run(seed);
        let (script, mut reader) = (run.script(), LogReader::default());
        let mut world = World::new(RaftLesson::protocol(run.params()), RaftLesson::config(run.params(), seed));
        let mut held = std::collections::BTreeSet::new();
        for step in 0..run.status().step {
            match script.at_step(step) {
                Some(entry) => world.apply(&entry.input, entry.at, &mut Vec::new()),
                None => assert!(world.step(&mut Vec::new())),
            }
            run.seek(step + 1);
            let table = reader.read(&run, AUTOMATIC_START, COLUMNS, Lang::En).expect("Raft has logs");
            assert_shows(&table, &world);
            for (id, slot) in world.ids().zip(world.slots()) {
                held.extend(slot.disk.log.numbered().map(|(index, it)| (id, index, it.term)));
            }
            for (id, old) in &table.overwritten {
                let term = old.term.parse().expect("a number");
                assert!(held.contains(&(*id, old.index, term)), "seed {seed}: it never had {old:?}");
                assert_ne!(world.slots()[id.index()].disk.log.term_at(old.index), Some(term));
            }
            overwritten_count += table.overwritten.len();
            snapshots += table.rows.iter().flat_map(|row| &row.snapshot).count();
        }
    }
    assert!(overwritten_count > 0 && snapshots > 0, "{overwritten_count}, {snapshots}");
}

#[test]
fn any_stretch_of_nine_logs_of_a_thousand_entries_can_be_read() {
    let mut run = open(&[("nodes", 9), ("clients", 3), ("write_every_ms", 50)], 1);
    run.advance(Micros::from_s(40), u32::MAX);
    let read = |first| LogReader::default().read(&run, first, 6, Lang::En).expect("Raft has logs");
    assert!(read(None).columns.start > 1_000, "{:?}", read(None).columns);
    assert_eq!(read(Some(u64::MAX)), read(None));
    let middle = read(Some(500));
    assert_eq!((middle.columns, middle.rows.len()), (500..506, 9));
    assert!(middle.rows.iter().all(|row| row.cells.len() == 6));
}
