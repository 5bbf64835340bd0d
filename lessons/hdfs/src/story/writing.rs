//! A file is written through a pipeline that breaks, and a new stamp exposes the partial replica.
//!
//! A *stamp* is the version of a block, and `Nodes` is a bit set. In a card's pins, `seen` holds the world and the
//! events since the previous card. The playground, in the second half of this file, crashes racks and then reads a
//! file.

use super::{
    Card, Script, copy, copy_order, file_holders, first_client, is_ready, name_node_fact, pin_if_any, pin_nodes,
    replica_count, reports,
};
use crate::cluster::{Cluster, Records, available, counted, down_nodes, file, letter, writing};
use crate::plates::followed_block;
use crate::protocol::{Call, Hdfs, Message, Node, Nodes, Note, Reply, Request, State};
use crate::{HdfsLesson as This, tasks};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, What};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{
    Question, ask, crash, crashed, everybody_runs, find_in_notes, given, join_with, on_note, restart_somebody, sent,
    track,
};

pub const SCRIPT: Script =
    Script::new("writing", track!("Writing a file", "写入文件", ["story" = "write"]), CARDS, questions)
        .playground(playground);

const CARDS: &[Card] = &[
    Card::new("boot", everybody_runs).pins(|seen| {
        vec![data_nodes(seen), pin_nodes(seen, file_holders(seen)), name_node_fact(seen, "files", Nodes(0))]
    }),
    Card::new("ready", |world, _| is_ready(world))
        .fast_forward()
        .pins(|seen| vec![reports(seen), name_node_fact(seen, "where", file_holders(seen))]),
    Card::new("placed", on_note!(Note::Placed(..))).act(put).pins(|seen| {
        vec![
            seen.message(|it| it.from == first_client(seen.world)),
            name_node_fact(seen, "where", Nodes(0)),
            pin_nodes(seen, pipeline_nodes(seen)),
        ]
    }),
    Card::new("acked", on_note!(Note::Acked(..))).pins(|seen| {
        vec![
            seen.all_carrying(|it| matches!(it, Message::Write(packet, _) if packet.number == 1)),
            seen.node(first_client(seen.world)),
        ]
    }),
    Card::new("stamp", on_note!(Note::Restamped(..))).act(break_pipeline).pins(|seen| {
        vec![pin_if_any(down_nodes(seen.world)), failure_ack(seen), name_node_fact(seen, "stamp", pipeline_nodes(seen))]
    }),
    Card::new("third", on_note!(Note::Copied(..))).fast_forward().pins(|seen| {
        vec![
            seen.carrying(|it| matches!(it, Message::Answer(_, Reply::Written(..)))),
            copy_order(seen).or_else(|| copy(seen)),
            replica_count(seen),
        ]
    }),
    Card::new("old", on_note!(Note::Outdated(..)))
        .act(restart_somebody::<This>)
        .pins(|seen| {
            vec![
                pin_nodes(seen, partial_holders(seen.world)),
                name_node_fact(seen, "stamp", file_holders(seen)),
                name_node_fact(seen, "delete", Nodes(0)),
            ]
        })
        .offer_replay(given!["variant" = "no-stamp"], fate_of_partial),
];

/// Pins all data nodes. The holders come last, so that this pin and the holders' own pin sit on different nodes.
fn data_nodes(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    let (all, file_holders) = (seen.world.protocol().data_nodes(), file_holders(seen));
    seen.once_card_reached(Subject::Nodes(Nodes(all.0 & !file_holders.0).chain(file_holders).collect()))
}

fn pipeline_nodes(seen: &Seen<'_, Hdfs>) -> Nodes {
    let all = seen.world.protocol().data_nodes();
    file(seen.world, followed_block(seen.world)).map_or(all, |file| Nodes::of(&file.pipeline))
}

/// The acknowledgement that tells the client of a failed node, or else the client.
fn failure_ack(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    let client = first_client(seen.world);
    seen.message(|it| it.to == client && matches!(it.payload, Message::Ack(_, failed, _) if *failed != Nodes(0)))
        .or(seen.node(client))
}

/// The nodes with an incomplete replica of the block that the stage follows.
fn partial_holders(world: &Cluster) -> Nodes {
    let state = |id: NodeId| world.slots()[id.index()].disk.replica(followed_block(world)).state;
    let is_partial = |id| matches!(state(id), State::Rbw | State::Rwr);
    world.protocol().data_nodes().only(&is_partial)
}

fn fate_of_partial(world: &Cluster, lang: Lang) -> String {
    let partial_and_counted = partial_holders(world).0 & counted(world, followed_block(world)).0;
    match partial_and_counted {
        0 => say!(lang, "the partial replica does not count", "残缺的副本不算数"),
        _ => say!(lang, "the partial replica counts", "残缺的副本被计入"),
    }
}

fn put(world: &Cluster) -> Option<Input> {
    let client = first_client(world);
    (matches!(world.node(client)?, Node::Client(None)) && is_ready(world)).then(|| ask(client, &Request::Put))
}

fn is_pipeline_broken(world: &Cluster) -> bool {
    writing(world).is_some_and(|packet| Nodes::of(&packet.pipeline).0 & down_nodes(world).0 != 0)
}

/// Crashes the last node of a pipeline. If the write is already over, another one begins.
fn break_pipeline(world: &Cluster) -> Option<Input> {
    let Some(packet) = writing(world) else {
        return put(world);
    };
    let last = *packet.pipeline.last()?;
    (packet.number > 1 && !is_pipeline_broken(world)).then(|| Input::node(last, NodeFault::Crash))
}

// The options of "mid-write".
const FAILS: usize = 0;
const SUCCEEDS: usize = 1;
const WAITS: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Hdfs>> {
    vec![
        Question::<Hdfs>::new("racks")
            .asked_when(asks_to_write)
            .options(|_| {
                vec![
                    Text::new("one rack at most", "至多一个机架"),
                    Text::new("two racks", "两个机架"),
                    Text::new("three racks", "三个机架"),
                ]
            })
            .answer(racks_chosen)
            .within(Micros::from_s(1))
            .or_undecided(),
        Question::<Hdfs>::new("mid-write")
            .asked_when(|world, records| crashed(records) && is_pipeline_broken(world))
            .options(|_| {
                vec![
                    Text::new("it fails", "写入失败"),
                    Text::new("it succeeds without the node", "不靠该节点也能成功"),
                    Text::new("it stays unfinished", "一直无法结束"),
                ]
            })
            .answer(|_, records| {
                Some(if matches!(tasks::reply(records)?, Reply::Written(..)) { SUCCEEDS } else { FAILS })
            })
            .within(Micros::from_s(20))
            .otherwise(WAITS),
    ]
}

fn asks_to_write(world: &Cluster, records: &Records) -> bool {
    sent(records).any(|(_, message)| matches!(message, Message::Call(_, Call::Begin(Request::Put))))
        && is_ready(world)
        && world.protocol().replication == 3
}

fn racks_chosen(world: &Cluster, records: &Records) -> Option<usize> {
    find_in_notes(records, |_, note| match *note {
        Note::Placed(_, nodes) => Some(usize::from(world.protocol().racks_of(nodes)) - 1),
        _ => None,
    })
}

/// The block of file a, which the stage follows.
const FILE: u16 = 0;
/// Time for a reader to try three replicas.
const READ_MS: u64 = 70;
/// Time for the name node to leave safe mode.
const START_MS: u64 = 400;
/// Time for it to declare a rack's nodes dead, and to replace the lost replica.
const REPAIR_MS: u64 = 480;
const SENTENCES_MAX: usize = 3;

/// Two racks crash in turn, and with them every disk that file a was first stored on.
fn playground() -> Playground<Hdfs> {
    // By default the name node would wait over ten minutes before it replaces a replica.
    let replicas = Safeguard::new(
        (Text::new("Three replicas", "三个副本"), given!["recheck_s" = 5]),
        (Text::new("One replica", "一个副本"), given!["replication" = 1]),
    );
    let scene = Text::new(
        "Here each file has one block. A replica is a copy of a block on one node's disk. The name node NN counts them. Watch file a, in blue.",
        "这里每个文件只有一个数据块。副本是数据块存放在某个节点磁盘上的一份拷贝，由名称节点 NN 清点。请留意蓝色的文件 a。",
    );
    // Each move crashes one node, so a rack takes three.
    let first = || Do(|world| crash_in_rack(world, 0));
    let third = || Do(|world| crash_in_rack(world, 2));
    let read = Do(|world| Some(ask(first_client(world), &Request::Get(Some(FILE)))));
    Playground::new(replicas, Micros::from_ms(READ_MS), outcome, explain)
        .start(scene, &[WaitMs(START_MS)])
        .suggest(Text::new("Crash rack 1", "让机架 1 崩溃"), &[first(), first(), first(), WaitMs(REPAIR_MS)])
        .suggest(Text::new("Crash rack 3", "让机架 3 崩溃"), &[third(), third(), third(), WaitMs(10)])
        .suggest(Text::new("Read file a", "读取文件 a"), &[read, WaitMs(READ_MS)])
}

/// Crashes the next node of a rack.
fn crash_in_rack(world: &Cluster, rack: u16) -> Option<Input> {
    let hdfs = world.protocol();
    let mut nodes = hdfs.data_nodes().only(&|id| hdfs.rack(id) == rack);
    nodes.find_map(|id| crash(world, id))
}

/// The end of a read since the last act, or else what is left of file a.
fn outcome(played: &Played<Hdfs>, lang: Lang) -> Outcome {
    for record in played.records.iter().rev() {
        match &record.what {
            What::Input { .. } => break,
            What::Replied { reply: Some(Reply::Read(block, _)), .. } => {
                let words = say!(lang, "file {} is read", "读到了文件 {}", letter(*block));
                return Outcome::new(true, words);
            }
            What::Replied { reply: Some(Reply::Unreadable), .. } => {
                return Outcome::new(false, say!(lang, "the file cannot be read", "文件无法读取"));
            }
            _ => {}
        }
    }
    match available(played.world, FILE).size() {
        0 => Outcome::new(false, say!(lang, "no running node has file a", "运行中的节点都没有文件 a")),
        1 => Outcome::neutral(say!(lang, "file a has 1 replica up", "文件 a 有 1 个副本未宕机")),
        count => Outcome::neutral(say!(lang, "file a has {count} replicas up", "文件 a 有 {count} 个副本未宕机")),
    }
}

/// Narrates the crashes, copies and reads of file a. `left` follows the running nodes that hold it.
fn explain(played: &Played<Hdfs>, lang: Lang) -> Vec<Sentence> {
    let (hdfs, original) = (played.world.protocol(), available(played.start, FILE));
    let (mut left, mut last_sender, mut sentences) = (original, NodeId(0), Vec::new());
    for record in &played.records {
        let (node, words) = match &record.what {
            // The only suggested act on a data node is the crash of its whole rack.
            What::Input { node: Some(id), .. } if left.has(*id) => {
                let lost = left.only(&|other| hdfs.rack(other) == hdfs.rack(*id));
                left = Nodes(left.0 & !lost.0);
                let loses_only_originals = lost.0 & !original.0 == 0;
                let is_too_soon = lost != original && loses_only_originals;
                (*id, describe_loss(lost, left, is_too_soon, lang))
            }
            What::Noted { node, note } => match *note {
                Note::Copied(FILE, to) => {
                    left.set(to, true);
                    (
                        to,
                        say!(
                            lang,
                            "NN notices the loss, and has a surviving replica copied to D{to}.",
                            "NN 发现副本少了，下令把幸存的副本复制到 D{to}。"
                        ),
                    )
                }
                Note::Dead(id) if left.size() == 0 && original.has(id) => (
                    *node,
                    say!(
                        lang,
                        "NN notices the loss, but no replica is left to copy from.",
                        "NN 发现副本少了，却已没有副本可供复制。"
                    ),
                ),
                _ => continue,
            },
            What::Delivered { from, .. } => {
                last_sender = *from;
                continue;
            }
            What::Replied { node, reply, .. } => match reply {
                Some(Reply::Read(..)) => (*node, describe_read(last_sender, original, left, lang)),
                Some(Reply::Unreadable) if left.size() == 0 => (
                    *node,
                    say!(
                        lang,
                        "C1 cannot read file a: every node that stored it is down.",
                        "C1 读不到文件 a：存有它的节点已全部宕机。"
                    ),
                ),
                _ => continue,
            },
            _ => continue,
        };
        // There is room for three sentences, and a later event replaces the third. But once no replica is left, a note
        // of the name node must not replace the crash that caused it.
        if sentences.len() == SENTENCES_MAX && left.size() == 0 && matches!(record.what, What::Noted { .. }) {
            continue;
        }
        sentences.truncate(SENTENCES_MAX - 1);
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}

fn listed(nodes: Nodes, lang: Lang) -> String {
    join_with(nodes.map(|id| format!("D{id}")), lang.pick(" and ", "、"))
}

/// If no holder is `left`, `is_too_soon` says that an earlier crash had not been repaired yet.
fn describe_loss(lost: Nodes, left: Nodes, is_too_soon: bool, lang: Lang) -> String {
    let (lost, rest) = (listed(lost, lang), listed(left, lang));
    match left.size() {
        0 if is_too_soon => say!(
            lang,
            "File a loses {lost} too, before NN has had time to replace the lost replicas.",
            "NN 还没来得及补齐文件 a 的副本，{lost} 也宕机了。"
        ),
        0 => say!(
            lang,
            "File a loses {lost}, and has no replica on any running node.",
            "{lost} 宕机了，运行中的节点都没有文件 a 的副本。"
        ),
        _ => say!(
            lang,
            "File a loses {lost}, but survives on {rest}, outside that rack.",
            "{lost} 宕机了，但其他机架的 {rest} 上还有文件 a。"
        ),
    }
}

fn describe_read(from: NodeId, original: Nodes, left: Nodes, lang: Lang) -> String {
    let surviving_originals = original.0 & left.0;
    match surviving_originals {
        0 => say!(
            lang,
            "All the file's original disks are down, but C1 reads the new replica on D{from}.",
            "最初存放文件的磁盘已全部失效，C1 仍从 D{from} 的新副本读到了它。"
        ),
        _ => say!(lang, "C1 reads file a from the replica on D{from}.", "C1 从 D{from} 上的副本读到了文件 a。"),
    }
}
