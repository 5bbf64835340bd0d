//! Plays a story at once, as *Continue* would, and stops at each card and each question.

use crate::session::{Drive, Driven, Session};

/// A frame of the walk, in microseconds of real time. A message is on the stage for eight of them, so the story's acts
/// still catch it.
const FRAME_US: u64 = 100_000;
/// Two minutes of frames. No press of *Continue* takes a quarter of that.
const FRAMES_MAX: usize = 1_200;

/// What stands for the id of any story's last card.
pub const LAST_CARD: &str = "last";

/// Where the walk has stopped.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Stop {
    /// At the card at this place in the story.
    Card(usize),
    /// At a question, which the next call passes.
    Question,
}

/// The state of a walk through one run.
#[derive(Default)]
pub struct Walk {
    drive: Option<Drive>,
    /// How many cards are behind.
    cards: usize,
    is_at_question: bool,
}

impl Walk {
    /// Goes to the next stop. `None` at the story's end, and where the story cannot go on.
    pub fn next(&mut self, run: &mut dyn Session) -> Option<Stop> {
        if core::mem::take(&mut self.is_at_question) {
            run.pass_question();
        }
        for _ in 0..FRAMES_MAX {
            if let Some(ahead) = run.story().iter().skip(self.cards).position(|card| card.reached.is_some()) {
                (self.cards, self.drive) = (self.cards + ahead + 1, None);
                return Some(Stop::Card(self.cards - 1));
            }
            if run.question_waits() {
                self.is_at_question = true;
                return Some(Stop::Question);
            }
            let drive = self.drive.take().or_else(|| Drive::begin(run))?;
            if matches!(self.drive.insert(drive).frame(run, FRAME_US), Driven::Stuck | Driven::Limit) {
                return None;
            }
        }
        None
    }
}

/// The place of the card with this id in a run's story.
pub fn place_of(run: &dyn Session, card: &str) -> Option<usize> {
    run.story().iter().rposition(|it| it.id == card || card == LAST_CARD)
}

/// Plays a new run up to the card with this id. It stays at its start if its story has no such card.
pub fn walk_to(run: &mut dyn Session, card: &str) {
    if let Some(place) = place_of(run, card) {
        let mut walk = Walk::default();
        while walk.next(run).is_some_and(|stop| stop != Stop::Card(place)) {}
    }
}

#[cfg(all(test, not(feature = "split")))]
mod tests {
    use super::*;
    use crate::lessons::find;

    fn at(card: &str) -> Box<dyn Session> {
        let retry = find("retry").unwrap();
        let mut run = (retry.open)(retry.first_params(), 1).unwrap();
        walk_to(&mut *run, card);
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
