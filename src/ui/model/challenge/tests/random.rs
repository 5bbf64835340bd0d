//! Random presses, in every round and on every fix.

use super::{begin, name, opening, replay, rounds};
use crate::checks::Verdict;
use crate::i18n::Lang;
use crate::session::Session;
use crate::sim::Micros;
use crate::ui::model::challenge::attempt::Attempt;
use crate::ui::model::challenge::program::Program;
use crate::ui::model::challenge::{Class, System};
use xxhash_rust::xxh64::xxh64;

const RUNS: u64 = 40;
const PRESSES: u64 = 30;
/// Its balancer ejects only one server at a time.
const CAN_BREAK_FIX: &str = "captured";

/// What every solution has used, because the flaw names it.
fn needed_acts(system: System) -> &'static [&'static str] {
    match name(system).rsplit(['/', '+']).next().unwrap() {
        "charged-twice" => &["drop"],
        "false-alarm" | "break-token" | "writes-only" => &["pause"],
        "lww" | "overdraw" => &["request C1", "request C2"],
        "captured" => &["quick-error"],
        "break-silence" => &["wrong", "crash"],
        "break-alone" | "two-leaders" | "break-quorums" => &["partition"],
        "break-vote" | "storm" | "key-in-memory" | "promise-in-memory" => &["restart"],
        _ => &[],
    }
}

/// Calls `seen` after each press. Returns the acts of its moves.
pub(super) fn press_at_random(attempt: &mut Attempt, seed: u64, seen: &mut dyn FnMut(&Attempt)) -> Vec<String> {
    let mut acts = Vec::new();
    for press in 0..PRESSES {
        let draw = xxh64(&press.to_le_bytes(), seed) as usize;
        let offers = Vec::from_iter(attempt.buttons(Lang::Zh).into_iter().flat_map(|button| button.offers));
        match draw % 10 {
            _ if attempt.is_solved() => break,
            0 => attempt.undo(),
            1 | 6 => _ = attempt.go_on(),
            2..6 if !offers.is_empty() => {
                let offer = &offers[draw / 10 % offers.len()];
                attempt.make(offer);
                acts.push(offer.act.clone());
            }
            _ => _ = attempt.step(),
        }
        acts.truncate(attempt.move_count());
        seen(attempt);
    }
    acts
}

/// Does what the page does after each press.
pub(super) fn show(attempt: &Attempt) {
    let (round, id) = (attempt.round(), name(attempt.system));
    round.picture.draw(attempt.run(), &Program::of(attempt.system), Micros::from_ms(100), Lang::Zh);
    attempt.news(2, Lang::Zh);
    // The lesson reads the line from its state, and the task's monitor judges the goal. A wrong belief shows before it
    // wins the challenge. Any other line is red exactly when the goal is reached.
    let harm = round.harm(attempt.run(), Lang::Zh);
    let shows_belief = ["false-alarm", "two-leaders"].contains(&round.task);
    let is_right = harm.has_parted() == attempt.is_solved() || harm.has_parted() && shows_belief;
    assert!(is_right, "{id}: {harm:?} after {:?}", attempt.titles_of_moves(Lang::En));
    assert!(!harm.has_parted() || harm.promise.value != harm.fact.value, "{id}: {harm:?}");
}

pub(super) fn is_violated(run: &Session) -> bool {
    run.properties().iter().any(|it| matches!(it.verdict, Verdict::Violated(..)))
}

/// Checks what the page says after a win with these acts. Returns whether the win beats the fix too.
pub(super) fn check_ending(attempt: &Attempt, acts: &[String], place: &str) -> bool {
    let (system, mut beats_fix) = (attempt.system, false);
    assert!(attempt.move_count() >= system.round.best_moves, "{place}: {acts:?}");
    assert!(needed_acts(system).iter().all(|part| acts.iter().any(|act| act.contains(part))), "{place}: {acts:?}");
    for replay in system.challenge.patches.iter().map(|patch| replay(attempt, patch)) {
        let (is_broken, place) = (replay.broken_by.is_some(), format!("{place}, {}: {acts:?}", replay.patch.name.0));
        assert_eq!(replay.system.round.harm(&replay.run, Lang::En).has_parted(), is_broken, "{place}");
        match replay.patch.class {
            Class::Useless { .. } => assert!(is_broken, "{place}"),
            Class::Hole { round, .. } => {
                assert!(replay.won_round.is_none_or(|won| won.move_count() >= round.best_moves), "{place}");
            }
            Class::Holds { .. } => {
                assert!(!is_violated(&replay.run) && (!is_broken || system.round.task == CAN_BREAK_FIX), "{place}");
                beats_fix = is_broken;
            }
        }
    }
    beats_fix
}

#[test]
fn every_ending_of_random_presses_is_true_and_replays_from_its_link() {
    let (mut wins, mut broken_fixes) = (0, 0);
    for system in rounds() {
        let (challenge, round) = (system.challenge, system.round);
        // A crowd makes a run a hundred times as long.
        for seed in 0..if round.pace.step.is_some() { RUNS / 4 } else { RUNS } {
            let (mut attempt, place) = (begin(system), format!("{}, seed {seed}", name(system)));
            let acts = press_at_random(&mut attempt, seed, &mut show);
            let link = attempt.run().link().unwrap();
            let reopened =
                Attempt::of_link(challenge, &link, opening(challenge)).unwrap_or_else(|why| panic!("{place}: {why:?}"));
            let state = |it: &Attempt| (it.run().digest(), it.run().status().now, it.move_count(), it.is_solved());
            assert_eq!(state(&reopened), state(&attempt), "{place}");
            let in_lesson = (opening(challenge).open_link)(&link).unwrap().tasks();
            let solves_task = in_lesson.iter().any(|it| it.id == round.task && it.solved.is_some());
            // A later round borrows its task, which the lesson judges only with the task's own settings.
            let may_differ = system.patch.is_some() || solves_task && round.is_win.is_some();
            assert!(solves_task == attempt.is_solved() || may_differ, "{place}");
            if attempt.is_solved() {
                wins += 1;
                broken_fixes += usize::from(check_ending(&attempt, &acts, &place));
            }
        }
    }
    assert!(wins >= 50 && broken_fixes > 0, "{wins} wins, {broken_fixes} of them on the fix too");
}

#[test]
fn the_repaired_system_can_be_attacked_with_the_same_tools() {
    for system in rounds().filter_map(|system| Some(system.with(system.challenge.fix()?))) {
        for seed in 0..RUNS / 10 {
            let (mut attempt, challenge) = (begin(system), system.challenge);
            press_at_random(&mut attempt, seed, &mut show);
            let reopened = Attempt::of_link(challenge, &attempt.run().link().unwrap(), opening(challenge)).unwrap();
            assert!(reopened.system.patch == system.patch && reopened.is_solved() == attempt.is_solved());
            assert!(!attempt.is_solved() || system.round.task == CAN_BREAK_FIX, "{}, seed {seed}", name(system));
        }
    }
}
