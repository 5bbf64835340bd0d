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
    correct "Correct" "正确的算法";
    "acks-one" "Confirms without waiting for copies" "不等副本就确认"
        [] breaks "kept" in 100, shown [] by 1;
    "unclean" "Elects a broker that is out of sync" "选出不同步的代理"
        [] breaks "kept" in 300, shown [] by 1;
    "cut-to-watermark" "Cuts its log at the watermark" "按水位线截断日志"
        [] breaks "kept" in 500, shown [] by 1;
    "reads-ahead" "Delivers beyond the watermark" "投递水位线之后的记录"
        [] breaks "kept" in 200, shown [] by 1;
    "no-sequence" "Appends a repeat again" "重复的记录再次追加"
        [] breaks "stored-once" in 20, shown [] by 1;
    "commit-first" "Commits before it applies" "先提交，后应用"
        [] breaks "no-gap" in 200, shown ["brokers" = 1, "consumers" = 2] by 1;
    "no-offset-check" "Applies a repeat again" "重复的记录再次应用"
        [] breaks "applied-once" in 100, shown ["brokers" = 1, "consumers" = 2] by 1;
}

/// In the order of that table.
const NAMED: [Variant; 8] = [
    Variant::None,
    Variant::AcksOne,
    Variant::Unclean,
    Variant::CutToWatermark,
    Variant::ReadsAhead,
    Variant::NoSequence,
    Variant::CommitFirst,
    Variant::NoOffsetCheck,
];

built! {
    "keep" {
        Needed "wait" Variant::AcksOne;
        Wrong "ahead" Variant::ReadsAhead;
        Idle "highest" Variant::Highest;
        Needed "sequence" Variant::NoSequence;
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 9] = [
    param!("story", among ["acks" "Stored is not safe" "存下不等于安全", "in-sync" "Who is “all”?" "“全部”指谁？",
        "epochs" "What to cut" "该截掉什么", "offsets" "Read twice, apply once" "读两次，应用一次"], "acks",
        "Story", "讲解",
        "Chooses the story. The algorithm is the same in all.",
        "选择讲解的内容，算法都相同。"),
    param!("variant", variants VARIANTS,
        "Changes one rule to show its purpose.",
        "改动一条规则，看看它为何存在。"),
    param!("brokers", 1..=3, 3, "Brokers", "代理数",
        "Each keeps a copy of the log.",
        "每个代理保存一份日志。"),
    param!("consumers", 1..=2, 1, "Consumers", "消费者数",
        "One reads. The other takes over when it falls silent.",
        "一个负责读取；它沉默时由另一个接手。"),
    param!("min_insync", 1..=3, 2, "Brokers that must be in sync", "至少要同步的代理数",
        "With fewer, the leader refuses records. If there are not so many brokers, all are needed.",
        "少于这个数时，领导者拒绝写入。如果代理总数不足，则要求全部同步。"),
    param!("timeout_ms", 1_000..=5_000 "ms", 1_000, "Timeout", "超时时间",
        "A silent node is replaced after this time. Nodes ping, fetch and poll five times in it.",
        "节点沉默这么久就会被替换。在这段时间里，各节点探测、拉取和轮询五次。"),
    param!(latency 1..=40, 40),
    param!("rule", built of RULES),
    param!(edition "In edition 1, a late fetch can bring a broker that has lost its disk back into the in-sync set.",
        "在第 1 版中，迟到的拉取可能让丢失了磁盘的代理重新加入同步集合。"),
];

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
        let brokers: u16 = chosen.count("brokers");
        MessageLog {
            brokers,
            consumers: chosen.count("consumers"),
            min_in_sync: brokers.min(chosen.count("min_insync")).into(),
            timeout: chosen.ms("timeout_ms"),
            variants: kit::variants(params, &PARAMS, &NAMED),
            is_first_edition: params.is_first_edition(&PARAMS),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    fn pace(params: &Params) -> Micros {
        params.ms(&PARAMS, "timeout_ms")
    }
}
