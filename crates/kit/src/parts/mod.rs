//! The toolkit shared by all lessons: tables as data, goals, monitors, actions, and rows of the State tab.

mod acts;
mod asking;
mod boxes;
mod checklist;
mod elections;
mod goals;
mod histories;
pub mod layouts;
mod lists;
mod monitors;
mod odds;
mod options;
mod phrases;
mod records;
mod redirects;
mod request_numbers;
mod row_tables;
mod rows;
mod settings;
mod shapes;
pub mod sweep;
mod tables;
mod worlds;

pub use acts::{
    ask, can_deliver, can_talk, client_crash, count_reachable, crash, crash_role, crashed, everybody_runs, is_awake,
    restart_somebody, restarted, torn_writes, wiped,
};
pub use asking::{NO, Question, YES, bilingual, each_asks, no_or_yes};
pub use boxes::boxed;
pub use checklist::{Checklist, LineKind, Lines, Memory};
pub use elections::unstable_leadership;
pub use goals::{breaks, goal, solves, when, when_lasting, when_remembered};
pub use histories::judged_counter;
pub use lists::{add_once, distinct, join_with};
pub use monitors::quiet_after;
pub use monitors::{
    PropertyRow, data_loss, event_monitor, find_in_notes, flight_scan, is_down, lasting, noted, notes,
    progress_monitor, property, settles, stateful_monitor, stateful_note_monitor,
};
pub use odds::{at_least, choose, exactly};
pub use options::{node_option_index, node_options, running};
pub use records::{answers, inputs, runs_at_full_speed, sent};
pub use redirects::client_obstacle;
pub use request_numbers::RequestNumbers;
pub use rows::{NOBODY, blank, count_as_u32, disk_row, down, joined, key_of, memory_row, row, timer_arc};
pub(crate) use settings::is_same;
pub use settings::{Setting, by_name, editions, joined as joined_settings, position, total};
pub use shapes::{badged, glyph, row_if, spot};
pub use worlds::{placed, variants, world};
