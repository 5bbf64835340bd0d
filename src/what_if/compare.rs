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

/// One figure of a cell, pooled and trial by trial.
struct Series {
    pooled: f64,
    each: Vec<f64>,
}

/// The figures by which a cell is compared.
pub(super) struct Sample {
    place: Place,
    served: Option<Series>,
    load: Option<Series>,
    elections: Option<Series>,
}

impl Sample {
    /// The cell must have been measured.
    pub fn of(results: &Results, place: Place) -> Self {
        let trials = &results.cell(place).trials;
        let (pooled, each) = (Figures::of(trials), Vec::from_iter(trials.iter().map(|trial| Figures::of([trial]))));
        let series = |of: fn(&Figures) -> Option<f64>| {
            Some(Series { pooled: of(&pooled)?, each: each.iter().map(of).collect::<Option<_>>()? })
        };
        let served = series(|figures| Some(figures.share(Fate::Served)));
        Self { place, served, load: series(Figures::load), elections: series(Figures::elections_per_trial) }
    }

    /// Where this cell does better than another row's in the same incident.
    pub fn edges(&self, other: &Self) -> Vec<Edge> {
        let mut edges = Vec::new();
        let mut add = |measure, own: &Series, others: &Series, is_clear| {
            let values = [own.pooled, others.pooled];
            edges.push(Edge { place: self.place, rival: other.place.row, measure, values, is_clear });
        };
        if let (Some(more), Some(less)) = (&self.served, &other.served) {
            let (low, high) = less.each.iter().fold((1.0, 0.0), |(low, high), it| (it.min(low), it.max(high)));
            let lead = more.pooled - less.pooled;
            if lead > DEFICIT_MAX.min(high - low) {
                let is_lasting = is_significant(&more.each, &less.each) || collapses(&more.each, &less.each);
                add(Measure::Served, more, less, lead >= CLEAR_LEAD && is_lasting);
            }
        }
        if let (Some(less), Some(more)) = (&self.load, &other.load)
            && more.pooled > DOUBTFUL_LOAD * less.pooled
        {
            let is_clear = more.pooled >= CLEAR_LOAD * less.pooled && is_significant(&more.each, &less.each);
            add(Measure::Load, less, more, is_clear);
        }
        if let (Some(less), Some(more)) = (&self.elections, &other.elections)
            && more.pooled - less.pooled > DOUBTFUL_ELECTIONS
        {
            let is_clear = more.pooled - less.pooled >= CLEAR_ELECTIONS && is_significant(&more.each, &less.each);
            add(Measure::Elections, less, more, is_clear);
        }
        edges
    }
}
