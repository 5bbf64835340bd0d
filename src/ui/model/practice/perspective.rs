//! What one node has seen of a run since it last started: the events that it handled, and the messages that it sent.

use crate::i18n::{Lang, say};
use crate::questions::{Told, event_title};
use crate::scene::{Capsule, Tint};
use crate::session::{RecordHead, RunReader, Session};
use crate::sim::{Micros, NodeId, RecordId};
use kit::{add_once, joined};

/// The most events that are read from the trace.
const EVENTS_MAX: usize = 120;
/// A longer list of names ends in an ellipsis.
const NAMES_MAX: usize = 4;

/// A message, a timer, a request or a start, for which the node ran a handler.
#[derive(Clone)]
pub struct Event {
    pub id: RecordId,
    pub at: Micros,
    /// The event's short name: "vote for me".
    pub title: String,
    /// The title with the message's main value: "vote for me · term 3".
    pub label: String,
    /// A message in full.
    pub description: String,
    pub tint: Tint,
    /// The sender of a message.
    pub from: Option<NodeId>,
    /// The label of each message that the handler sent, and its receivers.
    pub sent: Vec<(String, Vec<NodeId>)>,
    /// Whether it goes on all the time, as heartbeats and their timers do.
    pub is_routine: bool,
}

/// Events with one label, as one item of the node's history.
pub struct Group<'a> {
    pub latest: &'a Event,
    pub count: usize,
    pub senders: Vec<NodeId>,
}

/// A run as the node `me` knows it.
pub struct Perspective<'a> {
    pub reader: RunReader<'a>,
    pub me: NodeId,
    pub others: Vec<NodeId>,
    pub now: Micros,
    pub lang: Lang,
    /// The latest first.
    pub events: Vec<Event>,
}

pub fn label(Capsule { verb, chip, .. }: Capsule) -> String {
    chip.map_or(verb.clone(), |(value, _)| format!("{verb} · {value}"))
}

impl<'a> Perspective<'a> {
    /// Reads the node's events from the trace, back to its last start. `None` if the run has no such node.
    pub fn of(run: &'a Session, me: NodeId, lang: Lang) -> Option<Self> {
        let reader = RunReader::of(run);
        let mut others = Vec::from_iter(run.nodes().into_iter().map(|(id, ..)| id));
        others.remove(others.iter().position(|id| *id == me)?);
        let mut perspective = Self { reader, me, others, now: run.status().now, lang, events: Vec::new() };
        // The trace is read backwards, so a handler's effects are collected here before the event that caused them is
        // found.
        let mut later = Vec::new();
        for record in reader.records().rev().filter(|it| it.node == Some(me)) {
            let content = reader.content(record.id, lang)?;
            let is_start = matches!(content, Told::Booted(_));
            match perspective.event(record, &content) {
                Some(event) => {
                    perspective.events.push(perspective.with_sent_messages(event, core::mem::take(&mut later)))
                }
                None => later.push((record, content)),
            }
            if is_start || perspective.events.len() == EVENTS_MAX {
                break;
            }
        }
        Some(perspective)
    }

    /// The event for a record, given its decoded `content`. `None` if the record did not start a handler.
    fn event(&self, record: RecordHead, content: &Told<'_>) -> Option<Event> {
        let title = event_title(self.reader, record, content, self.lang)?;
        let local = Event {
            id: record.id,
            at: record.at,
            label: title.clone(),
            title,
            description: String::new(),
            tint: Tint(1),
            from: None,
            sent: Vec::new(),
            is_routine: matches!(content, Told::Fired(..)),
        };
        let Told::Delivered(from, _, description) = content else { return Some(local) };
        let (capsule, tint) = self.reader.label(record.id, self.lang)?;
        let (description, is_routine) = (description.clone(), self.reader.is_periodic(record.id));
        Some(Event { label: label(capsule), description, tint, from: Some(*from), is_routine, ..local })
    }

    /// Adds the messages that the event's handler sent. `later` has the node's records after the event, the latest
    /// first. Other records, such as losses, are skipped, since the node cannot know of them.
    fn with_sent_messages(&self, mut event: Event, later: Vec<(RecordHead, Told<'_>)>) -> Event {
        for (record, content) in later.into_iter().rev().filter(|(it, _)| it.cause == Some(event.id)) {
            let (Told::Sent(_, to, _), Some((capsule, _))) = (content, self.reader.label(record.id, self.lang)) else {
                continue;
            };
            event.is_routine &= self.reader.is_periodic(record.id);
            let label = label(capsule);
            match event.sent.iter_mut().find(|(other, _)| *other == label) {
                Some((_, receivers)) => receivers.push(to),
                None => event.sent.push((label, vec![to])),
            }
        }
        event
    }

    /// The events before the latest one, the most recent first. Routine events are grouped even if they alternate.
    pub fn earlier(&self) -> Vec<Group<'_>> {
        let mut groups: Vec<Group> = Vec::new();
        for event in self.events.iter().skip(1) {
            // A routine event may join any of the trailing routine groups. Any other may join only the last group.
            let routine_groups = groups.iter().rev().take_while(|it| it.latest.is_routine && event.is_routine).count();
            let is_alike = |it: &&mut Group| {
                it.latest.label == event.label && (routine_groups > 0 || it.latest.sent == event.sent)
            };
            match groups.iter_mut().rev().take(routine_groups.max(1)).find(is_alike) {
                Some(group) => {
                    group.count += 1;
                    event.from.into_iter().for_each(|from| add_once(&mut group.senders, from));
                }
                None => groups.push(Group { latest: event, count: 1, senders: Vec::from_iter(event.from) }),
            }
        }
        groups
    }

    /// Whether the events go back to the node's start.
    pub fn is_complete(&self) -> bool {
        self.events.len() < EVENTS_MAX
    }

    pub fn last_heard(&self, node: NodeId) -> Option<Micros> {
        self.events.iter().find(|it| it.from == Some(node)).map(|it| it.at)
    }

    /// Says when a message from this node last arrived: "heard 140 ms ago".
    pub fn heard(&self, node: NodeId) -> String {
        let is_whole_run = self.events.last().is_none_or(|it| it.at == Micros::ZERO);
        match self.last_heard(node) {
            Some(at) => say!(self.lang, "heard {}", "{}来过消息", self.ago(at)),
            None if is_whole_run => say!(self.lang, "nothing heard", "没来过消息"),
            None if self.is_complete() => say!(self.lang, "nothing since your restart", "重启后没有消息"),
            None => say!(self.lang, "silent lately", "最近没有消息"),
        }
    }

    pub fn ago(&self, at: Micros) -> String {
        match (self.now - at).0 / 1_000 {
            0 => say!(self.lang, "just now", "刚刚"),
            ms @ ..10_000 => say!(self.lang, "{ms} ms ago", "{ms} ms 前"),
            ms => say!(self.lang, "{} s ago", "{} s 前", ms / 1_000),
        }
    }

    /// The names of these nodes, in the run's order but with `me` last.
    pub fn names(&self, nodes: &[NodeId]) -> String {
        let ordered = self.others.iter().chain([&self.me]).filter(|id| nodes.contains(id));
        let more = if ordered.clone().count() > NAMES_MAX { " …" } else { "" };
        joined(ordered.take(NAMES_MAX).map(|id| self.reader.name(*id)), " ") + more
    }
}
