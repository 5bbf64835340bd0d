//! Faults that are aimed at events: a *strike* mostly hits the node that has just acted, or the message that it sent.

use super::branch::{Deed, Event, Flight};
use super::run::Run;
use super::shape::join;
use crate::explore::Planned;
use crate::sim::{Input, MessageFault, MessageId, Micros, NodeFault, NodeId, Power, Random};

const MILLION: u64 = 1_000_000;
/// At most so many of a thousand events are struck.
const STRIKES_PER_MILLE: u64 = 160;
/// A mood has up to this many habits.
const HABITS_MAX: u64 = 4;
/// A habit strikes at most so many times in a thousand events.
const HABIT_PER_MILLE: u64 = 60;
const HELD_MAX: usize = 8;
/// The longest span of a mood's faults, and its longest gap between requests.
const SPAN_PACES: u64 = 3;
const GAP_PACES: u64 = 2;

#[derive(Copy, Clone, PartialEq, Eq)]
enum Strike {
    /// A crash with a restart at once.
    Reboot,
    Crash,
    Pause,
    /// A partition that leaves the node alone, or with one other.
    Isolate,
    Cut,
    /// Brings the next repair forward.
    Repair,
    Drop,
    Delay,
    /// Delays or drops most of what the node has in flight.
    Stall,
    /// Holds the message, or a copy of it.
    Hold,
    /// Delivers a held message.
    Deliver,
    /// Reboots one end of a held message, and delivers it soon after.
    Echo,
    Request,
}

#[rustfmt::skip]
const STRIKES: [Strike; 13] = {
    use Strike::*;
    [Reboot, Crash, Pause, Isolate, Cut, Repair, Drop, Delay, Stall, Hold, Deliver, Echo, Request]
};

/// The same strike at events of one shape.
#[derive(Copy, Clone)]
struct Habit {
    shape: u64,
    strike: Strike,
    ppm: u64,
}

/// How one stretch of a run is treated. Each stretch leaves out some kinds of strike, as in swarm testing.
#[derive(Default)]
struct Mood {
    /// A kind is listed as often as it is likely.
    strikes: Vec<Strike>,
    habits: Vec<Habit>,
    per_mille: u64,
    /// How long faults last, roughly.
    span: Micros,
    request_gap: Micros,
    /// It prefers the requests that this salt hashes to less than `request_quarters`.
    request_salt: u64,
    request_quarters: u64,
}

pub(super) struct Striker {
    pub random: Random,
    pub servers: Vec<NodeId>,
    pace: Micros,
    mood: Mood,
    /// The shapes of all events so far with their counts, sorted.
    counts: Vec<(u64, u64)>,
    events: u64,
}

impl Striker {
    pub fn new(servers: Vec<NodeId>, pace: Micros, random: Random) -> Self {
        Self { random, servers, pace, mood: Mood::default(), counts: Vec::new(), events: 0 }
    }

    pub fn change_mood(&mut self) {
        let mut strikes = Vec::new();
        while strikes.is_empty() {
            for strike in STRIKES {
                strikes.extend(core::iter::repeat_n(strike, pick(&[0, 0, 0, 1, 1, 4], &mut self.random).unwrap_or(0)));
            }
        }
        let mut habits = Vec::new();
        for _ in 0..self.random.between(1, HABITS_MAX) {
            if let Some((shape, count)) = pick(&self.counts, &mut self.random)
                && let Some(strike) = pick(&strikes, &mut self.random)
            {
                let ppm_max = HABIT_PER_MILLE * 1_000 * self.events / count;
                habits.push(Habit { shape, strike, ppm: self.halved(MILLION, 3).min(self.halved(ppm_max, 3)) });
            }
        }
        self.mood = Mood {
            strikes,
            habits,
            per_mille: self.halved(STRIKES_PER_MILLE, 4),
            span: Micros(self.halved(self.pace.0 * SPAN_PACES, 4)),
            request_gap: Micros(self.halved(self.pace.0 * GAP_PACES, 5)),
            request_salt: self.random.below(u64::MAX),
            request_quarters: self.halved(4, 3),
        };
    }

    /// The number, halved fewer than `times` times.
    fn halved(&mut self, number: u64, times: u64) -> u64 {
        number >> self.random.below(times)
    }

    pub fn request_gap(&mut self) -> Micros {
        self.random.span(Micros(1), self.mood.request_gap)
    }

    /// A request of a client that waits for no answer.
    pub fn request(&mut self, run: &Run) -> Option<Input> {
        let mut requests = run.world.requests();
        requests.retain(|(client, _)| !run.is_busy(*client));
        // The first byte of a request is the tag of its kind.
        let is_preferred = |bytes: &[u8]| {
            join(self.mood.request_salt, bytes.first().copied().unwrap_or(0).into()) % 4 < self.mood.request_quarters
        };
        if requests.iter().any(|(_, request)| is_preferred(&request.0)) {
            requests.retain(|(_, request)| is_preferred(&request.0));
        }
        let (client, request) = requests.get(self.random.below(requests.len() as u64) as usize)?;
        Some(Input::Request(*client, request.clone()))
    }

    /// Strikes at one of the run's latest events.
    pub fn strike_once(&mut self, run: &mut Run) {
        if let Some(event) = pick(&run.targets, &mut self.random)
            && let Some(strike) = pick(&self.mood.strikes, &mut self.random)
        {
            self.strike(run, strike, event);
        }
    }

    /// Strikes at some of the run's latest events. Each shape gets the same share, so that heartbeats do not crowd out
    /// the rare events.
    pub fn react(&mut self, run: &mut Run) {
        let mut last_shape = None;
        for nth in 0..run.targets.len() {
            let event = run.targets[nth];
            let share = self.count(event.shape) * self.counts.len() as u64;
            let ppm = (self.mood.per_mille * 1_000 * self.events / share).min(MILLION / 2);
            if self.random.below(MILLION) < ppm
                && let Some(strike) = pick(&self.mood.strikes, &mut self.random)
            {
                self.strike(run, strike, event);
            }
            for habit in 0..self.mood.habits.len() {
                let Habit { shape, strike, ppm } = self.mood.habits[habit];
                // The messages of a broadcast are one event for their sender.
                let is_new = last_shape != Some(shape) || matches!(strike, Strike::Drop | Strike::Delay | Strike::Hold);
                if shape == event.shape && is_new && self.random.below(MILLION) < ppm {
                    self.strike(run, strike, event);
                }
            }
            last_shape = Some(event.shape);
        }
        run.targets.clear();
    }

    /// Counts an event. Returns how many of its shape there have been.
    fn count(&mut self, shape: u64) -> u64 {
        let index = self.counts.partition_point(|(known, _)| *known < shape);
        if self.counts.get(index).is_none_or(|(known, _)| *known != shape) {
            self.counts.insert(index, (shape, 0));
        }
        self.events += 1;
        self.counts[index].1 += 1;
        self.counts[index].1
    }

    fn strike(&mut self, run: &mut Run, strike: Strike, event: Event) {
        let longest = self.halved(self.mood.span.0, 3);
        let span = self.random.span(Micros(longest / 8), Micros(longest));
        match strike {
            Strike::Reboot | Strike::Crash | Strike::Pause | Strike::Isolate | Strike::Cut | Strike::Stall => {
                let is_aimed = self.random.below(4) > 0 && self.servers.contains(&event.node);
                if let Some(any) = pick(&self.servers, &mut self.random) {
                    self.strike_node(run, strike, if is_aimed { event.node } else { any }, span);
                }
            }
            Strike::Drop | Strike::Delay | Strike::Hold => {
                let message = match event.deed {
                    Deed::Sent(message) => Some(message),
                    _ => run.world.flights().iter().rfind(|it| it.from == event.node).map(|it| it.id),
                };
                if let Some(message) = message {
                    self.strike_message(run, strike, message, span);
                }
            }
            Strike::Deliver | Strike::Echo => self.deliver_held(run, strike),
            Strike::Repair => {
                let now = run.now();
                let is_repair = |act: &Planned| act.at > now && !matches!(act.input, Input::Message(..));
                if let Some(index) = run.agenda.iter().position(is_repair) {
                    let repair = run.agenda.remove(index);
                    run.later(Micros::ZERO, repair.input);
                }
            }
            Strike::Request => {
                if let Some(request) = self.request(run) {
                    run.later(Micros::ZERO, request);
                }
            }
        }
    }

    fn strike_node(&mut self, run: &mut Run, strike: Strike, node: NodeId, span: Micros) {
        let other = pick(&self.servers, &mut self.random).unwrap_or(node);
        match (strike, run.world.power(node)) {
            (Strike::Reboot, Power::Up) => fail_for(run, Input::node(node, NodeFault::Crash), Micros::ZERO),
            (Strike::Crash, Power::Up) => fail_for(run, Input::node(node, NodeFault::Crash), span),
            (Strike::Pause, Power::Up) => fail_for(run, Input::node(node, NodeFault::Pause), span),
            // The search may begin at a moment with faults that nothing else would end.
            (Strike::Reboot, Power::Down(_)) => run.later(Micros::ZERO, Input::node(node, NodeFault::Restart)),
            (Strike::Reboot, Power::Paused(_)) => run.later(Micros::ZERO, Input::node(node, NodeFault::Resume)),
            (Strike::Isolate, _) => {
                let has_company = self.servers.len() > 3 && self.random.below(2) == 0;
                let (few, rest) = self.servers.iter().partition(|id| **id == node || has_company && **id == other);
                run.agenda.retain(|act| act.input != Input::HealAll);
                fail_for(run, Input::Partition(vec![few, rest]), span + span);
            }
            (Strike::Cut, _) => {
                let cut = if self.random.below(2) == 0 { Input::Cut(node, other) } else { Input::Cut(other, node) };
                fail_for(run, cut, span + span);
            }
            (Strike::Stall, _) => {
                let fault = if self.random.below(3) == 0 { MessageFault::Drop } else { MessageFault::Delay(span) };
                let thirds = self.random.between(2, 3);
                for flight in run.world.flights() {
                    if flight.from == node && !flight.is_held && self.random.below(3) < thirds {
                        run.later(Micros::ZERO, Input::Message(flight.id, fault));
                    }
                }
            }
            _ => {}
        }
    }

    fn strike_message(&mut self, run: &mut Run, strike: Strike, message: MessageId, span: Micros) {
        let now = |run: &mut Run, fault| run.later(Micros::ZERO, Input::Message(message, fault));
        match strike {
            Strike::Drop => now(run, MessageFault::Drop),
            Strike::Delay => now(run, MessageFault::Delay(Micros(span.0 / 2))),
            _ if held(run).len() < HELD_MAX => {
                if self.random.below(3) == 0 {
                    now(run, MessageFault::Duplicate);
                }
                now(run, MessageFault::Hold);
                if self.random.below(2) == 0 {
                    run.later(span, Input::Message(message, MessageFault::DeliverNow));
                }
            }
            _ => {}
        }
    }

    fn deliver_held(&mut self, run: &mut Run, strike: Strike) {
        let Some(flight) = pick(&held(run), &mut self.random) else { return };
        let end = if self.random.below(2) == 0 { flight.from } else { flight.to };
        let mut after = Micros::ZERO;
        if strike == Strike::Echo && self.servers.contains(&end) {
            self.strike_node(run, Strike::Reboot, end, Micros::ZERO);
            let longest = Micros(self.halved(self.pace.0, 6));
            after = self.random.span(Micros::ZERO, longest);
        }
        run.later(after, Input::Message(flight.id, MessageFault::DeliverNow));
    }
}

fn fail_for(run: &mut Run, fault: Input, span: Micros) {
    let repair = fault.undo().expect("a strike can be undone");
    run.later(Micros::ZERO, fault);
    run.later(span, repair);
}

fn held(run: &Run) -> Vec<Flight> {
    let mut flights = run.world.flights();
    flights.retain(|flight| flight.is_held);
    flights
}

fn pick<T: Copy>(all: &[T], random: &mut Random) -> Option<T> {
    all.get(random.below(all.len() as u64) as usize).copied()
}
