//! The caption under the drawn trace, which says how sampling or wrong clocks have affected it. As on the stage, F is
//! the front service, S the stock service and C the collector.
//!
//! - Sampling: normally F picks the traces to record when they begin (head sampling). If it `records_all`, C stores
//!   every trace, and decides later whether to keep it (tail sampling).
//! - Clocks: the story sets S's clock wrong, lets C adjust for that by moving S's span (`work`) into its caller's span
//!   (`call`), and finally sets F's clock back.

use crate::parts::{adjusts, call_of, disk, end_us, offset_us, placed_spans, service, shown, stored};
use crate::protocol::{COLLECTOR, FRONT, Message, SAMPLED, STOCK, Span, Tracing, USER, Variant, is_in_share, spans_of};
use crate::story::clocks::OFF_US;
use crate::words::{short, time};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, World};

/// The collector's latest decision: the trace, and whether it keeps it.
pub fn decision(world: &World<Tracing>) -> Option<(u128, bool)> {
    disk(world, COLLECTOR)?.decisions.last().copied()
}

/// Whether the collector stores a trace that it may still delete.
pub fn is_undecided(world: &World<Tracing>, trace: u128) -> bool {
    let decisions = disk(world, COLLECTOR).map_or(&[][..], |disk| &disk.decisions);
    disk(world, FRONT).is_some_and(|disk| disk.records_all)
        && world.protocol().percent.is_some()
        && decisions.iter().all(|(decided, _)| *decided != trace)
}

/// The spans to draw: those of the latest trace, unless C has just decided to keep a trace with an error.
pub fn drawn_spans(world: &World<Tracing>) -> Vec<Span> {
    let kept = decision(world).filter(|(_, keep)| *keep && !adjusts(world));
    let kept = kept.map_or_else(Vec::new, |(trace, _)| spans_of(stored(world), trace));
    match kept.iter().any(|span| span.failed) {
        true => kept.into_iter().cloned().collect(),
        false => placed_spans(world),
    }
}

/// When S really began, if the collector has put its span at least `OFF_US` from there.
/// `None` once F's clock is set too, because the story is then about F.
pub fn true_start_us(world: &World<Tracing>, spans: &[Span]) -> Option<i64> {
    let (call, work) = call_of(spans, STOCK).filter(|_| adjusts(world) && offset_us(world, FRONT) == 0)?;
    let reported = stored(world).iter().rfind(|span| span.id == work.id)?;
    let really_us = reported.began_us - offset_us(world, STOCK);
    // This uses S's present offset. A start outside the call shows that the offset was different at the time.
    let is_possible = (call.began_us..end_us(call)).contains(&really_us);
    (is_possible && really_us.abs_diff(work.began_us) >= OFF_US).then_some(really_us)
}

/// The caption for the drawn `spans`; `None` if neither clocks nor sampling call for one.
pub fn remark(world: &World<Tracing>, spans: &[Span], lang: Lang) -> Option<String> {
    clock_remark(world, spans, lang).or_else(|| sampling_remark(world, lang))
}

fn clock_remark(world: &World<Tracing>, spans: &[Span], lang: Lang) -> Option<String> {
    let is_front_set_back = || offset_us(world, FRONT) < 0;
    if let Some(root) = spans.iter().find(|span| span.parent.is_none() && is_front_set_back()) {
        let took = time(root.took);
        return Some(match world.protocol().variants.has(Variant::WallDurations) {
            true => say!(lang, "F's clock is set back; its span lasts {took}", "F 的时钟被拨慢，它的跨度长 {took}"),
            false => {
                say!(lang, "F's clock jumps, but not its stopwatch: {took}", "F 的时钟跳变，秒表却不受影响：{took}")
            }
        });
    }
    let (call, work) = call_of(spans, STOCK)?;
    if let Some(really_us) = true_start_us(world, spans) {
        let by = time(Micros(really_us.abs_diff(work.began_us)));
        return Some(say!(
            lang,
            "S's span fits into its call, but is off by {by}",
            "S 的跨度落在调用之内，却偏离了 {by}"
        ));
    }
    if work.began_us < call.began_us {
        return Some(say!(lang, "S seems to work before it is called", "S 似乎在被调用之前就工作了"));
    }
    // `shown` has the spans as they were reported, before any adjustment.
    let is_moved = |span: &&Span| span.id == work.id && span.began_us != work.began_us;
    shown(world)
        .iter()
        .any(is_moved)
        .then(|| say!(lang, "C has moved S's span to the middle of its call", "C 把 S 的跨度移到了调用的正中"))
}

/// Whether an error is on its way to the user, and F has recorded no span of it.
fn is_error_unseen(world: &World<Tracing>) -> bool {
    let shows_error = |spans: &[Span]| spans.iter().any(|span| span.failed && span.service == FRONT);
    let mut is_error_on_its_way = false;
    for flight in world.in_flight().values() {
        match &*flight.payload {
            Message::Answer { ok: false, .. } => is_error_on_its_way |= flight.to == USER,
            Message::Spans(spans) if shows_error(spans) => return false,
            _ => {}
        }
    }
    is_error_on_its_way && service(world, FRONT).is_some_and(|front| !shows_error(&front.ended))
}

fn sampling_remark(world: &World<Tracing>, lang: Lang) -> Option<String> {
    let percent = world.protocol().percent?;
    if disk(world, FRONT)?.records_all {
        let (trace, keep) = decision(world)?;
        let has_failed = stored(world).iter().any(|span| span.trace == trace && span.failed);
        let (en, zh) = match keep {
            false => ("has no error: sent, stored, then deleted", "没有错误：发送、保存之后才删除"),
            true if has_failed => ("has an error: C decides to keep it", "含有错误：C 决定保留"),
            true if is_in_share(trace, percent) => ("is kept by C as a sample", "由 C 作为样本保留"),
            true => ("is kept by C", "由 C 保留"),
        };
        return Some(say!(lang, "Trace {} {}", "调用链 {} {}", short(trace), lang.pick(en, zh)));
    }
    let newest = service(world, FRONT)?.tasks.last().map(|task| task.span.context);
    Some(match newest {
        _ if is_error_unseen(world) => {
            say!(lang, "A new order has failed, and nobody recorded it", "新的订单失败了，却没有谁记录它")
        }
        Some(context) if context.flags & SAMPLED == 0 => say!(
            lang,
            "F tells all in the header: don't record trace {}",
            "F 用请求头告知所有服务：都不记录 {}",
            short(context.trace)
        ),
        _ => say!(lang, "F picks {percent}% of the traces when they begin", "F 在调用链开始时挑出 {percent}%"),
    })
}
