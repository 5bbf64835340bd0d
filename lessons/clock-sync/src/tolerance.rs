//! The faults that may last for ever.

use crate::protocol::{ClockSync, Request, TIME};
use engine::sim::{Micros, World};
use kit::session::{EACH_REQUEST, Faulty, Tolerance};

/// Two slow nodes and a slow link together keep the round trip below two seconds, after which a question is replaced.
const DELAY_MAX: Micros = Micros::from_ms(400);

pub fn declared(world: &World<ClockSync>) -> Tolerance<ClockSync> {
    let all = Vec::from_iter(world.ids());
    let servers = Vec::from_iter(world.protocol().server_ids());
    let slow = Faulty::among(&all, all.len()).slow(DELAY_MAX).slow_links(&all, DELAY_MAX);
    // Intervals stay true without the time server, but only those that servers already have.
    let reason =
        ("a server that restarts gets no interval without the time server", "没有时间服务器，重启后的服务器得不到区间");
    let mut no_time = Faulty::among(&[TIME], 1).down().cut(&servers).excusing("synchronised", reason);
    if world.protocol().has_writes {
        no_time = no_time.excusing("answered", reason).excusing(EACH_REQUEST, reason);
    }
    Tolerance::of([slow]).or([no_time]).serving(|request| matches!(request, Request::Write(_)), |_| true)
}
