//! `lesson_checkpoint_rollback`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Lie, Micros, NodeId};
use kit::entry::{BeginHunt, Entry as EntryEntry, Opening};
use kit::session::{About, Track};
use lesson_checkpoint_rollback::protocol;
use lesson_checkpoint_rollback::protocol::{
    Bank, Change, Client, Counts, Database, Disk, Entry, Keeper, Load, Lsn, Message, Mode, Node, Note, Page, Part,
    Payment, Phase, Process, Reply, Request, Session, Stage, State, Timer, Transfer, Variant,
};
use std::rc::Rc;

const _: () = { use lesson_checkpoint_rollback::CheckpointLesson; };
items!([] lesson_checkpoint_rollback {
    const ABOUT: &About; const ENTRY: EntryEntry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol {
    const ACCOUNTS: usize; const DEPOSIT: i32; const FAILING_WRITES: Lie; const PAGES: usize;
    const PROCESSES_MAX: usize; fn balances(&[Page; 3]) -> [i32; 6]; fn page_of(u8) -> usize;
});
fields!([] Bank {
    mode: Mode, processes: u16, opening: Counts, is_ring: bool, forces: bool, colours: bool, pay_every: Option<Micros>,
    gap: Micros, cost: Micros, restart: Micros, resend: Micros, step: Micros, flush: Micros, bad_writeback_ppm: u32,
    variants: Variants<Variant>,
});
members!([] Bank {
    fn has_delivered(&Bank, &Process, NodeId, u32) -> bool; fn new(Mode, u16) -> Bank; fn keeper(&Bank) -> NodeId;
    fn process_ids(&Bank) -> _; fn has_channel(&Bank, NodeId, NodeId) -> bool; fn initial(&Bank, NodeId) -> State;
});
fields!([] Change { txn: Lsn, account: u8, before: i32, after: i32 });
fields!([] Client { queue: Vec<Request> });
fields!([] Database {
    buffer: [Page; 3], dirty: [bool; 3], cache: [Option<Page>; 3], tail: Vec<(Lsn, Entry)>, active: Vec<_>,
    sessions: [Session; 2], recovery: Option<_>,
});
fields!([] Disk {
    epoch: u32, checkpoints: Vec<Rc<State>>, payments: Vec<Payment>, is_recovering: bool, line: Vec<Part>,
    parts: Vec<(NodeId, Part)>, pages: [Page; 3], log: Vec<(Lsn, Entry)>, master: Lsn, op: u32,
});
members!([] Disk {
    fn recovered(&Disk) -> [i32; 6]; fn part(&Disk, NodeId, u32) -> Option<&Part>; fn complete(&Disk) -> u32;
    fn flushed(&Disk) -> Lsn; fn log_from(&Disk, Lsn) -> &[(Lsn, Entry)];
});
variants!([] Entry {
    Update(Change), Commit(Lsn, NodeId, u32, Transfer), Abort(NodeId, u32), Clr(Change, Lsn), End(Lsn),
    Checkpoint(Lsn, [Session; 2]),
});
fields!([] Keeper { reports: Vec<Vec<Rc<State>>>, orphans: u32, unwritten: Vec<Part> });
variants!([] Load { Payment(Payment), Marker(u32, u32) });
variants!([] Message {
    Ask(u32, Request), Answer(Session), Data(u32, u32, Load), Ack(u32, u32), Begin(u32, u32), Part(u32, Part),
    Stored(u32, u32), Recover(u32), Stop(u32), Report(u32, Vec<Rc<State>>), Restore(u32, Vec<Part>), Restored(u32),
    Resume(u32),
});
variants!([] Mode { Checkpoints, Snapshots, Wal });
variants!([] Node { Process(Process), Keeper(Keeper), Database(Database), Client(Client) });
variants!([] Note {
    Rejected, Paid(Payment), Received(Payment), Saved(u32), Forced, Recorded(u32), Caught(Payment), Complete(u32),
    Stopping(u32), Orphan(NodeId, NodeId), Line, Restored { lost: u32, kept: bool }, Resumed, Logged(Lsn, Entry),
    Flushed(Lsn), Confirmed(NodeId, u32, Lsn, Transfer), PageWritten(u8), PageLost(u8), SyncFailed, MasterMoved(Lsn),
    Redone(Lsn, Option<Change>),
});
fields!([] Page { lsn: Lsn, values: [i32; 2] });
fields!([] Part { state: State, caught: Vec<Payment> });
fields!([] Payment { from: NodeId, to: NodeId, amount: u32, number: u32, index: u32 });
variants!([] Phase { Restarted, Stopped, Restored, Running });
fields!([] Process {
    epoch: u32, phase: Phase, has_state: bool, state: State, outbox: Vec<(NodeId, u32, Load)>, recordings: Vec<_>,
});
variants!([] Reply { Done, Paid, Refused, Sum(i32) });
variants!([] Request { Pay(Transfer), Checkpoint(u8), Snapshot(u8), Move(Transfer), Audit });
variants!([] Stage { New, Debited, Credited, Decided });
fields!([] State {
    index: u32, saved_at: Micros, balance: u32, sent: Counts, received: Counts, work: Micros, session: Session,
});
variants!([] Timer {
    Checkpoint, Saving, Fill, Pay, Resend(NodeId), Retry, Step, Flush, PageWrite, WriteBack, Recover,
});
fields!([] Transfer { amount: u8, from: u8, to: u8 });
variants!([] Variant {
    None, NoMarkers, Unordered, InPlace, PageBeforeLog, SyncRetried, AckBeforeLog, RedoBlind, OrphansIgnored,
    FirstOrphanOnly, TransitDropped, SelfSkipped, ChannelsIgnored, MarkerLate, NeighbourChecked, SyncSkipped,
    TruncatedFirst, RecordChecked,
});
members!([] Variant { const ALL: [Variant]; });
