//! The layout of the stage, and the facts on the plates of the modules, the front end and the workshop. `Plant` is this
//! lesson's `World`, and `plant` its configuration. A module is *sound* if it runs and can deliver results.
//!
//! With `wear`, modules fail at random and a workshop repairs them. With `is_standby`, one module is active and the
//! others are spares. Otherwise all modules work on each request, and they are drawn in their rooms.
//!
//! A `Spot`'s `x` and `y` are fractions of the stage, from its top left corner. A range spreads the nodes along it.

use super::{BAD, VERSIONS};
use crate::chart::served_percent;
use crate::parts::{Plant, can_serve, count, front, is_available, is_ready, is_sound, is_up};
use crate::protocol::{Front, Message, Module, Node, Redundancy, State, Timer, priority};
use crate::words::{cause, letter};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId};
use kit::scene::{Fact, Form, Piece, SceneSet, Spot, Tint, Zone};
use kit::{NOBODY, joined, timer_arc};

/// Up to this many modules stand in one row on a phone.
const ROW_MAX: u16 = 3;

/// The front end stands above the modules, with its clients and the workshop beside it.
pub fn zones(plant: &Redundancy, lang: Lang) -> Vec<Zone> {
    let line = |ids: &[NodeId]| Zone::of(Form::Line, ids.iter().copied());
    let mut zones = match plant.wear {
        None => vec![
            line(&[plant.front()])
                .on_laptop(Spot::on_stage().x(0.5).y(0.0).box_width_px(250.0).box_rows(3))
                .on_phone(Spot::on_stage().x(0.5).y(0.0).box_width_px(176.0).box_rows(3)),
            line(&plant.clients())
                .on_laptop(Spot::on_stage().x(0.0..=1.0).y(0.1).box_width_px(140.0))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.0).box_width_px(74.0))
                .aside(),
        ],
        Some(_) => vec![
            line(&[plant.front()])
                .on_laptop(Spot::on_stage().x(0.45).y(0.0).box_width_px(230.0).box_rows(3))
                .on_phone(Spot::on_stage().x(0.0).y(0.22).box_width_px(172.0).box_rows(3)),
            line(&plant.clients())
                .on_laptop(Spot::on_stage().x(0.0).y(0.0..=0.23).box_width_px(140.0))
                .on_phone(Spot::on_stage().x(0.0..=0.5).y(0.0).box_width_px(115.0)),
            line(&[plant.workshop()])
                .on_laptop(Spot::on_stage().x(1.0).y(0.0).box_width_px(230.0).box_rows(3))
                .on_phone(Spot::on_stage().x(1.0).y(0.22).box_width_px(172.0).box_rows(3)),
        ],
    };
    let all: Vec<NodeId> = plant.module_ids().collect();
    let x = |index: u16| if plant.modules > 1 { f64::from(index) / f64::from(plant.modules - 1) } else { 0.5 };
    let bottom_row = |first, last| Spot::on_stage().x(x(first)..=x(last)).y(1.0);
    if plant.modules > ROW_MAX {
        // A phone puts the two halves in two rows, and a laptop side by side.
        let half = plant.modules / 2;
        let (upper, lower) = all.split_at(half.into());
        zones.push(
            line(upper)
                .on_laptop(bottom_row(0, half - 1).box_width_px(130.0).box_rows(3))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(0.68).box_width_px(110.0).box_rows(1)),
        );
        zones.push(
            line(lower)
                .on_laptop(bottom_row(half, plant.modules - 1).box_width_px(130.0).box_rows(3))
                .on_phone(Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(110.0).box_rows(1)),
        );
    } else if plant.is_standby || plant.wear.is_some() {
        let last = plant.modules - 1;
        zones.push(
            line(&all)
                .on_laptop(bottom_row(0, last).box_width_px(200.0).box_rows(3))
                .on_phone(bottom_row(0, last).box_width_px(115.0).box_rows(3)),
        );
    } else {
        // Each room that has modules takes the next columns of the bottom row.
        let mut next_column = 0;
        for (room, (en, zh)) in (0..).zip([("Room 1", "机房 1"), ("Room 2", "机房 2"), ("Room 3", "机房 3")]) {
            let (first, mut inside) = (next_column, Vec::new());
            for id in plant.module_ids().filter(|id| plant.room(*id) == room) {
                inside.push(id);
                next_column += 1;
            }
            if next_column > first {
                zones.push(
                    line(&inside)
                        .on_laptop(bottom_row(first, next_column - 1).box_width_px(200.0).box_rows(2))
                        .on_phone(bottom_row(first, next_column - 1).box_width_px(106.0).box_rows(2))
                        .captioned(lang.pick(en, zh)),
                );
            }
        }
    }
    zones
}

/// A warning round the modules, if they have too few versions or rooms.
pub fn warning(plant: &Redundancy, lang: Lang) -> Option<SceneSet> {
    (!plant.is_spread()).then(|| SceneSet {
        nodes: plant.module_ids().collect(),
        tint: BAD,
        label: say!(lang, "one cause can stop too many modules", "单一原因即可使过多模块停机"),
    })
}

pub fn role(world: &Plant, id: NodeId, lang: Lang) -> &'static str {
    let drilled = front(world).and_then(|front| front.drill);
    let (en, zh) = match world.node(id) {
        Some(Node::Client(last)) => return client_status(world, *last, lang),
        Some(Node::Module(module)) => match module.state {
            State::Halted(_) => ("halted", "停机"),
            _ if !world.protocol().is_standby => ("", ""),
            State::Active => ("active", "主用"),
            State::Starting => ("starting", "启动中"),
            State::Backup if drilled.is_some_and(|(spare, _)| spare == id) => ("spare · drill", "备机 · 演练"),
            State::Backup if is_ready(world, id) => ("spare · ready", "备机 · 就绪"),
            State::Backup => ("spare · untried", "备机 · 未检验"),
        },
        _ => ("", ""),
    };
    lang.pick(en, zh)
}

/// A client's last answer, unless the service has stopped or come back since. `last` says whether that answer was a
/// success, and is `None` before the first.
fn client_status(world: &Plant, last: Option<bool>, lang: Lang) -> &'static str {
    let mut flights = world.in_flight().values();
    let is_success_in_flight = flights.any(|flight| *flight.payload == Message::Answer(true));
    match last {
        None => "",
        Some(_) if !is_up(world, world.protocol().front()) => lang.pick("no reply", "无答复"),
        Some(false) if !is_success_in_flight => lang.pick("failed", "失败"),
        Some(true) if can_serve(world) => lang.pick("served", "成功"),
        Some(_) => lang.pick("waiting", "等待中"),
    }
}

pub fn facts(world: &Plant, id: NodeId, lang: Lang) -> Vec<Fact> {
    match world.node(id) {
        Some(Node::Module(module)) => module_facts(world, id, module, lang),
        Some(Node::Front(front)) => front_facts(world, front, lang),
        Some(Node::Workshop(queue)) => workshop_facts(world.protocol(), queue, lang),
        _ => Vec::new(),
    }
}

fn module_facts(world: &Plant, id: NodeId, module: &Module, lang: Lang) -> Vec<Fact> {
    let plant = world.protocol();
    let state = match module.state {
        State::Halted(why) => Piece::Bad(cause(why, lang).to_owned()),
        _ if is_sound(world, id) => Piece::Good(say!(lang, "working", "正常工作")),
        _ => Piece::Bad(say!(lang, "no results", "不出结果")),
    };
    let state = Fact::new("state", "", vec![state]);
    let (letter, tint) = version(plant.version(id));
    let version = Fact::new("version", lang.pick("version", "版本"), vec![Piece::Chip(letter, tint)]);
    if let Some(wear) = plant.wear {
        let (life, cycle) = (seconds(wear.mtbf, lang), wear.mtbf.0 + wear.mttr.0);
        let rounded_uptime_percent = (100 * wear.mtbf.0 + cycle / 2) / cycle;
        let share = say!(lang, "{} %", "{}%", rounded_uptime_percent);
        // Without a crew, a module that fails stays down, so it has no long-run uptime to show.
        let last = match wear.crews {
            0 => version,
            _ => Fact::words("share", lang.pick("uptime", "可用度"), share),
        };
        return vec![state, Fact::words("life", lang.pick("mean life", "平均寿命"), life), last];
    }
    if !plant.is_standby {
        let room = (plant.room(id) + 1).to_string();
        return vec![state, version, Fact::words("room", lang.pick("room", "机房"), room)];
    }
    let rank = Fact::words("priority", lang.pick("priority", "优先级"), priority(id).to_string());
    let (timer, label) = match module.state {
        State::Backup => (Timer::MasterDown, lang.pick("takes over in", "接管倒计时")),
        State::Starting => (Timer::Start, lang.pick("starts in", "启动倒计时")),
        _ => return vec![state, version, rank],
    };
    let bar = world.slot(id).and_then(|slot| timer_arc(slot, &timer));
    // A phone has no room for a label and a bar in one row.
    vec![
        Fact::new("wait", label, Vec::new()),
        Fact::new("timer", "", bar.map(Piece::Timer).into_iter().collect()),
        rank,
    ]
}

fn seconds(time: Micros, lang: Lang) -> String {
    say!(lang, "{} s", "{} 秒", time.0 / 1_000_000)
}

pub fn version(version: u16) -> (String, Tint) {
    (letter(version).to_owned(), VERSIONS[usize::from(version) % VERSIONS.len()])
}

fn front_facts(world: &Plant, front: &Front, lang: Lang) -> Vec<Fact> {
    let plant = world.protocol();
    let of_all = |some: u16| say!(lang, "{some} of {}", "{some} / {}", plant.modules);
    let name = |id: NodeId| format!("M{id}");
    let rule = match plant.is_standby {
        true => {
            Fact::words("rule", lang.pick("sends jobs to", "任务发给"), front.active.map_or(NOBODY.to_owned(), name))
        }
        false => Fact::words("rule", lang.pick("results needed", "所需结果"), of_all(plant.needed)),
    };
    let figure = match front.drill {
        Some((spare, _)) => Fact::words("figure", lang.pick("drill for", "正在演练"), name(spare)),
        None if plant.wear.is_some() && front.served > 0 => {
            Fact::words("figure", lang.pick("served so far", "迄今成功率"), served_percent(front) + " %")
        }
        None => Fact::words("figure", lang.pick("sound modules", "完好的模块"), of_all(count(world, is_sound))),
    };
    let service = match is_available(world) {
        true => Piece::Good(say!(lang, "available", "可用")),
        false => Piece::Bad(say!(lang, "outage", "中断")),
    };
    vec![rule, figure, Fact::new("service", lang.pick("service", "服务"), vec![service])]
}

fn workshop_facts(plant: &Redundancy, queue: &[NodeId], lang: Lang) -> Vec<Fact> {
    let Some(wear) = plant.wear else {
        return Vec::new();
    };
    let (in_repair, waiting) = queue.split_at(queue.len().min(wear.crews.into()));
    let names = |ids: &[NodeId]| joined(ids.iter().map(|id| format!("M{id}")), " ");
    let time = seconds(wear.mttr, lang);
    vec![
        Fact::words("crew", lang.pick("in repair", "正在维修"), names(in_repair)),
        Fact::words("queue", lang.pick("waiting", "排队等待"), names(waiting)),
        Fact::words("time", lang.pick("mean repair time", "平均修复时间"), time),
    ]
}
