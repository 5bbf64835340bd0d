//! The faults that may last for ever, while the shop still confirms orders. Each needs its own part of the design.

use crate::properties::can_recover;
use crate::protocol::{BALANCER, Checks, Design, PRIMARY, PROVIDER, Part, Payment, Retries, Shop};
use crate::state::ShopWorld;
use engine::sim::{Micros, NodeId};
use kit::session::{EACH_REQUEST, Faulty, Lasting, Tolerance};

/// Longer than a server's timeouts and the lease.
const LONG_DELAY: Micros = Micros::from_s(1);
/// Orders that take this much longer still leave some workers free.
const SHORT_DELAY: Micros = Micros::from_ms(50);

/// As on the scorecard, one part is faulty at a time. Several together would overload the rest.
pub fn declared(design: &Design) -> Tolerance<Shop> {
    let mut tolerance = Tolerance::<Shop>::of([]).provided(owes_progress);
    let mut reason =
        ("the shop may stay overloaded, or wait for a payment for ever", "网店可能一直过载，或者永远等待一笔支付");
    if keeps_up(design) {
        reason = ("no part of this design makes up for that fault", "这个设计中没有任何部件能弥补这种故障");
        for mut group in [servers(design), databases(design), provider(design), backup(design)].into_iter().flatten() {
            if design.retries == Retries::Off {
                group =
                    group.excusing(EACH_REQUEST, ("a user who is refused does not try again", "被拒绝的用户不会重试"));
            }
            tolerance = tolerance.or([group]);
        }
    }
    tolerance
        .not(Lasting::Down, reason)
        .not(Lasting::Cut, reason)
        .not(Lasting::Slow, reason)
        .not(Lasting::SlowLink, reason)
}

fn keeps_up(design: &Design) -> bool {
    can_recover(design) && (design.caches > 0 || design.is_database_large)
}

/// A bounded queue refuses an order now and then even without a fault, and only a retry makes up for that.
fn owes_progress(world: &ShopWorld, faulty: &[NodeId]) -> bool {
    let design = &world.protocol().design;
    keeps_up(design) && (design.retries != Retries::Off || !faulty.is_empty())
}

/// Health checks find a server that does not answer. A slow one passes them.
fn servers(design: &Design) -> Option<Faulty> {
    if design.servers < 2 || design.checks == Checks::Off {
        return None;
    }
    let mut probed = vec![BALANCER];
    if design.checks == Checks::Deep {
        probed.extend(design.nodes(|part| matches!(part, Part::Database(_))));
    }
    let faulty = Faulty::among(&design.nodes(|part| matches!(part, Part::Server(_))), 1).cut(&probed).down();
    Some(faulty.excusing(
        "charged",
        ("only a server knows the payments that it has put off", "推迟的扣款只有那台服务器自己知道"),
    ))
}

/// There is one failover, which an earlier fault may have used. So the standby must stay healthy.
fn databases(design: &Design) -> Option<Faulty> {
    if design.has_raft() {
        let all = design.nodes(|part| matches!(part, Part::Database(_)));
        return Some(Faulty::among(&all, 1).down().cut(&all).slow_links(&all, SHORT_DELAY));
    }
    let monitor = [design.monitor()?];
    Some(Faulty::among(&[PRIMARY], 1).down().cut(&monitor).slow_links(&monitor, LONG_DELAY))
}

/// The breaker frees the workers, and the fallback confirms the orders.
fn provider(design: &Design) -> Option<Faulty> {
    if design.payment != Payment::Breaker || !design.has_fallback {
        return None;
    }
    let servers = design.nodes(|part| matches!(part, Part::Server(_)));
    let faulty = Faulty::among(&[PROVIDER], 1).down().cut(&servers).slow(LONG_DELAY).slow_links(&servers, LONG_DELAY);
    let unpaid = ("only the provider can charge an order", "只有支付方能为订单扣款");
    let busy =
        ("payments that end just within the timeout can take all workers", "勉强没有超时的支付可能占满所有工作线程");
    Some(faulty.excusing("charged", unpaid).excusing(EACH_REQUEST, busy))
}

fn backup(design: &Design) -> Option<Faulty> {
    let databases = design.nodes(|part| matches!(part, Part::Database(_)));
    let faulty = Faulty::among(&[design.backup()?], 1);
    Some(faulty.down().cut(&databases).slow(SHORT_DELAY).slow_links(&databases, SHORT_DELAY))
}
