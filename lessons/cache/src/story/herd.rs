//! Four apps miss at once, and a lease lets only one of them ask the database.

use super::{Card, Script, Step, cached, nth_request};
use crate::CacheLesson as This;
use crate::prices::{cache, open, queries};
use crate::protocol::{DATABASE, LookAside, Message, Note, Request};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, World};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{NO, Question, YES, everybody_runs, find_in_notes, given, no_or_yes, on_note, track};

pub const SCRIPT: Script = Script::new(
    "herd",
    track!("The thundering herd", "惊群", ["apps" = 4, "database_deletes" = "off"]),
    CARDS,
    questions,
);

const CARDS: &[Card] = &[
    Card::new("crowd", everybody_runs)
        .pins(|seen| vec![cached(seen), Some(Subject::Nodes(apps(seen))), query_counter(seen)]),
    Card::new("rush", all_have_begun)
        .act(all_read)
        .pins(|seen| vec![seen.all_carrying(|it| matches!(it, Message::Get { .. })), query_counter(seen)]),
    Card::new("wait", cache_has_answered_all).pins(|seen| {
        vec![
            seen.all_carrying(|it| matches!(it, Message::Miss { .. })),
            seen.all_carrying(|it| matches!(it, Message::Wait { .. })),
        ]
    }),
    Card::new("single", |world, _| queries(world) > 0)
        .pins(|seen| vec![seen.all_carrying(|it| matches!(it, Message::Query { .. })), query_counter(seen)]),
    Card::new("filled", |world, _| cache(world).price.is_some())
        .pins(|seen| vec![seen.all_carrying(|it| matches!(it, Message::Store { .. })), cached(seen)]),
    Card::new("served", |world, _| open(world).next().is_none())
        .pins(|seen| vec![seen.facts(&apps(seen), "price"), query_counter(seen)])
        .offer_replay(given!["variant" = "no-lease"], queries_made)
        .compare_outcomes_after(Micros::from_ms(50)),
];

fn apps(seen: &Seen<'_, LookAside>) -> Vec<NodeId> {
    seen.world.protocol().app_ids().collect()
}

fn query_counter(seen: &Seen<'_, LookAside>) -> Option<Subject> {
    seen.fact(DATABASE, "queries")
}

fn queries_made(world: &World<LookAside>, lang: Lang) -> String {
    let queries = queries(world);
    say!(lang, "database queries: {queries}", "查询数据库 {queries} 次")
}

fn all_read(world: &World<LookAside>) -> Option<Input> {
    let mut apps = world.protocol().app_ids();
    apps.find_map(|id| nth_request(world, id, 1, Request::Read))
}

fn all_have_begun(world: &World<LookAside>, _: Step) -> bool {
    let mut apps = world.protocol().app_ids();
    apps.all(|id| world.slots()[id.index()].disk.counter > 0)
}

fn cache_has_answered_all(world: &World<LookAside>, _: Step) -> bool {
    let mut flights = world.in_flight().values();
    flights.all(|it| !matches!(*it.payload, Message::Get { .. }))
}

const QUERIES: &[Text] = &[
    Text::new("at most one", "至多一次"),
    Text::new("two or three", "两三次"),
    Text::new("four or more", "四次或更多"),
    Text::new("they will not finish in five seconds", "五秒内完成不了"),
];
const AT_MOST_ONE: usize = 0;
const TWO_OR_THREE: usize = 1;
const FOUR_OR_MORE: usize = 2;
const UNFINISHED: usize = 3;

fn questions(_: &Params) -> Vec<Prediction<LookAside>> {
    vec![
        Question::<LookAside>::new("queries")
            .asked_when(all_have_begun)
            .options(|_| QUERIES.to_vec())
            .answer(count_of_queries)
            .within(Micros::from_s(5))
            .otherwise(UNFINISHED),
        Question::<LookAside>::new("more")
            .asked_when(on_note!(Note::Stored(_)))
            .options(no_or_yes)
            .answer(|_, step| find_in_notes(step, yes_if_query))
            .within(Micros::from_s(2))
            .otherwise(NO),
    ]
}

fn count_of_queries(world: &World<LookAside>, _: Step) -> Option<usize> {
    let option = match queries(world) {
        0 | 1 => AT_MOST_ONE,
        2 | 3 => TWO_OR_THREE,
        _ => FOUR_OR_MORE,
    };
    open(world).next().is_none().then_some(option)
}

fn yes_if_query(_: NodeId, note: &Note) -> Option<usize> {
    matches!(note, Note::Queried(..)).then_some(YES)
}
