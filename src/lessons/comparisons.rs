//! The site's own comparisons.

use super::compare::{Comparison, Fault, Side, Strikes};
use crate::i18n::Text;
use crate::sim::{Micros, NodeId};

const fn side((en, zh): (&'static str, &'static str), lesson: &'static str, settings: &'static str) -> Side {
    Side { name: Text::new(en, zh), lesson, settings }
}

/// A run of the retry lesson with twenty clients and the given backoff settings.
macro_rules! crowd {
    ($en:literal, $zh:literal, $backoff:literal) => {
        side(
            ($en, $zh),
            "retry",
            concat!("clients=20 ask_every_ms=1000 attempts=10 deadline_ms=10000 budget=none breaker=none backup=off cache=off ", $backoff),
        )
    };
}

/// The comparisons.
#[rustfmt::skip]
pub static COMPARISONS: [Comparison; 3] = [
    Comparison {
        id: "raft-paxos",
        title: Text::new("Raft and Multi-Paxos", "Raft 与 Multi-Paxos"),
        happens: Text::new(
            "A client writes ten times a second. Every four seconds the leader crashes, and a second later it starts again.",
            "一个客户端每秒写入十次。领导者每四秒崩溃一次，一秒后重启。",
        ),
        words: Text::new(
            "In both, one leader puts the requests in order, and a majority stores each of them. So both send about as many messages, and the loss of a leader costs both about the same time.",
            "两者都由一个领导者给请求排序，每个请求都要存到多数派上。因此消息数相差不大，失去领导者之后，恢复服务所需的时间也差不多。",
        ),
        sides: &[
            side(("Raft", "Raft"), "raft", "write_every_ms=100"),
            side(("Multi-Paxos", "Multi-Paxos"), "paxos", "mode=multi write_every_ms=100"),
        ],
        fault: Fault { every: Micros::from_s(4), lasts: Micros::from_s(1), what: Strikes::Leader },
    },
    Comparison {
        id: "pre-vote",
        title: Text::new("Raft with and without pre-vote", "Raft 有无预投票"),
        happens: Text::new(
            "A client writes ten times a second. Every three seconds, S1 is cut off from the other servers for one second.",
            "一个客户端每秒写入十次。S1 每三秒与其他服务器断开一次，每次一秒。",
        ),
        words: Text::new(
            "While S1 is cut off, it starts one election after another, and each one raises its term. When it comes back, its higher term makes the leader step down, and no client gets an answer until the next election is won. With pre-vote, S1 first asks the others whether they would vote for it. They still hear their leader, so they refuse, and the leader stays.",
            "S1 断开时会一再发起选举，任期不断升高。它一回来，更高的任期就迫使领导者退位，选出新的领导者之前，客户端得不到答复。有了预投票，S1 会先询问其他服务器是否愿意投票给它。它们仍能听到领导者，所以拒绝，领导者也就不受影响。",
        ),
        sides: &[
            side(("Without pre-vote", "没有预投票"), "raft", "write_every_ms=100"),
            side(("With pre-vote", "有预投票"), "raft", "write_every_ms=100 pre_vote=on"),
        ],
        fault: Fault { every: Micros::from_s(3), lasts: Micros::from_s(1), what: Strikes::CutOff(NodeId(0), 5) },
    },
    Comparison {
        id: "backoffs",
        title: Text::new("Five ways to wait before a retry", "重试前的五种等待方式"),
        happens: Text::new(
            "Twenty clients send a request every second. Every six seconds, the service crashes, and two seconds later it starts again.",
            "二十个客户端每秒各发一个请求。服务每六秒崩溃一次，两秒后重启。",
        ),
        words: Text::new(
            "Clients that do not wait repeat a request whenever it times out. Within a minute, that costs nearly twice as many messages as a fixed wait. Many more requests fail, too, because they use up their ten attempts sooner. Exponential backoff saves still more messages, since each wait is longer than the last. Jitter, the random part of a wait, is not there to save messages: it keeps the clients from coming back at the same moment.",
            "不等待的客户端一超时就重发，一分钟内的消息数接近固定等待的两倍。失败的请求也多得多，因为十次尝试用完得更早。指数退避的每次等待都比上一次长，所以更省消息。抖动是等待时间中随机的部分，它的作用不是节省消息，而是避免客户端同时回来。",
        ),
        sides: &[
            crowd!("No wait", "不等待", "backoff=none"),
            crowd!("Fixed wait", "固定等待", "backoff=fixed jitter=none"),
            crowd!("Exponential backoff", "指数退避", "backoff=exponential jitter=none"),
            crowd!("Exponential, equal jitter", "指数退避，等量抖动", "backoff=exponential jitter=equal"),
            crowd!("Exponential, full jitter", "指数退避，完全抖动", "backoff=exponential jitter=full"),
        ],
        // The first crash is over before the page's first skip ends. Until it, the five runs are the same.
        fault: Fault { every: Micros::from_s(6), lasts: Micros::from_s(2), what: Strikes::Node(NodeId(0)) },
    },
];
