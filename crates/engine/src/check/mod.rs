//! [`Check`]: the one entry for checking a protocol.

mod every;
mod random;
mod replay;
mod report;

pub use report::{Cause, Failure, Report};

use crate::checks::{Kind, Monitor, Signal, Watch, sometimes};
use crate::explore::random::Setting;
use crate::i18n::Text;
use crate::internal::attempt::{FAULTS_PACES, QUIET_PACES, Watched};
use crate::sim::{Latency, LinkSettings, Micros, NodeId, Payload, Protocol, Record, RecordId, World, WorldConfig};
use core::hash::{Hash, Hasher};
use std::rc::Rc;

/// A predicate on a world.
type Holds<P> = Rc<dyn Fn(&World<P>) -> bool>;

/// A protocol and the properties that it should have. [`Check::fuzz`] and [`Check::explore`] look for a run that
/// violates one.
#[must_use = "nothing is checked before `fuzz` or `explore`"]
pub struct Check<P: Protocol> {
    protocol: P,
    watches: Vec<Watch<P>>,
    /// The claims of [`Check::eventually`], by name.
    goals: Vec<(&'static str, Holds<P>)>,
    setting: Setting,
    steps_max: u32,
    shrink_max: u32,
    states_max: u64,
}

impl<P: Protocol> Check<P> {
    /// A check without properties. Every node can fail, a message takes 5 to 15 ms, and the [pace](Check::pace) is 200
    /// ms.
    pub fn new(protocol: P) -> Self {
        let latency = Latency::Uniform(Micros::from_ms(5), Micros::from_ms(15));
        let setting = Setting {
            servers: (0..protocol.node_count()).map(NodeId).collect(),
            clients: Vec::new(),
            roles: Vec::new(),
            pace: Micros::ZERO,
            faults_for: Micros::ZERO,
            quiet_for: Micros::ZERO,
            link: LinkSettings::with_latency(latency),
            requests: Vec::new(),
        };
        let (watches, goals) = (Vec::new(), Vec::new());
        Self { protocol, watches, goals, setting, steps_max: 200_000, shrink_max: 2_000, states_max: 1_000_000 }
            .pace(Micros::from_ms(200))
    }

    /// Claims that this holds after every step (safety). A node that is down, or has yet to start, has no state in
    /// memory: [`World::node`] is `None` then.
    pub fn always(self, name: &'static str, holds: impl Fn(&World<P>) -> bool + 'static) -> Self {
        let holds = Rc::new(holds);
        let broken = sometimes(move |world, _| (!holds(world)).then_some(NO_TEXT));
        self.watch(Watch::always(name, NO_TEXT, NO_TEXT, broken))
    }

    /// Claims that this comes about once faults have ended (liveness). Write it as a condition that lasts.
    ///
    /// [`Check::fuzz`] requires it at least once in the *quiet time*, the fault-free last phase of a run.
    /// [`Check::explore`] requires it in every state in which nothing more can happen without a fault.
    pub fn eventually(mut self, name: &'static str, holds: impl Fn(&World<P>) -> bool + 'static) -> Self {
        let holds: Holds<P> = Rc::new(holds);
        self.goals.push((name, Rc::clone(&holds)));
        let since = SinceFault { holds, last_fault: None };
        self.watch(Watch::new(name, Kind::Eventually, NO_TEXT, NO_TEXT, since))
    }

    /// Adds a claim whose monitor remembers earlier steps, or reads their records. [`Check::explore`] judges only those
    /// of the kind *always*, and nothing judges a *sometimes*.
    pub fn watch(mut self, watch: Watch<P>) -> Self {
        self.watches.push(watch);
        self
    }

    /// Adds several, as [`Check::watch`] does.
    pub fn watches(self, watches: impl IntoIterator<Item = Watch<P>>) -> Self {
        watches.into_iter().fold(self, Self::watch)
    }

    /// Adds a request that users may send to `node`. A random run sends requests at random times, and also one per
    /// pace, round robin.
    ///
    /// # Panics
    /// When there is no such node, or the request cannot be stored in a script.
    #[track_caller]
    pub fn request(mut self, node: NodeId, request: P::Request) -> Self {
        self.assert_is_node(node);
        let payload = Payload::of(&request);
        assert!(
            payload.read().as_ref() == Some(&request),
            "{request:?} cannot be read back from its bytes: serde's `tag`, `untagged`, `flatten` and `skip` do not work here"
        );
        self.setting.requests.push((node, payload));
        self
    }

    /// Makes these nodes clients: their links fail, but they do not.
    ///
    /// # Panics
    /// When there is no such node.
    #[track_caller]
    pub fn clients(mut self, clients: impl IntoIterator<Item = NodeId>) -> Self {
        for client in clients {
            self.assert_is_node(client);
            self.setting.servers.retain(|server| *server != client);
            self.setting.clients.push(client);
        }
        self
    }

    /// Aims some faults at whoever has this role, which must be no client: see [`Protocol::select`].
    pub fn role(mut self, role: u8) -> Self {
        self.setting.roles.push(role);
        self
    }

    /// How long messages take without faults.
    pub fn latency(mut self, latency: Latency) -> Self {
        self.setting.link.latency = latency;
        self
    }

    /// Sets the *pace*: roughly how long the protocol takes to recover from a fault. The gaps between random faults
    /// scale with it. Faults go on for 24 paces, and the quiet time lasts another 24.
    ///
    /// # Panics
    /// When it is shorter than a millisecond.
    #[track_caller]
    pub fn pace(mut self, pace: Micros) -> Self {
        assert!(pace >= Micros::from_ms(1), "a pace is at least 1 ms, and this is {pace}");
        self.setting.pace = pace;
        let times = |paces: u64| Micros(pace.0.saturating_mul(paces));
        self.phases(times(FAULTS_PACES), times(QUIET_PACES))
    }

    /// How long random faults go on, and how long the quiet time after them is. [`Check::pace`] sets both anew.
    ///
    /// # Panics
    /// When they are longer together than 100,000 paces.
    #[track_caller]
    pub fn phases(mut self, faults_for: Micros, quiet_for: Micros) -> Self {
        let paces = (faults_for + quiet_for).0 / self.setting.pace.0;
        assert!(paces <= 100_000, "a run lasts at most 100,000 paces, and this one {paces}");
        (self.setting.faults_for, self.setting.quiet_for) = (faults_for, quiet_for);
        self
    }

    /// A random run that takes this many steps fails as endless. The default is 200,000.
    pub fn steps_max(self, steps_max: u32) -> Self {
        Self { steps_max, ..self }
    }

    /// The most candidate scripts to try when shrinking a failure. The default is 2,000.
    pub fn shrink_max(self, shrink_max: u32) -> Self {
        Self { shrink_max, ..self }
    }

    /// [`Check::explore`] stops at this many states. The default is a million.
    pub fn states_max(self, states_max: u64) -> Self {
        Self { states_max, ..self }
    }

    #[track_caller]
    fn assert_is_node(&self, node: NodeId) {
        let count = self.protocol.node_count();
        assert!(node.0 < count, "there is no {node:?}: the protocol has {count} nodes, numbered from 0");
    }

    /// A run before its first step.
    fn start(&self, seed: u64) -> Watched<P> {
        let link = self.setting.link;
        Watched {
            world: World::new(self.protocol.clone(), WorldConfig { seed, link }),
            watches: self.watches.clone(),
            link,
            steps_max: self.steps_max,
        }
    }
}

const NO_TEXT: Text = Text::new("", "");

/// A monitor that hits when `holds` is true, and starts over at each fault or repair.
#[derive(Clone)]
struct SinceFault<P: Protocol> {
    holds: Holds<P>,
    last_fault: Option<RecordId>,
}

impl<P: Protocol> Hash for SinceFault<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.last_fault.hash(hasher);
    }
}

impl<P: Protocol> Monitor<P> for SinceFault<P> {
    fn observe(&mut self, world: &World<P>, _: &[Record<P>]) -> Signal {
        let before = core::mem::replace(&mut self.last_fault, world.last_fault());
        match ((self.holds)(world), before == self.last_fault) {
            (true, _) => Signal::Hit(NO_TEXT),
            (false, true) => Signal::Quiet,
            (false, false) => Signal::Reset,
        }
    }
}
