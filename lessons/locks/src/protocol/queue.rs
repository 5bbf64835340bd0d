//! The queue of the ZooKeeper recipe. Its five steps are: create, list, compare, watch, and list again.
//!
//! The service keeps the queue in its durable `Book`. An entry's GUID is its `Claim`: the worker and its attempt.

use super::{
    Book, Claim, Context, Disk, Entry, Locks, Message, Mode, Note, Phase, Timer, Token, Variant, Watches, Worker,
    lease, old,
};
use engine::sim::{Micros, NodeId};

/// ZooKeeper's unit of time, as in its sample configuration.
const TICK: Micros = Micros::from_s(2);
/// The longest queue. The limit bounds the work of one step.
const ENTRIES_MAX: usize = 32;

/// ZooKeeper grants a session timeout between 2 and 20 ticks.
pub fn session_timeout(asked: Micros) -> Micros {
    Micros(asked.0.clamp(2 * TICK.0, 20 * TICK.0))
}

/// The name of an entry. ZooKeeper pads the sequence number to ten digits.
pub fn entry_name(token: Token) -> String {
    format!("lock-{token:010}")
}

impl Locks {
    /// Step 1: creates an entry that ends with its session. A repeated request creates another one.
    pub(super) fn on_create(&self, book: &mut Book, owner: Claim, sent: Micros, cx: &mut Context) {
        let token = match book.token_of(owner) {
            Some(token) if self.edition.has(old::SERVICE_FINDS_GUID) && !self.variants.has(Variant::NoGuid) => token,
            _ if book.entries.len() < ENTRIES_MAX => lease::issue(book, owner, cx),
            _ => return cx.send(owner.worker, Message::Busy),
        };
        let grant = self.start_lease(owner, token, sent, cx);
        cx.send(owner.worker, Message::Created(grant));
    }

    /// Whether a worker looks for its own GUID in the queue.
    pub(super) fn looks_for_guid(&self) -> bool {
        self.mode == Mode::Queue && !self.edition.has(old::SERVICE_FINDS_GUID) && !self.variants.has(Variant::NoGuid)
    }

    /// Step 1 had no reply. The entry may exist all the same, and only the queue can tell.
    pub(super) fn search(&self, node: &mut Worker, cx: &mut Context) {
        node.searches = true;
        list(node, cx);
        self.back_off(node, cx);
    }

    /// The worker adopts an entry with its GUID, or repeats step 1. Only a renewal tells it how long its session lasts.
    pub(super) fn on_searched(&self, node: &mut Worker, queue: &[Entry], cx: &mut Context) {
        let Some(entry) = queue.iter().find(|entry| is_own(entry, node, cx.me())) else {
            return self.ask(node, cx);
        };
        cx.note(Note::Found(entry.token));
        (node.phase, node.token) = (Phase::Queued, entry.token);
        cx.disarm(Timer::Job);
        self.on_renew(node, cx);
    }

    /// Step 2 sets no watch. A watch on the whole list would wake every waiter at each change.
    pub(super) fn on_list(&self, book: &Book, from: NodeId, token: Token, cx: &mut Context) {
        let message = match self.edition.has(old::SERVICE_FINDS_GUID) {
            true => Message::Listed(token, tokens(&book.entries)),
            false => Message::Children(token, book.entries.clone()),
        };
        cx.send(from, message);
    }

    /// The queue arrives. A late create may have left a second entry, which the worker's own session would keep alive.
    pub(super) fn on_children(&self, node: &mut Worker, disk: &mut Disk, queue: &[Entry], cx: &mut Context) {
        for entry in queue {
            if self.looks_for_guid() && is_own(entry, node, cx.me()) && entry.token != node.token {
                cx.send(Self::SERVICE, Message::Release(entry.token));
            }
        }
        self.on_listed(node, disk, &tokens(queue), cx);
    }

    /// Steps 3 and 4: the lowest entry holds the lock. Every other entry watches its predecessor.
    pub(super) fn on_listed(&self, node: &mut Worker, disk: &mut Disk, queue: &[Token], cx: &mut Context) {
        let Some(index) = queue.iter().position(|token| *token == node.token) else {
            return self.on_lost(node, disk, cx);
        };
        let ahead = &queue[..index];
        let watched = if self.herd || self.variants.has(Variant::WatchesFirst) {
            ahead.first()
        } else if self.variants.has(Variant::SearchesList) {
            queue.iter().filter(|token| **token < node.token).max()
        } else {
            ahead.last()
        };
        match watched {
            Some(watched) => cx.send(Self::SERVICE, Message::Exists(node.token, *watched)),
            None if cx.monotonic() < node.until => self.take(node, cx),
            None => self.miss_turn(node, disk, cx),
        }
    }

    /// If a waiter's renewals were always confirmed too late, its entry would block the queue. So it starts again.
    fn miss_turn(&self, node: &mut Worker, disk: &mut Disk, cx: &mut Context) {
        cx.note(Note::TooLate);
        if self.edition.has(old::WAITER_BLOCKS_QUEUE) {
            return;
        }
        cx.send(Self::SERVICE, Message::Release(node.token));
        cx.disarm(Timer::Renew);
        self.attempt(node, disk, cx);
    }

    /// Step 5: the deleted entry may have been another waiter, so the worker lists the queue again.
    pub(super) fn on_event(&self, node: &mut Worker, cx: &mut Context) {
        if self.variants.has(Variant::NoRecheck) {
            return self.take(node, cx);
        }
        list(node, cx);
    }
}

/// Step 2: asks for the queue.
pub(super) fn list(node: &Worker, cx: &mut Context) {
    cx.send(Locks::SERVICE, Message::List(node.token));
}

/// Whether an entry has the GUID of this worker's current attempt.
fn is_own(entry: &Entry, node: &Worker, me: NodeId) -> bool {
    (entry.owner.worker, entry.owner.attempt) == (me, node.attempt)
}

fn tokens(queue: &[Entry]) -> Vec<Token> {
    queue.iter().map(|entry| entry.token).collect()
}

/// Step 4: checks an entry and watches it in one operation, so that no deletion is missed.
pub(super) fn on_exists(watches: &mut Watches, book: &Book, token: Token, watched: Token, cx: &mut Context) {
    let Some(waiter) = book.entry(token) else {
        return;
    };
    if book.entry(watched).is_none() {
        cx.send(waiter.owner.worker, Message::Gone(token));
    } else if !watches.contains(&(waiter, watched)) {
        watches.push((waiter, watched));
        cx.note(Note::Watching(token, watched));
    }
}

/// Deletes an entry, and fires each watch on it once. Returns the number of events.
pub(super) fn delete(watches: &mut Watches, book: &mut Book, token: Token, cx: &mut Context) -> u16 {
    book.entries.retain(|entry| entry.token != token);
    let mut woken = 0;
    for (waiter, _) in watches.iter().filter(|(_, watched)| *watched == token) {
        cx.send(waiter.owner.worker, Message::Event(waiter.token));
        woken += 1;
    }
    watches.retain(|(waiter, watched)| waiter.token != token && *watched != token);
    woken
}
