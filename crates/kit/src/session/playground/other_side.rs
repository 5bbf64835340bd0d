//! Replays the learner's acts on the side of the playground that is not shown.

use super::acts::Acts;
use super::setup::{Setup, Side};
use crate::session::run::mirror::Mirror;
use crate::session::run::session::Session;
use engine::sim::{Input, Micros};

pub(super) struct OtherSide {
    pub run: Session,
    pub mirror: Mirror,
    /// For each suggested act, the index of the lesson's function (offer) that computed it.
    offers: Vec<Option<usize>>,
}

impl OtherSide {
    /// Prepares to replay the acts of `shown`, which is the run of `side`, on the opposite side.
    pub fn new(setup: &Setup, side: Side, shown: &Session, acts: &Acts) -> Self {
        let run = setup.starts[side.other()].fork();
        let entries: Vec<_> = acts.all.iter().map(|act| (&act.entry, act.precedes_event)).collect();
        let mirror = Mirror::new(shown, &entries, (setup.starts[side].state.at.steps, run.state.at.steps));
        Self { run, mirror, offers: acts.all.iter().map(|act| Some(act.part_of?.1)).collect() }
    }

    /// Plays on to a time, until that is done or it is `time_to_stop`. Returns whether it is done.
    pub fn work(&mut self, setup: &Setup, until: Micros, time_to_stop: &dyn Fn() -> bool) -> bool {
        // A suggested act is computed again from this side's world, so that "the leader" is this side's leader.
        let translate = |index: usize, input, run: &Session| match (self.offers[index], &input) {
            (None, _) | (_, Input::Message(..)) => Some(input),
            (Some(offer), _) => setup.playground.input(offer, &run.state),
        };
        while !time_to_stop() {
            if !self.mirror.step(&mut self.run, until, &translate) {
                self.run.wait_until(until.max(self.run.now));
                return true;
            }
        }
        false
    }
}
