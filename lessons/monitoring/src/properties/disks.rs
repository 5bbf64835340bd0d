//! The monitors for the claims about filling disks: warnings come in time, and are not false alarms.
//!
//! The monitoring node M fits a line through its samples of the last `TREND`, and warns if the line reaches a full disk
//! within `AHEAD`. That works only while a disk fills steadily and M can sample it. A late or false warning soon after
//! a fault is therefore a failed assumption, and no violation.
//!
//! A disk grows by `written_ppm` every `request_gap_us`. Comparisons with that rate are cross-multiplied, to stay in
//! whole numbers.

use super::super::parts::{HONEST, firing, is_full, used_ppm};
use super::claims::{Claim, FaultFree, Finding, is_held_up, is_impaired};
use crate::protocol::{AHEAD, Alert, FULL_PPM, GUARD_PPM, Monitoring, Note, TREND};
use core::hash::{Hash, Hasher};
use engine::i18n::{Text, text};
use engine::sim::{Input, LinkSettings, Micros, NodeId, Record, World};
use kit::{inputs, notes};

/// The number of requests a disk must receive within the monitor's window for a trend line to be meaningful.
const REQUESTS_MIN: u64 = 10;

/// Whether disks fill in steps that are small enough for a trend, and the monitor goes by it.
/// A queue that drains after a fault distorts the trend.
pub fn is_steady(monitoring: &Monitoring) -> bool {
    let request_gap_us = monitoring.ask_every.0 * u64::from(monitoring.servers);
    let by_trend = monitoring.disks.is_some_and(|disks| disks.by_trend);
    by_trend && monitoring.work == Micros::ZERO && request_gap_us * REQUESTS_MIN <= TREND.0
}

/// Whether disks fill so quickly that the guard delays the warning. The guard suppresses warnings while `GUARD_PPM` is
/// free, so it delays them if a disk grows by more than that within `AHEAD`.
pub fn guard_delays(monitoring: &Monitoring) -> bool {
    let request_gap_us = monitoring.ask_every.0 * u64::from(monitoring.servers);
    monitoring.disks.is_some_and(|disks| {
        disks.is_guarded && u64::from(GUARD_PPM) * request_gap_us < u64::from(disks.written_ppm) * AHEAD.0
    })
}

/// The error that noise may cause in a prediction, in parts per million. A prediction deviates about 1.8 times as much
/// as a sample. Normal noise has no bound, but it exceeds this margin less than once in a billion predictions.
pub fn noise_margin_ppm(monitoring: &Monitoring) -> u64 {
    const MARGIN_IN_SAMPLE_DEVIATIONS: u64 = 12;
    monitoring.disks.map_or(0, |disks| MARGIN_IN_SAMPLE_DEVIATIONS * u64::from(disks.jitter_ppm))
}

/// Whether noise can hide the trend for so long that the warning comes late. One second is allowed for sampling.
pub fn noise_delays(monitoring: &Monitoring) -> bool {
    let request_gap_us = monitoring.ask_every.0 * u64::from(monitoring.servers);
    let tolerable_delay = AHEAD - LEAD_MIN - Micros::from_s(1);
    monitoring.disks.is_some_and(|disks| {
        u64::from(disks.written_ppm) * tolerable_delay.0 < noise_margin_ppm(monitoring) * request_gap_us
    })
}

/// Since when the disk of each server has filled steadily, with the monitor looking on.
#[derive(Clone)]
struct Steady {
    /// The fault-free link settings.
    link: LinkSettings,
    servers: Vec<FaultFree>,
}

/// `link` never changes, so it is left out of the hash.
impl Hash for Steady {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.servers.hash(hasher);
    }
}

impl Steady {
    fn new(link: LinkSettings) -> Self {
        let servers = Vec::new();
        Self { link, servers }
    }

    fn update(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) {
        let (network, monitoring) = (world.network(), world.protocol());
        let (monitor, users) = (monitoring.monitor(), monitoring.users());
        let is_tampered = inputs(records)
            .any(|input| matches!(input, Input::Message(..) | Input::FireTimer(..) | Input::Request(..)));
        let held_up = world.in_flight().values().filter(|flight| is_held_up(flight));
        let held_up: Vec<_> = held_up.map(|flight| (flight.from, flight.to)).collect();
        let is_degraded = |from, to| {
            network.cut(from, to).is_some() || network.settings(from, to) != self.link || held_up.contains(&(from, to))
        };
        let has_fault = |id: NodeId| {
            let lies = world.slot(id).is_some_and(|slot| slot.lie != HONEST);
            let has_bad_link = [monitor, users].iter().any(|other| is_degraded(id, *other) || is_degraded(*other, id));
            is_tampered || lies || has_bad_link || [id, monitor, users].iter().any(|id| is_impaired(world, *id))
        };
        let servers: Vec<bool> = monitoring.server_ids().map(has_fault).collect();
        self.servers.resize(servers.len(), FaultFree::default());
        for (fault_free, has_fault) in self.servers.iter_mut().zip(servers) {
            fault_free.update(has_fault, world.now());
        }
    }

    fn lasts(&self, id: NodeId, now: Micros, span: Micros) -> bool {
        let fault_free = self.servers.get(id.index());
        fault_free.is_some_and(|fault_free| fault_free.lasts(now, span))
    }
}

/// The time after which a disturbance no longer affects the samples.
const SETTLING_TIME: Micros = Micros(TREND.0 + 2_000_000);
/// The minimum warning that the monitor gives before a disk is full.
const LEAD_MIN: Micros = Micros(AHEAD.0 / 2);

/// No disk is full without a warning in time.
#[derive(Clone, Hash)]
pub struct Foreseen {
    steady: Steady,
    /// Since when the monitor has warned of each disk.
    warned: Vec<Option<Micros>>,
    /// The noisy disks that were already full. Their trend is flat, so noise may end the warning.
    already_full: Vec<NodeId>,
}

impl Foreseen {
    /// No disk is full yet.
    pub fn new(link: LinkSettings) -> Self {
        Self { steady: Steady::new(link), warned: Vec::new(), already_full: Vec::new() }
    }
}

impl Claim for Foreseen {
    const FAILED_ASSUMPTION: Text = Text::new(
        "M had not watched a disk fill steadily for 17 seconds before it was full.",
        "有磁盘写满之前，M 观察它匀速增长还不到 17 秒。",
    );

    fn check(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Finding {
        self.steady.update(world, records);
        let (now, monitoring) = (world.now(), world.protocol());
        self.warned.resize(usize::from(monitoring.servers), None);
        for (node, since) in monitoring.server_ids().zip(&mut self.warned) {
            let warns = firing(world).contains(&Alert::FullSoon { node });
            *since = warns.then(|| since.unwrap_or(now));
        }
        let disks = monitoring.server_ids().zip(&self.warned);
        let unforeseen = disks.filter(|(id, since)| {
            is_full(world, *id) && !self.already_full.contains(id) && since.is_none_or(|at| now - at < LEAD_MIN)
        });
        // `false` sorts first, so a disk that filled steadily, which is a real violation, takes precedence.
        let found = unforeseen.map(|(id, _)| (!self.steady.lasts(id, now, AHEAD + SETTLING_TIME), id)).min();
        if noise_margin_ppm(monitoring) > 0 {
            self.already_full = monitoring.server_ids().filter(|id| is_full(world, *id)).collect();
        }
        found.map_or(Finding::Kept, |(was_unsteady, id)| {
            if was_unsteady {
                return Finding::AssumptionFailed;
            }
            Finding::Broken(text!(
                "The disk of S{id} is full. Five seconds ago, M had not yet warned of it.",
                "S{id} 的磁盘写满了，而五秒之前，M 还没有发出预警。"
            ))
        })
    }
}

/// The monitor does not warn about a disk that is far from full.
#[derive(Clone, Hash)]
pub struct NoFalseWarning {
    steady: Steady,
}

impl NoFalseWarning {
    /// No warning has been given yet.
    pub fn new(link: LinkSettings) -> Self {
        let steady = Steady::new(link);
        Self { steady }
    }
}

impl Claim for NoFalseWarning {
    const FAILED_ASSUMPTION: Text = Text::new(
        "M warned of a disk that it had not watched fill steadily for 7 seconds.",
        "M 发出预警时，观察那块磁盘匀速增长还不到 7 秒。",
    );

    fn check(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Finding {
        self.steady.update(world, records);
        let (now, monitoring) = (world.now(), world.protocol());
        let warned = notes(records).find_map(|(_, note)| match note {
            Note::Fires { alert: Alert::FullSoon { node } } => Some(*node),
            _ => None,
        });
        let Some(id) = warned else {
            return Finding::Kept;
        };
        // How much is written to the disk in one and a half times the monitor's horizon.
        let request_gap_us = monitoring.ask_every.0 * u64::from(monitoring.servers);
        let written = monitoring.disks.map_or(0, |disks| disks.written_ppm);
        let growth_ppm = AHEAD.0 * 3 / 2 / request_gap_us * u64::from(written);
        match u64::from(FULL_PPM - used_ppm(world, id)) <= growth_ppm + noise_margin_ppm(monitoring) {
            true => Finding::Kept,
            false if !self.steady.lasts(id, now, SETTLING_TIME) => Finding::AssumptionFailed,
            false => Finding::Broken(text!(
                "M warns that the disk of S{id} will be full within ten seconds. But it has room for more than fifteen.",
                "M 预警 S{id} 的磁盘将在十秒内写满，而剩余空间还够用十五秒以上。"
            )),
        }
    }
}
