//! A server: it sends heartbeats, and judges the monitor by the answers (Chen, Toueg and Aguilera 2002).

use super::watched::span_us;
use super::{Heartbeat, LocalUs, Looks, Message, Note, Timer, Watched, old};
use engine::sim::{Cx, Micros, NodeId};

/// A server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Server {
    /// When it started, by its own clock.
    pub booted_at: LocalUs,
    /// Its view of each monitor.
    pub monitors: Vec<Watched>,
    /// When it looked at the monitor: each time that it sends a heartbeat.
    pub looks: Looks,
    /// Whether it has obeyed an order to stop. Only a restart brings it back.
    pub stopped: bool,
}

impl Heartbeat {
    /// A server starts. Its first heartbeat comes at a random moment of the interval, so that servers which start
    /// together do not send together.
    pub(super) fn boot_server(&self, cx: &mut Cx<Self>) -> Server {
        let first = cx.random().span(Micros(1), self.interval);
        cx.arm(Timer::Beat, first);
        let now = self.clock_us(cx);
        let grace = self.timeout() + self.interval;
        Server {
            booted_at: now,
            monitors: vec![Watched::new(now, span_us(grace)); self.monitors.into()],
            looks: self.first_look(cx),
            stopped: false,
        }
    }

    /// Sends the next heartbeat, after a look at the monitor.
    pub(super) fn beat(&self, server: &mut Server, cx: &mut Cx<Self>) {
        cx.arm(Timer::Beat, self.interval);
        let now = self.clock_us(cx);
        self.check_own_pace(&mut server.looks, &mut server.monitors, self.interval, cx);
        for (node, watched) in self.monitor_ids().zip(&mut server.monitors) {
            if self.may_judge(&server.looks, watched, cx) && self.judge(watched, now) {
                cx.note(Note::Suspected { node });
            }
            cx.send(node, Message::Heartbeat { sent_at: now });
        }
    }

    /// The monitor lived when it answered, so it lived after the heartbeat was sent.
    pub(super) fn on_ack(&self, server: &mut Server, node: NodeId, sent_at: LocalUs, cx: &mut Cx<Self>) {
        // The answer to an earlier process may be of any age, and this one knows no delay yet to compare it with.
        if sent_at < server.booted_at && !self.edition.has(old::TAKES_OLD_ANSWERS) {
            return;
        }
        let now = self.clock_us(cx);
        let watched = &mut server.monitors[usize::from(node.0 - self.servers)];
        if !server.stopped && self.heard(watched, sent_at, now) {
            cx.note(Note::Trusted { node });
        }
    }

    /// The monitor orders the server to stop, because it last heard a heartbeat that was sent at `heard`.
    pub(super) fn on_stop(&self, server: &mut Server, from: NodeId, heard: LocalUs, cx: &mut Cx<Self>) {
        // A process that started later is not the target of the order.
        let is_meant = heard >= server.booted_at;
        if is_meant && !server.stopped {
            server.stopped = true;
            cx.disarm(Timer::Beat);
            cx.note(Note::StoppedAsTold);
        }
        let confirmation =
            if self.edition.has(old::TAKES_OLD_ANSWERS) { Message::Stopped } else { Message::StoppedFor { heard } };
        cx.send(from, confirmation);
    }
}
