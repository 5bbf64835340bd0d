//! `retry/client`: after a failed attempt, a client waits and retries, or stops. Its runs have no jitter or breaker.

use crate::protocol::{self, Budget, Message, Note, Retry, Timer};
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::Serialize;

const STOP: &str = "stop";
/// One token of the budget, in thousandths.
const TOKEN: u32 = 1_000;
/// A retry needs more than this to remain in the budget.
const HALF_BUDGET: u32 = 5 * TOKEN;
/// A retry that starts within this time of the deadline is a borderline case.
const MARGIN_MS: u64 = 100;

#[derive(Serialize)]
pub struct Client {
    attempt: u32,
    attempts_max: u32,
    /// The retry budget in thousandths of a token, before this failure is counted.
    tokens_milli: u32,
    first_wait_ms: u64,
    deadline_in_ms: u64,
    is_refused: bool,
}

impl Kind for Client {
    type P = Retry;
    const ID: &str = "client";
    const TITLE: &Text = &Text::new("Retrying or stopping", "重试还是停止");
    const FORM: Form = Form::Do;
    const CASES: &[Case] = &[
        Case::new("timed-out", "Backoff after a timeout", "超时之后的退避"),
        Case::new("no-attempts", "No attempts are left", "尝试次数用完").answered(STOP),
        Case::new("refused", "Backoff after a refusal", "被拒之后的退避"),
        Case::new("no-budget", "The retry budget is spent", "重试预算用完").answered(STOP),
        Case::new("no-time", "The wait would pass the deadline", "等待会超过截止时间").answered(STOP),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A timeout and a refusal are both failures, and each takes a token. The wait doubles with each retry of a request. Retry only if an attempt is left, more than five tokens remain, and the wait ends before the deadline.",
            "超时和被拒都算失败，各扣一个令牌。同一个请求每重试一次，等待时间就加倍。还有尝试次数、剩余令牌多于五个，且等待能在截止时间之前结束，才重试。",
        )
    }

    fn given(view: &View<'_, Retry>) -> Option<Self> {
        let client = view.node?.client()?;
        let (sequence, is_refused) = match (view.timer(), view.message()) {
            (Some(Timer::Attempt(sequence)), _) => (*sequence, false),
            (_, Some((_, Message::Answer { id, answer: protocol::Answer::Busy { .. }, .. }))) => (id.sequence, true),
            _ => return None,
        };
        let op = client.ops.iter().find(|op| op.sequence == sequence)?;
        let Budget::Tokens(bucket) = &client.budget else { return None };
        let given = Self {
            attempt: op.attempts,
            attempts_max: view.protocol.attempts_max,
            tokens_milli: bucket.tokens_milli(),
            first_wait_ms: view.protocol.backoff.base.as_ms(),
            deadline_in_ms: (op.deadline - view.now).as_ms(),
            is_refused,
        };
        // No question is asked if the retry would start just before the deadline: real clients differ there.
        let is_borderline = (given.wait_ms()..given.wait_ms() + MARGIN_MS).contains(&given.deadline_in_ms);
        // A question tests one limit at a time.
        let limits_reached = [
            given.attempt == given.attempts_max,
            given.wait_ms() > given.deadline_in_ms,
            // This failure is yet to take its token.
            given.tokens_milli <= HALF_BUDGET + TOKEN,
        ];
        let is_mixed = limits_reached.iter().filter(|it| **it).count() > 1;
        (!is_borderline && !is_mixed && given.tokens_milli >= HALF_BUDGET).then_some(given)
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let Self { attempt, attempts_max, first_wait_ms, deadline_in_ms, .. } = *self;
        let situation = match self.is_refused {
            true => say!(
                lang,
                "The service is too busy for attempt {attempt} of a payment.",
                "服务太忙，拒绝了一笔付款的第 {attempt} 次尝试。"
            ),
            false => say!(lang, "Attempt {attempt} of a payment times out.", "一笔付款的第 {attempt} 次尝试超时了。"),
        };
        let question = lang.pick(
            "A request keeps its number through all its attempts. Your waits double, without jitter. This failure will take one token, and a retry needs more than 5 to remain. What do you do?",
            "一个请求无论尝试几次，编号都不变。等待时间逐次加倍，没有抖动。这次失败将扣掉一个令牌，剩余多于 5 个才能重试。你怎么做？",
        );
        let attempts = say!(lang, "{attempt} of {attempts_max}", "{attempt} 次，最多 {attempts_max} 次");
        let budget = say!(lang, "{} tokens", "{} 个令牌", tokens(self.tokens_milli));
        let first_wait = say!(lang, "{first_wait_ms} ms", "{first_wait_ms} 毫秒");
        let deadline = say!(lang, "in {deadline_in_ms} ms", "{deadline_in_ms} 毫秒后");
        let mut prompt = Prompt::new(situation, question)
            .role(lang.pick("client", "客户端"))
            .state(Field::words("attempts", lang.pick("attempts made", "已尝试"), attempts))
            .state(Field::words("wait", lang.pick("first wait", "首次等待"), first_wait))
            .state(Field::words("budget", lang.pick("retry budget", "重试预算"), budget))
            .state(Field::words("deadline", lang.pick("deadline", "截止时间"), deadline));
        for ms in [1, 2, 4].map(|factor| first_wait_ms * factor) {
            prompt = prompt.option(ms, say!(lang, "Retry in {ms} ms", "{ms} 毫秒后重试"));
        }
        prompt.option(STOP, lang.pick("Stop trying", "不再尝试")).ordered()
    }

    fn answer(&self, outcome: &Outcome<'_, Retry>) -> Option<Answer> {
        outcome.notes.iter().find_map(|note| match note {
            Note::WillRetry { wait, .. } => Some(Answer::one(wait.as_ms())),
            Note::StoppedTrying { .. } => Some(Answer::one(STOP)),
            _ => None,
        })
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let wait_ms = self.first_wait_ms << (self.attempt - 1);
        vec![WrongRule::new("retry while attempts are left", wait_ms).only_if(self.attempt < self.attempts_max)]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let Self { attempt, attempts_max, first_wait_ms, deadline_in_ms, .. } = *self;
        let (wait_ms, left) = (self.wait_ms(), tokens(self.tokens_milli - TOKEN));
        let wait = match attempt {
            1 => say!(
                lang,
                "The first wait is not doubled, so it is {wait_ms} ms.",
                "首次等待不加倍，是 {wait_ms} 毫秒。"
            ),
            _ => say!(
                lang,
                "The wait was {first_wait_ms} ms after attempt 1 and doubles each time, so after attempt {attempt} it is {wait_ms} ms.",
                "第 1 次尝试后等待 {first_wait_ms} 毫秒，此后逐次加倍，所以第 {attempt} 次尝试后要等 {wait_ms} 毫秒。"
            ),
        };
        if attempt == attempts_max {
            let reason = say!(
                lang,
                "You may make {attempts_max} attempts, including the first, and this was the last. You stop, however much time or budget remains.",
                "连同第一次在内最多尝试 {attempts_max} 次，这已是最后一次。无论还剩多少时间和预算，都不再尝试。"
            );
            Explanation::new("no-attempts", reason).outline(&["attempts"])
        } else if wait_ms > deadline_in_ms {
            let reason = say!(
                lang,
                "{wait} The deadline is only {deadline_in_ms} ms away, so the retry would come too late. You stop, and do not shorten the wait.",
                "{wait}离截止时间只剩 {deadline_in_ms} 毫秒，重试已来不及。你不会缩短等待，而是停止尝试。"
            );
            Explanation::new("no-time", reason).outline(&["attempts", "wait", "deadline"])
        } else if answer.has(STOP) {
            let reason = say!(
                lang,
                "This failure leaves {left} tokens, and a retry needs more than 5. You stop, although attempts and time remain: after so many failures, retries could keep the service overloaded.",
                "这次失败后只剩 {left} 个令牌，而重试要求多于 5 个。虽然还有次数和时间，也不再尝试：失败已经很多，再重试可能让服务持续过载。"
            );
            Explanation::new("no-budget", reason).outline(&["budget"])
        } else {
            let reason = say!(
                lang,
                "{wait} It ends before the deadline, {left} tokens remain, and you have made only {attempt} of {attempts_max} attempts. So you retry.",
                "{wait}等待结束时还没到截止时间，令牌还剩 {left} 个，{attempts_max} 次尝试也只用了 {attempt} 次，因此重试。"
            );
            Explanation::new(if self.is_refused { "refused" } else { "timed-out" }, reason)
                .outline(&["attempts", "wait"])
        }
    }
}

impl Client {
    /// The wait before a retry. It is computed here, because the explanation needs it even if the client stops.
    fn wait_ms(&self) -> u64 {
        self.first_wait_ms << (self.attempt - 1)
    }
}

/// Thousandths of a token as text, with at most one decimal.
fn tokens(milli: u32) -> String {
    match (milli / TOKEN, milli % TOKEN / 100) {
        (whole, 0) => whole.to_string(),
        (whole, tenths) => format!("{whole}.{tenths}"),
    }
}
