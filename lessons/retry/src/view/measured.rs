//! The figures that an operator's dashboard would show: counters summed over all clients.

use crate::protocol::stats::Stats;
use crate::protocol::{Node, Retry};
use engine::i18n::Lang;
use engine::sim::World;
use kit::session::ViewRow;
use kit::{joined, memory_row};

/// The counts of each client that is up.
pub fn each(world: &World<Retry>) -> impl Iterator<Item = &Stats> {
    let nodes = world.slots().iter().filter_map(|slot| slot.node.as_ref());
    nodes.filter_map(Node::client).map(|client| &client.stats)
}

/// The sum of those counts.
pub fn total(world: &World<Retry>) -> Stats {
    let mut total = Stats::default();
    each(world).for_each(|stats| total.add(stats));
    total
}

/// The measurements so far, as rows.
pub fn rows(world: &World<Retry>, lang: Lang) -> Vec<ViewRow> {
    let total = total(world);
    let percentile = |percent| {
        let span = total.latency(percent);
        joined(span.map(|span| format!("{} ms", span.as_ms())), "")
    };
    let success = total.success_percent();
    let success = success.map(|percent| format!("{percent} %"));
    let amplification = total.amplification_milli().map(|milli| {
        let hundredths = milli / 10;
        format!("{}.{:02}", hundredths / 100, hundredths % 100)
    });
    let goodput = total.goodput(world.now());
    let goodput: Vec<String> = goodput.iter().map(u32::to_string).collect();
    let latency = [50, 90, 99].map(percentile).join(", ");
    [
        (lang.pick("requests", "请求"), total.requests.to_string()),
        (lang.pick("attempts", "尝试"), total.attempts.to_string()),
        (lang.pick("amplification", "放大倍数"), joined(amplification, "")),
        (lang.pick("success rate", "成功率"), joined(success, "")),
        (lang.pick("fallbacks", "改用备用"), total.fallbacks.to_string()),
        (lang.pick("failed", "失败"), total.failed.to_string()),
        (lang.pick("latency p50, p90, p99", "延迟 p50、p90、p99"), latency),
        (lang.pick("goodput, each of the last 10 s", "有效吞吐量（最近 10 秒）"), goodput.join(" ")),
    ]
    .map(|(name, value)| memory_row(name, value))
    .into()
}
