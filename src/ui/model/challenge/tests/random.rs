//! Random presses, on both systems of every challenge.

use super::{begin, list, opening};
use crate::checks::Verdict;
use crate::i18n::Lang;
use crate::sim::Micros;
use crate::ui::model::challenge::attempt::Attempt;
use crate::ui::model::challenge::fix::Replay;
use crate::ui::model::challenge::harm::Harm;
use crate::ui::model::challenge::{Challenge, System};
use xxhash_rust::xxh64::xxh64;

const RUNS: u64 = 40;
const PRESSES: u64 = 30;
/// Its balancer ejects only one server at a time.
const CAN_BREAK_FIX: &str = "captured";

/// What every solution has used, because the flaw names it.
fn needed_acts(challenge: &Challenge) -> &'static [&'static str] {
    match challenge.task {
        "charged-twice" => &["drop"],
        "false-alarm" | "break-token" => &["pause"],
        "lww" | "overdraw" => &["request C1", "request C2"],
        "captured" => &["quick-error"],
        "break-silence" => &["wrong", "crash"],
        "break-alone" | "two-leaders" | "break-quorums" => &["partition"],
        "break-vote" | "storm" => &["restart"],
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
fn show(attempt: &Attempt) {
    attempt.challenge.picture.draw(attempt.run(), attempt.system, Micros::from_ms(100), Lang::Zh);
    attempt.news(2, Lang::Zh);
    // A wrong belief shows before it wins the challenge. Any other line is red exactly when the goal is reached.
    let (harm, challenge) = (Harm::of(attempt.challenge, attempt.run(), Lang::Zh), attempt.challenge);
    let shows_belief = ["false-alarm", "two-leaders"].contains(&challenge.task);
    assert!(
        harm.has_parted() == attempt.is_solved() || harm.has_parted() && shows_belief,
        "{}: {harm:?}",
        challenge.id()
    );
    assert!(!harm.has_parted() || harm.promise.1 != harm.fact.1, "{}: {harm:?}", challenge.id());
}

#[test]
fn every_ending_of_random_presses_is_true_and_replays_from_its_link() {
    let (mut wins, mut broken_fixes) = (0, 0);
    for challenge in list::all() {
        // A crowd makes a run a hundred times as long.
        for seed in 0..if challenge.pace.step.is_some() { RUNS / 4 } else { RUNS } {
            let (mut attempt, place) = (begin(challenge, System::Flawed), format!("{}, seed {seed}", challenge.id()));
            let acts = press_at_random(&mut attempt, seed, &mut show);
            let link = attempt.run().link().unwrap();
            let reopened =
                Attempt::of_link(challenge, &link, opening(challenge)).unwrap_or_else(|why| panic!("{place}: {why:?}"));
            let state = |it: &Attempt| (it.run().digest(), it.run().status().now, it.move_count(), it.is_solved());
            assert_eq!(state(&reopened), state(&attempt), "{place}");
            let in_lesson = (opening(challenge).open_link)(&link).unwrap().tasks();
            let solves_task = in_lesson.iter().any(|it| it.id == challenge.task && it.solved.is_some());
            assert!(solves_task == attempt.is_solved() || solves_task && challenge.is_win.is_some(), "{place}");
            if !attempt.is_solved() {
                continue;
            }
            wins += 1;
            assert!(attempt.move_count() >= challenge.best_moves, "{place}: {acts:?}");
            assert!(
                needed_acts(challenge).iter().all(|part| acts.iter().any(|act| act.contains(part))),
                "{place}: {acts:?}"
            );
            if let Some((replay, _)) = Replay::of(&attempt, opening(challenge)) {
                let is_violated = replay.run.properties().iter().any(|it| matches!(it.verdict, Verdict::Violated(..)));
                assert!(!is_violated && (!replay.is_broken || challenge.task == CAN_BREAK_FIX), "{place}: {acts:?}");
                broken_fixes += usize::from(replay.is_broken);
            }
        }
    }
    assert!(wins >= 50 && broken_fixes > 0, "{wins} wins, {broken_fixes} of them on the fix too");
}

#[test]
fn the_repaired_system_can_be_attacked_with_the_same_tools() {
    for challenge in list::all().filter(|it| it.fix.is_some()) {
        for seed in 0..RUNS / 10 {
            let mut attempt = begin(challenge, System::Repaired);
            press_at_random(&mut attempt, seed, &mut show);
            let reopened = Attempt::of_link(challenge, &attempt.run().link().unwrap(), opening(challenge)).unwrap();
            assert_eq!((reopened.system, reopened.is_solved()), (System::Repaired, attempt.is_solved()));
            assert!(!attempt.is_solved() || challenge.task == CAN_BREAK_FIX, "{}, seed {seed}", challenge.id());
        }
    }
}
