//! The answer key at the end of a printed lesson (the tab *Reading*).
//!
//! The style sheet numbers the questions and the answers, so both must come in the same order.

use crate::i18n::Lang;
use crate::strings::ReadingStrings;
use crate::ui::browser::prose::{Prose, QuestionProse, prose_text};
use crate::ui::model::prose::answer_sentence;
use crate::ui::model::reading::Passage;
use yew::prelude::*;

/// The answers to the questions in the stories' `passages`, followed by those to the lesson's quiz.
pub(super) fn answer_key<'a>(passages: impl Iterator<Item = &'a Passage>, prose: Prose, lang: Lang) -> Html {
    let story_answers = passages.filter_map(|passage| match passage {
        // A card may have a prompt, which is an open question without options.
        Passage::Card(card) => entry(prose, &format!("prompt.{}", card.id), None),
        Passage::Question(question) => {
            let prediction = &question.view;
            entry(prose, &format!("predict.{}", prediction.id), answer_sentence(prediction, lang))
        }
    });
    let quiz_answers = prose.under("quiz.").filter_map(|(section_id, ..)| entry(prose, section_id, None));
    html! {
        <section class="reader__answers">
            <h2>{ ReadingStrings::of(lang).answers }</h2>
            <ol>{ for story_answers.chain(quiz_answers) }</ol>
        </section>
    }
}

/// The title and the answer of one question. `None` if the prose has no such section.
fn entry(prose: Prose, section_id: &str, right_option: Option<String>) -> Option<Html> {
    let (title, html) = prose.get(section_id)?;
    let parts = QuestionProse::parse(html);
    Some(html! {
        <li>
            <h3>{ title }</h3>
            { parts.luck_note().map(prose_text) }
            if let Some(sentence) = right_option { <p>{ sentence }</p> }
            { prose_text(parts.answer) }
        </li>
    })
}
