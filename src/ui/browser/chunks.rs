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
use js_sys::{Array, Promise, Reflect};
use std::cell::RefCell;
use std::pin::Pin;
use std::sync::OnceLock;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::{JsFuture, future_to_promise, spawn_local};
use yew::prelude::*;

/// A part of the page that may still have to be fetched.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Chunk {
    /// The code that opens the named lesson.
    Lesson(&'static str),
    /// The named lesson in full, as the lab needs it.
    Whole(&'static str),
    /// The lab.
    Lab,
    /// The pages other than lessons.
    Pages,
    /// The code that handles the reader's input in a lesson.
    Actions,
    /// Menus and dialogs.
    Tools,
    /// The inspector, and the tabs of the story besides the first.
    Panels,
    /// The home page.
    Home,
    /// The codec for run links. Every chunk except lessons, actions and the home page also loads it.
    Links,
    /// Grading homework, and building course packages.
    Class,
    /// The workshop.
    Workshop,
    /// The page *Design a system*.
    Designer,
    /// The tab *Reading*.
    Reading,
    /// The tab *Practice* without its questions, and *See as this node*.
    Practice,
    /// The page *My story*.
    Story,
    /// The pages of the challenges.
    Challenges,
    /// The page of a case of *On call*.
    OnCall,
    /// The search in the lessons' text.
    Topics,
    /// The page *What if*.
    WhatIf,
}

/// What a chunk exports, for code in a lower layer. `wiring` fills it when the chunk has loaded.
pub(in crate::ui) struct Slot<T: 'static>(OnceLock<&'static T>);

impl<T> Slot<T> {
    pub const fn new() -> Self {
        Self(OnceLock::new())
    }

    /// The export, if its chunk has loaded.
    pub fn get(&self) -> Option<&'static T> {
        self.0.get().copied()
    }

    pub fn fill(&self, export: &'static T) {
        self.0.get_or_init(|| export);
    }
}

/// Fetches a chunk that is no lesson's, and fills its slots.
type Loader = fn(Chunk) -> Pin<Box<dyn Future<Output = Result<(), Missing>>>>;

static LOADER: OnceLock<Loader> = OnceLock::new();

/// Only `wiring` knows the chunks' contents, and it stands above this layer.
pub fn set_loader(loader: Loader) {
    LOADER.get_or_init(|| loader);
}

/// The chunks that have been loaded.
#[derive(Default)]
struct Loaded {
    openings: RefCell<Vec<&'static Opening>>,
    entries: RefCell<Vec<&'static Entry>>,
    /// The loaded chunks that are not lessons.
    others: RefCell<Vec<Chunk>>,
}

impl Loaded {
    /// A split page begins with nothing.
    fn at_start() -> Self {
        let loaded = Self::default();
        #[cfg(not(feature = "split"))]
        {
            loaded.openings.replace(lessons::all().iter().map(|entry| entry.opening).collect());
            loaded.entries.replace(lessons::all().iter().collect());
        }
        loaded
    }
}

thread_local! {
    static LOADED: Loaded = Loaded::at_start();
}

/// The code that opens a lesson, if loaded.
pub fn opening(id: &str) -> Option<&'static Opening> {
    let has_id = |opening: &&&Opening| opening.about.id == id;
    LOADED.with(|loaded| loaded.openings.borrow().iter().find(has_id).copied())
}

/// A full lesson, if loaded.
pub fn entry(id: &str) -> Option<&'static Entry> {
    let has_id = |entry: &&&Entry| entry.about.id == id;
    LOADED.with(|loaded| loaded.entries.borrow().iter().find(has_id).copied())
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

/// The ids of all lessons, loaded or not.
pub fn ids() -> impl Iterator<Item = &'static str> {
    lessons::abouts().iter().map(|about| about.id)
}

/// The chunk that opens a lesson's address: a lesson's, or the workshop's.
pub(in crate::ui) fn opener(id: &str) -> Option<Chunk> {
    if id == workshop::ID { Some(Chunk::Workshop) } else { known_id(id).map(Chunk::Lesson) }
}

/// The `'static` copy of a lesson's id; `None` when there is no such lesson.
pub fn known_id(id: &str) -> Option<&'static str> {
    ids().find(|known| *known == id)
}

impl Chunk {
    /// Whether the chunk has been loaded.
    pub fn is_here(self) -> bool {
        match self {
            Self::Links => has_links(),
            Self::Lesson(id) => opening(id).is_some(),
            Self::Whole(id) => entry(id).is_some(),
            _ if !cfg!(feature = "split") => true,
            _ => LOADED.with(|loaded| loaded.others.borrow().contains(&self)),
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
            Self::Lesson(id) => {
                let fetched = lessons::fetch_opening(id).ok_or(Missing)?.await?;
                LOADED.with(|loaded| loaded.openings.borrow_mut().push(fetched));
            }
            Self::Whole(id) => {
                let fetched = lessons::fetch_entry(id).ok_or(Missing)?.await?;
                LOADED.with(|loaded| {
                    loaded.openings.borrow_mut().push(fetched.opening);
                    loaded.entries.borrow_mut().push(fetched);
                });
            }
            _ => {
                LOADER.get().ok_or(Missing)?(self).await?;
                LOADED.with(|loaded| loaded.others.borrow_mut().push(self));
            }
        }
        Ok(())
    }

    /// Prefetches the chunk in the background. A failure is ignored, since the chunk is fetched again when it is
    /// needed.
    pub fn ahead(self) {
        if !self.is_here() && !saves_data() {
            spawn_local(async move {
                let _ = self.fetch().await;
            });
        }
    }

    /// The chunk's loading message and failure message.
    fn status_texts(self, strings: &'static Strings) -> (&'static str, &'static str) {
        match self {
            Self::Lesson(_) | Self::Workshop => (strings.lesson_coming, strings.lesson_missing),
            _ => (strings.lab_coming, strings.lab_missing),
        }
    }
}

/// Fetches several at once.
pub async fn fetch_all(chunks: &[Chunk]) -> Result<(), Missing> {
    let fetch = |chunk: Chunk| {
        future_to_promise(async move {
            let fetched = chunk.fetch().await;
            fetched.map(|()| JsValue::NULL).map_err(|_| JsValue::NULL)
        })
    };
    let all: Array = chunks.iter().map(|chunk| fetch(*chunk)).collect();
    let fetched = JsFuture::from(Promise::all(&all)).await;
    fetched.map(drop).map_err(|_| Missing)
}

/// The properties of [`Coming`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The required chunks.
    pub chunks: Vec<Chunk>,
    /// Called when all the chunks have loaded.
    pub on_here: Callback<()>,
}

/// Why a chunk failed to load.
#[derive(Copy, Clone, PartialEq)]
enum LoadFailure {
    /// The site has been rebuilt since the page was opened, and its old files are gone.
    Replaced,
    /// Anything else.
    Unreachable,
}

/// Whether the site has been redeployed: the host's `index.html` no longer names the script that this page runs.
async fn is_replaced() -> bool {
    let script_name = || {
        let document = web_sys::window()?.document()?;
        let script = document.query_selector("link[rel=modulepreload]").ok()??;
        let address = script.get_attribute("href")?;
        Some(address.rsplit('/').next()?.to_owned())
    };
    match (script_name(), texts::text_of("index.html").await) {
        (Some(script_name), Ok(page)) => page.as_string().is_some_and(|page| !page.contains(&script_name)),
        _ => false,
    }
}

/// The notice shown when only a reload will help. The current moment is saved with the page.
fn reload_notice(strings: &Strings) -> Html {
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
                        Err(Missing) if is_replaced().await => missing.set(Some(LoadFailure::Replaced)),
                        Err(Missing) => missing.set(Some(LoadFailure::Unreachable)),
                    }
                });
            }
        });
    }
    let first = props.chunks.first().copied().unwrap_or(Chunk::Tools);
    let (loading, failure_text) = first.status_texts(strings);
    let retry = match *missing {
        None => return html! { <p class="quiet" role="status">{ loading }</p> },
        Some(LoadFailure::Replaced) => return reload_notice(strings),
        Some(LoadFailure::Unreachable) => {
            let missing = missing.setter();
            move |_: MouseEvent| missing.set(None)
        }
    };
    html! {
        <>
            <p class="notice notice--bad" role="alert">{ failure_text }</p>
            <p>
                <button type="button" class="btn" onclick={retry}>{ strings.try_again }</button>
                if let Chunk::Lesson(_) | Chunk::Workshop = first {
                    <a class="btn btn--quiet" href="#/">{ strings.to_home }</a>
                }
            </p>
        </>
    }
}

/// Returns a placeholder until all these chunks have loaded, then `None`. The component re-renders once they have.
#[hook]
pub fn use_chunks(chunks: &[Chunk]) -> Option<Html> {
    let rerender = use_force_update();
    if chunks.iter().all(|chunk| chunk.is_here()) {
        return None;
    }
    let chunks = chunks.to_vec();
    let on_here = Callback::from(move |()| rerender.force_update());
    Some(html! { <Coming {chunks} {on_here} /> })
}

/// A dismissible overlay shown while a menu or a dialog is loading.
pub fn over(loading: Html, strings: &Strings, on_close: &Callback<()>) -> Html {
    html! {
        <div class="coming">
            { loading }
            <button type="button" class="btn btn--quiet" onclick={on_close.reform(|_: MouseEvent| ())}>
                { strings.dismiss }
            </button>
        </div>
    }
}
