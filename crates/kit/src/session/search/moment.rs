//! Hides a lesson's types from the searches. A `Moment` is a snapshot of a world and its monitors, from which a search
//! runs continuations. Only this file and `explore` are compiled for each lesson.

use super::explore::{ExploreAsk, ExploreOutcome};
use super::late_plan::{Event, Rehearsal, Sent};
use super::start::Start;
use crate::session::api::limits::STEPS_MAX;
use crate::session::lesson::declarations::{About, LieChoice, Role};
use crate::session::lesson::params::{Param, Params};
use crate::session::lesson::traits::Taught;
use crate::session::run::link_format::LinkFormat;
use crate::session::world::world_view::{Condition, condition};
use core::hash::{Hash, Hasher};
use core::marker::PhantomData;
use engine::checks::{Kind, Verdict, Watch};
use engine::explore::fingerprint::Fingerprint;
use engine::explore::random::Setting;
use engine::explore::{Planned, Progress, Stopped};
use engine::internal::attempt::{Attempt, Origin, Watched};
use engine::internal::guided::{self, Branch, Particulars};
use engine::sim::{Input, MessageId, Micros, NodeId, Payload, Random, Record, What, World, WorldConfig};
use std::rc::Rc;

/// The unit of [`crate::session::Claims::weight`].
const WEIGHT_BYTES: usize = 200;

/// What searches need to know of a lesson: see [`crate::session::Lesson`].
pub(super) struct LessonSpec {
    pub about: &'static About,
    pub params: &'static [Param],
    pub roles: &'static [Role],
    pub clients_fail: bool,
    pub link_format: &'static LinkFormat,
    pub config: fn(&Params, u64) -> WorldConfig,
    pub pace: fn(&Params) -> Micros,
    pub drift_max_ppm: fn(&Params) -> Option<i32>,
    pub further_faults: fn(&Params, &Setting, &mut Random) -> Vec<Planned>,
    pub needs_late_messages: fn(&Params) -> bool,
    pub offers: fn(&Params, &str, i64) -> bool,
    /// A new run with these parameters and this seed. If asked for, its nodes have started.
    pub begin: fn(&Params, u64, bool) -> Rc<dyn Moment>,
}

impl LessonSpec {
    pub const fn of<L: Taught>() -> &'static Self {
        const {
            &Self {
                about: L::ABOUT,
                params: L::PARAMS,
                roles: L::ROLES,
                clients_fail: L::CLIENTS_FAIL,
                link_format: LinkFormat::of::<L>(),
                config: L::config,
                pace: L::pace,
                drift_max_ppm: L::drift_max_ppm,
                further_faults: L::further_faults,
                needs_late_messages: L::needs_late_messages,
                offers: L::offers,
                begin: |params, seed, is_started| Rc::new(Typed::<L>::begin(params, seed, is_started)),
            }
        }
    }
}

/// A world with its watches, without the lesson's types.
pub(super) trait Moment: Origin {
    fn steps(&self) -> u32;
    fn node_count(&self) -> u16;
    fn is_server(&self, id: NodeId) -> bool;
    fn condition(&self, id: NodeId) -> Option<Condition<'_>>;
    /// The messages that a `Hold` fault keeps in flight.
    fn held(&self) -> Vec<MessageId>;
    fn requests(&self) -> Vec<(NodeId, Payload)>;
    fn lies(&self, id: NodeId) -> Vec<LieChoice>;
    fn rehearsal(&self) -> Box<dyn Rehearsal>;
    /// The root of a guided search, in a run that has had so many requests.
    fn root(&self, requests: usize) -> Box<dyn Branch>;
    /// The same moment with only the watches that are wanted.
    fn with(&self, is_wanted: &mut dyn FnMut(&'static str, Kind, &Verdict) -> bool) -> Rc<dyn Moment>;
    /// See [`Typed::broken_in_fact`].
    fn in_fact(&self, only: Option<&str>) -> Option<Rc<dyn Moment>>;
    fn explore(
        &self,
        start: &Start,
        ask: &ExploreAsk,
        look: &mut dyn FnMut(&Progress) -> Option<Stopped>,
    ) -> ExploreOutcome;
}

pub(super) struct Typed<L: Taught>(pub Watched<L::P>);

impl<L: Taught> Typed<L> {
    pub fn new(world: World<L::P>, watches: Vec<Watch<L::P>>, config: WorldConfig) -> Self {
        Self(Watched { world, watches, link: config.link, steps_max: STEPS_MAX })
    }

    pub fn begin(params: &Params, seed: u64, is_started: bool) -> Self {
        let config = L::config(params, seed);
        let mut moment = Self::new(World::new(L::protocol(params), config), L::properties(params), config);
        if is_started {
            moment.0.settle();
        }
        moment
    }

    /// The same moment, in which a property counts as violated when it is not claimed and in fact broken. `None` if
    /// that cannot be seen of any property, or of the `only` one.
    pub fn broken_in_fact(&self, only: Option<&str>) -> Option<Self> {
        let mut watched = self.0.clone();
        watched.watches.clear();
        for watch in self.0.watches.iter().filter(|watch| only.is_none_or(|id| id == watch.id)) {
            watched.watches.extend(watch.broken_in_fact());
        }
        (!watched.watches.is_empty()).then_some(Self(watched))
    }
}

/// The requests that users can make in a world.
pub(super) fn requests<L: Taught>(world: &World<L::P>) -> Vec<(NodeId, Payload)> {
    let mut all = Vec::new();
    for (node, request) in L::requests(world).iter().filter(|(_, request)| !L::is_setting(request)) {
        all.push((*node, Payload::of(request)));
    }
    all
}

impl<L: Taught> Origin for Typed<L> {
    fn attempt(&self, acts: &[Planned], until: Micros, only: Option<&str>) -> Attempt {
        self.0.attempt(acts, until, only)
    }
}

impl<L: Taught> Moment for Typed<L> {
    fn steps(&self) -> u32 {
        self.0.world.steps()
    }

    fn node_count(&self) -> u16 {
        engine::sim::Protocol::node_count(self.0.world.protocol())
    }

    fn is_server(&self, id: NodeId) -> bool {
        L::is_server(&self.0.world, id)
    }

    fn condition(&self, id: NodeId) -> Option<Condition<'_>> {
        self.0.world.slot(id).map(condition)
    }

    fn held(&self) -> Vec<MessageId> {
        let mut held = Vec::new();
        for (id, flight) in self.0.world.in_flight().iter() {
            held.extend(flight.held.then_some(*id));
        }
        held
    }

    fn requests(&self) -> Vec<(NodeId, Payload)> {
        requests::<L>(&self.0.world)
    }

    fn lies(&self, id: NodeId) -> Vec<LieChoice> {
        L::lies(&self.0.world, id)
    }

    fn rehearsal(&self) -> Box<dyn Rehearsal> {
        Box::new(TypedRehearsal::<L> { world: self.0.world.clone(), records: Vec::new() })
    }

    fn root(&self, requests: usize) -> Box<dyn Branch> {
        guided::root(&self.0, Rc::new(LessonParticulars::<L> { requests_before: requests, lesson: PhantomData }))
    }

    fn with(&self, is_wanted: &mut dyn FnMut(&'static str, Kind, &Verdict) -> bool) -> Rc<dyn Moment> {
        let mut watched = self.0.clone();
        watched.watches.clear();
        for watch in &self.0.watches {
            if is_wanted(watch.id, watch.kind, &watch.verdict) {
                watched.watches.push(watch.clone());
            }
        }
        Rc::new(Self(watched))
    }

    fn in_fact(&self, only: Option<&str>) -> Option<Rc<dyn Moment>> {
        Some(Rc::new(self.broken_in_fact(only)?))
    }

    fn explore(
        &self,
        start: &Start,
        ask: &ExploreAsk,
        look: &mut dyn FnMut(&Progress) -> Option<Stopped>,
    ) -> ExploreOutcome {
        super::explore::from(self, start, ask, look)
    }
}

struct LessonParticulars<L> {
    requests_before: usize,
    lesson: PhantomData<L>,
}

impl<L: Taught> Particulars<L::P> for LessonParticulars<L> {
    fn requests(&self, world: &World<L::P>) -> Vec<(NodeId, Payload)> {
        requests::<L>(world)
    }

    fn bytes(&self, world: &World<L::P>, requests: usize) -> usize {
        L::weight(world) * WEIGHT_BYTES + (self.requests_before + requests) * L::REQUEST_BYTES
    }
}

struct TypedRehearsal<L: Taught> {
    world: World<L::P>,
    records: Vec<Record<L::P>>,
}

impl<L: Taught> Rehearsal for TypedRehearsal<L> {
    fn steps(&self) -> u32 {
        self.world.steps()
    }

    fn next_at(&self) -> Option<Micros> {
        self.world.next_at()
    }

    fn step_by(&mut self, until: Micros) -> bool {
        self.world.step_by(until, &mut self.records)
    }

    fn apply(&mut self, input: &Input, at: Micros) -> Option<Input> {
        let hit = self.world.check(input).ok()?;
        self.world.apply(input, at, &mut self.records);
        Some(match (input, hit) {
            (Input::Node(_, fault), Some(node)) => Input::node(node, *fault),
            _ => input.clone(),
        })
    }

    fn take_events(&mut self) -> Vec<Event> {
        let mut events = Vec::new();
        for record in self.records.drain(..) {
            match record.what {
                What::Booted { .. } => events.push(Event::Booted),
                What::Sent { message, from, to, payload, .. } => {
                    let mut hasher = Fingerprint::default();
                    core::mem::discriminant(&*payload).hash(&mut hasher);
                    events.push(Event::Sent(Sent { message, from, to, kind: hasher.finish() }));
                }
                _ => {}
            }
        }
        events
    }

    fn newest_message(&self) -> Option<MessageId> {
        self.world.in_flight().iter().map(|(id, _)| *id).max()
    }

    fn player(&self, role: u8) -> Option<NodeId> {
        self.world.player(role)
    }

    fn requests(&self) -> Vec<(NodeId, Payload)> {
        requests::<L>(&self.world)
    }
}
