//! The visited set of the linearizability search.
//!
//! Unanswered operations with equal inputs form a *class*. A configuration *dominates* another that differs only by
//! having used up more of them, because it can still do all that the other can.

use super::table::Table;

/// A position in the search: the operations that have taken effect, and the resulting state.
#[derive(Clone, Default)]
pub(super) struct Config {
    pub state: u32,
    /// All answered operations before this one, in order of their returns, have taken effect.
    pub next: u32,
    /// A bit set of the answered operations from `next` on that have taken effect.
    pub taken: Vec<u64>,
    /// How many unanswered operations have taken effect: (class, count), sorted by class, without zero counts.
    pub used: Vec<(u32, u32)>,
}

impl Config {
    pub fn has(&self, bit: u32) -> bool {
        self.taken[bit as usize / 64] >> (bit % 64) & 1 == 1
    }

    pub fn take(&mut self, bit: u32) {
        self.taken[bit as usize / 64] |= 1 << (bit % 64);
    }

    pub fn release(&mut self, bit: u32) {
        self.taken[bit as usize / 64] &= !(1 << (bit % 64));
    }

    /// How many of a class have taken effect.
    pub fn uses(&self, class: u32) -> u32 {
        let found = self.used.binary_search_by_key(&class, |used| used.0);
        found.map_or(0, |index| self.used[index].1)
    }

    /// Counts one more operation of `class` as having taken effect.
    pub(crate) fn use_one(&mut self, class: u32) {
        match self.used.binary_search_by_key(&class, |used| used.0) {
            Ok(index) => self.used[index].1 += 1,
            Err(index) => self.used.insert(index, (class, 1)),
        }
    }
}

/// A configuration that was met.
struct Node {
    key: u32,
    /// The end of its entries in `Seen::used`. They follow those of the previous node.
    used_end: u32,
    /// The previous node with the same key, or `NONE`.
    same_key: u32,
}

const NONE: u32 = u32::MAX;

/// The visited configurations. Those that differ only in `used` share a key, and form a linked list.
pub(super) struct Seen {
    /// (state, next, bits), each kept once.
    keys: Table,
    /// The last node with each key.
    heads: Vec<u32>,
    nodes: Vec<Node>,
    used: Vec<(u32, u32)>,
    record: Vec<u64>,
    compared: u64,
}

impl Seen {
    /// For configurations whose bit sets have the given number of words.
    pub fn new(words: usize) -> Self {
        Self {
            keys: Table::new(1 + words),
            heads: Vec::new(),
            nodes: Vec::new(),
            used: Vec::new(),
            record: Vec::new(),
            compared: 0,
        }
    }

    /// How many dominance checks were made.
    pub fn compared(&self) -> u64 {
        self.compared
    }

    pub fn count(&self) -> u64 {
        self.nodes.len() as u64
    }

    /// How much memory they take, about.
    pub fn bytes(&self) -> u64 {
        let nodes = self.nodes.len() * size_of::<Node>() + self.heads.len() * size_of::<u32>();
        let used = self.used.len() * size_of::<(u32, u32)>();
        (nodes + used) as u64 + self.keys.bytes()
    }

    /// Stores a configuration, and returns its number; `None` if a stored one equals or dominates it.
    pub fn enter(&mut self, config: &Config) -> Option<u32> {
        self.record.clear();
        let head = u64::from(config.state) << 32 | u64::from(config.next);
        self.record.push(head);
        self.record.extend_from_slice(&config.taken);
        let (key, is_new) = self.keys.number(&self.record);
        if is_new {
            self.heads.push(NONE);
        }
        let mut same_key = self.heads[key as usize];
        while same_key != NONE {
            self.compared += 1;
            if is_within(self.used_of(same_key), &config.used) {
                return None;
            }
            same_key = self.nodes[same_key as usize].same_key;
        }
        let number = u32::try_from(self.nodes.len()).expect("memory ends before numbers do");
        self.used.extend_from_slice(&config.used);
        self.nodes.push(Node {
            key,
            used_end: u32::try_from(self.used.len()).expect("memory ends before numbers do"),
            same_key: self.heads[key as usize],
        });
        self.heads[key as usize] = number;
        Some(number)
    }

    /// Copies the configuration with this number into `config`.
    pub fn load(&self, number: u32, config: &mut Config) {
        let node = &self.nodes[number as usize];
        let record = self.keys.record(node.key);
        config.state = (record[0] >> 32) as u32;
        config.next = record[0] as u32;
        config.taken.clear();
        config.taken.extend_from_slice(&record[1..]);
        config.used.clear();
        config.used.extend_from_slice(self.used_of(number));
    }

    fn used_of(&self, number: u32) -> &[(u32, u32)] {
        let end = |number: u32| self.nodes[number as usize].used_end as usize;
        &self.used[number.checked_sub(1).map_or(0, end)..end(number)]
    }
}

/// Whether no class was used more often in `few` than in `many`.
fn is_within(few: &[(u32, u32)], many: &[(u32, u32)]) -> bool {
    let mut rest = many.iter();
    few.len() <= many.len()
        && few.iter().all(|(class, count)| {
            let other = rest.find(|other| other.0 >= *class);
            other.is_some_and(|other| other.0 == *class && other.1 >= *count)
        })
}

#[cfg(test)]
mod tests {
    use super::{Config, Seen, is_within};

    #[test]
    fn fewer_uses_are_within_more() {
        let check = |few: &[_], many: &[_], expect| assert_eq!(is_within(few, many), expect);
        check(&[], &[], true);
        check(&[], &[(3, 1)], true);
        check(&[(3, 1)], &[], false);
        check(&[(3, 1)], &[(3, 2)], true);
        check(&[(3, 2)], &[(3, 1)], false);
        check(&[(1, 1), (5, 2)], &[(1, 1), (3, 1), (5, 2)], true);
        check(&[(1, 1), (4, 1)], &[(1, 1), (3, 1), (5, 2)], false);
    }

    #[test]
    fn a_configuration_that_another_can_replace_is_not_entered() {
        let mut seen = Seen::new(1);
        let config = |state, used: &[(u32, u32)]| Config { state, next: 4, taken: vec![0b101], used: used.to_vec() };
        assert_eq!(seen.enter(&config(0, &[(1, 1)])), Some(0));
        assert_eq!(seen.enter(&config(0, &[(1, 1)])), None, "the same");
        assert_eq!(seen.enter(&config(0, &[(1, 2)])), None, "it used more");
        assert_eq!(seen.enter(&config(0, &[(2, 2)])), Some(1), "it used others");
        assert_eq!(seen.enter(&config(1, &[(1, 1)])), Some(2), "another state");
        let mut found = Config::default();
        seen.load(1, &mut found);
        let expect = config(0, &[(2, 2)]);
        assert_eq!((found.state, found.next), (expect.state, expect.next));
        assert_eq!((found.taken, found.used), (expect.taken, expect.used));
    }
}
