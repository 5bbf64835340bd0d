//! Both sides of a split network count in their own slots, and merging whole states loses nothing.
//!
//! A slot holds one replica's own additions, and a merge keeps the maximum of each slot. R1 adds 2 before the split and
//! 3 during it, while R2 adds 4. `confirms` waits for the answer to the update by that amount.

use super::{
    Card, Script, arrived_count, client_request, confirms, fact_of_all, fact_of_updated, gossip_questions,
    highest_value, r1_sends,
};
use super::{count_from_r1, fact_of_peers, is_split, request};
use crate::CountersLesson as This;
use crate::cluster::{R1, R2, Record, World, agree, has_spread, total};
use crate::protocol::{Counters, Message, Note, Request};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId};
use kit::scene::Subject;
use kit::session::Lesson;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::{ask, everybody_runs, given, track};

/// The index of the stage's label "all disks merged".
const ALL_DISKS_MERGED: usize = 0;

pub const SCRIPT: Script =
    Script::new("states", track!("States", "状态", ["mode" = "state"]), CARDS, gossip_questions).playground(playground);

const CARDS: &[Card] = &[
    Card::new("zero", everybody_runs)
        .pins(|seen| vec![Some(Subject::node(R2)), fact_of_all(seen, "slots"), seen.fact(R1, "value")]),
    Card::new("add", |_, records| confirms(records, 2))
        .act(|world| request(world, R1, Request::Add(2)))
        .pins(|seen| vec![client_request(seen), fact_of_updated(seen, "slots"), fact_of_peers(seen, "slots")]),
    Card::new("tell", r1_gossips).pins(|seen| vec![Some(Subject::fact(R1, "round")), count_from_r1(seen)]),
    Card::new("merge", |world, _| has_spread(world)).pins(|seen| {
        let receiver = seen.noted(|note| matches!(note, Note::Learned(_)));
        vec![
            arrived_count(seen, &|_, to| Some(to) == receiver).and_then(|it| seen.once_card_reached(it)),
            receiver.and_then(|id| seen.fact(id, "merge")),
            fact_of_all(seen, "value"),
        ]
    }),
    Card::new("split", |world, _| is_split(world)).act(split).pins(|seen| {
        let counters = seen.world.protocol();
        // The clients' ids follow the replicas'.
        let clients = Subject::Nodes((0..counters.clients).map(|k| NodeId(counters.replicas + k)).collect());
        vec![seen.once_card_reached(Subject::Link(R1, R2)), seen.once_card_reached(clients)]
    }),
    Card::new("left", |_, records| confirms(records, 3)).act(|world| request(world, R1, Request::Add(3))).pins(
        |seen| {
            let first_client = NodeId(seen.world.protocol().replicas);
            vec![client_request(seen), fact_of_updated(seen, "slots"), seen.node(first_client)]
        },
    ),
    Card::new("apart", |_, records| confirms(records, 4)).act(|world| request(world, R2, Request::Add(4))).pins(
        |seen| {
            vec![
                fact_of_updated(seen, "slots"),
                seen.facts(&[R1, R2], "value"),
                seen.once_card_reached(Subject::Set(ALL_DISKS_MERGED)),
            ]
        },
    ),
    Card::new("heal", |world, _| agree(world))
        .act(|world| is_split(world).then_some(Input::HealAll))
        .pins(|seen| {
            vec![
                arrived_count(seen, &|from, to| is_on_right(from) != is_on_right(to)),
                fact_of_all(seen, "value"),
                seen.fact(R2, "slots"),
            ]
        })
        .offer_replay(given!["variant" = "plain-lww"], highest_value)
        .compare_outcomes_after(Micros::from_s(3)),
    Card::new("minus", |_, records| confirms(records, -1))
        .act(|world| request(world, R1, Request::Sub(1)))
        .pins(|seen| vec![client_request(seen), fact_of_updated(seen, "p"), fact_of_updated(seen, "n")])
        .only_if(|params| This::protocol(params).subtracts),
];

fn r1_gossips(_: &World, records: &[Record]) -> bool {
    r1_sends(records, |message| matches!(message, Message::State(_) | Message::Latest(..)))
}

/// The stage puts the replicas on its left and its right in turn.
fn is_on_right(replica: NodeId) -> bool {
    replica.0 % 2 == 1
}

/// Separates the left half of the stage from the right half.
fn split(world: &World) -> Option<Input> {
    let (right, left) = world.protocol().replica_ids().partition(|id| is_on_right(*id));
    (!is_split(world)).then(|| Input::Partition(vec![left, right]))
}

const C1: NodeId = NodeId(2);
const C2: NodeId = NodeId(3);

/// Both sides of a split network count, and then merge slots or keep the newer total.
fn playground() -> Playground<Counters> {
    let slots = Safeguard::new(
        (Text::new("One slot per replica", "每个副本一个槽位"), given!["nodes" = 2]),
        (Text::new("The newest total wins", "以最新的总数为准"), given!["variant" = "plain-lww"]),
    );
    let scene = Text::new(
        "R1 and R2 start cut off from each other. A slot holds one replica's own additions. Without slots, each replica keeps only a total.",
        "起初 R1 与 R2 互不连通。一个槽位只记一个副本自己加的数；没有槽位时，副本只记总数。",
    );
    let split = Do(|_| Some(Input::Partition(vec![vec![R1, C1], vec![R2, C2]])));
    let left = Do(|_| Some(ask(C1, &Request::Add(3))));
    let right = Do(|_| Some(ask(C2, &Request::Add(4))));
    let heal = Do(|_| Some(Input::HealAll));
    // An addition reaches the other replica within two messages and a round of gossip.
    Playground::new(slots, Micros::from_ms(620), outcome, explain)
        .start(scene, &[WaitMs(10), split, WaitMs(350)])
        .suggest(Text::new("Add 3 at R1", "在 R1 加 3"), &[left, WaitMs(210)])
        .suggest(Text::new("Add 4 at R2", "在 R2 加 4"), &[right, WaitMs(120)])
        .suggest(Text::new("Heal all", "全部恢复"), &[heal, WaitMs(600)])
}

/// Compares the replicas with the sum of the confirmed updates.
fn outcome(played: &Played<Counters>, lang: Lang) -> Outcome {
    let amounts = played.notes().filter_map(|(_, _, note)| match note {
        Note::Counted(amount) => Some(*amount),
        _ => None,
    });
    let Some(sum) = amounts.reduce(i64::saturating_add) else {
        return Outcome::neutral(say!(lang, "nothing was added", "没有计入任何数"));
    };
    let [left, right] = [R1, R2].map(|id| total(played.world, id).value());
    // Equal totals on the two sides of a cut may stem from different updates, which their timestamps tell apart.
    let [left_stamp, right_stamp] = [R1, R2].map(|id| played.world.slot(id).map(|slot| slot.disk.stamp));
    if !agree(played.world) || left_stamp != right_stamp {
        return Outcome::neutral(say!(lang, "not merged yet: {left} and {right}", "尚未合并：{left} 和 {right}"));
    }
    let words = match left == sum {
        true => say!(lang, "both count {sum}, the right total", "两边都是 {sum}，计数正确"),
        false => say!(lang, "both count {left} instead of {sum}", "两边都是 {left}，本应是 {sum}"),
    };
    Outcome::new(left == sum, words)
}

fn explain(played: &Played<Counters>, lang: Lang) -> Vec<Sentence> {
    let has_slots = played.world.protocol().has_slots();
    let mut sentences = Vec::new();
    // The latest addition at R1, and at R2.
    let mut added = [0; 2];
    // The explanation has room for only one merge: the first after the latest addition.
    let (mut merge, mut awaits_merge) = (None, false);
    for (record, id, note) in played.notes() {
        match *note {
            Note::Counted(amount) => {
                (added[usize::from(id == R2)], awaits_merge) = (amount, true);
                sentences.push(Sentence::new(record, id, describe_addition(id, amount, has_slots, lang)));
            }
            Note::Learned(value) if awaits_merge => {
                let words = describe_merge(id, value, added, has_slots, lang);
                (merge, awaits_merge) = (Some(Sentence::new(record, id, words)), false);
            }
            _ => {}
        }
    }
    sentences.extend(merge);
    sentences
}

fn peer(id: NodeId) -> NodeId {
    if id == R1 { R2 } else { R1 }
}

fn describe_addition(id: NodeId, amount: i64, has_slots: bool, lang: Lang) -> String {
    let peer = peer(id);
    match has_slots {
        true => say!(
            lang,
            "R{id} adds {amount} to its own slot, without asking R{peer}.",
            "R{id} 不必询问 R{peer}，在自己的槽位上加 {amount}。"
        ),
        false => say!(
            lang,
            "R{id} adds {amount} to its total, without asking R{peer}.",
            "R{id} 不询问 R{peer}，直接在总数上加 {amount}。"
        ),
    }
}

fn describe_merge(id: NodeId, value: i64, [left, right]: [i64; 2], has_slots: bool, lang: Lang) -> String {
    let peer = peer(id);
    let missing = left + right - value;
    match (has_slots, missing) {
        (true, _) => say!(
            lang,
            "R{id} hears from R{peer}, and keeps each slot's larger number: {left} + {right} = {value}.",
            "R{id} 收到 R{peer} 的状态，每个槽位取较大的数：{left} + {right} = {value}。"
        ),
        (false, 0) => say!(
            lang,
            "R{id} takes R{peer}'s newer total, {value}, which includes every addition so far.",
            "R{id} 采用 R{peer} 较新的总数 {value}，它包含此前加的所有数。"
        ),
        (false, lost) => say!(
            lang,
            "R{peer}'s newer total, {value}, overwrites R{id}'s. The addition of {lost} is lost.",
            "R{peer} 较新的总数 {value} 覆盖了 R{id} 的总数，先前加的 {lost} 丢失了。"
        ),
    }
}
