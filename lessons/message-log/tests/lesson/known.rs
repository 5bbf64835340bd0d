//! Known answers. They were worked out with a separate model of the rules; no real Kafka was run.

use engine::sim::{Cx, Effects, Lie, NodeId, Protocol, Random};
use kit::session::{Lesson, Params};
use lesson_message_log::MessageLogLesson as This;
use lesson_message_log::protocol::{Disk, Entry, Leader, Message, Node, View};
use testkit::Played;
use testkit::scenarios::{check_scenarios, lines, list};

fn outcome(run: &Played<This>) -> String {
    let protocol = run.world.protocol();
    let disk = |id: NodeId| &run.world.slots()[id.index()].disk;
    let name = |id: NodeId| format!("B{}", id.0 + 1);
    let view = disk(protocol.controller()).view;
    let log = |id| format!("{}={} ", name(id), list(disk(id).log.iter().map(|it| it.number)));
    let mut broken = run.failed();
    broken.retain(|id| *id != "answered");
    broken.sort_unstable();
    format!(
        "acked={} leader={} in_sync={} {}applied={} broken={}",
        list(run.replies().map(|(_, number)| number)),
        list(view.leader.map(name)),
        list(view.in_sync.ids().map(name)),
        String::from_iter(protocol.broker_ids().map(log)),
        list(&disk(protocol.database()).applied),
        list(broken)
    )
}

#[test]
fn every_scenario_gives_its_outcome() {
    assert_eq!(check_scenarios(include_str!("scenarios.txt"), outcome), 26);
}

const LEADER: u16 = 0;
const FOLLOWER: u16 = 1;
const HONEST: Lie = Lie(0);

/// Hands a message to one of two brokers, and returns its answer.
fn answer(me: u16, (node, disk): &mut (Node, Disk), message: &Message) -> Message {
    let (mut random, mut effects) = (Random::stream(0, 0), Effects::new());
    let cx = &mut Cx::new(NodeId(me), 0, HONEST, &mut random, &mut effects);
    This::protocol(&Params::defaults(This::PARAMS)).on_message(node, disk, NodeId(1 - me), message, cx);
    effects.sends.pop().unwrap().1
}

#[test]
fn a_follower_cuts_its_log_to_the_longest_common_prefix() {
    let view = View { epoch: 9, leader: Some(NodeId(0)), ..View::default() };
    let disk = |epochs: &Vec<u32>| Disk {
        view,
        log: epochs.iter().map(|&epoch| Entry { epoch, number: 0 }).collect(),
        ..Disk::default()
    };
    let cases = Vec::from_iter(lines(include_str!("truncation.txt")));
    assert_eq!(cases.len(), 20);
    for case in cases {
        // A case is: the epochs of the leader's log | those of the follower's | its length after each cut.
        let columns =
            Vec::from_iter(case.split('|').map(|it| Vec::from_iter(it.split(' ').flat_map(str::parse::<u32>))));
        let mut leader = (Node::Broker(Some(Leader { epoch: 9, ..Leader::default() })), disk(&columns[0]));
        let mut follower = (Node::Broker(None), disk(&columns[1]));
        let mut fetch = Message::Fetch { epoch: 9, end: follower.1.end(), is_periodic: true, disk_id: None };
        for expected in &columns[2] {
            let before = leader.clone();
            fetch = answer(FOLLOWER, &mut follower, &answer(LEADER, &mut leader, &fetch));
            assert_eq!(follower.1.end().offset, *expected, "{case}");
            assert_eq!(leader, before, "a fetch from a log that differs must not count: {case}");
        }
        assert!(matches!(answer(LEADER, &mut leader, &fetch), Message::Records { .. }), "{case}");
    }
}
