//! Formats and parses the commands and replies of a key-value register (put, get, compare-and-swap), for all lessons
//! that use one.

use crate::session::{Returned, ViewRow};
use crate::{disk_row, joined, memory_row};
use engine::i18n::{Lang, say};
use engine::protocols::client::{Client, ClientNote};
use engine::protocols::register::{Command, Key, Reply, Value};
use engine::sim::NodeId;

/// A command in short notation: `x=1`, `x?` or `x:1→2`.
pub fn command(command: Command) -> String {
    match command {
        Command::Put { key, value } => format!("{key}={value}"),
        Command::Get { key } => format!("{key}?"),
        Command::Cas { key, expect: Some(expect), value } => format!("{key}:{expect}→{value}"),
        Command::Cas { key, expect: None, value } => format!("{key}:∅→{value}"),
    }
}

/// Like [`command`], but without a swap's expected value, so that it fits a log's cell.
pub fn short(asked: Command) -> String {
    match asked {
        Command::Cas { key, value, .. } => format!("{key}→{value}"),
        _ => command(asked),
    }
}

/// Shortens a label that is wider than its cell: `x=118` becomes `x118`.
pub fn fitted(mut label: String) -> String {
    if label.chars().count() > 4 {
        label.retain(|letter| letter != '=');
    }
    label
}

/// Describes a client's request.
pub fn request(request: &Command, lang: Lang) -> String {
    match *request {
        Command::Put { key, value } => say!(lang, "write {key} = {value}", "写入 {key} = {value}"),
        Command::Get { key } => say!(lang, "read {key}", "读取 {key}"),
        Command::Cas { key, expect, value } => {
            let from = expect.map_or_else(|| "∅".to_owned(), |value| value.to_string());
            say!(lang, "set {key} from {from} to {value}", "若 {key} 为 {from} 则改为 {value}")
        }
    }
}

/// Describes a reply to a client.
pub fn reply(reply: Reply, lang: Lang) -> String {
    match reply {
        Reply::Written => say!(lang, "written", "已写入"),
        Reply::Value(Some(value)) => format!("{value}"),
        Reply::Value(None) => say!(lang, "nothing there", "尚无值"),
        Reply::Swapped(true) => say!(lang, "swapped", "已替换"),
        Reply::Swapped(false) => say!(lang, "not as expected", "与预期不符，未替换"),
    }
}

/// What a read has found. Other replies have none.
pub fn returned(reply: Reply) -> Option<Returned> {
    let Reply::Value(value) = reply else { return None };
    Some(Returned::Value(value.map(u64::from)))
}

/// Describes a client's message to a server.
pub fn asked(sequence: u64, asked: Command, lang: Lang) -> String {
    let asked = command(asked);
    say!(lang, "request {sequence}: {asked}", "请求 {sequence}：{asked}")
}

/// Describes a server's message to a client.
pub fn answered(sequence: u64, answer: Reply, lang: Lang) -> String {
    let answer = reply(answer, lang);
    say!(lang, "reply {sequence}: {answer}", "答复 {sequence}：{answer}")
}

/// Describes a client's note about its requests.
pub fn client(note: ClientNote, name: impl Fn(&NodeId) -> String, lang: Lang) -> String {
    match note {
        ClientNote::Retried(sequence, to) => say!(
            lang,
            "no answer to request {sequence}: tries {to}",
            "请求 {sequence} 无答复，改试 {to}",
            to = name(&to)
        ),
        ClientNote::Redirected(sequence, to) => {
            say!(lang, "sends request {sequence} to {to} instead", "请求 {sequence} 改发给 {to}", to = name(&to))
        }
        ClientNote::GaveUp(sequence) => say!(
            lang,
            "gives up on request {sequence}: it may have taken effect",
            "放弃请求 {sequence}，它可能已经生效"
        ),
        ClientNote::QueueFull => queue_full(lang),
    }
}

/// Describes a client's refusal to queue another request.
pub(crate) fn queue_full(lang: Lang) -> String {
    say!(lang, "too many requests are waiting", "排队的请求过多")
}

/// Describes a server's note about a duplicate request.
pub fn duplicate(sequence: u64, client: &str, lang: Lang) -> String {
    say!(
        lang,
        "request {sequence} of {client} was already applied, so it is not applied again",
        "{client} 的请求 {sequence} 已应用过，不再重复"
    )
}

/// A client's rows in the State tab: the number of its last request and, while it is running, its current activity.
pub fn client_rows(
    sequence: u64,
    client: Option<&Client>,
    name: impl Fn(NodeId) -> String,
    lang: Lang,
) -> Vec<ViewRow> {
    let mut rows = vec![disk_row(lang.pick("sequence", "请求序号"), sequence.to_string())];
    if let Some(client) = client {
        let waiting = client.waiting.map(|waiting| format!("#{} {}", waiting.sequence, command(waiting.command)));
        rows.extend(request_rows(waiting, name(client.server), client.queue.count(), lang));
    }
    rows
}

/// The rows of any client that asks one server at a time: its pending request, that server, and its queue.
pub fn request_rows(waiting: Option<String>, server: String, queued: usize, lang: Lang) -> [ViewRow; 3] {
    [
        memory_row(lang.pick("waiting", "等待中"), joined(waiting, "")),
        memory_row(lang.pick("asks", "询问"), server),
        queue_row(queued, lang),
    ]
}

/// The row with the number of requests in a client's queue.
pub fn queue_row(queued: usize, lang: Lang) -> ViewRow {
    memory_row(lang.pick("queue", "队列"), queued.to_string())
}

/// The first write of a story.
pub const FIRST_WRITE: Command = Command::Put { key: Key(0), value: 1 };

/// The requests that clients can be made to send next; `written` returns how many requests a client has made.
pub fn asks(
    clients: impl Iterator<Item = NodeId>,
    written: impl Fn(NodeId) -> u64,
) -> impl Iterator<Item = (NodeId, Command)> {
    clients.flat_map(move |id| commands(written(id)).map(|command| (id, command)))
}

/// Every write has a distinct value, so that a history shows who wrote what.
fn commands(written: u64) -> [Command; 4] {
    let value = u32::try_from(written + 1).unwrap_or(u32::MAX);
    [
        Command::Put { key: Key(0), value },
        Command::Put { key: Key(1), value },
        Command::Get { key: Key(0) },
        // A swap writes a value from 100 to 199, which tells it apart from an early put.
        Command::Cas { key: Key(0), expect: Some(1), value: 100 + value % 100 },
    ]
}

/// `put x 1`, `get x`, `cas x 1 2`, `cas x none 2`.
pub fn parse(words: &str) -> Option<Command> {
    let words: Vec<&str> = words.split_whitespace().collect();
    match words[..] {
        ["put", key, value] => Some(Command::Put { key: parse_key(key)?, value: number(value)? }),
        ["get", key] => Some(Command::Get { key: parse_key(key)? }),
        ["cas", key, expect, value] => {
            let expect = if expect == "none" { None } else { Some(number(expect)?) };
            Some(Command::Cas { key: parse_key(key)?, expect, value: number(value)? })
        }
        _ => None,
    }
}

/// The text that [`parse`] reads as this request.
pub fn print(request: &Command) -> String {
    match *request {
        Command::Put { key, value } => format!("put {key} {value}"),
        Command::Get { key } => format!("get {key}"),
        Command::Cas { key, expect, value } => {
            let expect = expect.map_or_else(|| "none".to_owned(), |value| value.to_string());
            format!("cas {key} {expect} {value}")
        }
    }
}

/// The methods of [`crate::session::Wording`] for a lesson whose requests and replies are those of the register.
#[macro_export]
macro_rules! wording {
    () => {
        fn request(request: &Command, lang: Lang) -> String {
            $crate::register::request(request, lang)
        }
        fn reply(reply: &Reply, lang: Lang) -> String {
            $crate::register::reply(*reply, lang)
        }
        fn parse_request(words: &str) -> Option<Command> {
            $crate::register::parse(words)
        }
        fn print_request(request: &Command) -> String {
            $crate::register::print(request)
        }
    };
}

pub use wording;

fn number(word: &str) -> Option<Value> {
    word.parse().ok()
}

/// Each of the 26 keys is written as one letter: `Key(0)` is `x`.
fn parse_key(word: &str) -> Option<Key> {
    (0..26).map(Key).find(|key| key.to_string() == word)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_wide_labels_are_shortened() {
        let labels = ["x=∅", "x=99", "x=118"].map(|label| fitted(label.to_owned()));
        assert_eq!(labels, ["x=∅", "x=99", "x118"]);
    }

    #[test]
    fn requests_are_read_as_they_are_written() {
        let put = Command::Put { key: Key(0), value: 7 };
        assert_eq!(parse("put x 7"), Some(put));
        assert_eq!(parse(" get  y "), Some(Command::Get { key: Key(1) }));
        let cas = Command::Cas { key: Key(2), expect: None, value: 1 };
        assert_eq!(parse("cas z none 1"), Some(cas));
        for words in ["put x 7", "get y", "cas z none 1", "cas x 3 4"] {
            assert_eq!(parse(words).map(|request| print(&request)).as_deref(), Some(words));
        }
        for wrong in ["", "put x", "put X 1", "put x -1", "put x 99999999999", "del x"] {
            assert_eq!(parse(wrong), None, "{wrong}");
        }
    }
}
