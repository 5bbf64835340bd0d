//! Clients: one request at a time, each asked of one server, and never repeated (DeCandia et al. 2007, section 4.5).

use super::{Asked, Command, Disk, KEYS_MAX, Message, Note, Quorums, Register, Reply, Request, Timer};
use engine::protocols::backlog::Backlog;
use engine::protocols::client::fresh_value;
use engine::sim::{Cx, Micros, NodeId};

/// The largest number of requests that wait in a client.
pub const QUEUE_MAX: usize = 8;

/// A client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    /// The server that it asks next.
    pub server: NodeId,
    /// The last result it received for each key. Its vector is the context of the client's next write.
    pub seen: [Register; KEYS_MAX],
    /// The request in progress.
    pub waiting: Option<Waiting>,
    /// The commands queued after it, with their target servers.
    pub queue: Backlog<Asked, QUEUE_MAX>,
}

/// A request that a client waits for.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Waiting {
    /// The client's number for it.
    pub number: u64,
    pub key: u8,
    pub command: Command,
    /// The server it was sent to.
    pub server: NodeId,
}

impl Quorums {
    /// Starts a client. The clients are spread over the replicas. A client without a stored request number starts from
    /// the time in milliseconds, because servers ignore numbers that they have already seen.
    pub(super) fn boot_client(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Client {
        if self.period > Micros::ZERO {
            cx.arm(Timer::Next, self.period);
        }
        if disk.number == 0 {
            disk.number = cx.monotonic().0 / 1_000;
        }
        let client_index = cx.me().0 - self.servers();
        Client {
            server: NodeId(client_index % self.homes.max(1)),
            seen: Default::default(),
            waiting: None,
            queue: Backlog::default(),
        }
    }

    /// Queues a user's request, and sends it at once if the client is idle.
    pub(super) fn ask(&self, client: &mut Client, disk: &mut Disk, request: Asked, cx: &mut Cx<Self>) {
        if !client.queue.offer(request) {
            cx.note(Note::Busy);
        }
        self.ask_next(client, disk, cx);
    }

    /// An idle client reads, or writes a value that no other request writes.
    pub(super) fn on_next(&self, client: &mut Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        cx.arm(Timer::Next, self.period);
        if client.waiting.is_none() {
            let value = fresh_value(disk.number, cx.me().0 - self.servers() + 1, self.clients);
            let command = match cx.random().below(2) {
                0 => Command::Put(value),
                _ => Command::Get,
            };
            let key = match self.keys {
                1 => 0,
                keys => u8::try_from(cx.random().below(keys.into())).unwrap_or(0),
            };
            self.ask(client, disk, (key, command, None), cx);
        }
    }

    /// Sends the next queued request, unless one is still in progress.
    fn ask_next(&self, client: &mut Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        let Some((key, command, chosen_server)) = client.queue.release(&client.waiting) else {
            return;
        };
        let chosen_server = chosen_server.filter(|server| server.0 < self.coordinators());
        disk.number += 1;
        let waiting = Waiting { number: disk.number, key, command, server: chosen_server.unwrap_or(client.server) };
        client.waiting = Some(waiting);
        cx.invoke(waiting.number, Request::of((key, command, Some(waiting.server))));
        cx.send(
            waiting.server,
            Message::Ask { number: waiting.number, command, context: client.seen[usize::from(key)].vector.clone() }
                .about(key),
        );
        // The client outwaits its coordinator, which may still report that the outcome is unknown.
        cx.arm(Timer::Client, self.deadline + self.deadline);
    }

    /// A coordinator replies. Its writes are what the client has seen of this key, until the next reply.
    pub(super) fn on_answer(&self, client: &mut Client, disk: &mut Disk, message: &Message, cx: &mut Cx<Self>) {
        let waits_for = client.waiting.map(|waiting| waiting.number);
        match message {
            Message::Answer { number, wrote, register } if waits_for == Some(*number) => {
                let key = client.waiting.map_or(0, |waiting| waiting.key);
                client.seen[usize::from(key)].clone_from(register);
                let reply = match wrote {
                    Some(dot) => Reply::Written(*dot),
                    None => Reply::Found(register.clone()),
                };
                cx.reply(*number, reply);
                client.waiting = None;
                cx.disarm(Timer::Client);
                self.ask_next(client, disk, cx);
            }
            Message::Unknown { number } if waits_for == Some(*number) => {
                self.on_silence(client, disk, cx);
            }
            _ => {}
        }
    }

    /// No reply, or an inconclusive one. The client does not retry, and sends its next request to
    /// the next server.
    pub(super) fn on_silence(&self, client: &mut Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        if let Some(waiting) = client.waiting.take() {
            cx.give_up(waiting.number);
            cx.note(Note::GaveUp);
            client.server = NodeId((waiting.server.0 + 1) % self.coordinators().max(1));
        }
        cx.disarm(Timer::Client);
        self.ask_next(client, disk, cx);
    }
}
