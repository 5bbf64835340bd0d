//! A data node falls silent, the name node replaces its replicas, and the node comes back.

use super::{Card, Script, at_end, copy, copy_order, count, held, is_copy, is_ready, known, once_any, reports};
use crate::HdfsLesson as This;
use crate::cluster::{Cluster, Records, available, counted, fallen, files, find_block, holders, name_node};
use crate::plates::{doomed, followed};
use crate::properties::is_healed;
use crate::protocol::{Hdfs, Message, Nodes, Note};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{Question, crashed, everybody_runs, given, noted, on_note, restart_somebody, restarted, told, track};

pub const SCRIPT: Script =
    Script::new("healing", track!("Losing a node", "失去节点之后", ["story" = "heal"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("stored", everybody_runs).pins(|seen| vec![at_end(seen, held(seen)), known(seen, "duty", Nodes(0))]),
    Card::new("alive", |world, _| is_ready(world)).fast_forward().pins(|seen| {
        let held = held(seen);
        vec![seen.messages(|it| held.has(it.from) && matches!(it.payload, Message::Heartbeat(_))), count(seen)]
    }),
    Card::new("stale", on_note!(Note::Stale(_)))
        .act(crash_holder)
        .fast_forward()
        .pins(|seen| vec![once_any(fallen(seen.world)), count(seen), known(seen, "silent", fallen(seen.world))])
        .offer_replay(given!["recheck_s" = 5], blocks_copied)
        .compare_outcomes_after(Micros::from_ms(400)),
    Card::new("dead", on_note!(Note::Dead(_))).fast_forward().pins(|seen| {
        let down = fallen(seen.world);
        vec![known(seen, "silent", down), at_end(seen, Nodes(held(seen).0 & !down.0))]
    }),
    Card::new("copied", on_note!(Note::Copied(0, _)))
        .fast_forward()
        .pins(|seen| vec![copy_order(seen), copy_or_receivers(seen), count(seen)]),
    Card::new("excess", on_note!(Note::Excess(..)))
        .act(return_late)
        .fast_forward()
        .pins(|seen| vec![reports(seen), count(seen), at_end(seen, doomed(seen.world, followed(seen.world)))]),
    Card::new("safe", name_node_restarted)
        .act(restart_name_node)
        .fast_forward()
        .pins(|seen| vec![seen.node(seen.world.protocol().name_node()), count(seen)]),
];

/// At the card, the copy would cross the order.
fn copy_or_receivers(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    let receivers = held(seen).only(&|id| seen.message(|it| it.to == id && is_copy(seen.world, it.payload)).is_some());
    once_any(receivers).or_else(|| copy(seen))
}

fn blocks_copied(world: &Cluster, lang: Lang) -> String {
    let surplus = |block| holders(world, block).size().saturating_sub(world.protocol().replication);
    let copies: u16 = (0..).zip(files(world)).map(|(block, _)| surplus(block)).sum();
    say!(lang, "blocks copied: {copies}", "复制了 {copies} 个数据块")
}

fn crash_holder(world: &Cluster) -> Option<Input> {
    let holder = available(world, 0).next()?;
    (fallen(world).size() == 0).then(|| Input::node(holder, NodeFault::Crash))
}

fn return_late(world: &Cluster) -> Option<Input> {
    restart_somebody::<This>(world).filter(|_| is_healed(world))
}

/// Waits until the excess replica is gone, so that the cluster is whole when the name node crashes.
fn restart_name_node(world: &Cluster) -> Option<Input> {
    let (hdfs, is_up) = (world.protocol(), name_node(world).is_some());
    let fault = if is_up { NodeFault::Crash } else { NodeFault::Restart };
    (!is_up || holders(world, 0).size() <= hdfs.replication).then(|| Input::node(hdfs.name_node(), fault))
}

fn name_node_restarted(world: &Cluster, records: &Records) -> bool {
    restarted(world, records) && name_node(world).is_some_and(|name| name.reported.size() == 0)
}

fn questions(_: &Params) -> Vec<Prediction<Hdfs>> {
    vec![
        Question::<Hdfs>::new("how-soon")
            .asked_when(|world, records| crashed(records) && fallen(world).size() > 0)
            .options(|_| {
                vec![
                    Text::new("as soon as it misses the heartbeats", "一发现心跳中断就复制"),
                    Text::new("only after a much longer silence", "再等很久才复制"),
                ]
            })
            .answer(waits_for_death)
            .within(Micros::from_s(10))
            .otherwise(1),
        Question::<Hdfs>::new("first-copy")
            .asked_when(needs_differ)
            .options(|_| {
                vec![
                    Text::new("a block with one replica", "只剩一个副本的数据块"),
                    Text::new("a block with more replicas", "副本较多的数据块"),
                ]
            })
            .answer(first_copy)
            .within(Micros::from_s(5))
            .otherwise(0),
        Question::<Hdfs>::new("deleted")
            .asked_when(dead_returns)
            .options(|_| {
                vec![
                    Text::new("none", "都不删除"),
                    Text::new("a replica that is alone in its rack", "独占一个机架的副本"),
                    Text::new("a replica that shares its rack", "与其他副本同机架的副本"),
                ]
            })
            .answer(first_deleted)
            .within(Micros::from_s(5))
            .otherwise(0),
    ]
}

fn waits_for_death(world: &Cluster, records: &Records) -> Option<usize> {
    let has_dead = name_node(world)?.dead.size() > 0;
    noted(records, |_, note| matches!(note, Note::Copying(..))).then_some(has_dead.into())
}

/// Whether a death leaves some blocks with one replica, and others with two.
fn needs_differ(world: &Cluster, records: &Records) -> bool {
    let has = |count| {
        find_block(world, &|block, file| file.wanted > count && counted(world, block).size() == count).is_some()
    };
    noted(records, |_, note| matches!(note, Note::Dead(_))) && has(1) && has(2)
}

fn first_copy(world: &Cluster, records: &Records) -> Option<usize> {
    told(records, |_, note| match *note {
        Note::Copying(block, _) => Some((counted(world, block).size() > 1).into()),
        _ => None,
    })
}

fn dead_returns(world: &Cluster, records: &Records) -> bool {
    restarted(world, records) && name_node(world).is_some_and(|name| name.dead.0 & !fallen(world).0 != 0)
}

fn first_deleted(world: &Cluster, records: &Records) -> Option<usize> {
    told(records, |_, note| match *note {
        Note::Excess(block, id) => Some(1 + usize::from(world.protocol().shares_rack(id, counted(world, block)))),
        _ => None,
    })
}
