//! Checks that each folder imports only from the layers below it. Cargo enforces this between crates, and this rule
//! within one.
//!
//! A file *names* a folder if any path in its code leads there, and that dependency is an *arrow*. Paths are found in
//! the text, from `crate::`, a crate's name, or a chain of `super::`.

use super::Breach;
use super::session::SESSION;
use super::source::{Source, closing, is_word, words};

/// Each folder, with the folders that it may import from.
const MAY_NAME: [(&str, &[&str]); 17] = [
    ("sim", &[]),
    ("i18n", &[]),
    ("scene", &["sim"]),
    ("board", &["sim", "scene", "internal", "i18n"]),
    ("protocols", &["sim"]),
    ("checks", &["sim", "protocols", "i18n"]),
    ("explore", &["sim", "protocols", "checks", "i18n"]),
    ("internal", &["sim", "checks", "explore", "i18n"]),
    ("check", &["sim", "checks", "explore", "internal", "i18n"]),
    ("session", &["internal", "sim", "protocols", "checks", "explore", "board", "scene", "i18n"]),
    ("lessons", &["sim", "protocols", "checks", "explore", "session", "scene", "i18n"]),
    ("homework", &["sim", "session", "lessons", "i18n"]),
    ("histories", &["checks", "session", "strings", "i18n"]),
    ("strings", &["sim", "checks", "session", "i18n"]),
    ("what_if", &["sim", "protocols", "checks", "session", "lessons", "homework", "i18n"]),
    ("ui", BELOW_UI_AND_CLI),
    ("cli", BELOW_UI_AND_CLI),
];
const BELOW_UI_AND_CLI: &[&str] = &[
    "sim",
    "protocols",
    "checks",
    "explore",
    "session",
    "lessons",
    "homework",
    "histories",
    "what_if",
    "strings",
    "board",
    "scene",
    "i18n",
];

/// The folders and top files of `session`, each with those that it may name.
const IN_SESSION: [(&str, &[&str]); 14] = [
    ("script", &[]),
    ("describe", &[]),
    ("lesson", &[]),
    ("measurement", &["lesson"]),
    ("api", &["script", "lesson"]),
    ("world", &["script", "lesson", "api"]),
    ("view", &["describe", "lesson", "api", "world"]),
    ("run", &["script", "lesson", "api", "world", "view"]),
    ("search", &["script", "lesson", "api", "world", "run"]),
    ("words", &["script", "describe", "lesson", "api", "run"]),
    ("export", &["lesson", "api", "world", "run"]),
    ("narration", &["script", "lesson", "api", "world", "view", "run"]),
    ("play", &["script", "lesson", "api", "world", "view", "run", "search", "words"]),
    ("playground", &["script", "lesson", "api", "world", "run", "narration", "play"]),
];

/// The folders of `ui`. Each may name the earlier ones.
const IN_UI: [&str; 10] =
    ["model", "browser", "widgets", "site", "stage", "lab", "inspector", "column", "lesson_page", "pages"];
/// The loose files of `ui`. They stand above all folders, and may name each other.
const UI_TOP: [&str; 3] = ["app", "startup", "wiring"];
const UI: &str = "src/ui/";
/// The folders and top files of the crate `homework`. Each may name the earlier ones.
const IN_HOMEWORK: [&str; 18] = [
    "text",
    "syntax",
    "progress",
    "query",
    "briefs",
    "quiz",
    "seat",
    "scorm",
    "file",
    "course",
    "earlier",
    "hand_in",
    "intake",
    "identity",
    "replay",
    "marks",
    "gradebook",
    "syllabus",
];
const HOMEWORK: &str = "crates/homework/src/";

const UNLISTED: &str = "each folder and top file of session, ui and homework has a row in IN_SESSION, IN_UI, \
    UI_TOP or IN_HOMEWORK, or its arrows would go unchecked";
const REEXPORT: &str = "within session, ui and homework an item is imported from the folder that defines it: \
    the re-exports of their mod.rs or lib.rs would hide a cycle";
const ARROW: &str = "arrows between folders point down only, so that each can be read, built and \
    tested without what stands above it";
const PLAIN: &str = "scene is plain data for drawing: it may name sim's plain types, not worlds \
    or protocols, so that any lesson can be drawn by the same code";
const BROWSER: &str = "only src/ui, apart from model/, and src/main.rs may name the browser, so \
    that everything else builds and is tested natively";
const TERMINAL: &str = "only src/cli may name what reads arguments and draws progress, so that \
    everything else builds for the page";

const BROWSER_CRATES: [&str; 9] = [
    "yew",
    "web_sys",
    "wasm_bindgen",
    "wasm_bindgen_futures",
    "js_sys",
    "gloo",
    "gloo_events",
    "gloo_render",
    "gloo_storage",
];
const TERMINAL_CRATES: [&str; 2] = ["clap", "indicatif"];
/// The types of `sim` that know a protocol.
const NOT_PLAIN: [&str; 9] =
    ["World", "WorldConfig", "Protocol", "Slot", "InFlight", "Cx", "Effects", "Record", "What"];

pub fn breaches(source: &Source) -> Vec<Breach> {
    let mut all = Vec::new();
    let folder = source.folder();
    let folder = folder.as_deref();
    let breach = |at, word: &str, rule| Breach {
        path: source.path.to_owned(),
        line: source.line(at),
        found: format!("`{word}`"),
        rule,
    };
    if source.module().is_none() {
        return homework_breaches(source).into_iter().map(|(at, word, rule)| breach(at, word, rule)).collect();
    }
    let is_page = folder == Some("ui") && !source.path.starts_with("src/ui/model/") || source.path == "src/main.rs";
    for (at, word) in source.words() {
        let is_browser = BROWSER_CRATES.contains(&word) || word.starts_with("gloo_");
        if is_browser && !is_page {
            all.push(breach(at, word, BROWSER));
        }
        if TERMINAL_CRATES.contains(&word) && folder != Some("cli") {
            all.push(breach(at, word, TERMINAL));
        }
        if folder == Some("scene") && NOT_PLAIN.contains(&word) {
            all.push(breach(at, word, PLAIN));
        }
    }
    let known = MAY_NAME.iter().find(|(known, _)| Some(*known) == folder);
    if let Some((folder, allowed)) = known {
        for (at, named) in folders_named(source) {
            let is_folder = MAY_NAME.iter().any(|(folder, _)| *folder == named);
            if is_folder && named != *folder && !allowed.contains(&named) {
                all.push(breach(at, named, ARROW));
            }
        }
    }
    let within = session_breaches(source).into_iter().chain(ui_breaches(source));
    all.extend(within.map(|(at, word, rule)| breach(at, word, rule)));
    all
}

/// A breach: its byte offset, the offending name, and the rule.
type Found<'a> = (usize, &'a str, &'static str);

fn session_breaches<'a>(source: &'a Source) -> Vec<Found<'a>> {
    let row = |name: &str| IN_SESSION.iter().find(|(known, _)| *known == name);
    breaches_within(source, SESSION, |name| Some(row(name)?.1.to_vec()))
}

fn ui_breaches<'a>(source: &'a Source) -> Vec<Found<'a>> {
    let may_name = |name: &str| match IN_UI.iter().position(|known| *known == name) {
        Some(index) => Some(IN_UI[..index].to_vec()),
        None => UI_TOP.contains(&name).then(|| [&IN_UI[..], &UI_TOP].concat()),
    };
    breaches_within(source, UI, may_name)
}

fn homework_breaches<'a>(source: &'a Source) -> Vec<Found<'a>> {
    let index = |name: &str| IN_HOMEWORK.iter().position(|known| *known == name);
    breaches_within(source, HOMEWORK, |name| Some(IN_HOMEWORK[..index(name)?].to_vec()))
}

/// Finds a file's imports from a later layer of `folder`, or through the folder's re-exports. `may_name` gives the
/// layers that a layer may import, or `None` for a name that is not a layer.
fn breaches_within<'a>(
    source: &'a Source,
    folder: &str,
    may_name: impl Fn(&str) -> Option<Vec<&'static str>>,
) -> Vec<Found<'a>> {
    let inside = source.path.strip_prefix(folder);
    let Some(inside) = inside.filter(|inside| !matches!(*inside, "mod.rs" | "lib.rs")) else {
        return Vec::new();
    };
    let root = folder.rsplit('/').nth(1).filter(|name| *name != "src").unwrap_or("crate");
    let own = inside.split(['/', '.']).next().unwrap_or(inside);
    let Some(allowed) = may_name(own) else {
        return vec![(0, own, UNLISTED)];
    };
    let code = &source.code;
    let mut named = Vec::new();
    for (at, word) in source.words() {
        // If a path reaches the folder's root here, by name or by enough `super`s, find where that prefix ends.
        let end = if word == root && !code[..at].ends_with("super::") {
            // `run::session` is a file, not the top.
            (!code[..at].ends_with("run::")).then_some(at + word.len())
        } else if word == "super" && !code[..at].ends_with("super::") {
            let (supers, end) = count_supers(code, at);
            let is_nested = source.is_test(at) && !inside.ends_with("tests.rs");
            (supers == depth(inside) + usize::from(is_nested)).then_some(end)
        } else {
            None
        };
        if let Some(end) = end {
            named.extend(next_segments(code, end));
            named.extend(code[end..].starts_with("::*").then_some((end, "*")));
        }
    }
    let to_breach = |(at, name): (usize, &'a str)| match may_name(name) {
        None => Some((at, name, REEXPORT)),
        Some(_) => (name != own && !allowed.contains(&name)).then_some((at, name, ARROW)),
    };
    named.into_iter().filter_map(to_breach).collect()
}

/// The top-level modules that the file's paths lead to, with byte offsets: `sim` for `crate::sim::World`.
fn folders_named<'a>(source: &'a Source) -> Vec<(usize, &'a str)> {
    let mut named = Vec::new();
    let is_in_lesson = source.path.starts_with("lessons/");
    // In a lesson's crate, every top-level module but the protocol belongs to the layer `lessons`.
    let own = |(at, name): (usize, &'a str)| match name {
        "protocol" | "protocols" => (at, "protocols"),
        _ if is_in_lesson => (at, "lessons"),
        _ => (at, name),
    };
    for (at, root) in source.words() {
        let after = at + root.len();
        let is_path = source.code[after..].starts_with("::");
        if is_in_lesson && root == "kit" && is_path {
            named.push((at, "session"));
        } else if matches!(root, "engine" | "kit") {
            named.extend(next_segments(&source.code, after));
        } else if matches!(root, "crate" | "netsplit") {
            let all = next_segments(&source.code, after).into_iter().map(own);
            named.extend(all);
        } else if root == "super" && !source.code[..at].ends_with("super::") {
            let (supers, after) = count_supers(&source.code, at);
            // `>=`, because an inline module needs one more `super` to reach the crate's root.
            if supers >= depth(source.path) {
                named.extend(next_segments(&source.code, after).into_iter().map(own));
            }
        }
    }
    named
}

/// How many modules deep a file is: `src/sim/world/apply.rs` is 3, `src/sim/mod.rs` is 1.
fn depth(path: &str) -> usize {
    let inside = path.rsplit("src/").next().unwrap_or(path);
    let folders = inside.matches('/').count();
    if path.ends_with("/mod.rs") { folders } else { folders + 1 }
}

/// How many `super`s follow each other, and where the last ends.
fn count_supers(code: &str, mut at: usize) -> (usize, usize) {
    let mut supers = 0;
    while code[at..].starts_with("super") {
        supers += 1;
        at += "super".len();
        if code[at..].starts_with("::super") {
            at += "::".len();
        }
    }
    (supers, at)
}

/// The path segments that follow the `::` at this offset: `a` for `::a::b`, and `a` and `c` for `::{a::b, c}`.
fn next_segments(code: &str, at: usize) -> Vec<(usize, &str)> {
    let Some(rest) = code[at..].strip_prefix("::") else {
        return Vec::new();
    };
    let start = at + "::".len();
    if !rest.starts_with('{') {
        let first = words(rest).next().filter(|(offset, _)| *offset == 0);
        return first.map(|(_, word)| (start, word)).into_iter().collect();
    }
    let group = &code[start + 1..closing(code, start)];
    let mut depth = 0_i32;
    let mut at_head = true;
    let mut found = Vec::new();
    for (offset, byte) in group.bytes().enumerate() {
        match byte {
            b'{' => depth += 1,
            b'}' => depth -= 1,
            b',' if depth == 0 => at_head = true,
            _ if is_word(byte) && at_head => {
                at_head = false;
                let word = words(&group[offset..]).next().map_or("", |(_, word)| word);
                found.push((start + 1 + offset, word));
            }
            _ => {}
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(path: &str, text: &str, expect: &[(usize, &str, &str)]) {
        super::super::source::check(breaches, path, text, expect);
    }

    #[test]
    fn an_arrow_up_is_caught_however_it_is_written() {
        check("src/sim/time.rs", "\nuse crate::session::Run;", &[(2, "session", ARROW)]);
        check("src/sim/time.rs", "fn a() { crate::i18n::f() }", &[(1, "i18n", ARROW)]);
        check("src/checks/lin.rs", "use crate::{sim::A, explore::{B, sim}};", &[(1, "explore", ARROW)]);
        check("crates/engine/src/protocols/client.rs", "use super::super::checks::A;", &[(1, "checks", ARROW)]);
        let protocol = "lessons/raft/src/protocol/log.rs";
        check(protocol, "use engine::{sim::A, checks::B};", &[(1, "checks", ARROW)]);
        check(protocol, "use kit::noted;", &[(1, "session", ARROW)]);
        check(protocol, "use crate::story::A;", &[(1, "lessons", ARROW)]);
        check(protocol, "use super::super::story::A;", &[(1, "lessons", ARROW)]);
        check(protocol, "use crate::protocol::A; use engine::sim::B;", &[]);
        check("src/protocols/mod.rs", "use super::lessons::A;", &[(1, "lessons", ARROW)]);
        check("src/session/run.rs", "use netsplit::ui;", &[(1, "ui", ARROW)]);
        check("src/i18n/mod.rs", "use crate::sim::Micros;", &[(1, "sim", ARROW)]);
        check("src/ui/app.rs", "use crate::cli::A;", &[(1, "cli", ARROW)]);
    }

    #[test]
    fn arrows_down_and_words_that_are_no_paths_are_fine() {
        check("src/session/run.rs", "use crate::{checks::A, sim::B};\nuse super::face::C;", &[]);
        check("src/sim/world/apply.rs", "use super::super::network::Fate;", &[]);
        check("src/sim/fault.rs", "// crate::session\nlet session = \"crate::ui\";", &[]);
        check("src/checks/lin.rs", "mod tests { use super::super::Watch; use crate::sim; }", &[]);
        check("src/cli/run.rs", "use crate::{lessons, session};", &[]);
        check("tests/web.rs", "use netsplit::ui::App; use yew::Html;", &[]);
    }

    #[test]
    fn a_cycle_within_session_is_caught_however_it_is_written() {
        let check = |file: &str, text, expect: &[_]| check(&format!("{SESSION}{file}"), text, expect);
        let up = [(1, "run", ARROW)];
        check("world/a.rs", "use crate::session::run::A;", &up);
        check("world/a.rs", "use crate::session::{api::A, run::B};", &up);
        check("world/a.rs", "use crate::{session::run::A};", &up);
        check("world/a.rs", "fn a() { super::super::run::b() }", &up);
        check("script.rs", "use super::run::A;", &up);
        check("world/a.rs", "use crate::session::Run;", &[(1, "Run", REEXPORT)]);
        check("words/mod.rs", "use super::*;", &[(1, "*", REEXPORT)]);
        check("new/a.rs", "", &[(1, "new", UNLISTED)]);
        check("run/a.rs", "use crate::session::run::session::Session; use super::b::B;", &[]);
        check("script.rs", "#[cfg(test)] mod tests { use super::*; }", &[]);
    }

    #[test]
    fn a_folder_of_the_page_names_only_earlier_ones() {
        let check = |file: &str, text, expect: &[_]| check(&format!("{UI}{file}"), text, expect);
        check("stage/a.rs", "use crate::ui::{site::A, stage::B};", &[]);
        check("app.rs", "use super::{pages::A, wiring::B};", &[]);
        check("stage/a.rs", "use crate::ui::lab::A;", &[(1, "lab", ARROW)]);
        check("stage/mod.rs", "use super::app::A;", &[(1, "app", ARROW)]);
        let old = "use crate::ui::store;";
        check("stage/a.rs", old, &[(1, "store", REEXPORT)]);
        check("loose.rs", "", &[(1, "loose", UNLISTED)]);
        check("model/a.rs", "use yew::A;", &[(1, "yew", BROWSER)]);
    }

    #[test]
    fn homework_flows_one_way() {
        let check = |file: &str, text, expect: &[_]| check(&format!("{HOMEWORK}{file}"), text, expect);
        let up = [(1, "identity", ARROW)];
        check("intake/a.rs", "use crate::{hand_in::A, identity::B};", &up);
        check("intake/a.rs", "fn a() { super::super::identity::b() }", &up);
        check("intake/mod.rs", "use super::identity::A;", &up);
        check("file.rs", "use super::identity::A;", &up);
        check("intake/a.rs", "use crate::code::A;", &[(1, "code", REEXPORT)]);
        check("loose.rs", "", &[(1, "loose", UNLISTED)]);
        check("marks/a.rs", "pub(crate) use crate::identity::A; use super::B;", &[]);
        check("file.rs", "#[cfg(test)] mod tests { use super::*; }", &[]);
        check("lib.rs", "pub use crate::replay::code;", &[]);
    }

    #[test]
    fn the_arrows_of_session_have_no_cycle() {
        for (index, (name, allowed)) in IN_SESSION.iter().enumerate() {
            let is_earlier = |named: &&str| IN_SESSION[..index].iter().any(|row| row.0 == *named);
            assert!(allowed.iter().all(is_earlier), "{name} names a later row");
        }
    }

    #[test]
    fn the_browser_outside_the_page_is_caught() {
        for name in ["yew", "web_sys", "wasm_bindgen", "js_sys", "gloo_timers"] {
            let text = format!("use {name}::A;");
            check("src/session/run.rs", &text, &[(1, name, BROWSER)]);
            check("src/lib.rs", &text, &[(1, name, BROWSER)]);
            check("src/ui/app.rs", &text, &[]);
            check("src/main.rs", &text, &[]);
        }
    }

    #[test]
    fn the_terminal_outside_the_command_line_is_caught() {
        for name in ["clap", "indicatif"] {
            let text = format!("use {name}::A;");
            check("src/explore/random.rs", &text, &[(1, name, TERMINAL)]);
            check("src/bin/netsplit.rs", &text, &[(1, name, TERMINAL)]);
            check("src/cli/args.rs", &text, &[]);
        }
    }

    #[test]
    fn a_scene_that_knows_a_protocol_is_caught() {
        check("src/scene/mod.rs", "use crate::sim::{Leg, World};", &[(1, "World", PLAIN)]);
        check("src/scene/mod.rs", "use crate::sim::{Leg, Micros, NodeId};", &[]);
    }
}
