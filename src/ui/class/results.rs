//! The marks of a class: where it got stuck, a row for each student, and the files to take away.

use super::files::{self, chooser, save};
use super::tables::{HandIns, MarksTable, Shown, task_title};
use crate::homework::check::Checked;
use crate::homework::code::{conditions, losses};
use crate::homework::gradebook::Gradebook;
use crate::homework::intake::Pile;
use crate::homework::marks::Marks;
use crate::homework::syllabus::Syllabus;
use crate::homework::{COLUMNS, csv};
use crate::i18n::{Lang, fill, say};
use crate::strings::LabStrings;
use crate::ui::chunks;
use std::ops::Range;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::{File, HtmlSelectElement};
use yew::prelude::*;

/// What was handed in, replayed.
pub struct Graded {
    pub pile: Pile,
    pub checked: Vec<Checked>,
    /// Those on which its programs were checked.
    pub seeds: Range<u64>,
}

/// It never changes, so the same place is the same class.
impl PartialEq for Graded {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    pub graded: Rc<Graded>,
    pub syllabus: Syllabus,
    pub lang: Lang,
}

/// The gradebook that was chosen with its name, or why it is none.
type Book = Option<Result<Rc<(String, Gradebook)>, String>>;

#[component]
pub fn Results(props: &Props) -> Html {
    let (lang, lab) = (props.lang, LabStrings::of(props.lang));
    let counts_sites = use_state(|| false);
    let book = use_state(|| Book::None);
    let mut rules = props.syllabus.rules(chunks::entry, &props.graded.checked);
    rules.counts_sites = *counts_sites;
    let taken = book.as_ref().and_then(|book| book.clone().ok());
    let shown = use_memo(
        (props.graded.clone(), rules, taken, lang),
        |(graded, rules, book, lang)| {
            let book = book.as_ref().map(|book| &book.1);
            let marks = Marks::of(&graded.pile.students, &graded.checked, rules, book, *lang);
            Shown {
                graded: graded.clone(),
                marks,
                lang: *lang,
            }
        },
    );
    let marks = &shown.marks;
    let solved = marks.findings.iter().filter(|it| it.is_solved).count();
    let counts =
        [marks.findings.len(), marks.findings.len(), solved].map(|count| count.to_string());
    let toggle = {
        let counts_sites = counts_sites.clone();
        move |_: Event| counts_sites.set(!*counts_sites)
    };
    let saving = |file: &'static str, text: fn(&Shown) -> String| {
        let shown = shown.clone();
        move |_: MouseEvent| save(file, text(&shown).as_bytes()).unwrap_or_default()
    };
    html! {
        <>
            <p role="status" data-role="graded">{ fill(lab.grade_done, &counts.each_ref().map(|count| &**count)) }</p>
            { programs(&props.graded, lang) }
            if let Some(copies) = marks.copies(lang) {
                <p class="notice" data-role="copies">{ copies }</p>
                <label class="check">
                    <input type="checkbox" checked={*counts_sites} onchange={toggle} data-role="count-site" />
                    <span>{ lang.pick("The site's own runs earn points", "网站自带的运行也计分") }</span>
                </label>
            }
            { bars(marks, lang) }
            <MarksTable shown={shown.clone()} />
            <div class="beside__row">
                <button type="button" class="btn btn--primary" data-role="save-marks"
                    onclick={saving("marks.csv", |shown| shown.marks.csv())}>{ lang.pick("Download the marks", "下载成绩") }</button>
                { chooser(lang.pick("Fill a gradebook…", "填入成绩册……"), "gradebook", &choosing(book.setter(), lang)) }
            </div>
            { match &*book {
                None => html! { <p class="quiet">{ lang.pick(
                    "A gradebook is Moodle's grading worksheet or Canvas's export, as CSV.",
                    "成绩册指 Moodle 的评分工作表或 Canvas 导出的成绩册（CSV 格式）。",
                ) }</p> },
                Some(Err(why)) => html! { <p class="notice notice--bad" role="alert">{ why }</p> },
                Some(Ok(book)) => html! { <Filling key={&*book.0} book={book.clone()} shown={shown.clone()} /> },
            } }
            <details>
                <summary>{ lang.pick("Every hand-in", "每一份提交") }</summary>
                <HandIns shown={shown.clone()} />
                <button type="button" class="btn" data-role="save-grades" onclick={saving("grades.csv", grades)}>{ lang.pick("Download as CSV", "下载为 CSV") }</button>
            </details>
        </>
    }
}

/// The programs that were not checked, and what the verdicts on the others depend on.
fn programs(graded: &Graded, lang: Lang) -> Html {
    let conditions = conditions(&graded.seeds, lang);
    let loss = |words: String| html! { <p class="notice notice--bad" role="alert" data-role="unchecked">{ words }</p> };
    html! {
        <>
            { for losses(&graded.checked, lang).into_iter().map(loss) }
            if graded.checked.iter().any(|it| it.is_program() && !it.is_unchecked()) {
                <p class="quiet" data-role="conditions">
                    { say!(lang, "Programs were checked with {conditions}.", "检查程序时使用：{conditions}。") }
                </p>
            }
        </>
    }
}

/// What `netsplit grade` prints, with the mark by which Excel knows UTF-8.
fn grades(shown: &Shown) -> String {
    let all = shown.graded.checked.iter().zip(&shown.marks.findings);
    let all = all.map(|(one, finding)| finding.cells(one, shown.lang));
    let lines = all.map(|cells| csv(cells.each_ref().map(|cell| &**cell)) + "\n");
    format!("\u{feff}{}\n{}", csv(COLUMNS), lines.collect::<String>())
}

fn choosing(book: UseStateSetter<Book>, lang: Lang) -> Callback<Vec<File>> {
    Callback::from(move |chosen: Vec<File>| {
        let Some(file) = chosen.into_iter().next() else {
            return;
        };
        let (book, lab) = (book.clone(), LabStrings::of(lang));
        spawn_local(async move {
            let bytes = files::bytes(&file, 0)
                .await
                .ok_or_else(|| lab.grade_unread.to_owned());
            let read = bytes.and_then(|bytes| Gradebook::read(&bytes, lang));
            let read = read.map_err(|why| format!("{}{}{why}", file.name(), lab.colon));
            book.set(Some(read.map(|read| Rc::new((file.name(), read)))));
        });
    })
}

/// For each task, how many of the students have its point.
fn bars(marks: &Marks, lang: Lang) -> Html {
    let all = marks.marks.len();
    let bar = |(column, task): (usize, &String)| {
        let best = marks.marks.iter().filter_map(|mark| mark.hand_ins[column]);
        let count = best.filter(|at| marks.findings[*at].counts).count();
        let title = task_title(task, lang);
        html! {
            <li data-task={task.clone()}>
                <span>{ &title }</span>
                <progress max={all.to_string()} value={count.to_string()} aria-label={title.clone()} />
                <span>{ format!("{count} / {all}") }</span>
            </li>
        }
    };
    html! { <ol class="marks__bars" tabindex="0" aria-label={lang.pick("Students with the point for each task", "各任务得分的人数")}>{ for marks.tasks.iter().enumerate().map(bar) }</ol> }
}

#[derive(PartialEq, Properties)]
struct FillingProps {
    book: Rc<(String, Gradebook)>,
    shown: Rc<Shown>,
}

/// The choice of the column, and the filled gradebook.
#[component]
fn Filling(props: &FillingProps) -> Html {
    let ((name, book), lang) = (&*props.book, props.shown.lang);
    let column = use_state(|| book.column(None, lang).ok());
    let choose = {
        let column = column.setter();
        move |event: Event| {
            let select = event.target_dyn_into::<HtmlSelectElement>();
            column.set(select.and_then(|it| usize::try_from(it.selected_index() - 1).ok()));
        }
    };
    let press = {
        let (book, shown, column) = (props.book.clone(), props.shown.clone(), *column);
        move |_: MouseEvent| {
            column.and_then(|column| save(&book.0, book.1.filled(column, &shown.marks).as_bytes()));
        }
    };
    let options = book.columns().iter().enumerate();
    html! {
        <div class="beside__list" data-role="filling">
            { for props.shown.marks.unfilled(lang).into_iter().map(|words| html! { <p class="notice">{ words }</p> }) }
            <div class="beside__row">
                <label class="field">
                    <span>{ say!(lang, "The column to fill in {name}", "要填写 {name} 中的哪一列") }</span>
                    <select onchange={choose}>
                        <option selected={column.is_none()} />
                        { for options.map(|(at, title)| html! { <option selected={*column == Some(at)}>{ title }</option> }) }
                    </select>
                </label>
                <button type="button" class="btn btn--primary" onclick={press} disabled={column.is_none()}
                    data-role="save-gradebook">{ lang.pick("Download the gradebook", "下载成绩册") }</button>
            </div>
        </div>
    }
}
