//! Rollback in three rounds: stop, restore and resume (Elnozahy et al. 2002). A further crash starts them again
//! with a new epoch.
//!
//! The *keeper* is the node that leads a recovery, and the *epoch* numbers the recoveries. A restarted process sends it
//! `Recover`. The keeper sends `Stop`, and each process reports the states that it could return to. The keeper picks a
//! consistent state for each, the *line*, and sends it in `Restore`. Once all have answered `Restored`, it sends
//! `Resume`.

use super::checkpoints::SEARCH_STEP;
use super::{Bank, Context, Disk, Keeper, Load, Message, Mode, Note, Part, Phase, Process, State, Timer, Variant};
use engine::sim::{Micros, NodeId};
use std::rc::Rc;

impl Bank {
    /// A restarted process cannot choose a checkpoint alone, so it asks the keeper.
    pub(super) fn boot_process(&self, disk: &Disk, is_first: bool, cx: &mut Context) -> Process {
        let mut node =
            Process { epoch: disk.epoch, has_state: is_first, state: self.initial(cx.me()), ..Process::default() };
        if is_first {
            self.resume(&mut node, cx);
        } else {
            cx.arm(Timer::Retry, self.restart);
        }
        node
    }

    /// The keeper starts an interrupted recovery again.
    pub(super) fn boot_keeper(&self, disk: &mut Disk, cx: &mut Context) -> Keeper {
        let mut node = Keeper::default();
        if self.mode == Mode::Snapshots {
            cx.arm(Timer::Checkpoint, self.gap);
        }
        if disk.is_recovering {
            self.begin_recovery(&mut node, disk, cx);
        }
        node
    }

    /// Repeats every message that the keeper has not answered.
    pub(super) fn remind_keeper(&self, node: &Process, cx: &mut Context) {
        let mut send = |message| {
            cx.send(self.keeper(), message);
            cx.arm(Timer::Retry, self.resend);
        };
        match node.phase {
            Phase::Restarted => send(Message::Recover(node.epoch)),
            Phase::Stopped => {}
            Phase::Restored => send(Message::Restored(node.epoch)),
            Phase::Running => {
                for open in node.recordings.iter().filter(|open| open.is_finished) {
                    send(Message::Part(node.epoch, open.part.clone()));
                }
            }
        }
    }

    /// Begins a recovery, unless the sender can still join the current one.
    pub(super) fn on_recover(&self, node: &mut Keeper, disk: &mut Disk, from: NodeId, epoch: u32, cx: &mut Context) {
        let can_join = epoch < disk.epoch && node.awaits_report(from);
        if !can_join {
            disk.epoch = disk.epoch.max(epoch);
            self.begin_recovery(node, disk, cx);
        }
    }

    fn begin_recovery(&self, node: &mut Keeper, disk: &mut Disk, cx: &mut Context) {
        disk.epoch += 1;
        disk.is_recovering = true;
        disk.parts.clear();
        node.reports = vec![Vec::new(); self.processes.into()];
        node.restoring.clear();
        node.orphans = 0;
        cx.disarm(Timer::Step);
        cx.note(Note::Stopping(disk.epoch));
        self.remind_processes(node, disk, cx);
    }

    /// Sends the current round's message to each process that has not answered it.
    pub(super) fn remind_processes(&self, node: &Keeper, disk: &Disk, cx: &mut Context) {
        for id in self.process_ids() {
            if node.awaits_report(id) {
                cx.send(id, Message::Stop(disk.epoch));
            } else if node.restoring.contains(&id) {
                cx.send(id, Message::Restore(disk.epoch, disk.line.clone()));
            }
        }
        if disk.is_recovering {
            cx.arm(Timer::Retry, self.resend);
        }
    }

    /// Freezes the process, and reports its states. Its memory counts as the latest one, unless a crash has erased it.
    pub(super) fn on_stop(&self, node: &mut Process, disk: &mut Disk, epoch: u32, cx: &mut Context) {
        if epoch > node.epoch {
            if node.phase == Phase::Running {
                node.count_work(cx.monotonic());
            }
            (node.epoch, disk.epoch, node.phase) = (epoch, epoch, Phase::Stopped);
            cx.disarm(Timer::Checkpoint);
            cx.disarm(Timer::Saving);
        }
        if epoch == node.epoch && node.phase == Phase::Stopped {
            let mut states = vec![Rc::new(self.initial(cx.me()))];
            states.extend_from_slice(&disk.checkpoints);
            if self.mode == Mode::Checkpoints && node.has_state {
                states.push(Rc::new(node.state));
            }
            cx.send(self.keeper(), Message::Report(epoch, states));
        }
    }

    /// The search for the line begins when every process has reported.
    pub(super) fn on_report(&self, node: &mut Keeper, from: NodeId, states: &[Rc<State>], cx: &mut Context) {
        if node.awaits_report(from) {
            node.reports[from.index()].extend_from_slice(states);
            if !node.reports.iter().any(Vec::is_empty) {
                cx.arm(Timer::Step, SEARCH_STEP.min(self.resend));
            }
        }
    }

    /// Returns to the line, and deletes all later checkpoints in the same write. A payment that crosses the line comes
    /// from the snapshot or from its sender's log.
    pub(super) fn on_restore(&self, node: &mut Process, disk: &mut Disk, line: &[Part], cx: &mut Context) {
        let me = cx.me().index();
        let Some(&Part { state, ref caught }) = line.get(me) else {
            return;
        };
        // If the line has the process's present state, it keeps its memory, and so its unsaved payments.
        let kept = node.has_state && node.state == state;
        let up_to_line = disk.checkpoints.partition_point(|saved| saved.index <= state.index);
        let lost = (disk.checkpoints.len() - up_to_line) as u32;
        disk.checkpoints.truncate(up_to_line);
        let sent_before_line: u32 = state.sent.iter().sum();
        disk.payments.truncate(sent_before_line as usize);
        let unsaved = if kept { core::mem::take(&mut node.unsaved) } else { Vec::new() };
        *node = Process { epoch: node.epoch, phase: Phase::Restored, has_state: true, state, ..Process::default() };
        // A snapshot has recorded the payments that were on their way to this process.
        for payment in caught {
            node.state.credit(payment);
        }
        for payment in disk.payments.iter().chain(&unsaved) {
            let is_in_transit = payment.number > line[payment.to.index()].state.received[me];
            if is_in_transit && !self.has(Variant::TransitDropped) {
                node.queue(payment.to, Load::Payment(*payment));
            }
        }
        node.unsaved = unsaved;
        cx.note(Note::Restored { lost, kept });
        self.remind_keeper(node, cx);
    }

    /// Lets the processes resume once all have restored.
    pub(super) fn on_restored(&self, node: &mut Keeper, disk: &mut Disk, from: NodeId, cx: &mut Context) {
        if !disk.is_recovering {
            return cx.send(from, Message::Resume(disk.epoch));
        }
        node.restoring.retain(|id| *id != from);
        if node.restoring.is_empty() {
            disk.is_recovering = false;
            node.reports.clear();
            cx.note(Note::Resumed);
            for id in self.process_ids() {
                cx.send(id, Message::Resume(disk.epoch));
            }
        }
    }

    /// Starts normal work. The processes take their checkpoints in turn.
    pub(super) fn resume(&self, node: &mut Process, cx: &mut Context) {
        node.phase = Phase::Running;
        node.working_since = cx.monotonic();
        self.plan_payment(cx);
        if self.mode == Mode::Checkpoints {
            let turn = self.gap.0 * u64::from(cx.me().0 + 1) / u64::from(self.processes);
            cx.arm(Timer::Checkpoint, Micros(turn));
        }
        for to in self.process_ids() {
            self.resend_to(node, to, cx);
        }
    }
}

impl Keeper {
    fn awaits_report(&self, id: NodeId) -> bool {
        self.reports.get(id.index()).is_some_and(Vec::is_empty)
    }
}
