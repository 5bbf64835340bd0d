//! The trials of an experiment, held against known values and its own formulas.

use kit::session::Params;
use kit::session::experiment::{Experiment, Sample, trial_seed};
use kit::session::measurement::Measurement;

/// An experiment with its settings. Its trials are those of `netsplit measure`, from seed 1.
#[allow(missing_docs)]
pub struct Trials<'a> {
    pub experiment: &'a Experiment,
    /// Its parameters.
    pub params: Params,
}

impl<'a> Trials<'a> {
    /// The experiment with these settings, and the others at their defaults.
    pub fn of(experiment: &'a Experiment, settings: &[(&str, i64)]) -> Self {
        let params = Params::defaults(experiment.params).with_each(experiment.params, settings);
        let params = params.expect("the experiment has these parameters");
        Self { experiment, params }
    }

    /// Like [`Self::of`], for the experiment with this `id`.
    pub fn named(experiments: &'a [Experiment], id: &str, settings: &[(&str, i64)]) -> Self {
        let found = experiments.iter().find(|experiment| experiment.id == id);
        Self::of(found.unwrap_or_else(|| panic!("there is no experiment {id}")), settings)
    }

    /// The result of each trial of a series at `x`; `None` for a trial that does not end.
    pub fn results(&self, series: usize, x: f64, trials: u32) -> impl Iterator<Item = Option<f64>> {
        let points = (self.experiment.points)(&self.params);
        let point = points.iter().position(|at| (at - x).abs() < 1e-9);
        let point = point.expect("the experiment measures at this point");
        (0..trials)
            .map(move |trial| (self.experiment.trial)(&self.params, series, x, trial_seed(1, series, point, trial)))
    }

    /// Like [`Self::results`], but panics if a trial does not end.
    pub fn values(&self, series: usize, x: f64, trials: u32) -> Vec<f64> {
        let values: Option<Vec<f64>> = self.results(series, x, trials).collect();
        values.expect("every trial ends")
    }

    /// The summary of the usual number of trials at a point, all of which must end.
    pub fn sample(&self, series: usize, x: f64) -> Sample {
        let values = self.values(series, x, self.experiment.trials);
        Sample::of(self.experiment.summary, &values).expect("there are trials")
    }

    /// Runs `trials` trials, and summarises those that end.
    pub fn sample_of_ended(&self, series: usize, x: f64, trials: u32) -> Sample {
        let values: Vec<f64> = self.results(series, x, trials).flatten().collect();
        Sample::of(self.experiment.summary, &values).expect("a trial ends")
    }

    /// The values at `x` of the formulas for the series `about`. `None` selects the formulas that show common mistakes.
    pub fn formulas(&self, about: Option<usize>, x: f64) -> impl Iterator<Item = Option<f64>> {
        let theories = self.experiment.theory.iter().filter(move |theory| theory.about == about);
        theories.map(move |theory| (theory.value)(&self.params, x))
    }
}

impl Trials<'static> {
    /// Runs `trials` trials at every point of every series.
    pub fn measured(self, trials: u32) -> Measurement {
        let mut run = Measurement::new(self.experiment, self.params, 1, trials);
        while run.step() {}
        run
    }
}

/// Asserts that a series and its formulas give known values. Each value is (x, expected, tolerance).
pub fn gives(
    experiment: &Experiment,
    settings: &[(&str, i64)],
    (series, count): (usize, u32),
    known: &[(f64, f64, f64)],
) {
    let trials = Trials::of(experiment, settings);
    for &(x, expected, tolerance) in known {
        let measured = trials.sample_of_ended(series, x, count).value;
        for value in trials.formulas(Some(series), x).flatten().chain([measured]) {
            let id = experiment.id;
            assert!((value - expected).abs() <= tolerance, "{id} at {x}: {value}, not {expected}");
        }
    }
}

/// Checks known points `(x, y)` of a series. Its formulas must give them. They must also lie in the 95 % interval of
/// the trials, with a margin of 3 %.
pub fn measures(experiment: &Experiment, settings: &[(&str, i64)], series: usize, known: &[(f64, f64)]) {
    let (id, trials) = (experiment.id, Trials::of(experiment, settings));
    for &(x, y) in known {
        for predicted in trials.formulas(Some(series), x) {
            let predicted = predicted.expect("the formula covers the point");
            assert!((predicted - y).abs() <= 0.006 * y, "{id} at {x}: the formula gives {predicted}");
        }
        let sample = trials.sample_of_ended(series, x, experiment.trials);
        let margin = 0.03 * y + 1e-9;
        assert!((sample.low - margin..=sample.high + margin).contains(&y), "{id} at {x}: {sample:?}");
    }
}

/// Checks that each mistaken formula is more than 10 % away from the experiment's first formula at some point.
pub fn mistakes_differ(experiments: &[Experiment]) {
    for experiment in experiments {
        let params = Params::defaults(experiment.params);
        for mistake in experiment.theory.iter().filter(|it| it.about.is_none()) {
            let points = (experiment.points)(&params).into_iter();
            let mut pairs =
                points.filter_map(|x| (experiment.theory[0].value)(&params, x).zip((mistake.value)(&params, x)));
            assert!(pairs.any(|(right, wrong)| (right - wrong).abs() > 0.1 * right), "{}", experiment.id);
        }
    }
}

/// Whether a value lies within the 95 % interval of a point.
pub fn holds(run: &Measurement, series: usize, point: usize, value: f64) -> bool {
    let sample = run.sample(series, point).expect("every trial ends");
    (sample.low - 1e-9..=sample.high + 1e-9).contains(&value)
}

/// How many points of a series have the formula's value within their 95 % interval, and how many points there are.
pub fn within(run: &Measurement, series: usize, theory: usize) -> (usize, usize) {
    let points = 0..run.xs().len();
    let held = points.clone().filter(|&point| {
        let predicted = run.theory(series, point)[theory].expect("it says something everywhere");
        holds(run, series, point, predicted)
    });
    (held.count(), points.len())
}
