//! The properties of the clocks: Lamport and hybrid times grow from cause to effect, vectors count the causes exactly,
//! snapshots are consistent, and the collector gets every entry in the end.
//!
//! An entry is identified by its bank and its number. `collected` is the collector's disk. Its backup is either the
//! first `line` entries of its sorted log, or a `cut`: a number of entries for each bank.

mod claims;
mod released;
#[cfg(test)]
mod tests;

use super::ClocksLesson;
use super::ClocksLesson as This;
use super::setup::BROKEN;
use super::view::{backup, collected};
use crate::protocol::{Clocks, Entry, Event, Message, Note};
use claims::WhileIntact;
use engine::checks::{Watch, sometimes};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Power, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Lesson, Params, Tolerance};
use kit::{Setting, find_in_notes, flight_scan, given, noted, notes, progress_monitor, stateful_monitor};

/// Copying an entry counts as this many times the work of reading one.
const COPY_COST: usize = 4;

impl Claims for ClocksLesson {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const TOLERATE_WIPES: &'static [&'static str] = &["near"];
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "causes-first",
            "A cause has a smaller Lamport time than its effect.",
            "按 Lamport 时间，原因总是早于结果。",
        ),
        Promise::new(
            "hybrid-first",
            "A cause has a smaller hybrid time than its effect.",
            "按混合时间，原因总是早于结果。",
        ),
    ];
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[given!["nodes" = 6, "act_ms" = 1000]];

    const REQUEST_BYTES: usize = 16;
    const REQUEST_WORK: u64 = 80;

    /// A report copies every unconfirmed entry, and the trace keeps the copies.
    fn step_work(world: &World<Clocks>) -> u64 {
        let clocks = world.protocol();
        let disks = || world.slots().iter().map(|slot| &slot.disk);
        let unconfirmed =
            disks().take(clocks.banks.into()).map(|disk| disk.log.len().saturating_sub(disk.confirmed as usize));
        let reports = world.in_flight().values().map(|flight| match &*flight.payload {
            Message::Entries(entries) => entries.len(),
            _ => 0,
        });
        let copied = unconfirmed.chain(reports).max().unwrap_or(0);
        let read = if clocks.backs_up { entries_read(world) } else { 0 };
        flight_scan(world) + (COPY_COST * copied + read) as u64
    }

    fn properties(params: &Params) -> Vec<Watch<Clocks>> {
        properties(&Self::protocol(params))
    }

    fn tolerance(world: &World<Clocks>, pace: Micros) -> Option<Tolerance<Clocks>> {
        Some(crate::tolerance::declared(world, pace))
    }
}

/// How many entries a step may read: those in the backup, if the index knows them. Otherwise, and during a snapshot,
/// it may read a whole log.
fn entries_read(world: &World<Clocks>) -> usize {
    // The collector has `counts` only during a snapshot.
    let idle_collector = collected(world).filter(|disk| disk.counts.is_empty());
    let indexed = idle_collector.and_then(|disk| match disk.cut.is_empty() {
        true => disk.log.top(disk.order, disk.line).map(<[usize]>::len),
        false => Some(disk.cut.iter().map(|count| *count as usize).sum()),
    });
    let longest = world.slots().iter().map(|slot| slot.disk.log.len());
    indexed.or_else(|| longest.max()).unwrap_or(0)
}

/// The properties that the configuration guarantees for the clocks in its story, in their initial state.
pub fn properties(clocks: &Clocks) -> Vec<Watch<Clocks>> {
    let (is_hybrid, backs_up) = (clocks.bound.is_some(), clocks.backs_up);
    let mut all = every_property();
    all.retain(|watch| match watch.id {
        "causes-first" | "vector-exact" | "concurrent" => !is_hybrid && !backs_up,
        "hybrid-first" => is_hybrid || backs_up,
        "near" | "ahead" | "refused" => is_hybrid,
        "doubled" | "cut-consistent" | "money" | "conserved" => backs_up,
        _ => true,
    });
    all
}

// The clock that `time_falls` checks.
const LAMPORT: bool = false;
const HYBRID: bool = true;

#[rustfmt::skip]
fn every_property() -> Vec<Watch<Clocks>> {
    vec![
        Watch::always("causes-first", Text::new("Causes have smaller Lamport times", "原因的 Lamport 时间更小"), Text::new(
            "Every event has a greater Lamport time than the event before it at its bank, and than the payment that it received.",
            "每个事件的 Lamport 时间，都大于同一银行的上一个事件，也大于它所收到的付款。",
        ), WhileIntact::entries(stateful_monitor(claims::causes_first))).unless(stateful_monitor(claims::lost_cause))
            .with_goal(released::causes_first())
            .regardless(stateful_monitor(claims::time_falls::<LAMPORT>)),
        Watch::always("vector-exact", Text::new("Vectors are exact", "向量准确"), Text::new(
            "The vector of an event counts exactly those events that could have influenced it.",
            "事件的向量所计的，恰好是所有可能影响过它的事件。",
        ), WhileIntact::logs(stateful_monitor(claims::vector_exact))).unless(stateful_monitor(claims::lost_history))
            .with_goal(released::vector_exact()),
        Watch::always("hybrid-first", Text::new("Causes have smaller hybrid times", "原因的混合时间更小"), Text::new(
            "Every event has a greater hybrid time than the event before it at its bank, and than the payment that it received.",
            "每个事件的混合时间，都大于同一银行的上一个事件，也大于它所收到的付款。",
        ), WhileIntact::entries(stateful_monitor(claims::hybrid_first))).unless(stateful_monitor(claims::lost_cause))
            .with_goal(released::hybrid_first())
            .regardless(stateful_monitor(claims::time_falls::<HYBRID>)),
        Watch::always("near", Text::new("Hybrid times stay near the clock", "混合时间接近时钟"), Text::new(
            "No hybrid time is further ahead than the bound of the latest time that the bank's own clock has shown.",
            "混合时间超前于银行自己的时钟曾显示的最晚时间，不会超过上限。",
        ), stateful_monitor(claims::beyond_bound_despite_losses)).with_goal(released::within_bound()),
        Watch::always("conserved", Text::new("Money is conserved", "总额守恒"), Text::new(
            "Each receipt matches one payment, so the balances and the unreceived payments add up to the initial total.",
            "每笔收款都对应一笔付款，因此余额与尚未收到的付款之和等于初始总额。",
        ), sometimes(money_created)),
        Watch::always("cut-consistent", Text::new("Snapshots are consistent", "快照是一致的"), Text::new(
            "A completed snapshot includes the payment for every receipt in it.",
            "在完成的快照中，每条收款都有对应的付款。",
        ), stateful_monitor(claims::cut_consistent)).unless(stateful_monitor(claims::was_wiped)),
        Watch::always("money", Text::new("Snapshots conserve money", "快照中的总金额不变"), Text::new(
            "In a completed snapshot, the balances and the money in transit add up to the initial total.",
            "在完成的快照中，余额与在途金额之和等于初始总额。",
        ), WhileIntact::entries(stateful_monitor(claims::money))).unless(stateful_monitor(claims::was_wiped))
            .with_goal(released::money()),
        Watch::sometimes("effect-first", Text::new("Effect before cause", "结果早于原因"), Text::new(
            "By the clocks, a bank is paid before the other bank pays.",
            "按时钟的时间，一家银行先收到付款，另一家后付款。",
        ), sometimes(effect_first)),
        Watch::sometimes("concurrent", Text::new("Concurrent events", "并发事件"), Text::new(
            "The collector has two events of which neither could have influenced the other.",
            "收集器有两个事件，哪一个都不可能影响过另一个。",
        ), sometimes(concurrent)),
        Watch::sometimes("ahead", Text::new("Carried along", "被带着走"), Text::new(
            "A bank stamps an event with a later time than its own clock shows.",
            "一家银行给事件的时间，晚于它自己的时钟。",
        ), sometimes(ahead)),
        Watch::sometimes("refused", Text::new("A payment is refused", "付款被拒绝"), Text::new(
            "A bank does not believe the time of a payment.",
            "一家银行不相信付款带来的时间。",
        ), sometimes(refused)),
        Watch::sometimes("doubled", Text::new("Money that never was", "从未有过的钱"), Text::new(
            "A backup has more money than all banks together.",
            "备份中的钱，多于所有银行的总和。",
        ), sometimes(backup_has_excess)),
        Watch::eventually("complete", Text::new("The log is complete", "日志完整"), Text::new(
            "After the last fault, the collector gets every entry of every bank.",
            "最后一次故障之后，收集器会得到每家银行的每一个日志条目。",
        ), claims::UntilLoss(Default::default(), progress_monitor(|world, _| is_complete(world).then(|| Text::new(
            "The collector has every entry.",
            "收集器已有全部日志。",
        ))))).unless(stateful_monitor(claims::lost_entries)),
    ]
}

/// An entry in the log of its own bank.
pub fn entry_of(world: &World<Clocks>, (bank, number): (NodeId, u32)) -> Option<&Entry> {
    world.slot(bank)?.disk.log.find((bank, number))
}

/// The entry that a bank wrote in a step: a handler writes one at most.
pub fn written<'a>(world: &'a World<Clocks>, records: &[Record<Clocks>]) -> Option<&'a Entry> {
    let mut writers = notes(records).filter(|(_, note)| matches!(note, Note::Wrote { .. }));
    let (bank, _) = writers.next()?;
    world.slot(bank)?.disk.log.last()
}

/// Whether the collector has new entries since this step.
pub fn has_collected(records: &[Record<Clocks>]) -> bool {
    noted(records, |_, note| matches!(note, Note::Collected { .. }))
}

/// A receipt creates money if its payment is missing or was already received.
fn money_created(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let &Entry { bank, event, .. } = written(world, records)?;
    let Event::WasPaid { by, entry } = event else {
        return None;
    };
    let is_paid = entry_of(world, (by, entry)).is_some_and(|paid| paid.event == Event::Paid { to: bank });
    let receipts = world.slot(bank)?.disk.log.receipts_of((by, entry));
    (!is_paid || receipts.len() > 1).then(|| {
        text!(
            "B{bank} has received money, but the log of B{by} has no such payment.",
            "B{bank} 收到了一笔钱，B{by} 的日志中却没有这笔付款。"
        )
    })
}

fn effect_first(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let receipt = written(world, records)?;
    let Event::WasPaid { by, entry } = receipt.event else {
        return None;
    };
    let bank = receipt.bank;
    let payment = entry_of(world, (by, entry))?;
    (receipt.clock_us < payment.clock_us).then(|| {
        text!("By their clocks, B{bank} was paid before B{by} paid.", "按各自的时钟，B{bank} 先收到款，B{by} 后付款。")
    })
}

/// A newly collected entry and a concurrent one whose Lamport times differ by at least `apart`.
///
/// At each bank, the concurrent entries directly follow those that the new entry's vector counts. Their Lamport times
/// increase, so fewer than `2 * apart` of them are too close. The bank's last entry is tried too, in case of a gap.
pub fn concurrent_pair<'a>(world: &'a World<Clocks>, records: &[Record<Clocks>], apart: u32) -> Option<[&'a Entry; 2]> {
    if has_collected(records) { newest_pair(world, apart) } else { None }
}

/// Like [`concurrent_pair`], but the collector's newest entry may have arrived in an earlier step.
pub(crate) fn newest_pair(world: &World<Clocks>, apart: u32) -> Option<[&Entry; 2]> {
    let log = &collected(world)?.log;
    let newest = log.last()?;
    let known = world.protocol().bank_ids().zip(&newest.stamp.vector);
    let mut candidates = known.flat_map(|(bank, known)| {
        let first_unknown = known + 1;
        let numbers = (first_unknown..=first_unknown + 2 * apart).chain([log.last_of(bank)]);
        numbers.filter_map(move |number| log.find((bank, number)))
    });
    let other = candidates.find(|other| {
        other.stamp.is_concurrent(&newest.stamp) && other.stamp.time.abs_diff(newest.stamp.time) >= apart.into()
    })?;
    Some([newest, other])
}

fn concurrent(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let [newest, other] = concurrent_pair(world, records, 0)?;
    let (one, other) = (newest.bank, other.bank);
    Some(text!("An event at B{one} and one at B{other} are concurrent.", "B{one} 和 B{other} 各有一个事件，二者并发。"))
}

/// How far the hybrid time of an entry is ahead of its bank's own clock, in microseconds.
pub fn ahead_us(entry: &Entry) -> i64 {
    entry.stamp.hybrid.time_us - entry.clock_us
}

fn ahead(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let entry = written(world, records)?;
    let ms = ahead_us(entry) / 1_000;
    let bank = entry.bank;
    (ms > 0).then(|| {
        text!(
            "The hybrid time of B{bank} is {ms} ms ahead of its clock.",
            "B{bank} 的混合时间比它的时钟超前 {ms} 毫秒。"
        )
    })
}

fn refused(_: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    find_in_notes(records, |bank, note| match note {
        Note::Refused { by, .. } => Some(text!("B{bank} refuses a payment of B{by}.", "B{bank} 拒绝了 B{by} 的付款。")),
        _ => None,
    })
}

fn backup_has_excess(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let may_have_changed = noted(records, |_, note| {
        matches!(
            note,
            Note::Collected { .. } | Note::BackedUp(_) | Note::Sorts(_) | Note::SnapshotTaken | Note::CutMoved
        )
    });
    if !may_have_changed {
        return None;
    }
    let too_much = backup(world)?.too_much();
    (too_much > 0).then(|| text!("The backup has {too_much} too much.", "备份中多出了 {too_much}。"))
}

/// Whether the collector has every entry of every bank, once all have started.
pub fn is_complete(world: &World<Clocks>) -> bool {
    let clocks = world.protocol();
    let Some(collector) = world.slot(clocks.collector()) else {
        return false;
    };
    let has_begun = world.slots().iter().all(|slot| slot.power != Power::Off);
    let mut banks = clocks.bank_ids().zip(world.slots());
    has_begun && banks.all(|(bank, slot)| collector.disk.log.count_of(bank) >= slot.disk.log.len())
}
