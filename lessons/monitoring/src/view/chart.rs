//! The chart under the stage: which share of the users' requests fails, and the limit above which an alert fires.

use super::super::parts::{used_ppm, users};
use crate::protocol::{Monitoring, WINDOW};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, World};
use kit::scene::{Chart, ChartLine, ChartPlot, Stroke, Tint, decimal};
use kit::session::{Gauge, Past, Sample, Sampling};

/// The data sampled from a run for the chart.
pub const SAMPLING: Sampling<Monitoring> = Sampling { every: Micros::from_ms(100), read };
/// How much time the chart shows where there is no history strip.
const SHOWN: Micros = Micros::from_s(15);
const PPM_PER_PERCENT: u32 = 10_000;

// The columns of a `Sample`.
const REQUESTS: usize = 0;
const FAILURES: usize = 1;
const FULLEST_DISK_PPM: usize = 2;

/// How many requests the users have sent, how many of them have failed, and how full the fullest disk is, in parts per
/// million.
fn read(world: &World<Monitoring>) -> Sample {
    let count = |number: u64| u32::try_from(number).unwrap_or(u32::MAX);
    let servers = world.protocol().server_ids();
    let fullest = servers.map(|id| used_ppm(world, id)).max().unwrap_or(0);
    let (requests, failures) = users(world).map_or((0, 0), |users| (count(users.asked), count(users.failed)));
    [requests, failures, fullest]
}

/// The share of requests that failed in a window that ends at `at`.
fn failed_share(past: &Past<'_>, at: Micros, window: Micros) -> f64 {
    let (now, before) = (past.at(at), past.at(at - window));
    let grown = |column: usize| f64::from(now[column].saturating_sub(before[column]));
    (grown(FAILURES) / grown(REQUESTS).max(1.0)).min(1.0)
}

/// The share of failures as the monitor's rules see it: time before the run counts as time without failures.
fn window_share(past: &Past<'_>, at: Micros, window: Micros) -> f64 {
    let elapsed_part = at.min(window).0 as f64 / window.0 as f64;
    failed_share(past, at, window) * elapsed_part
}

/// The least change of a gauge, in percentage points, that is more than chance.
const NOTICEABLE_PERCENT: u32 = 5;

/// The users' recent failure rate, and the fullest disk where disks fill up.
pub fn gauges(monitoring: &Monitoring, past: &Past<'_>, lang: Lang) -> Vec<Gauge> {
    let gauge = |en, zh, value| Gauge::new(lang.pick(en, zh), value, lang.pick("\u{a0}%", "%"), NOTICEABLE_PERCENT);
    let mut gauges = vec![gauge(
        "The 2-second failure rate",
        "最近 2 秒的请求失败率",
        (window_share(past, past.now, WINDOW) * 100.0 + 0.5) as u32,
    )];
    gauges.extend(
        monitoring.disks.map(|_| {
            gauge("Use of the fullest disk", "最满磁盘的用量", past.here()[FULLEST_DISK_PPM] / PPM_PER_PERCENT)
        }),
    );
    gauges
}

fn percent(share: f64) -> String {
    format!("{} %", decimal(share * 100.0, 0))
}

/// The chart: the share of failures in each window of the first rule with its limit, or how full the fullest disk is.
pub fn chart(monitoring: &Monitoring, past: &Past<'_>, lang: Lang) -> Chart {
    let rule = monitoring.rules()[0];
    let (limit_ppm, long, short) = (rule.limit_ppm, rule.long, rule.short);
    let line = |label, tint, share: &dyn Fn(Micros) -> f64| ChartLine {
        label,
        value: percent(share(past.now)),
        tint,
        stroke: Stroke::Plain,
        points: past.points(SHOWN, share),
    };
    let failures = |label, tint, window| line(label, tint, &|at| window_share(past, at, window));
    let limit = limit_ppm as f64 / 1e6;
    let limit_line = ChartLine {
        label: lang.pick("limit", "上限"),
        value: format!("{} %", decimal(limit * 100.0, 1)),
        tint: Tint::NEUTRAL,
        stroke: Stroke::Dashed,
        // A level line, from the left edge to the right.
        points: vec![(0.0, limit.min(1.0)), (1.0, limit.min(1.0))],
    };
    let failures_label = lang.pick("failures", "失败率");
    let lines = if monitoring.disks.is_some() {
        let disk = lang.pick("fullest disk", "最满的磁盘");
        let used = |at| f64::from(past.at(at)[FULLEST_DISK_PPM]) / 1e6;
        vec![line(disk, super::MONITOR, &used), failures(failures_label, super::FAILED, long)]
    } else if long == short {
        vec![limit_line, failures(failures_label, super::FAILED, long)]
    } else {
        let [hour, minutes] = [lang.pick("last hour", "最近一小时"), lang.pick("last 5 minutes", "最近五分钟")];
        vec![limit_line, failures(hour, super::FAILED, long), failures(minutes, super::MONITOR, short)]
    };
    let title = match monitoring.disks {
        Some(_) => lang.pick("disks and failures", "磁盘与失败率"),
        // The monitor's figures lag behind these, so the title tells them apart.
        None => lang.pick("actual share of failures", "实际的请求失败率"),
    };
    let readings = lines.iter().map(|line| (line.label, line.value.clone()));
    let table: Vec<(&'static str, String)> = readings.collect();
    let values = table.iter().map(|(name, value)| format!("{name} {value}"));
    let values = values.collect::<Vec<_>>().join(lang.pick(", ", "，"));
    Chart {
        title: title.to_owned(),
        words: say!(lang, "{title}: {values}.", "{title}：{values}。"),
        plot: ChartPlot::Lines(lines),
        table,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::MonitoringLesson;
    use engine::sim::{Input, NodeId};
    use kit::entry::Opening;
    use kit::session::Params;

    // Values of the setting `mode`.
    const SIGNALS: i64 = 0;
    const BUDGET: i64 = 1;

    const USERS: NodeId = NodeId(3);

    /// Cuts the users off from all three servers at `cut_s`, and returns the chart's table `ms` later. Its rows are the
    /// limit, the long window and, with a budget, the short window.
    fn after_cut(mode: i64, cut_s: u64, ms: u64) -> Vec<(&'static str, String)> {
        let entry = Opening::of::<MonitoringLesson>();
        let params = Params::defaults(entry.params).with(entry.params, "mode", mode);
        let run = (entry.open)(params.expect("there is such a mode"), 1);
        let mut run = run.expect("it can be opened");
        run.set_questions(false);
        run.advance(Micros::from_s(cut_s), u32::MAX);
        let servers = (0..3).map(NodeId).collect();
        let cut = Input::Partition(vec![vec![USERS], servers]);
        run.inject(cut).expect("they can be cut off");
        run.advance(Micros::from_ms(cut_s * 1_000 + ms), u32::MAX);
        run.chart(Lang::En).expect("every run has a chart").table
    }

    #[test]
    fn a_short_window_fills_sooner_than_a_long_one() {
        let percent = |(_, value): &(&str, String)| {
            let number = value.split([' ', '.']).next().unwrap_or_default().parse::<u32>();
            number.expect("it is a share in percent")
        };
        let shares = |mode, ms| after_cut(mode, 13, ms).iter().map(percent).collect::<Vec<_>>();
        assert_eq!(shares(SIGNALS, 0), [5, 0]);
        assert_eq!(shares(SIGNALS, 4_000), [5, 100]);
        // Three seconds are a quarter of the long window, and more than the whole short one.
        let budget = shares(BUDGET, 3_000);
        assert_eq!([budget[0], budget[2]], [14, 100]);
        assert!((19..=26).contains(&budget[1]), "{budget:?}");
        let early = percent(&after_cut(BUDGET, 1, 3_000)[1]);
        assert!((19..=26).contains(&early), "in the first hour: {early}");
    }
}
