//! The users, whose retries can keep up an overload (section 2.1).
//!
//! New requests keep coming, whatever happens to the earlier ones.
//!
//! [paper]: https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf

use super::cache::PAGES;
use super::message::ORDER_EVERY;
use super::{BALANCER, Call, Disk, Message, Note, Request, Retries, Shop, Timer, about, is_order};
use engine::sim::{Cx, Micros};
use litemap::LiteMap;

/// The mean time between two requests.
pub const GAP: Micros = Micros::from_ms(20);
/// A rush multiplies the rate of requests by this factor.
pub const RUSH_TIMES: u32 = 4;
const TIMEOUT: Micros = Micros::from_ms(1_500);
/// The mean waits before the second and the third attempt.
const BACKOFF: [Micros; 2] = [Micros::from_s(1), Micros::from_s(4)];

/// The requests that have not ended, and figures for the stage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Users {
    /// The current attempt of each open request, with its page, and whether the learner or a script placed it.
    pub(crate) open: LiteMap<Call, (u8, bool)>,
    pub(crate) attempts: u32,
    pub(crate) ended: u32,
    pub(crate) served: u32,
    /// How many of the served requests were orders whose card was declined.
    pub(crate) declined: u32,
    /// A bit for each of the latest requests that ended: whether it was served.
    pub(crate) latest: u64,
}

/// Lets users come, or stops them.
pub fn admit(is_open: bool, disk: &mut Disk, cx: &mut Cx<Shop>) {
    disk.is_open = Some(is_open);
    match is_open {
        true => cx.arm(Timer::Tick, Micros::ZERO),
        false => cx.disarm(Timer::Tick),
    }
}

impl Users {
    pub(super) fn boot(shop: &Shop, disk: &Disk, cx: &mut Cx<Shop>) -> Self {
        if disk.is_open.unwrap_or(shop.is_open) {
            cx.arm(Timer::Tick, Micros::ZERO);
        }
        Self::default()
    }

    /// Places one order, beside whatever else the users do.
    pub(super) fn order(&mut self, disk: &mut Disk, cx: &mut Cx<Shop>) {
        disk.last = (disk.last + 1).next_multiple_of(ORDER_EVERY);
        disk.by_hand = disk.last;
        cx.invoke(disk.last.into(), Request::Order);
        self.begin(disk.last, true, cx);
    }

    pub(super) fn on_message(&mut self, shop: &Shop, disk: &mut Disk, message: &Message, cx: &mut Cx<Shop>) {
        match *message {
            Message::Answer(call, is_served) => self.end_attempt(shop, disk, call, is_served, cx),
            Message::Declined(call) => self.on_declined(call, cx),
            _ => {}
        }
    }

    /// The shop has done its job, so the user does not try again.
    fn on_declined(&mut self, call: Call, cx: &mut Cx<Shop>) {
        let Some((_, is_by_hand)) = self.open.remove(&call) else { return };
        cx.disarm(Timer::Timeout(call));
        self.count(true);
        self.declined += 1;
        cx.note(Note::ToldOfCard { call });
        if is_by_hand {
            cx.give_up(call.request.into());
        }
    }

    fn count(&mut self, is_served: bool) {
        self.ended += 1;
        self.served += u32::from(is_served);
        self.latest = self.latest << 1 | u64::from(is_served);
    }

    pub(super) fn on_timer(&mut self, shop: &Shop, disk: &mut Disk, timer: Timer, cx: &mut Cx<Shop>) {
        match timer {
            Timer::Timeout(call) => {
                cx.note(Note::TimedOut { call });
                self.end_attempt(shop, disk, call, false, cx);
            }
            Timer::Retry(call) => self.ask(call, cx),
            _ => {
                disk.last += 1;
                self.begin(disk.last, false, cx);
                let times = if disk.is_rush == Some(true) { RUSH_TIMES } else { 1 };
                let gap = about(Micros(GAP.0 / u64::from(times)), cx);
                cx.arm(Timer::Tick, gap);
            }
        }
    }

    fn begin(&mut self, request: u32, is_by_hand: bool, cx: &mut Cx<Shop>) {
        let (call, page) = (Call { request, attempt: 1 }, cx.random().below(PAGES.into()) as u8);
        self.open.insert(call, (page, is_by_hand));
        self.ask(call, cx);
    }

    fn ask(&mut self, call: Call, cx: &mut Cx<Shop>) {
        if let Some(&(page, _)) = self.open.get(&call) {
            self.attempts += 1;
            cx.send(BALANCER, Message::Ask(call, page));
            cx.arm(Timer::Timeout(call), TIMEOUT);
        }
    }

    /// Tries again, or ends the request. The answer to an attempt that has timed out is ignored.
    fn end_attempt(&mut self, shop: &Shop, disk: &mut Disk, call: Call, is_served: bool, cx: &mut Cx<Shop>) {
        let Some((page, is_by_hand)) = self.open.remove(&call) else { return };
        cx.disarm(Timer::Timeout(call));
        let backoff = BACKOFF.get(usize::from(call.attempt) - 1);
        if let Some(&backoff) = backoff.filter(|_| !is_served && shop.design.retries != Retries::Off) {
            let next = Call { attempt: call.attempt + 1, ..call };
            let wait = if shop.design.retries == Retries::Backoff { about(backoff, cx) } else { Micros::ZERO };
            self.open.insert(next, (page, is_by_hand));
            return cx.arm(Timer::Retry(next), wait);
        }
        self.count(is_served);
        if is_served && is_order(call.request) {
            disk.orders.insert(call.request);
        }
        cx.note(Note::Ended { call, is_served });
        match (is_by_hand, is_served) {
            (false, _) => {}
            (true, true) => cx.reply(call.request.into(), call.request),
            // The order may have been stored and charged all the same.
            (true, false) => cx.give_up(call.request.into()),
        }
    }
}
