//! What the page keeps in its browser tab, so that a reload or a visit to a lesson does not lose it.

use crate::lessons::design::scorecard::Choices;
use crate::ui::browser::{enrolment, resume};
use crate::ui::model::design::editor::Editor;

fn key(what: &str, editor: &Editor) -> String {
    format!("netsplit.design.{what}.{}{}", editor.level.name(), enrolment::scope())
}

fn keep(what: &str, editor: &Editor, text: &str) {
    // Where nothing is kept, the address still has the design.
    let _ =
        resume::storage().map(|it| it.set_item(&key(what, editor), &format!("{}\n{text}", editor.choices.words(" "))));
}

/// `None` if it was kept for another design.
fn kept(what: &str, editor: &Editor) -> Option<String> {
    let kept = resume::storage()?.get_item(&key(what, editor)).ok()??;
    let (design, text) = kept.split_once('\n')?;
    (design == editor.choices.words(" ")).then(|| text.to_owned())
}

pub fn keep_undo(editor: &Editor) {
    // A design that came with a link must not return as the reader's own.
    let own = editor.undone.iter().filter(|it| Some(**it) != editor.foreign);
    keep("undo", editor, &String::from_iter(own.map(|it| it.words(" ") + "\n")));
}

pub fn undo(editor: &Editor) -> Vec<Choices> {
    kept("undo", editor).unwrap_or_default().lines().filter_map(|line| Choices::parse(line).ok()).collect()
}

pub fn keep_find(editor: &Editor, link: &str) {
    keep("find", editor, link);
}

/// The link of the run that the search found.
pub fn find(editor: &Editor) -> Option<String> {
    kept("find", editor)
}
