//! Histories recorded by the clients of any system: read, judged, explained and drawn.
//!
//! A text becomes events (`read`), events become calls (`pair`), and calls become the operations of a
//! model (`judge`). The search itself is [`crate::checks::linearizable`]; `weaker` has sequential and causal
//! consistency. The command line and the page both use [`Recording`].

mod counter;
mod datum;
mod drawing;
mod edn;
mod enclosing;
mod event;
mod fields;
mod growing;
mod hand;
mod in_order;
mod judge;
mod left_out;
mod log_line;
mod model;
mod names;
mod numbering;
mod operation;
mod pair;
mod read;
mod record;
mod report;
mod set;
mod several;
#[cfg(not(target_arch = "wasm32"))]
mod threads;
mod time;
mod touch;
mod unread;
#[cfg(test)]
mod unreduced;
mod versioned;
mod vocabulary;
mod weaker;

pub use drawing::{DRAWN_MAX, Marks};
pub use edn::Wrong;
pub(crate) use fields::Fields;
pub use model::LinModel;
pub(crate) use model::Object;
pub use report::{LISTED_MAX, Passage, Row, clipped, legible, verdict_name};
pub(crate) use weaker::Weaker;

use crate::checks::linearizable::{Limits, Report, Verdict};
use crate::i18n::{Text, text};

/// The reason why a history cannot be checked.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// The text has no events.
    Empty,
    /// A line is wrong.
    History(Wrong),
    /// The initial value is wrong.
    Initial(Text),
}

impl From<Wrong> for Refusal {
    fn from(wrong: Wrong) -> Self {
        Self::History(wrong)
    }
}

/// How to read a history.
#[derive(Copy, Clone)]
pub(crate) struct Reading<'a> {
    pub model: Object,
    /// The initial value, as EDN.
    pub initial: Option<&'a str>,
    pub fields: &'a Fields,
    /// Whether to refuse a history without real-time order, which linearizability needs.
    pub needs_times: bool,
    /// An unread field each of whose values is taken for an object of its own.
    pub split_by: Option<&'a str>,
}

#[cfg(test)]
impl Reading<'_> {
    /// With no options.
    const PLAIN: Self = Self {
        model: Object::Of(LinModel::Register),
        initial: None,
        fields: Fields::NONE,
        needs_times: true,
        split_by: None,
    };
}

/// A history that fits its model. The *place* of an operation is its index in the order of the calls.
pub struct Recording {
    model: Object,
    events: usize,
    calls: Vec<pair::Call>,
    names: names::Names,
    left_out: left_out::LeftOut,
    ties: touch::Ties,
    initial: datum::Datum,
    /// The first line of a record that names no client.
    unnamed: Option<u64>,
    /// Whether the text had no times, or no invocations. Its operations then follow each other as its lines do.
    #[cfg(target_arch = "wasm32")]
    pub(crate) is_untimed: bool,
    has_success: bool,
    /// The unread fields that might tell objects apart, each with its first line.
    possible_scopes: Vec<(String, u64)>,
    judge: Box<dyn judge::Judge>,
}

impl Recording {
    /// Reads Jepsen's log, EDN or JSON. `initial` is EDN. Warnings go to `warn` even if the history is then
    /// refused, because they often explain the refusal.
    pub fn read(
        text: &str,
        model: LinModel,
        initial: Option<&str>,
        warn: &mut dyn FnMut(Wrong),
    ) -> Result<Self, Refusal> {
        let (model, fields) = (Object::Of(model), Fields::NONE);
        Self::read_as(text, &Reading { model, initial, fields, needs_times: true, split_by: None }, warn)
    }

    /// Like [`Self::read`], with all options.
    pub(crate) fn read_as(text: &str, options: &Reading<'_>, warn: &mut dyn FnMut(Wrong)) -> Result<Self, Refusal> {
        let Reading { model, initial, fields, .. } = *options;
        let mut parsed = read::events(text, options)?;
        if parsed.events.is_empty() && parsed.left_out.ignored == 0 {
            return Err(parsed.left_out.refusal().map_or(Refusal::Empty, Refusal::History));
        }
        warn_of_odd_lines(&mut parsed, warn);
        if fields.has(fields::Role::Version) && model != Object::VersionedKv {
            let why = text!(
                "only the model `versioned-kv` reads a version; use it, or write `--field ignore=NAME`",
                "只有模型 `versioned-kv` 会读取版本号；请改用它，或写 `--field ignore=字段名`"
            );
            return Err(Wrong { line: 1, why }.into());
        }
        if text.contains(char::REPLACEMENT_CHARACTER) {
            check_decoded(&parsed)?;
        }
        let unread = parsed.fields.judge(&parsed.events, fields, initial.unwrap_or_default())?;
        unread.into_iter().chain(parsed.overlap.take()).for_each(&mut *warn);
        let mut calls = pair::calls(&parsed.events, &parsed.names, &mut parsed.left_out)?;
        parsed.left_out.warn(warn);
        // Each record was paired as a process of its own. Restore the real clients.
        for call in calls.iter_mut().filter(|_| !parsed.clients.is_empty()) {
            call.process = parsed.clients[call.process as usize];
        }
        operation::split_keys(&mut calls, &parsed.events)?;
        if options.split_by.is_some() {
            add_scopes(&mut calls, &mut parsed);
        }
        let mut calls = several::without_drains(calls, model, warn)?;
        let initial = judge::initial(model, initial)?;
        let judge = judge::judge(model, &initial, &mut calls)?;
        let has_success = parsed.events.iter().any(|one| one.kind == event::Kind::Ok);
        if !has_success {
            let why = text!(
                "no operation succeeded, so the history says nothing about the system; check that the clients could reach it",
                "没有任何操作成功，所以这段历史说明不了系统的好坏；请检查客户端能否连上它"
            );
            let line = parsed.events.last().map_or(1, |last| last.line);
            warn(Wrong { line, why });
        }
        Ok(Self {
            model,
            events: parsed.events.len(),
            calls,
            names: parsed.names,
            left_out: parsed.left_out,
            ties: parsed.ties,
            initial,
            unnamed: parsed.unnamed,
            #[cfg(target_arch = "wasm32")]
            is_untimed: parsed.is_untimed,
            has_success,
            possible_scopes: parsed.fields.possible_scopes(),
            judge,
        })
    }

    /// Searches for an order of the operations.
    pub fn check(&self, limits: &Limits<'_>) -> Report {
        match self.ties.ranks.is_empty() {
            true => self.judge.check(limits),
            false => self.check_in_order(limits),
        }
    }

    /// Whether any operation succeeded. Without one, every history is linearizable, and that shows nothing.
    pub fn has_success(&self) -> bool {
        self.has_success
    }

    /// For a history that is not linearizable: refuses it if the operations with each value of some unread field are.
    pub(crate) fn check_scopes(&self, text: &str, options: &Reading<'_>, limits: &Limits<'_>) -> Result<(), Wrong> {
        let limits = Limits { effort: 0, on_failure: &|| (), ..*limits };
        let holds_apart = |(name, _): &&(String, u64)| {
            let apart = Self::read_as(text, &Reading { split_by: Some(name), ..*options }, &mut |_| ());
            apart.is_ok_and(|it| matches!(it.check(&limits).verdict, Verdict::Linearizable(_)))
        };
        let Some((name, line)) = self.possible_scopes.iter().find(holds_apart) else { return Ok(()) };
        let why = text!(
            "`{name}` is not read, and decides the verdict: the history is not linearizable, but the operations with each value of `{name}` are. If those are separate objects, check each in a file of its own, or make `{name}` part of the key; otherwise write `--field ignore={name}`",
            "`{name}` 没有读取，却决定着结论：整段历史不可线性化，但 `{name}` 取值相同的各组操作都可线性化。如果它们是不同的对象，请分成几个文件检查，或把 `{name}` 并入键；否则请写 `--field ignore={name}`"
        );
        Err(Wrong { line: *line, why })
    }

    /// The number of client events.
    pub fn events(&self) -> usize {
        self.events
    }

    /// The number of operations, without those that failed.
    pub fn operations(&self) -> usize {
        self.calls.len()
    }

    /// The number of operations that failed. They had no effect, so the check leaves them out.
    pub fn failed(&self) -> usize {
        self.left_out.failed
    }

    /// The number of entries that belong to no operation of a client, such as injected faults.
    pub fn ignored(&self) -> usize {
        self.left_out.ignored
    }

    /// The number of clients with an operation that did not fail.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn clients(&self) -> usize {
        self.calls.iter().map(|call| call.process).collect::<std::collections::BTreeSet<_>>().len()
    }

    /// The number of operations with an unknown outcome.
    pub fn pending(&self) -> usize {
        self.calls.iter().filter(|call| call.end.is_none()).count()
    }
}

/// Makes the value of [`Reading::split_by`] part of each call's key.
fn add_scopes(calls: &mut [pair::Call], parsed: &mut read::Parsed) {
    let mut next_scope = |event: &event::Event| {
        parsed.scopes.get_mut(&event.process).filter(|_| event.kind == event::Kind::Invoke)?.pop_front()
    };
    let mut scopes = Vec::from_iter(parsed.events.iter().map(&mut next_scope));
    for call in calls {
        let parts = [call.key.take(), scopes[call.called.nth as usize].take()];
        call.key = Some(datum::Datum::List(parts.map(|it| it.unwrap_or(datum::Datum::Nil)).into()));
    }
}

/// Refuses events with undecodable bytes, since different values could then look equal. Other lines of a log may have some.
fn check_decoded(parsed: &read::Parsed) -> Result<(), Wrong> {
    let is_damaged = |event::Event { process, f, key, value, .. }: &&_| {
        let client = parsed.clients.get(*process as usize).unwrap_or(process);
        format!("{}{f}{key:?}{value}", parsed.names.written(*client)).contains(char::REPLACEMENT_CHARACTER)
    };
    let Some(&event::Event { line, .. }) = parsed.events.iter().find(is_damaged) else {
        return Ok(());
    };
    let why = text!(
        "the operation holds U+FFFD, the mark of text that is not UTF-8; save the file in that encoding",
        "操作中含有 U+FFFD，说明有不是 UTF-8 的内容；请用这种编码保存"
    );
    Err(Wrong { line, why })
}

/// Warns of what was not read, and of events that seem out of order.
fn warn_of_odd_lines(parsed: &mut read::Parsed, warn: &mut dyn FnMut(Wrong)) {
    if let Some(warning) = parsed.beside.take() {
        warn(warning);
    }
    parsed.left_out.warn(warn);
    if let Some(line) = parsed.out_of_order_line {
        let why = text!(
            "its index or time is smaller than that of the event before it. The events are taken in the order of the file; sort them if they happened in another order",
            "它的 index 或 time 比前一个事件小。检查以文件中的顺序为准；如果那不是实际发生的顺序，请先排序"
        );
        warn(Wrong { line, why });
    }
}
