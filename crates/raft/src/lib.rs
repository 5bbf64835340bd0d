//! Raft's handlers. They have a crate of their own because two lessons run them: *Raft*, and *Design a system*.

// The unit tests run natively only.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod protocol;
