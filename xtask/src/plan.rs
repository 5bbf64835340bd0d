//! Decides which chunk, or downloadable file, each piece of the split wasm goes into.
//!
//! A *split point* is a function declared with `kit::chunk!`. The splitter makes one *piece* for each split point, and
//! one for each set of split points that share code: hundreds in all. A piece that every lesson needs goes into one
//! shared chunk. A piece that only some lessons need is copied into each of them, so that a first visit does not grow
//! with the number of lessons. Other pieces are grouped by the parts of the page that need them.

use std::collections::{BTreeMap, BTreeSet};

/// The chunk for code that several other chunks share.
pub const SHARED: &str = "shared";
/// The chunk for code that the home page shares with other non-lesson chunks. It is separate so that the home page
/// loads without the code that only those others need.
const BASE: &str = "base";
/// The chunk for code that the lab shares with menus or panels, and that no lesson needs.
const PARTS: &str = "parts";
/// The chunk for code that menus or panels share with other chunks, and that neither a lesson nor the lab needs.
const FACES: &str = "faces";
/// The chunk for code that the lab shares with the pages, such as the checker of histories. No menu waits for it.
const ANALYSIS: &str = "analysis";
/// The chunk for code that the pages and grading share, with each other or as a copy.
const COURSES: &str = "courses";
/// The chunk of the home page.
pub const HOME: &str = "home";
/// The chunk of the inspector and of the story's tabs.
pub const PANELS: &str = "panels";
/// The chunk that encodes and decodes links, needed by all other non-lesson chunks.
pub const LINKS: &str = "links";
/// The chunk of the page where students write Python.
pub const WORKSHOP: &str = "workshop";
/// The chunk of the page *Design a system*, and the lesson that it builds on.
pub const DESIGNER: &str = "designer";
const DESIGN: &str = "design";
/// The chunk of the tab *Reading*.
const READING: &str = "reading";
/// The chunk of the tab *Practice*, and the name suffix of each lesson's questions.
const PRACTICE: &str = "practice";
pub const PRACTICE_OF: &str = "_practice";
/// The chunk of *My story*.
const STORY: &str = "story";
/// The chunk of the challenges. A first visit may wait for it, so it has its own copy of what it uses of other pages.
pub const CHALLENGES: &str = "challenges";
/// The chunk of *On call*, which builds on that of the challenges.
pub const ON_CALL: &str = "on_call";
/// The chunk of *What if*. Like that of the challenges, it needs no other page's.
pub const WHAT_IF: &str = "what_if";
/// The chunk of the home page's search in the lessons' text.
const TOPICS: &str = "topics";
/// The chunk that answers the reader in a lesson. The first action waits for it, so it needs no other but [`SHARED`].
pub const ACTIONS: &str = "actions";
/// The chunk of menus, dialogs, presenter mode and frames.
pub const TOOLS: &str = "tools";
/// The chunk of the pages beside the lessons.
const PAGES: &str = "pages";
/// The chunk that grades.
const CLASS: &str = "class";
/// The chunks of the page that are no lessons, besides the lab.
const NON_LESSON_CHUNKS: [&str; 16] = [
    HOME, ACTIONS, PANELS, PRACTICE, READING, STORY, CHALLENGES, LINKS, WORKSHOP, DESIGNER, CLASS, PAGES, TOOLS,
    TOPICS, WHAT_IF, ON_CALL,
];
/// The lab's name, and the name suffix of its per-lesson parts.
const LAB: &str = "lab";
const LAB_SUFFIX: &str = "_lab";

/// Maps the name of each file from the splitter to the names of the split points that need it.
pub type Pieces = BTreeMap<String, BTreeSet<String>>;

/// The chunks of the site: the name of each, and the files that are joined to it.
pub type Chunks = BTreeMap<String, Vec<String>>;

/// Reads which files the splitter made from the script that it wrote to load them.
///
/// A file shared by several split points is declared after a comment that lists them; a single split point's file is
/// named after it. A split point with no code left has no file.
pub fn pieces(script: &str) -> Result<Pieces, String> {
    let mut pieces = Pieces::new();
    let mut lines = script.lines().peekable();
    while let Some(line) = lines.next() {
        if let Some(names) = line.strip_circumfix("/* ", " */") {
            let file = lines.peek().and_then(|next| declared(next, "const __"));
            let file = file.ok_or("the splitter names no file after a list of split points")?;
            let needed_by = names.split(", ").map(str::to_owned).collect();
            pieces.insert(file.to_owned(), needed_by);
        } else if let Some(name) = declared(line, "export const __wasm_split_load_") {
            let needed_by = BTreeSet::from([name.to_owned()]);
            if !line.contains("async (_imp) => ({})") {
                pieces.insert(format!("split_{name}"), needed_by);
            }
        }
    }
    match pieces.is_empty() {
        true => Err("the splitter split nothing off: is the feature `split` on?".into()),
        false => Ok(pieces),
    }
}

/// The name that a line declares after the given prefix.
fn declared<'a>(line: &'a str, begin: &str) -> Option<&'a str> {
    line.strip_prefix(begin)?.split(' ').next()
}

/// Assigns each piece to its target chunks. The targets start as the lessons that need the piece. Its `others` users
/// then either get a copy or share one chunk. A piece that `has_variables` (mutable statics) is never copied, because
/// loading it again would reset them.
pub fn chunks(pieces: &Pieces, has_variables: impl Fn(&str) -> bool) -> Chunks {
    let all: BTreeSet<&str> = pieces.values().flat_map(lessons_among).collect();
    let mut chunks = Chunks::new();
    for (file, needed_by) in pieces {
        let mut targets = lessons_among(needed_by);
        let is_common = targets == all;
        // A lesson's questions, and the lab's part for it, are fetched after the lesson.
        let others = needed_by.iter().filter(|name| !targets.contains(lesson_of(name)));
        let mut others: BTreeSet<String> = others.cloned().collect();
        // Grading runs programs too, and loads the workshop for it.
        if others.contains(WORKSHOP) {
            others.remove(CLASS);
        }
        if others.contains(CHALLENGES) {
            others.remove(ON_CALL);
        }
        // These chunks get their own copy, so that they add nothing to a chunk that other pages load.
        let mut copiers = vec![WORKSHOP, DESIGNER, READING, STORY, CHALLENGES, ON_CALL, TOPICS, WHAT_IF];
        copiers.retain(|name| !has_variables(file) && others.remove(*name));
        // Practice gets a copy too: just one, however many lessons' questions need the piece.
        let practice =
            Vec::from_iter(needed_by.iter().filter(|name| is_practice_chunk(name) && others.contains(*name)));
        if !practice.is_empty() && !has_variables(file) {
            copiers.push(if let [only] = practice[..] { only } else { PRACTICE });
            others.retain(|name| !is_practice_chunk(name));
        }
        // The reader's first click waits for `actions`, so that chunk gets its own copy.
        if others.remove(ACTIONS) {
            targets.insert(ACTIONS);
            // Only an action opens the panels and the tools, so they need no copy.
            if others.iter().all(|name| [PANELS, TOOLS].contains(&name.as_str())) {
                others.clear();
            }
        }
        // A shared link waits for this chunk, so it takes a copy of what it shares with the home page.
        if others.contains(HOME) && others.remove(LINKS) {
            targets.insert(LINKS);
        }
        // If `pages` or `class` share a piece with only one of home, tools and panels, it is copied, so that the other
        // two do not download it.
        let is_pages_or_class = |name: &&String| [PAGES, CLASS].contains(&name.as_str());
        let rest = Vec::from_iter(others.iter().filter(|name| !is_pages_or_class(name)));
        let sharer = [HOME, TOOLS, PANELS].into_iter().find(|name| rest == [name]);
        if let Some(sharer) = sharer.filter(|_| others.len() > 1 && !has_variables(file)) {
            others.clear();
            targets.extend([sharer, COURSES]);
        }
        if !others.is_empty() {
            targets.insert(common_chunk(&others));
        }
        // A chunk needs no copy if one of its dependencies has the piece.
        copiers.retain(|name| !targets.iter().any(|target| dependencies(name).contains(target)));
        targets.extend(copiers);
        if targets.len() > 1 && (is_common || has_variables(file)) {
            targets = [SHARED].into();
        }
        for target in targets {
            chunks.entry(target.to_owned()).or_default().push(file.clone());
        }
    }
    chunks
}

/// The lessons among these split points.
fn lessons_among(needed_by: &BTreeSet<String>) -> BTreeSet<&str> {
    let names = needed_by.iter().map(String::as_str);
    names.filter(|name| !is_lab_chunk(name) && !is_practice_chunk(name) && !NON_LESSON_CHUNKS.contains(name)).collect()
}

/// The chunk for a piece that these split points need, none of which is a lesson.
fn common_chunk(needed_by: &BTreeSet<String>) -> &str {
    let mut names = needed_by.iter().map(String::as_str);
    if let (Some(only), None) = (names.next(), names.next()) {
        return only;
    }
    let mut names = needed_by.iter().map(String::as_str);
    if names.clone().all(is_lab_chunk) {
        return LAB;
    }
    // The chunks that take copies are among these only for a piece with variables, which cannot be copied.
    let is_in_lesson_page =
        names.clone().any(|name| [TOOLS, PANELS, READING, STORY].contains(&name) || is_practice_chunk(name));
    let needs_only_links = [CHALLENGES, ON_CALL, WHAT_IF].into_iter().any(|name| needed_by.contains(name));
    match (names.any(is_lab_chunk), is_in_lesson_page) {
        _ if needed_by.contains(HOME) && needs_only_links => SHARED,
        _ if needed_by.contains(HOME) => BASE,
        _ if needed_by.contains(LINKS) || needs_only_links => LINKS,
        _ if needed_by.contains(TOPICS) => BASE,
        (true, true) => PARTS,
        (true, false) => ANALYSIS,
        (false, true) => FACES,
        (false, false) => COURSES,
    }
}

/// Whether a chunk is the lab or a lesson's part of it.
fn is_lab_chunk(name: &str) -> bool {
    name == LAB || name.ends_with(LAB_SUFFIX)
}

/// Whether a chunk is the tab *Practice* or a lesson's questions.
fn is_practice_chunk(name: &str) -> bool {
    name == PRACTICE || name.ends_with(PRACTICE_OF)
}

fn lesson_of(name: &str) -> &str {
    name.strip_suffix(LAB_SUFFIX).or(name.strip_suffix(PRACTICE_OF)).unwrap_or(name)
}

/// The chunks that must be there for one to work, besides itself.
pub fn needs<'a>(chunks: &'a Chunks, chunk: &str) -> Vec<&'a str> {
    let dependencies = dependencies(chunk);
    let names = chunks.keys().map(String::as_str);
    names.filter(|name| dependencies.contains(name)).collect()
}

/// The dependencies of a chunk, including any that this build does not produce.
fn dependencies(chunk: &str) -> Vec<&str> {
    match chunk {
        SHARED => vec![],
        BASE | ACTIONS | LINKS => vec![SHARED],
        HOME => vec![SHARED, BASE],
        TOPICS => vec![SHARED, BASE, LINKS, HOME],
        PARTS => vec![SHARED, BASE, LINKS],
        FACES | ANALYSIS => vec![SHARED, BASE, LINKS, PARTS],
        CHALLENGES | WHAT_IF => vec![SHARED, LINKS],
        ON_CALL => vec![SHARED, LINKS, CHALLENGES],
        PANELS | TOOLS | PRACTICE => vec![SHARED, BASE, LINKS, PARTS, FACES, ACTIONS],
        READING => [dependencies(PANELS), vec![PANELS]].concat(),
        STORY => [dependencies(TOOLS), vec![TOOLS]].concat(),
        LAB => vec![SHARED, BASE, LINKS, PARTS, ANALYSIS],
        COURSES => vec![SHARED, BASE, LINKS, PARTS, FACES, ANALYSIS],
        CLASS => [dependencies(WORKSHOP), vec![WORKSHOP]].concat(),
        DESIGNER => [dependencies(COURSES), vec![COURSES, DESIGN, ACTIONS]].concat(),
        _ if is_practice_chunk(chunk) => [dependencies(PRACTICE), vec![PRACTICE, lesson_of(chunk)]].concat(),
        _ if NON_LESSON_CHUNKS.contains(&chunk) => [dependencies(COURSES), vec![COURSES]].concat(),
        _ => match chunk.strip_suffix(LAB_SUFFIX) {
            Some(lesson) => [dependencies(LAB), vec![LAB, lesson]].concat(),
            None => vec![SHARED],
        },
    }
}

/// Whether any lesson may need a chunk at any moment, so that it is kept for when there is no network.
/// Lessons, the lab, the workshop, the designer, *My story*, the challenges, *What if* and the search in the lessons'
/// text are kept once they were opened.
pub fn is_for_all(chunk: &str) -> bool {
    let on_demand = [LAB, WORKSHOP, DESIGNER, STORY, CHALLENGES, ON_CALL, WHAT_IF, TOPICS, ANALYSIS, COURSES];
    is_reserved(chunk) && !on_demand.contains(&chunk)
}

/// Whether the page has a chunk of its own with this name, which a lesson therefore cannot have.
pub fn is_reserved(name: &str) -> bool {
    [SHARED, BASE, PARTS, FACES, ANALYSIS, COURSES, LAB].contains(&name) || NON_LESSON_CHUNKS.contains(&name)
}

/// Whether [`LINKS`] names a chunk's file, and not the page's script, which every first visit loads.
pub fn is_listed_by_links(chunk: &str) -> bool {
    is_lab_chunk(chunk)
        || is_practice_chunk(chunk)
        || [WORKSHOP, DESIGNER, READING, CHALLENGES, ON_CALL, TOPICS, WHAT_IF].contains(&chunk)
}

/// The names of the lessons in a plan: those that the lab has a part for.
pub fn lessons(chunks: &Chunks) -> Vec<&str> {
    let names = chunks.keys().map(String::as_str);
    names.filter(|name| is_lesson(chunks, name)).collect()
}

/// Whether a chunk is a lesson's.
pub fn is_lesson(chunks: &Chunks, chunk: &str) -> bool {
    chunks.contains_key(&format!("{chunk}{LAB_SUFFIX}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCRIPT: &str = "\
import { initSync } from \"./site.js\";
/* paxos, raft */
const __chunk_1 = makeLoad(() => {
    const src = fetch(new URL(\"./chunk_1.wasm\", import.meta.url));
}
, []);
/* raft, raft_lab */
const __chunk_2 = makeLoad(() => {
, []);
/* lab, raft_lab */
const __chunk_4 = makeLoad(() => {
, []);
export const __wasm_split_load_raft_lab = wrapAsyncCb(makeLoad(() => {
}
, [__chunk_2]));
export const __wasm_split_load_raft = wrapAsyncCb(makeLoad(() => {
}
, [__chunk_1, __chunk_2]));
export const __wasm_split_load_tools = wrapAsyncCb(makeLoad(() => async (_imp) => ({}), []));
";

    #[test]
    fn any_two_pages_load_the_variables_that_they_share() {
        for (one, other) in NON_LESSON_CHUNKS.iter().flat_map(|one| NON_LESSON_CHUNKS.map(|other| (*one, other))) {
            let pieces = Pieces::from([("piece".to_owned(), set(&[one, other])), ("raft".to_owned(), set(&["raft"]))]);
            let plan = chunks(&pieces, |_| true);
            let (target, _) = plan.iter().find(|(_, files)| files[0] == "piece").expect("it is in a chunk");
            assert!(
                target == one || dependencies(one).contains(&target.as_str()),
                "{one} shares with {other} in {target}"
            );
        }
    }

    fn set(names: &[&str]) -> BTreeSet<String> {
        names.iter().map(|name| (*name).to_owned()).collect()
    }

    #[test]
    fn pieces_are_read_with_what_needs_them() {
        let expect = [
            ("chunk_1", set(&["paxos", "raft"])),
            ("chunk_2", set(&["raft", "raft_lab"])),
            ("chunk_4", set(&["lab", "raft_lab"])),
            ("split_raft", set(&["raft"])),
            ("split_raft_lab", set(&["raft_lab"])),
        ];
        let expect: Pieces = expect.map(|(file, set)| (file.to_owned(), set)).into();
        assert_eq!(pieces(SCRIPT), Ok(expect));
        assert!(pieces("export const other = 1;").is_err());
        assert!(pieces("/* a, b */\nlet c = 1;").is_err());
    }

    /// The chunks that get a piece which these split points need, on a site of three lessons.
    fn targets(names: &[&str], has_variables: bool) -> String {
        let lessons = ["paxos", "raft", "retry"];
        let mut pieces: Pieces = lessons.map(|name| (name.into(), set(&[name]))).into();
        pieces.insert("it".into(), set(names));
        let mut chunks = chunks(&pieces, |_| has_variables);
        chunks.retain(|_, files| files.iter().any(|file| file == "it"));
        chunks.into_keys().collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn practice_takes_copies_and_adds_nothing_to_a_lesson() {
        let check = |names: &[&str], expect: &str| assert_eq!(targets(names, false), expect, "{names:?}");
        check(&["raft_practice"], "raft_practice");
        check(&["raft", "raft_practice"], "raft");
        check(&["paxos", "raft_practice"], "paxos raft_practice");
        check(&["paxos_practice", "raft_practice"], PRACTICE);
        check(&[PRACTICE, "raft_practice"], PRACTICE);
        check(&["raft_lab", "raft_practice"], "raft_lab raft_practice");
        let with_variables = targets(&["paxos_practice", "raft_practice"], true);
        for chunk in ["raft", PRACTICE, &with_variables] {
            assert!(dependencies("raft_practice").contains(&chunk), "{chunk} is loaded before the questions");
        }
    }

    #[test]
    fn pages_that_grade_quizzes_have_what_they_share_with_the_questions() {
        for (page, has_variables) in [(CLASS, false), (CLASS, true), (PAGES, false), (PAGES, true)] {
            let users = [page, PRACTICE, "raft_practice"];
            let targets = targets(&users, has_variables);
            for user in users {
                assert!(
                    targets.split(' ').any(|target| target == user || dependencies(user).contains(&target)),
                    "{user}: {targets}"
                );
            }
        }
    }

    #[test]
    fn a_lesson_gets_only_the_pieces_that_it_needs() {
        let check = |names: &[&str], expect: &str| assert_eq!(targets(names, false), expect);
        check(&["raft_lab"], "raft_lab");
        check(&["raft", "raft_lab"], "raft");
        check(&["lab", "raft_lab"], "lab");
        check(&["paxos_lab", "raft_lab"], "lab");
        check(&["paxos", "raft"], "paxos raft");
        check(&["paxos", "raft", "retry", "tools"], SHARED);
        check(&["paxos_lab", "raft"], "paxos_lab raft");
        check(&["links", "tools"], LINKS);
        check(&["class", "workshop"], WORKSHOP);
        check(&["home", "lab"], BASE);
        check(&["home", "lab", "links"], "base links");
        check(&["lab", "tools"], PARTS);
        check(&["lab", "pages"], ANALYSIS);
        check(&["class", "pages"], COURSES);
        check(&["pages", "tools"], "courses tools");
        check(&["pages", "panels", "tools"], FACES);
        check(&["panels", "raft", "tools"], "faces raft");
    }

    #[test]
    fn the_workshop_moves_no_piece_to_a_chunk_that_more_visits_load() {
        let check = |other: &[&str], expect: &str| {
            assert_eq!(targets(&[other, &[WORKSHOP]].concat(), false), expect);
        };
        check(&[], "workshop");
        check(&["raft"], "raft workshop");
        check(&["lab", "raft_lab"], "lab workshop");
        check(&["home"], "home workshop");
        check(&["lab", "tools"], PARTS);
        check(&["links"], LINKS);
        check(&["paxos", "raft", "retry"], SHARED);
        assert_eq!(targets(&["lab", WORKSHOP], true), ANALYSIS);
        assert!(!is_for_all(WORKSHOP));
    }

    #[test]
    fn what_if_takes_copies_and_waits_for_neither_the_lab_nor_the_pages() {
        assert_eq!(targets(&[WHAT_IF, LAB], false), "lab what_if");
        assert_eq!(targets(&[WHAT_IF, PAGES, "raft"], false), "pages raft what_if");
        assert_eq!(dependencies(WHAT_IF), [SHARED, LINKS]);
        assert!(!is_for_all(WHAT_IF) && is_listed_by_links(WHAT_IF));
    }

    #[test]
    fn no_task_waits_for_reading() {
        assert_eq!(targets(&[READING], false), READING);
        assert_eq!(targets(&[READING, "home"], false), "home reading");
        assert_eq!(targets(&[READING, PANELS], false), PANELS);
        assert!(dependencies(READING).contains(&PANELS) && !dependencies(PANELS).contains(&READING));
    }

    #[test]
    fn the_home_page_does_not_wait_for_its_search() {
        assert_eq!(targets(&[TOPICS], false), TOPICS);
        assert_eq!(targets(&[TOPICS, TOOLS], false), "tools topics");
        assert_eq!(targets(&[TOPICS, HOME], false), HOME);
        assert!(!is_for_all(TOPICS) && is_listed_by_links(TOPICS));
    }

    #[test]
    fn the_first_action_waits_for_one_chunk() {
        assert_eq!(targets(&[ACTIONS, "home", "tools"], false), "actions base");
        assert_eq!(targets(&[ACTIONS, "raft"], false), "actions raft");
        assert_eq!(targets(&[ACTIONS, "pages"], true), SHARED);
        assert_eq!(dependencies(ACTIONS), [SHARED]);
        assert_eq!(targets(&[ACTIONS, PANELS, TOOLS], false), ACTIONS);
        assert!([PANELS, TOOLS].iter().all(|it| dependencies(it).contains(&ACTIONS)));
    }

    #[test]
    fn variables_are_loaded_once() {
        assert_eq!(targets(&["paxos", "raft"], true), SHARED);
        assert_eq!(targets(&["pages", "tools"], true), FACES);
        assert_eq!(targets(&["raft", "raft_lab"], true), "raft");
        assert_eq!(targets(&["class", "workshop"], true), WORKSHOP);
    }

    #[test]
    fn a_chunk_needs_what_is_there_of_what_it_shares() {
        let chunks = chunks(&pieces(SCRIPT).unwrap(), |_| false);
        assert_eq!(needs(&chunks, "raft_lab"), ["lab", "raft", SHARED]);
        assert_eq!(needs(&chunks, "raft"), [SHARED]);
        assert_eq!(needs(&chunks, SHARED), [""; 0]);
        let beside: Pieces = [
            ("of_home", set(&["home", "tools"])),
            ("of_links", set(&["links", "tools"])),
            ("split_home", set(&["home"])),
        ]
        .map(|(file, set)| (file.to_owned(), set))
        .into();
        let beside = super::chunks(&beside, |_| false);
        assert_eq!(needs(&beside, HOME), [BASE]);
        assert_eq!(needs(&beside, LINKS), [""; 0]);
        assert_eq!(lessons(&chunks), ["raft"]);
        assert!(is_for_all(SHARED) && is_for_all("tools"));
        assert!(!is_for_all("raft") && !is_for_all("raft_lab") && !is_for_all(LAB));
    }
}
