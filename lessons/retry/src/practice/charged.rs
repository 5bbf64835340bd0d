//! `retry/charged`: what a client can know about its payment. Its runs have no backup, and no duplicated messages.

use super::{KEY_MAX, key_field};
use crate::protocol::policy::idempotency::Key;
use crate::protocol::{self, FIRST_CLIENT, Message, Note, Request, Retry, Timer};
use crate::view::tints;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Record, What};
use practice::{
    Answer, CANNOT_TELL, Case, Explanation, Field, Form, Kind, NO, Outcome, Prompt, Value, View, WrongRule, YES,
};
use serde::Serialize;

#[derive(Serialize)]
pub struct Charged {
    claim: Claim,
    key: u64,
    /// What has come back for each attempt, including the reply that arrives now.
    replies: Vec<Heard>,
    /// The attempt that is answered or times out now, from one.
    attempt: usize,
}

/// The statement about the payment that the learner must judge: true, false, or unknown to the client.
#[derive(Copy, Clone, Serialize)]
#[serde(rename_all = "kebab-case")]
enum Claim {
    Charged,
    ChargedTwice,
    FirstArrived,
}

#[derive(Copy, Clone, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Heard {
    Nothing,
    Busy,
    Paid,
}

impl Kind for Charged {
    type P = Retry;
    const ID: &str = "charged";
    const TITLE: &Text = &Text::new("Knowing whether a payment was charged", "判断是否已经扣款");
    const FORM: Form = Form::Know;
    const SECTION: &str = "explain.exactly-once";
    const VARIATIONS: u8 = 3;
    const CASES: &[Case] = &[
        Case::new("silence", "No reply has come", "没有收到任何回复").answered(CANNOT_TELL),
        Case::new("reply", "What a reply proves", "回复能证明什么").answered(YES),
        Case::new("all-refused", "Every attempt was refused", "每次尝试都被拒绝").answered(NO),
        Case::new("one-key", "Several attempts with one key", "多次尝试带着同一个键").answered(NO),
        Case::new("some-refused", "One attempt is refused, another unanswered", "一次尝试被拒，另一次没有回复")
            .answered(CANNOT_TELL),
        Case::new("later-reply", "Only a later attempt is answered", "只有后来的尝试得到回复").answered(CANNOT_TELL),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A receipt proves that the payment was charged. A refusal proves that this attempt arrived and charged nothing, but says nothing of the others. Silence proves nothing, since the request or its reply may be lost. However many attempts arrive, one key is charged at most once.",
            "收据证明已经扣款；拒绝证明这一次尝试已到达且没有扣款，但与其他尝试无关；没有回复则什么也证明不了，因为丢失的可能是请求，也可能是回复。无论多少次尝试到达，同一个键最多扣款一次。",
        )
    }

    fn given(view: &View<'_, Retry>) -> Option<Self> {
        let client = view.node.filter(|_| view.me == FIRST_CLIENT)?.client()?;
        let arriving = view.message().map(|(_, message)| message);
        let (key, answered) = match (view.timer(), arriving) {
            (Some(Timer::Attempt(sequence)), _) => (*sequence, None),
            (_, Some(Message::Answer { id, attempt, .. })) => (id.sequence, Some(*attempt)),
            _ => return None,
        };
        let op = client.ops.iter().find(|op| op.sequence == key && op.request != Request::Quote)?;
        let mut replies = vec![Heard::Nothing; op.attempts as usize];
        for message in view.received().map(|(.., message)| message).chain(arriving) {
            let Message::Answer { id, attempt, answer } = message else { continue };
            if id.sequence == key {
                let is_paid = matches!(answer, protocol::Answer::Paid { .. });
                replies[*attempt as usize - 1] = if is_paid { Heard::Paid } else { Heard::Busy };
            }
        }
        // One step yields up to three questions. The last two are asked only if several attempts are involved.
        let claim = match view.variation {
            0 => Claim::Charged,
            1 if replies.iter().filter(|it| **it != Heard::Busy).count() > 1 => Claim::ChargedTwice,
            2 if replies.len() > 1 && replies.contains(&Heard::Paid) => Claim::FirstArrived,
            _ => return None,
        };
        let attempt = answered.unwrap_or(op.attempts) as usize;
        (key <= KEY_MAX).then_some(Self { claim, key, replies, attempt })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Self { key, attempt, .. } = *self;
        let situation = match self.replies[attempt - 1] {
            Heard::Nothing => {
                say!(lang, "Attempt {attempt} of a payment times out.", "一笔付款的第 {attempt} 次尝试超时了。")
            }
            Heard::Busy => say!(
                lang,
                "The service has refused attempt {attempt} of a payment.",
                "服务拒绝了一笔付款的第 {attempt} 次尝试。"
            ),
            Heard::Paid => say!(
                lang,
                "A receipt arrives for attempt {attempt} of a payment.",
                "一笔付款的第 {attempt} 次尝试得到了收据。"
            ),
        };
        let claim = match self.claim {
            Claim::Charged => lang.pick("Has this payment been charged?", "这笔付款已经扣款了吗？"),
            Claim::ChargedTwice => {
                lang.pick("Has this payment been charged more than once?", "这笔付款被重复扣款了吗？")
            }
            Claim::FirstArrived => lang.pick("Has attempt 1 reached the service?", "第 1 次尝试到达服务了吗？"),
        };
        let question = say!(
            lang,
            "This payment is your request {key}. All its attempts carry key {key}, which never expires. The service stores a key together with its charge. Messages can be lost or late, but not duplicated. {claim}",
            "这笔付款是你的请求 {key}，每次尝试都带着键 {key}，键不会过期。服务在扣款的同时存下键。消息可能丢失或迟到，但不会被复制。{claim}"
        );
        let mut prompt =
            Prompt::new(situation, question).role(lang.pick("client", "客户端")).state(key_field(self.key, lang));
        for (heard, number) in self.replies.iter().zip(1_usize..) {
            let value = match heard {
                Heard::Nothing => Value::words(lang.pick("no reply", "没有回复")),
                Heard::Busy => Value::chip(lang.pick("too busy", "太忙"), tints::REFUSED),
                Heard::Paid => Value::chip(lang.pick("receipt", "收据"), tints::SERVICE),
            };
            prompt = prompt.state(Field::new(
                &number.to_string(),
                &say!(lang, "attempt {number}", "第 {number} 次尝试"),
                [value],
            ));
        }
        prompt.claim(lang)
    }

    fn answer(&self, outcome: &Outcome<'_, Retry>) -> Option<Answer> {
        let payment = Key { client: outcome.me, sequence: self.key };
        Some(Answer::truth(match self.claim {
            Claim::Charged => charges(outcome.trace, payment) > 0,
            Claim::ChargedTwice => charges(outcome.trace, payment) > 1,
            Claim::FirstArrived => has_first_arrived(outcome.trace, payment),
        }))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let by_latest = match (self.claim, self.replies[self.attempt - 1]) {
            (Claim::ChargedTwice, _) | (Claim::Charged, Heard::Busy) => NO,
            (_, Heard::Nothing) => CANNOT_TELL,
            _ => YES,
        };
        vec![WrongRule::new("the latest reply speaks for all attempts", by_latest)]
    }

    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        let Self { key, attempt, .. } = *self;
        let first_attempt_with = |heard: Heard| self.replies.iter().position(|it| *it == heard).map(|index| index + 1);
        // An explanation that outlines the reply to the attempt with this number.
        let because =
            |case, number: usize, reason| Explanation::new(case, reason).outline_value(&number.to_string(), 0);
        match (self.claim, first_attempt_with(Heard::Nothing), first_attempt_with(Heard::Busy)) {
            (Claim::ChargedTwice, ..) => {
                let reason = say!(
                    lang,
                    "Several attempts may have arrived, but all carry key {key}. The service stores the key together with the first charge, and after that only repeats the receipt.",
                    "也许有多次尝试到达，但它们都带着键 {key}。服务在第一次扣款的同时存下这个键，此后只会重发收据。"
                );
                Explanation::new("one-key", reason).outline(&["key"])
            }
            (Claim::FirstArrived, Some(1), _) => because(
                "later-reply",
                1,
                say!(
                    lang,
                    "Attempt 1 may not have arrived, or only its reply may be missing. The receipt for attempt {attempt} does not say which, because a repeated receipt looks just like a new one.",
                    "第 1 次尝试可能没有到达，也可能只是回复没到。第 {attempt} 次尝试的收据分不清这两种情况，因为重发的收据和新收据一模一样。"
                ),
            ),
            (Claim::FirstArrived, ..) => because(
                "reply",
                1,
                say!(
                    lang,
                    "The service has replied to attempt 1, so that attempt reached it. Any reply proves this, even a refusal or a late one.",
                    "服务回复了第 1 次尝试，可见它已经到达。任何回复都能证明这一点，哪怕是拒绝或迟到的回复。"
                ),
            ),
            _ if self.replies.contains(&Heard::Paid) => because(
                "reply",
                attempt,
                say!(
                    lang,
                    "The service sends a receipt only after it has stored the charge. So the receipt for attempt {attempt} is proof, whatever else has happened.",
                    "服务先存下扣款记录，然后才发出收据。所以不论还发生过什么，第 {attempt} 次尝试的收据都足以证明已经扣款。"
                ),
            ),
            (_, None, _) => because(
                "all-refused",
                attempt,
                say!(
                    lang,
                    "The service has refused every attempt that you sent, and a refused attempt charges nothing. None is unanswered, so none can have taken effect without your knowledge.",
                    "你发出的每次尝试都被服务拒绝，而被拒的尝试不会扣款。每次尝试都有回复，所以不可能有哪一次在你不知情时生效。"
                ),
            ),
            (_, Some(silent), Some(refused)) => because(
                "some-refused",
                silent,
                say!(
                    lang,
                    "“Too busy” says only that attempt {refused} charged nothing. Attempt {silent} has no reply: the service may not have carried it out, or only the receipt may be missing.",
                    "“太忙”只说明第 {refused} 次尝试没有扣款。第 {silent} 次尝试没有回复：可能服务没有执行它，也可能只是收据没到。"
                ),
            ),
            (_, Some(_), None) => because(
                "silence",
                attempt,
                say!(
                    lang,
                    "A timeout says only that no reply has come. The service may have done nothing, or it may have charged and its reply is lost or late. That is why a retry needs a key.",
                    "超时只说明没有收到回复。服务可能什么也没做，也可能已经扣款，只是回复丢失或迟到了。正因如此，重试才需要幂等键。"
                ),
            ),
        }
    }

    fn truth(&self, outcome: &Outcome<'_, Retry>, lang: Lang) -> String {
        let key = self.key;
        let payment = Key { client: outcome.me, sequence: key };
        match self.claim {
            Claim::FirstArrived if has_first_arrived(outcome.trace, payment) => {
                say!(
                    lang,
                    "Attempt 1 of request {key} has reached the service.",
                    "请求 {key} 的第 1 次尝试已到达服务。"
                )
            }
            Claim::FirstArrived => say!(
                lang,
                "Attempt 1 of request {key} has not reached the service.",
                "请求 {key} 的第 1 次尝试没有到达服务。"
            ),
            _ if charges(outcome.trace, payment) == 0 => {
                say!(lang, "The service has not charged for request {key}.", "服务没有为请求 {key} 扣款。")
            }
            _ => say!(lang, "The service has charged for request {key} once.", "服务已为请求 {key} 扣款一次。"),
        }
    }
}

fn charges(trace: &[Record<Retry>], payment: Key) -> usize {
    trace
        .iter()
        .filter(|it| matches!(it.what, What::Noted { note: Note::Charged { id, .. }, .. } if id == payment))
        .count()
}

fn has_first_arrived(trace: &[Record<Retry>], payment: Key) -> bool {
    let is_first =
        |message: &Message| matches!(message, Message::Call(call) if call.id == payment && call.attempt == 1);
    // The cause of a delivery is the record of its sending.
    let mut delivered_sends =
        trace.iter().filter(|it| matches!(it.what, What::Delivered { .. })).filter_map(|it| it.cause);
    delivered_sends.any(|send| matches!(&trace[send.0 as usize].what, What::Sent { payload, .. } if is_first(payload)))
}
