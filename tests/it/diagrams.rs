//! The space-time diagram and the spans of the waterfall, over real runs.

use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::scene::{Span, SpanId};
use netsplit::session::{Params, STEPS_MAX, Session, Sieve, Sort, SpaceTime};
use netsplit::sim::{Input, Micros, NodeFault, NodeId};
use testkit::suites::diagrams::spans;

/// The service of the retry lesson, and its first client.
const SERVICE: NodeId = NodeId(0);

const CLIENT: NodeId = NodeId(3);

fn open(lesson: &str, seed: u64) -> Box<Session> {
    let entry = lessons::find(lesson).expect("the lesson is there");
    let mut session = (entry.open)(Params::defaults(entry.params), seed).expect("defaults hold");
    session.set_questions(false);
    session
}

/// A payment that a dead service never answers, up to its end.
fn unanswered() -> Box<Session> {
    let mut session = open("retry", 1);
    session.advance(Micros::from_ms(10), STEPS_MAX);
    let crash = Input::node(SERVICE, NodeFault::Crash);
    session.inject(crash).expect("it is up");
    send_request(&mut session, "pay 5");
    session.advance(Micros::from_s(10), STEPS_MAX);
    session
}

fn send_request(session: &mut Session, words: &str) {
    let request = session.parse_request(words).expect("it is a request");
    let request = Input::Request(CLIENT, request);
    session.inject(request).expect("the client is up");
}

#[test]
fn a_call_is_a_span_and_its_attempts_are_its_parts() {
    let all_spans = spans(&unanswered());
    let [call, attempts @ ..] = &all_spans[..] else {
        panic!("there is a call");
    };
    assert_eq!((call.id, call.parent), (SpanId(0), None));
    assert_eq!((call.name.as_str(), call.words.as_str()), ("C1", "pay 5 #1"));
    assert!(attempts.len() > 1, "it tried again: {all_spans:?}");
    for (number, attempt) in (1..).zip(attempts) {
        assert_eq!(attempt.parent, Some(call.id));
        assert!(attempt.start >= call.start && attempt.end <= call.end);
        if attempt.words == format!("attempt {number}") {
            assert!(attempt.failed);
            assert_eq!(attempt.outcome, "no answer in time");
        } else {
            assert_eq!(attempt.words, "asks the backup");
            assert!(!attempt.failed && !call.failed);
        }
    }
    let backup = attempts.last().map(|span| span.words.as_str());
    assert_eq!(backup, Some("asks the backup"));
}

#[test]
fn an_answer_ends_the_attempt_and_the_call() {
    let mut session = open("retry", 1);
    send_request(&mut session, "pay 5");
    session.advance(Micros::from_s(1), STEPS_MAX);
    let all_spans = spans(&session);
    let ends = |span: &Span| (span.failed, span.outcome.clone());
    let paid = (false, "charged, receipt 1".to_owned());
    assert_eq!(all_spans.iter().map(ends).collect::<Vec<_>>(), [paid.clone(), paid]);
    assert_eq!(all_spans[0].end, all_spans[1].end);
}

#[test]
fn what_a_client_was_at_when_it_crashed_failed() {
    let mut session = open("retry", 1);
    send_request(&mut session, "pay 5");
    session.advance(Micros::from_ms(20), STEPS_MAX);
    let is_open = |span: &Span| span.end.is_none();
    assert!(spans(&session).iter().all(is_open));
    let crash = Input::node(CLIENT, NodeFault::Crash);
    session.inject(crash).expect("it is up");
    let all_spans = spans(&session);
    assert_eq!(all_spans.len(), 2);
    for span in &all_spans {
        assert!(span.failed && span.end == Some(Micros::from_ms(20)));
    }
}

#[test]
fn spans_rewind_with_the_run_and_differ_by_branch() {
    let mut session = unanswered();
    let (end, all) = (session.status().step, spans(&session));
    // A second copy of the run, which only steps forwards, shows what each rewind must give.
    let mut fresh = open("retry", 1);
    fresh.advance(Micros::from_ms(10), STEPS_MAX);
    fresh.inject(Input::node(SERVICE, NodeFault::Crash)).expect("it is up");
    send_request(&mut fresh, "pay 5");
    let begin = fresh.status().step;
    for step in begin..=end {
        session.seek(step);
        assert_eq!(spans(&session), spans(&fresh), "at step {step}");
        fresh.step();
    }
    assert_ne!(begin, end);
    session.seek(end / 2);
    let crash = Input::node(CLIENT, NodeFault::Crash);
    session.inject(crash).expect("it is up");
    assert!(spans(&session).iter().all(|span| span.end.is_some()));
    assert!(session.switch_branch(0));
    session.seek(end);
    assert_eq!(spans(&session), all);
    let zh = session.spans(Micros::ZERO, Micros::MAX, usize::MAX, Lang::Zh);
    assert!(zh.iter().zip(&all).all(|(zh, en)| zh.id == en.id && zh.words != en.words));
}

/// A run of nine Raft servers, played for `seconds`.
fn nine_servers(seconds: u64) -> Box<Session> {
    let entry = lessons::find("raft").expect("the lesson is there");
    let params = Params::defaults(entry.params);
    let params = params.with(entry.params, "nodes", 9).expect("nine servers are allowed");
    let mut session = (entry.open)(params, 1).expect("nine servers are allowed");
    session.set_questions(false);
    session.advance(Micros::from_s(seconds), STEPS_MAX);
    session
}

#[test]
fn a_message_is_in_every_window_that_it_was_on_its_way_in() {
    let session = nine_servers(2);
    let all = session.space_time(Micros::ZERO, session.status().now, usize::MAX);
    let mut beyond = 0;
    for ms in (0..2_000).step_by(37) {
        let (from, until) = (Micros::from_ms(ms), Micros::from_ms(ms + 5));
        let window = session.space_time(from, until, usize::MAX);
        let is_there = |arrow: &&netsplit::session::SpaceTimeArrow| arrow.sent_at <= until && arrow.end_at >= from;
        let mut expect: Vec<_> = all.arrows.iter().filter(is_there).map(|a| a.message).collect();
        let mut found: Vec<_> = window.arrows.iter().map(|a| a.message).collect();
        beyond += window.arrows.iter().filter(|a| a.ended.is_some() && a.end_at > until).count();
        expect.sort();
        found.sort();
        assert_eq!(found, expect, "at {ms} ms");
    }
    assert!(beyond > 0, "some arrived after their window");
}

#[test]
fn a_crowded_diagram_leaves_out_the_commonest_and_says_how_many() {
    let session = nine_servers(60);
    let all = session.space_time(Micros::ZERO, session.status().now, usize::MAX);
    let count = |diagram: &SpaceTime| diagram.arrows.len() + diagram.points.len();
    let count_of_sort = |diagram: &SpaceTime, sort| {
        let sorts = diagram.sorts();
        sorts.iter().find(|known| known.0 == sort).map_or(0, |known| known.1)
    };
    assert!(count(&all) > 10_000, "a busy minute: {}", count(&all));
    let mut thin = all.clone();
    let left_out = thin.thin(400, |_| false);
    assert_eq!(count(&thin) + left_out, count(&all));
    assert!((200..=600).contains(&count(&thin)), "{}", count(&thin));
    let votes = Sort::Message("V+");
    assert!(count_of_sort(&all, votes) > 0, "{:?}", all.sorts());
    assert_eq!(count_of_sort(&thin, votes), count_of_sort(&all, votes), "an election stays whole");
    // Thinning keeps an arrow that the caller asks it to keep.
    let lost = all.arrows.iter().find(|a| !thin.arrows.contains(a)).expect("left out");
    let mut wanted = all.clone();
    wanted.thin(400, |id| id == lost.sent);
    assert_eq!(wanted.arrows.len(), thin.arrows.len() + 1);
    let mut few = session.space_time(Micros::ZERO, Micros::from_ms(5), usize::MAX);
    assert_eq!(few.thin(400, |_| false), 0);
}

/// A `Sieve` is the diagram's filter, and a `Sort` is a kind of event that it can hide.
#[test]
fn a_sieve_keeps_a_node_and_hides_a_sort() {
    let session = nine_servers(2);
    let all = session.space_time(Micros::ZERO, session.status().now, usize::MAX);
    let heartbeat = Sort::Message("H");
    let mut sieve = Sieve::default();
    sieve.toggle(heartbeat);
    let mut sifted = all.clone();
    sifted.sift(&sieve);
    assert!(sifted.arrows.len() < all.arrows.len());
    assert!(sifted.arrows.iter().all(|arrow| arrow.letters != "H"));
    sieve.toggle(heartbeat);
    sieve.node = Some(NodeId(3));
    let mut sifted = all.clone();
    sifted.sift(&sieve);
    assert!(!sifted.arrows.is_empty() && !sifted.points.is_empty());
    assert!(sifted.arrows.iter().all(|a| a.from == NodeId(3) || a.to == NodeId(3)));
    assert!(sifted.points.iter().all(|point| point.1 == NodeId(3)));
}

#[test]
fn two_branches_differ_after_they_part_and_not_before() {
    let mut session = nine_servers(2);
    session.seek_time(Micros::from_ms(1_000));
    session.inject(Input::node(NodeId(0), NodeFault::Crash)).expect("it is up");
    session.advance(Micros::from_s(2), STEPS_MAX);
    let [main, fork] = &session.branches()[..] else {
        panic!("there are two branches");
    };
    let (_, _, forked_at) = fork.parent.expect("it grew from the first");
    let diagram_of = |id| session.branch_space_time(id, Micros::ZERO, Micros::from_s(2), usize::MAX);
    let (one, other) = (diagram_of(main.id), diagram_of(fork.id));
    for (this, that) in [(&one, &other), (&other, &one)] {
        // The items that only the first of the two diagrams has.
        let news = this.news(that);
        assert!(news.count() > 0);
        for arrow in this.arrows.iter().filter(|arrow| news.has(arrow.sent)) {
            assert!(arrow.end_at >= forked_at, "{arrow:?}");
        }
        for point in this.points.iter().filter(|point| news.has(point.0)) {
            assert!(point.2 >= forked_at, "{point:?}");
        }
    }
    assert_eq!(one.news(&one).count(), 0);
    assert!(one.down.is_empty());
    assert_eq!(other.down, [(NodeId(0), forked_at, Micros::from_s(2))]);
    assert_eq!(session.branch_space_time(9, Micros::ZERO, Micros::MAX, 9), SpaceTime::default());
}
