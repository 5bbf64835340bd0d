//! What users can still get and what the operator can still learn, given who runs and who reaches whom.

use crate::parts::is_full;
use crate::protocol::{Monitoring, STUCK};
use crate::view::plates::errors;
use engine::i18n::{Lang, say};
use engine::sim::{Micros, NodeId, World};
use kit::session::Outlook;
use kit::{can_deliver, can_talk, is_awake};

/// How many servers can exchange messages with a node.
fn reached(world: &World<Monitoring>, by: NodeId) -> usize {
    let servers = world.protocol().server_ids();
    servers.filter(|id| can_talk(world, by, *id)).count()
}

pub fn outlook(world: &World<Monitoring>, lang: Lang) -> Outlook {
    let monitoring = world.protocol();
    let (users, monitor, all) = (monitoring.users(), monitoring.monitor(), monitoring.servers);
    let mut sentence = match is_awake(world, users) {
        true => say!(
            lang,
            "Users can reach {} of {all} servers",
            "用户能联系到 {all} 台服务器中的 {} 台",
            reached(world, users)
        ),
        false => say!(lang, "Users cannot send requests", "用户无法发出请求"),
    };
    // Add the first fault among the servers that the users reach.
    sentence += &monitoring
        .server_ids()
        .filter(|id| can_talk(world, users, *id))
        .find_map(|id| {
            Some(match world.slot(id)? {
                _ if is_full(world, id) => say!(lang, ", but the disk of S{id} is full", "，但 S{id} 的磁盘已满"),
                _ if errors(world, id) > 0 => say!(
                    lang,
                    ", but S{id} fails {} % of its requests",
                    "，但 S{id} 的请求有 {}% 失败",
                    errors(world, id)
                ),
                slot if slot.slow > Micros::ZERO => say!(lang, ", but S{id} is slow", "，但 S{id} 变慢了"),
                slot if slot.lie == STUCK => say!(lang, ", but S{id} reports old numbers", "，但 S{id} 报告的是旧数据"),
                _ => return None,
            })
        })
        .unwrap_or_default();
    let (checked, can_alert) = (reached(world, monitor), can_deliver(world, monitor, monitoring.operator()));
    let reaches_users = can_talk(world, monitor, users);
    let monitor_status = match reaches_users {
        _ if !is_awake(world, monitor) => {
            say!(lang, "is not running, so no alert can fire or end", "没有运行，无法发出或解除告警")
        }
        _ if !can_alert => say!(
            lang,
            "can check {checked} of {all}, but cannot alert the operator",
            "能检查 {all} 台中的 {checked} 台，但无法通知运维人员"
        ),
        false => say!(
            lang,
            "can check {checked} of {all}, but cannot get the users' numbers",
            "能检查 {all} 台中的 {checked} 台，但得不到用户的数据"
        ),
        true => say!(
            lang,
            "can check {checked} of {all}, and can alert the operator",
            "能检查 {all} 台中的 {checked} 台，也能通知运维人员"
        ),
    };
    Outlook::new(
        Some(monitor),
        say!(lang, "{sentence}. The monitor {monitor_status}.", "{sentence}。监控器{monitor_status}。"),
    )
}

/// The label for one side of a partition: what the users, the monitor or the operator can still do there.
pub fn side(world: &World<Monitoring>, nodes: &[NodeId], lang: Lang) -> Option<String> {
    let (monitoring, all) = (world.protocol(), world.protocol().servers);
    // Ids run: servers, users, monitor, operator. The label is about the first running node here that is no server.
    let is_server = |id: NodeId| id < monitoring.users();
    let subject = *nodes.iter().filter(|id| !is_server(**id) && is_awake(world, **id)).min()?;
    Some(match subject {
        id if id == monitoring.users() => {
            say!(lang, "users reach {} of {all}", "用户能联系 {}/{all} 台", reached(world, id))
        }
        id if id == monitoring.monitor() => {
            say!(lang, "monitor checks {} of {all}", "监控器能检查 {}/{all} 台", reached(world, id))
        }
        operator if can_deliver(world, monitoring.monitor(), operator) => return None,
        _ => say!(lang, "no alert can arrive", "收不到告警"),
    })
}
