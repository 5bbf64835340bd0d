//! The chart under the stage: offered load and goodput. In a retry storm the two lines diverge,
//! and stay apart after the fault has gone.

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

// The indexes of the lines in the chart.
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
            sample[SENT] += count(client.stats.attempts);
            sample[ANSWERED] += count(client.stats.answered);
        }
    }
    let service = world.node(SERVICE).and_then(Node::service);
    sample[WAITING] = service.map_or(0, |service| count((service.queue.len() + held_by_pause(world).count()) as u64));
    sample
}

fn count(number: u64) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// The load, the goodput and the queue length at a given time; the first two are per second.
fn rates(past: &Past<'_>, at: Micros) -> Sample {
    let (now, before) = (past.at(at), past.at(at - RATE_OVER));
    // The present lies between two samples, so its counts cover more than a second.
    let extra = if at == past.now { (at - RATE_OVER).0 % SAMPLING.every.0 } else { 0 };
    // A client that crashed has lost its counters.
    let rate = |column: usize| {
        count(u64::from(now[column].saturating_sub(before[column])) * RATE_OVER.0 / (RATE_OVER.0 + extra))
    };
    [rate(SENT), rate(ANSWERED), now[WAITING]]
}

/// The calls that the service can handle in a second, for a run of many clients that ask by themselves.
pub fn capacity(retry: &Retry) -> Option<u32> {
    let calls = u64::from(retry.workers) * 1_000_000 / retry.service_time.0.max(1);
    (retry.clients >= CLIENTS_MIN && retry.client_period > Micros::ZERO).then(|| count(calls))
}

/// The load and the goodput. Both vary by chance, but seldom by a quarter of the capacity.
pub fn gauges(world: &World<Retry>, past: &Past<'_>, lang: Lang) -> Option<Vec<Gauge>> {
    let (noticeable_change, now) = (capacity(world.protocol())?.max(40) / 4, rates(past, past.now));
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
    let points = |column: usize, top: f64| past.points(SHOWN, &|at| f64::from(rates(past, at)[column]) / top);
    let highest = |column, least| points(column, 1.0).iter().fold(least, |most, &(_, value)| value.max(most));
    let top = highest(SENT, f64::from(capacity)) * 1.1;
    let longest = highest(WAITING, f64::from(QUEUE_MIN));
    let now = rates(past, past.now);
    let [offered_label, goodput_label, capacity_label, queue_label] = names(lang);
    let line =
        |label, value: u32, tint, stroke, points| ChartLine { label, value: value.to_string(), tint, stroke, points };
    let level = f64::from(capacity) / top;
    let level = vec![(0.0, level), (1.0, level)];
    let lines = vec![
        line(queue_label, now[WAITING], Tint::NEUTRAL, Stroke::Filled, points(WAITING, longest)),
        line(capacity_label, capacity, Tint::NEUTRAL, Stroke::Dashed, level),
        line(offered_label, now[SENT], tints::REFUSED, Stroke::Plain, points(SENT, top)),
        line(goodput_label, now[ANSWERED], tints::SERVICE, Stroke::Plain, points(ANSWERED, top)),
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

fn names(lang: Lang) -> [&'static str; 4] {
    match lang {
        Lang::En => ["offered", "goodput", "capacity", "queue"],
        Lang::Zh => ["请求量", "有效吞吐量", "处理能力", "排队"],
    }
}

/// The last whole seconds, one by one.
fn table(past: &Past<'_>, lang: Lang) -> Vec<(&'static str, String)> {
    let current_second = past.now.0 / 1_000_000;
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
