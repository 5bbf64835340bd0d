//! The layout of the stage, and the facts on the plates of the user, the services and the collectors.

use super::{COLLECTED, tint, tree};
use crate::parts::{offset_us, service, wishes};
use crate::protocol::{
    Ask, COLLECTOR, DATABASE, FRONT, ORDERS, SECOND, STOCK, Stage, Timer, Tracing, USER, WORKER, threshold, trace_state,
};
use crate::words::{is_recorded, short};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::scene::{Fact, Form, Piece, Shape, Spot, Tint, Zone};
use kit::session::NodeFacts;
use kit::{disk_row, memory_row, timer_arc};

/// The layout, with `x` and `y` as fractions of the stage. A story card may hide the nodes that are `aside`.
///
/// ```text
/// laptop:  user      front    collectors      phone:  user      front      collectors
///          worker    orders   the tree                worker  database  orders  stock
///          database  stock                            the tree
/// ```
pub fn zones(has_second_collector: bool, has_clocks: bool) -> Vec<Zone> {
    let zone = |id: NodeId| Zone::of(Form::Line, [id]);
    let laptop = Spot::on_stage().box_width_px(150.0).box_rows(1);
    let (left, right) = (laptop.x(0.0), laptop.x(0.38));
    // A phone has two rows of plates. The upper one has the user, the front and the collectors.
    let (upper_spacing, upper_width_px) = if has_second_collector { (0.333, 87.0) } else { (0.5, 114.0) };
    let upper = Spot::on_stage().y(0.0).box_width_px(upper_width_px).box_rows(1);
    let [worker, database, orders, stock] = if has_clocks {
        // The stock's plate is wider, to hold the symbol of its wrong clock. So the positions are uneven.
        let lower = Spot::on_stage().y(0.4).box_rows(0);
        [
            lower.x(0.0).box_width_px(70.0),
            lower.x(0.279).box_width_px(84.0),
            lower.x(0.592).box_width_px(76.0),
            lower.x(1.0).box_width_px(106.0),
        ]
    } else {
        [0.0, 0.333, 0.667, 1.0].map(|x: f64| Spot::on_stage().x(x).y(0.42).box_width_px(87.0).box_rows(1))
    };
    let collectors = [COLLECTOR].into_iter().chain(has_second_collector.then_some(SECOND));
    vec![
        Zone::of(Form::Backdrop(tree::AREA), [])
            .on_laptop(Spot::on_stage().x(0.5..=0.995).y(0.25..=0.95))
            .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.575..=1.0)),
        zone(USER).on_laptop(left.y(0.0)).on_phone(upper.x(0.0)).aside(),
        zone(FRONT).on_laptop(right.y(0.0)).on_phone(upper.x(upper_spacing)),
        zone(WORKER).on_laptop(left.y(0.5)).on_phone(worker).aside(),
        zone(ORDERS).on_laptop(right.y(0.5)).on_phone(orders),
        zone(DATABASE).on_laptop(left.y(1.0)).on_phone(database).aside(),
        zone(STOCK).on_laptop(right.y(1.0)).on_phone(stock).aside(),
        Zone::of(Form::Line, collectors)
            .on_laptop(Spot::on_stage().x(0.7..=1.0).y(0.0).box_width_px(170.0).box_rows(1))
            .on_phone(upper.x(2.0 * upper_spacing..=1.0)),
    ]
}

/// What a service is doing, for the tab on its plate.
fn activity(world: &World<Tracing>, id: NodeId, lang: Lang) -> &'static str {
    let tasks = service(world, id).map_or(&[][..], |service| &service.tasks);
    let in_work = tasks.iter().find(|task| matches!(task.stage, Stage::InWork(_)));
    match in_work.map(|task| task.span.ask) {
        Some(Ask::Report) => lang.pick("on a report", "处理报表"),
        Some(Ask::Order) => lang.pick("at work", "处理中"),
        None if tasks.is_empty() => "",
        None => lang.pick("waits", "等待答复"),
    }
}

/// The text and colour of a trace id, which are the same on plates and on messages.
pub fn trace_chip(trace: u128, lang: Lang) -> (String, Tint) {
    (say!(lang, "trace {}", "编号 {}", short(trace)), COLLECTED)
}

pub fn facts(world: &World<Tracing>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (tracing, Some(slot)) = (world.protocol(), world.slot(id)) else { return };
    let (disk, words) = (&slot.disk, |en: &str, zh: &str| Piece::Words(lang.pick(en, zh).to_owned()));
    facts.tint(tint(id));
    if id == USER {
        let (is_waiting, failed) = (!wishes(world).is_empty(), disk.answered.failed);
        let value = if is_waiting {
            words("is waiting", "正在等待")
        } else if disk.answered.all == 0 {
            words("idle", "空闲")
        } else if failed == 0 {
            Piece::Good(say!(lang, "has the answer", "已得到答复"))
        } else {
            Piece::Bad(say!(lang, "errors: {failed}", "出错 {failed} 次"))
        };
        facts.shape(Shape::Square).show(Fact::new("answer", "", vec![value]));
        facts.inspect(|| [memory_row(lang.pick("waits for", "等待"), wishes(world).len().to_string())]);
    } else if matches!(id, COLLECTOR | SECOND) {
        let clocks = match tracing.service_ids().all(|id| offset_us(world, id) == 0) {
            true => Piece::Good(say!(lang, "clocks agree", "各时钟一致")),
            false => words("clocks differ", "时钟不一致"),
        };
        let label = lang.pick("spans", "跨度");
        facts.shape(Shape::Hexagon).show_as(label, Fact::words("spans", label, disk.spans.len().to_string()).on_disk());
        facts.show(Fact::new("clocks", "", vec![clocks]));
    }
    let Some(service) = service(world, id) else { return };
    facts
        .role(activity(world, id, lang))
        .timer((0..tracing.threads).find_map(|thread| timer_arc(slot, &Timer::of_thread(thread))));
    if let (FRONT, Some(percent)) = (id, tracing.percent) {
        let percent = if disk.records_all { 100 } else { percent };
        facts.show(Fact::words("share", lang.pick("records", "记录"), format!("{percent}%")));
    }
    let count = |is: fn(&Stage) -> bool| service.tasks.iter().filter(|task| is(&task.stage)).count();
    let waiting = count(|stage| *stage == Stage::Waiting);
    let queue = Fact::words("queue", "", say!(lang, "{waiting} in queue", "{waiting} 个在排队")).piled(waiting);
    let trace = Fact::new(
        "trace",
        "",
        vec![match service.tasks.last().map(|task| task.span.context) {
            None => words("idle", "空闲"),
            Some(context) if !is_recorded(&context) => words("unrecorded", "不记录"),
            Some(context) => Piece::Chip(trace_chip(context.trace, lang).0, COLLECTED),
        }],
    );
    // A plate has room for one fact, so the queue goes first only when requests wait in it.
    let (first, second) = if waiting == 0 { (trace, queue) } else { (queue, trace) };
    facts.show(first).show(second).inspect(|| {
        [
            (lang.pick("in the queue", "排队中"), waiting),
            (lang.pick("in progress", "处理中"), count(|stage| matches!(stage, Stage::InWork(_)))),
            (lang.pick("calls others", "等待别的服务"), count(|stage| matches!(stage, Stage::Calling(_)))),
            (lang.pick("spans to send", "待发送的跨度"), service.ended.len()),
        ]
        .map(|(name, count)| memory_row(name, count.to_string()))
    });
    // With sampling, the State tab also has the rate as the `tracestate` header encodes it.
    let name = lang.pick("sampling threshold", "采样阈值");
    facts.inspect(|| tracing.percent.map(|_| disk_row(name, trace_state(threshold(tracing.rate(id))))));
}
