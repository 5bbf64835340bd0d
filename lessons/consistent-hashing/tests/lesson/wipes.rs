//! Wiped disks. The system survives that of a storage node. After the keeper's, readability is no longer guaranteed,
//! which is the verdict `Unclaimed`.

use engine::checks::Verdict;
use engine::explore::random::Setting;
use engine::sim::{Input, Micros, NodeFault, NodeId, Random};
use kit::session::{Claims, Lesson, Params};
use lesson_consistent_hashing::HashingLesson as This;
use testkit::{ids, watched};

#[test]
fn readability_is_not_claimed_after_the_keeper_loses_its_disk() {
    let params = Params::defaults(This::PARAMS);
    let unclaimed = |id, restart| {
        let acts = [NodeFault::Crash, restart].map(|fault| (1_000, Input::node(id, fault)));
        let (protocol, config) = (This::protocol(&params), This::config(&params, 1));
        let watches = watched(protocol, config, This::properties(&params), &acts, 3);
        ids(&watches, |it| matches!(it, Verdict::Unclaimed(..)))
    };
    let keeper = This::protocol(&params).keeper();
    assert!(unclaimed(keeper, NodeFault::Restart).is_empty());
    assert!(unclaimed(NodeId(0), NodeFault::RestartWiped).is_empty());
    assert_eq!(unclaimed(keeper, NodeFault::RestartWiped), ["readable"]);
}

#[test]
fn a_ring_that_can_spare_no_member_refills_a_wiped_one() {
    for (edition, is_refilled) in [(1, false), (2, true), (3, true), (4, true)] {
        let settings = [("nodes", 3), ("ask_every_ms", 200), ("edition", edition)];
        let params = Params::defaults(This::PARAMS).with_each(This::PARAMS, &settings);
        let params = params.unwrap();
        let faults = [NodeFault::Crash, NodeFault::RestartWiped];
        let acts = faults.map(|fault| (2_000, Input::node(NodeId(0), fault)));
        let (protocol, config) = (This::protocol(&params), This::config(&params, 1));
        let watches = watched(protocol, config, This::properties(&params), &acts, 10);
        let witnessed = ids(&watches, |it| matches!(it, Verdict::Witnessed(..)));
        assert_eq!(witnessed.contains(&"progress"), is_refilled);
        assert!(ids(&watches, |it| matches!(it, Verdict::Violated(..))).is_empty());
    }
}

#[test]
fn random_plans_wipe_each_member() {
    let params = Params::defaults(This::PARAMS);
    let setting = Setting {
        servers: Vec::new(),
        clients: Vec::new(),
        roles: Vec::new(),
        pace: Micros(100),
        faults_for: Micros(2_400),
        quiet_for: Micros(2_400),
        link: This::config(&params, 1).link,
        requests: Vec::new(),
    };
    let acts = |seed| This::further_faults(&params, &setting, &mut Random::stream(seed, 0));
    for id in 0..5 {
        let wipe = Input::node(NodeId(id), NodeFault::RestartWiped);
        assert!((0..100).flat_map(acts).any(|act| act.input == wipe));
    }
}

#[test]
fn a_wiped_node_stays_in_if_the_ring_needs_it_to_replace_a_crashed_one() {
    let script = "1s crash S1; 1s crash S2; 1010ms wipe S2; 5s request C1 put k1 1; 6s end";
    let failed =
        [3, 4].map(|edition| testkit::played::<This>(&[("nodes", 4), ("edition", edition)], 1, script).failed());
    assert_eq!(failed, [vec!["progress"], vec![]]);
}
