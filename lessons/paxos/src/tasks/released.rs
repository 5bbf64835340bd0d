//! Goals as earlier releases had them. Links of edition 1 keep them, so that solved homework stays solved.

use super::{This, with_choice};
use crate::protocol::{Note, Paxos};
use crate::story::{Step, chosen};
use engine::sim::World;
use kit::session::Task;
use kit::{Memory, notes, task};

/// It takes nothing to be chosen whenever no quorum of disks has equal votes, as happens again during later ballots.
#[rustfmt::skip]
pub fn duel() -> Task<Paxos> {
    task!("duel", settings: ["mode" = "single", "variant" = "none", "proposers" = 5, "backoff_ms" = 0],
      |world, _, it: Abandoned| {
        chosen(world).is_none() => (|lang| with_choice("nothing is chosen", "尚未选定任何值", world, lang));
        it.0 >= 8 => ("8 ballots are abandoned for higher ones (now {})", "8 个提案因更高的编号而放弃（目前：{}）", it.0);
    })
}

#[derive(Clone, Hash, Default)]
struct Abandoned(u32);

impl Memory<Paxos> for Abandoned {
    fn observe(&mut self, world: &World<Paxos>, step: Step) {
        let counts = |note: &Note| matches!(note, Note::Preempted { .. }) && chosen(world).is_none();
        self.0 += notes(step).filter(|(_, note)| counts(note)).count() as u32;
    }
}
