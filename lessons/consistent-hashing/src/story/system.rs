//! A whole system: keys have replicas, a node joins, and a read survives the crash of its key's owner.
//!
//! A key is stored by its owner and by the next nodes clockwise. The story follows one key, k1. A node's fact `part`
//! shows its role for that key, and `middle` pins the summary inside the ring.

use super::{
    Card, FIRST_MEMBER, HANDED_OVER, NOBODY, STORY_KEY, Script, changed_owners, client_asks, every_key_stored,
    is_idea_story, keys_and_members, members_or_nobody, middle, moved_question, read_the_key, transfers,
};
use crate::backdrop::part_of_ring;
use crate::outlook::has;
use crate::properties::{ring_now, written};
use crate::protocol::{Message, Note, Op, Reply, Request, node_label};
use crate::setup::{is_ranges_story, is_virtual_nodes_story};
use crate::{Ch, HashingLesson as This};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, Record, What, World};
use kit::scene::Subject;
use kit::session::playground::Move::{Do, WaitMs};
use kit::session::playground::{Outcome, Played, Playground, Safeguard, Sentence};
use kit::session::{Params, Prediction, Seen};
use kit::{Question, ask, crashed, find_in_notes, given, is_down, join_with, noted, on_note, sent, track};

pub const SCRIPT: Script = Script::new(
    "system",
    track!("A whole system", "完整的系统", ["scheme" = "ring", "vnodes" = 64, "story" = "usual"]),
    CARDS,
    questions,
)
.chosen_if(|params| !is_idea_story(params) && !is_virtual_nodes_story(params) && !is_ranges_story(params))
.playground(playground)
.fallback_pin(middle);

// Where pins point on the ring, as fractions of a full turn: at a long arc of the newcomer, and at one of k1's owner.
const NEWCOMER_ANGLE: f64 = 0.048;
const OWNER_ANGLE: f64 = 0.914;

const CARDS: &[Card] = &[
    Card::new("ring", on_note!(Note::Commits(_))).pins(|seen| {
        let (owner, _) = owner_and_copies(seen.world);
        vec![seen.once_card_reached(part_of_ring(OWNER_ANGLE)), middle(seen), seen.facts(owner, "part")]
    }),
    Card::new("write", is_passed_on)
        .act(|world| client_asks(world, Request::Do(Op::Put(STORY_KEY, 1))))
        .pins(|seen| vec![middle(seen), seen.facts(&holders(seen), "part"), stores(seen)]),
    Card::new("fill", every_key_stored)
        .act(|world| client_asks(world, Request::Fill))
        .fast_forward()
        .pins(keys_and_members),
    Card::new("join", on_note!(Note::Proposes(_))).act(join_a_spare).pins(|seen| {
        let prepare = seen.message(|it| it.to == newcomer(seen) && matches!(it.payload, Message::Prepare { .. }));
        vec![seen.node(newcomer(seen)), prepare, seen.once_card_reached(part_of_ring(NEWCOMER_ANGLE))]
    }),
    Card::new("handover", on_note!(Note::TookOver(..)))
        .pins(|seen| vec![outer_transfers(seen), seen.fact(newcomer(seen), "missing")]),
    Card::new("commit", on_note!(Note::Commits(_)))
        .pins(|seen| {
            let ring = seen.fact(seen.world.protocol().keeper(), "ring");
            vec![seen.fact(newcomer(seen), "keys"), ring, middle(seen)]
        })
        .offer_replay(given!["variant" = "modulo"], changed_owners)
        .compare_outcomes_after(HANDED_OVER),
    Card::new("crash", member_crashed).act(crash_the_owner).pins(|seen| {
        let (owner, copies) = owner_and_copies(seen.world);
        // The pin's number is drawn at the first node listed, and the last replica has more room for it.
        let copies = Vec::from_iter(copies.iter().rev().copied());
        vec![seen.facts(owner, "part"), seen.facts(&copies, "part"), seen.once_card_reached(part_of_ring(OWNER_ANGLE))]
    }),
    Card::new("failover", on_note!(Note::FailsOver(..))).act(read_the_key).pins(|seen| {
        let (_, copies) = owner_and_copies(seen.world);
        let next_replica = &copies[..copies.len().min(1)];
        vec![lost_read(seen), middle(seen), seen.facts(next_replica, "part")]
    }),
];

/// The first spare.
fn newcomer(seen: &Seen<'_, Ch>) -> NodeId {
    NodeId(seen.world.protocol().members)
}

fn key_replicas(world: &World<Ch>) -> &[NodeId] {
    ring_now(world).map_or(&[][..], |ring| ring.replicas(STORY_KEY))
}

/// Splits k1's replicas into the owner and the others. Both are empty before the first ring.
fn owner_and_copies(world: &World<Ch>) -> (&[NodeId], &[NodeId]) {
    let replicas = key_replicas(world);
    replicas.split_at(replicas.len().min(1))
}

/// The nodes that have the story's key.
fn holders(seen: &Seen<'_, Ch>) -> Vec<NodeId> {
    seen.world.ids().filter(|id| has(seen.world, *id, STORY_KEY)).collect()
}

/// The transfers from the two ends of the upper row. The labels of all five would hide their arrows.
fn outer_transfers(seen: &Seen<'_, Ch>) -> Option<Subject> {
    const UPPER_LEFT: NodeId = NodeId(0);
    const UPPER_RIGHT: NodeId = NodeId(3);
    let outer = seen.messages(|it| {
        matches!(
            (it.from, it.payload),
            (UPPER_LEFT | UPPER_RIGHT, Message::Transfer(..) | Message::Handover(..) | Message::Keys(..))
        )
    });
    outer.or_else(|| transfers(seen))
}

fn stores(seen: &Seen<'_, Ch>) -> Option<Subject> {
    seen.all_carrying(|it| matches!(it, Message::Store { .. } | Message::Replicate { .. }))
}

fn lost_read(seen: &Seen<'_, Ch>) -> Option<Subject> {
    seen.message(|it| matches!(it.payload, Message::Read { .. }) && is_down(seen.world, it.to))
}

/// A write is passed on to another replica.
fn is_passed_on(_: &World<Ch>, records: &[Record<Ch>]) -> bool {
    sent(records).any(|(_, message)| matches!(message, Message::Store { .. } | Message::Replicate { .. }))
}

fn member_crashed(world: &World<Ch>, records: &[Record<Ch>]) -> bool {
    let mut members = ring_now(world).into_iter().flat_map(|ring| &ring.members.nodes);
    crashed(records) && members.any(|id| is_down(world, *id))
}

fn join_a_spare(world: &World<Ch>) -> Option<Input> {
    let config = world.protocol();
    let wanted = &world.slot(config.keeper())?.disk.wanted;
    let spare = config.storage_ids().find(|id| !wanted.contains(id))?;
    Some(ask(config.keeper(), &Request::Join(spare)))
}

fn crash_the_owner(world: &World<Ch>) -> Option<Input> {
    let owner = ring_now(world)?.owner(STORY_KEY)?;
    (!is_down(world, owner)).then(|| Input::node(owner, NodeFault::Crash))
}

// The options of `write-waits`.
const ACKNOWLEDGED: usize = 0;
const RING_CHANGES: usize = 1;
const NEITHER: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Ch>> {
    let horizon = Micros::from_s(5);
    vec![
        moved_question(),
        Question::<Ch>::new("who-serves")
            .asked_when(|world, records| {
                let reads = |message: &Message| matches!(message, Message::Read { .. });
                sent(records).any(|(to, message)| reads(message) && is_down(world, to))
            })
            .options(members_or_nobody)
            .answer(who_served)
            .within(horizon)
            .otherwise(NOBODY),
        Question::<Ch>::new("write-waits")
            .asked_when(write_with_a_replica_down)
            .options(|_| {
                vec![
                    Text::new("the write is acknowledged by the replicas that are up", "由正常的副本确认写入"),
                    Text::new("the ring has to change first", "必须先改变环"),
                    Text::new("neither within five seconds", "五秒内两者都不会发生"),
                ]
            })
            .answer(|_, records| {
                let proposes = noted(records, |_, note| matches!(note, Note::Proposes(_)));
                proposes.then_some(RING_CHANGES).or(written(records).next().map(|_| ACKNOWLEDGED))
            })
            .within(horizon)
            .otherwise(NEITHER),
    ]
}

fn write_with_a_replica_down(world: &World<Ch>, records: &[Record<Ch>]) -> bool {
    sent(records).any(|(_, message)| match message {
        Message::Write { replicas, .. } => replicas.iter().any(|id| is_down(world, *id)),
        _ => false,
    })
}

/// The option in [`members_or_nobody`] for the node that has just served a read.
fn who_served(world: &World<Ch>, records: &[Record<Ch>]) -> Option<usize> {
    let served = |id, note: &Note| matches!(note, Note::Served(..)).then_some(id);
    let id = find_in_notes(records, served)?;
    let mut members = ring_now(world)?.members.nodes.iter();
    members.position(|member| *member == id).map(|index| FIRST_MEMBER + index)
}

/// A key is read after its owner has crashed, with three copies or one.
pub fn playground() -> Playground<Ch> {
    let copies = Safeguard::new(
        (Text::new("With three copies", "三个副本"), given!["replicas" = 3]),
        (Text::new("With one copy", "一个副本"), given!["replicas" = 1]),
    );
    let scene = Text::new(
        "The key k1 is stored on its owner. With three copies, the next two nodes clockwise on the ring store it too.",
        "键 k1 存放在它的归属节点上。存三份时，环上顺时针方向接下来的两个节点也各存一份。",
    );
    let write = Do(|world| client_asks(world, Request::Do(Op::Put(STORY_KEY, 1))));
    // Long enough to reach the third copy.
    Playground::new(copies, Micros::from_ms(380), outcome, explain)
        .asks(Text::new("A node crashes: can its keys still be read?", "节点崩溃后，它的键还能读到吗？"))
        .start(scene, &[WaitMs(100), write, WaitMs(350)])
        .suggest(Text::new("Crash the owner of k1", "让 k1 的归属节点崩溃"), &[Do(crash_the_owner), WaitMs(10)])
        .suggest(Text::new("Read k1", "读取 k1"), &[Do(read_the_key), WaitMs(230)])
}

fn outcome(played: &Played<Ch>, lang: Lang) -> Outcome {
    let world = played.world;
    let waiting = world.ids().find_map(|id| world.node(id)?.client()?.waiting);
    // A client sends one request at a time, so the last that began is the one that it gave up.
    let given_up = played.records.iter().rev().find_map(|record| match record.what {
        What::Invoked { request: Request::Do(op), .. } => Some(op),
        _ => None,
    });
    let given_up = given_up.filter(|_| played.replies().next_back().is_some_and(|(.., reply)| reply.is_none()));
    if let Some(Op::Get(key)) = waiting.map(|it| it.op).or(given_up) {
        let words = say!(lang, "the read of {key} has no answer", "对 {key} 的读取没有得到答复");
        return Outcome::new(false, words);
    }
    let found = played.replies().rev().find_map(|(.., reply)| match reply? {
        Reply::Found(key, item) => Some((key, item.is_some())),
        Reply::Written(..) => None,
    });
    match found {
        Some((key, true)) => Outcome::new(true, say!(lang, "{key} was read", "读到了 {key}")),
        Some((key, false)) => Outcome::neutral(say!(lang, "nothing was found under {key}", "{key} 下没有值")),
        None => Outcome::neutral(say!(lang, "nothing has been read", "还没有读到任何值")),
    }
}

const SENTENCES_MAX: usize = 3;

/// Describes the crash, the router's second attempt at the read, and the answer if one comes. A router notes a failover
/// before it sends the next read, so only one read has been sent by then.
fn explain(played: &Played<Ch>, lang: Lang) -> Vec<Sentence> {
    let start = played.start;
    let Some(owner) = ring_now(start).and_then(|ring| ring.owner(STORY_KEY)) else {
        return Vec::new();
    };
    let others = start.ids().filter(|id| *id != owner && has(start, *id, STORY_KEY));
    let others = join_with(others.map(node_label), lang.pick(" and ", " 和 "));
    let (mut sentences, mut reads) = (Vec::new(), 0);
    for &record in &played.records {
        let this_record = core::slice::from_ref(record);
        let is_read = sent(this_record).any(|(_, it)| matches!(it, Message::Read { .. }));
        reads += usize::from(is_read);
        let is_second_attempt = is_read && reads == 2;
        let (node, words) = match &record.what {
            _ if crashed(this_record) && others.is_empty() => (
                owner,
                say!(lang, "S{owner} crashes. It has the only copy of k1.", "S{owner} 崩溃了。k1 只在它那里存有一份。"),
            ),
            _ if crashed(this_record) => (
                owner,
                say!(
                    lang,
                    "S{owner} crashes, but {others} have copies of k1.",
                    "S{owner} 崩溃了，但 {others} 存有 k1 的副本。"
                ),
            ),
            _ if is_second_attempt && others.is_empty() => (
                owner,
                say!(
                    lang,
                    "No answer comes. With no other copy, the router can only ask S{owner} again.",
                    "没有应答。别处没有副本，路由器只能再问 S{owner}。"
                ),
            ),
            What::Noted { node, note } => match note {
                Note::FailsOver(_, next) if reads == 1 => (
                    *node,
                    say!(
                        lang,
                        "The router gets no answer, so it asks the next node on the ring, S{next}.",
                        "路由器等不到应答，于是改问环上的下一个节点 S{next}。"
                    ),
                ),
                Note::Served(..) => (
                    *node,
                    say!(
                        lang,
                        "S{node} answers the read from its own copy of k1.",
                        "S{node} 用自己存的那份 k1 应答了读取。"
                    ),
                ),
                _ => continue,
            },
            _ => continue,
        };
        sentences.push(Sentence::new(record, node, words));
    }
    sentences.truncate(SENTENCES_MAX);
    sentences
}
