//! The search for a linearization of one object's history.
//!
//! A *configuration* is a set of applied operations with the resulting state. An answered operation is *open* if it was
//! called by the earliest return that the search has yet to pass. An operation is *optional* if it is unanswered, or is
//! left out on trial while a failure is explained. Unanswered operations with equal inputs form a *class*. States,
//! inputs and outputs are interned as `u32`.
//!
//! The search is depth-first over configurations, with a stack of moves still to be tried. It prunes any move that
//! cannot be the only way forward from a configuration:
//!
//! - A read-only operation whose output matches the state is applied at once, since that affects no other.
//! - Of open operations with equal input and output, only the first to return is tried, since they can swap positions.
//!   An unanswered operation counts as returning last.
//! - An optional operation is skipped if the next operation has the same result without it, if it changes nothing, or
//!   if no response can depend on the state after it ([`Model::helps`]).
//! - An operation without an answer that can wait ([`Model::defers`]) is tried only where it serves an open one.
//! - A configuration is skipped if a visited one dominates it: same state and answered operations, and fewer unanswered
//!   ones used up.
//!
//! An order that breaks such a rule can be changed, without getting longer, into one that keeps it;
//! so when there is an order at all, a shortest one is found.

use super::plan::{Done, Plan};
use super::seen::{Config, Seen};
use super::space::{Numbered, Space};
use super::{Bound, Limits, Model, Operation, Part};
use std::ops::Range;

/// How a search ended.
pub(super) enum Ending {
    /// With an order of the whole history.
    Ordered(Vec<usize>),
    /// There is none.
    Stuck(Stuck),
    /// At a bound.
    GaveUp(Bound),
}

/// How far a history without an order was followed.
pub(super) struct Stuck {
    /// The order in which the search came up to the return of `stuck`, and not beyond.
    pub order: Vec<usize>,
    pub stuck: usize,
    /// With the return of this operation, at the latest, there is no order.
    pub last: usize,
}

/// The result of a search.
pub(super) struct Found {
    pub ending: Ending,
    /// How many configurations were explored.
    pub explored: u64,
    /// How much work that was: steps taken and looked up, and configurations compared.
    pub work: u64,
}

/// Looks for an order of a history within these limits.
pub(super) fn solve<'a, M: Model + 'a>(
    model: &M,
    history: impl Iterator<Item = &'a Operation<M>>,
    limits: &Limits<'_>,
) -> Found {
    let all = history.enumerate();
    let parts = all.map(|(place, operation)| Part::new(operation, true, place));
    solve_parts(model, parts.collect(), limits, u64::MAX)
}

/// Searches for an order of the required operations, within the given limits and work budget.
pub(super) fn solve_parts<M: Model>(
    model: &M,
    mut parts: Vec<Part<'_, M>>,
    limits: &Limits<'_>,
    work_max: u64,
) -> Found {
    let preparation = PART_WORK * parts.len() as u64;
    if let Some(stuck) = obvious_failure(model, &parts) {
        return Found { ending: Ending::Stuck(stuck), explored: 0, work: preparation };
    }
    if let Some(order) = model.evident(&parts) {
        let order = order.into_iter().map(|place| place as usize).collect();
        return Found { ending: Ending::Ordered(order), explored: 0, work: preparation };
    }
    // An optional operation that changes nothing is useless.
    parts.retain(|part| {
        let output = part.operation.answer.as_ref().map(|answer| &answer.output);
        part.is_needed || !output.is_some_and(|it| model.observes(&part.operation.input, it))
    });
    let (mut numbered, numbers) = Numbered::new(model.fitted(&parts), &parts);
    let plan = Plan::new(&numbered, &parts, &numbers);
    let mut search = Search::new(&plan, &mut numbered, limits);
    (search.work, search.work_max) = (preparation, work_max);
    search.run()
}

/// Detects failure without a search, if the model finds a response that is impossible in any order.
fn obvious_failure<M: Model>(model: &M, parts: &[Part<'_, M>]) -> Option<Stuck> {
    let absurd = model.absurd(parts);
    absurd.first()?;
    let returned = |part: &&Part<'_, M>| (part.operation.returned(), part.place);
    let among = parts.iter().filter(|part| absurd.contains(&part.place));
    let last = among.max_by_key(returned)?;
    // Before the first return, nothing has to have taken effect.
    let answered = parts.iter().filter(|part| part.operation.answer.is_some());
    let first = answered.min_by_key(returned)?;
    Some(Stuck { order: Vec::new(), stuck: first.place as usize, last: last.place as usize })
}

/// The next action to take effect.
#[derive(Copy, Clone)]
enum Candidate {
    /// An answered operation, by its place in the plan.
    Done(u32),
    /// The next of a class without answers.
    Pending(u32),
    /// Skip the next operation to return, which is optional.
    Skip,
}

/// A move that is still to be tried.
struct Move {
    from: u32,
    /// The last step on the way to `from`.
    step: u32,
    /// The number of steps that this move and those below it on the stack may need.
    kept: u32,
    candidate: Candidate,
}

/// A configuration whose moves are looked for.
#[derive(Default)]
struct Expansion {
    from: u32,
    /// The state before the last optional operation on the path from the configuration being expanded.
    before: Option<u32>,
    /// The last step on the way to it.
    step: u32,
    /// The inputs of the answered operations that fit the state, and whether each is required.
    matched: Vec<(u32, bool)>,
    /// The breadth-first queue of configurations reached by optional operations, each as its `from`, `before` and
    /// `step`.
    frontier: Vec<(u32, Option<u32>, u32)>,
}

/// The operations applied on the path to a configuration, linked from last to first.
struct Step {
    before: u32,
    operation: u32,
}

const NO_STEP: u32 = u32::MAX;
/// The work of computing a model's transition, where a cached one costs 1.
const STEP_WORK: u64 = 20;
/// The work of preparing one operation for the search.
const PART_WORK: u64 = 4;
/// Time and memory are checked once per this many checks of the other bounds.
const SLOW_CHECK_INTERVAL: u32 = 1 << 10;

struct Search<'a> {
    plan: &'a Plan,
    space: &'a mut dyn Space,
    limits: &'a Limits<'a>,
    bound_checks: u32,
    /// The bound that was reached.
    reached: Option<Bound>,
    work_max: u64,
    work: u64,
    seen: Seen,
    steps: Vec<Step>,
    moves: Vec<Move>,
    /// The current configuration and its open operations.
    config: Config,
    open: Vec<u32>,
    cursors: Vec<usize>,
    /// The classes that can be useful while the next return is in `near_range`.
    near: Vec<u32>,
    near_range: Range<usize>,
    /// Buffers that every expansion reuses.
    expansion: Expansion,
    /// The furthest return that was met, and the last step on the way to it.
    furthest: (u32, u32),
}

impl<'a> Search<'a> {
    fn new(plan: &'a Plan, space: &'a mut dyn Space, limits: &'a Limits<'a>) -> Self {
        let words = plan.by_bit.len().div_ceil(64);
        Self {
            plan,
            space,
            limits,
            bound_checks: 0,
            reached: None,
            work_max: u64::MAX,
            work: 0,
            seen: Seen::new(words),
            steps: Vec::new(),
            moves: Vec::new(),
            config: Config { taken: vec![0; words], ..Config::default() },
            open: Vec::new(),
            cursors: vec![0; plan.by_bit.len()],
            near: Vec::new(),
            near_range: 0..0,
            expansion: Expansion::default(),
            furthest: (0, NO_STEP),
        }
    }

    fn run(mut self) -> Found {
        let mut ended = self.arrive(NO_STEP);
        while ended.is_none() && !self.has_reached_bound() {
            let Some(next) = self.moves.pop() else {
                break;
            };
            ended = self.follow(&next);
        }
        let explored = self.seen.count().min(self.limits.configurations);
        let ending = if let Some(step) = ended {
            Ending::Ordered(self.order(step))
        } else if let Some(bound) = self.reached {
            Ending::GaveUp(bound)
        } else {
            let (next, step) = self.furthest;
            let operation = |place: u32| self.plan.done[place as usize].operation as usize;
            Ending::Stuck(Stuck { order: self.order(step), stuck: operation(next), last: operation(self.plan.end - 1) })
        };
        Found { ending, explored, work: self.work() }
    }

    fn work(&self) -> u64 {
        self.work + self.seen.compared() + STEP_WORK * self.space.steps()
    }

    /// Whether a bound was reached: the search then ends.
    fn has_reached_bound(&mut self) -> bool {
        self.bound_checks = self.bound_checks.wrapping_add(1);
        if self.reached.is_some() {
            return true;
        }
        if self.seen.count() > self.limits.configurations || self.work() > self.work_max {
            self.reached = Some(Bound::Configurations);
        } else if self.bound_checks.is_multiple_of(SLOW_CHECK_INTERVAL) {
            let stacks = size_of_val(&self.steps[..]) + size_of_val(&self.moves[..]);
            let bytes = stacks as u64 + self.seen.bytes() + self.space.bytes();
            if bytes > self.limits.bytes {
                self.reached = Some(Bound::Memory);
            } else if (self.limits.is_late)() {
                self.reached = Some(Bound::Time);
            }
        }
        self.reached.is_some()
    }

    /// The state and the answer that come of an input.
    fn step(&mut self, state: u32, input: u32) -> Option<(u32, u32)> {
        self.work += 1;
        self.space.step(state, input)
    }

    /// Takes a move. Gives the last step when everything has taken effect.
    fn follow(&mut self, next: &Move) -> Option<u32> {
        // The steps of finished branches are dropped, except for the path to the furthest return.
        let kept = next.kept.max(self.furthest.1.wrapping_add(1));
        self.steps.truncate(kept as usize);
        self.seen.load(next.from, &mut self.config);
        let (input, operation) = match next.candidate {
            Candidate::Done(one) => {
                let one = &self.plan.done[one as usize];
                self.config.take(one.bit);
                (one.input, one.operation)
            }
            Candidate::Pending(class) => {
                let uses = self.config.uses(class);
                self.config.use_one(class);
                let class = &self.plan.classes[class as usize];
                (class.input, class.calls[uses as usize].1)
            }
            Candidate::Skip => {
                self.config.next += 1;
                return self.arrive(next.step);
            }
        };
        let result = self.step(self.config.state, input);
        (self.config.state, _) = result.expect("it was possible");
        let step = self.step_after(next.step, operation);
        self.arrive(step)
    }

    /// Enters the current configuration, after the step `before` and any operations that can safely
    /// be applied now. Returns the last step if nothing is left to do.
    fn arrive(&mut self, before: u32) -> Option<u32> {
        let step = self.apply_reads(before);
        self.forget_expired_classes();
        if self.config.next >= self.plan.end {
            return Some(step);
        }
        if let Some(node) = self.seen.enter(&self.config) {
            if self.config.next > self.furthest.0 {
                self.furthest = (self.config.next, step);
            }
            self.expand(node, step);
        }
        None
    }

    /// Lets every open operation take effect that fits and changes nothing, and goes on to the first
    /// return whose operation has not taken effect. Returns the last step.
    fn apply_reads(&mut self, mut step: u32) -> u32 {
        loop {
            while let Some(first) = self.plan.done.get(self.config.next as usize) {
                if !self.config.has(first.bit) {
                    break;
                }
                self.config.release(first.bit);
                self.config.next += 1;
            }
            self.plan.open(self.config.next, &mut self.cursors, &mut self.open);
            let before = step;
            for place in 0..self.open.len() {
                let one = &self.plan.done[self.open[place] as usize];
                if self.is_matching_read(self.config.state, one) {
                    self.config.take(one.bit);
                    step = self.step_after(step, one.operation);
                }
            }
            if step == before {
                return step;
            }
        }
    }

    /// Drops the use counts of classes that can no longer be useful, so that more configurations compare equal.
    fn forget_expired_classes(&mut self) {
        if let Some(next) = self.plan.done.get(self.config.next as usize) {
            let classes = &self.plan.classes;
            let is_useful = |class: u32| classes[class as usize].useful_until >= next.returned;
            self.config.used.retain(|(class, _)| is_useful(*class));
        }
    }

    /// Whether `one` is read-only, is not yet applied, and gives its recorded output in `state`.
    fn is_matching_read(&mut self, state: u32, one: &Done) -> bool {
        let is_open = one.observes && !self.config.has(one.bit);
        is_open && self.step(state, one.input).is_some_and(|(_, output)| output == one.output)
    }

    /// Finds a configuration's successors: a required operation, either directly or after some optional ones. Moves
    /// with the fewest optional operations come first and are tried first.
    fn expand(&mut self, node: u32, step: u32) {
        let older = self.moves.len();
        let mut expansion = std::mem::take(&mut self.expansion);
        expansion.frontier.clear();
        expansion.frontier.push((node, None, step));
        let mut place = 0;
        while let Some(next) = expansion.frontier.get(place).copied() {
            place += 1;
            (expansion.from, expansion.before, expansion.step) = next;
            expansion.matched.clear();
            self.seen.load(expansion.from, &mut self.config);
            let first = self.plan.done.get(self.config.next as usize);
            if first.is_some_and(|first| !first.is_needed) {
                self.push_move(&expansion, Candidate::Skip);
            }
            self.answered_moves(&mut expansion);
            if self.has_reached_bound() {
                return;
            }
            self.pending_moves(&mut expansion);
        }
        self.moves[older..].reverse();
        for added in &mut self.moves[older..] {
            added.kept = self.steps.len() as u32;
        }
        self.expansion = expansion;
    }

    /// Adds a move. `expand` sets its `kept` once all steps of the expansion exist.
    fn push_move(&mut self, expansion: &Expansion, candidate: Candidate) {
        self.moves.push(Move { from: expansion.from, step: expansion.step, kept: 0, candidate });
    }

    /// The answered operations that can take effect now, in order of their returns.
    fn answered_moves(&mut self, expansion: &mut Expansion) {
        for place in 0..self.open.len() {
            let at = self.open[place];
            let one = &self.plan.done[at as usize];
            // In a given state, all fitting operations with the same input have the same response.
            let is_covered = |(input, is_needed): &(u32, bool)| *input == one.input && (*is_needed || !one.is_needed);
            if self.config.has(one.bit) || expansion.matched.iter().any(is_covered) {
                continue;
            }
            let result = self.step(self.config.state, one.input);
            if result.is_none_or(|(_, output)| output != one.output) {
                continue;
            }
            expansion.matched.push((one.input, one.is_needed));
            if !one.is_needed {
                self.try_optional(expansion, Candidate::Done(at), (one.input, one.operation), at == self.config.next);
            } else if expansion.before.is_none_or(|at| self.step(at, one.input) != result) {
                self.push_move(expansion, Candidate::Done(at));
            }
        }
    }

    /// Operations without an answer that can take effect now.
    fn pending_moves(&mut self, expansion: &mut Expansion) {
        let next = self.config.next as usize;
        if !self.near_range.contains(&next) {
            self.near_range = self.plan.classes_near(next, &mut self.near);
        }
        let until = self.plan.done[next].returned;
        for place in 0..self.near.len() {
            let class = self.near[place];
            let one = &self.plan.classes[class as usize];
            // All operations that returned earlier have taken effect and can no longer observe it.
            if one.useful_until < until {
                continue;
            }
            let call = one.calls.get(self.config.uses(class) as usize);
            let is_covered = expansion.matched.iter().any(|(input, _)| *input == one.input);
            let Some(&(_, operation)) = call.filter(|call| call.0 <= until && !is_covered) else {
                continue;
            };
            let is_deferred = self.space.defers(one.input);
            if !is_deferred || self.serves(one.input) {
                self.try_optional(expansion, Candidate::Pending(class), (one.input, operation), is_deferred);
            }
        }
    }

    /// Whether a deferred operation serves any answered operation that can come next.
    fn serves(&mut self, input: u32) -> bool {
        self.work += 1;
        self.open.iter().any(|at| {
            let next = &self.plan.done[*at as usize];
            !self.config.has(next.bit) && self.space.serves(self.config.state, input, next.input, next.output)
        })
    }

    /// Tries an optional operation. It becomes a move if an open read can observe its result, or if it `is_due`;
    /// otherwise its configuration joins the current expansion. The next operation to return is due, and so is a
    /// deferred one: both lead towards a response, so following them singly avoids listing their combinations.
    fn try_optional(
        &mut self,
        expansion: &mut Expansion,
        candidate: Candidate,
        (input, operation): (u32, u32),
        is_due: bool,
    ) {
        let state = self.config.state;
        let result = self.step(state, input);
        let Some((to, _)) = result.filter(|(to, _)| *to != state) else {
            return;
        };
        let is_redundant = expansion.before.is_some_and(|at| self.step(at, input) == result);
        if is_redundant || !self.space.helps(input, to) {
            return;
        }
        if is_due || self.is_observable(to) {
            self.push_move(expansion, candidate);
            return;
        }
        if !self.space.feeds(to) {
            return;
        }
        let mut config = self.config.clone();
        config.state = to;
        match candidate {
            Candidate::Done(one) => config.take(self.plan.done[one as usize].bit),
            Candidate::Pending(class) => config.use_one(class),
            Candidate::Skip => {}
        }
        if let Some(node) = self.seen.enter(&config) {
            let step = self.step_after(expansion.step, operation);
            expansion.frontier.push((node, Some(state), step));
        }
    }

    /// Whether an open operation that changes nothing fits this state.
    fn is_observable(&mut self, state: u32) -> bool {
        (0..self.open.len()).any(|place| {
            let one = &self.plan.done[self.open[place] as usize];
            self.is_matching_read(state, one)
        })
    }

    fn step_after(&mut self, before: u32, operation: u32) -> u32 {
        self.steps.push(Step { before, operation });
        u32::try_from(self.steps.len() - 1).expect("memory ends before numbers do")
    }

    /// The operations on the way to a step.
    fn order(&self, mut step: u32) -> Vec<usize> {
        let mut order = Vec::new();
        while let Some(at) = self.steps.get(step as usize) {
            order.push(at.operation as usize);
            step = at.before;
        }
        order.reverse();
        order
    }
}
