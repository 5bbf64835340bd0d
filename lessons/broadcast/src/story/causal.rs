//! An answer overtakes its question, and causal order holds it back.

use super::{Card, Script, Step, members, post, shown_at_p3};
use crate::BroadcastLesson as This;
use crate::chats::{P1, P2, P3, SLOW, SLOW_LINK, chat, held, overtaken};
use crate::protocol::{Broadcast, Entry, Kind, Note, Request};
use crate::words::label;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, World};
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{Question, ask, everybody_runs, find_in_notes, given, noted, on_note, track};

pub const SCRIPT: Script = Script::new(
    "causal",
    track!("The early answer", "先到的回答", ["order" = "causal", "spread" = "retry"]),
    CARDS,
    questions,
)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("chat", everybody_runs).pins(|seen| vec![members(seen), seen.node(P3)]),
    Card::new("question", on_note!(Note::Posted(_)))
        .act(ask_slowly)
        .pins(|seen| vec![seen.fact(P1, "last"), post(seen, P1, P2), post(seen, P1, P3)]),
    Card::new("answer", on_note!(Note::Posted(Entry { kind: Kind::Answer { .. }, .. })))
        .pins(|seen| vec![seen.fact(P2, "last"), post(seen, P2, P3), post(seen, P1, P3)]),
    Card::new("early", on_note!(Note::Held(_)))
        .pins(|seen| vec![post(seen, P2, P3), seen.fact(P3, "held"), post(seen, P1, P3)]),
    Card::new("released", |world, _| chat(world, P3).len() >= 2)
        .pins(|seen| vec![post(seen, P1, P3), seen.fact(P3, "earlier"), seen.fact(P3, "last")])
        .offer_replay(given!["order" = "fifo"], shown_at_p3)
        .compare_outcomes_after(Micros::from_ms(80)),
];

/// Two acts, one per call: slows the link from P1 to P3, and then lets P1 ask.
fn ask_slowly(world: &World<Broadcast>) -> Option<Input> {
    match world.network().settings(P1, P3).latency {
        SLOW => Some(ask(P1, &Request::Ask)),
        _ => Some(SLOW_LINK),
    }
}

const FIRST_ARRIVALS: &[Text] = &[
    Text::new("the question", "问题"),
    Text::new("the answer", "回答"),
    Text::new("neither within 5 s", "5 秒内都到不了"),
];
const QUESTION_FIRST: usize = 0;
const ANSWER_FIRST: usize = 1;
const NEITHER_ARRIVES: usize = 2;

const ANSWER_FATES: &[Text] = &[
    Text::new("show it at once", "立即显示"),
    Text::new("hold it back", "暂存起来"),
    Text::new("not get it within 5 s", "5 秒内收不到它"),
];
const SHOWN_AT_ONCE: usize = 0;
const HELD_BACK: usize = 1;
const NEVER_RECEIVED: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Broadcast>> {
    vec![
        Question::<Broadcast>::new("first")
            .asked_when(p1_asks)
            .options(|_| FIRST_ARRIVALS.to_vec())
            .answer(first_at_p3)
            .within(Micros::from_s(5))
            .otherwise(NEITHER_ARRIVES),
        Question::<Broadcast>::new("early")
            .asked_when(p2_answers)
            .options(|_| ANSWER_FATES.to_vec())
            .answer(fate_of_answer)
            .within(Micros::from_s(5))
            .otherwise(NEVER_RECEIVED),
    ]
}

fn p1_asks(_: &World<Broadcast>, step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Posted(Entry { author: P1, kind: Kind::Question, .. })))
}

fn p2_answers(_: &World<Broadcast>, step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Posted(entry) if is_answer(entry)))
}

fn first_at_p3(_: &World<Broadcast>, step: Step) -> Option<usize> {
    find_in_notes(step, |id, note| match note {
        Note::Shown(entry) | Note::Held(entry) if id == P3 => match entry.kind {
            Kind::Question if entry.author == P1 => Some(QUESTION_FIRST),
            _ => is_answer(entry).then_some(ANSWER_FIRST),
        },
        _ => None,
    })
}

fn is_answer(entry: &Entry) -> bool {
    entry.author == P2 && matches!(entry.kind, Kind::Answer { .. })
}

fn fate_of_answer(_: &World<Broadcast>, step: Step) -> Option<usize> {
    find_in_notes(step, |id, note| match note {
        Note::Shown(entry) if id == P3 && is_answer(entry) => Some(SHOWN_AT_ONCE),
        Note::Held(entry) if id == P3 && is_answer(entry) => Some(HELD_BACK),
        _ => None,
    })
}

/// Long enough for the question to cross the slow link, which takes 400 ms.
const ARRIVED_MS: u64 = 480;

fn playground() -> Playground<Broadcast> {
    let order = Safeguard::new(
        (Text::new("Causal order", "因果序"), &[]),
        (Text::new("FIFO order only", "只有 FIFO 顺序"), given!["order" = "fifo"]),
    );
    let scene = Text::new(
        "Three members share a chat, and P2 answers P1's questions. A member can hold a post back until it has shown all that the post's author had seen.",
        "三个成员在同一个群里，P2 会回答 P1 的问题。成员可以暂存一个帖子，等显示完其作者看到过的所有帖子再显示它。",
    );
    Playground::new(order, Micros::from_ms(ARRIVED_MS), outcome, explain)
        .start(scene, &[WaitMs(10)])
        .suggest(
            Text::new("Slow the link from P1 to P3", "让 P1 到 P3 的链路变慢"),
            &[Do(|_| Some(SLOW_LINK)), WaitMs(5)],
        )
        .suggest(
            Text::new("Let P1 ask “Lunch?”", "让 P1 问“吃饭？”"),
            &[Do(|_| Some(ask(P1, &Request::Ask))), WaitMs(ARRIVED_MS)],
        )
}

fn outcome(played: &Played<Broadcast>, lang: Lang) -> Outcome {
    let world = played.world;
    let has_answer = chat(world, P3).iter().any(|it| matches!(it.kind, Kind::Answer { .. }));
    match overtaken(world) {
        Some(id) => Outcome::new(false, say!(lang, "P{id} shows the answer first", "P{id} 先显示了回答")),
        None if has_answer => Outcome::new(true, say!(lang, "P3 shows the question first", "P3 先显示了问题")),
        None if held(world, P3).is_empty() => Outcome::neutral(say!(lang, "P3 has no answer", "P3 没有收到回答")),
        None => Outcome::neutral(say!(lang, "P3 still holds a post back", "P3 仍暂存着帖子")),
    }
}

fn explain(played: &Played<Broadcast>, lang: Lang) -> Vec<Sentence> {
    // `is_answer_shown` stays `None` unless the answer reaches P3 before the question.
    let (mut sentences, mut has_question, mut is_answer_shown) = (Vec::new(), false, None);
    for (record, id, note) in played.notes() {
        let words = match *note {
            Note::Posted(it) if it.kind != Kind::Question => say!(
                lang,
                "P2 gets the question, and answers “{}”. The answer goes to P3 by a link of its own.",
                "P2 收到问题，回答“{}”。回答经另一条链路发往 P3。",
                label(it, lang)
            ),
            Note::Held(_) if id == P3 => {
                is_answer_shown = Some(false);
                say!(
                    lang,
                    "The answer overtakes the slow question. P2 had seen that question, so P3 holds the answer back.",
                    "回答超过了较慢的问题。P2 回答前看到过这个问题，于是 P3 暂存回答。"
                )
            }
            Note::Shown(it) if id == P3 && it.kind != Kind::Question && !has_question => {
                is_answer_shown = Some(true);
                say!(
                    lang,
                    "The answer overtakes the slow question. FIFO (first in, first out) orders only each author's own posts, so P3 shows it.",
                    "回答超过了较慢的问题。FIFO（先进先出）只管同一作者的帖子，于是 P3 显示了它。"
                )
            }
            Note::Shown(it) if id == P3 && it.kind == Kind::Question => {
                has_question = true;
                question_arrives(is_answer_shown, lang)
            }
            _ => continue,
        };
        sentences.push(Sentence::new(record, id, words));
    }
    sentences
}

fn question_arrives(is_answer_shown: Option<bool>, lang: Lang) -> String {
    kit::phrases! { lang, match is_answer_shown {
        Some(true) => say("The question arrives, and appears below its answer.", "问题到达，却排在了回答的下面。"),
        Some(false) => say("The question arrives. P3 shows it, and then the answer.", "问题到达。P3 先显示它，再显示回答。"),
        None => say("The question reaches P3 before any answer, so P3 shows it first.", "问题比回答先到 P3，所以 P3 先显示它。"),
    } }
}
