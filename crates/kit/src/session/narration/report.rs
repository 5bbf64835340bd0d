//! [`Narration`]: how things stand after the last act of a run, and whether that act has made a difference.
//!
//! A `Counterfactual` finds that out by running copies with the act and without it. If the learner crashes a server and
//! then sends a request, each gets one, and the report is about the crash. A `Gesture` is the inputs of one act, and
//! `acts` lists them from the latest to the earliest. A *gauge* is a metric, and a *flag* a label in the history strip.

use super::act::{Gesture, acts};
use super::counterfactual::Counterfactual;
use super::outcome::{conclusion, latest_request};
use super::sentences::{Narrator, fix_spacing};
use super::title::flag;
use super::tried_outlook::Trials;
use crate::board::{Flag, FlagKind};
use crate::session::run::session::Session;
use crate::session::script::Entry;
use engine::i18n::{Lang, Text};
use engine::sim::{Input, Micros, NodeId, RecordId};

/// The most acts that get a flag in the history strip.
const FLAGS_MAX: usize = 12;

/// Something that followed from an act.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct Consequence {
    /// When it happened.
    pub at: Micros,
    /// Where.
    pub node: Option<NodeId>,
    pub record: Option<RecordId>,
    /// What happened.
    pub sentence: String,
}

/// What there is to say of an act at one moment.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Report {
    /// The step of the act.
    pub step: u32,
    /// Its time.
    pub at: Micros,
    /// The step and the time of the last act: this one, or the last request after it.
    pub last: (u32, Micros),
    /// Whether the last act was the reader's.
    pub is_own: bool,
    /// Whether all acts were a playground's suggestions, which the lesson explains itself.
    pub is_suggested: bool,
    /// The lesson's own sentences about the suggested acts, in order.
    pub consequences: Vec<Consequence>,
    /// How the act has moved the lesson's gauges.
    pub gauges: Vec<String>,
    /// Says that the act has made no difference, if it has not.
    pub ending: Option<String>,
    /// How things stand now, and why.
    pub conclusion: Option<String>,
    /// The events that the conclusion gives as the cause.
    pub credited: Vec<RecordId>,
    /// The step of the first of those.
    pub credited_step: Option<u32>,
    /// Sentences on those that came before the first act, and so are in no chapter.
    pub earlier: Vec<String>,
    /// The first event that would not have happened without the fault or repair, a major one if there is any. It may
    /// be yet to come.
    pub first_effect: Option<RecordId>,
    /// How the clients' latest request since the last act has ended, or that it has not.
    pub request: Option<String>,
    /// When the next consequence comes, unless the reader acts first.
    pub next_at: Option<Micros>,
    /// The nodes that this act and the latest other one targeted, and those at which the runs differ.
    pub touched: Vec<NodeId>,
    /// The latest acts and the numbers of the consequences, for the history strip.
    pub flags: Vec<Flag>,
}

/// Compares a run with a copy that lacks its last act, and tries what it can still do, a few steps at a time.
pub struct Narration {
    last: Counterfactual,
    /// The comparison for the latest fault, if one or more requests, and nothing else, have followed it.
    fault: Option<Counterfactual>,
    trials: Trials,
}

impl Narration {
    /// The narration of the last act at or after `first_step`. The `previous` one is reused if it is about the same
    /// act.
    pub fn of(run: &Session, first_step: u32, previous: Option<Self>) -> Option<Self> {
        let full_script = &run.branch().script;
        let done = full_script.count_before(first_step)..full_script.count_before(run.state.at.steps);
        let done = full_script.0.get(done)?;
        let last = acts(done).next()?;
        let script = &full_script.0[..full_script.count_before(last.step()) + last.0.len()];
        let is_same = |previous: &Self| previous.last.script == script && previous.last.with.run.has_same_setup(run);
        if let Some(previous) = previous.filter(is_same) {
            return Some(previous);
        }
        let fault = acts(done).find(|act| !matches!(act.first(), Input::Request(..)));
        let fault = fault.filter(|act| *act != last && act.first().is_fault());
        Some(Self {
            last: Counterfactual::new(run, script, last),
            fault: fault.map(|fault| Counterfactual::new(run, script, fault)),
            trials: Trials::default(),
        })
    }

    /// Runs the copies on, far enough ahead of the run, until that is done or it is `time_to_stop`. Returns whether it
    /// is done.
    pub fn work(&mut self, run: &Session, time_to_stop: &dyn Fn() -> bool) -> bool {
        // After a violation there is no outlook to try.
        if run.state.at.violations == 0 && !self.trials.work(run, time_to_stop) {
            return false;
        }
        let now = run.status().now;
        let work = |copies: &mut Counterfactual| copies.work(now, time_to_stop);
        let is_done = work(&mut self.last) && self.fault.as_mut().is_none_or(work);
        self.fault.take_if(|fault| fault.ends_too_soon());
        is_done
    }

    /// What there is to say now. The acts from the step `own_from` on are the reader's, and none before `first_step` is told.
    pub fn report(&self, run: &Session, first_step: u32, own_from: u32, lang: Lang) -> Report {
        // The report is about the fault if only requests have followed it, and otherwise about the last act.
        let (main, last) = (self.fault.as_ref().unwrap_or(&self.last), &self.last);
        let (act, known_until) = (main.act(), last.known_until(run));
        let all_acts = || acts(&last.script).take_while(|act| act.step() >= first_step);
        let latest_other_act = all_acts().find(|other| *other != act);
        let struck = [act].into_iter().chain(latest_other_act).flat_map(|act| last.struck(act));
        // The lesson's conclusion about the latest fault, or else its outlook: what the system can still do.
        let conclude = |run: &Session| {
            let after_fault = all_acts()
                .find(|act| act.first().is_fault())
                .and_then(|fault| conclusion(run, fault, &self.trials, lang));
            let has_outlook =
                run.state.at.violations == 0 && all_acts().any(|act| !matches!(act.first(), Input::Request(..)));
            after_fault.or_else(|| Some(self.trials.outlook(run, lang).filter(|_| has_outlook)?.sentence.into()))
        };
        let (conclusion, credited) = conclude(run).map(|it| (it.sentence, it.credited)).unzip();
        let credited = credited.unwrap_or_default();
        Report {
            step: act.step(),
            at: act.at(),
            last: (last.act().step(), last.act().at()),
            is_own: last.act().step() >= own_from,
            is_suggested: false,
            consequences: Vec::new(),
            gauges: main.gauges(run, known_until, lang),
            next_at: [main, last].into_iter().filter_map(|it| it.next_at(known_until)).min(),
            // Only if neither the fault nor the request has made a difference.
            ending: main.no_difference(known_until, lang).and(last.no_difference(known_until, lang)),
            conclusion,
            credited_step: credited.first().and_then(|id| Some(run.trace().head(*id)?.step)),
            earlier: all_acts().last().map(|first| before_step(run, &credited, first.step(), lang)).unwrap_or_default(),
            credited,
            first_effect: main.first_effect.filter(|_| !matches!(act.first(), Input::Request(..))),
            request: latest_request(run, last.act().step(), lang),
            touched: struck.chain(main.affected(known_until)).chain(last.affected(known_until)).collect(),
            flags: flags(all_acts(), &[], lang),
        }
    }
}

impl Report {
    /// Consequences that a lesson has worded itself, of the reader's acts from `first` on.
    pub(crate) fn explained(run: &Session, first: &Entry, consequences: Vec<Consequence>, lang: Lang) -> Self {
        let all_acts = || acts(&run.branch().script.0).take_while(|act| act.step() >= first.step);
        Self {
            step: first.step,
            at: first.at,
            is_suggested: true,
            touched: all_acts().flat_map(Gesture::nodes).collect(),
            flags: flags(all_acts(), &consequences, lang),
            consequences,
            ..Self::default()
        }
    }
}

/// A sentence on each of these events that came before a step.
fn before_step(run: &Session, records: &[RecordId], step: u32, lang: Lang) -> Vec<String> {
    let earlier = records.iter().filter(|id| run.trace().head(**id).is_some_and(|it| it.step < step));
    earlier.filter_map(|id| Narrator { run, lang }.event(*id)).map(|words| fix_spacing(&words)).collect()
}

/// The step and the time of a branch's last act, if that is at or after `first_step`.
pub(crate) fn last_gesture(run: &Session, first_step: u32) -> Option<(u32, Micros)> {
    let script = &run.branch().script;
    let entries = &script.0[script.count_before(first_step)..];
    let first = acts(entries).next().map_or(entries, |act| act.0).first()?;
    Some((first.step, first.at))
}

/// The titles of the reader's acts among some entries of a run, the latest first.
pub(crate) fn titles(run: &Session, entries: &[Entry]) -> Vec<Text> {
    // All of these acts are attributed to "You".
    let own_from = 0;
    let title = |act: Gesture| {
        let struck = run.first_record(act.step(), act.at()).and_then(|it| it.node);
        let [en, zh] = Lang::ALL.map(|lang| {
            fix_spacing(&(act.author(own_from, lang).to_owned() + &Narrator { run, lang }.title(act, struck)))
        });
        Text::made(en, zh)
    };
    acts(entries).map(title).collect()
}

/// The flags of the acts, the latest first, and the numbers of its consequences.
fn flags<'a>(acts: impl Iterator<Item = Gesture<'a>>, consequences: &[Consequence], lang: Lang) -> Vec<Flag> {
    let mut acts = acts.take(FLAGS_MAX).map(|act| {
        let kind = if act.first().is_fault() { FlagKind::Fault } else { FlagKind::Other };
        Flag { at: act.at(), words: flag(act.first(), lang).to_owned(), kind }
    });
    let pins =
        (1..).zip(consequences).map(|(number, it)| Flag { at: it.at, words: format!("{number}"), kind: FlagKind::Pin });
    // In order of priority, in case the strip lacks room: the latest act, the consequences, the earlier acts.
    acts.next().into_iter().chain(pins).chain(acts).collect()
}
