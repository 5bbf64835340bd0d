//! The questions of the tab *Practice*, all about leases with fencing tokens, and the fields that they share.

mod still_holder;
mod storage;

use crate::protocol::Token;
use crate::view::entry_chip;
use crate::{LocksLesson, OPENING};
use engine::i18n::{Lang, say};
use engine::sim::Micros;
use practice::{Field, Value};

practice::kinds!(LocksLesson: storage::Storage, still_holder::StillHolder);

/// Milliseconds, rounded to the tenth of a second that a question shows.
fn rounded_ms(span: Micros) -> u64 {
    (span.as_ms() + 50) / 100 * 100
}

fn seconds(ms: u64, lang: Lang) -> String {
    match (ms / 1_000, ms / 100 % 10) {
        (whole, 0) => say!(lang, "{whole} s", "{whole} 秒"),
        (whole, tenths) => say!(lang, "{whole}.{tenths} s", "{whole}.{tenths} 秒"),
    }
}

fn token_field(id: &str, label: &str, token: Token) -> Field {
    let (_, tint) = entry_chip(token);
    Field::new(id, label, [Value::chip(token, tint)])
}

fn lease_field(lease_ms: u64, lang: Lang) -> Field {
    Field::words("lease", lang.pick("lease length", "租约时长"), seconds(lease_ms, lang))
}
