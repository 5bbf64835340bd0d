//! The lasting faults under which reads and writes go on.

use crate::protocol::{Quorums, Request};
use engine::sim::{Micros, NodeId, World};
use kit::session::{EACH_REQUEST, Faulty, Lasting, Tolerance};

/// The servers that neither quorum needs may fail in any way, and all clients but one may be down. Every server may be
/// a little slow, while a request fits its timeout.
pub fn declared(quorums: &Quorums, pace: Micros) -> Tolerance<Quorums> {
    let servers = Vec::from_iter(quorums.home_ids().chain(quorums.spare_ids()));
    let clients = Vec::from_iter(quorums.client_ids());
    let all = [&servers[..], &clients[..]].concat();
    let asks_few = quorums.asks_few.contains(&true);
    let count_max = if asks_few { 0 } else { usize::from(quorums.coordinators() - quorums.r.max(quorums.w)) };
    let out_of_reach = ("a server that is out of reach cannot catch up", "联系不上的服务器无法补齐副本");
    let no_repeat = (
        "a client never repeats a request, and leaves a faulty server only after a request has failed there",
        "客户端从不重发请求，只有请求在故障服务器上失败之后才会改问别的服务器",
    );
    // If reads and writes need the same, the first request that a client sends to such a server fails.
    let mut one = Faulty::among(&servers, count_max.min(1)).down().excusing("converge", out_of_reach);
    if quorums.r == quorums.w && !quorums.sloppy {
        one = one.cut(&all);
    }
    let several = || Faulty::among(&servers, count_max).excusing(EACH_REQUEST, no_repeat);
    let lost = several().down().cut(&all).excusing("converge", out_of_reach);
    let late = several().slow(pace).slow_links(&all, pace);
    let other_clients = || Faulty::among(&clients, clients.len() - 1).down();
    let timely = Micros(quorums.deadline.0 / 16);
    let everybody = Faulty::among(&servers, servers.len()).slow(timely).slow_links(&all, timely);
    let all_needed = ("a request needs every server that it asks", "一次请求需要它问到的每台服务器都应答");
    Tolerance::of([one, other_clients()])
        .or([lost, other_clients()])
        .or([late, other_clients()])
        .or([everybody])
        .not(Lasting::Down, all_needed)
        .not(Lasting::Cut, all_needed)
        .serving(names_no_server, |_| true)
        .provided(is_no_refill_blocked)
}

/// A new disk answers no reads until the other servers have sent their copies, which a lasting fault can prevent.
fn is_no_refill_blocked(world: &World<Quorums>, faulty: &[NodeId]) -> bool {
    world.ids().zip(world.slots()).all(|(id, slot)| {
        let mut awaited = slot.disk.parts().flat_map(|part| &part.missing);
        !awaited.any(|other| faulty.contains(&id) || faulty.contains(other))
    })
}

/// A request that names its server fails with that server. Otherwise the client turns to one that answers.
fn names_no_server(request: &Request) -> bool {
    matches!(request.asked(), Some((_, _, None)))
}
