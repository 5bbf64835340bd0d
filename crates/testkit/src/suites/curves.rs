//! An experiment's points lie on its curves, also at the ends of its parameters' ranges.
//!
//! A curve that is no exact value has a row in the lesson's `curves.txt`: the experiment, the curve's index, and
//! `at-most`, `at-least` or the percentage by which the points may differ.

use crate::seeds::share;
use crate::{Lack, Tested};
use kit::session::experiment::{Experiment, Sample, Summary, trial_seed};
use kit::session::{Param, ParamKind, Params, span};

/// The trials of a first, cheap check. A point that misses its curve is checked again with `RETRY_FACTOR` times as
/// many.
const TRIALS: u32 = 32;
const RETRY_FACTOR: u32 = 12;
/// The second check's tolerance, in half-widths of a 95 % interval. It is four standard errors, since thousands of
/// points are compared.
const HALF_WIDTHS: f64 = 2.05;

/// The relative tolerance of a curve without a row in `curves.txt`.
const DEFAULT_TOLERANCE: f64 = 0.01;
/// Slack for floating-point rounding.
const ROUNDING: f64 = 1e-9;

/// How measurements must relate to a curve: within a relative tolerance, or bounded by it.
#[derive(Copy, Clone)]
enum Fit {
    Within(f64),
    AtMost,
    AtLeast,
}

fn fit(rows: &[String], experiment: &Experiment, curve: usize) -> Fit {
    let start = format!("{} {curve} ", experiment.id);
    match rows.iter().find_map(|row| row.strip_prefix(&start)) {
        None => Fit::Within(DEFAULT_TOLERANCE),
        Some("at-most") => Fit::AtMost,
        Some("at-least") => Fit::AtLeast,
        Some(percent) => Fit::Within(percent.parse::<f64>().expect("a percentage") / 100.0),
    }
}

/// The values at which a parameter is tested: a range's ends, or all choices. The lowest is first, and the highest
/// last.
fn ends(spec: &Param) -> Vec<i64> {
    match spec.kind {
        ParamKind::Choice(choices) => choices.iter().map(|choice| choice.value).collect(),
        ParamKind::Range(low, high, _) => vec![low, high],
        ParamKind::Flag => vec![0, 1],
        ParamKind::Span(low, high, _) => vec![span(low, low), span(low, high), span(high, high)],
        ParamKind::Rule(_) => vec![0],
    }
}

/// The defaults, each parameter at each of its ends, all at their lowest, and all at their highest.
fn settings(specs: &'static [Param]) -> Vec<Params> {
    let with = |pairs: &[(&str, i64)]| Params::defaults(specs).with_each(specs, pairs).unwrap();
    let all = |end: fn(&[i64]) -> Option<&i64>| {
        let pair = |spec: &Param| (spec.key, *end(&ends(spec)).unwrap());
        with(&specs.iter().map(pair).collect::<Vec<_>>())
    };
    let mut settings = vec![all(<[i64]>::first), all(<[i64]>::last), with(&[])];
    for spec in specs {
        for params in ends(spec).into_iter().map(|end| with(&[(spec.key, end)])) {
            if !settings.contains(&params) {
                settings.push(params);
            }
        }
    }
    settings.dedup();
    settings
}

/// The margins of error below and above a sample's value, scaled by `half_widths`.
fn error_margins(summary: Summary, sample: &Sample, half_widths: f64) -> (f64, f64) {
    // For a median, `low` and `high` are percentiles. Its error is estimated as their distance over √n.
    let median_margin = (sample.high - sample.low) / f64::from(sample.trials).sqrt();
    let (below, above) = match summary {
        Summary::Median => (median_margin, median_margin),
        _ => (sample.value - sample.low, sample.high - sample.value),
    };
    (below * half_widths, above * half_widths)
}

/// Measures the first and last point of each theoretical curve, and describes those that miss it.
fn misses(experiment: &Experiment, params: &Params, rows: &[String]) -> Vec<String> {
    let (xs, lines) = ((experiment.points)(params), (experiment.series)(params).len());
    let mut misses = Vec::new();
    for (curve, theory) in experiment.theory.iter().enumerate() {
        let Some(series) = theory.about.filter(|series| *series < lines) else {
            continue;
        };
        let predicted = |point: usize| Some((point, (theory.value)(params, xs[point])?));
        let mut points: Vec<_> = (0..xs.len()).filter_map(predicted).collect();
        points.retain(|(_, predicted)| predicted.is_finite());
        // A difference of a thousandth of a linear axis cannot be seen.
        let largest = points.iter().fold(0.0, |largest, (_, y)| y.abs().max(largest));
        let negligible = if experiment.y.log { 0.0 } else { largest / 1e3 + ROUNDING };
        if points.len() > 2 {
            points.drain(1..points.len() - 1);
        }
        for (point, predicted) in points {
            // The measured value, if it misses the curve by more than its error and the tolerance together.
            let miss = |trials: u32, half_widths: f64| {
                let seed = |trial| trial_seed(1, series, point, trial);
                let run = |trial| (experiment.trial)(params, series, xs[point], seed(trial));
                let values: Vec<f64> = (0..trials).filter_map(run).collect();
                let sample = Sample::of(experiment.summary, &values)?;
                let (below, mut above) = error_margins(experiment.summary, &sample, half_widths);
                // If every trial gave zero, the interval has no width. By the rule of three, an event that n
                // trials did not see may still have a probability of 3/n.
                if sample.max == 0.0 && experiment.summary == Summary::Mean {
                    above = half_widths * 3.0 * largest.max(1.0) / f64::from(trials);
                }
                let (allowed_below, allowed_above) = match fit(rows, experiment, curve) {
                    Fit::Within(share) => (share * predicted.abs(), share * predicted.abs()),
                    Fit::AtMost => (f64::INFINITY, ROUNDING * predicted.abs()),
                    Fit::AtLeast => (ROUNDING * predicted.abs(), f64::INFINITY),
                };
                let is_low = sample.value + above < predicted - allowed_below - negligible;
                let is_high = sample.value - below > predicted + allowed_above + negligible;
                (is_low || is_high).then_some(sample.value)
            };
            let trials = TRIALS.min(experiment.trials);
            if let Some(value) = miss(trials, 1.0).and_then(|_| miss(trials * RETRY_FACTOR, HALF_WIDTHS)) {
                let word = |spec: &Param| {
                    let value = params.get(experiment.params, spec.key);
                    format!("{}={}", spec.key, spec.word(value))
                };
                let words: Vec<_> = experiment.params.iter().map(word).collect();
                let (id, x) = (experiment.id, xs[point]);
                misses.push(format!("{id} {curve} {words:?} at {x}: {value}, not {predicted}"));
            }
        }
    }
    misses
}

pub fn points_lie_on_their_curves_at_the_ends_of_every_range(entry: &Tested) {
    let rows = entry.rows("curves.txt");
    let curves = (entry.experiments)().iter().flat_map(|experiment| {
        let theories = experiment.theory.iter().enumerate();
        let curves = theories.filter(|(_, theory)| theory.about.is_some());
        curves.map(|(curve, _)| format!("{} {curve} ", experiment.id))
    });
    let curves: Vec<String> = curves.collect();
    entry.assert_has(Lack::Curves, !curves.is_empty());
    for row in &rows {
        let is_known = curves.iter().any(|curve| row.starts_with(curve));
        assert!(is_known, "curves.txt: `{row}` is about no curve");
    }
    // `NETSPLIT_EXPERIMENT=ID` takes one experiment alone.
    let only = std::env::var("NETSPLIT_EXPERIMENT").ok();
    let mut missed = Vec::new();
    for experiment in (entry.experiments)() {
        if only.as_ref().is_some_and(|id| id != experiment.id) {
            continue;
        }
        let began = std::time::Instant::now();
        for params in share(settings(experiment.params)) {
            missed.extend(misses(experiment, &params, &rows));
        }
        eprintln!("{}: {:.1?}", experiment.id, began.elapsed());
    }
    assert!(missed.is_empty(), "{}", missed.join("\n"));
}
