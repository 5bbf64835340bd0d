//! The short lessons under the roof of one: which of them a run is of, and the way to the others.

use super::story_column::Props;
use crate::i18n::{Lang, Text};
use crate::lessons::stories;
use crate::session::{Param, Params, Session, TaskView, Track};
use crate::strings::Strings;
use crate::ui::act::Act;
use crate::ui::chunks;
use yew::prelude::*;

/// What the stories after a lesson's first are.
pub static FURTHER: Text = Text::new("Going further", "进阶");

/// A button for each, which begins a run of it; nothing for a lesson that is all one.
pub fn tracks_row(lang: Lang, run: &dyn Session, on: &Callback<Act>) -> Html {
    let Some((core, further)) = tracks(run.about().id).split_first() else {
        return Html::default();
    };
    html! {
        <div class="tracks" role="group" aria-label={Strings::of(lang).actions().tracks}>
            { choice(lang, run, core, on) }
            <p class="quiet">{ FURTHER.get(lang) }</p>
            { for further.iter().map(|track| choice(lang, run, track, on)) }
        </div>
    }
}

/// The track that a run is of.
pub fn running_track(run: &dyn Session) -> Option<&'static Track> {
    let mut tracks = tracks(run.about().id).iter();
    tracks.find(|track| is_running(run.params(), run.param_specs(), track))
}

/// The next track after the one that is running, of those that the course has, and the act that begins it.
pub fn next_track(props: &Props) -> Option<(&'static Track, Act)> {
    let (all, specs) = (tracks(props.lesson), props.specs.0);
    let here = all
        .iter()
        .position(|track| is_running(&props.params, specs, track))?;
    let is_taken = |place: &usize| match (&props.course, stories(props.lesson).get(*place)) {
        (Some(course), Some(story)) => course.has_story(story.name),
        _ => true,
    };
    let track = &all[(here + 1..all.len()).find(is_taken)?];
    Some((track, begin(&props.params, specs, props.seed, track)))
}

/// The tasks of the running track. A track without any leads on to all tasks of the lesson.
pub fn track_tasks(props: &Props) -> Vec<TaskView> {
    let track = tracks(props.lesson)
        .iter()
        .find(|track| is_running(&props.params, props.specs.0, track));
    let is_own = |task: &TaskView| track.is_some_and(|track| track.admits(task.params));
    let mut tasks = props.tasks.to_vec();
    if tasks.iter().any(is_own) {
        tasks.retain(is_own);
    }
    tasks
}

fn tracks(lesson: &str) -> &'static [Track] {
    chunks::opening(lesson).map_or(&[][..], |entry| (entry.tracks)())
}

fn is_running(params: &Params, specs: &[Param], track: &Track) -> bool {
    (track.params.iter()).all(|(key, value)| params.get(specs, key) == *value)
}

fn begin(params: &Params, specs: &[Param], seed: u64, track: &Track) -> Act {
    // A track is made of values that its lesson allows, which a test of every track holds.
    let params = params
        .with_each(specs, track.params)
        .unwrap_or_else(|_| params.clone());
    Act::Restart { params, seed }
}

fn choice(lang: Lang, run: &dyn Session, track: &'static Track, on: &Callback<Act>) -> Html {
    let running = is_running(run.params(), run.param_specs(), track);
    let act = begin(run.params(), run.param_specs(), run.seed(), track);
    html! {
        <button type="button" class="btn" aria-pressed={running.to_string()} disabled={running}
            onclick={on.reform(move |_: MouseEvent| act.clone())}>{ track.title.get(lang) }</button>
    }
}
