//! The producer: it numbers its records, and repeats each until it is confirmed.

use super::{Disk, Message, MessageLog, Note, Producer, Request, Timer, View, old};
use engine::sim::Cx;

/// While so many records wait, the producer makes no further one.
pub const WAITING_MAX: usize = 8;

impl MessageLog {
    /// Gives a record the next number, which is never used again.
    pub(super) fn make_record(&self, producer: &mut Producer, disk: &mut Disk, cx: &mut Cx<Self>) {
        disk.counter += 1;
        cx.invoke(disk.counter.into(), Request::Send);
        if self.is_shop {
            self.take_order(producer, disk.counter, cx);
        } else {
            self.publish(producer, disk.counter, cx);
        }
    }

    /// Sends a record once all earlier ones are confirmed.
    pub(super) fn publish(&self, producer: &mut Producer, number: u32, cx: &mut Cx<Self>) {
        producer.waiting.push(number);
        if producer.waiting.len() == 1 {
            self.produce(producer, cx);
        }
    }

    /// Sends the oldest record that is not confirmed.
    pub(super) fn produce(&self, producer: &Producer, cx: &mut Cx<Self>) {
        if let (Some(&number), Some(leader)) = (producer.waiting.first(), producer.view.leader) {
            cx.send(leader, Message::Produce { number });
            cx.arm(Timer::Resend, self.timeout);
        }
    }

    /// Repeats the open record at once for a new leader.
    pub(super) fn on_producer_view(&self, producer: &mut Producer, view: View, cx: &mut Cx<Self>) {
        if view.version > producer.view.version && core::mem::replace(&mut producer.view, view).epoch != view.epoch {
            self.produce(producer, cx);
        }
    }

    /// Goes on to the next record. The confirmed one is never sent again.
    pub(super) fn on_ack(&self, producer: &mut Producer, number: u32, cx: &mut Cx<Self>) {
        if producer.waiting.first() == Some(&number) {
            producer.confirmed.push(producer.waiting.remove(0));
            cx.note(Note::Acknowledged { number });
            if !self.is_shop {
                cx.reply(number.into(), number);
            } else if self.has_outbox() {
                cx.send(self.database(), Message::Published { number });
            }
            cx.disarm(Timer::Resend);
            self.produce(producer, cx);
        } else if self.has_outbox() && !self.edition.has(old::LATE_CONFIRMATION_IGNORED) {
            // The app forgets an event at its timeout, but a late confirmation is as good as a timely one.
            cx.send(self.database(), Message::Published { number });
        }
    }
}
