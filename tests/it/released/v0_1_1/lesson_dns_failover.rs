//! `lesson_dns_failover`, as released.

use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Micros, NodeId};
use kit::entry::{BeginHunt, Entry as EntryEntry, Opening};
use kit::session::{About, Track};
use lesson_dns_failover::protocol;
use lesson_dns_failover::protocol::{
    Agree, Answer, AppCache, Ask, Checker, Data, Disk, Dns, Entry, Job, Message, Name, Node, Note, Outcome, Resolver,
    Site, Timer, User, Variant, Verdict, Zone,
};

const _: () = { use lesson_dns_failover::DnsLesson; };
items!([] lesson_dns_failover {
    const ABOUT: &About; const ENTRY: EntryEntry; const HUNTER: BeginHunt; const OPENING: Opening; const SUMMARY: Text;
    const TRACKS: &[Track];
});
items!([] protocol {
    const CHECKERS_MAX: usize; const DAY_S: u32; const PRIMARY: NodeId; const STALE_TTL_S: u32;
    fn after(i64, u32) -> i64; fn serial_lt(u32, u32) -> bool;
});
variants!([] Agree { Few, Majority, All });
members!([] Agree { fn is_met(Agree, usize, usize) -> bool; });
fields!([] Answer { data: Data, ttl_s: u32, is_stale: bool });
members!([] Answer { const FAILURE: Answer; fn fresh(Data, u32) -> Answer; });
variants!([] AppCache { None, Left, Anew });
members!([] AppCache { fn keep(AppCache, Answer, i64, u32) -> Option<Entry>; });
variants!([] Ask { Get(Name), Ttl(u16), Point(Site), AddNew, Flush });
fields!([] Checker { streak: [u16; 2] });
variants!([] Data { One(Site), Both, Empty, NxDomain, ServFail });
members!([] Data { fn has_address(Data) -> bool; });
fields!([] Disk {
    zone: Option<Zone>, good_until_us: i64, preferred: Site, verdicts: [[Verdict; 5]; 2], is_unhealthy: [bool; 2],
    last_id: u64,
});
fields!([] Dns {
    secondaries: u16, checkers: u16, resolvers: u16, users: u16, probe_every: Micros, probe_timeout: Micros, fails: u16,
    rises: u16, agree: Agree, ttl_s: u32, minimum_s: u32, refresh: Micros, retry: Micros, expire_s: u32, min_ttl_s: u32,
    max_stale_s: u32, recheck_s: u32, ask_every: Micros, app_cache: AppCache, variants: Variants<Variant>,
});
members!([] Dns {
    fn cached(&Dns, &Resolver, i64) -> Option<Answer>; fn stale(&Dns, &Resolver, i64) -> Option<Answer>;
    fn id(&Dns, Job, u16) -> NodeId; fn ids(&Dns, Job) -> _; fn job(&Dns, NodeId) -> (Job, u16);
    fn resolver_of(&Dns, NodeId) -> NodeId; fn detection(&Dns) -> Micros;
});
fields!([] Entry { answer: Answer, since_us: i64 });
members!([] Entry {
    fn new(Answer, i64) -> Entry; fn limited(Entry, u32, u32) -> Entry; fn expires_us(&Entry) -> i64;
    fn fresh(&Entry, i64) -> Option<Answer>; fn stale(&Entry, i64, u32, u32) -> Option<Answer>;
});
variants!([] Job { Site, NameServer, Checker, Resolver, User });
variants!([] Message {
    Query { id: u64, name: Name }, Response { id: u64, name: Name, answer: Answer }, Probe { seq: u64 },
    ProbeOk { seq: u64 }, Verdict { site: Site, seq: u64, is_healthy: bool }, Notify { serial: u32 }, SoaQuery,
    Soa { serial: u32 }, TransferQuery, Transfer(Zone), Connect { id: u64 }, Page { id: u64 },
});
variants!([] Name { Www, New });
members!([] Name { const ALL: [Name]; });
variants!([] Node { Site, Primary, Secondary, Checker(Checker), Resolver([Resolver; 2]), User(User) });
variants!([] Note {
    ProbeFailed(Site), Changed(Zone), Transferred(u32), Refreshed, Expired, Fetched(Name, Answer), Hit, AllFailed(Name),
});
variants!([] Outcome { Served(Site), TimedOut(Site), NoSuchName, NoAddress });
fields!([] Resolver { entry: Option<Entry> });
variants!([] Site { A, B });
members!([] Site { const ALL: [Site]; fn of(NodeId) -> Site; fn id(Site) -> NodeId; fn other(Site) -> Site; });
variants!([] Timer { Probe, ProbeTimeout, Refresh, Retry, Expire, Try(Name), Client(Name), Next, GiveUp });
fields!([] User { entry: Option<Entry>, last: Option<Outcome>, served_at: Micros, visit: Option<(u64, Name)> });
variants!([] Variant {
    None, TtlFloor, CachedForEver, FailClosed, OldVerdictWins, SerialForgotten, NegativeTooLong, FullTtl, StaleFirst,
    CapsTwice, NeverTransfers, SerialsSwapped, SkipsEqual,
});
members!([] Variant { const ALL: [Variant]; });
fields!([] Verdict { seq: u64 });
fields!([] Zone { serial: u32, www: Data, ttl_s: u32, has_new: bool });
members!([] Zone { fn first(u32) -> Zone; fn look_up(&Zone, Name, u32) -> Answer; });
