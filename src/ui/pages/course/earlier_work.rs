//! What the editor says about the work that students did for a version that was handed out.

use super::edited_course::Editing;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::strings::CourseStrings;
use crate::ui::browser::chunks;
use crate::ui::browser::documents::documents;
use crate::ui::model::my_courses::revision::Revision;
use crate::ui::model::teach::View;
use crate::ui::widgets::live_region::Live;
use yew::prelude::*;

/// Says so if the edit has a newer version beside it, or lacks tasks that students were set.
pub fn warnings(edited: &Syllabus, lang: Lang) -> Option<Html> {
    let (strings, revision) = (CourseStrings::of(lang), Revision::of(edited, documents())?);
    let dropped = Some(revision.dropped_tasks(chunks::entry)).filter(|count| *count > 0);
    Some(html! {
        <>
            if let Some(query) = revision.successor(documents()) {
                <p class="notice" data-role="successor">
                    <span>{ strings.has_successor }{ " " }<a href={View::Editor.address(&query)}>{ strings.edit_successor }</a></span>
                    <Live text={strings.has_successor} />
                </p>
            }
            if let Some(text) = dropped.map(|count| fill(strings.dropped_tasks, &[&count.to_string()])) {
                <p class="notice" data-role="dropped-tasks">{ &text }<Live text={text.clone()} /></p>
            }
        </>
    })
}

/// The choice whether passes of the version that was handed out count, if the edit would void any.
pub fn earlier_passes(Editing { course, accept_earlier, .. }: &Editing, lang: Lang) -> Option<Html> {
    let strings = CourseStrings::of(lang);
    let checked = Revision::of(&course.syllabus, documents()).filter(Revision::affects_passes)?.accepts_earlier();
    let mut note = (if checked { strings.accepts_earlier_note } else { strings.refuses_earlier_note }).to_owned();
    if course.syllabus.earlier.has_shared_seeds() {
        note.extend([" ", strings.accepts_shared_seeds]);
    }
    Some(html! {
        <div>
            <label class="check">
                <input type="checkbox" {checked} onchange={accept_earlier.reform(move |_| !checked)} data-role="accept-earlier" />
                <span>{ strings.accepts_earlier }</span>
            </label>
            <p class="field__help">{ &note }<Live text={note.clone()} /></p>
        </div>
    })
}
