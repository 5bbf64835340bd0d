//! The editor's panel, which stays in sight: the course's link, its estimated time, what it means for earlier work, and
//! the other ways to hand it out.

use super::edited_course::Editing;
use super::fields::{TOO_LONG, is_too_long};
use super::lesson_editor::withheld_stories;
use super::my_courses::summary::course_details;
use super::workload::Workload;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::strings::{CourseStrings, LabStrings, Strings};
use crate::ui::browser::documents::documents;
use crate::ui::browser::{chunks, classroom_url, site_url};
use crate::ui::model::my_courses::revision::Revision;
use crate::ui::model::route::Page;
use crate::ui::model::teach::View;
use crate::ui::site::manual::manual_link;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::hand_out::HandOut;
use crate::ui::widgets::live_region::Live;
use yew::prelude::*;

/// Where students open a course.
pub fn course_hash(query: &str) -> String {
    format!("#/{}?{query}", Page::Course.name())
}

/// Says so if the edit has a newer version beside it, or lacks tasks that students were set.
fn warnings(edited: &Syllabus, lang: Lang) -> Option<Html> {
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
fn earlier_passes(Editing { course, accept_earlier, .. }: &Editing, lang: Lang) -> Option<Html> {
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

/// `package` is the button that saves the course for an LMS.
pub fn panel(editing: &Editing, workload: &Workload, package: Html, lang: Lang) -> Html {
    let Editing { course, hand_out, .. } = editing;
    let (syllabus, lab) = (&course.syllabus, LabStrings::of(lang));
    let (site, query) = (site_url::site(), syllabus.query());
    let hash = course_hash(&query);
    let address = classroom_url::for_others(&site) + &hash;
    let has_link = !syllabus.is_empty() && !is_too_long(syllabus);
    let copy = html! { <CopyButton label={lab.teach_copy} text={address.clone()} is_primary=true disabled={!has_link} {lang} /> };
    html! {
        <div class="teach__panel">
            <section class="beside__result teach__link" aria-labelledby="teach-result">
                <h2 id="teach-result">{ lab.teach_result }</h2>
                if has_link {
                    <p class="teach__contents">{ course_details(syllabus, lang) }</p>
                    { workload.summary(syllabus, lang) }
                    { warnings(syllabus, lang) }
                    // Opening the course counts as handing it out, since that page's address is the link.
                    <HandOut class="beside__row" on_taken={hand_out}>{ copy }<a class="btn" href={hash.clone()}>{ lab.teach_open }</a></HandOut>
                } else if syllabus.is_empty() {
                    <p class="quiet">{ lab.teach_none }</p>
                    <div class="beside__row">{ copy }</div>
                } else {
                    <p class="notice notice--bad" role="alert">{ TOO_LONG.get(lang) }</p>
                }
            </section>
            if has_link {
                <div class="beside__list teach__more">
                    { earlier_passes(editing, lang) }
                    <HandOut class="beside__list" on_taken={hand_out}>
                        <textarea readonly=true rows="2" aria-label={lab.teach_result} value={address} data-role="course-link" />
                    </HandOut>
                    { withheld_stories(syllabus, lang) }
                    { course.saved_note(lang) }
                    { classroom_url::note(Strings::of(lang), &format!("{site}{hash}")) }
                    if classroom_url::is_out_of_reach(&site) { <p>{ lab.teach_no_server }</p> }
                    <div class="beside__row">
                        <HandOut class="beside__row" on_taken={hand_out}>{ super::present_link(syllabus, "btn", lang) }</HandOut>
                        <a class="btn" href={View::Grade.address(&query)}>{ CourseStrings::of(lang).grade }</a>
                    </div>
                    <HandOut class="beside__row" on_taken={hand_out}>{ package }</HandOut>
                    <div class="beside__row">
                        { manual_link("grading.html#moodle", lab.manual_moodle, lang) }
                        { manual_link("hosting.html#get-the-files", lab.manual_publishing, lang) }
                    </div>
                </div>
            }
        </div>
    }
}
