//! Two nodes leave, and with many points each, all the others share their keys.
//!
//! A key belongs to the next point clockwise. With one point, a node that leaves hands all its keys to one neighbour.
//! With many points, its *virtual nodes*, it has many neighbours. Of five nodes, S4 leaves first, and then S2. A
//! *taker* is a node that takes over some of their keys.

use super::{
    Card, STORY_KEY, Script, all_members, client_asks, everything_answered, fill_when_idle, is_idea_story,
    is_known_to_all, member_ids, middle, read_the_key, transfers, unsettled,
};
use crate::backdrop::{first_ring, part_of_ring};
use crate::idea::shares;
use crate::properties::{committed, ring_now};
use crate::protocol::{Note, Request};
use crate::setup::is_virtual_nodes_story;
use crate::{Ch, HashingLesson as This};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, Record, World};
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, given, noted, on_note, track};

pub const SCRIPT: Script = Script::new(
    "virtual-nodes",
    track!(
        "Virtual nodes",
        "虚拟节点",
        ["story" = "virtual-nodes", "scheme" = "ring", "nodes" = 5, "vnodes" = 64, "replicas" = 1]
    ),
    CARDS,
    questions,
)
.chosen_if(|params| !is_idea_story(params) && is_virtual_nodes_story(params))
.playground(playground)
.fallback_pin(middle)
.demonstration_only()
.recommends_tasks(&["break-points"]);

/// The nodes that leave, in order: the fullest, and the one that would get all its keys without virtual nodes.
const LEAVERS: [NodeId; 2] = [NodeId(3), NodeId(1)];

/// Where the first card points on the ring, as a fraction of a full turn.
const POINTS_ANGLE: f64 = 0.38;

const CARDS: &[Card] = &[
    Card::new("points", |world, _| has_left(world, 0))
        .pins(|seen| vec![seen.once_card_reached(part_of_ring(POINTS_ANGLE)), all_members(seen)]),
    Card::new("luck", everything_answered)
        .act(fill_when_idle)
        .fast_forward()
        .pins(|seen| vec![seen.facts(&member_ids(seen), "keys"), seen.node(LEAVERS[0])]),
    Card::new("leaving", on_note!(Note::Proposes(_)))
        .act(|world| take_out(world, LEAVERS[0]))
        .pins(|seen| vec![seen.node(LEAVERS[0]), middle(seen)]),
    Card::new("shared-out", all_have_their_keys)
        .pins(|seen| vec![transfers(seen), seen.facts(&stayers(seen), "gained")]),
    Card::new("even-again", |world, _| has_left(world, 1))
        .pins(|seen| vec![seen.node(LEAVERS[0]), seen.facts(&stayers(seen), "gained"), all_members(seen)]),
    Card::new("three-left", |world, _| has_left(world, 2))
        .act(|world| take_out(world, LEAVERS[1]))
        .pins(|seen| vec![seen.node(LEAVERS[1]), all_members(seen)])
        .offer_replay(given!["variant" = "one-point"], largest_share)
        .compare_outcomes_after(Micros::from_ms(100)),
];

fn stayers(seen: &Seen<'_, Ch>) -> Vec<NodeId> {
    member_ids(seen).into_iter().filter(|id| *id != LEAVERS[0]).collect()
}

/// The most keys that one node owns.
fn fullest(world: &World<Ch>) -> usize {
    let owner = |key| ring_now(world)?.owner(key);
    let keys = || world.protocol().key_ids();
    let owned = |id| keys().filter(|key| owner(*key) == Some(id)).count();
    world.ids().map(owned).max().unwrap_or(0)
}

fn largest_share(world: &World<Ch>, lang: Lang) -> String {
    let (most, all) = (fullest(world), world.protocol().keys);
    say!(lang, "fullest node owns {most} of {all} keys", "{all} 个键中，单个节点最多负责 {most} 个")
}

/// Asks a node to leave; `None` if it has already been asked.
fn take_out(world: &World<Ch>, id: NodeId) -> Option<Input> {
    let keeper = world.protocol().keeper();
    let is_member = world.slot(keeper)?.disk.wanted.contains(&id);
    is_member.then(|| ask(keeper, &Request::Leave(id)))
}

/// Whether at least `count` nodes have left the ring, and every running node knows it.
fn has_left(world: &World<Ch>, count: usize) -> bool {
    let most = usize::from(world.protocol().members) - count;
    ring_now(world).is_some_and(|ring| (1..=most).contains(&ring.members.nodes.len()) && is_known_to_all(world, ring))
}

fn all_have_their_keys(world: &World<Ch>, _: &[Record<Ch>]) -> bool {
    let next_ring = |id| world.slot(id)?.disk.pending.as_ref();
    let is_prepared = |id: &NodeId| next_ring(*id).is_some_and(|next_ring| next_ring.prepared);
    next_ring(world.protocol().keeper()).is_none_or(|it| it.view.members.nodes.iter().all(is_prepared))
}

/// How many keys a node stores that the first ring gave to another.
pub fn gained(world: &World<Ch>, id: NodeId) -> usize {
    let (config, disk) = (world.protocol(), &world.slots()[id.index()].disk);
    let knows_only_first_ring = disk.view.epoch() <= 1 && disk.pending.is_none();
    if knows_only_first_ring {
        return 0;
    }
    let first = first_ring(config);
    let stored = config.key_ids().filter(|key| disk.item(*key).is_some());
    stored.filter(|key| !first.replicas(*key).contains(&id)).count()
}

// The options of `takers`.
const ONE_TAKER: usize = 0;
const SOME_TAKERS: usize = 1;
const FOUR_TAKERS: usize = 2;
// The options of `largest`.
const A_THIRD: usize = 0;
const A_HALF: usize = 1;
const TWO_THIRDS: usize = 2;
/// The last option of both questions.
const LEAVE_FAILS: usize = 3;

fn questions(_: &Params) -> Vec<Prediction<Ch>> {
    const STAYS: Text = Text::new("the node fails to leave", "该节点未能离开");
    let horizon = Micros::from_s(5);
    vec![
        Question::<Ch>::new("takers")
            .asked_when(|world, records| {
                let is_first = ring_now(world).is_some_and(|ring| ring.epoch() == 1);
                is_first && shrinks_to(world, records, 4)
            })
            .options(|_| {
                vec![
                    Text::new("one", "一个"),
                    Text::new("two or three", "两个或三个"),
                    Text::new("all four", "全部四个"),
                    STAYS,
                ]
            })
            .answer(|world, records| {
                committed(world, records)?;
                let takers = world.ids().filter(|id| gained(world, *id) > 0);
                Some(match takers.count() {
                    0 | 1 => ONE_TAKER,
                    2 | 3 => SOME_TAKERS,
                    _ => FOUR_TAKERS,
                })
            })
            .within(horizon)
            .otherwise(LEAVE_FAILS),
        Question::<Ch>::new("largest")
            .asked_when(|world, records| shrinks_to(world, records, 3))
            .options(|_| {
                vec![
                    Text::new("about a third", "约三分之一"),
                    Text::new("about a half", "约一半"),
                    Text::new("about two thirds, or more", "约三分之二，或更多"),
                    STAYS,
                ]
            })
            .answer(|world, records| {
                committed(world, records)?;
                let most = shares(world).into_iter().map(|(_, percent)| percent).max()?;
                // The boundaries lie halfway between 33, 50 and 67 per cent.
                Some(match most {
                    ..=41 => A_THIRD,
                    42..=58 => A_HALF,
                    _ => TWO_THIRDS,
                })
            })
            .within(horizon)
            .otherwise(LEAVE_FAILS),
    ]
}

/// Whether this step asks one node to leave, so that `count` will remain.
fn shrinks_to(world: &World<Ch>, records: &[Record<Ch>], count: usize) -> bool {
    let is_next = |_, note: &Note| matches!(note, Note::Proposes(next_ring) if next_ring.nodes.len() == count);
    noted(records, |_, note| matches!(note, Note::Leaves(_)))
        && noted(records, is_next)
        && shares(world).len() == count + 1
}

/// How often the hot key is read.
const READS: usize = 5;

/// Many points spread the keys of a node that leaves, but not the reads of one key.
pub fn playground() -> Playground<Ch> {
    let points = Safeguard::new(
        (Text::new("64 points each", "各有 64 个点"), given!["story" = "virtual-nodes", "replicas" = 1]),
        (Text::new("One point each", "各有一个点"), given!["variant" = "one-point"]),
    );
    let scene = Text::new(
        "Each of 24 keys belongs to the next point clockwise. A node can have one point on the ring, or many: its virtual nodes.",
        "24 个键各归顺时针方向的下一个点。一个节点在环上可以只有一个点，也可以有许多点，即虚拟节点。",
    );
    let fill = Do(|world| client_asks(world, Request::Fill));
    let reads = (0..READS).flat_map(|_| [Do(read_the_key), WaitMs(60)]);
    Playground::new(points, Micros::from_ms(90), outcome, explain)
        .asks(Text::new("A node leaves: who gets its keys?", "一个节点离开，它的键归谁？"))
        .start(scene, &[WaitMs(100), fill, WaitMs(1_150)])
        .suggest(Text::new("Take S4 out", "让 S4 离开"), &[Do(|world| take_out(world, LEAVERS[0])), WaitMs(90)])
        .suggest(Text::new("Take S2 out", "让 S2 离开"), &[Do(take_second_out), WaitMs(90)])
        .offer(Text::new("Read k1 five times", "连读 k1 五次"), &reads.collect::<Vec<_>>())
}

fn take_second_out(world: &World<Ch>) -> Option<Input> {
    let is_first_out = || take_out(world, LEAVERS[0]).is_none();
    take_out(world, LEAVERS[1]).filter(|_| is_first_out())
}

fn outcome(played: &Played<Ch>, lang: Lang) -> Outcome {
    let world = played.world;
    if let Some(outcome) = unsettled(world, lang) {
        return outcome;
    }
    let words = largest_share(world, lang);
    if ring_now(world) != ring_now(played.start) {
        // S4 begins with half of the keys by chance, which says nothing about points.
        if ring_now(world).is_some_and(|ring| ring.contains(LEAVERS[0])) {
            return Outcome::neutral(words);
        }
        // Twice the fair number of keys is too many.
        let members = ring_now(world).map_or(0, |ring| ring.members.nodes.len());
        let is_fair = fullest(world) * members < 2 * usize::from(world.protocol().keys);
        return Outcome::new(is_fair, words);
    }
    // The ring is unchanged, so the node that answered the last read of k1 answered them all.
    let notes = played.notes();
    let reads = notes.filter(|(.., note)| matches!(note, Note::Served(STORY_KEY, ..)));
    let last_read_and_count = reads.zip(1..).last();
    Outcome::neutral(match last_read_and_count {
        Some(((_, id, _), count @ 2..)) => {
            say!(lang, "S{id} alone answered {count} reads of k1", "k1 的 {count} 次读取全由 S{id} 应答")
        }
        _ => words,
    })
}

fn explain(played: &Played<Ch>, lang: Lang) -> Vec<Sentence> {
    let has_one_point = played.world.protocol().settings_used().vnodes == 1;
    let (mut sentences, mut takers, mut read_from) = (Vec::new(), Vec::new(), Vec::new());
    for (record, node, note) in played.notes() {
        match note {
            Note::TookOver(..) => takers.push(node),
            // The leaver drops its keys last, when all takers have them.
            Note::Dropped(keys) => {
                let words = shared_out(node, keys.len(), &takers, has_one_point, lang);
                sentences.push(Sentence::new(record, node, words));
                takers.clear();
            }
            Note::Served(..) => {
                read_from.push(node);
                if read_from == [node; READS] {
                    let words = say!(
                        lang,
                        "All {READS} reads hit S{node}. A popular key has one owner, however many points there are.",
                        "{READS} 次读取全落在 S{node} 上。点再多，热点键也只有一个归属节点。"
                    );
                    sentences.push(Sentence::new(record, node, words));
                }
            }
            _ => {}
        }
    }
    sentences
}

fn shared_out(from: NodeId, keys: usize, takers: &[NodeId], has_one_point: bool, lang: Lang) -> String {
    match takers {
        [to] if has_one_point => say!(
            lang,
            "S{from}'s only point was followed by S{to}'s, so all its {keys} keys go to S{to}.",
            "S{from} 唯一的点后面是 S{to} 的点，所以它的 {keys} 个键全归 S{to}。"
        ),
        _ => say!(
            lang,
            "S{from}'s many points had different neighbours, so its {keys} keys spread over {} nodes.",
            "S{from} 的各个点后面是不同的节点，所以它的 {keys} 个键分给了 {} 个节点。",
            takers.len()
        ),
    }
}
