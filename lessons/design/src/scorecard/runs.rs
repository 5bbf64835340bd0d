//! One run of a design against an incident. It is played directly in the simulator to get a verdict, and as a session
//! when somebody wants to watch or share it.

use super::{Address, Choices, Incident, JUDGED, Level, Targets};
use crate::DesignLesson as This;
use crate::properties::Records;
use crate::protocol::USERS;
use crate::setup::PARAMS;
use crate::state::ShopWorld;
use engine::sim::{Input, Micros, Schedule, World};
use kit::entry::Opening;
use kit::session::script::{Entry, Script};
use kit::session::{Lesson, Params, Session};

/// A run of a shop, with all that is done to it.
#[derive(Clone, Debug, PartialEq)]
pub struct Trial {
    params: Params,
    seed: u64,
    script: Script,
    /// When it is judged.
    until: Micros,
    /// The step after which it ends, if that is sooner.
    steps_max: u32,
    pub(super) targets: Targets,
    pub(super) incident: Option<Incident>,
}

impl Trial {
    /// A design under an incident. All faults are scheduled at time zero, so they still come if a learner intervenes.
    pub fn of(choices: Choices, incident: Incident, seed: u64) -> Self {
        let mut trial = Self {
            params: choices.params(),
            seed,
            script: Script::default(),
            until: JUDGED,
            steps_max: u32::MAX,
            targets: Targets::default(),
            incident: Some(incident),
        };
        let mut world = trial.world();
        world.run_until(Micros::ZERO, &mut ());
        // The nodes have booted. Each fault takes one further step, as a schedule that fires once, after its delay.
        for (step, (delay, input)) in (world.steps()..).zip(incident.inputs(&world.protocol().design)) {
            let input = Input::Every(Box::new(Schedule { every: delay, times: 1, input, undo_after: None }));
            trial.script.0.push(Entry { step, at: Micros::ZERO, input });
        }
        trial
    }

    /// A session's run up to its present moment.
    pub fn of_run(run: &Session) -> Self {
        let status = run.status();
        Self {
            params: run.params().clone(),
            seed: run.seed(),
            script: run.script(),
            until: status.now,
            steps_max: status.step,
            targets: Targets::default(),
            incident: None,
        }
    }

    /// The same run, judged by other targets than those of the levels.
    pub fn judged_by(self, targets: Targets) -> Self {
        Self { targets, ..self }
    }

    fn world(&self) -> ShopWorld {
        World::new(This::protocol(&self.params), This::config(&self.params, self.seed))
    }

    /// Plays it, for as long as `observe` wants to see further steps. Returns the world at the end.
    pub(super) fn play(&self, observe: &mut dyn FnMut(&ShopWorld, Records) -> bool) -> ShopWorld {
        let (mut world, mut records) = (self.world(), Vec::new());
        while world.steps() < self.steps_max {
            records.clear();
            match self.script.at_step(world.steps()) {
                Some(entry) => world.apply(&entry.input, entry.at, &mut records),
                None if world.step_by(self.until, &mut records) => {}
                None => break,
            }
            if !observe(&world, &records) {
                break;
            }
        }
        world
    }

    /// The digest of its trace.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn digest(&self) -> u64 {
        let mut trace = Vec::new();
        self.play(&mut |_, records| {
            trace.extend_from_slice(records);
            true
        });
        engine::sim::digest(&trace)
    }

    /// The same run as a session at its end. The stage labels the messages of the followed request.
    pub fn session(&self, lesson: &Opening, followed: Option<u32>) -> Option<Box<Session>> {
        const NO_REQUEST: u32 = 0;
        let params = self.params.with(&PARAMS, "follow", followed.unwrap_or(NO_REQUEST).into()).ok()?;
        let mut run = (lesson.open)(params, self.seed).ok()?;
        run.set_questions(false);
        for entry in &self.script.0 {
            run.seek(entry.step);
            // No event is due before the input, so this only moves the clock.
            if run.status().next_at.is_none_or(|next| next > entry.at) {
                run.advance(entry.at, 1);
            }
            run.inject(entry.input.clone()).ok()?;
        }
        run.advance(self.until, self.steps_max - run.status().step);
        Some(run)
    }
}

impl Choices {
    /// A new run of this design, in which any lost order is a violation.
    pub fn strict_run(self, lesson: &Opening) -> Option<Box<Session>> {
        (lesson.open)(self.params().with(&PARAMS, "strict", 1).ok()?, super::SEED).ok()
    }
}

impl Level {
    /// The link that hands a design in for this level's task, if it solves the task.
    pub fn submission(self, choices: Choices, lesson: &Opening, seed: u64) -> Option<String> {
        let (task, mut run) = (self.task()?, (lesson.open)(choices.params(), seed).ok()?);
        run.inject(kit::ask(USERS, &Address::of(self, choices).submission())).ok()?;
        // A brief's task is not in the lesson's list: the submission itself states it.
        let _solved_at = match self.brief() {
            Some(_) => run.stated_task()?.solved?,
            None => run.tasks().iter().find(|view| view.id == task)?.solved?,
        };
        run.link().ok()
    }
}
