//! `lesson_voting`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Lie, Micros, NodeId, Protocol};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_voting::protocol::{Disk, Message, Node, Note, Reply, Request, Timer, Voting, byzantine, majority, quorum};
use lesson_voting::protocol::byzantine::{
    Battle, Byzantine, Command, Disk as ByzantineDisk, Heard, Message as ByzantineMessage, Node as ByzantineNode,
    Note as ByzantineNote, Order, Path, Timer as ByzantineTimer, Tree, Variant, lies,
};
use lesson_voting::protocol::byzantine::lies::Tell;
use lesson_voting::protocol::majority::{
    Client, Computed, Disk as MajorityDisk, Input, Majority, Message as MajorityMessage, Node as MajorityNode,
    Note as MajorityNote, Output, Timer as MajorityTimer, Variant as MajorityVariant, Voter, Waiting, figures,
    lies as majority_lies,
};
use lesson_voting::protocol::quorum::{
    Answer, Client as QuorumClient, Decision, Disk as QuorumDisk, Intention, Message as QuorumMessage,
    Node as QuorumNode, Note as QuorumNote, Phase, Quorum, Reply as QuorumReply, Request as QuorumRequest, Tally,
    Timer as QuorumTimer, Variant as QuorumVariant, Version, Waiting as QuorumWaiting,
};
use litemap::LiteMap;

const _: () = { use lesson_voting::{VotingLesson, protocol}; };
items!([] lesson_voting {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
fields!([] Disk { majority: MajorityDisk, quorum: QuorumDisk, byzantine: ByzantineDisk });
variants!([] Message {
    Majority(<Majority as Protocol>::Message), Quorum(<Quorum as Protocol>::Message),
    Byzantine(<Byzantine as Protocol>::Message),
});
variants!([] Node {
    Majority(<Majority as Protocol>::Node), Quorum(<Quorum as Protocol>::Node),
    Byzantine(<Byzantine as Protocol>::Node),
});
variants!([] Note {
    Majority(<Majority as Protocol>::Note), Quorum(<Quorum as Protocol>::Note),
    Byzantine(<Byzantine as Protocol>::Note),
});
variants!([] Reply {
    Majority(<Majority as Protocol>::Reply), Quorum(<Quorum as Protocol>::Reply),
    Byzantine(<Byzantine as Protocol>::Reply),
});
variants!([] Request {
    Majority(<Majority as Protocol>::Request), Quorum(<Quorum as Protocol>::Request),
    Byzantine(<Byzantine as Protocol>::Request),
});
variants!([] Timer {
    Majority(<Majority as Protocol>::Timer), Quorum(<Quorum as Protocol>::Timer),
    Byzantine(<Byzantine as Protocol>::Timer),
});
variants!([] Voting { Majority(Majority), Quorum(Quorum), Byzantine(Byzantine) });
items!([] byzantine { const GENERALS_MAX: u16; const PATH_MAX: usize; });
fields!([] Battle { number: u64, round: u16, heard: Tree, decided: Option<Order> });
fields!([] Byzantine { generals: u16, m: u16, delay_max: Micros, variants: Variants<Variant> });
members!([] Byzantine {
    fn new(u16, u16) -> Byzantine; fn rounds(&Byzantine) -> u16; fn messages(&Byzantine) -> u64;
    fn general_ids(&Byzantine) -> _; fn value(&Byzantine, &Tree, Path, NodeId) -> Order;
});
fields!([] Command { 0: Order });
fields!([] ByzantineDisk { commanded: u64 });
fields!([] Heard { order: Order, missing: bool });
fields!([] ByzantineMessage { battle: u64, path: Path, order: Order });
fields!([] ByzantineNode { battles: LiteMap<NodeId, Battle>, last: Option<NodeId>, commanded: Option<(u64, Order)> });
variants!([] ByzantineNote {
    Commanded { battle: u64, order: Order }, Lied { battle: u64 }, Missed { battle: (NodeId, u64), from: Vec<NodeId> },
    Ignored { battle: (NodeId, u64), from: NodeId }, Decided { battle: (NodeId, u64), order: Order },
});
variants!([] Order { Retreat, Attack });
members!([] Order { fn opposite(Order) -> Order; });
members!([] Path {
    fn of(NodeId) -> Path; fn then(Path, NodeId) -> Option<Path>; fn generals(&Path) -> &[NodeId]; fn len(&Path) -> u16;
    fn first(&Path) -> NodeId; fn last(&Path) -> NodeId; fn holds(&Path, NodeId) -> bool; fn is_simple(&Path) -> bool;
});
variants!([] ByzantineTimer { Round(NodeId) });
members!([] Tree {
    fn new() -> Tree; fn get(&Tree, Path) -> Option<Heard>; fn insert(&mut Tree, Path, Heard); fn iter(&Tree) -> _;
});
variants!([] Variant { None, OneRoundShort, TieKeepsOwn, ReportsIgnored, AttackNeedsAll, ReportsSorted });
items!([] lies {
    const OPPOSITE: Lie; const RANDOM: Lie; const SILENT: Lie; const SPLIT: Lie; fn lie_to(Lie, NodeId, Tell) -> Lie;
    fn tells(Lie, NodeId) -> Option<Tell>;
});
variants!([] Tell { Truth, Attack, Retreat, Nothing });
members!([] Tell { const ALL: [Tell]; });
items!([] majority { const QUEUE_MAX: usize; fn square(Input) -> u32; });
fields!([] Client { waiting: Option<Waiting>, queue: Vec<Input>, last: Option<(Output, bool)> });
fields!([] Computed { round: u64, input: Input, answer: Option<u32> });
fields!([] MajorityDisk { rounds: u64 });
fields!([] Input { 0: u16 });
fields!([] Majority {
    modules: u16, voters: u16, module_fault_ppm: u32, voter_fault_ppm: u32, deadline: Micros, period: Micros,
    variants: Variants<MajorityVariant>,
});
members!([] Majority {
    fn new(u16) -> Majority; fn threshold(&Majority) -> u16; fn module_ids(&Majority) -> _;
    fn voter_ids(&Majority) -> _; fn client_id(&Majority) -> NodeId; fn is_module(&Majority, NodeId) -> bool;
});
variants!([] MajorityMessage {
    Input { round: u64, input: Input }, Answer { round: u64, value: u32 }, Output { round: u64, output: Output },
});
variants!([] MajorityNode { Module { last: Option<Computed> }, Voter(Voter), Client(Client) });
variants!([] MajorityNote {
    WrongAnswer { round: u64 }, Voted { round: u64, value: u32, votes: u16 }, NoMajority { round: u64 },
    VoterFailed { round: u64 }, Used { round: u64, output: Output, right: bool }, QueueFull, NotTheClient,
});
variants!([] Output { Value(u32), NoMajority });
variants!([] MajorityTimer { Deadline, GiveUp, Next });
variants!([] MajorityVariant { None, FirstAnswer, HalfIsEnough, OfThoseThatCame, InputUnchecked });
fields!([] Voter { round: u64, answers: Vec<(NodeId, u32)>, output: Option<Output> });
fields!([] Waiting { round: u64, input: Input, outputs: Vec<(NodeId, Output)> });
items!([] figures {
    fn at_least(u32, u32, f64) -> f64; fn choose(u32, u32) -> f64; fn reliability(u32, f64, f64) -> f64;
});
items!([] majority_lies { const ALIKE: Lie; const SILENT: Lie; const SPLIT: Lie; const WRONG: Lie; });
items!([] quorum { const ATTEMPTS_MAX: u32; const QUEUE_MAX: usize; });
fields!([] Answer { from: NodeId, version: Version, value: u64 });
fields!([] QuorumClient { waiting: Option<QuorumWaiting>, queue: Vec<QuorumRequest>, learned: Tally, passed: Tally });
fields!([] Decision { op: u64, version: Version, value: u64 });
fields!([] QuorumDisk { version: Version, value: u64, intention: Option<Intention>, ops: u64, passed: Vec<Decision> });
fields!([] Intention { client: NodeId, op: u64, version: Version, value: u64 });
variants!([] QuorumMessage {
    Inquire { op: u64 }, Have { op: u64, version: Version, value: u64 }, Locked { op: u64 },
    Ask { op: u64, version: Version, value: u64 }, Agree { op: u64 }, Refuse { op: u64 },
    Execute { op: u64, version: Version, value: u64 }, Abandon { op: u64 }, Doubt { op: u64 },
});
variants!([] QuorumNode { Representative, Client(QuorumClient) });
variants!([] QuorumNote {
    Knows { version: Version, votes: u16 }, Agreed { client: NodeId, version: Version },
    Refused { client: NodeId, version: Version, have: Version },
    Passed { op: u64, version: Version, value: u64, votes: u16 }, Abandoned { op: u64 }, Executed { version: Version },
    Unlocked, InDoubt { client: NodeId }, QueueFull, NotAClient,
});
variants!([] Phase {
    Inquiring(Vec<Answer>), Asking { version: Version, value: u64, agreed: Vec<NodeId>, refused: Vec<NodeId> },
});
fields!([] Quorum {
    votes: Vec<u16>, clients: u16, r: u16, w: u16, retry: Micros, doubt: Micros, variants: Variants<QuorumVariant>,
});
members!([] Quorum {
    fn new(Vec<u16>, u16) -> Quorum; fn votes_all(&Quorum) -> u16; fn r(&Quorum) -> u16; fn w(&Quorum) -> u16;
    fn representatives(&Quorum) -> u16; fn is_representative(&Quorum, NodeId) -> bool;
    fn representative_ids(&Quorum) -> _; fn client_ids(&Quorum) -> _;
});
members!([A1: Iterator<Item = NodeId>] Quorum { fn votes_of(&Quorum, A1) -> u16; });
variants!([] QuorumReply { Passed(Version, u64), Value(Version, u64), Refused, TooFew });
variants!([] QuorumRequest { Add(u32), Read });
fields!([] Tally { version: Version, from: Vec<NodeId> });
variants!([] QuorumTimer { Retry, Doubt });
variants!([] QuorumVariant {
    None, HalfPasses, ReadsOne, VersionUnchecked, DoubtAbandons, AgreesAgain, SilenceAgrees, VotelessIgnored,
});
fields!([] QuorumWaiting { op: u64, request: QuorumRequest, attempts: u32, phase: Phase });
