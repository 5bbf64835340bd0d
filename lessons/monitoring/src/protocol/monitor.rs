//! The monitor: it scrapes counters, evaluates them, and reports the firing alerts (Site
//! Reliability Workbook 2018, chapter 5).
//!
//! A condition is an `Option<bool>`: `Some(true)` fires its alert, `Some(false)` resolves it, and `None` means that the
//! data cannot tell, which leaves the alert as it is.

use super::counters::beginning;
use super::{Alert, Message, Monitoring, Note, Sample, TREND, Timer, Variant, WINDOW, old};
use engine::sim::{Cx, Micros, NodeId};

/// The time between two rounds of the monitor.
pub const SCRAPE_EVERY: Micros = Micros::from_ms(250);
/// After this many unanswered scrapes in a row, a node counts as silent.
pub const MISSED: u8 = 3;
/// The greatest age of a sample that is still evaluated, counted from its scrape.
pub const FRESH: Micros = Micros(SCRAPE_EVERY.0 * 4);

/// The monitor's view of a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Target {
    /// Its samples, the newest last: as far back as the longest window needs them.
    pub samples: Vec<Sample>,
    /// When the monitor asked for the newest, by its own clock.
    pub asked_at: Micros,
    /// How many scrapes there have been since it last answered in time.
    pub missed: u8,
    /// Since when the condition of its disk warning has held.
    pub filling_since: Option<Micros>,
}

impl Target {
    fn is_fresh(&self, now: Micros) -> bool {
        now - self.asked_at <= FRESH
    }

    /// Whether its newest sample reports a failed deep health check; `None` without a sample.
    pub fn is_unhealthy(&self) -> Option<bool> {
        self.samples.last().map(|sample| sample.is_unhealthy)
    }

    /// Whether it is silent; `None` when it is too early to tell.
    pub fn is_silent(&self) -> Option<bool> {
        match self.missed {
            0 if !self.samples.is_empty() => Some(false),
            MISSED.. => Some(true),
            _ => None,
        }
    }
}

/// The monitor.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Monitor {
    /// Its view of each server, and then of the users' entry point.
    pub targets: Vec<Target>,
    /// Since when each error rule has held. There are at most two rules.
    pub pending: [Option<Micros>; 2],
}

/// Tracks since when a condition has held, and withholds the verdict until it has held for `wait`.
fn sustained(holds: Option<bool>, since: &mut Option<Micros>, wait: Micros, now: Micros) -> Option<bool> {
    if !holds? {
        *since = None;
        return Some(false);
    }
    let began = *since.get_or_insert(now);
    (now - began >= wait).then_some(true)
}

impl Monitoring {
    /// The monitor starts. It has to relearn everything except which alerts are firing.
    pub(super) fn boot_monitor(&self, cx: &mut Cx<Self>) -> Monitor {
        cx.arm(Timer::Scrape, Micros(SCRAPE_EVERY.0 / 2));
        Monitor { targets: vec![Target::default(); usize::from(self.servers) + 1], pending: [None; 2] }
    }

    /// One round: evaluates the data so far, reports the result, and scrapes every target again.
    pub(super) fn scrape(&self, monitor: &mut Monitor, firing: &mut Vec<Alert>, cx: &mut Cx<Self>) {
        cx.arm(Timer::Scrape, SCRAPE_EVERY);
        let before = firing.clone();
        self.judge(monitor, firing, cx);
        let now = cx.monotonic();
        if *firing != before || !self.variants.has(Variant::FireAndForget) {
            let firing = firing.clone();
            cx.send(self.operator(), Message::Report { at: now, firing });
        }
        for (id, target) in self.target_ids().zip(&mut monitor.targets) {
            target.missed = target.missed.saturating_add(1);
            cx.send(id, Message::Scrape { asked_at: now });
        }
    }

    /// Stores a node's sample. An older sample that arrives out of order is discarded.
    pub(super) fn take_sample(
        &self,
        monitor: &mut Monitor,
        from: NodeId,
        asked_at: Micros,
        sample: Sample,
        now: Micros,
    ) {
        let target = &mut monitor.targets[from.index()];
        if target.samples.last().is_some_and(|newest| sample.at <= newest.at) {
            return;
        }
        target.asked_at = asked_at;
        // No rule is evaluated on a sample that comes too late, so the monitor is as blind as without it.
        if target.is_fresh(now) || self.edition.has(old::OLD_SAMPLES_COUNT) {
            target.missed = 0;
        }
        target.samples.push(sample);
        let windows = self.rules().into_iter().map(|rule| rule.long);
        let longest_rule_window = windows.max().unwrap_or(WINDOW);
        let kept_span = match from == self.users() {
            true => longest_rule_window,
            false if self.at_servers => longest_rule_window.max(TREND),
            false => self.disks.map_or(WINDOW, |_| TREND),
        };
        let first = beginning(&target.samples, kept_span);
        target.samples.drain(..first);
    }

    /// Decides of each alert whether it fires.
    fn judge(&self, monitor: &mut Monitor, firing: &mut Vec<Alert>, cx: &mut Cx<Self>) {
        let now = cx.monotonic();
        for (node, target) in self.target_ids().zip(&monitor.targets) {
            // A sample that came in time can have grown old during a pause of the monitor.
            let may_end = target.is_fresh(now) || self.edition.has(old::OLD_SAMPLES_COUNT);
            let is_silent = target.is_silent().filter(|is_silent| *is_silent || may_end);
            self.settle(firing, Alert::Silent { node }, is_silent, cx);
        }
        let wait = self.disks.map_or(Micros::ZERO, |disks| disks.pending_for);
        for (node, target) in self.server_ids().zip(&mut monitor.targets) {
            let fills = self.fills(&target.samples).filter(|_| target.is_fresh(now));
            let fills = sustained(fills, &mut target.filling_since, wait, now);
            self.settle(firing, Alert::FullSoon { node }, fills, cx);
            let is_unhealthy = target.is_unhealthy().filter(|_| target.is_fresh(now));
            self.settle(firing, Alert::Unhealthy { node }, is_unhealthy, cx);
        }
        self.judge_errors(monitor, firing, cx);
    }

    /// Evaluates the rules about failed requests.
    pub(super) fn judge_errors(&self, monitor: &mut Monitor, firing: &mut Vec<Alert>, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::ServersOnly) {
            return;
        }
        let now = cx.monotonic();
        let (servers, users) = monitor.targets.split_at(self.users().index());
        let measured = if self.at_servers { servers } else { users };
        for (rule, since) in self.rules().into_iter().zip(&mut monitor.pending) {
            // One failing target suffices for an alert. The all-clear needs data from every target.
            let mut holds = Some(false);
            for target in measured {
                let at_target = self.holds(&rule, &target.samples).filter(|_| target.is_fresh(now));
                // "Holds" outranks "cannot tell", which outranks "does not hold".
                if holds != Some(true) && at_target != Some(false) {
                    holds = at_target;
                }
            }
            let wait = match self.variants.has(Variant::WaitsOutWindow) {
                true => rule.long,
                false => self.pending_for,
            };
            let holds = sustained(holds, since, wait, now);
            self.settle(firing, rule.alert, holds, cx);
        }
    }

    /// Fires or resolves an alert. It stays unchanged while its condition cannot be evaluated.
    fn settle(&self, firing: &mut Vec<Alert>, alert: Alert, holds: Option<bool>, cx: &mut Cx<Self>) {
        let without_data = self.variants.has(Variant::NoDataIsFine).then_some(false);
        let holds = holds.or(without_data);
        let index = firing.iter().position(|other| *other == alert);
        if self.variants.has(Variant::FiresOnce) && index.is_some() && holds == Some(true) {
            return;
        }
        match (index, holds) {
            (None, Some(true)) => {
                firing.push(alert);
                cx.note(Note::Fires { alert });
            }
            (Some(index), Some(false)) if !self.variants.has(Variant::NeverResolves) => {
                firing.remove(index);
                cx.note(Note::Resolved { alert });
            }
            _ => {}
        }
    }
}
