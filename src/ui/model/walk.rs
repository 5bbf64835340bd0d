//! Fast-forwards a story without drawing it, and stops at each card and each question.
//!
//! It feeds simulated frames to a `Drive`, which is what *Continue* uses to perform the story's acts and reach the next
//! card.

use crate::session::{Drive, Driven, Session};

/// A frame of the walk, in microseconds of real time. A message is on the stage for eight of them, so the story's acts
/// still catch it.
const FRAME_US: u64 = 100_000;
/// The most frames between two stops: two minutes of playback, which is over four times what any card takes.
const FRAMES_MAX: usize = 2_400;

/// An alias for the id of any story's last card.
pub const LAST_CARD: &str = "last";

/// Where the walk has stopped.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Stop {
    /// At the card with this index.
    Card(usize),
    /// At a question, which the next call passes.
    Question,
}

/// The state of a walk through one run.
#[derive(Default)]
pub struct Walk {
    drive: Option<Drive>,
    /// How many cards the walk has passed.
    cards_passed: usize,
    is_at_question: bool,
    /// Whether the latest frame was an act frame: see [`Self::frame`].
    is_act_frame: bool,
}

impl Walk {
    /// Goes to the next stop. `None` at the story's end, and where the story cannot go on.
    pub fn next(&mut self, run: &mut Session) -> Option<Stop> {
        if core::mem::take(&mut self.is_at_question) {
            run.pass_question();
        }
        for _ in 0..FRAMES_MAX {
            if let Some(ahead) = run.story().iter().skip(self.cards_passed).position(|card| card.reached.is_some()) {
                let index = self.cards_passed + ahead;
                self.cards_passed = index + 1;
                self.drive = None;
                return Some(Stop::Card(index));
            }
            if run.question_waits() {
                self.is_at_question = true;
                return Some(Stop::Question);
            }
            if matches!(self.frame(run)?, Driven::Stuck | Driven::Limit) {
                return None;
            }
        }
        None
    }

    /// Plays one frame. Two kinds alternate: in an *act frame* no time passes and the story acts, and in the other the
    /// run advances. Questions are off in an act frame, or the drive would search far ahead for one after each act,
    /// which is slow.
    fn frame(&mut self, run: &mut Session) -> Option<Driven> {
        // A new drive always begins with an act frame.
        self.is_act_frame = !self.is_act_frame || self.drive.is_none();
        run.set_questions(!self.is_act_frame);
        let drive = self.drive.take().or_else(|| Drive::begin_unwatched(run));
        let step_after_act = run.status().step + 1;
        let elapsed_us = if self.is_act_frame { 0 } else { FRAME_US };
        let driven = drive.map(|drive| self.drive.insert(drive).frame(run, elapsed_us));
        run.set_questions(true);
        // Steps after the act ran with questions off and may have skipped one, so rewind to just after the act.
        if self.is_act_frame && run.status().step > step_after_act {
            run.seek(step_after_act);
        }
        driven
    }
}

/// The index of the card with this id in a run's story.
pub fn place_of(run: &Session, card: &str) -> Option<usize> {
    // `LAST_CARD` matches every card, and the search begins at the end.
    run.story().iter().rposition(|it| it.id == card || card == LAST_CARD)
}

/// Plays a new run up to the card with this id. It stays at its start if its story has no such card.
pub fn walk_to(run: &mut Session, card: &str) {
    if let Some(index) = place_of(run, card) {
        let mut walk = Walk::default();
        while walk.next(run).is_some_and(|stop| stop != Stop::Card(index)) {}
    }
}

#[cfg(all(test, not(feature = "split")))]
mod tests {
    use super::*;
    use crate::lessons::find;

    fn at(card: &str) -> Box<Session> {
        let retry = find("retry").unwrap();
        let mut run = (retry.open)(retry.first_params(), 1).unwrap();
        walk_to(&mut run, card);
        run
    }

    #[test]
    fn a_run_is_played_to_the_very_moment_of_a_card() {
        let run = at("lost-reply");
        let (story, status) = (run.story(), run.status());
        let last = story.iter().rfind(|card| card.reached.is_some()).unwrap();
        assert_eq!((last.id, last.reached), ("lost-reply", Some((status.step, status.now))));
        assert_eq!(run.script().0.iter().filter(|act| act.input.is_fault()).count(), 2);
    }

    #[test]
    fn an_unknown_card_leaves_the_run_at_its_start() {
        assert_eq!(at("no-such-card").status().now, crate::sim::Micros::ZERO);
    }
}
