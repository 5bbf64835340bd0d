//! Questions that bring their answers: for a class to vote on, or for the reader to explain something first.

use crate::ui::browser::prose::{QuestionProse, prose_text};
use yew::prelude::*;

/// A question, with its answer folded below unless `open`.
pub fn question(words: &'static str, html: &'static str, open: bool) -> Html {
    let QuestionProse { question, answer, .. } = QuestionProse::parse(html);
    html! {
        <>
            { prose_text(question) }
            <details class="answer" {open}>
                <summary>{ words }</summary>
                { prose_text(answer) }
            </details>
        </>
    }
}
