//! How should keys be placed? A run stores a few keys and shows the incident. The figure counts many keys, which are
//! placed by that run's own settings.

use crate::i18n::{Lang, Text, say, text};
use crate::protocols::consistent_hashing::{ConsistentHashing, Key, Members, View, node_label};
use crate::session::{Lesson, Params, Session};
use crate::sim::{Micros, NodeId, sort_few};
use crate::what_if::Trouble;
use crate::what_if::listing::HASHING;
use crate::what_if::units::both;
use crate::what_if::{Case, Clients, Count, Incident, Plan, Question, Ratio, RowName, Script, Shows, Theory, Values};
use kit::{Setting, given, join_with, param};
use lesson_consistent_hashing::{HashingLesson as This, shares};

/// The client begins to write every key.
const FILL_AT: Micros = Micros::from_ms(100);
/// The writes take under three seconds, so all keys are stored by then.
const INCIDENT_AT: Micros = Micros::from_ms(3_500);
/// A join is over by then, and so is a read that has to try every replica.
const END_AT: Micros = Micros::from_ms(4_100);

/// The most nodes that the lesson runs. Figures need only the placement, so they count all of the user's.
const RUN_NODES_MAX: i64 = 8;

#[rustfmt::skip]
pub(super) static QUESTION: Question = Question {
    listed: &HASHING,
    numbers: &[
        param!("nodes", 3..=24, default: 8,
            label: ("Nodes", "节点数"),
            help: ("The nodes that store keys, before one joins.", "新节点加入之前，存放键的节点数。")),
        param!("copies", 1..=3, default: 2,
            label: ("Copies of each key", "每个键的副本数"),
            help: ("Each copy is on another node.", "每个副本都在不同的节点上。")),
        param!("failed", 2..=7, default: 2,
            label: ("Nodes that fail", "故障节点数"),
            help: ("They fail at the same moment, and never return.", "它们同时故障，并且不再恢复。")),
    ],
    sentence: Text::new(
        "Each key is stored on {copies} of {nodes} nodes.",
        "共有 {nodes} 个节点，每个键存放在其中 {copies} 个上。",
    ),
    remark,
    corner: Text::new("Counted over 10,000 keys", "按 10,000 个键统计"),
    options: &[
        param!("scheme",
            among ["modulo" => ("Modulo", "取模"), "ring" => ("Ring", "哈希环"), "rendezvous" => ("Rendezvous", "会合哈希")],
            default: "ring",
            label: ("Placement", "放置方法"),
            help: ("Decides which nodes have a key.", "决定一个键存放在哪些节点上。")),
        param!("points", 1..=256, default: 16,
            label: ("Points per node", "每个节点的点数"),
            help: ("Also called virtual nodes. Only a ring has them.", "也叫虚拟节点。只有哈希环才有。")),
    ],
    rows: &["modulo", "ring,1", "ring,16", "ring,256", "rendezvous"],
    name,
    objection,
    may_read_old: |_| false,
    incidents: &[
        Incident {
            trouble: Trouble::Normal,
            title: Text::new("Fullest node, against the mean", "副本最多的节点是平均值的几倍"),
            shows: Shows::Multiple,
        },
        Incident {
            trouble: Trouble::Join,
            title: Text::new("A node joins: copies that move", "一个节点加入：迁移的副本"),
            shows: Shows::Percent,
        },
        Incident {
            trouble: Trouble::NodesFail,
            title: Text::new("{failed} nodes fail: chance that some key is lost", "{failed} 个节点故障：有键丢失的概率"),
            shows: Shows::Percent,
        },
    ],
    sweep: None,
    trials: 5,
    plan,
    count: Count::Keys(count),
    theory,
    is_ranked: false,
    assumptions: &[
        Text::new(
            "Lower is better in every column. The first two count every copy of each key.",
            "每一列都是越小越好。前两列统计每个键的所有副本。",
        ),
        Text::new(
            "Further copies go to the next nodes on the ring, to the next node numbers under modulo, and to the next \
             highest weights under rendezvous.",
            "其余副本在哈希环中放到环上随后的节点，取模时放到编号随后的节点，会合哈希中放到权重次高的节点。",
        ),
        Text::new(
            "Any choice of failing nodes is equally likely. On average, all schemes lose equally many keys: one that \
             loses keys less often loses more of them at once.",
            "哪几个节点故障，各种组合的可能性都相同。平均而言，各种方法丢失的键一样多：丢键的概率越小，每次丢得就越多。",
        ),
        Text::new(
            "Each run hashes the nodes’ names with another number, and so places the keys differently. Modulo hashes \
             no names, so its runs all give the same figures.",
            "每次运行把节点的名字和一个不同的数一起哈希，所以键的分布各不相同。取模不对名字做哈希，所以各次结果相同。",
        ),
    ],
};

fn name(row: &Values, lang: Lang) -> RowName {
    let (title, detail) = match (row.word("scheme").as_str(), row.get("points")) {
        ("modulo", _) => (say!(lang, "Modulo", "取模"), say!(lang, "hash mod number of nodes", "哈希值除以节点数取余")),
        ("ring", 1) => (say!(lang, "Ring", "哈希环"), say!(lang, "1 point per node", "每个节点 1 个点")),
        ("ring", points) => {
            (say!(lang, "Ring", "哈希环"), say!(lang, "{points} points per node", "每个节点 {points} 个点"))
        }
        _ => (say!(lang, "Rendezvous", "会合哈希"), say!(lang, "highest random weight", "随机权重最高者")),
    };
    RowName { phrase: say!(lang, "{}, {detail}", "{}，{detail}", title.to_lowercase()), title, detail }
}

fn remark(numbers: &Values, lang: Lang) -> Option<String> {
    let nodes = numbers.get("nodes");
    (nodes > RUN_NODES_MAX).then(|| {
        say!(
            lang,
            "The figures count all {nodes} nodes. A run that plays has only {RUN_NODES_MAX}.",
            "表中的数字统计了全部 {nodes} 个节点；播放的运行只有 {RUN_NODES_MAX} 个。"
        )
    })
}

fn objection(numbers: &Values, _: &Values) -> Option<Text> {
    if numbers.get("failed") >= numbers.get("nodes") {
        return Some(Text::new("Fewer nodes must fail than there are.", "故障节点数必须少于节点总数。"));
    }
    None
}

fn params(case: &Case) -> Params {
    // Ring 0 is the lesson's usual one, which a seed should not favour.
    let ring = (case.seed % u64::from(u16::MAX)) as i64 + 1;
    let mut settings: Vec<Setting> = vec![
        ("nodes", case.numbers.get("nodes").min(RUN_NODES_MAX)),
        ("replicas", case.numbers.get("copies")),
        ("ring", ring),
    ];
    match case.row.word("scheme").as_str() {
        "modulo" => settings.extend(given!["variant" = "modulo"]),
        "ring" => settings.push(("vnodes", case.row.get("points"))),
        _ => settings.extend(given!["scheme" = "rendezvous"]),
    }
    Params::defaults(This::PARAMS).with_each(This::PARAMS, &settings).expect("the ranges are the lesson's")
}

fn plan(case: &Case) -> Plan {
    let params = params(case);
    let system = This::protocol(&params);
    let keys = system.keys;
    let mut script = Script::default();
    script.add(FILL_AT, "request C1 fill");
    let caption = match case.incident {
        Trouble::Join => {
            let spare = node_label(NodeId(system.members));
            script.add(INCIDENT_AT, format!("request R1 join {spare}"));
            text!(
                "This run stores {keys} keys, and {spare} joins. The figure counts 10,000 keys that are placed in the \
                 same way, with all their copies. Percentages on the stage count only first copies, so they can differ.",
                "这次运行存放了 {keys} 个键，随后 {spare} 加入。表中的数字统计的是按同样方式放置的 10,000 个键及其所有副本。画面上的百分比只统计第一个副本，所以可能不同。"
            )
        }
        Trouble::NodesFail => add_failure(&mut script, &system, &case.numbers),
        _ => text!(
            "This run stores {keys} keys, and nothing fails. The figure counts 10,000 keys that are placed in the \
             same way, with all their copies.",
            "这次运行存放 {keys} 个键，没有故障。表中的数字统计的是按同样方式放置的 10,000 个键及其所有副本。"
        ),
    };
    let values = This::PARAMS.iter().map(|spec| (spec, params.get(This::PARAMS, spec.key)));
    let changed = values.filter(|(spec, value)| *value != spec.default);
    let from = if case.incident == Trouble::Normal { FILL_AT } else { INCIDENT_AT };
    Plan {
        lesson: "consistent-hashing",
        settings: join_with(changed.map(|(spec, value)| format!("{}={}", spec.key, spec.word(value))), " "),
        script,
        clients: Clients::None,
        from,
        until: END_AT,
        patience: Micros::ZERO,
        watch_from: from - Micros::from_ms(20),
        caption: both(|lang| {
            Vec::from_iter([caption.get(lang).to_owned()].into_iter().chain(remark(&case.numbers, lang)))
                .join(lang.pick(" ", ""))
        }),
        sites: Vec::new(),
    }
}

/// Crashes as many holders of the first key as can fail, and has that key read. Returns the caption.
fn add_failure(script: &mut Script, system: &ConsistentHashing, numbers: &Values) -> Text {
    let failed = numbers.number("failed") as usize;
    let (key, members) = (Key(0), Vec::from_iter((0..system.members).map(NodeId)));
    let mut victims = View::new(system, Members { epoch: 1, nodes: members.clone() }).replicas(key).to_vec();
    let is_fatal = failed >= victims.len();
    for member in members {
        kit::add_once(&mut victims, member);
    }
    victims.truncate(failed);
    sort_few(&mut victims);
    let names = Vec::from_iter(victims.into_iter().map(node_label));
    for name in &names {
        script.add(INCIDENT_AT, format!("crash {name}"));
    }
    script.add(INCIDENT_AT, format!("request C1 get {key}"));
    let (last, others) = names.split_last().expect("at least two nodes fail");
    let (nodes, en, zh) = (numbers.get("nodes"), format!("{} and {last}", others.join(", ")), names.join("、"));
    let start = text!(
        "The figure tries every choice of {failed} of the {nodes} nodes, with 10,000 keys.",
        "表中的数字用 10,000 个键，检查了从 {nodes} 个节点中选 {failed} 个的每一种组合。"
    );
    let rest = if is_fatal {
        Text::made(
            format!("This run shows a choice that loses a key: {en} fail, and no other node has {key}."),
            format!("这次运行展示的是会丢键的一种：{zh} 发生故障，而其他节点都没有 {key}。"),
        )
    } else {
        Text::made(
            format!("This run shows one choice: {en} fail, but another node also has {key}."),
            format!("这次运行展示其中一种：{zh} 发生故障，但还有一个节点存有 {key}。"),
        )
    };
    Text::made(format!("{} {}", start.en, rest.en), format!("{}{}", start.zh, rest.zh))
}

fn count(case: &Case, run: &Session) -> Ratio {
    let system = ConsistentHashing { members: case.numbers.number("nodes") as u16, ..This::protocol(run.params()) };
    let whole = shares::KEYS * case.numbers.number("copies");
    match case.incident {
        Trouble::Join => Ratio { part: shares::moved_by_join(&system), whole },
        Trouble::NodesFail => {
            let choices = shares::choices(&system, case.numbers.number("failed") as u32);
            Ratio { part: choices.fatal, whole: choices.all }
        }
        _ => Ratio { part: shares::most_held(&system) * u64::from(system.members), whole },
    }
}

fn theory(case: &Case) -> Option<Theory> {
    let [nodes, copies, failed] = ["nodes", "copies", "failed"].map(|key| case.numbers.get(key));
    let (count, scheme) = (nodes as f64, case.row.word("scheme"));
    let has_one_point = scheme == "ring" && case.row.get("points") == 1;
    let theory = |value, en, zh| Some(Theory { value, reason: Text::new(en, zh) });
    match (case.incident, scheme.as_str()) {
        (Trouble::Normal, _) if copies == nodes => theory(1.0, "Every node has every key.", "每个节点都存有所有的键。"),
        (Trouble::Normal, _) if has_one_point && copies == 1 => theory(
            (1..=nodes).map(|k| 1.0 / k as f64).sum(),
            "Over many rings of n nodes, the longest arc averages 1 + 1/2 + … + 1/n times the mean.",
            "对许多个有 n 个节点的环取平均，最长的弧是平均弧长的 1 + 1/2 + … + 1/n 倍。",
        ),
        (Trouble::Normal, "modulo" | "rendezvous") => theory(
            1.0,
            "Every node is equally likely to have a key. With only 10,000 keys, chance adds a few percent.",
            "每个节点得到一个键的概率都相同。只有 10,000 个键时，随机波动会使结果高出百分之几。",
        ),
        (Trouble::Join, "modulo") => theory(
            1.0 - copies as f64 / (count + 1.0),
            "A key’s remainders for n nodes and for n + 1 are independent. So of c copies, a share c / (n + 1) lands on a node that had one.",
            "节点数为 n 和 n + 1 时，一个键的两个余数互不相关。所以 c 个副本中，只有 c / (n + 1) 的比例落在原本就有副本的节点上。",
        ),
        (Trouble::Join, _) => theory(
            1.0 / (count + 1.0),
            "Only the new node’s copies move. On average, it gets the same share as each other node.",
            "只有归新节点的副本需要迁移。平均而言，它的份额与其他节点相同。",
        ),
        (Trouble::NodesFail, _) if failed < copies => {
            theory(0.0, "Each key has more copies than nodes fail.", "每个键的副本数都多于故障节点数。")
        }
        (Trouble::NodesFail, "rendezvous") => theory(
            1.0,
            "With so many keys, nearly any choice of nodes holds all copies of some key.",
            "键这么多时，几乎任意一组节点都存有某个键的全部副本。",
        ),
        (Trouble::NodesFail, _) if failed == copies && (has_one_point || scheme == "modulo") => theory(
            // The divisor is the binomial coefficient.
            count / (0..failed).map(|k| (nodes - k) as f64 / (k + 1) as f64).product::<f64>(),
            "A key’s copies are on neighbouring nodes. So of all choices, only n lose a key, for n nodes.",
            "一个键的副本都在相邻的节点上。所以有 n 个节点时，所有组合中只有 n 种会丢键。",
        ),
        _ => None,
    }
}
