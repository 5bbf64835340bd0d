//! The store, its caches and the hosts, with the two guards against stale data.
//!
//! The store publishes *snapshots* of the desired state and the *plan*, which assigns replicas to hosts. They pass
//! through caches, which can lag, to the controllers and the hosts. Controllers propose new plans, and hosts run their
//! part of the plan. A replica's *name* is its index, and a `uid` identifies one placement of it.

use super::{Disk, HOSTS, Healing, Message, NAMES, Node, Note, Plan, Request, Snapshot, Timer, Variant, old};
use engine::sim::{Cx, Micros, NodeId};

/// The store. The hosts come before it.
pub const STORE: NodeId = NodeId(3);
/// The read caches.
pub const CACHES: [NodeId; 2] = [NodeId(4), NodeId(5)];
/// The controllers. Each reads the cache with the same index.
pub const CONTROLLERS: [NodeId; 2] = [NodeId(6), NodeId(7)];

/// The settings of reconciliation.
#[derive(Copy, Clone, Debug)]
pub struct Reconciling {
    /// The time after which the store publishes unchanged contents again.
    pub resync: Micros,
    /// Whether a silent host counts as lost. A replica may then run twice.
    pub force: bool,
    /// The silence after which that happens.
    pub grace: Micros,
}

/// A read cache.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Cache {
    /// The newest snapshot that has arrived.
    pub snapshot: Option<Snapshot>,
    watchers: [bool; HOSTS],
}

/// A host.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Host {
    /// The cache that it reads.
    pub cache: NodeId,
    /// The plan version that it has obeyed last since it booted.
    pub obeyed: Option<u32>,
    /// Whether the last plan from its cache was outdated.
    pub waits: bool,
    /// The image of each name that it runs.
    pub running: [Option<u8>; NAMES],
}

impl Cache {
    /// Passes snapshots on. A cache that is cut off keeps serving its last one (API Concepts).
    pub(super) fn relay(&mut self, from: NodeId, message: &Message, cx: &mut Cx<Healing>) {
        match *message {
            Message::Watch => {
                self.watchers[from.index()] = true;
                if let Some(snapshot) = self.snapshot {
                    cx.send(from, Message::State(snapshot));
                }
            }
            Message::State(new) if self.snapshot.is_none_or(|old| old.revision <= new.revision) => {
                self.snapshot = Some(new);
                let own_controller = if cx.me() == CACHES[1] { CONTROLLERS[1] } else { CONTROLLERS[0] };
                cx.send(own_controller, *message);
                for (host, _) in (0..).zip(self.watchers).filter(|(_, watches)| *watches) {
                    cx.send(NodeId(host), *message);
                }
            }
            _ => {}
        }
    }
}

impl Healing {
    pub(super) fn boot_cluster(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        // The ids run in this order: hosts, store, caches, controllers.
        match cx.me() {
            STORE => {
                self.publish(&disk.store, cx);
                Node::Store([cx.monotonic(); HOSTS])
            }
            me if me >= CONTROLLERS[0] => Node::Controller(0),
            me if me >= CACHES[0] => Node::Cache(Cache::default()),
            me => {
                if self.variants.has(Variant::OlderVersion) {
                    disk.seen = 0;
                }
                // A host changes to the other cache at each boot, where it may find an older plan.
                let cache = CACHES[(me.index() + disk.boots as usize) % 2];
                disk.boots += 1;
                let host = Host { cache, obeyed: None, waits: false, running: [None; NAMES] };
                self.subscribe(&host, cx);
                Node::Host(host)
            }
        }
    }

    fn trusts_silence(&self) -> bool {
        self.reconciling.force || self.variants.has(Variant::TrustsSilence)
    }

    fn publish(&self, store: &Snapshot, cx: &mut Cx<Self>) {
        for cache in CACHES {
            cx.send(cache, Message::State(*store));
        }
        cx.arm(Timer::Resync, self.reconciling.resync);
    }

    fn commit(&self, store: &mut Snapshot, cx: &mut Cx<Self>) {
        store.revision += 1;
        self.publish(store, cx);
    }

    /// Publishes the state again, which makes up for every lost message (Kubernetes Controllers).
    pub(super) fn resync(&self, last_heartbeats: &[Micros], disk: &mut Disk, cx: &mut Cx<Self>) {
        let store = &mut disk.store;
        for (host, at) in last_heartbeats.iter().enumerate() {
            if self.trusts_silence() && !store.lost[host] && cx.monotonic() - *at > self.reconciling.grace {
                store.lost[host] = true;
                store.revision += 1;
                disk.lost_in[host] = store.revision;
            }
        }
        self.publish(store, cx);
    }

    /// The operator edits the state and leaves the work to the controllers (Kubernetes Controllers).
    pub(super) fn edit(&self, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        let store = &mut disk.store;
        match request {
            Request::Scale(replicas) => store.wanted.replicas = replicas.min(NAMES as u8),
            Request::Image(image) => store.wanted.image = image,
            Request::Forget(host) if (1..=HOSTS).contains(&host.into()) => {
                // Requests number the hosts from one.
                let host = NodeId(u16::from(host) - 1);
                store.lost[host.index()] = true;
                disk.lost_in[host.index()] = store.revision + 1;
                cx.note(Note::Forgotten(host));
            }
            _ => return,
        }
        store.wanted.generation += 1;
        self.commit(store, cx);
    }

    /// The first guard: a plan is accepted only if it was computed from the current one (API Concepts).
    pub(super) fn compare_and_set(&self, store: &mut Snapshot, from: NodeId, plan: Plan, cx: &mut Cx<Self>) {
        let version = store.plan.version + 1;
        let is_stale = plan.version != version && !self.variants.has(Variant::StaleWrite);
        let is_older = self.variants.has(Variant::ChecksGeneration) && plan.generation < store.plan.generation;
        if is_stale || is_older {
            cx.note(Note::Rejected(from));
            return cx.send(from, Message::Conflict);
        }
        store.plan = Plan { version, ..plan };
        cx.note(Note::Accepted(from));
        self.commit(store, cx);
    }

    /// Records a host's report for the controllers to read (Kubernetes Controllers).
    pub(super) fn on_host_report(
        &self,
        last_heartbeats: &mut [Micros],
        disk: &mut Disk,
        from: NodeId,
        report: &Message,
        cx: &mut Cx<Self>,
    ) {
        let store = &mut disk.store;
        match *report {
            Message::Stopped(name, uid) if uid > store.stopped[usize::from(name)] => {
                store.stopped[usize::from(name)] = uid;
                self.commit(store, cx);
            }
            // The host may have crashed between this heartbeat and the verdict that it is lost.
            Message::AliveAt(revision) if revision < disk.lost_in[from.index()] => {
                last_heartbeats[from.index()] = cx.monotonic();
            }
            Message::Alive | Message::AliveAt(_) => {
                last_heartbeats[from.index()] = cx.monotonic();
                let was_lost = core::mem::take(&mut store.lost[from.index()]);
                if was_lost {
                    self.commit(store, cx);
                }
            }
            _ => {}
        }
    }

    /// A host subscribes when it boots, and again whenever its cache falls silent (API Concepts).
    pub(super) fn subscribe(&self, host: &Host, cx: &mut Cx<Self>) {
        cx.send(host.cache, Message::Watch);
        self.await_snapshot(cx);
    }

    fn await_snapshot(&self, cx: &mut Cx<Self>) {
        cx.arm(Timer::Resync, Micros(2 * self.reconciling.resync.0));
    }

    /// The second guard: a host never returns to an older plan, not even after a crash (API Concepts).
    pub(super) fn obey(&self, host: &mut Host, disk: &mut Disk, snapshot: &Snapshot, cx: &mut Cx<Self>) {
        let (me, plan) = (cx.me().index(), &snapshot.plan);
        self.await_snapshot(cx);
        if self.trusts_silence() || snapshot.lost[me] {
            let heartbeat = if self.edition.has(old::UNDATED_HEARTBEATS) {
                Message::Alive
            } else {
                Message::AliveAt(snapshot.revision)
            };
            cx.send(STORE, heartbeat);
        }
        if plan.version < disk.seen {
            let was_waiting = core::mem::replace(&mut host.waits, true);
            if !was_waiting {
                cx.note(Note::Ignored(plan.version));
            }
            return;
        }
        disk.seen = plan.version;
        (host.obeyed, host.waits) = (Some(plan.version), false);
        for (name, instance) in plan.instances.iter().enumerate() {
            let own = instance.filter(|it| usize::from(it.host) == me);
            host.running[name] = own.filter(|it| it.run).map(|it| it.image);
            // A stop is reported until a snapshot shows that the store has recorded it.
            if let Some(ended) = own.filter(|it| !it.run && it.uid > snapshot.stopped[name]) {
                cx.send(STORE, Message::Stopped(name as u8, ended.uid));
            }
        }
    }
}
