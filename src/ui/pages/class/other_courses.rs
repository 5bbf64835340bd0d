//! Suggests another of the teacher's saved courses when hand-ins fit it, and not the course that is being graded.

use super::results::Graded;
use crate::homework::gradebook::Gradebook;
use crate::homework::marks::Marks;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, say};
use crate::ui::browser::chunks;
use crate::ui::browser::documents::documents;
use crate::ui::model::my_courses::document::Kind;
use crate::ui::model::my_courses::{MyCourses, distinct_names};
use yew::prelude::*;

pub struct FittingCourse {
    name: String,
    query: String,
    hand_ins: usize,
}

impl FittingCourse {
    /// The saved course that fits the most of those hand-ins that earn nothing in `marks`. In a tie, a final course
    /// beats a draft, and then the later course wins.
    pub fn find(graded: &Graded, marks: &Marks, class_list: Option<&Gradebook>, lang: Lang) -> Option<Self> {
        let courses = MyCourses::new(documents(), lang).items(Kind::Course);
        let counted = courses.iter().enumerate().filter_map(|(index, course)| {
            let rules = Syllabus::read(&course.text).ok()?.rules(chunks::entry, &[]);
            let marks_in_course = || Marks::of(&graded.pile, &graded.checked, &rules, class_list, lang);
            Some((marks.count_fitting(&graded.checked, &rules, marks_in_course), !course.is_draft, index))
        });
        let (hand_ins, _, index) = counted.max().filter(|(hand_ins, ..)| *hand_ins > 0)?;
        Some(Self {
            name: distinct_names(&courses, lang).swap_remove(index),
            query: courses[index].text.clone(),
            hand_ins,
        })
    }

    pub fn view(&self, on_course: &Callback<String>, lang: Lang) -> Html {
        let (Self { name, hand_ins, .. }, query) = (self, self.query.clone());
        html! {
            <div class="notice notice--bad marks__other" role="alert" data-role="other-course">
                <p>{ say!(
                    lang,
                    "Hand-ins that earn nothing here, but fit your course “{name}”: {hand_ins}.",
                    "有 {hand_ins} 份提交在这里不得分，但符合你的课程“{name}”。"
                ) }</p>
                <button type="button" class="btn" onclick={on_course.reform(move |_| query.clone())}>
                    { say!(lang, "Grade with “{name}”", "用“{name}”批改") }
                </button>
            </div>
        }
    }
}
