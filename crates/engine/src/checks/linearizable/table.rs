//! Interning: hash tables that give each distinct item a number, counted from zero.

use std::hash::Hasher;

/// A hash index over items that the caller stores. Items are compared in full, so a collision only costs time.
#[derive(Default)]
pub(super) struct Index {
    /// Zero marks an empty slot. The low bits hold an item's number plus one, and the spare bits part of its hash.
    slots: Vec<u32>,
    count: u32,
}

const SLOTS_MIN: usize = 64;

impl Index {
    /// The number of an item, and whether it is new. Both functions take the number of a stored item.
    pub fn number(&mut self, hash: u32, is_same: &dyn Fn(u32) -> bool, hash_of: &dyn Fn(u32) -> u32) -> (u32, bool) {
        if self.count as usize >= self.slots.len() / 4 * 3 {
            let size = SLOTS_MIN.max(self.slots.len() * 2);
            self.slots.clear();
            self.slots.resize(size, 0);
            for number in 0..std::mem::take(&mut self.count) {
                self.probe(hash_of(number), &|_| false);
            }
        }
        self.probe(hash, is_same)
    }

    pub fn bytes(&self) -> u64 {
        size_of_val(&self.slots[..]) as u64
    }

    fn probe(&mut self, hash: u32, is_same: &dyn Fn(u32) -> bool) -> (u32, bool) {
        let mask = u32::try_from(self.slots.len() - 1).expect("memory ends before numbers do");
        let mut position = hash;
        loop {
            let slot = &mut self.slots[(position & mask) as usize];
            if *slot == 0 {
                self.count += 1;
                *slot = hash & !mask | self.count;
                return (self.count - 1, true);
            }
            let number = (*slot & mask) - 1;
            if (*slot ^ hash) & !mask == 0 && is_same(number) {
                return (number, false);
            }
            position = position.wrapping_add(1);
        }
    }
}

/// Interns records, which here are slices of `width` words. It is never iterated, so its order affects no result.
pub(super) struct Table {
    width: usize,
    words: Vec<u64>,
    index: Index,
}

impl Table {
    pub fn new(width: usize) -> Self {
        Self { width, words: Vec::new(), index: Index::default() }
    }

    /// The number of a record, and whether it is new.
    pub fn number(&mut self, record: &[u64]) -> (u32, bool) {
        let stored = |number: u32| &self.words[number as usize * self.width..][..self.width];
        let is_same = |number| stored(number) == record;
        let (number, is_new) = self.index.number(hash(record), &is_same, &|it| hash(stored(it)));
        if is_new {
            self.words.extend_from_slice(record);
        }
        (number, is_new)
    }

    /// The record of a number.
    pub fn record(&self, number: u32) -> &[u64] {
        let from = number as usize * self.width;
        &self.words[from..from + self.width]
    }

    /// How much memory it takes.
    pub fn bytes(&self) -> u64 {
        size_of_val(&self.words[..]) as u64 + self.index.bytes()
    }
}

/// The hash of a record. It is the same on every platform.
pub(super) fn hash(record: &[u64]) -> u32 {
    let mut mixer = Mixer::default();
    record.iter().for_each(|word| mixer.write_u64(*word));
    mixer.finish() as u32
}

/// A fast, unkeyed hasher: one multiplication and one xor-shift per word.
#[derive(Default)]
pub(super) struct Mixer(u64);

const GOLDEN_RATIO: u64 = 0x9e37_79b9_7f4a_7c15;

impl Hasher for Mixer {
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(8) {
            self.write_u64(chunk.iter().fold(0, |word, byte| word << 8 | u64::from(*byte)));
        }
    }

    fn write_u64(&mut self, word: u64) {
        let mixed = (self.0 ^ !word).wrapping_mul(GOLDEN_RATIO);
        self.0 = mixed ^ (mixed >> 32);
    }

    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }

    fn finish(&self) -> u64 {
        self.0.wrapping_mul(GOLDEN_RATIO) >> 32
    }
}

#[cfg(test)]
mod tests {
    use super::Table;

    #[test]
    fn equal_records_get_one_number_and_others_another() {
        let mut table = Table::new(2);
        let record = |n: u64| [n % 7, n << 40];
        for n in 0..5_000 {
            assert_eq!(table.number(&record(n)), (n as u32, true));
        }
        for n in 0..5_000 {
            assert_eq!(table.number(&record(n)), (n as u32, false));
            assert_eq!(table.record(n as u32), record(n));
        }
    }
}
