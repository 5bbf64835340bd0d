//! The calls that wait at a node, and those that its workers serve.

/// A call in a queue, or at a worker.
#[derive(Copy, Clone, PartialEq, Eq, Debug)]
pub enum QueuedCall {
    /// The first attempt of a request.
    First,
    /// A later attempt.
    Retry,
    /// Its client no longer waits for the answer.
    Abandoned,
}

#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Queue {
    /// The oldest first.
    pub waiting: Vec<QueuedCall>,
    /// What each worker serves. Without workers, all calls count as first attempts, and need no legend.
    pub workers: Vec<Option<QueuedCall>>,
}
