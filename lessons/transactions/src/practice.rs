//! The questions of the tab *Practice*, all about two-phase commit, and the fields that they share.

mod committed;
mod coordinator;
mod recover;

use crate::protocol::{Banks, State, Transactions, Tx};
use crate::view::{BOOKED, CANCELLED, PROMISED};
use crate::{OPENING, TransactionsLesson};
use engine::i18n::Lang;
use kit::joined;
use practice::{Field, Value, View};

practice::kinds!(TransactionsLesson: coordinator::Coordinator, recover::Recover, committed::Committed);

const COMMIT: &str = "commit";
const ABORT: &str = "abort";

/// A question about a single transaction takes a run's first, so that no earlier vote or decision is on the page.
const FIRST: Tx = 1;

fn names(view: &View<'_, Transactions>, banks: Banks) -> Vec<String> {
    banks.ids().map(|id| view.name(id)).collect()
}

fn listed(names: &[String], lang: Lang) -> String {
    joined(names.iter().cloned(), lang.pick(", ", "、"))
}

fn banks_field(banks: &[String], lang: Lang) -> Field {
    Field::words("banks", lang.pick("banks", "参与银行"), listed(banks, lang))
}

/// One of the three records of two-phase commit.
fn record_value(record: State, lang: Lang) -> Value {
    match record {
        State::Prepared => Value::chip(lang.pick("promise", "承诺"), PROMISED),
        State::Committed => Value::chip(lang.pick("commit", "提交"), BOOKED),
        _ => Value::chip(lang.pick("abort", "中止"), CANCELLED),
    }
}

fn log_field(records: impl IntoIterator<Item = Value>, lang: Lang) -> Field {
    Field::new("log", lang.pick("log", "日志"), records).or(lang.pick("no record", "没有记录"))
}
