//! The wording: messages, timers, requests and notes in words.

use super::TransactionsLesson as This;
use super::queries::{World, coordinator};
use super::view::{PRE_COMMITTED, PROMISED};
use crate::protocol::{Body, Message, Mode, Note, Reason, Reply, Request, State, Timer, Transactions};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::phrases;
use kit::scene::{Capsule, Tint};
use kit::session::{Handled, Lesson, MessageRow, NoteRow, Params, Returned, Wanted, Wording};

impl Wording for This {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Doubt => say("doubt timer", "存疑定时器"),
            Timer::Round(tx) => say("timeout of transaction {tx}", "事务 {tx} 的超时定时器"),
            Timer::Retry => say("client retry timer", "客户端重试定时器"),
        } }
    }

    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Move(amount, from, to) => say(
                "move {amount} from B{from} to B{to}",
                "从 B{from} 转 {amount} 给 B{to}"),
            Request::Share(amount, from) => say(
                "share {amount} from B{from} among the others",
                "从 B{from} 转出 {amount}，由其他银行平分"),
            Request::Audit => say("audit: add up the balances", "对账：求余额之和"),
            Request::Freeze(true) => say("freeze the account", "冻结账户"),
            Request::Freeze(false) => say("unfreeze the account", "解冻账户"),
        } }
    }

    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Committed => record(State::Committed, lang).to_owned(),
            Reply::Aborted(why) => say("aborted ({})", "已中止（{}）", reason(*why, lang)),
            Reply::Sum(sum) => say("sum {sum}", "合计 {sum}"),
        } }
    }

    fn serves(reply: &Reply) -> bool {
        matches!(reply, Reply::Committed | Reply::Sum(_) | Reply::Aborted(Reason::Funds | Reason::Frozen))
    }

    fn export_reply(reply: &Reply) -> Option<Returned> {
        matches!(reply, Reply::Aborted(_)).then_some(Returned::Failed)
    }
    fn accounts(params: &Params) -> Option<(u16, i32)> {
        Some((params.count(Self::PARAMS, "nodes"), crate::protocol::OPENING_BALANCE))
    }
    /// `move 10 1>2`, `share 12 1`, `audit`, `freeze`, `unfreeze`.
    fn parse_request(words: &str) -> Option<Request> {
        let bank = |word: &str| Some(NodeId(u16::try_from(word.parse::<u32>().ok()?.checked_sub(1)?).ok()?));
        Some(match words.split_whitespace().collect::<Vec<_>>()[..] {
            ["move", amount, way] => {
                let (from, to) = way.split_once('>')?;
                Request::Move(amount.parse().ok()?, bank(from)?, bank(to)?)
            }
            ["share", amount, from] => Request::Share(amount.parse().ok()?, bank(from)?),
            ["audit"] => Request::Audit,
            ["freeze"] => Request::Freeze(true),
            ["unfreeze"] => Request::Freeze(false),
            _ => return None,
        })
    }

    fn print_request(request: &Request) -> String {
        match request {
            Request::Move(amount, from, to) => format!("move {amount} {from}>{to}"),
            Request::Share(amount, from) => format!("share {amount} {from}"),
            Request::Audit => "audit".to_owned(),
            Request::Freeze(true) => "freeze".to_owned(),
            Request::Freeze(false) => "unfreeze".to_owned(),
        }
    }

    fn handler(world: &World, node: NodeId, handled: Handled<'_, Transactions>) -> &'static str {
        let (mode, is_bank) = (world.protocol().mode, node < coordinator(world));
        match handled {
            Handled::Boot if is_bank => "boot_bank",
            Handled::Boot if node == coordinator(world) => "boot_coordinator",
            Handled::Boot => "boot",
            Handled::Request(_) if node > coordinator(world) => "on_user_request",
            Handled::Request(_) => "on_request",
            Handled::Timer(Timer::Doubt) if mode == Mode::ThreePhase => "terminate",
            Handled::Timer(Timer::Doubt) => "on_doubt",
            Handled::Timer(Timer::Round(_)) => "on_timeout",
            Handled::Timer(Timer::Retry) => "on_retry",
            Handled::Message(handled) => match handled.body {
                Body::No(_) if mode == Mode::Saga => "undo_before",
                Body::Commit | Body::Abort if !is_bank => "coordinator::receive",
                _ => message(handled, Wanted::Style).handler,
            },
        }
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use {Body::*, Reply::*, Request::*};
    let (body, lang) = (message.body, wanted.lang());
    let mut row = kit::messages! { wanted, match body {
        Ask(it @ Move(amount, from, to)) => {
            kind: Client, exchange: Asks, letters: "R", handler: "on_ask",
            label: ("B{from} pays {amount} to B{to}", "B{from} 转 {amount} 给 B{to}"),
            description: {This::request(&it, lang)},
        }
        Ask(it @ Share(amount, from)) => {
            kind: Client, exchange: Asks, letters: "R", handler: "on_ask",
            label: ("B{from} pays out {amount}", "B{from} 转出 {amount}"),
            description: {This::request(&it, lang)},
        }
        Ask(it) => {
            kind: Client, exchange: Asks, letters: "R", handler: "on_ask",
            label: ("audit: the sum?", "对账：总额？"),
            description: {This::request(&it, lang)},
        }
        Answer(Committed) => {
            kind: Client, exchange: Answers, letters: "r", handler: "on_answer",
            label: ("paid", "已转账"),
            description: {This::reply(&Committed, lang)},
        }
        Answer(it @ Aborted(_)) => {
            kind: Client, exchange: Answers, letters: "r", handler: "on_answer",
            label: ("not paid", "未转账"),
            description: {This::reply(&it, lang)},
        }
        Answer(it @ Sum(sum)) => {
            kind: Client, exchange: Answers, letters: "r", handler: "on_answer",
            label: ("the sum is {sum}", "总额是 {sum}"),
            description: {This::reply(&it, lang)},
        }
        Prepare(delta, _) => {
            kind: Vote, exchange: Asks, letters: "P", handler: "on_prepare",
            label: ("prepare {delta:+}", "准备 {delta:+}"),
            description: ("prepare to book {delta:+}", "准备记账 {delta:+}"),
        }
        Yes(balance) => {
            kind: Vote, exchange: Answers, letters: "Y", handler: "on_yes",
            label: ("vote: yes", "同意"),
            description: ("yes; balance {balance}", "同意；余额 {balance}"),
        }
        No(why) => {
            kind: Vote, exchange: Answers, letters: "N", handler: "on_no",
            label: ("refused", "拒绝"),
            description: ("no: {}", "拒绝：{}", reason(why, lang)),
        }
        Commit => { kind: Control, exchange: Asks, letters: "C", handler: "on_decision", label: ("commit", "提交") }
        Abort => { kind: Control, exchange: Asks, letters: "X", handler: "on_decision", label: ("abort", "中止") }
        Ack => {
            kind: Control, exchange: Acks, letters: "A", handler: "on_ack",
            label: ("acknowledged", "确认"),
            description: ("decision received", "已收到决定"),
        }
        Inquire => {
            kind: Data, exchange: Asks, letters: "Q", handler: "on_inquire",
            label: ("outcome?", "结果？"),
            description: ("what is the outcome?", "结果是什么？"),
        }
        Help => {
            kind: Data, exchange: Asks, letters: "H", handler: "on_help",
            label: ("do you know?", "你知道结果吗？"),
            description: ("what is the outcome?", "结果是什么？"),
        }
        PreCommit => {
            kind: Data, exchange: Asks, letters: "K", handler: "on_pre_commit",
            label: ("pre-commit", "预提交"),
        }
        PreAck => {
            kind: Data, exchange: Acks, letters: "k", handler: "on_pre_ack",
            label: ("noted", "已记下"),
            description: ("pre-committed", "已预提交"),
        }
        Poll => {
            kind: Vote, exchange: Asks, letters: "S", handler: "on_poll",
            label: ("your state?", "你的状态？"),
            description: ("what is your state?", "你的状态是什么？"),
        }
        Undecided(state, has_restarted) => {
            kind: Vote, exchange: Answers, letters: "s", handler: "on_state",
            label: {match state {
                State::PreCommitted => say!(lang, "have pre-commit", "已预提交"),
                _ => say!(lang, "only promised", "仅已承诺"),
            }},
            description: {[
                record(state, lang),
                if has_restarted { lang.pick(", then restarted", "，之后重启过") } else { "" },
            ].concat()},
        }
        Step(delta) => {
            kind: Data, exchange: Asks, letters: "D", handler: "on_step",
            label: ("book {delta:+}", "记账 {delta:+}"),
        }
        Done => {
            kind: Data, exchange: Answers, letters: "d", handler: "on_done",
            label: ("booked", "已记账"),
            description: ("done", "已执行"),
        }
        Undo(delta) => {
            kind: Control, exchange: Asks, letters: "U", handler: "on_undo",
            label: ("undo the {delta:+}", "补偿：抵消 {delta:+}"),
            description: ("compensate {delta:+}", "补偿 {delta:+}"),
        }
        Undone => {
            kind: Control, exchange: Answers, letters: "u", handler: "undo_before",
            label: ("undone", "已补偿"),
        }
        Read => {
            kind: Vote, exchange: Asks, letters: "B", handler: "bank::receive",
            label: ("balance?", "余额？"),
            description: ("what is your balance?", "余额是多少？"),
        }
        Balance(balance) => {
            kind: Vote, exchange: Answers, letters: "b", handler: "on_yes",
            label: ("balance {balance}", "余额 {balance}"),
        }
    }};
    if matches!(wanted, Wanted::Description(_)) && !matches!(body, Ask(_) | Answer(_)) {
        row.text = row.text.map(|text| Capsule::new(format!("#{} {}", message.number, text.verb)));
    }
    row
}

#[rustfmt::skip]
pub fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
    use {Note::*, State::*};
    kit::notes! { world, lang, match note {
        Began(tx, ..) => {
            rank: Minor, text: ("begins transaction {tx}", "开始事务 {tx}"),
            begins_state: ("awaits the banks", "等待银行答复"), tint: Tint::NEUTRAL,
        }
        Wrote(tx, Prepared) => {
            rank: Minor,
            text: ("votes yes on transaction {tx}, and locks its account", "对事务 {tx} 投同意票，并锁住账户"),
            timeline_mark: Role, history_label: ("promise", "承诺"), begins_state: ("in doubt", "存疑"), tint: PROMISED,
        }
        Wrote(tx, PreCommitted) => {
            rank: Minor, text: ("logs the pre-commit of transaction {tx}", "把事务 {tx} 的预提交写入日志"),
        }
        Wrote(tx, Committed) => {
            rank: Major, text: ("commits transaction {tx}", "提交事务 {tx}"),
            history_label: ("commit", "提交"), ends_state: true,
        }
        Wrote(tx, Aborted) => {
            rank: Minor, text: ("logs transaction {tx} as aborted", "在日志中把事务 {tx} 记为已中止"),
            timeline_mark: Role, history_label: ("abort", "中止"), ends_state: true,
        }
        Wrote(tx, Done) => {
            rank: Major, text: ("carries out its step of transaction {tx}", "执行自己在事务 {tx} 中的步骤"),
            history_label: ("booked", "已记账"),
        }
        Wrote(tx, Undone) => {
            rank: Major, text: ("compensates its step of transaction {tx}", "补偿自己在事务 {tx} 中的步骤"),
            history_label: ("undone", "已补偿"),
        }
        Wrote(tx, Tombstone) => {
            rank: Minor,
            text: ("logs a tombstone, so that it never books transaction {tx}", "写下墓碑，从此不再为事务 {tx} 记账"),
        }
        Booked(tx, delta) => {
            rank: Minor, text: ("books {delta:+} for transaction {tx}", "为事务 {tx} 记账 {delta:+}"),
            timeline_mark: Commit,
        }
        Told(tx, Reply::Aborted(Reason::Timeout)) => {
            rank: Major,
            text: (
                "stops waiting for a bank's answer, and aborts transaction {tx}",
                "不再等待银行的答复，中止事务 {tx}",
            ),
            timeline_mark: Commit,
        }
        Told(tx, it @ Reply::Sum(_)) => {
            rank: Detail,
            text: (
                "answers the audit in transaction {tx} with the {}",
                "答复事务 {tx} 的对账，{}",
                This::reply(it, lang),
            ),
            timeline_mark: Commit,
        }
        Told(tx, it) => {
            rank: Detail,
            text: ("reports transaction {tx} to the client as {}", "告知客户端事务 {tx} {}", This::reply(it, lang)),
            timeline_mark: Commit,
        }
        Ended(tx) => { rank: Detail, text: ("ends transaction {tx}", "结束事务 {tx}"), ends_state: true }
        Presumed(tx) => {
            rank: Major,
            text: (
                "finds no commit record of transaction {tx}, and answers “abort”",
                "找不到事务 {tx} 的提交记录，答复“中止”",
            ),
        }
        Helped(tx) => {
            rank: Major,
            text: ("learns the outcome of transaction {tx} from another bank", "从另一家银行得知事务 {tx} 的结果"),
        }
        CannotHelp(tx) => {
            rank: Minor,
            text: (
                "is asked for the outcome of transaction {tx}, but is in doubt too",
                "被问到事务 {tx} 的结果，但自己也在存疑",
            ),
        }
        TookOver(tx) => {
            rank: Major, text: ("stops waiting for T, and takes over transaction {tx}", "不再等待 T，接管事务 {tx}"),
            timeline_mark: Role,
            history_label: ("takes over", "接管"),
            begins_state: ("takes over", "接管"),
            tint: PRE_COMMITTED,
        }
        Repeated(tx) => {
            rank: Minor, text: ("has nothing left to compensate in transaction {tx}", "在事务 {tx} 中已无需补偿"),
        }
        Overdrawn => { rank: Major, text: ("has a balance below zero", "的账户透支") }
        Rejected => {
            rank: Minor,
            text: ("refuses a request that is invalid or does not fit in its queue", "拒绝一个无效或排不进队列的请求"),
        }
    }}
}

/// The name of a log record.
pub fn record(state: State, lang: Lang) -> &'static str {
    match state {
        State::Prepared => lang.pick("prepared", "已准备"),
        State::PreCommitted => lang.pick("pre-committed", "已预提交"),
        State::Committed => lang.pick("committed", "已提交"),
        State::Aborted => lang.pick("aborted", "已中止"),
        State::Done => lang.pick("done", "已执行"),
        State::Undone => lang.pick("undone", "已补偿"),
        State::Tombstone => lang.pick("tombstone", "墓碑"),
    }
}

fn reason(reason: Reason, lang: Lang) -> &'static str {
    match reason {
        Reason::Busy => lang.pick("busy", "正忙"),
        Reason::Funds => lang.pick("insufficient funds", "余额不足"),
        Reason::Frozen => lang.pick("account frozen", "账户已冻结"),
        Reason::Timeout => lang.pick("timeout", "超时"),
        Reason::Cancelled => lang.pick("cancelled", "已取消"),
        Reason::Backlog => lang.pick("backlog", "事务积压"),
    }
}
