//! A set of orders.

use super::Entry;
use super::message::ORDER_EVERY;
use serde::Serialize;

/// One bit for each order, so that a long run can be copied and compared at every step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub struct Orders(Vec<u32>);

/// The index of the word that holds an order's bit, and the mask of that bit.
fn place(order: u32) -> (usize, u32) {
    let nth = order / ORDER_EVERY;
    ((nth / u32::BITS) as usize, 1 << (nth % u32::BITS))
}

impl Orders {
    pub fn apply(&mut self, entry: Entry) {
        match entry {
            Entry::Order(order) => _ = self.insert(order),
            Entry::DeleteAll => *self = Self::default(),
        }
    }

    fn word(&self, index: usize) -> u32 {
        self.0.get(index).copied().unwrap_or(0)
    }

    pub(crate) fn contains(&self, order: u32) -> bool {
        let (index, bit) = place(order);
        self.word(index) & bit != 0
    }

    /// Whether the order is new.
    pub(crate) fn insert(&mut self, order: u32) -> bool {
        let (is_new, (index, bit)) = (!self.contains(order), place(order));
        self.0.resize(self.0.len().max(index + 1), 0);
        self.0[index] |= bit;
        is_new
    }

    pub(crate) fn remove(&mut self, order: u32) {
        let (index, bit) = place(order);
        if let Some(word) = self.0.get_mut(index) {
            *word &= !bit;
        }
    }

    pub(crate) fn count(&self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }

    /// The orders of this set that the other lacks.
    pub(crate) fn without(&self, other: &Self) -> Self {
        Self(self.0.iter().enumerate().map(|(index, word)| word & !other.word(index)).collect())
    }

    /// Whether this set is a subset of the other.
    pub(crate) fn is_within(&self, other: &Self) -> bool {
        self.0.iter().enumerate().all(|(index, word)| word & !other.word(index) == 0)
    }

    /// The orders, oldest first.
    pub(crate) fn iter(&self) -> impl Iterator<Item = u32> {
        let words = (0..).zip(&self.0).filter(|(_, word)| **word != 0);
        words.flat_map(|(index, word)| {
            let bits = (0..u32::BITS).filter(move |bit| word >> bit & 1 == 1);
            bits.map(move |bit| (index * u32::BITS + bit) * ORDER_EVERY)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_is_a_set_across_its_words() {
        let (mut all, mut some) = (Orders::default(), Orders::default());
        assert_eq!([5, 155, 160, 160, 1_000].map(|order| all.insert(order)), [true, true, true, false, true]);
        some.insert(160);
        assert!(some.is_within(&all) && !all.is_within(&some));
        all.remove(5);
        all.remove(50_000);
        assert_eq!(Vec::from_iter(all.without(&some).iter()), [155, 1_000]);
        assert_eq!(all.count(), 3);
    }
}
