//! Supervision trees: restart strategies and the restart intensity.
//!
//! A supervisor never acts on several children at once. It marks those to stop as *doomed*, and `advance` gives one
//! command each time the previous one is answered. The *intensity* is the limit on restarts within a window.

use super::process::{NO_PEER, NOT_REPEATED, TICK};
use super::{Cause, Disk, Healing, Message, Note, Phase, Process, Status, Timer, Variant};
use engine::sim::{Cx, Micros, NodeId};
use serde::{Deserialize, Serialize};

/// The children that a supervisor restarts after an exit.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Strategy {
    /// Only the child that exited.
    OneForOne,
    /// That child and all later ones.
    RestForOne,
    /// All children.
    OneForAll,
}

impl Strategy {
    /// Every strategy.
    pub const ALL: [Self; 3] = [Self::OneForOne, Self::RestForOne, Self::OneForAll];

    /// Its name in OTP.
    pub fn name(self) -> &'static str {
        ["one_for_one", "rest_for_one", "one_for_all"][self as usize]
    }
}

/// The settings of a supervision tree.
#[derive(Clone, Debug)]
pub struct Tree {
    /// The parent of each node but the root. A parent has a higher number than its children.
    pub parents: Vec<NodeId>,
    /// The initial strategy of the supervisors below the root.
    pub strategy: Strategy,
    /// The most restarts that a supervisor allows within `max_t`.
    pub max_r: u16,
    /// The window in which restarts count. Both of its ends are included.
    pub max_t: Micros,
    /// Whether a worker exits when its call is refused.
    pub let_it_crash: bool,
}

impl Tree {
    /// The topmost supervisor.
    pub fn root(&self) -> NodeId {
        NodeId(self.parents.len() as u16)
    }

    /// The strategy in force at a supervisor.
    pub fn strategy_of(&self, id: NodeId, disk: &Disk) -> Strategy {
        if id == self.root() { Strategy::OneForOne } else { disk.strategy.unwrap_or(self.strategy) }
    }

    /// Records a restart, and returns whether the intensity is exceeded.
    pub(super) fn add_restart(&self, restarts: &mut Vec<Micros>, now: Micros) -> bool {
        restarts.retain(|at| now - *at <= self.max_t);
        let is_exceeded = restarts.len() >= usize::from(self.max_r);
        if !is_exceeded {
            restarts.push(now);
        }
        is_exceeded
    }
}

impl Disk {
    /// Marks each live child whose index is at least `first` to be killed.
    pub(super) fn doom_from(&mut self, first: usize) {
        for child in self.children.iter_mut().skip(first) {
            if matches!(child.status, Status::Starting | Status::Running) {
                child.status = Status::Doomed;
            }
        }
    }
}

impl Healing {
    /// Answers an exit with the strategy, or gives up if the intensity is exceeded (Supervisor Behaviour).
    pub(super) fn supervise(
        &self,
        process: &mut Process,
        disk: &mut Disk,
        from: NodeId,
        report: &Message,
        cx: &mut Cx<Self>,
    ) {
        let Some(news) = disk.children[from.index()].learn(from, report, cx) else {
            return;
        };
        if news == Note::Exited(from) {
            let is_exceeded = self.tree.add_restart(&mut process.restarts, cx.monotonic());
            if is_exceeded && !self.variants.has(Variant::NeverGivesUp) {
                cx.note(Note::GivesUp);
                return self.shut_down(process, disk, cx);
            }
            match self.tree.strategy_of(cx.me(), disk) {
                Strategy::OneForOne => {}
                Strategy::RestForOne => disk.doom_from(from.index()),
                Strategy::OneForAll => disk.doom_from(0),
            }
        }
        self.advance(process, disk, cx);
    }

    /// Ends a process after all its children. A worker has none and ends at once.
    pub(super) fn shut_down(&self, process: &mut Process, disk: &mut Disk, cx: &mut Cx<Self>) {
        process.phase = Phase::Stopping;
        disk.doom_from(0);
        self.advance(process, disk, cx);
    }

    /// The root has no parent, so only a boot or a person starts it.
    pub(super) fn start_root(&self, process: &mut Process, disk: &mut Disk, cx: &mut Cx<Self>) {
        if self.parent(cx.me()).is_none() && process.phase == Phase::Stopped {
            self.on_start(process, disk, disk.incarnation + 1, NO_PEER, cx);
        }
    }

    /// Gives the next command: children stop in reverse order, then start in order (Supervisor Behaviour).
    pub(super) fn advance(&self, process: &mut Process, disk: &mut Disk, cx: &mut Cx<Self>) {
        let (me, peer) = (cx.me(), disk.peer());
        let child_ids = (0..me.0).map(NodeId).filter(|id| self.parent(*id) == Some(me));
        let status = |id: &NodeId| disk.children[id.index()].status;
        let last_doomed = child_ids.clone().rfind(|id| status(id) == Status::Doomed);
        let first_stopped = child_ids.clone().find(|id| status(id) == Status::Stopped);
        cx.arm(Timer::Repeat, TICK);
        let is_command_unanswered =
            child_ids.clone().any(|id| matches!(status(&id), Status::Starting | Status::Stopping));
        if is_command_unanswered {
            return;
        }
        if let Some(id) = last_doomed {
            disk.children[id.index()].kill(id, Cause::Planned, cx);
        } else if matches!(process.phase, Phase::Stopping | Phase::Stopped) {
            process.phase = Phase::Stopped;
            cx.disarm(Timer::Repeat);
            self.report(process, disk, NOT_REPEATED, cx);
        } else if let Some(id) = first_stopped {
            disk.children[id.index()].start(id, peer, cx);
        } else {
            cx.disarm(Timer::Repeat);
            self.come_up(process, disk, cx);
        }
    }
}
