//! The tasks, in which the learner provokes anomalies, starvation and stuck locks, and the runs that refute mistakes
//! about isolation.

use crate::IsolationLesson as This;
use crate::bank::{Step, World, blockers, client, stored, total, transaction};
use crate::protocol::{Answer, Isolation, Key, Lock, Note, Request};
use engine::sim::{Micros, NodeId, What};
use kit::session::{Refutation, Task};
use kit::{is_down, mistake, noted, task};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Isolation>> {
    vec![
        task!("too-much", settings: ["variant" = "none", "level" = "read-committed"], |_, step| {
            never asks_other(step, keeps_total)
                => ("clients only audit, or move money between x and y", "客户端只对账，或在 x 和 y 之间转账");
            milestone once asks_other(step, |it| it != Request::Audit) => ("an audit begins", "有对账开始");
            audits_too_much(step) => ("an audit finds more than 100", "对账结果超过 100");
        }),
        task!("starve", settings: ["variant" = "none", "level" = "snapshot"], |world, step| {
            never asks_other(step, Request::is_program)
                => ("clients only deposit, move, audit or withdraw", "客户端只存款、转账、对账或取款");
            most_conflicts(world) >= 3
                => ("one request meets 3 conflicts ({} so far)", "同一个请求遇到 3 次冲突（已有 {} 次）", most_conflicts(world));
        }),
        task!("dead-reader", settings: ["variant" = "none", "level" = "serializable", "idle_ms" = 0], |world, step| {
            never asks_other(step, Request::is_program) => ("clients only deposit, move, audit or withdraw", "客户端只存款、转账、对账或取款");
            milestone world.protocol().client_ids().any(|id| is_dead_reader(world, id))
                => ("a crashed client holds shared locks only", "已崩溃的客户端只持有共享锁");
            waits_for_dead_reader(world) => ("a writer waits for it", "有写入在等它");
            lasts Micros::from_s(5);
        }),
        task!("overdraw", settings: ["variant" = "early-unlock", "level" = "serializable"], |world, step| {
            never asks_other(step, |it| matches!(it, Request::Withdraw(..))) => ("clients only withdraw", "客户端只取款");
            total(world) < 0 => ("x + y is negative (now {})", "x + y 为负（现在是 {}）", total(world));
        }),
        task!("zombie", settings: ["variant" = "unlock-only", "level" = "snapshot"], breaks "no-lost-update" after |_, step| {
            never asks_other(step, Request::is_program) => ("clients only deposit, move, audit or withdraw", "客户端只存款、转账、对账或取款");
            once noted(step, |_, note| matches!(note, Note::Expired { .. }))
                => ("an idle transaction times out", "有空闲的事务超时");
        }),
        task!("build-isolate", settings: ["rule" = "isolate", "variant" = "none", "level" = "snapshot"], |world, step| {
            never asks_other(step, Request::is_program) => ("clients only deposit, move, audit or withdraw", "客户端只存款、转账、对账或取款");
            stored(world).stamp >= 3 => ("3 transactions commit", "有 3 个事务提交");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Isolation>> {
    vec![
        mistake!("adds-up", script: "too-much", settings: ["level" = "read-committed"], solves "too-much"),
        mistake!("readers-harmless", script: "dead-reader", settings: ["level" = "serializable", "idle_ms" = 0],
            solves "dead-reader"),
        mistake!("unlock-suffices", script: "zombie", settings: ["variant" = "unlock-only"], breaks "no-lost-update"),
    ]
}

/// Whether a client takes a request that is not of the allowed kind.
fn asks_other(step: Step, is_allowed: fn(Request) -> bool) -> bool {
    step.iter().any(|record| matches!(record.what, What::Invoked { request, .. } if !is_allowed(request)))
}

fn keeps_total(request: Request) -> bool {
    matches!(request, Request::Audit | Request::Move { from: Key::X | Key::Y, to: Key::X | Key::Y, .. })
}

/// Whether an audit finds more than the opening total of 100. No other whole transaction replies with a value.
fn audits_too_much(step: Step) -> bool {
    step.iter().any(|record| matches!(record.what, What::Replied { reply: Some(Answer::Value(101..)), .. }))
}

fn most_conflicts(world: &World) -> u32 {
    world.protocol().client_ids().filter_map(|id| Some(client(world, id)?.conflicts)).max().unwrap_or(0)
}

fn is_dead_reader(world: &World, id: NodeId) -> bool {
    is_down(world, id)
        && transaction(world, id).is_some_and(|it| it.locks.iter().flatten().max() == Some(&Lock::Shared))
}

fn waits_for_dead_reader(world: &World) -> bool {
    world.protocol().client_ids().flat_map(|id| blockers(world, id)).any(|holder| is_dead_reader(world, holder))
}
