//! The challenges, in four groups.

mod back_ends;
mod backup;
mod banks;
mod cache;
mod copies;
mod election;
mod figure_8;
mod in_charge;
mod lock;
mod paxos;
mod payment;
mod silence;
mod timing;
mod voter;

use super::progress::Progress;
use super::{Challenge, Cure, Words};

/// Each group's title and challenges, in order.
/// The mean of the moves in each challenge's longest round rises from group to group.
pub static GROUPS: [(Words, &[&Challenge]); 4] = [
    (
        ("Ordinary back ends", "普通的后端"),
        &[
            &payment::CHARGED_TWICE,
            &silence::FAILED_BUT_CHARGED,
            &timing::SKIP,
            &back_ends::CAPTURED,
            &back_ends::OVERDRAW,
            &silence::FALSE_ALARM,
            &back_ends::STORM,
        ],
    ),
    (
        ("Copies disagree", "副本不一致"),
        &[&copies::BREAK_MACHINE, &back_ends::LWW, &backup::LOSE_ONE, &copies::STALE_READ],
    ),
    (
        ("The worst moment", "最糟的时机"),
        &[&banks::BLOCK, &voter::BREAK_SILENCE, &cache::EARLY_DELETE, &lock::BREAK_TOKEN],
    ),
    (
        ("Who is in charge?", "谁说了算？"),
        &[
            &in_charge::BREAK_ALONE,
            &in_charge::TWO_LEADERS,
            &in_charge::BREAK_VOTE,
            &paxos::BREAK_QUORUMS,
            &election::BREAK_LOG,
            &figure_8::FIGURE_8,
        ],
    ),
];

pub static CURES: [Cure; 1] = [Cure {
    challenge: &banks::BLOCK,
    words: ("Try the same crash with three servers as the coordinator", "由三台服务器担任协调者，再试同样的崩溃"),
    address: "#/lesson/shards?story=transfer&play=1",
}];

pub fn all() -> impl Iterator<Item = &'static Challenge> {
    GROUPS.iter().flat_map(|(_, challenges)| challenges.iter().copied())
}

/// Its number in the list, from one.
pub fn number(challenge: &Challenge) -> usize {
    all().take_while(|other| *other != challenge).count() + 1
}

/// The first that is not solved. A win on the home page leaves the first one's patches to be seen.
pub fn unsolved(progress: &Progress) -> Option<&'static Challenge> {
    all().find(|challenge| progress.is_repair_due() || !challenge.is_solved(progress))
}

/// A lesson's first challenge that is not solved, or else its first.
pub fn of_lesson(lesson: &str, progress: &Progress) -> Option<&'static Challenge> {
    let own = || all().filter(|challenge| challenge.lesson == lesson);
    own().find(|challenge| !challenge.is_solved(progress)).or_else(|| own().next())
}
