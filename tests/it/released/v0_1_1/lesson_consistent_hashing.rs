//! `lesson_consistent_hashing`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use kit::session::experiment::Experiment;
use lesson_consistent_hashing::{experiments, protocol};
use lesson_consistent_hashing::protocol::{
    Call, Client, ConsistentHashing, Disk, Fetch, Item, Key, Members, Message, Node, Note, Op, Pending, Refusal, Reply,
    Request, Router, Storage, Timer, Value, Variant, Version, View, Waiting, Write, placement,
};
use lesson_consistent_hashing::protocol::placement::{
    BadTable, Bounded, Ketama, Maglev, Placement, Rendezvous, Ring, RingPoint, Scheme, Settings, WeightedRendezvous,
};

const _: () = { use lesson_consistent_hashing::HashingLesson; };
items!([] lesson_consistent_hashing {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] experiments { const EXPERIMENTS: [Experiment]; });
items!([] protocol { fn node_label(NodeId) -> String; });
fields!([] Call { number: u64, client: (NodeId, u64), op: Op, attempts: u16 });
fields!([] Client { waiting: Option<Waiting>, queue: Vec<Op> });
fields!([] ConsistentHashing {
    members: u16, spares: u16, routers: u16, clients: u16, replicas: u16, keys: u16, scheme: Scheme, settings: Settings,
    heartbeat: Micros, silent_max: u16, attempt_timeout: Micros, client_timeout: Micros, client_period: Micros,
    variants: Variants<Variant>,
});
members!([] ConsistentHashing {
    fn new(u16) -> ConsistentHashing; fn scheme_used(&ConsistentHashing) -> Scheme;
    fn settings_used(&ConsistentHashing) -> Settings; fn ring(&ConsistentHashing, &[&str]) -> Ring;
    fn placement(&ConsistentHashing, Scheme, &[&str]) -> Placement; fn storage_ids(&ConsistentHashing) -> _;
    fn router_ids(&ConsistentHashing) -> _; fn client_ids(&ConsistentHashing) -> _; fn key_ids(&ConsistentHashing) -> _;
    fn keeper(&ConsistentHashing) -> NodeId; fn is_storage(&ConsistentHashing, NodeId) -> bool;
    fn is_router(&ConsistentHashing, NodeId) -> bool;
});
fields!([] Disk {
    view: View, pending: Option<Pending>, synced_epoch: u64, items: Vec<Option<Item>>, wanted: Vec<NodeId>,
    sequence: u64,
});
members!([] Disk { fn item(&Disk, Key) -> Option<Item>; fn in_service(&Disk, NodeId) -> bool; });
fields!([] Fetch { missing: Vec<Key>, attempts: u16 });
fields!([] Item { version: Version, value: Value });
fields!([] Key { 0: u16 });
fields!([] Members { epoch: u64, nodes: Vec<NodeId> });
variants!([] Message {
    Ask(u64, Op), Answer(u64, Reply), Read { call: u64, epoch: u64, key: Key },
    Write { call: u64, epoch: u64, key: Key, value: Value, replicas: Vec<NodeId> }, Done(u64, Reply),
    Refused(u64, Refusal), Store { write: u64, epoch: u64, key: Key, item: Item }, Stored(u64), Ping, Pong(u64, bool),
    Prepare { old: Members, new: Members }, Prepared(u64), Ring(Members),
    Fetch { old: Members, new: Members, keys: Vec<Key> }, Transfer(u64, Vec<(Key, Option<Item>)>),
});
variants!([] Node { Storage(Storage), Router(Router), Client(Client) });
members!([] Node {
    fn storage(&Node) -> Option<&Storage>; fn router(&Node) -> Option<&Router>; fn client(&Node) -> Option<&Client>;
});
variants!([] Note {
    Joins(NodeId), Leaves(NodeId), Suspects(NodeId), Returns(NodeId), TooFew, NoChange(NodeId), Proposes(Members),
    Commits(Members), Fetches(u16), Fetched(u64), TookOver(NodeId, Vec<Key>), Dropped(Vec<Key>),
    Served(Key, u64, Option<Version>), RefusedStale(u64), FailsOver(Key, NodeId), RouterGaveUp(Key),
    ClientRetried(u64, NodeId), ClientGaveUp(u64), QueueFull, NotMine,
});
variants!([] Op { Put(Key, Value), Get(Key) });
members!([] Op { fn key(Op) -> Key; });
fields!([] Pending { view: View, prepared: bool });
variants!([] Refusal { Stale(Members), NotReady });
variants!([] Reply { Written(Key, Version), Found(Key, Option<Item>) });
variants!([] Request { Do(Op), Fill, Join(NodeId), Leave(NodeId) });
fields!([] Router { calls: Vec<Call>, silent: Vec<u16>, blank: Vec<NodeId>, prepared: Vec<NodeId> });
fields!([] Storage { writes: Vec<Write>, fetch: Option<Fetch> });
variants!([] Timer { Fetch, Attempt(u64), Heartbeat, ClientRetry, ClientNext });
variants!([] Variant { None, Modulo, OnePoint, SameMachine, StaleRouter, LastNode, NodesSorted, FirstEdition });
members!([] Variant { const ALL: [Variant]; });
fields!([] Version { counter: u64, node: NodeId });
fields!([] View { members: Members });
members!([] View {
    fn new(&ConsistentHashing, Members) -> View; fn epoch(&View) -> u64; fn contains(&View, NodeId) -> bool;
    fn replicas(&View, Key) -> &[NodeId]; fn owner(&View, Key) -> Option<NodeId>;
});
fields!([] Waiting { number: u64, op: Op, attempts: u16 });
fields!([] Write { number: u64, call: (NodeId, u64), key: Key, version: Version, waiting: Vec<NodeId> });
items!([] placement {
    const TABLE_SIZE: u32; fn capacity(u64, u32, u32) -> u64; fn is_prime(u32) -> bool; fn jump(u64, u32) -> u32;
    fn key_hash(&str) -> u64; fn modulo(u64, u32) -> u32;
});
variants!([] BadTable { NotPrime(u32), TooSmall });
members!([] Bounded<'_> {
    fn new(&Ring, u64) -> Bounded<'_>; fn place(&mut Bounded<'_>, u64) -> Option<u32>; fn remove(&mut Bounded<'_>, u32);
    fn loads(&Bounded<'_>) -> &[u64];
});
members!([] Ketama { fn new(&[&str], &[u32]) -> Ketama; fn owner(&Ketama, &str) -> u32; });
members!([] Maglev {
    fn new(&[&str], u32) -> Result<Maglev, BadTable>; fn weighted(&[&str], &[u32], u32) -> Result<Maglev, BadTable>;
    fn owner(&Maglev, u64) -> u32; fn walk(&Maglev, u64) -> _;
});
variants!([] Placement {
    Modulo(u32), Ring(Ring), Bounded(Ring, u32), Rendezvous(Rendezvous), Jump(u32), Maglev(Maglev),
});
members!([] Placement {
    fn new(Scheme, &[&str], Settings) -> Result<Placement, BadTable>; fn owner(&Placement, u64) -> u32;
    fn assign(&Placement, &[u64]) -> Vec<u32>; fn replicas(&Placement, u64, u32, usize, bool) -> Vec<u32>;
});
members!([] Rendezvous {
    fn new(&[&str]) -> Rendezvous; fn owner(&Rendezvous, u64) -> u32; fn order(&Rendezvous, u64) -> Vec<u32>;
});
members!([] Ring {
    fn new(&[&str], u32) -> Ring; fn searched_to_its_end(Ring) -> Ring; fn nodes(&Ring) -> u32; fn points(&Ring) -> _;
    fn owner(&Ring, u64) -> u32; fn walk(&Ring, u64) -> _; fn shares_ppm(&Ring) -> Vec<u32>;
});
fields!([] RingPoint { at: u64, node: u32 });
variants!([] Scheme { Modulo, Ring, Bounded, Rendezvous, Jump, Maglev });
members!([] Scheme { const ALL: [Scheme]; fn name(Scheme) -> &'static str; });
fields!([] Settings { vnodes: u32, load_percent: u32, table: u32 });
members!([] WeightedRendezvous {
    fn new(&[&str], &[u32]) -> WeightedRendezvous; fn owner(&WeightedRendezvous, u64) -> u32;
});
