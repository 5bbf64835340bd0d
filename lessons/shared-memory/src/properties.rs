//! The properties of the ABD register, stated in terms of *stamps*, the version numbers that order its writes.
//! Together, `order`, `one-value` and `written` imply linearizability.
//!
//! A monitor is called after each step, and returns a text when it hits. A `&mut` first argument is its memory between
//! steps. An operation's *floor* is the largest stamp that had been returned when it began. A read must reach its
//! floor, and a write must exceed it.

use super::SharedMemoryLesson as This;
use super::memory::{begun, operation, read, returned, version};
use super::setup::BROKEN;
use super::words::{content, stamp};
use crate::protocol::{Abd, Message, Note, Phase, Stamp};
use engine::checks::linearizable::{Judged, judged_register};
use engine::checks::{Monitor, Signal, Watch, sometimes};
use engine::i18n::{Text, text};
use engine::protocols::register::{Command, Key, Value};
use engine::sim::{Micros, NodeId, Record, RecordId, What, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Params, Picture, Service, Tolerance};
use kit::{find_in_notes, given, sent, stateful_monitor};
use litemap::LiteMap;

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<Abd>] = &[Service::new("ends")];
    /// Not `written`: a client that has lost its disk can take a late answer about another register for its own.
    const TOLERATE_WIPES: &'static [&'static str] = &["grows"];
    const PROMISES: &'static [Promise] = &[Promise::new(
        "order",
        "Once a value has been read, no later read returns an older one.",
        "一个值被读到之后，后续读取不会返回更旧的值。",
    )];
    const REQUEST_BYTES: usize = 64;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["fast" = "on", "ask" = "majority", "write_every_ms" = 200],
        given!["mode" = "several", "fast" = "on", "nodes" = 5, "keys" = 2, "write_every_ms" = 300],
        given!["mode" = "several", "wait" = "all", "nodes" = 7, "clients" = 4],
    ];

    #[rustfmt::skip]
    fn properties(_: &Params) -> Vec<Watch<Abd>> {
        vec![
            Watch::always("order", Text::new("Never back in time", "不会倒退"), Text::new(
                "After an operation has returned, later reads have at least its stamp, and later writes have a larger one.",
                "一个操作返回后，后续读取的版本戳不会比它的小，后续写入的一定比它的大。",
            ), stateful_monitor(order)),
            Watch::always("regular", Text::new("Reads see finished writes", "读得到已完成的写入"), Text::new(
                "A read is never older than a write that returned before it began. This is the promise of a regular register.",
                "读到的值不会比读取开始前已返回的写入更旧。这是正则寄存器的保证。",
            ), stateful_monitor(regular)),
            Watch::always("one-value", Text::new("One stamp, one value", "一个版本戳一个值"), Text::new(
                "Two different values of a register never have the same stamp.",
                "同一寄存器的两个不同的值，版本戳一定不同。",
            ), stateful_monitor(one_value)),
            Watch::always("grows", Text::new("Stamps only grow", "版本戳只增不减"), Text::new(
                "The stamp of a server never falls while its disk survives.",
                "只要磁盘完好，服务器的版本戳就不会变小。",
            ), stateful_monitor(grows)).unless(stateful_monitor(forgot)),
            Watch::always("written", Text::new("No invented values", "不会凭空出现值"), Text::new(
                "A read returns only a value that some client has begun to write.",
                "读到的值一定是某个客户端已经开始写入的值。",
            ), stateful_monitor(written)),
            Watch::sometimes("wrote-back", Text::new("A read writes", "读取也会写"), Text::new(
                "The write-back of a read changes a server.",
                "读取的回写改变了一台服务器。",
            ), sometimes(wrote_back)),
            Watch::sometimes("overtaken", Text::new("A value arrives late", "迟到的值"), Text::new(
                "A server confirms a stamp that is older than its own.",
                "服务器确认了一个比自己所存的更旧的版本戳。",
            ), sometimes(|_, records| find_in_notes(records, |id, note| {
                matches!(note, Note::Overtaken(_)).then(|| text!("S{id} kept its newer value.", "S{id} 保留了较新的值。"))
            }))),
            Watch::eventually("ends", Text::new("Operations end", "操作终会结束"), Text::new(
                "After the last fault, every waiting client completes an operation, provided that enough servers answer before it gives up.",
                "最后一次故障之后，只要在放弃之前收到足够多服务器的应答，每个等待中的客户端都会完成操作。",
            ), Ends::default()),
        ]
    }
    fn tolerance(world: &World<Abd>, pace: Micros) -> Option<Tolerance<Abd>> {
        Some(crate::tolerance::declared(world.protocol(), pace))
    }
    fn history_judge(_: &Params) -> Option<HistoryJudge<Abd>> {
        Some(HistoryJudge::linearizable::<Self>())
    }
    fn linearizable(records: &mut dyn Iterator<Item = &Record<Abd>>, limit: u64) -> Option<Judged> {
        Some(judged_register(records, limit))
    }
    fn alike(world: &World<Abd>) -> Vec<Vec<NodeId>> {
        vec![world.protocol().server_ids().collect()]
    }
}

/// The stamps that operations must reach.
#[derive(Clone, Hash, Default)]
struct Floors {
    /// For each register, the largest stamp of a returned operation.
    largest: LiteMap<Key, Stamp>,
    /// For each client, the floor of its running operation.
    at_start: LiteMap<NodeId, Stamp>,
}

impl Floors {
    /// Finds an operation whose stamp is too small. With `is_atomic`, each is compared with all operations that
    /// returned before it began. Otherwise only reads are checked, against the earlier writes.
    fn observe(&mut self, is_atomic: bool, world: &World<Abd>, records: &[Record<Abd>]) -> Option<Text> {
        // The return comes first, because the same step may begin the client's next operation.
        if let Some((id, command, version)) = returned(records) {
            let is_write = matches!(command, Command::Put { .. });
            let floor = self.at_start.remove(&id).unwrap_or_default();
            let is_behind = if is_write { is_atomic && version.stamp <= floor } else { version.stamp < floor };
            if is_behind {
                let (name, value) = (This::name(world, id), content(command.key(), version));
                let is_reused = version.stamp == floor && world.last_data_loss().is_some();
                let (own, floor) = (stamp(version.stamp), stamp(floor));
                if is_reused {
                    return Some(text!(
                        "{name} wrote {value} with stamp {own}, but needed a larger one: an operation that returned before this write began already had that stamp.",
                        "{name} 以版本戳 {own} 写入了 {value}，但它需要更大的版本戳：在这次写入开始之前返回的一个操作已经有这个版本戳。"
                    ));
                }
                return Some(text!(
                    "{name} finished with {value} and stamp {own}. An operation with stamp {floor} had returned before {name} began.",
                    "{name} 的操作以 {value}、版本戳 {own} 结束，而在 {name} 开始之前，版本戳为 {floor} 的操作已经返回。"
                ));
            }
            if is_write || is_atomic {
                let largest = self.floor(command).max(version.stamp);
                self.largest.insert(command.key(), largest);
            }
        }
        let (id, command) = begun(records)?;
        self.at_start.insert(id, self.floor(command));
        None
    }

    fn floor(&self, command: Command) -> Stamp {
        self.largest.get(&command.key()).copied().unwrap_or_default()
    }
}

fn order(floors: &mut Floors, world: &World<Abd>, records: &[Record<Abd>]) -> Option<Text> {
    let is_atomic = true;
    floors.observe(is_atomic, world, records)
}

fn regular(floors: &mut Floors, world: &World<Abd>, records: &[Record<Abd>]) -> Option<Text> {
    let is_atomic = false;
    floors.observe(is_atomic, world, records)
}

/// Hits when one stamp gets two values.
///
/// Every version reaches the servers in a `Store`, so these messages cover all copies and all answers.
fn one_value(
    values: &mut LiteMap<(Stamp, Key), Option<Value>>,
    _: &World<Abd>,
    records: &[Record<Abd>],
) -> Option<Text> {
    sent(records).find_map(|(_, message)| {
        let Message::Store { key, version, .. } = *message else {
            return None;
        };
        let before = values.insert((version.stamp, key), version.value)?;
        (before != version.value).then(|| {
            let (value, own) = (content(key, version), stamp(version.stamp));
            text!(
                "{value} got stamp {own}, which already belongs to another value.",
                "{value} 的版本戳是 {own}，而它已经属于另一个值。"
            )
        })
    })
}

/// The stamp of each server for each register.
type Stamps = LiteMap<(NodeId, Key), Stamp>;

/// A server whose stamp fell in this step, with the old and the new stamp. With `by_message`, only steps that deliver a
/// message count; without it only other steps do, such as a disk fault.
fn fallen_stamp(
    stamps: &mut Stamps,
    by_message: bool,
    world: &World<Abd>,
    records: &[Record<Abd>],
) -> Option<(NodeId, Stamp, Stamp)> {
    // A step's first record tells at which node it ran, and what triggered it.
    let first = records.first()?;
    let id = first.node().filter(|id| This::is_server(world, *id))?;
    let is_delivery = matches!(first.what, What::Delivered { .. });
    let counts = is_delivery == by_message;
    world.protocol().registers().find_map(|key| {
        let now = version(world, id, key).stamp;
        let before = stamps.insert((id, key), now)?;
        (counts && now < before).then_some((id, before, now))
    })
}

/// Hits when a message makes a server's stamp fall.
fn grows(stamps: &mut Stamps, world: &World<Abd>, records: &[Record<Abd>]) -> Option<Text> {
    let by_message = true;
    let (id, before, now) = fallen_stamp(stamps, by_message, world, records)?;
    let (before, now) = (stamp(before), stamp(now));
    Some(text!("The stamp of S{id} fell from {before} to {now}.", "S{id} 的版本戳从 {before} 退回到 {now}。"))
}

/// Hits when a disk fault makes a server's stamp fall, which suspends the property `grows`.
fn forgot(stamps: &mut Stamps, world: &World<Abd>, records: &[Record<Abd>]) -> Option<Text> {
    let by_message = false;
    let (id, ..) = fallen_stamp(stamps, by_message, world, records)?;
    Some(text!("the disk of S{id} lost a value.", "S{id} 的磁盘丢失了一个值。"))
}

/// Hits when a read returns a value that is not in `values`, the set of all writes that have begun.
pub fn written(values: &mut LiteMap<(Value, Key), ()>, _: &World<Abd>, records: &[Record<Abd>]) -> Option<Text> {
    if let Some((_, Command::Put { key, value })) = begun(records) {
        values.insert((value, key), ());
    }
    let (key, version) = read(records)?;
    let value = version.value.filter(|value| !values.contains_key(&(*value, key)))?;
    // A client that has lost its disk may take a late answer about another register for this read's.
    if values.iter().any(|((other, _), _)| *other == value) {
        return Some(text!(
            "A read of {key} returned {value}, which was written only to another register.",
            "读取 {key} 得到了 {value}，但这个值只被写入过别的寄存器。"
        ));
    }
    Some(text!("A read returned {value}, which no client has written.", "读到了 {value}，但没有客户端写过它。"))
}

/// Hits when a read's write-back changes a server.
pub fn wrote_back(world: &World<Abd>, records: &[Record<Abd>]) -> Option<Text> {
    find_in_notes(records, |id, note| {
        let Note::Replaced(sender, key, new) = *note else {
            return None;
        };
        let is_writing_back = operation(world, sender).is_some_and(|it| it.is_read() && it.phase == Phase::Store(new));
        // The read may have returned already. But a client's disk has its own last write, so a larger stamp can
        // only be another client's.
        let is_others_write = version(world, sender, key).stamp < new.stamp;
        (is_writing_back || is_others_write).then(|| {
            let name = This::name(world, sender);
            text!("A read by {name} changed S{id}.", "{name} 的读取改变了 S{id}。")
        })
    })
}

/// The clients that were waiting at the last fault or cure, and have completed nothing since.
#[derive(Clone, Hash, Default)]
struct Ends {
    since: Option<RecordId>,
    waiting: Vec<NodeId>,
}

impl Monitor<Abd> for Ends {
    fn observe(&mut self, world: &World<Abd>, records: &[Record<Abd>]) -> Signal {
        if self.since != world.last_fault() {
            self.since = world.last_fault();
            self.waiting = world.ids().filter(|id| operation(world, *id).is_some()).collect();
            return Signal::Reset;
        }
        if let Some((done, ..)) = returned(records) {
            self.waiting.retain(|id| *id != done);
            if self.waiting.is_empty() {
                return Signal::Hit(Text::new("Operations return.", "操作能够返回。"));
            }
        }
        Signal::Quiet
    }
}
