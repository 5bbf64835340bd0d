//! The picture: the cache and the database above the apps. They store one value, a price. A lease is the cache's
//! permission for one app to fill it after a miss.

use crate::CacheLesson;
use crate::prices::{app, cache, is_app, stale};
use crate::protocol::{App, CACHE, DATABASE, Disk, LookAside, Reply, Step, Timer, Variant};
use crate::words::{colour, lease_chip, number, price_chip};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Slot, World};
use kit::scene::{Fact, NodeKind, Pictogram, Piece, Tint, Zone};
use kit::session::{Lesson, NodeFacts, Params, Picture};
use kit::{disk_row, layouts, memory_row, timer_arc};

impl Picture for CacheLesson {
    type Memo = ();
    const OBSERVED: &'static [&'static str] = &["price", "价格"];

    fn program_step(world: &World<Self::P>, id: NodeId) -> Option<&'static str> {
        Some(match app(world, id)?.open.values().next()?.step {
            Step::Get | Step::Wait => "get",
            Step::Query => "query",
            Step::Store => "store",
            Step::Write => "write",
            Step::Delete => "delete",
        })
    }

    fn zones(params: &Params, _: Lang) -> Vec<Zone> {
        let facts_per_plate = 2;
        layouts::two_rows([CACHE, DATABASE], Self::protocol(params).app_ids(), facts_per_plate)
    }
    fn kind(_: &World<LookAside>, id: NodeId, lang: Lang) -> NodeKind {
        match id {
            CACHE => NodeKind::new(Pictogram::Processor, lang.pick("Cache", "缓存")),
            DATABASE => NodeKind::new(Pictogram::Disk, lang.pick("Database", "数据库")),
            _ => NodeKind::new(Pictogram::Laptop, lang.pick("App", "应用")),
        }
    }
    fn name(_: &World<LookAside>, id: NodeId) -> String {
        match id {
            CACHE => "C".to_owned(),
            DATABASE => "DB".to_owned(),
            _ => format!("A{}", number(id)),
        }
    }
    fn is_server(_: &World<LookAside>, id: NodeId) -> bool {
        !is_app(id)
    }
    /// Apps talk to both servers. The database talks to the cache only if it sends deletes.
    fn is_linked(world: &World<LookAside>, a: NodeId, b: NodeId) -> bool {
        if is_app(a) { !is_app(b) } else { is_app(b) || world.protocol().database_deletes }
    }
    fn side(_: &World<LookAside>, nodes: &[NodeId], lang: Lang) -> Option<String> {
        crate::outlook::side(nodes, lang).map(str::to_owned)
    }
}

/// A fact without a label, which fits the plate of a phone.
fn unlabelled(id: &'static str, pieces: impl Into<Vec<Piece>>) -> Fact {
    Fact::new(id, "", pieces.into())
}

fn chip((words, tint): (String, Tint)) -> Piece {
    Piece::Chip(words, tint)
}

pub fn facts(world: &World<LookAside>, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let Some(slot) = world.slot(id) else { return };
    match (id, app(world, id)) {
        (CACHE, _) => cache_facts(world, slot, lang, facts),
        (DATABASE, _) => database_facts(&slot.disk, lang, facts),
        (_, Some(app)) => app_facts(app, lang, facts),
        _ => {}
    }
}

fn cache_facts(world: &World<LookAside>, slot: &Slot<LookAside>, lang: Lang, facts: &mut NodeFacts) {
    let cache = cache(world);
    let mut price = vec![match cache.price {
        Some(price) => chip(price_chip(price, lang)),
        None => Piece::Words(say!(lang, "empty", "空")),
    }];
    price.extend(stale(world).map(|_| Piece::Bad(say!(lang, "stale", "过时"))));
    let lease = match cache.lease {
        Some(it) => vec![chip(lease_chip(it.number, lang)), Piece::Words(format!("A{}", number(it.holder)))],
        None if world.protocol().variants.has(Variant::NoLease) => {
            vec![Piece::Words(say!(lang, "gives no leases", "不发租约"))]
        }
        None => vec![Piece::Words(say!(lang, "no valid lease", "没有有效租约"))],
    };
    facts
        .tint(cache.price.map_or(Tint::NEUTRAL, colour))
        .timer(timer_arc(slot, &Timer::Lease).or(timer_arc(slot, &Timer::Lifetime)))
        .show_as(lang.pick("price", "价格"), unlabelled("price", price))
        .show_as(lang.pick("valid lease", "有效租约"), unlabelled("lease", lease))
        .inspect(|| [disk_row(lang.pick("last lease", "上一个租约"), slot.disk.counter.to_string())]);
}

fn database_facts(disk: &Disk, lang: Lang, facts: &mut NodeFacts) {
    let price = unlabelled("price", [chip(price_chip(disk.price(), lang))]);
    let queries = Fact::words("queries", lang.pick("queries", "查询次数"), disk.queries.to_string());
    facts
        .tint(colour(disk.price()))
        .show_as(lang.pick("price", "价格"), price.on_disk())
        .show_as(lang.pick("queries", "查询次数"), queries.on_disk());
    if disk.owes_delete {
        facts.role(lang.pick("owes a delete", "欠一次删除"));
    }
}

/// An app's oldest open operation, or else what it answered last.
fn app_facts(app: &App, lang: Lang, facts: &mut NodeFacts) {
    let running = app.open.values().next();
    let (role, price) = match (running, app.last) {
        (Some(it), _) => (activity(it.step, lang), it.price),
        (None, Some(Reply::Read(price))) => (lang.pick("has read", "已读到"), Some(price)),
        (None, Some(Reply::Raised(price))) => (lang.pick("wrote", "已写入"), Some(price)),
        (None, None) => ("", None),
    };
    let price = match price {
        Some(price) => chip(price_chip(price, lang)),
        None if running.is_some_and(|it| it.step == Step::Query) => {
            Piece::Words(say!(lang, "awaits price", "等待价格"))
        }
        None => Piece::Words(say!(lang, "no price", "没有价格")),
    };
    facts.role(role).show_as(lang.pick("price", "价格"), unlabelled("price", [price]));
    if let Some(lease) = running.and_then(|it| it.lease) {
        facts.show_as(lang.pick("lease", "租约"), unlabelled("lease", [chip(lease_chip(lease, lang))]));
    }
    facts.inspect(|| [memory_row(lang.pick("open requests", "未完成的请求数"), app.open.len().to_string())]);
}

fn activity(step: Step, lang: Lang) -> &'static str {
    match step {
        Step::Get => lang.pick("reads", "读取"),
        Step::Wait => lang.pick("waits", "等待"),
        Step::Query => lang.pick("queries", "查询"),
        Step::Store => lang.pick("stores", "回填"),
        Step::Write => lang.pick("writes", "写入"),
        Step::Delete => lang.pick("deletes", "删除"),
    }
}
