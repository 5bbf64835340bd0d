//! The plates and the chart for many clients that all send at once. They show totals, since rates per second would hide
//! what happens within a burst.

use super::{DETAILED_MAX, measured, tints};
use crate::protocol::{Client, Node, Retry, Stage};
use engine::i18n::{Lang, say};
use engine::sim::{Slot, World};
use kit::scene::{Chart, ChartBar, ChartPlot, Fact, Tint};

/// How many calls the workers and the queue hold together.
pub fn room(retry: &Retry) -> u32 {
    u32::from(retry.workers) + retry.queue_max
}

/// Whether a crowd sends more calls at once than the service has room for.
pub fn is_burst(retry: &Retry) -> bool {
    retry.in_step && retry.clients > DETAILED_MAX && u32::from(retry.clients) > room(retry)
}

/// The facts on the service's plate.
pub fn service(retry: &Retry, slot: &Slot<Retry>, lang: Lang) -> Vec<Fact> {
    let charges = format!("{}×", slot.disk.charges);
    let charges = Fact::words("charges", lang.pick("charged", "已扣款"), charges).on_disk();
    let Some(service) = slot.node.as_ref().and_then(Node::service) else {
        return vec![charges];
    };
    let taken = service.workers.iter().flatten().count() + service.queue.len();
    let (room, shed) = (room(retry), service.shed.to_string());
    let taken = say!(lang, "{taken} of {room}", "{taken} 个，共 {room} 个");
    vec![
        Fact::words("room", lang.pick("places taken", "已占位置"), taken),
        Fact::words("refused", lang.pick("calls turned away", "拒绝的调用"), shed),
        charges,
    ]
}

/// The fact that is shown beside a client's dot.
pub fn client(client: &Client, lang: Lang) -> Fact {
    let (label, value) = match client.ops.first() {
        Some(op) if op.stage == Stage::Waiting => {
            (lang.pick("retries after", "重试前等待"), say!(lang, "{} ms", "{} 毫秒", op.wait.as_ms()))
        }
        Some(op) if op.retries > 0 => {
            (lang.pick("retried after", "已重试，等了"), say!(lang, "{} ms", "{} 毫秒", op.wait.as_ms()))
        }
        Some(_) => (lang.pick("waits for a reply", "等待回复"), String::new()),
        None => (lang.pick("failed requests", "失败的请求"), client.stats.failed.to_string()),
    };
    Fact::words("errand", label, value)
}

/// An idle client's colour tells whether all its requests got through.
pub fn idle_tint(client: &Client) -> Tint {
    match (client.stats.failed, client.stats.answered) {
        (0, 0) => Tint::NEUTRAL,
        (0, _) => tints::SERVICE,
        _ => tints::REFUSED,
    }
}

/// The clients' totals, as bars.
pub fn chart(world: &World<Retry>, lang: Lang) -> Chart {
    let total = measured::total(world);
    let counts = [
        (lang.pick("calls", "调用"), total.attempts),
        (lang.pick("succeeded", "成功"), total.answered),
        (lang.pick("failed", "失败"), total.failed),
    ];
    // Room for retries, so that the first bar is seen to grow.
    let top = total.attempts.max(3 * u64::from(world.protocol().clients));
    let bars = counts.map(|(label, count)| ChartBar {
        label: label.to_owned(),
        value: count.to_string(),
        share: count as f64 / top as f64,
        own: false,
    });
    let table = counts.map(|(label, count)| (label, count.to_string()));
    let words = counts.map(|(label, count)| format!("{label} {count}"));
    Chart {
        title: say!(lang, "All clients, so far", "所有客户端的累计数"),
        words: words.join(lang.pick(", ", "，")),
        plot: ChartPlot::Bars(bars.into()),
        table: table.into(),
    }
}
