//! One task in a list: its description, whether it is solved, and the actions for the run that solved it.

use super::briefs::as_scorecard;
use crate::homework::Solved;
use crate::homework::quiz::is_quiz;
use crate::i18n::Lang;
use crate::strings::{LabStrings, MoreStrings, QuizStrings, Strings};
use crate::ui::browser::prose::{Prose, prose_text};
use crate::ui::model::route::LessonRoute;
use crate::ui::model::warm_ups::warm_up_suffix;
use crate::ui::site::hand_in::{Run, kept_runs, solution_hash};
use crate::ui::site::progress::light;
use yew::prelude::*;

/// What the rows of one lesson's tasks share.
#[allow(missing_docs)]
pub struct TaskContext<'a> {
    pub lesson: &'static str,
    pub prose: Prose,
    /// Its solved tasks.
    pub solved: &'a [Solved],
    /// The query of the course that it is taken in.
    pub course: Option<&'a str>,
    /// Opens the hand-in dialog for these runs.
    pub on_hand_in: &'a Callback<Vec<Run>>,
    /// The reader's language.
    pub lang: Lang,
}

/// A task and its status.
pub fn task_row(context: &TaskContext<'_>, id: &str) -> Html {
    let (strings, lab) = (Strings::of(context.lang), LabStrings::of(context.lang));
    let solved = context.solved.iter().find(|solved| solved.id == id);
    let name = format!("task.{id}");
    let title = context.prose.title(&name);
    let text = context.prose.get(&name).filter(|(_, html)| !html.is_empty());
    let route = LessonRoute {
        task: Some(id.to_owned()),
        course: context.course.map(str::to_owned),
        ..LessonRoute::start(context.lesson)
    };
    html! {
        <li key={id} class={classes!("task", solved.map(|_| "task--solved"))} data-id={id.to_owned()}>
            <h3><a href={route.hash()}>{ &title }{ warm_up_suffix(context.lesson, id, context.lang) }</a>{ light(strings, solved.is_some()) }</h3>
            if let Some((_, html)) = text {
                <details>
                    <summary>{ lab.task_asks }</summary>
                    { prose_text(html) }
                </details>
            }
            { solved.map(|solved| hand_in_buttons(context, solved, &title)) }
        </li>
    }
}

/// The buttons for the run of a solved task.
pub fn hand_in_buttons(context: &TaskContext<'_>, solved: &Solved, title: &AttrValue) -> Html {
    let (lab, more) = (LabStrings::of(context.lang), MoreStrings::of(context.lang));
    let runs = kept_runs(context.lesson, core::slice::from_ref(solved), |_| true);
    if runs.is_empty() {
        return html! { <p class="quiet">{ more.no_run }</p> };
    }
    let link = solved.link.as_deref().unwrap_or_default();
    let route = LessonRoute { course: context.course.map(str::to_owned), ..LessonRoute::start(context.lesson) };
    let href = as_scorecard(solution_hash(route, &solved.id, link), link, &solved.id);
    let open = if is_quiz(&solved.id) { QuizStrings::of(context.lang).see_answers } else { lab.open_run };
    let press = context.on_hand_in.reform(move |_: MouseEvent| runs.clone());
    html! {
        <div class="beside__row">
            <button type="button" class="btn" data-role="hand-in" onclick={press}
                aria-label={format!("{} {title}", more.hand_in_open)}>{ more.hand_in_open }</button>
            <a class="btn" {href} aria-label={format!("{open}: {title}")}>{ open }</a>
        </div>
    }
}
