//! The properties of probes and restarts: which workers the kubelet may kill, and how soon and how many it may start.
//! Times are measured on the kubelet's clock. A `u32` set of workers has one bit for each.
//!
//! K is the kubelet. `stateful_monitor` makes a monitor of a function whose first argument is its memory between steps,
//! and `once` makes one of a condition.

mod released;

use super::super::parts::{Records, System, all_run, clock, disk, is_in, kubelet, looping, name, once, record};
use crate::protocol::{Cause, Healing, Message, Note, Outcome, Phase, Status, Timer};
use engine::checks::{Watch, sometimes};
use engine::i18n::{Text, text};
use engine::sim::{MessageId, Micros, NodeId, What};
use kit::session::short;
use kit::{noted, notes, progress_monitor, runs_at_full_speed, stateful_monitor};

/// The empty set of workers.
const NO_WORKERS: u32 = 0;

/// Two properties have a second monitor, set by `with_goal`, which makes no allowance for data loss. Tasks are graded
/// with that one, because the grades of released tasks must not change.
pub fn properties(healing: &Healing) -> Vec<Watch<Healing>> {
    const LOOP: Text = Text::new("A worker fails five times in a row.", "一个工作进程连续失败五次。");
    const SLOW: Text =
        Text::new("A worker is killed although it is only slow or paused.", "一个只是变慢或暂停的工作进程被终止。");
    const READY: Text = Text::new("After the last fault, all workers run.", "最后一次故障之后，所有工作进程都在运行。");
    let mut all = vec![
        Watch::always(
            "kills-only-hung",
            Text::new("Only silent workers are killed", "只终止无响应的进程"),
            Text::new(
                "A liveness check kills a worker only if none of its last probes was answered in time.",
                "只有最近几次探测都没有按时得到答复，存活检查才会终止进程。",
            ),
            stateful_monitor(kills_only_hung),
        ),
        Watch::always(
            "spares-starting",
            Text::new("Workers get time to start", "留足启动时间"),
            Text::new(
                "A starting worker is not killed before its startup deadline.",
                "启动中的进程不会在启动期限之前被终止。",
            ),
            stateful_monitor(spares_truly_starting),
        )
        .with_goal(released::startup_spared()),
        Watch::always(
            "restart-rate",
            Text::new("Restarts slow down", "重启逐渐放慢"),
            Text::new(
                "At least half of the backoff pause passes between an exit and the next start.",
                "从退出到下次启动，至少经过应有退避时间的一半。",
            ),
            stateful_monitor(restart_rate_despite_losses),
        )
        .with_goal(released::backoff_kept())
        .unless(once(Text::new("backoff is switched off.", "退避已关闭。"), |world, _| {
            world.protocol().probing.backoff.base == Micros::ZERO
        })),
        Watch::always(
            "admission",
            Text::new("Concurrent starts are limited", "同时启动数受限"),
            Text::new(
                "K starts a worker only while fewer starts than the limit are pending.",
                "只有尚未完成的启动少于上限时，K 才启动进程。",
            ),
            stateful_monitor(admission),
        )
        .unless(once(Text::new("K has no limit on concurrent starts.", "K 不限制同时启动数。"), is_unlimited)),
        Watch::sometimes(
            "crash-loop",
            Text::new("A crash loop", "崩溃循环"),
            LOOP,
            once(LOOP, |world, records| noted(records, |_, _| looping(world) > 0)),
        ),
        Watch::sometimes(
            "slow-killed",
            Text::new("A healthy worker is killed", "误杀健康的进程"),
            SLOW,
            once(SLOW, slow_killed),
        ),
    ];
    if can_drain(healing) {
        let name = Text::new("All workers recover", "所有进程最终恢复");
        let run = progress_monitor(|world, _| all_run(world).then_some(READY));
        all.push(Watch::eventually("all-ready", name, READY, run).except_while(sometimes(unready)));
    }
    all
}

/// Hits while a worker runs but cannot serve, which does not count as recovery.
fn unready(world: &System, _: &Records) -> Option<Text> {
    let is_unready = kubelet(world)?.probes.iter().any(|probes| probes.history.last() == Some(&Outcome::Unready));
    is_unready.then(|| Text::new("", ""))
}

/// Whether the limit or the backoff keeps failing starts below the database's capacity. Otherwise a storm may never end.
fn can_drain(healing: &Healing) -> bool {
    let probing = &healing.probing;
    let database_time_us = |starts: u64| starts * probing.work.0 / u64::from(probing.lanes);
    // One failed start and the longest pause, which jitter may halve.
    let restart_cycle_us = probing.startup.0 + probing.backoff.pause(u32::MAX).0 / 2;
    // A limit of zero means no limit.
    let limit_suffices = || (1..probing.startup.0).contains(&database_time_us(probing.max_starting.into()));
    database_time_us(healing.workers.into()) < restart_cycle_us || limit_suffices()
}

fn is_unlimited(world: &System, _: &Records) -> bool {
    let healing = world.protocol();
    healing.probing.limit(disk(world, healing.kubelet())) == u8::MAX
}

fn slow_killed(world: &System, records: &Records) -> bool {
    let is_slow = |id| is_in(world, id, Phase::Running) && !runs_at_full_speed(world, id);
    noted(records, |_, note| matches!(note, Note::Kills(id, Cause::Liveness) if is_slow(*id)))
}

/// A monitor's memory of one worker. The monitors share this type to keep the compiled code small.
#[derive(Clone, Hash, Default)]
struct Worker {
    /// Unanswered probes in a row for `kills_only_hung`, and failures in a row for `restart_rate`.
    count: u32,
    /// The answer to the current probe, once it is sent.
    answer: Option<MessageId>,
    /// When it was started for `spares_starting`, and when it came up for `restart_rate`.
    began: Option<Micros>,
    /// When it last exited or was killed.
    ended: Micros,
}

fn contains(set: u32, id: NodeId) -> bool {
    set >> id.0 & 1 == 1
}

fn entry(workers: &mut Vec<Worker>, id: NodeId) -> &mut Worker {
    workers.resize(workers.len().max(id.index() + 1), Worker::default());
    &mut workers[id.index()]
}

/// Hits when a worker is killed with fewer unanswered probes in a row than the threshold. It counts the messages
/// itself, ignoring the answers' contents and the kubelet's own count.
fn kills_only_hung(workers: &mut Vec<Worker>, world: &System, records: &Records) -> Option<Text> {
    let (current, slot) = (kubelet(world)?.round, world.slot(world.protocol().kubelet())?);
    for record in records {
        match &record.what {
            What::Sent { message, from, to, payload, .. } => match **payload {
                Message::Probe(_) => {
                    entry(workers, *to).count += 1;
                    entry(workers, *to).answer = None;
                }
                Message::Health { round, .. } if round == current => entry(workers, *from).answer = Some(*message),
                _ => {}
            },
            What::Delivered { message, from, .. } => {
                let answer = entry(workers, *from).answer.take_if(|answer| answer == message);
                // An answer is in time while the kubelet's timeout is still armed.
                if answer.is_some() && slot.timers.contains_key(&Timer::Timeout) {
                    entry(workers, *from).count = 0;
                }
            }
            What::Noted { note: Note::Kills(id, Cause::Liveness), .. }
                if entry(workers, *id).count < world.protocol().probing.threshold(&slot.disk).into() =>
            {
                let name = name(world, *id);
                return Some(text!(
                    "{name} was killed although it had answered in time.",
                    "{name} 按时作了答复，却被终止。"
                ));
            }
            _ => {}
        }
    }
    None
}

/// Whether data was lost, and the worker is neither starting nor about to start. After a loss, a start can end without
/// a note from the kubelet, so the monitors must look at the worker itself.
fn start_ended_unnoted(world: &System, id: NodeId) -> bool {
    let last = disk(world, id).incarnation;
    let is_new = |message: &Message| matches!(*message, Message::Start { incarnation, .. } if incarnation > last);
    world.last_data_loss().is_some()
        && !is_in(world, id, Phase::Starting)
        && !world.in_flight().values().any(|flight| flight.to == id && is_new(&flight.payload))
}

/// [`spares_starting`], except for a worker whose start is over.
fn spares_truly_starting(workers: &mut Vec<Worker>, world: &System, records: &Records) -> Option<Text> {
    for (_, note) in notes(records) {
        if let Note::Kills(id, _) = *note
            && start_ended_unnoted(world, id)
        {
            entry(workers, id).began = None;
        }
    }
    spares_starting(workers, world, records)
}

/// Hits when a starting worker is killed before its startup deadline.
fn spares_starting(workers: &mut Vec<Worker>, world: &System, records: &Records) -> Option<Text> {
    for (node, note) in notes(records) {
        match *note {
            Note::Starts(id) => entry(workers, id).began = Some(clock(world, node)),
            Note::Up(id) => entry(workers, id).began = None,
            Note::Kills(id, _) => {
                let took = entry(workers, id).began.map(|at| clock(world, node) - at);
                if let Some(took) = took.filter(|took| *took < world.protocol().probing.startup) {
                    let (name, took) = (name(world, id), short(took));
                    return Some(text!(
                        "{name} was killed after only {took}, while it was still starting.",
                        "{name} 仍在启动，才过了 {took} 就被终止。"
                    ));
                }
            }
            _ => {}
        }
    }
    None
}

/// [`restart_rate`], allowing for a kubelet that has lost data, and so may note one failure twice or miss that a worker
/// is up. `ended` is the set of workers that have ended since their last start.
fn restart_rate_despite_losses(
    (workers, ended): &mut (Vec<Worker>, u32),
    world: &System,
    records: &Records,
) -> Option<Text> {
    if world.last_data_loss().is_some() {
        let now = clock(world, world.protocol().kubelet());
        for (id, worker) in (0..).map(NodeId).zip(workers.iter_mut()) {
            if worker.began.is_none() && !contains(*ended, id) && is_in(world, id, Phase::Running) {
                worker.began = Some(now);
            }
        }
    }
    let found = restart_rate(workers, *ended, world, records);
    for (_, note) in notes(records) {
        match *note {
            Note::Kills(id, _) | Note::Exited(id) => *ended |= 1 << id.0,
            Note::Starts(id) => *ended &= !(1 << id.0),
            _ => {}
        }
    }
    found
}

/// Hits when a worker is restarted before half of its backoff has passed. `counted` is the set of workers whose latest
/// failure is already counted.
fn restart_rate(workers: &mut Vec<Worker>, counted: u32, world: &System, records: &Records) -> Option<Text> {
    let backoff = world.protocol().probing.backoff;
    for (node, note) in notes(records) {
        let now = clock(world, node);
        match *note {
            Note::Up(id) => entry(workers, id).began = Some(now),
            Note::Gone(id) => entry(workers, id).ended = now,
            Note::Kills(id, Cause::Planned) => *entry(workers, id) = Worker::default(),
            Note::Kills(id, _) | Note::Exited(id) if !contains(counted, id) => {
                let worker = entry(workers, id);
                let has_lasted = worker.began.take().is_some_and(|at| now - at >= backoff.reset);
                worker.count = if has_lasted { 1 } else { worker.count + 1 };
                worker.ended = now;
            }
            Note::Starts(id) => {
                let Worker { count, ended, .. } = *entry(workers, id);
                if (now - ended).0 < backoff.pause(count).0 / 2 {
                    let name = name(world, id);
                    return Some(text!(
                        "{name} has failed {count} times in a row, and was restarted too soon.",
                        "{name} 已连续失败 {count} 次，却被过早重启。"
                    ));
                }
            }
            _ => {}
        }
    }
    None
}

/// Hits when the set `starting` grows beyond the limit on concurrent starts.
fn admission(starting: &mut u32, world: &System, records: &Records) -> Option<Text> {
    for (node, note) in notes(records) {
        match *note {
            Note::Up(id) | Note::Kills(id, _) | Note::Exited(id) => *starting &= !(1 << id.0),
            Note::Starts(id) => {
                // First drop the starts that a loss of data has ended without a note.
                for other in (0..world.protocol().workers).map(NodeId) {
                    let is_awaited = record(world, other).is_some_and(|child| child.status == Status::Starting);
                    if !is_awaited && start_ended_unnoted(world, other) {
                        *starting &= !(1 << other.0);
                    }
                }
                *starting |= 1 << id.0;
                let count = starting.count_ones();
                if count > world.protocol().probing.limit(disk(world, node)).into() {
                    return Some(text!("{count} workers are starting at once.", "{count} 个进程同时启动。"));
                }
            }
            _ => {}
        }
    }
    None
}
