//! The table of logs: a row for each server, and a column for each index.

use crate::asked;
use crate::protocol::{Entry, Index, Note, Raft, Term};
use crate::setup::LEADER_ROLE;
use crate::story::leads;
use crate::words::term_tint;
use core::ops::Range;
use engine::i18n::{Lang, Text};
use engine::sim::{NodeId, What, World};
use kit::NOBODY;
use kit::scene::{LogCell, LogRow};
use kit::session::{LogWords, Logs};

pub fn logs() -> Logs<Raft> {
    let words = LogWords::new(
        Text::new("index", "索引"),
        Text::new("term", "任期"),
        // A server that restarts has forgotten its commitIndex.
        Text::new("known here to be committed", "本机已知已提交"),
    );
    // The closure picks the records at which a server may lose entries.
    Logs::new(words, rows, |record| match &record.what {
        What::Noted { note, .. } => matches!(note, Note::Truncated { .. } | Note::SnapshotInstalled { .. }),
        _ => false,
    })
}

/// An entry's command in a few letters.
pub fn value(entry: &Entry, lang: Lang) -> String {
    match entry.is_no_op() {
        true => NOBODY.to_owned(),
        false => asked::short(entry.command, lang),
    }
}

/// A row for each server. The `next_index` and `match_index` are those of the leader with the highest term.
fn rows(world: &World<Raft>, indexes: Range<Index>, lang: Lang) -> Vec<LogRow> {
    let server = |id| world.node(id)?.server();
    let term = |term: Term| (term.to_string(), term_tint(term));
    let row = |id: NodeId| {
        let (log, commit_index) = (&world.slot(id)?.disk.log, server(id).map_or(0, |it| it.commit_index));
        let cells = indexes.clone().filter_map(|index| {
            let entry = log.get(index)?;
            Some(LogCell::new(index, term(entry.term), value(entry, lang), index <= commit_index))
        });
        let mut row = LogRow::new(id, log.last_index(), cells.collect());
        row.snapshot = log.snapshot().map(|snapshot| {
            let (no_command, is_committed) = (String::new(), true);
            LogCell::new(snapshot.last_index, term(snapshot.last_term), no_command, is_committed)
        });
        if leads(world, id) {
            row.role = lang.pick("leader", "领导者");
        }
        let replicates_here = |leader: &NodeId| {
            let members = world.protocol().members(&world.slots()[leader.index()].disk.log);
            *leader != id && members.contains(&id)
        };
        if let Some(leader) = world.player(LEADER_ROLE).filter(replicates_here).and_then(server) {
            row.next_index = leader.next_index.get(id.index()).copied();
            row.match_index = leader.match_index.get(id.index()).copied();
        }
        Some(row)
    };
    world.protocol().server_ids().filter_map(row).collect()
}
