//! Three nodes, a key that walks clockwise to the first point, and nodes that join.
//!
//! A key belongs to the first node's point clockwise from its hash. So a node that joins takes keys from only one
//! neighbour, whereas placing keys by a remainder moves most of them. The keeper is the router that decides the
//! membership, and `ring_now` is its committed ring.

use super::{
    Card, FIRST_MEMBER, HANDED_OVER, NOBODY, Script, all_members, changed_owners, client_asks, everything_answered,
    fill_when_idle, is_known_to_all, keys_and_members, latest_write, member_ids, members_or_nobody, middle,
    moved_question, transfers, unsettled,
};
use crate::idea::{point_of, walking_key_pin, whole_point_of};
use crate::properties::ring_now;
use crate::protocol::placement::Scheme;
use crate::protocol::{Key, Message, Note, Op, Request};
use crate::{Ch, HashingLesson as This};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction};
use kit::{Question, ask, given, join_with, sent, track};

pub const SCRIPT: Script =
    Script::new("idea", track!("The idea", "基本思路", ["scheme" = "idea", "story" = "usual"]), CARDS, questions)
        .playground(playground)
        .fallback_pin(middle);

/// The key that the story follows. It is the furthest from its owner's point, and moves when the first node joins.
pub const WALKING_KEY: Key = Key(4);
/// The nodes that join, in order: one in the middle of the largest arc, and one that leaves another node almost
/// nothing.
const JOINERS: [NodeId; 2] = [NodeId(4), NodeId(3)];
/// The first members.
const INITIAL: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

const CARDS: &[Card] = &[
    Card::new("circle", |world, _| has_joined(world, 0)).pins(|seen| {
        let point = member_ids(seen).contains(&INITIAL[1]).then(|| whole_point_of(seen.world.protocol(), INITIAL[1]));
        vec![point, all_members(seen), seen.nodes(&JOINERS)]
    }),
    Card::new("walk", owner_found).act(|world| client_asks(world, Request::Do(Op::Put(WALKING_KEY, 1)))).pins(|seen| {
        let client = seen.world.protocol().client_ids().next().map(Subject::node);
        vec![client, seen.once_card_reached(walking_key_pin()), latest_write(seen)]
    }),
    Card::new("places", everything_answered).act(fill_when_idle).fast_forward().pins(keys_and_members),
    Card::new("newcomer", |world, _| has_joined(world, 1))
        .act(join_next_spare)
        .pins(|seen| {
            vec![Some(point_of(seen.world.protocol(), JOINERS[0])), transfers(seen), seen.facts(&INITIAL, "keys")]
        })
        .offer_replay(given!["variant" = "modulo"], changed_owners)
        .compare_outcomes_after(HANDED_OVER),
    Card::new("uneven", |world, _| has_joined(world, 2)).act(join_next_spare).pins(|seen| {
        let others = seen.nodes(&[INITIAL[2], INITIAL[0], JOINERS[0]]);
        vec![Some(point_of(seen.world.protocol(), JOINERS[1])), seen.nodes(&[INITIAL[1], JOINERS[1]]), others]
    }),
];

/// Whether it is the write that the story follows.
pub fn walks(request: Request) -> bool {
    matches!(request, Request::Do(Op::Put(WALKING_KEY, _)))
}

fn is_write((_, message): &(NodeId, &Message)) -> bool {
    matches!(message, Message::Write { .. })
}

/// A router has computed a key's owner and sends it the write.
fn owner_found(_: &World<Ch>, records: &[Record<Ch>]) -> bool {
    sent(records).any(|sent| is_write(&sent))
}

/// The given number of nodes have joined the initial ones, and every running node knows it.
fn has_joined(world: &World<Ch>, count: usize) -> bool {
    let config = world.protocol();
    let members = usize::from(config.members) + count;
    ring_now(world).is_some_and(|ring| ring.members.nodes.len() >= members && is_known_to_all(world, ring))
}

/// The act that takes the next spare into the ring.
fn join_next_spare(world: &World<Ch>) -> Option<Input> {
    let keeper = world.protocol().keeper();
    let wanted = &world.slot(keeper)?.disk.wanted;
    let next = JOINERS.into_iter().find(|id| !wanted.contains(id))?;
    Some(ask(keeper, &Request::Join(next)))
}

fn questions(_: &Params) -> Vec<Prediction<Ch>> {
    let horizon = Micros::from_s(5);
    vec![
        Question::<Ch>::new("whose-key")
            .asked_when(|_, records| records.iter().any(is_asked_to_store))
            .options(members_or_nobody)
            .answer(|world, records| {
                let (owner, _) = sent(records).find(is_write)?;
                let members = &ring_now(world)?.members.nodes;
                let index = members.iter().position(|id| *id == owner)?;
                Some(FIRST_MEMBER + index)
            })
            .within(horizon)
            .otherwise(NOBODY),
        moved_question(),
    ]
}

fn is_asked_to_store(record: &Record<Ch>) -> bool {
    match &record.what {
        What::Invoked { request, .. } => matches!(request, Request::Do(Op::Put(..))),
        _ => false,
    }
}

/// A fourth node joins, with the keys placed on a ring or by a remainder.
pub fn playground() -> Playground<Ch> {
    let ring = Safeguard::new(
        (Text::new("With a ring", "用哈希环"), given!["scheme" = "idea"]),
        (Text::new("Without a ring", "不用哈希环"), given!["variant" = "modulo"]),
    );
    let scene = Text::new(
        "On a ring, a key belongs to the next node clockwise. Without one, its hash is divided by the node count, and the remainder decides.",
        "用哈希环时，键归顺时针方向的下一个节点。不用环时，归属由哈希值除以节点数的余数决定。",
    );
    let fill = Do(|world| client_asks(world, Request::Fill));
    Playground::new(ring, Micros::from_ms(90), outcome, explain)
        .start(scene, &[WaitMs(100), fill, WaitMs(300)])
        .suggest(Text::new("Add one more node", "增加一个节点"), &[Do(join_next_spare), WaitMs(90)])
}

/// How many keys have changed owner, and whether any went between two nodes that were members before and after.
fn moved(played: &Played<Ch>) -> Option<(u16, bool)> {
    let (old, new) = (ring_now(played.start)?, ring_now(played.world)?);
    let (mut count, mut is_needless) = (0, false);
    for key in played.world.protocol().key_ids() {
        let (from, to) = (old.owner(key)?, new.owner(key)?);
        if from != to {
            count += 1;
            is_needless |= old.contains(to) && new.contains(from);
        }
    }
    Some((count, is_needless))
}

fn outcome(played: &Played<Ch>, lang: Lang) -> Outcome {
    if let Some(outcome) = unsettled(played.world, lang) {
        return outcome;
    }
    let all = played.world.protocol().keys;
    match moved(played) {
        None | Some((0, _)) => Outcome::neutral(say!(lang, "every key has its original owner", "每个键都归原来的节点")),
        Some((count, is_needless)) => {
            Outcome::new(!is_needless, say!(lang, "{count} of {all} keys moved", "{all} 个键中移动了 {count} 个"))
        }
    }
}

/// Explains a join in three sentences. Without a ring, the second shows a needless move between two old members.
fn explain(played: &Played<Ch>, lang: Lang) -> Vec<Sentence> {
    const JOIN: usize = 0;
    const HANDOVER: usize = 1;
    const COMMIT: usize = 2;

    let config = played.world.protocol();
    let is_ring = config.scheme_used() == Scheme::Ring;
    let (old, new) = (config.members, config.members + 1);
    let mut sentences = Vec::new();
    for (record, node, note) in played.notes() {
        let is_old_member = node.0 < old;
        let (node, words) = match (note, sentences.len()) {
            (Note::Joins(id), JOIN) if is_ring => (
                *id,
                say!(
                    lang,
                    "S{id} joins at one point of the ring. The other nodes keep their points.",
                    "S{id} 加入，在环上占一个点。其他节点的点都不动。"
                ),
            ),
            (Note::Joins(id), JOIN) => (
                *id,
                say!(
                    lang,
                    "Remainders had placed the keys differently. S{id} joins: hashes are now divided by {new}, not {old}.",
                    "按余数放置时，键起初的位置就与用环时不同。S{id} 加入，哈希值从除以 {old} 改为除以 {new}。"
                ),
            ),
            (Note::TookOver(from, keys), HANDOVER) if is_ring || is_old_member => {
                (node, handed_over(keys, [*from, node], is_ring, lang))
            }
            (Note::Commits(_), COMMIT) if is_ring => (
                node,
                say!(
                    lang,
                    "All other keys keep their next node. On average, only 1 key in {new} moves.",
                    "其余的键遇到的仍是原来的节点。平均每 {new} 个键只移动 1 个。"
                ),
            ),
            (Note::Commits(_), COMMIT) => (
                node,
                say!(
                    lang,
                    "Here {} keys get a new remainder and move. On average, {old} in {new} do.",
                    "这次有 {} 个键因余数改变而移动。平均每 {new} 个键要移动 {old} 个。",
                    moved(played).map_or(0, |(count, _)| count)
                ),
            ),
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences
}

fn handed_over(keys: &[Key], [from, to]: [NodeId; 2], is_ring: bool, lang: Lang) -> String {
    let keys = join_with(keys.iter().map(Key::to_string), lang.pick(", ", "、"));
    match is_ring {
        true => say!(
            lang,
            "Clockwise from {keys}, the next node is now S{to}. So S{from} hands {keys} over.",
            "{keys} 顺时针走，现在先遇到 S{to}，于是由 S{from} 移交过去。"
        ),
        false => say!(
            lang,
            "The old remainder put {keys} on S{from}. The new one says S{to}, though neither node is new.",
            "{keys} 按原来的余数在 S{from}，按新的余数要移到 S{to}，而两者都不是新节点。"
        ),
    }
}
