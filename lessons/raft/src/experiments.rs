//! The lesson's experiments, which measure Raft's elections by running them.
//!
//! A trial prepares a cluster with ordinary requests and faults on links that take next to no
//! time, lets the leader send one heartbeat to all at once, gives the links their delay, and
//! crashes the leader (section 9.3 of the Raft paper).
//!
//! Both experiments vary the *width* of the range from which election timeouts are drawn. One counts split votes, and
//! the other measures the time until there is a new leader.

use crate::protocol::{Command, Key, Message, Note, Raft, Role, Term, Timer};
use engine::i18n::Text;
use engine::sim::{
    Input, Latency, LinkChange, LinkSettings, LinkTo, MessageFault, MessageId, Micros, NodeFault, NodeId, Payload,
    Random, Record, Sink, What, World, WorldConfig,
};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, ParamKind, Params, span, span_ends};

/// The message latency while a trial is being prepared.
const SETUP_LATENCY: Latency = Latency::Fixed(Micros(1));
/// The latency of the last heartbeat before the time without a leader is measured: the timers start almost together.
const LAST_HEARTBEAT_LATENCY: Latency = Latency::Uniform(Micros::ZERO, Micros(600));
const NO_TIME: Latency = Latency::Fixed(Micros::ZERO);
/// The random streams of the moment of the crash and of the disks; nodes and links have the streams below them.
const CRASH_STREAM: u64 = 1 << 33;
const DISK_STREAM: u64 = CRASH_STREAM + 1;
/// The server that leads, and crashes.
const LEADER: NodeId = NodeId(0);

/// The events that a trial watches for.
#[derive(Default)]
struct Observations {
    /// The first election after the crash.
    first: Option<Term>,
    /// The latest election.
    latest: Option<Term>,
    /// The first election that was won after the crash, and when.
    won: Option<(Term, Micros)>,
    /// Answers to candidates that have just been sent.
    votes: Vec<MessageId>,
}

impl Sink<Raft> for Observations {
    fn record(&mut self, record: Record<Raft>) {
        let note = match record.what {
            What::Noted { note, .. } => note,
            What::Sent { message, payload, .. } => {
                let is_vote = matches!(*payload, Message::RequestVoteReply(..));
                self.votes.extend(is_vote.then_some(message));
                return;
            }
            _ => return,
        };
        match note {
            Note::BecameCandidate { term } => {
                self.first = self.first.or(Some(term));
                self.latest = self.latest.max(Some(term));
            }
            Note::BecameLeader { term } => self.won = self.won.or(Some((term, record.at))),
            _ => {}
        }
    }
}

/// How long things take in a trial.
struct Delays {
    /// The last heartbeat.
    heartbeat: Latency,
    /// Any other message.
    message: Latency,
    /// Writing to disk, which a server does twice before it answers a candidate: its term, and its vote.
    write: Latency,
    /// Where the times of writing are drawn from.
    disk: Random,
}

impl Delays {
    /// Every message has this latency, and writes take no time.
    fn of_messages(latency: Latency) -> Self {
        Self { heartbeat: latency, message: latency, write: NO_TIME, disk: Random::stream(0, DISK_STREAM) }
    }

    /// How long a server writes before it answers.
    fn writing(&mut self) -> Micros {
        self.write.draw(&mut self.disk) + self.write.draw(&mut self.disk)
    }
}

/// A cluster with a leader, on links that take next to no time.
struct Cluster(World<Raft>);

impl Cluster {
    fn new(raft: Raft, seed: u64) -> Self {
        let link = LinkSettings::with_latency(SETUP_LATENCY);
        let mut cluster = Self(World::new(raft, WorldConfig { seed, link }));
        cluster.settle();
        cluster.elect();
        cluster
    }

    fn act(&mut self, input: &Input) {
        debug_assert_eq!(self.0.check(input).err(), None, "{input:?}");
        self.0.apply(input, self.0.now(), &mut ());
    }

    /// Delivers all messages in flight and their replies, in too short a time for any timer to fire.
    fn settle(&mut self) {
        let until = self.0.now() + Micros(20);
        self.0.run_until(until, &mut ());
    }

    fn fire(&mut self, timer: &Timer) {
        self.act(&Input::FireTimer(LEADER, Payload::of(timer)));
    }

    fn elect(&mut self) {
        self.fire(&Timer::Election);
        self.settle();
        let server = self.0.node(LEADER).and_then(|node| node.server());
        assert!(
            server.is_some_and(|server| server.role == Role::Leader),
            "a server whose log is the longest wins when nobody else stands"
        );
    }

    /// Leaves the last `count` servers with logs of different lengths, all too short to win.
    fn shorten_logs(&mut self, count: u16) {
        let servers = self.0.protocol().servers;
        let short: Vec<NodeId> = (servers - count..servers).map(NodeId).collect();
        let client = NodeId(servers); // Its id follows those of the servers.

        // Each write reaches one server fewer than the write before it.
        for &server in &short {
            self.act(&Input::Cut(LEADER, server));
            let (key, value) = (Key(0), 1);
            let put = Payload::of(&Command::Put { key, value });
            self.act(&Input::Request(client, put));
            self.settle();
        }
        // The leader restarts, so it assumes that all logs are as long as its own and sends heartbeats without
        // entries; it never learns that some are shorter.
        self.act(&Input::node(LEADER, NodeFault::Crash));
        self.act(&Input::node(LEADER, NodeFault::Restart));
        for &server in &short {
            self.act(&Input::Heal(LEADER, server));
            self.act(&Input::Cut(server, LEADER));
        }
        self.elect();
    }

    /// Sets the latency of all future messages.
    fn set_latency(&mut self, latency: Latency) {
        self.act(&Input::Link(LinkTo::All, LinkChange::Latency(latency)));
    }

    /// Broadcasts a heartbeat, crashes the leader after the given delay, and runs until `done` or the limit. Returns
    /// the time of the crash and the observations.
    fn crash(
        &mut self,
        mut delays: Delays,
        after: Micros,
        limit: Micros,
        done: fn(&Observations) -> bool,
    ) -> (Micros, Observations) {
        self.set_latency(delays.heartbeat);
        self.fire(&Timer::Heartbeat);
        self.set_latency(delays.message);
        let crash_at = self.0.now() + after;
        let mut observed = Observations::default();
        self.0.run_until(crash_at, &mut observed);
        self.0.apply(&Input::node(LEADER, NodeFault::Crash), crash_at, &mut observed);
        while !done(&observed) && self.0.next_at().is_some_and(|at| at <= crash_at + limit) {
            self.0.step(&mut observed);
            // A slow disk is modelled by delaying each vote that has just been sent.
            for vote in core::mem::take(&mut observed.votes) {
                if delays.write != NO_TIME {
                    let writing = MessageFault::Delay(delays.writing());
                    self.act(&Input::Message(vote, writing));
                }
            }
        }
        (crash_at, observed)
    }
}

/// A trial waits for a leader for this long or for `LIMIT_TIMEOUTS` of the longest timeouts, whichever is shorter. A
/// trial without a leader by then reports that time.
const LIMIT: Micros = Micros::from_s(60);
const LIMIT_TIMEOUTS: u64 = 400;
/// The shortest timeout of the sweep over widths.
const SWEPT_MIN_MS: i64 = 150;
/// The widths of the sweep (the first chart of figure 16, and some between).
const SWEPT_WIDTHS_MS: [f64; 8] = [0.0, 1.0, 5.0, 10.0, 25.0, 50.0, 100.0, 150.0];
/// The servers of section 9.3.
const SERVERS: u16 = 5;

static ELECTION_TIME_PARAMS: [Param; 5] = [
    Param {
        key: "timeout_ms",
        label: Text::new("Election timeout, shortest to longest", "选举超时范围"),
        help: Text::new(
            "One range, such as 150-155. With 0-0, ranges of growing width from 150 ms on.",
            "指定一个范围，例如 150-155。取 0-0 时，从 150 ms 起依次测量逐渐变宽的范围。",
        ),
        kind: ParamKind::Span(0, 5_000, "ms"),
        default: span(0, 0),
        when: None,
    },
    kit::param!("broadcast_ms", 1..=500 "ms", default: 5,
    label: ("Broadcast time of the network", "网络的广播时间"),
    help: (
        "The average time from asking all other servers until the last answer has arrived, if nobody writes to disk.",
        "不写磁盘时，从同时询问其余所有服务器到收齐答复的平均时间。",
    )),
    kit::param!("ineligible", 0..=2, default: 2,
    label: ("Servers that cannot win", "日志过旧、无法当选的服务器数"),
    help: (
        "Their logs are too short. The logs of the other servers are equally long.",
        "它们的日志过短；其余服务器的日志一样长。",
    )),
    kit::param!("spread_percent", 0..=100 "%", default: 50,
    label: ("Spread of message delays", "消息延迟的离散程度"),
    help: (
        "0: every message takes equally long. 100: anything from zero to twice the mean.",
        "0 表示每条消息延迟相同；100 表示从零到均值的两倍不等。",
    )),
    kit::param!("disk_ms", 0..=500 "ms", default: 7,
    label: ("Writing a vote to disk", "选票写入磁盘的时间"),
    help: (
        "How long a server writes before it answers a candidate, on average.",
        "服务器答复候选人之前，写磁盘所需的平均时间。",
    )),
];

/// The mean message latency in microseconds, given that it takes `broadcast_ms` to ask the four other servers and
/// receive the last reply (the paper's broadcastTime, section 5.6).
///
/// Each delay is uniform within `mean * (1 ± spread)`. The slowest of four round trips then takes
/// `mean * (2 + 0.8484 * spread)` on average, which this function solves for `mean`. The constant is the expected
/// maximum of four sums, each of two numbers that are uniform from -1 to 1.
fn mean_delay_us(broadcast_ms: u64, spread_percent: u64) -> u64 {
    const MILLION: u64 = 1_000_000;
    let broadcast_us = broadcast_ms * 1_000;
    let factor_in_millionths = 2 * MILLION + 8_484 * spread_percent;
    broadcast_us * MILLION / factor_in_millionths
}

fn delays(broadcast_ms: u64, spread_percent: u64) -> Latency {
    let mean_us = mean_delay_us(broadcast_ms, spread_percent);
    let spread_us = mean_us * spread_percent / 100;
    Latency::Uniform(Micros(mean_us - spread_us), Micros(mean_us + spread_us))
}

/// The shortest and longest timeout that the user chose. The choice 0-0 asks for the sweep, here at `width_ms`.
fn timeouts(params: &Params, width_ms: f64) -> (Micros, Micros) {
    let (low_ms, high_ms) = span_ends(params.get(&ELECTION_TIME_PARAMS, "timeout_ms"));
    let us = |ms: f64| Micros(libm::round(ms * 1_000.0) as u64);
    if low_ms > 0 {
        return (us(low_ms as f64), us(high_ms as f64));
    }
    let min = us(SWEPT_MIN_MS as f64);
    (min, min + us(width_ms))
}

fn chosen(params: &Params, key: &str) -> u64 {
    // Every range of these parameters starts at zero or more.
    params.get(&ELECTION_TIME_PARAMS, key).unsigned_abs()
}

/// The milliseconds from a crash, at a random time between two heartbeats, until a new leader is elected.
fn election_time(params: &Params, width_ms: f64, seed: u64) -> Option<f64> {
    let (election_timeout_min, election_timeout_max) = timeouts(params, width_ms);
    let raft = Raft { election_timeout_min, election_timeout_max, ..Raft::new(SERVERS, 1) };
    let heartbeat_interval = raft.heartbeat_interval();
    let mut cluster = Cluster::new(raft, seed);
    if let Ok(count @ 1..) = u16::try_from(chosen(params, "ineligible")) {
        cluster.shorten_logs(count);
    }
    let writes_per_vote = 2;
    let mean_us = chosen(params, "disk_ms") * 1_000 / writes_per_vote;
    let delays = Delays {
        heartbeat: LAST_HEARTBEAT_LATENCY,
        message: delays(chosen(params, "broadcast_ms"), chosen(params, "spread_percent")),
        write: Latency::Uniform(Micros(mean_us / 2), Micros(mean_us * 3 / 2)),
        disk: Random::stream(seed, DISK_STREAM),
    };
    let last_us = heartbeat_interval.0.saturating_sub(1);
    let after = Random::stream(seed, CRASH_STREAM).between(0, last_us);
    let limit = LIMIT.min(Micros(election_timeout_max.0 * LIMIT_TIMEOUTS));
    let (crash_at, observed) = cluster.crash(delays, Micros(after), limit, |observed| observed.won.is_some());
    let won_at = observed.won.map_or(crash_at + limit, |(_, at)| at);
    Some((won_at - crash_at).0 as f64 / 1_000.0)
}

/// How many servers the lines of the split-vote experiment have.
const SIZES: [u16; 3] = [3, 5, 9];
const SPLIT_TIMEOUT_MIN: Micros = Micros::from_ms(150);

static SPLIT_VOTE_PARAMS: [Param; 1] = [kit::param!("latency_ms", 1..=40 "ms", default: 10,
label: ("Message delay, always the same", "消息延迟（固定值）"),
help: (
    "Servers that time out within this time after the first one become candidates too.",
    "首个候选人出现之后，在这段时间内超时的服务器也会成为候选人。",
))];

fn split_latency_ms(params: &Params) -> u64 {
    params.get(&SPLIT_VOTE_PARAMS, "latency_ms").unsigned_abs()
}

/// 1 when the first election after the crash has no winner, else 0.
fn split_vote(params: &Params, servers: u16, width_ms: f64, seed: u64) -> Option<f64> {
    let raft = Raft {
        election_timeout_min: SPLIT_TIMEOUT_MIN,
        election_timeout_max: SPLIT_TIMEOUT_MIN + Micros(libm::round(width_ms * 1_000.0) as u64),
        ..Raft::new(servers, 0)
    };
    let latency = Latency::Fixed(Micros::from_ms(split_latency_ms(params)));
    let decided = |observed: &Observations| observed.won.is_some() || observed.latest > observed.first;
    let cluster = &mut Cluster::new(raft, seed);
    let (_, observed) = cluster.crash(Delays::of_messages(latency), Micros::ZERO, LIMIT, decided);
    let won_first = observed.won.is_some_and(|(term, _)| Some(term) == observed.first);
    Some(if won_first { 0.0 } else { 1.0 })
}

/// The probability that a vote is split when `servers` had a leader that crashed, by how long a
/// message takes as a share of the width of the timeout range.
///
/// The survivors that time out less than one message delay after the first become its rivals, and all others vote for
/// it. So the vote is split if there are enough rivals to deny it a majority. With uniform timeouts, that is as likely
/// as that many successes or more in one try per survivor, each of probability `share` (David and Nagaraja 2003,
/// section 2.3).
fn split_probability(servers: u16, share: f64) -> f64 {
    let survivors = f64::from(servers - 1);
    let rivals_to_split = servers - 1 - servers / 2;
    let share = share.clamp(0.0, 1.0);
    // Sums binomial probabilities. `ways` is the binomial coefficient of `survivors` and `rivals`.
    let (mut too_few_rivals, mut ways) = (0.0, 1.0);
    for rivals in (0..rivals_to_split).map(f64::from) {
        too_few_rivals += ways * libm::pow(share, rivals) * libm::pow(1.0 - share, survivors - rivals);
        ways *= (survivors - rivals) / (rivals + 1.0);
    }
    1.0 - too_few_rivals
}

/// The share of the range that a message takes; all of it when the range has no width.
fn share(params: &Params, width_ms: f64) -> f64 {
    if width_ms > 0.0 { split_latency_ms(params) as f64 / width_ms } else { 1.0 }
}

// The series of the split-vote experiment, as indexes into `SIZES`.
const THREE_SERVERS: usize = 0;
const FIVE_SERVERS: usize = 1;
const NINE_SERVERS: usize = 2;

static SPLIT_VOTE_THEORY: [Theory; 4] = [
    Theory {
        label: Text::new("3 servers", "3 台服务器"),
        tint: Tint(5),
        about: Some(THREE_SERVERS),
        value: |params, x| Some(split_probability(3, share(params, x))),
    },
    Theory {
        label: Text::new("5 servers", "5 台服务器"),
        tint: Tint(6),
        about: Some(FIVE_SERVERS),
        value: |params, x| Some(split_probability(5, share(params, x))),
    },
    Theory {
        label: Text::new("9 servers", "9 台服务器"),
        tint: Tint(3),
        about: Some(NINE_SERVERS),
        value: |params, x| Some(split_probability(9, share(params, x))),
    },
    Theory {
        label: Text::new("“Two of 5 always split it”", "“5 台中两台参选必瓜分”"),
        tint: Tint(6),
        about: None,
        // The probability of at least one rival among four survivors.
        value: |params, x| Some(1.0 - libm::pow(1.0 - share(params, x).min(1.0), 4.0)),
    },
];

/// The mean time to a new leader if no vote were ever split, in milliseconds. It is the earliest timeout among the
/// servers that can win, plus one round of voting. The timers started at the last heartbeat, on average a quarter of
/// the shortest timeout before the crash.
fn never_split(params: &Params, width_ms: f64) -> f64 {
    let (min, max) = timeouts(params, width_ms);
    let (min_us, width_us) = (min.0 as f64, (max - min).0 as f64);
    let [broadcast, spread, ineligible, disk] =
        ["broadcast_ms", "spread_percent", "ineligible", "disk_ms"].map(|key| chosen(params, key));
    let can_win = f64::from(SERVERS - 1) - ineligible as f64;
    let first_us = min_us + width_us / (can_win + 1.0);
    let voting_us = 2.0 * mean_delay_us(broadcast, spread) as f64 + disk as f64 * 1_000.0;
    (first_us - min_us / 4.0 + voting_us) / 1_000.0
}

static ELECTION_TIME_THEORY: [Theory; 1] = [Theory {
    label: Text::new("“A narrow range saves time”", "“范围越窄越省时间”"),
    tint: Tint(5),
    about: None,
    value: |params, x| Some(never_split(params, x)),
}];

const WIDTH: Axis =
    Axis { label: Text::new("Width of the timeout range", "选举超时范围的宽度"), unit: "ms", log: true };

/// The experiments.
pub static EXPERIMENTS: [Experiment; 2] = [SPLIT_VOTE, ELECTION_TIME];

const SPLIT_VOTE: Experiment = Experiment {
    id: "raft-split-vote",
    title: Text::new("How often the first vote is split", "首轮选举选票被瓜分的概率"),
    x: WIDTH,
    y: Axis {
        label: Text::new("Share of first elections without a winner", "首轮选举无人胜出的比例"),
        unit: "",
        log: false,
    },
    params: &SPLIT_VOTE_PARAMS,
    points: |_| vec![5.0, 10.0, 15.0, 20.0, 30.0, 50.0, 75.0, 100.0, 150.0, 300.0],
    series: |_| {
        let labels = [
            (Text::new("3 servers", "3 台服务器"), Tint(5)),
            (Text::new("5 servers", "5 台服务器"), Tint(6)),
            (Text::new("9 servers", "9 台服务器"), Tint(3)),
        ];
        labels.map(|(label, tint)| Series { label, tint }).into()
    },
    trial: |params, series, x, seed| split_vote(params, SIZES[series], x, seed),
    summary: Summary::Share,
    theory: &SPLIT_VOTE_THEORY,
    trials: 400,
};

const ELECTION_TIME: Experiment = Experiment {
    id: "raft-election-time",
    title: Text::new("Time without a leader", "没有领导者的时间"),
    x: WIDTH,
    y: Axis { label: Text::new("From crash to new leader", "从崩溃到选出新领导者"), unit: "ms", log: true },
    params: &ELECTION_TIME_PARAMS,
    points: |params| {
        let (low_ms, high_ms) = span_ends(params.get(&ELECTION_TIME_PARAMS, "timeout_ms"));
        if low_ms > 0 {
            return vec![(high_ms - low_ms) as f64];
        }
        SWEPT_WIDTHS_MS.to_vec()
    },
    series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }],
    trial: |params, _, x, seed| election_time(params, x, seed),
    summary: Summary::Median,
    theory: &ELECTION_TIME_THEORY,
    trials: 200,
};

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_broadcast_takes_as_long_as_it_is_said_to() {
        for spread_percent in [0, 50, 100] {
            let latency = delays(15, spread_percent);
            let mut random = Random::stream(1, spread_percent);
            let mut round_trip = || (latency.draw(&mut random) + latency.draw(&mut random)).0;
            let mut last = || (0..4).map(|_| round_trip()).max().unwrap_or(0);
            let mean_us = (0..20_000).map(|_| last()).sum::<u64>() / 20_000;
            assert!((14_900..15_100).contains(&mean_us), "{spread_percent} %: {mean_us}");
        }
    }

    #[test]
    fn a_split_needs_as_many_candidates_as_the_majority_can_not_spare() {
        let check = |servers, share: f64, expect: f64| {
            let got = split_probability(servers, share);
            assert!((got - expect).abs() < 1e-12, "{servers} servers: {got}");
        };
        // A split takes one further candidate among 2 survivors, two among 4, and four among 8.
        check(3, 0.25, 1.0 - 0.75 * 0.75);
        check(5, 0.5, 1.0 - (1.0 + 4.0) / 16.0);
        check(9, 0.5, 1.0 - (1.0 + 8.0 + 28.0 + 56.0) / 256.0);
        check(5, 0.0, 0.0);
        check(5, 7.0, 1.0);
    }

    #[test]
    fn servers_with_shorter_logs_are_left_out_of_the_race() {
        for count in 1..=2 {
            let mut cluster = Cluster::new(Raft::new(SERVERS, 1), 7);
            cluster.shorten_logs(count);
            let lengths: Vec<u64> = cluster.0.slots()[..5].iter().map(|slot| slot.disk.log.last_index()).collect();
            let expect: &[u64] = if count == 1 { &[1, 1, 1, 1, 0] } else { &[2, 2, 2, 0, 1] };
            assert_eq!(lengths, expect);
        }
    }

    #[test]
    fn the_leader_repairs_no_log_before_it_crashes() {
        let mut cluster = Cluster::new(Raft::new(SERVERS, 1), 7);
        cluster.shorten_logs(2);
        let after = Micros::from_ms(74);
        cluster.crash(Delays::of_messages(delays(15, 0)), after, LIMIT, |observed| observed.won.is_some());
        let lengths = [3, 4].map(|server| cluster.0.slots()[server].disk.log.last_index());
        assert_eq!(lengths, [0, 1]);
    }
}
