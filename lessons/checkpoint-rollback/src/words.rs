//! The wording of messages, timers, requests and notes.

use super::CheckpointLesson as This;
use super::bank::{DATABASE, Sim};
use super::story::transfer;
use super::view::{CONTROL, MONEY, UNDONE, coins};
use crate::protocol::{Bank, Change, Entry, FAILING_WRITES, Load, Message, Mode, Note, Payment, Reply, Request, Timer};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Lie, NodeId};
use kit::phrases;
use kit::session::{Handled, LieChoice, MessageRow, NoteRow, Params, Returned, Wanted, Wording};

/// A `Lie` is a misbehaviour that the learner turns on in a node. This value turns `FAILING_WRITES` off.
const SOUND_WRITES: Lie = Lie(0);
static FAILING: Text = Text::new("its page writes fail", "数据页写入失败");
const FAILING_WORD: &str = "failing-writes";

impl Wording for This {
    fn timer(timer: &Timer, lang: Lang) -> String {
        let (en, zh) = match timer {
            Timer::Resend(to) => return say!(lang, "resend timer for P{to}", "P{to} 重发定时器"),
            Timer::Checkpoint => ("checkpoint", "检查点"),
            Timer::Saving => ("checkpoint step", "检查点步骤"),
            Timer::Fill => ("file write", "文件写入"),
            Timer::Pay => ("payment", "付款"),
            Timer::Retry => ("retry", "重试"),
            Timer::Step => ("step", "步骤"),
            Timer::Flush => ("flush", "刷盘"),
            Timer::PageWrite => ("page write", "数据页写入"),
            Timer::WriteBack => ("write-back", "回写"),
            Timer::Recover => ("recovery", "恢复"),
        };
        [lang.pick(en, zh), lang.pick(" timer", "定时器")].concat()
    }
    fn request(request: &Request, lang: Lang) -> String {
        let verb = match request {
            Request::Pay(_) => lang.pick("pay", "付款"),
            Request::Move(_) => lang.pick("move", "转账"),
            Request::Checkpoint(_) => lang.pick("save a checkpoint", "保存检查点"),
            Request::Snapshot(_) => lang.pick("start a snapshot", "发起快照"),
            Request::Audit => lang.pick("add up all accounts", "核对总额"),
        };
        let (name, order) = match request {
            Request::Pay(order) => ("P", order),
            Request::Move(order) => ("A", order),
            _ => return verb.to_owned(),
        };
        format!("{verb} {} ({name}{}→{name}{})", order.amount, one_based(order.from), one_based(order.to))
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Done => say("done", "已完成"),
            Reply::Paid => say("paid", "已付款"),
            Reply::Refused => say("insufficient funds", "余额不足"),
            Reply::Sum(sum) => sum.to_string(),
        } }
    }
    fn export_reply(reply: &Reply) -> Option<Returned> {
        matches!(reply, Reply::Refused).then_some(Returned::Failed)
    }
    fn accounts(_: &Params) -> Option<(u16, i32)> {
        Some((crate::protocol::ACCOUNTS as u16, crate::protocol::DEPOSIT))
    }
    fn parse_request(words: &str) -> Option<Request> {
        let index = |word: &str| u8::try_from(word.parse::<u32>().ok()?.checked_sub(1)?).ok();
        let order = |amount: &str, ends: &str| {
            let (from, to) = ends.split_once('>')?;
            Some(transfer(amount.parse::<u32>().ok()?.try_into().ok()?, index(from)?, index(to)?))
        };
        Some(match words.split_whitespace().collect::<Vec<_>>()[..] {
            ["pay", amount, ends] => Request::Pay(order(amount, ends)?),
            ["move", amount, ends] => Request::Move(order(amount, ends)?),
            ["checkpoint", at] => Request::Checkpoint(index(at)?),
            ["snapshot", at] => Request::Snapshot(index(at)?),
            ["audit"] => Request::Audit,
            _ => return None,
        })
    }
    fn print_request(request: &Request) -> String {
        let (verb, order) = match request {
            Request::Pay(order) => ("pay", order),
            Request::Move(order) => ("move", order),
            Request::Checkpoint(at) => return numbered("checkpoint", one_based(*at)),
            Request::Snapshot(at) => return numbered("snapshot", one_based(*at)),
            Request::Audit => return "audit".to_owned(),
        };
        format!("{verb} {} {}>{}", order.amount, one_based(order.from), one_based(order.to))
    }
    fn lies(world: &Sim, node: NodeId) -> Vec<LieChoice> {
        if world.protocol().mode != Mode::Wal || node != DATABASE {
            return Vec::new();
        }
        vec![
            LieChoice { label: FAILING.clone(), lie: FAILING_WRITES },
            LieChoice { label: Text::new("its page writes succeed", "数据页写入正常"), lie: SOUND_WRITES },
        ]
    }
    fn lie(_: &Sim, lie: Lie, lang: Lang) -> Option<String> {
        (lie == FAILING_WRITES).then(|| FAILING.get(lang).to_owned())
    }
    fn parse_lie(_: &Sim, words: &str) -> Option<Lie> {
        (words == FAILING_WORD).then_some(FAILING_WRITES)
    }
    fn print_lie(_: &Sim, lie: Lie) -> Option<String> {
        (lie == FAILING_WRITES).then(|| FAILING_WORD.to_owned())
    }
    fn handler(world: &Sim, node: NodeId, handled: Handled<'_, Bank>) -> &'static str {
        let bank = world.protocol();
        let is_client = node > bank.keeper();
        let by_role = |process, keeper, database| match bank.mode {
            Mode::Wal => database,
            _ if node == bank.keeper() => keeper,
            _ => process,
        };
        match handled {
            Handled::Boot if is_client => "boot",
            Handled::Boot => by_role("boot_process", "boot_keeper", "boot_database"),
            Handled::Request(_) if is_client => "enqueue",
            Handled::Request(_) => by_role("execute", "on_request", "on_request"),
            Handled::Message(Message::Ask(..)) => by_role("on_order", "on_message", "on_ask"),
            Handled::Message(Message::Begin(..)) if node == bank.keeper() => "ask_for_snapshot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(_) if is_client => "on_retry",
            Handled::Timer(timer) => match timer {
                Timer::Checkpoint => by_role("on_checkpoint_timer", "ask_for_snapshot", "begin_checkpoint"),
                Timer::Saving => by_role("on_written", "on_timer", "on_checkpoint_step"),
                Timer::Fill => by_role("fill", "on_timer", "on_timer"),
                Timer::Pay => "on_pay_timer",
                Timer::Resend(_) => "resend_to",
                Timer::Retry => by_role("remind_keeper", "remind_processes", "on_timer"),
                Timer::Step => by_role("on_timer", "search_line", "on_step"),
                Timer::Flush => "flush_log",
                Timer::PageWrite => "on_page_write",
                Timer::WriteBack => "write_back",
                Timer::Recover => "recover",
            },
        }
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let with = |en, zh, number: &u32| numbered(lang.pick(en, zh), *number);
    kit::messages! { wanted, match message {
        Ask(_, request) => {
            kind: Client, exchange: Asks, letters: "r", handler: "on_ask",
            label: {This::request(request, lang)},
        }
        Answer((_, reply)) => {
            kind: Client, exchange: Answers, letters: "o", handler: "on_answer",
            label: {This::reply(reply, lang)},
        }
        Data(_, _, Load::Payment(it)) => {
            kind: Data, exchange: Asks, letters: "$", handler: "on_data",
            label: ("pay", "付款"), chip: (coins(it.amount, lang), MONEY),
            description: {with("payment of", "付款", &it.amount)},
        }
        Data(_, _, Load::Marker(index, _)) => {
            kind: Vote, exchange: Asks, letters: "M", handler: "on_marker",
            label: ("marker", "标记"),
            description: {with("marker of snapshot", "标记：快照", index)},
        }
        Ack(_, next) => {
            kind: Data, exchange: Acks, letters: "a", handler: "on_ack",
            label: ("received", "已收到"),
            description: {with("acknowledged up to message", "已确认至消息", next)},
        }
        Begin(epoch, _) => {
            kind: Control, exchange: Asks, letters: "B", handler: "record",
            label: ("start a snapshot", "发起快照"),
            description: {with("start a snapshot, epoch", "发起快照，纪元", epoch)},
        }
        Part(_, part) => {
            kind: Control, exchange: Answers, letters: "P", handler: "on_part",
            label: ("my record", "我的记录"),
            description: {with("part of snapshot", "局部记录：快照", &part.state.index)},
        }
        Stored(_, index) => {
            kind: Control, exchange: Acks, letters: "a", handler: "on_stored",
            label: ("stored", "已保存"),
            description: {with("stored the part of snapshot", "已保存局部记录：快照", index)},
        }
        Recover(epoch) => {
            kind: Control, exchange: Asks, letters: "!", handler: "on_recover",
            label: ("memory lost", "内存已丢失"),
            description: {with("memory lost, epoch", "内存已丢失，纪元", epoch)},
        }
        Stop(epoch) => {
            kind: Control, exchange: Asks, letters: "S", handler: "on_stop",
            label: ("stop", "停止"),
            description: {with("stop, epoch", "停止，纪元", epoch)},
        }
        Report(epoch, _) => {
            kind: Control, exchange: Answers, letters: "V", handler: "on_report",
            label: ("my states", "我的各个状态"),
            description: {with("report, epoch", "报告，纪元", epoch)},
        }
        Restore(epoch, _) => {
            kind: Control, exchange: Asks, letters: "R", handler: "on_restore",
            label: ("restore", "恢复状态"),
            description: {with("restore, epoch", "恢复，纪元", epoch)},
        }
        Restored(epoch) => {
            kind: Control, exchange: Acks, letters: "a", handler: "on_restored",
            label: ("restored", "已恢复"),
            description: {with("restored, epoch", "已恢复，纪元", epoch)},
        }
        Resume(epoch) => {
            kind: Control, exchange: Asks, letters: "G", handler: "resume",
            label: ("resume", "继续工作"),
            description: {with("resume, epoch", "继续，纪元", epoch)},
        }
    }}
}

pub fn note(note: &Note, world: Option<&Sim>, lang: Lang) -> NoteRow {
    use Note::*;
    let amount = |it: &Payment| coins(it.amount, lang);
    kit::notes! { world, lang, match note {
        Rejected => { rank: Minor, text: ("cannot carry out the request", "无法执行请求") }
        Paid(it) => { rank: Minor, text: ("pays {} to P{}", "向 P{1} 付款 {0}", amount(it), it.to) }
        Received(it) => { rank: Minor, text: ("receives {} from P{}", "收到 P{1} 付来的 {0}", amount(it), it.from) }
        Caught(it) => {
            rank: Major, text: ("records {} from P{} as in transit", "把 P{1} 付来的 {0}记为在途", amount(it), it.from),
            history_label: ("in transit", "在途"),
        }
        Saved(index) => {
            rank: Minor, text: ("saves checkpoint {index}", "保存检查点 {index}"),
            timeline_mark: Commit, history_label: ("checkpoint", "检查点"),
        }
        Forced => {
            rank: Minor, text: ("must save a checkpoint before it accepts a payment", "必须先保存检查点，才能接受付款"),
        }
        Recorded(index) => {
            rank: Minor, text: ("records its balance for snapshot {index}", "把余额记入快照 {index}"),
            timeline_mark: Role, history_label: ("records", "记录"),
        }
        Complete(index) => {
            rank: Major, text: ("completes snapshot {index}", "完成快照 {index}"),
            timeline_mark: Commit, history_label: ("complete", "快照完成"),
        }
        Stopping(_) => {
            rank: Major, text: ("begins a recovery, and tells every process to stop", "开始恢复，要求所有进程停止"),
            timeline_mark: Role, begins_state: ("seeks a line", "寻找恢复线"), tint: CONTROL,
        }
        Orphan(from, to) => {
            rank: Major,
            text: (
                "moves P{to} back, because it holds an orphan payment that P{from} will not remember sending",
                "让 P{to} 回退，因为它收下了一笔 P{from} 将不记得发出过的付款（孤儿消息）",
            ),
            history_label: ("orphan", "孤儿消息"),
        }
        Line => {
            rank: Minor,
            text: ("chooses the recovery line, the states to continue from", "选定恢复线，即各进程要从哪个状态继续"),
            timeline_mark: Role, begins_state: ("restores the line", "按恢复线回滚"), tint: UNDONE,
        }
        Restored { kept: true, .. } => { rank: Minor, text: ("keeps its current state", "保留当前状态") }
        Restored { lost: 0, .. } => {
            rank: Major, text: ("rolls back to an earlier state", "回滚到较早的状态"),
            history_label: ("rolls back", "回滚"),
        }
        Restored { lost, .. } => {
            rank: Major, text: ("rolls back, and discards {lost} of its checkpoints", "回滚，并丢弃 {lost} 个检查点"),
            history_label: ("rolls back", "回滚"),
        }
        Resumed => { rank: Major, text: ("finishes the recovery", "完成恢复"), timeline_mark: Role, ends_state: true }
        Logged(lsn, it @ Entry::Clr(..)) => {
            rank: Major,
            text: (
                "undoes part of an unfinished transfer with log record {lsn} ({})",
                "用日志记录 {lsn}（{}）撤销未完成转账的一次修改",
                entry(it, lang),
            ),
            history_label: ("undo", "撤销"), begins_state: ("undoes", "撤销"), tint: UNDONE,
        }
        Logged(lsn, it) => { rank: Detail, text: ("logs record {lsn} ({})", "追加记录 {lsn}（{}）", entry(it, lang)) }
        Flushed(lsn) => {
            rank: Detail, text: ("writes its log to disk up to record {lsn}", "将日志刷盘至记录 {lsn}"),
            history_label: ("flush", "刷盘"),
        }
        Confirmed(.., it) => {
            rank: Minor,
            text: (
                "confirms the transfer of {} from A{} to A{}",
                "确认从 A{1} 到 A{2} 的转账，金额为 {0}",
                it.amount, one_based(it.from), one_based(it.to),
            ),
            timeline_mark: Commit,
        }
        PageWritten(page) => {
            rank: Detail, text: ("writes page {} to disk", "把数据页 {} 写入磁盘", one_based(*page)),
            history_label: ("page written", "写入数据页"),
        }
        PageLost(page) => {
            rank: Major, text: ("fails to write page {} to disk", "未能把数据页 {} 写入磁盘", one_based(*page)),
        }
        SyncFailed => {
            rank: Major, text: ("learns from a sync that a page write has failed", "在同步时得知有数据页写入失败"),
            timeline_mark: Role,
        }
        MasterMoved(lsn) => {
            rank: Minor, text: ("completes a checkpoint at log record {lsn}", "在日志记录 {lsn} 处完成检查点"),
            timeline_mark: Commit, history_label: ("checkpoint", "检查点"),
        }
        Redone(lsn, Some(it)) => {
            rank: Major,
            text: (
                "redoes the change to A{} in log record {lsn}",
                "重做日志记录 {lsn} 对 A{} 的修改",
                one_based(it.account),
            ),
            history_label: ("redo", "重做"), begins_state: ("redoes", "重做"), tint: CONTROL,
        }
        Redone(lsn, None) => {
            rank: Detail, text: ("has nothing to redo for log record {lsn}", "无需重做日志记录 {lsn}"),
        }
    }}
}

/// Readers count accounts, pages and processes from one.
fn one_based(index: u8) -> u32 {
    u32::from(index) + 1
}

pub fn numbered(words: &str, number: u32) -> String {
    format!("{words} {number}")
}

/// A log record in a few letters.
pub fn entry(entry: &Entry, lang: Lang) -> String {
    let (en, zh) = match entry {
        Entry::Update(change) | Entry::Clr(change, _) => {
            let Change { account, before, after, .. } = change;
            return format!("A{} {:+}", one_based(*account), after - before);
        }
        Entry::Commit(..) => ("commit", "提交"),
        Entry::Abort(..) => ("abort", "中止"),
        Entry::End(_) => ("end", "结束"),
        Entry::Checkpoint(..) => ("checkpt", "检查点"),
    };
    lang.pick(en, zh).to_owned()
}
