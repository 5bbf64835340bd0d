//! The challenges' lines of promise and fact.

use crate::protocol::policy::idempotency::Key;
use crate::protocol::{Note, Reply, Retry, SERVICE};
use crate::story::percent_of_load;
use crate::tasks::OUTLIVED;
use engine::i18n::Lang;
use engine::sim::{Micros, What};
use kit::session::harm::{Figure, Harm, Played, TaskHarm};
use kit::{distinct, is_down};

pub const ALL: &[TaskHarm<Retry>] =
    &[("charged-twice", charged_twice), ("failed-but-charged", failed_but_charged), ("storm", storm)];

fn charges(played: &Played<Retry>) -> Vec<Key> {
    let charges =
        played.notes().filter_map(|(.., note)| if let Note::Charged { id, .. } = note { Some(*id) } else { None });
    charges.collect()
}

fn charged_twice(played: &Played<Retry>, lang: Lang) -> Harm {
    let charges = charges(played);
    let payments = distinct(&charges).len();
    let promise = Figure::new(lang.pick("payments taken", "已收的付款"), payments);
    Harm::new(promise, Figure::new(lang.pick("times charged", "扣款次数"), charges.len()))
        .parted_if(charges.len() > payments, [SERVICE])
}

fn failed_but_charged(played: &Played<Retry>, lang: Lang) -> Harm {
    let (charges, calls) = (charges(played), played.calls());
    let is_charged = |client, sequence| charges.contains(&Key { client, sequence });
    let harmed = calls.iter().find(|it| matches!(it.reply, Some(Reply::Failed { .. })) && is_charged(it.client, it.op));
    let shown = harmed.or(calls.last());
    let told = match shown.and_then(|call| call.reply) {
        Some(Reply::Failed { .. }) => lang.pick("failed", "失败"),
        Some(_) => lang.pick("paid", "已付款"),
        None => "–",
    };
    let fact = match shown {
        Some(call) if is_charged(call.client, call.op) => lang.pick("charged", "已扣款"),
        _ => lang.pick("not charged", "未扣款"),
    };
    let promise = Figure::new(lang.pick("the client reports", "客户端报告"), told);
    Harm::new(promise, Figure::new(lang.pick("in fact", "实际上"), fact))
        .parted_if(harmed.is_some(), harmed.map(|call| call.client))
}

fn second_of(at: Micros) -> u64 {
    at.0 / 1_000_000
}

fn answered_in(played: &Played<Retry>, second: u64) -> u64 {
    let recent = played.replies().rev().take_while(|(record, ..)| second_of(record.at) >= second);
    recent
        .filter(|(record, _, reply)| {
            second_of(record.at) == second
                && matches!(reply, Some(Reply::Paid { .. } | Reply::Price { cached: false, .. }))
        })
        .count() as u64
}

/// Whether the latest request has ended long after the last repair, and under half were answered in all that time.
fn has_outlived_its_cause(played: &Played<Retry>) -> Option<bool> {
    let (world, (latest, ..)) = (played.world, played.replies().next_back()?);
    let fault = played.records.iter().rfind(|record| Some(record.id) == world.last_fault())?;
    let ends = played.replies().rev().map(|(record, ..)| record.at).take_while(|at| *at + OUTLIVED > latest.at);
    let mut seconds = Vec::from_iter(ends.map(|at| second_of(at).saturating_sub(1)));
    seconds.dedup();
    let is_swamped = |second| percent_of_load(world.protocol(), answered_in(played, second)) < 50;
    Some(!is_down(world, SERVICE) && latest.at >= fault.at + OUTLIVED && seconds.into_iter().all(is_swamped))
}

/// The figures are those of the last full second.
fn storm(played: &Played<Retry>, lang: Lang) -> Harm {
    let second = second_of(played.world.now()).saturating_sub(1);
    let recent = played.records.iter().rev().take_while(|record| second_of(record.at) >= second);
    let calls = recent.filter(|it| second_of(it.at) == second && matches!(it.what, What::Sent { to: SERVICE, .. }));
    let promise = Figure::new(lang.pick("calls a second", "每秒调用"), calls.count());
    Harm::new(promise, Figure::new(lang.pick("answered in time", "及时答复"), answered_in(played, second)))
        .parted_if(has_outlived_its_cause(played) == Some(true), [SERVICE])
}
