//! [`Run`]: a run whose lesson is known by its type.

use super::any_run::{AnyRun, LessonInfo};
use super::link::Shared;
use crate::board::{Card, Staging};
use crate::scene::{Chart, Scene, Span};
use crate::session::api::history::Operation;
use crate::session::api::limits::LinkError;
use crate::session::api::session::Session;
use crate::session::api::views::{
    Advance, Ahead, Answer, BranchInfo, EventKind, EventRow, FaultSpan, HandlerView, PredictionView, PropertyView,
    SpaceTime, Status, StoryView, Tally, TaskView, TimelineMark,
};
use crate::session::lesson::declarations::{About, LieChoice, NodeView, RequestChoice, Role, Without};
use crate::session::lesson::params::{Param, ParamError, Params};
use crate::session::lesson::traits::Taught;
use crate::session::script::Script;
use crate::session::world::trace_store::Records;
use crate::session::world::{monitored, trace};
use core::any::Any;
use core::marker::PhantomData;
use engine::checks::Watch;
use engine::i18n::Lang;
use engine::sim::{Input, InputError, Lie, MessageId, Micros, NodeId, Payload, RecordId, World};

/// A run of one lesson.
pub struct Run<L: Taught> {
    pub(crate) any: AnyRun,
    /// What its links carry after the run.
    appendix: Vec<u8>,
    refuses: fn(&Input) -> Option<InputError>,
    lesson: PhantomData<L>,
}

/// A protocol that a lesson's parameters cannot describe, such as a student's program.
#[doc(hidden)]
pub struct Supplied<P> {
    pub protocol: P,
    /// Describes it in links: see [`crate::session::split_link`].
    pub appendix: Vec<u8>,
    /// Names the acts that it cannot carry out faithfully.
    pub refuses: fn(&Input) -> Option<InputError>,
}

impl<L: Taught> Run<L> {
    fn of(any: AnyRun) -> Self {
        Self { any, appendix: Vec::new(), refuses: |_| None, lesson: PhantomData }
    }

    /// A run of a supplied protocol in which nothing has happened yet.
    #[doc(hidden)]
    pub fn supplied(own: Supplied<L::P>, params: Params, seed: u64) -> Result<Self, ParamError> {
        let params = params.checked(L::PARAMS)?;
        Ok(Self {
            any: Self::begin_with(own.protocol, params, seed),
            appendix: own.appendix,
            refuses: own.refuses,
            lesson: PhantomData,
        })
    }

    /// Gives such a run the acts of a link without an appendix, as [`Run::load`] does.
    #[doc(hidden)]
    pub fn follow(&mut self, link: &str) -> Result<(), LinkError> {
        Shared::decode(link).map(|shared| self.any.follow(shared))
    }

    /// A run in which nothing has happened yet.
    pub fn new(params: Params, seed: u64) -> Result<Self, ParamError> {
        Self::begin(params, seed).map(Self::of)
    }

    fn begin(params: Params, seed: u64) -> Result<AnyRun, ParamError> {
        let params = params.checked(L::PARAMS)?;
        Ok(Self::begin_with(L::protocol(&params), params, seed))
    }

    fn begin_with(protocol: L::P, params: Params, seed: u64) -> AnyRun {
        let (state, tasks) = monitored::Typed::<L>::start(protocol, &params, seed);
        let facts = LessonInfo {
            about: L::ABOUT,
            specs: L::PARAMS,
            all_roles: L::ROLES,
            roles: L::roles(&params),
            speed_milli: L::SPEED_MILLI,
            pace: L::pace(&params),
            has_rows: L::ROWS.is_some(),
            link_settings: state.world.network().default_settings(),
            sampled_every: L::SAMPLING.map(|sampling| sampling.every),
            has_spans: L::spans().is_some(),
            accounts: L::accounts(&params),
            #[cfg(not(target_arch = "wasm32"))]
            more_requests: L::more_requests(&params),
            places: L::places(&params),
            stated_task: L::STATED_TASK,
            is_newer_act: L::IS_NEWER_ACT,
            zones: L::zones,
            table: L::table,
            without: L::WITHOUT,
            observed: L::OBSERVED,
            tasks,
        };
        let trace = Box::new(trace::Typed::<L>(Records::new()));
        AnyRun::new(facts, params, seed, state, trace)
    }

    /// The run once everything that happens at time zero has happened: its nodes have started.
    pub fn started(self) -> Self {
        let any = self.any.started();
        Self { any, ..self }
    }

    /// The run of a link, at the moment that was shared.
    pub fn open(link: &str) -> Result<Self, LinkError> {
        Ok(Self::of(Self::load(link)?.any.replayed()))
    }

    /// The run of a link before its first step. [`Session::replay`] takes it to the shared moment.
    pub fn load(link: &str) -> Result<Self, LinkError> {
        AnyRun::load(link, L::ABOUT.id, Self::begin).map(Self::of)
    }

    /// The world as it is now, and its properties.
    pub(crate) fn watched(&self) -> (&World<L::P>, &[Watch<L::P>]) {
        let typed = (&*self.any.state.world as &dyn Any).downcast_ref::<monitored::Typed<L>>();
        let typed = typed.expect("a run has the state of its own lesson");
        (&typed.world, &typed.watches[..typed.shared.properties])
    }
}

/// Hands methods on to the run within.
macro_rules! forward {
    (&mut self: $($name:ident($($of:ident: $type:ty),*) $(-> $result:ty)?;)*) => {
        $(fn $name(&mut self, $($of: $type),*) $(-> $result)? { self.any.$name($($of),*) })*
    };
    (&self: $($name:ident($($of:ident: $type:ty),*) $(-> $result:ty)?;)*) => {
        $(fn $name(&self, $($of: $type),*) $(-> $result)? { self.any.$name($($of),*) })*
    };
}

impl<L: Taught> Session for Run<L> {
    fn check(&self, input: &Input) -> Result<(), InputError> {
        (self.refuses)(input).map_or_else(|| self.any.check(input), Err)
    }

    fn inject(&mut self, input: Input) -> Result<(), InputError> {
        (self.refuses)(&input).map_or_else(|| self.any.inject(input), Err)
    }

    fn link(&self) -> Result<String, LinkError> {
        match self.appendix.is_empty() {
            true => self.any.link(),
            false => self.any.shared().to_link_with(&self.appendix),
        }
    }

    forward! { &self:
        about() -> &'static About;
        param_specs() -> &'static [Param];
        params() -> &Params;
        seed() -> u64;
        roles() -> &'static [Role];
        speed_milli() -> u32;
        status() -> Status;
        interesting(steps_max: u32) -> Option<(u32, Micros)>;
        requests() -> Vec<RequestChoice>;
        lies(node: NodeId) -> Vec<LieChoice>;
        timers(node: NodeId, lang: Lang) -> Vec<(Micros, String, Payload)>;
        nodes() -> Vec<(NodeId, String, bool)>;
        scene(linger: Micros, lang: Lang) -> Scene;
        staging(linger: Micros, card: Option<Card>, lang: Lang) -> Staging;
        as_any() -> Option<&dyn Any>;
        without() -> &'static [Without];
        outcome(card: &str, lang: Lang) -> String;
        views(lang: Lang) -> Vec<NodeView>;
        chart(lang: Lang) -> Option<Chart>;
        properties() -> Vec<PropertyView>;
        record_count() -> u32;
        events(before: Option<RecordId>, count: usize, node: Option<NodeId>, kinds: &[EventKind], lang: Lang) -> Vec<EventRow>;
        history(count: usize, lang: Lang) -> Vec<Operation>;
        faults(since: Micros, count: usize, lang: Lang) -> Vec<FaultSpan>;
        handler(lang: Lang) -> Option<HandlerView>;
        why(id: RecordId, lang: Lang) -> Vec<EventRow>;
        space_time(from: Micros, until: Micros, count_max: usize) -> SpaceTime;
        branch_space_time(id: usize, from: Micros, until: Micros, count_max: usize) -> SpaceTime;
        has_spans() -> bool;
        spans(from: Micros, until: Micros, count_max: usize, lang: Lang) -> Vec<Span>;
        marks() -> &[TimelineMark];
        branches() -> Vec<BranchInfo>;
        story() -> Vec<StoryView>;
        question_waits() -> bool;
        questions_met() -> Vec<(usize, u32)>;
        just_broken() -> Option<PropertyView>;
        ahead(done: Option<&Input>, steps_max: u32) -> Ahead;
        shortest_way() -> Option<Micros>;
        on_its_way(message: MessageId) -> Option<u32>;
        tasks() -> Vec<TaskView>;
        tally(tally: &mut Tally);
        digest() -> u64;
        script() -> Script;
        print_trace(out: &mut dyn core::fmt::Write, lang: Lang) -> core::fmt::Result;
        parse_request(words: &str) -> Option<Payload>;
        request_words(request: &Payload) -> Option<String>;
        parse_lie(words: &str) -> Option<Lie>;
        print_lie(lie: Lie) -> Option<String>;
        accounts() -> Option<(u16, i32)>;
    }

    #[cfg(not(target_arch = "wasm32"))]
    forward! { &self: more_requests() -> &'static [&'static str]; }

    forward! { &mut self:
        as_any_mut() -> Option<&mut dyn Any>;
        step() -> bool;
        step_back() -> bool;
        seek(step: u32);
        replay() -> Option<u32>;
        seek_time(at: Micros);
        advance(until: Micros, steps_max: u32) -> Advance;
        next_interesting(steps_max: u32) -> bool;
        switch_branch(id: usize) -> bool;
        adopt(link: &str) -> Result<bool, LinkError>;
        name_branch(id: usize, name: &str);
        prediction() -> Option<PredictionView>;
        answer(option: usize) -> Option<Answer>;
        set_questions(on: bool);
        pass_question();
        pass_questions(met: Vec<(usize, u32)>);
        set_violation_stops(on: bool);
        set_story_stops(on: bool);
    }
}
