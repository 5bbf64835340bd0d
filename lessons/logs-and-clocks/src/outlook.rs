//! The sentences that tell the learner which payments and log entries can still travel, and how the banks' clocks can
//! distort the log.
//!
//! In the texts, L is the collector, which merges the logs of the banks B1, B2 and so on.

use crate::protocol::{Clocks, Order, Variant, span_us};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::{can_deliver, is_awake};

pub fn outlook(world: &World<Clocks>, lang: Lang) -> Outlook {
    let (clocks, collector) = (world.protocol(), world.protocol().collector());
    let last_number = |holder: NodeId, bank| world.slots()[holder.index()].disk.log.last_of(bank);
    // The names of the banks that meet a condition; `None` if no bank does.
    let banks_where = |is: &dyn Fn(NodeId) -> bool| {
        let names: Vec<String> = clocks.bank_ids().filter(|id| is(*id)).map(|id| format!("B{id}")).collect();
        (!names.is_empty()).then(|| names.join(lang.pick(", ", "、")))
    };
    let open_routes: usize =
        clocks.bank_ids().map(|a| clocks.bank_ids().filter(|b| a != *b && can_deliver(world, a, *b)).count()).sum();
    let all_routes = usize::from(clocks.banks * (clocks.banks - 1));
    let mut sentence = match open_routes {
        0 => say!(lang, "No payment can get through. ", "任何付款都无法送达。"),
        _ if open_routes < all_routes => {
            say!(
                lang,
                "Only {open_routes} of {all_routes} payment routes are open. ",
                "{all_routes} 条付款路线中只有 {open_routes} 条畅通。"
            )
        }
        _ => String::new(),
    };
    let snapshot_clause =
        if clocks.backs_up { lang.pick(", nor finish a new snapshot", "，也无法完成新的快照") } else { "" };
    sentence += &if !is_awake(world, collector) {
        say!(lang, "L cannot collect entries{snapshot_clause} now.", "L 现在无法收集条目{snapshot_clause}。")
    } else if let Some(who) = banks_where(&|id| !can_deliver(world, id, collector)) {
        say!(lang, "L cannot get entries from {who}{snapshot_clause}.", "L 收不到 {who} 的条目{snapshot_clause}。")
    } else if let Some(who) = banks_where(&|id| !can_deliver(world, collector, id)) {
        say!(lang, "L cannot confirm entries to {who}{snapshot_clause}.", "L 无法向 {who} 确认条目{snapshot_clause}。")
    } else if let Some(who) = banks_where(&|id| last_number(collector, id) > last_number(id, id)) {
        say!(
            lang,
            "{who} lost entries, so L can mistake new ones for old.",
            "{who} 丢失了条目，L 可能把新条目当成旧的。"
        )
    } else {
        say!(lang, "Every bank can report to L.", "每家银行都能向 L 汇报。")
    };
    Outlook::new(None, sentence + &clock_remark(world, lang)).denying_if(open_routes == 0)
}

/// Says how far the banks' clocks differ, and what that does under the current sort order. Empty if they agree.
fn clock_remark(world: &World<Clocks>, lang: Lang) -> String {
    let (clocks, slots) = (world.protocol(), world.slots());
    let (banks, order) = (&slots[..clocks.banks.into()], slots[clocks.collector().index()].disk.order);
    if banks.iter().any(|slot| slot.clock.drift_ppm() != 0) {
        return say!(
            lang,
            " A clock drifts, so times can disagree more and more.",
            "有时钟在漂移，时间可能相差越来越大。"
        );
    }
    let offsets = banks.iter().map(|slot| slot.clock.offset_us(world.now()));
    let apart_us = offsets.clone().max().unwrap_or(0).saturating_sub(offsets.min().unwrap_or(0));
    let is_refused =
        clocks.bound.is_some_and(|bound| apart_us > span_us(bound)) && !clocks.variants.has(Variant::BelievesAll);
    let (en, zh) = match order {
        _ if apart_us < 1_000 => return String::new(),
        _ if is_refused => ("more than the bound, so payments can be refused", "超过上限，付款可能被拒收"),
        _ if clocks.backs_up && clocks.variants.has(Variant::CutByOwnWall) => {
            ("so a snapshot can count money twice", "快照可能把钱算两次")
        }
        Order::Clock => ("so a quicker payment can be listed after its receipt", "用时更短的付款可能排在收款之后"),
        Order::Hybrid => ("so a hybrid time can run ahead of its bank's clock", "混合时间可能超前于本行的时钟"),
        Order::Causal => ("but L lists causes first", "但 L 先列出原因"),
        Order::Lamport | Order::Vector | Order::Arrival => ("but L does not sort by them", "但 L 不按时钟排序"),
    };
    say!(lang, " Clocks differ by {} ms, {}.", "时钟相差 {} ms，{}。", apart_us / 1_000, lang.pick(en, zh))
}
