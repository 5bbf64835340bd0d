//! Replacing the primary (section 4.4 and section 4.5.2).
//!
//! A replica that times out enters the next view, and broadcasts a view change with its *proof*: the request for
//! which it was last prepared, and in which view. It is *changing* until it accepts the new view's proposal. The
//! new primary collects a quorum of view changes, and must propose the request of the newest proof. It attaches
//! them, so that every backup can check its choice.

use super::{Change, Message, Note, Pbft, Replica, Timer, Value, Variant, Votes, lies};
use engine::sim::{Cx, Micros, NodeId};

/// The timeout doubles at most so many times.
const DOUBLINGS_MAX: u32 = 3;

/// The request that a new view must propose: that of the highest view's proof.
pub(crate) fn required(changes: &[Change]) -> Option<Value> {
    changes.iter().filter_map(|it| it.proof).max().map(|it| it.value)
}

impl Pbft {
    /// Whether this replica's view has begun, or a quorum has asked for it or a later one. Until then, a timeout only
    /// repeats the view change, so that a lone replica does not run ahead.
    fn has_quorum(&self, replica: &Replica) -> bool {
        !replica.is_changing()
            || replica.changes.iter().filter(|it| it.view >= replica.view).count() as u32 >= self.quorum()
    }

    pub(super) fn arm_timeout(&self, replica: &Replica, cx: &mut Cx<Self>) {
        let doublings = if self.has_quorum(replica) { replica.view.min(DOUBLINGS_MAX) } else { 0 };
        cx.arm(Timer::Timeout, Micros(self.timeout.0 << doublings));
    }

    /// Gives up on the view, or repeats the wish for one that has yet to find its quorum (section 4.5.2).
    pub(super) fn on_timeout(&self, replica: &mut Replica, cx: &mut Cx<Self>) {
        let view = if self.has_quorum(replica) { replica.view + 1 } else { replica.view };
        self.ask_for_view(replica, view, cx);
    }

    /// Stops voting in the old view, and shows everyone what it was last prepared for.
    pub(super) fn ask_for_view(&self, replica: &mut Replica, view: u32, cx: &mut Cx<Self>) {
        if view > replica.view {
            enter(replica, view);
            if !lies::is_mute(cx.lie()) {
                cx.note(Note::AskedForView(view));
            }
        }
        let hides = self.variants.has(Variant::ForgetsProof) || cx.lie() == lies::HIDES_PROOF;
        let proof = replica.prepared.filter(|_| !hides);
        self.broadcast(&Message::ViewChange { view, proof }, cx);
        remember(replica, Change { from: cx.me(), view, proof });
        self.arm_timeout(replica, cx);
        self.begin_view(replica, cx);
    }

    /// Records a view change. Once f + 1 others want a later view, one of them is honest, so this replica joins them
    /// (section 4.5.2).
    pub(super) fn on_view_change(&self, replica: &mut Replica, change: Change, cx: &mut Cx<Self>) {
        if let Some(proof) = replica.executed {
            return self.send(change.from, Message::Decided { proof }, cx);
        }
        let had_quorum = self.has_quorum(replica);
        remember(replica, change);
        let later_views = || replica.changes.iter().map(|it| it.view).filter(|view| *view > replica.view);
        if let Some(view) = later_views().min().filter(|_| later_views().count() as u32 > self.f()) {
            return self.ask_for_view(replica, view, cx);
        }
        if !had_quorum && self.has_quorum(replica) {
            self.arm_timeout(replica, cx);
        }
        self.begin_view(replica, cx);
    }

    /// The new primary proposes once a quorum wants its view, and shows their messages.
    fn begin_view(&self, replica: &mut Replica, cx: &mut Cx<Self>) {
        let view = replica.view;
        let changes: Vec<Change> = replica.changes.iter().copied().filter(|it| it.view == view).collect();
        if cx.me() != self.primary(view) || !replica.is_changing() || (changes.len() as u32) < self.quorum() {
            return;
        }
        let value = match required(&changes) {
            Some(value) if cx.lie() == lies::AGAINST_PROOFS => value.other(),
            Some(value) => value,
            // The primary is free to choose. Alternating by view lets the reader tell a free choice from a forced one.
            None => [Value::A, Value::B][view as usize % 2],
        };
        self.propose(replica, value, &|value| Message::NewView { view, value, changes: changes.clone() }, cx);
    }

    /// Whether these are the view changes of a quorum of different replicas, all for this view (section 4.4).
    fn is_quorum_for(&self, view: u32, changes: &[Change]) -> bool {
        let signers = self.replica_ids().filter(|id| changes.iter().any(|it| it.from == *id));
        changes.iter().all(|it| it.view == view) && signers.count() as u32 >= self.quorum()
    }

    /// A backup takes a new view only from that view's primary, and only if a quorum has asked for it. It works out for
    /// itself what the primary had to propose (section 4.4).
    pub(super) fn on_new_view(
        &self,
        replica: &mut Replica,
        from: NodeId,
        view: u32,
        value: Value,
        changes: &[Change],
        cx: &mut Cx<Self>,
    ) {
        let is_outdated = view < replica.view || (view == replica.view && !replica.is_changing());
        if replica.executed.is_some() || is_outdated {
            return;
        }
        if from != self.primary(view) || !self.is_quorum_for(view, changes) {
            return;
        }
        if required(changes) == Some(value.other()) && !self.variants.has(Variant::TrustsNewView) {
            return cx.note(Note::Refused(value));
        }
        if view > replica.view {
            enter(replica, view);
        }
        self.accept(replica, value, cx);
        if replica.is_waiting {
            self.arm_timeout(replica, cx);
        }
    }
}

fn enter(replica: &mut Replica, view: u32) {
    replica.view = view;
    replica.is_waiting = true;
    replica.accepted = None;
    replica.prepares = Votes::default();
    replica.commits = Votes::default();
}

/// Keeps each sender's view change for the highest view, sorted by sender.
fn remember(replica: &mut Replica, change: Change) {
    match replica.changes.binary_search_by_key(&change.from, |it| it.from) {
        Ok(index) if replica.changes[index].view < change.view => replica.changes[index] = change,
        Ok(_) => {}
        Err(index) => replica.changes.insert(index, change),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Proof;

    /// The exhaustive search has two views, and a choice between proofs of different views matters only from the third on.
    #[test]
    fn the_proof_of_the_highest_view_decides() {
        let change = |proof| Change { from: NodeId(1), view: 2, proof };
        for value in [Value::A, Value::B] {
            let old = change(Some(Proof { view: 0, value: value.other() }));
            let new = change(Some(Proof { view: 1, value }));
            assert_eq!([[old, new, change(None)], [change(None), new, old]].map(|it| required(&it)), [Some(value); 2]);
        }
        assert_eq!(required(&[change(None)]), None);
    }
}
