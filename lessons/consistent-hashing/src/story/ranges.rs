//! Sharding by key range: neighbouring keys are read from one node, but rising keys all land on the last.
//!
//! Three members begin with k1 to k4, k5 to k9, and all from k10. S4 splits the last range at k15. The same keys on a
//! ring are drawn below the ranges, and played in the replay and the playground.

use super::{
    Card, Script, all_members, client_asks, is_idea_story, is_idle, is_known_to_all, latest_write, member_ids,
    unsettled,
};
use crate::outlook::{has, is_stored, stored};
use crate::properties::ring_now;
use crate::protocol::{Key, Message, Node, Note, Op, Reply, Request};
use crate::ranges::{in_ranges, on_ring, owned};
use crate::setup::is_ranges_story;
use crate::{Ch, HashingLesson as This};
use core::ops::RangeInclusive;
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Lesson, Params, Prediction, Seen};
use kit::{Question, ask, distinct, given, noted, track};

pub const SCRIPT: Script = Script::new(
    "ranges",
    track!("Key ranges", "键的范围", ["story" = "ranges", "scheme" = "range", "nodes" = 3, "replicas" = 1]),
    CARDS,
    questions,
)
.chosen_if(|params| !is_idea_story(params) && is_ranges_story(params))
.playground(playground)
.fallback_pin(all_members)
.demonstration_only();

type Keys = RangeInclusive<Key>;

/// The keys that are stored first, k1 to k12, and those of them that are read, k5 to k7.
const OLD: Keys = Key(0)..=Key(11);
const READ: Keys = Key(4)..=Key(6);
/// The rising keys before the split, k13 to k18, and after it, k19 to k24.
const RISING: Keys = Key(12)..=Key(17);
const RISING_ON: Keys = Key(18)..=Key(23);
/// The keys that the split moves, k15 to k24.
const MOVED: Keys = Key(14)..=Key(23);

const CARDS: &[Card] = &[
    Card::new("in-order", |world, _| are_stored(world, &OLD))
        .act(|world| write_up_to(world, *OLD.end()))
        .fast_forward()
        .pins(|seen| {
            let of_s2 = owned(seen.world, NodeId(1)).and_then(|keys| cells(seen, in_ranges(&keys)));
            vec![of_s2, latest_write(seen), cells(seen, on_ring(&OLD))]
        }),
    Card::new("neighbours", |_, records| noted(records, |_, note| is_last_read(note)))
        .only_if(|params| has_own_sizes(&This::protocol(params)))
        .act(read_next)
        .pins(|seen| {
            let reads = seen.all_carrying(|it| matches!(it, Message::Read { .. }));
            vec![cells(seen, in_ranges(&READ)), reads, cells(seen, on_ring(&READ))]
        })
        .offer_replay(given!["scheme" = "ring"], |world, lang| spread(world, &READ, lang)),
    Card::new("rising", |world, _| are_stored(world, &RISING))
        .only_if(|params| has_own_sizes(&This::protocol(params)))
        .act(|world| write_up_to(world, *RISING.end()))
        .fast_forward()
        .pins(|seen| rising_pins(seen, &RISING)),
    Card::new("split", |world, _| is_split(world))
        .only_if(|params| has_own_sizes(&This::protocol(params)))
        .act(split)
        .pins(|seen| {
            let transfer =
                seen.carrying(|it| matches!(it, Message::Transfer(..) | Message::Handover(..) | Message::Keys(..)));
            vec![cells(seen, in_ranges(&MOVED)), transfer, seen.facts(&member_ids(seen), "keys")]
        }),
    Card::new("hot-again", |world, _| are_stored(world, &RISING_ON))
        .only_if(|params| has_own_sizes(&This::protocol(params)))
        .act(|world| write_up_to(world, *RISING_ON.end()))
        .fast_forward()
        .pins(|seen| rising_pins(seen, &RISING_ON)),
];

/// The later cards name keys and nodes, and so are true only with the sizes of the story's own settings.
fn has_own_sizes(config: &Ch) -> bool {
    (config.members, config.replicas) == (3, 1)
}

/// The keys that the story reads, once they are stored in a system of its sizes. Otherwise none.
pub fn neighbours(world: &World<Ch>) -> Vec<Key> {
    let are_there = has_own_sizes(world.protocol()) && stored(world).contains(READ.end());
    if are_there { each(&READ).collect() } else { Vec::new() }
}

/// A pin on cells, which are drawn only for key ranges.
fn cells(seen: &Seen<'_, Ch>, cells: Subject) -> Option<Subject> {
    seen.once_card_reached(cells).filter(|_| seen.world.protocol().is_by_key_range())
}

fn rising_pins(seen: &Seen<'_, Ch>, keys: &Keys) -> Vec<Option<Subject>> {
    vec![cells(seen, in_ranges(keys)), seen.facts(&holders(seen.world, keys), "keys"), cells(seen, on_ring(keys))]
}

fn each(keys: &Keys) -> impl Iterator<Item = Key> + use<> {
    (keys.start().0..=keys.end().0).map(Key)
}

/// Whether these keys are stored, and no request is on its way any more.
fn are_stored(world: &World<Ch>, keys: &Keys) -> bool {
    is_idle(world) && each(keys).all(|key| is_stored(world, key))
}

/// The nodes that store any of these keys.
fn holders(world: &World<Ch>, keys: &Keys) -> Vec<NodeId> {
    world.protocol().storage_ids().filter(|id| each(keys).any(|key| has(world, *id, key))).collect()
}

/// The operations that clients wait for, or have queued, in order.
fn requested(world: &World<Ch>) -> impl Iterator<Item = Op> {
    let clients = world.slots().iter().filter_map(|slot| Node::client(slot.node.as_ref()?));
    clients.flat_map(|client| client.waiting.iter().map(|it| it.op).chain(client.queue.iter().copied()))
}

/// The lowest key that is neither stored nor about to be.
pub fn next_key(world: &World<Ch>) -> Option<Key> {
    let is_requested = |key: Key| requested(world).any(|op| matches!(op, Op::Put(it, _) if it == key));
    world.protocol().key_ids().find(|key| !is_stored(world, *key) && !is_requested(*key))
}

fn write_up_to(world: &World<Ch>, last: Key) -> Option<Input> {
    let key = next_key(world).filter(|key| *key <= last)?;
    client_asks(world, Request::Do(Op::Put(key, u32::from(key.0) + 1)))
}

/// Queues the read that follows the last one queued.
fn read_next(world: &World<Ch>) -> Option<Input> {
    let key = match requested(world).last() {
        Some(Op::Get(key)) if READ.contains(&key) => Key(key.0 + 1),
        _ => *READ.start(),
    };
    client_asks(world, Request::Do(Op::Get(key))).filter(|_| READ.contains(&key))
}

fn is_last_read(note: &Note) -> bool {
    matches!(note, Note::Served(key, ..) if key == READ.end())
}

/// The first spare joins, unless it has been asked already.
fn split(world: &World<Ch>) -> Option<Input> {
    let (keeper, spare) = (world.protocol().keeper(), NodeId(world.protocol().members));
    (!world.slot(keeper)?.disk.wanted.contains(&spare)).then(|| ask(keeper, &Request::Join(spare)))
}

fn is_split(world: &World<Ch>) -> bool {
    let spare = NodeId(world.protocol().members);
    ring_now(world).is_some_and(|ring| ring.contains(spare) && is_known_to_all(world, ring))
}

fn spread(world: &World<Ch>, keys: &Keys, lang: Lang) -> String {
    let (first, last) = (keys.start(), keys.end());
    match holders(world, keys)[..] {
        [id] => say!(lang, "{first} to {last} are on S{id} alone", "{first} 到 {last} 全落在 S{id} 上"),
        ref all => say!(lang, "{first} to {last} are on {} nodes", "{first} 到 {last} 分到了 {} 个节点", all.len()),
    }
}

// The options of `numbers_of_nodes`.
const ONE_NODE: usize = 0;
const TWO_NODES: usize = 1;
const MORE_NODES: usize = 2;
const NOT_STORED: usize = 3;

fn questions(_: &Params) -> Vec<Prediction<Ch>> {
    let horizon = Micros::from_s(5);
    vec![
        Question::<Ch>::new("rising")
            .asked_when(|world, _| is_writing_all(world, &RISING))
            .options(numbers_of_nodes)
            .answer(|world, _| number_of_holders(world, &RISING))
            .within(horizon)
            .otherwise(NOT_STORED),
        Question::<Ch>::new("after-split")
            .asked_when(|world, _| is_split(world) && is_writing_all(world, &RISING_ON))
            .options(numbers_of_nodes)
            .answer(|world, _| number_of_holders(world, &RISING_ON))
            .within(horizon)
            .otherwise(NOT_STORED),
    ]
}

/// Whether the client writes one of these keys, and has queued the rest. The copy that runs ahead makes no further request.
fn is_writing_all(world: &World<Ch>, keys: &Keys) -> bool {
    let key_of = |op| if let Op::Put(key, _) = op { Some(key) } else { None };
    requested(world).next().and_then(key_of).is_some_and(|key| keys.contains(&key))
        && next_key(world).is_none_or(|key| key > *keys.end())
}

fn numbers_of_nodes(_: &World<Ch>) -> Vec<Text> {
    vec![
        Text::new("one", "一个"),
        Text::new("two", "两个"),
        Text::new("three or more", "三个或更多"),
        Text::new("not all six are stored in five seconds", "五秒内没能存下全部六个键"),
    ]
}

fn number_of_holders(world: &World<Ch>, keys: &Keys) -> Option<usize> {
    are_stored(world, keys).then(|| match holders(world, keys).len() {
        1 => ONE_NODE,
        2 => TWO_NODES,
        _ => MORE_NODES,
    })
}

/// Key ranges are better than a ring for reading neighbours, and worse for writing rising keys.
pub fn playground() -> Playground<Ch> {
    let with = given!["story" = "ranges", "scheme" = "range", "nodes" = 3, "replicas" = 1];
    let ranges = Safeguard::new(
        (Text::new("By key range", "范围分片"), with),
        (Text::new("On a ring", "用哈希环"), given!["scheme" = "ring"]),
    );
    let scene = Text::new(
        "The keys k1 to k12 are stored. By range, neighbouring keys share a node. On a ring, their hashes scatter them.",
        "键 k1 到 k12 已存好。按范围划分时，相邻的键在同一个节点上；用哈希环时，哈希值把它们打散。",
    );
    let old = each(&OLD).map(|_| Do(|world| write_up_to(world, *OLD.end())));
    let start = [WaitMs(100)].into_iter().chain(old).chain([WaitMs(750)]);
    let reads = each(&READ).map(|_| Do(read_next)).chain([WaitMs(200)]);
    let rising = each(&RISING).map(|_| Do(|world| write_up_to(world, *RISING.end()))).chain([WaitMs(380)]);
    Playground::new(ranges, Micros::from_ms(200), outcome, explain)
        .asks(Text::new("Which nodes have neighbouring keys?", "相邻的键在哪些节点上？"))
        .start(scene, &start.collect::<Vec<_>>())
        .suggest(Text::new("Read k5 to k7", "读取 k5 到 k7"), &reads.collect::<Vec<_>>())
        .offer(Text::new("Write k13 to k18", "写入 k13 到 k18"), &rising.collect::<Vec<_>>())
}

/// The nodes that have answered reads of the neighbouring keys, once the last of those is answered.
fn readers(played: &Played<Ch>) -> Option<Vec<NodeId>> {
    let reads = played.notes().filter(|(.., note)| matches!(note, Note::Served(key, ..) if READ.contains(key)));
    let nodes = distinct(reads.map(|(_, node, _)| node));
    played.notes().any(|(.., note)| is_last_read(note)).then_some(nodes)
}

fn outcome(played: &Played<Ch>, lang: Lang) -> Outcome {
    let world = played.world;
    if let Some(outcome) = unsettled(world, lang) {
        return outcome;
    }
    let has_read_last = matches!(played.replies().next_back(), Some((.., Some(Reply::Found(..)))));
    if are_stored(world, &RISING) && !has_read_last {
        return Outcome::new(holders(world, &RISING).len() > 1, spread(world, &RISING, lang));
    }
    match readers(played).as_deref() {
        Some([id]) => Outcome::new(true, say!(lang, "S{id} alone answered the reads", "只需 S{id} 应答读取")),
        Some(all) => Outcome::new(false, say!(lang, "the reads needed {} nodes", "读取用到了 {} 个节点", all.len())),
        None => Outcome::neutral(say!(lang, "{} keys are stored", "已存 {} 个键", stored(world).len())),
    }
}

fn explain(played: &Played<Ch>, lang: Lang) -> Vec<Sentence> {
    let is_by_range = played.world.protocol().is_by_key_range();
    let sentence = |record: &Record<Ch>| {
        let (node, (en, zh)) = match &record.what {
            What::Noted { node, note, .. } if is_last_read(note) && is_by_range => (
                node,
                (
                    "k5, k6 and k7 lie in one range, so one node has them all.",
                    "k5、k6 和 k7 在同一个范围内，所以都在一个节点上。",
                ),
            ),
            What::Noted { node, note, .. } if is_last_read(note) => (
                node,
                (
                    "The hashes of k5, k6 and k7 are unrelated, and put them on three nodes.",
                    "k5、k6 和 k7 的哈希值互不相关，它们被放到了三个节点上。",
                ),
            ),
            What::Sent { to, payload, .. } if matches!(**payload, Message::Write { key, .. } if key == *RISING.end()) =>
            {
                let by_range = (
                    "Each new key is higher than all before it, so the node with the last range gets every write.",
                    "每个新键都比之前的键大，所以每次写入都落在最后一个范围的节点上。",
                );
                let on_ring = (
                    "Hashes ignore the order of the keys, so all three nodes share the writes.",
                    "哈希值与键的顺序无关，所以三个节点分担了写入。",
                );
                (to, if is_by_range { by_range } else { on_ring })
            }
            _ => return None,
        };
        Some(Sentence::new(record, *node, lang.pick(en, zh).to_owned()))
    };
    played.records.iter().copied().filter_map(sentence).collect()
}
