//! A leader that was replaced must not answer a read (thesis section 6.4).
//!
//! S1 leads term 1, with its no-op at index 1 and C1's write x = 1 at index 2. C1's second request is a read, which
//! S1 answers after a round of heartbeats, without a log entry. Then S1 is cut off. S2 wins term 2, with its no-op
//! at index 3 and C2's write x = 2 at index 4. C1's third request is another read. S1 reaches no majority and stays
//! silent, so C1 gets its answer from S2.
//!
//! A card's `act` is called repeatedly, and each helper returns `None` once its input has had its effect. So a
//! chain of `or_else` is a sequence of inputs. `log_cells` and `Subject::Cells` pin log entries by server and
//! index.

use super::parts::{
    AtIndex, C1, C2, InTerm, Nth, READ, Request, S1, S2, S3, S4, S5, SERVERS, X, all_servers, answer, ask_put, asked,
    campaign, client, cut_link, elected, ensure_healed, ensure_split, fits_story, fix_delays, have_entry, heal, is_cut,
    is_served, is_settled, log_cells, put, request, requests, server, split, time_out,
};
use super::{Card, Script, leads};
use crate::RaftLesson as This;
use crate::protocol::{Command, Message, Note, Raft, Reply, Value};
use crate::setup::{LEADER_ROLE, Story};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{self, Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, everybody_runs, given, noted, track};

pub const SCRIPT: Script = Script::new(
    "reads",
    track!("Safe reads", "安全的读操作", ["story" = "reads", "nodes" = 5, "clients" = 2, "reads" = "index"]),
    CARDS,
    questions,
)
.chosen_if(|params| fits_story(params, Story::Reads, CLIENTS_NEEDED))
.demonstration_only()
.gives_away_tasks(&["two-terms", "two-leaders", "break-reads"])
.recommends_tasks(&["stale-read", "deaf-leader"])
.fallback_pin(all_servers)
.playground(playground);

const CLIENTS_NEEDED: u16 = 2;

const CARDS: &[Card] = &[
    Card::new("reads-start", everybody_runs)
        .pins(|seen| vec![seen.facts(&[C2, C1], "wish"), log_cells(seen, &[S1], &[1, 2, 3, 4])]),
    Card::new("reads-written", |world, _| is_settled(world, AtIndex(2)))
        .act(|world| campaign(world, S1, InTerm(1)).or_else(|| request(world, C1, Nth(1), S1, put(1))))
        .pins(|seen| vec![elected(seen, S1), log_cells(seen, &[S1], &[1]), log_cells(seen, &SERVERS, &[2])]),
    Card::new("reads-checked", |world, _| is_served(world, C1, Nth(2)))
        .act(|world| request(world, C1, Nth(2), S1, READ))
        .pins(|seen| {
            vec![request_of_c1(seen).map(|_| Subject::Cells(vec![(S1, 3)])), seen.fact(S1, "replies"), answer(seen)]
        }),
    Card::new("reads-replaced", |world, _| is_served(world, C2, Nth(1)))
        .act(|world| {
            ensure_split(world, &[&[S1], &[S2, S3, S4, S5]])
                .or_else(|| campaign(world, S2, InTerm(2)))
                .or_else(|| request(world, C2, Nth(1), S2, put(2)))
        })
        .pins(|seen| {
            vec![cut_link(seen, S1, S2), log_cells(seen, &[S2, S3, S4, S5], &[4]), log_cells(seen, &[S1], &[2])]
        }),
    Card::new("reads-silent", |world, _| rounds_waited(world).is_some_and(|rounds| rounds > 0))
        .act(|world| request(world, C1, Nth(3), S1, READ))
        .pins(|seen| {
            vec![
                seen.fact(S1, "read"),
                cut_link(seen, S1, S5),
                seen.once_card_reached(Subject::Cells(vec![(S1, 2), (S2, 4)])),
            ]
        }),
    Card::new("reads-deposed", |world, _| have_entry(world, &[S1], AtIndex(4), InTerm(2)))
        .act(ensure_healed)
        .pins(|seen| vec![seen.facts(&[S1, S2], "term"), log_cells(seen, &[S1], &[3, 4]), seen.fact(C1, "wish")]),
    Card::new("reads-fresh", |world, _| is_served(world, C1, Nth(3)))
        .pins(|seen| vec![request_of_c1(seen).map(|_| Subject::Cells(vec![(S2, 4)])), seen.fact(C1, "wish")])
        .offer_replay(given!["variant" = "reads-unconfirmed"], read_result)
        .compare_outcomes_after(Micros::from_ms(10)),
];

// The options of "first-read".
const ANSWERS_AT_ONCE: usize = 0;
const ASKS_OTHERS: usize = 1;
/// The first option of "lonely-read". The index of each other option is the value that is read.
const NO_ANSWER: usize = 0;
const LAST_OPTION: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Raft>> {
    vec![
        Question::<Raft>::new("first-read")
            .asked_when(|world, records| asked(world, C1) == 2 && leads(world, S1) && c1_begins_read(records))
            .options(|_| {
                vec![
                    Text::new("it answers without asking the others", "不询问其他服务器就答复"),
                    Text::new("it answers only after asking the others", "询问其他服务器之后才答复"),
                ]
            })
            .answer(how_s1_reads)
            .within(Micros::from_s(1))
            .or_undecided(),
        Question::<Raft>::new("lonely-read")
            .asked_when(|world, _| asked(world, C1) == 3 && leads(world, S1) && leads(world, S2))
            .options(|_| {
                let neither = Text::new("nothing, or another value", "不答复，或答复别的值");
                vec![neither, Text::new("x = 1", "x = 1"), Text::new("x = 2", "x = 2")]
            })
            .answer(|world, _| value_read(world).filter(|value| *value <= LAST_OPTION))
            .within(Micros::from_ms(300))
            .otherwise(NO_ANSWER),
    ]
}

fn c1_begins_read(records: &[Record<Raft>]) -> bool {
    records.iter().any(|it| matches!(it.what, What::Invoked { node: C1, request, .. } if request == READ))
}

/// Decides "first-read". S1 asks the others with a round of heartbeats, or with a log entry for the read.
fn how_s1_reads(world: &World<Raft>, records: &[Record<Raft>]) -> Option<usize> {
    let has_answered = noted(records, |id, note| id == S1 && matches!(note, Note::ReadAnswered { client: C1, .. }));
    let has_arrived = records.iter().any(|it| matches!(it.what, What::Delivered { from: C1, to: S1, .. }));
    let is_logged = has_arrived && noted(records, |_, note| matches!(note, Note::Appended { .. }));
    let asks_others = is_logged || rounds_waited(world).is_some();
    if has_answered { Some(ANSWERS_AT_ONCE) } else { asks_others.then_some(ASKS_OTHERS) }
}

fn request_of_c1(seen: &Seen<'_, Raft>) -> Option<Subject> {
    seen.message(|it| it.from == C1)
}

/// How often S1 has repeated its heartbeats for its oldest waiting read; `None` if no read waits.
fn rounds_waited(world: &World<Raft>) -> Option<u64> {
    let rounds = &server(world, S1)?.rounds;
    rounds.last.checked_sub(rounds.waiting.first()?.round)
}

/// The result of C1's third request, once it is answered.
fn value_read(world: &World<Raft>) -> Option<usize> {
    let value = client(world, C1)?.seen.filter(|_| is_served(world, C1, Nth(3)))?;
    usize::try_from(value).ok()
}

fn read_result(world: &World<Raft>, lang: Lang) -> String {
    match value_read(world) {
        Some(1) if is_served(world, C2, Nth(1)) => {
            say!(lang, "C1 reads the outdated x = 1", "C1 读到过时的 x = 1")
        }
        Some(value) => say!(lang, "C1 reads x = {value}", "C1 读到 x = {value}"),
        None => say!(lang, "C1 has read no value", "C1 没有读到值"),
    }
}

const OLD: Value = 1;
const WRITE: Command = Command::Put { key: X, value: 2 };

/// The playground's opening. A message takes 5 ms, and each wait lets the preceding inputs take effect.
const START: &[Move<Raft>] =
    &[WaitMs(1), Do(fix_delays), Do(|_| time_out(S1)), WaitMs(21), Do(|_| ask_put(C1, X, OLD)), WaitMs(76)];
const REPLACE_AND_READ: &[Move<Raft>] = &[
    Do(|world| split(&[&[S1, C1], &[S2, S3, S4, S5, C2]]).filter(|_| world.player(LEADER_ROLE) == Some(S1))),
    Do(|_| time_out(S2)),
    WaitMs(21),
    Do(|_| Some(ask(C2, &WRITE))),
    WaitMs(22),
    Do(|_| Some(ask(C1, &READ))),
    WaitMs(40),
];

fn playground() -> Playground<Raft> {
    let check = Safeguard::new(
        (
            Text::new("With a majority check", "有多数派确认"),
            given!["story" = "reads", "clients" = 2, "reads" = "index"],
        ),
        (Text::new("Without a check", "无多数派确认"), given!["variant" = "reads-unconfirmed"]),
    );
    let scene = Text::new(
        "S1 leads, and x = 1. Before it answers a read, a leader can ask a majority whether it still leads.",
        "S1 是领导者，x = 1。答复读请求之前，领导者可以先向多数派确认自己仍然在任。",
    );
    // C1 waits 500 ms before it asks another server.
    let reconnect = [Do(|world| heal(world).filter(|_| is_cut(world, S1, S2))), WaitMs(500)];
    Playground::new(check, Micros::from_ms(40), outcome, explain)
        .asks(Text::new("May a leader answer a read on its own?", "领导者能独自答复读请求吗？"))
        .start(scene, START)
        .suggest(Text::new("Cut off S1, write, read", "隔离 S1，先写后读"), REPLACE_AND_READ)
        .offer(Text::new("Heal all", "全部恢复"), &reconnect)
}

/// C1's last read, and whether x = 2 had been confirmed before it, with nothing else written.
fn last_read<'a, 'b>(all: &'a [Request<'b>]) -> Option<(&'a Request<'b>, bool)> {
    let read = all.iter().rfind(|it| it.client == C1 && it.command == READ)?;
    let mut writes = all.iter().filter(|it| it.command != READ);
    let is_after_write = writes.clone().all(|it| it.command == WRITE)
        && writes.any(|it| it.answer.is_some_and(|(end, _)| end.id < read.asked.id));
    Some((read, is_after_write))
}

fn outcome(played: &Played<Raft>, lang: Lang) -> Outcome {
    let all = requests(played);
    let Some((read, is_after_write)) = last_read(&all) else {
        return Outcome::neutral(say!(lang, "C1 has not read x", "C1 尚未读取 x"));
    };
    let (is_good, words) = match read.answer.map(|(_, reply)| reply) {
        Some(Reply::Value(Some(OLD))) if is_after_write => {
            (false, say!(lang, "C1 reads the outdated x = 1", "C1 读到过时的 x = 1"))
        }
        Some(Reply::Value(Some(value))) => (true, say!(lang, "C1 reads x = {value}", "C1 读到 x = {value}")),
        Some(_) => (false, say!(lang, "C1 finds x empty", "C1 读到 x 为空")),
        None => (true, say!(lang, "no answer, so no outdated value", "没有答复，也就没有旧值")),
    };
    match is_after_write {
        true => Outcome::new(is_good, words),
        false => Outcome::neutral(words),
    }
}

/// The most sentences that an explanation has.
const SENTENCES_MAX: usize = 3;

/// Tells of the write, of what S1 does with the read, and of the answer.
fn explain(played: &Played<Raft>, lang: Lang) -> Vec<Sentence> {
    let (all, mut sentences) = (requests(played), Vec::new());
    if let Some((record, _)) = all.iter().find(|it| it.command == WRITE).and_then(|it| it.answer) {
        let words = say!(
            lang,
            "The majority elects S2 and confirms x = 2. S1 hears nothing, and still thinks it leads.",
            "多数派选出 S2，并确认了 x = 2。S1 毫不知情，仍自认为是领导者。"
        );
        sentences.push(Sentence::new(record, S2, words));
    }
    let Some((read, is_after_write)) = last_read(&all) else {
        return sentences;
    };
    if let Some(record) = arrival(played, read) {
        let words = match reaction_of_s1(played, record) {
            Reaction { answers: true, .. } => say!(
                lang,
                "S1 answers from its own copy, without checking that it still leads.",
                "S1 不确认自己是否仍然在任，直接用本地的值答复。"
            ),
            Reaction { asks_others: true, .. } if is_after_write && !is_answered_by_s1(played, record) => say!(
                lang,
                "S1 asks whether it still leads. It reaches no majority, so it does not answer C1.",
                "S1 询问自己是否仍然在任，却联系不到多数派，所以不答复 C1。"
            ),
            Reaction { asks_others: true, .. } => say!(
                lang,
                "S1 first asks the others whether it still leads.",
                "S1 先询问其他服务器，自己是否仍然在任。"
            ),
            _ => say!(lang, "S1 does not answer the read itself.", "S1 没有自己答复这次读取。"),
        };
        sentences.push(Sentence::new(record, S1, words));
    }
    if let Some((record, Reply::Value(Some(value)))) = read.answer {
        let words = match is_after_write && value == OLD {
            true => say!(
                lang,
                "C1 reads x = 1, although x = 2 was confirmed before it asked.",
                "C1 读到 x = 1，而 x = 2 在它发出请求之前就已确认。"
            ),
            false => say!(lang, "C1 reads x = {value} from the current leader.", "C1 从现任领导者读到 x = {value}。"),
        };
        sentences.push(Sentence::new(record, C1, words));
        let mut later = played.notes().filter(|(noted, ..)| noted.id > record.id && is_after_write && value == OLD);
        if let Some((record, ..)) = later.find(|(_, id, note)| *id == S1 && matches!(note, Note::SteppedDown { .. })) {
            let words = say!(
                lang,
                "S1 learns of S2 and steps down. But C1 has already been given the outdated value.",
                "S1 得知 S2 已当选，随即退位。但 C1 已经拿到了过时的值。"
            );
            // Make room for this sentence by dropping the oldest.
            sentences.drain(..sentences.len().saturating_sub(SENTENCES_MAX - 1));
            sentences.push(Sentence::new(record, S1, words));
        }
    }
    sentences
}

/// When the read reaches S1, unless a healed network has let S1 learn of its successor.
fn arrival<'a>(played: &Played<'a, Raft>, read: &Request) -> Option<&'a Record<Raft>> {
    let mut before = played.records.iter().take_while(|it| it.id < read.asked.id);
    let is_healed = before.any(|it| matches!(&it.what, What::Input { input, .. } if **input == Input::HealAll));
    let mut records = played.records.iter().copied();
    let arrival = records.find(|it| matches!(it.what, What::Delivered { from: C1, to: S1, .. }));
    arrival.filter(|_| !is_healed)
}

/// What S1 sends in the step in which the read arrives.
struct Reaction {
    answers: bool,
    asks_others: bool,
}

fn reaction_of_s1(played: &Played<Raft>, arrival: &Record<Raft>) -> Reaction {
    let in_step = || played.records.iter().filter(|it| it.step == arrival.step);
    let asks = |it: &&Record<Raft>| matches!(it.what, What::Sent { to, .. } if played.world.protocol().is_server(to));
    Reaction { answers: in_step().any(|it| is_answer_of_s1(it)), asks_others: in_step().any(asks) }
}

fn is_answered_by_s1(played: &Played<Raft>, arrival: &Record<Raft>) -> bool {
    played.records.iter().any(|it| it.id > arrival.id && is_answer_of_s1(it))
}

fn is_answer_of_s1(record: &Record<Raft>) -> bool {
    matches!(&record.what, What::Sent { from: S1, to: C1, payload, .. } if matches!(**payload, Message::ClientReply { .. }))
}
