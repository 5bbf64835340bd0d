//! The page's overlays: menus, the tray and its panels, and the share and hand-in dialogs. Part of the tools chunk.

use super::quiz::Quiz;
use super::{LessonPage, Msg, Open, Words};
use crate::session::export::export;
use crate::session::{Session, repairs};
use crate::sim::Input;
use crate::strings::Strings;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::settings::Prefs;
use crate::ui::browser::sheet::{DEFERRED_STYLE, Sheet};
use crate::ui::model::run::{OpenedRun, RunCell};
use crate::ui::site::hand_in::{HandIn, kept_runs};
use crate::ui::site::help::help_dialog;
use crate::ui::site::progress::solved_before;
use crate::ui::site::qr_code::code_dialog;
use crate::ui::site::share::share_dialog;
use crate::ui::stage::menus::{Acting, LinksPanel, Popover, ScheduleDialog, Tool, Tray, partition_panel};
use crate::ui::stage::pick::tag;
use crate::ui::stage::picture::pictures;
use yew::prelude::*;

const TRAY_STYLE: &str = include_str!("../../../static/tray.css");

/// The exports of the tools chunk.
pub struct Tools {
    /// The chunk's CSS.
    pub style: &'static str,
    /// Renders a lesson page's overlay.
    pub overlay: fn(&LessonPage) -> Html,
    /// Renders the presenter mode additions to a lesson page.
    pub presenter: fn(&LessonPage) -> Html,
    /// Renders a lesson embedded in a frame on another site.
    pub frame: fn(&LessonPage) -> Html,
    /// Draws help; the callback closes it.
    pub help: fn(&Prefs, &Callback<()>) -> Html,
    /// Returns the inputs that undo the ongoing faults.
    pub repairs: fn(&dyn Session) -> Vec<Input>,
}

/// Filled by the chunk `tools`.
pub(in crate::ui) static TOOLS_SLOT: Slot<Tools> = Slot::new();

/// The tools' chunk.
pub static TOOLS: Tools = Tools {
    style: DEFERRED_STYLE,
    overlay: LessonPage::opened,
    presenter: LessonPage::presenter,
    frame: LessonPage::frame_of_another,
    help: help_dialog,
    repairs,
};

impl LessonPage {
    /// Draws the tray, and what is open.
    pub(super) fn opened(&self) -> Html {
        let Some(run) = &self.run else {
            return Html::default();
        };
        html! {
            <>
                <key="style">if self.panes.tray || self.is_choosing_partition() { <Sheet css={TRAY_STYLE} /> }</>
                <key="tray">if self.panes.tray { <Tray acting={self.acting(run)} /> }</>
                <key="open">{ self.panes.open.as_ref().map(|open| self.dialog(open, run)) }</>
            </>
        }
    }

    fn acting(&self, run: &RunCell) -> Acting {
        let links = &self.links;
        Acting {
            on_menu: links.page.callback(|thing| Msg::Open(Open::Menu(thing))),
            on_panel: links.page.callback(|tool| Msg::Open(Open::Tool(tool))),
            on_inputs: links.inputs.clone(),
            on_play: links.play.clone(),
            on_side: links.side.clone(),
            on_point: links.point.clone(),
            on_close: links.close.clone(),
            run: OpenedRun(run.clone()),
            staging: self.data.staging.clone(),
            lang: self.lang(),
            task: self.task_text(),
        }
    }

    fn dialog(&self, open: &Open, run: &RunCell) -> Html {
        let (links, lang) = (&self.links, self.lang());
        match open {
            Open::Share(shared) => {
                let shared = self.linked(shared, run);
                let pictures = html! { <>{ pictures(lang, &**run.borrow()) }<p>{ self.add_button("btn") }</p></> };
                let run = run.clone();
                let export = Callback::from(move |format| export(&**run.borrow(), format, lang));
                share_dialog(Strings::of(lang), &shared, &export, pictures, &links.close)
            }
            Open::Code(shared) => code_dialog(Strings::of(lang), &self.linked(shared, run), &links.close),
            Open::HandIn(task) => {
                let lesson = run.borrow().about().id;
                let runs = kept_runs(lesson, &solved_before(lesson), |id| id == *task);
                html! { <HandIn {runs} on_close={&links.close} /> }
            }
            Open::Menu(thing) => html! { <Popover key={tag(*thing)} acting={self.acting(run)} pick={*thing} /> },
            Open::Quiz => match self.reading.words {
                Words::Here(prose) => html! { <Quiz {prose} {lang} on_close={&links.close} /> },
                _ => Html::default(),
            },
            Open::Tool(Tool::Partition) => partition_panel(&self.acting(run), &self.panes.partition, &links.menu),
            Open::Tool(Tool::Links) => html! { <LinksPanel on_inputs={&links.inputs} on_close={&links.close} /> },
            Open::Tool(Tool::Schedule) => html! {
                <ScheduleDialog nodes={self.data.nodes.clone()} roles={run.borrow().roles()} on_inputs={&links.inputs} on_close={&links.close} />
            },
            Open::Tool(Tool::Ask | Tool::Things) => Html::default(),
        }
    }
}
