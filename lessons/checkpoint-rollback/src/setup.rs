//! A run's parameters and its initial world.

use super::{CheckpointLesson as This, view, words};
use crate::protocol::{Bank, Mode, Variant};
use engine::i18n::Text;
use engine::sim::{Latency, Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "checkpoint-rollback",
    stage: Stage::Recover,
    title: Text::new("Checkpoint and rollback", "检查点与回滚"),
    minutes: 60,
    after: &["retry"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::NoMarkers => {
        id: "no-markers",
        label: ("All record at once", "所有进程同时记录"),
        when: ["mode" = "snapshots"],
        settings: ["mode" = "snapshots", "rate" = 2],
        breaks: "snapshot-sums",
        found_within_runs: 20,
        example_settings: ["rate" = 0],
        example_seed: 1,
    }
    Variant::Unordered => {
        id: "unordered",
        label: ("Channels without order", "信道不保证顺序"),
        when: ["mode" = "snapshots"],
        settings: ["mode" = "snapshots", "rate" = 2],
        breaks: "snapshot-sums",
        found_within_runs: 20,
        example_settings: ["rate" = 0],
        example_seed: 1,
    }
    Variant::InPlace => {
        id: "in-place",
        label: ("Writes the checkpoint in place", "原地写入检查点"),
        when: ["mode" = "checkpoints" | "snapshots"],
        settings: ["gap_ms" = 600],
        breaks: "money",
        found_within_runs: 50,
        example_seed: 1,
    }
    Variant::PageBeforeLog => {
        id: "page-before-log",
        label: ("Page before log", "先写数据页，后写日志"),
        when: ["mode" = "wal"],
        settings: ["mode" = "wal", "flush_ms" = 1000],
        breaks: "wal",
        found_within_runs: 20,
        example_seed: 1,
    }
    Variant::SyncRetried => {
        id: "sync-retried",
        label: ("Retries a failed sync", "同步失败后重试"),
        when: ["mode" = "wal"],
        settings: ["mode" = "wal", "bad_writeback_pct" = 20],
        breaks: "redo-kept",
        found_within_runs: 20,
        example_settings: ["bad_writeback_pct" = 0],
        example_seed: 1,
    }
    Variant::AckBeforeLog => {
        id: "ack-before-log",
        label: ("Answers before the flush", "刷盘之前就答复"),
        when: ["mode" = "wal"],
        settings: ["mode" = "wal", "flush_ms" = 1000],
        breaks: "durable",
        found_within_runs: 20,
        example_seed: 1,
    }
    Variant::RedoBlind => {
        id: "redo-blind",
        label: ("Redoes without checking", "重做时不检查"),
        when: ["mode" = "wal"],
        settings: ["mode" = "wal"],
        breaks: "recovered-exactly",
        found_within_runs: 20,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "line", search_settings: ["rate" = 1, "gap_ms" = 600, "latency_ms" = 20] {
        line "orphan" => { role: Needed, if_left_out: Variant::OrphansIgnored }
        line "drop" => { role: Wrong, if_included: Variant::TransitDropped }
        line "repeat" => { role: Needed, if_left_out: Variant::FirstOrphanOnly }
        line "self" => { role: Idle, if_included: Variant::SelfSkipped }
        line "whole" => { role: Needed, if_left_out: Variant::InPlace }
    }
    rule "marker", search_settings: ["rate" = 2, "latency_ms" = 20] {
        line "late" => { role: Wrong, if_included: Variant::MarkerLate }
        line "send" => { role: Needed, if_left_out: Variant::NoMarkers }
        line "order" => { role: Needed, if_left_out: Variant::Unordered }
        line "neighbour" => { role: Idle, if_included: Variant::NeighbourChecked }
        line "channel" => { role: Needed, if_left_out: Variant::ChannelsIgnored }
    }
    rule "log", search_settings: ["step_ms" = 2, "latency_ms" = 20] {
        line "ahead" => { role: Needed, if_left_out: Variant::PageBeforeLog }
        line "commit" => { role: Needed, if_left_out: Variant::AckBeforeLog }
        line "truncate" => { role: Wrong, if_included: Variant::TruncatedFirst }
        line "lsn" => { role: Needed, if_left_out: Variant::RedoBlind }
        line "sync" => { role: Needed, if_left_out: Variant::SyncSkipped }
        line "retry" => { role: Wrong, if_included: Variant::SyncRetried }
        line "record" => { role: Idle, if_included: Variant::RecordChecked }
    }
}

#[rustfmt::skip]
pub static PARAMS: [Param; 16] = [
    param!("mode",
        among [
            "checkpoints" => ("Uncoordinated checkpoints", "非协调检查点"),
            "snapshots" => ("Snapshots", "快照"),
            "wal" => ("Write-ahead log", "预写日志"),
        ],
        default: "checkpoints",
        label: ("Method", "方法"),
        help: ("How the state is saved.", "保存状态的方式。")),
    param!("nodes", 2..=8, default: 3,
        label: ("Processes", "进程数"),
        help: ("Each starts with 10.", "每个进程的初始余额为 10。")),
    param!("variant", variants VARIANTS,
        help: ("Breaks one rule.", "违反一条规则。")),
    param!("rate", 0..=20, default: 0,
        label: ("Payments per second", "每秒付款次数"),
        help: ("Each process pays 1 at random times.", "每个进程在随机时刻付款 1。")),
    param!("gap_ms", 200..=30_000 "ms", default: 2_000,
        label: ("Checkpoint interval", "检查点间隔"),
        help: ("Also the time between snapshots.", "也是快照的间隔。")),
    param!("policy",
        among [
            "independent" => ("Independent", "各自独立"),
            "index" => ("Forced by index", "按编号强制") when ["mode" = "checkpoints"],
        ],
        default: "independent",
        label: ("Checkpoint policy", "检查点策略"),
        help: ("A payment with a higher index can force a checkpoint.", "编号更大的付款可以强制保存检查点。")),
    param!("cut",
        among [
            "markers" => ("Markers", "标记"),
            "colours" => ("Colours", "着色") when ["mode" = "snapshots"],
        ],
        default: "markers",
        label: ("Snapshot rule", "快照规则"),
        help: ("Colours need no ordered channels.", "着色法不要求信道有序。")),
    param!("edges",
        among [
            "all" => ("All pairs", "两两相连"),
            "ring" => ("One-way ring", "单向环") when ["mode" = "checkpoints" | "snapshots"],
        ],
        default: "all",
        label: ("Channels", "信道"),
        help: ("A payment needs a channel.", "付款必须经过信道。")),
    param!("latency_ms", 1..=500 "ms", default: 50,
        label: ("Message delay", "消息延迟"),
        help: ("The mean for all links.", "所有链路的平均值。")),
    param!("jitter", flag, default: 0,
        label: ("Random delays", "随机延迟"),
        help: ("Delays vary by up to 50%.", "延迟上下浮动 50%。")),
    param!("checkpoint_cost_ms", 0..=5_000 "ms", default: 0,
        label: ("Checkpoint cost", "检查点开销"),
        help: ("The time to write a periodic checkpoint.", "写入一个定期检查点的时间。")),
    param!("restart_ms", 0..=5_000 "ms", default: 0,
        label: ("Restart time", "重启时间"),
        help: ("The delay before recovery.", "恢复开始之前的延迟。")),
    param!("step_ms", 1..=100 "ms", default: 50,
        label: ("Database step", "数据库步长"),
        help: ("The time for one log record.", "处理一条日志记录的时间。")),
    param!("flush_ms", 1..=2_000 "ms", default: 100,
        label: ("Flush interval", "刷盘间隔"),
        help: ("The time between log writes.", "两次写入日志之间的时间。")),
    param!("bad_writeback_pct", 0..=50 "%", default: 0,
        label: ("Failed page writes", "数据页写入失败率"),
        help: ("The next sync reports the error once.", "下一次同步会报告错误，但只报告一次。")),
    param!("rule", built of RULES),
];

impl Lesson for This {
    type P = Bank;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Save states that are consistent with each other, avoid the domino effect, and recover without losing or creating money.",
        "保存彼此一致的状态，避免多米诺效应，恢复之后钱既不多也不少。",
    );
    const QUESTION: Text = Text::new("Can restoring saved state create money?", "回滚到检查点，钱会凭空多出来吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const SPEED_MILLI: u32 = 100;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Paid Received Caught", "payment"),
        ("Saved", "index"),
        ("Recorded Complete", "snapshot"),
        ("Stopping", "epoch"),
        ("Orphan", "from to"),
        ("Logged", "lsn entry"),
        ("Flushed MasterMoved", "lsn"),
        ("Confirmed", "client sequence lsn transfer"),
        ("PageWritten PageLost", "page"),
        ("Redone", "lsn change"),
    ];
    const ROWS: Option<Rows<Bank>> = Some(Rows::new(words::message, words::note, view::facts));
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(2_010), Micros::from_ms(2_085));

    fn protocol(params: &Params) -> Bank {
        let chosen = params.of(&PARAMS);
        let (ms, is_on) = (|key| chosen.ms(key), |key| chosen.is_on(key));
        let mode = chosen.place("mode", &[Mode::Checkpoints, Mode::Snapshots, Mode::Wal]);
        Bank {
            is_ring: is_on("edges"),
            forces: is_on("policy"),
            colours: is_on("cut"),
            pay_every: 1_000_000_u64.checked_div(chosen.number("rate")).map(Micros),
            gap: ms("gap_ms"),
            cost: ms("checkpoint_cost_ms"),
            restart: ms("restart_ms"),
            resend: Micros(4 * ms("latency_ms").0),
            step: ms("step_ms"),
            flush: ms("flush_ms"),
            bad_writeback_ppm: u32::from(chosen.count("bad_writeback_pct")) * 10_000,
            variants: kit::variants(params, &PARAMS, VARIANT_BY_CHOICE),
            ..Bank::new(mode, chosen.count("nodes"))
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        let chosen = params.of(&PARAMS);
        let mean = chosen.ms("latency_ms");
        let mut config = kit::world(seed, mean);
        if !chosen.is_on("jitter") {
            config.link.latency = Latency::Fixed(mean);
        }
        config
    }
    /// A recovery takes about eight message delays. The quiet time must also hold a few checkpoints.
    fn pace(params: &Params) -> Micros {
        let bank = Self::protocol(params);
        (bank.resend + bank.resend + bank.restart).max(Micros((bank.gap + bank.cost).0 / 8))
    }
}
