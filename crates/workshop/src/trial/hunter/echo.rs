//! An adversary that holds a duplicate of a reply to a broadcast (a "question"), and releases it when the same server
//! next broadcasts that type of message. A wrong program counts the old reply for the new round.

use super::{Hunter, Step, duplicate_and_hold};
use engine::explore::Planned;
use engine::sim::{Input, MessageFault, MessageId, Micros, NodeId, Random};
use std::collections::BTreeMap;

/// The most copies in a run. Shrinking has to try each.
const COPIES_MAX: usize = 10;

pub struct Echo {
    random: Random,
    /// When faults end.
    until: Micros,
    copies: usize,
    /// The type of each message that went to several servers.
    questions: BTreeMap<MessageId, String>,
    /// Each held reply, with its receiver and the type of its question.
    held: Vec<(MessageId, NodeId, String)>,
}

impl Echo {
    pub fn new(random: Random, until: Micros) -> Self {
        Self { random, until, copies: 0, questions: BTreeMap::new(), held: Vec::new() }
    }
}

impl Hunter for Echo {
    fn after(&mut self, step: &Step<'_>) -> Vec<Planned> {
        if step.next_moment() >= self.until {
            return Vec::new();
        }
        let release = |id| Input::Message(id, MessageFault::Release);
        if let Some(asked) = step.broadcast() {
            self.questions.extend(step.sent().map(|it| (it.id, it.kind.to_owned())));
            let due = self.held.extract_if(.., |(_, to, kind)| *to == asked.from && kind == asked.kind);
            return step.at_once(due.map(|(id, ..)| release(id)).collect());
        }
        let question = step.heard().and_then(|(id, ..)| self.questions.remove(&id));
        let Some((reply, kind)) = step.reply().zip(question) else {
            return Vec::new();
        };
        if self.copies == COPIES_MAX || self.random.below(3) > 0 {
            return Vec::new();
        }
        self.copies += 1;
        self.held.push((reply.id, reply.to, kind));
        let mut acts = step.at_once(duplicate_and_hold(reply.id).into());
        acts.push(Planned::once(self.until, release(reply.id)));
        acts
    }
}
