//! Raft's handlers. They have a crate of their own because two lessons run them: *Raft*, and *Design a system*.

pub mod protocol;
