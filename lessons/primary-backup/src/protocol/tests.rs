//! Tests the view service against the cases of MIT lab 2, and replication, fencing, leases and witnesses in small
//! runs.

use super::*;
use engine::protocols::register::{Command, Key, Reply};
use engine::protocols::served::{Disk as ServedDisk, Message as Sent, Node as ServedNode, Timer as AnyTimer};
use engine::sim::{
    Cx, Effects, Input, Latency, Lie, LinkSettings, NodeFault, Payload, Protocol, Random, Record as TraceRecord, What,
    World, WorldConfig,
};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
/// The log node of a `Service`.
const LOG_NODE: NodeId = NodeId(3);
const HONEST: Lie = Lie(0);

/// The log node alone, with pings as the tests of MIT lab 2 send them: `ping(A, n)` says that A has the log of view n,
/// and zero that it has nothing.
struct Service {
    store: Store,
    node: ServedNode<Node>,
    disk: ServedDisk<Disk>,
    random: Random,
    now_us: i64,
}

impl Service {
    /// Views of two members, among three servers.
    fn new() -> Self {
        let server = PrimaryBackup { members: 2, ..PrimaryBackup::new(Mode::Pair, 3) };
        let (store, mut disk) = (Served::new(server, 0), ServedDisk::default());
        let mut random = Random::stream(1, 1);
        let mut effects = Effects::new();
        let mut cx = Cx::new(LOG_NODE, 0, HONEST, &mut random, &mut effects);
        Self { node: store.boot(&mut disk, &mut cx), store, disk, random, now_us: 0 }
    }

    fn run(&mut self, run: impl FnOnce(&Store, &mut ServedNode<Node>, &mut ServedDisk<Disk>, &mut Cx<Store>)) {
        let mut effects = Effects::new();
        let mut cx = Cx::new(LOG_NODE, self.now_us, HONEST, &mut self.random, &mut effects);
        run(&self.store, &mut self.node, &mut self.disk, &mut cx);
    }

    fn gets(&mut self, from: NodeId, message: Message) {
        let message = Sent::Server(message);
        self.run(|store, node, disk, cx| store.on_message(node, disk, from, &message, cx));
    }

    fn ping(&mut self, from: NodeId, view: ViewNumber) {
        let (seen, sync) = (view, view);
        self.gets(from, Message::Ping { seen, sync });
    }

    fn dies(&mut self, id: NodeId) {
        let timer = AnyTimer::Server(Timer::Dead(id));
        self.run(|store, node, disk, cx| store.on_timer(node, disk, timer, cx));
    }

    #[track_caller]
    fn expect(&self, number: ViewNumber, members: &[NodeId]) {
        let view = &self.disk.server.book.view;
        assert_eq!((view.number, &*view.members), (number, members));
    }
}

/// The first tests of MIT lab 2's view service, in their order.
#[test]
fn views_are_those_of_the_view_service() {
    let mut service = Service::new();
    service.ping(A, 0);
    service.ping(A, 0);
    service.expect(1, &[A]);
    service.ping(A, 1);
    service.ping(B, 0);
    service.expect(2, &[A, B]);
    service.ping(A, 2);
    service.ping(B, 2);
    service.dies(A);
    service.expect(3, &[B]);
    service.ping(B, 3);
    // Unlike in the lab, a server that has counted as dead must stay alive for a dead time, however many pings come.
    service.ping(A, 0);
    service.ping(A, 0);
    service.expect(3, &[B]);
    service.now_us = service.store.server.dead_time().0.cast_signed() + 1;
    service.ping(A, 0);
    service.expect(4, &[B, A]);
}

#[test]
fn a_member_with_an_empty_disk_counts_as_dead() {
    let mut service = Service::new();
    for (from, view) in [(A, 0), (A, 1), (B, 0), (A, 2), (B, 2), (C, 0)] {
        service.ping(from, view);
    }
    service.expect(2, &[A, B]);
    service.gets(A, Message::NewDisk(7));
    service.expect(3, &[B]);
    service.ping(B, 3);
    service.expect(4, &[B, C]);
}

#[test]
fn a_server_without_the_files_never_leads() {
    let mut service = Service::new();
    for (from, view) in [(A, 0), (A, 1), (C, 0)] {
        service.ping(from, view);
    }
    service.expect(2, &[A, C]);
    // Nobody has confirmed the view, so its first server stays, and an idle one does not replace it.
    service.dies(A);
    service.ping(C, 0);
    service.ping(B, 0);
    service.expect(2, &[A, C]);
    // A server that held the files and comes back without them is told of no view: it would serve nothing.
    service.gets(A, Message::NewDisk(7));
    service.expect(2, &[A, C]);
    assert!(service.disk.server.book.disks.is_empty());
}

#[test]
fn a_late_report_of_a_lost_disk_does_not_make_its_server_the_restored_one() {
    let mut service = Service::new();
    service.store.server.restores = true;
    service.ping(A, 0);
    service.ping(A, 1);
    // The witness holds the log of view 1.
    service.disk.server.sync = 1;
    service.dies(A);
    service.ping(B, 0);
    service.expect(2, &[]);
    service.gets(B, Message::NewDisk(7));
    service.ping(B, 2);
    service.expect(3, &[]);
    service.ping(B, 3);
    service.expect(4, &[B]);
}

fn world(server: PrimaryBackup) -> World<Store> {
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(5)));
    World::new(Served::new(server, 2), WorldConfig { seed: 1, link })
}

/// Does these things at these times in milliseconds, and runs on until `until_ms`.
fn play(world: &mut World<Store>, acts: &[(u64, Input)], until_ms: u64) -> Vec<TraceRecord<Store>> {
    let mut records = Vec::new();
    let mut run = |world: &mut World<Store>, until: Micros| {
        world.run_until(until, &mut records);
    };
    for (at_ms, input) in acts {
        run(world, Micros::from_ms(*at_ms));
        world.apply(input, Micros::from_ms(*at_ms), &mut ());
    }
    run(world, Micros::from_ms(until_ms));
    records
}

fn put(world: &World<Store>, client: u16, value: u32) -> Input {
    let key = Key(0);
    let client = NodeId(world.protocol().server.servers() + client);
    Input::Request(client, Payload::of(&Command::Put { key, value }))
}

fn confirmed_writes(records: &[TraceRecord<Store>]) -> usize {
    let is_written =
        |record: &&TraceRecord<Store>| matches!(record.what, What::Replied { reply: Some(Reply::Written), .. });
    records.iter().filter(is_written).count()
}

fn log_lengths(world: &World<Store>) -> Vec<usize> {
    let ids = world.protocol().server.replica_ids();
    ids.map(|id| world.slot(id).map_or(0, |slot| slot.disk.server.log.len())).collect()
}

#[test]
fn a_write_reaches_every_server_before_its_client_is_answered() {
    for (mode, replicas, answered_ms) in [(Mode::Pair, 2, 20), (Mode::Pair, 4, 20), (Mode::Chain, 4, 25)] {
        let mut world = world(PrimaryBackup::new(mode, replicas));
        let ask = put(&world, 0, 1);
        let records = play(&mut world, &[(900, ask)], 900 + answered_ms - 1);
        assert_eq!(confirmed_writes(&records), 0, "{mode:?}, {replicas}");
        assert_eq!(log_lengths(&world), vec![1; replicas.into()], "{mode:?}, {replicas}");
        let records = play(&mut world, &[], 900 + answered_ms);
        assert_eq!(confirmed_writes(&records), 1, "{mode:?}, {replicas}");
    }
}

#[test]
fn an_old_primary_is_refused_and_gives_its_records_up() {
    let mut world = world(PrimaryBackup::new(Mode::Pair, 2));
    let keeper = world.protocol().server.keeper();
    let [first, second] = [put(&world, 0, 1), put(&world, 1, 2)];
    let acts = [(500, Input::Cut(A, keeper)), (500, Input::Cut(keeper, A)), (1_500, second), (1_600, first)];
    let records = play(&mut world, &acts, 1_640);
    assert_eq!(confirmed_writes(&records), 1, "S2 alone answers");
    let fenced = |record: &TraceRecord<Store>| {
        let note = match &record.what {
            What::Noted { node, note } => (node, note),
            _ => return false,
        };
        matches!(note, (&A, engine::protocols::served::Note::Server(Note::Fenced(3))))
    };
    assert!(records.iter().any(fenced));
    play(&mut world, &[(2_000, Input::HealAll)], 3_000);
    assert_eq!(log_lengths(&world), [2, 2], "both have what S2 has");
}

#[test]
fn a_wiped_server_is_never_first_and_the_only_one_serves_nothing() {
    let mut world = world(PrimaryBackup::new(Mode::Pair, 2));
    let ask = put(&world, 0, 1);
    let node = |id, fault| Input::node(id, fault);
    let acts = [
        (300, ask),
        (500, node(B, NodeFault::Crash)),
        (1_500, node(A, NodeFault::Crash)),
        (1_500, node(A, NodeFault::RestartWiped)),
    ];
    play(&mut world, &acts, 4_000);
    assert_eq!(world.player(0), None);
}

fn has_sent(records: &[TraceRecord<Store>], is: impl Fn(&Message) -> bool) -> bool {
    records.iter().any(|record| match &record.what {
        What::Sent { payload, .. } => matches!(&**payload, Sent::Server(message) if is(message)),
        _ => false,
    })
}

#[test]
fn a_chain_closes_a_gap_with_only_the_missing_record() {
    let mut world = world(PrimaryBackup { sends_suffix: true, ..PrimaryBackup::new(Mode::Chain, 3) });
    let acts = [(500, put(&world, 0, 1)), (600, Input::node(B, NodeFault::Crash)), (700, put(&world, 0, 2))];
    play(&mut world, &acts, 800);
    let records = play(&mut world, &[], 1_190);
    assert!(has_sent(&records, |it| matches!(it, Message::Fix(_, 1, rest) if rest.len() == 1)));
    assert!(!has_sent(&records, |it| matches!(it, Message::Install { .. })));
    assert_eq!((confirmed_writes(&records), log_lengths(&world)), (1, vec![2, 1, 2]));
}

#[test]
fn a_read_passes_through_the_log_only_after_the_lease_has_ended() {
    let mut world = world(PrimaryBackup { leases: true, ..PrimaryBackup::new(Mode::Chain, 3) });
    let (keeper, client) = (NodeId(3), NodeId(4));
    let get = || Input::Request(client, Payload::of(&Command::Get { key: Key(0) }));
    play(&mut world, &[(500, get())], 600);
    assert_eq!(log_lengths(&world), [0, 0, 0]);
    play(&mut world, &[(600, Input::Cut(keeper, C)), (800, get())], 900);
    assert_eq!(log_lengths(&world), [1, 1, 1]);
}

#[test]
fn a_witness_keeps_the_second_copy_of_a_lone_primary() {
    let mut world = world(PrimaryBackup { witness: true, ..PrimaryBackup::new(Mode::Pair, 2) });
    let keeper = world.protocol().server.keeper();
    let crash = |id| Input::node(id, NodeFault::Crash);
    let acts = [(500, crash(B)), (1_500, put(&world, 0, 1)), (1_600, crash(keeper)), (1_700, put(&world, 0, 2))];
    assert_eq!(confirmed_writes(&play(&mut world, &acts, 3_000)), 1);
    assert_eq!(world.slot(keeper).unwrap().disk.server.log.len(), 1);
}

#[test]
fn a_new_primary_refuses_the_old_one_while_it_still_copies_its_log() {
    let mut world = world(PrimaryBackup::new(Mode::Pair, 3));
    let keeper = world.protocol().server.keeper();
    let acts =
        [(500, Input::Partition(vec![vec![A], vec![keeper]])), (500, Input::Cut(B, C)), (1_500, put(&world, 0, 1))];
    assert_eq!(confirmed_writes(&play(&mut world, &acts, 1_900)), 0);
    assert_eq!(log_lengths(&world), [1, 0, 0]);
}

#[test]
fn the_wait_for_a_discarded_record_commits_nothing() {
    let wait = Wait::AtMost(Micros::from_s(5));
    let mut world = world(PrimaryBackup { wait, ..PrimaryBackup::new(Mode::Pair, 2) });
    let (keeper, client) = (NodeId(2), NodeId(3));
    let acts = [
        (500, Input::Partition(vec![vec![A], vec![B, keeper]])),
        (500, put(&world, 0, 1)),
        (600, Input::node(client, NodeFault::Crash)),
        (1_500, Input::HealAll),
        (2_500, Input::node(B, NodeFault::Crash)),
        (6_000, put(&world, 1, 2)),
    ];
    assert_eq!(confirmed_writes(&play(&mut world, &acts, 6_900)), 1);
}

#[test]
fn a_witness_restores_a_stale_or_empty_server() {
    for (id, restart) in [(B, NodeFault::Restart), (A, NodeFault::RestartWiped)] {
        for restores in [false, true] {
            let mut world = world(PrimaryBackup { witness: true, restores, ..PrimaryBackup::new(Mode::Pair, 2) });
            let acts = [
                (500, Input::node(B, NodeFault::Crash)),
                (1_500, put(&world, 0, 1)),
                (1_600, Input::node(A, NodeFault::Crash)),
                (2_500, Input::node(id, restart)),
            ];
            play(&mut world, &acts, 3_000);
            assert_eq!(world.player(0), restores.then_some(id));
            assert_eq!(log_lengths(&world)[usize::from(id.0)], usize::from(restores));
        }
    }
}

#[test]
fn a_restoring_witness_confirms_no_record_of_the_old_primary() {
    let mut world = world(PrimaryBackup { witness: true, restores: true, ..PrimaryBackup::new(Mode::Pair, 2) });
    let keeper = world.protocol().server.keeper();
    let acts = [
        (500, Input::node(B, NodeFault::Crash)),
        (1_500, Input::Cut(A, keeper)),
        (1_500, Input::Cut(keeper, B)),
        (2_500, Input::node(B, NodeFault::Restart)),
        (2_710, Input::Heal(A, keeper)),
        (2_710, put(&world, 0, 1)),
    ];
    assert_eq!(confirmed_writes(&play(&mut world, &acts, 2_790)), 0);
    assert_eq!(log_lengths(&world), [1, 0]);
}
