//! The tasks on caches: provoke a refused store, a thundering herd, a stale read or an abandoned lease. Also the runs
//! that refute common mistakes, such as that a delete after each write is enough.

use crate::CacheLesson as This;
use crate::prices::{Floors, app, cache, open};
use crate::protocol::{CACHE, Lease, LookAside, Note, Reply, Request};
use engine::sim::{Input, Micros, NodeFault, Record, What, World};
use kit::session::{Refutation, Task};
use kit::{Memory, answers, inputs, mistake, task};

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<LookAside>> {
    vec![
        task!("refused", settings: ["variant" = "none", "database_deletes" = "off", "read_only" = "off"],
        |_, step, it: Progress| {
            never inputs(step).any(is_pause) => ("no node is paused, now or earlier", "没有节点被暂停过");
            milestone it.price > 0 => ("the price is raised", "价格涨过");
            it.has_refused_old_price => ("the cache refuses an older price", "缓存拒绝了更旧的价格");
        }),
        task!("herd", settings: ["variant" = "no-lease", "apps" = 4, "read_only" = "off"], |_, _, it: Progress| {
            it.has_deleted_a_price => ("a delete removes a cached price", "一次删除清掉了缓存的价格");
            it.herd_size() == 4
                => ("4 apps query the database ({} so far)", "4 个应用查询数据库（已有 {} 个）", it.herd_size());
        }),
        task!("two-queries", settings: ["variant" = "none", "read_only" = "on", "lifetime_ms" = 0], |_, step, it: Progress| {
            never step.iter().any(|record| record.crashed() == Some(CACHE)) => ("the cache never crashes", "缓存从未崩溃");
            it.querying_apps() >= 2
                => ("2 apps query the database ({} so far)", "2 个应用查询数据库（已有 {} 个）", it.querying_apps());
        }),
        task!("backwards", settings: ["variant" = "none", "database_deletes" = "off", "read_only" = "off"],
        |_, step, it: Progress| {
            milestone once reads_a_raise(step) => ("a read returns a raised price", "一次读取返回涨过的价格");
            it.has_gone_back => ("a read that begins afterwards returns an older one", "之后才开始的读取返回更旧的价格");
        }),
        task!("early-delete", settings: ["variant" = "delete-first", "database_deletes" = "off", "read_only" = "off"],
            breaks "fresh"),
        task!("blocked", settings: ["variant" = "lease-forever", "read_only" = "on"], |world, _| {
            is_lease_abandoned(world) => ("the holder of the lease will never use it", "租约的持有者不会再用它");
            open(world).any(|it| it.request == Request::Read) => ("a read is waiting", "有读取在等待");
            lasts Micros::from_s(5);
        }),
        task!("orphan", settings: ["variant" = "no-replay", "database_deletes" = "on", "read_only" = "off"],
            breaks "repair"),
        task!("build-fresh", settings: ["rule" = "fresh", "variant" = "none", "database_deletes" = "off", "read_only" = "off"],
        |_, step| {
            reads_a_raise(step) => ("a read returns a raised price", "一次读取返回涨过的价格");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<LookAside>> {
    vec![
        mistake!("delete-is-enough", script: "variant.no-lease", settings: ["variant" = "no-lease"], breaks "fresh"),
        mistake!("update", script: "variant.update-on-write", settings: ["variant" = "update-on-write"], breaks "fresh"),
        mistake!("linearizable", script: "backwards", settings: [], solves "backwards"),
    ]
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    /// The price of the latest write; zero before the first.
    price: u32,
    has_refused_old_price: bool,
    has_deleted_a_price: bool,
    /// The apps that have queried the database since the last delete of a price, as bits.
    querying: u8,
    /// For each open read, the highest price that a read had returned when it began.
    floors: Floors,
    /// Whether a read has returned an older price than a read that ended before it began.
    has_gone_back: bool,
}

impl Memory<LookAside> for Progress {
    fn observe(&mut self, _: &World<LookAside>, step: &[Record<LookAside>]) {
        let price_read = |reply| match reply {
            Reply::Read(price) => Some(price),
            Reply::Raised(_) => None,
        };
        for record in step {
            self.has_gone_back |= self.floors.record(record, price_read).is_some();
            if let What::Noted { note, .. } = record.what {
                self.note(note);
            }
        }
    }
}

impl Progress {
    fn querying_apps(&self) -> u32 {
        self.querying.count_ones()
    }

    /// The querying apps count as a herd only once a delete has emptied the cache.
    fn herd_size(&self) -> u32 {
        if self.has_deleted_a_price { self.querying_apps() } else { 0 }
    }

    fn note(&mut self, note: Note) {
        match note {
            Note::Wrote(price) => self.price = price,
            Note::Refused(price) => self.has_refused_old_price |= price < self.price,
            Note::Deleted(Some(_)) => (self.has_deleted_a_price, self.querying) = (true, 0),
            Note::Queried(app, _) => self.querying |= 1 << app.0,
            _ => {}
        }
    }
}

/// Whether the holder of the lease is down, or has forgotten it in a crash.
fn is_lease_abandoned(world: &World<LookAside>) -> bool {
    let holds = |it: Lease| app(world, it.holder).is_some_and(|app| app.open.contains_key(&it.op));
    cache(world).lease.is_some_and(|lease| !holds(lease))
}

fn is_pause(input: &Input) -> bool {
    matches!(input, Input::Node(_, NodeFault::Pause))
}

fn reads_a_raise(step: &[Record<LookAside>]) -> bool {
    const ABOVE_INITIAL_PRICE: u32 = 11;
    answers(step).any(|(.., reply)| matches!(reply, Some(Reply::Read(ABOVE_INITIAL_PRICE..))))
}
