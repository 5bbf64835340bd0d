//! The page's state, and what each press does to it.

use super::filling::{Delivery, Filling};
use super::form::{Field, Typing};
use super::view::View;
use super::work;
use super::{address, table};
use crate::i18n::Lang;
use crate::session::Param;
use crate::ui::browser::focus::{find, focus};
use crate::ui::browser::{download, site_url};
use crate::ui::model::route::{LessonRoute, Route};
use crate::what_if::{Complaint, Place, ROWS_MAX, Reading, Results, Table, Trial};
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use yew::prelude::*;

/// How long the typing must pause before a field is said to be wrong.
const TYPING_PAUSE_MS: u32 = 600;

/// A dialog with fields.
#[derive(Copy, Clone)]
pub enum Form {
    Row(usize),
    /// A number in a heading.
    Number(&'static Param),
    /// With the cell whose settings and script it shows.
    Assumptions(Place),
}

pub enum Msg {
    Navigated,
    LessonsHere,
    Delivery(Delivery),
    TryAgain,
    Type(Field, String),
    TypingPaused,
    Leave,
    DismissComplaints,
    Open(Form),
    CloseForm,
    AddRow,
    RemoveRow(usize),
    OpenCell(Place),
    CloseCell,
    SaveCsv,
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub lang: Lang,
}

/// Where the reader was when they opened a cell, which added an entry to the history.
struct WayBack {
    place: Place,
    scroll_y: f64,
}

pub struct Controller {
    pub filling: Filling,
    pub typing: Typing,
    /// What was wrong with the address.
    pub complaints: Vec<Complaint>,
    pub form: Option<Form>,
    /// The cell that the address names.
    pub cell: Option<Place>,
    /// The results from the moment when that cell was final. Later trials of other cells do not disturb its dialog.
    pub watched: Option<Rc<Results>>,
    /// The last table of each question that the reader has left.
    pub left: Vec<Table>,
    way_back: Option<WayBack>,
    /// The row that *Add your own* copies, if it is not the last.
    opened_row: Option<usize>,
    /// The selector of what gets the focus after the next render.
    focus_next: Option<String>,
    typing_pause: Option<Timeout>,
    _navigation: Option<EventListener>,
}

impl Component for Controller {
    type Message = Msg;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Reading { table, cell, complaints } = address::read(&site_url::asked());
        let navigated = ctx.link().callback(|()| Msg::Navigated);
        let listen = |window: web_sys::Window| EventListener::new(&window, "hashchange", move |_| navigated.emit(()));
        let mut page = Self {
            filling: Filling::new(table),
            typing: Typing::default(),
            complaints,
            form: None,
            cell,
            watched: None,
            left: Vec::new(),
            way_back: None,
            opened_row: None,
            focus_next: None,
            typing_pause: None,
            _navigation: web_sys::window().map(listen),
        };
        page.go_on(ctx);
        page
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        let lang = ctx.props().lang;
        if address::lang().is_some_and(|asked| asked != lang) && is_own_address() {
            address::replace(self.filling.table(), self.cell, lang);
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, message: Msg) -> bool {
        let lang = ctx.props().lang;
        match message {
            Msg::Navigated if is_own_address() => self.arrive(),
            Msg::Navigated => return false,
            Msg::LessonsHere => {}
            Msg::Delivery(delivery) => self.filling.take(delivery),
            Msg::TryAgain => {
                self.filling.has_failed = false;
                self.focus_next = Some(table::selector(self.filling.table(), Place { row: 0, incident: 0 }));
            }
            Msg::Type(field, text) => {
                let mut table = self.filling.table().clone();
                self.typing.enter(&mut table, field, text);
                self.change_to(table, lang);
                let paused = ctx.link().callback(|()| Msg::TypingPaused);
                self.typing_pause = Some(Timeout::new(TYPING_PAUSE_MS, move || paused.emit(())));
            }
            Msg::TypingPaused => self.typing.settle(),
            Msg::Leave => self.typing.finish(),
            Msg::DismissComplaints => {
                self.complaints.clear();
                address::replace(self.filling.table(), self.cell, lang);
                self.focus_next = Some("main".to_owned());
            }
            Msg::Open(form) => self.open(form),
            Msg::CloseForm => {
                self.form = None;
                self.typing.finish();
            }
            Msg::AddRow => self.add_row(lang),
            Msg::RemoveRow(row) => self.remove_row(row, lang),
            Msg::OpenCell(place) => self.open_cell(place, lang),
            Msg::CloseCell => self.close_cell(lang),
            Msg::SaveCsv => self.save_csv(lang),
        }
        self.go_on(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        View { page: self, link: ctx.link(), lang: ctx.props().lang }.draw()
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if let Some(element) = self.focus_next.take().and_then(|selector| find(&selector)) {
            focus(&element);
        }
    }
}

fn is_own_address() -> bool {
    Route::parse(&site_url::asked()) == Route::WhatIf
}

impl Controller {
    /// The page fetches them before the workers do, since only what the page loads is kept for offline use.
    pub fn has_lessons(&self) -> bool {
        work::lessons(self.filling.table().question).iter().all(|chunk| chunk.is_here())
    }

    /// Keeps the workers busy, and lets the open cell play once it is final.
    fn go_on(&mut self, ctx: &Context<Self>) {
        if self.has_lessons() {
            self.filling.work(self.cell, &ctx.link().callback(Msg::Delivery));
        }
        let results = &self.filling.results;
        if !self.cell.is_some_and(|place| results.is_final(place)) {
            self.watched = None;
        } else if self.watched.is_none() {
            self.watched = Some(results.clone());
        }
    }

    /// Follows an address that the browser has gone to.
    fn arrive(&mut self) {
        let Reading { table, cell, complaints } = address::read(&site_url::asked());
        let way_back = self.way_back.take();
        if table != *self.filling.table() {
            let shown = self.filling.table();
            self.left.retain(|it| it.question.listed.id != shown.question.listed.id);
            self.left.push(shown.clone());
            self.filling.change_to(table);
            self.typing = Typing::default();
            self.opened_row = None;
        } else if let Some(WayBack { place, scroll_y }) = way_back.filter(|_| cell.is_none()) {
            // The app has scrolled to the top, as it does for every new address.
            if let Some(window) = web_sys::window() {
                window.scroll_to_with_x_and_y(0.0, scroll_y);
            }
            self.focus_next = Some(table::selector(self.filling.table(), place));
        }
        self.cell = cell;
        self.complaints = complaints;
        self.watched = None;
        self.form = None;
    }

    fn change_to(&mut self, table: Table, lang: Lang) {
        if table == *self.filling.table() {
            return;
        }
        address::replace(&table, None, lang);
        self.filling.change_to(table);
        self.complaints.clear();
        self.cell = None;
        self.way_back = None;
    }

    fn open(&mut self, form: Form) {
        self.form = Some(form);
        if let Form::Row(row) = form {
            self.opened_row = Some(row);
        }
    }

    fn add_row(&mut self, lang: Lang) {
        let mut table = self.filling.table().clone();
        let count = table.rows.len();
        if count < ROWS_MAX {
            table.rows.push(table.rows[self.opened_row.unwrap_or(count - 1)].clone());
            self.change_to(table, lang);
            self.open(Form::Row(count));
        }
    }

    fn remove_row(&mut self, row: usize, lang: Lang) {
        let mut table = self.filling.table().clone();
        table.rows.remove(row);
        self.change_to(table, lang);
        self.typing.forget_rows();
        self.opened_row = None;
        self.form = None;
        self.focus_next = Some("[data-role=add-row]".to_owned());
    }

    fn open_cell(&mut self, place: Place, lang: Lang) {
        let table = self.filling.table();
        let has_own_entry = match self.cell {
            None => address::push(table, place, lang).is_some(),
            Some(_) => {
                address::replace(table, Some(place), lang);
                self.way_back.is_some()
            }
        };
        let scroll_y = web_sys::window().and_then(|window| window.scroll_y().ok()).unwrap_or_default();
        self.way_back = has_own_entry.then_some(WayBack { place, scroll_y });
        self.cell = Some(place);
        self.watched = None;
    }

    fn close_cell(&mut self, lang: Lang) {
        let Some(place) = self.cell.take() else { return };
        self.focus_next = Some(table::selector(self.filling.table(), place));
        if self.way_back.is_none() || address::go_back().is_none() {
            address::replace(self.filling.table(), None, lang);
        }
    }

    fn save_csv(&self, lang: Lang) {
        let site = site_url::site();
        let link = |trial: &Trial| {
            let route = LessonRoute { run: Some(trial.link.clone()), ..LessonRoute::start(&trial.lesson) };
            format!("{site}{}", route.hash())
        };
        let file = format!("what-if-{}.csv", self.filling.table().question.listed.id);
        // Excel reads Chinese only after a byte order mark.
        download::save(&file, &format!("\u{feff}{}", self.filling.results.csv(&link, lang)));
    }
}
