//! The faults that may last for ever.

use crate::protocol::{Clocks, span_us};
use engine::sim::{Micros, NodeId, World};
use kit::session::{EACH_REQUEST, Faulty, Tolerance};

pub fn declared(world: &World<Clocks>, pace: Micros) -> Tolerance<Clocks> {
    let (all, banks) = (Vec::from_iter(world.ids()), Vec::from_iter(world.protocol().bank_ids()));
    let unreported = ("entries reach the collector only from their own bank", "日志条目只能由所属银行发给收集器");
    let unpaid = ("a payment is sent only once, and straight to its receiver", "付款只发送一次，而且直接发给收款方");
    let slow = Faulty::among(&all, all.len()).slow(pace).slow_links(&all, pace);
    let collector =
        Faulty::among(&[world.protocol().collector()], 1).down().cut(&banks).excusing("complete", unreported);
    let apart = Faulty::among(&banks, banks.len()).cut(&banks).excusing(EACH_REQUEST, unpaid);
    Tolerance::of([slow, collector, apart]).provided(clocks_are_within_bound)
}

/// A passing drift leaves its clock ahead for good. Beyond the bound, the other banks rightly refuse its payments.
fn clocks_are_within_bound(world: &World<Clocks>, _: &[NodeId]) -> bool {
    let Some(bound) = world.protocol().bound else { return true };
    let offset_us = |id: NodeId| world.slots()[id.index()].clock.offset_us(world.now());
    let offsets_us = Vec::from_iter(world.protocol().bank_ids().map(offset_us));
    offsets_us.iter().all(|one| offsets_us.iter().all(|other| one - other <= span_us(bound)))
}
