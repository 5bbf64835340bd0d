//! The requests and lies that `netsplit lessons` lists.
//!
//! A *lie* is an act that makes a node misbehave. An *offer* is a listed act, with the parameters under which it works.

use crate::common::cli::{assert_refused, program, run_with_stdin, text};
use netsplit::lessons::{self, Entry};
use netsplit::session::words::{NamesOf, describe, parse, play};
use netsplit::session::{Params, Session};
use serde_json::Value;
use std::collections::BTreeSet;

fn printed(args: &[&str]) -> String {
    text(&run_with_stdin(program().args(args), b"").stdout).to_owned()
}

/// Each lesson, with its entry in `netsplit lessons --json`.
fn listed() -> Vec<(&'static Entry, Value)> {
    let list: Value = serde_json::from_str(&printed(&["lessons", "--json"])).expect("JSON");
    let list = list["lessons"].as_array().expect("a list").clone();
    lessons::all().iter().zip(list).collect()
}

fn offers<'a>(lesson: &'a Value, kind: &str) -> impl Iterator<Item = (&'a str, &'a Value)> + use<'a> {
    let offers = lesson[kind].as_array().expect("a list").iter();
    offers.map(|offer| (offer["act"].as_str().expect("an act"), &offer["params"]))
}

fn open(entry: &Entry, chosen: &Value) -> Box<Session> {
    let mut params = Params::defaults(entry.params);
    for spec in entry.params {
        let value = chosen[spec.key].as_str().and_then(|word| spec.parse(word));
        let with = params.with(entry.params, spec.key, value.expect("a value"));
        params = with.expect("an allowed value");
    }
    (entry.open)(params, 1).expect("the parameters are allowed")
}

#[test]
fn a_script_takes_every_listed_act_as_it_is_printed() {
    let list = printed(&["lessons"]);
    let mut lines = list.lines().map(str::trim);
    for (entry, lesson) in listed() {
        for (act, params) in offers(&lesson, "requests").chain(offers(&lesson, "lies")) {
            let id = entry.about.id;
            assert!(lines.any(|line| line == act), "{id}: {act}");
            let mut run = open(entry, params);
            let script = parse(&format!("100ms {act}\n300ms end"), &NamesOf(&run));
            let script = script.unwrap_or_else(|error| panic!("{id}: {error}"));
            assert_eq!(play(&mut run, &script), Ok(()), "{id}: {act}");
            assert!(!act.contains("0x"), "{id}: {act}");
        }
    }
}

/// The act and the first word of its request or lie, without numbers.
fn verb(act: &str) -> Option<String> {
    let words: Vec<&str> = act.split(' ').collect();
    let [kind @ ("request" | "lie"), _, first, ..] = words[..] else {
        return None;
    };
    let first = first.split(',').next()?;
    let letters: String = first.chars().filter(char::is_ascii_alphabetic).collect();
    (!letters.is_empty()).then(|| format!("{kind} {letters}"))
}

#[test]
fn what_a_stored_run_does_or_offers_is_listed() {
    let mut missing = BTreeSet::new();
    for (entry, lesson) in listed() {
        let acts = offers(&lesson, "requests").chain(offers(&lesson, "lies"));
        let known: BTreeSet<String> = acts.filter_map(|(act, _)| verb(act)).collect();
        let id = entry.about.id;
        let runs = std::fs::read_to_string(crate::common::record_path(id, "runs.txt"));
        for line in runs.expect("every lesson has stored runs").lines() {
            let (_, link) = line.split_once(' ').expect("a name and a link");
            let run = (entry.open_link)(link).expect("a stored run opens");
            let done = run.script().0.into_iter().map(|entry| entry.input);
            let offered = run.requests().into_iter();
            let offered = offered.map(|it| netsplit::sim::Input::Request(it.node, it.request));
            for input in done.chain(offered) {
                let act = describe(&input, &NamesOf(&run));
                let unknown = verb(&act).filter(|verb| !known.contains(verb));
                missing.extend(unknown.map(|verb| format!("{id}: {verb}")));
            }
        }
    }
    assert_eq!(missing, BTreeSet::new());
}

#[test]
fn a_refused_request_or_lie_is_answered_with_the_list() {
    for (entry, lesson) in listed() {
        for (kind, line, lang) in [("requests", "1s request 1 help", "en"), ("lies", "1s lie 1 help", "zh-CN")] {
            let args = ["run", entry.about.id, "--script", "-", "--lang", lang];
            let output = run_with_stdin(program().args(args), line.as_bytes());
            assert_refused(&output, &args, "`help`");
            for (act, _) in offers(&lesson, kind) {
                assert_refused(&output, &args, &format!("`{act}`"));
            }
        }
    }
    let script = "tests/scripts/unknown-request.txt";
    for (lesson, input, expect) in [
        ("dns-failover", script, "`request U1 get www`"),
        ("heartbeat", "-", "takes no requests"),
        ("voting", "-", "with `--param mode=quorum`: `request C1 add"),
    ] {
        let args = ["run", lesson, "--script", input];
        let output = run_with_stdin(program().args(args), b"1s request 1 help");
        assert_refused(&output, &args, expect);
    }
}
