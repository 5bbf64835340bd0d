//! One page, shown once its chunks have loaded. Of this folder, only this file is in the first load.

use crate::homework::query::{decoded, value};
use crate::i18n::Lang;
use crate::ui::browser::chunks::{self, Chunk, use_chunks};
use crate::ui::model::route::Page;
use yew::prelude::*;

/// The properties of [`PageLoader`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The page to show.
    pub page: Page,
    /// The reader's language.
    pub lang: Lang,
    /// The rest of the URL.
    pub detail: AttrValue,
}

/// The page that is asked for.
#[component]
pub fn PageLoader(props: &Props) -> Html {
    if let Some(placeholder) = use_chunks(&props.chunks()) {
        return placeholder;
    }
    super::PAGES_SLOT.get().map_or_else(Html::default, |pages| (pages.page)(props.page, &props.detail, props.lang))
}

impl Props {
    /// The chunks that the page is drawn from.
    fn chunks(&self) -> Vec<Chunk> {
        let detail = self.detail.split('/').next().unwrap_or_default();
        // The only lesson that the page needs. `Some("")` matches no lesson, and `None` means that it needs several.
        let only_lesson = match self.page {
            // The list of guides needs no lesson's code, and a comparison loads its lessons itself.
            Page::Guide if detail.is_empty() => Some(""),
            Page::Compare | Page::History | Page::About => Some(""),
            Page::Guide | Page::Broken => chunks::known_id(detail),
            Page::Tasks | Page::Teach | Page::Course => None,
        };
        let is_course_page = matches!(self.page, Page::Tasks | Page::Course);
        // A course's parameter `l` lists its lessons, separated by `;`. Each entry has the lesson's id before any `:`.
        let course = decoded(value(&self.detail, "l").unwrap_or_default()).unwrap_or_default();
        let is_in_course = |id| course.split(';').any(|part| part.split(':').next() == Some(id));
        let lessons = chunks::ids().filter(|id| match only_lesson {
            Some(one) => one == *id,
            None => !is_course_page || course.is_empty() || is_in_course(*id),
        });
        let lessons = lessons.map(Chunk::Whole);
        core::iter::once(Chunk::Pages).chain(lessons).collect()
    }
}
