//! The experiments: the losses of last-writer-wins, the speed of gossip, and the effect of delivery guarantees.

#[cfg(test)]
mod tests;
mod theory;
mod trials;

use crate::protocol::Gossip;
use engine::i18n::Text;
use kit::param;
use kit::scene::Tint;
use kit::session::Param;
use kit::session::experiment::{Axis, Experiment, Summary, Theory};
use kit::sweep::{axis, lines, wrong};

// The series of the experiment on last-writer-wins.
const LAST_WRITER_WINS: usize = 0;
const G_COUNTER: usize = 1;

// The first series of the experiment on gossip.
const PUSH: usize = 0;
const PULL: usize = 1;

// The first series of the experiment on delivery. The last one sends states.
const SENT_ONCE: usize = 0;
const RESENT: usize = 1;
const DEDUPLICATED: usize = 2;

#[rustfmt::skip]
static REPLICAS: [Param; 1] = [param!("nodes", 2..=8, default: 2,
    label: ("Replicas (n)", "副本数（n）"),
    help: ("Each addition goes to a random replica.", "每次累加随机选择一个副本。"))];
#[rustfmt::skip]
static DUPLICATION: [Param; 1] = [param!("duplication", 0..=50 "%", default: 0,
    label: ("Duplication (d)", "重复率（d）"),
    help: ("It applies only to operations that are sent once.", "仅作用于只发送一次的操作。"))];

/// The colours of the series, in order.
const TINTS: [Tint; 4] = [Tint(5), Tint(3), Tint(2), Tint(7)];

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 3] = [
    Experiment {
        id: "counter-lww",
        title: Text::new("The losses of last-writer-wins", "“最后写入者胜”的损失"),
        x: Axis { log: true, label: Text::new("Additions per round (L)", "每轮的累加次数（L）"), unit: "" },
        y: axis(Text::new("Share of additions lost", "丢失的累加所占比例"), ""),
        params: &REPLICAS,
        points: |_| vec![0.1, 0.2, 0.5, 1.0, 2.0, 3.0, 5.0, 10.0],
        series: |_| lines(&TINTS, [Text::new("last writer wins", "最后写入者胜"), Text::new("G-counter", "G-Counter（只增）")]),
        trial: |params, series, load, seed| {
            Some(trials::lost_share(series == LAST_WRITER_WINS, params.count(&REPLICAS, "nodes"), load, seed))
        },
        summary: Summary::Mean,
        theory: &[
            Theory { label: Text::new("last writer wins, in theory", "最后写入者胜：理论值"),
                tint: TINTS[LAST_WRITER_WINS], about: Some(LAST_WRITER_WINS),
                value: |params, load| Some(theory::lost_share(params.count(&REPLICAS, "nodes"), load)) },
            Theory { label: Text::new("nothing lost", "毫无丢失"),
                tint: TINTS[G_COUNTER], about: Some(G_COUNTER), value: |_, _| Some(0.0) },
            wrong(Text::new("“Only one replica counts”", "“只有一个副本算数”"),
                |params, _| Some(1.0 - 1.0 / f64::from(params.count(&REPLICAS, "nodes")))),
        ],
        trials: 4_000,
    },
    Experiment {
        id: "counter-gossip",
        title: Text::new("The speed of gossip", "Gossip 的传播速度"),
        x: Axis { log: true, label: Text::new("Replicas (n)", "副本数（n）"), unit: "" },
        y: axis(Text::new("Rounds to reach all replicas", "传遍所有副本所需的轮数"), ""),
        params: &[],
        points: |_| vec![2.0, 3.0, 4.0, 6.0, 8.0, 12.0, 16.0, 32.0],
        series: |_| lines(&[TINTS[0], TINTS[1], TINTS[2], Tint(1)], [
            Text::new("push", "推"), Text::new("pull", "拉"), Text::new("push and pull", "推拉结合"),
            Text::new("push and pull, pulls first", "推拉结合，先拉后推"),
        ]),
        trial: |_, series, n, seed| trials::rounds(series, n as u16, seed),
        summary: Summary::Mean,
        theory: &[
            Theory { label: Text::new("push, exact mean", "推：精确期望"),
                tint: TINTS[PUSH], about: Some(PUSH),
                value: |_, n| Some(theory::rounds(Gossip::Push, n)) },
            Theory { label: Text::new("pull, exact mean", "拉：精确期望"),
                tint: TINTS[PULL], about: Some(PULL),
                value: |_, n| Some(theory::rounds(Gossip::Pull, n)) },
            wrong(Text::new("“Push doubles every round”", "“推：每轮翻一倍”"),
                |_, n| Some(libm::log(n) / core::f64::consts::LN_2)),
            // Beyond 12 replicas, this curve would flatten all the others.
            Theory { label: Text::new("“Push informs one per round”", "“推：每轮只多一个”"), tint: TINTS[3], about: None,
                value: |_, n| (n <= 12.0).then_some(n - 1.0) },
        ],
        trials: 1_000,
    },
    Experiment {
        id: "counter-delivery",
        title: Text::new("How often one addition counts", "一次累加被计入几次"),
        x: axis(Text::new("Probability of message loss (q)", "消息丢失概率（q）"), ""),
        y: axis(Text::new("Times counted at the other replica", "在另一个副本上计入的次数"), ""),
        params: &DUPLICATION,
        points: |_| vec![0.0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6],
        series: |_| lines(&TINTS, [Text::new("sent once", "只发一次"), Text::new("resent", "重发"), Text::new("resent and deduplicated", "重发并去重"), Text::new("states", "状态")]),
        trial: |params, series, loss, seed| {
            trials::times_counted(series, loss, params.count(&DUPLICATION, "duplication"), seed)
        },
        summary: Summary::Mean,
        theory: &[
            Theory { label: Text::new("sent once, in theory", "只发一次：理论值"),
                tint: TINTS[SENT_ONCE], about: Some(SENT_ONCE),
                value: |params, loss| Some((1.0 - loss) * (1.0 + f64::from(params.count(&DUPLICATION, "duplication")) / 100.0)) },
            Theory { label: Text::new("resent, in theory", "重发：理论值"),
                tint: TINTS[RESENT], about: Some(RESENT),
                value: |_, loss| Some(1.0 / (1.0 - loss)) },
            wrong(Text::new("“Resending alone is enough”", "“只要重发就够了”"),
                |_, _| Some(1.0)),
        ],
        trials: 4_000,
    },
];
