//! The picture: clients and the front end above a row of modules in their rooms.
//!
//! `Plant` is this lesson's `World`, and `plant` its configuration. Node ids run in this order: the modules, the front
//! end, two clients, and the workshop, which repairs modules that fail at random (`wear`).

pub mod plates;

use super::parts::{Plant, front, front_time, module};
use super::words::letter;
use super::{RedundancyLesson as This, chart, outlook};
use crate::protocol::{Message, Node, Redundancy, State, priority};
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, Micros, NodeId};
use kit::scene::{Chart, Column, NodeKind, NodeTable, Pictogram, SceneSet, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Past, Picture, Sampling, ViewRow, Wording};
use kit::{disk_row, joined, memory_row, row_if};

/// The colour of success.
pub const GOOD: Tint = Tint(3);
/// The colour of failure.
pub const BAD: Tint = Tint(6);
/// The colours of the versions.
const VERSIONS: [Tint; 3] = [Tint(5), Tint(3), Tint(7)];
// Ids, counted from the first node after the modules. The clients are 1 and 2.
const FRONT_END: u16 = 0;
const WORKSHOP: u16 = 3;

/// The links among more modules than this would hide the plates of their row.
const MESH_MAX: u16 = 5;
/// Routine messages are worth following only at the start.
const ROUTINE_FROM: Micros = Micros::from_ms(550);

// Where the value of a row in the State tab is kept.
const ON_DISK: bool = true;
const IN_MEMORY: bool = false;

const STATE: Column = Column::fact("state", ("state", "状态"));
const WEARING_COLUMNS: &[Column] =
    &[STATE, Column::fact("life", ("mean life", "平均寿命")), Column::fact("share", ("uptime", "可用度"))];
const STANDBY_COLUMNS: &[Column] =
    &[STATE, Column::fact("timer", ("countdown", "倒计时")), Column::fact("priority", ("priority", "优先级"))];
const ACTIVE_COLUMNS: &[Column] =
    &[STATE, Column::fact("version", ("version", "版本")), Column::fact("room", ("room", "机房"))];

impl Picture for This {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role", "age of last job", "距上次任务"];
    const SAMPLING: Option<Sampling<Redundancy>> = Some(chart::SAMPLING);

    fn kind(world: &Plant, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id.0.checked_sub(world.protocol().modules) {
            None => (Pictogram::Processor, "Module", "模块"),
            Some(FRONT_END) => (Pictogram::Balancer, "Front end", "前端"),
            Some(WORKSHOP) => (Pictogram::Worker, "Workshop", "维修站"),
            Some(_) => (Pictogram::Laptop, "Client", "客户端"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn zones(params: &Params, lang: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params), lang)
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        let plant = Self::protocol(params);
        let is_crowded = plant.modules > 3 || (plant.modules == 3 && plant.is_standby);
        is_crowded.then_some(match plant.wear {
            Some(_) => &const { NodeTable::ring(Pictogram::Processor, WEARING_COLUMNS) },
            None if plant.is_standby => &const { NodeTable::ring(Pictogram::Processor, STANDBY_COLUMNS) },
            None => &const { NodeTable::ring(Pictogram::Processor, ACTIVE_COLUMNS) },
        })
    }
    fn sets(world: &Plant, lang: Lang) -> Vec<SceneSet> {
        plates::warning(world.protocol(), lang).into_iter().collect()
    }
    fn side(world: &Plant, nodes: &[NodeId], lang: Lang) -> Option<String> {
        outlook::side(world, nodes, lang)
    }
    fn lying(lang: Lang) -> &'static str {
        lang.pick("faulty", "有故障")
    }
    fn name(world: &Plant, id: NodeId) -> String {
        match id.0.checked_sub(world.protocol().modules) {
            None => format!("M{id}"),
            Some(FRONT_END) => "F".to_owned(),
            Some(WORKSHOP) => "S".to_owned(),
            Some(client) => format!("C{client}"),
        }
    }
    /// The modules and the front end.
    fn is_server(world: &Plant, id: NodeId) -> bool {
        id <= world.protocol().front()
    }
    fn is_linked(world: &Plant, a: NodeId, b: NodeId) -> bool {
        let (plant, low, high) = (world.protocol(), a.min(b), a.max(b));
        let is_module = |id: NodeId| id < plant.front();
        let are_both_modules = is_module(high);
        if are_both_modules {
            // Only standby modules exchange heartbeats.
            plant.is_standby && plant.modules <= MESH_MAX
        } else if high == plant.workshop() {
            is_module(low)
        } else {
            high == plant.front() || low == plant.front()
        }
    }
    fn chart(world: &Plant, past: &Past<'_>, (): &mut (), lang: Lang) -> Option<Chart> {
        Some(chart::chart(world, past, lang))
    }
    fn is_background(_: &Plant, message: &InFlight<Redundancy>) -> bool {
        let is_rare = matches!(*message.payload, Message::Drill(..) | Message::Stop(_) | Message::Restore(_));
        !is_rare && message.leg.from_at > ROUTINE_FROM
    }
}

pub fn facts(world: &Plant, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let plant = world.protocol();
    match chart::long_run_percent(plant).filter(|_| id == plant.front()) {
        Some(share) => facts.role(say!(lang, "long run: {share} %", "长期成功率 {share}%")),
        None => facts.role(plates::role(world, id, lang)),
    };
    match module(world, id).map(|module| module.state) {
        Some(State::Halted(_)) => facts.tint(BAD),
        Some(State::Active) => facts.tint(GOOD).crowned(plant.is_standby),
        _ => facts,
    }
    .inspect(|| rows(world, id, lang));
    for fact in plates::facts(world, id, lang) {
        facts.show(fact);
    }
}

/// The variables of the State tab.
fn rows(world: &Plant, id: NodeId, lang: Lang) -> Vec<ViewRow> {
    let plant = world.protocol();
    let number = |en, zh, value: usize| memory_row(lang.pick(en, zh), value.to_string());
    match world.node(id) {
        Some(Node::Module(module)) => {
            let last_job_at = front(world).and_then(|front| front.proved[id.index()]);
            vec![
                disk_row(lang.pick("version", "版本"), letter(plant.version(id))),
                disk_row(lang.pick("room", "机房"), (plant.room(id) + 1).to_string()),
                row_if(lang.pick("priority", "优先级"), plant.is_standby.then(|| priority(id)), ON_DISK),
                number("jobs in the queue", "队列中的任务", module.queue.len()),
                row_if(
                    lang.pick("age of last job", "距上次任务"),
                    last_job_at.map(|at| front_time(world) - at),
                    IN_MEMORY,
                ),
            ]
        }
        Some(Node::Front(front)) => vec![
            number("served", "成功", front.served as usize),
            number("failed", "失败", front.failed as usize),
            number("waiting", "等待中", front.open.len()),
        ],
        Some(Node::Workshop(queue)) => {
            vec![memory_row(lang.pick("queue", "队列"), joined(queue.iter().map(|id| This::name(world, *id)), ", "))]
        }
        Some(Node::Client(last)) => {
            vec![row_if(
                lang.pick("last answer", "最近的答复"),
                last.map(|ok| This::message(&Message::Answer(ok), lang)),
                IN_MEMORY,
            )]
        }
        None => Vec::new(),
    }
}
