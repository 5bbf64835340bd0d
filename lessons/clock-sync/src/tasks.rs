//! The tasks on clocks: make a synchronised clock wrong, push true time out of an interval, and lengthen or break the
//! commit wait. Also the runs that refute common mistakes, such as that a synchronised clock is exact.

use crate::ClockSyncLesson as This;
use crate::clocks::{Step, error_us, interval, is_outside, ms, touches_clock};
use crate::protocol::{ClockSync, Note, S1};
use engine::sim::{What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, inputs, mistake, noted, task, when};

const WRONG_MS: i64 = 50;
const SLOW_TRIP_MS: i64 = 200;
const EVEN_ERROR_MS: i64 = 5;
const LONG_WAIT_MS: i64 = 1_000;

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<ClockSync>> {
    vec![
        task!("wrong", settings: ["variant" = "none", "mode" = "sync"], |_, step, it: Progress| {
            never step.iter().any(touches_clock) => ("no clock is set, sped up or slowed", "没有时钟被拨动、加快或减慢");
            it.error >= WRONG_MS
                => ("a reply leaves S1 {WRONG_MS} ms wrong (last: {} ms)", "一条回复让 S1 相差 {WRONG_MS} ms（上次：{} ms）", it.error);
        }),
        task!("even", settings: ["variant" = "none", "mode" = "sync", "latency_ms" = 10], |_, step, it: Progress| {
            never step.iter().any(touches_clock) => ("no clock is set, sped up or slowed", "没有时钟被拨动、加快或减慢");
            it.trip >= SLOW_TRIP_MS
                => ("a round trip takes {SLOW_TRIP_MS} ms (last: {} ms)", "往返用时达到 {SLOW_TRIP_MS} ms（上次：{} ms）", it.trip);
            it.error <= EVEN_ERROR_MS
                => ("it leaves S1 at most {} ms wrong (last: {} ms)", "S1 随后相差不超过 {} ms（上次：{} ms）", EVEN_ERROR_MS, it.error);
        }),
        task!("escape", settings: ["variant" = "none", "mode" = "sync"], |world, _| {
            milestone interval(world, S1).is_some() => ("S1 has an interval", "S1 有了区间");
            // Clocks also drift between steps, but only steps are graded. `once` ticks this line only at a step.
            once is_outside(world, S1) => ("true time is outside it", "真实时间在区间之外");
        }),
        task!("wait", settings: ["variant" = "none", "mode" = "commit", "allowance_ppm" = 10_000], |_, step, it: Progress| {
            never step.iter().any(touches_clock) => ("no clock is set, sped up or slowed", "没有时钟被拨动、加快或减慢");
            milestone once it.width >= LONG_WAIT_MS => ("a write is stamped while the interval is a second wide", "打时间戳时区间宽达一秒");
            it.has_waited_long => ("it is answered after a second's wait", "它等待一秒之后得到答复");
        }),
        task!("reverse", settings: ["variant" = "no-wait", "mode" = "commit"], breaks "order"),
        task!("build-interval", settings: ["rule" = "interval", "variant" = "none", "mode" = "sync"], |world, step| {
            milestone interval(world, S1).is_some() => ("S1 has an interval", "S1 有了区间");
            tells_time_on_request(step) => ("S1 tells the time when you ask it", "S1 应你的请求报出时间");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<ClockSync>> {
    vec![
        mistake!("exact", script: "wrong", settings: [], solves "wrong"),
        mistake!("repeat", script: "repeat", settings: [], when(is_wrong_without_offset)),
        mistake!("stamps", script: "variant.no-wait", settings: ["variant" = "no-wait", "mode" = "commit"], breaks "order"),
    ]
}

/// What the tasks need to know of a run, in milliseconds.
#[derive(Clone, Hash, Default)]
struct Progress {
    /// The round trip of the last measurement.
    trip: i64,
    /// The error that it left.
    error: i64,
    /// The width of the interval at the last stamp.
    width: i64,
    has_waited_long: bool,
}

impl Memory<ClockSync> for Progress {
    fn observe(&mut self, _: &World<ClockSync>, step: Step) {
        for record in step {
            let What::Noted { note, .. } = record.what else { continue };
            match note {
                Note::Synchronised { trip_us, estimate_us, .. } => {
                    self.trip = ms(trip_us);
                    self.error = ms(estimate_us - record.at.0 as i64).abs();
                }
                Note::Stamped { width_us, .. } => self.width = ms(width_us),
                // A pause also makes a write wait, so a wait counts only up to the interval's width.
                Note::Committed { waited_us, .. } => {
                    self.has_waited_long |= ms(waited_us).min(self.width) >= LONG_WAIT_MS
                }
                _ => {}
            }
        }
    }
}

/// A server also reads the time by itself, in a step without an input.
fn tells_time_on_request(step: Step) -> bool {
    inputs(step).next().is_some() && noted(step, |_, note| matches!(note, Note::Read { .. }))
}

/// S1 finds nothing to correct, and yet is wrong.
fn is_wrong_without_offset(world: &World<ClockSync>, step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Synchronised { offset_us: 0, .. }))
        && ms(error_us(world, S1)).abs() >= WRONG_MS
}
