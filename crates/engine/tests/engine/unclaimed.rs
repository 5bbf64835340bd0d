//! Tests of `Watch::unless`: a property becomes `Unclaimed` (no longer promised) when its assumption is broken. Here
//! the assumption is that node 0 is up.

use crate::gossip::{Gossip, LATENCY};
use netsplit_engine::checks::{Monitor, Signal, Verdict, Watch, sometimes};
use netsplit_engine::i18n::Text;
use netsplit_engine::sim::{Input, Latency, LinkSettings, NodeFault, NodeId, Power, Record, World, WorldConfig};

const ANY_TEXT: Text = Text::new("words", "文字");

fn is_down(world: &World<Gossip>, id: u16) -> bool {
    matches!(world.slot(NodeId(id)).unwrap().power, Power::Down(_))
}

fn while_down(id: u16) -> impl Monitor<Gossip> {
    sometimes(move |world, _| is_down(world, id).then_some(ANY_TEXT))
}

/// Starts over at every step, and is never witnessed.
#[derive(Clone, Hash)]
struct AlwaysResets;

impl Monitor<Gossip> for AlwaysResets {
    fn observe(&mut self, _: &World<Gossip>, _: &[Record<Gossip>]) -> Signal {
        Signal::Reset
    }
}

/// The verdict after each of these faults.
fn verdicts(mut watch: Watch<Gossip>, faults: &[(u16, NodeFault)]) -> Vec<Verdict> {
    let (nodes, beat) = (2, None);
    let mut world = World::new(
        Gossip { nodes, beat },
        WorldConfig { seed: 1, link: LinkSettings::with_latency(Latency::Fixed(LATENCY)) },
    );
    while world.step(&mut Vec::new()) {}
    let after = |&(id, fault): &(u16, NodeFault)| {
        let mut records = Vec::new();
        world.apply(&Input::node(NodeId(id), fault), world.now(), &mut records);
        watch.observe(&world, &records);
        watch.verdict.clone()
    };
    faults.iter().map(after).collect()
}

const FAULTS: [(u16, NodeFault); 3] = [(0, NodeFault::Crash), (0, NodeFault::Restart), (1, NodeFault::Crash)];

#[test]
fn an_always_stays_unclaimed_from_the_first_breach_and_can_still_be_violated() {
    let watch = Watch::always("up", ANY_TEXT, ANY_TEXT, while_down(1)).unless(while_down(0));
    let after_fault = verdicts(watch, &FAULTS);
    assert!(matches!(after_fault[0], Verdict::Unclaimed(..)), "{after_fault:?}");
    assert_eq!(after_fault[1], after_fault[0]);
    assert!(matches!(after_fault[2], Verdict::Violated(..)), "{after_fault:?}");
}

#[test]
fn an_eventually_is_claimed_again_when_it_starts_over() {
    let watch = Watch::eventually("ends", ANY_TEXT, ANY_TEXT, AlwaysResets).unless(while_down(0));
    let after_fault = verdicts(watch, &FAULTS);
    assert!(matches!(after_fault[0], Verdict::Unclaimed(..)), "{after_fault:?}");
    assert_eq!(after_fault[1], Verdict::Pending);
}

#[test]
fn a_goal_has_no_assumption() {
    let watch = Watch::always("up", ANY_TEXT, ANY_TEXT, while_down(1)).unless(while_down(0));
    let after_fault = verdicts(watch.as_goal("down"), &FAULTS);
    assert_eq!(after_fault[0], Verdict::Pending);
    assert!(matches!(after_fault[2], Verdict::Witnessed(..)), "{after_fault:?}");
}
