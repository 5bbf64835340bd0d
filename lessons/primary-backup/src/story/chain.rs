//! A write travels down a chain of servers, which mends itself when its middle crashes.

use super::{
    Card, Script, acks, answer, copy, crash_pins, first_member, first_write, forward, full_view, keeper, last_member,
    middle, middle_crashed, questions, read, request, return_pins, view,
};
use crate::PrimaryBackupLesson as This;
use crate::protocol::{Mode, Note, Store};
use crate::store::{book, on_server_note, server_notes};
use engine::sim::{Input, NodeFault, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::{Lesson, Seen};
use kit::{restart_somebody, track};

pub const SCRIPT: Script = Script::new(
    "chain",
    track!(
        "A chain of servers",
        "链式复制",
        ["mode" = "chain", "servers" = 3, "reads" = "lease", "catch_up" = "suffix"]
    ),
    CARDS,
    questions,
)
.chosen_if(|params| This::protocol(params).server.mode == Mode::Chain);

const CARDS: &[Card] = &[
    Card::new("line", full_view).pins(|seen| {
        vec![seen.fact(keeper(seen), "view"), seen.node(first_member(seen)), seen.node(last_member(seen))]
    }),
    Card::new("head", on_server_note!(Note::Appended(_)))
        .act(first_write)
        .pins(|seen| vec![request(seen), forward(seen), seen.fact(last_member(seen), "log")]),
    Card::new("down", on_server_note!(Note::Answered { .. }))
        .pins(|seen| vec![forward(seen), seen.fact(last_member(seen), "state"), answer(seen)]),
    Card::new("ack", first_commits).pins(|seen| vec![acks(seen), seen.fact(first_member(seen), "state")]),
    Card::new("tail-read", on_server_note!(Note::Answered { .. }))
        .act(read)
        .only_if(|params| This::protocol(params).server.leases)
        .pins(|seen| vec![open_read(seen), seen.fact(last_member(seen), "lease"), answer(seen)]),
    Card::new("middle", middle_crashed).act(crash_middle).pins(crash_pins),
    Card::new("mend", on_server_note!(Note::Confirmed(_))).pins(|seen| vec![view(seen), copy(seen)]),
    Card::new("tail", full_view).act(restart_somebody::<This>).pins(return_pins),
];

/// A read and its answer would share one short link, so the read is shown at its client.
fn open_read(seen: &Seen<'_, Store>) -> Option<Subject> {
    let waits = |id: &NodeId| seen.world.node(*id).and_then(|it| it.client()).is_some_and(|it| it.waiting.is_some());
    let reader = seen.world.protocol().client_ids().find(waits);
    request(seen).map(|ask| reader.map_or(ask, |id| Subject::fact(id, "errand")))
}

/// Whether the first member has just learned that all members hold a record.
fn first_commits(world: &World<Store>, records: &[Record<Store>]) -> bool {
    let first = book(world).and_then(|book| book.view.first());
    server_notes(records).any(|(id, note)| matches!(note, Note::Committed(_)) && Some(id) == first)
}

fn crash_middle(world: &World<Store>) -> Option<Input> {
    Some(Input::node(middle(world)?, NodeFault::Crash))
}
