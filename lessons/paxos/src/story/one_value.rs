//! A value is chosen in two phases, and a later proposer has to adopt it.
//!
//! The story's cards come first, then its questions, then the playground, in which two buyers want one seat.
//!
//! Three shared helpers read the run. `chosen` is the vote that a quorum has cast. `choices` lists each time that a
//! ballot reached a quorum, as (record, node, vote). `proposed` is `Some` if a step begins phase 2, and says
//! whether the value was adopted from an acceptor's report.

use super::{
    Card, NOBODY, Script, Step, accept, all_accepts, all_prepares, choices, chosen, chosen_values, fact, learned,
    learner, prepare, preparer, prepares, promise, proposed, proposer, quorum,
};
use crate::PaxosLesson as This;
use crate::protocol::{Decree, Message, Note, Paxos, Request, Value};
use crate::view::value_words;
use engine::i18n::{Lang, Text, say, text};
use engine::sim::{Input, Micros, NodeFault, NodeId, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{
    Question, ask, distinct, everybody_runs, given, node_option_index, node_options, noted, on_note, running, track,
};

pub const SCRIPT: Script = Script::new(
    "one-value",
    track!("One value", "选定一个值", ["mode" = "single", "story" = "usual"]),
    CARDS,
    questions,
)
.playground(playground);

/// Each card has the condition that reaches it, perhaps an `act` that leads there, and one pin for each sentence of
/// its text.
const CARDS: &[Card] = &[
    Card::new("roles", everybody_runs).pins(|seen| {
        let paxos = seen.world.protocol();
        [paxos.proposers().collect(), paxos.acceptors().collect(), paxos.learners().collect()]
            .map(|all| Some(Subject::Nodes(all)))
            .into()
    }),
    Card::new("prepare", prepares)
        .act(first_proposal)
        .pins(|seen| vec![fact(preparer(seen), "wish"), fact(preparer(seen), "step"), last_first(all_prepares(seen))]),
    Card::new("promise", on_note!(Note::Promised { .. })).pins(|seen| {
        let promiser = seen.noted(|note| matches!(note, Note::Promised { .. }));
        vec![promiser.map(Subject::node), fact(promiser, "promised"), seen.message(|it| Some(it.from) == promiser)]
    }),
    Card::new("accept", on_note!(Note::Proposed { .. }))
        // Once the card is reached, the quorum is pinned: a promise's arrow would cover the accept request.
        .pins(|seen| vec![quorum(seen).or(promise(seen)), fact(proposer(seen), "step"), last_first(all_accepts(seen))]),
    Card::new("chosen", |world, _| chosen(world).is_some()).pins(|seen| {
        let voter = seen.noted(|note| matches!(note, Note::Accepted { .. }));
        let learners = seen.world.protocol().learners().collect();
        vec![fact(voter, "vote"), quorum(seen), seen.once_card_reached(Subject::Facts(learners, "learned"))]
    }),
    Card::new("learn", on_note!(Note::Learned { .. })).pins(|seen| {
        let acceptors = seen.world.protocol().acceptors();
        let voters: Vec<NodeId> = acceptors.filter(|id| counted_vote(seen, *id).is_some()).collect();
        // The last one stands nearest to the learner.
        let example = voters.last().and_then(|id| counted_vote(seen, *id));
        vec![example, seen.facts(&voters, "vote").filter(|_| !voters.is_empty()), learned(seen, "learned")]
    }),
    Card::new("rival", rival_prepares)
        .act(rival_proposal)
        .pins(|seen| vec![quorum(seen), fact(preparer(seen), "wish"), prepare(seen)]),
    Card::new("inherit", |_, records| proposed(records).is_some_and(|adopts_reported| adopts_reported))
        // The quorum's label says what was reported. It is preferred to the promise, whose label would crowd a phone.
        .pins(|seen| vec![quorum(seen).or(report(seen)), fact(proposer(seen), "step"), accept(seen)])
        .offer_replay(given!["variant" = "votes-ignored"], chosen_values)
        .compare_outcomes_after(Micros::from_ms(60)),
];

/// Reverses a pin's messages. Its label is drawn on the first, which then goes to the last acceptor, away from P2.
fn last_first(mut subject: Option<Subject>) -> Option<Subject> {
    if let Some(Subject::Messages(sent)) = &mut subject {
        sent.reverse();
    }
    subject
}

fn counted_vote(seen: &Seen<'_, Paxos>, voter: NodeId) -> Option<Subject> {
    let receiver = learner(seen)?;
    seen.message(|it| {
        (it.from, it.to) == (voter, receiver) && it.arrived && matches!(it.payload, Message::Accepted { .. })
    })
}

/// Pins a delivered promise that reports a vote.
pub(super) fn report(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    seen.message(|it| it.arrived && matches!(it.payload, Message::Promise { votes, .. } if !votes.is_empty()))
}

fn first_proposal(world: &World<Paxos>) -> Option<Input> {
    let first = running(world, world.protocol().proposers()).next()?;
    Some(ask(first, &Request::Propose(1)))
}

/// Requests value 2 from a proposer that has neither learned the chosen value nor received a request yet.
fn rival_proposal(world: &World<Paxos>) -> Option<Input> {
    let is_rival = |id: &NodeId| {
        let machine = world.node(*id).and_then(|node| node.machine());
        let slot = world.slot(*id);
        machine.is_some_and(|machine| machine.proposer.value.is_none())
            && slot.is_some_and(|slot| slot.disk.ledger.is_empty())
    };
    let rival = world.protocol().proposers().find(is_rival)?;
    Some(ask(rival, &Request::Propose(2)))
}

/// A proposer begins a ballot although a value is chosen.
fn rival_prepares(world: &World<Paxos>, records: Step) -> bool {
    chosen(world).is_some() && prepares(world, records)
}

// The options of "rival-value", as `values` lists them.
const OWN_VALUE: usize = 0;
const CHOSEN_VALUE: usize = 1;
const NO_VALUE: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Paxos>> {
    let within = Micros::from_s(2);
    vec![
        Question::<Paxos>::new("quorum")
            .asked_when(|world, records| chosen(world).is_none() && prepares(world, records))
            .options(|world| {
                let nobody = Text::new("nobody's within two seconds", "两秒内凑不齐");
                node_options::<This>(world, nobody, world.protocol().acceptors())
            })
            .answer(completes_quorum)
            .within(within)
            .otherwise(NOBODY),
        Question::<Paxos>::new("rival-value")
            .asked_when(rival_wants_other_value)
            .options(values)
            .answer(|_, records| proposed(records).map(|adopts| if adopts { CHOSEN_VALUE } else { OWN_VALUE }))
            .within(within)
            .otherwise(NO_VALUE),
        Question::<Paxos>::new("duel")
            .asked_when(|world, records| {
                let preempted = |_, note: &Note| matches!(note, Note::Preempted { .. });
                chosen(world).is_none() && noted(records, preempted)
            })
            .options(|world| {
                let nobody = Text::new("nobody's within two seconds", "两秒内没有结果");
                node_options::<This>(world, nobody, world.protocol().proposers())
            })
            .answer(ballot_wins)
            .within(within)
            .otherwise(NOBODY),
    ]
}

/// The acceptor whose promise has just completed a quorum.
fn completes_quorum(world: &World<Paxos>, records: Step) -> Option<usize> {
    proposed(records)?;
    let from = records.iter().find_map(|record| match record.what {
        What::Delivered { from, .. } => Some(from),
        _ => None,
    })?;
    node_option_index(world, world.protocol().acceptors(), from)
}

/// The value that the proposer of the highest ballot was asked to propose, and the one that is
/// chosen.
fn own_and_chosen(world: &World<Paxos>) -> (Option<Value>, Option<Value>) {
    // That need not be the leader: the first proposer stays in phase 2 until it hears that its value is chosen.
    let machines = world.protocol().proposers().filter_map(|id| world.node(id)?.machine());
    let rival = machines.max_by_key(|machine| machine.proposer.ballot);
    let chosen = chosen(world).and_then(|vote| match vote.decree {
        Decree::Value(value) => Some(value),
        _ => None,
    });
    (rival.and_then(|machine| machine.proposer.value), chosen)
}

fn rival_wants_other_value(world: &World<Paxos>, records: Step) -> bool {
    let (own, chosen) = own_and_chosen(world);
    rival_prepares(world, records) && own.is_some() && own != chosen
}

/// The values a proposer may propose: its own if it is free, another if it is bound.
fn values(world: &World<Paxos>) -> Vec<Text> {
    let words = |value: Option<Value>| value.map_or_else(String::new, |value| value.to_string());
    let (own, chosen) = own_and_chosen(world);
    let (own, chosen) = (words(own), words(chosen));
    vec![
        text!("{own}, its own", "{own}，它自己的值"),
        text!("{chosen}, which is chosen", "{chosen}，已选定的值"),
        Text::new("none within two seconds", "两秒内不会提出任何值"),
    ]
}

/// The proposer whose ballot has just chosen the value.
fn ballot_wins(world: &World<Paxos>, records: Step) -> Option<usize> {
    if !noted(records, |_, note| matches!(note, Note::Accepted { .. })) {
        return None;
    }
    // Ballots number their proposers from one, and node ids begin at zero.
    let winner = NodeId(chosen(world)?.ballot.proposer.checked_sub(1)?);
    node_option_index(world, world.protocol().proposers(), winner)
}

const P1: NodeId = NodeId(0);
const P2: NodeId = NodeId(1);
const A3: NodeId = NodeId(4);
const A4: NodeId = NodeId(5);
const A5: NodeId = NodeId(6);

/// The time that both buyers take to learn the result, if they begin together.
const RACE_MS: u64 = 100;

/// Two buyers want one seat, and the later one adopts the value that was accepted, or ignores it.
fn playground() -> Playground<Paxos> {
    let adoption = Safeguard::new(
        (Text::new("Earlier votes adopted", "已接受的值被沿用"), &[]),
        (Text::new("Earlier votes ignored", "已接受的值被忽略"), given!["variant" = "votes-ignored"]),
    );
    let scene = Text::new(
        "Value 1 gives P1 the seat; value 2 gives it to P2. Five acceptors vote. Before proposing, a buyer asks them about earlier votes.",
        "值 1 表示座位归 P1，值 2 表示归 P2，由五个接受者投票。买家提议前，先询问它们接受过什么值。",
    );
    let first = || Do(|_| Some(ask(P1, &Request::Propose(1))));
    let second = || Do(|_| Some(ask(P2, &Request::Propose(2))));
    let crashes = [
        Do(|_| Some(Input::node(A3, NodeFault::Crash))),
        Do(|_| Some(Input::node(A4, NodeFault::Crash))),
        Do(|_| Some(Input::node(A5, NodeFault::Crash))),
        WaitMs(10),
    ];
    Playground::new(adoption, Micros::from_ms(80), outcome, explain)
        .start(scene, &[WaitMs(10)])
        .suggest(Text::new("Let P1 claim the seat", "让 P1 订座"), &[first(), WaitMs(80)])
        .suggest(Text::new("Let P2 claim the seat", "让 P2 订座"), &[second(), WaitMs(80)])
        .offer(Text::new("Crash three acceptors", "让三个接受者崩溃"), &crashes)
        .alternative(Text::new("Let both race instead", "改为两人同时抢座"), &[first(), second(), WaitMs(RACE_MS)])
}

fn outcome(played: &Played<Paxos>, lang: Lang) -> Outcome {
    let values = distinct(choices(played).into_iter().map(|(.., vote)| vote.decree));
    let words = match values[..] {
        [] => return Outcome::neutral(say!(lang, "nobody has the seat yet", "座位尚无归属")),
        [Decree::Value(buyer @ 1..=2)] => {
            say!(lang, "only P{buyer} gets the seat", "座位只归 P{buyer}")
        }
        [value] => say!(lang, "only {} is chosen", "只选定了{}", value_words(value, lang)),
        [_, _] => say!(lang, "the seat is sold twice", "座位卖了两次"),
        _ => say!(lang, "the seat is sold {} times", "座位卖了 {} 次", values.len()),
    };
    Outcome::new(values.len() == 1, words)
}

/// The first ballot that begins after the majority has crashed.
fn no_majority_sentence(played: &Played<Paxos>, lang: Lang) -> Option<Sentence> {
    let paxos = played.world.protocol();
    let crash = played.records.iter().find(|it| it.crashed().is_some())?;
    let (record, id, _) =
        played.notes().find(|(record, _, note)| record.at > crash.at && matches!(note, Note::Prepared { .. }))?;
    let (left, all) = (running(played.world, paxos.acceptors()).count(), paxos.acceptors().count());
    let words = say!(
        lang,
        "Only {left} of {all} acceptors can answer P{id}. Without a majority, it cannot propose a value.",
        "{all} 个接受者中只有 {left} 个能答复 P{id}。凑不够多数，它就不能提出任何值。"
    );
    Some(Sentence::new(record, id, words))
}

/// The buyer that loses a race, before anything is chosen.
fn lost_race_sentence(played: &Played<Paxos>, lang: Lang) -> Option<Sentence> {
    let mut begun = played.notes().filter(|(.., note)| matches!(note, Note::Prepared { .. }));
    let (first_prepare, ..) = begun.next()?;
    let (second_prepare, ..) = begun.next()?;
    let is_race = first_prepare.at == second_prepare.at;
    let mut racing = played.notes().take_while(|(.., note)| is_race && !matches!(note, Note::Learned { .. }));
    let (record, id, _) = racing.find(|(.., note)| matches!(note, Note::Preempted { .. }))?;
    let words = say!(
        lang,
        "Both ask at once. P{id} is refused, because its rival's ballot has the higher number.",
        "两人同时询问。对手的提案编号更大，所以 P{id} 被拒绝。"
    );
    Some(Sentence::new(record, id, words))
}

/// The most sentences that an explanation has.
const SENTENCES_MAX: usize = 3;

/// Tells, as far as each happened: the lost race, the first choice, the other buyer's proposal, the second choice, and
/// the loss of the majority.
fn explain(played: &Played<Paxos>, lang: Lang) -> Vec<Sentence> {
    let (paxos, chosen) = (played.world.protocol(), choices(played));
    let Some(&(record, id, first)) = chosen.first() else {
        return lost_race_sentence(played, lang).into_iter().chain(no_majority_sentence(played, lang)).collect();
    };
    let (need, all) = (paxos.phase_2_quorum(), paxos.acceptors().count());
    let value = value_words(first.decree, lang);
    let words = say!(
        lang,
        "The acceptors choose {value}: it is first to win a majority, {need} of {all} votes.",
        "{value} 最先得到多数票（{all} 票中的 {need} 票），就此被选定。"
    );
    let mut sentences = Vec::from_iter(lost_race_sentence(played, lang));
    sentences.push(Sentence::new(record, id, words));
    // The other buyer's next proposal. Quorums overlap, so that buyer has always heard of the chosen value.
    sentences.extend(played.notes().find_map(|(record, id, note)| {
        let Note::Proposed { ballot, decree, reported, .. } = *note else {
            return None;
        };
        if ballot <= first.ballot || ballot.proposer == first.ballot.proposer {
            return None;
        }
        let words = match reported {
            true => say!(
                lang,
                "P{id} asks a majority. Any two majorities overlap, so it hears of {value} and adopts it.",
                "P{id} 询问多数派。任意两个多数派必相交，所以它得知并沿用{value}。"
            ),
            false => say!(
                lang,
                "P{id} hears of the votes for {value}, but ignores them and proposes {}.",
                "P{id} 得知{value} 已被接受，却不予理会，仍提出{}。",
                value_words(decree, lang)
            ),
        };
        Some(Sentence::new(record, id, words))
    }));
    if let Some(&(record, id, second)) = chosen.get(1) {
        let words = match second.decree == first.decree {
            true => say!(
                lang,
                "A majority votes for {value} again, so the seat keeps its owner.",
                "多数派再次接受{value}，座位的归属不变。"
            ),
            false => say!(
                lang,
                "Acceptors follow the newest proposal, so {} is chosen too. Both buyers get the seat.",
                "接受者服从最新的提案，于是{} 也被选定，两人都订到了这个座位。",
                value_words(second.decree, lang)
            ),
        };
        // Why the race was lost matters more than a vote that changes nothing.
        if sentences.len() < SENTENCES_MAX || second.decree != first.decree {
            sentences.push(Sentence::new(record, id, words));
        }
    } else {
        sentences.extend(no_majority_sentence(played, lang));
    }
    let crash = played.records.iter().rfind(|it| it.crashed().is_some());
    let left = running(played.world, paxos.acceptors()).count();
    if let Some(crash) = crash.filter(|_| left < usize::from(need) && no_majority_sentence(played, lang).is_none()) {
        let words = say!(
            lang,
            "Only {left} of {all} acceptors are left, so no further ballot can succeed.",
            "{all} 个接受者只剩 {left} 个，之后的提案都无法通过。"
        );
        sentences.extend(crash.crashed().map(|id| Sentence::new(crash, id, words)));
    }
    sentences.drain(..sentences.len().saturating_sub(SENTENCES_MAX));
    sentences
}
