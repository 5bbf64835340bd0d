//! The page's chunks: which have been loaded, and how the others are fetched.
//!
//! Each part that the initial view does not need sits behind a function table ([`Tools`], [`Panels`], [`LabParts`]),
//! and each lesson behind [`Opening`] and [`Entry`]. A component asks for the table, and renders [`Coming`] until it
//! has loaded. An unsplit page has everything from the start.

use super::class::{CLASS, ClassParts};
use super::home::{HOME, Home};
use super::lab::{LabParts, PARTS};
use super::lesson_page::actions::{ACTIONS, Actions};
use super::lesson_page::inside::{INSIDE, Inside};
use super::lesson_page::{TOOLS, Tools};
use super::pages::{PAGES, Pages};
use super::panels::Panels;
use super::settings::use_prefs;
use super::sheet::wear;
use super::texts;
use super::workshop::{WORKSHOP, WorkshopParts};
use crate::chunk::Missing;
use crate::lessons::{self, Entry, Opening};
use crate::session::{fetch_links, has_links};
use crate::strings::Strings;
use js_sys::{Array, Promise, Reflect};
use std::cell::{Cell, RefCell};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use yew::prelude::*;

/// A part of the page that may still have to be fetched.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Chunk {
    /// The code that opens the named lesson, or the workshop.
    Lesson(&'static str),
    /// The named lesson in full, as the lab needs it.
    Whole(&'static str),
    /// The lab.
    Lab,
    /// The pages beside the lessons.
    Pages,
    /// What answers the reader in a lesson.
    Actions,
    /// Menus and dialogs.
    Tools,
    /// The inspector, and the tabs of the story besides the first.
    Panels,
    /// The home page.
    Home,
    /// The codec for run links. Every chunk except lessons, actions and the home page also loads it.
    Links,
}

/// Grading and packing, for teachers. No lesson has this name.
pub(super) const CLASS_CHUNK: Chunk = Chunk::Whole("class");

kit::chunk! {
    lab;
    /// The lab.
    fn fetch_lab() -> &'static LabParts { &PARTS }
}

kit::chunk! {
    pages;
    /// The pages beside the lessons.
    fn fetch_pages() -> &'static Pages { &PAGES }
}

kit::chunk! {
    actions;
    /// What answers the reader in a lesson.
    fn fetch_actions() -> &'static Actions { &ACTIONS }
}

kit::chunk! {
    tools;
    /// Menus and dialogs.
    fn fetch_tools() -> &'static Tools { &TOOLS }
}

kit::chunk! {
    panels;
    /// The inspector, and the tabs of the story besides the first.
    fn fetch_panels() -> &'static Inside { &INSIDE }
}

kit::chunk! {
    home;
    /// The home page.
    fn fetch_home() -> &'static Home { &HOME }
}

kit::chunk! {
    class;
    /// Grading and packing.
    fn fetch_class() -> &'static ClassParts { &CLASS }
}

kit::chunk! {
    workshop;
    /// The workshop.
    fn fetch_workshop() -> &'static WorkshopParts { &WORKSHOP }
}

/// The chunks that have been loaded.
#[derive(Default)]
struct Here {
    openings: RefCell<Vec<&'static Opening>>,
    entries: RefCell<Vec<&'static Entry>>,
    lab: Cell<Option<&'static LabParts>>,
    pages: Cell<Option<&'static Pages>>,
    actions: Cell<Option<&'static Actions>>,
    tools: Cell<Option<&'static Tools>>,
    panels: Cell<Option<&'static Inside>>,
    home: Cell<Option<&'static Home>>,
    class: Cell<Option<&'static ClassParts>>,
    workshop: Cell<Option<&'static WorkshopParts>>,
}

impl Here {
    /// A split page begins with nothing.
    #[cfg(feature = "split")]
    fn at_start() -> Self {
        Self::default()
    }

    #[cfg(not(feature = "split"))]
    fn at_start() -> Self {
        Self {
            openings: RefCell::new(lessons::all().iter().map(|entry| entry.opening).collect()),
            entries: RefCell::new(lessons::all().iter().collect()),
            lab: Cell::new(Some(&PARTS)),
            pages: Cell::new(Some(&PAGES)),
            actions: Cell::new(Some(&ACTIONS)),
            tools: Cell::new(Some(&TOOLS)),
            panels: Cell::new(Some(&INSIDE)),
            home: Cell::new(Some(&HOME)),
            class: Cell::new(Some(&CLASS)),
            workshop: Cell::new(Some(&WORKSHOP)),
        }
    }
}

thread_local! {
    static HERE: Here = Here::at_start();
}

/// The code that opens a lesson, if loaded.
pub fn opening(id: &str) -> Option<&'static Opening> {
    let is_it = |opening: &&&Opening| opening.about.id == id;
    HERE.with(|here| here.openings.borrow().iter().find(is_it).copied())
}

/// A full lesson, if loaded.
pub fn entry(id: &str) -> Option<&'static Entry> {
    let is_it = |entry: &&&Entry| entry.about.id == id;
    HERE.with(|here| here.entries.borrow().iter().find(is_it).copied())
}

/// Every fully loaded lesson, in course order.
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    ids().filter_map(entry)
}

/// The lab, if loaded.
pub fn lab() -> Option<&'static LabParts> {
    HERE.with(|here| here.lab.get())
}

/// The pages other than lessons, if loaded.
pub fn pages() -> Option<&'static Pages> {
    HERE.with(|here| here.pages.get())
}

/// What answers the reader in a lesson, if loaded.
pub(super) fn actions() -> Option<&'static Actions> {
    HERE.with(|here| here.actions.get())
}

/// Whether the reader has asked the browser to use little data (Save-Data). Nothing is fetched ahead then.
pub fn saves_data() -> bool {
    let member = |of: JsValue, name: &str| Reflect::get(&of, &name.into()).ok();
    let navigator = member(js_sys::global().into(), "navigator");
    let connection = navigator.and_then(|navigator| member(navigator, "connection"));
    connection.and_then(|it| member(it, "saveData")?.as_bool()) == Some(true)
}

/// The menus and dialogs, if loaded.
pub fn tools() -> Option<&'static Tools> {
    HERE.with(|here| here.tools.get())
}

/// The inspector and the story tabs, if loaded.
pub fn panels() -> Option<&'static Panels> {
    Some(inside()?.panels)
}

/// The same with the lesson page's side of them.
pub(super) fn inside() -> Option<&'static Inside> {
    HERE.with(|here| here.panels.get())
}

/// The home page, if loaded.
pub fn home() -> Option<&'static Home> {
    HERE.with(|here| here.home.get())
}

/// Grading and packing, if loaded.
pub(super) fn class() -> Option<&'static ClassParts> {
    HERE.with(|here| here.class.get())
}

/// The workshop, if loaded.
pub(super) fn workshop() -> Option<&'static WorkshopParts> {
    HERE.with(|here| here.workshop.get())
}

/// The names of all lessons that there are, here or not.
pub fn ids() -> impl Iterator<Item = &'static str> {
    lessons::abouts().iter().map(|about| about.id)
}

/// The name of the chunk that opens a lesson's address: a lesson's, or the workshop's.
pub(super) fn opener(id: &str) -> Option<&'static str> {
    known_id(id).or((id == workshop::ID).then_some(workshop::ID))
}

/// The name of a lesson as the page keeps it; `None` when there is no such lesson.
pub fn known_id(id: &str) -> Option<&'static str> {
    ids().find(|known| *known == id)
}

impl Chunk {
    /// Whether the chunk has been loaded.
    pub fn is_here(self) -> bool {
        match self {
            Self::Lesson(workshop::ID) => workshop().is_some(),
            Self::Lesson(id) => opening(id).is_some(),
            CLASS_CHUNK => class().is_some(),
            Self::Whole(id) => entry(id).is_some(),
            Self::Lab => lab().is_some(),
            Self::Pages => pages().is_some(),
            Self::Actions => actions().is_some(),
            Self::Tools => tools().is_some(),
            Self::Panels => panels().is_some(),
            Self::Home => home().is_some(),
            Self::Links => has_links(),
        }
    }

    /// Fetches the chunk, unless it is already loaded.
    pub async fn fetch(self) -> Result<(), Missing> {
        if self.is_here() {
            return Ok(());
        }
        if !matches!(self, Self::Lesson(_) | Self::Home | Self::Actions) {
            fetch_links().await?;
        }
        match self {
            Self::Links => {}
            Self::Lesson(workshop::ID) => {
                fetch_links().await?;
                let come = fetch_workshop().await?;
                HERE.with(|here| here.workshop.set(Some(come)));
            }
            Self::Lesson(id) => {
                let come = lessons::fetch_opening(id).ok_or(Missing)?.await?;
                HERE.with(|here| here.openings.borrow_mut().push(come));
            }
            CLASS_CHUNK => {
                let come = fetch_class().await?;
                HERE.with(|here| here.class.set(Some(come)));
            }
            Self::Whole(id) => {
                let come = lessons::fetch_entry(id).ok_or(Missing)?.await?;
                HERE.with(|here| {
                    here.openings.borrow_mut().push(come.opening);
                    here.entries.borrow_mut().push(come);
                });
            }
            Self::Lab => {
                let come = fetch_lab().await?;
                wear(come.style);
                HERE.with(|here| here.lab.set(Some(come)));
            }
            Self::Pages => {
                let come = fetch_pages().await?;
                wear(come.style);
                HERE.with(|here| here.pages.set(Some(come)));
            }
            Self::Actions => {
                let come = fetch_actions().await?;
                HERE.with(|here| here.actions.set(Some(come)));
            }
            Self::Tools => {
                let come = fetch_tools().await?;
                wear(come.style);
                HERE.with(|here| here.tools.set(Some(come)));
            }
            Self::Panels => {
                let come = fetch_panels().await?;
                wear(come.panels.style);
                HERE.with(|here| here.panels.set(Some(come)));
            }
            Self::Home => {
                let come = fetch_home().await?;
                HERE.with(|here| here.home.set(Some(come)));
            }
        }
        Ok(())
    }

    /// Fetches it because it may be needed soon. Whether it came shows when it is needed.
    pub fn ahead(self) {
        if !self.is_here() && !saves_data() {
            spawn_local(async move {
                let _ = self.fetch().await;
            });
        }
    }

    /// The chunk's loading message and failure message.
    fn words(self, strings: &'static Strings) -> (&'static str, &'static str) {
        match self {
            Self::Lesson(_) => (strings.lesson_coming, strings.lesson_missing),
            _ => (strings.lab_coming, strings.lab_missing),
        }
    }
}

/// Fetches several at once.
pub async fn fetch_all(chunks: &[Chunk]) -> Result<(), Missing> {
    let fetch = |chunk: Chunk| {
        future_to_promise(async move {
            let come = chunk.fetch().await;
            come.map(|()| JsValue::NULL).map_err(|_| JsValue::NULL)
        })
    };
    let all: Array = chunks.iter().map(|chunk| fetch(*chunk)).collect();
    let come = JsFuture::from(Promise::all(&all)).await;
    come.map(drop).map_err(|_| Missing)
}

/// The properties of [`Coming`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The required chunks.
    pub chunks: Vec<Chunk>,
    /// Called when all the chunks have loaded.
    pub on_here: Callback<()>,
}

/// Why a chunk did not come.
#[derive(Copy, Clone, PartialEq)]
enum Why {
    /// The site has been rebuilt since the page was opened, and its old files are gone.
    Replaced,
    /// Anything else.
    Unreachable,
}

/// Whether the site's page starts another program than this one.
async fn is_replaced() -> bool {
    let own = || {
        let document = web_sys::window()?.document()?;
        let script = document.query_selector("link[rel=modulepreload]").ok()??;
        let address = script.get_attribute("href")?;
        Some(address.rsplit('/').next()?.to_owned())
    };
    match (own(), texts::text_of("index.html").await) {
        (Some(own), Ok(page)) => page.as_string().is_some_and(|page| !page.contains(&own)),
        _ => false,
    }
}

/// The notice shown when only a reload will help. The current moment is saved with the page.
fn replaced(strings: &Strings) -> Html {
    let reload = |_: MouseEvent| {
        let window = web_sys::window();
        let _ = window.map(|window| window.location().reload());
    };
    html! {
        <>
            <p class="notice" role="alert">{ strings.replaced }</p>
            <p><button type="button" class="btn btn--primary" onclick={reload}>{ strings.reload }</button></p>
        </>
    }
}

/// Fetches chunks, showing a loading message until they arrive. If one fails to load, the reader can retry.
#[component]
pub fn Coming(props: &Props) -> Html {
    let strings = use_prefs().strings();
    let missing = use_state(|| None);
    {
        let missing = missing.clone();
        let (chunks, on_here) = (props.chunks.clone(), props.on_here.clone());
        use_effect_with((props.chunks.clone(), *missing), move |(_, why)| {
            if why.is_none() {
                spawn_local(async move {
                    match fetch_all(&chunks).await {
                        Ok(()) => on_here.emit(()),
                        Err(Missing) if is_replaced().await => missing.set(Some(Why::Replaced)),
                        Err(Missing) => missing.set(Some(Why::Unreachable)),
                    }
                });
            }
        });
    }
    let first = props.chunks.first().copied().unwrap_or(Chunk::Tools);
    let (coming, not_come) = first.words(strings);
    let again = match *missing {
        None => return html! { <p class="quiet" role="status">{ coming }</p> },
        Some(Why::Replaced) => return replaced(strings),
        Some(Why::Unreachable) => {
            let missing = missing.setter();
            move |_: MouseEvent| missing.set(None)
        }
    };
    html! {
        <>
            <p class="notice notice--bad" role="alert">{ not_come }</p>
            <p>
                <button type="button" class="btn" onclick={again}>{ strings.try_again }</button>
                if let Chunk::Lesson(_) = first {
                    <a class="btn btn--quiet" href="#/">{ strings.to_home }</a>
                }
            </p>
        </>
    }
}

/// Returns a placeholder until all these chunks have loaded, then `None`. The component re-renders once they have.
#[hook]
pub fn use_chunks(chunks: &[Chunk]) -> Option<Html> {
    let draw = use_force_update();
    if chunks.iter().all(|chunk| chunk.is_here()) {
        return None;
    }
    let chunks = chunks.to_vec();
    let on_here = Callback::from(move |()| draw.force_update());
    Some(html! { <Coming {chunks} {on_here} /> })
}

/// A dismissible overlay shown while a menu or a dialog is loading.
pub fn over(coming: Html, strings: &Strings, on_close: &Callback<()>) -> Html {
    html! {
        <div class="coming">
            { coming }
            <button type="button" class="btn btn--quiet" onclick={on_close.reform(|_: MouseEvent| ())}>
                { strings.dismiss }
            </button>
        </div>
    }
}
