//! Round robin while the candidates keep changing.

use engine::checks::Verdict;
use engine::sim::{Micros, NodeId, World};
use kit::session::words::{NamesOf, parse, play};
use kit::session::{Lesson, Params, Session};
use kit::{Setting, ask, given, sent};
use lesson_load_balancing::BalancingLesson as This;
use lesson_load_balancing::protocol::{Ask, Message};

fn params(settings: &[Setting]) -> Params {
    let light = given!["policy" = "round-robin", "work_ms" = 20, "rate" = 6];
    let defaults = Params::defaults(This::PARAMS);
    defaults.with_each(This::PARAMS, &[light, settings].concat()).unwrap()
}

/// The properties that a script violates, and those that it leaves unclaimed.
fn verdicts(settings: &[Setting], script: &str) -> [Vec<&'static str>; 2] {
    let mut run = Session::new::<This>(params(settings), 1).unwrap().started();
    run.set_questions(false);
    run.set_violation_stops(false);
    let script = parse(script, &NamesOf(&run)).unwrap();
    play(&mut run, &script).unwrap();
    let kinds: [fn(&Verdict) -> bool; 2] =
        [|it| matches!(it, Verdict::Violated(..)), |it| matches!(it, Verdict::Unclaimed(..))];
    kinds.map(|is| {
        let views = run.properties().into_iter();
        views.filter(|it| is(&it.verdict)).map(|it| it.id).collect()
    })
}

/// The requests of S1 to S5 in a minute, in which the balancer gets two instructions by turns, one every half second.
fn shares(settings: &[Setting], asks: [Ask; 2]) -> [usize; 5] {
    let params = params(settings);
    let (mut world, mut records) = (World::new(This::protocol(&params), This::config(&params, 1)), Vec::new());
    let act = |half: u64| (Micros::from_ms(500 * half), ask(NodeId(6), &asks[half as usize % 2]));
    let acts: Vec<_> = (0..120).map(act).collect();
    engine::explore::drive(&mut world, &mut [], &acts, Micros::from_s(60), &mut records);
    let forwards = || sent(&records).filter(|(_, it)| matches!(it, Message::Forward(..)));
    [0, 1, 2, 3, 4].map(|id| forwards().filter(|(to, _)| to.0 == id).count())
}

fn spread(counts: &[usize]) -> usize {
    counts.iter().max().unwrap() - counts.iter().min().unwrap()
}

const S6: NodeId = NodeId(5);
const DRAINS: [Ask; 2] = [Ask::Drain(S6), Ask::Undrain(S6)];

#[test]
fn a_server_that_comes_and_goes_leaves_the_others_even() {
    let script = include_str!("drain.txt");
    assert!(verdicts(&[], script).concat().is_empty());
    assert!(spread(&shares(&[], DRAINS)) <= 1);
    for old in [given!["edition" = "1"], given!["variant" = "starts-over"]] {
        assert_eq!(verdicts(old, script)[0], ["turns-kept"]);
        assert!(spread(&shares(old, DRAINS)) > 90);
    }
}

#[test]
fn weights_keep_their_shares_through_any_change() {
    for asks in [DRAINS, [Ask::Weight(S6, 7), Ask::Weight(S6, 1)]] {
        let [heavy, light @ ..] = shares(given!["weight" = 4], asks);
        assert!(spread(&light) <= 1, "{light:?}");
        assert!(heavy.abs_diff(light.iter().sum()) <= 4, "{heavy} {light:?}");
    }
}
