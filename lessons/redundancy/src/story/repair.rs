//! Modules wear out and are repaired, and the service stops when the workshop falls behind.

use super::{
    Card, NO_MODULE, Script, WILL, WILL_NOT, fire, front_fact, halted, module_option, modules, once_reached, outage,
    running, serves_again, victim, yes_or_no,
};
use crate::RedundancyLesson as This;
use crate::parts::{Plant, Step, stopped};
use crate::protocol::{Cause, Message, Node, Note, Redundancy, Timer};
use engine::sim::{Input, Micros};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, find_in_notes, on_note, track};

pub const SCRIPT: Script =
    Script::new("repair", track!("Failure and repair", "失效与维修", ["mode" = "repair"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("fresh", on_note!(Note::Served(_))).fast_forward().pins(|seen| {
        vec![Some(Subject::fact(seen.world.protocol().front(), "rule")), Some(module_facts(seen, "life"))]
    }),
    Card::new("wear", |world, _| queued(world) > 0)
        .act(|world| wear_out(world).filter(|_| stopped(world) == 0))
        .fast_forward()
        .pins(|seen| vec![halted(seen), seen.carrying(|it| *it == Message::Call), shop_fact(seen, "crew")]),
    Card::new("mended", on_note!(Note::Back)).fast_forward().pins(|seen| {
        vec![
            seen.carrying(|it| matches!(it, Message::Restore(_))),
            shop_fact(seen, "time"),
            seen.once_card_reached(module_facts(seen, "share")),
        ]
    }),
    Card::new("queue", |world, _| is_backlog(world))
        .act(wear_out)
        .fast_forward()
        .pins(|seen| vec![once_reached(seen, outage(seen)), shop_fact(seen, "crew"), shop_fact(seen, "queue")]),
    Card::new("long-run", serves_again)
        .fast_forward()
        .pins(|seen| vec![running(seen), front_fact(seen, "figure"), seen.node(seen.world.protocol().front())]),
];

fn module_facts(seen: &Seen<'_, Redundancy>, name: &'static str) -> Subject {
    Subject::Facts(seen.world.protocol().module_ids().collect(), name)
}

fn shop_fact(seen: &Seen<'_, Redundancy>, name: &'static str) -> Option<Subject> {
    seen.fact(seen.world.protocol().workshop(), name)
}

fn queued(world: &Plant) -> usize {
    match world.node(world.protocol().workshop()) {
        Some(Node::Workshop(queue)) => queue.len(),
        _ => 0,
    }
}

/// Whether the workshop holds more modules than the service can spare.
fn is_backlog(world: &Plant) -> bool {
    queued(world) > (world.protocol().modules - world.protocol().needed).into()
}

fn wear_out(world: &Plant) -> Option<Input> {
    fire(world, victim(world)?, Timer::Wear)
}

fn questions(_: &Params) -> Vec<Prediction<Redundancy>> {
    vec![
        Question::<Redundancy>::new("race")
            .asked_when(on_note!(Note::Halted(Cause::Worn)))
            .options(yes_or_no)
            .answer(repaired_before_next_failure)
            .within(Micros::from_s(300))
            .or_undecided(),
        Question::<Redundancy>::new("first-back")
            .asked_when(|world, _| is_backlog(world))
            .options(modules)
            .answer(|world, step| module_option(world, step, Note::Back))
            .within(Micros::from_s(300))
            .otherwise(NO_MODULE),
    ]
}

fn repaired_before_next_failure(_: &Plant, step: &Step) -> Option<usize> {
    find_in_notes(step, |_, note| match note {
        Note::Back => Some(WILL),
        Note::Halted(_) => Some(WILL_NOT),
        _ => None,
    })
}
