//! The start of a search: a moment of a run, from which many continuations are run.
//!
//! A *plan* is a random schedule of faults and requests. It ends in a *quiet period*, in which all faults are repaired,
//! so that liveness can be judged.

use super::late_plan;
use super::moment::{LessonSpec, Moment, Typed};
use crate::session::api::limits::LinkError;
use crate::session::lesson::declarations::LieChoice;
use crate::session::lesson::params::{ParamError, Params};
use crate::session::lesson::traits::Taught;
use crate::session::run::link::Shared;
use crate::session::run::session::Session;
use crate::session::script::{Entry, Script};
use engine::checks::Kind;
use engine::explore::random::{Plan, Setting, plan};
use engine::explore::{Act, Planned, disks};
use engine::internal::attempt::{Attempt, FAULTS_PACES, QUIET_PACES, keep_asking, put_in_order};
use engine::internal::guided::Guided;
use engine::sim::{DiskFault, Input, Lie, MessageFault, Micros, NodeFault, NodeId, Power, Random, Writes};
use std::rc::Rc;

/// How many further quiet periods a correct protocol gets before its *eventually* counts as violated.
const EXTRA_QUIET_PERIODS: u64 = 20;
/// The random stream for lies, separate from the streams for worlds and plans.
const LIES_STREAM: u64 = 1 << 49;
/// The random stream for a lesson's further faults.
const FURTHER_STREAM: u64 = 1 << 51;
/// A plan makes nodes lie fewer times than this.
const LIARS_MAX: u64 = 6;
const NO_WIPES: u64 = 0;

/// The values of `is_started`: whether the nodes of a new run have already booted.
pub(super) const BOOTED: bool = true;
pub(super) const NOT_BOOTED: bool = false;

/// A moment of a run.
#[derive(Clone)]
pub(super) struct Start {
    pub lesson: &'static LessonSpec,
    pub params: Params,
    pub seed: u64,
    pub moment: Rc<dyn Moment>,
    /// The script up to this moment.
    pub script: Vec<Act>,
    pub now: Micros,
}

impl Start {
    /// A run in which nothing has happened yet, or only the start of its nodes.
    pub fn new(lesson: &'static LessonSpec, params: &Params, seed: u64, is_started: bool) -> Result<Self, ParamError> {
        let params = params.clone().checked(lesson.params)?;
        Ok(Self {
            lesson,
            moment: (lesson.begin)(&params, seed, is_started),
            params,
            seed,
            script: Vec::new(),
            now: Micros::ZERO,
        })
    }

    /// The moment at which a run was shared.
    pub fn of_link<L: Taught>(link: &str) -> Result<Self, LinkError> {
        let run = Session::open::<L>(link)?;
        let (world, watches) = run.watched::<L>();
        let config = L::config(&run.params, run.seed);
        let moment = Typed::<L>::new(world.clone(), watches.to_vec(), config);
        Ok(Self::from_run(LessonSpec::of::<L>(), &run, Rc::new(moment)))
    }

    fn from_run(lesson: &'static LessonSpec, run: &Session, moment: Rc<dyn Moment>) -> Self {
        let Script(entries) = run.branch().script.before(moment.steps());
        let act = |Entry { step, at, input }| Act { step, at, input };
        Self {
            lesson,
            params: run.params.clone(),
            seed: run.seed,
            moment,
            script: entries.into_iter().map(act).collect(),
            now: run.now,
        }
    }

    pub fn ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.moment.node_count()).map(NodeId)
    }

    /// Whether searches crash and pause this node.
    pub fn fails(&self, id: NodeId) -> bool {
        self.lesson.clients_fail || self.moment.is_server(id)
    }

    /// The random plan of `seed`, from here on. Disks fail only in the given ways.
    fn plan(&self, seed: u64, disk_faults: &[DiskFault]) -> Plan {
        let mut plan = self.usual_plan(seed, disk_faults);
        if (self.lesson.needs_late_messages)(&self.params) {
            self.add_late_messages(&mut plan, seed, NO_WIPES);
        }
        plan
    }

    /// See [`late_plan::add_late_messages`].
    pub(crate) fn add_late_messages(&self, plan: &mut Plan, seed: u64, wipes_max: u64) -> Micros {
        let options = late_plan::Options { seed, setting: &self.setting(), now: self.now, wipes_max };
        late_plan::add_late_messages(plan, self.moment.rehearsal(), &options)
    }

    /// [`Self::plan`] without late messages.
    pub(crate) fn usual_plan(&self, seed: u64, disk_faults: &[DiskFault]) -> Plan {
        self.plan_in(&self.setting(), seed, disk_faults)
    }

    /// The usual plan of this start's seed, but its faults end at this time, and so does it.
    pub fn short_plan(&self, faults_for: Micros) -> Plan {
        let mut plan = self.plan_in(&Setting { faults_for, quiet_for: Micros::ZERO, ..self.setting() }, self.seed, &[]);
        // A lesson's further faults may be meant for a longer plan.
        plan.acts.retain(|act| act.at <= faults_for);
        for act in &mut plan.acts {
            act.undo_after = act.undo_after.map(|after| after.min(faults_for - act.at));
        }
        plan
    }

    fn plan_in(&self, setting: &Setting, seed: u64, disk_faults: &[DiskFault]) -> Plan {
        let mut plan = plan(seed, setting);
        plan.acts.extend(self.repairs(plan.quiet_from));
        keep_asking(&mut plan, setting);
        self.add_lies(&mut plan, seed);
        let mut random = Random::stream(seed, FURTHER_STREAM);
        let further = (self.lesson.further_faults)(&self.params, setting, &mut random);
        if !further.is_empty() {
            plan.acts.extend(further);
            put_in_order(&mut plan);
        }
        if !disk_faults.is_empty() {
            disks::add_faults(&mut plan, seed, setting, disk_faults);
        }
        // The plan was drawn from time zero. Move it to the present, and keep drift within the lesson's bound.
        let drift_max = (self.lesson.drift_max_ppm)(&self.params);
        for act in &mut plan.acts {
            act.at += self.now;
            if let (Some(max), Input::Node(_, NodeFault::Drift(ppm))) = (drift_max, &mut act.input) {
                *ppm = (*ppm).clamp(-max, max);
            }
        }
        plan.quiet_from += self.now;
        plan.until += self.now;
        plan
    }

    /// The guided search of a seed, from here on.
    pub fn guided(&self, seed: u64) -> Guided {
        let requests = self.script.iter().filter(|act| matches!(act.input, Input::Request(..))).count();
        Guided::new(self.moment.clone(), self.moment.root(requests), self.now, &self.setting(), seed)
    }

    /// Plays the plan of a seed. If that violates nothing, the guided search follows, where there is one. Returns the
    /// failing run, or else the plan's, and the steps of both after this moment.
    pub fn search(&self, seed: u64, disk_faults: &[DiskFault], guided: Option<&mut Guided>) -> (Attempt, u32) {
        let attempt = self.attempt_plan(&self.plan(seed, disk_faults));
        let steps = attempt.steps - self.moment.steps();
        match guided {
            Some(guided) if attempt.broke.is_none() => {
                (guided.search(steps).unwrap_or(attempt), steps + guided.steps() as u32)
            }
            _ => (attempt, steps),
        }
    }

    /// The time after the last fault within which an *eventually* must be witnessed.
    pub fn quiet_for(&self) -> Micros {
        quiet_for((self.lesson.pace)(&self.params))
    }

    /// The nodes, requests and times from which plans are drawn.
    fn setting(&self) -> Setting {
        // A plan's `servers` are all the nodes that may fail, which in some lessons includes clients.
        let (servers, clients) = self.ids().partition(|id| self.fails(*id));
        let pace = (self.lesson.pace)(&self.params);
        Setting {
            servers,
            clients,
            roles: self.lesson.roles.iter().map(|role| role.role).collect(),
            pace,
            faults_for: Micros(pace.0.saturating_mul(FAULTS_PACES)),
            quiet_for: quiet_for(pace),
            link: (self.lesson.config)(&self.params, self.seed).link,
            requests: self.moment.requests(),
        }
    }

    /// The acts that end faults which plans never cause but the earlier run may contain: client faults, disk faults
    /// and held messages.
    fn repairs(&self, at: Micros) -> Vec<Planned> {
        let mut repairs = Vec::new();
        for id in self.ids() {
            let slot = self.moment.condition(id).expect("it is a node");
            if slot.writes != Writes::Durable {
                repairs.push(Input::node(id, NodeFault::Disk(DiskFault::Sound)));
            }
            if self.moment.is_server(id) {
                continue;
            }
            match slot.power {
                Power::Up | Power::Off => {}
                Power::Paused(_) => repairs.push(Input::node(id, NodeFault::Resume)),
                Power::Down(_) => repairs.push(Input::node(id, NodeFault::Restart)),
            }
            if slot.slow > Micros::ZERO {
                repairs.push(Input::node(id, NodeFault::Slow(Micros::ZERO)));
            }
            if slot.clock.drift_ppm() != 0 {
                repairs.push(Input::node(id, NodeFault::Drift(0)));
            }
        }
        let held = self.moment.held().into_iter();
        repairs.extend(held.map(|id| Input::Message(id, MessageFault::Release)));
        repairs.into_iter().map(|input| Planned::once(at, input)).collect()
    }

    /// Whether this is the correct protocol.
    pub fn is_correct(&self) -> bool {
        let specs = self.lesson.params;
        let built = self.params.built(specs);
        // For a rule that a learner built, `idle` is `Some` exactly if the chosen lines are right.
        self.params.broken_variant(specs).is_none() && built.is_none_or(|built| built.idle().is_some())
    }

    /// Runs a plan. Recovery can take longer than the lesson's pace suggests, for example when many clients are
    /// queuing, so the correct protocol gets much more time before its *eventually* counts as violated.
    fn attempt_plan(&self, plan: &Plan) -> Attempt {
        let attempt = self.moment.attempt(&plan.acts, plan.until, None);
        let is_overdue = (attempt.broke.as_ref()).is_some_and(|broke| broke.kind == Kind::Eventually);
        if !is_overdue || !self.is_correct() {
            return attempt;
        }
        let more = Micros(self.quiet_for().0.saturating_mul(EXTRA_QUIET_PERIODS));
        self.moment.attempt(&plan.acts, plan.until + more, None)
    }

    /// Adds Byzantine faults (lies), if the lesson has any. All nodes are honest again in the quiet period.
    fn add_lies(&self, plan: &mut Plan, seed: u64) {
        let mut random = Random::stream(seed, LIES_STREAM);
        let choices = |id| self.moment.lies(id).into_iter().map(move |lie| (id, lie));
        let lies: Vec<(NodeId, LieChoice)> = self.ids().flat_map(choices).collect();
        if lies.is_empty() {
            return;
        }
        let quiet_from = plan.quiet_from;
        for _ in 0..random.below(LIARS_MAX) {
            let index = random.below(lies.len() as u64);
            let index = usize::try_from(index).expect("it was drawn below a length");
            let (id, choice) = &lies[index];
            let at = random.span(Micros::ZERO, quiet_from);
            plan.acts.push(Planned {
                at,
                input: Input::node(*id, NodeFault::Lie(choice.lie)),
                undo_after: Some(random.span(Micros::ZERO, quiet_from - at)),
            });
        }
        let honest = |id| Planned { at: quiet_from, input: Input::node(id, NodeFault::Lie(Lie(0))), undo_after: None };
        plan.acts.extend(self.ids().map(honest));
        put_in_order(plan);
    }

    /// The run with these acts, in the form of a link that shows its end: the given step and time.
    pub fn shared(&self, acts: &[Act], step: u32, now: Micros) -> Shared {
        let entry = |act: &Act| Entry { step: act.step, at: act.at, input: act.input.clone() };
        let script = self.script.iter().chain(acts).map(entry);
        self.lesson.link_format.marked(Shared {
            lesson: self.lesson.about.id.to_owned(),
            params: self.params.clone(),
            seed: self.seed,
            script: Script(script.collect()),
            step,
            now,
            steps_known: step,
            known_until: now,
        })
    }
}

/// The quiet time of a lesson with this pace.
pub(crate) fn quiet_for(pace: Micros) -> Micros {
    Micros(pace.0.saturating_mul(QUIET_PACES))
}
