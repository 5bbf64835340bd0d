//! `netsplit_kit::session`, as released.

use engine::checks::{Kind, Verdict, Watch};
use engine::checks::linearizable::Judged;
use engine::explore::{Bounds, Budgets, FanOut, Planned, Progress, Stopped};
use engine::explore::random::Setting;
use engine::i18n::{HomeStrings, Lang, Strings, Text};
use engine::sim::{
    DiskFault, InFlight, Input, InputError, Lie, MessageId, Micros, NodeId, Payload, Protocol, Random, Record, RecordId,
    World, WorldConfig,
};
use kit::session;
use kit::scene::{
    Capsule, Chart, Fact, Glance, Glyph, Mark, NodeKind, Point, Scene, SceneSet, Span, Subject, Tint, Zone,
};
use kit::session::{
    About, Advance, Ahead, Answer, Backdrop, BranchInfo, Breakage, Built, Choice, Chosen, Claims, Cleared, Crossing,
    Cut, CutMove, Drive, Driven, EventKind, EventRow, ExploreAsk, ExploreFind, ExploreOutcome, FaultSpan, FuzzOutcome,
    FuzzViolation, Handled, HandlerView, Haste, HuntAsk, HuntEnd, HuntFind, HuntProgress, HuntReport, HuntStop, Hunter,
    Lesson, LieChoice, Line, LinearCall, LinearFailure, LinearVerdict, Linearity, LinkError, MarkKind, MessageOf,
    Minimised, Moment, News, NodeView, NoteOf, Operation, Origin, Outcome, Param, ParamError, ParamKind, Params, Part,
    Past, Picture, Place, Prediction, PredictionView, PropertyView, ReadSpans, Refutation, ReplyOf, RequestChoice,
    RequestOf, Returned, Role, Rule, Run, Sample, Sampling, Scouted, Scouting, Seen, SeenMessage, Session, SideBySide,
    Sieve, Sort, SpaceTime, SpaceTimeArrow, SpanEnd, SpanKey, Spans, Stage, Status, StoredRun, StoryStep, StoryView,
    Tally, Task, TaskView, Taught, Teaching, TimelineMark, TimerOf, Track, Unjudged, ViewRow, Without, Wording,
    experiment, export, measurement, script, values, words,
};
use kit::session::experiment::{Axis, Experiment, Sample as ExperimentSample, Series, Summary, Theory};
use kit::session::export::{Caveat, Exported, Format};
use kit::session::measurement::{Measurement, Trial};
use kit::session::script::{Entry, Script};
use kit::session::words::{Act, Limit, Names, NamesOf, PlayError, ScriptError, ScriptText, TimedAct};
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::fmt::{Result as FmtResult, Write};
use std::rc::Rc;

const _: () = { use kit::session::describe; };
items!([] session {
    const BRANCHES_MAX: usize; const BUILT_RUNS: u32; const EDITION: &str; const LINK_CHARS_MAX: usize;
    const MESSAGE_US_MIN: u64; const RULE: &str; const STEPS_MAX: u32; const VARIANT: &str;
    fn asked_rule(&str) -> Option<&str>; fn built_task(&str) -> String; fn fetch_links() -> _; fn has_links() -> bool;
    fn lesson_of(&str) -> Result<String, LinkError>; fn repairs(&dyn Session) -> Vec<Input>;
    fn rules(&'static [Param]) -> &'static [Rule]; fn script_of(&str) -> Result<Script, LinkError>;
    fn seal_link(&[u8]) -> String; fn short(Micros) -> String; fn span(i64, i64) -> i64;
    fn span_ends(i64) -> (i64, i64);
});
items!([L: Taught] session {
    fn explore<L>(&Params, &ExploreAsk, &mut dyn FnMut(&Progress) -> Option<Stopped>) -> Result<ExploreOutcome,
        ParamError>;
    fn explore_link<L>(&str, &ExploreAsk, &mut dyn FnMut(&Progress) -> Option<Stopped>) -> Result<ExploreOutcome,
        LinkError>;
    fn explore_on<L>(&Params, &ExploreAsk, &mut dyn FnMut(&Progress) -> Option<Stopped>, FanOut<'_>) ->
        Result<ExploreOutcome, ParamError>;
    fn fuzz<L>(&Params, u64) -> Result<FuzzOutcome, ParamError>;
    fn fuzz_disks<L>(&Params, u64, &[DiskFault]) -> Result<FuzzOutcome, ParamError>;
    fn hunt<L>(&str, &HuntAsk, &mut dyn FnMut(HuntProgress) -> bool) -> Result<HuntReport, LinkError>;
    fn linearity<L>(&str, u64, Lang) -> Result<Linearity, Unjudged>;
    fn minimise<L>(&Params, u64, &[DiskFault], u32) -> Result<Option<Minimised>, ParamError>;
});
fields!([] About { id: &'static str, stage: Stage, title: Text, minutes: u16, after: &'static [&'static str] });
variants!([] Advance { Reached, Budget, Question, Story, Violation, Limit });
fields!([] Ahead { from: Micros, story: Option<Micros>, message: Option<Micros>, act: Option<Micros> });
members!([] Ahead { fn next(&Ahead) -> Option<Micros>; });
fields!([] Answer { chosen: usize, right: usize });
fields!([] Backdrop { marks: Rc<[Mark]>, views: Vec<NodeView> });
fields!([] BranchInfo {
    id: usize, name: String, parent: Option<(usize, u32, Micros)>, known_until: Micros, inputs: usize, current: bool,
});
fields!([] Breakage {
    variant: &'static str, params: &'static [(&'static str, i64)], property: &'static str, runs_max: u32,
    shown_in: &'static [(&'static str, i64)], seed: u64, script: &'static str,
});
fields!([] Built { rule: &'static Rule, chosen: u32 });
members!([] Built {
    fn of(&'static [Rule], i64) -> Option<Built>; fn value(&Built, &[Rule]) -> i64; fn has(&Built, usize) -> bool;
    fn with_other(&Built, usize) -> Built; fn variants(&Built) -> u64; fn idle(&Built) -> Option<usize>;
    fn tried_in(&Built, &'static [Param], &[(&str, i64)]) -> Result<Params, ParamError>; fn word(&Built) -> String;
    fn parse(&'static [Rule], &str) -> Option<Built>;
});
fields!([] Choice { value: i64, name: &'static str, label: Text });
members!([] Chosen<'_> {
    fn get(Chosen<'_>, &str) -> i64; fn number(Chosen<'_>, &str) -> u64; fn count(Chosen<'_>, &str) -> u16;
    fn ms(Chosen<'_>, &str) -> Micros; fn is_on(Chosen<'_>, &str) -> bool;
});
members!([T: Copy] Chosen<'_> { fn place<T>(Chosen<'_>, &str, &[T]) -> T; });
members!([This: Claims] This {
    const BREAKAGES: &'static [Breakage]; const REQUEST_BYTES: usize; const REQUEST_WORK: u64;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]]; fn properties(&Params) -> Vec<Watch<This::P>>;
    fn further_faults(&Params, &Setting, &mut Random) -> Vec<Planned>; fn step_work(&World<This::P>) -> u64;
    fn weight(&World<This::P>) -> usize;
    fn linearizable(&mut dyn Iterator<Item = &Record<This::P>>, u64) -> Option<Judged>;
    fn alike(&World<This::P>) -> Vec<Vec<NodeId>>;
});
fields!([] Cleared { runs: u32, steps: u64 });
fields!([] Crossing<'_> { broken: Vec<&SpaceTimeArrow>, in_flight: Vec<&SpaceTimeArrow> });
members!([] Crossing<'_> { fn is_consistent(&Crossing<'_>) -> bool; });
members!([] Cut {
    fn level(usize, Micros) -> Cut; fn nodes(&Cut) -> usize; fn at(&Cut, NodeId) -> Micros;
    fn with(&Cut, NodeId, Micros) -> Cut; fn within(&Cut, Micros, Micros) -> Cut;
    fn last_event(&Cut, &SpaceTime, NodeId) -> Option<(RecordId, Micros)>;
    fn passed(&Cut, &SpaceTime, NodeId, Micros) -> (usize, usize);
    fn moved(&Cut, &SpaceTime, NodeId, CutMove, (Micros, Micros)) -> Micros;
    fn crossing(&Cut, &SpaceTime) -> Crossing<'_>;
});
variants!([] CutMove { Earlier, Later, First, Last });
members!([] Drive {
    fn begin(&dyn Session) -> Option<Drive>; fn to_event(&dyn Session) -> Option<Drive>; fn is_to_event(&Drive) -> bool;
    fn step(&Drive) -> Option<usize>; fn asks(&Drive) -> bool; fn haste(&Drive) -> Haste; fn look_again(&mut Drive);
    fn frame(&mut Drive, &mut dyn Session, u64) -> Driven; fn is_there(&Drive, &dyn Session) -> bool;
});
variants!([] Driven { Going, Arrived, Question, Stuck, Violation, Limit });
variants!([] EventKind { Fault, Note, Message, Timer, Client });
fields!([] EventRow {
    id: RecordId, step: u32, at: Micros, node: Option<NodeId>, kind: EventKind, words: String, cause: Option<RecordId>,
});
fields!([] ExploreAsk { seed: u64, budgets: Budgets, bounds: Bounds, property: Option<String> });
fields!([] ExploreFind {
    actions: u32, inputs: u32, steps: u32, at: Micros, why: Text, link: Result<String, LinkError>,
});
fields!([] ExploreOutcome {
    stopped: Stopped, progress: Progress, properties: Vec<(&'static str, Kind, Option<ExploreFind>)>,
    unclaimed: Vec<&'static str>,
});
fields!([] FaultSpan { record: RecordId, at: Micros, until: Option<Micros>, words: String });
fields!([] FuzzOutcome { seed: u64, steps: u32, violation: Option<FuzzViolation>, unclaimed: Vec<&'static str> });
fields!([] FuzzViolation {
    property: &'static str, step: u32, at: Micros, why: Text, acts: usize, link: Result<String, LinkError>,
});
variants!([P: Protocol] Handled<'_, P> { Boot, Message(&P::Message), Timer(&P::Timer), Request(&P::Request) });
fields!([] HandlerView { function: &'static str, event: EventRow });
variants!([] Haste { Slow, Quiet, Numbers });
fields!([] HuntAsk {
    property: Option<String>, runs_max: u32, disk_faults: Vec<DiskFault>, explore: Option<ExploreAsk>, shrink_max: u32,
});
variants!([] HuntEnd { Nothing, BrokenAlready, Found(Box<HuntFind>) });
fields!([] HuntFind {
    property: String, why: Text, acts_found: u32, acts: u32, after: Micros, link: Option<String>,
    smallest: Option<(u32, u32, String)>,
});
variants!([] HuntProgress { Random(u32, u64), Every(u64, u32), Shrinking(u32, u32) });
fields!([] HuntReport {
    runs: u32, steps: u64, states: u64, stopped: HuntStop, passed_over: Vec<String>, end: HuntEnd,
});
variants!([] HuntStop { Runs, Complete, States, Memory, Time });
members!([L: Taught] Hunter<'_> { fn of<L>(&str, &HuntAsk) -> Result<Hunter<'_>, LinkError>; });
members!([] Hunter<'_> {
    fn in_settings_of(Hunter<'_>, &Breakage) -> Hunter<'_>; fn scout(&Hunter<'_>, u32) -> Scouted;
    fn hunt(&Hunter<'_>, Cleared, &mut dyn FnMut(HuntProgress) -> bool) -> HuntReport;
});
members!([This: Lesson] This {
    type P; const ABOUT: &'static About; const SUMMARY: Text; const PARAMS: &'static [Param];
    const ROLES: &'static [Role]; const TRACKS: &'static [Track]; const SPEED_MILLI: u32;
    const SNAPSHOT_AT: (Micros, Micros); const CLIENTS_FAIL: bool; fn protocol(&Params) -> This::P;
    fn config(&Params, u64) -> WorldConfig; fn pace(&Params) -> Micros; fn drift_max_ppm(&Params) -> Option<i32>;
    fn roles(&Params) -> &'static [Role]; fn offers(&Params, &str, i64) -> bool;
});
fields!([] LieChoice { label: Text, lie: Lie });
fields!([] Line { id: &'static str, part: Part, variant: &'static str, number: u32 });
members!([] Line { fn variant_name(&Line) -> &'static str; });
fields!([] LinearCall {
    client: String, request: String, reply: Option<String>, called: Micros, step: u32, returned: Option<Micros>,
});
fields!([] LinearFailure {
    stuck: LinearCall, before: Vec<LinearCall>, core: Vec<LinearCall>, is_longest: bool, is_smallest: bool,
});
variants!([] LinearVerdict { Yes(Vec<LinearCall>), No(Box<LinearFailure>), GaveUp });
fields!([] Linearity { until: Micros, operations: u32, unknown: u32, explored: u64, verdict: LinearVerdict });
variants!([] LinkError { TooLong, Damaged, OtherVersion(u32), OtherLesson(String), Refused });
variants!([] MarkKind { Fault, Role, Commit, Client, Violation });
fields!([] Minimised { violation: FuzzViolation, params: Params, seed: u64, runs: u32 });
fields!([] Moment { record: RecordId, step: u32, at: Micros });
members!([] News { fn has(&News, RecordId) -> bool; fn count(&News) -> usize; });
fields!([] NodeView { name: String, role: String, rows: Vec<ViewRow> });
fields!([] Operation {
    client: NodeId, name: String, op: u64, request: String, asked: String, invoked: Moment, ended: Option<Moment>,
    outcome: Outcome, returned: Option<Returned>,
});
fields!([] Origin { params: Params, seed: u64, now: Micros, known_until: Micros });
members!([] Origin { fn of(&str) -> Result<Origin, LinkError>; fn is_same_run(&Origin, &Origin) -> bool; });
variants!([] Outcome { Answered(String), Unknown, Pending });
fields!([] Param { key: &'static str, label: Text, help: Text, kind: ParamKind, default: i64 });
members!([] Param {
    fn allows(&Param, i64) -> bool; fn parse(&Param, &str) -> Option<i64>; fn word(&Param, i64) -> String;
});
variants!([] ParamError { NoSuchParam(String), BadValue(&'static str), TooMany });
variants!([] ParamKind {
    Choice(&'static [Choice]), Range(i64, i64, &'static str), Flag, Span(i64, i64, &'static str), Rule(&'static [Rule]),
});
members!([] ParamKind { fn choices(&ParamKind) -> &'static [Choice]; });
members!([] Params {
    fn of(&Params, &[Param]) -> Chosen<'_>; fn defaults(&[Param]) -> Params;
    fn broken_variant(&Params, &[Param]) -> Option<&Choice>; fn get(&Params, &[Param], &str) -> i64;
    fn number(&Params, &[Param], &str) -> u64; fn count(&Params, &[Param], &str) -> u16;
    fn ms(&Params, &[Param], &str) -> Micros; fn is_first_edition(&Params, &[Param]) -> bool;
    fn is_on(&Params, &[Param], &str) -> bool; fn with(&Params, &[Param], &str, i64) -> Result<Params, ParamError>;
    fn with_each(&Params, &[Param], &[(&str, i64)]) -> Result<Params, ParamError>;
    fn brief(&Params, &[Param]) -> Params; fn checked(Params, &[Param]) -> Result<Params, ParamError>;
    fn built(&Params, &'static [Param]) -> Option<Built>;
});
members!([T: Copy] Params { fn place<T>(&Params, &[Param], &str, &[T]) -> T; });
variants!([] Part { Needed, Wrong, Idle });
fields!([] Past<'_> { now: Micros });
members!([] Past<'_> { fn here(&Past<'_>) -> Sample; fn at(&Past<'_>, Micros) -> Sample; fn changes(&Past<'_>) -> _; });
members!([This: Picture] This {
    type Memo; const SAMPLING: Option<Sampling<This::P>>; fn places(&Params) -> Vec<Place>;
    fn zones(&Params, Lang) -> Vec<Zone>; fn kind(&World<This::P>, NodeId, Lang) -> NodeKind;
    fn facts(&World<This::P>, NodeId, Lang) -> Option<Vec<Fact>>; fn lying(Lang) -> &'static str;
    fn capsule(&MessageOf<This>, Lang) -> Option<Capsule>; fn moment(&NoteOf<This>, Lang) -> Option<&'static str>;
    fn name(&World<This::P>, NodeId) -> String; fn is_server(&World<This::P>, NodeId) -> bool;
    fn is_linked(&World<This::P>, NodeId, NodeId) -> bool; fn glance(&World<This::P>, NodeId, Lang) -> Glance;
    fn inspect(&World<This::P>, NodeId, Lang) -> NodeView; fn backdrop_key(&World<This::P>) -> u64;
    fn backdrop(&World<This::P>, &mut This::Memo, Lang) -> Backdrop;
    fn chart(&World<This::P>, &Past<'_>, &mut This::Memo, Lang) -> Option<Chart>;
    fn sets(&World<This::P>, Lang) -> Vec<SceneSet>; fn is_background(&World<This::P>, &InFlight<This::P>) -> bool;
    fn glyph(&MessageOf<This>) -> Glyph; fn spans() -> Option<ReadSpans<This::P>>;
});
fields!([] Place { at: Point, radius: f64 });
fields!([P: Protocol] Prediction<P> {
    id: &'static str, when: fn(&World<P>, &[Record<P>]) -> bool, options: fn(&World<P>) -> Vec<Text>,
    decided: fn(&World<P>, &[Record<P>]) -> Option<usize>, horizon: Micros, otherwise: usize,
});
fields!([] PredictionView { id: &'static str, options: Vec<Text>, answer: Option<Answer> });
fields!([] PropertyView { id: &'static str, kind: Kind, name: Text, claim: Text, verdict: Verdict });
members!([P: Protocol] PropertyView { fn of<P>(&Watch<P>) -> PropertyView; });
fields!([P: Protocol] Refutation<P> {
    id: &'static str, params: &'static [(&'static str, i64)], script: &'static str, shows: Watch<P>,
});
fields!([] RequestChoice { node: NodeId, label: Text, request: Payload });
variants!([] Returned { Done, Failed, Value(Option<u64>), Conflict });
fields!([] Role { role: u8, name: &'static str, label: Text });
members!([] Role { fn new(u8, &'static str, Text) -> Role; });
fields!([] Rule { id: &'static str, tried_in: &'static [(&'static str, &'static str)], lines: &'static [Line] });
members!([] Rule { fn needed(&Rule) -> u32; fn value(usize, u32) -> i64; });
members!([L: Taught] Run<L> {
    fn new(Params, u64) -> Result<Run<L>, ParamError>; fn started(Run<L>) -> Run<L>;
    fn open(&str) -> Result<Run<L>, LinkError>; fn load(&str) -> Result<Run<L>, LinkError>;
});
fields!([P: Protocol] Sampling<P> { every: Micros, read: fn(&World<P>) -> Sample });
members!([] Scouted { fn is_clear(&Scouted) -> bool; });
members!([] Scouting {
    fn new(u32) -> Scouting; fn take(&mut Scouting, Scouted); fn cleared(&Scouting) -> Cleared;
    fn is_over(&Scouting) -> bool;
});
fields!([P: Protocol] Seen<'_, P> { world: &World<P>, records: Vec<&Record<P>> });
members!([P: Protocol] Seen<'_, P> {
    fn at_end(&Seen<'_, P>, Subject) -> Option<Subject>; fn noted(&Seen<'_, P>, fn(&P::Note) -> bool) -> Option<NodeId>;
});
members!([P: Protocol, A1: Fn(&SeenMessage<'_, P>) -> bool] Seen<'_, P> {
    fn message(&Seen<'_, P>, A1) -> Option<Subject>; fn messages(&Seen<'_, P>, A1) -> Option<Subject>;
});
fields!([P: Protocol] SeenMessage<'_, P> { from: NodeId, to: NodeId, payload: &P::Message, arrived: bool, lost: bool });
members!([This: Session] This {
    fn about(&This) -> &'static About; fn param_specs(&This) -> &'static [Param]; fn params(&This) -> &Params;
    fn seed(&This) -> u64; fn roles(&This) -> &'static [Role]; fn speed_milli(&This) -> u32; fn status(&This) -> Status;
    fn step(&mut This) -> bool; fn step_back(&mut This) -> bool; fn seek(&mut This, u32);
    fn replay(&mut This) -> Option<u32>; fn seek_time(&mut This, Micros); fn advance(&mut This, Micros, u32) -> Advance;
    fn next_interesting(&mut This, u32) -> bool; fn interesting(&This, u32) -> Option<(u32, Micros)>;
    fn inject(&mut This, Input) -> Result<(), InputError>; fn check(&This, &Input) -> Result<(), InputError>;
    fn requests(&This) -> Vec<RequestChoice>; fn lies(&This, NodeId) -> Vec<LieChoice>;
    fn timers(&This, NodeId, Lang) -> Vec<(Micros, String, Payload)>; fn nodes(&This) -> Vec<(NodeId, String, bool)>;
    fn scene(&This, Micros, Lang) -> Scene; fn without(&This) -> &'static [Without];
    fn outcome(&This, &str, Lang) -> String; fn views(&This, Lang) -> Vec<NodeView>;
    fn chart(&This, Lang) -> Option<Chart>; fn properties(&This) -> Vec<PropertyView>; fn record_count(&This) -> u32;
    fn events(&This, Option<RecordId>, usize, Option<NodeId>, &[EventKind], Lang) -> Vec<EventRow>;
    fn history(&This, usize, Lang) -> Vec<Operation>; fn faults(&This, Micros, usize, Lang) -> Vec<FaultSpan>;
    fn handler(&This, Lang) -> Option<HandlerView>; fn why(&This, RecordId, Lang) -> Vec<EventRow>;
    fn space_time(&This, Micros, Micros, usize) -> SpaceTime;
    fn branch_space_time(&This, usize, Micros, Micros, usize) -> SpaceTime; fn has_spans(&This) -> bool;
    fn spans(&This, Micros, Micros, usize, Lang) -> Vec<Span>; fn marks(&This) -> &[TimelineMark];
    fn branches(&This) -> Vec<BranchInfo>; fn switch_branch(&mut This, usize) -> bool;
    fn adopt(&mut This, &str) -> Result<bool, LinkError>; fn name_branch(&mut This, usize, &str);
    fn story(&This) -> Vec<StoryView>; fn prediction(&mut This) -> Option<PredictionView>;
    fn answer(&mut This, usize) -> Option<Answer>; fn set_questions(&mut This, bool); fn question_waits(&This) -> bool;
    fn pass_question(&mut This); fn questions_met(&This) -> Vec<(usize, u32)>;
    fn pass_questions(&mut This, Vec<(usize, u32)>); fn set_violation_stops(&mut This, bool);
    fn just_broken(&This) -> Option<PropertyView>; fn set_story_stops(&mut This, bool);
    fn ahead(&This, Option<&Input>, u32) -> Ahead; fn shortest_way(&This) -> Option<Micros>;
    fn on_its_way(&This, MessageId) -> Option<u32>; fn tasks(&This) -> Vec<TaskView>; fn tally(&This, &mut Tally);
    fn digest(&This) -> u64; fn script(&This) -> Script; fn link(&This) -> Result<String, LinkError>;
    fn print_trace(&This, &mut dyn Write, Lang) -> FmtResult; fn parse_request(&This, &str) -> Option<Payload>;
    fn request_words(&This, &Payload) -> Option<String>; fn parse_lie(&This, &str) -> Option<Lie>;
    fn print_lie(&This, Lie) -> Option<String>; fn accounts(&This) -> Option<(u16, i32)>;
    fn more_requests(&This) -> &'static [&'static str];
});
members!([] SideBySide {
    fn new(Vec<Box<dyn Session>>, Vec<(Micros, Input)>) -> SideBySide; fn now(&SideBySide) -> Micros;
    fn advance(&mut SideBySide, Micros, u32) -> bool; fn act(&mut SideBySide, &Input); fn is_over(&SideBySide) -> bool;
    fn sides(&SideBySide) -> _;
});
fields!([] Sieve { node: Option<NodeId>, hidden: Vec<Sort> });
members!([] Sieve { fn toggle(&mut Sieve, Sort); });
variants!([] Sort { Message(&'static str), Event(EventKind) });
fields!([] SpaceTime {
    names: Vec<String>, arrows: Vec<SpaceTimeArrow>, down: Vec<(NodeId, Micros, Micros)>,
    points: Vec<(RecordId, NodeId, Micros, EventKind)>,
});
members!([] SpaceTime {
    fn sorts(&SpaceTime) -> Vec<(Sort, usize)>; fn sift(&mut SpaceTime, &Sieve);
    fn news(&SpaceTime, &SpaceTime) -> News;
});
members!([A1: Fn(RecordId) -> bool] SpaceTime { fn thin(&mut SpaceTime, usize, A1) -> usize; });
fields!([] SpaceTimeArrow {
    sent: RecordId, ended: Option<RecordId>, message: MessageId, from: NodeId, to: NodeId, sent_at: Micros,
    end_at: Micros, end_ppm: u32, lost: bool, letters: &'static str, tint: Tint,
});
fields!([] SpanEnd { failed: bool, words: String });
members!([] SpanEnd { fn done(String) -> SpanEnd; fn failed(String) -> SpanEnd; });
fields!([] SpanKey { origin: NodeId, trace: u64, part: u32 });
members!([] SpanKey { fn whole(NodeId, u64) -> SpanKey; fn part(SpanKey, u32) -> SpanKey; });
members!([] Spans {
    fn begin(&mut Spans, SpanKey, NodeId, String, Tint); fn identify(&mut Spans, SpanKey, (u128, u64), Option<u64>);
    fn end(&mut Spans, SpanKey, SpanEnd); fn end_parts(&mut Spans, SpanKey, &SpanEnd);
    fn end_all_of(&mut Spans, NodeId, &SpanEnd);
});
variants!([] Stage { Prevent, Detect, Locate, Recover, Agree });
members!([] Stage { const ALL: [Stage]; });
fields!([] Status {
    step: u32, steps_known: u32, now: Micros, known_until: Micros, next_at: Option<Micros>, at_limit: bool,
    in_past: bool,
});
fields!([P: Protocol] StoredRun<P> {
    name: String, params: Cow<'static, [(&'static str, i64)]>, seed: u64, script: &'static str, shows: Watch<P>,
});
members!([P: Protocol, L: Taught<P = P>] StoredRun<P> {
    fn all<L>() -> Vec<StoredRun<P>>; fn link<L>(&StoredRun<P>) -> String;
    fn shown_by_control<L>(&StoredRun<P>) -> bool; fn shown_by<L>(&StoredRun<P>, &str) -> bool;
});
fields!([P: Protocol] StoryStep<P> {
    id: &'static str, when: fn(&World<P>, &[Record<P>]) -> bool, act: Option<fn(&World<P>) -> Option<Input>>,
    catches: bool, skims: bool,
});
members!([P: Protocol] StoryStep<P> {
    fn new(&'static str, fn(&World<P>, &[Record<P>]) -> bool, Option<fn(&World<P>) -> Option<Input>>) -> StoryStep<P>;
    fn catching(StoryStep<P>) -> StoryStep<P>; fn skimmed(StoryStep<P>) -> StoryStep<P>;
});
fields!([] StoryView {
    id: &'static str, reached: Option<(u32, Micros)>, skipped: bool, act: Option<Input>, acts: bool, catches: bool,
    skims: bool,
});
fields!([] Tally { messages: u32, bytes: u64, answers: u32 });
members!([] Tally { fn silence(&Tally, Micros) -> Micros; });
fields!([P: Protocol] Task<P> {
    id: &'static str, params: &'static [(&'static str, i64)], goal: Watch<P>, solution: &'static str,
    tempting: &'static str,
});
fields!([] TaskView { id: &'static str, params: &'static [(&'static str, i64)], fits: bool, solved: Option<u32> });
members!([This: Teaching] This {
    const EXPERIMENTS: &'static [Experiment]; const WITHOUT: &'static [Without];
    fn pins(&str, &Seen<'_, This::P>) -> Vec<Option<Subject>>; fn outcome(&str, &World<This::P>, Lang) -> String;
    fn story(&Params) -> Vec<StoryStep<This::P>>; fn predictions(&Params) -> Vec<Prediction<This::P>>;
    fn tasks() -> Vec<Task<This::P>>; fn refutations() -> Vec<Refutation<This::P>>;
    fn published() -> Vec<Refutation<This::P>>; fn requests(&World<This::P>) -> Vec<(NodeId, RequestOf<This>)>;
});
fields!([] TimelineMark { step: u32, at: Micros, kind: MarkKind });
fields!([] Track { title: Text, params: &'static [(&'static str, i64)] });
members!([] Track { fn admits(&Track, &[(&str, i64)]) -> bool; });
variants!([] Unjudged { NoModel, NoCalls, Unread });
fields!([] ViewRow { name: &'static str, value: String, durable: bool });
fields!([] Without { card: &'static str, params: &'static [(&'static str, i64)], after: Micros });
members!([] Without {
    fn new(&'static str, &'static [(&'static str, i64)], Micros) -> Without;
    fn both(&Without, &dyn Session, fn(Params, u64) -> Result<Box<dyn Session>, ParamError>) -> Result<[Box<dyn
        Session>; 2], ParamError>;
});
members!([This: Wording] This {
    fn message(&MessageOf<This>, Lang) -> String; fn note(&World<This::P>, &NoteOf<This>, Lang) -> String;
    fn mark(&NoteOf<This>) -> Option<MarkKind>; fn timer(&TimerOf<This>, Lang) -> String;
    fn request(&RequestOf<This>, Lang) -> String; fn reply(&ReplyOf<This>, Lang) -> String;
    fn parse_request(&str) -> Option<RequestOf<This>>; fn print_request(&RequestOf<This>) -> String;
    fn export_request(&RequestOf<This>) -> String; fn export_reply(&ReplyOf<This>) -> Option<Returned>;
    fn accounts(&Params) -> Option<(u16, i32)>; fn more_requests(&Params) -> &'static [&'static str];
    fn lies(&World<This::P>, NodeId) -> Vec<LieChoice>; fn lie(&World<This::P>, Lie, Lang) -> Option<String>;
    fn parse_lie(&World<This::P>, &str) -> Option<Lie>; fn print_lie(&World<This::P>, Lie) -> Option<String>;
    fn handler(&World<This::P>, NodeId, Handled<'_, This::P>) -> &'static str;
});
const _: () = { use kit::session::describe::{Speaker, Told, error_words, loss_words}; };
items!([] experiment { fn trial_seed(u64, usize, usize, u32) -> u64; });
fields!([] Axis { label: Text, unit: &'static str, log: bool });
fields!([] Experiment {
    id: &'static str, title: Text, x: Axis, y: Axis, params: &'static [Param], points: fn(&Params) -> Vec<f64>,
    series: fn(&Params) -> Vec<Series>, trial: fn(&Params, usize, f64, u64) -> Option<f64>, summary: Summary,
    theory: &'static [Theory], trials: u32,
});
fields!([] ExperimentSample {
    trials: u32, value: f64, low: f64, high: f64, mean: f64, min: f64, p10: f64, p50: f64, p90: f64, p99: f64, max: f64,
});
members!([] ExperimentSample { fn of(Summary, &[f64]) -> Option<ExperimentSample>; });
fields!([] Series { label: Text, tint: Tint });
variants!([] Summary { Mean, RootMeanSquare, Share, Median });
fields!([] Theory { label: Text, tint: Tint, about: Option<usize>, value: fn(&Params, f64) -> Option<f64> });
items!([] export {
    const MERMAID_TEXT_MAX: usize; fn export(&dyn Session, Format, Lang) -> String;
    fn exported(&dyn Session, Format, Lang) -> Exported; fn history_of_key(&dyn Session, &str) -> String;
    fn keys(&dyn Session) -> Vec<String>; fn message_numbers(&dyn Session) -> BTreeMap<RecordId, MessageId>;
});
variants!([] Caveat { Empty, TooLong(Micros) });
fields!([] Exported { text: String, caveat: Option<Caveat> });
variants!([] Format { Csv, Json, Edn, Mermaid, Shiviz, Otlp });
members!([] Format { const ALL: [Format]; fn name(Format) -> &'static str; fn file_end(Format) -> &'static str; });
items!([] measurement { const POINTS_MAX: usize; const TRIALS_MAX: u32; });
members!([] Measurement {
    fn new(&'static Experiment, Params, u64, u32) -> Measurement; fn experiment(&Measurement) -> &'static Experiment;
    fn params(&Measurement) -> &Params; fn seed(&Measurement) -> u64; fn trials(&Measurement) -> u32;
    fn xs(&Measurement) -> &[f64]; fn series_count(&Measurement) -> usize; fn total(&Measurement) -> u64;
    fn done(&Measurement) -> u64; fn is_done(&Measurement) -> bool; fn next_trial(&mut Measurement) -> Option<Trial>;
    fn run(&Measurement, &Trial) -> Option<f64>; fn put(&mut Measurement, &Trial, Option<f64>);
    fn step(&mut Measurement) -> bool; fn values(&Measurement, usize, usize) -> Vec<f64>;
    fn sample(&Measurement, usize, usize) -> Option<ExperimentSample>;
    fn theory(&Measurement, usize, usize) -> Vec<Option<f64>>;
});
fields!([] Trial { series: usize, point: usize, x: f64, trial: u32, seed: u64 });
items!([] script { const INPUTS_MAX: usize; });
fields!([] Entry { step: u32, at: Micros, input: Input });
fields!([] Script { 0: Vec<Entry> });
members!([] Script {
    fn at_step(&Script, u32) -> Option<&Entry>; fn before(&Script, u32) -> Script;
    fn count_before(&Script, u32) -> usize; fn quiet_from(&Script) -> Micros; fn is_sound(&Script) -> bool;
});
items!([] values {
    fn event_kind(&Strings, EventKind) -> &'static str; fn input_error(&Strings, InputError) -> &'static str;
    fn is_named(&str, &str) -> bool; fn link_error(&Strings, &LinkError) -> String;
    fn mark_kind(&Strings, MarkKind) -> &'static str; fn property_kind(&Strings, Kind) -> (&'static str, &'static str);
    fn stage(&HomeStrings, Stage) -> (&'static str, &'static str);
});
items!([] words {
    const ACTS: [&str]; const TEXT_BYTES_MAX: usize; fn describe(&Input, &dyn Names) -> String;
    fn find_disk_fault(&str) -> Option<DiskFault>; fn hint(&str, &[&str], Lang) -> String; fn is_too_fine(&str) -> bool;
    fn link_value(&str) -> &str; fn link_words(&LinkError, Option<&str>, Lang) -> String;
    fn one_of(&[&str], Lang) -> String; fn parse(&str, &dyn Names) -> Result<ScriptText, ScriptError>;
    fn parse_span(&str) -> Option<Micros>; fn play(&mut dyn Session, &ScriptText) -> Result<(), PlayError>;
    fn print(&ScriptText, &dyn Names) -> String; fn print_span(Micros) -> String;
});
items!([A1: IntoIterator<Item = &'static str>] [where A1: 'static] words { fn nearest(&str, A1) -> Option<&str>; });
variants!([] Act { Input(Input), Fire(NodeId, String) });
variants!([] Limit { Steps, Work });
members!([] Limit {
    fn of(&Status) -> Option<Limit>; fn name(Limit) -> &'static str; fn words(Limit, Lang) -> String;
});
members!([This: Names] This {
    fn nodes(&This) -> Vec<(NodeId, String)>; fn roles(&This) -> Vec<(u8, &'static str)>;
    fn parse_request(&This, &str) -> Option<Payload>; fn request_words(&This, &Payload) -> Option<String>;
    fn parse_lie(&This, &str) -> Option<Lie>; fn print_lie(&This, Lie) -> Option<String>;
    fn request_advice(&This) -> Option<Text>; fn lie_advice(&This) -> Option<Text>;
});
fields!([] NamesOf<'_> { 0: &dyn Session });
variants!([] PlayError {
    Refused { line: u32, at: Micros, act: String, error: InputError },
    NoTimer { line: u32, at: Micros, timer: String, armed: Vec<String> }, Limit { line: u32 },
    OtherStep { line: u32, step: u32 },
});
members!([] PlayError { fn words(&PlayError, Lang) -> String; fn is_limit(&PlayError) -> bool; });
fields!([] ScriptError { line: u32, wrong: Text, instead: Text });
members!([] ScriptError { fn words(&ScriptError, Lang) -> String; });
fields!([] ScriptText { acts: Vec<TimedAct>, end: Option<Micros> });
members!([] ScriptText { fn of(&Script, Option<Micros>) -> ScriptText; });
fields!([] TimedAct { line: u32, step: Option<u32>, at: Micros, act: Act });
