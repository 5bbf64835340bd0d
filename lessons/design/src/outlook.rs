//! What the shop can still do, given who runs and who reaches whom.

use crate::protocol::{BALANCER, PRIMARY, PROVIDER, Part, STANDBY, Standby, USERS};
use crate::state::{self, ShopWorld};
use engine::i18n::{Lang, say};
use engine::sim::NodeId;
use kit::can_talk;
use kit::session::Outlook;

pub fn outlook(world: &ShopWorld, lang: Lang) -> Outlook {
    let about = |node, sentence| Outlook::new(Some(node), sentence);
    if !can_talk(world, USERS, BALANCER) {
        return about(BALANCER, say!(lang, "The users and the balancer cannot talk.", "用户和均衡器无法互通。"))
            .denying_if(true);
    }
    let (design, mut servers) = (&world.protocol().design, state::servers(world));
    // Follows the path of an order. Each call drops the servers that cannot take the next hop, and counts the rest.
    let mut keep_servers_reaching = |partner: &dyn Fn(NodeId) -> NodeId| {
        servers.retain(|id| can_talk(world, *id, partner(*id)));
        servers.len()
    };
    if keep_servers_reaching(&|_| BALANCER) == 0 {
        return about(BALANCER, say!(lang, "The balancer reaches no server.", "均衡器联系不上任何服务器。"))
            .denying_if(true);
    }
    if design.has_raft() && !state::has_majority(world) {
        return Outlook::new(
            None,
            say!(
                lang,
                "The shop has no majority of its three databases, so no order can be stored.",
                "三个数据库凑不出网店可用的多数派，所以订单无法保存。"
            ),
        );
    }
    if keep_servers_reaching(&|id| state::disk(world, id).primary()) == 0 {
        let words =
            say!(lang, "No server can store an order in its primary now.", "现在没有服务器能把订单存进它的主库。");
        return about(state::acting_primary(world), words);
    }
    if design.standby == Standby::Sync && state::acting_primary(world) == PRIMARY && !can_talk(world, PRIMARY, STANDBY)
    {
        return about(PRIMARY, say!(lang, "The primary cannot get orders to its standby.", "主库无法把订单交给备库。"));
    }
    let (count, all) = (keep_servers_reaching(&|_| PROVIDER), design.servers);
    let caches = design.nodes(|part| matches!(part, Part::Cache(_)));
    match count {
        0 => about(PROVIDER, say!(lang, "No order can be charged now.", "现在无法为订单扣款。")),
        _ if design.caches > 0 && !caches.iter().any(|cache| servers.iter().any(|id| can_talk(world, *id, *cache))) => {
            about(
                PRIMARY,
                say!(
                    lang,
                    "No cache can be reached, so every request needs the database.",
                    "联系不上缓存，每个请求都要找数据库。"
                ),
            )
        }
        _ => Outlook::new(
            None,
            say!(
                lang,
                "Servers that reach the balancer, their primary and the provider: {count} of {all}.",
                "{all} 台服务器中，有 {count} 台能联系上均衡器、主库和支付方。"
            ),
        ),
    }
}
