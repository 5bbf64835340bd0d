//! A server's disk is replaced while another is down, and it answers no read until it has its copy again.

use super::{
    Card, FIRST_CLIENT, S1, S2, S3, SECOND_CLIENT, Script, answer, asked, asks, client, homes, is_settled, read_quorum,
    siblings,
};
use crate::QuorumReplicationLesson as This;
use crate::properties::{are_equal, found};
use crate::protocol::{Command, Message, Note, Quorums, Request};
use engine::i18n::Text;
use engine::sim::{Input, Micros, NodeFault, NodeId, World};
use kit::session::{Params, Prediction};
use kit::{Question, ask, is_down, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("empty-disk", track!("An empty disk", "空磁盘", ["mode" = "disk"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("stored", |world, _| are_equal(world) && siblings(world) > 0 && is_settled(world))
        .act(|world| asks(world, FIRST_CLIENT, Command::Put(1), None))
        .pins(|seen| vec![seen.fact(client(seen, FIRST_CLIENT), "errand"), seen.facts(&homes(seen), "copy")]),
    Card::new("one-down", |world, _| is_down(world, S1))
        .act(crash)
        .pins(|seen| vec![seen.node(S1), seen.facts(&[S2, S3], "state")]),
    Card::new("replaced", on_note!(Note::Empty))
        .act(replace)
        .pins(|seen| vec![seen.fact(S2, "copy"), seen.all_carrying(|it| matches!(it, Message::Fetch { .. }))]),
    Card::new("no-answer", on_note!(Note::TimedOut))
        .act(|world| asks(world, SECOND_CLIENT, Command::Get, Some(S3)))
        .pins(|seen| vec![seen.fact(client(seen, SECOND_CLIENT), "errand"), seen.fact(S2, "state"), answer(seen)]),
    Card::new("joined", on_note!(Note::Joined)).act(restart).pins(|seen| {
        vec![
            seen.message(|it| it.from == S1 && matches!(it.payload, Message::Copy { .. } | Message::CompleteCopy(..))),
            seen.fact(S2, "state"),
        ]
    }),
    Card::new("full", |_, records| found(records).next().is_some())
        .act(|world| asks(world, SECOND_CLIENT, Command::Get, Some(S2)))
        .pins(|seen| vec![read_quorum(seen), answer(seen)]),
];

fn crash(world: &World<Quorums>) -> Option<Input> {
    kit::crash(world, S1).filter(|_| is_settled(world))
}

fn replace(world: &World<Quorums>) -> Option<Input> {
    let runs = world.node(S2).is_some();
    runs.then(|| ask(S2, &Request::Replace))
}

fn restart(world: &World<Quorums>) -> Option<Input> {
    is_down(world, S1).then(|| Input::node(S1, NodeFault::Restart))
}

// The options of "when-ready".
const AFTER_S3: usize = 0;
const AFTER_S1_TOO: usize = 1;
// The options of "empty-answers".
const THE_VALUE: usize = 0;
const NO_VALUE: usize = 1;
const NO_ANSWER: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Quorums>> {
    vec![
        Question::<Quorums>::new("when-ready")
            .asked_when(|world, records| {
                is_empty(world) && is_down(world, S1) && noted(records, |id, note| id == S2 && *note == Note::Empty)
            })
            .options(|_| {
                vec![
                    Text::new("once it has heard from S3", "收到 S3 的答复之后"),
                    Text::new("only when S1 is back as well", "S1 也恢复之后才行"),
                ]
            })
            .answer(|world, records| {
                let has_joined = noted(records, |id, note| id == S2 && *note == Note::Joined);
                if has_joined { Some(AFTER_S3) } else { (world.slot(S2)?.disk.missing == [S1]).then_some(AFTER_S1_TOO) }
            })
            .within(Micros::from_s(2))
            .or_undecided(),
        Question::<Quorums>::new("empty-answers")
            .asked_when(|world, records| {
                let asked = asked(records);
                is_empty(world)
                    && asked.is_some_and(|(to, command, _)| command == Command::Get && is_third_server(world, to))
            })
            .options(|_| {
                vec![
                    Text::new("the value", "那个值"),
                    Text::new("that there is no value", "没有值"),
                    Text::new("no answer for now", "暂时没有答复"),
                ]
            })
            .answer(|_, records| {
                let register = found(records).next()?;
                Some(if register.values().next().is_none() { NO_VALUE } else { THE_VALUE })
            })
            .within(Micros::from_s(2))
            .otherwise(NO_ANSWER),
    ]
}

/// Whether S2 still looks for its copy.
fn is_empty(world: &World<Quorums>) -> bool {
    let slot = world.slot(S2);
    slot.is_some_and(|slot| !slot.disk.missing.is_empty())
}

/// Whether this server runs and has a value, while the other one of S1 and S3 is down.
fn is_third_server(world: &World<Quorums>, id: NodeId) -> bool {
    let has_value = world.slot(id).is_some_and(|slot| slot.disk.register.values().next().is_some());
    has_value && matches!((id, is_down(world, S1), is_down(world, S3)), (S1, false, true) | (S3, true, false))
}
