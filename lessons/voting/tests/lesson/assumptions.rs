//! A guarantee is suspended when too many nodes are faulty, and random runs also crash clients, which quorums tolerate.

use engine::checks::Verdict;
use engine::explore::random;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random};
use kit::session::words::{NamesOf, parse, play};
use kit::session::{Claims, Lesson, Params, Run, Session};
use kit::{Setting, given};
use lesson_voting::VotingLesson as This;

fn params(settings: &[Setting]) -> Params {
    let defaults = Params::defaults(This::PARAMS);
    defaults.with_each(This::PARAMS, settings).unwrap()
}

/// The properties that are no longer guaranteed after this script, because one of their assumptions has failed.
fn unclaimed(settings: &[Setting], script: &str) -> Vec<&'static str> {
    let mut run = Run::<This>::new(params(settings), 1).unwrap().started();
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
fn more_than_m_faulty_generals_end_the_claims_of_agreement() {
    let generals = given!["mode" = "byzantine"];
    let script = include_str!("../../scripts/two-traitors.txt");
    assert_eq!(unclaimed(generals, script), ["ic1", "ic2"]);
    let battle = |faults| unclaimed(generals, &format!("{faults}\n10ms request G1 attack\n1s end"));
    assert!(battle("1ms cut G2>G3").is_empty());
    assert_eq!(battle("1ms cut G2>G3\n1ms cut G4>G3"), ["ic1", "ic2"]);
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
