//! What the nodes keep in memory and on disk.

use super::Counts;
use engine::sim::{Micros, NodeId};
use serde::{Deserialize, Serialize};

/// A part of the job.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Task {
    /// Counts the words of one line.
    Map(u8),
    /// Adds up the counts of its words: the first those of red, the second the others.
    Reduce(u8),
}

/// One execution of a task.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Attempt {
    pub task: Task,
    /// Its number among all attempts of the job.
    pub number: u32,
    pub worker: NodeId,
}

/// What a crash erases.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// The coordinator, with the number of pings that each node has missed.
    Coordinator(Vec<u8>),
    /// The file store keeps everything on disk.
    Store,
    /// A worker.
    Worker(Worker),
}

/// A worker's two slots.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Worker {
    /// The map that it runs.
    pub map: Option<Running>,
    /// The reduce that it runs.
    pub reduce: Option<Running>,
    /// What that reduce has fetched of each map.
    pub fetched: Vec<Option<Counts>>,
}

/// An attempt on its worker.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Running {
    /// Which map or reduce it is.
    pub index: u8,
    /// The attempt's number.
    pub number: u32,
    /// How many of its steps are done.
    pub steps: u8,
}

/// What survives a crash. Each kind of node uses its own part.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Disk {
    /// The coordinator's job, once it has started.
    pub job: Option<Job>,
    /// A worker's outputs.
    pub outputs: Vec<Output>,
    /// The store's temporary files. It remembers those that were renamed, to recognise a repeated message.
    pub temporary: Vec<File>,
    /// Its final files.
    pub finals: Vec<File>,
}

/// The coordinator's record of the job.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Job {
    /// The task of each attempt that has been started, in order.
    pub started: Vec<Task>,
    /// The attempts that it believes to run.
    pub running: Vec<Attempt>,
    /// The attempt that counts, for each task that is done.
    pub done: Vec<Attempt>,
    /// The tasks that are due a backup attempt.
    pub overdue: Vec<Task>,
    /// The maps whose words are in the counter.
    pub counted: Vec<u8>,
    /// The counter of words read.
    pub words: u32,
    /// When it began, by the coordinator's clock.
    pub began: Micros,
    /// How long it took, once it has ended.
    pub took: Option<Micros>,
}

impl Job {
    /// How many maps count as done.
    pub fn maps_done(&self) -> u8 {
        self.done.iter().filter(|it| matches!(it.task, Task::Map(_))).count() as u8
    }

    /// How many reduces count as done.
    pub fn reduces_done(&self) -> u8 {
        self.done.len() as u8 - self.maps_done()
    }

    /// The worker whose attempt at a task counts.
    pub fn done_by(&self, task: Task) -> Option<NodeId> {
        self.done.iter().find(|it| it.task == task).map(|it| it.worker)
    }
}

/// What a map leaves on its worker's disk.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Output {
    pub map: u8,
    /// The attempt's number.
    pub number: u32,
    /// The share of each reduce.
    pub shares: [Counts; 2],
}

/// A line of a file.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize)]
pub struct Line {
    /// The number of a word.
    pub word: u8,
    /// How often it occurs.
    pub count: u8,
}

/// A file in the store.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct File {
    pub reduce: u8,
    /// The attempt that began it.
    pub number: u32,
    pub lines: Vec<Line>,
    /// Whether that attempt has asked for its rename.
    pub is_renamed: bool,
}
