//! The lasting faults under which every read and write is still answered.

use super::Ch;
use crate::protocol::Request;
use engine::sim::{Micros, NodeId, World};
use kit::can_talk;
use kit::session::{Faulty, Lasting, Tolerance};

/// Fewer than R storage nodes may fail, if R others remain. So may every router but the keeper, and all clients but one.
pub fn declared(config: &Ch, pace: Micros) -> Tolerance<Ch> {
    let storage = Vec::from_iter(config.storage_ids());
    let routers = Vec::from_iter(config.router_ids());
    let clients = Vec::from_iter(config.client_ids());
    let all = [&storage[..], &routers[..], &clients[..]].concat();
    let count_max = usize::from((config.replicas - 1).min(config.members - config.replicas));
    // The keeper sees only its own links, so it replaces no node for a cut between replicas.
    let nodes = Faulty::among(&storage, count_max).down().cut(&routers).slow(pace).slow_links(&all, pace);
    let other_routers =
        Faulty::among(&routers[1..], routers.len() - 1).down().cut(&all).slow(pace).slow_links(&all, pace);
    let other_clients = Faulty::among(&clients, clients.len() - 1).down().cut(&routers).slow(pace);
    let everybody =
        Faulty::among(&all, all.len()).slow(config.attempt_timeout).slow_links(&all, config.attempt_timeout);
    let all_needed = ("each key has one copy, and there is only one router", "每个键只有一份副本，路由器也只有一个");
    // Each write that is asked for is judged by itself.
    let only_reads = ("the healthy clients may happen only to read", "健康的客户端可能碰巧只做读取");
    let excused = |faulty: Faulty| faulty.excusing("progress", only_reads);
    Tolerance::of([nodes, other_routers, other_clients].map(excused))
        .or([excused(everybody)])
        .not(Lasting::Down, all_needed)
        .not(Lasting::Cut, all_needed)
        .serving(|request| matches!(request, Request::Do(_)), |_| true)
        .provided(are_enough_left)
}

/// Users can take nodes out until a faulty one cannot be replaced, and lost disks can leave it a key's last replica.
fn are_enough_left(world: &World<Ch>, faulty: &[NodeId]) -> bool {
    let config = world.protocol();
    let disk = |id: NodeId| &world.slots()[id.index()].disk;
    let keeper = disk(config.keeper());
    let is_there = |id: NodeId| !faulty.contains(&id) || can_talk(world, config.keeper(), id);
    let is_kept = |key| keeper.view.replicas(key).iter().any(|id| is_there(*id) && disk(*id).synced_epoch > 0);
    let wanted = keeper.wanted.iter().filter(|id| is_there(**id)).count();
    wanted >= usize::from(config.replicas) && (keeper.view.epoch() == 0 || config.key_ids().all(is_kept))
}
