//! The safety monitors. They observe the world itself, not the nodes' beliefs about it, and remember when something
//! was last wrong.

use super::{HeartbeatLesson, suspicion_where};
use crate::protocol::{Accrual, DELAYS_MAX, Heartbeat, LocalUs, Message, Note, OUTAGE, Watched};
use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeId, Power, Record, What, World};
use kit::scene::decimal;
use kit::session::Picture;
use kit::{add_once, inputs, is_down, notes};

/// The shortest and the longest delay on a link.
pub fn delays(link: LinkSettings) -> (Micros, Micros) {
    match link.latency {
        Latency::Fixed(delay) => (delay, delay),
        Latency::Uniform(low, high) => (low, high),
        // These have no longest delay; nothing can be promised.
        Latency::Normal(..) | Latency::Exponential(..) => (Micros::ZERO, Latency::MAX),
    }
}

/// How long a fault can have an effect after it is over: until the delays or intervals that were measured meanwhile are
/// forgotten, and a timeout.
pub fn aftermath(heartbeat: &Heartbeat) -> Micros {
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

/// A span in seconds, such as `2.5`.
pub fn seconds(span: Micros) -> String {
    decimal(span.0 as f64 / 1e6, 1)
}

/// A claim about one monitor and its servers.
pub trait Claim: Clone + Hash + 'static {
    /// Observes a step.
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal;
}

/// A claim with a separate memory for each of at most two monitors.
#[derive(Clone, Hash)]
pub struct Each<C>([C; 2]);

impl<C: Claim> Each<C> {
    pub fn new(claim: C) -> Self {
        Self([claim.clone(), claim])
    }
}

impl<C: Claim> Monitor<Heartbeat> for Each<C> {
    fn observe(&mut self, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        let claims = world.protocol().monitor_ids().zip(&mut self.0);
        let mut signals = claims.map(|(monitor, claim)| claim.check(monitor, world, records));
        signals.find(|signal| matches!(signal, Signal::Hit(_))).unwrap_or(Signal::Quiet)
    }
}

/// When something was last wrong.
#[derive(Copy, Clone, Default, Hash)]
struct Wrong {
    /// The last moment; `None` when nothing was wrong so far.
    last: Option<Micros>,
    /// Whether it was wrong after the last step. It then was so until the next one, however long that took.
    still: bool,
}

impl Wrong {
    /// Takes in how it is after a step.
    fn see(&mut self, is_wrong: bool, now: Micros) {
        if is_wrong || self.still {
            self.last = Some(now);
        }
        self.still = is_wrong;
    }

    /// Whether it was wrong less than a span ago.
    fn is_recent(self, now: Micros, span: Micros) -> bool {
        self.last.is_some_and(|at| now - at <= span)
    }
}

/// Whether a node is down, slow, or has a clock of the wrong rate; a pause is none of these.
fn is_ill(world: &World<Heartbeat>, id: NodeId) -> bool {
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
pub struct Calm {
    /// The fault-free link settings.
    link: LinkSettings,
    /// Whether each node was ill.
    ill: Vec<Wrong>,
    /// Whether each node was paused or stopped.
    silent: Vec<Wrong>,
    /// Whether something was wrong with the way from each server to the monitor, and back.
    links: Vec<[Wrong; 2]>,
}

/// The settings of links do not change.
impl Hash for Calm {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.ill, &self.silent, &self.links).hash(hasher);
    }
}

impl Calm {
    /// Nothing was wrong so far.
    pub fn new(link: LinkSettings) -> Self {
        Self { link, ill: Vec::new(), silent: Vec::new(), links: Vec::new() }
    }

    /// Records the faults present after a step.
    fn look(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) {
        let now = world.now();
        let nodes = world.slots().len();
        self.ill.resize(nodes, Wrong::default());
        self.silent.resize(nodes, Wrong::default());
        self.links.resize(nodes, [Wrong::default(); 2]);
        for id in world.ids() {
            self.ill[id.index()].see(is_ill(world, id), now);
            self.silent[id.index()].see(is_silent(world, id), now);
        }
        // Whose message it was is no longer known when it is lost.
        let by_hand = inputs(records).any(|input| matches!(input, Input::Message(..)));
        let network = world.network();
        let mut held = Vec::new();
        let (_, most) = delays(self.link);
        for flight in world.in_flight().values() {
            // Links keep the order of messages, so a slow one delays others even after its link is mended.
            if flight.held || flight.leg.until_at - flight.leg.from_at > most {
                add_once(&mut held, (flight.from, flight.to));
            }
        }
        let is_wrong = |from, to| {
            by_hand
                || network.cut(from, to).is_some()
                || network.settings(from, to) != self.link
                || held.contains(&(from, to))
        };
        for server in world.protocol().server_ids() {
            let [to, back] = &mut self.links[server.index()];
            to.see(is_wrong(server, monitor), now);
            back.see(is_wrong(monitor, server), now);
        }
    }

    /// Whether a watcher had a reason to suspect a node.
    fn has_reason(&self, world: &World<Heartbeat>, watcher: NodeId, of: NodeId) -> bool {
        let heartbeat = world.protocol();
        let span = aftermath(heartbeat);
        let recent = |wrong: Wrong| wrong.is_recent(world.now(), span);
        let is_monitor = watcher >= heartbeat.monitor();
        let server = if is_monitor { of } else { watcher };
        let [to, back] = self.links[server.index()];
        // The monitor needs heartbeats alone; a server needs them to arrive and the answers to come back.
        recent(self.ill[watcher.index()])
            || recent(self.ill[of.index()])
            || recent(self.silent[of.index()])
            || recent(to)
            || (!is_monitor && recent(back))
    }
}

impl Claim for Calm {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        self.look(monitor, world, records);
        let mut new = notes(records).filter_map(|(watcher, note)| match note {
            Note::Suspected { node } => Some((watcher, *node)),
            _ => None,
        });
        // Nor may a suspicion persist without a reason, unless the watcher has yet to read the messages it missed
        // during a pause.
        let span = aftermath(world.protocol());
        let read_all = |id: NodeId| !self.silent[id.index()].is_recent(world.now(), span);
        let is_wrong = |watcher: NodeId, of| watcher.max(of) == monitor && !self.has_reason(world, watcher, of);
        let lasting = || suspicion_where(world, &|watcher, of| read_all(watcher) && is_wrong(watcher, of));
        let wrong = new.find(|(watcher, of)| is_wrong(*watcher, *of)).or_else(lasting);
        wrong.map_or(Signal::Quiet, |(watcher, of)| Signal::Hit(groundless(world, watcher, of)))
    }
}

fn groundless(world: &World<Heartbeat>, watcher: NodeId, of: NodeId) -> Text {
    let name = HeartbeatLesson::name(world, watcher.max(of));
    if watcher > of {
        text!(
            "{name} suspects S{of}, although S{of} has been running and sending heartbeats all the time.",
            "{name} 怀疑 S{of}，而 S{of} 一直在运行，也一直在发送心跳。"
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
pub struct InTime {
    /// When each server sent its last heartbeat, by its own clock and in true time.
    sent: Vec<Option<(LocalUs, Micros)>>,
    /// When something of each server last arrived at the monitor.
    arrived: Vec<Micros>,
    /// Whether the monitor did not run at its usual pace.
    monitor_away: Wrong,
}

impl InTime {
    fn look(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) {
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
        let is_away = is_ill(world, monitor) || is_silent(world, monitor);
        self.monitor_away.see(is_away, world.now());
    }

    fn last_sent(&self, id: NodeId) -> Micros {
        self.sent[id.index()].map_or(Micros::ZERO, |(_, at)| at)
    }

    fn still_trusts(&self, monitor: NodeId, world: &World<Heartbeat>, id: NodeId) -> Signal {
        let name = HeartbeatLesson::name(world, monitor);
        let silence = seconds(world.now() - self.last_sent(id));
        Signal::Hit(text!(
            "S{id} is down and sent its last heartbeat {silence} seconds ago, but {name} still trusts it.",
            "S{id} 已宕机，最后一次心跳是 {silence} 秒之前发出的，{name} 却仍然信任它。"
        ))
    }

    /// Whether the monitor may not have caught up since it was away.
    fn was_away(&self, world: &World<Heartbeat>) -> bool {
        let span = aftermath(world.protocol()).max(silence_max(world.protocol()));
        self.monitor_away.is_recent(world.now(), span)
    }

    /// Whether a server has been silent for longer than the monitor may trust it.
    fn is_over(&self, monitor: NodeId, world: &World<Heartbeat>, id: NodeId, watched: &Watched) -> bool {
        let heartbeat = world.protocol();
        // The monitor looks at its servers from time to time only.
        let look = heartbeat.look_every();
        if let Some(accrual) = &heartbeat.accrual {
            let silence = world.now() - self.arrived[id.index()];
            return silence > patience_max(heartbeat, accrual) + look;
        }
        let us = |span: Micros| LocalUs::try_from(span.0).unwrap_or(LocalUs::MAX);
        let clock = world.slot(monitor).map(|slot| &slot.clock);
        let now = clock.map_or(0, |clock| us(clock.monotonic(world.now())));
        let last = self.sent[id.index()].zip(watched.least_delay());
        last.is_none_or(|((sent, _), delay)| now > sent + delay + us(heartbeat.timeout() + look))
    }
}

impl Claim for InTime {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        self.look(monitor, world, records);
        let (now, heartbeat) = (world.now(), world.protocol());
        // At the start it gives everybody the time to be heard.
        let grace = heartbeat.timeout() + heartbeat.interval + heartbeat.look_every();
        let wrong = trusted_dead(monitor, world)
            .find(|(id, watched)| now > grace && !self.was_away(world) && self.is_over(monitor, world, *id, watched));
        wrong.map_or(Signal::Quiet, |(id, _)| self.still_trusts(monitor, world, id))
    }
}

/// The servers that are down, and that a monitor trusts.
fn trusted_dead(monitor: NodeId, world: &World<Heartbeat>) -> impl Iterator<Item = (NodeId, &Watched)> {
    let state = world.node(monitor).and_then(|node| node.monitor());
    let servers = state.map_or(&[][..], |state| &state.servers);
    let servers = world.protocol().server_ids().zip(servers);
    servers.filter(|(id, watched)| watched.trusted && is_down(world, *id))
}

/// Hits when a monitor trusts a dead server, and [`InTime`] allows it more time than the claim says.
#[derive(Clone, Default, Hash)]
pub struct MoreTime(InTime);

impl Claim for MoreTime {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        let (Self(seen), heartbeat) = (self, world.protocol());
        seen.look(monitor, world, records);
        for (id, _) in trusted_dead(monitor, world) {
            if seen.was_away(world) {
                return away(world, monitor);
            }
            let is_late = seen.arrived[id.index()] > seen.last_sent(id) + heartbeat.interval;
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

/// Once [`MoreTime`] has hit, hits when a dead server is trusted for longer than the claim says, in true time.
#[derive(Clone, Default, Hash)]
pub struct TooLong(MoreTime, bool);

impl Claim for TooLong {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        self.1 |= self.0.check(monitor, world, records) != Signal::Quiet;
        let Self(MoreTime(seen), true) = &*self else { return Signal::Quiet };
        let heartbeat = world.protocol();
        let most = silence_max(heartbeat) + heartbeat.look_every();
        let due = |id: NodeId| match heartbeat.accrual {
            Some(_) => seen.last_sent(id) + heartbeat.interval,
            None => seen.last_sent(id).max(seen.arrived[id.index()]),
        };
        let wrong = trusted_dead(monitor, world).find(|(id, _)| world.now() > due(*id) + most);
        wrong.map_or(Signal::Quiet, |(id, _)| seen.still_trusts(monitor, world, id))
    }
}

fn away(world: &World<Heartbeat>, monitor: NodeId) -> Signal {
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
    monitor_away: Wrong,
    /// Whether it hits at the orders that the monitor's absence excuses, instead of at the others.
    of_excuses: bool,
}

impl NoOrderInDoubt {
    /// Hits at an order that is excused.
    pub fn excuses() -> Self {
        Self { of_excuses: true, ..Self::default() }
    }
}

impl Claim for NoOrderInDoubt {
    fn check(&mut self, monitor: NodeId, world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Signal {
        let (now, heartbeat) = (world.now(), world.protocol());
        self.cut_since.resize(usize::from(heartbeat.servers), None);
        for (id, since) in heartbeat.server_ids().zip(&mut self.cut_since) {
            *since = match world.network().cut(id, monitor) {
                Some(_) => since.or(Some(now)),
                None => None,
            };
        }
        let is_away = is_ill(world, monitor) || is_silent(world, monitor);
        self.monitor_away.see(is_away, now);
        // By then all that are cut off are suspected. A monitor that was away needs longer to know them.
        let patience = silence_max(heartbeat);
        let long = |since: &&Option<Micros>| since.is_some_and(|at| now - at > patience);
        let away_for = patience + heartbeat.interval + heartbeat.interval;
        let silent = self.cut_since.iter().filter(long).count();
        let is_cut_off = silent * 2 >= usize::from(heartbeat.servers);
        let is_excused = self.monitor_away.is_recent(now, away_for);
        let ordered = notes(records).find_map(|(id, note)| match note {
            Note::Ordered { node } if id == monitor => Some(*node),
            _ => None,
        });
        match ordered.filter(|_| is_cut_off && is_excused == self.of_excuses) {
            Some(_) if is_excused => away(world, monitor),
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
