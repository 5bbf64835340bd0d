//! A run's live metrics, shown under the stage as lines over time or bars that fill.

use super::Tint;

/// Numbers of a run, drawn under the stage.
#[derive(Clone, PartialEq, Debug)]
pub struct Chart {
    /// Its current subject, in a few words.
    pub title: String,
    /// A one-sentence text alternative describing its current contents.
    pub words: String,
    /// The plot to draw.
    pub plot: ChartPlot,
    /// The same numbers for the State tab, as names and values; empty if other rows already show them.
    pub table: Vec<(&'static str, String)>,
}

/// The contents of a chart.
#[derive(Clone, PartialEq, Debug)]
pub enum ChartPlot {
    /// Time series of the recent past, the oldest point first.
    Lines(Vec<ChartLine>),
    /// Bars that each show a fraction.
    Bars(Vec<ChartBar>),
}

/// How a line is drawn.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Stroke {
    /// A varying quantity.
    Plain,
    /// A constant, such as a capacity.
    Dashed,
    /// An area filled from the baseline, for a quantity with its own scale.
    Filled,
}

/// A number over time.
#[derive(Clone, PartialEq, Debug)]
pub struct ChartLine {
    /// Its name.
    pub label: &'static str,
    /// Its current value, as text.
    pub value: String,
    /// Its colour.
    pub tint: Tint,
    /// How it is drawn.
    pub stroke: Stroke,
    /// Its points as (x, y), each from 0 to 1, with y pointing up.
    pub points: Vec<(f64, f64)>,
}

/// An amount of a whole.
#[derive(Clone, PartialEq, Debug)]
pub struct ChartBar {
    /// Its name.
    pub label: String,
    /// The amount in words.
    pub value: String,
    /// How much of the bar is filled, from 0 to 1.
    pub share: f64,
    /// Whether this bar describes the current run, rather than an alternative shown for comparison.
    pub own: bool,
}
