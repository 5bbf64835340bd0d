//! The wording of messages, notes and requests.

use crate::IsolationLesson;
use crate::bank::World;
use crate::protocol::{Answer, Call, DB, Isolation, Key, Message, Note, Request, Statement, Timer};
use core::fmt;
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::phrases;
use kit::scene::{Capsule, Tint};
use kit::session::{Handled, MessageRow, NoteRow, Returned, Wanted, Wording};

impl fmt::Display for Key {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(["x", "y", "z"][*self as usize])
    }
}

pub fn tint(key: Key) -> Tint {
    [Tint(1), Tint(2), Tint(4)][key as usize]
}

pub fn name(id: NodeId) -> String {
    if id == DB { "DB".to_owned() } else { format!("C{}", id.0) }
}

pub fn names(ids: impl IntoIterator<Item = NodeId>) -> String {
    Vec::from_iter(ids.into_iter().map(name)).join(" ")
}

pub fn statement(statement: Statement, lang: Lang) -> String {
    phrases! { lang, match statement {
        Statement::Get(key) => say("get {key}", "读 {key}"),
        Statement::Put(key, value) => say("put {key}={value}", "写 {key}={value}"),
        Statement::Add(key, amount) => say("add {key} {amount:+}", "{key} {amount:+}"),
        Statement::Commit => say("commit", "提交"),
        Statement::Abort => say("abort", "中止"),
    } }
}

pub fn answer(answer: Answer, lang: Lang) -> String {
    phrases! { lang, match answer {
        Answer::Ok => say("ok", "成功"),
        Answer::Value(value) => value.to_string(),
        Answer::Refused => say("refused", "已拒绝"),
        Answer::Conflict => say("conflict", "冲突"),
        Answer::Deadlock => say("deadlock", "死锁"),
        Answer::Aborted => say("aborted", "已中止"),
    } }
}

fn numbered(Call { transaction, step }: Call, words: String, lang: Lang) -> String {
    say!(lang, "{words} (transaction {transaction}, step {step})", "{words}（事务 {transaction}，第 {step} 步）")
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    let lang = wanted.lang();
    kit::messages! { wanted, match message {
        Message::Do(call, it) => {
            kind: Client, exchange: Asks, letters: "S", handler: "on_do",
            label: {Capsule::new(statement(*it, lang))},
            description: ("{}", "{}", numbered(*call, statement(*it, lang), lang)),
        }
        Message::Done(call, it) if it.is_failure() => {
            kind: Control, exchange: Answers, letters: "X", handler: "on_done",
            label: {Capsule::new(answer(*it, lang))},
            description: ("{}", "{}", numbered(*call, answer(*it, lang), lang)),
        }
        Message::Done(call, it) => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_done",
            label: {Capsule::new(answer(*it, lang))},
            description: ("{}", "{}", numbered(*call, answer(*it, lang), lang)),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Received { client, statement: it } => {
            rank: Detail, text: ("receives “{1}” from {0}", "接到 {0} 的“{1}”", name(*client), statement(*it, lang)),
        }
        Blocked { client, holder } => {
            rank: Major, text: ("lets {} wait for a lock of {}", "让 {} 等待 {} 的锁", name(*client), name(*holder)),
            history_label: ("waits", "等待"),
        }
        Answered { client, answer: Answer::Conflict, .. } => {
            rank: Major,
            text: (
                "aborts {}'s transaction, since the account has changed after its snapshot",
                "中止 {} 的事务，因为该账户在它的快照之后已被修改",
                name(*client),
            ),
            timeline_mark: Role, history_label: ("conflict", "冲突"),
        }
        Answered { client, answer: Answer::Deadlock, .. } => {
            rank: Major,
            text: ("aborts {}'s transaction to end a deadlock", "中止 {} 的事务，以解除死锁", name(*client)),
            timeline_mark: Role, history_label: ("deadlock", "死锁"),
        }
        Answered { client, statement: it, answer: result } => {
            rank: Detail,
            text: (
                "answers {}'s “{}” with “{}”",
                "对 {} 的“{}”回答“{}”",
                name(*client), statement(*it, lang), answer(*result, lang),
            ),
        }
        ReadUncommitted { client, writer, key } => {
            rank: Major,
            text: (
                "gives {} a value of {key} that {} has not committed",
                "让 {} 读到了 {} 尚未提交的 {key} 值",
                name(*client), name(*writer),
            ),
        }
        Committed { client, .. } => {
            rank: Minor, text: ("commits {}'s transaction", "提交 {} 的事务", name(*client)),
            timeline_mark: Commit, history_label: ("commit", "提交"),
        }
        Expired { client, is_aborted: true } => {
            rank: Major,
            text: ("aborts {}'s transaction, which was idle for too long", "中止 {} 空闲太久的事务", name(*client)),
            timeline_mark: Role, history_label: ("timeout", "超时"),
        }
        Expired { client, .. } => {
            rank: Major,
            text: (
                "frees the locks of {}'s idle transaction, but leaves it open",
                "释放 {} 空闲事务的锁，却不中止它",
                name(*client),
            ),
            timeline_mark: Role, history_label: ("timeout", "超时"),
        }
        Retries => { rank: Minor, text: ("will run its whole transaction again", "将从头重做整个事务") }
        Declined => {
            rank: Minor,
            text: (
                "takes no request: only a client does, while it has fewer than 4",
                "没有接受请求：只有客户端能接受，而且手上的请求须少于 4 个",
            ),
        }
    }}
}

impl Wording for IsolationLesson {
    fn handler(_: &World, node: NodeId, handled: Handled<'_, Isolation>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Idle(_)) => "on_idle",
            Handled::Timer(Timer::Resend) => "send_statement",
            Handled::Timer(Timer::Retry) => "next_statement",
            Handled::Request(_) if node == DB => "on_request",
            Handled::Request(_) => "enqueue",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Idle(client) => say("idle timeout of {}", "{} 的空闲超时", name(*client)),
            Timer::Resend => say("resend timer", "重发定时器"),
            Timer::Retry => say("retry timer", "重试定时器"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Deposit(key, amount) => say("deposit {amount} in {key}", "向 {key} 存入 {amount}"),
            Request::Move { amount, from, to } => say("move {amount}: {from} → {to}", "转账 {amount}：{from} → {to}"),
            Request::Audit => say("audit x + y", "对账 x + y"),
            Request::Withdraw(key, amount) => say("withdraw {amount} from {key}", "从 {key} 取出 {amount}"),
            Request::Single(it) => statement(*it, lang),
        } }
    }
    fn reply(reply: &Answer, lang: Lang) -> String {
        answer(*reply, lang)
    }
    fn serves(reply: &Answer) -> bool {
        !reply.is_failure()
    }
    fn export_reply(reply: &Answer) -> Option<Returned> {
        (reply.is_failure() || *reply == Answer::Refused).then_some(Returned::Failed)
    }
    fn parse_request(words: &str) -> Option<Request> {
        let key = |word: &str| Key::ALL.into_iter().find(|key| key.to_string() == word);
        let positive = |word: &str| word.parse().ok().filter(|amount| *amount > 0);
        Some(match Vec::from_iter(words.split_whitespace())[..] {
            ["deposit", account, amount] => Request::Deposit(key(account)?, positive(amount)?),
            ["move", amount, accounts] => {
                let (from, to) = accounts.split_once('>')?;
                Request::Move { amount: positive(amount)?, from: key(from)?, to: key(to)? }
            }
            ["audit"] => Request::Audit,
            ["withdraw", account, amount] => Request::Withdraw(key(account)?, positive(amount)?),
            ["get", account] => Request::Single(Statement::Get(key(account)?)),
            ["put", account, value] => Request::Single(Statement::Put(key(account)?, value.parse().ok()?)),
            ["add", account, amount] => Request::Single(Statement::Add(key(account)?, amount.parse().ok()?)),
            ["commit"] => Request::Single(Statement::Commit),
            ["abort"] => Request::Single(Statement::Abort),
            _ => return None,
        })
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Deposit(key, amount) => format!("deposit {key} {amount}"),
            Request::Move { amount, from, to } => format!("move {amount} {from}>{to}"),
            Request::Audit => "audit".to_owned(),
            Request::Withdraw(key, amount) => format!("withdraw {key} {amount}"),
            Request::Single(Statement::Put(key, value)) => format!("put {key} {value}"),
            Request::Single(Statement::Add(key, amount)) => format!("add {key} {amount}"),
            Request::Single(it) => statement(*it, Lang::En),
        }
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn more_requests(_: &kit::session::Params) -> &'static [&'static str] {
        &["C1 get x", "C1 put x 7", "C1 add x -5", "C1 commit", "C1 abort"]
    }
}
