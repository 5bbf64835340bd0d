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
