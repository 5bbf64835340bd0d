//! *What if*: the mechanism, and each question.

mod address;
mod algorithms;
mod common;
mod counting;
mod every_question;
mod faces;
mod hashing;
mod quorums;
mod raft_sites;
mod raft_timeout;
mod random;
mod released;
mod retry;
mod scale;
mod sweep;
mod verdicts;
