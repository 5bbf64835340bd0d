//! The wording: the protocol's messages, requests and notes in words.

use super::MyProtocolLesson;
use crate::protocol::{MyProtocol, Next, Note, Tell, Timer};
use engine::i18n::{Lang, say};
use engine::sim::World;
use kit::scene::Tint;
use kit::session::{MessageRow, NoteRow, Wanted, Wording};

/// How each message is drawn and labelled. `kit::messages!` explains the fields.
pub fn message(message: &Tell, wanted: Wanted) -> MessageRow {
    kit::messages! { wanted, match message {
        Tell(number) => {
            kind: Data, exchange: Asks, letters: "N", handler: "on_message",
            label: ("number", "数字"), chip: (number.to_string(), Tint::cycle(*number)),
        }
    }}
}

/// A row for each note: its rank, and words that make a sentence after the node's name.
pub fn note(note: &Note, world: Option<&World<MyProtocol>>, lang: Lang) -> NoteRow {
    kit::notes! { world, lang, match note {
        Note::Took(number) => { rank: Major, text: ("takes {number}", "接收 {number}"), timeline_mark: Commit }
        Note::PassedOver(number) => {
            rank: Minor, text: ("passes over {number}, which it took before", "忽略已接收过的 {number}"),
        }
        Note::NotTheSender => {
            rank: Detail, text: ("is not the sender, and ignores the request", "不是发送者，不受理这个请求"),
        }
    }}
}

impl Wording for MyProtocolLesson {
    fn timer(Timer::Next: &Timer, lang: Lang) -> String {
        say!(lang, "next number timer", "下一个数字定时器")
    }
    fn request(_: &Next, lang: Lang) -> String {
        say!(lang, "tell the next number", "发送下一个数字")
    }
    fn reply(number: &u64, lang: Lang) -> String {
        say!(lang, "told {number}", "已发送 {number}")
    }
    fn parse_request(words: &str) -> Option<Next> {
        (words == "next").then_some(Next)
    }
    fn print_request(_: &Next) -> String {
        "next".to_owned()
    }
}
