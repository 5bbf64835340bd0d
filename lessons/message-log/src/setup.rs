//! The parameters, the broken variants and the rule to build.

use crate::protocol::{MessageLog, Variant};
use crate::{MessageLogLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "message-log",
    stage: Stage::Recover,
    title: Text::new("Message log", "消息日志"),
    minutes: 50,
    after: &["retry", "primary-backup"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::AcksOne => {
        id: "acks-one",
        label: ("Confirms without waiting for copies", "不等副本就确认"),
        when: is_bare_log,
        breaks: "kept",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::Unclean => {
        id: "unclean",
        label: ("Elects a broker that is out of sync", "选出不同步的代理"),
        when: is_bare_log,
        breaks: "kept",
        found_within_runs: 300,
        example_seed: 1,
    }
    Variant::CutToWatermark => {
        id: "cut-to-watermark",
        label: ("Cuts its log at the watermark", "按水位线截断日志"),
        when: is_bare_log,
        breaks: "kept",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::ReadsAhead => {
        id: "reads-ahead",
        label: ("Delivers beyond the watermark", "投递水位线之后的记录"),
        when: is_bare_log,
        breaks: "kept",
        found_within_runs: 200,
        example_seed: 1,
    }
    Variant::NoSequence => {
        id: "no-sequence",
        label: ("Appends a repeat again", "重复的记录再次追加"),
        when: is_bare_log,
        breaks: "stored-once",
        found_within_runs: 20,
        example_seed: 1,
    }
    Variant::CommitFirst => {
        id: "commit-first",
        label: ("Commits before it applies", "先提交，后应用"),
        when: is_bare_log,
        breaks: "no-gap",
        found_within_runs: 200,
        example_settings: ["brokers" = 1, "consumers" = 2],
        example_seed: 1,
    }
    Variant::NoOffsetCheck => {
        id: "no-offset-check",
        label: ("Applies a repeat again", "重复的记录再次应用"),
        when: is_bare_log,
        breaks: "applied-once",
        found_within_runs: 100,
        example_settings: ["brokers" = 1, "consumers" = 2],
        example_seed: 1,
    }
    Variant::NoOutbox => {
        id: "no-outbox",
        label: ("Publishes without an outbox", "不用发件箱，直接发布"),
        when: is_shop,
        settings: ["story" = "outbox", "brokers" = 1],
        breaks: "mailed",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::NoKey => {
        id: "no-mail-key",
        label: ("Sends e-mails without a key", "发邮件不带幂等键"),
        when: is_shop,
        settings: ["story" = "outbox", "brokers" = 1],
        breaks: "mailed-once",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::NoOutboxNoKey => {
        id: "no-outbox-no-key",
        label: ("Has neither outbox nor key", "既没有发件箱，也没有幂等键"),
        when: is_shop,
        settings: ["story" = "outbox", "brokers" = 1],
        breaks: "mailed-once",
        found_within_runs: 100,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "keep" {
        line "wait" => { role: Needed, if_left_out: Variant::AcksOne }
        line "ahead" => { role: Wrong, if_included: Variant::ReadsAhead }
        line "highest" => { role: Idle, if_included: Variant::Highest }
        line "sequence" => { role: Needed, if_left_out: Variant::NoSequence }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 9] = [
    param!("story",
        among [
            "acks" => ("Stored is not safe", "存下不等于安全"),
            "in-sync" => ("Who is “all”?", "“全部”指谁？"),
            "epochs" => ("What to cut", "该截掉什么"),
            "offsets" => ("Read twice, apply once", "读两次，应用一次"),
            "outbox" => ("One order, one e-mail", "一份订单，一封邮件"),
        ],
        default: "acks",
        label: ("Story", "讲解"),
        help: (
            "Chooses the story. The last one puts a shop around a log with one broker and one consumer.",
            "选择讲解的内容。最后一个围绕日志搭起一家商店，其中只有一个代理和一个消费者。",
        )),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!("brokers", 1..=3, default: 3, when: is_bare_log,
        label: ("Brokers", "代理数"),
        help: ("Each keeps a copy of the log.", "每个代理保存一份日志。")),
    param!("consumers", 1..=2, default: 1, when: is_bare_log,
        label: ("Consumers", "消费者数"),
        help: ("One reads. The other takes over when it falls silent.", "一个负责读取；它沉默时由另一个接手。")),
    param!("min_insync", 1..=3, default: 2, when: is_bare_log,
        label: ("Brokers that must be in sync", "至少要同步的代理数"),
        help: (
            "With fewer, the leader refuses records. If there are not so many brokers, all are needed.",
            "少于这个数时，领导者拒绝写入。如果代理总数不足，则要求全部同步。",
        )),
    param!("timeout_ms", 1_000..=5_000 "ms", default: 1_000,
        label: ("Timeout", "超时时间"),
        help: (
            "A silent node is replaced after this time. Nodes ping, fetch and poll five times in it.",
            "节点沉默这么久就会被替换。在这段时间里，各节点探测、拉取和轮询五次。",
        )),
    param!(latency 1..=40, default: 40),
    param!("rule", built of RULES),
    param!(edition, newest: 3,
        help: (
            "In edition 1, a late fetch can bring a broker that has lost its disk back into the in-sync set. In editions 1 and 2, an event can stay in the outbox for ever if its confirmations are slow.",
            "在第 1 版中，迟到的拉取可能让丢失了磁盘的代理重新加入同步集合。在第 1、2 版中，如果确认来得慢，事件可能永远留在发件箱里。",
        )),
];

/// Whether the run is that of the story `outbox`.
pub fn is_shop(params: &Params) -> bool {
    kit::chosen!(params, "story" = "outbox")
}

/// Whether the log stands alone, without the shop.
fn is_bare_log(params: &Params) -> bool {
    !is_shop(params)
}

impl Lesson for This {
    type P = MessageLog;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Keep a queue's messages in a replicated log, as Kafka does, and let each take effect once.",
        "像 Kafka 那样把队列的消息存进复制的日志，并让每条消息只生效一次。",
    );
    const QUESTION: Text =
        Text::new("Why can a queue with early confirmation lose a message?", "提前确认的队列为何会丢消息？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(0, "leader", Text::new("the leader", "领导者"))];
    const SPEED_MILLI: u32 = 100;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(150), Micros::from_ms(168));
    const CLIENTS_FAIL: bool = true;
    const ROWS: Option<Rows<MessageLog>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> MessageLog {
        let chosen = params.of(&PARAMS);
        let is_shop = is_shop(params);
        let [brokers, consumers] = ["brokers", "consumers"].map(|key| if is_shop { 1 } else { chosen.count(key) });
        MessageLog {
            brokers,
            consumers,
            is_shop,
            min_in_sync: brokers.min(chosen.count("min_insync")).into(),
            timeout: chosen.ms("timeout_ms"),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
            edition: params.edition(&PARAMS),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    fn pace(params: &Params) -> Micros {
        params.ms(&PARAMS, "timeout_ms")
    }
}
