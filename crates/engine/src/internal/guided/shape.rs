//! Reads coarse features of any protocol's values through their derived `Hash`, so that no protocol needs code for the
//! guided search. A feature that misleads can only make the search weaker, since each find is replayed.

use core::hash::{Hash, Hasher};

/// Folds a word into a hash.
pub(super) fn join(hash: u64, word: u64) -> u64 {
    (hash ^ word.wrapping_add(1)).wrapping_mul(0x9e37_79b9_7f4a_7c15).rotate_left(29)
}

/// A hash of the first `parts` enum tags, flags and rough lengths of a value: "a vote that is granted", whatever its term.
pub(super) fn shape(value: &impl Hash, parts: u32) -> u64 {
    let mut hasher = Shape { hash: 0, parts_left: parts };
    value.hash(&mut hasher);
    hasher.hash
}

struct Shape {
    hash: u64,
    parts_left: u32,
}

impl Shape {
    fn add(&mut self, part: u64) {
        if self.parts_left > 0 {
            self.parts_left -= 1;
            self.hash = join(self.hash, part);
        }
    }
}

impl Hasher for Shape {
    fn finish(&self) -> u64 {
        self.hash
    }

    fn write(&mut self, _: &[u8]) {}

    fn write_u8(&mut self, flag: u8) {
        self.add(flag.into());
    }

    fn write_isize(&mut self, tag: isize) {
        self.add(tag as u64);
    }

    fn write_usize(&mut self, length: usize) {
        self.add(length.min(2) as u64);
    }
}

/// The numbers on a disk. The first is often a term or a ballot, and their count grows with a log.
#[derive(Copy, Clone, Default)]
pub struct Numbers {
    pub(super) first: u64,
    pub(super) count: u64,
    /// A hash of all but the first.
    pub(super) rest: u64,
}

impl Numbers {
    pub(super) fn of(disk: &impl Hash) -> Self {
        let mut numbers = Self::default();
        disk.hash(&mut numbers);
        numbers
    }
}

impl Hasher for Numbers {
    fn finish(&self) -> u64 {
        self.rest
    }

    fn write(&mut self, _: &[u8]) {}

    fn write_u16(&mut self, number: u16) {
        self.write_u32(number.into());
    }

    fn write_u32(&mut self, number: u32) {
        self.rest = join(self.rest, number.into());
    }

    fn write_u64(&mut self, number: u64) {
        if self.count == 0 {
            self.first = number;
        } else {
            self.rest = join(self.rest, number);
        }
        self.count += 1;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Hash)]
    enum Message {
        Ask(u64),
        Vote(u64, bool),
    }

    #[test]
    fn a_shape_tells_kinds_and_flags_apart_but_no_numbers() {
        let of = |message| shape(&message, 2);
        assert_eq!(of(Message::Vote(1, true)), of(Message::Vote(9, true)));
        assert_ne!(of(Message::Vote(1, true)), of(Message::Vote(1, false)));
        assert_ne!(of(Message::Vote(1, true)), of(Message::Ask(1)));
    }

    #[test]
    fn a_disk_gives_its_first_number_and_their_count() {
        let [short, long] = [1, 2].map(|length| Numbers::of(&(7_u64, vec![(1_u64, 'x'); length])));
        assert_eq!([short.first, short.count, long.count], [7, 2, 3]);
        assert_ne!(short.rest, long.rest);
    }
}
