//! Connects a [`RunPlayer`] to the browser: animation frames, keys, the pointer, settings and the lesson's prose.
//! Each component that shows a run has one driver. The component forwards its messages to `update`, and calls `sync`
//! after changing the player directly.

use super::actions_chunk::ACTIONS_SLOT;
use super::callbacks::{Callbacks, RunQueries};
use super::effects::{BrowserEffects, prefers_inspector};
use super::keys;
use super::tools_chunk::TOOLS_SLOT;
use super::views::View;
use crate::i18n::Lang;
use crate::ui::browser::animation::{Frames, advance, is_phone, reduced_motion};
use crate::ui::browser::deferred::is_beginning;
use crate::ui::browser::focus::is_on_page;
use crate::ui::browser::settings::{Prefs, Settings};
use crate::ui::browser::{enrolment, texts};
use crate::ui::model::command::Command;
use crate::ui::model::modes::hides_stage;
use crate::ui::model::player::{Platform, RunId, RunPlayer};
use crate::ui::model::prose::Prose;
use crate::ui::model::thing::Thing;
use crate::ui::stage::Painter;
use kit::board::Staging;
use std::cell::OnceCell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::html::Scope;
use yew::prelude::*;

/// The messages of a component that shows a run.
pub enum Msg {
    /// An animation frame, with its time in milliseconds.
    Frame(f64),
    /// A command from the learner.
    Command(Command),
    /// The learner cancelled the commands that are queued until the chunk `actions` loads.
    DropQueue,
    /// The settings have changed.
    Prefs(Prefs),
    /// A chunk of the page's code has loaded.
    ChunkLoaded,
    /// The result of fetching a lesson's prose in a language. `None` if the fetch failed.
    Prose(&'static str, Lang, Option<Prose>),
    /// The learner wants another attempt at fetching the prose.
    RetryProse,
    /// The glossary term under the pointer, if any.
    HoverTerm(Option<AttrValue>),
    /// The stage element (such as a node or a message) under the pointer, if any.
    HoverThing(Option<Thing>),
    /// Sent by a timer to continue computing the consequences of the learner's last act.
    Narrate,
}

pub struct Driver {
    prefs: Prefs,
    _prefs_subscription: Option<ContextHandle<Prefs>>,
    on: Callbacks,
    /// Made on first use, for the run and the language in `queries_key`.
    queries: OnceCell<RunQueries>,
    queries_key: (RunId, Lang),
    /// The lesson and the language of the last request for prose.
    prose_key: Option<(&'static str, Lang)>,
    has_prose_failed: bool,
    keys: Option<keys::Listener>,
    frames: Frames,
    painter: Painter,
    /// The step number and the staging at the last call of `paint`.
    painted: (u32, Rc<Staging>),
    prefers_reduced_motion: bool,
    hovered_term: Option<AttrValue>,
    hovered_thing: Option<Thing>,
    effects: BrowserEffects,
}

impl Driver {
    pub fn new(component: &Scope<impl Component<Message = Msg>>) -> Self {
        Self::with_sender(component.callback(|msg: Msg| msg), component.context(component.callback(Msg::Prefs)))
    }

    /// `context` is `None` if no ancestor component provides `Prefs`. The settings are then loaded from storage.
    fn with_sender(send: Callback<Msg>, context: Option<(Prefs, ContextHandle<Prefs>)>) -> Self {
        let (prefs, subscription) = context.unzip();
        Self {
            prefs: prefs.unwrap_or_else(|| Prefs { settings: Settings::load(), set: Callback::noop() }),
            _prefs_subscription: subscription,
            on: Callbacks::new(&send),
            queries: OnceCell::new(),
            queries_key: Default::default(),
            prose_key: None,
            has_prose_failed: false,
            keys: None,
            frames: Frames::new(move |frame_ms| send.emit(Msg::Frame(frame_ms))),
            painter: Painter::default(),
            painted: (u32::MAX, Rc::default()),
            prefers_reduced_motion: reduced_motion(),
            hovered_term: None,
            hovered_thing: None,
            effects: BrowserEffects::new(),
        }
    }

    pub fn settings(&self) -> Settings {
        self.prefs.settings
    }

    pub fn lang(&self) -> Lang {
        self.prefs.lang()
    }

    pub fn callbacks(&self) -> &Callbacks {
        &self.on
    }

    pub fn set_prefs(&mut self, prefs: Prefs) {
        self.prefs = prefs;
    }

    pub fn platform(&self) -> Platform {
        let painter = self.painter.clone();
        Platform {
            advance,
            now_ms: js_sys::Date::now,
            prefers_reduced_motion: reduced_motion,
            is_phone,
            prefers_inspector,
            is_guess_unfolded: || is_on_page(".guess[open]"),
            student_seed: enrolment::seed,
            random_seed: || (js_sys::Math::random() * 1e9) as u64,
            repairs: |run| TOOLS_SLOT.get().map_or_else(Vec::new, |chunk| (chunk.tools.repairs)(run)),
            link_length_px: Box::new(move |from, to| painter.length(from, to)),
        }
    }

    pub fn view<'a>(&'a self, player: &'a RunPlayer) -> View<'a> {
        let snapshot = player.snapshot();
        View {
            player,
            snapshot,
            explanation: player.explanation(),
            staging: snapshot.staging.clone(),
            stage_marks: player.explanation().stage_marks().clone(),
            lane_nodes: player.explanation().lane_nodes().unwrap_or(&snapshot.lane_nodes).clone(),
            lang: self.lang(),
            strings: self.prefs.strings(),
            on: &self.on,
            queries: self.queries.get_or_init(|| RunQueries::new(player.run(), self.lang())),
            painter: &self.painter,
            hovered_term: self.hovered_term.as_deref(),
            hovered_thing: self.hovered_thing,
            has_shortcuts: self.prefs.settings.keys,
            has_prose_failed: self.has_prose_failed,
            needs_stage_hint: self.effects.needs_stage_hint(),
        }
    }

    /// Returns whether the component has to render again.
    pub fn update(&mut self, player: &mut RunPlayer, msg: Msg) -> bool {
        match (msg, ACTIONS_SLOT.get()) {
            (Msg::Frame(frame_ms), _) => return self.play_frame(player, frame_ms),
            (Msg::Command(command), Some(actions)) => (actions.player_command)(player, command),
            (Msg::Narrate, Some(actions)) => return (actions.compute_explanation)(&mut self.effects, player, &self.on),
            (Msg::Prefs(prefs), _) => self.set_prefs(prefs),
            (Msg::ChunkLoaded, _) => refresh(player),
            (Msg::Prose(lesson, lang, prose), _) => self.receive_prose(player, lesson, lang, prose),
            (Msg::RetryProse, _) => self.prose_key = None,
            (Msg::HoverTerm(term), _) if term != self.hovered_term => self.hovered_term = term,
            (Msg::HoverThing(thing), _) if thing != self.hovered_thing => self.hovered_thing = thing,
            _ => return false,
        }
        self.sync(player);
        true
    }

    /// Sends a command to the player. Calling the player directly would duplicate its code in the caller's chunk.
    pub fn command(&mut self, player: &mut RunPlayer, command: Command) {
        self.update(player, Msg::Command(command));
    }

    /// Updates the prose, key listener, animation and stage to match the player, and performs the player's effects.
    pub fn sync(&mut self, player: &mut RunPlayer) {
        player.set_lang(self.lang());
        self.request_prose(player);
        let queries_key = (player.run_id(), self.lang());
        if self.queries_key != queries_key {
            self.queries_key = queries_key;
            self.queries.take();
        }
        // In the tab *Reading* the keys must scroll the page, and *Practice* has its own.
        if !self.prefs.settings.keys || hides_stage(player.modes().tab()) {
            self.keys = None;
        } else if self.keys.is_none() {
            self.keys = keys::listen(self.on.command.clone());
        }
        if player.clock().is_running() {
            self.frames.start();
        } else {
            self.frames.stop();
            self.prefers_reduced_motion = reduced_motion();
        }
        self.paint(player);
        if let Some(actions) = ACTIONS_SLOT.get() {
            (actions.perform_effects)(&mut self.effects, player, &self.on);
        }
    }

    /// Moves the focus as the last command requested. Call it after rendering, so that the target element exists.
    pub fn move_focus(&mut self) {
        if let Some(actions) = ACTIONS_SLOT.get() {
            (actions.move_focus)(&mut self.effects);
        }
    }

    fn play_frame(&mut self, player: &mut RunPlayer, frame_ms: f64) -> bool {
        let has_changed = match ACTIONS_SLOT.get() {
            // The run does not advance while the app is still rendering off-screen.
            _ if is_beginning() => return false,
            Some(actions) => (actions.frame)(player, frame_ms),
            None => player.autoplay_frame(frame_ms),
        };
        if has_changed {
            self.sync(player)
        } else {
            self.paint(player)
        }
        has_changed
    }

    /// Draws the messages in flight at the run's current time. With reduced motion, playback moves them once per step.
    fn paint(&mut self, player: &RunPlayer) {
        let snapshot = player.snapshot();
        let (previous_step, previous_staging) =
            core::mem::replace(&mut self.painted, (snapshot.status.step, snapshot.staging.clone()));
        if self.prefers_reduced_motion && player.clock().is_running() && previous_step == snapshot.status.step {
            return;
        }
        let now = player.run().borrow().status().now;
        // If the staging changed, the stage paints itself after its next render, so only the time is set here.
        if Rc::ptr_eq(&previous_staging, &snapshot.staging) {
            self.painter.paint(now)
        } else {
            self.painter.set_now(now)
        }
    }

    /// Gets the prose if the lesson or the language has changed: from the cache, or else from the network.
    fn request_prose(&mut self, player: &mut RunPlayer) {
        let lesson = player.run().borrow().about().id;
        let lang = self.lang();
        if self.prose_key == Some((lesson, lang)) {
            return;
        }
        self.prose_key = Some((lesson, lang));
        self.receive_prose(player, lesson, lang, texts::known(lesson, lang));
        self.has_prose_failed = false;
        if player.prose().is_none() {
            let send = self.on.message.clone();
            spawn_local(async move { send.emit(Msg::Prose(lesson, lang, texts::fetch(lesson, lang, false).await)) });
        }
    }

    fn receive_prose(&mut self, player: &mut RunPlayer, lesson: &str, lang: Lang, prose: Option<Prose>) {
        let is_current = player.receive_prose(lesson, lang, prose);
        if is_current {
            self.has_prose_failed = prose.is_none();
            refresh(player);
        }
    }
}

fn refresh(player: &mut RunPlayer) {
    match ACTIONS_SLOT.get() {
        Some(actions) => (actions.refresh)(player),
        None => player.refresh_autoplay(),
    }
}
