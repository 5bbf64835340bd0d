//! Stored runs that refute common mistakes about Raft, such as "the longest log wins", each with the condition that it
//! must reach. Their texts are in the prose under `mistake.<id>`.

use super::{Elections, LEADERS_MANY, Step, client_waits, no_server_is_down};
use crate::RaftLesson as This;
use crate::protocol::{Index, Note, Raft, Reply, Term};
use crate::story::{leaders, log, several_lead};
use engine::checks::Monitor;
use engine::sim::{Micros, NodeId, World};
use kit::session::Refutation;
use kit::{Memory, answers, mistake, noted, notes, when, when_lasting, when_remembered};

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Raft>> {
    vec![
        mistake!("one-leader", script: "one-leader", settings: [], |world, _| several_lead(world)),
        mistake!("majority-commits", script: "break-commit", settings: [], when_remembered(majority_overwritten)),
        mistake!("longest-log", script: "longest-log", settings: [], when(shorter_log_wins)),
        mistake!("crash-loses", script: "crash-loses", settings: [], when_remembered(read_after_all_crashed)),
        mistake!("cut-off", script: "cut-off", settings: [], when_remembered(healthy_leader_deposed)),
        mistake!("timestamp", script: "timestamp", settings: [], when_remembered(first_to_ask_loses)),
        mistake!("heartbeat", script: "heartbeat", settings: [], when(suspects_a_running_leader)),
        mistake!("half-cut", script: "half-cut", settings: ["nodes" = 3], leaders_come_and_go()),
        mistake!("four-members", script: "four-members", settings: ["membership" = "on"],
            when_lasting(Micros::from_s(5), half_of_the_members)),
    ]
}

/// Entries that a majority of disks held, as (index, term), and the terms that each server's log
/// held after the step before.
#[derive(Clone, Hash, Default)]
struct Held {
    by_majority: Vec<(Index, Term)>,
    before: Vec<Vec<Term>>,
}

/// Whether a server deletes an entry that a majority once stored.
fn majority_overwritten(held: &mut Held, world: &World<Raft>, step: Step) -> bool {
    let overwritten = noted(step, |id, note| match (note, held.before.get(id.index())) {
        (Note::Truncated { from }, Some(before)) => {
            (1..).zip(before).any(|(index, term)| index >= *from && held.by_majority.contains(&(index, *term)))
        }
        _ => false,
    });
    let terms = |id| log(world, id).entries().iter().map(|entry| entry.term);
    let servers = world.protocol().server_ids();
    held.before = servers.map(|id| terms(id).collect()).collect();
    for (offset, term) in held.before.iter().flat_map(|log| log.iter().enumerate()) {
        let index = offset as Index + 1;
        let holders = held.before.iter().filter(|log| log.get(offset) == Some(term));
        let is_known = held.by_majority.contains(&(index, *term));
        if holders.count() >= world.protocol().majority() && !is_known {
            held.by_majority.push((index, *term));
        }
    }
    overwritten
}

fn shorter_log_wins(world: &World<Raft>, step: Step) -> bool {
    let length = |id| log(world, id).entries().len();
    noted(step, |id, note| {
        let mut others = world.protocol().server_ids();
        matches!(note, Note::BecameLeader { .. })
            && others.any(|other| world.node(other).is_some() && length(other) > length(id))
    })
}

/// Whether a client reads a value after all servers were down at once.
fn read_after_all_crashed(all_were_down: &mut bool, world: &World<Raft>, step: Step) -> bool {
    *all_were_down |= world.now().0 > 0 && world.protocol().server_ids().all(|id| world.node(id).is_none());
    *all_were_down && answers(step).any(|(.., reply)| matches!(reply, Some(Reply::Value(Some(_)))))
}

/// Whether a leader steps down. `led` holds the leaders after the previous step.
pub fn healthy_leader_deposed(led: &mut Vec<NodeId>, world: &World<Raft>, step: Step) -> bool {
    let deposed = noted(step, |id, note| matches!(note, Note::SteppedDown { .. }) && led.contains(&id));
    *led = leaders(world);
    deposed
}

/// Whether an election is won by a server other than `first`, the first candidate since the last win.
fn first_to_ask_loses(first: &mut Option<NodeId>, _: &World<Raft>, step: Step) -> bool {
    let mut lost = false;
    for (id, note) in notes(step) {
        match note {
            Note::BecameCandidate { .. } => *first = first.or(Some(id)),
            Note::BecameLeader { .. } => lost |= first.take() != Some(id),
            _ => {}
        }
    }
    lost
}

fn suspects_a_running_leader(world: &World<Raft>, step: Step) -> bool {
    let is_led = |id| leaders(world).iter().any(|leader| *leader != id);
    noted(step, |id, note| matches!(note, Note::BecameCandidate { .. }) && is_led(id))
}

/// Leaders depose each other, although every server runs.
pub fn leaders_come_and_go() -> impl Monitor<Raft> {
    when_remembered::<Raft, Elections>(|elections, world, step| {
        elections.observe(world, step);
        elections.wins >= LEADERS_MANY && no_server_is_down(world)
    })
}

/// Two of four members run, and a client waits in vain.
fn half_of_the_members(world: &World<Raft>) -> bool {
    let has_half_running = |id| {
        let members = world.protocol().members(log(world, id));
        members.len() == 4 && members.iter().filter(|id| world.node(**id).is_some()).count() == 2
    };
    client_waits(world) && world.protocol().server_ids().all(has_half_running)
}
