//! Checks that acknowledged writes stay readable, by their versions and by the clients' requests.

use super::writes::LiveWrites;
use super::{Ch, is_time_zero, ring_now, written};
use crate::protocol::{Key, Note, Version, node_label};
use engine::i18n::{Text, say, text};
use engine::sim::{NodeId, Record, What, World, sort_few};
use kit::{bilingual, find_in_notes, join_with};
use litemap::LiteMap;

#[derive(Clone, Hash, Default)]
pub(super) struct Readable {
    acknowledged: Acknowledged,
    writes: LiveWrites,
}

impl Readable {
    /// Also reports what a broken assumption has caused.
    pub(super) fn regardless(&mut self, world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
        on_no_disk(&mut self.acknowledged, world, records).or(self.unreadable(world, records))
    }

    pub(super) fn unreadable(&mut self, world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
        self.writes.follow(records);
        by_versions(&mut self.acknowledged, world, records).or_else(|| self.replaced_value(world, records))
    }

    /// Reports a replica of the current ring that holds a value which a confirmed write has replaced. A repeat of an old
    /// write can have the highest version, so versions do not show this.
    fn replaced_value(&self, world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
        let ring = ring_now(world)?;
        // A step changes the items of one node, and confirms writes at one client.
        let is_confirmed = written(records).next().is_some();
        let stepped = records.iter().find_map(Record::node);
        self.acknowledged.iter().find_map(|(key, _)| {
            let mut replicas = ring.replicas(*key).iter().filter(|id| is_confirmed || Some(**id) == stepped);
            replicas.find_map(|id| {
                let disk = &world.slot(*id)?.disk;
                let value = disk.item(*key)?.value;
                if disk.synced_epoch != ring.epoch() || self.writes.allows(*key, Some(value)) {
                    return None;
                }
                Some(text!(
                    "S{id} holds {key} = {value}, although a client was told that a later write of {key} is stored.",
                    "客户端已得知 {key} 更晚的一次写入存好了，S{id} 保存的却是 {key} = {value}。"
                ))
            })
        })
    }
}

/// What must be remembered to see that an assumption is broken.
#[derive(Clone, Hash, Default)]
pub(super) struct Assumptions {
    epoch: u64,
    acknowledged: Acknowledged,
    has_message_arrived: bool,
}

impl Assumptions {
    pub(super) fn broken(&mut self, world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
        let is_gone = on_no_disk(&mut self.acknowledged, world, records).is_some();
        if let Some(why) = ring_lost(&mut self.epoch, world) {
            return Some(why);
        }
        if is_gone {
            return Some(Text::new("every disk with a copy of a key lost it.", "存有某个键的所有磁盘都丢失了它。"));
        }
        self.has_message_arrived |= records.iter().any(|record| matches!(record.what, What::Delivered { .. }));
        let node = kit::data_loss(world, records)?.node;
        if world.protocol().is_storage(node) && is_time_zero(world, node) && self.has_message_arrived {
            return Some(text!(
                "the disk of S{node} was lost at time 0. A node takes that for its first start, and trusts old messages.",
                "S{node} 的磁盘在 0 时刻丢失。节点会把这当作首次启动，因而相信旧消息。"
            ));
        }
        if node == world.protocol().keeper() {
            return Some(Text::new("the keeper's disk lost data.", "管理者的磁盘丢失了数据。"));
        }
        world.protocol().client_ids().any(|client| client == node).then(|| {
            Text::new(
                "a client lost the count of its requests, so a new request can pass for an old one.",
                "客户端丢失了请求的计数，新的请求可能被当成旧的。",
            )
        })
    }
}

/// Reports that the keeper's epoch has fallen, which happens only if its disk loses data.
fn ring_lost(epoch: &mut u64, world: &World<Ch>) -> Option<Text> {
    let now = ring_now(world)?.epoch();
    (now < core::mem::replace(epoch, now))
        .then(|| Text::new("the keeper lost the ring from its disk.", "管理者丢失了磁盘上的环。"))
}

/// The last version of each key that was acknowledged.
type Acknowledged = LiteMap<Key, Version>;

fn acknowledge(acknowledged: &mut Acknowledged, records: &[Record<Ch>]) {
    for (key, version) in written(records) {
        let known = acknowledged.entry(key).or_insert(version);
        *known = version.max(*known);
    }
}

/// An acknowledged write whose last copy a disk loses in this step, or that a node drops after the new replica's disk has
/// lost it.
fn on_no_disk(acknowledged: &mut Acknowledged, world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
    acknowledge(acknowledged, records);
    world.last_data_loss()?;
    if kit::data_loss(world, records).is_none() && !kit::noted(records, |_, note| matches!(note, Note::Dropped(_))) {
        return None;
    }
    let is_kept =
        |key: Key, version| world.slots().iter().any(|it| it.disk.item(key).is_some_and(|it| it.version >= version));
    let (key, _) = acknowledged.iter().find(|(key, version)| !is_kept(**key, **version))?;
    Some(text!("No node has the confirmed write of {key} any more.", "已没有节点保存 {key} 那次已确认的写入。"))
}

/// Tracks acknowledged writes, and looks for a key whose acknowledged version cannot be read back. Tasks use this alone,
/// as earlier releases did, so that solved homework stays solved.
pub(super) fn by_versions(acknowledged: &mut Acknowledged, world: &World<Ch>, records: &[Record<Ch>]) -> Option<Text> {
    acknowledge(acknowledged, records);
    find_in_notes(records, |id, note| stale_read(acknowledged, world, id, note))
        .or_else(|| on_no_running_replica(acknowledged, world))
}

/// Reports an acknowledged write that no running replica has, although fewer nodes have failed than it has copies.
fn on_no_running_replica(acknowledged: &Acknowledged, world: &World<Ch>) -> Option<Text> {
    let view = ring_now(world)?;
    let promised = usize::from(world.protocol().replicas).min(view.members.nodes.len());
    acknowledged.iter().find_map(|(key, version)| {
        let replicas = view.replicas(*key);
        let has = |id: &NodeId| {
            let slot = world.slot(*id).filter(|slot| slot.node.is_some());
            let item = slot.and_then(|slot| slot.disk.item(*key));
            item.is_some_and(|item| item.version >= *version)
        };
        // The usual case: a running replica has the write.
        if replicas.iter().any(has) {
            return None;
        }
        // A node that lost its disk is as good as down until it is up to date again.
        let is_down_or_wiped = |id: &&NodeId| {
            let slot = world.slot(**id);
            slot.is_none_or(|slot| slot.node.is_none() || slot.disk.synced_epoch == 0)
        };
        let mut machines = replicas.to_vec();
        sort_few(&mut machines);
        machines.dedup();
        let down = machines.iter().filter(is_down_or_wiped).count();
        (down < promised).then(|| {
            bilingual(|lang| {
                let names = machines.iter().map(|id| node_label(*id));
                let names = join_with(names, lang.pick(", ", "、"));
                if promised == 1 {
                    return say!(
                        lang,
                        "A client was told that {key} is stored. The ring keeps its only copy on {names}, and it cannot be read now.",
                        "客户端已得知 {key} 存好了。环把它唯一的副本放在 {names} 上，现在却读不到。"
                    );
                }
                say!(
                    lang,
                    "A client was told that {key} is stored. The ring keeps its {promised} copies on {names}, and none of them can be read now.",
                    "客户端已得知 {key} 存好了。环把它的 {promised} 份副本放在 {names} 上，现在却一份也读不到。"
                )
            })
        })
    })
}

/// Reports a read in the current ring that misses the last acknowledged write.
fn stale_read(acknowledged: &Acknowledged, world: &World<Ch>, id: NodeId, note: &Note) -> Option<Text> {
    let Note::Served(key, epoch, found) = note else {
        return None;
    };
    let last = acknowledged.get(key)?;
    let is_old = found.is_none_or(|found| found < *last);
    (is_old && *epoch == ring_now(world)?.epoch()).then(|| {
        text!(
            "A client was told that its value of {key} is stored. But S{id} was asked for {key} and does not have it.",
            "客户端已得知 {key} 的值存好了，向 S{id} 读取 {key}，它却没有这个值。"
        )
    })
}
