//! One request whose attempts fail independently: how likely it succeeds, and how many attempts it
//! takes.
//!
//! A `Theory` is a predicted curve. One with `about: None` and a quoted label is a common misconception.

use super::{MEASURED, one_series};
use crate::protocol::policy::backoff::Growth;
use crate::protocol::{BudgetRule, FIRST_CLIENT, Node, Request, Retry, SERVICE};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, Payload, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Summary, Theory};
use kit::session::{Param, Params};

static LOSS: [Param; 1] = [kit::param!("loss_percent", 0..=99 "%", default: 30,
    label: ("Probability p that an attempt fails", "每次尝试失败的概率 p"),
    help: ("The share of requests that are lost on their way.", "请求在途中丢失的比例。"))];

static ATTEMPTS_MAX: [Param; 1] = [kit::param!("attempts", 1..=10, default: 3,
    label: ("Attempts n", "尝试次数 n"),
    help: ("Including the first one.", "包括第一次。"))];

fn loss(params: &Params) -> f64 {
    params.get(&LOSS, "loss_percent") as f64 / 100.0
}

fn attempts(params: &Params) -> f64 {
    params.get(&ATTEMPTS_MAX, "attempts") as f64
}

struct Outcome {
    succeeded: bool,
    attempts: u64,
}

/// Runs one request to its end. Each attempt is lost with probability `loss`.
fn one_request(attempts_max: u32, loss: f64, seed: u64) -> Option<Outcome> {
    let mut retry = Retry {
        attempts_max,
        timeout: Micros::from_ms(50),
        deadline: Micros::from_s(60),
        budget: BudgetRule::None,
        breaker: None,
        backup: false,
        cache: false,
        service_time: Micros::from_ms(1),
        ..Retry::new(1)
    };
    retry.backoff.growth = Growth::None;
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(10)));
    let mut world = World::new(retry, WorldConfig { seed, link });
    world.run_until(Micros::ZERO, &mut ());
    let loss_ppm = libm::round(loss * 1e6) as u32;
    let lossy = LinkChange::Loss(loss_ppm);
    let to_service = LinkTo::OneWay(FIRST_CLIENT, SERVICE);
    world.apply(&Input::Link(to_service, lossy), Micros::ZERO, &mut ());
    let payment = Payload::of(&Request::Pay { amount: 5 });
    world.apply(&Input::Request(FIRST_CLIENT, payment), Micros::ZERO, &mut ());
    let is_pending = |world: &World<Retry>| {
        let client = world.node(FIRST_CLIENT).and_then(Node::client);
        client.is_some_and(|client| !client.ops.is_empty())
    };
    while is_pending(&world) && world.step(&mut ()) {}
    let stats = &world.node(FIRST_CLIENT)?.client()?.stats;
    Some(Outcome { succeeded: stats.answered == 1, attempts: stats.attempts })
}

fn one_if(succeeded: bool) -> f64 {
    if succeeded { 1.0 } else { 0.0 }
}

const fn linear_axis(label: Text) -> Axis {
    Axis { label, unit: "", log: false }
}

static SUCCESS_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("one success is enough", "成功一次即可"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, n| Some(1.0 - libm::pow(loss(params), n)),
    },
    Theory {
        label: Text::new("“Every attempt must succeed”", "“每次尝试都得成功”"),
        tint: Tint(6),
        about: None,
        value: |params, n| Some(libm::pow(1.0 - loss(params), n)),
    },
];

pub(super) const SUCCESS: Experiment = Experiment {
    id: "retry-success",
    title: Text::new(
        "Success with n attempts that each fail with probability p",
        "每次失败概率为 p 时，n 次尝试的成功率",
    ),
    x: linear_axis(Text::new("Attempts n", "尝试次数 n")),
    y: linear_axis(Text::new("Requests that succeed", "请求的成功率")),
    params: &LOSS,
    points: |_| (1..=8).map(f64::from).collect(),
    series: |_| one_series(),
    trial: |params, _, n, seed| Some(one_if(one_request(n as u32, loss(params), seed)?.succeeded)),
    summary: Summary::Share,
    theory: &SUCCESS_THEORY,
    trials: 400,
};

static BY_LOSS_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("one success is enough", "成功一次即可"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, p| Some(1.0 - libm::pow(p, attempts(params))),
    },
    Theory {
        label: Text::new("“Every attempt must succeed”", "“每次尝试都得成功”"),
        tint: Tint(6),
        about: None,
        value: |params, p| Some(libm::pow(1.0 - p, attempts(params))),
    },
];

pub(super) const SUCCESS_BY_LOSS: Experiment = Experiment {
    id: "retry-success-by-loss",
    title: Text::new(
        "Success with n attempts, by the probability that one fails",
        "n 次尝试的成功率随单次失败概率的变化",
    ),
    x: linear_axis(Text::new("Probability p that an attempt fails", "单次失败的概率 p")),
    y: linear_axis(Text::new("Requests that succeed", "请求的成功率")),
    params: &ATTEMPTS_MAX,
    points: |_| (0..=9).map(|tenths| f64::from(tenths) / 10.0).collect(),
    series: |_| one_series(),
    trial: |params, _, p, seed| Some(one_if(one_request(attempts(params) as u32, p, seed)?.succeeded)),
    summary: Summary::Share,
    theory: &BY_LOSS_THEORY,
    trials: 400,
};

static ATTEMPTS_THEORY: [Theory; 1] = [Theory {
    label: Text::new("expected attempts", "尝试次数的期望"),
    tint: Tint(5),
    about: Some(MEASURED),
    value: |params, n| {
        let p = loss(params);
        Some((1.0 - libm::pow(p, n)) / (1.0 - p))
    },
}];

pub(super) const ATTEMPTS: Experiment = Experiment {
    id: "retry-attempts",
    title: Text::new("Attempts per request when n are allowed", "最多 n 次时，一个请求平均要尝试几次"),
    x: linear_axis(Text::new("Attempts allowed, n", "允许的次数 n")),
    y: linear_axis(Text::new("Attempts made", "实际次数")),
    params: &LOSS,
    points: |_| (1..=8).map(f64::from).collect(),
    series: |_| one_series(),
    trial: |params, _, n, seed| Some(one_request(n as u32, loss(params), seed)?.attempts as f64),
    summary: Summary::Mean,
    theory: &ATTEMPTS_THEORY,
    trials: 400,
};
