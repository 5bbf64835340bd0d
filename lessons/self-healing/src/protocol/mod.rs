//! Self-healing: supervision trees, health probes with restarts, and reconciliation.
//!
//! # What it solves
//! A program repairs failures without waiting for a person. Each of the three designs also limits its own repairs,
//! because a repair can cause the next outage.
//!
//! # What it assumes
//! Messages can be lost, duplicated, delayed and reordered. Nodes crash and restart, and their disks survive. Each node
//! has a monotonic clock that keeps running through crashes. A node's *runtime* starts and kills the application process
//! on command, even if that process hangs. Recovery needs the database or the store to be reachable in the end.
//!
//! # Why it is safe
//! 1. *Incarnations.* Each start of a process has a higher number than the last, and both ends keep that number on
//!    disk. A repeated or late command therefore never affects a newer process.
//! 2. *Supervisors* count an exit before they restart anything. They start or stop one child at a time, so the order
//!    does not depend on message delays.
//! 3. *The kubelet* kills a running process only after several unanswered probes. An answer needs only the process and
//!    its link, so a database outage kills no running process. Each failure in a row doubles the next pause.
//! 4. *Plans* form a chain, because the store accepts only a successor of its current plan. A host records a plan's
//!    version before it reports a stop, and never obeys an older plan. A replica moves only after that report, so it
//!    never runs on two hosts. The exception is a host that counts as lost: its replicas move without a report.
//!
//! # What ties a reply to its request
//! - `Started`, `Exit`, `Done` and `Return` name an incarnation, and are ignored if it is an earlier one. A runtime
//!   answers an old command, or a copy, with its present state. A copy of `Job` only makes the database work twice.
//! - `Health` and `Endpoints` name their round by the kubelet's clock, which runs on through a restart and a wipe.
//!   `Answer` repeats a number that the balancer counts on disk. `Pong` names nothing: a late one can make a worker
//!   look ready for one more round, but never gets it killed.
//! - `State` answers no particular `Watch`. A cache compares revisions, but forgets them in a crash. So a host also
//!   compares the plan's version with the one on its disk. A late `Propose` fails the version check, and `Stopped`
//!   names its instance.
//! - `AliveAt` repeats the revision of a snapshot. It withdraws the verdict that its host is lost only if that snapshot
//!   has the latest such verdict, so the host has run since. An older one only makes the host's silence count anew.
//! - A wipe resets incarnations, versions and the balancer's count, so old messages can pass for new. A wiped parent
//!   forgets which children run, start or must wait. A wiped child of a supervisor reports no exit, and stays down
//!   until it gets a new `Start`. Caches and hosts ignore a wiped store until its numbers have caught up.
//!
//! # What is decided here
//! - A failed start counts as an exit. An OTP supervisor whose child fails during the first start gives up at once.
//! - The root supervisor always uses `one_for_one`.
//! - A real kubelet runs on the machine of its processes. Here it reaches them over links, which can fail.
//! - One probe checks both liveness and readiness. The failure threshold for readiness is 1; Kubernetes' default is 3.
//! - Kubernetes has neither the jitter nor the limit on concurrent starts.
//! - The plan is a single object, and a host switches to the other cache at each boot.
//!
//! [Supervisor Behaviour]: https://www.erlang.org/doc/system/sup_princ.html
//! [Pod Lifecycle]: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
//! [Kubernetes Controllers]: https://kubernetes.io/docs/concepts/architecture/controller/
//! [API Concepts]: https://kubernetes.io/docs/reference/using-api/api-concepts/

mod kubelet;
mod message;
mod old;
mod plan;
mod process;
mod reconcile;
mod service;
mod supervisor;
#[cfg(test)]
mod tests;

pub use kubelet::{Backoff, Kubelet, Outcome, Probing};
pub use message::{Cause, Message, Note, Request, Timer};
pub use plan::{HOSTS, Instance, NAMES, Plan, Snapshot, Wanted};
pub use process::{CRASHES, Child, HANGS, Phase, Process, STARTS_SLOWLY, Status};
pub use reconcile::{CACHES, CONTROLLERS, Cache, Host, Reconciling, STORE};
pub use service::{Balancer, Database};
pub use supervisor::{Strategy, Tree};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// A deviation from the correct protocol.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The correct protocol.
    None,
    /// Supervisors ignore the restart intensity.
    NeverGivesUp,
    /// A process fails its liveness check when it cannot reach the database.
    DependencyInLiveness,
    /// Every restart happens at once, with no limit on concurrent starts.
    NoBackoff,
    /// Liveness checks begin as soon as a process is started.
    NoStartupProbe,
    /// The store accepts every plan.
    StaleWrite,
    /// A host forgets the highest plan version when it crashes.
    OlderVersion,
    /// The count of failures is cleared as soon as a process has started.
    ResetsAtReady,
    /// Only a process out of service is killed. This changes nothing: the first missed probe takes it out.
    KillsOnlyUnready,
    /// A replica moves before its host has reported the stop.
    MovesAtOnce,
    /// A silent host counts as lost, although the operator has not accepted that risk.
    TrustsSilence,
    /// The store also rejects a lower generation. This changes nothing: the version check implies it.
    ChecksGeneration,
}

together!(Variant);

/// The design that a run uses.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// The nodes are the workers, the supervisors and the root.
    Supervisor,
    /// The nodes are the workers, the kubelet, the database and the balancer.
    Probes,
    /// The nodes are the hosts, the store, the caches and the controllers.
    Reconcile,
}

/// The configuration.
#[derive(Clone, Debug)]
pub struct Healing {
    /// The design.
    pub mode: Mode,
    /// The number of workers, at most 30.
    pub workers: u16,
    /// The settings of [`Mode::Supervisor`].
    pub tree: Tree,
    /// The settings of [`Mode::Probes`].
    pub probing: Probing,
    /// The settings of [`Mode::Reconcile`].
    pub reconciling: Reconciling,
    /// The deviations from the correct protocol.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

/// Durable state. Each kind of node uses only its own fields.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The highest incarnation that a runtime was told to start or kill.
    pub incarnation: u32,
    /// A parent's records of its children, indexed by node.
    pub children: Vec<Child>,
    /// A strategy that the operator has set at a supervisor.
    pub strategy: Option<Strategy>,
    /// A failure threshold that the operator has set at the kubelet.
    pub threshold: Option<u8>,
    /// A limit on concurrent starts that the operator has set at the kubelet.
    pub limit: Option<u8>,
    /// The number of requests that the balancer has taken.
    pub asked: u32,
    /// The contents of the store.
    pub store: Snapshot,
    /// The revision in which the store last marked each host as lost.
    pub lost_in: [u32; HOSTS],
    /// The highest plan version that a host has obeyed.
    pub seen: u32,
    /// The number of times that a host has booted.
    pub boots: u32,
}

/// Volatile state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A runtime with a worker or a supervisor.
    Process(Process),
    /// The kubelet.
    Kubelet(Kubelet),
    /// The database.
    Database(Database),
    /// The load balancer.
    Balancer(Balancer),
    /// The store, with the time of each host's last heartbeat.
    Store([Micros; HOSTS]),
    /// A read cache.
    Cache(Cache),
    /// A controller, with the plan version that it read last.
    Controller(u32),
    /// A host.
    Host(Host),
}

impl Healing {
    /// Creates a parent's records if its disk has none. The kubelet's workers are running when a run begins.
    fn prepare(&self, disk: &mut Disk, me: NodeId) {
        let (count, child) = match self.mode {
            Mode::Supervisor if me.0 >= self.workers => (me.0, Child::default()),
            Mode::Probes if me == self.kubelet() => (self.workers, Child::deployed()),
            _ => return,
        };
        disk.children.resize(count.into(), child);
    }
}

impl Protocol for Healing {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    /// Whether a worker served the request.
    type Reply = bool;
    type Note = Note;

    fn node_count(&self) -> u16 {
        match self.mode {
            Mode::Supervisor => self.tree.root().0 + 1,
            Mode::Probes => self.balancer().0 + 1,
            Mode::Reconcile => CONTROLLERS[1].0 + 1,
        }
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        let me = cx.me();
        self.prepare(disk, me);
        match self.mode {
            Mode::Reconcile => self.boot_cluster(disk, cx),
            Mode::Probes if me == self.kubelet() => Node::Kubelet(self.boot_kubelet(disk, cx)),
            Mode::Probes if me == self.database() => Node::Database(Database::default()),
            Mode::Probes if me == self.balancer() => Node::Balancer(Balancer::default()),
            _ => Node::Process(self.boot_runtime(disk, cx)),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        self.prepare(disk, cx.me());
        match (node, *message) {
            (Node::Process(process), Message::Started(_) | Message::Exit { .. }) => {
                self.supervise(process, disk, from, message, cx);
            }
            (Node::Process(process), Message::Start { incarnation, peer }) => {
                self.on_start(process, disk, incarnation, peer, cx);
            }
            (Node::Process(process), Message::Kill(incarnation)) => self.on_kill(process, disk, incarnation, cx),
            (Node::Process(process), Message::Probe(round)) => self.on_probe(process, disk, round, cx),
            (Node::Process(process), _) => self.work(process, disk, from, message, cx),
            (Node::Kubelet(kubelet), Message::Health { round, live, ready }) => {
                kubelet.on_health(from, round, live, ready);
            }
            (Node::Kubelet(kubelet), _) => self.on_report(kubelet, disk, from, message, cx),
            (Node::Database(_), Message::Ping) => cx.send(from, Message::Pong),
            (Node::Database(database), Message::Job(incarnation)) => self.on_job(database, (from, incarnation), cx),
            (Node::Balancer(balancer), _) => balancer.receive(message, cx),
            (Node::Store(_), Message::Propose(plan)) => self.compare_and_set(&mut disk.store, from, plan, cx),
            (Node::Store(heard), _) => self.on_host_report(heard, disk, from, message, cx),
            (Node::Cache(cache), _) => cache.relay(from, message, cx),
            (Node::Controller(read), Message::State(snapshot)) => {
                *read = snapshot.plan.version;
                if let Some(plan) = snapshot.next_plan(self.variants) {
                    cx.send(STORE, Message::Propose(plan));
                }
            }
            (Node::Host(host), Message::State(snapshot)) if from == host.cache => self.obey(host, disk, &snapshot, cx),
            // A conflict needs no handling: the next snapshot makes the controller plan again.
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        self.prepare(disk, cx.me());
        match (node, timer) {
            (Node::Process(process), _) => self.wake(process, disk, timer, cx),
            (Node::Kubelet(kubelet), Timer::Probe) => self.probe(kubelet, disk, cx),
            (Node::Kubelet(kubelet), Timer::Timeout) => self.judge(kubelet, disk, cx),
            (Node::Kubelet(kubelet), _) => self.review(kubelet, disk, cx),
            (Node::Database(database), Timer::Job(lane)) => self.finish_job(database, lane, cx),
            (Node::Balancer(balancer), _) => balancer.give_up(cx),
            (Node::Store(heard), _) => self.resync(heard, disk, cx),
            (Node::Host(host), _) => self.subscribe(host, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        self.prepare(disk, cx.me());
        match (node, request) {
            (Node::Process(process), Request::Exit) => self.crash(process, disk, cx),
            (Node::Process(process), Request::Start) => self.start_root(process, disk, cx),
            (Node::Process(_), Request::Strategy(strategy)) => disk.strategy = Some(strategy),
            (Node::Kubelet(_), Request::Threshold(count)) => disk.threshold = Some(count.max(1)),
            (Node::Kubelet(_), Request::Limit(count)) => disk.limit = Some(count),
            (Node::Kubelet(_), Request::Redeploy(count)) => disk.redeploy(count, cx),
            (Node::Balancer(balancer), Request::Ask) => self.route(balancer, disk, cx),
            (Node::Store(_), _) => self.edit(disk, request, cx),
            // A node ignores requests for other kinds of nodes.
            _ => {}
        }
    }
}
