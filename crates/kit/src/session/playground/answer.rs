//! A snapshot of a playground's result after its required suggestions. The page keeps showing it when the learner goes
//! on with an optional one.

use super::acts::Acts;
use super::other_side::OtherSide;
use super::setup::{Setup, Side};
use super::view::in_order;
use crate::session::lesson::playground::Outcome;
use crate::session::run::session::Session;
use engine::i18n::Lang;
use engine::sim::Micros;

/// What the experiment had shown just before the optional act.
#[derive(Clone, PartialEq, Debug)]
pub struct AnswerView {
    /// The sentences of the side that is shown.
    pub sentences: Vec<String>,
    /// The outcomes of both sides.
    pub outcomes: [Outcome; 2],
    /// The index of the optional suggestion that was pressed next.
    pub next: usize,
}

pub(super) struct Answer {
    /// The last moment before the optional act.
    pub at: Micros,
    next: usize,
    /// The sentences and the outcome, indexed by side and then by language.
    sides: [[(Vec<String>, Outcome); 2]; 2],
}

impl Answer {
    /// `None` until an optional suggestion follows the result. Reuses `cached` if it is for the same press.
    pub fn of(setup: &Setup, (side, run): (Side, &Session), acts: &Acts, cached: Option<Self>) -> Option<Self> {
        let press = acts.press_after_outcomes(setup)?;
        let at = press.at - Micros(1);
        if let Some(cached) = cached.filter(|it| (it.at, it.next) == (at, press.suggestion)) {
            return Some(cached);
        }
        let mut other = OtherSide::new(setup, side, run, acts);
        other.work(setup, at, &|| false);
        let sides = Side::BOTH.map(|wanted| {
            let run = if wanted == side { run } else { &other.run };
            let states = [&setup.starts[wanted].state, &run.state_at(at)];
            Lang::ALL.map(|lang| {
                let consequences = in_order(setup.playground.explain(states, run.trace(), lang));
                let sentences = consequences.into_iter().map(|it| it.sentence).collect();
                (sentences, setup.playground.outcome(states, run.trace(), lang))
            })
        });
        Some(Self { at, next: press.suggestion, sides })
    }

    pub fn view(&self, side: Side, lang: Lang) -> AnswerView {
        let result = |side: Side| &self.sides[side][usize::from(lang == Lang::Zh)];
        AnswerView {
            sentences: result(side).0.clone(),
            outcomes: Side::BOTH.map(|it| result(it).1.clone()),
            next: self.next,
        }
    }
}
