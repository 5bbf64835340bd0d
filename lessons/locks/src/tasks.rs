//! The tasks on locks: provoke a late write, two holders at once and a thundering herd, and break or build the rules.
//! The refutations are stored runs against beliefs such as "checking the lease before writing is enough".

use super::LocksLesson as This;
use super::facts::{added, believes, book, fault, is_backed, jumped, watches, worker, workers};
use super::properties::monitors::{breaks_timing, herd, late_write, lost_update, server_restarted, two_believe};
use crate::protocol::{Locks, Message, Note, Worker};
use engine::checks::Monitor;
use engine::sim::{Micros, NodeFault, Record, World};
use kit::session::{Refutation, Task};
use kit::{checklist, crashed, mistake, noted, task, when_remembered};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Locks>> {
    vec![
        task!("late-write",
            settings: ["variant" = "none", "mode" = "lease", "fence" = "token", "check" = "on"], |world, step| {
            milestone once noted(step, |_, note| matches!(note, Note::Decided(true)))
                => ("a holder checks its lease, and decides to write", "持有者检查租约后决定写入");
            milestone is_overtaken(world)
                => ("S accepts a newer token before a holder's write arrives", "持有者的写入到达之前，S 接受了更新的令牌");
            late_write(world, step).is_some() => ("S refuses that write", "S 拒绝这次写入");
        }),
        task!("slow-wire",
            settings: ["variant" = "none", "mode" = "lease", "fence" = "token", "check" = "on"], |world, step| {
            never matches!(fault(step), Some((_, NodeFault::Pause)))
                => ("no node has been paused in this run", "这次运行中没有节点被暂停过");
            milestone is_overtaken(world)
                => ("S accepts a newer token before a holder's write arrives", "持有者的写入到达之前，S 接受了更新的令牌");
            late_write(world, step).is_some() => ("S refuses that write", "S 拒绝这次写入");
        }),
        task!("two-believe", settings: ["variant" = "none", "mode" = "lease"], |world, step| {
            milestone world.ids().any(|id| believes(world, id)) => ("a worker holds the lock", "有工作节点持有锁");
            milestone has_false_holder(world)
                => ("a worker trusts a lock that it has lost (a false holder)", "有工作节点已失去锁，却仍然信任它（误认持锁）");
            two_believe(world, step).is_some() => ("two workers trust their leases at once", "两个工作节点同时信任各自的租约");
        }),
        task!("herd", settings: ["variant" = "none", "mode" = "queue", "watch" = "all", "workers" = 5], |world, step| {
            milestone watches(world).len() >= 4
                => ("four workers watch the holder: {} now", "四个节点监视持有者：现有 {} 个", watches(world).len());
            herd(step, 4).is_some() => ("the holder's entry is deleted, which wakes them all", "持有者的条目被删除，它们全被唤醒");
        }),
        task!("redlock-clock", settings: ["variant" = "none", "mode" = "redlock"], |world, step| {
            once jumped(world, step) => ("a server's clock jumps ahead", "有服务器的时钟向前跳变");
            milestone has_false_holder(world)
                => ("a worker trusts a lock that it has lost (a false holder)", "有工作节点已失去锁，却仍然信任它（误认持锁）");
            two_believe(world, step).is_some() => ("two workers trust their leases at once", "两个工作节点同时信任各自的租约");
        }),
        task!("redlock-amnesia",
            settings: ["variant" = "none", "mode" = "redlock", "restart_delay_ms" = 0], |world, step| {
            once server_restarted(world, step) => ("a server restarts", "有服务器重启");
            milestone has_false_holder(world)
                => ("a worker trusts a lock that it has lost (a false holder)", "有工作节点已失去锁，却仍然信任它（误认持锁）");
            two_believe(world, step).is_some() => ("two workers trust their leases at once", "两个工作节点同时信任各自的租约");
        }),
        task!("redlock-pause",
            settings: ["variant" = "none", "mode" = "redlock", "fence" = "token", "check" = "on"], |world, step| {
            never breaks_timing(world, step) => (
                "no server has restarted, no clock has jumped or drifted, and no lease was ended by hand",
                "没有服务器重启，时钟没有跳变或漂移，也没有手动结束租约"
            );
            milestone workers(world, Worker::holds).any(|id| !is_backed(world, id))
                => ("a holder's keys expire during its job", "持有者的键在作业期间到期");
            lost_update(world, step).is_some() => ("S accepts an outdated write", "S 接受了过时的写入");
        }),
        task!("break-token", settings: ["variant" = "no-token", "mode" = "lease", "fence" = "token"],
            breaks "no-stale-access"),
        task!("break-reads", settings: ["variant" = "writes-only", "mode" = "lease", "fence" = "token"],
            breaks "no-lost-update"),
        task!("break-lease", settings: ["variant" = "lease-from-reply", "mode" = "lease"], breaks "exclusion"),
        task!("break-release", settings: ["variant" = "release-unchecked", "mode" = "lease"], breaks "exclusion"),
        task!("break-recheck", settings: ["variant" = "no-recheck", "mode" = "queue"], breaks "exclusion"),
        task!("break-guid", settings: ["variant" = "no-guid", "mode" = "queue", "ttl_ms" = 10_000], |world, _| {
            milestone !book(world).entries.is_empty() => ("a worker's entry is first in the queue", "有工作节点的条目排在队首");
            is_behind_itself(world) => ("the same job has a second entry behind it", "同一个作业还有第二个条目排在后面");
            lasts Micros::from_s(11);
        }),
        task!("build-fence", settings: ["rule" = "fence", "variant" = "none", "mode" = "lease", "fence" = "token"],
            succeeds()),
        task!("build-queue", settings: ["rule" = "queue", "variant" = "none", "mode" = "queue", "watch" = "predecessor"],
            succeeds()),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Locks>> {
    vec![
        mistake!("check-first", script: "late-write", settings: [], |world, step| late_write(world, step).is_some()),
        mistake!("holder-knows", script: "holder-knows", settings: [],
            |_, step| noted(step, |_, note| matches!(note, Note::Lost))),
        mistake!("skew", script: "skew", settings: [], |world, step| added(world, step) && is_skewed(world)),
        mistake!("writes-suffice", script: "break-reads", settings: ["variant" = "writes-only"],
            breaks "no-lost-update"),
        mistake!("early-pause", script: "redlock-pause.tempting", settings: ["mode" = "redlock"],
            |_, step| noted(step, |_, note| matches!(note, Note::TooLate))),
        mistake!("my-turn", script: "break-recheck", settings: ["variant" = "no-recheck", "mode" = "queue"],
            breaks "in-turn"),
        mistake!("thread-lock", script: "thread-lock", settings: [], when_remembered(succeeds_after_crash)),
        mistake!("consensus", script: "break-token", settings: ["variant" = "no-token"], breaks "no-lost-update"),
    ]
}

fn succeeds() -> impl Monitor<Locks> {
    checklist!(|world, step| {
        added(world, step) => ("a job succeeds", "有作业成功");
    })
}

/// Whether the storage has accepted a newer token than that of a holder, or of a write on its way.
fn is_overtaken(world: &World<Locks>) -> bool {
    let highest = world.slot(world.protocol().storage()).map_or(0, |slot| slot.disk.store.highest);
    world.in_flight().values().any(|it| matches!(*it.payload, Message::Write(access, _) if access.token < highest))
        || workers(world, Worker::holds).filter_map(|id| worker(world, id)).any(|node| node.token < highest)
}

/// Whether a worker trusts its lease, although no majority of the lock servers counts it as the holder.
fn has_false_holder(world: &World<Locks>) -> bool {
    world.ids().any(|id| believes(world, id) && !is_backed(world, id))
}

fn is_behind_itself(world: &World<Locks>) -> bool {
    match &book(world).entries[..] {
        [first, rest @ ..] => rest.iter().any(|entry| entry.owner == first.owner),
        [] => false,
    }
}

/// Whether the lock service's clock is off by more than a lease.
fn is_skewed(world: &World<Locks>) -> bool {
    let service = world.slot(Locks::SERVICE);
    service.is_some_and(|slot| slot.clock.offset_us(world.now()).unsigned_abs() > world.protocol().ttl.0)
}

fn succeeds_after_crash(has_crashed: &mut bool, world: &World<Locks>, step: &[Record<Locks>]) -> bool {
    *has_crashed |= crashed(step);
    *has_crashed && added(world, step)
}
