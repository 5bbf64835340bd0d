//! An adversary for swarm testing. It drops, holds, duplicates or hurries single messages at random, and delivers held
//! ones just after their receiver has acted. The first server to answer a client is cut off, and the run ends when a
//! second one answers.
//!
//! Each run draws its own probabilities, many of which are zero. A mistake that needs one kind of fault several times
//! is then not hidden by the other kinds.

use super::{Hunter, Sent, Step, chance, crash_and_restart, duplicate_and_hold, pick_one};
use engine::explore::Planned;
use engine::sim::{Input, MessageFault, MessageId, NodeId, Random};

/// The most acts in a run. Shrinking has to try each, and a link holds them all.
const ACTS_MAX: usize = 80;

/// The chance of each fault for a message, in per cent. They are tried in this order, and at most one applies.
#[derive(Copy, Clone)]
struct Fates {
    lost: u64,
    held: u64,
    copied: u64,
    hurried: u64,
}

/// The percentages that a run picks from: a row for each entry of [`Swarm::fates`], and a column for each field of
/// `Fates`. With more loss, few runs come to an answer.
#[rustfmt::skip]
const LEVELS: [[&[u64]; 4]; 4] = [
    [&[0, 30],         &[0, 35],        &[0, 50],    &[0, 100]],
    [&[0, 30, 30, 60], &[0, 35, 70],    &[50],       &[0, 50, 100]],
    [&[0],             &[0, 0, 35, 70], &[0, 0, 50], &[0, 50, 100]],
    [&[0],             &[0, 35, 70],    &[0, 50],    &[50, 100]],
];

pub struct Swarm {
    random: Random,
    /// For four classes of messages: broadcasts of the first type, other broadcasts, replies to the first type, and
    /// other replies.
    fates: [Fates; 4],
    /// In per cent: that a server restarts after a broadcast, and after a reply.
    restarts: [u64; 2],
    /// In per cent: that a held message arrives after its receiver's broadcast, and after its reply.
    releases: [u64; 2],
    /// The first type of message that was broadcast, such as a prepare.
    first_kind: Option<String>,
    /// The messages of that type.
    first_kind_messages: Vec<MessageId>,
    held: Vec<(MessageId, NodeId)>,
    answerers: Vec<NodeId>,
    acts: usize,
}

impl Swarm {
    pub fn new(mut random: Random) -> Self {
        // Each chance is picked from a list, in which a repeated value is likelier.
        let mut draw = |levels: &[u64]| pick_one(&mut random, levels);
        Self {
            fates: LEVELS.map(|levels| {
                let [lost, held, copied, hurried] = levels.map(&mut draw);
                Fates { lost, held, copied, hurried }
            }),
            restarts: [draw(&[0, 0, 0, 0, 0, 20]), draw(&[0, 0, 0, 70])],
            releases: [draw(&[60, 100, 100]), draw(&[50, 100])],
            random,
            first_kind: None,
            first_kind_messages: Vec::new(),
            held: Vec::new(),
            answerers: Vec::new(),
            acts: 0,
        }
    }

    fn fates_of(&self, is_reply: bool, is_later_kind: bool) -> Fates {
        let [first_broadcasts, later_broadcasts, first_replies, later_replies] = &self.fates;
        let (first, later) =
            if is_reply { (first_replies, later_replies) } else { (first_broadcasts, later_broadcasts) };
        if is_later_kind { *later } else { *first }
    }

    fn draw_fault(&mut self, sent: Sent<'_>, fates: Fates) -> Vec<Input> {
        let (random, fault) = (&mut self.random, |it| vec![Input::Message(sent.id, it)]);
        if chance(random, fates.lost) {
            fault(MessageFault::Drop)
        } else if chance(random, fates.held) {
            self.held.push((sent.id, sent.to));
            fault(MessageFault::Hold)
        } else if chance(random, fates.copied) {
            self.held.push((sent.id, sent.to));
            duplicate_and_hold(sent.id).into()
        } else if chance(random, fates.hurried) {
            fault(MessageFault::DeliverNow)
        } else {
            Vec::new()
        }
    }
}

impl Hunter for Swarm {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        if let Some(server) = step.answerer().filter(|it| !self.answerers.contains(it)) {
            self.answerers.push(server);
            return step.isolate(server);
        }
        let mut sent = step.sent().filter(|it| it.from != it.to).peekable();
        let Some(server) = sent.peek().map(|it| it.from).filter(|it| !self.answerers.contains(it)) else {
            return Vec::new();
        };
        // Whatever is not a broadcast counts as a reply, and is classed by the message that it answers.
        let broadcast = step.broadcast();
        let is_reply = broadcast.is_none();
        let is_later_kind = match broadcast {
            Some(message) => *self.first_kind.get_or_insert_with(|| message.kind.to_owned()) != message.kind,
            None => step.heard().is_none_or(|(id, ..)| !self.first_kind_messages.contains(&id)),
        };
        let is_due = |(_, to): &mut (MessageId, NodeId)| {
            *to == server && chance(&mut self.random, self.releases[usize::from(is_reply)])
        };
        let due = Vec::from_iter(self.held.extract_if(.., is_due));
        let mut inputs = Vec::new();
        // After the first answer, the others must be able to finish.
        if self.answerers.is_empty() {
            for message in sent {
                if !is_reply && !is_later_kind {
                    self.first_kind_messages.push(message.id);
                }
                inputs.extend(self.draw_fault(message, self.fates_of(is_reply, is_later_kind)));
            }
            if chance(&mut self.random, self.restarts[usize::from(is_reply)]) {
                inputs.extend(crash_and_restart(server));
            }
        }
        inputs.extend(due.into_iter().map(|(id, _)| Input::Message(id, MessageFault::DeliverNow)));
        self.acts += inputs.len();
        step.at_once(inputs)
    }

    fn is_done(&self) -> bool {
        self.answerers.len() > 1 || self.answerers.is_empty() && self.acts > ACTS_MAX
    }
}
