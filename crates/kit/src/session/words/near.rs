//! Finds the name that the user most likely meant.

use engine::i18n::{Lang, say};

/// The name nearest to `word`, if it is a plausible match: at most a third of its letters (rounded up) would have to
/// change.
pub fn nearest<'a>(word: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let word = word.to_ascii_lowercase();
    let changes_max = |name: &str| name.chars().count().div_ceil(3);
    names
        .into_iter()
        .map(|name| (edit_distance(&word, name), name))
        .filter(|(count, name)| *count <= changes_max(name))
        .min()
        .map(|(_, name)| name)
}

/// A suggested replacement for a name that is not in the list.
pub fn hint(name: &str, names: &[&str], lang: Lang) -> String {
    match nearest(name, names.iter().copied()) {
        Some(near) => say!(lang, "did you mean `{near}`?", "是否想写 `{near}`？"),
        None => one_of(names, lang),
    }
}

/// The advice to write one of these names.
pub fn one_of(names: &[&str], lang: Lang) -> String {
    say!(lang, "write one of {}", "请从中选一个：{}", names.join(", "))
}

/// How many letters have to be added, removed or changed (Levenshtein 1966).
fn edit_distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, from) in a.chars().enumerate() {
        let mut diagonal = row[0];
        row[0] = i + 1;
        for (j, to) in b.iter().enumerate() {
            let substituted = diagonal + usize::from(from != *to);
            diagonal = row[j + 1];
            row[j + 1] = substituted.min(row[j] + 1).min(diagonal + 1);
        }
    }
    row[b.len()]
}

#[cfg(test)]
mod tests {
    use super::{edit_distance, nearest};

    #[test]
    fn counts_changes() {
        let check = |a, b, expect| assert_eq!(edit_distance(a, b), expect, "{a} {b}");
        check("", "", 0);
        check("raft", "raft", 0);
        check("rfat", "raft", 2);
        check("crsh", "crash", 1);
        check("", "abc", 3);
    }

    #[test]
    fn suggests_only_what_is_near() {
        let names = ["raft", "retry", "consistent-hashing"];
        assert_eq!(nearest("Raff", names), Some("raft"));
        assert_eq!(nearest("consistant-hasing", names), Some("consistent-hashing"));
        assert_eq!(nearest("paxos", names), None);
    }
}
