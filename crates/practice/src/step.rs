//! One step of a run: what its node had before it, and what came of it.

use engine::sim::{Effects, Input, Micros, NodeId, Protocol, Record, What, World};

/// What one node has when one of its handlers is about to run.
#[allow(missing_docs)]
pub struct View<'a, P: Protocol> {
    /// The configuration, which every node knows.
    pub protocol: &'a P,
    /// The node.
    pub me: NodeId,
    /// Its memory; `None` if it is starting.
    pub node: Option<&'a P::Node>,
    pub disk: &'a P::Disk,
    /// The time. A kind that shows times is searched without faults of clocks.
    pub now: Micros,
    /// Which of its [`crate::Kind::VARIATIONS`] the kind is asked for, from zero.
    pub variation: u8,
    pub(crate) trigger: &'a Record<P>,
    pub(crate) world: &'a World<P>,
    pub(crate) trace: &'a [Record<P>],
    pub(crate) name: fn(&World<P>, NodeId) -> String,
    pub(crate) sees_all: bool,
}

impl<'a, P: Protocol> View<'a, P> {
    /// The name of any node.
    pub fn name(&self, node: NodeId) -> String {
        (self.name)(self.world, node)
    }

    /// The message that arrives, and its sender.
    pub fn message(&self) -> Option<(NodeId, &'a P::Message)> {
        delivered(self.trace, self.trigger)
    }

    /// The timer that fires.
    pub fn timer(&self) -> Option<&'a P::Timer> {
        match &self.trigger.what {
            What::Fired { timer, .. } => Some(timer),
            _ => None,
        }
    }

    /// The request that a user makes.
    pub fn request(&self) -> Option<P::Request> {
        let What::Input { input, .. } = &self.trigger.what else { return None };
        let Input::Request(_, request) = &**input else { return None };
        request.read()
    }

    /// The earlier messages that have reached it since it started, the latest first, each with its time and sender.
    pub fn received(&self) -> impl Iterator<Item = (Micros, NodeId, &'a P::Message)> {
        self.own_records().filter_map(|it| delivered(self.trace, it).map(|(from, message)| (it.at, from, message)))
    }

    /// The same for the messages that it has sent, with their receivers. Copies made by the network are left out.
    pub fn sent(&self) -> impl Iterator<Item = (Micros, NodeId, &'a P::Message)> {
        self.own_records().filter_map(|it| match &it.what {
            What::Sent { to, payload, .. } if handler_node(&self.trace[it.cause?.0 as usize]).is_some() => {
                Some((it.at, *to, &**payload))
            }
            _ => None,
        })
    }

    /// The whole world and its trace **after** the step; `None` unless the form is [`crate::Form::WorkOut`].
    pub fn everything(&self) -> Option<(&'a World<P>, &'a [Record<P>])> {
        self.sees_all.then_some((self.world, self.trace))
    }

    fn own_records(&self) -> impl Iterator<Item = &'a Record<P>> {
        let own = self.trace[..self.trigger.id.0 as usize].iter().rev().filter(|it| it.node() == Some(self.me));
        own.take_while(|it| self.node.is_some() && !matches!(it.what, What::Booted { .. }))
    }
}

/// What came of a step. The answer to [`crate::Form::Do`] reads neither `world` nor `trace`: the other fields are also
/// filled from each broken variant's handler, to find the wrong options that are real mistakes.
#[allow(missing_docs)]
pub struct Outcome<'a, P: Protocol> {
    /// The node.
    pub me: NodeId,
    /// Its memory afterwards.
    pub node: &'a P::Node,
    /// Its disk afterwards.
    pub disk: &'a P::Disk,
    /// The messages that it sent, with their receivers.
    pub sends: &'a [(NodeId, P::Message)],
    pub notes: &'a [P::Note],
    /// The requests that it ended: see [`Effects::replies`].
    pub replies: &'a [(u64, Option<P::Reply>)],
    /// The whole world afterwards.
    pub world: &'a World<P>,
    /// All records, including the step's.
    pub trace: &'a [Record<P>],
}

/// The node whose handler this record sets off.
pub(crate) fn handler_node<P: Protocol>(record: &Record<P>) -> Option<NodeId> {
    match &record.what {
        What::Booted { node } | What::Fired { node, .. } | What::Delivered { to: node, .. } => Some(*node),
        What::Input { input, .. } => match **input {
            Input::Request(node, _) => Some(node),
            _ => None,
        },
        _ => None,
    }
}

pub(crate) fn delivered<'a, P: Protocol>(
    trace: &'a [Record<P>],
    record: &Record<P>,
) -> Option<(NodeId, &'a P::Message)> {
    match (&record.what, &trace[record.cause?.0 as usize].what) {
        (What::Delivered { from, .. }, What::Sent { payload, .. }) => Some((*from, payload)),
        _ => None,
    }
}

/// The messages, notes and replies of the handler that `trigger` set off.
pub(crate) fn effects<P: Protocol>(trace: &[Record<P>], trigger: &Record<P>) -> Effects<P> {
    let mut effects = Effects::<P>::new();
    for record in trace[trigger.id.0 as usize..].iter().filter(|it| it.cause == Some(trigger.id)) {
        match &record.what {
            What::Sent { to, payload, .. } => effects.sends.push((*to, (**payload).clone())),
            What::Noted { note, .. } => effects.notes.push(note.clone()),
            What::Replied { op, reply, .. } => effects.replies.push((*op, reply.clone())),
            _ => {}
        }
    }
    effects
}
