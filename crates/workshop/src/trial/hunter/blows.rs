//! An adversary that crashes a server, or cuts its links, just after that server has acted.
//!
//! `records` are those of one step. The first is the step's cause, such as the delivery of a message.

use super::{Hunter, Step};
use crate::protocol::{Note, Workshop};
use engine::explore::Planned;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random, Record, What};

/// The most acts of a hunter in a run. Shrinking has to try each.
const ACTS_MAX: usize = 16;
/// How long a crash or a cut lasts. No message is faster, so only those already in flight are lost.
const FAULT_DURATION: Micros = Micros::from_ms(2);

/// One answerer in so many does not crash.
const ANSWERER_SPARED_ONE_IN: u64 = 4;
/// One broadcast in so many is attacked. A later phase, such as a write after a query, changes more than the first.
const FIRST_PHASE_ONE_IN: u64 = 20;
const LATER_PHASE_ONE_IN: u64 = 3;
/// Of an attacked broadcast, one link in so many is not cut.
const LINK_SPARED_ONE_IN: u64 = 8;

/// Which server is attacked, and how.
#[derive(Copy, Clone, Debug)]
pub enum Prey {
    /// A server that has answered another crashes, and is back at once.
    Answerer,
    /// A server that has sent to several others loses most of those messages.
    Spreader,
    /// A leader is cut off when it has got a request or applied an entry. That lasts until the next leader is cut off.
    Leader,
}

pub struct Blows {
    prey: Prey,
    random: Random,
    servers: u16,
    /// When faults end.
    until: Micros,
    acts: usize,
    /// The leader to cut off next, and whether a client's request already triggers that.
    leader: Option<(NodeId, bool)>,
}

impl Blows {
    pub fn new(prey: Prey, random: Random, servers: u16, until: Micros) -> Self {
        Self { prey, random, servers, until, acts: 0, leader: None }
    }

    /// Servers have the lowest ids, and clients the rest.
    fn is_server(&self, id: NodeId) -> bool {
        id.0 < self.servers
    }

    /// The links between servers that a step has used.
    fn links(&self, records: &[Record<Workshop>]) -> Vec<(NodeId, NodeId)> {
        let mut links = Vec::new();
        for record in records {
            if let What::Sent { from, to, .. } = record.what
                && from != to
                && self.is_server(from)
                && self.is_server(to)
            {
                kit::add_once(&mut links, (from, to));
            }
        }
        links
    }

    fn crash_answerer(&mut self, records: &[Record<Workshop>]) -> Option<Input> {
        let What::Delivered { from, to, .. } = records[0].what else {
            return None;
        };
        let has_only_replied = self.links(records) == [(to, from)];
        (has_only_replied && self.random.below(ANSWERER_SPARED_ONE_IN) > 0).then(|| Input::node(to, NodeFault::Crash))
    }

    fn cut_spreader(&mut self, records: &[Record<Workshop>]) -> Vec<Input> {
        let mut links = self.links(records);
        // A first phase follows a request or a timer, and a later phase follows a server's message.
        let is_later_phase = matches!(records[0].what, What::Delivered { from, .. } if self.is_server(from));
        let attacked_one_in = if is_later_phase { LATER_PHASE_ONE_IN } else { FIRST_PHASE_ONE_IN };
        let is_broadcast = links.len() >= 2;
        if !is_broadcast || self.random.below(attacked_one_in) > 0 {
            return Vec::new();
        }
        links.retain(|_| self.random.below(LINK_SPARED_ONE_IN) > 0);
        let cut = |(from, to)| Input::Cut(from, to);
        links.into_iter().map(cut).collect()
    }

    fn isolate_leader(&mut self, records: &[Record<Workshop>]) -> Option<Input> {
        let mut has_applied = false;
        for (node, note) in kit::notes(records) {
            match note {
                _ if note.announces_leader() => {
                    // Three leaders in five are cut off at a request, before they can commit it.
                    let at_request = self.random.below(5) < 3;
                    self.leader = Some((node, at_request));
                }
                // Any other announcement is taken for an applied entry.
                Note::Announced(..) => has_applied |= self.leader.is_some_and(|(leader, _)| leader == node),
                _ => {}
            }
        }
        let (leader, at_request) = self.leader?;
        let is_asked =
            matches!(records[0].what, What::Delivered { from, to, .. } if to == leader && !self.is_server(from));
        if !(has_applied || at_request && is_asked) {
            return None;
        }
        self.leader = None;
        let others = (0..self.servers).map(NodeId).filter(|id| *id != leader);
        Some(Input::Partition(vec![vec![leader], others.collect()]))
    }
}

impl Hunter for Blows {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        let records = step.records;
        let at = records[0].at + Micros(1);
        if self.acts >= ACTS_MAX || at + FAULT_DURATION >= self.until {
            return Vec::new();
        }
        let (inputs, undo_after) = match self.prey {
            Prey::Answerer => (Vec::from_iter(self.crash_answerer(records)), Some(FAULT_DURATION)),
            Prey::Spreader => (self.cut_spreader(records), Some(FAULT_DURATION)),
            Prey::Leader => (Vec::from_iter(self.isolate_leader(records)), None),
        };
        self.acts += inputs.len();
        let planned = |input| Planned { at, input, undo_after };
        inputs.into_iter().map(planned).collect()
    }
}
