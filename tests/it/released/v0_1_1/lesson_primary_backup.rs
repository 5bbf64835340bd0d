//! `lesson_primary_backup`, as released.

use engine::i18n::Text;
use engine::protocols::register::Register;
use engine::protocols::served::Asked;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_primary_backup::protocol::{
    Book, Disk, Event, Happened, Index, Keeper, Message, Mode, Node, Note, PrimaryBackup, Record, Replica, Timer,
    Variant, View, ViewNumber, Wait,
};
use litemap::LiteMap;

const _: () = { use lesson_primary_backup::{PrimaryBackupLesson, protocol}; };
items!([] lesson_primary_backup {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
const _: () = { use lesson_primary_backup::protocol::Store; };
fields!([] Book { view: View, confirmed: bool, events: Vec<Event>, dropped: u32, disks: LiteMap<NodeId, u64> });
fields!([] Disk { seen: View, sync: ViewNumber, log: Vec<Record>, book: Book, identity: Option<u64>, is_new: bool });
members!([] Disk { fn last(&Disk) -> Index; fn after(&Disk, Index) -> &[Record]; });
fields!([] Event { at_us: i64, what: Happened });
variants!([] Happened { Decided(View), Silent(NodeId), Emptied(NodeId) });
fields!([] Keeper { heard: Vec<NodeId> });
variants!([] Message {
    Ping { seen: ViewNumber, sync: ViewNumber }, View(View), Install { view: View, log: Vec<Record> },
    Installed { view: ViewNumber, upto: Index },
    Forward { view: ViewNumber, after: Index, records: Vec<Record>, safe: Index },
    Ack { view: ViewNumber, upto: Index }, Refuse(View), Beat(ViewNumber), Renew(ViewNumber, ViewNumber, u64),
    Lease(ViewNumber, u64), Relay(Asked), Link(View), Have(ViewNumber, Index, Option<Record>),
    Fix(ViewNumber, Index, Vec<Record>), NewDisk(u64), Admit(u64, View),
});
variants!([] Mode { Pair, Chain });
variants!([] Node { Replica(Replica), Keeper(Keeper) });
members!([] Node { fn replica(&Node) -> Option<&Replica>; fn keeper(&Node) -> Option<&Keeper>; });
variants!([] Note {
    Decided(View), Confirmed(ViewNumber), Silent(NodeId), Emptied(NodeId), Copied(ViewNumber), Serves(ViewNumber),
    SteppedDown(ViewNumber), Fenced(ViewNumber), Appended(Index), Committed(Index),
    Answered { client: NodeId, sequence: u64, index: Index }, Degraded(Index),
    Duplicate { client: NodeId, sequence: u64 }, TookOver(ViewNumber), ReadLocally(Index),
});
fields!([] PrimaryBackup {
    mode: Mode, replicas: u16, members: u16, wait: Wait, ship_interval: Micros, ping_interval: Micros, dead_pings: u32,
    leases: bool, sends_suffix: bool, witness: bool, restores: bool, forgets_view: bool, variants: Variants<Variant>,
});
members!([] PrimaryBackup {
    fn reader(&PrimaryBackup, &View) -> Option<NodeId>; fn below(&PrimaryBackup, &View, NodeId) -> Vec<NodeId>;
    fn above(&PrimaryBackup, &View, NodeId) -> Option<NodeId>; fn new(Mode, u16) -> PrimaryBackup;
    fn keeper(&PrimaryBackup) -> NodeId; fn replica_ids(&PrimaryBackup) -> _; fn dead_time(&PrimaryBackup) -> Micros;
});
fields!([] Record { view: ViewNumber, asked: Asked });
fields!([] Replica {
    serves: Option<ViewNumber>, held: LiteMap<NodeId, Index>, told: Index, waived: Index, committed: Index,
    register: Register, lease_until_us: u64,
});
variants!([] Timer { Ping, Resend, Ship, WaitMax(Index), Dead(NodeId), Alone });
variants!([] Variant {
    None, AckEarly, NoFencing, Alone, VisibleEarly, ForgetsAndLeads, KeepsSuffix, ServesAtOnce, MajorityEnough,
    OwnDiskChecked, SenderChecked, FencesLate, SkipsMissing, NoDiskIdentity,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] View { number: ViewNumber, members: Vec<NodeId> });
members!([] View { fn first(&View) -> Option<NodeId>; fn place(&View, NodeId) -> Option<usize>; });
variants!([] Wait { All, AtMost(Micros), None });
