//! The chart under the stage: the silence of the server that is closest to its deadline, and that deadline.
//!
//! A server's silence is the time since its last heartbeat arrived. At its deadline, `fresh_until`, it is suspected.

use super::super::HeartbeatLesson;
use crate::protocol::{Heartbeat, LocalUs};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::scene::{Chart, ChartLine, ChartPlot, Stroke, Tint};
use kit::session::{Past, Picture, Sample, Sampling};

/// The data sampled from a run for the chart.
pub const SAMPLING: Sampling<Heartbeat> = Sampling { every: Micros::from_ms(10), read };
/// How much time the chart shows where there is no history strip.
const SHOWN: Micros = Micros::from_ms(1_500);

/// How long a server stays in the chart after its deadline, so that its silence visibly crosses the allowed line.
const OVERDUE_US: LocalUs = 60_000;

// The columns of a sample that are drawn as lines.
const SILENCE_MS: usize = 0;
const ALLOWED_MS: usize = 1;
/// The sample while there is no server to show.
const NO_SERVER: Sample = [0; 3];
/// The height of the chart, as a multiple of the longest allowed silence.
const HEADROOM: f64 = 1.2;

/// Samples the server that is closest to its deadline: its silence, the allowed silence, and its number, counted from
/// one.
fn read(world: &World<Heartbeat>) -> Sample {
    let id = world.protocol().monitor();
    let Some(monitor) = world.node(id).and_then(|node| node.monitor()) else {
        return NO_SERVER;
    };
    let now = super::plates::clock(world, id);
    let ms = |us: LocalUs| u32::try_from(us / 1_000).unwrap_or(0);
    let numbered = (1..).zip(&monitor.servers);
    let candidates = numbered.filter(|(_, watched)| watched.trusted || now < watched.fresh_until + OVERDUE_US);
    let heard = candidates.filter_map(|(number, watched)| Some((number, watched, watched.heard_at?)));
    let closest = heard.min_by_key(|(_, watched, _)| watched.fresh_until);
    closest.map_or(NO_SERVER, |(number, watched, heard_at)| {
        let (silence_ms, allowed_ms) = (ms(now - heard_at), ms(watched.fresh_until - heard_at));
        [silence_ms, allowed_ms, number]
    })
}

/// Draws the actual and the allowed silence over time, under the name of the server that is sampled now.
pub fn chart(world: &World<Heartbeat>, past: &Past<'_>, lang: Lang) -> Chart {
    let deadlines = past.points(SHOWN, &|at| f64::from(past.at(at)[ALLOWED_MS]));
    let top_ms = deadlines.iter().fold(1.0, |most, (_, allowed_ms)| allowed_ms.max(most)) * HEADROOM;
    let [silence, allowed, number] = past.here();
    let line = |column: usize, label, value: u32, tint, stroke| ChartLine {
        label,
        value: format!("{value} ms"),
        tint,
        stroke,
        points: past.points(SHOWN, &|at| (f64::from(past.at(at)[column]) / top_ms).min(1.0)),
    };
    let [allowed_label, silence_label] = [lang.pick("allowed", "允许"), lang.pick("silence", "静默")];
    let server_index = number.checked_sub(1).and_then(|index| u16::try_from(index).ok());
    let title = match server_index {
        Some(index) => {
            let name = HeartbeatLesson::name(world, NodeId(index));
            say!(lang, "next deadline: {name}", "最先到期：{name}")
        }
        None => say!(lang, "silence of servers", "服务器的静默时间"),
    };
    Chart {
        words: say!(
            lang,
            "{title}. Silent for {silence} ms; the monitor allows {allowed} ms.",
            "{title}。已静默 {silence} 毫秒，监控器允许 {allowed} 毫秒。"
        ),
        title,
        plot: ChartPlot::Lines(vec![
            line(ALLOWED_MS, allowed_label, allowed, Tint::NEUTRAL, Stroke::Dashed),
            line(SILENCE_MS, silence_label, silence, super::SUSPECTED, Stroke::Plain),
        ]),
        table: vec![(silence_label, format!("{silence} ms")), (allowed_label, format!("{allowed} ms"))],
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::HeartbeatLesson;
    use engine::sim::{Input, NodeFault};
    use kit::entry::Opening;
    use kit::session::Params;

    /// The chart of a run with this timeout, a while after S1 crashed.
    fn chart_after_crash(mode: i64, silent_ms: u64) -> Chart {
        let entry = Opening::of::<HeartbeatLesson>();
        let params = Params::defaults(entry.params).with(entry.params, "mode", mode);
        let run = (entry.open)(params.expect("there is such a timeout"), 1);
        let mut run = run.expect("it can be opened");
        run.set_questions(false);
        run.advance(Micros::from_s(3), u32::MAX);
        let crash = Input::node(NodeId(0), NodeFault::Crash);
        run.inject(crash).expect("it runs");
        run.advance(Micros::from_ms(3_000 + silent_ms), u32::MAX);
        run.chart(Lang::En).expect("every run has a chart")
    }

    #[test]
    fn a_server_that_is_silent_comes_ever_closer_to_its_deadline() {
        let (fixed, phi) = (0, 1);
        for (mode, allowed_ms) in [(fixed, 340..=360), (phi, 140..=200)] {
            let chart = chart_after_crash(mode, 130);
            assert_eq!(chart.title, "next deadline: S1");
            let ms = |column: usize| {
                let (_, value) = &chart.table[column];
                let number = value.trim_end_matches(" ms").parse::<u32>();
                number.expect("it is a number of milliseconds")
            };
            assert!(ms(SILENCE_MS) >= 110, "{:?}", chart.table);
            assert!(allowed_ms.contains(&ms(ALLOWED_MS)), "{:?}", chart.table);
        }
        let later = chart_after_crash(fixed, 1_000);
        assert_ne!(later.title, "next deadline: S1", "it is suspected");
    }
}
