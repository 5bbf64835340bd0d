//! The message log's properties: a confirmed record is never lost, is stored and applied only once, and eventually
//! reaches the database. In the shop, each order gets one e-mail instead.
//!
//! A record has a `number`, which the producer counts up and by which the leader recognises a retry, and an `offset`,
//! its position in the log. It is *confirmed* to the producer and *delivered* to a consumer.

use crate::MessageLogLesson as This;
use crate::cluster::{B1, Step, World, database, disk, logs_agree, occurrences, producer, view};
use crate::orders::{AllMailed, mailed_twice};
use crate::protocol::{MessageLog, Note};
use crate::setup::{BROKEN, is_shop};
use engine::checks::{Kind, Watch, sometimes};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, What};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, Params, Service, Tolerance};
use kit::{
    PropertyRow, add_once, data_loss, find_in_notes, given, is_down, notes, property, settles, stateful_monitor,
};

#[rustfmt::skip]
const KEPT: PropertyRow = ("kept", Kind::Always, Text::new("Records are kept", "记录不会丢失"), Text::new(
    "A record that a broker has confirmed or delivered is at its offset in the newest leader's log.",
    "代理确认过或投递过的记录，一定在最新领导者日志的同一偏移量上。"));
#[rustfmt::skip]
const STORED_ONCE: PropertyRow = ("stored-once", Kind::Always, Text::new("Stored once", "只存一次"), Text::new(
    "No record is in a log twice.", "任何记录都不会在一份日志里出现两次。"));
#[rustfmt::skip]
const APPLIED_ONCE: PropertyRow = ("applied-once", Kind::Always, Text::new("Applied once", "只应用一次"), Text::new(
    "No record takes effect twice in the database.", "任何记录都不会在数据库中生效两次。"));
#[rustfmt::skip]
const NO_GAP: PropertyRow = ("no-gap", Kind::Always, Text::new("No gap", "没有遗漏"), Text::new(
    "The database leaves out no offset.", "数据库不会漏掉任何偏移量。"));
#[rustfmt::skip]
const ANSWERED: PropertyRow = ("answered", Kind::Eventually, Text::new("Answered and read", "得到答复并被读取"), Text::new(
    "After the last fault, the producer waits for nothing, the logs agree, their last offset is committed, and DB lacks none of their records.",
    "最后一次故障之后，生产者不再等待，各份日志一致，最后一个偏移量已经提交，而且 DB 不缺其中任何一条记录。"));
#[rustfmt::skip]
const MAILED_ONCE: PropertyRow = ("mailed-once", Kind::Always, Text::new("No second e-mail", "没有第二封邮件"), Text::new(
    "No order gets two e-mails.", "任何订单都不会有两封邮件。"));
#[rustfmt::skip]
const MAILED: PropertyRow = ("mailed", Kind::Eventually, Text::new("Every order gets its e-mail", "每份订单都有邮件"), Text::new(
    "After the last fault, the app waits for nothing, and each order that was saved or confirmed has had an e-mail.",
    "最后一次故障之后，应用不再等待，而且每份已保存或已确认的订单都发过邮件。"));

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const PROMISES: &'static [Promise] = &[
        Promise::new("mailed-once", "No order gets two e-mails.", "任何订单都不会有两封邮件。"),
        Promise::new("kept", "No record that was confirmed or delivered is lost.", "确认过或投递过的记录都没有丢失。"),
    ];
    const SERVICES: &'static [Service<MessageLog>] = &[Service::new("answered"), Service::new("mailed")];
    const REQUEST_BYTES: usize = 128;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] =
        &[given!["min_insync" = 1, "consumers" = 2], given!["brokers" = 2, "min_insync" = 3]];

    fn tolerance(world: &World, pace: Micros) -> Option<Tolerance<MessageLog>> {
        Some(crate::tolerance::declared(world.protocol(), pace))
    }

    fn properties(params: &Params) -> Vec<Watch<MessageLog>> {
        if is_shop(params) {
            return vec![
                property(KEPT, stateful_monitor(lost_record)),
                property(STORED_ONCE, stateful_monitor(stored_twice)),
                property(MAILED_ONCE, stateful_monitor(mailed_twice)),
                property(MAILED, AllMailed::default()),
            ];
        }
        let settled = Text::new(
            "No record waits, and DB has applied every record in the log.",
            "没有记录在等待，DB 已应用日志中的每条记录。",
        );
        vec![
            property(KEPT, stateful_monitor(lost_record)),
            property(STORED_ONCE, stateful_monitor(stored_twice)),
            property(APPLIED_ONCE, stateful_monitor(applied_twice)),
            property(NO_GAP, sometimes(gap)),
            property(ANSWERED, settles(settled, is_settled)).while_true(is_log_applied),
        ]
    }
}

/// What the property `kept` remembers: the records that clients have learned of, and who must have them.
#[derive(Clone, Hash, Default)]
struct Exposed {
    /// The offset and the number of each record that was confirmed or delivered. One whose append was lost has no offset.
    records: Vec<(Option<u32>, u32)>,
    /// The highest epoch in which a broker has led, and that broker.
    newest_leader: Option<(u32, NodeId)>,
    /// The records that the producer has made since a loss of data, and that no broker has appended yet.
    unappended: Vec<u32>,
}

/// The number of the record that the producer makes in a step.
fn made_record(step: Step) -> Option<u32> {
    step.iter().find_map(|record| match record.what {
        What::Invoked { op, .. } => op.try_into().ok(),
        _ => None,
    })
}

/// A producer that has lost its counter uses a number again, and the leader takes the new record for a repeat.
fn taken_for_repeat(unappended: &mut Vec<u32>, world: &World, step: Step) -> Option<Text> {
    world.last_data_loss()?;
    unappended.extend(made_record(step));
    notes(step).find_map(|(_, note)| match *note {
        Note::Appended { number, .. } => {
            unappended.retain(|other| *other != number);
            None
        }
        Note::Acknowledged { number } if unappended.contains(&number) => Some(text!(
            "P was told that its new record is saved, but no broker has stored it. P had used the number {number} before, so it was taken for the earlier record.",
            "P 得知它的新记录已保存，但没有任何代理存下它。P 以前用过编号 {number}，所以它被当成了先前那条记录。"
        )),
        _ => None,
    })
}

/// Checks the property `kept`. The logs are searched only after a confirmation, a delivery, a new leader or a loss
/// of data.
fn lost_record(exposed: &mut Exposed, world: &World, step: Step) -> Option<Text> {
    let mut needs_search = data_loss(world, step).is_some();
    for (broker, note) in notes(step) {
        match *note {
            Note::Leads { epoch } => exposed.newest_leader = exposed.newest_leader.max(Some((epoch, broker))),
            Note::Confirmed { offset, number } | Note::Delivered { offset, number } => {
                let is_there = disk(world, broker).entry(offset).is_some_and(|entry| entry.number == number);
                add_once(&mut exposed.records, (is_there.then_some(offset), number));
            }
            _ => continue,
        }
        needs_search = true;
    }
    let repeat = taken_for_repeat(&mut exposed.unappended, world, step);
    if repeat.is_some() || !needs_search {
        return repeat;
    }
    missing_record(&exposed.records, world, exposed.newest_leader?)
}

/// Describes the first of the `(offset, number)` records that the newest leader lacks.
fn missing_record(records: &[(Option<u32>, u32)], world: &World, (epoch, leader): (u32, NodeId)) -> Option<Text> {
    // Between two leaders, a record is lost only if no broker has it. A leader that has lost data in a crash is judged
    // only if it returns as the leader.
    let may_be_replaced = is_down(world, leader) && world.last_data_loss().is_some();
    let still_leads = disk(world, leader).view.epoch == epoch && !may_be_replaced;
    let &(offset, number) = records.iter().find(|(offset, number)| {
        let has_record = |id| match offset {
            Some(offset) => disk(world, id).entry(*offset).is_some_and(|entry| entry.number == *number),
            None => occurrences(world, id, *number) > 0,
        };
        let mut possible_holders = world.protocol().broker_ids().filter(|id| !still_leads || *id == leader);
        !possible_holders.any(has_record)
    })?;
    // Names count from B1, and ids from 0.
    let leader = leader.0 + 1;
    Some(match (offset, still_leads) {
        (Some(offset), true) => text!(
            "m{number} was confirmed or delivered at offset {offset}, but B{leader}, the leader of epoch {epoch}, does not have it there.",
            "m{number} 曾在偏移量 {offset} 上被确认或投递，但纪元 {epoch} 的领导者 B{leader} 在那里没有它。"
        ),
        (Some(offset), false) => text!(
            "m{number} was confirmed or delivered at offset {offset}, but no broker has it there.",
            "m{number} 曾在偏移量 {offset} 上被确认或投递，但没有任何代理在那里存有它。"
        ),
        (None, _) => text!(
            "m{number} was confirmed, but B{leader}, the leader of epoch {epoch}, does not have it.",
            "m{number} 曾被确认，但纪元 {epoch} 的领导者 B{leader} 没有它。"
        ),
    })
}

/// The sequence numbers that the producer has used. It uses one twice only after it has lost its counter.
#[derive(Clone, Hash, Default)]
struct SequenceNumbers {
    highest: u32,
    reused: Vec<u32>,
}

impl SequenceNumbers {
    fn observe(&mut self, step: Step) {
        if let Some(number) = made_record(step) {
            self.reused.extend((number <= self.highest).then_some(number));
            self.highest = self.highest.max(number);
        }
    }

    /// How many different records have this number, and so how often it may rightly occur.
    fn records_with(&self, number: u32) -> usize {
        1 + self.reused.iter().filter(|other| **other == number).count()
    }
}

fn stored_twice(numbers: &mut SequenceNumbers, world: &World, step: Step) -> Option<Text> {
    numbers.observe(step);
    find_in_notes(step, |broker, note| match *note {
        Note::Appended { number, .. } if occurrences(world, broker, number) > numbers.records_with(number) => {
            Some(text!("m{number} is in the log of B{} twice.", "m{number} 在 B{} 的日志里出现了两次。", broker.0 + 1))
        }
        _ => None,
    })
}

fn applied_twice(numbers: &mut SequenceNumbers, world: &World, step: Step) -> Option<Text> {
    numbers.observe(step);
    let effects = |number| database(world).applied.iter().filter(|other| **other == number).count();
    find_in_notes(step, |_, note| match *note {
        Note::Applied { number, .. } if effects(number) > numbers.records_with(number) => {
            Some(text!("DB has applied m{number} twice.", "DB 把 m{number} 应用了两次。"))
        }
        _ => None,
    })
}

fn gap(_: &World, step: Step) -> Option<Text> {
    find_in_notes(step, |_, note| match *note {
        Note::Applied { offset, previous_offset, .. } if offset > previous_offset + 1 => Some(text!(
            "DB has applied offset {offset}, but lacks offset {}.",
            "DB 应用了偏移量 {offset}，却缺少偏移量 {}。",
            previous_offset + 1
        )),
        _ => None,
    })
}

fn is_settled(world: &World) -> bool {
    producer(world).is_some_and(|it| it.waiting.is_empty())
        && logs_agree(world)
        && view(world).committed >= disk(world, B1).end().offset
}

/// Whether the database has applied every record of the log. The committed offset cannot tell: a reader may commit
/// before it applies, or a new record may get an offset that is already committed.
fn is_log_applied(world: &World) -> bool {
    let applied = &database(world).applied;
    // Both lists are usually in the same order, so `rest` finds each record in one pass. `contains` is the fallback.
    let mut rest = applied.iter();
    disk(world, B1)
        .log
        .iter()
        .all(|entry| rest.any(|number| *number == entry.number) || applied.contains(&entry.number))
}
