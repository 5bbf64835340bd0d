//! Challenges on counters, databases, load balancers and retries.

use super::payment::CRASH_SERVICE;
use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, Held, NearMiss, Pace, Patch, Round};
use kit::session::Returned;

const SERVERS: &str = "S1 S2 S3 S4 S5 S6";
const MAKE_HEALTHY: (&str, &str) = ("Make {0} healthy", "让 {0} 恢复正常");

pub static LWW: Challenge = Challenge {
    lesson: "counters",
    settings: "nodes=2 kind=g",
    start: "0s latency all fixed 40ms\n10ms request C1 add 5\n1500ms end",
    title: ("Lose an addition", "弄丢一次加法"),
    known_as: ("Lost update", "更新丢失"),
    moral: ("The last writer wins, and the other is forgotten.", "最后写入者获胜，另一次写入就被忘掉。"),
    program: &[],
    terms: &[Term::new(
        ("gossip", "Gossip"),
        ("the message in which a replica tells its total", "副本用来告知自己总数的消息"),
    )],
    first: Round {
        task: "lww",
        settings: "",
        picture: Picture::new(
            &["C1 C2", "R1 R2"],
            130.0,
            &[PlateRows::of("R", &["value"]).with_role(), PlateRows::of_clients("C")],
        ),
        tools: &[
            Tool::new(("Add 1 at R1", "在 R1 加 1"), "request C1 add 1"),
            Tool::new(("Add 3 at R2", "在 R2 加 3"), "request C2 add 3"),
            Tool::crash(("Crash a replica", "让副本崩溃"), "R1 R2"),
        ],
        pace: Pace::stopping_at(&[Pattern::note("learned")]),
        best_moves: 2,
        system: (
            "Two servers, called replicas, each add to their own copy of a total, so far 5. They compare it twice a second, and the newer total wins.",
            "两台服务器（叫作副本）各自在自己的那份总数上累加，目前是 5。它们每秒比对两次，较新的总数获胜。",
        ),
        goal: ("An addition is missing from the total", "总数里少了一次加法"),
        hints: [
            (
                "When does the newer total lack something that the older one has?",
                "什么时候较新的总数会缺少较旧的总数里已有的部分？",
            ),
            (
                "Add at both replicas, before either has heard from the other.",
                "趁两个副本还没互通消息，在两边各加一次。",
            ),
        ],
        near_miss: None,
        evidence: Some(Pattern::note("learned")),
        is_win: None,
        flaw: (
            "Both replicas added before they had heard from each other. Neither total has both additions, so one is lost whichever wins.",
            "两个副本在互通消息之前各自做了加法。哪个总数都不包含两次加法，所以无论谁获胜都会丢掉一次。",
        ),
    },
    remedy: (
        "Keep a separate count for each replica. When replicas compare, they keep the larger of each count, and the total is their sum.",
        "为每个副本单独计数。比对时每项计数都取较大的那个，总数就是各项之和。",
    ),
    patches: &[Patch {
        name: ("A count for each replica", "每个副本单独计数"),
        settings: "variant=none",
        program: &[],
        event: Some(Pattern::note("learned")),
        settles_in: Micros::from_s(1),
        class: Class::Holds {
            held: Held::Because((
                "Each addition is in the count of its own replica, so no other can overwrite it.",
                "每次加法都记在所在副本自己的计数里，所以不会被别的加法覆盖。",
            )),
            system: (
                "Each replica adds only to its own count. When they compare, they keep the larger of each count, and the total is their sum.",
                "每个副本只累加自己的那项计数。比对时每项都取较大的那个，总数就是各项之和。",
            ),
            price: (
                "Each replica stores and sends a count for every replica, instead of one number.",
                "每个副本要保存和发送的不再是一个数，而是每个副本各一项计数。",
            ),
        },
    }],
};

pub static OVERDRAW: Challenge = Challenge {
    lesson: "isolation",
    settings: "",
    start: "0s latency all fixed 50ms",
    title: ("Overdraw the accounts", "让账户透支"),
    known_as: ("Write skew", "写偏斜"),
    moral: ("Two checks are true, and the two writes make them false.", "两次检查都成立，两次写入却让它们不再成立。"),
    program: &[],
    terms: &[Term::new(("commit", "提交"), ("to make a transaction final", "让事务最终生效"))],
    first: Round {
        task: "overdraw",
        settings: "",
        picture: Picture::new(&["C1 C2", "DB"], 165.0, &[PlateRows::of("DB", &["x", "y"]), PlateRows::of_clients("C")]),
        tools: &[
            Tool::new(("C1 takes 90 from x", "C1 从 x 取 90"), "request C1 withdraw x 90"),
            Tool::new(("C2 takes 90 from y", "C2 从 y 取 90"), "request C2 withdraw y 90"),
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER]),
        best_moves: 2,
        system: (
            "A client reads the accounts x and y, and withdraws if together they cover the sum. This database lets others change an account once it has been read.",
            "客户端先读取账户 x 和 y，两者之和够用才取款。账户一经读完，这个数据库就允许别人修改它。",
        ),
        goal: ("The two accounts together fall below zero", "两个账户之和小于零"),
        hints: [
            (
                "What must the second client read, to believe that the money is there?",
                "第二个客户端要读到什么，才会相信钱还在？",
            ),
            (
                "Start both withdrawals before either has subtracted, and let time pass.",
                "趁两笔取款都还没扣钱，把它们都发出去，然后让时间过去。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::answer(Some(Returned::Failed)),
            why: (
                "That client saw an earlier withdrawal, and refused its own. Undo, or start again.",
                "这个客户端看到了之前的取款，于是拒绝了自己这笔。请撤销或重新开始。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "Each client checked the accounts before the other had subtracted. Both checks were true when they were made, and out of date when they were used.",
            "每个客户端都在对方扣钱之前检查了账户。两次检查在当时都没错，可用到的时候已经过时了。",
        ),
    },
    remedy: (
        "Lock every account that a client has read until its withdrawal is final. If two clients wait for each other, one of them starts again.",
        "客户端读过的账户一直锁到取款最终完成。如果两个客户端互相等待，其中一个就从头再来。",
    ),
    patches: &[Patch {
        name: ("Locked to the end", "锁到最后"),
        settings: "variant=none",
        program: &[],
        event: Some(Pattern::note("blocked")),
        settles_in: Micros::from_s(3),
        class: Class::Holds {
            held: Held::Because((
                "No client can change an account that another has checked, until that withdrawal is final.",
                "一个客户端检查过的账户，在它的取款最终完成之前，别的客户端都不能修改。",
            )),
            system: (
                "A client reads the accounts x and y, and withdraws if together they cover the sum. This database locks both until the withdrawal is final.",
                "客户端先读取账户 x 和 y，两者之和够用才取款。这个数据库会锁住两个账户，直到取款最终完成。",
            ),
            price: (
                "Clients wait for each other's locks, and sometimes one has to start again.",
                "客户端要等待彼此的锁，有时其中一个还得从头再来。",
            ),
        },
    }],
};

pub static CAPTURED: Challenge = Challenge {
    lesson: "load-balancing",
    settings: "users=1 orders_pct=0",
    start: "10s end",
    title: ("The broken server wins", "坏掉的服务器赢了"),
    known_as: ("Black hole", "黑洞效应"),
    moral: ("A server that fails fast looks idle.", "快速报错的服务器看起来很空闲。"),
    program: &[],
    terms: &[
        Term::new(("probe", "探测"), ("the balancer's message “alive?”", "均衡器询问服务器是否还活着的消息")),
        Term::new(("eject", "摘除"), ("to leave a server out for a while", "暂时不再给某台服务器请求")),
    ],
    first: Round {
        task: "captured",
        settings: "",
        picture: Picture::new(&["S1 S2 S3", "U1 B1 -", "S4 S5 S6"], 108.0, &[PlateRows::of("S", &["share"])]),
        tools: &[
            Tool::crash(("Crash a server", "让服务器崩溃"), SERVERS),
            Tool::new(("Cause a hang", "让服务器卡住"), "lie {0} hang")
                .on(SERVERS)
                .repaired_by(MAKE_HEALTHY, "lie {0} none"),
            Tool::new(("Cause errors", "让服务器报错"), "lie {0} quick-error")
                .on(SERVERS)
                .repaired_by(MAKE_HEALTHY, "lie {0} none"),
        ],
        pace: Pace::stopping_at(&[]).in_spans(Micros::from_ms(1_000), Micros::from_s(10)),
        best_moves: 1,
        system: (
            "The balancer sends each request to the server with the fewest unanswered ones. It does not look at what the servers answer.",
            "均衡器把每个请求交给未答复请求最少的服务器。它不看服务器答复了什么。",
        ),
        goal: (
            "While the balancer trusts all six, one gets a third of the load",
            "均衡器信任全部六台，一台却承担三分之一的请求",
        ),
        hints: [
            ("Which fault makes a server look idle?", "哪种故障会让服务器显得很空闲？"),
            ("Cause errors at one server, and let about ten seconds pass.", "让一台服务器报错，然后等大约十秒。"),
        ],
        near_miss: None,
        evidence: None,
        is_win: None,
        flaw: (
            "An error takes less time than real work. So the failing server always looked idle, and drew more requests than the healthy ones.",
            "报错比真正干活快。所以出错的服务器总显得很空闲，得到的请求比正常的服务器还多。",
        ),
    },
    remedy: (
        "Let the balancer look at the answers. After several errors in a row it ejects the server, which means that it leaves it out for a while.",
        "让均衡器查看答复。连续出错几次之后，就把这台服务器摘除，也就是暂时不再给它请求。",
    ),
    patches: &[Patch {
        name: ("Errors eject a server", "出错就摘除"),
        settings: "passive=on",
        program: &[],
        event: Some(Pattern::note("ejected")),
        settles_in: Micros::ZERO,
        class: Class::Holds {
            held: Held::Because((
                "The balancer now counts errors, so it can leave out a server that only looks idle.",
                "均衡器现在会统计错误，所以能摘除只是看起来空闲的服务器。",
            )),
            system: (
                "The balancer sends each request to the server with the fewest unanswered ones. After several errors in a row it leaves a server out for a while, but only one at a time.",
                "均衡器把每个请求交给未答复请求最少的服务器。连续出错几次的服务器会被暂时摘除，但同一时间只摘除一台。",
            ),
            price: (
                "While a server is left out, the others carry its load, even if it has recovered.",
                "一台服务器被摘除期间，即使它已经恢复，它的负载也要由其他服务器承担。",
            ),
        },
    }],
};

pub static STORM: Challenge = Challenge {
    lesson: "retry",
    settings: "",
    start: "3s end",
    title: ("A storm that outlives its cause", "起因消失，风暴还在"),
    known_as: ("Retry storm", "重试风暴"),
    moral: ("Retries keep an overload alive.", "重试让过载持续下去。"),
    program: &[],
    terms: &[],
    first: Round {
        task: "storm",
        settings: "",
        picture: Picture::new(&["C*", "S"], 480.0, &[PlateRows::of("S", &["goodput", "queue"]).with_queue_rows(3)])
            .with_crowd(("20 clients", "20 个客户端")),
        tools: &[Tool::new(("Send one more payment", "再发一笔付款"), "request C1 pay 5"), CRASH_SERVICE],
        pace: Pace::stopping_at(&[]).in_spans(Micros::from_ms(1_000), Micros::from_s(6)),
        best_moves: 2,
        system: (
            "Twenty clients repeat every call that takes over 250\u{a0}ms. The service works through its queue, even on calls that the clients have given up.",
            "二十个客户端会重发每个超过 250\u{a0}ms 的调用。服务按顺序处理积压的调用，连客户端已经放弃的也不例外。",
        ),
        goal: ("It stays swamped for ten seconds after a repair", "故障修复十秒之后，服务仍然不堪重负"),
        hints: [
            ("What do the clients pile up while the service is away?", "服务不在的时候，客户端会攒下什么？"),
            (
                "Crash the service for two seconds. Restart it, and let twelve seconds pass.",
                "让服务崩溃两秒。重启它，然后等十二秒。",
            ),
        ],
        near_miss: None,
        evidence: None,
        is_win: None,
        flaw: (
            "Repeated calls made the queue so long that answers came too late. Each late answer caused more repeats, so the overload fed itself.",
            "重发的调用让队列变得太长，答复都来不及。每个迟到的答复又引来更多重发，过载就这样自己维持了下去。",
        ),
    },
    remedy: (
        "Give each client a retry budget: it may repeat only a small share of its calls. The load then stays close to the usual one.",
        "给每个客户端一份重试预算：它只能重发一小部分调用。这样负载就不会比平时高出多少。",
    ),
    patches: &[Patch {
        name: ("With a retry budget", "有重试预算"),
        settings: "variant=none",
        program: &[],
        event: Some(Pattern::note_with("stopped-trying", r#""budget""#)),
        settles_in: Micros::from_s(1),
        class: Class::Holds {
            held: Held::Because((
                "The budget limits the repeated calls, so the service can work off its queue.",
                "预算限制了重发的调用，所以服务能把积压处理完。",
            )),
            system: (
                "Twenty clients repeat calls that take over 250\u{a0}ms. Each has a retry budget, so it can repeat only a small share of them.",
                "二十个客户端会重发超过 250\u{a0}ms 的调用。每个客户端都有重试预算，所以只能重发一小部分。",
            ),
            price: (
                "A client that has spent its budget reports a failure which one more retry might have avoided.",
                "预算用完的客户端会直接报告失败，尽管再重试一次也许就能成功。",
            ),
        },
    }],
};
