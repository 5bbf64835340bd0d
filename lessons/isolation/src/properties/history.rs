//! Which totals an audit may find, by the clients' requests and answers alone.

use crate::protocol::Key::{X, Y};
use crate::protocol::{Answer, Isolation, Request};
use engine::i18n::{Text, text};
use engine::sim::{Record, What};
use kit::answers;

/// x + y at the start.
const OPENING_TOTAL: i64 = 100;

/// An audit includes each deposit and withdrawal that was confirmed before it began, and any other at most once.
pub(super) fn wrong_audit(history: &[Record<Isolation>]) -> Option<Text> {
    let What::Replied { node, op, reply: Some(Answer::Value(total)) } = history.last()?.what else { return None };
    let began = history.iter().rposition(
        |record| matches!(record.what, What::Invoked { node: by, op: number, .. } if (by, number) == (node, op)),
    )?;
    let mut least = OPENING_TOTAL;
    let mut most = OPENING_TOTAL;
    for (index, record) in history.iter().enumerate() {
        let What::Invoked { node, op, request } = record.what else { continue };
        let change = match request {
            Request::Deposit(X | Y, amount) => i64::from(amount),
            Request::Withdraw(X | Y, amount) => -i64::from(amount),
            Request::Audit | Request::Move { from: X | Y, to: X | Y, .. } => continue,
            // Only scripts send single statements, or use z.
            _ => return None,
        };
        let until_audit = &history[index.min(began)..began];
        let answer = answers(until_audit).find(|&(by, number, _)| (by, number) == (node, op));
        let (low, high) = match answer {
            Some((_, _, Some(Answer::Ok))) => (change, change),
            Some((_, _, Some(Answer::Refused))) => continue,
            _ => (change.min(0), change.max(0)),
        };
        least += low;
        most += high;
    }
    if (least..=most).contains(&total) {
        return None;
    }
    Some(text!(
        "An audit found {total}, but the deposits and withdrawals allow only {least} to {most}.",
        "对账的结果是 {total}，但根据各笔存款和取款，总额只能在 {least} 到 {most} 之间。"
    ))
}
