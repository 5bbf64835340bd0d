//! The experiments: the time to detect and to heal, the chance of loss, and the number of replicas.

use super::cluster::{Cluster, Records, holders};
use super::tasks::reply;
use crate::protocol::{Hdfs, Note, Request, Variant};
use engine::i18n::Text;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{self, FINE, Formula, axis, points, wrong};
use kit::{ask, noted, param};

/// The series that the formulas predict. Where there are two series, it is the one that ignores racks.
pub const BASELINE: usize = 0;

/// The random stream of a trial. Nodes and links use lower numbers.
const STREAM: u64 = 1 << 33;
/// A second stream, for a trial that both places blocks and times a crash.
const PLACEMENT_STREAM: u64 = STREAM + 1;
/// The node that crashes.
const VICTIM: NodeId = NodeId(0);
/// The seconds that the cluster gets to start before the victim may crash.
const WARM_UP_S: u64 = 5;
/// The number of replicas of each block.
const REPLICAS: u16 = 3;
// The cluster that suffers the power cut.
const POWER_RACKS: u16 = 10;
const POWER_PER_RACK: u16 = 10;
const POWER_NODES: u16 = POWER_RACKS * POWER_PER_RACK;

/// A new cluster that has run until `at`, and has then received the input `act`.
fn cluster_after(hdfs: Hdfs, seed: u64, at: Micros, act: &Input) -> Cluster {
    let mut world = Cluster::new(hdfs, kit::world(seed, Micros::from_ms(2)));
    world.run_until(at, &mut ());
    world.apply(act, at, &mut ());
    world
}

/// Runs until a step passes the test, and returns the seconds that this took. It gives up when the run is an hour old.
fn seconds_until(world: &mut Cluster, is_awaited: &mut dyn FnMut(&Records) -> bool) -> Option<f64> {
    let (start, mut records) = (world.now(), Vec::new());
    while world.now() < Micros::from_s(3_600) && world.step(&mut records) {
        if is_awaited(&records) {
            return Some((world.now() - start).0 as f64 / 1e6);
        }
        records.clear();
    }
    None
}

/// Crashes a node at a random time, and runs until the name node declares it dead. Also returns that delay in seconds.
fn until_dead(hdfs: Hdfs, seed: u64) -> Option<(Cluster, f64)> {
    let at = Random::stream(seed, STREAM).span(hdfs.seconds(WARM_UP_S), hdfs.seconds(WARM_UP_S + hdfs.recheck_s));
    let mut world = cluster_after(hdfs, seed, at, &Input::node(VICTIM, NodeFault::Crash));
    let delay = seconds_until(&mut world, &mut |records| noted(records, |_, note| matches!(note, Note::Dead(_))))?;
    Some((world, delay))
}

fn time_until_dead(_: &Params, _: usize, recheck_s: f64, seed: u64) -> Option<f64> {
    let single_node = Hdfs { recheck_s: recheck_s as u64, ..Hdfs::new(1, 1) };
    let (_, delay_s) = until_dead(single_node, seed)?;
    Some(delay_s)
}

#[rustfmt::skip]
static HEAL: [Param; 2] = [FINE, param!("blocks", 30..=600, default: 240,
    label: ("Blocks", "数据块数"),
    help: ("On the dead node.", "死亡节点上的数据块数。"))];
#[rustfmt::skip]
static RACKS: [Param; 3] = [
    FINE,
    param!("racks", 2..=10, default: 3,
        label: ("Racks", "机架数"),
        help: ("One of them fails.", "其中一个发生故障。")),
    param!("per_rack", 3..=20, default: 3,
        label: ("Data nodes per rack", "每个机架的数据节点数"),
        help: ("They fail together.", "它们同时故障。")),
];
#[rustfmt::skip]
static POWER: [Param; 2] = [FINE, param!("blocks", 100..=20_000, default: 10_000,
    label: ("Blocks", "数据块数"),
    help: ("On 100 nodes.", "分布在 100 个节点上。"))];

/// The seconds from a node's declared death until all its blocks are copied, with `live` nodes left.
fn time_to_heal(params: &Params, _: usize, live: f64, seed: u64) -> Option<f64> {
    let (nodes_with_victim, per_rack) = (live as u16 + 1, 3);
    let mut hdfs = Hdfs { recheck_s: 5, ..Hdfs::new(nodes_with_victim / per_rack, per_rack) };
    let (mut missing, mut random) = (params.count(&HEAL, "blocks"), Random::stream(seed, PLACEMENT_STREAM));
    // Places blocks from random nodes, and keeps those of which the victim holds any of the three replicas.
    while hdfs.initial.len() < missing.into() {
        hdfs.preload(hdfs.data_nodes().pick(&mut random)?, &mut random);
        hdfs.initial.pop_if(|holders| !holders.contains(&VICTIM));
    }
    seconds_until(&mut until_dead(hdfs, seed)?.0, &mut |records| {
        missing -= kit::notes(records).filter(|(_, note)| matches!(note, Note::Copied(..))).count() as u16;
        missing == 0
    })
}

/// The time to heal if all live nodes share the work evenly.
fn healing_s(params: &Params, live: f64) -> f64 {
    // Every three seconds, the name node orders two copies for each live node.
    const SECONDS_PER_COPY: f64 = 1.5;
    const WAITING_AND_COPYING_S: f64 = 4.0;
    SECONDS_PER_COPY * f64::from(params.count(&HEAL, "blocks")) / live + WAITING_AND_COPYING_S
}

/// Places blocks with three replicas each. Returns 1 if one of them lies only on failed nodes, and else 0.
fn loses_a_block(mut hdfs: Hdfs, series: usize, blocks: u16, failed: &[NodeId], random: &mut Random) -> f64 {
    if series == BASELINE {
        hdfs.variants = Variant::RackBlind.into();
    }
    let mut chosen = Vec::new();
    for _ in 0..blocks {
        chosen.clear();
        // The first replica on a surviving node saves the block, so the rest need not be placed.
        while let Some(id) = hdfs.next_target(&chosen, REPLICAS, &|_| true, random).filter(|id| failed.contains(id)) {
            chosen.push(id);
            if chosen.len() == usize::from(REPLICAS) {
                return 1.0;
            }
        }
    }
    0.0
}

fn racks(params: &Params) -> Hdfs {
    let chosen = params.of(&RACKS);
    Hdfs::new(chosen.count("racks"), chosen.count("per_rack"))
}

fn rack_loss(params: &Params, series: usize, blocks: f64, seed: u64) -> Option<f64> {
    let failed: Vec<NodeId> = (0..racks(params).per_rack).map(NodeId).collect();
    Some(loses_a_block(racks(params), series, blocks as u16, &failed, &mut Random::stream(seed, STREAM)))
}

fn power_cut(params: &Params, series: usize, count: f64, seed: u64) -> Option<f64> {
    let (mut failed, mut random) = (Vec::new(), Random::stream(seed, STREAM));
    while failed.len() < count as usize {
        kit::add_once(&mut failed, NodeId(random.below(POWER_NODES.into()) as u16));
    }
    Some(loses_a_block(
        Hdfs::new(POWER_RACKS, POWER_PER_RACK),
        series,
        params.count(&POWER, "blocks"),
        &failed,
        &mut random,
    ))
}

fn replicas_after_write(_: &Params, _: usize, nodes: f64, seed: u64) -> Option<f64> {
    let hdfs = Hdfs { safe_mode: false, ..Hdfs::new(3, nodes as u16 / 3) };
    let first_client = NodeId(hdfs.name_node().0 + 1);
    let put = ask(first_client, &Request::Put);
    let mut world = cluster_after(hdfs, seed, Micros::from_s(1), &put);
    seconds_until(&mut world, &mut |records| reply(records).is_some())?;
    let only_block = 0;
    Some(holders(&world, only_block).size().into())
}

/// The probability that three random nodes are all among the failed ones. It is smooth between whole numbers.
fn all_three_failed(failed: f64, nodes: u16) -> f64 {
    let triples = |count: f64| count * (count - 1.0) * (count - 2.0).max(0.0);
    triples(failed) / triples(nodes.into())
}

/// The probability of losing any block, if each is lost independently with the probability `each`.
fn any_block_lost(blocks: f64, each: f64) -> Option<f64> {
    Some(1.0 - libm::pow(1.0 - each, blocks))
}

const fn formula(label: Text, value: Formula) -> Theory {
    Theory { label, tint: Tint(5), about: Some(BASELINE), value }
}

fn measured(_: &Params) -> Vec<Series> {
    vec![Series { label: Text::new("Measured", "实测"), tint: Tint(5) }]
}

fn policies(_: &Params) -> Vec<Series> {
    vec![
        Series { label: Text::new("Any three nodes", "任意三个节点"), tint: Tint(5) },
        Series { label: Text::new("The rack rule", "机架规则"), tint: Tint(3) },
    ]
}

const LOSS: Text = Text::new("Chance of losing a block", "丢失数据块的概率");

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 5] = [
    Experiment {
        id: "hdfs-dead", title: Text::new("The time until a node is dead", "判定死亡所需的时间"),
        x: axis(Text::new("Check interval r", "检查间隔 r"), "s"), y: axis(Text::new("Time since the crash", "崩溃后的时间"), "s"),
        params: &sweep::PARAMS, series: measured, trial: time_until_dead, summary: Summary::Mean, trials: 300,
        points: |params| points(params, &[5.0, 30.0, 60.0, 150.0, 300.0], &[15.0, 100.0, 200.0, 250.0]),
        theory: &[
            // The limit is a silence of 2r + 30 s. On average, the silence begins 1.5 s before the crash, and the next
            // check comes r/2 after the limit.
            formula(Text::new("expected", "理论值"), |_, r| Some(2.5 * r + 28.5)),
            wrong(Text::new("“Dead right at the limit”", "“一到时限就判死亡”"), |_, r| Some(2.0 * r + 30.0)),
        ],
    },
    Experiment {
        id: "hdfs-heal", title: Text::new("The time to heal", "补齐副本所需的时间"),
        x: axis(Text::new("Live nodes L", "存活节点数 L"), ""), y: axis(Text::new("Time until the last copy", "完成全部复制的时间"), "s"),
        params: &HEAL, series: measured, trial: time_to_heal, summary: Summary::Mean, trials: 20,
        points: |params| points(params, &[8.0, 11.0, 17.0, 26.0, 35.0], &[14.0, 20.0, 23.0, 29.0, 47.0]),
        theory: &[
            formula(Text::new("evenly shared work", "负担均匀时"), |params, live| Some(healing_s(params, live))),
            // Expects the time of the smallest cluster, with eight live nodes, from every cluster.
            wrong(Text::new("“Size does not matter”", "“与集群大小无关”"), |params, _| Some(healing_s(params, 8.0))),
        ],
    },
    Experiment {
        id: "hdfs-rack-loss", title: Text::new("The loss of a rack", "损失一个机架"),
        x: axis(Text::new("Blocks B", "数据块数 B"), ""), y: axis(LOSS, ""),
        params: &RACKS, series: policies, trial: rack_loss, summary: Summary::Share, trials: 1_000,
        points: |params| points(params, &[8.0, 24.0, 50.0, 100.0, 200.0], &[16.0, 75.0, 150.0, 500.0, 1_000.0]),
        theory: &[
            formula(Text::new("expected for any three", "任意三节点的理论值"), |params, blocks| {
                let hdfs = racks(params);
                any_block_lost(blocks, all_three_failed(hdfs.per_rack.into(), hdfs.racks * hdfs.per_rack))
            }),
            wrong(Text::new("“Replicas fall independently”", "“各副本独立放置”"), |params, blocks| {
                any_block_lost(blocks, 1.0 / f64::from(racks(params).racks.pow(3)))
            }),
        ],
    },
    Experiment {
        id: "hdfs-power-cut", title: Text::new("A power cut", "集群断电"),
        x: axis(Text::new("Nodes lost f", "损失的节点数 f"), ""), y: axis(LOSS, ""),
        params: &POWER, series: policies, trial: power_cut, summary: Summary::Share, trials: 300,
        points: |params| points(params, &[3.0, 4.0, 5.0, 7.0, 10.0], &[2.0, 6.0, 8.0, 9.0]),
        theory: &[
            formula(Text::new("expected for any three", "任意三节点的理论值"),
                |params, lost| any_block_lost(params.count(&POWER, "blocks").into(), all_three_failed(lost, POWER_NODES))),
            wrong(Text::new("“The risk of one block”", "“单个数据块的风险”"), |_, lost| Some(all_three_failed(lost, POWER_NODES))),
        ],
    },
    Experiment {
        id: "hdfs-copies", title: Text::new("The number of replicas", "副本的数量"),
        x: axis(Text::new("Data nodes", "数据节点数"), ""), y: axis(Text::new("Replicas after a write", "写入后的副本数"), ""),
        params: &sweep::PARAMS, series: measured, trial: replicas_after_write, summary: Summary::Mean, trials: 10,
        points: |params| points(params, &[3.0, 6.0, 9.0, 18.0], &[12.0, 15.0, 24.0]),
        theory: &[
            formula(Text::new("always three", "始终是三个"), |_, _| Some(3.0)),
            wrong(Text::new("“More nodes, fewer replicas”", "“节点越多，副本越少”"), |_, nodes| Some(3.0 / nodes)),
        ],
    },
];
