//! Tasks that make a supervisor give up, get healthy workers killed, cause or avoid a restart storm, and run a replica
//! twice; and the stored runs that refute common mistakes about automatic repair.
//!
//! In the texts, R is the root supervisor, and K the kubelet, which probes the workers. K kills a worker after as many
//! missed probes in a row as its *threshold* says.

use super::SelfHealingLesson as This;
use super::parts::{
    FIRST, REPLICA_X, ROOT, Records, System, all_run, disk, images, is_in, is_root_down, kubelet, looping, record,
};
use crate::protocol::{Cause, Healing, Note, Outcome, Phase, Status};
use engine::sim::Micros;
use kit::session::{Refutation, Task};
use kit::{Memory, Setting, given, mistake, notes, task, when_lasting};

const PROBES: &[Setting] = given!["mode" = "probes", "variant" = "none"];
/// Workers that may all start at once, and queue at one slow database.
const HERD: &[Setting] = given![PROBES; "max_starting" = 0, "startup_ms" = 4900, "work_ms" = 500, "lanes" = 1];
const STORM: &[Setting] = given![HERD; "workers" = 19, "base_ms" = 0, "latency_ms" = 5];
/// The time allowed for redeploying a herd.
const REDEPLOY_WITHIN: Micros = Micros::from_s(16);

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Healing>> {
    vec![
        task!("root-down", settings: ["mode" = "supervisor", "variant" = "none", "max_r" = 1], |world, _| {
            milestone is_in(world, ROOT, Phase::Stopping)
                => ("R's children exit twice within its restart window", "R 的子进程在重启窗口内退出两次");
            is_root_down(world) => ("R has stopped its children and itself", "R 已停止子进程和自己");
        }),
        task!("kill-the-healthy", settings: [PROBES;], breaks "slow-killed"),
        task!("outlast", settings: [PROBES;], |world, _| {
            // A `milestone` line is also ticked whenever the next line holds, which would be wrong here at a threshold
            // of four. So this hint is also ticked only by the goal itself.
            threshold(world) > 4 || has_outlasted(world)
                => ("K's threshold is above four: {} now", "K 的失败阈值大于四：目前为 {}", threshold(world));
            milestone misses(world) >= 4
                => ("a worker misses four probes in a row: {} now", "一个进程连续四次探测失败：目前为 {}", misses(world));
            has_outlasted(world) => ("it answers the next probe", "它应答了下一次探测");
        }),
        task!("storm", settings: [STORM;], |world, step| {
            never world.last_fault().is_some() => ("no fault is injected", "没有注入任何故障");
            looping(world) >= 10
                => ("ten workers have failed five times in a row: {} now", "十个进程连续失败五次：目前为 {}", looping(world));
            kills(step, Cause::Startup) > 0
                => ("K is still killing workers that start too slowly", "K 仍在终止启动超时的进程");
        }),
        task!("calm", settings: [HERD; "workers" = 30], |world, _, it: Redeployment| {
            it.at.is_some() => ("all 30 workers are redeployed at once", "30 个进程同时重新部署");
            it.at.is_some() && all_run(world)
                => ("all of them run again: {} now", "它们全部恢复运行：目前为 {}", running(world));
            it.at.is_some_and(|at| world.now() - at <= REDEPLOY_WITHIN)
                => ("at most 16 seconds have passed: {} now", "用时不超过 16 秒：目前为 {}", it.age_s(world));
        }),
        task!("two-run", settings: ["mode" = "reconcile", "variant" = "none", "force" = "on"], breaks "two-run"),
        task!("break-intensity", settings: ["mode" = "supervisor", "variant" = "never-gives-up"], breaks "escalates"),
        task!("break-liveness",
            settings: ["mode" = "probes", "variant" = "dependency-in-liveness"], breaks "kills-only-hung"),
        task!("break-backoff", settings: ["mode" = "probes", "variant" = "no-backoff"], breaks "restart-rate"),
        task!("break-startup", settings: ["mode" = "probes", "variant" = "no-startup-probe"], breaks "spares-starting"),
        task!("break-store", settings: ["mode" = "reconcile", "variant" = "stale-write"], breaks "no-older-version"),
        task!("break-host",
            settings: ["mode" = "reconcile", "variant" = "older-version", "force" = "off"], breaks "one-instance"),
        task!("build-restart", settings: [PROBES; "rule" = "restart"], |_, step| {
            kills(step, Cause::Liveness) > 0
                => ("K kills a worker that fails its liveness checks", "K 终止一个存活检查失败的进程");
        }),
        task!("build-plan",
            settings: ["mode" = "reconcile", "variant" = "none", "force" = "off", "rule" = "plan"], |world, _| {
            images(world, REPLICA_X).any(|image| image > 1) => ("replica x runs the new image", "副本 x 运行新镜像");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Healing>> {
    vec![
        mistake!("no-human", script: "root-down", settings: [], solves "root-down"),
        mistake!("restart-cures", script: "crash-loop", settings: [PROBES;], breaks "crash-loop"),
        mistake!("more-checks", script: "break-liveness",
            settings: ["mode" = "probes", "variant" = "dependency-in-liveness"], breaks "kills-only-hung"),
        mistake!("silent-is-dead", script: "kill-the-healthy", settings: [PROBES;], breaks "slow-killed"),
        mistake!("sooner", script: "storm", settings: [STORM;], solves "storm"),
        mistake!("sees-all", script: "sees-all",
            settings: [PROBES;], when_lasting::<Healing>(Micros::from_s(2), runs_despite_kill)),
        mistake!("last-is-newest", script: "break-store",
            settings: ["mode" = "reconcile", "variant" = "stale-write"], breaks "no-older-version"),
    ]
}

/// The latest redeployment of all workers at once.
#[derive(Clone, Hash, Default)]
struct Redeployment {
    at: Option<Micros>,
}

impl Memory<Healing> for Redeployment {
    fn observe(&mut self, world: &System, step: &Records) {
        if kills(step, Cause::Planned) == usize::from(world.protocol().workers) {
            self.at = Some(world.now());
        }
    }
}

impl Redeployment {
    fn age_s(&self, world: &System) -> u64 {
        self.at.map_or(0, |at| (world.now() - at).as_ms().div_ceil(1_000))
    }
}

fn kills(step: &Records, cause: Cause) -> usize {
    notes(step).filter(|(_, note)| matches!(note, Note::Kills(_, why) if *why == cause)).count()
}

fn running(world: &System) -> usize {
    world.ids().filter(|id| is_in(world, *id, Phase::Running)).count()
}

fn threshold(world: &System) -> u8 {
    world.protocol().probing.threshold(disk(world, world.protocol().kubelet()))
}

fn histories(world: &System) -> impl Iterator<Item = &[Outcome]> {
    kubelet(world).into_iter().flat_map(|it| &it.probes).map(|it| &it.history[..])
}

/// Whether a worker has missed four probes in a row, and then answered one.
fn has_outlasted(world: &System) -> bool {
    histories(world).any(|history| {
        history.split_last().is_some_and(|(last, before)| *last != Outcome::Missed && before == [Outcome::Missed; 4])
    })
}

/// The most probes that a worker has just missed in a row. It stays at four when the answer that follows arrives,
/// so that the checklist's line stays ticked.
fn misses(world: &System) -> usize {
    let streaks = histories(world).map(|it| it.iter().rev().take_while(|it| **it == Outcome::Missed).count());
    if has_outlasted(world) { 4 } else { streaks.max().unwrap_or(0) }
}

/// Whether P1 runs although K has decided to kill it.
fn runs_despite_kill(world: &System) -> bool {
    is_in(world, FIRST, Phase::Running) && record(world, FIRST).is_some_and(|child| child.status == Status::Stopping)
}
