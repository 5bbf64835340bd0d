//! The tab *Reading*: the lesson as one illustrated page. It is a separate chunk, so that other tabs load sooner.

mod answers;
mod card;
mod contents;
mod figure;
mod page;
mod place;
mod printing;
mod question;
mod rules;
mod sections;
mod stories;

use super::question::question;
use crate::homework::course::Part;
use crate::strings::Strings;
use crate::ui::browser::chunks::{Chunk, Slot, use_chunks};
use crate::ui::browser::prose::Prose;
use crate::ui::model::route::LessonRoute;
use yew::prelude::*;

pub(in crate::ui) type DrawReading = fn(Source) -> Html;

/// Filled by the chunk `reading`.
pub(in crate::ui) static READING_SLOT: Slot<DrawReading> = Slot::new();

pub(in crate::ui) static READING: DrawReading = |source| html! { <page::Reading {source} /> };

/// The page: every card of every story beside its figure, and then explanations, mistakes and sources. It is scrolled to
/// `story` if one is given.
pub(super) fn at_story(lesson: &'static str, prose: Prose, course: Option<&Part>, story: Option<&'static str>) -> Html {
    html! { <Loader source={Source { lesson, prose, course: course.cloned(), story }} /> }
}

/// The page, once its chunk has loaded.
#[component]
fn Loader(props: &page::Props) -> Html {
    let page = || Some(READING_SLOT.get()?(props.source.clone()));
    use_chunks(&[Chunk::Reading]).or_else(page).unwrap_or_default()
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
pub(in crate::ui) struct Source {
    lesson: &'static str,
    prose: Prose,
    course: Option<Part>,
    /// The story at which it opens, unless the address names a part.
    story: Option<&'static str>,
}

impl Source {
    /// The start of the lesson. A reader who came from a course stays in that course.
    fn route(&self) -> LessonRoute {
        LessonRoute { course: self.course.as_ref().map(|it| it.query().to_owned()), ..LessonRoute::start(self.lesson) }
    }
}
