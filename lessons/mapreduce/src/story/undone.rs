//! The story of a crashed worker. Its finished map must be repeated, because the output was on its own disk. A finished
//! reduce need not be, because its file is in the store. The playground shows why a reduce writes a temporary file.
//!
//! The job has three maps and two reduces. In a card's pins, `seen` holds the world and the events since the previous
//! card.

use super::{Card, SECOND_REDUCE, Script, coordinator, run_message, second_file, start, workers};
use crate::MapReduceLesson as This;
use crate::job::{Step, W1, W2, W3, final_lines, has_ended, job, maps_done, worker, wrong_lines};
use crate::protocol::{COORDINATOR, MapReduce, Message, Note, STORE, Task, Variant};
use crate::words::{name, number};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, NodeFault, NodeId, World};
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{
    NO, Question, YES, crash, crashed, everybody_runs, given, is_down, no_or_yes, noted, on_note, phrases, track,
};

pub const SCRIPT: Script = Script::new(
    "undone",
    track!("Done, then undone", "做完了，又作废", ["story" = "undone", "workers" = 3, "backups" = "off"]),
    CARDS,
    questions,
)
.fallback_pin(coordinator)
.playground(playground);

const CARDS: &[Card] = &[
    Card::new("job", everybody_runs)
        .pins(|seen| vec![seen.node(COORDINATOR), seen.nodes(&workers(seen)), seen.node(STORE)]),
    Card::new("maps", |world, _| {
        world.protocol().worker_ids().take(3).all(|id| worker(world, id).is_some_and(|it| it.map.is_some()))
    })
    .act(start)
    .pins(|seen| vec![seen.facts(&workers(seen), "task"), seen.fact(W2, "detail")]),
    Card::new("mapped", |world, _| maps_done(world) == 3).fast_forward().pins(|seen| {
        let orders = seen.all_carrying(|it| matches!(it, Message::Run { task: Task::Reduce(_), .. }));
        vec![seen.facts(&workers(seen), "counts"), seen.fact(COORDINATOR, "maps"), orders]
    }),
    Card::new("crash", |world, step| {
        is_down(world, W1) && noted(step, |_, note| matches!(note, Note::Fetched(_))) && has_two_shares(world)
    })
    .act(|world| crash(world, W1))
    .pins(|seen| vec![seen.node(W1), seen.fact(W2, "detail")]),
    Card::new("undone", on_note!(Note::Undone(..)))
        .pins(|seen| vec![seen.node(W1), seen.fact(COORDINATOR, "maps"), run_message(seen, Task::Map(0))]),
    Card::new("refetched", |world, _| worker(world, W3).is_some_and(|it| it.reduce.is_some() && it.has_fetched_all()))
        .fast_forward()
        .pins(|seen| {
            let counts = seen.message(|it| it.to == W3 && matches!(it.payload, Message::Counts { .. }));
            vec![seen.facts(&[W2, W1], "counts"), counts, seen.fact(COORDINATOR, "words")]
        }),
    Card::new("files", |world, _| has_ended(world))
        .fast_forward()
        .pins(|seen| vec![seen.fact(STORE, "file-1"), seen.fact(STORE, "file-2"), seen.fact(COORDINATOR, "reduces")])
        .offer_replay(given!["variant" = "keeps-lost-output"], progress)
        .compare_outcomes_after(Micros::from_s(1)),
    Card::new("safe", |world, _| is_down(world, last_worker(world)))
        .act(|world| crash(world, last_worker(world)))
        .pins(|seen| vec![seen.node(last_worker(seen.world)), seen.fact(STORE, "file-2")]),
];

/// W3, or W2 if there are only two workers. The workers' ids start at 2.
fn last_worker(world: &World<MapReduce>) -> NodeId {
    W3.min(NodeId(world.protocol().workers + 1))
}

/// Whether W2's reduce has fetched the outputs of two maps, which is all that it can get while W1 is down.
fn has_two_shares(world: &World<MapReduce>) -> bool {
    worker(world, W2).is_some_and(|it| it.fetched.iter().flatten().count() >= 2)
}

fn progress(world: &World<MapReduce>, lang: Lang) -> String {
    match has_ended(world) {
        true => say!(lang, "the job has ended", "作业已经结束"),
        false => {
            say!(lang, "{} of 3 maps done, and the job waits", "3 个 Map 完成了 {} 个，作业仍在等待", maps_done(world))
        }
    }
}

fn questions(_: &Params) -> Vec<Prediction<MapReduce>> {
    vec![
        Question::<MapReduce>::new("falls")
            .asked_when(has_lost_map_output)
            .options(no_or_yes)
            .answer(|_, step| noted(step, |_, it| matches!(it, Note::Undone(..))).then_some(YES))
            .within(Micros::from_s(3))
            .otherwise(NO),
        Question::<MapReduce>::new("after")
            .asked_when(|world, step| has_ended(world) && crashed(step))
            .options(no_or_yes)
            .answer(|_, step| noted(step, |_, it| matches!(it, Note::Repeated(..))).then_some(YES))
            .within(Micros::from_s(3))
            .otherwise(NO),
    ]
}

fn has_lost_map_output(world: &World<MapReduce>, step: Step) -> bool {
    let is_lost = |map| job(world).and_then(|job| job.done_by(Task::Map(map))).is_some_and(|id| is_down(world, id));
    crashed(step) && !has_ended(world) && (0..3).any(is_lost)
}

/// A timeout, a map and a reduce take less than this together.
const REPEATED_MS: u64 = 3_800;
/// Time for W3 to finish its reduce after the pause.
const RESUMED_MS: u64 = 1_300;
/// Time from the start of the job until W3 has just begun its reduce.
const REDUCING_MS: u64 = 1_380;

fn playground() -> Playground<MapReduce> {
    let rename = Safeguard::new(
        (Text::new("A temporary file", "有临时文件"), &[]),
        (Text::new("No temporary file", "无临时文件"), given!["variant" = "direct-write"]),
    );
    let scene = Text::new(
        "The workers count words. W3 has just begun the task that adds up blue and green, for file 2. It can append to that file directly, or write a temporary file and rename it at the end.",
        "工作节点在统计单词。W3 刚开始汇总“蓝”和“绿”，结果要写进文件 2。它可以直接追加到这个文件，也可以先写临时文件，最后再重命名。",
    );
    let fixed = Do(|_| Some(Input::Link(LinkTo::All, LinkChange::Latency(Latency::Fixed(Micros::from_ms(50))))));
    Playground::new(rename, Micros::from_ms(RESUMED_MS), outcome, explain)
        .start(scene, &[WaitMs(10), fixed, Do(start), WaitMs(REDUCING_MS)])
        .suggest(
            Text::new("Pause W3", "暂停 W3"),
            &[Do(|_| Some(Input::node(W3, NodeFault::Pause))), WaitMs(REPEATED_MS)],
        )
        .suggest(Text::new("Resume W3", "让 W3 继续"), &[Do(super::twice::resume), WaitMs(RESUMED_MS)])
}

fn outcome(played: &Played<MapReduce>, lang: Lang) -> Outcome {
    let words = second_file(played.world, lang);
    match final_lines(played.world, SECOND_REDUCE) {
        Some(_) => Outcome::new(wrong_lines(played.world, SECOND_REDUCE).is_none(), words),
        None => Outcome::neutral(words),
    }
}

fn explain(played: &Played<MapReduce>, lang: Lang) -> Vec<Sentence> {
    let is_direct = played.world.protocol().variants.has(Variant::DirectWrite);
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let words = phrases! { lang, match note {
            Note::Repeated(task @ Task::Reduce(SECOND_REDUCE), to) => say(
                "W3 answers no pings, so the coordinator gives its task, {}, to W{}.",
                "W3 不回应探测，于是协调者把它的任务 {} 交给 W{}。", name(*task, lang), number(*to)),
            Note::Published(Task::Reduce(SECOND_REDUCE)) if is_direct => say(
                "One attempt has appended its two lines to file 2.",
                "一次尝试把自己的两行追加到了文件 2。"),
            Note::Published(Task::Reduce(SECOND_REDUCE)) => say(
                "One attempt has written its two lines, and renames its file to file 2.",
                "一次尝试写好了两行，把自己的文件重命名为文件 2。"),
            Note::Republished(Task::Reduce(SECOND_REDUCE)) if is_direct => say(
                "The other attempt appends the same two lines, so every count is there twice.",
                "另一次尝试又追加了同样的两行，每个计数都出现了两遍。"),
            Note::Republished(Task::Reduce(SECOND_REDUCE)) => say(
                "The other attempt renames its file too. That replaces file 2 by the same two lines.",
                "另一次尝试也重命名了自己的文件，文件 2 被同样的两行取代。"),
            _ => continue,
        } };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}
