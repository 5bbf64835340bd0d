//! An eventually consistent store gives ever older answers, and the lamps of the stronger levels go out.
//!
//! C1 uses R1, C2 uses R2, and copies between the replicas are slow. Each client writes one key. Then C2 misses C1's
//! write, which is not linearizable. C1 misses C2's too, which is not sequential. Finally C1 moves to R2 and misses its
//! own write, which is not causal.

use super::{
    AGREE, CAUSAL, COPY_MS, Card, LINEARIZABLE, Requests, SEQUENTIAL, Script, c1, c2, describe_read, finds_nothing,
    is_done, next_request, read_question, reads_x_at_r2, replica_values, with_slow_copies,
};
use crate::ConsistencyLesson as This;
use crate::protocol::Request::{Move, Read, Write};
use crate::protocol::{Level, Note, Store};
use crate::setup::NONE;
use crate::store::{R1, R2, X, Y, copies_agree, slow};
use crate::words::content;
use engine::i18n::{Lang, Text, say};
use engine::protocols::register::Command;
use engine::sim::{Micros, NodeId};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{ask, everybody_runs, given, phrases, track};

pub const SCRIPT: Script =
    Script::new("levels", track!("The lamps go out", "灯一盏盏熄灭", [NONE; "mode" = "eventual"]), CARDS, questions)
        .playground(playground);

/// Each request has the number of its client, which chooses the value of a write. A card plays the requests up to the
/// end of a row, and its condition names the count so far: 2, 3, 4 and 6.
#[rustfmt::skip]
const REQUESTS: &Requests = &[
    (1, Write(X, None)), (2, Write(Y, None)),
    (2, Read(X)),
    (1, Read(Y)),
    (1, Move(R2)), (1, Read(X)),
];

const CARDS: &[Card] = &[
    Card::new("lamps", everybody_runs).pins(|seen| {
        let clients = Subject::Nodes(seen.world.protocol().client_ids().collect());
        vec![replica_values(seen), Some(clients), seen.once_card_reached(LINEARIZABLE)]
    }),
    Card::new("writes", |world, _| is_done(world, 2))
        .act(|world| with_slow_copies(world, &REQUESTS[..2]))
        .pins(|seen| vec![seen.fact(c1(seen), "last"), seen.fact(c2(seen), "last"), replica_values(seen)]),
    Card::new("stale", |world, step| finds_nothing(world, step, 3))
        .act(|world| next_request(world, &REQUESTS[..3]))
        .pins(|seen| {
            vec![seen.fact(c2(seen), "last"), seen.once_card_reached(LINEARIZABLE), seen.once_card_reached(SEQUENTIAL)]
        }),
    Card::new("crossed", |world, step| finds_nothing(world, step, 4))
        .act(|world| next_request(world, &REQUESTS[..4]))
        .pins(|seen| {
            vec![seen.fact(c1(seen), "last"), seen.once_card_reached(SEQUENTIAL), seen.once_card_reached(CAUSAL)]
        }),
    Card::new("vanished", |world, step| finds_nothing(world, step, 6))
        .act(|world| next_request(world, REQUESTS))
        .pins(|seen| vec![seen.between(c1(seen), R2), seen.fact(c1(seen), "last"), seen.once_card_reached(CAUSAL)])
        .offer_replay(given!["mode" = "causal"], |world, lang| describe_read(world, 1, lang))
        .compare_outcomes_after(Micros::from_ms(COPY_MS)),
    Card::new("converged", |world, _| copies_agree(world))
        .pins(|seen| vec![replica_values(seen), seen.once_card_reached(AGREE)]),
];

fn questions(_: &Params) -> Vec<Prediction<Store>> {
    vec![
        read_question("other", |world, step| reads_x_at_r2(world, step, 2)),
        read_question("own", |world, step| reads_x_at_r2(world, step, 1)),
    ]
}

const C1: NodeId = NodeId(2);
const C2: NodeId = NodeId(3);
/// The value of C1's first write.
const C1_VALUE: u32 = 1;
/// The latency of a copy in the playground: long enough for a learner who lets time pass between two actions.
const SLOW_COPY_MS: u64 = 1_700;
/// A request and its answer take at most this long.
const ANSWERED_MS: u64 = 150;

/// Two reads at a replica that is behind, at the causal level or at the eventual one.
fn playground() -> Playground<Store> {
    let level = Safeguard::new(
        (Text::new("Causal level", "因果一致"), given!["mode" = "causal"]),
        (Text::new("Eventual level", "最终一致"), given!["mode" = "eventual"]),
    );
    let scene = Text::new(
        "C1 wrote x=1 at R1. The copy for R2 is slow. Answers are linearizable if none misses a finished write, sequential if one order explains them all, and causal if no client misses a write that it made or saw. A client's token counts those writes.",
        "C1 在 R1 写入了 x=1，发往 R2 的复制很慢。可线性化指读取不漏掉已完成的写入；顺序一致指有一种顺序能解释所有答复；因果一致指客户端不漏掉自己写过或见过的写入，它的令牌记着这些写入的次数。",
    );
    let c1_writes = [
        WaitMs(10),
        Do(|world| slow(world, R1, R2, SLOW_COPY_MS)),
        Do(|_| Some(ask(C1, &Write(X, None)))),
        WaitMs(ANSWERED_MS),
    ];
    let c2_reads = [Do(|_| Some(ask(C2, &Read(X)))), WaitMs(ANSWERED_MS)];
    let c1_moves_and_reads = [Do(|_| Some(ask(C1, &Move(R2)))), Do(|_| Some(ask(C1, &Read(X)))), WaitMs(SLOW_COPY_MS)];
    Playground::new(level, Micros::from_ms(SLOW_COPY_MS), outcome, explain)
        .start(scene, &c1_writes)
        .suggest(Text::new("Let C2 read x at R2", "让 C2 在 R2 读取 x"), &c2_reads)
        .suggest(Text::new("Let C1 move to R2 and read x", "让 C1 改用 R2 并读取 x"), &c1_moves_and_reads)
}

/// Reports the first read in which C1 missed its own x, or else its last read of x. A read of an empty key is `None`.
fn outcome(played: &Played<Store>, lang: Lang) -> Outcome {
    let reads = || {
        played.notes().filter_map(|(_, id, note)| match note {
            Note::Finished(Command::Get { key: X }, value) if id == C1 => Some(*value),
            _ => None,
        })
    };
    match reads().find(Option::is_none).or(reads().next_back()) {
        Some(None) => Outcome::new(false, say!(lang, "C1 misses its own write", "C1 读不到自己的写入")),
        Some(Some(C1_VALUE)) => Outcome::new(true, say!(lang, "C1 reads its own write", "C1 读到自己的写入")),
        Some(value) => Outcome::neutral(say!(lang, "C1 reads {}", "C1 读到 {}", content(X, value))),
        None => Outcome::neutral(say!(lang, "no read of x by C1 has ended", "C1 没有完成对 x 的读取")),
    }
}

fn explain(played: &Played<Store>, lang: Lang) -> Vec<Sentence> {
    let (is_causal, mut sentences) = (played.world.protocol().level == Level::Causal, Vec::new());
    for (record, id, note) in played.notes() {
        let words = phrases! { lang, match note {
            Note::Finished(_, None) if id == C2 && is_causal => say(
                "C2 finds x empty. That is not linearizable, but it is causal: C2 has neither written nor seen x=1.",
                "C2 读到 x 为空。这个结果不可线性化，但满足因果一致：C2 既没写过也没见过 x=1。"),
            Note::Finished(_, None) if id == C2 => say(
                "C2 finds x empty. The eventual level allows any old answer.", "C2 读到 x 为空。最终一致允许任何旧答案。"),
            Note::Finished(..) if id == C2 => say("C2 reads x=1, because the copy has arrived.", "复制已经到达，C2 读到 x=1。"),
            Note::Waits(..) => say(
                "C1 must see its own write. Its token counts that write, so R2 waits for the copy.",
                "C1 必须读到自己的写入。它的令牌记着这次写入，于是 R2 等待复制到达。"),
            Note::Finished(_, None) => say(
                "C1 finds x empty, although it wrote x=1 itself. Even that is allowed.", "C1 明明自己写入了 x=1，却读到 x 为空。连这也是允许的。"),
            Note::Finished(..) => say("The copy has arrived, and C1 reads its own x=1.", "复制到达，C1 读到了自己写入的 x=1。"),
            Note::Applied(_) if !is_causal => say(
                "The copy arrives, and the replicas agree. That is all that this level promises.", "复制到达，各副本一致了。这个级别只保证这一点。"),
            _ => continue,
        } };
        sentences.push(Sentence::new(record, id, words));
    }
    sentences
}
