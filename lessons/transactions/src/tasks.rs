//! The tasks: block two-phase commit, split three-phase commit, catch a saga half done, and exploit the broken
//! variants. Also the runs that refute common mistakes about transactions. T is the coordinator.

use super::TransactionsLesson as This;
use super::properties::{banks_disagree, helped, wrong_audit};
use super::queries::{
    Record, World, all_locked, balances, bank_in_state, coordinator, coordinator_is_down, disk, locks, opening_total,
    pending,
};
use crate::protocol::{Note, Reason, Reply, State, Transactions};
use engine::checks::Monitor;
use engine::sim::Micros;
use kit::session::{Refutation, Task};
use kit::{answers, checklist, mistake, noted, on_note, restarted, task, when, when_remembered};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Transactions>> {
    vec![
        task!("block", settings: ["variant" = "none", "mode" = "2pc"], |world, _| {
            all_locked(world)
                => ("every bank is in doubt: {} of {}", "所有银行都在存疑：{} / {}",
                    locks(world), world.protocol().banks);
            lasts Micros::from_s(10);
        }),
        task!("free-them", settings: ["variant" = "none", "mode" = "2pc", "help" = "on"], |world, step| {
            coordinator_is_down(world) => ("T is down", "T 已宕机");
            locks(world) == 0
                => ("no account is locked: {0} of {1} locked", "没有账户被锁：{1} 个中现有 {0} 个被锁",
                    locks(world), world.protocol().banks);
            milestone once coordinator_is_down(world) && helped(world, step).is_some()
                => ("while T is down, a bank learns the outcome from another", "T 宕机期间，一家银行从另一家得知结果");
            helped(world, step).is_some() => ("the last lock is released in that way", "最后一把锁也以这种方式释放");
        }),
        task!("commit-unseen", settings: ["variant" = "none", "mode" = "2pc"], |world, step| {
            milestone has_coordinator_committed(world)
                => ("T commits a client's latest transfer", "T 提交了客户端最近的一笔转账");
            gives_up_on_commit(world, step)
                => ("the client then gives up on that transfer", "随后客户端放弃了这笔转账");
        }),
        task!("split", settings: ["variant" = "none", "mode" = "3pc"], |world, step| {
            milestone has_bank_committed(world) => ("a bank commits a transaction", "一家银行提交了某个事务");
            banks_disagree(world, step).is_some() => ("another bank aborts the same one", "另一家银行中止了同一个事务");
        }),
        task!("half", settings: ["variant" = "none", "mode" = "saga"], |world, step| {
            milestone pending(world) != 0 => ("a saga has booked only some of its steps", "一个 Saga 只完成了部分步骤");
            wrong_audit(world, step).is_some() => ("an audit reports a wrong total", "对账得到错误的总额");
        }),
        task!("break-log", settings: ["variant" = "coordinator-no-log", "mode" = "2pc", "help" = "off"],
            breaks "atomic"),
        task!("break-vote", settings: ["variant" = "vote-forgotten", "mode" = "2pc"], breaks "money"),
        task!("break-timeout", settings: ["variant" = "timeout-decides", "mode" = "3pc"], breaks "atomic"),
        task!("break-twice", settings: ["variant" = "undo-twice", "mode" = "saga"], breaks "money"),
        task!("break-tombstone", settings: ["variant" = "no-tombstone", "mode" = "saga"], breaks "money"),
        task!("build-commit", settings: ["rule" = "commit", "variant" = "none", "mode" = "2pc"], transfer_succeeds()),
        task!("build-undo", settings: ["rule" = "undo", "variant" = "none", "mode" = "saga"], transfer_succeeds()),
    ]
}

fn transfer_succeeds() -> impl Monitor<Transactions> {
    checklist!(|_, step| {
        replies_with(step, Reply::Committed) => ("a transfer succeeds", "转账成功");
    })
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Transactions>> {
    vec![
        mistake!("time-out", script: "variant.doubt-aborts", settings: [], |world, step| helped(world, step).is_some()),
        mistake!("no-answer", script: "commit-unseen", settings: [], solves "commit-unseen"),
        mistake!("majority", script: "variant.majority-commits", settings: [],
            |_, step| replies_with(step, Reply::Aborted(Reason::Funds))),
        mistake!("roll-back", script: "break-vote", settings: [], when_remembered(booked_after_restart)),
        mistake!("all-done", script: "build-commit", settings: [],
            |world, step| replies_with(step, Reply::Committed) && all_locked(world)),
        mistake!("constant-sum", script: "build-commit", settings: [],
            |world, _| balances(world) != opening_total(world)),
        mistake!("third-phase", script: "split", settings: ["mode" = "3pc"], solves "split"),
        mistake!("isolated", script: "half", settings: ["mode" = "saga"], solves "half"),
        mistake!("restores", script: "spent", settings: ["mode" = "saga", "order" = "credits-first"],
            when::<Transactions>(on_note!(Note::Overdrawn))),
    ]
}

/// Whether the coordinator gives a client this reply.
fn replies_with(step: &[Record], reply: Reply) -> bool {
    noted(step, |_, note| matches!(note, Note::Told(_, given) if *given == reply))
}

/// Whether the latest transfer of some client is committed.
fn has_coordinator_committed(world: &World) -> bool {
    let coordinator_disk = disk(world, coordinator(world));
    coordinator_disk.sessions.iter().any(|(_, tx)| coordinator_disk.state(*tx) == Some(State::Committed))
}

/// Whether a bank has committed the latest transaction.
fn has_bank_committed(world: &World) -> bool {
    bank_in_state(world, disk(world, coordinator(world)).last, State::Committed).is_some()
}

fn gives_up_on_commit(world: &World, step: &[Record]) -> bool {
    let Some((client, op, _)) = answers(step).find(|(.., reply)| reply.is_none()) else { return false };
    let coordinator_disk = disk(world, coordinator(world));
    let (number, tx) = coordinator_disk.sessions[client.index() - world.protocol().client(0).index()];
    u64::from(number) == op && coordinator_disk.state(tx) == Some(State::Committed)
}

fn booked_after_restart(has_restarted: &mut bool, world: &World, step: &[Record]) -> bool {
    *has_restarted |= restarted(world, step);
    *has_restarted && noted(step, |_, note| matches!(note, Note::Booked(..)))
}
