//! `lesson_shared_memory`, as released.

use engine::i18n::Text;
use engine::protocols::backlog::Backlog;
use engine::protocols::register::{Command, Key, Value};
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_shared_memory::protocol::{
    Abd, Client, Disk, Message, Node, Note, Operation, Phase, Stamp, Timer, Variant, Version, Writers,
};
use litemap::LiteMap;

const _: () = { use lesson_shared_memory::{SharedMemoryLesson, protocol}; };
items!([] lesson_shared_memory {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
fields!([] Abd {
    writers: Writers, servers: u16, clients: u16, keys: u8, quorum: u16, fast: bool, asks_few: bool, resend: Micros,
    period: Micros, variants: Variants<Variant>,
});
members!([] Abd {
    fn fresh_value(&Abd, NodeId, &Disk) -> Value; fn new(Writers, u16) -> Abd; fn server_ids(&Abd) -> _;
    fn client_ids(&Abd) -> _; fn registers(&Abd) -> _; fn client(&Abd, u16) -> NodeId; fn number(&Abd, NodeId) -> u16;
    fn may_write(&Abd, NodeId) -> bool;
});
fields!([] Client {
    running: Option<Operation>, queue: Backlog<Command>, quorum: Vec<NodeId>, result: Option<(Key, Version)>,
});
fields!([] Disk { versions: LiteMap<Key, Version>, sequence: u64 });
members!([] Disk { fn version(&Disk, Key) -> Version; });
variants!([] Message {
    Query { op: u64, key: Key }, Have { op: u64, version: Version }, Store { op: u64, key: Key, version: Version },
    Stored { op: u64 },
});
variants!([] Node { Server(Stamp), Client(Client) });
variants!([] Note {
    Stamped(Key, Version), Found(Key, Version), Replaced(NodeId, Key, Version), Overtaken(Stamp),
    Returned(Command, Version), GaveUp(u64), QueueFull, Refused,
});
fields!([] Operation { command: Command, phase: Phase, heard: Vec<(NodeId, Version)>, attempts: u32 });
members!([] Operation { fn has_heard(&Operation, NodeId) -> bool; fn is_read(&Operation) -> bool; });
variants!([] Phase { Query, Store(Version) });
fields!([] Stamp { counter: u64, writer: u16 });
variants!([] Timer { Resend, Next });
variants!([] Variant {
    None, NoWriteBack, OwnClock, NoCompare, CountsAnswers, SameStamp, FirstAnswer, MostFrequent, ReturnsEarly,
    OwnCounterIgnored, FirstOfEqual, EqualStored,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] Version { stamp: Stamp, value: Option<Value> });
variants!([] Writers { One, Several });
