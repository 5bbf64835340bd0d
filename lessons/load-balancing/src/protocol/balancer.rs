//! The balancer: its view of the servers, and the path of a request.
//!
//! Round robin works with *credit*. At each request, every candidate earns its weight, and the richest one is chosen
//! and pays the *price*: the sum of all weights. When the candidates change, all credits return to zero. What a server
//! was owed is then *saved*, and decides the order within the later rounds. In *panic mode*, too few servers are
//! usable, and the balancer ignores its health checks.

use super::pick::round_robin;
use super::{
    Ask, Balancing, Candidate, Check, Kind, Message, Note, OPEN_MAX, Outcome, Policy, Timer, Variant, WEIGHT_MAX, old,
    take,
};
use engine::sim::{Cx, Micros, NodeId};

/// The number of choices that a balancer keeps for its statistics.
pub const RECENT: usize = 200;
/// The fixed-point scale of `Backend::saved`: this much saved credit is worth one request.
const SAVED_PER_REQUEST: i64 = 1 << 16;

/// The settings that an operator can change while a balancer runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[allow(missing_docs)]
pub struct Settings {
    pub policy: Policy,
    /// The kind of probe.
    pub check: Check,
    /// Whether failed requests eject a server.
    pub passive: bool,
}

/// A balancer's view of one server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Backend {
    /// The server.
    pub id: NodeId,
    /// The configured weight.
    pub weight: u32,
    /// The percentage of the weight that slow start allows.
    pub ramp_pct: u32,
    /// The seconds since the server last returned.
    pub(super) back_s: u16,
    /// The credit in round robin since the candidates last changed.
    credit: i64,
    /// The credit left over from earlier sets of candidates. It is measured in requests, because the credit that a
    /// request costs changes with the candidates.
    saved: i64,
    /// The requests that were sent to the server and have not ended.
    pub open: u32,
    /// The last load report.
    pub(super) reported: u32,
    /// Whether an operator has drained the server.
    pub drained: bool,
    /// The verdict of the probes.
    pub up: bool,
    /// The number of consecutive probes that contradict this verdict.
    pub contrary: u16,
    /// The unanswered probes.
    pub(super) probes: Vec<u64>,
    /// The number of consecutive failed requests.
    pub errors: u32,
    /// Whether the server is ejected.
    pub ejected: bool,
    /// The length of the last ejection, as a multiple of the base.
    pub(super) times_ejected: u64,
    /// The number of all failed requests.
    pub failed: u32,
    /// How often the server occurs in [`Balancer::recent`].
    pub picked: u32,
}

impl Backend {
    /// Whether the server may get requests outside panic mode.
    pub fn is_usable(&self) -> bool {
        self.up && !self.ejected && !self.drained
    }
}

/// A server that is a candidate for requests. A change to any seat starts a new round of round robin.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Seat {
    /// The server.
    pub id: NodeId,
    /// The configured weight.
    pub weight: u32,
    /// Whether the server is in slow start.
    pub ramping: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Open {
    id: u64,
    server: NodeId,
    /// The user, and its own number for the request.
    user: (NodeId, u64),
}

/// A balancer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Balancer {
    /// The current settings.
    pub settings: Settings,
    /// The view of each server.
    pub backends: Vec<Backend>,
    /// The candidates for the last request.
    pub seats: Vec<Seat>,
    /// Whether the last request was routed in panic mode.
    pub panics: bool,
    /// The latest choices since the last instruction from an operator.
    pub recent: Vec<NodeId>,
    /// The number of the last request or probe.
    pub(super) last_id: u64,
    open: Vec<Open>,
    /// The credit that the last request in round robin cost.
    price: i64,
}

impl Balancer {
    /// The number of servers that meet a condition.
    pub fn count(&self, is: fn(&Backend) -> bool) -> usize {
        self.backends.iter().filter(|it| is(it)).count()
    }

    fn record(&mut self, server: NodeId) {
        if self.recent.len() == RECENT {
            self.backends[self.recent.remove(0).index()].picked -= 1;
        }
        self.recent.push(server);
        self.backends[server.index()].picked += 1;
    }
}

impl Balancing {
    /// A new balancer trusts every server, at its full weight (HAProxy).
    pub(super) fn boot_balancer(&self, cx: &mut Cx<Self>) -> Balancer {
        self.start_probes(self.settings.check, cx);
        cx.arm(Timer::Tick, Micros::from_s(1));
        let backend = |id: NodeId| Backend {
            id,
            weight: if id.0 == 0 { self.first_weight } else { 1 },
            ramp_pct: 100,
            back_s: 0,
            credit: 0,
            saved: 0,
            open: 0,
            reported: 0,
            drained: false,
            up: true,
            contrary: 0,
            probes: Vec::new(),
            errors: 0,
            ejected: false,
            times_ejected: 0,
            failed: 0,
            picked: 0,
        };
        Balancer {
            settings: self.settings,
            backends: self.server_ids().map(backend).collect(),
            seats: Vec::new(),
            panics: false,
            recent: Vec::new(),
            // Numbers start at the clock, so replies from before a crash match no new request.
            last_id: cx.monotonic_us(),
            open: Vec::new(),
            price: 1,
        }
    }

    /// Forwards a request to one of the candidates, or refuses it if there are none (Envoy).
    pub(super) fn route(&self, balancer: &mut Balancer, user: (NodeId, u64), kind: Kind, cx: &mut Cx<Self>) {
        let (user_node, user_request) = user;
        if balancer.open.len() >= OPEN_MAX {
            return cx.send(user_node, Message::Answer(user_request, Outcome::Busy));
        }
        self.find_candidates(balancer, cx);
        let Some(server) = self.choose(balancer, cx) else {
            cx.note(Note::NoServer);
            return cx.send(user_node, Message::Answer(user_request, Outcome::NoServer));
        };
        balancer.last_id += 1;
        let id = balancer.last_id;
        balancer.open.push(Open { id, server, user });
        balancer.backends[server.index()].open += 1;
        balancer.record(server);
        cx.send(server, Message::Forward(id, kind));
        cx.arm(Timer::Request(id), self.timeout);
    }

    /// Whether the share of usable servers is below the panic threshold (Envoy).
    pub fn too_few(&self, balancer: &Balancer) -> bool {
        balancer.count(Backend::is_usable) * 100 < usize::from(self.panic_pct) * balancer.count(|it| !it.drained)
    }

    /// The candidates are the usable servers. Panic mode admits every server that is not drained (Envoy).
    fn find_candidates(&self, balancer: &mut Balancer, cx: &mut Cx<Self>) {
        let has = |variant| self.variants.has(variant);
        let lacks_panic_mode = has(Variant::NoPanic) || has(Variant::EjectsEveryone) || has(Variant::DeepCheck);
        let panics = !lacks_panic_mode && self.too_few(balancer);
        if panics != balancer.panics {
            balancer.panics = panics;
            cx.note(Note::Panic(panics));
        }
        let admitted = |it: &&Backend| it.is_usable() || (panics && !it.drained) || has(Variant::NoFilter);
        let seat = |it: &Backend| Seat { id: it.id, weight: it.weight, ramping: it.ramp_pct < 100 };
        let seats: Vec<Seat> = balancer.backends.iter().filter(admitted).map(seat).collect();
        if seats != balancer.seats {
            // A new round begins. Without saved credit, every change would favour the first servers.
            for it in &mut balancer.backends {
                if !has(Variant::StartsOver) && !self.edition.has(old::STARTS_OVER) {
                    it.saved += (it.credit * SAVED_PER_REQUEST).div_euclid(balancer.price);
                }
                it.credit = 0;
            }
            balancer.seats = seats;
        }
    }

    /// Applies the policy to the candidates.
    fn choose(&self, balancer: &mut Balancer, cx: &mut Cx<Self>) -> Option<NodeId> {
        let is_stale = self.variants.has(Variant::StaleLoad);
        let candidate = |seat: &Seat| {
            let it = &balancer.backends[seat.id.index()];
            Candidate {
                weight: it.weight * it.ramp_pct,
                load: if is_stale { it.reported } else { it.open },
                credit: it.credit,
            }
        };
        let mut pool: Vec<Candidate> = balancer.seats.iter().map(candidate).collect();
        let index = match balancer.settings.policy {
            Policy::RoundRobin if !pool.is_empty() => {
                balancer.price = pool.iter().map(|it| i64::from(it.weight)).sum();
                // Converts saved requests back into credit, at the present price.
                let saved = |seat: &Seat| {
                    (balancer.backends[seat.id.index()].saved * balancer.price).div_euclid(SAVED_PER_REQUEST)
                };
                let saved: Vec<i64> = balancer.seats.iter().map(saved).collect();
                round_robin(&mut pool, &saved, self.variants)
            }
            policy => policy.pick(&mut pool, self.variants, cx.random())?,
        };
        for (seat, candidate) in balancer.seats.iter().zip(pool) {
            balancer.backends[seat.id.index()].credit = candidate.credit;
        }
        Some(balancer.seats[index].id)
    }

    /// Passes a result or a timeout on to the user, and to the passive check (Envoy).
    pub(super) fn finish(&self, balancer: &mut Balancer, id: u64, outcome: Outcome, cx: &mut Cx<Self>) {
        let Some(Open { server, user: (user_node, user_request), .. }) = take(&mut balancer.open, |it| it.id == id)
        else {
            return;
        };
        cx.disarm(Timer::Request(id));
        cx.send(user_node, Message::Answer(user_request, outcome));
        cx.note(Note::Closed(server, outcome));
        let backend = &mut balancer.backends[server.index()];
        backend.open -= 1;
        backend.failed += u32::from(outcome != Outcome::Served);
        if balancer.settings.passive && !self.variants.has(Variant::BlackHole) {
            self.judge_outcome(balancer, server, outcome, cx);
        }
    }

    /// Applies an operator's instruction, and restarts the statistics. Draining and weights follow HAProxy.
    pub(super) fn configure(&self, balancer: &mut Balancer, ask: Ask, cx: &mut Cx<Self>) {
        match ask {
            Ask::Send(_) => return,
            Ask::Drain(id) | Ask::Undrain(id) | Ask::Weight(id, _) if id.0 >= self.servers => {
                return;
            }
            Ask::Drain(id) => balancer.backends[id.index()].drained = true,
            Ask::Undrain(id) => balancer.backends[id.index()].drained = false,
            Ask::Weight(id, weight) => {
                // `WEIGHT_MAX` is in hundredths.
                balancer.backends[id.index()].weight = u32::from(weight).clamp(1, WEIGHT_MAX / 100)
            }
            Ask::Policy(policy) => balancer.settings.policy = policy,
            Ask::Passive(passive) => balancer.settings.passive = passive,
            Ask::Check(check) => {
                balancer.settings.check = check;
                self.start_probes(check, cx);
            }
        }
        balancer.recent.clear();
        balancer.backends.iter_mut().for_each(|it| it.picked = 0);
    }
}
