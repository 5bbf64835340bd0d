//! Runs long jobs in Web Workers ("threads"), so that the page stays responsive.
//!
//! The page sends a [`Task`], and the worker replies with [`Said`] messages. A *hunt* is a search for a run that
//! violates a property: first under random faults, then through every schedule within given bounds.

use super::thread::{Part, Thread, Word};
use super::worker_pool;
use crate::explore::Budgets;
use crate::i18n::{Lang, Text};
use crate::session::{HuntProgress, HuntReport, Linearity, Params, Unjudged};
use crate::sim::DiskFault;
use serde::{Deserialize, Serialize};
use std::cell::RefCell;
use std::rc::Rc;

/// A request to the worker thread.
#[derive(Serialize, Deserialize)]
pub enum Task {
    /// Trials of an experiment.
    Trials(Trials),
    /// A failure search.
    Hunt(Hunt),
    /// Checks whether a run's history is linearizable: the lesson, the run as the value of `run=`, the number of
    /// configurations to explore per key, and the language tag for the result.
    Linear(String, String, u64, String),
    /// A recorded history: its text, the name of its model, and its initial value.
    History(String, String, String),
}

/// Trials of an experiment.
#[derive(Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Trials {
    pub lesson: String,
    /// The name of the experiment.
    pub experiment: String,
    /// Its parameters.
    pub params: Params,
    /// From which seed.
    pub seed: u64,
    /// How many trials every point gets.
    pub trials: u32,
    /// The number of trials that are already done, and are skipped.
    pub done: u64,
}

/// Where to look for a failure, and how long.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Hunt {
    pub lesson: String,
    /// The run as the value of `run=`.
    pub link: String,
    /// The index of the broken variant whose known settings take the place of that run.
    pub variant: Option<usize>,
    /// The only property to be looked at.
    pub property: Option<String>,
    /// How many runs under random faults.
    pub runs_max: u32,
    /// Whether a guided search follows each of them.
    pub is_guided: bool,
    /// The ways in which disks fail in those runs.
    pub disk_faults: Vec<DiskFault>,
    /// The bounds of the exhaustive search.
    pub budgets: Budgets,
    /// The exhaustive search stops after this many states.
    pub states_max: u64,
    /// The time limit of the whole search.
    pub seconds_max: u32,
    /// Whether to skip random faults and also search for *sometimes* properties.
    pub is_every: bool,
}

/// A message from the worker thread.
#[derive(Serialize, Deserialize)]
pub enum Said {
    /// A batch of trial results, in order.
    Values(Vec<Option<f64>>),
    /// How far a hunt has come.
    Hunting(HuntProgress),
    /// The result of the hunt; `None` if the run could not be read.
    Hunted(Option<HuntReport>),
    /// The result of the exhaustive search; `None` if the run could not be read.
    Explored(Option<Explored>),
    /// Whether the history is linearizable, or why that cannot be decided.
    Linear(Result<Linearity, Unjudged>),
    /// Progress or the result of checking a recorded history. Only the chunk `pages` can decode it.
    History(Vec<u8>),
}

/// The result of an exhaustive search.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Explored {
    /// The number of distinct states visited.
    pub states: u64,
    /// The length of the shortest path to the deepest state.
    pub depth: u32,
    /// Why it stopped.
    pub end: End,
    /// Each property checked: its name, whether it is an *always* property, and the path found, if any.
    pub properties: Vec<(String, bool, Option<Way>)>,
    /// The properties whose assumptions did not hold in some state.
    pub unclaimed: Vec<String>,
}

/// Why a search of every schedule stopped.
#[derive(Copy, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum End {
    /// Every state was visited.
    Complete,
    /// A property broke.
    Violated,
    /// At the bound of states.
    States,
    /// At the bound of memory.
    Memory,
    /// At the bound of time.
    Time,
}

/// The shortest path to a state.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Way {
    /// The path's length.
    pub actions: u32,
    /// A description of the final state.
    pub why: Text,
    /// The run as the value of `run=`, if it fits into a link.
    pub link: Option<String>,
}

impl Task {
    /// The check of a run's history.
    pub fn linear(lesson: &str, link: String, limit: u64, lang: Lang) -> Self {
        Self::Linear(lesson.to_owned(), link, limit, lang.tag().to_owned())
    }

    /// Encodes the request for a worker to do `part` of this task.
    pub(super) fn order(&self, part: Part) -> Option<Vec<u8>> {
        postcard::to_vec(&(self, part)).ok()
    }
}

/// Posted by a thread that could not fetch a required chunk. All its other messages, except the first, are bytes.
pub const FAILED: bool = false;
/// A thread's last message, once its task is complete.
pub const DONE: bool = true;

/// The workers that run a task. Dropping this terminates them.
pub struct Background {
    _threads: Rc<RefCell<Vec<Thread>>>,
}

impl Background {
    /// Starts a thread, or several for the random runs of a hunt. `None` where the browser gives none. `on_error` is
    /// called when a thread fails to start, lacks a chunk, or stops responding.
    pub fn start(task: &Task, on_reply: impl Fn(Said) + 'static, on_error: impl Fn() + 'static) -> Option<Self> {
        Self::start_boxed(task, Box::new(on_reply), Rc::new(on_error))
    }

    fn start_boxed(task: &Task, on_reply: Box<dyn Fn(Said)>, on_error: Rc<dyn Fn()>) -> Option<Self> {
        let _threads = match task {
            Task::Hunt(hunt) if worker_pool::size(hunt) > 1 => worker_pool::start(hunt, on_reply, &on_error)?,
            _ => {
                let on_message = Box::new(move |message| {
                    if let Word::Said(reply) = message {
                        on_reply(reply);
                    }
                });
                let thread = Thread::start(&task.order(Part::Whole)?, on_message, on_error)?;
                Rc::new(RefCell::new(vec![thread]))
            }
        };
        Some(Self { _threads })
    }
}
