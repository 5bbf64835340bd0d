//! Tests the exercises in which a learner builds a rule of the protocol by choosing among lines.
//!
//! A line is `Needed`, `Wrong` or `Idle` (harmless), and `chosen` is a bit mask of lines. With the needed lines the
//! protocol must make progress, and each mistake must be caught by the page's failure search (`hunt`).

use crate::seeds::runs;
use crate::{Lack, Tested};
use engine::i18n::Lang;
use kit::entry::Entry;
use kit::session::{
    BUILT_RUNS, Built, Choice, HuntAsk, HuntEnd, HuntReport, Params, Part, Rule, VARIANT, built_task, rules,
};
use std::cell::Cell;

/// The settings in which the page tries these lines.
pub(super) fn params_for_lines(entry: &Entry, built: Built) -> Params {
    let id = built_task(built.rule.id);
    let task = (entry.task_scripts)().into_iter().find(|task| task.id == id);
    let task = task.unwrap_or_else(|| panic!("{}: no task {id}", entry.about.id));
    let params = built.tried_in(entry.params, task.params);
    params.expect("the lesson has such settings")
}

/// Runs the page's failure search on the protocol with the `chosen` lines.
pub(super) fn search_with_lines(entry: &Entry, rule: &'static Rule, chosen: u32, runs_max: u32) -> HuntReport {
    let run = (entry.open)(params_for_lines(entry, Built { rule, chosen }), 1);
    let link = run.expect("they are allowed").link().expect("it fits");
    let request = HuntAsk {
        property: None,
        runs_max,
        disk_faults: Vec::new(),
        explore: None,
        // One run confirms an overdue *eventually*.
        shrink_max: 1,
    };
    (entry.hunt)(&link, &request, &mut |_| true).expect("the link opens")
}

fn rules_of(entry: &Tested) -> &'static [Rule] {
    let rules = rules(entry.params);
    entry.assert_has(Lack::Rules, !rules.is_empty());
    rules
}

fn for_each_rule(entry: &Tested, check: impl Fn(&Entry, &'static Rule)) {
    for rule in rules_of(entry) {
        check(entry, rule);
    }
}

pub fn a_lesson_with_several_variants_has_a_rule_to_build(entry: &Tested) {
    let has_rule = !rules(entry.params).is_empty();
    entry.assert_has(Lack::RuleForVariants, has_rule || entry.variants().count() < 2);
}

/// With the needed lines, the page must be able to make a run that solves the rule's task, to be handed in.
pub fn the_right_lines_get_on(entry: &Tested) {
    for_each_rule(entry, |entry, rule| {
        let chosen = rule.needed();
        let proof = kit::entry::proof(entry, Built { rule, chosen }, |seed| seed);
        assert!(proof.is_some(), "{} {}", entry.about.id, rule.id);
    });
}

pub fn each_single_mistake_is_caught(entry: &Tested) {
    let missed = Cell::new(0);
    for_each_rule(entry, |entry, rule| {
        for (place, line) in rule.lines.iter().enumerate() {
            if line.part == Part::Idle {
                continue;
            }
            let name = format!("{} {}, `{}`", entry.about.id, rule.id, line.id);
            let report = search_with_lines(entry, rule, rule.needed() ^ (1 << place), BUILT_RUNS);
            if matches!(report.end, HuntEnd::Found(_)) {
                println!("{name}: caught in run {} of {BUILT_RUNS}", report.runs);
            } else {
                println!("{name}: NOT caught");
                missed.set(missed.get() + 1);
            }
        }
    });
    assert_eq!(missed.get(), 0, "mistakes that were not caught");
}

/// Idle lines that make another of several equally good choices. Their runs differ, so they must pass the search instead.
const TIE_BREAKS: [(&str, &str); 1] = [("message-log", "highest")];

pub fn an_idle_line_changes_no_step(entry: &Tested) {
    let runs = runs(20).try_into().expect("few");
    for_each_rule(entry, |entry, rule| {
        let steps = |chosen| search_with_lines(entry, rule, chosen, runs).steps;
        let right = steps(rule.needed());
        for (place, line) in rule.lines.iter().enumerate() {
            if TIE_BREAKS.contains(&(entry.about.id, line.id)) {
                let report = search_with_lines(entry, rule, rule.needed() | 1 << place, BUILT_RUNS);
                assert!(!matches!(report.end, HuntEnd::Found(_)), "{} {}, `{}`", entry.about.id, rule.id, line.id);
            } else if line.part == Part::Idle {
                let with = steps(rule.needed() | 1 << place);
                assert_eq!(with, right, "{} {}, `{}`", entry.about.id, rule.id, line.id);
            }
        }
    });
}

/// A learner who chooses nothing, or everything, must not get away with it either.
pub fn no_lines_and_all_lines_are_caught(entry: &Tested) {
    for_each_rule(entry, |entry, rule| {
        for chosen in [0, (1 << rule.lines.len()) - 1] {
            let report = search_with_lines(entry, rule, chosen, BUILT_RUNS);
            let caught = matches!(report.end, HuntEnd::Found(_));
            assert!(caught, "{} {}: {chosen:b}", entry.about.id, rule.id);
        }
    });
}

pub fn every_line_has_words_and_none_without_a_line(entry: &Tested) {
    for lang in Lang::ALL {
        let prose = entry.prose(lang);
        let found = prose.iter().map(|(section, ..)| *section);
        let mut found: Vec<&str> = found.filter(|id| id.starts_with("build.")).collect();
        let lines = rules(entry.params).iter().flat_map(|rule| rule.lines.iter().map(move |line| (rule, line)));
        let mut expect: Vec<String> = lines.map(|(rule, line)| format!("build.{}.{}", rule.id, line.id)).collect();
        found.sort_unstable();
        expect.sort_unstable();
        assert_eq!(found, expect, "{} {lang:?}", entry.about.id);
    }
}

/// The name of a variant but for the ending of its last word: `StalePromiseCounts` is `stale-promise-counted`.
fn stem(name: &str) -> String {
    let name = name.to_lowercase();
    name.trim_end_matches("ed").trim_end_matches('s').to_owned()
}

/// Whether a task uses the variant, or a line of some rule corresponds to it.
fn is_exercised(entry: &Entry, variant: &Choice) -> bool {
    let mut tasks = (entry.task_scripts)().into_iter();
    let in_task = tasks.any(|task| task.params.contains(&(VARIANT, variant.value)));
    let mut lines = rules(entry.params).iter().flat_map(|rule| rule.lines);
    in_task || lines.any(|line| stem(line.variant_name()) == stem(&variant.name.replace('-', "")))
}

pub fn every_variant_is_the_matter_of_a_task_or_a_line_of_a_rule(entry: &Tested) {
    let unused = Vec::from_iter(entry.variants().filter(|it| !is_exercised(entry, it)).map(|it| it.name));
    println!("without a task or a line: {unused:?}");
    entry.assert_has(Lack::ExerciseForEachVariant, unused.is_empty());
    for variant in unused {
        let name = format!("variant.{variant}");
        let stored = entry.stored_runs().iter().find(|run| run.name == name);
        assert!(stored.is_some_and(|run| run.shows && !run.control_shows), "{name} needs a script that fails");
    }
}

/// The Code tab highlights each line's condition, which it finds by `data-variant`.
pub fn every_line_is_a_condition_in_the_protocols_source(entry: &Tested) {
    let html = entry.source().html;
    for rule in rules_of(entry) {
        for line in rule.lines {
            let place = format!("data-variant=\"{}\"", line.variant_name());
            assert!(html.contains(&place), "{} {place}", entry.about.id);
        }
    }
}

pub fn every_rule_mixes_lines_that_belong_with_lines_that_do_not(entry: &Tested) {
    for_each_rule(entry, |entry, rule| {
        for part in [Part::Needed, Part::Wrong, Part::Idle] {
            let has = rule.lines.iter().any(|line| line.part == part);
            assert!(has, "{} {} has no {part:?} line", entry.about.id, rule.id);
        }
        let defaults = Params::defaults(entry.params);
        assert_eq!(defaults.built(entry.params), None, "nobody has built it yet");
    });
}
