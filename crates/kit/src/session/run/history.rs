//! The client history: requests and their replies. It is read from the trace, so it rewinds with the run.

use super::session::Session;
use crate::session::api::history::{Moment, Operation, Outcome};
use crate::session::world::trace::{AnyEvent, RequestEnd};
use engine::i18n::Lang;
use engine::sim::NodeId;

impl Session {
    /// See [`crate::session::Session::history`].
    pub(crate) fn history_now(&self, count: usize, lang: Lang) -> Vec<Operation> {
        self.history_from(0, count, lang)
    }

    /// The same, of the requests that began at this record or later.
    pub(crate) fn history_from(&self, first: u32, count: usize, lang: Lang) -> Vec<Operation> {
        let trace = &self.branch().trace;
        let mut found = Vec::new();
        // Going backwards, a reply is seen before its request.
        let mut ends: Vec<(NodeId, u64, Moment)> = Vec::new();
        for head in trace.range(first, self.state.at.records).rev() {
            if found.len() >= count {
                break;
            }
            let moment = Moment { record: head.id, step: head.step, at: head.at };
            match head.what {
                AnyEvent::Replied { client, op, .. } => ends.push((client, op, moment)),
                AnyEvent::Invoked { client, op } => {
                    // Take the last one pushed: a client whose disk was wiped restarts its numbering.
                    let end = ends.iter().rposition(|end| (end.0, end.1) == (client, op));
                    let ended = end.map(|index| ends.remove(index).2);
                    let (outcome, returned) = match ended.map(|end| trace.reply(end.record, lang)) {
                        Some(Some((words, returned))) => (Outcome::Answered(words), returned),
                        Some(None) => (Outcome::Unknown, None),
                        None => (Outcome::Pending, None),
                    };
                    let (request, asked) = trace.request(head.id, lang).unwrap_or_default();
                    let name = self.state.world.name(client);
                    found.push(Operation {
                        client,
                        name,
                        op,
                        request,
                        asked,
                        invoked: moment,
                        ended,
                        outcome,
                        is_served: ended.is_some_and(|end| trace.request_end(end.record) == RequestEnd::Served),
                        returned,
                    });
                }
                _ => {}
            }
        }
        found.reverse();
        found
    }
}
