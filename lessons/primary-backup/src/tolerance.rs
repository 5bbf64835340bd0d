//! The lasting faults under which the store goes on answering its clients.

use crate::protocol::Store;
use crate::setup::CLIENT_TIMEOUT_USUAL;
use crate::stuck::why_stuck;
use engine::sim::{Micros, World};
use kit::session::{Faulty, Tolerance};

/// No cut between two servers is declared: the view service hears both, and replaces neither.
pub fn declared(world: &World<Store>, pace: Micros) -> Tolerance<Store> {
    let store = world.protocol();
    let replicas = Vec::from_iter(store.server.replica_ids());
    let servers = Vec::from_iter(store.server_ids());
    let clients = Vec::from_iter(store.client_ids());
    let keeper = [store.server.keeper()];
    // A client with a shorter timeout gives up sooner, so it outlasts only shorter delays.
    let delay = Micros(pace.0 * store.retry_timeout.min(CLIENT_TIMEOUT_USUAL).0 / CLIENT_TIMEOUT_USUAL.0);
    let faulty_clients =
        || Faulty::among(&clients, clients.len() - 1).down().cut(&replicas).slow(delay).slow_links(&replicas, delay);
    let all_but_one = Faulty::among(&replicas, usize::from(store.server.members) - 1).down().cut(&keeper).slow(delay);
    let slow_links = Faulty::among(&servers, 1).slow_links(&servers, delay);
    let mut view_service = Faulty::among(&keeper, 1).down().slow(delay);
    // A witness that hears nobody drops one server, and then cannot confirm the writes of the other.
    if !store.server.restores {
        view_service = view_service.cut(&replicas);
    }
    Tolerance::of([all_but_one, slow_links, faulty_clients()])
        .or([view_service, faulty_clients()])
        .serving(|_| true, |_| true)
        .provided(|world, _| why_stuck(world).is_none())
}
