//! A question at a moment of the run. Its options come from the world, and its answer from running
//! that world ahead.

use crate::i18n::{Lang, fill};
use crate::session::{Answer, PredictionView};
use crate::strings::Strings;
use crate::ui::browser::prose::{Prose, QuestionProse, prose_text};
use crate::ui::model::command::Command;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// The question, its options and, once answered, the actual outcome with an explanation.
pub fn prediction_card(lang: Lang, prediction: &PredictionView, prose: Prose, on: &Callback<Command>) -> Html {
    let strings = Strings::of(lang);
    let id = format!("predict.{}", prediction.id);
    let (title, html) = prose.get(&id).unwrap_or_default();
    let parts = QuestionProse::parse(html);
    let options = prediction.options.iter().enumerate();
    let options = options.map(|(index, text)| {
        let (class, sign) = standing(index, prediction.answer);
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
            { outcome(lang, prediction, parts, on) }
        </section>
    }
}

/// How an option looks.
pub fn standing(index: usize, answer: Option<Answer>) -> (&'static str, Option<Sign>) {
    match answer {
        Some(answer) if answer.right == index => ("btn option option--right", Some(Sign::Holds)),
        Some(answer) if answer.chosen == index => ("btn option option--wrong", Some(Sign::Close)),
        _ => ("btn option", None),
    }
}

fn outcome(lang: Lang, prediction: &PredictionView, parts: QuestionProse, on: &Callback<Command>) -> Html {
    let strings = Strings::of(lang);
    let go_on = on.reform(|_: MouseEvent| Command::DismissQuestion);
    let Some(answer) = prediction.answer else {
        return html! {
            <>
                <p class="quiet">{ strings.actions().predict_note }</p>
                <button type="button" class="btn btn--quiet" onclick={go_on}>
                    { strings.actions().predict_skip }
                </button>
            </>
        };
    };
    let right = prediction.options.get(answer.right);
    let right = right.map(|text| text.get(lang)).unwrap_or_default();
    let (word, reply) = match answer.chosen {
        chosen if chosen == answer.right => (strings.actions().predict_right, None),
        chosen if chosen < prediction.options.len() => (strings.actions().predict_wrong, parts.feedback_on(chosen)),
        _ => ("", None),
    };
    html! {
        <div role="status">
            <p><strong>{ word }</strong>{ " " }{ fill(strings.actions().predict_answer, &[right]) }</p>
            { reply.map(prose_text) }
            { prose_text(parts.answer) }
            <button type="button" class="btn btn--primary predict__go" onclick={go_on}>
                { strings.actions().predict_go_on }
            </button>
        </div>
    }
}
