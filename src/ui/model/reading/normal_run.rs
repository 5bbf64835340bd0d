//! The run without faults that stands beside a lesson's rules. Its link is in the prose, with a line for each round.

use crate::lessons::Opening;
use crate::sim::{Micros, NodeId};

/// The section of the prose.
pub const SECTION: &str = "rules.run";

/// The data of a space-time diagram. All messages take equally long, so those that are sent at one time make a round.
#[derive(PartialEq, Debug)]
pub struct NormalRun {
    /// The servers, and the other nodes that take part.
    pub names: Vec<String>,
    /// For each message of each round, the places of its sender and its receiver among the names.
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
        let place = |id: NodeId| nodes.partition_point(|node| node.0 < id);
        let rounds = arrows.chunk_by(|one, next| one.sent_at == next.sent_at);
        Some(Self {
            rounds: rounds.map(|round| round.iter().map(|it| (place(it.from), place(it.to))).collect()).collect(),
            names: nodes.into_iter().map(|(_, name, _)| name).collect(),
            link: link.to_owned(),
        })
    }
}
