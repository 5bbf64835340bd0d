//! The experiments on skewed clocks: how often a log lists a receipt before its payment, how far a fast clock pulls
//! other hybrid clocks ahead, and how often a backup counts money twice.
//!
//! Banks log their payments and receipts, which a collector merges. A `Theory` predicts the measured line that it
//! is `about`; with `None`, it shows a common misconception. A yes-or-no trial returns 1 or 0.

mod counts;
#[cfg(test)]
mod known;

use super::properties::ahead_us;
use crate::protocol::{Backup, Clocks, Entry, Order, Request, Standing, span_us};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkSettings, Micros, NodeFault, NodeId, Random, World, WorldConfig};
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary, Theory};
use kit::session::{Param, Params};
use kit::{ask, param, sweep};

/// The latency of every message.
const DELAY: Micros = Micros::from_ms(10);
/// The random stream of clock errors. Nodes and links use lower numbers.
const CLOCK_STREAM: u64 = 1 << 33;
/// Far larger than any clock error, so that samples drawn around it are never negative.
const FAR: Micros = Micros::from_s(10);

/// A clock's error in microseconds, given the deviation of clocks in milliseconds.
fn offset_us(deviation_ms: f64, random: &mut Random) -> i64 {
    let deviation = Micros((deviation_ms * 1_000.0) as u64);
    let drawn = Latency::Normal(FAR, deviation).draw(random);
    drawn.0 as i64 - FAR.0 as i64
}

/// The given number of banks with skewed clocks make payments, from the first of each pair to the second. Returns
/// whether the collected log, sorted by time, shows a payment received before it was sent.
fn has_early_receipt(banks: u16, pairs: &[(u16, u16)], deviation_ms: f64, seed: u64) -> bool {
    let link = LinkSettings::with_latency(Latency::Fixed(DELAY));
    let mut world = World::new(Clocks::new(banks), WorldConfig { seed, link });
    let run = |world: &mut World<Clocks>, until: Micros| {
        world.run_until(until, &mut ());
    };
    run(&mut world, Micros::ZERO);
    let mut random = Random::stream(seed, CLOCK_STREAM);
    for bank in (0..banks).map(NodeId) {
        let skew = NodeFault::Skew(offset_us(deviation_ms, &mut random));
        world.apply(&Input::node(bank, skew), Micros::ZERO, &mut ());
    }
    for (from, to) in pairs {
        let pay = ask(NodeId(*from), &Request::Pay(NodeId(*to)));
        world.apply(&pay, Micros::ZERO, &mut ());
    }
    // Long enough for the payment to arrive, and for its receipt to reach the collector.
    run(&mut world, DELAY + DELAY + DELAY);
    let collector = world.slot(NodeId(banks));
    collector.is_some_and(|slot| slot.disk.log.has_receipt(Order::Clock, Standing::Early))
}

/// How many banks write the log of the second experiment.
const BANKS: u16 = 4;
/// How many payments they make: one for each of `all_pairs`.
const PAYMENTS: f64 = (BANKS * (BANKS - 1)) as f64;

/// Every bank pays every other.
fn all_pairs() -> Vec<(u16, u16)> {
    let pairs = (0..BANKS).flat_map(|from| (0..BANKS).map(move |to| (from, to)));
    pairs.filter(|(from, to)| from != to).collect()
}

/// The probability that a standard normal variable exceeds `threshold`.
fn normal_tail(threshold: f64) -> f64 {
    libm::erfc(threshold / core::f64::consts::SQRT_2) / 2.0
}

/// The delay in deviations of a clock.
fn delay_in_deviations(deviation_ms: f64) -> f64 {
    DELAY.0 as f64 / 1_000.0 / deviation_ms
}

/// The probability that the payer's clock leads the receiver's by more than the delay. The difference of two clocks has
/// √2 times the standard deviation of one.
fn reversal_chance(deviation_ms: f64) -> f64 {
    normal_tail(delay_in_deviations(deviation_ms) / core::f64::consts::SQRT_2)
}

/// The probability that `count` normal variables with deviation 1 lie within a range of this width: the minimum can
/// be anywhere, and all the others lie between it and the end of the range.
fn chance_within_range(count: u16, width: f64) -> f64 {
    const STEPS: u32 = 800;
    /// The integral over the minimum runs from `-LIMIT` to `LIMIT`. Beyond that, the density is negligible.
    const LIMIT: f64 = 8.0;
    let step = 2.0 * LIMIT / f64::from(STEPS);
    let integrand = |k: u32| {
        let least = f64::from(k) * step - LIMIT;
        let density = libm::exp(-least * least / 2.0) / libm::sqrt(core::f64::consts::TAU);
        let other_in_range = normal_tail(least) - normal_tail(least + width);
        density * libm::pow(other_in_range, f64::from(count - 1))
    };
    f64::from(count) * step * (0..=STEPS).map(integrand).sum::<f64>()
}

static PAIR_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |_, deviation| Some(reversal_chance(deviation)),
    },
    Theory {
        label: Text::new("“Only one clock is wrong”", "“只有一个时钟不准”"),
        tint: Tint(6),
        about: None,
        value: |_, deviation| Some(normal_tail(delay_in_deviations(deviation))),
    },
];

static LOG_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |_, deviation| Some(1.0 - chance_within_range(BANKS, delay_in_deviations(deviation))),
    },
    Theory {
        label: Text::new("“Payments are independent”", "“各次付款互相独立”"),
        tint: Tint(6),
        about: None,
        value: |_, deviation| Some(1.0 - libm::pow(1.0 - reversal_chance(deviation), PAYMENTS)),
    },
];

/// A bank whose clock is ahead pays another: how far the hybrid time of the receipt is ahead of the receiver's own clock, in
/// milliseconds.
fn hybrid_lead_ms(ahead_ms: f64, seed: u64) -> f64 {
    let link = LinkSettings::with_latency(Latency::Fixed(DELAY));
    let mut world = World::new(Clocks::new(2), WorldConfig { seed, link });
    world.run_until(Micros::ZERO, &mut ());
    let skew = NodeFault::Skew((ahead_ms * 1_000.0) as i64);
    let (payer, receiver) = (NodeId(0), NodeId(1));
    world.apply(&Input::node(payer, skew), Micros::ZERO, &mut ());
    world.apply(&ask(payer, &Request::Pay(receiver)), Micros::ZERO, &mut ());
    world.run_until(DELAY, &mut ());
    let receipt = world.slot(receiver).and_then(|slot| slot.disk.log.get(0));
    receipt.map_or(0.0, |entry| ahead_us(entry) as f64 / 1_000.0)
}

static CARRIED_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        value: |_, ahead| Some((ahead - DELAY.0 as f64 / 1_000.0).max(0.0)),
    },
    Theory {
        label: Text::new("“As far as the payer”", "“与付款方一样多”"),
        tint: Tint(6),
        about: None,
        value: |_, ahead| Some(ahead),
    },
];

#[rustfmt::skip]
static BACKUP_PARAMS: [Param; 2] = [
    sweep::FINE,
    param!("hybrid", flag, default: 0,
        label: ("Compare with hybrid time", "与混合时间比较"),
        help: ("Adds a line for backups that select entries by hybrid time.", "增加一条线：按混合时间选取日志的备份。")),
];

/// The mean time between two payments.
const PAYS_EVERY: Micros = Micros::from_ms(50);
/// The backup has the entries up to this time.
const BACKUP_TIME: Micros = Micros::from_ms(300);

/// Whether a backup has too much money after a bank whose clock is ahead has paid another at random times. The first
/// series selects the backup's entries by wall clocks, and the second by hybrid clocks.
fn is_doubled(series: usize, ahead_ms: f64, seed: u64) -> bool {
    let link = LinkSettings::with_latency(Latency::Fixed(DELAY));
    let mut world = World::new(Clocks::new(2), WorldConfig { seed, link });
    let run = |world: &mut World<Clocks>, until: Micros| {
        world.run_until(until, &mut ());
    };
    run(&mut world, Micros::ZERO);
    let (payer, receiver) = (NodeId(0), NodeId(1));
    let skew = NodeFault::Skew((ahead_ms * 1_000.0) as i64);
    world.apply(&Input::node(payer, skew), Micros::ZERO, &mut ());
    let mut random = Random::stream(seed, CLOCK_STREAM);
    let pause = Latency::Exponential(Micros::ZERO, PAYS_EVERY);
    let mut at = pause.draw(&mut random);
    while at <= BACKUP_TIME {
        run(&mut world, at);
        world.apply(&ask(payer, &Request::Pay(receiver)), at, &mut ());
        at += pause.draw(&mut random);
    }
    // Long enough for the last receipt to reach the collector.
    run(&mut world, BACKUP_TIME + DELAY + DELAY + DELAY);
    let log = &world.slots()[world.protocol().collector().index()].disk.log;
    let time_us = |entry: &Entry| [entry.clock_us, entry.stamp.hybrid.time_us][series];
    let entries_in_backup = log.iter().filter(|entry| time_us(entry) <= span_us(BACKUP_TIME)).count() as u32;
    let (order, banks) = ([Order::Clock, Order::Hybrid][series], 2);
    Backup::of(log, order, entries_in_backup, banks).too_much() > 0
}

/// The probability that at least one payment falls within a span of `span_ms` milliseconds.
fn some_payment(span_ms: f64) -> f64 {
    1.0 - libm::exp(-span_ms.max(0.0) * 1_000.0 / PAYS_EVERY.0 as f64)
}

static DOUBLED_THEORY: [Theory; 2] = [
    Theory {
        label: Text::new("theory", "理论值"),
        tint: Tint(5),
        about: Some(MEASURED),
        // Money counts twice if its receipt is stamped before the backup's time, and its payment after it.
        value: |_, ahead| Some(some_payment(ahead - DELAY.0 as f64 / 1_000.0)),
    },
    Theory {
        label: Text::new("“Payments take no time”", "“付款不花时间”"),
        tint: Tint(6),
        about: None,
        value: |_, ahead| Some(some_payment(ahead)),
    },
];

const DEVIATION: Axis = sweep::axis(Text::new("Standard deviation of a clock", "时钟误差的标准差"), "ms");

// The first series, which is the only one in most experiments.
const MEASURED: usize = 0;

fn measured(_: &Params) -> Vec<Series> {
    vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }]
}

/// The experiments.
pub static EXPERIMENTS: [Experiment; 6] = [
    Experiment {
        id: "clocks-one-payment",
        title: Text::new("How often one payment looks reversed", "一次付款有多大可能前后颠倒"),
        x: DEVIATION,
        y: sweep::axis(Text::new("Share of payments whose receipt stands first", "收款排在付款之前的比例"), ""),
        params: &sweep::PARAMS,
        points: |params| sweep::points(params, &[2.0, 5.0, 10.0, 20.0, 50.0], &[3.0, 7.0, 15.0, 30.0, 40.0]),
        series: measured,
        trial: |_, _, deviation, seed| {
            let is_early = has_early_receipt(2, &[(0, 1)], deviation, seed);
            Some(f64::from(u8::from(is_early)))
        },
        summary: Summary::Share,
        theory: &PAIR_THEORY,
        trials: 5_000,
    },
    Experiment {
        id: "clocks-whole-log",
        title: Text::new("How often a log has something reversed", "一份日志有多大可能出现前后颠倒"),
        x: DEVIATION,
        y: sweep::axis(Text::new("Share of logs with a receipt before its payment", "出现收款早于付款的日志比例"), ""),
        params: &sweep::PARAMS,
        points: |params| sweep::points(params, &[2.0, 5.0, 10.0, 20.0], &[3.0, 4.0, 6.0, 8.0, 15.0]),
        series: measured,
        trial: |_, _, deviation, seed| {
            let is_early = has_early_receipt(BANKS, &all_pairs(), deviation, seed);
            Some(f64::from(u8::from(is_early)))
        },
        summary: Summary::Share,
        theory: &LOG_THEORY,
        trials: 1_000,
    },
    Experiment {
        id: "clocks-carried",
        title: Text::new("How far a fast clock carries others along", "快的时钟把别人带着走多远"),
        x: sweep::axis(Text::new("The payer's clock is ahead by", "付款方时钟的超前量"), "ms"),
        y: sweep::axis(Text::new("The receiver's hybrid time is ahead by", "收款方混合时间的超前量"), "ms"),
        params: &sweep::PARAMS,
        points: |params| sweep::points(params, &[5.0, 20.0, 50.0, 100.0], &[10.0, 15.0, 35.0, 75.0]),
        series: measured,
        trial: |_, _, ahead, seed| Some(hybrid_lead_ms(ahead, seed)),
        summary: Summary::Mean,
        theory: &CARRIED_THEORY,
        trials: 20,
    },
    Experiment {
        id: "clocks-backup",
        title: Text::new("How often a backup has too much money", "备份中有多大可能多出钱"),
        x: sweep::axis(Text::new("The payer's clock is ahead by", "付款方时钟的超前量"), "ms"),
        y: sweep::axis(Text::new("Share of backups with too much money", "钱多出来的备份比例"), ""),
        params: &BACKUP_PARAMS,
        points: |params| sweep::points(params, &[5.0, 20.0, 30.0, 60.0, 110.0], &[10.0, 15.0, 45.0, 85.0]),
        series: |params| {
            let mut lines = measured(params);
            if params.is_on(&BACKUP_PARAMS, "hybrid") {
                lines.push(Series { label: Text::new("by hybrid time", "按混合时间"), tint: Tint(3) });
            }
            lines
        },
        trial: |_, series, ahead, seed| Some(f64::from(u8::from(is_doubled(series, ahead, seed)))),
        summary: Summary::Share,
        theory: &DOUBLED_THEORY,
        trials: 1_000,
    },
    counts::COUNTER,
    counts::CUT,
];

#[cfg(test)]
mod tests {
    use super::*;

    // Indexes into `EXPERIMENTS`.
    pub(super) const ONE_PAYMENT: usize = 0;
    pub(super) const WHOLE_LOG: usize = 1;
    pub(super) const CARRIED: usize = 2;
    pub(super) const BACKUP: usize = 3;

    // The two formulas of each experiment.
    const THEORY: usize = 0;
    const MISTAKE: usize = 1;

    /// At how many points a formula lies within the 95 % interval.
    fn points_on_curve(experiment: &'static Experiment, theory: usize) -> usize {
        let run = testkit::Trials::of(experiment, &[]).measured(experiment.trials);
        let holds = |point: &usize| {
            let predicted = run.theory(MEASURED, *point)[theory].expect("it says something everywhere");
            let sample = run.sample(MEASURED, *point).expect("every trial ends");
            // Where nothing ever happens, the interval ends at zero, but for the rounding.
            (sample.low - 1e-12..=sample.high).contains(&predicted)
        };
        (0..run.xs().len()).filter(holds).count()
    }

    #[test]
    fn one_payment_is_reversed_as_often_as_the_formula_says() {
        assert!(points_on_curve(&EXPERIMENTS[ONE_PAYMENT], THEORY) >= 4);
        assert!(
            points_on_curve(&EXPERIMENTS[ONE_PAYMENT], MISTAKE) <= 2,
            "right only where hardly anything is reversed"
        );
    }

    #[test]
    fn a_log_has_something_reversed_as_often_as_the_formula_says() {
        assert!(points_on_curve(&EXPERIMENTS[WHOLE_LOG], THEORY) >= 3);
        assert!(points_on_curve(&EXPERIMENTS[WHOLE_LOG], MISTAKE) <= 2, "the same clocks err for all payments");
    }

    #[test]
    fn a_fast_clock_carries_others_along_for_what_the_delay_leaves() {
        assert_eq!(points_on_curve(&EXPERIMENTS[CARRIED], THEORY), 4);
        assert_eq!(points_on_curve(&EXPERIMENTS[CARRIED], MISTAKE), 0);
    }

    #[test]
    fn a_backup_by_time_has_too_much_as_often_as_the_formula_says() {
        assert!(points_on_curve(&EXPERIMENTS[BACKUP], THEORY) >= 4);
        assert!(points_on_curve(&EXPERIMENTS[BACKUP], MISTAKE) <= 1, "payments take time");
    }

    #[test]
    fn formulas_give_the_numbers_of_tables() {
        let check = |got: f64, expect: f64| assert!((got - expect).abs() < 5e-4, "{got}, not {expect}");
        check(normal_tail(1.0), 0.1587);
        for (deviation, expect) in [(2.0, 0.0002), (5.0, 0.0786), (10.0, 0.2398), (20.0, 0.3618)] {
            check(reversal_chance(deviation), expect);
        }
        // Two clocks: either is ahead of the other.
        check(1.0 - chance_within_range(2, 2.0), 2.0 * reversal_chance(5.0));
        // The upper 5 % point of the range of four, from tables of the studentized range.
        check(1.0 - chance_within_range(4, 3.633), 0.05);
    }
}
