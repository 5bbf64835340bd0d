//! The properties of a supervision tree: when a supervisor gives up, which children it stops, and in which order. A
//! `u32` set of nodes has one bit for each, so siblings to the left have lower bits.
//!
//! The monitors read the supervisors' notes. A supervisor `Starts` or `Kills` a child, and later learns that it is
//! `Up`, is `Gone` as intended, or has `Exited` unexpectedly. `Launched` means that the noting node has itself started
//! anew. As in Erlang's OTP, more than `max_r` exits within `max_t` must make a supervisor give up.

use super::super::parts::{ROOT, Records, System, all_run, clock, disk, is_dangling, is_in, is_root_down, name};
use crate::protocol::{Healing, Note, Phase, Strategy};
use engine::checks::Watch;
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId};
use kit::{lasting, notes, progress_monitor, stateful_monitor};

#[rustfmt::skip]
pub fn properties() -> Vec<Watch<Healing>> {
    const DANGLING: Text = Text::new("All processes run, but W2's calls are refused for two seconds.",
        "所有进程都在运行，但 W2 的调用持续两秒被拒绝。");
    const UP: Text = Text::new("After the last fault, all processes run, or the root has given up.",
        "最后一次故障之后，所有进程都在运行，或者根监督者已放弃。");
    vec![
        Watch::always("escalates", Text::new("Repeated failures escalate", "反复失败必上报"), Text::new(
            "A supervisor starts no child after too many exits within its window.",
            "窗口内退出次数过多后，监督者不再启动子进程。",
        ), stateful_monitor(escalates)),
        Watch::always("scope", Text::new("The strategy limits restarts", "按策略重启"), Text::new(
            "A running supervisor stops only the children that its strategy names.",
            "运行中的监督者只停止策略指定的子进程。",
        ), stateful_monitor(scope)),
        Watch::always("order", Text::new("Children keep their order", "启停有序"), Text::new(
            "Children start from left to right and stop from right to left.",
            "子进程从左到右启动，从右到左停止。",
        ), stateful_monitor(order)),
        Watch::sometimes("dangling", Text::new("A stale reference", "失效的引用"), DANGLING,
            lasting(Micros::from_s(2), DANGLING, is_dangling)),
        Watch::eventually("up-again", Text::new("The tree settles", "监督树最终稳定"), UP,
            progress_monitor(|world, _| is_settled(world).then_some(UP))),
    ]
}

fn is_settled(world: &System) -> bool {
    (all_run(world) && is_in(world, ROOT, Phase::Running)) || is_root_down(world)
}

const NO_NODES: u32 = 0;
const ALL_NODES: u32 = u32::MAX;

/// The set of just this node.
fn bit(id: NodeId) -> u32 {
    1 << id.0
}

/// This node and all to its right.
fn rightwards_from(id: NodeId) -> u32 {
    ALL_NODES << id.0
}

/// A bit for each child of a supervisor.
fn children(world: &System, parent: NodeId) -> u32 {
    let own = world.ids().filter(|id| world.protocol().parent(*id) == Some(parent));
    own.fold(0, |bits, id| bits | bit(id))
}

/// Hits when a supervisor starts a child after too many exits. `exits` has the supervisor and the time of each recent
/// exit.
fn escalates(exits: &mut Vec<(NodeId, Micros)>, world: &System, records: &Records) -> Option<Text> {
    let tree = &world.protocol().tree;
    for (node, note) in notes(records) {
        let now = clock(world, node);
        let is_relaunched = matches!(note, Note::Launched(_));
        // A supervisor forgets the exits that have left its window, and all exits when it starts anew.
        let still_counts = |at: Micros| !is_relaunched && now - at <= tree.max_t;
        exits.retain(|(parent, at)| *parent != node || still_counts(*at));
        let count = exits.iter().filter(|(parent, _)| *parent == node).count();
        match note {
            Note::Exited(_) => exits.push((node, now)),
            Note::Starts(_) if count > usize::from(tree.max_r) => {
                let name = name(world, node);
                return Some(text!(
                    "{name} restarted a child after exit number {count} in its window. It should have given up.",
                    "{name} 在窗口内第 {count} 次退出后仍重启子进程，而它本应放弃。"
                ));
            }
            _ => {}
        }
    }
    None
}

/// Hits when a supervisor stops a child against its strategy. `stoppable` is the set of children that may be stopped.
fn scope(stoppable: &mut u32, world: &System, records: &Records) -> Option<Text> {
    for (node, note) in notes(records) {
        match *note {
            // A new supervisor may stop any children that its predecessor left.
            Note::Launched(_) => *stoppable |= children(world, node),
            Note::Starts(id) => *stoppable &= !bit(id),
            Note::Exited(id) => {
                let to_restart = match world.protocol().tree.strategy_of(node, disk(world, node)) {
                    Strategy::OneForOne => NO_NODES,
                    Strategy::RestForOne => rightwards_from(id),
                    Strategy::OneForAll => ALL_NODES,
                };
                *stoppable |= to_restart & children(world, node);
            }
            Note::Kills(id, _) if *stoppable & bit(id) == 0 && !is_in(world, node, Phase::Stopping) => {
                let name = name(world, id);
                return Some(text!("{name} was stopped against the strategy.", "{name} 被停止，这不符合策略。"));
            }
            _ => {}
        }
    }
    None
}

/// Hits when a child starts before a sibling to its left is up, or is stopped while one to its right is live. `live` is
/// the set of children that were started and have not ended; `up` has those that finished starting.
fn order((live, up): &mut (u32, u32), world: &System, records: &Records) -> Option<Text> {
    for (node, note) in notes(records) {
        // The nodes whose turn should have come first.
        let skipped = match *note {
            Note::Starts(id) => {
                *live |= bit(id);
                *up &= !bit(id);
                let to_the_left = bit(id) - 1;
                let running = *live & *up;
                to_the_left & !running
            }
            Note::Kills(id, _) => {
                let to_the_right = ALL_NODES << (id.0 + 1);
                *live & to_the_right
            }
            Note::Up(id) => {
                *up |= bit(id);
                continue;
            }
            Note::Gone(id) | Note::Exited(id) => {
                *live &= !bit(id);
                continue;
            }
            _ => continue,
        };
        if skipped & children(world, node) != 0 {
            let name = name(world, node);
            return Some(text!("{name} started or stopped a child out of order.", "{name} 没有按顺序启停子进程。"));
        }
    }
    None
}
