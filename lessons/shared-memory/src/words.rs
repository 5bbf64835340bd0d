//! The wording of stamps, messages and notes.

use super::SharedMemoryLesson;
use super::view::{colour, stamp_chip};
use crate::protocol::{Abd, Message, Note, Stamp, Timer, Version};
use engine::i18n::{Lang, say};
use engine::protocols::register::{Command, Key, Reply};
use engine::sim::{NodeId, World};
use kit::session::{Handled, MessageRow, NoteRow, Picture, Wanted, Wording};
use kit::{phrases, register};

/// A stamp, such as `t2` or `t2·C1`.
pub fn stamp(Stamp { counter, writer }: Stamp) -> String {
    match writer {
        0 => format!("t{counter}"),
        _ => format!("t{counter}·C{writer}"),
    }
}

/// The content of a register, such as `x=2`.
pub fn content(key: Key, version: Version) -> String {
    version.value.map_or_else(|| format!("{key}=∅"), |value| format!("{key}={value}"))
}

fn with_stamp(key: Key, version: Version, lang: Lang) -> String {
    say!(lang, "{} with stamp {}", "{}（版本戳 {}）", content(key, version), stamp(version.stamp))
}

impl Wording for SharedMemoryLesson {
    fn handler(world: &World<Abd>, node: NodeId, handled: Handled<'_, Abd>) -> &'static str {
        match handled {
            Handled::Boot => "boot",
            Handled::Message(handled) => message(handled, Wanted::Style).handler,
            Handled::Timer(Timer::Resend) => "on_resend",
            Handled::Timer(Timer::Next) => "on_next",
            Handled::Request(_) if Self::is_server(world, node) => "on_request",
            Handled::Request(_) => "begin",
        }
    }
    fn timer(timer: &Timer, lang: Lang) -> String {
        phrases! { lang, match timer {
            Timer::Resend => say("resend timer", "重发定时器"),
            Timer::Next => say("next request timer", "下次请求定时器"),
        } }
    }
    register::wording!();
}

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    let lang = wanted.lang();
    kit::messages! { wanted, match message {
        Message::Query { key, .. } => {
            kind: Vote, exchange: Asks, letters: "Q", handler: "on_query",
            label: ("what is {key}?", "查询 {key}"),
            description: ("query for {key}", "查询 {key}"),
        }
        Message::Have { version, .. } => {
            kind: Vote, exchange: Answers, letters: "V", handler: "on_have",
            label: {version.value.map_or_else(|| say!(lang, "empty", "为空"), |value| say!(lang, "I have {value}", "值为 {value}"))},
            chip: stamp_chip(version.stamp, lang),
            description: (
                "stamp {}: {}",
                "版本戳 {}：{}",
                stamp(version.stamp), register::reply(Reply::Value(version.value), lang),
            ),
        }
        Message::Store { key, version, .. } => {
            kind: Data, exchange: Asks, letters: "S", handler: "on_store",
            label: ("store {}", "保存 {}", content(*key, *version)), chip: stamp_chip(version.stamp, lang),
            description: ("store {}", "请保存 {}", with_stamp(*key, *version, lang)),
        }
        Message::Stored { op } => {
            kind: Data, exchange: Answers, letters: "ok", handler: "on_stored",
            label: ("confirmed", "确认"),
            description: ("confirmation for request {op}", "确认请求 {op}"),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<Abd>>, lang: Lang) -> NoteRow {
    use Note::*;
    let describe = |key: &Key, it: &Version| {
        if it.value.is_some() { with_stamp(*key, *it, lang) } else { say!(lang, "an empty {key}", "空的 {key}") }
    };
    kit::notes! { world, lang, match note {
        Stamped(key, it) => {
            rank: Minor, text: ("begins to write {}", "开始写入 {}", describe(key, it)),
            begins_state: ("writes {}", "写入 {}", content(*key, *it)), tint: colour(it.stamp),
        }
        Found(key, it) => {
            rank: Minor, text: ("chooses {} from the servers' answers", "从服务器的应答中选出 {}", describe(key, it)),
            begins_state: ("writes back {}", "回写 {}", content(*key, *it)), tint: colour(it.stamp),
        }
        Replaced(by, key, it) => {
            rank: Major,
            text: (
                "stores {1}, sent by {0}",
                "保存 {0} 发来的 {1}",
                SharedMemoryLesson::name(world, *by), describe(key, it),
            ),
            history_label: ("stored", "保存"),
            begins_state: ("has {}", "存有 {}", content(*key, *it)),
            tint: colour(it.stamp),
        }
        Overtaken(old) => {
            rank: Minor,
            text: (
                "confirms the older stamp {}, but keeps its newer value",
                "确认较旧的版本戳 {}，但保留自己较新的值",
                stamp(*old),
            ),
            history_label: ("keeps newer", "保留新值"),
        }
        // The narration tells replies and abandoned requests by itself.
        Returned(Command::Get { key }, it) => {
            rank: Detail, text: ("has read {}", "读到 {}", describe(key, it)),
            timeline_mark: Commit, history_label: ("read done", "读取完成"), ends_state: true,
        }
        Returned(command, it) => {
            rank: Detail, text: ("has written {}", "已写入 {}", describe(&command.key(), it)),
            timeline_mark: Commit, history_label: ("write done", "写入完成"), ends_state: true,
        }
        GaveUp(op) => {
            rank: Detail,
            text: ("gives up on request {op}, which may have taken effect", "放弃可能已经生效的请求 {op}"),
            history_label: ("gives up", "放弃"), ends_state: true,
        }
        QueueFull => {
            rank: Minor, text: ("has too many requests waiting, and refuses another", "因排队的请求过多而拒绝新请求"),
        }
        Refused => { rank: Minor, text: ("does not offer this operation", "不提供这种操作") }
    }}
}
