//! `netsplit questions`, which prints practice questions. For four kinds, the tests work out the answers independently,
//! from the papers' rules and the question's field `given`.

use crate::common::cli::{assert_refused, program, text};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{read_dir, read_to_string};
use std::process::Output;

fn netsplit(words: &str) -> Output {
    program().arg("questions").args(words.split_whitespace()).output().unwrap()
}

fn questions(words: &str) -> Vec<Value> {
    let output = netsplit(&format!("{words} --json"));
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stderr));
    serde_json::from_slice::<Value>(&output.stdout).unwrap()["questions"].as_array().unwrap().clone()
}

fn pool(lesson: &str, kind: &str) -> Vec<Value> {
    let pool = questions(&format!("{lesson} --kind {kind}"));
    assert!(pool.len() >= 20 && pool.iter().all(|it| it["kind"] == format!("{lesson}/{kind}")), "{kind}");
    pool
}

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap()
}

fn numbers(list: &Value) -> Vec<u64> {
    list.as_array().unwrap().iter().map(number).collect()
}

/// A log's last term and index, by which Raft compares logs.
fn last_term_and_index(log: &Value) -> (u64, u64) {
    let terms = numbers(log);
    (terms.last().copied().unwrap_or(0), terms.len() as u64)
}

/// The servers that three of the five would vote for, with their logs.
fn electable(question: &Value) -> BTreeMap<String, Vec<u64>> {
    let logs = question["given"]["logs"].as_object().unwrap();
    assert_eq!(logs.len(), 5);
    let winners = logs.iter().filter(|(_, own)| {
        logs.values().filter(|other| last_term_and_index(other) <= last_term_and_index(own)).count() >= 3
    });
    winners.map(|(name, log)| (name.clone(), numbers(log))).collect()
}

#[test]
fn a_question_has_its_fields_in_each_form() {
    let mut forms = BTreeSet::new();
    for it in questions("raft --count 18") {
        let word = |field: &str| it[field].as_str().unwrap_or_else(|| panic!("{field} of {it}"));
        let place = word("id").strip_prefix(&format!("{}/", word("kind"))).unwrap();
        assert_eq!(word("page"), format!("#/lesson/{}.{place}", word("kind").replace('/', "?practice=")));
        assert!(word("link").starts_with("#/lesson/raft?run=") && it["given"].is_object(), "{it}");
        assert!(["case", "text", "reason"].into_iter().all(|field| !word(field).is_empty()), "{it}");
        let (options, answer) = (it["options"].as_array().unwrap(), it["answer"].as_array().unwrap());
        assert!(options.iter().all(|option| option["id"].is_string() && option["text"].is_string()), "{it}");
        assert!(answer.iter().all(|id| options.iter().any(|option| option["id"] == *id)), "{it}");
        assert!(it["choose_all"].as_bool().unwrap() || answer.len() == 1, "{it}");
        assert_eq!(it["twin"].is_string(), answer[0] == "cannot-tell", "{it}");
        forms.insert(word("form").to_owned());
    }
    assert_eq!(Vec::from_iter(forms), ["do", "know", "work-out"]);
}

#[test]
fn a_vote_goes_to_an_up_to_date_candidate_once_in_a_term() {
    for it in pool("raft", "vote") {
        let (given, request) = (&it["given"], &it["given"]["request"]);
        let (own, request_term) = (number(&given["term"]), number(&request["term"]));
        let is_free = given["voted_for"].is_null() || given["voted_for"] == request["from"];
        let is_up_to_date =
            (number(&request["last_term"]), number(&request["last_index"])) >= last_term_and_index(&given["log"]);
        let expect = match (request_term > own || request_term == own && is_free) && is_up_to_date {
            true => "grant",
            false if request_term > own => "refuse-and-change-term",
            false => "refuse-and-keep-term",
        };
        assert_eq!(it["answer"], json!([expect]), "{it}");
    }
}

#[test]
fn a_server_can_win_if_its_log_is_as_new_as_those_of_a_majority() {
    for it in pool("raft", "electable") {
        assert_eq!(it["answer"], json!(Vec::from_iter(electable(&it).into_keys())), "{it}");
    }
}

#[test]
fn the_entries_that_all_possible_leaders_share_are_kept() {
    for it in pool("raft", "kept") {
        let logs = Vec::from_iter(electable(&it).into_values());
        let shared = logs.iter().map(|log| log.iter().zip(&logs[0]).take_while(|(one, other)| one == other).count());
        assert_eq!(it["answer"], json!([shared.min().unwrap().to_string()]), "{it}");
    }
}

#[test]
fn a_proposer_takes_the_value_of_the_highest_ballot_or_else_its_own() {
    for it in pool("paxos", "value") {
        let votes = it["given"]["promises"].as_array().unwrap().iter().filter(|vote| !vote.is_null());
        let value =
            votes.max_by_key(|vote| numbers(&vote["ballot"])).map_or(&it["given"]["own"], |vote| &vote["value"]);
        assert_eq!(it["answer"], json!([value.to_string()]), "{it}");
    }
}

/// How many kinds each lesson has recorded.
fn recorded_kinds() -> BTreeMap<String, usize> {
    let lessons = read_dir("lessons").unwrap().flatten().filter_map(|folder| {
        let pools = read_to_string(folder.path().join("recorded/practice.txt")).ok()?;
        let kinds = BTreeSet::from_iter(pools.lines().map(|line| line.split(' ').next())).len();
        Some((folder.file_name().into_string().unwrap(), kinds))
    });
    lessons.collect()
}

#[test]
fn only_texts_and_reasons_depend_on_the_language() {
    for (lesson, kinds) in recorded_kinds() {
        let [english, chinese] =
            ["en", "zh-CN"].map(|lang| questions(&format!("{lesson} --count {kinds} --lang {lang}")));
        assert_eq!((english.len(), chinese.len()), (kinds, kinds));
        for (mut one, mut other) in english.into_iter().zip(chinese) {
            for field in ["text", "reason"] {
                assert_ne!(one[field].take(), other[field].take());
            }
            for question in [&mut one, &mut other] {
                question["options"].as_array_mut().unwrap().iter_mut().for_each(|it| it["text"] = Value::Null);
            }
            assert_eq!(one, other);
        }
    }
}

#[test]
fn a_seed_decides_which_different_questions_are_drawn() {
    let [first, again, other] =
        [7, 7, 8].map(|seed| questions(&format!("paxos --kind value --count 20 --seed {seed}")));
    assert_eq!(first, again);
    assert_ne!(first, other);
    assert_eq!((first.len(), BTreeSet::from_iter(first.iter().map(|it| it["id"].as_str())).len()), (20, 20));
}

#[test]
fn flags_export_the_same_files_as_the_link_of_their_questions() {
    let (choice, site) = ("paxos --count 4 --seed 3", "https://example.org/a/");
    let ids = Vec::from_iter(questions(choice).iter().map(|it| it["id"].as_str().unwrap().replace('/', ".")));
    let link = format!(
        "{site}#/teach/exam?title=T&in=zh-CN&versions=1&q={}&date=D&points=3&instructions=I&v=2",
        ids.join(",")
    );
    for (format, each) in [("html", "<h3>"), ("key", "?practice="), ("moodle", "multichoice")] {
        let file = netsplit(&format!(
            "{choice} --title T --date D --points 3 --instructions I --lang zh-CN --site-url {site} --export {format}"
        ))
        .stdout;
        assert_eq!(text(&file).lines().filter(|line| line.contains(each)).count(), 4, "{format}");
        assert_eq!(netsplit(&format!("{link} --export {format}")).stdout, file, "{format}");
    }
    let many = netsplit(&format!("{choice} --versions 26 --only z --export html"));
    assert!(text(&many.stdout).contains("<h3>Z-4.") && text(&many.stderr).contains("too few moments"));
    let one = netsplit(&format!("{choice} --versions 26 --only c --export html")).stdout;
    let questions = Vec::from_iter(text(&one).lines().filter(|line| line.contains("<h3>")).map(str::to_owned));
    assert!(questions.len() == 4 && questions.iter().all(|it| it.contains("<h3>C-")));
}

#[test]
fn fixed_questions_and_all_lessons_are_exported_without_a_link() {
    let names = |words: &str| {
        let bank = netsplit(&format!("{words} --export moodle")).stdout;
        Vec::from_iter(text(&bank).split("<idnumber>").skip(1).map(|it| it.split('<').next().unwrap().to_owned()))
    };
    let [cache, fixed, drawn] = ["cache", "raft --kind guide", "all --count 12"].map(names);
    assert!(cache.len() >= 3 && cache.iter().all(|it| it.starts_with("cache/guide/")), "{cache:?}");
    assert!(fixed.len() >= 3 && fixed.iter().all(|it| it.starts_with("raft/guide/")), "{fixed:?}");
    assert!(
        drawn.len() == 12 && BTreeSet::from_iter(drawn.iter().map(|it| it.split('/').next())).len() > 2,
        "{drawn:?}"
    );
}

#[test]
fn what_cannot_be_asked_is_refused_by_name() {
    for (words, expect) in [
        ("raft --kind zebra", "no kind `zebra`"),
        ("cache", "only fixed questions, which need --export"),
        ("cache --kind vote --export html", "can only be `guide`"),
        ("cache --count 99 --export html", "not 99"),
        ("all", "needs --export"),
        ("raft --count 2 --export html --only B", "no version B"),
        ("raft --export html --only AB", "one letter"),
        ("raft --count 2 --export moodle --only A", "html or key"),
        ("raft --kind vote --count 81", "not 81"),
        ("raft --export pdf", "html, key or moodle"),
        ("raft --export html --json", "--json"),
        ("raft --versions 2", "--export"),
        ("raft --versions 3 --export html", "--only A to --only C"),
        ("raft --export html --versions 27", "1 to 26"),
        ("raft --export html --whole-pools", "needs --export moodle"),
        ("raft --export key --site-url example.org", "https://"),
        ("#/course?l=raft&v=1 --export html", "not an exam's link"),
        ("#/teach/exam?in=en&versions=1&q=&v=1 --export html", "no questions"),
        ("#/teach/exam?in=en&versions=1&q=raft.vote.1&v=1", "needs --export"),
        ("#/teach/exam?in=en&versions=1&q=raft.vote.1&v=1 --export html --versions 2", "leave out --versions"),
        ("#/teach/exam?in=en&versions=1&q=raft.vote.0&v=1 --export html", "no question raft/vote/0"),
    ] {
        assert_refused(&netsplit(words), &[words], expect);
    }
}

#[test]
fn every_lesson_with_pools_is_listed_and_there_are_at_least_fourteen_with_thirty_kinds() {
    let (recorded, source) = (recorded_kinds(), read_to_string("src/lessons/practice.rs").unwrap());
    let listed = source.lines().filter_map(|line| Some(line.trim().split_once("_practice: ")?.0.replace('_', "-")));
    assert_eq!(BTreeSet::from_iter(listed), BTreeSet::from_iter(recorded.keys().cloned()));
    assert!(recorded.len() >= 14 && recorded.values().sum::<usize>() >= 30, "{recorded:?}");
}
