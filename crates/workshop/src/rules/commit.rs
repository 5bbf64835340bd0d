//! The properties of atomic commit. S1 coordinates, and the other servers are participants.
//!
//! The rules read the servers' announcements: "can_commit" for a vote, and "decided" for a decision. They remember them
//! under the key (transaction, server), or (transaction, 0) where the server does not matter.

use super::{Event, Memory, Rule, Side, Step, Violation};
use crate::json;
use crate::protocol::Op;
use engine::i18n::{Text, text};
use engine::sim::Micros;

const YES: &str = "true";
const NO: &str = "false";
/// The participants have this id and all higher ids of servers. Names count from 1, so this is S2.
const FIRST_PARTICIPANT: u16 = 1;

/// The step's announcements of this type about requested transactions: the event, the transaction, and the boolean
/// `field` as `YES` or `NO`.
fn announcements<'a>(step: &'a Step<'_>, kind: &'static str, field: &str) -> Result<Vec<(Event, i64, &'a str)>, Text> {
    let mut all = Vec::new();
    for (event, fields) in step.announced(kind) {
        let txn = step.whole(event.node, fields, kind, "txn")?;
        match json::field(fields, field) {
            Some(yes_or_no @ (YES | NO)) if step.was_asked(Op::Commit, txn) => all.push((event, txn, yes_or_no)),
            Some(YES | NO) => {}
            _ => {
                return Err(text!(
                    "{0} announced “{kind}” without {field}=True or {field}=False.",
                    "{0} 宣布“{kind}”时没有给出 {field}=True 或 {field}=False。",
                    step.name(event.node)
                ));
            }
        }
    }
    Ok(all)
}

/// The decisions that servers announced in this step, and the one that a client received.
fn decisions<'a>(step: &'a Step<'_>) -> Result<Vec<(Event, i64, &'a str)>, Text> {
    static A_BOOLEAN: Text = Text::new("True or False", " True 或 False");
    let mut all = announcements(step, "decided", "commit")?;
    match step.answered(Op::Commit) {
        Some((ended, yes_or_no @ (YES | NO))) => all.push((ended.event(), ended.ask.value.into(), yes_or_no)),
        Some((ended, other)) => return Err(step.wrong_type_message(ended, other, &A_BOOLEAN)),
        None => {}
    }
    Ok(all)
}

/// A decision as evidence for a violation.
fn decision_side(step: &Step<'_>, event: Event, txn: i64, yes_or_no: &str) -> Side {
    let name = step.name(event.node);
    event.side(match yes_or_no {
        YES => text!("Transaction {txn} is committed for {name}", "事务 {txn} 在 {name} 看来已提交"),
        _ => text!("Transaction {txn} is aborted for {name}", "事务 {txn} 在 {name} 看来已中止"),
    })
}

/// Remembers each node's first answer from `can_commit`.
fn keep_votes(votes: &mut Memory, step: &Step<'_>) -> Result<(), Text> {
    for (event, txn, yes_or_no) in announcements(step, "can_commit", "yes")? {
        votes.entry((txn, event.node.0)).or_insert_with(|| step.keep(event, yes_or_no));
    }
    Ok(())
}

pub(crate) static DECIDE_ALIKE: Rule = Rule {
    id: "decide-alike",
    name: Text::new("All decide alike", "决定一致"),
    headline: Text::new("The decisions differ", "决定不一致"),
    claim: Text::new("No transaction is both committed and aborted.", "任何事务都不会既提交又中止。"),
    judge: |decided, step| {
        for (event, txn, yes_or_no) in decisions(step)? {
            let first = decided.entry((txn, 0)).or_insert_with(|| step.keep(event, yes_or_no));
            if first.text != yes_or_no {
                let (one, other) =
                    if yes_or_no == YES { (event.node, first.event.node) } else { (first.event.node, event.node) };
                let why = text!(
                    "Transaction {txn} is committed for {0}, and aborted for {1}.",
                    "事务 {txn} 在 {0} 看来已提交，在 {1} 看来却已中止。",
                    step.name(one),
                    step.name(other)
                );
                let sides = [(first.event, &*first.text), (event, yes_or_no)];
                let sides = sides.map(|(event, yes_or_no)| decision_side(step, event, txn, yes_or_no));
                return Err(Violation::between(why, sides));
            }
        }
        Ok(())
    },
};

pub(crate) static EVERY_YES: Rule = Rule {
    id: "every-yes",
    name: Text::new("Commit needs every yes", "全部同意才能提交"),
    headline: Text::new("A decision ignored the votes", "决定与投票不符"),
    claim: Text::new(
        "A commit needs a yes from every participant. An abort needs a no, or a fault.",
        "提交需要每个参与者都同意。中止需要有人拒绝，或者发生过故障。",
    ),
    judge: |votes, step| {
        keep_votes(votes, step)?;
        for (event, txn, yes_or_no) in decisions(step)? {
            let vote = |id: u16| votes.get(&(txn, id)).map(|kept| &*kept.text);
            let mut participants = FIRST_PARTICIPANT..step.world.protocol().assignment.servers;
            let name = step.name(event.node);
            if yes_or_no == YES
                && let Some(other) = participants.find(|id| vote(*id) != Some(YES))
            {
                let why = text!(
                    "Transaction {txn} is committed for {name}, without a yes from can_commit at S{0}.",
                    "事务 {txn} 在 {name} 看来已提交，但 S{0} 的 can_commit 没有同意。",
                    other + 1
                );
                let said_no = text!("can_commit says no at S{0}", "S{0} 的 can_commit 表示拒绝", other + 1);
                let no = votes.get(&(txn, other)).map(|kept| kept.event.side(said_no));
                let decision = decision_side(step, event, txn, yes_or_no);
                return Err(Violation::between(why, no.into_iter().chain([decision])));
            }
            let has_never_failed = step.healthy_since == Some(Micros::ZERO);
            if yes_or_no == NO && has_never_failed && participants.all(|id| vote(id) != Some(NO)) {
                return Err(text!(
                    "Transaction {txn} is aborted for {name}, although nothing failed and no participant said no.",
                    "事务 {txn} 在 {name} 看来已中止，但既没有故障，也没有参与者拒绝。"
                )
                .into());
            }
        }
        Ok(())
    },
};

pub(crate) static ALL_DECIDE: Rule = Rule {
    id: "all-decide",
    name: Text::new("All decide", "最终都有决定"),
    headline: Text::new("A participant never decided", "参与者始终没有决定"),
    claim: Text::new(
        "A participant that said yes has decided 3 s after faults have ended.",
        "故障结束 3 秒后，表示过同意的参与者都已作出决定。",
    ),
    judge: |waiting, step| {
        keep_votes(waiting, step)?;
        for (event, txn, _) in announcements(step, "decided", "commit")? {
            // A decision overwrites the server's vote, so every remaining `YES` is still undecided.
            waiting.insert((txn, event.node.0), step.keep(event, ""));
        }
        let is_late = |at| step.deadline(at).is_some_and(|at| step.world.now() > at);
        match waiting.iter().find(|(_, kept)| kept.text == YES && is_late(kept.at)) {
            Some(((txn, _), kept)) => Err(text!(
                "{0} said yes to transaction {txn}, and has not announced “decided” for it after 3 s on a healthy network.",
                "{0} 同意了事务 {txn}，但网络正常 3 秒后仍未为它宣布“decided”。",
                step.name(kept.event.node)
            )
            .into()),
            None => Ok(()),
        }
    },
};
