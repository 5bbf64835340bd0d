//! Keeps a level's undo history and the run that the search found in session storage, so that they survive a reload or
//! a visit to a lesson. The first line of each value is the design that it belongs to.

use crate::lessons::design::scorecard::Choices;
use crate::ui::browser::{enrolment, resume};
use crate::ui::model::design::editor::Editor;

fn key(name: &str, editor: &Editor) -> String {
    format!("netsplit.design.{name}.{}{}", editor.level.name(), enrolment::scope())
}

fn store(name: &str, editor: &Editor, text: &str) {
    // A failed write is ignored, since the design itself is in the URL.
    let _ =
        resume::storage().map(|it| it.set_item(&key(name, editor), &format!("{}\n{text}", editor.choices.words(" "))));
}

/// The stored text, or `None` if it belongs to another design.
fn load(name: &str, editor: &Editor) -> Option<String> {
    let stored = resume::storage()?.get_item(&key(name, editor)).ok()??;
    let (design, text) = stored.split_once('\n')?;
    (design == editor.choices.words(" ")).then(|| text.to_owned())
}

pub fn keep_undo(editor: &Editor) {
    // A design that came with a link must not return as the reader's own.
    let own = editor.undone.iter().filter(|it| Some(**it) != editor.foreign);
    store("undo", editor, &String::from_iter(own.map(|it| it.words(" ") + "\n")));
}

pub fn undo(editor: &Editor) -> Vec<Choices> {
    load("undo", editor).unwrap_or_default().lines().filter_map(|line| Choices::parse(line).ok()).collect()
}

pub fn keep_find(editor: &Editor, link: &str) {
    store("find", editor, link);
}

/// The link of the run that the search found.
pub fn find(editor: &Editor) -> Option<String> {
    load("find", editor)
}
