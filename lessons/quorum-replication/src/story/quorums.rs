//! A server misses a write, and a read there still finds it, because the two quorums overlap.
//!
//! The link from S1 to S3 is cut, so a write at S1 reaches only S1 and S2. A read at S3 then needs S2's copy too.
//! The story's cards come first, then its questions, then the playground, which compares R = 2 with R = 1. Each
//! card has the condition that reaches it, perhaps an `act` that leads there, and one pin for each sentence of its
//! text. `latest` is the merge of all servers' copies.

use super::{
    Card, FIRST_CLIENT, S1, S2, S3, Script, WILL_NOT, answer, asked, asks, hears_written, homes, listed, read_quorum,
    request, write_quorum, yes_or_no,
};
use crate::QuorumReplicationLesson as This;
use crate::properties::found;
use crate::protocol::{Command, Message, Note, Quorums, Register, Reply, Request};
use crate::view::{Access, latest, newest};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, everybody_runs, given, join_with, noted, on_note, sent, track};

pub const SCRIPT: Script = Script::new(
    "quorums",
    track!("Quorums: R + W > N", "法定人数：R + W > N", ["mode" = "quorum", "story" = "overlap"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("copies", everybody_runs).pins(|seen| {
        vec![
            seen.nodes(&homes(seen)),
            seen.once_card_reached(Subject::Nodes(seen.world.protocol().client_ids().collect())),
        ]
    }),
    Card::new("cut", |world, _| is_cut(world))
        .act(|world| (!is_cut(world)).then_some(Input::Cut(S1, S3)))
        .pins(|seen| vec![seen.fact(S1, "state"), seen.node(S3)]),
    Card::new("write", |_, records| writes(records))
        .act(|world| asks(world, FIRST_CLIENT, Command::Put(1), None))
        .pins(|seen| vec![request(seen), to_s2(seen, |it| matches!(it, Message::Write { .. })), write_quorum(seen)]),
    Card::new("answered", on_note!(Note::PutDone))
        .pins(|seen| vec![write_quorum(seen), answer(seen), seen.fact(S3, "copy")]),
    Card::new("asked", |_, records| sent(records).any(|(_, message)| matches!(message, Message::Read { .. })))
        .act(|world| asks(world, FIRST_CLIENT, Command::Get, Some(S3)))
        .pins(|seen| vec![request(seen), to_s2(seen, |it| matches!(it, Message::Read { .. })), seen.fact(S3, "state")]),
    Card::new("overlap", on_note!(Note::GetDone))
        .pins(|seen| vec![read_quorum(seen), seen.fact(S2, "state"), seen.fact(S3, "copy")]),
    Card::new("read", |_, records| found(records).next().is_some())
        .pins(|seen| vec![read_quorum(seen), answer(seen), seen.fact(S3, "state")])
        .offer_replay(given!["r" = 1], values_read),
];

/// A matching message to S2. Pins avoid the link between S1 and S3, where a message would hide the one-way cut.
fn to_s2(seen: &Seen<'_, Quorums>, is_wanted: fn(&Message) -> bool) -> Option<Subject> {
    seen.message(|it| it.to == S2 && is_wanted(it.payload))
}

fn values_read(world: &World<Quorums>, lang: Lang) -> String {
    let values = listed(&newest(world, Access::Read).map(|one| one.register.clone()).unwrap_or_default());
    match values.is_empty() {
        true => say!(lang, "the read finds nothing", "什么也没有读到"),
        false => say!(lang, "the read finds {values}", "读到 {values}"),
    }
}

/// Whether a coordinator sends a write to other servers in this step.
fn writes(records: &[Record<Quorums>]) -> bool {
    sent(records).any(|(_, message)| matches!(message, Message::Write { .. }))
}

/// Whether messages from S1 to S3 get lost.
fn is_cut(world: &World<Quorums>) -> bool {
    world.network().cut(S1, S3).is_some()
}

// The options of "stale-copy".
const NEWEST_VALUE: usize = 0;
const OLDER_OR_NONE: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Quorums>> {
    vec![
        Question::<Quorums>::new("one-missing")
            .asked_when(|world, records| is_cut(world) && noted(records, |_, note| matches!(note, Note::Took { .. })))
            .options(yes_or_no)
            .answer(hears_written)
            .within(Micros::from_s(2))
            .otherwise(WILL_NOT),
        Question::<Quorums>::new("stale-copy")
            .asked_when(is_asked_behind)
            .options(|_| {
                vec![
                    Text::new("the newest value", "最新的值"),
                    Text::new("an older copy, or no answer", "较旧的副本，或者没有答复"),
                ]
            })
            .answer(|world, records| {
                let register = found(records).next()?;
                Some(if register.vector != latest(world).vector { OLDER_OR_NONE } else { NEWEST_VALUE })
            })
            .within(Micros::from_s(2))
            .otherwise(OLDER_OR_NONE),
    ]
}

/// Whether a client sends a read in this step to a server whose copy is behind.
fn is_asked_behind(world: &World<Quorums>, records: &[Record<Quorums>]) -> bool {
    let Some((to, Command::Get, _)) = asked(records) else {
        return false;
    };
    let slot = world.slot(to);
    slot.is_some_and(|slot| slot.disk.register.vector != latest(world).vector)
}

const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);

fn playground() -> Playground<Quorums> {
    // Comparing copies in the background would repair S3 before a slow learner reads.
    let overlap = Safeguard::new(
        (Text::new("Two copies per read", "双副本读取"), given!["story" = "overlap", "compare_ms" = 0]),
        (Text::new("One copy per read", "单副本读取"), given!["r" = 1]),
    );
    let scene = Text::new(
        "Three copies start as x=7, version 1. S1 cannot reach S3. A write needs two copies. A read can compare two, or trust one.",
        "起初三个副本都是 x=7（版本 1）。S1 联系不上 S3。写入需要两个副本；读取可以比较两个，也可以只信一个。",
    );
    // The newer value is the smaller one, so that nobody concludes that the larger value wins.
    let first = Do(|_| Some(ask(C1, &Request::Ask(Command::Put(7), Some(S1)))));
    let write = Do(|_| Some(ask(C1, &Request::Ask(Command::Put(5), Some(S1)))));
    let read = Do(|_| Some(ask(C2, &Request::Ask(Command::Get, Some(S3)))));
    let cut = Do(|_| Some(Input::Cut(S1, S3)));
    Playground::new(overlap, Micros::from_ms(80), outcome, explain)
        .start(scene, &[WaitMs(10), first, WaitMs(590), cut, WaitMs(10)])
        .suggest(Text::new("Write x=5 at S1", "在 S1 写入 x=5"), &[write, WaitMs(80)])
        .suggest(Text::new("Read at S3", "在 S3 读取"), &[read, WaitMs(80)])
}

fn client_index(client: NodeId) -> usize {
    if client == C2 { 1 } else { 0 }
}

/// The values of a copy, such as `x=5`, or `x=5/7` for concurrent ones.
fn content(register: &Register) -> String {
    let values = join_with(register.values().map(|value| value.to_string()), "/");
    format!("x={}", if values.is_empty() { "∅" } else { &values })
}

/// Reports the first read that missed a confirmed write, or else the last read.
fn outcome(played: &Played<Quorums>, lang: Lang) -> Outcome {
    let (mut confirmed, mut last_read) = (latest(played.start).vector, None);
    // For each client, the writes that were confirmed when its request began.
    let mut must_know = [confirmed.clone(), confirmed.clone()];
    for record in &played.records {
        match &record.what {
            What::Invoked { node, .. } => must_know[client_index(*node)].clone_from(&confirmed),
            What::Replied { reply: Some(Reply::Written(dot)), .. } => confirmed.add(*dot),
            What::Replied { node, reply: Some(Reply::Found(found)), .. } => {
                if !found.vector.descends_from(&must_know[client_index(*node)]) {
                    let x = content(found);
                    return Outcome::new(false, say!(lang, "read the outdated {x}", "读到过时的 {x}"));
                }
                last_read = Some(found);
            }
            _ => {}
        }
    }
    let Some(found) = last_read else {
        return Outcome::neutral(say!(lang, "nothing has been read", "还没有读到任何值"));
    };
    let (x, newest) = (content(found), latest(played.world).vector);
    match found.vector.descends_from(&newest) {
        true => Outcome::new(true, say!(lang, "read the newest value, {x}", "读到最新的 {x}")),
        false => Outcome::neutral(say!(
            lang,
            "read {x}; nothing newer was confirmed then",
            "读到 {x}，当时没有更新的值得到确认"
        )),
    }
}

/// All suggested writes go through S1, so one number of the vector orders them.
fn version(register: &Register) -> u32 {
    register.vector.last_at(S1)
}

/// One sentence for each answer of a coordinator, and one for each read that reaches its client. `peer` is the
/// other server in the coordinator's quorum.
fn explain(played: &Played<Quorums>, lang: Lang) -> Vec<Sentence> {
    let (quorums, old) = (played.world.protocol(), version(&latest(played.start)));
    let (mut sentences, mut peer, mut is_written) = (Vec::new(), S1, false);
    for record in &played.records {
        let (node, words) = match &record.what {
            // The message that completes a quorum is the last one before the answer.
            What::Delivered { from, .. } => {
                peer = *from;
                continue;
            }
            What::Sent { from, payload, .. } => {
                let Message::Answer { wrote, register, .. } = &**payload else {
                    continue;
                };
                let (x, new) = (content(register), version(register));
                is_written |= wrote.is_some();
                let words = match wrote {
                    Some(_) => say!(
                        lang,
                        "S{from} and S{peer} store {x} as version {new}. S3 misses it, and keeps version {old}.",
                        "S{from} 和 S{peer} 存下 {x}（版本 {new}）。S3 没收到，仍是版本 {old}。"
                    ),
                    None if quorums.r == 1 => say!(
                        lang,
                        "S{from} answers with its own version {old}, without waiting for another copy.",
                        "S{from} 不等其他副本，直接用自己的版本 {old} 答复。"
                    ),
                    None if new == old => say!(
                        lang,
                        "S{from} compares its copy with S{peer}'s. Both are version {old}.",
                        "S{from} 与 S{peer} 比较副本，两个都是版本 {old}。"
                    ),
                    None => say!(
                        lang,
                        "S{from} compares its version {old} with S{peer}'s version {new}. The newer version wins.",
                        "S{from} 比较自己的版本 {old} 和 S{peer} 的版本 {new}，以较新的版本为准。"
                    ),
                };
                (*from, words)
            }
            What::Replied { node, reply: Some(Reply::Found(found)), .. } => {
                (*node, read_sentence(quorums, found, is_written, lang))
            }
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}

fn read_sentence(quorums: &Quorums, found: &Register, is_written: bool, lang: Lang) -> String {
    let (x, n, r, w) = (content(found), quorums.homes, quorums.r, quorums.w);
    match (is_written, r + w > n) {
        (false, _) => say!(lang, "C2 reads {x}, the only value so far.", "C2 读到 {x}，这是迄今唯一的值。"),
        (true, true) => say!(
            lang,
            "C2 reads {x}. Any {r} of the {n} copies include one that has the write.",
            "C2 读到 {x}。在 {n} 个副本中任取 {r} 个，必有一个存有这次写入。"
        ),
        (true, false) => say!(
            lang,
            "C2 reads the old {x}. One copy alone cannot show that a newer version exists.",
            "C2 读到旧值 {x}。只看一个副本，无从知道还有更新的版本。"
        ),
    }
}
