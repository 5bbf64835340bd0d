//! The coordinator hands out tasks, and repeats those that are lost. In every handler, `missed` holds the number of
//! pings in a row that each node has not answered.
//!
//! An *attempt* is one execution of a task. Attempts are numbered from one, in the order of `job.started`. A worker
//! counts as failed while its `missed` exceeds `PINGS_MISSED_MAX`. It has one slot for a map and one for a reduce.

use super::{Attempt, Disk, Job, MapReduce, Message, Note, PINGS_MISSED_MAX, Task, Timer, Variant, line_of};
use engine::sim::{Cx, Micros, NodeId};

impl MapReduce {
    /// Starts the job.
    pub(super) fn start_job(&self, missed: &[u8], disk: &mut Disk, cx: &mut Cx<Self>) {
        let job = disk.job.insert(Job { began: cx.monotonic(), ..Job::default() });
        self.resume_job(Some(job), cx);
        self.schedule(missed, job, cx);
    }

    /// Arms the timers of a job that is under way.
    pub(super) fn resume_job(&self, job: Option<&Job>, cx: &mut Cx<Self>) {
        let Some(job) = job.filter(|job| !self.has_ended(job)) else { return };
        cx.arm(Timer::Ping, self.ping_interval());
        let Some(after) = self.backup_after else { return };
        for attempt in &job.running {
            cx.arm(Timer::Backup(attempt.task), after);
        }
    }

    fn ping_interval(&self) -> Micros {
        Micros(self.timeout.0 / u64::from(PINGS_MISSED_MAX))
    }

    /// Gives up on the workers that have been silent for too long, and pings all (section 3.3).
    pub(super) fn ping(&self, missed: &mut [u8], job: &mut Job, cx: &mut Cx<Self>) {
        for worker in self.worker_ids() {
            let missed = &mut missed[worker.index()];
            if *missed == PINGS_MISSED_MAX {
                cx.note(Note::Failed(worker));
                self.give_up(job, |attempt| attempt.worker == worker, cx);
            }
            // The count stops one above the limit, so a worker is given up only once.
            *missed = (*missed + 1).min(PINGS_MISSED_MAX + 1);
        }
        self.schedule(missed, job, cx);
        for worker in self.worker_ids() {
            cx.send(worker, Message::Ping { started: job.started.len() as u32, holders: self.holders(job) });
        }
        cx.arm(Timer::Ping, self.ping_interval());
    }

    /// A worker that has restarted answers pings, but may have lost tasks and outputs.
    pub(super) fn on_alive(
        &self,
        missed: &mut [u8],
        job: &mut Job,
        (from, started): (NodeId, u32),
        (running, outputs): (&[u32], &[(u8, u32)]),
        cx: &mut Cx<Self>,
    ) {
        missed[from.index()] = 0;
        let has_output = |it: &Attempt| matches!(it.task, Task::Map(map) if outputs.contains(&(map, it.number)));
        // An output stands for a "done" that was lost.
        if let Some(attempt) = job.running.iter().copied().find(|it| it.worker == from && has_output(it)) {
            self.on_done(missed, job, attempt, cx);
        }
        if !self.has_ended(job) {
            let is_on_worker = |it: &Attempt| running.contains(&it.number) || has_output(it);
            // The answer says nothing about attempts that started after the ping.
            let predates_ping = |it: &Attempt| it.number <= started;
            self.give_up(job, |it| it.worker == from && predates_ping(it) && !is_on_worker(it), cx);
            self.schedule(missed, job, cx);
        }
    }

    /// Forgets these attempts. A finished reduce stays done, because its file is in the store (section 3.3).
    fn give_up(&self, job: &mut Job, is_lost: impl Fn(&Attempt) -> bool, cx: &mut Cx<Self>) {
        job.running.retain(|attempt| !is_lost(attempt));
        if self.variants.has(Variant::KeepsLostOutput) {
            return;
        }
        for attempt in job.done.extract_if(.., |it| matches!(it.task, Task::Map(_)) && is_lost(it)) {
            cx.note(Note::Undone(attempt.task, attempt.worker));
        }
    }

    /// The first attempt that finishes counts (section 3.3), and a map's words are counted once (section 4.9).
    pub(super) fn on_done(&self, missed: &mut [u8], job: &mut Job, attempt: Attempt, cx: &mut Cx<Self>) {
        let Attempt { task, worker, .. } = attempt;
        missed[worker.index()] = 0;
        job.running.retain(|it| *it != attempt);
        if let Task::Map(map) = task
            && (!job.counted.contains(&map) || self.variants.has(Variant::CountsTwice))
        {
            job.counted.push(map);
            job.words += line_of(map).len() as u32;
        }
        if job.done_by(task).is_some() {
            cx.note(Note::Ignored(task, worker));
        } else {
            job.done.push(attempt);
            job.overdue.retain(|it| *it != task);
            cx.disarm(Timer::Backup(task));
            cx.note(Note::Accepted(task, worker));
        }
        if !self.has_ended(job) {
            self.schedule(missed, job, cx);
        } else if job.took.is_none() {
            job.took = Some(cx.monotonic() - job.began);
            cx.disarm(Timer::Ping);
            cx.note(Note::Ended);
        }
    }

    /// A task that takes long gets a backup attempt (section 3.6).
    pub(super) fn on_overdue(&self, missed: &[u8], job: &mut Job, task: Task, cx: &mut Cx<Self>) {
        if !self.has_ended(job) {
            job.overdue.push(task);
            self.schedule(missed, job, cx);
        }
    }

    /// Starts every attempt that is wanted, as far as slots are free.
    fn schedule(&self, missed: &[u8], job: &mut Job, cx: &mut Cx<Self>) {
        // Reduces wait for all maps. They are handed out from the last one down, to the last free worker.
        let reduces = if job.maps_done() == self.maps { self.reduces } else { 0 };
        for task in (0..self.maps).map(Task::Map).chain((0..reduces).rev().map(Task::Reduce)) {
            let running = job.running.iter().filter(|it| it.task == task).count();
            let backups_wanted = || usize::from(job.overdue.contains(&task));
            // A task needs one attempt, and a second as a backup if it is overdue.
            if job.done_by(task).is_some() || running > backups_wanted() {
                continue;
            }
            let Some(worker) = self.free_worker(missed, job, task) else { continue };
            cx.note(match running {
                1.. => Note::BackedUp(task, worker),
                0 if job.started.contains(&task) => Note::Repeated(task, worker),
                0 => Note::Started(task, worker),
            });
            job.overdue.retain(|it| *it != task);
            if let Some(after) = self.backup_after {
                cx.arm(Timer::Backup(task), after);
            }
            job.started.push(task);
            let number = job.started.len() as u32;
            job.running.push(Attempt { task, number, worker });
            let holders = if matches!(task, Task::Reduce(_)) { self.holders(job) } else { Vec::new() };
            cx.send(worker, Message::Run { task, number, holders });
        }
    }

    /// A worker whose slot is free: for a map the first of those that have finished the fewest tasks, for a reduce the last.
    fn free_worker(&self, missed: &[u8], job: &Job, task: Task) -> Option<NodeId> {
        let is_map = |task| matches!(task, Task::Map(_));
        let is_busy = |id| job.running.iter().any(|it| it.worker == id && is_map(it.task) == is_map(task));
        let free = self.worker_ids().filter(|id| missed[id.index()] <= PINGS_MISSED_MAX && !is_busy(*id));
        match task {
            Task::Map(_) => free.min_by_key(|id| job.done.iter().filter(|it| it.worker == *id).count()),
            Task::Reduce(_) => free.max(),
        }
    }

    /// For each map, the worker that has its output, if the map is done.
    fn holders(&self, job: &Job) -> Vec<Option<NodeId>> {
        (0..self.maps).map(|map| job.done_by(Task::Map(map))).collect()
    }
}
