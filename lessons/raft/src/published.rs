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
        mistake!("deaf-leader", script: "published.deaf-leader", settings: ["nodes" = 3], solves "deaf-leader"),
        mistake!("deaf-follower", script: "published.deaf-follower", settings: [], leaders_come_and_go()),
        mistake!("rejoin", script: "published.rejoin", settings: ["nodes" = 3], when_remembered(healthy_leader_deposed)),
        mistake!("old-append", script: "published.old-append", settings: ["nodes" = 3], reads::<4>()),
        mistake!("paused-leader", script: "published.paused-leader", settings: ["nodes" = 3], reads::<2>()),
        mistake!("wrong-clocks", script: "published.wrong-clocks", settings: ["nodes" = 3], reads::<2>()),
        mistake!("hopeless-pre-vote", script: "published.hopeless-pre-vote", settings: ["nodes" = 3, "pre_vote" = "on"],
            solves "two-terms"),
        mistake!("former-leader", script: "published.former-leader", settings: ["nodes" = 3, "pre_vote" = "on"],
            solves "two-terms"),
    ]
}
