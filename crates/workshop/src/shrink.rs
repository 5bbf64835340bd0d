//! Shrinks a failing run to a short one with the same violation, by adapting the engine's shrinker to the workshop.

use crate::check::Failure;
use crate::invisible;
use crate::protocol::Workshop;
use crate::scenario::Scenario;
use crate::trial::{self, Plan, Struck, Tried};
use core::cell::{Cell, RefCell};
use engine::checks::Kind;
use engine::explore::Planned;
use engine::internal::attempt::{Attempt, Broken, Origin};
use engine::internal::shrink::{Case, Effort, Shrinker};
use engine::sim::Micros;
use std::rc::Rc;

/// The most runs, and the most work, that shrinking takes.
const SHRINK_RUNS: u32 = 400;
const SHRINK_WORK: u64 = 25_000_000;

/// The shrunk failure of a finished run. `None` if the run violated nothing.
pub fn shrunk(tried: Tried) -> Option<Failure> {
    let Tried { world, seed, outcome, struck, .. } = tried;
    let workshop = world.protocol();
    let violation = outcome.violated?;
    let origin =
        Rc::new(Rerunner { workshop: workshop.clone(), seed, struck: RefCell::new(struck), work: Cell::new(0) });
    let case = Case {
        origin: origin.clone(),
        from: Micros::ZERO,
        control: None,
        quiet_for: Micros::ZERO,
        property: violation.property,
    };
    let mut effort = Effort::new(SHRINK_RUNS, |_, _| origin.work.get() < SHRINK_WORK);
    let (mut acts, mut at, mut why) = (outcome.script, violation.mark.at, violation.text);
    if let Some(mut shrinker) = Shrinker::new(case, &acts, at, &mut effort) {
        shrinker.leave_out();
        shrinker.tidy();
        (acts, at, why) = (shrinker.attempt.acts, shrinker.broke.at, shrinker.broke.why);
    }
    let mut rules = workshop.assignment.all_rules();
    let rule = rules.find(|rule| rule.id == violation.property)?;
    Some(Failure {
        property: rule.id.to_owned(),
        name: rule.name.clone(),
        why: invisible::noted(why, workshop.program.source()),
        scenario: Scenario::tried(workshop, seed, &acts, at),
    })
}

/// Reruns the program from the start, with each list of acts that the shrinker proposes.
struct Rerunner {
    workshop: Workshop,
    seed: u64,
    /// The messages that faults hit in the last failing run. Removing an act renumbers messages, so the next attempt
    /// finds them again by their content.
    struck: RefCell<Struck>,
    work: Cell<u64>,
}

impl Origin for Rerunner {
    /// Monitors all properties, and not just `only`, since the replay of a failure stops at the first violation of any.
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        let plan = Plan::again(acts, until, self.struck.borrow().clone());
        let Tried { outcome, struck, world, .. } = trial::follow(&self.workshop, self.seed, plan, |_| ());
        self.work.set(self.work.get() + world.work());
        let violated = outcome.violated.filter(|it| only.is_none_or(|id| id == it.property));
        if violated.is_some() {
            self.struck.replace(struck);
        }
        Attempt {
            until,
            steps: outcome.steps,
            acts: outcome.script,
            broke: violated.map(|it| Broken {
                property: it.property,
                kind: Kind::Always,
                step: it.mark.step,
                at: it.mark.at,
                why: it.text,
            }),
            is_calm: true,
            unclaimed: Vec::new(),
        }
    }
}
