//! Editions: a corrected protocol keeps its earlier behaviour, so that runs which were stored with it still replay.

/// The rules of a protocol before or after a correction, counted from 1.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub struct Edition(pub u8);

impl Edition {
    /// The protocol without any correction.
    pub const FIRST: Self = Self(1);
    /// The protocol with all its corrections, however many there are.
    pub const NEWEST: Self = Self(u8::MAX);

    /// Whether it lacks every correction.
    pub const fn is_first(self) -> bool {
        self.is_before(2)
    }

    /// Whether it lacks the corrections of the edition with this number.
    pub const fn is_before(self, number: u8) -> bool {
        self.0 < number
    }

    /// Whether it still has this fault.
    pub const fn has(self, fault: OldFault) -> bool {
        self.is_before(fault.corrected_in)
    }
}

/// A fault that a protocol had before a correction. The constants are in its module `old`, which the tab *Code* leaves out.
#[derive(Copy, Clone)]
pub struct OldFault {
    corrected_in: u8,
}

impl OldFault {
    /// A fault of the editions before the one with this number.
    pub const fn before(corrected_in: u8) -> Self {
        Self { corrected_in }
    }
}
