//! The text and appearance of each Paxos message and note. A *row* is one entry of these two tables.
//!
//! A message has a `label` for its capsule, `letters` as its short form, a longer `description`, and the name of
//! the `handler` that receives it. A note has a `rank` (its importance), a `text` that follows its node's name, and
//! perhaps marks in the history strip. In `text_if_repeated`, `#` stands for the count. Pairs of strings are
//! English and Chinese. A *decree* is a proposed value.

use crate::protocol::{Ballot, Decree, Instance, Message, Note, Paxos, Vote};
use crate::view::{asked, name, tint, value_tint, value_words};
use crate::words::decree as brief;
use engine::i18n::{Lang, say};
use engine::sim::World;
use kit::register;
use kit::scene::Tint;
use kit::session::{MessageRow, NoteRow, Phase, Wanted};

// The colours of a proposer's bands in the history strip.
const PHASE_1_TINT: Tint = Tint(7);
const PHASE_2_TINT: Tint = Tint(3);

/// The row of a message. Phase 1, phase 2 and learning each have their own `kind`, so that they look different.
pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let chip = |decree: Decree| (value_words(decree, lang), value_tint(decree));
    kit::messages! { wanted, match message {
        Prepare { ballot, from } => {
            kind: Vote, exchange: Asks, letters: "1a", handler: "on_prepare",
            label: ("prepare ballot {ballot}", "准备：提案编号 {ballot}"),
            description: (
                "1a prepare, ballot {ballot}, from instance {from} on",
                "1a 准备，编号 {ballot}，自实例 {from} 起",
            ),
        }
        Promise { ballot, votes } if votes.is_empty() => {
            kind: Vote, exchange: Answers, letters: "1b", handler: "on_promise",
            label: ("promise {ballot} · no value", "承诺 {ballot} · 没有值"),
            description: ("1b promise for ballot {ballot}; accepted nothing", "1b 承诺编号 {ballot}；尚未接受任何值"),
        }
        Promise { ballot, votes } => {
            kind: Vote, exchange: Answers, letters: "1b", handler: "on_promise",
            label: ("promise {ballot} · has", "承诺 {ballot} · 接受过"), chip: chip(votes[votes.len() - 1].1.decree),
            description: {describe_promise(*ballot, votes[votes.len() - 1], lang)},
        }
        Reject { ballot, promised } => {
            kind: Vote, exchange: Answers, letters: "no", handler: "on_reject",
            label: ("no: promised {promised}", "拒绝：已承诺 {promised}"),
            description: ("refuses ballot {ballot}: {promised} was promised", "拒绝编号 {ballot}：已承诺 {promised}"),
        }
        Accept { ballot, instance, decree } => {
            kind: Data, exchange: Asks, letters: "2a", handler: "on_accept",
            label: ("accept ballot {ballot}", "请接受编号 {ballot}"), chip: chip(*decree),
            description: (
                "2a accept {}, ballot {ballot}, instance {instance}",
                "2a 请接受 {}，编号 {ballot}，实例 {instance}",
                brief(*decree),
            ),
        }
        Accepted { instance, vote: Vote { ballot, decree } } => {
            kind: Data, exchange: Answers, letters: "2b", handler: "on_accepted",
            label: ("accepted {ballot}", "已接受 {ballot}"), chip: chip(*decree),
            description: (
                "2b accepted {}, ballot {ballot}, instance {instance}",
                "2b 已接受 {}，编号 {ballot}，实例 {instance}",
                brief(*decree),
            ),
        }
        Chosen { decrees } => {
            kind: Control, exchange: Asks, letters: "ok", handler: "learn",
            label: ("chosen", "已选定"), chip: chip(decrees.last().map_or(Decree::NoOp, |(_, decree)| *decree)),
            description: {describe_chosen(decrees, lang)},
        }
        Learn { from } => {
            kind: Control, exchange: Asks, letters: "?", handler: "on_learn",
            label: ("what is chosen?", "选定了什么？"),
            description: ("what was chosen from instance {from} on?", "自实例 {from} 起选定了什么？"),
        }
        Heartbeat { ballot, through } => {
            kind: Periodic, exchange: Asks, letters: "H", handler: "on_heartbeat",
            label: ("heartbeat {ballot}", "心跳 {ballot}"),
            description: (
                "heartbeat, ballot {ballot}; known up to instance {through}",
                "心跳，编号 {ballot}；已知到实例 {through}",
            ),
        }
        ClientRequest { sequence, command } => {
            kind: Client, exchange: Asks, letters: "C", handler: "on_client_request",
            label: ("do", "请执行"), chip: chip(asked(*command)),
            description: {register::asked(*sequence, *command, lang)},
        }
        ClientReply { sequence, reply } => {
            kind: Client, exchange: Answers, letters: "R", handler: "on_reply",
            label: ("reply: {}", "答复：{}", register::reply(*reply, lang)),
            description: {register::answered(*sequence, *reply, lang)},
        }
        Redirect { leader: Some(leader), .. } => {
            kind: Client, exchange: Answers, letters: "→", handler: "on_redirect",
            label: ("not the leader", "我不是领导者"),
            description: ("ask proposer {}", "请找 {} 号提议者", u32::from(leader.0) + 1),
        }
        Redirect { .. } => {
            kind: Client, exchange: Answers, letters: "→", handler: "on_redirect",
            label: ("not the leader", "我不是领导者"),
            description: ("no leader known", "不知道谁是领导者"),
        }
    }}
}

#[rustfmt::skip]
fn describe_promise(ballot: Ballot, (instance, vote): (Instance, Vote), lang: Lang) -> String {
    say!(lang, "1b promise for ballot {ballot}; accepted {} in ballot {of} (instance {instance})",
        "1b 承诺编号 {ballot}；已接受编号 {of} 的 {}（实例 {instance}）", brief(vote.decree), of = vote.ballot)
}

#[rustfmt::skip]
fn describe_chosen(decrees: &[(Instance, Decree)], lang: Lang) -> String {
    match decrees {
        [(instance, value)] => say!(lang, "chosen in instance {instance}: {}", "实例 {instance} 选定 {}", brief(*value)),
        more => say!(lang, "{} chosen values", "{} 个选定的值", more.len()),
    }
}

/// The row of a note. With a single value ([`Decree::Value`]), phase 2 gets a band of its own in the history strip.
/// With many, the leader's one band spans all its commands.
pub fn note(note: &Note, world: Option<&World<Paxos>>, lang: Lang) -> NoteRow {
    use Note::*;
    let mut row = kit::notes! { world, lang, match note {
        Prepared { ballot } => {
            rank: Minor, text: ("asks the acceptors for promises in ballot {ballot}", "以编号 {ballot} 请求接受者承诺"),
            text_if_repeated: (
                "asks for promises in # ballots, the last being {ballot}",
                "先后以 # 个编号请求承诺，最后一个是 {ballot}",
            ),
            timeline_mark: Role, begins_state: ("asks for promises", "请求承诺"), tint: PHASE_1_TINT,
        }
        Promised { ballot } => {
            rank: Detail,
            text: ("promises to accept nothing below ballot {ballot}", "承诺不再接受编号小于 {ballot} 的提案"),
        }
        Refused { ballot, promised } => {
            rank: Minor,
            text: (
                "refuses ballot {ballot}, having promised the higher ballot {promised}",
                "已承诺更高的编号 {promised}，因此拒绝编号 {ballot}",
            ),
        }
        // Where ballots are not unique, the other one need not be higher.
        Preempted { ballot, by } => {
            rank: Major,
            text: (
                "gives up its ballot {ballot} on hearing of {}ballot {by}",
                "得知有{}编号 {by}，放弃自己的编号 {ballot}",
                if by > ballot { lang.pick("the higher ", "更高的") } else { lang.pick("a rival's ", "对手的") },
            ),
            timeline_mark: Role, history_label: ("outbid", "被抢先"), ends_state: true,
        }
        TimedOut { ballot } => {
            rank: Minor,
            text: (
                "stops waiting for a quorum and gives up ballot {ballot}",
                "不再等待法定人数的答复，放弃编号 {ballot}",
            ),
            text_if_repeated: (
                "gives up # ballots for lack of a quorum, the last being {ballot}",
                "等不到法定人数，先后放弃 # 个编号，最后一个是 {ballot}",
            ),
            history_label: ("timeout", "超时"), ends_state: true,
        }
        BecameLeader { ballot } => {
            rank: Major, text: ("becomes leader with ballot {ballot}", "以编号 {ballot} 成为领导者"),
            timeline_mark: Role,
            history_label: ("leads", "成为领导者"),
            begins_state: ("leads", "领导"),
            tint: tint(*ballot),
        }
        Proposed { instance, ballot, decree, reported: true } => {
            rank: Major,
            text: (
                "adopts {} from an acceptor's promise and proposes it in ballot {ballot}",
                "沿用承诺中报告的值，以编号 {ballot} 提出{}",
                subject(*instance, *decree, lang),
            ),
            history_label: ("adopts", "沿用"),
        }
        Proposed { instance, ballot, decree, .. } => {
            rank: Minor,
            text: ("proposes {} in ballot {ballot}", "以编号 {ballot} 提出{}", subject(*instance, *decree, lang)),
        }
        Accepted { instance, vote } => {
            rank: Minor,
            text: (
                "accepts {} in ballot {of}",
                "以编号 {of} 接受{}",
                subject(*instance, vote.decree, lang), of = vote.ballot,
            ),
        }
        Learned { instance, decree } => {
            rank: Major, text: ("learns that {} is chosen", "得知选定了{}", subject(*instance, *decree, lang)),
            timeline_mark: Commit, history_label: ("learns", "得知"),
        }
        DuplicateIgnored { sequence, client } => {
            rank: Minor,
            text: (
                "has already applied request {sequence} of {} and does not apply it again",
                "已应用过 {} 的请求 {sequence}，不再重复",
                name(world.protocol(), *client),
            ),
        }
        ClientRetried { sequence, to } => {
            rank: Minor,
            text: (
                "has no result for request {sequence} yet and sends it to {}",
                "尚未得到请求 {sequence} 的结果，改试 {}",
                name(world.protocol(), *to),
            ),
        }
        ClientRedirected { sequence, to } => {
            rank: Minor,
            text: (
                "is redirected and sends request {sequence} to {}",
                "按指引把请求 {sequence} 改发给 {}",
                name(world.protocol(), *to),
            ),
        }
        ClientGaveUp { sequence } => {
            rank: Detail,
            text: (
                "gives up on request {sequence} without knowing whether it took effect",
                "放弃请求 {sequence}，不知道它是否已经生效",
            ),
        }
        QueueFull => {
            rank: Minor, text: ("has too many requests waiting and refuses another", "因排队的请求过多而拒绝新的请求"),
        }
        NotForMe => { rank: Minor, text: ("does not accept such a request", "不接受这样的请求") }
    }};
    match note {
        Proposed { decree: Decree::Value(_), .. } => {
            row.phase = Some(Phase::Begins(say!(lang, "asks for votes", "请求投票"), PHASE_2_TINT));
        }
        Learned { decree: Decree::Value(_), .. } => row.phase = Some(Phase::Ends),
        _ => {}
    }
    row
}

/// A decree in a sentence, with its instance if there are several.
#[rustfmt::skip]
fn subject(instance: Instance, decree: Decree, lang: Lang) -> String {
    match decree {
        Decree::Value(_) => value_words(decree, lang),
        Decree::NoOp => say!(lang, "a no-op for instance {instance}", "实例 {instance} 的空操作"),
        Decree::Command { .. } => say!(lang, "command {} for instance {instance}", "实例 {instance} 的命令 {}", brief(decree)),
    }
}
