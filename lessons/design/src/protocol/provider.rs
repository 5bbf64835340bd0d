//! The payment provider, which can recognise an order by its idempotency key.
//!
//! [paper]: https://docs.stripe.com/api/idempotent_requests

use super::{Disk, Message, Note, Shop, Timer, Variant, about};
use engine::sim::{Cx, Micros, NodeId};

/// The mean time from a charge to its receipt.
const WORK: Micros = Micros::from_ms(80);

/// Every seventh card is declined. Seven shares no factor with any number of servers, nor with the gap between orders,
/// so the declined cards are spread evenly.
const DECLINE_EVERY: u32 = 7;

/// Charges an order, whether or not anybody still waits for the receipt.
pub fn on_message(shop: &Shop, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Shop>) {
    let Message::Charge(call) = *message else { return };
    let order = call.request;
    let work = about(WORK, cx);
    if disk.declines_cards && order.is_multiple_of(DECLINE_EVERY) && !disk.orders.contains(order) {
        cx.note(Note::DeclinesCard { order });
        return cx.arm(Timer::Refusal(from, call), work);
    }
    if disk.orders.insert(order) {
        cx.note(Note::Charges { order });
    } else if shop.design.has_key && !shop.variants.has(Variant::IgnoresKey) {
        cx.note(Note::KnowsKey { order });
    } else {
        disk.repeated.insert(order);
        cx.note(Note::ChargesAgain { order });
    }
    cx.arm(Timer::Receipt(from, call), work);
}

pub fn on_timer(timer: Timer, cx: &mut Cx<Shop>) {
    match timer {
        Timer::Receipt(server, call) => cx.send(server, Message::Charged(call)),
        Timer::Refusal(server, call) => cx.send(server, Message::Declined(call)),
        _ => {}
    }
}
