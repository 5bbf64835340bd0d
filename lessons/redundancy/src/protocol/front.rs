//! The front end, which hides failures of redundant modules from the clients ([Gray 1985]).
//!
//! Each request becomes a *job*. In *k of n*, all modules get it, and k results answer it. In *standby*, only the
//! active module gets it. That is the sender of the latest heartbeat, or *advertisement*. A *drill* is a test of a
//! spare, and a job's `poison` names the program version whose bug it triggers.
//!
//! [Gray 1985]: https://jimgray.azurewebsites.net/papers/TandemTR85.7_WhyDoComputersStop.pdf

use super::standby::RESIGNS;
use super::{Cause, Disk, Job, MODULES_MAX, Message, Note, Redundancy, Timer, Variant, old};
use engine::sim::{Cx, Micros, NodeId};

/// The time that the modules get for a job.
pub const DEADLINE: Micros = Micros::from_s(1);
/// The largest number of unanswered requests. Further ones fail at once.
const OPEN_MAX: usize = 64;
/// The active module is taken out of service after this many missed deadlines in a row.
const MISSES_MAX: u8 = 3;

// How `close` ends a request.
const SERVED: bool = true;
const FAILED: bool = false;

/// A request that has no answer yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Open {
    pub job: Job,
    /// The modules whose results have arrived.
    pub done: Vec<NodeId>,
    /// The modules that have refused the job because their queues were full.
    busy: Vec<NodeId>,
    client: NodeId,
    /// In standby, the module that got the job first, until its deadline.
    sent_to: Option<NodeId>,
}

/// The front end.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Front {
    /// The unanswered requests, oldest first.
    pub open: Vec<Open>,
    /// The sender of the latest advertisement.
    pub active: Option<NodeId>,
    /// The arrival time of that advertisement.
    pub heard_at: Micros,
    /// For each module, the time of issue of the latest job that it has done.
    pub proved: [Option<Micros>; MODULES_MAX],
    /// The spare and the job of the current drill.
    pub drill: Option<(NodeId, u64)>,
    /// The number of requests that were served.
    pub served: u32,
    /// The number of requests that failed.
    pub failed: u32,
    /// The index of the module that was tested last.
    pub(super) last_drilled: u16,
    /// How many deadlines in a row the active module has missed.
    misses: u8,
    /// The job that waits for the next active module.
    kept: Option<Job>,
}

/// Issues a job number, which is the current time in microseconds, raised if necessary to be unique. So a late result
/// cannot pass for recent work.
pub(super) fn next_job(disk: &mut Disk, cx: &Cx<Redundancy>) -> u64 {
    disk.last_job = cx.monotonic_us().max(disk.last_job + 1);
    disk.last_job
}

impl Redundancy {
    /// The active module, unless it has been silent for five intervals.
    pub(super) fn route(&self, front: &Front, cx: &Cx<Self>) -> Option<NodeId> {
        front.active.filter(|_| (cx.monotonic() - front.heard_at).0 <= 5 * self.interval.0)
    }

    /// A request goes to all modules, or in standby to the active one.
    pub(super) fn dispatch(
        &self,
        front: &mut Front,
        disk: &mut Disk,
        client: NodeId,
        poison: Option<u16>,
        cx: &mut Cx<Self>,
    ) {
        // In k of n, nobody advertises. So this is `None`, and the job goes to every module.
        let sent_to = self.route(front, cx);
        if front.open.len() == OPEN_MAX || (self.is_standby && sent_to.is_none()) {
            return front.answer(client, None, cx);
        }
        let job = Job { id: next_job(disk, cx), poison };
        for id in self.module_ids().filter(|id| sent_to.is_none_or(|to| to == *id)) {
            cx.send(id, Message::Work(job));
        }
        cx.arm(Timer::Deadline(job.id), DEADLINE);
        front.open.push(Open { job, done: Vec::new(), busy: Vec::new(), client, sent_to });
    }

    /// A request is served once k different modules have sent a result.
    pub(super) fn on_result(&self, front: &mut Front, from: NodeId, id: u64, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::ChecksSender) && from >= self.front() {
            return;
        }
        front.credit(from, id, cx);
        // If a late result counted, a module that misses every deadline would never be replaced.
        let is_in_time = front.find(id).is_some_and(|open| open.sent_to == Some(from));
        if front.active == Some(from) && (is_in_time || self.edition.has(old::LATE_RESULT_COUNTS)) {
            front.misses = 0;
        }
        let Some(open) = front.find(id) else { return };
        if !open.done.contains(&from) || self.variants.has(Variant::CountsCopies) {
            open.done.push(from);
        }
        if open.done.len() >= self.needed.into() || self.variants.has(Variant::FirstIsEnough) {
            front.close(id, SERVED, cx);
        }
    }

    /// A request fails early if too many modules refuse it.
    pub(super) fn on_busy(&self, front: &mut Front, from: NodeId, id: u64, cx: &mut Cx<Self>) {
        let Some(open) = front.find(id) else { return };
        if !open.busy.contains(&from) {
            open.busy.push(from);
        }
        if self.is_standby || open.busy.len() > (self.modules - self.needed).into() {
            front.close(id, FAILED, cx);
        }
    }

    /// A job is overdue. Only one is kept for resending, so that no backlog floods the next active module.
    pub(super) fn on_deadline(&self, front: &mut Front, id: u64, cx: &mut Cx<Self>) {
        let Some(open) = front.find(id) else { return };
        // Taking `sent_to` makes a kept job fail at its second deadline.
        let (job, sent_to) = (open.job, open.sent_to.take());
        if self.resends && sent_to.is_some() && front.kept.is_none() {
            front.kept = Some(job);
            cx.arm(Timer::Deadline(id), self.takeover_max() + DEADLINE);
            if let Some(next) = front.active.filter(|active| Some(*active) != sent_to) {
                cx.send(next, Message::Work(job));
            }
        } else {
            front.close(id, FAILED, cx);
        }
        // The miss counts against the job's module only if that is still the active one.
        if let Some(active) = sent_to.filter(|_| sent_to == front.active) {
            front.misses += 1;
            if front.misses == MISSES_MAX {
                front.take_out(active, cx);
            }
        }
    }
}

impl Front {
    /// The front end follows the latest advertisement.
    pub(super) fn follow(&mut self, from: NodeId, priority: u8, cx: &mut Cx<Redundancy>) {
        if priority == RESIGNS {
            self.active.take_if(|active| *active == from);
            return;
        }
        self.heard_at = cx.monotonic();
        if self.active.replace(from) != Some(from) {
            self.misses = 0;
            if let Some(job) = self.kept {
                cx.send(from, Message::Work(job));
            }
            self.continue_drill(from, cx);
        }
    }

    /// Takes a module out of service.
    pub(super) fn take_out(&mut self, id: NodeId, cx: &mut Cx<Redundancy>) {
        self.proved[id.index()] = None;
        self.active.take_if(|active| *active == id);
        self.drill.take_if(|(spare, _)| *spare == id);
        cx.note(Note::FoundBroken(id));
        cx.send(id, Message::Stop(Cause::Broken));
    }

    fn find(&mut self, id: u64) -> Option<&mut Open> {
        self.open.iter_mut().find(|open| open.job.id == id)
    }

    fn close(&mut self, id: u64, ok: bool, cx: &mut Cx<Redundancy>) {
        if let Some(at) = self.open.iter().position(|open| open.job.id == id) {
            let client = self.open.remove(at).client;
            self.kept.take_if(|job| job.id == id);
            cx.disarm(Timer::Deadline(id));
            self.answer(client, ok.then_some(id), cx);
        }
    }

    /// Answers a client. `served` is the id of the finished job, or `None` if the request has failed.
    fn answer(&mut self, client: NodeId, served: Option<u64>, cx: &mut Cx<Redundancy>) {
        self.served += u32::from(served.is_some());
        self.failed += u32::from(served.is_none());
        cx.note(served.map_or(Note::Failed, Note::Served));
        cx.send(client, Message::Answer(served.is_some()));
    }
}
