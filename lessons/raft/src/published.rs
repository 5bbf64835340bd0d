//! Schedules from reports about real systems. Each script names its source.

use super::RaftLesson as This;
use super::tasks::is_answered;
use super::tasks::mistakes::{healthy_leader_deposed, leaders_come_and_go};
use crate::protocol::{Raft, Reply, Value};
use engine::checks::Monitor;
use kit::session::Refutation;
use kit::{mistake, when, when_remembered};

fn reads<const VALUE: Value>() -> impl Monitor<Raft> {
    when::<Raft>(|_, records| is_answered(records, Reply::Value(Some(VALUE))))
}

/// The runs, each with the outcome under the correct protocol.
#[rustfmt::skip]
pub fn runs() -> Vec<Refutation<Raft>> {
    vec![
        mistake!("deaf-leader", "published.deaf-leader", ["nodes" = 3], solves "deaf-leader"),
        mistake!("deaf-follower", "published.deaf-follower", [], leaders_come_and_go()),
        mistake!("rejoin", "published.rejoin", ["nodes" = 3], when_remembered(healthy_leader_deposed)),
        mistake!("old-append", "published.old-append", ["nodes" = 3], reads::<4>()),
        mistake!("paused-leader", "published.paused-leader", ["nodes" = 3], reads::<2>()),
        mistake!("wrong-clocks", "published.wrong-clocks", ["nodes" = 3], reads::<2>()),
        mistake!("hopeless-pre-vote", "published.hopeless-pre-vote", ["nodes" = 3, "pre_vote" = "on"], solves "two-terms"),
        mistake!("former-leader", "published.former-leader", ["nodes" = 3, "pre_vote" = "on"], solves "two-terms"),
    ]
}
