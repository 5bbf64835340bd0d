//! `lesson_load_balancing`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Lie, Micros, NodeId, Random};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_load_balancing::protocol;
use lesson_load_balancing::protocol::{
    Ask, Backend, Balancer, Balancing, Call, Candidate, Check, Kind, Message, Node, Note, Outcome, Policy, Seat, Server,
    Settings, Timer, User, Variant,
};

const _: () = { use lesson_load_balancing::BalancingLesson; };
items!([] lesson_load_balancing {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol {
    const DEADLINE: Micros; const ERRORS_MAX: u32; const HANG: Lie; const QUICK_ERROR: Lie; const RECENT: usize;
    const WEIGHT_MAX: u32;
});
variants!([] Ask {
    Send(Kind), Drain(NodeId), Undrain(NodeId), Weight(NodeId, u8), Policy(Policy), Check(Check), Passive(bool),
});
fields!([] Backend {
    id: NodeId, weight: u32, ramp_pct: u32, open: u32, drained: bool, up: bool, contrary: u16, errors: u32,
    ejected: bool, failed: u32, picked: u32,
});
members!([] Backend { fn is_usable(&Backend) -> bool; });
fields!([] Balancer {
    settings: Settings, backends: Vec<Backend>, seats: Vec<Seat>, panics: bool, recent: Vec<NodeId>,
});
members!([] Balancer { fn count(&Balancer, fn(&Backend) -> bool) -> usize; });
fields!([] Balancing {
    servers: u16, balancers: u16, users: u16, settings: Settings, first_weight: u32, gap: Micros, orders_pct: u32,
    work: Micros, is_work_fixed: bool, queue: u16, cold: u64, timeout: Micros, inter: Micros, fall: u16, rise: u16,
    base: Micros, max_ejection_pct: u16, panic_pct: u16, slow_start_s: u16, aggression_pct: u16, report: Micros,
    variants: Variants<Variant>,
});
members!([] Balancing {
    fn too_few(&Balancing, &Balancer) -> bool; fn cap(&Balancing) -> usize; fn ramp_pct(&Balancing, u16) -> u32;
    fn balancer_of(&Balancing, NodeId) -> NodeId; fn server_ids(&Balancing) -> _; fn balancer_ids(&Balancing) -> _;
    fn database(&Balancing) -> NodeId;
});
variants!([] Call { Order(NodeId, u64), Probe(NodeId, u64) });
fields!([] Candidate { weight: u32, load: u32, credit: i64 });
variants!([] Check { Off, Shallow, Deep });
members!([] Check { const ALL: [Check]; });
variants!([] Kind { Page, Order });
variants!([] Message {
    Request(u64, Kind), Answer(u64, Outcome), Forward(u64, Kind), Result(u64, Outcome), Probe(u64, Check),
    Health(u64, bool), Load(u32), Query(Call), Rows(Call),
});
variants!([] Node { Server(Server), Balancer(Balancer), Database, User(User) });
variants!([] Note {
    Ended(u64, Outcome), Closed(NodeId, Outcome), Down(NodeId), Ejected(NodeId, Micros), Returned(NodeId),
    Ramped(NodeId), Panic(bool), NoServer,
});
variants!([] Outcome { Served, Error, Busy, NoDatabase, NoServer, Timeout });
variants!([] Policy { RoundRobin, Random, TwoChoices, Least });
members!([] Policy {
    const ALL: [Policy]; fn pick(Policy, &mut [Candidate], Variants<Variant>, &mut Random) -> Option<usize>;
});
fields!([] Seat { id: NodeId, weight: u32, ramping: bool });
fields!([] Server { queue: Vec<(NodeId, u64, Kind)> });
fields!([] Settings { policy: Policy, check: Check, passive: bool });
variants!([] Timer {
    Next, Probe(NodeId), ProbeTimeout(NodeId, u64), Ejection(NodeId), Tick, Work, Report, Query(Call), Request(u64),
});
fields!([] User { open: Vec<u64>, ended: u32, failed: u32 });
variants!([] Variant {
    None, BlackHole, EjectsEveryone, DeepCheck, NoSlowStart, StaleLoad, Pardons, NoFilter, NoPanic, Shortcut,
    EqualCredit, KeepsCredit, ZeroesCredit, Offset, StartsOver,
});
members!([] Variant { const ALL: [Variant]; });
