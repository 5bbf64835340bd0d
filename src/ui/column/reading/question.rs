//! The questions of the page. Nothing is locked or graded.

use super::figure::Drawing;
use crate::session::Answer;
use crate::strings::ReadingStrings;
use crate::ui::browser::prose::{Prose, QuestionProse, prose_text};
use crate::ui::browser::settings::use_prefs;
use crate::ui::column::predict::option_look;
use crate::ui::model::prose::answer_sentence;
use crate::ui::model::reading::Question;
use crate::ui::widgets::icons::icon;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DisclosureProps {
    pub title: &'static str,
    /// The question, as HTML.
    pub asked: &'static str,
    /// What stands above the question, and below it.
    #[prop_or_default]
    pub figure: Option<Html>,
    #[prop_or_default]
    pub options: Html,
    #[prop_or_default]
    pub is_open: bool,
    /// The answer.
    pub children: Html,
}

/// A question, with its answer folded below.
#[component]
pub fn Disclosure(props: &DisclosureProps) -> Html {
    let strings = use_prefs().strings();
    html! {
        <div class="reader__row reader__question">
            <h3>{ props.title }</h3>
            <div>
                { props.figure.clone() }
                { prose_text(props.asked) }
                { props.options.clone() }
                <details class="answer" open={props.is_open}>
                    <summary>{ strings.more().quiz_answer }</summary>
                    { props.children.clone() }
                </details>
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub struct PredictionProps {
    pub question: Rc<Question>,
    pub prose: Prose,
}

/// A question about what the run does next. Choosing an option unfolds the explanation.
#[component]
pub fn Prediction(PredictionProps { question, prose }: &PredictionProps) -> Html {
    let (prefs, Question { view: question, figure }) = (use_prefs(), &**question);
    let (lang, strings, chosen) = (prefs.lang(), ReadingStrings::of(prefs.lang()), use_state(|| None::<usize>));
    let (title, html) = prose.get(&format!("predict.{}", question.id)).unwrap_or_default();
    let parts = QuestionProse::parse(html);
    let right = question.answer.and_then(|answer| answer.right);
    let answer = chosen.zip(question.answer).map(|(chosen, answer)| Answer { chosen, ..answer });
    let options = question.options.iter().enumerate().map(|(index, text)| {
        let (class, sign) = option_look(index, answer, parts.is_luck());
        let set = chosen.setter();
        html! {
            <li><button type="button" {class} onclick={move |_| set.set(Some(index))}>{ sign.map(icon) }{ text.get(lang) }</button></li>
        }
    });
    let options = html! { <ul class="reader__options">{ for options }</ul> };
    let figure = figure
        .clone()
        .map(|figure| html! { <figure class="reader__figure" data-role="figure"><Drawing {figure} /></figure> });
    let actions = prefs.strings().actions();
    let (hit, miss) =
        if parts.is_luck() { (actions.predict_lucky, actions.predict_unlucky) } else { (strings.right, strings.wrong) };
    let verdict = chosen.zip(right).map(|(chosen, right)| if chosen == right { hit } else { miss });
    html! {
        <Disclosure {title} asked={parts.question} {figure} is_open={chosen.is_some()}
            options={html! { <>{ options }<p class="unseen" role="status">{ verdict }</p></> }}>
            <p><strong>{ verdict }</strong>{ " " }{ answer_sentence(question, lang) }</p>
            if let Some(right) = right {
                { chosen.filter(|chosen| *chosen != right).and_then(|chosen| parts.feedback_on(chosen)).map(prose_text) }
                { prose_text(parts.answer) }
            }
        </Disclosure>
    }
}
