//! The questions of the tab *Practice*, and the fields that they share.

mod charged;
mod client;
mod service;

use crate::view::tints;
use crate::{OPENING, RetryLesson};
use engine::i18n::{Lang, say};
use practice::{Field, Value};

practice::kinds!(RetryLesson: service::Service, client::Client, charged::Charged);

/// The highest key in a question. All keys shown are the first client's, so a number names them, as on the stage.
const KEY_MAX: u64 = 4;

fn key_value(key: u64, lang: Lang) -> Value {
    Value::chip(say!(lang, "key {key}", "键 {key}"), tints::KEY)
}

/// The field `key`.
fn key_field(key: u64, lang: Lang) -> Field {
    Field::new("key", lang.pick("idempotency key", "幂等键"), [key_value(key, lang)])
}
