//! The claims: every update counts exactly once, and the replicas converge. Linearizability is not claimed.
//!
//! A `Count` is a pair of sums, of additions and of subtractions. `zip` combines two counts part by part, and one
//! `covers` another if neither of its sums is smaller. A replica counts its clients' updates in its own *slot*.
//!
//! The monitors compare the disks with a `Ledger` of the run: the disks must hold at least what was confirmed, and at
//! most what was requested. A wiped disk can destroy the only copy of an update. `unless` then withdraws the guarantee,
//! and `regardless` still reports whether the update is really gone. A wiped replica can also count a request again,
//! which is treated in the same way.

mod history;
mod released;
mod repeats;
#[cfg(test)]
mod tests;

use super::CountersLesson as This;
use super::cluster::{R1, Record, World, agree, disks, own, surviving, total};
use super::setup::BROKEN;
use super::words::count;
use crate::protocol::{Count, Counters, Mode, Note, Reply, Request, Variant};
use engine::checks::linearizable::counter::{Counter as Model, Input as Call};
use engine::checks::linearizable::{Judged, Told, judged, recorded};
use engine::checks::{Monitor, Signal, Watch, sometimes};
use engine::explore::{Planned, random};
use engine::i18n::{Text, text};
use engine::protocols::register::Key;
use engine::sim::{Input, MessageId, Micros, NodeFault, NodeId, Random, What};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Tolerance};
use kit::{Setting, flight_scan, given, inputs, noted, stateful_monitor, wiped};
use repeats::{Repeats, counted_again};

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const TOLERATE_WIPES: &'static [&'static str] = &["no-lost-add", "never-over", "own-slot", "grows"];
    const PROMISES: &'static [Promise] = &[Promise::new(
        "no-lost-add",
        "Merging the replicas loses no confirmed update.",
        "合并各副本不会丢失已确认的更新。",
    )];
    const REQUEST_BYTES: usize = 200;
    const SAFE_OPTIONS: &'static [&'static [Setting]] = &[
        given!["gossip" = "pull", "nodes" = 2, "clients" = 3, "kind" = "g"],
        given!["gossip" = "both", "lies" = "flips", "checksum" = "on"],
        given!["mode" = "delta", "nodes" = 3, "fan" = "all", "lies" = "flips", "checksum" = "on"],
        given!["mode" = "op", "nodes" = 3, "write_every_ms" = 900],
    ];

    /// Checksums reveal flipped bits, and no other lie.
    fn is_unsafe_on_purpose(params: &Params) -> bool {
        let counters = Self::protocol(params);
        counters.lies > u16::from(counters.checksum)
    }
    fn properties(params: &Params) -> Vec<Watch<Counters>> {
        let mut all = safety_properties();
        all.extend([
            Watch::sometimes(
                "apart",
                Text::new("Replicas disagree", "副本出现分歧"),
                Text::new(
                    "Two replicas would answer a read differently, so reads are not linearizable.",
                    "两个副本对读取会给出不同的答复，因此读取不是可线性化的。",
                ),
                sometimes(|world, _| apart(world)),
            ),
            Watch::sometimes(
                "together-again",
                Text::new("They agree again", "重新达成一致"),
                Text::new(
                    "All replicas hold the same counter after a disagreement.",
                    "出现分歧之后，所有副本的计数器重新相同。",
                ),
                stateful_monitor(together_again),
            ),
            Watch::eventually(
                "converge",
                Text::new("Replicas converge", "副本收敛"),
                Text::new(
                    "After the last fault and the last update, all replicas reach the sum of the updates that are still on some disk.",
                    "最后一次故障和最后一次更新之后，所有副本都会得到仍保存在磁盘上的全部更新之和。",
                ),
                Converge::default(),
            )
            .unless(stateful_monitor(counted_again)),
        ]);
        let counters = Self::protocol(params);
        all.retain(|watch| match watch.id {
            "own-slot" => counters.has_slots(),
            // With automatic additions there is no last update.
            "converge" => counters.write_every == Micros::ZERO,
            _ => true,
        });
        all
    }

    /// Half of the random plans wipe the last replica, if states or deltas can refill it. It must have no client, since
    /// a retry after a wipe could count twice.
    fn further_faults(params: &Params, setting: &random::Setting, random: &mut Random) -> Vec<Planned> {
        let counters = Self::protocol(params);
        let last_replica = NodeId(counters.replicas - 1);
        // Client k uses replica k.
        let has_no_client = counters.clients <= last_replica.0;
        let wipes = counters.has_slots() && has_no_client && random.below(2) == 0;
        match wipes {
            true => wiped(last_replica, Micros(random.below(setting.faults_for.0))).into(),
            false => Vec::new(),
        }
    }

    /// Estimates the cost of a step. It grows as wiped disks leave entries behind, and as outboxes fill up.
    fn step_work(world: &World) -> u64 {
        const USUAL_ENTRIES: u64 = 80;
        const WORK_PER_ENTRY: u64 = 4;
        const AMOUNTS_PER_ENTRY: usize = 64;
        let sizes = disks(world).map(|(_, disk)| {
            disk.counter.slots().len()
                + disk.sessions.len()
                + disk.applied.len()
                + disk.outbox.amounts.len() / AMOUNTS_PER_ENTRY
        });
        WORK_PER_ENTRY * (sizes.sum::<usize>() as u64).saturating_sub(USUAL_ENTRIES) + flight_scan(world)
    }

    fn history_judge(_: &Params) -> Option<HistoryJudge<Counters>> {
        Some(HistoryJudge::new(history::impossible_read).until(history::ends_promise))
    }

    fn linearizable(records: &mut dyn Iterator<Item = &Record>, limit: u64) -> Option<Judged> {
        let call = |request: &Request| Some((Key(0), request.amount().map_or(Call::Read, Call::Add)));
        let output = |reply: &Reply| match reply {
            Reply::Counted(_) => Told::Answer(None),
            Reply::Value(value) => Told::Answer(Some(i128::from(*value))),
        };
        Some(judged(&Model::default(), &recorded(records, call, output), limit))
    }

    fn tolerance(world: &World, pace: Micros) -> Option<Tolerance<Counters>> {
        Some(crate::tolerance::declared(world, pace))
    }
}

fn safety_properties() -> Vec<Watch<Counters>> {
    vec![
        Watch::always(
            "no-lost-add",
            Text::new("No update is lost", "更新不会丢失"),
            Text::new(
                "The merge of all disks includes every confirmed update, unless its only copy was wiped.",
                "合并所有磁盘的结果包含每一次已确认的更新，除非它仅有的一份已被清空。",
            ),
            stateful_monitor(no_lost_add),
        )
        .unless(stateful_monitor(only_copy_wiped))
        .regardless(stateful_monitor(lost_for_good)),
        Watch::always(
            "never-over",
            Text::new("Nothing counts twice", "不会重复计数"),
            Text::new(
                "No replica has added or subtracted more than the clients requested.",
                "任何副本加上或减去的总量都不超过客户端请求的总量。",
            ),
            stateful_monitor(over_beyond_repeats),
        )
        .with_goal(released::nothing_twice())
        .unless(stateful_monitor(counted_again))
        .regardless(stateful_monitor(never_over)),
        Watch::always(
            "own-slot",
            Text::new("The owner is never behind", "所有者不会落后"),
            Text::new(
                "No replica holds more in a slot that is still in use than the slot's owner has on disk.",
                "在仍在使用的槽位中，任何副本的计数都不超过该槽位所有者磁盘上的计数。",
            ),
            sometimes(own_slot),
        ),
        Watch::always(
            "grows",
            Text::new("Counts only grow", "计数只增不减"),
            Text::new(
                "A replica's sums of additions and of subtractions never fall while it keeps its disk.",
                "只要磁盘还在，副本的加法总量和减法总量都不会下降。",
            ),
            stateful_monitor(grows),
        )
        .unless(stateful_monitor(counts_wiped)),
    ]
}

/// The sums of all updates in a run.
#[derive(Clone, Hash, Default)]
pub struct Ledger {
    /// The updates that clients have sent.
    pub begun: Count,
    /// The updates that replicas have confirmed.
    confirmed: Count,
    /// The updates whose confirmation has reached a client.
    answered: Count,
    /// The updates that were lost with wiped disks.
    wiped: Count,
}

impl Ledger {
    pub fn observe(&mut self, world: &World, records: &[Record]) {
        for record in records {
            let (sum, amount) = match record.what {
                What::Invoked { request, .. } => (&mut self.begun, request.amount().unwrap_or(0)),
                What::Noted { note: Note::Counted(amount), .. } => (&mut self.confirmed, amount),
                What::Replied { reply: Some(Reply::Counted(amount)), .. } => (&mut self.answered, amount),
                _ => continue,
            };
            *sum = sum.plus(Count::of(amount));
        }
        if is_wipe(records) {
            self.wiped = self.confirmed.zip(on_disks(world), i64::saturating_sub);
        }
    }

    /// Whether a confirmed update was lost with a wiped disk.
    fn has_losses(&self) -> bool {
        self.wiped.p > 0 || self.wiped.n > 0
    }

    /// The updates that were confirmed or answered, less those lost with wiped disks.
    fn must_survive(&self) -> Count {
        self.confirmed.zip(self.answered, i64::max).zip(self.wiped, i64::saturating_sub)
    }
}

/// The updates that are on some disk: usually the merge of all slots. Replicas that exchange operations know only their
/// own slots, so after a data loss an update may survive only in the running totals of the peers.
pub(crate) fn on_disks(world: &World) -> Count {
    let (counters, in_slots) = (world.protocol(), surviving(world));
    let is_exactly_once = !counters.variants.has(Variant::SentOnce) && !counters.variants.has(Variant::OpsUndeduped);
    if counters.mode != Mode::Op || !is_exactly_once || world.last_data_loss().is_none() {
        return in_slots;
    }
    // Each replica's total, once it has applied what waits for it in the outboxes.
    let totals = disks(world).map(|(id, disk)| {
        let waiting = disks(world).filter(|(peer, _)| *peer != id).flat_map(|(peer, origin)| {
            let applied = disk.applied.get(&origin.identity(peer)).copied().unwrap_or(0);
            // Takes as many of the newest amounts as there are unapplied operations.
            let unapplied = applied..origin.outbox.last;
            origin.outbox.amounts.iter().rev().zip(unapplied)
        });
        waiting.fold(disk.total, |sum, (amount, _)| sum.plus(Count::of(*amount)))
    });
    totals.fold(in_slots, |most, total| most.zip(total, i64::max))
}

fn is_wipe(records: &[Record]) -> bool {
    inputs(records).any(|input| matches!(input, Input::Node(_, NodeFault::RestartWiped)))
}

/// Whether a step only moved messages. Most steps do, and they change no count.
fn only_moves_messages(records: &[Record]) -> bool {
    records.iter().all(|record| {
        matches!(record.what, What::Sent { .. } | What::Delivered { .. } | What::Lost { .. } | What::Fired { .. })
    })
}

fn no_lost_add(ledger: &mut Ledger, world: &World, records: &[Record]) -> Option<Text> {
    if only_moves_messages(records) {
        return None;
    }
    ledger.observe(world, records);
    let (stored, must_survive) = (on_disks(world), ledger.must_survive());
    // This variant has no separate count of subtractions, so only its net value can be compared.
    let is_lost = if world.protocol().variants.has(Variant::OneMap) {
        stored.value() != must_survive.value()
    } else {
        !stored.covers(must_survive)
    };
    is_lost.then(|| {
        text!(
            "The confirmed updates come to {}, but merging all disks gives {}.",
            "已确认的更新合计为 {}，但合并所有磁盘得到的是 {}。",
            count(must_survive),
            count(stored)
        )
    })
}

fn only_copy_wiped(ledger: &mut Ledger, world: &World, records: &[Record]) -> Option<Text> {
    ledger.observe(world, records);
    ledger.has_losses().then_some(Text::new(
        "the only disk with a confirmed update was wiped.",
        "唯一保存着某次已确认更新的磁盘被清空了。",
    ))
}

/// Reports a confirmed update that a wipe has destroyed. It first waits for the messages that were between replicas at
/// the last wipe, since one may still carry the update.
fn lost_for_good((ledger, awaited): &mut (Ledger, Vec<MessageId>), world: &World, records: &[Record]) -> Option<Text> {
    only_copy_wiped(ledger, world, records)?;
    let flights = world.in_flight();
    if is_wipe(records) {
        let counters = world.protocol();
        let gossip = flights.iter().filter(|(_, it)| counters.is_replica(it.from) && counters.is_replica(it.to));
        *awaited = gossip.map(|(id, _)| *id).collect();
    }
    awaited.retain(|id| flights.get(id).is_some());
    (awaited.is_empty() && !on_disks(world).covers(ledger.confirmed))
        .then(|| Text::new("No replica has that update any more.", "已没有副本保存那次更新。"))
}

fn never_over(ledger: &mut Ledger, world: &World, records: &[Record]) -> Option<Text> {
    over(ledger, Count::default(), world, records)
}

/// A wipe excuses the requests that it made a replica count again, but nothing more.
fn over_beyond_repeats((ledger, repeats): &mut (Ledger, Repeats), world: &World, records: &[Record]) -> Option<Text> {
    repeats.observe(world, records);
    over(ledger, repeats.sum, world, records)
}

/// Hits when a replica has counted more than what the clients requested and what is `excused` together.
fn over(ledger: &mut Ledger, excused: Count, world: &World, records: &[Record]) -> Option<Text> {
    if only_moves_messages(records) {
        return None;
    }
    ledger.observe(world, records);
    let id = world.protocol().replica_ids().find(|id| !ledger.begun.plus(excused).covers(total(world, *id)))?;
    Some(text!(
        "R{id} has counted {}, but the clients requested only {}.",
        "R{id} 计入了 {}，但客户端只请求了 {}。",
        count(total(world, id)),
        count(ledger.begun)
    ))
}

fn own_slot(world: &World, records: &[Record]) -> Option<Text> {
    if only_moves_messages(records) {
        return None;
    }
    disks(world).find_map(|(owner, disk)| {
        let (slot, original) = (disk.identity(owner), own(world, owner));
        let mut copies = disks(world).map(|(id, disk)| (id, disk.counter.get(slot)));
        let (id, copy) = copies.find(|(_, copy)| !original.covers(*copy))?;
        Some(text!(
            "R{id} holds {} in the slot of R{owner}, but R{owner} itself holds {}.",
            "R{id} 记录的 R{owner} 槽位是 {}，而 R{owner} 自己记录的是 {}。",
            count(copy),
            count(original)
        ))
    })
}

/// A replica whose counts fell in this step, with the counts before.
fn fallen_counts(totals: &mut Vec<Count>, world: &World, records: &[Record]) -> Option<(NodeId, Count)> {
    if only_moves_messages(records) {
        return None;
    }
    totals.resize(world.protocol().replicas.into(), Count::default());
    let mut replicas = world.protocol().replica_ids().zip(totals);
    replicas.find_map(|(id, last)| {
        let before = core::mem::replace(last, total(world, id));
        (!last.covers(before)).then_some((id, before))
    })
}

fn grows(totals: &mut Vec<Count>, world: &World, records: &[Record]) -> Option<Text> {
    let (id, before) = fallen_counts(totals, world, records).filter(|_| !is_wipe(records))?;
    Some(text!(
        "The counts of R{id} went back from {} to {}.",
        "R{id} 的计数从 {} 倒退到了 {}。",
        count(before),
        count(total(world, id))
    ))
}

fn counts_wiped(totals: &mut Vec<Count>, world: &World, records: &[Record]) -> Option<Text> {
    let (id, _) = fallen_counts(totals, world, records).filter(|_| is_wipe(records))?;
    Some(text!("the disk of R{id} was wiped.", "R{id} 的磁盘被清空了。"))
}

fn apart(world: &World) -> Option<Text> {
    let value = |id| total(world, id).value();
    let id = world.protocol().peers(R1).find(|id| value(*id) != value(R1))?;
    Some(text!("R1 has the value {}, and R{id} has {}.", "R1 的值是 {}，R{id} 的值是 {}。", value(R1), value(id)))
}

const SAME: Text = Text::new("All replicas hold the same counter.", "所有副本的计数器都相同。");

fn together_again(differed: &mut bool, world: &World, _: &[Record]) -> Option<Text> {
    let agree = agree(world);
    *differed |= !agree;
    (*differed && agree).then_some(SAME)
}

/// Waits for agreement on a correct sum. Every fault and every update restarts the wait.
#[derive(Clone, Hash, Default)]
struct Converge(Ledger);

impl Monitor<Counters> for Converge {
    fn observe(&mut self, world: &World, records: &[Record]) -> Signal {
        let Self(ledger) = self;
        ledger.observe(world, records);
        let is_fault = inputs(records).any(|input| !matches!(input, Input::Request(..)));
        if is_fault || noted(records, |_, note| matches!(note, Note::Counted(_))) {
            return Signal::Reset;
        }
        let total = total(world, R1);
        if total.covers(ledger.must_survive()) && ledger.begun.covers(total) && agree(world) {
            Signal::Hit(match total.covers(ledger.confirmed) {
                true => SAME,
                false => Text::new(
                    "All replicas hold the same counter, but it lacks updates that were on a wiped disk.",
                    "所有副本的计数器都相同，但缺少被清空的磁盘上的更新。",
                ),
            })
        } else {
            Signal::Quiet
        }
    }
}
