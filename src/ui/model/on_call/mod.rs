//! *On call*: challenges in which the fault is hidden, and must be found from what the nodes saw.
//!
//! A [`Case`] is a system with the faults that it may have. One draw of it is a [`Night`](night::Night). The
//! [`Judge`](judge::Judge) plays every possible cause a few times, and compares these *rehearsals* with the evidence. It
//! is never told the true cause. A [`Shift`](shift::Shift) is a night as the learner plays it.

pub mod address;
pub mod card;
pub mod cases;
pub mod cause;
pub mod evidence;
pub mod inquiry;
pub mod judge;
pub mod listing;
pub mod map;
pub mod night;
pub mod recovery;
pub mod remedy;
pub mod replay;
pub mod reply;
pub mod run;
pub mod shift;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub mod users;

use super::challenge::Words;
use super::challenge::picture::Picture;
use cause::{Cause, Fault, Place};
use listing::Listed;
use remedy::Remedy;
use users::Good;

/// A node's name, such as `S1`.
pub type Name = &'static str;

/// What users got is counted in bars. So many are shown from before the fault.
const BARS_BEFORE: u64 = 2;
/// From the fault to the evidence, so that the evidence is the same whenever exactly the fault began.
const BARS_OF_ONSET: u64 = 1;
/// The evidence and the users' figure cover so many bars.
const WINDOW_BARS: u64 = 4;

#[derive(Copy, Clone)]
pub struct Case {
    pub listed: &'static Listed,
    /// As `key=value` with spaces between. It names the edition, so that a night never changes.
    pub settings: &'static str,
    /// Acts that are no fault, each with its time in milliseconds. `{0}` and `{1}` are numbers from 1 to 3 that vary with the seed.
    pub start: &'static [(u64, &'static str)],
    /// `None` if the lesson's clients make requests by themselves.
    pub traffic: Option<Traffic>,
    pub good: Good,
    pub onset_ms: u64,
    pub bar_ms: u64,
    /// Its nodes are those of the map. All can be asked, unless they are switched off.
    pub picture: Picture,
    /// The nodes that the learner is told are switched off.
    pub off: &'static str,
    /// The pairs that talk to each other, such as `S-C1`. Empty for all.
    pub links: &'static str,
    /// The places of a fault in a node.
    pub suspects: &'static str,
    /// The places of a fault in a link. Empty for all links.
    pub suspect_links: &'static str,
    /// What the learner can name.
    pub faults: &'static [Fault],
    /// The notes that a real node could have logged. Other notes may give the fault away.
    pub log: &'static [LogLine],
    /// Whether a node quotes the last answer that it gave to each peer, and got from it.
    pub has_quotes: bool,
    /// Whether its nodes are leaders and followers.
    pub has_roles: bool,
    pub remedies: &'static [Remedy],
    /// The most nodes that a learner asks on any night, if she follows the hints.
    pub looks_max: usize,
    pub system: Words,
    pub hint: Words,
    /// A cause is drawn only if one of these fits it.
    pub endings: &'static [Ending],
}

/// Requests that take turns.
#[derive(Copy, Clone)]
pub struct Traffic {
    pub period_ms: u64,
    pub requests: &'static [&'static str],
}

pub struct LogLine {
    /// How the names begin of the nodes that write it.
    pub nodes: &'static str,
    /// The note's name in exports.
    pub note: &'static str,
    pub words: Words,
}

/// What is said once a night is over.
pub struct Ending {
    pub fault: &'static str,
    /// How the name of the cause's first place begins.
    pub at: &'static str,
    /// Whether all of the cause's places were leaders when the fault began. `None` if that does not matter.
    pub of_leaders: Option<bool>,
    /// What happened. `{0}` and `{1}` are the cause's places.
    pub account: Words,
    pub moral: Words,
    pub prevention: Words,
    /// The lesson's story that teaches it.
    pub story: &'static str,
}

impl Case {
    /// The nodes that can be asked, in the order of their names.
    pub fn nodes(&self) -> Vec<Name> {
        let mut nodes =
            Vec::from_iter(self.picture.spots().into_iter().map(|(name, _)| name).filter(|name| !self.is_off(name)));
        nodes.sort_unstable();
        nodes
    }

    pub fn is_off(&self, node: &str) -> bool {
        self.off.split(' ').any(|it| it == node)
    }

    pub fn links(&self) -> Vec<(Name, Name)> {
        if self.links.is_empty() { pairs(&self.nodes()) } else { listed_pairs(self.links) }
    }

    pub fn suspects(&self) -> impl Iterator<Item = Name> + use<> {
        self.suspects.split(' ')
    }

    /// Every cause that the learner can name.
    pub fn causes(&self) -> Vec<Cause> {
        self.faults.iter().flat_map(|fault| self.causes_of(fault)).collect()
    }

    pub fn causes_of(&self, fault: &'static Fault) -> Vec<Cause> {
        let links = if self.suspect_links.is_empty() { self.links() } else { listed_pairs(self.suspect_links) };
        let between = |(first, second)| Cause { fault, first, second: Some(second) };
        match fault.place {
            Place::Node => self.suspects().map(|first| Cause { fault, first, second: None }).collect(),
            Place::TwoNodes => pairs(&Vec::from_iter(self.suspects())).into_iter().map(between).collect(),
            Place::Link => links.into_iter().map(between).collect(),
            Place::Direction => links.into_iter().flat_map(|(a, b)| [(a, b), (b, a)]).map(between).collect(),
        }
    }

    /// When the first bar begins.
    pub fn bars_from_ms(&self) -> u64 {
        self.onset_ms - BARS_BEFORE * self.bar_ms
    }

    pub fn window_ms(&self) -> u64 {
        WINDOW_BARS * self.bar_ms
    }

    pub fn alert_ms(&self) -> u64 {
        self.onset_ms + BARS_OF_ONSET * self.bar_ms + self.window_ms()
    }
}

fn pairs(nodes: &[Name]) -> Vec<(Name, Name)> {
    nodes.iter().enumerate().flat_map(|(index, a)| nodes[index + 1..].iter().map(|b| (*a, *b))).collect()
}

fn listed_pairs(list: &'static str) -> Vec<(Name, Name)> {
    list.split(' ').filter_map(|pair| pair.split_once('-')).collect()
}
