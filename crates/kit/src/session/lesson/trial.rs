//! The request with which free play tests, on a copy of the run, whether a lesson's system still serves its clients.

use super::playground::Played;
use super::traits::Taught;
use engine::i18n::{Lang, Text};
use engine::sim::{NodeId, Payload, Protocol, Record, World};

const SUCCEEDS: Text = Text::new("succeeds", "成功");

type ReadObstacle<P> = fn(&Played<'_, P>, Lang) -> Option<String>;

pub(crate) enum Success<P: Protocol> {
    Reply(fn(&P::Reply) -> bool),
    Event(fn(&World<P>, &Record<P>) -> bool),
}

/// See [`crate::session::Teaching::trial_request`].
pub struct TrialRequest<P: Protocol> {
    pub(crate) noun: Text,
    /// What such a request does if it succeeds.
    pub(crate) verb: Text,
    pub(crate) is_request: fn(&P::Request) -> bool,
    pub(crate) is_sender: Option<fn(&World<P>, NodeId) -> bool>,
    pub(crate) success: Success<P>,
    pub(crate) obstacle: Option<ReadObstacle<P>>,
}

impl<P: Protocol> TrialRequest<P> {
    /// Tries those of [`crate::session::Teaching::requests`] that pass the test. Any reply is a success.
    ///
    /// The noun, in English and in Chinese, completes "no new … is answered".
    pub fn new((en, zh): (&'static str, &'static str), is_request: fn(&P::Request) -> bool) -> Self {
        let (noun, success) = (Text::new(en, zh), Success::Reply(|_| true));
        let verb = Text::new("is answered", "得到答复");
        Self { noun, verb, is_request, is_sender: None, success, obstacle: None }
    }

    /// Only these replies are a success.
    pub fn answered_with(self, is_success: fn(&P::Reply) -> bool) -> Self {
        Self { success: Success::Reply(is_success), verb: SUCCEEDS, ..self }
    }

    /// For a lesson that records no replies: such a record shows that some request has succeeded. The test gets the
    /// world after the record's step.
    pub fn shown_by(self, is_success: fn(&World<P>, &Record<P>) -> bool) -> Self {
        Self { success: Success::Event(is_success), verb: SUCCEEDS, ..self }
    }

    /// Words for its success, where "succeeds" would mislead: a payment without a receipt may still be charged.
    pub fn described_as(self, (en, zh): (&'static str, &'static str)) -> Self {
        Self { verb: Text::new(en, zh), ..self }
    }

    /// These nodes send the first such request, whichever node it is offered to.
    pub fn sent_by(self, is_sender: fn(&World<P>, NodeId) -> bool) -> Self {
        Self { is_sender: Some(is_sender), ..self }
    }

    /// Reads from a copy in which no request succeeded what stood in the way, as whole sentences.
    pub fn explained_by(self, obstacle: ReadObstacle<P>) -> Self {
        Self { obstacle: Some(obstacle), ..self }
    }

    /// The requests that can be tried in this world, each with its client.
    pub(crate) fn among<L: Taught<P = P>>(&self, world: &World<P>) -> Vec<(NodeId, Payload)> {
        let mut found = Vec::new();
        for (node, request) in &L::requests(world) {
            if (self.is_request)(request) && !L::is_setting(request) {
                found.push((*node, Payload::of(request)));
            }
        }
        match self.is_sender.zip(found.first()) {
            Some((is_sender, (_, first))) => {
                world.ids().filter(|id| is_sender(world, *id)).map(|id| (id, first.clone())).collect()
            }
            None => found,
        }
    }
}
