//! A lesson's part of a long page, folded to one line or to a tile.

use crate::i18n::Lang;
use crate::lessons;
use crate::session::About;
use crate::strings::LabStrings;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::tile;
use yew::prelude::*;

/// What a fold says of its lesson.
pub struct Fold {
    /// The lesson.
    pub about: &'static About,
    /// The way into it.
    pub route: LessonRoute,
    /// What is inside, in a few words.
    pub count: String,
    /// Whether it is open until the reader chooses.
    pub is_open: bool,
}

impl Fold {
    /// The fold around its content. The link is inside, since the whole line is a button.
    pub fn around(self, content: Html, lang: Lang) -> Html {
        self.with("beside__fold", Html::default(), content, lang)
    }

    /// The same as a tile, which takes a whole row when it is open.
    pub fn into_tile(self, content: Html, lang: Lang) -> Html {
        let picture = tile::picture(lessons::tile_picture(self.about.id), lang);
        self.with("beside__fold tile", picture, content, lang)
    }

    fn with(self, class: &'static str, picture: Html, content: Html, lang: Lang) -> Html {
        let (id, title) = (self.about.id, self.about.title.get(lang));
        let open = LabStrings::of(lang).course_open;
        html! {
            <details key={id} {class} data-lesson={id} open={self.is_open}>
                <summary>{ picture }<h2>{ title }<small class="quiet">{ self.count }</small></h2></summary>
                <div>
                    { content }
                    <a class="btn" href={self.route.hash()} aria-label={format!("{open}: {title}")}>{ open }</a>
                </div>
            </details>
        }
    }
}
