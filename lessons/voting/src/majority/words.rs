//! Messages, notes and lies in words.

use super::super::{Lies, Mode, ModeWording, World};
use super::plates::tint;
use crate::protocol::majority::{Input, Majority, Message, Note, Output, Timer, lies};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Lie, NodeId};
use kit::session::{LieChoice, MessageRow, NoteRow, Wanted};

impl ModeWording for Majority {
    #[rustfmt::skip]
    const LIES: Lies = Lies(&[
        ("wrong", lies::WRONG, Text::new("give a wrong answer", "给出错误答案")),
        ("alike", lies::ALIKE, Text::new("give an answer that is too high by 1", "给出偏大 1 的答案")),
        ("silent", lies::SILENT, Text::new("say nothing", "不作声")),
        ("split", lies::SPLIT, Text::new("give only the first voter the right answer", "只给第一个表决器正确答案")),
    ]);

    fn message(message: &Message, wanted: Wanted) -> MessageRow {
        let chip = |value: &u32| (value.to_string(), tint(*value));
        kit::messages! { wanted, match message {
            Message::Input { input, .. } => {
                kind: Client, exchange: Asks, letters: "x", handler: "majority::compute",
                label: {Self::request(*input, wanted.lang())},
            }
            Message::Answer { round, value } => {
                kind: Vote, exchange: Answers, letters: "y", handler: "majority/voter::on_answer",
                label: ("answer", "答案"), chip: chip(value),
                description: ("answer {value}, for input {round}", "答案 {value}，针对输入 {round}"),
            }
            Message::Output { output: Output::Value(value), .. } => {
                kind: Client, exchange: Answers, letters: "O", handler: "majority/client::on_output",
                label: ("output", "输出"), chip: chip(value),
                description: ("output: {value}", "输出：{value}"),
            }
            Message::Output { .. } => {
                kind: Client, exchange: Answers, letters: "?", handler: "majority/client::on_output",
                label: ("no majority", "没有多数"),
                description: ("output: no majority", "输出：没有多数"),
            }
        }}
    }
    fn note(note: &Note, world: Option<&World>, lang: Lang) -> NoteRow {
        kit::notes! { world, lang, match note {
            Note::WrongAnswer { .. } => {
                rank: Minor, text: ("fails to give the right answer", "没能给出正确答案"),
                timeline_mark: Fault, history_label: ("wrong", "出错"),
            }
            Note::Voted { value, votes, .. } => {
                rank: Minor,
                text: (
                    "settles on {value}, the answer of {votes} of {} modules",
                    "选定 {value}，即 {votes}/{} 个模块的答案",
                    Self::of(world).map_or(0, |it| it.modules),
                ),
                timeline_mark: Commit, history_label: ("decides", "选定"),
            }
            Note::NoMajority { .. } => {
                rank: Major, text: ("finds no majority of modules that agree", "没有得到多数模块一致的答案"),
                timeline_mark: Commit, history_label: ("no majority", "没有多数"),
            }
            Note::VoterFailed { .. } => {
                rank: Major, text: ("falsifies or withholds the result of its vote", "篡改或扣下了表决结果"),
                timeline_mark: Fault, history_label: ("wrong", "出错"),
            }
            Note::Used { output: Output::Value(value), right, .. } => {
                rank: Major,
                text: (
                    "uses the {} result {value}",
                    "采用{}的结果 {value}",
                    if *right { lang.pick("right", "正确") } else { lang.pick("wrong", "错误") },
                ),
                timeline_mark: Client,
            }
            Note::Used { .. } => {
                rank: Major, text: ("gets no result, for lack of a majority", "因为没有多数而得不到结果"),
                timeline_mark: Client,
            }
            Note::QueueFull => { rank: Minor, text: ("has a full queue and drops the request", "队列已满，丢弃了请求") }
            Note::NotTheClient => {
                rank: Minor, text: ("is not a client and ignores the request", "不是客户端，忽略了请求"),
            }
        }}
    }
    fn timer(timer: Timer, lang: Lang) -> String {
        match timer {
            Timer::Deadline => say!(lang, "voting deadline", "表决截止定时器"),
            Timer::GiveUp => say!(lang, "client timeout", "客户端超时定时器"),
            Timer::Next => say!(lang, "next input timer", "下次输入定时器"),
        }
    }
    fn request(Input(number): Input, lang: Lang) -> String {
        say!(lang, "compute {number}²", "计算 {number}²")
    }
    fn reply(output: &Output, lang: Lang) -> String {
        match *output {
            Output::Value(value) => value.to_string(),
            Output::NoMajority => say!(lang, "no majority", "没有多数"),
        }
    }
    /// The last of the four lies, "split", needs several receivers, so only a module with several voters offers it.
    fn lie_choices(&self, node: NodeId, _: Lie) -> Vec<LieChoice> {
        let count = match self.is_module(node) {
            true if self.voters > 1 => 4,
            _ if node == self.client_id() => 0,
            _ => 3,
        };
        Self::LIES.choices().take(count).collect()
    }
}
