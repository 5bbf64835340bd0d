//! The toolkit shared by all lessons: tables as data, goals, monitors, actions, and rows of the State tab.

mod acts;
mod asking;
mod boxes;
mod checklist;
mod goals;
mod histories;
pub mod layouts;
mod lists;
mod monitors;
mod odds;
mod options;
mod phrases;
mod records;
mod row_tables;
mod rows;
mod settings;
mod shapes;
pub mod sweep;
mod tables;
mod worlds;

pub use acts::{
    ask, client_crash, crash, crash_role, crashed, everybody_runs, hears, is_awake, reach, restart_somebody, restarted,
    talks, torn_writes, wiped,
};
pub use asking::{NO, Question, YES, both, each_asks, no_or_yes};
pub use boxes::boxed;
pub use checklist::{Checklist, LineKind, Lines, Memory};
pub use goals::{breaks, goal, solves, when, when_lasting, when_remembered};
pub use histories::judged_counter;
pub use lists::{add_once, strung};
pub use monitors::{
    PropertyRow, data_loss, flight_scan, is_down, lasting, noted, notes, progress, property, remember, remember_notes,
    seen, settles, told,
};
pub use odds::{at_least, choose, exactly};
pub use options::{named, option_of, running};
pub use records::{answers, inputs, is_well, sent};
pub use rows::{NOBODY, arc, blank, disk_row, down, joined, key_of, memory_row, number, row};
pub(crate) use settings::is_same;
pub use settings::{Setting, by_name, joined as joined_settings, position, total};
pub use shapes::{badged, glyph, row_if, spot};
pub use worlds::{placed, variants, world};
