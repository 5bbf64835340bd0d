//! The layout of lock servers, storage and workers, the facts on their plates, and the labels of messages with tokens.
//!
//! Node ids run in this order: the lock service K or Redlock's five servers, then the storage S, then the workers.
//! In a job, a worker takes the lock and adds 1 to the number at S. Each grant of K has a rising fencing token (zero
//! means none), and K's `Book` lists the holder first, then any waiters. A Redlock worker collects keys instead.
//! `Phase`s compare in the order in which a job passes through them.
//!
//! In the layout, `x` and `y` run from 0 at the stage's left and top to 1, and `box_rows` is the room for facts.

use super::{colour, tag};
use crate::facts::{name, owner, watches, worker, workers, writers};
use crate::protocol::{Book, Entry, Fence, Locks, Mode, Phase, Store, Timer, Token, Variant, Worker};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Slot, World};
use kit::scene::{Capsule, Cell, Fact, Form, Piece, SceneSet, Spot, Tint, Zone};
use kit::{joined, runs_at_full_speed, timer_arc};

/// The most entries that a message lists.
const LISTED_MAX: usize = 4;
/// The most majorities that the stage outlines.
const MAJORITIES_MAX: usize = 3;

fn line(ids: core::ops::Range<u16>) -> Zone {
    Zone::of(Form::Line, ids.map(NodeId))
}

/// The workers face the lock service and the storage, which never talk to each other.
pub fn zones(locks: &Locks) -> Vec<Zone> {
    let (first_worker, end) = (locks.servers + 1, locks.servers + 1 + locks.workers);
    let phone_row = Spot::on_stage().x(0.0..=1.0).y(1.0).box_width_px(115.0).box_rows(2);
    if locks.mode == Mode::Redlock {
        let (left_servers, middle_server, right_servers, storage) = (0..2, 2..3, 3..5, 5..6);
        let top = Spot::on_stage().y(0.02).box_rows(1);
        let laptop_top = top.box_width_px(136.0);
        return vec![
            line(left_servers).on_laptop(laptop_top.x(0.0..=0.215)).on_phone(top.x(0.0..=0.23).box_width_px(62.0)),
            // The middle server needs room for the icon of its wrong clock.
            line(middle_server).on_laptop(laptop_top.x(0.43)).on_phone(top.x(0.5).box_width_px(84.0)),
            line(right_servers).on_laptop(laptop_top.x(0.645..=0.86)).on_phone(top.x(0.77..=1.0).box_width_px(62.0)),
            line(storage)
                .on_laptop(Spot::on_stage().x(1.0).y(0.52).box_width_px(200.0).box_rows(3))
                .on_phone(Spot::on_stage().x(1.0).y(0.48).box_width_px(165.0).box_rows(3))
                .aside(),
            line(first_worker..end)
                .on_laptop(Spot::on_stage().x(0.0..=0.7).y(1.0).box_width_px(200.0).box_rows(3))
                .on_phone(phone_row),
        ];
    }
    let (service_rows, other_rows) = if locks.mode == Mode::Queue { (3, 2) } else { (2, 3) };
    let service = line(0..1)
        .on_laptop(Spot::on_stage().x(1.0).y(0.0).box_width_px(290.0).box_rows(service_rows).large())
        .on_phone(Spot::on_stage().x(0.0).y(0.0).box_width_px(184.0).box_rows(service_rows));
    let mut storage = line(1..2)
        .on_laptop(Spot::on_stage().x(1.0).y(1.0).box_width_px(290.0).box_rows(other_rows).large())
        .on_phone(Spot::on_stage().x(1.0).y(0.0).box_width_px(166.0).box_rows(other_rows));
    // The story of the queue needs the storage only at its end.
    storage.aside = locks.mode == Mode::Queue;
    let mut zones = vec![service, storage];
    let column = Spot::on_stage().x(0.0).box_width_px(250.0).box_rows(other_rows);
    if locks.mode == Mode::Lease && locks.workers == 3 {
        // A phone has room for the lease of one worker, and the story is about the first.
        zones.push(
            line(first_worker..first_worker + 1)
                .on_laptop(column.y(0.0))
                .on_phone(Spot::on_stage().x(0.0).y(1.0).box_width_px(150.0).box_rows(3)),
        );
        zones.push(
            line(first_worker + 1..end)
                .on_laptop(column.y(0.5..=1.0))
                .on_phone(Spot::on_stage().x(0.6..=1.0).y(1.0).box_width_px(98.0).box_rows(2)),
        );
    } else {
        zones.push(line(first_worker..end).on_laptop(column.y(0.0..=1.0)).on_phone(phone_row));
    }
    zones
}

/// The first five tokens have the colours of the five workers, who often get them in that order.
fn tint(token: Token) -> Tint {
    // Tokens start at 33, which this maps to 1, the colour of the first worker.
    Tint::cycle((token + 2) % 5 + 1)
}

fn token_words(token: Token, lang: Lang) -> String {
    say!(lang, "token {token}", "令牌 {token}")
}

fn token_chip(token: Token, lang: Lang) -> Piece {
    Piece::Chip(token_words(token, lang), tint(token))
}

fn worker_chip(world: &World<Locks>, id: NodeId) -> Piece {
    Piece::Chip(name(world, id), colour(world, id))
}

fn words(words: &str) -> Piece {
    Piece::Words(words.to_owned())
}

fn timer(slot: &Slot<Locks>, timer: Timer) -> Option<Piece> {
    timer_arc(slot, &timer).map(Piece::Timer)
}

pub fn facts(world: &World<Locks>, id: NodeId, slot: &Slot<Locks>, lang: Lang) -> Vec<Fact> {
    let locks = world.protocol();
    match locks.mode {
        _ if id == locks.storage() => storage_facts(world, &slot.disk.store, lang),
        Mode::Lease if id == Locks::SERVICE => lease_facts(world, slot, lang),
        Mode::Queue if id == Locks::SERVICE => queue_facts(world, slot, lang),
        _ if slot.node.is_none() => Vec::new(),
        _ => match (worker(world, id), owner(world, id)) {
            (Some(node), _) => worker_facts(world, (id, slot), node, lang),
            (None, Some(owner)) => {
                let chip = worker_chip(world, owner.worker);
                vec![Fact::new("key", lang.pick("to", "给"), vec![chip])]
            }
            (None, None) if timer_arc(slot, &Timer::Delay).is_some() => {
                vec![Fact::words("key", "", lang.pick("delay", "延迟"))]
            }
            (None, None) => vec![Fact::words("key", "", lang.pick("free", "空闲"))],
        },
    }
}

fn holder_fact(world: &World<Locks>, book: &Book, lang: Lang) -> Fact {
    let value = match book.entries.first() {
        Some(entry) => name(world, entry.owner.worker),
        None => say!(lang, "nobody", "无"),
    };
    Fact::words("holder", lang.pick("holder", "持有者"), value).on_disk()
}

fn lease_facts(world: &World<Locks>, slot: &Slot<Locks>, lang: Lang) -> Vec<Fact> {
    let book = &slot.disk.book;
    let mut holder = holder_fact(world, book, lang);
    let (label, left) = match book.entries.first() {
        Some(entry) => {
            holder.value.push(token_chip(entry.token, lang));
            let left = timer(slot, Timer::Lease(entry.owner));
            (lang.pick("lease", "租约"), left)
        }
        None if book.blocked => (lang.pick("lock delay", "锁延迟"), timer(slot, Timer::Delay)),
        None => {
            // A worker that still works on its job has not released the lock.
            let state = match workers(world, Worker::holds).next() {
                Some(_) => lang.pick("expired", "已到期"),
                None => lang.pick("none", "无"),
            };
            (lang.pick("lease", "租约"), Some(words(state)))
        }
    };
    let one = lang.pick("one at a time", "每次一个节点");
    vec![holder, Fact::new("lease", label, Vec::from_iter(left)), Fact::words("rule", lang.pick("admits", "放行"), one)]
}

fn queue_facts(world: &World<Locks>, slot: &Slot<Locks>, lang: Lang) -> Vec<Fact> {
    let entries = &slot.disk.book.entries;
    let cell = |entry: &Entry| Cell {
        label: tag(entry.token),
        tint: tint(entry.token),
        solid: entries.first() == Some(entry),
    };
    let cells = match entries.len() {
        0 => words(lang.pick("empty", "空")),
        _ => Piece::Cells(entries.iter().map(cell).collect(), 0),
    };
    let mut facts = vec![
        Fact::new("queue", lang.pick("queue", "队列"), vec![cells]).on_disk(),
        holder_fact(world, &slot.disk.book, lang),
    ];
    facts.extend(session_fact(world, slot, lang));
    facts
}

/// The plate has room for one session. It shows that of a faulty worker that is in the queue or has dropped out of it,
/// or else the holder's.
fn session_fact(world: &World<Locks>, slot: &Slot<Locks>, lang: Lang) -> Option<Fact> {
    let entries = &slot.disk.book.entries;
    let entry_of = |id| entries.iter().find(|entry| entry.owner.worker == id);
    // Tokens are consecutive, so a gap is a waiter that has left.
    let has_gap = entries.windows(2).any(|two| two[0].token + 1 < two[1].token);
    let has_asked = |id| world.slot(id).is_some_and(|it| it.disk.attempt > 0);
    let has_dropped_out = |id| has_gap && has_asked(id);
    let is_silent = |id: &NodeId| !runs_at_full_speed(world, *id) && (entry_of(*id).is_some() || has_dropped_out(*id));
    let silent = world.protocol().worker_ids().find(is_silent);
    let id = silent.unwrap_or(entries.first()?.owner.worker);
    let mut value = vec![worker_chip(world, id)];
    value.extend(match entry_of(id) {
        Some(entry) => timer(slot, Timer::Lease(entry.owner)),
        None => Some(words(lang.pick("expired", "已到期"))),
    });
    Some(Fact::new("lease", lang.pick("session", "会话"), value))
}

fn storage_facts(world: &World<Locks>, store: &Store, lang: Lang) -> Vec<Fact> {
    let (locks, highest) = (world.protocol(), store.highest);
    let number = store.value.to_string();
    let mut facts = vec![Fact::words("value", lang.pick("number", "数值"), number).on_disk()];
    if let Some(stamp) = store.stamp {
        let stamp = name(world, stamp.worker);
        facts.push(Fact::words("fence", lang.pick("stamp", "标记"), stamp).on_disk());
    } else if locks.fence == Fence::Token && highest > 0 {
        let chip = vec![token_chip(highest, lang)];
        facts.push(Fact::new("fence", lang.pick("highest", "最大"), chip).on_disk());
        if !locks.variants.has(Variant::NoToken) {
            let older = say!(lang, "tokens < {highest}", "令牌 < {highest}");
            facts.push(Fact::words("rule", lang.pick("refuses", "拒绝"), older));
        }
    } else if locks.mode == Mode::Redlock {
        let none = lang.pick("no token", "没有令牌");
        facts.push(Fact::words("fence", lang.pick("checks", "检查"), none));
    } else {
        let steps = lang.pick("read, +1, write", "读、加 1、写");
        facts.push(Fact::words("steps", lang.pick("job", "作业"), steps));
    }
    let writers = writers(world);
    // Every writer has added at least 1.
    let is_update_lost = writers.len() as u64 > store.value;
    if is_update_lost {
        let names = joined(writers.iter().map(|id| name(world, *id)), ", ");
        let lost = Piece::Bad(say!(lang, "an update is lost", "丢失了一次更新"));
        // Keep only the number, to make room.
        facts.truncate(1);
        facts.push(Fact::words("writers", lang.pick("+1 by", "加过 1"), names).on_disk());
        facts.push(Fact::new("lost", "", vec![lost]));
    }
    facts
}

/// What a worker has, what it does, and how long it trusts its lease.
fn worker_facts(world: &World<Locks>, (id, slot): (NodeId, &Slot<Locks>), node: &Worker, lang: Lang) -> Vec<Fact> {
    let (locks, token) = (world.protocol(), node.token);
    let keys = node.votes.iter().filter(|(_, granted)| *granted).count();
    let keys_or_token = match locks.mode {
        Mode::Redlock if node.phase >= Phase::Asking => {
            Some(Piece::Words(say!(lang, "{keys} of {} keys", "{keys}/{} 个键", locks.servers)))
        }
        Mode::Redlock => {
            let is_open = |to: &NodeId| world.network().cut(id, *to).is_none();
            let (open, all) = (locks.server_ids().filter(is_open).count(), locks.servers);
            let reach = say!(lang, "reaches {open} of {all}", "可连 {open}/{all} 台");
            Some(Piece::Words(reach))
        }
        _ if token == 0 => None,
        Mode::Queue => Some(Piece::Chip(tag(token), tint(token))),
        Mode::Lease => Some(token_chip(token, lang)),
    };
    let mut watched = watches(world).iter();
    let doing = match watched.find(|(waiter, _)| waiter.owner.worker == id) {
        Some(&(_, ahead)) => vec![words(lang.pick("watches", "监视")), Piece::Chip(tag(ahead), tint(ahead))],
        None => vec![words(match node.phase {
            Phase::Idle if writers(world).contains(&id) => lang.pick("job done", "作业完成"),
            Phase::Idle => lang.pick("no job", "没有作业"),
            Phase::Asking | Phase::Queued => lang.pick("waits", "等待中"),
            Phase::BackingOff => lang.pick("will retry", "稍后重试"),
            Phase::Looking | Phase::Reading => lang.pick("reads", "读取中"),
            Phase::Thinking => lang.pick("adds 1", "正在加 1"),
            Phase::Decided if locks.checks => lang.pick("checked, will write", "已检查，即将写入"),
            Phase::Decided => lang.pick("will write", "即将写入"),
            Phase::Writing => lang.pick("writes", "写入中"),
        })],
    };
    let mut facts = Vec::from_iter(keys_or_token.map(|piece| Fact::new("has", "", vec![piece])));
    facts.push(Fact::new("job", "", doing));
    if locks.mode == Mode::Redlock && node.phase < Phase::Queued {
        let needs = say!(lang, "needs {} keys", "需要 {} 个键", locks.majority());
        facts.push(Fact::words("needs", "", needs));
    }
    let left = timer(slot, Timer::Ends).filter(|_| locks.mode != Mode::Queue);
    facts.extend(left.map(|left| Fact::new("lease", lang.pick("lease", "租约"), vec![left])));
    facts
}

/// The servers that each Redlock holder counts as its majority, whether or not they still agree.
pub fn majorities(world: &World<Locks>, lang: Lang) -> Vec<SceneSet> {
    let set = |id| {
        let votes = worker(world, id)?.votes.iter().filter(|(_, granted)| *granted);
        let nodes: Vec<NodeId> = votes.map(|(server, _)| *server).collect();
        let name = name(world, id);
        (!nodes.is_empty()).then(|| SceneSet {
            nodes,
            tint: colour(world, id),
            label: say!(lang, "{name} counts on these", "{name} 认定的多数"),
        })
    };
    let holders = workers(world, Worker::holds);
    holders.filter_map(set).take(MAJORITIES_MAX).collect()
}

/// A label with its token, if there is one.
pub fn fenced(verb: &str, token: Token, lang: Lang) -> Capsule {
    match token {
        0 => Capsule::new(verb),
        _ => Capsule::new(verb).carrying(token_words(token, lang), tint(token)),
    }
}

pub fn entry_chip(token: Token) -> (String, Tint) {
    (tag(token), tint(token))
}

/// The label of a message that lists the queue.
pub fn listed(tokens: &[Token], lang: Lang) -> String {
    let more = if tokens.len() > LISTED_MAX { " …" } else { "" };
    let tags = joined(tokens.iter().take(LISTED_MAX).copied().map(tag), " ");
    say!(lang, "queue: {tags}{more}", "队列：{tags}{more}")
}
