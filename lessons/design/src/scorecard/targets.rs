//! What a run must achieve. Besides these, nobody may be charged twice.

use super::TARGET_PERCENT;
use engine::i18n::{Lang, say};
use serde::{Deserialize, Serialize};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Targets {
    pub pages_percent: u32,
    pub orders_percent: u32,
    /// `None` if any number of confirmed orders may be lost.
    pub lost_max: Option<u32>,
    /// `None` if any number of confirmed orders may stay unpaid.
    pub unpaid_max: Option<u32>,
    /// The time within which 95 % of the confirmed orders must have been confirmed.
    pub slow_ms_max: Option<u32>,
    /// Whether the orders of a primary that is out of reach at the end count as lost.
    pub needs_reachable_orders: bool,
}

impl Default for Targets {
    /// The targets of the numbered levels and the open level.
    fn default() -> Self {
        Self { needs_reachable_orders: false, ..Self::USUAL }
    }
}

impl Targets {
    /// The targets of a brief that sets none of its own.
    pub(super) const USUAL: Self = Self {
        pages_percent: TARGET_PERCENT,
        orders_percent: TARGET_PERCENT,
        lost_max: Some(0),
        unpaid_max: Some(0),
        slow_ms_max: None,
        needs_reachable_orders: true,
    };

    /// However little a client asks for in an incident, the shop must work when there is none.
    pub(super) fn of_calm_day(self) -> Self {
        Self {
            pages_percent: self.pages_percent.max(TARGET_PERCENT),
            orders_percent: self.orders_percent.max(TARGET_PERCENT),
            ..self
        }
    }

    pub fn allows_lost(self, lost: u32) -> bool {
        self.lost_max.is_none_or(|most| lost <= most)
    }

    pub fn allows_unpaid(self, unpaid: u32) -> bool {
        self.unpaid_max.is_none_or(|most| unpaid <= most)
    }

    pub fn allows_slow(self, slow_ms: u32) -> bool {
        self.slow_ms_max.is_none_or(|most| slow_ms <= most)
    }

    /// Describes all targets in a few sentences.
    pub fn words(self, lang: Lang) -> String {
        let pages = self.pages_percent;
        let served = match self.orders_percent {
            0 => say!(
                lang,
                "In every incident, serve {pages} % of pages. Orders may fail.",
                "每种事故中都要服务 {pages}% 的页面请求，订单可以失败。"
            ),
            orders => say!(
                lang,
                "In every incident, serve {pages} % of pages and {orders} % of orders.",
                "每种事故中都要服务 {pages}% 的页面请求和 {orders}% 的订单。"
            ),
        };
        let lost = match self.lost_max {
            None => say!(lang, " Confirmed orders may be lost.", "已确认的订单允许丢失。"),
            Some(0) => say!(lang, " Lose no confirmed order.", "已确认的订单一笔也不能丢。"),
            Some(most) => say!(lang, " Lose at most {most} confirmed orders.", "已确认的订单最多丢 {most} 笔。"),
        };
        let slow = self.slow_ms_max.map(|ms| {
            say!(lang, " Of the confirmations, 95 % must come within {ms} ms.", "95% 的确认要在 {ms} 毫秒内到达。")
        });
        let paid = match self.unpaid_max {
            Some(0) => say!(lang, " Charge each order once.", "每笔订单恰好扣款一次。"),
            Some(most) => say!(
                lang,
                " Charge no order twice, and leave at most {most} unpaid.",
                "不得重复扣款，未扣款的订单最多 {most} 笔。"
            ),
            None => say!(lang, " Charge no order twice.", "不得重复扣款。"),
        };
        served + &lost + &slow.unwrap_or_default() + &paid
    }
}
