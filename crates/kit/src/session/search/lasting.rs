//! The search with lasting faults, after the liveness mode of TigerBeetle's simulator. Repairing every fault would hide
//! a protocol that is stuck under one that it should survive.
//!
//! A run begins with the usual random faults. It repairs all but those drawn from [`crate::session::Claims::tolerance`].
//! Then the clients take turns, with one request in each *round*. The first rounds let the system settle.
//!
//! Passing faults, requests of other kinds, or a second faulty node at a bad moment can leave a correct protocol rightly
//! stuck, and only its state shows that. A bug could excuse itself in the same way. So a *calm* run has none of these, and
//! nothing that the protocol does under its lasting faults excuses it.

use super::each_request::{Demand, EachRequest};
use super::fuzz::{FuzzOutcome, Minimised, outcome, violation};
use super::moment::{LessonSpec, Moment, Typed};
use super::start::{NOT_BOOTED, Start};
use crate::session::api::limits::STEPS_MAX;
use crate::session::lesson::params::{ParamError, Params};
use crate::session::lesson::tolerance::{Drawn, EACH_REQUEST, LastingFaults, Tolerance};
use crate::session::lesson::traits::{RequestOf, Taught};
use crate::session::lesson::trial::{Success, TrialRequest};
use core::cell::Cell;
use engine::checks::{Kind, Watch};
use engine::explore::random::Plan;
use engine::explore::{Limits, Planned, run};
use engine::i18n::Text;
use engine::internal::attempt::{Attempt, Origin, put_in_order};
use engine::internal::shrink::{Case, Effort, Shrinker};
use engine::sim::{Input, Latency, LinkChange, Micros, NodeFault, NodeId, Payload, Random, World};
use std::rc::Rc;

/// The random streams for faults and for requests, separate from those of worlds and other plans.
const FAULTS_STREAM: u64 = 1 << 55;
const REQUESTS_STREAM: u64 = 1 << 56;
const CALM_STREAM: u64 = 1 << 57;
/// One run in so many is calm.
const CALM_EVERY: u64 = 3;
/// In a calm run, the system has so many paces to start.
const CALM_PACES: u64 = 12;
/// The passing faults go on for one of these numbers of paces.
const FAULTS_PACES: [u64; 4] = [1, 3, 6, 12];
const SETTLING_ROUNDS: u64 = 8;
/// The first of those have requests of any kind, and all later ones only of the kinds that are judged.
const ANY_REQUEST_ROUNDS: u64 = 4;
const JUDGED_ROUNDS: u64 = 8;
const PATIENCE_ROUNDS: u64 = 12;
/// A round lasts a pace, and this many of the lasting delays.
const DELAYS_IN_A_ROUND: u64 = 4;
/// A run that lacks progress is played again with rounds that are up to this many times as long.
const STRETCH_MAX: u64 = 10;

/// The search with lasting faults in one lesson.
#[derive(Copy, Clone)]
pub struct LastingSearch {
    lesson: &'static LessonSpec,
    faults: fn(&Params) -> Option<LastingFaults>,
    is_service: fn(&str) -> bool,
    /// Adds the requests of the rounds to the plan. Returns the run's start, with the properties that it judges.
    prepare: fn(&Start, &mut Schedule) -> Rc<dyn Moment>,
}

struct Schedule {
    plan: Plan,
    lasting: Drawn,
    round: Micros,
    is_calm: bool,
    /// How many requests have been judged and served. A run without such requests counts its judged promises.
    judged: Rc<Cell<u64>>,
    /// The promises of progress whose condition has failed in this run.
    unclaimed: Vec<&'static str>,
}

impl Schedule {
    fn rounds(&self, count: u64) -> Micros {
        Micros(self.round.0 * count)
    }
}

struct Played {
    start: Start,
    schedule: Schedule,
    attempt: Attempt,
}

impl LastingSearch {
    /// The search in a lesson.
    pub const fn of<L: Taught>() -> Self {
        Self {
            lesson: LessonSpec::of::<L>(),
            faults: |params| tolerance::<L>(params).map(|tolerance| tolerance.faults),
            is_service: |id| L::SERVICES.iter().any(|service| service.property == id),
            prepare: prepare::<L>,
        }
    }

    /// What the lesson declares for these settings. Without a declaration, a run has no lasting fault.
    pub fn faults(&self, params: &Params) -> Option<LastingFaults> {
        (self.faults)(params)
    }

    /// Whether the lesson claims to serve each request while these nodes stay down.
    pub fn tolerates_crashes(&self, params: &Params, crashed: &[NodeId]) -> bool {
        self.faults(params).is_some_and(|faults| faults.tolerate_crashes(crashed))
    }

    /// Plays the run of a seed.
    pub(super) fn run(&self, params: &Params, seed: u64) -> Result<FuzzOutcome, ParamError> {
        let Played { start, schedule, attempt } = self.play(params, seed)?;
        Ok(outcome(&start, attempt, schedule.judged.get()))
    }

    /// Shrinks the violation that [`Self::run`] finds, within `runs_max` runs. The nodes stay, since what is tolerated
    /// depends on their number.
    pub(super) fn minimise(&self, params: &Params, seed: u64, runs_max: u32) -> Result<Option<Minimised>, ParamError> {
        let Played { start, schedule, attempt } = self.play(params, seed)?;
        let Some(broke) = attempt.broke else { return Ok(None) };
        let latency = (self.lesson.config)(&start.params, seed).link.latency;
        let cures = schedule.lasting.inputs.iter().filter_map(|fault| cure(fault, latency)).collect();
        let origin: Rc<dyn Origin> =
            Rc::new(Tolerated { moment: start.moment.clone(), cures, is_service: self.is_service });
        let control: Rc<dyn Origin> =
            Rc::new(Control { moment: start.moment.clone(), lasting: schedule.lasting.inputs });
        // There is no control run if the protocol stalls even without the lasting faults.
        Ok([Some(control), None].into_iter().find_map(|control| {
            let quiet_for = schedule.plan.until - schedule.plan.quiet_from;
            let case =
                Case { origin: origin.clone(), from: Micros::ZERO, control, quiet_for, property: broke.property };
            let mut effort = Effort::new(runs_max, |_, _| true);
            let mut shrinker = Shrinker::new(case, &attempt.acts, broke.at, &mut effort)?;
            shrinker.leave_out();
            shrinker.tidy();
            let violation = violation(&start, &shrinker.attempt, shrinker.broke);
            Some(Minimised { violation, params: start.params.clone(), seed, runs: effort.runs })
        }))
    }

    /// Recovery may just be slow, so only a second, longer run can show a lack of progress.
    fn play(&self, params: &Params, seed: u64) -> Result<Played, ParamError> {
        let start = Start::new(self.lesson, params, seed, NOT_BOOTED)?;
        let first = self.play_stretched(&start, 1);
        let Some(broke) = &first.attempt.broke else { return Ok(first) };
        if broke.kind != Kind::Eventually && broke.property != EACH_REQUEST {
            return Ok(first);
        }
        let steps = u64::from(broke.step) * first.schedule.plan.until.0 / broke.at.0.max(1);
        let stretch = (u64::from(STEPS_MAX) * 3 / 4 / steps.max(1)).clamp(1, STRETCH_MAX);
        let second = self.play_stretched(&start, stretch);
        let is_cut_short = second.attempt.broke.is_none() && second.attempt.steps >= STEPS_MAX;
        Ok(if is_cut_short { first } else { second })
    }

    fn play_stretched(&self, start: &Start, stretch: u64) -> Played {
        let mut random = Random::stream(start.seed, FAULTS_STREAM);
        let is_calm = Random::stream(start.seed, CALM_STREAM).below(CALM_EVERY) == 0;
        let (faulty_max, node_count) = (if is_calm { 1 } else { usize::MAX }, start.ids().count() as u16);
        let lasting = self.faults(&start.params).unwrap_or_default().draw(faulty_max, node_count, &mut random);
        let pace = (self.lesson.pace)(&start.params);
        let (mut plan, faults_at) = if is_calm {
            let quiet_from = Micros(pace.0 * CALM_PACES);
            (Plan { acts: Vec::new(), quiet_from, until: quiet_from }, quiet_from)
        } else {
            let quiet_from = Micros(pace.0 * FAULTS_PACES[random.below(FAULTS_PACES.len() as u64) as usize]);
            (start.short_plan(quiet_from), random.span(Micros(1), quiet_from))
        };
        add_lasting_faults(&mut plan, &lasting.inputs, faults_at);
        let round = Micros((pace.0 + DELAYS_IN_A_ROUND * lasting.delay.0) * stretch);
        plan.until = plan.quiet_from + Micros(round.0 * (SETTLING_ROUNDS + JUDGED_ROUNDS + PATIENCE_ROUNDS + 1));
        let mut schedule = Schedule { plan, lasting, round, is_calm, judged: Rc::default(), unclaimed: Vec::new() };
        let mut start = Start { moment: (self.prepare)(start, &mut schedule), ..start.clone() };
        let mut attempt = start.moment.attempt(&schedule.plan.acts, schedule.plan.until, None);
        // A lesson that has withdrawn its promise of service owes no answer.
        let is_unserved = attempt.broke.as_ref().is_some_and(|broke| broke.property == EACH_REQUEST);
        if is_unserved && !is_calm && attempt.unclaimed.iter().any(|id| (self.is_service)(id)) {
            start.moment = start.moment.with(&mut |id, _, _| id != EACH_REQUEST);
            attempt = start.moment.attempt(&schedule.plan.acts, schedule.plan.until, None);
            schedule.unclaimed.push(EACH_REQUEST);
            schedule.judged.set(0);
        }
        attempt.unclaimed.append(&mut schedule.unclaimed);
        Played { start, schedule, attempt }
    }
}

/// Lets faults begin at this time, and outlast the plan's repairs.
fn add_lasting_faults(plan: &mut Plan, faults: &[Input], at: Micros) {
    for fault in faults {
        if matches!(fault, Input::Node(_, NodeFault::Crash)) {
            plan.acts.retain(|act| act.at < at || Some(&act.input) != fault.undo().as_ref());
        }
    }
    for at in [at, plan.quiet_from] {
        plan.acts.extend(faults.iter().map(|fault| Planned::once(at, fault.clone())));
    }
    put_in_order(plan);
}

fn cure(fault: &Input, latency: Latency) -> Option<Input> {
    match fault {
        Input::Link(links, LinkChange::Latency(_)) => Some(Input::Link(*links, LinkChange::Latency(latency))),
        Input::Link(links, LinkChange::Duplication(_)) => Some(Input::Link(*links, LinkChange::Duplication(0))),
        _ => fault.undo(),
    }
}

/// Keeps a shrunk script from leaving out the repair of a fault that is not tolerated.
struct Tolerated {
    moment: Rc<dyn Moment>,
    /// The acts that would end the lasting faults.
    cures: Vec<Input>,
    is_service: fn(&str) -> bool,
}

impl Origin for Tolerated {
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        // The other properties tell whether the promise of service stands.
        let mut attempt = self.moment.attempt(acts, until, only.filter(|id| *id != EACH_REQUEST));
        attempt.broke.take_if(|broke| only.is_some_and(|id| id != broke.property));
        let Some(broke) = &attempt.broke else { return attempt };
        let done = attempt.acts.iter().map(|act| Planned::once(act.at, act.input.clone()));
        let cured = Vec::from_iter(done.chain(self.cures.iter().map(|cure| Planned::once(broke.at, cure.clone()))));
        let no_property = Some("");
        attempt.is_calm = self.moment.attempt(&cured, broke.at, no_property).is_calm;
        let is_owed = attempt.is_calm && !attempt.unclaimed.iter().any(|id| (self.is_service)(id));
        if !is_owed && broke.property == EACH_REQUEST {
            attempt.broke = None;
        }
        attempt
    }
}

/// Plays a script without its lasting faults. A request is then left out only if progress does not need it.
struct Control {
    moment: Rc<dyn Moment>,
    lasting: Vec<Input>,
}

impl Origin for Control {
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        let passing = Vec::from_iter(acts.iter().filter(|act| !self.lasting.contains(&act.input)).cloned());
        self.moment.attempt(&passing, until, only)
    }
}

fn tolerance<L: Taught>(params: &Params) -> Option<Tolerance<L::P>> {
    L::tolerance(&World::new(L::protocol(params), L::config(params, 0)), L::pace(params))
}

/// The requests that must be served.
fn judged_request<L: Taught>(params: &Params) -> Option<TrialRequest<L::P>> {
    match tolerance::<L>(params).and_then(|tolerance| tolerance.serving) {
        Some(serving) => Some(TrialRequest::new(("", ""), serving.is_request).answered_with(serving.is_success)),
        None => L::trial_request(&L::protocol(params)),
    }
}

fn prepare<L: Taught>(start: &Start, schedule: &mut Schedule) -> Rc<dyn Moment> {
    let mut moment = Typed::<L>::begin(&start.params, start.seed, NOT_BOOTED);
    let judged = judged_request::<L>(&start.params);
    let mut rehearsal = moment.0.world.clone();
    add_requests::<L>(&mut rehearsal, start.seed, judged.as_ref(), schedule);
    if schedule.is_calm {
        rehearsal = moment.0.world.clone();
        run(&mut rehearsal, &mut [], &[], Limits { until: schedule.plan.quiet_from, steps_max: STEPS_MAX });
    }
    let settled_at = schedule.plan.quiet_from + schedule.rounds(SETTLING_ROUNDS);
    let has_requests = judged.is_some() && schedule.plan.acts.last().is_some_and(|act| act.at >= settled_at);
    let watches = &mut moment.0.watches;
    if let Some(TrialRequest { is_request, success, .. }) = judged {
        watches.push(each_request::<L>(is_request, success, schedule));
    }
    watches.retain(|watch| !schedule.lasting.excused.contains(&watch.id));
    if tolerance::<L>(&start.params).is_some_and(|it| !(it.precondition)(&rehearsal, &schedule.lasting.nodes)) {
        let of_progress = watches.extract_if(.., |watch| watch.kind == Kind::Eventually || watch.id == EACH_REQUEST);
        schedule.unclaimed.extend(of_progress.map(|watch| watch.id));
    }
    if !has_requests {
        schedule.judged.set(watches.iter().filter(|watch| watch.kind == Kind::Eventually).count() as u64);
    }
    Rc::new(moment)
}

fn each_request<L: Taught>(
    is_request: fn(&RequestOf<L>) -> bool,
    success: Success<L::P>,
    schedule: &Schedule,
) -> Watch<L::P> {
    let demand = Demand::<L> {
        is_request,
        success,
        faulty: schedule.lasting.nodes.clone(),
        settling: schedule.rounds(SETTLING_ROUNDS),
        patience: schedule.rounds(PATIENCE_ROUNDS),
        served: schedule.judged.clone(),
    };
    let claim = Text::new("Each request of a healthy client is served.", "健康客户端的每个请求都得到服务。");
    Watch::always(EACH_REQUEST, claim.clone(), claim, EachRequest::new(demand))
}

/// Plays the plan on a copy of the world, since only a run can tell which requests make sense in each round.
fn add_requests<L: Taught>(
    world: &mut World<L::P>,
    seed: u64,
    judged: Option<&TrialRequest<L::P>>,
    schedule: &mut Schedule,
) {
    let mut random = Random::stream(seed, REQUESTS_STREAM);
    let (mut played, mut last_client) = (0, None);
    for round in 1..=SETTLING_ROUNDS + JUDGED_ROUNDS {
        let (until, acts) = (schedule.plan.quiet_from + schedule.rounds(round), &mut schedule.plan.acts);
        run(world, &mut [], &acts[played..], Limits { until, steps_max: STEPS_MAX });
        played = acts.len();
        let mut requests = match judged {
            Some(judged) if schedule.is_calm || round > ANY_REQUEST_ROUNDS => judged.among::<L>(world),
            _ => super::moment::requests::<L>(world),
        };
        requests.retain(|(client, request)| world.check(&Input::Request(*client, request.clone())).is_ok());
        if let Some((client, request)) = next_in_turn(requests, last_client, &mut random) {
            acts.push(Planned::once(until, Input::Request(client, request)));
            last_client = Some(client);
        }
    }
}

/// Any request of the client whose turn is next.
fn next_in_turn(
    mut requests: Vec<(NodeId, Payload)>,
    last_client: Option<NodeId>,
    random: &mut Random,
) -> Option<(NodeId, Payload)> {
    let clients = requests.iter().map(|(client, _)| *client);
    let next = clients.clone().filter(|client| Some(*client) > last_client).min().or(clients.min())?;
    requests.retain(|(client, _)| *client == next);
    Some(requests.swap_remove(random.below(requests.len() as u64) as usize))
}
