//! The sentences that tell the learner how many servers can still serve requests under the current faults.

use super::parts::{Site, balancer_at};
use crate::protocol::Check;
use engine::i18n::{Lang, say};
use engine::sim::{Lie, Micros, NodeId};
use kit::session::Outlook;
use kit::{can_talk, is_awake};

/// A server that neither hangs nor answers with errors.
const HONEST: Lie = Lie(0);
const SECOND_US: u64 = 1_000_000;

/// Compares the capacity of the working servers with the demand, in requests per second. Then it adds remarks on slow
/// servers, the database and missing health checks.
pub fn outlook(world: &Site, lang: Lang) -> Outlook {
    let protocol = world.protocol();
    let denial = |sentence| Outlook::new(None, sentence).denying_if(true);
    // The users have the ids after the database's. Each group of users sends to one balancer.
    let users = world.ids().filter(|id| *id > protocol.database() && can_talk(world, *id, protocol.balancer_of(*id)));
    // One item per connected group of users, so a balancer can appear several times.
    let reached_balancers: Vec<NodeId> = users.map(|id| protocol.balancer_of(id)).collect();
    if reached_balancers.is_empty() {
        return denial(say!(
            lang,
            "No users reach a running balancer, so no new request can be served.",
            "没有用户能联系到运行中的均衡器，新的请求都无法得到处理。"
        ));
    }
    let (mut serving, mut with_database, mut slow, mut feeds_broken_server) = (0, 0, 0, false);
    for (id, slot) in protocol.server_ids().zip(world.slots()) {
        let is_undrained = |balancer: &NodeId| {
            balancer_at(world, *balancer).is_none_or(|balancer| !balancer.backends[id.index()].drained)
        };
        if slot.lie == HONEST
            && reached_balancers.iter().any(|balancer| is_undrained(balancer) && can_talk(world, *balancer, id))
        {
            serving += 1;
            with_database += u64::from(can_talk(world, id, protocol.database()));
            slow += u64::from(slot.slow > Micros::ZERO);
        } else {
            let has_no_checks = |balancer: &NodeId| {
                balancer_at(world, *balancer)
                    .is_some_and(|balancer| balancer.settings.check == Check::Off && !balancer.settings.passive)
            };
            feeds_broken_server |=
                reached_balancers.iter().any(|balancer| is_undrained(balancer) && has_no_checks(balancer));
        }
    }
    let all = protocol.servers;
    let (work_us, request_gap_us) = (protocol.work.0, protocol.gap.0);
    // Rounded to the nearest whole request.
    let capacity = (serving * SECOND_US + work_us / 2) / work_us;
    let (full_demand, connected_users) = (SECOND_US / request_gap_us, reached_balancers.len() as u64);
    let demand = (full_demand * connected_users).div_ceil(protocol.users.into());
    let mut sentence = match serving {
        0 => return denial(say!(lang, "No server can serve requests.", "没有服务器能处理请求。")),
        _ => say!(
            lang,
            "{serving} of {all} servers can serve, up to {capacity} requests a second; users usually send about {demand}.",
            "{all} 台服务器中有 {serving} 台能提供服务，每秒最多处理 {capacity} 个请求，用户平常每秒约发出 {demand} 个。"
        ),
    };
    if slow > 0 {
        sentence += &say!(lang, " {slow} of them can only answer late.", "其中 {slow} 台答复迟缓。");
    }
    sentence += &match with_database {
        _ if with_database == serving => String::new(),
        0 => say!(lang, " Orders cannot get to the database.", "订单无法访问数据库。"),
        _ => say!(lang, " Only {with_database} can use the database.", "只有 {with_database} 台能访问数据库。"),
    };
    if feeds_broken_server {
        sentence += lang.pick(
            " Without health checks, requests can still go to servers that cannot serve.",
            "没有健康检查，请求仍可能发往不能服务的服务器。",
        );
    }
    Outlook::new(None, sentence).promising_if(true)
}

/// The caption of one side of a partition, which consists of `nodes`.
pub fn side(world: &Site, nodes: &[NodeId], lang: Lang) -> String {
    let (protocol, is_here) = (world.protocol(), |id: &NodeId| nodes.contains(id) && is_awake(world, *id));
    let (here, all) = (protocol.server_ids().filter(is_here).count(), protocol.servers);
    match protocol.balancer_ids().any(|id| is_here(&id)) {
        true => say!(lang, "balancer, {here} of {all} servers", "均衡器和 {here}/{all} 台服务器"),
        false => say!(lang, "no balancer runs here", "这一侧没有均衡器运行"),
    }
}
