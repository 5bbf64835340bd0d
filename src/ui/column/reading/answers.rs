//! The answers to all questions of the page, which come last on paper. The style sheet numbers both in the same order.

use crate::i18n::{Lang, fill};
use crate::strings::{ReadingStrings, Strings};
use crate::ui::browser::prose::{Prose, halves, prose_text};
use crate::ui::model::reading::Passage;
use yew::prelude::*;

pub(super) fn section<'a>(passages: impl Iterator<Item = &'a Passage>, prose: Prose, lang: Lang) -> Html {
    let answer = |section: &str, outcome: Option<String>| {
        let (title, html) = prose.get(section)?;
        Some(
            html! { <li><h3>{ title }</h3>{ outcome.map(|words| html! { <p>{ words }</p> }) }{ prose_text(halves(halves(html).1).0) }</li> },
        )
    };
    let of_stories = passages.filter_map(|passage| match passage {
        Passage::Card(card) => answer(&format!("prompt.{}", card.id), None),
        Passage::Question(question) => {
            let view = &question.view;
            let right = view.answer.and_then(|it| view.options.get(it.right));
            answer(
                &format!("predict.{}", view.id),
                right.map(|it| fill(Strings::of(lang).actions().predict_answer, &[it.get(lang)])),
            )
        }
    });
    let all = of_stories.chain(prose.under("quiz.").filter_map(|(id, ..)| answer(id, None)));
    html! { <section class="reader__answers"><h2>{ ReadingStrings::of(lang).answers }</h2><ol>{ for all }</ol></section> }
}
