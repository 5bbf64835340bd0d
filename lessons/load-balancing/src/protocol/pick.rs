//! The policies: each chooses one of several candidates.

use super::Variant;
use core::cmp::Ordering;
use engine::protocols::variants::Variants;
use engine::sim::Random;
use serde::{Deserialize, Serialize};

/// The largest weight of a candidate, in hundredths.
pub const WEIGHT_MAX: u32 = 1_000;

/// A rule for choosing a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Policy {
    /// Smooth weighted round robin.
    RoundRobin,
    /// A random server, in proportion to the weights.
    Random,
    /// The less loaded of two random servers.
    TwoChoices,
    /// The least loaded server.
    Least,
}

/// A server as a policy sees it.
#[derive(Clone, Copy, Debug)]
pub struct Candidate {
    /// Its weight in hundredths, from 1 to [`WEIGHT_MAX`].
    pub weight: u32,
    /// Its number of requests.
    pub load: u32,
    /// Its credit in round robin.
    pub credit: i64,
}

impl Candidate {
    /// Compares (load + 1) / weight without dividing.
    fn compare(&self, other: &Self) -> Ordering {
        ((self.load + 1) * other.weight).cmp(&((other.load + 1) * self.weight))
    }
}

impl Policy {
    /// Every policy.
    pub const ALL: [Self; 4] = [Self::RoundRobin, Self::Random, Self::TwoChoices, Self::Least];

    /// Returns the position of the chosen candidate, or `None` if there are no candidates.
    pub fn pick(self, pool: &mut [Candidate], variants: Variants<Variant>, random: &mut Random) -> Option<usize> {
        match self {
            _ if pool.is_empty() => None,
            Self::RoundRobin => Some(round_robin(pool, &[], variants)),
            Self::Random => Some(by_weight(pool, random)),
            Self::TwoChoices => Some(two_choices(pool, random)),
            Self::Least if pool.len() == 1 && variants.has(Variant::Shortcut) => Some(0),
            Self::Least => least(pool, random),
        }
    }
}

/// Every candidate earns its weight in credit. The richest is chosen and pays the sum of all weights (nginx).
///
/// Credit that was `saved` among earlier candidates adds to a candidate's wealth, but only one with positive credit
/// can be chosen. So savings decide the order within a round, and every round is still exact.
pub(super) fn round_robin(pool: &mut [Candidate], saved: &[i64], variants: Variants<Variant>) -> usize {
    let offset = i64::from(variants.has(Variant::Offset));
    let (mut sum, mut best, mut most) = (0, 0, i64::MIN);
    for (index, candidate) in pool.iter_mut().enumerate() {
        let earned = if variants.has(Variant::EqualCredit) { 1 } else { i64::from(candidate.weight) };
        candidate.credit += earned;
        sum += earned;
        let wealth = candidate.credit + saved.get(index).unwrap_or(&0) + offset;
        if candidate.credit > 0 && wealth > most {
            (best, most) = (index, wealth);
        }
    }
    if !variants.has(Variant::KeepsCredit) {
        pool[best].credit -= sum;
    }
    if variants.has(Variant::ZeroesCredit) {
        pool[best].credit = 0;
    }
    best
}

fn any(count: usize, random: &mut Random) -> usize {
    random.below(count as u64) as usize
}

/// Draws candidates until one is accepted. The cost does not depend on the size of the pool.
fn by_weight(pool: &[Candidate], random: &mut Random) -> usize {
    loop {
        let index = any(pool.len(), random);
        if random.chance_ppm(pool[index].weight * (1_000_000 / WEIGHT_MAX)) {
            return index;
        }
    }
}

/// Compares two distinct random candidates (Mitzenmacher 2000). Their random order breaks a tie.
fn two_choices(pool: &[Candidate], random: &mut Random) -> usize {
    let first = any(pool.len(), random);
    let second = (first + 1 + any(pool.len() - 1, random)) % pool.len();
    if pool[second].compare(&pool[first]).is_lt() { second } else { first }
}

/// Compares all candidates, and breaks a tie at random.
fn least(pool: &[Candidate], random: &mut Random) -> Option<usize> {
    let best = pool.iter().min_by(|a, b| a.compare(b))?;
    let mut tied = (0..pool.len()).filter(|index| pool[*index].compare(best).is_eq());
    tied.nth(any(tied.clone().count(), random))
}
