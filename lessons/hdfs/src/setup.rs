//! A run's parameters and its initial world.

use super::{HdfsLesson as This, view, words};
use crate::protocol::{Hdfs, Nodes, Variant};
use engine::i18n::Text;
use engine::sim::{Micros, NodeId, Random, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "hdfs",
    stage: Stage::Recover,
    title: Text::new("A distributed file system", "分布式文件系统"),
    minutes: 40,
    after: &["heartbeat", "consistent-hashing", "primary-backup"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::RackBlind => {
        id: "rack-blind",
        label: ("Ignores racks", "不考虑机架"),
        breaks: "spread",
        found_within_runs: 100,
        example_seed: 84,
    }
    Variant::TrustsOldReport => {
        id: "trusts-old-report",
        label: ("Trusts old reports", "相信过时的报告"),
        settings: ["files" = 1, "report_s" = 3],
        breaks: "never-delete-last",
        found_within_runs: 100,
        example_seed: 6,
    }
    Variant::NoStamp => {
        id: "no-stamp",
        label: ("Ignores generation stamps", "不检查世代戳"),
        settings: ["files" = 1, "report_s" = 3],
        breaks: "reads-true",
        found_within_runs: 100,
        example_seed: 4,
    }
    Variant::ForgetsTheReturned => {
        id: "forgets-the-returned",
        label: ("Revives a node without a report", "节点回归时不要求报告"),
        settings: ["recheck_s" = 5],
        breaks: "no-needless-copy",
        found_within_runs: 200,
        example_seed: 2,
    }
    Variant::BlamesTheNext => {
        id: "blames-the-next",
        label: ("Blames the next node", "归咎于下游节点"),
        breaks: "fair-blame",
        found_within_runs: 100,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "place", search_settings: ["racks" = 2, "files" = 1, "packets" = 1] {
        line "racks" => { role: Needed, if_left_out: Variant::RackBlind }
        line "apart" => { role: Wrong, if_included: Variant::OnePerRack }
        line "dead" => { role: Idle, if_included: Variant::SkipsDead }
        line "trim" => { role: Needed, if_left_out: Variant::TrimsAnyRack }
    }
    rule "report", search_settings: ["racks" = 2, "per_rack" = 2, "files" = 3, "packets" = 2, "report_s" = 10, "recheck_s" = 5] {
        line "stamp" => { role: Needed, if_left_out: Variant::NoStamp }
        line "sender" => { role: Idle, if_included: Variant::SenderChecked }
        line "current" => { role: Needed, if_left_out: Variant::TrustsOldReport }
        line "pipeline" => { role: Wrong, if_included: Variant::OnlyPipeline }
        line "returned" => { role: Needed, if_left_out: Variant::ForgetsTheReturned }
    }
    rule "sync", search_settings: ["racks" = 2, "per_rack" = 2, "files" = 0, "lease_s" = 5, "packets" = 8, "safe_mode" = "off"] {
        line "members" => { role: Needed, if_left_out: Variant::AsksEverybody }
        line "last" => { role: Wrong, if_included: Variant::DropsLast }
        line "least" => { role: Needed, if_left_out: Variant::Longest }
        line "cap" => { role: Idle, if_included: Variant::Capped }
    }
}

#[rustfmt::skip]
static PARAMS: [Param; 19] = [
    param!("racks", 2..=4, default: 3,
        label: ("Racks", "机架数"),
        help: ("The nodes of a rack can fail together.", "同一机架的节点可能同时故障。")),
    param!("per_rack", 2..=4, default: 3,
        label: ("Data nodes per rack", "每个机架的数据节点数"),
        help: ("They store the replicas.", "数据节点保存副本。")),
    param!("variant", variants VARIANTS,
        help: ("Leaves out one rule, so that you can see its purpose.", "去掉一条规则，看看它为何存在。")),
    param!("replication", 1..=4, default: 3,
        label: ("Replication factor", "副本系数"),
        help: ("The number of replicas of a new file.", "新文件的副本数。")),
    param!("files", 0..=24, default: 8,
        label: ("Files at the start", "初始文件数"),
        help: ("The cluster holds up to 26 files.", "集群最多保存 26 个文件。")),
    param!("packets", 1..=8, default: 4,
        label: ("Packets per block", "每块的数据包数"),
        help: ("Each file has one block.", "每个文件只有一个数据块。")),
    param!("clients", 1..=2, default: 2,
        label: ("Clients", "客户端数"),
        help: ("Each sends one request at a time.", "每个客户端一次只发一个请求。")),
    param!("scale", one of [1, 10, 100], default: 100,
        label: ("Time scale", "时间倍率"),
        help: ("Seconds of cluster time per second on the timeline.", "运行一秒相当于多少秒集群时间。")),
    param!("recheck_s", 5..=300 "s", default: 300,
        label: ("Check for dead nodes every", "死亡节点检查间隔"),
        help: ("In cluster time.", "按集群时间计。")),
    param!("report_s", 3..=21_600 "s", default: 300,
        label: ("Full block report every", "完整块报告间隔"),
        help: ("In cluster time.", "按集群时间计。")),
    param!("lease_s", 5..=3_600 "s", default: 60,
        label: ("A writer's lease lasts", "写入租约时长"),
        help: ("In cluster time.", "按集群时间计。")),
    param!("safe_mode", flag, default: 1,
        label: ("Safe mode", "安全模式"),
        help: ("The name node waits for reports after it starts.", "名称节点启动后先等待块报告。")),
    param!("latency_ms", 1..=6 "ms", default: 2,
        label: ("Message delay, mean", "消息平均延迟"),
        help: ("On the timeline.", "按时间轴上的时间计。")),
    param!("copy_s", 1..=20 "s", default: 1,
        label: ("Copying a block takes", "数据块复制耗时"),
        help: ("In cluster time.", "按集群时间计。")),
    param!("capacity", 1..=26, default: 26,
        label: ("Replicas per node", "每个节点的副本容量"),
        help: ("A full node gets no new replicas.", "已满的节点不再接收新副本。")),
    param!("decommissioned", 0..=2, default: 0,
        label: ("Decommissioned nodes", "退役节点数"),
        help: ("They hand their blocks over to other nodes.", "它们把数据块移交给其他节点。")),
    param!("rule", built of RULES),
    param!(edition, newest: 4,
        help: (
            "Edition 1 counts dead racks too, and ignores the rack of a copy's source. Editions 1 to 3 may delete the replicas of running nodes, and keep only that of a crashed one.",
            "第 1 版把已死亡的机架也计算在内，且不考虑复制源所在的机架。第 1 至 3 版可能删掉运行中节点上的副本，只留下已崩溃节点上的那一个。",
        )),
    param!("story",
        among ["write" => ("Writing a file", "写入文件"), "heal" => ("Losing a node", "失去节点之后")],
        default: "write",
        label: ("Story", "故事"),
        help: ("Chooses the cards and the questions. The cluster is the same.", "只决定卡片和问题，集群不变。")),
];

/// One second of cluster time.
fn second(params: &Params) -> Micros {
    Micros(1_000_000 / params.number(&PARAMS, "scale"))
}

impl Lesson for This {
    type P = Hdfs;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Store three copies of every block across racks, as HDFS does, then lose a rack and watch the missing copies being restored.",
        "像 HDFS 那样跨机架为每个数据块保存三份副本，损失一个机架，再看副本逐一恢复。",
    );
    const QUESTION: Text = Text::new("How does a file outlive its disks?", "磁盘坏了，文件为何还在？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[
        Role::new(0, "name-node", Text::new("the name node", "名称节点")),
        Role::new(1, "writer-first", Text::new("the pipeline head", "流水线的首节点")),
        Role::new(2, "writer-last", Text::new("the pipeline tail", "流水线的末节点")),
    ];
    const SPEED_MILLI: u32 = 10;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(400), Micros::from_ms(401));
    const CLIENTS_FAIL: bool = true;
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Placed", "block nodes"),
        ("Acked", "block packets"),
        ("Dropped", "nodes checksum_error"),
        ("Restamped", "block stamp"),
        ("Expired", "file"),
        ("Truncated", "block from to"),
        ("Closed", "file length"),
        ("Copying Copied Outdated Excess Bad Unknown", "block node"),
        ("Deleted", "block replica"),
    ];
    const ROWS: Option<Rows<Hdfs>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Hdfs {
        let chosen = params.of(&PARAMS);
        let count = |key| chosen.count(key);
        let mut hdfs = Hdfs {
            clients: count("clients"),
            replication: count("replication"),
            packets: count("packets"),
            second: second(params),
            report_s: count("report_s").into(),
            recheck_s: count("recheck_s").into(),
            lease_s: count("lease_s").into(),
            copy_s: count("copy_s").into(),
            capacity: count("capacity"),
            decommissioned: Nodes((1 << count("decommissioned")) - 1),
            safe_mode: chosen.is_on("safe_mode"),
            ..Hdfs::new(count("racks"), count("per_rack"))
        };
        // Every seed and variant starts with the same, correct placement.
        let mut random = Random::stream(1, 0);
        for file in 0..count("files") {
            hdfs.preload(NodeId(file % hdfs.name_node().0), &mut random);
        }
        hdfs.variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        hdfs.edition = params.edition(&PARAMS);
        hdfs
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// Two heartbeats deliver an order and confirm it. A slow copy adds to that time.
    fn pace(params: &Params) -> Micros {
        Micros((5 + params.number(&PARAMS, "copy_s")) * second(params).0)
    }
}
