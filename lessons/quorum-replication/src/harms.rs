//! The challenges' lines of promise and fact.

use crate::protocol::{Quorums, Reply};
use engine::i18n::Lang;
use kit::session::harm::{Call, Figure, Harm, Played, TaskHarm};

pub const ALL: &[TaskHarm<Quorums>] = &[("stale-read", stale_read)];

/// The challenge writes only x = 1.
fn stale_read(played: &Played<Quorums>, lang: Lang) -> Harm {
    let calls = played.calls();
    let is_stale = |read: &&Call<Quorums>| {
        calls.iter().any(|write| match (write.reply, read.reply) {
            (Some(Reply::Written(dot)), Some(Reply::Found(found))) => {
                write.precedes(read) && !found.vector.covers(*dot)
            }
            _ => false,
        })
    };
    let stale = calls.iter().find(is_stale);
    let last_read = calls.iter().rfind(|call| matches!(call.reply, Some(Reply::Found(_))));
    let found = match stale.or(last_read).and_then(|read| read.reply) {
        Some(Reply::Found(found)) if found.values().next().is_none() => lang.pick("nothing", "什么也没有"),
        Some(_) if stale.is_some() => lang.pick("an older write", "更早的写入"),
        Some(_) => "x = 1",
        None => "–",
    };
    let is_written = calls.iter().any(|call| matches!(call.reply, Some(Reply::Written(_))));
    let promise = Figure::new(lang.pick("written", "已写入"), if is_written { "x = 1" } else { "–" });
    Harm::new(promise, Figure::new(lang.pick("the last read found", "上次读到"), found))
        .parted_if(stale.is_some(), stale.map(|read| read.client))
}
