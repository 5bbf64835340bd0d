//! The properties of the assignments. Each is a `Rule`, whose function `judge` is called after every step. `Judge` is
//! the monitor that calls it, and that tracks the clients' requests and the health of the network for it.
//!
//! Even progress is checked step by step, against a deadline that is counted from the end of the last fault. So every
//! failure happens at a definite step, and shrinking can remove requests too.

mod commit;
mod consensus;
mod data;
mod progress;
mod sides;

pub(crate) use commit::ALL_DECIDE;
pub(crate) use commit::DECIDE_ALIKE;
pub(crate) use commit::EVERY_YES;
pub use consensus::AGREEMENT;
pub(crate) use consensus::LEADER_ANNOUNCED;
pub(crate) use consensus::LEADER_STAYS;
pub(crate) use consensus::ONE_LEADER;
pub(crate) use consensus::ONE_REQUEST;
pub(crate) use consensus::PROPOSED;
pub(crate) use data::FALLS_SILENT;
pub(crate) use data::NOT_INVENTED;
pub(crate) use data::REACHES_ALL;
pub(crate) use data::UNIQUE;
pub use data::{CONVERGES, LINEARIZABLE};
pub(crate) use progress::ANSWERS;
pub(crate) use progress::ANSWERS_ALONE;
pub(crate) use progress::ANSWERS_WITH_MAJORITY;
pub use progress::RUNS;
pub(crate) use progress::TOO_MUCH_WORK;
pub use sides::{Side, Sides, sides};

use crate::json;
use crate::protocol::{Ask, Message, Note, Op, Workshop};
use crate::trial::LATENCY;
use engine::checks::{Monitor, Signal, Watch};
use engine::i18n::{Text, text};
use engine::sim::{Input, LinkSettings, MessageFault, Micros, NodeId, Power, Record, RecordId, What, World, Writes};
use sides::{Event, Violation};
use std::collections::BTreeMap;
use std::rc::Rc;

/// The most entries in a rule's `Memory`, which every copy of a run holds. The lowest keys are dropped first.
const MEMORY_MAX: usize = 2_000;

/// A violation's message mentions the last restart, unless the run has more crashes than this, or a held message: then
/// that restart explains little.
const BLAME_RESTART_CRASHES_MAX: usize = 2;
/// The end of the sentence about a restart, by which `blames_restart` recognises it.
const ONLY_ITS_DISK: &str = "with nothing but its disk.";

/// Whether a violation's message mentions a restart.
pub(crate) fn blames_restart(why: &Text) -> bool {
    why.en.contains(ONLY_ITS_DISK)
}

/// Whether the property of this id is violated by two things that servers have said, and not by an error or by waiting.
pub(crate) fn is_contradiction(id: &str) -> bool {
    let rules = [&ONE_LEADER, &ONE_REQUEST, &AGREEMENT, &LINEARIZABLE, &UNIQUE, &DECIDE_ALIKE];
    rules.iter().any(|rule| rule.id == id)
}

/// A property.
#[derive(Debug)]
pub struct Rule {
    pub id: &'static str,
    pub name: Text,
    /// Says that it is violated.
    pub headline: Text,
    /// States the property in full.
    pub claim: Text,
    judge: fn(&mut Memory, &Step<'_>) -> Result<(), Violation>,
}

/// A rule's state. The key is a number, such as a term, and a node's id. A rule sets a part that it does not need to 0.
type Memory = BTreeMap<(i64, u16), Remembered>;

/// An event that a rule remembers, with a text whose meaning is up to that rule.
#[derive(Clone, Hash)]
struct Remembered {
    event: Event,
    at: Micros,
    text: String,
}

/// A client's request, and its answer if it got one.
#[derive(Clone, Hash)]
struct Exchange {
    client: NodeId,
    number: u64,
    ask: Ask,
    /// When the request began: the time, and the id of the record. `ended` has the same form.
    asked: (Micros, u32),
    ended: Option<(Micros, u32)>,
    answer: Option<Rc<str>>,
}

impl Exchange {
    /// Its end as the client saw it; its start while it is open.
    fn event(&self) -> Event {
        let record = RecordId(self.ended.unwrap_or(self.asked).1);
        let node = self.client;
        Event { node, record }
    }
}

/// What a rule sees after a step.
struct Step<'a> {
    world: &'a World<Workshop>,
    records: &'a [Record<Workshop>],
    history: &'a [Exchange],
    /// The request that ended in this step.
    ended: Option<&'a Exchange>,
    /// Since when the network has been sound, and enough nodes have been up. Zero if nothing has ever failed.
    healthy_since: Option<Micros>,
    /// For each server, the sender and the time of the last message to it that was lost.
    lost: &'a BTreeMap<NodeId, (NodeId, Micros)>,
}

/// Whether a step's first record is an act that copies a message. What other acts send, a handler has sent.
pub(crate) fn copies_a_message(record: &Record<Workshop>) -> bool {
    is_message_fault(record, MessageFault::Duplicate)
}

fn is_message_fault(record: &Record<Workshop>, fault: MessageFault) -> bool {
    matches!(&record.what, What::Input { input, .. } if matches!(**input, Input::Message(_, it) if it == fault))
}

/// A text with a further sentence.
pub(crate) fn and(mut text: Text, more: Text) -> Text {
    *text.en.to_mut() += &format!(" {}", more.en);
    *text.zh.to_mut() += &more.zh;
    text
}

impl Step<'_> {
    fn name(&self, id: NodeId) -> String {
        self.world.protocol().name(id)
    }

    fn keep(&self, event: Event, text: &str) -> Remembered {
        let (at, text) = (self.world.now(), text.to_owned());
        Remembered { event, at, text }
    }

    /// How long a program has to make progress once faults have ended.
    fn settle(&self) -> Micros {
        self.world.protocol().assignment.trial.settle()
    }

    /// The deadline for something that has been due since this time; `None` while faults last.
    fn deadline(&self, due: Micros) -> Option<Micros> {
        Some(self.healthy_since?.max(due) + self.settle())
    }

    /// The deadline after the last request of this type; `None` while one is open, too.
    fn settled_after(&self, op: Op) -> Option<Micros> {
        let mut last = Micros::ZERO;
        for exchange in self.history.iter().filter(|it| it.ask.op == op) {
            last = last.max(exchange.ended?.0);
        }
        self.deadline(last)
    }

    fn was_asked(&self, op: Op, value: i64) -> bool {
        let is_it = |it: &Exchange| it.ask.op == op && i64::from(it.ask.value) == value;
        self.history.iter().any(is_it)
    }

    /// The request of this type that was answered in this step, with the answer.
    fn answered(&self, op: Op) -> Option<(&Exchange, &str)> {
        let ended = self.ended.filter(|ended| ended.ask.op == op)?;
        Some((ended, ended.answer.as_deref()?))
    }

    /// The announcements of this type, each with its fields as JSON.
    fn announced(&self, of: &'static str) -> impl Iterator<Item = (Event, &str)> {
        self.records.iter().filter_map(move |it| match &it.what {
            What::Noted { node, note: Note::Announced(kind, fields) } if kind == of => {
                let (node, record) = (*node, it.id);
                Some((Event { node, record }, &**fields))
            }
            _ => None,
        })
    }

    /// The messages that a handler sent, each with its sender and its receiver. The network's copies are left out.
    fn sent(&self) -> impl Iterator<Item = (Event, NodeId, &Message)> {
        let is_copied = copies_a_message(&self.records[0]);
        let mut last = None;
        self.records.iter().filter_map(move |record| match &record.what {
            What::Sent { from, to, payload, .. } if !is_copied => {
                let is_copy = last.replace(payload).is_some_and(|last| Rc::ptr_eq(last, payload));
                let (node, record) = (*from, record.id);
                (!is_copy).then_some((Event { node, record }, *to, &**payload))
            }
            _ => None,
        })
    }

    /// Evidence for a violation: a server sent this answer.
    fn answer_side(&self, event: Event, answer: &str) -> Side {
        let (name, answer) = (self.name(event.node), json::shown(answer, 20));
        event.side(text!("{name} answers {answer}", "{name} 回答 {answer}"))
    }

    /// A request as its client saw it, in any language.
    fn describe(&self, exchange: &Exchange) -> String {
        let (client, ask) = (self.name(exchange.client), exchange.ask);
        match &exchange.answer {
            Some(_) if matches!(ask.op, Op::Write | Op::Broadcast) => format!("{client} {ask}"),
            Some(answer) => format!("{client} {ask} → {}", json::shown(answer, 12)),
            None => format!("{client} {ask} → ?"),
        }
    }

    fn exchange_side(&self, exchange: &Exchange) -> Side {
        let description = self.describe(exchange);
        exchange.event().side(Text::made(description.clone(), description))
    }

    /// The message for an answer of the wrong type.
    fn wrong_type_message(&self, exchange: &Exchange, answer: &str, wanted: &Text) -> Text {
        let (client, ask, answer) = (self.name(exchange.client), exchange.ask, json::shown(answer, 40));
        Text::made(
            format!("{client} got {answer} for “{ask}”. The answer must be {}.", wanted.en),
            format!("{client} 的请求“{ask}”得到了 {answer}。回答必须是{}。", wanted.zh),
        )
    }

    /// A field of an announcement that must be a whole number.
    fn whole(&self, node: NodeId, fields: &str, kind: &str, field: &str) -> Result<i64, Text> {
        json::field(fields, field).and_then(json::whole).ok_or_else(|| {
            text!(
                "{0} announced “{kind}” without a whole number {field}=.",
                "{0} 宣布“{kind}”时没有给出整数 {field}=。",
                self.name(node)
            )
        })
    }
}

static A_NUMBER: Text = Text::new("a whole number", "整数");

#[derive(Clone)]
struct Judge {
    rule: &'static Rule,
    memory: Memory,
    history: Vec<Exchange>,
    healthy_since: Option<Micros>,
    /// This field and the following ones only explain a violation, so they are not hashed.
    lost: BTreeMap<NodeId, (NodeId, Micros)>,
    restarted: Option<(NodeId, Micros)>,
    crashes: usize,
    has_held: bool,
}

impl core::hash::Hash for Judge {
    fn hash<H: core::hash::Hasher>(&self, hasher: &mut H) {
        (&self.memory, &self.history, self.healthy_since).hash(hasher);
    }
}

impl Rule {
    pub fn watch(&'static self) -> Watch<Workshop> {
        Watch::always(self.id, self.name.clone(), self.claim.clone(), Judge::new(self))
    }
}

impl Judge {
    fn new(rule: &'static Rule) -> Self {
        Self {
            rule,
            memory: Memory::new(),
            history: Vec::new(),
            healthy_since: Some(Micros::ZERO),
            lost: BTreeMap::new(),
            restarted: None,
            crashes: 0,
            has_held: false,
        }
    }

    fn step(&mut self, world: &World<Workshop>, records: &[Record<Workshop>]) -> Result<(), Violation> {
        let mut ended = None;
        for record in records {
            let moment = (record.at, record.id.0);
            self.crashes += usize::from(record.crashed().is_some());
            self.has_held |= is_message_fault(record, MessageFault::Hold);
            match &record.what {
                What::Input { input, .. } if matches!(**input, Input::Request(..)) => {}
                What::Input { .. } | What::Spoiled { .. } => {
                    self.healthy_since = is_healthy(world).then_some(record.at + Micros(1));
                }
                What::Invoked { node, op, request } => self.history.push(Exchange {
                    client: *node,
                    number: *op,
                    ask: *request,
                    asked: moment,
                    ended: None,
                    answer: None,
                }),
                What::Replied { node, reply, .. } => {
                    ended = self.history.iter().rposition(|it| it.client == *node);
                    if let Some(exchange) = ended.map(|index| &mut self.history[index]) {
                        (exchange.ended, exchange.answer) = (Some(moment), reply.as_deref().map(Rc::from));
                    }
                }
                What::Lost { from, to, .. } if world.protocol().is_server(*from) => {
                    self.lost.insert(*to, (*from, record.at));
                }
                What::Booted { node } if record.cause.is_some() && world.protocol().is_server(*node) => {
                    self.restarted = Some((*node, record.at));
                }
                _ => {}
            }
        }
        while self.memory.len() > MEMORY_MAX {
            self.memory.pop_first();
        }
        let step = Step {
            world,
            records,
            history: &self.history,
            ended: ended.map(|index| &self.history[index]),
            healthy_since: self.healthy_since,
            lost: &self.lost,
        };
        // An act that the world refused leaves no record.
        if records.is_empty() {
            return Ok(());
        }
        (self.rule.judge)(&mut self.memory, &step)
    }
}

impl Monitor<Workshop> for Judge {
    fn observe(&mut self, world: &World<Workshop>, records: &[Record<Workshop>]) -> Signal {
        match (self.step(world, records).map_err(|it| it.why), self.restarted) {
            (Ok(()), _) => Signal::Quiet,
            (Err(why), Some((node, at)))
                if self.rule.id != RUNS.id && self.crashes <= BLAME_RESTART_CRASHES_MAX && !self.has_held =>
            {
                let restart = text!(
                    "{0} restarted at {at}, {ONLY_ITS_DISK}",
                    "{0} 在 {at} 重启过，只留下了磁盘上的内容。",
                    world.protocol().name(node)
                );
                Signal::Hit(and(why, restart))
            }
            (Err(why), _) => Signal::Hit(why),
        }
    }
}

/// Whether progress is due: nothing is wrong, except for a minority that is down where the assignment allows it.
fn is_healthy(world: &World<Workshop>) -> bool {
    let (assignment, network) = (world.protocol().assignment, world.network());
    let link = LinkSettings::with_latency(LATENCY);
    let mut tolerated_crashes = u16::from(assignment.trial.minority_fails) * ((assignment.servers - 1) / 2);
    let are_well = world.ids().zip(world.slots()).all(|(id, slot)| match slot.power {
        Power::Down(_) if tolerated_crashes > 0 && id.0 < assignment.servers => {
            tolerated_crashes -= 1;
            true
        }
        Power::Down(_) | Power::Paused(_) => false,
        Power::Up | Power::Off => {
            slot.slow == Micros::ZERO && slot.clock.drift_ppm() == 0 && matches!(slot.writes, Writes::Durable)
        }
    });
    are_well
        && network.cuts().next().is_none()
        && network.default_settings() == link
        && network.special().all(|(.., settings)| settings == link)
        && world.schedules_running() == 0
        && world.in_flight().values().all(|flight| !flight.held)
}
