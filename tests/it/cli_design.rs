//! `netsplit design`, and the grading of a level.
//!
//! A design is a set of choices that cost coins. Its scorecard has a cell for each incident that it must survive. A
//! level and a brief (a scenario with targets of its own) each set the incidents and the budget.

use crate::common::cli::program;
use serde_json::{Value, json};
use std::process::Output;

const WINNING: &str = "servers=2 checks=deep retries=backoff key=on payment=breaker fallback=on queue=bounded \
    standby=semi failover=on backup=log zones=2 caches=2 fencing=on";

fn netsplit(words: &str) -> Output {
    program().args(words.split_whitespace()).output().unwrap()
}

fn design(level: &str, choices: &str, more: &str) -> Output {
    let params = String::from_iter(choices.split_whitespace().map(|pair| format!(" --param {pair}")));
    netsplit(&format!("design --level {level}{params} {more}"))
}

fn parse_json(output: &Output) -> Value {
    serde_json::from_slice(&output.stdout).unwrap()
}

#[test]
fn the_winning_design_wins_level_eight_and_fails_the_two_further_incidents() {
    let won = design("8", WINNING, "--json");
    let card = parse_json(&won);
    assert_eq!((won.status.code(), &card["coins"], &card["won"]), (Some(0), &json!(28), &json!(true)));
    let open = design("open", WINNING, "--json");
    let cells = parse_json(&open)["cells"].as_array().unwrap().clone();
    assert_eq!((open.status.code(), &cells[..8].len()), (Some(1), &card["cells"].as_array().unwrap().len()));
    let summary =
        Vec::from_iter(cells.iter().map(|it| format!("{} {} {}", it["incident"], it["passed"], it["reason"])));
    let passed = ["server", "loss", "provider", "cache", "database", "deletion", "zone", "split"];
    assert_eq!(summary[..8], passed.map(|id| format!("\"{id}\" true null")));
    assert_eq!(summary[8..], ["\"monitor\" false \"NoLease\"", "\"encore\" false \"NotCopied\""]);
}

#[test]
fn the_link_of_a_cell_replays_to_its_digest_and_solves_no_task() {
    for cell in parse_json(&design("open", WINNING, "--json"))["cells"].as_array().unwrap().iter().skip(8) {
        let run = parse_json(&netsplit(&format!("run design --json --link {}", cell["link"].as_str().unwrap())));
        assert_eq!(run["digest"], cell["digest"]);
        assert!(
            run["tasks"].as_array().unwrap().iter().all(|task| task["solved"].is_null() || task["solved"] == false)
        );
    }
}

#[test]
fn a_level_is_lost_by_a_failed_cell_or_by_the_budget() {
    for (choices, words) in [("servers=3", "kept sending requests"), ("servers=3 checks=deep", "over the budget")] {
        let output = design("1", choices, "");
        let text = String::from_utf8(output.stdout).unwrap();
        assert_eq!(output.status.code(), Some(1));
        assert!(
            text.contains(words) && text.contains("#/lesson/design?run=") && text.contains("#/design?level=1"),
            "{text}"
        );
    }
}

#[test]
fn the_line_below_a_cell_names_the_cause_or_says_that_nothing_crashed() {
    const SHOP: &str = "servers=2 retries=backoff key=on payment=breaker fallback=on";
    const FENCED: &str = "queue=bounded checks=shallow caches=2 standby=semi failover=on backup=log zones=2 fencing=on";
    let cases = [
        ("5", "queue=bounded checks=deep standby=semi", "Database ", "nothing told the standby to take over"),
        ("open", FENCED, "Monitor ", "nobody renewed the primary’s lease"),
        ("6", "checks=shallow caches=0 backup=log", "Deletion ", "overloaded even without a fault"),
        ("4", "checks=shallow caches=0 database=large", "Cache ", "there was nothing to crash"),
    ];
    for (level, choices, incident, words) in cases {
        let text = String::from_utf8(design(level, &format!("{SHOP} {choices}"), "--lang en").stdout).unwrap();
        let below = text.lines().skip_while(|line| !line.starts_with(incident)).nth(1);
        assert!(below.is_some_and(|line| line.contains(words)), "{choices}: {text}");
    }
}

#[test]
fn a_remark_is_no_reason() {
    let card = parse_json(&design("4", "caches=0 database=large", "--json"));
    let cell = &card["cells"][3];
    assert_eq!((&cell["passed"], &cell["why"], cell["remark"].is_string()), (&json!(true), &Value::Null, true));
    assert_eq!(card["cells"][0]["remark"], Value::Null);
}

#[test]
fn a_wrong_choice_is_refused_with_its_cause() {
    let cases = [
        ("8", "server=2", "did you mean `servers`"),
        ("8", "checks=thorough", "`checks` cannot be `thorough`"),
        ("8", "variant=ignores-key", "no parameter `variant`"),
        ("8", "fencing=on", "`fencing=on` needs `failover=on`"),
        ("8", "fallback=on", "`fallback=on` needs `payment=timeout|breaker`"),
        ("1", "key=on", "from level 2 on"),
        ("0", "", "no level `0`"),
    ];
    for (level, choices, cause) in cases {
        let output = design(level, choices, "--json");
        let message = String::from_utf8(output.stderr).unwrap();
        assert_eq!((output.status.code(), &*output.stdout), (Some(2), &b""[..]), "{choices}");
        assert!(message.contains(cause), "{message}");
    }
}

#[test]
fn grading_computes_a_levels_scorecard_and_takes_equal_designs_for_no_copies() {
    let folder = tempfile::tempdir().unwrap();
    let link = |choices: &str| {
        let script = folder.path().join("script.txt");
        std::fs::write(&script, format!("0s request U submit 1 {choices}\n100ms end\n")).unwrap();
        parse_json(&netsplit(&format!("run design --json --script {}", script.display())))["link"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let (right, wrong) = (link("servers=2 checks=shallow"), link("servers=3"));
    let rows =
        [("Ada", &right), ("Bo", &right), ("Cy", &wrong)].map(|(name, link)| format!("{name},design/level-1,{link}\n"));
    let class = folder.path().join("class.csv");
    std::fs::write(&class, format!("name,task,link\n{}", rows.concat())).unwrap();
    let graded = parse_json(&netsplit(&format!("grade {} --json", class.display())));
    let summary = |it: &Value| (it["solved"].clone(), it["copied"].clone());
    let summary = Vec::from_iter(graded["submissions"].as_array().unwrap().iter().map(summary));
    assert_eq!(summary, [true, true, false].map(|solved| (json!(solved), Value::Null)));
}

#[test]
fn a_brief_has_the_exit_statuses_of_a_level() {
    let news = |more: &str| netsplit(&format!("design --brief news --param servers=3 --param payment=timeout {more}"));
    let won = news("--param checks=shallow --json");
    let card = parse_json(&won);
    assert_eq!((won.status.code(), &card["brief"], &card["level"]), (Some(0), &json!("news"), &Value::Null));
    assert!(card["page"].as_str().unwrap().starts_with("#/design?brief=news&"));
    assert_eq!(["--param checks=deep", "--level 1"].map(|more| news(more).status.code()), [Some(1), Some(2)]);
    let unknown = netsplit("design --brief bakery");
    assert_eq!(unknown.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&unknown.stderr).contains("the briefs are start-up, news"));
}

#[test]
fn a_brief_earns_its_point_only_on_the_terms_that_the_course_sets() {
    const ASSIGNED_BRIEF: &str = "brief-9-32-95-95-40-0-any";
    let folder = tempfile::tempdir().unwrap();
    let link = |task: &str, choices: &str| {
        let script = folder.path().join("script.txt");
        std::fs::write(&script, format!("0s request U submit {task} {choices}\n1ms end\n")).unwrap();
        parse_json(&netsplit(&format!("run design --json --script {}", script.display())))["link"]
            .as_str()
            .unwrap()
            .to_owned()
    };
    let right = link(ASSIGNED_BRIEF, "backup=snapshots");
    let richer = link(&ASSIGNED_BRIEF.replace("-9-", "-10-"), "backup=log");
    let rows = [
        ("Ada", &right),
        ("Bo", &right),
        ("Cy", &link(ASSIGNED_BRIEF, "")),
        ("Di", &link(ASSIGNED_BRIEF, "backup=log")),
        ("Ed", &richer),
    ];
    let class = folder.path().join("class.csv");
    std::fs::write(&class, rows.map(|(name, link)| format!("{name},Design/{ASSIGNED_BRIEF},{link}\n")).concat())
        .unwrap();
    let marks =
        |course: &str| parse_json(&netsplit(&format!("grade {} --marks --json --course {course}", class.display())));
    let totals =
        |marks: Value| Vec::from_iter(marks["students"].as_array().unwrap().iter().map(|it| it["total"].clone()));
    assert_eq!(totals(marks(&format!("b={ASSIGNED_BRIEF}&l=design:-&v=1"))), [1, 1, 0, 0, 0]);
    assert_eq!(marks("l=design&v=1")["tasks"].as_array().unwrap().len(), 12, "the whole lesson has no brief");
    let refused = netsplit(&format!("grade {} --marks --course b=brief-bnak&l=design&v=1", class.display()));
    assert_eq!(refused.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&refused.stderr).contains("no brief `bnak`"));
}
