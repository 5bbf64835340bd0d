//! The slides that cover the stage in a lecture: its question, each story's points, and its end. Part of the tools chunk.

use super::{LessonPage, Words};
use crate::lessons::{abouts, position, question};
use crate::strings::PlayStrings;
use crate::ui::browser::prose::{first_sentence, fragment, prose_text};
use crate::ui::browser::{classroom_url, site_url};
use crate::ui::model::act::Act;
use crate::ui::model::onward::Slide;
use crate::ui::model::story_progress::StoryId;
use yew::prelude::*;

/// Of a lecture with more stories than this, the last slide lists the lessons.
const STORIES_LISTED: usize = 8;

/// A slide, with the button that leads on from it.
pub(super) fn slide(
    kicker: &str,
    title: &str,
    content: Html,
    (label, press): (&'static str, Callback<MouseEvent>),
) -> Html {
    html! {
        <section class="hall__slide" data-role="slide" aria-labelledby="slide-title">
            <p class="hall__kicker">{ kicker }</p>
            <h2 id="slide-title">{ title }</h2>
            { content }
            <button type="button" class="btn" onclick={press}>{ label }</button>
        </section>
    }
}

/// The sentences of a paragraph, as a list.
fn points(html: &'static str) -> Html {
    let mut rest = html.trim().trim_start_matches("<p>");
    let sentences = core::iter::from_fn(|| {
        let sentence = Some(first_sentence(rest)).filter(|it| !it.is_empty())?;
        rest = rest[sentence.len()..].trim_start();
        Some(html! { <li>{ fragment(sentence.into()) }</li> })
    });
    html! { <div class="prose"><ul>{ for sentences }</ul></div> }
}

impl LessonPage {
    pub(super) fn slide(&self) -> Option<Html> {
        let Words::Here(prose) = self.reading.words else { return None };
        let (lang, panes) = (self.lang(), &self.panes);
        let about = self.run.as_ref()?.borrow().about();
        let lesson = about.title.get(lang);
        let onward = (self.prefs.strings().story_continue, self.links.act.reform(|_| Act::Continue));
        let needs_stage = panes.story || panes.inside || panes.tray || self.is_playing();
        match panes.slide {
            Some(Slide::Opening) => {
                prose.get("hook").map(|(_, html)| slide(lesson, question(about, lang), prose_text(html), onward))
            }
            Some(Slide::Closing) => self.closing_slide(),
            None if self.situation().is_at_summary && !needs_stage => {
                let (title, html) = prose.get(&self.card()?)?;
                Some(slide(self.modes.story().map_or(lesson, |story| story.title(lang)), title, points(html), onward))
            }
            None => None,
        }
    }

    fn closing_slide(&self) -> Option<Html> {
        let (stories, lang) = (self.lecture()?.0.stories, self.lang());
        let (strings, common) = (PlayStrings::of(lang), self.prefs.strings());
        let title = |story: &StoryId| match stories.len() > STORIES_LISTED {
            true => Some(abouts()[position(story.lesson)?].title.get(lang)),
            false => Some(story.title(lang)),
        };
        let mut titles = Vec::from_iter(stories.iter().filter_map(title));
        titles.dedup();
        let address = classroom_url::for_others(&site_url::of_lesson(stories.first()?.lesson, lang));
        let content = html! {
            <div class="prose">
                <ul class="hall__topics">{ for titles.into_iter().map(|title| html! { <li>{ title }</li> }) }</ul>
                <p>{ strings.lecture_again }{ " " }<strong translate="no">{ address }</strong></p>
            </div>
        };
        let leave = (common.more().presenter_end, self.links.act.reform(|_| Act::Presenter));
        Some(slide(common.site_name, strings.lecture_over, content, leave))
    }
}
