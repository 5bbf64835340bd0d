//! Monitors as earlier releases had them. Tasks go on using these, so that solved homework stays solved.

use super::*;

pub(super) fn log_matching() -> impl engine::checks::Monitor<Raft> {
    Always(LogMatching::for_tasks())
}

pub(super) fn fresh_reads() -> impl engine::checks::Monitor<Raft> {
    FreshReads::for_tasks()
}

/// Those releases did not check the rounds, so this never hits.
pub(super) fn rounds_answered() -> impl engine::checks::Monitor<Raft> {
    sometimes(|_, _| None)
}
