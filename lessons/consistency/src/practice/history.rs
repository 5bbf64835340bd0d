//! A short history as a table, with a row for each client.

use crate::protocol::{Note, Store};
use crate::store::Step;
use crate::words::{chip, content};
use engine::checks::consistency::{Access, AccessKind, INITIAL};
use engine::i18n::Lang;
use engine::protocols::register::{Command, Key};
use practice::{Field, Value};
use serde::{Serialize, Serializer};

/// The `end` of an operation that has not finished yet.
const OPEN: u16 = 0;

/// A finished read or write.
#[derive(Copy, Clone, PartialEq, Serialize)]
pub struct Operation {
    pub client: u16,
    pub is_write: bool,
    #[serde(serialize_with = "by_name")]
    pub key: Key,
    pub value: Option<u32>,
    /// Its first and last column, from 1. Two operations share a column exactly if they overlap in time.
    pub start: u16,
    pub end: u16,
}

fn by_name<S: Serializer>(key: &Key, to: S) -> Result<S::Ok, S::Error> {
    to.collect_str(key)
}

impl Operation {
    pub fn overlaps(&self, other: &Self) -> bool {
        self.start <= other.end && other.start <= self.end
    }

    pub fn access(&self) -> Access {
        let kind = if self.is_write { AccessKind::Write } else { AccessKind::Read };
        Access { client: self.client.into(), key: self.key.0.into(), value: self.value.unwrap_or(INITIAL), kind }
    }

    pub fn client_name(&self) -> String {
        format!("C{}", self.client)
    }

    /// Such as `W x=1`.
    pub fn label(&self, lang: Lang) -> String {
        let verb = if self.is_write { lang.pick("W", "写") } else { lang.pick("R", "读") };
        format!("{verb} {}", content(self.key, self.value))
    }
}

/// A run's operations in the order of their calls; `None` while one is open.
pub fn operations(store: &Store, trace: Step) -> Option<Vec<Operation>> {
    let (mut all, mut column) = (Vec::<Operation>::new(), 1);
    for (node, note) in kit::notes(trace) {
        let client = store.number(node);
        match *note {
            Note::Began(command) => {
                // An operation must not share a column with one that has already ended.
                if all.iter().any(|it| it.end == column) {
                    column += 1;
                }
                let is_write = matches!(command, Command::Put { .. });
                all.push(Operation { client, is_write, key: command.key(), value: None, start: column, end: OPEN });
            }
            Note::Finished(_, value) => {
                let open = all.iter_mut().rfind(|it| it.client == client)?;
                (open.value, open.end) = (value, column);
            }
            _ => {}
        }
    }
    all.iter().all(|it| it.end != OPEN).then_some(all)
}

/// The cells of a client's row: its operations, and `None` for each idle column before one.
pub fn cells(history: &[Operation], client: u16) -> Vec<Option<&Operation>> {
    let (mut cells, mut column) = (Vec::new(), 1);
    for operation in history.iter().filter(|it| it.client == client) {
        cells.extend((column..operation.start).map(|_| None));
        cells.push(Some(operation));
        column = operation.end + 1;
    }
    cells
}

/// A client's row, if it has done anything.
pub fn row(history: &[Operation], client: u16, lang: Lang) -> Option<Field> {
    let name = history.iter().find(|it| it.client == client)?.client_name();
    let values = cells(history, client).into_iter().map(|cell| match cell {
        Some(it) => Value::chip(it.label(lang), chip(it.key, it.value).1).spanning(it.end - it.start + 1),
        None => Value::words(""),
    });
    Some(Field::new(&name, &name, values))
}
