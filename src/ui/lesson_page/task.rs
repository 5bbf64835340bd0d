//! The task that the reader works on: its run, and the skip to its next change. Part of the chunk `actions`.

use super::{LessonPage, Words};
use crate::i18n::{Lang, fill};
use crate::session::{Advance, Session, short};
use crate::sim::Micros;
use crate::strings::PlayStrings;
use crate::ui::browser::deferred::Slice;
use crate::ui::browser::focus::find;
use crate::ui::browser::{chunks, enrolment, resume};
use crate::ui::model::modes::{Event, TASKS_TAB};
use crate::ui::model::run::RunCell;
use crate::ui::model::standstill::Motion;
use crate::ui::model::stories::task_params;
use crate::ui::widgets::notices::Tone;
use kit::session::Playable;
use yew::AttrValue;

/// A skip lasts at most so many of the lesson's paces, and takes at least so many frames for each.
const SKIP_PACES: u64 = 12;
const FRAMES_PER_PACE: u64 = 2;

/// It works so long in one frame, in milliseconds.
const SLICE_MS: f64 = 24.0;

/// A skip to the next change of a task's conditions. With a single condition, which is the goal itself, it would pass every
/// moment at which to act, so then it also stops at the next event that leaves a mark on the timeline.
pub struct Skip {
    task: &'static str,
    /// Which conditions were met when it began.
    met: Vec<Option<bool>>,
    from: Micros,
    first_step: u32,
}

/// Whether each condition of a task is met; `None` for one that is lost.
fn met(run: &dyn Session, task: &str) -> Vec<Option<bool>> {
    run.conditions(task, Lang::En).iter().map(|it| (!it.is_lost).then_some(it.is_met)).collect()
}

impl LessonPage {
    /// Begins a run with the task's own settings. The last one is offered back, if the reader had worked on it.
    pub(super) fn start_task(&mut self, id: &'static str) -> Option<()> {
        self.show_tab(TASKS_TAB);
        let (params, seed) = {
            let run = self.run.as_ref()?.borrow();
            let task = run.tasks().into_iter().find(|task| task.id == id)?;
            (task_params(chunks::opening(run.about().id)?, task.params)?, enrolment::seed(run.seed()))
        };
        self.change(Event::Restart(params, seed));
        self.set_task(Some(id.into()));
        self.refresh();
        Some(())
    }

    /// The goal of the task that is in view, and its hint while that is open.
    pub(super) fn task_text(&self) -> &'static str {
        match (&self.task, self.reading.words) {
            (Some(task), Words::Here(prose)) if self.modes.tab() == TASKS_TAB => {
                let text = prose.get(&format!("task.{task}")).unwrap_or_default().1;
                let hint = text.find("<details").filter(|_| find(".task--asked .task__hint [open]").is_none());
                &text[..hint.unwrap_or(text.len())]
            }
            _ => "",
        }
    }

    pub(super) fn set_task(&mut self, task: Option<AttrValue>) {
        if let Some(entry) = &self.source.entry {
            resume::set_task(entry, task.as_deref());
        }
        self.task = task;
    }

    /// Hurries to the end of the wait if the next condition lacks only time, or else until a condition changes.
    /// `None` without an open task that has conditions.
    pub(super) fn skip_in_task(&mut self) -> Option<()> {
        let asked = self.task.as_deref().filter(|_| self.modes.tab() == TASKS_TAB)?;
        let task = self.data.tasks.iter().find(|task| task.id == asked && task.solved.is_none())?.id;
        let run = self.run.clone()?;
        let (status, conditions) = (run.borrow().status(), run.borrow().conditions(task, Lang::En));
        conditions.first()?;
        let mut due = conditions.iter().filter(|it| !it.is_met).map(|it| it.met_at);
        if let Some(first) = due.next().flatten() {
            self.skip_to(due.flatten().fold(first, Micros::max));
            return Some(());
        }
        self.free.skip =
            Some(Skip { task, met: met(&**run.borrow(), task), from: status.now, first_step: status.step });
        self.free.skipped.push((status.step, status.now));
        self.free.skip_to = None;
        self.play();
        Some(())
    }

    /// Takes back the last skip that has moved the run, if the reader has done nothing since.
    pub(super) fn undo_skip(&mut self) -> Option<()> {
        let (now, mut skipped) = (self.run.as_ref()?.borrow().status().step, core::mem::take(&mut self.free.skipped));
        skipped.retain(|(step, _)| *step < now);
        let (step, at) = skipped.pop()?;
        self.modes.take_back(step, at);
        self.free.reset();
        (self.free.skipped, self.source.begun) = (skipped, self.source.begun + 1);
        self.pause();
        self.playback.motion = Motion::Rests;
        Some(())
    }

    /// Takes acts back until no condition of the task is lost. If none of the reader's acts lost it, the task begins anew.
    pub(super) fn undo_loss(&mut self, task: &'static str) {
        let is_lost = |run: &RunCell| run.borrow().conditions(task, Lang::En).iter().any(|it| it.is_lost);
        while let Some(run) = self.run.clone().filter(is_lost) {
            let before = run.borrow().status().step;
            self.undo();
            if run.borrow().status().step >= before {
                self.start_task(task);
                break;
            }
        }
        self.attention.focus = Some(".task--asked");
    }

    /// One frame of the skip, if there is one. It looks at the conditions after every step, since one may hold for a
    /// single step. Returns whether play has ended.
    pub(super) fn skipping_frame(&mut self, run: &RunCell) -> Option<bool> {
        let (skip, slice) = (self.free.skip.take()?, Slice::of(SLICE_MS));
        let (pace, now) = (run.borrow().pace().0, run.borrow().status().now);
        let (frame_end, last) = (now + Micros(pace / FRAMES_PER_PACE), skip.from + Micros(pace * SKIP_PACES));
        let ended = loop {
            let mut run = run.borrow_mut();
            let status = run.status();
            let is_event =
                skip.met.len() == 1 && run.marks().iter().any(|it| (skip.first_step..status.step).contains(&it.step));
            if is_event || met(&**run, skip.task) != skip.met {
                break None;
            }
            let Some(next) = status.next_at.filter(|at| *at <= last) else {
                break Some(Advance::Reached);
            };
            if status.now >= frame_end || slice.is_over() {
                self.free.skip = Some(skip);
                return Some(false);
            }
            match run.advance(next, 1) {
                Advance::Question => self.offer_question(&mut **run),
                ended @ (Advance::Violation | Advance::Limit) => break Some(ended),
                _ => {}
            }
        };
        self.pause();
        if matches!(ended, None | Some(Advance::Reached)) {
            self.playback.motion = Motion::Rests;
        }
        let passed = run.borrow().status().now - skip.from;
        match ended {
            Some(Advance::Reached) => {
                let strings = PlayStrings::of(self.lang());
                let words = if passed == Micros::ZERO { strings.no_change_due } else { strings.no_change };
                self.notify(Tone::Info, fill(words, &[&short(Micros::from_ms(passed.as_ms().max(1)))]));
            }
            Some(ended) => self.tell_end(ended),
            None => {}
        }
        Some(true)
    }
}
