//! Tells the learner where updates can still spread, and which clients can still count, under the present faults.

use crate::cluster::{HONEST, World, client, disks, is_down_with_only_copy};
use crate::protocol::{FLIPS, Gossip, Mode, Reply, Variant};
use engine::i18n::{Lang, say};
use engine::sim::{NodeId, Slot};
use kit::session::Outlook;
use kit::{can_deliver, can_talk, is_awake};

/// Whether updates can go straight from one replica to another.
fn passes_updates(world: &World, from: NodeId, to: NodeId) -> bool {
    let counters = world.protocol();
    // The checksum exposes a sender that flips bits. A pull needs the way back too, for its request.
    let is_discarded =
        counters.checksum && counters.has_slots() && world.slot(from).is_some_and(|slot| slot.lie == FLIPS);
    let is_pulled = counters.mode == Mode::State && counters.gossip == Gossip::Pull;
    !is_discarded && can_deliver(world, from, to) && (!is_pulled || can_deliver(world, to, from))
}

/// Two sentences: how far updates can spread, and then what is wrong with a replica, or else which clients are served.
pub fn outlook(world: &World, lang: Lang) -> Outlook {
    let counters = world.protocol();
    let awake: Vec<_> = counters.replica_ids().filter(|id| is_awake(world, *id)).collect();
    // A replica sends only its own operations, whereas states and deltas also travel through other replicas.
    let hops_max = if counters.mode == Mode::Op { 1 } else { awake.len() };
    // The first pair of running replicas between which an update cannot travel within `hops` messages.
    let unreachable_pair = |hops| {
        awake.iter().find_map(|from| {
            let mut reached = vec![*from];
            for _ in 0..hops {
                reached = awake
                    .iter()
                    .copied()
                    .filter(|to| reached.iter().any(|by| by == to || passes_updates(world, *by, *to)))
                    .collect();
            }
            Some((*from, *awake.iter().find(|to| !reached.contains(to))?))
        })
    };
    let without_direct_link = unreachable_pair(1);
    let without_any_path = without_direct_link.and_then(|_| unreachable_pair(hops_max));
    let (up, all) = (awake.len(), counters.replicas);
    let spread = match (without_any_path, without_direct_link) {
        (Some((from, to)), _) => {
            say!(lang, "Updates cannot get from R{from} to R{to}.", "更新无法从 R{from} 传到 R{to}。")
        }
        (None, Some((from, to))) => say!(
            lang,
            "Updates can get from R{from} to R{to} only through others.",
            "更新只能经其他副本从 R{from} 传到 R{to}。"
        ),
        (None, None) if up < 2 => say!(
            lang,
            "With {up} of {all} replicas running, updates cannot spread.",
            "{all} 个副本中有 {up} 个在运行，更新无法传播。"
        ),
        (None, None) => say!(
            lang,
            "Updates can spread among {up} of {all} replicas.",
            "更新能在 {all} 个副本中的 {up} 个之间传播。"
        ),
    };
    let retries_elsewhere = counters.variants.has(Variant::RetriesElsewhere);
    let is_served = |id: &NodeId| {
        awake.iter().any(|to| (retries_elsewhere || *to == counters.home(*id)) && can_talk(world, *id, *to))
    };
    let clients = world.ids().skip(counters.replicas.into());
    let (served, all) = (clients.filter(is_served).count(), counters.clients);
    let trouble =
        counters.replica_ids().find_map(|id| Some((id, trouble(world, id, served == usize::from(all), lang)?)));
    let end = match trouble {
        Some((id, words)) => say!(lang, " R{id} {words}.", "R{id} {words}。"),
        None if served == usize::from(all) => {
            say!(lang, " Every client can count and read.", "每个客户端都能计数和读取。")
        }
        None => {
            say!(lang, " {served} of {all} clients can count and read.", "{all} 个客户端中有 {served} 个能计数和读取。")
        }
    };
    Outlook::new(trouble.map(|(id, _)| id), spread + &end)
        .promising_if(served > 0 && trouble.is_none())
        .denying_if(served == 0)
}

/// What is wrong with a replica. A lost disk or a wrong clock is reported only while all clients `are_served`.
fn trouble(world: &World, id: NodeId, are_served: bool, lang: Lang) -> Option<&'static str> {
    let (counters, Slot { disk, lie, clock, .. }) = (world.protocol(), world.slot(id)?);
    let lies = *lie != HONEST && counters.has_slots() && is_awake(world, id);
    // A disk without sessions is either unused or wiped. It was wiped if this replica has confirmed an addition to a
    // client, or if some counter has a slot from another `life` of this replica, that is, from an earlier disk.
    let holds_confirmation = |it| {
        client(world, it)
            .is_some_and(|it| it.replica == id && it.waiting.is_none() && matches!(it.last, Some(Reply::Counted(1..))))
    };
    let has_slot_of_earlier_disk = disks(world)
        .any(|(_, other)| other.counter.slots().iter().any(|(owner, _)| owner.node == id && owner.life != disk.life));
    Some(match () {
        () if lies && *lie == FLIPS && counters.checksum => {
            lang.pick("flips bits, which the checksums catch", "发出的数据有比特翻转，校验和能发现")
        }
        () if lies => {
            lang.pick("sends false counts, which others can take for true", "发出错误的计数，其他副本可能信以为真")
        }
        () if counters.has_slots() && is_down_with_only_copy(world, id) => {
            lang.pick("is down with updates that no other replica has", "已宕机，它的一些更新别的副本都没有")
        }
        () if !are_served => return None,
        () if disk.sessions.is_empty() && (has_slot_of_earlier_disk || world.ids().any(holds_confirmation)) => lang
            .pick("has lost its disk, and any update that it had not passed on", "丢了磁盘，尚未传出的更新也随之丢失"),
        () if counters.is_lww() && clock.offset_us(world.now()) != 0 => {
            lang.pick("has a wrong clock, so an older value can win", "的时钟不准，较旧的值可能胜出")
        }
        () => return None,
    })
}

/// A label for one side of a partition, or `None` if no replica runs there.
pub fn side(world: &World, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let count = nodes.iter().filter(|id| world.protocol().is_replica(**id) && is_awake(world, **id)).count();
    (count > 0)
        .then(|| say!(lang, "{count} of {}: can still count", "{count}/{} 个：仍能计数", world.protocol().replicas))
}
