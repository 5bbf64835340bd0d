//! The web workers that check a program. They stay between checks, with their interpreters started.
//!
//! A check first orders the runs without faults (`Job::Calm`), then shares the seeds among the workers, and at last
//! shrinks the first run that failed, if any.

use super::work::{Done, Job, Order, instances};
use crate::ui::browser::python::THREADS_INSTANCES;
use crate::ui::lab::thread::{OF_WORKSHOP, Thread, Word, cores};
use crate::ui::model::seed_queue::{Outcome, SeedQueue};
use std::rc::Rc;
use workshop::{Assignment, RUNS_DEFAULT, Report};
use yew::Callback;

/// How many workers start before the first check. The others follow once a program has passed without faults.
const THREADS_AHEAD: usize = 2;

/// What a thread is doing.
#[derive(Copy, Clone, PartialEq, Eq)]
enum Activity {
    Idle,
    Checking,
    /// It starts, or works for a check that has ended: its result does not count.
    Other,
}

/// A check under way.
pub struct Check {
    pub source: String,
    pub seeds: SeedQueue,
    /// The result of the runs without faults, once they have passed.
    costs: Option<Vec<u32>>,
    is_fault_free_ordered: bool,
    is_shrinking: bool,
}

impl Check {
    pub fn new(source: String) -> Self {
        Self {
            source,
            seeds: SeedQueue::new(RUNS_DEFAULT),
            costs: None,
            is_fault_free_ordered: false,
            is_shrinking: false,
        }
    }

    fn next_job(&mut self, threads: usize) -> Option<Job> {
        if !core::mem::replace(&mut self.is_fault_free_ordered, true) {
            return Some(Job::Calm);
        }
        match self.seeds.outcome() {
            Some(Outcome::Failed(seed)) if self.costs.is_some() && !self.is_shrinking => {
                self.is_shrinking = true;
                Some(Job::Shrink(seed))
            }
            _ => self.seeds.deal(threads as u64).map(Job::Search),
        }
    }

    /// Records a job's result, and returns the report if that completes the check.
    fn take(&mut self, done: Done) -> Option<Report> {
        match done {
            Done::Started => {}
            Done::Calm(fault_free) if fault_free.failure.is_some() => {
                return Some(Report::new(0, fault_free.costs, fault_free.failure));
            }
            Done::Calm(fault_free) => self.costs = Some(fault_free.costs),
            Done::Searched(passed, has_failed) => self.seeds.report(passed, has_failed),
            Done::Shrunk(failure) => {
                let runs = self.seeds.failing? + 1;
                return Some(Report::new(runs, self.costs.take()?, Some(failure)));
            }
        }
        self.seeds.outcome().filter(|it| *it == Outcome::Passed)?;
        Some(Report::new(RUNS_DEFAULT, self.costs.take()?, None))
    }
}

/// The browser gives no thread, or a thread has failed.
pub struct NoThread;

pub struct WorkerPool {
    assignment: &'static Assignment,
    threads: Vec<(Thread, Activity)>,
    /// Gets a worker's index and its result, or `None` if it failed.
    on_done: Callback<(usize, Option<Done>)>,
}

impl WorkerPool {
    /// One worker for each core, within the browser's limit on WebAssembly memories. A worker needs one for each
    /// interpreter, and one for itself.
    fn size(&self) -> usize {
        let threads_max = THREADS_INSTANCES / (instances(self.assignment) + 1);
        (cores() as usize).clamp(1, threads_max.into())
    }

    pub fn new(assignment: &'static Assignment, on_done: Callback<(usize, Option<Done>)>) -> Self {
        Self { assignment, threads: Vec::new(), on_done }
    }

    /// Starts threads while the student still reads or writes.
    pub fn prepare(&mut self) {
        for index in self.threads.len()..self.size().min(THREADS_AHEAD) {
            if self.order(index, "", Job::Start).is_err() {
                return;
            }
        }
    }

    /// Ends the threads, and with them any check.
    pub fn clear(&mut self) {
        self.threads.clear();
    }

    /// Gives a job to every thread that has none.
    pub fn deal(&mut self, check: &mut Check) -> Result<(), NoThread> {
        let wanted = match check.costs {
            Some(_) => self.size(),
            None => self.threads.len().max(1),
        };
        for index in 0..wanted {
            let is_free = self.threads.get(index).is_none_or(|it| it.1 == Activity::Idle);
            if is_free && let Some(job) = check.next_job(self.size()) {
                self.order(index, &check.source, job)?;
            }
        }
        Ok(())
    }

    /// Takes a thread's result in, and gives the report if that completes the check.
    pub fn take(&mut self, index: usize, done: Done, check: Option<&mut Check>) -> Result<Option<Report>, NoThread> {
        let previous_activity = self.threads.get_mut(index).map(|it| core::mem::replace(&mut it.1, Activity::Idle));
        let Some(check) = check else { return Ok(None) };
        let counted = (previous_activity == Some(Activity::Checking)).then_some(done);
        let Some(report) = counted.and_then(|done| check.take(done)) else {
            return self.deal(check).map(|()| None);
        };
        for (_, activity) in &mut self.threads {
            if *activity == Activity::Checking {
                *activity = Activity::Other;
            }
        }
        Ok(Some(report))
    }

    /// Gives a job to a thread, which is started if it is the next new one.
    fn order(&mut self, index: usize, source: &str, job: Job) -> Result<(), NoThread> {
        let activity = match job {
            Job::Start => Activity::Other,
            _ => Activity::Checking,
        };
        let order = Order { assignment: self.assignment.id.to_owned(), source: source.to_owned(), job };
        let order = postcard::to_vec(&(OF_WORKSHOP, order)).map_err(|_| NoThread)?;
        if let Some((thread, doing)) = self.threads.get_mut(index) {
            thread.order(&order);
            *doing = activity;
            return Ok(());
        }
        let (on_done, on_error) = (self.on_done.clone(), self.on_done.clone());
        let on_message = move |message| {
            if let Word::Bytes(bytes) = message {
                on_done.emit((index, postcard::from_bytes(&bytes).ok()));
            }
        };
        let on_error = Rc::new(move || on_error.emit((index, None)));
        let thread = Thread::start(&order, Box::new(on_message), on_error).ok_or(NoThread)?;
        self.threads.push((thread, activity));
        Ok(())
    }
}
