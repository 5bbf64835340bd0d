//! The picture: two nodes, and the number that each keeps.

use super::MyProtocolLesson;
use crate::protocol::{MyProtocol, RECEIVER, SENDER};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::layouts;
use kit::scene::{Fact, NodeKind, Pictogram, Tint, Zone};
use kit::session::{NodeFacts, Params, Picture};

impl Picture for MyProtocolLesson {
    type Memo = ();

    fn zones(_: &Params, _: Lang) -> Vec<Zone> {
        let facts_per_node = 2;
        // Other layouts are `two_rows` and `ring`.
        layouts::pipeline([SENDER, RECEIVER], facts_per_node)
    }
    fn side(_: &World<MyProtocol>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        let is_alone = nodes.contains(&RECEIVER) && !nodes.contains(&SENDER);
        is_alone.then(|| say!(lang, "takes nothing new", "收不到新数字"))
    }
    fn kind(_: &World<MyProtocol>, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id == SENDER {
            true => (Pictogram::Laptop, "Sender", "发送者"),
            false => (Pictogram::Server, "Receiver", "接收者"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn name(_: &World<MyProtocol>, id: NodeId) -> String {
        if id == SENDER { "A" } else { "B" }.to_owned()
    }
    fn is_server(_: &World<MyProtocol>, id: NodeId) -> bool {
        id == RECEIVER
    }
}

/// What a node's plate and its State tab say.
pub fn node(world: &World<MyProtocol>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    let fact = |name, label, value: u64| Fact::words(name, label, value.to_string()).on_disk();
    facts.tint(Tint::cycle(slot.disk.number));
    if id == SENDER {
        facts.show_as("number", fact("number", lang.pick("last told", "已发送"), slot.disk.number));
    } else {
        facts.show_as("number", fact("number", lang.pick("highest", "最大数字"), slot.disk.number));
        facts.show_as("taken", fact("taken", lang.pick("taken", "已接收"), slot.disk.taken));
    }
}
