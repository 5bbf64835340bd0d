//! The properties: intervals contain true time, and later writes get larger stamps. Both assume that the time server is
//! right, and that no clock drifts by more than the allowance. Once an assumption is broken, `unless` withdraws the
//! guarantee, and `regardless` still reports whether it would have been violated.

use crate::ClockSyncLesson as This;
use crate::clocks::{Step, client, interval, is_outside, is_time_server_wrong, ms, runaway, server, true_us};
use crate::protocol::ClockSync;
use crate::setup::BROKEN;
use engine::checks::{Kind, Watch, sometimes};
use engine::i18n::{Text, text};
use engine::sim::{Micros, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Service, Tolerance};
use kit::{PropertyRow, answers, given, property, settles, stateful_monitor};

#[rustfmt::skip]
const CONTAINS: PropertyRow = ("contains", Kind::Always, Text::new("Intervals contain true time", "区间包含真实时间"), Text::new(
    "True time lies within the interval of every server that has synchronised.",
    "每台同步过的服务器，其区间都包含真实时间。"));
#[rustfmt::skip]
const ORDER: PropertyRow = ("order", Kind::Always, Text::new("Later writes have larger stamps", "后写的时间戳更大"), Text::new(
    "A write that begins after another was answered gets a larger stamp.",
    "一次写入得到答复之后才开始的写入，会得到更大的时间戳。"));
#[rustfmt::skip]
const SYNCHRONISED: PropertyRow = ("synchronised", Kind::Eventually, Text::new("Servers get an interval", "服务器终会得到区间"), Text::new(
    "After the last fault, every server runs and has an interval.",
    "最后一次故障之后，每台服务器都在运行，并且有自己的区间。"));
#[rustfmt::skip]
const ANSWERED: PropertyRow = ("answered", Kind::Eventually, Text::new("Writes are answered", "写入终会得到答复"), Text::new(
    "After the last fault, the client has no write that still waits. If it lost one in a crash, a later one is answered.",
    "最后一次故障之后，客户端没有仍在等待的写入。如果它在崩溃中丢了一次写入，之后的写入会得到答复。"));

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<ClockSync>] = &[Service::new("answered")];
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "order",
            "A write that begins after another was answered gets a larger stamp.",
            "一次写入得到答复之后才开始的写入，时间戳更大。",
        ),
        Promise::new(
            "contains",
            "True time is within the interval that a server states.",
            "真实时间总在服务器给出的区间之内。",
        ),
    ];
    const REQUEST_BYTES: usize = 32;
    /// Servers keep nothing on disk.
    const TOLERATE_WIPES: &'static [&'static str] = &["contains"];
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["mode" = "commit", "allowance_ppm" = 50_000, "poll_ms" = 3_000, "latency_ms" = 1],
        given!["mode" = "commit", "allowance_ppm" = 0, "poll_ms" = 60_000],
    ];

    fn properties(params: &Params) -> Vec<Watch<ClockSync>> {
        let all_have_one = Text::new("Every server has an interval.", "每台服务器都有区间。");
        // `unless` changes only the verdict. The monitor itself must fall silent once an assumption was broken.
        let contains = stateful_monitor(|was_broken: &mut bool, world, step| {
            *was_broken |= broken_assumption(world, step).is_some();
            misses_true_time(world, step).filter(|_| !*was_broken)
        });
        let mut all = vec![
            property(CONTAINS, contains).unless(sometimes(broken_assumption)).regardless(sometimes(misses_true_time)),
            property(SYNCHRONISED, settles(all_have_one, all_have_intervals)),
        ];
        if Self::protocol(params).has_writes {
            let order = stateful_monitor(|(was_broken, last): &mut (bool, Option<i64>), world, step| {
                *was_broken |= broken_assumption(world, step).is_some();
                stamps_out_of_order(last, world, step).filter(|_| !*was_broken)
            });
            let is_done = Text::new("No write waits.", "没有写入在等待。");
            all.push(
                property(ORDER, order)
                    .unless(sometimes(broken_assumption))
                    .regardless(stateful_monitor(stamps_out_of_order)),
            );
            all.push(property(ANSWERED, settles(is_done, |world| client(world).is_some_and(|it| it.queue.is_empty()))));
        }
        all
    }

    fn tolerance(world: &World<ClockSync>, _: Micros) -> Option<Tolerance<ClockSync>> {
        Some(crate::tolerance::declared(world))
    }
}

fn all_have_intervals(world: &World<ClockSync>) -> bool {
    world.protocol().server_ids().all(|id| server(world, id).is_some_and(|it| it.sample.is_some()))
}

fn broken_assumption(world: &World<ClockSync>, _: Step) -> Option<Text> {
    match runaway(world) {
        Some(id) => Some(text!("S{}'s clock drifted by more than the allowance.", "S{} 的时钟漂移超过了上限。", id.0)),
        None => is_time_server_wrong(world).then(|| Text::new("T's clock was changed.", "T 的时钟被改动了。")),
    }
}

fn misses_true_time(world: &World<ClockSync>, _: Step) -> Option<Text> {
    let id = world.protocol().server_ids().find(|id| is_outside(world, *id))?;
    let (it, now) = (interval(world, id)?, true_us(world));
    // The distance in milliseconds is rounded up, so that the text never says "0 ms".
    let by = ((it.earliest_us - now).max(now - it.latest_us) + 999) / 1_000;
    Some(match now > it.latest_us {
        true => {
            text!("S{}'s interval ends {by} ms before true time.", "S{} 的区间比真实时间早 {by} ms 就结束了。", id.0)
        }
        false => {
            text!("S{}'s interval begins {by} ms after true time.", "S{} 的区间比真实时间晚 {by} ms 才开始。", id.0)
        }
    })
}

/// Reports a stamp that is not larger than the `last` one. That suffices, because the client begins a write only when
/// the previous one is answered, or lost in a crash.
fn stamps_out_of_order(last: &mut Option<i64>, world: &World<ClockSync>, step: Step) -> Option<Text> {
    let stamp_us = answers(step).find_map(|(.., reply)| reply)?.stamp_us;
    let earlier_us = last.replace(stamp_us).filter(|earlier_us| *earlier_us >= stamp_us)?;
    // A client that has lost its disk uses a number again, and gets the answer to the earlier write.
    if earlier_us == stamp_us && world.last_data_loss().is_some() {
        return Some(text!(
            "A write got the same stamp, {}, as one that was answered before it began. It needed a larger one.",
            "一次写入的时间戳是 {}，与它开始之前就已得到答复的一次写入相同，而它本应更大。",
            ms(stamp_us)
        ));
    }
    Some(text!(
        "A write got the stamp {}, although it began after the answer to one with the stamp {}.",
        "一次写入的时间戳是 {}，可它是在时间戳为 {} 的写入得到答复之后才开始的。",
        ms(stamp_us),
        ms(earlier_us)
    ))
}
