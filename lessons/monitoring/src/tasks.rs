//! The monitoring tasks, in which the learner hides a failure from the monitor or provokes a certain alert, and the
//! runs that refute common mistakes about health checks, error budgets and disk warnings.

use crate::MonitoringLesson as This;
use crate::parts::{all_answer, firing, is_full, is_woken, operator, used_ppm, users, warns_early};
use crate::protocol::{Alert, FULL_PPM, HOUR, Monitoring, Note};
use engine::checks::Monitor;
use engine::sim::{Micros, NodeId, Record, What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, checklist, mistake, noted, runs_at_full_speed, task, when_remembered};

/// How many requests have to fail, and for how long all servers have to look healthy meanwhile.
const FAILURES: u64 = 5;
const HEALTHY_FOR: Micros = Micros::from_s(2);
/// A warning is late if it has fired for less than this when the disk is full.
const WARNING_MIN: Micros = Micros::from_s(4);

/// The tasks; their words are in the prose under `task.<id>`.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Monitoring>> {
    vec![
        task!("gray", settings: ["variant" = "none"], |world, _, it: Healthy| {
            looks_healthy(world) => ("every server runs well and answers the monitor", "每台服务器都正常运行，并答复监控器");
            it.failures(world) >= FAILURES
                => ("five requests fail meanwhile: {} so far", "其间五个请求失败：目前 {} 个", it.failures(world));
            waits HEALTHY_FOR, since it.since.filter(|_| it.failures(world) >= FAILURES) => ("all this lasts", "以上持续成立");
        }),
        task!("unheard", settings: ["variant" = "none"], |world, _| {
            runs_at_full_speed(world, world.protocol().monitor()) => ("the monitor runs, and is not paused or slow", "监控器在运行，没有暂停或变慢");
            operator(world).is_some_and(|it| it.misses) => ("the operator has had no report for a second", "运维人员已有一秒没收到报告");
        }),
        task!("leak", settings: ["mode" = "budget", "variant" = "none", "slo" = 99], |_, step| {
            never fires(step, Alert::FastBurn)
                => ("the fast alert has never fired: it needs over 14.4 %", "快速告警从未发出：它要求失败超过 14.4%");
            once fires(step, Alert::SlowBurn)
                => ("the slow alert fires: over 6 % fail in six hours (72 s here)", "慢速告警发出：六小时（这里是 72 秒）内失败超过 6%");
        }),
        task!("sudden", settings: ["mode" = "disk", "variant" = "none", "write" = 8, "warning" = "trend"],
          |world, _, it: Warnings| {
            it.are_late(world) => ("the monitor has not yet warned of the fullest disk for 4 s", "监控器对最满的磁盘的预警还不到 4 秒");
            world.protocol().server_ids().any(|id| is_full(world, id))
                => ("that disk is full: now {} %", "这块磁盘写满：现为 {}%", most_used_ppm(world) / 10_000);
        }),
        task!("break-all-clear", settings: ["variant" = "no-data-is-fine"], breaks "no-false-all-clear"),
        task!("break-counter", settings: ["variant" = "reset-is-negative"], breaks "true-counts"),
        task!("break-window", settings: ["mode" = "budget", "variant" = "one-window"], breaks "no-stale-alert"),
        task!("break-trend", settings: ["mode" = "disk", "variant" = "two-samples", "write" = 3, "warning" = "trend"],
          |world, step| {
            milestone world.protocol().server_ids().any(|id| is_roomy(world, id))
                => ("a disk is less than half full", "一块磁盘还不到半满");
            warns_too_soon(world, step) => ("the monitor begins to warn of it", "监控器开始对它预警");
        }),
        task!("two-is-many", settings: ["mode" = "budget", "variant" = "none", "slo" = 99, "nodes" = 1, "ask_ms" = 1200],
          |world, _| {
            (1..=2).contains(&failed(world))
                => ("only one or two requests fail: {} so far", "只有一两个请求失败：目前 {} 个", failed(world));
            is_woken(world) => ("an alert about failures wakes the operator", "关于请求失败的告警叫醒运维人员");
        }),
        task!("build-alert", settings: ["rule" = "alert", "mode" = "signals", "variant" = "none", "nodes" = 3], woken()),
        task!("build-burn", settings: ["rule" = "burn", "mode" = "budget", "variant" = "none", "slo" = 99, "nodes" = 1],
            woken()),
    ]
}

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Monitoring>> {
    vec![
        mistake!("green-is-healthy", script: "gray", settings: [], solves "gray"),
        mistake!("gone-is-fixed", script: "break-all-clear", settings: ["variant" = "no-data-is-fine"],
            breaks "no-false-all-clear"),
        mistake!("quiet-is-good", script: "quiet-is-good", settings: [], |world, _| failed(world) >= 25 && !is_woken(world)),
        mistake!("an-hour-takes-an-hour", script: "outage", settings: ["mode" = "budget"], |world, step| {
            world.now().0 < HOUR.0 / 2 && fires(step, Alert::FastBurn)
        }),
        mistake!("same-limit", script: "outage", settings: ["mode" = "budget", "slo" = 90],
            |world, _| failed(world) >= 75 && firing(world).is_empty()),
        mistake!("ninety-is-early", script: "ninety", settings: ["mode" = "disk", "warning" = "nearly"], solves "sudden"),
        mistake!("out-of-range", script: "out-of-range", settings: ["mode" = "disk", "warning" = "nearly", "write" = 1],
          |world, _| {
            warns_early(world) && users(world).is_some_and(|users| users.failed == 0)
        }),
        mistake!("three-strikes", script: "three-strikes", settings: [], when_remembered(overlooked)),
        mistake!("mean-is-fine", script: "mean-is-fine", settings: ["nodes" = 10, "latency_ms" = 20], |world, _| {
            users(world).is_some_and(|users| users.failed >= 10 && users.failed * 10 <= users.asked)
        }),
    ]
}

/// The goal of both rules that a learner builds.
fn woken() -> impl Monitor<Monitoring> {
    checklist!(|world, _| {
        is_woken(world) => ("an alert about failures wakes the operator", "关于请求失败的告警叫醒运维人员");
    })
}

/// The present stretch of time in which all servers look healthy.
#[derive(Clone, Hash, Default)]
struct Healthy {
    since: Option<Micros>,
    failed_before: u64,
}

impl Memory<Monitoring> for Healthy {
    fn observe(&mut self, world: &World<Monitoring>, _: &[Record<Monitoring>]) {
        let Some(users) = users(world) else { return };
        if self.since.is_none() {
            self.failed_before = users.failed;
        }
        self.since = looks_healthy(world).then(|| self.since.unwrap_or(world.now()));
    }
}

impl Healthy {
    fn failures(&self, world: &World<Monitoring>) -> u64 {
        // The users count from zero again after a crash.
        self.since.map_or(0, |_| failed(world).saturating_sub(self.failed_before))
    }
}

fn looks_healthy(world: &World<Monitoring>) -> bool {
    world.protocol().server_ids().all(|id| runs_at_full_speed(world, id)) && all_answer(world)
}

fn failed(world: &World<Monitoring>) -> u64 {
    users(world).map_or(0, |users| users.failed)
}

fn fires(step: &[Record<Monitoring>], alert: Alert) -> bool {
    noted(step, |_, note| *note == Note::Fires { alert })
}

/// Since when the monitor has warned of each disk.
#[derive(Clone, Hash, Default)]
struct Warnings {
    since: Vec<Option<Micros>>,
}

impl Memory<Monitoring> for Warnings {
    fn observe(&mut self, world: &World<Monitoring>, _: &[Record<Monitoring>]) {
        self.since.resize(usize::from(world.protocol().servers), None);
        for (node, since) in world.protocol().server_ids().zip(&mut self.since) {
            let warns = firing(world).contains(&Alert::FullSoon { node });
            *since = warns.then(|| since.unwrap_or(world.now()));
        }
    }
}

impl Warnings {
    /// Whether a full disk, or the fullest one, has had less than `WARNING_MIN` of warning.
    fn are_late(&self, world: &World<Monitoring>) -> bool {
        let most = most_used_ppm(world);
        let mut fullest =
            world.protocol().server_ids().filter(|id| is_full(world, *id) || used_ppm(world, *id) == most);
        fullest.any(|id| self.since.get(id.index()).copied().flatten().is_none_or(|at| world.now() - at < WARNING_MIN))
    }
}

fn most_used_ppm(world: &World<Monitoring>) -> u32 {
    world.protocol().server_ids().map(|id| used_ppm(world, id)).fold(0, u32::max)
}

fn is_roomy(world: &World<Monitoring>, id: NodeId) -> bool {
    used_ppm(world, id) < FULL_PPM / 2
}

/// Breaking `no-false-warning` would not work as the goal: that property tolerates warnings after a pause, and the
/// variant eventually breaks it unaided.
fn warns_too_soon(world: &World<Monitoring>, step: &[Record<Monitoring>]) -> bool {
    noted(step, |_, note| matches!(note, Note::Fires { alert: Alert::FullSoon { node } } if is_roomy(world, *node)))
}

#[derive(Clone, Hash, Default)]
struct Losses {
    count: u32,
    has_alert_fired: bool,
}

/// Five messages are lost before any alert fires.
fn overlooked(losses: &mut Losses, world: &World<Monitoring>, step: &[Record<Monitoring>]) -> bool {
    losses.count += u32::from(step.iter().any(|record| matches!(record.what, What::Lost { .. })));
    losses.has_alert_fired |= !firing(world).is_empty();
    losses.count >= 5 && !losses.has_alert_fired
}
