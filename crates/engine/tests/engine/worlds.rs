//! The exhaustive search tries every kind of input, and never merges two states that differ.

use crate::gossip::{Ask, Bench, Gossip, ask};
use netsplit_engine::checks::{Kind, Watch, sometimes};
use netsplit_engine::explore::{Bounds, Budgets, Model, Offers, Search, Situation, Stopped, Worlds};
use netsplit_engine::i18n::Text;
use netsplit_engine::sim::{
    Input, LossReason, MessageFault, MessageId, Micros, NodeFault, NodeId, Payload, Record, What, World,
};

/// Nothing may happen but arrivals and restarts.
const NONE: Budgets = Budgets { drops: 0, duplicates: 0, crashes: 0, timers: 0, requests: 0, lies: 0, disks: 0 };

/// A condition for the search to reach. It returns `Some` when it is met.
type Goal = fn(&World<Gossip>, &[Record<Gossip>]) -> Option<Text>;

fn watch(goal: Goal) -> Watch<Gossip> {
    let words = || Text::new("Seen", "看到");
    Watch::new("seen", Kind::Always, words(), words(), sometimes(goal))
}

/// Three nodes that have started; the first may be asked to tell the second a number, or to set an
/// alarm.
fn worlds(goal: Goal, budgets: Budgets) -> Worlds<'static, Gossip> {
    let nodes = Gossip { nodes: 3, beat: None };
    let Bench { mut world, mut trace } = Bench::new(nodes, 1);
    while world.next_at() == Some(Micros::ZERO) && world.step(&mut trace) {}
    assert_eq!(trace.len(), 3, "each node has started, and nothing else happened");
    let first = Situation { world, watches: vec![watch(goal)], left: budgets };
    let asks = [Ask::Tell(NodeId(1), 1, 1), Ask::Tell(NodeId(1), 2, 1), Ask::Wake(0, Micros::from_s(1))];
    let offers = Offers {
        servers: vec![NodeId(1)],
        requests: Box::new(move |_| {
            let asks = asks.iter().map(|what| (NodeId(0), Payload::of(what)));
            asks.collect()
        }),
        lies: Box::new(|_| vec![(NodeId(0), Gossip::EXAGGERATE)]),
        alike: Vec::new(),
    };
    Worlds::new(first, offers)
}

/// What the second node has heard.
fn heard(world: &World<Gossip>) -> Vec<u32> {
    let node = world.node(NodeId(1)).into_iter();
    node.flat_map(|node| node.heard.iter().map(|(_, number)| *number)).collect()
}

fn hit_if(is: bool) -> Option<Text> {
    is.then(|| Text::new("It is.", "是的。"))
}

/// The shortest path to a state that meets `goal`, if there is one.
fn shortest_path(goal: Goal, budgets: Budgets) -> Option<Vec<Input>> {
    let worlds = worlds(goal, budgets);
    let mut search = Search::new(&worlds, Bounds::default());
    let stopped = search.run(|_| None);
    let path = search.found(0).map(|found| found.path);
    assert_eq!(stopped == Stopped::Violated, path.is_some());
    assert!(path.is_some() || stopped == Stopped::Complete);
    if let Some(path) = &path {
        let (end, _) = worlds.replay(path);
        assert!(end.watches[0].is_settled());
    }
    path
}

/// Asserts that `goal` is reachable under the budgets `with`, and not under `without`. The shortest path must have
/// `actions` inputs, exactly one of which matches `act`.
#[track_caller]
fn assert_needs_budget(goal: Goal, with: Budgets, without: Budgets, actions: usize, act: fn(&Input) -> bool) {
    let path = shortest_path(goal, with).expect("it is found");
    assert_eq!(path.len(), actions, "{path:?}");
    assert_eq!(path.iter().filter(|input| act(input)).count(), 1, "{path:?}");
    assert_eq!(shortest_path(goal, without), None);
}

#[test]
fn every_kind_of_act_is_tried_and_only_within_its_budget() {
    let base = Budgets { requests: 1, ..NONE };
    let crash = |crashes| Budgets { crashes, ..base };
    let without = base;
    let duplicate = Budgets { duplicates: 1, ..base };
    assert_needs_budget(
        |world, _| hit_if(heard(world) == [1, 1]),
        duplicate,
        without,
        4,
        |input| matches!(input, Input::Message(_, MessageFault::Duplicate)),
    );
    assert_needs_budget(
        |_, records| {
            let dropped = |record: &Record<Gossip>| {
                let reason = LossReason::Dropped;
                matches!(record.what, What::Lost { reason: why, .. } if why == reason)
            };
            hit_if(records.iter().any(dropped))
        },
        Budgets { drops: 1, ..base },
        without,
        2,
        |input| matches!(input, Input::Message(_, MessageFault::Drop)),
    );
    assert_needs_budget(
        |_, records| hit_if(records.iter().any(|r| matches!(r.what, What::Fired { .. }))),
        Budgets { timers: 1, ..base },
        without,
        2,
        |input| matches!(input, Input::FireTimer(..)),
    );
    assert_needs_budget(
        |world, _| hit_if(world.slot(NodeId(1)).is_some_and(|slot| slot.disk.boots == 2)),
        crash(1),
        without,
        2,
        |input| matches!(input, Input::Node(_, NodeFault::Restart)),
    );
    assert_needs_budget(
        |world, _| hit_if(heard(world).iter().any(|number| *number > 1_000_000)),
        Budgets { lies: 1, ..base },
        without,
        3,
        |input| matches!(input, Input::Node(_, NodeFault::Lie(_))),
    );
    assert_needs_budget(
        |world, _| hit_if(heard(world).len() == 1),
        base,
        NONE,
        2,
        |input| matches!(input, Input::Request(..)),
    );
}

#[test]
fn messages_arrive_in_any_order() {
    let two = Budgets { requests: 2, ..NONE };
    let late_first: Goal = |world, _| {
        let sent_last = |numbers: &[u32]| numbers == [2, 1];
        hit_if(sent_last(&heard(world)))
    };
    let path = shortest_path(late_first, two).expect("it is found");
    assert_eq!(path.len(), 4);
    // Without an overtaking, 2 has to be asked for first; either way four actions do.
    let (end, script) = worlds(late_first, two).replay(&path);
    assert_eq!(heard(&end.world), [2, 1]);
    assert!(script.len() <= 4);
}

/// A reference depth-first search that merges no states. Keeps the length of the shortest path to a hit in `hit`.
fn brute_force<M: Model>(model: &M, state: &M::State, depth_left: u32, hit: &mut Option<u32>, path_len: u32) {
    if model.hits(state, 0) {
        *hit = Some(hit.map_or(path_len, |best| best.min(path_len)));
        return;
    }
    if depth_left == 0 || hit.is_some_and(|best| path_len >= best) {
        return;
    }
    let mut actions = Vec::new();
    model.actions(state, &mut actions);
    for action in &actions {
        if let Some(next) = model.next(state, action) {
            brute_force(model, &next, depth_left - 1, hit, path_len + 1);
        }
    }
}

#[test]
fn no_shorter_way_is_missed_by_taking_states_for_the_same() {
    let budgets = Budgets { drops: 0, duplicates: 1, crashes: 1, timers: 1, requests: 2, lies: 0, disks: 0 };
    let goals: [Goal; 3] = [
        |world, _| hit_if(heard(world) == [2, 1, 1]),
        |world, _| {
            let restarted = world.slot(NodeId(1)).is_some_and(|slot| slot.disk.boots == 2);
            hit_if(restarted && heard(world) == [1, 1])
        },
        |world, records| {
            let fired = records.iter().any(|r| matches!(r.what, What::Fired { .. }));
            hit_if(fired && heard(world) == [2, 2])
        },
    ];
    for (index, goal) in goals.into_iter().enumerate() {
        let worlds = worlds(goal, budgets);
        let mut shortest = None;
        brute_force(&worlds, &worlds.initial()[0], 7, &mut shortest, 0);
        let found = shortest_path(goal, budgets).map(|path| path.len() as u32);
        assert!(shortest.is_some(), "claim {index} is within the depth");
        assert_eq!(found, shortest, "claim {index}");
    }
}

#[test]
fn what_time_and_numbers_alone_tell_apart_is_the_same_state() {
    let world = |acts: &[Input]| {
        let mut world = worlds(|_, _| None, NONE).initial()[0].world.clone();
        for act in acts {
            world.apply(act, world.now() + Micros(5), &mut ());
        }
        world
    };
    let print = |world: &World<Gossip>| {
        let fresh = netsplit_engine::explore::fingerprint::Fingerprint::new();
        let mut print = fresh.clone();
        world.hash_untimed(world.ids(), &fresh, &mut print);
        std::hash::Hasher::finish(&print)
    };
    let tell = |number| ask(NodeId(0), &Ask::Tell(NodeId(1), number, 1));
    let deliver = |id| Input::Message(MessageId(id), MessageFault::DeliverNow);
    let drop = |id| Input::Message(MessageId(id), MessageFault::Drop);
    let crash = Input::node(NodeId(1), NodeFault::Crash);
    let same = |a: &[Input], b: &[Input]| print(&world(a)) == print(&world(b));
    // Numbers of messages, times and the order of sending are left out.
    assert!(same(&[tell(1), tell(2)], &[tell(2), tell(1)]));
    assert!(same(&[tell(1), drop(0), tell(1)], &[tell(1)]));
    // All else is not.
    let start: &[Input] = &[];
    let others: [&[Input]; 8] = [
        &[tell(1)],
        &[tell(2)],
        &[tell(1), tell(1)],
        &[tell(1), deliver(0)],
        std::slice::from_ref(&crash),
        &[Input::Cut(NodeId(0), NodeId(1))],
        &[Input::node(NodeId(0), NodeFault::Lie(Gossip::EXAGGERATE))],
        &[ask(NodeId(0), &Ask::Wake(0, Micros::from_s(1)))],
    ];
    for (index, other) in others.iter().enumerate() {
        assert!(!same(start, other), "{index}");
        for (further, another) in others[index + 1..].iter().enumerate() {
            assert!(!same(other, another), "{index} and {}", index + 1 + further);
        }
    }
}
