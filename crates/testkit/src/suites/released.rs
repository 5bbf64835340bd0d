//! The stored runs of each release: name, digest and link, in files `released/released*.txt` that never change.

use crate::Tested;
use engine::sim::{ENGINE_VERSION, digest_hex};

/// How many runs each lesson has in all those files. A lesson that was never released has no row.
const COUNTS: &[(&str, usize)] = &[
    ("broadcast", 16),
    ("cache", 16),
    ("checkpoint-rollback", 68),
    ("clock-sync", 14),
    ("consistency", 15),
    ("consistent-hashing", 76),
    ("counters", 54),
    ("design", 68),
    ("dns-failover", 58),
    ("foundations", 20),
    ("hdfs", 78),
    ("heartbeat", 108),
    ("isolation", 14),
    ("load-balancing", 52),
    ("locks", 116),
    ("logs-and-clocks", 64),
    ("mapreduce", 13),
    ("message-log", 35),
    ("monitoring", 78),
    ("paxos", 90),
    ("pbft", 15),
    ("primary-backup", 91),
    ("quorum-replication", 58),
    ("raft", 232),
    ("redundancy", 78),
    ("retry", 61),
    ("self-healing", 108),
    ("shards", 16),
    ("shared-memory", 50),
    ("tracing", 56),
    ("transactions", 87),
    ("voting", 64),
];

pub(super) fn is_released(entry: &Tested) -> bool {
    COUNTS.iter().any(|(id, _)| *id == entry.about.id)
}

/// A row of one of the files.
pub(super) struct ReleasedRun {
    file: String,
    pub name: String,
    digest: String,
    pub link: String,
}

pub(super) fn released_runs(entry: &Tested) -> Vec<ReleasedRun> {
    let mut runs = Vec::new();
    for path in netsplit_press::released_lists(entry.folder()).unwrap() {
        let file = path.file_name().unwrap().to_string_lossy();
        for row in entry.rows(&file) {
            let [name, digest, link] = row.split(' ').collect::<Vec<_>>()[..] else {
                panic!("{file}: {row}");
            };
            runs.push(ReleasedRun {
                file: file.to_string(),
                name: name.into(),
                digest: digest.into(),
                link: link.into(),
            });
        }
    }
    runs
}

pub fn released_links_replay_to_their_digests_and_solve_their_tasks(entry: &Tested) {
    let runs = released_runs(entry);
    let count = COUNTS.iter().find(|(id, _)| *id == entry.about.id).map_or(0, |(_, count)| *count);
    assert_eq!(runs.len(), count, "the files must stay as they were released");
    for run in &runs {
        replays(entry, run);
    }
}

/// The link gives its digest and solves its task, also when it is shared again.
fn replays(entry: &Tested, ReleasedRun { file, name, digest, link }: &ReleasedRun) {
    let open = |link: &str| (entry.open_link)(link).unwrap_or_else(|error| panic!("{file}: {name}: {error:?}"));
    let old = open(link);
    let shared_again = old.link().expect("it fitted into a link");
    let is_current = shared_again.starts_with(&format!("{ENGINE_VERSION}."));
    assert!(is_current, "{file}: {name}");
    for run in [old, open(&shared_again)] {
        assert_eq!(digest_hex(run.digest()), *digest, "{file}: {name}");
        if let Some(id) = name.strip_prefix("task.") {
            let task = run.tasks().into_iter().find(|task| task.id == id);
            let is_solved = task.is_some_and(|task| task.solved.is_some());
            assert!(is_solved, "{file}: {name}");
        }
    }
}
