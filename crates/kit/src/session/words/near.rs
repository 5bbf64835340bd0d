//! Finds the name that the user most likely meant.

use engine::i18n::{Lang, say};

/// The name nearest to `word`, if it is a plausible match: at most a third of its letters (rounded up) would have to
/// change.
pub fn nearest<'a>(word: &str, names: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let word = word.to_ascii_lowercase();
    let changes_max = |name: &str| name.chars().count().div_ceil(3);
    names
        .into_iter()
        .map(|name| (strsim::levenshtein(&word, name), name))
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

#[cfg(test)]
mod tests {
    use super::nearest;

    #[test]
    fn suggests_only_what_is_near() {
        let names = ["raft", "retry", "consistent-hashing"];
        assert_eq!(nearest("Raff", names), Some("raft"));
        assert_eq!(nearest("consistant-hasing", names), Some("consistent-hashing"));
        assert_eq!(nearest("paxos", names), None);
    }
}
