//! The properties that each isolation level guarantees, and the lamps, which show the anomalies at every level.
//!
//! Each anomaly is checked twice: as a guarantee, at the levels that rule it out, and as an event that may happen, at
//! every level. The lamps read the events.

mod history;
mod released;

use crate::IsolationLesson as This;
use crate::anomalies::{
    dependency_cycle, dirty_read, hidden_by_dirty_read, lost_update, lost_update_by_stamps, read_skew,
};
use crate::bank::{Step, World, database, is_settled};
use crate::protocol::{Isolation, Level, Variant};
use crate::setup::BROKEN;
use crate::words::names;
use engine::checks::{Kind, Verdict, Watch, sometimes};
use engine::i18n::{Lang, Text, text};
use engine::sim::Micros;
use kit::scene::Lamp;
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{PropertyRow, given, property, settles, stateful_monitor};

// The indexes of the lamps, and of the rows of `GUARANTEES` and `ANOMALIES`.
const DIRTY_READ_LAMP: usize = 0;
pub const LOST_UPDATE_LAMP: usize = 1;
pub const READ_SKEW_LAMP: usize = 2;
pub const SERIALIZABLE_LAMP: usize = 3;

#[rustfmt::skip]
const GUARANTEES: [PropertyRow; 4] = [
    ("no-dirty-read", Kind::Always, Text::new("No dirty read", "没有脏读"), Text::new(
        "No transaction reads another's write before that is committed.", "任何事务都不会读到别的事务尚未提交的写入。")),
    ("no-lost-update", Kind::Always, Text::new("No lost update", "没有丢失更新"), Text::new(
        "A commit that read an account and writes it replaces the version that it read last.", "先读后写某个账户的事务，提交时取代的正是它最后读到的版本。")),
    ("no-read-skew", Kind::Always, Text::new("No read skew", "没有读偏斜"), Text::new(
        "The versions that a committed transaction read were all current at one moment.", "已提交的事务读到的各个版本，曾在同一时刻都是最新的。")),
    ("serializable", Kind::Always, Text::new("Serializable", "可串行化"), Text::new(
        "The committed transactions could have run one after another, reading and replacing the same versions.",
        "已提交的事务可以排成先后顺序逐个执行，读到和取代的版本都不变。")),
];
/// The opposite of each guarantee.
#[rustfmt::skip]
const ANOMALIES: [PropertyRow; 4] = [
    ("dirty-read", Kind::Sometimes, Text::new("A dirty read", "出现脏读"), Text::new(
        "A transaction reads another's uncommitted write.", "有事务读到了别的事务尚未提交的写入。")),
    ("lost-update", Kind::Sometimes, Text::new("A lost update", "出现丢失更新"), Text::new(
        "A commit replaces a newer version than it read.", "有事务提交时取代的版本比它读到的更新。")),
    ("read-skew", Kind::Sometimes, Text::new("Read skew", "出现读偏斜"), Text::new(
        "A committed transaction read versions that were never current together.", "有已提交的事务读到了从未同时是最新的几个版本。")),
    ("not-serializable", Kind::Sometimes, Text::new("Not serializable", "不可串行化"), Text::new(
        "No order of the committed transactions explains the versions that they read and replaced.", "已提交的事务无论怎样排序，都解释不了它们读到和取代的版本。")),
];
#[rustfmt::skip]
const NO_DEADLOCK: PropertyRow = ("no-deadlock", Kind::Always, Text::new("No deadlock lasts", "死锁不会持续"), Text::new(
    "No cycle of waiting transactions outlasts a step.", "事务互相等待形成的环，不会持续到下一步。"));
#[rustfmt::skip]
const ANSWERED: PropertyRow = ("answered", Kind::Eventually, Text::new("Requests are answered", "请求终会得到答复"), Text::new(
    "After the last fault, no request stays open.", "最后一次故障之后，不会有请求一直得不到答复。"));

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    #[rustfmt::skip]
    const PROMISES: &'static [Promise] = &[
        Promise::new("serializable", "The result is as if the transactions had run one after another.", "结果与各事务逐个执行时相同。"),
        Promise::new("no-lost-update", "A transaction never overwrites a change made after its read.", "事务不会覆盖别人在它读取之后所做的修改。"),
        Promise::new("no-dirty-read", "Nobody has read another's uncommitted write.", "没有谁读到别人尚未提交的写入。"),
    ];
    const SERVICES: &'static [Service<Isolation>] = &[Service::new("answered")];
    const REQUEST_BYTES: usize = 256;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["level" = "read-committed", "clients" = 3],
        given!["level" = "serializable", "clients" = 3, "idle_ms" = 1000],
    ];

    /// At read committed, deposits can vanish and an audit can see half a move, so its total proves nothing.
    fn history_judge(params: &Params) -> Option<HistoryJudge<Isolation>> {
        (Self::protocol(params).level != Level::ReadCommitted).then(|| HistoryJudge::new(history::wrong_audit))
    }

    fn properties(params: &Params) -> Vec<Watch<Isolation>> {
        let protocol = Self::protocol(params);
        let reads_dirty = protocol.variants.has(Variant::DirtyRead);
        let mut all = watches(GUARANTEES, reads_dirty);
        // Each level gives a prefix of the guarantees.
        all.truncate(match protocol.level {
            Level::ReadCommitted => DIRTY_READ_LAMP + 1,
            Level::Snapshot => READ_SKEW_LAMP + 1,
            Level::Serializable => SERIALIZABLE_LAMP + 1,
        });
        all.push(property(NO_DEADLOCK, sometimes(deadlock)));
        all.push(property(ANSWERED, settles(Text::new("No request is open.", "没有未答复的请求。"), is_settled)));
        all.extend(watches(ANOMALIES, reads_dirty));
        all
    }

    fn tolerance(world: &World, pace: Micros) -> Option<Tolerance<Isolation>> {
        Some(crate::tolerance::declared(world, pace))
    }
}

/// Attaches the four checks to their texts. The last three compare committed versions, so a dirty read can hide
/// their anomalies.
fn watches([dirty, lost, skew, cycle]: [PropertyRow; 4], reads_dirty: bool) -> Vec<Watch<Isolation>> {
    let version_checks = [
        property(lost, stateful_monitor(lost_update)).with_goal(released::lost_update()),
        property(skew, stateful_monitor(read_skew)),
        property(cycle, stateful_monitor(dependency_cycle)),
    ];
    let unless_hidden =
        |watch: Watch<Isolation>| if reads_dirty { watch.unless(sometimes(hidden_by_dirty_read)) } else { watch };
    [property(dirty, sometimes(dirty_read))].into_iter().chain(version_checks.map(unless_hidden)).collect()
}

/// A lamp goes out when its anomaly is found. After a dirty read, the lamps that are still lit show "unknown", because
/// their checks compare only committed versions.
pub fn lamps(properties: &[Watch<Isolation>], lang: Lang) -> Vec<Lamp> {
    let labels = [
        lang.pick("no dirty read", "无脏读"),
        lang.pick("no lost update", "无丢失更新"),
        lang.pick("no read skew", "无读偏斜"),
        lang.pick("serializable", "可串行化"),
    ];
    let found = ANOMALIES
        .map(|(id, ..)| properties.iter().any(|it| it.id == id && matches!(it.verdict, Verdict::Witnessed(..))));
    labels
        .into_iter()
        .zip(found)
        .map(|(label, is_found)| {
            let is_known = is_found || !found[DIRTY_READ_LAMP];
            let is_lit = !is_found;
            Lamp::new(label, is_known.then_some(is_lit))
        })
        .collect()
}

fn deadlock(world: &World, _: Step) -> Option<Text> {
    let (protocol, database) = (world.protocol(), database(world).filter(|it| it.waiting.len() > 1)?);
    let cycle = names(protocol.client_ids().filter(|id| protocol.is_deadlocked(database, *id)));
    (!cycle.is_empty()).then(|| {
        text!("These clients wait for each other's locks: {cycle}.", "这些客户端在互相等待对方的锁：{cycle}。")
    })
}
