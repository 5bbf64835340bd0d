//! What is kept only because it was released. Netsplit uses none of it, and the documentation hides it.
#![allow(deprecated)]

pub mod cuts;
pub mod labels;
pub mod positional;
mod positional_macros;
pub mod renamed;
pub mod values;

use crate::entry::{Opening, first_run};
use crate::scene::Scene;
use crate::session::Built;
use engine::i18n::Lang;
use engine::sim::{Micros, NodeId};

/// A moment of a run.
#[deprecated(note = "take the scene of `first_run`")]
pub struct Glimpse {
    /// The scene to show.
    pub scene: Scene,
    /// The nodes that partitions are made of.
    pub servers: Vec<NodeId>,
    /// When.
    pub at: Micros,
}

/// The picture of a lesson at its snapshot time; `None` if it cannot be opened with its defaults.
#[deprecated(note = "take the scene of `first_run`")]
pub fn glimpse(entry: &Opening, lang: Lang) -> Option<Glimpse> {
    let run = first_run(entry)?;
    let servers = run.nodes().into_iter().filter(|(_, _, server)| *server);
    Some(Glimpse {
        servers: servers.map(|(id, ..)| id).collect(),
        scene: run.scene(Micros::ZERO, lang),
        at: run.status().now,
    })
}

impl Built {
    /// The same lines but for one: chosen if it was not.
    #[doc(hidden)]
    #[deprecated(note = "flip the line's bit in `chosen`")]
    pub const fn with_other(&self, place: usize) -> Self {
        Self { rule: self.rule, chosen: self.chosen ^ (1 << place) }
    }
}
