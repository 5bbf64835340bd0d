//! The tab *Practice*, and the page of a course's quiz. Their code is one chunk, and each lesson's questions are another.

mod keys;
mod page;
mod question;
mod quiz;
mod summary;

use crate::chunk::Missing;
use crate::homework::course::Part;
use crate::homework::quiz::is_quiz;
use crate::i18n::Lang;
use crate::lessons;
use crate::session::Session;
use crate::sim::NodeId;
use crate::ui::browser::chunks::{Chunk, Slot, use_chunks};
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::sheet::Sheet;
use crate::ui::model::command::Command;
use crate::ui::model::practice::picture::Picture;
use crate::ui::model::route::{LessonRoute, READ};
use crate::ui::site::shell::Shell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

static PICTURE_STYLE: &str = include_str!("../../../../static/perspective.css");
static STYLE: &str = include_str!("../../../../static/practice.css");

/// The exports of the chunk `practice`.
pub(in crate::ui) struct PracticeParts {
    tab: fn(Props) -> Html,
    /// Draws a run as one node sees it.
    pub as_node: fn(&Session, NodeId, Lang) -> Html,
}

pub(in crate::ui) static PRACTICE_SLOT: Slot<PracticeParts> = Slot::new();

pub(in crate::ui) static PRACTICE: PracticeParts = PracticeParts {
    tab: |props| html! { <><Sheet css={PICTURE_STYLE} /><Sheet css={STYLE} /><QuestionLoader ..props /></> },
    as_node: |run, node, lang| {
        let Picture { main, history, .. } = Picture::of_node(run, node, lang).unwrap_or_default();
        html! { <><Sheet css={PICTURE_STYLE} />{ markup(main) }{ markup(history) }</> }
    },
};

#[derive(Clone, PartialEq, Properties)]
pub struct Props {
    pub lesson: &'static str,
    pub course: Option<Rc<Part>>,
    pub on: Callback<Command>,
    /// A class gets large questions, and no score.
    #[prop_or_default]
    pub is_presenting: bool,
    /// The address of a quiz or of its answers, which is shown in place of the tab's round.
    #[prop_or_default]
    pub quiz: Option<LessonRoute>,
}

impl Props {
    /// The start of the lesson. A learner who came from a course stays in it.
    fn route(&self) -> LessonRoute {
        LessonRoute { course: self.course.as_ref().map(|it| it.query().to_owned()), ..LessonRoute::start(self.lesson) }
    }

    /// The address of a section of the tab *Reading*.
    fn reading(&self, section: &str) -> String {
        self.route().hash_with(&format!("{READ}={section}"))
    }
}

/// A part of a [`Picture`], whose texts are escaped.
fn markup(html: String) -> Html {
    Html::from_html_unchecked(html.into())
}

/// The whole page, if the address names a quiz as its task.
pub(in crate::ui) fn quiz_page(route: &LessonRoute) -> Option<Html> {
    route.task.as_deref().filter(|task| is_quiz(task))?;
    let lesson = *lessons::practice::IDS.iter().find(|id| **id == route.id)?;
    let course = route.course.as_ref().and_then(|query| Part::of(query, lesson)).map(Rc::new);
    Some(html! {
        <Shell class="quiz-page" course={route.course.clone().map(AttrValue::from)}>
            <Loader {lesson} {course} on={Callback::noop()} quiz={Some(route.clone())} />
        </Shell>
    })
}

/// The tab, once its chunk has loaded.
#[component]
pub fn Loader(props: &Props) -> Html {
    let tab = || Some((PRACTICE_SLOT.get()?.tab)(props.clone()));
    use_chunks(&[Chunk::Practice]).or_else(tab).unwrap_or_default()
}

/// The tab, once the lesson's questions have loaded too.
#[component]
fn QuestionLoader(props: &Props) -> Html {
    let strings = use_prefs().strings();
    let fetched = use_state(|| None);
    let (lesson, set, reset) = (props.lesson, fetched.setter(), fetched.setter());
    use_effect_with(fetched.is_none(), move |is_wanted| {
        if let Some(fetch) = lessons::practice::fetch(lesson).filter(|_| *is_wanted) {
            spawn_local(async move { set.set(Some(fetch.await)) });
        }
    });
    match *fetched {
        None => html! { <p class="page quiet" role="status">{ strings.lab_coming }</p> },
        Some(Ok(practice)) if props.quiz.is_some() => html! { <quiz::QuizPage {practice} tab={props.clone()} /> },
        Some(Ok(practice)) => html! { <page::PracticePage {practice} tab={props.clone()} /> },
        Some(Err(Missing)) => html! {
            <div class="page">
                <p class="notice notice--bad" role="alert">{ strings.lab_missing }</p>
                <button type="button" class="btn" onclick={move |_| reset.set(None)}>{ strings.try_again }</button>
            </div>
        },
    }
}
