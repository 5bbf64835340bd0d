//! Tells the learner which clients can still be served under the present faults, at the chosen level.

use crate::protocol::{Level, PRIMARY, Store};
use crate::store::replica_of;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::{can_deliver, can_talk, is_awake};

/// Why a client cannot be served in full, if that is so.
fn obstacle(world: &World<Store>, id: NodeId, lang: Lang) -> Option<String> {
    let (store, replica) = (world.protocol(), replica_of(world, id));
    let number = store.number(id);
    match store.level {
        _ if !can_talk(world, id, replica) => Some(say!(
            lang,
            "C{number} cannot reach its replica R{replica}, so its requests wait.",
            "C{number} 联系不上它使用的副本 R{replica}，请求只能等待。"
        )),
        _ if can_talk(world, replica, PRIMARY) => None,
        Level::Linearizable => Some(say!(
            lang,
            "R{replica} cannot reach the primary R1, so the reads and writes of C{number} wait.",
            "R{replica} 联系不上主副本 R1，C{number} 的读写都只能等待。"
        )),
        Level::Sequential => Some(say!(
            lang,
            "R{replica} cannot reach the primary R1, so the writes of C{number} wait, and its reads may be old.",
            "R{replica} 联系不上主副本 R1，C{number} 的写入只能等待，读到的也可能是旧值。"
        )),
        _ => None,
    }
}

pub fn outlook(world: &World<Store>, lang: Lang) -> Outlook {
    let store = world.protocol();
    let mut clients = store.client_ids().filter(|id| is_awake(world, *id));
    if let Some((id, words)) = clients.find_map(|id| Some((id, obstacle(world, id, lang)?))) {
        return Outlook::new(Some(id), words);
    }
    let mut links = store.replica_ids().flat_map(|from| store.replica_ids().map(move |to| (from, to)));
    let accepts_writes = |id| store.level < Level::Sequential || id == PRIMARY;
    let words = match links.find(|(from, to)| from != to && accepts_writes(*from) && !can_deliver(world, *from, *to)) {
        Some((from, to)) => say!(
            lang,
            "Every running client reaches its replica, but copies cannot get from R{from} to R{to}.",
            "每个运行中的客户端都能联系到自己的副本，但 R{from} 的写入复制不到 R{to}。"
        ),
        None => say!(
            lang,
            "Every running client reaches its replica, and copies reach all replicas.",
            "每个运行中的客户端都能联系到自己的副本，写入也能复制到所有副本。"
        ),
    };
    Outlook::new(None, words).promising_if(store.client_ids().any(|id| is_awake(world, id)))
}

/// What the replicas on one side of a partition do with a request.
pub fn side(world: &World<Store>, nodes: &[NodeId], lang: Lang) -> Option<&'static str> {
    world.protocol().replica_ids().find(|id| nodes.contains(id))?;
    Some(match (world.protocol().level, nodes.contains(&PRIMARY)) {
        (Level::Linearizable, false) => lang.pick("must wait", "只能等待"),
        (Level::Sequential, false) => lang.pick("reads only", "只能读"),
        _ => lang.pick("reads and writes", "可读可写"),
    })
}
