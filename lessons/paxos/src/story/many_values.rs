//! A stable leader chooses one command after another, and a successor takes over when it crashes.
//!
//! The story's cards come first, then its questions, then the playground, which shows why promises must be on disk.
//! An *instance* is one position in the sequence of commands. `choices` lists each time that a ballot reached a
//! quorum in the first instance, as (record, node, vote).

use super::{
    Card, NOBODY, Script, Step, all_accepts, all_prepares, choices, fact, learner, preparer, prepares, promise,
    proposer, quorum,
};
use crate::PaxosLesson as This;
use crate::protocol::{
    Command, Decree, FIRST_INSTANCE, Instance, Key, LEADER_ROLE, Message, Mode, Note, Paxos, Request, Timer, Value,
    Variant,
};
use crate::setup::mode;
use crate::view::{name, value_words};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::story::Pins;
use kit::session::{Params, Prediction, Seen};
use kit::{
    Question, ask, count_reachable, crash_role, crashed, everybody_runs, find_in_notes, given, is_awake,
    node_option_index, node_options, noted, on_note, register, restart_somebody, restarted, timer_arc, track,
};

pub const SCRIPT: Script = Script::new(
    "many-values",
    track!("Many values", "选定一串值", ["mode" = "multi", "story" = "usual"]),
    CARDS,
    questions,
)
.chosen_if(|params| mode(params) == Mode::Multi)
.playground(playground);

/// Each card has the condition that reaches it, perhaps an `act` that leads there, and one pin for each sentence of
/// its text.
const CARDS: &[Card] = &[
    Card::new("silence", everybody_runs).pins(silence_pins),
    Card::new("stand", prepares)
        .pins(|seen| vec![preparer(seen).map(Subject::node), all_prepares(seen), fact(preparer(seen), "lead")]),
    Card::new("lead", on_note!(Note::BecameLeader { .. }))
        .pins(|seen| vec![quorum(seen), fact(new_leader(seen), "lead")]),
    Card::new("command", proposes_command).act(first_write).pins(|seen| {
        let request = seen.carrying(|it| matches!(it, Message::ClientRequest { .. }));
        vec![request, all_accepts(seen), fact(proposer(seen), "lead")]
    }),
    Card::new("settled", on_note!(Note::Learned { .. })).pins(|seen| {
        vec![
            fact(learner(seen), "log"),
            seen.carrying(|it| matches!(it, Message::ClientReply { .. })),
            seen.all_carrying(|it| matches!(it, Message::Chosen { .. })),
        ]
    }),
    Card::new("fall", leader_crashed).act(crash_role).pins(|seen| {
        let proposers = seen.world.protocol().proposers();
        let (up, down): (Vec<NodeId>, Vec<NodeId>) = proposers.partition(|id| seen.world.node(*id).is_some());
        vec![seen.nodes(&down), seen.facts(&up, "lead")]
    }),
    Card::new("successor", on_note!(Note::BecameLeader { .. })).pins(|seen| {
        let leader = new_leader(seen);
        // Unlike a promise, the quorum's label says which instances the reports are about.
        vec![quorum(seen).or(promise(seen)), fact(leader, "log")]
    }),
    Card::new("return", restarted)
        .act(restart_somebody::<This>)
        .pins(return_pins)
        .offer_replay(given!["variant" = "promise-forgotten"], forgotten_promise),
];

fn silence_pins(seen: &Seen<'_, Paxos>) -> Pins {
    let (world, paxos) = (seen.world, seen.world.protocol());
    let election_due = |id| Some((timer_arc(world.slot(id)?, &Timer::Election)?.fire_at, id));
    let first_to_time_out = paxos.proposers().filter_map(election_due).min().map(|(_, id)| id);
    // The log is pinned on another machine than the timer, because on a phone a plate has room for only one fact.
    let other = paxos.machine_ids().find(|id| Some(*id) != first_to_time_out).or(first_to_time_out);
    vec![other.and_then(|id| seen.fact(id, "log")), first_to_time_out.and_then(|id| seen.fact(id, "lead"))]
}

fn return_pins(seen: &Seen<'_, Paxos>) -> Pins {
    let booted = seen.records.iter().rev().find_map(|record| match record.what {
        What::Booted { node } => Some(node),
        _ => None,
    });
    vec![
        fact(booted, "promised"),
        fact(seen.world.player(LEADER_ROLE).or(booted), "promised"),
        booted.map(Subject::node),
    ]
}

fn new_leader(seen: &Seen<'_, Paxos>) -> Option<NodeId> {
    seen.noted(|note| matches!(note, Note::BecameLeader { .. }))
}

fn forgotten_promise(world: &World<Paxos>, lang: Lang) -> String {
    let paxos = world.protocol();
    let promised = |id| Some(world.node(id)?.machine()?.promised.number);
    match paxos.acceptors().find(|id| promised(*id) == Some(0)) {
        Some(id) => say!(lang, "{} has forgotten its promise", "{} 忘了自己的承诺", name(paxos, id)),
        None => say!(lang, "no promise is forgotten", "承诺一个也没丢"),
    }
}

fn first_write(world: &World<Paxos>) -> Option<Input> {
    let client = world.protocol().client_ids().next()?;
    Some(ask(client, &Request::Ask(register::FIRST_WRITE)))
}

fn leader_crashed(world: &World<Paxos>, records: Step) -> bool {
    crashed(records) && world.player(LEADER_ROLE).is_none()
}

fn proposes_command(_: &World<Paxos>, records: Step) -> bool {
    let is_command = |note: &Note| matches!(note, Note::Proposed { decree, .. } if *decree != Decree::NoOp);
    noted(records, |_, note| is_command(note))
}

// The options of "cut-off-command".
const NOT_CHOSEN: usize = 0;
const CHOSEN: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Paxos>> {
    vec![
        next_leader_question("first-leader", prepares),
        next_leader_question("successor", leader_crashed),
        Question::<Paxos>::new("cut-off-command")
            .asked_when(|world, records| {
                noted(records, |id, note| matches!(note, Note::Proposed { .. }) && !reaches_quorum(world, id))
            })
            .options(|_| {
                vec![
                    Text::new("no, not while it is cut off", "不会，只要它仍被隔离"),
                    Text::new("yes, it is chosen", "会，它会被选定"),
                ]
            })
            .answer(|world, records| {
                let learns = |id, note: &Note| matches!(note, Note::Learned { .. }) && !reaches_quorum(world, id);
                noted(records, learns).then_some(CHOSEN)
            })
            .within(Micros::from_s(5))
            .otherwise(NOT_CHOSEN),
    ]
}

/// Asks which node will lead next.
fn next_leader_question(id: &'static str, when: fn(&World<Paxos>, Step) -> bool) -> Prediction<Paxos> {
    Question::<Paxos>::new(id)
        .asked_when(when)
        .options(|world| {
            let nobody = Text::new("nobody within five seconds", "五秒内无人当选");
            node_options::<This>(world, nobody, world.protocol().proposers())
        })
        .answer(|world, records| {
            let wins = |id, note: &Note| matches!(note, Note::BecameLeader { .. }).then_some(id);
            node_option_index(world, world.protocol().proposers(), find_in_notes(records, wins)?)
        })
        .within(Micros::from_s(5))
        .otherwise(NOBODY)
}

/// Whether a machine can talk, both ways, with enough acceptors to choose anything.
fn reaches_quorum(world: &World<Paxos>, id: NodeId) -> bool {
    let paxos = world.protocol();
    count_reachable(world, id, paxos.acceptors()) >= usize::from(paxos.phase_2_quorum())
}

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);
/// C1 sends its first request to S1, and C2 to S2.
const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
const EQUAL_DELAYS: LinkChange = LinkChange::Latency(Latency::Fixed(Micros::from_ms(10)));

/// Two machines believe that they lead. Only the promise of the third stops the old one, and that machine restarts.
fn playground() -> Playground<Paxos> {
    let disk = Safeguard::new(
        (
            Text::new("Promises on disk", "承诺写入磁盘"),
            // The long wait keeps a refused S1 from starting a duel.
            given!["mode" = "multi", "nodes" = 3, "clients" = 2, "backoff_ms" = 5_000],
        ),
        (Text::new("Promises in memory", "承诺只在内存"), given!["variant" = "promise-forgotten"]),
    );
    let scene = Text::new(
        "S1 is cut off, but believes it still leads. S3 has promised the new leader, S2, to refuse S1. Each leader needs S3's vote.",
        "S1 被隔离，却以为自己仍是领导者。S3 已向新领导者 S2 承诺拒绝 S1。两个领导者都需要 S3 的一票。",
    );
    let start = [
        Do(|_| Some(Input::Link(LinkTo::All, EQUAL_DELAYS))),
        // S1 becomes leader.
        WaitMs(220),
        Do(|_| Some(Input::Partition(vec![vec![S1], vec![S2, S3]]))),
        // S2 becomes leader, with S3's promise.
        WaitMs(215),
    ];
    let comeback = [
        // The button is offered only while both clients run, since they write next.
        Do(|world| {
            let can_write = [C1, C2].iter().all(|client| is_awake(world, *client));
            can_write.then(|| Input::node(S3, NodeFault::Crash))
        }),
        WaitMs(15),
        Do(|_| Some(Input::node(S3, NodeFault::Restart))),
        WaitMs(5),
        Do(|_| Some(Input::Heal(S1, S3))),
        Do(|_| Some(Input::Heal(S3, S1))),
        WaitMs(5),
        Do(|_| Some(write(C1, 1))),
        WaitMs(45),
        Do(|_| Some(write(C2, 2))),
        WaitMs(45),
    ];
    // Long enough for S1 to repeat a command.
    Playground::new(disk, Micros::from_ms(100), outcome, explain)
        .asks(Text::new("What stops an old leader that comes back?", "旧领导者回来了，靠什么拦住它？"))
        .start(scene, &start)
        .suggest(
            Text::new("Restart and reconnect S3; both leaders write", "重启并连通 S3，两个领导者各写一次"),
            &comeback,
        )
}

fn write(client: NodeId, value: Value) -> Input {
    ask(client, &Request::Ask(Command::Put { key: Key(0), value }))
}

/// An instance for which two machines have learned different commands.
fn disagreement(played: &Played<Paxos>) -> Option<(Instance, Decree, Decree)> {
    let ledgers = || played.world.slots().iter().map(|slot| &slot.disk.ledger);
    ledgers().flat_map(|it| it.iter()).find_map(|(instance, one)| {
        let other = ledgers().find_map(|it| it.get(instance).filter(|other| *other != one))?;
        Some((*instance, *one, *other))
    })
}

fn outcome(played: &Played<Paxos>, lang: Lang) -> Outcome {
    let mut chosen = choices(played).into_iter().map(|(.., vote)| vote.decree);
    let first = chosen.next();
    let conflict = first.and_then(|one| Some((FIRST_INSTANCE, one, chosen.find(|other| *other != one)?)));
    if let Some((instance, one, other)) = conflict.or_else(|| disagreement(played)) {
        let (one, other) = (value_words(one, lang), value_words(other, lang));
        return Outcome::new(
            false,
            say!(
                lang,
                "both {one} and {other} become command {instance}",
                "{one} 和 {other} 都成了第 {instance} 条命令"
            ),
        );
    }
    match first.map(|it| value_words(it, lang)) {
        Some(one) => Outcome::new(true, say!(lang, "only {one} becomes command 1", "只有 {one} 成为第 1 条命令")),
        None => Outcome::neutral(say!(lang, "command 1 is not chosen yet", "第 1 条命令尚未选定")),
    }
}

/// Tells of S3's restart, of its refusal, and of the first choice and a conflicting one, in the order of the run.
fn explain(played: &Played<Paxos>, lang: Lang) -> Vec<Sentence> {
    let forgets = played.world.protocol().variants.has(Variant::PromiseForgotten);
    let chosen = choices(played);
    let first = chosen.first();
    let conflicting = chosen.iter().find(|(.., vote)| first.is_some_and(|(.., first)| first.decree != vote.decree));
    let refusal = played.notes().find(|(.., note)| !forgets && matches!(note, Note::Refused { .. }));
    let mut sentences = Vec::new();
    for &record in &played.records {
        let choice = first.into_iter().chain(conflicting).find(|(event, ..)| event.id == record.id);
        let (id, words) = if matches!(record.what, What::Booted { .. }) {
            let words = match forgets {
                true => say!(
                    lang,
                    "S3 restarts. Its promise to refuse the old leader was only in memory, and is gone.",
                    "S3 重启。它拒绝旧领导者的承诺只存在内存里，就此丢失。"
                ),
                false => say!(
                    lang,
                    "S3 restarts, and finds on disk its promise to refuse the old leader.",
                    "S3 重启，从磁盘读回了拒绝旧领导者的承诺。"
                ),
            };
            (S3, words)
        } else if refusal.is_some_and(|(event, ..)| event.id == record.id) {
            (
                S3,
                say!(
                    lang,
                    "S3 keeps that promise and refuses S1, which alone is no majority.",
                    "S3 遵守承诺，拒绝了 S1；S1 仅凭自己凑不够多数。"
                ),
            )
        } else if let Some((.., vote)) = choice {
            // Ballots number their proposers from one, and node ids begin at zero.
            let leader = NodeId(vote.ballot.proposer - 1);
            let value = value_words(vote.decree, lang);
            let words = match conflicting.is_some_and(|(event, ..)| event.id == record.id) {
                true => say!(
                    lang,
                    "S{leader} knows nothing of that choice. With S3's vote, {value} becomes command 1 as well.",
                    "S{leader} 不知道已有命令被选定。凭 S3 的一票，{value} 也成了第 1 条命令。"
                ),
                false => say!(
                    lang,
                    "S3's vote gives S{leader} a majority, so {value} is chosen as command 1.",
                    "S3 的一票让 S{leader} 凑够多数，{value} 被选定为第 1 条命令。"
                ),
            };
            (leader, words)
        } else {
            continue;
        };
        sentences.push(Sentence::new(record, id, words));
    }
    sentences
}
