//! The lesson's claims: acknowledged writes survive, in a single history, and clients get replies again after faults.
//!
//! A *view* is a numbered list of the primary and its backups. `stateful_monitor` makes a monitor from a function with
//! state. `unless` names a broken assumption, such as too many lost disks, after which a property is no longer
//! claimed. `regardless` still detects a violation then, so that the page can mention it.

mod claims;
#[cfg(test)]
mod tests;

use super::PrimaryBackupLesson as This;
use super::setup::BROKEN;
use super::store::{book, disk, find_server_note, server_notes};
use super::stuck::why_stuck;
use crate::protocol::{Mode, Note, Store, Wait};
use claims::{ALL_ANSWERED, ONLY_REPLICATED, drifts_too_far, lost_regardless, too_much_lost, views_lost};
pub use claims::{Kept, log_is_gone, lost};
use claims::{confirmed_lost, failed_over, prefix, stale_read, succession, two_histories};
use claims::{confirmed_lost_regardless, numbers_lost, wait_cut_short};
use engine::checks::linearizable::{Judged, judged_register};
use engine::checks::{Watch, sometimes};
use engine::explore::Planned;
use engine::explore::random::Setting;
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Random, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{given, progress_monitor, quiet_after, stateful_monitor, wiped};

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Store>] = &[Service::new("progress")];
    const TOLERATE_WIPES: &'static [&'static str] =
        &["nothing-lost", "bounded-loss", "one-history", "fresh-read", "prefix", "succession"];
    const PROMISES: &'static [Promise] = &[
        Promise::new("nothing-lost", "No confirmed write is lost.", "已确认的写入不会丢失。"),
        Promise::new(
            "bounded-loss",
            "A write that every backup has confirmed is never lost.",
            "所有备份都确认过的写入不会丢失。",
        ),
    ];
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["wait" = "at-most", "servers" = 3],
        given!["wait" = "none", "spares" = 1, "catch_up" = "suffix"],
        given!["reads" = "lease", "log_keeps" = "restores"],
    ];

    /// The monitors compare whole logs. Short logs cost no more than the step itself.
    fn step_work(world: &World<Store>) -> u64 {
        const SHORT: usize = 1_024;
        const RECORDS_PER_WORK_UNIT: u64 = 96;
        records_stored(world).saturating_sub(SHORT) as u64 / RECORDS_PER_WORK_UNIT
    }

    /// Automatic and repeated writes lengthen the logs, and the monitors keep copies.
    fn weight(world: &World<Store>) -> usize {
        const RECORDS_PER_MEMORY_UNIT: usize = 3;
        records_stored(world) / RECORDS_PER_MEMORY_UNIT
    }

    /// Servers may forget their view, and a chain is offered only if it waits for all.
    fn is_unsafe_on_purpose(params: &Params) -> bool {
        let server = Self::protocol(params).server;
        server.forgets_view || (server.mode == Mode::Chain && server.wait != Wait::All)
    }
    fn tolerance(world: &World<Self::P>, pace: Micros) -> Option<Tolerance<Self::P>> {
        Some(crate::tolerance::declared(world, pace))
    }

    fn properties(params: &Params) -> Vec<Watch<Store>> {
        let waits_for_all = Self::protocol(params).server.wait == Wait::All;
        let mut all = properties();
        all.retain(|watch| match watch.id {
            "nothing-lost" | "one-history" => waits_for_all,
            "fresh-read" => waits_for_all && Self::protocol(params).server.leases,
            "bounded-loss" => !waits_for_all,
            _ => true,
        });
        all
    }
    /// In every other plan, one server loses its disk. The view service keeps its own.
    fn further_faults(params: &Params, setting: &Setting, random: &mut Random) -> Vec<Planned> {
        let replicas = Self::protocol(params).server.replicas;
        // Half of the numbers drawn name no server, and then no disk is lost.
        let id = random.below(2 * u64::from(replicas));
        let at = Micros(random.below(setting.faults_for.0));
        let id = u16::try_from(id).ok().filter(|id| *id < replicas);
        id.map_or_else(Vec::new, |id| wiped(NodeId(id), at).into())
    }
    fn history_judge(params: &Params) -> Option<HistoryJudge<Store>> {
        let judge = HistoryJudge::linearizable::<Self>().until(ends_linearizability);
        (!Self::is_unsafe_on_purpose(params)).then_some(judge)
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Store>>, limit: u64) -> Option<Judged> {
        Some(judged_register(records, limit))
    }
}

fn records_stored(world: &World<Store>) -> usize {
    world.slots().iter().map(|slot| slot.disk.server.log.len()).sum()
}

/// Every property, in its initial state.
#[rustfmt::skip]
pub fn properties() -> Vec<Watch<Store>> {
    vec![
        Watch::always("nothing-lost", Text::new("Nothing answered is lost", "答复过的不会丢失"), Text::new(
            "Every write that was answered or read is in the log of each server that is primary from then on.",
            "凡是答复过或被读到过的写入，此后每个主节点的日志里都有。",
        ), quiet_after(sometimes(views_lost), stateful_monitor(lost)))
            .with_goal(stateful_monitor(lost))
            .unless(stateful_monitor(too_much_lost::<ALL_ANSWERED>))
            .regardless(stateful_monitor(lost_regardless)),
        Watch::always("bounded-loss", Text::new("Only the newest writes are lost", "只会丢失最新的写入"), Text::new(
            "A write that every backup has confirmed is in the log of each server that is primary from then on.",
            "所有备份都确认过的写入，此后每个主节点的日志里都有。",
        ), quiet_after(sometimes(views_lost), stateful_monitor(confirmed_lost)))
            .with_goal(stateful_monitor(confirmed_lost))
            .unless(stateful_monitor(too_much_lost::<ONLY_REPLICATED>))
            .regardless(stateful_monitor(confirmed_lost_regardless)),
        Watch::always("one-history", Text::new("One history", "只有一份历史"), Text::new(
            "No two different records are answered from the same place of the log.",
            "日志的同一位置上，不会有两条不同的记录得到答复。",
        ), quiet_after(sometimes(views_lost), stateful_monitor(two_histories)))
            .unless(sometimes(views_lost))
            .regardless(stateful_monitor(two_histories))
            .with_goal(stateful_monitor(two_histories)),
        Watch::always("fresh-read", Text::new("Local reads are fresh", "本地读取不过时"), Text::new(
            "A read under a lease includes every answered write, if all clocks run between half and double speed.",
            "只要所有时钟的速率都在正常值的一半到两倍之间，凭租约的读取就包含所有已答复的写入。",
        ), quiet_after(sometimes(is_lease_void), stateful_monitor(stale_read)))
            .unless(sometimes(leases_unsafe))
            .regardless(stateful_monitor(stale_read)),
        Watch::always("prefix", Text::new("Backups follow", "备份与上游一致"), Text::new(
            "The log of a backup is a beginning of the log that it is copied from.",
            "备份的日志总是其上游日志的开头部分。",
        ), quiet_after(sometimes(views_lost), stateful_monitor(prefix)))
            .unless(sometimes(views_lost))
            .regardless(stateful_monitor(prefix))
            .with_goal(stateful_monitor(prefix)),
        Watch::always("succession", Text::new("Only members succeed", "只有成员才能接任"), Text::new(
            "The first server of a view was a member of the last view that was confirmed, or was restored from its witness.",
            "每个视图的第一台服务器，都是上一个已确认视图的成员，或已从该视图的见证者恢复。",
        ), quiet_after(sometimes(views_lost), stateful_monitor(succession)))
            .unless(sometimes(views_lost))
            .regardless(stateful_monitor(succession))
            .with_goal(stateful_monitor(succession)),
        Watch::sometimes("failover", Text::new("A fail-over", "故障切换"), Text::new(
            "A client is answered after a server has taken over from another.",
            "一台服务器接替另一台之后，有客户端得到答复。",
        ), stateful_monitor(failed_over)),
        Watch::sometimes("fenced", Text::new("An old primary is refused", "旧主节点被拒绝"), Text::new(
            "A server that works in an old view is refused by one that knows a newer view.",
            "仍在旧视图中工作的服务器，被知道新视图的服务器拒绝。",
        ), sometimes(|_, records| find_server_note(records, fenced))),
        Watch::eventually("progress", Text::new("Progress", "取得进展"), Text::new(
            "When all faults have been repaired and a client sends a request, it is answered.",
            "所有故障都恢复之后，只要有客户端请求，就会得到答复。",
        ), progress_monitor(|_, records| find_server_note(records, answered)))
            .unless(sometimes(|world, _| why_stuck(world))),
    ]
}

/// After these, a stale read is no violation. After too much drift it still is, to show why the lease needs the clocks.
fn is_lease_void(world: &World<Store>, step: &[Record<Store>]) -> Option<Text> {
    views_lost(world, step).or_else(|| wait_cut_short(step))
}

/// How a step breaks an assumption of reads under a lease.
fn leases_unsafe(world: &World<Store>, step: &[Record<Store>]) -> Option<Text> {
    let loss = views_lost(world, step).or_else(|| numbers_lost(world, step));
    loss.or_else(|| drifts_too_far(world, step)).or_else(|| wait_cut_short(step))
}

/// Whether the history need not be linearizable from this step on. Servers may lose disks while a log is left.
fn ends_linearizability(world: &World<Store>, step: &[Record<Store>]) -> bool {
    let server = &world.protocol().server;
    let has_lost_data = world.last_data_loss().is_some();
    let may_lose_writes = match server.wait {
        Wait::All => false,
        Wait::AtMost(_) => server_notes(step).any(|(_, note)| matches!(note, Note::Degraded(_))),
        Wait::None => has_lost_data || is_primary_replaced(world),
    };
    may_lose_writes
        || (has_lost_data && log_is_gone(world, step).is_some())
        || views_lost(world, step).is_some()
        || numbers_lost(world, step).is_some()
        || (server.leases && leases_unsafe(world, step).is_some())
}

/// Whether a server knows of a primary other than that of the current view.
fn is_primary_replaced(world: &World<Store>) -> bool {
    let primary = book(world).and_then(|book| book.view.first());
    let mut known = world.protocol().server.replica_ids().filter_map(|id| disk(world, id)?.seen.first());
    known.any(|id| Some(id) != primary)
}

fn fenced(node: NodeId, note: &Note) -> Option<Text> {
    match note {
        Note::Fenced(view) => Some(text!(
            "S{node} was refused, because view {view} has begun.",
            "S{node} 被拒绝，因为视图 {view} 已经开始。"
        )),
        _ => None,
    }
}

fn answered(node: NodeId, note: &Note) -> Option<Text> {
    match note {
        Note::Answered { .. } => Some(text!("S{node} answered a client.", "S{node} 答复了客户端。")),
        _ => None,
    }
}
