//! The sentences that tell the learner what the detector can still notice under the current faults.
//!
//! `can_deliver(world, from, to)` means that messages get through in that direction, and `can_talk` that they do in
//! both.

use crate::HeartbeatLesson;
use crate::protocol::{Heartbeat, Node, Swim, Variant};
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::session::{Outlook, Picture};
use kit::{can_deliver, can_talk, is_awake, is_down};

fn is_stopped(world: &World<Heartbeat>, id: NodeId) -> bool {
    matches!(world.node(id), Some(Node::Server(server)) if server.stopped)
}

/// How many servers can get their heartbeats to a monitor.
fn servers_heard(world: &World<Heartbeat>, monitor: NodeId) -> usize {
    let beats = |id: &NodeId| can_deliver(world, *id, monitor) && !is_stopped(world, *id);
    world.protocol().server_ids().filter(beats).count()
}

/// Says how many servers the monitor hears, and adds the most serious problem. With two monitors, it describes the one
/// that hears fewer.
pub fn outlook(world: &World<Heartbeat>, lang: Lang) -> Outlook {
    let heartbeat = world.protocol();
    if let Some(swim) = &heartbeat.swim {
        return swim_outlook(world, swim, lang);
    }
    let Some(monitor) =
        heartbeat.monitor_ids().filter(|id| is_awake(world, *id)).min_by_key(|id| servers_heard(world, *id))
    else {
        let sentence = say!(
            lang,
            "No monitor is running, so a server's crash cannot be noticed.",
            "没有监控器在运行，服务器崩溃也无人发现。"
        );
        return Outlook::new(Some(heartbeat.monitor()), sentence);
    };
    let (name, heard, all) = (HeartbeatLesson::name(world, monitor), servers_heard(world, monitor), heartbeat.servers);
    let mut sentence =
        say!(lang, "{name} can hear {heard} of {all} servers.", "{name} 能听到 {all} 台服务器中的 {heard} 台。");
    let alive = || heartbeat.server_ids().filter(|id| !is_down(world, *id) && !is_stopped(world, *id));
    let unheard = || alive().filter(|id| !can_deliver(world, *id, monitor));
    sentence += &if let count @ 2.. = unheard().count() {
        say!(
            lang,
            " {count} servers have not crashed, but to {name} their silence looks like a crash.",
            "有 {count} 台服务器并未崩溃，但在 {name} 看来，它们的静默与崩溃无异。"
        )
    } else if let Some(id) = unheard().next() {
        say!(
            lang,
            " S{id} has not crashed, but to {name} its silence looks like a crash.",
            "S{id} 并未崩溃，但在 {name} 看来，它的静默与崩溃无异。"
        )
    } else if let Some(id) = alive().find(|id| !can_deliver(world, monitor, *id)) {
        say!(lang, " Its answers cannot reach S{id}.", "它的答复到不了 S{id}。")
    } else if heartbeat.monitor_ids().any(|id| !is_awake(world, id)) {
        say!(lang, " The other monitor is not running.", "另一个监控器没有运行。")
    } else {
        timing_remark(world, lang).unwrap_or_default()
    };
    Outlook::new(Some(monitor), sentence)
}

/// Says how many members run, and names a pair that cannot probe each other, or else one that needs a helper.
fn swim_outlook(world: &World<Heartbeat>, swim: &Swim, lang: Lang) -> Outlook {
    let awake = || world.ids().filter(|id| is_awake(world, *id));
    let (count, all) = (awake().count(), swim.members);
    // Helpers are asked when a ping times out, which must happen within the period.
    let has_helpers = swim.helpers > 0 && swim.ack_timeout < swim.period;
    let mut remark = say!(lang, " They can all probe each other.", "它们都能互相探测。")
        + &timing_remark(world, lang).unwrap_or_default();
    'pairs: for a in awake() {
        for b in awake().filter(|b| *b > a && !can_talk(world, a, *b)) {
            if !has_helpers || !awake().any(|helper| can_talk(world, a, helper) && can_talk(world, helper, b)) {
                remark = say!(
                    lang,
                    " S{a} and S{b} cannot probe each other, which looks to each like a crash.",
                    "S{a} 和 S{b} 无法互相探测，在彼此看来就像崩溃了。"
                );
                break 'pairs;
            }
            remark = say!(
                lang,
                " S{a} and S{b} can probe each other only through a helper.",
                "S{a} 和 S{b} 只能通过协助者互相探测。"
            );
        }
    }
    let running = say!(lang, "{count} of {all} members can answer pings.", "{all} 个成员中有 {count} 个能答复探测。");
    Outlook::new(None, if count > 1 { running + &remark } else { running })
}

/// What the first slow node or wrong clock means for the timeouts.
fn timing_remark(world: &World<Heartbeat>, lang: Lang) -> Option<String> {
    world.ids().filter(|id| is_awake(world, *id)).find_map(|id| {
        let (slot, name) = (world.slot(id)?, HeartbeatLesson::name(world, id));
        let (en, zh) = match slot.clock.drift_ppm() {
            _ if slot.slow > Micros::ZERO => ("is slow, which can look like a crash", "变慢了，这可能被当成崩溃"),
            1.. => ("has a fast clock, which shortens its intervals and timeouts", "的时钟偏快，间隔和超时都会变短"),
            ..0 => ("has a slow clock, which stretches its intervals and timeouts", "的时钟偏慢，间隔和超时都会变长"),
            0 if slot.clock.offset_us(world.now()) == 0 => return None,
            0 if world.protocol().variants.has(Variant::WallClock) => {
                ("has the wrong time of day, and measures silence by it", "的日历时钟不准，却用它计量静默")
            }
            0 => ("has the wrong time of day, but its timeouts do not use that", "的日历时钟不准，但超时不按它计算"),
        };
        Some(say!(lang, " {name} {}.", "{name} {}。", lang.pick(en, zh)))
    })
}

/// The caption of one side of a partition, which consists of `nodes`.
pub fn side(world: &World<Heartbeat>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let heartbeat = world.protocol();
    let all = heartbeat.servers;
    let awake = || nodes.iter().filter(|id| is_awake(world, **id));
    let is_heard = |id: &NodeId| heartbeat.monitor_ids().any(|monitor| can_deliver(world, *id, monitor));
    // The monitors have the highest ids.
    let monitor_on_this_side = awake().find(|id| **id >= heartbeat.monitor());
    Some(match monitor_on_this_side {
        _ if heartbeat.swim.is_some() => {
            say!(lang, "{} of {all} members run here", "这一侧有 {}/{all} 个成员运行", awake().count())
        }
        Some(monitor) => {
            say!(lang, "monitor hears {} of {all}", "监控器听到 {}/{all} 台", servers_heard(world, *monitor))
        }
        None if awake().next().is_none() || nodes.iter().any(is_heard) => return None,
        None => say!(lang, "no monitor hears this side", "监控器听不到这一侧"),
    })
}
