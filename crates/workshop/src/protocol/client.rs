//! A simulated client. It makes one request (`Ask`) at a time, and numbers them from one. Requests come from the run's
//! inputs; if the workshop `is_busy`, the client also generates its own.

use super::{Ask, Disk, Message, Op, Timer, Workshop};
use crate::assignment::Retry;
use engine::sim::{Cx, Micros, NodeId};

/// How long a client waits before it asks again.
const RESEND_AFTER: Micros = Micros::from_ms(200);
/// How long a client that never retries waits before it gives up.
pub const PATIENCE: Micros = Micros::from_s(1);
/// The most requests of one client in a run. It bounds the work of the checks.
const REQUESTS_MAX: u32 = 60;
/// How many requests a busy client generates.
const OWN_REQUESTS: u32 = 10;
/// A client without requests still takes a step this often, so that monitors notice a missed deadline.
const IDLE_TICK: Micros = Micros::from_ms(500);

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    waiting: Vec<Ask>,
    /// The request that is not answered yet, with its number.
    pub open: Option<(u32, Ask)>,
    /// The request before it, with its answer.
    pub last: Option<(Ask, Option<String>)>,
    /// The server that answered last.
    known: Option<u16>,
}

impl Client {
    pub fn boot(workshop: &Workshop, cx: &mut Cx<Workshop>) -> Self {
        let client_index = cx.me().0 - workshop.assignment.servers;
        if workshop.assignment.ops.is_empty() {
            cx.arm(Timer::Next, IDLE_TICK);
        } else if workshop.is_busy {
            cx.arm(Timer::Next, Micros::from_ms(10 + 60 * u64::from(client_index)));
        }
        Self::default()
    }

    pub fn is_idle(&self) -> bool {
        self.open.is_none() && self.waiting.is_empty()
    }

    pub fn on_request(&mut self, workshop: &Workshop, disk: &mut Disk, ask: Ask, cx: &mut Cx<Workshop>) {
        let assignment = workshop.assignment;
        // A request may come from a shared link, so it is validated.
        let is_valid = assignment.ops.contains(&ask.op)
            && ask.server < assignment.servers
            && (ask.op != Op::Add || (-9..=9).contains(&ask.value));
        if is_valid && disk.requests + (self.waiting.len() as u32) < REQUESTS_MAX {
            self.waiting.push(ask);
            self.go_on(workshop, disk, cx);
        }
    }

    /// Starts the next request, if there is one and none is open.
    pub fn go_on(&mut self, workshop: &Workshop, disk: &mut Disk, cx: &mut Cx<Workshop>) {
        let assignment = workshop.assignment;
        if assignment.ops.is_empty() {
            return cx.arm(Timer::Next, IDLE_TICK);
        }
        let mut ask = match self.open {
            None if !self.waiting.is_empty() => self.waiting.remove(0),
            None if workshop.is_busy && disk.requests < OWN_REQUESTS => {
                let client_index = u32::from(cx.me().0 - assignment.servers);
                let count = disk.requests * u32::from(assignment.clients) + client_index;
                assignment.ask(count, cx.random())
            }
            _ => return,
        };
        if assignment.retry == Retry::Leader {
            ask.server = self.known.unwrap_or(ask.server);
        }
        disk.requests += 1;
        self.open = Some((disk.requests, ask));
        cx.invoke(disk.requests.into(), ask);
        self.send(workshop, cx);
    }

    fn send(&self, workshop: &Workshop, cx: &mut Cx<Workshop>) {
        if let Some((number, ask)) = self.open {
            cx.send(NodeId(ask.server), Message::Ask(number, ask));
            let is_once = workshop.assignment.retry == Retry::Never;
            cx.arm(Timer::Timeout, if is_once { PATIENCE } else { RESEND_AFTER });
        }
    }

    pub fn on_timeout(&mut self, workshop: &Workshop, cx: &mut Cx<Workshop>) {
        match (workshop.assignment.retry, &mut self.open) {
            (Retry::Never, _) => return self.finish(workshop, None, cx),
            (Retry::Next | Retry::Leader, Some((_, ask))) => {
                ask.server = (ask.server + 1) % workshop.assignment.servers;
            }
            _ => {}
        }
        self.send(workshop, cx);
    }

    pub fn on_message(&mut self, workshop: &Workshop, from: NodeId, message: &Message, cx: &mut Cx<Workshop>) {
        if let Message::Answer(number, value) = message
            && self.open.is_some_and(|(open, _)| open == *number)
        {
            self.known = Some(from.0);
            cx.disarm(Timer::Timeout);
            self.finish(workshop, Some(value.clone()), cx);
        }
    }

    fn finish(&mut self, workshop: &Workshop, answer: Option<String>, cx: &mut Cx<Workshop>) {
        let Some((number, ask)) = self.open.take() else {
            return;
        };
        match &answer {
            Some(value) => cx.reply(number.into(), value.clone()),
            None => cx.give_up(number.into()),
        }
        self.last = Some((ask, answer));
        // The next request starts in a later step, so that the history has this answer before it.
        if !self.waiting.is_empty() {
            cx.arm(Timer::Next, Micros::from_ms(1));
        } else if workshop.is_busy {
            let pause = cx.random().span(Micros::from_ms(60), Micros::from_ms(200));
            cx.arm(Timer::Next, pause);
        }
    }
}
