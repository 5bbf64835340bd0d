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
    Variant::None => { label: ("Correct Raft", "正确的 Raft") }
    Variant::VoteNotPersisted => {
        id: "vote-not-persisted",
        label: ("Vote not persisted", "选票不落盘"),
        breaks: "election-safety",
        found_within_runs: 1_000,
        example_settings: ["nodes" = 3],
        example_seed: 18_156,
    }
    Variant::UpToDateSkipped => {
        id: "no-up-to-date-check",
        label: ("Skips the up-to-date check", "不检查日志新旧"),
        breaks: "leader-completeness",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 1_953,
    }
    Variant::CommitByCounting => {
        id: "commit-by-counting",
        label: ("Commits older terms by counting", "对旧任期条目按副本数提交"),
        breaks: "leader-completeness",
        found_within_runs: 5_000,
        example_settings: ["nodes" = 3],
        example_seed: 81_713,
    }
    Variant::TermVoteApart => {
        id: "term-vote-apart",
        label: ("Term and vote written apart", "任期与选票分开落盘"),
        breaks: "election-safety",
        found_within_runs: 5_000,
        example_settings: ["nodes" = 3],
        example_seed: 116_806,
    }
    Variant::StaleAckCounted => {
        id: "stale-ack-counted",
        label: ("Counts stale acknowledgements", "过时的确认也计数"),
        breaks: "leader-completeness",
        found_within_runs: 1_000,
        example_seed: 3_908,
    }
    Variant::RevoteRefused => {
        id: "revote-refused",
        label: ("Refuses to repeat its vote", "不肯重复同意"),
        breaks: "vote-stands",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 546,
    }
    Variant::TruncatesAlways => {
        id: "truncates-always",
        label: ("Always truncates the log", "追加前总是截断日志"),
        settings: ["clients" = 2, "write_every_ms" = 300],
        breaks: "leader-completeness",
        found_within_runs: 1_000,
        example_seed: 304,
    }
    Variant::SuffixKept => {
        id: "suffix-kept",
        label: ("Keeps what follows a conflict", "保留冲突之后的条目"),
        settings: ["clients" = 2, "write_every_ms" = 300],
        breaks: "log-matching",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 0,
    }
    Variant::PreVoteForAnyLog => {
        id: "pre-vote-for-any-log",
        label: ("Pre-vote ignores the log", "预投票不看日志"),
        settings: ["pre_vote" = "on"],
        breaks: "pre-vote-holds",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 0,
    }
    Variant::PreVoteCounted => {
        id: "pre-vote-counted",
        label: ("Counts pre-votes as votes", "把预投票当作选票"),
        settings: ["pre_vote" = "on"],
        breaks: "election-safety",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 9,
    }
    Variant::SilentLeaderCounts => {
        id: "silent-leader-counts",
        label: ("Pre-vote refused for a silent leader", "因沉默的领导者拒绝预投票"),
        settings: ["pre_vote" = "on"],
        breaks: "pre-vote-holds",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 0,
    }
    Variant::ReadsUnconfirmed => {
        id: "reads-unconfirmed",
        label: ("Reads without asking", "不经确认就答复读请求"),
        breaks: "fresh-reads",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 61,
    }
    Variant::EarlyChange => {
        id: "early-change",
        label: ("Changes the members too early", "过早变更成员"),
        settings: ["membership" = "on", "clients" = 2, "election_min_ms" = 50, "election_spread_ms" = 50, "latency_ms" = 8],
        breaks: "leader-completeness",
        found_within_runs: 5_000,
        example_settings: ["election_min_ms" = 150, "election_spread_ms" = 150, "latency_ms" = 12],
        example_seed: 1,
    }
    Variant::LogKept => {
        id: "log-kept",
        label: ("Keeps its log after a snapshot", "装入快照后保留旧日志"),
        settings: ["snapshot_after" = 3, "clients" = 2, "write_every_ms" = 300],
        breaks: "log-matching",
        found_within_runs: 1_000,
        example_settings: ["nodes" = 3],
        example_seed: 101,
    }
    Variant::MembersForgotten => {
        id: "members-forgotten",
        label: ("Snapshots without the members", "快照不含成员"),
        settings: ["membership" = "on", "snapshot_after" = 3, "clients" = 2],
        breaks: "state-machine-safety",
        found_within_runs: 5_000,
        example_settings: ["clients" = 1],
        example_seed: 1_101,
    }
    Variant::CommitsTooFar => {
        id: "commits-too-far",
        label: ("Commits beyond the last new entry", "提交越过最后一个新条目"),
        settings: ["clients" = 2, "write_every_ms" = 300],
        breaks: "state-machine-safety",
        found_within_runs: 100,
        example_settings: ["nodes" = 3, "write_every_ms" = 0],
        example_seed: 1,
    }
    Variant::OldRoundCounted => {
        id: "old-round-counted",
        label: ("Counts an earlier term's round", "把旧任期的心跳轮次也计入"),
        settings: ["reads" = "index"],
        breaks: "rounds-answered",
        found_within_runs: 100,
        example_settings: ["nodes" = 3],
        example_seed: 1,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "vote", search_settings: ["clients" = 2, "write_every_ms" = 300] {
        line "length" => { role: Wrong, if_included: Variant::LengthIsEnough }
        line "once" => { role: Needed, if_left_out: Variant::VotesAgain }
        line "disk" => { role: Needed, if_left_out: Variant::VoteNotPersisted }
        line "silent" => { role: Wrong, if_included: Variant::RevoteRefused }
        line "leader" => { role: Idle, if_included: Variant::LeaderRefuses }
        line "up-to-date" => { role: Needed, if_left_out: Variant::UpToDateSkipped }
        line "newer" => { role: Wrong, if_included: Variant::VoteMoves }
    }
    rule "commit" {
        line "own-log" => { role: Idle, if_included: Variant::OwnLogChecked }
        line "two" => { role: Wrong, if_included: Variant::TwoCopiesEnough }
        line "own-term" => { role: Needed, if_left_out: Variant::CommitByCounting }
        line "stale" => { role: Wrong, if_included: Variant::StaleAckCounted }
        line "majority" => { role: Needed, if_left_out: Variant::MajoritySkipped }
    }
    rule "accept", search_settings: ["clients" = 2, "write_every_ms" = 300] {
        line "previous" => { role: Needed, if_left_out: Variant::PreviousUnchecked }
        line "all" => { role: Wrong, if_included: Variant::TruncatesAlways }
        line "term" => { role: Needed, if_left_out: Variant::OldLeaderObeyed }
        line "order" => { role: Idle, if_included: Variant::OrderChecked }
        line "suffix" => { role: Needed, if_left_out: Variant::SuffixKept }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 17] = [
    param!("nodes", one of [3, 5, 7, 9], default: 5,
        label: ("Servers", "服务器数"),
        help: ("A cluster of 2f + 1 servers survives the crash of any f.", "2f + 1 台服务器可以容忍任意 f 台崩溃。")),
    param!("variant", variants VARIANTS,
        help: (
            "Leaves out one rule of Raft, so that you can see what it is for.",
            "去掉 Raft 的一条规则，看看它为何存在。",
        )),
    param!("pre_vote", flag, default: 0,
        label: ("Pre-vote", "预投票"),
        help: (
            "A server asks whether it would win before it starts a new term.",
            "服务器先询问自己能否胜选，再开启新任期。",
        )),
    param!("clients", 1..=3, default: 1,
        label: ("Clients", "客户端数"),
        help: ("Each sends one request at a time.", "每个客户端一次只发一个请求。")),
    param!("election_min_ms", 20..=5_000 "ms", default: 150,
        label: ("Election timeout, shortest", "选举超时下限"),
        help: ("The leader sends two heartbeats in this time.", "在这段时间内领导者会发送两次心跳。")),
    param!("election_spread_ms", 0..=5_000 "ms", default: 150,
        label: ("Election timeout, random part", "选举超时随机增量"),
        help: (
            "Each timeout is drawn at random. With zero, votes are split again and again.",
            "每次超时重新随机取值。设为 0 时，选票会一再被瓜分。",
        )),
    param!(latency 1..=5_000, default: 12),
    param!("write_every_ms", 0..=60_000 "ms", default: 0,
        label: ("Each client asks every", "客户端自动请求间隔"),
        help: ("Zero: clients send requests only when you tell them to.", "0 表示只在你要求时才发请求。")),
    param!("rule", built of RULES),
    param!("check_quorum", flag, default: 0,
        label: ("CheckQuorum", "CheckQuorum（多数派检查）"),
        help: (
            "A leader steps down when it has heard from no majority for the shortest election timeout.",
            "领导者在最短的选举超时内没有收到过半服务器的答复，就会退位。",
        )),
    param!("reads",
        among [
            "log" => ("Through the log", "经过日志"),
            "index" => ("Confirmed by a majority (read index)", "由多数派确认（read index）"),
            "lease" => ("Under a lease", "依靠租约"),
        ],
        default: "log",
        label: ("Reads", "读操作"),
        help: ("How the leader makes sure that it does not answer with an old value.", "领导者如何确保不用旧值答复。")),
    param!("no_op", flag, default: 0,
        label: ("No-op", "空操作"),
        help: (
            "A new leader appends an empty entry at once. With it, the entries of older terms are committed.",
            "新领导者立即追加一个空条目，更早任期的条目随它一并提交。",
        )),
    param!("membership", flag, default: 0,
        label: ("Membership changes", "成员变更"),
        help: (
            "Servers can join and leave the cluster. At first, the last server does not belong to it.",
            "服务器可以加入或退出集群。一开始，最后一台服务器不是成员。",
        )),
    param!("snapshot_after", 0..=1_000, default: 0,
        label: ("Entries per snapshot", "每多少个条目做一次快照"),
        help: (
            "A server replaces this many applied entries with a snapshot of its state. Zero: never.",
            "服务器随后用状态机的快照代替这些条目。0 表示从不。",
        )),
    param!("story",
        among [
            "usual" => ("Electing a leader", "选举领导者"),
            "repair" => ("Repairing a log", "修复日志"),
            "figure-8" => ("On a majority, yet lost", "过半仍会丢失"),
            "reads" => ("Safe reads", "安全的读操作"),
            "pre-vote" => ("A server comes back", "服务器归来"),
            "members" => ("Replacing a server", "替换服务器"),
        ],
        default: "usual",
        label: ("Story", "故事"),
        help: ("Chooses the cards and the questions. The cluster is the same.", "只决定卡片和问题，集群不变。")),
    param!(edition, newest: 3,
        help: (
            "In edition 1, a very late heartbeat can cause a stale read, and a distant spare may never join while clients write. In editions 1 and 2, a client's retries can keep its read from being answered.",
            "在第 1 版中，一条来得很晚的心跳可能导致读到旧值；客户端持续写入时，较远的备用服务器可能始终无法加入。在第 1、2 版中，客户端的重试可能使它的读请求始终得不到答复。",
        )),
    param!("client_timeout_ms", 10..=60_000 "ms", default: 500,
        label: ("Client timeout", "客户端超时"),
        help: ("The client then asks the next server.", "超时后，客户端改问下一台服务器。")),
];

/// Whether the variant is `old-round-counted`.
pub fn counts_old_rounds(params: &Params) -> bool {
    params.place(&PARAMS, "variant", VARIANT_BY_CHOICE) == Variant::OldRoundCounted
}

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

/// The role for which `World::player` returns the current leader.
pub const LEADER_ROLE: u8 = 0;

/// The largest clock drift under which leases are safe. With ±10 %, no clock runs 1.25 times as fast as another.
const LEASE_DRIFT_PPM: i32 = 100_000;

/// The default of `client_timeout_ms`. The pace has room for it, and grows by whatever a longer timeout adds.
const CLIENT_TIMEOUT_USUAL: Micros = Micros::from_ms(500);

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
    const ROLES: &'static [Role] = &[Role::new(LEADER_ROLE, "leader", Text::new("the leader", "领导者"))];
    // An election timeout takes some five seconds to watch, a message half a second.
    const SPEED_MILLI: u32 = 30;
    const ROWS: Option<Rows<Raft>> = Some(Rows::new(words::message, words::note, view::facts));
    const IS_NEWER_ACT: Option<fn(&engine::sim::Input) -> bool> = Some(crate::asked::is_addressed);

    fn protocol(params: &Params) -> Raft {
        let chosen = params.of(&PARAMS);
        let min = chosen.ms("election_min_ms");
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        Raft {
            election_timeout_min: min,
            election_timeout_max: min + chosen.ms("election_spread_ms"),
            client_retry_timeout: chosen.ms("client_timeout_ms"),
            client_period: chosen.ms("write_every_ms"),
            pre_vote: chosen.is_on("pre_vote"),
            check_quorum: chosen.is_on("check_quorum"),
            reads: chosen.place("reads", &[Reads::Log, Reads::Index, Reads::Lease]),
            no_op: chosen.is_on("no_op"),
            membership: chosen.is_on("membership"),
            snapshot_after: chosen.count("snapshot_after").into(),
            variants,
            edition: params.edition(&PARAMS),
            ..Raft::new(chosen.count("nodes"), chosen.count("clients"))
        }
    }
    fn always_had_right_timers(params: &Params) -> bool {
        !params.edition(&PARAMS).is_first()
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        kit::world(seed, params.ms(&PARAMS, "latency_ms"))
    }
    /// One timeout until a server becomes a candidate, and another in case of a split vote.
    fn pace(params: &Params) -> Micros {
        let raft = Self::protocol(params);
        raft.election_timeout_max + raft.election_timeout_max + raft.client_retry_timeout.since(CLIENT_TIMEOUT_USUAL)
    }
    fn drift_max_ppm(params: &Params) -> Option<i32> {
        let is_leased = Self::protocol(params).reads == Reads::Lease;
        is_leased.then_some(LEASE_DRIFT_PPM)
    }
}
