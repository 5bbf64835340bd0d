//! Messages, timers, requests and notes. Maps and reduces are numbered from zero, and attempts from one.

use super::{Counts, Line, Task};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// What nodes send.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// To a worker: make an attempt at a task.
    Run {
        task: Task,
        /// The attempt's number.
        number: u32,
        /// For a reduce, who has the output of each map.
        holders: Vec<Option<NodeId>>,
    },
    /// The attempt has succeeded.
    Done {
        task: Task,
        /// The attempt's number.
        number: u32,
    },
    /// To a worker: are you there?
    Ping {
        /// How many attempts had been started by then.
        started: u32,
        /// Who has the output of each map.
        holders: Vec<Option<NodeId>>,
    },
    /// The worker's answer.
    Alive {
        /// The value of `started` in the ping.
        started: u32,
        /// The attempts that it runs.
        running: Vec<u32>,
        /// The outputs that it has, each as a map and the number of the attempt.
        outputs: Vec<(u8, u32)>,
    },
    /// To a worker: send a reduce its share of a map's output.
    Fetch { map: u8, reduce: u8 },
    /// The answer to `Fetch`: a reduce's share of a map's output.
    Counts {
        map: u8,
        reduce: u8,
        /// How often the map saw each of that reduce's words.
        counts: Counts,
    },
    /// To the file store: put a line into an attempt's temporary file.
    Write {
        reduce: u8,
        /// The attempt's number.
        number: u32,
        line: Line,
    },
    /// To the file store: make an attempt's temporary file the final one.
    Rename {
        reduce: u8,
        /// The attempt's number.
        number: u32,
        /// How many lines the file must have.
        lines: u8,
    },
    /// The file store confirms a rename.
    Renamed {
        /// The attempt's number.
        number: u32,
    },
}

/// What a node waits for.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// The coordinator pings the workers.
    Ping,
    /// This task has run long enough for a backup attempt.
    Backup(Task),
    /// A worker has done a step of its map.
    Map,
    /// It has done a step of its reduce.
    Reduce,
}

/// What a user asks of the coordinator.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Start the job.
    Start,
}

/// The events that handlers report.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The coordinator gives a task to a worker for the first time.
    Started(Task, NodeId),
    /// It assigns a task again, since the earlier attempts are given up.
    Repeated(Task, NodeId),
    /// It starts a backup attempt, beside an attempt that still runs.
    BackedUp(Task, NodeId),
    /// It counts a task as done by this worker.
    Accepted(Task, NodeId),
    /// It hears that a task which was done already is done by this worker too.
    Ignored(Task, NodeId),
    /// It counts a worker as failed.
    Failed(NodeId),
    /// It no longer counts a map as done, whose output was on this worker.
    Undone(Task, NodeId),
    /// The job has ended.
    Ended,
    /// A worker begins a task.
    Began(Task),
    /// It has this map's counts for its reduce.
    Fetched(Task),
    /// It has finished a task.
    Finished(Task),
    /// The file store writes a line of this reduce.
    Wrote(Task, Line),
    /// It makes the first file of this reduce final.
    Published(Task),
    /// It makes another attempt's file final too.
    Republished(Task),
    /// A node does not take a request.
    Declined,
}
