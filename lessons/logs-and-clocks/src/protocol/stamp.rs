//! The stamps of events: Lamport times (Lamport 1978) and vectors (Mattern 1989).

use super::{Clocks, Event, Hybrid, Variant};
use engine::sim::NodeId;
use serde::Serialize;

/// When an event happened, by the clocks that respect causes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Stamp {
    /// The Lamport time.
    pub time: u64,
    /// The vector: for each bank, how many of its events happened before this one. The event itself counts too.
    pub vector: Vec<u32>,
    /// The reading of the hybrid clock.
    pub hybrid: Hybrid,
}

impl Stamp {
    /// The initial clocks of a bank, given the number of banks.
    pub fn zero(banks: u16) -> Self {
        Self { time: 0, vector: vec![0; usize::from(banks)], hybrid: Hybrid::FIRST }
    }

    /// Whether the event happened before another (Mattern 1989): its vector is nowhere larger, and not the same.
    pub fn happened_before(&self, other: &Self) -> bool {
        let mut numbers = self.vector.iter().zip(&other.vector);
        numbers.all(|(own, other)| own <= other) && self.vector != other.vector
    }

    /// Whether neither of two events happened before the other.
    pub fn is_concurrent(&self, other: &Self) -> bool {
        let is_same = self.vector == other.vector;
        !is_same && !self.happened_before(other) && !other.happened_before(self)
    }

    /// Counts one more event of a bank in the vector.
    fn count(&mut self, bank: NodeId) {
        if let Some(number) = self.vector.get_mut(bank.index()) {
            *number += 1;
        }
    }
}

impl Clocks {
    /// The stamp of an event at a bank that received nothing: the next number (Lamport 1978, rule IR1).
    pub(super) fn next_stamp(&self, last: &Stamp, (bank, wall_us): (NodeId, i64), event: Event) -> Stamp {
        let is_left_out = event == Event::Checked && self.variants.has(Variant::PaymentsOnly);
        let mut stamp = last.clone();
        stamp.time += u64::from(!is_left_out);
        stamp.hybrid = self.next_hybrid(last.hybrid, wall_us);
        stamp.count(bank);
        stamp
    }

    /// The stamp for receiving a payment: greater than the stamps of both this bank's previous
    /// event and the payment (Lamport 1978, rule IR2). The vectors are merged by element-wise
    /// maximum (Mattern 1989).
    pub(super) fn receipt_stamp(&self, last: &Stamp, payment: &Stamp, (bank, wall_us): (NodeId, i64)) -> Stamp {
        let larger = self.larger(last.time, payment.time);
        let is_left_out = self.variants.has(Variant::ReceiptUncounted);
        let numbers = last.vector.iter().zip(&payment.vector);
        let mut stamp = Stamp {
            time: larger + u64::from(!is_left_out),
            vector: numbers.map(|(own, other)| *own.max(other)).collect(),
            hybrid: self.receipt_hybrid(last.hybrid, payment.hybrid, wall_us),
        };
        stamp.count(bank);
        stamp
    }

    /// The Lamport time from which a receiver continues: the larger of its own and the payment's.
    fn larger(&self, own: u64, payment: u64) -> u64 {
        if self.variants.has(Variant::ReceiveIgnored) {
            return own;
        }
        if self.variants.has(Variant::TakesSenders) {
            return payment;
        }
        if self.variants.has(Variant::KeepsEqual) && own == payment {
            return own;
        }
        own.max(payment)
    }

    /// The part of a stamp that is sent with a payment: all of it.
    pub(super) fn sent_stamp(&self, stamp: &Stamp) -> Stamp {
        let mut sent = stamp.clone();
        if self.variants.has(Variant::VectorPruned) {
            keep_two_largest(&mut sent.vector);
        }
        sent
    }
}

/// Leaves the two largest numbers; of equal ones, the first.
fn keep_two_largest(vector: &mut [u32]) {
    let mut indexes: Vec<usize> = (0..vector.len()).collect();
    indexes.sort_by_key(|index| core::cmp::Reverse(vector[*index]));
    for index in indexes.into_iter().skip(2) {
        vector[index] = 0;
    }
}
