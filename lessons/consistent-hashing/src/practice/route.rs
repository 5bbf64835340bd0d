//! `consistent-hashing/route`: a router finds the nodes of a key.

use super::{POSITIONS, PlacedKey, Point, scale};
use crate::Ch;
use crate::protocol::{Message, Op, node_label};
use engine::i18n::{Lang, Text, say};
use kit::{add_once, joined};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, View, WrongRule};
use serde::Serialize;

const POINTS_MAX: usize = 6;

#[derive(Serialize)]
pub struct Route {
    members: Vec<String>,
    ring: Vec<Point>,
    replicas: u16,
    key: PlacedKey,
}

impl Kind for Route {
    type P = Ch;
    const ID: &str = "route";
    const TITLE: &Text = &Text::new("Finding the nodes of a key", "查找键所在的节点");
    const FORM: Form = Form::Do;
    const SECTION: &str = "explain.lookup";
    const CASES: &[Case] = &[
        Case::new("owner", "The next point clockwise", "顺时针方向的下一个点"),
        Case::new("replicas", "Replicas on the following nodes", "副本放在随后的节点上"),
        Case::new("past-zero", "The walk passes zero", "查找越过零点"),
        Case::new("same-node", "The walk meets a node twice", "查找两次遇到同一节点"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "Walk clockwise from the key. The first point that you meet belongs to its owner. For further replicas, walk on and skip points of nodes that you already have. After the last point comes the first.",
            "从键的位置起顺时针走，遇到的第一个点属于它的归属节点。要找其余副本就继续走，并跳过已经选中的节点。最后一个点之后是第一个点。",
        )
    }

    fn given(view: &View<'_, Ch>) -> Option<Self> {
        let (_, &Message::Ask(_, Op::Put(asked, _))) = view.message()? else { return None };
        let (nodes, replicas) = (&view.disk.view.members.nodes, view.protocol.replicas);
        // A router that has just sent a message about this key would not have to work its owner out.
        let is_known = view
            .sent()
            .any(|(_, _, it)| matches!(it, Message::Read { key, .. } | Message::Write { key, .. } if *key == asked));
        if is_known || nodes.len() <= usize::from(replicas.max(2)) {
            return None;
        }
        let ring = Point::all(view.protocol, nodes, POINTS_MAX)?;
        let key = PlacedKey::new(asked, &ring)?;
        Some(Self { members: nodes.iter().copied().map(node_label).collect(), ring, replicas, key })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let (key, scale) = (&self.key.name, scale(lang));
        let situation = say!(lang, "A client wants to write {key}.", "客户端要写入 {key}。");
        let question = say!(
            lang,
            "{scale} Keys are looked up clockwise. You send the write to one node, which passes on any further copies. Which nodes end up storing {key}?",
            "{scale}按顺时针方向查找。你只把写入发给一个节点，如需更多副本，由它转发。最终哪些节点会存放 {key}？"
        );
        let points = self.ring.iter().map(|point| point.chip().captioned(point.position));
        Prompt::new(situation, question)
            .role(lang.pick("router", "路由器"))
            .state(Field::new("ring", lang.pick("points", "环上的点"), points))
            .state(Field::words("replicas", lang.pick("copies in all", "副本总数"), self.replicas))
            .event(Field::new("key", lang.pick("key", "键"), [self.key.chip()]))
            .event(Field::words("position", lang.pick("hashes to", "哈希位置"), self.key.position))
            .ring(
                self.ring.iter().map(|it| (it.position as u8, it.chip())),
                [(self.key.position as u8, self.key.chip())],
            )
            .listed(&self.members)
            .choose_all()
    }

    fn answer(&self, outcome: &Outcome<'_, Ch>) -> Option<Answer> {
        let (_, Message::Write { replicas, .. }) = outcome.sends.first()? else { return None };
        let members = outcome.disk.view.members.nodes.iter().copied();
        Some(Answer::all(members.filter(|id| replicas.contains(id)).map(node_label)))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let distance = |point: &&Point| {
            let apart = point.position.abs_diff(self.key.position);
            apart.min(POSITIONS - apart)
        };
        let (mut points, mut nearest) = (Vec::from_iter(&self.ring), Vec::new());
        points.sort_by_key(distance);
        points.into_iter().for_each(|point| add_once(&mut nearest, &point.node));
        nearest.truncate(self.replicas.into());
        vec![WrongRule::all(
            "the nearest nodes on either side",
            self.members.iter().filter(|it| nearest.contains(it)).cloned(),
        )]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let (start, replicas, walk) = (self.key.position, self.replicas, self.walk(answer));
        let points = || walk.iter().map(|index| &self.ring[*index]);
        let met = points().map(|it| say!(lang, "{} at {}", "{}（位置 {}）", it.node, it.position));
        let met = joined(met, lang.pick(", then ", "、"));
        let passes_zero = points().any(|it| it.position < start);
        let way = match passes_zero {
            true => say!(
                lang,
                "After 99 the ring goes on at 0, so clockwise from {start} you meet {met}.",
                "环在 99 之后回到 0，所以从 {start} 起顺时针走，会遇到 {met}。"
            ),
            false => say!(lang, "Clockwise from {start} you meet {met}.", "从 {start} 起顺时针走，会遇到 {met}。"),
        };
        let skips = walk.len() > usize::from(replicas);
        let (case, reason) = match replicas {
            1 => (
                "owner",
                say!(
                    lang,
                    "{way} That node is the owner, and stores the only copy.",
                    "{way}它就是归属节点，存放唯一的副本。"
                ),
            ),
            _ if skips => (
                "same-node",
                say!(
                    lang,
                    "{way} You skip a node's second point: the {replicas} copies must be on different nodes.",
                    "{way}同一节点的第二个点要跳过：{replicas} 个副本必须放在不同的节点上。"
                ),
            ),
            _ => (
                "replicas",
                say!(
                    lang,
                    "{way} These nodes store the {replicas} copies, counting the owner's.",
                    "{way}{replicas} 个副本就放在这些节点上，归属节点的那一份也计算在内。"
                ),
            ),
        };
        let reason = say!(
            lang,
            "{reason} The walk ends there, so further nodes get none. The point just behind the key comes last, however near it is.",
            "{reason}查找到此为止，更远的节点没有副本。键逆时针一侧的点离得再近，也排在最后。"
        );
        let case = if passes_zero && !skips { "past-zero" } else { case };
        let explanation = Explanation::new(case, reason).outline(&["position", "replicas"]);
        walk.iter().fold(explanation, |it, index| it.outline_value("ring", *index))
    }
}

impl Route {
    /// The indexes of the points from the key on, until all the chosen nodes have been met.
    fn walk(&self, chosen: &Answer) -> Vec<usize> {
        let first = self.ring.partition_point(|point| point.position < self.key.position);
        let (mut walk, mut met) = (Vec::new(), Vec::new());
        for index in (first..self.ring.len()).chain(0..first) {
            if met.len() < chosen.ids.len() {
                walk.push(index);
                add_once(&mut met, self.ring[index].id);
            }
        }
        walk
    }
}
