//! The cases of ordinary services.

use super::{USUAL, map};
use crate::ui::model::on_call::cause::{
    CRASHED, CUT_OFF, ERRORS, FAST_CLOCK, FROZEN, ONE_WAY, ONE_WRONG, SLOW_CLOCK, TWO_WRONG, slow,
};
use crate::ui::model::on_call::remedy::{
    DRAIN, NOT_THE_CULPRIT, RESTART, RESTART_BESIDE_CUT, Remedy, SWITCH_OFF, Target,
};
use crate::ui::model::on_call::users::Good;
use crate::ui::model::on_call::{Case, Ending, LogLine, Traffic, listing};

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
        "So each payment carries a unique number, its key. The service charges it only once, however often it is sent.",
        "所以每笔付款都带着一个唯一的编号，叫作幂等键。无论重发多少次，服务都只扣一次款。",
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
        RESTART_BESIDE_CUT,
        RESTART_BESIDE_CUT.on(Target::Second),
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

const REPLACE_MODULE: Remedy = Remedy::new(
    ("Replace {0}", "更换 {0}"),
    ("A module that computes correctly takes its place.", "换上一个计算正确的模块。"),
    &["lie {0} 0", "restart {0}"],
);

pub static WRONG_RESULTS: Case = Case {
    listed: &listing::WRONG_RESULTS,
    traffic: Some(Traffic { period_ms: 500, requests: &["C compute 7"] }),
    good: Good::Note { name: "used", values: "\"right\":true" },
    picture: map(&["C - V", "M1 M2 M3"]),
    links: "C-M1 C-M2 C-M3 M1-V M2-V M3-V C-V",
    suspects: "M1 M2 M3",
    faults: &[CRASHED, ONE_WRONG, TWO_WRONG],
    has_quotes: true,
    remedies: &[
        REPLACE_MODULE.on(Target::Innocent).fails(NOT_THE_CULPRIT),
        REPLACE_MODULE,
        SWITCH_OFF.fails(("One right module cannot make a majority.", "一个正确的模块凑不成多数。")),
    ],
    looks_max: 1,
    system: (
        "The client, C, keeps asking three modules for 7 × 7. They send their answers to a voter, V, which gives the client the answer of the majority.",
        "客户端 C 不断请三个模块计算 7 × 7。模块把答案发给表决器 V，表决器把多数的答案交给客户端。",
    ),
    hint: ("Who hears all three answers? And is the majority right?", "谁能听到全部三个答案？多数就是对的吗？"),
    endings: &[Ending {
        fault: "two-wrong",
        at: "M",
        of_leaders: None,
        account: (
            "{0} and {1} gave the same wrong answer, and so outvoted the only module that was right. {1} is still wrong, but is now outvoted itself.",
            "{0} 和 {1} 给出了同一个错误答案，压倒了唯一正确的那个模块。{1} 仍然是错的，但现在成了少数。",
        ),
        moral: ("Voting helps only while most modules are right.", "只有多数模块正确时，表决才有用。"),
        prevention: (
            "Five modules would outvote two. But copies of one program share its bugs.",
            "五个模块可以压倒两个。但同一个程序的副本会有同样的缺陷。",
        ),
        story: "majority",
    }],
    ..USUAL
};

const SERVED: Good = Good::Note { name: "ended", values: "\"outcome\":\"served\"" };

const BROKEN_SERVER: Ending = Ending {
    fault: "errors",
    at: "S",
    of_leaders: None,
    account: (
        "{0} answered every order with an error, without even asking the database.",
        "{0} 连数据库都没问，就对每个订单报错。",
    ),
    moral: (
        "The node that reports an error may or may not be its cause.",
        "报告错误的节点，可能是也可能不是错误的起因。",
    ),
    prevention: (
        "Either way, a balancer that watches the answers takes a failing server off its list.",
        "不管是哪种情况，留意答复的均衡器都会把不断出错的服务器移出名单。",
    ),
    story: "health",
};

const UNREACHED_DATABASE: Ending = Ending {
    fault: "one-way",
    account: (
        "{0} blamed the database, which was healthy. Its queries never arrived there.",
        "{0} 怪罪数据库，但数据库是好的。它的查询根本没有到达。",
    ),
    ..BROKEN_SERVER
};

pub static FAILED_ORDERS: Case = Case {
    listed: &listing::FAILED_ORDERS,
    settings: "edition=2 nodes=3 orders_pct=100 users=1 rate=12 work=fixed work_ms=100 timeout_s=1 policy=round-robin \
        cold=1 slow_start_s=0",
    good: SERVED,
    picture: map(&["B1", "S1 S2 S3", "D"]),
    links: "B1-S1 B1-S2 B1-S3 S1-D S2-D S3-D",
    suspects: "S1 S2 S3",
    suspect_links: "S1-D S2-D S3-D",
    faults: &[CRASHED, ERRORS, ONE_WAY],
    has_quotes: true,
    remedies: &[
        RESTART.on(Target::Named("D")).fails(NOT_THE_CULPRIT),
        DRAIN.on(Target::Suspect),
        RESTART
            .on(Target::Suspect)
            .fails(("It comes back with the same program and the same network.", "它回来时，程序和网络都还是原样。")),
    ],
    looks_max: 2,
    system: (
        "A balancer, B1, hands orders to three servers in turn. For each order, the server sends a query to the database, D, and waits for its reply.",
        "均衡器 B1 把订单轮流交给三台服务器。每处理一个订单，服务器都向数据库 D 发一次查询，并等待答复。",
    ),
    hint: (
        "Which server's orders fail? Did it ask the database, and did the database hear it?",
        "哪台服务器的订单失败了？它问过数据库吗？数据库听到了吗？",
    ),
    endings: &[
        BROKEN_SERVER,
        UNREACHED_DATABASE,
        Ending {
            at: "D",
            account: (
                "{1} blamed the database, which was healthy. The database answered its queries, but the replies never arrived.",
                "{1} 怪罪数据库，但数据库是好的。数据库答复了它的查询，只是答复没有到达。",
            ),
            ..UNREACHED_DATABASE
        },
    ],
    ..USUAL
};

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
    remedies: &[RESTART_BESIDE_CUT, DRAIN],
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

const EARLY_EXPIRY: Ending = Ending {
    fault: "fast-clock",
    at: "K",
    of_leaders: None,
    account: (
        "The lock service's clock ran fast, so it ended leases before the workers had renewed them. The workers were healthy.",
        "锁服务的时钟走得太快，工作节点还没续约，它就结束了租约。工作节点本身是好的。",
    ),
    moral: ("A lease needs two clocks that run at about the same speed.", "租约要求两边的时钟走得差不多快。"),
    prevention: (
        "So watch the clocks' speeds. A longer lease leaves more room for error, but blocks the others for longer after a crash.",
        "所以要监视时钟的快慢。更长的租约容得下更大的误差，但崩溃之后也会把别人挡得更久。",
    ),
    story: "leases",
};

pub static FAILED_JOBS: Case = Case {
    listed: &listing::FAILED_JOBS,
    settings: "edition=4 ttl_ms=1000 think_ms=600",
    traffic: Some(Traffic { period_ms: 1_500, requests: &["W1 work", "W2 work", "W3 work"] }),
    good: Good::within(5_000),
    onset_ms: 9_000,
    bar_ms: 4_500,
    picture: map(&["K - S", "W1 W2 W3"]),
    links: "K-W1 K-W2 K-W3 S-W1 S-W2 S-W3",
    suspects: "K W1 W2 W3",
    faults: &[slow(300), FAST_CLOCK, SLOW_CLOCK],
    has_quotes: true,
    log: &[
        LogLine { nodes: "K", note: "expired", words: ("a lease ran out", "一份租约到期了") },
        LogLine { nodes: "W", note: "lost", words: ("K says my lease has ended", "K 说我的租约已结束") },
    ],
    remedies: &[
        RESTART.fails(("A restart does not change the speed of its clock.", "重启改变不了时钟的快慢。")),
        RESTART.on(Target::Named("S")).fails(NOT_THE_CULPRIT),
        Remedy::new(
            ("Correct the clock of {0}", "校正 {0} 的时钟"),
            ("It then runs at the right speed.", "之后它的快慢就正常了。"),
            &["drift {0} 0%"],
        ),
    ],
    looks_max: 3,
    system: (
        "Three workers take turns to update the storage, S. For each job, a worker gets a lock from K. The lock is a lease: it ends after one second, unless the worker renews it.",
        "三个工作节点轮流更新存储 S。每做一个作业，工作节点都先向 K 要锁。这把锁是一份租约：除非工作节点续约，否则一秒后就结束。",
    ),
    hint: ("Do all the workers lose their leases, or only one?", "是所有工作节点都丢了租约，还是只有一个？"),
    endings: &[
        EARLY_EXPIRY,
        Ending {
            fault: "slow-clock",
            at: "W",
            account: (
                "{0}'s clock ran slow, so it renewed its leases too late. By then the lock service had ended them.",
                "{0} 的时钟走得太慢，续约总是太迟。那时锁服务已经结束了它的租约。",
            ),
            ..EARLY_EXPIRY
        },
    ],
    ..USUAL
};
