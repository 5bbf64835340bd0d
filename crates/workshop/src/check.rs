//! The check of a program: one run without faults, its costs, and then harsh runs until one fails.

use crate::assignment::Assignment;
use crate::cost::Meter;
use crate::program::Program;
use crate::protocol::Workshop;
use crate::scenario::Scenario;
use crate::stage::config;
use crate::trial;
use core::cell::Cell;
use core::ops::Range;
use engine::checks::{Kind, Watch};
use engine::explore::{Act, Limits, Outcome, Planned, run};
use engine::i18n::{Lang, Text, say, text};
use engine::internal::attempt::{Attempt, Broken, Origin};
use engine::internal::shrink::{Case, Effort, Shrinker};
use engine::sim::{Micros, World};
use kit::session::STEPS_MAX;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// How many harsh runs a check makes unless it is told otherwise.
pub const RUNS_DEFAULT: u64 = 500;
/// The property that a cost above its limit violates.
const COST: &str = "cost";
/// The most runs, and the most work, that shrinking takes.
const SHRINK_RUNS: u32 = 400;
const SHRINK_WORK: u64 = 25_000_000;

/// A run in which a property is violated.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Failure {
    /// The id of the property, or `cost`.
    pub property: String,
    /// The name of the property.
    pub name: Text,
    /// What happened.
    pub why: Text,
    /// The run.
    pub scenario: Scenario,
}

/// The result of the runs without faults.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Calm {
    /// One for each of [`Assignment::costs`]; none if a property was violated.
    pub costs: Vec<u32>,
    /// A violated property, or a cost above its limit.
    pub failure: Option<Failure>,
}

/// The result of a check.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Report {
    /// How many runs under faults were made, the failing one included.
    pub runs: u64,
    /// See [`Calm::costs`].
    pub costs: Vec<u32>,
    /// The first failure, shrunk.
    pub failure: Option<Failure>,
}

impl Report {
    /// The report of a check whose parts were made elsewhere.
    pub fn new(runs: u64, costs: Vec<u32>, failure: Option<Failure>) -> Self {
        Self {
            runs,
            costs,
            failure,
        }
    }

    /// The verdict. Runs can show that a program is wrong, but not that it is correct.
    pub fn verdict(&self, lang: Lang) -> String {
        match (&self.failure, self.runs) {
            (None, 1) => say!(lang, "no failure in 1 run", "1 次运行中没有发现失败"),
            (None, runs) => say!(
                lang,
                "no failure in {runs} runs",
                "{runs} 次运行中没有发现失败"
            ),
            (Some(_), 0) => say!(lang, "fails without any fault", "没有故障时就失败了"),
            (Some(_), runs) => say!(lang, "fails in run {runs}", "在第 {runs} 次运行中失败"),
        }
    }
}

/// The host could not run Python: it ran out of stack or memory. That says nothing about the program.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Unavailable;

/// Checks a program on these seeds, in one thread. `on_run` is told how many runs have passed.
pub fn check(
    checker: &Checker,
    seeds: Range<u64>,
    on_run: &mut dyn FnMut(u64),
) -> Result<Report, Unavailable> {
    let Calm { costs, mut failure } = checker.calm()?;
    let mut runs = 0;
    for seed in seeds {
        if failure.is_some() {
            break;
        }
        runs += 1;
        if checker.fails(seed)? {
            failure = checker.failure(seed)?;
        }
        on_run(runs);
    }
    Ok(Report {
        runs,
        costs,
        failure,
    })
}

/// The parts of a check, for threads to share. Each depends on its arguments alone.
#[derive(Clone)]
pub struct Checker(Workshop);

impl Checker {
    /// A check of this program.
    pub fn new(assignment: &'static Assignment, program: Program) -> Self {
        let is_busy = false;
        Self(Workshop {
            assignment,
            program,
            is_busy,
        })
    }

    /// Runs without faults, and measures the costs.
    pub fn calm(&self) -> Result<Calm, Unavailable> {
        let assignment = self.0.assignment;
        let runs = assignment
            .costs
            .iter()
            .map(|cost| cost.runs())
            .max()
            .unwrap_or(1);
        let (mut sums, mut first) = (vec![0; assignment.costs.len()], None);
        for seed in 0..runs.into() {
            let ((mut world, mut watches), mut meter) = (self.start(seed), Meter::default());
            let plan = trial::calm(assignment, seed);
            let outcome = trial::follow(&mut world, &mut watches, plan, |world, records| {
                meter.observe(world, records);
            });
            if outcome.violated.is_some() {
                let (costs, failure) = (Vec::new(), self.shrunk(seed, outcome));
                return self.trusted(Calm { costs, failure });
            }
            for (sum, cost) in sums.iter_mut().zip(assignment.costs) {
                *sum += meter.read(cost.measure, &world);
            }
            first.get_or_insert_with(|| scenario(seed, &outcome.script, world.now()));
        }
        let mean = |sum: u64| u32::try_from(sum / u64::from(runs)).unwrap_or(u32::MAX);
        let costs: Vec<u32> = sums.into_iter().map(mean).collect();
        let excess = assignment
            .costs
            .iter()
            .zip(&costs)
            .find(|(cost, own)| **own > cost.limit);
        let failure = excess.zip(first).map(|((cost, own), scenario)| {
            let (label, limit) = (cost.label(assignment), cost.limit);
            let why = text!("{own}. The limit is {limit}.", "{own}，上限是 {limit}。");
            Failure {
                property: COST.to_owned(),
                name: Text::new("Cost", "开销"),
                why: Text::made(
                    format!("{}: {}", label.en, why.en),
                    format!("{}：{}", label.zh, why.zh),
                ),
                scenario,
            }
        });
        self.trusted(Calm { costs, failure })
    }

    /// Whether the harsh run of this seed violates a property.
    pub fn fails(&self, seed: u64) -> Result<bool, Unavailable> {
        Ok(self.violated(seed)?.is_some())
    }

    /// The id of that property.
    pub fn violated(&self, seed: u64) -> Result<Option<&'static str>, Unavailable> {
        self.trusted(self.harsh(seed).violated.map(|it| it.property))
    }

    /// That violation, shrunk.
    pub fn failure(&self, seed: u64) -> Result<Option<Failure>, Unavailable> {
        self.trusted(self.shrunk(seed, self.harsh(seed)))
    }

    fn trusted<T>(&self, result: T) -> Result<T, Unavailable> {
        match self
            .0
            .program
            .runtime
            .as_ref()
            .is_some_and(|it| it.take_failure())
        {
            true => Err(Unavailable),
            false => Ok(result),
        }
    }

    fn start(&self, seed: u64) -> (World<Workshop>, Vec<Watch<Workshop>>) {
        let watches = self.0.assignment.all_rules().map(|rule| rule.watch());
        (World::new(self.0.clone(), config(seed)), watches.collect())
    }

    fn harsh(&self, seed: u64) -> Outcome {
        let (mut world, mut watches) = self.start(seed);
        let plan = trial::harsh(self.0.assignment, seed);
        trial::follow(&mut world, &mut watches, plan, |_, _| ())
    }

    fn shrunk(&self, seed: u64, outcome: Outcome) -> Option<Failure> {
        let violation = outcome.violated?;
        let origin = Rc::new(Start {
            checker: self.clone(),
            seed,
            work: Cell::new(0),
        });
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
        let rule = self
            .0
            .assignment
            .all_rules()
            .find(|rule| rule.id == violation.property)?;
        Some(Failure {
            property: rule.id.to_owned(),
            name: rule.name.clone(),
            why,
            scenario: scenario(seed, &acts, at),
        })
    }
}

fn scenario(seed: u64, acts: &[Act], until: Micros) -> Scenario {
    Scenario {
        seed,
        is_busy: false,
        acts: acts.iter().map(|act| (act.at, act.input.clone())).collect(),
        until,
    }
}

/// The start of a run, for shrinking.
struct Start {
    checker: Checker,
    seed: u64,
    work: Cell<u64>,
}

impl Origin for Start {
    /// All properties watch, since playing a failure stops at the first violation of any.
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        let (mut world, mut watches) = self.checker.start(self.seed);
        let steps_max = STEPS_MAX;
        let outcome = run(&mut world, &mut watches, acts, Limits { until, steps_max });
        self.work.set(self.work.get() + world.work());
        let violated = outcome
            .violated
            .filter(|it| only.is_none_or(|id| id == it.property));
        Attempt {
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
