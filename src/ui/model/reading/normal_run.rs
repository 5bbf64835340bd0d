//! The diagram of a fault-free run, shown beside a lesson's rules. The prose has the run's link, and a line for each
//! round of messages.

use crate::lessons::Opening;
use crate::sim::{Micros, NodeId};

/// The section of the prose.
pub const SECTION: &str = "rules.run";

/// The data of a space-time diagram. All messages take equally long, so those that are sent at one time make a round.
#[derive(PartialEq, Debug)]
pub struct NormalRun {
    /// The servers, and the other nodes that take part.
    pub names: Vec<String>,
    /// For each message of each round, the indexes in `names` of its sender and its receiver.
    pub rounds: Vec<Vec<(usize, usize)>>,
    pub link: String,
}

impl NormalRun {
    /// Replays the link in the HTML of [`SECTION`]. Its first act fixes the latency, and the diagram begins at its second.
    pub fn play(lesson: &Opening, html: &str) -> Option<Self> {
        let link = html.split_once("?run=")?.1.split('"').next()?;
        let run = (lesson.open_link)(link).ok()?;
        let (from, mut arrows) =
            (run.script().0.get(1)?.at, run.space_time(Micros::ZERO, run.status().now, usize::MAX).arrows);
        arrows.retain(|it| it.sent_at >= from);
        let mut nodes = run.nodes();
        nodes.retain(|(id, _, is_server)| *is_server || arrows.iter().any(|it| it.from == *id || it.to == *id));
        let index_of = |id: NodeId| nodes.partition_point(|(other, ..)| *other < id);
        let rounds = arrows.chunk_by(|one, next| one.sent_at == next.sent_at);
        Some(Self {
            rounds: rounds.map(|round| round.iter().map(|it| (index_of(it.from), index_of(it.to))).collect()).collect(),
            names: nodes.into_iter().map(|(_, name, _)| name).collect(),
            link: link.to_owned(),
        })
    }
}
