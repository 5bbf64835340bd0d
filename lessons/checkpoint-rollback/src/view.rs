//! The picture: the nodes, beside their saved state.
//!
//! Ids run from the processes (P1, …) through the keeper (K), which leads recoveries, to the clients (C1, …). In
//! `Mode::Wal` there are no processes, and `Bank::keeper` is the database (D). A part is one process's share of a
//! snapshot or of a recovery line, the states to which a recovery returns.

mod plates;

pub use plates::coins;

use super::bank::{DATABASE, Sim, is_client, is_recovering, process, store};
use super::words::{entry, numbered};
use super::{CheckpointLesson as This, backdrop};
use crate::protocol::{Entry, Lsn, Mode, Node, Page, Part, Phase, Process, Timer};
use engine::i18n::Lang;
use engine::sim::NodeId;
use kit::scene::{Column, NodeKind, NodeTable, Pictogram, Shape, Tint, Zone};
use kit::session::{Backdrop, Lesson, NodeFacts, Params, Picture, ViewRow};
use kit::{joined, row, timer_arc};

pub const MONEY: Tint = Tint(1);
pub const SAVED: Tint = Tint(3);
pub const CONTROL: Tint = Tint(5);
pub const UNDONE: Tint = Tint(6);
pub const MARKER: Tint = Tint(7);

/// The State tab shows the end of a long list.
const LISTED_MAX: usize = 12;

pub fn last<T>(list: &[T], count: usize) -> &[T] {
    &list[list.len().saturating_sub(count)..]
}

/// Joins the last of `count` items. `item` gives the text for an index.
fn list_last(count: usize, item: &dyn Fn(usize) -> String) -> String {
    joined((count.saturating_sub(LISTED_MAX)..count).map(item), ", ")
}

/// The two accounts of a page, such as `A3=90 A4=110`.
pub fn accounts(page_index: usize, page: &Page) -> String {
    let ([one, other], first) = (page.values, 2 * page_index + 1);
    format!("A{first}={one} A{}={other}", first + 1)
}

/// A recorded balance, with the first few payments in its channels.
fn part_text(part: &Part) -> String {
    const SHOWN: usize = 3;
    let mut text = part.state.balance.to_string();
    for caught in part.caught.iter().take(SHOWN) {
        text += &format!(" + (P{}→P{}: {})", caught.from, caught.to, caught.amount);
    }
    text + if part.caught.len() > SHOWN { " + …" } else { "" }
}

/// The tab on a plate: what a node does, where that is not its normal work.
fn status_label(world: &Sim, id: NodeId, lang: Lang) -> &'static str {
    match world.node(id) {
        Some(Node::Client(node)) if !node.queue.is_empty() => lang.pick("waits", "等待"),
        Some(Node::Process(node)) if node.phase != Phase::Running => lang.pick("stopped", "已停止"),
        Some(Node::Process(node)) if is_rolled_back(world, id, node) => lang.pick("rolled back", "已回滚"),
        Some(Node::Keeper(_) | Node::Database(_)) if is_recovering(world) => lang.pick("recovering", "恢复中"),
        _ => "",
    }
}

/// Whether a process is still in a saved state that the latest recovery restored.
fn is_rolled_back(world: &Sim, id: NodeId, node: &Process) -> bool {
    let (bank, state) = (world.protocol(), &node.state);
    let Some(part) = store(world).line.get(id.index()) else {
        return false;
    };
    if bank.mode == Mode::Snapshots {
        // The keeper clears its parts in a recovery, and has some again after the next snapshot.
        return store(world).parts.is_empty() && node.recordings.is_empty() && state.sent == part.state.sent;
    }
    let saved = world.slots()[id.index()].disk.checkpoints.last();
    *state == part.state && *state == saved.map_or(bank.initial(id), |saved| **saved)
}

pub fn facts(world: &Sim, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (Some(slot), bank) = (world.slot(id), world.protocol()) else { return };
    facts
        .role(status_label(world, id, lang))
        .timer(timer_arc(slot, &Timer::Checkpoint))
        .inspect(|| variables(world, id, lang));
    facts.tint(match &slot.node {
        None | Some(Node::Client(_)) => Tint::NEUTRAL,
        Some(Node::Process(node)) if node.phase == Phase::Running => {
            if node.recordings.is_empty() {
                MONEY
            } else {
                MARKER
            }
        }
        Some(_) => CONTROL,
    });
    if is_client(bank, id) {
        facts.shape(Shape::Square);
    } else if id == bank.keeper() && bank.mode != Mode::Wal {
        facts.shape(Shape::Hexagon);
    }
    plates::show(world, id, lang, facts);
}

/// The rows of a node in the State tab.
fn variables(world: &Sim, id: NodeId, lang: Lang) -> Vec<ViewRow> {
    const ON_DISK: bool = true;
    const IN_MEMORY: bool = false;
    let (bank, disk, mut rows) = (world.protocol(), &world.slots()[id.index()].disk, Vec::new());
    let mut add = |name, value: String, durable| rows.push(row(name, value, durable));
    let log = |log: &[(Lsn, Entry)]| list_last(log.len(), &|at| format!("{} {}", log[at].0, entry(&log[at].1, lang)));
    let pages = |pages: &[Page]| list_last(pages.len(), &|at| accounts(at, &pages[at]));
    if is_client(bank, id) {
        add("op", disk.op.to_string(), ON_DISK);
    } else if bank.mode == Mode::Wal {
        add("pages", pages(&disk.pages), ON_DISK);
        add("log", log(&disk.log), ON_DISK);
        add("master", disk.master.to_string(), ON_DISK);
    } else {
        add("epoch", disk.epoch.to_string(), ON_DISK);
        let (line, saved) = (&disk.line, &disk.checkpoints);
        match id == bank.keeper() {
            true => add("line", list_last(line.len(), &|at| part_text(&line[at])), ON_DISK),
            false => add(
                "checkpoints",
                list_last(saved.len(), &|at| numbered(&format!("#{}:", saved[at].index), saved[at].balance)),
                ON_DISK,
            ),
        }
    }
    if let Some(Node::Database(db)) = world.node(id) {
        add("buffer", pages(&db.buffer), IN_MEMORY);
        add("tail", log(&db.tail), IN_MEMORY);
    }
    if let Some(state) = process(world, id).map(|node| &node.state) {
        add("balance", state.balance.to_string(), IN_MEMORY);
        for (name, counts) in [("sent[]", &state.sent), ("received[]", &state.received)] {
            add(name, list_last(bank.processes.into(), &|at| counts[at].to_string()), IN_MEMORY);
        }
        add("work", state.work.to_string(), IN_MEMORY);
    }
    rows
}

const COLUMNS: &[Column] = &[
    Column::fact("balance", ("balance", "余额")),
    Column::fact("recorded", ("recorded", "已记录")),
    Column::fact("transit", ("in transit", "在途")),
];

impl Picture for This {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["role"];

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(&Self::protocol(params))
    }
    fn table(params: &Params) -> Option<&'static NodeTable> {
        let bank = Self::protocol(params);
        (bank.mode == Mode::Snapshots && bank.processes > 2)
            .then_some(&const { NodeTable::ring(Pictogram::Worker, COLUMNS) })
    }
    fn side(world: &Sim, nodes: &[NodeId], lang: Lang) -> Option<String> {
        crate::outlook::side(world, nodes, lang)
    }
    fn kind(world: &Sim, id: NodeId, lang: Lang) -> NodeKind {
        let bank = world.protocol();
        let (pictogram, en, zh) = match id {
            _ if is_client(bank, id) => (Pictogram::Laptop, "Client", "客户端"),
            _ if bank.mode == Mode::Wal => (Pictogram::Disk, "Database", "数据库"),
            _ if id == bank.keeper() => (Pictogram::Coordinator, "Keeper", "恢复协调者"),
            _ => (Pictogram::Worker, "Process", "进程"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    /// The lesson uses the engine's fault of a lying node for a disk that cannot write pages.
    fn lying(lang: Lang) -> &'static str {
        lang.pick("writes fail", "写入失败")
    }
    fn name(world: &Sim, id: NodeId) -> String {
        let bank = world.protocol();
        match id.0.checked_sub(bank.keeper().0) {
            None => format!("P{id}"),
            Some(0) => if bank.mode == Mode::Wal { "D" } else { "K" }.to_owned(),
            Some(client) => format!("C{client}"),
        }
    }
    fn is_server(world: &Sim, id: NodeId) -> bool {
        id <= world.protocol().keeper()
    }
    /// Two processes are linked if they share a channel. Any other link has a process or the database at one end.
    fn is_linked(world: &Sim, a: NodeId, b: NodeId) -> bool {
        let bank = world.protocol();
        let (low, high, is_process) = (a.min(b), a.max(b), |id: NodeId| id < bank.keeper());
        match is_process(high) {
            true => bank.has_channel(a, b) || bank.has_channel(b, a),
            false => is_process(low) || low == DATABASE,
        }
    }
    fn backdrop_key(world: &Sim) -> u64 {
        backdrop::sketch(world, Lang::En).key
    }
    fn backdrop(world: &Sim, _: &mut (), lang: Lang) -> Backdrop {
        Backdrop { marks: backdrop::sketch(world, lang).marks.into(), views: Vec::new() }
    }
}
