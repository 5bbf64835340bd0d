//! Ben-Or's algorithm, for three nodes of which one may crash.
//!
//! A round has two phases. In each, a node sends a message to all, and goes on as soon as it has two: its own, and one
//! other. So no single node can make it wait.
//!
//! 1. It *reports* its value. If both reports agree, it *proposes* that value, and otherwise "?".
//! 2. Two proposals of a value decide it. One is adopted for the next round. With two "?", the rule for ties applies.
//!
//! With a fixed rule for ties, a node that hears of a later phase skips to it, and says the same as that message. That is
//! safe: the node has said nothing in that phase yet, and it adds no report or proposal that the phase does not already
//! have. With coins no node skips, and `catch_up.rs` says why.

use super::{Bit, Consensus, Disk, Message, NODES, Node, Note, Phase, Position, Tie, Timer, Variant};
use engine::sim::{Cx, NodeId};

impl Consensus {
    /// Writes the node's position to its disk, and sends the message of that phase (section 3).
    pub(super) fn enter(&self, disk: &mut Disk, position: Position, cx: &mut Cx<Self>) {
        disk.position = Some(position);
        let Position { round, value, phase } = position;
        let message = match phase {
            _ if !disk.said.is_empty() => Message::Kept(position),
            Phase::Reported => Message::Report { round, value },
            Phase::Proposed(value) => Message::Proposal { round, value },
        };
        if self.keeps_messages(disk) {
            disk.said.push(message);
        }
        send_to_others(message, cx);
        cx.arm(Timer::Repeat, self.repeat_after);
    }

    /// Phase 1: with a second report, the node proposes (section 3).
    pub(super) fn on_report(&self, disk: &mut Disk, round: u32, reported: Bit, cx: &mut Cx<Self>) {
        let Some(mut own) = disk.position.filter(|_| disk.decision.is_none()) else { return };
        if round > own.round {
            own = Position { round, value: reported, phase: Phase::Reported };
            self.skip_to(disk, own, cx);
        }
        if round < own.round || own.phase != Phase::Reported {
            return;
        }
        let proposal = (reported == own.value).then_some(reported);
        cx.note(Note::Proposed { round, value: proposal });
        self.enter(disk, Position { phase: Phase::Proposed(proposal), ..own }, cx);
    }

    /// Phase 2: with a second proposal, the node decides or begins the next round (section 3).
    pub(super) fn on_proposal(
        &self,
        node: &mut Node,
        disk: &mut Disk,
        round: u32,
        proposed: Option<Bit>,
        cx: &mut Cx<Self>,
    ) {
        let Some(own) = disk.position.filter(|own| disk.decision.is_none() && own.round <= round) else { return };
        let own_proposal = match own.phase {
            Phase::Proposed(proposal) if own.round == round => proposal,
            _ => {
                self.skip_to(disk, Position { round, phase: Phase::Proposed(proposed), ..own }, cx);
                proposed
            }
        };
        let value = match (own_proposal, proposed) {
            (Some(value), Some(_)) => return self.decide(node, disk, value, cx),
            (Some(value), None) | (None, Some(value)) if self.variant == Variant::OneProposal => {
                return self.decide(node, disk, value, cx);
            }
            (Some(value), None) | (None, Some(value)) => {
                cx.note(Note::Adopted { round, value });
                value
            }
            (None, None) => self.break_tie(disk, round, own.value, cx),
        };
        self.enter(disk, Position { round: round + 1, value, phase: Phase::Reported }, cx);
    }

    fn skip_to(&self, disk: &mut Disk, position: Position, cx: &mut Cx<Self>) {
        cx.note(Note::Skipped { round: position.round });
        // It has nothing to repeat for the phases in between, so others must be able to skip them too.
        disk.said.clear();
        self.enter(disk, position, cx);
    }

    fn break_tie(&self, disk: &Disk, round: u32, own_value: Bit, cx: &mut Cx<Self>) -> Bit {
        let value = match self.tie_of(disk) {
            Tie::Keep => own_value,
            Tie::Zero => 0,
            Tie::One => 1,
            Tie::Coin => {
                let value = cx.random().below(2) as Bit;
                cx.note(Note::Tossed { round, value });
                return value;
            }
        };
        cx.note(Note::Tied { round, value });
        value
    }

    /// The rule for ties that the node with this disk follows.
    pub(crate) fn tie_of(&self, disk: &Disk) -> Tie {
        if disk.tosses_coin { Tie::Coin } else { self.tie }
    }

    /// Decides, and tells the others until they have said that they have decided too.
    fn decide(&self, node: &mut Node, disk: &mut Disk, value: Bit, cx: &mut Cx<Self>) {
        disk.decision = Some(value);
        node.heard[cx.me().index()] = Some(value);
        cx.note(Note::Decided { value });
        send_to_others(Message::Decided { value, asks: false }, cx);
        cx.arm(Timer::Repeat, self.repeat_after);
    }

    /// Another node's decision becomes this node's too.
    pub(super) fn on_decided(
        &self,
        node: &mut Node,
        disk: &mut Disk,
        (from, value): (NodeId, Bit),
        asks: bool,
        cx: &mut Cx<Self>,
    ) {
        // A node that decides now tells everybody, which answers the sender too.
        let had_decided = disk.decision.is_some();
        if !had_decided {
            self.decide(node, disk, value, cx);
        }
        self.hear(node, (from, value), asks && had_decided, cx);
    }
}

fn send_to_others(message: Message, cx: &mut Cx<Consensus>) {
    let me = cx.me();
    for to in NODES.into_iter().filter(|id| *id != me) {
        cx.send(to, message);
    }
}
