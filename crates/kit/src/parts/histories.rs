//! Checks whether the clients' operations on a counter are linearizable.

use engine::checks::linearizable::{Counter, Judged, Operation, judged};

/// Runs the linearizability checker, [`judged`], with a `limit` on its search. `history` holds the operations and their
/// keys, which are `()` since there is only one counter. This wrapper is not generic, so all lessons share one compiled
/// copy.
#[inline(never)]
pub fn judged_counter(model: &Counter, history: &(Vec<Operation<Counter>>, Vec<()>), limit: u64) -> Judged {
    judged(model, history, limit)
}
