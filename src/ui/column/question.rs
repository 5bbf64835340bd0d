//! Questions that bring their answers: for a class to vote on, or for the reader to explain something first.

use crate::ui::browser::prose::{halves, prose_text};
use yew::prelude::*;

/// A question, with its answer folded below unless `open`. In its HTML a rule parts the two.
pub fn question(words: &'static str, html: &'static str, open: bool) -> Html {
    let (asked, answer) = halves(html);
    html! {
        <>
            { prose_text(asked) }
            <details class="answer" {open}>
                <summary>{ words }</summary>
                { prose_text(answer) }
            </details>
        </>
    }
}
