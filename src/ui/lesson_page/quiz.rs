//! Questions for a class, one for each common mistake: everyone votes, talks to a neighbour, and votes again before
//! the answer is shown (peer instruction).

use crate::i18n::{Lang, fill};
use crate::lessons::Section;
use crate::strings::Strings;
use crate::ui::browser::prose::{Prose, QuestionProse, prose_text};
use crate::ui::widgets::dialog::Dialog;
use yew::prelude::*;

/// The properties of [`Quiz`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The lesson's prose.
    pub prose: Prose,
    /// The reader's language.
    pub lang: Lang,
    /// Emitted when the dialog is closed.
    pub on_close: Callback<()>,
}

/// The current question's index, and whether its answer is shown.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
struct Place {
    question: usize,
    is_answered: bool,
}

impl Place {
    /// The next state: reveals the answer, or moves to the next question if the answer is already shown.
    fn onward(self, questions: usize) -> Self {
        match self.is_answered {
            false => Self { is_answered: true, ..self },
            true if self.question + 1 < questions => Self::at(self.question + 1),
            true => self,
        }
    }

    /// Back to the question, or to the one before.
    fn back(self) -> Self {
        match self.is_answered {
            true => Self::at(self.question),
            false => Self::at(self.question.saturating_sub(1)),
        }
    }

    fn at(question: usize) -> Self {
        Self { question, is_answered: false }
    }
}

/// A full-screen dialog that shows one question at a time.
#[component]
pub fn Quiz(props: &Props) -> Html {
    let strings = Strings::of(props.lang);
    let more = strings.more();
    let place = use_state(Place::default);
    let questions: Vec<&Section> = props.prose.under("quiz.").collect();
    let Some((_, title, html)) = questions.get(place.question).copied() else {
        return html! {
            <Dialog title={more.quiz_title} on_close={&props.on_close}>
                <p class="quiet" role="status">{ strings.words_coming }</p>
            </Dialog>
        };
    };
    let QuestionProse { question, answer, .. } = QuestionProse::parse(html);
    let count = questions.len();
    let on_key = {
        let (place, close) = (place.clone(), props.on_close.clone());
        move |event: KeyboardEvent| {
            match crate::ui::browser::keyboard::key_name(&event).as_str() {
                "PageDown" | "ArrowRight" => place.set(place.onward(count)),
                "PageUp" | "ArrowLeft" => place.set(place.back()),
                "m" => close.emit(()),
                _ => return,
            }
            event.prevent_default();
        }
    };
    let go_to = |to: Place| {
        let place = place.clone();
        Callback::from(move |_: MouseEvent| place.set(to))
    };
    let number = (place.question + 1).to_string();
    let is_last = place.is_answered && place.question + 1 == count;
    let next_label = match place.is_answered {
        false => more.quiz_answer,
        true => more.quiz_next,
    };
    html! {
        <div class="quiz" onkeydown={on_key} data-question={number.clone()}>
            <Dialog title={*title} on_close={&props.on_close}>
                { prose_text(question) }
                if place.is_answered {
                    <div class="quiz__answer" role="status">{ prose_text(answer) }</div>
                }
                <p class="quiz__turn">
                    <button type="button" class="btn" onclick={go_to(place.back())}
                        disabled={*place == Place::default()}>{ more.quiz_back }</button>
                    <button type="button" class="btn btn--primary" onclick={go_to(place.onward(count))}
                        disabled={is_last}>{ next_label }</button>
                    <span class="quiet">{ fill(more.quiz_count, &[&number, &count.to_string()]) }</span>
                </p>
            </Dialog>
        </div>
    }
}
