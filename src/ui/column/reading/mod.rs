//! The tab *Reading*: the lesson as one illustrated page. Part of the chunk `panels`.

mod card;
mod contents;
mod figure;
mod page;
mod place;
mod printing;
mod question;
mod sections;
mod stories;

use super::question::question;
use crate::homework::course::Part;
use crate::strings::Strings;
use crate::ui::browser::prose::Prose;
use crate::ui::model::route::LessonRoute;
use yew::prelude::*;

/// The page: every card of every story beside its figure, and then explanations, mistakes and sources.
pub fn more_panel(_: &Strings, lesson: &'static str, prose: Prose, course: Option<&Part>) -> Html {
    html! { <page::Reading source={Source { lesson, prose, course: course.cloned() }} /> }
}

/// A question for each common mistake, with its answer.
pub fn quizzes(strings: &Strings, prose: Prose, open: bool) -> Html {
    let all = prose.under("quiz.").map(|(id, title, html)| {
        html! {
            <div key={*id}>
                <h3>{ *title }</h3>
                { question(strings.more().quiz_answer, html, open) }
            </div>
        }
    });
    html! { <>{ for all }</> }
}

/// What the page is made from.
#[derive(Clone, PartialEq)]
struct Source {
    lesson: &'static str,
    prose: Prose,
    course: Option<Part>,
}

impl Source {
    /// The start of the lesson. A reader who came from a course stays in that course.
    fn route(&self) -> LessonRoute {
        LessonRoute { course: self.course.as_ref().map(|it| it.query().to_owned()), ..LessonRoute::start(self.lesson) }
    }
}
