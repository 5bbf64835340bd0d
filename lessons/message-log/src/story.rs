//! Lists the message log's stories, says what its leader can do at present, and has the conditions, actions and
//! pins that the stories share.

mod acks;
mod epochs;
mod in_sync;
mod offsets;
mod outbox;

use crate::cluster::{Step, World, disk, is_kept, producer, view};
use crate::protocol::{Message, MessageLog, Node, NodeSet, Note, Request, Variant};
use crate::words::{broker, brokers};
use crate::{MessageLogLesson as This, experiment, tasks};
use engine::i18n::{Lang, say};
use engine::sim::{Input, Micros, NodeFault, NodeId, Power};
use kit::scene::Subject;
use kit::session::experiment::Experiment;
use kit::session::{Aftermath, Conclusion, Outlook, Teaching, TrialRequest};
use kit::{YES, ask, can_talk, is_awake, is_down, noted};

type Script = kit::session::story::Script<MessageLog>;
type Card = kit::session::story::Card<MessageLog>;
type Seen<'a> = kit::session::Seen<'a, MessageLog>;

impl Teaching for This {
    kit::teaching!([acks, in_sync, epochs, offsets, outbox], tasks, crate::harms::ALL);
    const EXPERIMENTS: &'static [Experiment] = &experiment::EXPERIMENTS;

    fn reason(aftermath: &Aftermath<'_, Self::P>, lang: Lang) -> Option<Conclusion> {
        Some(
            crate::conclusion::conclusion(aftermath, lang)?.then(&Self::outlook(aftermath.world, lang)?.sentence, lang),
        )
    }
    fn timeout(protocol: &Self::P) -> Option<Micros> {
        Some(protocol.timeout)
    }
    fn trial_request(_: &Self::P) -> Option<TrialRequest<Self::P>> {
        Some(TrialRequest::<Self::P>::new(("write", "写入"), |_| true))
    }
    fn outlook(world: &World, lang: Lang) -> Option<Outlook> {
        if world.protocol().is_shop {
            return Some(shop_outlook(world, lang));
        }
        let Some(leader) = view(world).leader else {
            return Some(Outlook::new(Some(world.protocol().controller()), leaderless_outlook(world, lang)));
        };
        let (protocol, in_sync) = (world.protocol(), view(world).in_sync);
        let reaches_all = in_sync.ids().chain([protocol.producer()]).all(|id| can_talk(world, leader, id));
        let can_confirm = reaches_all && can_find_leader(world, leader) && in_sync.count() >= protocol.min_in_sync;
        Some(Outlook::new(Some(leader), leader_outlook(world, leader, lang)).promising_if(can_confirm))
    }
    fn requests(world: &World) -> Vec<(NodeId, Request)> {
        vec![(world.protocol().producer(), Request::Send)]
    }
}

/// What happens to a new order. It is saved without the log, so its e-mail may come much later.
fn shop_outlook(world: &World, lang: Lang) -> Outlook {
    let (app, database) = (world.protocol().producer(), world.protocol().database());
    if !can_talk(world, app, database) {
        let sentence = say!(
            lang,
            "P and DB cannot exchange messages, so no new order is confirmed.",
            "P 与 DB 无法互通消息，所以新的订单得不到确认。"
        );
        return Outlook::new(Some(app), sentence);
    }
    let saves = say!(lang, "P reaches DB, so it can save new orders.", "P 能联系到 DB，所以可以保存新的订单。");
    match mail_obstacle(world, lang) {
        Some(why) => {
            let sentence = say!(
                lang,
                "{saves} But no e-mail is sent for them: {why}.",
                "{saves}但这些订单的邮件发不出去：{why}。"
            );
            Outlook::new(Some(app), sentence)
        }
        None => {
            Outlook::new(Some(app), saves).resting_on(say!(lang, "P reaches DB.", "P 能联系到 DB。")).promising_if(true)
        }
    }
}

/// The first link on an event's way to the mail provider that does not work, as a clause.
fn mail_obstacle(world: &World, lang: Lang) -> Option<&'static str> {
    let protocol = world.protocol();
    let reaches_log = |id: NodeId| protocol.broker_ids().any(|broker| can_talk(world, id, broker));
    let reaches_provider = |id: NodeId| protocol.provider().is_some_and(|provider| can_talk(world, id, provider));
    if !reaches_log(protocol.producer()) {
        Some(lang.pick("P cannot exchange messages with the log", "P 与日志无法互通消息"))
    } else if !protocol.consumer_ids().any(reaches_provider) {
        Some(lang.pick("no running consumer can exchange messages with M", "没有运行中的消费者能与 M 互通消息"))
    } else if !protocol.consumer_ids().any(reaches_log) {
        Some(lang.pick("no running consumer can exchange messages with the log", "没有运行中的消费者能与日志互通消息"))
    } else {
        None
    }
}

/// Whether the producer knows this leader, or can learn of it.
fn can_find_leader(world: &World, leader: NodeId) -> bool {
    let protocol = world.protocol();
    producer(world).is_some_and(|it| it.view.leader == Some(leader))
        || can_talk(world, protocol.controller(), protocol.producer())
}

/// What happens to new records while the controller's view has no leader.
fn leaderless_outlook(world: &World, lang: Lang) -> String {
    let still_serves =
        |id: &NodeId| disk(world, *id).view.leader == Some(*id) && can_talk(world, *id, world.protocol().producer());
    match producer(world).and_then(|it| it.view.leader).filter(still_serves) {
        Some(old) => say!(
            lang,
            "K counts no broker as the leader, but P and the old leader, {}, have not learned that.",
            "K 认为现在没有领导者，但 P 和旧领导者 {} 还不知道。",
            broker(old)
        ),
        None => say!(lang, "No broker leads, so new records have to wait.", "没有领导者，新的记录只能等待。"),
    }
}

fn leader_outlook(world: &World, leader: NodeId, lang: Lang) -> String {
    let protocol = world.protocol();
    let in_sync = view(world).in_sync;
    let unreached = NodeSet::from_iter(in_sync.without(leader).ids().filter(|id| !can_talk(world, leader, *id)));
    let name = broker(leader);
    if !is_awake(world, leader) {
        say!(
            lang,
            "The leader {name} is not running, so new records have to wait.",
            "领导者 {name} 没有运行，新的记录只能等待。"
        )
    } else if !can_talk(world, leader, protocol.producer()) {
        say!(lang, "P and the leader {name} cannot exchange messages.", "P 与领导者 {name} 无法互通消息。")
    } else if !can_find_leader(world, leader) {
        say!(
            lang,
            "{name} leads, but P has not learned that, and cannot talk with K.",
            "{name} 是领导者，但 P 还不知道，也无法与 K 通信。"
        )
    } else if protocol.variants.has(Variant::AcksOne) {
        say!(
            lang,
            "{name} leads, and confirms records without waiting for copies.",
            "{name} 是领导者，它不等副本就确认记录。"
        )
    } else if in_sync.count() < protocol.min_in_sync {
        say!(
            lang,
            "Too few brokers are in sync, so {name} confirms no record at the moment.",
            "同步的代理太少，{name} 暂时不会确认新的记录。"
        )
    } else if unreached.count() > 0 {
        say!(
            lang,
            "{name} cannot confirm new records while the in-sync set has brokers that it does not reach: {}.",
            "只要同步集合里还有联系不上的代理（{}），{name} 就无法确认新的记录。",
            brokers(unreached)
        )
    } else {
        say!(
            lang,
            "{name} leads, and reaches the whole in-sync set: {}.",
            "{name} 是领导者，能联系到整个同步集合：{}。",
            brokers(in_sync)
        )
    }
}

/// Whether every running node has heard from the controller.
fn has_started(world: &World, _: Step) -> bool {
    view(world).version > 0
        && world.ids().all(|id| match world.node(id) {
            Some(Node::Broker(_)) => disk(world, id).view.version > 0,
            Some(Node::Producer(producer)) => producer.view.version > 0,
            Some(Node::Consumer(consumer)) => consumer.view.version > 0,
            _ => true,
        })
}

fn is_confirmed(world: &World, number: u32) -> bool {
    producer(world).is_some_and(|it| it.confirmed.last() >= Some(&number))
}

fn appends(step: Step) -> bool {
    noted(step, |_, note| matches!(note, Note::Appended { .. }))
}

/// Answers a question with "yes" when the producer gets a confirmation.
fn yes_if_confirmed(_: &World, step: Step) -> Option<usize> {
    noted(step, |_, note| matches!(note, Note::Acknowledged { .. })).then_some(YES)
}

/// Asks the producer for a new record, unless it has already made the one with this number.
fn send(world: &World, number: u32) -> Option<Input> {
    let producer = world.protocol().producer();
    (disk(world, producer).counter < number).then(|| ask(producer, &Request::Send))
}

fn restart(world: &World, id: NodeId) -> Option<Input> {
    is_down(world, id).then(|| Input::node(id, NodeFault::Restart))
}

fn pause(world: &World, id: NodeId) -> Option<Input> {
    is_awake(world, id).then(|| Input::node(id, NodeFault::Pause))
}

fn resume(world: &World, id: NodeId) -> Option<Input> {
    matches!(world.slot(id)?.power, Power::Paused(_)).then(|| Input::node(id, NodeFault::Resume))
}

fn heal(world: &World) -> Option<Input> {
    world.network().cuts().next().map(|_| Input::HealAll)
}

/// Pins these brokers' cells at an offset in the table of logs.
fn cells(seen: &Seen, brokers: &[NodeId], offset: u64) -> Option<Subject> {
    seen.once_card_reached(Subject::Cells(brokers.iter().map(|id| (*id, offset)).collect()))
}

fn in_sync_set(seen: &Seen) -> Option<Subject> {
    const IN_SYNC_SET: usize = 0;
    seen.once_card_reached(Subject::Set(IN_SYNC_SET))
}

fn produce(seen: &Seen) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Produce { .. }))
}

fn ack(seen: &Seen) -> Option<Subject> {
    seen.carrying(|it| matches!(it, Message::Ack { .. }))
}

fn producer_fact(seen: &Seen, fact: &'static str) -> Option<Subject> {
    seen.fact(seen.world.protocol().producer(), fact)
}

fn controller_fact(seen: &Seen, fact: &'static str) -> Option<Subject> {
    seen.fact(seen.world.protocol().controller(), fact)
}

/// Pins the controller. It is also the fallback when the learner's own faults leave a card nothing else to pin.
fn controller(seen: &Seen) -> Option<Subject> {
    seen.node(seen.world.protocol().controller())
}

/// How many of these confirmed records the leader has.
fn tally(world: &World, confirmed: &[u32], lang: Lang) -> String {
    let kept = confirmed.iter().filter(|number| is_kept(world, **number)).count();
    say!(lang, "{} confirmed, {kept} kept", "确认 {} 条，保留 {kept} 条", confirmed.len())
}

fn producers_tally(world: &World, lang: Lang) -> String {
    tally(world, producer(world).map_or(&[], |it| &it.confirmed), lang)
}
