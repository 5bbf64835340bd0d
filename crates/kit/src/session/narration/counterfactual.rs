//! Finds the consequences of an act by running two copies of the run ahead, one with the act and one without it.
//!
//! The copies advance in turn, and are then compared. A few of the differences become *stops*, to which the button
//! *Skip* jumps: the earliest, and then the most important. Durations are in *paces*: a pace is the time that the
//! lesson's system takes to recover from a fault. A *gauge* is a metric, such as the share of failed requests.

use super::act::Gesture;
use super::compare::{Comparison, Difference, Finding, REQUEST_END};
use super::observed::ObservedRun;
use super::sentences::{Narrator, fix_spacing};
use crate::session::lesson::rows::Rank;
use crate::session::run::mirror::Mirror;
use crate::session::run::session::Session;
use crate::session::script::Entry;
use crate::session::view::fault_labels::short;
use core::ops::Range;
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, RecordId};

const STOPS_MAX: usize = 3;
/// The least weight of the last stop to be chosen. An important finding may come long after the minor ones.
const LAST_STOP_WEIGHT_MIN: u8 = 5;
/// How far the copies run ahead at a time.
const PACES_AHEAD: u64 = 4;
/// How far the copies run to find the effect of a crash, which may be noticed only after a long timeout.
const PACES_AFTER_CRASH: u64 = 128;
/// Limits for both copies together: on steps, and on notes and requests, which are compared pair by pair.
const STEPS_MAX: u32 = 30_000;
const EVENTS_MAX: usize = 1_000;
/// The steps that are spent on finding the effect of a crash.
const STEPS_AFTER_CRASH: u32 = STEPS_MAX / 4;
/// How often the gauges are read.
const READINGS_PER_PACE: u64 = 4;
const READINGS_MAX: usize = 200;

pub(super) struct Counterfactual {
    /// The run's script up to the end of its last act. Both copies get the requests that follow this one's act.
    pub script: Vec<Entry>,
    /// The indexes of the act's inputs in `script`.
    act_range: Range<usize>,
    pub with: ObservedRun,
    without: ObservedRun,
    /// Whether the act at once changed the lesson's sentence on what the system can still do (its outlook).
    changes_outlook: bool,
    /// The copies run on until this time.
    target: Micros,
    /// They have been compared up to this time; `None` before the first comparison.
    compared_until: Option<Micros>,
    /// Whether the copies have hit a limit, and so run no further.
    is_exhausted: bool,
    steps: u32,
    stops: Vec<Finding>,
    /// The gauges that the act has moved.
    moved: Vec<Finding>,
    /// When the runs first differ in more than the messages that the act struck.
    first_change: Option<Micros>,
    /// When they first differ in the time or the number of answers or notes.
    first_shift: Option<Micros>,
    /// The first major note that only the run with the act has, or else the first minor one.
    pub first_effect: Option<RecordId>,
}

impl Counterfactual {
    pub fn new(run: &Session, script: &[Entry], act: Gesture) -> Self {
        let first = script.partition_point(|entry| entry.step < act.step());
        let act_range = first..first + act.0.len();
        let mut before = run.fork();
        before.take_back(act.step(), act.at());
        // Without the act, the steps are numbered differently, so a `Mirror` repeats the later inputs by their times.
        let (precedes_event, first_steps) = (false, (0, 0));
        let later: Vec<_> = script[act_range.end..].iter().map(|entry| (entry, precedes_event)).collect();
        let mut with = ObservedRun::new(before.fork(), Mirror::default());
        let without = ObservedRun::new(before, Mirror::new(run, &later, first_steps));
        with.run.plan(&script[first..]);

        for _ in act.0 {
            with.step();
        }
        let [outlook_after, outlook_before] =
            [&with, &without].map(|copy| copy.run.state.world.outlook(Lang::En).map(|it| it.sentence));
        Self {
            script: script.to_vec(),
            act_range,
            target: script[script.len() - 1].at + Micros(run.pace().0 * PACES_AHEAD),
            with,
            without,
            changes_outlook: outlook_after.is_some() && outlook_after != outlook_before,
            compared_until: None,
            is_exhausted: false,
            steps: 0,
            stops: Vec::new(),
            moved: Vec::new(),
            first_change: None,
            first_shift: None,
            first_effect: None,
        }
    }

    pub fn act(&self) -> Gesture<'_> {
        Gesture(&self.script[self.act_range.clone()])
    }

    /// Runs the copies on, far enough ahead of the time `now`, until that is done or it is `time_to_stop`. Returns
    /// whether it is done.
    pub fn work(&mut self, now: Micros, time_to_stop: &dyn Fn() -> bool) -> bool {
        let pace = self.with.run.pace();
        let is_far_enough = |until: Micros| until > now && !self.is_unnoticed_crash() || self.stops_left() == 0;
        if self.is_exhausted || self.compared_until.is_some_and(is_far_enough) {
            return true;
        }
        let needs_new_target = self.compared_until.is_some() && self.reached() > self.target;
        if needs_new_target {
            // While a crash is unnoticed, each round doubles the time since the act.
            let from = match self.is_unnoticed_crash() {
                true => now.max(self.reached() + (self.reached() - self.act().at())),
                false => now,
            };
            self.target = from + Micros(pace.0 * PACES_AHEAD);
        }
        while self.reached() <= self.target && !self.is_exhausted {
            if time_to_stop() {
                return false;
            }
            self.read_gauges();
            let events = [&self.with, &self.without].map(|copy| copy.notes.len() + copy.calls.len());
            let behind = if self.with.next_at() <= self.without.next_at() { &mut self.with } else { &mut self.without };
            self.steps += 1;
            self.is_exhausted = !behind.step() || self.steps >= STEPS_MAX || events[0] + events[1] >= EVENTS_MAX;
        }
        // The last stretch is not compared, since an event's partner in the other copy may be just about to happen.
        let margin = pace.min(Micros((self.reached() - self.act().at()).0 / PACES_AHEAD));
        self.compare(self.reached() - margin, now);
        !self.is_unnoticed_crash() || self.work(now, time_to_stop)
    }

    /// Whether the act is a crash that has changed nothing yet, and is still worth following further.
    fn is_unnoticed_crash(&self) -> bool {
        matches!(self.act().first(), Input::Node(_, NodeFault::Crash))
            && self.first_change.is_none()
            && self.steps < STEPS_AFTER_CRASH
            && (self.reached() - self.act().at()).0 < self.with.run.pace().0 * PACES_AFTER_CRASH
    }

    /// Reads the gauges of both copies at regular times, as far as both have run.
    fn read_gauges(&mut self) {
        let (since, every) = (self.act().at(), self.with.run.pace().0 / READINGS_PER_PACE);
        while self.with.readings.len() < READINGS_MAX {
            let at = since + Micros(every * self.with.readings.len() as u64);
            if at >= self.reached() && !self.with.readings.is_empty() {
                break;
            }
            self.with.read_gauges(at);
            self.without.read_gauges(at);
        }
    }

    /// The time before which both copies are known.
    fn reached(&self) -> Micros {
        self.with.next_at().min(self.without.next_at())
    }

    /// Whether a finding only says that the learner's request was sent. Such a stop does not count towards the limit.
    fn is_provisional(&self, finding: &Finding) -> bool {
        finding.is_direct() && matches!(self.act().first(), Input::Request(..))
    }

    /// How many more stops can be chosen. One is reserved if the outlook changed, or a request followed the act.
    fn stops_left(&self) -> usize {
        let stops = self.stops.iter().filter(|it| !self.is_provisional(it));
        let reserved = usize::from(self.changes_outlook || self.request_at().is_some());
        STOPS_MAX - stops.count() - reserved
    }

    /// Chooses further consequences among the differences up to a time. Those that were chosen stay.
    fn compare(&mut self, until: Micros, now: Micros) {
        let touched = self.struck(self.act());
        let comparison = Comparison { act: self.act(), with: &self.with, without: &self.without, touched: &touched };
        let (mut findings, first_shift) = (comparison.findings(), comparison.first_shift());
        self.moved = findings.iter().filter(|it| matches!(it.difference, Difference::Moved(..))).cloned().collect();
        let added_notes = findings.iter().filter(|it| it.at <= until).filter_map(|it| it.added_note);
        self.first_effect = added_notes.min_by_key(|(id, rank)| (*rank != Rank::Major, *id)).map(|(id, _)| id);
        findings.retain(|finding| {
            finding.at <= until && self.compared_until.is_none_or(|compared_until| finding.at > compared_until.min(now))
        });
        let first = findings.iter().filter(|finding| !finding.is_direct()).map(|finding| finding.at).min();
        self.first_change = self.first_change.or(first);
        self.first_shift = first_shift;
        // Replies after the learner's later request are attributed to that request, unless they are missing.
        if let Some(at) = self.request_at() {
            findings.retain(|it| it.at < at || it.kind != REQUEST_END || it.difference == Difference::Missing);
        }
        self.compared_until = Some(until);
        let (since, pace) = (self.act().at(), self.with.run.pace().0.max(1));
        // The first stop is the earliest finding. For the others, each pace of waiting costs a point of weight.
        let score =
            |finding: &&Finding| i128::from(finding.weight) * i128::from(pace) - i128::from((finding.at - since).0);
        while self.stops_left() > 0 {
            let best = match self.stops_left() {
                STOPS_MAX if self.stops.is_empty() => {
                    findings.iter().min_by_key(|finding| (finding.order(), u8::MAX - finding.weight))
                }
                _ => {
                    let weight_min = if self.stops_left() == 1 { LAST_STOP_WEIGHT_MIN } else { 1 };
                    let is_new = |finding: &&Finding| {
                        finding.weight >= weight_min && self.stops.iter().all(|stop| stop.kind != finding.kind)
                    };
                    // Reversed, so that the first of equal scores wins.
                    findings.iter().rev().filter(is_new).max_by_key(score)
                }
            };
            let Some(best) = best else { break };
            self.stops.insert(self.stops.partition_point(|stop| stop.order() <= best.order()), best.clone());
        }
    }

    /// The nodes that an act struck.
    pub fn struck(&self, act: Gesture) -> Vec<NodeId> {
        let (run, mut nodes) = (&self.with.run, act.nodes());
        match act.first() {
            Input::Message(id, _) => {
                let sending = Narrator { run: &self.without.run, lang: Lang::En }.sending(*id, act.at());
                nodes.extend(sending.into_iter().flat_map(|(_, from, to)| [from, to]));
            }
            Input::Node(..) if nodes.is_empty() => {
                nodes.extend(run.first_record(act.step(), act.at()).and_then(|record| record.node))
            }
            _ => {}
        }
        nodes
    }

    /// When the first consequence after this time comes.
    pub fn next_at(&self, known: Micros) -> Option<Micros> {
        let mut times = self.stops.iter().map(|finding| finding.at);
        times.find(|at| *at > known)
    }

    /// The time of the last request after the act.
    fn request_at(&self) -> Option<Micros> {
        Some(self.script[self.act_range.end..].last()?.at)
    }

    /// Whether the copies hit a limit before the last request after the act.
    pub(crate) fn ends_too_soon(&self) -> bool {
        self.is_exhausted && self.request_at().is_some_and(|at| self.reached() <= at)
    }

    /// How the act has moved the gauges, up to a time. Their present values are read from `run`.
    pub fn gauges(&self, run: &Session, known: Micros, lang: Lang) -> Vec<String> {
        let sentence = |finding: &Finding| match finding.difference {
            Difference::Moved(gauge, values) if finding.at <= known => {
                Narrator { run, lang }.moved(gauge, values, finding.at - self.act().at())
            }
            _ => None,
        };
        self.moved.iter().filter_map(sentence).map(|words| fix_spacing(&words)).collect()
    }

    /// The nodes at which the runs have differed, up to a time.
    pub fn affected(&self, known: Micros) -> impl Iterator<Item = NodeId> {
        self.stops.iter().filter(move |finding| finding.at <= known).filter_map(|finding| finding.node)
    }

    /// The time up to which the real run has been played with the same inputs as the copy with the act. It is
    /// `Micros::MAX` if the run has no events left.
    pub fn known_until(&self, run: &Session) -> Micros {
        let status = run.status();
        let next = run.branch().script.0.get(self.script.len());
        match next {
            Some(next) => next.at.min(status.known_until) - Micros(1),
            None if status.next_at.is_none() => Micros::MAX,
            None => status.known_until,
        }
    }

    /// Says that the act has made no difference up to the time `known`, if it has not, and none is in sight.
    pub(crate) fn no_difference(&self, known: Micros, lang: Lang) -> Option<String> {
        let compared_until = self.compared_until.filter(|_| self.stops.is_empty() && !self.changes_outlook)?;
        // A lesson that counts its answers, and records none, can be compared only by those totals.
        let has_only_totals = self.with.calls.is_empty()
            && self.without.calls.is_empty()
            && !self.with.gauges(self.with.run.now, lang).is_empty();
        let what = match has_only_totals {
            true => lang.pick("No clear change in the totals", "总体数字没有明显变化"),
            false => lang.pick("This has made no difference", "这没有带来任何不同"),
        };
        let but = match !has_only_totals && self.first_shift.is_some_and(|at| at <= known) {
            true => lang.pick(", apart from when or how often things happen", "，只是事情发生的时间或次数有所不同"),
            false => "",
        };
        Some(match self.is_exhausted && compared_until < known {
            true => {
                say!(
                    lang,
                    "{what} in the first {}{but}.",
                    "最初 {} 内{what}{but}。",
                    short(compared_until - self.act().at())
                )
            }
            false => say!(lang, "{what} so far{but}.", "到目前为止{what}{but}。"),
        })
    }
}
