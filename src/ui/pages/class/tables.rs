//! The tables of marks and of hand-ins. Each draws one page of its rows.
//!
//! A [`Mark`] is one student's row. For each task it has the index of their best hand-in, if any. That index selects
//! the replayed hand-in in `graded.checked`, and its verdict in `marks.findings`, where `counts` means that it earns
//! the point. Besides a lesson's tasks, a task can be a quiz, a Python assignment, or a brief of *Design a system*.

use super::results::Graded;
use crate::homework::briefs::{SetBrief, Wording, is_brief};
use crate::homework::check::Checked;
use crate::homework::marks::{Mark, Marks};
use crate::homework::quiz::is_quiz;
use crate::i18n::{Lang, say};
use crate::session::lesson_of;
use crate::strings::LabStrings;
use crate::ui::browser::{site_url, texts};
use crate::ui::model::route::LessonRoute;
use crate::ui::pages::homework::briefs::{self, as_scorecard};
use crate::ui::pages::homework::quizzes;
use crate::ui::site::hand_in::{run_address, solution_hash};
use crate::ui::widgets::icons::{Sign, icon};
use std::cmp::Reverse;
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

/// The most rows on a page, and the most cells.
const ROWS_MAX: usize = 50;
const CELLS_MAX: usize = 1_000;
/// The columns besides the tasks: name, total and notes.
const FIXED_COLUMNS: usize = 3;

/// A class with its marks.
pub struct MarkedClass {
    pub graded: Rc<Graded>,
    pub marks: Marks,
    pub briefs: Vec<SetBrief>,
    pub lang: Lang,
}

/// Compares by address, which is enough because the value never changes.
impl PartialEq for MarkedClass {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub shown: Rc<MarkedClass>,
}

/// The title of `lesson/task`.
pub fn task_title(task: &str, set: &[SetBrief], lang: Lang) -> AttrValue {
    let (lesson, id) = task.split_once('/').unwrap_or_default();
    if is_quiz(id) {
        return quizzes::title(lesson, lang).into();
    }
    if is_brief(id) {
        let unnamed = SetBrief { task: id.to_owned(), wording: Wording::default() };
        return briefs::title(set.iter().find(|it| it.task == id).unwrap_or(&unnamed), lang).into();
    }
    if let Some(listed) = workshop::LISTED.iter().find(|it| (lesson, id) == (workshop::ID, it.id)) {
        return listed.title.get(lang).into();
    }
    let found = texts::known(lesson, lang).and_then(|prose| prose.get(&format!("task.{id}")));
    found.map_or_else(|| task.to_owned().into(), |(title, _)| title.into())
}

/// What the rows are sorted by.
#[derive(Copy, Clone, PartialEq)]
enum SortBy {
    Name,
    Task(usize),
    Total,
    Notes,
}

#[component]
pub fn MarksTable(props: &Props) -> Html {
    let (shown, lang) = (&*props.shown, props.shown.lang);
    let (marks, order) = (&shown.marks, use_state(|| (SortBy::Name, false)));
    let (sort_by, is_reversed) = *order;
    let mut rows: Vec<&Mark> = marks.marks.iter().collect();
    rows.sort_by_key(|mark| {
        Reverse(match sort_by {
            // The rows are in the order of their names already, and the sort is stable.
            SortBy::Name => 0,
            // Hand-ins that earn the point come first, then other hand-ins, then students without one.
            SortBy::Task(task) => match mark.hand_ins.get(task).copied().flatten() {
                Some(hand_in) if marks.findings[hand_in].counts => 2,
                Some(_) => 1,
                None => 0,
            },
            SortBy::Total => mark.total as usize,
            SortBy::Notes => mark.notes.len(),
        })
    });
    if is_reversed {
        rows.reverse();
    }
    let rows_per_page = (CELLS_MAX / (marks.tasks.len() + FIXED_COLUMNS)).clamp(1, ROWS_MAX);
    let (page, pager) = use_pages(rows.len(), rows_per_page, lang);
    let head = |column: SortBy, words: AttrValue, title: Option<AttrValue>| {
        let order = order.setter();
        // At first, names ascend and all other columns descend.
        let is_ascending = if column == SortBy::Name { !is_reversed } else { is_reversed };
        let direction = if is_ascending { "ascending" } else { "descending" };
        html! {
            <th scope="col" aria-sort={(column == sort_by).then_some(direction)}>
                <button type="button" class="btn btn--quiet" aria-label={title.clone().map(|title| format!("{words}. {title}"))} {title}
                    onclick={move |_| order.set((column, column == sort_by && !is_reversed))}>{ words }</button>
            </th>
        }
    };
    let tasks = marks.tasks.iter().enumerate();
    let tasks = tasks.map(|(index, task)| {
        head(SortBy::Task(index), (index + 1).to_string().into(), Some(task_title(task, &shown.briefs, lang)))
    });
    html! {
        <>
            <div class="marks" tabindex="0" role="group" aria-label={lang.pick("Marks", "成绩")} data-role="marks">
                <table>
                    <thead><tr>
                        { head(SortBy::Name, LabStrings::of(lang).grade_name.into(), None) }
                        { head(SortBy::Total, lang.pick("Total", "总分").into(), None) }
                        { for tasks }
                        { head(SortBy::Notes, lang.pick("Notes", "备注").into(), None) }
                    </tr></thead>
                    <tbody>{ for rows[page].iter().map(|mark| mark_row(shown, mark)) }</tbody>
                </table>
            </div>
            { pager }
        </>
    }
}

/// A note on a task begins with the task's id, which heads its column in a file. The page shows the title instead.
fn with_title(note: &str, shown: &MarkedClass) -> String {
    let (task, rest) = note.split_at(note.find([':', '：']).unwrap_or(0));
    if shown.marks.tasks.iter().any(|it| it == task) {
        format!("{}{rest}", task_title(task, &shown.briefs, shown.lang))
    } else {
        note.to_owned()
    }
}

fn mark_row(shown: &MarkedClass, mark: &Mark) -> Html {
    let cell = |index: &Option<usize>| {
        let Some((index, point)) = index.and_then(|index| Some((index, shown.marks.point(mark, index)?))) else {
            return html! { <td /> };
        };
        html! { <td class={(point == 1).then_some("marks__point")}>{ run_link(&shown.graded.checked[index], point.into(), shown.lang) }</td> }
    };
    html! {
        <tr>
            <th scope="row">{ shown.marks.full_name(mark) }</th>
            <td class="marks__total">if !mark.is_withheld { { mark.total } }</td>
            { for mark.hand_ins.iter().map(cell) }
            <td class="marks__notes">{ for mark.notes.iter().take(ROWS_MAX).map(|note| html! { <p>{ with_title(note, shown) }</p> }) }</td>
        </tr>
    }
}

/// A link to the run of a hand-in, if it has one. It opens beside the results.
fn run_link(hand_in: &Checked, words: Html, lang: Lang) -> Html {
    let (lesson, task) = hand_in.task.as_ref().and_then(|task| task.split_once('/')).unwrap_or_default();
    let address = |link: &String| match hand_in.is_program() {
        true => Some(run_address(workshop::ID, link)),
        false if is_quiz(task) => Some(site_url::site() + &solution_hash(LessonRoute::start(lesson), task, link)),
        false => Some(as_scorecard(run_address(&lesson_of(link).ok()?, link), link, task)),
    };
    match hand_in.link.as_ref().and_then(address) {
        Some(href) => {
            html! { <a {href} target="_blank" rel="noopener" title={LabStrings::of(lang).open_run}>{ words }</a> }
        }
        None => words,
    }
}

#[component]
pub fn HandIns(props: &Props) -> Html {
    let (shown, lang) = (&*props.shown, props.shown.lang);
    let lab = LabStrings::of(lang);
    let (page, pager) = use_pages(shown.graded.checked.len(), ROWS_MAX, lang);
    let row = |index: usize| {
        let hand_in = &shown.graded.checked[index];
        let grade = shown.marks.findings[index].grade(hand_in, lang);
        let [name, task, _, why, steps, faults, _] = grade.cells();
        let (class, sign, word) = match grade.solved {
            true => ("grade grade--good", Sign::Holds, lab.grade_yes),
            false => ("grade", Sign::Pending, lab.grade_no),
        };
        html! {
            <tr {class} data-solved={grade.solved.to_string()}>
                <th scope="row">{ name }</th>
                <td class="marks__task">{ run_link(hand_in, html! { <span title={task.clone()}>{ task_title(&task, &shown.briefs, lang) }</span> }, lang) }</td>
                <td class="grade__light">{ icon(sign) }{ word }</td>
                <td class="marks__notes">{ why }</td>
                <td>{ steps }</td>
                <td>{ faults }</td>
            </tr>
        }
    };
    let heads = [lab.grade_name, lab.grade_task, lab.grade_solved, lab.grade_why, lab.grade_steps, lab.grade_faults];
    html! {
        <>
            <div class="marks" tabindex="0" role="group" aria-label={lab.grade_lines}>
                <table>
                    <thead><tr>{ for heads.map(|head| html! { <th scope="col">{ head }</th> }) }</tr></thead>
                    <tbody>{ for page.map(row) }</tbody>
                </table>
            </div>
            { pager }
        </>
    }
}

/// The rows of the page that is shown, and the buttons that turn it.
#[hook]
fn use_pages(count: usize, size: usize, lang: Lang) -> (Range<usize>, Html) {
    let page = use_state(|| 0_usize);
    let last = count.saturating_sub(1) / size;
    let here = (*page).min(last);
    let rows = here * size..count.min((here + 1) * size);
    let turn = |to: usize, words: &'static str| {
        let page = page.setter();
        html! { <button type="button" class="btn" disabled={to == here} onclick={move |_| page.set(to)}>{ words }</button> }
    };
    let (first, end) = (rows.start + 1, rows.end);
    let pager = html! {
        if last > 0 {
            <div class="beside__row">
                { turn(here.saturating_sub(1), lang.pick("Previous", "上一页")) }
                <span role="status">{ say!(lang, "{first} to {end} of {count}", "第 {first} 至 {end} 行，共 {count} 行") }</span>
                { turn(last.min(here + 1), lang.pick("Next", "下一页")) }
            </div>
        }
    };
    (rows, pager)
}
