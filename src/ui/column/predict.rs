//! The card that asks the reader to predict what the run does next. The right answer comes from running a copy of the
//! world ahead.

use crate::i18n::Lang;
use crate::session::{Answer, PredictionView};
use crate::strings::Strings;
use crate::ui::browser::prose::{Prose, QuestionProse, prose_text};
use crate::ui::model::command::Command;
use crate::ui::widgets::icons::{Sign, icon};
use crate::ui::widgets::option_count::option_count;
use yew::prelude::*;

/// The question, its options and, once answered, the actual outcome with an explanation.
pub fn prediction_card(lang: Lang, prediction: &PredictionView, prose: Prose, on: &Callback<Command>) -> Html {
    let strings = Strings::of(lang).actions();
    let onclick = on.reform(|_: MouseEvent| Command::DismissQuestion);
    let button = match prediction.answer {
        None => html! { <button type="button" class="btn btn--quiet" {onclick}>{ strings.predict_skip }</button> },
        Some(_) => {
            html! { <button type="button" class="btn btn--primary predict__go" {onclick}>{ strings.predict_go_on }</button> }
        }
    };
    card(lang, prediction, prose, on, button)
}

/// The same in the place of a story's card, where the story's own button goes on.
pub(super) fn story_question(lang: Lang, prediction: &PredictionView, prose: Prose, on: &Callback<Command>) -> Html {
    card(lang, prediction, prose, on, Html::default())
}

fn card(lang: Lang, prediction: &PredictionView, prose: Prose, on: &Callback<Command>, button: Html) -> Html {
    let strings = Strings::of(lang);
    let id = format!("predict.{}", prediction.id);
    let (title, html) = prose.get(&id).unwrap_or_default();
    let parts = QuestionProse::parse(html);
    let options = prediction.options.iter().enumerate();
    let options = options.map(|(index, text)| {
        let (class, sign) = option_look(index, prediction.answer, parts.is_luck());
        html! {
            <li>
                <button type="button" class={class} disabled={prediction.answer.is_some()}
                    onclick={on.reform(move |_| Command::Answer(index))}>
                    { sign.map(icon) }
                    <span>{ text.get(lang) }</span>
                </button>
            </li>
        }
    });
    html! {
        <section class="predict" tabindex="-1" aria-labelledby="predict-title">
            <p class="predict__kicker">{ strings.actions().predict }</p>
            <h2 id="predict-title">{ title }</h2>
            { prose_text(parts.question) }
            <ul class="predict__options">{ for options }</ul>
            if prediction.answer.is_none() { { option_count(prediction.options.len(), lang) } }
            { outcome(lang, prediction, parts) }
            { button }
        </section>
    }
}

/// The CSS class and the icon of the option at `index`, which mark it right or wrong once there is an answer. A guess is
/// only shown as chosen where the answer depends on chance, or the run gives none.
pub(in crate::ui) fn option_look(index: usize, answer: Option<Answer>, is_luck: bool) -> (&'static str, Option<Sign>) {
    match answer {
        Some(answer) if answer.right == Some(index) => ("btn option option--right", Some(Sign::Holds)),
        Some(answer) if answer.chosen == index && (is_luck || answer.right.is_none()) => {
            ("btn option option--guessed", None)
        }
        Some(answer) if answer.chosen == index => ("btn option option--wrong", Some(Sign::Close)),
        _ => ("btn option", None),
    }
}

fn outcome(lang: Lang, prediction: &PredictionView, parts: QuestionProse) -> Option<Html> {
    let outcome = parts.outcome(prediction, lang)?;
    Some(html! {
        <div class="predict__outcome">
            <p><strong>{ outcome.verdict }</strong>{ " " }{ outcome.result }</p>
            { outcome.feedback.map(prose_text) }
            { prose_text(outcome.reason) }
        </div>
    })
}
