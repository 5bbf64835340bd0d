//! Stamps and the commit wait.
//!
//! A server knows only an interval that contains true time. It stamps a write with the interval's end, and answers once
//! the interval's beginning has passed that stamp. Any write that begins after the answer then gets a larger stamp.

use super::sync::MILLION;
use super::{CLIENT, ClockSync, Message, Note, Server, Timer, Variant, Write};
use engine::sim::{Cx, Micros};

/// On a very fast clock, a shorter timer would fire before any time has passed, again and again.
const WAIT_MIN: Micros = Micros(10);
/// The interval must get strictly past the stamp, even if the wait is rounded down.
const MARGIN_US: i64 = 2;

impl ClockSync {
    /// Takes a write. If it is the last one again, its answer may have been lost.
    pub(super) fn on_write(&self, server: &mut Server, op: u64, cx: &mut Cx<Self>) {
        match server.write.filter(|it| it.op == op) {
            Some(Write { stamped: Some((stamp_us, _)), is_committed: true, .. }) => {
                cx.send(CLIENT, Message::Committed { op, stamp_us })
            }
            // A repeat of the write that is still waiting.
            Some(_) => {}
            None => {
                server.write = Some(Write { op, stamped: None, is_committed: false });
                if server.sample.is_none() {
                    cx.note(Note::Unsynchronised);
                }
                self.try_commit(server, cx);
            }
        }
    }

    /// Stamps the write with the latest time that it can be, and answers once that is surely past (Spanner section 4.1.2).
    /// A timer proves nothing, so the interval is read again when it fires.
    pub(super) fn try_commit(&self, server: &mut Server, cx: &mut Cx<Self>) {
        let (now, local_us) = (self.now(server, cx), self.local_us(cx));
        let Some((now, write)) = now.zip(server.write.as_mut().filter(|it| !it.is_committed)) else {
            return;
        };
        let (stamp_us, stamped_at_us) = *write.stamped.get_or_insert_with(|| {
            cx.note(Note::Stamped { stamp_us: now.latest_us, width_us: now.latest_us - now.earliest_us });
            (now.latest_us, local_us)
        });
        if now.earliest_us <= stamp_us && !self.variants.has(Variant::NoWait) {
            let left = i128::from(stamp_us - now.earliest_us + MARGIN_US);
            // The interval's beginning advances more slowly than the clock, which may be fast by the drift allowance.
            let wait = Micros((left * (MILLION + i128::from(self.allowance_ppm)) / MILLION) as u64);
            return cx.arm(Timer::Wait, wait.max(WAIT_MIN));
        }
        write.is_committed = true;
        cx.disarm(Timer::Wait);
        cx.note(Note::Committed { stamp_us, waited_us: local_us - stamped_at_us });
        cx.send(CLIENT, Message::Committed { op: write.op, stamp_us });
    }
}
