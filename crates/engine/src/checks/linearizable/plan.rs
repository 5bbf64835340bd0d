//! A history prepared for the search: numbered, sorted, and with bits assigned to operations that can overlap.

use super::space::Numbered;
use super::{Model, Part};
use std::ops::Range;

/// An operation that was answered.
pub(super) struct Done {
    /// Its place in the history.
    pub operation: u32,
    pub called: u64,
    pub returned: u64,
    /// Its index in the search's bit set of applied operations. Overlapping operations have different bits, and later
    /// ones reuse them.
    pub bit: u32,
    pub input: u32,
    pub output: u32,
    /// Whether it has to take effect before its return.
    pub is_needed: bool,
    /// Whether it leaves every state as it was.
    pub observes: bool,
}

/// Unanswered operations with the same input. Each can replace any that was called later, so they are used in call
/// order, and a count identifies which have been used.
pub(super) struct Class {
    pub input: u32,
    /// See [`Model::useful_until`].
    pub useful_until: u64,
    /// When each was called, and its place in the history.
    pub calls: Vec<(u64, u32)>,
}

/// The structure that the search traverses.
pub(super) struct Plan {
    /// Answered operations, in order of their returns.
    pub done: Vec<Done>,
    /// For each bit, the operations that use it, as ascending indices into `done`.
    pub by_bit: Vec<Vec<u32>>,
    pub classes: Vec<Class>,
    /// One past the index in `done` of the last required operation. The search succeeds when it gets there.
    pub end: u32,
}

impl Plan {
    pub fn new<M: Model>(
        numbered: &Numbered<'_, M>,
        history: &[Part<'_, M>],
        [inputs, outputs]: &[Vec<u32>; 2],
    ) -> Self {
        let (mut done, mut unanswered) = (Vec::with_capacity(outputs.len()), Vec::new());
        for (part, &input) in history.iter().zip(inputs) {
            let operation = part.operation;
            match operation.answer.as_ref().zip(operation.returned()) {
                Some((answer, returned)) => done.push(Done {
                    operation: part.place,
                    called: operation.called,
                    returned,
                    bit: 0,
                    is_needed: part.is_needed,
                    input,
                    output: outputs[done.len()],
                    observes: numbered.model().observes(&operation.input, &answer.output),
                }),
                None => unanswered.push((input, operation.called, part.place)),
            }
        }
        let useful_until = |input| numbered.model().useful_until(numbered.input_of(input));
        Self::from_operations(done, unanswered, &useful_until)
    }

    /// The non-generic part of [`Plan::new`]. Each of `unanswered` is (input, call time, index in the history).
    fn from_operations(
        mut done: Vec<Done>,
        mut unanswered: Vec<(u32, u64, u32)>,
        useful_until: &dyn Fn(u32) -> u64,
    ) -> Self {
        done.sort_by_key(|one| (one.returned, one.operation));
        unanswered.sort_unstable();
        let class = |same_input: &[(u32, u64, u32)]| Class {
            input: same_input[0].0,
            useful_until: useful_until(same_input[0].0),
            calls: same_input.iter().map(|&(_, called, index)| (called, index)).collect(),
        };
        let classes = unanswered.chunk_by(|one, other| one.0 == other.0);
        let last = done.iter().rposition(|one| one.is_needed);
        Self {
            by_bit: assign_bits(&mut done),
            done,
            classes: classes.map(class).collect(),
            end: last.map_or(0, |last| last as u32 + 1),
        }
    }

    /// Fills `open` with the ascending indices of the operations that can take effect next: those from `done[next]` on
    /// that were called by its return. `cursors` keeps a position in each list of `by_bit` between calls, because the
    /// search moves in small steps.
    pub fn open(&self, next: u32, cursors: &mut [usize], open: &mut Vec<u32>) {
        open.clear();
        let Some(until) = self.done.get(next as usize).map(|one| one.returned) else {
            return;
        };
        for (with_bit, from) in self.by_bit.iter().zip(cursors) {
            while *from > 0 && with_bit[*from - 1] >= next {
                *from -= 1;
            }
            while with_bit.get(*from).is_some_and(|one| *one < next) {
                *from += 1;
            }
            let first = with_bit.get(*from).copied();
            open.extend(first.filter(|one| self.done[*one as usize].called <= until));
        }
        open.sort_unstable();
    }

    /// Lists the classes that can be useful near the return of `next`. The list holds for the returned range.
    pub(crate) fn classes_near(&self, next: usize, near: &mut Vec<u32>) -> Range<usize> {
        const REACH: usize = 64;
        let range = next.saturating_sub(REACH)..self.done.len().min(next + REACH);
        let (first, last) = (&self.done[range.start], &self.done[range.end - 1]);
        near.clear();
        for (class, one) in (0..).zip(&self.classes) {
            if one.useful_until >= first.returned && one.calls[0].0 <= last.returned {
                near.push(class);
            }
        }
        range
    }
}

/// Assigns as few bits as possible, so that overlapping operations differ (interval colouring). Returns `by_bit`.
fn assign_bits(done: &mut [Done]) -> Vec<Vec<u32>> {
    // The last return of each bit, and the bit, in order. Returns come in order too, so new ones go to the end.
    let mut ends: Vec<(u64, u32)> = Vec::new();
    let mut by_bit: Vec<Vec<u32>> = Vec::new();
    for (place, one) in (0..).zip(done) {
        // Reuse the bit that became free last, which keeps the others for operations with earlier calls.
        let free = ends.partition_point(|end| end.0 < one.called);
        one.bit = match free.checked_sub(1) {
            Some(last) => ends.remove(last).1,
            None => ends.len() as u32,
        };
        ends.push((one.returned, one.bit));
        by_bit.resize_with(ends.len(), || Vec::with_capacity(16));
        by_bit[one.bit as usize].push(place);
    }
    by_bit
}
