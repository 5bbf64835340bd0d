//! The list of the browser's stories, and of those that were deleted.

use super::change::ListChange;
use crate::i18n::{Lang, fill};
use crate::strings::StoryStrings;
use crate::ui::model::my_story::library::{STORIES_MAX, Summary};
use crate::ui::site::my_story::library;
use yew::prelude::*;

pub fn story_list(on: &Callback<ListChange>, lang: Lang) -> Html {
    let strings = StoryStrings::of(lang);
    let library = library();
    let stories = library.stories(lang);
    let deleted = library.deleted(lang);
    let selected = library.selected();
    let press = |change: ListChange| on.reform(move |_: MouseEvent| change.clone());
    let row = |story: &Summary| {
        html! {
            <li key={story.slot}>
                <button type="button" class="btn" aria-current={(Some(story.slot) == selected).then_some("true")}
                    onclick={press(ListChange::Select(story.slot))}>
                    <b>{ &story.name }</b>{ " " }
                    <small>{ fill(strings.moments, &[&story.moments.to_string()]) }</small>
                    if story.is_unsaved { <small class="my-story__unsaved">{ " " }{ strings.unsaved }</small> }
                </button>
            </li>
        }
    };
    let deleted_row = |story: &Summary| {
        html! {
            <li key={story.slot} class="my-story__row">
                <button type="button" class="btn" onclick={press(ListChange::Undo(story.slot))}>{ fill(strings.restore, &[&story.name]) }</button>
                <button type="button" class="btn btn--danger" aria-label={format!("{}: {}", strings.delete_for_good, story.name)}
                    onclick={press(ListChange::DeleteForGood(story.slot))}>{ strings.delete_for_good }</button>
            </li>
        }
    };
    html! {
        <>
            if stories.iter().any(|it| it.is_unsaved) { <p class="notice notice--bad" role="alert">{ strings.not_kept }</p> }
            if !stories.is_empty() {
                <p class="quiet" id="story-count">{ fill(strings.story_count, &[&stories.len().to_string(), &STORIES_MAX.to_string()]) }</p>
                <ul class="my-story__list" aria-labelledby="story-count">{ for stories.iter().map(row) }</ul>
            }
            if !deleted.is_empty() {
                <details class="my-story__deleted">
                    <summary>{ fill(strings.deleted_stories, &[&deleted.len().to_string()]) }</summary>
                    <p class="quiet">{ fill(strings.deleted_note, &[&STORIES_MAX.to_string()]) }</p>
                    <ul>{ for deleted.iter().map(deleted_row) }</ul>
                </details>
            }
        </>
    }
}
