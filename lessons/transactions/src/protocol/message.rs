//! Requests, replies, messages, timers and notes.

use super::{Amounts, Banks, State, Tx};
use engine::sim::NodeId;
use serde::{Deserialize, Serialize};

/// The largest transfer. It keeps every balance of a run far from overflow.
const AMOUNT_MAX: u16 = 1_000;

/// A user's request.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Request {
    /// Moves an amount from the first bank to the second.
    Move(u16, NodeId, NodeId),
    /// Takes an amount from this bank, and gives equal parts to all others.
    Share(u16, NodeId),
    /// Adds up all balances.
    Audit,
    /// Freezes or unfreezes an account. This request goes to a bank, not to a client.
    Freeze(bool),
}

impl Request {
    /// The participants among `count` banks, and the change of each balance; `None` for an invalid transaction.
    pub fn legs(self, count: u16) -> Option<(Banks, Amounts)> {
        let mut legs = Amounts::default();
        let (amount, payer, banks) = match self {
            Self::Audit => return Some((Banks::all(count), legs)),
            Self::Move(amount, from, to) if from.max(to).0 < count => {
                (amount, from, Banks::default().with(from).with(to))
            }
            Self::Share(amount, from) if from.0 < count => (amount, from, Banks::all(count)),
            _ => return None,
        };
        let receivers = banks.count() as i32 - 1;
        let part = i32::from(amount).checked_div(receivers)?;
        for bank in banks.ids() {
            legs[bank.index()] = part;
        }
        legs[payer.index()] = -i32::from(amount);
        // The changes add up to zero only if the amount divides evenly.
        let is_valid = (1..=AMOUNT_MAX).contains(&amount) && legs.iter().sum::<i32>() == 0;
        is_valid.then_some((banks, legs))
    }
}

/// The reason for a refusal or an abort.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Reason {
    /// Another transaction holds the lock. In edition 1, also: the coordinator is full.
    Busy,
    /// The balance is too low.
    Funds,
    /// The account is frozen.
    Frozen,
    /// A vote did not arrive in time.
    Timeout,
    /// The transaction was cancelled earlier.
    Cancelled,
    /// Too many earlier transactions wait for its banks.
    Backlog,
}

/// The reply to a client.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Reply {
    /// The transfer takes effect.
    Committed,
    /// The request has no lasting effect.
    Aborted(Reason),
    /// The result of an audit.
    Sum(i32),
}

/// A message between two nodes.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub struct Message {
    /// The transaction; in messages from and to a client, the request number.
    pub number: u32,
    /// The content.
    pub body: Body,
}

/// The content of a message.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Body {
    /// A client's request.
    Ask(Request),
    /// The reply to a client.
    Answer(Reply),
    /// Asks a bank to promise this booking, and names the participants.
    Prepare(i32, Banks),
    /// A yes vote, with the current balance.
    Yes(i32),
    /// A no vote, or the refusal of a saga's step.
    No(Reason),
    /// The decision to commit.
    Commit,
    /// The decision to abort.
    Abort,
    /// Acknowledges a decision.
    Ack,
    /// Asks the coordinator for the outcome.
    Inquire,
    /// Asks a bank for the outcome.
    Help,
    /// Announces that all banks have voted yes.
    PreCommit,
    /// Acknowledges a pre-commit.
    PreAck,
    /// Asks a bank for its state.
    Poll,
    /// The state of an undecided bank, and whether it has restarted since its vote.
    Undecided(State, bool),
    /// A saga's step: book this amount now.
    Step(i32),
    /// Confirms a step.
    Done,
    /// Compensates the step that had this amount.
    Undo(i32),
    /// Confirms a compensation.
    Undone,
    /// Asks for the balance without a lock.
    Read,
    /// The balance of an unlocked account.
    Balance(i32),
}

/// A node's timer.
#[derive(Copy, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Timer {
    /// A prepared bank waits for the outcome.
    Doubt,
    /// The coordinator waits for the replies in one phase.
    Round(Tx),
    /// A client waits for its reply.
    Retry,
}

/// A notable event.
#[derive(Copy, Clone, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum Note {
    /// The coordinator began a transaction with these participants and changes.
    Began(Tx, Banks, Amounts),
    /// A node wrote a log record.
    Wrote(Tx, State),
    /// A bank changed its balance by this amount.
    Booked(Tx, i32),
    /// The coordinator replied to the client.
    Told(Tx, Reply),
    /// The coordinator finished a transaction.
    Ended(Tx),
    /// The coordinator found no commit record, and answered "abort".
    Presumed(Tx),
    /// A bank learned the outcome from another bank.
    Helped(Tx),
    /// A bank was asked for the outcome, but is in doubt itself.
    CannotHelp(Tx),
    /// A bank took over from a silent coordinator.
    TookOver(Tx),
    /// A bank recognised a repeated compensation.
    Repeated(Tx),
    /// A booking left a negative balance.
    Overdrawn,
    /// A request was invalid at this node, or too many were waiting.
    Rejected,
}
