//! The lesson's experiments on its own code: how much a fail-over loses without waiting for the backups, the cost of
//! waiting, and how long the service is unavailable.
//!
//! A primary that does not wait answers a write at once, and sends new records to its backup in periodic *shipments*.
//! A crash loses the writes since the last one. Each `Theory` is a formula to compare with; a `wrong` one is a common
//! mistake.

use super::store::{book, disk, find_server_note};
use crate::protocol::{Mode, Note, PrimaryBackup, Store, Timer, Wait};
use engine::i18n::Text;
use engine::protocols::served::{Served, Timer as AnyTimer};
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeFault, NodeId, Random, Record, World, WorldConfig};
use kit::register::FIRST_WRITE;
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::{axis, wrong};
use kit::{answers, ask};

/// The primary of every trial, and the server that follows it.
const PRIMARY: NodeId = NodeId(0);
const BACKUP: NodeId = NodeId(1);
/// The random stream for a trial's events; nodes and links use lower-numbered streams.
const STREAM: u64 = 1 << 33;
/// Nothing that a trial waits for takes longer.
const LIMIT: Micros = Micros::from_s(60);

// The series of the experiment on latency.
const WITH_BACKUPS: usize = 0;
const CHAIN: usize = 1;
const WITHOUT_WAITING: usize = 2;

// The only series of each other experiment.
const MEASURED: usize = 0;

/// A world with one client, which has run until all servers are members of a confirmed view.
struct Trial {
    world: World<Store>,
}

impl Trial {
    fn new(server: PrimaryBackup, latency: Latency, seed: u64) -> Self {
        let link = LinkSettings::with_latency(latency);
        let mut trial = Self { world: World::new(Served::new(server, 1), WorldConfig { seed, link }) };
        trial.until(|world, _| {
            let wanted = usize::from(world.protocol().server.members);
            book(world).is_some_and(|book| book.confirmed && book.view.members.len() == wanted)
        });
        trial
    }

    /// Runs until `is_done` holds for a step, and returns that time. `None` if it takes longer than `LIMIT`.
    fn until(&mut self, is_done: impl Fn(&World<Store>, &[Record<Store>]) -> bool) -> Option<Micros> {
        let until = self.world.now() + LIMIT;
        while self.world.next_at().is_some_and(|at| at <= until) {
            let mut records = Vec::new();
            self.world.step(&mut records);
            if is_done(&self.world, &records) {
                return Some(self.world.now());
            }
        }
        None
    }

    /// Runs until `at`, and applies the input. Returns how many replies clients got meanwhile.
    fn apply_at(&mut self, at: Micros, input: &Input) -> usize {
        let mut records = Vec::new();
        self.world.run_until(at, &mut records);
        self.world.apply(input, at, &mut records);
        answers(&records).count()
    }

    /// Runs until the backup serves in place of the primary, and returns that time.
    fn taken_over(&mut self) -> Option<Micros> {
        self.until(|_, records| {
            let serves = |id, note: &Note| (matches!(note, Note::Serves(_)) && id == BACKUP).then_some(());
            find_server_note(records, serves).is_some()
        })
    }
}

fn crash() -> Input {
    Input::node(PRIMARY, NodeFault::Crash)
}

fn ms(span: Micros) -> f64 {
    span.0 as f64 / 1_000.0
}

fn from_ms(ms: f64) -> Micros {
    Micros((ms * 1_000.0) as u64)
}

static RATE: [Param; 1] = [kit::param!("writes_per_s", 1..=200, default: 20,
    label: ("Writes per second", "每秒写入次数"),
    help: ("On average. They come independently of each other.", "平均值。各次写入彼此独立。"))];

/// The mean number of writes between two shipments of records to the backup.
fn writes_per_shipment(params: &Params, ship_ms: f64) -> f64 {
    params.get(&RATE, "writes_per_s") as f64 * ship_ms / 1_000.0
}

/// How many answered writes a fail-over loses, when the primary crashes at a random moment between two shipments.
fn lost(params: &Params, ship_ms: f64, seed: u64) -> Option<f64> {
    let server =
        PrimaryBackup { wait: Wait::None, ship_interval: from_ms(ship_ms), ..PrimaryBackup::new(Mode::Pair, 2) };
    let mut trial = Trial::new(server, Latency::Fixed(Micros(1)), seed);
    let client = trial.world.protocol().client_ids().next()?;
    let timers = &trial.world.slot(PRIMARY)?.timers;
    let shipment = timers.get(&AnyTimer::Server(Timer::Ship))?.fire_at;
    let mut random = Random::stream(seed, STREAM);
    let crash_at = shipment + random.span(Micros::ZERO, from_ms(ship_ms));
    let rate_per_us = params.get(&RATE, "writes_per_s") as f64 / 1_000_000.0;
    let (mut at, mut answered) = (shipment, 0);
    loop {
        // Writes arrive as a Poisson process, so the gaps between them are exponentially distributed.
        let uniform = (random.below(1 << 32) as f64 + 0.5) / (1_u64 << 32) as f64;
        at += Micros((-libm::log(uniform) / rate_per_us) as u64);
        if at >= crash_at {
            break;
        }
        answered += trial.apply_at(at, &ask(client, &FIRST_WRITE));
    }
    answered += trial.apply_at(crash_at, &crash());
    trial.taken_over()?;
    let records_at_backup = disk(&trial.world, BACKUP)?.last();
    Some(answered as f64 - records_at_backup as f64)
}

static LOST_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, ship_ms| Some(writes_per_shipment(params, ship_ms) / 2.0),
    },
    wrong(Text::new("“All writes of an interval”", "“整个间隔内的写入”"), |params, ship_ms| {
        Some(writes_per_shipment(params, ship_ms))
    }),
];

static NONE_LOST_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, ship_ms| {
            let writes = writes_per_shipment(params, ship_ms);
            // No write comes in a fraction u of the interval with chance exp(−writes × u). This is the mean over u.
            (writes > 0.0).then(|| (1.0 - libm::exp(-writes)) / writes)
        },
    },
    wrong(Text::new("“Always mid-interval”", "“总在间隔正中崩溃”"), |params, ship_ms| {
        Some(libm::exp(-writes_per_shipment(params, ship_ms) / 2.0))
    }),
];

/// The mean delay of a message, and how far it may be off, in milliseconds.
const MEAN_MS: f64 = 10.0;
const SPREAD_MS: f64 = 5.0;

/// How long a client waits for the answer to a write.
fn latency(series: usize, backups: f64, seed: u64) -> Option<f64> {
    let (mode, wait) = match series {
        WITH_BACKUPS => (Mode::Pair, Wait::All),
        CHAIN => (Mode::Chain, Wait::All),
        _ => (Mode::Pair, Wait::None),
    };
    let server = PrimaryBackup { wait, ..PrimaryBackup::new(mode, backups as u16 + 1) };
    let delays = Latency::Uniform(from_ms(MEAN_MS - SPREAD_MS), from_ms(MEAN_MS + SPREAD_MS));
    let mut trial = Trial::new(server, delays, seed);
    let client = trial.world.protocol().client_ids().next()?;
    let asked_at = trial.world.now() + Micros::from_ms(100);
    trial.apply_at(asked_at, &ask(client, &FIRST_WRITE));
    let answered_at = trial.until(|_, records| answers(records).next().is_some())?;
    Some(ms(answered_at - asked_at))
}

/// The expected maximum of `backups` round trips, in milliseconds. A round trip is the sum of two uniform delays.
fn longest_round_trip(backups: f64) -> f64 {
    // With each delay scaled to 0..1, a round trip has a triangular distribution on 0..2. The mean of the
    // maximum is the integral of 1 − cdf(x)^backups, computed by the midpoint rule.
    const STEPS: u32 = 2_000;
    let step = 2.0 / f64::from(STEPS);
    let cdf = |x: f64| match x < 1.0 {
        true => x * x / 2.0,
        false => 1.0 - (2.0 - x) * (2.0 - x) / 2.0,
    };
    let chance_longer = |at: u32| 1.0 - libm::pow(cdf((f64::from(at) + 0.5) * step), backups);
    let mean: f64 = (0..STEPS).map(|at| chance_longer(at) * step).sum();
    2.0 * (MEAN_MS - SPREAD_MS) + 2.0 * SPREAD_MS * mean
}

static LATENCY_THEORY: [Theory; 4] = [
    Theory {
        label: Text::new("theory: primary and backups", "理论值：一主多备"),
        tint: Tint(5),
        about: Some(WITH_BACKUPS),
        value: |_, backups| (backups >= 1.0).then(|| 2.0 * MEAN_MS + longest_round_trip(backups)),
    },
    Theory {
        label: Text::new("theory: chain", "理论值：链式"),
        tint: Tint(3),
        about: Some(CHAIN),
        // One hop for each backup, plus the request and the reply.
        value: |_, backups| Some((backups + 2.0) * MEAN_MS),
    },
    Theory {
        label: Text::new("theory: without waiting", "理论值：不等待"),
        tint: Tint(2),
        about: Some(WITHOUT_WAITING),
        value: |_, _| Some(2.0 * MEAN_MS),
    },
    wrong(Text::new("“A round trip for each backup”", "“每个备份多一次往返”"), |_, backups| {
        Some(2.0 * MEAN_MS * (backups + 1.0))
    }),
];

/// The message latency used when measuring fail-over time.
const DELAY: Micros = Micros::from_ms(10);

static PING: [Param; 1] = [kit::param!("ping_ms", 50..=1_000 "ms", default: 100,
    label: ("A heartbeat every", "心跳间隔"),
    help: ("The time between two heartbeats to the view service.", "发给视图服务的两次心跳之间的时间。"))];

fn ping(params: &Params) -> Micros {
    Micros::from_ms(params.get(&PING, "ping_ms").unsigned_abs())
}

/// How long it takes from the crash of the primary until the backup serves.
fn failover(params: &Params, missed_pings: f64, seed: u64) -> Option<f64> {
    let server = PrimaryBackup {
        ping_interval: ping(params),
        dead_pings: missed_pings as u32,
        ..PrimaryBackup::new(Mode::Pair, 2)
    };
    let mut trial = Trial::new(server, Latency::Fixed(DELAY), seed);
    let after = Random::stream(seed, STREAM).span(Micros::ZERO, ping(params));
    // After two undisturbed heartbeats, the crash falls at a random point between two more.
    let crash_at = trial.world.now() + ping(params) + ping(params) + after;
    trial.apply_at(crash_at, &crash());
    Some(ms(trial.taken_over()? - crash_at))
}

static FAILOVER_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        // The timeout runs from the last heartbeat, on average half an interval before the crash. That heartbeat and
        // the new view each take one delay.
        value: |params, missed_pings| Some((missed_pings - 0.5) * ms(ping(params)) + 2.0 * ms(DELAY)),
    },
    wrong(Text::new("“Count from the crash”", "“从崩溃时算起”"), |params, missed_pings| {
        Some(missed_pings * ms(ping(params)))
    }),
];

const SHIP: Axis = axis(Text::new("Time between two shipments", "两次发送之间的时间"), "ms");

fn measured() -> Vec<Series> {
    vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }]
}

fn shipment_intervals(_: &Params) -> Vec<f64> {
    vec![25.0, 50.0, 75.0, 100.0, 150.0, 200.0, 300.0, 400.0]
}

const LOST: Experiment = Experiment {
    id: "pb-lost",
    title: Text::new("Answered writes that a fail-over loses", "故障切换丢失的已答复写入"),
    x: SHIP,
    y: axis(Text::new("Lost writes", "丢失的写入数"), ""),
    params: &RATE,
    points: shipment_intervals,
    series: |_| measured(),
    trial: |params, _, ship_ms, seed| lost(params, ship_ms, seed),
    summary: Summary::Mean,
    theory: &LOST_THEORY,
    trials: 400,
};

const SPARED: Experiment = Experiment {
    id: "pb-none-lost",
    title: Text::new("How often nothing is lost", "一次也没有丢失的概率"),
    x: SHIP,
    y: axis(Text::new("Share of crashes", "占全部崩溃的比例"), ""),
    params: &RATE,
    points: shipment_intervals,
    series: |_| measured(),
    trial: |params, _, ship_ms, seed| {
        let lost = lost(params, ship_ms, seed)?;
        Some(if lost > 0.0 { 0.0 } else { 1.0 })
    },
    summary: Summary::Share,
    theory: &NONE_LOST_THEORY,
    trials: 400,
};

const LATENCY: Experiment = Experiment {
    id: "pb-latency",
    title: Text::new("What a safe write costs", "安全写入的代价"),
    x: axis(Text::new("Backups", "备份数"), ""),
    y: axis(Text::new("Until the client has its answer", "客户端等到答复的时间"), "ms"),
    params: &[],
    points: |_| (1..=6).map(f64::from).collect(),
    series: |_| {
        vec![
            Series { label: Text::new("primary and backups", "一主多备"), tint: Tint(5) },
            Series { label: Text::new("chain", "链式"), tint: Tint(3) },
            Series { label: Text::new("without waiting", "不等待"), tint: Tint(2) },
        ]
    },
    trial: |_, series, backups, seed| latency(series, backups, seed),
    summary: Summary::Mean,
    theory: &LATENCY_THEORY,
    trials: 400,
};

const FAILOVER: Experiment = Experiment {
    id: "pb-failover",
    title: Text::new("How long nobody serves", "无人服务的时间"),
    x: axis(Text::new("Missing heartbeats until replaced", "缺几次心跳就替换"), ""),
    y: axis(Text::new("From the crash until the backup serves", "从崩溃到备份开始服务"), "ms"),
    params: &PING,
    points: |_| (2..=8).map(f64::from).collect(),
    series: |_| measured(),
    trial: |params, _, missed_pings, seed| failover(params, missed_pings, seed),
    summary: Summary::Mean,
    theory: &FAILOVER_THEORY,
    trials: 400,
};

pub static EXPERIMENTS: [Experiment; 4] = [LOST, SPARED, LATENCY, FAILOVER];

#[cfg(test)]
mod tests;
