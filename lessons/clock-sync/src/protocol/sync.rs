//! Measuring the time, and the interval that follows from a measurement.
//!
//! The time server read its clock at some instant between the question and the reply. So true time is now at least that
//! reading plus the time since the reply, and at most that reading plus the time since the question. Both durations are
//! measured on a clock that may drift by the *allowance*, so the interval widens. The estimate assumes that the reply
//! took half of the round trip.

use super::{ClockSync, Interval, Message, Note, RESEND, Sample, Server, TIME, Timer, Variant};
use engine::sim::{Cx, NodeId};

pub(super) const MILLION: i128 = 1_000_000;
/// A margin at each end of an interval, because clocks round to whole microseconds.
const ROUNDING_US: i64 = 2;

impl ClockSync {
    /// Asks the time server (RFC 5905 section 8). A reply to an earlier question no longer counts.
    pub(super) fn ask_time(&self, server: &mut Server, cx: &mut Cx<Self>) {
        let asked_us = self.local_us(cx);
        server.asked_us = Some(asked_us);
        cx.note(Note::Asked);
        cx.send(TIME, Message::Ask { asked_us });
        cx.arm(Timer::Resend, RESEND);
        cx.arm(Timer::Poll, self.poll);
    }

    /// The time server answers with its clock (RFC 5905 section 8).
    pub(super) fn on_ask(&self, from: NodeId, asked_us: i64, cx: &mut Cx<Self>) {
        let time_us = cx.now_us();
        cx.note(Note::Answered { time_us });
        cx.send(from, Message::Time { asked_us, time_us });
    }

    /// Takes the reply to the open question as the new measurement (RFC 5905 section 8).
    pub(super) fn on_time(&self, server: &mut Server, echoed_us: i64, time_us: i64, cx: &mut Cx<Self>) {
        let answered_us = self.local_us(cx);
        // A reply echoes the time of its question, which identifies that question.
        let asked = server.asked_us.filter(|open| *open == echoed_us || self.variants.has(Variant::AnyReply));
        let asked = asked.filter(|it| *it <= answered_us || !self.variants.has(Variant::RefusesNegativeTrip));
        let Some(mut asked_us) = asked else {
            return cx.note(Note::Ignored);
        };
        let trip_us = answered_us - asked_us;
        if self.variants.has(Variant::IgnoresTrip) {
            asked_us = answered_us;
        }
        let old_estimate_us = self.now(server, cx).map_or(cx.now_us(), |it| it.estimate_us);
        let sample = Sample { asked_us, time_us, answered_us };
        let estimate_us = self.interval(sample, answered_us).estimate_us;
        (server.asked_us, server.sample, server.offset_us) = (None, Some(sample), estimate_us - old_estimate_us);
        cx.disarm(Timer::Resend);
        cx.note(Note::Synchronised { offset_us: server.offset_us, trip_us, estimate_us });
        self.try_commit(server, cx);
    }

    /// Tells a program the time, as `TT.now()` does in Spanner.
    pub(super) fn read_time(&self, server: &Server, cx: &mut Cx<Self>) {
        cx.note(match self.now(server, cx) {
            Some(Interval { earliest_us, latest_us, .. }) => Note::Read { earliest_us, latest_us },
            None => Note::Unsynchronised,
        });
    }

    pub(super) fn now(&self, server: &Server, cx: &Cx<Self>) -> Option<Interval> {
        Some(self.interval(server.sample?, self.local_us(cx)))
    }

    /// What a measurement says about the moment at which the server's clock shows `local_us`.
    pub fn interval(&self, Sample { asked_us, time_us, answered_us }: Sample, local_us: i64) -> Interval {
        let (since_answer, since_question) = (local_us - answered_us, local_us - asked_us);
        let estimate_us = time_us + (answered_us - asked_us) / 2 + since_answer;
        if self.variants.has(Variant::TrustsEstimate) {
            return Interval { earliest_us: estimate_us, estimate_us, latest_us: estimate_us };
        }
        let allowance = if self.variants.has(Variant::IgnoresDrift) { 0 } else { i128::from(self.allowance_ppm) };
        // Less time has passed if the clock is fast, and more if it is slow.
        let true_duration_us = |local_us: i64, ppm: i128| (i128::from(local_us) * MILLION / (MILLION + ppm)) as i64;
        Interval {
            earliest_us: time_us + true_duration_us(since_answer, allowance) - ROUNDING_US,
            estimate_us,
            // The division rounds down, and the 1 makes up for that.
            latest_us: time_us + true_duration_us(since_question, -allowance) + 1 + ROUNDING_US,
        }
    }

    /// The clock by which durations are measured: nobody can set a monotonic one.
    pub(super) fn local_us(&self, cx: &Cx<Self>) -> i64 {
        match self.variants.has(Variant::WallClock) {
            true => cx.now_us(),
            false => cx.monotonic_us() as i64,
        }
    }
}
