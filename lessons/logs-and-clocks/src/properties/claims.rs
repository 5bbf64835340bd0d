//! The safety monitors for timestamps. They compare the entries in the banks' own logs, and remember whether a disk
//! was wiped: that bank then starts a new log, while the others still hold timestamps from the old one.
//!
//! An entry is identified by its bank and its number. Its direct *causes* are the bank's previous entry and, for a
//! receipt, the payment. A *cut* gives the number of each bank's entries that a snapshot includes. A function that
//! returns `Option<Text>` describes what it has found in this step, and a first `&mut` argument is its memory.

use super::super::view::{backup, collected};
use super::super::words::{hybrid, sorted_by};
use super::{entry_of, written};
use crate::protocol::{Clocks, Entry, Event, Log, Message, Note, Order, Stamp, includes, is_consistent, span_us};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, say, text};
use engine::sim::{Input, NodeFault, NodeId, Record, World};
use kit::{add_once, bilingual, data_loss, find_in_notes, inputs, noted};

/// The entry that was written in a step, with its direct causes; `None` once a disk was wiped.
fn new_entry_and_causes<'a>(
    wiped: &mut bool,
    world: &'a World<Clocks>,
    records: &[Record<Clocks>],
) -> Option<(&'a Entry, Vec<&'a Entry>)> {
    *wiped |= wipes(records);
    let entry = written(world, records).filter(|_| !*wiped)?;
    let causes = entry.causes().filter_map(|cause| entry_of(world, cause));
    Some((entry, causes.collect()))
}

/// Describes the violation that `entry` has no later time than its `cause`.
fn not_later_text(entry: &Entry, cause: &Entry, order: Order, time_of: impl Fn(&Entry) -> String) -> Text {
    let (bank, other) = (entry.bank, cause.bank);
    let (time, before) = (time_of(entry), time_of(cause));
    bilingual(|lang| {
        let clock = sorted_by(order, lang);
        if bank == other {
            say!(
                lang,
                "B{bank} gave its last event {clock} {before}. The next one came later, but has {time}.",
                "B{bank} 给上一个事件的时间是 {before}（{clock}），下一个事件在后，时间却是 {time}。"
            )
        } else {
            say!(
                lang,
                "B{other} paid at {clock} {before}. B{bank} received the money later, but noted {time}.",
                "B{other} 付款的时间是 {before}（{clock}），B{bank} 收款在后，记下的时间却是 {time}。"
            )
        }
    })
}

/// A cause whose Lamport time is not smaller.
pub fn causes_first(wiped: &mut bool, world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let (entry, causes) = new_entry_and_causes(wiped, world, records)?;
    let mut causes = causes.into_iter();
    let cause = causes.find(|cause| cause.stamp.time >= entry.stamp.time)?;
    let time_of = |entry: &Entry| entry.stamp.time.to_string();
    Some(not_later_text(entry, cause, Order::Lamport, time_of))
}

/// Finds an entry whose time is no later than that of its bank's previous entry. `last` keeps each bank's previous
/// entry, since a disk may lose it.
pub fn time_falls<const IS_HYBRID: bool>(
    last: &mut Vec<Entry>,
    _: &World<Clocks>,
    records: &[Record<Clocks>],
) -> Option<Text> {
    // The note has the times even if the write is lost. The fields that it lacks are not compared, and stay empty.
    let entry = &find_in_notes(records, |bank, note| match *note {
        Note::Wrote { event, time, hybrid } => {
            Some(Entry { bank, number: 0, event, clock_us: 0, stamp: Stamp { time, vector: Vec::new(), hybrid } })
        }
        _ => None,
    })?;
    let before = last.extract_if(.., |it| it.bank == entry.bank).last();
    last.push(entry.clone());
    let before = before?;
    let (new, old) = (&entry.stamp, &before.stamp);
    match IS_HYBRID {
        true => (new.hybrid <= old.hybrid)
            .then(|| not_later_text(entry, &before, Order::Hybrid, |it| hybrid(it.stamp.hybrid))),
        false => (new.time <= old.time)
            .then(|| not_later_text(entry, &before, Order::Lamport, |it| it.stamp.time.to_string())),
    }
}

/// A cause whose hybrid time is not smaller.
pub fn hybrid_first(wiped: &mut bool, world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let (entry, causes) = new_entry_and_causes(wiped, world, records)?;
    let mut causes = causes.into_iter();
    let cause = causes.find(|cause| cause.stamp.hybrid >= entry.stamp.hybrid)?;
    let time_of = |entry: &Entry| hybrid(entry.stamp.hybrid);
    Some(not_later_text(entry, cause, Order::Hybrid, time_of))
}

/// Finds a hybrid time that exceeds the latest wall-clock time in its bank's log by more than the bound.
pub fn beyond_bound(world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let bound = span_us(world.protocol().bound?);
    let entry = written(world, records)?;
    let log = &world.slot(entry.bank)?.disk.log;
    let latest = log.latest_clock_us()?;
    let ahead_us = entry.stamp.hybrid.time_us - latest;
    let (bank, ms, most) = (entry.bank, ahead_us / 1_000, bound / 1_000);
    (ahead_us > bound).then(|| {
        text!(
            "The hybrid time of B{bank} is {ms} ms ahead of its own clock. At most {most} ms are allowed.",
            "B{bank} 的混合时间比它自己的时钟超前 {ms} 毫秒，而上限是 {most} 毫秒。"
        )
    })
}

/// Like [`beyond_bound`], but also allows for the wall-clock times of lost writes, which the log lacks.
pub fn beyond_bound_despite_losses(
    lost_readings: &mut Vec<(NodeId, i64)>,
    world: &World<Clocks>,
    records: &[Record<Clocks>],
) -> Option<Text> {
    if let Some(loss) = data_loss(world, records).filter(|loss| !loss.is_wipe) {
        lost_readings.push((loss.node, world.slot(loss.node)?.clock.read(world.now())));
    }
    let found = beyond_bound(world, records)?;
    let entry = written(world, records)?;
    let least_us = entry.stamp.hybrid.time_us - span_us(world.protocol().bound?);
    let is_explained_by_lost_reading =
        lost_readings.iter().any(|&(bank, clock_us)| bank == entry.bank && clock_us >= least_us);
    (!is_explained_by_lost_reading).then_some(found)
}

/// Finds a vector that is not the element-wise maximum of its causes' vectors, with the event itself counted.
pub fn vector_exact(wiped: &mut bool, world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let (entry, causes) = new_entry_and_causes(wiped, world, records)?;
    let mut expected = vec![0; entry.stamp.vector.len()];
    for cause in causes {
        for (most, number) in expected.iter_mut().zip(&cause.stamp.vector) {
            *most = (*number).max(*most);
        }
    }
    expected[entry.bank.index()] = entry.number;
    let wrong = (0..expected.len()).find(|index| expected[*index] != entry.stamp.vector[*index])?;
    let (bank, counted_bank) = (entry.bank, wrong + 1);
    let (number, right) = (entry.stamp.vector[wrong], expected[wrong]);
    Some(text!(
        "In the vector of B{bank}, the number for B{counted_bank} is {number}. It should be {right}.",
        "在 B{bank} 的向量中，B{counted_bank} 的数是 {number}，而它应当是 {right}。"
    ))
}

fn wipes(records: &[Record<Clocks>]) -> bool {
    inputs(records).any(|input| matches!(input, Input::Node(_, NodeFault::RestartWiped)))
}

/// Hits in every step since a disk was wiped.
pub fn was_wiped(wiped: &mut bool, _: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    *wiped |= wipes(records);
    wiped.then(|| Text::new("a disk was wiped.", "有磁盘被清空了。"))
}

/// The kinds of data loss that a run has had.
#[derive(Clone, Default, Hash)]
pub struct Losses {
    /// Some disk was wiped.
    wiped: bool,
    /// A bank has lost entries.
    lost: bool,
}

/// Hits in every step since a disk was wiped, or a bank has lost entries.
pub fn lost_entries(
    Losses { wiped, lost }: &mut Losses,
    world: &World<Clocks>,
    records: &[Record<Clocks>],
) -> Option<Text> {
    *lost |= world.last_data_loss().is_some_and(|loss| loss.node != world.protocol().collector());
    let lost = lost.then(|| Text::new("a bank's disk lost entries.", "有银行的磁盘丢失了日志条目。"));
    was_wiped(wiped, world, records).or(lost)
}

/// Hits when an entry cannot be compared with its causes.
pub fn lost_cause(wiped: &mut bool, world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    was_wiped(wiped, world, records).or_else(|| {
        let mut causes = written(world, records)?.causes();
        let (bank, _) = causes.find(|cause| entry_of(world, *cause).is_none())?;
        Some(text!("the disk of B{bank} lost an entry.", "B{bank} 的磁盘丢了一个日志条目。"))
    })
}

/// Like [`lost_cause`], and also hits when a bank that has lost data writes an entry, whose vector cannot be checked.
pub(super) fn lost_history(
    (wiped, damaged): &mut (bool, Vec<NodeId>),
    world: &World<Clocks>,
    records: &[Record<Clocks>],
) -> Option<Text> {
    let unchecked = written(world, records).map(|entry| entry.bank).filter(|bank| damaged.contains(bank));
    data_loss(world, records).inspect(|loss| add_once(damaged, loss.node));
    lost_cause(wiped, world, records).or_else(|| {
        unchecked.map(|bank| text!("the disk of B{bank} lost an entry.", "B{bank} 的磁盘丢了一个日志条目。"))
    })
}

/// Suppresses a monitor's hits once a disk was wiped or a bank has lost entries, because the collector then cannot tell
/// new entries from old ones.
#[derive(Clone, Hash)]
pub struct UntilLoss<M>(pub Losses, pub M);

impl<M: Monitor<Clocks>> Monitor<Clocks> for UntilLoss<M> {
    fn observe(&mut self, world: &World<Clocks>, records: &[Record<Clocks>]) -> Signal {
        let Self(losses, monitor) = self;
        let is_lost = lost_entries(losses, world, records).is_some();
        match monitor.observe(world, records) {
            Signal::Hit(_) if is_lost => Signal::Quiet,
            signal => signal,
        }
    }
}

/// Suppresses those hits of a monitor that depend on lost entries. A bank reuses the number of a lost entry, so a
/// lookup by number could find the wrong event.
#[derive(Clone, Hash)]
pub struct WhileIntact<M> {
    monitor: M,
    needs_whole_log: bool,
    /// The nodes that have lost data.
    damaged: Vec<NodeId>,
    /// The payments that were on their way when their entries were lost.
    lost: Vec<(NodeId, u32)>,
}

impl<M> WhileIntact<M> {
    /// For a monitor that needs what a step has written, and the payment that it received.
    pub fn entries(monitor: M) -> Self {
        Self { monitor, needs_whole_log: false, damaged: Vec::new(), lost: Vec::new() }
    }

    /// For a monitor that also needs every earlier entry of the bank.
    pub fn logs(monitor: M) -> Self {
        Self { needs_whole_log: true, ..Self::entries(monitor) }
    }

    fn depends_on_lost_data(&self, entry: &Entry) -> bool {
        (self.needs_whole_log && self.damaged.contains(&entry.bank))
            || matches!(entry.event, Event::WasPaid { by, entry: number } if self.lost.contains(&(by, number)))
    }
}

impl<M: Monitor<Clocks>> Monitor<Clocks> for WhileIntact<M> {
    fn observe(&mut self, world: &World<Clocks>, records: &[Record<Clocks>]) -> Signal {
        let signal = self.monitor.observe(world, records);
        if let Some(loss) = data_loss(world, records) {
            add_once(&mut self.damaged, loss.node);
            for flight in world.in_flight().values() {
                if let Message::Payment { entry, .. } = *flight.payload
                    && entry_of(world, (flight.from, entry)).is_none()
                {
                    add_once(&mut self.lost, (flight.from, entry));
                }
            }
            return Signal::Quiet;
        }
        match signal {
            Signal::Hit(_) if written(world, records).is_some_and(|entry| self.depends_on_lost_data(entry)) => {
                Signal::Quiet
            }
            signal => signal,
        }
    }
}

/// Whether this step completes a snapshot, and no disk has been wiped.
fn completes_snapshot(wiped: &mut bool, records: &[Record<Clocks>]) -> bool {
    *wiped |= wipes(records);
    !*wiped && noted(records, |_, note| *note == Note::SnapshotTaken)
}

/// A bank that has a receipt in a cut without its payment. Another entry may have taken the payment's number.
fn unpaid(log: &Log, cut: &[u32]) -> Option<NodeId> {
    log.within(cut).find_map(|receipt| {
        let Event::WasPaid { by, entry } = receipt.event else {
            return None;
        };
        let payment = log.find((by, entry)).filter(|_| includes(cut, (by, entry)));
        payment.is_none_or(|paid| paid.event != Event::Paid { to: receipt.bank }).then_some(receipt.bank)
    })
}

/// A snapshot with a receipt whose payment is missing.
pub fn cut_consistent(wiped: &mut bool, world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    let disk = collected(world).filter(|_| completes_snapshot(wiped, records))?;
    let bank = match world.last_data_loss() {
        None => {
            let mut banks = world.protocol().bank_ids().zip(world.slots());
            banks.find(|(_, slot)| !is_consistent(&slot.disk.log, &disk.cut))?.0
        }
        // The write of this very snapshot was lost, so the disk still has an earlier cut.
        Some(_) if data_loss(world, records).is_some() => return None,
        // After an earlier loss, the banks' logs may differ from the collector's, so only the collector's is used.
        Some(_) => unpaid(&disk.log, &disk.cut)?,
    };
    Some(text!(
        "In the snapshot, B{bank} has received money that nobody has sent.",
        "在快照中，B{bank} 收到了一笔谁也没有付出的钱。"
    ))
}

/// A snapshot with the wrong total.
pub fn money(wiped: &mut bool, world: &World<Clocks>, records: &[Record<Clocks>]) -> Option<Text> {
    if !completes_snapshot(wiped, records) {
        return None;
    }
    let excess = backup(world)?.too_much();
    (excess != 0).then(|| text!("The total in the snapshot is off by {excess}.", "快照中的总金额相差 {excess}。"))
}
