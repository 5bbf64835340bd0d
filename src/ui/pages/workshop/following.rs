//! Keeps the editor's highlighted lines and the debugger in step with the run, and carries out the reader's jumps
//! (`Visit`) to a step or a line.
//!
//! The stage reports its run's state as a [`Moment`], whose `on` sends commands back. The debugger needs a *trace* of
//! which line did what, and builds it in slices of time, so the trace can lag behind the run.

use super::controller::{Controller, Msg};
use super::debugger::{Attention, DebugContext, View, Visit, last_change};
use super::editor::Pointer;
use super::run_stage::Moment;
use crate::i18n::Lang;
use crate::ui::browser::deferred::{Slice, next_task};
use crate::ui::inspector::state::Footnote;
use crate::ui::model::command::Command;
use crate::ui::model::renumbering::Renumbering;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

pub struct Following {
    /// The tab that the reader has chosen.
    pub view: Option<View>,
    /// Whether the debugger is enlarged over the stage.
    pub is_tall: bool,
    on_tall: Callback<bool>,
    /// Adds to each variable in the inspector a link to the line that last changed it.
    pub footnote: Footnote,
    pub on_visit: Callback<Visit>,
    renumbering: Rc<Renumbering>,
    /// The line that the reader last jumped to, the step at which it stays highlighted, and how to reveal it.
    requested_line: Option<(u32, u32, Attention)>,
    /// Counts the jumps, so that the editor scrolls again for a second jump to the same line.
    visits: u32,
    /// Whether the next slice of tracing is scheduled already.
    is_catching_up: bool,
    /// Whether the pane is to get the focus, once it is drawn.
    wants_focus: bool,
}

impl Following {
    pub fn new(ctx: &Context<Controller>) -> Self {
        Self {
            view: None,
            is_tall: false,
            on_tall: ctx.link().callback(Msg::Tall),
            footnote: Footnote(Callback::from(|(node, name)| last_change(node, name))),
            on_visit: ctx.link().callback(Msg::Visit),
            renumbering: Rc::default(),
            requested_line: None,
            visits: 0,
            is_catching_up: false,
            wants_focus: false,
        }
    }

    pub fn move_focus(&mut self) {
        let document = web_sys::window().and_then(|it| it.document()).filter(|_| self.wants_focus);
        let panel = document.and_then(|it| it.query_selector(".debugger .tabs__panel").ok()?);
        if let Some(panel) = panel {
            self.wants_focus = panel.unchecked_into::<HtmlElement>().focus().is_err();
        }
    }
}

impl Controller {
    /// Maps the running program's line numbers to those in the editor, where it may have been edited since.
    pub(super) fn renumber(&mut self) {
        let staged = self.staged.as_ref().map_or("", |it| &it.source);
        self.following.renumbering = Rc::new(Renumbering::new(staged, self.source()));
        self.following.requested_line = None;
    }

    /// Updates the debugger for the run's new state.
    pub(super) fn follow(&mut self, ctx: &Context<Self>, moment: Moment) {
        if let Some(staged) = self.staged.as_mut().filter(|_| moment.run != self.moment.run) {
            staged.tracing.forget();
        }
        // Picking a message on the stage shows the step that sent it.
        if moment.picked.is_some() && moment.picked != self.moment.picked {
            (self.following.view, self.following.requested_line) = (Some(View::Step), None);
            self.following.visits += 1;
        }
        if moment.step != self.moment.step {
            self.following.requested_line.take_if(|(_, step, _)| *step != moment.step);
        }
        self.moment = moment;
        self.trace(ctx);
    }

    pub(super) fn continue_tracing(&mut self, ctx: &Context<Self>) {
        self.following.is_catching_up = false;
        self.trace(ctx);
    }

    /// Traces the run for one slice of time, and schedules another if the trace is still behind.
    fn trace(&mut self, ctx: &Context<Self>) {
        let Some(staged) = &mut self.staged else {
            return;
        };
        let (run, is_broken) = (staged.run.0.borrow(), self.moment.broken.is_some());
        staged.tracing.follow(&run, is_broken, Slice::begin());
        if staged.tracing.is_behind && !self.following.is_catching_up {
            self.following.is_catching_up = true;
            ctx.link().send_future(async {
                next_task().await;
                Msg::Follow
            });
        }
    }

    pub(super) fn visit(&mut self, visit: Visit) {
        let (following, moment) = (&mut self.following, &self.moment);
        following.view = visit.view.or(following.view);
        if visit.step.is_none() && visit.line.is_none() {
            return;
        }
        // The link that was pressed may be gone from the new view.
        following.wants_focus = visit.view.is_some();
        following.visits += 1;
        let step = visit.step.unwrap_or(moment.step);
        following.requested_line = visit.line.map(|line| (line, step, visit.attention));
        if step != moment.step || moment.is_playing {
            moment.on.emit(Command::SeekStep(step));
        }
        // The inspector takes the debugger's place, so it must close.
        if moment.has_inspector && visit.view.is_some() {
            moment.on.emit(Command::ToggleInspector);
        }
    }

    /// Goes to the failure, and opens the debugger's explanation or, without one, the chain of events.
    pub(super) fn why(&mut self) {
        let Some((step, record)) = self.moment.failure else {
            return;
        };
        // Whether an explanation exists does not depend on the language.
        let has_explanation = self.debugging(Lang::default()).is_some_and(|it| it.has_sides());
        if !has_explanation {
            self.moment.on.emit(Command::SeekStep(step));
            return self.moment.on.emit(Command::ShowCauses(record));
        }
        self.following.is_tall = true;
        self.visit(Visit { step: Some(step), view: Some(View::Why), ..Visit::default() });
    }

    pub(super) fn debugging(&self, lang: Lang) -> Option<DebugContext> {
        let (staged, following) = (self.staged.as_ref()?, &self.following);
        Some(DebugContext {
            tracing: staged.tracing.clone(),
            moment: self.moment.clone(),
            source: staged.source.clone(),
            renumbering: following.renumbering.clone(),
            view: following.view,
            is_tall: following.is_tall,
            on_tall: following.on_tall.clone(),
            on_visit: following.on_visit.clone(),
            lang,
        })
    }

    /// What the editor shows of the present moment.
    pub(super) fn pointer(&self, debugging: Option<&DebugContext>) -> Pointer {
        let (following, (lines, main)) = (&self.following, debugging.map(DebugContext::lines).unwrap_or_default());
        let requested_line =
            following.requested_line.map(|(line, _, attention)| (following.renumbering.of(line), attention));
        Pointer {
            lines,
            main: requested_line.map(|(line, _)| line).or(main),
            attention: requested_line.map(|(_, attention)| attention),
            visits: following.visits,
            moment: (self.staged.as_ref().map_or(0, |it| it.number), self.moment.step, self.moment.is_playing),
        }
    }
}
