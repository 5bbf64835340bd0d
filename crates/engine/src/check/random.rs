//! [`Check::fuzz`]: runs a protocol under random faults, and shrinks the first failure to a short script.

use super::{Cause, Check, Failure, Report};
use crate::checks::Kind;
use crate::explore::Planned;
use crate::explore::random::{Plan, plan};
use crate::internal::attempt::{Attempt, Broken, Origin, keep_asking};
use crate::internal::guided::{self, Guided, Particulars};
use crate::internal::shrink::{Case, Effort, Shrinker};
use crate::sim::{Input, Micros, NodeFault, NodeId, Payload, Protocol, Target, World};
use core::ops::Range;
use std::rc::Rc;

/// Removing an act changes the random delays of later messages, which may hide the failure by chance. So a smaller
/// script is also tried with this many other seeds.
const OTHER_SEEDS: u64 = 15;
/// The memory that a request is taken to leave behind: about that of an entry in a replicated log.
const REQUEST_BYTES: usize = 2_400;

impl<P: Protocol> Check<P> {
    /// Runs the protocol once for each seed, up to the first failure. Nodes crash, pause and slow down, clocks go wrong,
    /// and links are cut, lose, double and reorder. Then all is repaired, and the quiet time follows.
    ///
    /// The first run is made twice, to see that the protocol is deterministic.
    ///
    /// # Panics
    /// When there are no seeds.
    #[track_caller]
    pub fn fuzz(&self, seeds: Range<u64>) -> Report {
        self.search(seeds, |_, attempt, _| attempt)
    }

    /// Like [`Check::fuzz`], but after each seed's run it goes on from saved worlds, and aims faults at events. That
    /// finds violations of an *always* that need several rare events, and shorter scripts. A seed takes three to four
    /// times as long, and the saved worlds take up to about 50 MB.
    ///
    /// # Panics
    /// When there are no seeds.
    #[track_caller]
    pub fn fuzz_guided(&self, seeds: Range<u64>) -> Report {
        self.search(seeds, |seed, mut attempt, report| {
            let start = Rc::new(self.start(seed));
            let root = guided::root(&start, Rc::new(Requests(self.setting.requests.clone())));
            let mut guided = Guided::new(start, root, Micros::ZERO, &self.setting, seed);
            if attempt.broke.is_none() && attempt.steps < self.steps_max {
                attempt = guided.search(attempt.steps).unwrap_or(attempt);
            }
            report.steps += guided.steps();
            guided.shortest(attempt, self.shrink_max, &mut |_, _| true)
        })
    }

    /// `go_on` gets each seed's run, and returns the run to be judged.
    #[track_caller]
    fn search(&self, seeds: Range<u64>, go_on: impl Fn(u64, Attempt, &mut Report) -> Attempt) -> Report {
        assert!(!seeds.is_empty(), "there are no seeds in {seeds:?}");
        let mut report = Report::default();
        for seed in seeds {
            let (start, plan) = (self.start(seed), self.plan(seed));
            let attempt = start.attempt(&plan.acts, plan.until, None);
            report.runs += 1;
            report.steps += u64::from(attempt.steps);
            if report.runs == 1 || attempt.broke.is_some() {
                report.failure = self.nondeterminism(seed, &attempt);
            }
            if report.failure.is_none() {
                let attempt = go_on(seed, attempt, &mut report);
                report.failure = self.failure_of(seed, attempt);
            }
            if report.failure.is_some() {
                break;
            }
        }
        report
    }

    pub(super) fn plan(&self, seed: u64) -> Plan {
        let mut plan = plan(seed, &self.setting);
        // Clients must not fail, but a plan without any server falls back to faults at node 0.
        let clients = &self.setting.clients;
        plan.acts.retain(|act| !matches!(act.input, Input::Node(Target::Node(id), _) if clients.contains(&id)));
        // The repairs at the end of a plan do not cover clock skew, so each skew gets an undo of its own.
        for act in &mut plan.acts {
            if let Input::Node(_, NodeFault::Skew(_)) = act.input {
                act.undo_after.get_or_insert(plan.quiet_from - act.at);
            }
        }
        keep_asking(&mut plan, &self.setting);
        plan
    }

    /// The failure of a finished run, if it violated a property or reached the step limit.
    fn failure_of(&self, seed: u64, attempt: Attempt) -> Option<Failure> {
        let Some(broke) = attempt.broke.clone() else {
            let why = format!("It was still running after {} steps.", self.steps_max);
            let is_endless = attempt.steps >= self.steps_max;
            return is_endless.then(|| self.failure(Cause::Endless, ("", why), seed, attempt.acts, attempt.steps));
        };
        let (world_seed, attempt, broke) = self.shrink(seed, &attempt, &broke).unwrap_or((seed, attempt, broke));
        let cause = match broke.kind {
            Kind::Eventually => Cause::Overdue,
            Kind::Always | Kind::Sometimes => Cause::Violated,
        };
        let property_and_reason = (broke.property, broke.why.en.into_owned());
        let failure = self.failure(cause, property_and_reason, world_seed, attempt.acts, attempt.steps);
        Some(Failure { seed, ..failure })
    }

    /// Shrinks a failing run, first with its own seed and then with any of the following seeds. Returns the seed with
    /// which the smallest script fails, that run, and its violation.
    fn shrink(&self, seed: u64, attempt: &Attempt, broke: &Broken) -> Option<(u64, Attempt, Broken)> {
        let seeds = (0..=OTHER_SEEDS).map(|offset| seed.wrapping_add(offset));
        let worlds: Vec<Rc<dyn Origin>> = seeds.map(|seed| Rc::new(self.start(seed)) as _).collect();
        let case = |origin: Rc<dyn Origin>, has_control: bool| Case {
            control: has_control.then(|| Rc::new(Faultless(Rc::clone(&origin))) as _),
            origin,
            from: Micros::ZERO,
            quiet_for: self.setting.quiet_for,
            property: broke.property,
        };
        // Shrink with a control run if possible. It is not possible if the protocol stalls even without faults.
        let (smallest_script, broke) = [true, false].into_iter().find_map(|has_control| {
            let mut effort = Effort::new(self.shrink_max, |_, _| true);
            let own_seed = case(Rc::clone(&worlds[0]), has_control);
            let mut shrinker = Shrinker::new(own_seed, &attempt.acts, broke.at, &mut effort)?;
            shrinker.leave_out();
            let any_seed = case(Rc::new(AnyOf(worlds.clone())), has_control);
            shrinker.moves_to(any_seed, shrinker.acts.clone());
            let mut before = usize::MAX;
            while shrinker.acts.len() < before {
                before = shrinker.acts.len();
                shrinker.tidy();
            }
            Some((shrinker.acts, shrinker.broke))
        })?;
        (0..).zip(&worlds).find_map(|(offset, world)| {
            let attempt = world.attempt(&smallest_script, broke.at, Some(broke.property));
            let broke = attempt.broke.clone()?;
            Some((seed.wrapping_add(offset), attempt, broke))
        })
    }
}

/// The requests of a check, which are the same in every world.
struct Requests(Vec<(NodeId, Payload)>);

impl<P: Protocol> Particulars<P> for Requests {
    fn requests(&self, _: &World<P>) -> Vec<(NodeId, Payload)> {
        self.0.clone()
    }

    fn bytes(&self, _: &World<P>, requests: usize) -> usize {
        requests * REQUEST_BYTES
    }
}

/// Runs a script in several worlds, and returns the first run that fails, or else the last.
struct AnyOf(Vec<Rc<dyn Origin>>);

impl Origin for AnyOf {
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        let attempts = self.0.iter().map(|world| world.attempt(acts, until, only));
        let mut last = None;
        for attempt in attempts {
            if last.insert(attempt).broke.is_some() {
                break;
            }
        }
        last.expect("there is a world")
    }
}

/// The control run: the same requests, and no fault. A request is then only left out of a script if progress does not
/// need it.
struct Faultless(Rc<dyn Origin>);

impl Origin for Faultless {
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        let mut requests = acts.to_vec();
        requests.retain(|act| matches!(act.input, Input::Request(..)));
        self.0.attempt(&requests, until, only)
    }
}
