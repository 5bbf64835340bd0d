//! The location of the site's files, and the page's default content when its URL has no route.
//!
//! The build generates a page for each lesson and language, such as `zh-CN/raft/`, which is readable before the app
//! loads and identifies itself on the document element. Without these pages, as in development, everything is served
//! from one URL.

use crate::i18n::Lang;
use web_sys::{Element, Window};

fn window() -> Option<Window> {
    web_sys::window()
}

fn document() -> Option<Element> {
    window()?.document()?.document_element()
}

fn hash() -> String {
    let hash = window().and_then(|window| window.location().hash().ok());
    hash.unwrap_or_default()
}

/// The folder of the site's files as a whole address. `None` where there is only one page.
pub fn root() -> Option<String> {
    document()?.get_attribute("data-root")
}

/// The requested route: the part after `#`, or else the page's own route.
pub fn asked() -> String {
    let hash = hash();
    match page_route() {
        Some(page_route) if hash.is_empty() => page_route,
        _ => hash,
    }
}

/// Whether the address is that of a pre-rendered page, which the reader sees until the app replaces it.
pub(in crate::ui) fn is_prerendered() -> bool {
    root().is_some() && hash().is_empty()
}

pub(in crate::ui) fn go_to(hash: &str) {
    // This cannot fail, since any text is a valid hash.
    let _ = window().map(|window| window.location().set_hash(hash));
}

/// Changes the address of this entry of the history, and leaves the page as it is.
pub(in crate::ui) fn replace(hash: &str) {
    let try_replace = || {
        let (history, href) = (window()?.history().ok()?, window()?.location().href().ok()?);
        let address = [href.split('#').next()?, hash].concat();
        history.replace_state_with_url(&history.state().ok()?, "", Some(&address)).ok()
    };
    // This fails only if it is called very often.
    try_replace().unwrap_or_default();
}

/// The hash of this page's own route, if the page was generated for one language.
fn page_route() -> Option<String> {
    document()?.get_attribute("data-page")
}

/// The language of this page, if it was made for one and the address asks for nothing else.
pub fn lang() -> Option<Lang> {
    page_route().filter(|_| hash().is_empty())?;
    Lang::from_tag(&document()?.get_attribute("lang")?)
}

/// The site's URL for links, without a hash: its configured public URL, or else its root, or else the current URL.
pub fn site() -> String {
    let current_url = || {
        let href = window()?.location().href().ok()?;
        Some(href.split('#').next()?.to_owned())
    };
    let public = document().and_then(|page| page.get_attribute("data-public"));
    public.or_else(root).or_else(current_url).unwrap_or_default()
}

/// The query of the one course that this copy of the site holds, if it is a package in an LMS.
pub(in crate::ui) fn packed_course() -> Option<String> {
    document()?.get_attribute("data-package")
}

/// The page's whole address, if it is in a frame of another origin's page, and no package.
pub(in crate::ui) fn framed_address() -> Option<String> {
    let window = window()?;
    // Only a page of the same origin may read an address.
    let is_foreign = window.top().ok()??.location().href().is_err();
    window.location().href().ok().filter(|_| is_foreign && packed_course().is_none())
}

/// The URL of a lesson's generated page, without a hash. Link previews show the lesson's picture for it.
pub fn of_lesson(id: &str, lang: Lang) -> String {
    match root() {
        Some(_) => site() + &path(id, lang),
        None => site(),
    }
}

/// Rewrites the URL to that of this page in another language, so that a reload keeps the language.
pub fn turn(lang: Lang) {
    let try_rewrite = || {
        let root = root().filter(|_| hash().is_empty())?;
        let page_route = page_route().unwrap_or_default();
        let id = page_route.strip_prefix("#/lesson/").or(page_route.strip_prefix("#/")).unwrap_or_default();
        let history = window()?.history().ok()?;
        let state = history.state().ok()?;
        let address = root + &path(id, lang);
        // If this fails, a reload just shows the old language.
        history.replace_state_with_url(&state, "", Some(&address)).ok()
    };
    try_rewrite().unwrap_or_default();
}

/// The path of the page of a lesson or a challenge, or of the home page if the name is empty.
fn path(id: &str, lang: Lang) -> String {
    let folder = match lang {
        Lang::En => String::new(),
        Lang::Zh => format!("{}/", lang.tag()),
    };
    let end = if id.is_empty() { "" } else { "/" };
    format!("{folder}{id}{end}")
}
