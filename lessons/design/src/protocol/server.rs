//! A server, whose queue can fill with requests that nobody waits for any more.
//!
//! A worker keeps its request until it is answered. An order is first stored, and then charged.
//!
//! A page is read from the cache, or after a miss from the database. A `Call` is one attempt at a request. The boolean
//! in `Got`, `Queried` and `Answer` says whether it succeeded.
//!
//! After several payment timeouts, the circuit *breaker* opens, and the server stops calling the provider. The
//! *fallback* confirms an unpaid order anyway, and keeps it in `disk.orders` to be charged later.
//!
//! [paper]: https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf

use super::{BALANCER, Call, Checks, Disk, Message, Note, PROVIDER, Payment, Shop, Timer, Wait, is_order};
use engine::sim::{Cx, Micros, NodeId};
use litemap::LiteMap;
use std::collections::VecDeque;

pub const WORKERS: usize = 4;
/// The length of a bounded queue.
const QUEUE_MAX: usize = 5;
const CACHE_TIMEOUT: Micros = Micros::from_ms(100);
const DATABASE_TIMEOUT: Micros = Micros::from_ms(800);
const PAYMENT_TIMEOUT: Micros = Micros::from_ms(900);
/// The breaker opens after so many timeouts in a row, for so long.
const BREAKER_TIMEOUTS: u32 = 3;
const BREAKER_OPEN: Micros = Micros::from_s(2);
/// Orders that were put off are charged so often, and so many at a time.
const COLLECT_EVERY: Micros = Micros::from_s(1);
const COLLECT_MAX: usize = 20;
/// The attempt number of such a charge. The attempts of users count from 1.
const DEFERRED_ATTEMPT: u8 = 0;
/// A placeholder, since an order reads no page.
const NO_PAGE: u8 = 0;

/// The work of a server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Server {
    /// The request of each busy worker, with its page and what it waits for.
    pub(crate) workers: LiteMap<Call, (u8, Wait)>,
    pub(crate) queue: VecDeque<(Call, u8)>,
    /// The payments that have timed out in a row.
    timeouts: u32,
    open_until: Micros,
}

impl Server {
    pub(super) fn boot(shop: &Shop, cx: &mut Cx<Shop>) -> Self {
        if shop.design.has_fallback {
            cx.arm(Timer::Tick, COLLECT_EVERY);
        }
        Self::default()
    }

    pub(crate) fn is_breaker_open(&self, shop: &Shop) -> bool {
        shop.design.payment == Payment::Breaker && self.timeouts >= BREAKER_TIMEOUTS
    }

    pub(super) fn on_message(
        &mut self,
        shop: &Shop,
        disk: &mut Disk,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Shop>,
    ) {
        let work = message.call().and_then(|call| self.workers.get(&call)).copied();
        match (message, work) {
            (&Message::Ask(call, page), _) => self.admit(shop, disk, call, page, cx),
            // A deep check goes on to the database, whose `Healthy` is passed back to the balancer.
            (Message::Probe, _) if shop.design.checks == Checks::Deep => cx.send(disk.primary(), Message::Probe),
            (Message::Probe | Message::Healthy, _) => cx.send(BALANCER, Message::Healthy),
            (&Message::Leads(term), _) => disk.hear_of_leader(term, from),
            (Message::Promoted, _) => disk.is_promoted = true,
            (&Message::Got(call, true), Some((_, Wait::Cache))) => self.answer(shop, disk, call, true, cx),
            (&Message::Got(call, false), Some((page, Wait::Cache))) => self.query(disk, call, page, cx),
            (&Message::Queried(call, true), Some((_, Wait::Database))) if is_order(call.request) => {
                self.charge(shop, disk, call, cx);
            }
            (&Message::Queried(call, is_done), Some((page, Wait::Database))) => {
                if is_done {
                    for index in 0..shop.design.caches {
                        cx.send(shop.design.cache(index), Message::Put(page));
                    }
                }
                self.answer(shop, disk, call, is_done, cx);
            }
            // If the fallback has confirmed the order, it is too late to tell the user of a declined card.
            (&(Message::Charged(call) | Message::Declined(call)), _) => {
                disk.orders.remove(call.request);
                if matches!(work, Some((_, Wait::Provider))) {
                    if self.is_breaker_open(shop) {
                        cx.note(Note::BreakerCloses);
                    }
                    self.timeouts = 0;
                    let answer = if *message == Message::Declined(call) {
                        Message::Declined(call)
                    } else {
                        Message::Answer(call, true)
                    };
                    self.finish(shop, disk, call, answer, cx);
                }
            }
            _ => {}
        }
    }

    pub(super) fn on_timer(&mut self, shop: &Shop, disk: &mut Disk, timer: Timer, cx: &mut Cx<Shop>) {
        let Timer::Timeout(call) = timer else { return self.collect(disk, cx) };
        match self.workers.get(&call).copied() {
            Some((page, Wait::Cache)) => self.query(disk, call, page, cx),
            Some((_, Wait::Database)) => self.answer(shop, disk, call, false, cx),
            Some((_, Wait::Provider)) => {
                self.timeouts += 1;
                self.open_until = cx.monotonic() + BREAKER_OPEN;
                if self.timeouts == BREAKER_TIMEOUTS && self.is_breaker_open(shop) {
                    cx.note(Note::BreakerOpens);
                }
                self.fall_back(shop, disk, call, cx);
            }
            None => {}
        }
    }

    /// Gives a request to a worker. If all are busy, it waits, or is refused.
    fn admit(&mut self, shop: &Shop, disk: &Disk, call: Call, page: u8, cx: &mut Cx<Shop>) {
        if self.workers.len() < WORKERS {
            return self.begin(shop, disk, call, page, cx);
        }
        // The notes name the bottleneck: the part that most workers wait for.
        let count = |wait: &Wait| self.workers.values().filter(|(_, awaited)| awaited == wait).count();
        let wait = [Wait::Cache, Wait::Provider, Wait::Database].into_iter().max_by_key(count).unwrap_or(Wait::Cache);
        if shop.design.is_queue_bounded && self.queue.len() >= QUEUE_MAX {
            cx.note(Note::Refuses { call, wait });
            return cx.send(BALANCER, Message::Answer(call, false));
        }
        cx.note(Note::Queues { call, wait, ahead: self.queue.len() as u32 });
        self.queue.push_back((call, page));
    }

    /// Starts a worker on a request: at this server's cache for a page, and otherwise at the database.
    fn begin(&mut self, shop: &Shop, disk: &Disk, call: Call, page: u8, cx: &mut Cx<Shop>) {
        // The network may have copied the message.
        if self.workers.contains_key(&call) {
            return;
        }
        if is_order(call.request) || shop.design.caches == 0 {
            return self.query(disk, call, page, cx);
        }
        self.workers.insert(call, (page, Wait::Cache));
        cx.send(shop.design.cache_of(cx.me()), Message::Get(call, page));
        cx.arm(Timer::Timeout(call), CACHE_TIMEOUT);
    }

    fn query(&mut self, disk: &Disk, call: Call, page: u8, cx: &mut Cx<Shop>) {
        self.workers.insert(call, (page, Wait::Database));
        cx.send(disk.primary(), Message::Query(call));
        cx.arm(Timer::Timeout(call), DATABASE_TIMEOUT);
    }

    /// An open breaker lets one call through in each period, to see whether the provider is back.
    fn charge(&mut self, shop: &Shop, disk: &mut Disk, call: Call, cx: &mut Cx<Shop>) {
        self.workers.insert(call, (NO_PAGE, Wait::Provider));
        if self.is_breaker_open(shop) {
            if cx.monotonic() < self.open_until {
                return self.fall_back(shop, disk, call, cx);
            }
            self.open_until = cx.monotonic() + BREAKER_OPEN;
        }
        cx.send(PROVIDER, Message::Charge(call));
        match shop.design.payment {
            Payment::Wait => cx.disarm(Timer::Timeout(call)),
            Payment::Timeout | Payment::Breaker => cx.arm(Timer::Timeout(call), PAYMENT_TIMEOUT),
        }
    }

    /// The fallback confirms the order, and keeps it on disk to be charged later. Without one, the order fails.
    fn fall_back(&mut self, shop: &Shop, disk: &mut Disk, call: Call, cx: &mut Cx<Shop>) {
        if shop.design.has_fallback {
            disk.orders.insert(call.request);
            cx.note(Note::Defers { order: call.request });
        }
        self.answer(shop, disk, call, shop.design.has_fallback, cx);
    }

    /// Charges orders that were put off: one at a time while payments time out. It takes no worker.
    fn collect(&self, disk: &Disk, cx: &mut Cx<Shop>) {
        for request in disk.orders.iter().take(if self.timeouts == 0 { COLLECT_MAX } else { 1 }) {
            cx.send(PROVIDER, Message::Charge(Call { request, attempt: DEFERRED_ATTEMPT }));
        }
        cx.arm(Timer::Tick, COLLECT_EVERY);
    }

    fn answer(&mut self, shop: &Shop, disk: &Disk, call: Call, is_served: bool, cx: &mut Cx<Shop>) {
        if let Some(&(_, wait)) = self.workers.get(&call).filter(|_| !is_served) {
            cx.note(Note::Fails { call, wait });
        }
        self.finish(shop, disk, call, Message::Answer(call, is_served), cx);
    }

    /// Answers, and gives the worker the next request. It cannot know whether that one's user still waits.
    fn finish(&mut self, shop: &Shop, disk: &Disk, call: Call, answer: Message, cx: &mut Cx<Shop>) {
        self.workers.remove(&call);
        cx.disarm(Timer::Timeout(call));
        cx.send(BALANCER, answer);
        while self.workers.len() < WORKERS
            && let Some((next, page)) = self.queue.pop_front()
        {
            self.begin(shop, disk, next, page, cx);
        }
    }
}
