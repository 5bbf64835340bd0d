//! The picture: banks in an arch, the collector below them, and under it the log that it has put together.

mod plates;
mod table;

pub use table::SHOWN;

use super::ClocksLesson;
use super::setup::PARAMS;
use super::words::{hybrid, sorted_by, vector};
use crate::protocol::{Backup, Clocks, Disk, Hybrid, Message, Node, Note, Order, Stamp};
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, NodeId, World};
use kit::scene::{
    Capsule, Cell, Fact, Glance, Glyph, NodeKind, Pictogram, Shape, Subject, Tint, Zone,
};
use kit::session::{Backdrop, NodeView, Params, Picture, Place};
use kit::{blank, down, glyph, key_of, number, row, spot};

/// The colour of the collector and of the messages sent to it.
const COLLECTOR: Tint = Tint(5);
/// The colour of payments.
const PAYMENT: Tint = Tint(3);

impl Picture for ClocksLesson {
    type Memo = ();

    /// The first and last banks are placed lower, so that all have a line of sight to each other.
    fn places(params: &Params) -> Vec<Place> {
        let last = params.count(&PARAMS, "nodes") - 1;
        let bank = |k: u16| {
            if last > 3 {
                // More banks need smaller circles and a higher arch.
                let side = 2.0 * f64::from(k) / f64::from(last) - 1.0;
                let square = side * side;
                return spot(
                    400.0 + side * (460.0 - 160.0 * square),
                    85.0 + 165.0 * square,
                    36.0,
                );
            }
            let x = 120.0 + 560.0 * f64::from(k) / f64::from(last);
            let is_outer = k == 0 || k == last;
            spot(x, if is_outer { 190.0 } else { 130.0 }, 42.0)
        };
        (0..=last)
            .map(bank)
            .chain([spot(400.0, 305.0, 42.0)])
            .collect()
    }
    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(params.count(&PARAMS, "nodes"))
    }
    fn facts(world: &World<Clocks>, id: NodeId, lang: Lang) -> Option<Vec<Fact>> {
        plates::facts(world, id, lang)
    }
    fn capsule(message: &Message, lang: Lang) -> Option<Capsule> {
        Some(plates::capsule(message, lang))
    }
    fn moment(note: &Note, lang: Lang) -> Option<&'static str> {
        plates::moment(note, lang)
    }
    fn kind(world: &World<Clocks>, id: NodeId, lang: Lang) -> NodeKind {
        let (pictogram, en, zh) = match id == world.protocol().collector() {
            true => (Pictogram::Book, "Collector", "收集器"),
            false => (Pictogram::Bank, "Bank", "银行"),
        };
        NodeKind::new(pictogram, lang.pick(en, zh))
    }
    fn name(world: &World<Clocks>, id: NodeId) -> String {
        match id == world.protocol().collector() {
            true => "L".to_owned(),
            false => format!("B{id}"),
        }
    }
    fn is_server(_: &World<Clocks>, _: NodeId) -> bool {
        true
    }
    /// A bank displays the clock that the log is sorted by.
    fn glance(world: &World<Clocks>, id: NodeId, lang: Lang) -> Glance {
        if id == world.protocol().collector() {
            return Glance {
                tint: COLLECTOR,
                ..blank(Shape::Hexagon)
            };
        }
        let clocks = clocks(world, id);
        let order = collected(world).map(|disk| disk.order);
        let time = clocks.time;
        Glance {
            tint: table::tint(id),
            badge: match order {
                _ if world.protocol().backs_up => backed_up(world, id),
                Some(Order::Lamport) => say!(lang, "time {time}", "时间 {time}"),
                Some(Order::Hybrid) if clocks.hybrid != Hybrid::FIRST => {
                    format!("+{}", clocks.hybrid.count)
                }
                _ => String::new(),
            },
            strip: match order {
                Some(Order::Vector) => cells(id, &clocks),
                _ => Vec::new(),
            },
            ..blank(Shape::Circle)
        }
    }
    fn inspect(world: &World<Clocks>, id: NodeId, lang: Lang) -> NodeView {
        let disk = world.slot(id).map(|slot| &slot.disk);
        let entries = disk.map_or(0, |disk| disk.log.len()).to_string();
        let is_collector = id == world.protocol().collector();
        let role = match world.node(id) {
            None => down(lang),
            Some(Node::Collector) => lang.pick("collector", "收集器"),
            Some(Node::Bank(_)) => lang.pick("bank", "银行"),
        };
        let mut rows = vec![row(lang.pick("log entries", "日志条目数"), entries, true)];
        if is_collector {
            let order = disk.map(|disk| disk.order).unwrap_or_default();
            rows.push(row(
                lang.pick("sorted by", "排序依据"),
                sorted_by(order, lang),
                true,
            ));
        } else {
            let clocks = clocks(world, id);
            let confirmed = disk.map_or(0, |disk| disk.confirmed).to_string();
            if world.protocol().backs_up {
                let name = lang.pick("in the backup", "备份中");
                rows.push(row(name, backed_up(world, id), true));
            }
            if world.protocol().bound.is_some() || world.protocol().backs_up {
                let name = lang.pick("hybrid time", "混合时间");
                rows.push(row(name, hybrid(clocks.hybrid), true));
            } else {
                let name = lang.pick("Lamport time", "Lamport 时间");
                rows.push(row(name, clocks.time.to_string(), true));
                rows.push(row(lang.pick("vector", "向量"), vector(&clocks), true));
            }
            rows.push(row(lang.pick("confirmed", "已确认"), confirmed, true));
        }
        NodeView {
            name: Self::name(world, id),
            role: role.to_owned(),
            rows,
        }
    }
    fn backdrop_key(world: &World<Clocks>) -> u64 {
        // A log only grows, unless its disk is wiped.
        let shown = collected(world).map(|disk| {
            (
                number(disk.log.len()),
                disk.log.last(),
                disk.order,
                disk.line,
                &disk.cut,
                disk.compared,
            )
        });
        key_of(&shown)
    }
    fn backdrop(world: &World<Clocks>, (): &mut (), lang: Lang) -> Backdrop {
        let disk = collected(world).filter(|disk| !disk.log.is_empty());
        let backup = backup(world);
        disk.map(|disk| table::backdrop(disk, backup.as_ref(), lang))
            .unwrap_or_default()
    }
    /// That the collector has received something.
    fn is_background(_: &World<Clocks>, message: &InFlight<Clocks>) -> bool {
        matches!(*message.payload, Message::Confirmed(_))
    }
    fn glyph(message: &Message) -> Glyph {
        match message {
            Message::Payment { .. } => glyph("$", Shape::Circle, PAYMENT),
            Message::Snapshot(_) => glyph("S", Shape::Diamond, COLLECTOR),
            Message::Count(..) => glyph("#", Shape::Circle, COLLECTOR),
            Message::Entries(_) => glyph("E", Shape::Square, COLLECTOR),
            Message::Confirmed(_) => glyph("ok", Shape::Circle, Tint::NEUTRAL),
        }
    }
}

/// The collector's data, even while it is down.
pub fn collected(world: &World<Clocks>) -> Option<&Disk> {
    let slot = world.slot(world.protocol().collector())?;
    Some(&slot.disk)
}

/// The collector's backup, where it makes one.
pub fn backup(world: &World<Clocks>) -> Option<Backup> {
    let clocks = world.protocol();
    let disk = collected(world).filter(|_| clocks.backs_up)?;
    Some(match disk.cut.is_empty() {
        true => Backup::of(&disk.log, disk.order, disk.line, clocks.banks),
        false => Backup::at_cut(&disk.log, &disk.cut, clocks.banks),
    })
}

/// Where the table shows an entry, or without one the end of the backup.
pub fn place_in_table(world: &World<Clocks>, entry: Option<(NodeId, u32)>) -> Option<Subject> {
    table::place(collected(world)?, world.protocol().backs_up, entry)
}

/// How much money a bank has in the backup.
fn backed_up(world: &World<Clocks>, id: NodeId) -> String {
    let money = backup(world).and_then(|backup| backup.banks.get(id.index()).copied());
    money.map_or_else(String::new, |money| money.to_string())
}

/// The clocks of a bank; of one that is down, those on its disk.
pub fn clocks(world: &World<Clocks>, id: NodeId) -> Stamp {
    if let Some(Node::Bank(clocks)) = world.node(id) {
        return clocks.clone();
    }
    let last = world.slot(id).and_then(|slot| slot.disk.log.last());
    last.map_or_else(
        || Stamp::zero(world.protocol().banks),
        |entry| entry.stamp.clone(),
    )
}

/// A vector as cells: one for each bank, solid for the bank's own.
fn cells(id: NodeId, clocks: &Stamp) -> Vec<Cell> {
    let numbers = (0..).map(NodeId).zip(&clocks.vector);
    let cell = |(of, number): (NodeId, &u32)| Cell {
        label: number.to_string(),
        tint: table::tint(of),
        solid: of == id,
    };
    numbers.map(cell).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Request;
    use engine::sim::Micros;
    use kit::ask;
    use kit::scene::Mark;
    use kit::session::{Run, Session};

    #[test]
    fn a_comparison_has_its_verdict_with_any_number_of_banks() {
        for banks in 2..=6 {
            let params = Params::defaults(&PARAMS)
                .with(&PARAMS, "nodes", banks.into())
                .expect("in range");
            let mut run = Run::<ClocksLesson>::new(params, 1).expect("valid");
            run.set_questions(false);
            let compare = Request::Compare([(NodeId(0), 1), (NodeId(1), 1)]);
            for (ms, node, request) in [
                (1, 0, Request::Check),
                (2, 1, Request::Check),
                (3, banks, Request::Sort(Order::Vector)),
                (90, banks, compare),
            ] {
                run.advance(Micros::from_ms(ms), u32::MAX);
                run.inject(ask(NodeId(node), &request)).expect("accepted");
            }
            run.advance(Micros::from_ms(100), u32::MAX);
            let scene = run.scene(Micros::ZERO, Lang::En);
            let is_verdict = |mark: &&Mark| format!("{mark:?}").contains("concurrent");
            assert_eq!(scene.backdrop.iter().filter(is_verdict).count(), 2);
        }
    }
}
