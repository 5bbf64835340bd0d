//! The lasting faults under which every operation still ends.

use crate::protocol::Abd;
use engine::sim::Micros;
use kit::session::{Faulty, Tolerance};

/// The servers that a quorum does not need may fail in any way, and so may all clients but one. Every node may be slow.
pub fn declared(abd: &Abd, pace: Micros) -> Tolerance<Abd> {
    let servers = Vec::from_iter(abd.server_ids());
    let clients = Vec::from_iter(abd.client_ids());
    let all = [&servers[..], &clients[..]].concat();
    let spare = usize::from(abd.servers - abd.quorum);
    let minority = Faulty::among(&servers, spare).down().cut(&clients).slow(pace).slow_links(&clients, pace);
    let alone = ("a client that reaches no majority gives up", "联系不上多数派的客户端会放弃");
    let stopped = Faulty::among(&clients, clients.len() - 1).down().slow(pace);
    let cut_off = Faulty::among(&clients, clients.len() - 1).cut(&servers).excusing("ends", alone);
    // A client gives up after a fixed number of attempts.
    let timely = pace.min(abd.resend + abd.resend);
    let everybody = Faulty::among(&all, all.len()).slow(timely).slow_links(&all, timely);
    Tolerance::of([minority, stopped]).or([cut_off]).or([everybody])
}
