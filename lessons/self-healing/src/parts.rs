//! Queries on a world, shared by the picture, the properties and the story. Each is safe in every mode.
//!
//! Workers or hosts have the lowest ids. What the nodes do depends on the mode:
//! - Supervisors: The root R supervises S1 and S2. S1 supervises the workers W1 to W3 (`FIRST` to `THIRD`), and S2
//!   supervises W4. W2 keeps calling one *incarnation* (one start) of W1.
//! - Probes: a kubelet restarts workers, which need a database, and get requests from a balancer.
//! - Reconciliation: a store holds a plan of which host runs which replica, and with which *image* (release).

use crate::protocol::{
    Child, Disk, Healing, Host, Kubelet, Mode, NAMES, Node, Phase, Process, STORE, Snapshot, Status,
};
use engine::checks::Monitor;
use engine::i18n::Text;
use engine::sim::{Lie, Micros, NodeId, Record, World};
use kit::event_monitor;

pub type System = World<Healing>;
pub type Records = [Record<Healing>];

/// The first two workers or hosts.
pub const FIRST: NodeId = NodeId(0);
pub const SECOND: NodeId = NodeId(1);
/// The other two workers of the supervision tree.
pub const THIRD: NodeId = NodeId(2);
pub const FOURTH: NodeId = NodeId(3);
/// The supervisors of the lesson's tree.
pub const S1: NodeId = NodeId(4);
pub const S2: NodeId = NodeId(5);
pub const ROOT: NodeId = NodeId(6);
/// The hosts are the nodes before the store.
const HOST_COUNT: u16 = STORE.0;
/// The names of the replicas.
pub const REPLICAS: [&str; NAMES] = ["x", "y", "z"];
/// The index of replica x.
pub const REPLICA_X: usize = 0;
/// A worker's bug is modelled as a [`Lie`]. This value means that it has none.
pub const NO_BUG: Lie = Lie(0);
/// This many failures in a row are a crash loop.
pub const CRASH_LOOP_FAILURES: u32 = 5;

/// A monitor that hits when `holds` is true. The function pointer lets all such monitors share their code.
pub fn once(text: Text, holds: fn(&System, &Records) -> bool) -> impl Monitor<Healing> {
    event_monitor(text, holds)
}

/// A node's name. Workers and hosts are numbered. After them come the supervisors and the root; or the kubelet, the
/// database and the balancer; or the store, its caches and the controllers.
pub fn name(world: &System, id: NodeId) -> String {
    let healing = world.protocol();
    let (letter, numbered_count, other_names): (_, _, &[&str]) = match healing.mode {
        Mode::Supervisor => ("W", healing.workers, &["S1", "S2", "R"]),
        Mode::Probes => ("P", healing.workers, &["K", "D", "B"]),
        Mode::Reconcile => ("H", HOST_COUNT, &["A", "A1", "A2", "R1", "R2"]),
    };
    let other = id.0.checked_sub(numbered_count).and_then(|index| other_names.get(usize::from(index)));
    other.map_or_else(|| format!("{letter}{id}"), |name| (*name).to_owned())
}

/// The disk of a node that exists.
pub fn disk(world: &System, id: NodeId) -> &Disk {
    &world.slots()[id.index()].disk
}

/// The monotonic clock reading of a node that exists.
pub fn clock(world: &System, id: NodeId) -> Micros {
    world.slots()[id.index()].clock.monotonic(world.now())
}

pub fn process(world: &System, id: NodeId) -> Option<&Process> {
    match world.node(id)? {
        Node::Process(process) => Some(process),
        _ => None,
    }
}

pub fn is_in(world: &System, id: NodeId, phase: Phase) -> bool {
    process(world, id).is_some_and(|process| process.phase == phase)
}

/// The parent's record of a process.
pub fn record(world: &System, id: NodeId) -> Option<&Child> {
    disk(world, world.protocol().parent(id)?).children.get(id.index())
}

/// Whether every process runs, and its parent knows it.
pub fn all_run(world: &System) -> bool {
    let runs =
        |id| is_in(world, id, Phase::Running) && record(world, id).is_some_and(|child| child.status == Status::Running);
    world.ids().filter(|id| world.protocol().parent(*id).is_some()).all(runs)
}

/// Whether the second worker calls an incarnation that no longer exists.
pub fn is_dangling(world: &System) -> bool {
    process(world, SECOND).is_some_and(|caller| caller.refused) && all_run(world)
}

/// Whether the root has given up and stopped its children. A root stops for no other reason.
pub fn is_root_down(world: &System) -> bool {
    world.protocol().mode == Mode::Supervisor && is_in(world, ROOT, Phase::Stopped)
}

pub fn kubelet(world: &System) -> Option<&Kubelet> {
    match world.node(world.protocol().kubelet())? {
        Node::Kubelet(kubelet) => Some(kubelet),
        _ => None,
    }
}

/// The number of workers in a crash loop.
pub fn looping(world: &System) -> usize {
    let children = &disk(world, world.protocol().kubelet()).children;
    children.iter().filter(|child| child.failures >= CRASH_LOOP_FAILURES).count()
}

/// A bit for each worker that the balancer sends requests to.
pub fn in_service(world: &System) -> u32 {
    match world.node(world.protocol().balancer()) {
        Some(Node::Balancer(balancer)) => balancer.ready,
        _ => 0,
    }
}

pub fn store(world: &System) -> &Snapshot {
    &disk(world, STORE).store
}

/// The hosts that are not down.
pub fn hosts(world: &System) -> impl Iterator<Item = (NodeId, &Host)> {
    (0..HOST_COUNT).map(NodeId).filter_map(|id| match world.node(id)? {
        Node::Host(host) => Some((id, host)),
        _ => None,
    })
}

/// The images with which a replica runs, one for each host that runs it.
pub fn images(world: &System, replica: usize) -> impl Iterator<Item = u8> {
    hosts(world).filter_map(move |(_, host)| host.running[replica])
}

/// Whether the hosts run exactly the desired replicas.
pub fn is_reconciled(world: &System) -> bool {
    let wanted = store(world).wanted;
    // A wanted replica runs once, with the wanted image. Any other does not run at all.
    let expected_images = |replica| (replica < usize::from(wanted.replicas)).then_some(wanted.image);
    (0..NAMES).all(|replica| images(world, replica).eq(expected_images(replica)))
}
