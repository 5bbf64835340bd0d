//! How requests are counted in real runs: the traps of a table, each beside the figure that would have misled.

use super::common::{figures, find, place, results, table};
use netsplit::i18n::Lang;
use netsplit::protocols::client::QUEUE_MAX;
use netsplit::protocols::retry::{OPS_MAX, SERVICE};
use netsplit::session::{Operation, Outcome};
use netsplit::sim::Micros;
use netsplit::what_if::{
    Case, Clients, Count, Due, Fate, Figures, Kind, Place, Plan, Question, Script, Table, Trial, Unmeasured,
};

const FIRST_CELL: Place = Place { row: 0, incident: 0 };

/// One trial of a question whose runs have this plan.
fn probe(plan: fn(&Case) -> Plan) -> Result<Trial, Unmeasured> {
    let retry = table("retry");
    let Question { sentence, corner, .. } = retry.question;
    let (sentence, corner) = (sentence.clone(), corner.clone());
    let question = Question { plan, sentence, corner, count: Count::Requests, sweep: None, ..*retry.question };
    Table { question: Box::leak(Box::new(question)), ..retry }.run(FIRST_CELL, 0, &find)
}

/// Counts the requests of the first 30 s, for which users wait half a second.
fn plan(lesson: &'static str, settings: &str, acts: &[(u64, &str)], clients: Clients) -> Plan {
    let mut script = Script::default();
    for (second, act) in acts {
        script.add(Micros::from_s(*second), *act);
    }
    let (from, until, patience) = (Micros::ZERO, Micros::from_s(30), Micros::from_ms(500));
    let settings = settings.to_owned();
    Plan { lesson, settings, script, clients, from, until, patience, ..table("retry").plan(FIRST_CELL, 0) }
}

fn retry_plan(settings: &str, acts: &[(u64, &str)]) -> Plan {
    let settings = format!("latency_ms=1 budget=none breaker=none backup=off cache=off {settings}");
    plan("retry", &settings, acts, Clients::Automatic { service: SERVICE, open_max: OPS_MAX, can_overload: true })
}

fn history(trial: &Trial) -> Vec<Operation> {
    (find(&trial.lesson).unwrap().open_link)(&trial.link).unwrap().history(usize::MAX, Lang::En)
}

fn reason(outcome: Result<Trial, Unmeasured>) -> String {
    outcome.expect_err("the trial is refused").0.en.into_owned()
}

#[test]
fn an_outage_of_a_third_of_a_run_costs_about_a_third_of_its_requests() {
    let trial = probe(|_| {
        let save =
            |value| Due { at: Micros::from_ms(250 * value), kind: Kind::Save(value), words: format!("put x {value}") };
        let clients =
            Clients::Scripted { dues: (1..120).map(save).collect(), open_max: QUEUE_MAX + 1, is_missing_lost: true };
        let outage = [(10, "crash S1"), (10, "crash S2"), (20, "restart S1"), (20, "restart S2")];
        plan("raft", "nodes=3 latency_ms=1", &outage, clients)
    })
    .unwrap();
    let figures = Figures::of([&trial]);
    assert!((0.32..0.42).contains(&figures.share(Fate::Failed)), "{}", figures.share(Fate::Failed));
    assert_eq!(figures.requests.len(), 119);
    // The history alone hides the outage: the client dropped some requests, and all others were answered in the end.
    let history = history(&trial);
    assert!(history.len() < 119 && history.iter().all(|operation| operation.is_served));
}

#[test]
fn a_trial_is_refused_once_a_client_would_drop_requests() {
    let refused = probe(|_| retry_plan("ask_every_ms=50 timeout_ms=2000 attempts=1", &[(25, "pause S")]));
    assert!(reason(refused).starts_with("A client had 32 requests open."));
    let slower = probe(|_| retry_plan("ask_every_ms=100 timeout_ms=2000 attempts=1", &[(25, "pause S")])).unwrap();
    assert!((Figures::of([&slower]).share(Fate::Failed) - 5.0 / 30.0).abs() < 0.02);
}

#[test]
fn an_error_is_an_answer_but_does_not_serve() {
    let trial = probe(|_| retry_plan("ask_every_ms=100 timeout_ms=100 attempts=1", &[(0, "crash S")])).unwrap();
    assert!(history(&trial)[..250].iter().all(|operation| matches!(operation.outcome, Outcome::Answered(_))));
    assert_eq!(Figures::of([&trial]).share(Fate::Failed), 1.0);
}

#[test]
fn a_late_answer_does_not_serve() {
    let late = probe(|_| retry_plan("ask_every_ms=1000 timeout_ms=1000 service_ms=499", &[])).unwrap();
    assert!(history(&late)[..25].iter().all(|operation| operation.is_served));
    assert_eq!(Figures::of([&late]).share(Fate::Served), 0.0);
    let in_time = probe(|_| retry_plan("ask_every_ms=1000 timeout_ms=1000 service_ms=497", &[])).unwrap();
    assert_eq!(Figures::of([&in_time]).share(Fate::Served), 1.0);
}

#[test]
fn a_run_that_charges_twice_has_no_figures() {
    let without_keys = probe(|_| retry_plan("ask_every_ms=200 variant=no-key", &[(0, "loss all 20%")]));
    assert_eq!(reason(without_keys), "The run breaks “Charged at most once”.");
    assert!(probe(|_| retry_plan("ask_every_ms=200", &[(0, "loss all 20%")])).is_ok());
}

#[test]
fn load_counts_every_call_to_the_service_and_no_other_message() {
    let three_attempts =
        |_: &Case| retry_plan("ask_every_ms=100 timeout_ms=10 attempts=3 base_ms=1", &[(0, "crash S")]);
    let figures = Figures::of([&probe(three_attempts).unwrap()]);
    assert!((figures.load().unwrap() - 3.0).abs() < 0.01);
    // Each failure is also reported to the operator's log, which confirms it.
    assert!((f64::from(figures.messages) / figures.requests.len() as f64 - 5.0).abs() < 0.02);
}

#[test]
fn a_run_beyond_a_limit_or_a_range_says_so() {
    let table = table("retry?call_ms=1&slow_ms=1&workers=16&freeze_ms=30000&row=5,1");
    assert!(reason(table.run(place(&table, 0, "freeze"), 0, &find)).contains("Try a shorter incident"));
    assert!(reason(probe(|_| retry_plan("workers=65", &[]))).contains("too extreme"));
}

#[test]
fn all_rows_have_the_same_seeds_and_each_trial_its_own() {
    let results = results("retry");
    for place in results.table().places() {
        let seed = |trial: &Trial| (find("retry").unwrap().load_link)(&trial.link).unwrap().seed();
        assert_eq!(results.cell(place).trials.iter().map(seed).collect::<Vec<_>>(), [1, 2, 3, 4, 5]);
    }
    assert_ne!(figures(&results, 0, "normal").requests, figures(&results, 0, "loss").requests);
}

#[test]
fn each_server_leads_equally_often() {
    let table = table("raft-sites?row=3,2");
    for server in 1..=5 {
        let leads = |trial: &u8| table.plan(FIRST_CELL, *trial).script_text().contains(&format!("fire S{server} "));
        assert_eq!((0..table.question.trials).filter(leads).count(), 3, "S{server}");
    }
}
