//! The experiments on quorums: how often reads are stale, what "the latest write wins" loses, what sloppy quorums gain
//! and cost, and how many conflicting values remain.

mod theory;
mod trials;

use engine::i18n::Text;
use kit::param;
use kit::scene::Tint;
use kit::session::experiment::{Axis, Experiment, Series, Summary};
use kit::session::{Param, Params};
use kit::sweep::{axis, lines};

#[rustfmt::skip]
const NODES: Param = param!("nodes", 3..=7, default: 3,
    label: ("Replicas (N)", "副本数（N）"),
    help: ("The number of copies.", "副本的数量。"));
#[rustfmt::skip]
const W: Param = param!("w", 1..=3, default: 1,
    label: ("Copies for a write (W)", "写入所需的副本数（W）"),
    help: ("A write waits for this many copies.", "写入要等这么多个副本。"));
#[rustfmt::skip]
static STALE: [Param; 3] = [NODES, W, param!("mean_ms", 1..=30 "ms", default: 10,
    label: ("Mean delay of the write (μ)", "写入的平均延迟（μ）"),
    help: ("The delays are exponential.", "延迟服从指数分布。"))];
#[rustfmt::skip]
static VERSIONS: [Param; 3] = [NODES, W, param!("r", 1..=3, default: 1,
    label: ("Copies for a read (R)", "读取所需的副本数（R）"),
    help: ("A read asks this many random copies.", "读取随机询问这么多个副本。"))];
#[rustfmt::skip]
static SKEW: [Param; 1] = [param!("writes_per_s", 1..=10, default: 2,
    label: ("Writes per second (λ)", "每秒写入次数（λ）"),
    help: ("The rate at the server whose clock is ahead.", "时钟超前的服务器上的写入速率。"))];

const AFTER: Axis = axis(Text::new("Read begins after the write by", "读取比写入晚"), "ms");

fn measured(_: &Params) -> Vec<Series> {
    vec![Series { label: Text::new("measured", "实测"), tint: Tint(5) }]
}

/// The index of the series in an experiment that has only one.
const MEASURED: usize = 0;
// The series of "quorum-stale".
const READS_ONE: usize = 0;
const READS_TWO: usize = 1;
// The series of "quorum-sloppy".
const HOMES_ONLY: usize = 0;
const WITH_STAND_INS: usize = 1;
// The series of "quorum-siblings".
const WITH_DOTS: usize = 0;
const ONE_VECTOR: usize = 1;

/// The colours of the series, in order.
const TINTS: [Tint; 2] = [Tint(5), Tint(3)];

/// The experiments.
pub static EXPERIMENTS: [Experiment; 6] = [
    Experiment {
        id: "quorum-stale",
        title: Text::new("How long reads stay stale", "写入后多久还会读到过时的值"),
        x: AFTER,
        y: axis(Text::new("Share of stale reads", "读到过时值的比例"), ""),
        params: &STALE,
        points: |_| vec![0.0, 2.0, 5.0, 10.0, 15.0, 20.0, 30.0, 40.0],
        series: |_| lines(&TINTS, [Text::new("R = 1", "R = 1"), Text::new("R = 2", "R = 2")]),
        trial: |params, series, after, seed| {
            let r = if series == READS_ONE { 1 } else { 2 };
            Some(trials::one_if(trials::is_stale(params, r, after, seed)))
        },
        summary: Summary::Share,
        theory: &theory::STALE,
        trials: 4_000,
    },
    Experiment {
        id: "quorum-versions",
        title: Text::new("How many versions a read is behind", "读取落后几个版本"),
        x: axis(Text::new("Newest versions", "最新的版本数"), ""),
        y: axis(Text::new("Share of reads that return one of them", "返回其中之一的读取比例"), ""),
        params: &VERSIONS,
        points: |_| vec![1.0, 2.0, 3.0, 4.0, 5.0, 7.0, 10.0],
        series: measured,
        trial: |params, _, versions, seed| Some(trials::one_if(trials::is_within(params, versions as u32, seed))),
        summary: Summary::Share,
        theory: &theory::VERSIONS,
        trials: 4_000,
    },
    Experiment {
        id: "quorum-skew",
        title: Text::new("What is lost if the latest write wins", "“最后写入者胜”会丢掉多少"),
        x: axis(Text::new("The other server's clock is ahead by", "另一台服务器时钟的超前量"), "s"),
        y: axis(Text::new("Share of answered writes that are lost", "已答复却丢失的写入比例"), ""),
        params: &SKEW,
        points: |_| vec![0.1, 0.2, 0.3, 0.5, 0.7, 1.0, 2.0],
        series: measured,
        trial: |params, _, ahead, seed| Some(trials::one_if(trials::is_lost(params, ahead, seed))),
        summary: Summary::Share,
        theory: &theory::SKEW,
        trials: 4_000,
    },
    Experiment {
        id: "quorum-sloppy",
        title: Text::new("What stand-ins are worth", "替补值多少"),
        x: UP,
        y: axis(Text::new("Share of writes that are answered", "得到答复的写入比例"), ""),
        params: &[],
        points: |_| vec![0.5, 0.6, 0.7, 0.8, 0.9, 0.99],
        series: |_| {
            lines(&TINTS, [Text::new("homes only", "只用原有服务器"), Text::new("with two stand-ins", "另有两台替补")])
        },
        trial: |_, series, up, seed| {
            let answered = trials::try_write(series == WITH_STAND_INS, up, seed).is_some();
            Some(trials::one_if(answered))
        },
        summary: Summary::Share,
        theory: &theory::SLOPPY,
        trials: 2_000,
    },
    Experiment {
        id: "quorum-price",
        title: Text::new("What stand-ins cost", "替补的代价"),
        x: UP,
        y: axis(Text::new("Share of reads that miss an answered write", "漏掉已答复写入的读取比例"), ""),
        params: &[],
        points: |_| vec![0.5, 0.6, 0.7, 0.8, 0.9],
        series: measured,
        trial: |_, _, up, seed| {
            let is_sloppy = true;
            let world = trials::try_write(is_sloppy, up, seed)?;
            Some(trials::one_if(trials::misses(world, seed)))
        },
        summary: Summary::Share,
        theory: &theory::PRICE,
        trials: 4_000,
    },
    Experiment {
        id: "quorum-siblings",
        title: Text::new("How many values are left", "最后留下几个值"),
        x: axis(Text::new("Writes of two clients in turn", "两个客户端轮流写入的次数"), ""),
        y: axis(Text::new("Values that a server holds", "一台服务器保存的值"), ""),
        params: &[],
        points: |_| vec![2.0, 4.0, 6.0, 8.0, 10.0],
        series: |_| {
            lines(
                &TINTS,
                [
                    Text::new("a dot for each value", "每个值有自己的点"),
                    Text::new("one vector for all values", "所有值共用一个向量"),
                ],
            )
        },
        trial: |_, series, writes, seed| Some(trials::values_left(series == ONE_VECTOR, writes as u32, seed)),
        summary: Summary::Mean,
        theory: &theory::SIBLINGS,
        trials: 10,
    },
];

const UP: Axis = axis(Text::new("Each server is up with probability", "每台服务器正常的概率"), "");

#[cfg(test)]
mod tests {
    use super::*;
    use testkit::measures;

    #[test]
    fn reads_are_stale_as_often_as_the_formulas_say() {
        let [stale, versions, ..] = &EXPERIMENTS;
        measures(stale, &[], READS_ONE, &[(0.0, 0.667), (10.0, 0.245), (20.0, 0.0902), (40.0, 0.0122)]);
        measures(stale, &[], READS_TWO, &[(0.0, 0.302), (10.0, 0.0408)]);
        measures(stale, &[("w", 2)], READS_ONE, &[(0.0, 0.302)]);
        measures(stale, &[("w", 2)], READS_TWO, &[(0.0, 0.0)]);
        measures(stale, &[("nodes", 5), ("w", 2)], READS_TWO, &[(0.0, 0.222)]);
        measures(versions, &[], MEASURED, &[(1.0, 0.333), (2.0, 0.556), (3.0, 0.704), (5.0, 0.868), (10.0, 0.983)]);
        measures(versions, &[("nodes", 5), ("w", 2), ("r", 2)], MEASURED, &[(2.0, 0.91)]);
    }

    #[test]
    fn clocks_stand_ins_and_dots_have_their_known_effects() {
        let [.., skew, sloppy, price, siblings] = &EXPERIMENTS;
        measures(skew, &[], MEASURED, &[(0.1, 0.181), (0.5, 0.632), (1.0, 0.865)]);
        measures(sloppy, &[], HOMES_ONLY, &[(0.7, 0.784), (0.9, 0.972)]);
        measures(sloppy, &[], WITH_STAND_INS, &[(0.7, 0.969), (0.9, 0.9995)]);
        measures(price, &[], MEASURED, &[(0.7, 0.0728)]);
        measures(siblings, &[], WITH_DOTS, &[(4.0, 2.0), (10.0, 2.0)]);
        measures(siblings, &[], ONE_VECTOR, &[(4.0, 4.0), (10.0, 10.0)]);
    }

    #[test]
    fn the_common_mistakes_are_far_off() {
        testkit::mistakes_differ(&EXPERIMENTS);
    }
}
