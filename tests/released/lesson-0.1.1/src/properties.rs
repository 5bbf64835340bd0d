//! The claims: no number is taken twice.

use super::ReleasedLesson;
use super::setup::BROKEN;
use crate::protocol::{Note, Released};
use engine::checks::{Kind, Watch};
use engine::i18n::{Text, text};
use engine::sim::{Record, World};
use kit::session::{Breakage, Claims, Params};
use kit::{notes, remember};
use std::collections::BTreeSet;

impl Claims for ReleasedLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;

    fn properties(_: &Params) -> Vec<Watch<Released>> {
        vec![Watch::new(
            "once",
            Kind::Always,
            Text::new("Once", "只有一次"),
            Text::new("No number is taken twice.", "任何数字都不会被接收两次。"),
            remember(taken_twice),
        )]
    }
}

/// Remembers the numbers that were taken.
fn taken_twice(
    taken: &mut BTreeSet<u64>,
    _: &World<Released>,
    records: &[Record<Released>],
) -> Option<Text> {
    let again = |(_, note): (_, &Note)| match note {
        Note::Took(number) if !taken.insert(*number) => Some(*number),
        _ => None,
    };
    let number = notes(records).find_map(again)?;
    Some(text!("{number} was taken twice", "{number} 被接收了两次"))
}
