//! A story's questions ask the reader to predict the run. The right answer must be what the run then does.

use netsplit::i18n::Lang;
use netsplit::lessons;
use netsplit::session::{Advance, Params, Session};
use netsplit::sim::{Input, Micros, NodeFault, NodeId};
use testkit::suites::story::tracks;

// Values of the parameter `variant`.
const CORRECT: i64 = 0;
const PAXOS_VOTES_IGNORED: i64 = 2;
const RETRY_NO_BUDGET: i64 = 3;

fn open(id: &str, seed: u64) -> Box<Session> {
    let entry = lessons::find(id).expect("the lesson is on the map");
    (entry.open)(Params::defaults(entry.params), seed).expect("defaults are allowed")
}

/// The answer is computed from the run, so it varies with the seed.
#[test]
fn the_first_leader_is_who_was_foretold() {
    let mut distinct_answers = std::collections::BTreeSet::new();
    for seed in 1..60 {
        let mut session = open("raft", seed);
        assert_eq!(session.advance(Micros::from_s(5), 100_000), Advance::Question);
        let question = session.prediction().expect("the run stopped for a question");
        assert_eq!(question.id, "first-leader");
        let right = session.answer(1).and_then(|answer| answer.right).expect("the run answers the question");
        distinct_answers.insert(right);
        session.set_questions(false);
        session.advance(Micros::from_s(3), 100_000);
        let events = session.events(None, usize::MAX, None, &[], Lang::En);
        let first = events
            .iter()
            .rev()
            .find(|row| row.words.contains("becomes leader") || row.words.contains("election for term 2"));
        let words = &first.expect("an election ends within three seconds").words;
        let expect = if words.contains("becomes leader of term 1") {
            question.options[right].get(Lang::En).to_owned()
        } else {
            assert_eq!(right, 0, "seed {seed}: {words}");
            continue;
        };
        assert!(words.starts_with(&expect), "seed {seed}: foretold {expect}, but {words}");
    }
    assert!(distinct_answers.len() > 2, "the answer depends on the run");
}

/// A broken variant behaves differently, so it has another right answer.
#[test]
fn what_a_rival_proposes_depends_on_its_rules() {
    let entry = lessons::find("paxos").expect("the lesson is on the map");
    for (variant, expect) in [(CORRECT, "1, which is chosen"), (PAXOS_VOTES_IGNORED, "2, its own")] {
        for seed in 1..10 {
            let params = Params::defaults(entry.params).with(entry.params, "variant", variant);
            let params = params.expect("the lesson has this variant");
            let mut session = (entry.open)(params, seed).expect("it can be opened");
            let mut right = None;
            while right.is_none() && session.status().now < Micros::from_s(5) {
                let next = session.story().into_iter().find(|step| step.reached.is_none());
                if let Some(act) = next.and_then(|step| step.act) {
                    session.inject(act).expect("what the page offers can be done");
                }
                if let Some(question) = session.prediction().filter(|q| q.answer.is_none()) {
                    let answer = session.answer(0).expect("the question can be answered");
                    if question.id == "rival-value" {
                        let option = &question.options[answer.right.expect("the run answers it")];
                        right = Some(option.get(Lang::En).to_owned());
                    }
                }
                session.advance(session.status().now + Micros::from_ms(20), 10_000);
            }
            assert_eq!(right.as_deref(), Some(expect), "variant {variant}, seed {seed}");
        }
    }
}

/// A service that takes longer to recover than the question looks ahead would count as one that stays down.
#[test]
fn a_retry_storm_ends_with_budgets_and_goes_on_without() {
    let entry = lessons::find("retry").expect("the lesson is on the map");
    let storm = tracks(entry).swap_remove(1);
    let service = |fault| Input::node(NodeId(0), fault);
    let check = |variant, expect: &str| {
        for seed in 1..=5 {
            let params = storm.with(entry.params, "variant", variant);
            let params = params.expect("it has such a variant");
            let mut run = (entry.open)(params, seed).expect("a track can be opened");
            run.set_questions(false);
            run.advance(Micros::from_s(2), 100_000);
            run.inject(service(NodeFault::Pause)).expect("it runs");
            run.advance(Micros::from_s(5), 100_000);
            run.set_questions(true);
            run.inject(service(NodeFault::Resume)).expect("it is paused");
            let question = run.prediction().expect("a question comes up");
            assert_eq!(question.id, "does-it-recover");
            let right = run.answer(0).and_then(|answer| answer.right).expect("the run answers it");
            let answer_text = question.options[right].get(Lang::En);
            assert!(answer_text.starts_with(expect), "{variant}, seed {seed}: {answer_text}");
        }
    };
    check(CORRECT, "yes");
    check(RETRY_NO_BUDGET, "no,");
}
