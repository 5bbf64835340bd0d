//! The kubelet: probes, restarts with backoff, and a limit on concurrent starts.
//!
//! Each *round* has three parts. `probe` asks every running worker, and presumes a miss. `on_health` replaces that with
//! the answer, if one comes. At the timeout, `judge` counts the results, and kills. Starts are left to `review`.

use super::process::NO_PEER;
use super::{Cause, Child, Disk, Healing, Message, Note, Status, Timer, Variant, old};
use engine::sim::{Cx, Micros, NodeId};

/// The number of outcomes that are kept for each worker.
const HISTORY: usize = 5;
/// The shortest delay of a timer. A drifting clock could round a shorter one to zero.
const DELAY_MIN: Micros = Micros(100);

/// Exponential backoff.
#[derive(Copy, Clone, Debug)]
pub struct Backoff {
    /// The pause after the second failure in a row.
    pub base: Micros,
    /// The longest pause.
    pub cap: Micros,
    /// The running time after which earlier failures are forgotten.
    pub reset: Micros,
    /// Whether each pause is shortened by a random amount, at most by half.
    pub jitter: bool,
}

impl Backoff {
    /// The pause after this many failures in a row, before jitter. The first restart is immediate.
    pub fn pause(&self, failures: u32) -> Micros {
        let doubled = |times: u32| Micros(self.base.0.saturating_mul(1 << times.min(63)));
        failures.checked_sub(2).map_or(Micros::ZERO, doubled).min(self.cap)
    }
}

/// The settings of the kubelet and the database.
#[derive(Copy, Clone, Debug)]
pub struct Probing {
    /// The time between two probes.
    pub period: Micros,
    /// The time allowed for an answer, shorter than the period.
    pub timeout: Micros,
    /// The number of missed probes in a row that leads to a kill.
    pub threshold: u8,
    /// The time allowed for a start.
    pub startup: Micros,
    /// The most concurrent starts; zero for no limit.
    pub max_starting: u8,
    /// The pauses between restarts.
    pub backoff: Backoff,
    /// The database's work for one start.
    pub work: Micros,
    /// The number of jobs that the database does at a time, at most four.
    pub lanes: u8,
}

impl Probing {
    /// The limit on concurrent starts in force.
    pub fn limit(&self, disk: &Disk) -> u8 {
        match disk.limit.unwrap_or(self.max_starting) {
            0 => u8::MAX,
            limit => limit,
        }
    }

    /// The failure threshold in force.
    pub fn threshold(&self, disk: &Disk) -> u8 {
        disk.threshold.unwrap_or(self.threshold)
    }
}

/// The result of a probe.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub enum Outcome {
    /// The process is live and ready.
    Ready,
    /// The process is live, but cannot serve requests.
    Unready,
    /// The process did not confirm in time that it is live.
    Missed,
}

/// The probes of one incarnation.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Probes {
    /// The provisional result of the current round.
    pending: Option<Outcome>,
    misses: u8,
    /// The latest results, oldest first.
    pub history: Vec<Outcome>,
}

/// The kubelet's volatile state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Kubelet {
    /// The time at which the current round began.
    pub round: Micros,
    /// The probes of each worker.
    pub probes: Vec<Probes>,
}

impl Kubelet {
    /// An answer counts only before the timeout of its own round (Pod Lifecycle).
    pub(super) fn on_health(&mut self, from: NodeId, round: Micros, live: bool, ready: bool) {
        if let Some(outcome) = &mut self.probes[from.index()].pending
            && round == self.round
            && live
        {
            *outcome = if ready { Outcome::Ready } else { Outcome::Unready };
        }
    }
}

impl Disk {
    /// Restarts workers with a clean record. One redeployment must finish before the next begins.
    pub(super) fn redeploy(&mut self, count: u8, cx: &mut Cx<Healing>) {
        if self.children.iter().any(|child| child.status != Status::Running) {
            return cx.note(Note::Busy);
        }
        for (id, child) in (0..count.into()).zip(&mut self.children) {
            child.failures = 0;
            child.kill(NodeId(id), Cause::Planned, cx);
        }
    }
}

impl Healing {
    /// The kubelet's node.
    pub fn kubelet(&self) -> NodeId {
        NodeId(self.workers)
    }

    /// The kubelet adopts the processes on its disk. The first round of probes finds any that have ended.
    pub(super) fn boot_kubelet(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Kubelet {
        let mut kubelet = Kubelet { round: Micros::ZERO, probes: vec![Probes::default(); self.workers.into()] };
        self.probe(&mut kubelet, disk, cx);
        kubelet
    }

    /// Probes every process that has finished starting, and repeats unanswered commands (Pod Lifecycle).
    pub(super) fn probe(&self, kubelet: &mut Kubelet, disk: &Disk, cx: &mut Cx<Self>) {
        kubelet.round = cx.monotonic();
        for (id, child) in (0..).map(NodeId).zip(&disk.children) {
            child.command(id, NO_PEER, cx);
            if self.is_probed(child) {
                let probes = &mut kubelet.probes[id.index()];
                // If this timer fires early, the last round is never judged. Its answer still ends the misses in a row.
                let was_answered = matches!(probes.pending, Some(Outcome::Ready | Outcome::Unready));
                if was_answered && !self.edition.has(old::ANSWERS_LOST) {
                    probes.misses = 0;
                }
                probes.pending = Some(Outcome::Missed);
                cx.send(id, Message::Probe(kubelet.round));
            }
        }
        cx.arm(Timer::Timeout, self.probing.timeout);
        cx.arm(Timer::Probe, self.probing.period);
    }

    fn is_probed(&self, child: &Child) -> bool {
        child.status == Status::Running
            || (child.status == Status::Starting && self.variants.has(Variant::NoStartupProbe))
    }

    /// Ends a round. Here one bad result takes a worker out of service. Several misses in a row kill it (Pod Lifecycle).
    pub(super) fn judge(&self, kubelet: &mut Kubelet, disk: &mut Disk, cx: &mut Cx<Self>) {
        let threshold = self.probing.threshold(disk);
        // One bit for each worker that may get requests.
        let mut ready = 0;
        for (id, child) in (0..).map(NodeId).zip(&mut disk.children) {
            self.forgive(child, cx);
            let probes = &mut kubelet.probes[id.index()];
            let Some(outcome) = probes.pending.take().filter(|_| self.is_probed(child)) else {
                continue;
            };
            if probes.history.len() == HISTORY {
                probes.history.remove(0);
            }
            probes.history.push(outcome);
            probes.misses = if outcome == Outcome::Missed { probes.misses.saturating_add(1) } else { 0 };
            ready |= u32::from(outcome == Outcome::Ready) << id.0;
            let is_spared = self.variants.has(Variant::KillsOnlyUnready) && outcome == Outcome::Ready;
            if probes.misses >= threshold && !is_spared {
                child.failures += 1;
                child.kill(id, Cause::Liveness, cx);
            }
        }
        cx.send(self.balancer(), Message::Endpoints(kubelet.round, ready));
        self.review(kubelet, disk, cx);
    }

    /// Only a long run clears the failures. Otherwise a process that dies soon after each start would never back off.
    fn forgive(&self, child: &mut Child, cx: &Cx<Self>) {
        let has_lasted = cx.monotonic() - child.since >= self.probing.backoff.reset;
        if child.status == Status::Running && (has_lasted || self.variants.has(Variant::ResetsAtReady)) {
            child.failures = 0;
        }
    }

    /// Records a start or an exit. An exit begins the pause before the next start (Pod Lifecycle).
    pub(super) fn on_report(
        &self,
        kubelet: &mut Kubelet,
        disk: &mut Disk,
        from: NodeId,
        report: &Message,
        cx: &mut Cx<Self>,
    ) {
        let (child, backoff) = (&mut disk.children[from.index()], self.probing.backoff);
        self.forgive(child, cx);
        let Some(news) = child.learn(from, report, cx) else {
            return;
        };
        child.since = cx.monotonic();
        child.failures += u32::from(news == Note::Exited(from));
        if child.status == Status::Stopped && !self.variants.has(Variant::NoBackoff) {
            child.pause = backoff.pause(child.failures);
            if backoff.jitter {
                child.pause = cx.random().span(Micros(child.pause.0 / 2), child.pause);
            }
        }
        self.review(kubelet, disk, cx);
    }

    /// The end of a worker's pause or startup time, on the kubelet's clock.
    pub fn deadline(&self, child: &Child) -> Option<Micros> {
        match child.status {
            Status::Stopped => Some(child.since + child.pause),
            Status::Starting => Some(child.since + self.probing.startup),
            _ => None,
        }
    }

    /// Kills overdue starts, then starts waiting workers as far as the limit allows (Pod Lifecycle).
    pub(super) fn review(&self, kubelet: &mut Kubelet, disk: &mut Disk, cx: &mut Cx<Self>) {
        let (now, limit) = (cx.monotonic(), self.probing.limit(disk));
        let is_due = |child: &Child, status| child.status == status && self.deadline(child) <= Some(now);
        let mut starting = 0;
        for (id, child) in (0..).map(NodeId).zip(&mut disk.children) {
            if is_due(child, Status::Starting) {
                child.failures += 1;
                child.kill(id, Cause::Startup, cx);
            }
            starting += u8::from(child.status == Status::Starting);
        }
        for (id, child) in (0..).map(NodeId).zip(&mut disk.children) {
            if is_due(child, Status::Stopped) && (starting < limit || self.variants.has(Variant::NoBackoff)) {
                starting += 1;
                kubelet.probes[id.index()] = Probes::default();
                child.since = now;
                child.start(id, NO_PEER, cx);
            }
        }
        let deadlines = disk.children.iter().filter_map(|child| self.deadline(child));
        match deadlines.filter(|at| *at > now).min() {
            Some(at) => cx.arm(Timer::Deadline, (at - now).max(DELAY_MIN)),
            None => cx.disarm(Timer::Deadline),
        }
    }
}
