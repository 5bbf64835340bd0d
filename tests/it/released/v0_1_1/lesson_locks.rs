//! `lesson_locks`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId};
use kit::entry::{BeginHunt, Entry as EntryEntry, Opening};
use kit::session::{About, Track};
use lesson_locks::protocol;
use lesson_locks::protocol::{
    Access, Attempt, Book, Claim, Disk, Entry, Fence, Grant, Locks, Message, Mode, Node, Note, Phase, Reply, Request,
    Server, Store, Timer, Token, Variant, Visitor, Watches, Worker,
};

const _: () = { use lesson_locks::LocksLesson; };
items!([] lesson_locks {
    const ABOUT: &About; const ENTRY: EntryEntry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol { fn entry_name(Token) -> String; fn session_timeout(Micros) -> Micros; });
fields!([] Access { claim: Claim, token: Token });
fields!([] Book { generation: Token, entries: Vec<Entry>, blocked: bool });
members!([] Book { fn entry(&Book, Token) -> Option<Entry>; fn token_of(&Book, Claim) -> Option<Token>; });
fields!([] Claim { worker: NodeId, attempt: Attempt });
fields!([] Disk { attempt: Attempt, has_run: bool, book: Book, store: Store });
fields!([] Entry { token: Token, owner: Claim });
variants!([] Fence { Token, Stamp, None });
fields!([] Grant { attempt: Attempt, token: Token, sent: Micros });
fields!([] Locks {
    mode: Mode, servers: u16, workers: u16, ttl: Micros, lock_delay: Micros, restart_delay: Micros, think: Micros,
    rest: Micros, timeout: Micros, fence: Fence, checks: bool, herd: bool, variants: Variants<Variant>,
    first_edition: bool,
});
members!([] Locks {
    const SERVICE: NodeId; fn renewal(&Locks) -> Micros; fn new(Mode, u16) -> Locks; fn server_ids(&Locks) -> _;
    fn storage(&Locks) -> NodeId; fn worker_ids(&Locks) -> _; fn majority(&Locks) -> usize;
});
variants!([] Message {
    Acquire(Attempt, Micros), Granted(Grant), Busy, KeepAlive(Token, Micros), Extended(Token, Micros), Lost(Token),
    Release(Token), Create(Attempt, Micros), Created(Grant), List(Token), Listed(Token, Vec<Token>),
    Exists(Token, Token), Gone(Token), Event(Token), Set(Attempt), Voted(Attempt, bool), Unset(Attempt), Read(Access),
    Look(Attempt), Value(Attempt, u64), Write(Access, u64), Written(Attempt), Refused(Attempt, bool),
    Children(Token, Vec<Entry>),
});
variants!([] Mode { Lease, Queue, Redlock });
variants!([] Node { Service(Watches), Server(Server), Storage, Worker(Worker) });
variants!([] Note {
    Issued(Token, NodeId), Released(Token, u16), Expired(Token, u16), Reopened, Watching(Token, Token), Holds(Token),
    Renewed, Lapsed, Lost, TooLate, Outvoted, Decided(bool), Read(Token), Wrote(Token, u64, u64), Refused(NodeId, bool),
    Ignored, Found(Token),
});
variants!([] Phase { Idle, Looking, Asking, BackingOff, Queued, Reading, Thinking, Decided, Writing });
variants!([] Reply { Added, Failed, Value(u64) });
variants!([] Request { Work, Long, Look });
fields!([] Server { key: Option<(Claim, i64)>, blocked: bool });
members!([] Server { fn live_key(&Server, i64) -> Option<(Claim, i64)>; });
fields!([] Store { value: u64, highest: Token, stamp: Option<Claim>, visitors: Vec<Visitor> });
variants!([] Timer { Lease(Claim), Delay, Key, Renew, Ends, Job, Next });
variants!([] Variant {
    None, NoToken, WritesOnly, LeaseFromReply, ReleaseUnchecked, NoRecheck, NoGuid, RefusesHigher, RefusesEqual,
    ReadRequired, WatchesFirst, SearchesList,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] Visitor { stamped: Attempt, written: Attempt });
fields!([] Worker {
    phase: Phase, op: u64, think: Micros, attempt: Attempt, token: Token, until: Micros, value: u64, retries: u8,
    votes: Vec<(NodeId, bool)>, searches: bool,
});
members!([] Worker { fn waits(&Worker) -> bool; fn holds(&Worker) -> bool; fn believes(&Worker, Micros) -> bool; });
