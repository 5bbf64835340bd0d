//! The property that the protocol guarantees: no number is taken twice.

use super::MyProtocolLesson;
use super::setup::BROKEN;
use crate::protocol::{MyProtocol, Note};
use engine::checks::{Kind, Watch};
use engine::i18n::{Text, text};
use engine::sim::{Micros, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Faulty, Params, Tolerance};
use kit::{notes, stateful_monitor};
use std::collections::BTreeSet;

impl Claims for MyProtocolLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    /// The main property, by its id, in at most 15 plain words. The page shows it under "Still true".
    const PROMISES: &'static [Promise] =
        &[Promise::new("once", "No number is taken twice.", "任何数字都不会被接收两次。")];

    fn properties(_: &Params) -> Vec<Watch<MyProtocol>> {
        vec![Watch::new(
            "once",
            Kind::Always,
            Text::new("Once", "只有一次"),
            Text::new("No number is taken twice.", "任何数字都不会被接收两次。"),
            stateful_monitor(taken_twice),
        )]
    }

    /// The faults that may last for ever. This protocol promises no progress, so it survives them all.
    fn tolerance(world: &World<MyProtocol>, pace: Micros) -> Option<Tolerance<MyProtocol>> {
        let all = Vec::from_iter(world.ids());
        Some(Tolerance::of([Faulty::among(&all, all.len()).down().cut(&all).slow(pace).slow_links(&all, pace)]))
    }
}

/// Reports a violation when a number is taken again. `taken` is kept from step to step.
fn taken_twice(taken: &mut BTreeSet<u64>, _: &World<MyProtocol>, records: &[Record<MyProtocol>]) -> Option<Text> {
    let again = |(_, note): (_, &Note)| match note {
        Note::Took(number) if !taken.insert(*number) => Some(*number),
        _ => None,
    };
    let number = notes(records).find_map(again)?;
    Some(text!("{number} was taken twice", "{number} 被接收了两次"))
}
