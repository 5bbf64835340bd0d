//! [`Narration`]: the last act of a run, and up to three of its consequences. A fault is still told after the
//! requests that follow it.

use super::act::{Gesture, acts};
use super::counterfactual::{CONSEQUENCES_MAX, Counterfactual};
use super::outcome::{conclusion, latest_request};
use super::sentences::{Voice, spaced};
use super::title::flag;
use crate::board::{Flag, FlagKind};
use crate::session::api::session::Session;
use crate::session::run::any_run::AnyRun;
use crate::session::script::Entry;
use engine::i18n::{Lang, Text};
use engine::sim::{Input, Micros, NodeId, RecordId};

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
    /// The step and the time of the last act: this one, or the last request after it.
    pub last: (u32, Micros),
    /// Whether the reader did that.
    pub is_own: bool,
    /// "You crashed S1".
    pub title: String,
    /// The title of the act before it.
    pub earlier: Option<String>,
    /// The title of the last request after it.
    pub later: Option<String>,
    /// The consequences that the run has come to, in order.
    pub consequences: Vec<Consequence>,
    /// While there are no consequences: says that the act has made no difference, or that they are to come.
    pub ending: Option<String>,
    /// How things stand now, and why, unless the sentences before it say that.
    pub conclusion: Option<String>,
    /// How the clients' latest request since the last act has ended, or that it has not.
    pub request: Option<String>,
    /// When the next consequence comes, unless the reader acts first.
    pub next_at: Option<Micros>,
    /// The nodes that it and the act before it struck.
    pub touched: Vec<NodeId>,
    /// The latest acts and the numbers of the consequences, for the history strip.
    pub flags: Vec<Flag>,
}

/// Works out what followed the last act of a run, a few steps at a time.
pub struct Narration {
    last: Counterfactual,
    /// The fault before it, if only requests have followed that.
    fault: Option<Counterfactual>,
}

impl Narration {
    /// The narration of the last act at or after `first_step`. One that is `known` is kept if it is of that act.
    pub fn of(run: &dyn Session, first_step: u32, known: Option<Self>) -> Option<Self> {
        let run = AnyRun::of(run)?;
        let whole = &run.branch().script;
        let done = whole.count_before(first_step)..whole.count_before(run.state.at.steps);
        let done = whole.0.get(done)?;
        let last = acts(done).next()?;
        let script = &whole.0[..whole.count_before(last.step()) + last.0.len()];
        let is_same = |known: &Self| known.last.script == script && known.last.with.run.is_like(run);
        if let Some(known) = known.filter(is_same) {
            return Some(known);
        }
        let fault = acts(done).find(|act| !matches!(act.first(), Input::Request(..)));
        let fault = fault.filter(|act| *act != last && act.first().is_fault());
        Some(Self {
            last: Counterfactual::new(run, script, last),
            fault: fault.map(|fault| Counterfactual::new(run, script, fault)),
        })
    }

    /// Runs the copies on, far enough ahead of the time `now`, until that is done or it is `time_to_stop`. Returns
    /// whether it is done.
    pub fn work(&mut self, now: Micros, time_to_stop: &dyn Fn() -> bool) -> bool {
        let work = |copies: &mut Counterfactual| copies.work(now, time_to_stop);
        let is_done = work(&mut self.last) && self.fault.as_mut().is_none_or(work);
        self.fault.take_if(|fault| fault.ends_too_soon());
        is_done
    }

    /// What there is to say now. The acts from the step `own_from` on are the reader's, and none before `first_step` is told.
    pub fn report(&self, run: &dyn Session, first_step: u32, own_from: u32, lang: Lang) -> Report {
        let (main, last) = (self.fault.as_ref().unwrap_or(&self.last), &self.last);
        let (act, known) = (main.act(), last.known_until(run));
        let title = |act: Gesture| last.title(act, own_from, lang);
        let all = || acts(&last.script).take_while(|act| act.step() >= first_step);
        let other = all().find(|other| *other != act);
        let mut consequences = self.consequences(known, lang);
        let fault = all().find(|act| act.first().is_fault());
        let conclusion =
            AnyRun::of(run).and_then(|run| conclude(run, fault?, main.outlook(lang), &mut consequences, lang));
        let coming = [main, last].into_iter();
        let coming = coming.filter_map(|it| Some((it.next_at(known)?, it)));
        let (next_at, next) = coming.min_by_key(|(at, _)| *at).unzip();
        Report {
            step: act.step(),
            at: act.at(),
            last: (last.act().step(), last.act().at()),
            is_own: last.act().step() >= own_from,
            title: title(act),
            earlier: other.filter(|_| self.fault.is_none()).map(title),
            later: other.filter(|_| self.fault.is_some()).map(title),
            next_at,
            ending: consequences
                .is_empty()
                .then(|| next.unwrap_or(last).ending(run, conclusion.is_none(), lang))
                .flatten(),
            conclusion,
            request: AnyRun::of(run).and_then(|run| latest_request(run, last.act().step(), lang)),
            touched: [act].into_iter().chain(other).flat_map(|act| last.struck(act)).collect(),
            flags: flags(all(), &consequences, lang),
            consequences,
        }
    }

    /// The fault's consequences up to a time, and in the places that are left the weightiest of the last act.
    fn consequences(&self, known: Micros, lang: Lang) -> Vec<Consequence> {
        let main = self.fault.as_ref().unwrap_or(&self.last).consequences(known, lang);
        let mut all: Vec<Consequence> = main.into_iter().map(|(_, told)| told).collect();
        if self.fault.is_none() {
            return all;
        }
        let mut more = self.last.consequences(known, lang);
        // Under the fault's title, "without this act" would be read as "without the fault".
        more.retain(|(_, new)| {
            new.record.is_some() && all.iter().all(|told| !told.sentence.starts_with(&new.sentence))
        });
        while all.len() + more.len() > CONSEQUENCES_MAX
            && let Some(least) = (0..more.len()).min_by_key(|place| more[*place].0)
        {
            more.remove(least);
        }
        // The request's event may be what breaks a property, and so goes before the fault's of the same time.
        for (_, new) in more.into_iter().rev() {
            let place = all.partition_point(|told| (told.at, told.record.is_some()) < (new.at, true));
            all.insert(place, new);
        }
        all
    }
}

/// The last sentence of an account. It replaces the `outlook` at the act, if the account would be too long with both, or
/// would say one thing twice.
fn conclude(
    run: &AnyRun,
    fault: Gesture,
    outlook: Option<&str>,
    told: &mut Vec<Consequence>,
    lang: Lang,
) -> Option<String> {
    let place = told.iter().position(|it| Some(&*it.sentence) == outlook);
    let is_outlook_last = place.is_some_and(|place| place + 1 == told.len());
    let present = || Some(run.state.world.outlook(lang).filter(|_| is_outlook_last)?.sentence);
    let words = conclusion(run, fault, lang).or_else(present)?;
    let outlook = outlook.map(spaced);
    if is_outlook_last && outlook == Some(spaced(&words)) {
        return None;
    }
    let is_repeated = told.len() > 1 && outlook.is_some_and(|outlook| words.contains(&outlook));
    if let Some(place) = place.filter(|_| is_repeated || told.len() == CONSEQUENCES_MAX) {
        told.remove(place);
    }
    Some(words)
}

impl Report {
    /// Consequences that a lesson has worded itself, of the reader's acts from `first` on. It has no title.
    pub(crate) fn explained(run: &AnyRun, first: &Entry, consequences: Vec<Consequence>, lang: Lang) -> Self {
        let all = || acts(&run.branch().script.0).take_while(|act| act.step() >= first.step);
        Self {
            step: first.step,
            at: first.at,
            touched: all().flat_map(Gesture::nodes).collect(),
            flags: flags(all(), &consequences, lang),
            consequences,
            ..Self::default()
        }
    }
}

/// The step and the time of a branch's last act, if that is at or after `first_step`.
pub(crate) fn last_gesture(run: &AnyRun, first_step: u32) -> Option<(u32, Micros)> {
    let script = &run.branch().script;
    let entries = &script.0[script.count_before(first_step)..];
    let first = acts(entries).next().map_or(entries, |act| act.0).first()?;
    Some((first.step, first.at))
}

/// The titles of the reader's acts among some entries of a run, the latest first.
pub(crate) fn titles(run: &AnyRun, entries: &[Entry]) -> Vec<Text> {
    let title = |act: Gesture| {
        let struck = run.first_record(act.step(), act.at()).and_then(|it| it.node);
        let [en, zh] =
            Lang::ALL.map(|lang| spaced(&(act.author(0, lang).to_owned() + &Voice { run, lang }.title(act, struck))));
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
    // The first ones get their room first.
    acts.next().into_iter().chain(pins).chain(acts).collect()
}
