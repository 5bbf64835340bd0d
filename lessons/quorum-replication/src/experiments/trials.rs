//! One trial of each experiment: a small world, some requests, and a check of the outcome.
//!
//! A *home* is one of the N servers that keep a copy. A write waits for W copies, and a read for R. The server
//! that gets a request *coordinates* it. With sloppy quorums, *spares* stand in for homes that are down.

use super::{SKEW, STALE, VERSIONS};
use crate::protocol::{Command, Note, Quorums, Register, Repair, Request, Variant};
use engine::sim::{
    Input, Latency, LinkChange, LinkSettings, LinkTo, Micros, NodeFault, NodeId, Random, World, WorldConfig,
};
use kit::session::Params;
use kit::{ask, noted};

/// The latency of every message except slow writes.
pub const DELAY: Micros = Micros::from_ms(1);
/// The random stream for a trial's own draws; nodes and links use lower-numbered streams.
const STREAM: u64 = 1 << 33;

const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);

// Indexes among the clients.
const C1: usize = 0;
const C2: usize = 1;

// Values of `Quorums::asks_few`: which requests go to only R or W homes, chosen at random, instead of to all.
const READS_ASK_FEW: [bool; 2] = [true, false];
const READS_AND_WRITES_ASK_FEW: [bool; 2] = [true, true];

const HOMES: u16 = 3;
const SPARES: u16 = 2;

/// The time between successive requests, in which each one ends.
const REQUEST_GAP: Micros = Micros::from_ms(10);
// How long a trial waits for its last answer.
const ANSWER_WAIT: Micros = Micros::from_ms(20);
const ANSWER_WAIT_ON_SLOW_LINKS: Micros = Micros::from_ms(400);

pub fn one_if(condition: bool) -> f64 {
    f64::from(u8::from(condition))
}

/// Three homes with the given R and W. Nothing repairs a stale copy.
fn three_homes(r: u16, w: u16) -> Quorums {
    Quorums { r, w, repair: Repair::Off, ..Quorums::new(HOMES) }
}

fn world(quorums: Quorums, seed: u64) -> World<Quorums> {
    let link = LinkSettings::with_latency(Latency::Fixed(DELAY));
    let mut world = World::new(quorums, WorldConfig { seed, link });
    run(&mut world, Micros::ZERO);
    world
}

/// Runs every event that is due up to `until`.
fn run(world: &mut World<Quorums>, until: Micros) {
    world.run_until(until, &mut ());
}

/// A random one of the first `count` nodes.
fn random_node(random: &mut Random, count: u16) -> NodeId {
    let drawn = random.below(u64::from(count));
    NodeId(u16::try_from(drawn).unwrap_or(0))
}

/// Runs the world up to `at`, and then makes a client send a command to a server.
fn send_at(world: &mut World<Quorums>, client: usize, command: Command, server: NodeId, at: Micros) {
    if let Some(id) = world.protocol().client_ids().nth(client) {
        run(world, at);
        let request = Request::Ask(command, Some(server));
        world.apply(&ask(id, &request), at, &mut ());
    }
}

/// The register state last returned to a client for key 0, the only key here.
fn last_answer(world: &World<Quorums>, client: usize) -> Option<&Register> {
    let id = world.protocol().client_ids().nth(client)?;
    Some(&world.node(id)?.client()?.seen[0])
}

/// Whether the last answer to a client included any write. It is false without an answer, or after an empty read.
fn has_seen_a_write(world: &World<Quorums>, client: usize) -> bool {
    last_answer(world, client).is_some_and(|answer| *answer != Register::default())
}

/// S1 accepts a write and sends it over slow links. Returns whether a read starting `after_ms` milliseconds later
/// misses it.
pub fn is_stale(params: &Params, r: u16, after_ms: f64, seed: u64) -> bool {
    let chosen = params.of(&STALE);
    let mut world = world(
        Quorums { asks_few: READS_ASK_FEW, homes: chosen.count("nodes"), ..three_homes(r, chosen.count("w")) },
        seed,
    );
    let slow = LinkChange::Latency(Latency::Exponential(Micros::ZERO, chosen.ms("mean_ms")));
    for other in world.protocol().home_ids().skip(1) {
        let link = Input::Link(LinkTo::OneWay(S1, other), slow);
        world.apply(&link, Micros::ZERO, &mut ());
    }
    let mut random = Random::stream(seed, STREAM);
    let server = random_node(&mut random, world.protocol().homes);
    // The wait ends at the coordinator of the read, so the request must take almost no time to get there.
    let reader = NodeId(world.protocol().servers() + C2 as u16); // The clients follow the servers.
    let instant = LinkChange::Latency(Latency::Fixed(Micros(1)));
    world.apply(&Input::Link(LinkTo::OneWay(reader, server), instant), Micros::ZERO, &mut ());
    send_at(&mut world, C1, Command::Put(1), S1, Micros::ZERO);
    let mut records = Vec::new();
    while world.step(&mut records) && !noted(&records, |_, note| *note == Note::PutDone) {
        records.clear();
    }
    let after = world.now() + Micros((after_ms * 1_000.0) as u64);
    send_at(&mut world, C2, Command::Get, server, after);
    run(&mut world, after + ANSWER_WAIT_ON_SLOW_LINKS);
    !has_seen_a_write(&world, C2)
}

/// The given number of writes each go to W random copies. Returns whether a read of R copies finds any of them.
pub fn is_within(params: &Params, versions: u32, seed: u64) -> bool {
    let [homes, r, w] = ["nodes", "r", "w"].map(|key| params.count(&VERSIONS, key));
    let mut world = world(Quorums { asks_few: READS_AND_WRITES_ASK_FEW, homes, ..three_homes(r, w) }, seed);
    let mut random = Random::stream(seed, STREAM);
    let mut at = Micros::ZERO;
    for version in 1..=versions {
        let server = random_node(&mut random, homes);
        send_at(&mut world, C1, Command::Put(version), server, at);
        at += REQUEST_GAP;
    }
    let server = random_node(&mut random, homes);
    send_at(&mut world, C2, Command::Get, server, at);
    run(&mut world, at + REQUEST_GAP);
    has_seen_a_write(&world, C2)
}

/// How long S1 writes before the write under test.
const WRITES_FOR: Micros = Micros::from_s(5);

/// S1's clock is `ahead_s` seconds ahead, and it accepts writes at random times. Returns whether a write accepted by
/// S2 is lost immediately.
pub fn is_lost(params: &Params, ahead_s: f64, seed: u64) -> bool {
    let quorums = Quorums { variants: Variant::LatestWins.into(), ..three_homes(2, 2) };
    let mut world = world(quorums, seed);
    let skew = NodeFault::Skew((ahead_s * 1e6) as i64);
    world.apply(&Input::node(S1, skew), Micros::ZERO, &mut ());
    let mut random = Random::stream(seed, STREAM);
    let pause = Latency::Exponential(Micros::ZERO, Micros(1_000_000 / params.number(&SKEW, "writes_per_s")));
    let mut at = pause.draw(&mut random);
    while at < WRITES_FOR {
        send_at(&mut world, C1, Command::Put(1), S1, at);
        at += pause.draw(&mut random);
    }
    let tested_value = 2;
    send_at(&mut world, C2, Command::Put(tested_value), S2, WRITES_FOR);
    run(&mut world, WRITES_FOR + ANSWER_WAIT);
    let slot = world.slot(S2);
    slot.is_some_and(|slot| slot.disk.register.values().all(|value| value != tested_value))
}

/// When the servers that were down are back.
const BACK_AT: Micros = Micros::from_ms(600);

/// A client tries to write while each of three homes and two spare servers is up with probability `up`. Returns the
/// resulting world if the write is acknowledged.
pub fn try_write(is_sloppy: bool, up: f64, seed: u64) -> Option<World<Quorums>> {
    let quorums = Quorums { spares: SPARES, sloppy: is_sloppy, asks_few: READS_ASK_FEW, ..three_homes(2, 2) };
    let mut world = world(quorums, seed);
    let mut random = Random::stream(seed, STREAM);
    let is_up: Vec<bool> = (0..HOMES + SPARES).map(|_| random.unit() < up).collect();
    for (id, is_up) in (0..).map(NodeId).zip(&is_up) {
        if !is_up {
            world.apply(&Input::node(id, NodeFault::Crash), Micros::ZERO, &mut ());
        }
    }
    let coordinators = (0..world.protocol().coordinators()).map(NodeId);
    let server = coordinators.zip(is_up).find(|(_, is_up)| *is_up)?.0;
    send_at(&mut world, C1, Command::Put(1), server, Micros::ZERO);
    run(&mut world, BACK_AT);
    has_seen_a_write(&world, C1).then_some(world)
}

/// All servers are back, and no stand-in has handed anything over yet. Whether a read of two copies misses the write.
pub fn misses(mut world: World<Quorums>, seed: u64) -> bool {
    for id in (0..HOMES + SPARES).map(NodeId) {
        world.apply(&Input::node(id, NodeFault::Restart), BACK_AT, &mut ());
    }
    let mut random = Random::stream(seed, STREAM + 1); // Independent of the draws in `try_write`.
    let server = random_node(&mut random, HOMES);
    let at = BACK_AT + REQUEST_GAP;
    send_at(&mut world, C2, Command::Get, server, at);
    run(&mut world, at + ANSWER_WAIT);
    !has_seen_a_write(&world, C2)
}

/// Two clients write in turn, each with the context of its own last answer. How many values a server holds in the end.
pub fn values_left(has_one_vector: bool, writes: u32, seed: u64) -> f64 {
    let mut quorums = three_homes(2, 2);
    if has_one_vector {
        quorums.variants = Variant::NoDots.into();
    }
    let mut world = world(quorums, seed);
    let mut at = Micros::ZERO;
    for write in 0..writes {
        let client = if write % 2 == 1 { C2 } else { C1 };
        send_at(&mut world, client, Command::Put(write), S1, at);
        at += REQUEST_GAP;
    }
    run(&mut world, at);
    let slot = world.slot(S1);
    slot.map_or(0.0, |slot| slot.disk.register.siblings.len() as f64)
}
