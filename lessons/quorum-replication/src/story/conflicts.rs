//! Two writes know nothing of each other, and both values stay until a client resolves them.

use super::{
    Card, FIRST_CLIENT, S1, S2, S3, SECOND_CLIENT, Script, answer, asked, asks, client, homes, is_settled, listed,
    one_message, request, siblings,
};
use crate::QuorumReplicationLesson as This;
use crate::properties::found;
use crate::protocol::{Command, Message, Note, Quorums};
use crate::view::latest;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, Record, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction};
use kit::{Question, given, noted, on_note, track};

pub const SCRIPT: Script = Script::new(
    "conflicts",
    track!("Conflicts and versions", "冲突与版本", ["mode" = "quorum", "story" = "conflicts"]),
    CARDS,
    questions,
);

const CARDS: &[Card] = &[
    Card::new("apart", |world, _| is_apart(world)).act(|world| (!is_apart(world)).then_some(Input::Cut(S1, S2))).pins(
        |seen| {
            vec![
                seen.once_card_reached(Subject::Link(S1, S2)),
                seen.facts(&homes(seen), "vector"),
                seen.fact(S2, "places"),
            ]
        },
    ),
    Card::new("vector", |world, _| siblings(world) > 0 && is_settled(world))
        .act(|world| asks(world, FIRST_CLIENT, Command::Put(1), None))
        .pins(|seen| vec![request(seen), seen.facts(&[S3, S1], "vector"), seen.fact(S2, "vector")]),
    Card::new("concurrent", on_note!(Note::Took { .. }))
        .act(|world| asks(world, SECOND_CLIENT, Command::Put(2), None))
        .pins(|seen| vec![request(seen), seen.fact(S2, "vector"), seen.fact(S1, "vector")]),
    Card::new("conflict", |world, _| is_settled(world))
        .pins(|seen| {
            vec![
                one_message(seen, Some(S3), |it| matches!(it, Message::Write { .. })),
                seen.facts(&[S1, S3], "copy"),
                seen.facts(&[S3, S1], "vector"),
            ]
        })
        .offer_replay(given!["variant" = "latest-wins"], values_kept),
    Card::new("both", |_, records| found(records).next().is_some())
        .act(|world| asks(world, SECOND_CLIENT, Command::Get, None))
        .pins(|seen| vec![answer(seen), seen.fact(client(seen, SECOND_CLIENT), "vector")]),
    Card::new("resolve", |world, _| latest(world).values().eq([3]) && is_settled(world))
        .act(|world| asks(world, SECOND_CLIENT, Command::Put(3), None))
        .pins(|seen| vec![request(seen), seen.facts(&homes(seen), "copy"), seen.fact(S2, "vector")]),
];

fn values_kept(world: &World<Quorums>, lang: Lang) -> String {
    let values = listed(&latest(world));
    say!(lang, "the servers keep {values}", "服务器保留 {values}")
}

/// Whether messages from S1 to S2 get lost.
fn is_apart(world: &World<Quorums>) -> bool {
    world.network().cut(S1, S2).is_some()
}

/// A client gives up after twice the request timeout, which is five seconds at most.
const LONGEST_WRITE: Micros = Micros::from_s(11);

fn questions(_: &Params) -> Vec<Prediction<Quorums>> {
    let counts =
        |_: &World<Quorums>| vec![Text::new("1", "1"), Text::new("2", "2"), Text::new("3 or more", "3 个或更多")];
    vec![
        Question::<Quorums>::new("how-many")
            .asked_when(|world, records| siblings(world) > 0 && values_seen(world, records) == Some(0))
            .options(counts)
            .answer(values_left_option)
            .within(LONGEST_WRITE)
            .or_undecided(),
        Question::<Quorums>::new("how-many-left")
            .asked_when(|world, records| siblings(world) > 1 && values_seen(world, records) == Some(siblings(world)))
            .options(counts)
            .answer(values_left_option)
            .within(LONGEST_WRITE)
            .or_undecided(),
        unknown_outcome_question(),
    ]
}

/// If a client writes in this step, how many of the current values it has seen.
fn values_seen(world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<usize> {
    let (_, Command::Put(_), context) = asked(records)? else {
        return None;
    };
    let all = latest(world).siblings;
    Some(all.iter().filter(|one| context.covers(one.dot)).count())
}

/// The option for the number of values that are left when a write ends. A write that fails is not undone.
fn values_left_option(world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<usize> {
    let is_done = noted(records, |_, note| matches!(note, Note::PutDone | Note::GaveUp));
    is_done.then(|| siblings(world).clamp(1, 3) - 1)
}

// The options of "unknown". The first, that the write is undone, is never right.
const STAYS_ON_ONE: usize = 1;
const SPREADS: usize = 2;

/// Whether the value of a write without an answer still spreads.
fn unknown_outcome_question() -> Prediction<Quorums> {
    Question::<Quorums>::new("unknown")
        .asked_when(|world, records| {
            noted(records, |id, note| {
                let own = world.slot(id).map(|slot| &slot.disk.register);
                *note == Note::TimedOut && holders(world) == 1 && own == Some(&latest(world))
            })
        })
        .options(|_| {
            vec![
                Text::new("it is undone", "被撤销"),
                Text::new("it stays on one server", "留在一台服务器上"),
                Text::new("it spreads", "传到别的服务器"),
            ]
        })
        .answer(|world, _| (holders(world) > 1).then_some(SPREADS))
        .within(Micros::from_s(2))
        .otherwise(STAYS_ON_ONE)
}

/// The number of servers that know of every write.
fn holders(world: &World<Quorums>) -> usize {
    let all = latest(world).vector;
    world.slots().iter().filter(|slot| slot.disk.register.vector == all).count()
}
