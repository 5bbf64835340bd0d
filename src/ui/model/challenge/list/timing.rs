//! Challenges that a fault wins only between two particular steps.

use super::harms;
use crate::sim::Micros;
use crate::ui::model::challenge::events::Pattern;
use crate::ui::model::challenge::picture::{Picture, PlateRows};
use crate::ui::model::challenge::program::Line;
use crate::ui::model::challenge::terms::Term;
use crate::ui::model::challenge::tools::Tool;
use crate::ui::model::challenge::{Challenge, Class, NearMiss, Pace, Patch, Round};

const FETCH: Line = Line::step("C", ("fetch one", "拉取记录"), "fetch");
const COMMIT: Line = Line::step("C", ("commit it", "提交"), "commit");
const APPLY: Line = Line::step("C", ("apply it", "应用"), "apply");
const CONSUMER: &[Line] = &[FETCH, COMMIT, APPLY];

const EMPTY: Line = Line::step("A2", ("empty the cache", "清空缓存"), "delete");
const RAISE: Line = Line::step("A2", ("raise the price", "写入新价格"), "write");
const CACHE_USERS: &[Line] = &[
    Line::step("A1", ("ask the cache", "查缓存"), "get"),
    Line::step("A1", ("ask the database", "查数据库"), "query"),
    Line::step("A1", ("refill the cache", "回填缓存"), "store"),
    EMPTY,
    RAISE,
];

const WORKER: &[Line] = &[
    Line::step("W", ("get the lock", "获取锁"), "lock"),
    Line::step("W", ("read the number", "读取数字"), "read"),
    Line::step("W", ("check the lock", "检查锁"), "check"),
    Line::step("W", ("write it, plus 1", "加 1 后写回"), "write"),
];

pub static BLOCK: Challenge = Challenge {
    lesson: "transactions",
    settings: "nodes=2 clients=1",
    start: "0s latency all fixed 20ms",
    title: ("Freeze both banks", "让两家银行都卡住"),
    program: &[],
    terms: &[
        Term::new(("abort", "中止"), ("to call the transfer off", "取消这笔转账")),
        Term::new(("commit", "提交"), ("to make the transfer final", "让这笔转账最终生效")),
        Term::new(("transaction", "事务"), ("one transfer", "一笔转账")),
    ],
    first: Round {
        task: "block",
        settings: "",
        picture: Picture::new(
            &["C1 T", "B1 B2"],
            140.0,
            &[PlateRows::of("B", &["lock"]).with_role(), PlateRows::of("T", &["progress"]), PlateRows::of_clients("C")],
        ),
        tools: &[
            Tool::new(("Transfer 12", "转账 12"), "request C1 move 12 1>2"),
            Tool::crash(("Crash a server", "让服务器崩溃"), "T B1 B2"),
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER])
            .and_before_a_fault_at(&[Pattern::note("began"), Pattern::note("wrote")]),
        best_moves: 2,
        system: (
            "Both banks vote on a transfer, and the coordinator then decides. A bank that has voted yes is “in doubt”: its account stays locked until it hears the decision.",
            "两家银行先对转账投票，再由协调者决定。投了赞成票的银行处于“存疑”状态：在得知决定之前，它的账户一直锁着。",
        ),
        goal: ("Both accounts stay locked for ten seconds", "两个账户都被锁住十秒"),
        harm: harms::frozen_banks,
        hints: [
            ("Who alone can end the banks' waiting?", "只有谁能结束银行的等待？"),
            (
                "Transfer, and crash T while the votes are on their way. Then let time pass.",
                "转账，趁投票还在路上让 T 崩溃。然后让时间过去。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note_with("wrote", r#""committed""#).of("B1"),
            why: (
                "A bank has heard the decision, so its account is free again.",
                "有银行得知了决定，所以它的账户解锁了。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "Both banks had voted yes, and neither heard a decision. Neither may guess, because the coordinator might have decided either way.",
            "两家银行都投了赞成票，却都没等到决定。谁也不能猜，因为协调者两种决定都可能做过。",
        ),
    },
    remedy: (
        "This protocol, two-phase commit, has to wait. A system can make that rarer by keeping the coordinator's decision on several servers.",
        "这个协议（两阶段提交）只能等待。把协调者的决定保存在多台服务器上，可以让这种情况少发生。",
    ),
    patches: &[],
};

pub static SKIP: Challenge = Challenge {
    lesson: "message-log",
    settings: "",
    start: "0s latency all fixed 20ms\n500ms request P send\n550ms request P send\n600ms end",
    title: ("Skip a record", "漏掉一条记录"),
    program: CONSUMER,
    terms: &[
        Term::new(("offset", "偏移量"), ("a position in the list of records", "记录在日志中的位置")),
        Term::new(("view", "视图"), ("K's notice of which consumer reads", "K 的通知，说明由哪个消费者读取")),
        Term::new(
            ("controller", "控制器"),
            ("remembers what is done, and picks who reads", "记住进度，并指定由谁读取"),
        ),
    ],
    first: Round {
        task: "skip",
        settings: "",
        picture: Picture::new(
            &["B1 K DB", "C1 - C2"],
            116.0,
            &[
                PlateRows::of("B", &["log"]),
                PlateRows::of("K", &["offset"]).labelled(("done", "已完成")),
                PlateRows::of("DB", &["applied"]),
                PlateRows::of("C", &[]),
            ],
        ),
        tools: &[Tool::DROP, Tool::crash(("Crash a consumer", "让消费者崩溃"), "C1 C2")],
        pace: Pace::stopping_at(&[Pattern::note("applied")]),
        best_moves: 1,
        system: (
            "The consumer C1 fetches the records m1 and m2 from B1, and applies them to the database. It first commits each, which tells K “done up to here”. If C1 falls silent, C2 goes on from there.",
            "消费者 C1 从 B1 拉取记录 m1 和 m2，再应用到数据库。它先提交每条记录，也就是告诉 K“到这里已完成”。如果 C1 沉默了，C2 就从那里接着做。",
        ),
        goal: ("The database gets m2, but never m1", "数据库得到了 m2，却始终没有 m1"),
        harm: harms::skipped_record,
        hints: [
            ("When does K believe that m1 is done, although it is not?", "什么时候 K 以为 m1 已完成，其实还没有？"),
            (
                "Crash C1 while “commit 1” is on its way to K. Then go on.",
                "趁提交 m1 的消息还在去 K 的路上，让 C1 崩溃。然后继续。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note_with("applied", r#""number":1,"#),
            why: ("The database has m1 now. Undo, or start again.", "数据库已经有 m1 了。请撤销或重新开始。"),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "The consumer reported m1 as done before it was, and then never did it. Work went on after the reported place.",
            "消费者还没做完 m1 就报告已完成，之后也没再做。后面的工作从它报告的位置继续。",
        ),
    },
    remedy: (
        "Apply a record first, and commit it afterwards. A crash may then repeat a record, so the database must recognise repeats.",
        "先应用记录，再提交。这样崩溃可能让一条记录重复，所以数据库必须能认出重复。",
    ),
    patches: &[Patch {
        name: ("Apply, then commit", "先应用，再提交"),
        settings: "variant=none",
        program: &[FETCH, APPLY, COMMIT],
        event: Some(Pattern::note_with("applied", r#""number":1,"#)),
        settles_in: Micros::from_s(1),
        class: Class::Holds {
            known_as: None,
            system: (
                "The consumer C1 fetches the records m1 and m2 from B1, and applies them to the database. Afterwards it commits each, which tells K “done up to here”. If C1 falls silent, C2 goes on from there.",
                "消费者 C1 从 B1 拉取记录 m1 和 m2，再应用到数据库。写完之后它才提交，也就是告诉 K“到这里已完成”。如果 C1 沉默了，C2 就从那里接着做。",
            ),
            price: ("A record can reach the database twice.", "同一条记录可能两次送到数据库。"),
        },
    }],
};

pub static EARLY_DELETE: Challenge = Challenge {
    lesson: "cache",
    settings: "",
    start: "0s latency all fixed 50ms\n0s request A1 read\n500ms end",
    title: ("An old price in the cache", "缓存里的旧价格"),
    program: CACHE_USERS,
    terms: &[Term::new(("miss", "未命中"), ("the cache has no price", "缓存里没有价格"))],
    first: Round {
        task: "early-delete",
        settings: "",
        picture: Picture::new(&["A1 A2", "C DB"], 176.0, &[PlateRows::of("A", &[]), PlateRows::of("", &["price"])]),
        tools: &[
            Tool::new(("A1 reads", "A1 读取"), "request A1 read"),
            Tool::new(("A2 raises the price", "A2 涨价"), "request A2 raise"),
            Tool::HOLD,
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER]),
        best_moves: 4,
        system: (
            "A2 empties the cache, and then raises the price in the database. If A1 finds the cache empty, it gets permission (a lease) to refill it from the database.",
            "A2 先清空缓存，再在数据库里涨价。A1 发现缓存是空的，就会得到许可（租约），用数据库里的价格回填。",
        ),
        goal: ("A read after a finished raise gets the old price", "涨价完成之后的读取得到旧价格"),
        harm: harms::old_price,
        hints: [
            ("What does A1 put into the cache between A2's two steps?", "在 A2 的两步之间，A1 会把什么放进缓存？"),
            (
                "Raise, and hold up A2's message to DB. Let A1 read. Let the message go, wait for A2's answer, and read again.",
                "涨价，扣住 A2 发给 DB 的消息。让 A1 读取。放行消息，等 A2 得到答复，再读一次。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note_with("stored", r#""price":12"#),
            why: (
                "The cache was refilled after the database had the new price.",
                "回填缓存时，数据库里已经是新价格了。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "A1 refilled the cache with the old price between A2's two steps. Nothing emptied the cache after that.",
            "在 A2 的两步之间，A1 用旧价格回填了缓存。此后再没有谁清空它。",
        ),
    },
    remedy: (
        "Raise the price first, and empty the cache afterwards. That also cancels the lease of a refill that is under way.",
        "先涨价，再清空缓存。这同时会作废正在进行的回填所持的租约。",
    ),
    patches: &[Patch {
        name: ("Write, then empty", "先写入，再清空"),
        settings: "variant=none",
        program: &[RAISE, EMPTY],
        event: Some(Pattern::note("deleted")),
        settles_in: Micros::from_s(1),
        class: Class::Holds {
            known_as: None,
            system: (
                "A2 raises the price in the database, and then empties the cache. If A1 finds the cache empty, it gets permission (a lease) to refill it from the database.",
                "A2 先在数据库里涨价，再清空缓存。A1 发现缓存是空的，就会得到许可（租约），用数据库里的价格回填。",
            ),
            price: (
                "A writer that crashes between its two steps leaves the old price in the cache.",
                "写入方如果在两步之间崩溃，旧价格就会留在缓存里。",
            ),
        },
    }],
};

pub static BREAK_TOKEN: Challenge = Challenge {
    lesson: "locks",
    settings: "workers=2",
    start: "0s latency all fixed 20ms",
    title: ("Write with an old token", "用旧令牌写入"),
    program: WORKER,
    terms: &[],
    first: Round {
        task: "break-token",
        settings: "",
        picture: Picture::new(
            &["W1 W2", "K S"],
            160.0,
            &[PlateRows::of("W", &["has"]), PlateRows::of("K", &["holder"]), PlateRows::of("S", &["rule|value"])],
        ),
        tools: &[
            Tool::new(("Give a job", "派一个作业"), "request {0} work").on("W1 W2"),
            Tool::crash(("Crash a worker", "让工作节点\u{200b}崩溃"), "W1 W2"),
            Tool::pause(("Pause a worker", "暂停\u{200b}工作节点"), "W1 W2"),
        ],
        pace: Pace::stopping_at(&[Pattern::ANSWER]),
        best_moves: 4,
        system: (
            "The lock is a lease: it expires after ten seconds. Each holder gets a higher number, its token. The storage ignores it.",
            "这把锁是一份租约，十秒后过期。每个持有者都会得到一个更大的编号：令牌。这个存储不理会令牌。",
        ),
        goal: ("The storage accepts an older token after a newer one", "存储在较新的令牌之后接受了较旧的令牌"),
        harm: harms::old_token,
        hints: [
            ("After which step does a worker no longer look at its lock?", "过了哪一步，工作节点就不再看它的锁了？"),
            (
                "Give W1 a job, and pause it when it has checked the lock but not yet sent its write. Let W2 do a job. Then resume W1.",
                "给 W1 派作业，等它检查完锁、还没发出写入时暂停它。让 W2 做完一个作业，再让 W1 继续。",
            ),
        ],
        near_miss: Some(NearMiss {
            event: Pattern::note_with("decided", "false"),
            why: (
                "The worker checked its lock after the pause, and noticed that it was gone.",
                "工作节点在暂停之后才检查锁，发现锁已经没了。",
            ),
        }),
        evidence: None,
        is_win: None,
        flaw: (
            "The worker's lock expired while it was paused. It had checked the lock before the pause, and sent its write without checking again. The storage did not stop it.",
            "工作节点暂停期间，它的锁过期了。它在暂停之前检查过锁，之后没有再检查就发出了写入。存储没有阻止它。",
        ),
    },
    remedy: (
        "Let the storage remember the highest token that it has seen, and refuse lower ones. No check by the worker can do this, since a pause can follow any check.",
        "让存储记住见过的最大令牌，拒绝比它小的。工作节点自己怎么检查都不行，因为任何检查之后都可能暂停。",
    ),
    patches: &[Patch {
        name: ("Old tokens are refused", "拒绝旧令牌"),
        settings: "variant=none",
        program: &[],
        event: Some(Pattern::note("refused")),
        settles_in: Micros::from_ms(100),
        class: Class::Holds {
            known_as: None,
            system: (
                "The lock is a lease: it expires after ten seconds. Each holder gets a higher number: its token. This storage refuses a token below the highest that it has seen.",
                "这把锁是一份租约，十秒后过期。每个持有者都会得到一个更大的编号：令牌。这个存储会拒绝小于它见过的最大令牌的请求。",
            ),
            price: (
                "The storage has to check every token, and a worker that it refuses has worked in vain.",
                "存储必须检查每个令牌；被它拒绝的工作节点等于白干了一场。",
            ),
        },
    }],
};
