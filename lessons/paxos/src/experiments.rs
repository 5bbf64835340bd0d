//! Experiments on competing proposers: the time and the ballots until a value is chosen, with and without backoff,
//! and how often the first ballot gets through.

use crate::protocol::{Note, Paxos, Request};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeId, Payload, Random, Record, What, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};

const LATENCY: Param = kit::param!("latency_ms", 1..=1_000 "ms", default: 12,
    label: ("Message delay, mean", "消息平均延迟"),
    help: ("Each message takes between ½ and 1½ times this.", "实际延迟在其一半到一倍半之间。"));

static DUEL_PARAMS: [Param; 3] = [
    LATENCY,
    kit::param!("backoff_ms", 1..=5_000 "ms", default: 50,
        label: ("Random wait after a failed ballot", "提案失败后的随机等待"),
        help: ("The limit of the first wait. It doubles each time.", "首次等待的上限，此后逐次加倍。")),
    kit::param!("within_ms", 0..=60_000 "ms", default: 20,
    label: ("Proposers are asked within", "在此时间内先后被要求提议"),
    help: (
        "Each proposer is asked at a random moment in this span. Zero: all at once.",
        "每个提议者在这段时间内的随机时刻被要求提议；0 表示同时。",
    )),
];

static UNDISTURBED_PARAMS: [Param; 2] = [
    kit::param!("latency_ms", 1..=1_000 "ms", default: 12,
        label: ("Message delay", "消息延迟"),
        help: ("The same for every message.", "每条消息都相同。")),
    kit::param!("within_ms", 1..=60_000 "ms", default: 200,
        label: ("The others begin within", "其他提议者在此时间内开始"),
        help: ("Each at a random moment in this span.", "各在这段时间内的随机时刻开始。")),
];

/// A run in which nothing is chosen is given up after this long.
const GIVE_UP: Micros = Micros::from_s(20);
const ACCEPTORS: u16 = 5;
const LEARNERS: u16 = 1;
const FIRST_PROPOSER: NodeId = NodeId(0);
/// A ballot's timeout, in mean message delays: long enough that no phase times out for delays alone.
const TIMEOUT_IN_DELAYS: u64 = 8;
/// The random stream that times are drawn from; worlds use lower-numbered streams.
const START_TIME_STREAM: u64 = 1 << 50;

// The first series of both experiments on duels. The second has backoff.
const NO_BACKOFF: usize = 0;

// The only series of the experiment on the first ballot.
const MEASURED: usize = 0;

/// The experiments.
pub static EXPERIMENTS: [Experiment; 3] = [
    Experiment {
        id: "paxos-duel-time",
        title: Text::new("Time to choose a value", "选定一个值所需的时间"),
        x: PROPOSERS,
        y: Axis { label: Text::new("Until a value is chosen", "到选定为止的时间"), unit: "ms", log: true },
        params: &DUEL_PARAMS,
        points: one_to_eight,
        series: backoff_series,
        trial: |params, series, x, seed| Some(duel(params, series, x, seed).time_ms),
        summary: Summary::Median,
        theory: &[],
        trials: 200,
    },
    Experiment {
        id: "paxos-duel-ballots",
        title: Text::new("Ballots until a value is chosen", "选定一个值所需的提案数"),
        x: PROPOSERS,
        y: Axis { label: Text::new("Ballots begun", "发起的提案数"), unit: "", log: false },
        params: &DUEL_PARAMS,
        points: one_to_eight,
        series: backoff_series,
        trial: |params, series, x, seed| Some(duel(params, series, x, seed).ballots),
        summary: Summary::Mean,
        theory: &[],
        trials: 200,
    },
    Experiment {
        id: "paxos-undisturbed",
        title: Text::new("A ballot that nobody disturbs", "不受干扰的提案"),
        x: PROPOSERS,
        y: Axis {
            label: Text::new("The first ballot gets through", "首个提案成功的比例"), unit: "", log: false
        },
        params: &UNDISTURBED_PARAMS,
        points: one_to_eight,
        series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(1) }],
        trial: undisturbed,
        summary: Summary::Share,
        theory: &[Theory {
            label: Text::new("no rival begins early", "竞争者都开始得晚"),
            tint: Tint(1),
            about: Some(MEASURED),
            value: |params, x| {
                let (delay, within) = delay_and_span(params);
                // Each of the x − 1 rivals must begin at least two delays after the first proposer.
                let chance_late = 1.0 - (2 * delay.0) as f64 / within.0 as f64;
                Some(libm::pow(chance_late.max(0.0), x - 1.0))
            },
        }],
        trials: 400,
    },
];

const PROPOSERS: Axis = Axis { label: Text::new("Proposers", "提议者数"), unit: "", log: false };

fn one_to_eight(_: &Params) -> Vec<f64> {
    (1..=8).map(f64::from).collect()
}

fn backoff_series(_: &Params) -> Vec<Series> {
    vec![
        Series { label: Text::new("tries again at once", "立即重试"), tint: Tint(2) },
        Series { label: Text::new("waits for a random time", "随机退避"), tint: Tint(1) },
    ]
}

fn ms(params: &Params, specs: &[Param], key: &str) -> Micros {
    Micros::from_ms(params.get(specs, key).unsigned_abs())
}

/// The outcome of a run in which proposers received requests.
struct Outcome {
    /// When a node first learned the chosen value; the run's duration if none did.
    learned_at: Micros,
    /// How many ballots were begun by then.
    ballots: u32,
    /// Whether a higher ballot preempted one of the first proposer's.
    first_failed: bool,
}

/// Runs a single decree, with each proposer receiving a request at its given time, until a node learns the chosen
/// value.
fn run(paxos: Paxos, latency: Latency, seed: u64, mut start_times: Vec<(Micros, NodeId)>) -> Outcome {
    let link = LinkSettings::with_latency(latency);
    let mut world = World::new(paxos, WorldConfig { seed, link });
    start_times.sort_unstable();
    let mut start_times = start_times.into_iter().peekable();
    let mut records: Vec<Record<Paxos>> = Vec::new();
    let (mut ballots, mut first_failed) = (0, false);
    loop {
        records.clear();
        let next = world.next_at().unwrap_or(Micros::MAX);
        // Take whichever is due first: a proposer's request, or the world's next event.
        match start_times.next_if(|(at, _)| *at < next) {
            Some((at, id)) => {
                let own_value = u32::from(id.0) + 1;
                let request = Payload::of(&Request::Propose(own_value));
                world.apply(&Input::Request(id, request), at, &mut records);
            }
            None if next <= GIVE_UP && world.step(&mut records) => {}
            None => break,
        }
        let notes = records.iter().filter_map(|record| match &record.what {
            What::Noted { node, note } => Some((*node, note)),
            _ => None,
        });
        let mut learned = false;
        for (id, note) in notes {
            match note {
                Note::Prepared { .. } => ballots += 1,
                Note::Preempted { .. } => first_failed |= id == FIRST_PROPOSER,
                Note::Learned { .. } => learned = true,
                _ => {}
            }
        }
        if learned {
            break;
        }
    }
    Outcome { learned_at: world.now(), ballots, first_failed }
}

fn proposers(x: f64) -> u16 {
    // The points are small whole numbers.
    libm::round(x.clamp(1.0, 64.0)) as u16
}

/// What it takes until a value is chosen.
struct DuelCost {
    time_ms: f64,
    ballots: f64,
}

/// Lets `x` proposers compete, each from a random time on.
fn duel(params: &Params, series: usize, x: f64, seed: u64) -> DuelCost {
    let within = ms(params, &DUEL_PARAMS, "within_ms");
    let mut paxos = Paxos::single(proposers(x), ACCEPTORS, LEARNERS);
    paxos.backoff = match series {
        NO_BACKOFF => Micros::ZERO,
        _ => ms(params, &DUEL_PARAMS, "backoff_ms"),
    };
    let mean = ms(params, &DUEL_PARAMS, "latency_ms").0;
    paxos.ballot_timeout = Micros(mean * TIMEOUT_IN_DELAYS);
    let latency = Latency::Uniform(Micros(mean / 2), Micros(mean + mean / 2));
    let mut random = Random::stream(seed, START_TIME_STREAM);
    let start_times = paxos.proposers().map(|id| (random.span(Micros::ZERO, within), id));
    let start_times = start_times.collect();
    let outcome = run(paxos, latency, seed, start_times);
    DuelCost { time_ms: outcome.learned_at.0 as f64 / 1_000.0, ballots: f64::from(outcome.ballots) }
}

fn delay_and_span(params: &Params) -> (Micros, Micros) {
    (ms(params, &UNDISTURBED_PARAMS, "latency_ms"), ms(params, &UNDISTURBED_PARAMS, "within_ms"))
}

/// Whether the ballot of the first proposer, whose ballots are the lowest, gets through when each
/// of the others begins at a random moment after it. It fails when the prepare requests of another
/// come before its own accept requests, which are two delays behind its prepare requests.
fn undisturbed(params: &Params, _: usize, x: f64, seed: u64) -> Option<f64> {
    let (delay, within) = delay_and_span(params);
    let mut paxos = Paxos::single(proposers(x), ACCEPTORS, LEARNERS);
    paxos.ballot_timeout = Micros(delay.0 * TIMEOUT_IN_DELAYS);
    let mut random = Random::stream(seed, START_TIME_STREAM);
    let start_time = |id: NodeId| match id {
        FIRST_PROPOSER => (Micros::ZERO, id),
        _ => (random.span(Micros(1), within), id),
    };
    let start_times = paxos.proposers().map(start_time).collect();
    let outcome = run(paxos, Latency::Fixed(delay), seed, start_times);
    Some(if outcome.first_failed { 0.0 } else { 1.0 })
}

#[cfg(test)]
mod tests {
    use super::*;
    use kit::session::experiment::{Sample, trial_seed};

    const WITH_BACKOFF: usize = 1;

    fn sample(experiment: &Experiment, series: usize, x: f64, trials: u32) -> Sample {
        let params = Params::defaults(experiment.params);
        let values: Vec<f64> = (0..trials)
            .filter_map(|trial| {
                let seed = trial_seed(1, series, proposers(x).into(), trial);
                (experiment.trial)(&params, series, x, seed)
            })
            .collect();
        Sample::of(experiment.summary, &values).expect("every trial gives a number")
    }

    #[test]
    fn a_ballot_gets_through_as_often_as_the_formula_says() {
        let [.., alone] = &EXPERIMENTS;
        let params = Params::defaults(alone.params);
        for x in [1.0, 2.0, 4.0, 8.0] {
            let theory = (alone.theory[0].value)(&params, x).expect("the formula is for every x");
            let sample = sample(alone, MEASURED, x, 2_000);
            let inside = (sample.low - 1e-9..=sample.high + 1e-9).contains(&theory);
            assert!(inside, "x = {x}: {theory} is not in {sample:?}");
        }
    }

    #[test]
    fn a_formula_with_half_the_window_would_be_found_out() {
        let [.., alone] = &EXPERIMENTS;
        let (delay, within) = delay_and_span(&Params::defaults(alone.params));
        let wrong = libm::pow(1.0 - delay.0 as f64 / within.0 as f64, 3.0);
        let sample = sample(alone, MEASURED, 4.0, 2_000);
        assert!(sample.high < wrong, "{wrong} is not told from {sample:?}");
    }

    #[test]
    fn backoff_saves_ballots_when_many_propose() {
        let [time, ballots, _] = &EXPERIMENTS;
        let (at_once, with_backoff) = (sample(ballots, NO_BACKOFF, 8.0, 200), sample(ballots, WITH_BACKOFF, 8.0, 200));
        assert!(with_backoff.high < at_once.low, "{with_backoff:?} {at_once:?}");
        let alone = sample(ballots, NO_BACKOFF, 1.0, 50);
        assert_eq!((alone.min, alone.max), (1.0, 1.0));
        // Prepare, promise, accept, accepted: four delays, of 6 to 18 ms each, after a start within 20 ms.
        let alone = sample(time, NO_BACKOFF, 1.0, 50);
        assert!(alone.min >= 24.0 && alone.max <= 72.0 + 20.0, "{alone:?}");
    }
}
