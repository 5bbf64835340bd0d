//! What a lesson says that its system can still do.

use engine::sim::NodeId;

/// What the system can still do: see [`crate::session::Teaching::outlook`].
#[derive(Clone, PartialEq, Debug)]
pub struct Outlook {
    /// The node that it is most about, which gets its pin.
    pub node: Option<NodeId>,
    /// A whole sentence or two.
    pub sentence: String,
    /// What that says about new requests.
    pub progress: Progress,
    /// What is said instead of the sentence if the trial does not bear it out.
    pub(crate) facts: String,
    /// The nodes whose trouble it tells. The trial does not add that a client among them is not served.
    pub(crate) named: Vec<NodeId>,
}

/// What an outlook says about new requests, if no further fault or repair happens. It is shown only if a trial
/// agrees: see [`crate::session::Teaching::trial_request`].
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Progress {
    /// If clients keep asking, some request succeeds. A lesson need only ask who reaches whom here.
    Promised,
    /// None succeeds.
    Denied,
    /// It says neither.
    Unstated,
}

impl Outlook {
    /// A sentence about this node, which neither promises progress nor denies it.
    pub fn new(node: Option<NodeId>, sentence: String) -> Self {
        Self { node, sentence, progress: Progress::Unstated, facts: String::new(), named: Vec::from_iter(node) }
    }

    /// Declares further clients whose trouble the sentence tells, so that the trial does not repeat it.
    pub fn naming(mut self, clients: impl IntoIterator<Item = NodeId>) -> Self {
        self.named.extend(clients);
        self
    }

    /// Gives what the sentence says of the present, without its promise or denial. That stays if the trial disagrees.
    pub fn resting_on(self, facts: String) -> Self {
        Self { facts, ..self }
    }

    /// Declares that the sentence promises progress, if the condition holds.
    pub fn promising_if(self, condition: bool) -> Self {
        Self { progress: if condition { Progress::Promised } else { self.progress }, ..self }
    }

    /// Declares that the sentence denies progress, if the condition holds.
    pub fn denying_if(self, condition: bool) -> Self {
        Self { progress: if condition { Progress::Denied } else { self.progress }, ..self }
    }
}
