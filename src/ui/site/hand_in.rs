//! The hand-in dialog, which produces the submission that a teacher grades: one line per task.

use super::share::CopyField;
use crate::homework::quiz::is_quiz;
use crate::homework::seat::signed;
use crate::homework::syllabus::Syllabus;
use crate::homework::{Solved, submission};
use crate::strings::Strings;
use crate::ui::browser::settings::use_prefs;
use crate::ui::browser::storage;
use crate::ui::browser::{download, enrolment, site_url};
use crate::ui::model::route::LessonRoute;
use crate::ui::widgets::dialog::Dialog;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const NAME: &str = "name";
/// The key of the ID that is typed beside the name. A course with own seeds has its own: see [`enrolment::id`].
const ID: &str = "id";
/// How many lines of the text are shown at most.
const ROWS_MAX: usize = 8;

/// The name that submissions carry.
pub fn name() -> String {
    storage::get(NAME).unwrap_or_default()
}

/// The ID that submissions carry; empty if there is none.
pub fn id() -> String {
    enrolment::id().or_else(|| storage::get(ID)).unwrap_or_default()
}

/// Keeps the ID for courses without own seeds. Brackets would end it early in a submission.
pub fn set_id(id: &str) {
    storage::set(ID, &id.replace(['(', ')'], ""));
}

/// The student's name, with their ID if they have given one.
pub(in crate::ui) fn signed_name() -> String {
    if id().trim().is_empty() { name() } else { signed(&name(), &id()) }
}

/// Keeps the name. False when the browser refuses.
pub fn set_name(name: &str) -> bool {
    storage::set(NAME, name)
}

/// A run that solved a task.
#[derive(Clone, PartialEq, Debug)]
#[allow(missing_docs)]
pub struct Run {
    pub lesson: &'static str,
    pub task: String,
    /// The whole address of the run.
    pub address: String,
}

/// The saved runs of the solved tasks whose ids `is_wanted` accepts.
pub fn kept_runs(lesson: &'static str, solved: &[Solved], is_wanted: impl Fn(&str) -> bool) -> Vec<Run> {
    let asked = solved.iter().filter(|one| is_wanted(&one.id));
    let run = |one: &Solved| {
        let address = site_url::site() + &solution_hash(LessonRoute::start(lesson), &one.id, one.link.as_ref()?);
        Some(Run { lesson, task: one.id.clone(), address })
    };
    asked.filter_map(run).collect()
}

/// Where the link that solved a task opens. Answers to a quiz open on the page of that task.
pub(in crate::ui) fn solution_hash(lesson: LessonRoute, task: &str, link: &str) -> String {
    let route = LessonRoute { run: Some(link.to_owned()), ..lesson };
    if is_quiz(task) { route.hash_with(&format!("task={task}")) } else { route.hash() }
}

/// The whole address of a run that was kept.
pub fn run_address(lesson: &str, link: &str) -> String {
    let route = LessonRoute { run: Some(link.to_owned()), ..LessonRoute::start(lesson) };
    site_url::site() + &route.hash()
}

/// A file name such as `netsplit-Ada-Lovelace-1815.txt`. Browsers replace what else their system forbids.
fn file_name(student: &str) -> String {
    let words = student.split(|letter: char| letter.is_ascii() && !letter.is_ascii_alphanumeric());
    format!("netsplit-{}.txt", Vec::from_iter(words.filter(|word| !word.is_empty())).join("-"))
}

/// The properties of [`HandIn`].
#[derive(PartialEq, Properties)]
pub struct Props {
    /// The runs to hand in.
    pub runs: Vec<Run>,
    /// Emitted when the reader closed it.
    pub on_close: Callback<()>,
}

/// The dialog: fields for the student's name and ID, and the lines to copy or save.
#[component]
pub fn HandIn(props: &Props) -> Html {
    let strings = use_prefs().strings();
    let more = strings.more();
    let on_name_change = {
        let draw = use_force_update();
        Callback::from(move |()| draw.force_update())
    };
    let (name, signed) = (name(), signed_name());
    let line = |run: &Run| submission(&signed, run.lesson, &run.task, &run.address);
    let lines: Vec<String> = props.runs.iter().map(line).collect();
    let rows = (3 * lines.len()).min(ROWS_MAX);
    let all_tasks = enrolment::course().map(|course| format!("#/tasks?{course}")).filter(|it| *it != site_url::asked());
    let content = match (lines.is_empty(), name.trim().is_empty()) {
        (true, _) => html! { <p class="notice">{ more.no_run }</p> },
        (_, true) => html! { <p class="quiet">{ more.hand_in_nameless }</p> },
        _ => {
            let (file, text) = (file_name(&signed), lines.join("\n"));
            // The byte order mark makes old editors keep UTF-8.
            let contents = ["\u{feff}", &text, "\n"].concat();
            let save = move |_| _ = download::save(&file, &contents);
            html! {
                <>
                    <CopyField label={more.hand_in_text} {text} {rows} />
                    <p><button type="button" class="btn" data-role="save-hand-in" onclick={save}>{ more.hand_in_save }</button></p>
                </>
            }
        }
    };
    html! {
        <Dialog title={more.hand_in_title} on_close={&props.on_close}>
            { instructions(strings, &enrolment::course().unwrap_or_default()) }
            <p>{ more.hand_in_note }</p>
            { name_field(strings, "help-hand-in", &name, &on_name_change) }
            { content }
            if let Some(address) = all_tasks { <p>{ more.hand_in_more }{ " " }<a href={address}>{ more.hand_in_rest }</a></p> }
        </Dialog>
    }
}

/// The teacher's instructions, if the course with this query has any.
pub(in crate::ui) fn instructions(strings: &Strings, course: &str) -> Option<Html> {
    let text = Syllabus::instructions_of(course).filter(|text| !text.is_empty())?;
    Some(
        html! { <div class="instructions" data-role="instructions"><strong>{ strings.more().instructions }</strong><p>{ text }</p></div> },
    )
}

/// The fields for the reader's name and ID; `help` is the id of their help text. A course with own seeds asks for the ID
/// on its own page, since the runs are made from it.
pub fn name_field(strings: &Strings, help: &'static str, name: &str, on_name_change: &Callback<()>) -> Html {
    let more = strings.more();
    let typed = |event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value();
    let on_name = on_name_change.reform(move |event| _ = set_name(&typed(event)));
    let on_id = on_name_change.reform(move |event| set_id(&typed(event)));
    let asks_for_id = enrolment::key().is_none();
    html! {
        <div class="field">
            <label class="field">
                <span>{ more.your_name }</span>
                <input autocomplete="name" maxlength="100" value={name.to_owned()}
                    aria-describedby={help} oninput={on_name} data-role="name" />
            </label>
            if asks_for_id {
                <label class="field">
                    <span>{ more.your_id }</span>
                    <input autocomplete="off" autocapitalize="off" spellcheck="false" maxlength="64" value={id()}
                        aria-describedby={help} oninput={on_id} data-role="typed-id" />
                </label>
            }
            <p id={help} class="field__help">{ if asks_for_id { more.name_and_id_first } else { more.name_first } }</p>
        </div>
    }
}
