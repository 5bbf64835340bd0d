//! A run's parameters and its initial world.

use super::{TransactionsLesson as This, view, words};
use crate::protocol::{Mode, Transactions, Variant};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "transactions",
    stage: Stage::Recover,
    title: Text::new("Transactions", "分布式事务"),
    minutes: 60,
    after: &["retry"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::CoordinatorNoLog => {
        id: "coordinator-no-log",
        label: ("Decision in memory only", "决定只在内存里"),
        when: ["mode" = "2pc"],
        breaks: "atomic",
        found_within_runs: 100,
        example_settings: ["help" = "off"],
        example_seed: 1,
    }
    Variant::VoteForgotten => {
        id: "vote-forgotten",
        label: ("Promise in memory only", "承诺只在内存里"),
        when: ["mode" = "2pc"],
        breaks: "money",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::MajorityCommits => {
        id: "majority-commits",
        label: ("A majority is enough", "过半同意就提交"),
        when: ["mode" = "2pc"],
        breaks: "all-yes",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::DoubtAborts => {
        id: "doubt-aborts",
        label: ("A bank in doubt gives up", "存疑的银行自行中止"),
        when: ["mode" = "2pc"],
        breaks: "atomic",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::UnnumberedDecision => {
        id: "unnumbered-decision",
        label: ("Decisions without a number", "决定不带事务编号"),
        when: ["mode" = "2pc"],
        breaks: "atomic",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::TimeoutDecides => {
        id: "timeout-decides",
        label: ("A timeout decides", "超时就自行决定"),
        when: ["mode" = "3pc"],
        settings: ["mode" = "3pc"],
        breaks: "atomic",
        found_within_runs: 200,
        example_seed: 1,
    }
    Variant::UndoTwice => {
        id: "undo-twice",
        label: ("Compensates twice", "重复补偿"),
        when: ["mode" = "saga"],
        settings: ["mode" = "saga"],
        breaks: "money",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::NoTombstone => {
        id: "no-tombstone",
        label: ("No tombstone", "不留墓碑"),
        when: ["mode" = "saga"],
        settings: ["mode" = "saga", "latency_ms" = 400, "step_ms" = 10],
        breaks: "money",
        found_within_runs: 200,
        example_settings: ["latency_ms" = 20],
        example_seed: 28,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "commit", search_settings: ["latency_ms" = 400, "doubt_ms" = 50] {
        line "all" => { role: Needed, if_left_out: Variant::MajorityCommits }
        line "record" => { role: Needed, if_left_out: Variant::CoordinatorNoLog }
        line "timeout" => { role: Wrong, if_included: Variant::DoubtAborts }
        line "promise" => { role: Needed, if_left_out: Variant::VoteForgotten }
        line "funds" => { role: Idle, if_included: Variant::FundsRechecked }
        line "help" => { role: Needed, if_left_out: Variant::HelpUnrecorded }
        line "number" => { role: Needed, if_left_out: Variant::UnnumberedDecision }
    }
    rule "undo", search_settings: ["latency_ms" = 400, "step_ms" = 10] {
        line "refund" => { role: Wrong, if_included: Variant::RefundsUnknown }
        line "once" => { role: Needed, if_left_out: Variant::UndoTwice }
        line "sender" => { role: Idle, if_included: Variant::SenderChecked }
        line "tombstone" => { role: Needed, if_left_out: Variant::NoTombstone }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 12] = [
    param!("mode",
        among [
            "2pc" => ("Two-phase commit", "两阶段提交"),
            "3pc" => ("Three-phase commit", "三阶段提交"),
            "saga" => ("Saga", "Saga"),
        ],
        default: "2pc",
        label: ("Protocol", "协议"),
        help: (
            "The commit protocols lock accounts. A saga books at once and compensates later.",
            "提交协议会锁住账户；Saga 立即记账，失败后再补偿。",
        )),
    param!("nodes", 2..=5, default: 3,
        label: ("Banks", "银行数"),
        help: ("Each bank has one account, which starts at 100.", "每家银行有一个账户，初始余额为 100。")),
    param!("variant", variants VARIANTS,
        help: ("Breaks one rule to show its purpose.", "破坏一条规则，看看它的作用。")),
    param!("clients", 1..=2, default: 2,
        label: ("Clients", "客户端数"),
        help: ("A second client can act during a transfer.", "第二个客户端可以在转账期间发出请求。")),
    param!("help", flag, default: 1,
        label: ("Banks help each other", "银行互相询问"),
        help: (
            "Two-phase commit: a bank in doubt also asks the other banks.",
            "两阶段提交：存疑的银行也询问其他银行。",
        )),
    param!("presume", flag, default: 1,
        label: ("Presumed abort", "假定中止"),
        help: (
            "The coordinator neither records an abort nor waits for acknowledgements.",
            "协调者不记录中止，也不等待确认。",
        )),
    param!("order",
        among ["debits-first" => ("Debits first", "先扣款"), "credits-first" => ("Credits first", "先入账")],
        default: "debits-first",
        label: ("Order of steps", "步骤顺序"),
        help: ("Saga: an early credit can be spent before its compensation.", "Saga：先入账的钱可能在补偿之前被花掉。")),
    param!(latency 1..=1_000, default: 20),
    param!("doubt_ms", 50..=5_000 "ms", default: 300,
        label: ("A bank in doubt asks after", "存疑多久后询问"),
        help: (
            "Two-phase commit: the time from the vote to the first inquiry.",
            "两阶段提交：从投票到第一次询问的时间。",
        )),
    param!("step_ms", 10..=5_000 "ms", default: 160,
        label: ("Timeout of a step", "步骤的超时时间"),
        help: (
            "Saga: the third timeout starts the compensations. For a short timeout, the story speeds up the links.",
            "Saga：第三次超时后开始补偿。超时时间太短时，故事会先加快链路。",
        )),
    param!("rule", built of RULES),
    param!(edition, newest: 2,
        help: (
            "In edition 1, four transactions that wait for one bank stop all transfers between the other banks too.",
            "在第 1 版中，只要有四个事务在等待某一家银行，其他银行之间的转账也会全部停止。",
        )),
];

impl Lesson for This {
    type P = Transactions;

    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "All or nothing across servers: two-phase and three-phase commit, and sagas that compensate.",
        "跨服务器要么全做、要么全不做：两阶段提交、三阶段提交，以及靠补偿完成的 Saga。",
    );
    const QUESTION: Text = Text::new("A transfer stops halfway. Where is the money?", "转账进行到一半中断，钱在哪里？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(0, "coordinator", Text::new("the coordinator", "协调者"))];
    const SPEED_MILLI: u32 = 30;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Began", "transaction banks amounts"),
        ("Wrote", "transaction state"),
        ("Booked", "transaction amount"),
        ("Told", "transaction reply"),
        ("Ended Presumed Helped CannotHelp TookOver Repeated", "transaction"),
    ];
    const ROWS: Option<Rows<Transactions>> = Some(Rows::new(words::message, words::note, view::facts));
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(210), Micros::from_ms(219));

    fn protocol(params: &Params) -> Transactions {
        let chosen = params.of(&PARAMS);
        let latency = chosen.ms("latency_ms");
        Transactions {
            mode: chosen.place("mode", &[Mode::TwoPhase, Mode::ThreePhase, Mode::Saga]),
            banks: chosen.count("nodes"),
            clients: chosen.count("clients"),
            help: chosen.is_on("help"),
            presumes_abort: chosen.is_on("presume"),
            credits_first: chosen.is_on("order"),
            delay_max: latency + latency,
            doubt: chosen.ms("doubt_ms"),
            step_timeout: chosen.ms("step_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
            edition: params.edition(&PARAMS),
        }
    }

    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }

    fn pace(params: &Params) -> Micros {
        let protocol = Self::protocol(params);
        protocol.resend().max(protocol.doubt).max(protocol.step_timeout)
    }
}
