//! Snapshots by markers (Chandy and Lamport 1985, section 3). The colours of Lai and Yang are an alternative for channels
//! without order: a payment is red for all snapshots up to its index, and white for later ones.
//!
//! Snapshots are numbered by an *index*, and several can be in progress. For each, a process records its *part*: its
//! state, and the payments that it *catches* in transit on its incoming channels. It sends the finished part to the
//! keeper, the node that leads recovery. The parts of all processes form the *line* to which a recovery returns.
//!
//! A white payment was sent before its sender recorded, and a red one afterwards. With colours, a red payment makes its
//! receiver record first, and a marker only says how many white payments to expect.

use super::checkpoints::FILL;
use super::state::Recording;
use super::{Bank, Context, Disk, Keeper, Load, Message, Note, PROCESSES_MAX, Part, Payment, Process, Timer, Variant};
use engine::sim::NodeId;

/// The most snapshots in progress. Older ones are abandoned. Up to 30 can begin while a marker circles the slowest ring.
const OPEN_MAX: u32 = 48;

impl Process {
    /// Forgets a part that the keeper has stored.
    pub(super) fn on_stored(&mut self, index: u32) {
        self.recordings.retain(|recording| recording.part.state.index != index);
    }
}

impl Bank {
    /// The keeper asks the first process for a snapshot.
    pub(super) fn ask_for_snapshot(&self, node: &mut Keeper, disk: &Disk, cx: &mut Context) {
        cx.arm(Timer::Checkpoint, self.gap);
        if disk.is_recovering {
            return;
        }
        node.asked = node.asked.max(disk.complete()) + 1;
        let count = if self.has(Variant::NoMarkers) { self.processes } else { 1 };
        for id in 0..count {
            cx.send(NodeId(id), Message::Begin(disk.epoch, node.asked));
        }
    }

    /// A process starts a snapshot for the keeper.
    pub(super) fn on_begin(&self, node: &mut Process, index: u32, cx: &mut Context) {
        if !self.has(Variant::NoMarkers) {
            self.record(node, cx);
        } else if index > node.state.index {
            // `record` raises the index by one, to the one that the keeper asked for.
            node.state.index = index - 1;
            self.record(node, cx);
            self.send_parts(node, cx);
        }
    }

    /// The marker-sending rule: record the state, then send a marker on each channel before any further payment.
    pub(super) fn record(&self, node: &mut Process, cx: &mut Context) {
        node.count_work(cx.monotonic());
        node.state.index += 1;
        let state = node.state;
        if node.recordings.len() == OPEN_MAX as usize {
            node.recordings.remove(0);
        }
        let part = Part { state, caught: Vec::new() };
        node.recordings.push(Recording { part, markers: [None; PROCESSES_MAX], is_finished: false });
        cx.note(Note::Recorded(state.index));
        for to in self.process_ids() {
            if self.has_channel(cx.me(), to) && !self.has(Variant::NoMarkers) {
                if self.has(Variant::MarkerLate) {
                    self.pay(node, to, 1, cx);
                }
                self.transmit(node, to, Load::Marker(state.index, state.sent[to.index()]), cx);
            }
        }
    }

    /// The marker-receiving rule: the first marker makes the process record. Each marker ends the recording of its channel.
    pub(super) fn on_marker(&self, node: &mut Process, from: NodeId, index: u32, count: u32, cx: &mut Context) {
        if self.has(Variant::NeighbourChecked) && !self.has_channel(from, cx.me()) {
            return;
        }
        while node.state.index < index {
            self.record(node, cx);
        }
        for recording in &mut node.recordings {
            if recording.part.state.index == index {
                recording.markers[from.index()] = Some(count);
            }
        }
        self.send_parts(node, cx);
    }

    /// Adds an arriving payment to each snapshot in which it was in transit.
    pub(super) fn record_payment(&self, node: &mut Process, payment: Payment, cx: &mut Context) {
        while self.colours && node.state.index < payment.index {
            self.record(node, cx);
        }
        for recording in &mut node.recordings {
            let was_sent_before = match self.colours {
                true => payment.index < recording.part.state.index,
                false => recording.markers[payment.from.index()].is_none(),
            };
            if was_sent_before && !recording.is_finished && !self.has(Variant::ChannelsIgnored) {
                recording.part.caught.push(payment);
                cx.note(Note::Caught(payment));
            }
        }
        self.send_parts(node, cx);
    }

    /// Whether a channel is fully recorded: its marker has arrived and, with colours, so has every white payment.
    fn is_recorded(&self, recording: &Recording, from: NodeId) -> bool {
        let caught = recording.part.caught.iter().filter(|payment| payment.from == from);
        let white = recording.part.state.received[from.index()] + caught.count() as u32;
        self.has(Variant::NoMarkers)
            || recording.markers[from.index()].is_some_and(|count| !self.colours || white == count)
    }

    /// Sends each newly finished part to the keeper.
    fn send_parts(&self, node: &mut Process, cx: &mut Context) {
        let me = cx.me();
        for recording in &mut node.recordings {
            let is_done = |from| !self.has_channel(from, me) || self.is_recorded(recording, from);
            if !recording.is_finished && self.process_ids().all(is_done) {
                recording.is_finished = true;
                cx.send(self.keeper(), Message::Part(node.epoch, recording.part.clone()));
                cx.arm(Timer::Retry, self.resend);
            }
        }
    }

    /// The keeper stores a part. A complete snapshot replaces the previous one in a single write.
    pub(super) fn on_part(&self, node: &mut Keeper, disk: &mut Disk, from: NodeId, part: &Part, cx: &mut Context) {
        let (index, complete) = (part.state.index, disk.complete());
        cx.send(from, Message::Stored(disk.epoch, index));
        if index <= complete || disk.part(from, index).is_some() {
            return;
        }
        let last_obsolete = complete.max(index.saturating_sub(OPEN_MAX));
        disk.parts.retain(|(_, part)| part.state.index > last_obsolete);
        disk.parts.push((from, part.clone()));
        let mut line = Vec::new();
        for id in self.process_ids() {
            let Some(part) = disk.part(id, index) else {
                return;
            };
            line.push(part.clone());
        }
        if self.has(Variant::InPlace) {
            node.unwritten = line.clone();
            line.fill_with(Part::default);
            cx.arm(Timer::Fill, FILL);
        }
        disk.line = line;
        cx.note(Note::Complete(index));
    }
}

impl Disk {
    /// The stored part of a process in a recent snapshot.
    pub fn part(&self, of: NodeId, index: u32) -> Option<&Part> {
        let found = self.parts.iter().find(|(id, part)| *id == of && part.state.index == index);
        found.map(|(_, part)| part)
    }
}
