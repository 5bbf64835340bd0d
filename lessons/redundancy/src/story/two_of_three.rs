//! Extra modules hide a failure of one, but not a cause that they all share.
//!
//! The front end needs results from two of three modules. The story crashes one module, and then a second. It goes
//! on to two common causes: a power cut in a room (`Trip`), and a *poison* request, which triggers the bug of one
//! program version. The playground compares separate rooms with a shared one. `Plant` is this lesson's `World`.
//! Each card has the condition that reaches it, perhaps an `act` that leads there, and one pin for each sentence of
//! its text.

use super::{
    Card, PROPAGATION_TIME, Script, WILL, WILL_NOT, availability, failure, front_fact, halted, has_failed, is_masked,
    is_served, is_stopped, modules_where, once_reached, results, running, serves_again, victim, yes_or_no,
};
use crate::RedundancyLesson as This;
use crate::chart::OUTAGE;
use crate::parts::{M1, Plant, can_serve, count, is_available, is_up, module, runs, stopped};
use crate::protocol::{Ask, Cause, Job, Message, Note, Redundancy, State};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, What};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, crashed, given, on_note, restart_somebody, sent, track};

pub const SCRIPT: Script =
    Script::new("two-of-three", track!("Two of three", "三中取二", ["mode" = "together"]), CARDS, questions)
        .playground(playground);

// The room and the program version of M1.
const ROOM_1: u16 = 0;
const VERSION_A: u16 = 0;

const CARDS: &[Card] = &[
    Card::new("spread", |_, step| sent(step).any(|(_, message)| matches!(message, Message::Work(_)))).pins(|seen| {
        vec![
            seen.carrying(|it| matches!(it, Message::Request(_))),
            seen.all_carrying(|it| matches!(it, Message::Work(_))),
            front_fact(seen, "rule"),
        ]
    }),
    Card::new("enough", on_note!(Note::Served(_)))
        .pins(|seen| vec![once_reached(seen, results(seen)), success(seen), front_fact(seen, "rule")]),
    Card::new("one", is_masked)
        .act(|world| crash_last(world).filter(|_| stopped(world) == 0))
        .fast_forward()
        .pins(|seen| vec![down(seen), once_reached(seen, results(seen)), once_reached(seen, success(seen))]),
    Card::new("two", |world, _| !can_serve(world) && has_failed(world)).act(crash_last).fast_forward().pins(|seen| {
        vec![down(seen).filter(|_| !can_serve(seen.world)), once_reached(seen, results(seen)), failure(seen)]
    }),
    Card::new("again", |world, step| stopped(world) == 0 && is_served(step))
        .act(restart_somebody::<This>)
        .fast_forward()
        .pins(|seen| vec![all_back(seen), front_fact(seen, "service"), seen.chart(OUTAGE)]),
    Card::new("room", on_note!(Note::Halted(Cause::Room(_))))
        .act(cut_power)
        .fast_forward()
        .pins(|seen| vec![halted(seen), running(seen), front_fact(seen, "service")])
        .offer_replay(given!["variant" = "same-room"], availability)
        .compare_outcomes_after(PROPAGATION_TIME),
    Card::new("poison", on_note!(Note::Halted(Cause::Poison(_))))
        .act(poison)
        .fast_forward()
        .pins(|seen| {
            vec![
                seen.messages(|it| is_module(seen.world, it.to) && is_poison(it.payload)),
                once_reached(seen, halted(seen)),
                modules_where(seen, runs).and_then(|ids| seen.facts(&ids, "version")),
            ]
        })
        .offer_replay(given!["variant" = "same-mistake"], availability)
        .compare_outcomes_after(PROPAGATION_TIME),
];

/// Node ids list the modules first, then the front end, then the clients.
fn is_module(world: &Plant, id: NodeId) -> bool {
    id < world.protocol().front()
}

fn is_client(world: &Plant, id: NodeId) -> bool {
    id > world.protocol().front()
}

fn success(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    seen.carrying(|it| *it == Message::Answer(true))
}

fn down(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    modules_where(seen, is_stopped).map(Subject::Nodes)
}

/// All modules, once none is stopped. They are listed in reverse, so that the pin's number is drawn on the last.
fn all_back(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    down(seen).is_none().then(|| Subject::Nodes((0..seen.world.protocol().modules).rev().map(NodeId).collect()))
}

fn is_poison(message: &Message) -> bool {
    matches!(message, Message::Request(Some(_)) | Message::Work(Job { poison: Some(_), .. }))
}

fn is_in_flight(world: &Plant, is_wanted: fn(&Message) -> bool) -> bool {
    world.in_flight().values().any(|flight| is_wanted(&flight.payload))
}

fn has_poison(world: &Plant) -> bool {
    let holds =
        |world: &Plant, id| module(world, id).is_some_and(|module| module.queue.iter().any(|job| job.poison.is_some()));
    is_in_flight(world, is_poison) || count(world, holds) > 0
}

fn crash_last(world: &Plant) -> Option<Input> {
    Some(Input::node(victim(world)?, NodeFault::Crash))
}

fn switch_power(world: &Plant, request: Ask) -> Option<Input> {
    let front = world.protocol().front();
    let is_pending = is_in_flight(world, |message| matches!(message, Message::Stop(_) | Message::Restore(_)));
    (is_up(world, front) && !is_pending).then(|| ask(front, &request))
}

fn cut_power(world: &Plant) -> Option<Input> {
    switch_power(world, Ask::Trip(ROOM_1))
}

/// Restores the power, and then sends a *poison* request, which triggers the bug of version A.
fn poison(world: &Plant) -> Option<Input> {
    if module(world, M1)?.state == State::Halted(Cause::Room(ROOM_1)) {
        return switch_power(world, Ask::Restore(ROOM_1));
    }
    let client = world.protocol().clients()[0];
    (is_up(world, client) && !has_poison(world)).then(|| ask(client, &Ask::Poison(VERSION_A)))
}

fn questions(_: &Params) -> Vec<Prediction<Redundancy>> {
    vec![
        Question::<Redundancy>::new("masked")
            .asked_when(|_, step| crashed(step))
            .options(yes_or_no)
            .answer(|world, step| serves_again(world, step).then_some(WILL))
            .within(Micros::from_s(3))
            .otherwise(WILL_NOT),
        Question::<Redundancy>::new("survivors")
            .asked_when(|_, step| sent(step).any(|(_, message)| is_poison(message)))
            .options(|world| (0..=world.protocol().modules).map(|k| Text::same(k.to_string())).collect())
            .answer(|world, _| (!has_poison(world)).then(|| count(world, runs).into()))
            .within(Micros::from_s(5))
            .or_undecided(),
    ]
}

fn playground() -> Playground<Redundancy> {
    let rooms = Safeguard::new(
        (Text::new("In separate rooms", "分放不同机房"), &[]),
        (Text::new("All in one room", "同在一个机房"), given!["variant" = "same-room"]),
    );
    let scene = Text::new(
        "Three machines, called modules, do the same work. Any two are enough. Modules in the same room share its power.",
        "三台机器（模块）做同样的工作，任意两台正常即可。同一机房的模块共用电源。",
    );
    // A restart would revive a module that has no power, so only a running one is crashed.
    let crash = Do(|world| runs(world, M1).then(|| Input::node(M1, NodeFault::Crash)));
    let restart = Do(|_| Some(Input::node(M1, NodeFault::Restart)));
    Playground::new(rooms, Micros::from_ms(1_950), outcome, explain)
        .start(scene, &[WaitMs(1_000)])
        .suggest(Text::new("Crash M1 for a second", "让 M1 宕机一秒"), &[crash, WaitMs(1_000), restart, WaitMs(20)])
        .suggest(
            Text::new("Cut room 1's power", "让机房 1 断电"),
            &[Do(|world| Some(ask(world.protocol().front(), &Ask::Trip(ROOM_1)))), WaitMs(1_950)],
        )
}

fn outcome(played: &Played<Redundancy>, lang: Lang) -> Outcome {
    let (mut has_served, mut has_failed) = (false, false);
    for record in &played.records {
        match record.what {
            What::Noted { note: Note::Served(_), .. } => has_served = true,
            What::Noted { note: Note::Failed, .. } => has_failed = true,
            // The front end cannot note what is lost between it and a client.
            What::Lost { from, to, .. } => has_failed |= is_client(played.world, from) || is_client(played.world, to),
            _ => {}
        }
    }
    if !is_available(played.world) {
        Outcome::new(false, say!(lang, "outage: the service is down", "服务中断"))
    } else if has_failed {
        Outcome::new(false, say!(lang, "not every request was served", "有请求未能成功"))
    } else if has_served {
        Outcome::new(true, say!(lang, "the service is still available", "服务仍然可用"))
    } else {
        Outcome::neutral(say!(lang, "no request was served", "没有请求得到处理"))
    }
}

fn explain(played: &Played<Redundancy>, lang: Lang) -> Vec<Sentence> {
    let plant = played.world.protocol();
    // A job's number is its time of issue, so this request began after the fault.
    let served_after =
        |at: Micros| played.notes().find(|(_, _, note)| matches!(note, Note::Served(job) if Micros(*job) > at));
    let mut sentences = Vec::new();
    let crash = played.records.iter().find(|record| {
        matches!(&record.what, What::Input { input, .. } if matches!(**input, Input::Node(_, NodeFault::Crash)))
    });
    if let Some((record, ..)) = crash.and_then(|crash| served_after(crash.at)) {
        let words = say!(
            lang,
            "M1 fails alone. The other two still answer, so the extra machine prevents an outage.",
            "M1 单独失效，另外两个模块照常给出结果：多一台机器，避免了一次中断。"
        );
        sentences.push(Sentence::new(record, plant.front(), words));
    }
    let mut notes = played.notes();
    let Some((halt, module, _)) = notes.find(|(_, _, note)| matches!(note, Note::Halted(_))) else {
        return sentences;
    };
    let (cause, effect_event, effect) = match plant.module_ids().all(|id| plant.room(id) == ROOM_1) {
        true => (
            say!(
                lang,
                "All the modules share room 1, so one power cut stops them together.",
                "所有模块都在机房 1，一次断电就让它们同时停机。"
            ),
            notes.find(|(_, _, note)| **note == Note::Failed),
            say!(
                lang,
                "Requests fail. More machines do not help when they all fail for the same reason.",
                "请求失败。如果都因同一个原因失效，机器再多也没有用。"
            ),
        ),
        false => (
            say!(
                lang,
                "Only M{module} stands in room 1, so the power cut stops no other module.",
                "机房 1 里只有 M{module}，断电不会波及其他模块。"
            ),
            served_after(halt.at),
            say!(
                lang,
                "The other two have their own power, so requests are still served.",
                "另外两个模块各有电源，请求照常得到处理。"
            ),
        ),
    };
    sentences.push(Sentence::new(halt, module, cause));
    sentences.extend(effect_event.map(|(record, front, _)| Sentence::new(record, front, effect)));
    sentences
}
