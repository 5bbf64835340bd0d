//! The rules of one member, one at a time.

use super::super::Message;
use super::Status::{Alive, Faulty, Suspect};
use super::*;
use engine::sim::{Effects, Lie, Random};

const HONEST: Lie = Lie(0);

/// Lets the first member of a new group act, and returns its messages.
fn sent(members: u16, act: impl FnOnce(&Swim, &mut Member, &mut Cx<Heartbeat>)) -> Vec<(NodeId, Packet)> {
    let (mut random, mut effects) = (Random::stream(1, 1), Effects::new());
    let mut cx = Cx::new(NodeId(0), 0, HONEST, &mut random, &mut effects);
    let swim = Swim::new(members);
    act(&swim, &mut swim.boot_member(&mut cx), &mut cx);
    let packet = |(to, message)| match message {
        Message::Swim(packet) => (to, packet),
        other => panic!("a member sent {other:?}"),
    };
    effects.sends.into_iter().map(packet).collect()
}

fn update(node: u16, (status, incarnation): (Status, u32)) -> Update {
    Update { node: NodeId(node), entry: Entry { incarnation, status } }
}

#[test]
fn the_greater_entry_wins_and_an_accused_member_refutes() {
    for (node, old, new, expect) in [
        (1, (Suspect, 1), (Alive, 1), (Suspect, 1)),
        (1, (Suspect, 1), (Alive, 2), (Alive, 2)),
        (1, (Alive, 10), (Suspect, 1), (Alive, 10)),
        (1, (Faulty, 1), (Suspect, 1), (Faulty, 1)),
        (1, (Faulty, 1), (Alive, 2), (Alive, 2)),
        (0, (Alive, 1), (Suspect, 1), (Alive, 2)),
        (0, (Alive, 0), (Faulty, 7), (Alive, 8)),
        (0, (Alive, 2), (Faulty, 1), (Alive, 2)),
    ] {
        sent(3, |swim, member, cx| {
            swim.merge(member, update(node, old), cx);
            swim.merge(member, update(node, new), cx);
            assert_eq!(member.list[usize::from(node)], update(node, expect).entry);
        });
    }
}

#[test]
fn timeouts_and_limits_are_those_of_memberlist() {
    let swim = |members| Swim { suspicion: 1, period: Micros::from_s(1), ..Swim::new(members) };
    let timeouts = [5, 50, 100].map(|members| swim(members).suspicion_timeout());
    assert_eq!(timeouts, [1_000, 1_698, 2_000].map(Micros::from_ms));
    assert_eq!([0, 1, 99].map(|members| swim(members).sends_max()), [0, 3, 6]);
}

#[test]
fn a_round_visits_every_member_that_is_not_faulty() {
    sent(6, |swim, member, cx| {
        swim.accuse(member, NodeId(2), Faulty, cx);
        for _ in 0..5 {
            let mut round = [(); 4].map(|()| swim.next_target(member, cx));
            round.sort();
            assert_eq!(round, [1, 3, 4, 5].map(|id| Some(NodeId(id))));
        }
    });
}

#[test]
fn only_the_acknowledgement_of_the_current_probe_counts() {
    for (age, expect) in [(0, Alive), (1, Suspect)] {
        sent(3, |swim, member, cx| {
            swim.on_period(member, cx);
            let mut probe = member.probe.expect("a period begins with a probe");
            probe.seq -= age;
            let ack = Packet { kind: Kind::Ack, probe, updates: Vec::new() };
            swim.on_packet(member, probe.target, &ack, cx);
            swim.on_period(member, cx);
            assert_eq!(member.list[probe.target.index()].status, expect);
        });
    }
}

#[test]
fn gossip_is_bounded_and_prefers_the_least_sent_change() {
    let packets = sent(9, |swim, member, cx| {
        for node in 1..9 {
            swim.merge(member, update(node, (Alive, 1)), cx);
        }
        for _ in 0..7 {
            swim.on_period(member, cx);
            member.probe = None;
        }
    });
    let sizes: Vec<_> = packets.iter().map(|(_, sent)| sent.updates.len()).collect();
    assert_eq!(sizes, [6, 6, 6, 6, 5, 1, 1]);
    for node in 1..9 {
        let change = update(node, (Alive, 1));
        assert!(packets[..2].iter().any(|(_, sent)| sent.updates.contains(&change)));
    }
}
