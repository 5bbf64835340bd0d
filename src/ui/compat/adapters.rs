//! The released functions and structs whose signatures have an [`Act`]. Each passes its work on to the page's own.
#![allow(deprecated)]

use super::act::Act;
use super::conversions::to_act;
use crate::homework::course::Part;
use crate::i18n::{Lang, Text};
use crate::session::{
    EventRow, FaultSpan, Operation, Params, PredictionView, PropertyView, Session, Status, TaskView, Track,
};
use crate::sim::Micros;
use crate::strings::Strings;
use crate::ui::column::setup::Specs;
use crate::ui::lesson_page::keys::{self, Listener};
use crate::ui::model::command::Command;
use crate::ui::model::prose::Prose;
use crate::ui::stage::transport::{Speeds, paces, steps, transport_more};
use crate::ui::stage::violation_card::Violation;
use crate::ui::{column, inspector, stage};
use std::rc::Rc;
use yew::html::IntoPropValue;
use yew::prelude::*;

/// A callback that passes each command on as an act, and drops those for which there is none.
fn as_acts(on: &Callback<Act>) -> Callback<Command> {
    let on = on.clone();
    Callback::from(move |command| {
        if let Some(act) = to_act(command) {
            on.emit(act);
        }
    })
}

/// Starts listening for the page's keyboard shortcuts and emits their actions.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn listen(on_key: Callback<Act>) -> Option<Listener> {
    keys::listen(as_acts(&on_key))
}

/// The button that plays and pauses.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn play_button(strings: &Strings, status: &Status, playing: bool, on: &Callback<Act>) -> Html {
    stage::transport::play_button(strings, status, playing, &as_acts(on))
}

/// Steps, time, speed and new runs. Takes the current and the initial speed in thousandths of real time.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn transport(
    strings: &Strings,
    status: &Status,
    (speed_milli, usual_milli): (u32, u32),
    on: &Callback<Act>,
) -> Html {
    let lang = strings.lang();
    let speeds = Speeds { chosen_milli: (speed_milli != usual_milli).then_some(speed_milli), usual_milli };
    let on = as_acts(on).reform(move |command| match command {
        Command::UseReadingSpeed => Command::SetSpeed(usual_milli),
        other => other,
    });
    html! { <>{ steps(lang, status, None, None, &on) }{ paces(lang, speeds, &on) }{ transport_more(strings, speeds, &on) }</> }
}

/// The card of a violated property.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn violation_card(strings: &Strings, violation: &Violation, on: &Callback<Act>) -> Html {
    stage::violation_card::violation_card(strings, violation, &as_acts(on))
}

/// The properties and their verdicts.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn checks_panel(lang: Lang, properties: &[PropertyView], on: &Callback<Act>) -> Html {
    inspector::checks::checks_panel(lang, properties, &as_acts(on))
}

/// The client requests and their outcomes up to `now`, and the faults in that period.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn history(lang: Lang, shown: &(Vec<Operation>, Vec<FaultSpan>), now: Micros, on: &Callback<Act>) -> Html {
    inspector::history::history(lang, shown, now, &as_acts(on))
}

/// The chain of causes of one event: `rows` in order, ending with the event itself.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn why_card(strings: &Strings, rows: &[EventRow], on: &Callback<Act>) -> Html {
    inspector::why::reasons_card(strings.lang(), &[], rows, &as_acts(on))
}

/// The question, its options and, once answered, the actual outcome with an explanation.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn prediction_card(lang: Lang, prediction: &PredictionView, prose: Prose, on: &Callback<Act>) -> Html {
    column::predict::prediction_card(lang, prediction, prose, &as_acts(on))
}

/// A button for each story of the lesson.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn tracks_row(lang: Lang, run: &dyn Session, on: &Callback<Act>) -> Html {
    column::tracks::tracks_row_in(None, lang, run, &as_acts(on))
}

/// The next story, and the act that begins it.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn next_track(props: &column::Props) -> Option<(&'static Track, Act)> {
    let (track, command) = column::tracks::next_track(props)?;
    Some((track, to_act(command)?))
}

/// The data that [`variants_panel`] shows.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub struct VariantsProps {
    /// The name of the lesson.
    pub lesson: &'static str,
    /// The lesson's prose.
    pub prose: Prose,
    /// The parameters that the lesson has.
    pub specs: Specs,
    /// This run's parameter values.
    pub params: Params,
    /// The seed of this run.
    pub seed: u64,
    /// The parts of the lesson that the course includes, if it was opened from a course.
    pub course: Option<Rc<Part>>,
    /// Called with the reader's actions.
    pub on: Callback<Act>,
}

/// The correct protocol and its broken variants; choosing one begins a new run.
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
pub fn variants_panel(lang: Lang, props: &VariantsProps) -> Html {
    let props = column::variants::Props {
        lesson: props.lesson,
        prose: props.prose,
        specs: props.specs,
        params: props.params.clone(),
        seed: props.seed,
        course: props.course.clone(),
        on: as_acts(&props.on),
    };
    column::variants::variants_panel(lang, &props)
}

/// The follow-ups offered at the end of the story.
#[derive(Clone, PartialEq, Debug, Default)]
#[doc(hidden)]
#[deprecated(note = "the page does not use it")]
#[allow(missing_docs)]
pub struct After {
    pub lesson: &'static str,
    /// The tasks, and whether they are solved.
    pub tasks: Rc<[TaskView]>,
    /// The first broken variant, if the lesson has one.
    pub variant: Option<&'static Text>,
    /// The title of the lesson's next story, and the act that begins it.
    pub track: Option<(&'static Text, Act)>,
    /// Opens a tab of the story column by its name.
    pub on_tab: Callback<&'static str>,
    /// Begins the task of that name.
    pub on_task: Callback<&'static str>,
}

/// Lets `StoryPanel` take an [`After`] as its property `after`.
impl IntoPropValue<column::story::After> for After {
    fn into_prop_value(self) -> column::story::After {
        let Self { lesson, tasks, variant, track, on_tab, on_task } = self;
        let track = track.map(|(title, act)| (title, act.into()));
        let on = Callback::from(move |command| match command {
            Command::ShowTab(tab) => on_tab.emit(tab),
            Command::StartTask(task) => on_task.emit(task),
            _ => {}
        });
        column::story::After { lesson, tasks, variant, track, on }
    }
}
