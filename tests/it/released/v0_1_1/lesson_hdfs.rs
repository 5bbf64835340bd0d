//! `lesson_hdfs`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Lie, Micros, NodeId, Random};
use kit::entry::{BeginHunt, Entry as EntryEntry, Opening};
use kit::session::{About, Track};
use lesson_hdfs::protocol;
use lesson_hdfs::protocol::{
    Block, Call, DataNode, Disk, Entry, File, Hdfs, Header, Job, Message, NameNode, Node, Nodes, Note, Order, Packet,
    Phase, Replica, Reply, Request, State, Timer, Variant,
};

const _: () = { use lesson_hdfs::HdfsLesson; };
items!([] lesson_hdfs {
    const ABOUT: &About; const ENTRY: EntryEntry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol { const BAD_NIC: Lie; const FILES_MAX: u16; });
fields!([] Block { live: Nodes, corrupt: Nodes, pending: Nodes, since: Micros });
variants!([] Call { Begin(Request), NewStamp(u16, Nodes), Renew(u16), Complete(u16) });
fields!([] DataNode { header: Header });
fields!([] Disk { counter: u64, files: Vec<File>, replicas: Vec<Replica> });
members!([] Disk { fn replica(&Disk, u16) -> Replica; });
fields!([] Entry { nonce: u64, known: Header, heard: Micros, orders: Vec<Order>, transfers: u16 });
fields!([] File { stamp: u32, len: Option<u16>, wanted: u16, writer: Option<(NodeId, u64)>, pipeline: Vec<NodeId> });
members!([] File { fn matches(&File, Replica) -> bool; });
fields!([] Hdfs {
    racks: u16, per_rack: u16, clients: u16, replication: u16, packets: u16, initial: Vec<Vec<NodeId>>, second: Micros,
    report_s: u64, recheck_s: u64, lease_s: u64, copy_s: u64, capacity: u16, decommissioned: Nodes, safe_mode: bool,
    variants: Variants<Variant>,
});
members!([] Hdfs {
    fn rack(&Hdfs, NodeId) -> u16; fn racks_of(&Hdfs, Nodes) -> u16; fn shares_rack(&Hdfs, NodeId, Nodes) -> bool;
    fn next_target(&Hdfs, &[NodeId], u16, &dyn Fn(NodeId) -> bool, &mut Random) -> Option<NodeId>;
    fn queue(&Hdfs, Nodes, u16) -> Option<u8>; fn new(u16, u16) -> Hdfs; fn preload(&mut Hdfs, NodeId, &mut Random);
    fn name_node(&Hdfs) -> NodeId; fn data_nodes(&Hdfs) -> Nodes; fn staying(&Hdfs, Nodes) -> Nodes;
    fn seconds(&Hdfs, u64) -> Micros;
});
fields!([] Header { registration: u64, changes: u32, done: u32 });
fields!([] Job { op: u64, phase: Phase, retries: u16, renewed: Micros, packet: Packet });
variants!([] Message {
    Register(u64), Registered(u64, u64), Reregister(u64), Heartbeat(Header), Orders(Header, Vec<Order>), ReportNow,
    Report(Header, Option<u16>, Vec<Replica>), Call(u64, Call), Located(u64, u16, u32, Vec<NodeId>), Answer(u64, Reply),
    Write(Packet, bool), Ack(Packet, Nodes, bool), Read(u16, u32), Data(u16, Replica, bool), BadBlock(u16, NodeId),
    InitRecovery(u16, u32), Found(u16, Replica), Truncate(u16, u32, u16),
});
fields!([] NameNode {
    blocks: Vec<Block>, entries: Vec<Entry>, reported: Nodes, stale: Nodes, dead: Nodes, safe_mode: bool,
    threshold_reached: bool,
});
variants!([] Node { Name(NameNode), Data(DataNode), Client(Option<Job>) });
members!([] Node { fn writing(&Node) -> Option<&Packet>; });
fields!([] Nodes { 0: u64 });
members!([] Nodes {
    fn of(&[NodeId]) -> Nodes; fn has(Nodes, NodeId) -> bool; fn set(&mut Nodes, NodeId, bool); fn size(Nodes) -> u16;
    fn only(Nodes, &dyn Fn(NodeId) -> bool) -> Nodes; fn pick(Nodes, &mut Random) -> Option<NodeId>;
});
variants!([] Note {
    LeftSafeMode, Placed(u16, Nodes), Acked(u16, u16), Dropped(Nodes, bool), Skipped(NodeId), Restamped(u16, u32),
    Expired(u16), Truncated(u16, u16, u16), Closed(u16, u16), Stale(NodeId), Dead(NodeId), Copying(u16, NodeId),
    Copied(u16, NodeId), Outdated(u16, NodeId), Excess(u16, NodeId), Bad(u16, NodeId), Unknown(u16, NodeId),
    Deleted(u16, Replica),
});
variants!([] Order { Copy(u16, NodeId), Delete(u16), Recover(u16, u32, Nodes) });
fields!([] Packet { block: u16, stamp: u32, number: u16, writer: NodeId, pipeline: Vec<NodeId> });
variants!([] Phase { Calling(Call), Writing, Reading });
fields!([] Replica { state: State, stamp: u32, fence: u32, len: u16 });
members!([] Replica { fn finalized(u32, u16) -> Replica; });
variants!([] Reply { Written(u16, u16), Read(u16, u16), Done, Unreadable, Failed, Refused, Busy });
variants!([] Request { Put, Get(Option<u16>), SetRep(u16, u16) });
variants!([] State { Finalized, Rbw, Rwr, Absent });
variants!([] Timer { Heartbeat, Report, Ack(u16), Copy(u16, NodeId), Recovery, Monitor, Redundancy, SafeMode, Retry });
variants!([] Variant {
    None, RackBlind, TrustsOldReport, NoStamp, ForgetsTheReturned, BlamesTheNext, TrimsAnyRack, OnePerRack, SkipsDead,
    OnlyPipeline, SenderChecked, Longest, AsksEverybody, DropsLast, Capped, FirstEdition,
});
members!([] Variant { const ALL: [Variant]; });
