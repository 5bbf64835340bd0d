//! The monitors behind the properties. Each returns a description of the event that it finds in a step, and a first
//! `&mut` argument is its memory. In the texts, K is the lock service and S the storage.
//!
//! A *token* is the rising number that comes with each grant of the lock. `book` is K's durable list of the holder and
//! the waiters. `find_in_notes` returns the first result that its closure gives for a note of this step.

use crate::facts::{added, believes, book, fault, is_backed, jumped, name, owner, server_fault, worker, workers};
use crate::protocol::{Claim, Locks, Mode, Note, Phase, Reply, Timer, Token, Worker};
use engine::checks::{Monitor, Signal};
use engine::i18n::{Text, text};
use engine::sim::{NodeFault, NodeId, Record, RecordId, What, World};
use kit::session::Traffic;
use kit::{answers, find_in_notes, is_down, noted};

/// Two clocks may drift in opposite directions, so each gets half of the 1 % allowance.
const DRIFT_MAX_PPM: u32 = 5_000;

/// Finds an accepted access whose token is below the `highest` so far. A read with token 0 has none, and is
/// skipped.
pub fn stale_access(highest: &mut Token, _: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    let token = find_in_notes(records, |_, note| match *note {
        Note::Read(token @ 1..) | Note::Wrote(token, ..) => Some(token),
        _ => None,
    })?;
    let newest = token.max(*highest);
    *highest = newest;
    (token < newest).then(|| {
        text!("S accepted token {token} after token {newest}.", "S 在令牌 {newest} 之后又接受了令牌 {token}。")
    })
}

/// Finds a write that does not raise the stored value by exactly one.
pub fn lost_update(world: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    find_in_notes(records, |_, note| match *note {
        // The worker read the value before the disk lost it, so this write loses nothing.
        Note::Wrote(_, old, new) if new > old + 1 && world.last_data_loss().is_some() => Some(text!(
            "One write raised the value from {old} to {new}, instead of by one.",
            "一次写入使数值从 {old} 跳到了 {new}，而不是加一。"
        )),
        Note::Wrote(_, old, new) if new != old + 1 => Some(text!(
            "S overwrote the value {old} with {new}, so an update was lost.",
            "S 用 {new} 覆盖了原值 {old}，有更新丢失了。"
        )),
        _ => None,
    })
}

/// An update is lost if it is overwritten, or if it is confirmed without a write. `unconfirmed` is the number of
/// writes minus the number of confirmations.
pub fn missing_update(unconfirmed: &mut i64, world: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    let wrote = noted(records, |_, note| matches!(note, Note::Wrote(..)));
    let confirmed = answers(records).any(|(.., reply)| matches!(reply, Some(Reply::Added)));
    *unconfirmed += i64::from(wrote) - i64::from(confirmed);
    if *unconfirmed < 0 {
        return Some(Text::new("S confirmed a write that it never made.", "S 确认了一次从未执行的写入。"));
    }
    lost_update(world, records)
}

/// A write that does not exceed the last one. It remembers that value, since the disk may not.
pub fn value_not_rising(last: &mut u64, _: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    let new = find_in_notes(records, |_, note| match *note {
        Note::Wrote(_, _, new) => Some(new),
        _ => None,
    })?;
    let old = core::mem::replace(last, new);
    (new <= old).then(|| {
        text!(
            "S wrote {new}, although the value had already reached {old}, so an update was lost.",
            "数值此前已经达到 {old}，S 却写入了 {new}，有更新丢失了。"
        )
    })
}

/// Finds a token that is not higher than the previous one, or a lease with two holders.
pub fn reissued_token(last: &mut Token, world: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    let token = find_in_notes(records, |_, note| match *note {
        Note::Issued(token, _) => Some(token),
        _ => None,
    })?;
    if world.protocol().mode == Mode::Lease && book(world).entries.len() > 1 {
        return Some(Text::new("K records two holders.", "K 记录了两个持有者。"));
    }
    let previous = core::mem::replace(last, token);
    (token <= previous).then(|| text!("K issued token {token} again.", "K 再次发出了令牌 {token}。"))
}

/// Finds two workers that both consider their leases valid.
pub fn two_believe(world: &World<Locks>, _: &[Record<Locks>]) -> Option<Text> {
    let mut ids = workers(world, Worker::holds).filter(|id| believes(world, *id));
    let [one, other] = [ids.next()?, ids.next()?].map(|id| name(world, id));
    Some(text!("{one} and {other} both believe that they hold the lock.", "{one} 和 {other} 都认为自己持有锁。"))
}

/// Whether this step breaks an assumption of mutual exclusion.
pub fn breaks_timing(world: &World<Locks>, records: &[Record<Locks>]) -> bool {
    timing_breach(world, records).is_some()
}

/// How this step breaks an assumption of mutual exclusion. A timer that is fired by hand acts as a fast clock.
pub(super) fn timing_breach(world: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    let is_forced = |record: &Record<Locks>| {
        let is_caused_by_input = record.blame.is_some();
        is_caused_by_input && matches!(record.what, What::Fired { timer: Timer::Lease(_) | Timer::Delay, .. })
    };
    let locks = world.protocol();
    let (en, zh) = match fault(records) {
        Some((id, NodeFault::Drift(ppm))) if id != locks.storage() && ppm.unsigned_abs() > DRIFT_MAX_PPM => {
            ("a clock drifted by more than 0.5 %.", "有时钟的漂移超过了 0.5%。")
        }
        Some((_, NodeFault::Restart)) if locks.restart_delay >= locks.ttl => return None,
        Some(_) if jumped(world, records) => ("a server's clock jumped ahead.", "有服务器的时钟向前跳变。"),
        Some(_) if server_restarted(world, records) => {
            ("a server restarted without waiting for one lease length.", "有服务器重启后没有等满一个租约时长。")
        }
        None if records.iter().any(is_forced) => ("a lease or a delay was ended by hand.", "有租约或延迟被手动结束。"),
        _ => return None,
    };
    Some(Text::new(en, zh))
}

/// Whether a Redlock server restarted in this step.
pub fn server_restarted(world: &World<Locks>, records: &[Record<Locks>]) -> bool {
    matches!(server_fault(world, records), Some(NodeFault::Restart | NodeFault::RestartWiped))
}

/// Finds two holders at once, unless the run has broken a timing assumption.
pub fn exclusion(timing_is_broken: &mut bool, world: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    *timing_is_broken |= breaks_timing(world, records);
    if *timing_is_broken { None } else { two_believe(world, records) }
}

/// The worker that took the lock in this step, and its token.
fn taker(records: &[Record<Locks>]) -> Option<(NodeId, Token)> {
    find_in_notes(records, |id, note| match *note {
        Note::Holds(token) => Some((id, token)),
        _ => None,
    })
}

pub fn out_of_turn(world: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    let (_, token) = taker(records)?;
    let first = book(world).entries.first()?.token;
    (first < token).then(|| {
        text!(
            "Entry {token} took the lock while entry {first} was still ahead.",
            "条目 {first} 还排在前面，条目 {token} 就持有了锁。"
        )
    })
}

/// Finds a deletion that woke at least this many waiters.
pub fn herd(records: &[Record<Locks>], least: u16) -> Option<Text> {
    find_in_notes(records, |_, note| match *note {
        Note::Released(_, woken) | Note::Expired(_, woken) if woken >= least => {
            Some(text!("One deletion woke {woken} waiters.", "一次删除唤醒了 {woken} 个等待者。"))
        }
        _ => None,
    })
}

pub fn late_write(world: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    let who = find_in_notes(records, |_, note| match *note {
        Note::Refused(id, /* write */ true) => Some(name(world, id)),
        _ => None,
    })?;
    Some(text!("S refused the write of {who}.", "S 拒绝了 {who} 的写入。"))
}

/// Like [`late_write`], but not for the present holder, which can be refused after the lock service has lost its tokens.
pub fn replaced_holder_refused(world: &World<Locks>, records: &[Record<Locks>]) -> Option<Text> {
    let is_present_holder = |note: &Note| matches!(*note, Note::Refused(id, _) if is_backed(world, id));
    late_write(world, records)
        .filter(|_| world.last_data_loss().is_none() || !noted(records, |_, note| is_present_holder(note)))
}

/// Finds a Redlock round in which every key is taken, but no worker has a majority.
pub fn split_vote(world: &World<Locks>, _: &[Record<Locks>]) -> Option<Text> {
    let lacks_majority = |claim: Claim| {
        let asks = |node: &Worker| node.phase == Phase::Asking && node.attempt == claim.attempt;
        worker(world, claim.worker).is_some_and(asks) && !is_backed(world, claim.worker)
    };
    let is_split = world.protocol().server_ids().all(|id| owner(world, id).is_some_and(lacks_majority));
    is_split.then(|| {
        Text::new("All keys are taken, but no worker has a majority.", "所有键都已被占用，却没有工作节点占多数。")
    })
}

/// Hits when a job succeeds and none of the workers that waited at the last fault or repair is still waiting.
#[derive(Clone, Default, Hash)]
pub struct Served {
    since: Option<RecordId>,
    still_waiting: Vec<NodeId>,
}

impl Monitor<Locks> for Served {
    fn observe(&mut self, world: &World<Locks>, records: &[Record<Locks>]) -> Signal {
        if self.since != world.last_fault() {
            self.since = world.last_fault();
            self.still_waiting = workers(world, Worker::waits).collect();
            return Signal::Reset;
        }
        self.still_waiting.retain(|id| worker(world, *id).is_some_and(Worker::waits));
        if self.still_waiting.is_empty() && added(world, records) {
            return Signal::Hit(Text::new(
                "A job succeeded, and no earlier waiter is left.",
                "有作业成功，此前的等待者也都已获得过锁。",
            ));
        }
        Signal::Quiet
    }
}

/// Whether the lock is taken, or somebody waits for it.
pub fn turns(world: &World<Locks>, records: &[Record<Locks>]) -> Option<Traffic> {
    match taker(records) {
        Some(_) => Some(Traffic::Served),
        None => workers(world, Worker::waits).next().map(|_| Traffic::Asked),
    }
}

/// Hits when a worker takes the lock, and starts over if that worker crashes while it holds the lock.
#[derive(Clone, Default, Hash)]
pub struct Freed {
    holder: Option<NodeId>,
}

impl Monitor<Locks> for Freed {
    fn observe(&mut self, world: &World<Locks>, records: &[Record<Locks>]) -> Signal {
        if let Some((id, _)) = taker(records) {
            self.holder = Some(id);
            return Signal::Hit(Text::new("A worker took the lock.", "有工作节点获得了锁。"));
        }
        let former_holder = self.holder.take_if(|id| !worker(world, *id).is_some_and(Worker::holds));
        match former_holder {
            Some(id) if is_down(world, id) => Signal::Reset,
            _ => Signal::Quiet,
        }
    }
}
