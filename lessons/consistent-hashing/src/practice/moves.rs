//! `consistent-hashing/moves`: which keys move when a node joins or leaves.
//!
//! The learner sees the ring's points and five keys, all at positions from 0 to 99. A point's *stretch* is the arc from
//! the previous point up to it. Exactly the keys in the stretches of the joining or leaving node move. `given` picks a
//! suitable request of a recorded run, and `answer` compares the real rings before and after.

use super::{PlacedKey, Point, scale};
use crate::Ch;
use crate::protocol::{Request, node_label};
use engine::i18n::{Lang, Text, say};
use kit::{add_once, joined};
use practice::{Answer, Case, Explanation, Field, Form, Kind, Outcome, Prompt, Value, View, WrongRule};
use serde::Serialize;

const POINTS_MAX: usize = 8;
/// How many keys a question offers, and the most of them that move.
const KEYS: usize = 5;
const MOVED_MAX: usize = 2;

#[derive(Serialize)]
pub struct Moves {
    node: String,
    joins: bool,
    /// Includes the points of `node`.
    ring: Vec<Point>,
    keys: Vec<PlacedKey>,
}

impl Kind for Moves {
    type P = Ch;
    const ID: &str = "moves";
    const TITLE: &Text = &Text::new("Which keys move", "哪些键要迁移");
    const FORM: Form = Form::WorkOut;
    /// One request yields this many questions, each about other keys.
    const VARIATIONS: u8 = 4;
    const CASES: &[Case] = &[
        Case::new("join", "A node joins", "节点加入"),
        Case::new("leave", "A node leaves", "节点离开"),
        Case::new("past-zero", "The node's stretch passes zero", "节点的弧越过零点"),
        Case::new("virtual-nodes", "A node with several points", "节点有多个点"),
    ];

    fn rule(lang: Lang) -> &'static str {
        lang.pick(
            "A key belongs to the next point clockwise, so each point owns the stretch that leads up to it. When a node joins or leaves, only the keys in the stretches of its own points move.",
            "键归顺时针方向的下一个点，所以每个点拥有从前一个点到它自己的弧。节点加入或离开时，只有它自己各个点的弧上的键需要迁移。",
        )
    }

    fn given(view: &View<'_, Ch>) -> Option<Self> {
        let (id, joins) = match view.request()? {
            Request::Join(id) => (id, true),
            Request::Leave(id) => (id, false),
            _ => return None,
        };
        let mut nodes = view.disk.view.members.nodes.clone();
        add_once(&mut nodes, id);
        if view.protocol.replicas > 1 || view.disk.pending.is_some() || nodes.len() < 3 {
            return None;
        }
        let ring = Point::all(view.protocol, &nodes, POINTS_MAX)?;
        let candidates = view.protocol.key_ids().skip(usize::from(view.variation) * KEYS);
        let keys = Vec::from_iter(candidates.filter_map(|key| PlacedKey::new(key, &ring)).take(KEYS));
        (keys.len() == KEYS).then(|| Self { node: node_label(id), joins, ring, keys })
    }

    fn prompt(&self, lang: Lang) -> Prompt {
        let (node, scale) = (&self.node, scale(lang));
        let (situation, change) = match self.joins {
            true => (say!(lang, "{node} joins the ring.", "{node} 加入环。"), lang.pick("joins", "加入")),
            false => (say!(lang, "{node} leaves the ring.", "{node} 离开环。"), lang.pick("leaves", "离开")),
        };
        let question = say!(
            lang,
            "{scale} Each key has one copy, and is looked up clockwise. Which of these keys move to another node?",
            "{scale}每个键只存一份，按顺时针方向查找。下列哪些键要迁移到别的节点？"
        );
        let keys = self.keys.iter().map(|key| key.chip().captioned(key.position));
        let points = self
            .ring
            .iter()
            .map(|it| (it.position as u8, it.chip().captioned(if it.node == *node { change } else { "" })));
        let mut prompt = Prompt::new(situation, question)
            .headings(lang.pick(["position", "node", "change"], ["位置", "节点", "变化"]).map(str::to_owned))
            .event(Field::new("keys", lang.pick("keys' positions", "键的位置"), keys))
            .ring(points, self.keys.iter().map(|key| (key.position as u8, key.chip())))
            .ordered()
            .choose_all();
        // Questions are chosen so that the options' ids are right about equally often. With the index as the id, the
        // position of an option gives no hint.
        for (index, key) in self.keys.iter().enumerate() {
            prompt = prompt.option(index, &key.name);
        }
        for point in &self.ring {
            let (position, change) = (point.position.to_string(), if point.node == *node { change } else { "" });
            prompt = prompt.state(Field::new(&position, &position, [point.chip(), Value::words(change)]));
        }
        prompt
    }

    fn answer(&self, outcome: &Outcome<'_, Ch>) -> Option<Answer> {
        let (old, new) = (&outcome.disk.view, &outcome.disk.pending.as_ref()?.view);
        let moved = self.keys.iter().enumerate().filter(|(_, key)| old.owner(key.id) != new.owner(key.id));
        Some(Answer::all(moved.map(|(index, _)| index.to_string())))
            .filter(|it| (1..=MOVED_MAX).contains(&it.ids.len()))
    }

    fn wrong_rules(&self, _: &Answer) -> Vec<WrongRule> {
        let is_nearest = |key: &PlacedKey| {
            let nearest = self.ring.iter().min_by_key(|point| point.position.abs_diff(key.position));
            nearest.is_some_and(|point| point.node == self.node)
        };
        let moved = self.keys.iter().enumerate().filter(|(_, key)| is_nearest(key));
        vec![WrongRule::all("a key belongs to the nearest point", moved.map(|(index, _)| index.to_string()))]
    }

    fn explain(&self, answer: &Answer, lang: Lang) -> Explanation {
        let (node, stretches) = (&self.node, self.stretches());
        let case = match stretches[..] {
            [(from, to)] if from > to => "past-zero",
            [_] if self.joins => "join",
            [_] => "leave",
            _ => "virtual-nodes",
        };
        let spans = stretches.iter().map(|(from, to)| match from < to {
            true => say!(lang, "from {from} to {to}", "从 {from} 到 {to}"),
            false => say!(lang, "from {from} through 0 to {to}", "从 {from} 经过 0 到 {to}"),
        });
        let spans = joined(spans, lang.pick(" and ", " 以及"));
        let moved = || self.keys.iter().enumerate().filter(|(index, _)| answer.has(&index.to_string()));
        let keys = moved().map(|(_, key)| say!(lang, "{} at {}", "{}（位置 {}）", key.name, key.position));
        let keys = joined(keys, lang.pick(", ", "、"));
        let staying = self.keys.iter().enumerate().filter(|(index, _)| !answer.has(&index.to_string()));
        let staying = staying.map(|(_, key)| {
            let next = self.ring.iter().find(|it| it.position > key.position).unwrap_or(&self.ring[0]);
            say!(lang, "{} meets {} at {}", "{} 遇到 {}（位置 {}）", key.name, next.node, next.position)
        });
        let staying = joined(staying, lang.pick(", ", "，"));
        let reason = match self.joins {
            true => say!(
                lang,
                "A key belongs to the next point clockwise, so {node} takes over the ring {spans}. Only what lies there moves: {keys}. The others stay: {staying}.",
                "键归顺时针方向的下一个点，所以 {node} 接管{spans} 的弧。只有其中的键需要迁移：{keys}。其余的键最先遇到的点没有变：{staying}。"
            ),
            false => say!(
                lang,
                "A key belongs to the next point clockwise, so {node} owned the ring {spans}. Only what lies there moves on to the next node: {keys}. The others stay: {staying}.",
                "键归顺时针方向的下一个点，所以 {node} 原先拥有{spans} 的弧。只有其中的键要迁往下一个节点：{keys}。其余的键最先遇到的点没有变：{staying}。"
            ),
        };
        let mut explanation = Explanation::new(case, reason);
        // Highlights the node's points. A point's field has its position as the id, and its chip as the first value.
        for (_, to) in &stretches {
            explanation = explanation.outline_value(&to.to_string(), 0);
        }
        moved().fold(explanation, |it, (index, _)| it.outline_value("keys", index))
    }
}

impl Moves {
    /// For each of the node's points, the position of the point before it, and its own.
    fn stretches(&self) -> Vec<(u64, u64)> {
        let previous = self.ring.last().into_iter().chain(&self.ring);
        let own = previous.zip(&self.ring).filter(|(_, point)| point.node == self.node);
        own.map(|(previous, point)| (previous.position, point.position)).collect()
    }
}
