//! The protocol's messages, requests and notes in words.

use crate::FoundationsLesson as This;
use crate::decisions::name;
use crate::protocol::{Consensus, Message, Note, Phase, Position, Request, Timer};
use crate::view::chip;
use engine::i18n::{Lang, say};
use engine::sim::World;
use kit::session::{MessageRow, NoteRow, Wanted, Wording};

pub fn message(message: &Message, wanted: Wanted) -> MessageRow {
    kit::messages! { wanted, match message {
        Message::Value { value, asks: false } => {
            kind: Data, exchange: Asks, letters: "V", handler: "on_value",
            label: ("my value", "我的值"), chip: chip(Some(*value)),
        }
        Message::Value { value, asks: true } => {
            kind: Periodic, exchange: Asks, letters: "Va", handler: "on_value",
            label: ("yours? mine", "你的呢？我的是"), chip: chip(Some(*value)),
            description: ("my value is {value}; what is yours?", "我的值是 {value}，你的呢？"),
        }
        Message::Report { round, value } | Message::Kept(Position { round, value, phase: Phase::Reported }) => {
            kind: Data, exchange: Asks, letters: "R", handler: "on_report",
            label: ("report", "报告"), chip: chip(Some(*value)),
            description: ("report of {value} in round {round}", "第 {round} 轮报告 {value}"),
        }
        Message::Proposal { round, value } | Message::Kept(Position { round, phase: Phase::Proposed(value), .. }) => {
            kind: Vote, exchange: Asks, letters: "Pr", handler: "on_proposal",
            label: ("proposal", "提议"), chip: chip(*value),
            description: ("proposal of “{}” in round {round}", "第 {round} 轮提议“{}”", chip(*value).0),
        }
        Message::Decided { value, asks: false } => {
            kind: Control, exchange: Asks, letters: "D", handler: "on_decided",
            label: ("decided", "已决定"), chip: chip(Some(*value)),
        }
        Message::Decided { value, asks: true } => {
            kind: Periodic, exchange: Asks, letters: "Da", handler: "on_decided",
            label: ("you too? decided", "你呢？我已决定"), chip: chip(Some(*value)),
            description: ("I have decided {value}; have you?", "我已决定 {value}，你呢？"),
        }
    }}
}

pub fn note(note: &Note, world: Option<&World<Consensus>>, lang: Lang) -> NoteRow {
    kit::notes! { world, lang, match note {
        Note::Began => { rank: Minor, text: ("begins, and sends its value", "开始，并发出自己的值") }
        Note::HasBegun => { rank: Minor, text: ("has already begun, and begins only once", "已经开始过了，不会再开始一次") }
        Note::Heard { from, value } => {
            rank: Detail, text: ("learns that {} has the value {value}", "得知 {} 的值是 {value}", name(*from)),
        }
        Note::Missed { from } => {
            rank: Major, text: ("stops waiting for {}'s value", "不再等待 {} 的值", name(*from)),
            history_label: ("timeout", "超时"),
        }
        Note::Proposed { round, value } => {
            rank: Detail, text: ("proposes “{}” in round {round}", "在第 {round} 轮提议“{}”", chip(*value).0),
        }
        Note::Adopted { round, value } => {
            rank: Minor,
            text: ("ends round {round} without a decision, and adopts {value}", "在第 {round} 轮未能决定，改用提议的 {value}"),
            text_if_repeated: ("adopts a proposed value in # rounds", "在 # 轮中采用了提议的值"),
        }
        Note::Tied { round, value } => {
            rank: Minor,
            text: ("ends round {round} in a tie, and goes on with {value}", "在第 {round} 轮遇到平局，带着 {value} 继续"),
            text_if_repeated: ("ends # rounds in a tie", "有 # 轮以平局结束"),
        }
        Note::Tossed { round, value } => {
            rank: Minor,
            text: ("ends round {round} in a tie, and tosses {value}", "在第 {round} 轮遇到平局，抛硬币得到 {value}"),
            text_if_repeated: ("tosses a coin in # rounds", "在 # 轮中抛了硬币"),
        }
        Note::Skipped { round } => {
            rank: Detail, text: ("catches up with another node in round {round}", "在第 {round} 轮追上另一个节点"),
        }
        Note::Decided { value } => {
            rank: Major, text: ("decides {value}", "决定 {value}"), timeline_mark: Commit, history_label: ("decides", "决定"),
        }
        Note::UsesCoin => { rank: Minor, text: ("will settle ties with a coin", "今后遇到平局就抛硬币") }
    }}
}

impl Wording for This {
    fn timer(timer: &Timer, lang: Lang) -> String {
        match timer {
            Timer::Repeat => say!(lang, "repeat timer", "重发定时器"),
            Timer::Timeout => say!(lang, "timeout", "超时"),
        }
    }
    fn request(request: &Request, lang: Lang) -> String {
        match request {
            Request::Begin => say!(lang, "begin", "开始"),
            Request::UseCoin => say!(lang, "use a coin", "改用硬币"),
        }
    }
    /// No request gets a reply: a node's decision is a note.
    fn reply((): &(), _: Lang) -> String {
        String::new()
    }
    fn parse_request(words: &str) -> Option<Request> {
        [Request::Begin, Request::UseCoin].into_iter().find(|request| Self::print_request(request) == words)
    }
    fn print_request(request: &Request) -> String {
        match request {
            Request::Begin => "begin",
            Request::UseCoin => "coin",
        }
        .to_owned()
    }
}
