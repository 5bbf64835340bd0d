//! Plays a story at once, as *Continue* would, and stops at each card and each question.

use crate::session::{Drive, Driven, Session};

/// A frame of the walk, in microseconds of real time. A message is on the stage for eight of them, so the story's acts
/// still catch it.
const FRAME_US: u64 = 100_000;
/// Two minutes' worth. No press of *Continue* takes a quarter of that.
const FRAMES_MAX: usize = 2_400;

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
    /// Whether the last frame was one for the story's act.
    has_acted: bool,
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
            if matches!(self.frame(run)?, Driven::Stuck | Driven::Limit) {
                return None;
            }
        }
        None
    }

    /// Frames take turns. In one no time passes, and the story acts; in the other the run goes on. The first has questions off,
    /// or the drive would look far ahead for one after each act, which would take most of the walk's time.
    fn frame(&mut self, run: &mut dyn Session) -> Option<Driven> {
        self.has_acted = !self.has_acted || self.drive.is_none();
        run.set_questions(!self.has_acted);
        let (drive, next) = (self.drive.take().or_else(|| Drive::begin_unwatched(run)), run.status().step + 1);
        let driven = drive.map(|drive| self.drive.insert(drive).frame(run, if self.has_acted { 0 } else { FRAME_US }));
        run.set_questions(true);
        // What followed the act in the same instant may have passed a question by.
        if self.has_acted && run.status().step > next {
            run.seek(next);
        }
        driven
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
