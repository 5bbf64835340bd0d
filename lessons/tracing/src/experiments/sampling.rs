//! How sampling affects rare errors and the completeness of traces.
//!
//! With *head sampling*, the first service decides by the trace id whether a trace is recorded. With *tail sampling*,
//! everything is recorded, and the collector decides at the end. A *part* of a trace is a service's span for one
//! incoming call. A trace is *broken* if only some of its parts are recorded.
//!
//! A `Theory` is a predicted curve. One with `about: None` and a quoted label is a common misconception.

use crate::protocol::{Ask, COLLECTOR, FRONT, Note, Request, Tracing, USER, Variant, is_in_share};
use engine::i18n::Text;
use engine::sim::{Input, Latency, Lie, LinkSettings, Micros, NodeFault, Random, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{self};
use kit::{ask, notes, param};

// The series of `RARE`.
pub const ONE_PERCENT: usize = 0;
pub const TEN_PERCENT: usize = 1;

/// The sampling rate of each series of [`RARE`], in percent.
const SHARES: [u8; 2] = [1, 10];
/// Makes a service fail 100 % of its requests.
const ALWAYS_FAILS: Lie = Lie(100);
/// The random stream from which trace ids are drawn.
const TRACES_STREAM: u64 = 1 << 33;

#[rustfmt::skip]
static RARE_PARAMS: [Param; 2] = [
    sweep::FINE,
    param!("tail", flag, default: 0,
        label: ("Tail sampling", "尾部采样"),
        help: (
            "The collector decides at the end. The curves of head sampling then do not apply.",
            "由收集器在最后决定。这时头部采样的曲线不再适用。",
        )),
];

/// Returns 1 if the collector keeps at least one of the failed requests when it decides at the end.
fn tail_sampling_trial(series: usize, failures: f64, seed: u64) -> Option<f64> {
    let tracing = Tracing { percent: Some(SHARES[series]), ..Tracing::new() };
    let mut world = World::new(tracing, kit::world(seed, Micros::from_ms(1)));
    while world.step(&mut ()) {}
    // Applies an input, runs until all is quiet, and tells whether the collector has kept a failed trace.
    let mut run_input = |input: Input| {
        world.apply(&input, world.now(), &mut ());
        while world.step(&mut ()) {}
        world.slots()[COLLECTOR.index()].disk.kept.failed > 0
    };
    // The setup: every order fails, and is recorded.
    run_input(Input::node(FRONT, NodeFault::Lie(ALWAYS_FAILS)));
    run_input(ask(FRONT, &Request::RecordAll(true)));
    let is_kept = (0..failures as u32).any(|_| run_input(ask(USER, &Request::Ask(Ask::Order))));
    Some(f64::from(u8::from(is_kept)))
}

/// Returns 1 if at least one of the given number of failed requests is recorded.
fn head_sampling_trial(series: usize, failures: f64, seed: u64) -> Option<f64> {
    let mut random = Random::stream(seed, TRACES_STREAM);
    let mut traces = (0..failures as u32).map(|_| u128::from(random.between(0, u64::MAX)));
    let is_recorded = traces.any(|trace| is_in_share(trace, SHARES[series]));
    Some(f64::from(u8::from(is_recorded)))
}

/// The probability that at least one of the failures is recorded.
fn chance_of_recording(series: usize, failures: f64) -> f64 {
    1.0 - libm::pow(1.0 - f64::from(SHARES[series]) / 100.0, failures)
}

fn is_head_sampling(params: &Params) -> bool {
    !params.is_on(&RARE_PARAMS, "tail")
}

static RARE_THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("theory: 1 % recorded", "理论值：记录 1%"),
        tint: Tint(2),
        about: Some(ONE_PERCENT),
        value: |params, failures| is_head_sampling(params).then(|| chance_of_recording(ONE_PERCENT, failures)),
    },
    Theory {
        label: Text::new("theory: 10 % recorded", "理论值：记录 10%"),
        tint: Tint(5),
        about: Some(TEN_PERCENT),
        value: |params, failures| is_head_sampling(params).then(|| chance_of_recording(TEN_PERCENT, failures)),
    },
    Theory {
        label: Text::new("“One of ten is always seen”", "“十个里必有一个”"),
        tint: Tint(7),
        about: None,
        value: |_, failures| Some((failures / 10.0).min(1.0)),
    },
];

/// Whether a rare error is seen at all.
pub const RARE: Experiment = Experiment {
    id: "tracing-rare",
    title: Text::new("Whether a rare error is seen", "罕见的错误能否被看到"),
    x: sweep::log_axis(Text::new("Requests that fail", "失败的请求数"), ""),
    y: sweep::axis(Text::new("Share of cases in which one is recorded", "至少记录到一个的比例"), ""),
    params: &RARE_PARAMS,
    points: |params| sweep::points(params, &[1.0, 3.0, 10.0, 30.0, 100.0, 300.0], &[2.0, 5.0, 20.0, 50.0, 200.0]),
    series: |_| {
        vec![
            Series { label: Text::new("1 % recorded", "记录 1%"), tint: Tint(2) },
            Series { label: Text::new("10 % recorded", "记录 10%"), tint: Tint(5) },
        ]
    },
    trial: |params, series, failures, seed| match is_head_sampling(params) {
        true => head_sampling_trial(series, failures, seed),
        false => tail_sampling_trial(series, failures, seed),
    },
    summary: Summary::Share,
    theory: &RARE_THEORY,
    trials: 1_000,
};

#[rustfmt::skip]
static BROKEN_PARAMS: [Param; 2] = [
    param!("parts", 2..=6, default: 6,
        label: ("Parts of a trace, d", "调用链的部分数 d"),
        help: ("Only the first d of an order's six parts are counted.", "只统计订单六个部分中的前 d 个。")),
    param!("own_rates", flag, default: 0,
        label: ("Separate sampling rates", "各用各的采样率"),
        help: (
            "Adds a line for services that decide by the trace ID, at different rates.",
            "增加一条线：各服务根据调用链编号、按不同的采样率决定。",
        )),
];

// The series of `BROKEN`, by who decides whether a span is recorded.
const FIRST_DECIDES: usize = 0;
/// Every service decides independently, at random.
pub const EACH_DECIDES: usize = 1;
/// Every service decides by the trace id, at a rate of its own.
pub const OWN_RATES: usize = 2;

/// Runs one order at the given sampling percentage. Returns 1 if part of its trace is missing, and `None` if all of
/// it is.
fn is_broken(params: &Params, series: usize, percent: f64, seed: u64) -> Option<f64> {
    let variant = if series == EACH_DECIDES { Variant::DecidesAgain } else { Variant::None };
    let tracing = Tracing {
        percent: Some(percent as u8),
        own_rates: series == OWN_RATES,
        variants: variant.into(),
        ..Tracing::new()
    };
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(1)));
    let mut world = World::new(tracing, WorldConfig { seed, link });
    let order = ask(USER, &Request::Ask(Ask::Order));
    world.run_until(Micros::ZERO, &mut ());
    world.apply(&order, Micros::from_ms(1), &mut ());
    let mut records = Vec::new();
    // By 250 ms the collector has every recorded span, and has not yet decided whether to keep the trace.
    while world.next_at().is_some_and(|next| next < Micros::from_ms(250)) {
        world.step(&mut records);
    }
    let spans = &world.slot(COLLECTOR)?.disk.spans;
    let parts = usize::from(params.count(&BROKEN_PARAMS, "parts"));
    let part_ids = notes(&records).filter_map(|(_, note)| match note {
        Note::Began { context, call: Some(_), .. } => Some(context.span),
        _ => None,
    });
    let kept = part_ids.take(parts).filter(|id| spans.iter().any(|span| span.id == *id)).count();
    (kept > 0).then(|| f64::from(u8::from(kept < parts)))
}

static BROKEN_THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("theory: the first decides", "理论值：由第一个服务决定"),
        tint: Tint(5),
        about: Some(FIRST_DECIDES),
        value: |_, _| Some(0.0),
    },
    Theory {
        label: Text::new("theory: each decides", "理论值：各自决定"),
        tint: Tint(6),
        about: Some(EACH_DECIDES),
        value: |params, percent| {
            let parts = f64::from(params.count(&BROKEN_PARAMS, "parts"));
            let p = percent / 100.0;
            let chance_of_any_part = 1.0 - libm::pow(1.0 - p, parts);
            Some(1.0 - libm::pow(p, parts) / chance_of_any_part)
        },
    },
    Theory {
        label: Text::new("“The others are missing”", "“只是少了没记录的”"),
        tint: Tint(7),
        about: None,
        value: |_, percent| Some(1.0 - percent / 100.0),
    },
];

/// How many traces are broken.
pub const BROKEN: Experiment = Experiment {
    id: "tracing-broken",
    title: Text::new("How many traces have holes", "有多少调用链残缺不全"),
    x: sweep::axis(Text::new("Share that is recorded", "记录的比例"), "%"),
    y: sweep::axis(Text::new("Share of the traces that have holes", "残缺的调用链比例"), ""),
    params: &BROKEN_PARAMS,
    points: |_| vec![10.0, 30.0, 50.0, 70.0, 80.0, 90.0, 95.0],
    series: |params| {
        let mut lines = vec![
            Series { label: Text::new("the first service decides", "由第一个服务决定"), tint: Tint(5) },
            Series { label: Text::new("every service decides", "每个服务各自决定"), tint: Tint(6) },
        ];
        if params.is_on(&BROKEN_PARAMS, "own_rates") {
            lines.push(Series { label: Text::new("separate rates", "各用各的采样率"), tint: Tint(3) });
        }
        lines
    },
    trial: is_broken,
    summary: Summary::Share,
    theory: &BROKEN_THEORY,
    trials: 400,
};

#[cfg(test)]
mod tests {
    use super::super::{EXPERIMENTS, MISTAKE, errors, measured};
    use super::*;

    #[test]
    fn few_errors_are_seen_when_few_traces_are_recorded() {
        let run = measured(&EXPERIMENTS[1], 1_000);
        for series in [ONE_PERCENT, TEN_PERCENT] {
            let errors = errors(&run, series, series);
            assert!(errors.iter().all(|error| *error < 0.05), "{errors:?}");
        }
        assert!(errors(&run, TEN_PERCENT, MISTAKE).iter().any(|error| *error > 0.3));
        let known = [(ONE_PERCENT, 10.0, 0.0956), (ONE_PERCENT, 50.0, 0.395), (TEN_PERCENT, 10.0, 0.651)];
        for (series, failures, expect) in known {
            assert!((chance_of_recording(series, failures) - expect).abs() < 0.001);
        }
    }

    #[test]
    fn traces_are_whole_only_if_one_decides_for_all() {
        let run = measured(&EXPERIMENTS[2], 400);
        for series in [FIRST_DECIDES, EACH_DECIDES] {
            let errors = errors(&run, series, series);
            assert!(errors.iter().all(|error| *error < 0.08), "{errors:?}");
        }
        assert!(errors(&run, EACH_DECIDES, MISTAKE).iter().any(|error| *error > 0.3));
    }
}
