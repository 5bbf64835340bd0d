//! Lists the stories on the basic ring, a replicated system, virtual nodes and key ranges, and holds their shared pins,
//! acts and questions.
//!
//! The keeper is the router that decides the membership. `ring_now` is its committed ring, and `wanted` lists the nodes
//! that users have asked for. A ring's epoch is its version, and is zero before the first ring. The *idea* story is the
//! first one, with three nodes and one point each.

pub mod idea;
pub mod ranges;
mod system;
pub mod virtual_nodes;

use super::backdrop::{self, MIDDLE};
use super::census::Change;
use super::idea::is_idea;
use super::properties::{committed, ring_now};
use super::view::FOLLOWED;
use super::{Ch, HashingLesson, experiments, outlook, tasks};
use crate::protocol::placement::Scheme;
use crate::protocol::{Key, Message, Node, Note, Op, Request, View, node_label};
use engine::i18n::{Lang, Text, say, text};
use engine::sim::{Input, Micros, NodeId, Record, World};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::playground::Outcome;
use kit::session::story::Pins;
use kit::session::{Aftermath, Conclusion, Lesson, Outlook, Params, Prediction, Seen, Teaching, TrialRequest};
use kit::{Question, ask, noted};

type Script = kit::session::story::Script<Ch>;
type Card = kit::session::story::Card<Ch>;

/// The key that the story follows.
pub(super) const STORY_KEY: Key = Key(0);

impl Teaching for HashingLesson {
    kit::teaching!([idea, system, virtual_nodes, ranges], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiments::EXPERIMENTS;

    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        Some(crate::conclusion::conclusion(aftermath, lang))
    }
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.attempt_timeout)
    }
    fn timeout_name(_: &Self::P, lang: Lang) -> &'static str {
        lang.pick("the router's timeout", "路由器的超时时间")
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("write", "写入"), |it| matches!(it, Request::Do(Op::Put(..)))))
    }
    fn outlook(world: &World<Ch>, lang: Lang) -> Option<Outlook> {
        Some(outlook::outlook(world, lang))
    }
    fn requests(world: &World<Ch>) -> Vec<(NodeId, Request)> {
        let config = world.protocol();
        let keeper = config.keeper();
        let wanted = world.slot(keeper).map(|slot| &slot.disk.wanted);
        // Before the keeper has started, everybody can still become or cease to be a member.
        let has_not_started = wanted.is_none_or(|wanted| wanted.is_empty());
        let is_wanted = |id: &NodeId| wanted.is_some_and(|wanted| wanted.contains(id));
        let joins = config.storage_ids().filter(|id| has_not_started || !is_wanted(id));
        let leaves = config.storage_ids().filter(|id| has_not_started || is_wanted(id));
        let mut all: Vec<_> = joins.map(|id| (keeper, Request::Join(id))).collect();
        all.extend(leaves.map(|id| (keeper, Request::Leave(id))));
        for client in config.client_ids() {
            // Every write has a value of its own, so that a reader can tell them apart.
            let written = world.slot(client).map_or(0, |slot| slot.disk.sequence);
            let value = u32::try_from(written + 1).unwrap_or(u32::MAX);
            all.push((client, Request::Fill));
            for key in (0..FOLLOWED.min(config.keys)).map(Key) {
                all.push((client, Request::Do(Op::Put(key, value))));
                all.push((client, Request::Do(Op::Get(key))));
            }
            let rising = ranges::next_key(world).filter(|key| config.is_by_key_range() && key.0 >= FOLLOWED);
            all.extend(rising.map(|key| (client, Request::Do(Op::Put(key, value)))));
        }
        if is_idea(config) {
            // Autoplay makes the first request, so the story's write is moved to the front.
            let is_story_write = |(_, request): &(NodeId, Request)| idea::walks(*request);
            let index = all.iter().position(is_story_write).unwrap_or(0);
            all[..=index].rotate_right(1);
        }
        all
    }
}

fn is_idea_story(params: &Params) -> bool {
    is_idea(&HashingLesson::protocol(params))
}

/// A pin on the summary inside the ring. It also stands in for a pin whose target a learner's own acts have removed.
fn middle(seen: &Seen<'_, Ch>) -> Option<Subject> {
    seen.once_card_reached(MIDDLE)
}

fn member_ids(seen: &Seen<'_, Ch>) -> Vec<NodeId> {
    ring_now(seen.world).map_or_else(Vec::new, |ring| ring.members.nodes.clone())
}

fn all_members(seen: &Seen<'_, Ch>) -> Option<Subject> {
    seen.nodes(&member_ids(seen))
}

fn latest_write(seen: &Seen<'_, Ch>) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Write { .. }))
}

fn transfers(seen: &Seen<'_, Ch>) -> Option<Subject> {
    seen.all_carrying(|it| matches!(it, Message::Transfer(..) | Message::Handover(..) | Message::Keys(..)))
}

fn keys_and_members(seen: &Seen<'_, Ch>) -> Pins {
    vec![seen.facts(&member_ids(seen), "keys"), seen.fact(seen.world.protocol().keeper(), "members")]
}

/// Both runs of a replay go on until the keys have changed hands.
const HANDED_OVER: Micros = Micros::from_ms(300);

fn changed_owners(world: &World<Ch>, lang: Lang) -> String {
    let config = world.protocol();
    let (moved, keys) = (backdrop::moved(world, config.key_ids()), config.keys);
    say!(lang, "{moved} of {keys} keys changed owner", "{keys} 个键中有 {moved} 个换了节点")
}

fn every_key_stored(world: &World<Ch>, _: &[Record<Ch>]) -> bool {
    let Some(ring) = ring_now(world).filter(|ring| ring.epoch() > 0) else {
        return false;
    };
    let stored = |key: Key, id: &NodeId| {
        let slot = world.slot(*id);
        slot.is_some_and(|slot| slot.disk.item(key).is_some())
    };
    let mut keys = world.protocol().key_ids();
    keys.all(|key| ring.replicas(key).iter().all(|id| stored(key, id)))
}

fn client_asks(world: &World<Ch>, request: Request) -> Option<Input> {
    let client = world.protocol().client_ids().next()?;
    Some(ask(client, &request))
}

fn read_the_key(world: &World<Ch>) -> Option<Input> {
    client_asks(world, Request::Do(Op::Get(STORY_KEY)))
}

/// No client waits for an answer.
fn is_idle(world: &World<Ch>) -> bool {
    let nodes = world.slots().iter().filter_map(|slot| slot.node.as_ref());
    let mut clients = nodes.filter_map(Node::client);
    clients.all(|client| client.waiting.is_none())
}

/// Lets the client write every key, unless it is busy: a card repeats its act, which would keep refilling the queue.
fn fill_when_idle(world: &World<Ch>) -> Option<Input> {
    is_idle(world).then(|| client_asks(world, Request::Fill)).flatten()
}

/// Every key is stored, and the client has heard of it: nothing is on its way any more.
fn everything_answered(world: &World<Ch>, records: &[Record<Ch>]) -> bool {
    is_idle(world) && every_key_stored(world, records)
}

/// Every running storage node knows this ring.
fn is_known_to_all(world: &World<Ch>, ring: &View) -> bool {
    let ids = world.protocol().storage_ids();
    let mut storage = ids.filter_map(|id| world.slot(id));
    storage.all(|slot| slot.node.is_none() || slot.disk.view.epoch() == ring.epoch())
}

/// How many keys will have another owner when a node joins.
fn moved_question() -> Prediction<Ch> {
    Question::<Ch>::new("moved")
        .asked_when(joins)
        .options(shares_of_the_keys)
        .answer(|world, records| {
            committed(world, records)?;
            let (moved, keys) = (moved(world)?, usize::from(world.protocol().keys));
            Some(if moved > 2 * keys / 3 {
                MOST_MOVE
            } else if moved > keys / 3 {
                SOME_MOVE
            } else {
                FEW_MOVE
            })
        })
        .within(Micros::from_s(5))
        .otherwise(JOIN_FAILS)
}

/// The previous ring, read from a node that has not yet heard of the latest commit.
fn ring_before(world: &World<Ch>) -> Option<&View> {
    let now = ring_now(world)?.epoch();
    let views = world.slots().iter().map(|slot| &slot.disk.view);
    views.filter(|view| (1..now).contains(&view.epoch())).max_by_key(|view| view.epoch())
}

/// How many keys have another owner since the ring before.
pub(super) fn moved(world: &World<Ch>) -> Option<usize> {
    let (before, now) = (ring_before(world)?, ring_now(world)?);
    let has_moved = |key: &Key| before.owner(*key) != now.owner(*key);
    Some(world.protocol().key_ids().filter(has_moved).count())
}

fn joins(world: &World<Ch>, records: &[Record<Ch>]) -> bool {
    let Some(ring) = ring_now(world).filter(|ring| ring.epoch() > 0) else {
        return false;
    };
    let members = ring.members.nodes.len();
    noted(records, |_, note| matches!(note, Note::Proposes(next) if next.nodes.len() == members + 1))
}

// The options of `shares_of_the_keys`.
const FEW_MOVE: usize = 0;
const SOME_MOVE: usize = 1;
const MOST_MOVE: usize = 2;
const JOIN_FAILS: usize = 3;

fn shares_of_the_keys(world: &World<Ch>) -> Vec<Text> {
    let keys = world.protocol().keys;
    let (third, most) = (keys / 3, 2 * keys / 3);
    vec![
        text!("at most {third} of the {keys}", "{keys} 个之中至多 {third} 个"),
        text!("more than {third}, at most {most}", "多于 {third} 个，至多 {most} 个"),
        text!("more than {most}", "多于 {most} 个"),
        Text::new("the node fails to join", "该节点未能加入"),
    ]
}

// The options of `members_or_nobody`.
const NOBODY: usize = 0;
const FIRST_MEMBER: usize = 1;

fn members_or_nobody(world: &World<Ch>) -> Vec<Text> {
    let nobody = Text::new("nobody within five seconds", "五秒内没有任何节点");
    let members = ring_now(world).map_or(&[][..], |ring| &ring.members.nodes);
    let name = |id: &NodeId| Text::made(node_label(*id), node_label(*id));
    core::iter::once(nobody).chain(members.iter().map(name)).collect()
}

/// A playground's outcome while there is no settled ring to judge. A change is `real` while the keeper prepares it.
fn unsettled(world: &World<Ch>, lang: Lang) -> Option<Outcome> {
    Some(Outcome::neutral(match Change::of(world) {
        None => say!(lang, "the router knows no nodes", "路由器不知道任何节点"),
        Some(change) if change.real && world.protocol().scheme_used() != Scheme::Ring => {
            say!(lang, "the new placement still waits for its keys", "新的分配仍在等待键迁移完成")
        }
        Some(change) if change.real => say!(lang, "the new ring still waits for its keys", "新的环仍在等待键迁移完成"),
        Some(_) => return None,
    }))
}
