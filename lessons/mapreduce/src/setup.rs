//! The parameters, the broken variants and the rule to build.

use crate::protocol::{INPUT, MapReduce, Variant};
use crate::{MapReduceLesson as This, view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "mapreduce",
    stage: Stage::Recover,
    title: Text::new("MapReduce", "MapReduce"),
    minutes: 40,
    after: &["retry", "heartbeat"],
};

pub const REDUCES: u8 = 2;

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::DirectWrite => {
        id: "direct-write",
        label: ("Appends to the final file", "直接追加到最终文件"),
        breaks: "result",
        found_within_runs: 20,
        example_seed: 1,
    }
    Variant::FilePerAttempt => {
        id: "file-per-attempt",
        label: ("A final file for each attempt", "每次尝试各有一个最终文件"),
        breaks: "result",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::CountsTwice => {
        id: "counts-twice",
        label: ("Counts every “done”", "每个“完成”都计数"),
        breaks: "counter",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::KeepsLostOutput => {
        id: "keeps-lost-output",
        label: ("Never repeats a finished map", "从不重做已完成的 Map"),
        breaks: "ends",
        found_within_runs: 100,
        example_seed: 1,
    }
    Variant::RandomSplit => {
        id: "random-split",
        label: ("Deals words at random", "随机分配单词"),
        breaks: "result",
        found_within_runs: 100,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "once" {
        line "rename" => { role: Needed, if_left_out: Variant::DirectWrite }
        line "own" => { role: Wrong, if_included: Variant::FilePerAttempt }
        line "repeat" => { role: Needed, if_left_out: Variant::KeepsLostOutput }
        line "keep" => { role: Idle, if_included: Variant::KeepsFirstCounts }
        line "random" => { role: Wrong, if_included: Variant::RandomSplit }
        line "first" => { role: Needed, if_left_out: Variant::CountsTwice }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 9] = [
    param!("story",
        among [
            "undone" => ("Done, then undone", "做完了，又作废"),
            "straggler" => ("The straggler", "掉队者"),
            "twice" => ("Two finish", "两个都完成"),
        ],
        default: "undone",
        label: ("Story", "讲解"),
        help: ("Chooses the story. The algorithm is the same in all.", "选择讲解的内容，算法都相同。")),
    param!("variant", variants VARIANTS,
        help: ("Changes one rule to show its purpose.", "改动一条规则，看看它为何存在。")),
    param!("workers", 2..=4, default: 3,
        label: ("Workers", "工作节点数"),
        help: ("Each can run one map and one reduce at a time.", "每个工作节点可以同时运行一个 Map 和一个 Reduce。")),
    param!("backups", flag, default: 0,
        label: ("Backup attempts", "备用尝试"),
        help: (
            "A task that takes long is started on a second worker too.",
            "耗时过长的任务，也交给另一个工作节点去做。",
        )),
    param!("backup_ms", 500..=5_000 "ms", default: 1_500,
        label: ("A backup attempt starts after", "多久之后启动备用尝试"),
        help: ("Counted from the start of the task's last attempt.", "从该任务最近一次尝试开始时算起。")),
    param!("task_ms", 200..=2_000 "ms", default: 1_000,
        label: ("A task takes", "任务用时"),
        help: ("On a straggler it takes ten times as long.", "在掉队者上要用十倍的时间。")),
    param!("timeout_ms", 600..=3_000 "ms", default: 600,
        label: ("A silent worker has failed after", "沉默多久算作故障"),
        help: ("The coordinator pings three times in this time.", "协调者在这段时间里探测三次。")),
    param!(latency 1..=60, default: 50),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = MapReduce;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Spread a job over workers that fail or lag, repeat their tasks, and still get the result of one machine.",
        "把作业分给会故障、会掉队的工作节点，重做它们的任务，结果仍与单机相同。",
    );
    const QUESTION: Text = Text::new("How can work run twice and count once?", "任务做了两遍，为何只算一次？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 120;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(10), Micros::from_ms(30));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Started Repeated BackedUp Accepted Ignored Undone", "task node"),
        ("Began Fetched Finished Published Republished", "task"),
        ("Wrote", "task line"),
    ];
    const ROWS: Option<Rows<MapReduce>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> MapReduce {
        let chosen = params.of(&PARAMS);
        MapReduce {
            workers: chosen.count("workers"),
            maps: INPUT.len() as u8,
            reduces: REDUCES,
            task_time: chosen.ms("task_ms"),
            slowdown: 10,
            timeout: chosen.ms("timeout_ms"),
            backup_after: chosen.is_on("backups").then(|| chosen.ms("backup_ms")),
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// The fault-free end of a random run grows with this. It must outlast a timeout, a straggler's step and the whole
    /// job on two workers.
    fn pace(params: &Params) -> Micros {
        let us = |key| params.ms(&PARAMS, key).0;
        Micros((us("task_ms") / 3).max(us("timeout_ms") / 2))
    }
}
