//! `lesson_logs_and_clocks`, as released.

use engine::checks::Watch;
use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId, Record, World};
use kit::entry::{BeginHunt, Entry as EntryEntry, Opening};
use kit::session::{About, Track};
use lesson_logs_and_clocks::{properties, protocol};
use lesson_logs_and_clocks::protocol::{
    Backup, Clocks, Comparison, Disk, Entry, Event, Hybrid, Log, Message, Node, Note, Order, Request, Stamp, Standing,
    Timer, Variant,
};

const _: () = { use lesson_logs_and_clocks::ClocksLesson; };
items!([] lesson_logs_and_clocks {
    const ABOUT: &About; const ENTRY: EntryEntry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] properties {
    fn ahead_us(&Entry) -> i64; fn concurrent_pair(&World<Clocks>, &[Record<Clocks>], u32) -> Option<[&Entry; 2]>;
    fn entry_of(&World<Clocks>, (NodeId, u32)) -> Option<&Entry>; fn has_collected(&[Record<Clocks>]) -> bool;
    fn is_complete(&World<Clocks>) -> bool; fn properties(&Clocks) -> Vec<Watch<Clocks>>;
    fn written(&World<Clocks>, &[Record<Clocks>]) -> Option<&Entry>;
});
const _: () = { use lesson_logs_and_clocks::protocol::Never; };
items!([] protocol {
    const PAYMENT: i64; fn includes(&[u32], (NodeId, u32)) -> bool; fn is_consistent(&Log, &[u32]) -> bool;
    fn sorted(&Log, Order) -> Vec<(&Entry, Standing)>; fn sorted_since(&Log, Order, usize) -> Vec<(&Entry, Standing)>;
    fn span_us(Micros) -> i64;
});
fields!([] Backup { banks: Vec<i64>, on_the_way: i64 });
members!([] Backup {
    fn of(&Log, Order, u32, u16) -> Backup; fn at_cut(&Log, &[u32], u16) -> Backup; fn sum(&Backup) -> i64;
    fn too_much(&Backup) -> i64;
});
fields!([] Clocks {
    banks: u16, order: Order, bound: Option<Micros>, backs_up: bool, act_every: Micros, variants: Variants<Variant>,
});
members!([] Clocks { fn new(u16) -> Clocks; fn collector(&Clocks) -> NodeId; fn bank_ids(&Clocks) -> _; });
fields!([] Comparison { entries: [(NodeId, u32); 2], is_ordered: bool });
fields!([] Disk {
    log: Log, confirmed: u32, order: Order, line: u32, cut: Vec<u32>, snapshot_at: Option<Hybrid>,
    counts: Vec<Option<u32>>, compared: Option<Comparison>,
});
fields!([] Entry { bank: NodeId, number: u32, event: Event, clock_us: i64, stamp: Stamp });
members!([] Entry { fn causes(&Entry) -> _; fn is(&Entry, (NodeId, u32)) -> bool; });
variants!([] Event { Checked, Paid { to: NodeId }, WasPaid { by: NodeId, entry: u32 } });
fields!([] Hybrid { time_us: i64, count: u32 });
members!([] Hybrid { const FIRST: Hybrid; });
members!([] Log {
    fn push(&mut Log, Entry); fn top(&Log, Order, u32) -> Option<&[usize]>; fn within(&Log, &[u32]) -> _;
    fn len(&Log) -> usize; fn is_empty(&Log) -> bool; fn get(&Log, usize) -> Option<&Entry>;
    fn last(&Log) -> Option<&Entry>; fn iter(&Log) -> _; fn since(&Log, usize) -> _;
    fn position(&Log, (NodeId, u32)) -> Option<usize>; fn find(&Log, (NodeId, u32)) -> Option<&Entry>;
    fn receipts_of(&Log, (NodeId, u32)) -> &[usize]; fn last_of(&Log, NodeId) -> u32;
    fn count_of(&Log, NodeId) -> usize; fn latest_clock_us(&Log) -> Option<i64>;
    fn latest_hybrid(&Log) -> Option<Hybrid>; fn receipts(&Log) -> i32; fn has_receipt(&Log, Order, Standing) -> bool;
    fn standing(&Log, usize, Order) -> Standing;
});
variants!([] Message {
    Payment { entry: u32, stamp: Stamp, tells_hybrid: bool }, Entries(Vec<Entry>), Confirmed(u32), Snapshot(Hybrid),
    Count(Hybrid, u32),
});
variants!([] Node { Bank(Stamp), Collector });
variants!([] Note {
    Wrote { event: Event, time: u64, hybrid: Hybrid }, Refused { by: NodeId, hybrid: Hybrid, clock_us: i64 },
    Collected { bank: NodeId, entries: u32 }, Sorts(Order), BackedUp(u32), SnapshotTaken, CutMoved,
    Compared(Comparison),
});
variants!([] Order { Clock, Lamport, Hybrid, Vector, Arrival, Causal });
members!([] Order { const ALL: [Order]; });
variants!([] Request {
    Pay(NodeId), Check, Sort(Order), BackUp(u32), Snapshot, Cut(NodeId, u32), Compare([(NodeId, u32); 2]),
});
fields!([] Stamp { time: u64, vector: Vec<u32>, hybrid: Hybrid });
members!([] Stamp {
    fn zero(u16) -> Stamp; fn happened_before(&Stamp, &Stamp) -> bool; fn is_concurrent(&Stamp, &Stamp) -> bool;
});
variants!([] Standing { Sound, Early, Orphan });
variants!([] Timer { Resend, AskAgain, Act });
variants!([] Variant {
    None, ReceiveIgnored, RestartForgets, VectorPruned, SendsOnce, ReceiptUncounted, TakesSenders, PaymentsOnly,
    KeepsEqual, EqualNotCounted, BelievesAll, CutByOwnWall,
});
members!([] Variant { const ALL: [Variant]; });
