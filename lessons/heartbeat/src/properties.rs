//! The properties of the failure detectors. Safety: no node is suspected without a fault, a crashed server is not
//! trusted for long, and an isolated monitor stops no server. Liveness: after the last fault, exactly the crashed nodes
//! are suspected. A *watcher* is any node that judges whether another is alive.
//!
//! The servers have the lowest node ids, and the monitors follow them. A monitor has either a fixed timeout, or an
//! `accrual` detector that learns one from the intervals between heartbeats. A SWIM group has no monitor.

mod claims;
mod group;
mod released;
#[cfg(test)]
mod tests;

pub(super) use group::lists_are_correct;

use super::HeartbeatLesson as This;
use super::HeartbeatLesson;
use super::setup::BROKEN;
use crate::protocol::{Distribution, Heartbeat, Member, Node, Note, Status, Watched};
use claims::{
    DeadlineExtended, DeadlineMissed, JustifiedSuspicion, NoOrderInDoubt, PerMonitor, TimelyDetection,
    cut_noticed_within, delay_range, fault_effect_span, seconds, silence_max,
};
use core::cell::Cell;
use engine::checks::{Watch, sometimes};
use engine::explore::{Planned, random};
use engine::i18n::{Text, text};
use engine::protocols::variants::Variants;
use engine::sim::{Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, NodeId, Power, Random, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Tolerance};
use kit::{Setting, find_in_notes, flight_scan, given, is_down, lasting, progress_monitor};

impl Claims for HeartbeatLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "in-time",
            "A working monitor never trusts a crashed server for long.",
            "正常工作的监控器不会长时间信任已崩溃的服务器。",
        ),
        Promise::new(
            "view-grows",
            "Unless it restarts, a member never replaces news with older news.",
            "只要不重启，成员就不会用旧消息覆盖新消息。",
        ),
        Promise::new("calm", "No node is suspected without a reason.", "节点不会无缘无故受到怀疑。"),
    ];
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["monitors" = 2, "act" = "on", "nodes" = 3],
        given!["delays" = "exponential", "act" = "on", "nodes" = 3],
        given!["mode" = "phi", "act" = "on", "nodes" = 3],
        given!["mode" = "phi", "cdf" = "logistic", "nodes" = 2],
        given!["mode" = "phi", "cdf" = "exponential", "nodes" = 2],
        given!["scheme" = "swim", "order" = "random", "helpers" = 0, "retransmit" = 1],
    ];

    /// A rough cost of a step: the checks scan all members' lists, or the messages in flight for each monitor.
    fn step_work(world: &World<Self::P>) -> u64 {
        let heartbeat = world.protocol();
        let window = heartbeat.accrual.as_ref().map_or(0, |accrual| accrual.window);
        match &heartbeat.swim {
            Some(swim) => u64::from(swim.members).pow(2) / 32,
            None => flight_scan(world) * u64::from(heartbeat.monitors) + u64::from(window / 256),
        }
    }

    /// Slows one link down for a while, so that its heartbeats are outdated when they arrive.
    fn further_faults(_: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        // The last node is a monitor, if there is one.
        let last = NodeId(setting.servers.len() as u16 - 1);
        let link = LinkTo::OneWay(NodeId(random.below(last.0.into()) as u16), last);
        let delay = random.span(Micros(1), Micros(setting.pace.0 * 3));
        let at = random.span(Micros::ZERO, setting.faults_for);
        vec![Planned {
            at,
            input: Input::Link(link, LinkChange::Latency(Latency::Fixed(delay))),
            undo_after: Some(random.span(Micros::ZERO, setting.faults_for - at)),
        }]
    }

    fn tolerance(world: &World<Self::P>, pace: Micros) -> Option<Tolerance<Self::P>> {
        Some(crate::tolerance::declared(world, pace))
    }

    fn properties(params: &Params) -> Vec<Watch<Heartbeat>> {
        properties(&Self::protocol(params), Self::config(params, 0).link)
    }
}

/// The properties that the configuration guarantees, in their initial state. Those about orders are omitted if orders
/// are off. If delays vary by more than the timeout's margin over the interval, heartbeats can be late without a
/// fault.
pub fn properties(heartbeat: &Heartbeat, link: LinkSettings) -> Vec<Watch<Heartbeat>> {
    // The configured timeout, ignoring any variant's effect on it.
    let correct = Heartbeat { variants: Variants::NONE, ..heartbeat.clone() };
    let (least, most) = delay_range(link);
    let (spread, round_trip_max) = (most - least, most + most);
    let timeout_suffices = fixed_timeout_suffices(&correct, spread, round_trip_max);
    let learned_timeout_suffices = learned_timeout_suffices(&correct, spread);
    let swim = heartbeat.swim.as_ref();
    let mut all = swim.map_or_else(Vec::new, |_| group::properties());
    all.extend(safety_properties(&correct, link));
    all.extend(other_properties(&correct));
    all.retain(|watch| match watch.id {
        "calm" | "accurate" => swim.is_none() && timeout_suffices && learned_timeout_suffices,
        "in-time" => swim.is_none(),
        "no-order-in-doubt" => heartbeat.acts,
        "views-agree" => swim.is_some_and(|swim| round_trip_max < swim.period),
        _ => true,
    });
    all
}

/// The longest gap between two periodic checks that a watcher does not take for a pause of its own.
fn unnoticed_gap(check_interval: Micros) -> Micros {
    Micros(check_interval.0 * 3 / 2)
}

/// Whether the fixed timeout outlasts every silence of a run without faults, in which delays vary by `spread`.
fn fixed_timeout_suffices(heartbeat: &Heartbeat, spread: Micros, round_trip_max: Micros) -> bool {
    // A server waits for answers, so the delay varies on both legs of the round trip.
    let between_answers = unnoticed_gap(heartbeat.interval) + spread + spread;
    // The first answer after a start takes a whole round trip.
    heartbeat.timeout() >= between_answers.max(round_trip_max)
}

/// Whether the shortest timeout that the monitor can learn still outlasts the longest gap between two heartbeats.
fn learned_timeout_suffices(heartbeat: &Heartbeat, spread: Micros) -> bool {
    let Some(accrual) = &heartbeat.accrual else { return true };
    let jitter_us = (spread.0 + unnoticed_gap(heartbeat.look_every()).0).cast_signed();
    // The exponential model ignores the deviation, which keeps the others patient while they know few intervals. So
    // its mean must be good enough after the first three.
    let sample_size = if accrual.distribution == Distribution::Exponential { 3 } else { accrual.window };
    let interval = heartbeat.interval.0.cast_signed();
    let lowest_mean = interval - jitter_us / i64::from(sample_size);
    let shortest_timeout = accrual.deadline(lowest_mean, accrual.least_deviation.0.cast_signed());
    shortest_timeout >= interval + jitter_us
}

/// A span in seconds, rounded up to a tenth.
fn rounded_up_seconds(span: Micros) -> String {
    seconds(Micros(span.0.next_multiple_of(100_000)))
}

/// The claim "No trust in the dead", with the bound that the detector keeps.
fn timely_detection_text(heartbeat: &Heartbeat) -> Text {
    let most = silence_max(heartbeat) + heartbeat.look_every();
    let (learned, fixed) = (rounded_up_seconds(most + heartbeat.interval), rounded_up_seconds(most));
    match heartbeat.accrual {
        Some(_) => text!(
            "Whatever the monitor has learned, it trusts a dead server for at most {learned} seconds after its last heartbeat was sent.",
            "不论监控器学到了什么，从宕机的服务器发出最后一次心跳算起，它至多再信任 {learned} 秒。"
        ),
        None => text!(
            "A dead server is trusted for at most {fixed} seconds after its last heartbeat was due. A heartbeat is due after the shortest delay of the last eight.",
            "从最后一次心跳应当到达时算起，宕机的服务器至多再被信任 {fixed} 秒。应当到达的时刻，按最近八次心跳中最短的延迟计算。"
        ),
    }
}

fn safety_properties(heartbeat: &Heartbeat, link: LinkSettings) -> Vec<Watch<Heartbeat>> {
    let (fault_window, longest_silence) =
        (rounded_up_seconds(fault_effect_span(heartbeat)), rounded_up_seconds(cut_noticed_within(heartbeat)));
    vec![
        Watch::always(
            "calm",
            Text::new("No suspicion without a reason", "没有无缘无故的怀疑"),
            text!(
                "A node is suspected only if something was wrong with it, the link or a message in the last {fault_window} seconds, or if the watcher itself was down, slow or had a clock at the wrong rate. That the watcher was paused, or its clock was set, is no reason. But after a pause, a fault counts until the watcher has replaced what it measured during that fault.",
                "一个节点被怀疑，必定是最近 {fault_window} 秒内它、链路或某条消息出过问题，或者观察者自己宕过机、变慢或时钟快慢不准。观察者自己停顿过，或时钟被拨动过，都不是理由。但观察者停顿之后，只要故障期间测得的数据还没有被替换，那次故障就仍然算数。"
            ),
            PerMonitor::new(JustifiedSuspicion::new(link)),
        )
        .with_goal(released::calm(link)),
        Watch::always(
            "in-time",
            Text::new("No trust in the dead", "不信任已宕机的节点"),
            timely_detection_text(heartbeat),
            PerMonitor::new(TimelyDetection::default()),
        )
        .unless(PerMonitor::new(DeadlineExtended::default())).regardless(PerMonitor::new(DeadlineMissed::default())),
        Watch::always(
            "no-order-in-doubt",
            Text::new("No orders in doubt", "有疑不下命令"),
            text!(
                "A monitor that has been cut off from half of its servers or more for {longest_silence} seconds orders no server to stop.",
                "如果监控器已有 {longest_silence} 秒听不到半数或更多的服务器，它就不会命令任何服务器停止。"
            ),
            PerMonitor::new(NoOrderInDoubt::default()),
        )
        .with_goal(released::no_order_in_doubt())
        .unless(PerMonitor::new(NoOrderInDoubt::tolerated_orders())),
    ]
}

/// The properties that come true sometimes, or eventually.
fn other_properties(heartbeat: &Heartbeat) -> Vec<Watch<Heartbeat>> {
    vec![
        Watch::sometimes(
            "suspected",
            Text::new("A crash is noticed", "崩溃被发现"),
            Text::new("A server that is down is suspected.", "一台已宕机的服务器受到怀疑。"),
            sometimes(|world, records| suspected(world, records, /* down */ true)),
        ),
        Watch::sometimes(
            "false-alarm",
            Text::new("A false alarm", "误报"),
            Text::new("A server that is up is suspected.", "一台仍在工作的服务器受到怀疑。"),
            sometimes(|world, records| suspected(world, records, /* down */ false)),
        ),
        Watch::sometimes(
            "disagree",
            Text::new("Watchers disagree", "观察者意见不一"),
            Text::new(
                "For a while, one node trusts a node that another suspects.",
                "在一段时间内，同一个节点被一方信任，却被另一方怀疑。",
            ),
            lasting(
                heartbeat.interval,
                Text::new("Two nodes disagree about a third.", "两个节点对第三个节点的判断不同。"),
                disagree,
            ),
        ),
        Watch::sometimes(
            "one-sided",
            Text::new("A one-sided suspicion", "单方面的怀疑"),
            Text::new(
                "For a while, a node suspects a node that trusts it.",
                "在一段时间内，一个节点怀疑对方，对方却信任它。",
            ),
            lasting(heartbeat.timeout(), Text::new("A suspicion is not mutual.", "怀疑不是相互的。"), is_one_sided),
        ),
        Watch::eventually(
            "complete",
            Text::new("Completeness", "完备性"),
            Text::new(
                "After the last fault, every node that is down is suspected by all that watch it.",
                "最后一次故障之后，每个宕机的节点都会被所有监视它的节点怀疑。",
            ),
            progress_monitor(|world, _| complete(world)),
        ),
        Watch::eventually(
            "accurate",
            Text::new("Accuracy", "准确性"),
            Text::new(
                "After the last fault, every node that runs is trusted by all that it can talk with.",
                "最后一次故障之后，每个正在运行的节点都会得到所有能与它通信的节点的信任。",
            ),
            progress_monitor(|world, _| accurate(world)),
        ),
    ]
}

/// Describes a suspicion that begins in this step: of a crashed server if `down`, and otherwise of one that is up.
fn suspected(world: &World<Heartbeat>, records: &[Record<Heartbeat>], down: bool) -> Option<Text> {
    let node = find_in_notes(records, |id, note| {
        let is_monitor = id >= world.protocol().monitor();
        let node = match note {
            Note::Suspected { node } if is_monitor => *node,
            Note::Listed(update) if update.entry.status == Status::Suspect => update.node,
            _ => return None,
        };
        (is_down(world, node) == down).then_some(node)
    })?;
    Some(if down {
        text!("S{node} is down and suspected.", "S{node} 已宕机，并被怀疑。")
    } else {
        text!("S{node} is up and suspected.", "S{node} 没有宕机，却被怀疑。")
    })
}

/// A member that is given this status in a step.
pub(super) fn listed(records: &[Record<Heartbeat>], status: Status) -> Option<NodeId> {
    find_in_notes(records, |_, note| match note {
        Note::Listed(update) if update.entry.status == status => Some(update.node),
        _ => None,
    })
}

/// A member of a SWIM group, while it runs.
fn member(world: &World<Heartbeat>, id: NodeId) -> Option<&Member> {
    let slot = world.slot(id)?;
    match &slot.node {
        Some(Node::Member(member)) if slot.power == Power::Up => Some(member),
        _ => None,
    }
}

/// The running members of a SWIM group.
pub(super) fn running_members(world: &World<Heartbeat>) -> impl Iterator<Item = (NodeId, &Member)> {
    world.ids().filter_map(|id| Some((id, member(world, id)?)))
}

/// A monitor's view of a server, or a server's view of a monitor.
pub(super) fn watched(world: &World<Heartbeat>, watcher: NodeId, target: NodeId) -> Option<&Watched> {
    match world.node(watcher)? {
        Node::Monitor(monitor) => monitor.servers.get(target.index()),
        Node::Server(server) if !server.stopped => {
            server.monitors.get(usize::from(target.0.checked_sub(world.protocol().servers)?))
        }
        Node::Server(_) | Node::Member(_) => None,
    }
}

/// Whether `watcher` believes that `target` is alive; `None` if `watcher` is not running or does not watch it.
pub fn trusts(world: &World<Heartbeat>, watcher: NodeId, target: NodeId) -> Option<bool> {
    if watcher == target || world.slot(watcher)?.power != Power::Up {
        return None;
    }
    Some(match member(world, watcher) {
        Some(member) => member.list.get(target.index())?.status == Status::Alive,
        None => watched(world, watcher, target)?.trusted,
    })
}

/// The first pair of a running watcher and a node that it suspects for which `holds(watcher, suspect)` is true.
fn suspicion_where(world: &World<Heartbeat>, holds: &dyn Fn(NodeId, NodeId) -> bool) -> Option<(NodeId, NodeId)> {
    world.ids().zip(world.slots()).find_map(|(watcher, slot)| {
        let first_suspect = |first_id: u16, all: &[Watched]| {
            let mut all = (first_id..).map(NodeId).zip(all);
            all.find_map(|(target, watched)| (!watched.trusted && holds(watcher, target)).then_some(target))
        };
        let target = match slot.node.as_ref().filter(|_| slot.power == Power::Up)? {
            Node::Monitor(monitor) => first_suspect(0, &monitor.servers),
            Node::Server(server) if server.stopped => None,
            Node::Server(server) => first_suspect(world.protocol().servers, &server.monitors),
            Node::Member(member) => world
                .ids()
                .find(|target| member.list[target.index()].status != Status::Alive && holds(watcher, *target)),
        };
        Some((watcher, target?))
    })
}

/// Whether any running watcher trusts this node.
fn is_trusted(world: &World<Heartbeat>, target: NodeId) -> bool {
    world.ids().any(|watcher| trusts(world, watcher, target) == Some(true))
}

/// Whether one watcher trusts a node that another suspects.
fn disagree(world: &World<Heartbeat>) -> bool {
    // One bit a node, so that each suspect is looked up once.
    let checked = Cell::new(0_u64);
    let is_new = |bit: u64| {
        let before = checked.get();
        checked.set(before | bit);
        before & bit == 0
    };
    suspicion_where(world, &|_, target| is_new(1 << target.0) && is_trusted(world, target)).is_some()
}

fn is_one_sided(world: &World<Heartbeat>) -> bool {
    suspicion_where(world, &|watcher, target| trusts(world, target, watcher) == Some(true)).is_some()
}

/// Whether all nodes have started.
fn has_begun(world: &World<Heartbeat>) -> bool {
    let mut slots = world.slots().iter();
    slots.all(|slot| slot.power != Power::Off)
}

fn complete(world: &World<Heartbeat>) -> Option<Text> {
    let is_listed =
        |target: NodeId| running_members(world).any(|(_, member)| member.list[target.index()].status != Status::Faulty);
    let wrong = world.ids().any(|target| is_down(world, target) && (is_trusted(world, target) || is_listed(target)));
    (has_begun(world) && !wrong).then(|| Text::new("Nobody trusts a node that is down.", "没有谁信任宕机的节点。"))
}

fn accurate(world: &World<Heartbeat>) -> Option<Text> {
    let runs = |id| {
        let is_up = world.slot(id).is_some_and(|slot| slot.power == Power::Up);
        let server = world.node(id).and_then(|node| node.server());
        is_up && server.is_none_or(|server| !server.stopped)
    };
    let network = world.network();
    let talk = |a, b| network.cut(a, b).is_none() && network.cut(b, a).is_none();
    let wrong = suspicion_where(world, &|watcher, target| runs(target) && talk(watcher, target)).is_some();
    (has_begun(world) && !wrong).then(|| {
        Text::new("Nobody suspects a node that runs and can be reached.", "没有谁怀疑正在运行、且能联系到的节点。")
    })
}
