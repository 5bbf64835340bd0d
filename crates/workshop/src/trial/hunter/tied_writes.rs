//! An adversary for a quorum register. It lets a write be stored only on its own server, and keeps a second write from
//! learning of it. If the program gives both the same timestamp, no server ever takes the other's value, and reads that
//! alternate between two servers go back and forth.

use super::{AFTER_ANSWER, Hunter, OPENING, Step, chance};
use engine::explore::Planned;
use engine::sim::{Input, MessageFault, NodeId, Random};

/// So many reads take turns between the two servers.
const READS: u16 = 4;
/// The indexes of the three clients.
const FIRST_WRITER: u16 = 0;
const SECOND_WRITER: u16 = 1;
const READER: u16 = 2;
const FIRST_VALUE: i16 = 1;
const SECOND_VALUE: i16 = 2;
/// A run is given up after so many messages between servers, since some programs send as fast as the network delivers.
const MESSAGES_MAX: usize = 200;

pub struct TiedWrites {
    /// The server of the first write, and another.
    servers: [NodeId; 2],
    /// Whether the writes have the same client. Otherwise they have the same server.
    is_one_client: bool,
    has_begun: bool,
    /// Whether the first write has reached its second phase.
    is_stored: bool,
    answers: u16,
    messages: usize,
}

impl TiedWrites {
    pub fn new(mut random: Random, servers: u16) -> Self {
        let first = random.below(servers.into()) as u16;
        Self {
            servers: [first, (first + 1) % servers].map(NodeId),
            is_one_client: chance(&mut random, 50),
            has_begun: false,
            is_stored: false,
            answers: 0,
            messages: 0,
        }
    }
}

impl Hunter for TiedWrites {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        let [first, other] = self.servers;
        let client = |index| NodeId(step.assignment().servers + index);
        self.messages += usize::from(step.heard().is_some());
        if !self.has_begun {
            self.has_begun = true;
            // A client makes its second request once it has given up its first.
            let (writer, server) =
                if self.is_one_client { (client(FIRST_WRITER), other) } else { (client(SECOND_WRITER), first) };
            return vec![
                step.write(OPENING, client(FIRST_WRITER), first, FIRST_VALUE),
                step.write(OPENING, writer, server, SECOND_VALUE),
            ];
        }
        if step.answered_client().is_some() {
            self.answers += 1;
            return vec![step.read(AFTER_ANSWER, client(READER), self.servers[usize::from(self.answers % 2)])];
        }
        // A broadcast in response to a reply is the first write's second phase, which stores the value. It is dropped.
        // If the second write goes to another server, so is all that the first server sends until that write is
        // answered.
        let stores = !self.is_stored && step.heard().is_some() && step.broadcast().is_some_and(|it| it.from == first);
        self.is_stored |= stores;
        let awaits_write_elsewhere = self.is_stored && self.is_one_client && self.answers == 0;
        let is_hidden = stores || awaits_write_elsewhere;
        let lost = step.sent().filter(|it| is_hidden && it.from == first && it.to != first);
        step.at_once(lost.map(|it| Input::Message(it.id, MessageFault::Drop)).collect())
    }

    fn is_done(&self) -> bool {
        self.answers > READS || self.messages > MESSAGES_MAX
    }
}
