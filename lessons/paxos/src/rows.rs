//! The rows of Paxos's messages and notes.

use crate::protocol::{Ballot, Decree, Instance, Message, Note, Paxos, Vote};
use crate::view::{asked, name, tint, value_tint, value_words};
use crate::words::decree as brief;
use engine::i18n::{Lang, say};
use engine::sim::World;
use kit::register;
use kit::scene::Tint;
use kit::session::{MessageRow, NoteRow, Phase, Wanted};

/// Phase 1, phase 2 and learning are of three kinds, so that they differ at a glance.
pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let chip = |decree: Decree| (value_words(decree, lang), value_tint(decree));
    kit::messages! { wanted, match message {
        Prepare { ballot, from } => Vote Asks "1a" "on_prepare" ("prepare ballot {ballot}", "准备：提案编号 {ballot}"),
            ("1a prepare, ballot {ballot}, from instance {from} on", "1a 准备，编号 {ballot}，自实例 {from} 起");
        Promise { ballot, votes } if votes.is_empty() => Vote Answers "1b" "on_promise"
            ("promise {ballot} · no value", "承诺 {ballot} · 没有值"),
            ("1b promise for ballot {ballot}; accepted nothing", "1b 承诺编号 {ballot}；尚未接受任何值");
        Promise { ballot, votes } => Vote Answers "1b" "on_promise"
            ("promise {ballot} · has", "承诺 {ballot} · 接受过") + {chip(votes[votes.len() - 1].1.decree)},
            {reporting(*ballot, votes[votes.len() - 1], lang)};
        Reject { ballot, promised } => Vote Answers "no" "on_reject" ("no: promised {promised}", "拒绝：已承诺 {promised}"),
            ("refuses ballot {ballot}: {promised} was promised", "拒绝编号 {ballot}：已承诺 {promised}");
        Accept { ballot, instance, decree } => Data Asks "2a" "on_accept" ("accept {ballot}", "请接受 {ballot}") + {chip(*decree)},
            ("2a accept {}, ballot {ballot}, instance {instance}", "2a 请接受 {}，编号 {ballot}，实例 {instance}", brief(*decree));
        Accepted { instance, vote: Vote { ballot, decree } } => Data Answers "2b" "on_accepted"
            ("accepted {ballot}", "已接受 {ballot}") + {chip(*decree)},
            ("2b accepted {}, ballot {ballot}, instance {instance}", "2b 已接受 {}，编号 {ballot}，实例 {instance}", brief(*decree));
        Chosen { decrees } => Control Asks "ok" "learn"
            ("chosen", "已选定") + {chip(decrees.last().map_or(Decree::NoOp, |(_, decree)| *decree))}, {chosen(decrees, lang)};
        Learn { from } => Control Asks "?" "on_learn" ("what is chosen?", "选定了什么？"),
            ("what was chosen from instance {from} on?", "自实例 {from} 起选定了什么？");
        Heartbeat { ballot, through } => Periodic Asks "H" "on_heartbeat" ("heartbeat {ballot}", "心跳 {ballot}"),
            ("heartbeat, ballot {ballot}; known up to instance {through}", "心跳，编号 {ballot}；已知到实例 {through}");
        ClientRequest { sequence, command } => Client Asks "C" "on_client_request" ("do", "请执行") + {chip(asked(*command))},
            {register::asked(*sequence, *command, lang)};
        ClientReply { sequence, reply } => Client Answers "R" "on_reply" ("reply: {}", "答复：{}", register::reply(*reply, lang)),
            {register::answered(*sequence, *reply, lang)};
        Redirect { leader: Some(leader), .. } => Client Answers "→" "on_redirect" ("not the leader", "我不是领导者"),
            ("ask proposer {}", "请找 {} 号提议者", u32::from(leader.0) + 1);
        Redirect { .. } => Client Answers "→" "on_redirect" ("not the leader", "我不是领导者"), ("no leader known", "不知道谁是领导者");
    }}
}

#[rustfmt::skip]
fn reporting(ballot: Ballot, (instance, vote): (Instance, Vote), lang: Lang) -> String {
    say!(lang, "1b promise for ballot {ballot}; accepted {} in ballot {of} (instance {instance})",
        "1b 承诺编号 {ballot}；已接受编号 {of} 的 {}（实例 {instance}）", brief(vote.decree), of = vote.ballot)
}

#[rustfmt::skip]
fn chosen(decrees: &[(Instance, Decree)], lang: Lang) -> String {
    match decrees {
        [(instance, value)] => say!(lang, "chosen in instance {instance}: {}", "实例 {instance} 选定 {}", brief(*value)),
        more => say!(lang, "{} chosen values", "{} 个选定的值", more.len()),
    }
}

/// Only a single value is a [`Decree::Value`]. Its phase 2 is a band of its own, while a leader's band spans many commands.
pub fn note(note: &Note, world: Option<&World<Paxos>>, lang: Lang) -> NoteRow {
    use Note::*;
    let mut row = kit::notes! { world, lang, match note {
        Prepared { ballot } => Minor ("asks the acceptors for promises in ballot {ballot}", "以编号 {ballot} 请求接受者承诺"),
            repeated ("asks for promises in # ballots, the last being {ballot}", "先后以 # 个编号请求承诺，最后一个是 {ballot}"),
            mark Role, begins ("asks for promises", "请求承诺") {Tint(7)};
        Promised { ballot } => Detail ("promises to accept nothing below ballot {ballot}", "承诺不再接受编号小于 {ballot} 的提案");
        Refused { ballot, promised } => Minor
            ("refuses ballot {ballot}, having promised the higher ballot {promised}", "已承诺更高的编号 {promised}，因此拒绝编号 {ballot}");
        // Where ballots are not unique, the other one need not be higher.
        Preempted { ballot, by } => Major ("gives up its ballot {ballot} on hearing of {}ballot {by}", "得知有{}编号 {by}，放弃自己的编号 {ballot}",
            if by > ballot { lang.pick("the higher ", "更高的") } else { lang.pick("a rival's ", "对手的") }),
            mark Role, moment "outbid" "被抢先", ends state;
        TimedOut { ballot } => Minor ("stops waiting for a quorum and gives up ballot {ballot}", "不再等待法定人数的答复，放弃编号 {ballot}"),
            repeated ("gives up # ballots for lack of a quorum, the last being {ballot}", "等不到法定人数，先后放弃 # 个编号，最后一个是 {ballot}"),
            moment "timeout" "超时", ends state;
        BecameLeader { ballot } => Major ("becomes leader with ballot {ballot}", "以编号 {ballot} 成为领导者"),
            mark Role, moment "leads" "成为领导者", begins ("leads", "领导") {tint(*ballot)};
        Proposed { instance, ballot, decree, reported: true } => Major
            ("adopts {} from an acceptor's promise and proposes it in ballot {ballot}", "沿用承诺中报告的值，以编号 {ballot} 提出{}",
                subject(*instance, *decree, lang)), moment "adopts" "沿用";
        Proposed { instance, ballot, decree, .. } => Minor
            ("proposes {} in ballot {ballot}", "以编号 {ballot} 提出{}", subject(*instance, *decree, lang));
        Accepted { instance, vote } => Minor
            ("accepts {} in ballot {of}", "以编号 {of} 接受{}", subject(*instance, vote.decree, lang), of = vote.ballot);
        Learned { instance, decree } => Major ("learns that {} is chosen", "得知选定了{}", subject(*instance, *decree, lang)),
            mark Commit, moment "learns" "得知";
        DuplicateIgnored { sequence, client } => Minor ("has already applied request {sequence} of {} and does not apply it again",
            "已应用过 {} 的请求 {sequence}，不再重复", name(world.protocol(), *client));
        ClientRetried { sequence, to } => Minor ("has no result for request {sequence} yet and sends it to {}",
            "尚未得到请求 {sequence} 的结果，改试 {}", name(world.protocol(), *to));
        ClientRedirected { sequence, to } => Minor ("is redirected and sends request {sequence} to {}",
            "按指引把请求 {sequence} 改发给 {}", name(world.protocol(), *to));
        ClientGaveUp { sequence } => Detail
            ("gives up on request {sequence} without knowing whether it took effect", "放弃请求 {sequence}，不知道它是否已经生效");
        QueueFull => Minor ("has too many requests waiting and refuses another", "因排队的请求过多而拒绝新的请求");
        NotForMe => Minor ("does not accept such a request", "不接受这样的请求");
    }};
    match note {
        Proposed { decree: Decree::Value(_), .. } => {
            row.phase = Some(Phase::Begins(say!(lang, "asks for votes", "请求投票"), Tint(3)));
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
