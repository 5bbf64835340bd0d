//! A property whose assumption a run breaks gets the verdict `unclaimed`, and is never reported as holding.

use super::{json, netsplit};
use crate::common::cli::text;

const SPLIT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/lessons/transactions/scripts/split.txt");

fn verdict<'a>(report: &'a serde_json::Value, id: &str) -> &'a serde_json::Value {
    let properties = report["properties"].as_array().unwrap();
    &properties.iter().find(|it| it["id"] == id).unwrap()["verdict"]
}

#[test]
fn a_run_says_since_when_and_why() {
    let args = ["run", "transactions", "--param", "mode=3pc", "--script", SPLIT];
    let output = netsplit(&args);
    let printed = text(&output.stdout);
    let line = printed.lines().find(|line| line.contains(" atomic ")).unwrap();
    assert!(line.starts_with("unclaimed") && line.contains("not claimed since"), "{line}");
    assert!(line.contains(", because "), "{line}");
    let (report, status) = json(&args);
    assert_eq!((verdict(&report, "money").as_str(), status), (Some("unclaimed"), Some(0)));
}

#[test]
fn random_faults_count_the_runs_without_a_claim() {
    let fuzz = |mode| json(&["fuzz", "transactions", "--param", mode, "--seeds", "0..10"]).0;
    assert!(fuzz("mode=3pc")["lessons"][0]["unclaimed"]["atomic"].as_u64() > Some(0));
    assert!(fuzz("mode=2pc")["lessons"][0]["unclaimed"]["atomic"].is_null());
}

#[test]
fn a_search_of_every_schedule_says_that_some_paths_have_no_claim() {
    let explore = |mode| {
        let budgets = "--param nodes=2 --requests 1 --crashes 0 --timers 0 --drops 1";
        let args = ["explore", "transactions", "--param", mode].into_iter();
        json(&args.chain(budgets.split(' ')).collect::<Vec<_>>()).0
    };
    assert_eq!(verdict(&explore("mode=3pc"), "atomic"), "unclaimed");
    assert_eq!(verdict(&explore("mode=2pc"), "atomic"), "holding");
}

/// What `netsplit run` says of a property at the end of a link.
fn line_of_run(lesson: &str, found: &serde_json::Value, property: &str) -> String {
    let output = netsplit(&["run", lesson, "--link", super::link_of(found)]);
    text(&output.stdout).lines().find(|line| line.contains(&format!(" {property} "))).unwrap().to_owned()
}

#[test]
fn each_search_gives_a_run_in_which_the_unclaimed_promise_is_in_fact_broken() {
    let search = |line: &str| json(&Vec::from_iter(line.split(' ')));
    let (explored, status) = search("explore foundations --param mode=timeout");
    let agreement = explored["properties"].as_array().unwrap().iter().find(|it| it["id"] == "agreement").unwrap();
    assert_eq!((agreement["verdict"].as_str(), status), (Some("unclaimed"), Some(0)));
    let mut runs = vec![agreement["broken_in_fact"].clone()];
    for options in ["", " --minimise", " --guided", " --late-messages"] {
        let (fuzzed, status) = search(&format!("fuzz foundations --param mode=timeout --seeds 0..200{options}"));
        assert_eq!(status, Some(0));
        runs.push(fuzzed["lessons"][0]["broken_in_fact"][0].clone());
    }
    for run in &runs {
        let line = line_of_run("foundations", run, "agreement");
        assert!(line.starts_with("unclaimed") && line.contains("in fact broken"), "{line}");
    }
    let printed = netsplit(&["fuzz", "foundations", "--param", "mode=timeout", "--seeds", "0..200"]).stdout;
    assert!(text(&printed).contains("\n  in fact broken  seed "), "{}", text(&printed));
    let (safe, _) = search("fuzz transactions --param mode=2pc --seeds 0..10");
    assert_eq!(safe["lessons"][0]["broken_in_fact"], serde_json::json!([]));
}
