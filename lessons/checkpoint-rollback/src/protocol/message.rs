//! Requests, messages, timers and notes.

use super::{Change, Entry, Lsn, Part, State};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// An order to move money. Accounts and processes are numbered from zero.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[allow(missing_docs)]
pub struct Transfer {
    pub amount: u8,
    /// The payer.
    pub from: u8,
    /// The payee.
    pub to: u8,
}

/// A user's request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// One process pays another.
    Pay(Transfer),
    /// This process saves a checkpoint.
    Checkpoint(u8),
    /// This process starts a snapshot.
    Snapshot(u8),
    /// The database moves money between two accounts.
    Move(Transfer),
    /// The database adds up all accounts.
    Audit,
}

/// The outcome of a request.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize)]
pub enum Reply {
    /// The request was carried out.
    #[default]
    Done,
    /// The payment was sent.
    Paid,
    /// The payer has too little money.
    Refused,
    /// The sum of all accounts.
    Sum(i32),
}

/// The number of a client's latest request, and its outcome. A server uses it to recognise duplicates.
pub type Session = (u32, Reply);

/// Money in transit between two processes.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub struct Payment {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    pub amount: u32,
    /// Its position among the payments of its channel, from one.
    pub number: u32,
    /// The index of the sender's latest checkpoint or snapshot. It also serves as the colour.
    pub index: u32,
}

/// An item in a channel.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Load {
    /// A payment.
    Payment(Payment),
    /// The marker of a snapshot. The second number counts the earlier payments; only colours need it.
    Marker(u32, u32),
}

/// A message. Between servers, its first field is the epoch.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// A client's numbered request.
    Ask(u32, Request),
    /// The answer to a request.
    Answer(Session),
    /// An item of a channel, with its sequence number.
    Data(u32, u32, Load),
    /// All items before this sequence number have arrived.
    Ack(u32, u32),
    /// Asks for a snapshot, and suggests its index.
    Begin(u32, u32),
    /// One process's part of a snapshot.
    Part(u32, Part),
    /// The keeper has stored the part with this index.
    Stored(u32, u32),
    /// The sender has lost its memory.
    Recover(u32),
    /// Freezes a process.
    Stop(u32),
    /// The states that a process can restore, oldest first.
    Report(u32, Vec<Rc<State>>),
    /// The recovery line.
    Restore(u32, Vec<Part>),
    /// The sender has restored its state.
    Restored(u32),
    /// All processes have restored their states.
    Resume(u32),
}

impl Message {
    pub(super) fn epoch(&self) -> Option<u32> {
        match *self {
            Self::Ask(..) | Self::Answer(_) => None,
            Self::Data(epoch, ..)
            | Self::Ack(epoch, _)
            | Self::Begin(epoch, _)
            | Self::Part(epoch, _)
            | Self::Stored(epoch, _)
            | Self::Recover(epoch)
            | Self::Stop(epoch)
            | Self::Report(epoch, _)
            | Self::Restore(epoch, _)
            | Self::Restored(epoch)
            | Self::Resume(epoch) => Some(epoch),
        }
    }
}

/// A timer.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A checkpoint or snapshot is due.
    Checkpoint,
    /// The checkpoint in progress takes its next step.
    Saving,
    /// An emptied checkpoint file gets its contents.
    Fill,
    /// An automatic payment is due.
    Pay,
    /// The channel to this process has unacknowledged items.
    Resend(NodeId),
    /// Any other message is still unanswered.
    Retry,
    /// A transaction, or the search for the recovery line, takes its next step.
    Step,
    /// The log tail goes to disk.
    Flush,
    /// A dirty page goes to the operating system.
    PageWrite,
    /// The operating system writes a page to disk.
    WriteBack,
    /// The recovery of the database takes its next step.
    Recover,
}

/// A notable event.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The node cannot carry out a request.
    Rejected,
    /// A process sent a payment.
    Paid(Payment),
    /// A process credited a payment.
    Received(Payment),
    /// A process saved the checkpoint with this index.
    Saved(u32),
    /// A payment forces a checkpoint.
    Forced,
    /// A process recorded its state for this snapshot.
    Recorded(u32),
    /// A process recorded a payment as being in transit.
    Caught(Payment),
    /// The keeper has all parts of this snapshot.
    Complete(u32),
    /// The keeper began a recovery with this epoch.
    Stopping(u32),
    /// The keeper found an orphan from the first process to the second.
    Orphan(NodeId, NodeId),
    /// The keeper chose the recovery line.
    Line,
    /// A process restored its state.
    Restored {
        /// The number of checkpoints that it discarded.
        lost: u32,
        /// Whether it kept the state in its memory.
        kept: bool,
    },
    /// Recovery is over.
    Resumed,
    /// The database appended a record to its log.
    Logged(Lsn, Entry),
    /// The log is on disk up to this record.
    Flushed(Lsn),
    /// The database confirmed a transfer: the client, its request number and the transaction.
    Confirmed(NodeId, u32, Lsn, Transfer),
    /// This page reached the disk.
    PageWritten(u8),
    /// The operating system failed to write this page.
    PageLost(u8),
    /// A sync reported a failed write.
    SyncFailed,
    /// The master pointer now names this checkpoint record.
    MasterMoved(Lsn),
    /// Redo read this record, and applied this change.
    Redone(Lsn, Option<Change>),
}
