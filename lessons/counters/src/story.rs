//! What the stories on states, deltas and operations share: actions, pins, and the questions on gossip.
//!
//! Each replica counts its own clients' updates, its *contribution*, in its own slot. `own` is that slot, `total` is
//! the sum that one replica knows, and `merged` has the maximum of each slot over all disks. A question's `answer`
//! returns `None` until the run has decided it.

mod deltas;
mod operations;
mod states;

use super::cluster::{
    R1, R2, Record, World, agree, client, disks, is_down_with_only_copy, is_honest, merged, own, total, unacked,
};
use super::{CountersLesson, experiments, outlook, tasks};
use crate::protocol::Request::{Add, Read, Sub};
use crate::protocol::{Count, Counters, Message, Note, Reply, Request};
use engine::i18n::{Lang, Text, say, text};
use engine::sim::{Input, MessageFault, Micros, NodeFault, NodeId};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Params, Prediction, Seen, Teaching, TrialRequest};
use kit::{Question, answers, ask, each_asks, inputs, sent};

type Script = kit::session::story::Script<Counters>;
type Card = kit::session::story::Card<Counters>;

impl Teaching for CountersLesson {
    kit::teaching!([states, deltas, operations], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("addition", "加法请求"), |it| *it == Add(1)))
    }
    fn outlook(world: &World, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World) -> Vec<(NodeId, Request)> {
        let counters = world.protocol();
        let clients = world.ids().filter(|id| !counters.is_replica(*id));
        let mut requests = each_asks(clients, [Add(1), Add(5), Read, Sub(1)]);
        requests.retain(|(_, request)| counters.subtracts || !matches!(request, Sub(_)));
        requests
    }
}

/// A request by the first client of a replica, if that client is idle.
fn request(world: &World, replica: NodeId, request: Request) -> Option<Input> {
    // The clients' ids follow the replicas', in the same order.
    let id = NodeId(world.protocol().replicas + replica.0);
    client(world, id)?.waiting.is_none().then(|| ask(id, &request))
}

fn confirms(records: &[Record], amount: i64) -> bool {
    answers(records).any(|(.., reply)| reply == Some(&Reply::Counted(amount)))
}

/// Whether R1 sends a matching message in this step.
fn r1_sends(records: &[Record], is_match: fn(&Message) -> bool) -> bool {
    let is_step_of_r1 = records.first().and_then(Record::node) == Some(R1);
    is_step_of_r1 && sent(records).any(|(_, message)| is_match(message))
}

fn is_nonempty_delta(message: &Message) -> bool {
    matches!(message, Message::Delta(_, sealed) if !sealed.counter.slots().is_empty())
}

/// Whether the replicas agree, and R1 has all its acknowledgements.
fn is_settled(world: &World) -> bool {
    agree(world) && unacked(world, R1).next().is_none()
}

fn is_split(world: &World) -> bool {
    world.network().cut(R1, R2).is_some()
}

/// Drops the newest message that matches.
fn drop_one(world: &World, is_match: fn(NodeId, &Message) -> bool) -> Option<Input> {
    let flights = world.in_flight().iter().filter(|(_, flight)| is_match(flight.from, &flight.payload));
    flights.map(|(id, _)| *id).max().map(|id| Input::Message(id, MessageFault::Drop))
}

fn drops(_: &World, records: &[Record]) -> bool {
    inputs(records).any(|input| matches!(input, Input::Message(_, MessageFault::Drop)))
}

/// Whether a message brings a count to another replica.
fn carries_count(message: &Message) -> bool {
    match message {
        Message::State(sealed) => !sealed.counter.slots().is_empty(),
        other => is_nonempty_delta(other) || matches!(other, Message::Latest(..)),
    }
}

/// A fact of every replica.
fn fact_of_all(seen: &Seen<'_, Counters>, fact: &'static str) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().replica_ids().collect(), fact))
}

/// A fact of every replica but R1.
fn fact_of_peers(seen: &Seen<'_, Counters>, fact: &'static str) -> Option<Subject> {
    seen.once_card_reached(Subject::Facts(seen.world.protocol().peers(R1).collect(), fact))
}

/// A fact of the replica that has counted an update.
fn fact_of_updated(seen: &Seen<'_, Counters>, fact: &'static str) -> Option<Subject> {
    seen.noted(|note| matches!(note, Note::Counted(_))).map(|id| Subject::fact(id, fact))
}

fn client_request(seen: &Seen<'_, Counters>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Ask(..)))
}

fn count_from_r1(seen: &Seen<'_, Counters>) -> Option<Subject> {
    seen.message(|it| it.from == R1 && !it.lost && carries_count(it.payload))
}

/// The latest message with a count that has arrived, among those whose sender and receiver match.
fn arrived_count(seen: &Seen<'_, Counters>, is_match: &dyn Fn(NodeId, NodeId) -> bool) -> Option<Subject> {
    seen.message(|it| is_match(it.from, it.to) && it.arrived && carries_count(it.payload))
}

fn highest_value(world: &World, lang: Lang) -> String {
    let values = world.protocol().replica_ids().map(|id| total(world, id).value());
    let value = values.max().unwrap_or(0);
    say!(lang, "the highest value is {value}", "最大的值是 {value}")
}

/// States and deltas share their questions, because they merge alike.
fn gossip_questions(_: &Params) -> Vec<Prediction<Counters>> {
    vec![
        Question::<Counters>::new("cut-off")
            .asked_when(adds_while_split)
            .options(yes_or_no)
            .answer(|_, records| answers(records).next().map(|_| WILL))
            .within(Micros::from_s(10))
            .otherwise(WILL_NOT),
        Question::<Counters>::new("after-merge")
            .asked_when(reunites)
            .options(merge_options)
            .answer(merge_outcome)
            .within(Micros::from_s(30))
            .otherwise(NO_AGREEMENT),
        Question::<Counters>::new("lost-gossip")
            .asked_when(|world, records| drops(world, records) && !agree(world))
            .options(yes_or_no)
            .answer(completes)
            .within(Micros::from_s(10))
            .otherwise(WILL_NOT),
        Question::<Counters>::new("down")
            .asked_when(crashes_with_only_copy)
            .options(yes_or_no)
            .answer(completes)
            .within(Micros::from_s(10))
            .otherwise(WILL_NOT),
        Question::<Counters>::new("lie")
            .asked_when(stops_lying)
            .options(yes_or_no)
            .answer(|world, _| (!is_poisoned(world)).then_some(WILL))
            .within(Micros::from_s(10))
            .otherwise(WILL_NOT),
    ]
}

// The indexes of the options below.
const WILL: usize = 0;
const WILL_NOT: usize = 1;

fn yes_or_no(_: &World) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}

fn adds(records: &[Record]) -> bool {
    sent(records).any(|(_, message)| matches!(message, Message::Ask(_, Request::Add(1..))))
}

fn adds_while_split(world: &World, records: &[Record]) -> bool {
    adds(records) && is_split(world)
}

fn crashes_with_only_copy(world: &World, records: &[Record]) -> bool {
    records.iter().filter_map(Record::crashed).any(|id| is_down_with_only_copy(world, id))
}

fn completes(world: &World, _: &[Record]) -> Option<usize> {
    is_complete(world).then_some(WILL)
}

/// Whether the replicas agree on the sum of all contributions.
fn is_complete(world: &World) -> bool {
    agree(world) && total(world, R1) == merged(world).total()
}

/// The values of R1 and R2, and the sum of all contributions.
fn values(world: &World) -> [i64; 3] {
    [total(world, R1), total(world, R2), merged(world).total()].map(Count::value)
}

/// Whether the network heals while the options of [`merge_options`] all differ. For example, if both sides knew of 2,
/// and then added 3 and 4, they have 5 and 6. The exact sum is 9, and adding their values would give 11.
fn reunites(world: &World, records: &[Record]) -> bool {
    inputs(records).any(|input| *input == Input::HealAll) && {
        let [one, other, sum] = values(world);
        one != other && one.max(other) < sum && sum < one.saturating_add(other)
    }
}

// The indexes of the options below.
const ONE_SIDE_WINS: usize = 0;
const EXACT_SUM: usize = 1;
const COUNTED_TWICE: usize = 2;
const NO_AGREEMENT: usize = 3;

fn merge_options(world: &World) -> Vec<Text> {
    let [one, other, sum] = values(world);
    vec![
        text!("{one} or {other}", "{one} 或 {other}"),
        Text::same(sum.to_string()),
        text!("{} or more", "{} 或更大", one.saturating_add(other)),
        Text::new("they will not agree", "不会达成一致"),
    ]
}

fn merge_outcome(world: &World, _: &[Record]) -> Option<usize> {
    // A copy of a slot is larger than its owner's only if something was counted twice.
    let exceeds_owner = disks(world).any(|(id, disk)| !own(world, id).covers(merged(world).get(disk.identity(id))));
    if exceeds_owner {
        return Some(COUNTED_TWICE);
    }
    agree(world).then(|| if is_complete(world) { EXACT_SUM } else { ONE_SIDE_WINS })
}

/// Whether a false count is on some disk. A flipped bit and an invented count both raise the additions to a million
/// or more.
fn is_poisoned(world: &World) -> bool {
    merged(world).total().p >= 1_000_000
}

fn stops_lying(world: &World, records: &[Record]) -> bool {
    inputs(records).any(|input| matches!(input, Input::Node(_, NodeFault::Lie(_))))
        && is_honest(world)
        && is_poisoned(world)
}
