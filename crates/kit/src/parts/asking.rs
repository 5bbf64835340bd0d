//! Builds the questions that learners are asked, and the requests that clients can send.

use crate::session::Prediction;
use core::marker::PhantomData;
use engine::i18n::{Lang, Text};
use engine::sim::{Micros, NodeId, Protocol, Record, World};

/// Builds a [`Prediction`]. Each method is required, in this order; `Parts` holds what has been given so far.
///
/// ```text
/// Question::<Shop>::new("recovers")
///     .asked_when(cache_is_back)
///     .options(no_or_yes)
///     .answer(|world, _| has_recovered(world).then_some(YES))
///     .within(Micros::from_s(10))
///     .otherwise(NO)
/// ```
#[must_use]
pub struct Question<P, Parts = ()> {
    id: &'static str,
    parts: Parts,
    protocol: PhantomData<P>,
}

type When<P> = fn(&World<P>, &[Record<P>]) -> bool;
type Options<P> = fn(&World<P>) -> Vec<Text>;
type Answer<P> = fn(&World<P>, &[Record<P>]) -> Option<usize>;
type Answerable<P> = (When<P>, Options<P>, Answer<P>);

impl<P: Protocol> Question<P> {
    /// A question whose text is in the lesson's prose under `predict.<id>`.
    pub fn new(id: &'static str) -> Self {
        Self { id, parts: (), protocol: PhantomData }
    }

    /// The question is asked after a step for which this holds.
    pub fn asked_when(self, when: When<P>) -> Question<P, (When<P>,)> {
        Question { id: self.id, parts: (when,), protocol: PhantomData }
    }
}

impl<P: Protocol> Question<P, (When<P>,)> {
    /// What the learner can choose from, in the world in which the question is asked.
    pub fn options(self, options: Options<P>) -> Question<P, (When<P>, Options<P>)> {
        let (when,) = self.parts;
        Question { id: self.id, parts: (when, options), protocol: PhantomData }
    }
}

impl<P: Protocol> Question<P, (When<P>, Options<P>)> {
    /// The index of the option that has come true, or `None` while that is open. It is computed after each step of a
    /// copy of the world, which runs ahead without further faults.
    pub fn answer(self, decided: Answer<P>) -> Question<P, Answerable<P>> {
        let (when, options) = self.parts;
        Question { id: self.id, parts: (when, options, decided), protocol: PhantomData }
    }
}

impl<P: Protocol> Question<P, Answerable<P>> {
    /// How far the copy runs ahead at most.
    pub fn within(self, horizon: Micros) -> Question<P, Prediction<P>> {
        let (id, (when, options, decided)) = (self.id, self.parts);
        let parts = Prediction { id, when, options, decided, horizon, otherwise: None };
        Question { id, parts, protocol: PhantomData }
    }
}

impl<P: Protocol> Question<P, Prediction<P>> {
    /// The index of the option that is right if none has come true by then. It must be true of every such run, as "not
    /// within 5 s" is.
    pub fn otherwise(self, option: usize) -> Prediction<P> {
        Prediction { otherwise: Some(option), ..self.parts }
    }

    /// If none has come true by then, no option is right, and the page says that the run does not decide the question.
    pub fn or_undecided(self) -> Prediction<P> {
        self.parts
    }
}

/// The index of "no" in [`no_or_yes`].
pub const NO: usize = 0;
/// The index of "yes" in [`no_or_yes`].
pub const YES: usize = 1;

/// The options of a question on whether something will happen.
pub fn no_or_yes<P: Protocol>(_: &World<P>) -> Vec<Text> {
    vec![Text::new("no", "不会"), Text::new("yes", "会")]
}

/// Each of these requests for each of these nodes.
pub fn each_asks<R: Clone, const N: usize>(
    ids: impl IntoIterator<Item = NodeId>,
    requests: [R; N],
) -> Vec<(NodeId, R)> {
    let each = |id| requests.clone().map(|request| (id, request));
    ids.into_iter().flat_map(each).collect()
}

/// A text that is put together in each language.
pub fn bilingual(say: impl Fn(Lang) -> String) -> Text {
    Text::made(say(Lang::En), say(Lang::Zh))
}
