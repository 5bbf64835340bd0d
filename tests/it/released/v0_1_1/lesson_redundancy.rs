//! `lesson_redundancy`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Lie, Micros, NodeId, Random};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_redundancy::protocol;
use lesson_redundancy::protocol::{
    Ask, Cause, Disk, Drill, Front, Job, Message, Module, Node, Note, Redundancy, State, Timer, Variant, Wear,
};

const _: () = { use lesson_redundancy::RedundancyLesson; };
items!([] lesson_redundancy {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol {
    const DEADLINE: Micros; const HOLLOW: Lie; const MODULES_MAX: usize; const OFF: Lie; const STUCK: Lie;
    fn exponential(Micros, &mut Random) -> Micros; fn priority(NodeId) -> u8;
});
variants!([] Ask { Work, Poison(u16), Trip(u16), Restore(u16), Retire });
variants!([] Cause { Poison(u64), Room(u16), Broken, Worn });
fields!([] Disk { has_run: bool, is_broken: bool, last_job: u64 });
variants!([] Drill { Switch, Side, Off });
fields!([] Front {
    open: Vec<_>, active: Option<NodeId>, heard_at: Micros, proved: [Option<Micros>; 7], drill: Option<(NodeId, u64)>,
    served: u32, failed: u32,
});
fields!([] Job { id: u64, poison: Option<u16> });
variants!([] Message {
    Request(Option<u16>), Answer(bool), Work(Job), Result(u64), Busy(u64),
    Advertisement { priority: u8, is_starting: bool }, Drill(NodeId, u64), Alive(u64), Stop(Cause), Restore(Cause),
    Call,
});
fields!([] Module {
    state: State, has_worker: bool, queue: Vec<Job>, hides_from: Option<NodeId>, side_job: Option<u64>,
});
members!([] Module { fn is_halted(&Module) -> bool; });
variants!([] Node { Module(Module), Front(Box<Front>), Client(Option<bool>), Workshop(Vec<NodeId>) });
variants!([] Note {
    Served(u64), Failed, Starts, TookOver, Ignores, Yields, Halted(Cause), Back, Drills(NodeId), Passed(NodeId),
    FoundBroken(NodeId),
});
fields!([] Redundancy {
    modules: u16, needed: u16, is_standby: bool, versions: u16, rooms: u16, interval: Micros, preempts: bool,
    tests_itself: bool, start: Micros, start_ok_ppm: u32, drill: Drill, drill_every: Micros, resends: bool,
    restart: Option<Micros>, work: Micros, ask_every: Option<Micros>, wear: Option<Wear>, variants: Variants<Variant>,
});
members!([] Redundancy {
    fn is_ready(&Redundancy, &Front, NodeId, Micros) -> bool; fn round_of_drills(&Redundancy) -> Micros;
    fn next_spare(&Redundancy, &Front) -> Option<NodeId>; fn skew(&Redundancy, NodeId) -> Micros;
    fn master_down(&Redundancy, NodeId) -> Micros; fn takeover_max(&Redundancy) -> Micros;
    fn module_ids(&Redundancy) -> _; fn front(&Redundancy) -> NodeId; fn clients(&Redundancy) -> [NodeId; 2];
    fn workshop(&Redundancy) -> NodeId; fn version(&Redundancy, NodeId) -> u16; fn room(&Redundancy, NodeId) -> u16;
    fn is_spread(&Redundancy) -> bool;
});
variants!([] State { Backup, Starting, Active, Halted(Cause) });
variants!([] Timer {
    Next, Deadline(u64), Work, Advertise, MasterDown, Start, SideStart, Drill, DrillEnd, Restart, Wear, Call,
    Repair(NodeId),
});
variants!([] Variant {
    None, NeverPromotes, UntestedStandby, SameMistake, SameRoom, StandbyTooSmall, CountsCopies, FirstIsEnough,
    ChecksSender, NeverYields, LongSkew, IgnoresItself,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] Wear { mtbf: Micros, mttr: Micros, crews: u16, common_ppm: u32 });
