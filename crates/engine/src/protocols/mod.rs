//! Parts for protocols: a register with its clients, and the switches of broken variants.

pub mod backlog;
pub mod client;
mod edition;
pub mod register;
pub mod served;
pub mod variants;

pub use edition::{Edition, OldFault};
