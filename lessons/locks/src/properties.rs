//! The properties of the locks. Fencing keeps the data safe without clocks, while mutual exclusion holds only as long
//! as the clocks behave. Every waiter gets the lock in the end.

pub mod monitors;
#[cfg(test)]
mod tests;

use super::LocksLesson as This;
use super::setup::BROKEN;
use crate::protocol::{Fence, Locks, Mode, Reply, Request};
use engine::checks::linearizable::{Judged, Told, counter, recorded};
use engine::checks::{Monitor, Watch, sometimes};
use engine::i18n::Text;
use engine::sim::{Micros, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{given, stateful_monitor};
use monitors::{
    Freed, Served, exclusion, herd, lost_update, missing_update, out_of_turn, reissued_token, replaced_holder_refused,
    split_vote, stale_access, timing_breach, two_believe,
};

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Locks>] = &[
        Service::new("served")
            .only(|request: &Request| *request != Request::Look)
            .failing_with(|reply: &Reply| *reply == Reply::Failed),
        Service::of_stream("freed", monitors::turns),
    ];
    const PROMISES: &'static [Promise] = &[
        Promise::new("no-lost-update", "No write wipes out another worker's addition.", "写入不会抹掉其他节点的更新。"),
        Promise::new(
            "no-stale-access",
            "The storage accepts no old token after a newer one.",
            "存储接受新令牌之后，不再接受旧令牌。",
        ),
        Promise::new(
            "exclusion",
            "If clocks and servers behave, no two workers hold a valid lease at once.",
            "只要时钟和服务器正常，就不会有两个节点同时持有有效租约。",
        ),
    ];
    const REQUEST_BYTES: usize = 64;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["ttl_ms" = 1_000, "check" = "off", "lock_delay_ms" = 500],
        given!["ttl_ms" = 1_000, "fence" = "stamp", "work_every_ms" = 2_000],
        given!["mode" = "queue", "watch" = "all", "workers" = 5],
        given!["mode" = "redlock", "fence" = "stamp", "ttl_ms" = 1_000, "restart_delay_ms" = 1_000],
    ];

    fn tolerance(world: &World<Locks>, _: Micros) -> Option<Tolerance<Locks>> {
        Some(crate::tolerance::declared(world.protocol()))
    }
    fn properties(params: &Params) -> Vec<Watch<Locks>> {
        let Locks { mode, fence, herd, .. } = Self::protocol(params);
        let mut all = safety();
        all.append(&mut outcomes());
        all.retain(|watch| match watch.id {
            "no-stale-access" => fence == Fence::Token,
            "no-lost-update" | "late-write" => fence != Fence::None,
            "lost-update" => fence == Fence::None,
            "one-holder" => mode != Mode::Redlock,
            "in-turn" => mode == Mode::Queue,
            "wakes-one" => mode == Mode::Queue && !herd,
            "nobody-wins" => mode == Mode::Redlock,
            _ => true,
        });
        all
    }
    /// Only the storage's fence protects the number, and it needs no clock.
    fn history_judge(params: &Params) -> Option<HistoryJudge<Locks>> {
        (Self::protocol(params).fence != Fence::None).then(HistoryJudge::linearizable::<Self>)
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Locks>>, limit: u64) -> Option<Judged> {
        let to_input = |request: &Request| match request {
            Request::Work | Request::Long => Some(((), counter::Input::Add(1))),
            Request::Look => Some(((), counter::Input::Read)),
        };
        let to_output = |reply: &Reply| match *reply {
            Reply::Added => Told::Answer(None),
            Reply::Value(value) => Told::Answer(Some(i128::from(value))),
            Reply::Failed => Told::Failed,
        };
        Some(kit::judged_counter(&counter::Counter::default(), &recorded(records, to_input, to_output), limit))
    }
}

/// A function that describes an event if a step shows it.
type Detector = fn(&World<Locks>, &[Record<Locks>]) -> Option<Text>;

/// A monitor without memory. All such monitors share one type, which keeps the page small.
fn stateless(detector: Detector) -> impl Monitor<Locks> {
    sometimes(detector)
}

#[rustfmt::skip]
fn safety() -> Vec<Watch<Locks>> {
    vec![
        Watch::always("no-stale-access", Text::new("Old tokens are refused", "旧令牌被拒绝"), Text::new(
            "The storage accepts no token after it has accepted a higher one.",
            "存储接受较大的令牌之后，不再接受较小的令牌。",
        ), stateful_monitor(stale_access)),
        Watch::always("no-lost-update", Text::new("No lost update", "更新不丢失"), Text::new(
            "Every accepted write raises the value by one.",
            "每次被接受的写入都使数值加一。",
        ), stateful_monitor(missing_update)).regardless(stateful_monitor(monitors::value_not_rising)),
        Watch::always("one-holder", Text::new("One holder, rising tokens", "持有者唯一，令牌递增"), Text::new(
            "The service records at most one holder. Its tokens rise, even across a crash.",
            "锁服务至多记录一个持有者。即使发生崩溃，令牌也严格递增。",
        ), stateful_monitor(reissued_token)),
        Watch::always("exclusion", Text::new("Exclusion, if timing holds", "时间假设成立时互斥"), Text::new(
            "No two holders count their leases as valid at once. The claim ends after drift above 0.5 % or a forced \
             expiry. For Redlock, it also ends after a server's clock jump or early restart.",
            "不会有两个持有者同时认为租约有效。漂移超过 0.5% 或租约被强制到期后，不再作此保证；\
             Redlock 服务器时钟跳变或过早重启后也是如此。",
        ), stateful_monitor(exclusion)).unless(stateless(timing_breach)).regardless(stateless(two_believe)),
        Watch::always("in-turn", Text::new("In turn", "按序持锁"), Text::new(
            "A worker takes the lock only when no lower entry is left in the queue.",
            "只有队列中不再有更小的条目时，工作节点才会持锁。",
        ), stateless(out_of_turn)),
        Watch::always("wakes-one", Text::new("One waiter is woken", "只唤醒一个"), Text::new(
            "The deletion of an entry wakes at most one waiter.",
            "删除一个条目至多唤醒一个等待者。",
        ), stateless(|_, records| herd(records, 2))),
    ]
}

#[rustfmt::skip]
fn outcomes() -> Vec<Watch<Locks>> {
    vec![
        Watch::sometimes("late-write", Text::new("A late write", "迟到的写入"), Text::new(
            "The storage refuses the write of a replaced holder.",
            "存储拒绝已被取代的持有者的写入。",
        ), stateless(replaced_holder_refused)),
        Watch::sometimes("lost-update", Text::new("A lost update", "更新丢失"), Text::new(
            "The unprotected storage accepts a write that is based on an outdated read.",
            "没有防护的存储接受了基于过时数据的写入。",
        ), stateless(lost_update)),
        Watch::sometimes("two-believe", Text::new("Two holders", "两个持有者"), Text::new(
            "An assumption fails, and two holders count their leases as valid at once.",
            "假设不再成立，两个持有者同时认为租约有效。",
        ), stateless(two_believe)),
        Watch::sometimes("nobody-wins", Text::new("Nobody wins", "无人胜出"), Text::new(
            "Competing workers take all keys, but none has a majority.",
            "相互竞争的工作节点占满了所有键，却都未占多数。",
        ), stateless(split_vote)),
        Watch::eventually("served", Text::new("Every waiter is served", "等待者终将获锁"), Text::new(
            "After the last fault or repair, every waiting worker gets the lock, and a job succeeds. \
             This assumes that a lease lasts long enough for a job. It is pending while a worker has waited for more than \
             about one and a half leases.",
            "最后一次故障或修复之后，每个等待者都会获得锁，并且有作业成功。前提是租约长到足以完成一个作业。只要有工作节点的等待超过约一个半租约，这条性质就尚未实现。",
        ), Served::default()),
        Watch::eventually("freed", Text::new("The lock is passed on", "锁终将转交"), Text::new(
            "A worker gets the lock, even if the last holder has crashed.",
            "即使上一个持有者已经崩溃，也会有工作节点获得锁。",
        ), Freed::default()),
    ]
}
