//! Folds similar events of an account's chapter into one line, so that three timeouts read "C1 times out 3 times".
//!
//! An event joins a line whose sentence also describes it, or else begins a new one. Once its topic has too many lines,
//! it joins the last of them. Lines are never moved or removed. A *turning point* is a request by the learner, or the
//! first major event of a topic since then; only message losses are folded across one.

use engine::sim::{Micros, NodeId, RecordId};

/// The most lines that one topic gets between two turning points.
const LINES_MAX: usize = 5;
/// The lower limits that apply under load: for a minor topic, and for a major one.
const LINES_UNDER_LOAD: [usize; 2] = [1, 2];
/// A chapter is under load with this many automatic requests, or this many lines since the last turning point.
const LOAD_REQUESTS: usize = 2;
const LOAD_LINES: usize = 20;

#[derive(Copy, Clone, PartialEq)]
pub(super) enum Kind {
    OwnRequest,
    /// An event that is never folded: the end of one's own request, or what a fault does to a message or a write.
    Single,
    /// The property with this index is violated.
    Violation(usize),
    Request,
    End,
    Loss,
    /// A note, and whether its lesson has words for several of them.
    Note {
        has_plural: bool,
    },
}

/// What events must have in common to share a line.
#[derive(PartialEq)]
pub(super) struct Topic {
    pub kind: Kind,
    /// The variant of a note, a reply without its numbers, or the kind of a message and why it was lost.
    pub name: String,
    pub is_major: bool,
}

#[derive(Copy, Clone)]
pub(super) struct Event {
    pub record: RecordId,
    pub step: u32,
    pub at: Micros,
    /// Where it happened. Of a message, this is the sender.
    pub node: Option<NodeId>,
    pub receiver: Option<NodeId>,
    /// The sender of the message that caused it.
    pub prompted_by: Option<NodeId>,
    /// The hash of its English words, so that both languages fold alike.
    pub words: u64,
}

/// The events of one line.
pub(super) struct Fold {
    pub topic: Topic,
    /// There is at least one.
    pub events: Vec<Event>,
    /// The nodes and the receivers of the events, sorted.
    pub nodes: Vec<NodeId>,
    pub receivers: Vec<NodeId>,
    /// Whether all events have the same words.
    pub is_uniform: bool,
    /// Whether its first event is a turning point.
    is_turning_point: bool,
}

impl Fold {
    pub fn last(&self) -> Event {
        self.events[self.events.len() - 1]
    }

    fn push(&mut self, event: Event) {
        self.events.push(event);
        self.is_uniform &= event.words == self.events[0].words;
        for (all, new) in [(&mut self.nodes, event.node), (&mut self.receivers, event.receiver)] {
            if let Some((Err(index), id)) = new.map(|id| (all.binary_search(&id), id)) {
                all.insert(index, id);
            }
        }
    }

    /// Forgets the events from this step on. Returns whether any is left.
    pub fn truncate(&mut self, step: u32) -> bool {
        if self.last().step >= step {
            (self.nodes, self.receivers, self.is_uniform) = (Vec::new(), Vec::new(), true);
            for event in core::mem::take(&mut self.events).into_iter().take_while(|event| event.step < step) {
                self.push(event);
            }
        }
        !self.events.is_empty()
    }
}

/// Adds an event to the lines of a chapter. A run with many nodes counts as being under load.
pub(super) fn add(folds: &mut Vec<Fold>, topic: Topic, event: Event, has_many_nodes: bool) {
    let index = match topic.kind {
        Kind::OwnRequest | Kind::Single | Kind::Violation(_) => None,
        Kind::Loss => folds.iter().position(|fold| fold.topic == topic),
        Kind::Request | Kind::End | Kind::Note { .. } => {
            let turning_point = folds.iter().rposition(|fold| fold.is_turning_point).unwrap_or(0);
            let requests = folds.iter().filter(|fold| fold.topic.kind == Kind::Request).map(|fold| fold.events.len());
            let is_loaded =
                has_many_nodes || requests.sum::<usize>() >= LOAD_REQUESTS || folds.len() - turning_point >= LOAD_LINES;
            let same_topic = Vec::from_iter((turning_point..folds.len()).filter(|k| folds[*k].topic == topic));
            // A major event at another node, such as a further leader, is no routine of the load.
            let is_routine = |k: &usize| {
                !topic.is_major || has_many_nodes || event.node.is_some_and(|id| folds[*k].nodes.contains(&id))
            };
            let is_full = |last: &usize| {
                same_topic.len()
                    >= if is_loaded && is_routine(last) {
                        LINES_UNDER_LOAD[usize::from(topic.is_major)]
                    } else {
                        LINES_MAX
                    }
            };
            let overflow = || same_topic.last().copied().filter(is_full);
            exact_match(&folds[turning_point..], &topic, event).map(|index| turning_point + index).or_else(overflow)
        }
    };
    let index = index.unwrap_or(folds.len());
    if index == folds.len() {
        let mut since_request = folds.iter().rev().take_while(|fold| fold.topic.kind != Kind::OwnRequest);
        let is_turning_point =
            topic.kind == Kind::OwnRequest || topic.is_major && since_request.all(|fold| fold.topic != topic);
        let (events, nodes, receivers) = Default::default();
        folds.push(Fold { topic, events, nodes, receivers, is_uniform: true, is_turning_point });
    }
    folds[index].push(event);
}

/// A line whose sentence can cover the event too. The event must not seem to come before a major one, or before something
/// else that its node or its cause's sender did, unless both are parts of a loop such as timing out and retrying.
fn exact_match(folds: &[Fold], topic: &Topic, event: Event) -> Option<usize> {
    let has_plural = |topic: &Topic| topic.kind == Kind::Note { has_plural: true };
    for (index, fold) in folds.iter().enumerate().rev().filter(|(_, fold)| fold.topic.kind != Kind::Loss) {
        let has_node = event.node.is_some_and(|id| fold.nodes.contains(&id));
        let has_words = fold.is_uniform && fold.events[0].words == event.words;
        if fold.topic == *topic && (has_words || has_plural(topic) && has_node && fold.nodes.len() == 1) {
            return Some(index);
        }
        let is_loop = has_plural(topic) && has_plural(&fold.topic);
        let has_cause = event.prompted_by.is_some_and(|id| fold.nodes.contains(&id));
        if (has_node || has_cause || fold.topic.is_major) && !is_loop {
            break;
        }
    }
    None
}
