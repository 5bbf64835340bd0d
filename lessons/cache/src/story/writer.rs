//! A writer crashes between its write and its delete, and the database deletes in its place.

use super::{Card, Script, Step, cached, nth_request, prices};
use crate::CacheLesson as This;
use crate::prices::{A1, A2, open, price, stale};
use crate::protocol::{CACHE, DATABASE, LookAside, Note, Reply, Request};
use engine::i18n::Text;
use engine::sim::{Input, Latency, LinkChange, LinkTo, Micros, World};
use kit::session::{Lesson, Params, Prediction};
use kit::{NO, Question, YES, answers, crash, everybody_runs, given, is_down, no_or_yes, on_note, track};

pub const SCRIPT: Script = Script::new(
    "writer",
    track!("The writer crashes", "写者崩溃", ["apps" = 2, "database_deletes" = "on"]),
    CARDS,
    questions,
)
.chosen_if(|params| This::protocol(params).database_deletes);

const CARDS: &[Card] = &[
    Card::new("two-steps", everybody_runs).pins(|seen| vec![seen.node(A2), seen.node(DATABASE)]),
    Card::new("cached", is_answered)
        .act(|world| nth_request(world, A1, 1, Request::Read))
        .pins(|seen| vec![seen.fact(A1, "price"), cached(seen)]),
    Card::new("owed", on_note!(Note::Wrote(_)))
        .act(raise_with_slow_delete)
        .pins(|seen| vec![seen.fact(DATABASE, "price"), seen.between(DATABASE, CACHE), cached(seen)]),
    Card::new("gone", |world, _| is_down(world, A2))
        .act(|world| crash(world, A2))
        .pins(|seen| vec![seen.node(A2), seen.between(DATABASE, CACHE)]),
    Card::new("stale", is_answered)
        .act(|world| nth_request(world, A1, 2, Request::Read))
        .pins(|seen| vec![seen.between(CACHE, A1), seen.node(A2)]),
    Card::new("repaired", on_note!(Note::Deleted(_))).pins(|seen| vec![seen.between(DATABASE, CACHE), cached(seen)]),
    Card::new("current", is_answered)
        .act(|world| nth_request(world, A1, 3, Request::Read))
        .pins(|seen| vec![seen.fact(A1, "price"), cached(seen)])
        .offer_replay(given!["database_deletes" = "off"], prices)
        .compare_outcomes_after(Micros::from_ms(50)),
];

/// Long enough for a read to come before the database's delete.
const SLOW: Latency = Latency::Fixed(Micros::from_ms(400));

fn is_answered(_: &World<LookAside>, step: Step) -> bool {
    answers(step).next().is_some()
}

fn raise_with_slow_delete(world: &World<LookAside>) -> Option<Input> {
    match world.network().settings(DATABASE, CACHE).latency {
        SLOW => nth_request(world, A2, 1, Request::Raise),
        _ => Some(Input::Link(LinkTo::OneWay(DATABASE, CACHE), LinkChange::Latency(SLOW))),
    }
}

const READ_RESULTS: &[Text] = &[
    Text::new("the old price", "旧价格"),
    Text::new("the new price", "新价格"),
    Text::new("no answer within five seconds", "五秒内没有答复"),
];
const OLD_PRICE: usize = 0;
const NEW_PRICE: usize = 1;
const NO_ANSWER: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<LookAside>> {
    vec![
        Question::<LookAside>::new("orphan")
            .asked_when(is_stale_with_writer_down)
            .options(no_or_yes)
            .answer(|world, _| stale(world).is_none().then_some(YES))
            .within(Micros::from_s(5))
            .otherwise(NO),
        Question::<LookAside>::new("between")
            .asked_when(reads_while_stale)
            .options(|_| READ_RESULTS.to_vec())
            .answer(read_result)
            .within(Micros::from_s(5))
            .otherwise(NO_ANSWER),
    ]
}

fn is_stale_with_writer_down(world: &World<LookAside>, _: Step) -> bool {
    is_down(world, A2) && stale(world).is_some()
}

fn reads_while_stale(world: &World<LookAside>, _: Step) -> bool {
    stale(world).is_some() && open(world).any(|it| it.request == Request::Read)
}

fn read_result(world: &World<LookAside>, step: Step) -> Option<usize> {
    answers(step).find_map(|(.., reply)| match reply? {
        Reply::Read(read) => Some(if *read == price(world) { NEW_PRICE } else { OLD_PRICE }),
        Reply::Raised(_) => None,
    })
}
