//! The Rust names that only the prose of the manual of 0.1.9 shows, each used as it could be then.
//! This program passes by compiling.
#![allow(dead_code, unused_variables, clippy::type_complexity)]

use engine::checks::{Monitor, Signal, Watch};
use engine::explore::random::{Plan, Setting};
use engine::explore::{Budgets, Limits, Planned};
use engine::i18n::{Lang, Text};
use engine::protocols::served::{Asked, Served, Server, ServerCx};
use engine::sim::{Cx, DiskFault, Input, Latency, Micros, NodeId, Protocol, Random, Record, World};
use engine::{Cause, Check, Failure, Report};
use kit::scene::{Chart, Fact, NodeTable, Site, Spot, Subject, Zone};
use kit::session::experiment::Experiment;
use kit::session::playground::{Move, Playground};
use kit::session::story::{Card, Script};
use kit::session::{
    Aftermath, Backdrop, Claims, Conclusion, Gauge, HistoryJudge, Lesson, LieChoice, Logs, NodeFacts, Param, Params, Past,
    Picture, ReadHistory, ReadSpans, Refutation, Returned, Seen, Service, Task, Taught, Teaching, TrialRequest, Wording,
};
use lesson_released_0_1_9::MyProtocolLesson as This;
use lesson_released_0_1_9::protocol::MyProtocol;

fn main() {}

// docs/library.md

#[derive(Clone, Hash)]
struct NeverHits;

impl<P: Protocol> Monitor<P> for NeverHits {
    fn observe(&mut self, _: &World<P>, _: &[Record<P>]) -> Signal {
        Signal::Quiet
    }
}

fn context<P: Protocol>(protocol: &P, cx: &mut Cx<P>, message: P::Message, timer: P::Timer) {
    cx.send(NodeId(0), message);
    cx.arm(timer, Micros::from_ms(1));
    let _: (&mut Random, Option<NodeId>) = (cx.random(), protocol.select(0, &[]));
    let _: i64 = cx.now_us();
}

fn settings<P: Protocol>(protocol: P, watch: Watch<P>, latency: Latency) {
    let span = Micros::from_ms(200);
    let check = Check::new(protocol).watch(watch).clients([NodeId(0)]).role(0).latency(latency).pace(span);
    let check = check.phases(span, span).steps_max(1).shrink_max(1).states_max(1);
    let budgets = Budgets { timers: 1, requests: 1, crashes: 1, drops: 1, duplicates: 1, ..Budgets::default() };
    let report: Report = check.explore(budgets);
    report.assert_holds();
    let failure: &Failure = report.assert_fails();
    let _: bool = report.is_complete;
    let _ = matches!(failure.cause, Cause::Violated | Cause::Overdue | Cause::Endless | Cause::Nondeterministic);
}

fn own_schedule<P: Protocol>(world: &mut World<P>, watches: &mut [Watch<P>], setting: &Setting, input: Input) {
    let mut plan: Plan = engine::explore::random::plan(1, setting);
    plan.acts.push(Planned::once(plan.quiet_from, input));
    let outcome = engine::explore::run(world, watches, &plan.acts, Limits { until: plan.until, steps_max: 1 });
    let _: (bool, Option<DiskFault>) = (outcome.violated.is_some(), None);
}

// docs/writing-a-lesson.md, and the pages of docs/reference/ on writing a lesson

#[derive(Clone, Debug)]
struct Silent;

impl Server for Silent {
    type Node = ();
    type Disk = ();
    type Message = ();
    type Timer = ();
    type Note = ();

    fn servers(&self) -> u16 {
        1
    }
    fn boot(&self, _: &mut (), _: &mut ServerCx<Self>) {}
    fn on_ask(&self, _: &mut (), _: &mut (), _: Asked, _: &mut ServerCx<Self>) {}
    fn on_message(&self, _: &mut (), _: &mut (), _: NodeId, _: &(), _: &mut ServerCx<Self>) {}
    fn on_timer(&self, _: &mut (), _: &mut (), _: (), _: &mut ServerCx<Self>) {}
}

fn with_clients() -> impl Protocol {
    Served::new(Silent, 2)
}

fn lesson_items<L: Lesson>() {
    let _: (bool, u32) = (L::CLIENTS_FAIL, L::SPEED_MILLI);
    let _: fn(&Params) -> Micros = L::pace;
    let _: fn(&Params) -> Option<i32> = L::drift_max_ppm;
}

fn picture_items<L: Picture>() {
    let _: (&[&str], Option<ReadHistory<L::P>>) = (L::OBSERVED, L::HISTORY);
    let _: fn(&Params, Lang) -> Vec<Zone> = L::zones;
    let _: fn(&Params) -> Option<&'static NodeTable> = L::table;
    let _: fn(&Params) -> Option<Logs<L::P>> = L::logs;
    let _: fn(&World<L::P>, Lang) -> Vec<Site> = L::sites;
    let _: fn(&World<L::P>, &Past<'_>, &mut L::Memo, Lang) -> Option<Chart> = L::chart;
    let _: fn(&World<L::P>, &mut L::Memo, Lang) -> Backdrop = L::backdrop;
    let _: fn() -> Option<ReadSpans<L::P>> = L::spans;
    let _: fn(&World<L::P>, NodeId, NodeId) -> bool = L::is_linked;
    let _: fn(&World<L::P>, &[NodeId], Lang) -> Option<String> = L::side;
}

fn wording_items<L: Wording>() {
    let _: fn(&World<L::P>, NodeId) -> Vec<LieChoice> = L::lies;
    let _: fn(&Params) -> &'static [&'static str] = L::more_requests;
    let _: fn(&<L::P as Protocol>::Request) -> String = L::export_request;
    let _: fn(&<L::P as Protocol>::Reply) -> Option<Returned> = L::export_reply;
    let _: fn(&Params) -> Option<(u16, i32)> = L::accounts;
}

fn claims_items<L: Claims>() {
    let _: (usize, u64) = (L::REQUEST_BYTES, L::REQUEST_WORK);
    let _: (&[&[(&str, i64)]], &[&str], &[Service<L::P>]) = (L::SAFE_OPTIONS, L::TOLERATE_WIPES, L::SERVICES);
    let _: fn(&Params, &Setting, &mut Random) -> Vec<Planned> = L::further_faults;
    let _: fn(&Params) -> bool = L::is_unsafe_on_purpose;
    let _: fn(&Params) -> Option<HistoryJudge<L::P>> = L::history_judge;
    let _: fn(&World<L::P>) -> usize = L::weight;
    let _: HistoryJudge<L::P> = HistoryJudge::linearizable::<L>();
}

fn teaching_items<L: Teaching>() {
    let _: (&[&str], bool) = (L::SAFE_TASKS, L::STATED_TASK.is_some());
    let _: fn() -> Vec<Refutation<L::P>> = L::published;
    let _: fn(&L::P) -> Option<TrialRequest<L::P>> = L::trial_request;
    let _: fn(&Aftermath<'_, L::P>, Lang) -> Option<Conclusion> = L::reason;
    let _: fn(&World<L::P>, &Past<'_>, Lang) -> Vec<Gauge> = L::gauges;
    let _: fn(&L::P) -> Option<Micros> = L::timeout;
    let _: fn(&L::P, Lang) -> &'static str = L::timeout_name;
}

fn properties<P: Protocol>(watch: Watch<P>, text: Text) -> Watch<P> {
    let progress = kit::progress_monitor::<P>(|_, _| None);
    let settled = kit::settles::<P>(text, |_| true);
    watch.while_true(|_| true).except_while(NeverHits).unless(progress).regardless(kit::quiet_after(NeverHits, settled))
}

fn drawing<L: Taught>(zone: Zone, fact: Fact, seen: &Seen<'_, L::P>, facts: NodeFacts) {
    let _: Zone = zone.aside().on_laptop(Spot::on_stage());
    let _: Fact = fact.queued(Vec::new(), Vec::new());
    let _: Option<Subject> = seen.node(NodeId(0));
    let _: Vec<Zone> = kit::layouts::ring([NodeId(0)], 1);
}

fn stories<P: Protocol>(script: Script<P>, card: Card<P>, playground: Playground<P>, moves: &[Move<P>], label: Text) {
    let _: Script<P> = script.demonstration_only();
    let _: Card<P> = card.act(|world| kit::crash(world, NodeId(0)));
    let _: Playground<P> = playground.offer(label.clone(), moves).alternative(label, moves);
}

#[derive(Default, Clone, Hash)]
struct Steps(u32);

impl kit::Memory<MyProtocol> for Steps {
    fn observe(&mut self, _: &World<MyProtocol>, _: &[Record<MyProtocol>]) {
        self.0 += 1;
    }
}

fn checklist() -> impl Monitor<MyProtocol> {
    kit::checklist!(|world, step, it: Steps| {
        never kit::crashed(step) => ("no crash", "没有崩溃");
        milestone it.0 > 0 => ("one step", "一步");
        it.0 == 2, impossible_if it.0 > 2 => ("two steps", "两步");
    })
}

enum Variant {
    Forgets = 1,
    Hurries,
    Idles,
}

kit::built! {
    rule "take" {
        line "remember" => { role: Needed, if_left_out: Variant::Forgets }
        line "hurry" => { role: Wrong, if_included: Variant::Hurries }
        line "idle" => { role: Idle, if_included: Variant::Idles }
    }
}

static RULE: Param = kit::param!("rule", built of RULES);

fn tests(experiment: &Experiment, tested: &testkit::Tested, tasks: Vec<Task<MyProtocol>>) {
    let _: Vec<f64> = testkit::Trials::of(experiment, &[]).values(0, 1.0, 1);
    let _ = [testkit::Lack::Experiments, testkit::Lack::RuleForVariants];
    testkit::suites::phone::stories_and_solved_tasks_fit_a_phone(tested);
}
