//! An adversary that tempts a server to vote twice in one term. A minority, the late servers, is down during the first
//! election. One of them then stands for the same term, and asks a server that took part: the witness.
//!
//! The witness is a voter whose leader has crashed, or a leader that has lost its voters and may resign. No client
//! makes a request, so the late candidate's log is as good as any.

use super::{HOP, Hunter, Step, chance};
use engine::explore::Planned;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random};

/// A leader that has not resigned after so many heartbeats is taken never to do so.
const HEARTBEATS_MAX: u32 = 40;
/// Time for a few rounds of messages, such as a pre-vote and a vote.
const ROUNDS: Micros = Micros(8 * HOP.0);

#[derive(Copy, Clone, PartialEq, Eq)]
enum Phase {
    Starting,
    /// A minority is down.
    Electing,
    /// That minority is back. Each of its servers is down just while a message is on its way to it.
    Waiting,
    /// A late server has asked for votes. The run ends at this time.
    Standing(Micros),
    Done,
}

pub struct SecondVote {
    late: Vec<NodeId>,
    is_leader_the_witness: bool,
    phase: Phase,
    heartbeats: u32,
}

impl SecondVote {
    pub fn new(mut random: Random, servers: u16) -> Self {
        let first = random.below(servers.into()) as u16;
        Self {
            late: (0..(servers - 1) / 2).map(|nth| NodeId((first + nth) % servers)).collect(),
            is_leader_the_witness: chance(&mut random, 75),
            phase: Phase::Starting,
            heartbeats: 0,
        }
    }

    /// Once the first heartbeats have arrived, only the witness and the late servers are up.
    fn swap_servers(&mut self, step: &Step<'_>, leader: NodeId) -> Vec<Planned> {
        self.phase = Phase::Waiting;
        let witness =
            step.servers().find(|id| !self.late.contains(id) && (*id == leader) == self.is_leader_the_witness);
        let swap = |id| Input::node(id, if self.late.contains(&id) { NodeFault::Restart } else { NodeFault::Crash });
        let others = step.servers().filter(|id| Some(*id) != witness);
        others.map(|id| Planned::once(step.world.now() + ROUNDS, swap(id))).collect()
    }

    /// Briefly crashes each late server that a message is sent to, so that it never learns the term. The restart also
    /// resets its election timer, so none stands while the leader still sends heartbeats.
    fn hide_term(&mut self, step: &Step<'_>) -> Vec<Planned> {
        if step.sent().any(|it| self.late.contains(&it.from)) {
            self.phase = Phase::Standing(step.world.now() + ROUNDS);
            return Vec::new();
        }
        self.heartbeats += u32::from(step.broadcast().is_some());
        let crash = |id| Planned {
            at: step.next_moment(),
            input: Input::node(id, NodeFault::Crash),
            undo_after: Some(HOP + HOP),
        };
        step.sent().map(|it| it.to).filter(|id| self.late.contains(id)).map(crash).collect()
    }
}

impl Hunter for SecondVote {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        match self.phase {
            Phase::Starting => {
                self.phase = Phase::Electing;
                step.at_once(self.late.iter().map(|id| Input::node(*id, NodeFault::Crash)).collect())
            }
            Phase::Electing => step.new_leader().map(|leader| self.swap_servers(step, leader)).unwrap_or_default(),
            Phase::Waiting => self.hide_term(step),
            Phase::Standing(until) if step.world.now() > until => {
                self.phase = Phase::Done;
                Vec::new()
            }
            Phase::Standing(_) | Phase::Done => Vec::new(),
        }
    }

    fn is_done(&self) -> bool {
        self.phase == Phase::Done || self.heartbeats > HEARTBEATS_MAX
    }
}
