//! The properties of quorum replication: reads are fresh if R + W > N, no acknowledged write is lost, and the copies
//! converge.
//!
//! A *home* is one of the N replicas, and *siblings* are concurrent values of one key. `stateful_monitor` makes a
//! monitor from a function with state. `unless` names a broken assumption, after which a property is no longer claimed.
//! `regardless` still detects a violation then, so that the page can mention it. `with_goal` keeps an earlier release's
//! monitor for tasks, so that no mark changes.

mod history;
mod limits;
mod promises;
mod released;
#[cfg(test)]
mod tests;

pub(crate) use promises::{Reads, Reversals};
pub use promises::{fresh_read, new_then_old};

use super::QuorumReplicationLesson as This;
use super::setup::BROKEN;
use super::words::value;
use crate::protocol::{self as quorums, Command, Disk, Note, Quorums, Repair, Reply, Request};
use engine::checks::linearizable::register::{Input as Called, Output};
use engine::checks::linearizable::{Judged, Register, Told, Value, judged, recorded};
use engine::checks::{Watch, sometimes};
use engine::i18n::{Text, text};
use engine::protocols::register::Key;
use engine::sim::{Micros, Power, Record, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{answers, find_in_notes, given, joined, noted, progress_monitor, stateful_monitor};

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Quorums>] = &[Service::new("progress")
        .only(|request: &Request| request.asked().is_some_and(|(_, command, _)| command != Command::Get))];
    const TOLERATE_WIPES: &'static [&'static str] = &["fresh-read", "no-lost-write", "true-siblings", "new-stays"];
    const PROMISES: &'static [Promise] = &[
        Promise::new(
            "fresh-read",
            "A read never misses a write that was confirmed before it began.",
            "读取不会漏掉在它开始前已确认的写入。",
        ),
        Promise::new(
            "no-lost-write",
            "A confirmed value stays on some disk until someone who saw it writes again.",
            "已确认的值总留在某个磁盘上，直到见过它的客户端再次写入。",
        ),
    ];
    const REQUEST_BYTES: usize = 64;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["repair" = "before", "nodes" = 5, "r" = 3, "w" = 3, "write_every_ms" = 1_000],
        given!["repair" = "off", "read_fan" = "r", "write_fan" = "w"],
        given!["r" = 1, "w" = 1],
        given!["join" = "epochs", "nodes" = 4, "w" = 3, "keys" = 2],
    ];

    /// Merges and monitors compare every sibling with every other, and messages carry all of them.
    fn step_work(world: &World<Quorums>) -> u64 {
        let counts = promises::parts(world).map(|part| part.register.siblings.len() as u64);
        // Costs are counted in comparisons of two siblings.
        const COST_OF_CARRYING: u64 = 16;
        const COST_PER_WORK_UNIT: u64 = 128;
        counts.map(|count| count * (count + COST_OF_CARRYING) / COST_PER_WORK_UNIT).sum()
    }
    fn properties(params: &Params) -> Vec<Watch<Quorums>> {
        properties(&Self::protocol(params))
    }
    fn tolerance(world: &World<Quorums>, pace: Micros) -> Option<Tolerance<Quorums>> {
        Some(crate::tolerance::declared(world.protocol(), pace))
    }
    fn history_judge(params: &Params) -> Option<HistoryJudge<Quorums>> {
        let judge = HistoryJudge::new(history::missed_write).until(limits::is_risky_loss);
        is_strict(&Self::protocol(params)).then_some(judge)
    }
    /// An ordinary register never holds several values. So a read that returns several is recorded as a read of −1,
    /// which no client can write.
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Quorums>>, limit: u64) -> Option<Judged> {
        let as_value = |value: Option<u32>| value.map(|value| Value::Number(i64::from(value)));
        let asked = |request: &Request| {
            let (key, command, _) = request.asked()?;
            Some((
                Key(key),
                match command {
                    Command::Put(value) => Called::Write(as_value(Some(value))),
                    Command::Delete => Called::Write(None),
                    Command::Get => Called::Read,
                },
            ))
        };
        let answered = |reply: &Reply| match reply {
            Reply::Written(_) => Told::Answer(Output::Done),
            Reply::Found(register) if register.values().count() > 1 => {
                Told::Answer(Output::Holds(Some(Value::Number(-1))))
            }
            Reply::Found(register) => Told::Answer(Output::Holds(as_value(register.values().next()))),
        };
        let history = recorded(records, asked, answered);
        Some(judged(&Register::default(), &history, limit))
    }
}

/// Whether every read quorum meets every write quorum.
fn is_strict(quorums: &Quorums) -> bool {
    quorums.r + quorums.w > quorums.homes && !quorums.sloppy
}

/// The properties that the configuration guarantees, in their initial state.
pub fn properties(quorums: &Quorums) -> Vec<Watch<Quorums>> {
    let mut all = guarantees();
    all.extend(other_properties());
    all.retain(|watch| match watch.id {
        "fresh-read" => is_strict(quorums),
        "new-stays" => is_strict(quorums) && quorums.repair == Repair::Before,
        "repaired" => quorums.repair != Repair::Off && quorums.homes > 1,
        "handed-over" => quorums.sloppy,
        "converge" => quorums.compare_every > Micros::ZERO,
        _ => true,
    });
    all
}

/// The properties that must hold after every step.
fn guarantees() -> Vec<Watch<Quorums>> {
    vec![
        Watch::always(
            "fresh-read",
            Text::new("Reads are fresh", "读到的值不过时"),
            Text::new(
                "A read knows of every write that was answered before the read began.",
                "凡是在读取开始之前就已答复的写入，读取都知道。",
            ),
            kit::quiet_after(stateful_monitor(limits::writes_at_risk), stateful_monitor(promises::stale_read)),
        )
        .with_goal(released::fresh_reads())
        .regardless(stateful_monitor(promises::stale_regardless))
        .unless(stateful_monitor(limits::writes_unclaimed)),
        Watch::always(
            "no-lost-write",
            Text::new("No answered write is lost", "已答复的写入不会丢失"),
            Text::new(
                "An answered value stays on some disk until somebody who has seen it writes again.",
                "已答复的值始终留在某个磁盘上，直到见过它的客户端再次写入。",
            ),
            kit::quiet_after(stateful_monitor(limits::writes_at_risk), stateful_monitor(promises::no_lost_write)),
        )
        .with_goal(released::no_lost_writes())
        .regardless(stateful_monitor(promises::lost_regardless))
        .unless(stateful_monitor(limits::writes_unclaimed)),
        Watch::always(
            "true-siblings",
            Text::new("Only real conflicts", "只保留真正的冲突"),
            Text::new(
                "If a server holds two values, neither writer remembered the other value from its last answer.",
                "一台服务器若同时保存两个值，则两个写入者都不记得自己得到的最近一次答复中有对方的值。",
            ),
            kit::quiet_after(stateful_monitor(limits::mistaken_request), stateful_monitor(promises::true_siblings)),
        )
        .regardless(stateful_monitor(promises::true_siblings))
        .unless(stateful_monitor(limits::mistaken_request)),
        Watch::always(
            "new-stays",
            Text::new("No old value after a new one", "先新之后不再旧"),
            Text::new(
                "What one read has returned, every later read knows of.",
                "一次读取返回过的内容，之后的每次读取都知道。",
            ),
            kit::quiet_after(stateful_monitor(limits::reads_at_risk), stateful_monitor(promises::reversal)),
        )
        .regardless(stateful_monitor(promises::reversal_regardless))
        .unless(stateful_monitor(limits::reads_unclaimed)),
    ]
}

/// The properties that say what can be seen to happen, and what happens in the end.
fn other_properties() -> Vec<Watch<Quorums>> {
    vec![
        Watch::sometimes(
            "conflict",
            Text::new("A conflict is found", "发现冲突"),
            Text::new("A read returns two values.", "一次读取返回两个值。"),
            sometimes(conflict),
        ),
        Watch::sometimes(
            "repaired",
            Text::new("Read repair", "读修复"),
            Text::new(
                "A read finds a copy that is behind, and brings it up to date.",
                "读取时发现落后的副本，并把它补齐。",
            ),
            sometimes(|world, records| {
                find_in_notes(records, |_, note| match note {
                    Note::Repairs(id) => {
                        let name = super::view::name(world.protocol(), *id);
                        Some(text!("The copy of {name} was behind.", "{name} 的副本落后了。"))
                    }
                    _ => None,
                })
            }),
        ),
        Watch::sometimes(
            "handed-over",
            Text::new("Handed over", "完成移交"),
            Text::new("A stand-in gives a server what it kept for it.", "替补把代为保管的内容交给原来的服务器。"),
            sometimes(|_, records| {
                find_in_notes(records, |id, note| match note {
                    Note::HandedOver(_) => Some(text!("S{id} has got it.", "S{id} 已拿到。")),
                    _ => None,
                })
            }),
        ),
        Watch::eventually(
            "converge",
            Text::new("Copies meet", "副本趋于一致"),
            Text::new(
                "After the last fault and the last write, all copies become the same.",
                "最后一次故障和最后一次写入之后，所有副本会变得相同。",
            ),
            progress_monitor(converged),
        )
        .while_true(are_equal),
        Watch::eventually(
            "progress",
            Text::new("Writes go on", "写入能继续"),
            Text::new("After the last fault, a write is answered.", "最后一次故障之后，会有写入得到答复。"),
            progress_monitor(|_, records| {
                let mut replies = answers(records).filter_map(|(_, _, reply)| reply);
                let is_written = replies.any(|reply| matches!(reply, Reply::Written(_)));
                is_written.then(|| Text::new("A write was answered.", "有写入得到了答复。"))
            }),
        ),
    ]
}

/// The results of the reads that completed in this step.
pub fn found(records: &[Record<Quorums>]) -> impl Iterator<Item = &quorums::Register> {
    answers(records).filter_map(|(_, _, reply)| match reply {
        Some(Reply::Found(register)) => Some(register),
        _ => None,
    })
}

/// A read that returns several values.
pub fn conflict(_: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    let register = found(records).find(|register| register.siblings.len() > 1)?;
    let values = joined(register.siblings.iter().map(|one| value(one.value)), ", ");
    Some(text!("A client reads {values}.", "客户端读到 {values}。"))
}

/// Whether a copy has changed, and now all are the same.
fn converged(world: &World<Quorums>, records: &[Record<Quorums>]) -> Option<Text> {
    let has_changed = noted(records, |_, note| matches!(note, Note::Merged | Note::Took { .. } | Note::Joined));
    (has_changed && are_equal(world)).then(|| Text::new("All copies are the same.", "所有副本都相同。"))
}

/// Whether all replicas after the first are up and have the same copy as the first.
pub fn are_equal(world: &World<Quorums>) -> bool {
    let homes = usize::from(world.protocol().homes);
    let mut homes = world.slots().iter().take(homes);
    let first = homes.next();
    let is_same = |disk: &Disk| {
        let parts = first.into_iter().flat_map(|slot| slot.disk.parts());
        parts.zip(disk.parts()).all(|(one, other)| one.register == other.register)
    };
    homes.all(|slot| slot.power == Power::Up && is_same(&slot.disk))
}
