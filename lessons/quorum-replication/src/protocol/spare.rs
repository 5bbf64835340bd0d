//! Spares: they stand in for unresponsive homes, and later hand off the data they hold (DeCandia et
//! al. 2007, section 4.6).

use super::coordinator::find;
use super::{Disk, HANDOFF_EVERY, Message, Note, Op, Phase, Quorums, Register, Running, Timer, VersionVector};
use engine::sim::{Cx, NodeId};

impl Quorums {
    /// A coordinator has waited for a while: for each home that is silent, it asks a spare.
    pub(super) fn turn_to_spares(&self, running: &mut [Running], op: Op, cx: &mut Cx<Self>) {
        let Some(request) = find(running, op).filter(|request| !request.is_answered) else {
            return;
        };
        // In the variant that counts hints, reads ask homes only.
        if request.phase == Phase::Reads && !self.sloppy {
            return;
        }
        let is_silent = |id: &NodeId| request.heard.iter().all(|(heard, _)| heard != id);
        let me = cx.me();
        let silent = self.home_ids().filter(is_silent);
        let spares = self.spare_ids().filter(|id| *id != me);
        for (home, spare) in silent.zip(spares) {
            cx.note(Note::StandsIn { spare, home });
            let register = request.register.clone();
            let message = match request.phase {
                Phase::Reads => Message::Read { op },
                Phase::Writes => Message::Hint { op, home, register },
            };
            cx.send(spare, message.about(request.key));
        }
    }

    /// A stand-in stores data on behalf of a home.
    pub(super) fn on_hint(&self, disk: &mut Disk, (home, register): (NodeId, &Register), cx: &mut Cx<Self>) {
        self.take(disk, register, cx);
        if !disk.kept_for.contains(&home) {
            disk.kept_for.push(home);
        }
        cx.arm(Timer::Handoff, HANDOFF_EVERY);
    }

    /// A spare that coordinates a write keeps it for all homes: it has no copy of its own.
    pub(super) fn keep_for_all(&self, disk: &mut Disk, cx: &mut Cx<Self>) {
        if !self.is_home(cx.me()) {
            disk.kept_for = self.home_ids().collect();
            cx.arm(Timer::Handoff, HANDOFF_EVERY);
        }
    }

    /// Hands off the data held for others, retrying until they have it.
    pub(super) fn hand_off(&self, disk: &Disk, cx: &mut Cx<Self>) {
        for home in &disk.kept_for {
            cx.send(*home, Message::Handoff(disk.register.clone()));
        }
        if !disk.kept_for.is_empty() {
            cx.arm(Timer::Handoff, HANDOFF_EVERY);
        }
    }

    /// A home has taken over the writes that this vector covers. Once every home has everything,
    /// the stand-in drops its copy and starts a new incarnation, since it no longer knows which
    /// numbers it has used.
    pub(super) fn on_taken_over(&self, disk: &mut Disk, from: NodeId, vector: &VersionVector, cx: &mut Cx<Self>) {
        if *vector != disk.register.vector {
            return;
        }
        disk.kept_for.retain(|home| *home != from);
        if disk.kept_for.is_empty() {
            disk.register = Register::default();
            disk.life = Some(self.new_life(cx));
            cx.disarm(Timer::Handoff);
        }
    }
}
