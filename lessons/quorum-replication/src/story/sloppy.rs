//! A spare stands in for servers that are cut off, and hands the write over when they are back.

use super::{
    Card, FIRST_CLIENT, S1, S2, S3, Script, WILL_NOT, asks, hears_written, homes, is_settled, one_message,
    write_quorum, yes_or_no,
};
use crate::QuorumReplicationLesson as This;
use crate::protocol::{Command, Message, Note, Quorums};
use crate::view::replicas_lacking_write;
use engine::i18n::Text;
use engine::sim::{Input, Micros, NodeId, Slot, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, everybody_runs, inputs, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("sloppy", track!("Sloppy quorums", "宽松的法定人数", ["mode" = "sloppy"]), CARDS, questions);

/// The index, among the sets on the stage, of the replicas that lack the write.
const LACKING_SET: usize = 1;

const CARDS: &[Card] = &[
    Card::new("spares", everybody_runs).pins(|seen| vec![seen.nodes(&homes(seen)), seen.nodes(&spares(seen))]),
    Card::new("cut-off", |world, _| is_cut_off(world))
        .act(cut_off)
        .pins(|seen| vec![seen.nodes(&[S2, S3]), seen.node(S1)]),
    Card::new("stand-in", on_note!(Note::StandsIn { .. }))
        .act(|world| asks(world, FIRST_CLIENT, Command::Put(1), None))
        .pins(|seen| {
            vec![
                seen.fact(S1, "copy"),
                one_message(seen, spares(seen).first().copied(), |it| matches!(it, Message::Hint { .. })),
            ]
        }),
    Card::new("kept", on_note!(Note::PutDone)).pins(|seen| vec![write_quorum(seen), seen.facts(&[S2, S3], "copy")]),
    Card::new("healed", |world, _| !is_cut_off(world)).act(heal).pins(|seen| {
        vec![
            replicas_lacking_write(seen.world)
                .map_or(seen.facts(&[S2, S3], "state"), |_| seen.once_card_reached(Subject::Set(LACKING_SET))),
            seen.fact(S1, "state"),
        ]
    }),
    Card::new("handed-over", |world, _| has_handed_over(world) && is_settled(world)).pins(|seen| {
        vec![
            seen.all_carrying(|it| matches!(it, Message::Handoff(_))),
            seen.facts(&spares(seen), "copy"),
            seen.facts(&homes(seen), "copy"),
        ]
    }),
];

fn spares(seen: &Seen<'_, Quorums>) -> Vec<NodeId> {
    seen.world.protocol().spare_ids().collect()
}

/// Whether S2 and S3 are cut off from S1.
fn is_cut_off(world: &World<Quorums>) -> bool {
    let network = world.network();
    network.cut(S1, S2).is_some() && network.cut(S1, S3).is_some()
}

fn cut_off(world: &World<Quorums>) -> Option<Input> {
    let quorums = world.protocol();
    let servers = quorums.home_ids().chain(quorums.spare_ids());
    let (far, near) = servers.partition(|id| *id == S2 || *id == S3);
    (!is_cut_off(world)).then_some(Input::Partition(vec![near, far]))
}

fn heal(world: &World<Quorums>) -> Option<Input> {
    is_cut_off(world).then_some(Input::HealAll)
}

/// The spares that keep something for others.
fn keepers(world: &World<Quorums>) -> impl Iterator<Item = &Slot<Quorums>> {
    let quorums = world.protocol();
    let spares = quorums.spare_ids().filter_map(|id| world.slot(id));
    spares.filter(|slot| !slot.disk.kept_for.is_empty())
}

/// Whether no stand-in holds any hints, and all homes have a value.
fn has_handed_over(world: &World<Quorums>) -> bool {
    let homes = world.protocol().home_ids();
    let mut homes = homes.filter_map(|id| world.slot(id));
    keepers(world).next().is_none() && homes.all(|slot| !slot.disk.register.siblings.is_empty())
}

// The options of "who-tells-them".
const AFTER_A_WHILE: usize = 0;
const NOT_YET: usize = 1;

fn questions(_: &Params) -> Vec<Prediction<Quorums>> {
    vec![
        Question::<Quorums>::new("only-one-home")
            .asked_when(|world, records| {
                let takes = noted(records, |_, note| matches!(note, Note::Took { .. }));
                takes && is_cut_off(world)
            })
            .options(yes_or_no)
            .answer(hears_written)
            .within(Micros::from_s(2))
            .otherwise(WILL_NOT),
        Question::<Quorums>::new("who-tells-them")
            .asked_when(|world, records| {
                let heals = |input: &Input| *input == Input::HealAll;
                inputs(records).any(heals) && keepers(world).next().is_some()
            })
            .options(|_| {
                vec![
                    Text::new("yes, after a while", "会，过一会儿"),
                    Text::new("no, or not fully within three seconds", "不会，或者三秒内完成不了"),
                ]
            })
            .answer(|world, _| has_handed_over(world).then_some(AFTER_A_WHILE))
            .within(Micros::from_s(3))
            .otherwise(NOT_YET),
    ]
}
