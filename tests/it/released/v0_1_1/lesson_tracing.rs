//! `lesson_tracing`, as released.

use engine::checks::Watch;
use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId, Record};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_tracing::{properties, protocol};
use lesson_tracing::protocol::{
    Ask, Call, Context, Count, Disk, Kind, Message, Node, Note, Open, Part, Reply, Request, Route, Row, Service, Span,
    Stage, Task, Timer, Tracing, User, Variant, Wish,
};

const _: () = { use lesson_tracing::TracingLesson; };
items!([] lesson_tracing {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] properties {
    fn collects(&[Record<Tracing>]) -> bool; fn fails_unrecorded(&[Record<Tracing>]) -> bool;
    fn properties(bool) -> Vec<Watch<Tracing>>;
});
items!([] protocol {
    const COLLECTOR: NodeId; const DATABASE: NodeId; const FRONT: NodeId; const ORDERS: NodeId; const PATIENCE: Micros;
    const RANDOM: u8; const SAMPLED: u8; const SECOND: NodeId; const SERVICES: u16; const STOCK: NodeId;
    const USER: NodeId; const WAIT: Micros; const WORKER: NodeId; fn adjusted(&[&Span]) -> Vec<Span>;
    fn adjusted_count(u8) -> f64; fn callees(NodeId, Ask) -> &'static [NodeId]; fn centring_us(&Span, &Span) -> i64;
    fn is_in_share(u128, u8) -> bool; fn is_whole(&[&Span]) -> bool; fn parse(&str) -> Option<Context>;
    fn rows(&[&Span]) -> Vec<Row<'_>>; fn skew_us(&Span, &Span) -> i64; fn slowest(&[&Span]) -> Option<(Part, Micros)>;
    fn spans_of(&[Span], u128) -> Vec<&Span>; fn threshold(u8) -> u64; fn trace_state(u64) -> String;
});
variants!([] Ask { Order, Report });
fields!([] Call { id: u64, ask: Ask, traceparent: Option<String>, tracestate: Option<String> });
fields!([] Context { trace: u128, span: u64, flags: u8 });
members!([] Context { fn header(Context) -> String; });
fields!([] Count { all: u32, failed: u32 });
fields!([] Disk {
    spans: Vec<Span>, decisions: Vec<(u128, bool)>, kept: Count, adjusts: bool, records_all: bool, asked: u64,
    answered: Count,
});
variants!([] Kind { Server, Client, Producer, Consumer });
variants!([] Message { Request(Call), Job(Call), Answer { call: u64, ok: bool }, Spans(Vec<Span>) });
variants!([] Node { Service(Service), Collector, User(User) });
members!([] Node { fn service(&Node) -> Option<&Service>; fn user(&Node) -> Option<&User>; });
variants!([] Note {
    Began { context: Context, parent: Option<u64>, kind: Kind, call: Option<u64> }, Ended { span: Span },
    Decided { trace: u128, keep: bool, failed: bool },
});
fields!([] Open {
    context: Context, parent: Option<u64>, kind: Kind, ask: Ask, began_us: i64, since: Micros, queued: Micros,
});
variants!([] Part { Work(NodeId), Queue(NodeId), Network(NodeId, NodeId) });
fields!([] Reply { ok: bool, took: Micros });
variants!([] Request { Ask(Ask), RecordAll(bool), Adjust(bool) });
variants!([] Route { Single, ByTrace, InTurn });
fields!([] Row<'_> { call: Option<&Span>, work: Option<&Span>, depth: u8 });
fields!([] Service { tasks: Vec<Task>, seen: Vec<u64>, ended: Vec<Span>, turn: bool });
fields!([] Span {
    trace: u128, id: u64, parent: Option<u64>, kind: Kind, service: NodeId, ask: Ask, began_us: i64, took: Micros,
    queued: Micros, failed: bool,
});
variants!([] Stage { Waiting, InWork(Timer), Calling(Open) });
fields!([] Task { from: NodeId, call: u64, span: Open, stage: Stage, calls: u8, state: Option<String> });
variants!([] Timer { Work, GiveUp(u64), Export, Decide(u128), Thread(u16), Order });
members!([] Timer { fn of_thread(u16) -> Timer; });
fields!([] Tracing {
    work: [Micros; 5], report: Micros, percent: Option<u8>, own_rates: bool, slow: Option<Micros>, route: Route,
    threads: u16, sends_state: bool, order_every: Micros, variants: Variants<Variant>,
});
members!([] Tracing {
    fn rate(&Tracing, NodeId) -> u8; fn named(&Tracing, &Open, &Open) -> Context; fn new() -> Tracing;
    fn service_ids(&Tracing) -> _;
});
fields!([] User { wishes: Vec<Wish> });
variants!([] Variant {
    None, QueueUntraced, ContextDropped, HeaderPassedOn, FlagsWhole, WallDurations, ReadsTwice, DecidesAgain, LateAlone,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] Wish { op: u64, call: u64, ask: Ask, since: Micros });
