//! The editor's panel, which stays in sight: the course's link, its estimated time, and the other ways to hand it out.

use super::earlier_work::{earlier_passes, warnings};
use super::edited_course::Editing;
use super::fields::{TOO_LONG, is_too_long};
use super::lesson_editor::withheld_stories;
use super::my_courses::summary::course_details;
use super::workload::Workload;
use crate::i18n::Lang;
use crate::strings::{CourseStrings, LabStrings, Strings};
use crate::ui::browser::{classroom_url, site_url};
use crate::ui::model::route::Page;
use crate::ui::model::teach::View;
use crate::ui::site::manual::manual_link;
use crate::ui::widgets::copy_button::CopyButton;
use crate::ui::widgets::hand_out::HandOut;
use yew::prelude::*;

/// Where students open a course.
pub fn course_hash(query: &str) -> String {
    format!("#/{}?{query}", Page::Course.name())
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
                    { warnings(syllabus, lang) }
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
