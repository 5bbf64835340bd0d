//! A monitor suspects whoever is silent for a fixed time, whether that server has crashed or is only cut off.
//!
//! In a card's pins, `seen` holds the world and the events since the previous card. `suspicion` returns whether the
//! monitor suspects a server, and whether that server suspects the monitor. Servers have lower node ids than monitors.

use super::{
    Card, S1, S2, Script, crash_s1, last_arrival_from, monitor, monitor_fact, restart_s1, s1_crashes, suspects_s1,
    suspicion, trusts_s1,
};
use crate::HeartbeatLesson as This;
use crate::properties::watched;
use crate::protocol::{Heartbeat, Message, Node, Note};
use crate::view::span;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, crash, crashed, find_in_notes, given, inputs, is_down, notes, on_note, sent, track};

pub const SCRIPT: Script = Script::new(
    "timeout",
    track!("A fixed timeout", "固定的超时", ["scheme" = "monitor", "mode" = "fixed"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("heartbeat", |_, records| sent(records).any(|(_, message)| matches!(message, Message::Heartbeat { .. })))
        .pins(|seen| vec![Some(Subject::node(monitor(seen))), seen.message(|it| it.to == monitor(seen))]),
    Card::new("answer", |_, records| sent(records).any(|(_, message)| matches!(message, Message::Ack { .. })))
        .pins(|seen| vec![seen.message(|it| it.from == monitor(seen)), monitor_fact(seen, "trusts")]),
    Card::new("crash", s1_crashes)
        .act(crash_s1)
        .pins(|seen| vec![seen.node(S1), seen.fact(S1, "verdict"), monitor_fact(seen, "timeout")]),
    Card::new("suspected", suspects_s1).pins(|seen| {
        vec![Some(Subject::fact(S1, "silence")), monitor_fact(seen, "suspects"), seen.node(monitor(seen))]
    }),
    Card::new("restart", trusts_s1)
        .act(restart_s1)
        .pins(|seen| vec![last_arrival_from(seen, S1), seen.fact(S1, "verdict")]),
    Card::new("one-way", |world, _| suspicion(world, S2) == [true, true]).act(cut_heartbeats).pins(|seen| {
        vec![Some(Subject::Link(S2, monitor(seen))), monitor_fact(seen, "suspects"), seen.fact(S2, "view")]
    }),
    Card::new("doubt", on_note!(Note::Doubts { .. })).act(cut_off_monitor).pins(|seen| {
        let middle = NodeId(seen.world.protocol().servers / 2);
        vec![Some(Subject::Link(middle, monitor(seen))), monitor_fact(seen, "suspects")]
    }),
    Card::new("back", |world, _| monitor_trusts_all(world))
        .act(heal)
        .pins(|seen| {
            vec![seen.messages(|it| it.to == monitor(seen) && it.arrived), monitor_fact(seen, "trusts"), alarms(seen)]
        })
        .offer_replay(given!["act" = "on", "variant" = "acts-in-doubt"], still_running)
        .compare_outcomes_after(Micros::from_ms(300)),
];

fn alarms(seen: &Seen<'_, Heartbeat>) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().server_ids().collect(), "alarm"))
}

fn still_running(world: &World<Heartbeat>, lang: Lang) -> String {
    let servers = world.ids().filter_map(|id| world.node(id).and_then(Node::server));
    let (count, all) = (servers.filter(|it| !it.stopped).count(), world.protocol().servers);
    say!(lang, "{count} of {all} servers still run", "{all} 台服务器中还有 {count} 台在运行")
}

fn monitor_trusts_all(world: &World<Heartbeat>) -> bool {
    let heartbeat = world.protocol();
    let monitor = world.node(heartbeat.monitor());
    let monitor = monitor.and_then(|node| node.monitor());
    monitor.is_some_and(|monitor| monitor.trusted() == heartbeat.servers && !monitor.doubts)
}

fn cut_heartbeats(world: &World<Heartbeat>) -> Option<Input> {
    let monitor = world.protocol().monitor();
    let is_open = world.network().cut(S2, monitor).is_none();
    is_open.then_some(Input::Cut(S2, monitor))
}

fn cut_off_monitor(world: &World<Heartbeat>) -> Option<Input> {
    let heartbeat = world.protocol();
    let monitor = heartbeat.monitor();
    let mut servers = heartbeat.server_ids();
    let is_open = servers.any(|id| world.network().cut(id, monitor).is_none());
    let groups = vec![vec![monitor], heartbeat.server_ids().collect()];
    is_open.then_some(Input::Partition(groups))
}

fn heal(world: &World<Heartbeat>) -> Option<Input> {
    let is_cut = world.network().cuts().next().is_some();
    is_cut.then_some(Input::HealAll)
}

// The options of "who-notices".
const NOBODY_NOTICES: usize = 0;
const MONITOR_NOTICES: usize = 1;
const SERVER_NOTICES: usize = 2;

// The options of "after-pause".
const SUSPECTS_NOBODY: usize = 0;
const SUSPECTS_SERVERS: usize = 1;

pub fn questions(_: &Params) -> Vec<Prediction<Heartbeat>> {
    vec![
        Question::<Heartbeat>::new("who-notices")
            .asked_when(|_, records| crashed(records))
            .options(|_| {
                vec![
                    Text::new("nobody within five seconds", "五秒内没有谁发现"),
                    Text::new("the monitor", "监控器"),
                    Text::new("a server", "某台服务器"),
                ]
            })
            .answer(who_notices)
            .within(Micros::from_s(5))
            .otherwise(NOBODY_NOTICES),
        Question::<Heartbeat>::new("no-heartbeats")
            .asked_when(|world, records| cut_one_way(world, records, /* heartbeats */ true))
            .options(who_options)
            .answer(who_suspects)
            .within(Micros::from_s(5))
            .or_undecided(),
        Question::<Heartbeat>::new("no-answers")
            .asked_when(|world, records| cut_one_way(world, records, /* heartbeats */ false))
            .options(who_options)
            .answer(who_suspects)
            .within(Micros::from_s(5))
            .or_undecided(),
        Question::<Heartbeat>::new("after-pause")
            .asked_when(|world, records| resumed(records) == Some(world.protocol().monitor()))
            .options(|_| vec![Text::new("nobody", "谁也不怀疑"), Text::new("one server or more", "一台或多台服务器")])
            .answer(|world, records| {
                let monitor = world.protocol().monitor();
                let suspects = |(id, note): (NodeId, &Note)| id == monitor && matches!(note, Note::Suspected { .. });
                notes(records).any(suspects).then_some(SUSPECTS_SERVERS)
            })
            .within(Micros::from_s(1))
            .otherwise(SUSPECTS_NOBODY),
    ]
}

/// The option for the first node to suspect one that is down.
fn who_notices(world: &World<Heartbeat>, records: &[Record<Heartbeat>]) -> Option<usize> {
    let monitor = world.protocol().monitor();
    find_in_notes(records, |id, note| match note {
        Note::Suspected { node } if is_down(world, *node) => {
            let is_monitor = id >= monitor;
            Some(if is_monitor { MONITOR_NOTICES } else { SERVER_NOTICES })
        }
        _ => None,
    })
}

/// Whether a server's heartbeats, or else the replies to it, have just been cut, leaving the other direction open.
fn cut_one_way(world: &World<Heartbeat>, records: &[Record<Heartbeat>], heartbeats: bool) -> bool {
    let monitor = world.protocol().monitor();
    inputs(records).any(|input| match input {
        Input::Cut(from, to) => {
            let has_direction = if heartbeats { *to == monitor } else { *from == monitor };
            has_direction && world.network().cut(*to, *from).is_none()
        }
        _ => false,
    })
}

// Indexes into `who_options`.
const ONLY_MONITOR: usize = 0;
const ONLY_SERVER: usize = 1;
const BOTH: usize = 2;

fn who_options(_: &World<Heartbeat>) -> Vec<Text> {
    vec![
        Text::new("only the monitor suspects the server", "只有监控器怀疑服务器"),
        Text::new("only the server suspects the monitor", "只有服务器怀疑监控器"),
        Text::new("each suspects the other", "双方互相怀疑"),
        Text::new("neither suspects the other", "双方都不怀疑"),
    ]
}

/// Who suspects whom across the link that is cut one way. A one-sided suspicion counts only after two timeouts, because
/// until then the other side may follow.
fn who_suspects(world: &World<Heartbeat>, _: &[Record<Heartbeat>]) -> Option<usize> {
    let (network, heartbeat) = (world.network(), world.protocol());
    let monitor = heartbeat.monitor();
    let is_one_way = |id: &NodeId| network.cut(*id, monitor).is_some() != network.cut(monitor, *id).is_some();
    let server = heartbeat.server_ids().find(is_one_way)?;
    let watched = world.node(monitor)?.monitor()?.servers.get(server.index())?;
    let view_of_monitor = world.node(server)?.server()?.monitors.first()?;
    let two_timeouts_us = i64::try_from(heartbeat.timeout().0 * 2).unwrap_or(i64::MAX);
    let has_lasted = |id: NodeId, since: i64| {
        let now = world.slot(id).map_or(0, |slot| slot.clock.monotonic(world.now()).0);
        i64::try_from(now).unwrap_or(i64::MAX) - since >= two_timeouts_us
    };
    match suspicion(world, server) {
        [true, true] => Some(BOTH),
        [true, false] => has_lasted(monitor, watched.since).then_some(ONLY_MONITOR),
        [false, true] => has_lasted(server, view_of_monitor.since).then_some(ONLY_SERVER),
        [false, false] => None,
    }
}

/// The node that goes on after a pause in this step.
fn resumed(records: &[Record<Heartbeat>]) -> Option<NodeId> {
    records.iter().find_map(|record| fault_target(record, NodeFault::Resume))
}

/// Longer than the short timeout, and shorter than the long one.
const PAUSE_MS: u64 = 500;
/// Time for even the long timeout to run out.
const DETECTION_MS: u64 = 950;

/// A pause and a crash cause the same silence, so a timeout is either slow or sometimes wrong.
fn playground() -> Playground<Heartbeat> {
    let timeout = Safeguard::new(
        (Text::new("Long timeout", "长超时"), given!["missed" = 8]),
        (Text::new("Short timeout", "短超时"), given!["missed" = 3]),
    );
    let scene = Text::new(
        "Servers send heartbeats to the monitor. The timeout is how long it waits in silence before it suspects a crash.",
        "服务器不断向监控器发送心跳。静默超过设定的超时，监控器就怀疑它已崩溃。",
    );
    let pause = Do(|_| Some(Input::node(S1, NodeFault::Pause)));
    let resume = Do(|_| Some(Input::node(S1, NodeFault::Resume)));
    Playground::new(timeout, Micros::from_ms(DETECTION_MS), outcome, explain)
        .start(scene, &[WaitMs(400)])
        .suggest(Text::new("Pause S1 briefly", "让 S1 暂停片刻"), &[pause, WaitMs(PAUSE_MS), resume, WaitMs(75)])
        .suggest(Text::new("Crash S2", "让 S2 崩溃"), &[Do(|world| crash(world, S2)), WaitMs(DETECTION_MS)])
}

/// The node into which a record injects this fault.
fn fault_target(record: &Record<Heartbeat>, fault: NodeFault) -> Option<NodeId> {
    match &record.what {
        What::Input { input, node } if matches!(**input, Input::Node(_, it) if it == fault) => *node,
        _ => None,
    }
}

/// The server that the monitor begins to suspect in a record.
fn suspected(record: &Record<Heartbeat>, monitor: NodeId) -> Option<NodeId> {
    match record.what {
        What::Noted { node: by, note: Note::Suspected { node } } if by == monitor => Some(node),
        _ => None,
    }
}

/// Gives both sides of the trade-off: the false alarms, and how soon the last crash was noticed.
fn outcome(played: &Played<Heartbeat>, lang: Lang) -> Outcome {
    let monitor = played.world.protocol().monitor();
    let mut down_since = vec![None; played.world.slots().len()];
    let mut alarms = 0_u32;
    // The server that crashed last, and how long the monitor took to suspect it.
    let (mut last_crashed, mut delay) = (None, None);
    for record in &played.records {
        if let What::Booted { node } = record.what {
            down_since[node.index()] = None;
        } else if let Some(id) = fault_target(record, NodeFault::Crash).filter(|id| *id < monitor) {
            down_since[id.index()] = Some(record.at);
            (last_crashed, delay) = (Some(id), None);
        } else if let Some(id) = suspected(record, monitor) {
            match down_since[id.index()] {
                None => alarms += 1,
                Some(at) if last_crashed == Some(id) => delay = delay.or(Some(record.at.since(at))),
                Some(_) => {}
            }
        }
    }
    let is_suspected = |id| watched(played.world, monitor, id).is_some_and(|it| !it.trusted);
    let is_unnoticed = delay.is_none() && last_crashed.is_some_and(|id| !is_suspected(id));
    let key = (alarms.min(2), delay.is_some(), is_unnoticed);
    let alarms = match alarms {
        0 => say!(lang, "no false alarm", "没有误报"),
        1 => say!(lang, "a false alarm", "误报一次"),
        _ => say!(lang, "{alarms} false alarms", "误报 {alarms} 次"),
    };
    let words = match delay {
        Some(delay) => {
            say!(lang, "{alarms}; crash noticed after {}", "{alarms}；{} 后发现崩溃", span(delay.0.cast_signed()))
        }
        None if is_unnoticed => say!(lang, "{alarms}; crash not noticed", "{alarms}；未发现崩溃"),
        None => alarms,
    };
    Outcome::neutral(words).keyed(key)
}

fn explain(played: &Played<Heartbeat>, lang: Lang) -> Vec<Sentence> {
    let heartbeat = played.world.protocol();
    let (monitor, timeout) = (heartbeat.monitor(), span(heartbeat.timeout().0.cast_signed()));
    let (mut sentences, mut is_trusted) = (Vec::new(), true);
    for record in &played.records {
        let (node, words) = match suspected(record, monitor) {
            Some(S1) => {
                is_trusted = false;
                (
                    monitor,
                    say!(
                        lang,
                        "The {timeout} timeout runs out. S1 is suspected until its next heartbeat: a false alarm.",
                        "{timeout} 的超时已到，S1 受到怀疑，直到它再次发来心跳：这是误报。"
                    ),
                )
            }
            Some(S2) => (
                S2,
                say!(
                    lang,
                    "S2 really crashed. The monitor hears only silence, so it must wait out the timeout.",
                    "S2 真的崩溃了。监控器察觉到的只是静默，只能等到超时才怀疑它。"
                ),
            ),
            _ if fault_target(record, NodeFault::Pause).is_some() => (
                S1,
                say!(
                    lang,
                    "S1 is only paused. The monitor cannot tell its silence from a crash.",
                    "S1 只是暂停了，但监控器无法把这种静默与崩溃区分开。"
                ),
            ),
            _ if is_trusted && fault_target(record, NodeFault::Resume).is_some() => (
                monitor,
                say!(
                    lang,
                    "S1 goes on before the {timeout} timeout runs out, so the monitor still trusts it.",
                    "{timeout} 的超时未到，S1 就恢复了，所以监控器仍然信任它。"
                ),
            ),
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}
