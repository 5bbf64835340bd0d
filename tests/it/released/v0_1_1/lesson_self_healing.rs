//! `lesson_self_healing`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Lie, Micros, NodeId};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_self_healing::protocol;
use lesson_self_healing::protocol::{
    Backoff, Balancer, Cache, Cause, Child, Database, Disk, Healing, Host, Instance, Kubelet, Message, Mode, Node, Note,
    Outcome, Phase, Plan, Probing, Process, Reconciling, Request, Snapshot, Status, Strategy, Timer, Tree, Variant,
    Wanted,
};

const _: () = { use lesson_self_healing::SelfHealingLesson; };
items!([] lesson_self_healing {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol {
    const CACHES: [NodeId]; const CONTROLLERS: [NodeId]; const CRASHES: Lie; const HANGS: Lie; const HOSTS: usize;
    const NAMES: usize; const STARTS_SLOWLY: Lie; const STORE: NodeId;
});
fields!([] Backoff { base: Micros, cap: Micros, reset: Micros, jitter: bool });
members!([] Backoff { fn pause(&Backoff, u32) -> Micros; });
fields!([] Balancer { ready: u32 });
fields!([] Cache { snapshot: Option<Snapshot> });
variants!([] Cause { Planned, Liveness, Startup });
fields!([] Child { incarnation: u32, status: Status, since: Micros, failures: u32, pause: Micros });
members!([] Database { fn jobs(&Database) -> _; });
fields!([] Disk {
    incarnation: u32, children: Vec<Child>, strategy: Option<Strategy>, threshold: Option<u8>, limit: Option<u8>,
    asked: u32, store: Snapshot, seen: u32, boots: u32,
});
fields!([] Healing {
    mode: Mode, workers: u16, tree: Tree, probing: Probing, reconciling: Reconciling, variants: Variants<Variant>,
});
members!([] Healing {
    fn kubelet(&Healing) -> NodeId; fn deadline(&Healing, &Child) -> Option<Micros>;
    fn parent(&Healing, NodeId) -> Option<NodeId>; fn database(&Healing) -> NodeId; fn balancer(&Healing) -> NodeId;
});
fields!([] Host { cache: NodeId, obeyed: Option<u32>, waits: bool, running: [Option<u8>; 3] });
fields!([] Instance { host: u8, uid: u32, image: u8, run: bool });
fields!([] Kubelet { round: Micros, probes: Vec<_> });
variants!([] Message {
    Start { incarnation: u32, peer: u32 }, Kill(u32), Started(u32), Exit { incarnation: u32, repeated: bool },
    Call(u32), Return(u32, bool), Probe(Micros), Health { round: Micros, live: bool, ready: bool }, Ping, Pong,
    Job(u32), Done(u32), Endpoints(Micros, u32), Ask(u32), Answer(u32), Watch, State(Snapshot), Propose(Plan), Conflict,
    Stopped(u8, u32), Alive,
});
variants!([] Mode { Supervisor, Probes, Reconcile });
variants!([] Node {
    Process(Process), Kubelet(Kubelet), Database(Database), Balancer(Balancer), Store([Micros; 3]), Cache(Cache),
    Controller(u32), Host(Host),
});
variants!([] Note {
    Launched(u32), Crashed, Starts(NodeId), Up(NodeId), Kills(NodeId, Cause), Gone(NodeId), Exited(NodeId), GivesUp,
    Busy, Accepted(NodeId), Rejected(NodeId), Forgotten(NodeId), Ignored(u32),
});
variants!([] Outcome { Ready, Unready, Missed });
variants!([] Phase { Stopped, Starting, Running, Hung, Stopping });
fields!([] Plan { version: u32, generation: u32, instances: [Option<Instance>; 3] });
fields!([] Probing {
    period: Micros, timeout: Micros, threshold: u8, startup: Micros, max_starting: u8, backoff: Backoff, work: Micros,
    lanes: u8,
});
members!([] Probing { fn limit(&Probing, &Disk) -> u8; fn threshold(&Probing, &Disk) -> u8; });
fields!([] Process { phase: Phase, peer: u32, refused: bool, pinging: bool, restarts: Vec<Micros> });
fields!([] Reconciling { resync: Micros, force: bool, grace: Micros });
variants!([] Request {
    Exit, Start, Strategy(Strategy), Ask, Redeploy(u8), Threshold(u8), Limit(u8), Scale(u8), Image(u8), Forget(u8),
});
fields!([] Snapshot { revision: u32, wanted: Wanted, plan: Plan, stopped: [u32; 3], lost: [bool; 3] });
members!([] Snapshot { fn next_plan(&Snapshot, Variants<Variant>) -> Option<Plan>; });
variants!([] Status { Stopped, Starting, Running, Doomed, Stopping });
variants!([] Strategy { OneForOne, RestForOne, OneForAll });
members!([] Strategy { const ALL: [Strategy]; fn name(Strategy) -> &'static str; });
variants!([] Timer { Work, Repeat, Loaded, Probe, Timeout, Deadline, Job(u8), Resync });
fields!([] Tree { parents: Vec<NodeId>, strategy: Strategy, max_r: u16, max_t: Micros, let_it_crash: bool });
members!([] Tree { fn root(&Tree) -> NodeId; fn strategy_of(&Tree, NodeId, &Disk) -> Strategy; });
variants!([] Variant {
    None, NeverGivesUp, DependencyInLiveness, NoBackoff, NoStartupProbe, StaleWrite, OlderVersion, ResetsAtReady,
    KillsOnlyUnready, MovesAtOnce, TrustsSilence, ChecksGeneration,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] Wanted { generation: u32, replicas: u8, image: u8 });
