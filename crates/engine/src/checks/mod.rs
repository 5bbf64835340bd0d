//! Checks: properties that must always hold, may sometimes be seen, or must eventually hold; and whether the
//! responses to clients are linearizable.

mod condition;
#[doc(hidden)]
pub mod consistency;
pub mod linearizable;
mod monitor;

#[doc(hidden)]
pub use condition::TaskCondition;
#[doc(hidden)]
pub use monitor::InFact;
pub use monitor::{Kind, Mark, Monitor, Signal, Verdict, Watch, sometimes};
