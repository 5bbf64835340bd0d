//! The wording of messages, notes, timers, requests and lies.

use super::CountersLesson;
use super::cluster::World;
use super::view::{counts, short, tint};
use crate::protocol::{Count, Counter, Counters, FLIPS, INVENTS, Message, Mode, Note, Reply, Request, Ticket, Timer};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Lie, NodeId};
use kit::scene::Tint;
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Returned, Wanted, Wording};
use kit::{joined, phrases};

/// Each lie with its name in scripts and its description.
static LIES: [(Lie, &str, Text); 2] = [
    (FLIPS, "flips", Text::new("flips a bit in its gossip", "发出的 Gossip 消息有一个比特翻转")),
    (INVENTS, "invents", Text::new("reports a million in another replica's slot", "谎称另一个副本的槽位是一百万")),
];

/// An amount with its sign.
pub fn signed(amount: i64) -> String {
    format!("{}{}", if amount < 0 { "−" } else { "+" }, amount.unsigned_abs())
}

/// P, followed by N unless that is zero: `7−2`.
pub fn count(Count { p, n }: Count) -> String {
    if n == 0 { p.to_string() } else { format!("{p}−{n}") }
}

/// Slots with their owners: `R1: 7−2, R2: 3`.
pub fn slots(counter: &Counter) -> String {
    let slots = counter.slots().iter();
    joined(slots.map(|(owner, held)| format!("R{}: {}", owner.node, count(*held))), ", ")
}

impl Wording for CountersLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Gossip => say("round timer", "轮次定时器"),
            Timer::Retry => say("client timeout", "客户端超时"),
            Timer::Next => say("next addition", "下一次累加"),
        } }
    }

    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Add(amount) => say("add {amount}", "加 {amount}"),
            Request::Sub(amount) => say("subtract {amount}", "减 {amount}"),
            Request::Read => say("read", "读取"),
        } }
    }

    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Counted(_) => say("counted", "已计入"),
            Reply::Value(value) => value.to_string(),
        } }
    }

    /// `add 5`, `sub 2` or `read`.
    fn parse_request(words: &str) -> Option<Request> {
        match words.split_whitespace().collect::<Vec<_>>()[..] {
            ["add", amount] => amount.parse().ok().map(Request::Add),
            ["sub", amount] => amount.parse().ok().map(Request::Sub),
            ["read"] => Some(Request::Read),
            _ => None,
        }
    }

    fn print_request(request: &Request) -> String {
        match request {
            Request::Add(amount) => format!("add {amount}"),
            Request::Sub(amount) => format!("sub {amount}"),
            Request::Read => "read".to_owned(),
        }
    }

    fn export_reply(reply: &Reply) -> Option<Returned> {
        matches!(reply, Reply::Counted(_)).then_some(Returned::Done)
    }

    fn lies(world: &World, node: NodeId) -> Vec<LieChoice> {
        let counters = world.protocol();
        let can_lie = counters.has_slots() && counters.is_replica(node);
        let offered = LIES.iter().take(if can_lie { counters.lies.into() } else { 0 });
        offered.map(|(lie, _, label)| LieChoice { label: label.clone(), lie: *lie }).collect()
    }

    fn lie(_: &World, lie: Lie, lang: Lang) -> Option<String> {
        LIES.iter().find(|row| row.0 == lie).map(|row| row.2.get(lang).to_owned())
    }

    fn parse_lie(_: &World, words: &str) -> Option<Lie> {
        LIES.iter().find(|row| row.1 == words).map(|row| row.0)
    }

    fn print_lie(_: &World, lie: Lie) -> Option<String> {
        LIES.iter().find(|row| row.0 == lie).map(|row| row.1.to_owned())
    }

    fn handler(world: &World, _: NodeId, handled: Handled<'_, Counters>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Gossip) => match world.protocol().mode {
                Mode::State => "gossip",
                Mode::Delta => "delta_for",
                Mode::Op => "resend",
            },
            Handled::Timer(Timer::Retry) => "retry",
            Handled::Timer(Timer::Next) => "on_timer",
            Handled::Request(_) => "on_request",
        }
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let numbered = |it: &Ticket| (format!("#{}", it.sequence), tint(it.issuer.node));
    let state = |counter| say!(lang, "state ({})", "状态（{}）", slots(counter));
    let delta = |counter| say!(lang, "delta ({})", "增量（{}）", slots(counter));
    kit::messages! { wanted, match message {
        Ask(it, request) => {
            kind: Client, exchange: Asks, letters: "Q", handler: "serve",
            label: {CountersLesson::request(request, lang)},
            description: ("request #{}: {}", "请求 #{}：{}", it.sequence, CountersLesson::request(request, lang)),
        }
        Answer(it, reply) => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_message",
            label: {if let Reply::Value(value) = reply { say!(lang, "value {value}", "值为 {value}") } else { say!(lang, "done", "完成") }},
            description: ("answer #{}: {}", "答复 #{}：{}", it.sequence, CountersLesson::reply(reply, lang)),
        }
        State(it) => {
            kind: Data, exchange: Asks, letters: "G", handler: "merge",
            label: ("gossip", "Gossip"), chip: counts(&it.counter, lang),
            description: {state(&it.counter)},
        }
        Delta(interval, it) if interval.since.is_none() => {
            kind: Data, exchange: Asks, letters: "G", handler: "merge",
            label: ("whole state", "完整状态"), chip: counts(&it.counter, lang),
            description: {state(&it.counter)},
        }
        Delta(_, it) if it.counter.slots().is_empty() => {
            kind: Periodic, exchange: Asks, letters: "D", handler: "merge",
            label: ("empty delta", "空增量"),
            description: {delta(&it.counter)},
        }
        Delta(_, it) => {
            kind: Data, exchange: Asks, letters: "D", handler: "merge",
            label: ("delta", "增量"), chip: counts(&it.counter, lang),
            description: {delta(&it.counter)},
        }
        Pull => {
            kind: Periodic, exchange: Asks, letters: "L", handler: "send_state",
            label: ("your state?", "索取状态"),
            description: ("request for the state", "索取状态"),
        }
        Latest(total, (at, writer)) => {
            kind: Data, exchange: Asks, letters: "G", handler: "receive",
            label: ("gossip", "Gossip"), chip: (short(total.value()), tint(NodeId(*writer))),
            description: ("value {}, written at {} ms", "值 {}，写于 {} ms", total.value(), at / 1_000),
        }
        DeltaAck(..) => {
            kind: Data, exchange: Acks, letters: "K", handler: "on_delta_ack",
            label: ("acknowledged", "确认"),
            description: ("acknowledgement", "确认"),
        }
        Op(first, amounts) => {
            kind: Data, exchange: Asks, letters: "O", handler: "on_operations",
            label: {match amounts[..] {
                [amount] => say!(lang, "operation {}", "操作 {}", signed(amount)),
                _ => say!(lang, "{} operations from", "{} 个操作，始于", amounts.len()),
            }},
            chip: numbered(first),
            description: (
                "operations from #{}: {}",
                "从 #{} 起的操作：{}",
                first.sequence, joined(amounts.iter().copied().map(signed), ", "),
            ),
        }
        OpAck(last) => {
            kind: Data, exchange: Acks, letters: "K", handler: "on_operation_ack",
            label: ("acknowledged", "确认"), chip: numbered(last),
            description: ("acknowledgement up to #{}", "确认到 #{}", last.sequence),
        }
    }}
}

/// Equal values have bands of one colour, so the strip shows the replicas converge.
#[rustfmt::skip]
pub fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Counted(amount) => {
            rank: Major, text: ("counts a client's {}", "计入客户端的 {}", signed(*amount)),
            timeline_mark: Commit,
            history_label: ("counts", "计入"),
            begins_state: ("has counted {}", "已计入 {}", signed(*amount)),
            tint: Tint::NEUTRAL,
        }
        Learned(value) => {
            rank: Major,
            text: ("hears from another replica, and now has the value {value}", "收到其他副本的消息，值现在是 {value}"),
            timeline_mark: Commit,
            history_label: ("learns", "得知更新"),
            begins_state: ("value {}", "值为 {}", short(*value)),
            tint: Tint::cycle(value.unsigned_abs()),
        }
        Duplicate => {
            rank: Minor,
            text: ("recognises a repeated update, and does not count it again", "识别出重复的更新，不再计入"),
            history_label: ("duplicate", "重复"),
        }
        Gap => {
            rank: Minor,
            text: ("ignores an operation that comes after a missing one", "缺少更早的操作，因此忽略这个操作"),
        }
        Corrupt => {
            rank: Major, text: ("discards a message with a wrong checksum", "丢弃校验和不符的消息"),
            history_label: ("bad checksum", "校验失败"),
        }
        Retried(id) => {
            rank: Minor,
            text: ("has no answer yet, and tries its request again at R{id}", "还没有收到答复，向 R{id} 重试请求"),
        }
        QueueFull => {
            rank: Minor, text: ("has too many requests waiting, and refuses another", "因排队的请求过多而拒绝新请求"),
        }
        GrowOnly => {
            rank: Minor,
            text: ("refuses to subtract from a G-counter, which only grows", "拒绝对只增不减的 G-Counter 做减法"),
        }
    }}
}

#[cfg(test)]
mod tests {
    #[test]
    fn requests_are_parsed_as_they_are_printed() {
        testkit::requests_read_back::<super::CountersLesson>(
            &["add 5", "sub 0", "read"],
            &["", "add", "add -1", "sub 4294967296", "read 1"],
        );
    }
}
