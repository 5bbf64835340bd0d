//! The tasks on the ring: add a node, read past a crashed owner, take down all replicas of a key, and break each faulty
//! variant. Also the runs that refute common mistakes. The `*_label` functions word a line of a task's checklist, with
//! the present state in brackets.
//!
//! A *spare* is a storage node outside the first ring. Its id comes after those of the first `members`. Its *sources*
//! are the nodes from which it has taken over keys. Under `when_remembered`, a function's first argument is state that
//! it keeps between steps.

use super::outlook::{has, stored};
use super::properties::{committed, ring_now, written};
use super::story::moved;
use super::words::labels;
use super::{Ch, HashingLesson as This};
use crate::protocol::{Key, Message, Note, View, node_label};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, Record, What, World};
use kit::session::{Refutation, Task};
use kit::{
    Memory, Setting, add_once, distinct, given, is_down, join_with, joined, mistake, noted, notes, task,
    when_remembered,
};
use litemap::LiteMap;

/// The settings that determine key placement, apart from the variant.
const PLACED: &[Setting] = given!["nodes" = 5, "scheme" = "ring", "vnodes" = 64, "replicas" = 3];
/// From how many nodes a newcomer must take keys.
const SOURCES: usize = 3;

#[rustfmt::skip]
pub fn tasks() -> Vec<Task<Ch>> {
    vec![
        task!("take-in", settings: [PLACED; "variant" = "none"], |world, _, it: Progress| {
            milestone it.best_spare(world).is_some_and(|id| it.sources(id) >= SOURCES)
                => (|lang| it.spare_label(world, lang));
            it.has_joined => ("a ring with that node takes effect", "包含该节点的环生效");
        }),
        task!("read-on", settings: [PLACED; "variant" = "none"], |world, step| {
            milestone key_to_read(world).is_some() => (|lang| stored_label(world, lang));
            milestone key_to_read(world).is_some_and(|key| is_owner_down(world, key))
                => (|lang| owner_label(world, lang));
            reads_past_the_owner(world, step) => ("another node answers a read with its value", "另一个节点应答读取，给出它的值");
        }),
        task!("out-of-reach", settings: [PLACED; "variant" = "none"], |world, _, it: Progress| {
            milestone !it.acknowledged.is_empty() => (|lang| it.acknowledged_label(world, lang));
            it.acknowledged.iter().any(|key| replicas_left(world, *key).is_empty())
                => (|lang| it.replica_label(world, lang));
        }),
        task!("break-modulo", settings: [PLACED; "variant" = "modulo"], breaks "affected-arcs"),
        task!("break-points", settings: [PLACED; "variant" = "one-point"], breaks "balance"),
        task!("break-machine", settings: [PLACED; "variant" = "same-machine"], breaks "readable"),
        task!("break-router", settings: [PLACED; "variant" = "stale-router"], breaks "readable"),
        task!("build-owner", settings: [PLACED; "rule" = "owner", "variant" = "none"], |_, step| {
            written(step).next().is_some() => ("a write is acknowledged", "写入得到确认");
        }),
    ]
}

#[rustfmt::skip]
pub fn refutations() -> Vec<Refutation<Ch>> {
    vec![
        mistake!("modulo-is-fine", script: "break-modulo", settings: ["variant" = "modulo"],
            |world, step| committed(world, step).is_some() && most_moved(world)),
        mistake!("relieves-all", script: "relieves-one", settings: ["variant" = "one-point"],
            when_remembered(relieves_one_only)),
        mistake!("writes-go-on", script: "write-waits", settings: [], when_remembered(write_waits)),
        mistake!("all-at-once", script: "old-ring", settings: [], when_remembered(refused_then_written)),
        mistake!("crash-moves", script: "back-in-time", settings: [], when_remembered(returns_before_ring_changes)),
        mistake!("last-node", script: "one-has-all", settings: ["variant" = "last-node"], when_remembered(one_has_all)),
    ]
}

/// What the tasks need to know of a run.
#[derive(Clone, Hash, Default)]
struct Progress {
    acknowledged: Vec<Key>,
    /// Which node took over keys, and from which.
    takeovers: Vec<(NodeId, NodeId)>,
    /// Whether a spare with enough sources has become a member.
    has_joined: bool,
}

impl Memory<Ch> for Progress {
    fn observe(&mut self, world: &World<Ch>, step: &[Record<Ch>]) {
        for (key, _) in written(step) {
            add_once(&mut self.acknowledged, key);
        }
        for (id, note) in notes(step) {
            match note {
                Note::TookOver(from, _) => add_once(&mut self.takeovers, (id, *from)),
                Note::Commits(members) => {
                    let mut newcomers = members.nodes.iter().filter(|id| id.0 >= world.protocol().members);
                    self.has_joined |= newcomers.any(|id| self.sources(*id) >= SOURCES);
                }
                _ => {}
            }
        }
    }
}

impl Progress {
    fn sources(&self, id: NodeId) -> usize {
        self.takeovers.iter().filter(|(to, _)| *to == id).count()
    }

    fn best_spare(&self, world: &World<Ch>) -> Option<NodeId> {
        let config = world.protocol();
        config.storage_ids().skip(config.members.into()).max_by_key(|id| self.sources(*id))
    }

    /// The acknowledged keys, beginning with the one that has the fewest replicas left.
    fn weakest_first(&self, world: &World<Ch>) -> Vec<Key> {
        let mut keys = self.acknowledged.clone();
        if let Some(weakest) = (0..keys.len()).min_by_key(|at| replicas_left(world, keys[*at]).len()) {
            keys.swap(0, weakest);
        }
        keys
    }

    fn spare_label(&self, world: &World<Ch>, lang: Lang) -> String {
        let spare = self.best_spare(world).filter(|id| self.sources(*id) > 0);
        let state = spare.map(|id| say!(lang, "S{id}, from {}", "S{id} 已从 {} 个节点接管", self.sources(id)));
        with_state(lang, "a spare node takes keys from at least 3 nodes", "备用节点从至少 3 个节点接管键", state)
    }

    fn acknowledged_label(&self, world: &World<Ch>, lang: Lang) -> String {
        with_state(lang, "a write is acknowledged", "写入得到确认", locations(world, &self.weakest_first(world), lang))
    }

    fn replica_label(&self, world: &World<Ch>, lang: Lang) -> String {
        let state = self.weakest_first(world).first().and_then(|key| {
            let left = replicas_left(world, *key);
            (!left.is_empty()).then(|| say!(lang, "{key} still has {}", "{key} 还剩 {}", labels(&left)))
        });
        with_state(lang, "all replicas of one such key are down", "其中一个键的副本全部宕机", state)
    }
}

/// The replicas of a key that are not down.
fn replicas_left(world: &World<Ch>, key: Key) -> Vec<NodeId> {
    let replicas = ring_now(world).map_or(&[][..], |ring| ring.replicas(key));
    replicas.iter().copied().filter(|id| !is_down(world, *id)).collect()
}

fn owner(world: &World<Ch>, key: Key) -> Option<NodeId> {
    ring_now(world)?.owner(key)
}

fn is_owner_down(world: &World<Ch>, key: Key) -> bool {
    owner(world, key).is_some_and(|id| is_down(world, id))
}

/// A stored key: if possible, one whose owner is down.
fn key_to_read(world: &World<Ch>) -> Option<Key> {
    let keys = stored(world);
    keys.iter().find(|key| is_owner_down(world, **key)).or(keys.first()).copied()
}

fn reads_past_the_owner(world: &World<Ch>, step: &[Record<Ch>]) -> bool {
    noted(step, |id, note| match note {
        Note::Served(key, _, Some(_)) => is_owner_down(world, *key) && owner(world, *key) != Some(id),
        _ => false,
    })
}

fn stored_label(world: &World<Ch>, lang: Lang) -> String {
    with_state(lang, "a key is stored", "存有一个键", locations(world, key_to_read(world).as_slice(), lang))
}

fn owner_label(world: &World<Ch>, lang: Lang) -> String {
    let state =
        key_to_read(world).and_then(|key| Some(say!(lang, "S{} owns {key}", "{key} 归 S{}", owner(world, key)?)));
    with_state(lang, "its owner is down, but still in the ring", "它的归属节点已宕机，但仍在环中", state)
}

/// Where the first three of these keys are stored.
fn locations(world: &World<Ch>, keys: &[Key], lang: Lang) -> Option<String> {
    let location = |key: &Key| {
        let holders = world.protocol().storage_ids().filter(|id| has(world, *id, *key));
        say!(lang, "{key} is on {}", "{key} 存于 {}", joined(holders.map(node_label), " "))
    };
    (!keys.is_empty()).then(|| join_with(keys.iter().take(3).map(location), lang.pick("; ", "；")))
}

fn with_state(lang: Lang, en: &'static str, zh: &'static str, state: Option<String>) -> String {
    match state {
        Some(state) => say!(lang, "{} ({state})", "{}（{state}）", lang.pick(en, zh)),
        None => lang.pick(en, zh).to_owned(),
    }
}

/// More than two thirds of the keys have a new owner.
fn most_moved(world: &World<Ch>) -> bool {
    moved(world).is_some_and(|moved| moved * 3 > usize::from(world.protocol().keys) * 2)
}

/// A new ring takes keys from only one node of the ring before.
fn relieves_one_only(ring: &mut View, world: &World<Ch>, step: &[Record<Ch>]) -> bool {
    let Some(now) = committed(world, step) else { return false };
    let before = core::mem::replace(ring, now.clone());
    let owners = world.protocol().key_ids().filter_map(|key| before.owner(key).zip(now.owner(key)));
    distinct(owners.filter(|(from, to)| from != to).map(|(from, _)| from)).len() == 1
}

/// A write has been waiting for a second.
fn write_waits(since: &mut Option<Micros>, world: &World<Ch>, step: &[Record<Ch>]) -> bool {
    for record in step {
        match &record.what {
            What::Sent { payload, .. } if matches!(**payload, Message::Write { .. }) => {
                *since = since.or(Some(world.now()));
            }
            What::Replied { .. } => *since = None,
            _ => {}
        }
    }
    since.is_some_and(|since| world.now() - since >= Micros::from_s(1))
}

/// A write succeeds after a router with an old ring was refused.
fn refused_then_written(was_refused: &mut bool, _: &World<Ch>, step: &[Record<Ch>]) -> bool {
    *was_refused |= noted(step, |_, note| matches!(note, Note::RefusedStale(_)));
    *was_refused && written(step).next().is_some()
}

/// A node that crashed serves a value again before a new ring is proposed.
fn returns_before_ring_changes(crashed: &mut Option<NodeId>, _: &World<Ch>, step: &[Record<Ch>]) -> bool {
    for record in step {
        match &record.what {
            // A node crashes by an input, or by a disk fault that spoils a write.
            What::Input { .. } | What::Spoiled { .. } => *crashed = record.crashed().or(*crashed),
            What::Noted { note: Note::Proposes(_), .. } => *crashed = None,
            What::Noted { node, note: Note::Served(_, _, Some(_)) } if *crashed == Some(*node) => return true,
            _ => {}
        }
    }
    false
}

/// At least eight keys were written, and one node owns them all.
fn one_has_all(owners: &mut LiteMap<Key, NodeId>, _: &World<Ch>, step: &[Record<Ch>]) -> bool {
    // A version names the node that numbered the write. Without faults, that is the owner.
    owners.extend(written(step).map(|(key, version)| (key, version.node)));
    owners.len() >= 8 && owners.first().is_some_and(|(_, only)| owners.values().all(|owner| owner == only))
}
