//! Disks that fill up, and the trend line that predicts when one will be full (Prometheus
//! documentation).

use super::counters::beginning;
use super::{Disk, Monitoring, Sample, Variant};
use engine::sim::{Latency, Micros, Random};

/// How full a full disk is, in parts per million.
pub const FULL_PPM: u32 = 1_000_000;
/// The usage at which the warning by a fixed limit fires.
const NEARLY_PPM: u32 = 900_000;
/// The guard suppresses trend warnings while at least this much of a disk is free.
pub const GUARD_PPM: u32 = 400_000;
/// How far ahead the monitor looks by default.
pub const AHEAD: Micros = Micros::from_s(10);
/// The time span of the samples through which the trend line is fitted.
pub const TREND: Micros = Micros::from_s(5);

/// How the servers' disks fill up, and when the monitor warns about it.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Disks {
    /// How much of a disk each request takes, in parts per million.
    pub written_ppm: u32,
    /// Whether the monitor goes by the trend, and not by a fixed limit.
    pub by_trend: bool,
    /// How far the trend line is extended.
    pub ahead: Micros,
    /// Whether a trend warning also requires less than [`GUARD_PPM`] of free space.
    pub is_guarded: bool,
    /// How long the condition must hold before the warning fires.
    pub pending_for: Micros,
    /// The standard deviation of a reading, in parts per million.
    pub jitter_ppm: u32,
    /// Whether health checks are deep: a server passes only if its last write succeeded.
    pub checks_writes: bool,
}

impl Disks {
    /// Disks with exact readings, shallow health checks and immediate warnings.
    pub fn new(written_ppm: u32, by_trend: bool) -> Self {
        Self {
            written_ppm,
            by_trend,
            ahead: AHEAD,
            is_guarded: false,
            pending_for: Micros::ZERO,
            jitter_ppm: 0,
            checks_writes: false,
        }
    }
}

/// How full a disk will be after some more time, in parts per million: the value there of the line that fits the samples
/// best (least squares).
pub fn predicted(samples: &[Sample], after: Micros) -> i128 {
    let Some(newest) = samples.last() else {
        return 0;
    };
    // Times count from the newest sample back.
    let age = |sample: &Sample| -i128::from((newest.at - sample.at).0);
    let used = |sample: &Sample| i128::from(sample.used_ppm);
    let sum = |of: &dyn Fn(&Sample) -> i128| samples.iter().map(of).sum::<i128>();
    let count = sum(&|_| 1);
    let (ages, all_used) = (sum(&age), sum(&used));
    // The result is mean usage + slope × time from the mean age, where slope = covariance / variance. All
    // terms are scaled by powers of `count`, so that only the last step divides.
    let variance = count * sum(&|sample| age(sample) * age(sample)) - ages * ages;
    let covariance = count * sum(&|sample| age(sample) * used(sample)) - ages * all_used;
    let from_mean_age = count * i128::from(after.0) - ages;
    match variance {
        0 => used(newest),
        _ => (all_used * variance + covariance * from_mean_age) / (count * variance),
    }
}

impl Monitoring {
    /// Reads the usage of a disk, with normally distributed noise.
    pub(super) fn reading(&self, disk: &Disk, random: &mut Random) -> u32 {
        let Some(disks) = self.disks.filter(|disks| disks.jitter_ppm > 0) else {
            return disk.used_ppm;
        };
        // `Latency` serves as a normal distribution here: its values are parts per million, not times.
        let noisy = Latency::Normal(Micros(disk.used_ppm.into()), Micros(disks.jitter_ppm.into()));
        u32::try_from(noisy.draw(random).0).map_or(FULL_PPM, |used| used.min(FULL_PPM))
    }

    /// Writes a request's data. Returns false if there is no room.
    pub(super) fn write(&self, disk: &mut Disk) -> bool {
        let written = self.disks.map_or(0, |disks| disks.written_ppm);
        let fits = disk.used_ppm + written <= FULL_PPM;
        if fits {
            disk.used_ppm += written;
        }
        fits
    }

    /// Whether a disk will soon have no room for another request; `None` if the samples are
    /// inconclusive.
    pub fn fills(&self, samples: &[Sample]) -> Option<bool> {
        let disks = self.disks?;
        let newest = samples.last()?;
        if !disks.by_trend {
            return Some(newest.used_ppm >= NEARLY_PPM);
        }
        let samples = &samples[beginning(samples, TREND)..];
        let spans_window = newest.at - samples.first()?.at >= TREND;
        let samples = match self.variants.has(Variant::TwoSamples) {
            true => &samples[samples.len().saturating_sub(2)..],
            false => samples,
        };
        let predicted_ppm = predicted(samples, disks.ahead) + i128::from(disks.written_ppm);
        let has_room = disks.is_guarded && newest.used_ppm <= FULL_PPM - GUARD_PPM;
        spans_window.then_some(!has_room && predicted_ppm > i128::from(FULL_PPM))
    }
}
