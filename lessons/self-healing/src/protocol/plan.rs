//! The desired state, the plan, and the pure function that leads from one plan to the next.
//!
//! A replica moves in two steps, so that it never runs twice. One plan tells its old instance to stop. A later plan
//! places a new instance, once the host has reported the stop or counts as lost.

use super::Variant;
use engine::protocols::variants::Variants;
use serde::Serialize;

/// The number of hosts.
pub const HOSTS: usize = 3;
/// The most replicas. A replica's name is its index.
pub const NAMES: usize = 3;

/// The desired state.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Wanted {
    /// The number of edits so far.
    pub generation: u32,
    /// The number of replicas.
    pub replicas: u8,
    /// The release of the program.
    pub image: u8,
}

impl Default for Wanted {
    fn default() -> Self {
        Self { generation: 0, replicas: 2, image: 1 }
    }
}

/// One placement of a replica.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Instance {
    /// The index of its host.
    pub host: u8,
    /// The version of the plan that created it.
    pub uid: u32,
    pub image: u8,
    /// Whether it should run. A stop is final.
    pub run: bool,
}

/// The assignment of replicas to hosts.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Plan {
    /// Its position in the chain of plans.
    pub version: u32,
    /// The generation of the desired state that it serves.
    pub generation: u32,
    /// The instance of each name.
    pub instances: [Option<Instance>; NAMES],
}

/// The contents of the store at one moment.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct Snapshot {
    /// The number of changes of any kind so far.
    pub revision: u32,
    /// The desired state.
    pub wanted: Wanted,
    /// The current plan.
    pub plan: Plan,
    /// The highest uid of each name that was reported stopped.
    pub stopped: [u32; NAMES],
    /// The hosts that count as lost.
    pub lost: [bool; HOSTS],
}

impl Snapshot {
    /// The next step towards the desired state, if one is possible. It depends only on the state, so a lost message
    /// merely delays it (Kubernetes Controllers).
    pub fn next_plan(&self, variants: Variants<Variant>) -> Option<Plan> {
        let Wanted { generation, replicas, image } = self.wanted;
        let mut next = Plan { version: self.plan.version + 1, generation, ..self.plan };
        for name in 0..NAMES {
            let is_wanted = name < usize::from(replicas);
            if let Some(old) = &mut next.instances[name] {
                old.run &= is_wanted && old.image == image;
                let is_stop_reported = self.stopped[name] >= old.uid;
                let has_ended = is_stop_reported
                    || self.lost[usize::from(old.host)]
                    || (!old.run && variants.has(Variant::MovesAtOnce));
                if !has_ended {
                    continue;
                }
            }
            let host = self.least_loaded(&next, name).filter(|_| is_wanted);
            next.instances[name] = host.map(|host| Instance { host, uid: next.version, image, run: true });
        }
        (next.instances != self.plan.instances).then_some(next)
    }

    /// The usable host with the fewest instances. Ties go to the nearest host at or before the name's own index.
    fn least_loaded(&self, plan: &Plan, name: usize) -> Option<u8> {
        let hosts = (0..HOSTS).map(|back| (name + HOSTS - back) % HOSTS);
        let load = |host: &u8| plan.instances.iter().flatten().filter(|it| it.host == *host).count();
        hosts.filter(|host| !self.lost[*host]).map(|host| host as u8).min_by_key(load)
    }
}
