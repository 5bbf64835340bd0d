//! The account of a run: a chapter for each fault or repair, and below it all that happened until the next.
//!
//! `Account::read` sorts new records into drafts of chapters, where similar events are folded into one line (a `Fold`).
//! `Account::chapters` turns the drafts into text. "Own" acts and requests are the learner's.
//!
//! An act (`Gesture`) is the inputs of one click. A `Topic` says which events may share a line. Events are compared by
//! their English text, so that both languages get the same lines.

use super::act::{Gesture, acts, continues};
use super::folding::{Event, Folds, Kind, Topic};
use super::lines::Line;
use super::observed::without_digits;
use super::origins::Origins;
use super::report::Consequence;
use super::sentences::{Narrator, fix_spacing};
use crate::session::lesson::params::Params;
use crate::session::lesson::rows::Rank;
use crate::session::run::session::Session;
use crate::session::script::Entry;
use crate::session::world::trace::{AnyEvent, AnyRecord};
use engine::i18n::Lang;
use engine::sim::{Input, MessageFault, Micros, NodeFault, NodeId};
use std::rc::Rc;
use xxhash_rust::xxh64::xxh64;

/// With at least this many nodes, events are folded into fewer lines, as they are under load.
const MANY_NODES: u16 = 16;

/// A fault or a repair, and what happened after it. A request that comes before any of those has a chapter too.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Chapter {
    /// "You crashed S1".
    pub title: String,
    /// Whether its act is a fault.
    pub is_fault: bool,
    /// The step of its act.
    pub step: u32,
    /// The time of its act.
    pub at: Micros,
    /// A playground's own sentences on its events.
    pub summary: Vec<String>,
    /// Its lines, in the order of their first events.
    pub lines: Vec<Rc<Line>>,
    /// The steps of the events that `summary` tells.
    pub(super) summarised_steps: Vec<u32>,
}

/// A chapter before it is put into words.
struct Draft {
    act: Vec<Entry>,
    /// The node that the act's first input affected.
    target: Option<NodeId>,
    folds: Folds,
    /// The chapter as last rendered. It is out of date if `has_changed`.
    rendered: Option<Rc<Chapter>>,
    has_changed: bool,
}

/// Identifies the run and the options of an account. If any of these changes, the account starts again.
#[derive(PartialEq)]
struct CacheKey {
    lesson: &'static str,
    params: Params,
    seed: u64,
    first_step: u32,
    own_from: u32,
    lang: Lang,
}

/// Builds the account incrementally: it reads each record once, and renders only the lines that have changed.
#[derive(Default)]
pub struct Account {
    key: Option<CacheKey>,
    /// How many steps have been read, and their inputs.
    steps: u32,
    script: Vec<Entry>,
    drafts: Vec<Draft>,
    origins: Origins,
    /// A playground's sentences, each with the step of its event.
    summary: Vec<(u32, String)>,
}

impl Account {
    /// Catches up with a run, which may have been rewound or replaced. No act before `first_step` is told, and those
    /// from the step `own_from` on are the reader's.
    pub fn read(&mut self, run: &Session, first_step: u32, own_from: u32, lang: Lang) {
        let (lesson, params, seed) = (run.about().id, run.params.clone(), run.seed);
        let key = Some(CacheKey { lesson, params, seed, first_step, own_from, lang });
        if self.key != key {
            *self = Self { key, ..Self::default() };
        }
        let (here, full_script) = (&run.state.at, &run.branch().script);
        let script = &full_script.0[..full_script.count_before(here.steps)];
        // Discard everything from the first input that differs from those already read, or from the present.
        let common = script.iter().zip(&self.script).take_while(|(new, old)| new == old).count();
        let differing = script.get(common).into_iter().chain(self.script.get(common));
        self.truncate(differing.map(|entry| entry.step).fold(here.steps, u32::min));
        self.script.truncate(common);
        self.script.extend_from_slice(&script[common..]);

        // Read on from the last call, but from no earlier than the first act. `acts` gives the latest first.
        let reportable = &script[full_script.count_before(first_step).min(script.len())..];
        let first_act = acts(reportable).last();
        let from_step = first_act.map_or(here.steps, Gesture::step).max(self.steps);
        let unread = run.trace().range(0, here.records).rev().take_while(|record| record.step >= from_step).count();
        let properties = (0..).take_while(|index| unread > 0 && run.state.world.property(*index).is_some());
        let broken = Vec::from_iter(properties.filter_map(|index| Some((index, run.broken_at(index)?.record))));
        for record in run.trace().range(here.records - unread as u32, here.records) {
            self.read_record(run, &record);
            if run.branch().landmarks.lost_writes.binary_search(&record.id).is_ok() {
                self.add(run, &record, Topic { kind: Kind::LostWrite, name: String::new(), is_major: true }, "");
            }
            if reuses_number(run, &record) {
                self.add(run, &record, Topic { kind: Kind::ReusedNumber, name: String::new(), is_major: true }, "");
            }
            for (index, _) in broken.iter().filter(|(_, id)| *id == record.id) {
                self.add(
                    run,
                    &record,
                    Topic { kind: Kind::Violation(*index), name: String::new(), is_major: true },
                    "",
                );
            }
        }
        self.steps = here.steps;
    }

    /// Puts a playground's sentences at the heads of their chapters. They stay when the reader goes on alone.
    pub fn summarise(&mut self, run: &Session, sentences: &[Consequence]) {
        let step = |it: &Consequence| Some(run.trace().head(it.record?)?.step);
        self.summary = sentences.iter().filter_map(|it| Some((step(it)?, it.sentence.clone()))).collect();
        for draft in &mut self.drafts {
            draft.has_changed = true;
        }
    }

    /// The chapters of the run that was read last.
    pub fn chapters(&mut self, run: &Session) -> Vec<Rc<Chapter>> {
        let Some(key) = &self.key else { return Vec::new() };
        // Each chapter ends where the next begins, so they are visited from the last.
        let mut end = self.steps;
        for draft in self.drafts.iter_mut().rev() {
            let steps = draft.act[0].step..end;
            end = steps.start;
            if core::mem::take(&mut draft.has_changed) {
                let summary = self.summary.iter().filter(|(step, _)| steps.contains(step));
                let (summarised_steps, summary) = summary.cloned().unzip();
                let chapter = draft.render(Narrator { run, lang: key.lang }, key.own_from);
                draft.rendered = Some(Rc::new(Chapter { summary, summarised_steps, ..chapter }));
            }
        }
        self.drafts.iter().filter_map(|draft| draft.rendered.clone()).collect()
    }

    /// Forgets all from this step on.
    fn truncate(&mut self, step: u32) {
        self.summary.retain(|(at_step, _)| *at_step < step.min(self.steps));
        if step >= self.steps {
            return;
        }
        self.steps = step;
        self.drafts.retain(|draft| draft.act[0].step < step);
        if let Some(draft) = self.drafts.last_mut() {
            draft.act.retain(|entry| entry.step < step);
            draft.folds.truncate(step);
            (draft.rendered, draft.has_changed) = (None, true);
        }
        self.origins.truncate(step);
    }

    /// Adds a record to the last chapter, or begins a chapter with it. Returns `None` if it gets no line.
    fn read_record(&mut self, run: &Session, record: &AnyRecord) -> Option<()> {
        let (trace, english) = (run.trace(), Narrator { run, lang: Lang::En });
        let topic = |kind| Topic { kind, name: String::new(), is_major: false };
        let own_request = match record.what {
            AnyEvent::Input(Input::Request(client, request)) if run.branch().script.at_step(record.step).is_some() => {
                Some((*client, request))
            }
            _ => None,
        };
        self.origins.read(run, record, own_request);
        let origin = self.origins.of(record.id);
        let (topic, words) = match record.what {
            // A request from a schedule gets its line when it begins.
            AnyEvent::Input(Input::Request(..)) if own_request.is_none() => return None,
            AnyEvent::Input(Input::Request(..)) if !self.drafts.is_empty() => (topic(Kind::OwnRequest), None),
            AnyEvent::Input(input) => {
                self.read_act(record, input);
                return None;
            }
            AnyEvent::Invoked { .. } => {
                let words = english.request(record.id);
                // The input of the learner's request already has a line or a title.
                let needs_line = origin.is_none_or(|step| self.origins.is_reworded(step, words.as_deref()));
                needs_line.then(|| (topic(Kind::Request), words))?
            }
            AnyEvent::Replied { .. } => {
                // A reply to the learner gets a line of its own. Others fold if they differ only in numbers.
                let (is_own, words) = (origin.is_some(), english.reply(record.id));
                let name = without_digits(words.as_deref().unwrap_or_default());
                (Topic { kind: if is_own { Kind::OwnEnd } else { Kind::End }, name, is_major: is_own }, words)
            }
            AnyEvent::MessageEnd { lost: Some(_), .. } => {
                // Losses fold if the reason is the same, and either the learner's request or the type of message.
                let common = origin.map(|step| step.to_string()).or_else(|| english.message_type(record.id))?;
                let name = format!("{common} {}", english.loss(record.id, &[])?);
                (Topic { name, ..topic(Kind::Loss) }, english.label(record.id))
            }
            AnyEvent::MessageEnd { .. } => self.was_tampered_with(run, record)?.then(|| (topic(Kind::Single), None))?,
            AnyEvent::TornWrite => (Topic { is_major: true, ..topic(Kind::Single) }, None),
            AnyEvent::Sent => return None,
            AnyEvent::Other => {
                let row = run.state.world.note_row(trace, record.id, Lang::En).filter(|row| row.rank > Rank::Detail)?;
                // One variant can mean opposite things, such as adding and subtracting. Its plural covers them all.
                let variant = trace.note(record.id).map(|note| note.kind()).unwrap_or_default();
                let name = if row.repeated.is_some() { variant } else { variant + &without_digits(&row.words) };
                let kind = Kind::Note { has_plural: row.repeated.is_some() };
                (Topic { kind, name, is_major: row.rank == Rank::Major }, Some(row.words))
            }
        };
        self.add(run, record, topic, &words.unwrap_or_default());
        Some(())
    }

    /// Begins a chapter for an input, or adds it to the last chapter's act.
    fn read_act(&mut self, record: &AnyRecord, input: &Input) {
        let entry = Entry { step: record.step, at: record.at, input: input.clone() };
        // `acts` leaves out the inputs that the page makes by itself.
        let is_automatic = acts(core::slice::from_ref(&entry)).next().is_none();
        match self.drafts.last_mut() {
            _ if is_automatic => {}
            Some(draft) if draft.act.last().is_some_and(|last| continues(last, &entry)) => {
                draft.act.push(entry);
                draft.has_changed = true;
            }
            _ => self.drafts.push(Draft {
                act: vec![entry],
                target: record.node,
                folds: Folds::default(),
                rendered: None,
                has_changed: true,
            }),
        }
    }

    /// Whether the message that arrives was delayed, released or made as a copy by an act.
    fn was_tampered_with(&self, run: &Session, arrival: &AnyRecord) -> Option<bool> {
        let sent = run.trace().head(arrival.cause?)?;
        let (message, _) = run.trace().sent(sent.id)?;
        let mut since = self.script[self.script.partition_point(|entry| entry.step < sent.step)..]
            .iter()
            .take_while(|it| it.step <= arrival.step);
        Some(since.any(|entry| match entry.input {
            Input::Message(_, MessageFault::Duplicate) => entry.step == sent.step,
            Input::Message(target, _) => target == message,
            _ => false,
        }))
    }

    /// Adds an event to the last chapter. `words` is its English text, of which only a hash is kept for comparing.
    fn add(&mut self, run: &Session, record: &AnyRecord, topic: Topic, words: &str) {
        let Some(draft) = self.drafts.last_mut() else { return };
        let (node, receiver) = match record.what {
            AnyEvent::MessageEnd { from, to, .. } => (Some(from), Some(to)),
            _ => (record.node, None),
        };
        let prompted_by = record.cause.and_then(|cause| match run.trace().head(cause)?.what {
            AnyEvent::MessageEnd { from, .. } => Some(from),
            _ => None,
        });
        let (words, request) = (xxh64(words.as_bytes(), 0), self.origins.of(record.id));
        let event =
            Event { record: record.id, step: record.step, at: record.at, node, receiver, prompted_by, words, request };
        draft.folds.add(topic, event, run.state.world.node_count() >= MANY_NODES);
        draft.has_changed = true;
    }
}

/// Whether a request begins here with a number that its client had used before it last lost data.
fn reuses_number(run: &Session, record: &AnyRecord) -> bool {
    /// How many records before the loss are searched.
    const RECORDS_MAX: usize = 20_000;
    let AnyEvent::Invoked { client, op } = record.what else { return false };
    let (trace, landmarks) = (run.trace(), &run.branch().landmarks);
    let has_lost_data = run.state.at.first_wipe.or(run.state.at.first_lost_write).is_some();
    let is_loss = |it: &AnyRecord| {
        let is_wipe = matches!(it.what, AnyEvent::Input(Input::Node(_, NodeFault::RestartWiped)));
        it.id < record.id && it.node == Some(client) && (is_wipe || landmarks.lost_writes.binary_search(&it.id).is_ok())
    };
    let changes = landmarks.changes.iter().rev().take_while(|_| has_lost_data);
    let Some(loss) = changes.filter_map(|id| trace.head(*id)).find(is_loss) else { return false };
    // A lost write is followed by the request that it was for.
    let end =
        if matches!(loss.what, AnyEvent::Other) { trace.first_after(loss.at).min(record.id.0) } else { loss.id.0 };
    let numbers = trace.range(0, end).rev().take(RECORDS_MAX).filter_map(|it| match it.what {
        AnyEvent::Invoked { client: by, op } if by == client => Some(op),
        _ => None,
    });
    numbers.take_while(|earlier| *earlier >= op).any(|earlier| earlier == op)
}

impl Draft {
    /// The chapter without a summary.
    fn render(&self, narrator: Narrator, own_from: u32) -> Chapter {
        let act = Gesture(&self.act);
        let author = match narrator.run.branch().script.at_step(act.step()) {
            Some(_) => act.author(own_from, narrator.lang),
            None => narrator.lang.pick("A schedule ", "定时操作"),
        };
        let lines = self.folds.all.iter().zip(self.folds.repeats()).enumerate().map(|(index, (fold, repeats))| {
            let cached = self.rendered.as_ref().and_then(|chapter| chapter.lines.get(index));
            let cached = cached.filter(|it| it.records.len() == fold.events.len() && it.goes_on == repeats.goes_on);
            cached.cloned().unwrap_or_else(|| Rc::new(narrator.line(fold, repeats, own_from)))
        });
        Chapter {
            title: fix_spacing(&(author.to_owned() + &narrator.title(act, self.target))),
            is_fault: act.first().is_fault(),
            step: act.step(),
            at: act.at(),
            summary: Vec::new(),
            summarised_steps: Vec::new(),
            lines: lines.collect(),
        }
    }
}
