//! `lesson_monitoring`, as released.

use engine::checks::Watch;
use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Lie, LinkSettings, Micros, NodeId};
use kit::entry::{BeginHunt, Entry, Opening};
use kit::session::{About, Track};
use lesson_monitoring::{properties, protocol};
use lesson_monitoring::protocol::{
    Alert, Ask, Disk, Disks, Growth, Message, Monitor, Monitoring, Node, Note, Operator, Rule, Sample, Server, Target,
    Timer, Users, Variant,
};

const _: () = { use lesson_monitoring::MonitoringLesson; };
items!([] lesson_monitoring {
    const ABOUT: &About; const ENTRY: Entry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] properties { fn properties(&Monitoring, LinkSettings) -> Vec<Watch<Monitoring>>; });
const _: () = { use lesson_monitoring::protocol::Never; };
items!([] protocol {
    const AHEAD: Micros; const FRESH: Micros; const FULL_PPM: u32; const GUARD_PPM: u32; const HOUR: Micros;
    const MISSED: u8; const PATIENCE: Micros; const SCRAPE_EVERY: Micros; const SILENCE: Micros; const STUCK: Lie;
    const SWALLOWS: Lie; const TREND: Micros; const WINDOW: Micros; fn predicted(&[Sample], Micros) -> i128;
});
variants!([] Alert {
    Silent { node: NodeId }, Errors, FastBurn, SlowBurn, FullSoon { node: NodeId }, Unhealthy { node: NodeId },
});
variants!([] Ask { CleanUp, Dump(u8) });
fields!([] Disk { firing: Vec<Alert>, used_ppm: u32 });
fields!([] Disks {
    written_ppm: u32, by_trend: bool, ahead: Micros, is_guarded: bool, pending_for: Micros, jitter_ppm: u32,
    checks_writes: bool,
});
members!([] Disks { fn new(u32, bool) -> Disks; });
fields!([] Growth { over: Micros, requests: u64, failed: u64 });
variants!([] Message {
    Request { sent_at: Micros }, Answer { sent_at: Micros, ok: bool }, Scrape { asked_at: Micros },
    Sample { asked_at: Micros, sample: Sample }, Report { at: Micros, firing: Vec<Alert> }, CleanUp,
});
fields!([] Monitor { targets: Vec<Target>, pending: [Option<Micros>; 2] });
fields!([] Monitoring {
    servers: u16, ask_every: Micros, work: Micros, budget_ppm: Option<u32>, disks: Option<Disks>, at_servers: bool,
    pending_for: Micros, is_eager: bool, variants: Variants<Variant>,
});
members!([] Monitoring {
    fn increase(&Monitoring, &[Sample], Micros) -> Growth; fn fills(&Monitoring, &[Sample]) -> Option<bool>;
    fn rules(&Monitoring) -> Vec<Rule>; fn holds(&Monitoring, &Rule, &[Sample]) -> Option<bool>;
    fn new(u16) -> Monitoring; fn server_ids(&Monitoring) -> _; fn users(&Monitoring) -> NodeId;
    fn monitor(&Monitoring) -> NodeId; fn operator(&Monitoring) -> NodeId; fn target_ids(&Monitoring) -> _;
    fn is_urgent(&Monitoring, Alert) -> bool;
});
variants!([] Node { Server(Server), Users(Users), Monitor(Monitor), Operator(Operator) });
members!([] Node {
    fn server(&Node) -> Option<&Server>; fn users(&Node) -> Option<&Users>; fn monitor(&Node) -> Option<&Monitor>;
    fn operator(&Node) -> Option<&Operator>;
});
variants!([] Note { Fires { alert: Alert }, Resolved { alert: Alert }, Woken { alert: Alert }, MonitorMissing });
fields!([] Operator { newest: Option<Micros>, firing: Vec<Alert>, misses: bool });
fields!([] Rule { alert: Alert, limit_ppm: u64, long: Micros, short: Micros });
fields!([] Sample { at: Micros, born: Micros, requests: u64, failed: u64, used_ppm: u32, is_unhealthy: bool });
fields!([] Server {
    born: Micros, requests: u64, failed: u64, stuck: Option<Sample>, is_unhealthy: bool, queue: Vec<Micros>,
});
fields!([] Target { samples: Vec<Sample>, asked_at: Micros, missed: u8, filling_since: Option<Micros> });
members!([] Target { fn is_unhealthy(&Target) -> Option<bool>; fn is_silent(&Target) -> Option<bool>; });
variants!([] Timer { Ask, Scrape, Silence, Work });
fields!([] Users { born: Micros, asked: u64, failed: u64, waiting: Vec<(Micros, NodeId)>, log: Vec<(NodeId, bool)> });
variants!([] Variant {
    None, ServersOnly, NoDataIsFine, ResetIsNegative, OneWindow, FireAndForget, NeverResolves, FiresOnce, TwoSamples,
    WaitsOutWindow, NeedsOneFailure,
});
members!([] Variant { const ALL: [Variant]; });
