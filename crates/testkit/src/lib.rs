//! What the tests of lessons share. [`lesson_tests!`] defines the tests that every lesson passes; the rest helps with a
//! lesson's own.

#[cfg(not(target_arch = "wasm32"))]
mod interpreter;
mod lack;
mod plans;
mod played;
#[cfg(not(target_arch = "wasm32"))]
pub mod practice;
#[cfg(not(target_arch = "wasm32"))]
mod prose;
#[allow(missing_docs)]
pub mod scenarios;
pub mod seeds;
pub mod suites;
mod tested;
mod trials;
mod watching;

#[cfg(not(target_arch = "wasm32"))]
pub use interpreter::interpreter;
pub use lack::Lack;
pub use plans::{FAULTS_FOR, further_faults, plans, usual_faults};
pub use played::{Played, played};
#[cfg(not(target_arch = "wasm32"))]
pub use prose::Told;
pub use tested::Tested;
pub use trials::{Trials, gives, holds, measures, mistakes_differ, within};
pub use watching::{failures, ids, requests_read_back, watched};
