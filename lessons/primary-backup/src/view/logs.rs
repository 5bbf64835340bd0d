//! The table of logs.

use super::{colour, role};
use crate::protocol::{Index, Note, Store};
use crate::store::{disk, replica};
use core::ops::Range;
use engine::i18n::{Lang, Text};
use engine::protocols::register::Command;
use engine::protocols::served::Note as AnyNote;
use engine::sim::{NodeId, What, World};
use kit::register;
use kit::scene::{LogCell, LogRow};
use kit::session::{LogWords, Logs};

pub fn logs() -> Logs<Store> {
    let words = LogWords::new(
        Text::new("record", "记录"),
        Text::new("view", "视图"),
        // Not "safe": a primary that waits for no backup carries out records that it alone has.
        Text::new("carried out here", "本机已执行"),
    );
    // The test picks the events that may overwrite cells: a server replaces its log with a copy.
    Logs::new(words, rows, |record| match &record.what {
        What::Noted { note, .. } => matches!(note, AnyNote::Server(Note::Copied(_))),
        _ => false,
    })
}

/// The view service has a row only if it stores writes too.
fn rows(world: &World<Store>, indexes: Range<Index>, lang: Lang) -> Vec<LogRow> {
    let row = |id: NodeId| {
        let (disk, running) = (disk(world, id)?, replica(world, id));
        let cells = indexes.clone().filter_map(|index| {
            // Indexes count from 1, so this is the record at `index`.
            let record = disk.after(index.checked_sub(1)?).first()?;
            let value = match record.asked.command {
                read @ Command::Get { .. } => register::request(&read, lang),
                write => register::short(write),
            };
            let view = (record.view.to_string(), colour(record.view));
            let is_carried_out = running.is_some_and(|it| index <= it.committed);
            Some(LogCell::new(index, view, value, is_carried_out))
        });
        let mut row = LogRow::new(id, disk.last(), cells.collect());
        if running.is_some() {
            row.role = role(world, id, &disk.seen, lang);
        }
        Some(row)
    };
    let server = &world.protocol().server;
    let witness = server.witness.then(|| server.keeper());
    server.replica_ids().chain(witness).filter_map(row).collect()
}
