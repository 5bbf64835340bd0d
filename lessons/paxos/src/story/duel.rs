//! Two proposers outbid each other, until a random wait lets one through.
//!
//! Acceptor A1 is near both proposers, and the other two are far. So a proposer hears early from A1 that it is
//! outbid, and its next prepare request reaches the far acceptors before its rival's accept request. Without a
//! wait, that repeats for ever.
//!
//! The story's cards come first, then its questions, then the playground, which compares runs with and without the
//! wait.

use super::one_value::report;
use super::{Card, Script, Step, all_accepts, choices, chosen, chosen_values, proposed, proposer, quorum};
use crate::PaxosLesson as This;
use crate::protocol::{Ballot, Message, Note, Paxos, Phase, Proposer, Request};
use crate::setup::is_duel;
use crate::view::value_words;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, everybody_runs, find_in_notes, given, noted, track};

pub const SCRIPT: Script = Script::new(
    "duel",
    // The first wait is short, so that the duel lasts long enough to be seen.
    track!(
        "Two proposers duel",
        "两个提议者争抢",
        ["mode" = "single", "story" = "duel", "nodes" = 3, "backoff_ms" = 4]
    ),
    CARDS,
    questions,
)
.chosen_if(is_duel)
.playground(playground)
.demonstration_only()
.gives_away_tasks(&["duel"])
.recommends_tasks(&["overruled"]);

const P1: NodeId = NodeId(0);
const P2: NodeId = NodeId(1);
const A1: NodeId = NodeId(2);
const FAR: Latency = Latency::Fixed(Micros::from_ms(10));
const NEAR: Latency = Latency::Fixed(Micros::from_ms(3));

/// Each card has the condition that reaches it, perhaps an `act` that leads there, and one pin for each sentence of
/// its text.
const CARDS: &[Card] = &[
    Card::new("rivals", everybody_runs).pins(|seen| {
        let paxos = seen.world.protocol();
        vec![Some(Subject::Nodes(paxos.proposers().collect())), Some(Subject::Nodes(paxos.acceptors().collect()))]
    }),
    Card::new("race", both_have_begun).act(start_duel).pins(|seen| {
        let wish = prepare_at_a1(seen).map(|_| Subject::fact(P1, "wish"));
        vec![wish, seen.between(A1, P1), seen.fact(P2, "step")]
    }),
    Card::new("too-late", gives_up).pins(|seen| {
        let promised = Subject::Facts(seen.world.protocol().acceptors().collect(), "promised");
        vec![seen.once_card_reached(promised), refusal(seen), phase_fact(seen, loser(seen))]
    }),
    Card::new("overtaken", gives_up)
        .pins(|seen| vec![prepare_at_a1(seen), refusal(seen), phase_fact(seen, loser(seen))]),
    Card::new("livelock", gives_up).pins(|seen| vec![refusal(seen), quorum(seen)]),
    Card::new("pause", proposes_alone)
        .pins(|seen| vec![waiting(seen.world).and_then(|id| seen.fact(id, "wait")), all_accepts(seen)]),
    Card::new("through", |world, _| chosen(world).is_some())
        .pins(|seen| vec![seen.message(|it| it.arrived && matches!(it.payload, Message::Accept { .. })), quorum(seen)]),
    Card::new("agree", |_, records| proposed(records).is_some_and(|adopts_reported| adopts_reported))
        .pins(|seen| vec![report(seen).or(quorum(seen)), phase_fact(seen, proposer(seen))])
        .offer_replay(given!["backoff_ms" = 0], chosen_values)
        .compare_outcomes_after(Micros::from_ms(200)),
];

fn loser(seen: &Seen<'_, Paxos>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::Preempted { .. }))
}

/// The fact that shows which phase a proposer is in.
fn phase_fact(seen: &Seen<'_, Paxos>, id: Option<NodeId>) -> Option<Subject> {
    seen.fact(id?, "step")
}

fn prepare_at_a1(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    seen.message(|it| it.to == A1 && matches!(it.payload, Message::Prepare { .. }))
}

fn refusal(seen: &Seen<'_, Paxos>) -> Option<Subject> {
    let receiver = loser(seen);
    seen.message(|it| Some(it.to) == receiver && it.arrived && matches!(it.payload, Message::Reject { .. }))
}

/// The next of five inputs that set the delays, or `None` after the last. The first makes all links slow. The other
/// four make A1's links to both proposers fast, in each direction.
fn next_delay_change(world: &World<Paxos>) -> Option<Input> {
    let network = world.network();
    if network.default_settings().latency != FAR {
        return Some(Input::Link(LinkTo::All, LinkChange::Latency(FAR)));
    }
    let mut links = [(P1, A1), (A1, P1), (P2, A1), (A1, P2)].into_iter();
    let (from, to) = links.find(|(from, to)| network.settings(*from, *to).latency != NEAR)?;
    Some(Input::Link(LinkTo::OneWay(from, to), LinkChange::Latency(NEAR)))
}

fn proposer_state(world: &World<Paxos>, id: NodeId) -> Option<&Proposer> {
    let machine = world.node(id)?.machine()?;
    machine.roles.proposer.then_some(&machine.proposer)
}

/// Sets the delays, and lets P1 propose. P2 begins when a quorum has promised P1's ballot.
fn start_duel(world: &World<Paxos>) -> Option<Input> {
    if proposer_state(world, P1)?.value.is_none() {
        return next_delay_change(world).or_else(|| Some(ask(P1, &Request::Propose(1))));
    }
    let machines = world.ids().filter_map(|id| world.node(id)?.machine());
    let promises = machines.filter(|it| it.promised.number > 0).count();
    let is_due = promises >= usize::from(world.protocol().quorums.phase_1);
    (is_due && proposer_state(world, P2)?.value.is_none()).then(|| ask(P2, &Request::Propose(2)))
}

fn both_have_begun(world: &World<Paxos>, _: Step) -> bool {
    let has_begun = |id| proposer_state(world, id).is_some_and(|it| it.value.is_some());
    has_begun(P1) && has_begun(P2)
}

fn gives_up(world: &World<Paxos>, records: Step) -> bool {
    noted(records, |_, note| matches!(note, Note::Preempted { .. })) && chosen(world).is_none()
}

fn waiting(world: &World<Paxos>) -> Option<NodeId> {
    let waits = |id: &NodeId| proposer_state(world, *id).is_some_and(|it| it.phase == Phase::Backoff);
    [P1, P2].into_iter().find(waits)
}

fn proposes_alone(world: &World<Paxos>, records: Step) -> bool {
    proposed(records).is_some() && waiting(world).is_some()
}

// The options of both questions.
const ACCEPTED: usize = 0;
const GIVEN_UP: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Paxos>> {
    vec![first_try::<1>("first-try"), first_try::<2>("rivals-try")]
}

const fn first_ballot(proposer: u16) -> Ballot {
    Ballot { number: 1, proposer }
}

/// Asks what becomes of a proposer's first ballot, as it sends its accept requests.
fn first_try<const PROPOSER: u16>(id: &'static str) -> Prediction<Paxos> {
    Question::<Paxos>::new(id)
        .asked_when(|_, records| {
            noted(records, |_, note| match note {
                Note::Proposed { ballot, .. } => *ballot == first_ballot(PROPOSER),
                _ => false,
            })
        })
        .options(|_| {
            vec![
                Text::new("yes, a majority accepts", "会，多数接受者会接受"),
                Text::new("no, it has to give the ballot up", "不会，它只能放弃这个提案"),
            ]
        })
        .answer(|world, records| {
            let own = first_ballot(PROPOSER);
            find_in_notes(records, |_, note| match note {
                Note::Accepted { .. } => (chosen(world)?.ballot == own).then_some(ACCEPTED),
                Note::Preempted { ballot, .. } => (*ballot == own).then_some(GIVEN_UP),
                _ => None,
            })
        })
        .within(Micros::from_s(1))
        .or_undecided()
}

fn playground() -> Playground<Paxos> {
    let wait = Safeguard::new(
        (Text::new("Random waits", "有随机等待"), given!["story" = "duel", "nodes" = 3, "backoff_ms" = 4]),
        (Text::new("Immediate retries", "无等待"), given!["backoff_ms" = 0]),
    );
    let scene = Text::new(
        "P1 and P2 want different values. Acceptors refuse an attempt (ballot) once they have seen a higher one. Its proposer then tries again.",
        "P1 和 P2 想提出不同的值。接受者见过更高的编号后，就拒绝编号较低的提案，被拒绝的提议者会重试。",
    );
    // The opening repeats this move for each of the five changes.
    let delay = || Do(next_delay_change);
    let both = [
        Do(|_| Some(ask(P1, &Request::Propose(1)))),
        WaitMs(10),
        Do(|_| Some(ask(P2, &Request::Propose(2)))),
        WaitMs(125),
    ];
    let crash = Do(|world| world.node(P1).map(|_| Input::node(P1, NodeFault::Crash)));
    Playground::new(wait, Micros::from_ms(125), outcome, explain)
        .asks(Text::new("Can two proposers block each other forever?", "两个提议者会永远互相阻挠吗？"))
        .start(scene, &[WaitMs(1), delay(), delay(), delay(), delay(), delay(), WaitMs(9)])
        .suggest(Text::new("Let both propose", "让两者都提议"), &both)
        .offer(Text::new("Crash P1", "让 P1 崩溃"), &[crash, WaitMs(80)])
}

fn outcome(played: &Played<Paxos>, lang: Lang) -> Outcome {
    let failures = played.notes().filter(|(.., note)| matches!(note, Note::Preempted { .. } | Note::TimedOut { .. }));
    let (failed, chosen) = (failures.count(), choices(played));
    let Some((.., first)) = chosen.first() else {
        return match failed {
            ..=1 => Outcome::neutral(say!(lang, "nothing is chosen yet", "尚未选定任何值")),
            _ => Outcome::new(
                false,
                say!(lang, "{failed} ballots fail, nothing is chosen", "提案失败 {failed} 次，仍未选定"),
            )
            .keyed("failed ballots"),
        };
    };
    // A lost disk can undo a choice.
    let is_one_value = chosen.iter().all(|(.., vote)| vote.decree == first.decree);
    let words = match is_one_value {
        true => say!(lang, "{} is chosen", "选定了{}", value_words(first.decree, lang)),
        false => say!(lang, "different values are chosen", "选定了不同的值"),
    };
    Outcome::new(is_one_value, words)
}

/// The most sentences that an explanation has.
const SENTENCES_MAX: usize = 3;

/// After the two lost ballots that have sentences, this many more are skipped before one is called a livelock.
const LOSSES_SKIPPED: usize = 3;

/// Tells of the first two lost ballots, and then of the choice or the livelock.
fn explain(played: &Played<Paxos>, lang: Lang) -> Vec<Sentence> {
    let waits = played.world.protocol().backoff > Micros::ZERO;
    let mut losses = played.notes().filter_map(|(record, id, note)| match *note {
        Note::Preempted { ballot, by } => Some((record, id, ballot, by)),
        _ => None,
    });
    let mut sentences = Vec::new();
    if let Some((record, id, ballot, by)) = losses.next() {
        let words = say!(
            lang,
            "P{id} gives up ballot {ballot}: its rival's higher ballot {by} reached the acceptors before P{id}'s value.",
            "对手更高的编号 {by} 比 P{id} 的值先到达接受者，P{id} 只好放弃提案 {ballot}。"
        );
        sentences.push(Sentence::new(record, id, words));
    }
    if let Some((record, id, _, by)) = losses.next() {
        let words = match waits {
            true => say!(
                lang,
                "P{id} loses to {by} in turn. Each loser waits a random time, up to a growing limit.",
                "P{id} 又输给了编号 {by}。每次失败后都要随机等待，等待的上限逐渐增大。"
            ),
            false => say!(
                lang,
                "P{id} loses to {by} in turn. Each loser retries at once, spoiling the other's ballot.",
                "P{id} 又输给了编号 {by}。输的一方立即重试，恰好打断对方的提案。"
            ),
        };
        sentences.push(Sentence::new(record, id, words));
    }
    if let Some(&(record, id, vote)) = choices(played).first() {
        let (winner, value) = (vote.ballot.proposer, value_words(vote.decree, lang));
        // Without the wait, only the crash ends the duel.
        let words = match waits {
            true => say!(
                lang,
                "One wait is long enough: P{winner} finishes before its rival can interrupt, and {value} is chosen.",
                "有一次等待足够长：P{winner} 赶在对手打断之前完成提案，{value} 被选定。"
            ),
            false => say!(
                lang,
                "With P1 down, nobody interrupts any more, and {value} is chosen.",
                "P1 停机后，不再有谁来打断，{value} 被选定。"
            ),
        };
        sentences.push(Sentence::new(record, id, words));
        if let Some(crash) = played.records.iter().find(|it| it.crashed().is_some() && it.id > record.id) {
            let words = say!(
                lang,
                "P1's crash changes nothing: the votes for {value} are on the acceptors' disks.",
                "P1 崩溃不影响结果：对{value} 的投票已经存在接受者的磁盘上。"
            );
            // Make room for this sentence by dropping the oldest.
            sentences.drain(..sentences.len().saturating_sub(SENTENCES_MAX - 1));
            sentences.push(Sentence::new(crash, P1, words));
        }
    } else if let Some((record, id, ..)) = losses.nth(LOSSES_SKIPPED).filter(|_| !waits) {
        let words = say!(
            lang,
            "The same timing repeats. Every message arrives, yet nothing is chosen: a livelock.",
            "同样的时序不断重复。消息都已送达，却什么也选不出来，这就是活锁。"
        );
        sentences.push(Sentence::new(record, id, words));
    }
    sentences
}
