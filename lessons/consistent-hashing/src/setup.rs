//! A run's parameters and its initial world.

use super::HashingLesson as This;
use super::{Ch, HashingLesson, idea, plates, rows};
use crate::protocol::Variant;
use crate::protocol::placement::{Scheme, Settings};
use engine::i18n::Text;
use engine::sim::{Latency, LinkSettings, Micros, WorldConfig};
use kit::session::{About, Lesson, Param, Params, Role, Rows, Stage};
use kit::{Setting, broken, built, given, param};

/// The lesson's entry on the map.
pub static ABOUT: About = About {
    id: "consistent-hashing",
    stage: Stage::Prevent,
    title: Text::new("Consistent hashing", "一致性哈希"),
    minutes: 35,
    after: &[],
};

broken! {
    Variant::None => { label: ("Correct system", "正确的系统") }
    Variant::Modulo => {
        id: "modulo",
        label: ("Hash modulo N", "哈希取模"),
        breaks: "affected-arcs",
        found_within_runs: 100,
        example_settings: ["nodes" = 4, "clients" = 1],
        example_seed: 2,
    }
    Variant::OnePoint => {
        id: "one-point",
        label: ("One point per node", "每个节点只有一个点"),
        when: is_whole_system,
        breaks: "balance",
        found_within_runs: 100,
        example_settings: ["nodes" = 4, "clients" = 1],
        example_seed: 4,
    }
    Variant::SameMachine => {
        id: "same-machine",
        label: ("Replicas on one machine", "副本落在同一台机器"),
        when: is_whole_system,
        breaks: "readable",
        found_within_runs: 1_000,
        example_settings: ["nodes" = 3, "clients" = 1],
        example_seed: 17,
    }
    Variant::StaleRouter => {
        id: "stale-router",
        label: ("A router with a stale ring", "路由器使用过时的环"),
        when: is_whole_system,
        breaks: "readable",
        found_within_runs: 100,
        example_settings: ["nodes" = 3, "clients" = 1],
        example_seed: 240,
    }
    Variant::LastNode => {
        id: "last-node",
        label: ("Always the last node", "总是最后一个节点"),
        when: is_whole_system,
        breaks: "balance",
        found_within_runs: 100,
        example_settings: ["nodes" = 4, "clients" = 1],
        example_seed: 4,
    }
}

// The exercise of the tab *Build*, in which the learner picks the lines of a rule. An `Idle` line changes nothing.
built! {
    rule "owner" {
        line "remainder" => { role: Wrong, if_included: Variant::Modulo }
        line "points" => { role: Needed, if_left_out: Variant::OnePoint }
        line "sorted" => { role: Idle, if_included: Variant::NodesSorted }
        line "next" => { role: Needed, if_left_out: Variant::LastNode }
        line "machines" => { role: Needed, if_left_out: Variant::SameMachine }
    }
}

/// The lesson's parameters.
#[rustfmt::skip]
pub static PARAMS: [Param; 13] = [
    param!("nodes", 3..=8, default: 5, when: is_whole_system,
        label: ("Storage nodes", "存储节点数"),
        help: ("Members of the ring at the start; two more stand by.", "一开始在环中的节点数，另有两个备用节点。")),
    param!("variant", variants VARIANTS,
        help: (
            "Gets one thing wrong, so that you can see why the correct design matters.",
            "故意做错一件事，看看正确的做法有何用处。",
        )),
    param!("scheme",
        among from 1 [
            "ring" => ("Ring", "哈希环"),
            "bounded" => ("Ring with bounded loads", "有界负载的环"),
            "rendezvous" => ("Rendezvous", "会合哈希"),
            "jump" => ("Jump", "跳跃哈希"),
            "maglev" => ("Maglev", "Maglev 哈希"),
            "idea" => ("Ring, basic idea only", "哈希环（基本思路）"),
            "range" => ("Key ranges", "范围分片"),
        ],
        default: "ring",
        label: ("Placement", "放置方法"),
        help: ("Decides which node has a key.", "决定一个键归哪个节点。")),
    param!("vnodes", 1..=256, default: 64, when: is_whole_system,
        label: ("Points per node", "每个节点的点数"),
        help: (
            "Also called virtual nodes. With V points, shares differ by about 1/√V. But the more points, the more likely it is that any few crashes hit every replica of some keys.",
            "也叫虚拟节点。取 V 个点时，各节点份额的相对偏差约为 1/√V。但点越多，几个节点同时崩溃时，就越可能有键失去全部副本。",
        )),
    param!("replicas", 1..=3, default: 3, when: is_whole_system,
        label: ("Replicas (R)", "副本数（R）"),
        help: ("Each key is stored on this many different nodes.", "每个键存放在这么多个不同的节点上。")),
    param!("load_percent", 100..=300 "%", default: 125, when: is_whole_system,
        label: ("Load factor", "负载系数"),
        help: (
            "With bounded loads, no node owns more than this percentage of the mean, rounded up.",
            "有界负载时，任何节点拥有的键数都不超过平均值的这一百分比（向上取整）。",
        )),
    param!("clients", 1..=2, default: 1, when: is_whole_system,
        label: ("Clients", "客户端数"),
        help: ("Each sends one request at a time.", "每个客户端一次只发一个请求。")),
    param!(latency 1..=30, default: 12),
    param!("ask_every_ms", 0..=60_000 "ms", default: 0,
        label: ("Each client asks every", "客户端自动请求间隔"),
        help: ("Zero: clients send requests only when you tell them to.", "0 表示只在你要求时才发请求。")),
    param!("rule", built of RULES),
    param!(edition, newest: 5,
        help: (
            "In edition 1, a ring of only R nodes never refills a node that lost its disk. In editions 1 to 4, a repeated write can undo a later one. In editions 1 to 3, a new disk can miss a write, and a crash and a lost disk together can block writes.",
            "在第 1 版中，只有 R 个节点的环不会为丢失磁盘的节点补回数据。在第 1 至 4 版中，重发的写入可能覆盖更晚的写入。在第 1 至 3 版中，新磁盘可能漏掉写入，崩溃与磁盘丢失同时发生还可能阻塞写入。",
        )),
    param!("story",
        among [
            "usual" => ("Nodes join", "节点加入"),
            "virtual-nodes" => ("Virtual nodes", "虚拟节点"),
            "ranges" => ("Key ranges", "键的范围"),
        ],
        default: "usual", when: is_whole_system,
        label: ("Story", "故事"),
        help: ("Chooses the cards and the questions. The system is the same.", "只决定卡片和问题，系统不变。")),
    param!("ring", 0..=65_535, default: 0, when: is_whole_system,
        label: ("Ring number", "环的编号"),
        help: (
            "It is hashed with the nodes' names, so each number gives other points.",
            "与节点的名字一起哈希，所以编号不同，点的位置就不同。",
        )),
];

/// The setting that selects the first part. It is a separate value, so that links that predate this part keep their
/// meaning.
const IDEA: &[Setting] = given!["scheme" = "idea"];

/// The setting that places keys by range. It has no [`Scheme`] of its own, and is shown beside the ring.
const RANGE: &[Setting] = given!["scheme" = "range"];

fn has(params: &Params, settings: &[Setting]) -> bool {
    settings.iter().all(|(key, value)| params.get(&PARAMS, key) == *value)
}

/// Whether the story is `ranges`. The other stories speak of a ring, so key ranges choose it too.
pub fn is_ranges_story(params: &Params) -> bool {
    has(params, RANGE) || has(params, given!["story" = "ranges"])
}

/// Whether the story is `virtual-nodes`.
pub fn is_virtual_nodes_story(params: &Params) -> bool {
    has(params, given!["story" = "virtual-nodes"]) && !is_ranges_story(params)
}

/// Whether the run goes beyond the first part, whose nodes and keys are fixed.
fn is_whole_system(params: &Params) -> bool {
    !has(params, IDEA)
}

impl Lesson for HashingLesson {
    type P = Ch;
    const ABOUT: &'static About = &ABOUT;
    const SUMMARY: Text = Text::new(
        "Place keys on a ring so that a server that joins or leaves moves only its share, and compare five other methods on the same keys.",
        "把键放到环上，服务器加入或离开时只搬动自己的那一份，并在相同的键上与另外五种方法比较。",
    );
    const QUESTION: Text = Text::new("One more server: how many keys must move?", "增加一台服务器，要迁移多少个键？");
    kit::listed_stories!();
    const PARAMS: &'static [Param] = &PARAMS;
    const ROLES: &'static [Role] =
        &[Role { role: 0, name: "keeper", label: Text::new("the keeper of the ring", "环的管理者") }];
    // A message takes about half a second to watch.
    const SPEED_MILLI: u32 = 30;
    // A key has found its owner, and is on its way there.
    const SNAPSHOT_AT: (Micros, Micros) = (Micros::from_ms(210), Micros::from_ms(233));
    const NOTE_FIELDS: &'static [(&'static str, &'static str)] = &[
        ("Proposes Commits", "members"),
        ("Fetches", "count"),
        ("Fetched RefusedStale", "epoch"),
        ("TookOver", "node keys"),
        ("Dropped", "keys"),
        ("Served", "key epoch version"),
        ("FailsOver", "key node"),
        ("RouterGaveUp", "key"),
        ("ClientRetried", "sequence to"),
        ("ClientGaveUp", "sequence"),
    ];
    const ROWS: Option<Rows<Ch>> = Some(Rows::new(rows::message, rows::note, plates::node));

    fn protocol(params: &Params) -> Ch {
        let chosen = params.of(&PARAMS);
        let variants = kit::variants(params, &PARAMS, VARIANT_BY_CHOICE);
        let edition = params.edition(&PARAMS);
        let base = Ch { client_period: chosen.ms("ask_every_ms"), variants, edition, ..Ch::new(chosen.count("nodes")) };
        if has(params, IDEA) {
            return idea::system(base);
        }
        let settings = Settings {
            vnodes: chosen.count("vnodes").into(),
            load_percent: chosen.count("load_percent").into(),
            ..base.settings
        };
        Ch {
            clients: chosen.count("clients"),
            replicas: chosen.count("replicas"),
            scheme: if has(params, RANGE) { Scheme::KeyRange } else { chosen.place("scheme", &Scheme::BY_HASH) },
            settings,
            salt: chosen.count("ring"),
            ..base
        }
    }
    fn always_had_right_timers(params: &Params) -> bool {
        !params.edition(&PARAMS).is_before(3)
    }
    fn config(params: &Params, seed: u64) -> WorldConfig {
        let Micros(mean) = params.ms(&PARAMS, "latency_ms");
        let latency = Latency::Uniform(Micros(mean / 2), Micros(mean + mean / 2));
        WorldConfig { seed, link: LinkSettings::with_latency(latency) }
    }
    /// The time until a crash is noticed and the ring has changed.
    fn pace(params: &Params) -> Micros {
        let config = Self::protocol(params);
        Micros(config.heartbeat.0 * u64::from(config.silent_max + 1))
    }
}
