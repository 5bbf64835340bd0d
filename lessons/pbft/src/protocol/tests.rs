//! Model-checks PBFT's agreement: a breadth-first search runs the real handlers of the honest replicas, against liars
//! that may send anything that they can sign. The client, crashes and liveness are not checked.
//!
//! Trying every order of single messages, as `netsplit explore` does, would take too long. So the model is coarser:
//! - A message that was sent once can reach any replica at any later time. This covers loss, duplicates and reordering.
//! - Votes matter only when they complete a quorum, so they are delivered in batches, and partial counts are dropped.
//! - A replica may ask for a later view at any time. This covers every timeout.
//!
//! A liar sends `Propose` and `NewView` whether or not it is the primary. Its `NewView` may list any view changes that
//! have been signed: too few, the same one several times, or those of another view.

use super::lies::HONEST;
use super::{CLIENT, Change, Message, Node, Pbft, Proof, Replica, Value, Variant, Votes};
use engine::sim::{Cx, Effects, Micros, NodeId, Protocol, Random};

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};

const VALUES: [Value; 2] = [Value::A, Value::B];

const R1: NodeId = NodeId(1);
const R2: NodeId = NodeId(2);
const R3: NodeId = NodeId(3);
const R4: NodeId = NodeId(4);
const R5: NodeId = NodeId(5);

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Signed {
    sender: NodeId,
    message: Message,
}

/// A state of the model. Liars have no state of their own.
#[derive(Clone, Hash)]
struct State {
    honest: Vec<(NodeId, Replica)>,
    /// Every message that honest replicas have sent to other replicas.
    sent: BTreeSet<Signed>,
}

struct Search {
    pbft: Pbft,
    liars: Vec<NodeId>,
    /// The search covers the views `0..views`.
    views: u32,
    /// Rewrites each `NewView` of a liar; by default it does nothing. To show that a receiver's check is needed, a
    /// test forges the signatures that the check looks at. That has the same effect as removing the check.
    tamper_with_new_view: fn(&Pbft, &mut Signed),
    /// The results of [`Search::new_views_of_liars`], by the hash of its inputs.
    new_view_cache: RefCell<BTreeMap<u64, Vec<Signed>>>,
}

/// Gives equivalent `NewView` messages one form, so that there are fewer states. A receiver needs only a quorum of
/// signers and the highest proof, so the signers become R1, R2 and so on, and each shows that proof.
fn canonical_form(mut message: Message) -> Message {
    if let Message::NewView { changes, .. } = &mut message {
        let highest = changes.iter().filter_map(|change| change.proof).max();
        for (change, id) in changes.iter_mut().zip(1..) {
            change.from = NodeId(id);
            change.proof = highest;
        }
    }
    message
}

fn fingerprint(value: impl Hash) -> u64 {
    BuildHasherDefault::<DefaultHasher>::default().hash_one(value)
}

/// Every selection of at most `size_max` of these view changes, in which each may occur several times.
fn multisets(changes: &[Change], size_max: usize) -> Vec<Vec<Change>> {
    let mut all = vec![Vec::new()];
    for change in changes {
        for list in all.clone() {
            all.extend((1..=size_max - list.len()).map(|times| [list.clone(), vec![*change; times]].concat()));
        }
    }
    all
}

/// Runs a handler on an honest replica, and returns the messages that it sends, each with its receiver.
fn run_handler(
    id: NodeId,
    replica: &mut Replica,
    handler: impl Fn(&mut Replica, &mut Cx<Pbft>),
) -> Vec<(NodeId, Message)> {
    let now_us = 0;
    let mut random = Random::stream(0, 0);
    let mut effects = Effects::new();
    handler(replica, &mut Cx::new(id, now_us, HONEST, &mut random, &mut effects));
    effects.sends
}

impl Search {
    /// A search of the first view of the correct protocol, without liars.
    fn with_replicas(replicas: u16) -> Self {
        let timeout = Micros::from_s(1);
        let variants = Variant::None.into();
        let pbft = Pbft { replicas, waits_for_all: false, votes: true, liars: 0, timeout, variants };
        Self { pbft, liars: Vec::new(), views: 1, tamper_with_new_view: |_, _| (), new_view_cache: RefCell::default() }
    }

    fn variant(mut self, variant: Variant) -> Self {
        self.pbft.variants = variant.into();
        self
    }

    fn liars(self, liars: &[NodeId]) -> Self {
        Self { liars: liars.to_vec(), ..self }
    }

    fn views(self, views: u32) -> Self {
        Self { views, ..self }
    }

    fn deliver(&self, signed: &Signed, replica: &mut Replica, cx: &mut Cx<Pbft>) {
        self.pbft.on_message(&mut Node::Replica, replica, signed.sender, &signed.message, cx);
    }

    /// All copies of a vote: one from each honest replica that has cast it, and a quorum's worth from each liar.
    fn copies_of_vote(&self, state: &State, vote: &Message) -> Vec<Signed> {
        let quorum = self.pbft.quorum() as usize;
        let from_liars = self.liars.iter().flat_map(|&sender| vec![Signed { sender, message: vote.clone() }; quorum]);
        state.sent.iter().filter(|signed| signed.message == *vote).cloned().chain(from_liars).collect()
    }

    fn voters(&self, state: &State, vote: &Message) -> BTreeSet<NodeId> {
        self.copies_of_vote(state, vote).iter().map(|signed| signed.sender).collect()
    }

    /// The view changes for a view that have been signed. A liar may show any proof that exists, or none.
    fn signed_view_changes(&self, state: &State, view: u32) -> Vec<Change> {
        let exists = |proof: &Proof| {
            let mut voters = self.voters(state, &Message::Prepare { view: proof.view, value: proof.value });
            // The primary's proposal counts as its vote.
            voters.insert(self.pbft.primary(proof.view));
            voters.len() as u32 >= self.pbft.quorum()
        };
        let proofs = (0..self.views).flat_map(|view| VALUES.map(|value| Proof { view, value })).filter(exists);
        let proofs: Vec<_> = proofs.map(Some).chain([None]).collect();
        let all =
            self.pbft.replica_ids().flat_map(|from| proofs.iter().map(move |&proof| Change { from, view, proof }));
        all.filter(|change| self.liars.contains(&change.from) || state.sent.contains(&as_message(change))).collect()
    }

    /// Every quorum of view changes for a view.
    fn view_change_quorums(&self, state: &State, view: u32) -> Vec<Vec<Change>> {
        let size = self.pbft.quorum() as usize;
        let mut all = multisets(&self.signed_view_changes(state, view), size);
        all.retain(|list| BTreeSet::from_iter(list.iter().map(|change| change.from)).len() == size);
        all
    }

    /// The `NewView` messages that liars can send to a replica, reduced to one for each different effect on it.
    fn new_views_of_liars(&self, state: &State, id: NodeId, replica: &Replica) -> Vec<Signed> {
        let available = Vec::from_iter((1..self.views.max(2)).flat_map(|view| self.signed_view_changes(state, view)));
        let try_all = || {
            let mut by_effect = BTreeMap::new();
            for mut new_view in self.liars.iter().flat_map(|&liar| self.possible_new_views(liar, &available)) {
                (self.tamper_with_new_view)(&self.pbft, &mut new_view);
                let mut after = replica.clone();
                let sent = run_handler(id, &mut after, |replica, cx| self.deliver(&new_view, replica, cx));
                by_effect.insert(fingerprint((after, sent)), new_view);
            }
            by_effect.into_values().collect()
        };
        self.new_view_cache.borrow_mut().entry(fingerprint((id, replica, &available))).or_insert_with(try_all).clone()
    }

    /// Every `NewView` that a liar can build from the available view changes and one of its own. It tries as many
    /// views as there are replicas, so it is the primary of one of them.
    fn possible_new_views(&self, liar: NodeId, available: &[Change]) -> Vec<Signed> {
        let mut all = Vec::new();
        for view in 1..=u32::from(self.pbft.replicas) {
            let mut usable = available.to_vec();
            usable.push(Change { from: liar, view, proof: None });
            for changes in multisets(&usable, self.pbft.replicas.into()) {
                let messages = VALUES.map(|value| Message::NewView { view, value, changes: changes.clone() });
                all.extend(messages.map(|message| Signed { sender: liar, message }));
            }
        }
        all
    }

    /// Everything that a replica could receive next. Each batch of messages is delivered as one step.
    fn deliverable_batches(&self, state: &State, id: NodeId, replica: &Replica) -> Vec<Vec<Signed>> {
        let view = replica.view;
        let is_proposal =
            |signed: &&Signed| matches!(signed.message, Message::Propose { .. } | Message::NewView { .. });
        let mut all: Vec<_> = state.sent.iter().filter(is_proposal).map(|proposal| vec![proposal.clone()]).collect();
        all.push(vec![Signed { sender: CLIENT, message: Message::Request }]);
        all.extend(self.new_views_of_liars(state, id, replica).into_iter().map(|new_view| vec![new_view]));
        for value in VALUES {
            all.extend(self.liars.iter().map(|&sender| vec![Signed { sender, message: Message::Propose { value } }]));
            all.push(self.copies_of_vote(state, &Message::Prepare { view, value }));
            all.push(self.copies_of_vote(state, &Message::Commit { view, value }));
            for view in 0..self.views {
                if self.voters(state, &Message::Commit { view, value }).len() as u32 >= self.pbft.quorum() {
                    let message = Message::Decided { proof: Proof { view, value } };
                    all.push(vec![Signed { sender: self.pbft.primary(view), message }]);
                }
            }
        }
        if view > 0 && self.pbft.primary(view) == id {
            all.extend(
                self.view_change_quorums(state, view).iter().map(|quorum| quorum.iter().map(as_message).collect()),
            );
        }
        all
    }

    /// The state after the honest replica at `index` has run a handler, if it sent something new or executed.
    fn successor(&self, state: &State, index: usize, handler: impl Fn(&mut Replica, &mut Cx<Pbft>)) -> Option<State> {
        let (id, mut replica) = state.honest[index].clone();
        let new: Vec<Signed> = run_handler(id, &mut replica, handler)
            .into_iter()
            .filter(|(to, message)| *to != CLIENT && *message != Message::Request)
            .map(|(_, message)| Signed { sender: id, message: canonical_form(message) })
            .filter(|signed| !state.sent.contains(signed))
            .collect();
        if new.is_empty() && replica.executed.is_none() {
            return None;
        }
        let mut next = state.clone();
        next.sent.extend(new);
        // Partial counts can be dropped: the next batch has all votes again, including the replica's own.
        replica.prepares = Votes::default();
        replica.commits = Votes::default();
        replica.changes.retain(|change| change.from == id);
        // Once a replica has executed, only the executed request matters.
        if let Some(proof) = replica.executed {
            replica = Replica { executed: Some(Proof { view: 0, ..proof }), ..Replica::default() };
        }
        next.honest[index] = (id, replica);
        Some(next)
    }

    /// Whether the honest replicas agree, and no liar has led one into a view that none of them can have asked for.
    fn is_safe(&self, state: &State) -> bool {
        let executed =
            BTreeSet::from_iter(state.honest.iter().filter_map(|(_, replica)| Some(replica.executed?.value)));
        executed.len() < 2 && state.honest.iter().all(|(_, replica)| replica.view < self.views)
    }

    /// The number of reachable states, or `None` if one of them is unsafe.
    fn count_states(&self) -> Option<usize> {
        let honest = self.pbft.replica_ids().filter(|id| !self.liars.contains(id));
        let first = State { honest: honest.map(|id| (id, Replica::default())).collect(), sent: BTreeSet::new() };
        let mut visited = BTreeSet::new();
        let mut queue = VecDeque::from([first]);
        while let Some(state) = queue.pop_front() {
            if !self.is_safe(&state) {
                return None;
            }
            for (index, (id, replica)) in state.honest.iter().enumerate() {
                if replica.executed.is_some() {
                    continue;
                }
                let after_delivery = self.deliverable_batches(&state, *id, replica).into_iter().filter_map(|batch| {
                    self.successor(&state, index, |replica, cx| {
                        batch.iter().for_each(|signed| self.deliver(signed, replica, cx))
                    })
                });
                let after_timeout = (replica.view + 1..self.views).filter_map(|view| {
                    self.successor(&state, index, |replica, cx| self.pbft.ask_for_view(replica, view, cx))
                });
                queue.extend(after_delivery.chain(after_timeout).filter(|next| visited.insert(fingerprint(next))));
            }
        }
        Some(visited.len() + 1)
    }

    fn finds_violation(&self) -> bool {
        self.count_states().is_none()
    }
}

fn as_message(change: &Change) -> Signed {
    Signed { sender: change.from, message: Message::ViewChange { view: change.view, proof: change.proof } }
}

#[test]
fn no_single_liar_of_four_can_split_the_others_in_two_views() {
    for liar in 1..=4 {
        let states = Search::with_replicas(4).liars(&[NodeId(liar)]).views(2).count_states();
        println!("R{liar} lies: {states:?} states");
        // A search that reached only a few states would prove little.
        assert!(states > Some(5_000));
    }
}

#[test]
fn two_liars_of_four_or_one_of_three_split_the_first_view() {
    assert!(Search::with_replicas(4).liars(&[R1, R2]).finds_violation());
    assert!(Search::with_replicas(3).liars(&[R1]).finds_violation());
    assert!(!Search::with_replicas(5).liars(&[R1]).finds_violation());
}

#[test]
fn one_phase_fails_to_a_liar_and_two_fail_to_a_view_change() {
    let mut without_votes = Search::with_replicas(4).liars(&[R1]);
    without_votes.pbft.votes = false;
    assert!(without_votes.finds_violation());
    assert!(!Search::with_replicas(4).variant(Variant::NoCommit).liars(&[R1]).finds_violation());
    assert!(Search::with_replicas(4).variant(Variant::NoCommit).views(2).finds_violation());
}

#[test]
fn the_search_finds_the_other_variants() {
    assert!(Search::with_replicas(4).variant(Variant::CountsMessages).liars(&[R1]).finds_violation());
    assert!(Search::with_replicas(5).variant(Variant::TwoFPlusOne).liars(&[R1]).finds_violation());
    assert!(Search::with_replicas(4).variant(Variant::ForgetsProof).liars(&[R4]).views(2).finds_violation());
    assert!(Search::with_replicas(4).variant(Variant::TrustsNewView).liars(&[R2]).views(2).finds_violation());
}

/// Pretends that every replica has asked for view 1, and that none was prepared.
fn bypass_quorum_check(pbft: &Pbft, new_view: &mut Signed) {
    if let Message::NewView { view: 1, changes, .. } = &mut new_view.message {
        *changes = pbft.replica_ids().map(|from| Change { from, view: 1, proof: None }).collect();
    }
}

/// Also pretends that the message comes from the primary of view 1.
fn bypass_sender_and_quorum_checks(pbft: &Pbft, new_view: &mut Signed) {
    new_view.sender = pbft.primary(1);
    bypass_quorum_check(pbft, new_view);
}

/// Bypassing only the check of the sender is safe: with a real quorum, a liar can do no more than a lying primary.
#[test]
fn without_the_check_of_a_new_views_quorum_its_primary_splits_the_others_and_without_both_checks_any_liar_does() {
    let mut lying_primary = Search::with_replicas(4).liars(&[R2]).views(2);
    lying_primary.tamper_with_new_view = bypass_quorum_check;
    assert!(lying_primary.finds_violation());

    let mut lying_backup = Search::with_replicas(4).liars(&[R4]).views(2);
    lying_backup.tamper_with_new_view = bypass_sender_and_quorum_checks;
    assert!(lying_backup.finds_violation());
}

/// Whether a fresh R1 accepts a `NewView` for view 1. Each of `changes` is a signer with the view that it asked for.
fn accepts_new_view(sender: NodeId, changes: &[(NodeId, u32)]) -> bool {
    let changes = changes.iter().map(|&(from, view)| Change { from, view, proof: None }).collect();
    has_effect(R1, &Signed { sender, message: Message::NewView { view: 1, value: Value::B, changes } })
}

/// Whether a message changes the state of a fresh replica, which is one of four.
fn has_effect(receiver: NodeId, signed: &Signed) -> bool {
    let search = Search::with_replicas(4);
    let mut replica = Replica::default();
    run_handler(receiver, &mut replica, |replica, cx| search.deliver(signed, replica, cx));
    replica != Replica::default()
}

#[test]
fn a_new_view_needs_its_primary_and_a_quorum_of_different_replicas_for_that_view() {
    let quorum = [(R2, 1), (R3, 1), (R4, 1)];
    assert!(accepts_new_view(R2, &quorum));
    assert!(!accepts_new_view(R4, &quorum), "R4 is not the primary");
    assert!(!accepts_new_view(R2, &[]), "nobody has signed");
    assert!(!accepts_new_view(R2, &[(R2, 1), (R3, 1)]), "two are no quorum");
    assert!(!accepts_new_view(R2, &[(R2, 1), (R2, 1), (R3, 1)]), "R2 counts once");
    assert!(!accepts_new_view(R2, &[(R2, 1), (R3, 1), (R4, 2)]), "R4 wants another view");
    assert!(!accepts_new_view(R2, &[(R2, 1), (R3, 1), (CLIENT, 1)]), "the client is no replica");
    assert!(!accepts_new_view(R2, &[(R2, 1), (R3, 1), (R5, 1)]), "there is no R5");
}

#[test]
fn the_client_has_no_vote() {
    let value = Value::A;
    for vote in [
        Message::Prepare { view: 0, value },
        Message::Commit { view: 0, value },
        Message::ViewChange { view: 1, proof: None },
    ] {
        let counts = |sender| has_effect(R2, &Signed { sender, message: vote.clone() });
        assert!(counts(R3) && !counts(CLIENT), "{vote:?}");
    }
}
