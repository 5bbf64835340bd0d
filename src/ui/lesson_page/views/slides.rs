//! The slides that cover the stage in a lecture: its question, each story's summary, and its end.

use super::View;
use crate::lessons::{abouts, position, question};
use crate::strings::PlayStrings;
use crate::ui::browser::prose::{first_sentence, fragment, prose_text};
use crate::ui::browser::{classroom_url, enrolment, site_url};
use crate::ui::model::command::Command;
use crate::ui::model::onward::Slide;
use crate::ui::model::player::{LessonModel, cards};
use crate::ui::model::story_progress::StoryId;
use yew::prelude::*;

/// If a lecture has more stories than this, its last slide lists their lessons instead.
const STORIES_LISTED_MAX: usize = 8;

/// A slide with a small line of text (`overline`) above its title, and one button, labelled `button`.
pub fn slide(overline: &str, title: &str, content: Html, button: &'static str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <section class="hall__slide" data-role="slide" aria-labelledby="slide-title">
            <p class="hall__kicker">{ overline }</p>
            <h2 id="slide-title">{ title }</h2>
            { content }
            <button type="button" class="btn" {onclick}>{ button }</button>
        </section>
    }
}

pub fn current_slide(view: &View, model: &LessonModel) -> Option<Html> {
    let View { player, lang, .. } = *view;
    let prose = player.prose()?;
    let (overline, title, content) = match model.presenter().slide() {
        Some(Slide::Opening) => {
            let (_, html) = prose.get(cards::INTRODUCTION)?;
            (view.lesson_title(), question(player.run().borrow().about(), lang), prose_text(html))
        }
        Some(Slide::Closing) => return closing_slide(view, &model.presenter().lecture(player)?.0.stories),
        None if cards::has_summary_slide(player) => {
            let (title, html) = prose.get(&cards::section(player)?)?;
            (player.modes().story().map_or(view.lesson_title(), |story| story.title(lang)), title, bullet_points(html))
        }
        None => return None,
    };
    Some(slide(overline, title, content, view.strings.story_continue, view.send(Command::Continue)))
}

/// The sentences of a paragraph, as a list.
fn bullet_points(html: &'static str) -> Html {
    let mut rest = html.trim().trim_start_matches("<p>");
    let sentences = core::iter::from_fn(|| {
        let sentence = Some(first_sentence(rest)).filter(|it| !it.is_empty())?;
        rest = rest[sentence.len()..].trim_start();
        Some(html! { <li>{ fragment(sentence.into()) }</li> })
    });
    html! { <div class="prose"><ul>{ for sentences }</ul></div> }
}

fn closing_slide(view: &View, stories: &[StoryId]) -> Option<Html> {
    let strings = PlayStrings::of(view.lang);
    let lesson_title = |story: &StoryId| Some(abouts()[position(story.lesson)?].title.get(view.lang));
    let title =
        |story| if stories.len() > STORIES_LISTED_MAX { lesson_title(story) } else { Some(story.title(view.lang)) };
    let mut titles = Vec::from_iter(stories.iter().filter_map(title));
    titles.dedup();
    let url = classroom_url::for_others(&site_url::of_lesson(stories.first()?.lesson, view.lang));
    let content = html! {
        <div class="prose">
            <ul class="hall__topics">{ for titles.into_iter().map(|title| html! { <li>{ title }</li> }) }</ul>
            // Outside such a course, a student's runs would lack their seed.
            if enrolment::key().is_some() {
                <p>{ strings.lecture_again_in_course }</p>
            } else {
                <p>{ strings.lecture_again }{ " " }<strong translate="no">{ url }</strong></p>
            }
        </div>
    };
    let leave = view.strings.more().presenter_end;
    Some(slide(view.strings.site_name, strings.lecture_over, content, leave, view.send(Command::TogglePresenter)))
}
