//! A check in several threads. Seeds are handed out in order, so its result is that of one thread.

use super::work::{Done, Job, Order};
use crate::ui::lab::thread::{OF_WORKSHOP, Thread, Word};
use std::rc::Rc;
use workshop::{Assignment, RUNS_DEFAULT, Report};
use yew::Callback;

const THREADS_MAX: usize = 8;
/// The runs of one order.
const BATCH: u64 = 10;

/// A check under way; dropped, it ends.
pub struct WorkerPool {
    assignment: &'static Assignment,
    pub source: String,
    threads: Vec<Thread>,
    /// Is given the place of a thread and its result, or `None` if it failed.
    on_done: Callback<(usize, Option<Done>)>,
    busy: usize,
    next_seed: u64,
    costs: Vec<u32>,
    /// The lowest seed that is known to fail.
    failing: Option<u64>,
    pub passed: u64,
}

impl WorkerPool {
    /// `None` where the browser gives no thread.
    pub fn start(
        assignment: &'static Assignment,
        source: String,
        on_done: Callback<(usize, Option<Done>)>,
    ) -> Option<Self> {
        let mut pool = Self {
            assignment,
            source,
            threads: Vec::new(),
            on_done,
            busy: 0,
            next_seed: 0,
            costs: Vec::new(),
            failing: None,
            passed: 0,
        };
        pool.order(0, Job::Calm)?;
        Some(pool)
    }

    pub fn has_found(&self) -> bool {
        self.failing.is_some()
    }

    /// Takes a thread's result in. The report comes with the last; `Err` if the check cannot go on.
    pub fn take(&mut self, thread: usize, done: Done) -> Result<Option<Report>, ()> {
        self.busy -= 1;
        let mut idle = thread..thread + 1;
        match done {
            Done::Calm(calm) if calm.failure.is_some() => {
                return Ok(Some(Report::new(0, calm.costs, calm.failure)));
            }
            Done::Calm(calm) => {
                let cores = web_sys::window()
                    .map_or(1.0, |window| window.navigator().hardware_concurrency());
                (self.costs, idle) = (calm.costs, 0..(cores as usize).clamp(1, THREADS_MAX));
            }
            Done::Searched(passed, failing) => {
                self.passed += passed;
                self.failing = self.failing.into_iter().chain(failing).min();
            }
            Done::Shrunk(failure) => {
                let runs = self.failing.unwrap_or_default() + 1;
                return Ok(Some(Report::new(runs, self.costs.clone(), Some(failure))));
            }
        }
        for thread in idle {
            if self.failing.is_none() && self.next_seed < RUNS_DEFAULT {
                let seeds = self.next_seed..RUNS_DEFAULT.min(self.next_seed + BATCH);
                self.next_seed = seeds.end;
                self.order(thread, Job::Search(seeds)).ok_or(())?;
            }
        }
        match (self.busy, self.failing) {
            (0, None) => Ok(Some(Report::new(self.passed, self.costs.clone(), None))),
            (0, Some(seed)) => self
                .order(thread, Job::Shrink(seed))
                .ok_or(())
                .map(|()| None),
            _ => Ok(None),
        }
    }

    /// Gives a job to a thread, which is started if it is the next new one.
    fn order(&mut self, place: usize, job: Job) -> Option<()> {
        let (assignment, source) = (self.assignment.id.to_owned(), self.source.clone());
        let order = postcard::to_extend(
            &Order {
                assignment,
                source,
                job,
            },
            vec![OF_WORKSHOP],
        )
        .ok()?;
        self.busy += 1;
        if let Some(thread) = self.threads.get(place) {
            thread.order(&order);
            return Some(());
        }
        let (on_done, on_error) = (self.on_done.clone(), self.on_done.clone());
        let on_word = move |word| {
            if let Word::Bytes(bytes) = word {
                on_done.emit((place, postcard::from_bytes(&bytes).ok()));
            }
        };
        let on_error = Rc::new(move || on_error.emit((place, None)));
        self.threads
            .push(Thread::start(&order, Box::new(on_word), on_error)?);
        Some(())
    }
}
