//! What a history holds, but its verdict does not cover. All of it is counted, and the reader is warned of whatever may
//! be an operation that took effect.

use super::edn::Wrong;
use crate::i18n::{Text, text};

/// The most warnings. Only processes that are no clients can cause so many, and their entries are still counted.
const WARNINGS_MAX: usize = 20;

/// Why something that may be an operation is not checked.
#[derive(PartialEq, Debug)]
pub(super) enum Doubt {
    /// A line of a log holds a map or a vector.
    OtherForm,
    /// A line of a log has the words of an event, in a layout that is not read.
    OddLine,
    /// An event goes on after its value.
    AfterValue,
    /// An operation ends in `info`, but never began.
    Uninvoked,
    /// The process with this name does nothing that any model knows.
    NoClient(String),
    /// The process that injects faults does what clients do.
    Nemesis,
}

#[derive(PartialEq, Debug)]
struct Noted {
    doubt: Doubt,
    first_line: u64,
    count: u64,
}

/// All that is left out of one history.
#[derive(Default, PartialEq, Debug)]
pub(super) struct LeftOut {
    /// The number of operations that failed, and so had no effect.
    pub failed: usize,
    /// The number of entries that belong to no operation of a client, such as injected faults.
    pub ignored: usize,
    doubts: Vec<Noted>,
}

impl LeftOut {
    pub fn note(&mut self, line: u64, doubt: Doubt) {
        let is_full = matches!(doubt, Doubt::NoClient(_)) && self.doubts.len() >= WARNINGS_MAX;
        if let Some(noted) = self.doubts.iter_mut().find(|it| it.doubt == doubt) {
            noted.count += 1;
        } else if !is_full {
            self.doubts.push(Noted { doubt, first_line: line, count: 1 });
        }
    }

    /// Warns of each doubt that has been noted since the last call.
    pub fn warn(&mut self, warn: &mut dyn FnMut(Wrong)) {
        for noted in std::mem::take(&mut self.doubts) {
            warn(Wrong { line: noted.first_line, why: noted.words() });
        }
    }

    /// Why a text has no events, if some of its lines look like ones.
    pub fn refusal(&self) -> Option<Wrong> {
        let first = self.doubts.first()?;
        let why = match first.doubt {
            Doubt::OtherForm => text!(
                "this looks like an event of EDN or JSON, but other text comes before it; remove that text",
                "这像是 EDN 或 JSON 的事件，但它前面还有别的内容；请去掉那些内容"
            ),
            _ => text!(
                "this looks like an event, but only Jepsen's log, EDN and JSON are read; write it as in `0 :ok :read 1`",
                "这像是一个事件，但只能读取 Jepsen 的日志、EDN 和 JSON；请写成 `0 :ok :read 1` 的形式"
            ),
        };
        Some(Wrong { line: first.first_line, why })
    }
}

impl Noted {
    fn words(&self) -> Text {
        let count = self.count;
        match &self.doubt {
            Doubt::OtherForm => text!(
                "this looks like an event written as a map or a vector, but the file is a log; lines of this kind left out: {count}. If they belong to the history, write all events in one format",
                "这像是写成映射或向量的事件，而日志里没有这种写法；略过了 {count} 行。如果它们属于历史，请把所有事件写成同一种格式"
            ),
            Doubt::OddLine => text!(
                "this looks like an event, but its layout is not recognised; lines of this kind left out: {count}. If they belong to the history, write them as in `0 :ok :read 1`",
                "这像是一个事件，但它的写法无法识别；略过了 {count} 行。如果它们属于历史，请写成 `0 :ok :read 1` 的形式"
            ),
            Doubt::AfterValue => text!(
                "what follows the value is not read; events of this kind: {count}. If it belongs to the history, write each event by itself, and a key with its value as [KEY VALUE]",
                "值后面的内容没有读取；这样的事件有 {count} 个。如果那些内容属于历史，请把每个事件分开写，并把键和值写成 [键 值]"
            ),
            Doubt::Uninvoked => text!(
                "this operation ends in info without having begun; operations of this kind left out: {count}. If they may have taken effect, write their invoke first",
                "这个操作没有发起就以 info 结束；略过了 {count} 个这样的操作。如果它们可能已经生效，请在此之前写出它们的 invoke"
            ),
            Doubt::NoClient(name) => text!(
                "process `{name}` does nothing that any model has, so it is not taken for a client; its entries left out: {count}. If it is one, correct the names of its operations",
                "进程 `{name}` 的操作不属于任何模型，所以没有把它当作客户端；略过了它的 {count} 条记录。如果它是客户端，请改正操作的名称"
            ),
            Doubt::Nemesis => text!(
                "process `nemesis` stands for injected faults, but this looks like an operation of a client; entries of this kind left out: {count}. To check them, give them another process",
                "进程 `nemesis` 表示注入的故障，但这像是客户端的操作；略过了 {count} 条这样的记录。要检查它们，请改用另一个进程"
            ),
        }
    }
}
