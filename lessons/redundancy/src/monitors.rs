//! The monitors of the redundancy properties. Each returns a description of the violation, if it finds one. `Plant` is
//! this lesson's `World`, and `plant` its configuration. A module is *sound* if it runs and can deliver results.
//!
//! The time bounds assume accurate clocks and fast, reliable links. [`Timing`] tracks that premise, and the monitors
//! restart their measurements while it does not hold.
//!
//! F is the front end, which turns requests into jobs for the modules. In standby mode, the active module sends
//! heartbeats (*advertisements*), and a spare that misses them takes over, as in VRRP. An outage has two bounds: one on
//! each *stage*, between faults or changes of role, and one on the whole outage, which grows with each attempted
//! takeover.

use super::parts::{
    NO_DEFECT, Plant, Step, can_serve, count, front, front_time, is_active, is_ready, is_sound, is_up, lie, module,
    runs,
};
use crate::protocol::{Cause, DEADLINE, MODULES_MAX, Message, Note, Redundancy, Timer, priority};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeFault, NodeId, What};
use kit::{crashed, inputs, is_down, noted, notes, sent};

/// A value for each module.
type PerModule<T> = [Option<T>; MODULES_MAX];

/// The longest message delay for which the time bounds are claimed.
const DELAY: Micros = Micros::from_ms(75);
/// The time allowed for F to notice that the active module gives no results.
const DETECTION_MAX: Micros = Micros::from_s(6);
/// How much older than one round of drills (tests of the spares) the last result of a ready module may be.
const DRILL_SLACK: Micros = Micros::from_s(5);

fn has_fault(step: &Step) -> bool {
    inputs(step).any(|input| !matches!(input, Input::Request(..))) || crashed(step)
}

/// Whether a fault in this step may disturb messages or timers. A node that stops, returns or lies does not.
fn has_timing_fault(step: &Step) -> bool {
    use NodeFault::{Crash, Lie, Pause, Restart, RestartWiped, Resume};
    inputs(step).any(|input| {
        !matches!(input, Input::Request(..) | Input::Node(_, Crash | Restart | RestartWiped | Pause | Resume | Lie(_)))
    })
}

/// The way in which this step breaks the premise of every time bound, as a clause that follows "because".
pub fn disturbance(world: &Plant, step: &Step) -> Option<Text> {
    use NodeFault::{Drift, Skew, Slow};
    inputs(step).find_map(|input| {
        Some(match input {
            Input::Link(..) if !are_links_good(world) => {
                Text::new("a link became slow or unreliable.", "有链路变得缓慢或不可靠。")
            }
            Input::Message(..) => {
                Text::new("a message was lost, copied or rescheduled.", "有消息被丢弃、复制或改变了到达时间。")
            }
            Input::FireTimer(..) => Text::new("a timer was fired by hand.", "有定时器被手动触发。"),
            Input::Node(_, Slow(Micros(1..))) => Text::new("a node became slow.", "有节点变慢了。"),
            Input::Node(_, Skew(_) | Drift(..=-1 | 1..)) => Text::new("a clock became inaccurate.", "有时钟变得不准。"),
            _ => return None,
        })
    })
}

/// Why the bound on a whole outage does not apply: a [`disturbance`], a cut link, or a lack of requests that would
/// expose an active module which gives no results.
pub fn outage_unbounded(world: &Plant, step: &Step) -> Option<Text> {
    if world.network().cuts().next().is_some() {
        return Some(Text::new("a link was cut.", "有链路断开了。"));
    }
    if !has_traffic(world) && count(world, is_active) > 0 && !can_serve(world) {
        return Some(Text::new(
            "F or a client stopped while the active module gave no results.",
            "主用模块不出结果时，F 或某个客户端停止了运行。",
        ));
    }
    disturbance(world, step)
}

/// Why the rated capacity is not guaranteed: a [`disturbance`], or a paused module, for which jobs pile up.
pub fn capacity_lost(world: &Plant, step: &Step) -> Option<Text> {
    let is_pause = |input: &Input| matches!(input, Input::Node(_, NodeFault::Pause));
    let is_paused = |id| !is_up(world, id) && !is_down(world, id);
    if inputs(step).any(is_pause) && world.protocol().module_ids().any(is_paused) {
        return Some(Text::new("a module was paused.", "有模块被暂停了。"));
    }
    disturbance(world, step)
}

/// The module that sent a result in this step, and the job.
fn result(step: &Step) -> Option<(NodeId, u64)> {
    step.iter().find_map(|record| match &record.what {
        What::Sent { from, payload, .. } => match **payload {
            Message::Result(id) => Some((*from, id)),
            _ => None,
        },
        _ => None,
    })
}

/// Tracks the premise of every time bound: clocks are right, nodes are not slowed, and open links deliver promptly.
#[derive(Clone, Hash, Default)]
pub struct Timing {
    /// Whether the premise was ever broken. Until then, faults do not interrupt the time bounds.
    is_breached: bool,
    /// Whether the last fault left a held message, a slow node, a drifting clock or a bad link.
    is_disturbed: bool,
    /// The largest extra delay of any slowed node.
    slowest: Micros,
    /// The time at which the last delayed message or timer is due.
    settles_at: Micros,
}

impl Timing {
    /// Whether the premise holds after this step. From the first breach on, each new fault interrupts it.
    /// It holds again once nothing is disturbed, and the messages and timers that may have been delayed are past.
    fn holds(&mut self, world: &Plant, is_breach: bool, is_fault: bool) -> bool {
        self.is_breached |= is_breach;
        if !is_fault || !self.is_breached {
            return !self.is_disturbed && world.now() > self.settles_at;
        }
        let mut due = world.now();
        let mut is_disturbed = false;
        for flight in world.in_flight().values() {
            due = due.max(flight.leg.until_at + self.slowest);
            is_disturbed |= flight.held;
        }
        self.slowest = Micros::ZERO;
        for slot in world.slots() {
            self.slowest = self.slowest.max(slot.slow);
            is_disturbed |= slot.slow > Micros::ZERO || slot.clock.drift_ppm() != 0;
            for (timer, armed) in slot.timers.iter() {
                // `self.is_disturbed` still describes the time before this fault, in which the timer was armed.
                if self.is_disturbed && !matches!(timer, Timer::Drill | Timer::Restart) {
                    due = due.max(armed.fire_at);
                }
            }
        }
        self.is_disturbed = is_disturbed || !are_links_good(world);
        self.settles_at = self.settles_at.max(due);
        false
    }
}

fn are_links_good(world: &Plant) -> bool {
    let network = world.network();
    is_link_good(network.default_settings()) && network.special().all(|(.., link)| is_link_good(link))
}

fn is_link_good(link: LinkSettings) -> bool {
    let is_fast = matches!(link.latency, Latency::Fixed(most) | Latency::Uniform(_, most) if most <= DELAY);
    is_fast && link == LinkSettings::with_latency(link.latency)
}

/// Finds a request that was served with too few results. `results` holds (module, job) for the open jobs.
pub fn true_count(results: &mut Vec<(NodeId, u64)>, world: &Plant, step: &Step) -> Option<Text> {
    let needed = usize::from(world.protocol().needed);
    let is_open = |id| front(world).is_some_and(|front| front.open.iter().any(|open| open.job.id == id));
    if let Some((sender, job)) = result(step)
        && is_open(job)
        && !results.contains(&(sender, job))
    {
        results.push((sender, job));
    }
    if let (_, Note::Served(id)) = notes(step).last()? {
        let found = results.iter().filter(|(_, job)| job == id).count();
        if found < needed {
            return Some(text!(
                "F reported success with only {found} of {needed} results.",
                "F 报告成功，但所需的 {needed} 个结果只有 {found} 个。"
            ));
        }
    }
    let oldest = front(world).and_then(|front| front.open.first());
    results.retain(|(_, id)| oldest.is_some_and(|open| open.job.id <= *id));
    None
}

/// Finds one bug or power cut that has stopped too many modules. `causes` holds the cause of each module's last halt.
pub fn all_at_once(causes: &mut PerModule<Cause>, world: &Plant, step: &Step) -> Option<Text> {
    let (id, Note::Halted(cause @ (Cause::Poison(_) | Cause::Room(_)))) = notes(step).next()? else {
        return None;
    };
    causes[id.index()] = Some(*cause);
    let struck = causes.iter().filter(|other| **other == Some(*cause)).count();
    let spare = world.protocol().modules - world.protocol().needed;
    (struck > spare.into()).then(|| {
        text!(
            "One cause has stopped {struck} modules. The service can afford to lose only {spare}.",
            "同一个原因使 {struck} 个模块停机，而服务最多只能失去 {spare} 个。"
        )
    })
}

/// The memory of both bounds on an outage.
type Outage = (StageMemory, WholeOutageMemory);
/// The premise, and since when each spare has waited in this stage.
type StageMemory = (Timing, PerModule<Micros>);
type WholeOutageMemory = (Timing, PerModule<Wait>);

/// Bounds each stage of an outage, and the outage as a whole.
pub fn promoted((stage, whole): &mut Outage, world: &Plant, step: &Step) -> Option<Text> {
    let (id, waited) = long_stage(stage, world, step).or(long_outage(whole, world, step))?;
    Some(text!(
        "No module has served for {waited}, although M{id} is sound.",
        "M{id} 完好，却已有 {waited} 没有模块提供服务。"
    ))
}

fn can_take_over(world: &Plant, id: NodeId) -> bool {
    runs(world, id) && lie(world, id) == NO_DEFECT
}

/// The longest time that a spare may need to take over. It does not use the protocol's `skew`, which a variant gets
/// wrong.
fn takeover_limit(plant: &Redundancy, id: NodeId) -> Micros {
    // VRRP's skew time: the lower a spare's priority, out of 256, the longer it waits.
    let skew = Micros(plant.interval.0 * (256 - u64::from(priority(id))) / 256);
    plant.takeover_max() + skew + DELAY + DELAY
}

/// Whether all nodes but the modules are up, so that requests keep coming.
/// Only unanswered requests reveal a module that advertises but does not work.
fn has_traffic(world: &Plant) -> bool {
    let mut non_modules = world.ids().skip(world.protocol().modules.into());
    non_modules.all(|id| is_up(world, id))
}

/// A sound spare's wait for the end of an outage.
#[derive(Copy, Clone, Hash, Default)]
pub struct Wait {
    since: Micros,
    /// The takeovers that other modules have attempted meanwhile.
    attempts: u64,
    /// A bit for each module whose attempt is counted. It counts again only after it has failed.
    counted: u8,
}

/// A spare that has waited too long since the outage began. Crashes and changes of role do not restart this time, so
/// sound modules that displace each other forever are caught.
fn long_outage((timing, waits): &mut WholeOutageMemory, world: &Plant, step: &Step) -> Option<(NodeId, Micros)> {
    let (plant, now) = (world.protocol(), world.now());
    let is_breach = outage_unbounded(world, step).is_some();
    if !timing.holds(world, is_breach, has_timing_fault(step))
        || can_serve(world)
        || world.network().cuts().next().is_some()
        || (count(world, is_active) > 0 && !has_traffic(world))
    {
        *waits = PerModule::default();
        return None;
    }
    // The modules that advertise in this step, and those that fail in it, one bit each.
    let (mut advertising, mut failed) = (0_u8, 0_u8);
    for record in step {
        let is_module = |id: &NodeId| *id < plant.front();
        let Some(id) = record.node().filter(is_module) else {
            continue;
        };
        let bit = 1 << id.0;
        match &record.what {
            What::Sent { payload, .. } if matches!(**payload, Message::Advertisement { .. }) => advertising |= bit,
            What::Noted { note: Note::Yields, .. } if !is_sound(world, id) => failed |= bit,
            _ if !runs(world, id) => failed |= bit,
            _ => {}
        }
    }
    // An attempt by a defective module costs another start, and the time until F has missed three of its jobs. Each
    // client asks once in two periods of `ask_every`, so that takes at most four periods and a deadline.
    let start_and_detection = plant.start + Micros(4 * plant.ask_every.unwrap_or_default().0) + DEADLINE;
    plant.module_ids().zip(waits).find_map(|(id, wait)| {
        let fresh = Wait { since: now, ..Wait::default() };
        *wait = can_take_over(world, id).then(|| wait.unwrap_or(fresh));
        let wait = wait.as_mut()?;
        let own_bit = 1_u8 << id.0;
        let new_attempts = advertising & !wait.counted & !own_bit;
        wait.attempts += u64::from(new_attempts.count_ones());
        wait.counted = (wait.counted | advertising) & !failed;
        let (takeover_limit, waited) = (takeover_limit(plant, id), now - wait.since);
        let per_attempt = takeover_limit + start_and_detection + DELAY;
        (waited.0 > takeover_limit.0 + wait.attempts * per_attempt.0).then_some((id, waited))
    })
}

/// A spare that has waited too long since the last fault or change of role. This bound also holds across cuts.
fn long_stage((timing, since): &mut StageMemory, world: &Plant, step: &Step) -> Option<(NodeId, Micros)> {
    let (plant, now) = (world.protocol(), world.now());
    let is_breach = true; // Every fault restarts this bound.
    if !timing.holds(world, is_breach, has_fault(step)) || can_serve(world) {
        *since = PerModule::default();
        return None;
    }
    if noted(step, |_, note| matches!(note, Note::Starts | Note::TookOver | Note::Yields | Note::Halted(_))) {
        *since = PerModule::default();
    }
    let mut detection = Micros::ZERO;
    if count(world, is_active) > 0 {
        if world.network().cuts().next().is_some() || !has_traffic(world) {
            return None;
        }
        detection = DETECTION_MAX;
    }
    plant.module_ids().zip(since).find_map(|(id, since)| {
        *since = can_take_over(world, id).then(|| since.unwrap_or(now));
        let waited = now - (*since)?;
        (waited > takeover_limit(plant, id) + detection).then_some((id, waited))
    })
}

/// Two active modules that hear each other.
type Rivals = (NodeId, NodeId);

fn rivals(world: &Plant) -> Option<Rivals> {
    let active = || world.protocol().module_ids().filter(|id| is_active(world, *id));
    let is_open = |from, to| world.network().cut(from, to).is_none();
    active().find_map(|junior| {
        // A smaller id has the higher priority. During a drill, a module hides its heartbeats from one spare.
        let hidden = module(world, junior)?.hides_from;
        let hears = |senior: &NodeId| {
            *senior < junior && hidden != Some(*senior) && is_open(junior, *senior) && is_open(*senior, junior)
        };
        Some((active().find(hears)?, junior))
    })
}

/// Finds two rivals that both stay active for longer than a heartbeat interval and a round trip.
pub fn one_active(
    (timing, known): &mut (Timing, Option<(Rivals, Micros)>),
    world: &Plant,
    step: &Step,
) -> Option<Text> {
    let pair =
        timing.holds(world, disturbance(world, step).is_some(), has_fault(step)).then(|| rivals(world)).flatten();
    // `known` holds the rivals and when they were first seen. The time restarts when the pair changes.
    known.take_if(|(old, _)| Some(*old) != pair);
    let ((one, other), since) = *known.get_or_insert((pair?, world.now()));
    (world.now() - since > world.protocol().interval + DELAY + DELAY).then(|| {
        text!(
            "M{one} and M{other} hear each other, but both stay active.",
            "M{one} 与 M{other} 能够互通，却都继续充当主用模块。"
        )
    })
}

/// Finds a module that is shown as ready without a recent result. `worked` holds the time of each module's last result,
/// on the front end's clock.
pub fn ready_proved(worked: &mut PerModule<Micros>, world: &Plant, step: &Step) -> Option<Text> {
    let (plant, now) = (world.protocol(), front_time(world));
    if let Some((id, _)) = result(step) {
        worked[id.index()] = Some(now);
    }
    let limit = plant.round_of_drills() + DRILL_SLACK;
    let is_idle = |id: NodeId| worked[id.index()].is_none_or(|at| now - at > limit);
    let id = plant.module_ids().find(|id| is_idle(*id) && is_ready(world, *id))?;
    Some(text!(
        "M{id} is shown as ready without any recent work to prove it.",
        "M{id} 显示为就绪，近期却没有完成过任何任务。"
    ))
}

/// Finds an active module that refuses a job, although at the rated capacity it would have finished one since the front
/// end's previous message. `arrivals` holds the time of that message for each module.
pub fn carries((timing, arrivals): &mut (Timing, PerModule<Micros>), world: &Plant, step: &Step) -> Option<Text> {
    if !timing.holds(world, capacity_lost(world, step).is_some(), has_fault(step)) {
        *arrivals = PerModule::default();
        return None;
    }
    // Only a message from F to a module counts. The modules have the ids below F.
    let to = match step.first()?.what {
        What::Delivered { from, to, .. } if from == world.protocol().front() && to < from => to,
        _ => return None,
    };
    let gap = world.now() - arrivals[to.index()].replace(world.now())?;
    let refuses = sent(step).any(|(_, message)| matches!(message, Message::Busy(_)));
    (refuses && is_active(world, to) && gap > world.protocol().work).then(|| {
        text!(
            "M{to} refuses a job, although the load is within the rated capacity.",
            "负载并未超过额定容量，M{to} 却拒绝了任务。"
        )
    })
}

/// Like [`carries`], but counts the job of a side drill as load too. It comes with a timer, not with a message.
pub fn carries_with_drills(memory: &mut (Timing, PerModule<Micros>), world: &Plant, step: &Step) -> Option<Text> {
    if let What::Fired { node, timer: Timer::SideStart, .. } = step.first()?.what {
        let (_, arrivals) = &mut *memory;
        arrivals[node.index()] = Some(world.now());
    }
    carries(memory, world, step)
}

/// The modules that have run since the last fault, one bit each.
#[derive(Clone, Hash, Default)]
pub struct AllBack(u8);

impl Monitor<Redundancy> for AllBack {
    fn observe(&mut self, world: &Plant, step: &Step) -> Signal {
        if has_fault(step) {
            self.0 = 0;
            return Signal::Reset;
        }
        let mut is_complete = true;
        for id in world.protocol().module_ids() {
            if self.0 & (1 << id.0) != 0 || runs(world, id) {
                self.0 |= 1 << id.0;
            } else {
                is_complete = false;
            }
        }
        if !is_complete {
            return Signal::Quiet;
        }
        Signal::Hit(Text::new("Every module runs.", "每个模块都在运行。"))
    }
}
