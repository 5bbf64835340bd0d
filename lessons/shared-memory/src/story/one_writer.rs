//! A majority holds each write, and a reader writes back what it found, so that no later read goes back in time.
//!
//! C1 is the writer, and the other clients read. The story cuts links, so that the write misses the last server and the
//! read misses S1. Later C1 crashes after a *half write*, which has reached only one server. A card's `act` is called
//! repeatedly, and returns the next input that is needed.

use super::{
    Card, S1, SECOND_WRITE, Script, answers, copies_of_second_write, has_read, is_quiet, last_client,
    last_client_reads, request_by_client, request_when_quiet, second_client, server_facts, writer,
};
use crate::SharedMemoryLesson as This;
use crate::memory::{READ, X, begun, behind, client, is_majority, newest, operation, read, servers_down, version};
use crate::properties::wrote_back;
use crate::protocol::{Abd, Message, Note, Variant, Version};
use crate::words::content;
use engine::i18n::{Lang, Text, say};
use engine::protocols::register::Command;
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, What, World};
use kit::register::FIRST_WRITE;
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{NO, Question, YES, ask, everybody_runs, given, is_down, joined, no_or_yes, on_note, running, track};

pub const SCRIPT: Script =
    Script::new("one-writer", track!("One writer", "单写者", ["mode" = "one"]), CARDS, questions)
        .playground(playground);

// Indexes among the sets on the stage.
const WRITER_QUORUM: usize = 0;
const READER_QUORUM: usize = 1;

const CARDS: &[Card] = &[
    Card::new("empty", everybody_runs).pins(|seen| {
        let clients = Subject::Nodes(seen.world.protocol().client_ids().collect());
        vec![Some(clients), server_facts(seen, "value"), server_facts(seen, "stamp")]
    }),
    Card::new("store", on_note!(Note::Stamped(..))).act(write_without_last_server).pins(|seen| {
        let (c1, last) = (writer(seen.world), last_server(seen.world));
        vec![seen.fact(c1, "stamp"), stores_except(seen, c1, last), seen.once_card_reached(Subject::Link(c1, last))]
    }),
    Card::new("majority", on_note!(Note::Returned(Command::Put { .. }, _))).pins(|seen| {
        let (c1, last) = (writer(seen.world), last_server(seen.world));
        vec![
            seen.messages(|it| it.to == c1 && it.arrived),
            seen.once_card_reached(Subject::Set(WRITER_QUORUM)),
            seen.fact(last, "value"),
        ]
    }),
    Card::new("query", |_, records| matches!(begun(records), Some((_, READ)))).act(read_without_s1).pins(|seen| {
        let c2 = second_client(seen.world);
        vec![
            seen.messages(|it| it.from == c2 && it.to != S1),
            seen.once_card_reached(Subject::Link(c2, S1)),
            seen.once_card_reached(Subject::Facts(seen.world.protocol().server_ids().skip(1).collect(), "stamp")),
        ]
    }),
    Card::new("newest", on_note!(Note::Found(..))).pins(|seen| {
        let c2 = second_client(seen.world);
        vec![
            seen.once_card_reached(Subject::Set(READER_QUORUM)),
            seen.fact(c2, "stamp"),
            seen.once_card_reached(Subject::Set(WRITER_QUORUM)),
        ]
    }),
    Card::new("write-back", |world, records| wrote_back(world, records).is_some() || has_read(world, records))
        .act(last_client_reads)
        .pins(|seen| {
            let c2 = second_client(seen.world);
            vec![stores_except(seen, c2, S1), seen.fact(last_server(seen.world), "value"), seen.node(c2)]
        }),
    Card::new("down", |world, records| servers_down(world) > 0 && has_read(world, records)).act(crash_and_read).pins(
        |seen| {
            let (last, reader) = (last_server(seen.world), last_client(seen.world));
            let down = is_down(seen.world, last).then(|| Subject::node(last));
            vec![down, answers(seen, reader), seen.fact(reader, "value")]
        },
    ),
    Card::new("half", |world, _| is_down(world, writer(world))).act(write_half).pins(|seen| {
        let c1 = writer(seen.world);
        vec![store(seen, c1, S1), seen.node(c1), seen.fact(S1, "value")]
    }),
    Card::new("settled", has_read)
        .act(|world| request_when_quiet(world, 2, READ))
        .pins(|seen| {
            let c2 = second_client(seen.world);
            let have = seen.message(|it| (it.from, it.to) == (S1, c2) && matches!(it.payload, Message::Have { .. }));
            vec![have, store(seen, c2, S2), seen.facts(&[S2, S1], "value")]
        })
        .offer_replay(given!["variant" = "no-write-back"], copies_of_second_write)
        .compare_outcomes_after(Micros::from_ms(50)),
];

fn store(seen: &Seen<'_, Abd>, from: NodeId, to: NodeId) -> Option<Subject> {
    seen.message(|it| (it.from, it.to) == (from, to) && matches!(it.payload, Message::Store { .. }))
}

/// A client's `Store` messages, except the one to `cut_off`, which would look as if it had arrived.
fn stores_except(seen: &Seen<'_, Abd>, from: NodeId, cut_off: NodeId) -> Option<Subject> {
    seen.messages(|it| it.from == from && it.to != cut_off && matches!(it.payload, Message::Store { .. }))
}

fn last_server(world: &World<Abd>) -> NodeId {
    NodeId(world.protocol().servers - 1)
}

/// Cuts a link; `None` once it is cut.
fn ensure_cut(world: &World<Abd>, from: NodeId, to: NodeId) -> Option<Input> {
    world.network().cut(from, to).is_none().then_some(Input::Cut(from, to))
}

fn write_without_last_server(world: &World<Abd>) -> Option<Input> {
    ensure_cut(world, writer(world), last_server(world)).or_else(|| request_by_client(world, 1, FIRST_WRITE))
}

fn read_without_s1(world: &World<Abd>) -> Option<Input> {
    ensure_cut(world, second_client(world), S1).or_else(|| request_by_client(world, 2, READ))
}

fn crash_and_read(world: &World<Abd>) -> Option<Input> {
    if !is_quiet(world) {
        None
    } else if world.network().cuts().next().is_some() {
        Some(Input::HealAll)
    } else if servers_down(world) == 0 {
        Some(Input::node(last_server(world), NodeFault::Crash))
    } else {
        last_client_reads(world)
    }
}

/// Lets a write reach one server only, and then crashes the writer.
fn write_half(world: &World<Abd>) -> Option<Input> {
    let writer = writer(world);
    let mut servers = running(world, world.protocol().server_ids());
    let reached = servers.next()?;
    if operation(world, writer).is_none() {
        return servers
            .find_map(|id| ensure_cut(world, writer, id))
            .or_else(|| request_by_client(world, 1, SECOND_WRITE));
    }
    // The writer's disk holds the version that it is writing.
    let has_arrived = version(world, reached, X) == version(world, writer, X);
    has_arrived.then(|| Input::node(writer, NodeFault::Crash))
}

fn questions(_: &Params) -> Vec<Prediction<Abd>> {
    vec![
        Question::<Abd>::new("which")
            .asked_when(|world, records| read_situation(world, records) == Some(Situation::Mixed))
            .options(read_options)
            .answer(read_answer)
            .within(Micros::from_s(5))
            .otherwise(NO_RESULT),
        Question::<Abd>::new("half-written")
            .asked_when(|world, records| read_situation(world, records) == Some(Situation::HalfWritten))
            .options(read_options)
            .answer(read_answer)
            .within(Micros::from_s(5))
            .otherwise(NO_RESULT),
        Question::<Abd>::new("second-read")
            .asked_when(|world, records| read_situation(world, records) == Some(Situation::ReadBefore))
            .options(read_options)
            .answer(read_answer)
            .within(Micros::from_s(5))
            .otherwise(NO_RESULT),
        Question::<Abd>::new("majority-down")
            .asked_when(|world, records| read_situation(world, records) == Some(Situation::MajorityDown))
            .options(no_or_yes)
            .answer(|_, records| read(records).map(|_| YES))
            .within(Micros::from_s(5))
            .otherwise(NO),
    ]
}

/// The circumstances in which a read begins.
#[derive(PartialEq)]
enum Situation {
    MajorityDown,
    /// The writer is running, and the servers disagree.
    Mixed,
    /// The writer is down, and only a minority has its last value.
    HalfWritten,
    /// The writer is down, and a read has returned its last value.
    ReadBefore,
}

fn read_situation(world: &World<Abd>, records: &[Record<Abd>]) -> Option<Situation> {
    begun(records).filter(|(_, command)| *command == READ)?;
    let newest = newest(world, X);
    let lagging = behind(world, X, newest);
    let mut results = world.ids().filter_map(|id| client(world, id)?.result);
    if is_majority(world, servers_down(world)) {
        Some(Situation::MajorityDown)
    } else if lagging == 0 {
        None
    } else if !is_down(world, writer(world)) {
        Some(Situation::Mixed)
    } else if results.any(|(key, version)| (key, version.stamp) == (X, newest)) {
        Some(Situation::ReadBefore)
    } else {
        is_majority(world, lagging).then_some(Situation::HalfWritten)
    }
}

// The options of `read_options`.
const OLD_CONTENT: usize = 0;
const NEW_VALUE: usize = 1;
const NO_RESULT: usize = 2;

fn read_options(_: &World<Abd>) -> Vec<Text> {
    vec![
        Text::new("the old content", "旧的内容"),
        Text::new("the new value", "新的值"),
        Text::new("no result within five seconds", "五秒内没有结果"),
    ]
}

fn read_answer(world: &World<Abd>, records: &[Record<Abd>]) -> Option<usize> {
    read(records).map(|(key, version)| if version.stamp == newest(world, key) { NEW_VALUE } else { OLD_CONTENT })
}

// The other nodes of the playground, which has three servers and three clients.
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);
const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
const C3: NodeId = NodeId(5);

fn playground() -> Playground<Abd> {
    let write_back = Safeguard::new(
        (Text::new("Readers write back", "读取时回写"), &[]),
        (Text::new("No write-back", "读取不回写"), given!["variant" = "no-write-back"]),
    );
    let scene = Text::new(
        "C1 crashed while writing x=2, which reached only S1. A reader needs two servers, and can write the newer value back to them.",
        "C1 写入 x=2 时崩溃，只有 S1 收到。读者需要两台服务器的应答，还可以把较新的值回写给它们。",
    );
    let half_a_write = [
        WaitMs(10),
        Do(|_| Some(ask(C1, &FIRST_WRITE))),
        WaitMs(50),
        Do(|_| Some(Input::Cut(C1, S2))),
        Do(|_| Some(Input::Cut(C1, S3))),
        Do(|_| Some(ask(C1, &Command::Put { key: X, value: 2 }))),
        WaitMs(40),
        Do(|_| Some(Input::node(C1, NodeFault::Crash))),
        Do(|_| Some(Input::HealAll)),
        // The two readers have only S2 in common.
        Do(|_| Some(Input::Cut(C2, S3))),
        Do(|_| Some(Input::Cut(C3, S1))),
        WaitMs(10),
    ];
    let first = Do(|_| Some(ask(C2, &READ)));
    let second = Do(|_| Some(ask(C3, &READ)));
    Playground::new(write_back, Micros::from_ms(75), outcome, explain)
        .start(scene, &half_a_write)
        .suggest(Text::new("Let C2 read", "让 C2 读取"), &[first, WaitMs(75)])
        .suggest(Text::new("Let C3 read", "让 C3 读取"), &[second, WaitMs(75)])
}

/// Compares each read with the newest version that had been read before it began. Reports the first read that found
/// an older version, or else the last comparison.
fn outcome(played: &Played<Abd>, lang: Lang) -> Outcome {
    let (mut newest_read, mut compared_reads) = (None::<Version>, None);
    // For each node, the newest version that had been read when its operation began.
    let mut newest_read_at_start = vec![None::<Version>; played.world.slots().len()];
    for record in &played.records {
        match record.what {
            What::Invoked { node, .. } => newest_read_at_start[node.index()] = newest_read,
            What::Noted { node, note: Note::Returned(Command::Get { .. }, read) } => {
                if newest_read.is_none_or(|it| it.stamp <= read.stamp) {
                    newest_read = Some(read);
                }
                if let Some(before) = newest_read_at_start[node.index()] {
                    compared_reads = Some([before, read]);
                    if read.stamp < before.stamp {
                        break;
                    }
                }
            }
            _ => {}
        }
    }
    let Some([before, after]) = compared_reads else {
        return Outcome::neutral(match newest_read.map(|it| content(X, it)) {
            Some(x) => say!(lang, "read {x}; no later read to compare", "读到 {x}，没有后续读取可比较"),
            None => say!(lang, "no read has finished", "没有读取完成"),
        });
    };
    let (first, second) = (content(X, before), content(X, after));
    let is_good = before.stamp <= after.stamp;
    let words = match is_good {
        true => say!(lang, "{first}, then {second}, like one variable", "先 {first} 后 {second}，如同一个变量"),
        false => say!(lang, "{first}, then the older {second}", "先 {first}，后倒退回 {second}"),
    };
    Outcome::new(is_good, words)
}

fn explain(played: &Played<Abd>, lang: Lang) -> Vec<Sentence> {
    let (abd, new) = (played.world.protocol(), newest(played.start, X));
    let skips_write_back = abd.variants.has(Variant::NoWriteBack);
    let (mut sentences, mut was_new_value_read) = (Vec::new(), false);
    for (record, id, note) in played.notes() {
        let (node, words) = match *note {
            Note::Found(_, found) => {
                let finds_new_value = found.stamp == new;
                let words = read_sentence(played.world, id, found, (was_new_value_read, finds_new_value), lang);
                was_new_value_read |= finds_new_value;
                (id, words)
            }
            // The second reader's write-back adds nothing to the argument.
            Note::Replaced(by, _, stored) if by == C2 => {
                let x = content(X, stored);
                (
                    id,
                    say!(
                        lang,
                        "Before finishing, C2 writes {x} back to S{id}. Now any two servers include one with {x}.",
                        "C2 返回前把 {x} 回写到 S{id}。现在任意两台服务器中必有一台存有它。"
                    ),
                )
            }
            Note::Returned(_, read) if skips_write_back && read.stamp == new => {
                let x = content(X, read);
                (
                    S1,
                    say!(
                        lang,
                        "C2 finishes without writing back, so still only S1 has {x}.",
                        "C2 不回写就返回，所以仍然只有 S1 存有 {x}。"
                    ),
                )
            }
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}

fn read_sentence(
    world: &World<Abd>,
    id: NodeId,
    found: Version,
    (was_new_value_read, finds_new_value): (bool, bool),
    lang: Lang,
) -> String {
    let (number, x) = (world.protocol().number(id), content(X, found));
    let quorum = client(world, id).into_iter().flat_map(|it| &it.quorum);
    let servers = joined(quorum.map(|id| format!("S{id}")), lang.pick(" and ", " 和 "));
    match (was_new_value_read, finds_new_value) {
        (false, true) => say!(
            lang,
            "C{number} hears from {servers}, and takes the newer value, {x}.",
            "C{number} 收到 {servers} 的应答，取较新的值 {x}。"
        ),
        (false, false) => say!(
            lang,
            "C{number} finds {x} on {servers}. That is allowed: nobody has read the unfinished write.",
            "C{number} 在 {servers} 上读到 {x}。这是允许的：还没有人读到那次未完成的写入。"
        ),
        (true, true) => say!(
            lang,
            "C{number} hears from {servers}. Thanks to the write-back, it finds {x} too.",
            "C{number} 收到 {servers} 的应答。有了那次回写，它也读到 {x}。"
        ),
        (true, false) => say!(
            lang,
            "C{number} finds only the old {x} on {servers}. A real variable never goes back.",
            "C{number} 在 {servers} 上只读到旧值 {x}。真正的变量不会这样倒退。"
        ),
    }
}
