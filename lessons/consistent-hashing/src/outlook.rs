//! Which keys can still be read and written, given who runs and who reaches whom.
//!
//! A request goes from a client through a router to a key's replicas. Each node has its own `View` of the ring, with
//! an epoch that rises at each change; epoch 0 means no ring yet. A read needs one replica that has the key and accepts
//! the router's epoch. A write needs all replicas. R1, the keeper, is the router that changes the ring.

use super::{Ch, HashingLesson as This};
use crate::protocol::{Key, Variant, View};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::can_talk;
use kit::session::{Outlook, Picture};

/// Whether a key is on a node's disk.
pub fn has(world: &World<Ch>, id: NodeId, key: Key) -> bool {
    world.slots()[id.index()].disk.item(key).is_some()
}

/// Whether a key is on any disk. The numbers beyond the last key are those of receipts.
pub fn is_stored(world: &World<Ch>, key: Key) -> bool {
    let config = world.protocol();
    key.0 < config.keys && config.storage_ids().any(|id| has(world, id, key))
}

/// The keys that are on any disk.
pub fn stored(world: &World<Ch>) -> Vec<Key> {
    world.protocol().key_ids().filter(|key| is_stored(world, *key)).collect()
}

/// The routers that reach a client and a storage node, each with the latest ring that it knows or can learn.
fn routes(world: &World<Ch>) -> Vec<(NodeId, &View)> {
    let (config, mut routes) = (world.protocol(), Vec::new());
    let view = |id: NodeId| &world.slots()[id.index()].disk.view;
    for router in config.router_ids() {
        let talks = |id: &NodeId| can_talk(world, router, *id);
        let learns_from_storage = router != config.keeper() && !config.is_stale(router) && view(router).epoch() > 0;
        let reachable_rings = config.storage_ids().filter(talks).map(view);
        let latest = reachable_rings.max_by_key(|ring| ring.epoch());
        if let Some(latest) = latest.filter(|_| config.client_ids().any(|id| talks(&id))) {
            let is_newer = learns_from_storage && latest.epoch() > view(router).epoch();
            routes.push((router, if is_newer { latest } else { view(router) }));
        }
    }
    routes
}

/// Whether a storage node accepts requests that are based on this ring.
fn admits(world: &World<Ch>, id: NodeId, ring: &View) -> bool {
    let disk = &world.slots()[id.index()].disk;
    let mut next = disk.pending.iter();
    world.protocol().variants.has(Variant::StaleRouter)
        || (disk.in_service(id) && disk.view.epoch() == ring.epoch())
        || next.any(|next| next.prepared && next.view.epoch() == ring.epoch())
}

/// Says how many stored keys can be read, and from how many nodes. It then names blocked writes and missing routers.
pub fn outlook(world: &World<Ch>, lang: Lang) -> Outlook {
    let (config, routes, stored) = (world.protocol(), routes(world), stored(world));
    if routes.is_empty() {
        let sentence = say!(
            lang,
            "No router reaches both a running client and a node, so no new request can get through.",
            "没有路由器能同时联系到运行中的客户端和节点，所以新的请求都无法完成。"
        );
        return Outlook::new(None, sentence).denying_if(true);
    } else if routes.iter().all(|(_, ring)| ring.epoch() == 0) {
        let sentence = say!(
            lang,
            "No key can be read or written before a router within reach has a ring.",
            "能联系到的路由器还没有环，所以任何键都无法读写。"
        );
        return Outlook::new(None, sentence);
    }
    // Whether some router can send this replica a request for the key, using a ring for which `is_fit` holds.
    let serves = |id: NodeId, key: Key, is_fit: &dyn Fn(&View) -> bool| {
        routes.iter().any(|(router, ring)| {
            ring.replicas(key).contains(&id) && can_talk(world, *router, id) && admits(world, id, ring) && is_fit(ring)
        })
    };
    let readable_copies =
        |key: &Key| config.storage_ids().filter(|id| serves(*id, *key, &|_| has(world, *id, *key))).count();
    let can_write = |id, key| {
        serves(id, key, &|ring| {
            ring.replicas(key).iter().all(|to| can_talk(world, id, *to) && admits(world, *to, ring))
        })
    };
    let blocked = config.key_ids().filter(|key| !config.storage_ids().any(|id| can_write(id, *key))).count();
    let (readable, all) = (stored.iter().filter(|key| readable_copies(key) > 0).count(), stored.len());
    let count =
        say!(lang, "{readable} of {all} stored keys can be read", "已存的 {all} 个键中有 {readable} 个可以读取");
    // The key with the fewest readable copies decides the wording.
    let mut words = match stored.iter().map(|key| (readable_copies(key), key)).min() {
        None if blocked == 0 => say!(
            lang,
            "No key is stored, but every node that a write needs is there.",
            "没有存任何键，但写入所需的节点都在。"
        ),
        None => say!(lang, "No key is stored.", "没有存任何键。"),
        Some((0, key)) => say!(lang, "{count}; {key} is one that cannot.", "{count}，{key} 就无法读取。"),
        Some(_) if config.replicas == 1 => count + lang.pick(".", "。"),
        Some((1, key)) => say!(lang, "{count}, {key} from only one node.", "{count}，其中 {key} 只能从一个节点读到。"),
        Some((least, _)) => {
            say!(lang, "{count}, each from at least {least} nodes.", "{count}，每个都至少能从 {least} 个节点读到。")
        }
    };
    if blocked > 0 {
        words += &say!(
            lang,
            " Of all {} keys, {blocked} cannot be written for lack of a node.",
            "全部 {} 个键中有 {blocked} 个因缺少节点而无法写入。",
            config.keys
        );
    }
    if !config.storage_ids().any(|id| can_talk(world, config.keeper(), id)) {
        words += lang.pick(" Without R1, the ring cannot change.", "没有 R1，环无法改变。");
    } else if routes.len() < config.routers.into() {
        words += &say!(lang, " Only {} can pass requests on.", "只有 {} 能转发请求。", This::name(world, routes[0].0));
    }
    Outlook::new(None, words).promising_if(readable == all && blocked == 0)
}

/// How many of the stored keys are on one side of a partition.
pub fn side(world: &World<Ch>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let (config, stored) = (world.protocol(), stored(world));
    let (here, all) = (stored.iter().filter(|key| nodes.iter().any(|id| has(world, *id, **key))).count(), stored.len());
    let has_caption = all > 0 && nodes.iter().any(|id| config.is_storage(*id));
    has_caption.then(|| say!(lang, "has {here} of {all} stored keys", "存有 {all} 个键中的 {here} 个"))
}

#[test]
fn a_key_can_be_read_until_its_last_replica_crashes() {
    use crate::protocol::{Op, Request};
    use engine::sim::{Input, Micros, NodeFault};
    use kit::session::{Lesson, Params};
    let (params, sink) = (Params::defaults(This::PARAMS), &mut Vec::new());
    let mut world = World::new(This::protocol(&params), This::config(&params, 1));
    let client = NodeId(9);
    let write = kit::ask(client, &Request::Do(Op::Put(Key(0), 1)));
    world.run_until(Micros::from_ms(100), sink);
    world.apply(&write, Micros::from_ms(100), sink);
    world.run_until(Micros::from_ms(300), sink);
    // Nodes 3, 1 and 4 are the key's replicas.
    for (id, expected) in [(3, "at least 2"), (1, "k1 from only one"), (4, "0 of 1")] {
        let crash = Input::node(NodeId(id), NodeFault::Crash);
        world.apply(&crash, Micros::from_ms(300), sink);
        let text = outlook(&world, Lang::En).sentence;
        assert!(text.contains(expected), "{text}");
    }
}
