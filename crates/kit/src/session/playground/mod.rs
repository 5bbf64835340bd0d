//! Playgrounds: a prepared start, suggested acts, and a switch that plays the learner's acts without a safeguard.
//!
//! A playground's run is an ordinary run with ordinary inputs. Which suggestions were pressed is read from its script,
//! so it survives seeking, branching, a reload and a link.

mod acts;
mod agenda;
mod answer;
mod comparison;
mod other_side;
mod outcomes;
mod player;
mod settling;
mod setup;
mod view;

pub use crate::session::lesson::playground::{
    Move, Outcome, PLAYGROUND_SEED, Played, Playground, Promise, Safeguard, Sentence,
};
pub use {
    answer::AnswerView,
    player::{Player, Tick},
    settling::OutcomesAhead,
    view::{PlaygroundView, PromiseView, SuggestionView, promise},
};
