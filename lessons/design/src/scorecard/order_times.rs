//! How long users wait for their orders to be confirmed.

use crate::properties::Records;
use crate::protocol::{Call, Message, Note, USERS, is_order};
use engine::sim::{Micros, What};
use litemap::LiteMap;

#[derive(Default)]
pub struct OrderTimes {
    /// When each open order began.
    began: LiteMap<u32, Micros>,
    /// How long each confirmed order took, the quickest first.
    confirmed: Vec<OrderTime>,
}

#[derive(Clone, Copy, Default)]
pub struct OrderTime {
    pub order: u32,
    pub took_ms: u32,
}

impl OrderTimes {
    pub fn observe(&mut self, records: Records) {
        for record in records {
            match &record.what {
                What::Sent { from: USERS, payload, .. } => {
                    if let Message::Ask(Call { request, attempt: 1 }, _) = **payload
                        && is_order(request)
                    {
                        self.began.insert(request, record.at);
                    }
                }
                What::Noted { note: Note::Ended { call, is_served }, .. } => {
                    let Some(began) = self.began.remove(&call.request).filter(|_| *is_served) else { continue };
                    let took_ms = (record.at - began).as_ms() as u32;
                    let index = self.confirmed.partition_point(|it| it.took_ms <= took_ms);
                    self.confirmed.insert(index, OrderTime { order: call.request, took_ms });
                }
                _ => {}
            }
        }
    }

    /// The orders that took longer.
    pub fn slower_than(&self, ms: u32) -> impl Iterator<Item = u32> {
        self.confirmed.iter().filter(move |it| it.took_ms > ms).map(|it| it.order)
    }

    /// Zero if no order was confirmed.
    pub fn percentile(&self, percent: usize) -> OrderTime {
        self.confirmed.get(self.confirmed.len() * percent / 100).copied().unwrap_or_default()
    }
}
