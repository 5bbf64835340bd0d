//! The stored runs of each release: name, digest and link, in a file of the lesson's folder that never changes.

use crate::Tested;
use engine::sim::{ENGINE_VERSION, digest_hex};

/// Each release's file, and the version of its links. The first is that of 0.1.0.
const RELEASES: [(&str, &str); 9] = [
    ("released.txt", "1."),
    ("released-0.1.1.txt", "2."),
    ("released-e1105632.txt", "2."),
    ("released-ecbe544f.txt", "2."),
    ("released-883e767d.txt", "2."),
    ("released-0.1.5.txt", "2."),
    ("released-0.1.6.txt", "2."),
    ("released-0.1.7.txt", "2."),
    ("released-0.1.8.txt", "2."),
];

/// The lesson's rows were byte for byte those of the release before, so it has no file for this one.
const SAME: usize = 0;

/// The release did not have the lesson.
const NONE: usize = 0;

/// How many runs a lesson's file has for each of [`RELEASES`]. A lesson that is newer than all of them has no row.
const COUNTS: &[(&str, [usize; RELEASES.len()])] = &[
    ("broadcast", [NONE, NONE, NONE, 16, SAME, SAME, SAME, SAME, SAME]),
    ("cache", [NONE, NONE, NONE, 16, SAME, SAME, SAME, SAME, SAME]),
    ("checkpoint-rollback", [34, 34, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("clock-sync", [NONE, NONE, NONE, NONE, 14, SAME, SAME, SAME, SAME]),
    ("consistency", [NONE, NONE, NONE, 15, SAME, SAME, SAME, SAME, SAME]),
    ("consistent-hashing", [19, 19, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("counters", [27, 27, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("design", [NONE, NONE, NONE, NONE, 17, 17, SAME, SAME, SAME]),
    ("dns-failover", [29, 29, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("hdfs", [26, 26, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("heartbeat", [27, 27, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("isolation", [NONE, NONE, NONE, NONE, NONE, NONE, 14, SAME, SAME]),
    ("load-balancing", [25, 27, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("locks", [29, 29, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("logs-and-clocks", [32, 32, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("mapreduce", [NONE, NONE, NONE, NONE, 13, SAME, SAME, SAME, SAME]),
    ("message-log", [NONE, NONE, NONE, NONE, NONE, NONE, 16, 16, SAME]),
    ("monitoring", [26, 26, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("paxos", [30, 30, SAME, SAME, SAME, SAME, SAME, SAME, 30]),
    ("pbft", [NONE, NONE, NONE, NONE, 15, SAME, SAME, SAME, SAME]),
    ("primary-backup", [29, 31, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("quorum-replication", [29, 29, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("raft", [57, 57, SAME, SAME, SAME, 2, SAME, SAME, SAME]),
    ("redundancy", [26, 26, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("retry", [15, 15, SAME, 15, SAME, SAME, SAME, SAME, SAME]),
    ("self-healing", [27, 27, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("shared-memory", [25, 25, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("tracing", [28, 28, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("transactions", [29, 29, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
    ("voting", [32, 32, SAME, SAME, SAME, SAME, SAME, SAME, SAME]),
];

pub(super) fn is_released(entry: &Tested) -> bool {
    COUNTS.iter().any(|(id, _)| *id == entry.about.id)
}

pub fn released_links_replay_to_their_digests_and_solve_their_tasks(entry: &Tested) {
    let counts = COUNTS.iter().find(|(id, _)| *id == entry.about.id);
    let counts = counts.map(|(_, counts)| *counts).unwrap_or_default();
    for ((file, version), count) in RELEASES.into_iter().zip(counts) {
        let rows = entry.rows(file);
        assert_eq!(rows.len(), count, "{file} must stay as it was released");
        for row in rows {
            let [name, digest, link] = row.split(' ').collect::<Vec<_>>()[..] else {
                panic!("{file}: {row}");
            };
            assert!(link.starts_with(version), "{file}: {name}");
            replays(entry, file, [name, digest, link]);
        }
    }
}

/// The link gives its digest and solves its task, also when it is shared again.
fn replays(entry: &Tested, file: &str, [name, digest, link]: [&str; 3]) {
    let open = |link: &str| (entry.open_link)(link).unwrap_or_else(|error| panic!("{file}: {name}: {error:?}"));
    let old = open(link);
    let shared_again = old.link().expect("it fitted into a link");
    let is_current = shared_again.starts_with(&format!("{ENGINE_VERSION}."));
    assert!(is_current, "{file}: {name}");
    for run in [old, open(&shared_again)] {
        assert_eq!(digest_hex(run.digest()), digest, "{file}: {name}");
        if let Some(id) = name.strip_prefix("task.") {
            let task = run.tasks().into_iter().find(|task| task.id == id);
            let is_solved = task.is_some_and(|task| task.solved.is_some());
            assert!(is_solved, "{file}: {name}");
        }
    }
}
