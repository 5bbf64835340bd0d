//! Replays handed-in runs, and collects what `marks` needs to detect copies: each run's seed, its fingerprint, and
//! whether it is one of the runs that the site itself publishes.

use super::grade::{Grade, examined};
use crate::hand_in::HandIn;
use crate::hand_in::label::Label;
use crate::seat::Seat;
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros};
use kit::entry::Entry;
use kit::session::playground::PLAYGROUND_SEED;
use kit::session::script::Script;
use kit::session::words::link_value;
use kit::session::{EDITION, Origin, Params, Session, StatedTask, asked_rule, lesson_of, script_of};
use serde::{Deserialize, Serialize};
use std::sync::OnceLock;
use xxhash_rust::xxh64::xxh64;

/// A hand-in for one task, replayed.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Checked {
    /// An index into [`crate::intake::Pile::students`].
    pub student: usize,
    /// An index into [`crate::intake::Pile::files`].
    pub file: usize,
    /// Whether the run solves the task, whoever made it.
    pub grade: Grade,
    /// The task as `lesson/task`, if there is such a task.
    pub task: Option<String>,
    /// The run as the value of `run=`, if it could be played.
    pub link: Option<String>,
    /// An index into its student's `sources`.
    pub(crate) source: usize,
    pub(crate) label: Label,
    pub(crate) seed: u64,
    /// The fingerprint: a hash of seed, parameters and timed acts, up to the solving step.
    pub(crate) print: Option<u64>,
    /// Whether honest students may well have the same run: see [`has_few_answers`] and [`Checker::origin`].
    pub(crate) has_few_answers: bool,
    /// Whether the run is one that the site publishes, such as a task's solution.
    pub(crate) is_sites: bool,
    pub(crate) is_program: bool,
    pub(crate) is_unchecked: bool,
    /// Whether it has a link that could not be played, as when its end is cut off.
    pub(crate) is_unread: bool,
    pub(crate) property: Option<String>,
}

impl Checked {
    /// A result with a grade, and as yet without a task or a run.
    pub(super) fn unplayed(hand_in: &HandIn, grade: Grade) -> Self {
        Self {
            student: hand_in.student,
            file: hand_in.file,
            source: hand_in.source,
            label: hand_in.label.clone(),
            grade,
            ..Self::default()
        }
    }

    /// Whether a program was handed in, and not a run: see [`crate::code`].
    pub const fn is_program(&self) -> bool {
        self.is_program
    }

    /// Whether it is a program that this machine could not check, so that it may deserve the point that it lacks.
    pub const fn is_unchecked(&self) -> bool {
        self.is_unchecked
    }

    /// Whether it solves its task with a seed that some course has derived from a student's ID.
    pub const fn has_personal_seed(&self) -> bool {
        self.grade.solved && !self.is_program && Seat::holding(self.seed).is_personal()
    }

    /// The property that the program violates.
    pub fn property(&self) -> Option<&str> {
        self.property.as_deref()
    }

    /// The address that opens the program on the page, with its failing run if there is one.
    pub fn program_address(&self) -> Option<String> {
        let link = self.link.as_ref().filter(|_| self.is_program)?;
        Some(format!("#/lesson/{}?run={link}", workshop::ID))
    }
}

/// A run that the site publishes.
struct Stored {
    link: String,
    lesson: String,
    origin: Origin,
    script: Script,
    /// The tasks that it solves, each with the step.
    solved: OnceLock<Vec<(&'static str, u32)>>,
}

/// Replays hand-ins.
pub struct Checker {
    find: fn(&str) -> Option<&'static Entry>,
    /// The site's runs that have acts.
    stored: Vec<Stored>,
    lang: Lang,
}

impl Checker {
    /// `find` gives a lesson by its name, and `stored` is the link of every run that the site stores or has stored.
    pub fn new(find: fn(&str) -> Option<&'static Entry>, stored: &[&str], lang: Lang) -> Self {
        let read = |link: &&str| {
            let script = script_of(link).ok().filter(|it| !it.0.is_empty())?;
            Some(Stored {
                link: (*link).to_owned(),
                lesson: lesson_of(link).ok()?,
                origin: Origin::of(link).ok()?,
                script,
                solved: OnceLock::new(),
            })
        };
        let stored = stored.iter().filter_map(read).collect();
        Self { find, stored, lang }
    }

    /// The result for each task that a run is handed in for.
    pub fn check(&self, hand_in: &HandIn) -> Vec<Checked> {
        let (grade, run) = examined(&hand_in.row, self.find, self.lang);
        let mut base = Checked::unplayed(hand_in, grade);
        let Some(run) = run else {
            base.task = Some(base.grade.task.clone()).filter(|task| task.contains('/'));
            let link = &hand_in.row.cells[2];
            base.is_unread = !link_value(link).is_empty() && !link.contains("?show=");
            return vec![base];
        };
        base.link = Some(link_value(&hand_in.row.cells[2]).to_owned());
        base.seed = run.seed();
        let full_id = |task: &StatedTask| format!("{}/{}", run.about().id, task.id);
        let listed = run.tasks().into_iter().map(|task| StatedTask { id: task.id.to_owned(), solved: task.solved });
        let mut tasks = Vec::from_iter(listed.chain(run.stated_task()));
        tasks.retain(|task| match hand_in.names_task {
            true => base.grade.task == task.id || base.grade.task == full_id(task),
            false => task.solved.is_some(),
        });
        if tasks.is_empty() && !hand_in.names_task {
            base.grade.why = say!(self.lang, "the run solves no task", "这次运行没有完成任何任务");
        }
        let for_task = |task: &StatedTask| {
            let mut checked = base.clone();
            if let (Some(step), false) = (task.solved, hand_in.names_task) {
                checked.grade.task = full_id(task);
                checked.grade.solve(step, self.lang);
            }
            checked.task = Some(full_id(task));
            checked.has_few_answers = has_few_answers(&task.id);
            if let Some(step) = task.solved {
                self.origin(&mut checked, &run, &task.id, step);
            }
            checked
        };
        if tasks.is_empty() { vec![base] } else { tasks.iter().map(for_task).collect() }
    }

    /// Sets the hash of a run up to the step that solves a task, and whether it is one of the site's. A task opens paused
    /// and with the site's seed, so whoever presses the obvious buttons before the clock starts has the site's run too.
    fn origin(&self, checked: &mut Checked, run: &Session, task: &str, step: u32) {
        let (lesson, own_acts) = (run.about().id, acts(&run.script(), step));
        let is_stored = self.stored.iter().any(|stored| {
            // A link of an earlier release lacks the later parameters, and has an earlier edition.
            let params = || stored.origin.params.clone().checked(run.param_specs());
            let are_same = |params: Params| {
                let specs = run.param_specs();
                let mut keys = specs.iter().map(|it| it.key).filter(|it| *it != EDITION);
                keys.all(|key| params.get(specs, key) == run.params().get(specs, key))
            };
            (stored.origin.seed, &*stored.lesson) == (run.seed(), lesson)
                && params().is_ok_and(are_same)
                && (acts(&stored.script, step) == own_acts || self.extends_stored(stored, task, &own_acts))
        });
        // A playground suggests the very acts that solve some tasks.
        let is_playgrounds = run.seed() == PLAYGROUND_SEED;
        checked.has_few_answers |= is_stored && !is_playgrounds && own_acts.iter().all(|(at, _)| *at == Micros::ZERO);
        checked.is_sites = (is_stored || is_playgrounds) && !checked.has_few_answers;
        let bytes = postcard::to_vec(&(lesson, run.seed(), run.params(), own_acts)).ok();
        checked.print = bytes.map(|bytes| xxh64(&bytes, 0));
    }

    /// Whether these acts only add to those with which a stored run solves the task.
    fn extends_stored(&self, stored: &Stored, task: &str, own_acts: &[(Micros, Input)]) -> bool {
        let solved = stored.solved.get_or_init(|| {
            let run = (self.find)(&stored.lesson).and_then(|it| (it.open_link)(&stored.link).ok());
            let tasks = run.into_iter().flat_map(|run| run.tasks());
            tasks.filter_map(|task| Some((task.id, task.solved?))).collect()
        });
        let mut steps = solved.iter().filter(|(id, _)| *id == task);
        steps.any(|(_, step)| own_acts.starts_with(&acts(&stored.script, *step)))
    }
}

/// Whether a task asks for a rule or for a design. An honest answer may then equal the site's, or
/// another student's.
fn has_few_answers(task: &str) -> bool {
    asked_rule(task).is_some() || task.starts_with("level-") || crate::briefs::is_brief(task)
}

/// The timed acts before a step.
fn acts(script: &Script, step: u32) -> Vec<(Micros, Input)> {
    let acts = script.before(step).0.into_iter();
    acts.map(|act| (act.at, act.input)).collect()
}
