//! The page's chunks: which have been loaded, and how the others are fetched.
//!
//! Each part that the initial view does not need sits behind a function table in a [`Slot`], and each lesson behind
//! [`Opening`] and [`Entry`]. A component asks for the table, and renders [`Coming`] until it has loaded.
//! An unsplit page has everything from the start.

use super::settings::use_prefs;
use super::texts;
use crate::chunk::Missing;
use crate::lessons::{self, Entry, Opening};
use crate::session::{fetch_links, has_links};
use crate::strings::Strings;
use crate::ui::wiring;
use js_sys::{Array, Promise, Reflect};
use std::cell::RefCell;
use std::sync::OnceLock;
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
pub(in crate::ui) const CLASS_CHUNK: Chunk = Chunk::Whole("class");
/// The workshop, whose address is that of a lesson.
pub(in crate::ui) const WORKSHOP_CHUNK: Chunk = Chunk::Lesson(workshop::ID);

/// The page *Design a system*. No lesson has this name.
pub(in crate::ui) const DESIGNER_CHUNK: Chunk = Chunk::Whole("designer");

/// The tab *Reading*. No lesson has this name.
pub(in crate::ui) const READING_CHUNK: Chunk = Chunk::Whole("reading");

/// The tab *Practice* without its questions, and *See as this node*. No lesson has this name.
pub(in crate::ui) const PRACTICE_CHUNK: Chunk = Chunk::Whole("practice");

/// *My story*. No lesson has this name.
pub(in crate::ui) const STORY_CHUNK: Chunk = Chunk::Whole("story");

/// What a chunk exports, for code in a lower layer. `wiring` fills it when the chunk has loaded.
pub(in crate::ui) struct Slot<T: 'static>(OnceLock<&'static T>);

impl<T> Slot<T> {
    pub const fn new() -> Self {
        Self(OnceLock::new())
    }

    /// The export, if its chunk has loaded.
    pub fn get(&self) -> Option<&'static T> {
        #[cfg(not(feature = "split"))]
        wiring::fill_all();
        self.0.get().copied()
    }

    pub fn fill(&self, export: &'static T) {
        self.0.get_or_init(|| export);
    }
}

/// The chunks that have been loaded.
#[derive(Default)]
struct Here {
    openings: RefCell<Vec<&'static Opening>>,
    entries: RefCell<Vec<&'static Entry>>,
    /// Those that fill slots.
    others: RefCell<Vec<Chunk>>,
}

impl Here {
    /// A split page begins with nothing.
    fn at_start() -> Self {
        let here = Self::default();
        #[cfg(not(feature = "split"))]
        {
            here.openings.replace(lessons::all().iter().map(|entry| entry.opening).collect());
            here.entries.replace(lessons::all().iter().collect());
            here.others.replace(wiring::CHUNKS.into());
        }
        here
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

/// Whether the reader has asked the browser to use little data (Save-Data). Nothing is fetched ahead then.
pub fn saves_data() -> bool {
    let member = |of: JsValue, name: &str| Reflect::get(&of, &name.into()).ok();
    let navigator = member(js_sys::global().into(), "navigator");
    let connection = navigator.and_then(|navigator| member(navigator, "connection"));
    connection.and_then(|it| member(it, "saveData")?.as_bool()) == Some(true)
}

/// The names of all lessons that there are, here or not.
pub fn ids() -> impl Iterator<Item = &'static str> {
    lessons::abouts().iter().map(|about| about.id)
}

/// The name of the chunk that opens a lesson's address: a lesson's, or the workshop's.
pub(in crate::ui) fn opener(id: &str) -> Option<&'static str> {
    known_id(id).or((id == workshop::ID).then_some(workshop::ID))
}

/// The name of a lesson as the page keeps it; `None` when there is no such lesson.
pub fn known_id(id: &str) -> Option<&'static str> {
    ids().find(|known| *known == id)
}

impl Chunk {
    /// [`Chunk`] is released and exhaustive, so later parts of the page go by names, as lessons do.
    fn is_named_page(self) -> bool {
        [CLASS_CHUNK, DESIGNER_CHUNK, PRACTICE_CHUNK, READING_CHUNK, STORY_CHUNK].contains(&self)
    }

    /// Whether the chunk has been loaded.
    pub fn is_here(self) -> bool {
        match self {
            Self::Links => has_links(),
            Self::Lesson(id) if self != WORKSHOP_CHUNK => opening(id).is_some(),
            Self::Whole(id) if !self.is_named_page() => entry(id).is_some(),
            _ => HERE.with(|here| here.others.borrow().contains(&self)),
        }
    }

    /// Fetches the chunk, unless it is already loaded.
    pub async fn fetch(self) -> Result<(), Missing> {
        if self.is_here() {
            return Ok(());
        }
        if self == WORKSHOP_CHUNK || !matches!(self, Self::Lesson(_) | Self::Home | Self::Actions) {
            fetch_links().await?;
        }
        match self {
            Self::Links => {}
            Self::Lesson(id) if self != WORKSHOP_CHUNK => {
                let come = lessons::fetch_opening(id).ok_or(Missing)?.await?;
                HERE.with(|here| here.openings.borrow_mut().push(come));
            }
            Self::Whole(id) if !self.is_named_page() => {
                let come = lessons::fetch_entry(id).ok_or(Missing)?.await?;
                HERE.with(|here| {
                    here.openings.borrow_mut().push(come.opening);
                    here.entries.borrow_mut().push(come);
                });
            }
            _ => {
                wiring::load(self).await?;
                HERE.with(|here| here.others.borrow_mut().push(self));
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
    match (own(), texts::current_text_of("index.html").await) {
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
