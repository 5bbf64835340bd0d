//! The client, which keeps a token for its session.
//!
//! The token has two halves, `written` and `read`. Each is a version vector, which counts the writes of each replica
//! that the client has made or seen. A request carries the halves that its guarantees demand as its `needs`, and the
//! replica serves it only once it has those writes.

use super::state::merged;
use super::{Answer, Guarantee, KEYS, Message, Node, Note, Operation, Request, Session, Store, Timer, Variant, Vector};
use engine::protocols::register::{Command, Reply};
use engine::sim::{Cx, Micros, NodeId};

/// How long [`Variant::StickyTimer`] stays at the replica of a write.
const STICKY_FOR: Micros = Micros::from_s(2);

impl Store {
    /// The replica that a client uses. At first the clients are spread over the replicas.
    pub fn replica_of(&self, client: NodeId, session: &Session) -> NodeId {
        let home = NodeId((self.number(client) - 1) % self.replicas);
        session.moved_to.unwrap_or(home)
    }

    pub(super) fn restart_client(&self, session: &mut Session, cx: &mut Cx<Self>) {
        if self.variants.has(Variant::TokenInMemory) {
            (session.written, session.read) = Default::default();
        }
        self.on_resend(session, cx);
        self.arm_next(cx);
    }

    /// Begins the next request, unless an operation is open.
    pub(super) fn begin(&self, node: &mut Node, session: &mut Session, cx: &mut Cx<Self>) {
        while session.open.is_none() && !node.queue.is_empty() {
            session.requests += 1;
            let (client, op) = (cx.me(), session.requests);
            let (command, request) = match node.queue.remove(0) {
                Request::Move(to) => {
                    session.moved_to = Some(to);
                    cx.note(Note::Moved(to));
                    continue;
                }
                Request::Read(key) => (Command::Get { key }, Request::Read(key)),
                Request::Write(key, _) => {
                    // No two writes have the same value. Of two clients, C1 writes 1, 3, 5 and so on, and C2 2, 4, 6.
                    let value = session.writes * u32::from(self.clients) + u32::from(self.number(client));
                    session.writes += 1;
                    (Command::Put { key, value }, Request::Write(key, Some(value)))
                }
            };
            let (replica, needs) = match session.last_write {
                Some((at, since)) if self.variants.has(Variant::StickyTimer) && cx.monotonic() - since < STICKY_FOR => {
                    (at, Vector::default())
                }
                _ => (self.replica_of(client, session), self.needs(session, command)),
            };
            let operation = Operation { client, op, command, needs };
            (session.open, node.is_awaited) = (Some((replica, operation)), true);
            cx.invoke(op, request);
            cx.note(Note::Began(command));
            cx.send(replica, Message::Ask(operation));
            cx.arm(Timer::Resend, self.resend);
        }
    }

    /// Each session guarantee makes one kind of operation need one half of the token.
    fn needs(&self, session: &Session, command: Command) -> Vector {
        let [needs_written, needs_read] = match command {
            Command::Get { .. } => [Guarantee::ReadYourWrites, Guarantee::MonotonicReads],
            _ => [Guarantee::MonotonicWrites, Guarantee::WritesFollowReads],
        };
        let if_given = |guarantee, half| match self.gives(guarantee) && !self.variants.has(Variant::StickyTimer) {
            true => half,
            false => Vector::default(),
        };
        merged(if_given(needs_written, session.written), if_given(needs_read, session.read))
    }

    /// Raises the token by what the answer covers, and goes on to the next request.
    pub(super) fn on_answer(&self, node: &mut Node, session: &mut Session, answer: Answer, cx: &mut Cx<Self>) {
        let Some((replica, _)) = session.open.take_if(|(_, open)| open.op == answer.op) else {
            return;
        };
        let reply = match answer.command {
            Command::Get { .. } if self.variants.has(Variant::TokenOfWrites) => Reply::Value(answer.value),
            Command::Get { .. } => {
                session.read = match self.variants.has(Variant::ReplacesToken) {
                    true => answer.vector,
                    false => merged(session.read, answer.vector),
                };
                Reply::Value(answer.value)
            }
            _ => {
                if !self.variants.has(Variant::TokenOfReads) {
                    session.written = merged(session.written, answer.vector);
                }
                session.last_write = Some((replica, cx.monotonic()));
                Reply::Written
            }
        };
        session.last = Some(answer);
        cx.disarm(Timer::Resend);
        cx.note(Note::Finished(answer.command, answer.value));
        // After a restart, the operation is finished, but its user no longer waits for the reply.
        if core::mem::take(&mut node.is_awaited) {
            cx.reply(answer.op, reply);
        }
        self.begin(node, session, cx);
    }

    /// Asks the same replica again, which recognises a repeated write.
    pub(super) fn on_resend(&self, session: &Session, cx: &mut Cx<Self>) {
        let Some((replica, mut operation)) = session.open else {
            return;
        };
        if self.variants.has(Variant::RepeatsWithoutToken) {
            operation.needs = Vector::default();
        }
        cx.note(Note::Repeated);
        cx.send(replica, Message::Ask(operation));
        cx.arm(Timer::Resend, self.resend);
    }

    /// Makes a random request, if the client is idle. A quarter are moves, a quarter writes, and half are reads.
    pub(super) fn on_next(&self, node: &mut Node, session: &mut Session, cx: &mut Cx<Self>) {
        if session.open.is_none() {
            let key = KEYS[cx.random().below(2) as usize];
            node.queue.push(match cx.random().below(4) {
                0 => Request::Move(NodeId(cx.random().below(self.replicas.into()) as u16)),
                1 => Request::Write(key, None),
                _ => Request::Read(key),
            });
            self.begin(node, session, cx);
        }
        self.arm_next(cx);
    }

    fn arm_next(&self, cx: &mut Cx<Self>) {
        if self.period > Micros::ZERO {
            let delay = cx.random().between(self.period.0 / 2, self.period.0 * 3 / 2);
            cx.arm(Timer::Next, Micros(delay));
        }
    }
}
