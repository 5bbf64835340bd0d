//! The faults of a run, in words.

use super::words::tidy_sentence;
use crate::protocol::{BALANCER, Part};
use crate::scorecard::Trial;
use crate::state::{self, ShopWorld};
use engine::i18n::{Lang, Text, say};
use engine::sim::{DiskFault, Input, LinkChange, LinkTo, MessageFault, Micros, NodeFault, NodeId, What};

const PPM_PER_PERCENT: u32 = 10_000;

/// One fault of a run, with the sentence that describes it.
pub struct Fault {
    pub at: Micros,
    /// When it is repaired, if ever.
    pub until: Option<Micros>,
    /// The parts that it strikes.
    pub parts: Vec<Part>,
    pub words: Text,
}

/// What a sentence calls a node.
type Title<'a> = &'a dyn Fn(NodeId) -> String;

/// Whether [`words`] can describe an input. A schedule is left out, since each fault that it causes is an input too.
pub fn has_sentence(input: &Input) -> bool {
    matches!(input, Input::Node(_, NodeFault::Restart)) || input.is_fault() && !matches!(input, Input::Every(_))
}

/// Describes a fault or a restart. `node` is the affected node, for a fault of a single node.
pub fn words(world: &ShopWorld, input: &Input, node: NodeId, title: Title, lang: Lang) -> String {
    match input {
        // Both the charge and its receipt are late.
        Input::Node(_, NodeFault::Slow(late)) if node == crate::protocol::PROVIDER => {
            let total = kit::session::short(*late + *late);
            say!(
                lang,
                "{} begins to take over {total} for each payment.",
                "{}处理每次支付的时间开始超过 {total}。",
                title(node)
            )
        }
        Input::Node(_, fault) => describe_node_fault(*fault, &title(node), lang),
        Input::Partition(groups) => describe_partition(world, groups, title, lang),
        Input::Cut(from, to) => {
            say!(lang, "messages no longer get from {} to {}.", "{}发给{}的消息不再能送达。", title(*from), title(*to))
        }
        Input::Link(_, LinkChange::Loss(ppm)) => {
            say!(
                lang,
                "the network begins to lose {} % of messages.",
                "网络开始丢失 {}% 的消息。",
                ppm / PPM_PER_PERCENT
            )
        }
        Input::Link(_, LinkChange::Latency(_)) => say!(lang, "the delay of messages changes.", "消息的延迟变了。"),
        Input::Link(..) => {
            say!(lang, "the network begins to copy or reorder messages.", "网络开始复制消息或打乱其顺序。")
        }
        Input::Message(_, MessageFault::Drop) => say!(lang, "one message is lost.", "一条消息丢失。"),
        Input::FireTimer(id, _) => say!(lang, "a timer of {} fires early.", "{}的一个定时器提前触发。", title(*id)),
        _ => say!(lang, "one message does not arrive as usual.", "一条消息没有照常送达。"),
    }
}

fn describe_node_fault(fault: NodeFault, who: &str, lang: Lang) -> String {
    match fault {
        NodeFault::Crash => say!(lang, "{who} crashes.", "{who}宕机。"),
        NodeFault::Restart => say!(lang, "{who} is back, and no fault is left.", "{who}恢复，故障已经全部结束。"),
        NodeFault::Pause => say!(lang, "{who} freezes.", "{who}停顿。"),
        NodeFault::Disk(DiskFault::Lies) => say!(
            lang,
            "the disk of {who} begins to keep writes only until a crash.",
            "{who}的磁盘出了问题：此后的写入一遇宕机就会丢失。"
        ),
        NodeFault::Slow(late) => {
            let late = kit::session::short(late);
            say!(lang, "{who} begins to do everything {late} late.", "{who}开始每件事都晚 {late} 才做。")
        }
        NodeFault::Drift(_) | NodeFault::Skew(_) => say!(lang, "the clock of {who} goes wrong.", "{who}的时钟不准了。"),
        _ => say!(lang, "{who} has a fault.", "{who}出了故障。"),
    }
}

fn smallest_group(groups: &[Vec<NodeId>]) -> &[NodeId] {
    groups.iter().filter(|group| !group.is_empty()).min_by_key(|group| group.len()).map_or(&[], |group| group)
}

fn describe_partition(world: &ShopWorld, groups: &[Vec<NodeId>], title: Title, lang: Lang) -> String {
    let list = |group: &[NodeId]| Vec::from_iter(group.iter().map(|id| title(*id))).join(lang.pick(", ", "、"));
    let splits_all_in_two = groups.len() == 2 && groups.concat().len() >= world.ids().count();
    if !splits_all_in_two {
        let sides = Vec::from_iter(groups.iter().filter(|group| !group.is_empty()).map(|group| list(group)));
        let sides = sides.join(lang.pick(". On another: ", "。另一侧："));
        return say!(lang, "the network splits. On one side: {sides}.", "网络分区。一侧：{sides}。");
    }
    // The outage of an availability zone is a partition whose first group is exactly that zone.
    match (0..).zip(['A', 'B']).find(|(zone, _)| state::zone(world, *zone) == groups[0]) {
        Some((_, zone)) => {
            say!(lang, "zone {zone} goes offline, with all that is in it.", "可用区 {zone} 连同里面的部件一起掉线。")
        }
        None => say!(
            lang,
            "a partition cuts these off from the rest: {}.",
            "网络分区把这些部件与其余部件隔开：{}。",
            list(smallest_group(groups))
        ),
    }
}

fn affected_nodes(input: &Input, node: Option<NodeId>) -> Vec<NodeId> {
    match input {
        Input::Partition(groups) => smallest_group(groups).to_vec(),
        Input::Cut(from, to) | Input::Link(LinkTo::OneWay(from, to), _) => vec![*from, *to],
        _ => Vec::from_iter(node),
    }
}

fn repairs(input: &Input, fault: &Input) -> bool {
    fault.undo().as_ref() == Some(input) || *input == Input::HealAll && matches!(fault, Input::Cut(..))
}

impl Trial {
    /// Its faults in order, with the caller's names for the parts.
    pub fn faults(&self, title: &dyn Fn(Part, Lang) -> String) -> Vec<Fault> {
        let mut inputs = Vec::new();
        let world = self.play(&mut |_, records| {
            // The first record of a step is what caused it.
            let cause = &records[0];
            if let What::Input { input, node } = &cause.what {
                inputs.push((cause.at, (**input).clone(), *node));
            }
            // Play on to the end.
            true
        });
        let part = |id| world.protocol().design.part(id);
        let fault = |(index, (at, input, node)): (usize, &(Micros, Input, Option<NodeId>))| {
            // `words` ignores the node unless the fault has one, so any default will do.
            let sentence = |lang| words(&world, input, node.unwrap_or(BALANCER), &|id| title(part(id), lang), lang);
            (input.is_fault() && has_sentence(input)).then(|| Fault {
                at: *at,
                until: inputs[index..].iter().find(|(_, later, _)| repairs(later, input)).map(|(at, ..)| *at),
                parts: affected_nodes(input, *node).into_iter().map(part).collect(),
                words: kit::bilingual(|lang| tidy_sentence(&sentence(lang))),
            })
        };
        inputs.iter().enumerate().filter_map(fault).collect()
    }
}
