//! The chart under the stage: the longest queue and the share of failed requests.

use super::parts::{ENDED, FAILURES, LONGEST_QUEUE};
use super::view::{FAILED, LOAD};
use engine::i18n::{Lang, say};
use engine::sim::Micros;
use kit::scene::{Chart, ChartLine, ChartPlot, Stroke};
use kit::session::{Gauge, Past};

/// The time between two points.
pub const EVERY: Micros = Micros::from_ms(200);
/// How much time the chart shows if there is no history strip.
const SHOWN: Micros = Micros::from_s(20);
/// The share of failures refers to this much time.
const WINDOW: Micros = Micros::from_s(2);

/// The share of failures in the window that ends at `at`, if any request ended in it.
fn window_failed_pct(past: &Past<'_>, at: Micros) -> Option<u32> {
    let [ended, failed] =
        [ENDED, FAILURES].map(|column| past.at(at)[column].saturating_sub(past.at(at - WINDOW)[column]));
    Some((100 * failed).checked_div(ended)?.min(100))
}

/// While no request ends, the share stays as it was, for at most the time shown: silence is no recovery.
fn failed_pct(past: &Past<'_>, at: Micros) -> u32 {
    let mut earlier = (0..SHOWN.0 / EVERY.0).map(|back| at - Micros(back * EVERY.0));
    earlier.find_map(|at| window_failed_pct(past, at)).unwrap_or(0)
}

// The least changes of the gauges that are more than chance.
const NOTICEABLE_FAILED_PCT: u32 = 5;
const NOTICEABLE_QUEUE: u32 = 3;
/// The number of samples in a second.
const QUEUE_SAMPLES: u32 = 5;

/// The queue is a mean over the last second, because it changes with every request.
pub fn gauges(past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
    let queued: u32 =
        (0..u64::from(QUEUE_SAMPLES)).map(|back| past.at(past.now - Micros(back * EVERY.0))[LONGEST_QUEUE]).sum();
    vec![
        Gauge::new(
            lang.pick("Failed requests", "请求失败率"),
            failed_pct(past, past.now),
            lang.pick("\u{a0}%", "%"),
            NOTICEABLE_FAILED_PCT,
        ),
        Gauge::new(
            lang.pick("The longest queue", "最长队列的长度"),
            (queued + QUEUE_SAMPLES / 2) / QUEUE_SAMPLES,
            "",
            NOTICEABLE_QUEUE,
        ),
    ]
}

/// The chart for servers with this queue capacity.
pub fn chart(capacity: u16, past: &Past<'_>, lang: Lang) -> Chart {
    let (longest, failed) = (past.here()[LONGEST_QUEUE], failed_pct(past, past.now));
    let lines = vec![
        ChartLine {
            label: lang.pick("longest queue", "最长队列"),
            value: format!("{longest} / {capacity}"),
            tint: LOAD,
            stroke: Stroke::Filled,
            points: past.points(SHOWN, &|at| f64::from(past.at(at)[LONGEST_QUEUE]) / f64::from(capacity)),
        },
        ChartLine {
            label: lang.pick("failures", "失败率"),
            value: window_failed_pct(past, past.now).map_or("–".to_owned(), |now| format!("{now} %")),
            tint: FAILED,
            stroke: Stroke::Plain,
            points: past.points(SHOWN, &|at| f64::from(failed_pct(past, at)) / 100.0),
        },
    ];
    Chart {
        title: say!(lang, "queues and failures", "队列与失败"),
        words: say!(
            lang,
            "The longest queue has length {longest}, and {failed} % of the latest requests failed.",
            "最长队列的长度为 {longest}，最近的请求中有 {failed}% 失败。"
        ),
        table: lines.iter().map(|it| (it.label, it.value.clone())).collect(),
        plot: ChartPlot::Lines(lines),
    }
}
