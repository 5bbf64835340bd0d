//! Runs a world under a fault plan and reports violations.

use crate::checks::{Mark, Verdict, Watch};
use crate::i18n::Text;
use crate::sim::{Input, InputError, Micros, NodeId, Protocol, Record, Target, World};

/// An act to come.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Planned {
    /// When.
    pub at: Micros,
    /// The input. A role is resolved to the node that holds it at that time.
    pub input: Input,
    /// When given, the act is undone this much later, at the node that it hit.
    pub undo_after: Option<Micros>,
}

impl Planned {
    /// An act that is not undone.
    pub fn once(at: Micros, input: Input) -> Self {
        let undo_after = None;
        Self { at, input, undo_after }
    }
}

/// Puts acts in order of time. Those at one time keep their order.
pub(crate) fn sort(acts: &mut [Planned]) {
    acts.sort_by_key(|act| act.at);
}

/// An act that was done: an entry of a script that replays the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Act {
    /// How many steps were taken before it. It is a step itself.
    pub step: u32,
    /// When it happened.
    pub at: Micros,
    /// The input as applied, targeting a node rather than a role.
    pub input: Input,
}

/// A property that broke.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Violation {
    /// The name of the property.
    pub property: &'static str,
    /// When it broke.
    pub mark: Mark,
    /// How, in words.
    pub text: Text,
}

/// How far to run.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub struct Limits {
    /// No step is taken after this time.
    pub until: Micros,
    /// No more steps than this are taken.
    pub steps_max: u32,
}

/// The outcome of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outcome {
    /// How many steps it took.
    pub steps: u32,
    /// The first violation, at which the run stopped.
    pub violated: Option<Violation>,
    /// The actions taken, for replay.
    pub script: Vec<Act>,
}

/// Runs `world` under `plan` (in order of time) until a property is violated or a limit reached.
/// An act that the world does not allow by then is left out.
pub fn run<P: Protocol>(world: &mut World<P>, watches: &mut [Watch<P>], plan: &[Planned], limits: Limits) -> Outcome {
    let (records, was_violated) = (Vec::new(), first_violation(watches).is_some());
    follow_plan(&mut Run { world, watches, records, was_violated }, plan, limits)
}

/// A world under its watches, without the protocol's types: following a plan is compiled once.
trait ErasedRun {
    fn steps(&self) -> u32;
    fn check(&self, input: &Input) -> Result<Option<NodeId>, InputError>;
    /// Takes the world's own steps, up to the first violation.
    fn run(&mut self, limits: Limits) -> Option<Violation>;
    /// Applies an act. The watches look even if there is none, because it was refused.
    fn apply(&mut self, act: Option<&Act>) -> Option<Violation>;
}

/// Runs the world up to the next planned act or pending undo, applies that, and repeats. At equal times, an undo goes
/// first.
fn follow_plan(run: &mut dyn ErasedRun, plan: &[Planned], limits: Limits) -> Outcome {
    let mut plan = plan.iter().peekable();
    let mut undos: Vec<Planned> = Vec::new();
    let mut script = Vec::new();
    let violated = loop {
        let undo_at = undos.first().map(|undo| undo.at);
        let act_at = plan.peek().map(|act| act.at).into_iter().chain(undo_at).min();
        let until = act_at.map_or(limits.until, |at| at.min(limits.until));
        if let Some(violation) = run.run(Limits { until, ..limits }) {
            break Some(violation);
        }
        if act_at.is_none_or(|at| at > limits.until) || run.steps() >= limits.steps_max {
            break None;
        }
        let undo = (undo_at == act_at).then(|| undos.remove(0));
        let planned = undo.as_ref().or_else(|| plan.next());
        let planned = planned.expect("what is next and no undoing was planned");
        let act = run.check(&planned.input).ok().map(|hit| Act {
            step: run.steps(),
            at: planned.at,
            input: with_resolved_target(&planned.input, hit),
        });
        if let Some(after) = planned.undo_after
            && let Some(input) = act.as_ref().and_then(|act| act.input.undo())
        {
            let at = planned.at + after;
            undos.insert(undos.partition_point(|undo| undo.at <= at), Planned::once(at, input));
        }
        let violation = run.apply(act.as_ref());
        script.extend(act);
        if violation.is_some() {
            break violation;
        }
    };
    Outcome { steps: run.steps(), violated, script }
}

/// Runs `world` with these acts, each at its time, until a time is passed; every record goes to
/// the end of `trace`. Returns the first violation and goes on after it.
pub fn drive<P: Protocol>(
    world: &mut World<P>,
    watches: &mut [Watch<P>],
    acts: &[(Micros, Input)],
    until: Micros,
    trace: &mut Vec<Record<P>>,
) -> Option<Violation> {
    let mut acts = acts.iter().peekable();
    loop {
        let start = trace.len();
        let event_at = world.next_at().filter(|at| *at <= until);
        match (acts.peek(), event_at) {
            (Some((at, input)), event_at) if event_at.is_none_or(|event_at| *at < event_at) => {
                world.apply(input, *at, trace);
                acts.next();
            }
            (_, Some(_)) => {
                world.step(trace);
            }
            (_, None) => return first_violation(watches),
        }
        for watch in watches.iter_mut() {
            watch.observe(world, &trace[start..]);
        }
    }
}

struct Run<'a, P: Protocol> {
    world: &'a mut World<P>,
    watches: &'a mut [Watch<P>],
    records: Vec<Record<P>>,
    /// Whether a watch was already violated at the start. The run then ends after one step.
    was_violated: bool,
}

impl<P: Protocol> Run<'_, P> {
    /// Shows the last step to the watches. True when one of them is violated.
    fn observe_step(&mut self) -> bool {
        let is_violated = Watch::observe_each(self.watches, self.world, &self.records, true) || self.was_violated;
        self.records.clear();
        is_violated
    }

    fn violation(&self) -> Option<Violation> {
        self.watches.iter().find_map(violation_of)
    }
}

impl<P: Protocol> ErasedRun for Run<'_, P> {
    fn steps(&self) -> u32 {
        self.world.steps()
    }

    fn check(&self, input: &Input) -> Result<Option<NodeId>, InputError> {
        self.world.check(input)
    }

    fn run(&mut self, limits: Limits) -> Option<Violation> {
        while self.world.steps() < limits.steps_max && self.world.step_by(limits.until, &mut self.records) {
            if self.observe_step() {
                return self.violation();
            }
        }
        None
    }

    fn apply(&mut self, act: Option<&Act>) -> Option<Violation> {
        if let Some(act) = act {
            self.world.apply(&act.input, act.at, &mut self.records);
        }
        self.observe_step().then(|| self.violation())?
    }
}

/// Replaces an input's target role with the node that it resolved to.
fn with_resolved_target(input: &Input, hit: Option<NodeId>) -> Input {
    match (input, hit) {
        (Input::Node(Target::Role(_), fault), Some(node)) => Input::node(node, *fault),
        _ => input.clone(),
    }
}

/// The violation that came first, when there is one.
pub fn first_violation<P: Protocol>(watches: &[Watch<P>]) -> Option<Violation> {
    let violations = watches.iter().filter_map(violation_of);
    violations.min_by_key(|violation| violation.mark.step)
}

fn violation_of<P: Protocol>(watch: &Watch<P>) -> Option<Violation> {
    let Verdict::Violated(mark, text) = &watch.verdict else {
        return None;
    };
    Some(Violation { property: watch.id, mark: *mark, text: text.clone() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::checks::{Kind, sometimes};
    use crate::sim::Cx;
    use crate::sim::{Latency, LinkSettings, NodeFault, Power, What, WorldConfig};

    /// Three nodes that tick. The last leads from its first tick on.
    #[derive(Clone, Debug)]
    struct Ticks;

    impl Protocol for Ticks {
        type Node = bool;
        type Disk = ();
        type Message = ();
        type Timer = ();
        type Request = ();
        type Reply = ();
        type Note = ();

        fn node_count(&self) -> u16 {
            3
        }

        fn boot(&self, (): &mut (), cx: &mut Cx<Self>) -> bool {
            cx.arm((), Micros::from_ms(100));
            false
        }

        fn on_message(&self, _: &mut bool, (): &mut (), _: NodeId, (): &(), _: &mut Cx<Self>) {}

        fn on_timer(&self, has_ticked: &mut bool, (): &mut (), (): (), cx: &mut Cx<Self>) {
            *has_ticked = true;
            cx.arm((), Micros::from_ms(100));
        }

        fn select(&self, _: u8, nodes: &[Option<&bool>]) -> Option<NodeId> {
            (nodes[2] == Some(&true)).then_some(NodeId(2))
        }
    }

    fn world() -> World<Ticks> {
        let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(5)));
        World::new(Ticks, WorldConfig { seed: 1, link })
    }

    fn planned(ms: u64, input: Input, undo_after_ms: Option<u64>) -> Planned {
        Planned { at: Micros::from_ms(ms), input, undo_after: undo_after_ms.map(Micros::from_ms) }
    }

    const LIMITS: Limits = Limits { until: Micros::from_s(3), steps_max: 10_000 };

    #[test]
    fn a_role_is_resolved_when_its_turn_comes_and_undone_at_the_same_node() {
        let mut world = world();
        let crash = Input::Node(Target::Role(0), NodeFault::Crash);
        let plan = [
            planned(0, crash.clone(), None),
            planned(1_000, crash, Some(500)),
            planned(2_000, Input::node(NodeId(7), NodeFault::Crash), None),
        ];
        let outcome = run(&mut world, &mut [], &plan, LIMITS);
        let [crash, restart] = &outcome.script[..] else {
            panic!("nobody led at the start, and there is no node 7: {:?}", outcome.script);
        };
        let Input::Node(Target::Node(leader), NodeFault::Crash) = crash.input else {
            panic!("a node was to crash: {crash:?}");
        };
        assert_eq!(restart.input, Input::node(leader, NodeFault::Restart));
        let times = [crash.at, restart.at];
        assert_eq!(times, [1_000, 1_500].map(Micros::from_ms));
        assert!(world.slots().iter().all(|slot| slot.power == Power::Up));
    }

    #[test]
    fn a_run_stops_at_its_limits_and_at_the_first_violation() {
        let crashed = |_: &World<Ticks>, records: &[Record<Ticks>]| {
            let hit = records.iter().any(|record| matches!(record.what, What::Input { .. }));
            hit.then(|| Text::new("Something happened.", "出事了。"))
        };
        let name = || Text::new("Calm", "平静");
        let calm = Watch::new("calm", Kind::Always, name(), name(), sometimes(crashed));
        let crash = [planned(1_000, Input::node(NodeId(0), NodeFault::Crash), None)];
        let check = |plan: &[Planned], limits: Limits, expect: Option<u64>| {
            let mut world = world();
            let outcome = run(&mut world, &mut [calm.clone()], plan, limits);
            let broke_at = outcome.violated.map(|violation| violation.mark.at);
            assert_eq!(broke_at, expect.map(Micros::from_ms));
            assert!(world.now() <= limits.until && outcome.steps <= limits.steps_max);
            assert_eq!(outcome.steps, world.steps());
        };
        check(&[], LIMITS, None);
        check(&crash, LIMITS, Some(1_000));
        let before = Micros::from_ms(999);
        check(&crash, Limits { until: before, ..LIMITS }, None);
        check(&crash, Limits { steps_max: 5, ..LIMITS }, None);
    }
}
