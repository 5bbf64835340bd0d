//! The twenty challenges, in five groups.

mod back_ends;
mod copies;
mod harms;
mod in_charge;
mod payment;
mod silence;
mod timing;

use super::progress::Progress;
use super::{Challenge, Words};

/// Each group's title and challenges, in order.
pub static GROUPS: [(Words, &[&Challenge]); 5] = [
    (
        ("Silence tells you nothing", "沉默说明不了什么"),
        &[&payment::CHARGED_TWICE, &silence::FAILED_BUT_CHARGED, &silence::FALSE_ALARM],
    ),
    (
        ("Ordinary back ends", "普通的后端"),
        &[&back_ends::LWW, &back_ends::OVERDRAW, &back_ends::CAPTURED, &back_ends::STORM],
    ),
    (
        ("Copies disagree", "副本不一致"),
        &[&copies::LOSE_ONE, &copies::STALE_READ, &copies::BREAK_MACHINE, &copies::BREAK_SILENCE],
    ),
    (("The worst moment", "最糟的时机"), &[&timing::BLOCK, &timing::SKIP, &timing::EARLY_DELETE, &timing::BREAK_TOKEN]),
    (
        ("Who is in charge?", "谁说了算？"),
        &[
            &in_charge::BREAK_ALONE,
            &in_charge::TWO_LEADERS,
            &in_charge::BREAK_LOG,
            &in_charge::BREAK_QUORUMS,
            &in_charge::BREAK_VOTE,
        ],
    ),
];

pub fn all() -> impl Iterator<Item = &'static Challenge> {
    GROUPS.iter().flat_map(|(_, challenges)| challenges.iter().copied())
}

/// Its number in the list, from one.
pub fn number(challenge: &Challenge) -> usize {
    all().take_while(|other| *other != challenge).count() + 1
}

/// The first that is not solved.
pub fn unsolved(progress: &Progress) -> Option<&'static Challenge> {
    all().find(|challenge| progress.moves(&challenge.id()).is_none())
}
