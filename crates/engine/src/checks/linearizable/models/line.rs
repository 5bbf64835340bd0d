//! The content of a queue, stored so that successive states share their values.

use super::super::table::Mixer;
use super::queue::Held;
use std::hash::{BuildHasher, BuildHasherDefault, Hash, Hasher};
use std::rc::Rc;

/// The last `len` values of a list that is linked from its end. An enqueue adds one link, and a dequeue adds none.
/// Neither walks the queue, which may be as long as the history.
#[derive(Clone, Default)]
pub struct Line {
    last: Option<Rc<Link>>,
    /// The number of the last link, from 1.
    depth: u32,
    len: u32,
    /// How many of the values are `None`, which stands for any value that no dequeue reports.
    untold: u32,
    /// A rolling hash of the queue: the values' hashes are the digits of a number in base [`BASE`].
    rolling_hash: u32,
}

struct Link {
    value: Held,
    previous: Option<Rc<Link>>,
    /// A shortcut to the link whose number is this one's without its lowest set bit, as in a Fenwick tree.
    shortcut: Option<Rc<Link>>,
}

const BASE: u32 = 0x9e37_79b5;

impl Line {
    /// The memory of a link, with its two reference counts and the allocator's overhead.
    pub(super) const LINK_BYTES: usize = size_of::<Link>() + 3 * size_of::<usize>();

    /// The head of the queue and the rest; `None` if the queue is empty.
    pub fn split_first(&self) -> Option<(&Held, Self)> {
        let len = self.len.checked_sub(1)?;
        let head = &self.link(self.depth - len)?.value;
        let head_term = value_hash(head).wrapping_mul(BASE.wrapping_pow(len));
        let rest = Self {
            len,
            untold: self.untold - u32::from(head.is_none()),
            rolling_hash: self.rolling_hash.wrapping_sub(head_term),
            ..self.clone()
        };
        Some((head, rest))
    }

    /// This queue with one more value at its end.
    pub(super) fn with(&self, value: Held) -> Self {
        let depth = self.depth + 1;
        Self {
            depth,
            len: self.len + 1,
            untold: self.untold + u32::from(value.is_none()),
            rolling_hash: self.rolling_hash.wrapping_mul(BASE).wrapping_add(value_hash(&value)),
            last: Some(Rc::new(Link {
                value,
                previous: self.last.clone(),
                shortcut: self.link(depth & self.depth).cloned(),
            })),
        }
    }

    /// How many of the values no response reports.
    pub(super) fn untold(&self) -> u32 {
        self.untold
    }

    /// The values from the end to the head.
    pub(super) fn backwards(&self) -> impl Iterator<Item = &Held> {
        self.links().map(|link| &link.value)
    }

    fn links(&self) -> impl Iterator<Item = &Rc<Link>> {
        let links = std::iter::successors(self.last.as_ref(), |link| link.previous.as_ref());
        links.take(self.len as usize)
    }

    /// The link with this number.
    fn link(&self, number: u32) -> Option<&Rc<Link>> {
        let (mut link, mut at) = (self.last.as_ref()?, self.depth);
        while at > number {
            (link, at) = match at & (at - 1) {
                far if far >= number => (link.shortcut.as_ref()?, far),
                _ => (link.previous.as_ref()?, at - 1),
            };
        }
        Some(link)
    }
}

fn value_hash(value: &Held) -> u32 {
    BuildHasherDefault::<Mixer>::new().hash_one(value) as u32
}

impl PartialEq for Line {
    fn eq(&self, other: &Self) -> bool {
        let pairs = self.links().zip(other.links());
        // Once both lists reach the same link, the remaining values are equal.
        let mut unshared = pairs.take_while(|(one, other)| !Rc::ptr_eq(one, other));
        self.len == other.len && unshared.all(|(one, other)| one.value == other.value)
    }
}

impl Eq for Line {}

impl Hash for Line {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(u64::from(self.len) << 32 | u64::from(self.rolling_hash));
    }
}

/// Links are freed in a loop, because recursion would overflow the stack on a long list.
impl Drop for Link {
    fn drop(&mut self) {
        self.shortcut = None;
        while let Some(mut link) = self.previous.take().and_then(Rc::into_inner) {
            self.previous = link.previous.take();
        }
    }
}
