//! The course in the editor. It is kept in the page's address, and under *My courses*.

use super::fields::is_too_long;
use super::teach::asked_query;
use crate::homework::course::Trouble;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::lessons::design::scorecard::Level;
use crate::quizzes;
use crate::strings::{CourseStrings, LabStrings};
use crate::ui::browser::documents::documents;
use crate::ui::browser::{chunks, site_url};
use crate::ui::model::documents::List;
use crate::ui::model::my_courses::document::read_course;
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::model::my_courses::revision::Revision;
use crate::ui::model::my_courses::{full, next_course};
use crate::ui::model::teach::{NEW_MARK, View, names_course, new_course_address};
use yew::prelude::*;

#[derive(Clone, Default)]
pub struct EditedCourse {
    pub syllabus: Syllabus,
    /// The lessons, tasks and other parts that the course's link names, but this version of the site lacks.
    left_out: Vec<String>,
    /// Why its link could not be read.
    trouble: Option<Trouble>,
}

impl EditedCourse {
    pub fn read(query: &str) -> Self {
        match read_course(query) {
            Ok(mut syllabus) => Self { left_out: remove_unknown(&mut syllabus), syllabus, trouble: None },
            Err(_) if !names_course(query) => Self::default(),
            Err(trouble) => Self { trouble: Some(trouble), ..Self::default() },
        }
    }

    /// Says so if the editor has less than the link that was opened.
    pub fn warning(&self, lang: Lang) -> Option<Html> {
        let lab = LabStrings::of(lang);
        let text = match self.trouble {
            Some(Trouble::Damaged) => lab.course_damaged.to_owned(),
            Some(Trouble::Newer) => lab.course_newer.to_owned(),
            None if self.left_out.is_empty() => return None,
            None => fill(CourseStrings::of(lang).left_out, &[&self.left_out.join(lab.comma)]),
        };
        Some(html! { <p class="notice notice--bad" role="alert" data-role="left-out">{ text }</p> })
    }

    /// Says whether the course is saved as a draft or as final, or why it could not be saved.
    pub fn saved_note(&self, lang: Lang) -> Option<Html> {
        let strings = CourseStrings::of(lang);
        let saved = SavedLinks::courses(documents());
        let query = self.syllabus.query();
        let (class, text) = match saved.all().find(|link| link.query == query) {
            _ if documents().has_unsaved(List::Courses) => ("notice notice--bad", strings.refused.to_owned()),
            Some(link) if link.is_draft => ("quiet", strings.kept_as_draft.to_owned()),
            Some(_) => ("quiet", strings.kept_as_final.to_owned()),
            None if documents().is_full(List::Courses) => ("notice notice--bad", full(lang)),
            None => return None,
        };
        Some(html! { <p {class} data-role="saved">{ text }</p> })
    }
}

/// Removes the parts of a course that this version of the site lacks, and returns their names.
fn remove_unknown(syllabus: &mut Syllabus) -> Vec<String> {
    let lacking = quizzes::lacking(syllabus, chunks::entry);
    syllabus.quizzes.retain(quizzes::is_available);
    let retain_known = |lesson: &str, names: &mut Vec<String>| {
        names.retain(|name| !lacking.contains(&format!("{lesson}/{name}")));
    };
    syllabus.course.lessons.retain_mut(|chosen| {
        let lists = chosen.tasks.iter_mut().chain(&mut chosen.variants);
        lists.for_each(|names| retain_known(&chosen.lesson, names));
        !lacking.contains(&chosen.lesson)
    });
    syllabus.stories.retain_mut(|(lesson, names)| {
        retain_known(lesson, names);
        !names.is_empty() || syllabus.quizzes.iter().any(|quiz| quiz.lesson == *lesson)
    });
    retain_known(workshop::ID, &mut syllabus.assignments);
    let unknown_briefs = syllabus.briefs.extract_if(.., |brief| Level::of_task(&brief.task).is_err());
    lacking
        .into_iter()
        .chain(unknown_briefs.map(|brief| format!("{} {}", brief.wording.title, brief.task).trim().to_owned()))
        .collect()
}

/// A random key, from which the students' own seeds are derived. It need not be secret, only differ between courses.
pub fn new_key() -> String {
    format!("{:012x}", (js_sys::Math::random() * 2e14) as u64)
}

pub fn new_course() -> Syllabus {
    next_course(documents(), new_key())
}

/// The edited course, and what changes it.
pub struct Editing {
    pub course: UseStateHandle<EditedCourse>,
    /// Takes the course after an edit, and saves it as a draft.
    pub edit: Callback<Syllabus>,
    /// Like `edit`, for the choice whether earlier passes count.
    pub accept_earlier: Callback<bool>,
    /// Saves the course as final, since students may get its link.
    pub hand_out: Callback<()>,
}

#[hook]
pub fn use_editing() -> Editing {
    let course = use_state(|| {
        let mut course = EditedCourse::read(&asked_query());
        if asked_query().starts_with(NEW_MARK) && course.trouble.is_none() && course.syllabus.key.is_none() {
            course.syllabus.key = Some(new_key());
            // A reload must not give it other seeds.
            site_url::replace(&new_course_address(&course.syllabus.query()));
        }
        let (links, query) = (SavedLinks::courses(documents()), course.syllabus.query());
        // A course that this browser did not make comes from a link that students may have too.
        let is_new = course.syllabus.is_empty() || asked_query().starts_with(NEW_MARK);
        if !is_new && links.all().all(|link| link.query != query) {
            links.save_final(&query);
        }
        course
    });
    let before = course.clone();
    let save = Callback::from(move |syllabus: Syllabus| {
        if !is_too_long(&syllabus) {
            site_url::replace(&View::Editor.address(&syllabus.query()));
            SavedLinks::courses(documents()).save_edit(&before.syllabus.query(), &syllabus.query());
        }
        before.set(EditedCourse { syllabus, left_out: before.left_out.clone(), trouble: None });
    });
    let (edited, chosen) = (course.clone(), course.clone());
    let edit = save.reform(move |changed| match Revision::of(&edited.syllabus, documents()) {
        Some(revision) => revision.after(changed),
        None => changed,
    });
    let accept_earlier = save.reform(move |accepts| {
        Revision::of(&chosen.syllabus, documents())
            .map_or_else(|| chosen.syllabus.clone(), |it| it.with_choice(accepts))
    });
    let (query, render) = (course.syllabus.query(), use_force_update());
    let hand_out = Callback::from(move |()| {
        SavedLinks::courses(documents()).hand_out(&query);
        render.force_update();
    });
    Editing { course, edit, accept_earlier, hand_out }
}
