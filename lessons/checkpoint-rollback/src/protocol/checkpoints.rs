//! Uncoordinated checkpoints and the recovery line (Elnozahy et al. 2002).
//!
//! Each process saves its state on its own timer. After a crash, all report their saved states to the keeper, the node
//! that leads recovery. It looks for the *recovery line*: the latest choice of one state per process in which no
//! payment is received without having been sent.
//!
//! The faulty variant `InPlace` writes a checkpoint in two steps: `save` leaves an empty file, and `fill` completes it
//! later. A crash in between leaves a checkpoint without money.

use super::{Bank, Context, Disk, Keeper, Mode, Note, Part, Process, State, Timer, Variant};
use engine::sim::{Micros, NodeId};
use std::rc::Rc;

/// How long a file that is written in place stays empty.
pub(super) const FILL: Micros = Micros::from_ms(50);
/// The keeper handles one orphan at a time, so that the search can be watched.
pub(super) const SEARCH_STEP: Micros = Micros::from_ms(25);

impl Process {
    /// Adds the time since `working_since` to the useful work. While a checkpoint is being written, `working_since` is
    /// in the future, and the subtraction saturates at zero.
    pub(super) fn count_work(&mut self, now: Micros) {
        self.state.work += now - self.working_since;
        self.working_since = self.working_since.max(now);
    }

    /// Completes a checkpoint that is written in place.
    pub(super) fn fill(&mut self, disk: &mut Disk) {
        if let (Some(state), Some(file)) = (self.unwritten.take(), disk.checkpoints.last_mut()) {
            *file = Rc::new(state);
        }
    }
}

impl Bank {
    /// Begins a periodic checkpoint. Useful work pauses until the checkpoint is written.
    pub(super) fn on_checkpoint_timer(&self, node: &mut Process, disk: &mut Disk, cx: &mut Context) {
        if self.cost == Micros::ZERO {
            return self.on_written(node, disk, cx);
        }
        node.count_work(cx.monotonic());
        node.working_since += self.cost;
        cx.arm(Timer::Saving, self.cost);
    }

    /// Ends a periodic checkpoint.
    pub(super) fn on_written(&self, node: &mut Process, disk: &mut Disk, cx: &mut Context) {
        self.save(node, disk, node.state.index + 1, cx);
        cx.arm(Timer::Checkpoint, self.gap);
    }

    /// The index rule of Briatico, Ciuffoletti and Simoncini. It makes checkpoints with equal indices consistent.
    pub(super) fn force_checkpoint(&self, node: &mut Process, disk: &mut Disk, index: u32, cx: &mut Context) {
        if self.forces && index > node.state.index {
            cx.note(Note::Forced);
            self.save(node, disk, index, cx);
        }
    }

    /// Saves the state and the newly sent payments in one write.
    pub(super) fn save(&self, node: &mut Process, disk: &mut Disk, index: u32, cx: &mut Context) {
        let saved_at = cx.monotonic();
        node.count_work(saved_at);
        (node.state.index, node.state.saved_at) = (index, saved_at);
        disk.payments.append(&mut node.unsaved);
        let mut file = node.state;
        if self.has(Variant::InPlace) {
            node.fill(disk);
            node.unwritten = Some(node.state);
            file = State { index, saved_at, ..State::default() };
            cx.arm(Timer::Fill, FILL);
        }
        disk.checkpoints.push(Rc::new(file));
        cx.note(Note::Saved(index));
    }

    /// The sender and the receiver of an orphan: a payment that the receiver's candidate state has received, but the
    /// sender's has not sent. A process's candidate is its latest reported state that is not yet discarded.
    fn orphan(&self, node: &Keeper) -> Option<(NodeId, NodeId)> {
        if self.has(Variant::OrphansIgnored) || (self.has(Variant::FirstOrphanOnly) && node.orphans > 0) {
            return None;
        }
        let latest = |id: NodeId| node.reports.get(id.index())?.last();
        for to in self.process_ids() {
            for from in self.process_ids() {
                if self.has(Variant::SelfSkipped) && from == to {
                    continue;
                }
                if latest(to)?.received[from.index()] > latest(from)?.sent[to.index()] {
                    return Some((from, to));
                }
            }
        }
        None
    }

    /// Moves the receiver of an orphan back by one state. Without an orphan, the candidates form the recovery line.
    pub(super) fn search_line(&self, node: &mut Keeper, disk: &mut Disk, cx: &mut Context) {
        if let Some((from, to)) = self.orphan(node) {
            // Checkpoint 0 has received nothing, so it is never removed.
            node.reports[to.index()].pop();
            node.orphans += 1;
            cx.note(Note::Orphan(from, to));
            return cx.arm(Timer::Step, SEARCH_STEP);
        }
        // A complete snapshot is a recovery line already.
        if self.mode == Mode::Checkpoints || disk.line.is_empty() {
            disk.line.clear();
            for state in node.reports.iter().filter_map(|states| states.last()) {
                disk.line.push(Part { state: **state, caught: Vec::new() });
            }
        }
        node.restoring = self.process_ids().collect();
        cx.note(Note::Line);
        self.remind_processes(node, disk, cx);
    }
}
