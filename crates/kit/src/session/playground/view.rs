//! What the page shows of a playground, as plain data.
//!
//! A *suggestion* is a button with prepared acts. One that is *armed* waits for a message. The *horizon* is the time by
//! which the last act should have had its effects. Each side's one-line *outcome* is final then, or when it settles.

use super::answer::AnswerView;
use super::player::Player;
use super::settling::OutcomesAhead;
use super::setup::Side;
use crate::session::api::views::PropertyView;
use crate::session::lesson::playground::{Outcome, Sentence};
use crate::session::narration::report::{Consequence, Report};
use crate::session::run::session::Session;
use engine::checks::{Kind, Verdict};
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, Micros, NodeId};

/// A suggested act.
#[derive(Clone, PartialEq, Debug)]
pub struct SuggestionView {
    /// Its words.
    pub label: String,
    /// Whether it was pressed.
    pub is_done: bool,
    /// Whether it can be pressed now.
    pub is_possible: bool,
    /// Whether pressing it rewinds to before the earlier suggestions.
    pub starts_over: bool,
}

/// A playground at one moment. Of each pair, the first is with the safeguard.
#[derive(Clone, PartialEq, Debug)]
pub struct PlaygroundView {
    /// Its question, unless that is the lesson's.
    pub question: Option<String>,
    /// How things stand at the start.
    pub scene: String,
    /// The suggested acts.
    pub suggestions: Vec<SuggestionView>,
    /// The index of the suggestion to press next.
    pub next: Option<usize>,
    /// The index of a suggestion that makes a request, offered if the run is idle after the learner's own acts.
    pub starter: Option<usize>,
    /// The sender and the receiver of a message that a suggestion waits for, and what it will do to that.
    pub awaited: Option<(NodeId, NodeId, MessageFault)>,
    /// The labels of the switch.
    pub sides: [String; 2],
    /// The side that is shown.
    pub side: usize,
    /// How both sides stand, from the first act on.
    pub outcomes: Option<[Outcome; 2]>,
    /// Whether the run has reached the horizon, and the outcomes stay as they are. Otherwise they hold only so far.
    pub is_settled: bool,
    /// What becomes of the outcomes. `None` while that is being computed, or a press has further inputs to come.
    pub ahead: Option<OutcomesAhead>,
    /// Whether the run has shown what the last press causes.
    pub is_resting: bool,
    /// The moment of the outcomes, if the run has become too long for that to be the present.
    pub compared_at: Option<Micros>,
    /// What had been shown before an optional act, once the run has come to that act.
    pub answer: Option<AnswerView>,
    /// The time by which the last act has had its consequences.
    pub horizon: Option<Micros>,
    /// A side, and the titles of the acts that have no counterpart there.
    pub missing: (usize, Vec<String>),
    /// Whether there is anything to undo.
    pub has_acts: bool,
    /// Whether the learner has done more than was suggested.
    pub has_own_acts: bool,
}

/// The guarantee that the page shows while the learner plays, with its verdict.
#[derive(Clone, PartialEq, Debug)]
pub struct PromiseView {
    /// Its sentence.
    pub words: String,
    /// `None` if the run's settings do not make this promise.
    pub verdict: Option<Verdict>,
}

/// The lesson's main guarantee, or a broken property if the main one is not. In a playground, the side with the
/// safeguard decides which is the main one.
pub fn promise(run: &Session, player: Option<&Player>, lang: Lang) -> Option<PromiseView> {
    let (promises, properties) = (run.state.world.promises(), run.properties());
    let safeguarded = player.map(|player| player.setup.starts[Side::With].properties());
    let candidates = safeguarded.as_ref().unwrap_or(&properties);
    let promised = promises.iter().find_map(|promise| candidates.iter().find(|it| it.id == promise.property));
    let main = promised.or(candidates.iter().find(|it| it.kind == Kind::Always))?;
    let broken = properties.iter().enumerate().filter(|(index, _)| run.broken_at(*index).is_some());
    // `false` sorts first, so a violation is preferred to a promise that was not claimed, and then the main property.
    let order = |it: &&PropertyView| (!matches!(it.verdict, Verdict::Violated(..)), it.id != main.id);
    let shown = broken.map(|(_, it)| it).min_by_key(order).unwrap_or(main);
    let plain_wording = promises.iter().find(|it| it.property == shown.id);
    let in_this_run = properties.iter().find(|it| it.id == shown.id);
    Some(PromiseView {
        words: plain_wording.map_or(&shown.claim, |it| &it.words).get(lang).to_owned(),
        verdict: in_this_run.map(|it| it.verdict.clone()),
    })
}

impl Player {
    /// The playground as it stands.
    pub fn view(&self, run: &Session, lang: Lang) -> PlaygroundView {
        let (plan, comparison) = (self.setup.plan(), self.comparison.as_ref());
        let indexes = 0..plan.suggestions.len();
        let suggestions: Vec<_> = indexes.map(|it| self.suggestion(run, it, lang)).collect();
        let pressed = self.acts.last_press(&self.setup).map(|it| it.suggestion);
        let armed = self.agenda.armed.filter(|_| self.agenda.is_armed_last);
        let after_last_press = armed.or(pressed).map_or(0, |last| last + 1);
        let is_due = |it: &usize| suggestions[*it].is_possible && !plan.suggestions[*it].is_optional;
        let (snapshot, horizon) =
            (comparison.and_then(|it| it.snapshot.as_ref()), self.rest_and_horizon.map(|(_, at)| at));
        let ahead = comparison.zip(horizon).filter(|_| self.agenda.planned.is_empty());
        let ahead = ahead.and_then(|(it, horizon)| it.ahead(&self.setup, (self.side, run), horizon));
        let is_settled = snapshot.is_some_and(|snapshot| {
            let has_settled = matches!(ahead, Some(OutcomesAhead::Settle { at, .. }) if at <= snapshot.at);
            has_settled || snapshot.is_at_limit && self.agenda.planned.is_empty()
        });
        let missing = comparison
            .map(|it| &it.missing)
            .map(|(side, titles)| (*side as usize, titles.iter().map(|it| it.get(lang).to_owned()).collect()));
        PlaygroundView {
            question: plan.question.as_ref().map(|it| it.get(lang).to_owned()),
            scene: plan.scene.get(lang).to_owned(),
            next: (after_last_press..suggestions.len()).find(is_due),
            starter: self.starter(run, &suggestions),
            awaited: self.agenda.awaited(&self.setup),
            suggestions,
            sides: [0, 1].map(|side| plan.safeguard.labels[side].get(lang).to_owned()),
            side: self.side as usize,
            outcomes: comparison.and_then(|it| it.outcomes(&self.setup, (self.side, run), is_settled, lang)),
            is_settled,
            ahead,
            is_resting: !self.will_rest && self.acts.are_as_suggested(),
            compared_at: snapshot.filter(|it| it.is_at_limit).map(|it| it.at),
            answer: self.answer(run, lang),
            horizon,
            missing: missing.unwrap_or_default(),
            has_acts: !self.acts.all.is_empty() || self.agenda.armed.is_some(),
            has_own_acts: !self.acts.are_as_suggested(),
        }
    }

    /// See [`PlaygroundView::starter`]. A suggestion that has not been pressed is preferred.
    fn starter(&self, run: &Session, views: &[SuggestionView]) -> Option<usize> {
        let is_idle = run.next_at().is_none() && !self.acts.are_as_suggested();
        let makes_request = |index: &usize| {
            let suggestion = &self.setup.plan().suggestions[*index];
            let first =
                suggestion.moves.inputs.first().and_then(|(_, offer)| self.setup.playground.input(*offer, &run.state));
            !suggestion.is_optional && matches!(first, Some(Input::Request(..)))
        };
        (0..views.len())
            .filter(|it| is_idle && views[*it].is_possible)
            .filter(makes_request)
            .min_by_key(|it| views[*it].is_done)
    }

    fn suggestion(&self, run: &Session, index: usize, lang: Lang) -> SuggestionView {
        let suggestion = &self.setup.plan().suggestions[index];
        let is_armed = self.agenda.armed == Some(index);
        let is_done = is_armed || self.acts.presses.iter().any(|it| it.suggestion == index);
        let is_accepted = |(_, offer): &(Micros, usize)| {
            let input = self.setup.playground.input(*offer, &run.state);
            input.is_some_and(|input| run.check(&input).is_ok())
        };
        SuggestionView {
            label: suggestion.label.get(lang).to_owned(),
            is_done,
            starts_over: suggestion.starts_over,
            is_possible: match self.is_busy(run) {
                // A double click does not press twice.
                _ if is_armed || is_done && self.will_rest => false,
                // A new press first finishes the current one, so the present world says nothing about it.
                true => true,
                false => suggestion.moves.catches || suggestion.moves.inputs.first().is_some_and(is_accepted),
            },
        }
    }

    /// The time up to which the run is explained, if the lesson explains it.
    fn explained_until(&self, run: &Session) -> Option<Micros> {
        let (_, horizon) = self.rest_and_horizon.filter(|_| self.acts.are_as_suggested())?;
        // While a press or a replay plays, sentences appear as their events happen. Afterwards a rewind keeps them all.
        Some(match self.will_rest {
            true => run.now.max(self.setup.starts[self.side].state.at.now),
            false => horizon.min(run.branch().known_until),
        })
    }

    fn answer(&self, run: &Session, lang: Lang) -> Option<AnswerView> {
        let answer = self.answer.as_ref().filter(|it| Some(it.at) < self.explained_until(run))?;
        Some(answer.view(self.side, lang))
    }

    /// What followed, in the lesson's own sentences, without those of [`PlaygroundView::answer`]. `None` where the acts are
    /// to be narrated as in free play.
    pub fn explanation(&self, run: &Session, lang: Lang) -> Option<Report> {
        let start = &self.setup.starts[self.side].state;
        let state = run.state_at(self.explained_until(run)?);
        let mut consequences = in_order(self.setup.playground.explain([start, &state], run.trace(), lang));
        if let Some((answer, view)) = self.answer.as_ref().zip(self.answer(run, lang)) {
            consequences.retain(|it| it.at > answer.at || !view.sentences.contains(&it.sentence));
        }
        // A report without sentences is shown only while playback may still add some.
        let first = &self.acts.all.first().filter(|_| self.will_rest || !consequences.is_empty())?.entry;
        Some(Report::explained(run, first, consequences, lang))
    }
}

/// A lesson's sentences in the order of their times.
pub(super) fn in_order(sentences: Vec<Sentence>) -> Vec<Consequence> {
    let mut consequences: Vec<Consequence> = Vec::new();
    for Sentence { record, at, node, words } in sentences {
        let consequence = Consequence { at, node: Some(node), record: Some(record), sentence: words };
        consequences.insert(consequences.partition_point(|it| it.at <= at), consequence);
    }
    consequences
}
