//! A caching resolver (RFC 1034, section 5.3.3) with negative answers (RFC 2308) and stale answers (RFC 8767).
//!
//! A fresh cache entry is answered at once. Otherwise the user waits while the resolver tries the name servers in turn.
//! An expired entry is *stale*, and is served only if they are slow or all fail. Such a failure is remembered for
//! `recheck_s`, during which no new lookup begins. A *negative* answer says that a name has no address.

use super::{Answer, DAY_S, Data, Disk, Dns, Entry, Job, Message, Name, Note, Timer, Variant, after};
use engine::sim::{Cx, Micros, NodeId};

/// The first timeout of a query, as in Unbound. It doubles with each try.
const FIRST_TIMEOUT: Micros = Micros::from_ms(376);
/// The first user's wait before a stale answer. Later users share the running timer.
const CLIENT_TIMEOUT: Micros = Micros::from_ms(1_800);
/// The largest TTL of a stale answer.
pub const STALE_TTL_S: u32 = 30;
/// The largest TTL of a negative answer.
const NEGATIVE_MAX_S: u32 = 10_800;
/// How long [`Variant::TtlFloor`] uses every address.
const FAULTY_FLOOR_S: u32 = 300;

/// A resolver's state for one name.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Resolver {
    /// The latest answer, which may have expired.
    pub entry: Option<Entry>,
    name: Name,
    failed_at_us: Option<i64>,
    lookup: Option<Lookup>,
    /// The latest query of each waiting user.
    waiting: Vec<(NodeId, u64)>,
}

/// An open query to the name servers.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
struct Lookup {
    id: u64,
    /// The rank of the name server that was asked last.
    server: u16,
    tries: u16,
}

impl Resolver {
    pub(super) fn new(name: Name) -> Self {
        Self { entry: None, name, failed_at_us: None, lookup: None, waiting: Vec::new() }
    }

    pub(super) fn flush(&mut self) {
        (self.entry, self.failed_at_us) = (None, None);
    }

    fn answer_all(&mut self, answer: Answer, cx: &mut Cx<Dns>) {
        let name = self.name;
        cx.disarm(Timer::Client(name));
        for (user, id) in self.waiting.drain(..) {
            cx.send(user, Message::Response { id, name, answer });
        }
    }

    fn end_lookup(&mut self, answer: Answer, cx: &mut Cx<Dns>) {
        self.lookup = None;
        cx.disarm(Timer::Try(self.name));
        self.answer_all(answer, cx);
    }
}

impl Dns {
    /// Answers from the cache if possible. Otherwise all users share one lookup (RFC 1034, section 5.3.3).
    pub(super) fn on_query(&self, resolver: &mut Resolver, disk: &mut Disk, user: NodeId, id: u64, cx: &mut Cx<Self>) {
        let (name, now) = (resolver.name, cx.now_us());
        if let Some(answer) = self.cached(resolver, now) {
            cx.note(Note::Hit);
            return cx.send(user, Message::Response { id, name, answer });
        }
        let stale = self.stale(resolver, now);
        let has_failed = resolver.failed_at_us.is_some_and(|at| now < after(at, self.recheck_s));
        if has_failed || (stale.is_some() && self.variants.has(Variant::StaleFirst)) {
            let answer = stale.unwrap_or(Answer::FAILURE);
            return cx.send(user, Message::Response { id, name, answer });
        }
        if stale.is_some() && resolver.waiting.is_empty() {
            cx.arm(Timer::Client(name), CLIENT_TIMEOUT);
        }
        match resolver.waiting.iter_mut().find(|(other, _)| *other == user) {
            Some((_, latest)) => *latest = id.max(*latest),
            None => resolver.waiting.push((user, id)),
        }
        if resolver.lookup.is_none() {
            let server = cx.random().between(0, self.secondaries.into()) as u16;
            resolver.lookup = Some(Lookup { id: disk.next_id(), server, tries: 0 });
            self.try_next(resolver, cx);
        }
    }

    /// The answer that the resolver treats as fresh.
    pub fn cached(&self, resolver: &Resolver, now_us: i64) -> Option<Answer> {
        let entry = resolver.entry?;
        let Some(mut answer) = entry.fresh(now_us) else {
            // The entry has expired. Two faulty variants go on using it, with a TTL of zero.
            let kept_s = match entry.answer.data {
                Data::NxDomain if self.variants.has(Variant::NegativeTooLong) => DAY_S,
                Data::One(_) | Data::Both if self.variants.has(Variant::TtlFloor) => FAULTY_FLOOR_S,
                _ => return None,
            };
            return (now_us < after(entry.since_us, kept_s)).then_some(Answer::fresh(entry.answer.data, 0));
        };
        if self.variants.has(Variant::FullTtl) {
            answer.ttl_s = entry.answer.ttl_s;
        }
        if self.variants.has(Variant::CapsTwice) {
            answer.ttl_s = answer.ttl_s.min(DAY_S);
        }
        Some(answer)
    }

    /// The expired answer that the resolver may fall back on.
    pub fn stale(&self, resolver: &Resolver, now_us: i64) -> Option<Answer> {
        resolver.entry?.stale(now_us, self.max_stale_s, STALE_TTL_S)
    }

    /// Asks the next name server, or gives up after asking each one twice (RFC 1034, section 5.3.3).
    pub(super) fn try_next(&self, resolver: &mut Resolver, cx: &mut Cx<Self>) {
        let Some(lookup) = &mut resolver.lookup else {
            return;
        };
        let (id, name, servers) = (lookup.id, resolver.name, self.secondaries + 1);
        if lookup.tries == 2 * servers {
            resolver.failed_at_us = Some(cx.now_us());
            cx.note(Note::AllFailed(name));
            let stale = self.stale(resolver, cx.now_us());
            return resolver.end_lookup(stale.unwrap_or(Answer::FAILURE), cx);
        }
        lookup.server = (lookup.server + 1) % servers;
        cx.send(self.id(Job::NameServer, lookup.server), Message::Query { id, name });
        cx.arm(Timer::Try(name), Micros(FIRST_TIMEOUT.0 << lookup.tries));
        lookup.tries += 1;
    }

    /// Caches a name server's answer, even a negative one, and passes it on (RFC 2308, section 5).
    pub(super) fn on_response(
        &self,
        resolver: &mut Resolver,
        from: NodeId,
        id: u64,
        answer: Answer,
        cx: &mut Cx<Self>,
    ) {
        let Some(lookup) = resolver.lookup.filter(|lookup| lookup.id == id) else {
            return;
        };
        let entry = Entry::new(answer, cx.now_us());
        let entry = match answer.data {
            // Only a failure of the server that was asked last moves the lookup on.
            Data::ServFail if self.job(from).1 == lookup.server => {
                return self.try_next(resolver, cx);
            }
            Data::ServFail => return,
            Data::NxDomain | Data::Empty => entry.limited(0, NEGATIVE_MAX_S),
            Data::One(_) | Data::Both => entry.limited(self.min_ttl_s, DAY_S),
        };
        (resolver.entry, resolver.failed_at_us) = (Some(entry), None);
        cx.note(Note::Fetched(resolver.name, answer));
        resolver.end_lookup(entry.answer, cx);
    }

    /// Gives the waiting users a stale answer while the lookup continues (RFC 8767, section 5).
    pub(super) fn on_client_timer(&self, resolver: &mut Resolver, cx: &mut Cx<Self>) {
        if let Some(answer) = self.stale(resolver, cx.now_us()) {
            resolver.answer_all(answer, cx);
        }
    }
}
