//! Beginning a run: the only methods of [`Session`] that know their lesson by its type.

use super::link_format::LinkFormat;
use super::session::{LessonInfo, Session};
use crate::session::api::limits::LinkError;
use crate::session::lesson::params::{ParamError, Params};
use crate::session::lesson::traits::Taught;
use crate::session::world::trace_store::Records;
use crate::session::world::{monitored, trace};
use core::any::Any;
use engine::checks::Watch;
use engine::sim::{Input, InputError, World};
use std::rc::Rc;

/// A protocol that a lesson's parameters cannot describe, such as a student's program.
pub struct Supplied<P> {
    /// It runs in place of the lesson's own.
    pub protocol: P,
    /// Describes it in links: see [`crate::session::split_link`].
    pub appendix: Vec<u8>,
    /// Names the acts that it cannot carry out faithfully.
    pub refuses: fn(&Input) -> Option<InputError>,
}

impl Session {
    /// A run in which nothing has happened yet.
    pub fn new<L: Taught>(params: Params, seed: u64) -> Result<Self, ParamError> {
        Ok(Self::of_checked::<L>(params.checked(L::PARAMS)?, seed))
    }

    /// A run of a supplied protocol in which nothing has happened yet. Its parameters must have been checked.
    pub fn supplied<L: Taught>(own: Supplied<L::P>, params: Params, seed: u64) -> Self {
        let mut run = Self::begin::<L>(own.protocol, params, seed);
        run.facts.appendix = own.appendix.into();
        run.facts.refuses = own.refuses;
        run
    }

    /// The run of a link, at the moment that was shared.
    pub fn open<L: Taught>(link: &str) -> Result<Self, LinkError> {
        Ok(Self::load::<L>(link)?.replayed())
    }

    /// The run of a link before its first step. [`Session::replay`] takes it to the shared moment.
    pub fn load<L: Taught>(link: &str) -> Result<Self, LinkError> {
        let shared = LinkFormat::of::<L>().read(link)?;
        let mut run = Self::of_checked::<L>(shared.params.clone(), shared.seed);
        run.follow(shared);
        Ok(run)
    }

    fn of_checked<L: Taught>(params: Params, seed: u64) -> Self {
        Self::begin::<L>(L::protocol(&params), params, seed)
    }

    fn begin<L: Taught>(protocol: L::P, params: Params, seed: u64) -> Session {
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
            link_format: LinkFormat::of::<L>(),
            zones: L::zones,
            table: L::table,
            without: L::WITHOUT,
            observed: L::OBSERVED,
            tasks,
            appendix: Rc::default(),
            refuses: |_| None,
        };
        let trace = Box::new(trace::Typed::<L>(Records::new()));
        Self::assemble(facts, params, seed, state, trace)
    }

    /// The world as it is now, and its properties.
    pub(crate) fn watched<L: Taught>(&self) -> (&World<L::P>, &[Watch<L::P>]) {
        let typed = (&*self.state.world as &dyn Any).downcast_ref::<monitored::Typed<L>>();
        let typed = typed.expect("a run has the state of its own lesson");
        (&typed.world, &typed.watches[..typed.shared.properties])
    }
}
