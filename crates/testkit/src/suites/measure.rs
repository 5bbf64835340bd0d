//! Experiments give the same numbers on every target, from the same seed.
//!
//! The record of each lesson is `measured.txt` in its folder: a line for each experiment, with a digest
//! of four trials a point from seed 1, parameters at their defaults. When a number changes on purpose (an
//! experiment asks something else, or the engine does), `NETSPLIT_WRITE=1 cargo test -p lesson-NAME measure::` writes
//! it anew; see CONTRIBUTING.md on digests.

use crate::{Lack, Tested};
use kit::session::Params;
use kit::session::experiment::Experiment;
use kit::session::measurement::Measurement;
use xxhash_rust::xxh64::Xxh64;

/// Few enough for a build that is not optimised.
const TRIALS: u32 = 4;

fn experiments(entry: &Tested) -> &'static [Experiment] {
    let experiments = (entry.experiments)();
    entry.assert_has(Lack::Experiments, !experiments.is_empty());
    experiments
}

fn measured(experiment: &'static Experiment, seed: u64) -> Measurement {
    let params = Params::defaults(experiment.params);
    let mut run = Measurement::new(experiment, params, seed, TRIALS);
    while run.step() {}
    run
}

/// A digest of every number that came out: of the trials, of what they are summed up to, and of
/// the formulas, bit by bit.
fn digest(run: &Measurement) -> String {
    let mut hasher = Xxh64::new(0);
    for series in 0..run.series_count() {
        for point in 0..run.xs().len() {
            let sample = run.sample(series, point);
            let summed = sample.map(|s| [s.value, s.low, s.high, s.mean]);
            let numbers = run.values(series, point).into_iter();
            let numbers = numbers.chain(summed.into_iter().flatten());
            for number in numbers.chain(run.theory(series, point).into_iter().flatten()) {
                hasher.update(&number.to_bits().to_le_bytes());
            }
        }
    }
    format!("{:016x}", hasher.digest())
}

/// For each experiment, the digest from seed 1 and whether its trials vary. Two tests share this work.
fn from_first_seed(entry: &Tested) -> &[(String, bool)] {
    let measure = |experiment| measured(experiment, 1);
    entry
        .measured
        .get_or_init(|| experiments(entry).iter().map(measure).map(|run| (digest(&run), varies(&run))).collect())
}

pub fn experiments_give_the_numbers_that_are_recorded(entry: &Tested) {
    let all = experiments(entry).iter().zip(from_first_seed(entry));
    entry.compare("measured.txt", &String::from_iter(all.map(|(it, (digest, _))| format!("{} {digest}\n", it.id))));
}

pub fn another_seed_gives_other_numbers_where_chance_has_a_part(entry: &Tested) {
    for (experiment, (first, varies)) in
        crate::seeds::share(experiments(entry).iter().zip(from_first_seed(entry)).collect())
    {
        assert_eq!(*first != digest(&measured(experiment, 2)), *varies, "{}", experiment.id);
    }
}

/// True when the trials of some point differ: how far calls multiply through layers that all
/// fail, for one, is no matter of chance.
fn varies(run: &Measurement) -> bool {
    let mut points = (0..run.series_count()).flat_map(|series| (0..run.xs().len()).map(move |x| (series, x)));
    points.any(|(series, x)| run.sample(series, x).is_some_and(|s| s.min < s.max))
}

pub fn every_experiment_can_be_drawn_and_named(entry: &Tested) {
    for experiment in experiments(entry) {
        let params = Params::defaults(experiment.params);
        let xs = (experiment.points)(&params);
        let series = (experiment.series)(&params);
        let id = experiment.id;
        assert!(xs.is_sorted() && xs.iter().all(|x| x.is_finite()), "{id}: {xs:?}");
        for spec in experiment.params {
            assert!(spec.allows(spec.default), "{id}: {}", spec.key);
        }
        for theory in experiment.theory {
            let about = theory.about.is_none_or(|about| about < series.len());
            assert!(about, "{id}: {:?}", theory.label);
            let says = xs.iter().any(|x| (theory.value)(&params, *x).is_some());
            assert!(says, "{id}: {:?} says nothing at any point", theory.label);
        }
    }
}
