//! What only a teacher needs: grading a class, making an exam, and packing a course for an LMS. Its readers of archives, workbooks
//! and encodings are large, so it is a chunk of its own.

mod exam;
mod files;
mod filling;
mod given;
mod grading;
mod open;
mod other_courses;
mod package;
mod programs;
mod results;
mod settling;
mod tables;
mod work;

use crate::homework::syllabus::Syllabus;
use crate::homework::text;
use crate::i18n::Lang;
use crate::ui::browser::chunks::Slot;
use crate::ui::lab::worker::{Post, Working};
use yew::prelude::*;

/// The exports of the chunk.
pub struct ClassParts {
    /// The part of the teacher's page that grades. The callback takes the query of another course to grade with.
    pub grading: fn(&Syllabus, &Callback<String>, Lang) -> Html,
    /// The button that saves a course as a package.
    pub package: fn(&Syllabus, Lang) -> Html,
    /// The editor of the exam with this query.
    pub exam: fn(String, Lang) -> Html,
    /// Grades in a thread, given the order and the way to post news.
    pub work: fn(Vec<u8>, Post) -> Working,
    /// [`text::decode`], with the tables of all encodings.
    pub decode: fn(&[u8]) -> text::Decoded<'_>,
}

/// Filled by the chunk `class`.
pub(in crate::ui) static CLASS_SLOT: Slot<ClassParts> = Slot::new();

/// The chunk.
pub static CLASS: ClassParts = ClassParts {
    grading: |syllabus, on_course, lang| html! { <grading::Grading syllabus={syllabus.clone()} {on_course} {lang} /> },
    package: |syllabus, lang| html! { <package::SavePackage syllabus={syllabus.clone()} {lang} /> },
    exam: |query, lang| html! { <exam::ExamEditor {query} {lang} /> },
    decode: text::decode,
    work: |order, post| Box::pin(work::in_thread(order, post)),
};
