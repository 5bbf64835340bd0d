//! Schedules from reports about real systems. Each script names its source.

use super::PaxosLesson as This;
use super::story::chosen;
use crate::protocol::{Decree, Paxos, Value};
use engine::checks::Monitor;
use kit::session::Refutation;
use kit::{mistake, when};

fn chooses<const VALUE: Value>() -> impl Monitor<Paxos> {
    when::<Paxos>(|world, _| chosen(world).is_some_and(|vote| vote.decree == Decree::Value(VALUE)))
}

/// The runs, each with the outcome under the correct protocol.
#[rustfmt::skip]
pub fn runs() -> Vec<Refutation<Paxos>> {
    vec![
        mistake!("late-accept", script: "published.late-accept", settings: ["nodes" = 3], chooses::<2>()),
        mistake!("late-promise", script: "published.late-promise", settings: ["nodes" = 3, "ballot_timeout_ms" = 1_000], chooses::<2>()),
        mistake!("same-ballot-again", script: "published.same-ballot-again", settings: ["nodes" = 3], chooses::<1>()),
    ]
}
