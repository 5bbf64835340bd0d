//! Leases with rising tokens (Burrows 2006). The queue uses the same leases as its sessions.
//!
//! The `Book` is the service's durable list of the holder and the waiters. A `Claim` names one attempt of one worker.

use super::{
    Book, Claim, Context, Disk, Entry, Grant, Locks, Message, Mode, Note, Phase, Timer, Token, Variant, Watches,
    Worker, old, queue,
};
use engine::sim::{Micros, NodeId};

/// The first token, as in Kleppmann's example. It is hard to confuse with a value or a worker's number.
const FIRST_TOKEN: Token = 33;

impl Locks {
    /// A restarted service does not know how much time has passed, so every lease begins again.
    pub(super) fn boot_service(&self, book: &Book, cx: &mut Context) -> Watches {
        for entry in &book.entries {
            cx.arm(Timer::Lease(entry.owner), self.ttl);
        }
        if book.blocked {
            cx.arm(Timer::Delay, self.lock_delay);
        }
        Watches::new()
    }

    /// Grants a free lock. A repeated request gets the same token again.
    pub(super) fn on_acquire(&self, book: &mut Book, owner: Claim, sent: Micros, cx: &mut Context) {
        let token = match book.token_of(owner) {
            Some(token) => token,
            None if book.entries.is_empty() && !book.blocked => issue(book, owner, cx),
            None => return cx.send(owner.worker, Message::Busy),
        };
        let grant = self.start_lease(owner, token, sent, cx);
        cx.send(owner.worker, Message::Granted(grant));
    }

    /// The service counts the whole lease from now.
    pub(super) fn start_lease(&self, owner: Claim, token: Token, sent: Micros, cx: &mut Context) -> Grant {
        cx.arm(Timer::Lease(owner), self.ttl);
        Grant { attempt: owner.attempt, token, sent }
    }

    /// Renews a lease that still exists (section 2.8).
    pub(super) fn on_keep_alive(&self, book: &Book, from: NodeId, token: Token, sent: Micros, cx: &mut Context) {
        let Some(entry) = book.entry(token) else {
            return cx.send(from, Message::Lost(token));
        };
        cx.arm(Timer::Lease(entry.owner), self.ttl);
        cx.send(from, Message::Extended(token, sent));
    }

    /// A release must name its token, because the lock may already have another holder.
    pub(super) fn on_release(&self, watches: &mut Watches, book: &mut Book, token: Token, cx: &mut Context) {
        let entry = match self.variants.has(Variant::ReleaseUnchecked) {
            true => book.entries.first().copied(),
            false => book.entry(token),
        };
        let Some(Entry { token, owner }) = entry else {
            return;
        };
        let woken = queue::delete(watches, book, token, cx);
        cx.note(Note::Released(token, woken));
        if book.token_of(owner).is_none() {
            cx.disarm(Timer::Lease(owner));
        }
    }

    /// A silent owner loses its entries. A lock delay gives its last writes time to arrive (section 2.4).
    pub(super) fn on_expiry(&self, watches: &mut Watches, book: &mut Book, owner: Claim, cx: &mut Context) {
        while let Some(token) = book.token_of(owner) {
            let woken = queue::delete(watches, book, token, cx);
            cx.note(Note::Expired(token, woken));
        }
        if self.mode != Mode::Lease {
            return;
        }
        if self.lock_delay == Micros::ZERO {
            return reopen(book, cx);
        }
        book.blocked = true;
        cx.arm(Timer::Delay, self.lock_delay);
    }

    /// A worker receives the lock or a queue entry. It returns any grant that it no longer needs.
    pub(super) fn on_granted(&self, node: &mut Worker, grant: Grant, cx: &mut Context) {
        if node.phase != Phase::Asking || grant.attempt != node.attempt {
            if grant.token != node.token {
                cx.send(Self::SERVICE, Message::Release(grant.token));
            }
            return;
        }
        if !self.count_lease(node, grant.sent, cx) {
            return cx.note(Note::TooLate);
        }
        node.token = grant.token;
        cx.arm(Timer::Renew, self.renewal());
        if self.mode == Mode::Queue {
            node.phase = Phase::Queued;
            cx.disarm(Timer::Job);
            queue::list(node, cx);
        } else {
            self.take(node, cx);
        }
    }

    /// The interval between renewals. A lease survives the loss of one renewal.
    pub fn renewal(&self) -> Micros {
        Micros(self.ttl.0 / 3)
    }

    /// Asks for a renewal (section 2.8).
    pub(super) fn on_renew(&self, node: &Worker, cx: &mut Context) {
        self.request_lease(node, Message::KeepAlive(node.token, cx.monotonic()), cx);
        cx.arm(Timer::Renew, self.renewal());
    }

    /// Sends a request that starts or renews a lease. A waiter that hears nothing would block the lock with it.
    pub(super) fn request_lease(&self, node: &Worker, request: Message, cx: &mut Context) {
        let now = cx.monotonic();
        cx.send(Self::SERVICE, if self.is_unanswered(node, now) { Message::Ping(now) } else { request });
    }

    /// A holder needs no such limit, because its job ends.
    fn is_unanswered(&self, node: &Worker, now: Micros) -> bool {
        node.waits() && now > node.heard + self.ttl && !self.edition.has(old::WAITER_BLOCKS_QUEUE)
    }

    /// The waiter goes on if a grant would have come in time too.
    pub(super) fn on_pong(&self, node: &mut Worker, sent: Micros, cx: &mut Context) {
        let now = cx.monotonic();
        if !self.is_unanswered(node, now) || now >= self.trusted_until(sent) {
            return;
        }
        node.heard = now;
        if node.phase == Phase::Queued {
            self.on_renew(node, cx);
        } else {
            self.ask(node, cx);
        }
    }

    /// A renewal counts once it is confirmed. A waiter also lists the queue, in case an event was lost.
    pub(super) fn on_extended(&self, node: &mut Worker, sent: Micros, cx: &mut Context) {
        if self.count_lease(node, sent, cx) {
            cx.note(Note::Renewed);
        }
        if node.phase == Phase::Queued {
            queue::list(node, cx);
        }
    }

    /// The end of a lease by the worker's count, which leaves out 1 % for drift.
    fn trusted_until(&self, start: Micros) -> Micros {
        start + self.ttl - Micros(self.ttl.0 / 100)
    }

    /// Counts the lease from the sending of the request. Returns false if that gains no time.
    fn count_lease(&self, node: &mut Worker, sent: Micros, cx: &mut Context) -> bool {
        let now = cx.monotonic();
        let start = if self.variants.has(Variant::LeaseFromReply) { now } else { sent };
        let until = self.trusted_until(start);
        let gains = until > now.max(node.until);
        if gains {
            node.until = until;
            cx.arm(Timer::Ends, until - now);
        }
        gains
    }

    /// A waiter starts again. A holder's job runs on until its next check.
    pub(super) fn on_lost(&self, node: &mut Worker, disk: &mut Disk, cx: &mut Context) {
        cx.note(Note::Lost);
        node.until = Micros::ZERO;
        cx.disarm(Timer::Ends);
        cx.disarm(Timer::Renew);
        if node.phase == Phase::Queued {
            self.attempt(node, disk, cx);
        }
    }
}

/// Appends an entry with the next token. Chubby calls it the lock generation number (section 2.4).
pub(super) fn issue(book: &mut Book, owner: Claim, cx: &mut Context) -> Token {
    let token = FIRST_TOKEN.max(book.generation + 1);
    book.generation = token;
    book.entries.push(Entry { token, owner });
    cx.note(Note::Issued(token, owner.worker));
    token
}

/// Makes an expired lock available again.
pub(super) fn reopen(book: &mut Book, cx: &mut Context) {
    book.blocked = false;
    cx.note(Note::Reopened);
}

/// The worker's own count has run out. Nothing interrupts its job.
pub(super) fn on_ends(node: &mut Worker, cx: &mut Context) {
    node.until = Micros::ZERO;
    cx.note(Note::Lapsed);
}
