//! The monitor, which promotes the standby when the primary falls silent. Its answers are the primary's leases.
//!
//! A primary that gets no lease in time still beats, but serves nobody. It says so, and after a while counts as silent.
//!
//! [paper]: https://doi.org/10.1145/74850.74870

use super::{Disk, Message, Note, PRIMARY, Part, Shop, Timer, Variant};
use engine::sim::{Cx, Micros};

/// The silence after which the standby is promoted.
const SILENCE: Micros = Micros::from_ms(600);
/// How long a lease lasts, from the sending of its beat.
pub const LEASE: Micros = Micros::from_ms(800);
/// A lease is over by then, even on a clock that is a little slow.
pub const AFTER_LEASE: Micros = Micros::from_s(1);
/// How long a primary may be without a lease. That is enough for one that restarts just before it would be replaced.
const UNLEASED_MAX: Micros = Micros::from_s(2);
const ANNOUNCE_EVERY: Micros = Micros::from_ms(500);

fn patience(shop: &Shop) -> Micros {
    if shop.design.has_fencing && !shop.variants.has(Variant::PromotesEarly) { AFTER_LEASE } else { SILENCE }
}

/// What the monitor knows of the primary.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Monitor {
    /// When it last granted a lease.
    granted_at: Micros,
    /// When it last heard that the primary serves.
    served_at: Micros,
}

impl Monitor {
    /// It may have granted a lease just before it crashed, so it waits as if it had.
    pub(super) fn boot(shop: &Shop, cx: &mut Cx<Shop>) -> Self {
        cx.arm(Timer::Tick, patience(shop));
        Self { granted_at: cx.monotonic(), served_at: cx.monotonic() }
    }

    pub(super) fn on_message(&mut self, shop: &Shop, disk: &Disk, message: &Message, cx: &mut Cx<Shop>) {
        let (Message::Beat(sent_at) | Message::Unleased(sent_at)) = *message else { return };
        let now = cx.monotonic();
        if matches!(message, Message::Beat(_)) {
            self.served_at = now;
        }
        if !disk.is_promoted && now < self.served_at + UNLEASED_MAX {
            self.granted_at = now;
            cx.send(PRIMARY, Message::Lease(sent_at));
            cx.arm(Timer::Tick, patience(shop));
        }
    }

    /// Promotes the standby, and keeps saying so, because messages can be lost.
    pub(super) fn on_timer(&self, shop: &Shop, disk: &mut Disk, cx: &mut Cx<Shop>) {
        if !disk.is_promoted {
            // A timer can be made to fire early. A shorter wait could round to none on a fast clock.
            let left = self.granted_at + patience(shop) - cx.monotonic();
            if left > Micros::ZERO {
                return cx.arm(Timer::Tick, left.max(Micros::from_ms(1)));
            }
            disk.is_promoted = true;
            cx.note(Note::Promotes);
        }
        for id in shop.design.nodes(|part| matches!(part, Part::Database(_) | Part::Server(_) | Part::Backup)) {
            cx.send(id, Message::Promoted);
        }
        cx.arm(Timer::Tick, ANNOUNCE_EVERY);
    }
}
