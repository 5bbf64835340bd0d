//! The faults that may last for ever.

use crate::protocol::{Level, Request, Store};
use engine::sim::{Micros, World};
use kit::session::{EACH_REQUEST, Faulty, Tolerance};

/// No replica may stay down, because a client never leaves the replica that it has asked.
pub fn declared(world: &World<Store>, pace: Micros) -> Tolerance<Store> {
    let store = world.protocol();
    let (replicas, clients) = (Vec::from_iter(store.replica_ids()), Vec::from_iter(store.client_ids()));
    let all = Vec::from_iter(world.ids());
    let slow = Faulty::among(&all, all.len()).slow(pace).slow_links(&replicas, pace);
    let lost_clients = Faulty::among(&clients, clients.len() - 1)
        .down()
        .cut(&replicas)
        .excusing("answered", ("a client that is down or cut off gets no answer", "崩溃或被隔开的客户端得不到答复"));
    let mut split = Faulty::among(&replicas, replicas.len())
        .cut(&replicas)
        .excusing("converges", ("copies do not cross a cut link", "写入的副本无法通过断开的链路"));
    if store.level > Level::Eventual || store.guarantees.contains(&true) {
        let reason = ("a request can need a write or a replica on the other side", "请求可能需要另一侧的写入或副本");
        split = split.excusing("answered", reason).excusing(EACH_REQUEST, reason);
    }
    Tolerance::of([slow, lost_clients, split]).serving(|request| !matches!(request, Request::Move(_)), |_| true)
}
