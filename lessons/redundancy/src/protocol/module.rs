//! A fail-fast module ([Gray 1985]). It works through a short queue, and halts rather than give a wrong result.
//!
//! [Gray 1985]: https://jimgray.azurewebsites.net/papers/TandemTR85.7_WhyDoComputersStop.pdf

use super::{Cause, Disk, HOLLOW, Job, Message, Note, Redundancy, STUCK, Timer, Variant};
use engine::sim::{Cx, Micros, NodeId};

/// The queue is short, so that every accepted job meets its deadline.
const QUEUE_MAX: usize = 2;

/// The state of a module.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum State {
    /// It is a spare.
    #[default]
    Backup,
    /// It is about to take over.
    Starting,
    /// It serves requests.
    Active,
    /// It does nothing.
    Halted(Cause),
}

/// A module.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
#[allow(missing_docs)]
pub struct Module {
    pub state: State,
    /// Whether its worker has started. A module that has just yielded still does the jobs that were sent to it.
    pub has_worker: bool,
    /// The accepted jobs. The first is in progress.
    pub queue: Vec<Job>,
    /// The spare that gets no advertisements during a drill.
    pub hides_from: Option<NodeId>,
    /// The job of a side drill.
    pub side_job: Option<u64>,
}

impl Module {
    /// Whether it has halted.
    pub fn is_halted(&self) -> bool {
        matches!(self.state, State::Halted(_))
    }
}

impl Redundancy {
    /// A module starts. In standby, the first module is installed as the active one, and returns as a spare.
    pub(super) fn boot_module(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Module {
        let mut module = Module::default();
        let is_new = !core::mem::replace(&mut disk.has_run, true);
        self.plan_wear(cx);
        if disk.is_broken {
            self.halt(&mut module, disk, Cause::Broken, cx);
        } else if !self.is_standby || (is_new && cx.me() == NodeId(0)) {
            self.activate(&mut module, cx);
        } else {
            cx.arm(Timer::MasterDown, self.master_down(cx.me()));
        }
        module
    }

    /// A module begins to serve.
    pub(super) fn activate(&self, module: &mut Module, cx: &mut Cx<Self>) {
        module.state = State::Active;
        module.has_worker = true;
        if self.is_standby {
            self.advertise(module, cx);
        }
    }

    /// A job arrives. A full queue refuses it at once.
    pub(super) fn on_work(&self, module: &mut Module, job: Job, cx: &mut Cx<Self>) {
        if !module.has_worker || matches!(cx.lie(), HOLLOW | STUCK) {
            return;
        }
        match module.queue.len() {
            QUEUE_MAX => return cx.send(self.front(), Message::Busy(job.id)),
            0 => cx.arm(Timer::Work, self.work_time(cx.me())),
            _ => {}
        }
        module.queue.push(job);
    }

    fn work_time(&self, id: NodeId) -> Micros {
        if self.variants.has(Variant::StandbyTooSmall) && id != NodeId(0) {
            return Micros(self.work.0 * 10 / 3);
        }
        self.work
    }

    /// A job ends with a result, unless it triggers the bug of this version.
    pub(super) fn finish_job(&self, module: &mut Module, disk: &mut Disk, cx: &mut Cx<Self>) {
        let job = module.queue.remove(0);
        if job.poison == Some(self.version(cx.me())) {
            return self.halt(module, disk, Cause::Poison(job.id), cx);
        }
        cx.send(self.front(), Message::Result(job.id));
        if !module.queue.is_empty() {
            cx.arm(Timer::Work, self.work_time(cx.me()));
        }
    }

    /// A module halts. Only an orderly shutdown leaves it time to resign.
    pub(super) fn halt(&self, module: &mut Module, disk: &mut Disk, cause: Cause, cx: &mut Cx<Self>) {
        disk.is_broken = cause == Cause::Broken;
        if disk.is_broken && module.state != State::Backup {
            self.resign(cx);
        }
        *module = Module { state: State::Halted(cause), ..Module::default() };
        for timer in [Timer::Work, Timer::Advertise, Timer::MasterDown, Timer::Start, Timer::Wear] {
            cx.disarm(timer);
        }
        cx.note(Note::Halted(cause));
        if cause == Cause::Worn {
            self.call_workshop(cx);
        } else if let Some(delay) = self.restart {
            cx.arm(Timer::Restart, delay);
        }
    }

    /// A halted module returns to service.
    pub(super) fn come_back(&self, module: &mut Module, disk: &mut Disk, cx: &mut Cx<Self>) {
        disk.is_broken = false;
        cx.disarm(Timer::Restart);
        cx.disarm(Timer::Call);
        cx.note(Note::Back);
        *module = self.boot_module(disk, cx);
    }
}
