//! The chart under the stage: how many requests are sent, and how many are served.

use super::{DATABASE, FAILED};
use crate::books::{self, ShopWorld};
use crate::protocol::Shop;
use engine::i18n::{Lang, say};
use engine::sim::Micros;
use kit::scene::{Chart, ChartLine, ChartPlot, Stroke};
use kit::session::{Gauge, Past, Sample, Sampling};

pub const SAMPLING: Sampling<Shop> = Sampling { every: Micros::from_ms(250), read };

/// How much time the chart shows where there is no history strip.
const SHOWN: Micros = Micros::from_s(30);
/// The least rate that reaches the top.
const TOP_MIN: f64 = 60.0;
pub const SENT: usize = 0;
pub const SERVED: usize = 1;

fn read(world: &ShopWorld) -> Sample {
    books::users(world).map_or([0; 3], |users| [users.attempts, users.served, 0])
}

/// How many there were in the second before a time. Users who crash lose their counts.
fn rate(past: &Past<'_>, of: usize, at: Micros) -> u32 {
    past.at(at)[of].saturating_sub(past.at(at - Micros::from_s(1))[of])
}

pub fn gauges(past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
    let gauge = |of, name| Gauge::new(name, rate(past, of, past.now), lang.pick(" a second", " 个/秒"), 12);
    vec![
        gauge(SERVED, lang.pick("Served requests", "得到服务的请求")),
        gauge(SENT, lang.pick("Sent requests", "发出的请求")),
    ]
}

pub fn chart(past: &Past<'_>, lang: Lang) -> Chart {
    let points = |of, top: f64| past.points(SHOWN, &|at| f64::from(rate(past, of, at)) / top);
    let top = points(SENT, 1.0).iter().chain(&points(SERVED, 1.0)).fold(TOP_MIN, |most, it| it.1.max(most)) * 1.1;
    let [sent, served] = [SENT, SERVED].map(|of| rate(past, of, past.now));
    let line = |of, label, value: u32, tint| ChartLine {
        label,
        value: value.to_string(),
        tint,
        stroke: Stroke::Plain,
        points: points(of, top),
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
