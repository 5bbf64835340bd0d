//! An exhaustive search of the honest replicas' handlers, against liars that may send anything that they can sign.
//!
//! `netsplit explore` tries every order of single messages, which is too many here. This search keeps every message
//! that was ever sent within reach of every replica, which covers loss, copies and any order. Votes matter only when
//! they complete a quorum, so a replica gets them together, and forgets the others'. It may ask for a later view at any
//! time, which covers every timeout. The client, crashes and progress are not checked.
//!
//! A liar sends proposals and new views whether or not it is the primary. Its new view may list any view changes that
//! have been signed: too few, the same one several times, or those of another view.

use super::{CLIENT, Change, Message, Node, Pbft, Proof, Replica, Value, Variant, Votes};
use engine::sim::{Cx, Effects, Lie, Micros, NodeId, Protocol, Random};

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::{BuildHasher, BuildHasherDefault, DefaultHasher, Hash};

const VALUES: [Value; 2] = [Value::A, Value::B];

type Signed = (NodeId, Message);

#[derive(Clone, Hash)]
struct State {
    honest: Vec<(NodeId, Replica)>,
    sent: BTreeSet<Signed>,
}

struct Search {
    pbft: Pbft,
    liars: Vec<NodeId>,
    views: u32,
    /// Changes a liar's new view before a replica gets it. Mending what one check looks at is like leaving that check out.
    forge: fn(&Pbft, &mut Signed),
    /// The results of [`Search::false_new_views`], by the fingerprint of what they depend on.
    false_new_views: RefCell<BTreeMap<u64, Vec<Signed>>>,
}

/// Honest new views count as one if their quorums differ only in who is in them, and in proofs below the highest.
fn essence(mut message: Message) -> Message {
    if let Message::NewView { changes, .. } = &mut message {
        let highest = changes.iter().filter_map(|it| it.proof).max();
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

/// Every list of at most so many of these changes, with repeats.
fn lists(changes: &[Change], length_max: usize) -> Vec<Vec<Change>> {
    let mut all = vec![Vec::new()];
    for change in changes {
        for list in all.clone() {
            all.extend((1..=length_max - list.len()).map(|times| [list.clone(), vec![*change; times]].concat()));
        }
    }
    all
}

/// The messages that a replica sends when it does this.
fn sends(id: NodeId, replica: &mut Replica, act: impl Fn(&mut Replica, &mut Cx<Pbft>)) -> Vec<(NodeId, Message)> {
    let mut random = Random::stream(0, 0);
    let mut effects = Effects::new();
    act(replica, &mut Cx::new(id, 0, Lie(0), &mut random, &mut effects));
    effects.sends
}

impl Search {
    fn new(replicas: u16, variant: Variant, liars: &[u16], views: u32) -> Self {
        let timeout = Micros::from_s(1);
        let variants = variant.into();
        let pbft = Pbft { replicas, waits_for_all: false, votes: true, liars: 0, timeout, variants };
        Self {
            pbft,
            liars: liars.iter().copied().map(NodeId).collect(),
            views,
            forge: |_, _| (),
            false_new_views: RefCell::default(),
        }
    }

    /// The honest replicas' copies of a vote, and as many of each liar's as could count.
    fn votes(&self, state: &State, vote: &Message) -> Vec<Signed> {
        let lies = self.liars.iter().flat_map(|id| vec![(*id, vote.clone()); self.pbft.quorum() as usize]);
        state.sent.iter().filter(|it| it.1 == *vote).cloned().chain(lies).collect()
    }

    /// How many replicas have signed a vote, besides this one.
    fn signers(&self, state: &State, vote: &Message, besides: NodeId) -> u32 {
        BTreeSet::from_iter(self.votes(state, vote).iter().map(|it| it.0).filter(|id| *id != besides)).len() as u32
    }

    /// The view changes for a view that have been signed. A liar may show any proof that exists, or none.
    fn changes(&self, state: &State, view: u32) -> Vec<Change> {
        let is_real = |it: &Proof| {
            let prepare = Message::Prepare { view: it.view, value: it.value };
            self.signers(state, &prepare, self.pbft.primary(it.view)) + 1 >= self.pbft.quorum()
        };
        let proofs = (0..self.views).flat_map(|view| VALUES.map(|value| Proof { view, value })).filter(is_real);
        let proofs: Vec<_> = proofs.map(Some).chain([None]).collect();
        let all =
            self.pbft.replica_ids().flat_map(|from| proofs.iter().map(move |&proof| Change { from, view, proof }));
        let is_signed = |it: &Change| {
            self.liars.contains(&it.from)
                || state.sent.contains(&(it.from, Message::ViewChange { view, proof: it.proof }))
        };
        all.filter(is_signed).collect()
    }

    /// Every quorum of view changes for a view.
    fn quorums(&self, state: &State, view: u32) -> Vec<Vec<Change>> {
        let size = self.pbft.quorum() as usize;
        let mut all = lists(&self.changes(state, view), size);
        all.retain(|list| BTreeSet::from_iter(list.iter().map(|it| it.from)).len() == size);
        all
    }

    /// Tries every new view that a liar can sign on a replica, and keeps one for each effect that they have. Each liar
    /// is the primary of one of these views, though no honest replica may have asked for it.
    fn false_new_views(&self, state: &State, id: NodeId, replica: &Replica) -> Vec<Signed> {
        let signed = Vec::from_iter((1..self.views.max(2)).flat_map(|view| self.changes(state, view)));
        let try_all = || {
            let mut by_effect = BTreeMap::new();
            for (&liar, view) in
                self.liars.iter().flat_map(|id| (1..=self.pbft.replicas).map(move |it| (id, it.into())))
            {
                let mut changes = signed.clone();
                changes.push(Change { from: liar, view, proof: None });
                for (changes, value) in
                    lists(&changes, self.pbft.replicas.into()).iter().flat_map(|it| VALUES.map(|value| (it, value)))
                {
                    let mut signed = (liar, Message::NewView { view, value, changes: changes.clone() });
                    (self.forge)(&self.pbft, &mut signed);
                    let mut after = replica.clone();
                    let sent = sends(id, &mut after, |it, cx| {
                        self.pbft.on_message(&mut Node::Replica, it, signed.0, &signed.1, cx)
                    });
                    by_effect.insert(fingerprint((after, sent)), signed);
                }
            }
            by_effect.into_values().collect()
        };
        self.false_new_views.borrow_mut().entry(fingerprint((id, replica, &signed))).or_insert_with(try_all).clone()
    }

    /// The batches of messages that can move a replica in this view.
    fn batches(&self, state: &State, id: NodeId, replica: &Replica) -> Vec<Vec<Signed>> {
        let view = replica.view;
        let is_proposal = |it: &&Signed| matches!(it.1, Message::Propose { .. } | Message::NewView { .. });
        let mut all: Vec<_> = state.sent.iter().filter(is_proposal).map(|it| vec![it.clone()]).collect();
        all.push(vec![(CLIENT, Message::Request)]);
        all.extend(self.false_new_views(state, id, replica).into_iter().map(|it| vec![it]));
        for value in VALUES {
            all.extend(self.liars.iter().map(|liar| vec![(*liar, Message::Propose { value })]));
            all.push(self.votes(state, &Message::Prepare { view, value }));
            all.push(self.votes(state, &Message::Commit { view, value }));
            for view in 0..self.views {
                if self.signers(state, &Message::Commit { view, value }, CLIENT) >= self.pbft.quorum() {
                    all.push(vec![(self.pbft.primary(view), Message::Decided { proof: Proof { view, value } })]);
                }
            }
        }
        if view > 0 && self.pbft.primary(view) == id {
            let signed = |it: &Change| (it.from, Message::ViewChange { view, proof: it.proof });
            all.extend(self.quorums(state, view).iter().map(|set| set.iter().map(signed).collect()));
        }
        all
    }

    /// The state after a replica has done this, if it sent or executed something new.
    fn after(&self, state: &State, place: usize, act: impl Fn(&mut Replica, &mut Cx<Pbft>)) -> Option<State> {
        let (id, mut replica) = state.honest[place].clone();
        let sent = sends(id, &mut replica, act)
            .into_iter()
            .filter(|it| it.0 != CLIENT && it.1 != Message::Request)
            .map(|it| (id, essence(it.1)));
        let new: Vec<Signed> = sent.filter(|it| !state.sent.contains(it)).collect();
        if new.is_empty() && replica.executed.is_none() {
            return None;
        }
        let mut next = state.clone();
        next.sent.extend(new);
        // Its own votes are among the sent ones, and come back to it with the others.
        replica.prepares = Votes::default();
        replica.commits = Votes::default();
        replica.changes.retain(|it| it.from == id);
        // A replica that has executed only ever repeats that.
        let executed = replica.executed.map(|it| Proof { view: 0, ..it });
        next.honest[place].1 = if executed.is_some() { Replica { executed, ..Replica::default() } } else { replica };
        Some(next)
    }

    /// How many states there are. `None` if honest replicas disagree in one, or enter a view that none of them asked for.
    fn states(&self) -> Option<usize> {
        let honest = self.pbft.replica_ids().filter(|id| !self.liars.contains(id));
        let first = State { honest: honest.map(|id| (id, Replica::default())).collect(), sent: BTreeSet::new() };
        let mut known = BTreeSet::new();
        let mut queue = VecDeque::from([first]);
        while let Some(state) = queue.pop_front() {
            let executed = BTreeSet::from_iter(state.honest.iter().filter_map(|it| Some(it.1.executed?.value)));
            (executed.len() < 2 && state.honest.iter().all(|it| it.1.view < self.views)).then_some(())?;
            for (place, (id, replica)) in state.honest.iter().enumerate().filter(|it| it.1.1.executed.is_none()) {
                let received = self.batches(&state, *id, replica).into_iter().filter_map(|batch| {
                    self.after(&state, place, |replica, cx| {
                        batch
                            .iter()
                            .for_each(|(from, it)| self.pbft.on_message(&mut Node::Replica, replica, *from, it, cx))
                    })
                });
                let ask = |view| self.after(&state, place, |replica, cx| self.pbft.ask_for_view(replica, view, cx));
                let moved = (replica.view + 1..self.views).filter_map(ask);
                queue.extend(received.chain(moved).filter(|next| known.insert(fingerprint(next))));
            }
        }
        Some(known.len() + 1)
    }
}

#[test]
fn no_single_liar_of_four_can_split_the_others_in_two_views() {
    for liar in 1..=4 {
        let states = Search::new(4, Variant::None, &[liar], 2).states();
        println!("R{liar} lies: {states:?} states");
        assert!(states > Some(5_000));
    }
}

#[test]
fn two_liars_of_four_or_one_of_three_split_the_first_view() {
    assert_eq!(Search::new(4, Variant::None, &[1, 2], 1).states(), None);
    assert_eq!(Search::new(3, Variant::None, &[1], 1).states(), None);
    assert!(Search::new(5, Variant::None, &[1], 1).states().is_some());
}

#[test]
fn one_phase_fails_to_a_liar_and_two_fail_to_a_view_change() {
    let mut obedient = Search::new(4, Variant::None, &[1], 1);
    obedient.pbft.votes = false;
    assert_eq!(obedient.states(), None);
    assert!(Search::new(4, Variant::NoCommit, &[1], 1).states().is_some());
    assert_eq!(Search::new(4, Variant::NoCommit, &[], 2).states(), None);
}

#[test]
fn the_search_finds_the_other_variants() {
    for (replicas, variant, liar, views) in [
        (4, Variant::CountsMessages, 1, 1),
        (5, Variant::TwoFPlusOne, 1, 1),
        (4, Variant::ForgetsProof, 4, 2),
        (4, Variant::TrustsNewView, 2, 2),
    ] {
        assert_eq!(Search::new(replicas, variant, &[liar], views).states(), None, "{variant:?}");
    }
}

fn forge_quorum(pbft: &Pbft, (_, message): &mut Signed) {
    if let Message::NewView { view: 1, changes, .. } = message {
        *changes = pbft.replica_ids().map(|from| Change { from, view: 1, proof: None }).collect();
    }
}

/// Leaving out the check of the sender alone splits nobody: with a real quorum, a liar can do only what a lying primary can.
#[test]
fn without_the_check_of_a_new_views_quorum_its_primary_splits_the_others_and_without_both_checks_any_liar_does() {
    assert_eq!(Search { forge: forge_quorum, ..Search::new(4, Variant::None, &[2], 2) }.states(), None);
    let forge = |pbft: &Pbft, signed: &mut Signed| {
        signed.0 = pbft.primary(1);
        forge_quorum(pbft, signed);
    };
    assert_eq!(Search { forge, ..Search::new(4, Variant::None, &[4], 2) }.states(), None);
}

/// Whether R1, fresh from its start, accepts B from a new view for view 1 that lists these replicas' changes.
fn accepts_new_view(from: u16, changes: &[(u16, u32)]) -> bool {
    let changes = changes.iter().map(|&(id, view)| Change { from: NodeId(id), view, proof: None }).collect();
    let message = Message::NewView { view: 1, value: Value::B, changes };
    let mut replica = Replica::default();
    let pbft = Search::new(4, Variant::None, &[], 2).pbft;
    sends(NodeId(1), &mut replica, |it, cx| pbft.on_message(&mut Node::Replica, it, NodeId(from), &message, cx));
    replica != Replica::default()
}

#[test]
fn a_new_view_needs_its_primary_and_a_quorum_of_different_replicas_for_that_view() {
    let quorum = [(2, 1), (3, 1), (4, 1)];
    assert!(accepts_new_view(2, &quorum));
    assert!(!accepts_new_view(4, &quorum), "R4 is not the primary");
    for changes in [
        &[][..],
        &[(2, 1), (3, 1)],
        &[(2, 1), (2, 1), (3, 1)],
        &[(2, 1), (3, 1), (4, 2)],
        &[(2, 1), (3, 1), (CLIENT.0, 1)],
        &[(2, 1), (3, 1), (5, 1)],
    ] {
        assert!(!accepts_new_view(2, changes), "{changes:?}");
    }
}

#[test]
fn the_client_has_no_vote() {
    let pbft = Search::new(4, Variant::None, &[], 1).pbft;
    let value = Value::A;
    for vote in [
        Message::Prepare { view: 0, value },
        Message::Commit { view: 0, value },
        Message::ViewChange { view: 1, proof: None },
    ] {
        let counts = |from| {
            let mut replica = Replica::default();
            sends(NodeId(2), &mut replica, |it, cx| pbft.on_message(&mut Node::Replica, it, from, &vote, cx));
            replica != Replica::default()
        };
        assert!(counts(NodeId(3)) && !counts(CLIENT), "{vote:?}");
    }
}
