//! The released names of helpers that now have plainer ones.

pub use crate::parts::{
    bilingual as both, can_deliver as hears, can_talk as talks, count_as_u32 as number, count_reachable as reach,
    event_monitor as seen, find_in_notes as told, join_with as strung, node_option_index as option_of,
    node_options as named, progress_monitor as progress, runs_at_full_speed as is_well, stateful_monitor as remember,
    stateful_note_monitor as remember_notes, timer_arc as arc,
};
