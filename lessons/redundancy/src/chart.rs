//! The live strip under the stage: the sound modules, the number needed, and the outages.
//!
//! `Plant` is this lesson's `World`, and `plant` its configuration. A module is *sound* if it runs and can deliver
//! results. Both coordinates of the chart run from 0 to 1.

use super::parts::{Plant, count, front, is_available, is_sound, unavailability};
use super::view::{BAD, GOOD};
use crate::protocol::{Front, Redundancy};
use engine::i18n::{Lang, say};
use engine::sim::Micros;
use kit::scene::{Chart, ChartLine, ChartPlot, Stroke, Tint, decimal};
use kit::session::{Past, Sampling};

// The columns of a sample. The third is unused.
const SOUND_MODULES: usize = 0;
const IN_OUTAGE: usize = 1;

/// A sample holds the number of sound modules, and 1 during an outage.
pub const SAMPLING: Sampling<Redundancy> = Sampling {
    every: Micros::from_ms(100),
    read: |world| {
        let (sound_modules, in_outage) = (count(world, is_sound), !is_available(world));
        [sound_modules.into(), in_outage.into(), 0]
    },
};

/// The index of the outages among the chart's lines.
pub const OUTAGE: usize = 0;
/// How many samples back the legend looks for an outage.
const LOOKBACK_SAMPLES: u64 = 150;

/// Whether there is an outage, or how long a recent one lasted.
fn outage(past: &Past<'_>, lang: Lang) -> String {
    if past.here()[IN_OUTAGE] == 1 {
        return say!(lang, "yes", "是");
    }
    let every = SAMPLING.every.0;
    let newest_first = (0..LOOKBACK_SAMPLES).map(|back| past.at(past.now - Micros(back * every))[IN_OUTAGE]);
    // Going back in time, skip to the end of the last outage, and count the samples up to its beginning.
    let outage_samples = newest_first.skip_while(|in_outage| *in_outage == 0).position(|in_outage| in_outage == 0);
    match outage_samples {
        Some(count) => say!(lang, "lasted {} s", "持续了 {} 秒", decimal(count as f64 * every as f64 / 1e6, 1)),
        None => say!(lang, "no", "否"),
    }
}

/// The percentage of answered requests that were served.
pub fn served_percent(front: &Front) -> String {
    decimal(100.0 * f64::from(front.served) / f64::from(front.served + front.failed), 0)
}

/// The availability in the long run, if modules fail independently and are repaired.
pub fn long_run_percent(plant: &Redundancy) -> Option<String> {
    let wear = plant.wear.filter(|wear| wear.crews > 0 && wear.common_ppm == 0)?;
    let ratio = wear.mttr.0 as f64 / wear.mtbf.0 as f64;
    let down = unavailability((plant.needed, plant.modules), wear.crews, ratio);
    Some(decimal(100.0 * (1.0 - down), 1))
}

/// The share of served requests, and the long-run prediction where there is one.
fn title(world: &Plant, lang: Lang) -> String {
    let Some(front) = front(world).filter(|front| front.served + front.failed > 0) else {
        return say!(lang, "no answers yet", "尚无答复");
    };
    let share = served_percent(front);
    let Some(theory) = long_run_percent(world.protocol()) else {
        return say!(lang, "{share} % of answers are successes", "答复中有 {share}% 成功");
    };
    say!(lang, "{share} % served, formula {theory} %", "成功率 {share}%，理论值 {theory}%")
}

pub fn chart(world: &Plant, past: &Past<'_>, lang: Lang) -> Chart {
    let plant = world.protocol();
    // Random failures and repairs (`wear`) need a longer window to show.
    let window_s = if plant.wear.is_some() { 45 } else { 15 };
    let span = Micros::from_s(window_s).min(past.now);
    let points = |column: usize, y_max: f64| past.points(span, &|at| f64::from(past.at(at)[column]) / y_max);
    let line =
        |en, zh, value, tint, stroke, points| ChartLine { label: lang.pick(en, zh), value, tint, stroke, points };
    let ([sound, ..], needed) = (past.here(), plant.needed);
    let headroom = 1.1;
    let y_max = f64::from(plant.modules) * headroom;
    let needed_y = f64::from(needed) / y_max;
    let title = title(world, lang);
    Chart {
        words: say!(
            lang,
            "{title}. Sound modules: {sound}. Needed: {needed}.",
            "{title}。完好的模块 {sound} 个，需要 {needed} 个。"
        ),
        title,
        plot: ChartPlot::Lines(vec![
            line("outage", "中断", outage(past, lang), BAD, Stroke::Filled, points(IN_OUTAGE, 1.0)),
            line(
                "needed",
                "需要",
                needed.to_string(),
                Tint::NEUTRAL,
                Stroke::Dashed,
                vec![(0.0, needed_y), (1.0, needed_y)],
            ),
            line("sound modules", "完好模块", sound.to_string(), GOOD, Stroke::Plain, points(SOUND_MODULES, y_max)),
        ]),
        table: Vec::new(),
    }
}
