//! The longer log loses the election, and is repaired (sections 5.3 and 5.4.1).
//!
//! - Term 1: S1 commits x = 1 at index 1. Cut off with S2, it stores x = 2 and x = 3 at indexes 2 and 3.
//! - Term 2: S3 leads the other side, commits x = 9 at index 2, and crashes. The network heals.
//! - Term 3: S1 stands for election, and is refused: its log is longer, but ends in an older term.
//! - Term 4: S4 wins, and replaces the two uncommitted entries of S1 and S2 with x = 9.
//!
//! A card's `act` is called repeatedly, and each helper returns `None` once its input has had its effect. So a
//! chain of `or_else` is a sequence of inputs. `log_cells` and `Subject::Cells` pin log entries by server and
//! index.

use super::parts::{
    AtIndex, C1, C2, C3, InTerm, Nth, REFUSED, S1, S2, S3, S4, S5, SERVERS, X, all_servers, answer, ask_put, campaign,
    cut_link, down, elected, ensure_healed, ensure_split, first_note, fits_story, fix_delays, follows, has_acked,
    has_role, have_entry, heal, heartbeat, is_quiet, is_served, is_settled, log, log_cells, put, request, server,
    split, time_out, vote,
};
use super::{Card, Script, leads};
use crate::RaftLesson as This;
use crate::protocol::{AppendResult, Index, Message, Note, Raft, Role};
use crate::setup::Story;
use crate::view::term_of;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Micros, NodeId, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{self, Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{NO, Question, YES, crash, everybody_runs, given, is_awake, no_or_yes, track};

pub const SCRIPT: Script = Script::new(
    "repair",
    track!(
        "Repairing a log",
        "修复日志",
        ["story" = "repair", "nodes" = 5, "reads" = "log", "no_op" = "off", "clients" = 3]
    ),
    CARDS,
    questions,
)
.chosen_if(|params| fits_story(params, Story::Repair, CLIENTS_NEEDED))
.demonstration_only()
.gives_away_tasks(&["two-terms", "two-leaders", "lost-entry", "break-log"])
.recommends_tasks(&["break-apply", "build-accept", "build-vote"])
.fallback_pin(all_servers)
.playground(playground);

const CLIENTS_NEEDED: u16 = 3;

const CARDS: &[Card] = &[
    Card::new("repair-start", everybody_runs)
        .pins(|seen| vec![log_cells(seen, &SERVERS, &[1]), seen.nodes(&[C1, C2, C3])]),
    Card::new("repair-equal", |world, _| is_settled(world, AtIndex(1)))
        .act(|world| campaign(world, S1, InTerm(1)).or_else(|| request(world, C1, Nth(1), S1, put(1))))
        .pins(|seen| vec![elected(seen, S1), answer(seen), log_cells(seen, &SERVERS, &[1])]),
    Card::new("repair-minority", |world, _| has_acked(world, S2, AtIndex(3)))
        .act(|world| {
            ensure_split(world, &[&[S1, S2], &[S3, S4, S5]])
                .or_else(|| request(world, C1, Nth(2), S1, put(2)))
                .or_else(|| request(world, C2, Nth(1), S1, put(3)))
        })
        .pins(|seen| vec![cut_link(seen, S2, S5), log_cells(seen, &[S2, S1], &[2, 3]), seen.fact(S1, "commit")]),
    Card::new("repair-majority", |world, _| is_served(world, C3, Nth(1)))
        .act(|world| campaign(world, S3, InTerm(2)).or_else(|| request(world, C3, Nth(1), S3, put(9))))
        .pins(|seen| vec![elected(seen, S3), log_cells(seen, &[S3, S4, S5], &[2]), log_cells(seen, &[S1, S2], &[2])]),
    Card::new("repair-healed", |world, _| term_of(world, S1) == 2 && is_quiet(world))
        .act(|world| crash(world, S3).or_else(|| ensure_healed(world)))
        .pins(|seen| vec![down(seen, S3), refusals(seen, &[S4]), log_cells(seen, &[S4, S5], &[2])]),
    Card::new("repair-refused", |world, _| term_of(world, S1) == 3 && is_quiet(world))
        .act(|world| campaign(world, S1, InTerm(3)))
        .pins(|seen| {
            vec![log_cells(seen, &[S1], &[3]), log_cells(seen, &[S5, S4], &[2]), vote(seen, S4, InTerm(3), REFUSED)]
        })
        .offer_replay(given!["variant" = "no-up-to-date-check"], fate_of_write)
        .compare_outcomes_after(Micros::from_ms(30)),
    Card::new("repair-winner", |world, _| leads(world, S4))
        .act(|world| campaign(world, S4, InTerm(4)))
        .pins(|seen| vec![elected(seen, S4).map(|_| Subject::Cells(vec![(S4, 2)])), log_cells(seen, &[S5], &[3])]),
    Card::new("repair-back", |world, _| has_s4_found_conflict(world))
        .pins(|seen| vec![log_cells(seen, &[S4], &[2]), refusals(seen, &[S1]), log_cells(seen, &[S1, S2], &[2])]),
    Card::new("repair-done", |world, _| have_entry(world, &SERVERS, AtIndex(2), InTerm(2))).pins(|seen| {
        vec![log_cells(seen, &[S1, S2], &[2]), log_cells(seen, &[S2, S1], &[3]), seen.facts(&[C1, C2], "wish")]
    }),
];

// The options of "extra-entry".
const ENTRY_STAYS: usize = 0;
const ENTRY_IS_DELETED: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Raft>> {
    vec![
        Question::<Raft>::new("longer-log")
            .asked_when(|world, _| {
                term_of(world, S1) == 3
                    && has_role(world, S1, Role::Candidate)
                    && have_entry(world, &[S1], AtIndex(3), InTerm(1))
            })
            .options(no_or_yes)
            .answer(|world, _| leads(world, S1).then_some(YES))
            .within(Micros::from_ms(50))
            .otherwise(NO),
        Question::<Raft>::new("extra-entry")
            .asked_when(|world, _| follows(world, S1, S4) && have_entry(world, &[S1], AtIndex(3), InTerm(1)))
            .options(|_| {
                vec![Text::new("it stays in their logs", "留在它们的日志中"), Text::new("it is deleted", "被删除")]
            })
            .answer(|world, _| (!have_entry(world, &[S1], AtIndex(3), InTerm(1))).then_some(ENTRY_IS_DELETED))
            .within(Micros::from_ms(100))
            .otherwise(ENTRY_STAYS),
    ]
}

/// Whether S4 has moved its `next_index` for both S1 and S2 back to the index at which their logs differ from its own.
fn has_s4_found_conflict(world: &World<Raft>) -> bool {
    server(world, S4).is_some_and(|it| it.next_index.starts_with(&[DISPUTED, DISPUTED]))
}

fn refusals(seen: &Seen<'_, Raft>, from: &[NodeId]) -> Option<Subject> {
    seen.messages(|it| match it.payload {
        Message::AppendEntriesReply(reply) => {
            from.contains(&it.from) && !matches!(reply.result, AppendResult::Success { .. })
        }
        _ => false,
    })
}

fn fate_of_write(world: &World<Raft>, lang: Lang) -> String {
    let keeps = |id| world.node(id).is_some() && have_entry(world, &[id], AtIndex(2), InTerm(2));
    if !is_served(world, C3, Nth(1)) {
        say!(lang, "x=9 is not confirmed", "x=9 未获确认")
    } else if SERVERS.into_iter().any(keeps) {
        say!(lang, "the confirmed x=9 survives", "已确认的 x=9 得以保留")
    } else {
        say!(lang, "the confirmed x=9 is lost", "已确认的 x=9 丢失")
    }
}

/// The servers that hold x = 9 at the start, and its index.
const MAJORITY: [NodeId; 3] = [S3, S4, S5];
const DISPUTED: Index = 2;

/// The playground's opening. A message takes 5 ms, and each wait lets the preceding inputs take effect.
const START: &[Move<Raft>] = &[
    WaitMs(1),
    Do(fix_delays),
    Do(|_| time_out(S1)),
    WaitMs(11),
    Do(|_| ask_put(C1, X, 1)),
    WaitMs(21),
    Do(|_| split(&[&[S1, S2, C1, C2], &[S3, S4, S5, C3]])),
    Do(|_| ask_put(C1, X, 2)),
    Do(|_| ask_put(C2, X, 3)),
    Do(|_| time_out(S3)),
    WaitMs(11),
    Do(|_| ask_put(C3, X, 9)),
    WaitMs(86),
];

fn playground() -> Playground<Raft> {
    let restriction = Safeguard::new(
        (Text::new("Voters compare logs", "投票前比较日志"), given!["story" = "repair", "clients" = 3]),
        (Text::new("Voters ignore logs", "投票不看日志"), given!["variant" = "no-up-to-date-check"]),
    );
    let scene = Text::new(
        "Cut off, S1 and S2 stored two unconfirmed writes. The others confirmed x = 9. Voters can compare a candidate's log with their own.",
        "S1 和 S2 被隔离后存下两次未确认的写入，其余服务器则确认了 x = 9。投票者可以比较候选人和自己的日志。",
    );
    // The replies to its heartbeat tell S1 that its term is over.
    let comeback =
        [Do(|world| crash(world, S3)), Do(heal), Do(|_| heartbeat(S1)), WaitMs(11), Do(|_| time_out(S1)), WaitMs(42)];
    let rival = Do(|world| time_out(S4).filter(|_| !is_awake(world, S3)));
    Playground::new(restriction, Micros::from_ms(42), outcome, explain)
        .asks(Text::new("Should the longest log win an election?", "日志最长就该当选吗？"))
        .start(scene, START)
        .suggest(Text::new("Crash S3, reconnect S1", "让 S3 崩溃，恢复 S1 的连接"), &comeback)
        .suggest(Text::new("Let S4 ask for votes", "让 S4 请求投票"), &[rival, WaitMs(42)])
}

fn outcome(played: &Played<Raft>, lang: Lang) -> Outcome {
    let confirmed = log(played.start, S3).get(DISPUTED);
    let held = MAJORITY.map(|id| log(played.world, id).get(DISPUTED));
    if held.iter().all(|it| *it == confirmed) {
        Outcome::new(true, say!(lang, "the confirmed x = 9 survives", "已确认的 x = 9 得以保留"))
    } else if held.iter().any(|it| it.is_some() && *it != confirmed) {
        Outcome::new(false, say!(lang, "the confirmed x = 9 is overwritten", "已确认的 x = 9 被覆盖"))
    } else {
        Outcome::neutral(say!(lang, "a disk has lost x = 9", "有磁盘丢失了 x = 9"))
    }
}

fn explain(played: &Played<Raft>, lang: Lang) -> Vec<Sentence> {
    let vote = played.notes().find_map(|(record, id, note)| {
        let words = match note {
            Note::VoteRefusedOldLog { to: S1, .. } => say!(
                lang,
                "S1 asks for votes. S{id} refuses: S1's log is longer, but ends in an older term.",
                "S1 请求投票，S{id} 拒绝：S1 的日志虽然更长，最后一个条目的任期却更旧。"
            ),
            Note::BecameLeader { .. } if id == S1 => say!(
                lang,
                "S1 asks for votes. Nobody compares logs, so it wins without x = 9.",
                "S1 请求投票。无人比较日志，所以它没有 x = 9 也能当选。"
            ),
            _ => return None,
        };
        Some(Sentence::new(record, id, words))
    });
    let conflict = played.records.iter().find_map(|&record| {
        if let What::Sent { from, to, payload, .. } = &record.what
            && let Message::AppendEntriesReply(reply) = &**payload
            && matches!(reply.result, AppendResult::Conflict { .. })
        {
            let words = say!(
                lang,
                "S{from}'s log differs, so the new leader, S{to}, moves nextIndex back to where their logs part.",
                "S{from} 的日志不匹配，新领导者 S{to} 便把 nextIndex 回退到两份日志的分歧处。"
            );
            return Some(Sentence::new(record, *to, words));
        }
        None
    });
    let deleted = first_note(played, |_, note| matches!(note, Note::Truncated { .. }));
    let deleted = deleted.map(|(record, id)| {
        let words = match MAJORITY.contains(&id) {
            true => say!(
                lang,
                "S{id} copies S1's log over x = 9, a write already confirmed to C3.",
                "S{id} 用 S1 的日志覆盖了 x = 9，而 C3 早已收到这次写入的确认。"
            ),
            false => say!(
                lang,
                "S{id} replaces its two unconfirmed writes with the leader's x = 9.",
                "S{id} 删去两次未确认的写入，换成领导者的 x = 9。"
            ),
        };
        Sentence::new(record, id, words)
    });
    // In the broken run, a second leader may follow S1. The stage then shows that leader, so a sentence must name it.
    let mut leaders = played.notes().filter(|(.., note)| matches!(note, Note::BecameLeader { .. }));
    let successor = leaders.nth(1).filter(|_| deleted.is_some()).map(|(record, id, _)| {
        let words = say!(
            lang,
            "S{id} wins the next election, too late to save x = 9.",
            "S{id} 赢得下一次选举，但已来不及保住 x = 9。"
        );
        Sentence::new(record, id, words)
    });
    [vote, successor.or(conflict), deleted].into_iter().flatten().collect()
}
