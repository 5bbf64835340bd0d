//! The client, which sends one numbered request at a time.

use super::{ACCOUNTS, Bank, Context, Disk, Message, Mode, Note, Request, Session, Timer, Transfer};
use engine::sim::{Micros, NodeId};

/// The node number of the database.
const DATABASE: u8 = 0;
const QUEUE_MAX: usize = 16;
const ATTEMPTS_MAX: u32 = 8;

/// The memory of a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// The unanswered requests. Only the first one has been sent.
    pub queue: Vec<Request>,
    /// The number of the current request.
    op: u32,
    /// How often it has been sent; zero while no request is open.
    attempts: u32,
}

impl Bank {
    /// The server for a request; `None` if the request is invalid in this bank.
    pub(super) fn server_of(&self, request: Request) -> Option<NodeId> {
        let node = |number: u8| NodeId(number.into());
        let (server, is_valid) = match (self.mode, request) {
            (_, Request::Pay(Transfer { amount, from, to })) => {
                (from, amount > 0 && self.has_channel(node(from), node(to)))
            }
            (Mode::Checkpoints, Request::Checkpoint(at)) | (Mode::Snapshots, Request::Snapshot(at)) => {
                // The processes have the ids below the keeper's.
                let is_process = node(at) < self.keeper();
                (at, is_process)
            }
            (Mode::Wal, Request::Move(Transfer { from, to, .. })) => {
                (DATABASE, from != to && usize::from(from.max(to)) < ACCOUNTS)
            }
            (Mode::Wal, Request::Audit) => (DATABASE, true),
            _ => return None,
        };
        is_valid.then_some(node(server))
    }

    /// Accepts a user's request.
    pub(super) fn enqueue(&self, node: &mut Client, disk: &mut Disk, request: Request, cx: &mut Context) {
        if node.queue.len() == QUEUE_MAX {
            return cx.note(Note::Rejected);
        }
        node.queue.push(request);
        if node.attempts == 0 {
            self.attempt(node, disk, cx);
        }
    }

    /// Ends the current request if this is its answer.
    pub(super) fn on_answer(&self, node: &mut Client, disk: &mut Disk, (op, reply): Session, cx: &mut Context) {
        if node.attempts > 0 && op == node.op {
            cx.reply(op.into(), reply);
            node.finish();
            self.attempt(node, disk, cx);
        }
    }

    /// Repeats the current request, or gives it up.
    pub(super) fn on_retry(&self, node: &mut Client, disk: &mut Disk, cx: &mut Context) {
        if node.attempts == ATTEMPTS_MAX {
            cx.give_up(node.op.into());
            node.finish();
        }
        self.attempt(node, disk, cx);
    }

    fn attempt(&self, node: &mut Client, disk: &mut Disk, cx: &mut Context) {
        let Some(&request) = node.queue.first() else {
            return cx.disarm(Timer::Retry);
        };
        if node.attempts == 0 {
            disk.op += 1;
            node.op = disk.op;
            cx.invoke(node.op.into(), request);
        }
        node.attempts += 1;
        if let Some(server) = self.server_of(request) {
            cx.send(server, Message::Ask(node.op, request));
        }
        cx.arm(Timer::Retry, self.client_timeout());
    }

    /// How long a client waits before it asks again.
    pub(crate) fn client_timeout(&self) -> Micros {
        // A transfer takes three steps and a flush, and may first have to wait for the other client's transfer.
        let service = match self.mode {
            Mode::Wal => Micros(6 * self.step.0 + 2 * self.flush.0),
            _ => Micros::ZERO,
        };
        self.resend + service
    }
}

impl Client {
    fn finish(&mut self) {
        self.queue.remove(0);
        self.attempts = 0;
    }
}
