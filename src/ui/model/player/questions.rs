//! The questions that ask the learner to predict what happens next.
//!
//! In a story, a question pauses the run. In free play the run goes on, and the question becomes an optional *guess*.

use crate::session::{PredictionView, Session};
use crate::sim::Micros;

/// An out-of-range option index. Answering with it reveals the right answer without choosing an option.
pub const NO_OPTION: usize = usize::MAX;

struct Guess {
    question: PredictionView,
    /// A copy of the run at the question's moment, which computes the right answer.
    run: Box<Session>,
}

#[derive(Default)]
pub struct Questions {
    are_enabled: bool,
    /// Whether the pending question is on the screen. It stays hidden while the learner reads the story's card.
    is_shown: bool,
    guess: Option<Guess>,
}

impl Questions {
    pub fn are_enabled(&self) -> bool {
        self.are_enabled
    }

    pub fn is_shown(&self) -> bool {
        self.is_shown
    }

    pub fn guess(&self) -> Option<&PredictionView> {
        self.guess.as_ref().map(|guess| &guess.question)
    }

    pub fn enable(&mut self, are_enabled: bool) {
        self.are_enabled = are_enabled;
    }

    pub fn show(&mut self, is_shown: bool) {
        self.is_shown = is_shown;
    }

    /// Turns the run's pending question, if it has one, into a guess.
    pub fn make_optional(&mut self, run: &mut Session) {
        if let Some(question) = run.prediction() {
            self.guess = self.are_enabled.then(|| Guess { question, run: Box::new(run.fork()) });
            run.pass_question();
        }
    }

    /// Answers the guess. Returns false if there is no unanswered guess, or `option` is out of range.
    pub fn answer_guess(&mut self, option: usize) -> bool {
        let Some(Guess { question, run }) = &mut self.guess else { return false };
        let is_valid = question.answer.is_none() && option < question.options.len();
        if is_valid {
            question.answer = run.answer(option);
        }
        is_valid
    }

    pub fn drop_guess(&mut self) {
        self.guess = None;
    }

    /// Whether a sentence about an event at this time could give away the answer to the guess.
    pub fn is_guess_spoiled_by(&self, event_at: Micros) -> bool {
        self.guess.as_ref().is_some_and(|guess| guess.question.answer.is_none() && event_at > guess.run.status().now)
    }
}
