//! Histories: calls, their times, and their responses.

use super::Model;

/// One client's request and its response.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Operation<M: Model> {
    /// The calling client. For display only; a client can call again before it gets a response.
    pub client: u64,
    /// The time of the call, in any unit, such as a log's line number. An operation precedes another if it returned
    /// strictly before the other was called. Equal times count as overlapping.
    pub called: u64,
    /// The request.
    pub input: M::Input,
    /// The answer; `None` when it is not known whether it took effect, or ever will.
    pub answer: Option<Answer<M::Output>>,
}

impl<M: Model> Operation<M> {
    /// When it returned.
    pub(super) fn returned(&self) -> Option<u64> {
        let answer = self.answer.as_ref();
        answer.map(|answer| answer.at.max(self.called))
    }
}

/// The end of an operation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Answer<O> {
    /// When it returned, not before it was called.
    pub at: u64,
    /// The result.
    pub output: O,
}

/// One operation in the history being searched.
#[derive(Clone, Debug)]
pub struct Part<'a, M: Model> {
    /// The request and its response.
    pub operation: &'a Operation<M>,
    /// Whether the operation is required to take effect by its return. An optional one either takes effect before its
    /// return, with its recorded answer, or not at all. Unanswered operations are always optional.
    pub is_needed: bool,
    /// The operation's index in the history.
    pub(super) place: u32,
}

impl<M: Model> Part<'_, M> {
    /// The same part with its operation in another model's terms, for a model that wraps that one.
    pub fn of<'a, N: Model>(&self, operation: &'a Operation<N>) -> Part<'a, N> {
        Part { operation, is_needed: self.is_needed, place: self.place }
    }
}

impl<'a, M: Model> Part<'a, M> {
    /// Its index in the history.
    pub fn place(&self) -> u32 {
        self.place
    }

    pub(super) fn new(operation: &'a Operation<M>, is_needed: bool, place: usize) -> Self {
        Self {
            operation,
            is_needed: is_needed && operation.answer.is_some(),
            place: u32::try_from(place).expect("memory ends before numbers do"),
        }
    }
}

/// The history up to and including the return of `last`. Operations that return later have no response yet; those
/// called later keep their index, but have no effect.
pub(super) fn until_return<M: Model>(history: &[Operation<M>], last: usize) -> Vec<Option<Operation<M>>> {
    let cut = |place| until(history, place, last);
    (0..history.len()).map(cut).collect()
}

/// The operation at index `place`, as it was known when `last` returned; `None` if it had not been called by then.
pub(super) fn until<M: Model>(history: &[Operation<M>], place: usize, last: usize) -> Option<Operation<M>> {
    let end = history[last].returned().map(|at| (at, last));
    let operation = &history[place];
    let returned = operation.returned().map(|at| (at, place));
    let is_called = end.is_none_or(|(at, _)| operation.called <= at);
    is_called.then(|| Operation {
        input: operation.input.clone(),
        answer: operation.answer.clone().filter(|_| returned <= end),
        ..*operation
    })
}

/// A linearization point for each operation of `order`. Each lies between its operation's call and return, and the
/// points never decrease.
pub fn instants<M: Model>(history: &[Operation<M>], order: &[usize]) -> Vec<u64> {
    let mut latest = 0;
    let instant = |operation: &usize| {
        latest = history[*operation].called.max(latest);
        latest
    };
    order.iter().map(instant).collect()
}
