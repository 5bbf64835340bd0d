//! The chart under the stage: how many requests are sent, and how many are served.

use super::{DATABASE, FAILED};
use crate::protocol::Shop;
use crate::state::{self, ShopWorld};
use engine::i18n::{Lang, say};
use engine::sim::Micros;
use kit::scene::{Chart, ChartLine, ChartPlot, Stroke};
use kit::session::{Gauge, Past, Sample, Sampling};

pub const SAMPLING: Sampling<Shop> = Sampling { every: Micros::from_ms(250), read };

/// How much time the chart shows where there is no history strip.
const SHOWN: Micros = Micros::from_s(30);
/// The vertical axis goes up to at least this rate.
const TOP_MIN: f64 = 60.0;
/// A smaller difference between two rates may be chance.
const NOTICEABLE_RATE: u32 = 12;
/// Leaves room above the highest point.
const HEADROOM: f64 = 1.1;

// The columns of a sample, which are also the lines of the chart.
pub const SENT: usize = 0;
pub const SERVED: usize = 1;

fn read(world: &ShopWorld) -> Sample {
    let mut sample = Sample::default();
    if let Some(users) = state::users(world) {
        sample[SENT] = users.attempts;
        sample[SERVED] = users.served;
    }
    sample
}

/// How much a counter grew in the second before `at`. It can also fall, since users who crash lose their counts.
fn rate(past: &Past<'_>, column: usize, at: Micros) -> u32 {
    past.at(at)[column].saturating_sub(past.at(at - Micros::from_s(1))[column])
}

pub fn gauges(past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
    let gauge = |column, name| {
        Gauge::new(name, rate(past, column, past.now), lang.pick(" a second", " 个/秒"), NOTICEABLE_RATE)
    };
    vec![
        gauge(SERVED, lang.pick("Served requests", "得到服务的请求")),
        gauge(SENT, lang.pick("Sent requests", "发出的请求")),
    ]
}

pub fn chart(past: &Past<'_>, lang: Lang) -> Chart {
    // The chart takes heights from 0 to 1, so each rate is divided by the rate at the top of the axis.
    let points = |column, top: f64| past.points(SHOWN, &|at| f64::from(rate(past, column, at)) / top);
    let unscaled = |column| points(column, 1.0);
    let peak = unscaled(SENT).iter().chain(&unscaled(SERVED)).fold(TOP_MIN, |most, (_, rate)| rate.max(most));
    let top = peak * HEADROOM;
    let [sent, served] = [SENT, SERVED].map(|column| rate(past, column, past.now));
    let line = |column, label, value: u32, tint| ChartLine {
        label,
        value: value.to_string(),
        tint,
        stroke: Stroke::Plain,
        points: points(column, top),
    };
    Chart {
        title: say!(lang, "requests a second", "每秒请求数"),
        words: say!(
            lang,
            "In the last second, users sent {sent} requests, retries included, and {served} were served.",
            "最近一秒，用户发出 {sent} 个请求（含重试），{served} 个得到服务。"
        ),
        plot: ChartPlot::Lines(vec![
            line(SENT, lang.pick("sent", "发出"), sent, FAILED),
            line(SERVED, lang.pick("served", "得到服务"), served, DATABASE),
        ]),
        table: Vec::new(),
    }
}
