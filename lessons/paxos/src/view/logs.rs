//! The table of logs, for many values.

use super::tint;
use crate::protocol::{Decree, Disk, Instance, Note, Paxos};
use crate::story::leads;
use core::ops::Range;
use engine::i18n::{Lang, Text};
use engine::sim::{NodeId, What, World};
use kit::scene::{LogCell, LogRow, Tint};
use kit::session::{LogWords, Logs};
use kit::{NOBODY, register};

pub fn logs() -> Logs<Paxos> {
    let words = LogWords::new(
        Text::new("instance", "实例"),
        Text::new("ballot", "提案编号"),
        Text::new("known here to be chosen", "本机已知已选定"),
    );
    // Any vote or learned value may overwrite a cell: the notes do not say whether it held another before.
    Logs::new(words, rows, |record| match &record.what {
        What::Noted { note, .. } => matches!(note, Note::Accepted { .. } | Note::Learned { .. }),
        _ => false,
    })
}

/// The last instance in which a machine has voted, or knows what is chosen.
pub fn last_instance(disk: &Disk) -> Instance {
    let last_vote = disk.votes.last().map_or(0, |(instance, _)| *instance);
    let last_known = disk.ledger.last().map_or(0, |(instance, _)| *instance);
    last_vote.max(last_known)
}

/// What is known to be chosen, or else the vote. A command that was learned without a vote for it has no ballot.
fn cell(disk: &Disk, instance: Instance) -> Option<LogCell> {
    let (vote, known) = (disk.votes.get(&instance), disk.ledger.get(&instance));
    let decree = known.copied().or(vote.map(|vote| vote.decree))?;
    let ballot = match vote.filter(|vote| vote.decree == decree) {
        Some(vote) => (vote.ballot.to_string(), tint(vote.ballot)),
        None => (String::new(), Tint::NEUTRAL),
    };
    let value = match decree {
        Decree::Command { command, .. } => register::short(command),
        _ => NOBODY.to_owned(),
    };
    Some(LogCell::new(instance, ballot, value, known.is_some()))
}

fn rows(world: &World<Paxos>, instances: Range<Instance>, lang: Lang) -> Vec<LogRow> {
    let row = |id: NodeId| {
        let disk = &world.slot(id)?.disk;
        let cells = instances.clone().filter_map(|instance| cell(disk, instance));
        let mut row = LogRow::new(id, last_instance(disk), cells.collect());
        if leads(world, id) {
            row.role = lang.pick("leader", "领导者");
        }
        Some(row)
    };
    world.protocol().machine_ids().filter_map(row).collect()
}
