//! The questions of the tab *Practice*. Each is a step of a real run: `cargo xtask record` finds them with the
//! searches in `tests/lesson/practice.rs`, and stores them in `recorded/practice.txt`.

use super::MyProtocolLesson;
use crate::OPENING;
use crate::protocol::{MyProtocol, Note, Tell};
use engine::i18n::{Lang, Text, say};
use kit::scene::Tint;
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

practice::kinds!(MyProtocolLesson: Receive);

const TAKE: &str = "take";
const PASS_OVER: &str = "pass-over";

/// What the learner is given. It must hold all that decides the answer, and nothing that the node cannot know.
#[derive(Serialize)]
struct Receive {
    highest: u64,
    number: u64,
}

impl Kind for Receive {
    type P = MyProtocol;
    const ID: &str = "receive";
    const TITLE: &Text = &Text::new("Taking a number", "是否采用收到的数字");
    const FORM: Form = Form::Do;
    const SECTION: &str = "my-protocol.passed-over";
    /// The plainest comes first. Tests compare each case's answer with what the handler really does.
    const CASES: &[Case] = &[
        Case::new("higher", "A higher number", "更大的数字").answered(TAKE),
        Case::new("same", "The same number again", "同一个数字再次到达").answered(PASS_OVER),
        Case::new("lower", "A number that was overtaken", "迟到的较小数字").answered(PASS_OVER),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick("Take a number only if it is higher than the one on your disk.", "只接收比磁盘上的数字更大的数字。")
    }

    /// Sees the node before each step. `None` leaves out a step that makes no good question.
    fn given(view: &View<'_, MyProtocol>) -> Option<Self> {
        let (_, &Tell(number)) = view.message()?;
        let highest = view.disk.number;
        (highest > 0 && highest.max(number) <= 9).then_some(Self { highest, number })
    }

    /// Every question has the same options, so that they give nothing away.
    fn prompt(&self, lang: Lang) -> Prompt {
        let chip = |number: u64| [Value::chip(number, Tint::cycle(number))];
        let question = lang.pick(
            "You remember only the highest number that you took, and gaps are allowed. What do you do?",
            "你只记得接收过的最大数字，数字可以不连续。你怎么做？",
        );
        Prompt::new(lang.pick("A number arrives.", "一个数字到了。"), question)
            .role(lang.pick("receiver", "接收者"))
            .state(Field::new("highest", lang.pick("highest", "最大数字"), chip(self.highest)))
            .event(Field::new("number", lang.pick("number", "数字"), chip(self.number)))
            .option(TAKE, lang.pick("Take it", "接收"))
            .option(PASS_OVER, lang.pick("Pass over it", "忽略"))
            .ordered()
    }

    /// Reads what the handler did. A second copy of the rule could disagree with the protocol.
    fn answer(&self, outcome: &Outcome<'_, MyProtocol>) -> Option<Answer> {
        match outcome.notes.first()? {
            Note::Took(_) => Some(Answer::one(TAKE)),
            Note::PassedOver(_) => Some(Answer::one(PASS_OVER)),
            Note::NotTheSender => None,
        }
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        vec![WrongRule::new("take any number that differs", if self.number == self.highest { PASS_OVER } else { TAKE })]
    }

    /// A reason uses the question's values, and must be true of every question of its case.
    fn explain(&self, _: &Answer, lang: Lang) -> Explanation {
        use core::cmp::Ordering::{Equal, Greater, Less};
        let Self { highest, number } = self;
        let (case, reason) = match number.cmp(highest) {
            Greater => (
                "higher",
                say!(
                    lang,
                    "{number} is higher than {highest}, so you cannot have taken it before.",
                    "{number} 大于 {highest}，所以你不可能接收过它。"
                ),
            ),
            Equal => (
                "same",
                say!(
                    lang,
                    "You have taken {number} already. This copy would make it count twice.",
                    "你已经接收过 {number}，再接收这份副本就会算两次。"
                ),
            ),
            Less => (
                "lower",
                say!(
                    lang,
                    "{number} is lower than {highest}. Your disk does not say whether you took it, so you pass over it.",
                    "{number} 小于 {highest}。从磁盘上看不出是否接收过它，所以忽略。"
                ),
            ),
        };
        Explanation::new(case, reason).outline(&["highest", "number"])
    }
}
