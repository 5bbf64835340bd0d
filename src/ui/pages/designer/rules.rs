//! Shows a design's measurements in one incident (a `Cell` of the scorecard) beside their targets.
//!
//! The design is a web shop, which serves requests for pages and for orders. A cell has the share of each that was
//! served, the confirmed orders that were `lost`, those charged `twice` or left `unpaid`, and the 95th percentile of
//! latency (`slow_ms`). Its `reason` says why it failed, and is `None` if it passed.

use crate::i18n::{Lang, say};
use crate::lessons::design::scorecard::{Cell, Reason};
use crate::scene::Lamp;
use crate::ui::widgets::icons::{Sign, icon};
use yew::prelude::*;

/// The one figure that sums up a result: that of the broken rule, or else the share of requests served.
pub fn figure(cell: &Cell, lang: Lang) -> String {
    match cell.reason {
        Some(Reason::NoMajority) => say!(lang, "no majority", "没有多数派"),
        _ if !cell.targets.allows_lost(cell.lost) => say!(lang, "{} lost", "丢失 {} 笔", cell.lost),
        Some(Reason::ChargedTwice) => say!(lang, "{} charged twice", "{} 笔重复扣款", cell.twice),
        Some(Reason::NotCharged) => charges(cell, lang),
        Some(Reason::Late) => say!(lang, "{} ms", "{} 毫秒", cell.slow_ms),
        _ if cell.targets.orders_percent == 0 => say!(lang, "{} % of pages", "页面 {}%", cell.pages.percent()),
        _ => say!(lang, "{} % served", "服务率 {}%", cell.served_percent()),
    }
}

fn charges(cell: &Cell, lang: Lang) -> String {
    match (cell.twice, cell.unpaid) {
        (0, 0) if cell.failed_but_charged > 0 => say!(lang, "none charged twice", "没有重复扣款"),
        (0, 0) => say!(lang, "each charged once", "每笔只扣一次款"),
        (0, unpaid) => say!(lang, "{unpaid} not charged", "{unpaid} 笔没有扣款"),
        (twice, 0) => say!(lang, "{twice} charged twice", "{twice} 笔重复扣款"),
        (twice, unpaid) => {
            say!(lang, "{twice} charged twice, {unpaid} not at all", "{twice} 笔重复扣款，{unpaid} 笔没有扣款")
        }
    }
}

fn rule(holds: bool, words: String) -> Html {
    let (class, sign) = if holds { ("rule rule--holds", Sign::Holds) } else { ("rule rule--broken", Sign::Close) };
    html! { <li {class}>{ icon(sign) }{ words }</li> }
}

/// The rule on lost orders. If the primary database is unreachable at the end (`is_primary_away`), its orders count as
/// lost only for targets that need them to be reachable.
fn losses(cell: &Cell, lang: Lang) -> Html {
    let words = match (cell.lost, cell.targets.lost_max) {
        (0, _) if cell.is_primary_away && !cell.targets.needs_reachable_orders => {
            return rule(false, say!(lang, "the stored orders are out of reach", "已保存的订单无法访问"));
        }
        (0, _) => say!(lang, "no confirmed order lost", "已确认的订单都在"),
        (lost, _) if cell.is_primary_away && cell.targets.needs_reachable_orders && !cell.targets.allows_lost(lost) => {
            say!(lang, "{lost} orders out of reach for good", "{lost} 笔订单永久无法访问")
        }
        (lost, Some(0)) => say!(lang, "{lost} lost", "丢失 {lost} 笔"),
        (lost, Some(most)) => say!(lang, "{lost} lost (at most {most})", "丢失 {lost} 笔（最多 {most} 笔）"),
        (lost, None) => say!(lang, "{lost} lost (allowed)", "丢失 {lost} 笔（允许）"),
    };
    rule(cell.targets.allows_lost(cell.lost), words)
}

/// Every rule, with its figure. `before` is the result before the design's last change.
pub fn rules(cell: &Cell, before: Option<&Cell>, lang: Lang) -> Html {
    let Cell { targets, slow_ms, .. } = *cell;
    let [pages, orders] = [cell.pages, cell.orders].map(|share| share.percent());
    // There is one meter, which shows either the orders or the pages against their target.
    let (target, target_label) = match cell.do_orders_decide() {
        true => (targets.orders_percent, say!(lang, "orders need {} %", "订单须达到 {}%", targets.orders_percent)),
        false => (targets.pages_percent, say!(lang, "pages need {} %", "页面请求须达到 {}%", targets.pages_percent)),
    };
    let latency_label =
        |most| say!(lang, "95 % within {slow_ms} ms (at most {most})", "95% 在 {slow_ms} 毫秒内（最多 {most}）");
    let orders_label = match targets.orders_percent {
        0 => say!(lang, "{orders} % of orders (allowed)", "{orders}% 的订单（允许）"),
        _ => say!(lang, "{orders} % of orders", "{orders}% 的订单"),
    };
    let percent = cell.served_percent();
    let previous_percent = before.map_or(0, Cell::served_percent);
    html! {
        <ul class="rules">
            { rule(pages >= targets.pages_percent, say!(lang, "{pages} % of pages", "{pages}% 的页面请求")) }
            { rule(orders >= targets.orders_percent, orders_label) }
            <li class="rules__target">{ target_label }</li>
            <li class={classes!("meter", (percent < target).then_some("meter--low"), (percent < previous_percent).then_some("meter--fallen"))} aria-hidden="true"
                ~style={format!("--now: {percent}%; --was: {previous_percent}%; --target: {target}%")} />
            { losses(cell, lang) }
            { rule(cell.charges_rightly(), charges(cell, lang)) }
            if cell.failed_but_charged > 0 {
                <li class="rule rule--warning" data-role="failed-but-charged">
                    { icon(Sign::Warning) }{ say!(lang, "{} failed, but charged (allowed)", "{} 笔失败却已扣款（允许）", cell.failed_but_charged) }
                </li>
            }
            { targets.slow_ms_max.map(|most| rule(targets.allows_slow(slow_ms), latency_label(most))) }
        </ul>
    }
}

/// Whether each target of a brief was met.
pub fn lamps(cell: &Cell, lang: Lang) -> Vec<Lamp> {
    let targets = cell.targets;
    let lamp = |en, zh, is_met| Lamp::new(lang.pick(en, zh), Some(is_met));
    let mut all = vec![lamp("service", "服务率", cell.serves_enough())];
    all.extend(targets.lost_max.map(|_| lamp("storage", "保存订单", targets.allows_lost(cell.lost))));
    // If failed orders were charged, a tick on "payments" would mislead, so the lamp makes a narrower claim.
    let has_caveat = cell.charges_rightly() && cell.failed_but_charged > 0;
    all.push(if has_caveat {
        lamp("none charged twice", "没有重复扣款", true)
    } else {
        lamp("payments", "扣款", cell.charges_rightly())
    });
    all.extend(targets.slow_ms_max.map(|_| lamp("speed", "速度", targets.allows_slow(cell.slow_ms))));
    all
}
