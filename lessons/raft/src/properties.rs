//! The properties of Raft: the five safety properties of the paper's figure 3, consistent votes and pre-votes, fresh
//! reads and the rounds that confirm them, that an election and a commit happen, and progress after faults.

mod claims;
mod reads;
mod released;
mod rounds;
#[cfg(test)]
mod tests;
mod votes;

use super::RaftLesson;
use super::RaftLesson as This;
use super::setup::BROKEN;
use crate::protocol::{Note, Raft, Reads};
use claims::{Always, ElectionSafety, LeaderAppendOnly, LeaderCompleteness, LogMatching, StateMachineSafety};
use engine::checks::linearizable::{Judged, judged_register};
use engine::checks::{Watch, sometimes};
use engine::explore::{Planned, random};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Random, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{Setting, find_in_notes, given, progress_monitor};
use reads::FreshReads;
use rounds::RoundsAnswered;
use votes::{pre_vote_holds, vote_stands};

/// Every option, with two clients that keep the log growing.
const ALL_ON: &[Setting] = given![
    "pre_vote" = "on",
    "check_quorum" = "on",
    "no_op" = "on",
    "membership" = "on",
    "snapshot_after" = 3,
    "clients" = 2,
    "write_every_ms" = 300
];

impl Claims for RaftLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Raft>] = &[Service::new("progress")];
    const PROMISES: &'static [Promise] = &[
        // Claimed only where reads bypass the log.
        Promise::new(
            "fresh-reads",
            "Once a write is confirmed, no later read returns an older value.",
            "写入一经确认，之后的读操作就不会返回更旧的值。",
        ),
        Promise::new(
            "leader-completeness",
            "A write confirmed to a client is never lost when the leader changes.",
            "更换领导者不会丢失已向客户端确认的写入。",
        ),
    ];
    const SAFE_OPTIONS: &'static [&'static [Setting]] =
        &[given![ALL_ON; "reads" = "index"], given![ALL_ON; "reads" = "lease"]];

    /// Where membership can change, a server reads the members from its whole log.
    fn step_work(world: &World<Raft>) -> u64 {
        if !world.protocol().membership {
            return 0;
        }
        let logs = world.slots().iter().map(|slot| slot.disk.log.entries());
        logs.map(<[_]>::len).max().unwrap_or(0) as u64 / 64
    }

    /// Automatic writes lengthen the logs. The monitors keep three copies of each entry, even after a snapshot.
    fn weight(world: &World<Raft>) -> usize {
        let lengths = world.slots().iter().map(|slot| slot.disk.log.last_index());
        lengths.sum::<u64>() as usize
    }

    /// One plan in four has torn writes.
    fn further_faults(_: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        let on_clients = false;
        kit::torn_writes(setting, random, on_clients)
    }

    fn tolerance(world: &World<Raft>, pace: Micros) -> Option<Tolerance<Raft>> {
        Some(crate::tolerance::declared(world.protocol(), pace))
    }

    fn needs_late_messages(params: &Params) -> bool {
        crate::setup::counts_old_rounds(params)
    }

    fn history_judge(_: &Params) -> Option<HistoryJudge<Raft>> {
        Some(HistoryJudge::linearizable::<Self>())
    }

    fn properties(params: &Params) -> Vec<Watch<Raft>> {
        let raft = Self::protocol(params);
        let mut all = properties();
        all.retain(|watch| match watch.id {
            "pre-vote-holds" => raft.pre_vote,
            // The other properties cover reads that go through the log.
            "fresh-reads" => raft.reads_pass_the_log_by(),
            "rounds-answered" => raft.reads != Reads::Log,
            _ => true,
        });
        all
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Raft>>, limit: u64) -> Option<Judged> {
        Some(judged_register(records, limit))
    }
}

/// Every property, in its initial state. The first five are figure 3 of the paper.
#[rustfmt::skip]
pub fn properties() -> Vec<Watch<Raft>> {
    vec![
        Watch::always("election-safety", Text::new("Election safety", "选举安全性"), Text::new(
            "No term has two leaders.",
            "任何一个任期都不会有两个领导者。",
        ), Always(ElectionSafety::default())),
        Watch::always("leader-append-only", Text::new("Leader append-only", "领导者只追加"), Text::new(
            "A leader only appends to its log. It never changes or removes an entry.",
            "领导者只在自己的日志末尾追加，不修改也不删除已有条目。",
        ), Always(LeaderAppendOnly::default())),
        Watch::always("log-matching", Text::new("Log matching", "日志匹配"), Text::new(
            "If two logs have the same term at some index, they are identical up to that index.",
            "两份日志若在某个索引处任期相同，则直到该索引为止完全相同。",
        ), Always(LogMatching::default())).with_goal(released::log_matching()),
        Watch::always("leader-completeness", Text::new("Leader completeness", "领导者完备性"), Text::new(
            "A committed entry is in the log of every leader of a later term.",
            "已提交的条目，之后任期的每个领导者的日志中都有。",
        ), Always(LeaderCompleteness::default())).regardless(kit::stateful_monitor(claims::lost_regardless)),
        Watch::always("state-machine-safety", Text::new("State machine safety", "状态机安全性"), Text::new(
            "No two servers apply different entries at the same index.",
            "不会有两台服务器在同一索引处应用不同的条目。",
        ), Always(StateMachineSafety::default())),
        // Not in figure 3. Breaking this property only slows elections down.
        Watch::always("vote-stands", Text::new("A vote stands", "投票不反悔"), Text::new(
            "A server that voted for a candidate grants its vote again if the same candidate asks again in that term, unless the server's own log has grown since.",
            "服务器投票之后，同一候选人在同一任期再来拉票，它仍会同意，除非它的日志此后有了新条目。",
        ), vote_stands()),
        Watch::always("pre-vote-holds", Text::new("A pre-vote holds", "预投票说话算数"), Text::new(
            "A server that is asked for a pre-vote for a term after its own agrees if it hears no leader and the other log is at least as up to date as its own. Otherwise it refuses.",
            "服务器被请求为比自己更新的任期预投票时，若听不到领导者，且对方的日志至少和自己的一样新，它就同意；否则拒绝。",
        ), pre_vote_holds()),
        Watch::always("fresh-reads", Text::new("Fresh reads", "不读旧值"), Text::new(
            "Once a client knows that a value was replaced, no later read returns that value.",
            "读操作不会返回在它开始之前就已被替换、且有客户端知情的值。",
        ), FreshReads::default()).with_goal(released::fresh_reads()),
        Watch::always("rounds-answered", Text::new("Only answered rounds count", "只计入真正答复过的轮次"), Text::new(
            "A leader counts a round of heartbeats as answered only by servers that have received that round, or a later one, in its present term.",
            "只有在本任期内收到过某一轮心跳或更晚一轮的服务器，领导者才会算作答复了这一轮。",
        ), RoundsAnswered::default()).with_goal(released::rounds_answered()),
        Watch::sometimes("leader", Text::new("A leader", "选出领导者"), Text::new(
            "A server is elected leader.",
            "有服务器当选为领导者。",
        ), sometimes(|_, records| find_in_notes(records, elected))),
        Watch::sometimes("commit", Text::new("A commit", "提交条目"), Text::new(
            "An entry is committed.",
            "有条目被提交。",
        ), sometimes(|_, records| find_in_notes(records, committed))),
        Watch::eventually("progress", Text::new("Progress", "取得进展"), Text::new(
            "When all faults have been repaired and a client sends a request, a leader commits an entry again.",
            "所有故障都恢复之后，只要有客户端请求，领导者就会再次提交条目。",
        ), progress_monitor(|_, records| find_in_notes(records, committed))),
    ]
}

fn elected(node: NodeId, note: &Note) -> Option<Text> {
    match note {
        Note::BecameLeader { term } => {
            Some(text!("S{node} leads term {term}.", "S{node} 当选为任期 {term} 的领导者。"))
        }
        _ => None,
    }
}

fn committed(node: NodeId, note: &Note) -> Option<Text> {
    match note {
        Note::Committed { index } => {
            Some(text!("S{node} committed up to index {index}.", "S{node} 提交到索引 {index}。"))
        }
        _ => None,
    }
}
