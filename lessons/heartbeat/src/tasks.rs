//! The tasks on failure detection: provoke false and one-sided suspicions, stretch a learned timeout, and break or
//! build the detectors' rules. The refutations are stored runs against beliefs such as "silence means a crash".

use crate::HeartbeatLesson as This;
use crate::properties::{listed, lists_are_correct, watched};
use crate::protocol::{Heartbeat, Note, Status};
use crate::story::suspicion;
use engine::checks::Monitor;
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, What, World};
use kit::session::{Refutation, Task};
use kit::{
    Memory, add_once, checklist, everybody_runs, inputs, is_down, mistake, noted, notes, runs_at_full_speed, task,
};

type Step<'a> = &'a [Record<Heartbeat>];

/// The timeout that the monitor has to learn in the task "patience".
const LONG_TIMEOUT_US: i64 = 250_000;
/// How long no node may be suspected after a clock is changed.
const UNSUSPECTED_FOR: Micros = Micros::from_s(2);

/// The element of [`suspicion`] that says whether the server suspects the monitor.
const BY_SERVER: usize = 1;

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Heartbeat>> {
    vec![
        task!("one-sided", settings: ["scheme" = "monitor", "variant" = "none"], |world, _| {
            milestone world.protocol().server_ids().any(|id| suspicion(world, id)[BY_SERVER])
                => ("a server suspects the monitor", "一台服务器怀疑监控器");
            is_one_sided(world) => ("the monitor is not down, and trusts that server", "监控器没有宕机，并且信任这台服务器");
            lasts Micros::from_s(1);
        }),
        task!("false-alarm", settings: ["scheme" = "monitor", "variant" = "none"], |_, step, it: FalseAlarms| {
            never any_input(step, |input, _| !matches!(input, Input::Node(..)))
                => ("no link or message has been touched", "没有动过任何链路或消息");
            milestone !it.suspects.is_empty()
                => ("the monitor suspects a server that has not crashed", "监控器怀疑一台没有崩溃的服务器");
            it.was_cleared => ("it trusts that server again", "它重新信任这台服务器");
        }),
        task!("fast-clock", settings: ["scheme" = "monitor", "variant" = "none"], |world, step| {
            never any_input(step, |_, node| node != Some(world.protocol().monitor()))
                => ("nothing but the monitor has been touched", "除了监控器，什么都没动过");
            trusted_count(world) == Some(0)
                => ("it suspects all {} servers: now {}", "它怀疑全部 {} 台服务器：现为 {} 台", world.protocol().servers, suspected_count(world));
        }),
        task!("stopped-alive", settings: ["scheme" = "monitor", "variant" = "none", "act" = "on"], |_, step| {
            milestone once orders_a_stop(step)
                => ("the monitor orders a stop, which it does only while it trusts most servers", "监控器下令停止；它只在信任多数服务器时才下令");
            noted(step, |_, note| matches!(note, Note::StoppedAsTold))
                => ("the order reaches the running server", "命令到达仍在运行的服务器");
        }),
        task!("patience",
            settings: ["scheme" = "monitor", "mode" = "phi", "variant" = "none", "threshold" = 8], |world, step| {
            runs_at_full_speed(world, world.protocol().monitor())
                => ("the monitor runs, and is not slowed down", "监控器正在运行，且没有被减速");
            milestone longest_timeout(world).is_some_and(|(ms, _)| ms * 1_000 >= LONG_TIMEOUT_US)
                => (|lang| timeout_progress(world, lang));
            begins_to_suspect(world, step, is_long_gone)
                => ("that server then crashes, and is suspected", "这台服务器随后崩溃，并被怀疑");
        }),
        task!("clear-your-name", settings: ["scheme" = "swim", "variant" = "none", "suspicion" = 5], |world, step| {
            never listed(step, Status::Faulty).is_some() => ("no member has been declared faulty", "没有成员被判定为故障");
            lists_are_correct(world) => ("every list is correct", "所有名单都正确");
            once noted(step, |_, note| matches!(note, Note::Refuted { .. }))
                => ("a suspected member hears of it, and objects", "被怀疑的成员得知此事并反驳");
        }),
        task!("break-pause", settings: ["scheme" = "monitor", "variant" = "blames-own-pause"], breaks "calm"),
        task!("break-doubt", settings: ["scheme" = "monitor", "variant" = "acts-in-doubt", "act" = "on"],
            breaks "no-order-in-doubt"),
        task!("break-outage", settings: ["scheme" = "monitor", "mode" = "phi", "variant" = "outages-count", "threshold" = 8],
            breaks "in-time"),
        task!("build-suspect", settings: ["scheme" = "monitor", "rule" = "suspect", "mode" = "fixed", "variant" = "none", "nodes" = 3],
            crash_noticed()),
        task!("build-order",
            settings: ["scheme" = "monitor", "rule" = "order", "mode" = "fixed", "variant" = "none", "act" = "on", "nodes" = 3], |_, step| {
            orders_a_stop(step) => ("the monitor orders a server to stop", "监控器命令一台服务器停止");
        }),
        task!("build-learn", settings: ["scheme" = "monitor", "rule" = "learn", "mode" = "phi", "variant" = "none", "nodes" = 3],
            crash_noticed()),
        task!("build-merge",
            settings: ["scheme" = "swim", "rule" = "merge", "variant" = "none", "nodes" = 3], |world, step| {
            listed(step, Status::Faulty).is_some_and(|id| is_down(world, id))
                => ("a crashed member is declared faulty", "崩溃的成员被判定为故障");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Heartbeat>> {
    vec![
        mistake!("silence-is-crash", script: "silence-is-crash", settings: [],
            |world, step| begins_to_suspect(world, step, |world, id| !is_down(world, id))),
        mistake!("sending-tells", script: "one-sided", settings: [], solves "one-sided"),
        mistake!("all-silent", script: "all-silent", settings: [],
            |world, step| everybody_runs(world, step) && trusted_count(world) == Some(0)),
        mistake!("clock-jumps", script: "clock-jumps", settings: [], kit::when_remembered(unmoved_by_jump)),
        mistake!("no-timeout", script: "patience", settings: ["mode" = "phi"], solves "patience"),
        mistake!("receiver-failed", script: "sender-crashes", settings: [], crash_noticed()),
        mistake!("suspected-is-dead", script: "false-alarm", settings: [], solves "false-alarm"),
        mistake!("acks-are-waste", script: "receiver-crashes", settings: [], kit::when(crashed_monitor_is_suspected)),
    ]
}

fn crash_noticed() -> impl Monitor<Heartbeat> {
    checklist!(|world, step| {
        begins_to_suspect(world, step, is_down) => ("the monitor suspects a server that is down", "监控器怀疑一台已宕机的服务器");
    })
}

#[derive(Clone, Hash, Default)]
struct FalseAlarms {
    /// The servers that the monitor suspected while they were up, and that have not crashed since.
    suspects: Vec<NodeId>,
    was_cleared: bool,
}

impl Memory<Heartbeat> for FalseAlarms {
    fn observe(&mut self, world: &World<Heartbeat>, step: Step) {
        self.suspects.retain(|id| !is_down(world, *id));
        for (_, note) in notes(step).filter(|(id, _)| *id == world.protocol().monitor()) {
            match note {
                Note::Suspected { node } if !is_down(world, *node) => add_once(&mut self.suspects, *node),
                Note::Trusted { node } => self.was_cleared |= self.suspects.contains(node),
                _ => {}
            }
        }
    }
}

fn is_one_sided(world: &World<Heartbeat>) -> bool {
    let mut servers = world.protocol().server_ids();
    let monitor = world.protocol().monitor();
    let is_trusted = |id| watched(world, monitor, id).is_some_and(|it| it.trusted);
    servers.any(|id| suspicion(world, id)[BY_SERVER] && is_trusted(id))
}

/// Whether any input matches the predicate, which receives the input and its target node.
fn any_input(step: Step, predicate: impl Fn(&Input, Option<NodeId>) -> bool) -> bool {
    step.iter().any(|record| match &record.what {
        // The page stops its own schedules in the learner's name.
        What::Input { input, node } => **input != Input::StopSchedules && predicate(input, *node),
        _ => false,
    })
}

/// How many servers the monitor trusts, unless it is down.
fn trusted_count(world: &World<Heartbeat>) -> Option<u16> {
    Some(world.node(world.protocol().monitor())?.monitor()?.trusted())
}

fn suspected_count(world: &World<Heartbeat>) -> u16 {
    trusted_count(world).map_or(0, |count| world.protocol().servers - count)
}

fn orders_a_stop(step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Ordered { .. }))
}

/// Whether the monitor begins to suspect a server that satisfies `predicate`.
fn begins_to_suspect(world: &World<Heartbeat>, step: Step, predicate: fn(&World<Heartbeat>, NodeId) -> bool) -> bool {
    let monitor = world.protocol().monitor();
    noted(step, |by, note| by == monitor && matches!(note, Note::Suspected { node } if predicate(world, *node)))
}

/// Whether a suspect is down, and the monitor has waited for it much longer than it usually does.
fn is_long_gone(world: &World<Heartbeat>, id: NodeId) -> bool {
    let waited_us = watched(world, world.protocol().monitor(), id).and_then(|it| Some(it.since - it.heard_at?));
    is_down(world, id) && waited_us >= Some(LONG_TIMEOUT_US)
}

/// The longest silence that the monitor allows, in milliseconds, and to which server.
fn longest_timeout(world: &World<Heartbeat>) -> Option<(i64, NodeId)> {
    let allowed = |id| {
        let it = watched(world, world.protocol().monitor(), id)?;
        Some(((it.fresh_until - it.heard_at?) / 1_000, id))
    };
    world.protocol().server_ids().filter_map(allowed).max()
}

fn timeout_progress(world: &World<Heartbeat>, lang: Lang) -> String {
    let (ms, to) = longest_timeout(world).map_or((0, String::new()), |(ms, id)| (ms, format!("S{id} ")));
    say!(
        lang,
        "the monitor learns to allow a server 250 ms of silence: now {to}{ms} ms",
        "监控器学会容许某台服务器静默 250 毫秒：现为 {to}{ms} 毫秒"
    )
}

fn crashed_monitor_is_suspected(world: &World<Heartbeat>, step: Step) -> bool {
    let node = world.protocol().monitor();
    is_down(world, node) && noted(step, |_, note| *note == Note::Suspected { node })
}

/// Remembers when a clock was changed by an hour or more, and forgets it when a node is suspected.
fn unmoved_by_jump(jumped_at: &mut Option<Micros>, world: &World<Heartbeat>, step: Step) -> bool {
    let hour_us = 3_600_000_000;
    let jumps = |input: &Input| match input {
        Input::Node(_, NodeFault::Skew(jump_us)) => jump_us.abs() >= hour_us,
        _ => false,
    };
    if inputs(step).any(jumps) {
        *jumped_at = Some(world.now());
    }
    if noted(step, |_, note| matches!(note, Note::Suspected { .. })) {
        *jumped_at = None;
    }
    jumped_at.is_some_and(|at| world.now() - at >= UNSUSPECTED_FOR)
}
