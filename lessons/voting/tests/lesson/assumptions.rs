//! A guarantee is suspended when too many nodes are faulty, and random runs also crash clients, which quorums tolerate.

use engine::checks::Verdict;
use engine::explore::random;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random};
use kit::session::words::{NamesOf, parse, play};
use kit::session::{Claims, Lesson, Params, Session};
use kit::{Setting, given};
use lesson_voting::VotingLesson as This;

fn params(settings: &[Setting]) -> Params {
    let defaults = Params::defaults(This::PARAMS);
    defaults.with_each(This::PARAMS, settings).unwrap()
}

/// The properties that are no longer guaranteed after this script, because one of their assumptions has failed.
fn unclaimed(settings: &[Setting], script: &str) -> Vec<&'static str> {
    let mut run = Session::new::<This>(params(settings), 1).unwrap().started();
    run.set_questions(false);
    let script = parse(script, &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    let views = run.properties().into_iter();
    let views = views.filter(|it| matches!(it.verdict, Verdict::Unclaimed(..)));
    views.map(|it| it.id).collect()
}

#[test]
fn a_wrong_majority_ends_the_claim_of_a_right_output() {
    let five = given!["modules" = 5];
    let script = include_str!("../../scripts/outvote-the-truth.txt");
    assert_eq!(unclaimed(five, script), ["right-output"]);
    let script = include_str!("../../scripts/outvote-the-truth.tempting.txt");
    assert!(unclaimed(five, script).is_empty());
    let script = include_str!("../../scripts/single-point.txt");
    assert_eq!(unclaimed(given!["modules" = 9], script), ["right-output"]);
}

#[test]
fn a_copy_of_an_input_does_not_hide_who_was_wrong() {
    let script =
        "1ms lie M1 alike; 1ms lie M2 alike; 100ms request C compute 7; 100ms hold 2; 131ms duplicate 2; 1s end";
    assert_eq!(unclaimed(&[], &script.replace("; ", "\n")), ["right-output"]);
}

#[test]
fn a_lieutenant_who_is_down_does_not_hold_up_progress() {
    let played = testkit::played::<This>(given!["mode" = "byzantine"], 1, "0s crash G4; 0s request G1 attack; 1s end");
    assert_eq!(played.failed(), [""; 0]);
}

#[test]
fn more_than_m_faulty_generals_end_the_claims_of_agreement() {
    let generals = given!["mode" = "byzantine"];
    let script = include_str!("../../scripts/two-traitors.txt");
    assert_eq!(unclaimed(generals, script), ["ic1", "ic2"]);
    let battle = |faults| unclaimed(generals, &format!("{faults}\n10ms request G1 attack\n1s end"));
    assert!(battle("1ms cut G2>G3").is_empty());
    assert_eq!(battle("1ms cut G2>G3\n1ms cut G4>G3"), ["ic1", "ic2"]);
}

#[test]
fn without_overlap_a_queued_read_is_seen_to_miss_the_update_before_it() {
    let settings = given!["mode" = "quorum", "nodes" = 3, "r" = 1, "w" = 2];
    let script = "0s latency all fixed 20ms; 0s request C1 add 5; 0s request C1 read; \
                  35ms cut C1>S1; 70ms heal all; 81ms drop 11; 1s end";
    assert!(testkit::played::<This>(settings, 1, script).failed().contains(&"fresh-read"));
}

#[test]
fn a_wiped_client_ends_the_claim_of_a_right_output() {
    let script =
        |start| format!("0s request C compute 7\n50ms crash C\n50ms {start} C\n50ms request C compute 3\n200ms end");
    assert_eq!(unclaimed(&[], &script("wipe")), ["right-output"]);
    assert!(unclaimed(&[], &script("restart")).is_empty());
}

#[test]
fn a_number_that_is_used_again_ends_the_claim_of_progress() {
    let script = "0s request C compute 7\n1s crash C\n1s wipe C\n2s request C compute 3\n3s end";
    assert_eq!(unclaimed(&[], script), ["right-output", "output-again"]);
    let script = "0s request G1 attack\n1s crash G1\n1s wipe G1\n2s request G1 retreat\n3s end";
    assert_eq!(unclaimed(given!["mode" = "byzantine"], script), ["decide-again"]);
}

#[test]
fn an_order_that_cuts_a_battle_short_ends_the_claims_of_agreement() {
    let script = |ms| format!("0s request G1 attack\n{ms}ms request G1 retreat\n1s end");
    assert_eq!(unclaimed(given!["mode" = "byzantine"], &script(15)), ["ic1", "ic2"]);
    assert_eq!(unclaimed(given!["mode" = "byzantine"], &script(1)), ["ic1", "ic2"], "nobody decides the first");
    assert!(unclaimed(given!["mode" = "byzantine"], &script(100)).is_empty());
}

#[test]
fn random_plans_crash_the_clients_of_a_quorum() {
    let params = params(given!["mode" = "quorum"]);
    let setting = random::Setting {
        servers: Vec::new(),
        clients: vec![NodeId(5), NodeId(6)],
        roles: Vec::new(),
        pace: Micros(100),
        faults_for: Micros(2_400),
        quiet_for: Micros(2_400),
        link: This::config(&params, 1).link,
        requests: Vec::new(),
    };
    let acts = |seed| This::further_faults(&params, &setting, &mut Random::stream(seed, 0));
    for &id in &setting.clients {
        let crash = Input::node(id, NodeFault::Crash);
        assert!((0..20).flat_map(acts).any(|act| act.input == crash));
    }
}
