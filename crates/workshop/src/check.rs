//! Checks a student's program: first without faults ("calm"), which measures its costs, and then under faults, seed by
//! seed, until a run fails.
//!
//! A seed selects a `Climate`, which is a profile of faults. Some climates have a `Twist`: five servers instead of
//! three, or random numbers that repeat. Some seeds have extra runs, in which a correct program may make no progress.
//! Those count mainly if they show a contradiction: a violation of safety, such as two leaders in one term.

use crate::assignment::Assignment;
use crate::cost::Meter;
use crate::program::Program;
use crate::protocol::{UNLUCKY_SEED, Workshop};
use crate::rules;
use crate::rules::and;
use crate::scenario::Scenario;
use crate::shrink::shrunk;
use crate::trial::climate::{Climate, Twist};
use crate::trial::{self, Plan, Tried, luck, size};
use core::cell::OnceCell;
use core::ops::Range;
use engine::i18n::{Lang, Text, say, text};
use engine::sim::{Input, Micros, NodeFault};
use serde::{Deserialize, Serialize};

/// How many harsh runs a check makes unless it is told otherwise.
pub const RUNS_DEFAULT: u64 = 500;
/// The property that a cost above its limit violates.
const COST: &str = "cost";
/// Every 13th seed also has a run with a long outage. No list of climates has a length that 13 divides, so these seeds
/// meet every climate.
const OUTAGE_EVERY: u64 = 13;
/// The most runs, the most work, and the most work in one run, that the search for a clearer failure takes.
const FURTHER_RUNS: u64 = 150;
const FURTHER_WORK: u64 = 12_000_000;
const FURTHER_WORK_A_RUN: u64 = 300_000;

/// A run in which a property is violated.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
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
pub struct Calm {
    /// One for each of [`Assignment::costs`]; none if a property was violated.
    pub costs: Vec<u32>,
    /// A violated property, or a cost above its limit.
    pub failure: Option<Failure>,
}

/// The result of a check.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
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
        Self { runs, costs, failure }
    }

    /// The verdict. Runs can show that a program is wrong, but not that it is correct.
    pub fn verdict(&self, lang: Lang) -> String {
        match (&self.failure, self.runs) {
            (None, 1) => say!(lang, "no failure in 1 run", "1 次运行中没有发现失败"),
            (None, runs) => say!(lang, "no failure in {runs} runs", "{runs} 次运行中没有发现失败"),
            (Some(_), 0) => say!(lang, "fails without any fault", "没有故障时就失败了"),
            (Some(_), runs) => say!(lang, "fails in run {runs}", "在第 {runs} 次运行中失败"),
        }
    }
}

/// The host could not run Python: it ran out of stack or memory. That says nothing about the program.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Unavailable;

/// Checks a program on these seeds, in one thread. `on_run` is told how many runs have passed.
pub fn check(checker: &Checker, seeds: Range<u64>, on_run: &mut dyn FnMut(u64)) -> Result<Report, Unavailable> {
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
    Ok(Report { runs, costs, failure })
}

/// The parts of a check, for threads to share. Each depends on its arguments alone.
#[derive(Clone)]
pub struct Checker {
    workshop: Workshop,
    /// Whether the program need not survive its assignment's twist: it is written for three servers only, or its ids
    /// have enough random bits. Computed on first use.
    is_exempt: OnceCell<bool>,
}

impl Checker {
    /// A check of this program.
    pub fn new(assignment: &'static Assignment, program: Program) -> Self {
        Self { workshop: Workshop::new(assignment, program), is_exempt: OnceCell::new() }
    }

    /// Runs without faults, and measures the costs.
    pub fn calm(&self) -> Result<Calm, Unavailable> {
        if let failure @ Some(_) = self.suspended_handler_failure() {
            let costs = Vec::new();
            return self.unless_host_failed(Calm { costs, failure });
        }
        let assignment = self.workshop.assignment;
        let runs = assignment.costs.iter().map(|cost| cost.runs()).max().unwrap_or(1);
        let (mut sums, mut first) = (vec![0; assignment.costs.len()], None);
        for seed in 0..runs.into() {
            let mut meter = Meter::default();
            let plan = trial::calm(assignment, seed);
            let tried = trial::follow(&self.workshop, seed, plan, |step| {
                meter.observe(step.world, step.records);
            });
            if tried.violated().is_some() {
                let (costs, failure) = (Vec::new(), shrunk(tried));
                return self.unless_host_failed(Calm { costs, failure });
            }
            for (sum, cost) in sums.iter_mut().zip(assignment.costs) {
                *sum += meter.read(cost.measure, &tried.world);
            }
            first.get_or_insert_with(|| (tried.scenario(), meter));
        }
        let mean = |sum: u64| u32::try_from(sum / u64::from(runs)).unwrap_or(u32::MAX);
        let costs: Vec<u32> = sums.into_iter().map(mean).collect();
        let excess = assignment.costs.iter().zip(&costs).find(|(cost, own)| **own > cost.limit);
        let failure = excess.zip(first).map(|((cost, own), (scenario, meter))| {
            let (label, limit) = (cost.label(assignment), cost.limit);
            let why = text!("{own}. The limit is {limit}.", "{own}，上限是 {limit}。");
            let why = meter.largest_share(cost.measure).into_iter().fold(why, and);
            Failure {
                property: COST.to_owned(),
                name: Text::new("Cost", "开销"),
                why: Text::made(format!("{}: {}", label.en, why.en), format!("{}：{}", label.zh, why.zh)),
                scenario,
            }
        });
        self.unless_host_failed(Calm { costs, failure })
    }

    /// The failure for a handler that is a coroutine or a generator, and so never runs. This is checked outside the
    /// run, because released links must play as they did.
    fn suspended_handler_failure(&self) -> Option<Failure> {
        let line = self.workshop.program.suspending_line()?;
        Some(Failure {
            property: rules::RUNS.id.to_owned(),
            name: rules::RUNS.name.clone(),
            why: text!(
                "S1, line {line}: A handler with async def, or a generator with yield, never runs. Write a plain def. To wait, set a timer and return.",
                "S1，第 {line} 行：用 async def 定义或含有 yield 的处理函数不会被执行。请写成普通的 def；需要等待时，请设置定时器后返回。"
            ),
            scenario: Scenario::tried(&self.workshop, 0, &[], Micros::ZERO),
        })
    }

    /// The first of the runs without faults.
    pub fn calm_scenario(&self) -> Scenario {
        let plan = trial::calm(self.workshop.assignment, 0);
        trial::follow(&self.workshop, 0, plan, |_| ()).scenario()
    }

    /// Whether a run under the faults of this seed violates a property.
    pub fn fails(&self, seed: u64) -> Result<bool, Unavailable> {
        Ok(self.violated(seed)?.is_some())
    }

    /// The id of the property that is violated under the faults of this seed.
    pub fn violated(&self, seed: u64) -> Result<Option<&'static str>, Unavailable> {
        self.unless_host_failed(self.run_seed(seed, |_| ()).violated())
    }

    /// The violation under this seed, shrunk. A later seed's run replaces it if that is easier to understand: it shows
    /// a contradiction instead of too much work, or the same violation without a restart.
    pub fn failure(&self, seed: u64) -> Result<Option<Failure>, Unavailable> {
        self.unless_host_failed(self.clearest_failure(seed))
    }

    fn unless_host_failed<T>(&self, result: T) -> Result<T, Unavailable> {
        match self.workshop.program.runtime().is_some_and(|it| it.take_failure()) {
            true => Err(Unavailable),
            false => Ok(result),
        }
    }

    /// The set-up with a twist applied. `None` if the program or the assignment is not meant for five servers.
    fn twisted(&self, twist: Twist) -> Option<Workshop> {
        let mut workshop = self.workshop.clone();
        match twist {
            Twist::FiveServers if !size::counts_servers(&workshop) => return None,
            Twist::FiveServers => workshop.assignment = workshop.assignment.on(5)?,
            Twist::Unlucky => workshop.fixed_seed = Some(UNLUCKY_SEED),
        }
        Some(workshop)
    }

    /// Makes a seed's main run, and then its extra runs. Returns the first whose failure counts, or else the main run.
    fn run_seed(&self, seed: u64, adapt: impl Fn(&mut Plan)) -> Tried {
        let (first, second) = trial::climates_of(self.workshop.assignment, seed);
        let tried = self.run_in_climate(first, seed, &adapt);
        if tried.violated().is_some() {
            return tried;
        }
        let second = second.map(|climate| self.run_in_climate(climate, seed, &adapt));
        // Delays have no bound in a second run, so a lack of progress is no failure there.
        let second = second.filter(|it| it.violated().is_some_and(rules::is_contradiction));
        let further = second.or_else(|| self.long_outage(seed, tried.longest_timer, &adapt));
        further.or_else(|| self.short_run(seed, &adapt)).unwrap_or(tried)
    }

    /// The short run of a seed, if it has one and that shows a contradiction, or a commit that lacks a vote.
    fn short_run(&self, seed: u64, adapt: &dyn Fn(&mut Plan)) -> Option<Tried> {
        let tried = self.run_in_climate(trial::short_climate_of(self.workshop.assignment, seed)?, seed, adapt);
        let property = tried.violated()?;
        (rules::is_contradiction(property) || property == rules::EVERY_YES.id).then_some(tried)
    }

    /// The run of a seed in which an outage outlasts the program's timers, if it has one and that fails.
    fn long_outage(&self, seed: u64, timer: Micros, adapt: &dyn Fn(&mut Plan)) -> Option<Tried> {
        let assignment = self.workshop.assignment;
        let run = |timer| {
            let mut plan = trial::long_outage(assignment, seed, timer);
            adapt(&mut plan);
            trial::follow(&self.workshop, seed, plan, |_| ())
        };
        let failure_counts = |it: &Tried| {
            it.violated().is_some_and(|id| !assignment.trial.minority_fails || rules::is_contradiction(id))
        };
        let tried = (seed % OUTAGE_EVERY == OUTAGE_EVERY - 1).then(|| run(timer))?;
        // The outage itself may lead to a longer timer. Twice that also outlasts one that doubles with each retry.
        let is_outlasted = tried.longest_timer <= timer + Micros::from_ms(trial::DELAY_MAX_MS);
        Some(if is_outlasted { tried } else { run(tried.longest_timer + tried.longest_timer) }).filter(failure_counts)
    }

    /// Runs in a climate. A failure with a twist counts only if it is a contradiction, needs the twist, and is fair to
    /// the program. Otherwise the run without the twist is returned.
    fn run_in_climate(&self, climate: &Climate, seed: u64, adapt: &dyn Fn(&mut Plan)) -> Tried {
        let plan = |workshop: &Workshop| {
            let mut plan = trial::harsh(workshop.assignment, climate, seed);
            adapt(&mut plan);
            plan
        };
        let run = |workshop: &Workshop| trial::follow(workshop, seed, plan(workshop), |_| ());
        let Some((twist, workshop)) = climate.twist.and_then(|it| Some((it, self.twisted(it)?))) else {
            return run(&self.workshop);
        };
        let is_exempt = || match twist {
            Twist::FiveServers => size::two_suffice(&workshop),
            Twist::Unlucky => luck::suffices(&workshop),
        };
        let twisted = run(&workshop);
        let Some(property) = twisted.violated() else {
            return twisted;
        };
        let plain = run(&self.workshop);
        let failure_counts = plain.violated().is_none()
            && rules::is_contradiction(property)
            && !self.is_exempt.get_or_init(is_exempt)
            && !(matches!(twist, Twist::FiveServers) && size::ballots_collide(&workshop, seed, plan(&workshop)));
        if failure_counts { twisted } else { plain }
    }

    /// Searches from this seed on for a run that `is_wanted`, within a budget. With `spares_memory`, servers pause
    /// instead of crashing and restarting.
    fn look_further(&self, seed: u64, spares_memory: bool, is_wanted: impl Fn(&Tried) -> bool) -> Option<Tried> {
        let mut work = 0;
        for seed in (0..FURTHER_RUNS).map(|count| seed.wrapping_add(count)) {
            let tried = self.run_seed(seed, |plan| {
                (plan.spares_memory, plan.work_max) = (spares_memory, Some(FURTHER_WORK_A_RUN));
            });
            work += tried.world.work();
            if is_wanted(&tried) {
                return Some(tried);
            } else if work > FURTHER_WORK {
                break;
            }
        }
        None
    }

    /// The failure of a seed, or one that leads more directly to the mistake.
    fn clearest_failure(&self, seed: u64) -> Option<Failure> {
        let mut tried = self.run_seed(seed, |_| ());
        // Too much work is often a symptom: servers that disagree keep telling each other so.
        if tried.outcome.violated.as_ref()?.text == rules::TOO_MUCH_WORK {
            let is_contradiction = |it: &Tried| it.violated().is_some_and(rules::is_contradiction);
            tried = self.look_further(seed, false, is_contradiction).unwrap_or(tried);
        }
        let (seed, property) = (tried.seed, tried.violated());
        let failure = shrunk(tried)?;
        if !rules::blames_restart(&failure.why) {
            return Some(failure);
        }
        let is_restart = |input: &Input| matches!(input, Input::Node(_, NodeFault::Restart));
        // The explanation blames a restart, but the crash may only have cost messages or time. Try pauses instead.
        let fails_without_restart =
            |it: &Tried| it.violated() == property && !it.outcome.script.iter().any(|act| is_restart(&act.input));
        self.look_further(seed, true, fails_without_restart).map_or(Some(failure), shrunk)
    }
}
