//! The experiment: how often an answer overtakes its question.

use crate::chats::{P1, overtaken};
use crate::protocol::{Broadcast, Order, Request, Spread};
use engine::i18n::Text;
use engine::protocols::variants::Variants;
use engine::sim::{Latency, LinkSettings, Micros, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep::axis;
use kit::{ask, param};

#[rustfmt::skip]
static DELAYS: [Param; 2] = [
    param!("least_ms", 0..=100 "ms", default: 10,
        label: ("Least delay (d)", "最小延迟（d）"),
        help: ("Every message takes at least this long.", "每条消息至少需要这么久。")),
    param!("tail_ms", 10..=200 "ms", default: 50,
        label: ("Further delay, mean (m)", "额外延迟的均值（m）"),
        help: ("This part is exponential, and independent for each message.", "这部分服从指数分布，各消息相互独立。")),
];

// The series, by index.
const FIFO_ORDER: usize = 0;
const CAUSAL_ORDER: usize = 1;

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 1] = [Experiment {
    id: "broadcast-overtake",
    title: Text::new("How often the answer is shown first", "回答先显示的频率"),
    x: axis(Text::new("Time that P2 takes to answer (t)", "P2 回答所用的时间（t）"), "ms"),
    y: axis(Text::new("Share of answers that P3 shows first", "P3 先显示回答的比例"), ""),
    params: &DELAYS,
    points: |_| vec![0.0, 10.0, 25.0, 50.0, 75.0, 100.0, 150.0, 200.0],
    series: |_| vec![
        Series { label: Text::new("FIFO order", "FIFO 顺序"), tint: Tint(5) },
        Series { label: Text::new("causal order", "因果序"), tint: Tint(3) },
    ],
    trial: is_shown_first,
    summary: Summary::Share,
    theory: &[
        Theory {
            label: Text::new("the answer arrives first", "回答先到达"),
            tint: Tint(5),
            about: Some(FIFO_ORDER),
            value: arrives_first,
        },
        Theory {
            label: Text::new("never", "从不"),
            tint: Tint(3),
            about: Some(CAUSAL_ORDER),
            value: |_, _| Some(0.0),
        },
    ],
    trials: 2_000,
}];

/// One trial, in which P1 asks and P2 answers: 1 if a member shows the answer first, otherwise 0.
fn is_shown_first(params: &Params, series: usize, answer_ms: f64, seed: u64) -> Option<f64> {
    let broadcast = Broadcast {
        members: 3,
        spread: Spread::Once,
        order: *[Order::Fifo, Order::Causal].get(series)?,
        retry: Micros::ZERO,
        answer_delay: Micros::from_ms(answer_ms as u64),
        variants: Variants::NONE,
    };
    let chosen = params.of(&DELAYS);
    let latency = Latency::Exponential(chosen.ms("least_ms"), chosen.ms("tail_ms"));
    let link = LinkSettings::with_latency(latency);
    let mut world = World::new(broadcast, WorldConfig { seed, link });
    while world.step(&mut ()) {}
    world.apply(&ask(P1, &Request::Ask), Micros::ZERO, &mut ());
    while world.step(&mut ()) {}
    Some(f64::from(overtaken(&world).is_some()))
}

/// The probability that the answer reaches P3 before the question. A delay is d plus an exponential tail. The tail from
/// P1 to P3 must outlast d + t, and then each of the two tails on the way through P2. It has no memory, so it outlasts
/// each of those with probability ½.
fn arrives_first(params: &Params, answer_ms: f64) -> Option<f64> {
    let ms = |key| params.get(&DELAYS, key) as f64;
    Some(libm::exp(-(ms("least_ms") + answer_ms) / ms("tail_ms")) / 4.0)
}
