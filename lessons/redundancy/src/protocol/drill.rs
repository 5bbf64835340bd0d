//! Drills, a form of testing in production ([SRE book]). A spare counts as ready only if it has worked recently.
//!
//! In a switch drill, the active module keeps serving but withholds its advertisements from one spare. That spare
//! cannot tell the drill from a failure. The other spares keep watching, so a real failure is handled as usual.
//!
//! An *advertisement* is the active module's heartbeat. In a side drill, the spare only starts its worker and does
//! one job. Either way, the front end records in `proved` when it issued the last job that each module has done.
//!
//! [SRE book]: https://sre.google/sre-book/testing-reliability/

use super::front::{DEADLINE, next_job};
use super::{Disk, Drill, Front, Job, Message, Module, Note, Redundancy, State, Timer, Variant};
use engine::sim::{Cx, Micros, NodeId};

/// A module stays ready for this long beyond one round of drills, because its next drill takes time to finish.
const READY_GRACE: Micros = Micros::from_s(4);

impl Redundancy {
    /// Whether the front end shows a module as ready at this time on its clock: it has done a job within the last
    /// round of drills.
    pub fn is_ready(&self, front: &Front, id: NodeId, now: Micros) -> bool {
        let proved = front.proved.get(id.index()).copied().flatten();
        proved.is_some_and(|at| now - at <= self.round_of_drills() + READY_GRACE)
    }

    /// The time in which every module gets a turn.
    pub fn round_of_drills(&self) -> Micros {
        Micros(u64::from(self.modules) * self.drill_every.0)
    }

    /// The spare that the next drill tests.
    pub fn next_spare(&self, front: &Front) -> Option<NodeId> {
        let mut turns = (1..=self.modules).map(|offset| NodeId((front.last_drilled + offset) % self.modules));
        turns.find(|id| Some(*id) != front.active)
    }

    pub(super) fn plan_drill(&self, cx: &mut Cx<Self>) {
        if self.is_standby && self.drill != Drill::Off {
            cx.arm(Timer::Drill, self.drill_every);
        }
    }

    /// The front end tests the next spare, unless an outage or another drill is in progress.
    pub(super) fn begin_drill(&self, front: &mut Front, disk: &mut Disk, cx: &mut Cx<Self>) {
        self.plan_drill(cx);
        let (Some(active), Some(spare), None) = (self.route(front, cx), self.next_spare(front), front.drill) else {
            return;
        };
        let id = next_job(disk, cx);
        front.drill = Some((spare, id));
        front.last_drilled = spare.0;
        let switches = self.drill == Drill::Switch && !self.variants.has(Variant::UntestedStandby);
        cx.send(if switches { active } else { spare }, Message::Drill(spare, id));
        cx.arm(Timer::DrillEnd, self.takeover_max() + DEADLINE);
        cx.note(Note::Drills(spare));
    }

    /// A module plays its part in a drill. The active module ends its silence by itself, in case the front end fails.
    pub(super) fn on_drill(&self, module: &mut Module, spare: NodeId, id: u64, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::UntestedStandby) {
            cx.send(self.front(), Message::Alive(id));
        } else if spare == cx.me() {
            module.side_job = Some(id);
            cx.arm(Timer::SideStart, self.start);
        } else if module.state == State::Active {
            module.hides_from = Some(spare);
            cx.arm(Timer::DrillEnd, self.takeover_max() + DEADLINE);
        }
    }

    /// A spare does the job of a side drill. Its takeover remains untested.
    pub(super) fn work_aside(&self, module: &mut Module, cx: &mut Cx<Self>) {
        if let Some(id) = module.side_job.take()
            && cx.random().chance_ppm(self.start_ok_ppm)
        {
            module.has_worker = true;
            self.on_work(module, Job { id, poison: None }, cx);
        }
    }
}

impl Front {
    /// The tested spare gets its job once it is active. A takeover by another module cancels the drill.
    pub(super) fn continue_drill(&mut self, active: NodeId, cx: &mut Cx<Redundancy>) {
        self.drill.take_if(|(spare, _)| *spare != active);
        if let Some((_, id)) = self.drill {
            cx.send(active, Message::Work(Job { id, poison: None }));
        }
    }

    /// Records that a module has done a job.
    pub(super) fn credit(&mut self, from: NodeId, id: u64, cx: &mut Cx<Redundancy>) {
        let proved = &mut self.proved[from.index()];
        // A job's id is its time of issue, in microseconds.
        let issued_at = Micros(id);
        *proved = Some(issued_at).max(*proved);
        // The spare passes with the drill's own job, or with any later one.
        if self.drill.take_if(|(spare, drill_job)| *spare == from && id >= *drill_job).is_some() {
            cx.disarm(Timer::DrillEnd);
            cx.note(Note::Passed(from));
        }
    }

    /// The spare has delivered no result in time.
    pub(super) fn fail_drill(&mut self, cx: &mut Cx<Redundancy>) {
        if let Some((spare, _)) = self.drill {
            self.take_out(spare, cx);
        }
    }
}
