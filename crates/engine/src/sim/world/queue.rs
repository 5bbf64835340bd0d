//! The events to come, in order of time.
//!
//! Every step takes one event out and puts about one in, and most worlds have a dozen. So the soonest are kept in a
//! short vector, backwards: taking the next moves nothing. The others wait in a sorted map.

use crate::sim::{Micros, Sorted};

/// Events are ordered by time; ties break by the order in which they were queued.
pub(super) type EventKey = (Micros, u64);

/// The short vector has no more events than this.
const NEAR_MAX: usize = 32;

#[derive(Clone, Debug)]
pub(super) struct Queue<E> {
    /// The soonest events, the next one last. It is empty only when the queue is.
    near: Vec<(EventKey, E)>,
    /// Each is later than all of `near`.
    far: Sorted<EventKey, E>,
}

impl<E> Queue<E> {
    pub fn new() -> Self {
        Self { near: Vec::new(), far: Sorted::new() }
    }

    pub fn len(&self) -> usize {
        self.near.len() + self.far.len()
    }

    #[inline]
    pub fn first(&self) -> Option<&(EventKey, E)> {
        self.near.last()
    }

    /// All events, in order.
    pub fn iter(&self) -> impl Iterator<Item = (&EventKey, &E)> {
        let near = self.near.iter().rev().map(|(key, event)| (key, event));
        near.chain(self.far.iter())
    }

    pub fn get(&self, key: &EventKey) -> Option<&E> {
        let near = self.near.iter().find(|(other, _)| other == key);
        near.map(|(_, event)| event).or_else(|| self.far.get(key))
    }

    /// Inserts an event. Its sequence number must be the highest so far, so it follows all events of the same time.
    #[inline]
    pub fn push(&mut self, key: EventKey, event: E) {
        let (near, (Micros(at), _)) = (&self.near[..], key);
        let mut index = near.len();
        while index > 0
            && let ((Micros(queued_at), _), _) = near[index - 1]
            && queued_at <= at
        {
            index -= 1;
        }
        if index == 0 && (near.len() == NEAR_MAX || !self.far.is_empty()) {
            self.far.insert(key, event);
            return;
        }
        self.near.insert(index, (key, event));
        if self.near.len() > NEAR_MAX {
            let (key, latest) = self.near.remove(0);
            self.far.insert(key, latest);
        }
    }

    #[inline]
    pub fn pop_first(&mut self) -> Option<(EventKey, E)> {
        let first = self.near.pop();
        if self.near.is_empty() {
            self.refill();
        }
        first
    }

    #[inline]
    pub fn remove(&mut self, key: &EventKey) {
        let near = &self.near[..];
        let mut index = 0;
        // Sequence numbers are unique, so the times need not be compared.
        while index < near.len() && near[index].0.1 != key.1 {
            index += 1;
        }
        if index == near.len() {
            self.far.remove(key);
            return;
        }
        self.near.remove(index);
        if self.near.is_empty() {
            self.refill();
        }
    }

    fn refill(&mut self) {
        while self.near.len() < NEAR_MAX / 2
            && let Some(next) = self.far.pop_first()
        {
            self.near.insert(0, next);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Random;
    use std::collections::BTreeMap;

    #[test]
    fn it_has_the_order_of_a_tree() {
        for times in [3, 50, 10_000] {
            let mut random = Random::stream(times, 0);
            let (mut queue, mut tree) = (Queue::new(), BTreeMap::new());
            // It grows first, and shrinks later.
            for seq in 0..3_000 {
                if random.below(3_000) > seq {
                    let key = (Micros(random.below(times)), seq);
                    queue.push(key, seq);
                    tree.insert(key, seq);
                } else if random.below(2) == 0 {
                    assert_eq!(queue.pop_first(), tree.pop_first());
                } else if let Some(&key) = tree.keys().nth(random.below(60) as usize) {
                    assert_eq!(queue.get(&key), tree.get(&key));
                    queue.remove(&key);
                    tree.remove(&key);
                }
                assert!(queue.iter().eq(tree.iter()));
                assert_eq!(queue.first().map(|(key, _)| key), tree.keys().next());
            }
        }
    }
}
