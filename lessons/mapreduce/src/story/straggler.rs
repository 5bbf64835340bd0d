//! One slow worker holds up the whole job, unless its tasks get backup attempts.

use super::{Card, SECOND_REDUCE, Script, coordinator, is_chosen, run_message, start};
use crate::MapReduceLesson as This;
use crate::job::{Step, W1, W2, W3, has_ended, job, maps_done};
use crate::protocol::{COORDINATOR, MapReduce, Message, Note, STORE, STRAGGLES, Task};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, World};
use kit::scene::decimal;
use kit::session::{Lesson, Params, Prediction};
use kit::{Question, everybody_runs, find_in_notes, given, on_note, track};

pub const SCRIPT: Script = Script::new(
    "straggler",
    track!("The straggler", "掉队者", ["story" = "straggler", "workers" = 3, "backups" = "on"]),
    CARDS,
    questions,
)
.chosen_if(|params| {
    is_chosen(params, kit::choice!("story" = "straggler")) && This::protocol(params).backup_after.is_some()
})
.fallback_pin(coordinator);

/// The map that the straggler W3 gets.
const SLOW_MAP: Task = Task::Map(2);

const CARDS: &[Card] = &[
    Card::new("slowest", everybody_runs).pins(|seen| vec![seen.fact(COORDINATOR, "maps"), seen.node(W3)]),
    Card::new("lags", |world, _| maps_done(world) >= 2)
        .act(slow_and_start)
        .fast_forward()
        .pins(|seen| vec![seen.facts(&[W1, W2], "outputs"), seen.fact(W3, "task"), seen.message(|it| it.from == W3)]),
    Card::new("backup", on_note!(Note::BackedUp(..)))
        .pins(|seen| vec![run_message(seen, SLOW_MAP), seen.fact(W3, "task")]),
    Card::new("wins", |world, _| maps_done(world) == 3).fast_forward().pins(|seen| {
        vec![
            seen.carrying(|it| matches!(it, Message::Done { .. })),
            seen.fact(COORDINATOR, "maps"),
            seen.fact(W3, "task"),
        ]
    }),
    Card::new("again", on_note!(Note::BackedUp(Task::Reduce(_), _)))
        .fast_forward()
        .pins(|seen| vec![seen.fact(W3, "detail"), run_message(seen, Task::Reduce(SECOND_REDUCE))]),
    Card::new("early", |world, _| has_ended(world))
        .fast_forward()
        .pins(|seen| vec![seen.fact(STORE, "file-2"), seen.node(W3)])
        .offer_replay(given!["backups" = "off"], duration)
        .compare_outcomes_after(Micros::from_s(16)),
];

fn slow_and_start(world: &World<MapReduce>) -> Option<Input> {
    match world.slot(W3)?.lie {
        STRAGGLES => start(world),
        _ => Some(Input::node(W3, NodeFault::Lie(STRAGGLES))),
    }
}

fn duration(world: &World<MapReduce>, lang: Lang) -> String {
    match job(world).and_then(|job| job.took) {
        Some(took) => say!(lang, "the job takes {} s", "作业用时 {} 秒", decimal(took.0 as f64 / 1e6, 1)),
        None => say!(lang, "the job has not ended", "作业还没有结束"),
    }
}

const DURATIONS: &[Text] = &[
    Text::new("less than 3 s", "不到 3 秒"),
    Text::new("3 to 10 s", "3 到 10 秒"),
    Text::new("more than 10 s, if it ends at all", "超过 10 秒，或者不会结束"),
];
const UNDER_3_S: usize = 0;
const UP_TO_10_S: usize = 1;
const LONGER: usize = 2;

const WINNERS: &[Text] = &[
    Text::new("W3", "W3"),
    Text::new("another worker", "另一个工作节点"),
    Text::new("none within 15 s", "15 秒内都不会"),
];
const STRAGGLER_WINS: usize = 0;
const OTHER_WINS: usize = 1;
const NO_WINNER: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<MapReduce>> {
    vec![
        Question::<MapReduce>::new("winner")
            .asked_when(on_note!(Note::BackedUp(SLOW_MAP, _)))
            .options(|_| WINNERS.to_vec())
            .answer(winner)
            .within(Micros::from_s(15))
            .otherwise(NO_WINNER),
        Question::<MapReduce>::new("duration")
            .asked_when(|world, _| maps_done(world) == 3)
            .options(|_| DURATIONS.to_vec())
            .answer(duration_option)
            .within(Micros::from_s(10))
            .otherwise(LONGER),
    ]
}

fn winner(_: &World<MapReduce>, step: Step) -> Option<usize> {
    find_in_notes(step, |_, note| match note {
        Note::Accepted(SLOW_MAP, by) => Some(if *by == W3 { STRAGGLER_WINS } else { OTHER_WINS }),
        _ => None,
    })
}

fn duration_option(world: &World<MapReduce>, _: Step) -> Option<usize> {
    let took = job(world)?.took?;
    Some(if took < Micros::from_s(3) {
        UNDER_3_S
    } else if took <= Micros::from_s(10) {
        UP_TO_10_S
    } else {
        LONGER
    })
}
