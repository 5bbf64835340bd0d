//! `lesson_quorum_replication`, as released.

use engine::checks::Watch;
use engine::i18n::Text;
use engine::protocols::backlog::Backlog;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId, Record, World};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_quorum_replication::{properties, protocol};
use lesson_quorum_replication::protocol::{
    Actor, Asked, Client, Command, Disk, Dot, Epoch, Message, Node, Note, Op, Phase, Quorums, Register, Repair, Reply,
    Request, Running, Sibling, Timer, Value, Variant, VersionVector, Waiting,
};
use litemap::LiteMap;

const _: () = { use lesson_quorum_replication::QuorumReplicationLesson; };
items!([] lesson_quorum_replication {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] properties {
    fn are_equal(&World<Quorums>) -> bool; fn conflict(&World<Quorums>, &[Record<Quorums>]) -> Option<Text>;
    fn found(&[Record<Quorums>]) -> _; fn fresh_read(&mut _, &World<Quorums>, &[Record<Quorums>]) -> Option<Text>;
    fn new_then_old(&mut _, &World<Quorums>, &[Record<Quorums>]) -> Option<Text>;
    fn properties(&Quorums) -> Vec<Watch<Quorums>>;
});
items!([] protocol { const HANDOFF_EVERY: Micros; const KEYS_MAX: usize; });
fields!([] Actor { server: NodeId, life: u32 });
fields!([] Client { server: NodeId, seen: [Register; 3], waiting: Option<Waiting>, queue: Backlog<Asked, 8> });
variants!([] Command { Put(Value), Get, Delete });
fields!([] Disk {
    life: Option<u32>, register: Register, missing: Vec<NodeId>, fetched: u16, epoch: Epoch, kept_for: Vec<NodeId>,
    asked: LiteMap<NodeId, u64>, number: u64, key: u8, others: Vec<Disk>,
});
members!([] Disk { fn parts(&Disk) -> _; });
fields!([] Dot { actor: Actor, number: u32 });
variants!([] Message {
    Ask { number: u64, command: Command, context: VersionVector },
    Answer { number: u64, wrote: Option<Dot>, register: Register }, Unknown { number: u64 },
    Write { op: Op, register: Register }, Written { op: Op }, Read { op: Op }, Have { op: Op, register: Register },
    Hint { op: Op, home: NodeId, register: Register }, Handoff(Register), TakenOver(VersionVector),
    Compare(VersionVector), Sync { register: Register, is_first: bool }, Fetch { life: u32 },
    Copy { life: u32, register: Register }, WrittenIn(Op, Epoch), Rewrite(Op, Epoch, Register),
    CompleteCopy(u32, Register), Keyed(u8, Box<Message>),
});
members!([] Message { fn opened(&Message) -> (u8, &Message); });
variants!([] Node { Server { running: Vec<Running>, numbered: u32 }, Client(Client) });
members!([] Node { fn running(&Node) -> &[Running]; fn client(&Node) -> Option<&Client>; });
variants!([] Note {
    Took { dot: Dot, value: Option<Value>, context: VersionVector }, Merged, PutDone, GetDone, Repairs(NodeId),
    TimedOut, StandsIn { spare: NodeId, home: NodeId }, HandedOver(NodeId), Empty, Joined, GaveUp, Busy, Forgot,
});
fields!([] Op { client: NodeId, number: u64 });
variants!([] Phase { Reads, Writes });
fields!([] Quorums {
    homes: u16, spares: u16, clients: u16, keys: u8, r: u16, w: u16, sloppy: bool, epochs: bool, repair: Repair,
    compare_every: Micros, asks_few: [bool; 2], deadline: Micros, stand_ins_after: Micros, forget_after: Micros,
    period: Micros, variants: Variants<Variant>,
});
members!([] Quorums {
    fn written(&Quorums, &Register, Sibling, &VersionVector) -> Register;
    fn merged(&Quorums, &Register, &Register) -> Register; fn new(u16) -> Quorums; fn home_ids(&Quorums) -> _;
    fn spare_ids(&Quorums) -> _; fn client_ids(&Quorums) -> _; fn servers(&Quorums) -> u16;
    fn is_home(&Quorums, NodeId) -> bool; fn is_server(&Quorums, NodeId) -> bool; fn coordinators(&Quorums) -> u16;
});
fields!([] Register { vector: VersionVector, siblings: Vec<Sibling> });
members!([] Register { fn values(&Register) -> _; fn holds(&Register, Dot) -> bool; });
variants!([] Repair { Off, After, Before });
members!([] Repair { const ALL: [Repair]; });
variants!([] Reply { Written(Dot), Found(Register) });
variants!([] Request { Ask(Command, Option<NodeId>), Replace, Keyed(u8, Command, Option<NodeId>) });
members!([] Request { fn of(Asked) -> Request; fn asked(Request) -> Option<Asked>; });
fields!([] Running {
    op: Op, key: u8, wrote: Option<Dot>, phase: Phase, register: Register, heard: Vec<(NodeId, VersionVector)>,
    epoch: Epoch, is_answered: bool,
});
fields!([] Sibling { dot: Dot, value: Option<Value>, at_us: i64 });
variants!([] Timer { Deadline(Op), StandIns(Op), Client, Handoff, Compare, Fetch, Forget, Next });
variants!([] Variant {
    None, LatestWins, HintsCount, NoDots, TombstoneDropped, CountForgotten, JoinsEmpty, ReplacedKept, NewIgnored,
    VectorKept, EqualSkipped, OwnCopySkipped, AnswersAtOnce, ReplacesAll, ContextChecked,
});
members!([] Variant { const ALL: [Variant]; });
members!([] VersionVector {
    fn last_of(&VersionVector, Actor) -> u32; fn last_at(&VersionVector, NodeId) -> u32;
    fn covers(&VersionVector, Dot) -> bool; fn descends_from(&VersionVector, &VersionVector) -> bool;
    fn add(&mut VersionVector, Dot); fn join(&mut VersionVector, &VersionVector);
});
fields!([] Waiting { number: u64, key: u8, command: Command, server: NodeId });
