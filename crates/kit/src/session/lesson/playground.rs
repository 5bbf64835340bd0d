//! What a lesson declares for the tab *Play*: a prepared start, suggested acts, and a safeguard to switch off.
//!
//! The start and each suggestion (a button) are lists of [`Move`]s. An *offer* is a function that computes a move's
//! input from the world, such as "crash whichever node leads now".

use super::declarations::Offer;
use crate::Setting;
use core::hash::{BuildHasher, Hash};
use engine::i18n::{Lang, Text};
use engine::sim::{Micros, NodeId, Protocol, Record, RecordId, What, World};
use xxhash_rust::xxh64::{Xxh64Builder, xxh64};

/// The seed of every playground. The page never draws it at random, and a run with it earns no homework.
pub const PLAYGROUND_SEED: u64 = 1_000_000_000;

/// A part of the start or of a suggested act.
pub enum Move<P: Protocol> {
    /// Injects an input. The offer gives `None` where that makes no sense, as when there is no leader to crash.
    Do(Offer<P>),
    /// Lets so many milliseconds pass.
    WaitMs(u64),
    /// Waits until the offer finds its message in flight, then injects the fault. It must be its suggestion's only
    /// move.
    Catch(Offer<P>),
}

/// The switch of a playground.
pub struct Safeguard {
    pub(crate) labels: [Text; 2],
    pub(crate) settings: [&'static [Setting]; 2],
}

impl Safeguard {
    /// The label and the settings of each side. Those `with` the safeguard change the lesson's defaults, and those
    /// `without` it change these in turn. Both sides must have the same nodes.
    pub fn new(with: (Text, &'static [Setting]), without: (Text, &'static [Setting])) -> Self {
        Self { labels: [with.0, without.0], settings: [with.1, without.1] }
    }
}

/// A run since its start, or since a playground's.
pub struct Played<'a, P: Protocol> {
    /// The world at the prepared start.
    pub start: &'a World<P>,
    /// The world now.
    pub world: &'a World<P>,
    /// The records between the two, in order.
    pub records: Vec<&'a Record<P>>,
}

impl<'a, P: Protocol> Played<'a, P> {
    /// The notes in order, each with its record and its node.
    pub fn notes(&self) -> impl DoubleEndedIterator<Item = (&'a Record<P>, NodeId, &'a P::Note)> {
        self.records.iter().filter_map(|record| match &record.what {
            What::Noted { node, note } => Some((*record, *node, note)),
            _ => None,
        })
    }

    /// The ends of requests in order, each with its record and its client. A client that gave up has no reply.
    pub fn replies(&self) -> impl DoubleEndedIterator<Item = (&'a Record<P>, NodeId, Option<&'a P::Reply>)> {
        self.records.iter().filter_map(|record| match &record.what {
            What::Replied { node, reply, .. } => Some((*record, *node, reply.as_ref())),
            _ => None,
        })
    }

    /// The requests in the order in which they began.
    pub fn calls(&self) -> Vec<Call<'a, P>> {
        let mut calls: Vec<Call<P>> = Vec::new();
        for record in &self.records {
            match &record.what {
                What::Invoked { node, op, request } => {
                    calls.push(Call { client: *node, op: *op, request, began: record.id, reply: None, ended: None });
                }
                What::Replied { node, op, reply } => {
                    if let Some(call) = calls.iter_mut().rfind(|call| (call.client, call.op) == (*node, *op)) {
                        (call.reply, call.ended) = (reply.as_ref(), Some(record.id));
                    }
                }
                _ => {}
            }
        }
        calls
    }
}

/// A client's request, with its reply if it has one.
#[allow(missing_docs)]
pub struct Call<'a, P: Protocol> {
    pub client: NodeId,
    pub op: u64,
    pub request: &'a P::Request,
    pub began: RecordId,
    pub reply: Option<&'a P::Reply>,
    pub ended: Option<RecordId>,
}

impl<P: Protocol> Call<'_, P> {
    /// Whether it had ended when the other began.
    pub fn precedes(&self, other: &Self) -> bool {
        self.ended.is_some_and(|ended| ended < other.began)
    }
}

/// How one side of the switch came out, in a few words.
#[derive(Clone, PartialEq, Debug)]
pub struct Outcome {
    /// The text, such as "charged twice".
    pub words: String,
    /// `None` for a trade-off, and where there is nothing to judge.
    pub is_good: Option<bool>,
    /// The hash of what was given to [`Self::keyed`].
    key: Option<u64>,
}

impl Outcome {
    /// An outcome that is good, or bad.
    pub fn new(is_good: bool, words: String) -> Self {
        Self { words, is_good: Some(is_good), key: None }
    }

    /// An outcome that is neither.
    pub fn neutral(words: String) -> Self {
        Self { words, is_good: None, key: None }
    }

    /// For words with a count or a measurement that never comes to rest. The outcome then counts as unchanged while
    /// this key and `is_good` stay the same. Without a key, any change of the words is a change.
    pub fn keyed(self, key: impl Hash) -> Self {
        Self { key: Some(Xxh64Builder::new(0).hash_one(key)), ..self }
    }

    /// What has to stay the same for the outcome to be final.
    pub(crate) fn verdict(&self) -> (u64, Option<bool>) {
        (self.key.unwrap_or_else(|| xxh64(self.words.as_bytes(), 0)), self.is_good)
    }
}

/// A sentence of a playground's explanation.
pub struct Sentence {
    pub(crate) record: RecordId,
    pub(crate) at: Micros,
    pub(crate) node: NodeId,
    pub(crate) words: String,
}

impl Sentence {
    /// Tells the event of a record. Its number is pinned to the node.
    pub fn new<P: Protocol>(record: &Record<P>, node: NodeId, words: String) -> Self {
        Self { record: record.id, at: record.at, node, words }
    }
}

/// A lesson's main property in at most 15 plain words: see [`crate::session::Claims::PROMISES`].
#[derive(Debug)]
pub struct Promise {
    /// The id of an *always* property.
    pub property: &'static str,
    /// A sentence that is true whenever that property holds.
    pub words: Text,
}

impl Promise {
    /// The promise of a property, in English and in Chinese.
    pub const fn new(property: &'static str, en: &'static str, zh: &'static str) -> Self {
        let words = Text::new(en, zh);
        Self { property, words }
    }
}

/// The start or a suggestion, without the protocol's types.
#[derive(Default)]
pub(crate) struct Moves {
    /// For each input: its delay from the first move, and its index in `Playground::offers`.
    pub inputs: Vec<(Micros, usize)>,
    /// The sum of all waits.
    pub span: Micros,
    /// Whether the move is a `Move::Catch`.
    pub catches: bool,
}

pub(crate) struct Suggestion {
    pub label: Text,
    pub moves: Moves,
    pub is_optional: bool,
    /// Whether pressing it rewinds to before the earlier suggestions.
    pub starts_over: bool,
}

/// A playground without the protocol's types.
pub(crate) struct Plan {
    pub safeguard: Safeguard,
    /// `None` if the playground answers the lesson's main question.
    pub question: Option<Text>,
    pub scene: Text,
    pub start: Moves,
    pub suggestions: Vec<Suggestion>,
    pub settles_in: Micros,
}

type ReadRun<P, T> = fn(&Played<'_, P>, Lang) -> T;

/// An experiment that answers a lesson's question: see [`crate::session::Teaching::playground`].
///
/// The run stands still at the start and between suggestions, so their waits alone decide the timing, unless the
/// learner plays on by hand.
pub struct Playground<P: Protocol> {
    pub(crate) plan: Plan,
    pub(crate) offers: Vec<Offer<P>>,
    pub(crate) outcome: ReadRun<P, Outcome>,
    pub(crate) explain: ReadRun<P, Vec<Sentence>>,
}

impl<P: Protocol> Playground<P> {
    /// The `outcome` must be true at any moment, after any acts of the learner's. Until `settles_in` after the last input,
    /// and for as long as it will still change, the page adds “so far” to it, and shows it as neither good nor bad.
    ///
    /// `explain` gives at most three sentences on what has happened so far. It is asked only while all acts are
    /// suggested ones, each done once, in any order. Other acts are narrated as in free play.
    pub fn new(
        safeguard: Safeguard,
        settles_in: Micros,
        outcome: ReadRun<P, Outcome>,
        explain: ReadRun<P, Vec<Sentence>>,
    ) -> Self {
        let plan = Plan {
            safeguard,
            question: None,
            scene: Text::new("", ""),
            start: Moves::default(),
            suggestions: Vec::new(),
            settles_in,
        };
        Self { plan, offers: Vec::new(), outcome, explain }
    }

    /// Makes it the playground of a later story, which has a question of its own. Its settings include that story's.
    pub fn asks(mut self, question: Text) -> Self {
        self.plan.question = Some(question);
        self
    }

    /// The moves from time zero that prepare the run, and a sentence or two on how things stand then.
    pub fn start(mut self, scene: Text, moves: &[Move<P>]) -> Self {
        (self.plan.scene, self.plan.start) = (scene, self.schedule(moves));
        self
    }

    /// Adds a button, of three at most. Its moves begin with an input, and end with the wait for what that causes.
    pub fn suggest(self, label: Text, moves: &[Move<P>]) -> Self {
        self.with_button(label, moves, false)
    }

    /// Adds an optional last button. The outcomes are compared without waiting for it to be pressed.
    pub fn offer(self, label: Text, moves: &[Move<P>]) -> Self {
        self.with_button(label, moves, true)
    }

    /// Adds a button after all others, for another way to begin. If others were pressed, it starts a branch before them.
    pub fn alternative(mut self, label: Text, moves: &[Move<P>]) -> Self {
        let moves = self.schedule(moves);
        self.plan.suggestions.push(Suggestion { label, moves, is_optional: true, starts_over: true });
        self
    }

    fn with_button(mut self, label: Text, moves: &[Move<P>], is_optional: bool) -> Self {
        let moves = self.schedule(moves);
        self.plan.suggestions.push(Suggestion { label, moves, is_optional, starts_over: false });
        self
    }

    fn schedule(&mut self, moves: &[Move<P>]) -> Moves {
        let mut schedule = Moves::default();
        for next_move in moves {
            match next_move {
                Move::WaitMs(ms) => schedule.span += Micros::from_ms(*ms),
                Move::Do(offer) | Move::Catch(offer) => {
                    schedule.catches = matches!(next_move, Move::Catch(_));
                    schedule.inputs.push((schedule.span, self.offers.len()));
                    self.offers.push(*offer);
                }
            }
        }
        schedule
    }
}

#[test]
fn an_outcome_changes_with_its_values_but_not_with_the_counts_beside_a_key() {
    let outcome = |is_good, words: &str| Outcome::new(is_good, words.to_owned());
    assert_ne!(outcome(true, "all decide 0").verdict(), outcome(true, "all decide 1").verdict());
    let counted = |is_good, words, key| outcome(is_good, words).keyed(key).verdict();
    assert_eq!(counted(false, "2 failed", 0), counted(false, "3 failed", 0));
    assert_ne!(counted(false, "2 failed", 0), counted(false, "2 failed", 1));
    assert_ne!(counted(false, "2 failed", 0), counted(true, "2 failed", 0));
}
