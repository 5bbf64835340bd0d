//! A worker that was counted as failed finishes after all, and the rename leaves one whole file.

use super::{Card, SECOND_REDUCE, Script, coordinator, is_chosen, rename, run_message, second_file, start};
use crate::MapReduceLesson as This;
use crate::job::{Step, W3, final_lines, has_ended, job, worker};
use crate::protocol::{COORDINATOR, MapReduce, Message, Note, STORE, Task};
use engine::i18n::Text;
use engine::sim::{Input, Micros, NodeFault, Power, World};
use kit::session::{Params, Prediction};
use kit::{Question, everybody_runs, given, on_note, track};

pub const SCRIPT: Script = Script::new(
    "twice",
    track!("Two finish", "两个都完成", ["story" = "twice", "workers" = 3, "backups" = "off"]),
    CARDS,
    questions,
)
.chosen_if(|params| is_chosen(params, kit::choice!("story" = "twice")))
.fallback_pin(coordinator);

const CARDS: &[Card] = &[
    Card::new("silence", everybody_runs).pins(|seen| vec![seen.node(COORDINATOR), seen.node(STORE)]),
    Card::new("writing", on_note!(Note::Wrote(Task::Reduce(SECOND_REDUCE), _))).act(start).fast_forward().pins(
        |seen| {
            vec![
                seen.fact(W3, "task"),
                seen.carrying(|it| matches!(it, Message::Write { reduce: SECOND_REDUCE, .. })),
                seen.fact(STORE, "file-2"),
            ]
        },
    ),
    Card::new("paused", on_note!(Note::Failed(W3)))
        .act(|world| (!is_paused(world)).then(|| Input::node(W3, NodeFault::Pause)))
        .fast_forward()
        .pins(|seen| vec![seen.node(W3), seen.fact(COORDINATOR, "maps")]),
    Card::new("second", on_note!(Note::Repeated(Task::Reduce(SECOND_REDUCE), _))).fast_forward().pins(|seen| {
        vec![seen.fact(COORDINATOR, "words"), run_message(seen, Task::Reduce(SECOND_REDUCE)), seen.fact(W3, "task")]
    }),
    Card::new("renamed", |world, _| has_ended(world))
        .fast_forward()
        .pins(|seen| vec![rename(seen), seen.fact(STORE, "file-2"), seen.fact(STORE, "temporary")]),
    Card::new("replaced", on_note!(Note::Republished(_)))
        .act(resume)
        .pins(|seen| vec![seen.node(W3), rename(seen), seen.fact(STORE, "file-2")])
        .offer_replay(given!["variant" = "direct-write"], second_file)
        .compare_outcomes_after(Micros::from_ms(100)),
];

fn is_paused(world: &World<MapReduce>) -> bool {
    world.slot(W3).is_some_and(|slot| matches!(slot.power, Power::Paused(_)))
}

pub fn resume(world: &World<MapReduce>) -> Option<Input> {
    is_paused(world).then(|| Input::node(W3, NodeFault::Resume))
}

const INPUT_WORDS: u32 = 8;

const COUNTS: &[Text] = &[
    Text::new("8", "8"),
    Text::new("more than 8", "大于 8"),
    Text::new("the job will not end within 8 s", "作业不会在 8 秒内结束"),
];
const COUNTED_ONCE: usize = 0;
const OVERCOUNTED: usize = 1;
const JOB_UNFINISHED: usize = 2;

const LINES: &[Text] = &[
    Text::new("two", "两行"),
    Text::new("another number", "其他行数"),
    Text::new("W3 will not finish within 3 s", "W3 不会在 3 秒内完成"),
];
const TWO_LINES: usize = 0;
const OTHER_LENGTH: usize = 1;
const W3_UNFINISHED: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<MapReduce>> {
    vec![
        Question::<MapReduce>::new("counter")
            .asked_when(on_note!(Note::Undone(..)))
            .options(|_| COUNTS.to_vec())
            .answer(|world, _| {
                let counted = job(world).filter(|_| has_ended(world))?.words;
                Some(if counted > INPUT_WORDS { OVERCOUNTED } else { COUNTED_ONCE })
            })
            .within(Micros::from_s(8))
            .otherwise(JOB_UNFINISHED),
        Question::<MapReduce>::new("lines")
            .asked_when(|world, _| has_ended(world) && !is_paused(world) && is_reducing(world))
            .options(|_| LINES.to_vec())
            .answer(line_count)
            .within(Micros::from_s(3))
            .otherwise(W3_UNFINISHED),
    ]
}

fn is_reducing(world: &World<MapReduce>) -> bool {
    worker(world, W3).is_some_and(|it| it.reduce.is_some())
}

fn line_count(world: &World<MapReduce>, _: Step) -> Option<usize> {
    (!is_reducing(world)).then(|| match final_lines(world, SECOND_REDUCE) {
        Some(lines) if lines.len() == 2 => TWO_LINES,
        _ => OTHER_LENGTH,
    })
}
