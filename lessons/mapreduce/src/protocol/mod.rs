//! MapReduce, counting words ([Dean and Ghemawat 2004][paper]). The sections that comments cite are of that paper.
//!
//! # What it solves
//! A job is spread over workers that may fail or be slow. Its result should be that of one machine that never fails.
//!
//! # What it assumes
//! Messages may be lost, duplicated, delayed and reordered. Any node may crash or pause, and a worker may lose its disk.
//! A task is deterministic: each attempt at it computes the same. The file store renames a file in one step.
//!
//! # How it works
//! Each *map* counts one line, and leaves its output on its worker's disk. Each *reduce* fetches its share of every
//! output, writes the sums to a temporary file, and renames that. The coordinator pings the workers. When one is silent,
//! it repeats that worker's running tasks, and also its finished maps, whose outputs are out of reach.
//!
//! # Why it is safe
//! All attempts at a map give the same output, so it does not matter which one a reduce fetches. All attempts at a reduce
//! then write the same lines, each to a file of its own. A rename puts one whole such file in the place of another.
//!
//! # What ties a reply to its request
//! The coordinator numbers all attempts on disk, so its restart reuses no number. `Done` and `Renamed` repeat an
//! attempt's number. The first `Done` for a task counts, even from an attempt that was given up. `Counts` names only
//! its map and its reduce, which is enough because all attempts at a map give the same output.
//!
//! `Alive` repeats how many attempts had been started at its ping, and says nothing about later ones. Pings have no
//! number of their own, so a late `Alive` can make the coordinator repeat a task needlessly. A late `Alive` or `Done`
//! can also count an output that is gone, until the worker answers another ping or counts as failed. Both only cost
//! time.
//!
//! A late copy of `Run` repeats its attempt, unless that slot of the worker runs the same or a later one. The store
//! applies each `Write` and `Rename` of an attempt only once. A coordinator that loses its disk and starts again reuses
//! numbers. The job may then never end, or end without a file, but no file is wrong: each has the lines of its own
//! reduce.
//!
//! # What is decided here
//! - The coordinator keeps its state on disk. In the paper, its failure ends the job.
//! - A worker that restarts keeps its outputs, and its answer to a ping lists them.
//! - A worker has one slot for a map and one for a reduce. Otherwise waiting reduces could block the map that they need.
//! - Reduces start when all maps are done. A backup attempt starts after a fixed delay, not near the job's end.
//! - A reduce whose "done" is lost is repeated. A ping also makes a reduce repeat its unanswered messages.
//!
//! [paper]: https://research.google.com/archive/mapreduce-osdi04.pdf

mod coordinator;
mod message;
mod state;
mod store;
mod worker;

pub use message::{Message, Note, Request, Timer};
pub use state::{Attempt, Disk, File, Job, Line, Node, Output, Running, Task, Worker};

use engine::protocols::variants::Variants;
use engine::sim::{Cx, Lie, Micros, NodeId, Protocol};

/// The coordinator.
pub const COORDINATOR: NodeId = NodeId(0);
/// The file store.
pub const STORE: NodeId = NodeId(1);

/// How often each word occurs: red, blue, green.
pub type Counts = [u8; 3];
/// The lines of the input, as words by their numbers. Further maps read them again.
pub const INPUT: [&[u8]; 3] = [&[0, 1, 0], &[1, 2], &[0, 2, 2]];
/// A task is done in so many steps.
pub const STEPS: u8 = 4;
/// A worker that has missed so many pings counts as failed.
pub const PINGS_MISSED_MAX: u8 = 3;
/// The fault of a worker that answers pings, but works slowly.
pub const STRAGGLES: Lie = Lie(1);

/// A rule that is left out, or one that is put in.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct algorithm.
    None,
    /// A reduce appends to the final file.
    DirectWrite,
    /// Each attempt's file becomes final under a name of its own.
    FilePerAttempt,
    /// Every "done" adds to the counter.
    CountsTwice,
    /// A finished map is never repeated.
    KeepsLostOutput,
    /// A map deals its words to the reduces at random.
    RandomSplit,
    /// A reduce keeps the counts that it fetched first. This is harmless, since later ones are the same.
    KeepsFirstCounts,
}

engine::together!(Variant);

/// The algorithm, with its settings.
#[derive(Clone, Debug)]
pub struct MapReduce {
    /// How many workers there are.
    pub workers: u16,
    /// How many maps the job has.
    pub maps: u8,
    /// How many reduces it has: two, or none.
    pub reduces: u8,
    /// How long a task takes.
    pub task_time: Micros,
    /// How many times as long it takes on a straggler.
    pub slowdown: u64,
    /// How long a worker may be silent.
    pub timeout: Micros,
    /// How long a task may run before a backup attempt starts, if one does.
    pub backup_after: Option<Micros>,
    /// The rules that are changed.
    pub variants: Variants<Variant>,
}

impl MapReduce {
    /// The workers.
    pub fn worker_ids(&self) -> impl DoubleEndedIterator<Item = NodeId> + use<> {
        (2..self.workers + 2).map(NodeId)
    }

    /// Whether the job has ended.
    pub fn has_ended(&self, job: &Job) -> bool {
        match self.reduces {
            0 => job.maps_done() == self.maps,
            _ => job.reduces_done() == self.reduces,
        }
    }
}

/// The words that a map reads.
pub fn line_of(map: u8) -> &'static [u8] {
    INPUT[usize::from(map) % INPUT.len()]
}

impl Protocol for MapReduce {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.workers + 2
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match cx.me() {
            COORDINATOR => {
                self.resume_job(disk.job.as_ref(), cx);
                Node::Coordinator(vec![0; self.node_count().into()])
            }
            STORE => Node::Store,
            _ => Node::Worker(Worker::default()),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match (node, disk.job.as_mut(), message) {
            (Node::Coordinator(missed), Some(job), Message::Alive { started, running, outputs }) => {
                self.on_alive(missed, job, (from, *started), (running, outputs), cx)
            }
            (Node::Coordinator(missed), Some(job), &Message::Done { task, number }) => {
                self.on_done(missed, job, Attempt { task, number, worker: from }, cx)
            }
            (Node::Worker(worker), _, Message::Run { task, number, holders }) => {
                self.on_run(worker, disk, (*task, *number), holders, cx)
            }
            (Node::Worker(worker), _, Message::Ping { started, holders }) => {
                self.on_ping(worker, disk, *started, holders, cx)
            }
            (Node::Worker(_), _, &Message::Fetch { map, reduce }) => self.on_fetch(disk, from, map, reduce, cx),
            (Node::Worker(worker), _, &Message::Counts { map, reduce, counts }) => {
                self.on_counts(worker, map, reduce, counts, cx)
            }
            (Node::Worker(worker), _, &Message::Renamed { number }) => self.on_renamed(worker, number, cx),
            (Node::Store, _, &Message::Write { reduce, number, line }) => self.on_write(disk, reduce, number, line, cx),
            (Node::Store, _, &Message::Rename { reduce, number, lines }) => {
                self.on_rename(disk, from, (reduce, number), lines, cx)
            }
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, disk.job.as_mut(), timer) {
            (Node::Coordinator(missed), Some(job), Timer::Ping) => self.ping(missed, job, cx),
            (Node::Coordinator(missed), Some(job), Timer::Backup(task)) => self.on_overdue(missed, job, task, cx),
            (Node::Worker(worker), _, Timer::Map) => self.step_map(worker, disk, cx),
            (Node::Worker(worker), _, Timer::Reduce) => self.step_reduce(worker, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, _: Request, cx: &mut Cx<Self>) {
        match node {
            Node::Coordinator(missed) if disk.job.is_none() => self.start_job(missed, disk, cx),
            _ => cx.note(Note::Declined),
        }
    }
}
