//! The chart under the stage: how many requests there were, and how many of them the collector has kept.

use super::super::parts::{disk, stored};
use crate::protocol::{COLLECTOR, Count, Disk, Message, Timer, Tracing, USER, is_in_share};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, World};
use kit::scene::{Chart, ChartBar, ChartPlot};
use kit::session::Sampling;
use kit::timer_arc;

/// A lesson has a chart only if it samples its run. This chart needs only the present, so the samples are all zero.
pub const SAMPLING: Sampling<Tracing> = Sampling { every: Micros::from_s(1), read: |_| [0; 3] };

/// Two bars of kept traces per answered request: one for all requests, and one for those that failed.
pub fn chart(world: &World<Tracing>, lang: Lang) -> Chart {
    let count = |id, field: fn(&Disk) -> Count| disk(world, id).map_or(Count::default(), field);
    let mut answered = count(USER, |disk| disk.answered);
    let mut kept = count(COLLECTOR, |disk| disk.kept);
    // The disks lag behind what the stage shows, so two corrections follow. First, answers on their way to the user.
    for flight in world.in_flight().values().filter(|it| it.to == USER) {
        if let Message::Answer { ok, .. } = &*flight.payload {
            answered.all += 1;
            answered.failed += u32::from(!*ok);
        }
    }
    // Second, undecided traces whose id falls in the sampled share, since the collector is sure to keep them.
    let percent = world.protocol().percent.unwrap_or(100);
    for root in stored(world).iter().filter(|span| span.parent.is_none() && is_in_share(span.trace, percent)) {
        let is_undecided =
            world.slot(COLLECTOR).is_some_and(|slot| timer_arc(slot, &Timer::Decide(root.trace)).is_some());
        if is_undecided {
            kept.all += 1;
            kept.failed += u32::from(root.failed);
        }
    }
    let bar = |label: &str, kept: u32, total: u32| ChartBar {
        label: label.to_owned(),
        value: format!("{kept}/{total}"),
        share: f64::from(kept.min(total)) / f64::from(total.max(1)),
        own: false,
    };
    let bars = vec![
        bar(lang.pick("all", "全部"), kept.all, answered.all),
        bar(lang.pick("failed", "失败"), kept.failed, answered.failed),
    ];
    let title = lang.pick("Requests that C has kept", "C 保留的请求");
    let (all, failed) = (bars[0].value.clone(), bars[1].value.clone());
    Chart {
        words: say!(lang, "{title}: all {all}, failed {failed}", "{title}：全部 {all}，失败 {failed}"),
        title: title.to_owned(),
        table: vec![(lang.pick("kept", "保留"), all), (lang.pick("failed, kept", "失败且保留"), failed)],
        plot: ChartPlot::Bars(bars),
    }
}
