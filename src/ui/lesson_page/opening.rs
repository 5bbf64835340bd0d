//! Initialising a lesson page: its settings and its run.

use super::actions_chunk::ACTIONS_SLOT;
use super::deadline::Deadline;
use super::{Ask, LessonPage, Links, Mode, Msg, Props, Words, sharing};
use crate::homework::course::Part;
use crate::i18n::{Lang, fill};
use crate::lessons::{Opening, living_run, stories};
use crate::scene::{Chart, Stretch};
use crate::session::{LinkError, ParamError, Params, Session, TaskView, asked_rule};
use crate::ui::browser::chunks;
use crate::ui::browser::enrolment;
use crate::ui::browser::focus::{come_to, focus_on};
use crate::ui::browser::resume;
use crate::ui::browser::settings::{Prefs, Settings};
use crate::ui::browser::site_url;
use crate::ui::browser::texts;
use crate::ui::model::act::Act;
use crate::ui::model::modes::{Arrival, Event, Modes, READING_TAB};
use crate::ui::model::route::{CARD, LessonRoute, READ, asked, asked_story, asks_playground};
use crate::ui::model::run::RunCell;
use crate::ui::model::run::cell;
use crate::ui::model::stories::task_params;
use crate::ui::model::walk::{place_of, walk_to};
use crate::ui::stage::timeline::LanesQuery;
use crate::ui::widgets::notices::Tone;
use kit::session::Playable;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The seed of a lesson that was opened without a link: everybody sees the same first run.
const FIRST_SEED: u64 = 1;
/// A strip with room for so many lanes can take two more, closer together.
const LANES_ROOMY: usize = 6;

/// The settings and a handle that subscribes to changes; outside the app, the saved settings.
pub fn prefs(ctx: &Context<LessonPage>) -> (Prefs, Option<ContextHandle<Prefs>>) {
    match ctx.link().context(ctx.link().callback(Msg::Prefs)) {
        Some((prefs, handle)) => (prefs, Some(handle)),
        None => {
            let settings = Settings::load();
            let set = Callback::noop();
            (Prefs { settings, set }, None)
        }
    }
}

/// The name of this entry of the browser's history, for pages whose moments are kept.
pub fn entry(props: &Props) -> Option<String> {
    match props.route.embed || props.opened.is_some() {
        true => None,
        false => resume::entry(),
    }
}

/// The parts of the lesson that the course includes, if it was opened from a course.
pub fn course(route: &LessonRoute) -> Option<Rc<Part>> {
    Part::of(route.course.as_ref()?, &route.id).map(Rc::new)
}

/// How a page begins, and why it has no run if it has none.
pub type Opened = (Modes, Option<LinkError>);

/// Whether an address opens a lesson that plays by itself, unless the reader wants lessons to open `from_start`.
pub fn autoplays(route: &LessonRoute, from_start: bool) -> bool {
    let hash = site_url::asked();
    let asks_place = asks_playground(&hash) || asked(&hash, CARD).or(asked(&hash, READ)).is_some();
    let is_asked_for = route.brings_run() || route.embed || route.task.is_some() || asks_place;
    !(from_start || is_asked_for) && story(route).is_none() && enrolment::own().is_none()
}

/// Whether a page needs the chunk `links` from its start: to read a run's link, or to draw a partition that lies on the
/// way to the card that it opens at.
pub fn needs_links(route: &LessonRoute) -> bool {
    route.brings_run() || resume::is_kept() || asked(&site_url::asked(), CARD).is_some()
}

/// The page's initial run: an autoplaying lesson, unless the reader left a run here or asked for another.
pub fn begin(props: &Props, entry: Option<&str>, from_start: bool) -> Opened {
    let is_new = props.opened.is_none() && entry.and_then(resume::kept).is_none();
    let lives = is_new && autoplays(&props.route, from_start);
    match (lives.then(|| living(&props.route.id, false)).flatten(), ACTIONS_SLOT.get()) {
        (None, Some(actions)) => (actions.open)(props, entry),
        (run, _) => (Modes::alive(chunks::opening(&props.route.id), run), None),
    }
}

/// The run as the reader left it, or else the one that the URL specifies.
pub fn open_asked(props: &Props, entry: Option<&str>) -> Opened {
    let ((run, failed), kept) = match reopen(props, entry) {
        Some((run, kept)) => ((Some(run), None), Some(kept)),
        None => (open(props), None),
    };
    let task = entry.filter(|_| kept.is_some()).and_then(resume::task).or(props.route.task.clone());
    let arrival = Arrival {
        route: &LessonRoute { task, ..props.route.clone() },
        asks_playground: asks_playground(&site_url::asked()),
        saved_owner: kept.map(|kept| (kept.own, entry.and_then(resume::played_from))),
        seed: enrolment::seed(FIRST_SEED),
    };
    let modes = run.map(|run| Modes::arrive(chunks::opening(&props.route.id), run, &arrival));
    (modes.unwrap_or_default(), failed)
}

/// The place of the story that the address asks for, or else of the course's first; `None` for the lesson's own first.
fn story(route: &LessonRoute) -> Option<usize> {
    let (hash, course) = (site_url::asked(), course(route));
    let names = || stories(&route.id).iter().map(|story| story.name);
    let named = names().position(|name| Some(name) == asked_story(&hash));
    let taken = || names().position(|name| course.as_ref().is_none_or(|it| it.has_story(name)));
    named.or_else(|| taken().filter(|place| *place > 0))
}

/// An autoplaying run of a lesson.
fn living(lesson: &str, again: bool) -> Option<RunCell> {
    let opening = chunks::opening(lesson)?;
    let run = match again {
        true => living_run(opening, true),
        false => super::prepared::living(opening),
    };
    run.map(cell)
}

/// The run as it stood when this entry of the browser's history was left, if it was, and whose it was.
fn reopen(props: &Props, entry: Option<&str>) -> Option<(RunCell, resume::Kept)> {
    let opening = chunks::opening(&props.route.id)?;
    let kept = resume::kept(entry?)?;
    let run = run_of(props, opening, &kept.link).ok()?;
    run.borrow_mut().set_violation_stops(true);
    Some((run, kept))
}

/// The run of a link, which is replayed now unless that was done beforehand.
fn run_of(props: &Props, opening: &Opening, link: &str) -> Result<RunCell, LinkError> {
    match &props.replayed {
        Some((replayed, run)) if replayed == link => Ok(run.0.clone()),
        _ => (opening.open_link)(link).map(cell),
    }
}

/// Opens the run that the URL specifies.
fn open(props: &Props) -> (Option<RunCell>, Option<LinkError>) {
    if let Some(opened) = &props.opened {
        opened.0.borrow_mut().set_violation_stops(true);
        return (Some(opened.0.clone()), None);
    }
    let Some(entry) = chunks::opening(&props.route.id) else {
        return (None, None);
    };
    let opened = match &props.route.run {
        Some(link) => run_of(props, entry, link),
        None => {
            // In a frame of someone else's page there is no way to the other parts, so there it is the whole.
            let defaults = Params::defaults(entry.params);
            let track = story(&props.route).and_then(|place| (entry.tracks)().get(place));
            let first = match track {
                Some(track) => (defaults.with_each(entry.params, track.params)).unwrap_or(defaults),
                None if props.route.embed && !asks_playground(&site_url::asked()) => defaults,
                None => entry.first_params(),
            };
            let mut run = anew(entry, first, props.route.task.as_deref());
            if let (Ok(run), Some(card)) = (&mut run, asked(&site_url::asked(), CARD)) {
                walk_to(&mut **run, card);
            }
            run.map(cell).map_err(|_| LinkError::Refused)
        }
    };
    match opened {
        Ok(run) => {
            // In a frame of someone else's page there is no story to put questions in.
            run.borrow_mut().set_questions(!props.route.embed);
            run.borrow_mut().set_violation_stops(true);
            (Some(run), None)
        }
        Err(error) => (None, Some(error)),
    }
}

/// A lesson from its start, set up as the task asks that the reader came for.
fn anew(entry: &Opening, first: Params, task: Option<&str>) -> Result<Box<dyn Session>, ParamError> {
    let run = (entry.open)(first, enrolment::seed(FIRST_SEED))?;
    let tasks = run.tasks();
    // To set up a task that asks for a rule would give the rule away.
    let is_asked = |view: &&TaskView| Some(view.id) == task && asked_rule(view.id).is_none();
    match tasks.iter().find(is_asked).and_then(|view| task_params(entry, view.params)) {
        Some(params) => (entry.open)(params, run.seed()),
        None => Ok(run),
    }
}

impl LessonPage {
    /// Takes note of what the first run brings with it, and keeps its moments.
    pub(super) fn note_source(&mut self, route: &LessonRoute) {
        let (run, source) = (self.run.as_ref(), &mut self.source);
        source.said = sharing::said(route);
        if let Some(run) = run.filter(|_| !self.modes.shown().own) {
            let run = run.borrow();
            let status = run.status();
            source.brought_at = route.run.as_ref().map(|_| (status.step, status.now));
            source.deadline = Deadline::of(route, run.as_ref());
        }
        if self.modes.shown().player.is_some() {
            self.set_stops();
            self.enter_playground();
        }
        if let Some(task) = self.source.entry.as_deref().and_then(resume::task) {
            self.task = Some(task.into());
        }
        let is_new = !resume::is_kept();
        if is_new {
            self.report_unknown_card();
        }
        if is_new && !route.embed {
            self.join_lecture();
        }
        let was_read = self.source.entry.as_deref().and_then(resume::read_at).is_some();
        if was_read || is_new && !route.embed && asked(&site_url::asked(), READ).is_some() {
            self.links.ask.emit(Ask::Tab(READING_TAB));
        }
        self.keep_moments();
    }

    fn report_unknown_card(&mut self) -> Option<()> {
        let hash = site_url::asked();
        let card = asked(&hash, CARD)?;
        let is_known = place_of(&**self.run.as_ref()?.borrow(), card).is_some();
        (!is_known).then(|| self.notify(Tone::Info, fill(self.prefs.strings().actions().card_unknown, &[card])))
    }

    /// Scrolls to and focuses what the last action asked for.
    pub(super) fn move_attention(&mut self) {
        if let Some(come) = self.attention.come.take() {
            come_to(come);
        }
        if let Some(focus) = self.attention.focus.take() {
            focus_on(focus);
        }
    }

    /// The run of the opening has come to its end: another goes on.
    pub(super) fn live_again(&mut self, ctx: &Context<Self>) {
        let lesson = self.run.as_ref().map(|run| run.borrow().about().id);
        if let Some(run) = lesson.and_then(|lesson| living(lesson, true)) {
            self.modes.live_on(run.clone());
            self.run = Some(run);
            self.links = Links::new(ctx.link(), self.run.clone(), self.prefs.lang());
            self.playback.silent = 0;
            self.refresh();
        }
    }

    /// Ends the initial autoplay when the reader acts: the story starts a fresh run, whereas acting on the current
    /// run keeps it. Returns true if there is nothing more to do, because the first story card is shown from the
    /// start and has yet to be read.
    pub(super) fn end_opening(&mut self, act: &Act) -> bool {
        if self.modes.shown().mode != Mode::Alive {
            return false;
        }
        match act {
            Act::Continue | Act::GoOn => self.restart_same(None),
            Act::Onward if !self.is_playing() => self.restart_same(None),
            Act::Step | Act::StepBack | Act::NextInteresting | Act::Seek(_) | Act::SeekTime(_) | Act::Speed(_) => {
                self.change(Event::TakeOver)
            }
            _ => {}
        }
        let begins = matches!(act, Act::Continue | Act::GoOn | Act::Onward) && self.modes.shown().mode != Mode::Alive;
        let is_there = begins && self.data.story.iter().any(|step| step.reached.is_some());
        if is_there {
            self.attention.come = Some(".story__onward");
        }
        is_there
    }

    /// Gets the prose in the reader's language: at once when it was read before.
    pub(super) fn fetch_words(&mut self, ctx: &Context<Self>) {
        let (Some(run), lang) = (&self.run, self.lang()) else {
            return;
        };
        let lesson = run.borrow().about().id;
        self.reading.words = texts::known(lesson, lang).map_or(Words::Waiting, Words::Here);
        if self.reading.words == Words::Waiting {
            let link = ctx.link().clone();
            spawn_local(async move {
                link.send_message(Msg::Prose(lang, texts::fetch(lesson, lang, false).await));
            });
        }
    }

    /// Fetches the prose outside the story, once the initial prose has loaded.
    pub(super) fn fetch_more_words(&mut self, ctx: &Context<Self>) {
        let (Some(run), Words::Here(prose), lang) = (&self.run, self.reading.words, self.lang()) else {
            return;
        };
        if prose.is_whole() {
            return;
        }
        let (link, lesson) = (ctx.link().clone(), run.borrow().about().id);
        spawn_local(async move {
            match texts::fetch(lesson, lang, true).await {
                Some(prose) => link.send_message(Msg::Prose(lang, Some(prose))),
                None => link.send_message(Msg::NoMoreWords),
            }
        });
    }
}

/// The query for the chart below the stage, if the run has one.
pub fn chart(run: RunCell, lang: Lang) -> Option<Callback<Stretch, Option<Chart>>> {
    let has_one = run.borrow().chart(lang).is_some();
    has_one.then(|| Callback::from(move |window| run.borrow().chart_in(window, lang)))
}

/// The query for the history strip.
pub fn lanes(run: RunCell, lang: Lang) -> LanesQuery {
    Callback::from(move |(stretch, actors, room): (_, Rc<Vec<_>>, usize)| {
        let run = run.borrow();
        let nodes = run.nodes();
        let all: Vec<_> = nodes.iter().map(|(id, ..)| *id).collect();
        let first = actors.strip_suffix(&all[..]);
        let is_steady = first.is_some() || actors.is_empty();
        let has_clients = nodes.iter().any(|(.., is_server)| !is_server);
        let most = if room >= LANES_ROOMY && (is_steady || !has_clients) { room + 2 } else { room };
        let shows_all = nodes.len() <= most && (is_steady || nodes.len() > room);
        if shows_all {
            run.lanes(stretch, &[], most, lang)
        } else {
            run.lanes(stretch, first.unwrap_or(&actors), room, lang)
        }
    })
}

/// A random seed; in a course that gives each student their own, one of those.
pub fn any_seed() -> u64 {
    enrolment::seed((js_sys::Math::random() * 1e9) as u64)
}

/// Marks the document as being presented, for the style sheets.
pub fn wear_presenter(on: bool) {
    let root = web_sys::window().and_then(|window| window.document()).and_then(|document| document.document_element());
    if let Some(root) = root {
        // Refused only for names that are no class names.
        let _ = root.class_list().toggle_with_force("presenter", on);
    }
}
