//! Large and small numbers.

use super::common::{face, figures, place, results, served, table};
use netsplit::i18n::Lang;
use netsplit::session::ParamKind;
use netsplit::what_if::{Fate, Figures, QUESTIONS, Table, Values};

fn setting(table: &Table, incident: &str, key: &str) -> f64 {
    let settings = table.plan(place(table, 0, incident), 0).settings;
    settings.split(' ').find_map(|pair| pair.strip_prefix(&format!("{key}="))).unwrap().parse().unwrap()
}

#[test]
fn ordinary_numbers_are_measured() {
    for address in [
        "retry?call_ms=1&slow_ms=5&workers=1000&queue=10000&loss=0.1&row=300,3",
        "retry?call_ms=20&slow_ms=100&workers=64&freeze_ms=30000&row=300,3",
        "retry?call_ms=5000&slow_ms=5000&workers=1&busy=5&wait_ms=60000&row=60s,1",
        "raft-timeout?delay_ms=250&slow_ms=500&wait_ms=10000&client_timeout_ms=2000&row=5000,on",
        "algorithms?delay_ms=500&notice_ms=5000&wait_ms=30000&client_timeout_ms=5000&row=quorums",
        "quorums?delay_ms=500&lag_ms=2000&wait_ms=30000&row=7,4,4",
    ] {
        let results = results(address);
        assert!(results.table().places().all(|place| results.cell(place).unmeasured.is_none()), "{address}");
        assert!(served(&results, 0, "normal") > 0.99, "{address}");
    }
}

#[test]
fn with_any_two_values_at_their_ends_a_run_has_settings_that_its_lesson_takes() {
    let ends = |values: &Values, is_row| {
        let of = |(spec, _): (&'static netsplit::session::Param, i64)| match spec.kind {
            ParamKind::Range(low, high, _) => vec![(is_row, spec.key, low), (is_row, spec.key, high)],
            _ => spec.kind.choices().iter().map(|choice| (is_row, spec.key, choice.value)).collect(),
        };
        Vec::from_iter(values.iter().flat_map(of))
    };
    for question in QUESTIONS {
        let usual = Table::new(question);
        let all = [ends(&usual.numbers, false), ends(&usual.rows[0], true)].concat();
        for changes in all.iter().flat_map(|first| all.iter().map(move |second| [first, second])) {
            let mut table = usual.clone();
            for &(is_row, key, value) in changes {
                if is_row {
                    table.rows.iter_mut().for_each(|row| row.set(key, value))
                } else {
                    table.numbers.set(key, value)
                }
            }
            for place in table.places().filter(|it| (question.objection)(&table.numbers, &table.rows[it.row]).is_none())
            {
                let plan = table.plan(place, 0);
                let params = super::common::find(plan.lesson).unwrap().params;
                for (key, value) in plan.settings.split_whitespace().filter_map(|pair| pair.split_once('=')) {
                    let is_taken = params.iter().any(|spec| spec.key == key && spec.parse(value).is_some());
                    assert!(is_taken, "{}: {key}={value}", table.hash(Some(place)));
                }
            }
        }
    }
}

#[test]
fn a_smaller_service_keeps_the_ratios_and_says_so() {
    let large = table("retry?call_ms=1&slow_ms=5&workers=1000&queue=10000&row=1000,3");
    assert!(
        large.remark(Lang::En).unwrap().starts_with("That is 500000 requests per second. Some runs simulate a smaller")
    );
    assert_eq!(table("retry").remark(Lang::En).unwrap(), "That is 50 requests per second.");
    for incident in ["normal", "freeze"] {
        let [workers, call_ms, tail_ms, clients, period_ms] =
            ["workers", "service_ms", "tail_ms", "clients", "ask_every_ms"].map(|key| setting(&large, incident, key));
        let busy = clients / period_ms * (call_ms + tail_ms / 20.0) / workers;
        assert!((busy - 0.6).abs() < 0.02 && tail_ms == 4.0 * call_ms, "{incident}: {busy}");
        assert!(large.plan(place(&large, 0, incident), 0).caption.en.contains("smaller than yours"));
    }
    assert_eq!(
        [setting(&large, "normal", "service_ms"), setting(&large, "normal", "queue")],
        [1.0, 10.0 * setting(&large, "normal", "workers")]
    );
}

/// Plays the freezes of the first row with these settings in place of the smaller service's.
fn at_full_size(table: &Table, settings: &str) -> Figures {
    let place = place(table, 0, "freeze");
    let trial = |number| {
        let mut plan = table.plan(place, number);
        plan.settings += &format!(" {settings}");
        table.run_plan(place, number, &plan, super::common::find("retry").unwrap(), 1_000_000).unwrap()
    };
    Figures::of(&Vec::from_iter((0..5).map(trial)))
}

/// The first has fewer workers, and the second longer calls. Each is tried with a row that recovers and one that does not.
#[test]
fn a_smaller_service_fares_as_the_full_one_does() {
    for (numbers, settings) in [
        ("workers=64&queue=1600&freeze_ms=3000", "workers=64 queue=1600 clients=100 ask_every_ms=250"),
        (
            "call_ms=8&slow_ms=40&queue=2000&freeze_ms=3000",
            "workers=8 queue=2000 service_ms=8 tail_ms=32 clients=100 ask_every_ms=200",
        ),
    ] {
        for row in ["1000,1", "1000,3"] {
            let results = results(&format!("retry?{numbers}&row={row}"));
            assert!(results.table().remark(Lang::En).unwrap().contains("smaller"), "{numbers}");
            let (small, full) = (figures(&results, 0, "freeze"), at_full_size(results.table(), settings));
            assert!(full.requests.len() > 2 * small.requests.len(), "{numbers}");
            let shares = [&small, &full].map(|it| it.share(Fate::Served));
            assert!((shares[0] - shares[1]).abs() < 0.05, "{numbers}, {row}: {shares:?}");
            assert_eq!(small.ends_overloaded(), full.ends_overloaded(), "{numbers}, {row}");
        }
    }
}

#[test]
fn a_loss_may_have_a_decimal() {
    let loss = |text| table(&format!("retry?loss={text}")).numbers.word("loss");
    assert_eq!(["0.1", "0.10%25", ".5", "5", "5.", "50.0"].map(loss), ["0.1", "0.1", "0.5", "5", "5", "50"]);
    for text in ["0.01", "50.1", "1.2.3", "%25", "1ms"] {
        assert_eq!(Table::read(QUESTIONS[0], &format!("loss={text}&queue=9")).complaints.len(), 1, "{text}");
    }
    let results = results("retry?loss=0.5&row=1000,1");
    assert_eq!(results.table().hash(None), "#/what-if/retry?loss=0.5&row=1000,1,200,0");
    assert!((served(&results, 0, "loss") - 0.99).abs() < 0.007);
}

/// Under modulo, 24 of the 276 pairs of nodes are neighbours.
#[test]
fn all_nodes_of_a_large_ring_are_counted() {
    let results = results("hashing?nodes=24&row=modulo&row=ring,256");
    let keys = |row, incident| figures(&results, row, incident).keys.unwrap().value();
    assert!((keys(0, "failure") - 24.0 / 276.0).abs() < 1e-9 && (keys(1, "join") - 1.0 / 25.0).abs() < 0.005);
    assert_eq!(face(&results, 0, "join").large, "92 %");
}
