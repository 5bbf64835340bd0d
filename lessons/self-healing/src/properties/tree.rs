//! The properties of a supervision tree: when a supervisor gives up, which children it stops, and in which order. A
//! `u32` set of nodes has one bit for each, so siblings to the left have lower bits.

use super::super::parts::{ROOT, Records, System, all_run, clock, disk, is_dangling, is_in, is_root_down, name};
use crate::protocol::{Healing, Note, Phase, Strategy};
use engine::checks::Watch;
use engine::i18n::{Text, text};
use engine::sim::{Micros, NodeId};
use kit::{lasting, notes, progress, remember};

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
        ), remember(escalates)),
        Watch::always("scope", Text::new("The strategy limits restarts", "按策略重启"), Text::new(
            "A running supervisor stops only the children that its strategy names.",
            "运行中的监督者只停止策略指定的子进程。",
        ), remember(scope)),
        Watch::always("order", Text::new("Children keep their order", "启停有序"), Text::new(
            "Children start from left to right and stop from right to left.",
            "子进程从左到右启动，从右到左停止。",
        ), remember(order)),
        Watch::sometimes("dangling", Text::new("A stale reference", "失效的引用"), DANGLING,
            lasting(Micros::from_s(2), DANGLING, is_dangling)),
        Watch::eventually("up-again", Text::new("The tree settles", "监督树最终稳定"), UP,
            progress(|world, _| is_settled(world).then_some(UP))),
    ]
}

fn is_settled(world: &System) -> bool {
    (all_run(world) && is_in(world, ROOT, Phase::Running)) || is_root_down(world)
}

/// A bit for each child of a supervisor.
fn children(world: &System, parent: NodeId) -> u32 {
    let own = world.ids().filter(|id| world.protocol().parent(*id) == Some(parent));
    own.fold(0, |bits, id| bits | 1 << id.0)
}

/// Hits when a supervisor starts a child after too many exits. `exits` has the supervisor and the time of each recent
/// exit.
fn escalates(exits: &mut Vec<(NodeId, Micros)>, world: &System, records: &Records) -> Option<Text> {
    let tree = &world.protocol().tree;
    for (node, note) in notes(records) {
        let (now, is_new) = (clock(world, node), matches!(note, Note::Launched(_)));
        exits.retain(|(parent, at)| *parent != node || (!is_new && now - *at <= tree.max_t));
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

/// Hits when a supervisor stops a child against its strategy. `allowed` is the set of children that may be stopped.
fn scope(allowed: &mut u32, world: &System, records: &Records) -> Option<Text> {
    for (node, note) in notes(records) {
        match *note {
            Note::Launched(_) => *allowed |= children(world, node),
            Note::Starts(id) => *allowed &= !(1 << id.0),
            Note::Exited(id) => {
                let named = match world.protocol().tree.strategy_of(node, disk(world, node)) {
                    Strategy::OneForOne => 0,
                    Strategy::RestForOne => u32::MAX << id.0,
                    Strategy::OneForAll => u32::MAX,
                };
                *allowed |= named & children(world, node);
            }
            Note::Kills(id, _) if *allowed >> id.0 & 1 == 0 && !is_in(world, node, Phase::Stopping) => {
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
        let skipped = match *note {
            Note::Starts(id) => {
                *live |= 1 << id.0;
                *up &= !(1 << id.0);
                let to_the_left: u32 = (1 << id.0) - 1;
                !(*live & *up) & to_the_left
            }
            Note::Kills(id, _) => {
                let to_the_right = u32::MAX << (id.0 + 1);
                *live & to_the_right
            }
            Note::Up(id) => {
                *up |= 1 << id.0;
                continue;
            }
            Note::Gone(id) | Note::Exited(id) => {
                *live &= !(1 << id.0);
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
