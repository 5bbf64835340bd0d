//! Answers that are known from the literature, or from working the cases out by hand.

use engine::sim::{InFlight, Input, MessageFault, Micros, NodeId, Payload, World};
use kit::session::{Lesson, Params, Teaching, Without};
use kit::{Setting, ask, given};
use lesson_cache::CacheLesson as This;
use lesson_cache::protocol::{CACHE, DATABASE, LookAside, Message, Node, Reply, Request, Timer};
use testkit::played;

/// A world in which each app has just begun one of these requests.
fn started(settings: &[Setting], requests: &[Request]) -> World<LookAside> {
    let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, settings).unwrap();
    let mut world = World::new(This::protocol(&params), This::config(&params, 1));
    while world.step(&mut ()) {}
    for (app, request) in world.protocol().app_ids().zip(requests) {
        world.apply(&ask(app, request), Micros::ZERO, &mut ());
    }
    world
}

/// Delivers a message to a server, and the answer at once: one atomic step of an app.
fn after_step(world: &World<LookAside>, app: NodeId) -> Option<World<LookAside>> {
    let mut world = world.clone();
    for is_request in [true, false] {
        let is_next = |flight: &InFlight<LookAside>| if is_request { flight.from == app } else { flight.to == app };
        let (&id, _) = world.in_flight().iter().find(|(_, flight)| is_next(flight))?;
        world.apply(&Input::Message(id, MessageFault::DeliverNow), Micros::ZERO, &mut ());
        world.run_until(Micros::ZERO, &mut ());
    }
    Some(world)
}

fn cached(world: &World<LookAside>) -> Option<u32> {
    match world.node(CACHE) {
        Some(Node::Cache(cache)) => cache.price,
        _ => panic!("the cache runs"),
    }
}

fn answer(world: &World<LookAside>, app: NodeId) -> Option<Reply> {
    match world.node(app) {
        Some(Node::App(app)) => app.last,
        _ => None,
    }
}

/// Explores every order of the apps' steps. Returns three counts: all orders, those that end with a stale cache, and
/// those in which a late reader gets the old price. A reader is late if it asks the cache after the write was answered.
/// With `may_expire`, a lease may also expire once. The write raises the price from 10 to 12.
fn interleavings(world: &World<LookAside>, may_expire: bool, late_readers: &[NodeId]) -> [u32; 3] {
    let is_written = world.ids().any(|id| answer(world, id) == Some(Reply::Raised(12)));
    let asks_cache_next =
        |app| world.in_flight().values().any(|it| it.from == app && matches!(*it.payload, Message::Get { .. }));
    // The counts of each possible continuation.
    let mut branches: Vec<[u32; 3]> = Vec::new();
    for app in world.protocol().app_ids() {
        let late_readers: Vec<NodeId> =
            late_readers.iter().copied().chain((is_written && asks_cache_next(app)).then_some(app)).collect();
        branches.extend(after_step(world, app).map(|world| interleavings(&world, may_expire, &late_readers)));
    }
    if may_expire && world.slots()[CACHE.index()].timers.contains_key(&Timer::Lease) {
        let mut world = world.clone();
        world.apply(&Input::FireTimer(CACHE, Payload::of(&Timer::Lease)), Micros::ZERO, &mut ());
        world.run_until(Micros::ZERO, &mut ());
        branches.push(interleavings(&world, false, late_readers));
    }
    let price = world.slots()[DATABASE.index()].disk.price();
    let is_stale = cached(world).is_some_and(|cached| cached != price);
    let has_missed = late_readers.iter().any(|app| answer(world, *app) == Some(Reply::Read(10)));
    let sum = |one: [u32; 3], other: [u32; 3]| [0, 1, 2].map(|k| one[k] + other[k]);
    // Without a continuation, this world is the end of one order.
    let this_order = [1, is_stale.into(), has_missed.into()];
    branches.into_iter().reduce(sum).unwrap_or(this_order)
}

#[test]
fn one_of_ten_interleavings_ends_stale_and_with_leases_none() {
    let count = |settings| interleavings(&started(settings, &[Request::Read, Request::Raise]), false, &[]);
    assert_eq!(count(given!["variant" = "no-lease"]), [10, 1, 0]);
    assert_eq!(count(&[]), [10, 0, 0]);
}

#[test]
fn with_three_readers_a_writer_and_an_expiry_no_read_misses_an_answered_write() {
    let requests = [Request::Read, Request::Read, Request::Read, Request::Raise];
    let [all, stale, missed] = interleavings(&started(given!["apps" = 4], &requests), true, &[]);
    assert_eq!((all, stale, missed), (46_950, 0, 0));
    let without = started(given!["apps" = 4, "variant" = "no-lease"], &requests);
    assert!(interleavings(&without, true, &[]).iter().all(|count| *count > 0));
}

#[test]
fn leases_do_not_make_the_cache_linearizable() {
    let script = "0s latency all fixed 50ms; 0s request A1 read; 70ms pause A1; 2200ms request A2 read; \
        2600ms cut A2>C; 2600ms request A2 raise; 2800ms resume A1; 3200ms request A3 read; 3500ms heal all; 5s end";
    let played = played::<This>(given!["apps" = 3], 1, script);
    let replies: Vec<Reply> = played.replies().map(|(_, reply)| *reply).collect();
    assert_eq!(replies, [Reply::Read(10), Reply::Read(12), Reply::Read(10), Reply::Raised(12)]);
    assert_eq!((played.failed(), cached(&played.world)), (vec![], None));
}

#[test]
fn a_hit_takes_two_messages_a_miss_six_and_a_write_four_or_six() {
    let messages = |settings, script| played::<This>(settings, 1, script).sent().count();
    assert_eq!(messages(&[], "0s request A1 read; 3s end"), 6);
    assert_eq!(messages(&[], "0s request A1 read; 1s request A2 read; 3s end"), 6 + 2);
    assert_eq!(messages(&[], "0s request A1 raise; 3s end"), 4);
    assert_eq!(messages(given!["database_deletes" = "on"], "0s request A1 raise; 3s end"), 4 + 2);
}

#[test]
fn two_hundred_reads_a_second_cause_eleven_queries_and_with_leases_one() {
    let (without_leases, with_leases) = (0, 1);
    testkit::measures(&This::EXPERIMENTS[0], &[], without_leases, &[(200.0, 11.0)]);
    testkit::measures(&This::EXPERIMENTS[0], &[], with_leases, &[(200.0, 1.0)]);
}

#[test]
fn a_repeated_write_raises_the_price_once() {
    let played = played::<This>(&[], 1, "0s duplication all 100%; 0s request A1 raise; 1s request A2 read; 3s end");
    assert_eq!(played.replies().last().map(|it| *it.1), Some(Reply::Read(12)));
}

#[test]
fn the_cache_stays_stale_while_the_databases_delete_cannot_arrive() {
    let script = "0s request A1 read; 1s partition C | DB,A2; 1s request A2 raise; 2s crash A2";
    let failed = |end: &str| played::<This>(given!["database_deletes" = "on"], 1, &format!("{script}; {end}")).failed();
    // A2's write is never answered.
    assert_eq!(failed("9s end"), ["answered", "agrees"]);
    assert_eq!(failed("5s heal all; 9s end"), ["answered"]);
    assert_eq!(failed("5s heal all; 8s request A1 read; 9s end"), [""; 0]);
}

#[test]
fn requests_are_read_as_they_are_written() {
    testkit::requests_read_back::<This>(&["read", "raise"], &["", "write", "raise 2"]);
}

#[test]
fn a_replay_loses_the_same_message_although_it_has_another_number() {
    // Messages are numbered as they are sent. The replay lacks the database's delete, so message 6 has a lower number
    // there, and its `drop` must be renumbered.
    let script = "0s request A2 raise; 1s request A1 read; 1001ms drop 6; 1002ms end";
    let run = played::<This>(given!["database_deletes" = "on"], 1, script).run;
    let replay = Without::new("", given!["database_deletes" = "off"], Micros::ZERO);
    let both = replay.both(&run, lesson_cache::ENTRY.open).unwrap();
    let [with, without] = both.each_ref().map(|run| run.script().0.pop().unwrap());
    assert_eq!(both[0].script(), run.script());
    assert!(matches!(without.input, Input::Message(_, MessageFault::Drop)), "{without:?}");
    assert_eq!(with.at, without.at);
    assert_ne!(with.input, without.input);
}
