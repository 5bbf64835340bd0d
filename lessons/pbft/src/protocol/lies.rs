//! How a replica sends, and what it sends instead when it lies. No lie forges another's signature.
//!
//! The client has signed two requests, A and B. A liar tries to make honest replicas execute different ones, or
//! none. It runs the normal handlers, and `cx.lie()` tells which lie the learner has given it. The two lies about
//! proofs are carried out in `view_change`.

use super::{CLIENT, Message, Note, Pbft, Replica, Value};
use engine::sim::{Cx, Lie, NodeId};

/// The replica follows the protocol.
pub(crate) const HONEST: Lie = Lie(0);
/// It sends nothing.
pub const SILENT: Lie = Lie(1);
/// As primary it proposes B to the first half of the backups and A to the rest, or vice versa. It sends nothing else.
pub const TWO_PROPOSALS: Lie = Lie(2);
/// As primary it misleads the last half of the backups instead. It votes for both requests, and replies with both.
pub const VOTES_FOR_BOTH: Lie = Lie(3);
/// Like [`VOTES_FOR_BOTH`], but it sends each vote as often as a quorum has members.
pub const REPEATS_VOTES: Lie = Lie(4);
/// Its view change says that it was never prepared.
pub const HIDES_PROOF: Lie = Lie(5);
/// As a new primary it proposes the request that the proofs forbid.
pub const AGAINST_PROOFS: Lie = Lie(6);

/// Every lie.
pub const ALL: [Lie; 6] = [SILENT, TWO_PROPOSALS, VOTES_FOR_BOTH, REPEATS_VOTES, HIDES_PROOF, AGAINST_PROOFS];

/// Whether a replica with this lie withholds its votes, replies and view changes.
pub fn is_mute(lie: Lie) -> bool {
    matches!(lie, SILENT | TWO_PROPOSALS)
}

impl Pbft {
    pub(super) fn send(&self, to: NodeId, message: Message, cx: &mut Cx<Self>) {
        match (cx.lie(), &message) {
            (lie, _) if is_mute(lie) => {}
            // The honest votes and replies are dropped: `propose` and `lie_in_votes` send false ones instead.
            (
                VOTES_FOR_BOTH | REPEATS_VOTES,
                Message::Prepare { .. } | Message::Commit { .. } | Message::Reply { .. },
            ) => {}
            _ => cx.send(to, message),
        }
    }

    pub(super) fn broadcast(&self, message: &Message, cx: &mut Cx<Self>) {
        for id in self.others(cx.me()) {
            self.send(id, message.clone(), cx);
        }
    }

    fn others(&self, me: NodeId) -> impl Iterator<Item = NodeId> + use<> {
        self.replica_ids().filter(move |id| *id != me)
    }

    /// Sends the proposal of a view to every backup.
    pub(super) fn propose(
        &self,
        replica: &mut Replica,
        value: Value,
        proposal: &dyn Fn(Value) -> Message,
        cx: &mut Cx<Self>,
    ) {
        let backups = usize::from(self.replicas - 1);
        // The positions, among the backups, of those that get the opposite request.
        let misled = match cx.lie() {
            TWO_PROPOSALS => 0..backups / 2,
            VOTES_FOR_BOTH | REPEATS_VOTES => backups - backups / 2..backups,
            _ => 0..0,
        };
        if cx.lie() != SILENT {
            cx.note(if misled.is_empty() { Note::Proposed(replica.view, value) } else { Note::ProposedBoth });
            for (index, id) in self.others(cx.me()).enumerate() {
                let value = if misled.contains(&index) { value.other() } else { value };
                cx.send(id, proposal(value));
                self.vote_falsely(id, replica.view, value, cx);
            }
        }
        self.accept(replica, value, cx);
    }

    /// Sends the client both results. A lying backup also sends everyone votes for both requests, as it does not know
    /// which proposal each has received. A lying primary has already voted in `propose`.
    pub(super) fn lie_in_votes(&self, view: u32, cx: &mut Cx<Self>) {
        if !matches!(cx.lie(), VOTES_FOR_BOTH | REPEATS_VOTES) {
            return;
        }
        for value in [Value::B, Value::A] {
            cx.send(CLIENT, Message::Reply { value });
            if cx.me() != self.primary(view) {
                self.others(cx.me()).for_each(|id| self.vote_falsely(id, view, value, cx));
            }
        }
    }

    /// Sends one replica a prepare and a commit at once, without waiting for a quorum.
    fn vote_falsely(&self, to: NodeId, view: u32, value: Value, cx: &mut Cx<Self>) {
        let (times, sends_prepare) = match cx.lie() {
            VOTES_FOR_BOTH => (1, cx.me() != self.primary(view)),
            REPEATS_VOTES => (self.quorum(), true),
            _ => return,
        };
        for _ in 0..times {
            if sends_prepare {
                cx.send(to, Message::Prepare { view, value });
            }
            cx.send(to, Message::Commit { view, value });
        }
    }
}
