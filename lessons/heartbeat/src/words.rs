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
        Heartbeat { .. } => Periodic Asks "H" "on_heartbeat" ("heartbeat", "心跳");
        Ack { sent_at } => Periodic Acks "ok" "on_ack" ("heard you", "收到"),
            ("heartbeat received: the one sent at {} ms", "心跳已收到：发出于 {} 毫秒的那一次", sent_at / 1_000);
        Stop { .. } => Control Asks "X" "on_stop" ("stop!", "停止！"), ("stop", "停止");
        Stopped => Control Answers "off" "on_stopped" ("stopped", "已停止");
        Swim(it) if it.kind == Kind::PingReq => Control Asks "R" "on_packet" {label(it)}, {full(it)};
        Swim(it) if it.kind == Kind::Ping && accuses(it) => Data Asks "P" "on_packet" {label(it)}, {full(it)};
        Swim(it) if it.kind == Kind::Ping => Periodic Asks "P" "on_packet" {label(it)}, {full(it)};
        Swim(it) if accuses(it) => Data Answers "ok" "on_packet" {label(it)}, {full(it)};
        Swim(it) => Periodic Acks "ok" "on_packet" {label(it)}, {full(it)};
    }}
}

/// A lane has one band at a time, so it shows the latest suspicion, until any suspicion ends.
pub fn note(note: &Note, world: Option<&World<Heartbeat>>, lang: Lang) -> NoteRow {
    use Note::*;
    let name = |world, id: &NodeId| HeartbeatLesson::name(world, *id);
    kit::notes! { world, lang, match note {
        Suspected { node } => Major ("times out waiting for {}, and suspects that it is down", "等待 {} 超时，怀疑它已宕机", name(world, node)),
            mark Role, moment "suspects" "怀疑", begins ("suspects {}", "怀疑 {}", name(world, node)) {SUSPECTED};
        Trusted { node } => Major ("hears from {}, and trusts it again", "收到 {} 的消息，重新信任它", name(world, node)),
            mark Role, moment "trusts again" "重新信任", ends state;
        WasAway { gap_us } => Minor ("notices a gap of {} ms between its own checks, and judges nobody for one timeout",
            "发现自己两次检查相隔 {} 毫秒，在一个超时时间内不下判断", gap_us / 1_000);
        Doubts { trusted } => Major ("trusts {trusted} of {} servers, which is so few that it may be cut off itself",
            "只信任 {} 台服务器中的 {trusted} 台，被隔离的可能是它自己", world.protocol().servers), mark Role, moment "in doubt" "存疑";
        Ordered { node } => Major ("orders the suspected server S{node} to stop", "命令被怀疑的 S{node} 停止");
        StoppedAsTold => Major ("obeys the order to stop, although it had not crashed", "并未崩溃，却按命令停止了"),
            mark Commit, moment "stops" "停止", begins ("stopped by order", "按命令停止") {Tint::NEUTRAL};
        Unanswered { node } => Minor ("ends its probe of S{node} without an answer", "对 S{node} 的探测结束，没有得到答复");
        Listed(Update { node, entry }) if entry.status == Status::Suspect => Major ("suspects that S{node} is down", "怀疑 S{node} 已宕机"),
            mark Role, moment "suspects" "怀疑", begins ("suspects S{node}", "怀疑 S{node}") {Tint(1)};
        Listed(Update { node, entry }) if entry.status == Status::Faulty => Major ("declares S{node} faulty", "判定 S{node} 故障"),
            mark Role, moment "declares faulty" "判定故障", begins ("lists S{node} as faulty", "判定 S{node} 故障") {SUSPECTED};
        Listed(Update { node, entry }) => Minor
            ("lists S{node} as alive in incarnation {}", "记下 S{node} 存活，化身号为 {}", entry.incarnation), mark Role, ends state;
        Refuted { incarnation } => Major ("hears that it is thought to be down, and objects with the new incarnation {incarnation}",
            "得知自己被认为已宕机，用新的化身号 {incarnation} 反驳"), mark Commit, moment "refutes" "反驳";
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
