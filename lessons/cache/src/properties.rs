//! The cache's properties: reads see answered writes, one lease is valid at a time, a stale price gets deleted, and
//! requests are answered. The cache is not linearizable, as the task `backwards` shows.
//!
//! Each monitor is a function that sees every step, and returns a description of the violation if it finds one. Under
//! `stateful_monitor`, its first argument is state that it keeps between steps.

mod released;

use crate::CacheLesson as This;
use crate::prices::{Floors, is_delete_due, open, price, stale};
use crate::protocol::{CACHE, LookAside, Note, Reply, Request};
use crate::setup::BROKEN;
use crate::words::number;
use engine::checks::{Kind, Watch, sometimes};
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId, Record, What, World};
use kit::session::playground::Promise;
use kit::session::{Breakage, Claims, HistoryJudge, Lesson, Params, Service, Tolerance};
use kit::{PropertyRow, given, notes, property, settles, stateful_monitor};
use litemap::LiteMap;

type Step<'a> = &'a [Record<LookAside>];

#[rustfmt::skip]
const FRESH: PropertyRow = ("fresh", Kind::Always, Text::new("Reads see answered writes", "读得到已答复的写入"), Text::new(
    "A read that begins after a write was answered returns the price of that write, or a later one.",
    "在一次写入得到答复之后才开始的读取，返回的是那次写入的价格或更新的价格。"));
#[rustfmt::skip]
const ONE_LEASE: PropertyRow = ("one-lease", Kind::Always, Text::new("One lease at a time", "同时只有一个租约"), Text::new(
    "The cache gives a lease only after the last one was used, was voided or has expired.",
    "上一个租约已用掉、作废或到期之后，缓存才会发出新的租约。"));
#[rustfmt::skip]
const REPAIR: PropertyRow = ("repair", Kind::Always, Text::new("A stale price will be deleted", "过时的价格终将被删除"), Text::new(
    "While the cache has a stale price, the database or a writer still owes it a delete.",
    "只要缓存里是过时的价格，数据库或某个写者就还欠它一次删除。"));
#[rustfmt::skip]
const AGREES: PropertyRow = ("agrees", Kind::Eventually, Text::new("The cache catches up", "缓存终会跟上"), Text::new(
    "After the last fault and the last write, the cache is empty or has the database's price.",
    "最后一次故障和写入之后，缓存要么是空的，要么与数据库的价格相同。"));
#[rustfmt::skip]
const ANSWERED: PropertyRow = ("answered", Kind::Eventually, Text::new("Requests are answered", "请求终会得到答复"), Text::new(
    "After the last fault, every running app finishes its reads and writes. If one was lost in a crash, a later one is answered.",
    "最后一次故障之后，每个运行中的应用都会完成自己的读写。如果有请求在崩溃中丢失，之后的请求会得到答复。"));

impl Claims for This {
    const BREAKAGES: &'static [Breakage] = &BROKEN;
    const SERVICES: &'static [Service<LookAside>] = &[Service::new("answered")];
    const PROMISES: &'static [Promise] = &[Promise::new(
        "fresh",
        "Once a write is answered, no new read returns an older price.",
        "写入得到答复之后，新的读取不会返回更旧的价格。",
    )];
    const REQUEST_BYTES: usize = 64;
    const SAFE_OPTIONS: &'static [&'static [(&'static str, i64)]] = &[
        given!["apps" = 4, "database_deletes" = "on", "lifetime_ms" = 700],
        given!["apps" = 3, "lease_ms" = 500, "resend_ms" = 100, "wait_ms" = 20],
    ];

    fn history_judge(_: &Params) -> Option<HistoryJudge<LookAside>> {
        Some(HistoryJudge::new(read_below_a_write))
    }

    fn properties(params: &Params) -> Vec<Watch<LookAside>> {
        let is_done = Text::new("No request is open.", "没有未完成的请求。");
        let mut all = vec![
            property(FRESH, stateful_monitor(missed_a_write)).with_goal(released::fresh()),
            property(ONE_LEASE, stateful_monitor(second_lease)),
            property(ANSWERED, settles(is_done, |world| open(world).next().is_none())),
        ];
        // Without the database's deletes, a writer that crashes leaves a stale price for good.
        if Self::protocol(params).database_deletes {
            let agrees = Text::new("The cache has no stale price.", "缓存里没有过时的价格。");
            all.push(property(REPAIR, sometimes(stale_for_good)));
            all.push(property(AGREES, settles(agrees, |world| stale(world).is_none())));
        }
        all
    }

    fn tolerance(world: &World<LookAside>, pace: Micros) -> Option<Tolerance<LookAside>> {
        Some(crate::tolerance::declared(world, pace))
    }
}

/// The writes in the database's order. They are compared by version, and not by price, because a database that has
/// lost data starts again from a lower price.
#[derive(Clone, Hash, Default)]
struct Writes {
    prices: Vec<u32>,
    /// The version of the latest write that was answered.
    answered: usize,
    /// For each open read, by app and operation number: `answered` when the read began.
    required: LiteMap<(NodeId, u64), usize>,
}

impl Writes {
    /// The version of a price: the position of its last write, from 1, or zero for the initial price.
    fn version(&self, price: u32) -> usize {
        self.prices.iter().rposition(|it| *it == price).map_or(0, |it| it + 1)
    }
}

/// Reports a read that returns an older version than the latest write that was answered before the read began.
fn missed_a_write(writes: &mut Writes, _: &World<LookAside>, step: Step) -> Option<Text> {
    step.iter().find_map(|record| {
        match record.what {
            What::Noted { note: Note::Wrote(price), .. } => writes.prices.push(price),
            What::Invoked { node, op, request: Request::Read } => {
                _ = writes.required.insert((node, op), writes.answered)
            }
            What::Replied { reply: Some(Reply::Raised(price)), .. } => {
                writes.answered = writes.answered.max(writes.version(price));
            }
            What::Replied { node, op, reply: Some(Reply::Read(price)) } => {
                let required = writes.required.remove(&(node, op))?;
                return (writes.version(price) < required)
                    .then(|| stale_read_text(node, price, writes.prices[required - 1]));
            }
            _ => {}
        }
        None
    })
}

/// Judges a history without the database's order of writes: while no data is lost, a higher price is a newer one.
fn read_below_a_write(history: &[Record<LookAside>]) -> Option<Text> {
    let written = |reply: Reply| match reply {
        Reply::Raised(price) => Some(price),
        Reply::Read(_) => None,
    };
    let mut floors = Floors::default();
    let (app, read, required) = history.iter().find_map(|record| floors.record(record, written))?;
    Some(stale_read_text(app, read, required))
}

fn stale_read_text(app: NodeId, read: u32, required: u32) -> Text {
    text!(
        "A{} read {read}, although the write of {required} had been answered before that read began.",
        "A{} 读到了 {read}，而在这次读取开始之前，写入 {required} 已经得到答复。",
        number(app)
    )
}

/// Reports a lease that is granted while another is valid. `valid` tracks that one, and a crash of the cache ends it.
fn second_lease(valid: &mut Option<u64>, world: &World<LookAside>, step: Step) -> Option<Text> {
    let is_cache_down = || world.node(CACHE).is_none();
    valid.take_if(|_| is_cache_down());
    for (_, note) in notes(step) {
        match (*note, *valid) {
            (Note::Granted(_, new), Some(old)) => {
                return Some(text!(
                    "The cache gave lease {new} while lease {old} was still valid.",
                    "租约 {old} 仍然有效时，缓存又发出了租约 {new}。"
                ));
            }
            (Note::Granted(_, new), None) => *valid = Some(new),
            (Note::Stored(_) | Note::Voided(_) | Note::Expired(_), _) => *valid = None,
            _ => {}
        }
    }
    None
}

fn stale_for_good(world: &World<LookAside>, _: Step) -> Option<Text> {
    let old = stale(world).filter(|_| !is_delete_due(world))?;
    Some(text!(
        "The cache has {old} and the database {}, and nobody will send a delete.",
        "缓存里是 {old}，数据库里是 {}，而且没有谁还会发来删除。",
        price(world)
    ))
}
