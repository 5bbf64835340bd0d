//! A distributed file system, after HDFS (Shvachko, Kuang, Radia and Chansler 2010).
//!
//! **What it solves.** Files must outlive the nodes and racks that store them. Data nodes keep several replicas of each
//! block. One name node counts the replicas, and orders copies and deletions. A file has one block here. Packet `k` of
//! a block holds the number `k`, so a length describes the whole contents.
//!
//! **What it assumes.** Disks keep their writes, and the name node's journal survives. A name node without its journal
//! reuses block numbers and stamps, so an old replica can pass for a new one. A checksum reveals every damaged packet.
//! Nodes may crash or pause. Messages may be lost, delayed, reordered and duplicated. Safety needs no clock.
//!
//! **Why it is safe.** An acknowledged packet is on every node of the pipeline, and a pipeline only shrinks. So every
//! member has at least the acknowledged length. Each recovery raises the generation stamp, so a replica that was left
//! behind never counts. The name node counts a replica only if no order can still delete it: orders of an old
//! registration are void, and open orders of the current one are known. It orders a deletion only while it counts
//! another replica. So one replica always remains. That of a node which had crashed before the name node saw a
//! reason to delete is not enough: the holder that is kept must have confirmed an order that was given since then.
//!
//! **What is left out.** There is no standby name node, and a pipeline gets no replacement for a failed node. Data is
//! damaged only in transit, so no scanner checks the disks. The decommissioned nodes are fixed for a run. Messages are
//! no faster within a rack than between racks. More blocks a file would crowd the stage without adding a rule.
//!
//! # What ties a reply to its request
//! - The name node's answers repeat the number of the client's request, which comes from the clock and so grows even
//!   after a wipe. They do not name the call. A client takes a location only with a higher stamp, but any refusal ends
//!   the request that is waiting for the name node, and the file may exist all the same.
//! - An acknowledgement repeats its whole packet, with the stamp. The data of a read names no request: any holder's
//!   complete replica of a closed file will do. The messages of a recovery carry its stamp, which is used only once.
//! - `Registered` repeats the node's nonce, which also comes from the clock. Heartbeats, reports and orders carry the
//!   registration, which is new after a restart on either side. Their counters expose old reports and repeated orders.
//!   Only a wiped name node gives a registration's number out again.
//! - A late packet is ignored if it is stored, and refused below the fence. A wipe loses both defences, so a late first
//!   packet can make a short replica, to which a recovery then cuts the others.
//! - A late `NewStamp` or `Complete` leaves the file as it is. A late `SetRep` can undo a newer one, and a late `Put`
//!   creates another file once its lease has ended. A late `BadBlock` can cost a good replica, but not the last.
//!
//! [paper]: https://doi.org/10.1109/MSST.2010.5496972

mod client;
mod data_node;
mod deletion;
mod heartbeats;
mod message;
mod namespace;
mod old;
mod pipeline;
mod placement;
mod recovery;
mod redundancy;
mod state;
#[cfg(test)]
mod tests;

pub use message::{Call, Header, Message, Note, Order, Packet, Reply, Request, Timer};
pub use state::{Block, DataNode, Disk, Entry, File, Job, NameNode, Node, Nodes, Phase, Replica, State};

use engine::protocols::Edition;
use engine::protocols::variants::{Variants, together};
use engine::sim::{Cx, Lie, Micros, NodeId, Protocol, Random};

/// The number of file names: one for each letter.
pub const FILES_MAX: u16 = 26;
/// The fault of a network card that damages all outgoing file data.
pub const BAD_NIC: Lie = Lie(1);
/// The interval of heartbeats, and of the check for missing replicas, in seconds of cluster time.
const HEARTBEAT_S: u64 = 3;
/// The timeout for each hop of a pipeline, in seconds of cluster time.
pub(crate) const HOP_S: u64 = 2;

/// A rule that is left out or put in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant {
    /// The correct protocol.
    None,
    /// Placement and the count of replicas ignore racks.
    RackBlind,
    /// A report counts even if it is older than an order to delete, and any heartbeat counts as new.
    TrustsOldReport,
    /// A replica counts, and is served, by its block number alone.
    NoStamp,
    /// A heartbeat revives a dead node without a report.
    ForgetsTheReturned,
    /// A checksum error removes only the receiver from the pipeline.
    BlamesTheNext,
    /// An excess replica is deleted regardless of its rack.
    TrimsAnyRack,
    /// No rack gets two replicas of a block.
    OnePerRack,
    /// Placement also checks that a node is not dead.
    SkipsDead,
    /// Only replicas on the nodes of the pipeline count.
    OnlyPipeline,
    /// The name node also checks that a report comes from a data node.
    SenderChecked,
    /// Lease recovery chooses the greatest length.
    Longest,
    /// Lease recovery includes nodes that left the pipeline.
    AsksEverybody,
    /// Lease recovery discards the last packet.
    DropsLast,
    /// Lease recovery also limits the length to a full block.
    Capped,
}
together!(Variant);

/// The configuration. Data nodes come first, rack by rack, followed by the name node and the clients.
#[derive(Clone, Debug)]
pub struct Hdfs {
    /// The number of racks.
    pub racks: u16,
    /// The number of data nodes in a rack. A running cluster has at most 60 in all.
    pub per_rack: u16,
    /// The number of clients.
    pub clients: u16,
    /// The replication factor of a new file.
    pub replication: u16,
    /// The number of packets in a block.
    pub packets: u16,
    /// The holders of each file that exists at the start.
    pub initial: Vec<Vec<NodeId>>,
    /// The simulated length of a second of *cluster time*, in which Hadoop's intervals are given. Runs may compress it.
    pub second: Micros,
    /// The interval of full block reports.
    pub report_s: u64,
    /// The interval of the check for dead nodes.
    pub recheck_s: u64,
    /// The silence after which a writer loses its file.
    pub lease_s: u64,
    /// The time to copy a block.
    pub copy_s: u64,
    /// The most replicas that a data node holds.
    pub capacity: u16,
    /// The nodes that are leaving the cluster. They serve their replicas, but get no new ones.
    pub decommissioned: Nodes,
    /// Whether the name node starts in safe mode.
    pub safe_mode: bool,
    /// The deviations from the correct protocol.
    pub variants: Variants<Variant>,
    /// Which of the faults in `old` it has. The newest edition has none.
    pub edition: Edition,
}

impl Hdfs {
    /// An empty cluster with one client, in real time.
    pub fn new(racks: u16, per_rack: u16) -> Self {
        Self {
            racks,
            per_rack,
            clients: 1,
            replication: 3,
            packets: 4,
            initial: Vec::new(),
            second: Micros::from_s(1),
            report_s: 300,
            recheck_s: 300,
            lease_s: 60,
            copy_s: 1,
            capacity: u16::MAX,
            decommissioned: Nodes(0),
            safe_mode: true,
            variants: Variants::NONE,
            edition: Edition::NEWEST,
        }
    }

    /// Adds a file that exists at the start, with its first replica on this node.
    pub fn preload(&mut self, first: NodeId, random: &mut Random) {
        let mut holders = vec![first];
        let usable = self.data_nodes();
        self.place(&mut holders, self.replication, self.racks, usable, random);
        self.initial.push(holders);
    }

    /// The name node.
    pub fn name_node(&self) -> NodeId {
        NodeId(self.racks * self.per_rack)
    }

    /// All data nodes.
    pub fn data_nodes(&self) -> Nodes {
        Nodes((1 << self.name_node().0) - 1)
    }

    /// These nodes, without the decommissioned ones.
    pub fn staying(&self, nodes: Nodes) -> Nodes {
        Nodes(nodes.0 & !self.decommissioned.0)
    }

    /// Converts seconds of cluster time to simulated time.
    pub fn seconds(&self, count: u64) -> Micros {
        Micros(self.second.0 * count)
    }

    fn has(&self, variant: Variant) -> bool {
        self.variants.has(variant)
    }

    /// Writes the initial files to a disk.
    fn format(&self, disk: &mut Disk, me: NodeId) {
        for (block, holders) in (0..).zip(&self.initial) {
            if me == self.name_node() {
                disk.files.push(File {
                    stamp: 1,
                    len: Some(self.packets),
                    wanted: self.replication,
                    writer: None,
                    pipeline: holders.clone(),
                });
            } else if holders.contains(&me) {
                disk.store(block, Replica::finalized(1, self.packets));
            }
        }
    }
}

impl Protocol for Hdfs {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = Reply;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.name_node().0 + 1 + self.clients
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        if cx.monotonic_us() == 0 && disk.counter == 0 {
            disk.counter = 1;
            self.format(disk, cx.me());
        }
        match cx.me() {
            me if me < self.name_node() => Node::Data(self.boot_data_node(disk, cx)),
            me if me == self.name_node() => Node::Name(self.boot_name_node(disk, cx)),
            _ => Node::Client(None),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match node {
            Node::Name(name) => {
                // A faulty disk can lose a file that is already in memory.
                name.blocks.resize(disk.files.len(), Block::default());
                match message {
                    Message::Register(nonce) => self.on_register(name, disk, from, *nonce, cx),
                    Message::Heartbeat(header) => self.on_heartbeat(name, from, *header, cx),
                    Message::Report(header, only, replicas) => {
                        self.on_report(name, disk, from, (*header, *only, replicas), cx)
                    }
                    Message::BadBlock(block, holder) => self.on_bad_block(name, *block, *holder, cx),
                    Message::Call(op, call) => {
                        let answer = self.on_call(name, disk, (from, *op), *call, cx);
                        cx.send(from, answer.unwrap_or(Message::Answer(*op, Reply::Refused)));
                    }
                    _ => {}
                }
            }
            Node::Data(data) => self.at_data_node(data, disk, from, message, cx),
            Node::Client(job) => self.at_client(job, from, message, cx),
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Name(name), Timer::Monitor) => self.find_dead(name, cx),
            (Node::Name(name), Timer::SafeMode) => {
                name.safe_mode = false;
                cx.note(Note::LeftSafeMode);
            }
            (Node::Name(name), _) => self.check_redundancy(name, disk, cx),
            (Node::Data(data), _) => self.on_data_timer(data, disk, timer, cx),
            (Node::Client(job), _) => self.on_silence(job, cx),
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        disk.counter = cx.monotonic_us().max(disk.counter + 1);
        let op = disk.counter;
        cx.invoke(op, request);
        match node {
            Node::Client(job @ None) => self.begin(job, op, request, cx),
            _ => cx.reply(op, Reply::Busy),
        }
    }

    /// The roles are the name node, and the first and the last node of a pipeline.
    fn select(&self, role: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let writing = nodes.iter().find_map(|node| (*node)?.writing());
        let id = match role {
            0 => self.name_node(),
            1 => *writing?.pipeline.first()?,
            2 => *writing?.pipeline.last()?,
            _ => return None,
        };
        nodes.get(id.index())?.map(|_| id)
    }
}
