//! Two copies of a run, with an act and without it, and the differences that are worth telling.

use super::act::Gesture;
use super::compare::{Comparison, Difference, Finding};
use super::observed::Observed;
use super::report::Consequence;
use super::sentences::{Voice, spaced};
use crate::session::api::session::Session;
use crate::session::lesson::declarations::Outlook;
use crate::session::run::any_run::AnyRun;
use crate::session::run::mirror::Mirror;
use crate::session::script::Entry;
use crate::session::view::fault_labels::short;
use core::ops::Range;
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeFault, NodeId};

pub(super) const CONSEQUENCES_MAX: usize = 3;
/// The last place is kept for a finding of this weight, which may come much later than a lost message or a minor note.
const WEIGHT_OF_LAST: u8 = 5;
/// The copies first run ahead for so many of the lesson's paces, the time that it takes to recover from a fault.
const PACES_AHEAD: u64 = 4;
/// A crash may be noticed only after a long timeout. They look for that for up to so many paces.
const PACES_AFTER_CRASH: u64 = 128;
/// They take at most so many steps together, and hold so many notes and requests, which are compared pair by pair.
const STEPS_MAX: u32 = 30_000;
const EVENTS_MAX: usize = 1_000;
/// Their gauges are read so often.
const READINGS_PER_PACE: u64 = 4;
const READINGS_MAX: usize = 200;

pub(super) struct Counterfactual {
    /// The run's script up to the end of its last act. Both copies get the requests that follow this one's act.
    pub script: Vec<Entry>,
    /// The entries of the act.
    place: Range<usize>,
    pub with: Observed,
    without: Observed,
    /// The lesson's outlook right after the act, in each language, if the act changed it.
    outlook: [Option<Outlook>; 2],
    /// The copies run on until this time.
    target: Micros,
    /// They have been compared up to this time; `None` before the first comparison.
    compared: Option<Micros>,
    is_exhausted: bool,
    steps: u32,
    told: Vec<Finding>,
    /// When the runs first differ in more than the messages that the act struck.
    first_change: Option<Micros>,
    /// When they first differ in the time or the number of answers or notes.
    first_shift: Option<Micros>,
}

impl Counterfactual {
    pub fn new(run: &AnyRun, script: &[Entry], act: Gesture) -> Self {
        let first = script.partition_point(|entry| entry.step < act.step());
        let place = first..first + act.0.len();
        let mut before = run.fork();
        before.take_back(act.step(), act.at());
        let later: Vec<_> = script[place.end..].iter().map(|entry| (entry, false)).collect();
        let mut with = Observed::new(before.fork(), Mirror::default());
        let without = Observed::new(before, Mirror::new(run, &later, (0, 0)));
        with.run.plan(&script[first..]);

        for _ in act.0 {
            with.step();
        }
        let outlook = Lang::ALL.map(|lang| {
            let [after, before] = [&with, &without].map(|copy| copy.run.state.world.outlook(lang));
            after.filter(|after| before.is_none_or(|before| before.sentence != after.sentence))
        });
        Self {
            script: script.to_vec(),
            place,
            target: script[script.len() - 1].at + Micros(run.pace().0 * PACES_AHEAD),
            with,
            without,
            outlook,
            compared: None,
            is_exhausted: false,
            steps: 0,
            told: Vec::new(),
            first_change: None,
            first_shift: None,
        }
    }

    /// The lesson's outlook right after the act, if the act changed it.
    pub fn outlook(&self, lang: Lang) -> Option<&str> {
        Some(&self.outlook[usize::from(lang == Lang::Zh)].as_ref()?.sentence)
    }

    pub fn act(&self) -> Gesture<'_> {
        Gesture(&self.script[self.place.clone()])
    }

    /// Runs the copies on, far enough ahead of the time `now`, until that is done or it is `time_to_stop`. Returns
    /// whether it is done.
    pub fn work(&mut self, now: Micros, time_to_stop: &dyn Fn() -> bool) -> bool {
        let pace = self.with.run.pace();
        if self.is_exhausted
            || self
                .compared
                .is_some_and(|compared| compared > now && !self.looks_further() || self.room() == 0 && !self.awaits())
        {
            return true;
        }
        if self.compared.is_some() && self.reached() > self.target {
            self.target = match self.looks_further() {
                true => now.max(self.reached() + (self.reached() - self.act().at())),
                false => now,
            } + Micros(pace.0 * PACES_AHEAD);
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
        // What one copy has near its end, the other may have just after it.
        let margin = pace.min(Micros((self.reached() - self.act().at()).0 / PACES_AHEAD));
        self.compare(self.reached() - margin, now);
        !self.looks_further() || self.work(now, time_to_stop)
    }

    /// Whether the act is a crash that nobody has noticed yet.
    fn looks_further(&self) -> bool {
        matches!(self.act().first(), Input::Node(_, NodeFault::Crash))
            && self.first_change.is_none()
            && self.steps < STEPS_MAX / 4
            && (self.reached() - self.act().at()).0 < self.with.run.pace().0 * PACES_AFTER_CRASH
    }

    /// Reads the gauges of both copies at those of their times that are known.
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

    /// Whether something is told as not having happened, so that the copies must go on to see if it does.
    fn awaits(&self) -> bool {
        self.told.iter().any(|finding| finding.is_absence() && self.made_up_for(finding).is_none())
    }

    /// The later event with which an absence ends.
    fn made_up_for(&self, finding: &Finding) -> Option<Finding> {
        let comparison = Comparison { act: self.act(), with: &self.with, without: &self.without, touched: &[] };
        comparison.made_up_for(finding)
    }

    /// That a request sets out is told only until its place is needed for what came of it.
    fn is_provisional(&self, finding: &Finding) -> bool {
        finding.is_direct() && matches!(self.act().first(), Input::Request(..))
    }

    /// How many more consequences can be told. One place is left for the outlook, or for what came of a later request.
    fn room(&self) -> usize {
        let told = self.told.iter().filter(|it| !self.is_provisional(it));
        let kept = usize::from(self.outlook[0].is_some() || self.request_at().is_some());
        CONSEQUENCES_MAX - told.count() - kept
    }

    /// Chooses further consequences among the differences up to a time. Those that were chosen stay.
    fn compare(&mut self, until: Micros, now: Micros) {
        let touched = self.struck(self.act());
        let comparison = Comparison { act: self.act(), with: &self.with, without: &self.without, touched: &touched };
        let (mut findings, first_shift) = (comparison.findings(), comparison.first_shift());
        findings.retain(|finding| {
            finding.at <= until && self.compared.is_none_or(|compared| finding.at > compared.min(now))
        });
        let first = findings.iter().filter(|finding| !finding.is_direct()).map(|finding| finding.at).min();
        self.first_change = self.first_change.or(first);
        self.first_shift = first_shift;
        // What the later request causes is told with it.
        if let Some(at) = self.request_at() {
            findings.retain(|it| it.at < at || it.kind != "end" || it.is_absence());
        }
        self.compared = Some(until);
        let (since, pace) = (self.act().at(), self.with.run.pace().0.max(1));
        // A reader waits for the first consequence. For the others, each pace of waiting costs a point of weight.
        let worth =
            |finding: &&Finding| i128::from(finding.weight) * i128::from(pace) - i128::from((finding.at - since).0);
        while self.room() > 0 {
            let best = match self.room() {
                CONSEQUENCES_MAX if self.told.is_empty() => {
                    findings.iter().min_by_key(|finding| (finding.order(), u8::MAX - finding.weight))
                }
                _ => {
                    let least = if self.room() == 1 { WEIGHT_OF_LAST } else { 1 };
                    let is_new = |finding: &&Finding| {
                        finding.weight >= least && self.told.iter().all(|told| told.kind != finding.kind)
                    };
                    findings.iter().rev().filter(is_new).max_by_key(worth)
                }
            };
            let Some(best) = best else { break };
            self.told.insert(self.told.partition_point(|told| told.order() <= best.order()), best.clone());
        }
    }

    /// The nodes that an act struck.
    pub fn struck(&self, act: Gesture) -> Vec<NodeId> {
        let (run, mut nodes) = (&self.with.run, act.nodes());
        match act.first() {
            Input::Message(id, _) => {
                let sending = Voice { run: &self.without.run, lang: Lang::En }.sending(*id, act.at());
                nodes.extend(sending.into_iter().flat_map(|(_, from, to)| [from, to]));
            }
            Input::Node(..) if nodes.is_empty() => {
                nodes.extend(run.first_record(act.step(), act.at()).and_then(|record| record.node))
            }
            _ => {}
        }
        nodes
    }

    /// The title of its act, or of an earlier one. The acts from the step `own_from` on are the reader's.
    pub fn title(&self, act: Gesture, own_from: u32, lang: Lang) -> String {
        let run = &self.without.run;
        let words = Voice { run, lang }.title(act, self.struck(act).first().copied());
        spaced(&(act.author(own_from, lang).to_owned() + &words))
    }

    /// When the first consequence after this time comes.
    pub fn next_at(&self, known: Micros) -> Option<Micros> {
        let mut times = self.told.iter().map(|finding| finding.at);
        times.find(|at| *at > known)
    }

    /// The time of the last request after the act.
    fn request_at(&self) -> Option<Micros> {
        Some(self.script[self.place.end..].last()?.at)
    }

    /// Whether the copies came to their limit before that request.
    pub fn ends_too_soon(&self) -> bool {
        self.is_exhausted && self.request_at().is_some_and(|at| self.reached() <= at)
    }

    /// The consequences up to a time, each with its weight.
    pub fn consequences(&self, known: Micros, lang: Lang) -> Vec<(u8, Consequence)> {
        let (act, [with, without]) =
            (self.act(), [&self.with, &self.without].map(|copy| Voice { run: &copy.run, lang }));
        let outlook = self.outlook[usize::from(lang == Lang::Zh)].clone();
        let outlook = outlook.map(|it| Consequence {
            at: act.at(),
            node: it.node.or_else(|| self.struck(act).first().copied()),
            record: None,
            sentence: it.sentence,
        });
        // Past the end of the copies, nobody knows whether an absence lasts.
        let seen_for = (self.is_exhausted && self.reached() <= known).then(|| self.reached() - act.at());
        let now_true = |finding: &Finding| {
            let later = self.made_up_for(finding).filter(|later| later.at <= known);
            later.unwrap_or_else(|| finding.clone())
        };
        let mut findings: Vec<Finding> = self.told.iter().filter(|finding| finding.at <= known).map(now_true).collect();
        findings.sort_by_key(|finding| finding.at);
        findings.dedup_by_key(|finding| finding.difference);
        if findings.len() + usize::from(outlook.is_some()) > CONSEQUENCES_MAX {
            findings.retain(|finding| !self.is_provisional(finding));
        }
        // With both, one place remains: an election's start gives way to its result.
        if let ([first, last], Some(_), Some(_)) = (&findings[..], &outlook, self.request_at()) {
            findings.remove(usize::from(last.weight < first.weight));
        }
        let told = findings.into_iter().filter_map(|finding| {
            let record = match finding.difference {
                Difference::Missing(_) | Difference::Unanswered(..) | Difference::Moved(..) => None,
                Difference::Direct(id) | Difference::Added(id) | Difference::Changed(id, _) => Some(id),
                Difference::Shifted(id, _) | Difference::Broken(_, id) => Some(id),
            };
            let sentence = spaced(&with.difference(without, act.first(), finding.difference, seen_for)?);
            let told = Consequence { at: finding.at, node: finding.node, record, sentence };
            Some((finding.weight, told))
        });
        outlook.map(|it| (WEIGHT_OF_LAST, it)).into_iter().chain(told).collect()
    }

    /// How far the reader has seen the run go as the copy with the act does. A run that has ended is seen for good.
    pub fn known_until(&self, run: &dyn Session) -> Micros {
        let status = run.status();
        let next = AnyRun::of(run).and_then(|run| run.branch().script.0.get(self.script.len()));
        match next {
            Some(next) => next.at.min(status.known_until) - Micros(1),
            None if status.next_at.is_none() => Micros::MAX,
            None => status.known_until,
        }
    }

    /// What to say in place of consequences, while there are none. If it `is_last`, the outlook gives the reason.
    pub fn ending(&self, run: &dyn Session, is_last: bool, lang: Lang) -> Option<String> {
        let (compared, known) = (self.compared?, self.known_until(run));
        if self.told.iter().any(|finding| finding.at > known) {
            return Some(say!(lang, "What follows from it shows as the run plays on.", "继续运行，就会看到它的后果。"));
        }
        // A lesson that counts its answers, and records none, can be compared only by those totals.
        let is_counted = self.with.calls.is_empty()
            && self.without.calls.is_empty()
            && !self.with.gauges(self.with.run.now, lang).is_empty();
        let what = match is_counted {
            true => lang.pick("No clear change in the totals", "总体数字没有明显变化"),
            false => lang.pick("This has made no difference", "这没有带来任何不同"),
        };
        let but = match !is_counted && self.first_shift.is_some_and(|at| at <= known) {
            true => lang.pick(", apart from when or how often things happen", "，只是事情发生的时间或次数有所不同"),
            false => "",
        };
        let mut words = match self.is_exhausted && compared < known {
            true => {
                say!(lang, "{what} in the first {}{but}.", "最初 {} 内{what}{but}。", short(compared - self.act().at()))
            }
            false => say!(lang, "{what} so far{but}.", "到目前为止{what}{but}。"),
        };
        if is_last && let (None, Some(outlook)) = (&self.outlook[0], AnyRun::of(run)?.state.world.outlook(lang)) {
            words = words + lang.pick(" ", "") + &outlook.sentence;
        }
        Some(words)
    }
}
