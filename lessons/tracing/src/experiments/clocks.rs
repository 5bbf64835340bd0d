//! How far a bar is displaced when a clock is wrong and the collector shifts spans that stick out.
//!
//! The bar draws the callee's span (`work`), which truly lies inside the caller's (`call`). If a wrong clock puts it
//! outside, the collector centres it. That is exact only if the delays there and back are equal.

use crate::protocol::{Ask, Kind, ORDERS, STOCK, Span, skew_us};
use engine::i18n::Text;
use engine::sim::{Micros, NodeId};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::sweep;

// The series.
const EVEN_DELAYS: usize = 0;
const UNEVEN_DELAYS: usize = 1;

/// For each series, the delay of the request and that of its answer.
const DELAYS_MS: [(i64, i64); 2] = [(10, 10), (5, 15)];
/// How long the callee works, in milliseconds.
const WORK_MS: i64 = 30;

/// A span of an order, of which only the times matter.
pub fn span(service: NodeId, kind: Kind, began_ms: i64, took_ms: i64) -> Span {
    Span {
        trace: 1,
        id: service.0.into(),
        parent: None,
        kind,
        service,
        ask: Ask::Order,
        began_us: began_ms * 1_000,
        took: Micros::from_ms(took_ms.unsigned_abs()),
        queued: Micros::ZERO,
        failed: false,
    }
}

/// How far the callee's bar is from its true position when its clock is `ahead_ms` ahead.
fn displacement_ms(series: usize, ahead_ms: f64) -> f64 {
    let (there, back) = DELAYS_MS[series];
    let call = span(ORDERS, Kind::Client, 0, there + WORK_MS + back);
    let work = span(STOCK, Kind::Server, there + ahead_ms as i64, WORK_MS);
    let shown_us = work.began_us + skew_us(&call, &work);
    (shown_us - there * 1_000).abs() as f64 / 1e3
}

/// The formula's prediction: a span that fits is not moved, and any other is centred.
fn predicted_displacement_ms(series: usize, ahead_ms: f64) -> f64 {
    let (there, back) = DELAYS_MS[series];
    let fits = -there as f64 <= ahead_ms && ahead_ms <= back as f64;
    match fits {
        true => ahead_ms.abs(),
        false => (there - back).abs() as f64 / 2.0,
    }
}

static THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("ways of 10 and 10 ms", "往返各 10 ms"),
        tint: Tint(5),
        about: Some(EVEN_DELAYS),
        value: |_, ahead_ms| Some(predicted_displacement_ms(EVEN_DELAYS, ahead_ms)),
    },
    Theory {
        label: Text::new("ways of 5 and 15 ms", "往 5 ms，返 15 ms"),
        tint: Tint(6),
        about: Some(UNEVEN_DELAYS),
        value: |_, ahead_ms| Some(predicted_displacement_ms(UNEVEN_DELAYS, ahead_ms)),
    },
    Theory {
        label: Text::new("“Moving the bar repairs it”", "“移动横条就能纠正”"),
        tint: Tint(7),
        about: None,
        value: |_, _| Some(0.0),
    },
];

/// How far a bar is off.
pub const SKEW: Experiment = Experiment {
    id: "tracing-skew",
    title: Text::new("How far a bar is off", "横条偏离多少"),
    x: sweep::axis(Text::new("How far the clock of the callee is ahead", "被调用方时钟超前多少"), "ms"),
    y: sweep::axis(Text::new("How far its bar is off", "它的横条偏离多少"), "ms"),
    params: &[],
    points: |_| {
        let points = [-50, -20, -11, -10, -6, -5, -2, 0, 5, 10, 11, 15, 16, 20, 50];
        points.map(f64::from).into()
    },
    series: |_| {
        vec![
            Series { label: Text::new("ways of 10 and 10 ms", "往返各 10 ms"), tint: Tint(5) },
            Series { label: Text::new("ways of 5 and 15 ms", "往 5 ms，返 15 ms"), tint: Tint(6) },
        ]
    },
    trial: |_, series, ahead_ms, _| Some(displacement_ms(series, ahead_ms)),
    summary: Summary::Mean,
    theory: &THEORY,
    trials: 1,
};

#[cfg(test)]
mod tests {
    use super::super::{EXPERIMENTS, MISTAKE, errors, measured};
    use super::*;

    #[test]
    fn what_fits_is_not_repaired_and_what_is_moved_may_be_wrong() {
        let run = measured(&EXPERIMENTS[3], 1);
        for series in [EVEN_DELAYS, UNEVEN_DELAYS] {
            let errors = errors(&run, series, series);
            assert!(errors.iter().all(|error| *error < 0.01), "{errors:?}");
        }
        assert!(errors(&run, EVEN_DELAYS, MISTAKE).iter().any(|error| *error > 5.0));
        let even = [(5.0, 5.0), (10.0, 10.0), (11.0, 0.0), (50.0, 0.0)].map(|case| (EVEN_DELAYS, case));
        let uneven = [(-5.0, 5.0), (-20.0, 5.0), (10.0, 10.0), (50.0, 5.0)].map(|case| (UNEVEN_DELAYS, case));
        for (series, (ahead_ms, expect)) in even.into_iter().chain(uneven) {
            assert_eq!(displacement_ms(series, ahead_ms), expect, "{ahead_ms}");
        }
    }
}
