//! The pane below the stage, which leads from a run to the lines of its program.

mod console;
mod parts;
mod sides;
mod step;
mod told;
mod tracing;

pub use step::last_change;
pub use tracing::Tracing;

use crate::i18n::{Lang, Text};
use crate::sim::MessageId;
use crate::ui::model::command::Command;
use crate::ui::model::renumbering::Renumbering;
use crate::ui::pages::workshop::run_stage::Moment;
use crate::ui::widgets::tabs::{Tab, Tabs};
use std::rc::Rc;
use workshop::trace::{Step, Trace};
use yew::prelude::*;

/// A tab of the pane.
#[derive(Copy, Clone, PartialEq, Eq)]
pub enum View {
    Why,
    Step,
    Console,
    Timeline,
}

#[rustfmt::skip]
static VIEWS: [(View, &str, Text); 4] = [
    (View::Why, "run-why", Text::new("The failure", "失败经过")),
    (View::Step, "run-step", Text::new("This step", "这一步")),
    (View::Console, "run-console", Text::new("Console", "控制台")),
    (View::Timeline, "run-timeline", Text::new("Timeline", "时间线")),
];

static FOLLOWING: Text = Text::new("Following the run…", "正在跟踪运行……");

/// A request to jump to a step of the run, a line of the program, or a tab.
#[derive(Copy, Clone, PartialEq, Eq, Default)]
pub struct Visit {
    /// The step to take the run to.
    pub step: Option<u32>,
    /// The line to take the editor to, as the run's program numbers it.
    pub line: Option<u32>,
    /// The tab to open.
    pub view: Option<View>,
    pub attention: Attention,
}

/// Whether a jump to a line also brings the reader to the editor.
#[derive(Copy, Clone, PartialEq, Eq, Default)]
pub enum Attention {
    #[default]
    Stay,
    /// On a phone, the page scrolls to the editor.
    Scroll,
    /// The editor also gets the focus.
    Focus,
}

/// What the pane and its links know.
#[derive(Clone, PartialEq)]
pub struct DebugContext {
    pub tracing: Tracing,
    pub moment: Moment,
    /// The program that runs, and where the editor has its lines now.
    pub source: AttrValue,
    pub renumbering: Rc<Renumbering>,
    /// The tab that the reader has chosen.
    pub view: Option<View>,
    /// Whether the pane takes the stage's room too.
    pub is_tall: bool,
    pub on_tall: Callback<bool>,
    pub on_visit: Callback<Visit>,
    pub lang: Lang,
}

/// The step that sent the picked message, or else a server's latest.
fn shown_step(trace: &Trace, picked: Option<MessageId>) -> Option<&Step> {
    let origin = picked.and_then(|message| trace.origin(message));
    let sending = origin.and_then(|origin| trace.steps().get(origin.place));
    sending.or(trace.steps().last())
}

impl DebugContext {
    /// The editor's lines to highlight for the shown step, and the line to scroll to. There are none unless a tab shows
    /// that step, and none while the run plays, since they would flicker.
    pub fn lines(&self) -> (Vec<u32>, Option<u32>) {
        let (trace, picked) = (self.tracing.trace.0.borrow(), self.moment.picked);
        let is_step_shown = picked.is_some() || matches!(self.open_view(), View::Why | View::Step);
        let is_still = !self.moment.is_playing && !self.tracing.is_behind;
        let step = shown_step(&trace, picked).filter(|_| is_step_shown && is_still);
        let effects = step.into_iter().flat_map(|step| &step.effects);
        let lines: Vec<_> = effects.filter_map(|it| Some(self.renumbering.of(it.line?))).collect();
        let sent = picked.and_then(|message| trace.origin(message)?.line);
        let main = sent.map(|line| self.renumbering.of(line)).or(lines.first().copied());
        (lines, main)
    }

    /// Whether there is a failure to explain, or will be once the trace has caught up. A failure's sides are the chains
    /// of steps that led to each of its conflicting facts.
    pub fn has_sides(&self) -> bool {
        let is_coming = self.tracing.is_behind && self.moment.broken.is_some();
        is_coming || !self.tracing.sides(self.lang).is_empty()
    }

    /// The tab that the reader chose, or else the one that has most to say.
    fn open_view(&self) -> View {
        let has_sides = self.has_sides();
        match self.view {
            Some(view) if has_sides || view != View::Why => view,
            _ if has_sides => View::Why,
            _ if self.tracing.prints.0.borrow().is_empty() => View::Timeline,
            _ => View::Console,
        }
    }

    /// Opens the chain of all the events that led to the failure.
    fn on_causes(&self) -> Option<Callback<MouseEvent>> {
        let ((step, record), on) = (self.moment.failure?, self.moment.on.clone());
        Some(Callback::from(move |_| {
            on.emit(Command::SeekStep(step));
            on.emit(Command::ShowCauses(record));
        }))
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    /// The strip of time, which is one of the tabs.
    pub strip: Html,
}

#[component]
pub fn Debugger(props: &Props) -> Html {
    let Some(debugging) = use_context::<DebugContext>() else {
        return props.strip.clone();
    };
    let (lang, open) = (debugging.lang, debugging.open_view());
    // Without a failure, the first tab is left out.
    let views = &VIEWS[usize::from(!debugging.has_sides())..];
    let printed = debugging.tracing.prints.0.borrow().len();
    let tab = |(view, id, name): &'static (View, &str, Text)| {
        let mut tab = Tab::new(id, name.get(lang));
        if *view == View::Console && printed > 0 {
            tab.label = format!("{} ({printed})", tab.label).into();
        }
        tab
    };
    let content = match open {
        View::Why if debugging.tracing.sides.is_none() => parts::note(FOLLOWING.get(lang)),
        View::Why => html! { <sides::Sides /> },
        View::Step => step::panel(&debugging),
        View::Console => html! { <console::Console /> },
        View::Timeline => props.strip.clone(),
    };
    let on_select = debugging.on_visit.reform(|place: usize| Visit { view: Some(views[place].0), ..Visit::default() });
    let (selected, label) = (views.iter().position(|it| it.0 == open), lang.pick("The run", "运行过程"));
    let (can_grow, is_tall) = (open != View::Timeline, debugging.is_tall);
    html! {
        <section class={classes!("debugger", (can_grow && is_tall).then_some("debugger--tall"))} aria-label={label}>
            <Tabs {label} tabs={views.iter().map(tab).collect::<Vec<_>>()} selected={selected.unwrap_or_default()} {on_select}>{ content }</Tabs>
            if can_grow {
                <button type="button" class="btn btn--small debugger__grow" data-role="grow" onclick={debugging.on_tall.reform(move |_| !is_tall)}>
                    { if is_tall { lang.pick("Show stage", "显示舞台") } else { lang.pick("Enlarge", "放大") } }
                </button>
            }
        </section>
    }
}
