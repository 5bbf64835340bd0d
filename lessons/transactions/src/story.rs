//! Registers the stories of two-phase commit, three-phase commit and sagas, and holds the inputs, pins and options that
//! they share.

mod saga;
mod three_phase;
mod two_phase;

use super::queries::{
    Record, World, all_locked, balances, bank_in_state, bank_wrote, banks, coordinator, coordinator_is_down, disk,
    locks, opening_total, pending, rounds,
};
use super::{TransactionsLesson as This, experiments, tasks};
use crate::protocol::{Body, Mode, Phase, Reason, Reply, Request, State, Transactions, Tx};
use crate::view::current;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Aftermath, Conclusion, Outlook, Seen, Teaching, TrialRequest};
use kit::{ask, crash_role, crashed, everybody_runs};

type Script = kit::session::story::Script<Transactions>;
type Card = kit::session::story::Card<Transactions>;

const B1: NodeId = NodeId(0);
const B2: NodeId = NodeId(1);

/// A transfer from B1 to all other banks. 12 divides evenly among one to four receivers.
pub const SHARE: Request = Request::Share(12, B1);
const MOVE: Request = Request::Move(10, B1, B2);
/// The label on the stage that shows the banks' total.
const MONEY: Subject = Subject::Set(0);

impl Teaching for This {
    kit::teaching!([two_phase, three_phase, saga], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        crate::conclusion::conclusion(aftermath, lang)
    }
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(if protocol.mode == Mode::Saga { protocol.step_timeout } else { protocol.vote_timeout() })
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the coordinator's timeout", "协调者的超时时间")
    }
    // An account may run out of money during the trial, which says nothing about the faults.
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(
            TrialRequest::<Self::P>::new(("transfer between B1 and B2", " B1 与 B2 之间的转账"), |it| {
                matches!(it, Request::Move(..))
            })
            .answered_with(|it| matches!(it, Reply::Committed | Reply::Aborted(Reason::Funds))),
        )
    }
    fn outlook(world: &World, lang: Lang) -> Option<Outlook> {
        Some(crate::outlook::outlook(world, lang))
    }
    fn requests(world: &World) -> Vec<(NodeId, Request)> {
        let (one, other, last) = (world.protocol().client(0), last_client(world), last_bank(world));
        let mut requests = vec![
            (one, SHARE),
            (other, Request::Audit),
            (one, MOVE),
            (other, Request::Move(20, B2, B1)),
            // More than the opening balance, so that the payer refuses.
            (one, Request::Share(120, last)),
        ];
        if world.protocol().mode == Mode::Saga {
            let after_first_move = 3;
            requests.insert(after_first_move, (last, Request::Freeze(false)));
            requests.push((last, Request::Freeze(true)));
        }
        requests
    }
}

fn last_bank(world: &World) -> NodeId {
    NodeId(world.protocol().banks - 1)
}

fn last_client(world: &World) -> NodeId {
    world.protocol().client(world.protocol().clients - 1)
}

/// The first client's request, once all earlier work is over and every node runs.
fn when_idle(world: &World, request: Request) -> Option<Input> {
    // No message or timer is pending.
    let is_idle = world.next_at().is_none() && everybody_runs(world, &[]);
    is_idle.then(|| ask(world.protocol().client(0), &request))
}

fn start_transfer(world: &World) -> Option<Input> {
    when_idle(world, SHARE)
}

/// Starts a transfer, and crashes the coordinator in this phase while all banks are prepared.
fn crash_in(world: &World, phase: Phase) -> Option<Input> {
    if all_locked(world) && rounds(world).iter().any(|round| round.job.phase == phase) {
        // The coordinator is the lesson's only role.
        return crash_role(world);
    }
    start_transfer(world)
}

fn coordinator_crashed_midway(world: &World, records: &[Record]) -> bool {
    crashed(records) && coordinator_is_down(world) && locks(world) > 0
}

fn fact_of_banks(seen: &Seen<'_, Transactions>, name: &'static str) -> Subject {
    Subject::Facts(banks(seen.world).collect(), name)
}

/// A fact of the banks that have this record of the current transaction, if any has.
fn fact_of_banks_in(seen: &Seen<'_, Transactions>, state: State, name: &'static str) -> Option<Subject> {
    let world = seen.world;
    let found: Vec<NodeId> = banks(world).filter(|id| disk(world, *id).state(current(world)) == Some(state)).collect();
    (!found.is_empty()).then_some(Subject::Facts(found, name))
}

/// Points at a fact of all banks, but only once the run has reached the card.
fn fact_of_banks_at_card(seen: &Seen<'_, Transactions>, name: &'static str) -> Option<Subject> {
    seen.once_card_reached(fact_of_banks(seen, name))
}

fn progress(seen: &Seen<'_, Transactions>) -> Subject {
    Subject::fact(coordinator(seen.world), "progress")
}

fn log(seen: &Seen<'_, Transactions>) -> Subject {
    Subject::fact(coordinator(seen.world), "log")
}

fn latest_message(seen: &Seen<'_, Transactions>, is: fn(Body) -> bool) -> Option<Subject> {
    seen.message(|it| is(it.payload.body))
}

fn from_coordinator(seen: &Seen<'_, Transactions>, is: fn(Body) -> bool) -> Option<Subject> {
    seen.messages(|it| it.from == coordinator(seen.world) && is(it.payload.body))
}

fn money_lost(world: &World, lang: Lang) -> String {
    let lost = opening_total(world) - balances(world) - pending(world);
    match (lost, locks(world)) {
        (0, 0) => say!(lang, "no money lost", "资金没有丢失"),
        (0, _) => say!(lang, "no money lost, but a bank waits", "资金没有丢失，但有银行在等待"),
        _ => say!(lang, "money lost: {lost}", "资金丢失了 {lost}"),
    }
}

// The indexes of the options in `outcomes`.
const ALL_COMMIT: usize = 0;
const ALL_ABORT: usize = 1;
const STAYS_IN_DOUBT: usize = 2;
const BANKS_DISAGREE: usize = 3;

fn outcomes(_: &World) -> Vec<Text> {
    vec![
        Text::new("all banks commit", "所有银行都提交"),
        Text::new("all banks abort", "所有银行都中止"),
        Text::new("at least one bank stays in doubt", "至少一家银行一直存疑"),
        Text::new("some commit and some abort", "有的提交，有的中止"),
    ]
}

/// The option of [`outcomes`] that holds when the last lock is released.
fn final_outcome(world: &World, records: &[Record]) -> Option<usize> {
    let (_, tx, _) = bank_wrote(world, records).filter(|_| locks(world) == 0)?;
    Some(outcome_option(world, tx))
}

fn outcome_option(world: &World, tx: Tx) -> usize {
    match (bank_in_state(world, tx, State::Committed), bank_in_state(world, tx, State::Aborted)) {
        (_, None) => ALL_COMMIT,
        (None, _) => ALL_ABORT,
        _ => BANKS_DISAGREE,
    }
}
