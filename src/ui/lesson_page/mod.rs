//! The lesson page. Its `LessonModel` makes all decisions, its `Driver` connects that model to the browser, and the
//! functions in `views` draw it.

pub(super) mod actions_chunk;
mod callbacks;
pub(super) mod driver;
mod effects;
mod first_run;
mod history_entry;
pub(super) mod keys;
pub(super) mod panels_chunk;
pub(super) mod prepared;
pub(super) mod quiz;
pub(super) mod remote;
pub(super) mod replay_loader;
pub(super) mod tools_chunk;
pub(super) mod views;

pub use driver::Msg;
pub use first_run::autoplays;
pub(in crate::ui) use first_run::needs_links;
pub use tools_chunk::{TOOLS, Tools};

use super::browser::chunks::{self, Chunk};
use super::browser::{resume, site_url};
use super::model::command::Command;
use super::model::player::LessonModel;
use super::model::route::LessonRoute;
use super::model::run::OpenedRun;
use crate::session::LinkError;
use actions_chunk::ACTIONS_SLOT;
use driver::Driver;
use history_entry::HistoryEntry;
use yew::prelude::*;

/// The properties of [`LessonPage`].
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The requested route; its lesson is available.
    pub route: LessonRoute,
    /// A run to show instead of the one in the URL: a stored run, or one supplied by a test.
    #[prop_or_default]
    pub opened: Option<OpenedRun>,
    /// A link that was replayed beforehand, and its run.
    #[prop_or_default]
    pub replayed: Option<(AttrValue, OpenedRun)>,
}

/// The lesson page.
pub struct LessonPage {
    /// An error if the address has a link that cannot be opened.
    model: Result<LessonModel, LinkError>,
    driver: Driver,
    history: HistoryEntry,
    /// Commands received but not yet executed. They stay here until the chunk `actions` has loaded.
    queue: Vec<Command>,
}

impl Component for LessonPage {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let props = ctx.props();
        let driver = Driver::new(ctx.link());
        let history = HistoryEntry::of(props);
        let modes = first_run::choose(props, history.id(), driver.settings().from_start);
        let new_model =
            |modes| LessonModel::new(modes, &props.route, &site_url::asked(), driver.lang(), driver.platform());
        let mut page = Self { model: modes.map(new_model), driver, history, queue: Vec::new() };
        let Ok(model) = &mut page.model else { return page };
        if let Some(actions) = ACTIONS_SLOT.get() {
            (actions.arrive)(model, &props.route, page.history.id());
        } else if !chunks::saves_data() {
            page.driver.callbacks().fetch(Chunk::Actions);
        }
        if resume::was_presented(page.history.id()) && !model.player().panels().is_presenting() {
            page.queue.push(Command::TogglePresenter);
        }
        page.driver.sync(model.player_mut());
        page.run_queue();
        page
    }

    fn update(&mut self, _: &Context<Self>, msg: Msg) -> bool {
        match (msg, &mut self.model) {
            (Msg::Command(command), _) => self.queue.push(command),
            (Msg::DropQueue, _) => self.queue.clear(),
            (Msg::Prefs(prefs), Err(_)) => self.driver.set_prefs(prefs),
            (_, Err(_)) => {}
            (msg, Ok(model)) => {
                let must_render = self.driver.update(model.player_mut(), msg);
                if !must_render {
                    return false;
                }
            }
        }
        self.run_queue();
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        views::layout::page(self, &ctx.props().route)
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.driver.move_focus();
    }

    fn destroy(&mut self, _: &Context<Self>) {
        resume::set_presented(None, false);
    }
}

impl LessonPage {
    /// Executes the queued commands and saves the learner's position. Does nothing until the chunk `actions` loads.
    fn run_queue(&mut self) {
        let Ok(model) = &mut self.model else { return };
        let Some(actions) = ACTIONS_SLOT.get() else { return };
        for command in self.queue.drain(..) {
            (actions.command)(model, command);
            self.driver.sync(model.player_mut());
        }
        (actions.save)(&mut self.history, model.player());
    }

    /// Renders one part of the page, or nothing if the run could not be opened.
    fn draw(&self, part: fn(&views::View, &LessonModel) -> Html) -> Html {
        self.model.as_ref().map(|model| part(&self.driver.view(model.player()), model)).unwrap_or_default()
    }
}
