//! Deviations of a protocol from its paper, which show why each rule is needed.

use core::marker::PhantomData;

/// A variant of a protocol: one rule that is left out, or one that is put in.
pub trait Variant: Copy {
    /// Its index among the variants of its protocol; zero is the correct protocol.
    fn number(self) -> u32;
}

/// A set of variants that are active together. The empty set is the correct protocol.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Variants<V> {
    /// A bit for each, at its number.
    bits: u64,
    of: PhantomData<V>,
}

impl<V: Variant> Variants<V> {
    /// The correct protocol.
    pub const NONE: Self = Self { bits: 0, of: PhantomData };

    /// The set that has variant `n` if bit `n` is set.
    pub const fn of_bits(bits: u64) -> Self {
        // The lowest bit represents the correct protocol, which changes nothing.
        Self { bits: bits & !1, of: PhantomData }
    }

    /// Whether this one is among them.
    pub fn has(self, variant: V) -> bool {
        self.bits & (1 << variant.number()) != 0
    }

    /// The union of two sets.
    pub const fn and(self, others: Self) -> Self {
        Self::of_bits(self.bits | others.bits)
    }
}

impl<V: Variant> From<V> for Variants<V> {
    fn from(variant: V) -> Self {
        Self::of_bits(1 << variant.number())
    }
}

/// Declares that the variants of this type can be combined.
#[macro_export]
macro_rules! together {
    ($variant:ty) => {
        impl $crate::protocols::variants::Variant for $variant {
            fn number(self) -> u32 {
                self as u32
            }
        }
    };
}
pub use together;

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Copy, Debug, PartialEq)]
    enum Rule {
        None,
        First,
        Second,
    }
    together!(Rule);

    #[test]
    fn variants_are_had_together_and_the_correct_protocol_is_none_of_them() {
        let both = Variants::from(Rule::First).and(Rule::Second.into());
        assert!(both.has(Rule::First) && both.has(Rule::Second));
        assert!(!Variants::from(Rule::First).has(Rule::Second));
        assert_eq!(Variants::from(Rule::None), Variants::NONE);
        assert!(!Variants::<Rule>::of_bits(u64::MAX).has(Rule::None));
    }
}
