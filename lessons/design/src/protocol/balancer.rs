//! The balancer, which takes the servers in turn, except those that have missed their probes.
//!
//! [paper]: https://aws.amazon.com/builders-library/implementing-health-checks/

use super::{Checks, Message, Note, Part, Shop, Timer, USERS};
use engine::sim::{Cx, Micros, NodeId};

const PROBE_EVERY: Micros = Micros::from_ms(500);
/// A server is removed when so many probes in a row have had no answer.
const MISSES: u8 = 2;

/// What the balancer knows of the servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Balancer {
    /// The probes that each server has not answered. The latest may still be on its way.
    unanswered: Vec<u8>,
    /// The server that got the last request.
    turn: u16,
}

impl Balancer {
    pub(super) fn boot(shop: &Shop, cx: &mut Cx<Shop>) -> Self {
        if shop.design.checks != Checks::Off {
            cx.arm(Timer::Tick, Micros::ZERO);
        }
        Self { unanswered: vec![0; shop.design.servers.into()], turn: 0 }
    }

    /// Whether the server with this index gets requests.
    pub(crate) fn uses(&self, index: u16) -> bool {
        self.unanswered[usize::from(index)] <= MISSES
    }

    pub(super) fn on_message(&mut self, shop: &Shop, from: NodeId, message: &Message, cx: &mut Cx<Shop>) {
        match (message, shop.design.part(from)) {
            (&Message::Ask(call, _), _) => {
                let count = shop.design.servers;
                match (1..=count).map(|step| (self.turn + step) % count).find(|index| self.uses(*index)) {
                    Some(index) => {
                        self.turn = index;
                        cx.send(shop.design.server(index), message.clone());
                    }
                    None => {
                        cx.note(Note::NoServer { call });
                        cx.send(USERS, Message::Answer(call, false));
                    }
                }
            }
            (Message::Healthy, Part::Server(index)) => {
                if !self.uses(index) {
                    cx.note(Note::Readmits { server: from });
                }
                self.unanswered[usize::from(index)] = 0;
            }
            _ => cx.send(USERS, message.clone()),
        }
    }

    /// Probes every server, also those that it has removed.
    pub(super) fn on_timer(&mut self, shop: &Shop, cx: &mut Cx<Shop>) {
        for (index, unanswered) in (0..).zip(&mut self.unanswered) {
            let server = shop.design.server(index);
            if *unanswered == MISSES {
                cx.note(Note::Removes { server });
            }
            *unanswered = unanswered.saturating_add(1);
            cx.send(server, Message::Probe);
        }
        cx.arm(Timer::Tick, PROBE_EVERY);
    }
}
