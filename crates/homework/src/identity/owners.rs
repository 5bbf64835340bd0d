//! Infers the authors of Python files from their paths, when no platform has named them.
//!
//! The assignment's id and generic words are removed, and what remains is the name: both `ada/src/raft.py` and
//! `ada_paxos.py` give `ada`.

use crate::hand_in::names::{COUNT_DIGITS_MAX, composed, is_plain};
use std::collections::{BTreeMap, BTreeSet};
use workshop::LISTED;

/// The author of each file; empty if its path names nobody.
///
/// Folders that all paths share are ignored, unless nothing else has a name. Any other folder is one student's, unless
/// its files bear several names.
pub fn names(paths: &[&str]) -> Vec<String> {
    let files: Vec<(Vec<String>, String)> = paths.iter().map(|path| parts(&composed(path))).collect();
    let Some((first, _)) = files.first() else {
        return Vec::new();
    };
    let shared = |folders: &[String]| first.iter().zip(folders).take_while(|(a, b)| a == b).count();
    let common_depth = files.iter().map(|it| shared(&it.0)).min().unwrap_or(0);
    let mut names_by_folder = BTreeMap::<&[String], BTreeSet<String>>::new();
    for (folders, name_in_file) in &files {
        let names = names_by_folder.entry(folders).or_default();
        names.extend((!name_in_file.is_empty()).then(|| name_in_file.to_lowercase()));
    }
    if names_by_folder.len() == 1 && names_by_folder.values().all(BTreeSet::is_empty) {
        return vec![first.last().cloned().unwrap_or_default(); files.len()];
    }
    let name = |(folders, name_in_file): &(Vec<String>, String)| {
        let folder = folders[common_depth..].join("/");
        if folder.is_empty() {
            name_in_file.clone()
        } else if name_in_file.is_empty() || names_by_folder[&folders[..]].len() < 2 {
            folder
        } else {
            format!("{folder}/{name_in_file}")
        }
    };
    files.iter().map(name).collect()
}

/// Whether two folders lie side by side, and each has a name or an ID that the other lacks. Counts and dates name nobody.
pub(crate) fn are_of_two(one: &str, other: &str) -> bool {
    let [(around, one), (other_around, other)] = [one, other].map(|it| it.rsplit_once(['/', '\\']).unwrap_or(("", it)));
    let is_date = |word: &str| word.starts_with("20") && [4, 8].contains(&word.len()) && word.parse::<u32>().is_ok();
    let [one, other]: [BTreeSet<String>; 2] = [one, other].map(|folder| {
        let name = name_in(folder).to_lowercase();
        let words = name.split(|it: char| !it.is_alphanumeric());
        words.filter(|word| !is_plain(word) && !is_date(word) && !is_numbered(word)).map(str::to_owned).collect()
    });
    around == other_around && !one.is_subset(&other) && !other.is_subset(&one)
}

/// Whether a word counts a part of a course, as `week3` does.
fn is_numbered(word: &str) -> bool {
    ["week", "sheet", "task", "part", "day"].contains(&word.trim_end_matches(char::is_numeric))
}

/// The names in the folders of a path, and the one in its file.
fn parts(path: &str) -> (Vec<String>, String) {
    let mut parts = path.split(['/', '\\']);
    let file = parts.next_back().unwrap_or_default();
    let stem = file.rsplit_once('.').map_or(file, |it| it.0);
    let folders = parts.map(|part| name_in(part.trim_suffix(".zip")));
    let folders = folders.filter(|name| !name.is_empty()).collect();
    (folders, name_in(without_count(stem)))
}

/// Without the `(1)` that a browser gives to a second download.
fn without_count(stem: &str) -> &str {
    let split = stem.strip_suffix(')').and_then(|it| it.rsplit_once('('));
    let is_count = |count: &str| count.len() <= COUNT_DIGITS_MAX && count.parse::<u8>().is_ok();
    split.filter(|it| is_count(it.1)).map_or(stem, |it| it.0)
}

/// A path component without the assignment's id, and without generic text on either side of that id.
fn name_in(part: &str) -> String {
    let (before, after) = around_assignment(part).unwrap_or((part, ""));
    let [before, after] = [before, after].map(|it| it.trim_matches(['_', '-', '.', ' ']));
    let is_numbered = before.starts_with(|it: char| it.is_ascii_digit());
    let before = Some(before).filter(|it| is_numbered || !is_plain(it));
    let after = Some(after).filter(|it| !is_plain(it));
    let kept: Vec<&str> = before.into_iter().chain(after).collect();
    kept.join("_")
}

/// What stands before and after the longest ID of an assignment.
fn around_assignment(part: &str) -> Option<(&str, &str)> {
    let normalised = part.to_ascii_lowercase().replace(['_', ' '], "-");
    let is_letter = |it: char| it.is_ascii_alphabetic();
    let around = |form: String| {
        let mut all = normalised.match_indices(&form).map(|(at, _)| (&part[..at], &part[at + form.len()..]));
        all.find(|(before, after)| !before.ends_with(is_letter) && !after.starts_with(is_letter))
    };
    let ids = LISTED.iter().map(|listed| listed.id);
    let forms = ids.flat_map(|id| [id.to_owned(), id.replace('-', "")]);
    let found = forms.filter_map(around);
    found.min_by_key(|(before, after)| before.len() + after.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn folders_and_files_name_the_students() {
        for (paths, expect) in [
            ("c/bob/raft.py,c/bob/raft (1).py", "bob,bob"),
            ("ada/node.py,ada/my_raft.py", "ada,ada"),
            ("c/ada/src/raft.py,c/ada_paxos.py", "ada,ada"),
            ("c/ada/sheet.py,c/bo/sheet.py", "ada,bo"),
            ("c/ada.py,c/ada (1).py,c/raft.py", "ada,ada,"),
            ("c/s-1.py,c/s-2.py,c/07_raft.py", "s-1,s-2,07"),
            ("raft_7001.py,cs_raft_ada.py", "7001,cs_ada"),
            ("张三uniqueids2.py,Bo_Cheap_Broadcast.py", "张三,Bo"),
            ("nonunique-ids.py,./raft.py", "nonunique-ids,"),
            ("raft.py,raft (1).py", ","),
            ("c/a/li/raft.py,c/b/li/raft.py", "a/li,b/li"),
            ("c/a/li.py,c/a/bo.py,c/cy.py", "a/li,a/bo,cy"),
            ("c/raft/li.py,c/paxos/li.py", "li,li"),
            (r"c\li.zip/raft.py,c\bo.zip/raft.py", "li,bo"),
        ] {
            let paths: Vec<&str> = paths.split(',').collect();
            assert_eq!(names(&paths).join(","), expect, "{paths:?}");
        }
    }
}
