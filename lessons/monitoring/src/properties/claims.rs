//! The checks of the properties about alerts. They read the true state of the world, not what the monitor node
//! believes. Most are a [`Claim`]: a guarantee that applies only while its assumptions hold, such as a working link
//! to the users. In the texts, M is the monitor node, U the users and O the operator. The trait `Monitor` is the
//! engine's observer of a run, and has nothing to do with M.

use super::super::parts::{firing, is_about_failures, is_alarmed, operator, target, users};
use super::disks::noise_margin_ppm;
use crate::protocol::{Alert, FRESH, Monitoring, Note, SILENCE, Sample, WINDOW};
use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal, Watch};
use engine::i18n::{Text, text};
use engine::sim::{InFlight, Input, LinkSettings, Micros, NodeId, Power, Record, RecordId, What, World};
use kit::scene::decimal;
use kit::{inputs, notes};

/// The result of checking a claim after one step.
pub enum Finding {
    Kept,
    Broken(Text),
    /// The guarantee may have failed, but so has one of its assumptions, so this is no violation.
    AssumptionFailed,
}

/// A guarantee that applies only under certain assumptions.
pub trait Claim: Clone + Hash + 'static {
    /// The assumption that failed, as a clause that follows "because".
    const FAILED_ASSUMPTION: Text;
    /// How the guarantee failed. Only set if `Finding::AssumptionFailed` always means that it did fail.
    const FAILURE: Option<Text> = None;

    fn check(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Finding;
}

/// Hits when a claim is broken or, with `watches_assumptions`, when one of its assumptions fails instead.
#[derive(Clone, Hash)]
struct Judge<C> {
    claim: C,
    watches_assumptions: bool,
}

impl<C: Claim> Monitor<Monitoring> for Judge<C> {
    fn observe(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Signal {
        match self.claim.check(world, records) {
            Finding::Broken(how) if !self.watches_assumptions => Signal::Hit(how),
            Finding::AssumptionFailed if self.watches_assumptions => Signal::Hit(C::FAILED_ASSUMPTION),
            _ => Signal::Quiet,
        }
    }
}

/// Hits with [`Claim::FAILURE`] when a guarantee has failed along with one of its assumptions.
#[derive(Clone, Hash)]
struct Failure<C>(C);

impl<C: Claim> Monitor<Monitoring> for Failure<C> {
    fn observe(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Signal {
        match (self.0.check(world, records), C::FAILURE) {
            (Finding::AssumptionFailed, Some(how)) => Signal::Hit(how),
            _ => Signal::Quiet,
        }
    }
}

/// Makes a safety property of a claim. It is reported as not guaranteed from the first `AssumptionFailed` on.
pub fn always<C: Claim>(id: &'static str, name: Text, description: Text, claim: C) -> Watch<Monitoring> {
    let violation = Judge { claim: claim.clone(), watches_assumptions: false };
    let failed_assumption = Judge { claim: claim.clone(), watches_assumptions: true };
    let watch = Watch::always(id, name, description, violation).unless(failed_assumption);
    if C::FAILURE.is_some() { watch.regardless(Failure(claim)) } else { watch }
}

/// Tracks how long something has been free of faults.
#[derive(Copy, Clone, Default, Hash)]
pub(super) struct FaultFree {
    since: Micros,
    has_fault: bool,
}

impl FaultFree {
    /// Records the status after a step. A fault present after the previous step has lasted until now.
    pub(super) fn update(&mut self, has_fault: bool, now: Micros) {
        if has_fault || self.has_fault {
            self.since = now;
        }
        self.has_fault = has_fault;
    }

    /// Whether there has been no fault during the last `span`.
    pub(super) fn lasts(self, now: Micros, span: Micros) -> bool {
        !self.has_fault && now - self.since >= span
    }
}

/// A span in seconds, such as `2.5`.
pub(super) fn seconds(span: Micros) -> String {
    decimal(span.0 as f64 / 1e6, 1)
}

/// Whether a node does not run, or not at its usual pace.
pub(super) fn is_impaired(world: &World<Monitoring>, id: NodeId) -> bool {
    world.slot(id).is_none_or(|slot| slot.power != Power::Up || slot.slow > Micros::ZERO || slot.clock.drift_ppm() != 0)
}

/// Tracks how long the monitor has been able to scrape the users' counters without any fault.
#[derive(Clone)]
struct UsersReachable {
    /// The fault-free link settings.
    link: LinkSettings,
    fault_free: FaultFree,
}

/// `link` never changes, so it is left out of the hash.
impl Hash for UsersReachable {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.fault_free.hash(hasher);
    }
}

/// A message that takes longer than this was held up.
const HELD_UP: Micros = Micros::from_ms(200);

/// Links keep the order of messages, so one that is held up delays those after it, also once its link is mended.
pub(super) fn is_held_up(flight: &InFlight<Monitoring>) -> bool {
    flight.held || flight.leg.until_at - flight.leg.from_at > HELD_UP
}

impl UsersReachable {
    fn new(link: LinkSettings) -> Self {
        let fault_free = FaultFree::default();
        Self { link, fault_free }
    }

    fn update(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) {
        let monitoring = world.protocol();
        let (monitor, users) = (monitoring.monitor(), monitoring.users());
        let is_tampered = |input: &Input| matches!(input, Input::Message(..) | Input::FireTimer(..));
        let network = world.network();
        let ways = [(monitor, users), (users, monitor)];
        let is_degraded = |(from, to): &(NodeId, NodeId)| {
            network.cut(*from, *to).is_some() || network.settings(*from, *to) != self.link
        };
        let mut flights = world.in_flight().values();
        let has_fault = is_impaired(world, monitor)
            || is_impaired(world, users)
            || ways.iter().any(is_degraded)
            || inputs(records).any(is_tampered)
            || flights.any(|flight| is_held_up(flight) && ways.contains(&(flight.from, flight.to)));
        self.fault_free.update(has_fault, world.now());
    }
}

/// The time within which a failure alert fires when half of the requests fail; `None` if that rate is too low to
/// trigger one.
pub fn noticed_within(monitoring: &Monitoring) -> Option<Micros> {
    const HALF_PPM: u64 = 500_000;
    // The time allowed for sampling and for evaluating the rule.
    const SLACK: Micros = Micros::from_s(2);
    let rules = monitoring.rules().into_iter();
    let candidates = rules.filter(|rule| rule.limit_ppm < HALF_PPM);
    // At that rate, a window reaches its limit after the fraction `limit_ppm / HALF_PPM` of its length.
    let candidates = candidates.map(|rule| Micros(rule.long.0 * rule.limit_ppm / HALF_PPM));
    candidates.min().map(|span| span + monitoring.pending_for + SLACK)
}

/// Time is cut into slices of this length, in each of which half of the requests have to fail.
const SLICE: Micros = Micros::from_ms(500);

/// When many requests fail for long, an alert about it has fired.
#[derive(Clone, Hash)]
pub struct Noticed {
    within: Micros,
    reachable: UsersReachable,
    /// How many requests the users had sent after the last step, and how many had failed.
    counted: (u64, u64),
    /// The value of `counted` at the beginning of the present slice.
    counted_at_slice_start: (u64, u64),
    /// When the present slice ends.
    slice_end: Micros,
    /// Since when half of the requests have failed in every slice.
    failing_since: Option<Micros>,
    /// When an alert about failing requests was last firing.
    alarmed_at: Option<Micros>,
}

impl Noticed {
    /// Nothing has failed so far.
    pub fn new(within: Micros, link: LinkSettings) -> Self {
        Self {
            within,
            reachable: UsersReachable::new(link),
            counted: (0, 0),
            counted_at_slice_start: (0, 0),
            slice_end: SLICE,
            failing_since: None,
            alarmed_at: None,
        }
    }

    /// Judges the slices that have ended before this moment.
    fn end_slices(&mut self, now: Micros) {
        while self.slice_end <= now {
            let ((asked_now, failed_now), (asked_before, failed_before)) = (self.counted, self.counted_at_slice_start);
            let asked = asked_now.saturating_sub(asked_before);
            let failed = failed_now.saturating_sub(failed_before);
            let half_failed = asked > 0 && failed * 2 >= asked;
            let since = self.failing_since.unwrap_or(self.slice_end - SLICE);
            self.failing_since = half_failed.then_some(since);
            self.counted_at_slice_start = self.counted;
            self.slice_end += SLICE;
        }
    }
}

impl Claim for Noticed {
    const FAILURE: Option<Text> = Some(Text::new(
        "Half of the users' requests or more kept failing, and M raised no alert about that in time.",
        "用户的请求持续有一半或更多失败，M 却没有及时就此告警。",
    ));
    const FAILED_ASSUMPTION: Text =
        Text::new("M could not ask U undisturbed for long enough.", "M 未能在足够长的时间内不受干扰地询问 U。");

    fn check(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Finding {
        let now = world.now();
        self.end_slices(now);
        self.reachable.update(world, records);
        self.counted = users(world).map_or((0, 0), |users| (users.asked, users.failed));
        if is_alarmed(world) {
            self.alarmed_at = Some(now);
        }
        let known_until = self.slice_end - SLICE;
        let is_alert_overdue =
            |since: &Micros| known_until - *since >= self.within && self.alarmed_at.is_none_or(|at| at < *since);
        let Some(since) = self.failing_since.filter(is_alert_overdue) else {
            return Finding::Kept;
        };
        if !self.reachable.fault_free.lasts(now, self.within) {
            return Finding::AssumptionFailed;
        }
        let span = seconds(known_until - since);
        Finding::Broken(text!(
            "Half of the users' requests or more have failed for {span} seconds, and M has raised no alert.",
            "{span} 秒以来，用户的请求有一半或更多失败，M 却没有发出告警。"
        ))
    }
}

/// No alert about failures ends without fresh numbers of the users.
#[derive(Clone, Default, Hash)]
pub struct AllClear {
    /// Whether the clocks of the monitor and the users have run at their usual rate.
    clocks: FaultFree,
    /// How many alerts about failures were on the monitor's disk after the last step.
    alerts: u8,
}

/// Samples are a little older than the monitor takes them to be, as they travel.
const FRESH_ENOUGH: Micros = Micros(FRESH.0 + 100_000);

impl Claim for AllClear {
    const FAILED_ASSUMPTION: Text = Text::new(
        "M's disk lost an alert, or the clocks of M and U had not run at the right rate for two seconds.",
        "M 的磁盘丢失了告警，或者 M 和 U 的时钟以正确的快慢运行还不到两秒。",
    );

    fn check(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Finding {
        let monitoring = world.protocol();
        let drifts = |id| {
            let slot = world.slot(id);
            slot.is_some_and(|slot| slot.clock.drift_ppm() != 0)
        };
        let has_fault = drifts(monitoring.monitor()) || drifts(monitoring.users());
        self.clocks.update(has_fault, world.now());
        let ends = notes(records).any(|(_, note)| match note {
            Note::Resolved { alert } => is_about_failures(*alert),
            _ => false,
        });
        let alerts: u8 = firing(world).iter().map(|alert| u8::from(is_about_failures(*alert))).sum();
        let alerts_before = core::mem::replace(&mut self.alerts, alerts);
        if !ends {
            // An alert that is lost with the disk ends without a note.
            return if alerts < alerts_before { Finding::AssumptionFailed } else { Finding::Kept };
        }
        let clock = world.slot(monitoring.users()).map(|slot| &slot.clock);
        let users_now = clock.map_or(Micros::ZERO, |clock| clock.monotonic(world.now()));
        let newest = target(world, monitoring.users()).and_then(|target| target.samples.last());
        let age = newest.map(|sample| users_now - sample.at);
        if age.is_some_and(|age| age <= FRESH_ENOUGH) {
            return Finding::Kept;
        }
        if !self.clocks.lasts(world.now(), FRESH + FRESH) {
            return Finding::AssumptionFailed;
        }
        let age = seconds(age.unwrap_or(users_now));
        Finding::Broken(text!(
            "M ended the alert about failing requests, but it has heard nothing from the users for {age} seconds.",
            "M 解除了关于请求失败的告警，而它已有 {age} 秒没有收到用户的数据。"
        ))
    }
}

/// How many starts of a server are remembered.
const STARTS_MAX: usize = 8;

/// The requests that a server has actually handled.
#[derive(Clone, Default, Hash)]
struct Handled {
    /// For each of its recent starts, the time (`born`) and the total handled by then. Its own counter restarts at 0.
    starts: Vec<(Micros, u64)>,
    /// How many it has handled since the last start.
    since_start: u64,
}

impl Handled {
    fn update(&mut self, born: Micros, requests: u64) {
        let before = self.starts.last().copied();
        if before.is_none_or(|(last, _)| last != born) {
            if self.starts.len() == STARTS_MAX {
                self.starts.remove(0);
            }
            let by_then = before.map_or(0, |(_, handled)| handled + self.since_start);
            self.starts.push((born, by_then));
        }
        self.since_start = requests;
    }

    /// The total it had handled when it reported this sample.
    fn total_at(&self, sample: &Sample) -> Option<u64> {
        let mut starts = self.starts.iter();
        let (_, by_then) = starts.find(|(born, _)| *born == sample.born)?;
        Some(by_then + sample.requests)
    }
}

/// The monitor never counts more requests than a server has handled.
#[derive(Clone, Default, Hash)]
pub struct TrueCounts {
    servers: Vec<Handled>,
}

impl Claim for TrueCounts {
    const FAILED_ASSUMPTION: Text =
        Text::new("a server restarted too often to check its counts.", "有服务器重启次数太多，无法核对它的计数。");

    fn check(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Finding {
        let monitoring = world.protocol();
        let count = usize::from(monitoring.servers);
        self.servers.resize(count, Handled::default());
        for (id, handled) in monitoring.server_ids().zip(&mut self.servers) {
            if let Some(server) = world.node(id).and_then(|node| node.server()) {
                handled.update(server.born, server.requests);
            }
        }
        let sender = records.iter().find_map(|record| match record.what {
            What::Delivered { from, to, .. } if to == monitoring.monitor() => Some(from),
            _ => None,
        });
        // M's count and the true one, if M's is higher. The true one is `None` if a sample's start is forgotten.
        let overcount = |id: &NodeId| {
            let samples = &target(world, *id)?.samples;
            let handled = self.servers.get(id.index())?;
            let counted = monitoring.increase(samples, WINDOW);
            let (first, last) = (samples.first()?, samples.last()?);
            let totals = handled.total_at(last).zip(handled.total_at(first));
            let really = totals.map(|(last, first)| last.saturating_sub(first));
            (counted.requests > really.unwrap_or(0)).then_some((counted.requests, really))
        };
        let found = sender.and_then(|id| Some((id, overcount(&id)?)));
        found.map_or(Finding::Kept, |(id, (counted, really))| {
            let Some(really) = really else {
                return Finding::AssumptionFailed;
            };
            Finding::Broken(text!(
                "By M's count, S{id} has handled {counted} requests in the last few seconds. In truth it was {really}.",
                "按 M 的计算，S{id} 在最近几秒处理了 {counted} 个请求，实际上是 {really} 个。"
            ))
        })
    }
}

/// By how much the oldest sample of a window can precede the window after a fault.
const SAMPLE_OVERHANG: Micros = Micros::from_s(2);
/// How long an alert may go on after the last failure has left its short window.
const CLEARING_SLACK: Micros = Micros::from_s(1);

/// An alert about failing requests ends soon after the last failure.
#[derive(Clone, Hash)]
pub struct NoStaleAlert {
    reachable: UsersReachable,
    /// How many requests of users had failed after the last step.
    failed: u64,
    /// When the last of them did.
    failed_at: Micros,
}

impl NoStaleAlert {
    /// Nothing has failed so far.
    pub fn new(link: LinkSettings) -> Self {
        Self { reachable: UsersReachable::new(link), failed: 0, failed_at: Micros::ZERO }
    }
}

impl Claim for NoStaleAlert {
    const FAILED_ASSUMPTION: Text =
        Text::new("M could not ask U undisturbed for long enough.", "M 未能在足够长的时间内不受干扰地询问 U。");

    fn check(&mut self, world: &World<Monitoring>, records: &[Record<Monitoring>]) -> Finding {
        let now = world.now();
        self.reachable.update(world, records);
        let failed = users(world).map_or(0, |users| users.failed);
        if failed != self.failed {
            (self.failed, self.failed_at) = (failed, now);
        }
        let rules = world.protocol().rules().into_iter();
        let firing = rules.filter(|rule| firing(world).contains(&rule.alert));
        let due_after = firing.map(|rule| rule.short + CLEARING_SLACK).min();
        match due_after.filter(|due_after| now - self.failed_at >= *due_after) {
            Some(due_after) if !self.reachable.fault_free.lasts(now, due_after + SAMPLE_OVERHANG) => {
                Finding::AssumptionFailed
            }
            Some(_) => {
                let span = seconds(now - self.failed_at);
                Finding::Broken(text!(
                    "No request has failed for {span} seconds, but M has not ended its alert about failing requests.",
                    "已经 {span} 秒没有请求失败，M 却仍未解除关于请求失败的告警。"
                ))
            }
            None => Finding::Kept,
        }
    }
}

/// The operator notices when the monitor has stopped.
#[derive(Clone, Default, Hash)]
pub struct DeadMonitorNoticed {
    /// When the monitor last ran, or one of its reports was last in flight.
    alive_at: Micros,
    /// How long the operator has been running normally.
    duty: FaultFree,
}

/// The operator knows within this time that the monitor has stopped.
const MISSED_WITHIN: Micros = Micros(SILENCE.0 + 500_000);

impl Claim for DeadMonitorNoticed {
    const FAILURE: Option<Text> =
        Some(Text::new("M had stopped, and O did not know it.", "M 已停止运行，O 却不知道。"));
    const FAILED_ASSUMPTION: Text = Text::new(
        "O was down, paused or slow, or its clock ran at the wrong rate.",
        "O 曾宕机、停顿或变慢，或者它的时钟快慢不准。",
    );

    fn check(&mut self, world: &World<Monitoring>, _: &[Record<Monitoring>]) -> Finding {
        let (now, monitoring) = (world.now(), world.protocol());
        let (monitor, operator_id) = (monitoring.monitor(), monitoring.operator());
        self.duty.update(is_impaired(world, operator_id), now);
        let runs = world.slot(monitor).is_some_and(|slot| slot.power == Power::Up);
        let mut flights = world.in_flight().values();
        if runs || flights.any(|flight| (flight.from, flight.to) == (monitor, operator_id)) {
            self.alive_at = now;
        }
        let is_known = operator(world).is_some_and(|operator| operator.misses);
        match now - self.alive_at > MISSED_WITHIN && !is_known {
            true if !self.duty.lasts(now, MISSED_WITHIN) => Finding::AssumptionFailed,
            true => {
                let span = seconds(now - self.alive_at);
                Finding::Broken(text!(
                    "M has not run for {span} seconds, and O takes its silence for good news.",
                    "M 已有 {span} 秒没有运行，O 却把它的沉默当作平安无事。"
                ))
            }
            false => Finding::Kept,
        }
    }
}

/// Hits once the operator's alerts have matched M's for `MISSED_WITHIN` since the last fault. A shorter match could
/// rest on an old report.
#[derive(Clone, Default, Hash)]
pub struct OperatorInformed {
    last_fault: Option<RecordId>,
    /// Since when the operator has known it.
    since: Option<Micros>,
}

impl Monitor<Monitoring> for OperatorInformed {
    fn observe(&mut self, world: &World<Monitoring>, _: &[Record<Monitoring>]) -> Signal {
        if world.last_fault() != self.last_fault {
            self.last_fault = world.last_fault();
            self.since = None;
            return Signal::Reset;
        }
        // Noise can switch a disk warning on and off forever, so the operator may never catch up with it.
        let is_exact = noise_margin_ppm(world.protocol()) == 0;
        let is_compared = |alert: &&Alert| is_exact || !matches!(alert, Alert::FullSoon { .. });
        let knows = operator(world).is_some_and(|operator| {
            !operator.misses && operator.firing.iter().filter(is_compared).eq(firing(world).iter().filter(is_compared))
        });
        if !knows {
            self.since = None;
            return Signal::Quiet;
        }
        let since = *self.since.get_or_insert(world.now());
        if world.now() - since < MISSED_WITHIN {
            return Signal::Quiet;
        }
        Signal::Hit(Text::new("The operator knows exactly what fires.", "运维人员知道的告警与监控器的完全一致。"))
    }
}
