//! The properties of tracing: every span identifies its trace and its cause, and measures what really happened.

mod claims;
mod released;
#[cfg(test)]
mod tests;

use super::TracingLesson;
use super::TracingLesson as This;
use super::parts::{Holes, known_slowest, waits_at_database};
use super::setup::{BROKEN, has_clocks, is_sampled};
use super::story::clocks::begins_early;
use crate::protocol::{Ask, COLLECTOR, Message, Note, Request, Route, Tracing, USER};
use claims::{
    forgotten_call, late_beginning, lost_decisions, nested, one_decision, one_remembered_decision, one_trace,
    overloaded, parent_known, sampled, true_durations, untimed,
};
use engine::checks::{Watch, sometimes};
use engine::i18n::Text;
use engine::sim::{Micros, Record, What, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Service, Tolerance, Traffic};
use kit::{
    Setting, event_monitor, flight_scan, given, noted, progress_monitor, sent, stateful_monitor, stateful_note_monitor,
};

impl Claims for TracingLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Tracing>] = &[Service::of_stream("whole", order_traffic)];
    // Each property that depends on an assumption states it with `unless`.
    const ASSUMES_DURABLE_DISKS: bool = false;
    const PROMISES: &'static [Promise] = &[Promise::new(
        "from-arrival",
        "The time that a service records includes the wait in its queue.",
        "服务记录的耗时包含请求排队的时间。",
    )];
    const REQUEST_BYTES: usize = 64;
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["mode" = "sample", "collectors" = "by-trace", "slow_ms" = 120],
        given!["mode" = "sample", "own_rates" = "on"],
        given!["mode" = "sample", "tracestate" = "on", "workers" = 2, "ask_ms" = 400],
    ];

    fn step_work(world: &World<Self::P>) -> u64 {
        // The monitors scan the messages in flight and the services' tasks, which `weight` counts.
        const TASKS_PER_WORK_UNIT: u64 = 16;
        flight_scan(world) + Self::weight(world) as u64 / TASKS_PER_WORK_UNIT
    }

    /// Automatic orders can make the queues grow without limit.
    fn weight(world: &World<Self::P>) -> usize {
        let services = world.slots().iter().filter_map(|slot| slot.node.as_ref()?.service());
        services.map(|service| service.tasks.len()).sum()
    }

    fn properties(params: &Params) -> Vec<Watch<Tracing>> {
        let tracing = Self::protocol(params);
        let mut all = properties(is_sampled(params));
        all.extend(optional_properties());
        all.retain(|watch| match watch.id {
            "sampled" => !tracing.own_rates,
            "nested" => tracing.own_rates,
            "one-decision" => tracing.route != Route::InTurn,
            "child-early" => has_clocks(params),
            _ => true,
        });
        all
    }

    fn tolerance(world: &World<Tracing>, _: Micros) -> Option<Tolerance<Tracing>> {
        Some(crate::tolerance::declared(world))
    }
}

/// The properties that apply only with separate sampling rates, or in the story on clocks.
fn optional_properties() -> [Watch<Tracing>; 2] {
    let early = Text::new("S appears to start before it is called.", "S 看起来在被调用之前就开始了。");
    [
        Watch::always(
            "nested",
            Text::new("Sampling is consistent", "采样保持一致"),
            Text::new(
                "A service records a span only if its caller, whose rate is at least as high, records the call.",
                "调用方的采样率不低于被调用方；只有调用方记录了调用，被调用方才记录跨度。",
            ),
            stateful_monitor(nested),
        )
        .unless(stateful_note_monitor(forgotten_call)),
        Watch::sometimes(
            "child-early",
            Text::new("Work before the call", "处理早于调用"),
            early.clone(),
            event_monitor::<Tracing>(early, |world, records| collects(records) && begins_early(world)),
        ),
    ]
}

/// Whether the collector receives spans in this step.
pub fn collects(records: &[Record<Tracing>]) -> bool {
    records.iter().any(|record| matches!(record.what, What::Delivered { to: COLLECTOR, .. }))
}

/// The guaranteed properties, in their initial state. With sampling, `whole` is left out, because it may take
/// arbitrarily long until an order is recorded.
pub fn properties(is_sampled: bool) -> Vec<Watch<Tracing>> {
    let mut all = common_properties();
    all.extend(match is_sampled {
        true => sampling_properties(),
        false => full_recording_properties(),
    });
    all
}

#[rustfmt::skip]
fn sampling_properties() -> Vec<Watch<Tracing>> {
    vec![
        Watch::always("one-decision", Text::new("A trace is kept or not", "调用链要么保留，要么不保留"), Text::new(
            "Within 64 decisions, the collector never decides to keep one part of a trace and to throw another away.",
            "在 64 次决定之内，收集器不会决定保留一条调用链的一部分，却又决定舍弃另一部分。",
        ), stateful_monitor(one_remembered_decision)).unless(sometimes(lost_decisions))
            .with_goal(released::one_decision())
            .regardless(stateful_monitor(one_decision)),
        Watch::sometimes("error-unseen", Text::new("An error goes unseen", "错误没有留下记录"), Text::new(
            "A request of the user fails, and nobody has recorded it.",
            "用户的一个请求失败了，而没有谁记录它。",
        ), event_monitor::<Tracing>(Text::new(
            "A request of the user has failed, and nobody has recorded it.",
            "用户的一个请求失败了，而没有谁记录它。",
        ), |_, records| fails_unrecorded(records))),
    ]
}

#[rustfmt::skip]
fn full_recording_properties() -> Vec<Watch<Tracing>> {
    vec![
        Watch::eventually("whole", Text::new("Traces become whole", "调用链终会完整"), Text::new(
            "After the last fault, the collector gets every span of an order, unless orders come too fast.",
            "最后一次故障之后，只要订单来得不太快，收集器就会得到某个订单的全部跨度。",
        ), progress_monitor(trace_completed)).unless(sometimes(overloaded)),
    ]
}

#[rustfmt::skip]
fn common_properties() -> Vec<Watch<Tracing>> {
    vec![
        Watch::always("one-trace", Text::new("One request, one trace", "一个请求，一条调用链"), Text::new(
            "Every span has the trace id of the span that has caused it.",
            "每个跨度的 trace id，都与引起它的跨度相同。",
        ), stateful_monitor(one_trace)).unless(stateful_note_monitor(forgotten_call)),
        Watch::always("parent-known", Text::new("The parent is the cause", "父跨度就是起因"), Text::new(
            "Every span names as its parent the very call that has caused it.",
            "每个跨度所记的父跨度，正是引起它的那次调用。",
        ), stateful_monitor(parent_known)).unless(stateful_note_monitor(forgotten_call)),
        Watch::always("sampled", Text::new("All record, or none", "要么都记录，要么都不记录"), Text::new(
            "A service records its span exactly if the caller has recorded the call.",
            "当且仅当调用方记录了这次调用时，服务才记录自己的跨度。",
        ), stateful_monitor(sampled)).unless(stateful_note_monitor(forgotten_call)),
        Watch::always("from-arrival", Text::new("The queue counts", "排队时间计算在内"), Text::new(
            "A span begins when the request arrives, and not when the work does.",
            "跨度从请求到达时开始，而不是从处理时开始。",
        ), sometimes(late_beginning)),
        Watch::always("true-durations", Text::new("True durations", "时长真实"), Text::new(
            "A span is as long as the time that has really passed at its service, even if the clock was set meanwhile.",
            "跨度的时长等于服务上实际经过的时间，即使其间时钟被拨动过。",
        ), stateful_monitor(true_durations)).unless(stateful_monitor(untimed)),
        Watch::sometimes("queue", Text::new("Somebody waits", "有请求在排队"), Text::new(
            "An order waits in the queue of the database.",
            "一个订单在数据库的队列中等待。",
        ), event_monitor::<Tracing>(Text::new(
            "An order waits in the queue of the database.",
            "一个订单在数据库的队列中等待。",
        ), |world, _| waits_at_database(world))),
        Watch::sometimes("hole", Text::new("A hole in a trace", "调用链有缺口"), Text::new(
            "The collector has a span whose parent is lost.",
            "收集器有某个跨度，而它的父跨度已经丢失。",
        ), stateful_monitor(|holes: &mut Holes, world, _| holes.exist(world).then(|| Text::new(
            "The collector has a span whose parent is lost.",
            "收集器有某个跨度，而它的父跨度已经丢失。",
        )))),
    ]
}

/// Whether a failure is reported to the user in this step without the first service having recorded it.
pub fn fails_unrecorded(records: &[Record<Tracing>]) -> bool {
    let fails = |message: &Message| matches!(message, Message::Answer { ok: false, .. });
    let is_reported = sent(records).any(|(to, message)| to == USER && fails(message));
    is_reported && !noted(records, |_, note| matches!(note, Note::Ended { .. }))
}

/// Reports a step in which an order is placed or served. It counts as served when the collector has a whole trace.
fn order_traffic(world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Traffic> {
    let is_order = |it: &Record<Tracing>| matches!(it.what, What::Invoked { request: Request::Ask(Ask::Order), .. });
    trace_completed(world, records)
        .map(|_| Traffic::Served)
        .or_else(|| records.iter().any(is_order).then_some(Traffic::Asked))
}

/// Hits when the collector receives spans, and then has a whole trace.
fn trace_completed(world: &World<Tracing>, records: &[Record<Tracing>]) -> Option<Text> {
    let is_whole = collects(records) && known_slowest(world).is_some();
    is_whole.then(|| Text::new("The collector has every span of an order.", "收集器有了某个订单的全部跨度。"))
}
