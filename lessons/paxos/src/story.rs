//! Lists the Paxos stories (one value, many values, a duel), and has the conditions and pins that they share.
//!
//! A function from `Seen` (the world, with the notes and messages since the last card) to a `Subject` picks what a pin
//! points at, or `None` if there is nothing to point at yet.

mod duel;
mod many_values;
mod one_value;

use crate::protocol::{FIRST_INSTANCE, Message, Mode, Note, Paxos, Phase, Request, Vote};
use crate::view::{fruitless, value_words};
use crate::{PaxosLesson, experiments, outlook, tasks};
use engine::i18n::{Lang, say};
use engine::protocols::register::{Command, Key};
use engine::sim::{Micros, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::playground::Played;
use kit::session::{Aftermath, Conclusion, Outlook, Seen, SeenMessage, Teaching, TrialRequest};
use kit::{find_in_notes, noted, register};

type Script = kit::session::story::Script<Paxos>;
type Card = kit::session::story::Card<Paxos>;
pub type Step<'a> = &'a [Record<Paxos>];

/// The index of "nobody", which `kit::node_options` puts before the nodes in a question's options.
const NOBODY: usize = 0;

impl Teaching for PaxosLesson {
    kit::teaching!([one_value, many_values, duel], tasks, crate::harms::ALL);
    const SAFE_TASKS: &'static [&'static str] = &["overruled"];
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        Some(crate::conclusion::conclusion(aftermath, lang))
    }
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.ballot_timeout)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the ballot timeout", "提案的超时时间")
    }
    fn trial_request(paxos: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(match paxos.mode {
            Mode::Single => TrialRequest::new(("proposal", "提议"), |_| true),
            Mode::Multi => TrialRequest::new(("write", "写入"), |it| {
                matches!(it, Request::Ask(Command::Put { key: Key(0), .. }))
            })
            .explained_by(crate::conclusion::obstacle),
        })
    }
    fn outlook(world: &World<Paxos>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    #[cfg(not(target_arch = "wasm32"))]
    fn published() -> Vec<kit::session::Refutation<Paxos>> {
        super::published::runs()
    }
    fn released_goal(task: &str, params: &kit::session::Params) -> Option<engine::checks::Watch<Paxos>> {
        (task == "duel" && params.edition(&crate::setup::PARAMS).is_first())
            .then(|| crate::tasks::released::duel().goal)
    }
    fn requests(world: &World<Paxos>) -> Vec<(NodeId, Request)> {
        let paxos = world.protocol();
        match paxos.mode {
            // Every proposer has a value of its own.
            Mode::Single => paxos.proposers().zip((1..).map(Request::Propose)).collect(),
            Mode::Multi => {
                let written = |id| world.slot(id).map_or(0, |slot| slot.disk.sequence);
                register::asks(paxos.client_ids(), written).map(|(id, command)| (id, Request::Ask(command))).collect()
            }
        }
    }
}

/// The vote that chose instance 1, if one did: a phase-2 quorum of disks holds it.
pub fn chosen(world: &World<Paxos>) -> Option<Vote> {
    let paxos = world.protocol();
    let vote = |id: NodeId| world.slot(id)?.disk.votes.get(&FIRST_INSTANCE).copied();
    let votes: Vec<Vote> = paxos.acceptors().filter_map(vote).collect();
    let quorum = usize::from(paxos.phase_2_quorum());
    let count = |vote: &&Vote| votes.iter().filter(|other| other == vote).count();
    votes.iter().find(|vote| count(vote) >= quorum).copied()
}

pub fn leads(world: &World<Paxos>, id: NodeId) -> bool {
    let machine = world.node(id).and_then(|node| node.machine());
    machine.is_some_and(|machine| machine.proposer.phase == Phase::Two)
}

fn prepares(_: &World<Paxos>, records: Step) -> bool {
    noted(records, |_, note| matches!(note, Note::Prepared { .. }))
}

/// Whether a value is proposed, and if so, whether the proposer was bound to a reported value.
fn proposed(records: Step) -> Option<bool> {
    find_in_notes(records, |_, note| match note {
        Note::Proposed { reported, .. } => Some(*reported),
        _ => None,
    })
}

/// A fact that is pointed at as soon as its node is known, even before the card.
fn fact(id: Option<NodeId>, name: &'static str) -> Option<Subject> {
    id.map(|id| Subject::fact(id, name))
}

fn preparer(seen: &Seen<'_, Paxos>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::Prepared { .. }))
}

fn proposer(seen: &Seen<'_, Paxos>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::Proposed { .. }))
}

fn learner(seen: &Seen<'_, Paxos>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::Learned { .. }))
}

/// Pins one matching message as an example. It prefers the one to the second acceptor, whose arrow crosses no
/// plate.
fn one_message(seen: &Seen<'_, Paxos>, is_wanted: &dyn Fn(&SeenMessage<'_, Paxos>) -> bool) -> Option<Subject> {
    let target = seen.world.protocol().acceptors().nth(1);
    seen.message(|it| is_wanted(it) && Some(it.to) == target).or_else(|| seen.message(is_wanted))
}

fn prepare(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    one_message(seen, &|it| matches!(it.payload, Message::Prepare { .. }))
}

fn promise(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    seen.message(|it| it.arrived && matches!(it.payload, Message::Promise { .. }))
}

fn accept(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    let sender = proposer(seen);
    one_message(seen, &|it| matches!(it.payload, Message::Accept { .. }) && Some(it.from) == sender)
}

fn all_prepares(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    seen.all_carrying(|it| matches!(it, Message::Prepare { .. }))
}

fn all_accepts(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    let sender = proposer(seen);
    seen.messages(|it| Some(it.from) == sender && matches!(it.payload, Message::Accept { .. }))
}

fn quorum(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    const QUORUM_SET: usize = 0;
    seen.once_card_reached(Subject::Set(QUORUM_SET))
}

/// Pins a fact of the node that has learned. The acceptors are included so that they are not dimmed.
fn learned(seen: &Seen<'_, Paxos>, name: &'static str) -> Option<Subject> {
    let id = learner(seen)?;
    let others = seen.world.protocol().acceptors().filter(|other| *other != id);
    Some(Subject::Facts([id].into_iter().chain(others).collect(), name))
}

/// Sums up which values the machines have learned: none, one or, in violation of safety, two.
fn chosen_values(world: &World<Paxos>, lang: Lang) -> String {
    let paxos = world.protocol();
    if let Some(ballot) = fruitless(world) {
        return say!(lang, "nothing is chosen, even by ballot {ballot}", "编号已升到 {ballot}，仍未选定");
    }
    let learned = |id| world.slot(id)?.disk.ledger.get(&FIRST_INSTANCE).copied();
    let mut values = paxos.machine_ids().filter_map(learned).map(|value| value_words(value, lang));
    let Some(first) = values.next() else {
        return say!(lang, "nothing is learned", "尚未得知任何值");
    };
    match values.find(|value| *value != first) {
        Some(other) => say!(lang, "both {first} and {other} are chosen", "{first} 和{other} 都被选定"),
        None => say!(lang, "only {first} is chosen", "只有{first} 被选定"),
    }
}

/// Each vote that a majority has cast in instance 1, with the record and the acceptor that completed the majority.
pub fn choices<'a>(played: &Played<'a, Paxos>) -> Vec<(&'a Record<Paxos>, NodeId, Vote)> {
    let need = u32::from(played.world.protocol().phase_2_quorum());
    // Each distinct vote with a bit mask of the acceptors that cast it, sorted by ballot.
    let mut tallies: Vec<(Vote, u32)> = Vec::new();
    let mut chosen = Vec::new();
    for (record, id, note) in played.notes() {
        let Note::Accepted { instance: FIRST_INSTANCE, vote } = *note else {
            continue;
        };
        // Find this vote's tally, or insert one after the lower ballots. Whole votes are compared because one ballot
        // may have two values after a wiped disk.
        let is_same_or_lower = |(other, _): &(Vote, u32)| *other == vote || other.ballot < vote.ballot;
        let index = match tallies.iter().rposition(is_same_or_lower) {
            Some(index) if tallies[index].0 == vote => index,
            before => {
                let index = before.map_or(0, |index| index + 1);
                tallies.insert(index, (vote, 0));
                index
            }
        };
        let voters = &mut tallies[index].1;
        let lacked_quorum = voters.count_ones() < need;
        *voters |= 1 << id.0;
        if lacked_quorum && voters.count_ones() == need {
            chosen.push((record, id, vote));
        }
    }
    chosen
}
