//! A lesson as tables of function pointers, so that the page, the command line and tests need no generics.
//!
//! Two searches appear here: *explore* visits reachable states systematically, and a *hunt* tries faults to find a
//! failure. An `…Ask` holds a search's options. A *link* is a run encoded for a URL.
//!
//! `Opening` is the small table that showing a lesson needs, and `Entry` adds the rest. A `Track` is the title and the
//! settings of one story. A `Breakage` says how a broken variant is caught.

mod building;
mod glimpse;

pub use building::{SEED, proof, task_of};
pub use glimpse::{first_run, living_run};

use crate::session::experiment::Experiment;
use crate::session::{
    About, Breakage, Choice, ExploreAsk, ExploreOutcome, HuntAsk, HuntProgress, HuntReport, Linearity, LinkError,
    LinkFormat, Param, ParamError, Params, PropertyView, Session, Taught, Track, Unjudged, VARIANT, explore_link, hunt,
    linearity,
};
#[cfg(not(target_arch = "wasm32"))]
use crate::session::{Searches, StoredRun, Task, explore_in_fact, explore_on};
use core::ops::Deref;
#[cfg(not(target_arch = "wasm32"))]
use engine::explore::FanOut;
use engine::explore::{Progress, Stopped};
use engine::i18n::Lang;
use engine::sim::Micros;

/// The parts of a lesson that the page needs to open and show a run: its chunk of the site.
pub struct Opening {
    /// Its entry on the map.
    pub about: &'static About,
    /// Its parameters.
    pub params: &'static [Param],
    /// The titles and settings of its stories, if it has several; otherwise empty.
    pub tracks: fn() -> &'static [Track],
    /// The times of the first request and of the lesson's still picture: see [`Lesson::SNAPSHOT_AT`].
    pub snapshot_at: (Micros, Micros),
    /// Whether a parameter's value applies, given the other parameters: see [`Lesson::offers`].
    pub offers: fn(&Params, &str, i64) -> bool,
    /// Reads and writes its links.
    pub link_format: &'static LinkFormat,
    /// Starts a run with these parameters (checked) and this seed: at time zero, nodes started.
    pub open: fn(Params, u64) -> Result<Box<Session>, ParamError>,
    /// Opens the run of a link (the value of `run=`), at the moment at which it was shared.
    pub open_link: fn(&str) -> Result<Box<Session>, LinkError>,
    /// Reads a link without running it: [`Session::replay`] does that, step by step.
    pub load_link: fn(&str) -> Result<Box<Session>, LinkError>,
}

/// A whole lesson, as seen by the lab, the command line and tests: its entry point, plus the other queries about its
/// algorithm.
#[derive(Clone, Copy)]
pub struct Entry {
    /// The part that opens and shows a run.
    pub opening: &'static Opening,
    /// Its experiments, which measure the protocol over many runs.
    pub experiments: fn() -> &'static [Experiment],
    /// How its broken variants are found, and the runs that show them.
    pub breakages: fn() -> &'static [Breakage],
    /// The names of its tasks.
    pub tasks: fn() -> Vec<&'static str>,
    /// Its properties for a run with these parameters, in their initial state.
    pub properties: fn(&Params) -> Vec<PropertyView>,
    /// Explores the states reachable from the end of a link's run: see [`crate::session::explore_link`].
    pub explore_link: fn(&str, &ExploreAsk, Look) -> Result<ExploreOutcome, LinkError>,
    /// Searches for a failure from the end of a link's run: see [`crate::session::hunt`].
    pub hunt: fn(&str, &HuntAsk, LookOut) -> Result<HuntReport, LinkError>,
    /// Whether the client history up to a shared moment is linearizable, exploring at most the given number of
    /// configurations per key: see [`crate::session::linearity`].
    pub linearity: fn(&str, u64, Lang) -> Result<Linearity, Unjudged>,
    /// Whether it stores data that clients read and write, so that [`Entry::linearity`] can give a verdict.
    pub keeps: fn() -> bool,
    /// Whether its nodes have disks that can fail.
    pub has_disks: bool,
    // Functions used only by the command line and tests are left out of the page to keep it small.
    /// Its seeded searches.
    #[cfg(not(target_arch = "wasm32"))]
    pub searches: Searches,
    /// Further settings to fuzz: see [`crate::session::Claims::SAFE_OPTIONS`].
    #[cfg(not(target_arch = "wasm32"))]
    pub safe_options: &'static [&'static [(&'static str, i64)]],
    /// Explores its reachable states: see [`crate::session::explore`].
    #[cfg(not(target_arch = "wasm32"))]
    pub explore: fn(&Params, &ExploreAsk, Look, FanOut) -> Result<ExploreOutcome, ParamError>,
    /// Looks for a state in which an unclaimed property is broken: see [`crate::session::explore_in_fact`].
    #[cfg(not(target_arch = "wasm32"))]
    pub explore_in_fact: fn(&Params, &ExploreAsk, Look, FanOut) -> Option<ExploreOutcome>,
    /// The scripts of its tasks, for teachers and tests.
    #[cfg(not(target_arch = "wasm32"))]
    pub task_scripts: fn() -> Vec<TaskScripts>,
    /// Checks its stored runs: `task.<id>` for a solution, `mistake.<id>` for the refutation of a mistake. Their
    /// links are in `runs.txt` in the lesson's folder.
    #[cfg(not(target_arch = "wasm32"))]
    pub stored: fn() -> Vec<StoredCheck>,
}

impl Deref for Entry {
    type Target = Opening;

    fn deref(&self) -> &Opening {
        self.opening
    }
}

/// Begins a hunt from the moment of a link.
pub type BeginHunt = for<'a> fn(&str, &'a HuntAsk) -> Result<crate::session::Hunter<'a>, LinkError>;

/// Called with a hunt's progress; returns whether to continue.
pub type LookOut<'a> = &'a mut dyn FnMut(HuntProgress) -> bool;

/// Called with a search's progress; can stop the search.
pub type Look<'a> = &'a mut dyn FnMut(&Progress) -> Option<Stopped>;

/// Whether a stored run shows its intended result.
#[cfg(not(target_arch = "wasm32"))]
pub struct StoredCheck {
    /// The name of the run.
    pub name: String,
    /// True when the run shows it.
    pub shows: bool,
    /// The run as the value of `run=`. The page opens this, so it need not parse scripts.
    pub link: String,
    /// True when the control run shows it as well: see [`StoredRun::shown_by_control`].
    pub control_shows: bool,
}

/// The stored scripts of a task.
#[cfg(not(target_arch = "wasm32"))]
pub struct TaskScripts {
    /// The task.
    pub id: &'static str,
    /// The parameters that it is set in.
    pub params: &'static [(&'static str, i64)],
    /// A script that solves it.
    pub solution: &'static str,
    /// A script that looks like a solution, but does not solve the task.
    pub tempting: &'static str,
}

#[cfg(not(target_arch = "wasm32"))]
fn task_scripts<L: Taught>() -> Vec<TaskScripts> {
    let scripts = |task: Task<L::P>| TaskScripts {
        id: task.id,
        params: task.params,
        solution: task.solution,
        tempting: task.tempting,
    };
    L::tasks().into_iter().map(scripts).collect()
}

impl Entry {
    /// Its broken variants: the choices of [`VARIANT`] but for the correct protocol.
    pub fn variants(&self) -> impl Iterator<Item = &'static Choice> + use<> {
        let spec = self.params.iter().find(|spec| spec.key == VARIANT);
        let choices = spec.map_or(&[][..], |spec| spec.kind.choices());
        choices.iter().filter(|choice| choice.value != 0)
    }

    /// The settings of each of its algorithms, the default one first: by convention the parameter
    /// `mode` or `scheme` chooses among them.
    pub fn algorithms(&self) -> Vec<Params> {
        let defaults = Params::defaults(self.params);
        let chosen_by = |spec: &&Param| matches!(spec.key, "mode" | "scheme");
        let mut all = vec![defaults.clone()];
        for spec in self.params.iter().filter(chosen_by) {
            let choices = spec.kind.choices().iter();
            let others = choices.filter(|choice| choice.value != spec.default);
            let other = |choice: &Choice| defaults.with(self.params, spec.key, choice.value);
            all.extend(others.filter_map(|choice| other(choice).ok()));
        }
        all
    }

    /// The settings that `netsplit fuzz all` runs, each once: the algorithms, the tracks and the safe options.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn fuzzed(&self) -> Vec<Params> {
        let defaults = Params::defaults(self.params);
        let tracks = (self.tracks)().iter().map(|track| track.params);
        let mut all = self.algorithms();
        for settings in tracks.chain(self.safe_options.iter().copied()) {
            let params = defaults.with_each(self.params, settings);
            crate::add_once(&mut all, params.expect("the compiler has checked these settings"));
        }
        all
    }

    /// The property that a variant breaks, in its initial state.
    pub fn broken_property(&self, breakage: &Breakage) -> Option<PropertyView> {
        let params = Params::defaults(self.params).with_each(self.params, breakage.params);
        let mut properties = (self.properties)(&params.ok()?).into_iter();
        properties.find(|property| property.id == breakage.property)
    }
}

impl Opening {
    /// The parameters that a visitor starts with: those of the first story.
    pub fn first_params(&self) -> Params {
        let defaults = Params::defaults(self.params);
        let first = (self.tracks)().first();
        let first = first.and_then(|track| defaults.with_each(self.params, track.params).ok());
        first.unwrap_or(defaults)
    }

    /// The opening of a lesson.
    pub const fn of<L: Taught>() -> Self {
        Self {
            about: L::ABOUT,
            params: L::PARAMS,
            snapshot_at: L::SNAPSHOT_AT,
            link_format: LinkFormat::of::<L>(),
            tracks: || L::TRACKS,
            offers: |params, key, value| L::offers(params, key, value),
            open: |params, seed| Ok(Box::new(Session::new::<L>(params, seed)?.started())),
            open_link: |link| Session::open::<L>(link).map(Box::new),
            load_link: |link| Session::load::<L>(link).map(Box::new),
        }
    }
}

impl Entry {
    /// The entry of a lesson.
    pub const fn of<L: Taught>() -> Self {
        Self {
            opening: const { &Opening::of::<L>() },
            experiments: || L::EXPERIMENTS,
            breakages: || L::BREAKAGES,
            tasks: || {
                let tasks = L::tasks().into_iter();
                tasks.map(|task| task.id).collect()
            },
            properties: |params| {
                let watches = L::properties(params).into_iter();
                watches.map(|watch| PropertyView::of(&watch)).collect()
            },
            explore_link: |link, options, on_progress| explore_link::<L>(link, options, on_progress),
            hunt: |link, options, on_progress| hunt::<L>(link, options, on_progress),
            linearity: linearity::<L>,
            keeps: || {
                // A lesson with such data judges even an empty history, and any other returns `None`.
                let mut empty_history = core::iter::empty();
                L::linearizable(&mut empty_history, 1).is_some()
            },
            has_disks: engine::sim::has_disks::<L::P>(),
            #[cfg(not(target_arch = "wasm32"))]
            searches: Searches::of::<L>(),
            #[cfg(not(target_arch = "wasm32"))]
            safe_options: L::SAFE_OPTIONS,
            #[cfg(not(target_arch = "wasm32"))]
            explore_in_fact: explore_in_fact::<L>,
            #[cfg(not(target_arch = "wasm32"))]
            explore: |params, options, on_progress, fan| explore_on::<L>(params, options, on_progress, fan),
            #[cfg(not(target_arch = "wasm32"))]
            task_scripts: task_scripts::<L>,
            #[cfg(not(target_arch = "wasm32"))]
            stored: || {
                let check = |run: StoredRun<L::P>| StoredCheck {
                    link: run.link::<L>(),
                    shows: run.shown_by::<L>(run.script),
                    control_shows: run.shown_by_control::<L>(),
                    name: run.name,
                };
                let runs = StoredRun::all::<L>().into_iter();
                runs.map(check).collect()
            },
        }
    }
}

/// Defines what the list of lessons takes from a lesson's crate. Generic code is compiled in the crate that names it,
/// so an edit of one lesson compiles no other. Unit tests go without the tables, and compile only what they call.
#[macro_export]
macro_rules! lesson {
    ($lesson:ty) => {
        /// The lesson's entry on the map.
        pub const ABOUT: &$crate::session::About = <$lesson as $crate::session::Lesson>::ABOUT;

        /// Its summary, in one sentence.
        pub const SUMMARY: $crate::engine::i18n::Text = <$lesson as $crate::session::Lesson>::SUMMARY;

        /// The question on its tile.
        pub const LISTED_QUESTION: $crate::engine::i18n::Text = <$lesson as $crate::session::Lesson>::QUESTION;

        /// The names and minutes of its stories.
        pub const LISTED_STORIES: &[$crate::session::Story] = <$lesson as $crate::session::Lesson>::STORIES;

        /// The titles and settings of its stories, if it has several.
        pub const TRACKS: &[$crate::session::Track] = <$lesson as $crate::session::Lesson>::TRACKS;

        /// What the page needs to show it.
        #[cfg(not(test))]
        pub static OPENING: $crate::entry::Opening = $crate::entry::Opening::of::<$lesson>();

        /// Begins a hunt that several threads can share.
        #[cfg(not(test))]
        pub static HUNTER: $crate::entry::BeginHunt =
            |link, options| $crate::session::Hunter::of::<$lesson>(link, options);

        /// The lesson's complete table of functions.
        #[cfg(not(test))]
        pub static ENTRY: $crate::entry::Entry =
            $crate::entry::Entry { opening: &OPENING, ..$crate::entry::Entry::of::<$lesson>() };
    };
}
