//! A lesson's tile on the map: its picture, its question, and the reader's progress in its stories, tasks and practice.

use super::minutes;
use crate::i18n::{Lang, fill};
use crate::lessons;
use crate::session::About;
use crate::strings::HomeStrings;
use crate::ui::model::practice::round::QUESTIONS;
use crate::ui::model::route::LessonRoute;
use crate::ui::model::story_progress::{Standing, StoryId, StoryProgress};
use crate::ui::site::practice_progress::best_score;
use crate::ui::site::progress::solved_before;
use crate::ui::site::story_progress::address;
use crate::ui::site::tile::{Tile, fetch_ahead};
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

pub fn lesson_tile(about: &'static About, progress: &StoryProgress, lang: Lang) -> Html {
    let id = about.id;
    let tile = Tile {
        picture: lessons::tile_picture(id),
        title: about.title.get(lang),
        words: lessons::question(about, lang).into(),
        address: LessonRoute::start(id).hash(),
    };
    let is_latest = progress.latest().is_some_and(|it| it.story.lesson == id);
    let solved = Some(solved_before(id).len()).filter(|count| *count > 0);
    html! {
        <li key={id} class={classes!("tile", is_latest.then_some("tile--latest"))} data-lesson={id}
            title={prerequisites(about, lang)} onpointerenter={fetch_ahead(id)} onfocusin={fetch_ahead(id)}>
            { tile.link(lang) }
            if let Some(count) = solved {
                <p class="tile__foot tile__foot--good">
                    { icon(Sign::Holds) }{ fill(HomeStrings::of(lang).solved_count, &[&count.to_string()]) }
                </p>
            }
            if let Some(score) = best_score(id) {
                <p class={classes!("tile__foot", (score == QUESTIONS).then_some("tile__foot--good"))} data-role="best-round">
                    { fill(HomeStrings::of(lang).best_round, &[&score.to_string(), &QUESTIONS.to_string()]) }
                </p>
            }
            { stories(about, progress, lang) }
        </li>
    }
}

/// A progress mark for each story and a count, which unfold to a link for each story.
fn stories(about: &'static About, progress: &StoryProgress, lang: Lang) -> Html {
    let (strings, all) = (HomeStrings::of(lang), StoryId::of(about.id).map(|story| progress.of(story)));
    let (finished, count) = (progress.finished(StoryId::of(about.id)), all.clone().count());
    let words = match finished {
        0 if count == 1 => strings.stories_one.to_owned(),
        0 => fill(strings.stories_count, &[&count.to_string()]),
        _ if finished == count => strings.stories_finished.to_owned(),
        _ => fill(strings.stories_of, &[&finished.to_string(), &count.to_string()]),
    };
    let link = |standing: Standing| {
        let place = standing.story.place;
        let state = match (&standing.bookmark, standing.is_finished) {
            (Some(it), _) => fill(strings.story_card, &[&it.number.to_string(), &it.count.to_string()]),
            (None, true) => strings.stories_finished.to_owned(),
            (None, false) => minutes(lessons::stories(about.id)[place].minutes.into(), lang),
        };
        html! {
            <a href={address(&standing, None)}>{ lessons::story_title(about, place, lang) }{ " " }<small>{ state }</small></a>
        }
    };
    html! {
        <details class="map__stories">
            <summary>
                <span class="map__marks">{ for all.clone().map(mark) }</span>
                <span class="unseen">{ about.title.get(lang) }{ ": " }</span>{ words }
            </summary>
            { for all.map(link) }
        </details>
    }
}

fn mark(standing: Standing) -> Html {
    let state = match (standing.is_finished, standing.bookmark) {
        (true, _) => Some("finished"),
        (false, bookmark) => bookmark.map(|_| "begun"),
    };
    html! { <i data-mark={state} /> }
}

/// Says which lessons this one builds on, if any.
fn prerequisites(about: &About, lang: Lang) -> Option<String> {
    about.after.first()?;
    let named = lessons::abouts().iter().filter(|other| about.after.contains(&other.id));
    let titles: Vec<&str> = named.map(|other| other.title.get(lang)).collect();
    Some(fill(HomeStrings::of(lang).after, &[&titles.join(lang.pick(", ", "、"))]))
}
