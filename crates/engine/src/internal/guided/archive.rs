//! The saved worlds of a guided search: for each key, the one that took the fewest acts.

use super::run::Run;
use crate::sim::Random;
use std::collections::BTreeMap;

/// The most memory that the saved worlds of one search take, by [`super::Branch::bytes`].
const BYTES_MAX: usize = 48 << 20;
/// A pick takes the least used of this many worlds.
const CONTESTANTS: u64 = 3;
/// A pick after which nothing was noted counts this many times, since its world is probably at rest.
const DULL_PICKS: u64 = 20;

struct Saved {
    run: Run,
    bytes: usize,
    /// One for each run that came by its key, and two for each that went on from it.
    uses: u64,
}

#[derive(Default)]
pub(super) struct Archive {
    saved: Vec<Saved>,
    by_key: BTreeMap<u64, usize>,
    bytes: usize,
}

impl Archive {
    /// Saves a copy of the run if its key is new, or if it has fewer acts than the run saved there. Returns the size of
    /// that copy.
    pub fn offer(&mut self, key: u64, run: &Run) -> usize {
        let index = self.by_key.get(&key).copied();
        let mut freed = 0;
        if let Some(index) = index {
            let rival = &mut self.saved[index];
            rival.uses += 1;
            if rival.run.acts <= run.acts {
                return 0;
            }
            freed = rival.bytes;
        }
        let bytes = run.world.bytes();
        if self.bytes - freed + bytes > BYTES_MAX {
            return 0;
        }
        self.bytes = self.bytes - freed + bytes;
        match index {
            Some(index) => self.saved[index] = Saved { run: run.clone(), bytes, uses: self.saved[index].uses },
            None => {
                self.by_key.insert(key, self.saved.len());
                self.saved.push(Saved { run: run.clone(), bytes, uses: 0 });
            }
        }
        bytes
    }

    /// The index and a copy of a little used run with fewer than `acts_max` acts, if one is drawn.
    pub fn pick(&mut self, acts_max: usize, random: &mut Random) -> Option<(usize, Run)> {
        let drawn = (0..CONTESTANTS).map(|_| random.below(self.saved.len() as u64) as usize);
        let fitting = drawn.filter(|index| self.saved.get(*index).is_some_and(|saved| saved.run.acts + 2 < acts_max));
        let index = fitting.min_by_key(|index| self.saved[*index].uses)?;
        self.saved[index].uses += 2;
        Some((index, self.saved[index].run.clone()))
    }

    pub fn mark_dull(&mut self, index: usize) {
        self.saved[index].uses += 2 * DULL_PICKS;
    }
}
