//! How a node gets the messages of every phase from nodes that have a coin, as it does in the paper.
//!
//! Skipping is safe, but it defeats the coin. A node that skips says whatever it hears first. So a network that has seen
//! one node's toss could still choose another's proposal for that round, and keep the values apart for ever.
//!
//! A node with a coin therefore keeps all that it says, and repeats it to nodes that may be behind. They put early
//! messages aside until they reach that phase.
//!
//! Only the first message that a node keeps can be skipped to. If it has had its coin from the start, that is its report of
//! round 1. If the nodes get their coins later, the skipping ends at the phase in which all have one.

use super::{Consensus, Disk, NODES, Node, Phase, Position, Tie, Timer, old};
use engine::sim::Cx;

impl Consensus {
    /// Whether the node with this disk keeps what it says.
    pub(super) fn keeps_messages(&self, disk: &Disk) -> bool {
        self.tie_of(disk) == Tie::Coin && !self.edition.has(old::NO_CATCHING_UP)
    }

    /// Sends the message of the node's phase, and before it each kept one that the receiver may still need.
    pub(super) fn repeat(&self, node: &Node, disk: &mut Disk, position: Position, cx: &mut Cx<Self>) {
        if disk.said.is_empty() {
            return self.enter(disk, position, cx);
        }
        let me = cx.me();
        for to in NODES.into_iter().filter(|id| *id != me) {
            let first_round = node.last_rounds[to.index()].min(position.round);
            for message in &disk.said {
                if message.round().is_some_and(|round| round >= first_round) {
                    cx.send(to, *message);
                }
            }
        }
        cx.arm(Timer::Repeat, self.repeat_after);
    }

    /// Handles each message that was put aside, once the node has reached its phase.
    pub(super) fn catch_up(&self, node: &mut Node, disk: &mut Disk, cx: &mut Cx<Self>) {
        while let Some(Position { round, value, phase }) = node.take_due(disk) {
            match phase {
                Phase::Reported => self.on_report(disk, round, value, cx),
                Phase::Proposed(proposal) => self.on_proposal(node, disk, round, proposal, cx),
            }
        }
    }
}

impl Node {
    pub(super) fn put_aside(&mut self, position: Position) {
        if !self.early.contains(&position) {
            self.early.push(position);
        }
    }

    fn take_due(&mut self, disk: &Disk) -> Option<Position> {
        let own = disk.position?;
        let index = self.early.iter().position(|early| early.phase_number() <= own.phase_number())?;
        Some(self.early.remove(index))
    }
}

impl Position {
    /// Numbers the phases of all rounds in their order.
    fn phase_number(&self) -> u32 {
        2 * self.round + u32::from(self.phase != Phase::Reported)
    }
}
