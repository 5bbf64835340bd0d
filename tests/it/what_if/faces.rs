//! What cells and the sentence say, for trials whose figures are made up here.

use super::common::{face, place, safest_rows, table};
use netsplit::i18n::{Lang, Text};
use netsplit::sim::Micros;
use netsplit::what_if::{
    Counted, Fate, Kind, Place, Ratio, Request, Results, Safest, Tone, Trial, Unmeasured, percent, time,
};

/// So many requests with this fate. All but failed ones take 80 ms.
fn requests(count: usize, fate: Fate) -> Vec<Request> {
    let took = (fate != Fate::Failed).then_some(Micros::from_ms(80));
    vec![Request { kind: Kind::Reload, is_late_in_run: false, took, fate }; count]
}

/// A thousand requests, of which so many are served, and the others fail.
fn serving(served: usize) -> Vec<Request> {
    [requests(served, Fate::Served), requests(1000 - served, Fate::Failed)].concat()
}

fn trial(number: u8, counted: Counted) -> Trial {
    Trial { number, lesson: "retry".to_owned(), link: format!("link{number}"), steps: 7, counted }
}

/// A table of `retry` whose rows have the timeouts 1 s, 2 s and so on. `freeze` gives the requests of a row's trial in
/// that incident. In the others, all are served.
fn made_up(rows: usize, freeze: impl Fn(usize, usize) -> Vec<Request>) -> Results {
    let query: Vec<String> = (1..=rows).map(|row| format!("row={row}000,1")).collect();
    made_up_at(&query.join("&"), freeze)
}

fn made_up_at(query: &str, freeze: impl Fn(usize, usize) -> Vec<Request>) -> Results {
    let mut results = Results::new(table(&format!("retry?{query}")));
    while let Some(&(place, number)) = results.wanted().first() {
        let each = if place.incident == 2 { freeze(place.row, number.into()) } else { serving(1000) };
        results.take(
            place,
            number,
            Ok(trial(number, Counted::Requests { each, messages: 9, calls: Some(1), elections: None })),
        );
    }
    results
}

/// For each row, how many of a thousand its five trials serve.
fn rows_serving(rows: &[[usize; 5]]) -> Results {
    made_up(rows.len(), |row, trial| serving(rows[row][trial]))
}

fn small_line(results: &Results) -> Option<String> {
    face(results, 0, "freeze").small
}

fn sentence(results: &Results) -> String {
    results.sentence(Lang::En).unwrap().whole(Lang::En)
}

#[test]
fn only_all_is_100_percent_and_only_none_is_0() {
    let shares = [1.0, 0.99999, 0.995, 0.99, 0.9899, 0.29, 0.005, 0.00001, 0.0];
    let expected = ["100 %", "99.9 %", "99.5 %", "99 %", "98 %", "29 %", "0.5 %", "<0.1 %", "0 %"];
    assert_eq!(shares.map(|share| percent(share, Lang::En)), expected);
}

#[test]
fn times_have_two_digits() {
    let times = [4_249, 61_500, 487_000, 994_000, 996_000, 1_549_000, 123_000_000].map(|us| time(Micros(us)));
    assert_eq!(times, ["4.2 ms", "62 ms", "490 ms", "990 ms", "1 s", "1.5 s", "120 s"]);
}

#[test]
fn a_ratio_of_keys_is_not_rounded_in_its_favour() {
    let mut results = Results::new(table("hashing"));
    let place = Place { row: 0, incident: 1 };
    results.take(place, 0, Ok(trial(0, Counted::Keys(Ratio { part: 8, whole: 9 }))));
    assert_eq!(results.face(place, Lang::En).unwrap().large, "89 %");
}

#[test]
fn a_cell_is_amber_below_99_percent_and_red_below_90() {
    let results = rows_serving(&[[990; 5], [989; 5], [900; 5], [899; 5]]);
    let tones = [0, 1, 2, 3].map(|row| face(&results, row, "freeze").tone);
    assert_eq!(tones, [Tone::Good, Tone::Warning, Tone::Warning, Tone::Bad]);
}

#[test]
fn a_99th_percentile_needs_a_thousand_requests_and_99_percent_served() {
    let of = |count| small_line(&made_up(1, |_, _| requests(count, Fate::Served)));
    assert_eq!(of(200).unwrap(), "slow: 80 ms");
    assert_eq!(of(199).unwrap(), "median: 80 ms");
    assert_eq!(small_line(&rows_serving(&[[990; 5]])).unwrap(), "slow: 80 ms");
    assert_eq!(small_line(&rows_serving(&[[989; 5]])), None);
}

#[test]
fn a_longest_wait_is_shown_only_if_no_request_failed() {
    let small_line = |served| {
        let mut results = Results::new(table("raft-sites"));
        let counted = Counted::Requests { each: serving(served), messages: 9, calls: None, elections: None };
        results.take(place(results.table(), 0, "two"), 0, Ok(trial(0, counted)));
        face(&results, 0, "two").small.unwrap()
    };
    assert_eq!([1000, 999].map(small_line), ["waits 80 ms", "1 of 1000 failed"]);
}

#[test]
fn trials_that_differ_show_their_range_and_a_press_plays_the_middle_one() {
    let results = rows_serving(&[[1000, 210, 950, 700, 400]]);
    assert_eq!(face(&results, 0, "freeze").large, "65 %");
    assert_eq!(small_line(&results).unwrap(), "runs: 21–100 %");
    let place = place(results.table(), 0, "freeze");
    let (middle, worst) = (results.cell(place).middle().unwrap(), results.cell(place).worst().unwrap());
    assert_eq!((middle.number, worst.number), (3, 1));
    let served = &results.details(place, middle, Lang::En)[0];
    assert_eq!((&*served.own, &*served.pooled), ("700 of 1000", "3260 of 5000"));
}

#[test]
fn a_service_stays_overloaded_if_most_trials_end_so() {
    let ending_badly = |trials| {
        small_line(&made_up_at("row=1000,3", |_, trial| {
            let mut last_quarter = serving(if trial < trials { 499 } else { 500 });
            last_quarter.iter_mut().for_each(|request| request.is_late_in_run = true);
            [requests(3000, Fate::Served), last_quarter].concat()
        }))
    };
    assert_eq!(ending_badly(3).unwrap(), "stays overloaded");
    assert_eq!(ending_badly(2), None);
}

#[test]
fn a_row_that_loses_a_write_is_red_and_never_safest() {
    let with_one = |fate| {
        made_up(2, move |row, trial| match (row, trial) {
            (0, 4) => [serving(1000), requests(1, fate)].concat(),
            (0, _) => serving(1000),
            _ => serving(600),
        })
    };
    let lost = with_one(Fate::Lost);
    assert_eq!(face(&lost, 0, "freeze").tone, Tone::Bad);
    assert_eq!(small_line(&lost).unwrap(), "write lost in 1 of 5 runs");
    assert_eq!(lost.cell(place(lost.table(), 0, "freeze")).worst().unwrap().number, 4);
    assert_eq!(safest_rows(&lost), [1]);
    assert_eq!(safest_rows(&with_one(Fate::Old)), [0]);
}

#[test]
fn a_lead_must_be_large_and_hold_from_trial_to_trial() {
    let named = |other| safest_rows(&rows_serving(&[other, [970; 5]]));
    assert_eq!(named([920, 930, 925, 935, 920]), [1]);
    assert_eq!(named([200, 500, 970, 970, 970]), [1], "it collapses twice, and never leads");
    assert!(named([968; 5]).is_empty(), "it wins every trial, but by little");
    assert!(named([200, 1000, 1000, 1000, 1000]).is_empty(), "one run decides");
    assert!(named([1000, 1000, 1000, 950, 950]).is_empty());
}

#[test]
fn the_sentence_names_rows_that_tie_and_beat_the_rest() {
    let (good, bad) = ([970; 5], [600; 5]);
    let check = |rows: &[[usize; 5]], expected: &str| assert_eq!(sentence(&rows_serving(rows)), expected);
    check(&[bad, good], "Safest here: a timeout of 2 s, with no retry. It serves at least 97 % in every incident.");
    check(
        &[[960, 980, 970, 965, 970], bad, good],
        "Safest here: a timeout of 1 s, with no retry; or a timeout of 3 s, with no retry. \
         Each serves at least 96 % in every incident.",
    );
    assert!(sentence(&rows_serving(&[good, good])).starts_with("These runs are too close to name a row."));
    assert!(sentence(&rows_serving(&[[490; 5], [0; 5]])).starts_with("No row is named safest. In “Service freezes"));
}

#[test]
fn far_more_calls_count_as_worse() {
    let with_calls = |calls| {
        let mut results = Results::new(table("retry?row=1000,1&row=2000,1"));
        while let Some(&(place, number)) = results.wanted().first() {
            let (served, calls) = if (place.row, place.incident) == (0, 2) { (1000, calls) } else { (900, 1000) };
            let counted = Counted::Requests { each: serving(served), messages: 9, calls: Some(calls), elections: None };
            results.take(place, number, Ok(trial(number, counted)));
        }
        results
    };
    assert_eq!(safest_rows(&with_calls(1200)), [0]);
    let said = sentence(&with_calls(3000));
    assert!(
        said.starts_with("It is a trade-off.")
            && said.contains("1.0 against 3.0")
            && said.contains("100 % against 90 %"),
        "{said}"
    );
}

#[test]
fn no_row_is_named_before_the_last_trial_and_one_that_is_not_measured_is_left_out() {
    let done = rows_serving(&[[600; 5], [970; 5]]);
    let mut results = done.changed_to(table("retry?row=2000,1&row=3000,1"));
    assert_eq!(face(&results, 0, "freeze").large, "97 %");
    assert_eq!((results.progress(), results.safest()), (50, None));
    while let Some(&(place, number)) = results.wanted().first() {
        let is_refused = place.incident == 2 && number == 4;
        let measured =
            done.cell(Place { incident: place.incident.min(2), ..place }).trials[usize::from(number)].clone();
        let outcome = if is_refused { Err(Unmeasured(Text::new("Too long.", "太长。"))) } else { Ok(measured) };
        results.take(place, number, outcome);
    }
    assert_eq!(face(&results, 1, "freeze").large, "not measured");
    assert_eq!(results.safest(), Some(Safest::Rows(vec![0])));
    assert!(sentence(&results).ends_with("Rows that were not measured are not considered."));
    assert!(results.csv(&|_| String::new(), Lang::En).ends_with(",freeze,,,,,,,,,,,,,Too long.\n"));
    assert_eq!(done.changed_to(table("retry?queue=20&row=2000,1")).progress(), 0);
}

#[test]
fn the_csv_has_a_line_for_each_trial_with_the_warning() {
    let text = rows_serving(&[[1000, 1000, 1000, 1000, 400]]).csv(&|trial| trial.link.clone(), Lang::En);
    let lines: Vec<csv::StringRecord> =
        csv::Reader::from_reader(text.as_bytes()).records().map(Result::unwrap).collect();
    assert_eq!(lines.len(), 15);
    let last: Vec<&str> = lines[14].iter().take(15).collect();
    assert_eq!(last.join("|"), "retry|1000,1,200,0|freeze|5|1000|400|600|0|0||80000|9|7||link4");
    assert!(lines.iter().all(|line| line[15].ends_with("use it to compare, then measure your own system.")));
}
