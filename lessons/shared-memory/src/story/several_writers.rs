//! A slow write is overtaken by another, and the stamps put the two in one order.

use super::{
    Card, S1, SECOND_WRITE, Script, answers, copies_of_second_write, has_read, last_client, last_client_reads,
    request_by_client, second_client, server_facts, writer,
};
use crate::SharedMemoryLesson as This;
use crate::memory::{begun, behind, newest, operation, read, returned, stamped};
use crate::protocol::{Abd, Message, Note, Phase};
use engine::i18n::Text;
use engine::protocols::register::Command;
use engine::sim::{Input, Micros, NodeFault, Record, World};
use kit::register::FIRST_WRITE;
use kit::scene::Subject;
use kit::session::{Params, Prediction};
use kit::{Question, everybody_runs, find_in_notes, given, noted, on_note, track};

pub const SCRIPT: Script =
    Script::new("several-writers", track!("Several writers", "多写者", ["mode" = "several"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("writers", everybody_runs).pins(|seen| {
        vec![Some(Subject::Facts(seen.world.protocol().client_ids().collect(), "value")), server_facts(seen, "stamp")]
    }),
    Card::new("ask-first", |_, records| matches!(begun(records), Some((_, Command::Put { .. }))))
        .act(write_slowly)
        .pins(|seen| {
            let c1 = writer(seen.world);
            vec![seen.fact(c1, "value"), seen.messages(|it| it.from == c1), seen.node(c1)]
        }),
    Card::new("overtake", on_note!(Note::Returned(Command::Put { .. }, _)))
        .act(|world| request_by_client(world, 2, SECOND_WRITE))
        .pins(|seen| {
            let c2 = second_client(seen.world);
            let stores = seen.messages(|it| it.from == c2 && matches!(it.payload, Message::Store { .. }));
            vec![stores, seen.fact(c2, "stamp"), seen.node(writer(seen.world))]
        }),
    Card::new("two-stamps", |world, _| operation(world, writer(world)).is_none_or(|it| it.phase != Phase::Query)).pins(
        |seen| {
            let c1 = writer(seen.world);
            vec![answers(seen, c1), seen.fact(c1, "stamp"), seen.fact(c1, "order")]
        },
    ),
    Card::new("late", late_write_arrives)
        .pins(|seen| {
            let c1 = writer(seen.world);
            let keeper = seen.noted(|note| matches!(note, Note::Overtaken(_))).unwrap_or(S1);
            vec![
                seen.fact(c1, "stamp"),
                seen.fact(keeper, "value"),
                seen.message(|it| it.from == keeper && matches!(it.payload, Message::Stored { .. }) && it.to == c1),
            ]
        })
        .offer_replay(given!["variant" = "no-compare"], copies_of_second_write)
        .compare_outcomes_after(Micros::from_ms(50)),
    Card::new("agreed", has_read).act(last_client_reads).pins(|seen| {
        let writers = [writer(seen.world), second_client(seen.world)];
        vec![seen.fact(last_client(seen.world), "value"), seen.facts(&writers, "overlap"), server_facts(seen, "stamp")]
    }),
];

/// The slow writer's delay. Another client completes a whole write in this time.
const DELAY: Micros = Micros::from_ms(100);

fn write_slowly(world: &World<Abd>) -> Option<Input> {
    match world.slot(writer(world))?.slow {
        Micros::ZERO => Some(Input::node(writer(world), NodeFault::Slow(DELAY))),
        _ => request_by_client(world, 1, FIRST_WRITE),
    }
}

fn late_write_arrives(_: &World<Abd>, records: &[Record<Abd>]) -> bool {
    noted(records, |_, note| matches!(note, Note::Overtaken(_))) || returned(records).is_some()
}

// The options of "counter".
const LARGER: usize = 0;
const NOT_LARGER: usize = 1;
// The options of "late-store".
const REPLACE: usize = 0;
const KEEP_AND_CONFIRM: usize = 1;
const NO_CONFIRMATION: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Abd>> {
    vec![
        Question::<Abd>::new("counter")
            .asked_when(is_overtaken)
            .options(|_| {
                vec![
                    Text::new("a larger counter than the finished write", "比已完成的写入更大"),
                    Text::new("no larger counter", "不比它大"),
                ]
            })
            .answer(|world, records| {
                let (_, key, version) = stamped(records)?;
                Some(if version.stamp.counter <= newest(world, key).counter { NOT_LARGER } else { LARGER })
            })
            .within(Micros::from_s(5))
            .otherwise(NOT_LARGER),
        Question::<Abd>::new("late-store")
            .asked_when(|world, records| {
                stamped(records).is_some_and(|(_, key, version)| {
                    let newest = newest(world, key);
                    version.stamp < newest && behind(world, key, newest) == 0
                })
            })
            .options(|_| {
                vec![
                    Text::new("replace their value", "替换自己的值"),
                    Text::new("keep their value, but confirm", "保留自己的值，但仍然确认"),
                    Text::new("send no confirmation", "不予确认"),
                ]
            })
            .answer(|_, records| {
                find_in_notes(records, |_, note| match note {
                    Note::Replaced(..) => Some(REPLACE),
                    Note::Overtaken(_) => Some(KEEP_AND_CONFIRM),
                    _ => None,
                })
            })
            .within(Micros::from_s(5))
            .otherwise(NO_CONFIRMATION),
    ]
}

/// Whether a write returns while another writer is still in its query.
fn is_overtaken(world: &World<Abd>, records: &[Record<Abd>]) -> bool {
    let mut operations = world.ids().filter_map(|id| operation(world, id));
    returned(records).is_some()
        && read(records).is_none()
        && operations.any(|it| !it.is_read() && it.phase == Phase::Query)
}
