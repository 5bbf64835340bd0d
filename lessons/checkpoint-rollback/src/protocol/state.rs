//! The memory and the disk of each node.

use super::{Client, Database, Entry, Load, Lsn, PAGES, Page, Payment, Session};
use engine::sim::{Micros, NodeId};
use serde::Serialize;
use std::rc::Rc;

/// The largest number of processes.
pub const PROCESSES_MAX: usize = 8;

/// One number for each process.
pub type Counts = [u32; PROCESSES_MAX];

/// An item of a channel: the process at the other end, the sequence number and the contents.
pub type Item = (NodeId, u32, Load);

/// The contents of a checkpoint.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
pub struct State {
    /// The index of the latest checkpoint or snapshot.
    pub index: u32,
    /// The local time of the latest checkpoint.
    pub saved_at: Micros,
    /// The money of the process.
    pub balance: u32,
    /// The number of payments sent to each process.
    pub sent: Counts,
    /// The number of payments received from each process.
    pub received: Counts,
    /// The time spent on useful work.
    pub work: Micros,
    /// The client's latest request.
    pub session: Session,
}

/// One process's share of a snapshot or a recovery line.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default, Serialize)]
#[allow(missing_docs)]
pub struct Part {
    pub state: State,
    /// The payments recorded in its incoming channels.
    pub caught: Vec<Payment>,
}

/// A part that the keeper has not stored yet.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Recording {
    /// The part so far.
    pub part: Part,
    /// The payment count in the marker of each channel, once that marker has arrived.
    pub markers: [Option<u32>; PROCESSES_MAX],
    /// Whether every channel is recorded in full.
    pub is_finished: bool,
}

/// The progress of a recovery.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Default)]
pub enum Phase {
    /// The process has restarted, and waits for a new epoch.
    #[default]
    Restarted,
    /// It waits for the recovery line.
    Stopped,
    /// It waits for the other processes.
    Restored,
    /// It works normally.
    Running,
}

/// The memory of a process.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Process {
    /// The latest recovery that it knows of.
    pub epoch: u32,
    /// Its progress in that recovery.
    pub phase: Phase,
    /// Whether `state` is valid. After a crash it is not.
    pub has_state: bool,
    /// The current state.
    pub state: State,
    /// The items sent but not yet acknowledged.
    pub outbox: Vec<Item>,
    /// The snapshots in progress.
    pub recordings: Vec<Recording>,
    /// The payments sent since the latest checkpoint.
    pub(super) unsaved: Vec<Payment>,
    /// The items that arrived ahead of their turn.
    pub(super) early: Vec<Item>,
    pub(super) next_out: Counts,
    pub(super) next_in: Counts,
    pub(super) working_since: Micros,
    /// The missing contents of a checkpoint that is written in place.
    pub(super) unwritten: Option<State>,
}

/// The memory of the keeper.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Keeper {
    /// The remaining candidates of each process during a recovery. A list is empty until its process reports.
    pub reports: Vec<Vec<Rc<State>>>,
    /// The number of orphans found in this recovery.
    pub orphans: u32,
    /// The missing contents of a snapshot that is written in place.
    pub unwritten: Vec<Part>,
    /// The processes that have yet to restore the chosen line.
    pub(super) restoring: Vec<NodeId>,
    /// The index of the latest snapshot that it asked for.
    pub(super) asked: u32,
}

/// The memory of a node.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    /// A process.
    Process(Process),
    /// The keeper.
    Keeper(Keeper),
    /// The database.
    Database(Database),
    /// A client.
    Client(Client),
}

/// The disk of a node. Each kind of node uses its own fields.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    pub(super) has_started: bool,
    /// Process and keeper: the number of the latest recovery.
    pub epoch: u32,
    /// Process: its checkpoints after checkpoint 0. Reports and copies of the disk share them.
    pub checkpoints: Vec<Rc<State>>,
    /// Process: the payments sent before its latest checkpoint.
    pub payments: Vec<Payment>,
    /// Keeper: whether a recovery is in progress.
    pub is_recovering: bool,
    /// Keeper: the latest recovery line or complete snapshot.
    pub line: Vec<Part>,
    /// Keeper: the parts of recent snapshots.
    pub parts: Vec<(NodeId, Part)>,
    /// Database: the table.
    pub pages: [Page; PAGES],
    /// Database: the log.
    pub log: Vec<(Lsn, Entry)>,
    /// Database: the latest valid checkpoint record.
    pub master: Lsn,
    /// Client: the number of its latest request.
    pub op: u32,
}

impl Disk {
    /// The index of the latest complete snapshot.
    pub fn complete(&self) -> u32 {
        self.line.first().map_or(0, |part| part.state.index)
    }

    /// The last log record on disk.
    pub fn flushed(&self) -> Lsn {
        self.log.last().map_or(0, |record| record.0)
    }

    /// The log from this record on.
    pub fn log_from(&self, lsn: Lsn) -> &[(Lsn, Entry)] {
        &self.log[self.log.partition_point(|record| record.0 < lsn)..]
    }
}
