//! The experiment: how many messages one decision takes in PBFT, compared with simply trusting the primary.

use crate::protocol::{CLIENT, Pbft, Request, Variant};
use engine::i18n::Text;
use engine::sim::{Micros, What, World};
use kit::ask;
use kit::scene::Tint;
use kit::session::Params;
use kit::session::experiment::{Experiment, Series, Summary, Theory};
use kit::sweep::axis;

// The indexes of the series.
const WITH_VOTES: usize = 0;
const WITHOUT_VOTES: usize = 1;

#[rustfmt::skip]
pub static EXPERIMENTS: [Experiment; 1] = [Experiment {
    id: "pbft-messages",
    title: Text::new("What distrust costs", "不信任的代价"),
    x: axis(Text::new("Replicas (n)", "副本数（n）"), ""),
    y: axis(Text::new("Messages among replicas", "副本之间的消息数"), ""),
    params: &[],
    points: |_| vec![4.0, 7.0, 10.0, 16.0, 22.0, 31.0],
    series: |_| vec![
        Series { label: Text::new("PBFT", "PBFT"), tint: Tint(4) },
        Series { label: Text::new("a trusted primary, without votes", "信任主节点，不投票"), tint: Tint(3) },
    ],
    trial: messages,
    summary: Summary::Mean,
    theory: &[
        Theory {
            label: Text::new("2n(n − 1)", "2n(n − 1)"), tint: Tint(4),
            about: Some(WITH_VOTES), value: |_, n| Some(2.0 * n * (n - 1.0)),
        },
        Theory {
            label: Text::new("n − 1", "n − 1"), tint: Tint(3),
            about: Some(WITHOUT_VOTES), value: |_, n| Some(n - 1.0),
        },
    ],
    trials: 3,
}];

/// Counts the messages between replicas for one decision without faults.
fn messages(_: &Params, series: usize, replicas: f64, seed: u64) -> Option<f64> {
    let protocol = Pbft {
        replicas: replicas as u16,
        waits_for_all: false,
        votes: series == WITH_VOTES,
        liars: 0,
        timeout: Micros::from_s(1),
        variants: Variant::None.into(),
    };
    let mut world = World::new(protocol, kit::world(seed, Micros::from_ms(50)));
    let mut records = Vec::new();
    world.run_until(Micros::ZERO, &mut ());
    world.apply(&ask(CLIENT, &Request::Send), Micros::ZERO, &mut ());
    while world.step(&mut records) {}
    Some(
        records
            .iter()
            .filter(|it| matches!(it.what, What::Sent { from, to, .. } if from != CLIENT && to != CLIENT))
            .count() as f64,
    )
}
