//! What the questions on replicated servers share.

use crate::i18n::{Text, text};
use crate::protocols::client::QUEUE_MAX;
use crate::session::{Param, ParamKind};
use crate::sim::Micros;
use crate::what_if::{Clients, Due, Kind, Script, Theory};
use kit::param;

/// The requests before the incident, in which the client finds the leader.
pub(super) const WARM_UP: u64 = 3;

#[rustfmt::skip]
pub(super) const WAIT: Param = param!("wait_ms", 50..=30_000 "ms", default: 2_000,
    label: ("How long users wait", "用户愿意等待的时间"),
    help: ("A later answer counts as a failure.", "更晚的答复算作失败。"));

#[rustfmt::skip]
pub(super) const DELAY: Param = param!("delay_ms", 1..=500 "ms", default: 10,
    label: ("Time of a message", "一条消息的耗时"),
    help: ("One way, on average: half of what ping shows.", "单程的平均耗时，即 ping 值的一半。"));

/// Waits come in steps of this timeout, so a long one would hide how soon a new leader is ready.
pub(super) const fn client_timeout(default: i64) -> Param {
    Param {
        key: "client_timeout_ms",
        label: Text::new("Client timeout", "客户端超时"),
        help: Text::new(
            "Without an answer, the client then asks the next server.",
            "超时仍无答复，客户端就改问下一台服务器。",
        ),
        kind: ParamKind::Range(50, 5_000, "ms"),
        default,
        when: None,
    }
}

pub(super) const SAVES_SERVED: Text = Text::new("Saves served within {wait_ms}", "在 {wait_ms} 内完成的保存");
pub(super) const NORMAL_DAY: Text = Text::new("Normal day", "平常");
pub(super) const NOTHING_FAILS: Text = Text::new("Nothing goes wrong.", "没有故障。");

pub(super) const ONE_CLIENT: Text = Text::new(
    "Requests fall due at fixed intervals, and one client sends them one at a time, so a pause also delays some that \
     follow it. It makes at most 30 attempts for each. A request’s time counts from when it was due, and “waits” is \
     the longest such time in a run.",
    "请求按固定间隔产生，由一个客户端逐个发出，所以一次停顿也会耽误随后的几个请求。每个请求最多尝试 30 次。\
     请求的耗时从它产生时算起。“等待”指一次运行中最长的耗时。",
);

/// The least time between requests. Each takes four messages, so the client's queue empties soon after a pause.
pub(super) fn period_min(delay: Micros) -> Micros {
    times(12, delay)
}

/// Saves of the values 1, 2, 3 and so on, one in each period: those of the warm-up, and `count` that begin at `from`.
pub(super) fn saves(from: Micros, period: Micros, count: u64) -> Clients {
    let first = from - times(WARM_UP, period);
    let save =
        |value| Due { at: first + times(value - 1, period), kind: Kind::Save(value), words: format!("put x {value}") };
    Clients::Scripted {
        dues: (1..=WARM_UP + count).map(save).collect(),
        open_max: QUEUE_MAX + 1,
        is_missing_lost: true,
    }
}

pub(super) fn times(count: u64, span: Micros) -> Micros {
    Micros(count * span.0)
}

/// Lets a server of Raft or Paxos stand for election before any other does.
pub(super) fn elect(script: &mut Script, server: u64) {
    script.add(Micros::from_ms(1), format!("fire S{server} election timeout"));
}

pub(super) fn crash(script: &mut Script, at: Micros, servers: &[u64]) {
    for server in servers {
        script.add(at, format!("crash S{server}"));
    }
}

/// Servers within a sentence: "S1, S2 and S3".
pub(super) fn listed(servers: &[u64]) -> Text {
    let names: Vec<String> = servers.iter().map(|server| format!("S{server}")).collect();
    match names.split_last() {
        Some((last, others)) if !others.is_empty() => {
            Text::made(format!("{} and {last}", others.join(", ")), format!("{} 和 {last}", others.join("、")))
        }
        _ => Text::same(names.concat()),
    }
}

pub(super) fn majority(servers: u64) -> u64 {
    servers / 2 + 1
}

/// Nothing is served if so many crashes leave no majority. If one is left, no formula gives the length of the pause.
pub(super) fn without_majority(servers: u64, crashed: u64) -> Option<Theory> {
    let (needed, left) = (majority(servers), servers.saturating_sub(crashed));
    let reason = text!(
        "A request needs a majority, which is {needed} of {servers} servers. The crashes leave {left}.",
        "请求需要多数派，即 {servers} 台服务器中的 {needed} 台，而崩溃之后只剩 {left} 台。"
    );
    (left < needed).then_some(Theory { value: 0.0, reason })
}

/// Two texts, one after the other.
pub(super) fn joined(first: &Text, second: &Text) -> Text {
    Text::made(format!("{} {}", first.en, second.en), format!("{}{}", first.zh, second.zh))
}
