//! The lab: features that few visitors open and that should not delay a first visit, such as a lesson's experiments
//! and the failure search. It has its own chunk, plus one for each lesson that it queries.

pub(super) mod background;
mod build;
mod kept;
mod measure;
pub mod measure_panel;
pub(super) mod plot;
mod search;
pub(super) mod thread;
mod view;
pub(super) mod worker;
mod worker_pool;

pub use view::Lab;

use super::browser::chunks::{self, Chunk};
use super::browser::prose::Prose;
use super::browser::sheet::DEFERRED_STYLE;
use crate::i18n::Lang;
use crate::ui::browser::chunks::Slot;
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

/// Filled by the chunk `lab`.
pub(in crate::ui) static LAB_SLOT: Slot<LabParts> = Slot::new();

/// The lab's chunk.
pub static PARTS: LabParts = LabParts { style: DEFERRED_STYLE, panel: view::panel, listen: worker::listen };

/// Starts running as a worker thread. Notifies the thread's creator if its chunk cannot be loaded.
pub fn work() {
    spawn_local(async {
        let name = js_sys::Reflect::get(&js_sys::global(), &"name".into());
        let is_of_what_if = name.is_ok_and(|name| name == thread::WHAT_IF);
        let chunk = if is_of_what_if { Chunk::WhatIf } else { Chunk::Lab };
        match chunk.fetch().await {
            Ok(()) if is_of_what_if => worker::TRIALS_SLOT.get().map_or((), |listen| listen()),
            Ok(()) => LAB_SLOT.get().map_or((), |lab| (lab.listen)()),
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
    /// The same search for the broken variant that is running. It starts at once.
    VariantSearch,
    /// The rule builder; `detail` names the initial rule. Emits the titles of the tasks solved with it.
    Build,
}

/// The lab's properties.
#[derive(Clone, PartialEq, Debug, Properties)]
#[allow(missing_docs)]
pub struct Props {
    /// The panel to show.
    pub panel: Panel,
    pub lesson: &'static str,
    /// The reader's language.
    pub lang: Lang,
    /// What the panel begins with; see each panel.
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
        let lesson = chunks::known_id(self.lesson).map(Chunk::Whole);
        core::iter::once(Chunk::Lab).chain(lesson).collect()
    }
}
