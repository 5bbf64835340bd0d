//! The longest prefix of a history that is linearizable.

use super::history::until_return;
use super::search::{Ending, Found, Stuck, solve_parts};
use super::{Limits, Model, Operation, Part};

/// Where a history stops being linearizable.
pub(super) struct Prefix {
    /// The operation at whose return the history first fails.
    pub stuck: usize,
    /// An order of the preceding operations. If a shorter prefix may fail, it covers only those that were ordered.
    pub order: Vec<usize>,
    /// Whether no shorter prefix fails.
    pub is_longest: bool,
}

/// The longest linearizable prefix of a history that has no order. Starts from the furthest point the search reached
/// (an order, and the return it could not pass). The search knew the later responses of operations still pending
/// there and may have failed because of them, so the prefix may be longer. Any extension of a failing prefix also
/// fails, so binary search finds it.
pub(super) fn longest<M: Model>(model: &M, history: &[Operation<M>], found: Stuck, limits: &Limits<'_>) -> Prefix {
    let mut returns: Vec<(u64, usize)> =
        (0..).zip(history).filter_map(|(index, one)| Some((one.returned()?, index))).collect();
    returns.sort_unstable();
    let return_rank = |operation| returns.iter().position(|one| one.1 == operation);
    // Invariant: the history is linearizable before `returns[low]`, and fails by `returns[high]`.
    let mut low = return_rank(found.stuck).unwrap_or(0);
    let mut high = return_rank(found.last).unwrap_or(returns.len() - 1);
    let mut order = found.order;
    // Probe the likeliest point first: where the search got stuck or, if it ordered nothing, just before `high`.
    let mut middle = match order.is_empty() && high > low {
        true => high - 1,
        false => low,
    };
    let limits = limits.of_explanation(history.len());
    let mut effort = limits.effort;
    while low < high {
        let prefix = until_return(history, returns[middle].1);
        let parts =
            (0..).zip(&prefix).filter_map(|(index, operation)| Some(Part::new(operation.as_ref()?, true, index)));
        let Found { ending, work, .. } = solve_parts(model, parts.collect(), &limits, effort);
        effort -= work.min(effort);
        match ending {
            Ending::Ordered(found) => (order, low) = (found, middle + 1),
            Ending::Stuck(_) => high = middle,
            Ending::GaveUp(_) => break,
        }
        middle = low + (high - low) / 2;
    }
    Prefix { stuck: returns[high].1, order, is_longest: low == high }
}
