//! Runs one failure search (a [`Hunt`]) on several workers.
//!
//! First the workers divide the random runs among them, and [`Scouting`] collects the results. Then one worker is kept
//! for the sequential rest, which is shrinking a failure or searching exhaustively. The others are terminated.
//!
//! *Scouting* is making random runs, and a run is *cleared* if it found nothing. Of `stride` workers, the one with the
//! index `first` makes the runs `first`, `first + stride`, and so on.

use super::background::{Hunt, Said, Task};
use super::thread::{Part, Thread, Word, cores};
use crate::session::{HuntProgress, Scouted, Scouting};
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// Each thread has its own copy of the wasm and of the run.
const THREADS_MAX: u32 = 8;

type Threads = RefCell<Vec<Thread>>;

/// How many threads share a hunt: one for each core, or just one if it is only exhaustive (`is_every`).
pub fn size(hunt: &Hunt) -> u32 {
    match hunt.is_every {
        true => 1,
        false => cores().min(THREADS_MAX).min(hunt.runs_max),
    }
}

struct WorkerPool {
    task: Task,
    scouting: Scouting,
    /// The threads that have made their last report, each with the time at which it began.
    idle: Vec<(usize, f64)>,
    /// Weak, so that the workers end when the caller of [`start`] drops them.
    threads: Weak<Threads>,
}

impl WorkerPool {
    /// Records a worker's results. Once the random runs are over, gives the rest of the search to one idle worker.
    /// `began_ms` comes only with a worker's last results. The returned `Option` only serves `?`.
    fn record(&mut self, thread: usize, reports: &[Scouted], began_ms: Option<f64>) -> Option<()> {
        for report in reports {
            self.scouting.take(*report);
        }
        self.idle.extend(began_ms.map(|began_ms| (thread, began_ms)));
        let threads = self.threads.upgrade()?;
        let mut threads = threads.borrow_mut();
        // The time limit can make all workers idle before the random runs are over.
        if self.scouting.is_over() || self.idle.len() == threads.len() {
            let (kept_index, began_ms) = *self.idle.first()?;
            let kept = threads.swap_remove(kept_index);
            let rest = Part::Rest { cleared: self.scouting.cleared(), began_ms };
            kept.order(&self.task.order(rest)?);
            // Dropping the other threads terminates them.
            *threads = vec![kept];
        }
        Some(())
    }
}

/// Starts the workers. `on_reply` receives the same kinds of messages as from a single worker.
pub fn start(hunt: &Hunt, on_reply: Box<dyn Fn(Said)>, on_error: &Rc<dyn Fn()>) -> Option<Rc<Threads>> {
    let (threads, on_reply): (Rc<Threads>, Rc<dyn Fn(Said)>) = (Rc::default(), on_reply.into());
    let pool = Rc::new(RefCell::new(WorkerPool {
        task: Task::Hunt(hunt.clone()),
        scouting: Scouting::new(hunt.runs_max),
        idle: Vec::new(),
        threads: Rc::downgrade(&threads),
    }));
    let stride = size(hunt);
    for first in 0..stride {
        let order = pool.borrow().task.order(Part::Scout { first, stride })?;
        let (pool, on_reply) = (Rc::clone(&pool), Rc::clone(&on_reply));
        let on_message = move |message| match message {
            Word::Said(reply) => on_reply(reply),
            Word::Bytes(_) => {}
            Word::Scouted(reports, began_ms) => {
                pool.borrow_mut().record(first as usize, &reports, began_ms);
                let cleared = pool.borrow().scouting.cleared();
                on_reply(Said::Hunting(HuntProgress::Random(cleared.runs, cleared.steps)));
            }
        };
        let thread = Thread::start(&order, Box::new(on_message), Rc::clone(on_error))?;
        threads.borrow_mut().push(thread);
    }
    Some(threads)
}
