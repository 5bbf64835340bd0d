//! Choosing among a lesson's stories. A [`Track`] is a story's title and the parameter values that select it.

use super::Props;
use crate::homework::course::Part;
use crate::i18n::{Lang, Text};
use crate::lessons::stories;
use crate::session::{Param, Params, Session, TaskView, Track};
use crate::strings::Strings;
use crate::ui::browser::chunks;
use crate::ui::model::command::Command;
use crate::ui::model::stories::{is_offered_in, is_withheld, running_demonstration, story_params};
use yew::prelude::*;

/// The label of a lesson's stories after its first. A course does not show it, since it may require them.
static FURTHER: Text = Text::new("Going further", "进阶");

/// A button for each story that the course does not withhold; nothing for a lesson with only one story.
pub(in crate::ui) fn tracks_row_in(course: Option<&Part>, lang: Lang, run: &Session, on: &Callback<Command>) -> Html {
    let (lesson, all) = (run.about().id, tracks(run.about().id));
    let is_offered = |index: &usize| match (course, stories(lesson).get(*index)) {
        (Some(course), Some(story)) => !is_withheld(course, lesson, story.name),
        _ => true,
    };
    let Some(first_track) = all.first() else {
        return Html::default();
    };
    let further: Vec<usize> = (1..all.len()).filter(is_offered).collect();
    html! {
        <div class="tracks" role="group" aria-label={Strings::of(lang).actions().tracks}>
            { track_button(lang, run, first_track, on) }
            if !further.is_empty() && course.is_none() { <p class="quiet">{ FURTHER.get(lang) }</p> }
            { for further.iter().map(|index| track_button(lang, run, &all[*index], on)) }
        </div>
    }
}

/// The track whose parameter values the run has.
pub fn running_track(run: &Session) -> Option<&'static Track> {
    crate::ui::model::stories::running(chunks::opening(run.about().id)?, run.params())
}

/// The next track after the one that is running, of those that the course has, and the command that begins it.
pub fn next_track(props: &Props) -> Option<(&'static Track, Command)> {
    let (all, specs) = (tracks(props.lesson), props.specs.0);
    let current = all.iter().position(|track| is_running(&props.params, specs, track))?;
    let is_in_course = |index: &usize| match (&props.course, stories(props.lesson).get(*index)) {
        (Some(course), Some(story)) => is_offered_in(course, props.lesson, story.name),
        _ => true,
    };
    let track = &all[(current + 1..all.len()).find(is_in_course)?];
    Some((track, start_command(props.lesson, &props.params, props.seed, track)))
}

/// The tasks that the running story recommends, if none can be solved in it.
pub(super) fn recommended(props: &Props) -> Option<&'static [&'static str]> {
    let (story, _) = running_demonstration(chunks::opening(props.lesson)?, &props.params)?;
    Some(story.tasks.leads_to)
}

/// The tasks that the running demonstration recommends, or else those of the running track. A track without any leads
/// on to all tasks of the lesson.
pub fn track_tasks(props: &Props) -> Vec<TaskView> {
    let track = tracks(props.lesson).iter().find(|track| is_running(&props.params, props.specs.0, track));
    let recommended = recommended(props);
    let belongs_to_track = |task: &TaskView| match recommended {
        Some(ids) => ids.contains(&task.id),
        None => track.is_some_and(|track| track.admits(task.params)),
    };
    let mut tasks = props.tasks.to_vec();
    if recommended.is_some() || tasks.iter().any(belongs_to_track) {
        tasks.retain(belongs_to_track);
    }
    tasks
}

fn tracks(lesson: &str) -> &'static [Track] {
    chunks::opening(lesson).map_or(&[][..], |entry| (entry.tracks)())
}

fn is_running(params: &Params, specs: &[Param], track: &Track) -> bool {
    (track.params.iter()).all(|(key, value)| params.get(specs, key) == *value)
}

fn start_command(lesson: &str, params: &Params, seed: u64, track: &Track) -> Command {
    // The fallback is never needed: a test checks that the lesson accepts every track's values.
    let params = chunks::opening(lesson)
        .and_then(|lesson| story_params(lesson, params, track))
        .unwrap_or_else(|| params.clone());
    Command::RestartWith { params, seed }
}

fn track_button(lang: Lang, run: &Session, track: &'static Track, on: &Callback<Command>) -> Html {
    let running = is_running(run.params(), run.param_specs(), track);
    let command = start_command(run.about().id, run.params(), run.seed(), track);
    html! {
        <button type="button" class="btn" aria-pressed={running.to_string()} disabled={running}
            onclick={on.reform(move |_: MouseEvent| command.clone())}>{ track.title.get(lang) }</button>
    }
}
