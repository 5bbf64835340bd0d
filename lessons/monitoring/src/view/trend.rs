//! The backdrop of the disks: the monitor's samples of the first server, and the line that it draws through them.
//!
//! The x axis is the time in seconds from now. The y axis is the share of the disk in use, from 0 to 1. The monitor
//! extends its trend line into the future, and alerts if the line reaches a full disk within `AHEAD`. The operator can
//! have the disk cleaned up, which deletes half of its data.

use super::{FAILED, MONITOR, WELL, percent};
use crate::parts::{is_full, target, used_ppm};
use crate::protocol::{AHEAD, FULL_PPM, Monitoring, Sample, Variant, predicted};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::scene::{Align, Area, Bar, Mark, Point, Subject, Tint, decimal};

const SERVER: NodeId = NodeId(0);
/// The plot with its labels. On a phone, a unit is about a pixel.
pub const AREA: Area = Area { at: Point { x: 190.0, y: 92.0 }, size: Point { x: 380.0, y: 184.0 } };
/// The seconds at the plot's left and right edge, counted from now.
const PAST_S: f64 = -5.0;
const FUTURE_S: f64 = 30.0;
/// The colour of the time in which a full disk raises an alert.
const SOON: Tint = Tint(1);

// The geometry, in the units of `AREA`. y grows downwards.
/// The point for an empty disk, now.
const ORIGIN: Point = Point { x: 62.0, y: 160.0 };
const WIDTH_PER_SECOND: f64 = 10.0;
const PLOT_HEIGHT: f64 = 120.0;
const FULL_LABEL_AT: (f64, f64) = (4.0, 35.0);
const TITLE_AT: (f64, f64) = (362.0, 152.0);
const ALERT_LABEL_AT: (f64, f64) = (112.0, 154.0);
const TIME_LABELS_Y: f64 = 178.0;
const FORECAST_LABEL_Y: f64 = 20.0;
/// The middle of the forecast's label stays this many seconds from now and from the right edge, so that it fits.
const FORECAST_MARGIN_S: f64 = 5.0;
const SMALL_DOT_RADIUS: f64 = 3.5;
const LARGE_DOT_RADIUS: f64 = 5.5;
const HIGHLIGHT_RADIUS: f64 = 10.0;
/// A stroke is thin, so the trend line is three of them, shifted by these distances.
const STROKE_SHIFTS: [f64; 3] = [-0.7, 0.0, 0.7];
const SAMPLES_PER_DOT: usize = 4;

/// The point of the plot for a time in seconds from now, and a disk usage from 0 to 1.
fn plot_point(seconds: f64, share: f64) -> Point {
    Point { x: ORIGIN.x + WIDTH_PER_SECOND * seconds, y: ORIGIN.y - PLOT_HEIGHT * share }
}

fn share(ppm: u32) -> f64 {
    f64::from(ppm) / f64::from(FULL_PPM)
}

fn samples(world: &World<Monitoring>) -> &[Sample] {
    target(world, SERVER).map_or(&[], |target| &target.samples)
}

/// Whether some samples are from before a clean-up. A line through them says nothing.
fn was_just_cleaned(world: &World<Monitoring>) -> bool {
    // A larger drop in usage is taken for a clean-up.
    const NOISE_MAX_PPM: u32 = FULL_PPM / 5;
    let plausible_ppm = used_ppm(world, SERVER) + NOISE_MAX_PPM;
    samples(world).iter().any(|sample| sample.used_ppm > plausible_ppm)
}

/// The monitor's line, if it rises: its share now, and its growth in a second.
fn trend_line(world: &World<Monitoring>) -> Option<(f64, f64)> {
    let (monitoring, mut samples) = (world.protocol(), samples(world));
    // There is no line if the monitor goes by a fixed limit, or if its samples are inconclusive.
    monitoring.disks.filter(|disks| disks.by_trend)?;
    monitoring.fills(samples)?;
    if monitoring.variants.has(Variant::TwoSamples) {
        samples = &samples[samples.len().saturating_sub(2)..];
    }
    let share_after = |span| u32::try_from(predicted(samples, span)).map_or(0.0, share);
    let now = share_after(Micros::ZERO);
    let growth = (share_after(AHEAD) - now) / seconds(AHEAD);
    (growth > 0.0 && !was_just_cleaned(world)).then_some((now, growth))
}

fn seconds(span: Micros) -> f64 {
    span.0 as f64 / 1e6
}

/// In how many seconds the disk is full. `None` if it has room and there is no rising trend line.
fn full_in(world: &World<Monitoring>) -> Option<f64> {
    let ahead = trend_line(world).map(|(now, growth)| ((1.0 - now) / growth).max(0.0));
    is_full(world, SERVER).then_some(0.0).or(ahead)
}

/// The spot of the present usage, for a story's card to point at.
pub fn present(world: &World<Monitoring>) -> Subject {
    Subject::Circle(plot_point(0.0, share(used_ppm(world, SERVER))), HIGHLIGHT_RADIUS)
}

/// The spot where the line reaches a full disk, or else the top right corner, for a card to point at.
pub fn crossing(world: &World<Monitoring>) -> Subject {
    let seconds = full_in(world).unwrap_or(FUTURE_S).min(FUTURE_S);
    Subject::Circle(plot_point(seconds, 1.0), HIGHLIGHT_RADIUS)
}

/// Changes whenever the plot has to be redrawn.
pub fn key(world: &World<Monitoring>) -> u64 {
    match world.protocol().disks {
        Some(_) => kit::key_of(&(samples(world), used_ppm(world, SERVER))),
        None => 0,
    }
}

/// A straight line from `from` to `to`, drawn as a single radial tick of a circle centred on `from`.
fn stroke(from: Point, to: Point, tint: Tint) -> Mark {
    Mark::Ticks {
        centre: from,
        from_radius: 0.0,
        to_radius: from.distance(to),
        // The direction, in turns clockwise from straight up.
        at: vec![libm::atan2(to.x - from.x, from.y - to.y) / core::f64::consts::TAU],
        tint,
    }
}

/// The plot: its axes, the span in which a full disk raises an alert, the trend line, the samples and the forecast.
pub fn marks(world: &World<Monitoring>, lang: Lang) -> Vec<Mark> {
    let Some(disks) = world.protocol().disks else {
        return Vec::new();
    };
    let (used, plain) = (used_ppm(world, SERVER), Tint::NEUTRAL);
    let time_label =
        |seconds, words, tint| Mark::label((plot_point(seconds, 0.0).x, TIME_LABELS_Y), Align::Middle, words, tint);
    let dot = |at, radius, tint| Mark::Dot { at, radius, tint };
    let mut marks = vec![
        stroke(plot_point(PAST_S, 0.0), plot_point(FUTURE_S, 0.0), plain),
        stroke(plot_point(PAST_S, 1.0), plot_point(FUTURE_S, 1.0), plain),
        Mark::label(FULL_LABEL_AT, Align::Start, percent(FULL_PPM), plain),
        Mark::label(TITLE_AT, Align::End, say!(lang, "disk of S1", "S1 的磁盘"), plain),
        time_label(0.0, say!(lang, "now: {}", "现在：{}", percent(used)), plain),
    ];
    marks.extend([10.0, 20.0, 30.0].map(|ahead| time_label(ahead, format!("+{} s", decimal(ahead, 0)), plain)));
    if disks.by_trend {
        let size = Point { x: WIDTH_PER_SECOND * seconds(AHEAD), y: PLOT_HEIGHT };
        let left_middle = plot_point(0.0, 0.5);
        marks.push(Mark::Bar(Bar { at: left_middle, size, tint: SOON, filled: false }));
        let words = say!(lang, "alert if full here", "此间写满则告警");
        marks.push(Mark::label(ALERT_LABEL_AT, Align::Middle, words, SOON));
    }
    if let Some((now, growth)) = trend_line(world) {
        let on_line = |seconds: f64| plot_point(seconds, now + growth * seconds);
        let (empty_at_s, full_at_s) = (-now / growth, (1.0 - now) / growth);
        let (from, to) = (PAST_S.max(empty_at_s), FUTURE_S.min(full_at_s));
        for shift in STROKE_SHIFTS {
            let shifted = |at: Point| Point { y: at.y + shift, ..at };
            marks.push(stroke(shifted(on_line(from)), shifted(on_line(to)), MONITOR));
        }
    }
    let newest = samples(world).last().map_or(Micros::ZERO, |sample| sample.at);
    for sample in samples(world).iter().rev().step_by(SAMPLES_PER_DOT) {
        let ago = PAST_S.max(-seconds(newest - sample.at));
        marks.push(dot(plot_point(ago, share(sample.used_ppm)), SMALL_DOT_RADIUS, MONITOR));
    }
    marks.push(dot(plot_point(0.0, share(used)), LARGE_DOT_RADIUS, WELL));
    let is_cleaned = was_just_cleaned(world);
    let forecast = match full_in(world) {
        _ if is_cleaned => Some((0.0, say!(lang, "half is deleted", "已删除一半"), WELL)),
        Some(_) if is_full(world, SERVER) => Some((0.0, say!(lang, "full now", "已经写满"), FAILED)),
        Some(seconds_left) => Some((
            seconds_left,
            say!(lang, "trend: full in {} s", "趋势：{} 秒后写满", decimal(seconds_left, 0)),
            MONITOR,
        )),
        None => None,
    };
    if let Some((seconds_left, words, tint)) = forecast {
        let label_s = seconds_left.clamp(FORECAST_MARGIN_S, FUTURE_S - FORECAST_MARGIN_S);
        marks.push(Mark::label((plot_point(label_s, 1.0).x, FORECAST_LABEL_Y), Align::Middle, words, tint));
        let fills_within_plot = seconds_left <= FUTURE_S && !is_cleaned;
        marks.extend(fills_within_plot.then(|| dot(plot_point(seconds_left, 1.0), LARGE_DOT_RADIUS, tint)));
    }
    marks
}
