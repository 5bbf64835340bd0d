//! Disks fill up, and the trend of their samples warns before they are full.

use super::{Card, S1, Script, at_users, known_alert, knows, pin_operator};
use crate::MonitoringLesson as This;
use crate::parts::{is_full, target, users};
use crate::protocol::{Alert, Ask, Message, Monitoring, Note};
use crate::view::trend;
use engine::i18n::Text;
use engine::sim::{Input, Micros, Record, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, find_in_notes, given, inputs, track};

pub const SCRIPT: Script =
    Script::new("disks", track!("Disks that fill up", "渐渐写满的磁盘", ["mode" = "disk"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("write", |world, _| {
        target(world, S1).and_then(|target| target.samples.last()).is_some_and(|sample| sample.used_ppm > 0)
    })
    .pins(|seen| {
        vec![
            seen.message(|it| it.to == S1 && matches!(it.payload, Message::Request { .. })),
            seen.message(|it| it.from == S1 && matches!(it.payload, Message::Sample { .. })),
            seen.once_card_reached(trend::present(seen.world)),
        ]
    }),
    Card::new("trend", |world, _| has_trend(world)).fast_forward().pins(|seen| {
        vec![seen.once_card_reached(trend::present(seen.world)), seen.once_card_reached(trend::crossing(seen.world))]
    }),
    Card::new("warned", |world, _| knows(world, Alert::FullSoon { node: S1 }))
        .fast_forward()
        .pins(|seen| vec![seen.once_card_reached(trend::crossing(seen.world)), pin_operator(seen), servers(seen)])
        .offer_replay(given!["warning" = "nearly"], known_alert),
    Card::new("full", |world, _| is_full(world, S1) && has_failed(world))
        .fast_forward()
        .pins(|seen| vec![servers(seen), at_users(seen, "answers"), pin_operator(seen)]),
    Card::new("cleaned", |world, _| !is_full(world, S1) && !has_failed(world)).act(clean_up).fast_forward().pins(
        |seen| vec![seen.carrying(|it| matches!(it, Message::CleanUp)), servers(seen), at_users(seen, "answers")],
    ),
];

fn servers(seen: &Seen<'_, Monitoring>) -> Option<Subject> {
    seen.once_card_reached(Subject::Nodes(seen.world.protocol().server_ids().collect()))
}

/// Whether the monitor has enough samples of S1 for a line.
fn has_trend(world: &World<Monitoring>) -> bool {
    let fills = target(world, S1).and_then(|target| world.protocol().fills(&target.samples));
    fills.is_some()
}

/// Whether the last request has failed.
fn has_failed(world: &World<Monitoring>) -> bool {
    let last = users(world).and_then(|users| users.log.last());
    last.is_some_and(|(_, ok)| !ok)
}

fn clean_up(world: &World<Monitoring>) -> Option<Input> {
    is_full(world, S1).then(|| ask(world.protocol().operator(), &Ask::CleanUp))
}

// The options of "when-full".
const FULL_IN_10_S: usize = 0;
const FULL_IN_30_S: usize = 1;
const FULL_LATER: usize = 2;

// The options of "next-warning".
const WARNS_SOON: usize = 0;
const WARNS_LATER: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Monitoring>> {
    vec![
        Question::<Monitoring>::new("when-full")
            .asked_when(|world, _| has_trend(world))
            .options(|_| {
                vec![
                    Text::new("within ten seconds", "十秒之内"),
                    Text::new("in ten to thirty seconds", "十到三十秒之后"),
                    Text::new("later, or never", "更晚，或者永远不会"),
                ]
            })
            .answer(when_full)
            .within(Micros::from_s(40))
            .otherwise(FULL_LATER),
        Question::<Monitoring>::new("next-warning")
            .asked_when(|world, records| {
                inputs(records).any(|input| *input == ask(world.protocol().operator(), &Ask::CleanUp))
            })
            .options(|_| {
                vec![Text::new("within ten seconds", "十秒之内"), Text::new("later, or never", "更晚，或者永远不会")]
            })
            .answer(|_, records| {
                find_in_notes(records, |_, note| {
                    matches!(note, Note::Fires { alert: Alert::FullSoon { .. } }).then_some(WARNS_SOON)
                })
            })
            .within(Micros::from_s(10))
            .otherwise(WARNS_LATER),
    ]
}

/// The option for when the disk of S1 is full. The question comes up when the run is five seconds old.
fn when_full(world: &World<Monitoring>, _: &[Record<Monitoring>]) -> Option<usize> {
    let option = match world.now() {
        soon if soon < Micros::from_s(15) => FULL_IN_10_S,
        some if some < Micros::from_s(35) => FULL_IN_30_S,
        _ => FULL_LATER,
    };
    is_full(world, S1).then_some(option)
}
