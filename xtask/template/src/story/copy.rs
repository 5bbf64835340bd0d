//! A message comes twice, and the receiver takes its number once.

use super::{Card, Script};
use crate::MyProtocolLesson as This;
use crate::protocol::{MyProtocol, Next, Note, RECEIVER, SENDER};
use crate::tasks::passes_over;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, MessageFault, Micros, NodeFault, Record, World};
use kit::session::playground::Move::{Catch, Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{Question, ask, crashed, everybody_runs, given, noted, restart_somebody, restarted, track};
use std::collections::BTreeSet;

/// The story's name in addresses, its title, and the settings that choose it. An only story needs no settings.
pub const SCRIPT: Script =
    Script::new("my-protocol", track!("A message comes twice", "消息到达两次", []), CARDS, questions)
        .playground(playground);

/// Each card has an id, and the condition on which it is reached. Its words are in the prose under `story.<id>`.
const CARDS: &[Card] = &[
    // A pin is what a numbered sentence points at: one for each, in order.
    Card::new("boot", everybody_runs).pins(|seen| vec![seen.node(SENDER), seen.node(RECEIVER)]),
    // An act is what the story does to reach the card.
    Card::new("told", |world, _| on_its_way(world) >= 1)
        .act(|_| Some(ask(SENDER, &Next)))
        .pins(|seen| vec![seen.fact(SENDER, "number"), seen.message(|_| true)]),
    // `waits_for_message` marks an act that needs a message in flight.
    Card::new("copied", |world, _| on_its_way(world) >= 2)
        .act(copy_or_tell)
        .waits_for_message()
        .pins(|seen| vec![seen.message(|_| true)]),
    Card::new("taken", takes).pins(|seen| vec![seen.message(|_| true), seen.fact(RECEIVER, "number")]),
    // A replay repeats the acts with other settings. Its words are under `without.<id>`.
    Card::new("passed-over", |_, records| passes_over(records))
        .pins(|seen| vec![seen.message(|_| true), seen.fact(RECEIVER, "number")])
        .offer_replay(given!["variant" = "takes-all"], messages_taken),
    Card::new("crashed", |_, records| crashed(records))
        .act(crash_receiver)
        .pins(|seen| vec![seen.node(RECEIVER), seen.fact(RECEIVER, "number")]),
    Card::new("remembered", restarted)
        .act(restart_somebody::<This>)
        .pins(|seen| vec![seen.node(RECEIVER), seen.fact(RECEIVER, "number")]),
];

/// How many messages travel.
fn on_its_way(world: &World<MyProtocol>) -> usize {
    world.in_flight().len()
}

/// Duplicates the message that travels; without one, another number is told first.
fn copy_or_tell(world: &World<MyProtocol>) -> Option<Input> {
    copy(world).or_else(|| Some(ask(SENDER, &Next)))
}

fn crash_receiver(_: &World<MyProtocol>) -> Option<Input> {
    Some(Input::node(RECEIVER, NodeFault::Crash))
}

fn takes(_: &World<MyProtocol>, records: &[Record<MyProtocol>]) -> bool {
    noted(records, |_, note| matches!(note, Note::Took(_)))
}

/// How a run of the replay ended.
fn messages_taken(world: &World<MyProtocol>, lang: Lang) -> String {
    let taken = world.slot(RECEIVER).map_or(0, |slot| slot.disk.taken);
    say!(lang, "messages taken: {taken}", "已接收 {taken} 条消息")
}

/// What the learner is asked to predict. The text of each question is in the prose under `predict.<id>`.
fn questions(_: &Params) -> Vec<Prediction<MyProtocol>> {
    vec![
        Question::<MyProtocol>::new("taken")
            .asked_when(|world, _| on_its_way(world) >= 1)
            .options(yes_or_no)
            .answer(|world, records| takes(world, records).then_some(TAKEN))
            .within(Micros::from_s(10))
            .otherwise(NOT_TAKEN),
        Question::<MyProtocol>::new("copy")
            .asked_when(|world, _| on_its_way(world) >= 2)
            .options(yes_or_no)
            .answer(|world, records| {
                let takes_the_last = takes(world, records) && on_its_way(world) == 0;
                if passes_over(records) { Some(NOT_TAKEN) } else { takes_the_last.then_some(TAKEN) }
            })
            .within(Micros::from_s(10))
            .or_undecided(),
    ]
}

// The indexes of the options.
const TAKEN: usize = 0;
const NOT_TAKEN: usize = 1;

fn yes_or_no(_: &World<MyProtocol>) -> Vec<Text> {
    vec![Text::new("yes", "会"), Text::new("no", "不会")]
}

/// A message takes at most 150 ms, and its copy 50 ms more.
const ARRIVED_MS: u64 = 250;

/// The playground under the tab *Play*: a message comes twice, with the receiver's check or without it.
///
/// The tests record what it says after each order of presses in `playground.txt`. After a change, run them with
/// `NETSPLIT_WRITE=1`, and read that file as a student would.
fn playground() -> Playground<MyProtocol> {
    // The switch replays the learner's acts with the other side's settings.
    let check = Safeguard::new(
        (Text::new("With the check", "有数字检查"), &[]),
        (Text::new("Without the check", "无数字检查"), given!["variant" = "takes-all"]),
    );
    // The scene says what the safeguard is, and is true on both sides.
    let scene = Text::new(
        "A tells B rising numbers. B can check that a number is higher than any that it took.",
        "A 向 B 发送递增的数字。B 可以检查一个数字是否大于已接收的所有数字。",
    );
    let tell = Do(|_| Some(ask(SENDER, &Next)));
    // The run stands still between presses, so a press waits for what it causes.
    Playground::new(check, Micros::from_ms(ARRIVED_MS), outcome, explain)
        .start(scene, &[WaitMs(100)])
        .suggest(Text::new("Duplicate the next message", "复制下一条消息"), &[Catch(copy)])
        .suggest(Text::new("Tell a number", "发送一个数字"), &[tell, WaitMs(ARRIVED_MS)])
}

/// `Catch` asks again and again, until there is a message to copy.
fn copy(world: &World<MyProtocol>) -> Option<Input> {
    let id = world.in_flight().keys().next()?;
    Some(Input::Message(*id, MessageFault::Duplicate))
}

/// A few words for one side of the switch. They must be true after any acts, such as a crash of B.
fn outcome(played: &Played<MyProtocol>, lang: Lang) -> Outcome {
    let mut taken = BTreeSet::new();
    for (_, _, note) in played.notes() {
        if let Note::Took(number) = note
            && !taken.insert(number)
        {
            let words = say!(lang, "number {number} taken again", "数字 {number} 被重复接收");
            return Outcome::new(false, words);
        }
    }
    match taken.is_empty() {
        true => Outcome::neutral(say!(lang, "nothing taken", "没有接收数字")),
        false => Outcome::new(true, say!(lang, "no number taken twice", "没有重复接收")),
    }
}

/// At most three sentences that say why. Only suggested acts are explained, each done once, so one number is told.
fn explain(played: &Played<MyProtocol>, lang: Lang) -> Vec<Sentence> {
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let words = match note {
            Note::Took(number) if sentences.is_empty() => say!(
                lang,
                "B takes number {number}, and stores it as its highest.",
                "B 接收数字 {number}，并把它记为最大数字。"
            ),
            Note::Took(number) => say!(
                lang,
                "The copy arrives. Without the check it looks new, so B takes {number} again.",
                "副本到达。不做检查，它就像一条新消息，于是 B 再次接收 {number}。"
            ),
            Note::PassedOver(number) => say!(
                lang,
                "The copy arrives. Its {number} is not above B's highest, so B passes over it.",
                "副本到达。{number} 不大于已记下的最大数字，于是 B 忽略它。"
            ),
            Note::NotTheSender => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}
