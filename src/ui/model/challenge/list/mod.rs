//! The twenty challenges, in five groups.

mod back_ends;
mod backup;
mod banks;
mod cache;
mod copies;
mod election;
mod harms;
mod in_charge;
mod lock;
mod paxos;
mod payment;
mod silence;
mod timing;
mod voter;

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
        &[&backup::LOSE_ONE, &copies::STALE_READ, &copies::BREAK_MACHINE, &voter::BREAK_SILENCE],
    ),
    (("The worst moment", "最糟的时机"), &[&banks::BLOCK, &timing::SKIP, &cache::EARLY_DELETE, &lock::BREAK_TOKEN]),
    (
        ("Who is in charge?", "谁说了算？"),
        &[
            &in_charge::BREAK_ALONE,
            &in_charge::TWO_LEADERS,
            &election::BREAK_LOG,
            &paxos::BREAK_QUORUMS,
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
