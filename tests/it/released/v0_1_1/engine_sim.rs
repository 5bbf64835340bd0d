//! `netsplit_engine::sim`, as released.

use engine::sim;
use engine::sim::{
    ArmedTimer, Clock, Cx, DiskFault, Effects, InFlight, Input, InputError, Latency, Leg, Lie, LinkChange, LinkSettings,
    LinkTo, LossReason, MessageFault, MessageId, Micros, Network, NodeFault, NodeId, Payload, Power, Protocol, Random,
    Record, RecordId, Schedule, Sink, Slot, Sorted, Target, TimerOp, Upcoming, What, World, WorldConfig, Writes,
};
use litemap::LiteMap;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::hash::Hasher;
use std::rc::Rc;

items!([] sim {
    const ENGINE_VERSION: u32; const IN_FLIGHT_MAX: usize; const PERIOD_MIN: Micros; const SCHEDULES_MAX: usize;
    const SPAN_MAX: Micros; fn digest_hex(u64) -> String; fn sin_cos(f64) -> (f64, f64);
});
items!([P: Protocol, A1: IntoIterator<Item = &'static Record<P>>] [where P: 'static, A1: 'static] sim {
    fn digest<P>(A1) -> u64; fn extend_digest<P>(&mut _, A1);
});
items!([P: Protocol] sim { fn has_disks<P>() -> bool; });
items!([T: Ord] sim { fn sort_few<T>(&mut [T]); });
fields!([] ArmedTimer { armed_at: Micros, fire_at: Micros, cause: RecordId });
members!([] Clock {
    const DRIFT_PPM_MIN: i32; const DRIFT_PPM_MAX: i32; fn new() -> Clock; fn read(&Clock, Micros) -> i64;
    fn monotonic(&Clock, Micros) -> Micros; fn offset_us(&Clock, Micros) -> i64; fn drift_ppm(&Clock) -> i32;
    fn jump(&mut Clock, Micros, i64); fn set_drift(&mut Clock, Micros, i32); fn to_global(&Clock, Micros) -> Micros;
    fn to_local(&Clock, Micros) -> Micros;
});
members!([P: Protocol] Cx<'_, P> {
    fn new(NodeId, i64, Lie, &mut Random, &mut Effects<P>) -> Cx<'_, P>;
    fn with_monotonic_us(Cx<'_, P>, u64) -> Cx<'_, P>; fn me(&Cx<'_, P>) -> NodeId; fn now_us(&Cx<'_, P>) -> i64;
    fn monotonic_us(&Cx<'_, P>) -> u64; fn monotonic(&Cx<'_, P>) -> Micros; fn lie(&Cx<'_, P>) -> Lie;
    fn random(&mut Cx<'_, P>) -> &mut Random; fn send(&mut Cx<'_, P>, NodeId, P::Message);
    fn arm(&mut Cx<'_, P>, P::Timer, Micros); fn disarm(&mut Cx<'_, P>, P::Timer);
    fn invoke(&mut Cx<'_, P>, u64, P::Request); fn reply(&mut Cx<'_, P>, u64, P::Reply);
    fn give_up(&mut Cx<'_, P>, u64); fn spend(&mut Cx<'_, P>, u64); fn note(&mut Cx<'_, P>, P::Note);
});
members!([P: Protocol, Q: Protocol] Cx<'_, P> { fn within<Q>(&mut Cx<'_, P>, &mut Effects<Q>) -> Cx<'_, Q>; });
variants!([] DiskFault { Lies, Loses, Tears, Sound });
fields!([P: Protocol] Effects<P> {
    sends: Vec<(NodeId, P::Message)>, timers: Vec<TimerOp<P::Timer>>, invokes: Vec<(u64, P::Request)>,
    replies: Vec<(u64, Option<P::Reply>)>, notes: Vec<P::Note>,
});
members!([P: Protocol] Effects<P> { fn new() -> Effects<P>; });
fields!([P: Protocol] InFlight<P> {
    from: NodeId, to: NodeId, payload: Rc<P::Message>, sent: RecordId, leg: Leg, held: bool,
});
members!([P: Protocol] InFlight<P> { fn at_ppm(&InFlight<P>, Micros) -> u32; });
variants!([] Input {
    Node(Target, NodeFault), Cut(NodeId, NodeId), Heal(NodeId, NodeId), HealAll, Partition(Vec<Vec<NodeId>>),
    Link(LinkTo, LinkChange), Message(MessageId, MessageFault), FireTimer(NodeId, Payload), Request(NodeId, Payload),
    Every(Box<Schedule>), StopSchedules,
});
members!([] Input {
    fn weight(&Input) -> usize; fn node(NodeId, NodeFault) -> Input; fn undo(&Input) -> Option<Input>;
    fn is_fault(&Input) -> bool;
});
variants!([] InputError {
    NoSuchNode, NoSuchMessage, NoSuchTimer, SameNode, AlreadyDown, NodeDown, NotDown, AlreadyPaused, NodePaused,
    NotPaused, AlreadyHeld, NotHeld, NobodyPlaysRole, BadRequest, OutOfRange, TooMany, AtLimit, NoDisk,
});
variants!([] Latency { Fixed(Micros), Uniform(Micros, Micros), Normal(Micros, Micros), Exponential(Micros, Micros) });
members!([] Latency { const MAX: Micros; fn is_sane(Latency) -> bool; fn draw(Latency, &mut Random) -> Micros; });
fields!([] Leg { from_at: Micros, from_ppm: u32, until_at: Micros, until_ppm: u32 });
members!([] Leg { fn whole(&Leg) -> Micros; fn at_ppm(&Leg, Micros) -> u32; });
fields!([] Lie { 0: u16 });
variants!([] LinkChange { Latency(Latency), Loss(u32), Duplication(u32), Reordering(u32) });
fields!([] LinkSettings { latency: Latency, loss_ppm: u32, duplication_ppm: u32, reordering_ppm: u32 });
members!([] LinkSettings { fn with_latency(Latency) -> LinkSettings; });
variants!([] LinkTo { All, OneWay(NodeId, NodeId) });
variants!([] LossReason { Cut, Chance, Dropped, ReceiverDown, Overflow });
variants!([] MessageFault { Drop, Delay(Micros), Duplicate, DeliverNow, Hold, Release });
fields!([] MessageId { 0: u32 });
fields!([] Micros { 0: u64 });
members!([] Micros {
    const ZERO: Micros; const MAX: Micros; const END: Micros; fn from_ms(u64) -> Micros; fn from_s(u64) -> Micros;
    fn as_ms(Micros) -> u64; fn since(Micros, Micros) -> Micros;
});
members!([] Network {
    fn new(u64, LinkSettings) -> Network; fn settings(&Network, NodeId, NodeId) -> LinkSettings;
    fn default_settings(&Network) -> LinkSettings; fn cut(&Network, NodeId, NodeId) -> Option<RecordId>;
    fn links_known(&Network) -> usize; fn cuts(&Network) -> _; fn special(&Network) -> _;
});
variants!([] NodeFault {
    Crash, Restart, RestartWiped, Pause, Resume, Slow(Micros), Skew(i64), Drift(i32), Lie(Lie), Disk(DiskFault),
});
fields!([] NodeId { 0: u16 });
members!([] NodeId { fn index(NodeId) -> usize; });
fields!([] Payload { 0: Vec<u8> });
members!([A1: Serialize] Payload { fn of(&A1) -> Payload; });
members!([T: DeserializeOwned] Payload { fn read<T>(&Payload) -> Option<T>; });
variants!([] Power { Up, Paused(RecordId), Down(RecordId), Off });
members!([This: Protocol] This {
    type Node; type Disk; type Message; type Timer; type Request; type Reply; type Note; fn node_count(&This) -> u16;
    fn boot(&This, &mut This::Disk, &mut Cx<'_, This>) -> This::Node;
    fn on_message(&This, &mut This::Node, &mut This::Disk, NodeId, &This::Message, &mut Cx<'_, This>);
    fn on_timer(&This, &mut This::Node, &mut This::Disk, This::Timer, &mut Cx<'_, This>);
    fn on_request(&This, &mut This::Node, &mut This::Disk, This::Request, &mut Cx<'_, This>);
    fn torn(&This, &This::Disk, &This::Disk) -> This::Disk;
    fn select(&This, u8, &[Option<&This::Node>]) -> Option<NodeId>;
});
members!([] Random {
    fn stream(u64, u64) -> Random; fn between(&mut Random, u64, u64) -> u64; fn below(&mut Random, u64) -> u64;
    fn chance_ppm(&mut Random, u32) -> bool; fn span(&mut Random, Micros, Micros) -> Micros;
    fn unit(&mut Random) -> f64;
});
fields!([P: Protocol] Record<P> {
    id: RecordId, step: u32, at: Micros, cause: Option<RecordId>, blame: Option<RecordId>, what: What<P>,
});
members!([P: Protocol] Record<P> { fn crashed(&Record<P>) -> Option<NodeId>; fn node(&Record<P>) -> Option<NodeId>; });
fields!([] RecordId { 0: u32 });
fields!([] Schedule { every: Micros, times: u16, input: Input, undo_after: Option<Micros> });
members!([P: Protocol, This: Sink<P>] This { fn record(&mut This, Record<P>); });
fields!([P: Protocol] Slot<P> {
    power: Power, node: Option<P::Node>, disk: P::Disk, writes: Writes<P::Disk>, clock: Clock,
    timers: LiteMap<P::Timer, ArmedTimer>, slow: Micros, lie: Lie,
});
members!([K: Ord, V] Sorted<K, V> {
    fn new() -> Sorted<K, V>; fn len(&Sorted<K, V>) -> usize; fn is_empty(&Sorted<K, V>) -> bool;
    fn iter(&Sorted<K, V>) -> _; fn iter_mut(&mut Sorted<K, V>) -> _; fn keys(&Sorted<K, V>) -> _;
    fn values(&Sorted<K, V>) -> _; fn first(&Sorted<K, V>) -> Option<(&K, &V)>;
    fn last(&Sorted<K, V>) -> Option<(&K, &V)>; fn get(&Sorted<K, V>, &K) -> Option<&V>;
    fn get_mut(&mut Sorted<K, V>, &K) -> Option<&mut V>; fn contains_key(&Sorted<K, V>, &K) -> bool;
    fn insert(&mut Sorted<K, V>, K, V) -> Option<V>; fn pop_first(&mut Sorted<K, V>) -> Option<(K, V)>;
    fn remove(&mut Sorted<K, V>, &K) -> Option<V>;
});
members!([K: Ord, V, A1: FnOnce() -> V] Sorted<K, V> { fn get_or_insert_with(&mut Sorted<K, V>, K, A1) -> &mut V; });
variants!([] Target { Node(NodeId), Role(u8) });
variants!([T] TimerOp<T> { Arm(T, Micros), Disarm(T) });
variants!([T] Upcoming<T> { Arrival(MessageId), Timer(NodeId, T) });
variants!([P: Protocol] What<P> {
    Input { input: Box<Input>, node: Option<NodeId> }, Ignored { input: Box<Input>, error: InputError },
    Booted { node: NodeId },
    Sent { message: MessageId, from: NodeId, to: NodeId, due_at: Micros, payload: Rc<P::Message> },
    Delivered { message: MessageId, from: NodeId, to: NodeId },
    Lost { message: MessageId, from: NodeId, to: NodeId, at_ppm: u32, reason: LossReason },
    Fired { node: NodeId, timer: P::Timer }, Invoked { node: NodeId, op: u64, request: P::Request },
    Replied { node: NodeId, op: u64, reply: Option<P::Reply> }, Noted { node: NodeId, note: P::Note },
    Spoiled { node: NodeId, torn: bool },
});
members!([P: Protocol] World<P> {
    fn apply(&mut World<P>, &Input, Micros, &mut dyn Sink<P>);
    fn check(&World<P>, &Input) -> Result<Option<NodeId>, InputError>; fn is_sound(&World<P>) -> Result<(), String>;
    fn upcoming(&World<P>) -> Option<Upcoming<P::Timer>>; fn new(P, WorldConfig) -> World<P>;
    fn protocol(&World<P>) -> &P; fn now(&World<P>) -> Micros; fn steps(&World<P>) -> u32; fn records(&World<P>) -> u32;
    fn work(&World<P>) -> u64; fn next_at(&World<P>) -> Option<Micros>; fn slots(&World<P>) -> &[Slot<P>];
    fn slot(&World<P>, NodeId) -> Option<&Slot<P>>; fn node(&World<P>, NodeId) -> Option<&P::Node>;
    fn player(&World<P>, u8) -> Option<NodeId>; fn ids(&World<P>) -> _; fn network(&World<P>) -> &Network;
    fn in_flight(&World<P>) -> &Sorted<MessageId, InFlight<P>>; fn last_fault(&World<P>) -> Option<RecordId>;
    fn is_a_write_at_risk(&World<P>) -> bool; fn schedules_running(&World<P>) -> usize;
    fn run_until(&mut World<P>, Micros, &mut dyn Sink<P>); fn run_before(&mut World<P>, Micros, &mut dyn Sink<P>);
    fn step_by(&mut World<P>, Micros, &mut dyn Sink<P>) -> bool; fn step(&mut World<P>, &mut dyn Sink<P>) -> bool;
});
members!([P: Protocol, H: Hasher + Clone, A1: IntoIterator<Item = NodeId>] World<P> {
    fn hash_untimed<H>(&World<P>, A1, &H, &mut H);
});
fields!([] WorldConfig { seed: u64, link: LinkSettings });
variants!([D] Writes<D> { Durable, Cached(Box<D>), LosesNext(RecordId), TearsNext(RecordId) });
members!([D: Clone] Writes<D> { fn strikes_next(&Writes<D>) -> Option<RecordId>; });
