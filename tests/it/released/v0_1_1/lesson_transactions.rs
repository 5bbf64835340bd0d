//! `lesson_transactions`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_transactions::protocol;
use lesson_transactions::protocol::{
    Amounts, BankMemory, Banks, Body, ClientMemory, Disk, Job, Message, Mode, Node, Note, Phase, Promise, Reason, Reply,
    Request, Round, State, Timer, Transactions, Tx, Variant,
};
use litemap::LiteMap;

const _: () = { use lesson_transactions::TransactionsLesson; };
items!([] lesson_transactions {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol { const OPENING_BALANCE: i32; });
fields!([] BankMemory { restarted: bool, leads: bool, sent_pre_commit: bool, heard: Banks, heard_pre_commit: bool });
members!([] Banks {
    fn all(u16) -> Banks; fn with(Banks, NodeId) -> Banks; fn without(Banks, NodeId) -> Banks;
    fn has(Banks, NodeId) -> bool; fn count(Banks) -> u32; fn ids(Banks) -> _;
});
variants!([] Body {
    Ask(Request), Answer(Reply), Prepare(i32, Banks), Yes(i32), No(Reason), Commit, Abort, Ack, Inquire, Help,
    PreCommit, PreAck, Poll, Undecided(State, bool), Step(i32), Done, Undo(i32), Undone, Read, Balance(i32),
});
fields!([] ClientMemory { queue: Vec<Request>, attempts: u8, reply: Option<Reply> });
fields!([] Disk {
    log: LiteMap<Tx, State>, booked: i32, promise: Option<Promise>, frozen: bool, last: u32, sessions: [(u32, Tx); 2],
    open: Vec<Job>,
});
members!([] Disk { fn balance(&Disk) -> i32; fn state(&Disk, Tx) -> Option<State>; });
fields!([] Job { tx: Tx, asker: (NodeId, u32), banks: Banks, legs: Amounts, phase: Phase });
members!([] Job { fn is_audit(&Job) -> bool; });
fields!([] Message { number: u32, body: Body });
variants!([] Mode { TwoPhase, ThreePhase, Saga });
variants!([] Node { Bank(BankMemory), Coordinator(Vec<Round>), Client(ClientMemory) });
variants!([] Note {
    Began(Tx, Banks, Amounts), Wrote(Tx, State), Booked(Tx, i32), Told(Tx, Reply), Ended(Tx), Presumed(Tx), Helped(Tx),
    CannotHelp(Tx), TookOver(Tx), Repeated(Tx), Overdrawn, Rejected,
});
variants!([] Phase { Voting, PreCommitting, Asking, Committing, Aborting, Stepping(u8), Undoing(u8) });
fields!([] Promise { tx: Tx, delta: i32, banks: Banks });
variants!([] Reason { Busy, Funds, Frozen, Timeout, Cancelled });
variants!([] Reply { Committed, Aborted(Reason), Sum(i32) });
variants!([] Request { Move(u16, NodeId, NodeId), Share(u16, NodeId), Audit, Freeze(bool) });
members!([] Request { fn legs(Request, u16) -> Option<(Banks, Amounts)>; });
fields!([] Round { job: Job, missing: Banks, sum: i32, resends: u8 });
variants!([] State { Prepared, PreCommitted, Committed, Aborted, Done, Undone, Tombstone });
variants!([] Timer { Doubt, Round(Tx), Retry });
fields!([] Transactions {
    mode: Mode, banks: u16, clients: u16, help: bool, presumes_abort: bool, credits_first: bool, delay_max: Micros,
    doubt: Micros, step_timeout: Micros, variants: Variants<Variant>,
});
members!([] Transactions {
    fn new(Mode, u16) -> Transactions; fn coordinator(&Transactions) -> NodeId; fn client(&Transactions, u16) -> NodeId;
    fn resend(&Transactions) -> Micros;
});
variants!([] Variant {
    None, CoordinatorNoLog, VoteForgotten, MajorityCommits, DoubtAborts, UnnumberedDecision, TimeoutDecides, UndoTwice,
    NoTombstone, HelpUnrecorded, RefundsUnknown, FundsRechecked, SenderChecked,
});
members!([] Variant { const ALL: [Variant]; });
