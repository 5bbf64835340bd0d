//! Makes liveness properties such as "requests are eventually answered" stricter. One reply after the last fault would
//! satisfy such a property, even if it was already in flight. So a second monitor tracks the clients' requests, and
//! keeps the property pending while they fail or wait too long.
//!
//! Requests are normally read from the client history. Load that a lesson generates is not in that history: it is a
//! *stream*, of which the lesson reports the `Traffic` in each step.

use core::hash::{Hash, Hasher};
use engine::checks::{Monitor, Signal, Watch};
use engine::i18n::Text;
use engine::sim::{Micros, NodeId, Protocol, Record, RecordId, What, World};

/// A client may wait this many times [`super::traits::Lesson::pace`].
const PATIENCE_PACES: u64 = 3;
/// In a stream of requests some fail by chance, so it takes this many in a row.
const STREAM_FAILURES_MIN: u32 = 5;

/// A stream does not number its requests, so each client has at most one open, with this number.
const STREAM_OP: u64 = 0;

/// What a step shows of a stream of requests.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Traffic {
    /// Somebody wants to be served.
    Asked,
    /// A request has failed.
    Failed,
    /// A request is served.
    Served,
}

impl Traffic {
    /// The end of a request.
    pub const fn ended(is_served: bool) -> Self {
        if is_served { Self::Served } else { Self::Failed }
    }
}

/// Finds the [`Traffic`] of a step.
pub type ReadTraffic<P> = fn(&World<P>, &[Record<P>]) -> Option<Traffic>;

/// An *eventually* that promises service or an answer. It is not witnessed while somebody has waited for more than three
/// times [`super::traits::Lesson::pace`], or while the latest requests fail.
pub struct Service<P: Protocol> {
    pub(crate) property: &'static str,
    covers: fn(&P::Request) -> bool,
    is_failure: fn(&P::Reply) -> bool,
    traffic: Option<ReadTraffic<P>>,
    is_for_each_client: bool,
}

impl<P: Protocol> Service<P> {
    /// The property with this id is judged by the clients' history. A request fails if its client gives up or crashes.
    pub const fn new(property: &'static str) -> Self {
        Self { property, covers: |_| true, is_failure: |_| false, traffic: None, is_for_each_client: false }
    }

    /// It is about these requests only.
    pub const fn only(self, covers: fn(&P::Request) -> bool) -> Self {
        Self { covers, ..self }
    }

    /// A request also fails if it gets one of these replies.
    pub const fn failing_with(self, is_failure: fn(&P::Reply) -> bool) -> Self {
        Self { is_failure, ..self }
    }

    /// Judges the property by a stream of requests. It is pending after five failures in a row, or a long time without
    /// service, until any request is served.
    pub const fn of_stream(property: &'static str, traffic: ReadTraffic<P>) -> Self {
        Self { traffic: Some(traffic), ..Self::new(property) }
    }

    /// For a stream whose traffic shows in the clients' own steps: each client must also be answered in time.
    pub const fn for_each_client(self) -> Self {
        Self { is_for_each_client: true, ..self }
    }

    /// If `watch` is one of the `services`, keeps it pending while clients are not served.
    pub(crate) fn apply(services: &'static [Self], pace: Micros, watch: Watch<P>) -> Watch<P> {
        let patience = Micros(pace.0.saturating_mul(PATIENCE_PACES));
        match services.iter().find(|service| service.property == watch.id) {
            Some(service) => watch.except_while(Unserved { service, patience, clients: Clients::default() }),
            None => watch,
        }
    }
}

/// A request that has not ended yet.
#[derive(Clone, Hash)]
struct OpenRequest {
    client: NodeId,
    op: u64,
    invoked: RecordId,
    at: Micros,
    /// Its client has crashed since. Some clients take it up again from their disk.
    is_lost: bool,
}

/// The clients' open requests and recent failures.
#[derive(Clone, Default, Hash)]
struct Clients {
    open: Vec<OpenRequest>,
    /// The clients whose last request failed, each with the start of its first failure in a row. A retry continues that
    /// wait.
    failing_since: Vec<(NodeId, Micros)>,
    /// Among the ended requests, the one that began last: its record, and whether it failed.
    latest: Option<(RecordId, bool)>,
    /// Since when a stream has wanted service without getting any.
    starved_since: Option<Micros>,
    /// Its failures since then.
    failures: u32,
}

impl Clients {
    /// Opens a request. It replaces any that its client lost in a crash.
    fn begin(&mut self, request: OpenRequest) {
        self.open.retain(|it| it.client != request.client || !it.is_lost);
        self.open.push(request);
    }

    fn end(&mut self, client: NodeId, op: u64, has_failed: bool) {
        let Some(index) = self.open.iter().position(|it| (it.client, it.op) == (client, op)) else { return };
        let request = self.open.remove(index);
        let begun_later = self.latest.filter(|(invoked, _)| *invoked > request.invoked);
        self.latest = begun_later.or(Some((request.invoked, has_failed)));
        match (self.failing_since.iter().position(|(failing, _)| *failing == client), has_failed) {
            (None, true) => self.failing_since.push((client, request.at)),
            (Some(index), false) => _ = self.failing_since.remove(index),
            _ => {}
        }
    }

    fn crash(&mut self, client: NodeId) {
        for request in self.open.iter_mut().filter(|it| it.client == client) {
            request.is_lost = true;
            let has_failed = true;
            self.latest = self.latest.max(Some((request.invoked, has_failed)));
        }
    }

    fn count(&mut self, traffic: Traffic, now: Micros) {
        if traffic == Traffic::Served {
            self.starved_since = None;
            self.failures = 0;
        } else {
            self.starved_since.get_or_insert(now);
            self.failures += u32::from(traffic == Traffic::Failed);
        }
    }

    /// Whether requests fail, or one has waited for longer than `patience`. Waits are measured up to the next event,
    /// since no reply can come sooner.
    fn are_unserved(&self, patience: Micros, next_event: Option<Micros>) -> bool {
        let is_overdue = |since: Micros| next_event.is_none_or(|at| at - since > patience);
        let waits_too_long = |request: &OpenRequest| {
            let earlier = self.failing_since.iter().find(|(failing, _)| *failing == request.client);
            !request.is_lost && is_overdue(earlier.map_or(request.at, |&(_, since)| since.min(request.at)))
        };
        self.latest.is_some_and(|(_, has_failed)| has_failed)
            || self.open.iter().any(waits_too_long)
            || self.failures >= STREAM_FAILURES_MIN
            || self.starved_since.is_some_and(is_overdue)
    }
}

/// Hits while clients go without a service.
struct Unserved<P: Protocol> {
    service: &'static Service<P>,
    patience: Micros,
    clients: Clients,
}

impl<P: Protocol> Clone for Unserved<P> {
    fn clone(&self) -> Self {
        Self { clients: self.clients.clone(), ..*self }
    }
}

impl<P: Protocol> Hash for Unserved<P> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.clients.hash(hasher);
    }
}

impl<P: Protocol> Unserved<P> {
    fn read_stream(&mut self, traffic: Traffic, records: &[Record<P>]) {
        let Some(first) = records.first() else { return };
        self.clients.count(traffic, first.at);
        let Some(client) = first.node().filter(|_| self.service.is_for_each_client) else { return };
        if traffic != Traffic::Asked {
            // `count` has dealt with a failure. Here any answer ends the client's wait.
            let has_failed = false;
            self.clients.end(client, STREAM_OP, has_failed);
        } else if self.clients.open.iter().all(|it| it.client != client) {
            self.clients.begin(OpenRequest { client, op: STREAM_OP, invoked: first.id, at: first.at, is_lost: false });
        }
    }

    fn read_history(&mut self, record: &Record<P>) {
        match &record.what {
            What::Invoked { node, op, request } if (self.service.covers)(request) => {
                self.clients.begin(OpenRequest {
                    client: *node,
                    op: *op,
                    invoked: record.id,
                    at: record.at,
                    is_lost: false,
                });
            }
            What::Replied { node, op, reply } => {
                self.clients.end(*node, *op, reply.as_ref().is_none_or(self.service.is_failure));
            }
            _ => record.crashed().into_iter().for_each(|node| self.clients.crash(node)),
        }
    }
}

impl<P: Protocol> Monitor<P> for Unserved<P> {
    fn observe(&mut self, world: &World<P>, records: &[Record<P>]) -> Signal {
        match self.service.traffic {
            Some(read) => read(world, records).into_iter().for_each(|it| self.read_stream(it, records)),
            None => records.iter().for_each(|record| self.read_history(record)),
        }
        match self.clients.are_unserved(self.patience, world.next_at()) {
            true => Signal::Hit(Text::new("", "")),
            false => Signal::Quiet,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PATIENCE: Micros = Micros::from_s(3);
    const ONE: NodeId = NodeId(1);
    const OTHER: NodeId = NodeId(2);

    /// Begins a request at the second `at_s`, which is also its number.
    fn begin_request(clients: &mut Clients, client: NodeId, at_s: u32) {
        let (op, at) = (at_s.into(), Micros::from_s(at_s.into()));
        clients.begin(OpenRequest { client, op, invoked: RecordId(at_s), at, is_lost: false });
    }

    fn are_unserved_at(clients: &Clients, at_s: u64) -> bool {
        clients.are_unserved(PATIENCE, Some(Micros::from_s(at_s)))
    }

    #[test]
    fn a_wait_counts_once_it_is_too_long_or_nothing_more_will_happen() {
        let mut clients = Clients::default();
        begin_request(&mut clients, ONE, 1);
        assert_eq!([4, 5].map(|at_s| are_unserved_at(&clients, at_s)), [false, true]);
        assert!(clients.are_unserved(PATIENCE, None));
        clients.end(ONE, 1, false);
        assert!(!clients.are_unserved(PATIENCE, None));
    }

    #[test]
    fn the_latest_request_is_the_last_to_begin() {
        for has_last_failed in [false, true] {
            let mut clients = Clients::default();
            begin_request(&mut clients, ONE, 1);
            begin_request(&mut clients, OTHER, 2);
            clients.end(OTHER, 2, has_last_failed);
            clients.end(ONE, 1, !has_last_failed);
            assert_eq!(are_unserved_at(&clients, 3), has_last_failed);
        }
    }

    #[test]
    fn a_client_that_gives_up_and_asks_again_still_waits() {
        let mut clients = Clients::default();
        begin_request(&mut clients, ONE, 1);
        clients.end(ONE, 1, true);
        begin_request(&mut clients, OTHER, 7);
        clients.end(OTHER, 7, false);
        assert!(!are_unserved_at(&clients, 8));
        begin_request(&mut clients, ONE, 8);
        assert!(are_unserved_at(&clients, 8));
    }

    #[test]
    fn a_crash_fails_a_request_until_it_or_a_later_one_is_answered() {
        for answered in [1, 9] {
            let mut clients = Clients::default();
            begin_request(&mut clients, ONE, 1);
            clients.crash(ONE);
            assert!(are_unserved_at(&clients, 2));
            if answered == 9 {
                begin_request(&mut clients, OTHER, 9);
            }
            clients.end(if answered == 9 { OTHER } else { ONE }, answered, false);
            assert!(!are_unserved_at(&clients, 10));
        }
    }

    #[test]
    fn a_stream_goes_without_after_five_failures_or_a_long_wait() {
        let mut clients = Clients::default();
        for failures in 1..=5 {
            clients.count(Traffic::Failed, Micros::from_s(1));
            assert_eq!(are_unserved_at(&clients, 2), failures == 5);
        }
        clients.count(Traffic::Served, Micros::from_s(2));
        clients.count(Traffic::Asked, Micros::from_s(2));
        assert_eq!([5, 6].map(|at_s| are_unserved_at(&clients, at_s)), [false, true]);
    }
}
