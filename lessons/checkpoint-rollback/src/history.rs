//! The sequential model of the database. Each operation is a transaction, so a linearizable history is strictly serializable.

use crate::protocol::{ACCOUNTS, Bank, DEPOSIT, Reply, Request};
use engine::checks::linearizable::{Judged, Model, Told, judged, recorded};
use engine::sim::Record;

#[derive(Clone, Debug)]
struct Accounts;

impl Model for Accounts {
    /// The amount, the payer and the payee; `None` for an audit.
    type Input = Option<(i32, usize, usize)>;
    type Output = Reply;
    type State = [i32; ACCOUNTS];

    fn start(&self) -> Self::State {
        [DEPOSIT; ACCOUNTS]
    }

    fn apply(&self, state: &Self::State, input: &Self::Input) -> Option<(Self::State, Reply)> {
        let mut after = *state;
        let reply = match *input {
            None => Reply::Sum(state.iter().sum()),
            Some((amount, from, _)) if state[from] < amount => Reply::Refused,
            Some((amount, from, to)) => {
                after[from] -= amount;
                after[to] += amount;
                Reply::Done
            }
        };
        Some((after, reply))
    }

    fn observes(&self, _: &Self::Input, output: &Reply) -> bool {
        *output != Reply::Done
    }
}

/// Judges the requests to the database. Payments between processes promise no single copy, so they are left out.
pub fn judge(records: &mut dyn Iterator<Item = &Record<Bank>>, limit: u64) -> Judged {
    // All accounts form one object, so every operation has the same key, `()`.
    let to_operation = |request: &Request| match *request {
        Request::Move(order) => Some(((), Some((order.amount.into(), order.from.into(), order.to.into())))),
        Request::Audit => Some(((), None)),
        _ => None,
    };
    judged(&Accounts, &recorded(records, to_operation, |reply: &Reply| Told::Answer(*reply)), limit)
}
