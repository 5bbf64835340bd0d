//! The text column beside the stage, with its tabs: story, free play, practice, tasks, experiments and reading.
//!
//! A `Slot` holds code from a chunk, and is empty until that chunk has loaded.
//!
//! A lesson can have several stories, which are called tracks. A course includes a [`Part`] of each of its lessons.

pub(in crate::ui) mod account;
pub(super) mod conditions;
pub(super) mod practice;
pub mod predict;
mod question;
pub(super) mod reading;
pub mod setup;
pub mod story;
mod story_end;
mod tab_address;
pub(super) mod tabs;
pub(super) mod tasks;
pub(super) mod tracks;
pub mod variants;

use crate::homework::course::Part;
use crate::i18n::{Lang, Text, fill};
use crate::session::{Choice, Params, PredictionView, StoryView, TaskView, VARIANT};
use crate::strings::Strings;
use crate::ui::browser::chunks::Slot;
use crate::ui::browser::chunks::{self, Chunk, use_chunks};
use crate::ui::browser::prose::Prose;
use crate::ui::browser::settings::{Prefs, use_prefs};
use crate::ui::model::command::Command;
pub use crate::ui::model::modes::{BUILD_TAB, MEASURE_TAB, STORY_TAB, TASKS_TAB};
use crate::ui::model::modes::{PLAY_TAB, PRACTICE_TAB, READING_TAB};
use crate::ui::model::player::task_end::TaskEnd;
use crate::ui::model::route::lessons_challenge_hash;
use crate::ui::site::progress::keep_solved;
use crate::ui::widgets::live_region::Live;
use crate::ui::widgets::tabs::{Tab, Tabs};
use conditions::ConditionsQuery;
use setup::Specs;
use std::cell::Cell;
use std::rc::Rc;
use story::{After, CARDS_SLOT, Showing, StoryPanel, Way};
use tracks::{next_track, recommended, track_tasks};
use variants::{choices, is_taken};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

thread_local! {
    /// True once the reader has been warned that the browser is not saving anything.
    static HAS_WARNED_OF_STORAGE: Cell<bool> = const { Cell::new(false) };
}

/// The tab with the variants.
pub const VARIANTS_TAB: &str = "variants";
/// The tab with the parameters.
pub const SETUP_TAB: &str = "setup";

// Positions in the bar of tabs.
const STORY_INDEX: usize = 0;
const PLAY_INDEX: usize = 1;
const PRACTICE_INDEX: usize = 2;

/// Draws a tab other than *Story* and *Play*, given its id.
pub(in crate::ui) type DrawTab = fn(&Prefs, &Props, &str) -> Html;

/// Filled by the chunk `panels`.
pub(in crate::ui) static TABS_SLOT: Slot<DrawTab> = Slot::new();

static PLAY: Text = Text::new("Play", "动手");
static PRACTICE: Text = Text::new("Practice", "练习");
static EXPERIMENTS: Text = Text::new("Experiments", "实验");
static READING: Text = Text::new("Reading", "阅读");

/// The properties of [`StoryColumn`].
#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    /// The name of the lesson.
    pub lesson: &'static str,
    /// The title of the lesson.
    pub title: AttrValue,
    /// The lesson's prose.
    pub prose: Prose,
    /// The story's cards, and which of them the run has reached.
    pub story: Rc<[StoryView]>,
    /// The state of playback.
    #[prop_or_default]
    pub way: Way,
    /// Which card is shown.
    #[prop_or_default]
    pub showing: Showing,
    /// The name of the tab that is shown.
    #[prop_or(STORY_TAB)]
    pub tab: &'static str,
    /// Whether presenter mode is on.
    #[prop_or_default]
    pub is_presenting: bool,
    /// Whether the card offers *Replay without …*.
    #[prop_or_default]
    pub offers_replay_without: bool,
    /// The question that has taken the card's place.
    pub prediction: Option<PredictionView>,
    /// The tasks and whether this run solves them.
    pub tasks: Rc<[TaskView]>,
    /// Gives the conditions of a task.
    #[prop_or(Callback::from(|_| Vec::new()))]
    pub conditions: ConditionsQuery,
    /// What followed the reader's act: in the tab of free play, below a task, or in the place of the story's card.
    #[prop_or_default]
    pub play: Option<Html>,
    /// The parameters that the lesson has.
    pub specs: Specs,
    /// This run's parameter values.
    pub params: Params,
    /// The seed of this run.
    pub seed: u64,
    /// False while the reader only watches a run that someone else played.
    #[prop_or(true)]
    pub own: bool,
    /// The stored run that the reader watches, by its name.
    #[prop_or_default]
    pub watched: Option<AttrValue>,
    /// The task that the reader works on.
    #[prop_or_default]
    pub task: Option<AttrValue>,
    /// What has solved that task.
    #[prop_or_default]
    pub evidence: Option<Rc<TaskEnd>>,
    /// Whether the reader has acted on their task, or has the tray open.
    #[prop_or_default]
    pub is_at_work: bool,
    /// Whether the run stands at its start until it gets a request.
    #[prop_or_default]
    pub awaits_request: bool,
    /// The parts of the lesson that the course includes, if it was opened from a course.
    #[prop_or_default]
    pub course: Option<Rc<Part>>,
    /// Gives the link of the run at this moment, as the value of `run=`, when it fits into one.
    #[prop_or(Callback::from(|()| None))]
    pub link: Callback<(), Option<String>>,
    /// Called with the reader's actions.
    pub on: Callback<Command>,
}

/// The story column.
#[component]
pub fn StoryColumn(props: &Props) -> Html {
    let prefs = use_prefs();
    let strings = prefs.strings();
    let bar = tabs(props.lesson, prefs.lang());
    let ids = Vec::from_iter(bar.iter().map(|tab| tab.id));
    // A sub-tab selects its parent in the bar.
    let tab_in_bar = match props.tab {
        BUILD_TAB => TASKS_TAB,
        SETUP_TAB => VARIANTS_TAB,
        tab => tab,
    };
    let reading_index = ids.len() - 1;
    let index = ids.iter().position(|id| *id == tab_in_bar).unwrap_or(reading_index);
    let on_select = props.on.reform(move |index: usize| Command::ShowTab(ids[index]));
    let is_story_or_play = matches!(index, STORY_INDEX | PLAY_INDEX);
    let placeholder = use_chunks(if is_story_or_play { &[] } else { &[Chunk::Panels] });
    let content = match (index, TABS_SLOT.get()) {
        (STORY_INDEX, _) => story(props),
        (PLAY_INDEX, _) => props.play.clone().unwrap_or_default(),
        (_, Some(draw)) => draw(&prefs, props, props.tab),
        (_, None) => placeholder.unwrap_or_default(),
    };
    // A question that does not replace the story's card is shown above the tabs.
    let question = CARDS_SLOT.get().zip(props.prediction.as_ref().filter(|_| !question_replaces_card(props)));
    html! {
        <div class="story-column" data-tab={props.tab}>
            if let Some(course) = &props.course { { course_line(strings, course) } }
            <h1 class="unseen">{ &props.title }</h1>
            { question.map(|(cards, asked)| (cards.question)(prefs.lang(), asked, props.prose, &props.on)) }
            <Tabs label={strings.story} tabs={bar} selected={index} {on_select}>
                { content }
            </Tabs>
            // Always one child, or Yew would build the tabs and their fields anew when the chunk arrives.
            <>{ PROGRESS_SLOT.get().map(|progress| (progress.solved_line)(props)) }</>
        </div>
    }
}

/// Whether a question takes the place of the story's card.
fn question_replaces_card(props: &Props) -> bool {
    let is_autoplay = props.way == Way::Alive;
    props.tab == STORY_TAB && props.watched.is_none() && !is_autoplay
}

/// The tabs in a lesson's bar.
pub(in crate::ui) fn tabs(lesson: &str, lang: Lang) -> Vec<Tab> {
    let mut tabs = Vec::from(parts(lang));
    tabs.insert(PLAY_INDEX, Tab::new(PLAY_TAB, PLAY.get(lang)));
    if crate::lessons::practice::IDS.contains(&lesson) {
        tabs.insert(PRACTICE_INDEX, Tab::new(PRACTICE_TAB, PRACTICE.get(lang)));
    }
    tabs
}

/// The tabs other than *Play* and *Practice*. One that has sub-tabs has the id of the first.
pub fn parts(lang: Lang) -> [Tab; 4] {
    [
        Tab::new(STORY_TAB, Strings::of(lang).part_story),
        Tab::new(TASKS_TAB, Strings::of(lang).part_tasks),
        Tab::new(VARIANTS_TAB, EXPERIMENTS.get(lang)),
        Tab::new(READING_TAB, READING.get(lang)),
    ]
}

/// Shows which course the lesson was opened from.
fn course_line(strings: &Strings, course: &Part) -> Html {
    let title = course.title().and_then(|title| js_sys::decode_uri_component(title).ok());
    let title = title.map(|title| format!(" · {title}"));
    html! {
        <a class="story-column__course" href={format!("#/course?{}", course.query())}>
            { strings.course }{ title }
        </a>
    }
}

/// What the column does with the reader's progress. It comes with the chunk `actions`.
pub struct Progress {
    solved_line: fn(&Props) -> Html,
    after: fn(&Props) -> After,
}

/// Filled by the chunk `actions`.
pub(in crate::ui) static PROGRESS_SLOT: Slot<Progress> = Slot::new();

pub(crate) static PROGRESS: Progress =
    Progress { solved_line: |props| html! { <SolvedLine ..props.clone() /> }, after };

/// Saves the solved tasks whenever they change, and shows a line on those that were last solved by the way.
#[component]
fn SolvedLine(props: &Props) -> Html {
    let line = use_state_eq(|| None);
    let set_line = line.setter();
    let (strings, props) = (use_prefs().strings(), props.clone());
    let earns_credit = tasks::counts(&props);
    use_effect_with((props.tasks.clone(), earns_credit), move |(_, earns_credit)| {
        // Watching a solution solves nothing.
        set_line.set(if *earns_credit { save_solved(strings, &props) } else { None });
    });
    html! { if let Some(line) = &*line { <p class="story-column__solved">{ line }<Live text={line.clone()} /></p> } }
}

/// Saves the tasks that the run solves. Returns a line on the newly solved ones, except one that has its own card.
fn save_solved(strings: &Strings, props: &Props) -> Option<String> {
    let (lesson, prose, tasks, on) = (props.lesson, props.prose, &props.tasks, &props.on);
    let link = props.link.clone();
    let (newly_solved, is_saved) = keep_solved(lesson, tasks, &link);
    if !Chunk::Links.is_here() && tasks.iter().any(|task| task.solved.is_some()) {
        // Without the chunk `links`, the tasks were saved without the run's link, which a hand-in needs. Save them
        // again once it has loaded.
        let tasks = tasks.clone();
        spawn_local(async move {
            if Chunk::Links.fetch().await.is_ok() {
                keep_solved(lesson, &tasks, &link);
            }
        });
    }
    if !is_saved && !HAS_WARNED_OF_STORAGE.replace(true) {
        on.emit(Command::Warn(strings.actions().unkept));
    }
    let has_card = |id: &str| props.tab == TASKS_TAB && props.task.as_deref() == Some(id);
    let titles =
        Vec::from_iter(newly_solved.iter().filter(|id| !has_card(id)).map(|id| prose.title(&format!("task.{id}"))));
    (!titles.is_empty()).then(|| fill(strings.actions().task_solved_now, &[&titles.join(" · ")]))
}

/// What the end of the story offers.
fn after(props: &Props) -> After {
    let entry = chunks::opening(props.lesson);
    let is_offered = |value| entry.is_none_or(|entry| (entry.offers)(&props.params, VARIANT, value));
    // Value 0 is the correct protocol.
    let is_allowed = |it: &&Choice| it.value != 0 && is_offered(it.value) && is_taken(&props.course, it);
    let allowed = || choices(props.specs).unwrap_or_default().iter().filter(is_allowed);
    let tasks = track_tasks(props);
    // A demonstration's own variant is that of a task which it recommends.
    let is_recommended = |it: &&Choice| {
        recommended(props).is_some() && tasks.iter().any(|task| task.params.contains(&(VARIANT, it.value)))
    };
    let variant = allowed().find(is_recommended).or_else(|| allowed().next());
    After {
        lesson: props.lesson,
        tasks: tasks.into(),
        variant: variant.map(|choice| &choice.label),
        track: next_track(props).map(|(track, command)| (&track.title, command)),
        on: props.on.clone(),
    }
}

/// The first tab: the story.
fn story(props: &Props) -> Html {
    let (prose, on) = (props.prose, props.on.clone());
    let after = PROGRESS_SLOT.get().map_or_else(After::default, |progress| (progress.after)(props));
    let asked = props.prediction.clone().filter(|_| question_replaces_card(props));
    // A challenge would lead out of a course.
    let challenge = lessons_challenge_hash(props.lesson).filter(|_| props.course.is_none()).map(AttrValue::from);
    html! {
        <StoryPanel story={props.story.clone()} watched={props.watched.clone()} way={props.way} showing={props.showing}
            offers_replay_without={props.offers_replay_without} followed={props.play.clone()} {asked} {challenge} {after} {prose} {on} />
    }
}
