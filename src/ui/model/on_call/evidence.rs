//! All that asking the nodes can reveal of a run. It is read from records and from each node's state, and never from the
//! cause.

use super::run::Run;
use super::users::{self, Users};
use super::{Case, Name};
use crate::i18n::{Lang, Text};
use crate::session::{RecordHead, RunReader};
use crate::sim::{Micros, NodeId, Power};
use crate::ui::model::challenge::events::label;
use core::ops::Range;
use kit::session::Sending;
use kit::session::export::note_values;

/// Fewer messages or log lines than this may be chance, and prove nothing.
const FEW: usize = 3;
/// What happened this shortly before the alert is not counted, since its messages may still be on their way.
const UNDER_WAY_MS: u64 = 600;
/// Messages are late if the median one takes this long. No case's network takes so long.
const LATE_MS: u64 = 100;
/// Of fewer messages than this share, some were lost.
const COMPLETE_PERCENT: usize = 90;

pub struct Evidence {
    pub users: Users,
    pub(super) testimonies: Vec<Testimony>,
    /// For each direction of a link, the median time from sending a message to handling it.
    pub(super) transits: Vec<Transit>,
}

/// What one node tells.
#[derive(PartialEq, Debug)]
pub struct Testimony {
    pub node: Name,
    /// How long ago it started, if that was after the onset.
    pub restarted_ms_ago: Option<u64>,
    /// The speed of its clock, as a share of the true speed.
    pub clock_percent: i32,
    /// How often it wrote each of the case's log lines.
    pub log: Vec<usize>,
    pub exchanges: Vec<Exchange>,
}

#[derive(PartialEq, Debug)]
pub struct Exchange {
    pub peer: Name,
    pub sent: Messages,
    pub heard: Messages,
}

#[derive(PartialEq, Debug)]
pub struct Messages {
    pub count: usize,
    /// The label of the last answer among them, in a case that has quotes.
    pub last_answer: Option<Text>,
}

pub(super) struct Transit {
    pub from: Name,
    pub to: Name,
    took_ms: u64,
}

/// What both ends of a link know together about one of its directions.
#[derive(Copy, Clone)]
pub struct Arrivals {
    pub sent: usize,
    pub arrived: usize,
    /// How long they took, if they were late.
    pub late_ms: Option<u64>,
}

impl Arrivals {
    pub fn are_complete(self) -> bool {
        100 * self.arrived >= COMPLETE_PERCENT * self.sent
    }
}

#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Way {
    Sent,
    Heard,
}

/// One question about a run.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Topic {
    Alert,
    Answers(Name),
    Restart(Name),
    Clock(Name),
    /// With the index of the case's log line.
    Log(Name, usize),
    Count {
        node: Name,
        way: Way,
        peer: Name,
    },
    Quote {
        node: Name,
        way: Way,
        peer: Name,
    },
    Arrivals {
        from: Name,
        to: Name,
    },
}

/// The answer to a topic. It is coarse, so that it does not depend on chance.
#[derive(Clone, PartialEq, Debug)]
pub enum Finding {
    Is(bool),
    Clock(core::cmp::Ordering),
    Quote(Text),
    NoneArrived,
    SomeArrived,
    ArrivedLate,
    Arrived,
}

impl Topic {
    /// All topics of a case, those that explain a difference best first.
    pub fn all(case: &Case) -> Vec<Self> {
        let nodes = case.nodes();
        let directions = Vec::from_iter(case.links().into_iter().flat_map(|(a, b)| [(a, b), (b, a)]));
        let mut all = Vec::from_iter(nodes.iter().copied().map(Self::Answers));
        all.extend(nodes.iter().flat_map(|node| [Self::Restart(node), Self::Clock(node)]));
        all.extend(directions.iter().map(|&(from, to)| Self::Arrivals { from, to }));
        for way in [Way::Heard, Way::Sent] {
            all.extend(directions.iter().map(|&(node, peer)| Self::Quote { node, way, peer }));
            all.extend(directions.iter().map(|&(node, peer)| Self::Count { node, way, peer }));
        }
        for (index, line) in case.log.iter().enumerate() {
            all.extend(nodes.iter().filter(|node| node.starts_with(line.nodes)).map(|node| Self::Log(node, index)));
        }
        all.push(Self::Alert);
        all
    }

    /// Whether the learner has seen its answer, if she has asked these nodes.
    pub fn is_seen(self, asked: &[Name]) -> bool {
        match self {
            Self::Alert => true,
            Self::Arrivals { from, to } => asked.contains(&from) && asked.contains(&to),
            Self::Answers(node)
            | Self::Restart(node)
            | Self::Clock(node)
            | Self::Log(node, _)
            | Self::Count { node, .. }
            | Self::Quote { node, .. } => asked.contains(&node),
        }
    }
}

impl Evidence {
    /// Of a run that stands at the alert. `usual` has the bars of the run without a fault.
    pub fn of(run: &Run, usual: &[u32]) -> Self {
        let (case, reader) = (run.case, RunReader::of(&run.session));
        let mut messages = reader.messages_since(Micros::from_ms(counted_ms(case).start));
        messages.retain(|it| counted_ms(case).contains(&it.sent_at.as_ms()));
        let everyone = run.session.nodes();
        let nodes = Vec::from_iter(case.nodes().into_iter().map(|node| (node, run.id(node))));
        let links = case.links();
        let records = Vec::from_iter(reader.records().rev().take_while(|it| it.at.as_ms() >= case.onset_ms));
        let mut testimonies = Vec::new();
        let mut transits = Vec::new();
        for &(node, id) in &nodes {
            let mut others = everyone.iter().map(|(other, ..)| *other).filter(|other| *other != id);
            let is_cut_off = others.all(|other| reader.is_cut(id, other) && reader.is_cut(other, id));
            if is_cut_off || !matches!(reader.power(id), Power::Up) {
                continue;
            }
            let mut testimony = own_state(run, node, id, &records);
            for &(peer, other) in
                nodes.iter().filter(|(peer, _)| links.contains(&(node, peer)) || links.contains(&(peer, node)))
            {
                let between = |from, to| messages.iter().filter(move |it| (it.from, it.to) == (from, to));
                let sent = Vec::from_iter(between(id, other));
                let heard = Vec::from_iter(between(other, id).filter(|it| it.handled_at.is_some()));
                transits.push(Transit { from: peer, to: node, took_ms: median_transit_ms(&heard) });
                testimony.exchanges.push(Exchange { peer, sent: count(run, &sent), heard: count(run, &heard) });
            }
            testimonies.push(testimony);
        }
        Self { users: Users { good: users::bars(run), usual: usual.to_vec() }, testimonies, transits }
    }

    /// `None` if the node does not answer.
    pub fn testimony(&self, node: Name) -> Option<&Testimony> {
        self.testimonies.iter().find(|it| it.node == node)
    }

    pub fn messages(&self, node: Name, way: Way, peer: Name) -> Option<&Messages> {
        let exchange = self.testimony(node)?.exchanges.iter().find(|it| it.peer == peer)?;
        Some(if way == Way::Sent { &exchange.sent } else { &exchange.heard })
    }

    /// `None` if an end does not answer, or too few messages were sent to prove anything. Even one late message is no chance.
    pub fn arrivals(&self, from: Name, to: Name) -> Option<Arrivals> {
        let (sent, arrived) = (self.messages(from, Way::Sent, to)?.count, self.messages(to, Way::Heard, from)?.count);
        let took_ms = self.transits.iter().find(|it| (it.from, it.to) == (from, to))?.took_ms;
        let late_ms = (took_ms >= LATE_MS).then_some(took_ms);
        (sent >= FEW || late_ms.is_some()).then_some(Arrivals { sent, arrived, late_ms })
    }

    /// `None` if the run does not decide the topic.
    pub fn finding(&self, topic: Topic) -> Option<Finding> {
        Some(match topic {
            Topic::Alert => Finding::Is(self.users.raise_alert()),
            Topic::Answers(node) => Finding::Is(self.testimony(node).is_some()),
            Topic::Restart(node) => Finding::Is(self.testimony(node)?.restarted_ms_ago.is_some()),
            Topic::Clock(node) => Finding::Clock(self.testimony(node)?.clock_percent.cmp(&100)),
            Topic::Log(node, line) => has_any(self.testimony(node)?.log[line])?,
            Topic::Count { node, way, peer } => has_any(self.messages(node, way, peer)?.count)?,
            Topic::Quote { node, way, peer } => {
                Finding::Quote(self.messages(node, way, peer).filter(|it| it.count >= FEW)?.last_answer.clone()?)
            }
            Topic::Arrivals { from, to } => match self.arrivals(from, to)? {
                Arrivals { arrived: 0, .. } => Finding::NoneArrived,
                arrivals if !arrivals.are_complete() => Finding::SomeArrived,
                Arrivals { late_ms: Some(_), .. } => Finding::ArrivedLate,
                _ => Finding::Arrived,
            },
        })
    }
}

fn has_any(count: usize) -> Option<Finding> {
    (!(1..FEW).contains(&count)).then_some(Finding::Is(count > 0))
}

/// The time that a node's counts cover. Both ends count a message by the time at which it was sent, which it bears.
pub fn counted_ms(case: &Case) -> Range<u64> {
    case.alert_ms() - case.window_ms()..case.alert_ms() - UNDER_WAY_MS
}

/// A testimony without its exchanges, from the records since the onset, the latest first.
fn own_state(run: &Run, node: Name, id: NodeId, records: &[RecordHead]) -> Testimony {
    let (case, reader) = (run.case, RunReader::of(&run.session));
    let mut testimony = Testimony {
        node,
        restarted_ms_ago: None,
        clock_percent: 100 + reader.drift_ppm(id) / 10_000,
        log: vec![0; case.log.len()],
        exchanges: Vec::new(),
    };
    for record in records.iter().filter(|it| it.node == Some(id)) {
        let Some((note, _)) = note_values(&run.session, record.id) else { continue };
        if note == "booted" {
            testimony.restarted_ms_ago.get_or_insert(case.alert_ms() - record.at.as_ms());
        } else if let Some(line) = case.log.iter().position(|line| line.note == note)
            && counted_ms(case).contains(&record.at.as_ms())
        {
            testimony.log[line] += 1;
        }
    }
    testimony
}

fn count(run: &Run, messages: &[&Sending]) -> Messages {
    let reader = RunReader::of(&run.session);
    let quote = |message: &&Sending| {
        let [en, zh] = Lang::ALL.map(|lang| Some(label(&reader.label(message.record, lang)?.0).trim().to_owned()));
        Some(Text::made(en?, zh?))
    };
    let last_answer = messages.iter().rfind(|it| run.case.has_quotes && reader.is_answer(it.record));
    Messages { count: messages.len(), last_answer: last_answer.and_then(quote) }
}

fn median_transit_ms(messages: &[&Sending]) -> u64 {
    let mut times = Vec::from_iter(messages.iter().filter_map(|it| Some((it.handled_at? - it.sent_at).as_ms())));
    times.sort_unstable();
    times.get(times.len() / 2).copied().unwrap_or(0)
}
