//! The picture: banks in an arch, the collector below them, and under it the log that it has put together.

mod plates;
mod table;

pub use plates::{STAMP, facts};
pub use table::SHOWN;

use super::ClocksLesson;
use super::setup::PARAMS;
use crate::protocol::{Backup, Clocks, Disk, Message, Node, Stamp};
use engine::i18n::{Lang, say};
use engine::sim::{InFlight, NodeId, World};
use kit::scene::{NodeKind, Pictogram, Subject, Zone};
use kit::session::{Backdrop, Params, Picture};
use kit::{count_as_u32, key_of};

impl Picture for ClocksLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["in the backup", "备份中"];

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        plates::zones(params.count(&PARAMS, "nodes"))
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
    fn side(world: &World<Clocks>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        let (clocks, collector) = (world.protocol(), world.protocol().collector());
        let heard = clocks.bank_ids().filter(|id| kit::can_deliver(world, *id, collector));
        let (n, all) = (heard.count(), clocks.banks);
        Some(match nodes.contains(&collector) {
            true => say!(lang, "L hears {n} of {all} banks", "L 收到 {n}/{all} 家"),
            false => say!(lang, "no collector on this side", "这一侧没有收集器"),
        })
    }
    fn backdrop_key(world: &World<Clocks>) -> u64 {
        // The key must change with the table. A log only grows or is wiped, so its length and last entry identify it.
        let shown = collected(world).map(|disk| {
            (count_as_u32(disk.log.len()), disk.log.last(), disk.order, disk.line, &disk.cut, disk.compared)
        });
        key_of(&shown)
    }
    fn backdrop(world: &World<Clocks>, (): &mut (), lang: Lang) -> Backdrop {
        let disk = collected(world).filter(|disk| !disk.log.is_empty());
        let backup = backup(world);
        disk.map(|disk| table::backdrop(disk, backup.as_ref(), lang)).unwrap_or_default()
    }
    /// The collector's confirmations are background traffic.
    fn is_background(_: &World<Clocks>, message: &InFlight<Clocks>) -> bool {
        matches!(*message.payload, Message::Confirmed(_))
    }
}

/// The collector's data, even while it is down.
pub fn collected(world: &World<Clocks>) -> Option<&Disk> {
    let slot = world.slot(world.protocol().collector())?;
    Some(&slot.disk)
}

/// The collector's backup, if the run has backups.
/// It holds the first `cut[bank]` entries of each bank or, without a cut, the first `line` entries of the sorted log.
pub fn backup(world: &World<Clocks>) -> Option<Backup> {
    let clocks = world.protocol();
    let disk = collected(world).filter(|_| clocks.backs_up)?;
    Some(match disk.cut.is_empty() {
        true => Backup::of(&disk.log, disk.order, disk.line, clocks.banks),
        false => Backup::at_cut(&disk.log, &disk.cut, clocks.banks),
    })
}

/// Where the table shows an entry or, for `None`, the end of the backup.
pub fn place_in_table(world: &World<Clocks>, entry: Option<(NodeId, u32)>) -> Option<Subject> {
    table::pin_position(collected(world)?, world.protocol().backs_up, entry)
}

/// A bank's logical clocks. While it is down, they are read from its last log entry.
pub fn clocks(world: &World<Clocks>, id: NodeId) -> Stamp {
    if let Some(Node::Bank(clocks)) = world.node(id) {
        return clocks.clone();
    }
    let last = world.slot(id).and_then(|slot| slot.disk.log.last());
    last.map_or_else(|| Stamp::zero(world.protocol().banks), |entry| entry.stamp.clone())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::{Order, Request};
    use engine::sim::Micros;
    use kit::ask;
    use kit::scene::Mark;
    use kit::session::Session;

    #[test]
    fn a_comparison_has_its_verdict_with_any_number_of_banks() {
        for banks in 2..=6 {
            let params = Params::defaults(&PARAMS).with(&PARAMS, "nodes", banks.into()).expect("in range");
            let mut run = Session::new::<ClocksLesson>(params, 1).expect("valid");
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
