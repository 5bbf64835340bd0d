//! `lesson_heartbeat`, as released.

use engine::checks::Watch;
use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Cx, LinkSettings, Micros, NodeId, World};
use kit::entry::{BeginHunt, Entry as EntryEntry, Opening};
use kit::session::{About, Track};
use lesson_heartbeat::{properties, protocol};
use lesson_heartbeat::protocol::{
    Accrual, Distribution, Entry, Heartbeat, Kind, LocalUs, Looks, Member, Message, Monitor, Node, Note, Order, Packet,
    Probe, Server, Status, Swim, Timer, Update, Variant, Watched,
};

const _: () = { use lesson_heartbeat::HeartbeatLesson; };
items!([] lesson_heartbeat {
    const ABOUT: &About; const ENTRY: EntryEntry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] properties {
    fn properties(&Heartbeat, LinkSettings) -> Vec<Watch<Heartbeat>>;
    fn trusts(&World<Heartbeat>, NodeId, NodeId) -> Option<bool>;
});
const _: () = { use lesson_heartbeat::protocol::Never; };
items!([] protocol { const DELAYS_MAX: usize; const OUTAGE: u64; const QUANTILES: [(u16, i64, i64)]; });
fields!([] Accrual { threshold: u16, distribution: Distribution, window: u16, least_deviation: Micros });
members!([] Accrual {
    fn quantile(&Accrual) -> i64; fn usual(&Accrual, &[LocalUs]) -> (LocalUs, LocalUs);
    fn patience(&Accrual, &[LocalUs]) -> LocalUs; fn deadline(&Accrual, LocalUs, LocalUs) -> LocalUs;
});
variants!([] Distribution { Normal, Logistic, Exponential });
members!([] Distribution { fn later(Distribution, f64, f64, f64) -> f64; });
fields!([] Entry { incarnation: u32, status: Status });
fields!([] Heartbeat {
    servers: u16, monitors: u16, swim: Option<Swim>, interval: Micros, missed: u16, accrual: Option<Accrual>,
    acts: bool, variants: Variants<Variant>,
});
members!([] Heartbeat {
    fn new(u16) -> Heartbeat; fn timeout(&Heartbeat) -> Micros; fn look_every(&Heartbeat) -> Micros;
    fn monitor_ids(&Heartbeat) -> _; fn monitor(&Heartbeat) -> NodeId; fn server_ids(&Heartbeat) -> _;
});
variants!([] Kind { Ping, PingReq, Ack });
fields!([] Looks { last: LocalUs, quiet_until: LocalUs });
fields!([] Member { list: Vec<Entry>, sends_left: Vec<u32>, round: Vec<NodeId>, seq: u32, probe: Option<Probe> });
variants!([] Message {
    Heartbeat { sent_at: LocalUs }, Ack { sent_at: LocalUs }, Stop { heard: LocalUs }, Stopped, Swim(Packet),
});
fields!([] Monitor { servers: Vec<Watched>, orders: Vec<Order>, looks: Looks, doubts: bool, doubted_at: LocalUs });
members!([] Monitor { fn trusted(&Monitor) -> u16; });
variants!([] Node { Server(Server), Monitor(Monitor), Member(Member) });
members!([] Node { fn server(&Node) -> Option<&Server>; fn monitor(&Node) -> Option<&Monitor>; });
variants!([] Note {
    Suspected { node: NodeId }, Trusted { node: NodeId }, WasAway { gap_us: LocalUs }, Doubts { trusted: u16 },
    Ordered { node: NodeId }, StoppedAsTold, Unanswered { node: NodeId }, Listed(Update), Refuted { incarnation: u32 },
});
variants!([] Order { None, Standing { heard: LocalUs, again_at: LocalUs }, Confirmed });
fields!([] Packet { kind: Kind, probe: Probe, updates: Vec<Update> });
fields!([] Probe { origin: NodeId, target: NodeId, seq: u32 });
fields!([] Server { booted_at: LocalUs, monitors: Vec<Watched>, looks: Looks, stopped: bool });
variants!([] Status { Alive, Suspect, Faulty });
fields!([] Swim {
    members: u16, period: Micros, ack_timeout: Micros, helpers: u16, retransmit: u16, suspicion: u16, shuffles: bool,
    in_step: bool, variants: Variants<Variant>,
});
members!([] Swim {
    fn sends_max(&Swim) -> u32; fn suspicion_timeout(&Swim) -> Micros;
    fn accuse(&Swim, &mut Member, NodeId, Status, &mut Cx<'_, Heartbeat>); fn new(u16) -> Swim;
});
variants!([] Timer { Beat, Look, Period, Ack, Suspicion(NodeId) });
fields!([] Update { node: NodeId, entry: Entry });
variants!([] Variant {
    None, BlamesOwnPause, WallClock, LateCounts, ActsInDoubt, OutagesCount, OneIsEnough, NeverForgives, OnlyTrusted,
    StaleAliveDropped, EqualClears, NeverCleared, AccuserRaises, SkipsKnown, OnlyShorter, SkipsNegative, DoubtExpires,
    NeedsOneTrusted,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] Watched {
    trusted: bool, since: LocalUs, newest: Option<LocalUs>, heard_at: Option<LocalUs>, delays: Vec<LocalUs>,
    intervals: Vec<LocalUs>, fresh_until: LocalUs,
});
members!([] Watched { fn least_delay(&Watched) -> Option<LocalUs>; });
