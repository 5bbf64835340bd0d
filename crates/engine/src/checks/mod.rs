//! Checks: properties that must always hold, may sometimes be seen, or must eventually hold; and whether the
//! responses to clients are linearizable.

mod condition;
#[allow(missing_docs)]
pub mod consistency;
pub mod linearizable;
mod monitor;

pub use condition::TaskCondition;
pub use monitor::InFact;
pub use monitor::{Kind, Mark, Monitor, Signal, Verdict, Watch, sometimes};
