//! `lesson_counters`, as released.

use engine::i18n::Text;
use engine::protocols::backlog::Backlog;
use engine::protocols::variants::Variants;
use engine::sim::{Lie, Micros, NodeId};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_counters::protocol;
use lesson_counters::protocol::{
    Buffer, Client, Count, Counter, Counters, Disk, Gossip, Identity, Interval, Message, Mode, Node, Note, Outbox,
    Reply, Request, Sealed, Stamp, Ticket, Timer, Variant,
};
use litemap::LiteMap;

const _: () = { use lesson_counters::CountersLesson; };
items!([] lesson_counters {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol { const FLIPS: Lie; const INVENTS: Lie; });
members!([] Buffer { fn is_acked_by(&Buffer, NodeId) -> bool; });
fields!([] Client {
    replica: NodeId, waiting: Option<(Ticket, Request)>, last: Option<Reply>, queue: Backlog<Request>,
});
fields!([] Count { p: i64, n: i64 });
members!([] Count {
    fn of(i64) -> Count; fn value(Count) -> i64; fn zip(Count, Count, fn(i64, i64) -> i64) -> Count;
    fn plus(Count, Count) -> Count; fn covers(Count, Count) -> bool;
});
members!([] Counter {
    fn slots(&Counter) -> &[(Identity, Count)]; fn get(&Counter, Identity) -> Count;
    fn set(&mut Counter, Identity, Count); fn total(&Counter) -> Count;
    fn merge(&mut Counter, &Counter, Variants<Variant>) -> Vec<Identity>;
});
fields!([] Counters {
    mode: Mode, replicas: u16, clients: u16, gossip: Gossip, to_all: bool, gossip_every: Micros, subtracts: bool,
    checksum: bool, lies: u16, retry_after: Micros, write_every: Micros, variants: Variants<Variant>,
});
members!([] Counters {
    fn new(Mode, u16) -> Counters; fn replica_ids(&Counters) -> _; fn peers(&Counters, NodeId) -> _;
    fn is_replica(&Counters, NodeId) -> bool; fn home(&Counters, NodeId) -> NodeId; fn is_lww(&Counters) -> bool;
    fn has_slots(&Counters) -> bool; fn total(&Counters, &Disk) -> Count;
});
fields!([] Disk {
    life: u64, sequence: u64, counter: Counter, sessions: LiteMap<Identity, u64>, total: Count,
    applied: LiteMap<Identity, u64>, outbox: Outbox, stamp: Stamp,
});
members!([] Disk { fn identity(&Disk, NodeId) -> Identity; });
variants!([] Gossip { Push, Pull, Both });
members!([] Gossip { const ALL: [Gossip]; });
fields!([] Identity { node: NodeId, life: u64 });
fields!([] Interval { since: Option<u64> });
variants!([] Message {
    Ask(Ticket, Request), Answer(Ticket, Reply), State(Sealed), Pull, Latest(Count, Stamp), Delta(Interval, Sealed),
    DeltaAck(Interval, u64), Op(Ticket, Vec<i64>), OpAck(Ticket),
});
variants!([] Mode { State, Delta, Op });
variants!([] Node { Replica(Buffer, i64), Client(Client) });
variants!([] Note { Counted(i64), Learned(i64), Duplicate, Gap, Corrupt, Retried(NodeId), QueueFull, GrowOnly });
fields!([] Outbox { amounts: Vec<i64>, last: u64 });
members!([] Outbox { fn unacked(&Outbox, NodeId) -> &[i64]; });
variants!([] Reply { Counted(i64), Value(i64) });
variants!([] Request { Add(u32), Sub(u32), Read });
members!([] Request { fn amount(Request) -> Option<i64>; });
fields!([] Sealed { counter: Counter });
fields!([] Ticket { issuer: Identity, sequence: u64 });
variants!([] Timer { Gossip, Retry, Next });
variants!([] Variant {
    None, PlainLww, MergeAdds, OneMap, RetriesElsewhere, SlotForgotten, OpsUndeduped, SentOnce, KnownKept, NewIgnored,
    Overwrites, Averages, EqualSkipped, RetriesCounted, ZeroSkipped,
});
members!([] Variant { const ALL: [Variant]; });
