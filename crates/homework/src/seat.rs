//! Gives each student of a course their own range of seeds, a `Seat`, so that a run shows who made it.
//!
//! A seed's upper 56 bits are a hash of the course's key and the student's ID. They are no secret, since the key is in
//! the course's address.

use xxhash_rust::xxh64::xxh64;

/// The bits of a seed that the student chooses. Some tasks cannot be solved with every seed.
const FREE_BITS: u64 = 0xff;

/// The 256 seeds of one student in one course.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Seat(u64);

impl Seat {
    /// The seat of the student with this ID, in the course with this key.
    pub fn of(key: &str, id: &str) -> Self {
        Self(xxh64(plain_id(id).as_bytes(), xxh64(key.as_bytes(), 0)) & !FREE_BITS)
    }

    /// The seat that has this seed.
    pub(crate) const fn holding(seed: u64) -> Self {
        Self(seed & !FREE_BITS)
    }

    /// Whether it is derived from an ID. A seat is a 64-bit hash, so one that fits into 32 bits almost certainly is not.
    pub(crate) const fn is_personal(self) -> bool {
        self.0 > u32::MAX as u64
    }

    /// A short number that tells it from another student's.
    pub(crate) const fn tag(self) -> u16 {
        (self.0 >> 48) as u16
    }

    /// The student's seed that has the same last eight bits as this one.
    pub const fn seed(self, like: u64) -> u64 {
        self.0 | like & FREE_BITS
    }

    /// Whether a seed is the student's.
    pub const fn has(self, seed: u64) -> bool {
        self.seed(seed) == seed
    }
}

/// An ID as it is compared: trimmed, in lower case, and without the full-width forms of a Chinese keyboard.
pub(crate) fn plain_id(id: &str) -> String {
    let narrow = |letter: char| match letter {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(u32::from(letter) - 0xfee0).unwrap_or(letter),
        _ => letter,
    };
    id.trim().chars().map(|letter| narrow(letter).to_ascii_lowercase()).collect()
}

/// The name on a hand-in of a course with own seeds: `Ada (s101)`.
pub fn signed(name: &str, id: &str) -> String {
    format!("{} ({})", name.trim(), id.trim()).trim().to_owned()
}

/// The name and the ID of a [`signed`] name.
pub fn unsigned(signed: &str) -> (&str, Option<&str>) {
    let parts = signed.trim().strip_suffix(')');
    match parts.and_then(|parts| parts.rsplit_once('(')) {
        Some((name, id)) if !id.trim().is_empty() => (name.trim(), Some(id.trim())),
        _ => (signed.trim(), None),
    }
}

/// Like [`unsigned`], but also for a name that was retyped with full-width brackets. Chinese in those is no ID.
pub(crate) fn unsigned_retyped(signed: &str) -> (&str, Option<&str>) {
    let parts = signed.trim().strip_suffix([')', '）']);
    match parts.and_then(|parts| parts.rsplit_once(['(', '（'])) {
        Some((name, id)) if !id.trim().is_empty() && plain_id(id).is_ascii() => (name.trim(), Some(id.trim())),
        _ => unsigned(signed),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seat_is_the_same_for_ever_and_however_the_id_is_typed() {
        let seat = Seat::of("0123456789abcdef", "s101");
        assert_eq!(seat.seed(1), 6_579_905_886_610_261_761);
        for id in [" S101 ", "\u{ff33}\u{ff11}01"] {
            assert_eq!(Seat::of("0123456789abcdef", id), seat, "{id}");
        }
    }

    #[test]
    fn a_seat_has_its_own_seeds_only() {
        let seat = Seat::of("key", "s101");
        assert!(seat.has(seat.seed(0)) && seat.has(seat.seed(u64::MAX)));
        assert!(!seat.has(1) && !seat.has(seat.seed(255) + 1));
        for other in [Seat::of("key", "s102"), Seat::of("other", "s101")] {
            assert!(!seat.has(other.seed(1)));
        }
    }

    #[test]
    fn a_signed_name_gives_its_parts_back() {
        for (name, id) in [("Ada (Countess)", "s101"), ("", "7")] {
            assert_eq!(unsigned(&signed(name, id)), (name, Some(id)));
        }
        assert_eq!(unsigned("Ada ()"), ("Ada ()", None));
    }
}
