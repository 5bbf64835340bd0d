//! Rules under random input: probes that fail now and then, and a trend line through noisy samples.

use super::{MEASURED, PPM_PER_PERCENT};
use crate::protocol::{FULL_PPM, MISSED, SCRAPE_EVERY, Sample, Target, predicted};
use engine::i18n::Text;
use engine::sim::{Latency, Micros, Random};
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep;

/// The series with the monitor's rule: three failed probes in a row.
pub(super) const IN_A_ROW: usize = 0;
/// The series with another rule: three failed probes among the last twenty.
pub(super) const OF_TWENTY: usize = 1;

/// How many probes it takes until an alert, if each fails with a chance of `percent` %.
fn probes(_: &Params, series: usize, percent: f64, seed: u64) -> Option<f64> {
    let mut random = Random::stream(seed, 0);
    let (mut target, mut recent) = (Target::default(), 0_u32);
    let count = (1..u32::MAX).find(|_| {
        let fails = random.chance_ppm(percent as u32 * 10_000);
        target.missed = if fails { target.missed + 1 } else { 0 };
        // One bit for each of the last twenty probes, set if it failed.
        recent = (recent << 1 | u32::from(fails)) % (1 << 20);
        match series {
            IN_A_ROW => target.is_silent() == Some(true),
            _ => recent.count_ones() >= MISSED.into(),
        }
    });
    count.map(f64::from)
}

static STRIKES_THEORY: [Theory; 3] = [
    Theory {
        label: Text::new("theory: in a row", "理论：连续三次"),
        tint: Tint(5),
        about: Some(IN_A_ROW),
        value: |_, percent| {
            // With a failure every `gap` probes on average, three in a row take gap + gap² + gap³ probes.
            let gap = 100.0 / percent;
            Some(gap * (1.0 + gap * (1.0 + gap)))
        },
    },
    Theory {
        label: Text::new("theory: of twenty", "理论：二十次中三次"),
        tint: Tint(3),
        about: Some(OF_TWENTY),
        // Three failures take 3 × 100 / percent probes. Only frequent ones nearly always fall within twenty probes.
        value: |_, percent| (percent >= 20.0).then_some(300.0 / percent),
    },
    Theory {
        label: Text::new("“It takes three probes”", "“只需三次探测”"),
        tint: Tint(6),
        about: None,
        value: |_, _| Some(3.0),
    },
];

/// Waiting for three failures in a row.
pub const STRIKES: Experiment = Experiment {
    id: "monitoring-three-strikes",
    title: Text::new("Waiting for three failures in a row", "等待连续三次失败"),
    x: sweep::log_axis(Text::new("Probes that fail", "探测的失败率"), "%"),
    y: sweep::log_axis(Text::new("Probes until the alert", "告警前的探测次数"), ""),
    params: &[],
    points: |_| vec![5.0, 7.0, 10.0, 15.0, 20.0, 30.0, 50.0, 70.0, 100.0],
    series: |_| {
        vec![
            Series { label: Text::new("three in a row", "连续三次"), tint: Tint(5) },
            Series { label: Text::new("three of the last twenty", "最近二十次中有三次"), tint: Tint(3) },
        ]
    },
    trial: probes,
    summary: Summary::Mean,
    theory: &STRIKES_THEORY,
    trials: 1_000,
};

#[rustfmt::skip]
static PARAMS: [Param; 2] = [
    param!("noise", 1..=5 "%", default: 1,
        label: ("Noise, σ", "噪声 σ"),
        help: ("The standard deviation of one sample.", "单个样本的标准差。")),
    param!("ahead", 10..=1_000, default: 240,
        label: ("Horizon, H", "预测距离 H"),
        help: ("How many sampling intervals the line is extended by.", "直线向前延伸多少个采样间隔。")),
];

/// The true usage of the disk, which never changes.
const USED_PPM: u32 = 700_000;

/// Returns 1 if a line through noisy samples predicts that the disk will fill up.
fn false_alarm(params: &Params, _: usize, count: f64, seed: u64) -> Option<f64> {
    let chosen = params.of(&PARAMS);
    let mut random = Random::stream(seed, 0);
    // `Latency` serves as a normal distribution here: its values are parts per million, not times.
    let reading = Latency::Normal(Micros(USED_PPM.into()), Micros(chosen.number("noise") * 10_000));
    let sample = |k| Sample {
        at: Micros(SCRAPE_EVERY.0 * k),
        used_ppm: reading.draw(&mut random).0 as u32,
        ..Sample::default()
    };
    let samples: Vec<Sample> = (0..count as u64).map(sample).collect();
    let ahead = Micros(SCRAPE_EVERY.0 * chosen.number("ahead"));
    Some(f64::from(u8::from(predicted(&samples, ahead) >= FULL_PPM.into())))
}

/// The chance that a least-squares line through `n` noisy samples predicts a full disk. The prediction is normally
/// distributed; its variance and the free space are in units of one sample's noise.
fn false_alarm_rate(params: &Params, n: f64) -> Option<f64> {
    let chosen = params.of(&PARAMS);
    // How many sampling intervals the predicted time lies beyond the middle of the samples.
    let distance = chosen.number("ahead") as f64 + (n - 1.0) / 2.0;
    // The variance of the mean, plus that of the slope, 12 / (n (n² − 1)), times the distance squared.
    let variance = 1.0 / n + 12.0 * distance * distance / (n * (n * n - 1.0));
    let free = f64::from(FULL_PPM - USED_PPM) / PPM_PER_PERCENT / chosen.number("noise") as f64;
    // The tail of the normal distribution beyond `free`.
    Some(libm::erfc(free / libm::sqrt(2.0 * variance)) / 2.0)
}

static TREND_THEORY: [Theory; 2] = [
    Theory { label: Text::new("theory", "理论值"), tint: Tint(5), about: Some(MEASURED), value: false_alarm_rate },
    Theory {
        label: Text::new("“Two samples show the trend”", "“两个样本就能看出趋势”"),
        tint: Tint(6),
        about: None,
        value: |_, _| Some(0.0),
    },
];

/// When noise looks like a trend.
pub const TREND: Experiment = Experiment {
    id: "monitoring-trend-noise",
    title: Text::new("When noise looks like a trend", "噪声何时看起来像趋势"),
    x: sweep::axis(Text::new("Samples in the line", "拟合所用的样本数"), ""),
    y: sweep::axis(Text::new("Share of false alarms", "误报的比例"), ""),
    params: &PARAMS,
    points: |_| vec![2.0, 3.0, 5.0, 7.0, 10.0, 13.0, 16.0, 20.0, 25.0],
    series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }],
    trial: false_alarm,
    summary: Summary::Share,
    theory: &TREND_THEORY,
    trials: 4_000,
};
