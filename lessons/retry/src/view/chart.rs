//! The chart under the stage. *Offered load* is the calls sent per second, retries included. *Goodput* is the requests
//! answered in time per second. In a retry storm the two lines diverge, and stay apart after the fault has gone.
//!
//! The run is sampled regularly. A sample holds running totals, so a rate is the difference of two samples.

use super::plates::held_by_pause;
use super::tints;
use crate::protocol::{Node, Retry, SERVICE};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, World};
use kit::scene::{Chart, ChartLine, ChartPlot, Stroke, Tint};
use kit::session::{Gauge, Past, Sample, Sampling};

/// The data sampled from a run for the chart.
pub const SAMPLING: Sampling<Retry> = Sampling { every: Micros::from_ms(250), read };
/// A run with fewer clients has no chart.
const CLIENTS_MIN: u16 = 10;
/// How much time the chart shows where there is no history strip.
const SHOWN: Micros = Micros::from_s(30);
/// The window over which calls are counted for a rate.
const RATE_OVER: Micros = Micros::from_s(1);
/// The queue's scale goes up to at least this length.
const QUEUE_MIN: u32 = 50;
/// How many seconds the State tab covers.
const TABLE_S: u64 = 10;

/// The rates' scale goes up to this multiple of the highest load, or of the capacity if that is higher.
const HEADROOM: f64 = 1.1;
const MICROS_PER_S: u64 = 1_000_000;

// The indexes of the lines in the chart, by which stories point at them.
pub(crate) const QUEUE: usize = 0;
pub(crate) const CAPACITY: usize = 1;
pub(crate) const OFFERED: usize = 2;
pub(crate) const GOODPUT: usize = 3;

// The columns of a `Sample`.
const SENT: usize = 0;
const ANSWERED: usize = 1;
const WAITING: usize = 2;

/// Calls that clients have sent, requests that the service has answered, and how many calls wait there.
fn read(world: &World<Retry>) -> Sample {
    let mut sample = [0; 3];
    for slot in world.slots() {
        if let Some(client) = slot.node.as_ref().and_then(Node::client) {
            sample[SENT] += saturating_u32(client.stats.attempts);
            sample[ANSWERED] += saturating_u32(client.stats.answered);
        }
    }
    let service = world.node(SERVICE).and_then(Node::service);
    sample[WAITING] = service.map_or(0, |service| {
        let waiting = service.queue.len() + held_by_pause(world).count();
        saturating_u32(waiting as u64)
    });
    sample
}

fn saturating_u32(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// The load, the goodput and the queue length at a given time; the first two are per second.
fn rates(past: &Past<'_>, at: Micros) -> Sample {
    let (now, before) = (past.at(at), past.at(at - RATE_OVER));
    // `past.at` rounds a time down to a sample, except for the present. So a window that ends at the present is longer
    // than `RATE_OVER`, by as much as its start was rounded down.
    let rounding_us = if at == past.now { (at - RATE_OVER).0 % SAMPLING.every.0 } else { 0 };
    let rate = |column: usize| {
        // A total can fall, because a client that crashes loses its counters.
        let increase = u64::from(now[column].saturating_sub(before[column]));
        saturating_u32(increase * RATE_OVER.0 / (RATE_OVER.0 + rounding_us))
    };
    [rate(SENT), rate(ANSWERED), now[WAITING]]
}

/// The calls that the service can handle in a second. `None` unless many clients send requests periodically.
pub fn capacity(retry: &Retry) -> Option<u32> {
    let calls = u64::from(retry.workers) * MICROS_PER_S / retry.mean_service_time().0.max(1);
    (retry.clients >= CLIENTS_MIN && retry.client_period > Micros::ZERO).then(|| saturating_u32(calls))
}

/// The present goodput and load, as numbers whose changes are reported to the reader.
pub fn gauges(world: &World<Retry>, past: &Past<'_>, lang: Lang) -> Option<Vec<Gauge>> {
    // Both vary by chance, so a change counts only from a quarter of the capacity, and at least 10 a second.
    let noticeable_change = capacity(world.protocol())?.max(40) / 4;
    let now = rates(past, past.now);
    let gauge = |column: usize, en, zh| {
        Gauge::new(lang.pick(en, zh), now[column], lang.pick(" a second", " 个/秒"), noticeable_change)
    };
    Some(vec![
        gauge(ANSWERED, "Requests answered in time", "及时得到答复的请求"),
        gauge(SENT, "Calls to the service", "发给服务的调用"),
    ])
}

/// The chart, for a run that has a [`capacity`].
pub fn chart(world: &World<Retry>, past: &Past<'_>, lang: Lang) -> Option<Chart> {
    let capacity = capacity(world.protocol())?;
    // A point's x and y run from 0 to 1, and `top` is the value at y = 1. The queue has a scale of its own.
    let points = |column: usize, top: f64| past.points(SHOWN, &|at| f64::from(rates(past, at)[column]) / top);
    let peak = |column, at_least| {
        let unscaled = points(column, 1.0);
        unscaled.iter().fold(at_least, |highest, &(_, value)| value.max(highest))
    };
    let rate_top = peak(SENT, f64::from(capacity)) * HEADROOM;
    let queue_top = peak(WAITING, f64::from(QUEUE_MIN));
    let now = rates(past, past.now);
    let [offered_label, goodput_label, capacity_label, queue_label] = line_labels(lang);
    let line =
        |label, value: u32, tint, stroke, points| ChartLine { label, value: value.to_string(), tint, stroke, points };
    let capacity_y = f64::from(capacity) / rate_top;
    let capacity_points = vec![(0.0, capacity_y), (1.0, capacity_y)];
    let lines = vec![
        line(queue_label, now[WAITING], Tint::NEUTRAL, Stroke::Filled, points(WAITING, queue_top)),
        line(capacity_label, capacity, Tint::NEUTRAL, Stroke::Dashed, capacity_points),
        line(offered_label, now[SENT], tints::REFUSED, Stroke::Plain, points(SENT, rate_top)),
        line(goodput_label, now[ANSWERED], tints::SERVICE, Stroke::Plain, points(ANSWERED, rate_top)),
    ];
    Some(Chart {
        title: say!(lang, "in the last second", "最近一秒"),
        words: say!(
            lang,
            "The clients send {} calls a second; {} requests a second are answered. The service can handle {capacity}. {} calls wait in its queue.",
            "客户端每秒发出 {} 次调用，每秒有 {} 个请求得到答复；服务每秒能处理 {capacity} 次，队列中有 {} 次在等待。",
            now[SENT],
            now[ANSWERED],
            now[WAITING]
        ),
        plot: ChartPlot::Lines(lines),
        table: table(past, lang),
    })
}

fn line_labels(lang: Lang) -> [&'static str; 4] {
    match lang {
        Lang::En => ["calls sent", "answered in time", "can handle", "waiting"],
        Lang::Zh => ["发出的调用", "及时答复", "处理能力", "排队"],
    }
}

/// The State tab's rows: the chart's values at each of the last whole seconds.
fn table(past: &Past<'_>, lang: Lang) -> Vec<(&'static str, String)> {
    let current_second = past.now.0 / MICROS_PER_S;
    let seconds = current_second.saturating_sub(TABLE_S) + 1..=current_second;
    let seconds = seconds.map(|second| rates(past, Micros::from_s(second)));
    let seconds: Vec<Sample> = seconds.collect();
    let row = |column: usize, en, zh| {
        let values: Vec<String> = seconds.iter().map(|rates| rates[column].to_string()).collect();
        (lang.pick(en, zh), values.join(" "))
    };
    vec![
        row(SENT, "offered, each of the last 10 s", "请求量，最近 10 秒"),
        row(ANSWERED, "answered, each of the last 10 s", "已答复，最近 10 秒"),
        row(WAITING, "queue, each of the last 10 s", "排队，最近 10 秒"),
    ]
}
