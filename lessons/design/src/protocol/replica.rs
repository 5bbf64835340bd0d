//! One of three databases that agree by Raft. The handlers are those of the lesson on Raft, and this file connects them.
//!
//! Each change of the table is an entry of Raft's log. A database makes it once the entry is committed (section 5.3).
//!
//! Each method runs a handler of Raft into a buffer of `Effects`. `pass_on` then turns those into the shop's messages,
//! timers and notes. A Raft server is a database here, and `Waiting::server` is the shop's server that sent an order.
//!
//! [paper]: https://raft.github.io/raft.pdf

use super::database::{append, store};
use super::{Call, Disk, Entry, Message, Note, Orders, PRIMARY, Part, Shop, Timer};
use ::raft::protocol::{self as raft, Command, Index, Key, Raft, Role};
use engine::protocols::Edition;
use engine::sim::{Cx, Effects, Micros, NodeId, Protocol, TimerOp};
use std::collections::VecDeque;

// Raft's commands put a value under a key. Here the key says which change is meant, and the value is an order's number.
const ORDER: Key = Key(0);
const DELETION: Key = Key(1);

fn settings(edition: Edition) -> Raft {
    let (servers, clients) = (3, 0);
    Raft {
        election_timeout_min: Micros::from_ms(300),
        election_timeout_max: Micros::from_ms(600),
        pre_vote: true,
        check_quorum: true,
        no_op: true,
        edition: if edition.is_before(3) { Edition::FIRST } else { Edition::NEWEST },
        ..Raft::new(servers, clients)
    }
}

/// Raft numbers its servers from zero.
fn in_raft(id: NodeId) -> NodeId {
    NodeId(id.0 - PRIMARY.0)
}

/// `None` for the empty entry of a new leader.
fn change(entry: &raft::Entry) -> Option<Entry> {
    match entry.command {
        Command::Put { key: ORDER, value } => Some(Entry::Order(value)),
        Command::Put { .. } => Some(Entry::DeleteAll),
        _ => None,
    }
}

/// The table as it will be once the whole log is applied. A new leader has every committed entry, but may not know yet
/// that they are committed (section 8).
pub fn table_to_be(disk: &Disk) -> Orders {
    let mut orders = disk.orders.clone();
    for entry in disk.raft.log.from(disk.applied + 1, usize::MAX).iter().filter_map(change) {
        orders.apply(entry);
    }
    orders
}

/// The term of an append, and the indexes of its entries.
fn span(message: &Message) -> Option<(raft::Term, core::ops::Range<Index>)> {
    let Message::Raft(raft::Message::AppendEntries(append)) = message else { return None };
    let first = append.prev_log_index + 1;
    Some((append.term, first..first + append.entries.len() as Index))
}

/// Whether a message must wait in the database's work queue. Only an append that makes the log longer does.
pub fn is_work(disk: &Disk, message: &Message) -> bool {
    span(message).is_some_and(|(_, indexes)| !indexes.is_empty() && indexes.end > disk.raft.log.last_index() + 1)
}

/// Whether one append has all entries of another. A leader repeats entries until they are acknowledged.
pub fn covers(one: &Message, other: &Message) -> bool {
    let Some(((term, indexes), (other_term, others))) = span(one).zip(span(other)) else { return false };
    term == other_term && indexes.start <= others.start && others.end <= indexes.end
}

/// Runs one of Raft's handlers with this node's clocks and random numbers.
fn run<T>(
    edition: Edition,
    cx: &mut Cx<Shop>,
    effects: &mut Effects<Raft>,
    handler: impl FnOnce(&Raft, &mut Cx<Raft>) -> T,
) -> T {
    let monotonic_us = cx.monotonic_us();
    let inner = Cx::new(in_raft(cx.me()), cx.now_us(), cx.lie(), cx.random(), effects);
    handler(&settings(edition), &mut inner.with_monotonic_us(monotonic_us))
}

/// A Raft server, and the orders that wait for a majority.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    /// The shop's edition.
    edition: Edition,
    node: raft::Node,
    waiting: VecDeque<Waiting>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    index: Index,
    server: NodeId,
    call: Call,
}

impl Replica {
    /// The first database stands for election at once, so that the shop opens with the usual primary.
    pub(super) fn boot(shop: &Shop, disk: &mut Disk, cx: &mut Cx<Shop>) -> Self {
        let mut effects = Effects::new();
        let node = run(shop.edition, cx, &mut effects, |raft, cx| raft.boot(&mut disk.raft, cx));
        let mut replica = Self { edition: shop.edition, node, waiting: VecDeque::new() };
        replica.pass_on(shop, disk, effects, cx);
        if cx.me() == PRIMARY && disk.raft.current_term == 0 {
            cx.arm(Timer::Raft(raft::Timer::Election), Micros::ZERO);
        }
        replica
    }

    pub(crate) fn role(&self) -> Role {
        self.node.server().map_or(Role::Follower, |server| server.role)
    }

    pub(crate) fn leads(&self) -> bool {
        self.role() == Role::Leader
    }

    pub(super) fn on_message(
        &mut self,
        shop: &Shop,
        disk: &mut Disk,
        from: NodeId,
        message: &raft::Message,
        cx: &mut Cx<Shop>,
    ) {
        let mut effects = Effects::new();
        run(self.edition, cx, &mut effects, |raft, cx| {
            raft.on_message(&mut self.node, &mut disk.raft, in_raft(from), message, cx)
        });
        self.pass_on(shop, disk, effects, cx);
    }

    pub(super) fn on_timer(&mut self, shop: &Shop, disk: &mut Disk, timer: raft::Timer, cx: &mut Cx<Shop>) {
        let mut effects = Effects::new();
        run(self.edition, cx, &mut effects, |raft, cx| raft.on_timer(&mut self.node, &mut disk.raft, timer, cx));
        self.pass_on(shop, disk, effects, cx);
        if timer == raft::Timer::Heartbeat && self.leads() {
            announce(shop, disk, cx);
        }
    }

    /// The leader answers the server once the order is committed.
    pub(super) fn order(&mut self, shop: &Shop, disk: &mut Disk, server: NodeId, call: Call, cx: &mut Cx<Shop>) {
        self.waiting.push_back(Waiting { index: disk.raft.log.last_index() + 1, server, call });
        self.propose(shop, disk, &[Entry::Order(call.request)], cx);
    }

    /// Appends changes to the log, by sending this leader a client's request for each. Raft ignores a request whose
    /// sequence number is not new, so the entry's log index serves as that number.
    pub(super) fn propose(&mut self, shop: &Shop, disk: &mut Disk, changes: &[Entry], cx: &mut Cx<Shop>) {
        let mut effects = Effects::new();
        for change in changes {
            let command = match *change {
                Entry::Order(value) => Command::Put { key: ORDER, value },
                Entry::DeleteAll => Command::Put { key: DELETION, value: 0 },
            };
            let request = raft::Message::ClientRequest { sequence: disk.raft.log.last_index() + 1, command };
            // An append carries the unacknowledged entries, so only the last change's messages need to be sent.
            effects.sends.clear();
            run(self.edition, cx, &mut effects, |raft, cx| {
                raft.on_message(&mut self.node, &mut disk.raft, cx.me(), &request, cx)
            });
        }
        self.pass_on(shop, disk, effects, cx);
    }

    /// Does in the shop what a handler of Raft has asked for, and applies what it has committed.
    fn pass_on(&mut self, shop: &Shop, disk: &mut Disk, effects: Effects<Raft>, cx: &mut Cx<Shop>) {
        for (to, message) in effects.sends {
            if !matches!(message, raft::Message::ClientReply { .. }) {
                cx.send(NodeId(to.0 + PRIMARY.0), Message::Raft(message));
            }
        }
        for timer in effects.timers {
            match timer {
                TimerOp::Arm(timer, delay) => cx.arm(Timer::Raft(timer), delay),
                TimerOp::Disarm(timer) => cx.disarm(Timer::Raft(timer)),
            }
        }
        for note in effects.notes {
            match note {
                raft::Note::BecameCandidate { term } => cx.note(Note::Stands { term }),
                raft::Note::SteppedDown { .. } => cx.note(Note::Follows),
                raft::Note::BecameLeader { term } => {
                    disk.hear_of_leader(term, cx.me());
                    cx.note(Note::Elected { term });
                    announce(shop, disk, cx);
                }
                _ => {}
            }
        }
        self.apply(disk, cx);
    }

    /// Applies the committed entries, and answers their orders. If this database no longer leads, all waiting orders
    /// fail, although a later leader may still commit them.
    fn apply(&mut self, disk: &mut Disk, cx: &mut Cx<Shop>) {
        let commit_index = self.node.server().map_or(0, |server| server.commit_index);
        while disk.applied < commit_index {
            disk.applied += 1;
            match disk.raft.log.get(disk.applied).and_then(change) {
                Some(Entry::Order(order)) => store(disk, order),
                Some(deletion) => append(disk, deletion),
                None => {}
            }
        }
        let leads = self.leads();
        while let Some(&order) = self.waiting.front().filter(|order| !leads || order.index <= commit_index) {
            self.waiting.pop_front();
            cx.send(order.server, Message::Queried(order.call, leads));
            if leads {
                cx.note(Note::Commits { order: order.call.request });
            }
        }
    }
}

/// Tells the servers and the backup who leads.
fn announce(shop: &Shop, disk: &Disk, cx: &mut Cx<Shop>) {
    for id in shop.design.nodes(|part| matches!(part, Part::Server(_) | Part::Backup)) {
        cx.send(id, Message::Leads(disk.raft.current_term));
    }
}
