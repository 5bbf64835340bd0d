//! The rest of `netsplit_kit`, as released.

use engine::checks::{Monitor, Watch};
use engine::checks::linearizable::{Counter, Judged, Operation};
use engine::explore::{FanOut, Planned};
use engine::explore::random::Setting as RandomSetting;
use engine::i18n::{Lang, Text};
use engine::protocols::client::{Client, ClientNote};
use engine::protocols::register::{Command, Reply};
use engine::protocols::variants::{Variant, Variants};
use engine::sim::{
    DiskFault, Input, Leg, LossReason, MessageId, Micros, NodeId, Protocol, Random, Record, RecordId, Slot, World,
    WorldConfig,
};
use kit::{Setting, entry, register, scene, sweep};
use kit::entry::{Entry, Glimpse, Look, LookOut, Opening, StoredCheck, TaskScripts};
use kit::scene::{
    Align, Area, Axis, Bar, Capsule, Cell, Chart, ChartBar, ChartLine, ChartPlot, Dot, Fact, Form, Glance, Glyph, Label,
    Mark, NodeKind, Pictogram, Piece, Point, Says, Scale, Scene, SceneLink, SceneMessage, SceneNode, SceneSet, Scope,
    Shape, Span, SpanId, SpanRow, Spot, Stretch, Stroke, Subject, TimerArc, Tint, Vital, Way, Zone,
};
use kit::session::{
    About, Breakage, Built, Claims, ExploreAsk, ExploreOutcome, FuzzOutcome, HuntAsk, HuntReport, Linearity, LinkError,
    Minimised, Param, ParamError, Params, Picture, Place, Prediction, PropertyView, Session, TaskView, Taught, Track,
    Unjudged, ViewRow,
};
use kit::session::experiment::{Axis as ExperimentAxis, Experiment, Series, Theory};
use kit::sweep::Formula;
use serde::Serialize;
use std::hash::Hash;
use std::rc::Rc;

const _: () = {
    use kit::{
        broken, built, chunk, engine, given, lesson, mistake, on_note, param, phrases, script, session, task, track,
        wording,
    };
};
items!([] kit {
    const NOBODY: &str; fn at_least(u32, u32, f64) -> f64; fn badged(Shape, Tint, String) -> Glance;
    fn blank(Shape) -> Glance; fn boxed(&[Place], (f64, f64), String, Tint) -> Vec<Mark>; fn choose(u32, u32) -> f64;
    fn client_crash(&RandomSetting, &mut Random) -> Vec<Planned>; fn down(Lang) -> &'static str;
    fn exactly(u32, u32, f64) -> f64; fn glyph(&'static str, Shape, Tint) -> Glyph;
    fn judged_counter(&Counter, &(Vec<Operation<Counter>>, Vec<()>), u64) -> Judged; fn number(usize) -> u32;
    fn placed(Vec<Point>, f64) -> _; fn position(&[&str], &str) -> i64; fn spot(f64, f64, f64) -> Place;
    fn torn_writes(&RandomSetting, &mut Random, bool) -> Vec<Planned>; fn total(&[&[Setting]]) -> usize;
    fn wiped(NodeId, Micros) -> [Planned; 2]; fn world(u64, Micros) -> WorldConfig;
});
items!([T: PartialEq] kit { fn add_once<T>(&mut Vec<T>, T); });
items!([P: Protocol] kit {
    fn answers<P>(&[Record<P>]) -> _; fn arc<P>(&Slot<P>, &P::Timer) -> Option<TimerArc>;
    fn crash<P>(&World<P>, NodeId) -> Option<Input>; fn crash_role<P>(&World<P>) -> Option<Input>;
    fn crashed<P>(&[Record<P>]) -> bool; fn everybody_runs<P>(&World<P>, &[Record<P>]) -> bool;
    fn flight_scan<P>(&World<P>) -> u64; fn inputs<P>(&[Record<P>]) -> _; fn is_down<P>(&World<P>, NodeId) -> bool;
    fn is_well<P>(&World<P>, NodeId) -> bool; fn lasting<P>(Micros, Text, fn(&World<P>) -> bool) -> _;
    fn notes<P>(&[Record<P>]) -> _; fn progress<P>(fn(&World<P>, &[Record<P>]) -> Option<Text>) -> _;
    fn question<P>(&'static str, fn(&World<P>, &[Record<P>]) -> bool, fn(&World<P>) -> Vec<Text>, fn(&World<P>,
        &[Record<P>]) -> Option<usize>, u64, usize) -> Prediction<P>;
    fn restarted<P>(&World<P>, &[Record<P>]) -> bool; fn sent<P>(&[Record<P>]) -> _;
});
items!([A1: Serialize] kit { fn ask(NodeId, &A1) -> Input; });
items!([A1: Fn(Lang) -> String] kit { fn both(A1) -> Text; });
items!([L: Claims] kit { fn breaks<L>(&'static str, &[Setting], &str) -> Watch<L::P>; });
items!([const N: usize] kit {
    fn by_name<N>(&[Param], [(&'static str, &'static str); N]) -> [Setting; N];
    fn joined_settings<N>(&[&[Setting]]) -> [Setting; N];
});
items!([R: Clone, const N: usize, A1: IntoIterator<Item = NodeId>] kit {
    fn each_asks<R, N>(A1, [R; N]) -> Vec<(NodeId, R)>;
});
items!([P: Protocol, A1: Monitor<P>] kit { fn goal<P>(&'static str, A1) -> Watch<P>; });
items!([A1: IntoIterator<Item = String>] kit { fn joined(A1, &str) -> String; fn strung(A1, &str) -> String; });
items!([A1: Hash] kit { fn key_of(&A1) -> u64; });
items!([L: Picture, A1: Iterator<Item = NodeId>] kit { fn named<L>(&World<L::P>, Text, A1) -> Vec<Text>; });
items!([P: Protocol, A1: Fn(NodeId, &P::Note) -> bool] kit { fn noted<P>(&[Record<P>], A1) -> bool; });
items!([P: Protocol, A1: Iterator<Item = NodeId>] kit {
    fn option_of<P>(&World<P>, A1, NodeId) -> Option<usize>; fn reach<P>(&World<P>, NodeId, A1) -> usize;
    fn running<P>(&World<P>, A1) -> _;
});
items!([P: Protocol, M: Default + Clone + Hash + 'static] kit {
    fn remember<P, M>(fn(&mut M, &World<P>, &[Record<P>]) -> Option<Text>) -> _;
    fn remember_notes<P, M>(fn(&mut M, &World<P>, &[Record<P>]) -> Option<Text>) -> _;
});
items!([L: Picture] kit { fn restart_somebody<L>(&World<L::P>) -> Option<Input>; });
items!([A1: Into<String>] kit { fn row(&'static str, A1, bool) -> ViewRow; });
items!([A1: ToString] kit { fn row_if(&'static str, Option<A1>, bool) -> ViewRow; });
items!([P: Protocol, A1: Fn(&World<P>, &[Record<P>]) -> bool + Clone + 'static] kit { fn seen<P>(Text, A1) -> _; });
items!([P: Protocol, T, A1: Fn(NodeId, &P::Note) -> Option<T>] kit { fn told<P, T>(&[Record<P>], A1) -> Option<T>; });
items!([V: Variant] kit { fn variants<V>(&Params, &'static [Param], &[V]) -> Variants<V>; });
const _: () = { use kit::chunk::Missing; };
const _: () = { use kit::entry::BeginHunt; };
items!([] entry {
    const SEED: u64; fn first_run(&Opening) -> Option<Box<dyn Session>>; fn glimpse(&Opening, Lang) -> Option<Glimpse>;
    fn living_run(&Opening, bool) -> Option<Box<dyn Session>>; fn proof(&Entry, Built) -> Option<(TaskView, String)>;
    fn proof_with(&Entry, Built, fn(u64) -> u64) -> Option<(TaskView, String)>;
    fn task_of(&Entry, Built) -> Option<TaskView>;
});
fields!([] Entry {
    opening: &'static Opening, experiments: fn() -> &'static [Experiment], breakages: fn() -> &'static [Breakage],
    tasks: fn() -> Vec<&'static str>, properties: fn(&Params) -> Vec<PropertyView>,
    explore_link: fn(&str, &ExploreAsk, Look<'_>) -> Result<ExploreOutcome, LinkError>,
    hunt: fn(&str, &HuntAsk, LookOut<'_>) -> Result<HuntReport, LinkError>,
    linearity: fn(&str, u64, Lang) -> Result<Linearity, Unjudged>, keeps: fn() -> bool, has_disks: bool,
    fuzz: fn(&Params, u64) -> Result<FuzzOutcome, ParamError>,
    fuzz_disks: fn(&Params, u64, &[DiskFault]) -> Result<FuzzOutcome, ParamError>,
    safe_options: &'static [&'static [(&'static str, i64)]],
    minimise: fn(&Params, u64, &[DiskFault], u32) -> Result<Option<Minimised>, ParamError>,
    explore: fn(&Params, &ExploreAsk, Look<'_>, FanOut<'_>) -> Result<ExploreOutcome, ParamError>,
    task_scripts: fn() -> Vec<TaskScripts>, stored: fn() -> Vec<StoredCheck>,
});
members!([] Entry {
    fn variants(&Entry) -> _; fn algorithms(&Entry) -> Vec<Params>; fn fuzzed(&Entry) -> Vec<Params>;
    fn broken_property(&Entry, &Breakage) -> Option<PropertyView>;
});
members!([L: Taught] Entry { fn of<L>() -> Entry; });
fields!([] Glimpse { scene: Scene, servers: Vec<NodeId>, at: Micros });
fields!([] Opening {
    about: &'static About, params: &'static [Param], tracks: fn() -> &'static [Track], snapshot_at: (Micros, Micros),
    offers: fn(&Params, &str, i64) -> bool, open: fn(Params, u64) -> Result<Box<dyn Session>, ParamError>,
    open_link: fn(&str) -> Result<Box<dyn Session>, LinkError>,
    load_link: fn(&str) -> Result<Box<dyn Session>, LinkError>,
});
members!([] Opening { fn first_params(&Opening) -> Params; });
members!([L: Taught] Opening { fn of<L>() -> Opening; });
fields!([] StoredCheck { name: String, shows: bool, link: String, control_shows: bool });
fields!([] TaskScripts {
    id: &'static str, params: &'static [(&'static str, i64)], solution: &'static str, tempting: &'static str,
});
const _: () = { use kit::register::wording; };
items!([] register {
    const FIRST_WRITE: Command; fn answered(u64, Reply, Lang) -> String; fn asked(u64, Command, Lang) -> String;
    fn command(Command) -> String; fn duplicate(u64, &str, Lang) -> String; fn fitted(String) -> String;
    fn parse(&str) -> Option<Command>; fn print(&Command) -> String; fn queue_full(Lang) -> String;
    fn queue_row(usize, Lang) -> ViewRow; fn reply(Reply, Lang) -> String; fn request(&Command, Lang) -> String;
    fn request_rows(Option<String>, String, usize, Lang) -> [ViewRow; 3]; fn short(Command) -> String;
});
items!([A1: Iterator<Item = NodeId>, B1: Fn(NodeId) -> u64] register { fn asks(A1, B1) -> _; });
items!([A1: Fn(&NodeId) -> String] register { fn client(ClientNote, A1, Lang) -> String; });
items!([P: Protocol] register { fn client_glance<P>(&Slot<P>, Option<&Client>, &P::Timer) -> Glance; });
items!([A1: Fn(NodeId) -> String] register { fn client_rows(u64, Option<&Client>, A1, Lang) -> Vec<ViewRow>; });
items!([] scene {
    const ARC_GAP: f64; const CELL: Point; const STAGE: Point; fn borders(&[(Point, usize)]) -> Vec<(Point, Point)>;
    fn crossed(&Scene, Point, Point) -> Vec<(NodeId, NodeId)>; fn decimal(f64, u32) -> String;
    fn groups(&Scene, &[NodeId]) -> Vec<Vec<NodeId>>;
    fn groups_without(&Scene, &[NodeId], &[(NodeId, NodeId)]) -> Vec<Vec<NodeId>>; fn is_crowded(&[SceneNode]) -> bool;
    fn labels(&Scene) -> Vec<Label>; fn lay_apart(&mut Vec<SceneMessage>); fn on_circle(Point, f64, f64) -> Point;
    fn ring(u16, Point, Point) -> Vec<Point>; fn round(&[Point]) -> Vec<Point>; fn row(u16, f64) -> Vec<Point>;
    fn span_rows(&[Span], Axis, Micros) -> Vec<SpanRow>; fn tick_words(f64) -> String; fn width(&str, f64) -> f64;
});
items!([A1: Fn(LossReason) -> &'static str] scene { fn reasons(&Scene, &[Label], A1) -> Vec<(usize, Area)>; });
variants!([] Align { Start, Middle, End });
fields!([] Area { at: Point, size: Point });
members!([] Area { fn meets(&Area, &Area) -> bool; fn within_stage(&Area) -> bool; fn of_node(&SceneNode) -> Area; });
fields!([] Axis { from: Micros, until: Micros });
members!([] Axis {
    fn marks(Axis, u64) -> Vec<(Micros, String)>; fn ppm(Axis, Micros) -> u32; fn ticks(Axis) -> Vec<Micros>;
});
fields!([] Bar { at: Point, size: Point, tint: Tint, filled: bool });
fields!([] Capsule { verb: String, chip: Option<(String, Tint)> });
members!([A1: Into<String>] Capsule { fn new(A1) -> Capsule; });
members!([] Capsule { fn carrying(Capsule, String, Tint) -> Capsule; });
fields!([] Cell { label: String, tint: Tint, solid: bool });
fields!([] Chart { title: String, words: String, plot: ChartPlot, table: Vec<(&'static str, String)> });
fields!([] ChartBar { label: String, value: String, share: f64, own: bool });
fields!([] ChartLine { label: &'static str, value: String, tint: Tint, stroke: Stroke, points: Vec<(f64, f64)> });
variants!([] ChartPlot { Lines(Vec<ChartLine>), Bars(Vec<ChartBar>) });
fields!([] Dot { of: NodeId, tint: Tint, filled: bool });
fields!([] Fact { id: &'static str, label: &'static str, value: Vec<Piece>, durable: bool });
members!([] Fact { fn new(&'static str, &'static str, Vec<Piece>) -> Fact; fn on_disk(Fact) -> Fact; });
members!([A1: Into<String>] Fact { fn words(&'static str, &'static str, A1) -> Fact; });
variants!([] Form { Line, Ring, Grid, Backdrop(Area) });
fields!([] Glance {
    shape: Shape, tint: Tint, role: String, crowned: bool, badge: String, dots: Vec<Dot>, strip: Vec<Cell>,
    strip_hidden: u32, strip_framed: Option<u16>, arc: Option<TimerArc>,
});
fields!([] Glyph { letters: &'static str, shape: Shape, tint: Tint });
fields!([] Label { node: usize, says: Says, area: Area, tight: bool });
variants!([] Mark {
    Arc { centre: Point, radius: f64, width: f64, from: f64, to: f64, tint: Tint },
    Way { centre: Point, radius: f64, from: f64, to: f64, tint: Tint },
    Ticks { centre: Point, from_radius: f64, to_radius: f64, at: Vec<f64>, tint: Tint },
    Dot { at: Point, radius: f64, tint: Tint }, Bar(Bar), Label { at: Point, align: Align, text: String, tint: Tint },
});
members!([] Mark { fn label((f64, f64), Align, String, Tint) -> Mark; });
fields!([] NodeKind { pictogram: Pictogram, noun: &'static str });
members!([] NodeKind { fn new(Pictogram, &'static str) -> NodeKind; });
variants!([] Pictogram {
    Person, Laptop, Server, Disk, Balancer, Monitor, Bell, Lock, Bank, Globe, Book, Signpost, Coordinator, Worker,
    Shield, Ballot, Processor, Flag, Megaphone, Eye,
});
variants!([] Piece {
    Words(String), Good(String), Bad(String), Chip(String, Tint), Cells(Vec<Cell>, u32), Dots(Vec<Dot>),
    Timer(TimerArc),
});
fields!([] Point { x: f64, y: f64 });
members!([] Point { fn toward(Point, Point, f64) -> Point; fn distance(Point, Point) -> f64; });
variants!([] Says { Role, Strip(usize), Dots, Sign(usize) });
members!([A1: IntoIterator<Item = f64>] Scale { fn new(bool, A1, (f64, f64)) -> Scale; });
members!([] Scale { fn at(&Scale, f64) -> f64; fn ticks(&Scale) -> Vec<f64>; });
members!([A1: Fn(f64) -> Option<f64>] Scale {
    fn curve(&Scale, &Scale, A1) -> String; fn curve_end(&Scale, &Scale, A1) -> Option<Point>;
});
fields!([] Scene {
    backdrop: Rc<[Mark]>, nodes: Vec<SceneNode>, links: Vec<SceneLink>, messages: Vec<SceneMessage>, undrawn: usize,
    sets: Vec<SceneSet>,
});
fields!([] SceneLink { a: NodeId, b: NodeId, way: Way, cut_ab: bool, cut_ba: bool, used: bool, special: bool });
fields!([] SceneMessage {
    id: MessageId, from: NodeId, to: NodeId, way: Way, leg: Leg, held: bool, lost: Option<LossReason>, glyph: Glyph,
    words: String,
});
members!([] SceneMessage { fn position(&SceneMessage, Micros) -> Point; });
fields!([] SceneNode {
    id: NodeId, name: String, at: Point, radius: f64, vital: Vital, slow: Micros, drift_ppm: i32, lying: bool,
    disk_faulty: bool, signs: Vec<String>, arc: Option<TimerArc>, glance: Glance, words: String,
});
fields!([] SceneSet { nodes: Vec<NodeId>, tint: Tint, label: String });
fields!([] Scope { from: Option<Micros>, span: Micros });
members!([] Scope {
    fn along(Micros) -> Scope; fn axis(Scope, Micros) -> Axis; fn round(Scope, bool) -> Micros;
    fn zoomed(Scope, Micros, Micros, Option<Micros>) -> Scope; fn moved(Scope, Micros, Micros) -> Scope;
    fn panned(Scope, Micros, i64) -> Scope; fn showing(Scope, Micros, Micros) -> Scope;
    fn gone_on(Scope, Micros, Micros) -> Scope;
});
variants!([] Shape { Circle, Square, Diamond, Triangle, Pill, Hexagon });
fields!([] Span {
    id: SpanId, parent: Option<SpanId>, ids: Option<(u128, u64)>, node: NodeId, name: String, start: Micros,
    end: Option<Micros>, words: String, outcome: String, tint: Tint, failed: bool,
});
fields!([] SpanId { 0: u32 });
fields!([] SpanRow { index: usize, depth: usize, from_ppm: u32, until_ppm: u32 });
fields!([] Spot { from: Point, to: Point, width_px: f64, rows: u8, large: bool });
members!([] Spot { fn new([f64; 4], f64, u8) -> Spot; fn dots([f64; 4]) -> Spot; fn large(Spot) -> Spot; });
fields!([] Stretch { from: Micros, span: Micros });
members!([] Stretch { fn of(Micros, u32, Micros, Micros) -> Stretch; fn can_be_closer(Stretch) -> bool; });
variants!([] Stroke { Plain, Dashed, Filled });
variants!([] Subject {
    Nodes(Vec<NodeId>), Facts(Vec<NodeId>, &'static str), Messages(Vec<RecordId>), Set(usize), Link(NodeId, NodeId),
    Circle(Point, f64),
});
members!([] Subject { fn node(NodeId) -> Subject; fn fact(NodeId, &'static str) -> Subject; });
fields!([] TimerArc { armed_at: Micros, fire_at: Micros });
members!([] TimerArc { fn left(&TimerArc, Micros) -> f64; });
fields!([] Tint { 0: u8 });
members!([] Tint { const NEUTRAL: Tint; fn cycle(u64) -> Tint; });
variants!([] Vital { Up, Paused, Down });
fields!([] Way { from: Point, via: Point, to: Point });
members!([] Way {
    fn line(Point, Point) -> Way; fn past(Point, Point, &[(Point, f64)]) -> Way; fn at(Way, f64) -> Point;
    fn piece(Way, f64, f64) -> Way; fn back(Way) -> Way; fn beside(Way, f64) -> Way;
});
fields!([] Zone { nodes: Vec<NodeId>, form: Form, wide: Spot, tall: Spot, caption: &'static str, aside: bool });
members!([A1: IntoIterator<Item = NodeId>] Zone { fn new(Form, A1, Spot, Spot) -> Zone; });
members!([] Zone { fn captioned(Zone, &'static str) -> Zone; fn aside(Zone) -> Zone; });
items!([] sweep {
    const FINE: Param; const PARAMS: [Param]; fn axis(Text, &'static str) -> ExperimentAxis;
    fn curve(Text, u8, usize, Formula) -> Theory; fn line(Text, u8) -> Series;
    fn log_axis(Text, &'static str) -> ExperimentAxis; fn points(&Params, &[f64], &[f64]) -> Vec<f64>;
    fn wrong(Text, Formula) -> Theory;
});
items!([const N: usize] sweep { fn lines<N>(&[Tint], [Text; N]) -> Vec<Series>; });
