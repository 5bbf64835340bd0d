//! One of three databases that agree by Raft. The handlers are those of the lesson on Raft, and this file connects them.
//!
//! Each change of the table is an entry of Raft's log. A database makes it once the entry is committed (section 5.3).
//!
//! A Raft server is a database here, and `Waiting::server` is the shop's server that sent an order.
//!
//! [paper]: https://raft.github.io/raft.pdf

use super::database::{append, store};
use super::{Call, Disk, Entry, Message, Note, Orders, PRIMARY, Part, Shop, Timer, old};
use ::raft::embedded::{Group, Host, Member};
use ::raft::protocol::{self as raft, Command, Index, Key, Role};
use engine::sim::{Cx, NodeId};
use std::collections::VecDeque;

// Raft's commands put a value under a key. Here the key says which change is meant, and the value is an order's number.
const ORDER: Key = Key(0);
const DELETION: Key = Key(1);

impl Host for Shop {
    type Command = Command;

    fn message(message: raft::Message) -> Message {
        Message::Raft(message)
    }

    fn timer(timer: raft::Timer) -> Timer {
        Timer::Raft(timer)
    }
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

/// A Raft server, and the orders that wait for a majority.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Replica {
    member: Member,
    waiting: VecDeque<Waiting>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Waiting {
    index: Index,
    server: NodeId,
    call: Call,
}

impl Replica {
    pub(super) fn boot(shop: &Shop, disk: &mut Disk, cx: &mut Cx<Shop>) -> Self {
        let member = Member::boot(Group { first: PRIMARY, edition: old::raft_of(shop) }, &mut disk.raft, cx);
        Self { member, waiting: VecDeque::new() }
    }

    pub(crate) fn role(&self) -> Role {
        self.member.role()
    }

    pub(crate) fn leads(&self) -> bool {
        self.member.leads()
    }

    pub(super) fn on_message(
        &mut self,
        shop: &Shop,
        disk: &mut Disk,
        from: NodeId,
        message: &raft::Message,
        cx: &mut Cx<Shop>,
    ) {
        let notes = self.member.on_message(&mut disk.raft, from, message, cx);
        self.follow_raft(shop, disk, notes, cx);
    }

    pub(super) fn on_timer(&mut self, shop: &Shop, disk: &mut Disk, timer: raft::Timer, cx: &mut Cx<Shop>) {
        let notes = self.member.on_timer(&mut disk.raft, timer, cx);
        self.follow_raft(shop, disk, notes, cx);
        if timer == raft::Timer::Heartbeat && self.leads() {
            announce(shop, disk, cx);
        }
    }

    /// The leader answers the server once the order is committed.
    pub(super) fn order(&mut self, disk: &mut Disk, server: NodeId, call: Call, cx: &mut Cx<Shop>) {
        self.waiting.push_back(Waiting { index: disk.raft.log.last_index() + 1, server, call });
        self.propose(disk, &[Entry::Order(call.request)], cx);
    }

    /// Appends changes to the log.
    pub(super) fn propose(&mut self, disk: &mut Disk, changes: &[Entry], cx: &mut Cx<Shop>) {
        let commands = changes.iter().map(|change| match *change {
            Entry::Order(value) => Command::Put { key: ORDER, value },
            Entry::DeleteAll => Command::Put { key: DELETION, value: 0 },
        });
        self.member.propose(&mut disk.raft, &Vec::from_iter(commands), cx);
    }

    /// Tells what a handler of Raft has done, and applies what it has committed.
    fn follow_raft(&mut self, shop: &Shop, disk: &mut Disk, notes: Vec<raft::Note>, cx: &mut Cx<Shop>) {
        for note in notes {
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
        let commit_index = self.member.commit_index();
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
