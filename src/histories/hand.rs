//! Checks an order of operations that a reader builds by hand, and explains why a step is not allowed.
//!
//! An order is a list of indices of operations. A step can contradict real time, its client's own order, or the model.

use super::names::Names;
use super::operation::History;
use super::pair::Point;
use super::{Recording, clipped, legible};
use crate::checks::linearizable::{Bag, Bank, Counter, Lock, Model, Queue, Register, Value, bag};
use crate::i18n::{Lang, Text, say, text};

/// The longest description of a state in a message.
const STATE_CHARS_MAX: usize = 200;

impl Recording {
    /// Explains why `next` cannot follow `order`; `None` if it can. Every step of `order` must have passed
    /// this test, and `next` must not be among them.
    pub fn objection(&self, order: &[usize], next: usize, lang: Lang) -> Option<String> {
        let name = self.row(next, lang).name(lang);
        let called = self.calls[next].called;
        if let Some((earlier, _)) = self.missing(order).find(|(_, end)| *end < called) {
            let earlier = self.row(earlier, lang).name(lang);
            return Some(say!(
                lang,
                "Real time rules this out: {earlier} ended before {name} began, so it must come first.",
                "这违反实时顺序：{earlier}在{name}开始之前就已结束，必须排在前面。"
            ));
        }
        let ranks = |index| self.rank(index).zip(self.rank(next));
        let is_before = |index| ranks(index).is_some_and(|(one, own)| one.client == own.client && one < own);
        if let Some((earlier, _)) = self.missing(order).find(|(index, _)| is_before(*index)) {
            let earlier = self.row(earlier, lang).name(lang);
            return Some(say!(
                lang,
                "The client rules this out: it ended {earlier} before it began {name}.",
                "这违反客户端自己的顺序：它先结束{earlier}，才发起{name}。"
            ));
        }
        let state = self.judge.obstacle(order, next, &self.names)?;
        let state = legible(&clipped(state.get(lang), STATE_CHARS_MAX));
        Some(say!(
            lang,
            "The model rules this out: {name} cannot happen while {state}.",
            "这不符合模型：此时{state}，不可能出现{name}。"
        ))
    }

    /// Whether an order has every answered operation. The others may never have taken effect.
    pub fn is_complete(&self, order: &[usize]) -> bool {
        self.missing(order).next().is_none()
    }

    /// The answered operations that an order lacks, with their ends.
    fn missing(&self, order: &[usize]) -> impl Iterator<Item = (usize, Point)> {
        let all = self.calls.iter().enumerate();
        all.filter(|(index, _)| !order.contains(index)).filter_map(|(index, call)| Some((index, call.end.as_ref()?.0)))
    }
}

/// Replays the key of `next`, and describes the first state that rules out a step.
pub(super) fn obstacle<M: Described>(
    model: &M,
    (operations, keys): &History<M>,
    order: &[usize],
    next: usize,
    names: &Names,
) -> Option<Text> {
    let mut state = model.start();
    let same_key = order.iter().filter(|index| keys[**index] == keys[next]);
    for index in same_key.chain([&next]) {
        let operation = &operations[*index];
        let answer = operation.answer.as_ref();
        match model.apply(&state, &operation.input) {
            Some((after, output)) if answer.is_none_or(|it| it.output == output) => state = after,
            _ => return Some(model.describe(&state, &operation.input, names)),
        }
    }
    None
}

/// A model whose states can be put into words.
pub(super) trait Described: Model {
    /// A clause about the state in which an input was refused.
    fn describe(&self, state: &Self::State, input: &Self::Input, names: &Names) -> Text;
}

impl Described for Register {
    fn describe(&self, state: &Self::State, _: &Self::Input, _: &Names) -> Text {
        let value = state.as_ref().map_or_else(|| "nil".to_owned(), written);
        text!("the value is {value}", "值为 {value}")
    }
}

impl Described for Counter {
    fn describe(&self, state: &Self::State, _: &Self::Input, _: &Names) -> Text {
        text!("the counter is {state}", "计数器的值为 {state}")
    }
}

impl Described for Lock {
    fn describe(&self, state: &Self::State, _: &Self::Input, names: &Names) -> Text {
        let holders = listed(state.clients.iter().map(|client| names.written(*client)));
        match (state.clients.len(), state.token) {
            (0, None) => text!("the lock is free", "锁无人持有"),
            (0, Some(token)) => {
                text!("the lock is free and its last token is {token}", "锁无人持有，上一个令牌是 {token}")
            }
            (1, _) => text!("process {holders} holds the lock", "锁由进程 {holders} 持有"),
            _ => text!("the holders are processes {holders}", "持有者是进程 {holders}"),
        }
    }
}

impl Described for Queue {
    fn describe(&self, state: &Self::State, _: &Self::Input, _: &Names) -> Text {
        match state.split_first().and_then(|(head, _)| head.as_deref()).map(written) {
            Some(head) => text!("{head} is at the head of the queue", "队首是 {head}"),
            None => text!("the queue is empty", "队列为空"),
        }
    }
}

impl Described for Bag {
    fn describe(&self, _: &Self::State, input: &Self::Input, _: &Names) -> Text {
        match input {
            bag::Input::Dequeue(Some(value)) => {
                text!("{} is not in the queue", "队列中没有 {}", written(value))
            }
            _ => text!("the queue is not empty", "队列不为空"),
        }
    }
}

impl Described for Bank {
    fn describe(&self, state: &Self::State, _: &Self::Input, _: &Names) -> Text {
        let balance = |(account, sum)| format!("{}: {sum}", written(account));
        let balances = listed(state.iter().map(balance));
        text!("the balances are {balances}", "各账户的余额为 {balances}")
    }
}

pub(super) fn listed(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(", ")
}

pub(super) fn written(value: &Value) -> String {
    match value {
        Value::Number(number) => number.to_string(),
        Value::Text(text) => format!("{text:?}"),
        Value::Term(term) => term.clone(),
    }
}
