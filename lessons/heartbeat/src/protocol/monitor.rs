//! The monitor: it answers heartbeats, suspects servers that are silent, and may order them to stop (Chen, Toueg and
//! Aguilera 2002).
//!
//! A monitor that trusts no majority of its servers *doubts*: it may be the one that is cut off, so it gives no new
//! orders. A *look* is its periodic check of all timeouts.

use super::watched::span_us;
use super::{Heartbeat, LocalUs, Looks, Message, Note, Timer, Variant, Watched, old};
use engine::sim::{Cx, NodeId};

/// Whether a server was ordered to stop since it was last trusted.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
pub enum Order {
    /// It was not.
    None,
    /// It was, and has not confirmed.
    Standing {
        /// When the targeted process sent its last heartbeat, by its own clock. Heartbeats from a
        /// successor do not count.
        heard: LocalUs,
        /// When the order is sent again, by the monitor's clock.
        again_at: LocalUs,
    },
    /// It has confirmed.
    Confirmed,
}

/// The monitor.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Monitor {
    /// Its view of each server.
    pub servers: Vec<Watched>,
    /// The order it has given to each server.
    pub orders: Vec<Order>,
    /// The timing of its periodic checks of the servers.
    pub looks: Looks,
    /// Whether it trusted no majority of its servers at the last check, and so may be cut off itself.
    pub doubts: bool,
    /// The time of the last check at which `doubts` was true.
    pub doubted_at: LocalUs,
}

impl Monitor {
    /// How many servers it trusts.
    pub fn trusted(&self) -> u16 {
        let trusted = self.servers.iter().filter(|watched| watched.trusted);
        u16::try_from(trusted.count()).unwrap_or(u16::MAX)
    }

    /// Only the confirmation of the standing order ends it. That of an earlier order was about an earlier process.
    pub(super) fn on_stopped_for(&mut self, from: NodeId, confirmed: LocalUs) {
        if matches!(self.orders[from.index()], Order::Standing { heard, .. } if heard == confirmed) {
            self.on_stopped(from);
        }
    }

    /// A server has stopped or restarted. If it has been heard from since, it can be given a new
    /// order.
    pub(super) fn on_stopped(&mut self, from: NodeId) {
        let is_trusted = self.servers[from.index()].trusted;
        self.orders[from.index()] = if is_trusted { Order::None } else { Order::Confirmed };
    }
}

impl Heartbeat {
    /// The monitor starts, and trusts everybody until there was time to hear them.
    pub(super) fn boot_monitor(&self, cx: &mut Cx<Self>) -> Monitor {
        cx.arm(Timer::Look, self.look_every());
        let now = self.clock_us(cx);
        let grace = span_us(self.timeout() + self.interval);
        let servers = usize::from(self.servers);
        let server = Watched { intervals: self.first_intervals(), ..Watched::new(now, grace) };
        Monitor {
            servers: vec![server; servers],
            orders: vec![Order::None; servers],
            looks: self.first_look(cx),
            doubts: false,
            doubted_at: LocalUs::MIN,
        }
    }

    /// A heartbeat proves that its server was alive at `sent_at`. Even an outdated heartbeat is acknowledged.
    pub(super) fn on_heartbeat(&self, monitor: &mut Monitor, from: NodeId, sent_at: LocalUs, cx: &mut Cx<Self>) {
        let now = self.clock_us(cx);
        // Just after a pause of the monitor, the gaps between arrivals say nothing about the server. A heartbeat
        // that has waited can be read before the look that notices the pause.
        let has_just_resumed =
            !self.edition.has(old::LEARNS_FROM_PAUSE) && self.notices_pause(&monitor.looks, self.look_every(), cx);
        let learns = !has_just_resumed && !self.is_quiet(&monitor.looks, cx);
        let server = &mut monitor.servers[from.index()];
        let ends_suspicion = match &self.accrual {
            Some(accrual) => self.heard_by_accrual(accrual, server, (sent_at, now), learns),
            None => self.heard(server, sent_at, now),
        };
        if ends_suspicion {
            cx.note(Note::Trusted { node: from });
            if monitor.orders[from.index()] == Order::Confirmed {
                monitor.orders[from.index()] = Order::None;
            }
        }
        cx.send(from, Message::Ack { sent_at });
    }

    /// Looks at every server, and then decides whether to act.
    pub(super) fn look(&self, monitor: &mut Monitor, cx: &mut Cx<Self>) {
        cx.arm(Timer::Look, self.look_every());
        self.check_own_pace(&mut monitor.looks, &mut monitor.servers, self.look_every(), cx);
        if self.edition.has(old::SLOW_WATCHER_NEVER_JUDGES) && self.is_quiet(&monitor.looks, cx) {
            return;
        }
        let now = self.clock_us(cx);
        for (node, watched) in self.server_ids().zip(&mut monitor.servers) {
            if self.may_judge(&monitor.looks, watched, cx) && self.judge(watched, now) {
                cx.note(Note::Suspected { node });
            }
        }
        let trusted = monitor.trusted();
        let doubts = trusted <= self.servers / 2;
        if doubts && !monitor.doubts {
            cx.note(Note::Doubts { trusted });
        }
        monitor.doubts = doubts;
        if doubts {
            monitor.doubted_at = now;
        }
        if self.acts {
            self.give_orders(monitor, now, cx);
        }
    }

    /// Orders a server to stop once it has been suspected for some time during which the monitor
    /// did not doubt itself: after reconnecting, the monitor does not hear from all servers at
    /// once. An order remains in force until it is confirmed.
    fn give_orders(&self, monitor: &mut Monitor, now: LocalUs, cx: &mut Cx<Self>) {
        let wait_before_order = span_us(self.interval) * 2;
        let last_doubt = match self.variants.has(Variant::ActsInDoubt) {
            true => LocalUs::MIN,
            false => monitor.doubted_at,
        };
        let abstains = self.variants.has(Variant::NeedsOneTrusted) && monitor.trusted() == 0;
        let servers = monitor.servers.iter().zip(&mut monitor.orders);
        for (node, (watched, order)) in self.server_ids().zip(servers) {
            let overrides_doubt =
                self.variants.has(Variant::DoubtExpires) && now >= watched.since + span_us(self.timeout()) * 2;
            let is_sure = overrides_doubt || now >= watched.since.max(last_doubt) + wait_before_order;
            let may_judge = self.may_judge(&monitor.looks, watched, cx);
            let is_due = !watched.trusted && may_judge && is_sure && !abstains;
            let heard = match (*order, watched.newest) {
                // If a server has never been heard from, there is no known process to target.
                (Order::None, Some(newest)) if is_due => {
                    cx.note(Note::Ordered { node });
                    newest
                }
                (Order::Standing { heard, again_at }, _) if now >= again_at => heard,
                _ => continue,
            };
            let again_at = now + span_us(self.interval);
            *order = Order::Standing { heard, again_at };
            cx.send(node, Message::Stop { heard });
        }
    }
}
