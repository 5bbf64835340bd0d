//! A spare takes over when the heartbeats stop, and a drill finds out whether it can.

use super::{
    Card, NO_MODULE, PROPAGATION_TIME, Script, availability, failure, fire, front_fact, halted, has_failed,
    module_option, modules, modules_where, once_reached, outage, results, serves_again,
};
use crate::RedundancyLesson as This;
use crate::chart::OUTAGE;
use crate::parts::{M1, M2, Plant, Step, count, front, front_time, is_active, lie, runs};
use crate::protocol::{Cause, HOLLOW, Message, Note, Redundancy, Timer};
use crate::setup::ACTIVE_ROLE;
use engine::i18n::Text;
use engine::sim::{Input, LossReason, MessageFault, Micros, NodeFault, NodeId, What};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, crashed, everybody_runs, given, on_note, restart_somebody, track};

pub const SCRIPT: Script =
    Script::new("spare", track!("A spare takes over", "备机接管", ["mode" = "standby"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("active", |world, _| front(world).is_some_and(|front| front.active.is_some())).pins(|seen| {
        let all = Subject::Nodes(seen.world.protocol().module_ids().collect());
        vec![active(seen).and(Some(all)), heartbeat(seen), front_fact(seen, "rule")]
    }),
    Card::new("listen", on_note!(Note::Served(_))).pins(|seen| {
        vec![results(seen), spare_facts(seen, "timer"), modules_where(seen, is_spare).and_then(|ids| seen.nodes(&ids))]
    }),
    Card::new("lost", |_, step| is_dropped(step))
        .act(drop_heartbeat)
        .waits_for_message()
        .fast_forward()
        .pins(|seen| vec![seen.message(|it| it.lost), seen.node(M2)]),
    Card::new("crash", |world, _| count(world, is_active) == 0)
        .act(crash_active)
        .fast_forward()
        .pins(|seen| vec![outage(seen), spare_facts(seen, "timer"), spare_facts(seen, "priority")]),
    Card::new("takeover", serves_again)
        .fast_forward()
        .pins(|seen| vec![active(seen), heartbeat(seen), seen.chart(OUTAGE)])
        .offer_replay(given!["variant" = "never-promotes"], availability)
        .compare_outcomes_after(PROPAGATION_TIME),
    Card::new("return", everybody_runs)
        .act(restart_somebody::<This>)
        .fast_forward()
        .pins(|seen| vec![seen.node(M1), seen.fact(M1, "priority"), once_reached(seen, active(seen))]),
    Card::new("drill", on_note!(Note::Passed(_))).act(drill).fast_forward().pins(|seen| {
        vec![
            drill_order(seen),
            seen.noted(|note| *note == Note::TookOver).map(Subject::node),
            once_reached(seen, seen.message(|it| it.arrived && matches!(it.payload, Message::Result(_)))),
        ]
    }),
    Card::new("hollow", on_note!(Note::Halted(Cause::Broken)))
        .act(drill_hollow)
        .fast_forward()
        .pins(|seen| vec![drill_order(seen), failure(seen), halted(seen)]),
];

fn active(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    modules_where(seen, is_active).map(Subject::Nodes)
}

fn is_spare(world: &Plant, id: NodeId) -> bool {
    runs(world, id) && !is_active(world, id)
}

fn spare_facts(seen: &Seen<'_, Redundancy>, name: &'static str) -> Option<Subject> {
    seen.facts(&modules_where(seen, is_spare)?, name)
}

fn heartbeat(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    seen.message(|it| {
        let is_beat = matches!(it.payload, Message::Advertisement { .. });
        is_beat && !it.lost && is_active(seen.world, it.from) && it.to == seen.world.protocol().front()
    })
}

fn drill_order(seen: &Seen<'_, Redundancy>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Drill(..)))
}

fn is_dropped(step: &Step) -> bool {
    step.iter().any(|record| matches!(record.what, What::Lost { reason: LossReason::Dropped, .. }))
}

fn drop_heartbeat(world: &Plant) -> Option<Input> {
    let mut flights = world.in_flight().iter();
    let (id, _) =
        flights.find(|(_, flight)| flight.to == M2 && matches!(*flight.payload, Message::Advertisement { .. }))?;
    Some(Input::Message(*id, MessageFault::Drop))
}

/// Waits until every spare has heard a recent heartbeat, so that priority alone decides the takeover.
fn crash_active(world: &Plant) -> Option<Input> {
    let mut timers = world.slots().iter().filter_map(|slot| slot.timers.get(&Timer::MasterDown));
    let all_heard_recently = timers.all(|armed| (world.now() - armed.armed_at).0 < world.protocol().interval.0 * 3 / 4);
    all_heard_recently.then_some(Input::node(world.player(ACTIVE_ROLE)?, NodeFault::Crash))
}

fn drill(world: &Plant) -> Option<Input> {
    let front = front(world)?;
    fire(world, world.protocol().front(), Timer::Drill).filter(|_| front.drill.is_none() && front.active.is_some())
}

/// Gives the next spare a hidden defect, and then starts its drill.
fn drill_hollow(world: &Plant) -> Option<Input> {
    let spare = world.protocol().next_spare(front(world)?)?;
    if count(world, |world, id| lie(world, id) == HOLLOW) == 0 {
        return Some(Input::node(spare, NodeFault::Lie(HOLLOW)));
    }
    drill(world).filter(|_| lie(world, spare) == HOLLOW)
}

fn questions(_: &Params) -> Vec<Prediction<Redundancy>> {
    vec![
        Question::<Redundancy>::new("when")
            .asked_when(|world, step| crashed(step) && count(world, is_active) == 0)
            .options(delay_options)
            .answer(delay_answer)
            .within(Micros::from_s(45))
            .otherwise(LONGER_OR_NEVER),
        Question::<Redundancy>::new("who")
            .asked_when(|world, _| has_failed(world) && count(world, is_active) == 0)
            .options(modules)
            .answer(|world, step| module_option(world, step, Note::TookOver))
            .within(Micros::from_s(80))
            .otherwise(NO_MODULE),
    ]
}

// The options of `delay_options`.
const UNDER_THREE: usize = 0;
const THREE_TO_FOUR: usize = 1;
const LONGER_OR_NEVER: usize = 2;

fn delay_options(_: &Plant) -> Vec<Text> {
    vec![
        Text::new("less than three intervals", "不到三个间隔"),
        Text::new("three to four intervals", "三到四个间隔"),
        Text::new("longer, or never", "更久，或者永不接管"),
    ]
}

fn delay_answer(world: &Plant, step: &Step) -> Option<usize> {
    module_option(world, step, Note::TookOver)?;
    let intervals = (front_time(world) - front(world)?.heard_at).0 / world.protocol().interval.0;
    Some(match intervals {
        0..=2 => UNDER_THREE,
        3 => THREE_TO_FOUR,
        _ => LONGER_OR_NEVER,
    })
}
