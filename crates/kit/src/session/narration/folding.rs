//! Folds similar events of an account's chapter into one line, so that three timeouts read "C1 times out 3 times".
//!
//! A `Fold` is the events of one line, and its `Topic` is what they have in common.
//! An event joins a line whose sentence also describes it, or else begins a new one. Once its topic has too many lines,
//! it joins the last of them. Lines are never moved or removed. A *turning point* is a request by the learner, or the
//! first major event of a topic since then; only message losses are folded across one, and notes that the lesson counts
//! for a node ("gives up 4 ballots") across any but a request.

use engine::sim::{Micros, NodeId, RecordId};
use litemap::LiteMap;
use std::collections::BTreeSet;
use xxhash_rust::xxh64::xxh64;

/// The most lines that one topic gets between two turning points.
const LINES_MAX: usize = 5;
/// The lower limits that apply under load: for a minor topic, and for a major one.
const MINOR_LINES_UNDER_LOAD: usize = 1;
const MAJOR_LINES_UNDER_LOAD: usize = 2;
/// A chapter is under load with this many automatic requests, or this many lines since the last turning point.
const LOAD_REQUESTS: usize = 2;
const LOAD_LINES: usize = 20;

#[derive(Copy, Clone, PartialEq)]
pub(super) enum Kind {
    /// A request by the learner.
    OwnRequest,
    /// The end of such a request.
    OwnEnd,
    /// Another event that is never folded: what a fault does to a message or a write.
    Single,
    /// The property with this index is broken, whether or not the run claims it.
    Violation(usize),
    /// A disk drops a write, or loses its cache in a crash.
    LostWrite,
    /// A client that has lost data gives a request the number of an earlier one.
    ReusedNumber,
    /// An automatic request.
    Request,
    /// The end of an automatic request.
    End,
    /// The loss of a message.
    Loss,
    /// A note, and whether its lesson has words for several of them.
    Note { has_plural: bool },
}

/// What events must have in common to share a line.
#[derive(PartialEq)]
pub(super) struct Topic {
    pub kind: Kind,
    /// A note or a reply without its numbers, or the kind of a message and why it was lost.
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
    /// The step of the learner's request that it belongs to.
    pub request: Option<u32>,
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
            if let Some(id) = new
                && let Err(index) = all.binary_search(&id)
            {
                all.insert(index, id);
            }
        }
    }

    /// Forgets the events from this step on. Returns whether any is left.
    fn truncate(&mut self, step: u32) -> bool {
        if self.last().step >= step {
            (self.nodes, self.receivers, self.is_uniform) = (Vec::new(), Vec::new(), true);
            for event in core::mem::take(&mut self.events).into_iter().take_while(|event| event.step < step) {
                self.push(event);
            }
        }
        !self.events.is_empty()
    }
}

/// Whether other lines have more of a line's notes. A count in the line would then pass for their total.
#[derive(Copy, Clone, Default)]
pub(super) struct Repeats {
    /// An earlier line begins with the same words at the same node.
    pub has_earlier: bool,
    /// The line counts repeats, and a later one has more such notes of one of its nodes.
    pub goes_on: bool,
}

/// The lines of a chapter. They grow with the learner's requests, so adding an event must not search them all.
#[derive(Default)]
pub(super) struct Folds {
    pub all: Vec<Fold>,
    /// The index of each line of losses, by its request and the name of its topic.
    losses: LiteMap<(Option<u32>, String), usize>,
    automatic_requests: usize,
}

impl Folds {
    /// Adds an event. A run with many nodes counts as being under load.
    pub fn add(&mut self, topic: Topic, event: Event, has_many_nodes: bool) {
        let index = match topic.kind {
            Kind::OwnRequest | Kind::OwnEnd | Kind::Single | Kind::LostWrite | Kind::Violation(_) => None,
            Kind::Loss => Some(*self.losses.entry((event.request, topic.name.clone())).or_insert(self.all.len())),
            Kind::ReusedNumber => self.all.iter().position(|fold| fold.topic == topic),
            Kind::Request | Kind::End | Kind::Note { .. } => {
                let turning_point = self.all.iter().rposition(|fold| fold.is_turning_point).unwrap_or(0);
                let exact = exact_match(&self.all[turning_point..], &topic, event).map(|index| turning_point + index);
                let counted = counting_line(&self.all, &topic, event);
                counted.or(exact).or_else(|| overflow_line(self, turning_point, &topic, event, has_many_nodes))
            }
        };
        self.automatic_requests += usize::from(topic.kind == Kind::Request);
        let index = index.unwrap_or(self.all.len());
        if index == self.all.len() {
            let mut since_request = self.all.iter().rev().take_while(|fold| fold.topic.kind != Kind::OwnRequest);
            let is_turning_point =
                topic.kind == Kind::OwnRequest || topic.is_major && since_request.all(|fold| fold.topic != topic);
            let (events, nodes, receivers) = Default::default();
            self.all.push(Fold { topic, events, nodes, receivers, is_uniform: true, is_turning_point });
        }
        self.all[index].push(event);
    }

    /// Forgets the events from this step on.
    pub fn truncate(&mut self, step: u32) {
        self.all.retain_mut(|fold| fold.truncate(step));
        self.losses.retain(|_, index| *index < self.all.len());
        let requests = self.all.iter().filter(|fold| fold.topic.kind == Kind::Request);
        self.automatic_requests = requests.map(|fold| fold.events.len()).sum();
    }

    pub fn repeats(&self) -> Vec<Repeats> {
        let mut repeats = vec![Repeats::default(); self.all.len()];
        let notes = self.all.iter().enumerate().filter(|(_, fold)| matches!(fold.topic.kind, Kind::Note { .. }));
        let mut earlier = BTreeSet::new();
        for (index, fold) in notes.clone() {
            repeats[index].has_earlier = !earlier.insert((fold.events[0].node, fold.events[0].words));
        }
        let mut later = BTreeSet::new();
        for (index, fold) in notes.rev() {
            let topic = xxh64(fold.topic.name.as_bytes(), fold.topic.is_major.into());
            for id in &fold.nodes {
                let has_later = !later.insert((Some(*id), topic));
                repeats[index].goes_on |= has_later && fold.events.len() > fold.nodes.len();
            }
        }
        repeats
    }
}

/// The line since the learner's last request that counts such notes of the event's node.
fn counting_line(folds: &[Fold], topic: &Topic, event: Event) -> Option<usize> {
    let node = event.node.filter(|_| topic.kind == Kind::Note { has_plural: true })?;
    let mut since_request = folds.iter().enumerate().rev().take_while(|(_, fold)| fold.topic.kind != Kind::OwnRequest);
    since_request.find(|(_, fold)| fold.topic == *topic && fold.nodes == [node]).map(|(index, _)| index)
}

/// The topic's last line, if the topic has used up its lines since the line `turning_point`.
fn overflow_line(
    Folds { all: folds, automatic_requests, .. }: &Folds,
    turning_point: usize,
    topic: &Topic,
    event: Event,
    has_many_nodes: bool,
) -> Option<usize> {
    let is_under_load =
        has_many_nodes || *automatic_requests >= LOAD_REQUESTS || folds.len() - turning_point >= LOAD_LINES;
    let same_topic = Vec::from_iter((turning_point..folds.len()).filter(|index| folds[*index].topic == *topic));
    let last = *same_topic.last()?;
    // A major event at a new node, such as another leader's election, keeps the usual limit even under load.
    let is_routine = !topic.is_major || has_many_nodes || event.node.is_some_and(|id| folds[last].nodes.contains(&id));
    let lines_under_load = if topic.is_major { MAJOR_LINES_UNDER_LOAD } else { MINOR_LINES_UNDER_LOAD };
    let lines_max = if is_under_load && is_routine { lines_under_load } else { LINES_MAX };
    (same_topic.len() >= lines_max).then_some(last)
}

/// Searches backward for a line whose sentence also describes the event.
///
/// Joining an earlier line makes the event seem to precede the lines in between. So the search stops at a major line,
/// and at a line about the event's node or the node that prompted it. It goes on if both are notes with a plural, which
/// repeat in a loop such as timing out and retrying.
fn exact_match(folds: &[Fold], topic: &Topic, event: Event) -> Option<usize> {
    let has_plural = |topic: &Topic| topic.kind == Kind::Note { has_plural: true };
    for (index, fold) in folds.iter().enumerate().rev().filter(|(_, fold)| fold.topic.kind != Kind::Loss) {
        let has_node = event.node.is_some_and(|id| fold.nodes.contains(&id));
        let has_same_words = fold.is_uniform && fold.events[0].words == event.words;
        let repeats_at_one_node = has_plural(topic) && has_node && fold.nodes.len() == 1;
        if fold.topic == *topic && (has_same_words || repeats_at_one_node) {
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
