//! Three algorithms for the smallest problem of consensus.
//!
//! # What it solves
//! Three nodes each start with 0 or 1. They must decide on the same value, which one of them had. A decision is final.
//!
//! # What it assumes
//! Messages may be lost, delayed, reordered and duplicated. Nodes may crash, and keep their disks. No node lies.
//!
//! # How it works
//! A node begins when it is asked to, or when any message reaches it.
//! - [`Mode::All`]: each node sends its value, waits for all three, and takes the majority.
//! - [`Mode::Timeout`]: the same, but after a timeout a node decides from the values that it has. A tie gives 0.
//! - [`Mode::Rounds`]: the algorithm of [Ben-Or 1983][paper] for one crash, which `rounds.rs` describes.
//!
//! # Why it is safe
//! - Nodes that wait for all decide from the same three values.
//! - Nodes with a timeout are *not* safe: they agree only if the same values reach each of them in time.
//! - In a round, a value is proposed only if two nodes report it, so no two values are proposed. Deciding takes two
//!   proposals. Every other node hears two proposals as well, and thus one of these, so it adopts that value. All then
//!   report that value in every later round. Neither time nor the rule for ties plays a part in this.
//!
//! # What ties a reply to its request
//! - A starting value and a decision never change, so it does not matter which copy of them arrives, or when.
//! - A report and a proposal name their round. A node keeps its latest on disk, and so says one thing in each phase.
//!   It ignores messages of phases that it has left.
//! - A node with a new disk may say something else in a phase, so nothing is promised after a disk is lost.
//!
//! # What is decided here
//! The paper's network loses nothing, and its nodes never restart. To survive both, nodes here repeat their messages, and
//! keep their round on disk. A node that has decided tells the others, and stops; in the paper it goes on with the rounds.
//!
//! The paper's rule for ties is the coin. Nodes that have one go through every phase, as `catch_up.rs` describes. With a
//! fixed rule, a node that is behind skips to the phase that it hears of.
//!
//! [paper]: https://doi.org/10.1145/800221.806707

mod catch_up;
mod gather;
mod old;
mod rounds;

use engine::protocols::Edition;
use engine::sim::{Cx, Micros, NodeId, Protocol};
use serde::{Deserialize, Serialize};

/// 0 or 1.
pub type Bit = u8;

pub(crate) const NODES: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

/// The algorithm that the nodes follow.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Mode {
    /// Wait for all three values.
    All,
    /// Decide from the values that come in time.
    Timeout,
    /// Ben-Or's rounds.
    Rounds,
}

/// The value that a node takes into the next round if no value was proposed to it.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Tie {
    /// Its own.
    Keep,
    /// 0.
    Zero,
    /// 1.
    One,
    /// A random one.
    Coin,
}

/// A rule of the rounds that is left out, to show why it is needed.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum Variant {
    /// The algorithm as it is described above.
    None,
    /// One proposal of a value is enough to decide it.
    OneProposal,
    /// A node that restarts has forgotten its rounds, and begins again with the first.
    Forgets,
}

/// The three nodes and their settings.
#[derive(Clone, Debug)]
#[allow(missing_docs)]
pub struct Consensus {
    pub mode: Mode,
    /// The value that each node starts with.
    pub values: [Bit; 3],
    pub tie: Tie,
    /// How long a node waits for the others' values in [`Mode::Timeout`].
    pub timeout: Micros,
    /// How long a node waits for an answer before it repeats its message.
    pub repeat_after: Micros,
    pub variant: Variant,
    pub edition: Edition,
}

/// What a node has in its memory.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct Node {
    /// What each node has told it, itself included: its starting value, or in [`Mode::Rounds`] its decision.
    pub heard: [Option<Bit>; 3],
    /// The [`Message::Kept`] of phases that it has not reached, in the order of their arrival.
    pub early: Vec<Position>,
    /// The round of each node's last message. That node needs nothing of earlier rounds.
    pub last_rounds: [u32; 3],
}

/// What survives a crash.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
#[allow(missing_docs)]
pub struct Disk {
    pub has_begun: bool,
    /// `None` before the first round, and in the other algorithms.
    pub position: Option<Position>,
    /// With a coin: its reports and proposals, in order and without a gap.
    pub said: Vec<Message>,
    /// Whether it was told to settle ties with a coin, whatever the setting is.
    pub tosses_coin: bool,
    pub decision: Option<Bit>,
}

/// Where a node stands in the rounds.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Position {
    /// From 1.
    pub round: u32,
    /// The value that it holds.
    pub value: Bit,
    /// The phase that it is in.
    pub phase: Phase,
}

/// The two halves of a round.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Phase {
    /// The node has reported its value, and waits for another report.
    Reported,
    /// It has proposed this, and waits for another proposal. `None` is "?".
    Proposed(Option<Bit>),
}

/// What nodes tell each other. With `asks`, the sender lacks the same from the receiver, and wants an answer.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Message {
    /// The sender's starting value.
    Value { value: Bit, asks: bool },
    /// The value that the sender holds in a round.
    Report { round: u32, value: Bit },
    /// The value that the sender has seen reported twice in a round; `None` is "?".
    Proposal { round: u32, value: Option<Bit> },
    /// The sender's decision.
    Decided { value: Bit, asks: bool },
    /// A report or a proposal whose sender has kept the one before it, and can repeat that. So no node skips to it.
    Kept(Position),
}

/// What a node waits for.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// It repeats a message that has had no answer.
    Repeat,
    /// It stops waiting for values.
    Timeout,
}

/// What a user asks of a node.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// To begin.
    Begin,
    /// To settle ties with a coin from now on.
    UseCoin,
}

/// The events that handlers report.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
#[allow(missing_docs)]
pub enum Note {
    Began,
    /// It was asked to begin once more.
    HasBegun,
    /// It learns another node's starting value.
    Heard {
        from: NodeId,
        value: Bit,
    },
    /// Its timeout has run out, and this node's value is missing.
    Missed {
        from: NodeId,
    },
    Proposed {
        round: u32,
        value: Option<Bit>,
    },
    /// It takes a proposed value into the next round.
    Adopted {
        round: u32,
        value: Bit,
    },
    /// A fixed rule for ties gives it this value for the next round.
    Tied {
        round: u32,
        value: Bit,
    },
    /// A coin gives it this value for the next round.
    Tossed {
        round: u32,
        value: Bit,
    },
    /// It hears of a later phase, and joins that.
    Skipped {
        round: u32,
    },
    Decided {
        value: Bit,
    },
    UsesCoin,
}

impl Protocol for Consensus {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Note;

    fn node_count(&self) -> u16 {
        NODES.len() as u16
    }

    /// After a restart, a node asks again for what it had in memory.
    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        let mut node = Node::default();
        if self.variant == Variant::Forgets {
            disk.position = None;
            disk.said.clear();
        }
        if disk.has_begun {
            let asks = true;
            self.take_part(&mut node, disk, asks, cx);
        }
        node
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        // A node that begins now tells everybody, which answers the sender too.
        let had_begun = disk.has_begun;
        if !had_begun {
            self.begin(node, disk, cx);
        }
        match *message {
            Message::Value { value, asks } => self.on_value(node, disk, (from, value), asks && had_begun, cx),
            Message::Report { round, value } => self.on_report(disk, round, value, cx),
            Message::Proposal { round, value } => self.on_proposal(node, disk, round, value, cx),
            Message::Decided { value, asks } => self.on_decided(node, disk, (from, value), asks, cx),
            Message::Kept(position) => node.put_aside(position),
        }
        if let Some(round) = message.round() {
            node.last_rounds[from.index()] = round;
            self.catch_up(node, disk, cx);
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        let asks = true;
        match (timer, disk.position) {
            (Timer::Timeout, _) => self.on_timeout(node, disk, cx),
            (Timer::Repeat, Some(position)) if disk.decision.is_none() => self.repeat(node, disk, position, cx),
            (Timer::Repeat, _) => self.tell_unheard(node, asks, cx),
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, request: Request, cx: &mut Cx<Self>) {
        match request {
            Request::Begin if disk.has_begun => cx.note(Note::HasBegun),
            Request::Begin => self.begin(node, disk, cx),
            Request::UseCoin => {
                disk.tosses_coin = true;
                cx.note(Note::UsesCoin);
            }
        }
    }
}

impl Consensus {
    fn begin(&self, node: &mut Node, disk: &mut Disk, cx: &mut Cx<Self>) {
        disk.has_begun = true;
        cx.note(Note::Began);
        let asks = false;
        self.take_part(node, disk, asks, cx);
    }

    /// Sends a node's first messages, when it begins or restarts.
    fn take_part(&self, node: &mut Node, disk: &mut Disk, asks: bool, cx: &mut Cx<Self>) {
        let value = self.values[cx.me().index()];
        if self.mode == Mode::Rounds && disk.decision.is_none() {
            let first = Position { round: 1, value, phase: Phase::Reported };
            return self.repeat(node, disk, disk.position.unwrap_or(first), cx);
        }
        node.heard[cx.me().index()] = if self.mode == Mode::Rounds { disk.decision } else { Some(value) };
        self.tell_unheard(node, asks, cx);
        if self.mode == Mode::Timeout && disk.decision.is_none() {
            cx.arm(Timer::Timeout, self.timeout);
        }
    }

    /// The message with a node's starting value or, in the rounds, its decision.
    fn own_message(&self, node: &Node, asks: bool, cx: &Cx<Self>) -> Option<Message> {
        let value = node.heard[cx.me().index()]?;
        Some(if self.mode == Mode::Rounds { Message::Decided { value, asks } } else { Message::Value { value, asks } })
    }

    /// Sends that message to each node from which the same is missing, and plans to repeat it.
    fn tell_unheard(&self, node: &Node, asks: bool, cx: &mut Cx<Self>) {
        let Some(message) = self.own_message(node, asks, cx) else { return };
        for to in node.unheard() {
            cx.send(to, message);
        }
        cx.arm(Timer::Repeat, self.repeat_after);
    }

    /// Records what a node has told, and answers if it asks. Once all are heard, nothing is repeated.
    fn hear(&self, node: &mut Node, (from, value): (NodeId, Bit), asks: bool, cx: &mut Cx<Self>) {
        node.heard[from.index()] = Some(value);
        let asks_back = false;
        if asks && let Some(answer) = self.own_message(node, asks_back, cx) {
            cx.send(from, answer);
        }
        if node.unheard().next().is_none() {
            cx.disarm(Timer::Repeat);
        }
    }
}

impl Message {
    /// The round of a report or a proposal.
    fn round(&self) -> Option<u32> {
        match *self {
            Self::Report { round, .. } | Self::Proposal { round, .. } => Some(round),
            Self::Kept(position) => Some(position.round),
            Self::Value { .. } | Self::Decided { .. } => None,
        }
    }
}

impl Node {
    pub(crate) fn unheard(&self) -> impl Iterator<Item = NodeId> {
        NODES.into_iter().filter(|id| self.heard[id.index()].is_none())
    }
}
