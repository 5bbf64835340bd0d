//! Tests of the protocol: published test cases for headers, sampling and skew, and the traces that orders leave.

use super::*;
use engine::sim::{Input, Latency, LinkChange, LinkSettings, LinkTo, Payload, Record, What, World, WorldConfig};

const TRACE: &str = "12345678901234567890123456789012";
const PARENT: &str = "1234567890123456";

/// The headers are those of the tests of the W3C, which say whether a trace goes on or begins anew.
#[test]
fn a_header_is_read_or_ignored() {
    let continues_trace = |header: &str| parse(header).is_some();
    let versioned = |version: &str, rest: &str| format!("{version}-{TRACE}-{PARENT}-01{rest}");
    for (header, expect) in [
        (versioned("00", ""), true),
        (versioned("00", "."), false),
        (versioned("00", "-what-the-future-will-be-like"), false),
        (versioned("cc", ""), true),
        (versioned("cc", "-what-the-future-will-be-like"), true),
        (versioned("cc", ".what-the-future-will-be-like"), false),
        (versioned("ff", ""), false),
        (versioned(".0", ""), false),
        (versioned("0", ""), false),
        (format!(" {} \t", versioned("00", "")), true),
        (format!("00-{}-{PARENT}-01", "0".repeat(32)), false),
        (format!("00-{TRACE}-{}-01", "0".repeat(16)), false),
        (format!("00-{}-{PARENT}-01", &TRACE[..31]), false),
        (format!("00-{TRACE}3-{PARENT}-01"), false),
        (format!("00-{TRACE}-{PARENT}-.0"), false),
        (format!("00-{TRACE}-{PARENT}-1"), false),
        (format!("00_{TRACE}_{PARENT}_01"), false),
        (format!("00-{}-{PARENT}-01", "A".repeat(32)), false),
        (format!("00-{}-{PARENT}-01", "+".repeat(32)), false),
        (String::new(), false),
        // HTTP joins repeated headers with a comma.
        (format!("{0},{0}", versioned("00", "")), false),
        (format!("{0},{0}", versioned("cc", "")), false),
        ("é".repeat(40), false),
    ] {
        assert_eq!(continues_trace(&header), expect, "{header:?}");
    }
}

#[test]
fn a_header_names_the_span_that_sends_it() {
    let received = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-03";
    let caller = parse(received).expect("it is valid");
    assert_eq!(caller.header(), received);
    let own = Context { span: 0x5399_5c3f_42cd_8ad8, ..caller };
    let sent = "00-4bf92f3577b34da6a3ce929d0e0e4736-53995c3f42cd8ad8-03";
    assert_eq!(own.header(), sent);
    let unknown = parse(&received.replace("-03", "-ff")).expect("it is valid");
    assert_eq!(unknown.header(), received, "flags that nobody knows end here");
}

fn ms(ms: u64) -> Micros {
    Micros::from_ms(ms)
}

fn request(ask: Ask) -> Input {
    Input::Request(USER, Payload::of(&Request::Ask(ask)))
}

/// Runs a world for three seconds. Each act comes with its time in milliseconds. Every message takes 5 ms.
fn run(tracing: Tracing, acts: &[(u64, Input)]) -> (World<Tracing>, Vec<Record<Tracing>>) {
    let link = LinkSettings::with_latency(Latency::Fixed(Micros::from_ms(5)));
    let mut world = World::new(tracing, WorldConfig { seed: 3, link });
    let mut records = Vec::new();
    for (at_ms, act) in acts {
        let at = Micros::from_ms(*at_ms);
        world.run_before(at, &mut records);
        world.apply(act, at, &mut records);
    }
    world.run_before(Micros::from_s(3), &mut records);
    (world, records)
}

/// What the collector has at the end.
fn collected(acts: &[(u64, Input)]) -> Vec<Span> {
    let (world, _) = run(Tracing::new(), acts);
    world.slots()[COLLECTOR.index()].disk.spans.clone()
}

fn replies(records: &[Record<Tracing>]) -> Vec<Option<Reply>> {
    let replies = records.iter().filter_map(|record| match record.what {
        What::Replied { reply, .. } => Some(reply),
        _ => None,
    });
    replies.collect()
}

#[test]
fn an_order_leaves_one_tree() {
    let spans = collected(&[(10, request(Ask::Order))]);
    let spans: Vec<&Span> = spans.iter().collect();
    assert!(spans.iter().all(|span| span.trace == spans[0].trace));
    let tree: Vec<_> = rows(&spans)
        .iter()
        .map(|row| {
            let work = row.work.expect("nothing is missing");
            (work.service, row.depth, work.took.as_ms())
        })
        .collect();
    let expect =
        [(FRONT, 0, 96), (ORDERS, 1, 82), (STOCK, 2, 38), (DATABASE, 3, 16), (DATABASE, 2, 16), (WORKER, 2, 20)];
    assert_eq!(tree, expect);
    assert!(is_whole(&spans));
    assert_eq!(slowest(&spans), Some((Part::Work(DATABASE), ms(16))));
}

#[test]
fn the_user_waits_for_all_but_the_job() {
    let (_, records) = run(Tracing::new(), &[(10, request(Ask::Order))]);
    let took = ms(106);
    assert_eq!(replies(&records), [Some(Reply { ok: true, took })]);
}

#[test]
fn the_longest_part_is_told_by_durations_alone() {
    let slow_link = LinkChange::Latency(Latency::Fixed(Micros::from_ms(60)));
    let slow_link = Input::Link(LinkTo::OneWay(ORDERS, DATABASE), slow_link);
    let skew = Input::node(STOCK, engine::sim::NodeFault::Skew(-5_000_000));
    let order = || (20, request(Ask::Order));
    let found = |acts: &[(u64, Input)]| {
        let spans = collected(acts);
        let order = spans.iter().find(|span| span.ask == Ask::Order);
        let spans = spans_of(&spans, order.expect("one was made").trace);
        slowest(&spans)
    };
    let network = Part::Network(ORDERS, DATABASE);
    assert_eq!(found(&[(10, slow_link.clone()), order()]), Some((network, ms(65))));
    assert_eq!(found(&[(10, slow_link), (10, skew), order()]), Some((network, ms(65))));
    let (part, took) = found(&[(10, request(Ask::Report)), order()]).expect("it is known");
    assert_eq!(part, Part::Queue(DATABASE));
    assert!(took > ms(50), "{took}");
}

#[test]
fn what_is_lost_leaves_a_hole() {
    let spans = collected(&[(5, Input::Cut(STOCK, COLLECTOR)), (10, request(Ask::Order))]);
    let spans: Vec<&Span> = spans.iter().collect();
    assert!(!is_whole(&spans));
    let missing = rows(&spans).iter().filter(|row| row.work.is_none()).count();
    let tops = rows(&spans).iter().filter(|row| row.depth == 0).count();
    assert_eq!((missing, tops), (1, 2), "the database stands for itself");
}

#[test]
fn a_second_copy_makes_no_second_span() {
    let twice = Input::Link(LinkTo::All, LinkChange::Duplication(1_000_000));
    let once = collected(&[(10, request(Ask::Order))]).len();
    assert_eq!(collected(&[(5, twice), (10, request(Ask::Order))]).len(), once);
    assert_eq!(once, 11);
}

#[test]
fn a_call_without_an_answer_ends_as_an_error() {
    let acts = [(5, Input::Cut(ORDERS, STOCK)), (10, request(Ask::Order))];
    let (world, records) = run(Tracing::new(), &acts);
    let replies = replies(&records);
    assert!(matches!(replies[..], [Some(Reply { ok: false, .. })]));
    let spans = &world.slots()[COLLECTOR.index()].disk.spans;
    let failed = spans.iter().filter(|span| span.failed).count();
    assert_eq!((failed, spans.len()), (4, 4));
}

fn span(trace: u64, id: u64) -> Span {
    Span {
        trace: trace.into(),
        id,
        parent: None,
        kind: Kind::Server,
        service: FRONT,
        ask: Ask::Order,
        began_us: 0,
        took: ms(1),
        queued: Micros::ZERO,
        failed: false,
    }
}

#[test]
fn a_collector_forgets_whole_traces() {
    let mut disk = Disk::default();
    for trace in 0..30 {
        for id in 0..11 {
            disk.store(&span(trace, 100 * trace + id));
        }
    }
    let span_count = |trace: u64| spans_of(&disk.spans, trace.into()).len();
    assert_eq!([span_count(0), span_count(16), span_count(17), span_count(29)], [0, 0, 11, 11]);
}

/// The thresholds are those of OpenTelemetry's specification, which writes them without the digits that follow.
#[test]
fn a_share_begins_at_its_threshold() {
    let digits = |percent, count: usize| format!("{:014x}", threshold(percent))[..count].to_owned();
    let found = [(50, 2), (25, 2), (20, 3), (1, 4)].map(|(percent, count)| digits(percent, count));
    assert_eq!(found, ["80", "c0", "ccc", "fd70"]);
    assert!(is_in_share(0xc0_0000_0000_0000, 25) && !is_in_share(0xbf_ffff_ffff_ffff, 25));
    assert!(is_in_share(0, 100) && !is_in_share(u128::MAX, 0));
    let above = 0xff << 56;
    assert!(!is_in_share(above, 25), "other bits do not count");
}

/// The cases are those of Jaeger's own test: start and duration of the parent, start and duration of the child, and where the
/// child then begins.
#[test]
fn a_span_that_sticks_out_is_moved() {
    for (parent, child, expect) in [
        ((10, 100), (0, 50), 35),
        ((10, 100), (20, 50), 20),
        ((10, 100), (0, 150), 10),
        ((10, 100), (100, 50), 35),
        ((10, 100), (60, 50), 60),
        ((10, 100), (20, 150), 20),
    ] {
        let timed = |(began_us, took): (i64, u64)| Span { began_us, took: Micros(took), ..span(1, 1) };
        let moved = child.0 + skew_us(&timed(parent), &timed(child));
        assert_eq!(moved, expect, "{parent:?} {child:?}");
    }
}

#[test]
fn what_one_service_does_moves_together() {
    let skew = Input::node(STOCK, engine::sim::NodeFault::Skew(-5_000_000));
    let right = collected(&[(10, request(Ask::Order))]);
    let wrong = collected(&[(5, skew), (10, request(Ask::Order))]);
    let moved = adjusted(&wrong.iter().collect::<Vec<_>>());
    assert_eq!(moved.len(), right.len());
    for span in &right {
        let found = moved.iter().find(|other| other.id == span.id);
        assert_eq!(found, Some(span), "equal ways are no trouble");
    }
}

#[test]
fn errors_are_kept_by_who_decides_at_the_end() {
    let tracing = Tracing { percent: Some(10), ..Tracing::new() };
    let half_fail = Input::node(DATABASE, engine::sim::NodeFault::Lie(engine::sim::Lie(50)));
    let all = Input::Request(FRONT, Payload::of(&Request::RecordAll(true)));
    let orders = (1..20).map(|k| (k * 120, request(Ask::Order)));
    let counted = |first: &[(u64, Input)]| {
        let acts: Vec<_> = first.iter().cloned().chain(orders.clone()).collect();
        let (world, _) = run(tracing.clone(), &acts);
        let disk = |id: NodeId| &world.slots()[id.index()].disk;
        (disk(USER).answered, disk(COLLECTOR).kept)
    };
    let (answered, kept) = counted(&[(5, half_fail.clone())]);
    assert!(answered.failed > 8 && kept.failed < answered.failed / 2);
    let (answered, kept) = counted(&[(5, half_fail), (5, all)]);
    assert!(kept.failed == answered.failed && kept.all < answered.all);
}

#[test]
fn thresholds_are_written_as_opentelemetry_writes_them() {
    for (percent, digits) in [(100, "0"), (50, "8"), (25, "c"), (20, "cccd"), (1, "fd70a")] {
        assert_eq!(trace_state(threshold(percent)), format!("ot=th:{digits}"));
    }
    assert_eq!(trace_state(15 << 52), "ot=th:f");
    assert_eq!(adjusted_count(25), 4.0);
}

#[test]
fn a_child_on_the_same_host_is_not_moved() {
    let parent = Span { began_us: 10, took: Micros(100), ..span(1, 1) };
    let child = Span { parent: Some(1), took: Micros(50), ..span(1, 2) };
    assert_eq!(adjusted(&[&parent, &child])[1].began_us, 0);
}

#[test]
fn two_collectors_have_whole_traces_only_if_the_trace_id_chooses() {
    let orders: Vec<_> = (1..9).map(|k| (k * 300, request(Ask::Order))).collect();
    for (route, expect) in [(Route::ByTrace, true), (Route::InTurn, false)] {
        let (world, _) = run(Tracing { route, ..Tracing::new() }, &orders);
        for id in [COLLECTOR, SECOND] {
            let spans = &world.slots()[id.index()].disk.spans;
            assert!(!spans.is_empty());
            assert!(spans.iter().all(|span| is_whole(&spans_of(spans, span.trace)) == expect));
        }
    }
}

#[test]
fn the_collector_keeps_slow_traces() {
    let all = Input::Request(FRONT, Payload::of(&Request::RecordAll(true)));
    let kept = |limit_ms| {
        let tracing = Tracing { percent: Some(1), slow: Some(ms(limit_ms)), ..Tracing::new() };
        let (world, _) = run(tracing, &[(5, all.clone()), (10, request(Ask::Order))]);
        world.slots()[COLLECTOR.index()].disk.kept.all
    };
    assert_eq!([95, 96].map(kept), [1, 0]);
}

#[test]
fn a_report_queues_only_when_all_threads_are_busy() {
    let queued = |threads| {
        let reports = [10, 30, 50].map(|at| (at, request(Ask::Report)));
        let (world, _) = run(Tracing { threads, ..Tracing::new() }, &reports);
        let spans = world.slots()[COLLECTOR.index()].disk.spans.iter();
        spans.filter(|span| span.service == DATABASE).map(|span| span.queued.as_ms()).collect::<Vec<_>>()
    };
    assert_eq!([1, 2, 3].map(queued), [[0, 80, 160], [0, 0, 60], [0, 0, 0]]);
}

#[test]
fn automatic_orders_arrive_at_the_given_rate() {
    let (_, records) = run(Tracing { order_every: ms(100), ..Tracing::new() }, &[]);
    assert!((22..38).contains(&replies(&records).len()));
    assert_eq!(replies(&run(Tracing::new(), &[]).1), []);
}
