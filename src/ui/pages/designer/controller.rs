//! The root component of *Design a system*. It keeps the URL, the saved drafts and the web worker that tests the design
//! in step with the editor.
//!
//! The page either edits a design (`Choices`), or replays one of its runs on the stage (`watched`). A design is tested
//! in several incidents, and its result in one is a *cell* of the scorecard. A *find* is a failing run from the random
//! search. An [`Address`] is the URL's content: the level, the design, the selected cell, and whether it is watched.

use super::address::{query, replace_address};
use super::judging::Judging;
use super::kept;
use super::progress::{drafts, saved_designs, winner};
use super::search::Search;
use super::watch::Watched;
use super::watch_stage::Ownership;
use super::work::News;
use crate::i18n::Text;
use crate::lessons::design::scorecard::{Address, Choices, Incident, Level};
use crate::ui::browser::animation::is_phone;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::focus::{bring, focus_on, is_on_page};
use crate::ui::browser::settings::{Prefs, Settings};
use crate::ui::browser::{keyboard, site_url};
use crate::ui::model::design::asked::Asked;
use crate::ui::model::design::editor::Editor;
use crate::ui::model::design::part::Part;
use crate::ui::model::route::Route;
use gloo_events::EventListener;
use wasm_bindgen::{JsCast, JsValue};
use yew::prelude::*;

const OPEN_CELL: &str = ".score--open > button";
/// Matches whatever handles Escape itself: a dialog, a menu, the inspector, or an active tool on the stage.
const HANDLES_ESCAPE: &str =
    "dialog[open], .dropdown__panel:not([hidden]), .menu, .lesson__over, .stage--cut, .stage--crash, .stage--catch";
/// Matches while a dialog or a replay hides the design.
const HIDES_DESIGN: &str = "dialog[open], .watching__column";

/// What is open over the page.
#[derive(Clone, Copy, PartialEq)]
pub enum Overlay {
    Bill,
    Share,
    HandIn,
    Ending,
    BriefForm,
}

/// What opening a replay does to the browser's history.
enum HistoryEntry {
    /// Back then returns to the design.
    Push,
    Replace,
}

pub enum Msg {
    /// The address has changed.
    AddressChanged,
    Prefs(Prefs),
    Change(Choices),
    /// Buys a part that is for sale, or opens the choices of one that the shop has.
    Press(Part),
    ClosePart,
    /// Opens an incident's row of the scorecard.
    Open(Incident),
    /// Folds or unfolds the scorecard on a phone.
    Fold(bool),
    Undo,
    Hint,
    /// Shows a dialog once its styles are there.
    Fetch(Overlay),
    Show(Option<Overlay>),
    Ownership(Ownership),
    Watch(Incident),
    Back,
    Escape,
    Search,
    WatchFind,
    /// A report from the worker that fills the scorecard, or `None` if it has failed.
    News(Option<News>),
    /// A report from the worker that searches for a failure, or `None` if it has failed.
    SearchNews(Option<News>),
    TryAgain,
}

pub struct Controller {
    pub prefs: Prefs,
    pub editor: Editor,
    /// What is wrong with the address.
    pub problem: Option<Text>,
    /// The part whose choices are open.
    pub part: Option<Part>,
    pub has_hint: bool,
    /// Whether the scorecard is expanded, on a phone.
    pub is_unfolded: bool,
    pub overlay: Option<Overlay>,
    pub watched: Option<Watched>,
    /// Counts the runs that were opened, since each needs a new stage.
    pub runs_opened: u32,
    pub search: Search,
    /// The worker that tests the design and records a win.
    pub judging: Judging,
    link: html::Scope<Self>,
    /// Whether the page before this one in the history is the design.
    has_come_from_design: bool,
    /// The selector of the element to focus after the next render.
    focus: Option<String>,
    _listeners: ([EventListener; 2], Option<ContextHandle<Prefs>>),
}

fn window() -> web_sys::Window {
    web_sys::window().expect("a page has a window")
}

fn on_key(event: &Event) -> Option<Msg> {
    let event = event.dyn_ref::<KeyboardEvent>().filter(|event| !event.default_prevented())?;
    match &*keyboard::key_name(event) {
        "Escape" if !is_on_page(HANDLES_ESCAPE) => Some(Msg::Escape),
        "z" if (event.ctrl_key() || event.meta_key()) && !event.shift_key() && !is_on_page(HIDES_DESIGN) => {
            Some(Msg::Undo)
        }
        _ => None,
    }
}

impl Component for Controller {
    type Message = Msg;
    type Properties = ();

    fn create(ctx: &Context<Self>) -> Self {
        let (prefs, handle) = match ctx.link().context(ctx.link().callback(Msg::Prefs)) {
            Some((prefs, handle)) => (prefs, Some(handle)),
            None => (Prefs { settings: Settings::load(), set: Callback::noop() }, None),
        };
        let (hash_changes, keys) = (ctx.link().clone(), ctx.link().clone());
        let listeners = [
            EventListener::new(&window(), "hashchange", move |_| hash_changes.send_message(Msg::AddressChanged)),
            // Listens in the capture phase, so that `on_key` still finds a menu that this key will close.
            EventListener::new_with_options(
                &window(),
                "keydown",
                gloo_events::EventListenerOptions::run_in_capture_phase(),
                move |event| {
                    keys.send_message_batch(Vec::from_iter(on_key(event)));
                },
            ),
        ];
        let is_own = true;
        let mut page = Self {
            prefs,
            editor: Editor::new(Address::of(Level::FIRST, Choices::default()), is_own),
            problem: None,
            part: None,
            has_hint: false,
            is_unfolded: false,
            overlay: None,
            watched: None,
            runs_opened: 0,
            search: Search::Idle,
            judging: Judging::default(),
            link: ctx.link().clone(),
            has_come_from_design: false,
            focus: None,
            _listeners: (listeners, handle),
        };
        page.follow_address();
        // Opening the page does not move the focus.
        page.focus = None;
        page.continue_testing(ctx);
        page
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::AddressChanged => self.follow_address(),
            Msg::Prefs(prefs) => self.prefs = prefs,
            Msg::Change(choices) => self.edit(|editor| editor.change(choices)),
            Msg::Undo => self.edit(Editor::undo),
            Msg::Press(part) => self.press(part),
            Msg::Escape if self.watched.is_some() => self.back(),
            Msg::Escape if self.part.is_none() => self.is_unfolded = false,
            Msg::ClosePart | Msg::Escape => self.close_part(),
            Msg::Open(incident) if self.watched.is_some() => self.watch(incident, HistoryEntry::Replace),
            Msg::Open(incident) => {
                self.editor.pressed = Some(incident);
                self.is_unfolded = true;
                self.has_hint = false;
                self.focus = Some(OPEN_CELL.to_owned());
                replace_address(self.editor.address());
            }
            Msg::Fold(is_folded) => self.is_unfolded = !is_folded,
            Msg::Hint => (self.has_hint, self.is_unfolded) = (!self.has_hint, false),
            Msg::Fetch(overlay) => ctx.link().send_future(async move {
                // Without its styles, the dialog still works.
                let _ = Chunk::Tools.fetch().await;
                Msg::Show(Some(overlay))
            }),
            Msg::Ownership(ownership) => self.watched.iter_mut().for_each(|watched| watched.set_ownership(ownership)),
            Msg::Show(overlay) => {
                if matches!(self.overlay, Some(Overlay::BriefForm)) && self.watched.is_none() {
                    replace_address(self.editor.address());
                }
                self.overlay = overlay;
            }
            Msg::Watch(incident) => self.watch(incident, HistoryEntry::Push),
            Msg::Back => self.back(),
            Msg::Search => self.search.toggle(self.editor.choices, ctx.link().callback(Msg::SearchNews)),
            Msg::SearchNews(news) => self.search.take(news),
            Msg::WatchFind => self.watch_find(),
            Msg::News(news) => self.judging.take(&mut self.editor, news),
            Msg::TryAgain => self.judging.try_again(),
        }
        self.continue_testing(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        self.page(ctx)
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        // The shell draws its content in a later task.
        if let Some(selector) = self.focus.take() {
            wasm_bindgen_futures::spawn_local(async move {
                focus_on(&selector);
                let open = window().document().and_then(|it| it.query_selector(".part[aria-expanded=true]").ok()?);
                open.as_ref().map(bring);
            });
        }
    }
}

impl Controller {
    /// Shows what the URL asks for. If that is the current design, the editor and its undo history stay.
    fn follow_address(&mut self) {
        if !matches!(Route::parse(&site_url::asked()), Route::Designer(_)) {
            return;
        }
        let (asked, drafts) = (Asked::read(&query()), drafts());
        self.problem = asked.as_ref().err().cloned();
        self.overlay = None;
        let opens_brief_form = asked.as_ref().is_ok_and(|asked| asked.is_writing);
        if opens_brief_form {
            self.link.send_message(Msg::Fetch(Overlay::BriefForm));
        }
        let Ok(address) = asked.map(|asked| drafts.open(asked)) else { return };
        let was_watched = self.watched.take().map(|watched| watched.incident);
        if Address::of(address.level, address.choices) != self.editor.design() {
            // A design that this browser has never saved came with somebody's link, and earns no win.
            let mut own_designs = saved_designs().all_of(address.level);
            own_designs.extend([drafts.of(address.level), drafts.carried_into(address.level)]);
            let is_own = own_designs.contains(&address.choices) || winner(address.level) == Some(address.choices);
            self.editor = Editor::new(address, is_own);
            self.part = None;
            self.has_hint = false;
            self.is_unfolded = false;
            self.search = Search::Idle;
            self.focus = Some(".designer h1".to_owned());
        } else if was_watched.is_some() && is_phone() {
            // Back from a replay. On a phone, an expanded scorecard would cover the design.
            self.is_unfolded = false;
            self.focus = Some(OPEN_CELL.to_owned());
        } else if let Some(incident) = was_watched {
            // Back from a replay: focus the button that opened it, which differs for an incident and a find.
            self.focus = Some(format!("[data-role={}]", if incident.is_some() { "watch" } else { "watch-find" }));
        }
        if !self.editor.can_undo() {
            // Restore the undo history from before a reload.
            self.editor.undone = kept::undo(&self.editor);
        }
        self.editor.pressed = address.cell;
        // The form keeps its address until it closes, so that a reload shows it again.
        if !opens_brief_form {
            replace_address(address);
        }
        if address.is_watched {
            let on_ownership = self.link.callback(Msg::Ownership);
            self.put_on_stage(match address.cell {
                Some(incident) => Watched::of_cell(&self.editor, incident, on_ownership),
                None => kept::find(&self.editor).and_then(|link| Watched::of_link(&link, on_ownership)),
            });
            self.focus = Some("[data-role=back]".to_owned());
        }
        self.has_come_from_design = false;
    }

    fn edit(&mut self, change: impl FnOnce(&mut Editor)) {
        let before = self.editor.choices;
        change(&mut self.editor);
        if self.editor.choices == before {
            return;
        }
        if self.editor.is_own() {
            saved_designs().keep(drafts(), self.editor.level, before, self.editor.choices);
        }
        kept::keep_undo(&self.editor);
        (self.has_hint, self.search) = (false, Search::Idle);
        replace_address(self.editor.address());
        if self.part.is_some_and(|part| !part.is_in(self.editor.choices)) {
            self.close_part();
        }
    }

    fn press(&mut self, part: Part) {
        let choices = self.editor.choices;
        let is_owned = part.is_in(choices);
        // Buying fails if the part needs another one first.
        let Ok(with_part) = part.bought(choices) else { return };
        let after = if is_owned { choices } else { with_part };
        self.edit(|editor| editor.change(after));
        // Pressing an owned part toggles its settings. A new part with several modes shows them at once, or the learner
        // would not know of them.
        let opens_settings =
            if is_owned { self.part != Some(part) } else { matches!(part, Part::Standby | Part::Backup) };
        self.part = opens_settings.then_some(part);
        self.is_unfolded = false;
        let in_settings =
            if part.settings(self.editor.level).is_empty() { "#part-title" } else { ".settings :checked" };
        self.focus = Some(if opens_settings { in_settings.to_owned() } else { super::board::selector(part) });
    }

    /// Gives the focus back to the part, or to the drawing if the part is gone.
    pub(super) fn close_part(&mut self) {
        if let Some(part) = self.part.take() {
            let is_drawn = part.is_in(self.editor.choices) || part.is_for_sale(self.editor.level, self.editor.choices);
            self.focus = Some(super::board::selector(if is_drawn { part } else { Part::Balancer }));
        }
    }

    /// Shows an incident's run on the stage.
    fn watch(&mut self, incident: Incident, entry: HistoryEntry) {
        self.editor.pressed = Some(incident);
        if matches!(entry, HistoryEntry::Push) {
            self.push_history_entry();
        }
        replace_address(Address { is_watched: true, ..self.editor.address() });
        self.put_on_stage(Watched::of_cell(&self.editor, incident, self.link.callback(Msg::Ownership)));
    }

    fn put_on_stage(&mut self, watched: Option<Watched>) {
        (self.watched, self.runs_opened) = (watched, self.runs_opened + 1);
    }

    fn watch_find(&mut self) {
        if let Search::Found(find) = &self.search {
            kept::keep_find(&self.editor, &find.link);
            self.put_on_stage(Watched::of_link(&find.link, self.link.callback(Msg::Ownership)));
            self.push_history_entry();
            // Only this tab stores the found run, so in any other this URL shows the design. *Share* links to the run.
            replace_address(Address { cell: None, is_watched: true, ..self.editor.address() });
        }
    }

    fn push_history_entry(&mut self) {
        replace_address(self.editor.address());
        let pushed = window().history().and_then(|it| it.push_state_with_url(&JsValue::NULL, "", None));
        (self.has_come_from_design, self.part) = (pushed.is_ok(), None);
        self.focus = Some("[data-role=back]".to_owned());
    }

    /// Returns from a replay to the design, through the browser's history if the design is its previous entry.
    fn back(&mut self) {
        let has_gone_back =
            core::mem::take(&mut self.has_come_from_design) && window().history().and_then(|it| it.back()).is_ok();
        if !has_gone_back {
            replace_address(self.editor.address());
            self.follow_address();
        }
    }

    fn continue_testing(&mut self, ctx: &Context<Self>) {
        if self.problem.is_none() {
            self.judging.work(&self.editor, ctx.link().callback(Msg::News));
        }
    }
}
