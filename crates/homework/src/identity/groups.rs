//! Finds a group by its name, which a platform or a file system may have changed.

use super::work::{By, Fit, Open, Rows};
use crate::hand_in::names::{Spelling, plain, words_of};
use std::collections::BTreeMap;

/// Words that may stand before a group's number.
pub const TITLES: [&str; 3] = ["group", "team", "gruppe"];

/// A two-level index: a name's letters and digits (`teamc`), then the full name (`team c++`), then the roster rows of
/// that group's members.
#[derive(Default)]
pub struct Groups(BTreeMap<String, BTreeMap<String, Rows>>);

impl Groups {
    pub fn add(&mut self, name: &str, row: usize) {
        let name = normalised(name);
        for form in [&name, &as_moodle_writes(&name)] {
            let candidates = self.0.entry(words_of(form).concat()).or_default();
            candidates.entry(name.clone()).or_default().insert(row);
        }
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The group for which a platform has written this name. Canvas keeps only its letters and digits.
    pub fn named(&self, written: &str) -> Option<Fit> {
        let written = normalised(written);
        self.best(&words_of(&written), |name| {
            let forms = [name.to_owned(), as_moodle_writes(name), words_of(name).concat()];
            let is_exact = forms.contains(&written);
            (is_exact || symbols(name) == symbols(&written)).then_some(usize::from(is_exact))
        })
    }

    /// The group that these words of a text name. Their punctuation tells "Team C++" from "Team C".
    pub fn in_text(&self, words: &[impl AsRef<str>], text: &str) -> Option<Fit> {
        self.best(words, |name| {
            let is_written = normalised(text).contains(name);
            Some(if is_written { name.len() } else { 0 })
        })
    }

    /// The group with these words whose name has the highest `exactness`; a tie leaves it open. `None` from
    /// `exactness` excludes a name. At 0, its word boundaries must fit too.
    fn best(&self, words: &[impl AsRef<str>], exactness: impl Fn(&str) -> Option<usize>) -> Option<Fit> {
        let letters: String = words.iter().map(AsRef::as_ref).collect();
        let (candidates, spelling) = (self.0.get(&letters)?, Spelling::of(words));
        let best_exactness = candidates.keys().filter_map(|name| exactness(name)).max()?;
        let fits = |name: &str| {
            exactness(name) == Some(best_exactness)
                && (best_exactness > 0 || Spelling::of(&words_of(name)).may_be(&spelling))
        };
        let found: Vec<&Rows> = candidates.iter().filter(|(name, _)| fits(name)).map(|(_, members)| members).collect();
        match found[..] {
            [] => None,
            [members] => Some(Fit::Found(members.clone(), By::Group)),
            _ => Some(Fit::Open(Open::among(found.into_iter().flatten().copied().collect()))),
        }
    }
}

/// The punctuation that does more than part words, as in "C++".
fn symbols(name: &str) -> String {
    name.replace(|it: char| it.is_alphanumeric() || " _-.,:'’()".contains(it), "")
}

fn normalised(name: &str) -> String {
    plain(name).split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Moodle escapes a name as HTML, and then drops what a file's name may not have: "R&D" becomes "Ramp;D".
fn as_moodle_writes(name: &str) -> String {
    let escaped = html_escape::encode_text(name).replace('_', " ");
    normalised(&escaped.replace(['&', '"', '`', '|', '\'', ':', '\\', '/'], ""))
}
