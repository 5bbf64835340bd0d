//! A lesson's part of a long page, folded to one line or to a tile.

use crate::i18n::Lang;
use crate::lessons;
use crate::session::About;
use crate::strings::LabStrings;
use crate::ui::model::route::LessonRoute;
use crate::ui::site::tile;
use yew::prelude::*;

/// A collapsible section about one lesson.
pub struct Fold {
    /// The lesson.
    pub about: &'static About,
    /// Where the section's link to the lesson leads.
    pub route: LessonRoute,
    /// What is inside, in a few words.
    pub count: String,
    /// Whether it is open until the reader chooses.
    pub is_open: bool,
}

impl Fold {
    /// Renders the section folded to one line. The link is in the body, since the whole summary line is a button.
    pub fn around(self, content: Html, lang: Lang) -> Html {
        self.render("beside__fold", Html::default(), content, lang)
    }

    /// Renders the section folded to a tile, which takes a whole row when it is open.
    pub fn into_tile(self, content: Html, lang: Lang) -> Html {
        let picture = tile::picture(lessons::tile_picture(self.about.id), lang);
        self.render("beside__fold tile", picture, content, lang)
    }

    fn render(self, class: &'static str, picture: Html, content: Html, lang: Lang) -> Html {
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
