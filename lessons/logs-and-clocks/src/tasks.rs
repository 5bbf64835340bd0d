//! The tasks on clocks: list a receipt before its payment, create concurrent events, pull hybrid clocks ahead, make a
//! backup count money twice, and break or build the rules. The refutations are stored runs against common mistakes. In
//! the texts, L is the collector.

use crate::ClocksLesson as This;
use crate::properties::{ahead_us, concurrent_pair, has_collected, newest_pair, written};
use crate::protocol::{Clocks, Entry, Event, Message, Note, Order, PAYMENT, Standing, is_consistent, span_us};
use crate::story::{lists_receipt, offset_us, sorts_by};
use crate::view::{backup, clocks, collected};
use engine::sim::{Micros, NodeId, Record, World};
use kit::session::{Refutation, Task};
use kit::{Memory, mistake, noted, sent, task, when_remembered};

/// The least difference between the Lamport times of two concurrent events in the task "apart".
const APART: u32 = 3;
/// This many payments are enough for news to get from every bank to every other.
const PAYMENTS_MAX: usize = 4;
/// How far a hybrid time must be ahead of its bank's clock in the task "carried".
const CARRIED_US: i64 = 300_000;
const HOUR_US: i64 = 3_600_000_000;
/// A gap between two arrivals at the collector that ordinary delays cannot explain.
const LATE: Micros = Micros::from_ms(200);
/// Nobody would call two events this far apart simultaneous.
const LONG_US: u64 = 3_000_000;

/// The tasks; their words are in the prose under `task.<id>`.
#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Clocks>> {
    vec![
        task!("time-travel", settings: ["mode" = "counters", "variant" = "none"], |world, step| {
            clocks_behind(world) == 0 => ("no clock is behind: {} now", "没有偏慢的时钟：现在是 {}", clocks_behind(world));
            sorts_by(world, Order::Clock) => ("L sorts by time", "L 按时间排序");
            lists_receipt(world, Standing::Early) => ("a receipt is listed before its payment", "一条收款排在对应的付款之前");
            has_collected(step) => ("L gets an entry while all this holds", "以上都成立时，L 收到一个条目");
        }),
        task!("hole", settings: ["mode" = "counters", "variant" = "none"], |world, _| {
            milestone collected(world).is_some_and(|disk| disk.log.receipts() > 0) => ("L has a receipt", "L 有一条收款");
            lists_receipt(world, Standing::Orphan) => ("L lacks its payment", "L 没有对应的付款");
            lasts Micros::from_s(1);
        }),
        task!("apart", settings: ["mode" = "counters", "variant" = "none"], |world, step| {
            milestone newest_pair(world, 0).is_some()
                => ("L's newest entry is concurrent with another", "L 的最新条目与另一条并发");
            concurrent_pair(world, step, APART).is_some()
                => ("their Lamport times differ by 3 or more", "两者的 Lamport 时间至少相差 3");
        }),
        task!("all-know", settings: ["mode" = "counters", "variant" = "none", "nodes" = 3], |world, _, it: Payments| {
            never it.count > PAYMENTS_MAX => ("at most 4 payments: {} now", "至多 4 次付款：现在是 {}", it.count);
            banks_failing(world, knows_all) == 0
                => ("no bank has a 0 in its vector: {} now", "没有向量中含 0 的银行：现在是 {}", banks_failing(world, knows_all));
        }),
        task!("break-receive", settings: ["mode" = "counters", "variant" = "receive-ignored"], breaks "causes-first"),
        task!("break-restart", settings: ["mode" = "counters", "variant" = "restart-forgets"], breaks "causes-first"),
        task!("carried", settings: ["mode" = "hybrid", "variant" = "none", "bound_ms" = 500], |world, step| {
            milestone most_ahead_us(world).is_some()
                => ("a bank whose clock is right writes an entry", "一家时钟准确的银行写下条目");
            writes_ahead(world, step, CARRIED_US) => (
                "as it writes, its hybrid time is 300 ms or more ahead: {} now", "写下时，它的混合时间至少超前 300 ms：现在是 {}",
                most_ahead_us(world).unwrap_or(0) / 1_000
            );
        }),
        task!("break-bound", settings: ["mode" = "hybrid", "variant" = "believes-all", "bound_ms" = 500],
            breaks "near"),
        task!("too-much", settings: ["mode" = "backup", "variant" = "none"], |world, step| {
            milestone collected(world).is_some_and(|disk| disk.line > 0 || !disk.cut.is_empty())
                => ("L makes a backup", "L 做出备份");
            may_change_backup(step) && excess(world) >= 2 * PAYMENT
                => ("it holds 20 or more too much: {} now", "至少多出 20：现在是 {}", excess(world));
        }),
        task!("break-vector", settings: ["mode" = "counters", "variant" = "vector-pruned"], breaks "vector-exact"),
        task!("break-once", settings: ["mode" = "counters", "variant" = "sends-once"], |world, step| {
            milestone collected(world).is_some_and(|disk| !disk.log.is_empty())
                => ("L has an entry of a bank", "L 有某家银行的一个条目");
            has_collected(step) && banks_failing(world, has_no_gap) > 0
                => ("L lacks an earlier entry of that bank", "L 缺少这家银行更早的条目");
        }),
        task!("break-equal", settings: ["mode" = "hybrid", "variant" = "equal-not-counted", "bound_ms" = 500],
            breaks "hybrid-first"),
        task!("drag", settings: ["mode" = "hybrid", "variant" = "believes-all", "nodes" = 3], |world, _| {
            wrong_clocks(world) == 1 => ("exactly one clock is wrong: {} now", "恰好一个时钟不准：现在是 {}", wrong_clocks(world));
            banks_failing(world, is_dragged) == 0 => (
                "no bank's hybrid time is less than a minute ahead: {} now", "没有混合时间超前不足一分钟的银行：现在是 {}",
                banks_failing(world, is_dragged)
            );
        }),
        task!("impossible-past", settings: ["mode" = "backup", "variant" = "none"], |world, step| {
            milestone once moves_cut(step) => ("L backs up a single bank", "L 单独备份某家银行");
            moves_cut(step) && collected(world).is_some_and(|disk| !is_consistent(&disk.log, &disk.cut))
                => ("the resulting cut has a receipt without its payment", "所得的割集中有收款，却没有对应的付款");
        }),
        task!("twice", settings: ["mode" = "backup", "variant" = "cut-by-own-wall"], breaks "money"),
        task!("build-count",
            settings: ["rule" = "count", "mode" = "counters", "variant" = "none", "nodes" = 3], |world, step| {
            written(world, step).is_some_and(|entry| matches!(entry.event, Event::WasPaid { .. }))
                => ("a bank is paid", "一家银行收到付款");
        }),
    ]
}

/// The refutations, in the order of the prose.
#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Clocks>> {
    vec![
        mistake!("sort-by-time", script: "sort-by-time", settings: [], kit::when(is_reversed)),
        mistake!("smaller-is-earlier", script: "apart", settings: [], solves "apart"),
        mistake!("same-time", script: "same-time", settings: [],
            |world, step| wrong_clocks(world) == 0 && relates(world, step, are_concurrent_and_far_apart)),
        mistake!("first-come", script: "first-come", settings: [], when_remembered(cause_came_late)),
        mistake!("not-in-log", script: "hole", settings: [], solves "hole"),
        mistake!("own-harm", script: "own-harm",
            settings: ["mode" = "hybrid", "variant" = "believes-all"], |world, step| {
            writes_ahead(world, step, HOUR_US / 2)
        }),
        mistake!("same-moment", script: "same-moment", settings: ["mode" = "backup"],
            |world, step| may_change_backup(step) && excess(world) >= PAYMENT),
        mistake!("ntp-is-enough", script: "ntp-is-enough", settings: ["latency_ms" = 1], kit::when(is_reversed)),
        mistake!("log-shows-fault", script: "log-shows-fault", settings: [], |world, _| {
            world.protocol().bank_ids().any(|bank| world.node(bank).is_none() && is_paid_unseen(world, bank))
        }),
    ]
}

#[derive(Clone, Hash, Default)]
struct Payments {
    count: usize,
}

impl Memory<Clocks> for Payments {
    fn observe(&mut self, _: &World<Clocks>, step: &[Record<Clocks>]) {
        self.count += sent(step).filter(|(_, message)| matches!(message, Message::Payment { .. })).count();
    }
}

fn clocks_behind(world: &World<Clocks>) -> usize {
    world.slots().iter().filter(|slot| slot.clock.offset_us(world.now()) < 0).count()
}

fn wrong_clocks(world: &World<Clocks>) -> usize {
    world.slots().iter().filter(|slot| slot.clock.offset_us(world.now()) != 0).count()
}

/// How many banks do not satisfy the predicate.
fn banks_failing(world: &World<Clocks>, is: fn(&World<Clocks>, NodeId) -> bool) -> usize {
    let banks = world.protocol().bank_ids();
    banks.filter(|bank| !is(world, *bank)).count()
}

fn knows_all(world: &World<Clocks>, bank: NodeId) -> bool {
    !clocks(world, bank).vector.contains(&0)
}

fn is_dragged(world: &World<Clocks>, bank: NodeId) -> bool {
    clocks(world, bank).hybrid.time_us >= span_us(world.now() + Micros::from_s(60))
}

fn has_no_gap(world: &World<Clocks>, bank: NodeId) -> bool {
    collected(world).is_none_or(|disk| disk.log.count_of(bank) >= disk.log.last_of(bank) as usize)
}

/// Whether a bank whose clock is right stamps an event with a hybrid time at least `by_us` ahead.
fn writes_ahead(world: &World<Clocks>, step: &[Record<Clocks>], by_us: i64) -> bool {
    written(world, step).is_some_and(|entry| ahead_us(entry) >= by_us && offset_us(world, entry.bank) == 0)
}

/// The largest lead of hybrid time over wall-clock time in the last entries of the banks whose clocks are right.
fn most_ahead_us(world: &World<Clocks>) -> Option<i64> {
    let right = world.protocol().bank_ids().filter(|bank| offset_us(world, *bank) == 0);
    right.filter_map(|bank| world.slot(bank)?.disk.log.last().map(ahead_us)).max()
}

/// By how much the backup's total exceeds the real total.
fn excess(world: &World<Clocks>) -> i64 {
    backup(world).map_or(0, |backup| backup.too_much())
}

fn may_change_backup(step: &[Record<Clocks>]) -> bool {
    noted(step, |_, note| !matches!(note, Note::Wrote { .. }))
}

fn moves_cut(step: &[Record<Clocks>]) -> bool {
    noted(step, |_, note| matches!(note, Note::CutMoved))
}

/// Whether the collector has new entries, and a log sorted by time in which a bank is paid before the other pays.
fn is_reversed(world: &World<Clocks>, records: &[Record<Clocks>]) -> bool {
    let is_new = has_collected(records) && sorts_by(world, Order::Clock);
    is_new && lists_receipt(world, Standing::Early)
}

/// Whether any entry has this relation to a newly collected one.
fn relates(world: &World<Clocks>, records: &[Record<Clocks>], relation: fn(&Entry, &Entry) -> bool) -> bool {
    let disk = collected(world).filter(|_| has_collected(records));
    disk.is_some_and(|disk| disk.log.last().is_some_and(|newest| disk.log.iter().any(|entry| relation(entry, newest))))
}

/// Whether a cause reaches the collector long after its effect. `collected_at` is the time of the previous arrival.
fn cause_came_late(collected_at: &mut Micros, world: &World<Clocks>, step: &[Record<Clocks>]) -> bool {
    let is_late = world.now() - *collected_at >= LATE;
    if has_collected(step) {
        *collected_at = world.now();
    }
    is_late && relates(world, step, |entry, newest| entry.causes().any(|cause| newest.is(cause)))
}

fn are_concurrent_and_far_apart(one: &Entry, other: &Entry) -> bool {
    one.stamp.is_concurrent(&other.stamp) && one.clock_us.abs_diff(other.clock_us) >= LONG_US
}

/// Whether the collected log has a payment to this bank without the receipt, although the money arrived.
fn is_paid_unseen(world: &World<Clocks>, bank: NodeId) -> bool {
    let last = world.slot(bank).and_then(|slot| slot.disk.log.last());
    let Some(Event::WasPaid { by, entry }) = last.map(|last| last.event) else { return false };
    collected(world)
        .is_some_and(|disk| disk.log.find((by, entry)).is_some() && disk.log.receipts_of((by, entry)).is_empty())
}
