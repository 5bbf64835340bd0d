//! Detects a script's requests that their node refused or ignored. The engine delivers every request, so only the
//! node's reaction shows this.

use super::words::{lang, say};
use crate::session::export::note_values;
use crate::session::{RequestChoice, Session};
use crate::sim::{NodeId, Payload, RecordId};

/// The names of the notes with which the lessons' nodes turn a request down.
#[rustfmt::skip]
const REFUSALS: [&str; 13] = [
    "busy", "declined", "declines", "grow-only", "ignored", "not-a-client", "not-for-me", "not-mine", "not-the-client",
    "queue-full", "refused", "rejected", "too-many",
];

/// Why a request had no effect, if its node refused or ignored it. Call this right after the request.
pub(super) fn reason(session: &mut Session, node: NodeId, payload: &Payload) -> Option<String> {
    // The last two records, newest first.
    let rows = session.events(None, 2, None, &[], lang());
    let step = session.status().step.checked_sub(1)?;
    let is_refusal = |id: RecordId| note_values(session, id).is_some_and(|(name, _)| REFUSALS.contains(&&*name));
    match &rows[..] {
        [note, request] if request.step == step => is_refusal(note.id).then(|| note.words.clone()),
        _ => is_ignored(session, node, payload, step)
            .then(|| say!("that node takes no such request", "该节点不接受这种请求")),
    }
}

/// Whether a request without any record of an effect has left a node unchanged. Views do not show all of a node's state,
/// so the node gets the benefit of the doubt if the lesson offers it any request, or offers this one to a node of its kind.
fn is_ignored(session: &mut Session, node: NodeId, request: &Payload, step: u32) -> bool {
    let nodes = session.nodes();
    let is_server = |id: NodeId| nodes.iter().any(|&(other, _, is_server)| other == id && is_server);
    let is_alike = |it: &RequestChoice| it.request == *request && is_server(it.node) == is_server(node);
    if session.requests().iter().any(|offered| offered.node == node || is_alike(offered)) {
        return false;
    }
    let after = session.views(lang());
    session.seek(step);
    let before = session.views(lang());
    session.seek(step + 1);
    before == after
}
