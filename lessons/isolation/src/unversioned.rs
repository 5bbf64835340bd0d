//! Tracks reads that returned no stored version: those of an uncommitted write, or of a version that the disk has lost
//! since. The checks in `anomalies` identify versions by their commit stamps, and would misjudge such reads.

use crate::bank::{Step, World, database, stored, transaction};
use crate::protocol::{DB, Key, Note};
use engine::sim::NodeId;
use kit::{data_loss, notes};

#[derive(Copy, Clone, PartialEq, Hash)]
pub enum Source {
    Uncommitted,
    /// A version that the disk has lost. A later commit reuses its stamp.
    LostVersion,
}

#[derive(Clone, Hash)]
struct Read {
    client: NodeId,
    transaction: u32,
    key: Key,
    source: Source,
    /// How many versions its transaction had read before.
    index: usize,
}

/// The unversioned reads of the open transactions.
#[derive(Clone, Hash, Default)]
pub struct UnversionedReads(Vec<Read>);

impl UnversionedReads {
    /// Takes in a step. Judge the step's commits first, since this forgets the transactions that have ended.
    pub fn observe(&mut self, world: &World, step: Step) {
        self.0.retain(|read| transaction(world, read.client).is_some_and(|it| it.call.transaction == read.transaction));
        for (_, note) in notes(step) {
            if let Note::ReadUncommitted { client, key, .. } = *note
                && let Some(open) = transaction(world, client)
            {
                let (transaction, index) = (open.call.transaction, open.reads.len());
                self.0.push(Read { client, transaction, key, source: Source::Uncommitted, index });
            }
        }
        if data_loss(world, step).is_some_and(|loss| loss.node == DB) {
            for open in database(world).iter().flat_map(|database| &database.open) {
                let (client, transaction) = (open.client, open.call.transaction);
                let lost = open.reads.iter().enumerate().filter(|(_, (_, stamp))| *stamp > stored(world).stamp);
                self.0.extend(lost.map(|(index, &(key, _))| Read {
                    client,
                    transaction,
                    key,
                    source: Source::LostVersion,
                    index,
                }));
            }
        }
    }

    /// The source of a client's last read of a key; `None` if that read was of a stored version, or there was none.
    /// `reads` has the key and the stamp of each version that its transaction read.
    pub fn last_source(&self, client: NodeId, key: Key, reads: &[(Key, u32)]) -> Option<Source> {
        let last = reads.iter().rposition(|(read, _)| *read == key);
        // An uncommitted read is not in `reads`: it came just before the one at its index, so it is the last if
        // that index is beyond `last`. A read of a lost version is in `reads`, at its index.
        let is_last = |read: &&Read| match read.source {
            Source::Uncommitted => Some(read.index) > last,
            Source::LostVersion => Some(read.index) == last,
        };
        self.0.iter().filter(|read| (read.client, read.key) == (client, key)).rfind(is_last).map(|read| read.source)
    }

    /// A client's `reads`, without those of lost versions.
    pub fn stored_among(&self, client: NodeId, reads: &[(Key, u32)]) -> Vec<(Key, u32)> {
        let is_lost = |index| {
            self.0.iter().any(|read| (read.client, read.source, read.index) == (client, Source::LostVersion, index))
        };
        reads.iter().enumerate().filter(|(index, _)| !is_lost(*index)).map(|(_, read)| *read).collect()
    }
}
