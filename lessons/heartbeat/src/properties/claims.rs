//! The safety checks of the heartbeat detector. They compare what the nodes believe with the real faults, and remember
//! when each fault was last present. In this file, `monitor` is the node that receives the heartbeats.
//!
//! Servers and monitors watch each other: a *watcher* trusts or suspects its *target*. A monitor has either a fixed
//! timeout, or an `accrual` detector that learns one. There are three checks: [`JustifiedSuspicion`],
//! [`TimelyDetection`] and [`NoOrderInDoubt`]. The second cannot keep its stated bound after certain faults.
//! [`DeadlineExtended`] reports such a fault, and [`DeadlineMissed`] whether the bound was then really exceeded.

use super::{HeartbeatLesson, suspicion_where};
use crate::protocol::{Accrual, DELAYS_MAX, Heartbeat, LocalUs, Message, Note, OUTAGE, Watched};
use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeId, Power, Record, What, World};
use kit::scene::decimal;
use kit::session::Picture;
use kit::{distinct, inputs, is_down, notes};

/// The shortest and the longest delay on a link.
pub fn delay_range(link: LinkSettings) -> (Micros, Micros) {
    match link.latency {
        Latency::Fixed(delay) => (delay, delay),
        Latency::Uniform(low, high) => (low, high),
        // These have no longest delay; nothing can be promised.
        Latency::Normal(..) | Latency::Exponential(..) => (Micros::ZERO, Latency::MAX),
    }
}

/// How long a fault can have an effect after it is over: until the delays or intervals that were measured meanwhile are
/// forgotten, plus a timeout and a margin of two intervals.
pub fn fault_effect_span(heartbeat: &Heartbeat) -> Micros {
    let remembered = match &heartbeat.accrual {
        Some(accrual) => accrual.window.into(),
        None => DELAYS_MAX as u64,
    };
    heartbeat.timeout() + Micros(heartbeat.interval.0 * (remembered + 2))
}

/// The longest silence that the accrual detector allows, whatever intervals it has learned: they are between zero and an
/// outage, so their deviation is at most half of that.
fn patience_max(heartbeat: &Heartbeat, accrual: &Accrual) -> Micros {
    let outage = heartbeat.interval.0 * OUTAGE;
    let deviation = accrual.least_deviation.0.max(outage / 2);
    Micros(accrual.deadline(outage.cast_signed(), deviation.cast_signed()).unsigned_abs())
}

/// The longest silence that a monitor allows.
pub fn silence_max(heartbeat: &Heartbeat) -> Micros {
    match &heartbeat.accrual {
        Some(accrual) => patience_max(heartbeat, accrual),
        None => heartbeat.timeout(),
    }
}

/// How long a cut lasts at most until the monitor suspects the server behind it.
pub fn cut_noticed_within(heartbeat: &Heartbeat) -> Micros {
    match &heartbeat.accrual {
        // A server that was never heard is trusted for a fixed time, which can outlast every learned timeout.
        Some(accrual) => patience_max(heartbeat, accrual).max(heartbeat.timeout() + heartbeat.interval),
        // Here that time is over before a first order can be due.
        None => heartbeat.timeout(),
    }
}

/// A span in seconds, such as `2.5`.
pub fn seconds(span: Micros) -> String {
    decimal(span.0 as f64 / 1e6, 1)
}

/// A check of one monitor node and its servers.
pub trait Check: Clone + Hash + 'static {
    /// Observes a step.
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal;
}

/// Runs a separate copy of a check for each of at most two monitor nodes.
#[derive(Clone, Hash)]
pub struct PerMonitor<C>([C; 2]);

impl<C: Check> PerMonitor<C> {
    pub fn new(rule: C) -> Self {
        Self([rule.clone(), rule])
    }
}

impl<C: Check> Monitor<Heartbeat> for PerMonitor<C> {
    fn observe(&mut self, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        let rules = world.protocol().monitor_ids().zip(&mut self.0);
        let mut signals = rules.map(|(monitor, rule)| rule.check(monitor, world, records));
        signals.find(|signal| matches!(signal, Signal::Hit(_))).unwrap_or(Signal::Quiet)
    }
}

/// Remembers when a fault was last present.
#[derive(Copy, Clone, Default, Hash)]
struct FaultTracker {
    /// `None` if the fault has never occurred.
    last: Option<Micros>,
    /// Whether the fault was present after the last step, and so lasts until the next step.
    is_present: bool,
}

impl FaultTracker {
    /// Records whether the fault is present after a step.
    fn update(&mut self, is_wrong: bool, now: Micros) {
        if is_wrong || self.is_present {
            self.last = Some(now);
        }
        self.is_present = is_wrong;
    }

    /// Whether the fault was present at most `span` ago.
    fn is_recent(self, now: Micros, span: Micros) -> bool {
        self.last.is_some_and(|at| now - at <= span)
    }
}

/// Whether a node is down, slow, or has a clock of the wrong rate; a pause is none of these.
fn is_impaired(world: &World<Heartbeat>, id: NodeId) -> bool {
    world.slot(id).is_some_and(|slot| {
        let is_down = matches!(slot.power, Power::Down(_));
        is_down || slot.slow > Micros::ZERO || slot.clock.drift_ppm() != 0
    })
}

/// Whether a node is paused, or has stopped on command.
fn is_silent(world: &World<Heartbeat>, id: NodeId) -> bool {
    let is_paused = |id| matches!(world.slot(id).map(|slot| slot.power), Some(Power::Paused(_)));
    let server = world.node(id).and_then(|node| node.server());
    is_paused(id) || server.is_some_and(|server| server.stopped)
}

/// No node is suspected without a reason.
#[derive(Clone)]
pub struct JustifiedSuspicion {
    /// The fault-free link settings.
    link: LinkSettings,
    /// When each node was last down, slow or drifting.
    impaired: Vec<FaultTracker>,
    /// Whether each node was paused or stopped.
    silent: Vec<FaultTracker>,
    /// Whether something was wrong with the way from each server to the monitor, and back.
    links: Vec<[FaultTracker; 2]>,
    /// For each server, how many messages the monitor must still read from it, and it from the monitor, until they have
    /// replaced all that they measured during a fault.
    to_replace: Vec<[u16; 2]>,
    /// Whether this is the check of earlier releases, which overlooks `to_replace` and timers that are fired by hand.
    is_released: bool,
}

/// Leaves out `link` and `is_released`, which never change.
impl Hash for JustifiedSuspicion {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.impaired, &self.silent, &self.links, &self.to_replace).hash(hasher);
    }
}

impl JustifiedSuspicion {
    /// Nothing was wrong so far.
    pub fn new(link: LinkSettings) -> Self {
        Self {
            link,
            impaired: Vec::new(),
            silent: Vec::new(),
            links: Vec::new(),
            to_replace: Vec::new(),
            is_released: false,
        }
    }

    /// The check as earlier releases had it.
    pub fn released(link: LinkSettings) -> Self {
        Self { is_released: true, ..Self::new(link) }
    }

    /// Records the faults present after a step.
    fn track(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) {
        let now = world.now();
        let nodes = world.slots().len();
        self.impaired.resize(nodes, FaultTracker::default());
        self.silent.resize(nodes, FaultTracker::default());
        self.links.resize(nodes, [FaultTracker::default(); 2]);
        // A heartbeat that is sent early teaches the accrual detector an interval that is too short.
        let hurried = inputs(records).find_map(|input| match input {
            Input::FireTimer(id, _) if !self.is_released && *id < world.protocol().monitor() => Some(*id),
            _ => None,
        });
        for id in world.ids() {
            self.impaired[id.index()].update(is_impaired(world, id) || hurried == Some(id), now);
            self.silent[id.index()].update(is_silent(world, id), now);
        }
        // A dropped message no longer reveals its link, so a fault of any message counts for every link.
        let message_tampered = inputs(records).any(|input| matches!(input, Input::Message(..)));
        let network = world.network();
        let (_, most) = delay_range(self.link);
        // Links keep the order of messages, so a slow one delays others even after its link is mended.
        let late = world.in_flight().values().filter(|it| it.held || it.leg.until_at - it.leg.from_at > most);
        let held = distinct(late.map(|flight| (flight.from, flight.to)));
        let is_wrong = |from, to| {
            message_tampered
                || network.cut(from, to).is_some()
                || network.settings(from, to) != self.link
                || held.contains(&(from, to))
        };
        for server in world.protocol().server_ids() {
            let [to, back] = &mut self.links[server.index()];
            to.update(is_wrong(server, monitor), now);
            back.update(is_wrong(monitor, server), now);
        }
    }

    /// Counts the messages that replace what a watcher measured during a fault. Time alone does not tell: a paused
    /// server gets no new answers, and the accrual detector does not learn from the heartbeats that have waited.
    fn track_measurements(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) {
        let heartbeat = world.protocol();
        let timeout = heartbeat.timeout();
        let delivered = records.iter().find_map(|record| match record.what {
            What::Delivered { from, to, .. } => Some((from, to)),
            _ => None,
        });
        self.to_replace.resize(world.slots().len(), [0; 2]);
        for server in heartbeat.server_ids() {
            for (side, watcher, target) in [(0, monitor, server), (1, server, monitor)] {
                let remembered = match &heartbeat.accrual {
                    _ if watcher == server => DELAYS_MAX as u16,
                    Some(accrual) => accrual.window,
                    // A fixed timeout also measures the heartbeats that have waited.
                    None => continue,
                };
                // Messages that a fault has touched can be on their way for up to a timeout.
                let is_disturbed = self.had_fault(world, watcher, target, timeout);
                let was_paused = self.silent[watcher.index()].is_recent(world.now(), timeout);
                let left = &mut self.to_replace[server.index()][side];
                if is_disturbed {
                    // One more, because an interval lies between two messages.
                    *left = remembered + 1;
                } else if delivered == Some((target, watcher)) && !was_paused {
                    *left = left.saturating_sub(1);
                }
            }
        }
    }

    /// Whether a watcher had a reason to suspect a node.
    fn has_reason(&self, world: &World<Heartbeat>, watcher: NodeId, target: NodeId) -> bool {
        let (server, side) = if watcher > target { (target, 0) } else { (watcher, 1) };
        let is_misled = self.to_replace.get(server.index()).is_some_and(|left| left[side] > 0);
        is_misled || self.had_fault(world, watcher, target, fault_effect_span(world.protocol()))
    }

    /// Whether a fault that can cause this suspicion was present at most `span` ago.
    fn had_fault(&self, world: &World<Heartbeat>, watcher: NodeId, target: NodeId, span: Micros) -> bool {
        let heartbeat = world.protocol();
        let recent = |wrong: FaultTracker| wrong.is_recent(world.now(), span);
        let is_monitor = watcher >= heartbeat.monitor();
        let server = if is_monitor { target } else { watcher };
        let [to, back] = self.links[server.index()];
        // The monitor needs heartbeats alone; a server needs them to arrive and the answers to come back.
        recent(self.impaired[watcher.index()])
            || recent(self.impaired[target.index()])
            || recent(self.silent[target.index()])
            || recent(to)
            || (!is_monitor && recent(back))
    }
}

impl Check for JustifiedSuspicion {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        self.track(monitor, world, records);
        if !self.is_released {
            self.track_measurements(monitor, world, records);
        }
        let mut new_suspicions = notes(records).filter_map(|(watcher, note)| match note {
            Note::Suspected { node } => Some((watcher, *node)),
            _ => None,
        });
        // An old suspicion needs a reason too, unless the watcher has yet to read the messages it missed
        // during a pause.
        let span = fault_effect_span(world.protocol());
        let has_caught_up = |id: NodeId| !self.silent[id.index()].is_recent(world.now(), span);
        let is_wrong = |watcher: NodeId, target| {
            monitor_among(watcher, target) == monitor && !self.has_reason(world, watcher, target)
        };
        let old_suspicion =
            || suspicion_where(world, &|watcher, target| has_caught_up(watcher) && is_wrong(watcher, target));
        let wrong = new_suspicions.find(|(watcher, target)| is_wrong(*watcher, *target)).or_else(old_suspicion);
        wrong.map_or(Signal::Quiet, |(watcher, target)| Signal::Hit(unjustified_text(world, watcher, target)))
    }
}

/// The monitor in a pair of a monitor and a server. Monitors have the higher ids.
fn monitor_among(one: NodeId, other: NodeId) -> NodeId {
    one.max(other)
}

fn unjustified_text(world: &World<Heartbeat>, watcher: NodeId, target: NodeId) -> Text {
    let name = HeartbeatLesson::name(world, monitor_among(watcher, target));
    let watcher_is_monitor = watcher > target;
    if watcher_is_monitor {
        text!(
            "{name} suspects S{target}, although S{target} has been running and sending heartbeats all the time.",
            "{name} 怀疑 S{target}，而 S{target} 一直在运行，也一直在发送心跳。"
        )
    } else {
        text!(
            "S{watcher} suspects {name}, although {name} has been running and answering all the time.",
            "S{watcher} 怀疑 {name}，而 {name} 一直在运行，也一直在答复。"
        )
    }
}

/// The monitor does not trust a server that is down for longer than it may.
#[derive(Clone, Default, Hash)]
pub struct TimelyDetection {
    /// When each server sent its last heartbeat, by its own clock and in true time.
    sent: Vec<Option<(LocalUs, Micros)>>,
    /// When something of each server last arrived at the monitor.
    arrived: Vec<Micros>,
    /// Whether the monitor did not run at its usual pace.
    monitor_fault: FaultTracker,
}

impl TimelyDetection {
    fn track(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) {
        self.sent.resize(world.slots().len(), None);
        self.arrived.resize(world.slots().len(), Micros::ZERO);
        for record in records {
            match &record.what {
                What::Sent { from, payload, .. } => {
                    if let Message::Heartbeat { sent_at } = **payload {
                        self.sent[from.index()] = Some((sent_at, world.now()));
                    }
                }
                What::Delivered { from, to, .. } if *to == monitor => {
                    self.arrived[from.index()] = world.now();
                }
                _ => {}
            }
        }
        let is_faulty = is_impaired(world, monitor) || is_silent(world, monitor);
        self.monitor_fault.update(is_faulty, world.now());
    }

    fn last_sent(&self, id: NodeId) -> Micros {
        self.sent[id.index()].map_or(Micros::ZERO, |(_, at)| at)
    }

    fn overdue_hit(&self, monitor: NodeId, world: &World<Heartbeat>, id: NodeId) -> Signal {
        let name = HeartbeatLesson::name(world, monitor);
        let silence = seconds(world.now() - self.last_sent(id));
        Signal::Hit(text!(
            "S{id} is down and sent its last heartbeat {silence} seconds ago, but {name} still trusts it.",
            "S{id} 已宕机，最后一次心跳是 {silence} 秒之前发出的，{name} 却仍然信任它。"
        ))
    }

    /// Whether the monitor may still be catching up after a fault of its own.
    fn monitor_was_faulty(&self, world: &World<Heartbeat>) -> bool {
        let span = fault_effect_span(world.protocol()).max(silence_max(world.protocol()));
        self.monitor_fault.is_recent(world.now(), span)
    }

    /// Whether a server has been silent for longer than the monitor may trust it.
    fn is_overdue(&self, monitor: NodeId, world: &World<Heartbeat>, id: NodeId, watched: &Watched) -> bool {
        let heartbeat = world.protocol();
        // The monitor looks at its servers from time to time only.
        let check_interval = heartbeat.look_every();
        if let Some(accrual) = &heartbeat.accrual {
            let silence = world.now() - self.arrived[id.index()];
            return silence > patience_max(heartbeat, accrual) + check_interval;
        }
        let us = |span: Micros| LocalUs::try_from(span.0).unwrap_or(LocalUs::MAX);
        let clock = world.slot(monitor).map(|slot| &slot.clock);
        let now = clock.map_or(0, |clock| us(clock.monotonic(world.now())));
        // The least delay includes the offset between the clocks, so `sent + delay` is the time at which the last
        // heartbeat was due, by the monitor's clock.
        let last = self.sent[id.index()].zip(watched.least_delay());
        let Some(((sent, _), delay)) = last else { return true };
        now > sent + delay + us(heartbeat.timeout() + check_interval)
    }
}

impl Check for TimelyDetection {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        self.track(monitor, world, records);
        let (now, heartbeat) = (world.now(), world.protocol());
        // At its start, the monitor trusts every server until a first heartbeat could have arrived.
        let grace = heartbeat.timeout() + heartbeat.interval + heartbeat.look_every();
        let wrong = trusted_dead(monitor, world).find(|(id, watched)| {
            now > grace && !self.monitor_was_faulty(world) && self.is_overdue(monitor, world, *id, watched)
        });
        wrong.map_or(Signal::Quiet, |(id, _)| self.overdue_hit(monitor, world, id))
    }
}

/// The servers that are down, and that a monitor trusts.
fn trusted_dead(monitor: NodeId, world: &World<Heartbeat>) -> impl Iterator<Item = (NodeId, &Watched)> {
    let state = world.node(monitor).and_then(|node| node.monitor());
    let servers = state.map_or(&[][..], |state| &state.servers);
    let servers = world.protocol().server_ids().zip(servers);
    servers.filter(|(id, watched)| watched.trusted && is_down(world, *id))
}

/// Hits when a monitor trusts a dead server, and [`TimelyDetection`] allows it more time than the stated bound.
#[derive(Clone, Default, Hash)]
pub struct DeadlineExtended(TimelyDetection);

impl Check for DeadlineExtended {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        let (Self(detection), heartbeat) = (self, world.protocol());
        detection.track(monitor, world, records);
        for (id, _) in trusted_dead(monitor, world) {
            if detection.monitor_was_faulty(world) {
                return monitor_fault_hit(world, monitor);
            }
            let is_late = detection.arrived[id.index()] > detection.last_sent(id) + heartbeat.interval;
            if is_late && heartbeat.accrual.is_some() {
                let name = HeartbeatLesson::name(world, monitor);
                return Signal::Hit(text!(
                    "a message of S{id} reached {name} late, and φ counts from the arrival.",
                    "S{id} 的消息很晚才到达 {name}，而 φ 从到达时算起。"
                ));
            }
        }
        Signal::Quiet
    }
}

/// Once [`DeadlineExtended`] has hit, hits when a dead server is trusted for longer than the stated bound, in true time.
#[derive(Clone, Default, Hash)]
pub struct DeadlineMissed {
    extension: DeadlineExtended,
    was_extended: bool,
}

impl Check for DeadlineMissed {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        self.was_extended |= self.extension.check(monitor, world, records) != Signal::Quiet;
        if !self.was_extended {
            return Signal::Quiet;
        }
        let DeadlineExtended(detection) = &self.extension;
        let heartbeat = world.protocol();
        let most = silence_max(heartbeat) + heartbeat.look_every();
        let due = |id: NodeId| match heartbeat.accrual {
            Some(_) => detection.last_sent(id) + heartbeat.interval,
            None => detection.last_sent(id).max(detection.arrived[id.index()]),
        };
        let wrong = trusted_dead(monitor, world).find(|(id, _)| world.now() > due(*id) + most);
        wrong.map_or(Signal::Quiet, |(id, _)| detection.overdue_hit(monitor, world, id))
    }
}

fn monitor_fault_hit(world: &World<Heartbeat>, monitor: NodeId) -> Signal {
    let name = HeartbeatLesson::name(world, monitor);
    Signal::Hit(text!(
        "{name} was down, paused or slow, or its clock ran at the wrong rate.",
        "{name} 曾宕机、停顿或变慢，或者它的时钟快慢不准。"
    ))
}

/// A monitor that is cut off does not order any server to stop.
#[derive(Clone, Default, Hash)]
pub struct NoOrderInDoubt {
    /// Since when the monitor hears nothing from each server, because the link is cut.
    cut_since: Vec<Option<Micros>>,
    /// Whether the monitor did not run at its usual pace.
    monitor_fault: FaultTracker,
    /// An order is tolerated after a recent fault of the monitor itself. If this is set, only those orders are hits;
    /// otherwise only the others are.
    reports_tolerated: bool,
    /// Whether this is the check of earlier releases, which overlooks servers that were never heard.
    is_released: bool,
}

impl NoOrderInDoubt {
    /// The check that hits at tolerated orders instead of violations.
    pub fn tolerated_orders() -> Self {
        Self { reports_tolerated: true, ..Self::default() }
    }

    /// The check as earlier releases had it.
    pub fn released() -> Self {
        Self { is_released: true, ..Self::default() }
    }
}

impl Check for NoOrderInDoubt {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        let (now, heartbeat) = (world.now(), world.protocol());
        self.cut_since.resize(usize::from(heartbeat.servers), None);
        for (id, since) in heartbeat.server_ids().zip(&mut self.cut_since) {
            *since = match world.network().cut(id, monitor) {
                Some(_) => since.or(Some(now)),
                None => None,
            };
        }
        let is_faulty = is_impaired(world, monitor) || is_silent(world, monitor);
        self.monitor_fault.update(is_faulty, now);
        // After `patience`, every cut-off server is suspected. After a fault of its own, the monitor needs longer.
        let patience = if self.is_released { silence_max(heartbeat) } else { cut_noticed_within(heartbeat) };
        let is_long_ago = |since: &&Option<Micros>| since.is_some_and(|at| now - at > patience);
        let recovery_span = patience + heartbeat.interval + heartbeat.interval;
        let silent = self.cut_since.iter().filter(is_long_ago).count();
        let is_cut_off = silent * 2 >= usize::from(heartbeat.servers);
        let is_tolerated = self.monitor_fault.is_recent(now, recovery_span);
        let ordered = notes(records).find_map(|(id, note)| match note {
            Note::Ordered { node } if id == monitor => Some(*node),
            _ => None,
        });
        let is_reported = if self.reports_tolerated { is_tolerated } else { !is_tolerated };
        match ordered.filter(|_| is_cut_off && is_reported) {
            Some(_) if is_tolerated => monitor_fault_hit(world, monitor),
            Some(node) => {
                let name = HeartbeatLesson::name(world, monitor);
                let servers = heartbeat.servers;
                Signal::Hit(text!(
                    "{name} orders S{node} to stop. But {name} is cut off itself: it cannot hear {silent} of the {servers} servers.",
                    "{name} 命令 S{node} 停止，可是被隔离的是 {name} 自己：{servers} 台服务器中有 {silent} 台它听不到。"
                ))
            }
            None => Signal::Quiet,
        }
    }
}
