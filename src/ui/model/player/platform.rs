//! The player's access to its environment. The page implements it with browser APIs, and tests with fixed values.

use crate::session::{Advance, Session};
use crate::sim::{Input, Micros, NodeId};

pub struct Platform {
    /// Advances a run towards a time, as far as one frame's budget allows.
    pub advance: fn(&mut Session, Micros) -> Advance,
    /// The real time, in milliseconds.
    pub now_ms: fn() -> f64,
    pub prefers_reduced_motion: fn() -> bool,
    pub is_phone: fn() -> bool,
    /// Whether the learner last left the inspector open, and the screen has room for it.
    pub prefers_inspector: fn() -> bool,
    /// Whether the learner has expanded the optional prediction question that free play offers.
    pub is_guess_unfolded: fn() -> bool,
    /// Maps a seed to a per-student seed if the course uses those. Otherwise it returns the seed unchanged.
    pub student_seed: fn(u64) -> u64,
    pub random_seed: fn() -> u64,
    /// The inputs that undo all ongoing faults. There are none until `Effect::FetchRepairs` has completed.
    pub repairs: fn(&Session) -> Vec<Input>,
    /// The length of the link between two nodes, as it is drawn.
    pub link_length_px: Box<dyn Fn(NodeId, NodeId) -> f64>,
}

impl Platform {
    /// Starts a time budget. The returned function says whether it is used up, or the system's clock has jumped.
    pub fn budget(&self, length_ms: f64) -> impl Fn() -> bool + use<> {
        let now_ms = self.now_ms;
        let start_ms = now_ms();
        move || (now_ms() - start_ms).abs() >= length_ms
    }
}
