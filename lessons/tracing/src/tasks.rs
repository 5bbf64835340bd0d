//! The tasks, in which a learner makes a trace slow, incomplete or misleading, and the runs that refute common
//! mistakes in reading traces.
//!
//! Nodes are called by their letters: F(ront), O(rders), S(tock), D(atabase) and C(ollector). A *bar* is a span on the
//! stage. `known_slowest` gives the longest part of the latest trace, and is `None` until C has all its spans.

use crate::TracingLesson as This;
use crate::parts::{
    Holes, adjusts, call_of, disk, known_slowest, offset_us, placed_spans, service, shown, stored, wishes,
};
use crate::properties::{collects, fails_unrecorded};
use crate::protocol::{DATABASE, FRONT, Kind, Message, Note, Part, SECOND, STOCK, Tracing, USER, skew_us};
use crate::story::clocks::{OFF_US, begins_early, is_off};
use crate::words::{is_recorded, part};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeFault, Record, What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, answers, inputs, mistake, noted, task};

/// Longer than any part of an order normally takes.
const LONG: Micros = Micros::from_ms(40);

/// The tasks; their words are in the prose under `task.<id>`.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Tracing>> {
    vec![
        task!("network", settings: ["mode" = "follow", "variant" = "none", "latency_ms" = 5], |world, step| {
            milestone known_slowest(world).is_some() => ("C has every span of the newest order", "C 有最新订单的全部跨度");
            collects(step) && matches!(long_part(world), Some(Part::Network(..)))
                => (|lang| long_part_label(world, lang.pick("between two services", "在两个服务之间"), lang));
        }),
        task!("queue", settings: ["mode" = "follow", "variant" = "none", "latency_ms" = 5, "database_ms" = 16],
            |world, step| {
            milestone known_slowest(world).is_some() => ("C has every span of the newest order", "C 有最新订单的全部跨度");
            collects(step) && matches!(long_part(world), Some(Part::Queue(_)))
                => (|lang| long_part_label(world, lang.pick("in a queue", "是排队"), lang));
        }),
        task!("hole", settings: ["mode" = "follow", "variant" = "none"], |world, _, holes: Holes| {
            milestone !holes.missing.is_empty()
                => ("C has a span, but not the one that caused it", "C 有某个跨度，却没有它的父跨度");
            holes.is_any_permanent(world) => ("the missing span is lost for good", "缺少的跨度已永远丢失");
        }),
        task!("break-job", settings: ["mode" = "follow", "variant" = "context-dropped"], breaks "one-trace"),
        task!("error-unseen", settings: ["mode" = "sample", "variant" = "none", "percent" = 25],
            |world, step, progress: Progress| {
            milestone once begins_unrecorded(step)
                => ("F leaves an order unrecorded", "F 不记录某个订单");
            fails_unrecorded(step) => (
                "such an order fails: {} failed, {} of them recorded", "这样的订单失败：已失败 {} 个，记录了 {} 个",
                failures(world), progress.recorded_failures
            );
        }),
        task!("break-late", settings: ["mode" = "sample", "variant" = "late-alone", "percent" = 25], breaks "one-decision"),
        task!("early", settings: ["mode" = "clocks", "variant" = "none"], |world, step| {
            milestone known_slowest(world).is_some() => ("C has every span of the newest order", "C 有最新订单的全部跨度");
            collects(step) && begins_early(world) => ("S's bar begins before O's call", "S 的横条在 O 的调用之前开始");
        }),
        task!("looks-right", settings: ["mode" = "clocks", "variant" = "none"], |world, _| {
            known_slowest(world).is_some() => ("C has every span of the newest order", "C 有最新订单的全部跨度");
            stock_fits_call(world) => ("S's bar fits into O's call", "S 的横条位于 O 的调用之内");
            may_be_off(world) && is_off(world) => ("it is 20 ms or more from its true place", "它偏离真实位置至少 20 ms");
        }),
        task!("break-clock", settings: ["mode" = "clocks", "variant" = "wall-durations"], breaks "true-durations"),
        task!("break-decision", settings: ["mode" = "sample", "variant" = "decides-again", "percent" = 25], breaks "sampled"),
        task!("break-queue", settings: ["mode" = "follow", "variant" = "queue-untraced"], breaks "from-arrival"),
        task!("torn", settings: ["mode" = "sample", "variant" = "none", "collectors" = "in-turn"], |world, _| {
            milestone !stored(world).is_empty() => ("C has spans of a recorded trace", "C 有某条被记录的调用链的跨度");
            is_torn(world) => ("C2 has spans of the same trace", "C2 有同一条调用链的跨度");
        }),
        task!("wrongly-healed", settings: ["mode" = "clocks", "variant" = "none"], |world, _, progress: Progress| {
            are_clocks_right(world, progress.clock_set_at)
                => ("every clock has been right since the order began", "从订单开始起，所有时钟都准");
            milestone adjusts(world)
                => ("C is told to move spans (offered once it has an error)", "让 C 移动跨度（它收到错误后才有此选项）");
            adjusts(world) && is_any_bar_moved(world) => ("a bar has moved by 20 ms or more", "一根横条移动了至少 20 ms");
        }),
        task!("build-receive", settings: ["rule" = "receive", "mode" = "follow", "variant" = "none"], |_, step| {
            answers(step).any(|(.., reply)| reply.is_some_and(|reply| reply.ok))
                => ("a request of the user succeeds", "用户的一个请求成功");
        }),
    ]
}

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Tracing>> {
    vec![
        mistake!("longest-is-slowest", script: "order", settings: [], |world, _| is_longest_span_misleading(world)),
        mistake!("time-is-enough", script: "two-orders", settings: [], |world, _| has_two_traces_at_database(world)),
        mistake!("answered-is-over", script: "order", settings: [], |world, step| {
            wishes(world).is_empty() && consumer_ends(step)
        }),
        mistake!("errors-are-there", script: "error-unseen", settings: ["mode" = "sample"], solves "error-unseen"),
        mistake!("fits-is-right", script: "looks-right", settings: ["mode" = "clocks"], solves "looks-right"),
        mistake!("skew-spoils-durations", script: "early", settings: ["mode" = "clocks"], |world, _| {
            begins_early(world)
                && known_slowest(world) == Some((Part::Work(DATABASE), world.protocol().work[DATABASE.index()]))
        }),
        mistake!("take-turns", script: "torn", settings: ["mode" = "sample", "collectors" = "in-turn"], solves "torn"),
    ]
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    clock_set_at: Micros,
    recorded_failures: usize,
}

impl Memory<Tracing> for Progress {
    fn observe(&mut self, _: &World<Tracing>, step: &[Record<Tracing>]) {
        self.clock_set_at = step.iter().find_map(sets_clock).unwrap_or(self.clock_set_at);
        for record in step {
            if let What::Noted { node: FRONT, note: Note::Ended { span } } = &record.what {
                self.recorded_failures += usize::from(span.failed && span.kind == Kind::Server);
            }
        }
    }
}

/// How many requests have failed, including those whose answers are on their way.
fn failures(world: &World<Tracing>) -> usize {
    let flights = world.in_flight().values();
    let coming = flights.filter(|it| it.to == USER && matches!(*it.payload, Message::Answer { ok: false, .. }));
    coming.count() + disk(world, USER).map_or(0, |disk| disk.answered.failed as usize)
}

/// The longest part of a whole trace, if it is long.
fn long_part(world: &World<Tracing>) -> Option<Part> {
    known_slowest(world).and_then(|(part, took)| (took >= LONG).then_some(part))
}

fn long_part_label(world: &World<Tracing>, place: &str, lang: Lang) -> String {
    let now =
        known_slowest(world).map_or_else(String::new, |it| say!(lang, ": now it is {}", "：现在是 {}", part(it, lang)));
    say!(lang, "its longest part is 40 ms or more {place}{now}", "最长的部分{place}，不少于 40 ms{now}")
}

fn stock_fits_call(world: &World<Tracing>) -> bool {
    call_of(&placed_spans(world), STOCK).is_some_and(|(call, work)| skew_us(call, work) == 0)
}

/// A cheap test that comes before `is_off`, so that most steps need not compute the positions of the bars.
fn may_be_off(world: &World<Tracing>) -> bool {
    adjusts(world) || offset_us(world, STOCK) != 0
}

/// Whether the second collector's newest span belongs to a trace of which the first collector has spans too.
fn is_torn(world: &World<Tracing>) -> bool {
    let newest = disk(world, SECOND).and_then(|disk| disk.spans.last());
    newest.is_some_and(|newest| stored(world).iter().any(|span| span.trace == newest.trace))
}

/// The time of a record that changes a clock.
fn sets_clock(record: &Record<Tracing>) -> Option<Micros> {
    inputs(core::slice::from_ref(record))
        .any(|it| matches!(it, Input::Node(_, NodeFault::Skew(_) | NodeFault::Drift(_))))
        .then_some(record.at)
}

/// Whether every clock is right, and the shown trace began after a clock was last changed.
fn are_clocks_right(world: &World<Tracing>, set_at: Micros) -> bool {
    let set_us = set_at.0.cast_signed();
    world.ids().all(|id| offset_us(world, id) == 0) && shown(world).iter().all(|span| span.began_us >= set_us)
}

fn is_any_bar_moved(world: &World<Tracing>) -> bool {
    let recorded = shown(world);
    placed_spans(world).iter().any(|bar| {
        let mut spans = recorded.iter();
        spans.any(|span| span.id == bar.id && span.began_us.abs_diff(bar.began_us) >= OFF_US)
    })
}

/// The longest span is that of F, although another service took the time.
fn is_longest_span_misleading(world: &World<Tracing>) -> bool {
    let spans = shown(world);
    let longest = spans.iter().max_by_key(|span| span.took);
    let is_elsewhere =
        known_slowest(world).is_some_and(|(part, _)| !matches!(part, Part::Work(FRONT) | Part::Queue(FRONT)));
    is_elsewhere && longest.is_some_and(|span| span.service == FRONT)
}

fn has_two_traces_at_database(world: &World<Tracing>) -> bool {
    let tasks = service(world, DATABASE).map_or(&[][..], |service| service.tasks.as_slice());
    tasks.iter().any(|task| task.span.context.trace != tasks[0].span.context.trace)
}

fn begins_unrecorded(step: &[Record<Tracing>]) -> bool {
    noted(step, |_, note| matches!(note, Note::Began { context, .. } if !is_recorded(context)))
}

fn consumer_ends(step: &[Record<Tracing>]) -> bool {
    noted(step, |_, note| matches!(note, Note::Ended { span } if span.kind == Kind::Consumer))
}
