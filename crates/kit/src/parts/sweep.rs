//! Helpers for declaring an experiment's plot: the x values to measure at, the series, the axes and theoretical curves.

use crate::param;
use crate::scene::Tint;
use crate::session::experiment::{Axis, Series, Theory};
use crate::session::{Param, Params};
use engine::i18n::Text;

/// The switch for additional points. It must be the first parameter of its experiment.
#[rustfmt::skip]
pub const FINE: Param = param!("fine", flag, default: 0,
    label: ("More points", "更多测量点"),
    help: ("Measures at additional points, which takes longer.", "增加测量点，耗时也更长。"));

/// The parameters of an experiment that has only this switch.
pub static PARAMS: [Param; 1] = [FINE];

/// The usual points, merged with the additional ones if [`FINE`] is on.
pub fn points(params: &Params, usual: &[f64], additional: &[f64]) -> Vec<f64> {
    let mut all = usual.to_vec();
    for x in additional.iter().filter(|_| params.is_on(&PARAMS, "fine")) {
        all.insert(all.partition_point(|other| other < x), *x);
    }
    all
}

/// A line for each label, in the colour at the same position.
pub fn lines<const N: usize>(tints: &[Tint], labels: [Text; N]) -> Vec<Series> {
    let tinted = labels.into_iter().zip(tints);
    tinted.map(|(label, &tint)| Series { label, tint }).collect()
}

/// A linear axis.
pub const fn axis(label: Text, unit: &'static str) -> Axis {
    Axis { label, unit, log: false }
}

/// A logarithmic axis.
pub const fn log_axis(label: Text, unit: &'static str) -> Axis {
    Axis { label, unit, log: true }
}

/// The value that a theory predicts at a point, if it predicts one.
pub type Formula = fn(&Params, f64) -> Option<f64>;

/// The curve that a common misconception predicts. It is compared with no measured series.
pub const fn wrong(label: Text, value: Formula) -> Theory {
    Theory { label, tint: Tint(6), about: None, value }
}
