//! The challenges' lines of promise and fact.

use crate::prices::price;
use crate::protocol::{CACHE, LookAside, Reply};
use engine::i18n::Lang;
use kit::session::harm::{Call, Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<LookAside>] = &[("early-delete", old_price)];

/// An old price does harm only if its read began after the raise had ended.
fn old_price(played: &Played<LookAside>, lang: Lang) -> Harm {
    let calls = played.calls();
    let price_read = |call: &Call<LookAside>| if let Reply::Read(price) = call.reply? { Some(*price) } else { None };
    let is_stale = |read: &&Call<LookAside>| {
        calls.iter().any(|raise| match (raise.reply, price_read(read)) {
            (Some(Reply::Raised(raised)), Some(price)) => raise.precedes(read) && price < *raised,
            _ => false,
        })
    };
    let stale = calls.iter().find(is_stale);
    let last_read = calls.iter().filter(|call| price_read(call).is_some()).max_by_key(|call| call.ended);
    let read = stale.or(last_read).and_then(price_read).map(|price| price.to_string());
    let promise = Figure::new(lang.pick("the price is", "价格是"), price(played.world));
    Harm::new(promise, Figure::list(lang.pick("A1 last read", "A1 上次读到"), read, lang))
        .parted_if(stale.is_some(), [CACHE])
}
