//! The twenty challenges, in five groups.

mod back_ends;
mod copies;
mod harms;
mod in_charge;
mod silence;
mod timing;

use super::progress::Progress;
use super::{Challenge, Words};

/// Each group's title and challenges, in order.
pub static GROUPS: [(Words, &[Challenge]); 5] = [
    (("Silence tells you nothing", "沉默说明不了什么"), &silence::CHALLENGES),
    (("Ordinary back ends", "普通的后端"), &back_ends::CHALLENGES),
    (("Copies disagree", "副本不一致"), &copies::CHALLENGES),
    (("The worst moment", "最糟的时机"), &timing::CHALLENGES),
    (("Who is in charge?", "谁说了算？"), &in_charge::CHALLENGES),
];

pub fn all() -> impl Iterator<Item = &'static Challenge> {
    GROUPS.iter().flat_map(|(_, challenges)| *challenges)
}

/// Its number in the list, from one.
pub fn number(challenge: &Challenge) -> usize {
    all().take_while(|other| *other != challenge).count() + 1
}

/// The first that is not solved.
pub fn unsolved(progress: &Progress) -> Option<&'static Challenge> {
    all().find(|challenge| progress.moves(&challenge.id()).is_none())
}
