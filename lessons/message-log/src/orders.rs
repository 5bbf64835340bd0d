//! Follows each order of the shop to its e-mail. It reads no disk, since a wipe erases orders and keys, and an app that
//! has lost its counter gives a new order an old number.

use crate::cluster::{Step, World, producer};
use crate::protocol::{MessageLog, Note};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::What;

#[derive(Copy, Clone, Hash)]
struct Order {
    number: u32,
    is_saved: bool,
    is_confirmed: bool,
    is_mailed: bool,
}

/// The orders that customers have made.
#[derive(Clone, Hash, Default)]
pub struct Orders(Vec<Order>);

impl Orders {
    /// Follows a step. Returns the number of an order that gets a second e-mail in it.
    fn follow(&mut self, step: Step) -> Option<u32> {
        let mut repeated = None;
        for record in step {
            match record.what {
                What::Invoked { op, .. } => {
                    let number = op.try_into().expect("it is the app's counter");
                    self.0.push(Order { number, is_saved: false, is_confirmed: false, is_mailed: false });
                }
                What::Noted { note: Note::OrderSaved { number }, .. } => self.latest(number).is_saved = true,
                What::Replied { reply: Some(number), .. } => self.latest(number).is_confirmed = true,
                What::Noted { note: Note::Mailed { number }, .. } => {
                    match self.0.iter_mut().find(|it| it.number == number && it.is_saved && !it.is_mailed) {
                        Some(order) => order.is_mailed = true,
                        None => repeated = Some(number),
                    }
                }
                _ => {}
            }
        }
        repeated
    }

    fn latest(&mut self, number: u32) -> &mut Order {
        self.0.iter_mut().rfind(|it| it.number == number).expect("only an order that was made has a number")
    }
}

pub fn mailed_twice(orders: &mut Orders, _: &World, step: Step) -> Option<Text> {
    let number = orders.follow(step)?;
    Some(text!("M has sent two e-mails for the order m{number}.", "M 为订单 m{number} 发了两封邮件。"))
}

/// Hits when the app is idle and no order lacks its e-mail, and starts over when that ends.
#[derive(Clone, Hash, Default)]
pub struct AllMailed {
    orders: Orders,
    has_held: bool,
}

impl Monitor<MessageLog> for AllMailed {
    fn observe(&mut self, world: &World, step: Step) -> Signal {
        self.orders.follow(step);
        let holds = producer(world).is_some_and(|app| app.unsaved.is_empty() && app.waiting.is_empty())
            && self.orders.0.iter().all(|it| it.is_mailed || !it.is_saved && !it.is_confirmed);
        match (core::mem::replace(&mut self.has_held, holds), holds) {
            (true, false) => Signal::Reset,
            (false, true) => Signal::Hit(Text::new(
                "Each order that was saved or confirmed has had an e-mail.",
                "每份已保存或已确认的订单都发过邮件。",
            )),
            _ => Signal::Quiet,
        }
    }
}
