//! Tests of the clocks, the collector and backups, against published examples and in short runs.

use super::*;
use engine::sim::{Input, Latency, LinkChange, LinkSettings, LinkTo, NodeFault, Payload, Random, World, WorldConfig};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
/// The collector of three banks.
const L: NodeId = NodeId(3);

fn ask(node: NodeId, request: Request) -> Input {
    Input::Request(node, Payload::of(&request))
}

/// Runs three banks until one second after the last input. Times are in milliseconds, and a message takes 10 ms.
fn world(variant: Variant, inputs: &[(u64, Input)]) -> World<Clocks> {
    let clocks = Clocks { variants: variant.into(), ..Clocks::new(3) };
    run(clocks, inputs)
}

fn run(clocks: Clocks, inputs: &[(u64, Input)]) -> World<Clocks> {
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(10)));
    let mut world = World::new(clocks, WorldConfig { seed: 1, link });
    let advance = |world: &mut World<Clocks>, until: Micros| {
        world.run_before(until, &mut ());
    };
    let mut last = Micros::ZERO;
    for (at_ms, input) in inputs {
        last = Micros::from_ms(*at_ms);
        advance(&mut world, last);
        world.apply(input, last, &mut ());
    }
    advance(&mut world, last + Micros::from_s(1));
    world
}

fn log(world: &World<Clocks>, node: NodeId) -> &Log {
    &world.slot(node).expect("there is such a node").disk.log
}

fn times(world: &World<Clocks>, bank: NodeId) -> Vec<u64> {
    let entries = log(world, bank).iter();
    entries.map(|entry| entry.stamp.time).collect()
}

/// The example of Kleppmann's lecture notes on distributed systems.
fn lecture() -> Vec<(u64, Input)> {
    vec![
        (1, ask(A, Request::Check)),
        (1, ask(C, Request::Check)),
        (2, ask(A, Request::Pay(B))),
        (3, ask(A, Request::Check)),
        (20, ask(B, Request::Pay(C))),
    ]
}

#[test]
fn lamport_times_are_those_of_the_lecture() {
    let world = world(Variant::None, &lecture());
    let found = [A, B, C].map(|bank| times(&world, bank));
    assert_eq!(found, [vec![1, 2, 3], vec![3, 4], vec![1, 5]]);
}

#[test]
fn vectors_say_what_happened_before_in_the_lecture() {
    let world = world(Variant::None, &lecture());
    let stamp = |bank, place: usize| &log(&world, bank).get(place).expect("written").stamp;
    // Nobody hears of the last event at A, nor does B of the first at C.
    let last_at_a = stamp(A, 2);
    for (bank, place) in [(B, 0), (B, 1), (C, 0), (C, 1)] {
        assert!(last_at_a.is_concurrent(stamp(bank, place)));
    }
    for (bank, place) in [(A, 0), (A, 1), (B, 0), (B, 1)] {
        assert!(stamp(C, 0).is_concurrent(stamp(bank, place)));
    }
    assert!(stamp(A, 0).happened_before(stamp(C, 1)));
    assert!(!stamp(C, 1).happened_before(stamp(A, 0)));
    assert_eq!(stamp(C, 1).vector, [2, 2, 2]);
}

/// The examples of GoVector's own tests.
#[test]
fn vectors_are_compared_and_merged_as_elsewhere() {
    let stamp = |vector: [u32; 3]| Stamp { vector: vector.into(), ..Stamp::zero(3) };
    let (one, other) = (stamp([2, 1, 1]), stamp([1, 3, 1]));
    assert!(one.is_concurrent(&other));
    // Being paid counts as well.
    let merged = Clocks::new(3).receipt_stamp(&one, &other, (C, 0));
    assert_eq!(merged.vector, [2, 3, 2]);
    assert!(stamp([1, 0, 0]).happened_before(&stamp([1, 1, 0])));
    assert!(stamp([2, 0, 0]).is_concurrent(&stamp([1, 1, 0])));
    assert!(!one.is_concurrent(&one) && !one.happened_before(&one));
}

#[test]
fn a_clock_that_is_behind_puts_a_receipt_above_its_payment() {
    let inputs = [(1, Input::node(B, NodeFault::Skew(-1_000_000))), (2, ask(A, Request::Pay(B)))];
    let world = world(Variant::None, &inputs);
    let order = |order| -> Vec<(NodeId, Standing)> {
        let all = sorted(log(&world, L), order).into_iter();
        all.map(|(entry, standing)| (entry.bank, standing)).collect()
    };
    let sound = [(A, Standing::Sound), (B, Standing::Sound)];
    assert_eq!(order(Order::Clock), [(B, Standing::Early), (A, Standing::Sound)]);
    for by in [Order::Lamport, Order::Vector, Order::Arrival] {
        assert_eq!(order(by), sound, "{by:?}");
    }
    let receipt_alone = &log(&world, L).since(1).cloned().collect();
    assert_eq!(sorted(receipt_alone, Order::Clock)[0].1, Standing::Orphan);
}

#[test]
fn a_copy_of_a_payment_is_no_event() {
    let twice = Input::Link(LinkTo::All, LinkChange::Duplication(1_000_000));
    let world = world(Variant::None, &[(1, twice), (2, ask(A, Request::Pay(B)))]);
    assert_eq!(log(&world, B).len(), 1);
    assert_eq!(log(&world, L).len(), 2);
}

#[test]
fn the_collector_gets_everything_in_the_end_unless_entries_are_sent_once() {
    let inputs = [
        (1, Input::Cut(A, L)),
        (2, ask(A, Request::Check)),
        (3, ask(A, Request::Check)),
        (500, Input::Heal(A, L)),
        (501, ask(A, Request::Check)),
    ];
    let collected = |variant| {
        let world = world(variant, &inputs);
        let entries = log(&world, L).iter();
        entries.map(|entry| entry.number).collect::<Vec<_>>()
    };
    assert_eq!(collected(Variant::None), [1, 2, 3]);
    assert_eq!(collected(Variant::SendsOnce), [3]);
}

#[test]
fn a_restart_forgets_nothing_unless_it_is_broken() {
    let inputs = [
        (1, ask(A, Request::Check)),
        (2, ask(A, Request::Check)),
        (50, Input::node(A, NodeFault::Crash)),
        (60, Input::node(A, NodeFault::Restart)),
        (70, ask(A, Request::Check)),
    ];
    assert_eq!(times(&world(Variant::None, &inputs), A), [1, 2, 3]);
    assert_eq!(times(&world(Variant::RestartForgets, &inputs), A), [1, 2, 1]);
}

#[test]
fn what_a_bank_cannot_do_it_does_not_do() {
    let inputs = [
        (1, ask(A, Request::Pay(A))),
        (2, ask(A, Request::Pay(L))),
        (3, ask(A, Request::Sort(Order::Lamport))),
        (4, ask(L, Request::Check)),
    ];
    let world = world(Variant::None, &inputs);
    assert!(log(&world, A).is_empty() && log(&world, L).is_empty());
}

/// CockroachDB's test of its hybrid clock, in which receiving comes after a local event.
#[test]
fn a_hybrid_clock_reads_what_others_do() {
    let clocks = Clocks::new(1);
    let reading = |time_us, count| Hybrid { time_us, count };
    let mut clock = clocks.next_hybrid(Hybrid::FIRST, 5);
    assert_eq!(clock, reading(5, 0));
    clock = clocks.next_hybrid(clock, 6);
    assert_eq!(clock, reading(6, 0));
    clock = clocks.receipt_hybrid(clock, reading(10, 5), 10);
    assert_eq!(clock, reading(10, 6));
    clock = clocks.next_hybrid(clock, 7);
    assert_eq!(clock, reading(10, 7));
}

#[test]
fn a_hybrid_clock_counts_on_after_whoever_had_the_latest_time() {
    let clocks = Clocks::new(1);
    let check = |last: (i64, u32), payment: (i64, u32), wall_us, expect: (i64, u32)| {
        let [last, payment, expect] = [last, payment, expect].map(|(time_us, count)| Hybrid { time_us, count });
        assert_eq!(clocks.receipt_hybrid(last, payment, wall_us), expect);
    };
    check((10, 3), (10, 5), 9, (10, 6));
    check((10, 5), (10, 3), 9, (10, 6));
    check((10, 3), (9, 5), 9, (10, 4));
    check((9, 3), (10, 5), 9, (10, 6));
    check((10, 3), (10, 5), 11, (11, 0));
}

#[test]
fn a_payment_from_the_far_future_is_refused_within_a_bound() {
    let ahead = |ms: i64| (1, Input::node(A, NodeFault::Skew(ms * 1_000)));
    let paid = |bound, ms| {
        let clocks = Clocks { bound, ..Clocks::new(3) };
        !log(&run(clocks, &[ahead(ms), (2, ask(A, Request::Pay(B)))]), B).is_empty()
    };
    let bound = Some(Micros::from_ms(500));
    // The payment takes ten of these milliseconds.
    assert!(paid(bound, 510) && !paid(bound, 511));
    assert!(paid(None, 3_600_000));
}

#[test]
fn a_backup_has_all_money_unless_a_payment_stands_below_its_receipt() {
    let inputs = [
        (1, ask(A, Request::Pay(B))),
        (50, Input::node(B, NodeFault::Skew(-1_000_000))),
        (60, ask(C, Request::Pay(B))),
    ];
    let world = world(Variant::None, &inputs);
    let backup = |order, line| Backup::of(log(&world, L), order, line, 3);
    let check = |order, line, banks: [i64; 3], on_the_way, too_much| {
        let found = backup(order, line);
        let expect = (banks.to_vec(), on_the_way, too_much);
        let found = (found.banks.clone(), found.on_the_way, found.too_much());
        assert_eq!(found, expect, "{order:?}, {line}");
    };
    check(Order::Hybrid, 0, [100, 100, 100], 0, 0);
    check(Order::Hybrid, 1, [90, 100, 100], 10, 0);
    check(Order::Hybrid, 2, [90, 110, 100], 0, 0);
    check(Order::Clock, 1, [100, 110, 100], 0, 10);
    check(Order::Clock, 4, [90, 120, 90], 0, 0);
    for order in [Order::Lamport, Order::Hybrid, Order::Vector] {
        for line in 0..5 {
            assert_eq!(backup(order, line).too_much(), 0, "{order:?}, {line}");
        }
    }
}

/// Two banks with four events each have 25 cuts; one payment from the second event to the third makes four inconsistent.
#[test]
fn a_payment_makes_some_cuts_inconsistent() {
    let events = |bank: NodeId, event_of: &dyn Fn(u32) -> Event| -> Vec<Entry> {
        let entry = |number| Entry { bank, number, event: event_of(number), clock_us: 0, stamp: Stamp::zero(2) };
        (1..=4).map(entry).collect()
    };
    let payer = events(A, &|number| match number {
        2 => Event::Paid { to: B },
        _ => Event::Checked,
    });
    let receiver = events(B, &|number| match number {
        3 => Event::WasPaid { by: A, entry: 2 },
        _ => Event::Checked,
    });
    let cuts = || (0..=4).flat_map(|a| (0..=4).map(move |b| [a, b]));
    let alone = [A, B].map(|bank| events(bank, &|_| Event::Checked)).concat();
    for (entries, expect) in [(alone, 25), ([payer, receiver].concat(), 21)] {
        let log = Log::from_iter(entries);
        let consistent = cuts().filter(|cut| is_consistent(&log, cut));
        assert_eq!(consistent.count(), expect);
        for cut in cuts() {
            let is_right = Backup::at_cut(&log, &cut, 2).too_much() == 0;
            assert_eq!(is_right, is_consistent(&log, &cut), "{cut:?}");
        }
    }
}

/// A answers early and then pays B, which answers late. The collector's clock is far ahead of both.
#[test]
fn a_bank_keeps_later_events_out_of_a_snapshot_even_after_a_restart() {
    for restarted in [A, C, L] {
        let inputs = [
            (1, Input::node(L, NodeFault::Skew(5_000_000))),
            (2, ask(A, Request::Pay(B))),
            (90, Input::Cut(L, B)),
            (100, ask(L, Request::Snapshot)),
            (150, Input::node(restarted, NodeFault::Crash)),
            (160, Input::node(restarted, NodeFault::Restart)),
            (200, ask(A, Request::Pay(B))),
            (300, Input::HealAll),
        ];
        let world = run(Clocks { backs_up: true, ..Clocks::new(3) }, &inputs);
        assert_eq!(world.slots()[L.index()].disk.cut, [1, 1, 0]);
        assert!(is_consistent(log(&world, L), &[1, 1, 0]));
        assert!(!is_consistent(log(&world, L), &[1, 2, 0]));
    }
}

#[test]
fn the_causal_merge_follows_the_clocks_until_an_entry_must_wait() {
    let world = world(
        Variant::None,
        &[
            (1, Input::node(B, NodeFault::Skew(-1_000_000))),
            (2, ask(A, Request::Pay(B))),
            (3, ask(C, Request::Check)),
            (4, ask(B, Request::Check)),
            (20, ask(B, Request::Check)),
        ],
    );
    let banks = |order| sorted(log(&world, L), order).iter().map(|(entry, _)| entry.bank).collect::<Vec<_>>();
    assert_eq!(banks(Order::Clock), [B, B, B, A, C]);
    assert_eq!(banks(Order::Causal), [B, A, B, B, C]);
    assert_eq!(sorted(log(&world, B), Order::Causal)[1].1, Standing::Orphan);
}

#[test]
fn the_collector_compares_two_of_its_entries() {
    for (asked, expect) in [
        ([(A, 1), (C, 2)], Some((A, true))),
        ([(C, 2), (A, 1)], Some((A, true))),
        ([(C, 2), (A, 3)], Some((C, false))),
        ([(A, 1), (A, 1)], None),
        ([(A, 1), (L, 9)], None),
    ] {
        let mut inputs = lecture();
        inputs.push((100, ask(L, Request::Compare(asked))));
        let found = world(Variant::None, &inputs).slots()[L.index()].disk.compared;
        assert_eq!(found.map(|found| (found.entries[0].0, found.is_ordered)), expect);
    }
}

#[test]
fn any_number_of_banks_act_until_their_logs_are_full() {
    for banks in 2..=6 {
        let world = run(Clocks { act_every: Micros::from_ms(10), ..Clocks::new(banks) }, &[]);
        assert_eq!(world.next_at(), None);
        let rows = sorted(log(&world, NodeId(banks)), Order::Causal);
        assert!(rows.len() >= 40 * usize::from(banks));
        assert!(rows.iter().all(|(_, standing)| *standing == Standing::Sound));
        assert!(rows.iter().any(|(entry, _)| !entry.stamp.vector.contains(&0)));
    }
}

/// Sorts a log by the definitions, without an index.
fn sorted_by_definition(log: &[Entry], order: Order) -> Vec<(&Entry, Standing)> {
    let mut left: Vec<_> = log.iter().enumerate().collect();
    left.sort_by_key(|(at, entry)| order.place(entry, *at));
    let mut rows = Vec::new();
    while !left.is_empty() {
        let waits = |entry: &Entry| entry.causes().any(|cause| left.iter().any(|(_, other)| other.is(cause)));
        let next = left.iter().position(|(_, entry)| order != Order::Causal || !waits(entry)).unwrap_or(0);
        let entry = left[next].1;
        let standing = match entry.causes().all(|cause| log.iter().any(|other| other.is(cause))) {
            false => Standing::Orphan,
            true if waits(entry) => Standing::Early,
            true => Standing::Sound,
        };
        rows.push((left.remove(next).1, standing));
    }
    rows
}

/// The random logs have gaps, cycles and repeated receipts.
#[test]
fn the_index_agrees_with_the_definitions() {
    for seed in 0..200 {
        let mut random = Random::stream(seed, 0);
        let (mut log, mut plain) = (Log::default(), Vec::new());
        for _ in 0..seed / 2 {
            let [bank, offset] = [2, 2].map(|most| random.between(0, most) as u16);
            let by = NodeId((bank + offset) % 3);
            let entry = Entry {
                bank: NodeId(bank),
                number: log.last_of(NodeId(bank)) + 1 + u32::from(random.chance_ppm(30_000)),
                event: match offset {
                    0 => Event::Checked,
                    _ => Event::WasPaid { by, entry: random.between(1, u64::from(log.last_of(by)) + 2) as u32 },
                },
                clock_us: random.between(0, 50) as i64,
                stamp: Stamp::zero(3),
            };
            // A write to a copy must leave the original unchanged.
            log.clone().push(entry.clone());
            plain.push(entry.clone());
            log.push(entry);
        }
        for order in Order::ALL {
            let rows = sorted_by_definition(&plain, order);
            assert_eq!(sorted(&log, order), rows, "seed {seed}, {order:?}");
            for count in [0, 1, 16, 17] {
                let first = rows.iter().take(count as usize).map(|(entry, _)| *entry);
                match log.top(order, count) {
                    Some(top) => assert!(top.iter().filter_map(|at| log.get(*at)).eq(first)),
                    None => assert!(count > 16 || order == Order::Causal),
                }
            }
            assert_eq!(sorted_since(&log, order, 5).len(), rows.len().saturating_sub(5));
            for wanted in [Standing::Sound, Standing::Early, Standing::Orphan] {
                let has = rows.iter().any(|(entry, standing)| entry.event != Event::Checked && *standing == wanted);
                assert!(order == Order::Causal || log.has_receipt(order, wanted) == has);
            }
        }
    }
}
