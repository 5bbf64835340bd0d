//! The marks of a class: where it got stuck, a row for each student, and the files to take away.
//!
//! - A *finding* is the verdict on one hand-in. It `counts` if it earns the task's point.
//! - A *doubt* is a problem such as unclear columns, and an *open submission* is work that matches no single student.
//!   The marks that they may change are not shown.
//! - A *gradebook* is a learning platform's export, into which the marks are filled. A *roster* only lists the class.
//!   Both are read as a [`Gradebook`].
//! - A *shared run* is a link that may come from the teacher's question, and not from a student's answer.

use super::files::{self, chooser};
use super::filling::Filling;
use super::open::{Answered, OpenSubmissions};
use super::other_courses::FittingCourse;
use super::settling::{Settling, select};
use super::tables::{HandIns, MarkedClass, MarksTable, task_title};
use crate::homework::check::Checked;
use crate::homework::code::{conditions, losses};
use crate::homework::gradebook::Gradebook;
use crate::homework::intake::{Columns, Pile, Remedy};
use crate::homework::marks::{Copied, Marks};
use crate::homework::syllabus::Syllabus;
use crate::homework::{COLUMNS, csv};
use crate::i18n::{Lang, fill, say};
use crate::strings::LabStrings;
use crate::ui::browser::chunks;
use crate::ui::browser::download::save;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::File;
use yew::prelude::*;

/// A class's hand-ins (`pile`), and the results of replaying them (`checked`).
pub struct Graded {
    pub pile: Pile,
    pub checked: Vec<Checked>,
    /// The seeds on which programs were checked.
    pub seeds: Range<u64>,
}

/// Compares by address, which is enough because a `Graded` never changes.
impl PartialEq for Graded {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

#[derive(PartialEq, Properties)]
pub struct Props {
    /// `None` while there is nothing to show. The teacher's roster and choices outlast that.
    pub graded: Option<Rc<Graded>>,
    pub syllabus: Syllabus,
    /// Reads the files again, with these columns.
    pub on_columns: Callback<Columns>,
    /// Takes the query of another course to grade with.
    pub on_course: Callback<String>,
    pub lang: Lang,
}

/// A gradebook or a roster that the teacher may choose.
#[derive(Clone, Default)]
struct ClassListFile {
    /// The list in use, after its file's name.
    list: Option<Rc<(String, Gradebook)>>,
    /// Why the file that was chosen last could not be read. The list from before it stays in use.
    refusal: Option<String>,
}

/// What the teacher has chosen beside the results.
#[derive(Clone, Default)]
struct Choices {
    /// Whether copies of the site's own solutions and examples earn points.
    counts_sites: bool,
    /// Whether runs that may have been part of the question earn points. `None` until the teacher decides.
    counts_shared: Option<bool>,
    /// Whether students' own seeds go unchecked if no course is chosen.
    ignores_seeds: bool,
    /// Whether marks are given without what could not be read.
    ignores_unread: bool,
    /// The answers about open submissions.
    answers: Vec<Answered>,
    book: ClassListFile,
    roster: ClassListFile,
}

thread_local! {
    /// They last as long as the hand-ins, which outlast a look at another page.
    static CHOICES: RefCell<Choices> = RefCell::default();
}

pub fn forget_choices() {
    CHOICES.take();
}

/// A callback that changes the choices, and then draws the results again.
fn choosing<T: 'static>(draw: &UseForceUpdateHandle, change: impl Fn(&mut Choices, T) + 'static) -> Callback<T> {
    let draw = draw.clone();
    Callback::from(move |value| {
        CHOICES.with_borrow_mut(|choices| change(choices, value));
        draw.force_update();
    })
}

#[component]
pub fn Results(props: &Props) -> Html {
    let (choices, draw) = (CHOICES.with_borrow(Clone::clone), use_force_update());
    let mut rules = props.syllabus.rules(chunks::entry, props.graded.as_ref().map_or(&[], |graded| &graded.checked));
    rules.needs_course &= !choices.ignores_seeds;
    rules.ignores_unread = choices.ignores_unread;
    rules.counts_sites = choices.counts_sites;
    rules.counts_shared = choices.counts_shared;
    rules.same_students = choices.answers.iter().map(|it| it.answer.clone()).collect();
    let lists = [choices.book.list.clone(), choices.roster.list.clone()];
    let dependencies = (props.graded.clone(), rules, lists, props.syllabus.briefs.clone(), props.lang);
    let marking = use_memo(dependencies, |(graded, rules, lists, briefs, lang)| {
        let graded = graded.clone()?;
        // The class list is whichever of the two was chosen, or both merged.
        let list = lists.iter().flatten().map(|list| list.1.clone()).reduce(|book, roster| book.with_roster(&roster));
        let marks = Marks::of(&graded.pile, &graded.checked, rules, list.as_ref(), *lang);
        // Another of the teacher's courses, if hand-ins that earn nothing here belong to it.
        let fitting = FittingCourse::find(&graded, &marks, list.as_ref(), *lang);
        Some((Rc::new(MarkedClass { graded, marks, briefs: briefs.clone(), lang: *lang }), fitting))
    });
    Option::as_ref(&marking)
        .map_or_else(Html::default, |(marked, fitting)| view(props, marked, fitting.as_ref(), &choices, &draw))
}

fn view(
    props: &Props,
    marked: &Rc<MarkedClass>,
    fitting: Option<&FittingCourse>,
    choices: &Choices,
    draw: &UseForceUpdateHandle,
) -> Html {
    let (lang, lab, graded) = (props.lang, LabStrings::of(props.lang), &marked.graded);
    let gradebook = choices.book.list.clone();
    let has_list = gradebook.is_some() || choices.roster.list.is_some();
    let marks = &marked.marks;
    let solved = marks.findings.iter().filter(|it| it.is_solved).count();
    let total = marks.findings.len();
    // The sentence gives the replayed, all and solved hand-ins. By now all are replayed.
    let counts = [total, total, solved].map(|count| count.to_string());
    let doubts = marks.doubts(&graded.pile);
    let has_marks = marks.are_usable(&doubts);
    // The question stays after it is answered, so that the answer can be changed.
    let asks_shared = choices.counts_shared.is_some() || doubts.iter().any(|doubt| doubt.remedy == Remedy::SharedRuns);
    let asks_unread = choices.ignores_unread || doubts.iter().any(|doubt| doubt.remedy == Remedy::Unread);
    let has_sites = marks.findings.iter().any(|it| it.copied == Some(Copied::Site));
    let on_answers = choosing(draw, |choices, answers| choices.answers = answers);
    let counts_sites = (choices.counts_sites, choosing(draw, |choices, counts| choices.counts_sites = counts));
    let cautions = [marks.cautions(lang), marks.unread_cautions(lang)].concat();
    let unfilled = has_list.then(|| marks.unfilled(lang)).into_iter().flatten();
    html! {
        <>
            <p role="status" data-role="graded">{ fill(lab.grade_done, &counts.each_ref().map(|count| &**count)) }</p>
            <p data-role="account">{ marks.account(&graded.pile, lang) }</p>
            { programs(graded, lang) }
            { fitting.map(|course| course.view(&props.on_course, lang)) }
            if !doubts.is_empty() || !marks.open.is_empty() {
                <Settling {doubts} {has_marks} open={marks.open.len()} on_columns={&props.on_columns} {lang} />
            }
            if asks_unread { { unread(choices.ignores_unread, draw, lang) } }
            if props.syllabus.is_empty() && graded.checked.iter().any(Checked::has_personal_seed) {
                <label class="check" data-role="no-course">
                    <input type="checkbox" checked={choices.ignores_seeds}
                        onchange={choosing(draw, |choices, _: Event| choices.ignores_seeds ^= true)} />
                    <span>{ lang.pick("Grade without checking seeds, so that copied runs earn points too", "不核对种子直接评分，抄来的运行也会得分") }</span>
                </label>
            }
            if !marks.open.is_empty() || !marks.used_answers.is_empty() {
                <OpenSubmissions shown={marked.clone()} answers={choices.answers.clone()} {on_answers} />
            }
            if has_marks {
                { marks.copies(lang).map(|words| copies(words, has_sites.then_some(counts_sites), lang)) }
                { task_bars(marked, lang) }
                <MarksTable shown={marked.clone()} />
                <div class="beside__list" data-role="cautions">
                    { for cautions.into_iter().chain(unfilled).map(|words| html! { <p class="notice">{ words }</p> }) }
                </div>
            }
            if asks_shared {
                { shared_runs(choices.counts_shared, &choosing(draw, |choices, counts| choices.counts_shared = counts), lang) }
            }
            { lists_row(has_marks.then_some(marked), choices, draw, lang) }
            if let Some(book) = gradebook.filter(|_| has_marks) {
                <Filling key={&*book.0} book={book.clone()} shown={marked.clone()} />
            }
            <details>
                <summary>{ lang.pick("Every hand-in", "每一份提交") }</summary>
                <HandIns shown={marked.clone()} />
                <button type="button" class="btn" data-role="save-grades" onclick={save_on_click(marked, "grades.csv", grades_csv)}>
                    { lang.pick("Download as CSV", "下载为 CSV") }
                </button>
            </details>
        </>
    }
}

/// The choice to give the marks that unread work withholds.
fn unread(is_ignored: bool, draw: &UseForceUpdateHandle, lang: Lang) -> Html {
    html! {
        <div data-role="unread">
            <label class="check">
                <input type="checkbox" checked={is_ignored} aria-describedby="help-unread"
                    onchange={choosing(draw, |choices, _: Event| choices.ignores_unread ^= true)} />
                <span>{ lang.pick("Give the marks without what could not be read", "不计无法读取的内容，照常给出成绩") }</span>
            </label>
            <p id="help-unread" class="field__help">{ lang.pick(
                "It may raise these students' marks. First ask them for it in a form that is read, and add that under Choose files….",
                "这些内容可能提高相关学生的成绩。请先向他们要一份可以读取的版本，再通过“选择文件……”加入。",
            ) }</p>
        </div>
    }
}

fn save_on_click(
    marked: &Rc<MarkedClass>,
    file: &'static str,
    text: fn(&MarkedClass) -> String,
) -> Callback<MouseEvent> {
    let marked = marked.clone();
    Callback::from(move |_| save(file, &text(&marked)).unwrap_or_default())
}

/// The buttons that save the marks, if there are any, and that choose a list of the class.
fn lists_row(marked: Option<&Rc<MarkedClass>>, choices: &Choices, draw: &UseForceUpdateHandle, lang: Lang) -> Html {
    let on_book = choosing(draw, |choices, file| choices.book = file);
    let on_roster = choosing(draw, |choices, file| choices.roster = file);
    let chosen = |file: &ClassListFile, on_file: &Callback<ClassListFile>| {
        html! { <>
            if let Some(list) = &file.list {
                <button type="button" class="btn btn--quiet" data-role="drop-list" onclick={on_file.reform(|_| ClassListFile::default())}>
                    { say!(lang, "Do without {}", "不使用 {}", list.0) }
                </button>
                if let Some(guess) = list.1.guess(lang) {
                    <p class="notice" role="status">{ say!(lang, "{}: {guess}", "{}：{guess}", list.0) }</p>
                }
            }
            if let Some(why) = &file.refusal { <p class="notice notice--bad" role="alert">{ why }</p> }
        </> }
    };
    html! {
        <>
            <div class="beside__row">
                if let Some(marked) = marked {
                    <button type="button" class="btn btn--primary" data-role="save-marks"
                        onclick={save_on_click(marked, "marks.csv", |marked| marked.marks.csv(None))}>{ lang.pick("Download the marks", "下载成绩") }</button>
                }
                { chooser(lang.pick("Fill a gradebook…", "填入成绩册……"), "gradebook", &class_list_reader(&choices.book, &on_book, Gradebook::read, lang)) }
                { chooser(lang.pick("Choose a roster…", "选择名单……"), "roster", &class_list_reader(&choices.roster, &on_roster, Gradebook::read_roster, lang)) }
                { chosen(&choices.book, &on_book) }
                { chosen(&choices.roster, &on_roster) }
            </div>
            <p class="quiet">{ lang.pick(
                "The marks are unscaled: one point for each task. A gradebook is your platform's export as CSV. A roster is any list of the class, as CSV, XLSX, ODS or HTML.",
                "以上成绩未换算：每个任务 1 分。成绩册指学习平台导出的 CSV 文件。名单指任何一份全班名单，可以是 CSV、XLSX、ODS 或 HTML 格式。",
            ) }</p>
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

/// The CSV that `netsplit grade` prints, after a byte order mark so that Excel reads it as UTF-8.
fn grades_csv(marked: &MarkedClass) -> String {
    let all = marked.graded.checked.iter().zip(&marked.marks.findings);
    let all = all.map(|(one, finding)| finding.cells(one, marked.lang));
    let lines = all.map(|cells| csv(cells.each_ref().map(|cell| &**cell)) + "\n");
    format!("\u{feff}{}\n{}", csv(COLUMNS), lines.collect::<String>())
}

fn class_list_reader(
    present: &ClassListFile,
    on_file: &Callback<ClassListFile>,
    read: fn(&[u8], Lang) -> Result<Gradebook, String>,
    lang: Lang,
) -> Callback<Vec<File>> {
    let (present, on_file) = (present.list.clone(), on_file.clone());
    Callback::from(move |chosen: Vec<File>| {
        let Some(file) = chosen.into_iter().next() else {
            return;
        };
        let (present, on_file, lab) = (present.clone(), on_file.clone(), LabStrings::of(lang));
        spawn_local(async move {
            let bytes = files::bytes(&file, 0).await.ok_or_else(|| lab.grade_unread.to_owned());
            on_file.emit(match bytes.and_then(|bytes| read(&bytes, lang)) {
                Ok(list) => ClassListFile { list: Some(Rc::new((file.name(), list))), refusal: None },
                Err(why) => {
                    ClassListFile { list: present, refusal: Some(format!("{}{}{why}", file.name(), lab.colon)) }
                }
            });
        });
    })
}

/// For each task, how many of the students have its point.
fn task_bars(MarkedClass { marks, briefs, .. }: &MarkedClass, lang: Lang) -> Html {
    let all = marks.marks.len();
    let bar = |(column, task): (usize, &String)| {
        let count = marks
            .marks
            .iter()
            .filter_map(|mark| marks.point(mark, mark.hand_ins[column]?))
            .filter(|it| *it == 1)
            .count();
        let title = task_title(task, briefs, lang);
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

/// How many runs are copies, and the choice whether the site's own count, if there are any.
fn copies(words: String, counts_sites: Option<(bool, Callback<bool>)>, lang: Lang) -> Html {
    let counted = html! { <p class="notice" data-role="copies">{ words }</p> };
    let Some((checked, on_change)) = counts_sites else { return counted };
    html! {
        <>
            { counted }
            <label class="check">
                <input type="checkbox" {checked} onchange={on_change.reform(move |_| !checked)} data-role="count-site" aria-describedby="help-count-site" />
                <span>{ lang.pick("The site's own runs earn points", "网站自带的运行也计分") }</span>
            </label>
            <p id="help-count-site" class="field__help">{ lang.pick(
                "These are the solutions and examples that anybody can open on the site. A student who hands one in gets no point for it unless you tick this box.",
                "指任何人都能在网站上打开的解答和示例。学生原样提交这些运行不得分，除非你勾选此项。",
            ) }</p>
        </>
    }
}

/// Asks whether runs that may have been part of the question count as the students' own work.
fn shared_runs(counts: Option<bool>, on_change: &Callback<Option<bool>>, lang: Lang) -> Html {
    let label = say!(lang, "Runs that may be part of the question", "可能是题目自带的运行");
    let choices = [
        say!(lang, "are the question's, and earn no points", "是题目自带的，不计分"),
        say!(lang, "are the students', and earn points", "是学生的，计分"),
    ];
    let choose = on_change.reform(|chosen: Option<usize>| chosen.map(|at| at == 1));
    let field = select(label, "shared-runs", &choices, counts.map(usize::from), choose);
    html! { <div class="beside__row">{ field }</div> }
}
