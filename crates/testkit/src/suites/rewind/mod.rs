//! Property tests of rewinding: a run's state at a given time is the same whether it is reached by playing, by seeking,
//! from another branch or from a link. States are compared as `Seen` snapshots.

mod draws;
mod seen;

pub use seen::a_difference_in_any_part_is_named;

use crate::Tested;
use draws::{Draw, resolve};
use engine::sim::{Input, Micros, NodeFault, NodeId};
use kit::entry::Entry;
use kit::session::script::Script;
use kit::session::{Advance, Params, STEPS_MAX, Session};
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::Index;
use seen::{Seen, difference};

/// A random wait, more often short than long. It is never zero, so no act shares its time with a snapshot.
fn wait() -> impl Strategy<Value = Micros> {
    prop_oneof![1..3_000_u64, 1..60_000_u64, 1..400_000_u64].prop_map(Micros)
}

/// Random rounds, each of a wait before a snapshot, a wait before an act, and that act.
fn acts() -> impl Strategy<Value = Vec<(Micros, Micros, Draw)>> {
    vec((wait(), wait(), any::<Draw>()), 1..10)
}

/// Tries a few cases of a strategy, and panics with the smallest that fails.
fn for_all<S: Strategy>(strategy: S, test: impl Fn(S::Value) -> Result<(), TestCaseError>) {
    let config = ProptestConfig {
        cases: crate::seeds::seeds(5).try_into().expect("five"),
        failure_persistence: None,
        ..ProptestConfig::default()
    };
    if let Err(failure) = proptest::test_runner::TestRunner::new(config).run(&strategy, test) {
        panic!("{failure}");
    }
}

fn open(entry: &Entry, params: &Params, seed: u64) -> Box<Session> {
    let mut session = (entry.open)(params.clone(), seed).expect("these parameters are offered");
    session.set_questions(false);
    session
}

/// Advances the run by `span`.
fn advance_by(session: &mut Session, span: Micros) {
    let until = session.status().now + span;
    assert_eq!(session.advance(until, STEPS_MAX), Advance::Reached);
}

/// A run that was played without rewinding, and the snapshots taken on the way.
struct Straight {
    session: Box<Session>,
    /// Before each act, and at the end.
    snapshots: Vec<Seen>,
}

fn straight(entry: &Entry, params: &Params, seed: u64, acts: &[(Micros, Micros, Draw)]) -> Straight {
    let mut session = open(entry, params, seed);
    let mut snapshots = Vec::new();
    for (before_snapshot, before_act, draw) in acts {
        advance_by(&mut session, *before_snapshot);
        snapshots.push(Seen::of(&session));
        advance_by(&mut session, *before_act);
        let input = resolve(draw, &session);
        if session.check(&input).is_ok() {
            session.inject(input).expect("it was checked");
        }
    }
    advance_by(&mut session, Micros::from_ms(300));
    snapshots.push(Seen::of(&session));
    Straight { session, snapshots }
}

/// A new run in which the same is done at the same times.
fn replay_script(entry: &Entry, params: &Params, seed: u64, script: &Script) -> Box<Session> {
    let mut session = open(entry, params, seed);
    for act in &script.0 {
        assert_eq!(session.advance(act.at, STEPS_MAX), Advance::Reached);
        let _ = session.inject(act.input.clone());
    }
    session
}

/// Seeks to a snapshot's time, and describes any difference from the snapshot.
fn diff_after_seek(session: &mut Session, snapshot: &Seen) -> Option<String> {
    session.seek_time(snapshot.now());
    difference(snapshot, &Seen::of(session))
}

fn ensure_same(mismatch: Option<String>, way: &str, entry: &Entry) -> Result<(), TestCaseError> {
    let id = entry.about.id;
    match mismatch {
        None => Ok(()),
        Some(words) => Err(TestCaseError::fail(format!("{id}, {way}: {words}"))),
    }
}

pub fn a_moment_that_is_sought_is_the_one_that_was(entry: &Tested) {
    for_all((any::<u64>(), acts(), vec(any::<Index>(), 4..9)), |(seed, acts, order)| {
        for params in entry.algorithms() {
            let Straight { mut session, snapshots } = straight(entry, &params, seed, &acts);
            for pick in &order {
                let snapshot = &snapshots[pick.index(snapshots.len())];
                ensure_same(diff_after_seek(&mut session, snapshot), "sought", entry)?;
            }
            // A seek that starts from the present state instead of a checkpoint.
            for snapshot in &snapshots {
                ensure_same(diff_after_seek(&mut session, snapshot), "sought in order", entry)?;
            }
        }
        Ok(())
    });
}

pub fn a_link_is_the_run_that_was_shared(entry: &Tested) {
    for_all((any::<u64>(), acts(), any::<Index>()), |(seed, acts, pick)| {
        for params in entry.algorithms() {
            let Straight { mut session, snapshots } = straight(entry, &params, seed, &acts);
            let shared_at = &snapshots[pick.index(snapshots.len())];
            session.seek_time(shared_at.now());
            let link = session.link().expect("a short run fits a link");
            let mut reopened = (entry.open_link)(&link).expect("a link that was just made opens");
            ensure_same(difference(shared_at, &Seen::of(&reopened)), "opened", entry)?;
            for snapshot in &snapshots {
                ensure_same(diff_after_seek(&mut reopened, snapshot), "sought in a link", entry)?;
            }
        }
        Ok(())
    });
}

pub fn a_branch_is_a_run_of_its_own_and_leaves_the_other_alone(entry: &Tested) {
    for_all((any::<u64>(), acts(), any::<Index>(), any::<Draw>()), |(seed, acts, pick, other)| {
        let mut has_branched = false;
        for params in entry.algorithms() {
            let Straight { mut session, snapshots } = straight(entry, &params, seed, &acts);
            session.seek_time(snapshots[pick.index(snapshots.len())].now());
            let input = resolve(&other, &session);
            // An act creates a branch only if the run was rewound.
            if !session.status().in_past || session.check(&input).is_err() {
                continue;
            }
            session.inject(input).expect("it was checked");
            has_branched = true;
            advance_by(&mut session, Micros::from_ms(200));
            let branch = Seen::of(&session);
            let mut again = replay_script(entry, &params, seed, &session.script());
            let left = branch.now() - again.status().now;
            advance_by(&mut again, left);
            ensure_same(difference(&branch, &Seen::of(&again)), "a branch anew", entry)?;
            prop_assert!(session.switch_branch(0));
            for snapshot in &snapshots {
                ensure_same(diff_after_seek(&mut session, snapshot), "beside a branch", entry)?;
            }
            prop_assert!(session.switch_branch(1));
            ensure_same(diff_after_seek(&mut session, &branch), "a branch returned to", entry)?;
        }
        // A case without a branch does not count, and another is drawn.
        prop_assume!(has_branched);
        Ok(())
    });
}

/// The final snapshot and the script of a run in which the first node crashes and restarts.
fn crash(entry: &Entry, params: &Params) -> (Seen, Script) {
    let mut session = open(entry, params, 5);
    for (wait_ms, fault) in [(200, NodeFault::Crash), (80, NodeFault::Restart)] {
        advance_by(&mut session, Micros::from_ms(wait_ms));
        let input = Input::node(NodeId(0), fault);
        session.inject(input).expect("it can crash and restart");
    }
    advance_by(&mut session, Micros::from_ms(500));
    (Seen::of(&session), session.script())
}

/// Replays `script` up to a snapshot's time, and describes any difference from the snapshot.
fn diff_after_replay(entry: &Entry, params: &Params, snapshot: &Seen, script: &Script) -> Option<String> {
    let mut session = replay_script(entry, params, 5, script);
    let left = snapshot.now() - session.status().now;
    advance_by(&mut session, left);
    difference(snapshot, &Seen::of(&session))
}

pub fn a_replay_with_an_act_moved_left_out_or_changed_is_told_apart(entry: &Tested) {
    for params in entry.algorithms() {
        let (snapshot, script) = crash(entry, &params);
        let same = diff_after_replay(entry, &params, &snapshot, &script);
        assert_eq!(same, None, "{} undamaged", entry.about.id);
        let damages: [fn(&mut Script); 3] = [
            |script| script.0[1].at += Micros(1),
            |script| drop(script.0.remove(1)),
            |script| script.0[0].input = Input::node(NodeId(0), NodeFault::Pause),
        ];
        for (number, damage) in (0..).zip(damages) {
            let mut damaged = script.clone();
            damage(&mut damaged);
            let mismatch = diff_after_replay(entry, &params, &snapshot, &damaged);
            assert!(mismatch.is_some(), "{}, damage {number}", entry.about.id);
        }
    }
}
