//! Checks a leader's record of who has answered its rounds of heartbeats against the messages that really arrived.
//!
//! Reads and leases rely on that record. A wrong entry is the first wrong step towards a stale read, which may come much
//! later or never.

use crate::protocol::{Message, Note, Raft};
use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::{MessageId, NodeId, Record, What, World};
use litemap::LiteMap;

/// Knows only the messages that each server has sent since it was last elected.
#[derive(Clone, Default)]
pub(super) struct RoundsAnswered {
    /// The sender and the round of each message in flight.
    in_flight: LiteMap<MessageId, (NodeId, u64)>,
    /// For a leader and a follower, the latest round that has arrived.
    received: LiteMap<(NodeId, NodeId), u64>,
}

/// Leaves out the messages in flight, which the world hashes without their ids.
impl Hash for RoundsAnswered {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.received.hash(hasher);
    }
}

impl RoundsAnswered {
    fn follow(&mut self, world: &World<Raft>, record: &Record<Raft>) {
        match &record.what {
            What::Noted { node, note: Note::BecameLeader { .. } } => {
                self.in_flight.retain(|_, (leader, _)| leader != node);
                self.received.retain(|(leader, _), _| leader != node);
            }
            What::Sent { message, from, payload, .. } => {
                let (term, round) = match &**payload {
                    Message::AppendEntries(append) => (append.term, append.round),
                    Message::InstallSnapshot(install) => (install.term, install.round),
                    _ => return,
                };
                // A copy of a message counts as sent too, and may be of an earlier term.
                if world.slot(*from).is_some_and(|slot| slot.disk.current_term <= term) {
                    self.in_flight.insert(*message, (*from, round));
                }
            }
            What::Delivered { message, to, .. } => {
                if let Some((leader, round)) = self.in_flight.remove(message) {
                    let latest = self.received.entry((leader, *to)).or_default();
                    *latest = round.max(*latest);
                }
            }
            What::Lost { message, .. } => {
                self.in_flight.remove(message);
            }
            _ => {}
        }
    }

    /// Reports a round that a leader counts as answered by a follower that it has not reached.
    fn miscounted(&self, world: &World<Raft>, leader: NodeId, follower: NodeId) -> Option<Text> {
        let server = world.node(leader)?.server()?;
        let counted = *server.rounds.answered.get(follower.index())?;
        let received = self.received.get(&(leader, follower)).copied().unwrap_or(0);
        if counted <= received {
            return None;
        }
        let term = server.current_term;
        Some(text!(
            "S{leader} counts round {counted} of its heartbeats in term {term} as answered by S{follower}. But S{follower} has not received that round.",
            "S{leader} 认为 S{follower} 已答复它在任期 {term} 的第 {counted} 轮心跳，但 S{follower} 并没有收到这一轮。"
        ))
    }
}

impl Monitor<Raft> for RoundsAnswered {
    fn observe(&mut self, world: &World<Raft>, records: &[Record<Raft>]) -> Signal {
        for record in records {
            self.follow(world, record);
        }
        let miscounted = records.iter().find_map(|record| match record.what {
            What::Delivered { from, to, .. } => self.miscounted(world, to, from),
            _ => None,
        });
        miscounted.map_or(Signal::Quiet, Signal::Hit)
    }
}
