//! Builds a trace by playing a run again in a private world.
//!
//! Each `Step` merges two sources. The engine's records say which messages were really sent, delivered or lost.
//! `Twins`, which repeats each handler in an instrumented interpreter, adds the changes of variables and the line
//! numbers. Each entry of a twin's output has a letter for its kind.

use super::causes::Position;
use super::step::{Change, Delivery, Effect, EffectKind, Event, Origin, Sent, Step};
use super::twin::{Entry, Output, Twins};
use crate::effects::{self, COUNT_MAX};
use crate::json::{self, WHOLE_CHARS_MAX, cut};
use crate::link::CodeLink;
use crate::program::Program;
use crate::protocol::{Message, Note, Timer, Workshop};
use crate::rules;
use crate::stage::Bench;
use engine::sim::{Input, MessageId, Micros, NodeId, Record, RecordId, What, World};
use kit::session::script::Script;
use kit::session::{Lesson, Params, Session};
use std::collections::BTreeMap;
use std::rc::Rc;

const BYTES_MAX: usize = 64 << 20;
/// About what a step, an effect or a message takes besides its texts.
const ITEM_BYTES: usize = 100;
const NAME_CHARS_MAX: usize = 100;

// Values of `Entry::letter`.
const ANNOUNCE: u8 = b'a';
const VOTE: u8 = b'v';
const SEND: u8 = b's';
const REPLY: u8 = b'r';
const PRINT: u8 = b'p';

/// A message of the run.
pub struct TrackedMessage {
    /// The message that the network duplicated to make this one, or else its own id. Only the original is kept up to
    /// date.
    original: MessageId,
    payload: Rc<Message>,
    text: Rc<str>,
    sent_at: Micros,
    pub origin: Option<Origin>,
    /// How many of its copies, itself included, have not been lost.
    in_flight: u32,
    /// The step in which a copy first arrived, and that in which the last was lost.
    pub arrived: Option<u32>,
    pub lost: Option<u32>,
}

/// A server's current variables, and where each of its timers was set.
#[derive(Default)]
struct ServerState {
    variables: BTreeMap<Rc<str>, Rc<str>>,
    timers: BTreeMap<String, Origin>,
}

pub struct Replay {
    pub world: World<Workshop>,
    pub steps: Vec<Step>,
    /// The number of the first step that violated a rule, and the events that are the evidence.
    pub violation: Option<(u32, Vec<rules::Side>)>,
    /// The position in `steps` of each record that may be evidence. A client's answer maps to where it was sent.
    pub positions: BTreeMap<RecordId, Position>,
    judges: rules::Sides,
    params: Params,
    seed: u64,
    /// The acts that were played.
    script: Script,
    twins: Rc<Twins>,
    servers: BTreeMap<NodeId, ServerState>,
    /// Indexed by `MessageId`.
    messages: Vec<TrackedMessage>,
    /// The step in which each client's request first arrived.
    requests: BTreeMap<(NodeId, u32), u32>,
    /// An estimate of the trace's size.
    bytes: usize,
}

impl Replay {
    pub fn new(program: &Program, run: &Session) -> Self {
        let (params, seed) = (run.params().clone(), run.seed());
        // The run of a released link plays in that language, whatever compiled its program.
        let link = run.link().and_then(|link| CodeLink::read(&link));
        let is_released = link.is_ok_and(|link| link.is_released);
        let released = is_released.then(|| program.released()).flatten();
        let program = released.as_ref().unwrap_or(program);
        let twins = Rc::new(Twins::new(program));
        let mut workshop = Bench::protocol(&params);
        workshop.program = program.clone();
        workshop.observer = Some(twins.clone());
        Self {
            judges: rules::sides(workshop.assignment),
            violation: None,
            positions: BTreeMap::new(),
            world: kit::session::new_world::<Bench>(workshop, &params, seed),
            steps: Vec::new(),
            params,
            seed,
            script: Script::default(),
            twins,
            servers: BTreeMap::new(),
            messages: Vec::new(),
            requests: BTreeMap::new(),
            bytes: 0,
        }
    }

    pub fn played(&self) -> u32 {
        self.world.steps()
    }

    pub fn is_full(&self) -> bool {
        self.bytes > BYTES_MAX
    }

    /// Whether it is the same as a run, as far as both have come.
    pub fn agrees(&self, run: &Session, script: &Script, present: u32) -> bool {
        let common = present.min(self.played());
        let [own, other] = [&self.script, script].map(|it| &it.0[..it.count_before(common)]);
        self.seed == run.seed() && self.params == *run.params() && own == other
    }

    pub fn original(&self, message: MessageId) -> Option<&TrackedMessage> {
        let tracked = self.messages.get(message.0 as usize)?;
        Some(&self.messages[tracked.original.0 as usize])
    }

    fn original_mut(&mut self, message: MessageId) -> &mut TrackedMessage {
        let original = self.messages[message.0 as usize].original;
        &mut self.messages[original.0 as usize]
    }

    /// Plays on until the world has taken `until` steps, or the trace is full.
    pub fn play(&mut self, script: &Script, until: u32) {
        while self.played() < until && !self.is_full() {
            let mut records = Vec::new();
            if let Some(act) = script.at_step(self.played()) {
                self.world.apply(&act.input, act.at, &mut records);
                self.script.0.push(act.clone());
            } else if !self.world.step(&mut records) {
                return;
            }
            for (place, record) in records.iter().enumerate() {
                self.track_message(record, &records[..place]);
            }
            for (place, record) in records.iter().enumerate() {
                self.add_step(record, &records[place + 1..]);
                self.locate(record);
            }
            if self.violation.is_none() {
                let found = self.judges.observe(&self.world, &records);
                self.violation = found.map(|(_, facts)| (self.played(), facts));
            }
        }
    }

    /// Enters a record in `positions`.
    fn locate(&mut self, record: &Record<Workshop>) {
        let is_client = |id: &NodeId| !self.world.protocol().is_server(*id);
        let last = self.steps.last().filter(|it| it.record == record.id);
        let position = match &record.what {
            _ if last.is_some() => Some(Position::step(self.steps.len() - 1)),
            What::Sent { message, .. } => self.sending(*message),
            What::Delivered { message, to, .. } if is_client(to) => self.sending(*message),
            What::Noted { .. } | What::Replied { .. } => record.cause.and_then(|it| self.positions.get(&it).copied()),
            _ => None,
        };
        if let Some(position) = position {
            self.positions.entry(record.id).or_insert(position);
        }
    }

    fn sending(&self, message: MessageId) -> Option<Position> {
        self.original(message)?.origin.map(Position::of)
    }

    /// Takes note of a message that is sent or lost.
    fn track_message(&mut self, record: &Record<Workshop>, earlier: &[Record<Workshop>]) {
        if let What::Lost { message, .. } = record.what {
            let tracked = self.original_mut(message);
            tracked.in_flight -= 1;
            tracked.lost = (tracked.in_flight == 0).then_some(record.step + 1);
        }
        let What::Sent { message, from, payload, .. } = &record.what else {
            return;
        };
        // A copy follows the record of its original, or the act that made it.
        let before = earlier.last().and_then(|it| match &it.what {
            What::Sent { message, .. } => self.original(*message),
            What::Input { input, .. } => match **input {
                Input::Message(message, _) => self.original(message),
                _ => None,
            },
            _ => None,
        });
        let copied = before.filter(|it| Rc::ptr_eq(&it.payload, payload));
        let text = copied.map_or_else(|| self.text(*from, payload).into(), |it| it.text.clone());
        self.messages.push(TrackedMessage {
            original: copied.map_or(*message, |it| it.original),
            payload: payload.clone(),
            text,
            sent_at: record.at,
            origin: None,
            in_flight: 0,
            arrived: None,
            lost: None,
        });
        let tracked = self.original_mut(*message);
        tracked.in_flight += 1;
        self.bytes += ITEM_BYTES + 2 * tracked.text.len();
    }

    fn text(&self, from: NodeId, message: &Message) -> String {
        match message {
            Message::Peer(kind, fields) => json::call(kind, fields),
            Message::Answer(number, value) => {
                format!("reply(number={number}, value={})", json::python(value))
            }
            Message::Ask(number, ask) => {
                let name = self.world.protocol().name(from);
                let (client, (kind, field)) = (&name[1..], ask.op.names());
                let value = field.map(|field| format!(", {field}={}", ask.value));
                let value = value.unwrap_or_default();
                format!("{kind}(client={client}, number={number}{value})")
            }
        }
    }

    /// Adds a step if the record is a server's start, crash, timer or delivery. `later` are the records that follow it.
    fn add_step(&mut self, record: &Record<Workshop>, later: &[Record<Workshop>]) {
        let number = record.step + 1;
        let event = match &record.what {
            _ if record.crashed().is_some() => Event::Crash,
            What::Booted { node } if self.servers.contains_key(node) => Event::Restart,
            What::Booted { .. } => Event::Start,
            What::Fired { node, timer: Timer::Named(name) } => {
                let origin = self.server_state(*node).timers.remove(name);
                Event::Timer(cut(name, NAME_CHARS_MAX), origin)
            }
            What::Delivered { message, from, .. } => self.arrive(*message, *from, number),
            _ => return,
        };
        let is_server = |id: &NodeId| self.world.protocol().is_server(*id);
        let Some(server) = record.node().filter(is_server) else {
            return;
        };
        let caused: Vec<_> = later.iter().filter(|it| it.cause == Some(record.id)).collect();
        self.server_state(server);
        let effects = match (&event, self.twins.take(server)) {
            (Event::Crash, _) => self.delete_variables(server, |name| !name.starts_with("disk.")),
            (_, Some(output)) => self.effects(&output, number, &caused),
            (_, None) => Vec::new(),
        };
        let mut step = Step { number, at: record.at, record: record.id, server, event, effects };
        step.effects.extend(caused.iter().find_map(|it| self.error(it)));
        self.bytes += ITEM_BYTES * (1 + step.effects.len());
        // A request that was kept from the program ran no handler.
        let is_copy = |it: &&Record<_>| matches!(it.what, What::Noted { note: Note::Copy, .. });
        if !caused.iter().any(is_copy) {
            self.steps.push(step);
        }
    }

    fn server_state(&mut self, server: NodeId) -> &mut ServerState {
        self.servers.entry(server).or_default()
    }

    fn arrive(&mut self, id: MessageId, from: NodeId, number: u32) -> Event {
        let tracked = self.original_mut(id);
        let mut delivery = Delivery {
            id,
            from,
            text: tracked.text.clone(),
            sent_at: tracked.sent_at,
            origin: tracked.origin,
            repeats: tracked.arrived,
        };
        tracked.arrived.get_or_insert(number);
        let Message::Ask(request, _) = *tracked.payload else {
            return Event::Message(delivery);
        };
        let first = *self.requests.entry((from, request)).or_insert(number);
        delivery.repeats = (first < number).then_some(first);
        Event::Request(delivery)
    }

    fn error(&self, record: &Record<Workshop>) -> Option<Effect> {
        let What::Noted { node, note: Note::Failed(error) } = &record.what else {
            return None;
        };
        let workshop = self.world.protocol();
        let words = error.words(&workshop.name(*node), workshop.program.source());
        Some(Effect { line: crate::line_of(&words), kind: EffectKind::Error(words) })
    }

    /// A handler's effects. Sends and announcements in `output` are paired, in order, with the records that the handler
    /// caused (`caused`). Those without a record never took effect.
    fn effects(&mut self, output: &Output, step: u32, caused: &[&Record<Workshop>]) -> Vec<Effect> {
        let sent = caused.iter().filter_map(|record| match record.what {
            What::Sent { message, to, .. } => Some((message, to)),
            _ => None,
        });
        let is_original = |(id, _): &(MessageId, _)| self.messages[id.0 as usize].original == *id;
        let mut sent = sent.filter(is_original).collect::<Vec<_>>().into_iter();
        let has_failed = caused.iter().any(|it| it.crashed().is_some() || self.error(it).is_some());
        let mut announced = caused.iter().filter_map(|record| match &record.what {
            What::Noted { note: Note::Announced(kind, fields), .. } => Some((record.id, json::call(kind, fields))),
            _ => None,
        });
        let (mut effects, mut named) = (Vec::new(), Vec::new());
        for entry in output.entries.iter().take(10 * COUNT_MAX) {
            let (line, place) = (entry.line, self.steps.len());
            let origin = Origin { step, line, place, effect: effects.len() };
            let kind = if let Some((name, value)) = variable(entry) {
                named.push(name.clone());
                let change = self.set_variable(output.server, name, value);
                // A set that is read back from a disk may have another order.
                let is_real = |it: &Change| line.is_some() || !it.smallest_differences().is_empty();
                change.filter(is_real).map(EffectKind::Change)
            } else if matches!(entry.letter, ANNOUNCE | VOTE) {
                announced.next().map(|(record, text)| {
                    self.positions.insert(record, Position::of(origin));
                    self.bytes += text.len();
                    EffectKind::Announce(text)
                })
            } else if matches!(entry.letter, SEND | REPLY) {
                sent.next().map(|(id, to)| self.send(id, to, origin))
            } else if entry.letter == PRINT || !has_failed {
                self.print_or_timer(output.server, entry, origin)
            } else {
                None
            };
            effects.extend(kind.map(|kind| Effect { line, kind }));
        }
        if output.is_complete {
            named.sort();
            effects.extend(self.delete_variables(output.server, |name| named.binary_search(name).is_err()));
        }
        effects
    }

    fn send(&mut self, id: MessageId, to: NodeId, origin: Origin) -> EffectKind {
        let tracked = self.original_mut(id);
        tracked.origin = Some(origin);
        let text = tracked.text.clone();
        match *tracked.payload {
            Message::Answer(..) => EffectKind::Reply(Sent { id, to, text }),
            _ => EffectKind::Send(Sent { id, to, text }),
        }
    }

    fn print_or_timer(&mut self, server: NodeId, entry: &Entry, origin: Origin) -> Option<EffectKind> {
        self.bytes += entry.rest.len();
        Some(match effects::effect(entry.letter, &entry.rest).ok()? {
            effects::Effect::Print(_) => EffectKind::Print(cut(&entry.rest, WHOLE_CHARS_MAX)),
            effects::Effect::SetTimer(name, delay) => {
                self.server_state(server).timers.insert(name.to_owned(), origin);
                EffectKind::SetTimer(cut(name, NAME_CHARS_MAX), delay)
            }
            effects::Effect::CancelTimer(name) => EffectKind::CancelTimer(cut(name, NAME_CHARS_MAX)),
            _ => return None,
        })
    }

    fn set_variable(&mut self, server: NodeId, name: Rc<str>, after: Option<Rc<str>>) -> Option<Change> {
        let variables = &mut self.server_state(server).variables;
        if variables.get(&name) == after.as_ref() {
            return None;
        }
        let before = match &after {
            Some(value) => variables.insert(name.clone(), value.clone()),
            None => variables.remove(&name),
        };
        self.bytes += name.len() + after.as_ref().map_or(0, |it| it.len());
        Some(Change { name, before, after })
    }

    fn delete_variables(&mut self, server: NodeId, is_gone: impl Fn(&Rc<str>) -> bool) -> Vec<Effect> {
        let names = self.server_state(server).variables.keys();
        let names: Vec<_> = names.filter(|name| is_gone(name)).cloned().collect();
        let changes = names.into_iter().filter_map(|it| self.set_variable(server, it, None));
        let effect = |change| Effect { line: None, kind: EffectKind::Change(change) };
        changes.map(effect).collect()
    }
}

/// The name and the value in an entry that gives a variable.
fn variable(entry: &Entry) -> Option<(Rc<str>, Option<Rc<str>>)> {
    let owner = match entry.letter {
        b'D' => "disk.",
        b'N' => "node.",
        b'G' => "",
        _ => return None,
    };
    let (name, value) = entry.rest.split_once('\x01')?;
    let name = format!("{owner}{}", cut(name, NAME_CHARS_MAX));
    let value = (!value.is_empty()).then(|| cut(value, WHOLE_CHARS_MAX).into());
    Some((name.into(), value))
}
