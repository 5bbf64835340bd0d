//! Checks that every lesson is registered, has prose in both languages, and does not use `include_str!`.

use super::Breach;
use super::source::{Source, closing, words};
use std::collections::BTreeSet;

const LIST_FILE: &str = "src/lessons/mod.rs";
const LISTED: &str = "a lesson that `lessons!` does not list is on no map and in no test: add \
    its line, or take the folder away";
const BOTH_LANGUAGES: &str = "every lesson is told in English and Chinese, or half its readers find nothing";
const SCRIPTS: &str = "a script that a lesson includes itself is in the page, where every first \
    visit waits for it: the kit's `script!`, `task!` and `mistake!` keep it out";
const LANGUAGES: [&str; 2] = ["en.md", "zh-CN.md"];
/// The template's folder, and that of a copy of it.
const TEMPLATE: &str = "xtask/template/";
const COPY: &str = "lessons/my-protocol/";

/// Finds lessons that are not listed or lack a language, and rules that a copy of the template would break. `files` has
/// the path and the text of every file in the repository.
pub fn breaches(files: &[(String, String)]) -> Vec<Breach> {
    let list = files.iter().find(|(path, _)| path == LIST_FILE).map_or("", |(_, text)| text);
    let listed = listed(list);
    let folders: BTreeSet<&str> =
        files.iter().filter_map(|(path, _)| Some(path.strip_prefix("lessons/")?.split_once('/')?.0)).collect();
    let breach = |path: String, found: &str, rule| Breach { path, line: 1, found: found.to_owned(), rule };
    let mut all = Vec::new();
    for folder in folders {
        if !listed.contains(&folder.replace('-', "_")) {
            let found = format!("`{folder}` is not in `lessons!`");
            all.push(breach(LIST_FILE.to_owned(), &found, LISTED));
        }
        for language in LANGUAGES {
            let path = format!("lessons/{folder}/{language}");
            if !files.iter().any(|(other, text)| *other == path && !text.trim().is_empty()) {
                all.push(breach(path, "missing or empty", BOTH_LANGUAGES));
            }
        }
    }
    all.extend(files.iter().flat_map(|(path, text)| in_template(path, text)));
    all
}

/// The additional breaches that a file of the template would have once it is copied into `lessons/`.
fn in_template(path: &str, text: &str) -> Vec<Breach> {
    let Some(inside) = path.strip_prefix(TEMPLATE) else {
        return Vec::new();
    };
    let known = super::breaches(path, text);
    let copied = super::breaches(&format!("{COPY}{inside}"), text).into_iter();
    let here = copied.map(|breach| Breach { path: path.to_owned(), ..breach });
    here.filter(|breach| !known.contains(breach)).collect()
}

/// Finds `include_str!` in a lesson's source.
pub fn in_code(source: &Source) -> Vec<Breach> {
    if !source.path.starts_with("lessons/") || source.module().is_none() {
        return Vec::new();
    }
    let includes = source.code.match_indices("include_str!");
    let breach = |(at, found): (usize, &str)| Breach {
        path: source.path.to_owned(),
        line: source.line(at),
        found: format!("`{found}`"),
        rule: SCRIPTS,
    };
    includes.map(breach).collect()
}

/// The identifiers inside the call of `lessons!`.
fn listed(list: &str) -> BTreeSet<String> {
    let code = Source::new(LIST_FILE, list).code;
    let from = code.find("\nlessons!").unwrap_or(code.len());
    let open = code[from..].find('{').map_or(code.len(), |open| from + open);
    words(&code[open..closing(&code, open)]).map(|(_, word)| word.to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    const MOD: &str = "mod raft;\nmod gossip; // raft\nmacro_rules! lessons {}\n\
        lessons! {\n    raft: \"raft\",\n}\nfn gossip() {}";

    fn check(folders: &[(&str, &[&str])], expect: &[(&str, &str)]) {
        let mut files = vec![(LIST_FILE.to_owned(), MOD.to_owned())];
        for (folder, names) in folders {
            let file = |name: &&str| (format!("lessons/{folder}/{name}"), "x".to_owned());
            files.extend(names.iter().map(file));
        }
        let found = breaches(&files);
        let found: Vec<_> = found.iter().map(|b| (b.path.as_str(), b.rule)).collect();
        assert_eq!(found, expect);
    }

    #[test]
    fn a_lesson_that_is_not_listed_is_caught() {
        check(&[("raft", &LANGUAGES)], &[]);
        check(&[("raft", &LANGUAGES), ("gossip", &LANGUAGES)], &[(LIST_FILE, LISTED)]);
    }

    #[test]
    fn a_script_that_a_lesson_includes_itself_is_caught() {
        let check = |path: &str, lines: &[usize]| {
            let text = "fn f() {}\nconst A: &str = include_str!(\"scripts/a.txt\");";
            let found = in_code(&Source::new(path, text));
            let found: Vec<usize> = found.iter().map(|breach| breach.line).collect();
            assert_eq!(found, lines, "{path}");
        };
        check("lessons/raft/src/tasks.rs", &[2]);
        check("lessons/raft/tests/lesson/main.rs", &[]);
        check("crates/kit/src/parts/tables.rs", &[]);
        check("src/cli/run.rs", &[]);
    }

    #[test]
    fn the_template_is_held_to_the_rules_of_lessons() {
        let path = format!("{TEMPLATE}src/story.rs");
        let found = breaches(&[(path.clone(), "include_str!(\"a.txt\");".to_owned())]);
        let found: Vec<_> = found.iter().map(|b| (&b.path, b.rule)).collect();
        assert_eq!(found, [(&path, SCRIPTS)]);
    }

    #[test]
    fn a_language_that_is_missing_is_caught() {
        check(&[("raft", &["en.md", "mod.rs"])], &[("lessons/raft/zh-CN.md", BOTH_LANGUAGES)]);
        check(&[("raft", &["zh-CN.md"])], &[("lessons/raft/en.md", BOTH_LANGUAGES)]);
    }
}
