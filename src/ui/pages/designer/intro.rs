//! What a level asks, or what a client wants.

use super::address::wording_of;
use super::words;
use crate::i18n::Lang;
use crate::ui::model::design::editor::Editor;
use crate::ui::model::route::DESIGN;
use crate::ui::site::progress::{course_offer, frame_warning};
use yew::prelude::*;

pub fn intro(editor: &Editor, lang: Lang) -> Html {
    let (title, story) = words::level(editor.level, lang);
    let teachers = wording_of(editor.level);
    let or = |own: String, usual: &str| if own.is_empty() { usual.to_owned() } else { own };
    html! {
        <header class="designer__intro">
            <p class="designer__level">{ words::level_name(editor.level, lang) }</p>
            <h1 tabindex="-1">{ or(teachers.title, title) }</h1>
            { frame_warning("notice", lang) }
            { editor.level.task().and_then(|task| course_offer(DESIGN, &task, lang)) }
            if let Some(brief) = editor.level.brief() {
                // Once the work has begun, the scorecard and the drawing need the room.
                <details key={editor.level.name()} class="designer__brief" open={!editor.can_undo()}>
                    <summary>{ lang.pick("What the client needs", "客户的要求") }</summary>
                    <p data-role="story">{ or(teachers.story, story) }</p>
                    <p class="designer__targets" data-role="targets">
                        { brief.targets.words(lang).replace(" %", "\u{a0}%").replace(" ms", "\u{a0}ms") }
                        <small>{ lang.pick(" The prices and targets are invented.", "价格和目标都是虚构的。") }</small>
                    </p>
                </details>
            } else {
                <p class="designer__story">{ story }</p>
            }
        </header>
    }
}
