//! Two experiments: how many keys a join moves under each placement scheme, and how virtual nodes even out the shares.

use crate::protocol::placement::{Placement, Ring, Scheme, Settings, key_hash};
use engine::i18n::Text;
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};

static JOIN_PARAMS: [Param; 2] = [
    kit::param!("keys", 100..=100_000, default: 2_000,
        label: ("Keys", "键数"),
        help: ("The more keys, the less each trial depends on chance.", "键越多，每次试验的偶然性越小。")),
    kit::param!("vnodes", 1..=1_000, default: 100,
        label: ("Points per node", "每个节点的点数"),
        help: ("For the ring and for the ring with bounded loads.", "用于哈希环与有界负载的环。")),
];

static SHARE_PARAMS: [Param; 1] = [kit::param!("nodes", 2..=200, default: 50,
    label: ("Nodes", "节点数"),
    help: ("The deviation hardly depends on this number.", "偏差几乎与它无关。"))];

// The series of `hashing-join` are in the order of `Scheme::BY_HASH`.
const MODULO: usize = 0;
const RING: usize = 1;
/// The only series of `hashing-shares`.
const RING_SHARES: usize = 0;

/// The experiments.
pub static EXPERIMENTS: [Experiment; 2] = [
    Experiment {
        id: "hashing-join",
        title: Text::new("Keys moved by a join", "一次加入移动多少键"),
        x: Axis { label: Text::new("Nodes before the join (N)", "加入前的节点数 N"), unit: "", log: true },
        y: Axis { label: Text::new("Share of keys that move", "被移动的键所占比例"), unit: "", log: false },
        params: &JOIN_PARAMS,
        points: |_| vec![1.0, 2.0, 4.0, 8.0, 16.0, 32.0, 64.0],
        series: |_| Scheme::BY_HASH.map(series).into(),
        trial: join_trial,
        summary: Summary::Mean,
        theory: &[
            Theory {
                label: Text::new("the new node's share", "新节点应得的份额"),
                tint: Tint(2),
                about: Some(RING),
                value: |_, n| Some(1.0 / (n + 1.0)),
            },
            Theory {
                label: Text::new("all but one share", "只有一份不动"),
                tint: Tint(1),
                about: Some(MODULO),
                value: |_, n| Some(n / (n + 1.0)),
            },
        ],
        trials: 40,
    },
    Experiment {
        id: "hashing-shares",
        title: Text::new("How uneven shares are", "份额有多不均匀"),
        x: Axis { label: Text::new("Points per node (V)", "每个节点的点数 V"), unit: "", log: true },
        y: Axis { label: Text::new("Relative deviation of shares", "份额的相对标准差"), unit: "", log: true },
        params: &SHARE_PARAMS,
        points: |_| vec![1.0, 2.0, 4.0, 8.0, 16.0, 32.0, 64.0, 128.0, 256.0],
        series: |_| vec![Series { label: Text::new("ring", "哈希环"), tint: Tint(2) }],
        trial: |params, _, vnodes, seed| Some(share_trial(params, vnodes as u32, seed)),
        summary: Summary::RootMeanSquare,
        theory: &[Theory {
            label: Text::new("arcs of random length", "弧长随机"),
            tint: Tint(2),
            about: Some(RING_SHARES),
            value: |params, v| {
                let n = params.get(&SHARE_PARAMS, "nodes") as f64;
                Some(libm::sqrt((n - 1.0) / (n * v + 1.0)))
            },
        }],
        trials: 60,
    },
];

fn series(scheme: Scheme) -> Series {
    let (label, tint) = match scheme {
        Scheme::Modulo => (Text::new("modulo", "取模"), 1),
        Scheme::Ring => (Text::new("ring", "哈希环"), 2),
        Scheme::Bounded => (Text::new("bounded loads", "有界负载"), 3),
        Scheme::Rendezvous => (Text::new("rendezvous", "会合哈希"), 4),
        Scheme::Jump => (Text::new("jump", "跳跃哈希"), 5),
        Scheme::Maglev => (Text::new("Maglev", "Maglev"), 7),
        Scheme::KeyRange => (Text::new("key ranges", "键范围"), 6),
    };
    Series { label, tint: Tint(tint) }
}

/// Names that no other trial has.
fn names(count: usize, seed: u64) -> Vec<String> {
    (0..count).map(|node| format!("{seed}-{node}")).collect()
}

/// Places the same keys on N nodes and on N + 1: the share that got another node.
fn join_trial(params: &Params, series: usize, nodes: f64, seed: u64) -> Option<f64> {
    let chosen = params.of(&JOIN_PARAMS);
    let scheme = *Scheme::BY_HASH.get(series)?;
    let keys = chosen.get("keys");
    let settings = Settings {
        vnodes: u32::try_from(chosen.get("vnodes")).unwrap_or(1),
        // A hundred entries a node, as the paper of Maglev advises, for up to 65 nodes.
        table: 6_551,
        ..Settings::default()
    };
    let names = names(nodes as usize + 1, seed);
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let hashes: Vec<u64> = (0..keys).map(|key| key_hash(&format!("{seed}/{key}"))).collect();
    let owners = |names: &[&str]| {
        let placement = Placement::new(scheme, names, settings).ok()?;
        Some(placement.assign(&hashes))
    };
    let (before, after) = (owners(&names[..names.len() - 1])?, owners(&names)?);
    let moved = before.iter().zip(&after).filter(|(old, new)| old != new).count();
    Some(moved as f64 / keys as f64)
}

/// The standard deviation of the shares that nodes own of one ring, in parts of the mean.
fn share_trial(params: &Params, vnodes: u32, seed: u64) -> f64 {
    let nodes = usize::try_from(params.get(&SHARE_PARAMS, "nodes")).unwrap_or(2);
    let names = names(nodes, seed);
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let shares = Ring::new(&names, vnodes).shares_ppm();
    let mean = 1e6 / nodes as f64;
    let squares = shares.iter().map(|ppm| {
        let off = f64::from(*ppm) / mean - 1.0;
        off * off
    });
    libm::sqrt(squares.sum::<f64>() / nodes as f64)
}
