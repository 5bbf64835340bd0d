//! The spans of the waterfall diagram, as in distributed tracing: a user's request is a root span, and its attempts are
//! the child spans (parts).

use super::RetryLesson;
use super::view::tints;
use super::words::answer as describe_answer;
use crate::protocol::{Answer, BACKUP, Call, Message, Note, Reply, Retry, SERVICE};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Record, What};
use kit::session::{SpanEnd, SpanKey, Spans, Wording};

/// The part number of the call to the backup. An attempt's part number is its attempt number.
const BY_BACKUP: u32 = u32::MAX;

/// Reads a record for the spans that it begins and ends.
pub fn read(record: &Record<Retry>, message: Option<&Message>, lang: Lang, spans: &mut Spans) {
    match (&record.what, message) {
        (What::Invoked { node, op, request }, _) => {
            let label = RetryLesson::request(request, lang);
            let key = SpanKey::whole(*node, *op);
            spans.begin(key, *node, format!("{label} #{op}"), tints::REQUEST);
        }
        (What::Sent { from, to, .. }, Some(Message::Call(call))) if *from == call.id.client => {
            begin_call(call, *to, lang, spans);
        }
        (What::Delivered { from, .. }, Some(Message::Answer { id, attempt, answer })) => {
            let part = if *from == BACKUP { BY_BACKUP } else { *attempt };
            let result = describe_answer(answer, lang);
            let key = SpanKey::whole(id.client, id.sequence).part(part);
            spans.end(
                key,
                match answer {
                    Answer::Busy { .. } => SpanEnd::failed(result),
                    _ => SpanEnd::done(result),
                },
            );
        }
        (What::Noted { node, note: Note::TimedOut { sequence, .. } }, _) => {
            // A timeout ends both the attempt and its hedge.
            let late = say!(lang, "no answer in time", "超时，没有答复");
            spans.end_parts(SpanKey::whole(*node, *sequence), &SpanEnd::failed(late));
        }
        (What::Replied { node, op, reply }, _) => end_trace(*node, *op, *reply, lang, spans),
        (What::Input { .. } | What::Spoiled { .. }, _) => {
            if let Some(node) = record.crashed() {
                let crashed = say!(lang, "the client crashed", "客户端崩溃");
                spans.end_all_of(node, &SpanEnd::failed(crashed));
            }
        }
        _ => {}
    }
}

fn begin_call(call: &Call, to: NodeId, lang: Lang, spans: &mut Spans) {
    let whole = SpanKey::whole(call.id.client, call.id.sequence);
    let number = call.attempt;
    let (part, label, tint) = match (to, number) {
        (SERVICE, 1) => (1, None, tints::REQUEST),
        (SERVICE, _) => (number, None, tints::RETRY),
        _ => {
            let label = say!(lang, "asks the backup", "改用备用路径");
            (BY_BACKUP, Some(label), tints::BACKUP)
        }
    };
    let label = label.unwrap_or_else(|| say!(lang, "attempt {number}", "第 {number} 次尝试"));
    spans.begin(whole.part(part), call.id.client, label, tint);
}

/// The user gets the outcome; any work still in progress for them is no longer needed.
fn end_trace(node: NodeId, op: u64, reply: Option<Reply>, lang: Lang, spans: &mut Spans) {
    let whole = SpanKey::whole(node, op);
    let failed = reply.is_none_or(|reply| matches!(reply, Reply::Failed { .. }));
    let result = reply.map_or_else(String::new, |reply| RetryLesson::reply(&reply, lang));
    let rest = match failed {
        true => say!(lang, "given up", "已放弃"),
        false => say!(lang, "no longer needed", "不再需要"),
    };
    let end = |words| SpanEnd { failed, words };
    spans.end_parts(whole, &end(rest));
    spans.end(whole, end(result));
}
