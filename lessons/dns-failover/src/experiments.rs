//! The experiments: the failover time, how the old address leaves the caches, the hit rate, and layers of caches. The
//! first runs the whole protocol, and the others only its cache.
//!
//! A failover has two waits. The checkers must detect that site A has crashed, which changes the record from A (`OLD`)
//! to B (`NEW`). Then the cached old answer must expire. A *load* is a mean number of queries per TTL.

use super::DnsLesson as This;
use super::parts::resolver;
use super::setup::{FAILS, PROBE};
use crate::protocol::{Answer, AppCache, Ask, DAY_S, Data, Dns, Entry, Job, Name, Site};
use engine::i18n::Text;
use engine::sim::{Input, Micros, NodeFault, Random, World};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Summary, Theory};
use kit::session::{Lesson, Param, Params};
use kit::sweep::{self, FINE, Formula, axis, lines, points, wrong};
use kit::{ask, param};

// The indexes of the series that have a formula, two for each experiment.
pub const ONE_CHECKER: usize = 0;
pub const THREE_CHECKERS: usize = 1;
pub const BUSY_CACHE: usize = 0;
pub const QUIET_CACHE: usize = 1;
pub const HITS: usize = 0;
pub const MISSES: usize = 1;
pub const RESTARTS_TTL: usize = 0;
pub const KEEPS_REMAINDER: usize = 1;

/// The last series of the failover time, which has no formula.
const THREE_NAME_SERVERS: usize = 2;

const TINTS: [Tint; 3] = [Tint(5), Tint(3), Tint(7)];
/// A random stream that no node or link uses.
const STREAM: u64 = 1 << 40;
/// The TTL in the experiments on caches.
const TTL_S: u32 = 60;
const TTL_US: f64 = TTL_S as f64 * 1e6;
const BUSY_LOAD: f64 = 60.0;
const QUIET_LOAD: f64 = 2.0;
const OLD: Answer = Answer::fresh(Data::One(Site::A), TTL_S);
const NEW: Answer = Answer::fresh(Data::One(Site::B), TTL_S);

#[rustfmt::skip]
static FAILOVER: [Param; 5] = [
    FINE, PROBE, FAILS,
    param!("gap_ms", 250..=5_000 "ms", default: 250,
        label: ("Time between queries", "查询间隔"),
        help: ("The resolver gets a query this often.", "解析器按此间隔收到查询。")),
    param!("long", flag, default: 0,
        label: ("TTLs up to an hour", "TTL 最长一小时"),
        help: ("Adds three long TTLs.", "增加三个较长的 TTL。")),
];

fn configured(params: &Params, series: usize, ttl_s: f64) -> Dns {
    let chosen = params.of(&FAILOVER);
    let checkers = if series == THREE_CHECKERS { 3 } else { 1 };
    let secondaries = if series == THREE_NAME_SERVERS { 2 } else { 0 };
    Dns {
        checkers,
        secondaries,
        resolvers: 1,
        users: 1,
        probe_every: Micros::from_s(chosen.number("probe_s")),
        fails: chosen.count("fails"),
        ttl_s: ttl_s as u32,
        refresh: Micros::from_s(DAY_S.into()),
        // The user asks only when the trial says so.
        ask_every: Micros::ZERO,
        ..This::protocol(&Params::defaults(This::PARAMS))
    }
}

fn seconds(span: Micros) -> f64 {
    span.0 as f64 / 1e6
}

fn run(world: &mut World<Dns>, until: Micros) {
    world.run_until(until, &mut ());
}

/// The inputs of a trial, sorted by time. Besides A, they crash each checker: at first, so that its restart gives its
/// probes a random phase, and again after the detection, to save steps.
fn faults(dns: &Dns, crash_at: Micros, random: &mut Random) -> Vec<(Micros, Input)> {
    let mut inputs = vec![(crash_at, Input::node(Site::A.id(), NodeFault::Crash))];
    let interval = dns.probe_every;
    for id in dns.ids(Job::Checker) {
        let start = crash_at - random.span(interval, interval + interval);
        let stop = crash_at + dns.detection() + interval;
        for (at, fault) in [(Micros::ZERO, NodeFault::Crash), (start, NodeFault::Restart), (stop, NodeFault::Crash)] {
            inputs.insert(inputs.partition_point(|(due, _)| *due <= at), (at, Input::node(id, fault)));
        }
    }
    inputs
}

/// The seconds from the crash of A until a busy resolver answers with B.
fn failover_time(params: &Params, series: usize, ttl_s: f64, seed: u64) -> Option<f64> {
    let dns = configured(params, series, ttl_s);
    let mut random = Random::stream(seed, STREAM);
    // A cache hit changes nothing, so the trial sends only the first query after each expiry.
    let query_gap_us = params.ms(&FAILOVER, "gap_ms").0;
    let lookup_time = Micros::from_ms(10);
    let miss_every = Micros((Micros::from_s(dns.ttl_s.into()) + lookup_time).0.next_multiple_of(query_gap_us));
    // Leaves time to fill the cache, and for the checkers, which start up to two probe intervals before the crash.
    let crash_at = miss_every + Micros(3 * dns.probe_every.0);
    let give_up = crash_at + dns.detection() + miss_every + miss_every;
    let mut inputs = faults(&dns, crash_at, &mut random).into_iter().peekable();
    let (user, cache) = (dns.id(Job::User, 0), dns.id(Job::Resolver, 0));
    let mut world = World::new(dns, kit::world(seed, Micros::from_ms(1)));
    // The first query fills the cache, so that the entry has a random age at the crash.
    let mut now = crash_at - random.span(Micros::ZERO, miss_every);
    while now < give_up {
        while let Some((at, input)) = inputs.next_if(|(due, _)| *due <= now) {
            run(&mut world, at);
            world.apply(&input, at.max(world.now()), &mut ());
        }
        run(&mut world, now);
        world.apply(&ask(user, &Ask::Get(Name::Www)), now, &mut ());
        run(&mut world, now + lookup_time);
        if resolver(&world, cache)?.entry?.answer.data == NEW.data {
            return Some(seconds(now - crash_at));
        }
        now += miss_every;
    }
    None
}

/// The expected failover time: the last checker's detection, plus half of the TTL and of the gap between queries.
fn mean_time(params: &Params, series: usize, ttl_s: f64) -> f64 {
    let dns = configured(params, series, ttl_s);
    // `detection()` is the worst case. On average, the last of n random phases is 1/(n + 1) of an interval earlier.
    let detection = seconds(dns.detection()) - seconds(dns.probe_every) / f64::from(dns.checkers + 1);
    detection + (ttl_s + seconds(params.ms(&FAILOVER, "gap_ms"))) / 2.0
}

/// A mistaken formula, which combines the detection time and the TTL as if they were parallel rates.
fn harmonic(params: &Params, ttl_s: f64) -> Option<f64> {
    let chosen = params.of(&FAILOVER);
    let probes_s = (chosen.number("probe_s") * chosen.number("fails")) as f64;
    (ttl_s > 0.0).then(|| 1.0 / (1.0 / probes_s + 1.0 / ttl_s))
}

/// The wait for the next query of a Poisson process with this many queries per TTL.
fn wait_us(random: &mut Random, load: f64) -> i64 {
    (-libm::log(1.0 - random.unit()) * TTL_US / load) as i64
}

/// The share of changes after which a cache still holds the old address at this fraction of the TTL.
fn holds_old(_: &Params, series: usize, fraction: f64, seed: u64) -> Option<f64> {
    // With one change per trial, a small share would need 100,000 trials to come within 2 %.
    const CHANGES: u32 = 1_000;
    const QUERIES_PER_TTL: [f64; 2] = [BUSY_LOAD, QUIET_LOAD];
    let mut random = Random::stream(seed, STREAM);
    let (mut entry, mut next_miss_us, mut change_us, mut held) = (Entry::new(OLD, 0), 0, 0, 0_u32);
    for _ in 0..CHANGES {
        // Changes are two to four TTLs apart, so each meets the cache at a random phase. Until then, every miss
        // refills the cache, and the next miss is the first query after that entry expires.
        change_us += (TTL_US * (2.0 + 2.0 * random.unit())) as i64;
        while next_miss_us < change_us {
            entry = Entry::new(OLD, next_miss_us);
            next_miss_us = entry.expires_us() + wait_us(&mut random, QUERIES_PER_TTL[series]);
        }
        let answer = entry.fresh(change_us + (fraction * TTL_US) as i64);
        held += u32::from(answer.is_some());
    }
    Some(f64::from(held) / f64::from(CHANGES))
}

/// The share of queries that a cache answers by itself.
fn hit_rate(load: f64, seed: u64) -> f64 {
    const QUERIES: u32 = 1_000;
    let mut random = Random::stream(seed, STREAM);
    let (mut entry, mut now_us, mut hits) = (Entry::new(OLD, 0), 0, 0_u32);
    for _ in 0..QUERIES {
        now_us += wait_us(&mut random, load);
        match entry.fresh(now_us) {
            Some(_) => hits += 1,
            None => entry = Entry::new(OLD, now_us),
        }
    }
    f64::from(hits) / f64::from(QUERIES)
}

/// The seconds until a change has passed through a chain of busy caches, each started at a random time.
fn through_layers(_: &Params, series: usize, layers: f64, seed: u64) -> Option<f64> {
    const TICK_US: usize = 250_000;
    let policy = if series == RESTARTS_TTL { AppCache::Anew } else { AppCache::Left };
    let mut random = Random::stream(seed, STREAM);
    // A layer is its start time and its entry. Layer n starts empty during the nth TTL, and asks the layer before it.
    let start = |layer| (((f64::from(layer) + random.unit()) * TTL_US) as i64, None);
    let mut chain: Vec<(i64, Option<Entry>)> = (0..layers as u32).map(start).collect();
    let change_us = (layers * TTL_US) as i64;
    let give_up_us = 3 * change_us;
    for now_us in (0..give_up_us).step_by(TICK_US) {
        let mut answer = if now_us <= change_us { OLD } else { NEW };
        for (_, entry) in chain.iter_mut().filter(|(start_us, _)| *start_us <= now_us) {
            match entry.and_then(|entry| entry.fresh(now_us)) {
                Some(cached) => answer = cached,
                None => *entry = policy.keep(answer, now_us, TTL_S),
            }
        }
        if answer.data == NEW.data {
            return Some((now_us - change_us) as f64 / 1e6);
        }
    }
    None
}

const fn formula(series: usize, label: Text, value: Formula) -> Theory {
    Theory { label, tint: TINTS[series], about: Some(series), value }
}

/// The experiments, in the order of the prose.
#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 4] = [
    Experiment {
        id: "dns-failover-time",
        title: Text::new("The failover time is a sum", "切换时间是各段之和"),
        x: axis(Text::new("TTL", "TTL"), "s"),
        y: axis(Text::new("time until the first new answer", "首次给出新地址的时间"), "s"),
        params: &FAILOVER,
        points: |params| {
            let mut all = points(params, &[0.0, 15.0, 30.0, 60.0, 120.0, 180.0, 300.0], &[5.0, 45.0, 90.0, 240.0]);
            all.extend([900.0, 1_800.0, 3_600.0].iter().filter(|_| params.is_on(&FAILOVER, "long")));
            all
        },
        series: |_| lines(&TINTS, [
            Text::new("one checker", "一个检查器"),
            Text::new("three checkers", "三个检查器"),
            Text::new("one checker, three name servers", "一个检查器，三台域名服务器"),
        ]),
        trial: failover_time,
        summary: Summary::Mean,
        theory: &[
            formula(ONE_CHECKER, Text::new("expected with one checker", "一个检查器的理论值"),
                |params, ttl_s| Some(mean_time(params, ONE_CHECKER, ttl_s))),
            formula(THREE_CHECKERS, Text::new("expected with three checkers", "三个检查器的理论值"),
                |params, ttl_s| Some(mean_time(params, THREE_CHECKERS, ttl_s))),
            wrong(Text::new("“Shorter than either wait”", "“比哪一段等待都短”"), harmonic),
        ],
        // The remaining TTL is uniform, so a mean needs this many trials to come within 2 %.
        trials: 4_000,
    },
    Experiment {
        id: "dns-drain",
        title: Text::new("The old address drains away", "旧地址逐渐消失"),
        x: axis(Text::new("time since the change, in TTLs", "变更后的时间（以 TTL 计）"), ""),
        y: axis(Text::new("share of caches with the old address", "持有旧地址的缓存比例"), ""),
        params: &sweep::PARAMS,
        points: |params| points(params, &[0.0, 0.25, 0.5, 0.75, 1.0, 1.25], &[0.125, 0.375, 0.625, 0.875]),
        series: |_| lines(&TINTS, [Text::new("60 queries per TTL", "每个 TTL 内 60 次查询"), Text::new("2 queries per TTL", "每个 TTL 内 2 次查询")]),
        trial: holds_old,
        summary: Summary::Mean,
        theory: &[
            // The chance that the cache is filled at the change, times the chance that its entry lasts x TTLs more.
            formula(BUSY_CACHE, Text::new("expected for a busy cache", "繁忙缓存的理论值"),
                |_, x| Some(BUSY_LOAD / (BUSY_LOAD + 1.0) * (1.0 - x).max(0.0))),
            formula(QUIET_CACHE, Text::new("expected for a quiet cache", "清闲缓存的理论值"),
                |_, x| Some(QUIET_LOAD / (QUIET_LOAD + 1.0) * (1.0 - x).max(0.0))),
            wrong(Text::new("“It takes 24 to 48 hours”", "“传播需要 24 到 48 小时”"), |_, _| Some(1.0)),
        ],
        trials: 200,
    },
    Experiment {
        id: "dns-hit-rate",
        title: Text::new("The price of a low TTL", "低 TTL 的代价"),
        x: Axis { label: Text::new("queries per TTL", "每个 TTL 内的查询数"), unit: "", log: true },
        y: axis(Text::new("share of queries", "查询比例"), ""),
        params: &sweep::PARAMS,
        points: |params| points(params, &[0.25, 0.5, 1.0, 2.0, 4.0, 8.0, 15.0], &[0.1, 0.75, 1.5, 3.0, 6.0, 30.0]),
        series: |_| lines(&TINTS, [Text::new("answered from the cache", "由缓存应答"), Text::new("sent to a name server", "发往域名服务器")]),
        trial: |_, series, load, seed| {
            let hits = hit_rate(load, seed);
            Some(if series == HITS { hits } else { 1.0 - hits })
        },
        summary: Summary::Mean,
        theory: &[
            formula(HITS, Text::new("expected hits", "命中的理论值"),
                |_, load| Some(load / (1.0 + load))),
            formula(MISSES, Text::new("expected misses", "未命中的理论值"),
                |_, load| Some(1.0 / (1.0 + load))),
            wrong(Text::new("“A low TTL is free”", "“低 TTL 没有代价”"), |_, _| Some(1.0)),
        ],
        trials: 100,
    },
    Experiment {
        id: "dns-layers",
        title: Text::new("Caches behind caches", "多层缓存"),
        x: axis(Text::new("layers of caches", "缓存层数"), ""),
        y: axis(Text::new("time until the last layer changes", "最后一层更新所需的时间"), "s"),
        params: &sweep::PARAMS,
        points: |params| points(params, &[1.0, 2.0, 3.0, 4.0], &[5.0, 6.0]),
        series: |_| lines(&TINTS, [Text::new("each layer restarts the TTL", "每层重新计时"), Text::new("each layer keeps the remainder", "每层沿用剩余时间")]),
        trial: through_layers,
        summary: Summary::Mean,
        theory: &[
            formula(RESTARTS_TTL, Text::new("half a TTL for each layer", "每层半个 TTL"),
                |_, layers| Some(layers * f64::from(TTL_S) / 2.0)),
            formula(KEEPS_REMAINDER, Text::new("half a TTL in all", "总共半个 TTL"),
                |_, _| Some(f64::from(TTL_S) / 2.0)),
            wrong(Text::new("“More layers are faster”", "“层数越多越快”"), |_, layers| Some(f64::from(TTL_S) / layers)),
        ],
        trials: 10_000,
    },
];
