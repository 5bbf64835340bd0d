//! The world: every node, clock, link, message and pending event of a run, and how it steps.

mod apply;
mod check;
mod deliver;
mod queue;
mod sound;
mod untimed;

pub use check::{PERIOD_MIN, SPAN_MAX};
pub use untimed::Upcoming;

use super::DataLoss;
use super::trace::{Leg, LossReason, MessageId, Record, RecordId, Sink, What};
use super::{
    Clock, Cx, Effects, Input, Lie, LinkSettings, Micros, Network, NodeId, Protocol, Random, Schedule, Sorted, TimerOp,
    Writes,
};
use litemap::LiteMap;
use queue::{EventKey, Queue};
use std::rc::Rc;

/// The maximum number of messages in flight at once; any more are dropped, with that reason recorded.
pub const IN_FLIGHT_MAX: usize = 20_000;
/// The largest number of schedules in one run.
pub const SCHEDULES_MAX: usize = 64;

/// A world's initial configuration, apart from its protocol.
#[derive(Copy, Clone, Debug)]
pub struct WorldConfig {
    /// Decides every random number of the run.
    pub seed: u64,
    /// The link settings before any fault.
    pub link: LinkSettings,
}

/// Whether a node runs.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Power {
    /// It runs.
    Up,
    /// It is paused, since this record.
    Paused(RecordId),
    /// It is down, since this record.
    Down(RecordId),
    /// It has not started yet: its first event is still to come.
    Off,
}

/// A timer that is armed.
#[derive(Clone, Debug)]
pub struct ArmedTimer {
    /// When it was armed.
    pub armed_at: Micros,
    /// When it fires, in true time.
    pub fire_at: Micros,
    /// The record of the handler that armed it.
    pub cause: RecordId,
    queued: Option<EventKey>,
}

/// One node and all that belongs to it.
#[derive(Clone, Debug)]
#[allow(missing_docs)]
pub struct Slot<P: Protocol> {
    /// Whether it runs.
    pub power: Power,
    /// Its volatile state, unless it is down.
    pub node: Option<P::Node>,
    /// Its durable state, as it sees it.
    pub disk: P::Disk,
    /// How its disk treats writes.
    pub writes: Writes<P::Disk>,
    pub clock: Clock,
    /// Its armed timers.
    pub timers: LiteMap<P::Timer, ArmedTimer>,
    /// How late it handles everything.
    pub slow: Micros,
    /// How it lies.
    pub lie: Lie,
    random: Random,
}

impl<P: Protocol> Slot<P> {
    /// A copy of the disk to roll back to, if its next write is to be lost or torn.
    fn disk_before_faulty_write(&self) -> Option<Box<P::Disk>> {
        match self.writes {
            Writes::Durable | Writes::Cached(_) => None,
            Writes::LosesNext(_) | Writes::TearsNext(_) => Some(Box::new(self.disk.clone())),
        }
    }
}

/// A message on its way.
#[derive(Clone, Debug)]
pub struct InFlight<P: Protocol> {
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// Its content.
    pub payload: Rc<P::Message>,
    /// The record of its sending.
    pub sent: RecordId,
    /// Its way, for drawing.
    pub leg: Leg,
    /// True while the learner holds it.
    pub held: bool,
    end: End,
    queued: Option<EventKey>,
}

impl<P: Protocol> InFlight<P> {
    /// Where it is at the time `at`, in parts per million of its way.
    pub fn at_ppm(&self, at: Micros) -> u32 {
        if self.held { self.leg.from_ppm } else { self.leg.at_ppm(at) }
    }
}

#[derive(Copy, Clone, Debug)]
enum End {
    Arrive,
    Lose(LossReason, Option<RecordId>),
}

/// An empty effects buffer, reused so that handlers need not allocate. A cloned world starts without one.
struct Spare<P: Protocol>(Option<Box<Effects<P>>>);

/// It is no part of the state: a world and its copy print alike.
impl<P: Protocol> core::fmt::Debug for Spare<P> {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        out.write_str("Spare")
    }
}

impl<P: Protocol> Clone for Spare<P> {
    fn clone(&self) -> Self {
        Self(None)
    }
}

#[derive(Clone, Debug)]
enum Event<P: Protocol> {
    Boot(NodeId),
    Message(MessageId),
    Timer(NodeId, P::Timer),
    Schedule(usize),
    Undo(Box<Input>, RecordId),
}

#[derive(Clone, Debug)]
struct Scheduled {
    schedule: Schedule,
    done: u16,
    record: RecordId,
    queued: Option<EventKey>,
}

/// Everything that a run consists of.
#[derive(Clone, Debug)]
pub struct World<P: Protocol> {
    protocol: Rc<P>,
    now: Micros,
    steps: u32,
    next_record: u32,
    next_message: u32,
    next_seq: u64,
    slots: Vec<Slot<P>>,
    network: Network,
    in_flight: Sorted<MessageId, InFlight<P>>,
    queue: Queue<Event<P>>,
    schedules: Vec<Scheduled>,
    last_fault: Option<RecordId>,
    last_data_loss: Option<DataLoss>,
    /// See [`World::keep_old_timers`].
    has_old_timers: bool,
    work: u64,
    spare: Spare<P>,
}

impl<P: Protocol> World<P> {
    /// A world in which nothing has happened yet; its first steps start the nodes.
    pub fn new(protocol: P, config: WorldConfig) -> Self {
        let count = protocol.node_count();
        let slot = |index| Slot {
            power: Power::Off,
            node: None,
            disk: P::Disk::default(),
            writes: Writes::Durable,
            clock: Clock::new(),
            timers: LiteMap::new(),
            slow: Micros::ZERO,
            lie: Lie(0),
            random: Random::stream(config.seed, u64::from(index)),
        };
        let mut world = Self {
            protocol: Rc::new(protocol),
            now: Micros::ZERO,
            steps: 0,
            next_record: 0,
            next_message: 0,
            next_seq: 0,
            slots: (0..count).map(slot).collect(),
            network: Network::new(config.seed, config.link),
            in_flight: Sorted::new(),
            queue: Queue::new(),
            schedules: Vec::new(),
            last_fault: None,
            last_data_loss: None,
            has_old_timers: false,
            work: 0,
            spare: Spare(None),
        };
        for index in 0..count {
            world.enqueue(Micros::ZERO, Event::Boot(NodeId(index)));
        }
        world
    }

    /// The protocol with its configuration.
    pub fn protocol(&self) -> &P {
        &self.protocol
    }

    /// The time of the last step.
    pub fn now(&self) -> Micros {
        self.now
    }

    /// How many steps were taken.
    pub fn steps(&self) -> u32 {
        self.steps
    }

    /// How many records were made.
    pub fn records(&self) -> u32 {
        self.next_record
    }

    /// The work so far: the messages, nodes and links that faults visited, and what handlers [spent](Cx::spend).
    pub fn work(&self) -> u64 {
        self.work
    }

    /// The time of the next step in the absence of input; `None` if nothing more is due before the
    /// [end](Micros::END).
    #[inline]
    pub fn next_at(&self) -> Option<Micros> {
        match self.queue.first() {
            Some(&((at, _), _)) if at.0 <= Micros::END.0 => Some(at),
            _ => None,
        }
    }

    /// All nodes, in order.
    pub fn slots(&self) -> &[Slot<P>] {
        &self.slots
    }

    /// One node, unless there is none of that number.
    pub fn slot(&self, id: NodeId) -> Option<&Slot<P>> {
        self.slots.get(id.index())
    }

    /// The volatile state of a node, unless it is down.
    pub fn node(&self, id: NodeId) -> Option<&P::Node> {
        self.slot(id)?.node.as_ref()
    }

    /// The node that plays a role now.
    pub fn player(&self, role: u8) -> Option<NodeId> {
        // Monitors call this after every step, so a small world uses an array on the stack.
        let (mut on_stack, mut on_heap) = ([None; 8], Vec::new());
        let slots = &self.slots[..];
        let nodes = on_stack.get_mut(..slots.len()).unwrap_or_else(|| {
            on_heap.resize(slots.len(), None);
            &mut on_heap
        });
        for place in 0..slots.len() {
            nodes[place] = slots[place].node.as_ref();
        }
        self.protocol.select(role, nodes)
    }

    /// Every node number.
    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<P> {
        (0..self.protocol.node_count()).map(NodeId)
    }

    /// The links.
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The messages on their way, in the order in which they were sent.
    pub fn in_flight(&self) -> &Sorted<MessageId, InFlight<P>> {
        &self.in_flight
    }

    /// The last time that a disk lost data. A wipe of an empty disk loses none, and neither does a torn write.
    pub fn last_data_loss(&self) -> Option<DataLoss> {
        self.last_data_loss
    }

    /// The record of the last fault or cure, when there was one.
    pub fn last_fault(&self) -> Option<RecordId> {
        self.last_fault
    }

    /// Whether a disk is set to lose or tear its next write.
    pub fn is_a_write_at_risk(&self) -> bool {
        self.last_fault.is_some() && self.slots.iter().any(|slot| slot.writes.strikes_next().is_some())
    }

    /// How many schedules are still to act.
    pub fn schedules_running(&self) -> usize {
        self.schedules.iter().filter(|scheduled| scheduled.queued.is_some()).count()
    }

    /// Takes every step that is due by this time.
    pub fn run_until(&mut self, until: Micros, sink: &mut dyn Sink<P>) {
        while self.step_by(until, sink) {}
    }

    /// Takes every step that is due before this time.
    pub fn run_before(&mut self, at: Micros, sink: &mut dyn Sink<P>) {
        if at > Micros::ZERO {
            self.run_until(at - Micros(1), sink);
        }
    }

    /// Takes the next step if it is due by this time.
    pub fn step_by(&mut self, until: Micros, sink: &mut dyn Sink<P>) -> bool {
        self.next_at().is_some_and(|at| at <= until) && self.step(sink)
    }

    /// Takes the next step. False when nothing is left to happen.
    pub fn step(&mut self, sink: &mut dyn Sink<P>) -> bool {
        if self.next_at().is_none() {
            return false;
        }
        let ((at, _), event) = self.queue.pop_first().expect("the next step is queued");
        self.now = at;
        match event {
            Event::Boot(id) => self.boot(id, None, None, sink),
            Event::Message(message) => self.end_flight(message, sink),
            Event::Timer(id, timer) => self.fire(id, timer, None, sink),
            Event::Schedule(index) => self.run_schedule(index, sink),
            Event::Undo(input, cause) => {
                // `perform` has already recorded any error in the trace.
                let _ = self.perform(&input, Some(cause), sink);
            }
        }
        self.steps += 1;
        debug_assert_eq!(self.check_periodically(), Ok(()), "after step {}", self.steps);
        true
    }

    #[inline]
    fn enqueue(&mut self, at: Micros, event: Event<P>) -> EventKey {
        let key = (at, self.next_seq);
        self.next_seq += 1;
        self.queue.push(key, event);
        key
    }

    #[inline(always)]
    fn record(
        &mut self,
        cause: Option<RecordId>,
        blame: Option<RecordId>,
        what: What<P>,
        sink: &mut dyn Sink<P>,
    ) -> RecordId {
        let id = RecordId(self.next_record);
        self.next_record += 1;
        sink.record(Record { id, step: self.steps, at: self.now, cause, blame, what });
        id
    }

    fn boot(&mut self, id: NodeId, cause: Option<RecordId>, blame: Option<RecordId>, sink: &mut dyn Sink<P>) {
        let record = self.record(cause, blame, What::Booted { node: id }, sink);
        let mut effects = self.spare.0.take().unwrap_or_default();
        let now = self.now;
        let slot = &mut self.slots[id.index()];
        let before = slot.disk_before_faulty_write();
        let (clock, random) = (&slot.clock, &mut slot.random);
        let mut cx = context(id, clock, now, slot.lie, random, &mut effects);
        slot.node = Some(self.protocol.boot(&mut slot.disk, &mut cx));
        slot.power = Power::Up;
        self.work = self.work.wrapping_add(cx.spent);
        self.write(id, before, record, effects, sink);
    }

    fn fire(&mut self, id: NodeId, timer: P::Timer, blame: Option<RecordId>, sink: &mut dyn Sink<P>) {
        let armed = self.slots[id.index()].timers.remove(&timer);
        let armed = armed.expect("a timer that fires is armed");
        let what = What::Fired { node: id, timer: timer.clone() };
        let record = self.record(Some(armed.cause), blame, what, sink);
        self.handle(id, record, sink, |protocol, node, disk, cx| {
            protocol.on_timer(node, disk, timer, cx);
        });
    }

    /// Runs one handler of a node that is up, and carries out its effects.
    fn handle(
        &mut self,
        id: NodeId,
        record: RecordId,
        sink: &mut dyn Sink<P>,
        run: impl FnOnce(&P, &mut P::Node, &mut P::Disk, &mut Cx<P>),
    ) {
        let now = self.now;
        let slot = &mut self.slots[id.index()];
        debug_assert_eq!(slot.power, Power::Up, "a handler of {id:?} runs");
        let before = slot.disk_before_faulty_write();
        let node = slot.node.as_mut().expect("a node that is up has a state");
        let mut effects = self.spare.0.take().unwrap_or_default();
        let (clock, random) = (&slot.clock, &mut slot.random);
        let mut cx = context(id, clock, now, slot.lie, random, &mut effects);
        run(&self.protocol, node, &mut slot.disk, &mut cx);
        self.work = self.work.wrapping_add(cx.spent);
        self.write(id, before, record, effects, sink);
    }

    /// Carries out a handler's effects after its disk write. `before` holds the disk's previous contents if it is
    /// faulty.
    fn write(
        &mut self,
        id: NodeId,
        before: Option<Box<P::Disk>>,
        record: RecordId,
        effects: Box<Effects<P>>,
        sink: &mut dyn Sink<P>,
    ) {
        let slot = &mut self.slots[id.index()];
        let Some(before) = before.filter(|before| **before != slot.disk) else {
            return self.carry_out(id, record, effects, sink);
        };
        let blame = slot.writes.strikes_next();
        let torn = matches!(slot.writes, Writes::TearsNext(_));
        slot.writes = Writes::Durable;
        slot.disk = if torn { self.protocol.torn(&before, &slot.disk) } else { *before };
        let spoiled = self.record(Some(record), blame, What::Spoiled { node: id, torn }, sink);
        if torn {
            // No other node may learn of a write that did not complete.
            self.crash(id, spoiled);
        } else {
            self.last_data_loss = Some(DataLoss { node: id, record: spoiled, is_wipe: false });
            self.carry_out(id, record, effects, sink);
        }
    }

    fn carry_out(&mut self, id: NodeId, record: RecordId, mut effects: Box<Effects<P>>, sink: &mut dyn Sink<P>) {
        let cause = Some(record);
        drain(&mut effects.timers, |op| match op {
            TimerOp::Arm(timer, delay) => self.arm(id, timer, delay, record),
            TimerOp::Disarm(timer) => self.disarm(id, &timer),
        });
        drain(&mut effects.invokes, |(op, request)| {
            self.record(cause, None, What::Invoked { node: id, op, request }, sink);
        });
        drain(&mut effects.notes, |note| {
            self.record(cause, None, What::Noted { node: id, note }, sink);
        });
        if !effects.sends.is_empty() {
            for (to, message) in effects.sends.drain(..) {
                self.send(id, to, Rc::new(message), record, sink);
            }
        }
        drain(&mut effects.replies, |(op, reply)| {
            self.record(cause, None, What::Replied { node: id, op, reply }, sink);
        });
        self.spare.0 = Some(effects);
    }

    fn arm(&mut self, id: NodeId, timer: P::Timer, delay: Micros, cause: RecordId) {
        let slot = &self.slots[id.index()];
        let fire_at = self.now + slot.clock.to_global(delay) + slot.slow;
        let key = self.enqueue(fire_at, Event::Timer(id, timer.clone()));
        let armed = ArmedTimer { armed_at: self.now, fire_at, cause, queued: Some(key) };
        let replaced = self.slots[id.index()].timers.insert(timer, armed);
        if let Some(ArmedTimer { queued: Some(key), .. }) = replaced {
            self.queue.remove(&key);
        }
    }

    fn disarm(&mut self, id: NodeId, timer: &P::Timer) {
        let armed = self.slots[id.index()].timers.remove(timer);
        if let Some(key) = armed.and_then(|armed| armed.queued) {
            self.queue.remove(&key);
        }
    }
}

/// Hands out the items in order. Most lists are empty or have one item, for which `Vec::drain` costs more, in time and in
/// code.
#[inline(always)]
fn drain<T>(items: &mut Vec<T>, mut take: impl FnMut(T)) {
    if items.len() > 1 {
        items.reverse();
    }
    while let Some(item) = items.pop() {
        take(item);
    }
}

/// The context of a handler of this node that runs at the true time `now`.
fn context<'a, P: Protocol>(
    id: NodeId,
    clock: &Clock,
    now: Micros,
    lie: Lie,
    random: &'a mut Random,
    effects: &'a mut Effects<P>,
) -> Cx<'a, P> {
    Cx::new(id, clock.read(now), lie, random, effects).with_monotonic_us(clock.monotonic(now).0)
}
