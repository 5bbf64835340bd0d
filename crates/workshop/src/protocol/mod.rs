//! The one protocol of all assignments: servers that run a student's program, and clients that are ours.

mod client;
mod server;

pub use client::{Client, PATIENCE};
pub use server::{Look, Observer, Server, Stored, TIMERS_MAX};

use crate::assignment::Assignment;
use crate::error::Error;
use crate::program::Program;
use engine::sim::{Cx, NodeId, Protocol};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The role that faults aim at, as a program names it in `node.role`.
pub const LEADER: &str = "leader";

/// Whether a role is "leader", ignoring case.
pub fn is_leader(role: &str) -> bool {
    role.eq_ignore_ascii_case(LEADER)
}

#[derive(Clone, Debug)]
pub struct Workshop {
    pub assignment: &'static Assignment,
    pub program: Program,
    /// Whether clients make requests of their own accord. In a check every request is an act, which shrinking can remove.
    pub is_busy: bool,
    /// The seed of every handler's random numbers, in a run in which they repeat.
    pub fixed_seed: Option<i32>,
    pub observer: Option<Rc<dyn Observer>>,
}

/// The type of a request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Op {
    Add,
    Read,
    Write,
    Id,
    Broadcast,
    Commit,
    Propose,
}

impl Op {
    /// Its name for the program, and that of the field with its value.
    pub const fn names(self) -> (&'static str, Option<&'static str>) {
        match self {
            Self::Add => ("add", Some("amount")),
            Self::Read => ("read", None),
            Self::Write => ("write", Some("value")),
            Self::Id => ("id", None),
            Self::Broadcast => ("broadcast", Some("value")),
            Self::Commit => ("commit", Some("txn")),
            Self::Propose => ("propose", Some("value")),
        }
    }
}

/// A client's request, and the server that is asked first.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct Ask {
    pub op: Op,
    pub value: i16,
    pub server: u16,
}

impl core::fmt::Display for Ask {
    fn fmt(&self, out: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self.op.names() {
            (name, Some(_)) => write!(out, "{name} {}", self.value),
            (name, None) => out.write_str(name),
        }
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Message {
    /// Between servers: its type, and all of it as JSON.
    Peer(String, String),
    /// A client's request, by its number.
    Ask(u32, Ask),
    /// The answer to that request, as JSON.
    Answer(u32, String),
}

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A program's own.
    Named(String),
    /// A client stops waiting for an answer.
    Timeout,
    /// A client starts its next request.
    Next,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    Printed(String),
    /// An event that the program reports to the monitors, such as "leader": its type, and its fields as JSON.
    Announced(String, String),
    Role(String),
    Failed(Error),
    /// A second copy of a request was kept from the program.
    Copy,
}

impl Note {
    pub(crate) fn announces_leader(&self) -> bool {
        matches!(self, Self::Announced(kind, _) if kind == LEADER)
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Node {
    Server(Server),
    Client(Client),
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// A server's whole interpreter. Only its `disk` is read out of it after a crash, since doing that after every
    /// handler would be six times slower.
    pub stored: Stored,
    /// How many requests a client has made.
    pub requests: u32,
    /// For each client, the number of the last request that this server got. Filters duplicates if clients never retry.
    pub taken: [u32; 3],
}

/// The `fixed_seed` of an "unlucky" run, in which every handler draws the same random numbers.
pub const UNLUCKY_SEED: i32 = 1;

impl Workshop {
    /// The set-up for checking a program: clients make only the requests that they are given.
    pub fn new(assignment: &'static Assignment, program: Program) -> Self {
        Self { assignment, program, is_busy: false, fixed_seed: None, observer: None }
    }

    pub fn is_server(&self, id: NodeId) -> bool {
        id.0 < self.assignment.servers
    }

    pub fn name(&self, id: NodeId) -> String {
        match id.0.checked_sub(self.assignment.servers) {
            None => format!("S{}", id.0 + 1),
            Some(client) => format!("C{}", client + 1),
        }
    }
}

impl Protocol for Workshop {
    type Node = Node;
    type Disk = Disk;
    type Message = Message;
    type Timer = Timer;
    type Request = Ask;
    type Reply = String;
    type Note = Note;

    fn node_count(&self) -> u16 {
        self.assignment.servers + self.assignment.clients
    }

    fn boot(&self, disk: &mut Disk, cx: &mut Cx<Self>) -> Node {
        match self.is_server(cx.me()) {
            true => Node::Server(Server::boot(self, disk, cx)),
            false => Node::Client(Client::boot(self, cx)),
        }
    }

    fn on_message(&self, node: &mut Node, disk: &mut Disk, from: NodeId, message: &Message, cx: &mut Cx<Self>) {
        match node {
            Node::Server(server) => server.on_message(self, disk, from, message, cx),
            Node::Client(client) => client.on_message(self, from, message, cx),
        }
    }

    fn on_timer(&self, node: &mut Node, disk: &mut Disk, timer: Timer, cx: &mut Cx<Self>) {
        match (node, timer) {
            (Node::Server(server), Timer::Named(name)) => server.on_timer(self, disk, &name, cx),
            (Node::Client(client), Timer::Timeout) => client.on_timeout(self, cx),
            (Node::Client(client), Timer::Next) => client.go_on(self, disk, cx),
            _ => {}
        }
    }

    fn on_request(&self, node: &mut Node, disk: &mut Disk, ask: Ask, cx: &mut Cx<Self>) {
        if let Node::Client(client) = node {
            client.on_request(self, disk, ask, cx);
        }
    }

    /// The target of a fault that aims at the leader: of the servers with that role, the last to have taken it.
    fn select(&self, _: u8, nodes: &[Option<&Node>]) -> Option<NodeId> {
        let leader = |(id, node): (u16, &Option<&Node>)| match node {
            Some(Node::Server(server)) if is_leader(&server.role) => Some((server.role_since, id)),
            _ => None,
        };
        let last = (0..).zip(nodes).filter_map(leader).max();
        last.map(|(_, id)| NodeId(id))
    }
}
