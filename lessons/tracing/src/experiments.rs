//! The lesson's experiments on its own services: how long a request takes at a busy service, and how the spans report
//! it.

mod clocks;
mod estimates;
#[cfg(test)]
mod known;
mod sampling;

use crate::protocol::{Ask, DATABASE, Kind, Note, Request, Tracing, USER, Variant};
use engine::i18n::Text;
use engine::sim::{Latency, LinkSettings, Micros, Random, Record, Sink, What, World, WorldConfig};
use kit::ask;
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::sweep;

/// How long the database works on each request of a trial.
const WORK: Micros = Micros::from_ms(20);
/// The number of requests in a trial.
const REQUESTS: u32 = 160;
/// The number of first requests that do not count, because the queue starts empty.
const WARM_UP: u32 = 40;
/// The random stream of the requests' arrival times. Nodes and links use lower-numbered streams.
const TIMES_STREAM: u64 = 1 << 33;

// The series of `QUEUE`, by when their spans begin.
const FROM_ARRIVAL: usize = 0;
const FROM_WORK: usize = 1;

/// The totals of the database's spans.
#[derive(Default)]
struct SpanTotals {
    spans: u32,
    sum: Micros,
}

impl Sink<Tracing> for SpanTotals {
    fn record(&mut self, record: Record<Tracing>) {
        let What::Noted { node: DATABASE, note: Note::Ended { span } } = record.what else {
            return;
        };
        if span.kind == Kind::Server {
            self.spans += 1;
            if self.spans > WARM_UP {
                self.sum += span.took;
            }
        }
    }
}

fn ms(span: Micros) -> f64 {
    span.0 as f64 / 1e3
}

/// The mean span duration of a database at the given utilisation, in percent.
fn mean_span_ms(series: usize, percent: f64, seed: u64) -> Option<f64> {
    let mut tracing = Tracing::new();
    // Every request asks for a report, and only the database's work on it takes time.
    tracing.work = [Micros::ZERO; 5];
    tracing.report = WORK;
    let variant = if series == FROM_WORK { Variant::QueueUntraced } else { Variant::None };
    tracing.variants = variant.into();
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(1)));
    let mut world = World::new(tracing, WorldConfig { seed, link });
    let mut random = Random::stream(seed, TIMES_STREAM);
    let mean_gap = Micros((WORK.0 as f64 * 100.0 / percent) as u64);
    let (mut totals, mut at) = (SpanTotals::default(), Micros::ZERO);
    for _ in 0..REQUESTS {
        at += Latency::Exponential(Micros::ZERO, mean_gap).draw(&mut random);
        world.run_before(at, &mut totals);
        world.apply(&ask(USER, &Request::Ask(Ask::Report)), at, &mut totals);
    }
    while world.step(&mut totals) {}
    let counted = totals.spans.checked_sub(WARM_UP).filter(|count| *count > 0)?;
    Some(ms(totals.sum) / f64::from(counted))
}

/// The mean wait in the queue, as a multiple of the work (the Pollaczek-Khinchine formula for an M/D/1 queue).
fn wait_factor(percent: f64) -> f64 {
    let load = percent / 100.0;
    load / (2.0 * (1.0 - load))
}

static THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("theory: work and wait", "理论值：处理加等待"),
        tint: Tint(5),
        about: Some(FROM_ARRIVAL),
        value: |_, percent| Some(ms(WORK) * (1.0 + wait_factor(percent))),
    },
    Theory {
        label: Text::new("the work alone", "只有处理时间"),
        tint: Tint(6),
        about: Some(FROM_WORK),
        value: |_, _| Some(ms(WORK)),
    },
    Theory {
        label: Text::new("“In proportion to the load”", "“等待时间与负载成正比”"),
        tint: Tint(7),
        about: None,
        value: |_, percent| Some(ms(WORK) * (1.0 + percent / 100.0)),
    },
];

/// The experiments.
pub static EXPERIMENTS: [Experiment; 6] =
    [QUEUE, sampling::RARE, sampling::BROKEN, clocks::SKEW, estimates::COUNT, estimates::OFFSET];

const QUEUE: Experiment = Experiment {
    id: "tracing-queue",
    title: Text::new("What spans say of a busy service", "繁忙的服务，跨度怎么说"),
    x: sweep::axis(Text::new("How much of the time it is busy", "服务繁忙的时间比例"), "%"),
    y: sweep::axis(Text::new("Mean duration of a span", "跨度的平均时长"), "ms"),
    params: &[],
    points: |_| vec![10.0, 30.0, 50.0, 70.0, 80.0, 85.0],
    series: |_| {
        vec![
            Series { label: Text::new("from the arrival on", "从到达时计时"), tint: Tint(5) },
            Series { label: Text::new("from the work on", "从开始处理时计时"), tint: Tint(6) },
        ]
    },
    trial: |_, series, percent, seed| mean_span_ms(series, percent, seed),
    summary: Summary::Mean,
    theory: &THEORY,
    trials: 60,
};

/// The index of the formula that states a common mistake, in an experiment with two series.
#[cfg(test)]
const MISTAKE: usize = 2;

/// How far each point of a series is from a formula. The formula for a series has the same index as the series.
#[cfg(test)]
fn errors(run: &kit::session::measurement::Measurement, series: usize, theory: usize) -> Vec<f64> {
    let points = 0..run.xs().len();
    let error = |point| {
        let predicted = run.theory(series, point)[theory].expect("it says something");
        let found = run.sample(series, point).expect("a trial ends").value;
        (found - predicted).abs()
    };
    points.map(error).collect()
}

#[cfg(test)]
fn measured(experiment: &'static Experiment, trials: u32) -> kit::session::measurement::Measurement {
    testkit::Trials::of(experiment, &[]).measured(trials)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_queue_grows_faster_than_the_load_and_shows_only_in_spans_that_include_it() {
        let run = measured(&EXPERIMENTS[0], 40);
        let from_arrival = errors(&run, FROM_ARRIVAL, FROM_ARRIVAL);
        let from_work = errors(&run, FROM_WORK, FROM_WORK);
        let mistake = errors(&run, FROM_ARRIVAL, MISTAKE);
        // The errors are in milliseconds. At the highest load, the formula gives 77 ms.
        assert!(from_arrival.iter().all(|error| *error < 9.0), "{from_arrival:?}");
        assert!(from_work.iter().all(|error| *error < 1e-6), "{from_work:?}");
        assert!(mistake.iter().any(|error| *error > 25.0), "{mistake:?}");
    }

    /// For work of 20 ms, as an independent simulation has found: 30 ms at half load, 43.5 ms at 70 %.
    #[test]
    fn the_formula_gives_the_known_times() {
        let takes = |percent| ms(WORK) * (1.0 + wait_factor(percent));
        assert!((takes(50.0) - 30.0).abs() < 1e-9);
        assert!((takes(70.0) - 43.333).abs() < 1e-3);
    }
}
