//! A server: it hands each event to its interpreter, and carries out what comes back.

use super::{Ask, Disk, Message, Note, Timer, Workshop};
use crate::assignment::Retry;
use crate::effects::{self, Effect, NAME_CHARS_MAX, records};
use crate::error::Error;
use crate::json::cut;
use core::cell::OnceCell;
use core::hash::{Hash, Hasher};
use engine::sim::{Cx, Micros, NodeId};
use python::{Call, Done, Op, Python};
use std::rc::Rc;

/// The fuel (the interpreter's budget of work) for serialising a program's `disk`.
const READING_FUEL: u32 = 2_000_000;
/// The fuel for listing the variables and calling `show()`, which the page does for every node that has changed.
const LOOK_FUEL: u32 = 4_000_000;
/// Once the values of a `Look` have this many characters in total, further long values are truncated with `…`.
const LOOK_CHARS_MAX: usize = 40_000;
/// The fuel for a read that only measures a cost. A run has hundreds of them.
const PROBE_FUEL: u32 = 200_000;
pub const TIMERS_MAX: usize = 200;
const CAN_COMMIT: &str = "can_commit";

/// Prices in the engine's units of work. Together they bound a run's time, its steps and its trace.
const FUEL_PER_WORK_UNIT: u32 = 32;
const BYTES_PER_WORK_UNIT: usize = 16;
const CALL_WORK: u64 = 20;
const EFFECT_WORK: u64 = 20;
const COPY_WORK: u64 = 500;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Server {
    pub role: String,
    pub role_since: Micros,
    /// After an error it does nothing until it is restarted.
    pub has_failed: bool,
    timers: Vec<String>,
}

/// Is told of each call of a handler, with the interpreter after it.
pub trait Observer: core::fmt::Debug {
    fn called(&self, server: NodeId, call: Call<'_>, done: &Done, python: &Python);
}

/// A snapshot of a server for display. Each pair is a name and a value.
#[derive(Default)]
pub struct Look {
    pub disk: Vec<(String, String)>,
    pub memory: Vec<(String, String)>,
    pub globals: Vec<(String, String)>,
    /// This field and the next two come from the program's `show()`.
    pub role: Option<String>,
    pub facts: Vec<(String, String)>,
    pub strip: Vec<String>,
    pub error: Option<Error>,
}

/// A server's serialised `disk`, and the work that serialising took.
#[derive(Default)]
pub struct Reading {
    pub text: String,
    pub work: u64,
}

/// A server's interpreter. Two are equal if their `disk` is.
#[derive(Clone, Default)]
pub struct Stored {
    python: Option<Python>,
    look: OnceCell<Rc<Look>>,
    reading: OnceCell<Rc<Reading>>,
}

impl Stored {
    /// Makes a call in a copy, since even looking changes the fuel of later calls.
    fn call_in_copy(&self, call: Call<'_>, fuel: u32) -> Option<Done> {
        Some(self.python.clone()?.call(call, fuel))
    }

    /// Its `disk`, which is read once after each handler.
    pub fn reading(&self) -> &Reading {
        self.reading.get_or_init(|| {
            let done = self.call_in_copy(Call::new(Op::Disk, ""), READING_FUEL);
            let reading = done.map(|done| Reading { work: COPY_WORK + work(&done), text: done.text });
            Rc::new(reading.unwrap_or_default())
        })
    }

    /// The answer that the server would give to a request at once. The server is not changed.
    pub fn answer(&self, ask: Ask) -> Option<String> {
        let done = self.call_in_copy(Call::new(Op::Request, &request(1, 0, ask)), PROBE_FUEL)?;
        let mut effects = effects::read(&done.text).ok()?.into_iter();
        effects.find_map(|effect| match effect {
            Effect::Reply(.., value) => Some(value.to_owned()),
            _ => None,
        })
    }

    pub fn look(&self) -> &Look {
        let look = || self.python.as_ref().map(Look::of).unwrap_or_default();
        self.look.get_or_init(|| Rc::new(look()))
    }
}

impl Look {
    /// Looks into a copy, since even looking changes the fuel of later calls.
    pub fn of(python: &Python) -> Self {
        let done = python.clone().call(Call::new(Op::Look, ""), LOOK_FUEL);
        let mut look = Self { error: Error::of(&done), ..Self::default() };
        let mut room = LOOK_CHARS_MAX;
        for (letter, rest) in records(&done.text).take(150) {
            let (name, value) = rest.split_once('\x01').unwrap_or((rest, ""));
            // Release 0.1.1's Python silently truncates at 200 characters. Cutting at 199 adds the `…`.
            let chars_max = if python.is_released() { 199 } else { room.max(200) };
            let pair = (cut(name, NAME_CHARS_MAX), cut(value, chars_max));
            room = room.saturating_sub(pair.1.chars().count());
            match letter {
                b'D' => look.disk.push(pair),
                b'N' => look.memory.push(pair),
                b'G' => look.globals.push(pair),
                b'F' => look.facts.push(pair),
                b'C' => look.strip.push(cut(name, 6)),
                b'o' => look.role = Some(pair.0),
                _ => {}
            }
        }
        look
    }
}

impl PartialEq for Stored {
    fn eq(&self, other: &Self) -> bool {
        self.reading().text == other.reading().text
    }
}

impl Eq for Stored {}

impl Hash for Stored {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.reading().text.hash(hasher);
    }
}

impl core::fmt::Debug for Stored {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Stored")
    }
}

/// A request as the program gets it.
fn request(client: u16, number: u32, ask: Ask) -> String {
    let (kind, field) = ask.op.names();
    let value = field.map_or(String::new(), |field| format!(",\"{field}\":{}", ask.value));
    format!("{{\"type\":\"{kind}\",\"client\":{client},\"number\":{number}{value}}}")
}

fn work(done: &Done) -> u64 {
    CALL_WORK + u64::from(done.fuel / FUEL_PER_WORK_UNIT) + (done.text.len() / BYTES_PER_WORK_UNIT) as u64
}

fn call(python: &mut Python, call: &mut Call<'_>, fuel: u32, fixed_seed: Option<i32>, cx: &mut Cx<Workshop>) -> Done {
    call.seed = fixed_seed.unwrap_or(cx.random().below(1 << 30) as i32);
    call.now_ms = cx.now_us().div_euclid(1_000).clamp(i32::MIN.into(), i32::MAX.into()) as i32;
    let done = python.call(*call, fuel);
    cx.spend(work(&done));
    done
}

/// The `disk` of an interpreter that has crashed.
fn recover_disk(mut crashed: Python, cx: &mut Cx<Workshop>) -> Result<String, Error> {
    let done = call(&mut crashed, &mut Call::new(Op::Disk, ""), READING_FUEL, None, cx);
    if let Some(error) = Error::of(&done) {
        return Err(error);
    }
    let saved = records(&done.text).find(|(letter, _)| *letter == b'd');
    saved.map(|(_, text)| text.to_owned()).ok_or(Error::Damaged)
}

impl Server {
    pub fn boot(workshop: &Workshop, disk: &mut Disk, cx: &mut Cx<Workshop>) -> Self {
        let mut server = Self::default();
        cx.spend(COPY_WORK);
        let crashed = core::mem::take(&mut disk.stored).python;
        let saved = crashed.map_or(Ok(String::new()), |crashed| recover_disk(crashed, cx));
        match (&*workshop.program.compiled, saved) {
            (Err(error), _) => server.fail(error.clone(), cx),
            (_, Err(error)) => server.fail(error, cx),
            (Ok(python), Ok(saved)) => {
                disk.stored.python = Some(python.clone());
                let mut boot = Call::new(Op::Boot, &saved);
                // The Python side unpacks this into the size of the cluster and this server's number.
                boot.number = i32::from(workshop.assignment.servers) * 256 + i32::from(cx.me().0 + 1);
                server.handle(workshop, disk, boot, cx);
            }
        }
        server
    }

    pub fn on_message(
        &mut self,
        workshop: &Workshop,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Workshop>,
    ) {
        match message {
            Message::Peer(_, json) => {
                let mut call = Call::new(Op::Message, json);
                call.number = i32::from(from.0 + 1);
                self.handle(workshop, disk, call, cx);
            }
            Message::Ask(number, ask) => {
                let client = from.0 - workshop.assignment.servers;
                if workshop.assignment.retry == Retry::Never {
                    let taken = &mut disk.taken[usize::from(client)];
                    if *number <= *taken {
                        return cx.note(Note::Copy);
                    }
                    *taken = *number;
                }
                let request = request(client + 1, *number, *ask);
                self.handle(workshop, disk, Call::new(Op::Request, &request), cx);
            }
            Message::Answer(..) => {}
        }
    }

    pub fn on_timer(&mut self, workshop: &Workshop, disk: &mut Disk, name: &str, cx: &mut Cx<Workshop>) {
        self.timers.retain(|timer| timer != name);
        self.handle(workshop, disk, Call::new(Op::Timer, name), cx);
    }

    fn handle(&mut self, workshop: &Workshop, disk: &mut Disk, mut event: Call<'_>, cx: &mut Cx<Workshop>) {
        let Some(python) = disk.stored.python.as_mut().filter(|_| !self.has_failed) else {
            return;
        };
        disk.stored.look.take();
        disk.stored.reading.take();
        let done = call(python, &mut event, workshop.program.fuel, workshop.fixed_seed, cx);
        if let Some(observer) = &workshop.observer {
            observer.called(cx.me(), event, &done, python);
        }
        let effects = Error::of(&done).map_or_else(|| effects::read(&done.text), Err);
        if effects.is_err() {
            effects::prints(&done.text).for_each(|text| cx.note(Note::Printed(text)));
        }
        let carry_out = |effect| self.carry_out(workshop, effect, event.seed, cx);
        if let Err(error) = effects.and_then(|all| all.into_iter().try_for_each(carry_out)) {
            self.fail(error, cx);
        }
    }

    fn carry_out(
        &mut self,
        workshop: &Workshop,
        effect: Effect<'_>,
        seed: i32,
        cx: &mut Cx<Workshop>,
    ) -> Result<(), Error> {
        let (servers, clients) = (workshop.assignment.servers, workshop.assignment.clients);
        cx.spend(EFFECT_WORK);
        match effect {
            Effect::Send(to, kind, json) if (1..=servers).contains(&to) => {
                cx.send(NodeId(to - 1), Message::Peer(kind.to_owned(), json.to_owned()));
            }
            Effect::Send(..) => return Err(Error::Damaged),
            Effect::Reply(client, number, value) if (1..=clients).contains(&client) => {
                cx.send(NodeId(servers + client - 1), Message::Answer(number, value.to_owned()));
            }
            Effect::Reply(..) => return Err(Error::NoRequest),
            // Only in release 0.1.1's Python is this announcement genuine: `can_commit()` made it there.
            Effect::Announce(CAN_COMMIT, _) if !workshop.program.is_released() => {
                return Err(Error::OwnVote);
            }
            Effect::Vote(txn) => {
                // One vote in eight is no. `can_commit` in `prelude.py` uses the same formula.
                let is_able = (i64::from(seed / 256) + i64::from(txn)).rem_euclid(8) != 0;
                let fields = format!("{{\"txn\": {txn}, \"yes\": {is_able}}}");
                cx.note(Note::Announced(CAN_COMMIT.to_owned(), fields));
            }
            Effect::Announce(kind, json) => cx.note(Note::Announced(kind.to_owned(), json.to_owned())),
            Effect::SetTimer(name, delay) => {
                if !self.timers.iter().any(|timer| timer == name) {
                    if self.timers.len() == TIMERS_MAX {
                        return Err(Error::TooManyTimers);
                    }
                    self.timers.push(name.to_owned());
                }
                cx.arm(Timer::Named(name.to_owned()), delay);
            }
            Effect::CancelTimer(name) => {
                self.timers.retain(|timer| timer != name);
                cx.disarm(Timer::Named(name.to_owned()));
            }
            Effect::Print(text) => cx.note(Note::Printed(text)),
            Effect::Role(role) => {
                (self.role, self.role_since) = (role.clone(), cx.monotonic());
                cx.note(Note::Role(role));
            }
        }
        Ok(())
    }

    fn fail(&mut self, error: Error, cx: &mut Cx<Workshop>) {
        self.has_failed = true;
        cx.note(Note::Failed(error));
    }
}
