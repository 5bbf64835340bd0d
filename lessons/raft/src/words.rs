//! The wording: Raft's messages, timers, requests and notes in words.

use super::{RaftLesson, asked};
use crate::protocol::AppendResult::{Conflict, StaleTerm, Success};
use crate::protocol::{AppendEntriesReply as Answer, Command, Entry, Message, Note, Raft, Reply, Term, Timer};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::register;
use kit::scene::{Capsule, Tint};
use kit::session::{Handled, MessageRow, NoteRow, Picture, Wanted, Wording};

impl Wording for RaftLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        let name = match timer {
            Timer::Election => lang.pick("election timeout", "选举超时定时器"),
            Timer::Silence => lang.pick("leader silence", "领导者静默定时器"),
            Timer::Quorum => lang.pick("quorum check", "多数派检查定时器"),
            Timer::Heartbeat => lang.pick("heartbeat timer", "心跳定时器"),
            Timer::ClientRetry => lang.pick("client retry timer", "客户端重试定时器"),
            Timer::ClientNext => lang.pick("next request timer", "下次请求定时器"),
            Timer::TermWrite => lang.pick("term write timer", "任期写盘定时器"),
        };
        name.to_owned()
    }
    fn request(request: &Command, lang: Lang) -> String {
        asked::request(request, lang)
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        register::reply(*reply, lang)
    }
    fn export_reply(reply: &Reply) -> Option<kit::session::Returned> {
        register::returned(*reply)
    }
    fn export_request(request: &Command) -> String {
        register::print(request)
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(params: &kit::session::Params) -> &'static [&'static str] {
        match params.is_on(<Self as kit::session::Lesson>::PARAMS, "membership") {
            true => &["C1 join S5", "C1 leave S1"],
            false => &[],
        }
    }
    fn parse_request(words: &str) -> Option<Command> {
        asked::parse(words)
    }
    fn print_request(request: &Command) -> String {
        asked::print(request)
    }
    fn handler(world: &World<Raft>, node: NodeId, handled: Handled<'_, Raft>) -> &'static str {
        let is_server = world.protocol().is_server(node);
        match handled {
            Handled::Boot if is_server => "boot_server",
            Handled::Boot => "client::boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(timer) => match timer {
                Timer::Election => "on_election_timeout",
                Timer::Silence | Timer::TermWrite => "on_timer",
                Timer::Quorum => "on_quorum_timer",
                Timer::Heartbeat => "on_heartbeat",
                Timer::ClientRetry => "on_retry",
                Timer::ClientNext => "on_next",
            },
            Handled::Request(_) if is_server => "on_request",
            Handled::Request(_) => "on_user_request",
        }
    }
}

/// A term looks the same on a plate and on a message.
pub fn term_chip(term: Term, lang: Lang) -> (String, Tint) {
    (say!(lang, "term {term}", "任期 {term}"), term_tint(term))
}

/// The palette has two blues. The second comes last, so that the first six terms are easy to tell apart.
pub fn term_tint(term: Term) -> Tint {
    match Tint::cycle(term) {
        Tint(5) => Tint(7),
        Tint(7) => Tint(5),
        other => other,
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let term = |term| term_chip(term, lang);
    // The label of a read has the verb already.
    let value = |command| match command {
        Command::Get { key } => (key.to_string(), Tint::NEUTRAL),
        write => (asked::short(write, lang), Tint::NEUTRAL),
    };
    kit::messages! { wanted, match message {
        RequestVote(it) => {
            kind: Vote, exchange: Asks, letters: "V?", handler: "on_request_vote",
            label: ("vote for me", "请投我"), chip: term(it.term),
            description: (
                "RequestVote, term {}; last entry {} of term {}",
                "RequestVote，任期 {}；最后条目：索引 {}，任期 {}",
                it.term, it.last_log_index, it.last_log_term,
            ),
        }
        RequestVoteReply(it) if it.vote_granted => {
            kind: Vote, exchange: Answers, letters: "V+", handler: "on_request_vote_reply",
            label: ("my vote", "投你一票"),
            description: ("vote, term {}", "投赞成票，任期 {}", it.term),
        }
        RequestVoteReply(it) => {
            kind: Vote, exchange: Answers, letters: "V-", handler: "on_request_vote_reply",
            label: ("no vote", "不投"),
            description: ("vote refused, term {}", "拒绝投票，任期 {}", it.term),
        }
        PreVote(it) => {
            kind: Vote, exchange: Asks, letters: "P?", handler: "on_pre_vote",
            label: ("would you vote?", "会投我吗？"), chip: term(it.next_term),
            description: ("PreVote for term {}", "PreVote，拟开启任期 {}", it.next_term),
        }
        PreVoteReply(it) if it.vote_granted => {
            kind: Vote, exchange: Answers, letters: "P+", handler: "on_pre_vote_reply",
            label: ("I would", "会投"),
            description: ("would vote, term {}", "愿意投票，任期 {}", it.next_term),
        }
        PreVoteReply(it) => {
            kind: Vote, exchange: Answers, letters: "P-", handler: "on_pre_vote_reply",
            label: ("I would not", "不会投"),
            description: ("would not vote, term {}", "不愿投票，任期 {}", it.next_term),
        }
        AppendEntries(it) if it.entries.is_empty() => {
            kind: Periodic, exchange: Asks, letters: "H", handler: "on_append_entries",
            label: ("heartbeat", "心跳"), chip: term(it.term),
            description: (
                "heartbeat, term {}; after index {} of term {}; commit index {}",
                "心跳，任期 {}；前一条目：索引 {}，任期 {}；已提交到 {}",
                it.term, it.prev_log_index, it.prev_log_term, it.leader_commit,
            ),
        }
        AppendEntries(it) => {
            kind: Data, exchange: Asks, letters: "A", handler: "on_append_entries",
            label: {appends(&it.entries, lang)},
            description: (
                "AppendEntries, term {0}: {1} after index {2} of term {3}; commit index {4}",
                "AppendEntries，任期 {0}：索引 {2} 之后 {1} 条；前一条目属于任期 {3}；已提交到 {4}",
                it.term, it.entries.len(), it.prev_log_index, it.prev_log_term, it.leader_commit,
            ),
        }
        AppendEntriesReply(Answer { result: Success { match_index }, term, .. }) => {
            kind: Data, exchange: Acks, letters: "ok", handler: "on_append_entries_reply",
            label: {match match_index { 0 => say!(lang, "ok", "收到"), last => say!(lang, "stored entry {last}", "已存到第 {last} 条") }},
            description: (
                "log matches up to index {match_index}, term {term}",
                "日志一致至索引 {match_index}，任期 {term}",
            ),
        }
        AppendEntriesReply(Answer { result: Conflict { index, .. }, term, .. }) => {
            kind: Data, exchange: Answers, letters: "no", handler: "on_append_entries_reply",
            label: ("log differs", "日志不一致"),
            description: (
                "log does not match; go back to index {index}, term {term}",
                "日志不一致，请退回索引 {index}，任期 {term}",
            ),
        }
        AppendEntriesReply(Answer { result: StaleTerm, term: now, .. }) => {
            kind: Data, exchange: Answers, letters: "no", handler: "on_append_entries_reply",
            label: ("no, it is now", "拒绝，已是"), chip: term(*now),
            description: ("your term is over; it is now term {now}", "你的任期已过，现为任期 {now}"),
        }
        InstallSnapshot(it) => {
            kind: Data, exchange: Asks, letters: "S", handler: "on_install_snapshot",
            label: ("snapshot ≤{}", "快照 ≤{}", it.snapshot.last_index),
            description: (
                "snapshot up to index {}, term {}",
                "截至索引 {} 的快照，任期 {}",
                it.snapshot.last_index, it.term,
            ),
        }
        ClientRequest { sequence, command } => {
            kind: Client, exchange: Asks, letters: "C", handler: "on_client_request",
            label: {if let Command::Get { .. } = command { say!(lang, "read", "读取") } else { say!(lang, "write", "写入") }},
            chip: value(*command),
            description: ("request {sequence}: {}", "请求 {sequence}：{}", asked::command(*command)),
        }
        ClientReply { sequence, reply } => {
            kind: Client, exchange: Answers, letters: "R", handler: "on_reply",
            label: {match reply { Reply::Value(Some(it)) => say!(lang, "it is {it}", "值为 {it}"), _ => register::reply(*reply, lang) }},
            description: {register::answered(*sequence, *reply, lang)},
        }
        Redirect { leader: Some(leader), .. } => {
            kind: Client, exchange: Answers, letters: "→", handler: "on_redirect",
            label: ("ask S{}", "请找 S{}", u32::from(leader.0) + 1),
        }
        Redirect { .. } => {
            kind: Client, exchange: Answers, letters: "→", handler: "on_redirect",
            label: ("ask another", "请找别的服务器"),
            description: ("no leader known", "不知道谁是领导者"),
        }
    }}
}

fn appends(entries: &[Entry], lang: Lang) -> Capsule {
    match entries {
        [entry] if entry.is_no_op() => Capsule::new(lang.pick("append a no-op", "追加空操作")),
        [entry] => Capsule::new(lang.pick("append", "追加")).carrying(asked::short(entry.command, lang), Tint::NEUTRAL),
        all => Capsule::new(say!(lang, "append {} entries", "追加 {} 个条目", all.len())),
    }
}

pub fn note(note: &Note, world: Option<&World<Raft>>, lang: Lang) -> NoteRow {
    use Note::*;
    let name = |world, id: &NodeId| RaftLesson::name(world, *id);
    kit::notes! { world, lang, match note {
        // It ends a candidacy, and begins no band: a pre-candidate gives up without a note.
        AskedForPreVotes { next_term } => {
            rank: Minor,
            text: ("asks who would vote for it in term {next_term}", "询问谁愿意在任期 {next_term} 投票给它"),
            text_if_repeated: ("asks # times who would vote for it", "先后 # 次询问谁愿意投票给它"),
            ends_state: true,
        }
        BecameCandidate { term } => {
            rank: Major, text: ("starts an election for term {term}", "发起任期 {term} 的选举"),
            text_if_repeated: (
                "starts # elections, the last for term {term}",
                "先后发起 # 次选举，最后一次是任期 {term}",
            ),
            timeline_mark: Role,
            history_label: ("timeout", "超时"),
            begins_state: ("asks for votes", "请求投票"),
            tint: Tint(7),
        }
        VoteGranted { term, to } => {
            rank: Detail, text: ("votes for {} in term {term}", "在任期 {term} 投票给 {}", name(world, to)),
        }
        VoteRefusedOldLog { to, .. } => {
            rank: Minor,
            text: (
                "refuses to vote for {}, whose log is behind its own",
                "拒绝投票给日志比自己旧的 {}",
                name(world, to),
            ),
        }
        BecameLeader { term } => {
            rank: Major, text: ("becomes leader of term {term}", "成为任期 {term} 的领导者"),
            timeline_mark: Role,
            history_label: ("elected", "当选"),
            begins_state: ("leads term {term}", "领导任期 {term}"),
            tint: term_tint(*term),
        }
        SteppedDown { term } => {
            rank: Major, text: ("becomes a follower again, in term {term}", "在任期 {term} 退为跟随者"),
            timeline_mark: Role, history_label: ("steps down", "退位"), ends_state: true,
        }
        Appended { first, last } if first == last => {
            rank: Minor, text: ("adds entry {last} to its log", "把第 {last} 个条目追加到日志"),
        }
        Appended { first, last } => {
            rank: Minor, text: ("adds entries {first} to {last} to its log", "把第 {first} 至 {last} 个条目追加到日志"),
        }
        Truncated { from } => {
            rank: Major, text: ("deletes its log from entry {from} on", "删除日志中从第 {from} 个起的条目"),
        }
        Committed { index } => {
            rank: Major, text: ("commits the log up to entry {index}", "把日志提交到第 {index} 个条目"),
            timeline_mark: Commit, history_label: ("committed", "提交"),
        }
        Applied { first, last } if first == last => {
            rank: Detail, text: ("applies entry {last}", "应用第 {last} 个条目"),
        }
        Applied { first, last } => {
            rank: Detail, text: ("applies entries {first} to {last}", "应用第 {first} 至 {last} 个条目"),
        }
        Compacted { last } => {
            rank: Detail, text: ("replaces its log up to entry {last} with a snapshot", "用快照代替前 {last} 个条目"),
        }
        SnapshotInstalled { last } => {
            rank: Minor,
            text: (
                "installs a leader's snapshot of the log up to entry {last}",
                "装入领导者发来的快照，涵盖前 {last} 个条目",
            ),
        }
        DuplicateIgnored { client, sequence } => {
            rank: Minor,
            text: (
                "does not apply {}'s repeated or outdated request {sequence}",
                "不再应用 {} 重复或过时的请求 {sequence}",
                name(world, client),
            ),
        }
        ReadAnswered { client, index, .. } => {
            rank: Detail,
            text: (
                "answers {}'s read from its own state, as of entry {index}",
                "用自己截至第 {index} 个条目的状态答复 {} 的读请求",
                name(world, client),
            ),
        }
        ChangeDeferred { server } => {
            rank: Minor, text: ("cannot let {} join or leave yet", "暂时还不能让 {} 加入或退出", name(world, server)),
        }
        ClientRetried { sequence, to } => {
            rank: Minor,
            text: (
                "still waits, and tries request {sequence} at {}",
                "仍在等待，改向 {} 重试请求 {sequence}",
                name(world, to),
            ),
            text_if_repeated: ("still waits, and tries again # times", "仍在等待，重试了 # 次"),
        }
        ClientRedirected { sequence, to } => {
            rank: Minor,
            text: ("sends request {sequence} to {} instead", "把请求 {sequence} 改发给 {}", name(world, to)),
        }
        ClientGaveUp { sequence } => {
            rank: Detail,
            text: ("gives up on request {sequence}, which may have taken effect", "放弃可能已经生效的请求 {sequence}"),
        }
        QueueFull => {
            rank: Minor, text: ("has too many requests waiting, and refuses another", "因排队的请求过多而拒绝新请求"),
        }
        NotAClient => { rank: Detail, text: ("is no client, and ignores the request", "不是客户端，不受理这个请求") }
    }}
}
