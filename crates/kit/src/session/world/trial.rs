//! Hides the protocol's types of a lesson's trial request behind a trait object.

use super::playground::{played, world};
use super::state::State;
use super::trace::Trace;
use crate::session::lesson::traits::Taught;
use crate::session::lesson::trial::{Success, TrialRequest};
use engine::i18n::{Lang, Text};
use engine::sim::{NodeId, Payload, RecordId, What};

/// What a record means for a trial.
pub(crate) enum Sign {
    /// A client begins a request of the kind that is tried, with this number.
    Begun(NodeId, u64),
    /// A client's request with this number ends.
    Ended { client: NodeId, op: u64, is_success: bool },
    /// Some request has succeeded, in a lesson that records no replies.
    Served,
}

/// See [`TrialRequest`].
pub(crate) trait AnyTrialRequest {
    /// What the request is called, and its success.
    fn noun_and_verb(&self) -> [Text; 2];
    /// The requests that can be tried in this state, each with its client.
    fn requests(&self, state: &State) -> Vec<(NodeId, Payload)>;
    /// The state is the one after the record's step.
    fn sign(&self, state: &State, trace: &dyn Trace, id: RecordId) -> Option<Sign>;
    /// The states are those at the start and at the end of the trial.
    fn obstacle(&self, states: [&State; 2], trace: &dyn Trace, lang: Lang) -> Option<String>;
}

pub(super) struct TypedTrialRequest<L: Taught>(pub TrialRequest<L::P>);

impl<L: Taught> AnyTrialRequest for TypedTrialRequest<L> {
    fn noun_and_verb(&self) -> [Text; 2] {
        [self.0.noun.clone(), self.0.verb.clone()]
    }

    fn requests(&self, state: &State) -> Vec<(NodeId, Payload)> {
        self.0.among::<L>(world::<L>(state))
    }

    fn sign(&self, state: &State, trace: &dyn Trace, id: RecordId) -> Option<Sign> {
        let record = trace.typed::<L>().0.get(id)?;
        match (&self.0.success, &record.what) {
            (Success::Event(is_success), _) => is_success(world::<L>(state), record).then_some(Sign::Served),
            (_, What::Invoked { node, op, request }) => (self.0.is_request)(request).then_some(Sign::Begun(*node, *op)),
            (Success::Reply(is_success), What::Replied { node, op, reply }) => {
                Some(Sign::Ended { client: *node, op: *op, is_success: reply.as_ref().is_some_and(is_success) })
            }
            _ => None,
        }
    }

    fn obstacle(&self, states: [&State; 2], trace: &dyn Trace, lang: Lang) -> Option<String> {
        self.0.obstacle?(&played::<L>(states, trace), lang)
    }
}
