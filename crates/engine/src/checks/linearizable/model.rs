//! An object's behaviour when used by one client at a time.

use super::Part;
use std::fmt::Debug;
use std::hash::Hash;

/// A sequential object: an operation's response in a given state, and the resulting state.
///
/// Only `start` and `apply` are required. The other methods are hints that prune or measure the search, and their
/// defaults are always correct. An *unanswered* operation, such as one that timed out, may take effect at any time
/// after its call, or never.
pub trait Model: Clone + Debug {
    /// A request.
    type Input: Clone + Ord + Debug;
    /// A response.
    type Output: Clone + Ord + Debug;
    /// The object's state.
    type State: Clone + Eq + Hash;

    /// The state before anything was asked.
    fn start(&self) -> Self::State;

    /// The state after this request, and the response; `None` if it cannot be executed in this state, such as
    /// acquiring a lock that is already held.
    fn apply(&self, state: &Self::State, input: &Self::Input) -> Option<(Self::State, Self::Output)>;

    /// Whether an operation with this input and output is read-only in every state. The search applies such an
    /// operation as soon as its output matches, since that cannot hinder any other.
    fn observes(&self, input: &Self::Input, output: &Self::Output) -> bool {
        let _ = (input, output);
        false
    }

    /// Whether an optional operation that leads to the state `to` is worth trying. May be false only if no recorded
    /// response can depend on it, as with a write of a value that is never read.
    fn helps(&self, input: &Self::Input, to: &Self::State) -> bool {
        let _ = (input, to);
        true
    }

    /// The latest time at which an unanswered operation with this input can be useful: the last return that can
    /// observe its effect.
    fn useful_until(&self, input: &Self::Input) -> u64 {
        let _ = input;
        u64::MAX
    }

    /// True only if an unanswered operation with this input can wait until it is needed: any order can be changed,
    /// without getting longer, into one in which each such operation [serves](Model::serves) the next answered one.
    fn defers(&self, input: &Self::Input) -> bool {
        let _ = input;
        false
    }

    /// Whether a [deferred](Model::defers) operation may be needed in this state, if the next answered operation has
    /// the input `next` and this output. Other unanswered operations may still come between the two.
    fn serves(&self, state: &Self::State, input: &Self::Input, next: &Self::Input, output: &Self::Output) -> bool {
        let _ = (state, input, next, output);
        true
    }

    /// Whether `state` can matter to a later update, as a register's value does to a compare-and-set. May be false only
    /// if nothing but [read-only](Model::observes) operations can distinguish it from other states.
    fn feeds(&self, state: &Self::State) -> bool {
        let _ = state;
        true
    }

    /// The approximate heap memory of a state, in bytes.
    fn weight(&self, state: &Self::State) -> usize {
        let _ = state;
        0
    }

    /// Responses that are evidently impossible in any order, without a search, such as a read of a value that was
    /// never written. Returns their operations' indices in the history; empty if none are found.
    fn absurd(&self, history: &[Part<'_, Self>]) -> Vec<u32> {
        let _ = history;
        Vec::new()
    }

    /// An order that is found without a search, as indices in the history; `None` leaves it to the search. It must
    /// hold every operation that [is needed](Part::is_needed), and is not checked.
    fn evident(&self, history: &[Part<'_, Self>]) -> Option<Vec<u32>> {
        let _ = history;
        None
    }

    /// The model specialised to one history: `apply` may then reject steps into states that can no longer produce
    /// that history's responses, and `helps` may make use of the responses.
    fn fitted(&self, history: &[Part<'_, Self>]) -> Self {
        let _ = history;
        self.clone()
    }
}
