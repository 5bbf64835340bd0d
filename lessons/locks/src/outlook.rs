//! The sentences that tell the learner what threatens the lock under the current faults, and who can finish a job.
//!
//! Node ids run in this order: the lock service K or Redlock's five servers, then the storage S, then the workers.
//! K's `book` lists the holder first, then any waiters. A worker is backed if a majority of the lock servers counts it
//! as the holder. A threat is a sentence, with the node that it is about.

use crate::facts::{book, is_backed, name, owner, worker, workers};
use crate::protocol::{Locks, Mode, Worker};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, World};
use kit::session::Outlook;
use kit::session::playground::Played;
use kit::{can_deliver, can_talk, is_awake};

/// A lease allows for clocks whose rates differ by this much.
const ALLOWANCE_PPM: i32 = 10_000;
const REDLOCK_SERVERS: usize = 5;

fn reachable_servers(world: &World<Locks>, id: NodeId) -> usize {
    let servers = world.protocol().server_ids();
    servers.filter(|server| can_talk(world, id, *server)).count()
}

/// A worker that holds the lock without hearing of it renews its lease with every repeated request, until it only pings.
pub fn obstacle(played: &Played<Locks>, lang: Lang) -> Option<String> {
    let (world, holder) = (played.world, book(played.world).entries.first()?.owner.worker);
    let is_deaf = can_deliver(world, holder, Locks::SERVICE) && !can_deliver(world, Locks::SERVICE, holder);
    let who = name(world, holder);
    is_deaf.then(|| say!(lang, "{who} holds the lock, but misses its grants.", "{who} 持有锁，却收不到授予。"))
}

/// Two sentences: the most serious threat to the lock, if any, and how many workers can finish a job.
pub fn outlook(world: &World<Locks>, lang: Lang) -> Outlook {
    let (locks, is_redlock) = (world.protocol(), world.protocol().mode == Mode::Redlock);
    let can_work =
        |id: &NodeId| reachable_servers(world, *id) >= locks.majority() && can_talk(world, *id, locks.storage());
    let able = locks.worker_ids().filter(can_work).count();
    let outlook = |node, sentence| Outlook::new(node, sentence).promising_if(able > 0).denying_if(able == 0);
    let jobs = match able {
        _ if !is_awake(world, locks.storage()) => say!(lang, "No job can finish without S.", "没有 S，作业无法完成。"),
        0 => say!(lang, "No new job can finish.", "新的作业无法完成。"),
        able => {
            let all = locks.workers;
            say!(lang, "{able} of {all} workers can finish a new job.", "{all} 个工作节点中有 {able} 个能完成新作业。")
        }
    };
    let threat = if is_redlock { redlock_status(world, lang) } else { lease_threat(world, lang) };
    let running_redlock_workers = || locks.worker_ids().filter(|id| is_redlock && is_awake(world, *id));
    let (node, opening) = match threat.or_else(|| clock_threat(world, lang)) {
        Some((id, words)) => (Some(id), words),
        None => match running_redlock_workers().map(|id| reachable_servers(world, id)).min() {
            Some(REDLOCK_SERVERS) => (
                None,
                say!(lang, "Each running worker reaches all 5 servers.", "运行中的工作节点都能联系到全部 5 台服务器。"),
            ),
            Some(least) => (
                None,
                say!(
                    lang,
                    "The worst-placed worker reaches {least} of 5 servers, and needs 3.",
                    "连通最差的工作节点能联系到 5 台服务器中的 {least} 台，持锁需要 3 台。"
                ),
            ),
            None => return outlook(None, jobs),
        },
    };
    outlook(node, opening + lang.pick(" ", "") + &jobs)
}

/// Says how many servers still have a Redlock holder's key. It prefers a holder that has lost its majority.
fn redlock_status(world: &World<Locks>, lang: Lang) -> Option<(NodeId, String)> {
    let id = workers(world, Worker::holds).min_by_key(|id| is_backed(world, *id))?;
    let keeps = |server: &NodeId| owner(world, *server).is_some_and(|it| it.worker == id);
    let (who, count) = (name(world, id), world.protocol().server_ids().filter(keeps).count());
    let end = match is_backed(world, id) {
        true if is_awake(world, id) => lang.pick("enough to keep others out", "足以挡住别人"),
        true => lang.pick("but it can expire while its holder is paused", "但键可能在它暂停期间到期"),
        false => lang.pick("too few to keep others out", "不足以挡住别人"),
    };
    Some((
        id,
        say!(
            lang,
            "{who}'s key is on {count} of 5 servers, {end}.",
            "5 台服务器中有 {count} 台保存着 {who} 的键，{end}。"
        ),
    ))
}

/// What threatens a lease or a session of the lock service.
fn lease_threat(world: &World<Locks>, lang: Lang) -> Option<(NodeId, String)> {
    let (locks, service, entries) = (world.protocol(), Locks::SERVICE, &book(world).entries);
    if !is_awake(world, service) {
        return Some((
            service,
            say!(
                lang,
                "K is not running, so it can neither grant nor renew the lock.",
                "K 没有运行，既不能授予锁，也不能续期。"
            ),
        ));
    }
    if let Some(id) = workers(world, Worker::holds).find(|id| !is_backed(world, *id)) {
        let who = name(world, id);
        return Some((
            id,
            say!(
                lang,
                "{who} is still in its job, but K does not count it as the holder.",
                "{who} 仍在作业中，但 K 不认它是持有者。"
            ),
        ));
    }
    let last_issued_token = book(world).generation;
    let highest_token_at_storage = world.slot(locks.storage())?.disk.store.highest;
    if last_issued_token < highest_token_at_storage {
        return Some((
            service,
            say!(
                lang,
                "K has forgotten its tokens, and can issue one that is not the newest.",
                "K 忘了发过的令牌，可能再发出旧令牌。"
            ),
        ));
    }
    // The first holder or waiter whose renewals cannot reach K.
    let index = entries.iter().position(|entry| !can_deliver(world, entry.owner.worker, service))?;
    let (id, is_queue) = (entries[index].owner.worker, locks.mode == Mode::Queue);
    let is_successor = |other: &NodeId| {
        can_talk(world, *other, service)
            && match entries.get(1) {
                Some(next) => next.owner.worker == *other,
                None => worker(world, *other).is_some_and(Worker::waits),
            }
    };
    let is_waiter = index > 0;
    let consequence = match locks.worker_ids().find(is_successor) {
        _ if is_waiter => say!(lang, "its place in the queue is lost", "它就失去队列中的位置"),
        Some(next) => say!(lang, "{} can get the lock", "{} 就能获得锁", name(world, next)),
        None => say!(lang, "it loses the lock", "它就失去锁"),
    };
    let (who, lease) =
        (name(world, id), if is_queue { lang.pick("session", "会话") } else { lang.pick("lease", "租约") });
    Some((
        id,
        say!(
            lang,
            "{who} cannot renew its {lease}. If that runs out, {consequence}.",
            "{who} 无法续期；{lease}一到期，{consequence}。"
        ),
    ))
}

/// Says what the first wrong clock of a worker or a lock server does to leases.
fn clock_threat(world: &World<Locks>, lang: Lang) -> Option<(NodeId, String)> {
    let locks = world.protocol();
    locks.worker_ids().chain(locks.server_ids()).find_map(|id| {
        let (clock, is_worker) = (&world.slot(id)?.clock, id > locks.storage());
        let (en, zh) = match (clock.drift_ppm(), is_worker) {
            (ppm, true) if ppm < -ALLOWANCE_PPM => {
                ("runs slow, so it can trust a lease that has run out", "走得慢，它可能信任已经到期的租约")
            }
            (ppm, true) if ppm > ALLOWANCE_PPM => {
                ("runs fast, so it counts its leases too short", "走得快，它会把租约算得过短")
            }
            (ppm, false) if ppm > ALLOWANCE_PPM => {
                ("runs fast, so it can end a lease that a worker still trusts", "走得快，它可能结束持有者仍信任的租约")
            }
            (ppm, false) if ppm < -ALLOWANCE_PPM => {
                ("runs slow, so its leases last longer", "走得慢，它授予的租约会持续更久")
            }
            // The drift is within the allowance, or the clock is right. The later arms are clocks that have jumped.
            (ppm, _) if ppm != 0 || clock.offset_us(world.now()) == 0 => return None,
            (_, false) if locks.mode == Mode::Redlock => (
                "is off, but only a jump during a lease moves a key's expiry",
                "不准，但只有租约期间的跳变才影响键的到期",
            ),
            _ => ("shows the wrong time, but a lease counts only elapsed time", "不准，但租约只计算经过的时长"),
        };
        Some((id, say!(lang, "{}'s clock {}.", "{} 的时钟{}。", name(world, id), lang.pick(en, zh))))
    })
}

/// The caption of one side of a partition: whether its best-connected running worker can lock and write.
pub fn side(world: &World<Locks>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let locks = world.protocol();
    let here = locks.worker_ids().filter(|id| nodes.contains(id) && is_awake(world, *id));
    let (count, reaches_storage) =
        here.map(|id| (reachable_servers(world, id), can_talk(world, id, locks.storage()))).max()?;
    Some(match (count >= locks.majority(), reaches_storage) {
        (false, _) if locks.mode == Mode::Redlock => say!(lang, "{count} of 5: no majority", "{count}/5 台：未过半"),
        (false, _) => say!(lang, "cannot get the lock", "拿不到锁"),
        (true, false) => say!(lang, "can lock, but not write", "能持锁，不能写入"),
        (true, true) => say!(lang, "can lock and write", "能持锁，也能写入"),
    })
}
