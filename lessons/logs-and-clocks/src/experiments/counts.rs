//! How high the counter of a hybrid clock climbs, and how many cuts are consistent.
//!
//! A hybrid clock keeps the latest wall time that it has seen, and counts events until its own wall clock passes that
//! time. A cut takes a prefix of each bank's log, and is consistent if it has no receipt without its payment.
//! A `Theory` with `about: None` shows a common misconception.

use super::{DELAY, MEASURED};
use crate::protocol::{Clocks, Entry, Event, Log, Request, Stamp, is_consistent};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeFault, NodeId, Random, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::sweep;
use kit::{ask, param};

const PAYER: NodeId = NodeId(0);
const RECEIVER: NodeId = NodeId(1);

/// The highest counter at a bank that receives a payment from a clock that is ahead, and then has one event per millisecond.
fn highest_counter(_: &Params, _: usize, ahead_ms: f64, seed: u64) -> Option<f64> {
    let link = LinkSettings::with_latency(Latency::Fixed(DELAY));
    let mut world = World::new(Clocks::new(2), WorldConfig { seed, link });
    let mut act = |at: Micros, input: Input| {
        world.run_until(at, &mut ());
        world.apply(&input, at, &mut ());
    };
    act(Micros::ZERO, Input::node(PAYER, NodeFault::Skew(ahead_ms as i64 * 1_000)));
    act(Micros::ZERO, ask(PAYER, &Request::Pay(RECEIVER)));
    for ms in 1..=ahead_ms as u64 {
        act(DELAY + Micros::from_ms(ms), ask(RECEIVER, &Request::Check));
    }
    let log = &world.slot(RECEIVER)?.disk.log;
    log.iter().map(|entry| entry.stamp.hybrid.count).max().map(f64::from)
}

static COUNTER_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |_, ahead| Some((1.0 + ahead - DELAY.as_ms() as f64).max(0.0)),
    },
    Theory {
        label: Text::new("“Only the receipt is counted”", "“只有收款需要计数”"),
        tint: Tint(6),
        about: None,
        value: |_, _| Some(1.0),
    },
];

/// How high the hybrid counter climbs.
pub const COUNTER: Experiment = Experiment {
    id: "clocks-counter",
    title: Text::new("How high the hybrid counter climbs", "混合时钟的计数能涨到多高"),
    x: sweep::axis(Text::new("The payer's clock is ahead by", "付款方时钟的超前量"), "ms"),
    y: sweep::axis(Text::new("Highest count at the receiver", "收款方的最大计数"), ""),
    params: &[],
    points: |_| vec![5.0, 10.0, 20.0, 35.0, 50.0, 75.0, 100.0],
    series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }],
    trial: highest_counter,
    summary: Summary::Mean,
    theory: &COUNTER_THEORY,
    trials: 1,
};

#[rustfmt::skip]
static PARAMS: [Param; 2] = [
    param!("events", 2..=20, default: 9,
        label: ("Events per bank, m", "每家银行的事件数 m"),
        help: ("The length of each log.", "每份日志的长度。")),
    param!("sent", 1..=20, default: 5,
        label: ("Position of the payment, i", "付款的位置 i"),
        help: ("Its position in the payer's log, at most m.", "付款在付款方日志中的位置，至多为 m。")),
];

/// The number of events per bank, and the position of the payment.
fn events_and_payment_position(params: &Params) -> [u32; 2] {
    let events = params.count(&PARAMS, "events");
    [events, params.count(&PARAMS, "sent").min(events)].map(u32::from)
}

/// Returns 1 if a random cut is consistent. Only the receipt has a cause at another bank, so no other entry matters.
fn random_cut(params: &Params, _: usize, receipt_position: f64, seed: u64) -> Option<f64> {
    let [events, payment_position] = events_and_payment_position(params);
    let receipt = Entry {
        bank: RECEIVER,
        number: receipt_position as u32,
        event: Event::WasPaid { by: PAYER, entry: payment_position },
        clock_us: 0,
        stamp: Stamp::zero(2),
    };
    let mut random = Random::stream(seed, 0);
    let cut = [PAYER, RECEIVER].map(|_| random.between(0, events.into()) as u32);
    Some(f64::from(u8::from(is_consistent(&Log::from_iter([receipt]), &cut))))
}

static CUT_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |params, j| {
            // Of the (m + 1)² cuts, i · (m - j + 1) end before the payment but include the receipt.
            let [m, i] = events_and_payment_position(params).map(f64::from);
            Some(1.0 - i * (m - j + 1.0) / ((m + 1.0) * (m + 1.0)))
        },
    },
    Theory {
        label: Text::new("“Any cut will do”", "“任何割集都可以”"),
        tint: Tint(6),
        about: None,
        value: |_, _| Some(1.0),
    },
];

/// How many cuts are consistent.
pub const CUT: Experiment = Experiment {
    id: "clocks-random-cut",
    title: Text::new("How many cuts are consistent", "有多少割集是一致的"),
    x: sweep::axis(Text::new("Position of the receipt, j", "收款的位置 j"), ""),
    y: sweep::axis(Text::new("Share of consistent cuts", "一致割集的比例"), ""),
    params: &PARAMS,
    points: |params| (1..=events_and_payment_position(params)[0]).map(f64::from).collect(),
    series: |_| vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }],
    trial: random_cut,
    summary: Summary::Share,
    theory: &CUT_THEORY,
    trials: 2_000,
};
