//! Stores the reader's progress through the stories, and shows the *Continue* button that resumes the latest.
//!
//! A [`Standing`] is the reader's state in one story: whether it is finished, and a bookmark at the card where they
//! left. `StoryProgress::onward` chooses which of some stories to continue. A course is identified by its URL query.

use super::map::LAST_COURSE;
use crate::i18n::{Lang, fill};
use crate::lessons::{abouts, position};
use crate::strings::ProgressStrings;
use crate::ui::browser::storage;
use crate::ui::model::route::LessonRoute;
use crate::ui::model::story_progress::{Standing, StoryId, StoryProgress};
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

const KEY: &str = "stories";

fn stored() -> String {
    storage::get(KEY).unwrap_or_default()
}

pub fn progress() -> StoryProgress {
    StoryProgress::read(&stored())
}

/// Saves the reader's position in a story. If the browser refuses, it is kept only until the page closes.
pub fn keep_visit(visit: Standing) {
    storage::set(KEY, &StoryProgress::stored_after(&stored(), visit));
}

/// The address of a story, at its bookmark if it has one.
pub fn address(standing: &Standing, course: Option<&str>) -> String {
    let route = LessonRoute { course: course.map(str::to_owned), ..LessonRoute::start(standing.story.lesson) };
    match &standing.bookmark {
        Some(bookmark) => route.card_hash(standing.story.name(), &bookmark.card),
        None => route.story_hash(standing.story.name()),
    }
}

/// The properties of [`Resume`].
#[derive(PartialEq, Properties)]
pub struct Props {
    pub lang: Lang,
    /// The query of the course whose stories alone count.
    #[prop_or_default]
    pub course: Option<AttrValue>,
    /// Shown instead of *Continue* if there is no story to continue.
    #[prop_or_default]
    pub children: Html,
    /// Called when the progress was cleared or brought back.
    pub on_change: Callback<()>,
    /// The stored progress. It is a property so that a change renders the component again.
    pub progress: StoryProgress,
}

/// *Continue*, how many stories are finished, and the button that clears all that.
#[component]
pub fn Resume(props: &Props) -> Html {
    let (progress, strings) = (&props.progress, ProgressStrings::of(props.lang));
    // The stored text from before it was cleared, for *Undo*.
    let cleared = use_state(|| None::<String>);
    let stories = StoryId::offered(props.course.as_deref());
    let onward = story_to_continue(props, &stories);
    let counts = [progress.finished(stories.iter().copied()), stories.len()].map(|count| count.to_string());
    let is_begun = stories.iter().any(|story| progress.of(*story) != Standing::new(*story));
    let can_undo = cleared.is_some() && !is_begun;
    let clear_or_undo = {
        let (cleared, on_change) = (cleared.clone(), props.on_change.clone());
        move |_: MouseEvent| {
            let before = stored();
            let after = if can_undo { cleared.as_deref().unwrap_or_default() } else { "" };
            storage::set(KEY, after);
            cleared.set((!can_undo).then_some(before));
            on_change.emit(());
        }
    };
    html! {
        <div class="resume" data-role="resume">
            { onward.as_ref().map_or_else(|| props.children.clone(), |(it, course)| link(it, course.as_deref(), props)) }
            <p>
                { onward.as_ref().map(|(it, _)| position_label(it, props.lang)) }
                <span role="status">
                    if can_undo { { strings.cleared } } else if is_begun { { fill(strings.finished, &[&counts[0], &counts[1]]) } }
                </span>
                // It clears the stories of every lesson, so a course does not offer it.
                if (is_begun || can_undo) && props.course.is_none() {
                    { " " }<button type="button" class="btn btn--link" onclick={clear_or_undo}>
                        { if can_undo { strings.undo } else { strings.clear } }
                    </button>
                }
            </p>
        </div>
    }
}

/// The story that *Continue* opens, and the course to open it in. Tasks earn credit only within their course, so a
/// reader who left off in a course returns to it, even from the home page.
fn story_to_continue(props: &Props, offered: &[StoryId]) -> Option<(Standing, Option<String>)> {
    let progress = &props.progress;
    let course_of_latest_story = || {
        let latest = progress.latest().filter(|it| it.is_in_course)?;
        storage::get(LAST_COURSE).filter(|query| StoryId::offered(Some(query)).contains(&latest.story))
    };
    if let Some(course) = props.course.as_deref().map(str::to_owned).or_else(course_of_latest_story)
        && let Some(standing) = progress.onward(&StoryId::offered(Some(&course)))
    {
        return Some((standing, Some(course)));
    }
    // A course's own page never leads out of the course.
    let standing = progress.onward(offered).filter(|_| props.course.is_none())?;
    Some((standing, None))
}

fn link(standing: &Standing, course: Option<&str>, props: &Props) -> Html {
    // The main button of the home page leads to the challenges.
    let (lang, class) = (props.lang, classes!("btn", "btn--large", props.course.is_some().then_some("btn--primary")));
    let title = position(standing.story.lesson).map_or("", |index| abouts()[index].title.get(lang));
    html! {
        <a {class} href={address(standing, course)} data-role="continue">
            { fill(ProgressStrings::of(lang).onward, &[title]) }{ icon(Sign::Onward) }
        </a>
    }
}

/// Says where *Continue* leads, such as "Repairing a log, card 4 of 9".
fn position_label(standing: &Standing, lang: Lang) -> Html {
    let (title, strings) = (standing.story.title(lang), ProgressStrings::of(lang));
    let words = match &standing.bookmark {
        Some(it) => fill(strings.at_card, &[title, &it.number.to_string(), &it.count.to_string()]),
        None => fill(strings.next_story, &[title]),
    };
    html! { <strong>{ words }</strong> }
}
