//! Read-only queries on the state of the replicas and the client.

use crate::protocol::lies::HONEST;
use crate::protocol::{CLIENT, Client, Node, Pbft, Replica, Value};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Record, World};

pub type Step<'a> = &'a [Record<Pbft>];

pub const R1: NodeId = NodeId(1);
pub const R2: NodeId = NodeId(2);
pub const R3: NodeId = NodeId(3);
pub const R4: NodeId = NodeId(4);

pub fn replica(world: &World<Pbft>, id: NodeId) -> &Replica {
    &world.slots()[id.index()].disk
}

pub fn client(world: &World<Pbft>) -> Option<&Client> {
    match world.node(CLIENT)? {
        Node::Client(client) => Some(client),
        Node::Replica => None,
    }
}

pub fn executed(world: &World<Pbft>, id: NodeId) -> Option<Value> {
    replica(world, id).executed.map(|it| it.value)
}

pub fn lies(world: &World<Pbft>, id: NodeId) -> bool {
    world.slots()[id.index()].lie != HONEST
}

/// The replicas that do not lie now.
pub fn honest(world: &World<Pbft>) -> Vec<NodeId> {
    world.protocol().replica_ids().filter(|id| !lies(world, *id)).collect()
}

/// Says which honest replicas have executed which request, such as "A executed by R2, R3".
pub fn executions(world: &World<Pbft>, lang: Lang) -> String {
    let part = |value: Value| {
        let ids = honest(world).into_iter().filter(|id| executed(world, *id) == Some(value));
        let names: Vec<String> = ids.map(|id| format!("R{}", id.0)).collect();
        (!names.is_empty())
            .then(|| say!(lang, "{value:?} executed by {}", "{} 执行了 {value:?}", names.join(lang.pick(", ", "、"))))
    };
    let parts: Vec<String> = [Value::A, Value::B].into_iter().filter_map(part).collect();
    match parts.is_empty() {
        true => say!(lang, "no honest replica executes", "没有诚实的副本执行"),
        false => parts.join(lang.pick("; ", "；")),
    }
}
