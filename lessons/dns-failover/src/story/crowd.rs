//! Thirty users move to another site as planned: lower the TTL, wait, and only then change the record.

use super::{
    A, B, Card, LOW_TTL_S, NEXT_VISITS, Script, WILL, WILL_NOT, edit, fact_of_each, fact_with_users, ids, is_served,
    point_to_b,
};
use super::{users_served, yes_or_no};
use crate::DnsLesson as This;
use crate::parts::{all_at, is_in_sync, local_us, points_to_b, resolver, zone};
use crate::protocol::{Ask, Dns, Job, PRIMARY, Site};
use engine::sim::{Input, Micros, World};
use kit::session::{Params, Prediction};
use kit::{Question, crash, everybody_runs, given, is_down, track};

pub const SCRIPT: Script =
    Script::new("crowd", track!("Moving thirty users", "迁移三十个用户", ["mode" = "crowd"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("crowd", everybody_runs)
        .pins(|seen| vec![seen.node(A), seen.nodes(&[vec![B], ids(seen, Job::User)].concat())]),
    Card::new("settled", |world, _| all_at(world, Site::A))
        .fast_forward()
        .pins(|seen| vec![fact_with_users(seen, &[A], "users"), fact_of_each(seen, Job::Resolver, "ttl")]),
    Card::new("lowered", |world, _| is_lowered(world) && is_in_sync(world))
        .act(lower)
        .fast_forward()
        .pins(|seen| vec![fact_of_each(seen, Job::NameServer, "ttl"), fact_of_each(seen, Job::Resolver, "ttl")]),
    Card::new("waited", |world, _| old_copies_are_gone(world))
        .fast_forward()
        .pins(|seen| vec![seen.nodes(&ids(seen, Job::Resolver)), fact_of_each(seen, Job::NameServer, "ttl")]),
    Card::new("drained", |world, _| all_at(world, Site::B)).act(point_to_b).fast_forward().pins(|seen| {
        vec![fact_of_each(seen, Job::NameServer, "record"), fact_with_users(seen, &[B], "users"), seen.node(A)]
    }),
    Card::new("retired", |world, step| is_down(world, A) && is_served(world, step))
        .act(|world| crash(world, A))
        .fast_forward()
        .pins(|seen| {
            vec![seen.node(A), fact_with_users(seen, &[B], "users"), fact_of_each(seen, Job::NameServer, "ttl")]
        })
        .offer_replay(given!["min_ttl_s" = 45], users_served)
        .compare_outcomes_after(NEXT_VISITS),
];

fn is_lowered(world: &World<Dns>) -> bool {
    zone(world, PRIMARY).is_some_and(|zone| zone.ttl_s <= LOW_TTL_S.into())
}

fn lower(world: &World<Dns>) -> Option<Input> {
    edit(world, is_lowered(world), Ask::Ttl(LOW_TTL_S))
}

fn old_copies_are_gone(world: &World<Dns>) -> bool {
    world.protocol().ids(Job::Resolver).all(|id| {
        let entry = resolver(world, id).and_then(|resolver| resolver.entry);
        entry.is_none_or(|entry| entry.answer.ttl_s <= LOW_TTL_S.into() || entry.expires_us() <= local_us(world, id))
    })
}

fn questions(_: &Params) -> Vec<Prediction<Dns>> {
    vec![
        Question::<Dns>::new("old-copies")
            .asked_when(|world, _| is_lowered(world))
            .options(yes_or_no)
            .answer(|world, _| old_copies_are_gone(world).then_some(WILL))
            .within(Micros::from_s(10))
            .otherwise(WILL_NOT),
        Question::<Dns>::new("all-moved")
            .asked_when(|world, _| points_to_b(world))
            .options(yes_or_no)
            .answer(|world, _| all_at(world, Site::B).then_some(WILL))
            .within(Micros::from_s(10))
            .otherwise(WILL_NOT),
    ]
}
