//! The lab: features that few visitors open and that should not delay a first visit, such as a lesson's experiments
//! and the failure search. It has its own chunk, plus one for each lesson that it queries.

pub mod background;
mod build;
mod crew;
mod kept;
mod measure;
pub mod pages;
mod room;
mod search;
pub(super) mod thread;
mod worker;

pub use room::Lab;

use super::chunks::{self, Chunk};
use super::panels::prose::Prose;
use super::route::Page;
use super::sheet::LATER;
use crate::homework::query::{decoded, value};
use crate::i18n::Lang;
use wasm_bindgen_futures::spawn_local;
use yew::{AttrValue, Callback, Html, Properties};

/// The exports of the lab chunk.
pub struct LabParts {
    /// The chunk's CSS.
    pub style: &'static str,
    /// Draws a panel.
    panel: fn(&Props) -> Html,
    /// Waits for tasks, in a thread.
    listen: fn(),
}

/// The lab's chunk.
pub static PARTS: LabParts = LabParts {
    style: LATER,
    panel: room::panel,
    listen: worker::listen,
};

/// Starts running as a lab worker thread. Notifies the thread's creator if the lab cannot be loaded.
pub fn work() {
    spawn_local(async {
        match Chunk::Lab.fetch().await {
            Ok(()) => chunks::lab().map_or((), |lab| (lab.listen)()),
            Err(_) => worker::fail(),
        }
    });
}

/// The lab's panels.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Panel {
    /// A lesson's experiments.
    Measure,
    /// The search for failures from the current moment on. Emits links to runs, to be added as branches.
    Search,
    /// The rule builder; `detail` names the initial rule. Emits the titles of the tasks solved with it.
    Build,
    /// A non-lesson page; `detail` is the rest of its URL.
    Page(Page),
}

/// The lab's properties.
#[derive(Clone, PartialEq, Debug, Properties)]
pub struct Props {
    /// The panel to show.
    pub panel: Panel,
    /// The lesson; empty where the panel is about all of them.
    #[prop_or_default]
    pub lesson: &'static str,
    /// The reader's language.
    pub lang: Lang,
    /// The rest of the URL.
    #[prop_or_default]
    pub detail: AttrValue,
    /// The lesson's prose, where the panel shows some of it.
    #[prop_or_default]
    pub prose: Option<Prose>,
    /// The rules that can be built here.
    #[prop_or_default]
    pub rules: Vec<&'static str>,
    /// Is given the rule whose run is to be handed in.
    #[prop_or_default]
    pub hand_in: Callback<&'static str>,
    /// Gives the run that is shown, as the value of `run=`, when there is one and a link holds it.
    #[prop_or(Callback::from(|()| None))]
    pub ask: Callback<(), Option<String>>,
    /// Called with requests for the page; see each panel.
    #[prop_or_default]
    pub say: Callback<String>,
}

impl Props {
    /// The chunks that the panel is drawn from.
    fn chunks(&self) -> Vec<Chunk> {
        let detail = self.detail.split('/').next().unwrap_or_default();
        let of_one = match self.panel {
            Panel::Measure | Panel::Search | Panel::Build => Some(self.lesson),
            // The list of guides asks nothing of a lesson, and a comparison only how its own are opened.
            Panel::Page(Page::Guide) if detail.is_empty() => Some(""),
            Panel::Page(Page::Compare | Page::History) => Some(""),
            Panel::Page(Page::Guide | Page::Broken) => chunks::known_id(detail),
            Panel::Page(Page::Tasks | Page::Teach | Page::Course) => None,
        };
        let is_of_course = matches!(self.panel, Panel::Page(Page::Tasks | Page::Course));
        let course = decoded(value(&self.detail, "l").unwrap_or_default()).unwrap_or_default();
        let is_taken = |id| {
            course
                .split(';')
                .any(|part| part.split(':').next() == Some(id))
        };
        let lessons = chunks::ids().filter(|id| match of_one {
            Some(one) => one == *id,
            None => !is_of_course || course.is_empty() || is_taken(*id),
        });
        let lessons = lessons.map(Chunk::Whole);
        let drawn = match self.panel {
            Panel::Page(_) => Chunk::Pages,
            Panel::Measure | Panel::Search | Panel::Build => Chunk::Lab,
        };
        core::iter::once(drawn).chain(lessons).collect()
    }
}
