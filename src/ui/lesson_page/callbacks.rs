//! The callbacks that views pass to components. They are created once, because a new callback causes a re-render.

use super::driver::Msg;
use crate::i18n::Lang;
use crate::scene::{Chart, Stretch};
use crate::sim::{Input, NodeId};
use crate::ui::browser::chunks::Chunk;
use crate::ui::column::conditions::ConditionsQuery;
use crate::ui::inspector::Queries;
use crate::ui::model::command::Command;
use crate::ui::model::run::RunCell;
use crate::ui::model::thing::Thing;
use crate::ui::stage::timeline::LanesQuery;
use std::cell::OnceCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// A timeline with room for at least this many lanes can fit two more by drawing them closer together.
const COMPRESSIBLE_LANES_MIN: usize = 6;

/// Callbacks that send a [`Msg`] to the component that shows the run.
pub struct Callbacks {
    pub message: Callback<Msg>,
    pub command: Callback<Command>,
    pub inject: Callback<Vec<Input>>,
    pub press: Callback<Thing>,
    pub hover: Callback<Option<Thing>>,
    pub choose_side: Callback<Vec<NodeId>>,
    pub close: Callback<()>,
    pub share: Callback<()>,
    pub toggle_presenter: Callback<()>,
}

impl Callbacks {
    pub fn new(message: &Callback<Msg>) -> Self {
        let command = message.reform(Msg::Command);
        Self {
            message: message.clone(),
            inject: command.reform(Command::Inject),
            press: command.reform(Command::PressOnStage),
            hover: message.reform(Msg::HoverThing),
            choose_side: command.reform(Command::SetPartitionSide),
            close: command.reform(|()| Command::CloseOverlay),
            share: command.reform(|()| Command::Share),
            toggle_presenter: command.reform(|()| Command::TogglePresenter),
            command,
        }
    }

    /// Fetches a chunk that is missing, and tells the component when it has loaded.
    pub fn fetch(&self, chunk: Chunk) {
        let send = self.message.clone();
        spawn_local(async move {
            if !chunk.is_here() && chunk.fetch().await.is_ok() {
                send.emit(Msg::ChunkLoaded);
            }
        });
    }
}

/// Callbacks that read data on demand which is too costly for every snapshot. Valid for one run and one language.
pub struct RunQueries {
    pub link: Callback<(), Option<String>>,
    pub lanes: LanesQuery,
    /// `None` if the lesson has no chart.
    pub chart: Option<Callback<Stretch, Option<Chart>>>,
    /// `conditions` and `inspector` are created on first use, because their code is in chunks that load later.
    pub conditions: OnceCell<ConditionsQuery>,
    pub inspector: OnceCell<Queries>,
}

impl RunQueries {
    pub fn new(run: &RunCell, lang: Lang) -> Self {
        let for_link = run.clone();
        let for_chart = run.borrow().chart(lang).map(|_| run.clone());
        Self {
            link: Callback::from(move |()| for_link.borrow().link().ok()),
            lanes: lanes(run.clone(), lang),
            chart: for_chart.map(|run| Callback::from(move |window| run.borrow().chart_in(Some(window), lang))),
            conditions: OnceCell::new(),
            inspector: OnceCell::new(),
        }
    }
}

/// Builds the query for the timeline's lanes (one row per node). `room` is the number of lanes that normally fit.
/// `preferred` lists the nodes to show first: those of a story's card, or those relevant to the learner's last act.
/// In the second case, the ids of all nodes are appended to the list.
fn lanes(run: RunCell, lang: Lang) -> LanesQuery {
    Callback::from(move |(stretch, preferred, room): (_, Rc<Vec<NodeId>>, usize)| {
        let run = run.borrow();
        let nodes = run.nodes();
        let last_act_nodes = preferred.strip_suffix(&Vec::from_iter(nodes.iter().map(|(id, ..)| *id))[..]);
        let wants_all = last_act_nodes.is_some() || preferred.is_empty();
        let has_clients = nodes.iter().any(|(.., is_server)| !is_server);
        let may_compress = room >= COMPRESSIBLE_LANES_MIN && (wants_all || !has_clients);
        let lanes_max = if may_compress { room + 2 } else { room };
        let all_nodes_fit = nodes.len() <= lanes_max;
        let needs_extra_lanes = nodes.len() > room;
        if all_nodes_fit && (wants_all || needs_extra_lanes) {
            run.lanes(stretch, &[], lanes_max, lang)
        } else {
            run.lanes(stretch, last_act_nodes.unwrap_or(&preferred), room, lang)
        }
    })
}
