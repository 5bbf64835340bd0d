//! The wording: messages, timers and notes in words.

use super::HeartbeatLesson;
use crate::protocol::{Entry, Heartbeat, Kind, Message, Never, Note, Packet, Status, Timer, Update};
use crate::view::{SUSPECTED, group};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::phrases;
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Picture, Wanted, Wording};

impl Wording for HeartbeatLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Beat => say("heartbeat timer", "心跳定时器"),
            Timer::Look => say("check timer", "检查定时器"),
            Timer::Period => say("probe timer", "探测定时器"),
            Timer::Ack => say("answer timer", "答复定时器"),
            Timer::Suspicion(node) => say("suspicion timer for S{node}", "对 S{node} 的怀疑定时器"),
        } }
    }
    fn request(request: &Never, _: Lang) -> String {
        match *request {}
    }
    fn reply(reply: &Never, _: Lang) -> String {
        match *reply {}
    }
    fn parse_request(_: &str) -> Option<Never> {
        None
    }
    fn print_request(request: &Never) -> String {
        match *request {}
    }
    fn handler(world: &World<Heartbeat>, node: NodeId, handled: Handled<'_, Heartbeat>) -> &'static str {
        match handled {
            Handled::Boot if world.protocol().swim.is_some() => "boot_member",
            Handled::Boot if node >= world.protocol().monitor() => "boot_monitor",
            Handled::Boot => "boot_server",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Beat) => "beat",
            Handled::Timer(Timer::Look) => "look",
            Handled::Timer(Timer::Period) => "on_period",
            Handled::Timer(Timer::Ack) => "ask_helpers",
            Handled::Timer(Timer::Suspicion(_)) => "accuse",
            Handled::Request(request) => match *request {},
        }
    }
}

/// A probe that carries an accusation is news, and so is not drawn as periodic.
pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let accuses = |packet: &Packet| packet.updates.iter().any(|it| it.entry.status != Status::Alive);
    let (label, full) = (|packet| group::capsule(packet, lang), |packet| packet_words(packet, lang));
    kit::messages! { wanted, match message {
        Heartbeat { .. } => {
            kind: Periodic, exchange: Asks, letters: "H", handler: "on_heartbeat",
            label: ("heartbeat", "心跳"),
        }
        Ack { sent_at } => {
            kind: Periodic, exchange: Acks, letters: "ok", handler: "on_ack",
            label: ("heard you", "收到"),
            description: (
                "heartbeat received: the one sent at {} ms",
                "心跳已收到：发出于 {} 毫秒的那一次",
                sent_at / 1_000,
            ),
        }
        Stop { .. } => {
            kind: Control, exchange: Asks, letters: "X", handler: "on_stop",
            label: ("stop!", "停止！"),
            description: ("stop", "停止"),
        }
        Stopped => {
            kind: Control, exchange: Answers, letters: "off", handler: "on_stopped",
            label: ("stopped", "已停止"),
        }
        StoppedFor { .. } => {
            kind: Control, exchange: Answers, letters: "off", handler: "on_stopped_for",
            label: ("stopped", "已停止"),
        }
        Swim(it) if it.kind == Kind::PingReq => {
            kind: Control, exchange: Asks, letters: "R", handler: "on_packet",
            label: {label(it)},
            description: {full(it)},
        }
        Swim(it) if it.kind == Kind::Ping && accuses(it) => {
            kind: Data, exchange: Asks, letters: "P", handler: "on_packet",
            label: {label(it)},
            description: {full(it)},
        }
        Swim(it) if it.kind == Kind::Ping => {
            kind: Periodic, exchange: Asks, letters: "P", handler: "on_packet",
            label: {label(it)},
            description: {full(it)},
        }
        Swim(it) if accuses(it) => {
            kind: Data, exchange: Answers, letters: "ok", handler: "on_packet",
            label: {label(it)},
            description: {full(it)},
        }
        Swim(it) => {
            kind: Periodic, exchange: Acks, letters: "ok", handler: "on_packet",
            label: {label(it)},
            description: {full(it)},
        }
    }}
}

/// A lane has one band at a time, so it shows the latest suspicion, until any suspicion ends.
pub fn note(note: &Note, world: Option<&World<Heartbeat>>, lang: Lang) -> NoteRow {
    use Note::*;
    let name = |world, id: &NodeId| HeartbeatLesson::name(world, *id);
    kit::notes! { world, lang, match note {
        Suspected { node } => {
            rank: Major,
            text: (
                "times out waiting for {}, and suspects that it is down",
                "等待 {} 超时，怀疑它已宕机",
                name(world, node),
            ),
            timeline_mark: Role,
            history_label: ("suspects", "怀疑"),
            begins_state: ("suspects {}", "怀疑 {}", name(world, node)),
            tint: SUSPECTED,
        }
        Trusted { node } => {
            rank: Major, text: ("hears from {}, and trusts it again", "收到 {} 的消息，重新信任它", name(world, node)),
            timeline_mark: Role, history_label: ("trusts again", "重新信任"), ends_state: true,
        }
        WasAway { gap_us } => {
            rank: Minor,
            text: (
                "notices a gap of {} ms between its own checks, and judges nobody for one timeout",
                "发现自己两次检查相隔 {} 毫秒，在一个超时时间内不下判断",
                gap_us / 1_000,
            ),
        }
        Doubts { trusted } => {
            rank: Major,
            text: (
                "trusts {trusted} of {} servers, which is so few that it may be cut off itself",
                "只信任 {} 台服务器中的 {trusted} 台，被隔离的可能是它自己",
                world.protocol().servers,
            ),
            timeline_mark: Role, history_label: ("in doubt", "存疑"),
        }
        Ordered { node } => {
            rank: Major, text: ("orders the suspected server S{node} to stop", "命令被怀疑的 S{node} 停止"),
        }
        StoppedAsTold => {
            rank: Major, text: ("obeys the order to stop, although it had not crashed", "并未崩溃，却按命令停止了"),
            timeline_mark: Commit,
            history_label: ("stops", "停止"),
            begins_state: ("stopped by order", "按命令停止"),
            tint: Tint::NEUTRAL,
        }
        Unanswered { node } => {
            rank: Minor, text: ("ends its probe of S{node} without an answer", "对 S{node} 的探测结束，没有得到答复"),
        }
        Listed(Update { node, entry }) if entry.status == Status::Suspect => {
            rank: Major, text: ("suspects that S{node} is down", "怀疑 S{node} 已宕机"),
            timeline_mark: Role,
            history_label: ("suspects", "怀疑"),
            begins_state: ("suspects S{node}", "怀疑 S{node}"),
            tint: Tint(1),
        }
        Listed(Update { node, entry }) if entry.status == Status::Faulty => {
            rank: Major, text: ("declares S{node} faulty", "判定 S{node} 故障"),
            timeline_mark: Role,
            history_label: ("declares faulty", "判定故障"),
            begins_state: ("lists S{node} as faulty", "判定 S{node} 故障"),
            tint: SUSPECTED,
        }
        Listed(Update { node, entry }) => {
            rank: Minor,
            text: ("lists S{node} as alive in incarnation {}", "记下 S{node} 存活，化身号为 {}", entry.incarnation),
            timeline_mark: Role, ends_state: true,
        }
        Refuted { incarnation } => {
            rank: Major,
            text: (
                "hears that it is thought to be down, and objects with the new incarnation {incarnation}",
                "得知自己被认为已宕机，用新的化身号 {incarnation} 反驳",
            ),
            timeline_mark: Commit, history_label: ("refutes", "反驳"),
        }
    }}
}

pub fn status_word(status: Status, lang: Lang) -> &'static str {
    match status {
        Status::Alive => lang.pick("alive", "存活"),
        Status::Suspect => lang.pick("suspect", "可疑"),
        Status::Faulty => lang.pick("faulty", "故障"),
    }
}

/// Describes a message with its updates, except those that every member knows from the start.
fn packet_words(packet: &Packet, lang: Lang) -> String {
    let (kind, target) = (packet.kind, packet.probe.target);
    let mut words = phrases! { lang, match kind {
        Kind::Ping => say("ping", "探测"),
        Kind::PingReq => say("please ping S{target}", "请代为探测 S{target}"),
        Kind::Ack => say("answer from S{target}", "S{target} 的答复"),
    } };
    for Update { node, entry } in packet.updates.iter().filter(|it| it.entry != Entry::default()) {
        let (status, incarnation) = (status_word(entry.status, lang), entry.incarnation);
        words += &say!(lang, "; S{node} is {status} (inc {incarnation})", "；S{node} {status}（化身号 {incarnation}）");
    }
    words
}
