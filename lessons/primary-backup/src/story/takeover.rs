//! The primary crashes after it has answered a write, and the backup takes over with that write.

use super::{
    Card, Script, acks, answer, copy, crash_pins, first_crashed, first_member, first_write, forward, full_view, keeper,
    last_member, questions, read, request, return_pins, view,
};
use crate::PrimaryBackupLesson as This;
use crate::protocol::{Note, Record, Store};
use crate::setup::PRIMARY_ROLE;
use crate::store::{book, disk, on_server_note};
use engine::i18n::{Lang, Text, say};
use engine::protocols::register::{Command, Key, Reply, Value};
use engine::protocols::served::Note as AnyNote;
use engine::sim::{Micros, NodeId, What, World};
use kit::register::FIRST_WRITE;
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::{ask, crash, crash_role, given, restart_somebody, track};
use litemap::LiteMap;

pub const SCRIPT: Script = Script::new(
    "takeover",
    track!("Primary and backup", "主备复制", ["mode" = "pair", "catch_up" = "whole"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("boot", on_server_note!(Note::Serves(_)))
        .pins(|seen| vec![Some(Subject::node(keeper(seen))), view(seen), seen.node(first_member(seen))]),
    Card::new("copy", full_view).pins(|seen| vec![view(seen), copy(seen), seen.fact(last_member(seen), "state")]),
    Card::new("write", on_server_note!(Note::Appended(_)))
        .act(first_write)
        .pins(|seen| vec![request(seen), forward(seen), seen.fact(first_member(seen), "state")]),
    Card::new("answer", on_server_note!(Note::Answered { .. }))
        .pins(|seen| vec![acks(seen).map(|_| Subject::fact(last_member(seen), "log")), acks(seen), answer(seen)]),
    Card::new("crash", first_crashed).act(crash_role).pins(crash_pins),
    Card::new("promote", on_server_note!(Note::Serves(_))).pins(|seen| vec![view(seen), seen.node(first_member(seen))]),
    Card::new("serve", on_server_note!(Note::Answered { .. }))
        .act(read)
        .pins(|seen| vec![seen.fact(first_member(seen), "log"), answer(seen)])
        // The first shipment is due only after the story's crash.
        .offer_replay(given!["wait" = "none", "ship_ms" = 5_000], result_of_read)
        .compare_outcomes_after(Micros::from_ms(300)),
    Card::new("return", full_view).act(restart_somebody::<This>).pins(return_pins),
];

fn result_of_read(world: &World<Store>, lang: Lang) -> String {
    let reader = world.protocol().client_ids().last();
    let client = reader.and_then(|id| world.node(id)?.client());
    match client.filter(|it| it.waiting.is_none()).map(|it| it.seen) {
        Some(Some(value)) => say!(lang, "the read finds {value}", "读到 {value}"),
        Some(None) => say!(lang, "the answered write is lost", "已答复的写入丢失了"),
        None => say!(lang, "no answer yet", "还没有答复"),
    }
}

const BACKUP: NodeId = NodeId(1);
const WRITER: NodeId = NodeId(3);
const READER: NodeId = NodeId(4);
const X: Key = Key(0);
const NEW: Value = 2;

fn playground() -> Playground<Store> {
    // A quick takeover keeps the wait for the outcome short.
    let waiting = Safeguard::new(
        (Text::new("Confirmed after backup", "同步备份"), given!["dead_pings" = 3]),
        (Text::new("Confirmed at once", "异步备份"), given!["wait" = "none", "ship_ms" = 1_000]),
    );
    let scene = Text::new(
        "Both servers start with x=1. The primary can wait for the backup before confirming a write, or confirm at once and copy later.",
        "起初两台服务器都存有 x=1。主节点可以等备份存好再确认写入，也可以立即确认、稍后复制。",
    );
    let first = Do(|_| Some(ask(WRITER, &FIRST_WRITE)));
    let write = Do(|_| Some(ask(WRITER, &Command::Put { key: X, value: NEW })));
    let fail = Do(|world: &World<Store>| crash(world, world.player(PRIMARY_ROLE)?));
    let read = Do(|_| Some(ask(READER, &Command::Get { key: X })));
    // The start ends just after a round of copying, so that the next write misses it.
    Playground::new(waiting, Micros::from_ms(350), outcome, explain)
        .start(scene, &[WaitMs(400), first, WaitMs(850)])
        .suggest(Text::new("Write x=2", "写入 x=2"), &[write, WaitMs(70)])
        .suggest(Text::new("Crash the primary", "让主节点崩溃"), &[fail, WaitMs(350)])
        .suggest(Text::new("Read x", "读取 x"), &[read, WaitMs(110)])
}

fn log(world: &World<Store>, id: NodeId) -> &[Record] {
    disk(world, id).map_or(&[], |disk| &disk.log)
}

/// Looks for every confirmed write in the log of the primary.
fn outcome(played: &Played<Store>, lang: Lang) -> Outcome {
    let appointed = book(played.world).and_then(|book| book.view.first());
    let Some(primary) = played.world.player(PRIMARY_ROLE).filter(|id| Some(*id) == appointed) else {
        return Outcome::neutral(say!(lang, "the appointed primary is not serving", "被指定的主节点没有在服务"));
    };
    // Each write from the start or confirmed since counts as lost, until it is found in the primary's log.
    let (mut asked, mut is_lost) = (LiteMap::new_vec(), LiteMap::new_vec());
    let request_id = |it: &Record| (it.asked.sequence, it.asked.client);
    for record in log(played.start, BACKUP) {
        asked.insert(request_id(record), record.asked.command);
        is_lost.insert(request_id(record), true);
    }
    for record in &played.records {
        match record.what {
            What::Invoked { node, op, request } => _ = asked.insert((op, node), request),
            What::Replied { node, op, reply: Some(Reply::Written | Reply::Swapped(true)) } => {
                _ = is_lost.insert((op, node), true)
            }
            _ => {}
        }
    }
    for record in log(played.world, primary) {
        is_lost.insert(request_id(record), false);
    }
    let lost = || is_lost.iter().filter(|(_, is_lost)| **is_lost);
    let count = lost().count();
    let words = match (count, lost().find_map(|(id, _)| asked.get(id))) {
        (0, _) => say!(lang, "no confirmed write is lost", "已确认的写入都在"),
        (1, Some(Command::Put { key, value } | Command::Cas { key, value, .. })) => {
            say!(lang, "the confirmed write {key}={value} is lost", "已确认的 {key}={value} 丢失")
        }
        _ => say!(lang, "{count} confirmed writes are lost", "{count} 次已确认的写入丢失"),
    };
    Outcome::new(count == 0, words)
}

fn explain(played: &Played<Store>, lang: Lang) -> Vec<Sentence> {
    let (mut sentences, mut copied_upto, mut confirmed) = (Vec::new(), 0, None);
    // Known once the backup has taken over after the confirmation.
    let mut has_survived = None;
    for record in &played.records {
        let (node, words) = match &record.what {
            What::Noted { node, note: AnyNote::Server(note) } => match *note {
                Note::Appended(index) if *node == BACKUP => {
                    copied_upto = index;
                    continue;
                }
                Note::Answered { client, index, .. } if client == WRITER && confirmed.is_none() => {
                    confirmed = Some(index);
                    (*node, confirms(*node, index <= copied_upto, lang))
                }
                Note::Serves(_) => {
                    has_survived = confirmed.map(|index| index <= copied_upto);
                    (*node, takes_over(*node, has_survived, lang))
                }
                _ => continue,
            },
            What::Replied { reply: Some(Reply::Value(Some(value))), .. } => (READER, reads(*value, has_survived, lang)),
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    if confirmed.is_none() {
        sentences.extend(unanswered(played, lang));
    }
    sentences
}

/// Explains a write that was sent to the crashed server, so that it is not mistaken for a confirmed and lost one.
fn unanswered(played: &Played<Store>, lang: Lang) -> Option<Sentence> {
    let mut records = played.records.iter().copied();
    let record = records.find(|it| matches!(it.what, What::Lost { from, .. } if from == WRITER))?;
    let words = say!(
        lang,
        "C1 sent x={NEW} to the crashed server. It gets no confirmation, and will ask again.",
        "C1 把 x={NEW} 发给了已崩溃的服务器，得不到确认，稍后会重发。"
    );
    Some(Sentence::new(record, WRITER, words))
}

fn confirms(id: NodeId, is_copied: bool, lang: Lang) -> String {
    match (id == BACKUP, is_copied) {
        (true, _) => say!(
            lang,
            "S{id} confirms x={NEW} alone: it has no backup to wait for.",
            "S{id} 已没有备份可等，独自确认 x={NEW}。"
        ),
        (_, true) => say!(
            lang,
            "S{id} waits until the backup has x={NEW}, and only then confirms the write.",
            "S{id} 等备份存好 x={NEW}，才确认这次写入。"
        ),
        _ => say!(
            lang,
            "S{id} confirms x={NEW} at once, before copying it to the backup.",
            "S{id} 还没把 x={NEW} 复制给备份，就确认了写入。"
        ),
    }
}

fn takes_over(id: NodeId, has_survived: Option<bool>, lang: Lang) -> String {
    match has_survived {
        Some(true) => say!(
            lang,
            "The backup S{id} takes over, and it already has x={NEW}.",
            "备份 S{id} 接管，它已经存有 x={NEW}。"
        ),
        Some(false) => say!(
            lang,
            "The backup S{id} takes over, but x={NEW} never reached it.",
            "备份 S{id} 接管，但它从未收到 x={NEW}。"
        ),
        None => say!(
            lang,
            "The backup S{id} takes over, with the writes that were copied to it.",
            "备份 S{id} 带着已复制过来的写入接管。"
        ),
    }
}

fn reads(value: Value, has_survived: Option<bool>, lang: Lang) -> String {
    match (has_survived, value == NEW) {
        (Some(true), true) => say!(
            lang,
            "C2 reads x={value}. A write that reached the backup survives the crash.",
            "C2 读到 x={value}。已到达备份的写入不会因崩溃而丢失。"
        ),
        (Some(false), false) => say!(
            lang,
            "C2 reads the old x={value}. Writes that had not reached the backup are lost.",
            "C2 读到旧值 x={value}。尚未到达备份的写入丢失了。"
        ),
        _ => say!(lang, "C2 reads x={value} from the primary.", "C2 从主节点读到 x={value}。"),
    }
}
