//! Looks ahead on a clone of the run, so that a story can go slowly while a message is on its way, and quickly while
//! only timers and heartbeats are pending.

use super::session::Session;
use crate::session::api::limits::WORK_STRIDE;
use crate::session::api::views::Ahead;
use engine::sim::Input;

/// Once the story has an act to perform, its card is unlikely to be reached without that act. A lookahead, which does
/// not perform it, gives up after this many further steps.
const STEPS_WITH_ACT_MAX: u32 = 2_000;

impl Session {
    /// `STEPS_WITH_ACT_MAX`, or no limit if the story fast-forwards to the next card, which may be far ahead.
    fn steps_with_act_max(&self) -> u32 {
        let next = self.state.world.story_step(self.state.at.story.len());
        match next.is_some_and(|next| next.skims) {
            true => u32::MAX,
            false => STEPS_WITH_ACT_MAX,
        }
    }

    /// Whether a question comes up before the story's next step, if nothing is done.
    pub(crate) fn look_for_question(&self, steps_max: u32) -> bool {
        // `asked` has an entry for each question, which is `None` until it comes up. `story` has one for each card
        // so far.
        let start = &self.state.at;
        if !self.questions || !start.asked.contains(&None) {
            return false;
        }
        let (mut state, mut steps_with_act_left) = (self.state.unmonitored(), self.steps_with_act_max());
        let mut has_act = false;
        for _ in 0..steps_max {
            let goes_on = state.work() <= self.state.work() + WORK_STRIDE && state.step(&self.branch().script);
            has_act = has_act || state.world.story_act(start.story.len()).is_some();
            if has_act {
                steps_with_act_left -= 1;
            }
            if !goes_on || steps_with_act_left == 0 || state.at.story.len() > start.story.len() {
                break;
            }
            if state.at.asked != start.asked {
                return true;
            }
        }
        false
    }

    /// Looks ahead on a clone, for at most `steps_max` steps, assuming no intervention. The story does not repeat an
    /// act that it has already `done` for its next step.
    pub fn ahead(&self, done: Option<&Input>, steps_max: u32) -> Ahead {
        let (mut state, mut steps_with_act_left) = (self.state.unmonitored(), self.steps_with_act_max());
        let next_card = state.at.story.len();
        let mut ahead = Ahead { from: self.now, ..Ahead::default() };
        for _ in 0..steps_max {
            if ahead.act.is_some() {
                steps_with_act_left -= 1;
            }
            if steps_with_act_left == 0 || state.work() > self.state.work() + WORK_STRIDE {
                break;
            }
            if !state.step(&self.branch().script) {
                break;
            }
            let at = state.at.now;
            if state.world.sent_notable_message() {
                ahead.message.get_or_insert(at);
            }
            if state.at.story.len() > next_card {
                ahead.story = Some(at);
                break;
            }
            let offered = state.world.story_act(next_card);
            if offered.is_some() && offered.as_ref() != done {
                ahead.act.get_or_insert(at);
            }
        }
        ahead
    }
}
