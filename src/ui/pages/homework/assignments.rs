//! The workshop's Python assignments on the homework and course pages. This file uses only their list (`LISTED`), since
//! anything more would bring the interpreter into this chunk.

use super::task_row::{TaskContext, hand_in_buttons};
use crate::homework::Solved;
use crate::homework::syllabus::Syllabus;
use crate::i18n::{Lang, fill};
use crate::strings::{LabStrings, MoreStrings, Strings};
use crate::ui::browser::prose::Prose;
use crate::ui::site::hand_in::Run;
use crate::ui::site::passed;
use crate::ui::site::progress::light;
use workshop::{ID, LISTED, Listed};
use yew::prelude::*;

/// The assignments that were passed, each with its program's link.
pub fn passed() -> Vec<Solved> {
    let solved = |listed: &Listed| Some(Solved { id: listed.id.to_owned(), link: Some(passed::link(listed.id)?) });
    LISTED.iter().filter_map(solved).collect()
}

/// Keeps the link of a passed assignment. False if the browser refuses.
pub fn keep(solved: &Solved) -> bool {
    passed::keep(&solved.id, solved.link.as_deref())
}

/// The assignments that a course sets, or all if there is no course.
pub fn set_by(course: Option<&Syllabus>) -> Vec<&'static Listed> {
    let is_set = |listed: &&Listed| course.is_none_or(|course| course.assignments.iter().any(|id| id == listed.id));
    LISTED.iter().filter(is_set).collect()
}

fn heading(lang: Lang) -> &'static str {
    lang.pick("Assignments in Python", "Python 编程作业")
}

/// Lists the assignments, each with whether it is passed.
fn list(course: Option<&Syllabus>, on_hand_in: &Callback<Vec<Run>>, lang: Lang) -> Html {
    let (solved, query) = (passed(), course.map(Syllabus::query));
    let context =
        TaskContext { lesson: ID, prose: Prose(&[]), solved: &solved, course: query.as_deref(), on_hand_in, lang };
    let course_suffix = query.as_ref().map(|query| format!("&course={query}"));
    let row = |listed: &'static Listed| {
        let solved = solved.iter().find(|solved| solved.id == listed.id);
        let title = AttrValue::from(listed.title.get(lang));
        let href = listed.hash() + course_suffix.as_deref().unwrap_or_default();
        html! {
            <li key={listed.id} class={classes!("task", solved.map(|_| "task--solved"))} data-assignment={listed.id}>
                <h3><a {href}>{ &title }</a>{ light(Strings::of(lang), solved.is_some()) }</h3>
                { solved.map(|solved| hand_in_buttons(&context, solved, &title)) }
            </li>
        }
    };
    html! { <ol class="beside__list">{ for set_by(course).into_iter().map(row) }</ol> }
}

/// The section on assignments of a course's page.
pub fn in_course(course: &Syllabus, on_hand_in: &Callback<Vec<Run>>, lang: Lang) -> Html {
    html! {
        if !set_by(Some(course)).is_empty() {
            <div class="beside__lesson" data-role="assignments">
                <h2>{ heading(lang) }</h2>
                <p>{ lang.pick(
                    "Write the node yourself. Once it passes the check, hand it in here. Your teacher checks it again, perhaps with other seeds.",
                    "自己编写节点。通过检查后在这里提交。老师会重新检查，所用的种子可能不同。",
                ) }</p>
                { list(Some(course), on_hand_in, lang) }
            </div>
        }
    }
}

/// The collapsible section on assignments of the homework page.
pub fn fold(course: Option<&Syllabus>, on_hand_in: &Callback<Vec<Run>>, lang: Lang) -> Html {
    let (shown, solved) = (set_by(course), passed());
    let is_shown = |solved: &&Solved| shown.iter().any(|listed| listed.id == solved.id);
    let (count, all) = (solved.iter().filter(is_shown).count(), shown.len());
    let is_open = course.is_some_and(|it| it.course.lessons.is_empty()) || (1..all).contains(&count);
    let words = MoreStrings::of(lang).tasks_count;
    let words = fill(words, &[&count.to_string(), &all.to_string()]);
    html! {
        if all > 0 {
            <details class="beside__fold" data-role="assignments" open={is_open}>
                <summary><h2>{ heading(lang) }<small class="quiet">{ words }</small></h2></summary>
                <div>{ list(course, on_hand_in, lang) }</div>
            </details>
        }
    }
}

/// The course editor's checkboxes for assignments.
pub fn chooser(syllabus: &Syllabus, set: &Callback<Syllabus>, lang: Lang) -> Html {
    let choice = |listed: &'static Listed| {
        let is_set = |id: &str| syllabus.assignments.iter().any(|set| set == id);
        let ids = LISTED.iter().map(|other| other.id);
        let ids = ids.filter(|id| is_set(id) != (*id == listed.id));
        let mut toggled = syllabus.clone();
        toggled.assignments = ids.map(str::to_owned).collect();
        let (title, open) = (listed.title.get(lang), lang.pick("Open", "打开"));
        html! {
            <div class="beside__choice">
                <label class="check">
                    <input type="checkbox" checked={is_set(listed.id)} data-assignment={listed.id}
                        onchange={set.reform(move |_: Event| toggled.clone())} />
                    <span>{ title }</span>
                </label>
                <a class="btn btn--quiet" href={listed.hash()} aria-label={format!("{open}{}{title}", LabStrings::of(lang).colon)}>{ open }</a>
            </div>
        }
    };
    html! {
        <fieldset data-role="assignments">
            <legend>{ heading(lang) }</legend>
            <p class="quiet">{ lang.pick(
                "Students write the node and hand in its code. Each assignment earns one point if no run fails.",
                "学生编写节点并提交代码。所有运行都没有失败时，每个编程作业得一分。",
            ) }</p>
            { for LISTED.iter().map(choice) }
        </fieldset>
    }
}
