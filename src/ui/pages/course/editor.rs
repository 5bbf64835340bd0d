//! The course editor.

use super::course_link::panel;
use super::edited_course::{new_key, use_editing};
use super::lesson_editor::LessonEditor;
use super::teach::{Props, head};
use super::workload::use_workload;
use crate::homework::course::{Course, TITLE_CHARS_MAX};
use crate::homework::syllabus::{INSTRUCTIONS_CHARS_MAX, Syllabus};
use crate::i18n::{Lang, fill};
use crate::lessons;
use crate::strings::{CourseStrings, LabStrings, Strings};
use crate::ui::browser::chunks::{self, Chunk, use_chunks};
use crate::ui::browser::storage::use_other_tabs;
use crate::ui::model::teach::View;
use crate::ui::pages::class::CLASS_SLOT;
use crate::ui::pages::homework::assignments;
use crate::ui::pages::lesson_prose::{every_lesson, use_words};
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

#[component]
pub fn Editor(props: &Props) -> Html {
    let lang = props.lang;
    let lab = LabStrings::of(lang);
    let words = use_words(every_lesson(), false, lang);
    use_other_tabs();
    let editing = use_editing();
    let (syllabus, set) = (&editing.course.syllabus, &editing.edit);
    let chosen = syllabus.course.lessons.iter().filter_map(|it| chunks::known_id(&it.lesson));
    // The lessons that the course had at first stand at the top, and ticking moves none.
    let opened = use_memo((), |()| syllabus.clone());
    let is_opened = |entry: &&lessons::Entry| opened.course.lessons.iter().any(|it| it.lesson == entry.about.id);
    let (first, rest): (Vec<_>, Vec<_>) = chunks::entries().partition(is_opened);
    let is_quiz = opened.rules(chunks::entry, &[]).tasks.len() == opened.quizzes.len() && !opened.quizzes.is_empty();
    let workload = use_workload(chosen.clone().collect());
    let tasks = use_words(chosen.collect(), true, lang);
    let coming = use_chunks(&[Chunk::Class]);
    let package = coming.or_else(|| Some((CLASS_SLOT.get()?.package)(syllabus, lang))).unwrap_or_default();

    let set_course = {
        let syllabus = syllabus.clone();
        set.reform(move |course| {
            let mut changed = syllabus.clone();
            changed.course = course;
            changed
        })
    };
    let lesson = |entry: &'static lessons::Entry| {
        let prose = tasks.of(entry.about.id);
        LessonEditor { entry, syllabus, set, prose, workload: &workload, lang }.view()
    };
    html! {
        <div class="teach__editor">
            <div class="teach__form">
                <a class="btn btn--link" href={View::Courses.address("")}>{ "← " }{ CourseStrings::of(lang).name }</a>
                { head(if is_quiz { CourseStrings::of(lang).edit_quiz } else { lab.teach_course }, Html::default()) }
                if !is_quiz { <p>{ lab.teach_intro }</p> }
                { words.notice() }
                { editing.course.warning(lang) }
                { title_field(lang, &syllabus.course, &set_course) }
                { instructions_field(lang, syllabus, set) }
                <section aria-labelledby="teach-lessons">
                    <h2 id="teach-lessons">{ lab.teach_lessons }</h2>
                    <ul class="beside__list beside__lessons">{ for first.into_iter().chain(rest).map(lesson) }</ul>
                </section>
                { assignments::chooser(syllabus, set, lang) }
                { super::own_stories::chooser(syllabus, set, lang) }
                { languages(lang, &syllabus.course, &set_course) }
                { copying(lang, syllabus, set) }
            </div>
            { panel(&editing, &workload, package, lang) }
        </div>
    }
}

fn title_field(lang: Lang, course: &Course, set: &Callback<Course>) -> Html {
    let (value, lab) = (course.title.clone(), LabStrings::of(lang));
    let left = TITLE_CHARS_MAX.saturating_sub(value.chars().count());
    let left = fill(lab.teach_title_left, &[&TITLE_CHARS_MAX.to_string(), &left.to_string()]);
    let on_input = {
        let course = course.clone();
        set.reform(move |event: InputEvent| {
            let input = event.target_dyn_into::<HtmlInputElement>();
            let title = input.map_or_else(String::new, |input| input.value());
            Course { title: title.chars().take(TITLE_CHARS_MAX).collect(), ..course.clone() }
        })
    };
    html! {
        <label class="field">
            <span>{ lab.teach_title }</span>
            <input maxlength={TITLE_CHARS_MAX.to_string()} {value} oninput={on_input}
                aria-describedby="help-title" data-role="title" />
            <span id="help-title" class="field__help">{ left }</span>
        </label>
    }
}

fn instructions_field(lang: Lang, syllabus: &Syllabus, set: &Callback<Syllabus>) -> Html {
    let (lab, most, before) = (LabStrings::of(lang), INSTRUCTIONS_CHARS_MAX.to_string(), syllabus.clone());
    let left = INSTRUCTIONS_CHARS_MAX.saturating_sub(syllabus.instructions.chars().count()).to_string();
    let typed = set.reform(move |event: InputEvent| {
        let (mut changed, text) = (before.clone(), event.target_unchecked_into::<HtmlTextAreaElement>().value());
        changed.instructions = text.chars().take(INSTRUCTIONS_CHARS_MAX).collect();
        changed
    });
    html! {
        <label class="field beside__instructions">
            <span>{ lab.teach_instructions }</span>
            <textarea rows="3" maxlength={most.clone()} value={syllabus.instructions.clone()} oninput={typed} />
            <span class="field__help">{ lab.teach_instructions_help }{ " " }{ fill(lab.teach_title_left, &[&most, &left]) }</span>
        </label>
    }
}

fn languages(lang: Lang, course: &Course, set: &Callback<Course>) -> Html {
    let lab = LabStrings::of(lang);
    let choices = [
        (None, lab.teach_both),
        (Some(Lang::En), Strings::EN.language_name),
        (Some(Lang::Zh), Strings::ZH.language_name),
    ];
    let choice = |(chosen, words): (Option<Lang>, &'static str)| {
        let tag = chosen.map_or("both", Lang::tag);
        let on_change = {
            let course = course.clone();
            set.reform(move |_: Event| Course { lang: chosen, ..course.clone() })
        };
        html! {
            <label class="check">
                <input type="radio" name="teach-language" value={tag}
                    checked={course.lang == chosen} onchange={on_change} />
                <span lang={chosen.map(Lang::tag)}>{ words }</span>
            </label>
        }
    };
    html! {
        <fieldset>
            <legend>{ lab.teach_languages }</legend>
            { for choices.map(choice) }
        </fieldset>
    }
}

/// What a course can do against copying, and what it cannot.
fn copying(lang: Lang, syllabus: &Syllabus, set: &Callback<Syllabus>) -> Html {
    let check = |role: &'static str, on: bool, words: &'static str, change: fn(&mut Syllabus)| {
        let syllabus = syllabus.clone();
        let toggle = set.reform(move |_: Event| {
            let mut changed = syllabus.clone();
            change(&mut changed);
            changed
        });
        html! {
            <label class="check">
                <input type="checkbox" checked={on} onchange={toggle} data-role={role} /><span>{ words }</span>
            </label>
        }
    };
    let own = lang.pick(
        "Give each student their own seeds, which decide their runs and questions. That stops copied links, but not copied moves.",
        "给每名学生各自的种子，他们的运行和题目由种子决定。这能防止照抄链接，但不能防止照搬操作。",
    );
    html! {
        <fieldset data-role="copying">
            <legend>{ lang.pick("Against copying", "防止抄袭") }</legend>
            { check("own", syllabus.key.is_some(), own, |it| it.key = it.key.is_none().then(new_key)) }
            { check("hide", syllabus.hides_solutions, lang.pick("Hide the solutions in this course.", "在本课程中隐藏解答。"), |it| it.hides_solutions ^= true) }
            <p class="quiet">{ lang.pick(
                "This site keeps no secret. A student can still repeat the moves that a friend, a chatbot or a solution outside the course gives, or ask a friend to use their ID. So keep the stakes low, and ask a few students to explain their own run.",
                "本网站无法保密。学生仍然可以照着同学、聊天机器人或课程之外的解答给出的步骤操作，或请别人用自己的学号代做。因此，这项作业的分值不宜过高，并建议抽几名学生讲解自己的运行。",
            ) }</p>
        </fieldset>
    }
}
