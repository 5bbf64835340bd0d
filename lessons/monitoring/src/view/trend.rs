//! The backdrop of the disks: the monitor's samples of the first server, and the line that it draws through them.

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

/// The point of the plot for a time in seconds from now, and a disk usage from 0 to 1.
fn plot_point(seconds: f64, share: f64) -> Point {
    Point { x: 62.0 + 10.0 * seconds, y: 160.0 - 120.0 * share }
}

fn share(ppm: u32) -> f64 {
    f64::from(ppm) / f64::from(FULL_PPM)
}

fn samples(world: &World<Monitoring>) -> &[Sample] {
    target(world, SERVER).map_or(&[], |target| &target.samples)
}

/// Whether some samples are from before a clean-up. A line through them says nothing.
fn is_outdated(world: &World<Monitoring>) -> bool {
    let most = used_ppm(world, SERVER) + FULL_PPM / 5;
    samples(world).iter().any(|sample| sample.used_ppm > most)
}

/// The monitor's line, if it rises: its share now, and its growth in a second.
fn line(world: &World<Monitoring>) -> Option<(f64, f64)> {
    let (monitoring, mut samples) = (world.protocol(), samples(world));
    monitoring.disks.filter(|disks| disks.by_trend)?;
    monitoring.fills(samples)?;
    if monitoring.variants.has(Variant::TwoSamples) {
        samples = &samples[samples.len().saturating_sub(2)..];
    }
    let after = |span| u32::try_from(predicted(samples, span)).map_or(0.0, share);
    let now = after(Micros::ZERO);
    let growth = (after(AHEAD) - now) / seconds(AHEAD);
    (growth > 0.0 && !is_outdated(world)).then_some((now, growth))
}

fn seconds(span: Micros) -> f64 {
    span.0 as f64 / 1e6
}

/// In how many seconds the disk is full, if anything says so.
fn full_in(world: &World<Monitoring>) -> Option<f64> {
    let ahead = line(world).map(|(now, growth)| ((1.0 - now) / growth).max(0.0));
    is_full(world, SERVER).then_some(0.0).or(ahead)
}

/// How full the disk is now.
pub fn present(world: &World<Monitoring>) -> Subject {
    Subject::Circle(plot_point(0.0, share(used_ppm(world, SERVER))), 10.0)
}

/// Where the line reaches a full disk.
pub fn crossing(world: &World<Monitoring>) -> Subject {
    let seconds = full_in(world).unwrap_or(FUTURE_S).min(FUTURE_S);
    Subject::Circle(plot_point(seconds, 1.0), 10.0)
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
    let below = |seconds, words, tint| Mark::label((plot_point(seconds, 0.0).x, 178.0), Align::Middle, words, tint);
    let dot = |at, radius, tint| Mark::Dot { at, radius, tint };
    let mut marks = vec![
        stroke(plot_point(PAST_S, 0.0), plot_point(FUTURE_S, 0.0), plain),
        stroke(plot_point(PAST_S, 1.0), plot_point(FUTURE_S, 1.0), plain),
        Mark::label((4.0, 35.0), Align::Start, percent(FULL_PPM), plain),
        Mark::label((362.0, 152.0), Align::End, say!(lang, "disk of S1", "S1 的磁盘"), plain),
        below(0.0, say!(lang, "now: {}", "现在：{}", percent(used)), plain),
    ];
    marks.extend([10.0, 20.0, 30.0].map(|ahead| below(ahead, format!("+{} s", decimal(ahead, 0)), plain)));
    if disks.by_trend {
        let size = Point { x: 10.0 * seconds(AHEAD), y: 120.0 };
        marks.push(Mark::Bar(Bar { at: plot_point(0.0, 0.5), size, tint: SOON, filled: false }));
        let words = say!(lang, "alert if full here", "此间写满则告警");
        marks.push(Mark::label((112.0, 154.0), Align::Middle, words, SOON));
    }
    if let Some((now, growth)) = line(world) {
        let on_line = |seconds: f64| plot_point(seconds, now + growth * seconds);
        let (from, to) = (PAST_S.max(-now / growth), FUTURE_S.min((1.0 - now) / growth));
        // Ticks are thin, so three lie side by side.
        for shift in [-0.7, 0.0, 0.7] {
            let shifted = |at: Point| Point { y: at.y + shift, ..at };
            marks.push(stroke(shifted(on_line(from)), shifted(on_line(to)), MONITOR));
        }
    }
    let newest = samples(world).last().map_or(Micros::ZERO, |sample| sample.at);
    for sample in samples(world).iter().rev().step_by(4) {
        let ago = PAST_S.max(-seconds(newest - sample.at));
        marks.push(dot(plot_point(ago, share(sample.used_ppm)), 3.5, MONITOR));
    }
    marks.push(dot(plot_point(0.0, share(used)), 5.5, WELL));
    let forecast = match full_in(world) {
        _ if is_outdated(world) => Some((0.0, say!(lang, "half is deleted", "已删除一半"), WELL)),
        Some(_) if is_full(world, SERVER) => Some((0.0, say!(lang, "full now", "已经写满"), FAILED)),
        Some(seconds_left) => Some((
            seconds_left,
            say!(lang, "trend: full in {} s", "趋势：{} 秒后写满", decimal(seconds_left, 0)),
            MONITOR,
        )),
        None => None,
    };
    if let Some((seconds_left, words, tint)) = forecast {
        marks.push(Mark::label((plot_point(seconds_left.clamp(5.0, 25.0), 1.0).x, 20.0), Align::Middle, words, tint));
        marks.extend((seconds_left <= FUTURE_S && tint != WELL).then(|| dot(plot_point(seconds_left, 1.0), 5.5, tint)));
    }
    marks
}
