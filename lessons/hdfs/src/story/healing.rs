//! A data node falls silent, the name node replaces its replicas, and the node comes back.

use super::{
    Card, Script, copy, copy_order, file_holders, is_copy, is_ready, name_node_fact, pin_if_any, pin_nodes,
    replica_count, reports,
};
use crate::HdfsLesson as This;
use crate::cluster::{Cluster, Records, available, counted, down_nodes, files, find_block, holders, name_node};
use crate::plates::{followed_block, pending_deletes};
use crate::properties::is_healed;
use crate::protocol::{Hdfs, Message, Nodes, Note};
use engine::i18n::{Lang, Text, say};
use engine::sim::{Input, Micros, NodeFault};
use kit::scene::Subject;
use kit::session::{Params, Prediction, Seen};
use kit::{
    Question, crashed, everybody_runs, find_in_notes, given, noted, on_note, restart_somebody, restarted, track,
};

pub const SCRIPT: Script =
    Script::new("healing", track!("Losing a node", "失去节点之后", ["story" = "heal"]), CARDS, questions);

const CARDS: &[Card] = &[
    Card::new("stored", everybody_runs)
        .pins(|seen| vec![pin_nodes(seen, file_holders(seen)), name_node_fact(seen, "duty", Nodes(0))]),
    Card::new("alive", |world, _| is_ready(world)).fast_forward().pins(|seen| {
        let file_holders = file_holders(seen);
        vec![
            seen.messages(|it| file_holders.has(it.from) && matches!(it.payload, Message::Heartbeat(_))),
            replica_count(seen),
        ]
    }),
    Card::new("stale", on_note!(Note::Stale(_)))
        .act(crash_holder)
        .fast_forward()
        .pins(|seen| {
            vec![
                pin_if_any(down_nodes(seen.world)),
                replica_count(seen),
                name_node_fact(seen, "silent", down_nodes(seen.world)),
            ]
        })
        .offer_replay(given!["recheck_s" = 5], blocks_copied)
        .compare_outcomes_after(Micros::from_ms(400)),
    Card::new("dead", on_note!(Note::Dead(_))).fast_forward().pins(|seen| {
        let down = down_nodes(seen.world);
        vec![name_node_fact(seen, "silent", down), pin_nodes(seen, Nodes(file_holders(seen).0 & !down.0))]
    }),
    Card::new("copied", on_note!(Note::Copied(0, _)))
        .fast_forward()
        .pins(|seen| vec![copy_order(seen), copy_or_receivers(seen), replica_count(seen)]),
    Card::new("excess", on_note!(Note::Excess(..))).act(restart_once_healed).fast_forward().pins(|seen| {
        vec![
            reports(seen),
            replica_count(seen),
            pin_nodes(seen, pending_deletes(seen.world, followed_block(seen.world))),
        ]
    }),
    Card::new("safe", name_node_restarted)
        .act(restart_name_node)
        .fast_forward()
        .pins(|seen| vec![seen.node(seen.world.protocol().name_node()), replica_count(seen)]),
];

/// Pins the copy, and its receivers once they hold the block: the copy's arrow would then cross that of the order.
fn copy_or_receivers(seen: &Seen<'_, Hdfs>) -> Option<Subject> {
    let receivers =
        file_holders(seen).only(&|id| seen.message(|it| it.to == id && is_copy(seen.world, it.payload)).is_some());
    pin_if_any(receivers).or_else(|| copy(seen))
}

fn blocks_copied(world: &Cluster, lang: Lang) -> String {
    let surplus = |block| holders(world, block).size().saturating_sub(world.protocol().replication);
    let copies: u16 = (0..).zip(files(world)).map(|(block, _)| surplus(block)).sum();
    say!(lang, "blocks copied: {copies}", "复制了 {copies} 个数据块")
}

fn crash_holder(world: &Cluster) -> Option<Input> {
    let holder = available(world, 0).next()?;
    (down_nodes(world).size() == 0).then(|| Input::node(holder, NodeFault::Crash))
}

fn restart_once_healed(world: &Cluster) -> Option<Input> {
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

// The options of the question "how-soon".
const AT_ONCE: usize = 0;
const AFTER_LONG_SILENCE: usize = 1;

// The options of "first-copy".
const ONE_REPLICA: usize = 0;
const MORE_REPLICAS: usize = 1;

// The options of "deleted".
const NONE_DELETED: usize = 0;
const ALONE_IN_RACK: usize = 1;
const SHARES_RACK: usize = 2;

fn questions(_: &Params) -> Vec<Prediction<Hdfs>> {
    vec![
        Question::<Hdfs>::new("how-soon")
            .asked_when(|world, records| crashed(records) && down_nodes(world).size() > 0)
            .options(|_| {
                vec![
                    Text::new("as soon as it misses the heartbeats", "一发现心跳中断就复制"),
                    Text::new("only after a much longer silence", "再等很久才复制"),
                ]
            })
            .answer(waits_for_death)
            .within(Micros::from_s(10))
            .or_undecided(),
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
            .or_undecided(),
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
            .otherwise(NONE_DELETED),
    ]
}

fn waits_for_death(world: &Cluster, records: &Records) -> Option<usize> {
    let has_dead = name_node(world)?.dead.size() > 0;
    noted(records, |_, note| matches!(note, Note::Copying(..))).then_some(if has_dead {
        AFTER_LONG_SILENCE
    } else {
        AT_ONCE
    })
}

/// Whether a death leaves some blocks with one replica, and others with two.
fn needs_differ(world: &Cluster, records: &Records) -> bool {
    let has = |count| {
        find_block(world, &|block, file| file.wanted > count && counted(world, block).size() == count).is_some()
    };
    noted(records, |_, note| matches!(note, Note::Dead(_))) && has(1) && has(2)
}

fn first_copy(world: &Cluster, records: &Records) -> Option<usize> {
    find_in_notes(records, |_, note| match *note {
        Note::Copying(block, _) => Some(if counted(world, block).size() > 1 { MORE_REPLICAS } else { ONE_REPLICA }),
        _ => None,
    })
}

fn dead_returns(world: &Cluster, records: &Records) -> bool {
    restarted(world, records) && name_node(world).is_some_and(|name| name.dead.0 & !down_nodes(world).0 != 0)
}

fn first_deleted(world: &Cluster, records: &Records) -> Option<usize> {
    find_in_notes(records, |_, note| match *note {
        Note::Excess(block, id) => {
            Some(if world.protocol().shares_rack(id, counted(world, block)) { SHARES_RACK } else { ALONE_IN_RACK })
        }
        _ => None,
    })
}
