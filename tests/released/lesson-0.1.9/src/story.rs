//! Registers the lesson's stories, says whether numbers can still reach B, and lists the requests that a learner can
//! send.

mod copy;

use super::MyProtocolLesson;
use crate::protocol::{MyProtocol, Next, RECEIVER, SENDER};
use crate::tasks;
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::can_deliver;
use kit::session::experiment::Experiment;
use kit::session::{Outlook, Teaching};

// With these, the closures of a story need no types.
type Script = kit::session::story::Script<MyProtocol>;
type Card = kit::session::story::Card<MyProtocol>;

impl Teaching for MyProtocolLesson {
    // Each story is a file in `story/` with a `SCRIPT`. List them here, in order.
    kit::teaching!([copy], tasks);
    const EXPERIMENTS: &'static [Experiment] = &crate::experiment::EXPERIMENTS;

    fn outlook(world: &World<MyProtocol>, lang: Lang) -> Option<Outlook> {
        let sentence = match can_deliver(world, SENDER, RECEIVER) {
            true => say!(lang, "A's numbers can reach B.", "A 的数字能到达 B。"),
            false => say!(lang, "No number can reach B now.", "现在没有数字能到达 B。"),
        };
        Some(Outlook::new(Some(RECEIVER), sentence))
    }
    fn requests(_: &World<MyProtocol>) -> Vec<(NodeId, Next)> {
        vec![(SENDER, Next)]
    }
}
