//! Tests cuts of the space-time diagram on real runs. A cut picks a time for each node, and is consistent if no message
//! is received before the cut but sent after it.

use crate::Tested;
use engine::i18n::Lang;
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::entry::Entry;
use kit::scene::Span;
use kit::session::{Cut, Params, Session, SpaceTime};

/// A run with constant requests, in which a node crashes and restarts.
fn busy(entry: &Entry, seed: u64) -> Box<Session> {
    let mut session = open(entry, seed);
    for round in 0..12 {
        session.advance(Micros::from_ms(round * 100), 500);
        for choice in session.requests().into_iter().take(4) {
            // A client that is down or busy refuses the request.
            let _ = session.inject(Input::Request(choice.node, choice.request));
        }
        let fault = match round {
            4 => Some(NodeFault::Crash),
            8 => Some(NodeFault::Restart),
            _ => None,
        };
        if let Some(fault) = fault {
            // A lesson may refuse this fault for node 0.
            let _ = session.inject(Input::node(NodeId(0), fault));
        }
    }
    session.advance(Micros::from_ms(1_300), 2_000);
    session
}

fn busy_runs(entry: &Entry) -> impl Iterator<Item = (&'static str, SpaceTime)> {
    (0..3).map(move |seed| {
        let run = busy(entry, seed);
        let diagram = run.space_time(Micros::ZERO, run.status().now, usize::MAX);
        (entry.about.id, diagram)
    })
}

fn open(entry: &Entry, seed: u64) -> Box<Session> {
    let mut session = (entry.open)(Params::defaults(entry.params), seed).expect("defaults hold");
    session.set_questions(false);
    session
}

pub fn a_cut_at_one_moment_of_global_time_is_consistent(entry: &Tested) {
    for (lesson, diagram) in busy_runs(entry) {
        let nodes = diagram.names.len();
        let mut in_flight = 0;
        for arrow in &diagram.arrows {
            for at in [arrow.sent_at, arrow.end_at] {
                let cut = Cut::level(nodes, at);
                let crossing = cut.crossing(&diagram);
                assert!(crossing.is_consistent(), "{lesson} at {at}: {crossing:?}");
                in_flight += crossing.in_flight.len();
            }
        }
        assert!(in_flight > 0, "{lesson}: messages were on their way");
    }
}

pub fn a_cut_that_holds_a_receipt_without_its_sending_is_not(entry: &Tested) {
    for (lesson, diagram) in busy_runs(entry) {
        let nodes = diagram.names.len();
        let mut broken = 0;
        for arrow in &diagram.arrows {
            let is_received = arrow.ended.is_some() && !arrow.lost && arrow.from != arrow.to;
            if !is_received || arrow.sent_at == Micros::ZERO {
                continue;
            }
            let before = Cut::level(nodes, arrow.sent_at - Micros(1));
            assert!(before.crossing(&diagram).is_consistent());
            let past = before.with(arrow.to, arrow.end_at);
            let crossing = past.crossing(&diagram);
            let is_found = crossing.broken.iter().any(|a| a.message == arrow.message);
            assert!(is_found, "{lesson}: {arrow:?}");
            broken += 1;
        }
        assert!(broken > 0, "{lesson}: messages were received");
    }
}

pub fn spans(session: &Session) -> Vec<Span> {
    session.spans(Micros::ZERO, Micros::MAX, usize::MAX, Lang::En)
}

/// A busy run has spans exactly if the page offers their diagram.
pub fn only_lessons_that_read_spans_have_them(entry: &Tested) {
    let session = busy(entry, 1);
    let has_spans = !spans(&session).is_empty();
    assert_eq!(has_spans, session.has_spans(), "{}", entry.about.id);
}
