//! The lasting faults under which every record is still confirmed and applied.

use crate::cluster::{World, view};
use crate::protocol::MessageLog;
use engine::sim::{Micros, NodeId};
use kit::is_down;
use kit::session::{Faulty, Lasting, Tolerance};

/// The brokers beyond the smallest in-sync set may be down or slow, and so may all consumers but one. Every node may be
/// slow, while it pings and fetches within the timeout.
pub fn declared(log: &MessageLog, pace: Micros) -> Tolerance<MessageLog> {
    let brokers = Vec::from_iter(log.broker_ids());
    let consumers = Vec::from_iter(log.consumer_ids());
    let mut nodes: Vec<NodeId> = [&brokers[..], &consumers[..]].concat();
    nodes.extend([log.controller(), log.database()]);
    nodes.extend(log.provider());
    let service = if log.is_shop { "mailed" } else { "answered" };
    let spare = brokers.len() - log.min_in_sync;
    let cannot_copy = ("a broker that is down copies no record", "停机的代理无法复制记录");
    let down = Faulty::among(&brokers, spare).down().excusing(service, cannot_copy);
    let slow = Faulty::among(&brokers, spare).slow(pace).slow_links(&nodes, pace);
    let readers = || Faulty::among(&consumers, consumers.len() - 1).down().slow(pace).slow_links(&nodes, pace);
    let all = Faulty::among(&nodes, nodes.len()).slow(log.beat()).slow_links(&nodes, log.beat());
    // The outbox keeps each event, so the app may be slower than its own timeout.
    let very_late = Micros(3 * log.timeout.0);
    let slow_app =
        Faulty::among(&[log.producer()], log.has_outbox().into()).slow(very_late).slow_links(&brokers, very_late);
    let all_needed =
        ("every broker must be in sync, and there is only one consumer", "每个代理都必须同步，而消费者只有一个");
    let only_silence = (
        "the controller replaces a leader or a reader only if its pings stop",
        "只有领导者或读取者不再发来探测，控制器才会替换它",
    );
    Tolerance::of([down, readers()])
        .or([slow, readers()])
        .or([all])
        .or([slow_app])
        .not(Lasting::Down, all_needed)
        .not(Lasting::Cut, only_silence)
        .provided(has_candidate)
}

/// Earlier faults may have left only a broker in the in-sync set that is now down, or so slow that its pings come too
/// late. The controller then waits for it.
fn has_candidate(world: &World, _: &[NodeId]) -> bool {
    let log = world.protocol();
    let pings_in_time = |id: NodeId| world.slots()[id.index()].slow + Micros(2 * log.beat().0) <= log.timeout;
    view(world).in_sync.ids().any(|id| !is_down(world, id) && pings_in_time(id))
}
