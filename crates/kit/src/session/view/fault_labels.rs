//! Short stage labels for a node's faults other than being down.

use crate::scene::decimal;
use crate::session::world::monitored::MonitoredWorld;
use crate::session::world::world_view::Condition;
use engine::i18n::{Lang, Text};
use engine::sim::{Latency, Micros, Power, Writes};

static PAUSED: Text = Text::new("paused", "已暂停");
static DISK_LIES: Text = Text::new("disk lies", "磁盘说谎");
static DISK: Text = Text::new("disk", "磁盘");
static SLOW: Text = Text::new("slow", "慢");
static CLOCK: Text = Text::new("clock", "时钟");
static CLOCK_RATE: Text = Text::new("clock rate", "钟速");

/// The signs of a node at the time `now`, one for each fault.
pub(crate) fn fault_labels(slot: &Condition, now: Micros, world: &dyn MonitoredWorld, lang: Lang) -> Vec<String> {
    let mut signs = Vec::new();
    if matches!(slot.power, Power::Paused(_)) {
        signs.push(PAUSED.get(lang).to_owned());
    }
    if slot.lie.0 != 0 {
        signs.push(world.lying(lang).to_owned());
    }
    match &slot.writes {
        Writes::Durable => {}
        Writes::Cached(_) => signs.push(DISK_LIES.get(lang).to_owned()),
        Writes::LosesNext(_) | Writes::TearsNext(_) => signs.push(DISK.get(lang).to_owned()),
    }
    if slot.slow > Micros::ZERO {
        signs.push(format!("{} +{}", SLOW.get(lang), short(slot.slow)));
    }
    let drift_ppm = slot.clock.drift_ppm();
    let offset_us = slot.clock.offset_us(now);
    if drift_ppm != 0 {
        let percent = decimal(f64::from(drift_ppm) / 10_000.0, 4);
        let plus = if drift_ppm > 0 { "+" } else { "" };
        signs.push(format!("{} {plus}{percent}%", CLOCK_RATE.get(lang)));
    } else if offset_us.unsigned_abs() >= 1_000 && !world.shows_clocks() {
        let sign = if offset_us < 0 { "−" } else { "+" };
        let off = short(Micros(offset_us.unsigned_abs()));
        signs.push(format!("{} {sign}{off}", CLOCK.get(lang)));
    }
    signs
}

/// How long a message takes on average.
pub fn mean_latency(latency: Latency) -> Micros {
    match latency {
        Latency::Fixed(mean) | Latency::Normal(mean, _) => mean,
        Latency::Uniform(low, high) => Micros(low.0.midpoint(high.0)),
        Latency::Exponential(least, tail) => least + tail,
    }
}

/// A span as short as it can be: `250 µs`, `20 ms`, `1.5 s`.
pub fn short(span: Micros) -> String {
    match span.0 {
        us @ 0..1_000 => format!("{us} µs"),
        us @ 1_000..1_000_000 => format!("{} ms", decimal(us as f64 / 1e3, 1)),
        us => format!("{} s", decimal(us as f64 / 1e6, 1)),
    }
}
