//! What each part says on its plate and in the State tab.
//!
//! A plate has room for only its first facts, so each function adds the most urgent ones first. The *final* percentage
//! of served requests exists once the shop has closed and every request has ended. Until then, the plate shows the
//! percentage among the latest requests. A *backlog* is an unusually high number of open requests.

use super::{CACHE, DATABASE, ORDER, PAYMENT, SERVER, WARNING, name};
use crate::protocol::{
    GAP, LARGE_WORK, Node, ORDER_EVERY, PAGES, PRIMARY, Part, RUSH_TIMES, SMALL_WORK, Server, Timer, USERS, WORKERS,
    Wait, is_order,
};
use crate::state::{self, ShopWorld, TARGET_PERCENT};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::scene::{Dot, Fact, Piece, Tint};
use kit::session::NodeFacts;
use kit::{NOBODY, disk_row, memory_row, timer_arc};
use raft::protocol::Role;

const MICROS_PER_SECOND: u64 = 1_000_000;
/// What `state::followed` returns if the stage follows no request.
const NO_REQUEST: u32 = 0;

/// A count that is marked as bad unless it is zero.
fn problem_count(id: &'static str, label: &'static str, count: u32) -> Fact {
    let piece = if count == 0 { Piece::Words } else { Piece::Bad };
    Fact::new(id, label, vec![piece(count.to_string())])
}

fn queue(waiting: usize, lang: Lang) -> Fact {
    problem_count("queue", lang.pick("queue", "排队"), waiting as u32).piled(waiting)
}

pub fn facts(world: &ShopWorld, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (design, node) = (&world.protocol().design, world.node(id));
    let orders = |label| Fact::words("orders", label, state::disk(world, id).orders.count().to_string()).on_disk();
    match (design.part(id), node) {
        (Part::Users, _) => users(world, lang, facts),
        (_, Some(Node::Balancer(balancer))) => {
            let (used, all) = ((0..design.servers).filter(|index| balancer.uses(*index)).count(), design.servers);
            let piece = if used < all.into() { Piece::Bad } else { Piece::Words };
            let value = vec![piece(say!(lang, "{used} of {all}", "{used} / {all} 台"))];
            facts.show_as("used", Fact::new("used", lang.pick("uses", "在用"), value));
        }
        (_, Some(Node::Server(it))) => server(world, id, it, lang, facts),
        (_, Some(Node::Cache(cache))) => {
            let pages = Fact::words("pages", lang.pick("pages", "页面"), cache.pages().to_string());
            facts.tint(CACHE).show_as("pages", pages);
        }
        (Part::Database(_), _) => database(world, id, lang, facts),
        (Part::Provider, _) => {
            // Three things go wrong with payments: an order is charged twice, is confirmed but unpaid, or is charged
            // although it failed. The last is shown only at the end of the run, and only without the other two.
            let twice = state::charged_twice(world).count();
            if twice > 0 {
                facts.show_as("repeated", problem_count("twice", lang.pick("twice", "重复扣款"), twice).on_disk());
            }
            let failed = if world.last_data_loss().is_none() { state::failed_but_charged(world) } else { 0 };
            let unpaid = state::unpaid(world).count();
            if state::disk(world, id).declines_cards && (unpaid > 0 || failed == 0) {
                facts.show_as("unpaid", problem_count("unpaid", lang.pick("unpaid", "未付款"), unpaid));
            } else if failed > 0 && twice == 0 && state::final_percent(world).is_some() {
                facts.show_as(
                    "failed_but_charged",
                    problem_count("failed", lang.pick("failed, but charged", "失败却已扣款"), failed),
                );
            }
            facts.tint(PAYMENT).show_as("charged", orders(lang.pick("charged", "已扣款")));
        }
        (Part::Monitor, _) if state::disk(world, id).is_promoted => {
            facts.role(say!(lang, "promoted D2", "已提升 D2"));
        }
        (Part::Monitor, _) => _ = facts.timer(world.slot(id).and_then(|slot| timer_arc(slot, &Timer::Tick))),
        (Part::Backup, _) => _ = facts.show_as("orders", orders(lang.pick("orders", "订单"))),
        _ => {}
    }
    if state::is_offline(world, id) {
        facts.role(lang.pick("offline", "掉线")).crowned(false).tint(Tint::NEUTRAL);
    }
}

fn users(world: &ShopWorld, lang: Lang, facts: &mut NodeFacts) {
    if state::disk(world, USERS).is_rush == Some(true) {
        facts.role(lang.pick("rush", "抢购"));
    }
    let lost = state::lost(world).count();
    if lost > 0 {
        facts.show_as("lost", problem_count("lost", lang.pick("lost orders", "丢失的订单"), lost).on_disk());
    }
    let final_percent = state::final_percent(world);
    if let Some(open) = state::backlog(world).filter(|_| final_percent.is_none() && !state::serves_nobody(world)) {
        facts.show_as("backlog", problem_count("waiting", lang.pick("waiting", "在等答复"), open));
    }
    let served = match final_percent.or(state::served_percent(world)) {
        None => Piece::Words(NOBODY.to_owned()),
        // The final percentage is not marked good or bad, because the target depends on the exercise.
        Some(percent) if final_percent.is_some() => Piece::Words(format!("{percent} %")),
        Some(percent @ TARGET_PERCENT..) => Piece::Good(format!("{percent} %")),
        Some(percent) => Piece::Bad(format!("{percent} %")),
    };
    let label = match state::final_percents(world) {
        Some([pages, orders]) if pages < orders => lang.pick("pages served", "页面服务率"),
        Some(_) => lang.pick("orders served", "订单服务率"),
        None => lang.pick("served lately", "近期得到服务"),
    };
    // Only requests that have ended are counted, so the share still looks good while a backlog builds up.
    // The rate of new requests then goes first, to take the place of that misleading share.
    let is_outdated = final_percent.is_none() && state::backlog(world).is_some() && matches!(served, Piece::Good(_));
    if is_outdated {
        new_requests(world, lang, facts);
    }
    facts.show_as("served", Fact::new("served", label, vec![served]));
    if !is_outdated {
        new_requests(world, lang, facts);
    }
    facts.inspect(|| {
        let open = state::users(world).map_or(0, |users| users.open.len());
        [memory_row("open", open.to_string()), disk_row("confirmed", state::confirmed(world).count().to_string())]
    });
}

/// New requests a second, while the shop is open.
fn rate(world: &ShopWorld) -> Option<u64> {
    let disk = state::disk(world, USERS);
    let times = if disk.is_rush == Some(true) { RUSH_TIMES } else { 1 };
    let is_open = state::users(world).is_some() && disk.is_open.unwrap_or(world.protocol().is_open);
    is_open.then(|| u64::from(times) * MICROS_PER_SECOND / GAP.0)
}

/// The database's load from new requests, as a percentage of its `limit` of queries a second. The load consists of
/// orders and cache misses. It is shown only in a design with one database and one cache.
fn load(world: &ShopWorld, limit: u64, lang: Lang) -> Option<Fact> {
    let design = &world.protocol().design;
    if design.databases() != 1 || design.caches != 1 {
        return None;
    }
    let cached = match world.node(design.cache(0)) {
        Some(Node::Cache(cache)) => cache.pages() as u64,
        _ => 0,
    };
    let requests_per_s = rate(world)?;
    // Once more than 1.5 seconds' worth of requests is queued, much of the load is retries, which are not counted here.
    let queued_max = requests_per_s * 3 / 2;
    if state::waiting(world) as u64 > queued_max {
        return None;
    }
    let pages_per_s = requests_per_s - requests_per_s / u64::from(ORDER_EVERY);
    let cache_hits_per_s = pages_per_s * cached / u64::from(PAGES);
    let percent = (requests_per_s - cache_hits_per_s) * 100 / limit;
    let piece = if percent > 100 { Piece::Bad } else { Piece::Good };
    Some(Fact::new("load", lang.pick("load", "负载"), vec![piece(format!("{percent} %"))]))
}

fn new_requests(world: &ShopWorld, lang: Lang, facts: &mut NodeFacts) {
    if let Some(rate) = rate(world) {
        facts.show(Fact::words("rate", lang.pick("new requests", "新请求"), say!(lang, "{rate}/s", "{rate} 个/秒")));
    }
}

/// A busy worker has the colour of the part that it waits for.
fn server(world: &ShopWorld, id: NodeId, server: &Server, lang: Lang, facts: &mut NodeFacts) {
    let dot = |(_, wait): &(u8, Wait)| {
        let tint = match wait {
            Wait::Cache => CACHE,
            Wait::Database => DATABASE,
            Wait::Provider => PAYMENT,
        };
        Dot { of: id, tint, filled: true }
    };
    let mut dots: Vec<Dot> = server.workers.values().map(dot).collect();
    dots.resize(WORKERS, Dot { of: id, tint: Tint::NEUTRAL, filled: false });
    let (shop, disk) = (world.protocol(), state::disk(world, id));
    if server.is_breaker_open(shop) {
        facts.role(say!(lang, "breaker open", "已熔断"));
    } else if state::acting_primary(world) != PRIMARY {
        facts.role(say!(lang, "uses {}", "使用 {}", name(shop, disk.primary())));
    }
    facts.show_as("queue", queue(server.queue.len(), lang));
    facts.tint(SERVER).show(Fact::new("workers", lang.pick("workers", "工作线程"), vec![Piece::Dots(dots)]));
    facts.inspect(|| {
        [memory_row("busy", server.workers.len().to_string()), disk_row("deferred", disk.orders.count().to_string())]
    });
}

fn database(world: &ShopWorld, id: NodeId, lang: Lang, facts: &mut NodeFacts) {
    let (disk, running) = (state::disk(world, id), state::database(world, id));
    facts.tint(DATABASE);
    if let Some(replica) = running.and_then(|it| it.replica.as_ref()) {
        let role = match replica.role() {
            Role::Leader => lang.pick("leader", "领导者"),
            Role::Follower => lang.pick("follower", "跟随者"),
            Role::PreCandidate | Role::Candidate => lang.pick("seeks votes", "正在拉票"),
        };
        facts.role(role).crowned(replica.leads()).tint(if replica.leads() { WARNING } else { DATABASE });
        facts.timer(world.slot(id).and_then(|slot| timer_arc(slot, &Timer::Raft(raft::protocol::Timer::Election))));
        facts.inspect(|| [disk_row("currentTerm", disk.raft.current_term.to_string())]);
    } else if world.protocol().design.has_standby() {
        let (serves, has_failed_over) = (state::serves(world, id), state::acting_primary(world) != PRIMARY);
        let began_as_primary = id == PRIMARY;
        let role = match (began_as_primary, has_failed_over) {
            (true, true) => lang.pick("old primary", "旧主库"),
            (true, false) if running.is_some() && !serves && !disk.is_promoted => lang.pick("no lease", "没有租约"),
            (true, false) if running.is_some_and(|it| it.is_alone) => lang.pick("primary, alone", "主库，独自提交"),
            (true, false) if running.is_some_and(|it| it.is_stalled(world.now())) => {
                lang.pick("waits for D2", "等待 D2")
            }
            (true, false) => lang.pick("primary", "主库"),
            (false, true) => lang.pick("new primary", "新主库"),
            (false, false) => lang.pick("standby", "备库"),
        };
        facts.role(role).crowned(serves).tint(if serves { WARNING } else { DATABASE });
    }
    let count = disk.orders.count().to_string();
    facts.show_as("orders", Fact::words("orders", lang.pick("orders", "订单"), count).on_disk());
    let followed = state::followed(world);
    if followed != NO_REQUEST && is_order(followed) {
        let label = if disk.orders.contains(followed) {
            lang.pick("has order", "有订单")
        } else {
            lang.pick("lacks order", "没有订单")
        };
        facts.show(Fact::new("followed", label, vec![Piece::Chip(followed.to_string(), ORDER)]).on_disk());
    }
    // These come last, so that a plate of one row shows them only when a story's card points at them.
    if let Some(it) = running {
        // The first query is in progress, so it does not count as queued.
        facts.show(queue(it.work.len().saturating_sub(1), lang));
        let time_per_query = if world.protocol().design.is_database_large { LARGE_WORK } else { SMALL_WORK };
        let limit = MICROS_PER_SECOND / time_per_query.0;
        facts.show(Fact::words("limit", lang.pick("limit", "上限"), say!(lang, "{limit}/s", "{limit}/秒")));
        if let Some(load) = load(world, limit, lang) {
            facts.show(load);
        }
    }
    facts.inspect(|| {
        let waiting = running.map_or(0, |it| it.work.len());
        [memory_row("queries", waiting.to_string()), disk_row("entries", disk.log.len().to_string())]
    });
}
