//! The replica, which serves requests and applies copies once it has what they need.
//!
//! A *copy* is a write that another replica accepted. The replica's `vector` counts the applied writes of each replica.
//! Requests and copies carry such a vector as their `needs`, and wait until the replica's vector `covers` it.

use super::state::covers;
use super::{
    Answer, Level, Message, Node, Note, Operation, PRIMARY, Stamp, Store, Stored, Timer, Variant, Vector, Write,
};
use engine::protocols::register::{Command, Key, Value};
use engine::sim::{Cx, NodeId};

impl Store {
    /// Serves an operation, lets it wait, or passes it on to the primary.
    pub(super) fn on_ask(
        &self,
        node: &mut Node,
        stored: &mut Stored,
        from: NodeId,
        operation: Operation,
        cx: &mut Cx<Self>,
    ) {
        let is_read = matches!(operation.command, Command::Get { .. });
        let is_faulty_local_read =
            is_read && self.level == Level::Linearizable && self.variants.has(Variant::LocalRead);
        let primary_from_level = if is_read { Level::Linearizable } else { Level::Sequential };
        let needs_primary = self.level >= primary_from_level;
        if needs_primary && cx.me() != PRIMARY && !is_faulty_local_read {
            cx.note(Note::Forwarded(operation.client));
            cx.send(PRIMARY, Message::Ask(operation));
        } else if is_faulty_local_read || covers(&stored.vector, &operation.needs) {
            self.serve(stored, from, operation, cx);
        } else if !node.waiting.contains(&(from, operation)) {
            node.waiting.push((from, operation));
            cx.note(Note::Waits(operation.client, operation.command));
        }
    }

    fn serve(&self, stored: &mut Stored, from: NodeId, operation: Operation, cx: &mut Cx<Self>) {
        let Operation { client, op, command, .. } = operation;
        let answer_with = |value, vector| Answer { client, op, command, value, vector };
        let answer = match (command, stored.answered.get(&client)) {
            // A repeated write is answered again, but not applied again.
            (Command::Put { .. }, Some(last)) if op <= last.op => *last,
            (Command::Put { key, value }, _) => {
                let answer = answer_with(Some(value), self.accept(stored, operation, key, value, cx));
                stored.answered.insert(client, answer);
                answer
            }
            _ => {
                let latest = stored.latest[usize::from(command.key().0)];
                answer_with(latest.map(|write| write.value), stored.vector)
            }
        };
        cx.send(from, Message::Answer(answer));
    }

    /// Applies a client's write, and sends its copies. Returns the vector that counts just this replica's writes up to it.
    fn accept(&self, stored: &mut Stored, operation: Operation, key: Key, value: Value, cx: &mut Cx<Self>) -> Vector {
        let (replica, mut own) = (cx.me(), Vector::default());
        let largest = stored.latest.iter().flatten().map(|it| it.stamp.counter).max();
        let counter = largest.unwrap_or(0) + 1;
        let write = Write {
            key,
            value,
            stamp: Stamp { counter, replica },
            number: stored.vector[replica.index()] + 1,
            needs: operation.needs,
        };
        apply(stored, write);
        cx.note(Note::Accepted(operation.client, write));
        let others = self.replica_ids().filter(|id| *id != replica);
        stored.unconfirmed.push((write, others.collect()));
        self.send_copies(stored, write.number, cx);
        own[replica.index()] = write.number;
        own
    }

    /// Sends a write to the replicas that have not confirmed it.
    pub(super) fn send_copies(&self, stored: &Stored, number: u32, cx: &mut Cx<Self>) {
        if let Some((write, awaited)) = stored.unconfirmed.iter().find(|(write, _)| write.number == number) {
            awaited.iter().for_each(|to| cx.send(*to, Message::Copy(*write)));
            cx.arm(Timer::Copy(number), self.resend);
        }
    }

    /// Stops repeating a copy to a replica that has it.
    pub(super) fn on_got(&self, stored: &mut Stored, from: NodeId, number: u32, cx: &mut Cx<Self>) {
        stored.unconfirmed.retain_mut(|(write, awaited)| {
            let is_confirmed_by = |other: NodeId| write.number == number && other == from;
            awaited.retain(|other| !is_confirmed_by(*other));
            if awaited.is_empty() {
                cx.disarm(Timer::Copy(number));
            }
            !awaited.is_empty()
        });
    }

    /// Applies every copy that is ready, and then serves the operations that were waiting for them.
    pub(super) fn on_copy(&self, node: &mut Node, stored: &mut Stored, write: Write, cx: &mut Cx<Self>) {
        let origin = write.stamp.replica;
        cx.send(origin, Message::Got(write.number));
        if write.number <= stored.vector[origin.index()] || stored.held.contains(&write) {
            return;
        }
        if !self.is_ready(stored, &write) {
            cx.note(Note::Held(write));
        }
        stored.held.push(write);
        while let Some(index) = stored.held.iter().position(|it| self.is_ready(stored, it)) {
            let write = stored.held.remove(index);
            apply(stored, write);
            cx.note(Note::Applied(write));
        }
        for (from, operation) in core::mem::take(&mut node.waiting) {
            match covers(&stored.vector, &operation.needs) {
                true => self.serve(stored, from, operation, cx),
                false => node.waiting.push((from, operation)),
            }
        }
    }

    /// Whether a copy can be applied. The writes of each replica apply in order, so that one count says which are here.
    fn is_ready(&self, stored: &Stored, write: &Write) -> bool {
        write.number == stored.vector[write.stamp.replica.index()] + 1
            && (covers(&stored.vector, &write.needs) || self.variants.has(Variant::CopiesDoNotWait))
    }
}

/// The last writer wins, by its stamp.
fn apply(stored: &mut Stored, write: Write) {
    stored.vector[write.stamp.replica.index()] = write.number;
    let latest = &mut stored.latest[usize::from(write.key.0)];
    if latest.is_none_or(|latest| latest.stamp < write.stamp) {
        *latest = Some(write);
    }
}
