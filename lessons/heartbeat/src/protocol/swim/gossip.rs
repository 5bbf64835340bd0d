//! The membership list: how entries are ranked, merged and passed on (Das, Gupta and Motivala 2002).

use super::super::{Heartbeat, Message, Note, Timer, Variant};
use super::{Kind, Member, Packet, Probe, Swim};
use engine::sim::{Cx, Micros, NodeId};
use serde::Serialize;

/// The most updates that one message carries.
const UPDATES_MAX: usize = 6;

/// A verdict on a member. Within one incarnation, a later variant outranks an earlier one.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub enum Status {
    /// It is believed to be running.
    #[default]
    Alive,
    /// It has failed a probe.
    Suspect,
    /// It has not refuted a suspicion in time.
    Faulty,
}

/// An entry of a list. Entries are ordered by incarnation first, then by status.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub struct Entry {
    /// The incarnation that the verdict applies to.
    pub incarnation: u32,
    /// The verdict.
    pub status: Status,
}

/// An entry together with its subject.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Update {
    /// The subject.
    pub node: NodeId,
    pub entry: Entry,
}

impl Swim {
    /// How often a member passes on a change: λ·⌈log10(n + 1)⌉, as in memberlist.
    pub fn sends_max(&self) -> u32 {
        let digits = self.members.checked_ilog10().map_or(0, |power| power + 1);
        u32::from(self.retransmit) * digits
    }

    /// How long a suspect has to refute: s·max(1, log10 n) periods, as in memberlist.
    pub fn suspicion_timeout(&self) -> Micros {
        let scale_milli = (libm::log10(self.members.max(10).into()) * 1_000.0) as u64;
        Micros(u64::from(self.suspicion) * scale_milli * self.period.0 / 1_000)
    }

    /// Accuses a member in its last known incarnation (Das, Gupta and Motivala 2002, section 4.2).
    pub fn accuse(&self, member: &mut Member, node: NodeId, status: Status, cx: &mut Cx<Heartbeat>) {
        let raise = u32::from(self.variants.has(Variant::AccuserRaises));
        let incarnation = member.list[node.index()].incarnation + raise;
        let entry = Entry { incarnation, status };
        self.merge(member, Update { node, entry }, cx);
    }

    /// Keeps the greater of two entries, and queues a change for gossip (Das, Gupta and Motivala 2002, section 4.2).
    pub(super) fn merge(&self, member: &mut Member, update: Update, cx: &mut Cx<Heartbeat>) {
        let Update { node, mut entry } = update;
        if !self.replaces(entry, member.list[node.index()]) {
            return;
        }
        if node != cx.me() {
            cx.note(Note::Listed(update));
            match entry.status {
                Status::Suspect => cx.arm(Timer::Suspicion(node), self.suspicion_timeout()),
                Status::Alive | Status::Faulty => cx.disarm(Timer::Suspicion(node)),
            }
        } else if entry.status != Status::Alive {
            let incarnation = entry.incarnation + 1;
            entry = Entry { incarnation, status: Status::Alive };
            cx.note(Note::Refuted { incarnation });
        }
        member.list[node.index()] = entry;
        member.sends_left[node.index()] = self.sends_max();
    }

    /// The correct rule is `new > old`.
    fn replaces(&self, new: Entry, old: Entry) -> bool {
        let clears = new.status == Status::Alive && old.status != Status::Alive;
        if clears && new.incarnation == old.incarnation {
            return self.variants.has(Variant::EqualClears);
        }
        let is_ignored = (clears && self.variants.has(Variant::NeverCleared))
            || (new == old && self.variants.has(Variant::SkipsKnown));
        new > old && !is_ignored
    }

    /// Sends a message with the sender's own entry, any accusation of the receiver, and the least sent changes (Das,
    /// Gupta and Motivala 2002, section 4.1).
    pub(super) fn send(&self, member: &mut Member, to: NodeId, kind: Kind, probe: Probe, cx: &mut Cx<Heartbeat>) {
        let update = |node: NodeId| Update { node, entry: member.list[node.index()] };
        let mut updates = vec![update(cx.me())];
        let status = member.list[to.index()].status;
        if status != Status::Alive && !self.variants.has(Variant::StaleAliveDropped) {
            updates.push(update(to));
        }
        // Gossip would probably be wasted on a faulty member.
        while status != Status::Faulty && updates.len() < UPDATES_MAX {
            let queued = (0..).map(NodeId).zip(&mut member.sends_left);
            let queued = queued.filter(|(id, left)| **left > 0 && updates.iter().all(|sent| sent.node != *id));
            let Some((node, left)) = queued.max_by_key(|(_, left)| **left) else {
                break;
            };
            *left -= 1;
            updates.push(update(node));
        }
        cx.send(to, Message::Swim(Packet { kind, probe, updates }));
    }
}
