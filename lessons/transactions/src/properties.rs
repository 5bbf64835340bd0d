//! The lesson's properties: one outcome per transaction, no money lost or created, and no lock held for ever.
//!
//! Three-phase commit assumes that nodes only crash. After any other fault, such as a late message, the transactions
//! that have begun are *exempt*: they may have two outcomes. Later ones are checked again.
//!
//! A coordinator that loses data reuses transaction numbers, so monitors identify transactions through [`Transfers`].
//! Tasks use the `_by_number` monitors, which go by the number alone, so that students' marks do not change.
//!
//! Each property has a main monitor, and up to four more:
//! - `unless` hits when its assumption is broken, so that the page no longer promises it.
//! - `regardless` reports a violation even in an exempt transaction.
//! - `with_goal` replaces the main monitor in tasks.
//! - `except_while` keeps a liveness property from counting as fulfilled.
//!
//! A *split* transaction has committed at one node and aborted at another. *Pending* money is owed to an account, but
//! not yet booked. A saga's *legs* are its planned bookings.

mod released;

use super::queries::{
    Record, World, balances, bank_in_state, bank_wrote, banks, coordinator, coordinator_is_down, disk, locks,
    opening_total, pending, rounds,
};
use super::reuse::Reuse;
use super::setup::BROKEN;
use super::transfers::{Transfer, Transfers};
use super::{TransactionsLesson as This, history};
use crate::protocol::{Amounts, Banks, Mode, Note, Reply, State, Transactions, Tx};
use engine::checks::linearizable::Judged;
use engine::checks::{Monitor, Watch, sometimes};
use engine::explore::{Planned, random};
use engine::i18n::{Text, text};
use engine::sim::{Input, LossReason, MessageFault, Micros, NodeId, Power, Random, What};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Picture, Tolerance};
use kit::{data_loss, find_in_notes, given, notes, progress_monitor, stateful_monitor};
use litemap::LiteMap;

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "money",
            "No money is lost or created, counting what is still pending.",
            "算上在途金额，钱既不多也不少。",
        ),
        Promise::new(
            "atomic",
            "Everyone who decides on a transfer decides the same way.",
            "对同一笔转账，各方的决定一致。",
        ),
    ];
    const REQUEST_BYTES: usize = 100;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["help" = "off", "presume" = "off", "nodes" = 2],
        given!["nodes" = 5, "latency_ms" = 400, "doubt_ms" = 50],
        given!["mode" = "3pc", "presume" = "off", "nodes" = 5],
        given!["mode" = "saga", "order" = "credits-first", "step_ms" = 15],
    ];

    /// One plan in four has torn writes, and crashes clients too.
    fn further_faults(_: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        let on_clients = true;
        kit::torn_writes(setting, random, on_clients)
    }

    fn tolerance(world: &World, pace: Micros) -> Option<Tolerance<Transactions>> {
        Some(crate::tolerance::declared(world, pace))
    }

    fn properties(params: &Params) -> Vec<Watch<Transactions>> {
        let mode = Self::protocol(params).mode;
        let mut all = properties(mode);
        all.retain(|watch| match watch.id {
            "money" => true,
            "settled" | "half-seen" | "ended" => mode == Mode::Saga,
            "both" => mode == Mode::ThreePhase,
            "blocked" => mode == Mode::TwoPhase,
            _ => mode != Mode::Saga,
        });
        all
    }

    /// Sagas promise no isolation, and three-phase commit promises it only while nodes merely crash.
    fn history_judge(params: &Params) -> Option<HistoryJudge<Transactions>> {
        let Transactions { mode, banks, .. } = Self::protocol(params);
        let judge: fn(&[Record]) -> Option<Text> = match banks {
            2 => history::not_serializable::<2>,
            3 => history::not_serializable::<3>,
            4 => history::not_serializable::<4>,
            5 => history::not_serializable::<5>,
            _ => return None,
        };
        (mode != Mode::Saga).then(|| HistoryJudge::new(judge).until(ends_serializability))
    }

    fn linearizable(records: &mut dyn Iterator<Item = &Record>, limit: u64) -> Option<Judged> {
        Some(history::judge(records, limit))
    }
}

fn properties(mode: Mode) -> Vec<Watch<Transactions>> {
    let name = |en: &'static str, zh: &'static str| match mode {
        Mode::ThreePhase => Text::made(format!("{en}, if nodes only crash"), format!("{zh}（仅有崩溃时）")),
        _ => Text::new(en, zh),
    };
    vec![
        Watch::always(
            "atomic",
            name("All or nothing", "原子性"),
            Text::new(
                "The banks, the coordinator and the reply to the client agree on the outcome of each transaction.",
                "对每个事务的结果，各银行、协调者以及给客户端的答复都一致。",
            ),
            stateful_monitor(atomic),
        )
        .with_goal(released::atomicity())
        .regardless(stateful_monitor(|(outcomes, reuse): &mut (Outcomes, Reuse), world, records| {
            let old_answer = reuse.answered_from_old_record(world, records);
            atomic_without_exemptions(outcomes, world, records).or(old_answer)
        }))
        .unless(stateless(broken_assumption)),
        Watch::always(
            "all-yes",
            Text::new("Every bank agrees", "全体同意"),
            Text::new(
                "A transaction commits only after all of its banks have voted yes.",
                "所有参与的银行都同意之后，事务才会提交。",
            ),
            stateful_monitor(all_yes),
        ),
        Watch::always(
            "money",
            name("Money is conserved", "资金守恒"),
            Text::new(
                "The balances and the pending bookings always add up to 100 per bank.",
                "余额与在途金额之和，始终等于银行数乘以 100。",
            ),
            stateful_monitor(money),
        )
        .with_goal(released::money_kept())
        .regardless(stateful_monitor(money_without_exemptions))
        .unless(stateless(broken_assumption)),
        Watch::always(
            "audit-adds-up",
            name("Audits add up", "对账无误"),
            Text::new("Every successful audit finds all the money.", "每次成功的对账都得到正确的总额。"),
            stateful_monitor(audit),
        )
        .unless(stateless(broken_assumption)),
        Watch::always(
            "settled",
            Text::new("Sagas settle", "Saga 账目结清"),
            Text::new(
                "A saga ends with every step booked once, or with no net booking. Nothing is booked later.",
                "Saga 结束时，要么每一步恰好记账一次，要么全部抵消；此后不再记账。",
            ),
            stateful_monitor(settled),
        ),
        Watch::sometimes(
            "blocked",
            Text::new("Blocked", "阻塞"),
            Text::new(
                "The coordinator is down, and all banks of a transaction are in doubt.",
                "协调者宕机，而某个事务的所有银行都存疑。",
            ),
            stateful_monitor(blocked),
        ),
        Watch::sometimes(
            "helped",
            Text::new("A bank helps", "银行互助"),
            Text::new("A bank learns the outcome from another bank.", "一家银行从另一家银行得知结果。"),
            stateless(helped),
        ),
        Watch::sometimes(
            "both",
            Text::new("Two outcomes", "两种结果"),
            Text::new(
                "One bank commits a transaction, and another aborts it.",
                "同一个事务，一家银行提交，另一家却中止。",
            ),
            stateful_monitor(two_outcomes),
        ),
        Watch::sometimes(
            "half-seen",
            Text::new("Half a transfer is seen", "看到转账的中间状态"),
            Text::new("An audit reports a wrong total.", "对账得到错误的总额。"),
            stateless(wrong_audit),
        ),
        Watch::eventually(
            "unlocked",
            Text::new("Locks are released", "锁终将释放"),
            Text::new(
                "After the last fault is repaired, no bank stays in doubt.",
                "故障全部恢复之后，所有银行都不再存疑。",
            ),
            progress_monitor(at_rest),
        ),
        Watch::eventually(
            "ended",
            Text::new("Sagas end", "Saga 终将结束"),
            Text::new("After the last fault is repaired, every saga ends.", "故障全部恢复之后，每个 Saga 都会结束。"),
            progress_monitor(at_rest),
        )
        .except_while(stateful_monitor(forgotten_saga)),
    ]
}

/// A monitor without memory. The function pointer lets all of them share their code.
fn stateless(observe: fn(&World, &[Record]) -> Option<Text>) -> impl Monitor<Transactions> {
    sometimes(observe)
}

/// The outcomes so far, and which transactions are exempt.
#[derive(Clone, Hash, Default)]
struct Outcomes {
    transfers: Transfers,
    decided: LiteMap<Transfer, Decision>,
    /// The last transaction that began before the latest breach of the assumptions. Later ones must be atomic again.
    exempt_through: Transfer,
    /// The money that exempt transactions with two outcomes have created. It is negative if they destroyed money.
    created: i32,
}

/// The first decision on a transaction.
#[derive(Clone, Hash)]
struct Decision {
    node: NodeId,
    commits: bool,
    /// Whether another node has contradicted it while the transaction was exempt.
    is_split: bool,
}

/// The fault among the servers in this step that is worse than a crash. Only three-phase commit minds it.
fn non_crash_fault(world: &World, records: &[Record]) -> Option<Text> {
    if world.protocol().mode != Mode::ThreePhase {
        return None;
    }
    // The servers are the banks and then the coordinator. All higher ids are clients.
    let last_server = coordinator(world);
    let are_servers = |from: &NodeId, to: &NodeId| *from.max(to) <= last_server;
    let lag = world.slots()[..=last_server.index()].iter().find_map(|slot| {
        if matches!(slot.power, Power::Paused(_)) || slot.slow > Micros::ZERO {
            return Some(("a server was paused or slow.", "有服务器暂停或变慢。"));
        }
        (slot.clock.drift_ppm() != 0).then_some(("a server's clock drifted.", "有服务器的时钟发生了漂移。"))
    });
    let late = ("a message was delayed.", "有消息被延迟。");
    let fault = |record: &Record| match &record.what {
        What::Sent { from, to, due_at, .. }
            if are_servers(from, to) && *due_at - record.at >= world.protocol().delay_max =>
        {
            Some(late)
        }
        What::Lost { from, to, reason, .. } if are_servers(from, to) && *reason != LossReason::ReceiverDown => {
            Some(("a message between servers was lost.", "服务器之间丢了一条消息。"))
        }
        What::Input { input, .. } => match **input {
            Input::FireTimer(..) => Some(("a timer was fired by hand.", "有定时器被手动触发。")),
            Input::Message(_, MessageFault::Hold | MessageFault::Delay(_)) => Some(late),
            _ => None,
        },
        _ => None,
    };
    let (en, zh) = lag.or_else(|| records.iter().find_map(fault))?;
    Some(Text::new(en, zh))
}

fn ends_serializability(world: &World, records: &[Record]) -> bool {
    world.last_data_loss().is_some() || non_crash_fault(world, records).is_some()
}

/// A fault exempts only the transactions that have begun.
fn broken_assumption(world: &World, records: &[Record]) -> Option<Text> {
    non_crash_fault(world, records).filter(|_| has_any_begun(world))
}

fn has_any_begun(world: &World) -> bool {
    let last_tx = disk(world, coordinator(world)).last;
    last_tx > 0
}

fn atomic(outcomes: &mut Outcomes, world: &World, records: &[Record]) -> Option<Text> {
    outcomes.transfers.follow(world, records);
    if non_crash_fault(world, records).is_some() {
        outcomes.exempt_through = outcomes.transfers.newest(world);
    }
    contradiction(outcomes, world, records)
}

fn atomic_without_exemptions(outcomes: &mut Outcomes, world: &World, records: &[Record]) -> Option<Text> {
    outcomes.transfers.follow(world, records);
    contradiction(outcomes, world, records)
}

/// Two nodes decide differently on a transaction that is not exempt.
fn contradiction(outcomes: &mut Outcomes, world: &World, records: &[Record]) -> Option<Text> {
    for (id, note) in notes(records) {
        let (tx, commits) = match *note {
            Note::Wrote(tx, State::Committed) | Note::Told(tx, Reply::Committed) => (tx, true),
            Note::Wrote(tx, State::Aborted) | Note::Told(tx, _) => (tx, false),
            _ => continue,
        };
        let own = outcomes.transfers.at(id, tx);
        // With reused numbers, one promise or request can cover several transactions. An abort ends them all.
        let also_aborted = outcomes.transfers.tied(id, own).filter(|_| !commits);
        for transfer in core::iter::once(own).chain(also_aborted) {
            let first = outcomes.decided.entry(transfer).or_insert(Decision { node: id, commits, is_split: false });
            let (other, differs) = (first.node, first.commits != commits);
            let is_exempt = transfer <= outcomes.exempt_through;
            first.is_split |= differs && is_exempt;
            if differs && !is_exempt {
                return Some(describe_disagreement(
                    world,
                    transfer.tx,
                    if commits { [id, other] } else { [other, id] },
                ));
            }
        }
    }
    None
}

/// `pair` is the node that committed, and then the node that aborted.
fn describe_disagreement(world: &World, tx: Tx, pair: [NodeId; 2]) -> Text {
    let [one, other] = pair.map(|id| This::name(world, id));
    if pair[0] == pair[1] {
        return text!(
            "{one} decided twice on the transfer of transaction {tx}: once to commit it, and once to abort it.",
            "{one} 对事务 {tx} 的那笔转账作了两次决定：一次提交，一次中止。"
        );
    }
    text!("{one} committed transaction {tx}, but {other} aborted it.", "{one} 提交了事务 {tx}，{other} 却中止了它。")
}

/// The money that there should be. An exempt transaction that splits creates or destroys some. So whenever a node
/// writes a record of one, the actual total becomes the expected total, and later steps are checked against it.
fn expected_total(outcomes: &mut Outcomes, world: &World, records: &[Record]) -> i32 {
    if world.protocol().mode == Mode::ThreePhase {
        // Called only to update `outcomes`.
        atomic(outcomes, world, records);
        let is_split =
            |id, tx| outcomes.decided.get(&outcomes.transfers.at(id, tx)).is_some_and(|first| first.is_split);
        if notes(records).any(|(id, note)| matches!(*note, Note::Wrote(tx, _) if is_split(id, tx))) {
            outcomes.created = balances(world) + outcomes.transfers.pending(world) - opening_total(world);
        }
    } else {
        outcomes.transfers.follow(world, records);
    }
    opening_total(world) + outcomes.created
}

fn money(outcomes: &mut Outcomes, world: &World, records: &[Record]) -> Option<Text> {
    let expected = expected_total(outcomes, world, records);
    wrong_total(&outcomes.transfers, world, expected)
}

fn money_without_exemptions(transfers: &mut Transfers, world: &World, records: &[Record]) -> Option<Text> {
    transfers.follow(world, records);
    wrong_total(transfers, world, opening_total(world))
}

/// A saga that the coordinator has lost with its disk stays half done, so the money does not add up.
fn forgotten_saga(transfers: &mut Transfers, world: &World, records: &[Record]) -> Option<Text> {
    transfers.follow(world, records);
    if transfers.may_repeat { wrong_total(transfers, world, opening_total(world)) } else { None }
}

fn wrong_total(transfers: &Transfers, world: &World, expected: i32) -> Option<Text> {
    // Pending money is counted in two ways, and either may add up: by number, as the nodes will settle it, and then
    // with reused numbers told apart.
    if balances(world) + pending(world) == expected {
        return None;
    }
    let total = balances(world) + transfers.pending(world);
    (total != expected).then(|| {
        text!(
            "The balances and the pending bookings add up to {total} instead of {expected}.",
            "余额与在途金额之和是 {total}，而不是 {expected}。"
        )
    })
}

fn audit(outcomes: &mut Outcomes, world: &World, records: &[Record]) -> Option<Text> {
    let expected = expected_total(outcomes, world, records);
    wrong_sum(records, expected, &|tx| outcomes.transfers.at(coordinator(world), tx) > outcomes.exempt_through)
}

pub fn wrong_audit(world: &World, records: &[Record]) -> Option<Text> {
    wrong_sum(records, opening_total(world), &|tx| tx > 0)
}

fn wrong_sum(records: &[Record], expected: i32, is_checked: &dyn Fn(Tx) -> bool) -> Option<Text> {
    find_in_notes(records, |_, note| match *note {
        Note::Told(tx, Reply::Sum(sum)) if sum != expected && is_checked(tx) => {
            Some(text!("An audit found {sum} instead of {expected}.", "对账得到 {sum}，而不是 {expected}。"))
        }
        _ => None,
    })
}

/// The banks that have not voted yes in each transaction.
type Missing = LiteMap<Transfer, Banks>;

fn all_yes((transfers, missing): &mut (Transfers, Missing), world: &World, records: &[Record]) -> Option<Text> {
    transfers.follow(world, records);
    for (id, note) in notes(records) {
        match *note {
            Note::Began(tx, banks, _) => {
                missing.entry(transfers.at(id, tx)).or_insert(banks);
            }
            Note::Wrote(tx, State::Prepared) => {
                let banks = missing.get_mut(&transfers.at(id, tx))?;
                *banks = banks.without(id);
            }
            Note::Wrote(tx, State::Committed) => {
                let transfer = transfers.at(id, tx);
                // A bank has also voted yes if it answered from an older promise with the same number.
                let bank = missing.get(&transfer)?.ids().find(|bank| !transfers.has_borrowed(*bank, transfer))?;
                return Some(text!(
                    "Transaction {tx} committed without a yes from B{bank}.",
                    "B{bank} 没有同意，事务 {tx} 却提交了。"
                ));
            }
            _ => {}
        }
    }
    None
}

/// An unfinished saga, with its planned and its actual bookings.
#[derive(Clone, Hash)]
struct Saga {
    transfer: Transfer,
    legs: Amounts,
    booked: Amounts,
}

/// Hits when a saga ends with bookings that do not match its outcome, or when a bank books after the end.
fn settled((transfers, open): &mut (Transfers, Vec<Saga>), world: &World, records: &[Record]) -> Option<Text> {
    transfers.follow(world, records);
    let mismatched_saga = notes(records).find_map(|(id, note)| {
        let index_of = |transfer| open.iter().position(|saga| saga.transfer == transfer);
        match *note {
            // An audit has no legs, and a resumed saga has been seen before.
            Note::Began(tx, _, legs) if legs != Amounts::default() && !transfers.is_resumed => {
                open.push(Saga { transfer: transfers.at(id, tx), legs, booked: Amounts::default() });
            }
            Note::Booked(tx, delta) => match index_of(transfers.received(records, tx)) {
                Some(index) => open[index].booked[id.index()] += delta,
                None => return Some(tx),
            },
            Note::Wrote(tx, end @ (State::Committed | State::Aborted)) => {
                let Saga { legs, booked, .. } = open.remove(index_of(transfers.at(id, tx))?);
                let expected = if end == State::Committed { legs } else { Amounts::default() };
                return (booked != expected).then_some(tx);
            }
            _ => {}
        }
        None
    });
    let is_bank = |id: &NodeId| *id < coordinator(world);
    // A booking that a bank's disk has lost does not count.
    if let Some(bank) = data_loss(world, records).map(|loss| loss.node).filter(is_bank) {
        for Saga { transfer, legs, booked } in open.iter_mut() {
            let is_done = disk(world, bank).state(transfer.tx) == Some(State::Done);
            booked[bank.index()] = if is_done { legs[bank.index()] } else { 0 };
        }
    }
    let tx = mismatched_saga?;
    Some(text!(
        "Saga {tx} has ended, but its bookings do not match its outcome.",
        "Saga {tx} 已经结束，账目却与它的结果不符。"
    ))
}

/// Hits when the coordinator is down, and all banks of some bank's promise are prepared for that same transaction.
fn blocked(transfers: &mut Transfers, world: &World, records: &[Record]) -> Option<Text> {
    transfers.follow(world, records);
    let waits = |id, with, tx| disk(world, id).state(tx) == Some(State::Prepared) && transfers.shares(id, with, tx);
    let is_stuck = |bank| disk(world, bank).promise.is_some_and(|it| it.banks.ids().all(|id| waits(id, bank, it.tx)));
    (coordinator_is_down(world) && banks(world).any(is_stuck))
        .then(|| Text::new("T is down, and no bank knows the outcome.", "T 已宕机，没有一家银行知道结果。"))
}

pub fn helped(_: &World, records: &[Record]) -> Option<Text> {
    let id = find_in_notes(records, |id, note| matches!(note, Note::Helped(_)).then_some(id))?;
    Some(text!("B{id} learned the outcome from another bank.", "B{id} 从另一家银行得知了结果。"))
}

pub fn banks_disagree(world: &World, records: &[Record]) -> Option<Text> {
    let (_, tx, _) = bank_wrote(world, records)?;
    let pair = [bank_in_state(world, tx, State::Committed)?, bank_in_state(world, tx, State::Aborted)?];
    Some(describe_disagreement(world, tx, pair))
}

/// [`banks_disagree`], unless the banks mean different transactions by the number.
fn two_outcomes(transfers: &mut Transfers, world: &World, records: &[Record]) -> Option<Text> {
    transfers.follow(world, records);
    let (_, tx, _) = bank_wrote(world, records)?;
    let has = |id, state| disk(world, id).state(tx) == Some(state);
    banks(world).filter(|id| has(*id, State::Committed)).find_map(|one| {
        let other = banks(world).find(|id| has(*id, State::Aborted) && transfers.shares(*id, one, tx))?;
        Some(describe_disagreement(world, tx, [one, other]))
    })
}

fn at_rest(world: &World, _: &[Record]) -> Option<Text> {
    let has_begun = has_any_begun(world);
    let is_over = match world.protocol().mode {
        Mode::Saga => !coordinator_is_down(world) && rounds(world).is_empty(),
        _ => locks(world) == 0 && rounds(world).is_empty(),
    };
    (has_begun && is_over).then(|| Text::new("Every transaction has ended.", "所有事务都已结束。"))
}
