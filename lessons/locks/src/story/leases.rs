//! A holder sleeps through its lease, and the storage refuses its late write by its token.
//!
//! In a card's pins, `seen` holds the world and the events since the previous card. `book` is the lock service's
//! durable state. The flag of `Note::Refused` is true for a write, and that of `Note::Decided` if the holder goes on to
//! write.

use super::{
    Card, Script, all_workers, first_worker, first_worker_fact, inject, jobs_are_manual, long_job, question_horizon,
    read_message, service_fact, start_job, storage_fact,
};
use crate::LocksLesson as This;
use crate::facts::{added, book, fault, is_backed, name, worker, workers, writers};
use crate::protocol::{Locks, Message, Note, Phase, Request};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, everybody_runs, given, on_note, track};

pub const SCRIPT: Script =
    Script::new("leases", track!("Leases and tokens", "租约与令牌", ["mode" = "lease"]), CARDS, questions)
        .playground(playground);

const CARDS: &[Card] = &[
    Card::new("start", everybody_runs)
        .pins(|seen| vec![storage_fact(seen, "value"), all_workers(seen), service_fact(seen, "rule")]),
    Card::new("grant", on_note!(Note::Holds(_)))
        .act(long_job)
        .pins(|seen| vec![granted(seen), service_fact(seen, "lease")]),
    Card::new("renew", on_note!(Note::Renewed)).act(long_job).pins(|seen| {
        vec![read_message(seen), seen.carrying(|it| matches!(it, Message::KeepAlive(..))), service_fact(seen, "lease")]
    }),
    Card::new("check", on_note!(Note::Decided(true)))
        .act(long_job)
        .fast_forward()
        .pins(|seen| vec![first_worker_fact(seen, "job"), first_worker_fact(seen, "lease")]),
    Card::new("pause", holder_stopped)
        .act(|world| inject_at_writer(world, NodeFault::Pause))
        .pins(|seen| vec![seen.node(first_worker(seen)), service_fact(seen, "lease")]),
    Card::new("expire", on_note!(Note::Reopened))
        .pins(|seen| vec![service_fact(seen, "lease"), first_worker_fact(seen, "job")]),
    Card::new("next", added)
        .act(|world| start_job(world, 1, Request::Work))
        .pins(|seen| vec![granted(seen), write(seen), storage_fact(seen, "fence")]),
    Card::new("refuse", on_note!(Note::Refused(_, true)))
        .act(|world| inject_at_writer(world, NodeFault::Resume))
        .pins(|seen| vec![write(seen), storage_fact(seen, "rule")])
        .offer_replay(given!["variant" = "no-token"], additions),
];

fn granted(seen: &Seen<'_, Locks>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Granted(_)))
}

fn write(seen: &Seen<'_, Locks>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Write(..)))
}

fn additions(world: &World<Locks>, lang: Lang) -> String {
    let storage = world.slot(world.protocol().storage());
    let value = storage.map_or(0, |slot| slot.disk.store.value);
    let count = writers(world).len();
    say!(lang, "1 was added {count}×, and the number is {value}", "加了 {count} 次 1，数值为 {value}")
}

/// Pauses or resumes a worker between its check and its write.
fn inject_at_writer(world: &World<Locks>, fault: NodeFault) -> Option<Input> {
    workers(world, |node| node.phase == Phase::Decided).find_map(|id| inject(world, id, fault))
}

fn holder_stopped(world: &World<Locks>, records: &[Record<Locks>]) -> bool {
    matches!(fault(records), Some((id, NodeFault::Pause | NodeFault::Crash)) if is_backed(world, id))
}

// The options of "when-free".
const AT_ONCE: usize = 0;
const ON_EXPIRY: usize = 1;
const NOT_BEFORE_RETURN: usize = 2;

// The options of "whose-write".
const ACCEPTED: usize = 0;
const REFUSED: usize = 1;
const NEVER_ARRIVES: usize = 2;

fn questions(params: &Params) -> Vec<Prediction<Locks>> {
    let horizon = question_horizon(params);
    vec![
        Question::<Locks>::new("when-free")
            .asked_when(holder_stopped)
            .options(|_| {
                vec![
                    Text::new("at once", "立即"),
                    Text::new("when the lease expires", "租约到期时"),
                    Text::new("not before the holder returns", "持有者回来之前不会"),
                ]
            })
            .answer(by_note!(Note::Released(..) => AT_ONCE, Note::Expired(..) => ON_EXPIRY))
            .within(horizon)
            .otherwise(NOT_BEFORE_RETURN),
        Question::<Locks>::new("whose-write")
            .asked_when(writer_resumed)
            .options(|_| {
                vec![
                    Text::new("S accepts it", "被 S 接受"),
                    Text::new("S refuses it", "被 S 拒绝"),
                    Text::new("it never reaches S", "不会到达 S"),
                ]
            })
            .answer(by_note!(Note::Wrote(..) => ACCEPTED, Note::Refused(_, true) => REFUSED))
            .within(horizon)
            .otherwise(NEVER_ARRIVES),
    ]
}

fn writer_resumed(world: &World<Locks>, records: &[Record<Locks>]) -> bool {
    let Some((id, NodeFault::Resume)) = fault(records) else {
        return false;
    };
    let is_only_writer = jobs_are_manual(world) && workers(world, |node| node.waits() || node.holds()).count() == 1;
    is_only_writer && worker(world, id).is_some_and(|node| node.phase == Phase::Decided)
}

const W1: NodeId = NodeId(2);
const W2: NodeId = NodeId(3);
/// Time for the rest of W1's lease to run out.
const EXPIRY_MS: u64 = 9_600;
/// Time for a whole job.
const JOB_MS: u64 = 660;

fn playground() -> Playground<Locks> {
    let tokens = Safeguard::new(
        (Text::new("Tokens checked", "有令牌检查"), &[]),
        (Text::new("Tokens ignored", "无令牌检查"), given!["variant" = "no-token"]),
    );
    let scene = Text::new(
        "W1 holds the lock and is adding 1 to a stored number. Each new holder gets a higher token, \
         which the storage can check.",
        "W1 持有锁，正在给数值加 1。每个新持有者都会得到更大的编号，即令牌，可供存储检查。",
    );
    // The start lies between W1's check of its lease and its write.
    let start = [WaitMs(10), Do(|_| Some(ask(W1, &Request::Work))), WaitMs(520)];
    let pause = Do(|_| Some(Input::node(W1, NodeFault::Pause)));
    let add = Do(|_| Some(ask(W2, &Request::Work)));
    let wake = Do(|_| Some(Input::node(W1, NodeFault::Resume)));
    Playground::new(tokens, Micros::from_ms(150), outcome, explain)
        .start(scene, &start)
        .suggest(Text::new("Pause W1", "暂停 W1"), &[pause, WaitMs(EXPIRY_MS)])
        .suggest(Text::new("Let W2 add 1", "让 W2 加 1"), &[add, WaitMs(JOB_MS)])
        .suggest(Text::new("Wake W1", "唤醒 W1"), &[wake, WaitMs(150)])
}

/// Compares the stored number, which starts at zero, with the count of accepted writes.
fn outcome(played: &Played<Locks>, lang: Lang) -> Outcome {
    let world = played.world;
    let value = world.slots()[world.protocol().storage().index()].disk.store.value;
    let (mut added, mut has_refused) = (0_u64, false);
    for (_, _, note) in played.notes() {
        added += u64::from(matches!(note, Note::Wrote(..)));
        has_refused |= matches!(note, Note::Refused(_, true));
    }
    let is_busy = workers(world, |node| node.waits() || node.holds()).next().is_some();
    // W1 loses the lock with or without tokens, so the outcome reports only on the data.
    let words = match added.saturating_sub(value) {
        1 => say!(lang, "data damaged: an addition is lost", "数据受损：丢失了一次更新"),
        lost @ 2.. => say!(lang, "data damaged: {lost} additions are lost", "数据受损：丢失了 {lost} 次更新"),
        _ if has_refused => say!(lang, "data safe: the late write is refused", "数据安全：迟到的写入被拒绝"),
        _ if is_busy => {
            return Outcome::neutral(say!(lang, "a job is still unfinished", "还有作业未完成"));
        }
        _ if added == 0 => return Outcome::neutral(say!(lang, "nothing was written", "没有写入")),
        _ => say!(lang, "data safe: the number is {value}", "数据安全：数值为 {value}"),
    };
    Outcome::new(value >= added, words)
}

fn explain(played: &Played<Locks>, lang: Lang) -> Vec<Sentence> {
    // At the start, the last token that the service has issued is W1's.
    let w1_token = book(played.start).generation;
    let (mut sentences, mut highest, mut has_expired) = (Vec::new(), w1_token, false);
    for (record, node, note) in played.notes() {
        let (node, words) = match *note {
            Note::Read(token) => {
                highest = highest.max(token);
                continue;
            }
            Note::Expired(token, _) if token == w1_token => {
                has_expired = true;
                (
                    node,
                    say!(
                        lang,
                        "While W1 sleeps, its time (the lease) runs out. It loses the lock without knowing.",
                        "W1 暂停期间租约到期。锁被收回，W1 却不知道。"
                    ),
                )
            }
            Note::Refused(W1, true) => (
                node,
                say!(
                    lang,
                    "The storage refuses W1's write: token {w1_token} is older than {highest}. W1 is told, and can retry.",
                    "令牌 {w1_token} 比 {highest} 旧，存储拒绝 W1 的写入。W1 会得知失败，可以重试。"
                ),
            ),
            Note::Wrote(token, _, new) if token < highest => (
                node,
                say!(
                    lang,
                    "The storage accepts old token {token}. W1's outdated {new} erases W2's addition, and nobody is told.",
                    "存储接受了旧令牌 {token}。W1 早先算出的 {new} 覆盖了 W2 的更新，却无人知晓。"
                ),
            ),
            Note::Wrote(token, _, new) if token == w1_token && has_expired => (
                node,
                say!(
                    lang,
                    "W1 wakes and writes {new}. Nobody took the lock meanwhile, so that does no harm.",
                    "W1 醒来，写入 {new}。其间没有别人持锁，所以没有造成破坏。"
                ),
            ),
            Note::Wrote(token, old, new) => {
                let writer = if token == w1_token { W1 } else { W2 };
                let who = name(played.world, writer);
                (
                    writer,
                    say!(
                        lang,
                        "{who} took the lock briefly, with token {token}, and raised the number from {old} to {new}.",
                        "{who} 短暂持锁（令牌 {token}），把数值从 {old} 加到了 {new}。"
                    ),
                )
            }
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}
