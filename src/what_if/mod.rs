//! *What if*: a table whose rows are options and whose columns are incidents. A cell says what clients got.
//!
//! A [`Question`] turns the user's numbers into ordinary settings and a script. A [`Table`] is a question with numbers
//! and rows, and has an address. Each cell is played several times, and one such run with its own seed is a [`Trial`].
//! [`Results`] collects the trials, and words the cells and the safest row, for the page and the command line alike.

mod address;
mod compare;
mod csv;
mod face;
mod figures;
mod judge;
pub mod listing;
mod plan;
mod question;
mod questions;
mod results;
mod safest;
mod sentence;
mod sweep;
mod table;
mod trial;
mod trouble;
mod typed;
mod units;

pub use address::{Complaint, Reading};
pub use compare::{Edge, Measure};
pub use face::{Detail, Face, Tone};
pub use figures::Figures;
pub use judge::{Fate, Request};
pub use plan::{Clients, Due, Kind, Plan, Script};
pub use question::{Case, Count, Incident, Piece, Question, RowName, Shows, Theory, Values, pieces};
pub use questions::{QUESTIONS, question};
pub use results::{Cell, Results};
pub use safest::Safest;
pub use sentence::Sentence;
pub use sweep::{Demand, Size, Sweep};
pub use table::{Place, ROWS_MAX, Table};
pub use trial::{Counted, Ratio, Trial, Unmeasured};
pub use trouble::Trouble;
pub use units::{amount, percent, set_time, shown, time, word};
