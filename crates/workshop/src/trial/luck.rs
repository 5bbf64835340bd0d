//! Estimates how many random bits a program's ids have, by sampling its ids under many seeds.
//!
//! Some runs make random numbers repeat, to expose ids that are unique only by luck. A program whose ids have about 64
//! random bits is exempt from those runs, since a real collision is too unlikely.

use super::{Plan, follow};
use crate::protocol::{Message, Workshop};
use engine::sim::What;
use std::collections::BTreeSet;

/// Enough samples to see most of the 64 characters that one position of an id may take.
const SAMPLES: i32 = 128;
/// Two pairs of seeds whose first draws are equal: two numbers of up to 20 bits, and eight of up to 5. An id with no
/// more randomness than that collides within a pair, even if hashing makes it look more random.
const ALIKE_SEEDS: [i32; 4] = [603_693_180, 269_293_757, 419_415_431, 1_046_963_204];
/// 2^64 possible ids, less a margin for the error of the estimate.
const POSSIBLE_IDS_MIN: u64 = 1 << 60;

/// Whether a server's first id, or its first after a restart, has so many random bits that no two will be the same.
pub fn suffices(workshop: &Workshop) -> bool {
    let mut ids = [Vec::new(), Vec::new()];
    for seed in (0..SAMPLES).chain(ALIKE_SEEDS) {
        let workshop = Workshop { fixed_seed: Some(seed), ..workshop.clone() };
        let mut before_and_after_restart = ids.iter_mut();
        follow(&workshop, 0, Plan::two_lives(workshop.assignment), |step| {
            for record in step.records {
                if let What::Sent { payload, .. } = &record.what
                    && let Message::Answer(_, id) = &**payload
                    && let Some(ids) = before_and_after_restart.next()
                {
                    ids.push(id.clone());
                }
            }
        });
    }
    ids.iter().any(|ids| possible_ids(ids) >= POSSIBLE_IDS_MIN)
}

/// Estimates the number of possible ids: the product, over all positions, of the number of characters seen there. Zero
/// if two samples are equal. Positions count from the end of each word, so a longer number shifts no others.
fn possible_ids(ids: &[String]) -> u64 {
    if BTreeSet::from_iter(ids).len() < ids.len() {
        return 0;
    }
    let mut seen = BTreeSet::new();
    for id in ids {
        let words = id.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
        for (word, letters) in words.enumerate() {
            seen.extend(letters.chars().rev().enumerate().map(|(position, letter)| ((word, position), letter)));
        }
    }
    let seen = Vec::from_iter(seen);
    let positions = seen.chunk_by(|one, other| one.0 == other.0);
    positions.fold(1, |count, letters| count.saturating_mul(letters.len() as u64))
}
