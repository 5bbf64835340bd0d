//! The state of the search panel: the form's values, the running job and its result. A *hunt* is a failure search.
//!
//! A hunt normally continues the run that is shown. For a broken variant it can instead start *afresh*: from a new run,
//! with parameters under which that variant is known to fail.

use super::fill_numbers;
use super::form::Choice;
use crate::explore::Budgets;
use crate::i18n::{Lang, fill};
use crate::session::{HuntProgress, HuntReport, Linearity, Origin, Unjudged};
use crate::sim::DiskFault;
use crate::strings::LabStrings;
use crate::ui::lab::background::{Background, Explored, Hunt, Said, Task};
use js_sys::Date;
use std::cell::RefCell;
use std::rc::Rc;
use yew::Callback;

/// The most configurations per key that a linearizability check explores. That takes seconds, and tens of megabytes.
const CONFIGURATIONS_MAX: u64 = 300_000;

/// The jobs that can be requested.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Job {
    /// A search for a failure or, if exhaustive, for the outcomes that can occur.
    Hunt,
    /// A linearizability check of the clients' history.
    History,
}

/// Why something could not be done.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Trouble {
    /// The browser starts no threads.
    NoThread,
    /// The run is too long for a link.
    TooLong,
    /// The thread could not read the run.
    Unread,
}

/// The limits of a hunt.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Effort {
    pub runs: u32,
    pub states: u64,
    pub seconds: u32,
}

/// The limits that the form offers.
pub const EFFORTS: [Effort; 3] = [
    Effort { runs: 200, states: 30_000, seconds: 30 },
    Effort { runs: 2_000, states: 300_000, seconds: 180 },
    Effort { runs: 20_000, states: 2_000_000, seconds: 1_800 },
];

/// The controller of the search in one lesson.
pub struct Controller {
    pub property: Option<String>,
    /// An index into [`EFFORTS`].
    pub effort: usize,
    /// Whether to skip the random runs, and only search every schedule.
    pub is_every: bool,
    /// Whether a broken variant, too, is searched from the moment shown.
    pub is_from_here: bool,
    /// Whether the last hunt began in a variant's known settings.
    pub was_afresh: bool,
    pub disk_faults: &'static [DiskFault],
    pub budgets: Budgets,
    pub trouble: Option<Trouble>,
    pub report: Option<HuntReport>,
    pub explored: Option<Explored>,
    /// The verdict on the history, or why there is none.
    pub linear: Option<Result<Linearity, Unjudged>>,
    /// Where the last hunt began.
    pub origin: Option<Origin>,
    /// How far the last hunt was when it was stopped.
    pub stopped: Option<HuntProgress>,
    /// Called when there is something new to show.
    pub redraw: Option<Callback<()>>,
    work: Option<(Job, Background)>,
    progress: Option<HuntProgress>,
    began_ms: f64,
    /// The number of jobs so far, used to ignore late messages from earlier ones.
    jobs: u32,
}

impl Default for Controller {
    fn default() -> Self {
        Self {
            property: None,
            effort: 0,
            is_every: false,
            is_from_here: false,
            was_afresh: false,
            disk_faults: &[],
            budgets: Budgets { drops: 0, duplicates: 0, crashes: 1, timers: 2, requests: 1, lies: 0, disks: 0 },
            trouble: None,
            report: None,
            explored: None,
            linear: None,
            origin: None,
            stopped: None,
            redraw: None,
            work: None,
            progress: None,
            began_ms: 0.0,
            jobs: 0,
        }
    }
}

impl Controller {
    pub fn choose(&mut self, choice: Choice) {
        match choice {
            Choice::Property(property) => self.property = property,
            Choice::Effort(effort) => self.effort = effort,
            Choice::Every(is_every) => self.is_every = is_every,
            Choice::FromHere(is_from_here) => self.is_from_here = is_from_here,
            Choice::Disks(faults) => self.disk_faults = faults,
            Choice::Budget(field, count) => *field(&mut self.budgets) = count,
        }
    }

    /// Takes back what was chosen in the form, except the effort.
    pub fn choose_defaults(&mut self) {
        let Self { property, is_every, is_from_here, disk_faults, budgets, .. } = Self::default();
        (self.property, self.is_every, self.is_from_here) = (property, is_every, is_from_here);
        (self.disk_faults, self.budgets) = (disk_faults, budgets);
    }

    /// Whether a search for a broken variant begins in its known settings.
    pub fn is_afresh(&self) -> bool {
        !self.is_from_here && !self.is_every
    }

    fn effort(&self) -> Effort {
        EFFORTS[self.effort.min(EFFORTS.len() - 1)]
    }

    /// The running job.
    pub fn job(&self) -> Option<Job> {
        self.work.as_ref().map(|(job, _)| *job)
    }

    /// The value of `data-state`, which browser tests wait on.
    pub fn state(&self) -> &'static str {
        match (self.job(), &self.report, &self.explored) {
            (Some(_), ..) => "working",
            (None, None, None) => "idle",
            _ => "done",
        }
    }

    /// Stops the running job at the reader's request.
    pub fn halt(&mut self) {
        if self.job() == Some(Job::Hunt) {
            self.stopped = self.progress;
        }
        self.stop();
    }

    fn stop(&mut self) {
        self.work = None;
        self.progress = None;
    }

    /// Discards results that belong to a run other than the current one, since showing them here would be misleading.
    pub fn forget_others(&mut self, shown: &Origin) {
        let is_other = |origin: &Origin| !origin.is_same_run(shown);
        if self.origin.as_ref().is_some_and(is_other) {
            self.stop();
            self.origin = None;
            self.stopped = None;
            self.report = None;
            self.explored = None;
            self.linear = None;
        }
        // A verdict on the history is also stale if it covers more time than the shown run has.
        let is_ahead = |linear: &Linearity| linear.until > shown.known_until;
        if matches!(&self.linear, Some(Ok(linear)) if is_ahead(linear)) {
            self.linear = None;
        }
    }

    /// How far a hunt is, in words.
    pub fn progress_words(&self, lang: Lang) -> Option<String> {
        if self.job() != Some(Job::Hunt) {
            return self.stopped.map(|stopped| self.stopped_words(stopped, lang));
        }
        let strings = LabStrings::of(lang);
        let seconds = ((Date::now() - self.began_ms) / 1_000.0).max(0.001);
        let rate = |count: u64| (count as f64 / seconds).round() as u64;
        Some(match self.progress {
            None => strings.search_begins.to_owned(),
            Some(HuntProgress::Random(runs, steps)) => {
                let runs_max = self.effort().runs.into();
                let runs = runs.into();
                fill_numbers(strings.search_random, &[runs, runs_max, steps, rate(runs)])
            }
            Some(HuntProgress::Every(states, depth)) => {
                let values = [states, self.effort().states, depth.into(), rate(states)];
                fill_numbers(strings.search_every, &values)
            }
            Some(HuntProgress::Shrinking(runs, acts)) => {
                fill_numbers(strings.search_shrinking, &[acts.into(), runs.into()])
            }
        })
    }

    fn stopped_words(&self, stopped: HuntProgress, lang: Lang) -> String {
        let strings = LabStrings::of(lang);
        let tried = match stopped {
            HuntProgress::Shrinking(..) => return strings.search_stopped_late.to_owned(),
            HuntProgress::Random(runs, steps) => {
                let runs_max = self.effort().runs.into();
                fill_numbers(strings.stopped_random, &[runs.into(), runs_max, steps])
            }
            HuntProgress::Every(states, depth) => {
                let values = [states, self.effort().states, depth.into()];
                fill_numbers(strings.stopped_every, &values)
            }
        };
        fill(strings.search_stopped, &[&tried])
    }

    /// Clears the last hunt's results, and builds the request for a new one from the form's values.
    fn begin_hunt(&mut self, lesson: &str, link: String) -> Hunt {
        self.origin = Origin::of(&link).ok();
        self.stopped = None;
        self.report = None;
        self.explored = None;
        let variant = super::variant_of(lesson, &link).filter(|_| self.is_afresh());
        self.was_afresh = variant.is_some();
        let runs_min = variant.map_or(0, |(_, variant)| variant.runs_max);
        // Some variants are known to need more runs than were chosen.
        let enough = EFFORTS.partition_point(|effort| effort.runs < runs_min);
        self.effort = self.effort.max(enough);
        let effort = self.effort();
        Hunt {
            lesson: lesson.to_owned(),
            link,
            variant: variant.map(|(index, _)| index),
            property: self.property.clone(),
            runs_max: effort.runs,
            is_guided: true,
            disk_faults: self.disk_faults.to_vec(),
            budgets: self.budgets,
            states_max: effort.states,
            seconds_max: effort.seconds,
            is_every: self.is_every,
        }
    }

    fn receive(&mut self, reply: Said) {
        match reply {
            Said::Values(_) | Said::History(_) => {}
            Said::Hunting(progress) => self.progress = Some(progress),
            Said::Hunted(report) => {
                self.stop();
                self.trouble = report.is_none().then_some(Trouble::Unread);
                self.report = report;
            }
            Said::Explored(explored) => {
                self.stop();
                self.trouble = explored.is_none().then_some(Trouble::Unread);
                self.explored = explored;
            }
            Said::Linear(linear) => {
                self.stop();
                self.linear = Some(linear);
            }
        }
    }
}

/// Begins a job from the run of a link.
pub fn start(controller: &Rc<RefCell<Controller>>, job: Job, lesson: &str, link: Option<String>, lang: Lang) {
    let mut state = controller.borrow_mut();
    state.stop();
    state.trouble = None;
    let Some(link) = link else {
        state.trouble = Some(Trouble::TooLong);
        return;
    };
    let task = match job {
        Job::Hunt => Task::Hunt(state.begin_hunt(lesson, link)),
        Job::History => {
            state.linear = None;
            Task::linear(lesson, link, CONFIGURATIONS_MAX, lang)
        }
    };
    state.began_ms = Date::now();
    state.jobs += 1;
    let job_number = state.jobs;
    let update_if_current = move |controller: &Rc<RefCell<Controller>>, change: &mut dyn FnMut(&mut Controller)| {
        let redraw = {
            let mut controller = controller.borrow_mut();
            if controller.jobs != job_number {
                return;
            }
            change(&mut controller);
            controller.redraw.clone()
        };
        if let Some(redraw) = redraw {
            redraw.emit(());
        }
    };
    let (for_replies, for_errors) = (controller.clone(), controller.clone());
    let background = Background::start(
        &task,
        move |reply| {
            // An `FnMut` cannot give away what it captures, so the reply is taken out of an `Option`.
            let mut reply = Some(reply);
            update_if_current(&for_replies, &mut |controller| {
                if let Some(reply) = reply.take() {
                    controller.receive(reply);
                }
            });
        },
        move || {
            update_if_current(&for_errors, &mut |controller| {
                controller.stop();
                controller.trouble = Some(Trouble::NoThread);
            });
        },
    );
    match background {
        Some(background) => state.work = Some((job, background)),
        None => state.trouble = Some(Trouble::NoThread),
    }
}
