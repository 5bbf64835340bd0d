//! The wording of values, messages and notes.

use crate::ConsistencyLesson;
use crate::properties::command;
use crate::protocol::{KEYS, Message, Note, Operation, REPLICAS_MAX, Request, Store, Timer, Vector, Write};
use engine::i18n::{Lang, say};
use engine::protocols::register::{Command, Key, Reply, Value};
use engine::sim::{NodeId, World};
use kit::scene::{Capsule, Tint};
use kit::session::{Handled, MessageRow, NoteRow, Returned, Wanted, Wording};
use kit::{phrases, register};

/// The content of a key, such as `x=2`.
pub fn content(key: Key, value: Option<Value>) -> String {
    value.map_or_else(|| format!("{key}=∅"), |value| format!("{key}={value}"))
}

pub fn chip(key: Key, value: Option<Value>) -> (String, Tint) {
    (content(key, value), Tint::cycle(value.unwrap_or(0).into()))
}

/// A vector such as `[1,0]`. Trailing zeros are left out, down to `min_len` counts.
pub fn vector(counts: &Vector, min_len: u16) -> String {
    let used = counts.iter().rposition(|count| *count > 0).map_or(0, |last| last + 1);
    let counts = counts[..used.max(min_len.into())].iter().map(u32::to_string);
    format!("[{}]", kit::join_with(counts, ","))
}

fn request_capsule(operation: &Operation, lang: Lang) -> Capsule {
    let needs = match operation.needs == Vector::default() {
        true => String::new(),
        false => say!(lang, ", needs {}", "，依赖 {}", vector(&operation.needs, 2)),
    };
    match operation.command {
        Command::Put { key, value } => {
            Capsule::new(say!(lang, "write{needs}", "写入{needs}")).with_chip(chip(key, Some(value)))
        }
        read => Capsule::new(say!(lang, "read {}{needs}", "读取 {}{needs}", read.key())),
    }
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    let lang = wanted.lang();
    kit::messages! { wanted, match message {
        Message::Ask(operation) => {
            kind: Client, exchange: Asks, letters: "Q", handler: "on_ask",
            label: {request_capsule(operation, lang)},
        }
        Message::Answer(it) if matches!(it.command, Command::Get { .. }) => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_answer",
            label: ("found", "读到"), chip: chip(it.command.key(), it.value),
        }
        Message::Answer(_) => {
            kind: Client, exchange: Answers, letters: "A", handler: "on_answer",
            label: ("written", "已写入"),
        }
        Message::Copy(write) => {
            kind: Data, exchange: Asks, letters: "C", handler: "on_copy",
            label: ("copy", "复制"), chip: chip(write.key, Some(write.value)),
            description: (
                "copy of {}, with stamp {} of R{}",
                "复制 {}，时间戳 {}，来自 R{}",
                content(write.key, Some(write.value)), write.stamp.counter, write.stamp.replica,
            ),
        }
        Message::Got(number) => {
            kind: Data, exchange: Acks, letters: "ok", handler: "on_got",
            label: ("got it", "收到"),
            description: ("got copy {number}", "已收到第 {number} 次复制"),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<Store>>, lang: Lang) -> NoteRow {
    use Note::*;
    let written = |write: &Write| content(write.key, Some(write.value));
    let number = |world: &World<Store>, id: &NodeId| world.protocol().number(*id);
    kit::notes! { world, lang, match note {
        Began(command) => { rank: Detail, text: ("begins to {}", "开始{}", register::request(command, lang)) }
        // Only a detail, because the narration already reports every reply.
        Finished(Command::Get { key }, value) => {
            rank: Detail, text: ("has read {}", "读到 {}", content(*key, *value)),
            timeline_mark: Commit,
        }
        Finished(command, value) => {
            rank: Detail, text: ("has written {}", "已写入 {}", content(command.key(), *value)),
            timeline_mark: Commit,
        }
        Moved(to) => { rank: Major, text: ("moves to R{to}", "改用 R{to}"), history_label: ("moves", "换副本") }
        Repeated => {
            rank: Minor, text: ("has no answer, and repeats its request", "没有收到答复，重发请求"),
            history_label: ("repeats", "重发"),
        }
        Declined => { rank: Minor, text: ("cannot take this request now", "现在不能受理这个请求") }
        Accepted(client, write) => {
            rank: Major, text: ("accepts {} from C{}", "接受 C{1} 写入的 {0}", written(write), number(world, client)),
            begins_state: {written(write)}, tint: Tint::cycle(write.value.into()),
        }
        Applied(write) => {
            rank: Major, text: ("gets {} from R{}", "从 R{1} 得到 {0}", written(write), write.stamp.replica),
            history_label: ("copy", "复制"),
        }
        Held(write) => {
            rank: Minor,
            text: ("holds back {}, because an earlier write is missing", "因为还缺更早的写入，暂存 {}", written(write)),
            history_label: ("holds back", "暂存"),
        }
        Waits(client, _) => {
            rank: Major,
            text: (
                "lets C{} wait, because it lacks a write that the token names",
                "还缺令牌所要求的写入，让 C{} 等待",
                number(world, client),
            ),
            timeline_mark: Role, history_label: ("waits", "等待"),
        }
        Forwarded(client) => {
            rank: Minor, text: ("passes the request of C{} on to R1", "把 C{} 的请求转给 R1", number(world, client)),
        }
    }}
}

impl Wording for ConsistencyLesson {
    fn handler(world: &World<Store>, node: NodeId, handled: Handled<'_, Store>) -> &'static str {
        let is_replica = node.0 < world.protocol().replicas;
        match handled {
            Handled::Boot => "boot",
            Handled::Message(Message::Answer(_)) if is_replica => "on_message",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Copy(_)) => "send_copies",
            Handled::Timer(Timer::Resend) => "on_resend",
            Handled::Timer(Timer::Next) => "on_next",
            Handled::Request(_) if is_replica => "on_request",
            Handled::Request(_) => "begin",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Copy(number) => say("resend timer of copy {number}", "第 {number} 次复制的重发定时器"),
            Timer::Resend => say("resend timer", "重发定时器"),
            Timer::Next => say("next request timer", "下次请求定时器"),
        } }
    }
    fn request(request: &Request, lang: Lang) -> String {
        phrases! { lang, match request {
            Request::Read(key) => say("read {key}", "读取 {key}"),
            Request::Write(key, None) => say("write {key}", "写入 {key}"),
            Request::Write(key, Some(value)) => say("write {key} = {value}", "写入 {key} = {value}"),
            Request::Move(to) => say("move to R{to}", "改用 R{to}"),
        } }
    }
    fn reply(reply: &Reply, lang: Lang) -> String {
        register::reply(*reply, lang)
    }
    fn parse_request(words: &str) -> Option<Request> {
        let words = kit::join_with(words.split_whitespace().map(str::to_owned), " ");
        let moves = (0..REPLICAS_MAX as u16).map(|id| Request::Move(NodeId(id)));
        let mut all = KEYS.into_iter().flat_map(|key| [Request::Read(key), Request::Write(key, None)]).chain(moves);
        all.find(|request| Self::print_request(request).eq_ignore_ascii_case(&words))
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Read(key) => format!("read {key}"),
            Request::Write(key, _) => format!("write {key}"),
            Request::Move(to) => format!("move R{to}"),
        }
    }
    fn export_request(request: &Request) -> String {
        command(*request).map_or_else(|| Self::print_request(request), |it| register::print(&it))
    }
    fn export_reply(reply: &Reply) -> Option<Returned> {
        Some(match reply {
            Reply::Value(value) => Returned::Value(value.map(u64::from)),
            _ => Returned::Done,
        })
    }
}
