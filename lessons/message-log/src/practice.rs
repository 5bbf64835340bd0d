//! The questions of the tab *Practice*, and the fields that they share.

mod truncate;
mod watermark;

use crate::protocol::Entry;
use crate::words::epoch_tint;
use crate::{MessageLogLesson, OPENING};
use engine::i18n::{Lang, Text};
use practice::{Field, Value};

practice::kinds!(MessageLogLesson: watermark::Watermark, truncate::Truncate);

/// The longest log in a question, and so the highest option.
const RECORDS_MAX: usize = 5;

static LEGEND: Text = Text::new(
    "In a broker's log, e2 means a record of leader epoch 2. The number above a record is its offset, counted from 1.",
    "在代理的日志中，e2 表示领导者纪元 2 的记录，记录上方的数字是它的偏移量，从 1 开始计。",
);

/// The epochs of a log's records, if it has some and is small enough to think about.
fn epochs(log: &[Entry]) -> Option<Vec<u32>> {
    (1..=RECORDS_MAX).contains(&log.len()).then(|| log.iter().map(|entry| entry.epoch).collect())
}

fn epoch_value(epoch: u32) -> Value {
    Value::chip(format!("e{epoch}"), epoch_tint(epoch))
}

/// The field `log`: each record's epoch, below its offset.
fn log_field(epochs: &[u32], lang: Lang) -> Field {
    let records = epochs.iter().zip(1..).map(|(epoch, offset)| epoch_value(*epoch).captioned(offset));
    Field::new("log", lang.pick("log (epochs)", "日志（纪元）"), records)
}

fn watermark_field(watermark: u32, lang: Lang) -> Field {
    Field::words("watermark", lang.pick("watermark", "水位线"), watermark)
}
