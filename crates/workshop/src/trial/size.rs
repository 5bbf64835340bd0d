//! Whether a program is written for any number of servers, or only for the three of its assignment.
//!
//! A program for three servers must not be failed for what it does on five. Three heuristics recognise one: it never
//! takes the `len` of the servers, its ballot numbers leave room for only three or four, or it takes two for a
//! majority.

use super::hunter::{Hunter, Step};
use super::{Plan, follow};
use crate::protocol::Workshop;
use engine::explore::Planned;
use engine::sim::{Input, Micros, NodeFault, NodeId};
use std::collections::{BTreeMap, BTreeSet};

/// No program needs more rounds of messages for one request: a pre-vote, a vote, and an append.
const ROUNDS_MAX: usize = 3;
/// How long a program is given for all of them.
const PROBE: Micros = Micros::from_s(5);

/// What programs call a list of the servers, or of the others.
const SERVERS: [&str; 8] = ["node", "peer", "server", "cluster", "member", "other", "acceptor", "replica"];

/// A program without its comments and spaces.
fn code(workshop: &Workshop) -> String {
    let lines = workshop.program.source().lines();
    let code: String = lines.flat_map(|line| line.split('#').take(1).chain(["\n"])).collect();
    code.replace(' ', "")
}

/// Whether a program asks how many servers there are.
pub(crate) fn counts_servers(workshop: &Workshop) -> bool {
    let code = code(workshop).to_lowercase();
    code.split("len(").skip(1).any(|rest| {
        let counted = rest.split(')').next().unwrap_or(rest);
        let name = counted.rsplit('.').next().unwrap_or(counted);
        SERVERS.iter().any(|word| name.contains(word))
    })
}

/// Whether two servers take the same ballot in this run, by a scheme such as `3 * round + me` that is meant for three.
pub(crate) fn ballots_collide(workshop: &Workshop, seed: u64, plan: Plan) -> bool {
    if workshop.assignment.has_leader() || !has_constant_for_three(&code(workshop)) {
        return false;
    }
    // Who has sent each number in each field of the first kind of broadcast.
    let mut senders = BTreeMap::<String, BTreeSet<NodeId>>::new();
    let mut prepare_kind = None;
    follow(workshop, seed, plan, |step| {
        let Some(sent) = step.broadcast() else { return };
        if *prepare_kind.get_or_insert_with(|| sent.kind.to_owned()) == sent.kind {
            // A prepare may also carry the value, which several servers can want.
            let may_be_ballot = |field: &&str| {
                field.split_once(':').is_some_and(|(name, value)| {
                    !name.contains("val") && name != "\"v\"" && value.trim().parse::<i64>().is_ok()
                })
            };
            for field in sent.json.split([',', '{', '}']).filter(may_be_ballot) {
                senders.entry(field.to_owned()).or_default().insert(sent.from);
            }
        }
    });
    senders.values().any(|by| by.len() > 1)
}

/// Whether code without spaces has a factor or a constant that leaves room for only three or four servers, as in
/// `round<<2`, `3*round` or `N=3`. A digit within a name or a longer number does not count.
fn has_constant_for_three(code: &str) -> bool {
    code.contains("<<2")
        || code.match_indices(['3', '4']).any(|(at, _)| {
            let (before, after) = (&code[..at], &code[at + 1..]);
            let stands_alone = !before.ends_with(|it: char| it.is_alphanumeric() || "._".contains(it))
                && !after.starts_with(|it: char| it.is_ascii_digit() || "._".contains(it));
            stands_alone && (before.ends_with(['*', '/', '%', '=', '+']) || after.starts_with('*'))
        })
}

/// Whether the program takes two servers for a majority. For each round of messages in turn, all but two servers crash
/// when that round begins. The two must then not start another round, answer a client or elect a leader.
pub(crate) fn two_suffice(workshop: &Workshop) -> bool {
    (1..=ROUNDS_MAX).any(|round| {
        let mut plan = Plan::one_request(workshop.assignment, PROBE);
        plan.hunter = Some(Box::new(CrashAllButTwo { round, rounds: Rounds::default() }));
        let mut rounds = Rounds::default();
        let (mut survivor_got_message, mut answered_early, mut has_progressed) = (false, false, false);
        follow(workshop, 0, plan, |step| {
            let only_two_up = rounds.0.len() >= round;
            let begins_round = rounds.begins(step).is_some();
            let got_peer_message = step.heard().is_some_and(|(_, from, to)| from != to);
            let answers = step.answerer().is_some();
            survivor_got_message |= only_two_up && got_peer_message;
            // An answer proves nothing if it comes before either survivor has got a message from another server.
            answered_early |= answers && !survivor_got_message;
            // A round that a timer begins does not rest on replies.
            let advances_round = begins_round && got_peer_message;
            has_progressed |=
                only_two_up && !answered_early && (advances_round || answers || step.new_leader().is_some());
        });
        has_progressed
    })
}

/// The rounds so far, as (sender, message type). Each new type that the first broadcaster broadcasts begins a round.
#[derive(Default)]
struct Rounds(Vec<(NodeId, String)>);

impl Rounds {
    /// The server that begins a new round in this step.
    fn begins(&mut self, step: &Step<'_>) -> Option<NodeId> {
        let sent = step.broadcast()?;
        let is_new = self.0.iter().all(|(server, kind)| *server == sent.from && kind != sent.kind);
        if !is_new {
            return None;
        }
        self.0.push((sent.from, sent.kind.to_owned()));
        Some(sent.from)
    }
}

/// Crashes all servers but two when one of them begins this round.
struct CrashAllButTwo {
    round: usize,
    rounds: Rounds,
}

impl Hunter for CrashAllButTwo {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        let Some(server) = self.rounds.begins(step).filter(|_| self.rounds.0.len() == self.round) else {
            return Vec::new();
        };
        // The broadcaster and the first other server survive.
        let others = step.servers().filter(|it| *it != server).skip(1);
        step.at_once(others.map(|it| Input::node(it, NodeFault::Crash)).collect())
    }
}
