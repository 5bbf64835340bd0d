//! The tab *Tasks*: the current task with its conditions, and the list of all tasks.
//!
//! A task counts as solved if this run solves it (`TaskView::solved` has the step), or if the browser has stored an
//! earlier solution. A course can give each student their own seeds, and then only runs with one of those count.

use super::Props;
use super::conditions::Conditions;
use super::tracks::recommended;
use crate::homework::known;
use crate::i18n::{Lang, Text, fill};
use crate::session::{TaskView, asked_rule};
use crate::strings::{PlayStrings, Strings};

use crate::ui::browser::animation::is_phone;
use crate::ui::browser::deferred::next_task as next_turn;
use crate::ui::browser::enrolment;
use crate::ui::browser::focus::{bring, come_to, find, is_on_page};
use crate::ui::browser::prose::prose_text;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::storage::{self, use_other_tabs};
use crate::ui::model::command::Command;
use crate::ui::model::route::{LessonRoute, Page, is_level};

use crate::ui::model::warm_ups::warm_up_suffix;
use crate::ui::site::map::page_link;
use crate::ui::site::progress::{self, may_go as storage_warning};
use crate::ui::widgets::long_list::{self, fold};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

static OPEN_LEVEL: Text = Text::new("Open this level", "打开这一关");
static NEXT_TASK: Text = Text::new("Next: {0}", "下一个任务：{0}");
static WRITE: Text = Text::new("Write it in Python: ", "用 Python 实现：");
static TASKLESS: Text = Text::new(
    "Runs of this story solve no task. Choose a task below: it begins a run of its own.",
    "这段讲解中的运行不计入任务。请在下面选一个任务，它会另外开始一次运行。",
);
static HOW_TO_BEGIN: Text = Text::new(
    "Nothing moves until you send a request. Press “Faults and requests”, set up any fault that must be there from the start, and then send one.",
    "发出请求之前，一切都不会动。请按“故障与请求”，先设好一开始就需要的故障，再发请求。",
);
static MORE_TASKS: Text = Text::new("{0} more tasks", "还有 {0} 个任务");
static FOREIGN_SEED: Text = Text::new(
    "This run does not have one of your seeds, so it does not count in this course.",
    "这次运行用的不是你的种子，在本课程中不计分。",
);

/// Scrolls to the current task, unless the focus is on the tab's own button.
#[hook]
fn use_scroll_to_task(props: &Props) {
    let on = props.on.clone();
    use_effect_with((props.task.clone(), props.prose.is_whole()), move |(task, is_whole)| match (task, is_whole) {
        (Some(_), true) if !is_on_page("#tab-tasks:focus") => come_to(".task--asked"),
        (Some(_), false) => on.emit(Command::LoadAllProse),
        _ => {}
    });
}

/// On a phone the tray covers the column, so it makes room for the card of a task that has just been solved.
#[hook]
fn use_room_for_ending(props: &Props, has_ended: bool) {
    let on = props.on.clone();
    use_effect_with(has_ended, move |has_ended| {
        if *has_ended && is_phone() && is_on_page("[data-role=tray]") {
            on.emit(Command::ToggleTray);
            spawn_local(async {
                next_turn().await;
                find(".task--ended .task__fit").inspect(bring);
            });
        }
    });
}

/// Whether the run solves tasks for the reader: it is theirs, and has their seed if the course asks for that.
pub(super) fn counts(props: &Props) -> bool {
    props.own && is_own_seed(props.seed)
}

/// `enrolment::seed` maps any seed to one of the student's, and leaves those unchanged.
fn is_own_seed(seed: u64) -> bool {
    enrolment::seed(seed) == seed
}

/// Every task and its status, except rule-building tasks, which have their own tab. If the reader is working on a
/// task, it is shown with the account of their last act, and the others are folded away.
#[component]
pub fn TasksPanel(props: &Props) -> Html {
    let lang = use_prefs().lang();
    let strings = Strings::of(lang);
    use_other_tabs();
    use_scroll_to_task(props);
    let saved_progress = storage::get(&progress::key(props.lesson)).unwrap_or_default();
    // Watching a solution solves nothing.
    let solves = |task: &TaskView| counts(props) && task.solved.is_some();
    let is_solved = |task: &TaskView| solves(task) || known(&saved_progress, task.id).is_some();
    let course = props.course.as_ref();
    let course = course.map_or_else(String::new, |course| "?".to_owned() + course.query());
    let mut tasks: Vec<&TaskView> = (props.tasks.iter()).filter(|task| asked_rule(task.id).is_none()).collect();
    // A story in which no task can be solved recommends some instead. They come first, after only the current task.
    let recommended = recommended(props);
    for id in recommended.unwrap_or_default().iter().rev() {
        put_first(&mut tasks, Some(*id));
    }
    let current = props.task.as_deref();
    put_first(&mut tasks, current);
    let solved = tasks.iter().filter(|task| is_solved(task)).count();
    let count = fill(strings.more().tasks_count, &[&solved.to_string(), &tasks.len().to_string()]);
    let card = |task: &&TaskView| task_card(lang, props, task, (is_solved(task), Some(task.id) == current));
    let has_current = tasks.first().is_some_and(|task| Some(task.id) == current);
    let (current_task, others) = tasks.split_at(usize::from(has_current));
    use_room_for_ending(props, current_task.iter().any(|task| solves(task)));
    // Each task of a course is homework, so none is folded away.
    let shown_count = if props.course.is_some() { others.len() } else { long_list::shown_count(others.len()) };
    let (shown, folded) = others.split_at(shown_count);
    let list = html! {
        <>
            if solved > 0 { { storage_warning(lang) } }
            <ol>{ for shown.iter().map(card) }</ol>
            { fold(MORE_TASKS.get(lang), folded.len(), folded.iter().any(|task| solves(task)), html! { <ol>{ for folded.iter().map(card) }</ol> }) }
            if props.course.is_none() { { assignments(lang, props.lesson) } }
            { page_link(strings, Page::Tasks, &course) }
        </>
    };
    html! {
        <div class="tasks">
            if current_task.is_empty() { <p class="quiet">{ &count }</p> }
            if recommended.is_some() && !tasks.is_empty() { <p class="notice" data-role="taskless">{ TASKLESS.get(lang) }</p> }
            if !is_own_seed(props.seed) {
                <p class="notice" data-role="foreign-seed">
                    { FOREIGN_SEED.get(lang) }{ " " }
                    <button type="button" class="btn btn--link" onclick={props.on.reform(|_| Command::RestartWithNewSeed)}>{ strings.actions().new_seed }</button>
                </p>
            }
            { progress::frame_warning("notice", lang) }
            if let Some(task) = current_task.first() {
                { progress::course_offer(props.lesson, task.id, lang) }
                <ol>{ if solves(task) { ending(lang, props, task, next_task(props, task.id, &is_solved)) } else { card(task) } }</ol>
                <div class="tasks__account">{ props.play.clone() }</div>
                // The key makes the list collapse again when the task changes.
                <>{ for [html! {
                    <details key={task.id} class="tasks__all" data-role="all-tasks">
                        <summary>{ PlayStrings::of(lang).all_tasks }{ " " }<small>{ &count }</small></summary>
                        <div class="tasks">{ list }</div>
                    </details>
                }] }</>
            } else {
                { list }
            }
        </div>
    }
}

/// The first unsolved task after this one, going round. Rules and levels have pages of their own.
fn next_task(props: &Props, current: &str, is_solved: &dyn Fn(&TaskView) -> bool) -> Option<&'static str> {
    let later = props.tasks.iter().skip_while(|task| task.id != current);
    let mut open = later.chain(props.tasks.iter()).filter(|task| !is_solved(task)).map(|task| task.id);
    open.find(|id| asked_rule(id).is_none() && !is_level(id))
}

/// The card of the current task, once this run has solved it.
fn ending(lang: Lang, props: &Props, task: &TaskView, next: Option<&'static str>) -> Html {
    let (strings, id) = (Strings::of(lang), task.id);
    let title = |id: &str| props.prose.title(&format!("task.{id}"));
    let evidence = props.evidence.as_ref().map(|it| lang.pick(&it[0], &it[1])).filter(|lines| !lines.is_empty());
    html! {
        <li key={id} class="task task--solved task--asked task--ended" data-id={id} aria-current="true" tabindex="-1">
            <h2>{ fill(strings.actions().task_solved_now, &[&title(id)]) }</h2>
            if let Some((_, html)) = props.prose.get(&format!("solved.{id}")) { <div data-role="task-showed">{ prose_text(html) }</div> }
            if let Some(lines) = evidence { <ul>{ for lines.iter().map(|line| html! { <li>{ line }</li> }) }</ul> }
            <p class="task__fit">
                <button type="button" class="btn" data-role="hand-in" onclick={props.on.reform(move |_| Command::HandIn(id))}>{ strings.more().hand_in_open }</button>
                if let Some(next) = next {
                    <button type="button" class="btn btn--primary" data-role="next-task" onclick={props.on.reform(move |_| Command::StartTask(next))}>
                        { fill(NEXT_TASK.get(lang), &[&title(next)]) }
                    </button>
                }
            </p>
        </li>
    }
}

/// Scrolls to a hint that the reader has just unfolded, since on a phone it may lie below the column's edge.
fn show_hint(event: MouseEvent) {
    let summary = event.target_dyn_into::<Element>().filter(|it| it.tag_name() == "SUMMARY");
    let Some(hint) = summary.and_then(|summary| summary.parent_element()) else { return };
    spawn_local(async move {
        next_turn().await;
        if hint.has_attribute("open") {
            bring(&hint);
        }
    });
}

fn put_first(tasks: &mut Vec<&TaskView>, id: Option<&str>) {
    if let Some(index) = tasks.iter().position(|task| Some(task.id) == id) {
        let task = tasks.remove(index);
        tasks.insert(0, task);
    }
}

/// The workshop's assignments that this lesson prepares for.
fn assignments(lang: Lang, lesson: &str) -> Html {
    let own = workshop::LISTED.iter().filter(|it| it.lesson == lesson);
    let link = |it: &'static workshop::Listed| {
        html! {
            <p><a class="btn" data-role="assignment" href={it.hash()}>{ WRITE.get(lang) }{ it.title.get(lang) }</a></p>
        }
    };
    own.map(link).collect()
}

fn task_card(lang: Lang, props: &Props, task: &TaskView, (solved, is_current): (bool, bool)) -> Html {
    let (strings, id) = (Strings::of(lang), task.id);
    let (title, html) = props.prose.get(&format!("task.{id}")).unwrap_or_default();
    // In a task's prose, the hints begin at the first `<details>`.
    let (goal, hint) = html.split_at(html.find("<details").unwrap_or(html.len()));
    let hint = html! { if !hint.is_empty() { <div class="task__hint" onclick={show_hint}>{ prose_text(hint) }</div> } };
    // A task `fits` if the run has the parameters that it needs. A level of *Design a system* has its own page.
    let is_solvable_here = task.fits && task.solved.is_none() && !is_level(id);
    let course = props.course.as_ref().map(|course| course.query().to_owned());
    let level =
        is_level(id).then(|| LessonRoute { task: Some(id.to_owned()), course, ..LessonRoute::start(props.lesson) });
    let class = classes!("task", solved.then_some("task--solved"), is_current.then_some("task--asked"));
    html! {
        <li key={id} {class} data-id={id} aria-current={is_current.then_some("true")} tabindex={is_current.then_some("-1")}>
            <h2>{ title }{ warm_up_suffix(props.lesson, id, lang) }{ progress::light(strings, solved) }</h2>
            if is_solvable_here && is_current {
                // On a phone the text makes room for what followed an act.
                <details class="task__goal" open={!(props.is_at_work && is_phone())}>
                    <summary>{ PlayStrings::of(lang).task_text }</summary>{ prose_text(goal) }
                    if props.awaits_request { <p class="task__begin" data-role="how-to-begin">{ HOW_TO_BEGIN.get(lang) }</p> }
                </details>
                <Conditions task={id} query={&props.conditions} on={&props.on} />
                { hint }
            } else {
                { prose_text(goal) }{ hint }
            }
            if let Some(level) = level {
                <a class="btn" data-role="open-level" href={level.hash()}>{ OPEN_LEVEL.get(lang) }</a>
            } else if task.solved.is_none() && !(is_current && task.fits) {
                { start_button(lang, props, id, is_current) }
            }
            if solved && task.solved.is_none() { <p class="quiet">{ strings.more().task_solved_before }</p> }
            if let Some(step) = task.solved {
                <p class="task__fit">
                    <button type="button" class="btn btn--link" onclick={props.on.reform(move |_| Command::SeekStep(step))}>
                        { fill(strings.more().task_solved_here, &[&step.to_string()]) }
                    </button>
                </p>
            }
            if solved {
                <button type="button" class="btn" data-role="hand-in" onclick={props.on.reform(move |_| Command::HandIn(id))}>{ strings.more().hand_in_open }</button>
            }
        </li>
    }
}

/// The button that begins a task. The current one has it only once the reader has changed a setting that it needs.
fn start_button(lang: Lang, props: &Props, id: &'static str, is_current: bool) -> Html {
    let more = Strings::of(lang).more();
    html! {
        <p class="task__fit">
            if is_current { <span class="quiet">{ more.task_unfit }</span> }
            <button type="button" class="btn" data-role="make-current" onclick={props.on.reform(move |_| Command::StartTask(id))}>
                { if is_current { more.task_set_up } else { PlayStrings::of(lang).make_current } }
            </button>
        </p>
    }
}
