//! The three phases within a view (section 4.2).
//!
//! The primary *proposes* one of the client's two requests. Each backup that accepts it broadcasts a *prepare*.
//! With a quorum of those, a replica is *prepared*, and broadcasts a *commit*. With a quorum of commits, it
//! executes. A `Proof` stands for such a quorum of signed votes. If `self.votes` is off, replicas just execute the
//! proposal.

use super::{CLIENT, Message, Note, Pbft, Proof, Replica, Timer, Value, Variant};
use engine::sim::{Cx, NodeId};

/// For `Votes::add`: a replica's vote counts only once.
const IGNORE_REPEATS: bool = false;

impl Pbft {
    /// The first primary proposes. A backup passes the client's requests on to its primary (section 4.1).
    pub(super) fn on_requests(&self, replica: &mut Replica, from: NodeId, cx: &mut Cx<Self>) {
        if let Some(Proof { value, .. }) = replica.executed {
            return self.send(CLIENT, Message::Reply { value }, cx);
        }
        self.begin_waiting(replica, cx);
        let primary = self.primary(replica.view);
        if replica.view > 0 || replica.accepted.is_some() {
            return;
        }
        if cx.me() == primary {
            self.propose(replica, Value::A, &|value| Message::Propose { value }, cx);
        } else if from == CLIENT {
            self.send(primary, Message::Request, cx);
        }
    }

    fn begin_waiting(&self, replica: &mut Replica, cx: &mut Cx<Self>) {
        if !replica.is_waiting {
            replica.is_waiting = true;
            self.arm_timeout(replica, cx);
        }
    }

    /// A backup accepts only one proposal in a view (section 4.2).
    pub(super) fn on_propose(&self, replica: &mut Replica, from: NodeId, value: Value, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::IgnoresSecondProposal) && replica.accepted == Some(value.other()) {
            return;
        }
        if replica.view == 0 && from == self.primary(0) && replica.accepted.is_none() && replica.executed.is_none() {
            self.begin_waiting(replica, cx);
            self.accept(replica, value, cx);
        }
    }

    /// Takes the view's proposal. A backup tells all others, so that they can compare.
    pub(super) fn accept(&self, replica: &mut Replica, value: Value, cx: &mut Cx<Self>) {
        let view = replica.view;
        replica.accepted = Some(value);
        if cx.me() != self.primary(view) {
            cx.note(Note::Accepted(view, value));
            if self.votes {
                replica.prepares.add(cx.me(), value, IGNORE_REPEATS);
                self.broadcast(&Message::Prepare { view, value }, cx);
            }
        }
        self.lie_in_votes(view, cx);
        self.advance(replica, cx);
    }

    /// Counts each backup's prepare once. The primary's vote is its proposal (section 4.2).
    pub(super) fn on_prepare(&self, replica: &mut Replica, from: NodeId, view: u32, value: Value, cx: &mut Cx<Self>) {
        let counts_any = self.variants.has(Variant::CountsMessages);
        if view == replica.view && !replica.is_prepared() && (from != self.primary(view) || counts_any) {
            replica.prepares.add(from, value, counts_any);
            self.advance(replica, cx);
        }
    }

    /// Counts each replica's commit once (section 4.2).
    pub(super) fn on_commit(&self, replica: &mut Replica, from: NodeId, view: u32, value: Value, cx: &mut Cx<Self>) {
        if view == replica.view && replica.executed.is_none() {
            replica.commits.add(from, value, self.variants.has(Variant::CountsMessages));
            self.advance(replica, cx);
        }
    }

    /// Becomes prepared, and then executes, as far as the votes allow.
    fn advance(&self, replica: &mut Replica, cx: &mut Cx<Self>) {
        let Some(value) = replica.accepted.filter(|_| replica.executed.is_none()) else { return };
        let proof = Proof { view: replica.view, value };
        if !self.votes {
            return self.execute(replica, proof, cx);
        }
        // The primary sends no prepare: its proposal is the one extra vote.
        if !replica.is_prepared() && replica.prepares.count(value) + 1 >= self.quorum() {
            replica.prepared = Some(proof);
            cx.note(Note::Prepared(value));
            if self.variants.has(Variant::NoCommit) {
                return self.execute(replica, proof, cx);
            }
            replica.commits.add(cx.me(), value, IGNORE_REPEATS);
            self.broadcast(&Message::Commit { view: proof.view, value }, cx);
        }
        if replica.is_prepared() && replica.commits.count(value) >= self.quorum() {
            self.execute(replica, proof, cx);
        }
    }

    /// Executes a request that has a quorum of commits, and tells the client (section 4.2).
    pub(super) fn execute(&self, replica: &mut Replica, proof: Proof, cx: &mut Cx<Self>) {
        if replica.executed.is_none() {
            replica.executed = Some(proof);
            replica.is_waiting = false;
            cx.disarm(Timer::Timeout);
            cx.note(Note::Executed(proof.view, proof.value));
            self.send(CLIENT, Message::Reply { value: proof.value }, cx);
        }
    }
}
