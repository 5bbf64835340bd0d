//! Compares two rows in one incident. It takes little to doubt a row, and much to call it better.

use super::figures::Figures;
use super::judge::Fate;
use super::results::Results;
use super::table::Place;

/// A row may serve less than a rival by as much as its own trials vary, but never by more than this.
const DEFICIT_MAX: f64 = 0.02;
/// A clear lead is at least this share of the requests, and this many standard errors of the trials' differences.
const CLEAR_LEAD: f64 = 0.03;
const CLEAR_ERRORS: f64 = 3.0;
/// A trial that serves this much less than a rival's has collapsed.
const COLLAPSE: f64 = 0.25;
/// So many times a rival's calls per request raise a doubt, and so many are clearly worse.
const DOUBTFUL_LOAD: f64 = 1.25;
const CLEAR_LOAD: f64 = 1.5;
/// So many more needless elections in a trial raise a doubt, and so many are clearly worse.
const DOUBTFUL_ELECTIONS: f64 = 0.5;
const CLEAR_ELECTIONS: f64 = 0.75;

/// What rows are compared by. Times are not among it.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Measure {
    /// The share of requests that are served.
    Served,
    /// Calls per request.
    Load,
    /// Needless elections in a trial.
    Elections,
}

/// A figure in which one row does better than another.
#[derive(Copy, Clone, PartialEq, Debug)]
pub struct Edge {
    /// The cell of the better row.
    pub place: Place,
    /// The other row.
    pub rival: usize,
    /// The figure.
    pub measure: Measure,
    /// Its value in the better row, and in the other.
    pub values: [f64; 2],
    /// Whether other seeds would show it too.
    pub is_clear: bool,
}

fn mean(values: &[f64]) -> f64 {
    values.iter().sum::<f64>() / values.len() as f64
}

/// Whether the first values exceed the second by more than chance. Both rows have the same seeds and incidents.
fn is_significant(more: &[f64], less: &[f64]) -> bool {
    let differences = Vec::from_iter(more.iter().zip(less).map(|(more, less)| more - less));
    let (lead, count) = (mean(&differences), differences.len() as f64);
    let variance = differences.iter().map(|it| (it - lead) * (it - lead)).sum::<f64>() / (count - 1.0);
    lead > CLEAR_ERRORS * (variance / count).sqrt()
}

/// Whether the second shares are far lower in several trials, and higher in none. Beyond a tipping point, the trials
/// differ too much for a standard error.
fn collapses(more: &[f64], less: &[f64]) -> bool {
    let leads = || more.iter().zip(less).map(|(more, less)| more - less);
    leads().all(|lead| lead >= -DEFICIT_MAX) && leads().filter(|lead| *lead >= COLLAPSE).count() >= 2
}

/// A cell's figures, pooled and trial by trial.
struct Sample {
    pooled: Figures,
    each: Vec<Figures>,
}

impl Sample {
    fn values(&self, of: impl Fn(&Figures) -> Option<f64>) -> Option<(f64, Vec<f64>)> {
        Some((of(&self.pooled)?, self.each.iter().map(of).collect::<Option<_>>()?))
    }
}

impl Results {
    fn sample(&self, place: Place) -> Sample {
        let trials = &self.cell(place).trials;
        Sample { pooled: Figures::of(trials), each: trials.iter().map(|trial| Figures::of([trial])).collect() }
    }

    /// Where the row of this cell does better than `rival` in the same incident. Both must have been measured.
    pub(super) fn edges(&self, place: Place, rival: usize) -> Vec<Edge> {
        let (own, other) = (self.sample(place), self.sample(Place { row: rival, ..place }));
        let mut edges = Vec::new();
        let mut add = |measure, values, is_clear| edges.push(Edge { place, rival, measure, values, is_clear });
        let served = |figures: &Figures| Some(figures.share(Fate::Served));
        if let (Some((more, each_more)), Some((less, each_less))) = (own.values(served), other.values(served)) {
            let (low, high) = each_less.iter().fold((1.0, 0.0), |(low, high), it| (it.min(low), it.max(high)));
            if more - less > DEFICIT_MAX.min(high - low) {
                let is_lasting = is_significant(&each_more, &each_less) || collapses(&each_more, &each_less);
                let is_clear = more - less >= CLEAR_LEAD && is_lasting;
                add(Measure::Served, [more, less], is_clear);
            }
        }
        if let (Some((less, each_less)), Some((more, each_more))) =
            (own.values(Figures::load), other.values(Figures::load))
            && more > DOUBTFUL_LOAD * less
        {
            add(Measure::Load, [less, more], more >= CLEAR_LOAD * less && is_significant(&each_more, &each_less));
        }
        let elections = Figures::elections_per_trial;
        if let (Some((less, each_less)), Some((more, each_more))) = (own.values(elections), other.values(elections))
            && more - less > DOUBTFUL_ELECTIONS
        {
            add(
                Measure::Elections,
                [less, more],
                more - less >= CLEAR_ELECTIONS && is_significant(&each_more, &each_less),
            );
        }
        edges
    }
}
