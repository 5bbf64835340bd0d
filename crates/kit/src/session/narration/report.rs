//! [`Narration`]: the last act of a run, and up to three of its consequences.

use super::act::{Act, acts};
use super::compare::{Comparison, Difference, Finding};
use super::observed::Observed;
use super::sentences::{Voice, spaced};
use super::title::flag;
use crate::board::{Flag, FlagKind};
use crate::session::api::session::Session;
use crate::session::lesson::declarations::Outlook;
use crate::session::run::any_run::AnyRun;
use crate::session::script::Entry;
use crate::session::view::fault_labels::short;
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeId, RecordId};

const CONSEQUENCES_MAX: usize = 3;
/// The last place is kept for a finding of this weight, which may come much later than a lost message or a minor note.
const WEIGHT_OF_LAST: u8 = 5;
/// The copies first run ahead for so many of the lesson's paces, the time that it takes to recover from a fault.
const PACES_AHEAD: u64 = 4;
/// They take at most so many steps together, and hold so many notes and requests, which are compared pair by pair.
const STEPS_MAX: u32 = 30_000;
const EVENTS_MAX: usize = 1_000;
/// Their gauges are read so often.
const READINGS_PER_PACE: u64 = 4;
const READINGS_MAX: usize = 200;
/// The strip flags so many acts.
const FLAGS_MAX: usize = 12;

/// Something that followed from an act.
#[derive(Clone, PartialEq, Debug)]
#[non_exhaustive]
pub struct Consequence {
    /// When it happened, or would have.
    pub at: Micros,
    /// Where.
    pub node: Option<NodeId>,
    /// Its record, if it did happen.
    pub record: Option<RecordId>,
    /// What happened.
    pub sentence: String,
}

/// What there is to say of an act at one moment.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
pub struct Report {
    /// The step of the act.
    pub step: u32,
    /// Its time.
    pub at: Micros,
    /// Whether the reader did it.
    pub is_own: bool,
    /// "You crashed S1".
    pub title: String,
    /// The title of the act before it.
    pub earlier: Option<String>,
    /// The consequences that the run has come to, in order.
    pub consequences: Vec<Consequence>,
    /// Says that nothing, or nothing more, is new, or that more is to come.
    pub ending: Option<String>,
    /// When the next consequence comes, unless the reader acts first.
    pub next_at: Option<Micros>,
    /// The nodes that it and the act before it struck.
    pub touched: Vec<NodeId>,
    /// The latest acts and the numbers of the consequences, for the history strip.
    pub flags: Vec<Flag>,
}

/// Works out what followed the last act of a run, a few steps at a time.
pub struct Narration {
    /// The run's script up to the end of the act, which is its last `length` entries.
    script: Vec<Entry>,
    length: usize,
    with: Observed,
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

/// The script of a run up to the end of its last act from `first_step` on, and that act.
fn last_act(run: &AnyRun, first_step: u32) -> Option<(&[Entry], Act<'_>)> {
    let script = &run.branch().script;
    let (first, done) = (
        script.count_before(first_step),
        script.count_before(run.state.at.steps),
    );
    let act = acts(script.0.get(first..done)?).next()?;
    Some((
        &script.0[..script.count_before(act.step()) + act.0.len()],
        act,
    ))
}

impl Narration {
    /// The narration of the last act at or after `first_step`. One that is `known` is kept if it is of that act.
    pub fn of(run: &dyn Session, first_step: u32, known: Option<Self>) -> Option<Self> {
        let run = AnyRun::of(run)?;
        let (script, act) = last_act(run, first_step)?;
        if let Some(known) =
            known.filter(|known| known.script == script && known.with.run.is_like(run))
        {
            return Some(known);
        }
        let mut before = run.fork();
        before.take_back(act.step(), act.at());
        let (mut with, without) = (Observed::new(before.fork()), Observed::new(before));
        with.run.plan(act.0);
        for _ in act.0 {
            with.step();
        }
        let outlook = Lang::ALL.map(|lang| {
            let [after, before] = [&with, &without].map(|copy| copy.run.state.world.outlook(lang));
            after.filter(|after| before.is_none_or(|before| before.sentence != after.sentence))
        });
        Some(Self {
            script: script.to_vec(),
            length: act.0.len(),
            target: act.at() + Micros(run.pace().0 * PACES_AHEAD),
            with,
            without,
            outlook,
            compared: None,
            is_exhausted: false,
            steps: 0,
            told: Vec::new(),
            first_change: None,
            first_shift: None,
        })
    }

    fn act(&self) -> Act<'_> {
        Act(&self.script[self.script.len() - self.length..])
    }

    /// Runs the copies on, far enough ahead of the time `now`, until that is done or it is `time_to_stop`. Returns
    /// whether it is done.
    pub fn work(&mut self, now: Micros, time_to_stop: &dyn Fn() -> bool) -> bool {
        let pace = self.with.run.pace();
        if self.is_exhausted
            || self
                .compared
                .is_some_and(|compared| compared > now || self.room() == 0 && !self.awaits())
        {
            return true;
        }
        if self.compared.is_some() && self.reached() > self.target {
            self.target = now + Micros(pace.0 * PACES_AHEAD);
        }
        while self.reached() <= self.target && !self.is_exhausted {
            if time_to_stop() {
                return false;
            }
            self.read_gauges();
            let events =
                [&self.with, &self.without].map(|copy| copy.notes.len() + copy.calls.len());
            let behind = if self.with.next_at() <= self.without.next_at() {
                &mut self.with
            } else {
                &mut self.without
            };
            self.steps += 1;
            self.is_exhausted =
                !behind.step() || self.steps >= STEPS_MAX || events[0] + events[1] >= EVENTS_MAX;
        }
        // What one copy has near its end, the other may have just after it.
        let margin = pace.min(Micros((self.reached() - self.act().at()).0 / PACES_AHEAD));
        self.compare(self.reached() - margin, now);
        true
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
        self.told
            .iter()
            .any(|finding| finding.is_absence() && self.made_up_for(finding).is_none())
    }

    /// The later event with which an absence ends.
    fn made_up_for(&self, finding: &Finding) -> Option<Finding> {
        let comparison = Comparison {
            act: self.act(),
            with: &self.with,
            without: &self.without,
            touched: &[],
        };
        comparison.made_up_for(finding)
    }

    fn room(&self) -> usize {
        CONSEQUENCES_MAX - self.told.len() - usize::from(self.outlook[0].is_some())
    }

    /// Chooses further consequences among the differences up to a time. Those that were chosen stay.
    fn compare(&mut self, until: Micros, now: Micros) {
        let touched = self.struck(self.act());
        let comparison = Comparison {
            act: self.act(),
            with: &self.with,
            without: &self.without,
            touched: &touched,
        };
        let (mut findings, first_shift) = (comparison.findings(), comparison.first_shift());
        findings.retain(|finding| {
            finding.at <= until
                && self
                    .compared
                    .is_none_or(|compared| finding.at > compared.min(now))
        });
        let first = findings
            .iter()
            .filter(|finding| !finding.is_direct())
            .map(|finding| finding.at)
            .min();
        self.first_change = self.first_change.or(first);
        self.first_shift = first_shift;
        self.compared = Some(until);
        let (since, pace) = (self.act().at(), self.with.run.pace().0.max(1));
        // A reader waits for the first consequence. For the others, each pace of waiting costs a point of weight.
        let worth = |finding: &&Finding| {
            i128::from(finding.weight) * i128::from(pace) - i128::from((finding.at - since).0)
        };
        while self.room() > 0 {
            let best = match self.room() {
                CONSEQUENCES_MAX => findings.iter().min_by_key(|finding| {
                    (finding.at, !finding.is_direct(), u8::MAX - finding.weight)
                }),
                _ => {
                    let least = if self.room() == 1 { WEIGHT_OF_LAST } else { 1 };
                    let is_new = |finding: &&Finding| {
                        finding.weight >= least
                            && self.told.iter().all(|told| told.kind != finding.kind)
                    };
                    findings.iter().rev().filter(is_new).max_by_key(worth)
                }
            };
            let Some(best) = best else { break };
            self.told.insert(
                self.told.partition_point(|told| {
                    (told.at, !told.is_direct()) <= (best.at, !best.is_direct())
                }),
                best.clone(),
            );
        }
    }

    /// The nodes that an act struck.
    fn struck(&self, act: Act) -> Vec<NodeId> {
        let (run, mut nodes) = (&self.with.run, act.nodes());
        match act.first() {
            Input::Message(id, _) => {
                let sending = Voice {
                    run: &self.without.run,
                    lang: Lang::En,
                }
                .sending(*id, act.at());
                nodes.extend(sending.into_iter().flat_map(|(_, from, to)| [from, to]));
            }
            Input::Node(..) if nodes.is_empty() => nodes.extend(
                run.first_record(act.step(), act.at())
                    .and_then(|record| record.node),
            ),
            _ => {}
        }
        nodes
    }

    /// What there is to say now. The acts from the step `own_from` on are the reader's, and none before `first_step` is told.
    pub fn report(&self, run: &dyn Session, first_step: u32, own_from: u32, lang: Lang) -> Report {
        let (act, voice) = (
            self.act(),
            Voice {
                run: &self.without.run,
                lang,
            },
        );
        let title = |act: Act| {
            spaced(
                &(act.author(own_from, lang).to_owned()
                    + &voice.title(act, self.struck(act).first().copied())),
            )
        };
        let all = || acts(&self.script).take_while(|act| act.step() >= first_step);
        let (earlier, known) = (all().nth(1), self.known_until(run));
        let consequences = self.consequences(known, lang);
        Report {
            step: act.step(),
            at: act.at(),
            is_own: act.step() >= own_from,
            title: title(act),
            earlier: earlier.map(title),
            next_at: self
                .told
                .iter()
                .map(|finding| finding.at)
                .find(|at| *at > known),
            ending: self.ending(run, consequences.is_empty(), lang),
            touched: all().take(2).flat_map(|act| self.struck(act)).collect(),
            flags: flags(all(), &consequences, lang),
            consequences,
        }
    }

    /// The consequences up to a time.
    fn consequences(&self, known: Micros, lang: Lang) -> Vec<Consequence> {
        let (act, [with, without]) = (
            self.act(),
            [&self.with, &self.without].map(|copy| Voice {
                run: &copy.run,
                lang,
            }),
        );
        let outlook = self.outlook[usize::from(lang == Lang::Zh)].clone();
        let outlook = outlook.map(|it| Consequence {
            at: act.at(),
            node: it.node.or_else(|| self.struck(act).first().copied()),
            record: None,
            sentence: it.sentence,
        });
        // Past the end of the copies, nobody knows whether an absence lasts.
        let seen_for =
            (self.is_exhausted && self.reached() <= known).then(|| self.reached() - act.at());
        let now_true = |finding: &Finding| {
            let later = self.made_up_for(finding).filter(|later| later.at <= known);
            later.unwrap_or_else(|| finding.clone())
        };
        let mut findings: Vec<Finding> = self
            .told
            .iter()
            .filter(|finding| finding.at <= known)
            .map(now_true)
            .collect();
        findings.sort_by_key(|finding| finding.at);
        findings.dedup_by_key(|finding| finding.difference);
        let told = findings.into_iter().filter_map(|finding| {
            let record = match finding.difference {
                Difference::Missing(_) | Difference::Unanswered(..) | Difference::Moved(..) => None,
                Difference::Direct(id) | Difference::Added(id) | Difference::Changed(id, _) => {
                    Some(id)
                }
                Difference::Shifted(id, _) | Difference::Broken(_, id) => Some(id),
            };
            let sentence =
                spaced(&with.difference(without, act.first(), finding.difference, seen_for)?);
            Some(Consequence {
                at: finding.at,
                node: finding.node,
                record,
                sentence,
            })
        });
        outlook.into_iter().chain(told).collect()
    }

    /// How far the reader has seen the run go as the copy with the act does. A run that has ended is seen for good.
    fn known_until(&self, run: &dyn Session) -> Micros {
        let status = run.status();
        let next = AnyRun::of(run).and_then(|run| run.branch().script.0.get(self.script.len()));
        match next {
            Some(next) => next.at.min(status.known_until) - Micros(1),
            None if status.next_at.is_none() => Micros::MAX,
            None => status.known_until,
        }
    }

    fn ending(&self, run: &dyn Session, is_all: bool, lang: Lang) -> Option<String> {
        let (compared, known) = (self.compared?, self.known_until(run));
        if self.told.iter().any(|finding| finding.at > known) {
            return Some(match is_all {
                true => say!(
                    lang,
                    "What follows from it shows as the run plays on.",
                    "继续运行，就会看到它的后果。"
                ),
                false => say!(
                    lang,
                    "More follows as the run plays on.",
                    "继续运行，还有后续。"
                ),
            });
        }
        if !is_all && self.first_change.is_some_and(|at| at <= known) {
            return None;
        }
        // A lesson that counts its answers, and records none, can be compared only by those totals.
        let is_counted = self.with.calls.is_empty()
            && self.without.calls.is_empty()
            && !self.with.gauges(self.with.run.now, lang).is_empty();
        let what = match is_all {
            _ if is_counted => lang.pick("No clear change in the totals", "总体数字没有明显变化"),
            true => lang.pick("Nothing new", "没有新的情况"),
            false => lang.pick("Nothing else is new", "没有别的新情况"),
        };
        let but = match !is_counted && self.first_shift.is_some_and(|at| at <= known) {
            true => lang.pick(
                ", apart from when or how often things happen",
                "，只是事情发生的时间或次数有所不同",
            ),
            false => "",
        };
        let mut words = match self.is_exhausted && compared < known {
            true => say!(
                lang,
                "{what} in the first {}{but}.",
                "最初 {} 内{what}{but}。",
                short(compared - self.act().at())
            ),
            false => say!(lang, "{what} so far{but}.", "到目前为止{what}{but}。"),
        };
        if let (None, Some(outlook)) =
            (&self.outlook[0], AnyRun::of(run)?.state.world.outlook(lang))
        {
            words = words + lang.pick(" ", "") + &outlook.sentence;
        }
        Some(words)
    }
}

/// The flags of the acts, the latest first, and the numbers of its consequences.
fn flags<'a>(
    acts: impl Iterator<Item = Act<'a>>,
    consequences: &[Consequence],
    lang: Lang,
) -> Vec<Flag> {
    let mut acts = acts.take(FLAGS_MAX).map(|act| {
        let kind = if act.first().is_fault() {
            FlagKind::Fault
        } else {
            FlagKind::Other
        };
        Flag {
            at: act.at(),
            words: flag(act.first(), lang).to_owned(),
            kind,
        }
    });
    let pins = (1..).zip(consequences).map(|(number, it)| Flag {
        at: it.at,
        words: format!("{number}"),
        kind: FlagKind::Pin,
    });
    // The first ones get their room first.
    acts.next().into_iter().chain(pins).chain(acts).collect()
}
