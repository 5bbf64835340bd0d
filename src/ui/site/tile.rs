//! A tile: a small picture of a fault above a link. The home page and the lists of other pages are made of them.

use crate::i18n::Lang;
use crate::ui::browser::chunks::Chunk;
use crate::ui::browser::sheet::Sheet;
use yew::prelude::*;

/// The styles of tiles, for a page that has some.
pub fn sheet() -> Html {
    html! { <Sheet css={include_str!("../../../static/tiles.css")} /> }
}

/// Pictures by their names.
pub type Pictures = &'static [(&'static str, &'static str)];

/// The [`Pictures`] with these names in a folder of `static/pictures`.
macro_rules! pictures {
    ($folder:literal: $($name:literal)*) => {
        &[$(($name, include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/static/pictures/", $folder, "/", $name, ".svg"))),)*]
    };
}
pub(in crate::ui) use pictures;

/// Empty if there is none of that name.
pub fn find_picture(all: Pictures, name: &str) -> &'static str {
    all.iter().find(|(own, _)| *own == name).map_or("", |(_, svg)| svg)
}

/// Renders an SVG picture in one language. The file has one element on each line, so the lines marked with the other
/// `lang` are dropped. The SVG is inlined, so that it takes the theme's colours.
pub fn picture(svg: &str, lang: Lang) -> Html {
    let other = lang.pick("lang=\"zh", "lang=\"en");
    let own: String = svg.lines().filter(|line| !line.contains(other)).collect();
    html! { <span class="tile__picture" aria-hidden="true" translate="no">{ Html::from_html_unchecked(own.into()) }</span> }
}

/// A handler that prefetches a lesson, for when the reader points at its link.
pub fn fetch_ahead<E>(id: &'static str) -> Callback<E> {
    Callback::from(move |_| [Chunk::Lesson(id), Chunk::Actions].into_iter().for_each(Chunk::ahead))
}

/// What a tile shows.
pub struct Tile {
    /// See [`picture`].
    pub picture: &'static str,
    pub title: &'static str,
    pub words: AttrValue,
    pub address: String,
}

impl Tile {
    /// Renders the tile as one link. The caller puts it, and any footer, in a list item of the class `tile`.
    pub fn link(self, lang: Lang) -> Html {
        html! {
            <a class="tile__link" href={self.address}>
                { picture(self.picture, lang) }
                <span class="tile__title">{ self.title }</span>
                <span class="tile__words">{ self.words }</span>
            </a>
        }
    }
}
