//! The wording of messages, notes, timers and requests.

use super::LocksLesson;
use super::facts::name;
use super::view::{colour, entry_chip, fenced, listed, tag};
use crate::protocol::{Entry, Locks, Message, Mode, Note, Reply, Request, Timer};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::Tint;
use kit::session::{Handled, MessageRow, NoteRow, Returned, Wanted, Wording};
use kit::{joined, phrases};

impl Wording for LocksLesson {
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            // With a lock service, two nodes precede the first worker.
            Timer::Lease(owner) => say("lease of W{}", "W{} 的租约", owner.worker.0.saturating_sub(1)),
            Timer::Delay => say("delay timer", "延迟定时器"),
            Timer::Key => say("key timer", "键到期定时器"),
            Timer::Renew => say("renewal timer", "续期定时器"),
            Timer::Ends => say("lease timer", "租约定时器"),
            Timer::Job => say("job timer", "作业定时器"),
            Timer::Next => say("next job timer", "下次作业定时器"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Work => say("add 1 (short job)", "加 1（短作业）"),
            Request::Long => say("add 1 (long job)", "加 1（长作业）"),
            Request::Look => say("read without the lock", "不加锁读取"),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        phrases! { lang, match reply {
            Reply::Added => say("added", "已加 1"),
            Reply::Failed => say("failed", "失败"),
            Reply::Value(value) => value.to_string(),
        } }
    }
    fn serves(reply: &Reply) -> bool {
        *reply != Reply::Failed
    }
    fn export_request(request: &Request) -> String {
        String::from(if *request == Request::Look { "read" } else { "add 1" })
    }
    fn export_reply(reply: &Reply) -> Option<Returned> {
        matches!(reply, Reply::Failed).then_some(Returned::Failed)
    }
    fn parse_request(words: &str) -> Option<Request> {
        [Request::Work, Request::Long, Request::Look]
            .into_iter()
            .find(|request| Self::print_request(request) == words.trim())
    }
    fn print_request(request: &Request) -> String {
        let word = match request {
            Request::Work => "work",
            Request::Long => "long",
            Request::Look => "look",
        };
        word.to_owned()
    }
    fn handler(world: &World<Locks>, node: NodeId, handled: Handled<'_, Locks>) -> &'static str {
        let locks = world.protocol();
        match handled {
            Handled::Boot if node >= locks.storage() => "boot",
            Handled::Boot if locks.mode == Mode::Redlock => "boot_server",
            Handled::Boot => "boot_service",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Lease(_)) => "on_expiry",
            Handled::Timer(Timer::Delay) => "on_timer",
            Handled::Timer(Timer::Key) => "sweep",
            Handled::Timer(Timer::Renew) => "on_renew",
            Handled::Timer(Timer::Ends) => "on_ends",
            Handled::Timer(Timer::Job) => "on_job_timer",
            Handled::Request(_) if node <= locks.storage() => "on_request",
            Handled::Timer(Timer::Next) | Handled::Request(_) => "begin",
        }
    }
}

/// An entry with its GUID: the worker and its attempt. Two nodes precede the first worker.
fn child(entry: &Entry) -> String {
    let (worker, attempt) = (entry.owner.worker.0.saturating_sub(1), entry.owner.attempt);
    format!("W{worker}.{attempt}#{}", entry.token)
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    use Message::*;
    let lang = wanted.lang();
    let with = |token| if token == 0 { String::new() } else { say!(lang, " with token {token}", "，令牌 {token}") };
    let mut row = kit::messages! { wanted, match message {
        Acquire(..) => {
            kind: Vote, exchange: Asks, letters: "A", handler: "on_acquire",
            label: ("may I lock?", "申请锁"),
            description: ("acquire the lock", "申请锁"),
        }
        Granted(it) => {
            kind: Vote, exchange: Answers, letters: "G", handler: "on_granted",
            label: {fenced(lang.pick("granted", "授予锁"), it.token, lang)},
            description: ("granted with token {}", "已授予，令牌 {}", it.token),
        }
        Busy => { kind: Vote, exchange: Answers, letters: "B", handler: "at_worker", label: ("busy", "已被占用") }
        KeepAlive(token, _) => {
            kind: Periodic, exchange: Asks, letters: "E", handler: "on_keep_alive",
            label: ("renew my lease", "请求续期"),
            description: ("renew lease {token}", "续期租约 {token}"),
        }
        Extended(token, _) => {
            kind: Vote, exchange: Acks, letters: "E+", handler: "on_extended",
            label: ("renewed", "已续期"),
            description: ("lease {token} is renewed", "租约 {token} 已续期"),
        }
        Lost(token) => {
            kind: Control, exchange: Answers, letters: "E−", handler: "on_lost",
            label: ("lease has ended", "租约已结束"),
            description: ("lease {token} has ended", "租约 {token} 已结束"),
        }
        Ping(_) => { kind: Periodic, exchange: Asks, letters: "P", handler: "at_service", label: ("ping", "探测") }
        Pong(_) => { kind: Periodic, exchange: Answers, letters: "P+", handler: "on_pong", label: ("pong", "探测应答") }
        Release(token) => {
            kind: Control, exchange: Asks, letters: "U", handler: "on_release",
            label: ("release the lock", "释放锁"),
            description: ("release {token}", "释放 {token}"),
        }
        Create(..) => {
            kind: Vote, exchange: Asks, letters: "C", handler: "on_create",
            label: ("join the queue", "加入队列"),
            description: ("create an entry", "创建条目"),
        }
        Created(it) => {
            kind: Vote, exchange: Answers, letters: "C+", handler: "on_granted",
            label: ("your entry", "你的条目"), chip: entry_chip(it.token),
            description: ("entry {} is created", "已创建条目 {}", it.token),
        }
        List(_) => {
            kind: Vote, exchange: Asks, letters: "L", handler: "on_list",
            label: ("list the queue", "查看队列"),
        }
        Listed(_, queue) => {
            kind: Vote, exchange: Answers, letters: "L+", handler: "on_listed",
            label: {listed(queue, lang)},
            description: ("queue: {}", "队列：{}", joined(queue.iter().copied().map(tag), " ")),
        }
        Children(_, queue) => {
            kind: Vote, exchange: Answers, letters: "L+", handler: "on_children",
            label: {listed(&Vec::from_iter(queue.iter().map(|it| it.token)), lang)},
            description: ("queue: {}", "队列：{}", joined(queue.iter().map(child), " ")),
        }
        Exists(_, watched) => {
            kind: Control, exchange: Asks, letters: "X", handler: "on_exists",
            label: ("watch", "监视"), chip: entry_chip(*watched),
            description: ("watch entry {watched}", "监视条目 {watched}"),
        }
        Gone(_) => {
            kind: Control, exchange: Answers, letters: "X−", handler: "list",
            label: ("already gone", "条目已不存在"),
            description: ("that entry is already gone", "该条目已不存在"),
        }
        Event(_) => {
            kind: Control, exchange: Asks, letters: "!", handler: "on_event",
            label: ("watched entry is gone", "所监视的条目已删除"),
            description: ("the watched entry was deleted", "所监视的条目已删除"),
        }
        Set(_) => {
            kind: Vote, exchange: Asks, letters: "A", handler: "on_set",
            label: ("key, please", "申请键"),
            description: ("set the key if it is absent", "键不存在则设置"),
        }
        Voted(_, true) => {
            kind: Vote, exchange: Answers, letters: "G", handler: "on_voted",
            label: ("key granted", "授予键"),
            description: ("the key is set", "键已设置"),
        }
        Voted(_, false) => {
            kind: Vote, exchange: Answers, letters: "B", handler: "on_voted",
            label: ("busy", "已被占用"),
        }
        Unset(_) => {
            kind: Control, exchange: Asks, letters: "U", handler: "on_unset",
            label: ("return the key", "退还键"),
            description: ("delete my key", "删除我的键"),
        }
        Read(it) => {
            kind: Data, exchange: Asks, letters: "R", handler: "on_read",
            label: {fenced(lang.pick("read", "读取"), it.token, lang)},
            description: ("read{}", "读取{}", with(it.token)),
        }
        Look(_) => { kind: Data, exchange: Asks, letters: "R", handler: "on_message", label: ("read", "读取") }
        Value(_, value) => {
            kind: Data, exchange: Answers, letters: "R+", handler: "on_value",
            label: ("it is {value}", "数值为 {value}"),
            description: ("the value is {value}", "数值为 {value}"),
        }
        Write(it, value) => {
            kind: Data, exchange: Asks, letters: "W", handler: "on_write",
            label: {fenced(&say!(lang, "write {value}", "写入 {value}"), it.token, lang)},
            description: ("write {value}{}", "写入 {value}{}", with(it.token)),
        }
        Written(_) => { kind: Data, exchange: Answers, letters: "W+", handler: "finish", label: ("written", "已写入") }
        Refused(..) => {
            kind: Data, exchange: Answers, letters: "no", handler: "on_refused",
            label: ("refused", "拒绝"),
            description: ("refused", "已拒绝"),
        }
    }};
    // Token zero means that the worker does not know its entry, and searches the queue for it.
    if matches!(message, Children(0, _)) {
        row.handler = "on_searched";
    }
    row
}

/// A worker's band in the history strip says "got the lock", not "holds", because a job can end without a note.
pub fn note(note: &Note, world: Option<&World<Locks>>, lang: Lang) -> NoteRow {
    use Note::*;
    let is_queue = world.is_some_and(|world| world.protocol().mode == Mode::Queue);
    let is_delayed = world.is_some_and(|world| world.protocol().lock_delay.0 > 0);
    let (lease, tint) = (if is_queue { lang.pick("session", "会话") } else { lang.pick("lease", "租约") }, Tint(7));
    let wakes = |woken: &u16| match woken {
        0 => String::new(),
        1 => say!(lang, ", which wakes 1 waiter", "，唤醒 1 个等待者"),
        _ => say!(lang, ", which wakes {woken} waiters", "，唤醒 {woken} 个等待者"),
    };
    kit::notes! { world, lang, match note {
        Issued(token, id) if is_queue => {
            rank: Minor,
            text: ("adds {} to the queue as entry {token}", "把 {} 加入队列，条目号为 {token}", name(world, *id)),
        }
        Issued(token, id) => {
            rank: Minor,
            text: ("grants {} the lock, with token {token}", "把锁和令牌 {token} 授予 {}", name(world, *id)),
            begins_state: ("locked by {}", "{} 持锁", name(world, *id)),
            tint: world.map_or(tint, |world| colour(world, *id)),
        }
        Released(token, woken) if is_queue => {
            rank: Minor, text: ("deletes entry {token} on request{}", "应请求删除条目 {token}{}", wakes(woken)),
            history_label: ("released", "释放"),
        }
        Released(token, _) => {
            rank: Minor, text: ("frees the lock of token {token} on request", "应请求释放令牌 {token} 的锁"),
            history_label: ("released", "释放"), ends_state: true,
        }
        Expired(token, woken) if is_queue => {
            rank: Major,
            text: (
                "sees a session run out, and deletes its entry {token}{}",
                "发现有会话到期，删除其条目 {token}{}",
                wakes(woken),
            ),
            timeline_mark: Role, history_label: ("expired", "到期"),
        }
        Expired(token, _) if is_delayed => {
            rank: Major,
            text: (
                "sees the lease of token {token} run out, and blocks the lock for a while",
                "发现令牌 {token} 的租约到期，暂时封锁这把锁",
            ),
            timeline_mark: Role,
            history_label: ("expired", "到期"),
            begins_state: ("lock delay", "锁延迟"),
            tint: Tint::NEUTRAL,
        }
        Expired(token, _) => {
            rank: Major,
            text: (
                "sees the lease of token {token} run out, and frees the lock for the next worker",
                "发现令牌 {token} 的租约到期，把锁让给下一个工作节点",
            ),
            timeline_mark: Role, history_label: ("expired", "到期"), ends_state: true,
        }
        Reopened if is_delayed => {
            rank: Minor, text: ("ends the lock delay, and offers the lock again", "结束锁延迟，重新开放锁"),
            ends_state: true,
        }
        Reopened => { rank: Detail, text: ("offers the lock again", "重新开放锁"), ends_state: true }
        Watching(token, watched) => {
            rank: Detail, text: ("lets entry {token} watch entry {watched}", "登记条目 {token} 监视条目 {watched}"),
        }
        Found(token) => {
            rank: Minor,
            text: ("finds that it already has entry {token} in the queue", "发现队列里已有自己的条目 {token}"),
        }
        Holds(0) => {
            rank: Major, text: ("counts a majority of the keys, and gets the lock", "凑齐多数的键，获得锁"),
            timeline_mark: Role,
            history_label: ("holds", "持锁"),
            begins_state: ("got the lock", "获得了锁"),
            tint: tint,
        }
        Holds(token) => {
            rank: Major, text: ("gets the lock, with token {token}", "获得锁，令牌为 {token}"),
            timeline_mark: Role,
            history_label: ("holds", "持锁"),
            begins_state: ("got the lock", "获得了锁"),
            tint: tint,
        }
        Renewed => {
            rank: Detail, text: ("has renewed its {lease}", "已续期{lease}"),
            history_label: ("renewed", "续期"),
        }
        Lapsed => {
            rank: Minor,
            text: ("stops trusting its {lease}, which has run out by its own count", "按自己的计时认定{lease}已到期"),
            ends_state: true,
        }
        Lost => {
            rank: Major, text: ("learns from K that its {lease} has ended", "从 K 得知自己的{lease}已结束"),
            timeline_mark: Role, ends_state: true,
        }
        TooLate => {
            rank: Minor, text: ("gets its answer too late to trust the {lease}", "收到答复太迟，不能再信任这份{lease}"),
        }
        Outvoted => {
            rank: Minor, text: ("gets no majority of the keys, and will try again", "没有凑齐多数的键，稍后重试"),
            history_label: ("no majority", "未获多数"),
        }
        Decided(true) => {
            rank: Detail, text: ("decides to write", "决定写入"),
            timeline_mark: Role, history_label: ("checks", "检查"), ends_state: true,
        }
        Decided(false) => {
            rank: Major, text: ("finds its {lease} over, and gives up without writing", "发现{lease}已结束，放弃写入"),
            timeline_mark: Role, ends_state: true,
        }
        Read(_) => { rank: Detail, text: ("accepts a read", "接受读取") }
        Wrote(_, old, new) if *new == old + 1 => {
            rank: Major, text: ("raises the number from {old} to {new}", "把数值从 {old} 加到 {new}"),
            timeline_mark: Commit, history_label: ("written", "写入"),
        }
        Wrote(_, old, new) => {
            rank: Major,
            text: (
                "accepts an outdated write, and overwrites {old} with {new}",
                "接受了过时的写入，用 {new} 覆盖 {old}",
            ),
            timeline_mark: Commit, history_label: ("written", "写入"),
        }
        Refused(id, true) => {
            rank: Major,
            text: ("refuses the write of {}, and keeps its number", "拒绝 {} 的写入，数值保持不变", name(world, *id)),
            timeline_mark: Role, history_label: ("refused", "拒绝"),
        }
        Refused(id, false) => {
            rank: Major, text: ("refuses the read of {}", "拒绝 {} 的读取", name(world, *id)),
            timeline_mark: Role, history_label: ("refused", "拒绝"),
        }
        Ignored => {
            rank: Minor,
            text: ("ignores the new job, which only an idle worker can take", "不受理这个只有空闲节点才能接的新作业"),
        }
    }}
}
