//! Does a step cost the same among a thousand nodes? `cargo bench --bench scale`.
//!
//! Every node periodically gossips to a few random others. In one series it picks them from the twenty nodes that
//! follow it, and in the other from all nodes. The second uses more links as the cluster grows, and each link stores
//! the state of its random stream. Each size runs in a child process, whose memory is measured.
//!
//! The target is that the time of a step and the memory of a node hardly grow with the number of nodes.

#[path = "common/processor.rs"]
mod processor;

use netsplit::sim::{Cx, Latency, LinkSettings, Micros, NodeId, Protocol, World, WorldConfig};
use processor::processor_ns;
use std::process::Command;
use std::time::Instant;
use std::{env, fs};

const NODES: [u16; 4] = [100, 200, 500, 1_000];
/// How many steps a node takes part in, on average.
const STEPS_PER_NODE: u32 = 400;
/// How many messages a node sends in each round.
const FANOUT: u32 = 3;
/// How many nodes a node with neighbours talks to.
const NEIGHBOURS: u16 = 20;
const GOSSIP_PERIOD: Micros = Micros::from_ms(100);
const LINK: LinkSettings = LinkSettings::with_latency(Latency::Uniform(Micros::from_ms(20), Micros::from_ms(60)));
/// The fastest of this many runs counts, since other programs disturb the timing.
const RUNS: usize = 3;

/// The environment variable that gives a child process its number of nodes and their reach.
const CHILD_VARIABLE: &str = "NETSPLIT_SCALE_ONCE";

/// A gossip protocol that spreads only a counter.
#[derive(Clone, Debug)]
struct Rumours {
    nodes: u16,
    /// How many of the nodes that follow it a node talks to.
    reach: u16,
}

impl Protocol for Rumours {
    type Node = u64;
    type Disk = ();
    type Message = u64;
    type Timer = ();
    type Request = ();
    type Reply = ();
    type Note = ();

    fn node_count(&self) -> u16 {
        self.nodes
    }

    fn boot(&self, (): &mut (), cx: &mut Cx<Self>) -> u64 {
        let wait = cx.random().span(Micros::ZERO, GOSSIP_PERIOD);
        cx.arm((), wait);
        0
    }

    fn on_message(&self, highest: &mut u64, (): &mut (), _: NodeId, received: &u64, _: &mut Cx<Self>) {
        *highest = (*highest).max(*received);
    }

    fn on_timer(&self, highest: &mut u64, (): &mut (), (): (), cx: &mut Cx<Self>) {
        *highest += 1;
        for _ in 0..FANOUT {
            let offset = 1 + cx.random().below(self.reach.into());
            let to = (u64::from(cx.me().0) + offset) % u64::from(self.nodes);
            cx.send(NodeId(u16::try_from(to).expect("a node")), *highest);
        }
        cx.arm((), GOSSIP_PERIOD);
    }

    fn on_request(&self, _: &mut u64, (): &mut (), (): (), _: &mut Cx<Self>) {}
}

/// Takes the steps; returns how many nanoseconds each took.
fn run(nodes: u16, reach: u16) -> (World<Rumours>, f64) {
    let mut world = World::new(Rumours { nodes, reach }, WorldConfig { seed: 1, link: LINK });
    let steps = u32::from(nodes) * STEPS_PER_NODE;
    let from = Instant::now();
    let before = processor_ns(from);
    while world.steps() < steps && world.step(&mut ()) {}
    let nanoseconds = processor_ns(from) - before;
    assert_eq!(world.steps(), steps, "rumours never end");
    (world, nanoseconds / f64::from(steps))
}

/// The peak memory of this process in KiB, if the system reports it.
fn peak_kib() -> Option<f64> {
    let status = fs::read_to_string("/proc/self/status").ok()?;
    let peak = status.lines().find_map(|line| line.strip_prefix("VmHWM:"))?;
    peak.trim().trim_end_matches(" kB").parse().ok()
}

fn measure_and_print(nodes: u16, reach: u16) {
    let idle = peak_kib().unwrap_or_default();
    let (world, first) = run(nodes, reach);
    let kib = peak_kib().unwrap_or_default() - idle;
    let flying = world.in_flight().len();
    let links = world.network().links_known();
    drop(world);
    let best = (1..RUNS).map(|_| run(nodes, reach).1).fold(first, f64::min);
    let steps = u32::from(nodes) * STEPS_PER_NODE;
    let per_node = kib / f64::from(nodes);
    let per_step = kib * 1024.0 / f64::from(steps);
    println!(
        "{nodes:>6} {steps:>9} {flying:>10} {links:>9} {best:>11.0} {kib:>9.0} {per_node:>10.1} \
         {per_step:>10.1}"
    );
}

/// The number of nodes and their reach, if this is a child process.
fn child_settings() -> Option<(u16, u16)> {
    let settings = env::var(CHILD_VARIABLE).ok()?;
    let (nodes, reach) = settings.split_once(' ')?;
    Some((nodes.parse().ok()?, reach.parse().ok()?))
}

/// Maps the size of the cluster to the number of nodes that one node may send to.
type Reach = fn(u16) -> u16;

fn main() {
    if let Some((nodes, reach)) = child_settings() {
        measure_and_print(nodes, reach);
        return;
    }
    let reaches: [(&str, Reach); 2] = [("twenty neighbours", |_| NEIGHBOURS), ("anybody", |nodes| nodes - 1)];
    for (name, reach) in reaches {
        println!(
            "{name}\n{:>6} {:>9} {:>10} {:>9} {:>11} {:>9} {:>10} {:>10}",
            "nodes", "steps", "in flight", "links", "ns a step", "KiB", "KiB a node", "B a step"
        );
        for nodes in NODES {
            let program = env::current_exe().expect("a program knows itself");
            let settings = format!("{nodes} {}", reach(nodes));
            let child = Command::new(program).env(CHILD_VARIABLE, settings).output();
            let child = child.expect("it starts again");
            assert!(child.status.success(), "{nodes} nodes: {child:?}");
            print!("{}", String::from_utf8_lossy(&child.stdout));
        }
    }
}
