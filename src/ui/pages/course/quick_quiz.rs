//! The quick way to a course that has only quizzes.

use super::edited_course::{new_course, new_key};
use super::teach::Props;
use crate::homework::course::TITLE_CHARS_MAX;
use crate::homework::quiz::Quiz;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::lessons::abouts;
use crate::lessons::practice::{IDS, pool_sizes};
use crate::session::About;
use crate::strings::{LabStrings, QuizStrings};
use crate::ui::browser::documents::documents;
use crate::ui::browser::site_url;
use crate::ui::model::my_courses::links::SavedLinks;
use crate::ui::model::teach::View;
use yew::prelude::*;

fn course_of(lessons: &[&str], lang: Lang) -> Syllabus {
    let strings = QuizStrings::of(lang);
    let chosen = abouts().iter().filter(|about| lessons.contains(&about.id));
    let names = Vec::from_iter(chosen.clone().map(|about| about.title.get(lang)));
    let title = fill(strings.title, &[&names.join(LabStrings::of(lang).comma)]);
    let mut syllabus = new_course();
    syllabus.key = Some(new_key());
    syllabus.course.title =
        if title.chars().count() <= TITLE_CHARS_MAX { title } else { strings.quick_title.to_owned() };
    chosen.filter_map(|about| Quiz::new(about.id, pool_sizes(about.id))).for_each(|quiz| syllabus.set_quiz(quiz));
    syllabus
}

/// Saves the course as a draft, and opens it in the editor, which has its link.
#[component]
pub fn QuickQuiz(&Props { lang }: &Props) -> Html {
    let strings = QuizStrings::of(lang);
    let ticked = use_state(Vec::<&'static str>::new);
    let is_refused = use_state(|| false);
    let lesson = |about: &About| {
        let (id, ticked) = (about.id, ticked.clone());
        let checked = ticked.contains(&id);
        let onchange = move |_| {
            ticked.set(ticked.iter().copied().filter(|it| *it != id).chain((!checked).then_some(id)).collect());
        };
        html! { <label class="check"><input type="checkbox" {checked} {onchange} data-quiz={id} /><span>{ about.title.get(lang) }</span></label> }
    };
    let onclick = {
        let (ticked, is_refused) = (ticked.clone(), is_refused.setter());
        move |_| {
            if ticked.is_empty() {
                return is_refused.set(true);
            }
            let query = course_of(&ticked, lang).query();
            SavedLinks::courses(documents()).save_edit(&query, &query);
            site_url::go_to(&View::Editor.address(&query));
        }
    };
    html! {
        <section class="beside__result quick-quiz" aria-labelledby="quick-quiz">
            <h2 id="quick-quiz">{ strings.quick_title }</h2>
            <p>{ strings.quick_intro }</p>
            <div class="quick-quiz__lessons" role="group" aria-label={strings.quick_lessons}>
                { for abouts().iter().filter(|about| IDS.contains(&about.id)).copied().map(lesson) }
            </div>
            <div class="beside__row">
                <button type="button" class="btn btn--primary" {onclick} data-role="make-quiz">{ strings.quick_make }</button>
                if *is_refused && ticked.is_empty() {
                    <strong role="alert">{ strings.quick_none }</strong>
                } else {
                    <p>{ strings.quick_next }</p>
                }
            </div>
        </section>
    }
}
