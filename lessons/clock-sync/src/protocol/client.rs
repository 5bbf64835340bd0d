//! The client begins each write when the one before it is answered, so their true order is known.

use super::{Client, ClockSync, Disk, Message, Note, Reply, Request, Timer};
use engine::sim::{Cx, Micros, NodeId};

/// How long the client waits for an answer before it sends its write again.
const RESEND: Micros = Micros::from_ms(500);
/// The most writes that the client has waiting.
const QUEUE_MAX: usize = 4;

impl ClockSync {
    /// Takes a user's write.
    pub(super) fn queue_write(&self, client: &mut Client, disk: &mut Disk, at: NodeId, cx: &mut Cx<Self>) {
        if client.queue.len() == QUEUE_MAX {
            return cx.note(Note::Declined);
        }
        client.queue.push(at);
        if client.queue.len() == 1 {
            self.begin_write(client, disk, cx);
        }
    }

    fn begin_write(&self, client: &Client, disk: &mut Disk, cx: &mut Cx<Self>) {
        if let Some(at) = client.queue.first() {
            disk.op += 1;
            cx.invoke(disk.op, Request::Write(*at));
            self.send_write(client, disk, cx);
        }
    }

    /// Sends the write that is under way, for the first time or again.
    pub(super) fn send_write(&self, client: &Client, disk: &Disk, cx: &mut Cx<Self>) {
        if let Some(at) = client.queue.first() {
            cx.send(*at, Message::Write { op: disk.op });
            cx.arm(Timer::Resend, RESEND);
        }
    }

    /// Answers the user, and begins the next write.
    pub(super) fn on_committed(&self, client: &mut Client, disk: &mut Disk, op: u64, stamp_us: i64, cx: &mut Cx<Self>) {
        if op != disk.op || client.queue.is_empty() {
            return;
        }
        client.stamps = [client.stamps[1], Some((client.queue.remove(0), stamp_us))];
        cx.disarm(Timer::Resend);
        cx.reply(op, Reply { stamp_us });
        self.begin_write(client, disk, cx);
    }
}
