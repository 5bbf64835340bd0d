//! What plays a run: the story player, runs side by side, and stored runs.

mod conditions;
pub(super) mod in_flight;
pub(super) mod log_reader;
pub(super) mod node_table;
pub(super) mod reader;
pub(super) mod reading_clock;
pub(super) mod remedies;
pub(super) mod side_by_side;
#[cfg(not(target_arch = "wasm32"))]
pub(super) mod stored;
pub(super) mod story_player;
pub(super) mod without;
