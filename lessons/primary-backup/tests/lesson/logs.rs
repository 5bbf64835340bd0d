//! Tests that the page's table of logs shows what is really on the disks.
//!
//! A `Session` hides its `World`. So the main test replays a random run's script in a second world, step by step,
//! and compares the session's table with that world. The table also lists *overwritten* entries, each of which its
//! node must once have held.

use engine::i18n::Lang;
use engine::protocols::register::Command;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random, World};
use kit::scene::{LogCell, Tint};
use kit::session::{Lesson, LogReader, LogTable, Params, Session};
use lesson_primary_backup::protocol::{Record, Store};
use lesson_primary_backup::{ENTRY, PrimaryBackupLesson};

/// A pair or a chain, whose servers are cut off or crash in turn.
fn random_run(seed: u64) -> Box<Session> {
    let servers = [2, 3, 5][seed as usize % 3];
    // Options are given by index. The seeds mix both modes, both ways to catch up, and runs with a witness.
    let (wait_for_all, wait_for_none) = (0, 2);
    let settings = [
        ("servers", servers),
        ("mode", seed as i64 % 2),
        ("wait", if seed % 4 == 2 { wait_for_none } else { wait_for_all }),
        ("catch_up", i64::from(seed >= 4)),
        ("log_keeps", i64::from(seed < 2)),
        ("write_every_ms", 100),
    ];
    let params = Params::defaults(ENTRY.params).with_each(ENTRY.params, &settings);
    let mut run = (ENTRY.open)(params.expect("they are allowed"), seed).expect("it opens");
    run.set_questions(false);
    let mut random = Random::stream(seed, 0);
    for _ in 0..5 {
        let id = NodeId(random.below(servers as u64) as u16);
        // The range includes the view service, but not the clients. They still reach the isolated server, so an old
        // primary's log can diverge.
        let (alone, others) = (0..=servers as u16).map(NodeId).partition(|it| *it == id);
        let inputs = match random.below(3) {
            0 => [NodeFault::Crash, NodeFault::Restart].map(|fault| Input::node(id, fault)),
            _ => [Input::Partition(vec![alone, others]), Input::HealAll],
        };
        for input in inputs {
            let until = run.status().now + Micros::from_ms(800);
            run.advance(until, u32::MAX);
            run.inject(input).expect("it is possible");
        }
    }
    run
}

fn shows(cell: &LogCell, record: &Record) -> bool {
    let value = match record.asked.command {
        Command::Put { key, value } => format!("{key}={value}"),
        Command::Get { key } => format!("read {key}"),
        Command::Cas { key, value, .. } => format!("{key}→{value}"),
    };
    cell.value == value && cell.term == record.view.to_string() && cell.tint == Tint::cycle(record.view)
}

fn log(world: &World<Store>, id: NodeId) -> &[Record] {
    &world.slots()[id.index()].disk.server.log
}

/// The table chooses its first column itself.
const AUTOMATIC_START: Option<u64> = None;
const COLUMNS: u64 = 8;

fn assert_shows(table: &LogTable, world: &World<Store>) {
    let server = &world.protocol().server;
    // A view service that is a witness keeps a log too. Its row follows those of the servers.
    let ids = (0..server.replicas + u16::from(server.witness)).map(NodeId);
    assert!(table.rows.iter().map(|row| row.node).eq(ids));
    for row in &table.rows {
        let log = log(world, row.node);
        let running = world.node(row.node).and_then(|it| it.server()?.replica());
        let committed = running.map_or(0, |it| it.committed);
        assert_eq!(row.last_index, log.len() as u64);
        let indexes = table.columns.clone().filter(|it| *it <= row.last_index);
        assert!(row.cells.iter().map(|it| it.index).eq(indexes));
        for cell in &row.cells {
            assert!(shows(cell, &log[cell.index as usize - 1]), "{cell:?}");
            assert_eq!(cell.is_committed, cell.index <= committed);
        }
    }
}

#[test]
fn the_table_shows_the_real_logs_at_every_step_of_random_runs() {
    let mut overwritten = 0;
    for seed in 0..8 {
        let mut run = random_run(seed);
        assert!(LogReader::about(&run).is_some_and(|(_, is_open)| !is_open));
        let (script, mut reader) = (run.script(), LogReader::default());
        let mut world =
            World::new(PrimaryBackupLesson::protocol(run.params()), PrimaryBackupLesson::config(run.params(), seed));
        let mut lost = Vec::new();
        for step in 0..run.status().step {
            let before: Vec<_> = world.ids().map(|id| (id, log(&world, id).to_vec())).collect();
            match script.at_step(step) {
                Some(entry) => world.apply(&entry.input, entry.at, &mut Vec::new()),
                None => assert!(world.step(&mut Vec::new())),
            }
            for (id, old) in before {
                let gone =
                    old.into_iter().enumerate().filter(|(position, it)| log(&world, id).get(*position) != Some(it));
                lost.extend(gone.map(|(position, it)| ((id, position as u64 + 1), it)));
            }
            run.seek(step + 1);
            let table = reader.read(&run, AUTOMATIC_START, COLUMNS, Lang::En).expect("it has logs");
            assert_shows(&table, &world);
            for (id, old) in &table.overwritten {
                let was_lost = lost.iter().any(|(at, it)| *at == (*id, old.index) && shows(old, it));
                assert!(was_lost, "seed {seed}: it never lost {old:?}");
            }
            overwritten += table.overwritten.len();
        }
    }
    assert!(overwritten > 0);
}
