//! The parameters of a run, and its initial world.

use super::RaftLesson;
use super::RaftLesson as This;
use crate::protocol::{Raft, Reads, Variant};
use crate::{view, words};
use engine::i18n::Text;
use engine::sim::{Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{broken, built, param};

/// The lesson's entry on the map.
pub static ABOUT: About =
    About { id: "raft", stage: Stage::Agree, title: Text::new("Raft", "Raft"), minutes: 40, after: &["heartbeat"] };

broken! {
    correct "Correct Raft" "正确的 Raft";
    "vote-not-persisted" "Vote not persisted" "选票不落盘"
        [] breaks "election-safety" in 1_000, shown ["nodes" = 3] by 18_156;
    "no-up-to-date-check" "Skips the up-to-date check" "不检查日志新旧"
        [] breaks "leader-completeness" in 100, shown ["nodes" = 3] by 1_953;
    "commit-by-counting" "Commits older terms by counting" "对旧任期条目按副本数提交"
        [] breaks "leader-completeness" in 5_000, shown ["nodes" = 3] by 81_713;
    "term-vote-apart" "Term and vote written apart" "任期与选票分开落盘"
        [] breaks "election-safety" in 5_000, shown ["nodes" = 3] by 116_806;
    "stale-ack-counted" "Counts stale acknowledgements" "过时的确认也计数"
        [] breaks "leader-completeness" in 1_000, shown [] by 3_908;
    "revote-refused" "Refuses to repeat its vote" "不肯重复同意"
        [] breaks "vote-stands" in 100, shown ["nodes" = 3] by 546;
    "truncates-always" "Always truncates the log" "追加前总是截断日志"
        ["clients" = 2, "write_every_ms" = 300] breaks "leader-completeness" in 1_000, shown [] by 304;
    "suffix-kept" "Keeps what follows a conflict" "保留冲突之后的条目"
        ["clients" = 2, "write_every_ms" = 300] breaks "log-matching" in 100, shown ["nodes" = 3] by 0;
    "pre-vote-for-any-log" "Pre-vote ignores the log" "预投票不看日志"
        ["pre_vote" = "on"] breaks "pre-vote-holds" in 100, shown ["nodes" = 3] by 0;
    "pre-vote-counted" "Counts pre-votes as votes" "把预投票当作选票"
        ["pre_vote" = "on"] breaks "election-safety" in 100, shown ["nodes" = 3] by 9;
    "silent-leader-counts" "Pre-vote refused for a silent leader" "因沉默的领导者拒绝预投票"
        ["pre_vote" = "on"] breaks "pre-vote-holds" in 100, shown ["nodes" = 3] by 0;
    "reads-unconfirmed" "Reads without asking" "不经确认就答复读请求"
        [] breaks "fresh-reads" in 100, shown ["nodes" = 3] by 61;
    "early-change" "Changes the members too early" "过早变更成员"
        ["membership" = "on", "clients" = 2, "election_min_ms" = 50, "election_spread_ms" = 50, "latency_ms" = 8]
        breaks "leader-completeness" in 5_000,
        shown ["election_min_ms" = 150, "election_spread_ms" = 150, "latency_ms" = 12] by 1;
    "log-kept" "Keeps its log after a snapshot" "装入快照后保留旧日志"
        ["snapshot_after" = 3, "clients" = 2, "write_every_ms" = 300] breaks "log-matching" in 1_000, shown ["nodes" = 3] by 101;
    "members-forgotten" "Snapshots without the members" "快照不含成员"
        ["membership" = "on", "snapshot_after" = 3, "clients" = 2]
        breaks "state-machine-safety" in 5_000, shown ["clients" = 1] by 1_101;
    "commits-too-far" "Commits beyond the last new entry" "提交越过最后一个新条目"
        ["clients" = 2, "write_every_ms" = 300] breaks "state-machine-safety" in 100, shown ["nodes" = 3, "write_every_ms" = 0] by 1;
}

built! {
    "vote" in ["clients" = 2, "write_every_ms" = 300] {
        Wrong "length" Variant::LengthIsEnough;
        Needed "once" Variant::VotesAgain;
        Needed "disk" Variant::VoteNotPersisted;
        Wrong "silent" Variant::RevoteRefused;
        Idle "leader" Variant::LeaderRefuses;
        Needed "up-to-date" Variant::UpToDateSkipped;
        Wrong "newer" Variant::VoteMoves;
    }
    "commit" {
        Idle "own-log" Variant::OwnLogChecked;
        Wrong "two" Variant::TwoCopiesEnough;
        Needed "own-term" Variant::CommitByCounting;
        Wrong "stale" Variant::StaleAckCounted;
        Needed "majority" Variant::MajoritySkipped;
    }
    "accept" in ["clients" = 2, "write_every_ms" = 300] {
        Needed "previous" Variant::PreviousUnchecked;
        Wrong "all" Variant::TruncatesAlways;
        Needed "term" Variant::OldLeaderObeyed;
        Idle "order" Variant::OrderChecked;
        Needed "suffix" Variant::SuffixKept;
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 15] = [
    param!("nodes", one of [3, 5, 7, 9], 5, "Servers", "服务器数",
        "A cluster of 2f + 1 servers survives the crash of any f.",
        "2f + 1 台服务器可以容忍任意 f 台崩溃。"),
    param!("variant", variants VARIANTS,
        "Leaves out one rule of Raft, so that you can see what it is for.",
        "去掉 Raft 的一条规则，看看它为何存在。"),
    param!("pre_vote", flag, 0, "Pre-vote", "预投票",
        "A server asks whether it would win before it starts a new term.",
        "服务器先询问自己能否胜选，再开启新任期。"),
    param!("clients", 1..=3, 1, "Clients", "客户端数",
        "Each sends one request at a time.",
        "每个客户端一次只发一个请求。"),
    param!("election_min_ms", 20..=5_000 "ms", 150, "Election timeout, shortest", "选举超时下限",
        "The leader sends two heartbeats in this time.",
        "在这段时间内领导者会发送两次心跳。"),
    param!("election_spread_ms", 0..=5_000 "ms", 150, "Election timeout, random part", "选举超时随机增量",
        "Each timeout is drawn at random. With zero, votes are split again and again.",
        "每次超时重新随机取值。设为 0 时，选票会一再被瓜分。"),
    param!(latency 1..=5_000, 12),
    param!("write_every_ms", 0..=60_000 "ms", 0, "Each client asks every", "客户端自动请求间隔",
        "Zero: clients send requests only when you tell them to.",
        "0 表示只在你要求时才发请求。"),
    param!("rule", built of RULES),
    param!("check_quorum", flag, 0, "CheckQuorum", "CheckQuorum（多数派检查）",
        "A leader steps down when it has heard from no majority for the shortest election timeout.",
        "领导者在最短的选举超时内没有收到过半服务器的答复，就会退位。"),
    param!("reads", among [
        "log" "Through the log" "经过日志",
        "index" "Confirmed by a majority (read index)" "由多数派确认（read index）",
        "lease" "Under a lease" "依靠租约",
    ], "log", "Reads", "读操作",
        "How the leader makes sure that it does not answer with an old value.",
        "领导者如何确保不用旧值答复。"),
    param!("no_op", flag, 0, "No-op", "空操作",
        "A new leader appends an empty entry at once. With it, the entries of older terms are committed.",
        "新领导者立即追加一个空条目，更早任期的条目随它一并提交。"),
    param!("membership", flag, 0, "Membership changes", "成员变更",
        "Servers can join and leave the cluster. At first, the last server does not belong to it.",
        "服务器可以加入或退出集群。一开始，最后一台服务器不是成员。"),
    param!("snapshot_after", 0..=1_000, 0, "Entries per snapshot", "每多少个条目做一次快照",
        "A server replaces this many applied entries with a snapshot of its state. Zero: never.",
        "服务器随后用状态机的快照代替这些条目。0 表示从不。"),
    param!("story", among [
        "usual" "Electing a leader" "选举领导者",
        "repair" "Repairing a log" "修复日志",
        "figure-8" "On a majority, yet lost" "过半仍会丢失",
        "reads" "Safe reads" "安全的读操作",
        "pre-vote" "A server comes back" "服务器归来",
        "members" "Replacing a server" "替换服务器",
    ], "usual", "Story", "故事",
        "Chooses the cards and the questions. The cluster is the same.",
        "只决定卡片和问题，集群不变。"),
];

/// The choices of the parameter `story`.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Story {
    Usual,
    Repair,
    Figure8,
    Reads,
    PreVote,
    Members,
}

impl Story {
    pub fn of(params: &Params) -> Story {
        use Story::{Figure8, Members, PreVote, Reads, Repair, Usual};
        let stories = [Usual, Repair, Figure8, Reads, PreVote, Members];
        params.place(&PARAMS, "story", &stories)
    }
}

/// By how much clocks may be wrong while leases are safe: then none runs 1.25 times as fast as another.
const LEASE_DRIFT_PPM: i32 = 100_000;

impl Lesson for RaftLesson {
    type P = Raft;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Elect a leader, replicate a log, and survive the crash of any minority.",
        "选举领导者、复制日志，并在任意少数节点崩溃时照常服务。",
    );
    const QUESTION: Text = Text::new("The leader crashes. Who takes over?", "领导者崩溃了，由谁接替？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] = &[Role::new(0, "leader", Text::new("the leader", "领导者"))];
    // An election timeout takes some five seconds to watch, a message half a second.
    const SPEED_MILLI: u32 = 30;
    const ROWS: Option<Rows<Raft>> = Some(Rows::new(words::message, words::note, view::facts));
    const IS_NEWER_ACT: Option<fn(&engine::sim::Input) -> bool> = Some(crate::asked::is_addressed);

    fn protocol(params: &Params) -> Raft {
        let chosen = params.of(&PARAMS);
        let min = chosen.ms("election_min_ms");
        Raft {
            election_timeout_min: min,
            election_timeout_max: min + chosen.ms("election_spread_ms"),
            client_period: chosen.ms("write_every_ms"),
            pre_vote: chosen.is_on("pre_vote"),
            check_quorum: chosen.is_on("check_quorum"),
            reads: chosen.place("reads", &[Reads::Log, Reads::Index, Reads::Lease]),
            no_op: chosen.is_on("no_op"),
            membership: chosen.is_on("membership"),
            snapshot_after: chosen.count("snapshot_after").into(),
            variants: kit::variants(params, &PARAMS, &Variant::ALL),
            ..Raft::new(chosen.count("nodes"), chosen.count("clients"))
        }
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// One timeout until a server becomes a candidate, and another in case of a split vote.
    fn pace(params: &Params) -> Micros {
        let timeout_max = Self::protocol(params).election_timeout_max;
        timeout_max + timeout_max
    }
    fn drift_max_ppm(params: &Params) -> Option<i32> {
        let is_leased = Self::protocol(params).reads == Reads::Lease;
        is_leased.then_some(LEASE_DRIFT_PPM)
    }
}
