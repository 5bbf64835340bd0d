//! Searches for a solution with fewer moves than the best known.

use super::patches::takes_thought;
use super::{begin, name, named, rounds};
use crate::i18n::Lang;
use crate::ui::model::challenge::attempt::Attempt;
use std::collections::BTreeSet;

/// How many events may pass before a move, and after the last one.
const EVENTS_BEFORE_MOVE: usize = 12;
const EVENTS_AT_END: usize = 24;
/// The most moves that are searched, in a simple round and in one that takes thought. More would take too long.
const MOVES_MAX: [usize; 2] = [3, 2];

/// The presses that solve it with at most `moves` more. `seen` has the moments that were searched already.
fn solution(mut attempt: Attempt, moves: usize, seen: &mut BTreeSet<(u64, u64)>) -> Option<String> {
    for events in 0..=EVENTS_AT_END {
        if attempt.is_solved() {
            return Some(format!("step {events}"));
        }
        if moves > 0
            && events <= EVENTS_BEFORE_MOVE
            && seen.insert((attempt.run().digest(), attempt.run().status().now.0))
        {
            for offer in attempt.buttons(Lang::En).into_iter().flat_map(|button| button.offers) {
                let mut next = attempt.clone();
                next.make(&offer);
                if let Some(rest) = solution(next, moves - 1, seen) {
                    return Some(format!("step {events}, {}, {rest}", offer.act));
                }
            }
        }
        if attempt.step().is_none() {
            break;
        }
    }
    attempt.go_on();
    attempt.is_solved().then(|| "on".to_owned())
}

#[test]
fn no_challenge_is_solved_in_fewer_moves_than_its_best_known() {
    for system in rounds() {
        let moves_max = MOVES_MAX[usize::from(takes_thought(system))];
        let shorter = solution(begin(system), moves_max.min(system.round.best_moves - 1), &mut BTreeSet::new());
        assert_eq!(shorter, None, "{}", name(system));
    }
}

#[test]
fn the_search_finds_a_solution_that_needs_the_right_moment() {
    let system = named("break-vote");
    assert!(solution(begin(system), system.round.best_moves, &mut BTreeSet::new()).is_some());
}
