//! Learning paths: ordered selections of lessons. Choosing one limits the map to its lessons.

use super::lesson_tile;
use crate::i18n::{Lang, fill};
use crate::lessons::{abouts, position};
use crate::strings::HomeStrings;
use crate::ui::model::paths::{PATHS, Path};
use crate::ui::model::story_progress::StoryProgress;
use yew::prelude::*;

/// A button for all lessons, and one for each path. `choose` gets the index in `PATHS`, or `None` for all.
pub fn chooser(chosen: Option<usize>, choose: &Callback<Option<usize>>, lang: Lang) -> Html {
    let strings = HomeStrings::of(lang);
    let button = |index: Option<usize>| {
        html! {
            <button type="button" class="btn" data-role="path" aria-pressed={(index == chosen).to_string()}
                onclick={choose.reform(move |_: MouseEvent| index)}>
                { index.map_or(strings.path_all, |index| PATHS[index].title.get(lang)) }
            </button>
        }
    };
    html! {
        <div class="paths" role="group" aria-labelledby="paths-title">
            <span id="paths-title" class="quiet">{ strings.path_show }</span>
            { button(None) }{ for (0..PATHS.len()).map(Some).map(button) }
        </div>
    }
}

/// The tiles of a path, numbered in its order.
pub fn lessons(path: &'static Path, progress: &StoryProgress, lang: Lang) -> Html {
    let strings = HomeStrings::of(lang);
    let size = [path.lessons.len(), path.minutes()].map(|number| number.to_string());
    let tiles = path.lessons.iter().filter_map(|id| Some(lesson_tile(abouts()[position(id)?], progress, lang)));
    html! {
        <div class="map map--path">
            <p>
                { fill(strings.path_size, &[&size[0], &size[1]]) }{ " " }
                <a href={path.course_hash(lang)}>{ strings.path_course }</a>
            </p>
            <ol>{ for tiles }</ol>
        </div>
    }
}
