//! One partition of a replicated message log, after [Kafka's design][design]. The sections that comments cite are of
//! [Vanlightly's description][section] of its replication protocol.
//!
//! # What it solves
//! A producer's records must survive the failure of brokers, and each must take effect once in a database.
//!
//! # What it assumes
//! Messages may be lost, duplicated, delayed and reordered. Any node may crash or pause, but disks keep their writes.
//! The database stores an effect and its offset in one step. Clocks decide only when to give up on a node.
//!
//! # How it works
//! The controller's *view* names a leader and the *in-sync set*. Followers fetch the leader's records. The leader's
//! *watermark* is the offset up to which the whole set has them, and only those records are confirmed and delivered.
//!
//! # Why it is safe
//! Every broker in the controller's set has every record up to any watermark. A follower is proposed for the set only
//! when it has the leader's whole log, and the leader waits for it from then on. The leader stops waiting for a member
//! only once the controller has removed it. A new leader comes from the set, so it has those records too. It never
//! fetches from its predecessor again, whose watermark therefore cannot pass what the new leader has.
//!
//! An epoch has one leader, so two logs with the same epoch at an offset agree up to there. A follower thus deletes only
//! records that its leader lacks. The producer's numbers keep repeats out of the log, and offsets keep them out of the database.
//!
//! # What ties a reply to its request
//! - `Ack` repeats the producer's number, which is kept on disk. A late `Produce` is not appended unless its number
//!   exceeds the log's last. A wiped producer reuses numbers, so its new records are ignored or pass for repeats.
//! - `Records` and `Diverged` repeat the fetch's epoch and the end of its log, and count only while both are unchanged.
//!   A late fetch counts only in its epoch, in which a follower never deletes a record that the leader has.
//! - A view answers no particular ping or proposal: a node takes it if its version is higher. A restarted client may
//!   thus take an old one, which costs only time and repeats. A proposal counts only for the version that it names.
//! - `Deliver`, `Applied` and `Committed` name only an offset. That is enough, since what they say of it stays true. A
//!   late `Apply` or `Commit` never lowers an offset. `TooFew` names nothing, and changes nothing.
//! - A broker takes only views that name its disk. Disks' ids have no order, so the controller believes a late ping
//!   from a lost disk, and removes the broker from the set, even if it is the last. A late fetch can then bring it back
//!   with an empty log, but only until its next ping, and it never acts as the leader meanwhile.
//! - In the shop, `Saved`, `Unpublished` and `Published` name an order's number, which is never used again. A late
//!   `Unpublished` can only name an event that the log has. The app gives that up after a timeout.
//!
//! # What is decided here
//! - One node stands for both Kafka's controller quorum and its group coordinator. Offsets count from 1.
//! - A fetch is answered at once, and every write reaches the disk at once. So a broker that restarts stays in the set.
//! - The producer has one record under way, and keeps its counter when it restarts.
//! - The watermark stands still while the set is too small.
//! - A fetch names its sender's disk, whereas Kafka's names the broker's epoch. So a delayed fetch alone cannot bring a
//!   broker that has lost its disk back into the set. Even so, no safety property is claimed after such a loss.
//!
//! [design]: https://kafka.apache.org/documentation/#design
//! [section]: https://github.com/Vanlightly/kafka-tlaplus

mod broker;
mod consumer;
mod controller;
mod follower;
mod leader;
mod message;
mod old;
mod producer;
mod shop;
mod state;

pub use message::{Message, Note, Request, Timer};
pub use state::{Consumer, Disk, Entry, Leader, LogEnd, Node, NodeSet, Producer, View};

use engine::protocols::Edition;
use engine::protocols::variants::Variants;
use engine::sim::{Cx, Micros, NodeId, Protocol};

/// A rule that is left out, or one that is put in.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    None,
    /// The leader confirms a record as soon as it has stored it.
    AcksOne,
    /// The controller elects a broker outside the in-sync set if it finds no other.
    Unclean,
    /// A follower deletes what lies beyond its watermark when it restarts or gets a new leader.
    CutToWatermark,
    /// The leader delivers records beyond its watermark.
    ReadsAhead,
    /// The leader appends a repeated record again.
    NoSequence,
    /// A consumer commits its offset before it applies the record.
    CommitFirst,
    /// The database applies a repeated record again.
    NoOffsetCheck,
    /// The controller elects the highest member of the set instead of the lowest. This is harmless.
    Highest,
    /// The app saves an order, and then publishes its event from memory.
    NoOutbox,
    /// The provider sends an e-mail for every request.
    NoKey,
    /// Both of these.
    NoOutboxNoKey,
}

engine::together!(Variant);

/// The algorithm, with its settings. Its nodes are the brokers, the controller, the database, the producer and the
/// consumers, in that order. A shop has a mail provider after them.
#[derive(Clone, Debug)]
pub struct MessageLog {
    pub brokers: u16,
    pub consumers: u16,
    /// Whether the producer is an app that saves orders in the database, and each record leads to an e-mail.
    pub is_shop: bool,
    /// With fewer members in the in-sync set, nothing is confirmed.
    pub min_in_sync: usize,
    pub timeout: Micros,
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

impl MessageLog {
    pub fn broker_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.brokers).map(NodeId)
    }

    pub fn controller(&self) -> NodeId {
        NodeId(self.brokers)
    }

    pub fn database(&self) -> NodeId {
        NodeId(self.brokers + 1)
    }

    pub fn producer(&self) -> NodeId {
        NodeId(self.brokers + 2)
    }

    pub fn consumer_ids(&self) -> impl Iterator<Item = NodeId> + use<> {
        (self.brokers + 3..self.brokers + 3 + self.consumers).map(NodeId)
    }

    pub fn provider(&self) -> Option<NodeId> {
        self.is_shop.then_some(NodeId(self.brokers + 3 + self.consumers))
    }

    /// The time between two pings, fetches or polls.
    pub fn beat(&self) -> Micros {
        Micros(self.timeout.0 / 5)
    }

    /// Pings the controller, and does what this kind of node repeats all the time.
    fn on_beat(&self, node: &Node, disk: &mut Disk, next_in: Micros, cx: &mut Cx<Self>) {
        cx.send(self.controller(), Message::Ping { disk_id: disk.id });
        match node {
            Node::Broker(Some(leader)) => self.shrink_in_sync_set(leader, disk, cx),
            Node::Broker(None) => self.fetch(disk, true, cx),
            Node::Consumer(consumer) => self.poll(consumer, cx),
            Node::Producer(_) if self.has_outbox() => cx.send(self.database(), Message::ReadOutbox),
            _ => {}
        }
        cx.arm(Timer::Beat, next_in);
    }
}

impl Protocol for MessageLog {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    /// The number of the record that was confirmed, or of the order that was saved.
    type Reply = u32;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.brokers + 3 + self.consumers + u16::from(self.is_shop)
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        let node = match cx.me() {
            me if me == self.controller() => return self.boot_controller(disk, cx),
            me if me == self.database() => return Node::Database,
            me if Some(me) == self.provider() => return Node::Provider,
            me if me == self.producer() => Node::Producer(Producer::default()),
            me if me > self.producer() => Node::Consumer(Consumer::default()),
            _ => self.boot_broker(disk, cx),
        };
        // The nodes do not beat in step.
        let next_in = cx.random().span(Micros(1), self.beat());
        self.on_beat(&node, disk, next_in, cx);
        node
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        use Message::*;
        match (node, message) {
            (Node::Controller { silent }, &Ping { disk_id }) => self.on_ping(silent, disk, from, disk_id, cx),
            (Node::Controller { .. }, &Propose { version, in_sync, disk_id }) => {
                self.on_propose(disk, version, in_sync, disk_id, cx)
            }
            (Node::Controller { .. }, &Commit { generation, offset }) => {
                self.on_commit(disk, from, generation, offset, cx)
            }
            (Node::Broker(leader), &View { view, disk_id, .. }) => self.on_broker_view(leader, disk, view, disk_id, cx),
            (Node::Broker(Some(leader)), &Produce { number }) => self.on_produce(leader, disk, number, cx),
            (Node::Broker(Some(leader)), &Fetch { epoch, end, disk_id, .. }) => {
                self.on_fetch(leader, disk, (from, disk_id), epoch, end, cx)
            }
            (Node::Broker(Some(_)), &Poll { offset }) => self.on_poll(disk, from, offset, cx),
            (Node::Broker(None), Records { epoch, asked, entries, watermark }) => {
                self.on_records(disk, (*epoch, *asked), entries, *watermark, cx)
            }
            (Node::Broker(None), &Diverged { epoch, asked, limit }) => {
                self.on_diverged(disk, (epoch, asked), limit, cx)
            }
            (Node::Producer(producer), &View { view, .. }) => self.on_producer_view(producer, view, cx),
            (Node::Producer(producer), &Ack { number }) => self.on_ack(producer, number, cx),
            (Node::Producer(_), TooFew) => cx.note(Note::Refused),
            (Node::Consumer(consumer), &View { view, .. }) => self.on_consumer_view(consumer, view, cx),
            (Node::Consumer(consumer), &Deliver { offset, number }) => self.on_deliver(consumer, offset, number, cx),
            (Node::Consumer(consumer), &(Applied { offset } | Committed { offset })) => {
                self.on_step_done(consumer, from, offset, cx)
            }
            (Node::Database, &Apply { offset, number }) => self.on_apply(disk, from, offset, number, cx),
            (Node::Database, &Save { number }) => self.on_save(disk, number, cx),
            (Node::Database, ReadOutbox) => self.on_read_outbox(disk, cx),
            (Node::Database, &Published { number }) => self.on_published(disk, number, cx),
            (Node::Producer(app), &Saved { number }) => self.on_saved(app, number, cx),
            (Node::Producer(app), &Unpublished { number }) => self.on_unpublished(app, number, cx),
            (Node::Provider, &Mail { offset, number }) => self.on_mail(disk, from, offset, number, cx),
            _ => {}
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (node, Timer::Beat) => self.on_beat(node, disk, self.beat(), cx),
            (Node::Controller { silent }, Timer::Silence(id)) => self.on_silence(silent, disk, id, cx),
            (Node::Broker(Some(leader)), Timer::Lag(id)) => leader.lagging = leader.lagging.with(id),
            (Node::Producer(app), Timer::Resend) if self.has_outbox() => self.forget_event(app),
            (Node::Producer(producer), Timer::Resend) => self.produce(producer, cx),
            (Node::Producer(app), Timer::ResendOrder) => self.save_order(app, cx),
            (Node::Consumer(consumer), Timer::Resend) => self.send_step(consumer, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, _: Request, cx: &mut Cx<Self>) {
        match node {
            Node::Producer(producer) if producer.unsaved.len() + producer.waiting.len() < producer::WAITING_MAX => {
                self.make_record(producer, disk, cx)
            }
            _ => cx.note(Note::Declined),
        }
    }

    /// The one role is the running leader with the highest epoch.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let leaders = self.broker_ids().zip(nodes).filter_map(|(id, node)| match node {
            Some(Node::Broker(Some(leader))) if role == 0 => Some((leader.epoch, id)),
            _ => None,
        });
        leaders.max().map(|(_, id)| id)
    }
}
