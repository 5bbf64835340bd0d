//! The cases of ordinary services.

use super::{USUAL, map};
use crate::ui::model::on_call::cause::{CRASHED, CUT_OFF, FROZEN, ONE_WAY, slow};
use crate::ui::model::on_call::remedy::{DRAIN, RESTART, Remedy, Target};
use crate::ui::model::on_call::users::Good;
use crate::ui::model::on_call::{Case, Ending, LogLine, listing};

const LOST_REQUESTS: Ending = Ending {
    fault: "one-way",
    at: "C",
    of_leaders: None,
    account: (
        "The requests of {0} never reached the service, so it had nothing to answer. Each retry took the same broken link.",
        "{0} 的请求根本没有到达服务，服务也就无从答复。每次重试走的都是同一条坏链路。",
    ),
    moral: ("A client cannot tell a lost request from a lost reply.", "客户端分不清丢的是请求还是答复。"),
    prevention: (
        "So give each payment a key, which lets the client send it again without being charged twice.",
        "所以要给每笔付款一个键，这样客户端可以重发，而不会被扣两次款。",
    ),
    story: "lost",
};

pub static FAILED_PAYMENTS: Case = Case {
    listed: &listing::FAILED_PAYMENTS,
    settings: "edition=3 clients=3 ask_every_ms=500 attempts=2 backup=off cache=off breaker=none budget=none",
    picture: map(&["S", "C1 C2 C3"]),
    links: "C1-S C2-S C3-S",
    suspects: "S",
    faults: &[CRASHED, slow(300), ONE_WAY],
    log: &[LogLine { nodes: "C", note: "timed-out", words: ("no reply in time", "没有及时收到答复") }],
    remedies: &[
        RESTART,
        RESTART.on(Target::Second),
        Remedy::new(
            ("Reroute the link {0}", "给链路 {0} 换一条路由"),
            ("Its messages take another way through the network.", "它的消息改走网络里的另一条路。"),
            &["heal {0}"],
        )
        .on(Target::Link),
    ],
    looks_max: 3,
    system: (
        "Three clients send payments to one service, S, which replies to each. A client that gets no reply tries once more, and then reports an error.",
        "三个客户端把付款发给同一个服务 S，服务逐一答复。客户端收不到答复就再试一次，然后报错。",
    ),
    hint: ("If a client gets no reply, did its request arrive at all?", "客户端没收到答复时，它的请求到底有没有到达？"),
    endings: &[
        LOST_REQUESTS,
        Ending {
            at: "S",
            account: (
                "The service heard {1} and charged its payments, but every reply was lost. So {1} reported errors for payments that had been made.",
                "服务收到了 {1} 的请求，也扣了款，但答复全都丢了。于是 {1} 把已经完成的付款报成了出错。",
            ),
            ..LOST_REQUESTS
        },
    ],
    ..USUAL
};

const SERVED: Good = Good::Note { name: "ended", values: "\"outcome\":\"served\"" };

const SILENT_CRASH: Ending = Ending {
    fault: "crashed",
    at: "S",
    of_leaders: None,
    account: (
        "In fact {0} had crashed. The balancer kept giving it every third request.",
        "实际上 {0} 崩溃了。均衡器仍然把每三个请求中的一个交给它。",
    ),
    moral: (
        "From outside, a crash, a freeze and a dead network look the same.",
        "从外面看，崩溃、卡死和断网是一个样子。",
    ),
    prevention: (
        "A health check takes a silent server off the list, whatever the cause.",
        "不管原因是什么，健康检查都会把沉默的服务器移出名单。",
    ),
    story: "health",
};

pub static TIMEOUTS: Case = Case {
    listed: &listing::TIMEOUTS,
    settings: "edition=2 nodes=3 orders_pct=0 users=1 rate=12 work=fixed work_ms=100 timeout_s=1 policy=round-robin \
        cold=1 slow_start_s=0",
    good: SERVED,
    picture: map(&["B1", "S1 S2 S3"]),
    links: "B1-S1 B1-S2 B1-S3",
    suspects: "S1 S2 S3",
    faults: &[CRASHED, FROZEN, CUT_OFF, slow(300)],
    remedies: &[RESTART, DRAIN],
    looks_max: 1,
    system: (
        "A balancer, B1, hands page requests to three servers in turn. It gives up on a request after one second. It does not check the servers' health.",
        "均衡器 B1 把页面请求轮流交给三台服务器。一个请求等满一秒，它就放弃。它不检查服务器的健康状况。",
    ),
    hint: (
        "Which node talks to all the servers? And is there anybody who can see why a server is silent?",
        "哪个节点和所有服务器都有往来？又有谁能看出一台服务器为什么沉默？",
    ),
    endings: &[
        SILENT_CRASH,
        Ending {
            fault: "frozen",
            account: (
                "In fact {0} was frozen. The balancer kept giving it every third request.",
                "实际上 {0} 卡死了。均衡器仍然把每三个请求中的一个交给它。",
            ),
            ..SILENT_CRASH
        },
        Ending {
            fault: "cut-off",
            account: (
                "In fact {0} was running, but had no network. The balancer kept giving it every third request.",
                "实际上 {0} 在运行，只是断了网。均衡器仍然把每三个请求中的一个交给它。",
            ),
            ..SILENT_CRASH
        },
    ],
    ..USUAL
};
