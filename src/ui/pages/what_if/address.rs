//! Reads and writes the page's address, which holds the question, the numbers, the rows and the cell that plays.

use crate::homework::query::unstuck;
use crate::i18n::{Lang, Text, text};
use crate::ui::browser::site_url;
use crate::ui::model::route::asked;
use crate::what_if::{Complaint, Place, QUESTIONS, Reading, Table, question};
use wasm_bindgen::JsValue;

/// What an address holds. Without a known question, that is the first.
pub fn read(hash: &str) -> Reading {
    let (path, query) = hash.split_once('?').unwrap_or((hash, ""));
    let id = path.split('/').nth(2).unwrap_or_default();
    match question(unstuck(id)) {
        Some(question) => Table::read(question, query),
        None if id.is_empty() => Table::read(QUESTIONS[0], query),
        None => {
            let wrong = text!("There is no question “{id}”.", "没有“{id}”这个问题。");
            let instead = Text::new(
                "The first is shown, and its title opens the others.",
                "下面是第一个问题，点标题可以选择其他问题。",
            );
            Reading { table: Table::new(QUESTIONS[0]), cell: None, complaints: vec![Complaint { wrong, instead }] }
        }
    }
}

/// The language that the address asks for.
pub fn lang() -> Option<Lang> {
    asked(&site_url::asked(), "lang").and_then(Lang::from_tag)
}

/// An address that asks for a language goes on doing so, or a reload would change the language.
fn with_lang(hash: String, shown: Lang) -> String {
    if lang().is_none() {
        return hash;
    }
    let separator = if hash.contains('?') { '&' } else { '?' };
    format!("{hash}{separator}lang={}", shown.tag())
}

/// Changes the address without a new entry in the history.
pub fn replace(table: &Table, cell: Option<Place>, lang: Lang) {
    site_url::replace(&with_lang(table.hash(cell), lang));
}

/// Adds an entry to the history, so that *Back* closes the cell. `None` if the browser refuses.
pub fn push(table: &Table, cell: Place, lang: Lang) -> Option<()> {
    let history = web_sys::window()?.history().ok()?;
    history.push_state_with_url(&JsValue::NULL, "", Some(&with_lang(table.hash(Some(cell)), lang))).ok()
}

/// Leaves the entry that [`push`] added.
pub fn go_back() -> Option<()> {
    web_sys::window()?.history().ok()?.back().ok()
}
