//! A structural diff of two Python values, given as their `repr`. It lets a trace say "disk.log[2:] added: 7" instead
//! of printing a long log twice. Lists are compared by position, dicts and objects by key, and sets by membership.

use super::step::Change;
use std::collections::BTreeMap;

/// Values of at most so many bytes are easier to compare whole.
const SHORT_BYTES: usize = 32;
const DEPTH_MAX: usize = 3;
/// With more differences than these, a value counts as replaced.
const DIFFERENCES_MAX: usize = 6;

/// A part of a variable that was added, removed or replaced.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference {
    /// The part: `disk.log[7:]`, `node.next[2]`. For members of a set, and for a whole value, the variable.
    pub path: String,
    /// What it was. `None` if it was added.
    pub before: Option<String>,
    /// What it is. `None` if it was removed.
    pub after: Option<String>,
    /// If this adds to a collection or increments a number, the path of that collection or number.
    pub(super) grown: Option<String>,
}

impl Change {
    /// The parts that differ. A short value is one part.
    pub fn differences(&self) -> Vec<Difference> {
        let parts = Some(self.compared(SHORT_BYTES)).filter(|it| !it.is_empty());
        parts.unwrap_or_else(|| self.compared(usize::MAX))
    }

    /// The parts that differ, even within short values. Empty if only the order of a set or a dict differs.
    pub(super) fn smallest_differences(&self) -> Vec<Difference> {
        self.compared(0)
    }

    fn compared(&self, short_bytes: usize) -> Vec<Difference> {
        let (path, depth) = (self.name.to_string(), 0);
        let comparer = Comparer { path, depth, short_bytes };
        comparer.compare(self.before.as_deref(), self.after.as_deref())
    }
}

/// A value with parts, such as `[1, 2]`, `deque([1, 2])` or `Entry(term=1)`.
pub(super) struct Parts<'a> {
    /// The text before the first item, such as `[` or `Entry(`.
    opening: &'a str,
    pub items: Vec<&'a str>,
}

/// The bytes of a value outside its string literals, as (offset, byte, depth of brackets).
fn outline(text: &str) -> impl Iterator<Item = (usize, u8, usize)> {
    let (mut quote, mut is_escaped, mut depth) = (None, false, 0usize);
    text.bytes().enumerate().filter_map(move |(offset, byte)| {
        if let Some(end) = quote {
            quote = (is_escaped || byte != end).then_some(end);
            is_escaped = !is_escaped && byte == b'\\';
            return None;
        }
        match byte {
            b'\'' | b'"' => quote = Some(byte),
            b')' | b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        let around = depth;
        depth += usize::from(matches!(byte, b'(' | b'[' | b'{'));
        Some((offset, byte, around))
    })
}

impl<'a> Parts<'a> {
    /// Splits a value into its items, looking through wrappers such as `deque(…)`. `None` for a scalar.
    pub fn of(text: &'a str) -> Option<Self> {
        let parts = Self::outermost(text)?;
        let inner = match parts.opening {
            "set(" | "Counter(" if parts.items.is_empty() => "{}",
            "deque(" | "Counter(" | "OrderedDict(" | "frozenset(" => parts.items.first()?,
            "defaultdict(" => parts.items.last()?,
            _ => return Some(parts),
        };
        Self::outermost(inner)
    }

    fn outermost(text: &'a str) -> Option<Self> {
        let mut outside = outline(text).filter(|&(_, _, depth)| depth == 0);
        let (open, ..) = outside.find(|&(_, byte, _)| matches!(byte, b'(' | b'[' | b'{'))?;
        let (close, ..) = outside.next().filter(|&(offset, ..)| offset == text.len() - 1)?;
        let commas = outline(text).filter(|&(_, byte, depth)| (byte, depth) == (b',', 1));
        let mut start = open + 1;
        let items = commas.map(|(offset, ..)| offset).chain([close]).map(|end| {
            let item = text[start..end].trim();
            start = end + 1;
            item
        });
        Some(Self { opening: &text[..=open], items: items.filter(|item| !item.is_empty()).collect() })
    }

    /// The items as keys and values, if each has the separator: `:` in a dict, or `=` in an object.
    fn pairs(&self, separator: u8) -> Option<Vec<(&'a str, &'a str)>> {
        let pair = |item: &&'a str| {
            let (at, ..) = outline(item).find(|&(_, byte, depth)| (byte, depth) == (separator, 0))?;
            Some((&item[..at], item[at + 1..].trim()))
        };
        self.items.iter().map(pair).collect()
    }
}

/// Compares the part of a variable at `path`.
struct Comparer {
    path: String,
    depth: usize,
    short_bytes: usize,
}

impl Comparer {
    fn inner(&self, accessor: &str) -> Self {
        Self { path: format!("{}{accessor}", self.path), depth: self.depth + 1, short_bytes: self.short_bytes }
    }

    /// The difference that replaces the items `before` by `after`. `accessor` extends the path, as in `[2:]`.
    fn items(&self, accessor: &str, before: &[&str], after: &[&str]) -> Difference {
        let listed = |items: &[&str]| (!items.is_empty()).then(|| items.join(", "));
        Difference {
            path: self.inner(accessor).path,
            before: listed(before),
            after: listed(after),
            grown: before.is_empty().then(|| self.path.clone()),
        }
    }

    fn compare(&self, before: Option<&str>, after: Option<&str>) -> Vec<Difference> {
        let is_long = |(old, new): &(&str, &str)| old.len().max(new.len()) > self.short_bytes;
        let both = before.zip(after).filter(is_long).filter(|_| self.depth < DEPTH_MAX);
        let parts = both.and_then(|(old, new)| self.by_parts(&Parts::of(old)?, &Parts::of(new)?));
        if let Some(parts) = parts.filter(|all| all.len() <= DIFFERENCES_MAX) {
            return parts;
        }
        let [old, new] = [before, after].map(|it| it?.parse::<u32>().ok());
        let is_increment = old.zip(new).is_some_and(|(old, new)| new.checked_sub(old) == Some(1));
        vec![Difference {
            grown: is_increment.then(|| self.path.clone()),
            ..self.items("", before.as_slice(), after.as_slice())
        }]
    }

    fn by_parts(&self, old: &Parts, new: &Parts) -> Option<Vec<Difference>> {
        match old.opening {
            _ if old.opening != new.opening => None,
            "[" | "(" => Some(self.by_positions(&old.items, &new.items)),
            "{" => self.by_keys(old, new, b':').or_else(|| Some(self.by_members(old, new))),
            _ => self.by_keys(old, new, b'='),
        }
    }

    fn by_keys(&self, old: &Parts, new: &Parts, separator: u8) -> Option<Vec<Difference>> {
        let (old, new) = (old.pairs(separator)?, new.pairs(separator)?);
        let [was, is] = [&old, &new].map(|it| it.iter().copied().collect::<BTreeMap<_, _>>());
        let added = new.iter().filter(|(key, _)| !was.contains_key(key));
        let keys = old.iter().chain(added).map(|(key, _)| *key);
        let differing = keys.filter(|key| was.get(key) != is.get(key));
        let part = |key| {
            let accessor = match separator {
                b':' => format!("[{key}]"),
                _ => format!(".{key}"),
            };
            match (was.get(key).copied(), is.get(key).copied()) {
                (None, after) => vec![self.items(&accessor, &[], after.as_slice())],
                (before, after) => self.inner(&accessor).compare(before, after),
            }
        };
        Some(differing.flat_map(part).take(DIFFERENCES_MAX + 1).collect())
    }

    /// Compares two sequences, ignoring their common prefix and suffix.
    fn by_positions(&self, old: &[&str], new: &[&str]) -> Vec<Difference> {
        let start = old.iter().zip(new).take_while(|(a, b)| a == b).count();
        let (old, new) = (&old[start..], &new[start..]);
        let from_end = old.iter().rev().zip(new.iter().rev());
        let common_suffix = from_end.take_while(|(a, b)| a == b).count();
        let (old, new) = (&old[..old.len() - common_suffix], &new[..new.len() - common_suffix]);
        match (old, new) {
            ([], []) => Vec::new(),
            ([old], [new]) => self.inner(&format!("[{start}]")).compare(Some(old), Some(new)),
            _ if common_suffix == 0 => vec![self.items(&format!("[{start}:]"), old, new)],
            _ => vec![self.items(&format!("[{start}:{}]", start + old.len()), old, new)],
        }
    }

    fn by_members(&self, old: &Parts, new: &Parts) -> Vec<Difference> {
        let [removed, added] = [(old, new), (new, old)].map(|(one, other)| {
            let (mut own, mut others) = (one.items.clone(), other.items.clone());
            others.sort_unstable();
            own.retain(|item| others.binary_search(item).is_err());
            own
        });
        let both = [self.items("", &removed, &[]), self.items("", &[], &added)];
        both.into_iter().filter(|it| it.before != it.after).collect()
    }
}
