//! What the voting lesson shows: quorums that meet, lies to choose from, a script that names them.

use crate::{BYZANTINE, MAJORITY, QUORUM};
use engine::i18n::Lang;
use engine::sim::{Input, Lie, Micros, NodeFault, NodeId};
use kit::entry::Entry;
use kit::session::words::{NamesOf, describe, parse, play};
use kit::session::{Built, Params, Session, rules};

const HONEST: Lie = Lie(0);
/// The number of broken variants. Variant 0 is the correct protocol.
const BROKEN_VARIANTS: i64 = 11;

fn voting() -> &'static Entry {
    &lesson_voting::ENTRY
}

fn open(settings: &[(&str, i64)], seed: u64) -> Box<Session> {
    let specs = voting().params;
    let params = Params::defaults(specs).with_each(specs, settings);
    let params = params.expect("the lesson has these parameters");
    let mut run = (voting().open)(params, seed).expect("these parameters are allowed");
    run.set_questions(false);
    run
}

fn played(settings: &[(&str, i64)], seed: u64, script: &str) -> Box<Session> {
    let mut run = open(settings, seed);
    let script = parse(script, &NamesOf(&run)).expect("the script is sound");
    play(&mut run, &script).expect("the script can be played");
    run
}

/// The labels of the sets of nodes on the stage.
fn legend(run: &Session) -> Vec<String> {
    let sets = run.scene(Micros::ZERO, Lang::En).sets;
    sets.into_iter().map(|set| set.label).collect()
}

#[test]
fn the_stage_shows_where_quorums_meet() {
    for seed in 1..40 {
        let script = "10ms request C1 add 10\n500ms request C2 read\n1s end";
        let run = played(&[("mode", QUORUM)], seed, script);
        let sets = run.scene(Micros::ZERO, Lang::En).sets;
        let (read, write) = (&sets[0].nodes, &sets[1].nodes);
        assert_eq!((read.len(), write.len()), (3, 3));
        let meet = write.iter().find(|id| read.contains(id));
        let meet = meet.expect("three and three of five share one");
        let label = &sets[2].label;
        assert!(label.contains(&format!("S{meet}")), "{label}");
    }
    let apart = "6ms cut C1>S4\n6ms cut C1>S5\n10ms request C1 add 10\n\
        300ms cut C2>S1\n300ms cut C2>S2\n300ms cut C2>S3\n310ms request C2 read\n1s end";
    let run = played(&[("mode", QUORUM), ("r", 2), ("w", 3)], 1, apart);
    let expect = ["read quorum: S4 S5", "write quorum: S1 S2 S3", "in both quorums: nobody"];
    assert_eq!(legend(&run), expect);
}

#[test]
fn the_generals_begin_with_their_goal_on_their_plates_and_no_mode_with_a_key() {
    let run = played(&[("mode", BYZANTINE)], 1, "1s end");
    let plates = run.staging(engine::sim::Micros::ZERO, None, Lang::En).plates;
    assert_eq!(Vec::from_iter(plates[1].facts.iter().map(|fact| fact.id)), ["goal", "duty", "doubt"]);
    assert!(legend(&run).is_empty());
    let run = played(&[("mode", MAJORITY)], 1, "1s end");
    assert!(legend(&run).is_empty());
    let run = played(&[("mode", QUORUM)], 1, "1s end");
    assert!(legend(&run).is_empty(), "nobody has voted yet");
}

/// How many lies each kind of node offers.
#[test]
fn nodes_offer_the_lies_of_their_mode() {
    let count = |settings: &[(&str, i64)], node: u16| open(settings, 1).lies(NodeId(node)).len();
    assert_eq!(count(&[("mode", MAJORITY)], 0), 3, "a module");
    assert_eq!(count(&[("mode", MAJORITY)], 3), 3, "the voter");
    assert_eq!(count(&[("mode", MAJORITY)], 4), 0, "the client");
    let three_voters = &[("mode", MAJORITY), ("voters", 3)];
    assert_eq!(count(three_voters, 0), 4, "there is somebody to be split");
    assert_eq!(count(&[("mode", QUORUM)], 0), 0, "a representative");
    // Four lies for all, and three for each of the three others.
    assert_eq!(count(&[("mode", BYZANTINE)], 0), 4 + 3 * 3);
}

#[test]
fn every_lie_that_is_offered_is_told_and_read_back() {
    for mode in [MAJORITY, BYZANTINE] {
        let mut run = open(&[("mode", mode)], 1);
        let node = NodeId(0);
        for choice in run.lies(node) {
            let input = Input::node(node, NodeFault::Lie(choice.lie));
            let words = describe(&input, &NamesOf(&run));
            let script = parse(&format!("1s {words}"), &NamesOf(&run));
            let act = &script.expect("what is written can be read").acts[0].act;
            assert_eq!(*act, kit::session::words::Act::Input(input.clone()));
            run.inject(input).expect("any node can lie");
            for lang in Lang::ALL {
                let event = run.events(None, 1, None, &[], lang).remove(0).words;
                let label = choice.label.get(lang);
                assert!(event.contains(label), "{event}, not {label}");
            }
            let honest = run.lies(node).remove(0);
            assert_eq!(honest.lie, HONEST, "a liar can be made honest again");
            run.inject(Input::node(node, NodeFault::Lie(HONEST))).expect("any node can be honest");
        }
    }
}

#[test]
fn lies_to_each_general_add_up() {
    let mut run = open(&[("mode", BYZANTINE)], 1);
    let node = NodeId(0);
    for label in ["tell G2: attack", "tell G3 nothing"] {
        let mut lies = run.lies(node).into_iter();
        let choice = lies.find(|choice| choice.label.get(Lang::En) == label);
        let lie = choice.expect("it is offered").lie;
        run.inject(Input::node(node, NodeFault::Lie(lie))).expect("any node can lie");
    }
    let script = run.script().0;
    let last = &script.last().expect("two acts").input;
    let words = describe(last, &NamesOf(&run));
    assert_eq!(words, "lie G1 2=attack,3=nothing");
}

#[test]
fn a_lie_of_another_lesson_is_not_read() {
    let quorum = open(&[("mode", QUORUM)], 1);
    let error = parse("1s lie S1 silent", &NamesOf(&quorum)).expect_err("nobody lies here");
    assert!(error.wrong.en.contains("silent"), "{error}");
    let numbered = parse("1s lie S1 3", &NamesOf(&quorum));
    assert!(numbered.is_ok(), "a number is a lie to any lesson");
}

#[test]
fn what_means_nothing_in_a_mode_is_not_offered() {
    let specs = voting().params;
    let modes: Vec<Params> = (0..3)
        .map(|mode| {
            let params = Params::defaults(specs).with(specs, "mode", mode);
            params.expect("there are three modes")
        })
        .collect();
    let modes_offering = |key: &str, value: i64| {
        let offers = |params: &&Params| (voting().offers)(params, key, value);
        modes.iter().filter(offers).count()
    };
    for variant in 1..=BROKEN_VARIANTS {
        assert_eq!(modes_offering("variant", variant), 1, "variant {variant}");
    }
    assert_eq!(modes_offering("variant", 0), 3, "the correct one is in every mode");
    for rule in ["update", "order"] {
        let built = Built::parse(rules(specs), rule).expect("it can be built");
        assert_eq!(modes_offering("rule", built.value(rules(specs))), 1, "{rule}");
    }
    for spec in specs.iter().filter(|spec| spec.key != "variant") {
        let common = ["mode", "latency_ms", "rule"].contains(&spec.key);
        let expect = if common { 3 } else { 1 };
        assert_eq!(modes_offering(spec.key, spec.default), expect, "{}", spec.key);
    }
}

/// A variant does what it says in the mode in which it is offered, and nothing in the others.
#[test]
fn a_variant_changes_its_own_mode_only() {
    let scripts = [
        "10ms lie M1 wrong\n20ms request C compute 7\n40ms request C compute 9\n1s end",
        "10ms request C1 add 10\n10ms request C2 add 5\n1s end",
        "10ms lie G4 opposite\n20ms request G1 attack\n1s end",
    ];
    for (mode, script) in (0..).zip(scripts) {
        let digest = |variant| played(&[("mode", mode), ("variant", variant)], 1, script).digest();
        let correct = digest(0);
        for variant in 1..=BROKEN_VARIANTS {
            let specs = voting().params;
            let params = Params::defaults(specs).with(specs, "mode", mode);
            let params = params.expect("there are three modes");
            if !(voting().offers)(&params, "variant", variant) {
                assert_eq!(digest(variant), correct, "variant {variant}, mode {mode}");
            }
        }
    }
}
