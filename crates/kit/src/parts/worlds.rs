//! Helpers for setting up a run: its network, its protocol variants, and its nodes' positions.

use crate::scene::Point;
use crate::session::{Param, Params, Place, VARIANT};
use engine::protocols::variants::{Variant, Variants};
use engine::sim::{Latency, LinkSettings, Micros, WorldConfig};

/// A world whose messages take between half and one and a half of this mean.
pub fn world(seed: u64, mean: Micros) -> WorldConfig {
    let latency = Latency::Uniform(Micros(mean.0 / 2), Micros(mean.0 + mean.0 / 2));
    WorldConfig { seed, link: LinkSettings::with_latency(latency) }
}

/// The variants that are switched on in a run: the one that the parameter [`VARIANT`] selects from `all`, plus any that
/// follow from a rule which the learner has built in a task.
pub fn variants<V: Variant>(params: &Params, specs: &'static [Param], all: &[V]) -> Variants<V> {
    let selected = params.place(specs, VARIANT, all).into();
    let built = params.built(specs).map_or(0, |built| built.variants());
    Variants::of_bits(built).and(selected)
}

/// A node's position and size for each point, all with the same radius.
pub fn placed(points: Vec<Point>, radius: f64) -> impl Iterator<Item = Place> {
    points.into_iter().map(move |at| Place { at, radius })
}
