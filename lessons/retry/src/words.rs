//! The wording: messages, timers, requests and notes in words.

use super::RetryLesson;
use super::view::{call_label, name, tints};
use crate::protocol::policy::idempotency::Key;
use crate::protocol::{
    Answer, BACKUP, Call, Message, Note, OPERATOR, Outcome, Reply, Request, Retry, SERVICE, Stage, Timer, Why,
};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::phrases;
use kit::session::{Handled, MessageRow, NoteRow, Wanted, Wording};

/// The row of a message. A call bears the number of its attempt, which is 0 if it goes straight to the backup.
pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    let lang = wanted.lang();
    let full = || describe(message, lang);
    kit::messages! { wanted, match message {
        Message::Call(call) if call.attempt <= 1 => {
            kind: Client, exchange: Asks, letters: "1", handler: "on_call",
            label: {call_label(call, lang)},
            description: {full()},
        }
        Message::Call(call) if call.attempt == 2 => {
            kind: Client, exchange: Asks, letters: "2", handler: "on_call",
            label: {call_label(call, lang)},
            description: {full()},
        }
        Message::Call(call) if call.attempt == 3 => {
            kind: Client, exchange: Asks, letters: "3", handler: "on_call",
            label: {call_label(call, lang)},
            description: {full()},
        }
        Message::Call(call) if call.attempt == 4 => {
            kind: Client, exchange: Asks, letters: "4", handler: "on_call",
            label: {call_label(call, lang)},
            description: {full()},
        }
        Message::Call(call) => {
            kind: Client, exchange: Asks, letters: "5+", handler: "on_call",
            label: {call_label(call, lang)},
            description: {full()},
        }
        Message::Answer { answer: Answer::Paid { receipt }, .. } => {
            kind: Client, exchange: Answers, letters: "ok", handler: "client::on_answer",
            label: ("paid · receipt {receipt}", "已扣款 · 收据 {receipt}"),
            description: {full()},
        }
        Message::Answer { answer: Answer::Price { price }, .. } => {
            kind: Client, exchange: Answers, letters: "p", handler: "client::on_answer",
            label: ("price {price}", "价格 {price}"),
            description: {full()},
        }
        Message::Answer { answer: Answer::Queued, .. } => {
            kind: Data, exchange: Answers, letters: "Q", handler: "client::on_answer",
            label: ("accepted", "已受理"),
            description: {full()},
        }
        Message::Answer { answer: Answer::Busy { .. }, .. } => {
            kind: Client, exchange: Answers, letters: "no", handler: "client::on_answer",
            label: ("too busy", "太忙"),
            description: {full()},
        }
        Message::Report { .. } => {
            kind: Control, exchange: Asks, letters: "!", handler: "on_report",
            label: ("failure report", "上报故障"),
            description: {full()},
        }
        Message::Recorded { .. } => {
            kind: Control, exchange: Answers, letters: "ok", handler: "client::on_client_message",
            label: ("logged", "已记录"),
            description: {full()},
        }
    }}
}

/// A message's full description, for the trace.
fn describe(message: &Message, lang: Lang) -> String {
    let key = |Call { id, key, .. }: &Call| match key {
        Some(_) => say!(lang, "key {}-{}", "键 {}-{}", name(id.client), id.sequence),
        None => say!(lang, "no key", "没有键"),
    };
    phrases! { lang, match message {
        Message::Call(call) =>
            say("{}, attempt {}, {}", "{}，第 {} 次尝试，{}",
                RetryLesson::request(&call.request, lang), call.attempt, key(call)),
        Message::Answer { id, attempt, answer: said } =>
            say("reply to request {}, attempt {attempt}: {}", "对请求 {} 第 {attempt} 次尝试的回复：{}",
                id.sequence, answer(said, lang)),
        Message::Report { id, outcome: end } =>
            say("report on request {}: {}", "上报请求 {}：{}", id.sequence, outcome(*end, lang)),
        Message::Recorded { id } => say("request {} is in the log", "请求 {} 已记入日志", id.sequence),
    } }
}

/// The row of a note. Waiting gets no band in the history strip, because no note marks its end. A double charge is not
/// marked here either: the property `charged-once` reports it.
pub fn note(note: &Note, world: Option<&World<Retry>>, lang: Lang) -> NoteRow {
    let name_of = |id: &Key| {
        let (whose, n) = (name(id.client), id.sequence);
        say!(lang, "request {n} of {whose}", "{whose} 的请求 {n}")
    };
    kit::notes! { world, lang, match note {
        Note::TimedOut { sequence: n, attempt } => {
            rank: Minor,
            text: (
                "times out waiting for a reply to attempt {attempt} of request {n}",
                "等待请求 {n} 第 {attempt} 次尝试的回复时超时",
            ),
            text_if_repeated: ("times out # times waiting for a reply", "等待回复时超时了 # 次"),
            history_label: ("timeout", "超时"),
        }
        Note::WillRetry { sequence: n, attempt, wait } => {
            rank: Minor,
            text: (
                "plans attempt {attempt} of request {n} after a wait of {} ms",
                "准备在 {} 毫秒后对请求 {n} 作第 {attempt} 次尝试",
                wait.as_ms(),
            ),
            text_if_repeated: ("plans another attempt # times", "先后 # 次准备重试"),
        }
        Note::StoppedTrying { sequence: n, why: Why::Attempts } => {
            rank: Minor,
            text: (
                "has no attempts left for request {n}, and stops calling the service for it",
                "用完了请求 {n} 的尝试次数，不再为它调用服务",
            ),
        }
        Note::StoppedTrying { sequence: n, why: Why::Budget } => {
            rank: Minor,
            text: ("has spent its retry budget, and does not retry request {n}", "用完了重试预算，不再重试请求 {n}"),
        }
        Note::StoppedTrying { sequence: n, why: Why::Breaker } => {
            rank: Minor,
            text: (
                "is stopped by its circuit breaker from sending request {n} to the service",
                "被自己的断路器拦住，不向服务发送请求 {n}",
            ),
        }
        Note::StoppedTrying { sequence: n, why: Why::Deadline } => {
            rank: Minor,
            text: ("has no time left to retry request {n} before its deadline", "来不及在截止时间之前重试请求 {n}"),
        }
        Note::ReportedFailure { sequence: n, .. } => {
            rank: Detail, text: ("reports request {n} as failed", "报告请求 {n} 失败"),
        }
        Note::TurnedAway { sequence: n } => {
            rank: Detail, text: ("gets the reply “too busy” to request {n}", "收到对请求 {n} 的回复“太忙”"),
        }
        Note::Hedged { sequence: n } => {
            rank: Minor,
            text: ("sends another copy of request {n} while it still waits", "一边等待，一边再发出一份请求 {n}"),
        }
        Note::AskedBackup { sequence: n } => {
            rank: Minor, text: ("asks the backup to store request {n}", "请备用节点暂存请求 {n}"),
        }
        Note::UsedCache { sequence: n } => {
            rank: Minor, text: ("answers request {n} with the last price that it knows", "用上次的价格答复请求 {n}"),
        }
        Note::Charged { id, amount } => {
            rank: Major, text: ("charges {amount} for {}", "为 {} 扣款 {amount}", name_of(id)),
            timeline_mark: Commit, history_label: ("charged", "扣款"),
        }
        Note::KnownKey { id } => {
            rank: Major,
            text: ("recognises {} by its key, and does not charge again", "凭幂等键认出 {}，不再扣款", name_of(id)),
            history_label: ("key known", "认出了键"),
        }
        Note::Shed { id } => {
            rank: Minor, text: ("has no room in its queue, and turns away {}", "队列已满，拒绝 {}", name_of(id)),
        }
        Note::Kept { id } => {
            rank: Major,
            text: ("stores {}, to pass it on to the service later", "暂存 {}，准备稍后转交给服务", name_of(id)),
            history_label: ("stored", "已暂存"),
        }
        Note::Settled { id } => {
            rank: Minor, text: ("learns that the service has charged {}", "得知服务已为 {} 扣款", name_of(id)),
        }
        Note::Logged { id } => { rank: Detail, text: ("records the report on {}", "记下关于 {} 的上报", name_of(id)) }
        Note::BreakerOpened => {
            rank: Major, text: ("opens its circuit breaker, and stops calling the service", "断开断路器，停止调用服务"),
            timeline_mark: Role,
            history_label: ("breaker opens", "断路器断开"),
            begins_state: ("breaker open", "断路器断开"),
            tint: tints::REFUSED,
        }
        Note::BreakerHalfOpened => {
            rank: Minor, text: ("half-opens its circuit breaker to test the service", "让断路器半开，试探服务"),
            timeline_mark: Role,
            history_label: ("test", "试探"),
            begins_state: ("breaker half-open", "断路器半开"),
            tint: tints::RETRY,
        }
        Note::BreakerClosed => {
            rank: Major, text: ("closes its circuit breaker, and lets calls through again", "闭合断路器，恢复正常调用"),
            timeline_mark: Role, history_label: ("breaker closes", "断路器闭合"), ends_state: true,
        }
        Note::Alerted => {
            rank: Minor, text: ("alerts the operator", "向运维人员告警"),
            timeline_mark: Role, begins_state: ("alert raised", "告警中"), tint: tints::REFUSED,
        }
        Note::AllClear => { rank: Detail, text: ("ends its alert", "解除告警"), ends_state: true }
        Note::NotAClient => {
            rank: Detail, text: ("is not a client, and ignores the request", "不是客户端，不理会这个请求"),
        }
        Note::TooMany => {
            rank: Minor,
            text: ("has too many requests under way, and refuses a new one", "进行中的请求过多，拒绝新的请求"),
        }
    }}
}

impl Wording for RetryLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Attempt(n) => say("timeout of request {n}", "请求超时 {n}"),
            Timer::Backoff(n) => say("backoff of request {n}", "请求退避 {n}"),
            Timer::Hedge(n) => say("hedge of request {n}", "请求对冲 {n}"),
            Timer::Deadline(n) => say("deadline of request {n}", "请求截止 {n}"),
            Timer::Work(n) => say("worker {}", "工作线程 {}", u64::from(*n) + 1),
            Timer::Next => say("next request", "下次请求"),
            Timer::Report => say("report again", "再次上报"),
            Timer::Forward => say("pass on", "转交"),
            Timer::Calm => say("all clear", "解除告警"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Pay { amount } => say("pay {amount}", "支付 {amount}"),
            Request::Quote => say("ask the price", "询价"),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Paid { receipt } => answer(&Answer::Paid { receipt: *receipt }, lang),
            Reply::Accepted => say("accepted, will be charged", "已受理，稍后扣款"),
            Reply::Price { price, cached: false } => say("price {price}", "价格 {price}"),
            Reply::Price { price, cached: true } => say("last known price: {price}", "上次的价格 {price}"),
            Reply::Failed { why, unknown: true } =>
                say("{}; it may have been charged", "{}；可能已扣款", outcome(Outcome::Failed(*why), lang)),
            Reply::Failed { why, unknown: false } =>
                say("{}; the client assumes no charge", "{}；客户端认为未扣款", outcome(Outcome::Failed(*why), lang)),
        } }
    }
    fn serves(reply: &Reply) -> bool {
        matches!(reply, Reply::Paid { .. } | Reply::Price { cached: false, .. })
    }
    fn is_fallback(reply: &Reply) -> bool {
        matches!(reply, Reply::Accepted | Reply::Price { cached: true, .. })
    }
    /// `pay 5`, `quote`.
    fn parse_request(words: &str) -> Option<Request> {
        let words: Vec<&str> = words.split_whitespace().collect();
        match words[..] {
            ["pay", amount] => Some(Request::Pay { amount: amount.parse().ok()? }),
            ["quote"] => Some(Request::Quote),
            _ => None,
        }
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Pay { amount } => format!("pay {amount}"),
            Request::Quote => "quote".to_owned(),
        }
    }
    fn handler(_: &World<Retry>, node: NodeId, handled: Handled<'_, Retry>) -> &'static str {
        match handled {
            Handled::Boot => match node {
                SERVICE => "boot_service",
                BACKUP => "boot_backup",
                OPERATOR => "boot",
                _ => "boot_client",
            },
            Handled::Message(Message::Call(_)) if node == BACKUP => "on_call_for_backup",
            Handled::Message(Message::Answer { .. }) if node == BACKUP => "on_answer_for_backup",
            Handled::Message(other) => message(other, Wanted::Style).handler,
            Handled::Timer(timer) => match timer {
                Timer::Attempt(_) => "client::on_failed_attempt",
                Timer::Backoff(_) => "client::attempt",
                Timer::Hedge(_) => "client::hedge",
                Timer::Deadline(_) => "client::on_deadline",
                Timer::Next => "client::on_next",
                Timer::Report => "client::report",
                Timer::Work(_) => "on_work_done",
                Timer::Forward => "on_forward",
                Timer::Calm => "on_calm",
            },
            Handled::Request(_) => match node {
                SERVICE | BACKUP | OPERATOR => "on_request",
                _ => "client::begin",
            },
        }
    }
}

/// Describes the answer to a call.
pub fn answer(answer: &Answer, lang: Lang) -> String {
    phrases! { lang, match answer {
        Answer::Paid { receipt } => say("charged, receipt {receipt}", "已扣款，收据 {receipt}"),
        Answer::Price { price } => say("price {price}", "价格 {price}"),
        Answer::Queued => say("stored, will be charged", "已保存，稍后扣款"),
        Answer::Busy { retry_after: None } => say("too busy", "太忙"),
        Answer::Busy { retry_after: Some(value) } => say("too busy, Retry-After: {value}", "太忙，Retry-After: {value}"),
    } }
}

/// How a request came out that the service did not answer.
pub fn outcome(outcome: Outcome, lang: Lang) -> String {
    phrases! { lang, match outcome {
        Outcome::Backup => say("stored by the backup", "由备用节点保存"),
        Outcome::Cached => say("answered from the cache", "由缓存回答"),
        Outcome::Failed(ended) => say("failed: {}", "失败：{}", why(ended, lang)),
    } }
}

fn why(why: Why, lang: Lang) -> String {
    phrases! { lang, match why {
        Why::Attempts => say("no attempts left", "尝试次数用完"),
        Why::Budget => say("the retry budget is spent", "重试预算用完"),
        Why::Breaker => say("the breaker is open", "断路器断开"),
        Why::Deadline => say("no time left before the deadline", "截止时间之前已来不及"),
    } }
}

/// Describes the stage that a request has reached.
pub fn stage(stage: Stage, lang: Lang) -> String {
    phrases! { lang, match stage {
        Stage::Calling => say("waits for a reply", "等待回复"),
        Stage::Waiting => say("waits to retry", "等待重试"),
        Stage::AtBackup(_) => say("at the backup", "已转备用"),
    } }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn requests_are_read_as_they_are_written() {
        let parse = RetryLesson::parse_request;
        assert_eq!(parse(" pay  5 "), Some(Request::Pay { amount: 5 }));
        assert_eq!(parse("quote"), Some(Request::Quote));
        for words in ["pay 17", "quote"] {
            let printed = parse(words).map(|request| RetryLesson::print_request(&request));
            assert_eq!(printed.as_deref(), Some(words));
        }
        for wrong in ["", "pay", "pay x", "pay -1", "pay 99999999999", "quote 1"] {
            assert_eq!(parse(wrong), None, "{wrong}");
        }
    }
}
