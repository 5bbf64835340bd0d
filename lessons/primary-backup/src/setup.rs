//! A run's parameters and its initial world.

use super::PrimaryBackupLesson;
use super::PrimaryBackupLesson as This;
use crate::protocol::{Mode, PrimaryBackup, Store, Variant, Wait};
use crate::{view, words};
use engine::i18n::Text;
use engine::protocols::served::Served;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

static ABOUT: About = About {
    id: "primary-backup",
    stage: Stage::Recover,
    title: Text::new("Primary and backup", "主备复制"),
    minutes: 45,
    after: &["heartbeat", "retry"],
};

broken! {
    Variant::None => { label: ("Correct", "正确的算法") }
    Variant::AckEarly => {
        id: "ack-early",
        label: ("Answers before the backup has it", "备份还没有就答复"),
        breaks: "nothing-lost",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::NoFencing => {
        id: "no-fencing",
        label: ("Takes records of old views", "接受旧视图的记录"),
        breaks: "one-history",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::Alone => {
        id: "alone",
        label: ("The backup decides alone", "备份自行接管"),
        breaks: "one-history",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::VisibleEarly => {
        id: "visible-early",
        label: ("Shows what can still be lost", "让人读到仍可能丢失的值"),
        breaks: "nothing-lost",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::ForgetsAndLeads => {
        id: "forgets-and-leads",
        label: ("Log in memory only", "日志只在内存里"),
        breaks: "nothing-lost",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::KeepsSuffix => {
        id: "keeps-suffix",
        label: ("Keeps what was never answered", "保留从未答复的记录"),
        breaks: "prefix",
        found_within_runs: 500,
        example_seed: 1,
    }
    Variant::NoDiskIdentity => {
        id: "no-disk-identity",
        label: ("Takes a new disk for the old one", "把新磁盘当成旧磁盘"),
        breaks: "nothing-lost",
        found_within_runs: 500,
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "answer", search_settings: ["clients" = 2, "write_every_ms" = 200] {
        line "majority" => { role: Wrong, if_included: Variant::MajorityEnough }
        line "all" => { role: Needed, if_left_out: Variant::AckEarly }
        line "own" => { role: Idle, if_included: Variant::OwnDiskChecked }
        line "read" => { role: Needed, if_left_out: Variant::VisibleEarly }
    }
    rule "takeover", search_settings: ["clients" = 2, "write_every_ms" = 200] {
        line "fence" => { role: Needed, if_left_out: Variant::NoFencing }
        line "alone" => { role: Wrong, if_included: Variant::Alone }
        line "wait" => { role: Needed, if_left_out: Variant::ServesAtOnce }
        line "sender" => { role: Idle, if_included: Variant::SenderChecked }
        line "replace" => { role: Needed, if_left_out: Variant::KeepsSuffix }
    }
}

#[rustfmt::skip]
pub static PARAMS: [Param; 19] = [
    param!("mode",
        among ["pair" => ("Primary and backups", "一主多备"), "chain" => ("Chain", "链式复制")],
        default: "pair",
        label: ("Replication", "复制方式"),
        help: (
            "Either one primary sends every write to all backups, or each server passes it on to the next.",
            "由主节点把每次写入发给所有备份，或由每台服务器传给下一台。",
        )),
    param!("servers", 2..=5, default: 2,
        label: ("Servers with the files", "保存文件的服务器数"),
        help: ("The primary and its backups.", "包括主节点和各个备份。")),
    param!("variant", variants VARIANTS,
        help: ("Leaves out one rule, so that you can see what it is for.", "去掉一条规则，看看它为何存在。")),
    param!("wait",
        among [
            "all" => ("For all backups (synchronous)", "等所有备份（同步）"),
            "at-most" => ("For some time at most (semi-synchronous)", "限时等待（半同步）") when ["mode" = "pair"],
            "none" => ("For no backup (asynchronous)", "不等备份（异步）") when ["mode" = "pair"],
        ],
        default: "all",
        label: ("An answer waits", "答复之前"),
        help: ("What the primary waits for before it answers a client.", "主节点答复客户端之前要等什么。")),
    param!("wait_max_ms", 50..=10_000 "ms", default: 500,
        label: ("Longest wait for backups", "等待备份的上限"),
        help: ("Only if the answer waits for some time at most.", "仅在限时等待时起作用。")),
    param!("ship_ms", 10..=5_000 "ms", default: 100,
        label: ("Writes are sent every", "发送新写入的间隔"),
        help: ("Only if the answer waits for no backup.", "仅在不等备份时起作用。")),
    param!("spares", 0..=2, default: 0,
        label: ("Spare servers", "备用服务器数"),
        help: ("They have no files yet, and join when a server is lost.", "它们还没有文件，有服务器故障时才加入。")),
    param!("clients", 1..=3, default: 2,
        label: ("Clients", "客户端数"),
        help: ("Each sends one request at a time.", "每个客户端一次只发一个请求。")),
    param!("ping_ms", 20..=1_000 "ms", default: 100,
        label: ("A heartbeat every", "心跳间隔"),
        help: (
            "With it, a server tells the view service that it is running.",
            "服务器每隔这么久向视图服务发送心跳，表明自己在运行。",
        )),
    param!("dead_pings", 2..=20, default: 5,
        label: ("Missing heartbeats until replaced", "缺几次心跳就替换"),
        help: (
            "After so many intervals of silence, the view service counts a server as dead.",
            "沉默了这么多个间隔之后，视图服务就认为服务器已经失效。",
        )),
    param!(latency 1..=1_000, default: 12),
    param!("write_every_ms", 0..=60_000 "ms", default: 0,
        label: ("Each client asks every", "客户端自动请求间隔"),
        help: ("Zero: clients send requests only when you tell them to.", "0 表示只在你要求时才发请求。")),
    param!("rule", built of RULES),
    param!("reads",
        among ["log" => ("Through the log", "经过日志"), "lease" => ("Under a lease", "凭租约")],
        default: "log",
        label: ("Reads", "读取方式"),
        help: (
            "With a lease, the primary or the tail answers reads by itself.",
            "持有租约时，主节点或链尾自己答复读请求。",
        )),
    param!("catch_up",
        among ["whole" => ("The whole log", "完整的日志"), "suffix" => ("Only missing records", "仅缺少的记录")],
        default: "whole",
        label: ("A new view copies", "新视图开始时复制"),
        help: ("A log that has diverged is always replaced.", "已经分叉的日志总是整个替换。")),
    param!("log_keeps",
        among [
            "views" => ("Views", "视图"),
            "writes" => ("Views and writes", "视图和写入"),
            "restores" => ("Both, and restores servers", "两者，并用于恢复服务器"),
        ],
        default: "views",
        label: ("The view service keeps", "视图服务保存"),
        help: (
            "It can keep the second copy of the log while only one server is left.",
            "只剩一台服务器时，它可以保存日志的第二个副本。",
        )),
    param!("view_in",
        among ["disk" => ("On disk", "磁盘上"), "memory" => ("In memory (unsafe)", "内存中（不安全）")],
        default: "disk",
        label: ("Servers keep the view", "服务器把视图保存在"),
        help: ("A server that forgets the view cannot refuse an old primary.", "忘记视图的服务器无法拒绝旧的主节点。")),
    param!(edition, newest: 4,
        help: (
            "In editions 1 to 3, a slow server can be dropped and added for ever. In editions 1 and 2, a removed one can keep sending clients to a dead primary. In edition 1, the view service also recognises a new disk only while it is empty.",
            "在第 1 至 3 版中，缓慢的服务器可能被无休止地移出又加入。在第 1、2 版中，被移出的服务器还可能一直让客户端去找已宕机的主节点。此外，在第 1 版中，视图服务只在新磁盘还空着时才认得出它。",
        )),
    param!("client_timeout_ms", 10..=60_000 "ms", default: 500,
        label: ("Client timeout", "客户端超时"),
        help: ("The client then asks the next server.", "超时后，客户端改问下一台服务器。")),
];

/// The role by which scripts and `World::player` find the primary.
pub const PRIMARY_ROLE: u8 = 0;

/// The default of `client_timeout_ms`. The pace has room for it, and grows by whatever a longer timeout adds.
pub const CLIENT_TIMEOUT_USUAL: Micros = Micros::from_ms(500);

impl Lesson for PrimaryBackupLesson {
    type P = Store;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Copy every write to a backup, let it take over when the primary fails, and stop the old primary from writing.",
        "把每次写入复制到备份，在主节点故障时接管，并阻止旧的主节点继续写入。",
    );
    const QUESTION: Text = Text::new("The backup takes over. Are any writes lost?", "备份接管之后，会有写入丢失吗？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(PRIMARY_ROLE, "primary", Text::new("the primary", "主节点"))];
    // A server is replaced after half a second, which takes some 15 seconds to watch.
    const SPEED_MILLI: u32 = 30;
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(210), Micros::from_ms(225));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Retried Redirected", "sequence to"),
        ("GaveUp", "sequence"),
        ("Decided Confirmed Copied Serves SteppedDown Fenced TookOver", "view"),
        ("Appended Committed Degraded ReadLocally", "index"),
    ];
    const ROWS: Option<Rows<Store>> = Some(Rows::new(words::message, words::note, view::facts));

    fn protocol(params: &Params) -> Store {
        let chosen = params.of(&PARAMS);
        let mode = chosen.place("mode", &[Mode::Pair, Mode::Chain]);
        let members = chosen.count("servers");
        let waits = [Wait::All, Wait::AtMost(chosen.ms("wait_max_ms")), Wait::None];
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        let server = PrimaryBackup {
            members,
            wait: chosen.place("wait", &waits),
            ship_interval: chosen.ms("ship_ms"),
            ping_interval: chosen.ms("ping_ms"),
            dead_pings: chosen.count("dead_pings").into(),
            leases: chosen.is_on("reads"),
            sends_suffix: chosen.is_on("catch_up"),
            witness: kit::chosen!(params, "log_keeps" = "writes" | "restores"),
            restores: kit::chosen!(params, "log_keeps" = "restores"),
            forgets_view: chosen.is_on("view_in"),
            variants,
            edition: params.edition(&PARAMS),
            ..PrimaryBackup::new(mode, members + chosen.count("spares"))
        };
        Served {
            retry_timeout: chosen.ms("client_timeout_ms"),
            period: chosen.ms("write_every_ms"),
            ..Served::new(server, chosen.count("clients"))
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// Until a server counts as dead, and as long again until all members have the log.
    fn pace(params: &Params) -> Micros {
        let store = Self::protocol(params);
        let dead = store.server.dead_time();
        dead + dead + store.retry_timeout.since(CLIENT_TIMEOUT_USUAL)
    }
}
