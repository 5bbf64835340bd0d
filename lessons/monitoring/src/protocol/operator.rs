//! The operator: a person who is paged by urgent alerts, and notices when the monitor falls silent
//! (Site Reliability Workbook 2018, chapter 5).

use super::{Alert, Message, Monitoring, Note, SCRAPE_EVERY, Timer, Variant};
use engine::sim::{Cx, Micros};

/// After this long without a report, the operator notices that the monitor is silent.
pub const SILENCE: Micros = Micros(SCRAPE_EVERY.0 * 4);

/// The operator.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Operator {
    /// When the monitor sent the latest report, by its own clock; `None` before the first.
    pub newest: Option<Micros>,
    /// The firing alerts, according to that report.
    pub firing: Vec<Alert>,
    /// Whether the monitor's next report is overdue.
    pub misses: bool,
}

impl Operator {
    /// No report has come for too long.
    pub(super) fn on_silence(&mut self, cx: &mut Cx<Monitoring>) {
        self.misses = true;
        cx.note(Note::MonitorMissing);
    }
}

impl Monitoring {
    /// The operator comes on duty.
    pub(super) fn boot_operator(&self, cx: &mut Cx<Self>) -> Operator {
        self.wait_for_report(cx);
        Operator::default()
    }

    /// The operator has the disks of all servers cleaned up.
    pub(super) fn order_cleaning(&self, cx: &mut Cx<Self>) {
        for server in self.server_ids() {
            cx.send(server, Message::CleanUp);
        }
    }

    /// Restarts the timeout for the next report. There is none if the monitor reports only changes.
    fn wait_for_report(&self, cx: &mut Cx<Self>) {
        if !self.variants.has(Variant::FireAndForget) {
            cx.arm(Timer::Silence, SILENCE);
        }
    }

    /// The monitor reports the firing alerts. An older report that arrives late is ignored.
    pub(super) fn on_report(&self, operator: &mut Operator, at: Micros, firing: &[Alert], cx: &mut Cx<Self>) {
        if operator.newest.is_some_and(|newest| at <= newest) {
            return;
        }
        self.wait_for_report(cx);
        let urgent = |alert: &&Alert| self.is_urgent(**alert);
        let was_awake = operator.firing.iter().any(|alert| self.is_urgent(*alert));
        if let Some(alert) = firing.iter().find(urgent).filter(|_| !was_awake) {
            cx.note(Note::Woken { alert: *alert });
        }
        *operator = Operator { newest: Some(at), firing: firing.to_vec(), misses: false };
    }
}
