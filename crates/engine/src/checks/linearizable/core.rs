//! A minimal set of operations that cannot be ordered.
//!
//! An operation outside the set may take effect, but need not. (Removing it altogether would blame a read of the
//! value it wrote.) Requiring fewer operations never makes an orderable history fail, so a minimal set can be found
//! by divide and conquer, as in QuickXplain (Junker 2004). This takes few attempts when only a small part of a long
//! history is needed.

use super::search::{Ending, Found, solve_parts};
use super::sorting::sorted;
use super::{Limits, Model, Operation, Part};

/// One search gets at most the total effort divided by this, so that a hard search leaves some for the others.
const EFFORT_DIVISOR: u64 = 8;
/// How many of the latest operations are tried first, and the factor by which that number then grows.
const PREFIX_GROWTH: usize = 8;

/// A minimal set in call order, and whether its minimality is proved. `history` fails at the return of `stuck`.
pub(super) fn smallest<M: Model>(
    model: &M,
    history: &[Option<Operation<M>>],
    stuck: usize,
    limits: &Limits<'_>,
) -> (Vec<usize>, bool) {
    let called = |index: &usize| history[*index].as_ref().map(|one| one.called);
    let is_answered = |index: &usize| {
        let one = history[*index].as_ref();
        one.is_some_and(|one| one.answer.is_some())
    };
    let candidates: Vec<usize> = (0..history.len()).filter(is_answered).collect();
    // Latest first: given a choice, these are kept, because they are close to the failure they explain.
    let candidates = sorted(&candidates, |index| (*index != stuck, core::cmp::Reverse((called(index), *index))));
    let limits = limits.of_explanation(history.len());
    let mut minimiser = Minimiser {
        model,
        history,
        is_kept: vec![false; history.len()],
        effort: limits.effort,
        search_work_max: limits.effort.div_ceil(EFFORT_DIVISOR),
        limits,
        is_minimal: true,
    };
    let suspects = minimiser.failing_prefix(&candidates);
    let core = minimiser.needed(&[], false, suspects);
    let core = sorted(&core, |index| (called(index), *index));
    (core, minimiser.is_minimal)
}

struct Minimiser<'a, M: Model> {
    model: &'a M,
    history: &'a [Option<Operation<M>>],
    limits: Limits<'a>,
    /// Which operations must take effect in the current search.
    is_kept: Vec<bool>,
    /// How much work may still be done in all, and at most in one try.
    effort: u64,
    search_work_max: u64,
    /// False once a search has given up, or the effort has run out.
    is_minimal: bool,
}

impl<M: Model> Minimiser<'_, M> {
    /// A short prefix of `candidates` that fails by itself, or else all of `candidates`. Even in a long history, a few operations
    /// nearly always suffice.
    fn failing_prefix<'r>(&mut self, candidates: &'r [usize]) -> &'r [usize] {
        let mut count = PREFIX_GROWTH;
        while count < candidates.len() {
            if self.fails(&candidates[..count]) == Some(true) {
                return &candidates[..count];
            }
            count *= PREFIX_GROWTH;
        }
        candidates
    }

    /// The operations of `candidates` that are needed, given that `kept` and `candidates` together fail. `is_changed` indicates
    /// whether `kept` alone might fail.
    fn needed(&mut self, kept: &[usize], is_changed: bool, candidates: &[usize]) -> Vec<usize> {
        if candidates.is_empty() {
            return Vec::new();
        }
        if is_changed {
            let fails = self.fails(kept);
            self.is_minimal &= fails.is_some();
            if fails == Some(true) {
                return Vec::new();
            }
        }
        if let [only] = candidates {
            return vec![*only];
        }
        if self.effort == 0 {
            self.is_minimal = false;
            return candidates.to_vec();
        }
        let (first, second) = candidates.split_at(candidates.len() / 2);
        let with_first = [kept, first].concat();
        let needed_in_second = self.needed(&with_first, true, second);
        let with_second = [kept, &needed_in_second].concat();
        let needed_in_first = self.needed(&with_second, !needed_in_second.is_empty(), first);
        [needed_in_first, needed_in_second].concat()
    }

    /// Whether no order contains these operations; `None` if deciding would take too much work.
    fn fails(&mut self, kept: &[usize]) -> Option<bool> {
        if (self.limits.is_late)() {
            self.effort = 0;
        }
        if self.effort == 0 {
            return None;
        }
        for index in kept {
            self.is_kept[*index] = true;
        }
        let all = (0..).zip(self.history).zip(&self.is_kept);
        let parts =
            all.filter_map(|((index, operation), is_kept)| Some(Part::new(operation.as_ref()?, *is_kept, index)));
        let work_max = self.effort.min(self.search_work_max);
        let Found { ending, work, .. } = solve_parts(self.model, parts.collect(), &self.limits, work_max);
        for index in kept {
            self.is_kept[*index] = false;
        }
        self.effort -= work.min(self.effort);
        match ending {
            Ending::GaveUp(_) => None,
            Ending::Stuck(_) => Some(true),
            Ending::Ordered(_) => Some(false),
        }
    }
}
