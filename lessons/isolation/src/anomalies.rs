//! Finds anomalies from the versions that each commit read and wrote. It knows nothing of locks or levels.
//!
//! A *stamp* is the number of a commit, and identifies the versions that it wrote. `as_of(key, stamp)` is the version
//! that was current just after that commit. An *unversioned* read returned an uncommitted value, or a version that the
//! disk has lost since, so its stamp cannot be compared. Each check describes the first anomaly among a step's notes,
//! which `find_in_notes` searches like `find_map`.

use crate::bank::{Step, World, stored};
use crate::protocol::{Disk, Key, Note, Version};
use crate::unversioned::{Source, UnversionedReads};
use engine::i18n::{Text, text};
use kit::{find_in_notes, noted, notes};

pub fn dirty_read(_: &World, step: Step) -> Option<Text> {
    find_in_notes(step, |_, note| match note {
        Note::ReadUncommitted { client, writer, key } => Some(text!(
            "C{} read a value of {key} that C{} had not committed.",
            "C{} 读到了 C{} 尚未提交的 {key} 值。",
            client.0,
            writer.0
        )),
        _ => None,
    })
}

/// The version of a key that a commit read last and the one that it replaced, if they differ.
pub fn overwritten(disk: &Disk, note: &Note, key: Key) -> Option<[Version; 2]> {
    let Note::Committed { stamp, reads, writes, .. } = note else { return None };
    let (_, read_stamp) = reads.iter().rfind(|(read, _)| *read == key && writes.contains(&key))?;
    let previous_commit = stamp - 1;
    Some([disk.as_of(key, *read_stamp), disk.as_of(key, previous_commit)]).filter(|[read, replaced]| read != replaced)
}

/// Reports that the checks below may miss an anomaly: they compare versions, and a dirty read returns no version.
pub fn hidden_by_dirty_read(_: &World, step: Step) -> Option<Text> {
    noted(step, |_, note| matches!(note, Note::ReadUncommitted { .. })).then(|| {
        Text::new(
            "a transaction read an uncommitted value, and this check compares only committed versions.",
            "有事务读到了尚未提交的值，而这项检查只比较已提交的版本。",
        )
    })
}

/// Like [`lost_update`], but assumes that every read returned a stored version. Tasks and practice questions use it.
pub fn lost_update_by_stamps(world: &World, step: Step) -> Option<Text> {
    lost_update(&mut UnversionedReads::default(), world, step)
}

/// Reports a commit that replaces another version of a key than the one that it read last.
pub fn lost_update(unversioned: &mut UnversionedReads, world: &World, step: Step) -> Option<Text> {
    let found = find_in_notes(step, |_, note| {
        let Note::Committed { client, reads, writes, .. } = note else { return None };
        writes.iter().find_map(|&key| match unversioned.last_source(*client, key, reads) {
            Some(Source::Uncommitted) => None,
            Some(Source::LostVersion) => Some(text!(
                "C{} read a version of {key} that the disk lost, and its commit replaced another.",
                "C{} 读到的 {key} 的版本被磁盘丢掉了，它提交时取代的是另一个版本。",
                client.0
            )),
            // The usual case: no unversioned read is involved.
            None => overwritten(stored(world), note, key).map(|[read, replaced]| {
                text!(
                    "C{} read {key}={}, but overwrote the later {key}={}, which it never saw.",
                    "C{} 读到的是 {key}={}，却覆盖了它从未见过的、更新的 {key}={}。",
                    client.0,
                    read.value,
                    replaced.value
                )
            }),
        })
    });
    unversioned.observe(world, step);
    found
}

/// Reports a commit that read versions which were never current together. It is enough to check the time at which the
/// newest of them was written.
pub fn read_skew(unversioned: &mut UnversionedReads, world: &World, step: Step) -> Option<Text> {
    let found = find_in_notes(step, |_, note| {
        let Note::Committed { client, reads, .. } = note else { return None };
        let reads = unversioned.stored_among(*client, reads);
        let &(new_key, newest) = reads.iter().max_by_key(|(_, stamp)| stamp)?;
        let &(old_key, _) = reads.iter().find(|(key, stamp)| stored(world).as_of(*key, newest).stamp != *stamp)?;
        Some(match old_key == new_key {
            true => text!(
                "C{} read two different versions of {old_key}.",
                "C{} 读到了 {old_key} 的两个不同版本。",
                client.0
            ),
            false => text!(
                "C{} read a version of {old_key} and one of {new_key} that were never current together.",
                "C{} 读到的 {old_key} 和 {new_key} 的两个版本，从未同时是最新的。",
                client.0
            ),
        })
    });
    unversioned.observe(world, step);
    found
}

/// The serialization graph. Its vertices are the commits, numbered by their stamps, with 0 for the opening balances.
#[derive(Clone, Hash, Default)]
pub struct DependencyGraph {
    /// For each commit, those that must come after it in a serial order.
    successors: Vec<Vec<u32>>,
    /// By key, the commits that have read it since it was last written.
    readers: [Vec<u32>; 3],
}

impl DependencyGraph {
    fn add_commit(&mut self, disk: &Disk, commit: u32, reads: &[(Key, u32)], writes: &[Key]) {
        // A disk that has lost data uses its stamps again.
        if self.successors.len() > commit as usize {
            *self = Self::default();
        }
        self.successors.resize(commit as usize + 1, Vec::new());
        // A reader comes after the writer of its version, and before the writer of the next version.
        for &(key, stamp) in reads {
            self.add_edge(stamp, commit);
            if let Some(next) = disk.versions[key as usize].iter().find(|it| (stamp + 1..commit).contains(&it.stamp)) {
                self.add_edge(commit, next.stamp);
            }
            self.readers[key as usize].push(commit);
        }
        // A writer comes after the previous writer, and after all who have read the key since.
        for &key in writes {
            self.add_edge(disk.as_of(key, commit - 1).stamp, commit);
            for reader in core::mem::take(&mut self.readers[key as usize]) {
                self.add_edge(reader, commit);
            }
        }
    }

    fn add_edge(&mut self, earlier: u32, later: u32) {
        if earlier != later {
            self.successors[earlier as usize].push(later);
        }
    }

    fn is_on_cycle(&self, commit: u32) -> bool {
        let mut is_reached = vec![false; self.successors.len()];
        let mut pending = self.successors[commit as usize].clone();
        while let Some(next) = pending.pop() {
            if !core::mem::replace(&mut is_reached[next as usize], true) {
                pending.extend(&self.successors[next as usize]);
            }
        }
        is_reached[commit as usize]
    }
}

/// Reports a commit that closes a cycle in the graph, so that no serial order exists.
pub fn dependency_cycle(
    (graph, unversioned): &mut (DependencyGraph, UnversionedReads),
    world: &World,
    step: Step,
) -> Option<Text> {
    let found = notes(step).find_map(|(_, note)| {
        let Note::Committed { client, stamp, reads, writes } = note else { return None };
        graph.add_commit(stored(world), *stamp, &unversioned.stored_among(*client, reads), writes);
        graph.is_on_cycle(*stamp).then(|| {
            text!(
                "The transaction of C{} would have to run both before and after another one to explain what they read and wrote.",
                "要解释各自读写的内容，C{} 的事务必须既排在另一个事务之前，又排在它之后。",
                client.0
            )
        })
    });
    unversioned.observe(world, step);
    found
}
