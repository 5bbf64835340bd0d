//! The wording of messages, notes, requests and replies.

use crate::ShardsLesson;
use crate::groups::World;
use crate::protocol::{Account, Action, Answer, Entry, Group, Message, Note, Op, Reply, Request, Shards, Timer};
use crate::view::name;
use ::raft::protocol as raft;
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Returned, Wanted, Wording};
use kit::{messages, phrases};

pub const LEADER_TINT: Tint = Tint(1);

/// A request's sequence number, on its message and in the table of answers.
pub fn sequence_chip(sequence: u64) -> (String, Tint) {
    (format!("#{sequence}"), Tint(6))
}

/// A request, short enough for a plate or a message.
pub fn request_label(Request { account, action }: Request, lang: Lang) -> String {
    phrases! { lang, match action {
        Action::Read => say("read {account:?}", "读 {account:?}"),
        Action::Deposit(amount) => format!("{account:?} +{amount}"),
        Action::Transfer { payee, amount } => format!("{account:?}→{payee:?} {amount}"),
        Action::Move(group) => say("{account:?} to {group:?}", "{account:?} 迁往 {group:?}"),
    } }
}

pub fn short_reply(reply: Reply, lang: Lang) -> String {
    phrases! { lang, match reply {
        Reply::Balance(balance) => say("balance {balance}", "余额 {balance}"),
        Reply::Deposited => say("deposited", "已存入"),
        Reply::Paid => say("paid", "已支付"),
        Reply::TooLittle => say("too little", "余额不足"),
        Reply::Conflict => say("conflict", "冲突"),
        Reply::Accepted => say("move accepted", "迁移已受理"),
    } }
}

/// All of Raft's messages are grey dots. Otherwise a transfer's five entries would add twenty labels to its four.
pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    if let Message::Entry(entry) = message {
        return entry_row(entry, wanted);
    }
    messages! { wanted, match message {
        Message::Answer { answer: Answer::Reply(reply), sequence, .. } => {
            kind: Client, exchange: Answers, letters: "R", handler: "on_answer",
            label: { short_reply(*reply, wanted.lang()) },
            description: ("reply to #{sequence}: {}", "对 #{sequence} 的答复：{}", short_reply(*reply, wanted.lang())),
        }
        Message::Answer { answer: Answer::NotHere, account, .. } => {
            kind: Client, exchange: Answers, letters: "N", handler: "on_answer",
            label: ("not here", "不在这里"), description: ("{account:?} is not here", "{account:?} 不在这里"),
        }
        Message::Answer { answer: Answer::Busy, account, .. } => {
            kind: Client, exchange: Answers, letters: "L", handler: "on_answer",
            label: ("locked", "已锁定"), description: ("{account:?} is locked", "{account:?} 已锁定"),
        }
        other => {
            kind: Periodic, exchange: Asks, letters: "H", handler: "on_raft_message",
            label: { raft_label(other, wanted.lang()) },
        }
    }}
}

fn raft_label(message: &Message, lang: Lang) -> String {
    use raft::Message::{AppendEntries, AppendEntriesReply, PreVote, PreVoteReply, RequestVote, RequestVoteReply};
    phrases! { lang, match message {
        Message::Raft(AppendEntries(append)) if append.entries.is_empty() => say("Raft: heartbeat", "Raft：心跳"),
        Message::Raft(AppendEntries(append)) => say(
            "Raft: log up to entry {}", "Raft：到第 {} 条为止的日志", append.prev_log_index + append.entries.len() as u64),
        Message::Raft(PreVote(_) | RequestVote(_)) => say("Raft: elect me?", "Raft：选我吗？"),
        Message::Raft(PreVoteReply(_) | RequestVoteReply(_)) => say("Raft: answer to a candidate", "Raft：对候选人的答复"),
        Message::Raft(AppendEntriesReply(_)) => say("Raft: answer to the leader", "Raft：对领导者的答复"),
        _ => "Raft".to_owned(),
    } }
}

fn entry_row(&Entry { account, op }: &Entry, wanted: Wanted) -> MessageRow {
    messages! { wanted, match op {
        Op::Request { sequence, action, .. } => {
            kind: Client, exchange: Asks, letters: "Q", handler: "on_entry",
            label: { request_label(Request { account, action }, wanted.lang()) }, chip: sequence_chip(sequence),
        }
        Op::Install(copy) => {
            kind: Data, exchange: Asks, letters: "I", handler: "on_entry",
            label: ("copy of {account:?}", "{account:?} 的副本"),
            description: ("install this copy: {account:?} {}, epoch {}", "安装这个副本：{account:?} {}，纪元 {}", copy.balance, copy.epoch),
        }
        Op::Installed { epoch } => {
            kind: Data, exchange: Answers, letters: "I!", handler: "on_entry",
            label: ("installed", "已安装"),
            description: ("{account:?} is installed, epoch {epoch}", "{account:?} 已安装，纪元 {epoch}"),
        }
        Op::Prepare { payer, number, amount } => {
            kind: Vote, exchange: Asks, letters: "P?", handler: "on_entry",
            label: ("prepare {amount}", "准备 {amount}"),
            description: (
                "prepare {account:?} for {amount}, transfer {number} of {payer:?}",
                "让 {account:?} 准备接收 {amount}，{payer:?} 的第 {number} 笔转账",
            ),
        }
        Op::Vote { number, is_yes: true } => {
            kind: Vote, exchange: Answers, letters: "V", handler: "on_entry",
            label: ("vote: yes", "投票：同意"),
            description: ("yes to transfer {number} of {account:?}", "同意 {account:?} 的第 {number} 笔转账"),
        }
        Op::Vote { number, is_yes: false } => {
            kind: Vote, exchange: Answers, letters: "V", handler: "on_entry",
            label: ("vote: no", "投票：反对"),
            description: ("no to transfer {number} of {account:?}", "反对 {account:?} 的第 {number} 笔转账"),
        }
        Op::Outcome { payer, number, commits: true } => {
            kind: Control, exchange: Asks, letters: "O", handler: "on_entry",
            label: ("commit", "提交"),
            description: ("commit transfer {number} of {payer:?}", "提交 {payer:?} 的第 {number} 笔转账"),
        }
        Op::Outcome { payer, number, commits: false } => {
            kind: Control, exchange: Asks, letters: "O", handler: "on_entry",
            label: ("abort", "中止"),
            description: ("abort transfer {number} of {payer:?}", "中止 {payer:?} 的第 {number} 笔转账"),
        }
        Op::Done { number } => {
            kind: Control, exchange: Answers, letters: "D", handler: "on_entry",
            label: ("done", "已完成"),
            description: ("done with transfer {number} of {account:?}", "{account:?} 的第 {number} 笔转账已完成"),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
    use Note::*;
    kit::notes! { world, lang, match note {
        Stands { term } => { rank: Minor, text: ("stands for election in term {term}", "在任期 {term} 发起竞选") }
        Elected { term } => {
            rank: Major, text: ("becomes its group's leader in term {term}", "在任期 {term} 成为本组的领导者"),
            timeline_mark: Role, begins_state: ("leads", "领导"), tint: LEADER_TINT,
        }
        SteppedDown => { rank: Minor, text: ("becomes a follower", "成为跟随者"), ends_state: true }
        Applies { index, is_inherited: false } => { rank: Detail, text: ("applies entry {index}", "应用第 {index} 条日志") }
        Applies { index, is_inherited: true } => {
            rank: Minor,
            text: (
                "applies entry {index}, which an earlier leader appended, to its own copy",
                "把前任领导者追加的第 {index} 条日志应用到自己的副本",
            ),
        }
        Deposited { account, amount, balance, .. } => {
            rank: Major, text: ("books {amount} for {account:?}, who has {balance}", "为 {account:?} 入账 {amount}，余额 {balance}"),
            timeline_mark: Commit, history_label: ("books", "入账"),
        }
        Recognised { client, sequence } => {
            rank: Major,
            text: (
                "finds request #{sequence} of {} in the shard's table, and only repeats the reply",
                "在分片的答复表中找到 {} 的请求 #{sequence}，只是重发答复", name(*client),
            ),
            history_label: ("known", "已办过"),
        }
        NotHere { account } => {
            rank: Minor, text: ("refuses a request, since its group does not serve {account:?}", "拒绝请求，因为本组不为 {account:?} 提供服务"),
        }
        Busy { account } => { rank: Minor, text: ("puts off a request, since {account:?} is locked", "暂不处理请求，因为 {account:?} 已锁定") }
        Froze { account, .. } => {
            rank: Major, text: ("freezes {account:?} for a move", "为迁移而冻结 {account:?}"),
            timeline_mark: Commit, history_label: ("freezes", "冻结"),
        }
        Installed { account, balance } => {
            rank: Major, text: ("installs {account:?} with {balance}, and serves it", "安装余额为 {balance} 的 {account:?}，并开始提供服务"),
            timeline_mark: Commit, history_label: ("installs", "安装"),
        }
        IgnoredCopy { account } => {
            rank: Minor, text: ("ignores a copy of {account:?} whose epoch is not new", "忽略 {account:?} 的一个副本，因为它的纪元不是新的"),
        }
        Deleted { account } => {
            rank: Minor, text: ("deletes its frozen copy of {account:?}", "删除 {account:?} 的冻结副本"),
            timeline_mark: Commit, history_label: ("deletes", "删除"),
        }
        Began { account, payee, amount, .. } => {
            rank: Major, text: ("locks {account:?} for a transfer of {amount} to {payee:?}", "为向 {payee:?} 转账 {amount} 而锁定 {account:?}"),
            timeline_mark: Commit, history_label: ("begins", "开始"),
        }
        Prepared { account } => {
            rank: Minor, text: ("locks {account:?}, and votes yes", "锁定 {account:?}，并投票同意"),
            timeline_mark: Commit, history_label: ("prepares", "准备"),
        }
        VotedNo { account } => { rank: Minor, text: ("votes no, since {account:?} is already locked", "投票反对，因为 {account:?} 已被锁定") }
        Committed { account, amount, balance } => {
            rank: Major,
            text: ("commits the transfer: {account:?} pays {amount}, and has {balance}", "提交转账：{account:?} 支付 {amount}，余额 {balance}"),
            timeline_mark: Commit, history_label: ("decides", "决定"),
        }
        Aborted { account } => {
            rank: Major, text: ("aborts the transfer from {account:?}", "中止 {account:?} 的转账"),
            timeline_mark: Commit, history_label: ("aborts", "中止"),
        }
        Credited { account, amount, balance } => {
            rank: Major, text: ("unlocks {account:?}, who gets {amount}, and has {balance}", "解锁 {account:?}，入账 {amount}，余额 {balance}"),
            timeline_mark: Commit, history_label: ("credits", "入账"),
        }
        Unlocked { account } => { rank: Minor, text: ("unlocks {account:?}", "解锁 {account:?}"), timeline_mark: Commit }
        FrozeInMemory { account } => {
            rank: Major, text: ("freezes {account:?}, but only in its memory", "冻结 {account:?}，但只记在内存里"),
            timeline_mark: Commit, history_label: ("freezes", "冻结"),
        }
        PreparedInMemory { account } => {
            rank: Major, text: ("locks {account:?} only in its memory, and votes yes", "只在内存里锁定 {account:?}，并投票同意"),
            timeline_mark: Commit, history_label: ("prepares", "准备"),
        }
        Resumed { account } => {
            rank: Major, text: ("takes up the unfinished move or transfer of {account:?}", "接手 {account:?} 未完成的迁移或转账"),
        }
        Repeated { account } => {
            rank: Minor, text: ("repeats its message for the move or transfer of {account:?}", "重发有关 {account:?} 迁移或转账的消息"),
        }
        Retried { group } => {
            rank: Minor, text: ("sends its request again, to all servers of group {group:?}", "把请求重发给 {group:?} 组的所有服务器"),
            history_label: ("retries", "重试"),
        }
        Redirected { account, group } => {
            rank: Minor, text: ("changes its map, and asks group {group:?} for {account:?}", "修改路由表，改向 {group:?} 组请求 {account:?}"),
        }
        GaveUp => { rank: Major, text: ("gives up, not knowing the result", "放弃等待，不知道结果如何"), timeline_mark: Client }
        QueueFull => { rank: Minor, text: ("has too many requests waiting, and refuses one", "排队的请求太多，拒绝了一个") }
        NotAClient => { rank: Detail, text: ("is no client, and takes no request from a user", "不是客户端，不接受用户的请求") }
    }}
}

fn parse_account(word: &str) -> Option<Account> {
    Account::ALL.into_iter().find(|account| format!("{account:?}").eq_ignore_ascii_case(word))
}

impl Wording for ShardsLesson {
    fn handler(_: &World, node: NodeId, handled: Handled<'_, Shards>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Raft(_)) => "on_raft_timer",
            Handled::Timer(Timer::Repeat(_)) => "on_repeat",
            Handled::Timer(Timer::Retry) => "on_retry",
            Handled::Request(_) if Group::of(node).is_none() => "on_user_request",
            Handled::Request(_) => "on_request",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Raft(raft::Timer::Election) => say("election timeout", "选举超时"),
            Timer::Raft(raft::Timer::Heartbeat) => say("heartbeat", "心跳"),
            Timer::Raft(raft::Timer::Quorum) => say("check of the majority", "检查多数派"),
            Timer::Raft(_) => say("leader's silence", "领导者沉默"),
            Timer::Repeat(account) => say("repeat for {account:?}", "为 {account:?} 重发"),
            Timer::Retry => say("retry", "重试"),
        } }
    }
    fn request(&Request { account, action }: &Request, lang: Lang) -> String {
        phrases! { lang, match action {
            Action::Read => say("read {account:?}", "读取 {account:?}"),
            Action::Deposit(amount) => say("deposit {amount} for {account:?}", "为 {account:?} 存入 {amount}"),
            Action::Transfer { payee, amount } => say(
                "transfer {amount} from {account:?} to {payee:?}", "从 {account:?} 向 {payee:?} 转账 {amount}"),
            Action::Move(group) => say("move {account:?} to {group:?}", "把 {account:?} 迁往 {group:?} 组"),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::TooLittle => say("too little money", "余额不足"),
            Reply::Conflict => say("aborted, since the payee was locked", "已中止，因为收款方被锁定"),
            _ => short_reply(*reply, lang),
        } }
    }
    fn parse_request(words: &str) -> Option<Request> {
        let words = Vec::from_iter(words.split_whitespace());
        let [verb, account, ref rest @ ..] = words[..] else { return None };
        let account = parse_account(account)?;
        let action = match (verb, rest) {
            ("balance", []) => Action::Read,
            ("deposit", [amount]) => Action::Deposit(amount.parse().ok()?),
            ("transfer", [payee, amount]) => {
                let payee = parse_account(payee).filter(|payee| *payee != account)?;
                Action::Transfer { payee, amount: amount.parse().ok()? }
            }
            ("move", ["A" | "a"]) => Action::Move(Group::A),
            ("move", ["B" | "b"]) => Action::Move(Group::B),
            _ => return None,
        };
        Some(Request { account, action })
    }
    fn print_request(&Request { account, action }: &Request) -> String {
        match action {
            Action::Read => format!("balance {account:?}"),
            Action::Deposit(amount) => format!("deposit {account:?} {amount}"),
            Action::Transfer { payee, amount } => format!("transfer {account:?} {payee:?} {amount}"),
            Action::Move(group) => format!("move {account:?} {group:?}"),
        }
    }
    fn export_reply(reply: &Reply) -> Option<Returned> {
        Some(match *reply {
            Reply::Balance(balance) => Returned::Value(Some(balance.into())),
            Reply::Deposited | Reply::Paid | Reply::Accepted => Returned::Done,
            Reply::TooLittle | Reply::Conflict => Returned::Failed,
        })
    }
}
