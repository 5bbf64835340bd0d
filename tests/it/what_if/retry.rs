//! The question `retry`.

use super::common::{face, figures, find, place, results, safest_rows, served, table};
use netsplit::i18n::Lang;
use netsplit::what_if::{Fate, Figures, Table};

/// The middle trial of the first row.
fn one_trial(table: &Table, incident: &str) -> Figures {
    let trial = table.run(place(table, 0, incident), 2, &find);
    Figures::of([&trial.unwrap_or_else(|why| panic!("{}: {}", table.hash(None), why.0.en))])
}

#[test]
fn a_short_timeout_with_retries_is_best_under_loss_and_stays_overloaded_after_a_freeze() {
    let results = results("retry");
    assert!([0, 2, 3].iter().all(|row| served(&results, 1, "loss") > served(&results, *row, "loss")));
    assert_eq!(face(&results, 1, "freeze").small.unwrap(), "stays overloaded");
    assert!(figures(&results, 1, "freeze").load().unwrap() > 2.5);
    assert_eq!(safest_rows(&results), [3, 4]);
}

#[test]
fn a_short_queue_or_a_budget_ends_the_storm() {
    assert!(one_trial(&table("retry?row=300,3,200"), "freeze").ends_overloaded());
    assert!(!one_trial(&table("retry?row=300,3,200&queue=10"), "freeze").ends_overloaded());
    assert!(!one_trial(&table("retry?row=300,3,200,10&busy=40"), "freeze").ends_overloaded());
}

#[test]
fn a_timeout_below_the_time_of_a_call_serves_nothing_but_is_not_called_an_overload() {
    let face = face(&results("retry?row=50,1"), 0, "normal");
    assert_eq!((face.large.as_str(), face.small), ("0 %", None));
}

#[test]
fn without_retries_the_service_has_caught_up_before_the_run_ends() {
    for numbers in ["freeze_ms=10000", "busy=90", "workers=1&queue=500&freeze_ms=5000"] {
        let figures = one_trial(&table(&format!("retry?row=600,1&{numbers}")), "freeze");
        assert!(figures.share(Fate::Served) < 0.95 && !figures.ends_overloaded(), "{numbers}");
    }
}

#[test]
fn the_service_is_as_busy_as_asked_whatever_its_size() {
    let cases = [("", 8.0, 96.0), ("workers=1", 1.0, 96.0), ("workers=64", 64.0, 96.0)];
    let more = [("call_ms=5&slow_ms=25", 8.0, 6.0), ("call_ms=2000&slow_ms=10000&wait_ms=30000", 8.0, 2400.0)];
    for (numbers, workers, mean_call_ms) in cases.into_iter().chain(more) {
        let table = table(&format!("retry?row=20000,1&{numbers}"));
        let plan = table.plan(place(&table, 0, "normal"), 2);
        let figures = one_trial(&table, "normal");
        let busy =
            figures.requests.len() as f64 * mean_call_ms * 1000.0 / (workers * (plan.until - plan.from).0 as f64);
        assert!((busy - 0.6).abs() < 0.05 && figures.share(Fate::Served) > 0.99, "{numbers}: {busy}");
    }
}

#[test]
fn trials_spread_the_freeze_and_say_how_long_they_count() {
    let table = table("retry");
    for (trial, length) in (0..).zip(["600 ms", "800 ms", "1 s", "1.2 s", "1.4 s"]) {
        let caption = format!(
            "In this run, the service freezes for {length}. It refuses nothing meanwhile, so more calls can wait than its queue holds. Requests are counted for 7 s."
        );
        assert_eq!(table.plan(place(&table, 0, "freeze"), trial).caption.get(Lang::En), caption);
    }
}

#[test]
fn theory_counts_only_attempts_that_fit_and_is_silent_where_loss_does_not_decide() {
    let theory = |query: &str| {
        let table = table(&format!("retry?{query}"));
        table.theory(place(&table, 0, "loss")).map(|theory| (theory.value * 10_000.0).round())
    };
    assert_eq!(["row=1000,1", "row=1000,10", "row=300,3"].map(theory), [Some(9025.0), Some(9905.0), Some(9991.0)]);
    assert_eq!(["row=50,3", "row=300,3,200,10", "row=300,3&busy=90&loss=30"].map(theory), [None; 3]);
}

#[test]
fn ten_attempts_win_only_if_refusals_are_free_and_are_not_named_even_then() {
    let address = "retry?call_ms=10&slow_ms=50&queue=100&workers=16&row=200,10,20&row=200,3,100,10";
    let (costly, free) = (results(address), results(&format!("{address}&refusal=0")));
    assert!(served(&costly, 0, "freeze") < served(&costly, 1, "freeze"));
    assert!(served(&free, 0, "freeze") > served(&free, 1, "freeze"));
    assert!(!safest_rows(&costly).contains(&0) && !safest_rows(&free).contains(&0));
}

#[test]
fn a_hedge_trades_calls_for_a_shorter_tail_and_a_breaker_ends_a_storm() {
    let results = results("retry?row=1000,3&row=1000,3,200,0,150&row=300,3,200,0,0,on&busy=40");
    let [plain, hedged] = [0, 1].map(|row| figures(&results, row, "normal"));
    assert!(hedged.slow() < plain.slow() && hedged.load() > plain.load());
    assert_eq!(face(&results, 0, "normal").cost.unwrap(), "1.0 calls per request");
    assert!(!one_trial(&table("retry?row=300,3,200,0,0,on"), "freeze").ends_overloaded());
}
