//! The experiment: how often a number is taken twice, on a network that copies messages.

use crate::protocol::{MyProtocol, Next, RECEIVER, SENDER};
use engine::i18n::Text;
use engine::sim::{Micros, World};
use kit::scene::Tint;
use kit::session::Params;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::sweep::axis;

// The indexes of the series.
const WITHOUT_CHECK: usize = 0;
const WITH_CHECK: usize = 1;

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 1] = [Experiment {
    id: "my-protocol-twice",
    title: Text::new("How often a number is taken twice", "数字被重复接收的频率"),
    x: axis(Text::new("Messages that are copied", "被复制的消息"), "%"),
    y: axis(Text::new("Share of numbers taken twice", "被重复接收的数字所占比例"), ""),
    params: &[],
    points: |_| vec![0.0, 10.0, 25.0, 50.0],
    series: |_| vec![
        Series { label: Text::new("without the check", "不检查数字"), tint: Tint(5) },
        Series { label: Text::new("with the check", "检查数字"), tint: Tint(3) },
    ],
    trial: is_taken_twice,
    summary: Summary::Share,
    // The tests compare the measured points with these formulas.
    theory: &[
        Theory {
            label: Text::new("every copy counts", "每个副本都被接收"), tint: Tint(5),
            about: Some(WITHOUT_CHECK), value: |_, percent| Some(percent / 100.0),
        },
        Theory {
            label: Text::new("no copy counts", "副本都被忽略"), tint: Tint(3),
            about: Some(WITH_CHECK), value: |_, _| Some(0.0),
        },
    ],
    trials: 1_000,
}];

/// One trial runs the lesson's own protocol.
fn is_taken_twice(_: &Params, series: usize, percent: f64, seed: u64) -> Option<f64> {
    let protocol = MyProtocol { takes_all: series == WITHOUT_CHECK, period: Micros::ZERO };
    let mut config = kit::world(seed, Micros::from_ms(100));
    config.link.duplication_ppm = (percent * 10_000.0) as u32;
    let mut world = World::new(protocol, config);
    while world.step(&mut ()) {}
    world.apply(&kit::ask(SENDER, &Next), Micros::ZERO, &mut ());
    while world.step(&mut ()) {}
    Some(f64::from(world.slot(RECEIVER)?.disk.taken > 1))
}
