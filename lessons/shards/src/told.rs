//! What the accounts must hold, going only by the clients' requests and replies.

use crate::groups::Step;
use crate::protocol::{ADMIN, Account, Action, OPENING_BALANCE, Reply, Request};
use engine::sim::{NodeId, What};
use kit::answers;

/// The least and the most that an amount can be. They differ by the requests whose outcome no client knows.
#[derive(Copy, Clone, Hash)]
pub struct Bounds {
    pub least: i64,
    pub most: i64,
}

impl Bounds {
    fn exactly(amount: u32) -> Self {
        Self { least: amount.into(), most: amount.into() }
    }

    pub fn contains(self, amount: i64) -> bool {
        (self.least..=self.most).contains(&amount)
    }

    /// The bound that a change of this sign moves first.
    fn ahead(&mut self, change: i64) -> &mut i64 {
        if change > 0 { &mut self.most } else { &mut self.least }
    }

    /// The change may happen from now on.
    fn allow(&mut self, change: i64) {
        *self.ahead(change) += change;
    }

    /// A change that was allowed has happened, or never will.
    fn settle(&mut self, change: i64, has_happened: bool) {
        if has_happened {
            *self.ahead(-change) += change;
        } else {
            *self.ahead(change) -= change;
        }
    }
}

/// A client's latest request.
#[derive(Copy, Clone, Hash)]
struct Open {
    request: Request,
    /// What its account may have held at any time since it began.
    balance: Bounds,
}

/// A reply that the requests do not explain.
pub enum WrongReply {
    Balance {
        client: NodeId,
        account: Account,
        balance: u32,
        due: Bounds,
    },
    /// It belongs to another kind of request, such as "deposited" to a read.
    Kind {
        client: NodeId,
    },
}

#[derive(Clone, Hash)]
pub struct Told {
    balances: [Bounds; 3],
    /// The sum of all accounts.
    pub total: Bounds,
    open: [Option<Open>; 2],
}

impl Default for Told {
    fn default() -> Self {
        let (balances, total) = ([Bounds::exactly(OPENING_BALANCE); 3], Bounds::exactly(3 * OPENING_BALANCE));
        Self { balances, total, open: [None; 2] }
    }
}

/// What a request adds to an account, if it succeeds.
fn change(request: Request, account: Account) -> i64 {
    let if_is = |other: Account, amount: u16| if other == account { i64::from(amount) } else { 0 };
    match request.action {
        Action::Deposit(amount) => if_is(request.account, amount),
        Action::Transfer { payee, amount } => if_is(payee, amount) - if_is(request.account, amount),
        Action::Read | Action::Move(_) => 0,
    }
}

fn total_change(request: Request) -> i64 {
    Account::ALL.into_iter().map(|account| change(request, account)).sum()
}

impl Told {
    pub fn follow(&mut self, step: Step) -> Option<WrongReply> {
        // A client ends a request before it begins the next, whichever the step records first.
        let wrong = answers(step).find_map(|(client, _, reply)| self.end(client, *reply?));
        for record in step {
            if let What::Invoked { node, request, .. } = record.what {
                self.begin(node, request);
            }
        }
        wrong
    }

    fn begin(&mut self, client: NodeId, request: Request) {
        for account in Account::ALL {
            self.balances[account as usize].allow(change(request, account));
        }
        self.total.allow(total_change(request));
        for open in self.open.iter_mut().flatten() {
            open.balance.allow(change(request, open.request.account));
        }
        let balance = self.balances[request.account as usize];
        self.open[usize::from(client == ADMIN)] = Some(Open { request, balance });
    }

    fn end(&mut self, client: NodeId, reply: Reply) -> Option<WrongReply> {
        let Open { request, balance: due } = self.open[usize::from(client == ADMIN)].take()?;
        let has_happened = match (request.action, reply) {
            (Action::Read, Reply::Balance(balance)) if !due.contains(balance.into()) => {
                return Some(WrongReply::Balance { client, account: request.account, balance, due });
            }
            (Action::Deposit(_), Reply::Deposited) | (Action::Transfer { .. }, Reply::Paid) => true,
            (Action::Transfer { .. }, Reply::TooLittle | Reply::Conflict) => false,
            (Action::Read, Reply::Balance(_)) | (Action::Move(_), Reply::Accepted) => return None,
            _ => return Some(WrongReply::Kind { client }),
        };
        for account in Account::ALL {
            self.balances[account as usize].settle(change(request, account), has_happened);
        }
        self.total.settle(total_change(request), has_happened);
        None
    }
}
