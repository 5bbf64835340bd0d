//! `logs-and-clocks/stamp`: a bank's clock after it has received a payment.
//!
//! A *place* is an index into a vector clock, and stands for one bank.

use super::bank_name;
use crate::protocol::{Clocks, Message, Node};
use crate::view::STAMP;
use core::ops::RangeInclusive;
use engine::i18n::{Lang, Text, say};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

/// The numbers that the learner chooses from.
const OPTIONS: RangeInclusive<u64> = 2..=7;

#[derive(Serialize)]
pub struct Receipt {
    bank: String,
    payer: String,
    clock: Clock,
}

#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
enum Clock {
    Lamport { own: u64, payment: u64 },
    // Only one place is asked for, because the right one of several whole vectors can be guessed from the others.
    Vector { own: Vec<u32>, payment: Vec<u32>, place: usize },
}

impl Kind for Receipt {
    type P = Clocks;
    const ID: &str = "stamp";
    const TITLE: &Text = &Text::new("Updating a logical clock", "更新逻辑时钟");
    const FORM: Form = Form::Do;
    const SECTION: &str = "explain.lamport";
    /// The Lamport time, and each place in the vector of three banks.
    const VARIATIONS: u8 = 4;
    const CASES: &[Case] = &[
        Case::new("payment-ahead", "The payment's Lamport time is larger", "付款的 Lamport 时间更大"),
        Case::new("payment-not-ahead", "The payment's Lamport time is not larger", "付款的 Lamport 时间不比自己的大"),
        Case::new("own-place", "Your own count in the vector", "向量中自己的计数"),
        Case::new("news", "The payment knows more of another bank", "付款带来另一家银行更大的计数"),
        Case::new("no-news", "You know at least as much of another bank", "付款没有带来另一家银行更大的计数"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "For the Lamport time of a receipt, take the larger of your own time and the payment's, and add one. For its vector, take the larger count in each place, and add one in your own place only.",
            "收款的 Lamport 时间：取自己的时间与付款的时间中较大的一个，再加一。收款的向量：逐位取较大的计数，再只给自己那一位加一。",
        )
    }

    fn given(view: &View<'_, Clocks>) -> Option<Self> {
        let (from, Message::Payment { stamp, .. }) = view.message()? else { return None };
        let Node::Bank(own) = view.node? else { return None };
        // Variation 0 asks for the Lamport time, and variation n for place n - 1.
        let clock = match usize::from(view.variation).checked_sub(1) {
            None => Clock::Lamport { own: own.time, payment: stamp.time },
            // With a zero, taking the larger count could not be told from adding the two.
            Some(place) if *own.vector.get(place)? == 0 || stamp.vector[place] == 0 => return None,
            Some(place) => Clock::Vector { own: own.vector.clone(), payment: stamp.vector.clone(), place },
        };
        (own.time > 0).then(|| Self { bank: view.name(view.me), payer: view.name(from), clock })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let caption = |place: usize| match bank_name(place) {
            name if name == self.bank => say!(lang, "{name} (you)", "{name}（你）"),
            name => name,
        };
        let chips = |counts: &[u32]| {
            Vec::from_iter(counts.iter().zip(0..).map(|(count, at)| Value::chip(count, STAMP).captioned(caption(at))))
        };
        let (label, [own, payment], question) = match &self.clock {
            Clock::Lamport { own, payment } => (
                lang.pick("Lamport time", "Lamport 时间"),
                [own, payment].map(|time| vec![Value::words(time)]),
                say!(lang, "What is your Lamport time after it?", "收款之后，你的 Lamport 时间是多少？"),
            ),
            Clock::Vector { own, payment, place } => (
                lang.pick("vector", "向量"),
                [chips(own), chips(payment)],
                say!(
                    lang,
                    "What is the count for {} in your vector after it?",
                    "收款之后，你的向量中 {} 的计数是多少？",
                    bank_name(*place)
                ),
            ),
        };
        let question = say!(lang, "The receipt counts as an event. {question}", "收款算作一个事件。{question}");
        Prompt::new(say!(lang, "A new payment from {} arrives.", "{} 的一笔新付款到了。", self.payer), question)
            .state(Field::new("own", label, own))
            .event(Field::new("payment", label, payment))
            .listed(OPTIONS)
    }

    fn answer(&self, outcome: &Outcome<'_, Clocks>) -> Option<Answer> {
        let Node::Bank(after) = outcome.node else { return None };
        let number = match self.clock {
            Clock::Lamport { .. } => after.time,
            Clock::Vector { place, .. } => u64::from(after.vector[place]),
        };
        // A bank ignores a duplicate of a payment, and so makes no note.
        let is_copy = outcome.notes.is_empty();
        (!is_copy && OPTIONS.contains(&number)).then(|| Answer::one(number))
    }

    fn state_after(&self, outcome: &Outcome<'_, Clocks>, lang: Lang) -> Vec<Field> {
        let Node::Bank(after) = outcome.node else { return Vec::new() };
        let clock = match self.clock {
            Clock::Lamport { payment, .. } => Clock::Lamport { own: after.time, payment },
            Clock::Vector { place, .. } => Clock::Vector { own: after.vector.clone(), payment: Vec::new(), place },
        };
        Self { bank: self.bank.clone(), payer: String::new(), clock }.prompt(lang).state
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let (own, payment) = match &self.clock {
            Clock::Lamport { own, payment } => (*own, *payment),
            Clock::Vector { own, payment, place } => (own[*place].into(), payment[*place].into()),
        };
        vec![
            WrongRule::new("always take the larger count, and add one", own.max(payment) + 1),
            WrongRule::new("only take the larger count", own.max(payment)),
        ]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let after = answer.number();
        match &self.clock {
            Clock::Lamport { own, payment } => {
                let reason = say!(
                    lang,
                    "The receipt must come after both your last event, at {own}, and the payment, at {payment}. So you take the maximum and add one: max({own}, {payment}) + 1 = {after}.",
                    "收款既要排在你的上一个事件（{own}）之后，也要排在付款（{payment}）之后。所以先取最大值，再加一：max({own}, {payment}) + 1 = {after}。"
                );
                let case = if payment > own { "payment-ahead" } else { "payment-not-ahead" };
                Explanation::new(case, reason).outline(&["own", "payment"])
            }
            Clock::Vector { own, payment, place } => {
                let (bank, own, payment) = (bank_name(*place), own[*place], payment[*place]);
                let explanation = if bank == self.bank {
                    let reason = say!(
                        lang,
                        "{bank}'s place is your own, and the receipt is one more of your events: max({own}, {payment}) + 1 = {after}. The counts in the other places play no part in it.",
                        "{bank} 这一位是你自己的，而收款是你的又一个事件：max({own}, {payment}) + 1 = {after}。其他各位的计数与此无关。"
                    );
                    Explanation::new("own-place", reason)
                } else {
                    let reason = say!(
                        lang,
                        "You knew of {bank}'s events up to number {own}, and the payment knows of them up to number {payment}: max({own}, {payment}) = {after}. You add nothing here, because the receipt is your event, not {bank}'s.",
                        "你原先知道 {bank} 的前 {own} 个事件，付款方知道前 {payment} 个：max({own}, {payment}) = {after}。这一位不加一，因为收款是你的事件，不是 {bank} 的。"
                    );
                    Explanation::new(if payment > own { "news" } else { "no-news" }, reason)
                };
                explanation.outline_value("own", *place).outline_value("payment", *place)
            }
        }
    }
}
