//! The state that each group has committed, which a wiped disk does not take back.

use crate::groups::{Database, World, copies_at, disk, furthest_server, leader};
use crate::protocol::{Entry, Group, Shard};
use engine::sim::NodeId;
use raft::protocol::{Index, Term};

type Logged = raft::protocol::Entry<Option<Entry>>;

/// One group's shards after an entry of its log.
#[derive(Copy, Clone, Hash, Default)]
struct Applied {
    index: Index,
    entry: Option<Logged>,
    shards: [Shard; 3],
}

/// A monitor's memory of both groups. A wipe may erase the only disk that has applied an entry, although the other
/// servers still have it in their logs.
#[derive(Clone, Hash, Default)]
pub struct Furthest([Applied; 2]);

impl Furthest {
    /// Follows a step. Returns whether a group has gone on without an entry that it had committed.
    pub fn follow(&mut self, world: &World) -> bool {
        let mut has_gone_back = false;
        for (group, known) in Group::ALL.into_iter().zip(&mut self.0) {
            let has_entry = |id| disk(world, id).raft.log.get(known.index).copied() == known.entry;
            let server = match world.last_data_loss() {
                None => furthest_server(world, group),
                Some(_) => {
                    let Some((leader, term)) = established_leader(world, group) else { continue };
                    // Terms begin again if all servers are wiped.
                    if known.entry.is_some_and(|it| term < it.term) && group.servers().any(has_entry) {
                        continue;
                    }
                    has_gone_back |= !has_entry(leader);
                    leader
                }
            };
            let index = disk(world, server).applied;
            let entry = disk(world, server).raft.log.get(index).copied();
            *known = Applied { index, entry, shards: copies_at(world, group, server) };
        }
        has_gone_back
    }

    pub fn database(&self) -> Database {
        Database(self.0.map(|it| it.shards))
    }
}

/// The group's leader and its term, once it has applied an entry of that term, and so all that it has inherited.
fn established_leader(world: &World, group: Group) -> Option<(NodeId, Term)> {
    let id = leader(world, group)?;
    let (disk, term) = (disk(world, id), world.node(id)?.server()?.member.term());
    (disk.raft.log.get(disk.applied)?.term == term).then_some((id, term))
}
